### Results, rulings, signatures and ratification.

## The result's headline

outcome-is-final = Carried and final
outcome-is-not-final = Carried, not yet final
outcome-is-casting-vote = Carried on the { CAP($chair) }’s casting vote
    .other = Carried on a casting vote
outcome-is-chairs-action = Chair’s action taken
outcome-is-chairs-action-not-final = Chair’s action taken, not yet final
outcome-is-not-carried = Not carried
outcome-is-inquorate = No decision: not quorate
outcome-is-tied = Tied
outcome-is-tie-falls = Tied, so not carried
outcome-is-no-consensus = No consensus
outcome-is-deferred = Deferred
outcome-is-dispute-procedure = Not agreed: dispute procedure applies
    .replaced = Not agreed, then replaced by { $ref }
outcome-is-ruling = Result awaiting a ruling
outcome-is-member = Result awaiting a member’s answer
outcome-is-signature = Result awaiting a signature
outcome-is-confirmation = To be confirmed
outcome-is-not-confirmed = No decision: not confirmed
outcome-is-invalid = No valid decision
outcome-is-declined = Signature declined
outcome-is-vetoed = Vetoed
outcome-is-not-ratified = Not ratified
outcome-is-disputed = Result disputed
outcome-is-replaced = Replaced by a later vote
standing-awaits = It awaits { $steps }.
standing-subject-to = { $result }, subject to { $steps }.
subject-to-signature = signature
subject-to-ratification = ratification
subject-to-veto = any veto
standing-referred = It was referred for a further decision.
standing-ratification-disputed = Its ratification is disputed.
standing-refusal-unconfirmed = A refusal to ratify it is to be confirmed.
standing-put-again = { $status }. Put again as { $ref }
result-downtime = No one could vote for at least { $period }, because Quorate was unavailable.
result-downtime-slack = No one could vote in Slack for at least { $period }, because Quorate was unavailable.
result-not-yet = There is no result.
result-on-casting-vote = Decided on the { CAP($chair) }’s casting vote.
    .other = Decided on a casting vote.

## Figures on a screen

figures-votes = { $for } for, { $against } against{ $abstain ->
    [0] { "" }
    [one] , 1 abstention
   *[other] , { $abstain } abstentions
 }
figures-needed = { $figures } ({ $needed } needed)
figures-turnout = { $count ->
    [one] 1 member
   *[other] { $count } members
 } { $how ->
    [present] present
    [for-or-against] voted for or against
    [responded] responded
   *[voted] voted
 }
figures-at-most = At most { $count } voted for or against
figures-consensus = Agreed by consensus, { $count } present
figures-agreed = { $agree } agreed{ $concerns ->
    [0] { "" }
   *[other] , { $concerns } did not
 }

## What happens next

hold-signature = { $money ->
    [yes] Do not spend until this is signed.
   *[no] Do not act on this until it is signed.
 }
hold-veto = { $money ->
    [yes] Do not spend while this can be vetoed.
   *[no] Do not act on this while it can be vetoed.
 }
hold-yet = { $money ->
    [yes] Do not spend yet.
   *[no] Do not act on this yet.
 }
hold-stop = { $money ->
    [yes] Do not spend.
   *[no] Do not act on this.
 }
provisional-until = { $money ->
    [yes] Spending
   *[no] Work
 } can start, subject to ratification on { $date }.
provisional = { $money ->
    [yes] Spending
   *[no] Work
 } can start, subject to ratification at the next meeting.
step-sign = { $who } to sign by { $date }
step-signatory = A signatory
step-veto = { $who } can sign or veto until { $moment }
step-ratify-on = { $body } to ratify on { $date }
step-ratify = { $body } to ratify at its next meeting
step-ratification-ruling = { $ruling }, before the meeting’s answer counts
step-ratify-again = The next meeting to ratify, as no one can rule on the interest of { $seats }
step-confirm = { CAP($who) } to confirm the result
step-confirm-entry = { $who } to confirm what { $author } recorded
step-confirm-entry-any = Another member who was present to confirm what { $author } recorded
step-confirm-entry-none = No one can confirm this, so it goes to the next meeting
step-ruling = { $who } to rule on { $member }’s interest
step-ruling-none = No one can rule on the interest, so this needs a new vote
step-presence = { $seats } to say whether they were present, or their proxy counts
step-deputy = { $seats } to say whether they sent { A($alternate) }
step-approval = { $seats } to get their organisation’s approval
step-authority = { $seats } to get authority from their organisation
next-casting-vote = { CAP($who) } has the casting vote.
next-casting-on-hold = { CAP($who) } has the casting vote, but must wait for the ruling on an interest.
casting-lapses-meeting = It lapses when the meeting closes.
casting-lapses-on = It lapses at the end of { $date }.
next-tie-falls = { $why ->
    [none] There is no casting vote.
    [unused] The { CAP($chair) } did not use the casting vote.
    [unruled] The casting vote lapsed while it waited for a ruling on an interest.
    [over] The casting vote can no longer be used.
   *[other] No one was able to use the casting vote.
 }
    .other = The casting vote was not used.
