### Open votes: the card, requests, receipts and Details.

## The card

card-answer-by-text = Respond by { $moment }
card-urgent-vote = Urgent: vote by { $moment }
card-urgent-consent = Urgent: respond by { $moment }
card-urgent-call-vote = Urgent: any member can call a vote until { $moment }
card-urgent-closes = Urgent: closes { $moment }
card-being-recorded = Votes from the meeting are being recorded
card-respond-now = Respond now
card-members-present = Open to members present
card-call-vote-by = Any member can call a vote until { $moment }
discussion-until = Voting opens { $moment }
card-cut = … Full text in Details
card-confidential-title = Confidential vote
card-now-confidential = This message was removed when its subject was made confidential.
card-confidential = Confidential: { $reason }. For members only.
card-withheld = Confidential: { $reason }. Members have the details privately.
card-voted = { $unit ->
    [organisation] { $voted } of { $all } { $all ->
        [2] partners
       *[other] organisations
     }
   *[other] { $voted } of { $all }
 } { $voted ->
    [one] has
   *[other] have
 } voted
card-voted-all = { $all ->
    [2] Both have voted
   *[other] All { $all } have voted
 }
card-answered = { $unit ->
    [organisation] { $voted } of { $all } { $all ->
        [2] partners
       *[other] organisations
     }
   *[other] { $voted } of { $all }
 } { $voted ->
    [one] has
   *[other] have
 } responded
card-answered-all = { $all ->
    [2] Both have responded
   *[other] All { $all } have responded
 }
must-number = Needs { $needed } in favour
must-all = { $base ->
    [2] { $unit ->
        [organisation] Needs both partners in favour
       *[other] Needs both in favour
     }
   *[other] Needs all { $base } in favour
 }
must-weight = Needs { $needed } of { $base } weighted votes in favour
must-share = Needs { $share } in favour
it-takes = Needs { $share } to carry
card-can-change = Votes can be changed until the close
card-result-at-close = The result follows when voting closes
card-unless-agreed = Goes to a vote unless everyone agrees
card-unless-blocked = Goes to a vote if anyone blocks it
card-raised-concern = { $count ->
    [one] 1 concern raised
   *[other] { $count } concerns raised
 }
card-raised-block = { $count ->
    [one] Blocked by 1 member
   *[other] Blocked by { $count } members
 }
card-votes-outstanding = Yet to vote: { $seats }
card-proxies-outstanding = Yet to vote by proxy: { $seats }
card-quorum-office = { $stage ->
    [meeting] Not quorate until { $who } is present
    [consensus] Not quorate until { $who } responds
   *[vote] Not quorate until { $who } votes
 }
card-quorum-deputy = Not quorate until { A($alternate) } takes part for { $who }
card-quorum-barred = Not quorate without { $who }, who can’t vote
card-quorum-count = Not quorate until { $count } more { $stage ->
    [meeting] { $count ->
        [one] is present
       *[other] are present
     }
    [consensus] { $count ->
        [one] responds
       *[other] respond
     }
   *[vote] { $count ->
        [one] votes
       *[other] vote
     }
 }
card-quorum-votes = A quorum needs { $count } to vote for or against
card-quorum-votes-short = Not quorate until { $count } more { $count ->
    [one] votes
   *[other] vote
 } for or against
card-quorum-other = Not quorate yet
card-conflict = { $count ->
    [one] { $who } has declared an interest. Ruling awaited.
   *[other] { $count } members have declared an interest. Rulings awaited.
 }
card-recused = { $count ->
    [one] { $who } has declared an interest and can’t vote.
   *[other] { $count } members have declared an interest and can’t vote.
 }
card-asked-to-abstain = { $count ->
    [one] { $who } was asked to abstain and can’t vote.
   *[other] { $count } members were asked to abstain and can’t vote.
 }
card-recused-sent = { $count ->
    [one] { CAP(A($alternate)) } can vote for { $who }.
   *[other] { $count } of them can send { A($alternate) }.
 }
card-extended-by = { $who } extended the deadline.
title-extend = Extend deadline
extend-done = Voting now closes { $moment }. Those who have yet to vote will be told.
extend-passes-meeting = That is after the meeting on { $date }, so a later meeting will ratify it.
event-extended = Deadline extended by { $who } on { $date }
card-extended = Voting was extended because it was not quorate.
card-again = This reopens { $ref }: { $title }.
card-again-others = It also reopens { $refs }.
card-ends-dispute = This vote settles the dispute about { $ref }: { $title }.
card-again-in-force = That decision stays in force unless this is carried.
card-again-unchanged = This vote did not change that decision.
card-again-committed = Any cost here includes money already committed.
card-again-halted = That decision is on hold meanwhile.
card-proposed = Proposed by { $who }
    .started = Proposed by { $who } and started by { $by }
