## Private messages: what was recorded

receipt = { $choice ->
    [for] You voted for { $decision }.
    [against] You voted against { $decision }.
   *[abstain] You abstained on { $decision }.
 } Your receipt is { $ballot }.
receipt-alternate = { $choice ->
    [for] You voted for { $decision }, in place of { $seat }.
    [against] You voted against { $decision }, in place of { $seat }.
   *[abstain] You abstained on { $decision }, in place of { $seat }.
 } Your receipt is { $ballot }.
receipt-notified = Your vote on { $decision } is recorded. Your receipt is { $ballot }. Type /quorate votes to see how you voted.
receipt-replaced = It replaces your earlier vote: { $choice }.
receipt-overtaken = You tapped again later, and that vote counts. This one stays on record.
receipt-changed = You voted again later. That vote, { $ballot }, counts.
receipt-ended = It no longer counts. It stays on record.
receipt-unruled = You declared a conflict, and it is waiting for a ruling. If you may not vote, this vote will not count.
receipt-unruled-seat = The member has declared a conflict, and it is waiting for a ruling. If nobody may vote in the seat, this vote will not count.
receipt-change = You can change your vote here until { $moment }.
receipt-stands = You cannot change it. Voting closes on { $moment }.
receipt-shown-after-the-close = Nobody else sees your choice until voting closes; then the result shows it.
receipt-shown-as-cast = The card shows your choice to everybody.
receipt-shown-never = Nobody else sees your choice, then or later.

refusal = { $why } Nothing was recorded. { $next }
refusal-about = This is about { $decision }.

## A conflict, and the ruling on it

ruling-asked = { $who } has declared a conflict on { $decision }. Please decide whether they may vote.
ruling-was-asked = { $who } has declared a conflict on { $decision }.
ruling-asked-as = You are asked because you act for the { $chair } here: { $role }.
ruling-kind = Kind: { $kind }. In the member’s own words:
ruling-please = Please rule before { $moment }. Until you do, they may vote. If you rule that they may not, a vote already cast no longer counts.
ruling-sum = If the member may not vote, { $needed } of { $base } must vote for it, instead of { $needed_now } of { $base_now }.
ruling-ends-it = There can then be no quorum, so nothing can be decided.
ruling-ends-it-unless = There can then be no quorum, so nothing can be decided, unless { A($alternate) } votes in the seat.
ruling-ended-it = There can be no quorum now, so nothing can be decided.
ruling-ended-it-unless = There can be no quorum now, so nothing can be decided, unless { A($alternate) } may vote in the seat.
ruling-too-late = Voting has closed. The result did not depend on this ruling, so you need do nothing.
ruling-after-close = Voting has closed, and the result depends on your ruling: do they count, or are they left out because of the conflict? Until you rule, nothing is decided.
ruling-for-ratification = The meeting on { $date } was asked to ratify the decision, and its answer depends on your ruling: does the member count, or are they left out because of the conflict? Until you rule, the answer does not count.
ruling-sure-count-in = { $who } declared a conflict on { $ref }. They are counted, with any vote that was cast. Voting has closed, so this ruling cannot be changed.
ruling-sure-count-out = { $who } declared a conflict on { $ref }. They are left out, with any vote that was cast. Voting has closed, so this ruling cannot be changed.
ruling-title = Give this ruling?
ruling-done = This conflict has been ruled on: { $ruling }.
ruling-few-left = If too few are left to decide it fairly, it can be withdrawn and taken to the next meeting.
ruling-again = You can change your ruling until { $moment }.
ruling-take-part = take part and vote
ruling-speak = speak, but not vote
ruling-withdraw = take no part
ruling-send-alternate = take no part; { A($alternate) } who is free of the conflict may vote instead
kind-financial = financial
kind-professional = professional
kind-personal = personal
kind-indirect = indirect

ruled-take-part = You may vote on { $decision }. { CAP($who) } has ruled on the conflict that you declared{ $cited }.
ruled-take-part-again = If a vote of yours was set aside, please vote again by { $moment }.
ruled-speak = You may speak on { $decision }, but not vote. { CAP($who) } has ruled on the conflict that you declared{ $cited }.
ruled-abstains-no-more = You may vote on { $decision } after all: { $who } no longer asks you to abstain{ $cited }.
ruled-withdraw = You may not vote on { $decision }, or take part in it. { CAP($who) } has ruled on the conflict that you declared{ $cited }.
ruled-send-alternate = You may not vote on { $decision }, but { A($alternate) } who is free of the conflict may vote in your place. { CAP($who) } has ruled on the conflict that you declared{ $cited }.
ruled-unknown = There is a ruling on the conflict that you declared on { $decision }.
ruled-void = Your vote { $ballot } no longer counts. It stays on record.
ruled-no-count = You do not count towards the quorum or the majority here.
ruled-no-count-yet = Until somebody votes in your place, your seat does not count towards the quorum or the majority.