next-signature-declined = { $who } declined to sign on { $date }, but can still sign.
next-earlier-stands = This does not change the earlier decision, { $ref }.
next-not-confirmed = This result was recorded in error. Put the motion again, or use Correct minutes once the meeting is closed.
result-casting-recorded = The vote was tied, and a casting vote was recorded.
next-incomplete = Information is missing from the record.
next-if-inquorate = The proposal can go to the next meeting or to a new vote.
next-if-inquorate-on = The proposal can go to the meeting on { $date } or to a new vote.
next-if-no-consensus = The proposal can go to a vote.
next-if-referred = Referred to the next meeting.
next-if-referred-on = Referred to the meeting on { $date }.
next-if-deferred = The proposal goes to the next meeting.
next-if-deferred-on = The proposal goes to the meeting on { $date }.
next-nothing-carried = The decision can be carried out.
next-nothing-authorised = No action or spending is authorised.

## The timeline

event-opened = Opened { $date }
event-closed = Closed { $date }
event-closed-early = Closed early on { $date }, as { $why ->
    [all-answered] everyone had voted
   *[outcome-certain] the result was certain
 }
event-casting = Casting vote by { $who } on { $date }: { $choice }
event-casting-declined = Casting vote declined by { $who } on { $date }
event-casting-recorded = Casting vote ({ $choice }) recorded by { $who } on { $date }
event-entry-confirmed = Record confirmed by { $who } on { $date }
event-entry-refused = Record marked as incorrect by { $who } on { $date }
event-confirmed = Confirmed by { $who } on { $date }
event-signed = Signed by { $who } on { $date }
event-declined = Signature declined by { $who } on { $date }
event-vetoed = Vetoed by { $who } on { $date }
event-unopposed = Not vetoed in the time allowed
event-ratified = Ratified on { $date }
event-not-ratified = Ratification refused on { $date }

## How it was decided

title-explanation = How it was decided
decided-majority = Majority: { $met ->
    [yes] met
    [tied] tied
   *[no] not met
 }
decided-quorum = Quorum: { $met ->
    [yes] met
   *[no] not met
 }
decided-consensus = Consensus: { $met ->
    [yes] reached
   *[no] not reached
 }
decided-other = Rules applied
decided-share = { $for } of { $base } in favour. { CAP($share) } of { $base } is { $exact }, so { $needed } { $needed ->
    [one] was
   *[other] were
 } needed{ $cited }.
decided-heads = { $present } took part. { $needed } { $needed ->
    [one] was
   *[other] were
 } needed{ $cited }.
decided-heads-chair = { $present } took part, including the { CAP($chair) }. { $needed } { $needed ->
    [one] was
   *[other] were
 } needed{ $cited }.
decided-votes = Votes
decided-secret = This was a secret ballot.
decided-side = { $choice } ({ $count })
    .members = { $count ->
        [one] { $choice } (1 member)
       *[other] { $choice } ({ $count } members)
    }
voter-deputy = { $who } ({ $alternate } for { $seat })
voter-unnamed-deputy = { $seat } (through { A($alternate) })
voter-proxy = { $seat } (by proxy)
voter-free-proxy = { $seat } (by proxy, decided by { $who })
voter-joined-late = { $who } (joined after the vote opened)
decided-interest = { $member }: { $kind }. { $ruling ->
    [take-part] { CAP($who) } ruled that { $name } could vote.
    [in-error] Declared in error, and withdrawn with the agreement of { $who }.
    [speak] { CAP($who) } ruled that { $name } could speak but not vote.
    [withdraw] { CAP($who) } ruled that { $name } had to withdraw.
    [send-alternate] { CAP($who) } ruled that { A($alternate) } could vote instead.
    [late-in] After the close, { $who } ruled that { $name } counts.
    [late-out] After the close, { $who } ruled that { $name } does not count.
   *[none] No ruling has been given.
 }
