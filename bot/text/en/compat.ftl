### Sentences that only the wrappers in bot/compat/ use.

card-answered-label = Answered:
card-there-label = At the meeting:
digest-why-chair = You’re told because you’re in the chair.
digest-why-secretariat = You’re told because you’re the secretary.
finding-no-apologies-sent = You have sent no apologies for this meeting
    .next = You need do nothing.
meeting-absent = Absent: { $names }.
wait-rule-after-close = { $ref }, “{ $title }”: { $who } declared an interest. Voting has closed, and the result depends on your ruling.
wait-rule-on-conflict = { $ref }, “{ $title }”: { $who } has declared an interest. If you rule that they can’t vote, any vote they have cast is set aside.
button-alternate = Send { A($alternate) }
button-proxy = Give a proxy
declare-silent = No declaration received from { $people }.
actions-more = { $count ->
    [one] 1 more action is open.
   *[other] { $count } more actions are open.
 }
