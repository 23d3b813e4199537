### Tasks, digests, calendars and reports to the parent committee.

## The names of tasks. What a task is about goes on the next line, so most names leave it out.

duty-own = { $title }
duty-action = { $title }
duty-action-earlier = { $title } (imported)
duty-vote = Vote
duty-consent = Respond
duty-vote-proxy = Cast a proxy vote
duty-move-to-vote = Move to a vote
duty-proposal = Review a proposed vote
duty-rule-on-conflict = Rule on an interest
duty-rule-on-conflict-of = Rule on { $who }’s interest
duty-rule-on-item = Rule on an interest for { $date }
duty-same-matter = Say if two proposals are the same
duty-answer-nomination = Answer a request to deputise
duty-answer-mandate = Answer a request to deputise
duty-answer-proxy = Answer a request to hold a proxy
duty-answer-mandate-proxy = Answer a request to hold a proxy
duty-signature = Sign a decision
duty-signatory = Appoint a signatory
duty-signature-declined = Follow up a declined signature
duty-casting-vote = Decide on your casting vote
duty-result-confirmation = Confirm the result
duty-presence = Confirm whether you were present
duty-ratification = For ratification on { $date }
duty-ratifying-meeting = Call a meeting to ratify
duty-committed = Record what was already committed
duty-approval = Get your organisation’s approval
duty-disputed-result = Settle a disputed result
duty-disputed-motion = Settle a disputed result by { $date }
duty-dispute-notice = Give notice of a dispute
duty-dispute-end = Record the end of the dispute
duty-agenda-items = Submit any agenda items for { $date }
duty-items-asked = Suggest agenda items for { $date }
duty-agenda = Agree the agenda for { $date }
duty-papers = Send papers for { $date }
duty-declarations = Declare any interests for { $date }
duty-apologies-cover = Arrange cover for { $date }
duty-chair-cover = Find someone to chair on { $date }
duty-stand-down = Decide whether to cancel the { $date } meeting
duty-begin = Run the { $date } meeting
duty-run = Finish the { $date } meeting
duty-held = Did the meeting on { $date } go ahead?
duty-financial-log = Complete the financial log for { $date }
duty-confirm-alternate = Confirm who deputised for you on { $date }
duty-minutes = Send the draft minutes of { $date }
duty-write-up-item = Write up { $date } confidential items and spending
duty-accuracy = Check the draft minutes of { $date }
duty-minutes-approval = Approve the minutes of { $date } at the meeting
duty-minutes-approval-earlier = Approve the earlier minutes of { $date } at the meeting
duty-minutes-copies = Send copies of the { $date } minutes
duty-minutes-release-site = Release the { $date } minutes, so that they appear on the public site
duty-minutes-release = Release the { $date } minutes to members
duty-meeting-gap = Call the next meeting
duty-business-meeting = Call a meeting, to be held by { $date }, to agree this
duty-business-meeting-several = Call a meeting, to be held by { $date }, to agree this and other business
duty-send-agreed = Send what the meeting agreed
duty-no-meeting = Call a meeting: none held for 3 months
duty-meeting-request = Answer a request for a meeting
duty-asked-meeting = Call the meeting that members requested
duty-own-meeting = Call the meeting that you requested
duty-first-declaration = First declaration of interests
duty-declarations-refresh = Annual declaration of interests
duty-membership-confirmation = Confirm your membership
duty-alternate = Name { A($alternate) }
duty-vacancy = Fill a vacancy
duty-missed-meetings = Follow up repeated absence
duty-member-absent = Follow up a member’s repeated absence
duty-member-taken-up = Put a member’s absence on the agenda
duty-sub-group-end = End or extend a sub-group
duty-check-address = Confirm an email address
duty-agree-deputy = Agree to a deputy for the absent { CAP($chair) }
duty-second-person = Approve a change of membership
duty-activate = Approve the new rules
duty-activate-new = Approve a new committee
duty-go-on-setting-up = Finish setting up a committee
duty-go-on-changing = Finish changing the rules
duty-terms-review = Review the terms of reference
duty-membership-review = Review the membership
duty-chair-rotation = Choose or reappoint the { $chair }
duty-spending-plan = Produce the annual spending plan
duty-risk-assessment = Agree the annual risk assessment
duty-payment-protocol = Agree the annual payment protocol
duty-schedules-review = Review the schedules
duty-business-plan = Agree the annual business plan
duty-pooled-fund-report = Send the monthly pooled fund report
duty-budget-setting = Set the budget
duty-budget-plan = Circulate the budget plan
duty-budget-sign-off = Sign off the budget