decided-abstain = { $member }: asked to abstain by { $who }.
decided-abstain-lifted = { $member }: asked to abstain by { $who }, then allowed to vote.
decided-not-ratified = Not ratified on { $date }
decided-before-refusal = The rest of this page is about the decision that the meeting did not ratify.
title-readings = Rules applied
readings-none = No clause had to be interpreted for this result.
decided-ratification = Ratification
decided-timeline = Timeline
decided-signatory-reason = Signatory’s reason: “{ $reason }”
decided-code = Verification code: { $check }
result-declared = Interests
result-uncounted = Not counted
needed-said = Members’ comments
explained-readings = How the rules were interpreted
reading-words = { $said }{ $cited }
not-met = Not met: { $said }
as-recorded = As recorded: { $said }
before-tie-break = Before the casting vote: { $said }
casting-declined-by = { CAP($who) } declined to use the casting vote
casting-totals = With the casting vote, there were { $for } for and { $against } against.
result-office-out = { $seats } (or { A($alternate) }) had to take part, but was barred by an interest{ $cited }.
result-line-reason = { $said }: “{ $reason }”
result-recused = { $seat }: barred by an interest
result-vacant = { $seat }: vacant
result-doubled = { $seat }: the member counts in another role
result-uncounted-line = { $seat }: { $why }
uncounted-recused = barred by an interest
uncounted-not-entitled = not entitled to vote
uncounted-no-seat = the role was vacant
uncounted-lapsed = the right to vote had lapsed through absence
uncounted-not-notified = no notice was given of the { $alternate }
uncounted-not-sent = the member did not send this { $alternate }
uncounted-alternate-acting = the { $alternate } votes instead
uncounted-alternate-over-limit = their { $alternate }’s vote was set aside, because only so many can deputise at once and others were named first
uncounted-proxy-over-limit = the proxy already held the most proxies allowed
uncounted-organisation-split = the organisation’s votes differ
uncounted-not-the-lead = another member casts the organisation’s vote
uncounted-without-reason = a vote against needs a reason, and none was given
uncounted-attending = the member took part, so the proxy was not used
uncounted-too-late = received after voting closed
uncounted-other = the rules do not count this vote

## Documents and the command line

result-why = Reasons
result-next = Next steps
explained-clauses = Clauses applied
card-carries-label = Needed:
result-line = { $seat }: { $choice }
result-line-alternate = { $seat }: { $choice } (through { A($alternate) })
result-line-proxy = { $seat }: { $choice } (by proxy)
result-line-by = { $who } ({ $seat }): { $choice }
result-line-alternate-by = { $who } ({ $seat }, { $alternate }): { $choice }
result-line-proxy-by = { $who } ({ $seat }, by proxy): { $choice }
vote-on-web = { $said } (on the web)
result-line-since = (Joined after the vote opened.)
tally-consensus = { $agree ->
    [one] 1 member
   *[other] { $agree } members
 } agreed, and { $concerns ->
    [0] no one disagreed
   *[other] { $concerns } did not
 }.
tally-agreed-there = Consensus: { $there ->
    [one] 1 member took part, and did not object.
   *[other] { $there } members took part, and no one objected.
 }
tally-agreed-denied = { $said } That record has since been disputed by { $seats }.
tally-agreed = { $agree ->
    [one] 1 member agreed.
   *[other] { $agree } members agreed.
 }
card-votes = For { $for }, against { $against }, abstained { $abstain }.
card-votes-needed = { $tally } { $needed } of { $base } { $needed ->
    [one] was
   *[other] were
 } needed.
ratified-vote = { $there } of { $members } members were present; { $against ->
    [0] no one
   *[other] { $against }
 } voted against{ $abstained ->
    [0] { "" }
   *[other] , and { $abstained } abstained
 }.
refused-vote = { $there } of { $members } members were present.
ratified-vote-barred = { $there } of { $members } members were present, not counting { $barred } who could not vote because of an interest; { $against ->
    [0] no one
   *[other] { $against }
 } voted against{ $abstained ->
    [0] { "" }
   *[other] , and { $abstained } abstained
 }.
refused-vote-barred = { $there } of { $members } members were present, not counting { $barred } who could not vote because of an interest.
ratified-proxies = Counted by proxy: { $for } for, { $against } against, { $abstain } abstaining.
ratified-note = Note: { $note }
card-kind = { $class } decision, taken { $channel }
card-kind-none = { $class } decision, taken { $channel }. { $who } says it involves no spending
card-kind-money = { $class } decision, taken { $channel }: { $amount }
card-closed = Voting closed on { $moment }.
card-closed-early = Voting closed early, on { $moment }, as { $why ->
    [all-answered] everyone had voted
   *[outcome-certain] the result was certain
 }{ $cited }.
card-withdrawn = Withdrawn. No votes count.
card-corrected = Withdrawn, and corrected as { $ref }.
quorum-reached = Quorate.
quorum-not-yet = Not yet quorate.
quorum-short = Not yet quorate: needs { $missing }.
quorum-short-heads = { $heads ->
    [one] 1 more member
   *[other] { $heads } more members
 }
quorum-short-heads-there = { $heads ->
    [one] 1 more member present
   *[other] { $heads } more members present
 }
quorum-short-among = { $heads }, including { $offices }
quorum-short-office = { $offices } (or { A($alternate) })
quorum-short-office-sent = { A($alternate) } for { $offices }
quorum-short-office-out = Not quorate without { $offices }, who is barred by an interest. A new ruling can let { A($alternate) } vote instead.
meeting-deadline = the close of the vote at the meeting

## The decision log

log-words = Search
    .hint = Words, a date, an amount or a reference.
