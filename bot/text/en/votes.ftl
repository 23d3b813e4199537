### Open votes: the card, requests, receipts and Details.

money-told-plan = { $who } says that { $decision } was not agreed in the plan:
money-back-plan = { $who } says that { $decision } was agreed in the plan after all:
commits-money-label-plan = Not in the plan:
money-ruled-plan = { $who } has ruled that { $decision } was agreed in the plan:
concern-intro = You have a concern about { $decision }. While it stands, there is no agreement. It is not a vote. To take it back, choose “I agree”.
concern-words = What is your concern?
block-intro = You are blocking { $decision }. While you do, there is no agreement. It is not a vote. To take it back, choose “I agree”.
block-words = Why do you block it?
    .hint = In a sentence or two. All members can read it.
money-intro-plan = If { $decision } was not agreed in the plan, it is decided like any other money, and needs: { $needs }{ $cited }. Votes already cast still count. Everybody is told that you said so, and why. You can take it back until voting closes.
money-reason-plan = What is not in the plan?
proposal-taken-up-yours = { $by } has opened your proposal “{ $title }” as a decision: { $ref }.
proposal-declined-yours = { $by } has declined your proposal “{ $title }”: { $reason }

## Consensus

concern-done = Recorded. All members can read it on the card.
agree-done = You agree with { $ref }. This is not a vote.
moved-on-done = The vote on { $ref } is open, and the members are being asked to vote.

## Recording

vote-recorded-done = Recorded. The channel has been told. The member has a receipt, and can object.
not-so-done = Recorded. If you said that the record is wrong, the channel and the secretariat have been told.
objected-done = Recorded. The secretariat and the channel have been told.

## Reminding

reminded-now = { $count ->
    [one] One person has been reminded: { $people }.
   *[other] { $count } people have been reminded: { $people }.
 }

## Stating

position-done = Recorded. All members can read it on the card.
views-done = Recorded. Your views are not a vote.
money-done = Recorded. The channel and everybody who votes have been told.
lacking-done = Recorded: you need authority before you can agree to { $ref }.
authority-given-done = Recorded: you now have the authority on { $ref }. Please vote.
approval-done = Recorded: your organisation must still agree to { $ref }.
committed-done = The amount is now in the financial log.

## Voting

against-done = Your vote against is recorded, with its reason. You have a receipt as a private message.

## Buttons

button-lack-authority = I need authority first
plan-vote-title = Call a vote?
plan-vote-sure = Every member is asked to vote, with a new deadline. The proposal is not carried if too few vote in favour. This can’t be undone.
button-call-vote = Call a vote
button-conflict = Declare a conflict
button-alternate = Send { A($alternate) }
button-proxy = Give a proxy

## Card

discussion-then = Voting begins then, and ends on { $moment }.
card-vetoed = Vetoed by { $who } on { $date }.
card-unopposed = Nobody vetoed it in time.
card-how-consensus = To answer, open this message and tap a button.
card-conflict = Conflict declared by { $who }: waiting for a ruling.
card-recused = { $who } may not vote, because of a conflict.
card-recused-sent = { CAP(A($alternate)) } who is free of the conflict may vote in place of { $who }.
card-money = { $who } says that this commits money.
card-extended = Too few had voted by the first deadline for a quorum, so voting stays open for longer.
card-cast-label = Votes so far:
card-about = { $ref }. { $class } decision, opened by { $who }.
card-about-none = { $ref }. { $class } decision, opened by { $who }, who says that it commits no money.
card-alone = { $ref }. Decided urgently by { $who }, alone.
card-how = To vote, open this message and tap a button.
card-signed = Signed by { $who } on { $date }.
card-not-signed = { $who } declined to sign on { $date }.
card-ratified = Ratified on { $date }.
card-not-ratified = Not ratified, on { $date }.
vote-stands = You cannot change your vote once you have cast it.
shown-as-cast = Choices are shown as they are cast.
withdrawn = { $decision } has been withdrawn. No vote on it counts.

## Conflicts

