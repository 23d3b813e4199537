## Deciding: agreement before a vote, what is said beside it, the casting vote, votes recorded for others, urgent decisions

button-agree = I agree
button-agree-long = I agree with { $ref }
button-concern = I have a concern
button-concern-long = I have a concern about { $ref }
button-block = I block this
button-block-long = I block { $ref }
button-move-on = Move on to the vote
button-lack-authority = I need authority first
button-authority-given = I now have the authority
button-position = Give a written position
button-views = Share your views
button-money-plan = This is not in the plan
button-money-back = It commits no money after all
button-money = This commits money
button-casting-for = Casting vote for
button-casting-against = Casting vote against
button-casting-decline = Decline casting vote
button-confirm-result = Confirm that the vote was in order
button-record-vote = Record somebody’s vote
button-object = This is not my vote
button-again = Open it again
button-withdraw-objection = Withdraw my objection
withdraw-objection-title = Withdraw your objection?
withdraw-objection-sure = The vote that the secretariat recorded for you on { $decision } will then count as yours. This cannot be undone.
button-open-urgent = Decide urgently

card-answer-by = *Answer by { $token }*
card-answer-by-text = Answer by { $moment }.
card-how-consensus = To answer, open this message and tap a button.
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
needed-said = What members have said
received-phone = by phone
received-e-mail = by e-mail
received-letter = by letter
tally-consensus = { $agree ->
    [one] One member agreed
   *[other] { $agree } members agreed
 }, { $concerns ->
    [0] nobody disagreed
    [one] one member did not
   *[other] { $concerns } members did not
 }.

consensus-receipt-agree = You agree with { $decision }. This is not a vote: if there is one, you will be asked.
consensus-receipt-concern = You have a concern about { $decision }. All members can read it:
consensus-receipt-block = You block { $decision }. All members can read why:
consensus-receipt-change = You can change your answer until { $moment }, unless the { $chair } moves on to a vote first.
concern-raised-concern = { $who } has a concern about { $decision }:
concern-raised-block = { $who } blocks { $decision }:
concern-raised-next = You can talk it over, or move on to the vote now. If this still stands when the time is up, there is no agreement, and a vote needs a new decision.
concern-raised-noted = This is noted and does not stop the decision. Only a block would.
concern-over = You need do nothing more about this: members are no longer asked whether they agree.
move-on-title = Move on to the vote?
move-on-sure = { $decision }. All members will be asked to vote. This cannot be undone.
vote-opened = Please vote on { $decision } by { $moment }. { $who } has moved on to the vote.
vote-opened-fresh = Use the card, or the message that you get from me. Earlier answers do not count as votes.
vote-called = Vote by { $moment }: { $decision }
vote-called-by = { $who } has called a vote on this proposal from the agreed plan.
vote-called-why = This proposal from the agreed plan now needs a vote.
vote-here = Please vote on { $decision }. You are at the meeting for { $seat }.
vote-asked = Please vote on { $decision } by { $moment }: members did not all agree.
vote-asked-fresh = If you answered earlier, that does not count as a vote.

commits-money-label = Commits money:
money-said = { $who } says so: “{ $reason }” So it is decided as “{ $class }”, not as “{ $before }”{ $cited }.
money-told = { $who } says that { $decision } commits money:
money-told-rule = It is now decided as “{ $class }”{ $cited }.
money-told-votes = Votes already cast still count.
money-told-plan = { $who } says that { $decision } was not agreed in the plan:
money-back-plan = { $who } says that { $decision } was agreed in the plan after all:
commits-money-label-plan = Not in the plan:
money-back = { $who } says that { $decision } commits no money after all:
money-ruled = { $who } has ruled that { $decision } commits no money:
money-ruled-plan = { $who } has ruled that { $decision } was agreed in the plan:
money-this = this
money-quoted = { $said } “{ $reason }”
money-back-label = On money:
money-told-over = This has changed since: please see the newer message below.
money-back-rule = It is decided as “{ $class }” again{ $cited }. Any other member can still say that it commits money.
money-unknown = Nobody has named a sum.
money-at-most = At most { $amount }.
money-told-moved = Voting now closes later, so that everybody has the time that the terms give: { $moment }.
money-told-passed = That is after the meeting on { $date }, which was to ratify it. If it is carried, the first meeting after the vote is asked instead{ $cited }.
money-told-next = At present that is the meeting on { $date }.
money-told-no-next = That meeting has not been called yet.