log-outcome = Outcome
log-outcome-any = Any outcome
log-outcome-open = Voting open
log-outcome-carried = Carried
log-outcome-not-final = Not yet final
log-outcome-not-carried = Not carried
log-outcome-not-ratified = Not ratified
log-outcome-replaced = Replaced or rescinded
log-outcome-withdrawn = Withdrawn
log-year = Year
log-year-any = Any year
log-date-unread = “{ $typed }” was not read as a date. Write the month as a word, such as 3 April.
button-log-search = Search
button-log-older = Show older
button-log-newest = Show newest
register-empty = There are no decisions yet.
register-found = Decisions matching “{ $sought }”
register-none-found = No decisions match. Try other words or fewer filters, or the start of a word.
register-closest = No decision matches every word. These match the most.
register-line = { $ref }, “{ $title }”: { $class }. { $state }
register-line-money = { $ref }, “{ $title }”: { $class }, { $amount }. { $state }
register-open = Voting closes { $moment }.
register-open-undated = Voting is open.
register-withdrawn = Withdrawn.
register-closed = Closed { $date }.
register-opened = Opened { $date }.
register-more = { $count } more in the download.
status-before = Recorded before Quorate
register-before-line = “{ $title }”: { $result }. { $day }
register-before-plain = “{ $title }”. { $day }

## Add to agenda

to-meeting-done = Added to the agenda for { $date }.
to-meeting-done-before = This is already on the agenda for { $date }.
to-meeting-waits = Requested as a late item for { $date }. Those who agree the agenda will decide.
to-meeting-none = Not added, as no meeting that can take it is planned. Call one, then try again.
to-meeting-none-yet = Not added, as no meeting that can take it is planned. Try again once one is called.

## Asking for a ruling

ruling-needed = Ruling needed
ruling-needed-by = Ruling needed by { $moment }
ruling-was-asked = { $who } has declared an interest.
    .item = { $who } has declared an interest in an agenda item.
kind-unstated = type not stated
kind-financial = financial
kind-professional = professional
kind-personal = personal
kind-indirect = indirect
ruling-asked-as = You rule in place of the { CAP($chair) }, as { $role }.
ruling-effect = If { $name } can’t vote, the proposal needs { $needed } of { $base } in favour instead of { $needed_now } of { $base_now }.
ruling-effect-quorum = If { $name } can’t vote, the vote can’t be quorate.
ruling-effect-quorum-unless = If { $name } can’t vote, the vote can’t be quorate unless { A($alternate) } votes instead.
ruling-effect-quorum-stand-in = If { $name } can’t vote, the { CAP($chair) } would then be asked to name a member to stand in, for the quorum.
ruling-after-close = Voting has closed, and the result depends on your ruling.
ruling-for-ratification = The ratification on { $date } depends on your ruling.
button-take-part = Can vote
    .no-vote = Can take part
button-speak = Can speak only
button-withdraw-member = Must withdraw
button-send-alternate = Let { $alternate } vote
ruling-let-alternate = Let { A($alternate) } vote instead
ruling-title = Give this ruling?
ruling-sure-count-in = { $who } and any vote they cast will count in { $ref }. You can’t change this afterwards.
ruling-sure-count-out = { $who } and any vote they cast will not count in { $ref }. You can’t change this afterwards.
ruling-given-by-you = You ruled that { $ruling ->
    [take-part] { $name } can vote
    [no-vote] { $name } can take part
    [in-error] { $name } declared this in error, so it is withdrawn
    [speak] { $name } can speak but not vote
    [send-alternate] { A($alternate) } can vote instead of { $name }
    [late-in] { $name } counts
    [late-out] { $name } does not count
   *[withdraw] { $name } must withdraw
 }.
ruling-given-by = { CAP($who) } ruled that { $ruling ->
    [take-part] { $name } can vote
    [no-vote] { $name } can take part
    [in-error] { $name } declared this in error, so it is withdrawn
    [speak] { $name } can speak but not vote
    [send-alternate] { A($alternate) } can vote instead of { $name }
    [late-in] { $name } counts
    [late-out] { $name } does not count
   *[withdraw] { $name } must withdraw
 }.
ruling-too-late = No ruling is needed now.
ruling-passed-on = { $who } now rules on this.
ruling-by-no-one = No one can rule on this at present.
ruling-asked-too = { $who } is away, so you can rule instead.
ruling-few-left = If too few are left to decide fairly, you can withdraw the proposal and take it to a meeting.

## Telling people about a ruling

ruled-take-part = You can vote.
ruled-speak = You can speak but not vote.
ruled-withdraw = You must withdraw, and can’t vote.
ruled-send-alternate = You can’t vote, but { A($alternate) } without the interest can.
ruled-by = { CAP($who) } has ruled on your interest.
ruled-abstains-no-more = { CAP($who) } no longer asks you to abstain.
ruled-still-barred = You still can’t vote.
ruled-another = { CAP($who) } has cleared one of your interests, but the ruling on another still applies.
ruled-unknown = There is a ruling on your interest.
ruled-void = Your earlier vote no longer counts.
ruled-deputy-stands = { $who } has already voted for you on the open motion. That vote stands, so you can’t vote on it.
ruled-lodged-set-aside = Your lodged vote on this matter is set aside.
ruled-lodged-restored = Your lodged vote on this matter counts again.
ruled-take-part-by = Vote by { $moment }.
ruled-no-count = You don’t count towards the quorum or the majority.
ruled-no-count-yet = Until someone votes for you, you don’t count towards the quorum or the majority.
ruled-after-close-in = You count in the result, with any vote you cast.
ruled-after-close-out = You do not count in the result, nor does any vote cast for you.
ruling-given-in = { $who } has ruled that { $seat } counts.
ruling-given-out = { $who } has ruled that { $seat } does not count.
ruling-given-result = Outcome: { $result }.

