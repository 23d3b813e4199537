### Results, rulings, signatures and ratification.

veto-intro = You are vetoing { $decision }. That ends the decision, and cannot be taken back.
problem-not-alone = cannot stand where one person decides alone
problem-other-class = is no other class of decisions
problem-longest-notice = is less than the notice that is needed
reminder-for = Please vote on { $decision } by { $moment }, in place of { $seat }.
reminder-answer-for = Please say by { $moment } whether you agree to { $decision }, in place of { $seat }.

## Casting

result-confirmed-done = Recorded: the vote was in order.

## Ratifying

ratification-recorded-done = { $ratified ->
    [yes] Recorded as ratified.
   *[other] Recorded as not ratified.
 } The channel has been told.
ratification-waits-done = Recorded. It depends on a ruling on a declared conflict, which has been asked for. You need not record it again unless you are asked.

## Signing

signature-declined-done = Recorded as not signed. The channel has been told, with your reason.

## Plain

result-budgets = Budget
card-carries-label = What carries it:
result-why = Why
result-votes = Who voted how
result-declared = Interests declared
result-money = Said to commit money
result-uncounted = Not counted
result-silent = Did not answer
result-not-there = Not at the meeting
result-next = What happens next
explained-clauses = The clauses, in their own words
explained-readings = How unclear words of the terms were read

## Register

button-budgets = Budgets
card-corrected = Withdrawn: corrected as { $ref }.
status-before = Recorded before Quorate
register-before-line = “{ $title }”: { $result }. { $day }
register-before-plain = “{ $title }”. { $day }
register-before-more = { $count ->
    [one] One more stands in the register as a file.
   *[other] { $count } more stand in the register as a file.
 }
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

## Result

needed-said = What members have said
as-recorded = As it was recorded: { $said }
result-check = Check words: { $check }. Write them down, and nobody can alter this record without your noticing.
result-alone = Decided urgently
shown-never = Nobody’s choice is shown, then or later.
result-heading = { $result }: { $title }, { $amount }
result-not-yet = { $decision } has no result: it is still open, or was withdrawn.
not-met = Not met: { $said }
result-office-out = { $seats } had to take part (or send { A($alternate) }), and could not because of a conflict{ $cited }.
result-line = { $seat }: { $choice }
result-line-alternate = { $seat }: { $choice } (through { A($alternate) })
result-line-proxy = { $seat }: { $choice } (by proxy)
result-line-since = (Took this seat after the vote was opened.)
result-line-reason = { $said }: “{ $reason }”
result-line-by = { $who } ({ $seat }): { $choice }
result-line-alternate-by = { $who } ({ $seat }, { $alternate }): { $choice }
result-line-proxy-by = { $who } ({ $seat }, by proxy): { $choice }
result-recused = { $seat }: ruled to have a conflict
result-vacant = { $seat }: vacant
result-doubled = { $seat }: its holder counts in another seat
result-uncounted-line = { $seat }: { $why }
uncounted-recused = ruled to have a conflict
uncounted-not-entitled = no right to vote here
uncounted-no-seat = nobody held the seat
uncounted-lapsed = the member had missed too much to vote
uncounted-not-notified = the { $alternate } had not been notified
uncounted-not-sent = the member says that they did not send this { $alternate }
uncounted-alternate-acting = the { $alternate } votes in this seat
uncounted-proxy-over-limit = the member who carried it already had as many proxies as allowed
uncounted-organisation-split = the organisation’s votes disagree
uncounted-not-the-lead = another member casts the organisation’s vote
uncounted-without-reason = a vote against counts only with a reason, and none was given
uncounted-attending = the member took part, so no proxy was needed
uncounted-too-late = it came after voting had closed
uncounted-other = the terms do not count it
reading-words = { $said }{ $cited }

## Tallies

tally-consensus = { $agree ->
    [one] One member agreed
   *[other] { $agree } members agreed
 }, { $concerns ->
    [0] nobody disagreed
    [one] one member did not
   *[other] { $concerns } members did not
 }.
tally-agreed-there = Consensus: { $there ->
    [one] one member took part, and did not object.
   *[other] { $there } members took part, and nobody objected.
 }