statement-receipt-lacks-authority = Recorded: you need authority before you can agree to { $decision }. If it has not come when voting closes, this goes to the next meeting{ $cited }.
statement-receipt-position = All members can read the written position of { $organisation } on { $decision }: { $choice }. It counts neither as a vote nor towards the quorum{ $cited }.
statement-receipt-view = { $who } has your views on { $decision }, and all members can read them. They are not a vote: you can still vote, send { A($alternate) } or give a proxy.
statement-receipt-view-recused = All members can read your views on { $decision }, and that you were ruled to have a conflict. You have no vote on this.
statement-receipt-view-alone = All members can read your views on { $decision }. They are not a vote.
statement-over = This was taken back, or something newer has replaced it.
statement-shared-lacks-authority = { $who } needs authority before agreeing to { $decision }. If it has not come when voting closes, this goes to the next meeting{ $cited }.
statement-shared-position = { $who } has given the written position of { $organisation } on { $decision }: { $choice }. It counts neither as a vote nor towards the quorum{ $cited }.
statement-shared-view = { $who } has shared views on { $decision }. They are not a vote:

casting-asked = Do you want to give the casting vote on { $decision }? It is tied, { $for } for and { $against } against, and it falls to you{ $cited }.
casting-asked-how = If you decline it, the proposal is not carried. You can’t change your answer.
casting-lapses-meeting = The casting vote lapses when the meeting closes.
casting-lapses-on = The casting vote lapses at the end of { $date }.
casting-decline-title = Decline the casting vote?
casting-decline-sure = { $decision } will not be carried. You can’t change this afterwards.
casting-result = { $result }: { $decision }.
casting-totals = With the casting vote, there were { $for } for and { $against } against.
casting-title = Give the casting vote?
casting-sure = Your casting vote on { $decision }: { $choice }. It cannot be changed.
casting-settled = You gave the casting vote: { $choice }.
casting-given = { $result }: { $decision }. { $who } gave the casting vote: { $choice }.

confirmation-asked = Please confirm that the vote on { $decision } was in order{ $cited }. Result: { $result }.
confirmation-how = “Explain” shows who was counted, and why. Confirming does not change the result. If something is wrong, please tell the secretariat first.
confirmation-settled = It has been confirmed. You need do nothing.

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
void-objected = Your vote { $ballot } on { $decision } no longer counts, because you objected to it.

nudge-vote = Typing does not cast a vote, so nothing was recorded. To vote on { $decision }, tap a button here by { $moment }.
nudge-consent = Typing does not count as an answer, so nothing was recorded. To answer on { $decision }, tap a button here by { $moment }.

urgent-decided = { $who } has decided urgently: { $decision }
urgent-proposed = { $who } wants to decide urgently: { $decision }
urgent-fallen = Not decided: { $decision }. { $who } wanted to decide it urgently
urgent-why = Why it could not wait: { $reason }
urgent-no-vote = An urgent decision needs no vote{ $cited }.
urgent-while = The members are still voting on the same matter: { $ref }.
urgent-before = The same matter was decided before, as { $ref }: { $result }.

same-matter-earlier = Earlier business:
same-matter-decision = { $title } ({ $ref })
same-matter-item = { $title } (agenda of { $date })
same-matter-question = Is this the same matter?
same-matter-yes = Yes, it’s the same matter
    .gloss = Its declared interests and rulings apply.
same-matter-replaces = Yes, and it replaces { $ref }
    .gloss = If this is carried, the earlier decision ends.
    .money = If this is carried, the earlier { $amount } no longer counts.
same-matter-adds = Yes, and { $ref } still stands
    .gloss = Both decisions apply.
    .money = The earlier { $amount } counts too, as with a monthly payment.
same-matter-no = No, it’s a different matter
    .gloss = Your answer is recorded and shown to the person who rules.