## Earlier rulings, and changing one

earlier-ruling-own = { CAP($who) } ruled on your interest on { $date }. That ruling still applies.
    .heading = You can’t vote on this
earlier-ruling-member = { CAP($member) } has an interest and can’t vote. { CAP($who) } ruled this on { $date }.
    .heading = An earlier ruling still applies
earlier-ruling-successor = { CAP($member) } was ruled out of this on { $date }. { CAP($successor) } now has that role and can vote.
    .heading = A successor can vote
earlier-ruling-alternate = { CAP(A($alternate)) } without the interest can vote instead.
change-ruling-intro = Current ruling on { $member }: { $ruling }.
change-ruling-which = New ruling
change-ruling-reason = Why has it changed?
    .hint = This goes in the register of interests.
change-ruling-none = You can’t change this ruling now. Only the person who rules on an open vote or agenda item can.

## Asking a member to abstain

abstain-intro = The member can speak but not vote. This counts as a ruling.
abstain-seat = Who should abstain?
abstain-reason = Reason
    .hint = The member sees this, and it stays on record.
abstain-asked = { CAP($who) } has asked you to abstain.
abstain-noted = You asked { $member } to abstain.
abstain-over = You can vote after all.
abstain-over-noted = { CAP($member) } can vote after all.
button-abstain-no-more = Allow to vote

## The same matter

same-matter-replaces = Yes, and it replaces { $ref }
    .gloss = If this is carried, the earlier decision lapses.
    .money = Enter the whole cost, including any of the { $amount } spent.
same-matter-adds = Yes, and { $ref } still stands
    .gloss = Both decisions apply.
    .money = The earlier { $amount } counts too, as with a monthly payment.
same-matter-ask-open = Are these the same matter? If so, the earlier interests and rulings apply to both.
same-matter-ask-denied = { $who } says these are different matters. If they’re the same, the earlier interests and rulings apply to both.
same-matter-ask-held = Are these the same matter? { $who } wants to take chair’s action, but has an interest in the earlier one. The action waits for your answer.
same-matter-label-earlier = Existing:
same-matter-label-new = New:
button-same-matter = Same matter
button-different-matter = Different matters
same-matter-joined = The earlier rulings apply from now on. A closed vote keeps its result.
same-matter-taken = The chair’s action has been taken, and members have been told.
same-matter-refused = The chair’s action was not taken.
same-matter-held = The chair’s action now waits for an answer about another matter.
same-matter-failed = The chair’s action was not taken, because it’s no longer in order. It must be entered again.

## Signatures and vetoes

signature-asked = Signature needed by { $date }
signature-urgent = Signature needed urgently
veto-asked = You can veto this until { $moment }
signature-carried-by = Carried by { $body }
signature-chairs-action = Chair’s action by { $who }
signature-why = { $money ->
    [yes] Nothing can be spent until you sign.
   *[no] This takes effect only when you sign.
 }
veto-why = If you do nothing, it takes effect then. If you sign, it takes effect now.
signature-urgent-why = Why it can’t wait: “{ $reason }”
signature-rejected-before = Members rejected the same proposal in { $ref }.
signature-said = { $who } says this involves spending: “{ $reason }”
signature-unknown = If you need the cost first, decline and say so.
sign-title = Sign this decision?
sign-title-amount = Sign for { $amount }?
sign-sure = Your name and the time will be recorded.
signature-if-decline = The decision has no effect until it is signed.
signature-if-veto = The decision will fall. You can’t undo this.
signature-reason = Reason
    .hint = This is posted in the channel.
    .confidential = This is sent to the members.
    .hint-away = The committee will see this.
signature-declined-done = Recorded as not signed. Members have been told your reason.
signature-answered-by-you = You { $answer ->
    [signed] signed
    [vetoed] vetoed this
   *[declined] declined to sign
 } on { $date }.
signature-answered = { $who } { $answer ->
    [signed] signed
    [vetoed] vetoed this
   *[declined] declined to sign
 } on { $date }.
signature-still-open = You can still sign.
signature-not-now = There is nothing for you to sign now.
signed-disputed = Stop: result disputed
signed-replaced = Stop: decision replaced
signed-stopped = Stop: decision not in force
spending-can-start = Spending can start.
spending-can-resume = { $money ->
    [yes] Spending
   *[no] Work
 } can resume
replacement-can-start = { $money ->
    [yes] Spending can start under the new decision
   *[no] Work can start under the new decision
 }
