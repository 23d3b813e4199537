### A vote at a meeting that is recorded as three numbers, without names.

## Results

finding-unnamed-count = The votes were counted without names: { $for } for, { $against } against and { $abstain } abstaining
finding-count-too-large = The count has more votes ({ $votes }) than could be cast ({ $entitled })
    .field = Check the numbers. They add up to { $votes }, but only { $entitled } can vote
    .next = Enter the count again.
finding-names-needed = Without names the result is uncertain, because { $why ->
    [ruling] a ruling on an interest is awaited
    [member] someone’s attendance has not been confirmed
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