same-matter-held-done = This is not decided yet. { $who } must first confirm that it’s a different matter. You’ll get a message with the answer.
same-matter-ask-open = Are these the same matter? If so, the earlier interests and rulings apply to both.
same-matter-ask-denied = { $who } says these are different matters. If they’re the same, the earlier interests and rulings apply to both.
same-matter-ask-held = Are these the same matter? { $who } wants to take chair’s action, but has a conflict in the earlier one. The action waits for your answer.
same-matter-label-earlier = Earlier:
same-matter-label-new = New:
button-same-matter = Same matter
button-different-matter = Different matters
same-matter-reviewed-same = { $who } says it’s the same matter.
same-matter-reviewed-different = { $who } confirmed that it’s a different matter.
same-matter-joined = The earlier rulings apply from now on. A closed vote keeps its result.
same-matter-taken = The chair’s action has been taken, and members have been told.
same-matter-refused = The chair’s action was not taken.
same-matter-held = The chair’s action now waits for an answer about another matter.
same-matter-failed = The chair’s action was not taken, because it’s no longer in order. It must be entered again.
same-matter-denied = { $who } says this is a different matter from one in which they have a conflict: { $earlier }.
same-matter-conflict = { $who } has a conflict in a similar matter: { $earlier }.
finding-same-matter-unanswered = Say whether this is the same matter
    .next = Choose an answer at the top of the form.
finding-recused-on-agenda-item = You were ruled out of this matter when it was on an agenda, so you can’t decide it alone
    .next = The members can decide it by a vote or at a meeting.
finding-no-one-to-confirm = This was not decided. You have a conflict in a similar matter, and no one else can confirm that this one is different
    .next = The members can decide it by a vote or at a meeting.
finding-not-the-reviewer = Your answer was not recorded. Only someone who rules on interests, and has no conflict in either matter, can answer
    .next = Tell the secretary what you know.
finding-matter-answered = Your answer was not recorded. This question has already been answered
    .next = The message with the question shows the answer.

own-organisation = Your vote is the vote of { $organisation }.
own-organisation-lead = { $organisation } has one vote, and { $lead } casts it. Yours counts only if { $lead } does not vote.
own-organisation-shared = { $organisation } has one vote. It counts if all of its members who vote agree.
own-organisation-none = Your seat speaks for no single organisation, so your vote is not counted. You do count towards the quorum.

title-concern = Your concern
title-against = Vote against
title-block = Block
title-position = Written position
title-views = Share your views
title-record = Record a vote
title-object = Not your vote
title-confirm-result = Confirm the vote
title-urgent = Decide urgently
title-again = Open it again
title-nobody-to-record = Record a vote
submit-concern = Send
submit-against = Vote against
submit-block = Block
submit-position = Send
submit-views = Share
submit-record = Record
submit-object = Object
submit-confirm-result = Confirm
submit-urgent = Decide now
concern-intro = You have a concern about { $decision }. While it stands, there is no agreement. It is not a vote. To take it back, choose “I agree”.
concern-intro-noted = You have a concern about { $decision }. It is noted and does not stop the decision; only a block does. It is not a vote.
concern-words = What is your concern?
against-intro = You are voting against { $decision }. Here a vote against counts only with its reason{ $cited }. It is shown wherever your vote is shown.
against-reason = Why are you against it?
    .hint = In a sentence or two. All members can read it.
block-intro = You are blocking { $decision }. While you do, there is no agreement. It is not a vote. To take it back, choose “I agree”.
block-words = Why do you block it?
    .hint = In a sentence or two. All members can read it.
position-intro = You are saying in writing, before the vote, what your organisation wants on { $decision }. All members can read it. It counts neither as a vote nor towards the quorum{ $cited }.
position-organisation = For which organisation?
position-choice = What does it want?
position-words = Anything to add
    .hint = All members can read it.
views-intro = The { $chair } and all members can read your views on { $decision }. They count neither as a vote nor towards the quorum.
views-words = Your views
    .hint = If you want them to count, please vote, or give a proxy.
