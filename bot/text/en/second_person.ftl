## Votes that were recorded for members between meetings

entry-intro-vote = The result depends on votes that { $who } recorded for members. It has no effect until you confirm it.
entry-refuse-vote-sure = The vote will have no effect, and you can’t undo this. The proposal can be put again.
next-vote-not-confirmed = The recorded votes were not confirmed, so this has no effect. The proposal can be put again.
step-confirm-votes = { $who } to confirm the votes that { $author } recorded
step-confirm-votes-any = Another member to confirm the votes that { $author } recorded
entry-intro-departure = The result depends on what { $who } entered during the vote. It has no effect until you confirm it.
next-departure-not-confirmed = The result was not confirmed, so this has no effect. The proposal can be put again.
step-confirm-departure = { $who } to confirm what { $author } entered during the vote
step-confirm-departure-any = Another member to confirm what { $author } entered during the vote

## What the second person is told beside a result

entry-being-corrected = A correction to this is waiting. These details are from before it.
entry-reopened = Added after the meeting was closed and reopened.
entry-earlier = Earlier on this item: { $result }
entry-earlier-refused = An earlier record on this item was marked as incorrect.
entry-present = Recorded as present: { $who }
entry-objection = { $kind ->
    [absent] Disputed by { $who }: “I was absent.”
    [corrected] Now recorded as absent: { $who }
    [agreeing] Disputed by { $who }: “I did not agree.”
    [count] Disputed by { $who }: “The count is wrong.”
    [present] Disputed by { $who }: “I had not left.”
    [proxy] Disputed by { $who }: “My proxy vote is recorded incorrectly.”
   *[vote] Disputed by { $who }: “My vote is recorded incorrectly.”
}

## In the minutes

minute-reopened = The record of this meeting was reopened on { $day }, after it had been closed, and business was added.
minute-casting-refused = { CAP($who) } did not confirm the casting vote that was recorded.
    .tie = The vote was recorded as tied ({ $figures }). { CAP($who) } did not confirm the casting vote, so nothing was decided.
