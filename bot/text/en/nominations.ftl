## What waits for the Chair to confirm a nomination

nomination-held = Recorded. It takes effect only once the nomination is confirmed.
nomination-status = Result awaiting confirmation of a nomination
nomination-step = The { CAP($chair) } to confirm nominating { $seats } to chair, before the meeting’s { $what ->
    [ratified] ratification
   *[other] refusal to ratify
 } counts
nomination-void = { $what ->
    [minutes] The earlier minutes are not approved.
    [outside-minutes] The earlier minutes are not approved.
   *[other] The decision still awaits ratification.
 } The item goes to the next meeting, unless this one becomes quorate.
nomination-withdrawn = There is no need to confirm { $who }. That nomination was withdrawn.
not-nominated-title = Not nominated by you?
not-nominated-sure = The meeting is counted again without the nomination, so its decisions may not stand. You can’t undo this.
minute-nominated = The { CAP($chair) } nominated { $person } to chair the meeting.

## What waits for a member to confirm their deputy

deputy-held = Recorded. It takes effect only once the absent member confirms who deputised for them.
deputy-step = { $seats } to say whether they sent { A($alternate) }, before the meeting’s { $what ->
    [ratified] ratification
   *[other] refusal to ratify
 } counts
deputy-void = { $what ->
    [minutes] The earlier minutes are not approved.
    [outside-minutes] The earlier minutes are not approved.
   *[other] The decision still awaits ratification.
 } The item goes to the next meeting, unless this one is still open and takes it again.