declared-alternate = { $seat }, by the { $alternate } ({ $ruling })
declared-take-part = may vote
declared-speak = may speak, but not vote
declared-withdraw = takes no part
declared-send-alternate = takes no part; { A($alternate) } may vote instead
declared-asked = declared nothing; was asked to abstain, and may speak
declared-asked-no-more = was asked to abstain, and may vote after all
declared-unruled = waiting for a ruling
ruled-late-in = counted, with any vote
ruled-late-out = left out, with any vote
interest-entry = { $kind }: “{ $nature }”.
interests-on-matter = { $entry } Declared on { $date } for { $about }: { $ruling }.
interests-item = the agenda item “{ $title }” of { $date }
interests-cut = There is more than fits here. The secretariat has the whole register.
change-ruling-because = Reason for changing the ruling: { $reason }
conflict-asked-to-abstain = Asked to abstain

## Consensus

button-move-on = Move on to the vote
button-again = Open it again
card-answer-by = *Answer by { $token }*
card-consensus-first = Members first say whether they agree{ $cited }. This is not the vote yet, and you can change your answer.
card-consensus-open = Everybody sees the answers. Not answering does not count as agreeing.
card-agreement-label = Agreement so far:
card-agreed = { $agree ->
    [0] Nobody has agreed yet
    [one] One member agrees
   *[other] { $agree } members agree
 }, { $concerns ->
    [0] nobody has a concern
    [one] one member has a concern
   *[other] { $concerns } members have concerns
 }.
card-agreed-blocks = { $agree ->
    [0] Nobody has agreed yet
    [one] One member agrees
   *[other] { $agree } members agree
 }, { $concerns ->
    [0] nobody has a concern
    [one] one member has a concern
   *[other] { $concerns } members have concerns
 }, { $blocks ->
    [0] nobody blocks it
    [one] one member blocks it
   *[other] { $blocks } members block it
 }.
card-deferral-label = Needs authority before agreeing:
card-deferral = { $seats }. If it has not come when voting closes, this goes to the next meeting{ $cited }.
card-positions-label = Written position:
card-position = { $organisation }: { $choice }
card-positions-none = It counts neither as a vote nor towards the quorum{ $cited }.
card-recorded-label = Recorded by the secretariat:
card-casting = { $who } gave the casting vote on { $date }: { $choice }.
card-casting-declined = { $who } declined the casting vote on { $date }.
card-confirmed = { $who } confirmed on { $date } that the vote was in order.
card-confirmed-noting = { $who } confirmed on { $date } that the vote was in order, and noted: “{ $noted }”
card-to-confirm = The vote has still to be confirmed as in order{ $cited }.
said-agree = { $seat } agrees.
said-concern = { $seat } has a concern: “{ $words }”
said-block = { $seat } blocks this: “{ $words }”
said-lacks-authority = { $seat } needs authority before agreeing.
said-position = { $organisation } ({ $seat }): { $choice }.
said-position-words = { $organisation } ({ $seat }): { $choice }. “{ $words }”
said-view = { $seat }: “{ $words }”
received-phone = by phone
received-e-mail = by e-mail
received-letter = by letter
move-on-title = Move on to the vote?
move-on-sure = { $decision }. All members will be asked to vote. This cannot be undone.
own-organisation = Your vote is the vote of { $organisation }.
own-organisation-lead = { $organisation } has one vote, and { $lead } casts it. Yours counts only if { $lead } does not vote.
own-organisation-shared = { $organisation } has one vote. It counts if all of its members who vote agree.
own-organisation-none = Your seat speaks for no single organisation, so your vote is not counted. You do count towards the quorum.
card-approval-label = Must still agree:
card-approval = the organisation of { $seats }, before anything is carried out{ $cited }.
card-ratified-short = Ratified.
card-not-ratified-short = Not ratified.
button-next-agenda = Put it on the next agenda

## Consulted

consult-label = Who was consulted, and what did they say?
consult-hint = You must first consult: { $whom }.
consult-hint-some = For some kinds of decision you must first consult: { $whom }.
open-consulted = Who was consulted, as the “{ $title }” ask?
open-consulted-hint = For a decision on commissioning{ $cited }. To read them, type /quorate clauses.
card-consulted = Consulted, as the “{ $title }” ask{ $cited }: { $who }

## Details