card-proposed-free = Proposed by { $who }, who says it involves no spending
    .started = Proposed by { $who } and started by { $by }, who says it involves no spending
card-entered = Entered by { $who }
    .proposed = Proposed by { $who } and entered by { $by }
card-shown-after-the-close = Votes stay hidden until the close
card-shown-as-cast = Votes are shown as they are cast
card-shown-never = Secret vote
card-no-changes = Votes can’t be changed
card-consensus-open = Everyone can see the responses
item-papers = Papers: { $papers }

## Buttons and menu options

spoken-vote = { $choice ->
    [for] Vote For: { $title }
    [against] Vote Against: { $title }
   *[abstain] Abstain: { $title }
 }
button-change-vote = Change vote
button-change-response = Change response
option-spending = This involves spending
option-spending-plan = This is not in the plan
option-lack-authority = I need authority first
button-call-vote = Call a vote
plan-vote-title = Call a vote?
plan-vote-sure = Every member is asked to vote, with a new deadline. The proposal falls if too few vote in favour. This can’t be undone.
button-move-on = Move to a vote
move-on-title = Move to a vote?
move-on-sure = { $decision }. All members will be asked to vote. This can’t be undone.
button-remind-now = Send reminder
button-disclose = End confidentiality
button-authority-given = Confirm authority
button-position = Give written position
button-views = Share your views
button-money-back = Mark as no spending
button-need-approval = Approval still needed
button-petition-stop = Ask to stop this vote
button-again = Start a new vote
button-next-agenda = Add to agenda
button-alternate = Send { A($alternate) }
button-proxy-revoke = Cancel proxy

## Requests to vote

request-vote = Your vote is needed
warning-too-few = Too few have voted for this to carry
warning-needed = It needs { $needed } in favour.
warning-enough = Enough have now voted for this to be able to carry.
warning-closes = Voting closes { $moment }
warning-no-quorum = This vote may close without a quorum
warning-quorate = This vote is now quorate.
warning-expired = This warning no longer applies.
request-response = Your response is needed
request-discussion = Open for discussion
request-plan = Planned spending
request-place-free = You can vote now, because fewer people are deputising.
request-as-deputy = You’re voting on behalf of { $seat }.
request-everyone = This reminder is for anyone yet to vote.
request-called = A vote has been called on this planned spending.
request-after-consensus = This has moved to a vote. Earlier responses don’t count as votes.
request-earlier-vote = Your earlier vote still counts.
request-no-channel = Quorate can’t post in the committee’s channel, so vote here.
    .away = You can vote here.
request-typed-vote = Your message is not a vote
request-typed-response = Your message is not a response
request-typed-why = Only the buttons count.
choose-decision = Choose a proposal.
button-read-and-vote = Read and vote
button-read-and-respond = Read and respond
request-vote-by = Your vote is needed by { $moment }
request-response-by = Your response is needed by { $moment }
request-responded = You’ve responded.
request-voted = You’ve voted.
request-elsewhere = Use the buttons on the request in this conversation.
request-repeated = This request has been replaced by a later message.
request-settled = Nothing more is needed from you.
request-discussion-over = The discussion period has ended.
request-corrected = This proposal was corrected and replaced by { $ref }.
discussion-you = You’ll be asked to vote when voting opens.

## Receipts

you-only-break-ties = You’re in the chair, so your vote is not counted for or against. It only shows that you took part. If there is a tie, you’re asked for a casting vote.
you-voted = { $choice ->
    [for] You voted For.
    [against] You voted Against.
   *[abstain] You abstained.
 }
you-voted-as-deputy = { $choice ->
    [for] You voted For on behalf of { $seat }.
    [against] You voted Against on behalf of { $seat }.
   *[abstain] You abstained on behalf of { $seat }.
 }
receipt-notified = Vote recorded
receipt-checked = Your vote
receipt-recorded = Recorded { $day }, { $time }
receipt-change = You can change it until { $moment }.
receipt-change-open = You can change it until voting closes.
receipt-stands = You can’t change it.
receipt-shown-as-cast = Everyone can see it on the card.
    .away = Everyone can see it.