plan-vote-title = Call a vote?
plan-vote-sure = Every member is asked to vote, with a new deadline. The proposal is not carried if too few vote in favour. This can’t be undone.
button-call-vote = Call a vote
title-money-plan = Not in the plan
submit-money-plan = Say so
title-money-back = It commits no money
submit-money-back = Say so
money-back-intro = You are taking back that { $decision } commits money. You cannot say it again for this decision; every other member can.
money-rule-intro = { $who } says that { $decision } commits money: “{ $reason }” You are ruling that it commits none. Everybody is told, with your reason. If another member then says that it does, that stands.
money-back-reason = Why does it commit none?
money-amount = How much at most?
    .hint = In pounds, such as 12,500. Leave this empty if nobody knows.
title-money = This commits money
submit-money = Say so
money-intro = If { $decision } commits money, it needs: { $needs }{ $cited }. Votes already cast still count. Everybody is told that you said so, and why. You can take it back until voting closes.
money-intro-plan = If { $decision } was not agreed in the plan, it is decided like any other money, and needs: { $needs }{ $cited }. Votes already cast still count. Everybody is told that you said so, and why. You can take it back until voting closes.
money-reason-plan = What is not in the plan?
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
urgent-intro = You are deciding this alone, for the whole group{ $cited }. There is no vote. All members are told as soon as you send this form.
urgent-text-hint = The exact words of the decision. They cannot be changed later.
urgent-reason = Why can this not wait?
    .hint = Say why there is no time for a meeting, or for a vote between meetings. All members will read this.

concern-done = Recorded. All members can read it on the card.
against-done = Your vote against is recorded, with its reason. You have a receipt as a private message.
position-done = Recorded. All members can read it on the card.
views-done = Recorded. Your views are not a vote.
money-done = Recorded. The channel and everybody who votes have been told.
vote-recorded-done = Recorded. The channel has been told. The member has a receipt, and can object.
not-so-done = Recorded. If you said that the record is wrong, the channel and the secretariat have been told.
objected-done = Recorded. The secretariat and the channel have been told.
result-confirmed-done = Recorded: the vote was in order.
urgent-decided-done = Recorded. All members have been told, with your reason.
agree-done = You agree with { $ref }. This is not a vote.
moved-on-done = The vote on { $ref } is open, and the members are being asked to vote.
lacking-done = Recorded: you need authority before you can agree to { $ref }.
authority-given-done = Recorded: you now have the authority on { $ref }. Please vote.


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

finding-no-consensus-sought = Members are not being asked whether they agree on { $ref }
    .next = If it is open, please vote with the buttons on its card.
finding-vote-already-open = Members are already being asked about { $ref }
    .next = Use the buttons on its card.
finding-no-block = The terms know no block: a concern is enough
    .next = Please choose “I have a concern”.
finding-vote-comes-later = There is no vote on { $ref } yet: members first say whether they agree
    .next = Please answer with the buttons on its card. If it comes to a vote, you will be asked.
finding-seat-has-answered = Somebody else has already answered for { $seat }, and that answer stands
    .next = Please speak to them: they can change it until voting closes.
finding-not-moving-on = Only whoever takes the chair can move on to the vote
    .next = If you do not agree, please choose “I have a concern”.
finding-too-late-to-vote = Too little time is left for a vote on { $ref }, which closes on { $closes_at }
    .next = Let it close. Then choose “Open it again” in its explanation: the new decision begins with the vote.
finding-words-empty = Please write a few words
finding-words-too-long = This is too long: please shorten it by { $over ->
    [one] one character
   *[other] { $over } characters
 }
finding-no-deferral = The terms do not put a matter off because a member needs authority
    .next = You can abstain, or tell the { $chair } what you need.
finding-money-by-members = Only members who may vote on this can say that it commits money
    .next = Please tell the { $chair } or any member: each of them can say it.
finding-not-your-word = Only whoever said that it commits money can take that back
    .next = Please ask them, or the { $chair }.
finding-no-money-said = Nobody says that this decision commits money
    .next = You need do nothing.
finding-money-said-before = You have said so before, and it was taken back
    .next = Any other member can say that it commits money.