spending-notice-overtaken = This notice is out of date. A later message says what may be done.
hold-stop-amount = Do not spend the { $amount }.
ref-with-cost = { $ref }, for { $amount }
earlier-applies = The earlier decision applies instead: { $decision }.
refusal-revives = This brings back what was decided before: { $decisions }.
signatory-missing = Signatory needed

## The casting vote, and confirming a result

casting-asked = Casting vote needed
casting-asked-how = You have the casting vote. If you don’t use it, the proposal falls.
casting-unconfirmed = The tie depends on a member’s answer. The casting vote counts only if the vote is still tied after that.
casting-on-hold = The vote is tied. Your casting vote waits for the ruling on an interest.
button-casting-for = Casting vote for
button-casting-against = Casting vote against
button-casting-decline = No casting vote
casting-title = Give the casting vote?
casting-sure = { $decision }: your casting vote is { $choice }. You can’t change this afterwards.
casting-decline-title = Give no casting vote?
casting-decline-sure = { $decision }: the proposal falls. You can’t change this afterwards.
casting-settled = You gave the casting vote: { $choice }.
casting-recorded = Casting vote recorded.
entry-asked = { $count ->
    [one] Confirm this result
   *[other] Confirm { $count } results
}
entry-intro = { $count ->
    [one] { $who } recorded this for the meeting on { $date }. It has no effect until you confirm it.
   *[other] These were recorded for the meeting on { $date }. They have no effect until you confirm them.
}
entry-casting = Your casting vote: { $choice }
entry-newcomers = Counts { $who }, whose appointment was entered after the meeting started
entry-leavers = Does not count { $who }, whose departure was entered late
entry-replaces = Replaces { $ref }
entry-result = If confirmed: { $result }
button-entry-confirm = { $count ->
    [one] Confirm result
    [2] Confirm both
   *[other] Confirm all { $count }
}
button-entry-refuse = This is incorrect
button-entry-withdraw = Withdraw entry
entry-refuse-title = Was this recorded in error?
entry-refuse-sure = It will not count unless it is entered again or corrected. Tell the secretary what is wrong.
entry-refused = { $who } says that your record is incorrect.
entry-refused-casting = The casting vote does not count.
confirmation-asked = Confirm the result
confirmation-how = Confirm that the vote was in order. If anything is wrong, tell the secretary first.
confirmation-settled = The result is confirmed.

## Ratification

ratification-ahead = For ratification on { $date }
ratification-carried = Carried on { $date }
ratification-chairs-action = Chair’s action on { $date }
ratification-signed = { $carried }, signed on { $date }
ratification-item = Item { $number } on the agenda
button-view-agenda = View agenda
ratification-starting = { $body } is due to start
ratification-due = 1 decision to ratify:
ratification-asked-outcome = What did the meeting on { $date } decide?
ratification-waiting = 1 decision is still waiting for ratification:
ratification-short = After the ruling, the recorded outcome does not count. { $why }
button-not-go-ahead = It didn’t go ahead
ratification-waits = Outcome recorded. It depends on a ruling on the interest of { $seats }.
ratification-changed = { $change ->
    [cancelled] The meeting that was to ratify this has been cancelled.
   *[moved] The meeting that is to ratify this has moved.
 }
ratification-moved = Ratification has moved to a later meeting.
ratification-not-needed = This no longer needs ratifying.
ratification-recorded-done = { $ratified ->
    [yes] Recorded as ratified.
   *[other] Recorded as not ratified. Everyone has been told.
 }
ratification-waits-done = Recorded. The outcome depends on a ruling, which has been requested.
not-ratified-stop = Stop: not ratified
not-ratified-summary = Stop: { $decision } was not ratified on { $date }.
not-ratified-by = { $body } meeting, { $date }
not-ratified-what = No further action or spending is authorised.
not-ratified-tell = Tell { $who } about anything already committed.

## Record outcome

title-record-outcome = Record outcome
outcome-present = Who was present?
    .hint = This is the attendance list for the minutes.
outcome-present-more = Who else was present?
outcome-answer-consensus = Ratified without a count
outcome-answer-votes = Enter the votes
outcome-answer-refused = Not ratified
outcome-answer-not-reached = Not reached
outcome-stops = The decision falls, and everyone is told
outcome-either-way = Whether or not it was ratified
outcome-moves-on = Moves to the next meeting
outcome-disputed = This can’t be ratified while the result is disputed.
outcome-against = Who voted against?
    .hint = Everyone else present counts as in favour, unless they abstained.
outcome-abstained = Who abstained?
outcome-sure = Record as not ratified?
    .yes = Yes, the meeting refused it
    .gloss = You can’t undo this
outcome-not-saved = Not saved yet. Answer the new questions below, then save again.
outcome-inquorate = Check the attendance, or choose “Not reached”. { $why }
outcome-inquorate-run = Type /quorate run to correct the attendance, or to close the meeting and move this to the next. { $why }
    .away = Open Run meeting to correct the attendance, or to close the meeting and move this to the next. { $why }
