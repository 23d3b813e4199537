## Forms

close-form = Cancel
close-page = Close
submit-conflict = Declare
submit-alternate = Ask
submit-proxy = Ask
submit-decline = Decline to sign
submit-ratify-ratified = Record as ratified
submit-ratify-refused = Record as not ratified
submit-withdraw = Withdraw
submit-opening = Open
title-conflict = Declare a conflict
title-alternate = Send { A($alternate) }
title-proxy = Give a proxy
title-decline = Decline to sign
title-ratify-ratified = Ratified
title-ratify-refused = Not ratified
title-withdraw = Withdraw the decision
title-opening = Open a decision
title-receipt = Done
title-refusal = Not recorded
title-not-found = Not found
title-nothing-to-open = Open a decision
title-needed = What is still needed?
title-explanation = Explanation
form-about = About { $ref }. Nothing is recorded until you send this form.
field-see-below = Please change this first: why stands below.
field-change = Please change this first.

conflict-intro = You are declaring a conflict on { $decision }. { $asked } Until then you may still vote.
conflict-asked = { $who } is asked to rule.
conflict-asked-another = Somebody else is asked to rule.
conflict-kind = What kind of interest is it?
conflict-kind-financial = Financial
    .gloss = You, or a business of yours, could gain or lose money
conflict-kind-professional = Professional
    .gloss = It touches your employer, your profession or your standing in it
conflict-kind-personal = Personal
    .gloss = You could gain or lose in some other way
conflict-kind-indirect = Indirect
    .gloss = Somebody close to you has such an interest
conflict-nature = What is it?
    .hint = In a sentence or two. Everybody in this body can read it at once, in its register.
alternate-intro = Somebody else can vote in your place on { $decision }, for this decision only. They can vote once they accept.
alternate-person = Who will be your { $alternate }?
    .hint = Somebody in this workspace who is no member of this body. Once one of you has voted, the other cannot.
proxy-intro = Another member can carry your vote on { $decision }{ $cited }. It holds once they accept. If you vote yourself, your own vote counts instead.
proxy-holder = Which member will carry your vote?
proxy-instruction = How should your vote be cast?
    .hint = Nobody sees your choice until voting closes, not even the member who carries it.
proxy-nobody = No member can carry a proxy for you now: each already carries as many as the terms allow, or cannot vote. You can vote yourself, or send { A($alternate) }.
decline-intro = You are declining to sign { $decision }. Until it is signed it takes no effect, and no money may be committed.
decline-reason = Why?
    .hint = The members will see this.
ratify-intro-ratified = You are recording that the meeting ratified { $decision }. This cannot be undone.
ratify-intro-refused = You are recording that the meeting did not ratify { $decision }. The decision then ends. This cannot be undone.
ratify-noted = { $there } of { $members } members are recorded as being there.
ratify-too-few = Too few members are recorded as being there to ratify { $decision }. { $why } If more have come, record who is here first. If not, you need do nothing: the next meeting is asked.
ratify-proxy-against = It needs a vote, because a proxy is against.
ratify-free-proxy = How did { $holder } vote as proxy for { $member }?
ratify-recused = Not counted, because of a conflict: { $seats }.
ratify-short = That is not enough to ratify it. If the meeting refused it, cancel and choose “{ $refused }”. If it was put off, cancel: the next meeting is asked.
ratify-present = Who was at the meeting?
    .hint = Tick a member too whose { $alternate } was there instead. If there was no quorum, cancel: the next meeting is asked.
ratify-against = Who voted against?
    .hint = Leave both empty if everybody who was there agreed.
ratify-abstained = Who abstained?
ratify-note = Note or minute reference
    .hint = For example: minutes of 12 January, item 4. The members will see this.
withdraw-intro = You are withdrawing { $decision }. No vote on it will count. It can be opened again as a new decision.
withdraw-reason = Why?
    .hint = The members will see this.

open-body = Which body decides?
open-title = Title
    .hint = A few words by which people will know it. Do not name a person in it.
open-text = What is to be decided?
    .hint = The exact words that people vote on. They cannot be changed once it is open.
put-looked-at = What did you look at before deciding?
    .hint = For the minutes: figures, a report, a survey.