tally-agreed-denied = { $said } That is what was recorded. Since then it has been denied by { $seats }.
tally-agreed = { $agree ->
    [one] One member agreed.
   *[other] { $agree } members agreed.
 }
card-votes = For { $for }, against { $against }, abstained { $abstain }.
card-votes-needed = { $tally } { $needed } of { $base } { $needed ->
    [one] was
   *[other] were
 } needed.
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

## Ties

casting-decline-title = Decline the casting vote?
casting-decline-sure = { $decision } will not be carried. You can’t change this afterwards.
casting-totals = With the casting vote, there were { $for } for and { $against } against.
casting-title = Give the casting vote?
casting-sure = Your casting vote on { $decision }: { $choice }. It cannot be changed.
before-tie-break = On the ordinary votes alone: { $said }

## Wording

casting-lapses-meeting = The casting vote lapses when the meeting closes.
casting-lapses-on = The casting vote lapses at the end of { $date }.
next-approval = It may not be carried out yet. These members’ organisations must still agree: { $seats }{ $cited }.
next-authority = It goes on the agenda of the next meeting. Until then, these members ask their organisations for authority: { $seats }{ $cited }.
quorum-reached = There is a quorum.
quorum-not-yet = There is no quorum yet.
quorum-short = There is no quorum yet: it needs { $missing }.
quorum-short-heads = { $heads ->
    [one] one more member
   *[other] { $heads } more members
 }
quorum-short-heads-there = { $heads ->
    [one] one more member here
   *[other] { $heads } more members here
 }
quorum-short-among = { $heads }, among them { $offices }
quorum-short-office = { $offices } (or { A($alternate) })
quorum-short-office-sent = { A($alternate) } in place of { $offices }
quorum-short-office-out = This cannot be decided yet: { $offices } must take part, and may not vote because of a conflict. A new ruling can let { A($alternate) } vote instead.
card-withdrawn = Withdrawn before it was decided. No vote counts.
card-kind = { $class } decision, taken { $channel }
card-kind-none = { $class } decision, taken { $channel }. It commits no money, says { $who }
card-kind-money = { $class } decision, taken { $channel }: { $amount }
vote-may-change = You can change your vote until then.
shown-after-the-close = Nobody’s choice is shown before then.
card-closed = Voting closed on { $moment }.
card-closed-early = Voting closed early, on { $moment }: { $why ->
    [all-answered] everybody who may vote had answered
   *[outcome-certain] nothing could change the result any longer
 }{ $cited }.
next-signature = An authorised signatory has to sign it. Until then it takes no effect, and no money may be committed.
next-signature-of = { $who } has to sign it. Until then it takes no effect, and no money may be committed.
next-earlier-stands = This does not change the earlier decision, { $ref }.
next-signature-declined = { $who } has declined to sign. Until it is signed it takes no effect, and no money may be committed.
next-ratification = The next meeting has to ratify it, or the decision ends.
next-ratification-when = The meeting on { $date } has to ratify it, or the decision ends.
next-ratification-asked = The meeting on { $date } has been asked to ratify it. If it refuses, the decision ends.
next-ratification-ruling = The meeting on { $date } has answered. Its answer depends on a ruling on a declared conflict ({ $seats }), for which { $who } has been asked. Until then it is not ratified.
next-ratification-ruling-nobody = The meeting on { $date } has answered. Its answer depends on a ruling on a declared conflict ({ $seats }), and nobody is left who may rule. The next meeting is asked again.
next-provisional = Until then it takes effect provisionally.
next-casting-vote = { CAP($who) } is asked for the casting vote.
next-casting-vote-over = The casting vote can no longer be given, so the proposal is not carried.
next-presence = A member had given a proxy, and was recorded as being there by somebody else. They have been asked: the proxy counts only if they were not there. Nothing may be carried out until they answer.
next-member = Somebody acted for a member who had not named them. The member has been asked whether they sent them. Nothing may be carried out until they answer.
next-ruling = The result depends on a declared conflict, and { $who } has been asked to rule on it. Nothing may be carried out until then.
next-ruling-nobody = Nobody is left who may rule on the declared conflict, so nothing may be carried out. It can be opened again as a new decision.
next-nothing-carried = Nothing else is needed. It may be carried out.
next-lost = Nothing is to be carried out. It can be opened again as a new decision.
next-inquorate = Nothing is to be carried out. It can go to the next meeting, or be opened again.
next-tied = Nothing is to be carried out. It can be opened again as a new decision.
next-no-consensus = It can now be put to the vote.
next-referred = It goes on the agenda of the next meeting.
next-disputed = It now follows the dispute procedure of the agreement.
next-deferred = It goes on the agenda of the next meeting, once the missing authority has been given.
next-not-ratified = Nothing more is to be carried out. What was already done stays on record.
next-undetermined = Nothing is to be carried out until the missing fact is known.
meeting-deadline = the close of the vote at the meeting