card-confidential = Confidential: { $reason }. Please keep it among the members.
card-withheld = Confidential: { $reason }. Members have it by message.
card-falls-under = Falls under: { $plan }
card-answer-by-text = Answer by { $moment }.
card-vote-by-text = Vote by { $moment }.
card-no-deadline = No date is set for the end of voting.
card-call-vote-by = Any member can call a vote until { $moment }.
card-again = This decides { $ref }, “{ $title }”, again.
card-ends-dispute = This vote ends the dispute about { $ref }, “{ $title }”.
card-again-in-force = That decision stays in force unless this one is carried.
card-again-unchanged = This vote did not change that decision.
card-again-committed = Money committed before ratification was refused still counts. Any amount here is in addition.
card-again-halted = That decision goes no further while this one stands.
card-opened-by = Opened by { $who } on { $date }.
card-plan = Line in the plan: { $plan }
card-reason = Why now: { $reason }
card-at-the-meeting = If you are at the meeting, vote here before the vote is closed there.
item-papers = Papers: { $papers }

## Hindrances

result-in-dispute = Disputed (announced as “{ $result }”)
result-overtaken = Opened again since (announced as “{ $result }”)
nobody-signs = Nobody in post may sign it. { $count ->
    [0] { $body } has to name a signatory.
   *[other] A signatory for { $body } can be named by { $who }.
 } Until it is signed it takes no effect, and no money may be committed.
votes-objected = { $count ->
    [one] { $seats } has objected to the vote that was recorded for them.
   *[other] { $seats } have objected to the votes that were recorded for them.
}
votes-objected-stands = { $count ->
    [one] Without that vote it would have ended the same way, so the result stands.
   *[other] Without those votes it would have ended the same way, so the result stands.
}
votes-objected-disputed = { $count ->
    [one] Without that vote
   *[other] Without those votes
} it would have ended differently, so it is disputed: nobody should act on it, sign it or ratify it.
counts-denied = { $count ->
    [one] { $seats } says that the record of them at the meeting is wrong.
   *[other] { $seats } say that the record of them at the meeting is wrong.
}
ratification-fallen = Without them that meeting could not have ratified this, so the next meeting is asked.
counts-denied-stands = It would have ended the same way without them, so the result stands.
counts-denied-disputed = It would have ended differently without them, so it is disputed: nobody should act on it, sign it or ratify it.
dispute-ends = { $count ->
    [one] This is settled if the objection is withdrawn, or the matter is opened again as a new decision.
   *[other] This is settled if enough of the objections are withdrawn, or the matter is opened again as a new decision.
}
dispute-ends-meeting = { $count ->
    [one] This is settled if the objection is withdrawn, if a meeting refuses to ratify it, or if the matter is opened again as a new decision.
   *[other] This is settled if enough of the objections are withdrawn, if a meeting refuses to ratify it, or if the matter is opened again as a new decision.
}
dispute-again = The matter has been opened again: { $ref }.
overtaken-by = The matter has been opened again since. { $ref } counts, and nothing more follows from this decision.

## Money

commits-money-label = Commits money:
money-said = { $who } says so: “{ $reason }” So it is decided as “{ $class }”, not as “{ $before }”{ $cited }.
money-told = { $who } says that { $decision } commits money:
money-back = { $who } says that { $decision } commits no money after all:
money-ruled = { $who } has ruled that { $decision } commits no money:
money-this = this
money-quoted = { $said } “{ $reason }”
money-back-label = On money:
money-unknown = Nobody has named a sum.
money-at-most = At most { $amount }.
money-told-passed = That is after the meeting on { $date }, which was to ratify it. If it is carried, the first meeting after the vote is asked instead{ $cited }.
money-told-next = At present that is the meeting on { $date }.
money-told-no-next = That meeting has not been called yet.
open-money-named = You mention “{ $named }” here, or did before. Does this commit money?
open-money-said = A member said that { $ref } commits money. Does this one?
open-money-alone = You decide this alone. Does it commit money?
open-money-none = No, it commits none
    .gloss = Everybody can read that you said so.
open-money-some = Yes, or nobody knows yet
    .gloss = Then choose a financial kind above.

## One line

result-withdrawn = Withdrawn
item-vote-open = A vote is open on { $decision }: { $voted ->
    [one] one vote so far.
   *[other] { $voted } votes so far.
 }
item-decided = { $decision }: { $result } ({ $how }).
item-agreed = agreed by consensus
item-voted = by a vote

