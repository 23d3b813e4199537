### Starting a decision: the chooser, the vote form, chair's action, and members' proposals and requests.

## The "New decision" chooser

new-vote = Vote between meetings
    .how = Members vote in Slack.
    .ratified = The next meeting ratifies it.
    .proposed = The { CAP($chair) } decides whether to start the vote.
    .how-away = Members vote online.
new-urgent = Urgent vote
    .period = Can close in { $period }, the shortest time allowed.
    .from = Can close from { $moment }.
    .ratified = Also needs ratifying.
button-urgent-vote = Urgent vote instead
new-action-signed = Spending needs a signatory.
new-meeting = { $count ->
        [one] Needs { $period }’s notice.
       *[other] Needs { $period }’ notice.
     }
    .no-notice = No minimum notice.
    .earliest = Earliest date: { $day }.
    .callers = { $who } can call one.
    .vacant = The roles that can call one are vacant.
button-set-date = Set date
new-period-calendar = { $count ->
    [one] 1 day
   *[other] { $count } days
 }
new-period-clear = { $count ->
    [one] 1 clear day
   *[other] { $count } clear days
 }
new-period-clear-working = { $count ->
    [one] 1 clear working day
   *[other] { $count } clear working days
 }
new-period-working = { $count ->
    [one] 1 working day
   *[other] { $count } working days
 }
new-chair-away = The { CAP($chair) } is away
new-wait = If it can wait, take it to the meeting on { $day }.
    .button = Add item
    .accessible = Add item to the agenda
new-meetings-only = Your terms of reference allow decisions only at meetings.
    .default = By default, decisions are made only at meetings. No clause provides for others.
new-no-votes = Your terms of reference don’t allow votes between meetings.
title-nothing-to-open = New decision

## The vote form

title-opening = Start a vote
submit-opening = Start vote
title-again = Start a new vote
title-mistake = Correct a mistake
submit-mistake = Save
title-amend = Amend proposal
submit-amend = Restart vote
amend-intro = Voting starts again on the amended proposal. Declared interests and rulings still apply.
open-body = Committee
open-title = Title
    .hint = Keep it short, and don’t name anyone.
open-proposal = Proposal
    .hint = Members vote on this exact text.
open-amount = Cost in { $currency }
    .hint = Include any { $currency_code ->
        [GBP] VAT
       *[other] tax
    } you can’t reclaim. Leave blank only if there’s no spending.
    .needed = For example, 12,500 or 1,234.50. Include any { $currency_code ->
        [GBP] VAT
       *[other] tax
    } you can’t reclaim.
open-class = Type of decision
    .special = If it has its own type, choose that, even if it has a cost.
    .hint = If it could cost money, choose a spending type.
    .by-cost = If you leave this blank, the cost decides the type.
open-class-clause = Your terms of reference say: “{ $said }”
open-plan_line = Line of the agreed plan
    .hint = Copy it from the plan, with its number.
open-reason = Why can’t this wait for a meeting?
    .hint = Members can read this.
open-date = Closes
open-earliest = Earliest: { $moment }
    .with-time = Voting closes at { $time }. Earliest: { $moment }
open-time = Closing time
open-papers = Links to papers
    .hint = One per line.
open-more = More options
    .accessible = More options, such as keeping it confidential
open-confidential = Reason for confidentiality
    .hint = If you give a reason, only members see the details. Everyone can see the reason.
open-falls-under = Plan line or instruction that covers the spending
decision-opened-done = Vote started. It will appear in the committee’s channel.
    .away = Vote started. The members are being told.
petition-vote-done = Proposal posted. The vote starts once enough members support it.
corrected-done = Corrected. { $ref } replaces { $was }.
decision-withdrawn-done = Proposal withdrawn. Your reason is posted in the channel.
    .away = Proposal withdrawn. The committee can see your reason.
disclosed-done = This is no longer confidential. Everyone in the channel can read it.
    .away = This is no longer confidential. Everyone who follows the committee can read it.

## Chair's action

title-urgent = Chair’s action
submit-urgent = Take action
urgent-intro = You decide now and members are told.
    .special = These need a vote instead: { $types }
urgent-text = Decision
urgent-reason = Why can’t this wait for a meeting or a vote?
    .hint = Members can read this.
urgent-decided-done = Decision recorded. Members have been told, with your reason.
urgent-proposed = ⏳ Chair’s action proposed
urgent-fallen = ❌ Chair’s action not taken
urgent-by = By { $who }
urgent-why = Why it couldn’t wait:
urgent-while = At the time, members were still voting on the same business ({ $ref }).
urgent-before = Earlier result on the same business: { $result } ({ $ref }).