## After votes

button-call = Call a meeting
to-meeting-done = It is on the agenda of the meeting on { $date }.
to-meeting-done-before = It is already on the agenda of the meeting on { $date }.
to-meeting-waits = The agenda of the meeting on { $date } is nearly ready. Those who set it have been asked whether this goes on.
to-meeting-waits-before = Those who set the agenda of the meeting on { $date } have already been asked whether this goes on.
to-meeting-none = No meeting is planned that could take this. Call one, then tap the button again.
to-meeting-none-yet = No meeting is planned that could take this. Once one is called, tap the button again.

## Awaited rulings

run-ruling-awaited = { $who } has declared an interest. Ruling awaited.

## Messages

alternate-noted = { $by } has noted that { $who } came in your place to the meeting of { $moment }.
alternate-confirmed = { $by } ({ $seat }) has confirmed sending { $who } to the meeting of { $moment }.
return-asked = { $back } ({ $seat }) is back at the meeting, and asks to take over again from { $who }{ $cited }. Do you agree?
return-noted = { $by } has been asked. Until they agree, { $who } goes on acting for you.
proxy-ballot = You carry the vote of { $who } on { $decision }. How should it be cast?
proxy-receipt = You voted { $choice } on { $decision }, by proxy ({ $seat }). Your receipt is { $ballot }.
proxy-reminder = You carry the vote of { $who } on { $decision }, and have not yet chosen how to cast it.
invited-to-all = { $who } invites you to the whole meeting of { $body }: { $moment }.
meeting-moved = Moved to { $moment }, from { $was }, by { $who }. The reason:
invitation-ended = { $who } has taken back your invitation to the meeting of { $body } on { $moment }, for the item: { $item }
declare-asked = Do you have a conflict of interest with anything on the agenda of { $body } for { $moment }{ $cited }?
absent-asked = You will not be at the meeting of { $body } on { $moment }.
chair-absent = Nobody is named yet to take the chair at the meeting of { $body } on { $moment }{ $cited }. Apologies came from: { $seat }.
stand-in-named = Please take the chair at the meeting of { $body } on { $moment }. The { $chair } cannot be there, and has named you{ $cited }.
view-given = { $who } ({ $seat }) will not be at the meeting of { $body } on { $moment }, and wants this to be said on: { $item }
minutes-released = The approved minutes of { $body }, { $date }, are released to the members.
body-live = { $body } now decides in this channel. Type /quorate members to see who is in it, and /quorate help to see what you can do.
terms-coming = { $body } has new terms of reference. They apply from { $day }; decisions opened before that keep the old ones. Agreed: { $agreed }
terms-in-force = The new terms of reference of { $body } apply from now on. Decisions that are open keep the old ones. Agreed: { $agreed }
channel-back = The channel of { $body } can be reached again. Open decisions are being posted there.
person-alert = { $who } cannot be reached any more, and has a place in { $body }. The account is closed, or takes no messages.
message-alert = A message about { $body } did not reach { $who }. What was recorded still holds.
    .mend = Please tell them another way, if it matters. Type /quorate decisions to see how things stand. If you ask whoever looks after Quorate, give this number: { $number }.