outcome-too-few = Check the votes, or choose “Not ratified”. { $why }
outcome-nothing = No ratification is waiting for you to record.
outcome-saved = Outcome recorded.
outcome-recorded = { $ref }: { $outcome ->
    [ratified] ratified
    [refused] not ratified, and everyone has been told
    [waits] depends on a ruling, which has been requested
    [unconfirmed] to be confirmed by a second person
    [deputy] waits for a member to confirm who deputised for them
   *[not-reached] moves to the next meeting
 }

## Spending that was not ratified

committed-request = Record what was already committed
committed-not-needed = You no longer need to record an amount.
committed-amount = How much was already committed, in { $currency }?
    .hint = Enter 0 if nothing was. Include anything committed under an earlier version of this proposal.
button-change-committed = Change amount

## Votes, proxies and deputies that no longer count

void-lead = Your vote no longer counts.
void-objected = You said it was recorded incorrectly.
void-recused = It was set aside by a ruling on an interest.
void-attends = The member says you were sent to listen, not to vote.
void-departed = It was cast after the member or deputy had left, according to a date that has now been entered.
void-absent = It was recorded in a show of hands, but you’re now recorded as absent. If you were there, tell the secretary.
void-miscounted = The show of hands is being entered again. You’ll be told how you’re recorded.
void-over-limit = Your rules limit how many can deputise at once, and others were named first.
void-deputy = The vote that { $who } cast for you no longer counts.
deputy-over-limit = { $who } can’t vote for you. Your rules limit how many can deputise at once, and others were named first.
void-kept = It stays on record.
restored-vote = Your earlier vote counts again.
restored-response = Your earlier response counts again.
restored-deputy = The vote that was cast for you counts again.
restored-proxy = Your proxy counts again.
restored-held = The proxy vote that you cast counts again.
alternate-ended = You’re no longer deputising for { $seat }.
alternate-unasked = You no longer need to deputise for { $seat }.
alternate-ended-replaced = Someone else has been asked.
alternate-ended-not-needed = You’re not needed on this vote.
alternate-ended-not-sent = The member says they did not send you. Any vote you cast does not count.
alternate-ended-named-came = The person they named has arrived. Any vote you cast does not count.
alternate-ended-member-left = The member has left. Any vote you cast before they left still counts.
alternate-ended-recused = This follows a ruling on an interest.
alternate-ended-period-over = The period of cover has ended.
alternate-out = { $who } can no longer vote for you.
alternate-out-why = This follows a ruling on an interest.
alternate-out-here = { $who } can’t vote for you on this decision.
alternate-left-out = You can’t vote for { $seat } on this decision.
alternate-out-left = They have left.
alternate-out-now = You can vote or ask someone else until { $moment }.
alternate-out-meeting = Ask the { CAP($chair) } to record you, or another { $alternate }, as present.
proxy-void-yours = Your proxy no longer counts.
proxy-void-of = The proxy for { $seat } no longer counts.
proxy-left-out-yours = Your proxy does not count on this decision.
proxy-left-out-of = The proxy for { $seat } does not count on this decision.
proxy-void-voted = You or your { $alternate } voted.
    .holder = The member or their { $alternate } has voted, so this proxy is not needed.
    .replaced = This proxy vote no longer counts, because the member or their { $alternate } has voted.
proxy-void-voted-elsewhere = The member has voted in another role, and no one votes twice.
proxy-void-recused = This follows a ruling on an interest.
proxy-void-holder-recused = The member who held it has an interest and can’t vote.
proxy-void-member-left = The member who gave it has left.
proxy-void-holder-left = The member who held it has left.
proxy-void-period-over = The period of cover has ended.
proxy-void-revoked = It was withdrawn.
proxy-void-replaced = Another proxy has replaced it.
proxy-void-alternate-acts = { CAP(A($alternate)) } is voting instead.
proxy-void-again = You can vote or choose another proxy until { $moment }.

## Checking a meeting's record of a member

counted-struck-out = A correction removed this motion from the record. You have nothing to check.
counted-by = Check how { $who } recorded you at the meeting on { $date }.
counted-agreed = You’re recorded as present and agreeing.
counted-ratified = You’re recorded as { $answer ->
    [refused] present when ratification was refused
    [refused-agreed] voting to ratify. The decision was not ratified
    [refused-against] voting against. The decision was not ratified
    [refused-abstained] abstaining. The decision was not ratified
    [casting] giving the casting vote on the ratification, and no other vote
    [no-vote] present but not voting on the ratification
    [against] voting against. The decision was ratified
    [abstained] abstaining. The decision was ratified
    [agreed] present and agreeing to ratify this
   *[none] present for the ratification
 }.
counted-silent = { $answer ->
    [casting] You’re recorded as giving the casting vote, and no other vote.
   *[none] You’re recorded as present but not voting.
 }