receipt-no-vote = It counts only if a member calls a vote.
receipt-overtaken = This vote does not count, because you voted again later.
receipt-changed = You have since changed this vote.
receipt-ended = This vote no longer counts.
receipt-unruled = Your interest is awaiting a ruling, so this vote may not count.
receipt-unruled-seat = The member’s interest is awaiting a ruling, so this vote may not count.
own-organisation = You voted on behalf of { $organisation }.
own-organisation-lead = { $organisation } has one vote. Yours counts only if { $lead } does not vote.
own-organisation-shared = { $organisation } has one vote. It counts if all its members who vote agree.
own-organisation-none = You represent no single organisation, so your vote counts only towards the quorum.
you-are-absent = You can vote once you’re recorded as present.
you-owe = You haven’t voted.
you-did-not-vote = You did not vote.
you-owe-answer = You haven’t responded.
you-answered = { $answer ->
    [agree] You agreed.
    [concern] You raised a concern.
   *[block] You blocked this.
 }
you-attend = You can speak but not vote{ $cited }.
you-have-no-seat = Only members can vote{ $cited }.
you-are-recused = You can’t vote, because of an interest{ $cited }.
you-may-send = { CAP(A($alternate)) } with no interest can vote instead.
you-share-a-vote = Your organisation has voted.
you-need-not = You’re not being asked to vote.
you-voted-by = { $who } has voted on your behalf.
you-vote-by = { $who } will vote on your behalf.
you-voted-for = { $who } has already voted.
you-lodged = { $who } holds your proxy.
you-lodged-asked = { $who } has not yet accepted your proxy.
you-instructed = Your instruction: { $choice }. If you vote yourself, that counts instead.
you-hold-proxy = You hold a proxy for { $seats }.
you-carry = You hold a proxy for { $seats }, with a voting instruction.
you-rule = { $count ->
    [one] 1 interest needs
   *[other] { $count } interests need
 } your ruling on your Home tab.
    .away = { $count ->
        [one] 1 interest needs
       *[other] { $count } interests need
     } your ruling on Home.
you-sign = If this is carried, you’ll be asked to sign{ $cited }. You can’t both vote and sign.
against-done = You voted Against. Your reason is recorded.
refusal-about = { $decision }
refusal-about-open = { $decision }. Voting closes { $moment }.

## Vote details

title-vote-details = Vote details
details-closes = Closes { $moment }
details-more = More…
reminded-now = Reminder sent to { $people }.
details-consensus = Consensus
card-consensus-first = Members are first asked whether they agree{ $cited }.
card-consensus-silence = Silence does not count as agreement.
card-agreed = { $agree ->
    [0] No one has agreed yet.
    [one] 1 member agrees.
   *[other] { $agree } members agree.
 }
details-majority-label = Majority
details-if-vote = If it goes to a vote:
details-majority = Needs { $needed } of { $base } { $weighted ->
    [yes] weighted votes in favour
   *[no] in favour
 }: { $spending ->
    [yes] { $share } for spending
   *[no] { $share }
 }{ $cited }
details-majority-share = Needs { $share }{ $cited }
needed-nothing-more = It would be carried if voting closed now.
needed-settled = No further vote can change the result.
details-quorum = Quorum
details-quorum-count = { $count } { $stage ->
    [meeting] present
    [consensus] { $count ->
        [one] has responded
       *[other] have responded
     }
   *[vote] { $count ->
        [one] has voted
       *[other] have voted
     }
 }
details-quorum-in-person = { $count } in person
details-quorum-met = Met: { $count }. { $needed } needed{ $cited }
details-quorum-not-met = Not met: { $count }. { $needed } needed{ $cited }
needed-lacking = Needs { $count } more from: { $seats }{ $cited }
needed-lacking-instead = Or { $count } more from: { $seats }{ $cited }
details-votes = Votes so far
details-yet-to-vote = Yet to vote
details-yet-to-respond = Yet to respond
needed-ruling = { $who } can vote until there is a ruling.
ruling-sum = If the member can’t vote, the proposal needs { $needed } of { $base } in favour instead of { $needed_now } of { $base_now }.
ruling-ends-it = The vote could then not be quorate.
ruling-ends-it-unless = The vote could then not be quorate, unless { A($alternate) } votes instead.
ruling-ended-it = The vote can no longer be quorate.
ruling-ended-it-unless = The vote can no longer be quorate, unless { A($alternate) } is allowed to vote instead.
details-deputy = { $who }, { $alternate } for { $seat }
details-deputy-over-limit = { $who }, { $alternate } for { $seat }, can’t vote because others were named first
details-proxy = { $who }, proxy for { $seat }
proxy-not-in-quorum = A proxy does not count towards the quorum.
proxy-in-quorum = A proxy counts towards the quorum.
details-if-carried = If carried
details-needs = { $steps ->
    [both] Needs a signature, then ratification
    [signature] Needs a signature
   *[ratification] Needs ratification
 }{ $cited }