body-moved = { $by } has moved { $body } to this channel. Its decisions and results are posted here from now on.
card-direct = You have not voted yet on { $decision }. It comes to you directly because the channel of { $body } cannot be reached.
record-restored = { $body } stands still: its record was put back to a backup. What was done after { $when } is missing.
vote-opened = Please vote on { $decision } by { $moment }. { $who } has moved on to the vote.
vote-asked = Please vote on { $decision } by { $moment }: members did not all agree.
casting-given = { $result }: { $decision }. { $who } gave the casting vote: { $choice }.
urgent-decided = { $who } has decided urgently: { $decision }
duty-said = { $who } says that this is done in { $body }: { $duty } (due by { $day }).
copies-refused = The minutes of { $body }, { $date }, could not be e-mailed to:
stand-down-asked = Shall the meeting of { $body } on { $moment } be called off? It needs your agreement{ $cited }.
item-left-out = “{ $item }” is not on the agenda of { $body } for { $moment }. You can bring it to a later meeting.
agenda-asked = Please check the agenda of { $body } for { $moment }. It needs your agreement{ $cited }.
minutes-draft = These minutes are a draft until the next meeting approves them.
minutes-approved = These minutes have been approved.
minutes-ready = The minutes of { $body }, { $date }, have been drafted from what was noted.
committed-request = Record how much was already committed. This spending was not ratified:
action-given = You have an action from the meeting of { $body } on { $date }:
alternate-ended = You no longer vote on { $decision } in place of { $seat }.
proxy-void = { $proxy } on { $decision } no longer counts.
reminder = Please vote on { $decision } by { $moment }.
signatory-missing = { $decision } was carried, and needs the signature of an authorised signatory{ $cited }.
files-barred = Slack does not let me send files. Whoever asks for one gets a private address or the text instead.
meeting-over = The meeting of { $body } on { $date } is over. In short:
seat-follows = { $who } now leads { $of }, and so takes this place in { $body } from { $day }: { $place }.
handover-asked = { $by } asks you to agree to a change in { $body }:
terms-offer = The terms of reference that come with Quorate for “{ $terms }” have changed since { $body } took them over. With the new ones, this would be different:

## Abstaining

abstain-intro = The member you choose may speak on “{ $title }”, but not vote. This counts as a ruling{ $cited }.
abstain-seat = Who should abstain?
abstain-reason = Why?
    .hint = The member reads it, and it stays on record.
abstain-why = The reason: { $reason }
abstain-asked = { CAP($who) } asks you to abstain from “{ $title }”: you may speak, but not vote{ $cited }.
abstain-noted = You have asked { $member } to abstain from “{ $title }”{ $cited }.
abstain-over = You may vote on “{ $title }” after all.
abstain-over-noted = { CAP($member) } may vote on “{ $title }” after all.
button-abstain-no-more = They may vote after all

## Committed

committed-why = The financial log needs the amount.
committed-why-amount = The whole { $amount } counts as spent until you answer. Only the rest returns to the budget.
committed-not-needed = You no longer need to record an amount for this decision:
committed-amount = How much was already committed, in pounds?
    .hint = Enter 0 if nothing was. Include anything committed under an earlier version of this proposal.
button-record-committed = Record amount
button-change-committed = Change amount

## Earlier rulings

button-may-vote = May vote
button-may-speak = May speak, not vote
button-must-take-no-part = Must take no part
button-let-alternate-vote = { CAP(A($alternate)) } may vote instead
earlier-ruling-own = { CAP($who) } ruled on your interest on { $date }. That ruling still applies.
    .heading = You can’t vote on this
earlier-ruling-member = { CAP($member) } has an interest and can’t vote. { CAP($who) } ruled this on { $date }.
    .heading = An earlier ruling still applies
earlier-ruling-successor = { CAP($member) } was ruled out of this on { $date }. { CAP($successor) } now has that role and can vote.
    .heading = A successor can vote
earlier-ruling-alternate = { CAP(A($alternate)) } without the interest can vote instead.
button-change-ruling = Change ruling
change-ruling-intro = Current ruling on { $member }: { $ruling }.
change-ruling-which = New ruling
change-ruling-reason = Why has it changed?
    .hint = This goes in the register of interests.