minutes-looked-at = Looked at: { $said }
put-text = What is to be decided?
    .hint = A whole sentence that can be carried out: “That each practice holds one flu clinic in January.”
open-class = What kind of decision is it?
    .hint = If it could cost money, choose a financial kind.
open-class-clause = The terms say: “{ $said }” (clause { $clause })
open-amount = Amount in pounds
    .hint = For example: 12,500 or £1,234.50. Leave it empty if no money is committed.
    .needed = For example: 12,500 or £1,234.50.
open-money-named = You mention “{ $named }” here, or did before. Does this commit money?
open-money-said = A member said that { $ref } commits money. Does this one?
open-money-alone = You decide this alone. Does it commit money?
open-money-none = No, it commits none
    .gloss = Everybody can read that you said so.
open-money-some = Yes, or nobody knows yet
    .gloss = Then choose a financial kind above.
open-plan_line = Which line of the agreed plan is this?
    .hint = As it stands in the plan, with its number.
open-reason = Why can this not wait for a meeting?
    .hint = The members will see this.
open-date = Last day for votes
bank-holiday = { $day } is a bank holiday.
open-time = Time on that day
    .hint = Voting closes then, by local time.
open-earliest = The earliest you can choose now: { $moment }{ $cited }.

conflict-declared-done = Recorded. { $who } has been asked to rule, and you will be told the ruling. Until then you may still vote.
conflict-declared-nobody = Recorded. Nobody is left who may rule on it: please tell the secretariat. You may still vote.
alternate-nominated-done = Sent. You will be told when they answer. Until they accept, only you can vote.
alternate-nominated-signatory-done = Sent. You will be told when they answer. Until they accept, only you can vote. They are an authorised signatory: if they vote on this, another one has to sign it.
alternate-nominated-conflict-done = Sent. You will be told when they answer. Until they accept, nobody votes for your seat.
proxy-given-done = Sent. Your choice: { $choice }. You will be told when they answer. It counts only if they accept. If you vote yourself, your own vote counts instead.
decision-opened-done = Opened. It is on its way to the channel. Its text and who may vote can no longer be changed.
decision-withdrawn-done = Withdrawn. The channel has been told, with your reason.
signature-declined-done = Recorded as not signed. The channel has been told, with your reason.
ratification-recorded-done = { $ratified ->
    [yes] Recorded as ratified.
   *[other] Recorded as not ratified.
 } The channel has been told.
ratification-waits-done = Recorded. It depends on a ruling on a declared conflict, which has been asked for. You need not record it again unless you are asked.

## Pages

page-not-found = This decision is not in this workspace. It may have been opened elsewhere.
page-nothing-to-open = You belong to no body here that can open a decision. If that is wrong, please tell the secretariat.
needed-you = What you can do
needed-still = Still needed
needed-met = How it stands
needed-known = Also known
needed-about = About this decision
needed-owing = Not answered yet: { $who }.
needed-silent = Not answered yet
needed-owing-none = Everybody has answered.
needed-by-proxy = Another member carries their vote
needed-recused = May not vote, because of a conflict
needed-recused-sent = { $seat }: { A($alternate) } who is free of the conflict may vote instead
needed-rule = The rules
needed-rulings = Waiting for a ruling
needed-ruling = { $who } has declared a conflict. Until there is a ruling, they may vote.
needed-lacking = { $count ->
    [one] One more of these
   *[other] { $count } more of these
 } must answer{ $cited }: { $seats }.
needed-lacking-instead = { $count ->
    [one] One more of these would do
   *[other] { $count } more of these would do
 }{ $cited }: { $seats }.
