### A motion that the room agreed without a count, and that the rule for a vote decided.

uncounted-figures = Agreed without a count; { $present } present{ $against ->
    [0] { "" }
    [one] ; 1 proxy vote against
   *[other] ; { $against } proxy votes against
 }
uncounted-needed = { $figures }; { $needed } needed in favour
uncounted-method = Everyone present who could vote is taken to be in favour, with any free proxies.
uncounted-enough = Enough were in favour{ $cited }.
uncounted-for-member = You’re recorded as agreeing on behalf of { $member }.
uncounted-by-deputy = { $who } is recorded as agreeing on your behalf.
uncounted-choice = Agreed without a count