change-ruling-none = You can’t change this ruling now. Only the person who rules on an open vote or agenda item can.
ruling-take-part = take part and vote
ruling-speak = speak, but not vote
ruling-withdraw = take no part
ruling-send-alternate = take no part; { A($alternate) } who is free of the conflict may vote instead

## Ended

alternate-ended-ended = You no longer act as { $alternate } on { $decision } ({ $seat }): it was ended.
proxy-void-ended = The proxy on { $decision } ({ $seat }) no longer counts: it was ended.
void-objected = Your vote { $ballot } on { $decision } no longer counts, because you objected to it.
void-recused = Your vote { $ballot } on { $decision } no longer counts: it was ruled that there is a conflict.
void-attends = Your vote { $ballot } on { $decision } no longer counts: the member for whom you are there says that you were sent to listen, not to vote.
void-otherwise = Your vote { $ballot } on { $decision } no longer counts.
void-kept = It stays on record. Quorum and majority are worked out again without it.
alternate-unasked = You are no longer asked to vote on { $decision } in place of { $seat }. You need do nothing.
alternate-ended-replaced = You no longer vote on { $decision } in place of { $seat }: somebody else has been asked.
alternate-ended-not-sent = You no longer vote on { $decision } in place of { $seat }, who says that they did not send you. A vote that you cast there does not count.
alternate-ended-named-came = You no longer vote on { $decision } in place of { $seat }: the person whom they had named is here. A vote that you cast there does not count.
alternate-ended-member-left = You no longer vote on { $decision } in place of { $seat }: the member who sent you has left. A vote that you have cast still counts.
alternate-ended-recused = You no longer vote on { $decision } in place of { $seat }, because of a conflict.
alternate-out = { $who } can no longer vote in your place on { $decision }, because of a conflict. Nobody votes for your seat now.
alternate-out-now = Until { $moment } you can vote yourself, or ask somebody else.
alternate-out-meeting = Whoever runs the meeting can note that you, or somebody else, are there for your seat.
proxy-yours = Your proxy
proxy-of = The proxy of { $seat }
proxy-void-voted = { $proxy } on { $decision } no longer counts: a vote was cast for that seat.
proxy-void-recused = { $proxy } on { $decision } no longer counts, because of a conflict.
proxy-void-holder-recused = { $proxy } on { $decision } no longer counts: the member who was to carry it may not vote here, because of a conflict.
proxy-void-holder-left = { $proxy } on { $decision } no longer counts: the member who was to carry it has left.
proxy-void-voted-elsewhere = { $proxy } on { $decision } no longer counts: whoever gave it has voted in another seat, and nobody votes twice.
proxy-void-again = Until { $moment } you can vote yourself, or give a proxy to another member.
proxy-void-revoked = { $proxy } on { $decision } no longer counts: it was taken back.
proxy-void-replaced = { $proxy } on { $decision } no longer counts: another was given instead.
proxy-void-alternate-acts = { $proxy } on { $decision } no longer counts: { A($alternate) } votes for that seat.

## Explanation

title-needed = What is still needed?
title-explanation = Explanation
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
explained-since = Since then
whole-text = What is to be decided
ratified-seats = At that meeting: { $seats }.

## Matter questions

same-matter-replaces = Yes, and it replaces { $ref }
    .gloss = If this is carried, the earlier decision ends.
    .money = If this is carried, the earlier { $amount } no longer counts.
same-matter-adds = Yes, and { $ref } still stands
    .gloss = Both decisions apply.
    .money = The earlier { $amount } counts too, as with a monthly payment.
same-matter-ask-open = Are these the same matter? If so, the earlier interests and rulings apply to both.
same-matter-ask-denied = { $who } says these are different matters. If they’re the same, the earlier interests and rulings apply to both.
same-matter-ask-held = Are these the same matter? { $who } wants to take chair’s action, but has a conflict in the earlier one. The action waits for your answer.
same-matter-label-earlier = Earlier:
same-matter-label-new = New:
button-same-matter = Same matter
button-different-matter = Different matters
same-matter-joined = The earlier rulings apply from now on. A closed vote keeps its result.
same-matter-taken = The chair’s action has been taken, and members have been told.
same-matter-refused = The chair’s action was not taken.
same-matter-held = The chair’s action now waits for an answer about another matter.
same-matter-failed = The chair’s action was not taken, because it’s no longer in order. It must be entered again.
joined = You are a member of { $body }, which now decides here in Slack. Your seat: { $place }.