details-clauses = { " " }(clauses { $clauses })
card-deferral-label = Authority needed
card-deferral = { $seats }. Without it by the close of voting, this goes to the next meeting{ $cited }.
card-approval-label = Approval needed
card-approval = The organisation of { $seats } must approve before any action is taken{ $cited }.
card-positions-label = Written positions
card-positions-none = A written position does not count as a vote or towards the quorum{ $cited }.
card-views-label = Members’ views
card-recorded-label = Recorded by the secretary
said-agree = { $seat } agrees.
said-concern = { $seat } raised a concern: “{ $words }”
said-block = { $seat } blocked this: “{ $words }”
said-lacks-authority = { $seat } needs authority before agreeing.
said-position = { $organisation } ({ $seat }): { $choice }.
said-position-words = { $organisation } ({ $seat }): { $choice }. “{ $words }”
said-view = { $seat }: “{ $words }”
details-background = Background
card-plan = In the plan: { $plan }
card-falls-under = Falls under: { $plan }
card-reason = Why now: { $reason }
card-consulted = Consulted under “{ $title }”{ $cited }: { $who }
details-proposal = Proposal

## What a type of decision needs

carries-consensus = Carried by consensus if enough members respond and no one disagrees{ $cited }. Otherwise it goes to a vote. { $rule }
carries-number = at least { $needed } of { $base }: { $share }
carries-in-the-plan = in the agreed plan, so the next meeting ratifies it without a vote; if a member calls a vote, { $rule }
carries-otherwise = the majority set for this type of decision
carries-then = { CAP($rule) }{ $cited }. Then it needs { $then }.
carries-alone = { CAP($rule) }{ $cited }.
class-alone = needs no one else
class-alone-signature = needs a signatory
class-in-the-plan = ratified at the next meeting
class-with-signature = { $share }, and a signatory
share-at-least = { $share } of { $base }
share-more-than = more than { $share } of { $base }
share-all-of = all of { $base }
share-together = { $sets } together: { $share }
share-number = at least { $number } votes
needed-in-each = { $share } in each organisation
ratio-at-least = at least { $top } for to every { $bottom } against
ratio-more-than = more than { $top } for to every { $bottom } against
base-eligible-seat = the members
base-eligible-seat-fewer = the members who can vote
base-eligible-organisation = the organisations that can vote
base-entitled-seat = the voting members
base-entitled-organisation = the voting partners
base-votes_cast-seat = the votes cast
base-votes_cast-organisation = the organisations’ votes cast
base-votes_present-seat = those present who can vote
base-votes_present-organisation = the organisations present that can vote
base-in_post-seat = the members
base-in_post-organisation = the members
base-other = those counted

## Interests and rulings

declared-alternate = { CAP($alternate) } for { $seat } ({ $ruling })
declared-take-part = can vote
declared-in-error = declared in error and withdrawn
declared-speak = can speak only
declared-withdraw = must withdraw
declared-send-alternate = must withdraw; { A($alternate) } can vote instead
declared-asked = asked to abstain; can speak only
declared-asked-no-more = asked to abstain, then allowed to vote
declared-unruled = ruling awaited
ruled-late-in = counted, with any vote
ruled-late-out = left out, with any vote
interest-entry = { $kind }: “{ $nature }”.
interests-on-matter = { $entry } Declared on { $date } for { $about }: { $ruling }.
interests-item = the agenda item “{ $title }” on { $date }
interests-cut = Some entries are not shown. The secretary has the full register of interests.
change-ruling-because = Reason for changing the ruling: { $reason }
conflict-asked-to-abstain = Asked to abstain
open-votes = { $count ->
    [one] Is this about the open vote?
   *[other] Which open votes is this about?
 }
    .hint = Your interest is declared on each vote that you choose.