## Earlier business

same-matter-earlier = Earlier business:
same-matter-decision = { $title } ({ $ref })
same-matter-item = { $title } (agenda of { $date })
same-matter-question = Is this the same matter?
same-matter-yes = Yes, it’s the same matter
    .gloss = Its declared interests and rulings apply.
    .due-back = It continues that unfinished business, with any rulings.
same-matter-no = No, it’s a different matter
    .gloss = Your answer is recorded and shown to the person who rules.
same-matter-held-done = This is not decided yet. { $who } must first confirm that it’s a different matter from any in which you have an interest. You’ll get a message with the answer.
same-matter-reviewed-same = { $who } says it’s the same matter.
same-matter-withdrawn = This question needs no answer, because the entry was removed.
same-matter-reviewed-different = { $who } confirmed that it’s a different matter.
same-matter-denied = { $who } says this is a different matter from one in which they have a conflict: { $earlier }.
same-matter-conflict = { $who } has a conflict in an earlier matter: { $earlier }.

## Budgets

open-budget-none = None of these
budget-choice = { $budget } ({ $sign ->
    [over] { $over } over budget
   *[left] { $left } left
})
budget-left = { $budget }: { $left } left.
budget-overspent = { $budget }: over budget by { $over }.
budget-below = minus { $amount }
open-project = How will the project be evaluated, and who manages its money?
card-budget = Budget: { $budget }, which had { $left } left.
card-budget-over = Budget: { $budget }, which had { $left } left. This is { $over } over budget.
card-budget-overspent = Budget: { $budget }, which was already overspent. This takes it to { $over } over budget.
card-project = Project evaluation and management: { $project }
result-budget = { $budget }: { $left } left after this.
result-budget-over = { $budget }: { $over } over budget after this.
money-declined = The signatory declined to sign.
committed-replaced = This replaced { $ref }, which authorised more.
committed-known = Already committed: { $amount }.
committed-unknown = The amount already committed has not been recorded.

## Dates and times in forms

clock-which = The clocks go back that night. Which time do you mean?
clock-first = The first: { $time }, { $season }
clock-second = The second: { $time }, { $season }
clock-summer = summer time
clock-winter = winter time
bank-holiday = { $day } is a public holiday.
length-hours = { $count ->
    [one] 1 hour
   *[other] { $count } hours
 }
length-minutes = { $count ->
    [one] 1 minute
   *[other] { $count } minutes
 }
call-lasts = Length
    .hint = If you leave this blank, calendars show 1 hour.

## A member's proposal

title-propose = Propose a vote
submit-propose = Propose
title-propose-urgent = Propose urgent vote
submit-propose-urgent = { submit-propose }
proposed-done = Proposal sent. You’ll get a message with the answer.
proposal-sent = Proposal sent to { $who }. You’ll get a message with the answer.
proposal-waits = { $who } is away, and no one else can start this vote. Your proposal has been sent, but the answer may be delayed.
proposal-waits-for-all = Everyone who can start this vote is away: { $who }. Your proposal has been sent, but the answer may be delayed.
proposal-made = Will you start this vote?
    .footer = { $body } · Proposed by { $who }
    .urgent = Will you start this urgent vote?
proposal-amount = Cost: { $amount }
proposal-taken-up = { $by } started the vote ({ $ref }).
proposal-declined = { $by } declined to start a vote: { $reason }
    .no-reason = { $by } declined to start a vote.
title-proposal-decline = Decline proposal
submit-proposal-decline = Decline
proposal-reason = Reason
    .hint = The proposer will see this.
proposal-declined-done = Proposal declined. The proposer has been told why.
proposal-over = This proposal has already been answered, or you can no longer start votes.

## Requests that need other members' support

title-petition-ask = Request a meeting
submit-petition-ask = Request
petition-ask-intro = { $needed ->
    [0] A meeting must be called if enough members request it.
   *[other] A meeting must be called if { $needed } members, including you, request it.
 }
petition-ask-title = What is the meeting about?
    .to-chair = This goes to the { CAP($chair) }, who decides whether to call it.
    .to-callers = { $who } will decide whether to call it.
