## A vote that closes when everyone has voted

closes-when-all-vote = Open until then, or until everyone has voted
closes-when-all-agree = Open until then, or until everyone has agreed
closing-soon = Closing soon
closing-after-wait = Voting closes { $minutes ->
    [one] 1 minute
   *[other] { $minutes } minutes
 } after the last vote or change of vote
receipt-change-until-all = You can change it until { $moment }, or until { $minutes ->
    [0] everyone has voted
    [one] 1 minute after everyone has voted
   *[other] { $minutes } minutes after everyone has voted
 }.
rule-early-close = { $why ->
    [all-answered] Closes early when everyone has voted
   *[outcome-certain] Closes early when the result is certain
 }{ $minutes ->
    [0] { "" }
    [one] , after a wait of 1 minute
   *[other] , after a wait of { $minutes } minutes
 }{ $days ->
    [0] { "" }
    [one] , but not in the first day
   *[other] , but not in the first { $days } days
 }
rules-remote-hours = Fewest hours that it stays open
rules-remote-early = Does it close when everyone has voted?
    .hint = This overrides the minimum period.
    .no = No, only at the deadline
    .wait = Yes, after 5 minutes in which votes can be changed
    .at-once = Yes, at once
