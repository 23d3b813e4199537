### Sentences that only the wrappers in bot/compat/ use.

card-answered-label = Answered:
card-there-label = At the meeting:
digest-why-chair = You hear of it because you preside.
digest-why-secretariat = You hear of it as the secretariat.
finding-no-apologies-sent = You have sent no apologies for this meeting
    .next = You need do nothing.
meeting-absent = Absent: { $names }.
wait-rule-after-close = { $ref }, “{ $title }”: { $who } declared a conflict. Voting has closed, and the result depends on your ruling.
wait-rule-on-conflict = { $ref }, “{ $title }”: { $who } has declared a conflict. Please rule on it. If the member may not vote, a vote already cast no longer counts.
wait-until = Until { $moment }.
button-alternate = Send { A($alternate) }
button-proxy = Give a proxy