ruled-after-close-in = You count in { $decision }, with your vote if you cast one. { $who } ruled on the conflict that you declared, after voting had closed{ $cited }.
ruled-after-close-out = You do not count in { $decision }, nor does any vote that was cast for you. { $who } ruled on the conflict that you declared, after voting had closed{ $cited }.
ruling-given-in = { $who } has ruled on the conflict about { $decision }: { $seat } counts{ $cited }.
ruling-given-out = { $who } has ruled on the conflict about { $decision }: { $seat } does not count{ $cited }.
ruling-given-result = The result is now: { $result }.

## What no longer counts

void-recused = Your vote { $ballot } on { $decision } no longer counts: it was ruled that there is a conflict.
void-attends = Your vote { $ballot } on { $decision } no longer counts: the member for whom you are there says that you were sent to listen, not to vote.
void-otherwise = Your vote { $ballot } on { $decision } no longer counts.
void-kept = It stays on record. Quorum and majority are worked out again without it.

## Voting in somebody’s place

offer-alternate = { $who } asks you to vote in their place on { $decision }, by { $moment }.
offer-alternate-was = { $who } asked you to vote in their place on { $decision }.
offer-alternate-what = This is for this decision only. One vote counts for the two of you: once one has voted, the other cannot.
offer-alternate-conflict = They may not vote because of a conflict. Accept only if you are free of it yourself; if in doubt, ask them what it is.
offer-answered-accepted = You have accepted.
offer-answered-declined = You have declined.
offer-answered-ended = This request has ended.
alternate-accepted = { $who } will vote in your place on { $decision }.
alternate-declined = { $who } cannot vote in your place on { $decision }. You can vote yourself, or ask somebody else.
alternate-declined-conflict = { $who } cannot vote in your place on { $decision }. Nobody votes for your seat now; you can ask somebody else.
alternate-you = You can now vote on { $decision } in place of { $seat }, until { $moment }.
alternate-you-conflict = The member may not vote because of a conflict. If you are not free of it yourself, do not vote: tap “{ $declare }”.
alternate-ended = You no longer vote on { $decision } in place of { $seat }.
alternate-unasked = You are no longer asked to vote on { $decision } in place of { $seat }. You need do nothing.
alternate-ended-replaced = You no longer vote on { $decision } in place of { $seat }: somebody else has been asked.
alternate-ended-not-sent = You no longer vote on { $decision } in place of { $seat }, who says that they did not send you. A vote that you cast there does not count.
alternate-ended-named-came = You no longer vote on { $decision } in place of { $seat }: the person whom they had named is here. A vote that you cast there does not count.
alternate-ended-member-left = You no longer vote on { $decision } in place of { $seat }: the member who sent you has left. A vote that you have cast still counts.
alternate-ended-recused = You no longer vote on { $decision } in place of { $seat }, because of a conflict.
alternate-out = { $who } can no longer vote in your place on { $decision }, because of a conflict. Nobody votes for your seat now.
alternate-out-now = Until { $moment } you can vote yourself, or ask somebody else.
alternate-out-meeting = Whoever runs the meeting can note that you, or somebody else, are there for your seat.

## A vote that another member carries

offer-proxy = { $who } asks you to carry their vote on { $decision }. Voting closes on { $moment }.
offer-proxy-was = { $who } asked you to carry their vote on { $decision }.
offer-proxy-what = They have already decided how it is cast. If you accept, it is counted when voting closes, unless they vote themselves. You will see it then.
proxy-not-in-quorum = It does not count towards the quorum.
proxy-in-quorum = It counts towards the quorum.
proxy-accepted = { $who } will carry your vote on { $decision }. It is counted when voting closes, unless you vote yourself. You can take it back until { $moment }.
proxy-instructed = Your choice: { $choice } (reference { $proxy }). Nobody else sees it until voting closes.
acting-instructed = Your choice: { $choice } (reference { $proxy }).
proxy-declined = { $who } cannot carry your vote on { $decision }. You can vote yourself, or ask another member.
proxy-yours = Your proxy
proxy-of = The proxy of { $seat }
proxy-void = { $proxy } on { $decision } no longer counts.
proxy-void-voted = { $proxy } on { $decision } no longer counts: a vote was cast for that seat.
proxy-void-recused = { $proxy } on { $decision } no longer counts, because of a conflict.
proxy-void-holder-recused = { $proxy } on { $decision } no longer counts: the member who was to carry it may not vote here, because of a conflict.
proxy-void-holder-left = { $proxy } on { $decision } no longer counts: the member who was to carry it has left.
proxy-void-voted-elsewhere = { $proxy } on { $decision } no longer counts: whoever gave it has voted in another seat, and nobody votes twice.
proxy-void-again = Until { $moment } you can vote yourself, or give a proxy to another member.
proxy-void-revoked = { $proxy } on { $decision } no longer counts: it was taken back.
proxy-void-replaced = { $proxy } on { $decision } no longer counts: another was given instead.
proxy-void-alternate-acts = { $proxy } on { $decision } no longer counts: { A($alternate) } votes for that seat.