needed-nothing-more = Nothing more is needed: if voting closed now, it would be carried.
needed-settled = No vote that can still come changes the result.
explained-since = Since then
explained-clauses = The clauses, in their own words
explained-readings = How unclear words of the terms were read
clause-words = { $clause }: “{ $text }”
reading-words = { $said }{ $cited }
whole-text = What is to be decided
you-hold = Your seat: { $seats }.
you-act = You vote in place of { $seats }.
you-attend = You are in attendance: you may speak, but have no vote{ $cited }.
you-have-no-seat = You have no seat here, so you have no vote{ $cited }.
you-are-recused = You have no vote on this: it was ruled that you have a conflict{ $cited }.
you-may-send = { CAP(A($alternate)) } who is free of the conflict may vote in your place. You can send somebody until { $moment }.
you-voted = You voted: { $choice }. Your receipt is { $ballot }. You can change your vote on the card until { $moment }.
you-voted-stands = You voted: { $choice }. Your receipt is { $ballot }. You cannot change it.
you-can = You can now { $acts }.
act-vote = vote
act-change-vote = change your vote
act-declare = declare a conflict
act-send-alternate = send { A($alternate) }
act-give-proxy = give a proxy
act-casting-vote = give the casting vote
you-owe = You have not voted yet. You can vote until { $moment }.
you-share-a-vote = Your organisation has voted. You need do nothing.
you-need-not = Somebody else has voted for this seat, or will. You need do nothing.
you-voted-by = { $who } has voted in your place. You need do nothing.
you-vote-by = { $who } will vote in your place. You need do nothing.
you-voted-for = { $who } has voted. You need do nothing.
you-lodged = { $who } carries your vote. Your choice: { $choice } (reference { $proxy }). If you vote yourself, your own vote counts instead.
you-lodged-asked = You have asked { $who } to carry your vote. Your choice: { $choice } (reference { $proxy }). It counts only once they accept.
you-carry = You carry { $count ->
    [one] the vote
   *[other] the votes
 } of { $seats }, who already decided how to vote.
you-rule = { $count ->
    [one] A declared conflict waits for your ruling
   *[other] { $count } declared conflicts wait for your ruling
 }: the buttons are in your messages from me.
you-sign = If it is carried, you will be asked to sign{ $cited }. Whoever votes on it cannot sign it as well.

register-title = Register of decisions
register-empty = No decision has been opened yet.
register-found = Decisions with “{ $sought }”
register-none-found = No decision has these words. Try fewer of them, or only the beginning of a word.
register-line = { $ref }, “{ $title }”: { $class }. { $state }
register-line-money = { $ref }, “{ $title }”: { $class }, { $amount }. { $state }
register-open = Open for votes until { $moment }.
register-open-undated = Open.
register-withdrawn = Withdrawn.
register-closed = Closed on { $date }.
register-opened = Opened on { $date }.
register-more = { $count ->
    [one] One more is
   *[other] { $count } more are
 } in the record: ask the secretariat.
home-waits = Waiting for you
home-waits-none = Nothing is waiting for you.
home-vote = Vote on “{ $title }” by { $moment }
home-vote-now = Vote on “{ $title }”
home-open = Also open for votes
home-recent = Recently closed
home-you = About you
home-place = { $body }: { $parts }.
home-alternate = { A($alternate) } for a member
home-alternates = { $who } acts for you as { $alternate }.
home-acting-for = You act for: { $who }.
home-proxies-given = Your vote is with { $who }.
home-instructed = On { $ref } your proxy votes: { $choice } (reference { $proxy }).
home-instructed-asked = On { $ref } your proxy would vote: { $choice } (reference { $proxy }). It counts only if the member accepts.
home-proxies-held = You carry the vote of: { $who }.
home-declared = { $count ->
    [0] You declared that you have no interests.
    [one] You have declared one interest.
   *[other] You have declared { $count } interests.
  }
home-not-declared = You have not declared your interests yet.
home-next-meeting = Next meeting: { $moment }.
button-home-alternate = Name { A($alternate) }
button-home-proxy = Give a proxy
button-home-meetings = Meetings
button-home-acting = Who acts for whom
button-home-votes = My votes
button-home-interests = Declared interests
button-home-members = Members
button-home-decisions = Register
button-home-help = Help
home-no-body = You belong to no body here yet. If that is wrong, please tell the secretariat.
conflict-intro-own = You are declaring a conflict on { $decision }. You decide yourself whether you vote.
own-ruling = Will you vote on it?
own-ruling-no = No, I take no part
own-ruling-yes = Yes, I vote all the same
own-ruling-done-withdraw = Recorded: you take no part in this, and any vote you had cast no longer counts. If you change your mind, declare it again.
own-ruling-done-take-part = Recorded: you vote on this all the same. If you change your mind, declare it again.
