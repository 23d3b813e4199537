### A vote at a meeting that is recorded as three numbers, without names.

## The step on Run meeting

count-voters = { $people } present can vote{ $proxies ->
    [0] { "" }
    [one] , and 1 by free proxy
   *[other] , and { $proxies } by free proxy
 }.
count-shared = { $people } people vote for { $votes ->
    [one] 1 organisation
   *[other] { $votes } organisations
 }. Count people here. If they are divided, choose Record names.
count-instructed = { $count ->
    [one] Leave out 1 instructed proxy, which is added for you.
   *[other] Leave out { $count } instructed proxies, which are added for you.
 }
count-record-names = Record names
count-record-numbers = Record numbers

## Receipts

counted-unnamed = You’re recorded as present for a show of hands. No names were taken.

## Refusals and errors

finding-count-has-names = Someone’s vote is already recorded by name, so numbers alone could count it twice
    .next = Record the other votes by name.
finding-count-changed = Someone has arrived, left, voted or declared an interest since the count was taken
    .next = Enter the count again.
finding-count-not-a-number = Enter a whole number, such as 5
finding-count-of-people = Choose Record names. These numbers count people, and don’t show how each organisation voted
finding-count-empty = Enter how many voted

## Results

finding-unnamed-count = The votes were counted without names: { $for } for, { $against } against and { $abstain } abstaining
finding-count-too-large = The count has more votes ({ $votes }) than could be cast ({ $entitled })
    .field = Check the numbers. They add up to { $votes }, but only { $entitled } can vote
    .next = Enter the count again.
finding-names-needed = Without names the result is uncertain, because { $why ->
    [ruling] a ruling on an interest is awaited
    [member] it depends on a member who is ticked as present but gave a proxy, or on an unconfirmed deputy
    [set-aside] someone’s vote no longer counts
    [proxies] proxy votes affect it
    [weights] votes have different weights
    [organisations] votes are counted by organisation
   *[groups] the rules count some members’ votes separately
 }
    .next = Choose Record names.
result-count-unusable = No decision: the count does not settle it
outcome-is-count-unusable = { result-count-unusable }
next-count-unusable = { $why } The motion must be put again.
case-count = Counted without names: { $for } for, { $against } against, { $abstain } abstaining
