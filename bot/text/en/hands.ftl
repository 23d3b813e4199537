### A show of hands at a meeting.

## The step on Run meeting

hands-heading = Show of hands
hands-list-changed = The list of voters has changed. Check the names again.
hands-most = Most voted
hands-if-taken = Leave this blank if no vote was taken.
hands-abstained = Abstained
hands-no-vote = Did not vote
hands-no-one = No one
hands-recorded = Recorded vote
    .tick = This was a recorded vote
    .gloss = Anyone who can read this item, even the public, sees the names.
hands-twice = Chosen more than once
hands-unanswered = To be recorded
hands-count = { $ayes } for, { $noes } against
    .organisations = By organisation: { $ayes } for, { $noes } against
hands-divided = { $organisation }: no vote, because its members voted differently.
hands-lead-cast = { $organisation }: its vote was cast by its lead, { $who }.
hands-votes-in = { $count ->
    [one] Not counting 1 vote already cast.
   *[other] Not counting { $count } votes already cast.
 }
hands-deputy = { $who } ({ $alternate } for { $member })
hands-proxy = { $who } (proxy for { $member })
hands-organisation = { $organisation } – { $people }
hands-consensus =
    { $needed ->
        [0] Everyone present is in favour, but that is not enough for a vote. Was this agreed by consensus?
       *[other] Everyone present is in favour, but a vote needs { $needed }. Was this agreed by consensus?
    }
    .hint = Nothing is recorded until you answer.
hands-consensus-yes = Yes, by consensus
    .gloss =
        { $kind ->
            [ratification] The decision is ratified
           *[motion] The motion is carried
        }
hands-consensus-no = No, it was a vote
    .gloss =
        { $kind ->
            [ratification] The decision falls, and everyone is told
           *[motion] These votes do not carry the motion
        }

## Receipts and records

received-show-of-hands = show of hands
hands-receipt-own = You recorded your vote as { $choice } (show of hands).
hands-receipt-for = { $who } recorded your vote on behalf of { $member } as { $choice } (show of hands).
hands-receipt-own-for = You recorded your vote on behalf of { $member } as { $choice } (show of hands).
hands-meeting-date = The vote was taken at the meeting on { $date }.
hands-enter-own = Choose how you voted at the meeting on { $date }.
minute-hand = { $name } ({ $choice ->
    [for] for
    [against] against
   *[abstain] abstained
 })
minute-hands-divided = { $organisation } cast no vote, because its members differed: { $hands }.
minute-hands-overridden = Not counted, because the lead for { $organisation } cast its vote: { $hands }.
hands-my-vote = Recorded by show of hands.
hands-all = Voted by show of hands.
hands-some = Voted partly by show of hands.
hands-recorded-by = { $method } Recorded by { $who }.

## Refusals and errors

refused-hands = The votes were not recorded.
finding-hands-recorder = Only the person in the chair or the secretary can record a show of hands
    .next = Ask them to record it, or vote in Slack.
    .next-away = Ask them to record it, or vote online.
finding-hands-ruled-out = You’re ruled out of this item, so you can’t record its show of hands
    .next = Ask the secretary or the person in the chair for this item.
finding-hands-secret = This is a secret ballot, so it can’t be taken by show of hands
    .next = Ask members to vote in Slack.
    .next-away = Ask members to vote on their own devices.
finding-hands-reasons = Each vote against needs a reason, so this can’t be taken by show of hands
    .next = Ask members to vote in Slack.
    .next-away = Ask members to vote on their own devices.
finding-hands-too-many = There are too many voters to list for a show of hands
    .next = Ask members to vote in Slack.
    .next-away = Ask members to vote on their own devices.
finding-hands-none = No one present has a vote left to record
    .next = Ask the person in the chair to close the vote.
finding-hands-changed = Someone has arrived, left, voted or been ruled out since the list was shown
    .next = Check the names and record the votes again.
finding-hands-most = Choose how most voted
finding-hands-unseen = Check the names on each side, then record the votes again
finding-hands-proxy = Choose how this proxy voted
finding-unanimous-but-short = Say whether this was agreed by consensus. Everyone present is in favour, but that is not enough for a vote
finding-hands-twice = Choose each name only once

## A tied ratification

finding-ratification-tied = Say how the casting vote was used. The vote is tied
ratify-casting-own = The vote is tied. How do you use your casting vote?
ratify-casting-of = The vote is tied. How did { $who } use the casting vote?
ratified-casting-unused = The vote was tied, and the casting vote was not used.
write-up-casting = { $who }’s casting vote: { $choice ->
    [for] For
   *[against] Against
 }
correct-casting = If it was tied, how was the casting vote used?
    .hint = If you enter someone else’s casting vote, they will be asked to confirm it.
correct-casting-entered = Casting vote, if tied: { $choice ->
    [for] For
    [against] Against
   *[none] Not used
 }