## Open votes

open-votes = { $count ->
    [one] Is this about the open vote?
   *[other] Which open votes is this about?
 }
    .hint = Your interest is declared on each vote that you choose.
open-votes-none = { $count ->
    [one] No, it’s about something else
   *[other] None of them
 }
open-vote-not-covered = This doesn’t cover the open vote { $vote }
button-declare-for-vote = Declare for this vote

## Periods

discussion-until = Open for discussion until { $moment }{ $cited }.
veto-open = { $who } can veto it until { $moment }. It takes no effect before then, unless it is signed.
above-has-it = It has gone to the body above, which decides instead.
above-to-send = The body above decides instead. The secretariat sends it there with /quorate report.

## Presence

there-on-word = { $there ->
    [one] One member is
   *[other] { $there } members are
 } recorded as present; { $count ->
    [one] one of them did not vote, and was noted by somebody else.
   *[other] { $count } of them did not vote, and were noted by somebody else.
 } If you were not there, or were not asked, please say so: /quorate object { $ref }
agreed-on-word = { $who } recorded that everybody agreed. { $noted ->
    [0] All { $there } members counted had said themselves that they were there.
    [one] One of the { $there } members counted was noted as present by somebody else.
   *[other] { $noted } of the { $there } members counted were noted as present by somebody else.
 } If you did not agree, please say so: /quorate object { $ref }
card-voted = { $unit ->
    [organisation] { $voted } of { $all } organisations { $voted ->
        [one] has
       *[other] have
     } voted.
   *[other] { $voted } of { $all } { $voted ->
        [one] has
       *[other] have
     } voted.
 }
card-answered = { $unit ->
    [organisation] { $voted } of { $all } organisations { $voted ->
        [one] has
       *[other] have
     } answered.
   *[other] { $voted } of { $all } { $voted ->
        [one] has
       *[other] have
     } answered.
 }
card-proxies-outstanding = Still to be cast by proxy: { $seats }.
card-votes-outstanding = Still to vote: { $seats }.
card-there = { $unit ->
    [organisation] { $voted } of the { $all } organisations here { $voted ->
        [one] has
       *[other] have
     } voted.
   *[other] { $voted } of the { $all } members here { $voted ->
        [one] has
       *[other] have
     } voted.
 }

## Prospects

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
ruling-sum = If the member may not vote, { $needed } of { $base } must vote for it, instead of { $needed_now } of { $base_now }.
ruling-ends-it = There can then be no quorum, so nothing can be decided.
ruling-ends-it-unless = There can then be no quorum, so nothing can be decided, unless { A($alternate) } votes in the seat.
ruling-ended-it = There can be no quorum now, so nothing can be decided.
ruling-ended-it-unless = There can be no quorum now, so nothing can be decided, unless { A($alternate) } may vote in the seat.

## Readers

you-carry-free = You carry { $count ->
    [one] the vote
   *[other] the votes
 } of { $seats }, and decide how to cast { $count ->
    [one] it
   *[other] them
 }: see your messages from me.
discussion-you = You will be asked when voting begins.
you-answered = You have answered: { $answer }. You can change your answer on the card until { $moment }.
you-owe-answer = You have not answered yet. You can answer until { $moment }.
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
receipt-changed = You voted again later. That vote, { $ballot }, counts.
receipt-ended = It no longer counts. It stays on record.
receipt-unruled = You declared a conflict, and it is waiting for a ruling. If you may not vote, this vote will not count.
receipt-unruled-seat = The member has declared a conflict, and it is waiting for a ruling. If nobody may vote in the seat, this vote will not count.
proxy-not-in-quorum = It does not count towards the quorum.
proxy-in-quorum = It counts towards the quorum.

## Rule

carries-consensus = Agreement: enough members answer, and nobody disagrees{ $cited }. Otherwise it needs a vote. { $rule }
class-alone = needs nobody else
class-alone-signature = needs a signatory
must-number = { $unit ->
    [organisation] { $needed } of the { $base } organisations must vote for it.
   *[other] { $needed } of the { $base } members must vote for it.
 }
must-all = { $unit ->
    [organisation] { $base ->
        [2] Both partners must vote for it.
       *[other] All { $base } partners must vote for it.
     }
   *[other] All { $base } members must vote for it.
 }