## Rows

task-papers = Send { $committee } papers
task-agenda = Agree the { $committee } agenda
task-activate-new = Approve the rules for { $committee }
task-go-on-setting-up = Finish setting up { $committee }
task-go-on-changing = Finish changing the rules for { $committee }
task-due = Due { $deadline }
task-due-vote = Voting closes { $deadline }
task-due-consent = Respond by { $deadline }
task-vote-now = Vote now
task-overdue = { $count ->
    [one] Overdue since { $day }
   *[other] { $count } overdue since { $day }
  }
task-was-due-on = { $title }, due { $day }
task-signature-of = { $who }: signature
task-people-more = { $count } more
task-ruling-open = Affects the open vote
task-ruling-closed = The result depends on your ruling

## One task

title-task = Your task
task-finished = There’s nothing more for you to do on this task.
duty-hint-activate = The rules are in your messages from Quorate.
duty-hint-vote-again = How a member was counted is in dispute. A new vote settles this, at or between meetings.
duty-hint-agenda-bring = How a member was counted is in dispute. Putting the motion again at a meeting settles this.
duty-hint-second = The change is in your messages from Quorate.
title-task-reminder = Reminder
task-reminder-from = { $who } sent this reminder.
task-reminded = Reminder sent to { $who }. No one gets more than one a day for this task.
task-not-reminded = The reminder was not sent. The task is no longer overdue, or you no longer run this committee.

## Buttons

button-task-vote = Vote
button-task-respond = Respond
button-task-review = Review
button-read-confidential = Read in confidence
button-task-rule = Give ruling
button-task-declare = Declare
button-task-sign = Sign
button-task-appoint = Appoint
button-task-remind = Remind
button-done = Mark as done
button-alternate-sent = Sent as my deputy
button-alternate-attends = Sent, but not to vote
button-alternate-not-sent = Not sent by me
button-copy-minutes = Send copies
button-release-minutes = Release to members
button-report = Send report
button-dates = Suggest dates
button-held = Record meeting
button-confirm-membership = Give another answer
button-agree-stand-down = Agree to cancel
button-send-minutes = Send as it is
button-approve-minutes = Approve minutes
button-handover-agree = Agree
button-handover-decline = Decline
button-group-change = Edit
button-group-end = End sub-group

## Digests

digest-lead = { $count ->
    [one] 1 thing to do
   *[other] { $count } things to do
  }
digest-week = Your week: { $first } to { $last }
digest-later = Later tasks are on your Home tab.
    .away = Later tasks are on your page.
digest-more = { $count } more on your Home tab.
    .away = { $count } more on your page.
digest-repeated = Repeated in a later message
digest-became-done = Done
digest-became-closed = Closed
digest-became-missed = Closed, not done
digest-became-meeting-passed = Meeting has passed
digest-became-not-needed = No longer needed
digest-became-not-ratified = Not ratified
digest-became-with-others = Now with someone else

## The list of tasks

duties-mine = Your tasks
duties-others = Other tasks: { $committee }
duties-more = { $count } more, due later.
duties-none = You have nothing due in the next month.
duties-cut = For the rest, type /quorate todo in a committee’s channel.
    .away = There are more tasks than this page can show.

## Mark as done

title-duty-done = Mark as done
duty-none-to-say = You have no task to mark as done.
duty-which = Task
duty-which-all = All { $count }: { $task }
duty-note = Note or link
    .hint = The committee’s officers can read this, and members may be sent it. If the task isn’t needed, say why.
duty-recorded-dropped = Marked as no longer needed.
duty-marked = Marked as done by { $who }
duty-dropped = Marked as no longer needed by { $who }
duty-said-count = { $count } overdue tasks
button-duty-undo = Reopen task
task-waits = { $who } is away, and no one else can do this task.
duty-undone = Task reopened. It’s still to do.

## Calendar

