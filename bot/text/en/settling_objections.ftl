### How an objection can be settled, and what became of it.

dispute-ends-correction = A correction to the minutes, or the next meeting, can settle this. The member can also withdraw the objection.
duty-hint-correct-minutes = How a member was counted is in dispute. If the minutes are wrong, correct them. Otherwise the next meeting settles it.
correct-objects-on = { $title }: “{ $said }”
objection-upheld = The record was corrected after { $who } objected.
objection-upheld-own = The record was corrected after your objection.
objection-overruled = A later meeting considered an objection by { $who }, and kept the record.
counted-corrected = The record was corrected.
counted-unlisted = You’re not recorded as present when this was decided.

## A departure that is entered late

departure-counted = Someone who was counted as a member is now recorded as having left by then.
    .named = { $count ->
        [one] { $names } was counted, and is now recorded as having left by then.
       *[other] { $names } were counted, and are now recorded as having left by then.
     }
departure-put-right = To put a last day right, appoint the person again from the next day. If they left later, give the right last day in the same form.
departure-disputed = The result could differ without them, so it is disputed. Do not act on it, sign it or ratify it.
departure-dispute-ends = { $way ->
    [correction] The dispute ends if their last day is put right, the minutes are corrected or a new vote is held.
    [refusal] The dispute ends if their last day is put right, ratification is refused or a new vote is held.
   *[vote] The dispute ends if their last day is put right or a new vote is held.
 }
departure-dispute-ended = A member’s last day no longer puts this result in dispute.
minutes-departure-disputed = Result disputed since: someone who was counted is now recorded as having left by then. No action may be taken until the dispute is settled. { $way }
departure-after-decision = { $who } was counted in this decision, and was later recorded as having left by then. The result may depend on that.
    .chair = The result stands. You can put it to a new vote.
    .signatory = The result stands, but the committee may vote again.
finding-departure-disputed = This result is disputed. It could depend on someone who is now recorded as having left by then
    .next = If their last day is wrong, the secretary can put it right. Otherwise the { $chair } or the proposer can start a new vote.
finding-minutes-departure = These minutes can’t be approved while { $ref } is disputed
    .next = Correct the minutes or the member’s last day, or put the motion again first.