must-share = { CAP($share) } must be for it.
carries-number = at least { $needed } of { $base }: { $share }
carries-in-the-plan = it was agreed in the plan already, so the next meeting ratifies it instead of a vote; if a member calls a vote, { $rule }
carries-otherwise = the rule of the terms for this kind of decision
carries-then = { CAP($rule) }{ $cited }. Then it needs { $then }.
carries-alone = { CAP($rule) }{ $cited }.
share-at-least = { $share } of { $base }
share-more-than = more than { $share } of { $base }
share-all-of = all of { $base }
share-together = { $sets } together: { $share }
share-number = at least { $number } votes for
base-eligible-seat = the members
base-eligible-seat-fewer = the members who may vote
base-eligible-organisation = the organisations that may vote
base-entitled-seat = those with a vote
base-entitled-organisation = the partners with a vote
base-votes_cast-seat = the votes cast
base-votes_cast-organisation = the organisations’ votes cast
base-in_post-seat = the members
base-in_post-organisation = the members
base-other = those who count
class-in-the-plan = ratified at the next meeting
class-with-signature = { $share }, and a signatory
needed-in-each = { $share } in each organisation
ratio-at-least = at least { $top } for to every { $bottom } against
ratio-more-than = more than { $top } for to every { $bottom } against
it-takes = It takes { $share }.

## Titles

named-money = “{ $title }” ({ $amount })
the-chair = the { $chair }
lines-and-more = and { $count } more
names-and-more = { $names } and { $count } others

## Translation

open-title-cy = Title in Welsh
open-title-en = Title in English
open-text-cy = What is to be decided, in Welsh
    .hint = Whoever reads Welsh gets these words. Left empty, everyone reads the ones above.
open-text-en = What is to be decided, in English
    .hint = Whoever reads English gets these words. Left empty, everyone reads the ones above.

## Answers

proxy-accepted-free = { $who } will carry your vote on { $decision }, and decides how it is cast. If you vote yourself, that counts instead. You can take it back until { $moment }.
amended = { $who } has changed the wording of { $decision }. It starts again as { $ref }.
amended-lapses = Votes on the earlier wording no longer count. If you asked somebody to vote for you on it, please ask again.
veto-given = { $who } has vetoed { $decision }.
veto-lapsed = { $decision } stands: nobody vetoed it in time.
next-vetoed = Nothing is to be carried out. It can be opened again as a new decision.
button-proxy-revoke = Take the proxy back
receipt-no-vote = Your vote counts only if a member calls a vote.
receipt-alternate = { $choice ->
    [for] You voted for { $decision }, in place of { $seat }.
    [against] You voted against { $decision }, in place of { $seat }.
   *[abstain] You abstained on { $decision }, in place of { $seat }.
 } Your receipt is { $ballot }.
receipt-notified = Your vote on { $decision } is recorded. Your receipt is { $ballot }. Type /quorate votes to see how you voted.
receipt-replaced = It replaces your earlier vote: { $choice }.
receipt-overtaken = You tapped again later, and that vote counts. This one stays on record.
receipt-change = You can change your vote here until { $moment }.
receipt-stands = You cannot change it. Voting closes on { $moment }.
receipt-shown-after-the-close = Nobody else sees your choice until voting closes; then the result shows it.
receipt-shown-as-cast = The card shows your choice to everybody.
receipt-shown-never = Nobody else sees your choice, then or later.
refusal-about = This is about { $decision }.
alternate-accepted = { $who } will vote in your place on { $decision }.
alternate-declined = { $who } cannot vote in your place on { $decision }. You can vote yourself, or ask somebody else.
alternate-declined-conflict = { $who } cannot vote in your place on { $decision }. Nobody votes for your seat now; you can ask somebody else.
alternate-you = You can now vote on { $decision } in place of { $seat }, until { $moment }.
alternate-you-conflict = The member may not vote because of a conflict. If you are not free of it yourself, do not vote: tap “{ $declare }”.
proxy-accepted = { $who } will carry your vote on { $decision }. It is counted when voting closes, unless you vote yourself. You can take it back until { $moment }.
proxy-instructed = Your choice: { $choice } (reference { $proxy }). Nobody else sees it until voting closes.
proxy-declined = { $who } cannot carry your vote on { $decision }. You can vote yourself, or ask another member.
signature-given = { $who } has signed { $decision }.
signature-declined = { $who } has declined to sign { $decision }.
signature-declined-why = Reason given:
signature-declined-next = Until it is signed it takes no effect, and no money may be committed.
signature-declined-still = { $who } can still sign it, once that is settled.
ratified-yes = The meeting has ratified { $decision }.
ratified-no = The meeting has not ratified { $decision }. The decision has ended.
ratified-note = Note: { $note }
ratified-by = Recorded by { $who } on { $date }.
ratification-none = { $decision } still has to be ratified.
withdrawn-by = { $who } has withdrawn { $decision }. No vote on it counts.
withdrawn-why = Reason given: { $reason }
welcome = Welcome to { $body }. Try this first:
welcome-vote = Vote on the decision below: one tap is enough.
welcome-others = Nothing here is real, so act as other members too: choose them at the top.
welcome-clock = Move the clock to the deadline, and read the result.
refusal-about-open = This is about { $decision }, open until { $moment }.