## Presence denied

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

## Questions

offer-proxy-what-free = If you accept, you decide how it is cast. Nobody else sees that until voting closes. It is counted then, unless they vote themselves. It does not count towards the quorum.
discussion-asked = Please read { $decision }.
discussion-over = { $decision }: the discussion has ended, and voting has begun.
vote-here = Please vote on { $decision }. You are at the meeting for { $seat }.
button-alternate-accept = Accept
button-alternate-decline = Decline
button-proxy-accept = Accept
button-proxy-decline = Decline
reminder-answered = { $decision }: you have answered. You can change your answer until { $moment }, with the buttons on the card or below your receipt.
reminder-corrected = { $decision }: this was corrected. The question about { $ref } is below.
reminder-shared = { $decision }: your organisation has voted. You need do nothing more.
reminder-closed = { $decision }: this is over. There is nothing more for you to do here.
ruling-asked = { $who } has declared a conflict on { $decision }. Please decide whether they may vote.
ruling-was-asked = { $who } has declared a conflict on { $decision }.
ruling-asked-as = You are asked because you act for the { $chair } here: { $role }.
ruling-kind = Kind: { $kind }. In the member’s own words:
ruling-please = Please rule before { $moment }. Until you do, they may vote. If you rule that they may not, a vote already cast no longer counts.
ruling-too-late = Voting has closed. The result did not depend on this ruling, so you need do nothing.
ruling-after-close = Voting has closed, and the result depends on your ruling: do they count, or are they left out because of the conflict? Until you rule, nothing is decided.
ruling-for-ratification = The meeting on { $date } was asked to ratify the decision, and its answer depends on your ruling: does the member count, or are they left out because of the conflict? Until you rule, the answer does not count.
ruling-done = This conflict has been ruled on: { $ruling }.
ruling-few-left = If too few are left to decide it fairly, it can be withdrawn and taken to the next meeting.
ruling-again = You can change your ruling until { $moment }.
kind-financial = financial
kind-professional = professional
kind-personal = personal
kind-indirect = indirect
offer-alternate = { $who } asks you to vote in their place on { $decision }, by { $moment }.
offer-alternate-was = { $who } asked you to vote in their place on { $decision }.
offer-alternate-what = This is for this decision only. One vote counts for the two of you: once one has voted, the other cannot.
offer-alternate-conflict = They may not vote because of a conflict. Accept only if you are free of it yourself; if in doubt, ask them what it is.
offer-answered-accepted = You have accepted.
offer-answered-declined = You have declined.
offer-proxy = { $who } asks you to carry their vote on { $decision }. Voting closes on { $moment }.
offer-proxy-was = { $who } asked you to carry their vote on { $decision }.
offer-proxy-what = They have already decided how it is cast. If you accept, it is counted when voting closes, unless they vote themselves. You will see it then.
reminder-answer = Please say by { $moment } whether you agree to { $decision }.
reminder-everybody = Voting on { $decision } closes on { $moment }. If you have not voted yet, please vote here.
reminder-again = You have not answered yet.
reminder-extended = Too few had voted for a quorum, so there is more time.
reminder-over = Voting has closed.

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

## Rulings

button-take-part = Take part and vote
button-speak = Speak, but not vote
button-withdraw-member = Leave, and not vote
button-send-alternate = Leave, and let { A($alternate) } vote
conflict-declared-done = Recorded. { $who } has been asked to rule, and you will be told the ruling. Until then you may still vote.
conflict-declared-nobody = Recorded. Nobody is left who may rule on it: please tell the secretariat. You may still vote.
ruled-still-barred = You still can’t vote on { $decision }. { CAP($who) } has cleared one of your interests, but the ruling on another still applies.
ruling-sure-count-in = { $who } declared a conflict on { $ref }. They are counted, with any vote that was cast. Voting has closed, so this ruling cannot be changed.
ruling-sure-count-out = { $who } declared a conflict on { $ref }. They are left out, with any vote that was cast. Voting has closed, so this ruling cannot be changed.
ruling-title = Give this ruling?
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