finding-money-taken-back = { $planned ->
    [yes] { $by } says that this was agreed in the plan after all, so it is no longer decided like any other money
   *[no] { $by } says that this commits no money after all, so the rule for money no longer applies
 }
    .next = Please ask everybody here whether that is so. Whoever disagrees can say so on the card.
finding-money-just-taken-back = You have just said that the rule for money does not apply, so others have { $minutes } minutes to disagree
    .next = Please ask everybody here, and then close the vote.
finding-money-stands = You can overrule this only if the matter was opened again because of it, one member alone says so, and no sum was named
    .next = Please ask whoever said so to take it back, or let the vote go on as one about money.
finding-judged-as-money = It is already decided as “{ $class }”, which is for money
    .next = You need do nothing.
finding-no-money-class = The terms have no separate rule for money, so nothing would change
    .next = You can vote against it, or choose “Share your views”.
finding-nothing-to-take-back = The record does not say that { $seat } needs authority
    .next = You can vote.
finding-no-position-wanted = The terms give no weight to a position in writing
    .next = You can choose “Share your views” instead.
finding-no-organisation = Your seat speaks for no organisation
    .next = You can choose “Share your views” instead.
finding-organisation-unknown = Your seat does not speak for that organisation
    .next = Please choose one for which it does.
finding-not-the-secretariat = Only the secretariat can record a vote that came by phone, e-mail or letter
    .next = Please pass it on to the secretariat, or ask the member to vote here.
finding-own-vote-recorded = You cannot record your own vote this way
    .next = Please vote with the buttons on the card.
finding-nobody-in-seat = Nobody held that seat when the decision was opened
    .next = Only those who held a seat then can vote on it.
finding-no-recorded-vote = The secretariat has recorded no vote for you on this decision
    .next = You need do nothing.
finding-votes-themselves = { $seat } has objected to a vote that was recorded for them, so no other can be recorded
    .next = Please ask them to vote themselves before voting closes.
finding-already-objected = You have already objected to the vote { $ballot }
    .next = You need do nothing. If it was a mistake and voting has closed, you can withdraw the objection in the message with your receipt.
finding-no-objection = You have no objection here that you could withdraw
    .next = You need do nothing.
finding-opened-again = The matter has been opened again as { $ref }, so the objection can no longer be withdrawn
    .next = What counts is { $ref }.
finding-counted-in-minutes = The minutes of that meeting are approved, and they say who was there for { $ref }
    .next = To decide the matter afresh, it can be opened again.
finding-still-in-dispute = { $ref } was not agreed a second time, so the dispute procedure deals with this matter
    .next = Once that has ended, say so: it is under /quorate done. Then it can be voted on again.
finding-overtaken = The matter has been opened again as { $ref }, so nothing more follows from this decision
    .next = What counts is { $ref }. If that was opened by mistake, it can be withdrawn while it is open.
finding-not-the-casting-voter = Only whoever takes the chair can give the casting vote
    .next = They have already been asked.
finding-casting-given = The casting vote has already been given: { $choice }
    .next = It cannot be changed. The matter can be opened again as a new decision.
finding-casting-ended = { $why ->
    [declined] The casting vote was declined
    [lapsed] The casting vote has lapsed
   *[other] No one is left who can give the casting vote
 }
    .next = The proposal is not carried. It can be put again as a new proposal.
finding-casting-vote-first = { $ref } is on the same matter, and is tied and waiting for a casting vote
    .next = The person who has the casting vote must give or decline it first. Or put the tied proposal again in the same words.
finding-casting-awaits-ruling = You have declared an interest in this item, and it has no ruling yet
    .next = If the ruling lets you vote, give or decline the casting vote then.
finding-no-tie-to-break = { $ref } is not tied and waiting for a casting vote
    .next = You need do nothing.
finding-not-the-confirmer = Only whoever takes the chair can confirm that a vote was in order
    .next = They have already been asked. If something is wrong, please tell them, or the secretariat.
finding-no-confirmation-wanted = Nobody needs to confirm the vote on { $ref }
    .next = You need do nothing.
finding-already-confirmed = This has already been confirmed
    .next = You need do nothing.