open-votes-none = { $count ->
    [one] No, it’s about something else
   *[other] None of them
 }

## Spending

commits-money-label = Spending:
commits-money-label-plan = Not in the plan:
money-back-label = Spending queried:
money-said = { $who } says this involves spending: “{ $reason }” Its type is now { $class } instead of { $before }{ $cited }.
money-out-of-order = It did not meet the conditions for starting that type of decision, such as notice or a seconder.
carries-out-of-order = It can’t be carried, because it did not meet the conditions for starting this type of spending. Withdraw it, and propose it with its cost.
money-told = { $who } says { $decision } involves spending:
money-back = { $who } now says { $decision } involves no spending:
money-ruled = { $who } has ruled that { $decision } involves no spending:
money-told-plan = { $who } says { $decision } is not in the agreed plan:
money-back-plan = { $who } now says { $decision } is in the agreed plan:
money-ruled-plan = { $who } has ruled that { $decision } is in the agreed plan:
money-this = this
money-quoted = { $said } “{ $reason }”
money-unknown = The cost is not known.
money-at-most = Up to { $amount }.
money-told-passed = That is after the meeting on { $date }. If carried, it goes to the following meeting for ratification{ $cited }.
money-told-next = That meeting is on { $date }.
money-told-no-next = That meeting has not been called yet.
open-money-named = You mentioned “{ $named }”. Does this involve spending?
open-money-earlier = “{ $named }” came up earlier in this matter. Does this proposal involve spending?
open-money-said = A member said { $ref } involves spending. Does this too?
open-money-alone = Does this involve spending?
open-money-none = No spending
    .gloss = Everyone will see that you said so.
open-money-some = Yes, or not known yet
    .gloss = Enter the cost, or the most that it could be.
money-intro = Spending needs { $needs }{ $cited }.
money-intro-plan = Unplanned spending needs { $needs }{ $cited }.
money-reason = What spending does it involve?
    .hint = Everyone sees this, with your name. Votes already cast still count.
money-reason-plan = What is not in the plan?
    .hint = Everyone sees this, with your name. Votes already cast still count.
money-amount = Maximum cost in { $currency }
    .hint = Leave this blank if the cost is not known.
money-back-intro = You can’t query spending on this proposal again, but other members can.
money-rule-intro = { $who } says this involves spending:
money-back-reason = Why is there no spending?
    .hint = Everyone sees this. If another member then says there is spending, that is final.
money-done = Recorded. The channel and all voting members have been told.
    .away = Recorded. The committee and all voting members have been told.
committed-done = The amount is now in the financial log.

## Concerns, positions and views

concern-intro = A concern prevents consensus until you choose Agree. It is not a vote.
concern-intro-noted = A concern is noted, but only a block prevents consensus.
concern-words = What is your concern?
    .hint = All members can read this.
block-intro = A block prevents consensus until you choose Agree. It is not a vote.
block-words = Why are you blocking it?
    .hint = All members can read this.
concern-done = Response recorded. Members can read it in Details.
agree-done = You agreed to { $ref }. This is not a vote.
moved-on-done = Voting on { $ref } is open. Members are being asked to vote.
against-intro = A vote against needs a reason{ $cited }.
against-reason = Why are you against it?
    .hint = Your reason is shown wherever your vote is.
position-intro = This doesn’t count as a vote or towards the quorum{ $cited }.
position-choice = Your organisation’s position
position-words = Comments
    .hint = All members can read your position and comments.
position-done = Position recorded. Members can read it in Details.
position-ahead = No vote is open yet. To give your position for a meeting that you’ll miss, choose “I’m away” and send your views.
lacking-done = Recorded: you need authority before you can agree to { $ref }.
authority-given-done = Authority confirmed. You can now vote on { $ref }.
approval-done = Recorded: your organisation must still approve { $ref }.
confirm-result-intro = Confirm that the vote was in order{ $cited }. This can’t be undone.
confirm-result-note = Note
    .hint = All members can read this. It doesn’t change the result.

## Votes recorded by the secretary

record-intro = The channel is told, and the member gets a receipt to check.
    .away = The committee is told, and the member gets a receipt to check.
record-choice = How did they vote?
record-received = How did it reach you?
record-evidence = Evidence
    .hint = Who took the call and when, or where the message is kept. Only you and the member see this.