## Signing

veto-asked = You can veto { $decision } until { $moment }. It was carried.
veto-why = If you do nothing, it stands{ $cited }. If you sign, it need not wait.
button-veto = Veto it
veto-yours = You have vetoed { $decision }.
button-sign = Sign
button-decline-signature = Decline to sign
signature-asked = Please sign { $decision } by { $date }. It was carried.
signature-urgent = Urgent: please sign { $decision } today. { $who } has decided it alone.
signature-rejected-before = Members rejected the same matter in { $ref }.
signature-urgent-why = Why it cannot wait: “{ $reason }”
signature-was-asked = { $decision } was carried, and needs an authorised signatory’s signature.
signature-why = It takes effect only with your signature{ $cited }. If you decline, the members see your reason.
signature-said = { $who } says: “{ $reason }”
signature-unknown = If you need a sum first, decline and say so.
signature-not-now = There is nothing for you to sign now on { $decision }.
sign-title = Sign this decision?
sign-sure = { $decision }. { $kind }. A signature cannot be taken back.
signature-settled-signed = { $who } has signed.
signature-settled-declined = { $who } has declined to sign. It can still be signed.
signature-you-signed = You have signed { $decision }.
signature-you-declined = You have declined to sign { $decision }. If that changes, you can still sign it here.

## Steps

button-casting-for = Casting vote for
button-casting-against = Casting vote against
button-casting-decline = Decline casting vote
consensus-receipt-agree = You agree with { $decision }. This is not a vote: if there is one, you will be asked.
consensus-receipt-concern = You have a concern about { $decision }. All members can read it:
consensus-receipt-block = You block { $decision }. All members can read why:
consensus-receipt-change = You can change your answer until { $moment }, unless the { $chair } moves on to a vote first.
concern-raised-concern = { $who } has a concern about { $decision }:
concern-raised-block = { $who } blocks { $decision }:
concern-raised-next = You can talk it over, or move on to the vote now. If this still stands when the time is up, there is no agreement, and a vote needs a new decision.
concern-raised-noted = This is noted and does not stop the decision. Only a block would.
concern-over = You need do nothing more about this: members are no longer asked whether they agree.
vote-opened-fresh = Use the card, or the message that you get from me. Earlier answers do not count as votes.
vote-called = Vote by { $moment }: { $decision }
vote-called-by = { $who } has called a vote on this proposal from the agreed plan.
vote-called-why = This proposal from the agreed plan now needs a vote.
vote-asked-fresh = If you answered earlier, that does not count as a vote.
money-told-rule = It is now decided as “{ $class }”{ $cited }.
money-told-votes = Votes already cast still count.
money-told-over = This has changed since: please see the newer message below.
money-back-rule = It is decided as “{ $class }” again{ $cited }. Any other member can still say that it commits money.
money-told-moved = Voting now closes later, so that everybody has the time that the terms give: { $moment }.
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
casting-result = { $result }: { $decision }.
casting-settled = You gave the casting vote: { $choice }.
confirmation-asked = Please confirm that the vote on { $decision } was in order{ $cited }. Result: { $result }.
confirmation-how = “Explain” shows who was counted, and why. Confirming does not change the result. If something is wrong, please tell the secretariat first.
confirmation-settled = It has been confirmed. You need do nothing.
nudge-vote = Typing does not cast a vote, so nothing was recorded. To vote on { $decision }, tap a button here by { $moment }.
nudge-consent = Typing does not count as an answer, so nothing was recorded. To answer on { $decision }, tap a button here by { $moment }.
statement-receipt-approval = Recorded: your organisation must still agree to { $decision }. It may not be carried out before that{ $cited }. Please ask them. You will be reminded; once they agree, mark it as done.
statement-shared-approval = { $who } says that their organisation must still agree to { $decision }. It may not be carried out before that{ $cited }.