## Further buttons

button-disclose = Not confidential any more
button-amend = Change the wording
button-authority-given = I now have the authority
button-position = Give a written position
button-views = Share your views
button-money-back = It commits no money after all
button-money = This commits money
button-record-vote = Record somebody’s vote
button-need-approval = My organisation must still agree
button-remind-now = Remind them now
button-correct-mistake = Correct a mistake
button-withdraw-decision = Withdraw this decision
button-home-decisions = Register
button-ask-to-abstain = Ask somebody to abstain
button-petition-stop = Ask to stop this vote

## My votes

votes-title = Your votes and receipts
votes-empty = You have not voted on anything yet.
votes-line = { $ref }, “{ $title }”: { $choice }, receipt { $ballot }, { $moment }. { $state }
votes-line-alternate = { $ref }, “{ $title }”: { $choice }, in the place of { $seat }, receipt { $ballot }, { $moment }. { $state }
votes-line-proxy = { $ref }, “{ $title }”: { $choice }, by proxy through { $who }, reference { $ballot }, { $moment }. { $state }
votes-counts = It counts.
votes-ended-superseded = A later vote replaced it.
votes-ended-recused = It no longer counts, because of a conflict.
votes-ended-withdrawn = The decision was withdrawn.
votes-ended-not-sent = The member says that they did not send you.
votes-ended-named-came = The person whom the member had named came, and votes instead.
votes-ended-objected = You said that it is not yours.
votes-ended-offered = It counts only once they accept.
votes-ended-declined = They declined the proxy, so it does not count.
votes-ended-other = It no longer counts.
votes-recorded = The secretariat recorded it for you, { $received }.
votes-more = Only the latest are shown here.

## Practice

button-practice-end = End the practice
practice-title = Practice vote: nothing here counts
practice-question = Shall we have tea and biscuits at our next meeting?
practice-intro = { $who } would like everybody to try voting. Tap a button: you get a receipt in private, as in a real vote. The practice ends on { $moment }.
practice-count = { $count ->
    [0] Nobody has tried it yet.
    [one] One person has tried it.
   *[other] { $count } people have tried it.
 }
practice-card-over = The practice is over. Nothing of it was recorded.
practice-receipt = Practice vote. You chose: { $choice }. Nothing was recorded.
practice-receipt-notified = Practice vote: your receipt. Nothing was recorded.
practice-receipt-counts = In a real vote, a message like this is your receipt.
practice-receipt-none = In a real vote only members with a vote, and those who stand in for them, can vote.
practice-over = Practice vote: it is over, and nothing of it was recorded.
practice-took-part = { $count ->
    [0] Nobody took part.
    [one] One person took part: { $names }.
   *[other] { $count } people took part: { $names }.
 }
practice-real = A real result would read: “{ $result }”
practice-next = To open a real vote, type `/quorate open`.

## Recorded votes