record-reason = Reason for voting against
    .hint = Needed only for a vote against. It is shown wherever the vote is.
record-nobody = Everyone has voted, so there is no vote to record.
received-phone = by phone
received-e-mail = by email
received-letter = by letter
vote-recorded-done = Vote recorded. The member has a receipt, and the channel has been told.
    .away = Vote recorded. The member has a receipt, and the committee has been told.
vote-recorded = { $who } recorded a vote from { $seat }, received { $received }.
recorded-receipt = { $who } recorded your vote as { $choice } ({ $received }).
recorded-receipt-notified = Check the vote { $who } recorded for you
object-intro = The vote recorded for you will no longer count.
objected-done = Objection recorded. The secretary and the channel have been told.
    .away = Objection recorded. The secretary and the committee have been told.
recorded-objected = You said the vote recorded for you is incorrect.
recorded-objected-void = That vote no longer counts.
recorded-objected-late = Voting had closed. The result is now: { $status }
recorded-stands-again = You withdrew your objection. The recorded vote counts as yours.
vote-objected = { $who } says the vote recorded for them is incorrect.

## Deputies and proxies on one vote

cover-deputy-declined = { $who } can’t vote on your behalf.
cover-proxy-declined = { $who } can’t hold your proxy.
cover-vote-or-ask = Vote yourself, or ask someone else.
cover-ask-another = You can ask someone else.
request-member-barred = The member has an interest. If you share it, choose Declare an interest instead of voting.

## After the close

withdrawn = Proposal withdrawn. No votes count.
withdrawn-by = { $who } has withdrawn this proposal.
withdrawn-votes = No votes count.
amended = { $who } has amended this proposal. It restarts as { $ref }.
amended-lapses = Earlier votes no longer count. If you named a deputy or proxy for it, ask them again.
result-withdrawn = Withdrawn
card-casting = { $who } gave the casting vote on { $date }: { $choice }.
card-casting-declined = { $who } did not use the casting vote, on { $date }.
card-confirmed = { $who } confirmed on { $date } that the vote was in order.
card-confirmed-noting = { $who } confirmed on { $date } that the vote was in order, and noted: “{ $noted }”
card-to-confirm = The vote is yet to be confirmed as in order{ $cited }.
card-signed = Signed by { $who } on { $date }.
card-not-signed = { $who } declined to sign on { $date }.
card-vetoed = Vetoed by { $who } on { $date }.
card-unopposed = No one vetoed it in time.
card-ratified = Ratified on { $date }.
card-not-ratified = Not ratified on { $date }.
above-has-it = Referred to the parent committee to decide.
above-to-send = The parent committee decides instead. The secretary refers it with /quorate report.
    .away = The parent committee decides instead. The secretary refers it.
nobody-signs = No one in post can sign this. { $count ->
    [0] { $body } needs to name a signatory.
   *[other] { $who } can name a signatory for { $body }.
 } Do not act or spend until it is signed.
item-being-recorded = Votes from the meeting are being recorded for { $decision }.
item-vote-open = A vote is open on { $decision }: { $voted ->
    [one] one vote so far.
   *[other] { $voted } votes so far.
 }
item-decided = { $decision }: { $result } ({ $how }).
item-agreed = agreed by consensus
item-voted = by a vote
item-uncounted = agreed without a count

## Disputed results

result-in-dispute = Disputed (announced as “{ $result }”)
result-in-dispute-unconfirmed = Disputed, and to be confirmed
result-overtaken = Reopened (announced as “{ $result }”)
votes-objected = { $count ->
    [one] { $seats } says the vote recorded for them is incorrect.
   *[other] { $seats } say the votes recorded for them are incorrect.
 }
votes-objected-stands = { $count ->
    [one] The result is the same without that vote, so it stands.
   *[other] The result is the same without those votes, so it stands.
 }
votes-objected-disputed = { $count ->
    [one] The result could depend on that vote, so it is disputed.
   *[other] The result could depend on those votes, so it is disputed.
 } Do not act on it, sign it or ratify it.
counts-corrected = { $count ->
    [one] { $seats } is now recorded as absent from the meeting.
   *[other] { $seats } are now recorded as absent from the meeting.
 }
counts-denied = { $count ->
    [one] { $seats } says the meeting’s record of them is incorrect.
   *[other] { $seats } say the meeting’s record of them is incorrect.
 }
