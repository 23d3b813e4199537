### The Home tab, and the Admin and Settings pages.

## Sections

home-to-do = To do ({ $count })
home-to-do-none = To do
home-up-to-date = You’re up to date.
home-overdue = Overdue from others
home-open = Open votes
home-coming = Coming up
home-none = You’re not on a committee yet
home-none-intro = Quorate runs committee votes, meetings and minutes. To join a committee, ask its secretary to add you.
    .away = If you’re a guest at a meeting, open the link in your invitation. To join a committee, ask its secretary to add you.

## Open votes and meetings

home-voted = { $voted } of { $total } { $voted ->
    [one] has
   *[other] have
  } voted
home-voted-with-you = { $voted } of { $total } { $voted ->
    [one] has
   *[other] have
  } voted, including you
home-responded = { $voted } of { $total } { $voted ->
    [one] has
   *[other] have
  } responded
home-meeting = { $committee } meeting
home-apologies = { $count ->
    [one] 1 apology
   *[other] { $count } apologies
  }
home-to-ratify = { $count ->
    [one] 1 decision to ratify
   *[other] { $count } decisions to ratify
  }
home-present = You’re marked as present

## Your committees, and a committee’s page

home-committees = Your committees
title-committee = Committee
committee-not-yours = You’re not on this committee. To join it, ask its secretary to add you.
committee-next-meeting = Next meeting { $moment }
committee-no-meeting = No meeting booked
committee-year = The year ahead
committee-year-needed = A meeting is needed by { $day }
committee-year-expected = Expected by { $day }, not yet booked
committee-year-due = Due { $day }
committee-year-late = ⚠️ Due { $day }, before this meeting
committee-year-review = { $committee }: review of its terms of reference
committee-year-moved = Moved to the earlier meeting. To undo this, remove it from that agenda.
committee-year-moved-late = Moved to the earlier meeting as a late item, which needs agreement.
button-bring-forward = Move to { $day }
committee-no-minutes = { $count ->
    [one] No minutes for { $day }
   *[other] No minutes for { $count } meetings
  }
committee-running = Meeting in progress: { $moment }
committee-unsent-minutes = { $count ->
    [one] Minutes not sent for { $day }
   *[other] Minutes not sent for { $count } meetings
  }
committee-declined = { $count ->
    [one] 1 signature declined
   *[other] { $count } signatures declined
  }
committee-unconfirmed = { $count ->
    [one] 1 result to confirm
   *[other] { $count } results to confirm
  }
committee-disputed = { $count ->
    [one] 1 result disputed
   *[other] { $count } results disputed
 }
committee-unapproved = { $count ->
    [one] 1 decision awaiting approval
   *[other] { $count } decisions awaiting approval
 }
committee-overspent = { $budget }: { $amount } over budget
committee-signatures = { $count ->
    [one] 1 signature overdue
   *[other] { $count } signatures overdue
  }
committee-ratifications = { $count ->
    [one] 1 ratification overdue
   *[other] { $count } ratifications overdue
  }
committee-reviews = Terms of reference review overdue
committee-vacancies = { $count ->
    [one] 1 vacancy
   *[other] { $count } vacancies
  }
committee-tasks = { $count ->
    [one] 1 task overdue
   *[other] { $count } tasks overdue
  }
committee-other-tasks = { $count ->
    [one] 1 other task overdue
   *[other] { $count } other tasks overdue
  }
committee-open = { $count ->
    [one] 1 open vote
   *[other] { $count } open votes
  }
committee-unsigned = { $count ->
    [one] 1 decision unsigned
   *[other] { $count } decisions unsigned
  }
button-committee-decisions = Decisions
button-committee-meetings = Meetings
button-committee-members = Members
button-committee-duties = Tasks
button-committee-rules = Terms of reference
button-committee-budgets = Budgets
button-committee-documents = Download
button-committee-actions = { go-actions }
button-committee-interests = { title-page-interests }
button-committee-attendance = { go-attendance }
button-committee-risks = { go-risks }
button-committee-groups = { go-groups }
button-committee-back = Back

## Roles

home-member = member
home-secretary = Secretary: { $committees }
home-secretary-of-all = Secretary of all your committees
home-cover = Your cover
home-covered = { $who } is covering for you
home-covered-until = { $who } is covering for you until { $day }
home-away = You’re recorded as away
home-away-until = You’re recorded as away until { $day }
home-deputy-named = Named { $alternate } for { $who }
home-deputy-from = { CAP($alternate) } for { $who } from { $day }
home-deputy-until = { CAP($alternate) } for { $who } until { $day }
home-deputy-on = { CAP($alternate) } for { $who } at the meeting on { $day }

## Buttons

button-home-show-all = Show all { $count }
button-home-search = Search all decisions
button-home-register = Register an interest
button-home-admin = Admin
button-home-open = Open

## Places to go. Each key ends with the command that opens the same page.

go-decisions = Decision log
go-meetings = Meetings and minutes
go-interests = Register of interests
go-file = Download a document
go-settings = Settings / Gosodiadau
go-notify = Notifications
go-calendar = Calendar
go-acting = Deputies and proxies
go-votes = Your votes
go-report = Send a report
go-attendance = Attendance
go-risks = Risks
go-duties = Tasks
go-actions = Actions
title-page-actions = Actions
go-groups = Sub-groups
go-parent = Parent committee
go-publish = Publish online
go-letterhead = Letterhead
go-earlier = Import past records
go-erase = Erase text

## Admin

home-admin-members = Members and officers
home-admin-terms = Terms of reference
home-admin-budgets = Budgets
home-admin-reports = Reports
home-admin-publishing = Publishing
home-admin-import = Import and erase
    .away = Erase
home-admin-officers-only = Admin is for a committee’s Chair and secretary.

## Page titles

title-settings = Settings
title-page-acting = Deputies
title-page-budgets = Budgets
title-page-calendar = Calendar
title-page-dates = Suggested dates
title-page-decisions = Decision log
title-page-duties = Tasks
title-page-help = Help
title-page-interests = Interests
title-page-meetings = Meetings
title-page-members = Members
title-page-votes = Your votes