finding-never-extended = A deadline cannot be moved once a decision is open, so { $ref } keeps the one on its card
    .next = After it has closed or been withdrawn, choose “Open it again”: the form comes filled in, except for the deadline.
finding-which-decision = Several decisions could be meant: { $refs }
    .next = Please choose one here, or type its reference after the command.
finding-no-decision-here = No decision is open here
    .next = Please type its reference after the command; /quorate decisions lists them.
finding-none-closed-here = No decision has closed here yet
    .next = Please type its reference after the command; /quorate decisions lists them.
carries-consensus = Agreement: enough members answer, and nobody disagrees{ $cited }. Otherwise it needs a vote. { $rule }
class-alone = needs nobody else
class-alone-signature = needs a signatory
tally-agreed-there = Consensus: { $there ->
    [one] one member took part, and did not object.
   *[other] { $there } members took part, and nobody objected.
 }
tally-agreed-denied = { $said } That is what was recorded. Since then it has been denied by { $seats }.
as-recorded = As it was recorded: { $said }
tally-agreed = { $agree ->
    [one] One member agreed.
   *[other] { $agree } members agreed.
 }
you-answered = You have answered: { $answer }. You can change your answer on the card until { $moment }.
you-owe-answer = You have not answered yet. You can answer until { $moment }.
nothing-asked = Nobody is being asked that about { $ref } at present. /quorate decisions shows how each decision stands.

## An organisation must still agree
button-need-approval = My organisation must still agree
help-vote-approval = your organisation must still agree before it is carried out
approval-done = Recorded: your organisation must still agree to { $ref }.
duty-approval = say when your organisation has approved “{ $title }”
next-approval = It may not be carried out yet. These members’ organisations must still agree: { $seats }{ $cited }.
next-authority = It goes on the agenda of the next meeting. Until then, these members ask their organisations for authority: { $seats }{ $cited }.
statement-receipt-approval = Recorded: your organisation must still agree to { $decision }. It may not be carried out before that{ $cited }. Please ask them. You will be reminded; once they agree, mark it as done.
statement-shared-approval = { $who } says that their organisation must still agree to { $decision }. It may not be carried out before that{ $cited }.
card-approval-label = Must still agree:
card-approval = the organisation of { $seats }, before anything is carried out{ $cited }.
finding-no-approval-wanted = The terms do not ask organisations to agree to what their members have agreed
    .next = Please say it in the discussion, or vote against.
finding-approval-too-late = It is too late to say so of { $ref }
    .next = Please bring the matter to the next meeting.

## A member proposes a decision outside a meeting
title-propose = Propose a decision
submit-propose = Propose
propose-intro = { $why } You can propose one here. It goes at once to those who can open it, and you are told what they decide.
proposed-done = Sent to those who can open it. You get a message when they have answered.
proposal-made = { $who } proposes a decision for { $body }, outside a meeting: “{ $title }”.{ $amount } Will you open it?
proposal-amount = { " " }Amount: { $amount }.
proposal-taken-up = { $by } has opened it as { $ref }.
proposal-declined = { $by } has declined it: { $reason }
proposal-taken-up-yours = { $by } has opened your proposal “{ $title }” as a decision: { $ref }.
proposal-declined-yours = { $by } has declined your proposal “{ $title }”: { $reason }
button-proposal-take = Open it as a decision
button-proposal-decline = Decline it
title-proposal-decline = Decline the proposal
submit-proposal-decline = Decline
proposal-reason = Why do you not open it?
    .hint = Whoever proposed it reads this.
proposal-declined-done = Recorded. Whoever proposed it has been told why.
proposal-over = Somebody has already answered this proposal, or you can no longer open it.
duty-proposal = answer the proposed decision “{ $title }”
finding-nobody-to-open = Nobody is in office who may open a decision outside a meeting
    .next = Please bring the matter to the next meeting.
finding-proposal-answered = This proposal has already been answered
    .next = Please ask whoever answered it.