calendar-empty = Nothing is planned yet.
calendar-nobody = You’re not on a committee yet, so you have no calendar.
calendar-line = { $when }: { $said }
calendar-more = The calendar link has { $count } more.
calendar-at = { $said }, { $place }
calendar-lasts = { $said } ({ $length })
calendar-given = { $said } (notice given on { $day })
calendar-off = Cancelled: { $said }
calendar-withdrawn = Withdrawn: { $said }
calendar-notice = Last day to give notice: { $kind } on { $held }
calendar-around-agenda-items = Agenda items due for { $held }
calendar-around-papers = Agenda and papers due for { $held }
calendar-around-minutes = Draft minutes of { $held } due
calendar-deadline = Voting closes: { $title } ({ $ref })
calendar-duty = To do: { $duty }

## Calendar links

title-feed = Calendar link
feed-mine = All your committees
feed-all = My committees (Quorate)
feed-summary = { $body }: { $said }
feed-intro = Get a private link to see these dates in your calendar app.
feed-no-site = Calendar links aren’t available yet. Ask your Quorate administrator to set { $setting }.
feed-how = In your calendar app, choose Subscribe or Add by URL, and paste this link.
feed-secret = This link is shown only once. Anyone who has it can read your calendar, but not your votes.
feed-made-twice = This link was already created. If you didn’t copy it, choose Replace link.
feed-stopped = The link is turned off. Calendars that used it will stop updating.
feed-stopped-already = There was no link to turn off.
feed-again-title = Replace this link?
feed-again-question = Your current link will stop working at once.
feed-lasts = No end time is set, so this shows as 1 hour.
feed-clause = Clause { $clause } of the terms of reference.
button-feed-make = Get calendar link
button-feed-again = Replace link
button-feed-stop = Turn off link

## Reports to the parent committee

budget-sum = { $budget }: { $sign ->
    [over] { $over } over its budget of { $amount }
   *[left] { $left } left of { $amount }
}
report-intro = To: { $to }
report-intro-outside = { $to } isn’t in this workspace. You’ll get the text to send yourself.
report-no-parent = No parent committee is set. A committee’s Chair or secretary can add one under Admin, Reports.
report-duty = Which task does this complete?
report-no-duty = None
report-title = Title
    .hint = This appears on the parent committee’s agenda.
report-words = Text or link
    .hint = Recent decisions and budgets are added for you, unless you ask for approval.
report-attention = Points for attention
report-concern = Concerns about spending or progress
    .hint = Include what is being done about them.
report-asks = Purpose
report-asks-approve = For approval
report-asks-note = For noting
report-asks-nothing = For information, not for the agenda
report-went = Sent to { $to }.
report-on-agenda = It’s on the agenda for { $date }.
report-on-next = It will be on the next meeting’s agenda.
report-by-hand = Recorded, but not sent. Send this text to { $who }.
report-came-approve = For approval, from { $committee }
report-came-note = For noting, from { $committee }
report-came-nothing = For information, from { $committee }
report-became-approved = Carried by { $by } on { $date }
report-became-not-approved = Not carried by { $by } on { $date }
report-became-noted = Noted by { $by } on { $date }
report-became-discussed = Discussed by { $by } on { $date }, with no decision
report-became-reviewed = Reviewed by { $by } on { $date }
report-label-decided = Motion
report-label-note = From the minutes

## Chair’s action that is not signed

unsigned-yet = Your chair’s action is not signed yet.
unsigned-asked = Asked so far: { $who }.
unsigned-signed = { $who } has signed.
unsigned-over = This no longer needs a signature.

## The day before a meeting

tomorrow-headline = Meeting reminder
headline-quorum-at-risk = Quorum at risk
headline-quorum-update = Quorum update
tomorrow-agenda = On the agenda

## Notifications

notices-now = This is your current setting.
notices-recorded = Saved. This is now your setting.
notices-all = Everything
notices-owed = Requests only
notices-digest = Morning digest
notices-all-means = Requests, results and committee news.
notices-owed-means = Votes, signatures and notices. Results stay in the channel.
    .away = Votes, signatures and notices. Results are in the Decision log.
notices-digest-means = Requests wait until 8am. Notices and anything urgent still come at once.
button-notices-choose = Choose

## Problems in a file of terms of reference

problem-who-asks = must be “for” (those who ask and have a vote) or “present” (all who ask)
problem-only-remote = is allowed only under channels.remote
problem-only-urgent = is allowed only under channels.urgent
