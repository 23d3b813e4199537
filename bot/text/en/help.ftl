### Help and commands.

help = To name a decision, add its reference: /quorate explain cluster-2026-1. Typing never casts a vote.
help-first = What do you want to do?
help-officers = For chairs and secretaries
typed-too-long = This part of your text did not fit:
typed-not-recorded = Nothing was recorded, because the extra words can’t be kept. To continue without them, use the button.
help-unknown = There’s no command called “{ $typed }”.
help-typed-vote = No vote was recorded. To vote, use the buttons on the proposal or on Home.
help-typed-command = Nothing has been done yet. To run this command, use the button.
button-help-all = All commands
button-open-home = Open Home
help-group-find = Look something up
help-group-vote = Take part
help-group-decide = Decisions
help-group-meet = Meetings
help-group-look-after = Admin
help-group-other = Settings
nothing-asked = No answer is needed on { $ref } at the moment. To see its status, type /quorate decisions.
    .away = No answer is needed on { $ref } at the moment.
own-word = { $alternate }
title-incident = Fault in Quorate
incident-recorded = Your change was recorded, but a fault in Quorate followed. If something is missing, give the secretary this number: { $number }.
incident = Nothing was recorded because of a fault in Quorate. Try again. If it keeps happening, give the secretary this number: { $number }.
title-out-of-date = Out of date
out-of-date-button = Nothing was recorded, because that button is out of date. Open Home to see what you can do now.
out-of-date-form = Nothing was saved, because this form is out of date. Copy anything you need, close it, and start again from Home.
window-late = The window took too long to open, and nothing was recorded. Try again.
window-late-recorded = Your change was recorded, but the next window took too long to open.
no-such-decision = There is no decision { $ref }.
replay-agrees = A recount from the record gives the same result.
replay-differs = A recount from the record does not match the announced result. Tell the secretary at once.
verified = { $bodies ->
    [one] 1 committee
   *[other] { $bodies } committees
 }, { $events ->
    [one] 1 event
   *[other] { $events } events
 }, { $decisions ->
    [one] 1 decision
   *[other] { $decisions } decisions
 } checked.

## What each command does

help-vote = See open votes
help-declare = Declare an interest
help-away = Send apologies, a deputy or a proxy
help-meetings = Dates, agendas and minutes
help-meeting = { help-meetings }
help-decisions = Search past decisions
help-todo = See your tasks
help-new = Start a vote or call a meeting
help-propose = Propose a decision
help-run = Run a meeting
help-admin = Members, rules and budgets
help-setup = Set up a committee
help-status = Turnout and quorum for the open vote
help-explain = How a decision was made
help-votes = Your past votes
help-members = Members and vacancies
help-attendance = Attendance over the last year
help-clauses = Read the terms of reference
help-acting = Deputies and proxies
help-interests = Register of interests
help-actions = Actions agreed at meetings
help-minutes = The latest minutes
help-file = Download a document
help-budgets = Budgets and balances
help-calendar = Your dates and calendar link
help-open = Start a vote
help-urgent = Take chair’s action or make an urgent decision
help-ratify = Record a ratification
help-withdraw = Withdraw a proposal
help-extend = Give a vote more time
help-again = Start a new vote on a failed proposal
help-practice = Try a practice vote
help-extraordinary = Call an extraordinary meeting
help-dates = Choose dates for the next meetings
help-agenda = See the next agenda and papers, or add an item
help-reschedule = Change the next meeting’s date or venue
help-invite = Invite a guest for one item
help-terms = Change the terms of reference
help-appoint = Appoint or remove a member
help-outside = Contacts outside Slack
help-letterhead = Use your own letterhead
help-earlier = Import earlier records
help-parent = Choose the parent committee
help-report = Report to the parent committee
help-risks = Risks and items for attention
help-groups = Sub-groups
help-record = Record a vote sent by phone or email
help-publish = Publish decisions on the web
help-erase = Erase text or a former member’s details
help-move = Move the committee to this channel
help-language = Choose English or Welsh
help-notify = Choose how many messages you get