## Who is counted at a meeting on somebody else's word
counted-agreed = Please check: { $who } has recorded that you were at the meeting of { $date }, and agreed to { $decision }:
counted-ratified = Please check: { $who } has recorded { $answer ->
    [refused] that you were at the meeting of { $date }, which refused to ratify { $decision }:
    [against] that you were at the meeting of { $date }, and voted against ratifying { $decision }. It was ratified:
    [abstained] that you were at the meeting of { $date }, and abstained when it ratified { $decision }:
    [agreed] that you were at the meeting of { $date }, and agreed to ratify { $decision }.
   *[none] that you were at a meeting which was asked about { $decision }:
 }
counted-silent = Please check: { $who } has recorded that you were at the meeting of { $date } when it voted on { $decision }. You did not vote:
counted-proxied = Please check: { $who } has recorded that you were at the meeting of { $date } when it voted on { $decision }. You had given a proxy, and did not vote yourself:
counted-gone = Please check: { $who } has recorded that you left the meeting of { $date } before it decided { $decision }:
counted-how-agreed = If you were not there, or did not agree, tap “{ $button }”.
counted-how-ratified = If that is wrong, tap “{ $button }”.
counted-how-silent = If you were not there, or were against it and were not asked, tap “{ $button }”.
counted-how-proxied = The result depends on this: your proxy counts only if you were not there. Please say which it was: tap “{ $button }”.
counted-how-settled = The result does not depend on your answer. If something is wrong, tap “{ $button }”.
counted-how-gone = If you were still there and did not agree, tap “{ $button }”. That then holds for what was decided after it, too.
counted-said-absent = You have said that you were not there. The channel has been told.
counted-said-agreeing = You have said that you did not agree. The channel has been told.
count-denied-absent = { $who } says that the record of { $decision } is wrong: “I was not there.”
count-denied-agreeing = { $who } says that the record of { $decision } is wrong: “I did not agree.”
count-denied-nothing = { $who } now says that the record of { $decision } is right.
button-were-you-there = Say whether I was there
button-not-so = That is not so
button-not-so-again = Change what I said
title-not-so = That is not so
submit-not-so = Send
not-so-intro-agreed = The record says that you were at the meeting, and agreed to { $decision }.
not-so-intro-ratified = The record says that you were at the meeting that was asked to ratify { $decision }.
not-so-intro-silent = The record says that you were at the meeting when it voted on { $decision }, and did not vote.
not-so-intro-proxied = The record says that you were at the meeting when it voted on { $decision }. You had given a proxy, which counts only if you were not there.
not-so-intro-gone = The record says that you left the meeting before it decided { $decision }.
not-so-told = If you say that this is wrong, the channel is told, with your name.
not-so-said = What is right?
not-so-absent-agreed = I was not there
not-so-absent-ratified = I was not there
not-so-absent-proxied = I was not there: my proxy counts
not-so-agreeing-proxied = I was there and against it, and was not asked
not-so-nothing-proxied = I was there, and did not want to vote
not-so-absent-silent = I was not there
not-so-agreeing-agreed = I was there, and did not agree
not-so-agreeing-ratified = I was there, and did not agree
not-so-agreeing-silent = I was there and against it, and was not asked
not-so-agreeing-gone = I was still there, and did not agree
not-so-nothing-agreed = I was there, and agreed
not-so-nothing-ratified = What is recorded of me is right
not-so-nothing-silent = I was there, and did not want to vote
not-so-nothing-gone = I had left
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

## What goes to the body above
button-report = Send it
title-report = To the body above
submit-report = Send
help-look-after-parent = say to which body yours reports
help-look-after-report = send a report, a plan or minutes to the body above
report-intro = This goes to { $to }. Its secretariat is told at once.
report-intro-outside = This goes to { $to }, which is not in this Slack. I keep it on record, and give you the text to send.
report-no-parent = Nobody has said yet to which body yours reports. Whoever runs it can: type /quorate parent.
report-duty = Which duty does this settle?
report-no-duty = None: nobody asked for it
report-title = What is it?
    .hint = As it should stand on the agenda: a report, a plan, the minutes of a meeting.
report-words = The text, or a link to it
    .hint = Leave it empty for a plain report: what was decided since the last one, money and meetings are added by themselves.