button-object = This is not my vote
button-withdraw-objection = Withdraw my objection
withdraw-objection-title = Withdraw your objection?
withdraw-objection-sure = The vote that the secretariat recorded for you on { $decision } will then count as yours. This cannot be undone.
vote-recorded = { $who } has recorded a vote from { $seat } on { $decision }, received { $received }. The member has a receipt, and can object.
recorded-receipt-notified = The secretariat has recorded a vote for you on { $decision }. Please check it.
recorded-receipt = Please check: the secretariat has recorded your vote on { $decision }, received { $received }: { $choice }. The receipt is { $ballot }.
recorded-receipt-abstain = Please check: the secretariat has recorded that you abstain on { $decision }, received { $received }. The receipt is { $ballot }.
recorded-evidence = { $who } noted: “{ $words }”
recorded-how = If this is right, you need do nothing. If not, tap “{ $object }”, and it will no longer count. You can also vote yourself until { $moment }.
recorded-how-late = If this is wrong, tap “{ $object }”. The objection is kept, and the secretariat is told.
recorded-objected = You have said that the vote recorded for you on { $decision } is not yours ({ $ballot }).
recorded-objected-void = It no longer counts. You can vote until { $moment }.
recorded-objected-late = Voting had closed, so the announced result stays on record. The secretariat and the channel have been told.
recorded-objected-mistake = If you objected by mistake, you can withdraw the objection.
recorded-stands-again = You have withdrawn your objection. The vote recorded for you on { $decision } counts as yours ({ $ballot }).
objection-withdrawn = { $who } has withdrawn the objection to the vote recorded for them on { $decision } ({ $ballot }). That vote stands.
vote-objected = { $who } says that the vote recorded for them on { $decision } is not theirs ({ $ballot }). It no longer counts.
vote-objected-late = { $who } says that the vote recorded for them on { $decision } is not theirs ({ $ballot }). Voting had closed, so the announced result stays on record.
vote-objected-why = In their own words: “{ $words }”

## Statement forms

concern-intro-noted = You have a concern about { $decision }. It is noted and does not stop the decision; only a block does. It is not a vote.
against-intro = You are voting against { $decision }. Here a vote against counts only with its reason{ $cited }. It is shown wherever your vote is shown.
against-reason = Why are you against it?
    .hint = In a sentence or two. All members can read it.
position-intro = You are saying in writing, before the vote, what your organisation wants on { $decision }. All members can read it. It counts neither as a vote nor towards the quorum{ $cited }.
position-organisation = For which organisation?
position-choice = What does it want?
position-words = Anything to add
    .hint = All members can read it.
views-intro = The { $chair } and all members can read your views on { $decision }. They count neither as a vote nor towards the quorum.
views-words = Your views
    .hint = If you want them to count, please vote, or give a proxy.
money-back-intro = You are taking back that { $decision } commits money. You cannot say it again for this decision; every other member can.
money-rule-intro = { $who } says that { $decision } commits money: “{ $reason }” You are ruling that it commits none. Everybody is told, with your reason. If another member then says that it does, that stands.
money-back-reason = Why does it commit none?
money-amount = How much at most?
    .hint = In pounds, such as 12,500. Leave this empty if nobody knows.
money-intro = If { $decision } commits money, it needs: { $needs }{ $cited }. Votes already cast still count. Everybody is told that you said so, and why. You can take it back until voting closes.
money-reason = What money does it commit?
    .hint = In a sentence or two. All members can read it. If nobody knows what it costs, say that.
record-intro = Use this for a vote on { $decision } that reached you by phone, e-mail or letter. The channel is told at once. The member gets a receipt, and can object.
record-seat = Whose vote is it?
record-choice = How did they vote?
record-received = How did it reach you?
record-evidence = What record do you have of it?
record-reason = Why are they against it? A vote against needs a reason.
    .hint = Who took the call and when, or where the message is kept. Only the member and you see this.
record-nobody = There is no vote for you to record: everybody who may vote has voted.
object-intro = You are saying that the vote recorded for you on { $decision } is not yours. It will no longer count.
object-intro-late = You are saying that the vote recorded for you on { $decision } was not yours. Voting has closed, so the announced result stays on record. The secretariat and the channel are told.
object-words = Do you want to say why?
    .hint = All members can read it.
confirm-result-intro = You are confirming that the vote on { $decision } was in order{ $cited }. This does not change the result, and cannot be undone.
confirm-result-note = Anything to note
    .hint = All members can read it.