counts-denied-stands = The result is the same without them, so it stands.
counts-denied-disputed = The result would differ without them, so it is disputed. Do not act on it, sign it or ratify it.
ratification-fallen = Without them that meeting could not have ratified this, so it goes to the next meeting.
refusal-disputed = The refusal to ratify could depend on that, so it is disputed. It applies until that is settled.
dispute-ends = { $count ->
    [one] The dispute ends if the objection is withdrawn or a new vote is held.
   *[other] The dispute ends if enough objections are withdrawn or a new vote is held.
 }
dispute-ends-meeting = { $count ->
    [one] The dispute ends if the objection is withdrawn, ratification is refused or a new vote is held.
   *[other] The dispute ends if enough objections are withdrawn, ratification is refused or a new vote is held.
 }
dispute-again = Reopened as { $ref }.
overtaken-by = This decision has been replaced by { $ref }.
result-replaced-by = Replaced by { $ref }
there-on-word = { $there } recorded as present. { $count } of them did not vote and { $count ->
    [one] was
   *[other] were
 } marked present by someone else.
there-how-to-object = If this is incorrect, type /quorate object { $ref }
    .away = If this is incorrect, tell the secretary, quoting { $ref }.
agreed-on-word = { $who } recorded that everyone agreed. { $noted ->
    [0] All { $there } members counted had confirmed their own attendance.
    [one] 1 of the { $there } members counted was marked present by someone else.
   *[other] { $noted } of the { $there } members counted were marked present by someone else.
 }
agreed-how-to-object = If you did not agree, type /quorate object { $ref }
    .away = If you did not agree, tell the secretary, quoting { $ref }.

## Your votes

votes-empty = You haven’t voted on anything yet.
votes-as-deputy = { $choice }, on behalf of { $seat }
votes-by-proxy = { $choice }, by proxy through { $who }
votes-ended-superseded = Replaced by a later vote.
votes-ended-recused = Does not count, because of an interest.
votes-ended-member-restored = Does not count: the member’s own vote counts instead.
votes-ended-withdrawn = The proposal was withdrawn.
votes-ended-departed = Set aside, because of a departure that was entered late.
votes-ended-not-sent = Does not count: the member says they did not send you.
votes-ended-named-came = Does not count: the member’s named deputy votes instead.
votes-ended-objected = Does not count: you said it is incorrect.
votes-ended-offered = Counts only once the proxy is accepted.
votes-ended-declined = Does not count: the proxy was declined.
votes-ended-other = No longer counts.
votes-recorded = Recorded by the secretary ({ $received }).
votes-more = Only your latest votes are shown.

## Practice vote

practice-title = Practice vote
practice-question = Tea and biscuits to be served at the next meeting.
practice-deadline = Try voting by { $moment }
practice-count = { $count ->
    [0] No one has tried it yet
    [one] 1 person has tried it
   *[other] { $count } people have tried it
 }
practice-intro = Started by { $who }
practice-unrecorded = Nothing is recorded
button-practice-end = End practice
practice-over = Practice vote ended
practice-receipt-notified = Practice vote received. Nothing is recorded.
practice-receipt-counts = In a real vote, a message like this is your receipt.
practice-receipt-none = In a real vote, only voting members and their deputies can vote.
practice-took-part = { $count ->
    [0] No one took part.
   *[other] { $count } took part: { $names }.
 }
practice-real = In a real vote: { $result }
practice-next = To start a real vote, type /quorate new.
    .away = To start a real vote, press New decision on Home.

## The demo

welcome = Welcome to { $body }. Quorate runs its votes, meetings and minutes by its terms of reference.

## Fields of a proposal

consult-label = Who was consulted, and what did they say?
consult-hint = You must first consult: { $whom }.
consult-hint-some = Some types of decision need you to consult first: { $whom }.
open-consulted = Who was consulted under “{ $title }”?
open-consulted-hint = Needed for commissioning decisions{ $cited }. To read the guidance, type /quorate clauses.
    .away = Needed for commissioning decisions{ $cited }. To read the guidance, open Terms of reference.
open-title-cy = Title in Welsh
open-title-en = Title in English
open-text-cy = Proposal in Welsh
    .hint = Shown to Welsh readers. If blank, everyone sees the proposal above.
open-text-en = Proposal in English
    .hint = Shown to English readers. If blank, everyone sees the proposal above.

## Names and lists

named-money = “{ $title }” ({ $amount })
names-and-more = { $names } and { $count } others