report-asks = What should { $to } do with it?
report-asks-approve = Approve it
report-asks-note = Note it
report-asks-nothing = Nothing: it is for information, and goes on no agenda
report-went = Sent to { $to }.
report-on-agenda = It is on the agenda of the meeting on { $date }.
report-on-next = It goes on the agenda of the next meeting that is called.
report-by-hand = Please send this text to { $who }: { $to } is not in this Slack. It is kept on record here.
report-came-approve = { $body } asks your group to approve this: { $title }
report-came-note = { $body } asks your group to note this: { $title }
report-came-nothing = { $body } sends your group this for information: { $title }
report-became-approved = { $by } took a decision on this on { $date }, and it was carried: { $title }
report-became-not-approved = { $by } voted on this on { $date }, and it was not carried: { $title }
report-became-decided = The decision was: { $text }
report-became-noted = { $by } noted this on { $date }: { $title }
report-became-discussed = { $by } discussed this on { $date }, and took no decision on it: { $title }
report-became-reviewed = { $by } reviewed this on { $date }: { $title }
report-became-note = Its minutes say: { $note }
item-asks = { $title } ({ $asks })
item-asks-approve = to be approved
item-asks-note = to be noted
item-asks-review = to be reviewed
title-parent = The body above
submit-parent = Save
parent-now = Reports now go to { $name }.
parent-none = Nobody has said yet to which body yours reports.
parent-which = To which body does it report?
parent-outside = Another, which is not in this Slack
parent-name = Name of that other body
    .hint = Only if it is not in this Slack.
parent-email = E-mail address of somebody there
    .hint = Only if it is not in this Slack. Whoever sends a report is shown it.
parent-named = Saved. Reports now go to { $name }.
finding-parent-missing = Please choose the body above; one that reports to yours cannot be above it
finding-no-parent = Nobody has said yet to which body yours reports
    .next = Whoever runs it can say so: type `/quorate parent`.
finding-asks-missing = Please choose what they should do with it

## While a vote is open: those who have not answered are reminded

button-remind-now = Remind them now
reminded-now = { $count ->
    [one] One person has been reminded: { $people }.
   *[other] { $count } people have been reminded: { $people }.
 }
finding-not-reminding = Only the { $chair }, whoever opened this vote and the secretariat can send reminders
    .next = Please ask one of them.
finding-reminded-already = Everyone who has not answered was reminded on { $reminded_at }
    .next = You can remind them again from { $again_at }.
finding-nobody-to-remind = Everyone else has answered already, so there is nobody to remind
    .next = You need do nothing.

## A mistake in an open decision is put right before anybody has voted

button-correct-mistake = Correct a mistake
title-mistake = Correct a mistake
submit-mistake = Save
corrected-done = Corrected. { $ref } takes the place of { $was }. Its card is on its way to the channel.
card-corrected = Withdrawn: corrected as { $ref }.
finding-answers-are-in = Somebody has already voted on { $ref }, answered it or seconded it, so it can no longer be corrected
    .next = You can withdraw it. Then choose “Open it again”: everybody votes on the corrected words.
finding-mistake-at-meeting = { $ref } is being voted on at a meeting, so it cannot be corrected here
    .next = You can withdraw it. The { $chair } then puts the corrected words to the meeting.

## A practice vote: everybody tries the buttons, and nothing of it is recorded

button-practice = Try a practice vote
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
finding-practice-elsewhere = A practice vote is held in the channel where your group meets
    .next = Type `/quorate practice` there.
finding-practice-held = A practice vote is open in this channel already
    .next = Please use that one.
finding-practice-over = This practice vote is over
    .next = Type `/quorate practice` to hold another one.
finding-not-your-practice = Only { $by } can end this practice vote early
    .next = It ends by itself on { $ends_at }.

## A proposal in two languages, where the channel reads both

open-title-cy = Title in Welsh
open-title-en = Title in English
open-text-cy = What is to be decided, in Welsh
    .hint = Whoever reads Welsh gets these words. Left empty, everyone reads the ones above.
open-text-en = What is to be decided, in English
    .hint = Whoever reads English gets these words. Left empty, everyone reads the ones above.
finding-sum-not-in-both = The words in the other language do not say { $named }: please name the same sums in both