## Reminders to vote

reminder = Please vote on { $decision } by { $moment }.
reminder-for = Please vote on { $decision } by { $moment }, in place of { $seat }.
reminder-answer = Please say by { $moment } whether you agree to { $decision }.
reminder-answer-for = Please say by { $moment } whether you agree to { $decision }, in place of { $seat }.
reminder-everybody = Voting on { $decision } closes on { $moment }. If you have not voted yet, please vote here.
reminder-again = You have not answered yet.
reminder-extended = Too few had voted for a quorum, so there is more time.
reminder-until = Voting closes on { $moment }. You can vote here.
reminder-over = Voting has closed.

## The signature

signature-asked = Please sign { $decision } by { $date }. It was carried.
signature-urgent = Urgent: please sign { $decision } today. { $who } has decided it alone.
signature-rejected-before = Members rejected the same matter in { $ref }.
signature-urgent-why = Why it cannot wait: “{ $reason }”
signature-was-asked = { $decision } was carried, and needs an authorised signatory’s signature.
signature-why = It takes effect only with your signature{ $cited }. If you decline, the members see your reason.
signature-said = { $who } says: “{ $reason }”
signature-unknown = If you need a sum first, decline and say so.
signature-not-now = There is nothing for you to sign now on { $decision }.
signatory-missing = { $decision } was carried, and needs the signature of an authorised signatory{ $cited }.
sign-title = Sign this decision?
sign-sure = { $decision }. { $kind }. A signature cannot be taken back.
signature-settled-signed = { $who } has signed.
signature-settled-declined = { $who } has declined to sign. It can still be signed.
signature-you-signed = You have signed { $decision }.
signature-you-declined = You have declined to sign { $decision }. If that changes, you can still sign it here.
signature-given = { $who } has signed { $decision }.
signature-declined = { $who } has declined to sign { $decision }.
signature-declined-why = Reason given:
signature-declined-next = Until it is signed it takes no effect, and no money may be committed.
signature-declined-still = { $who } can still sign it, once that is settled.

## Ratification

ratification-asked = { $decision } was decided between meetings, so a meeting has to ratify it{ $cited }.
ratification-asked-meeting = Did the meeting on { $date } ratify { $decision }?
ratification-asked-now = Did the meeting ratify { $decision }?
ratification-starting = { $body } is due to start. It has this decision to ratify:
not-ratified-stop = Stop: { $decision } was not ratified.
not-ratified-by = { $body } refused it at its meeting on { $date }.
not-ratified-what = No further action or spending is authorised.
not-ratified-tell = Tell { $who } about anything already committed.
ratification-why = It was decided between meetings, so a meeting has to ratify it{ $cited }.
ratification-settled-yes = Recorded as ratified.
ratification-settled-no = Recorded as not ratified.
ratification-waits = The answer is recorded. It depends on a ruling on a declared conflict ({ $seats }). If it does not count, you are asked again.
ratification-short = Did the meeting refuse { $decision }, or put it off? The declared conflict has been ruled on, and the answer that was recorded does not count. { $why }
ratified-yes = The meeting has ratified { $decision }.
ratified-no = The meeting has not ratified { $decision }. The decision has ended.
ratified-vote = { $there } of { $members } members were there; { $against ->
    [0] nobody voted against
    [one] one voted against
   *[other] { $against } voted against
 }{ $abstained ->
    [0] { "" }
    [one] , and one abstained
   *[other] , and { $abstained } abstained
 }.
refused-vote = { $there } of { $members } members were there.
ratified-proxies = Counted by proxy: { $for } for, { $against } against, { $abstain } abstaining.
ratified-seats = At that meeting: { $seats }.
ratified-note = Note: { $note }
ratified-by = Recorded by { $who } on { $date }.
ratification-none = { $decision } still has to be ratified.

withdrawn = { $decision } has been withdrawn. No vote on it counts.
withdrawn-by = { $who } has withdrawn { $decision }. No vote on it counts.
withdrawn-why = Reason given: { $reason }

## The first message of a rehearsal

welcome = Welcome to { $body }. Try this first:
welcome-vote = Vote on the decision below: one tap is enough.
welcome-others = Nothing here is real, so act as other members too: choose them at the top.
welcome-clock = Move the clock to the deadline, and read the result.