button-ask-callers = Ask them
meeting-request = { $kind ->
        [extraordinary] Will you call an extraordinary meeting?
        [additional] Will you call an additional meeting?
       *[other] Will you call a meeting?
     }
    .by = { $who } has asked for one:
    .vacant = No one can call a meeting
    .waits = The request will wait until the role is filled, unless you decline it.
    .called = { $who } called the meeting for { $moment }.
    .declined = { $who } declined to call a meeting.
    .moved = You no longer need to answer this request for a meeting.
title-request-decline = Decline request
submit-request-decline = Decline
request-decline-reason = Reason
    .hint = The member who asked will see this, as will anyone else who can call the meeting.
request-declined-done = Request declined. The member has been told.
meeting-requested-done = Your request for a meeting has been sent.
petition-ask-days = { $days ->
    [0] Once enough members support it, you can call the meeting yourselves.
    [one] If it isn’t called within 1 day, you can call it yourselves.
   *[other] If it isn’t called within { $days } days, you can call it yourselves.
 }
petition-meeting = { $who } has requested a meeting:
petition-stop = { $who } has asked to stop this vote:
petition-vote = { $who } has proposed a vote:
petition-so-far = { $needed ->
    [0] Needs more support.
   *[other] Has { $count } of the { $needed } members needed.
 }
petition-enough = Enough members support this.
petition-supporters = Supported by { $people }.
button-petition-join = Support request
button-petition-second = Second proposal
petition-stopped = The vote has stopped, and no votes count.
petition-to-meeting = The proposal goes to the meeting on { $moment }.
petition-no-meeting = No meeting has been called yet. Add the proposal to the next agenda.
petition-vote-opened = The vote has started ({ $ref }).
petition-vote-not-opened = The vote did not start, because something has changed. { $who } needs to propose it again.
petition-meeting-by = The meeting must be called by { $day }.
petition-meeting-until = If it isn’t called by { $day }, these members can call it.
petition-meeting-called = The meeting has been called for { $moment }.
petition-asked-done = Request posted in the channel, where other members can support it.
    .away = Request sent to the committee. Other members can support it.
petition-stop-done = Request posted in the channel. The vote stops if enough members support it.
    .away = Request sent to the committee. The vote stops if enough members support it.
petition-joined = Your support is recorded.
petition-over = This request has already been dealt with.

## Titles and submit buttons of other forms

title-receipt = Done
title-refusal = Not recorded
title-not-found = Not found
title-concern = Raise a concern
submit-concern = Send
title-against = Vote against
submit-against = Vote against
title-block = Block
submit-block = Block
title-position = Written position
submit-position = Send
title-record = Record a vote
submit-record = Record vote
title-object = This is incorrect
title-not-so = This is incorrect
submit-not-so = Send
title-confirm-result = Confirm result
submit-confirm-result = Confirm result
title-money = Report spending
submit-money = Confirm
title-money-plan = Not in the plan
submit-money-plan = Confirm
title-money-back = No spending
submit-money-back = Confirm
title-veto = Veto decision
submit-veto = Veto
title-decline = Decline to sign
submit-decline = Decline to sign
title-ratify-ratified = Ratified
title-ratify-refused = Not ratified
title-withdraw = Withdraw proposal
submit-withdraw = Withdraw
title-committed = Already committed
submit-committed = Record amount
title-abstain = Ask to abstain
submit-abstain = Send request
title-confidential = Confidential
title-call = Call a meeting
submit-call = Call meeting
title-move-meeting = Date or venue
title-stand-down = Cancel meeting
submit-stand-down = Cancel meeting
title-invite = Invite a guest
submit-invite = Invite
title-item = Add an agenda item
submit-item = Add item
title-paper = Add a paper
submit-paper = Add paper
title-attendance = Attendance
title-acting = Cover for a member
title-preside = Hand over the chair
submit-put = Put motion
title-settle = Finish this item
title-notes = Meeting notes
title-close-vote = Close vote
submit-close-vote = Close vote anyway
title-action = Add action
title-closing = Close meeting
submit-closing = Close meeting
title-correct = Request correction
submit-correct = Send
title-answer-correction = Answer a correction
submit-answer-correction = Send
title-copy-minutes = Forward the minutes
submit-copy-minutes = Mark as sent
title-copy-by-mail = Forward the minutes
submit-copy-by-mail = Confirm
title-file = Download
submit-file = Download
title-matter = Add risk or issue
submit-matter = Add
title-matter-close = Close risk or issue
submit-matter-close = Mark as closed
title-report = Send a report
submit-report = Send
title-group = Sub-group
title-guidance = Guidance
title-budget = Add a budget
title-budget-change = Change a budget
submit-earlier = Import
submit-erase = Erase permanently
