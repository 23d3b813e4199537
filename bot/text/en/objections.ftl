## The form for objecting

object-recorded = Your vote is recorded as { $choice }.
object-recorded-proxy = Your vote on behalf of { $member } is recorded as { $choice }.
object-claim-count = The count is wrong
object-claim-other = That is not how I voted
object-claim-voted = I voted
object-claim-no-vote = I did not vote
object-as-proxy = As proxy for { $member }: { $answer }
object-original = My original vote: { $answer }
object-withdraw = I withdraw my objection
object-withdraw-casts = The vote then counts as one that you cast yourself.
object-was-present = I was present
object-hint = The channel sees your name and answer.
    .away = The committee sees your name and answer.
object-hint-vote = Members are told that you object. Only those who can correct the minutes see how you say you voted.
object-words = Details
    .hint = All members can read this.
object-words-secret = Details
    .hint = All members can read this, so don’t say how you voted.
object-confirmed-done = Your answer is recorded.

## Messages

counted-said-vote = You said your vote is recorded incorrectly. The committee has been told.
counted-said-count = You said the count is wrong. The committee has been told.
counted-said-present = You said you had not left. The committee has been told.
count-denied-vote = { $who } says their vote is recorded incorrectly.
count-denied-count = { $who } says the count is wrong.
count-denied-present = { $who } says the record is incorrect: they had not left.
counts-absent = { $count ->
    [one] { $seats } says they were absent.
   *[other] { $seats } say they were absent.
 }
objection-affects = { $count ->
    [one] This also affects { $refs }. Check its result before acting on it.
   *[other] This also affects { $refs }. Check their results before acting on them.
 }
counts-wrong = { $count ->
    [one] { $seats } says the count is wrong.
   *[other] { $seats } say the count is wrong.
 }
claims-denied-stands = That would not change the result, so it stands.
claims-denied-disputed = That could change the result, so it is disputed. Do not act on it, sign it or ratify it.
correct-objects-count = { $who } says that the count is wrong.

## Minutes

minute-recorded-agreed = It was recorded as agreed.
minute-count-disputed-by = { CAP($names) } disputed the count.
minute-count-disputed = { $count ->
    [one] 1 member
   *[other] { $count } members
} disputed the count.

## Refusals and errors

finding-objection-stale = The record changed while this form was open
    .next = Cancel, and open the form again.