counted-proxied = You had given a proxy, and you’re recorded as present but not voting.
counted-gone = You’re recorded as not present when this was decided.
counted-no-longer = The minutes were corrected, and no longer count you in this ratification.
counted-how-proxied = The result depends on your answer. Your proxy counts only if you were absent.
counted-how-settled = The result does not depend on your answer.
counted-how-gone = If you stayed and disagreed, your correction also covers later decisions.
counted-said-absent = You said you were absent. The channel has been told.
    .away = You said you were absent. The committee has been told.
counted-said-corrected = You’re now recorded as absent from this meeting. If you were there, say so.
counted-said-agreeing = You said you did not agree. The channel has been told.
    .away = You said you did not agree. The committee has been told.
count-denied-absent = { $who } says the record is incorrect: they were absent.
count-denied-agreeing = { $who } says the record is incorrect: they did not agree.
count-denied-corrected = { $who } was counted, but is now recorded as absent from the meeting.
count-denied-nothing = { $who } now says the record is correct.
button-were-you-there = Confirm attendance
not-so-absent = I was absent
not-so-absent-proxied = I was absent, so my proxy counts
not-so-agreed = I was present and agreed
not-so-agreeing = I was present and did not agree
not-so-nothing-proxied = I was present and chose not to vote
not-so-whole-meeting = This applies to the whole meeting.
not-so-withdraws = You then count as present for the whole meeting.

## Consensus, statements and changes of rule

consensus-receipt-agree = You agreed.
    .note = This is not a vote. If there is one, you’ll be asked.
consensus-receipt-concern = You raised a concern.
    .note = All members can read it.
consensus-receipt-block = You blocked the proposal.
    .note = All members can read why.
consensus-receipt-change = You can change your response until { $moment }, unless the { CAP($chair) } moves to a vote.
concern-raised-concern = { $who } has raised a concern.
concern-raised-block = { $who } has blocked the proposal.
concern-raised-next = Discuss it, or move to a vote now. If it is unresolved at the close, the proposal needs a new vote.
concern-raised-noted = A concern is noted, but only a block stops the proposal.
concern-over = This concern no longer needs a response.
vote-opened = Vote by { $moment }.
vote-opened-by = { $who } has moved to a vote.
vote-asked-fresh = Earlier responses do not count as votes.
vote-called-by = { $who } has called a vote on this proposal from the agreed plan.
vote-called-why = This proposal from the agreed plan now needs a vote.
vote-unseen = { $why ->
    [undelivered] The proposal did not reach every member in time.
   *[downtime] Members had too little time to respond, because Quorate was unavailable.
 }
vote-unseen-extended = The deadline has been extended.
money-told-rule = New type: { $class }.
money-back-rule = Its type is { $class } again. Another member can still say it involves spending.
money-told-over = This has since changed. See the newer message.
money-told-moved = Voting now closes later, on { $moment }.
statement-receipt-lacks-authority = You said you need authority first.
statement-receipt-approval = You said your organisation must approve this.
statement-receipt-position = You gave the written position of { $organisation }.
statement-receipt-view = You shared your views.
statement-shared-lacks-authority = { $who } needs authority first.
statement-shared-approval = { $who } says their organisation must approve this.
statement-shared-position = { $who } has given the written position of { $organisation }.
statement-shared-view = { $who } has shared their views.
statement-position = Position: { $choice }
statement-effect-lacks-authority = Without authority by the close, this goes to the next meeting.
statement-effect-approval = The decision can’t be carried out until that approval is marked as done.
statement-effect-position = All members can read this. It does not count as a vote or towards the quorum.
statement-effect-view = All members can read this. It does not count as a vote.
statement-effect-view-recused = All members can read this, and see that you have an interest and can’t vote.
statement-over = This was withdrawn or replaced.

## Deputies and proxies

## Opening lines of messages about meetings

## Opening lines of messages about a committee

body-live = { $body } now takes its decisions in this channel. Type /quorate help to get started.
body-moved = { $by } has moved { $body } to this channel. Votes and results will be posted here.
terms-coming = { $body } has new terms of reference from { $day }. Votes started before then keep the old rules. Agreed: { $agreed }
terms-in-force = { $body } has new terms of reference from now on. Open votes keep the old rules. Agreed: { $agreed }
terms-offer = The “{ $terms }” terms of reference have been updated since { $body } adopted them. These rules would change:
seat-follows = { $who } now leads { $of }, so takes this role in { $body } from { $day }: { $place }.
handover-asked = { $by } asks you to agree a change in { $body }:
channel-back = Quorate can post in the { $body } channel again. Open votes are being posted there.
person-alert = { $who } has a role in { $body } but can’t be reached. Their account is closed or doesn’t accept messages.
message-alert = A message about { $body } did not reach { $who }. The record is not affected.
    .mend = Tell them another way if it matters. If you ask Quorate’s administrator, quote { $number }.
record-restored = { $body } is paused because its record was restored from a backup. Changes after { $when } are missing.

## Problems in a terms file

problem-not-alone = cannot be used for a chair’s action
problem-other-class = is not another class of decision
problem-longest-notice = is less than the notice needed
