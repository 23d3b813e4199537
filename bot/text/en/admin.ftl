### Members, budgets and other administration.

## Members

members-title = Members of { $body }
members-none = You’re not on a committee yet. To see a committee’s members, type this command in its channel.
    .away = You’re not on a committee yet. To join one, ask its secretary.
members-vacancies = { $count ->
    [one] 1 vacancy
   *[other] { $count } vacancies
 }
members-alternates-missing = { $count ->
    [one] 1 member has no { $alternate }
   *[other] { $count } members have no { $alternate }
 }
members-chair-since = { CAP($chair) } in post since { $day }
members-terms-coming = New terms of reference from { $day }
members-held = { $title }: { $who }{ $since ->
    [none] { "" }
   *[other] , since { $since }
 }{ $until ->
    [none] { "" }
   *[other] , until { $until }
 }
members-vacant = { $title }: vacant
members-gone = { $who } (account closed)
members-coming = From { $day }: { $who }
members-alternates = { CAP($alternate) }: { $who }
members-no-alternate = No { $alternate }
members-chair = { CAP($chair) }
members-vice-chair = Vice-chair
members-alternate-chair = Alternate chair
members-no-vote = No vote
members-attending = In attendance
members-officers = Officers
members-outside = { $name } ({ $email }), not in Slack
office-capital = { CAP($office) }
button-read-terms = Terms of reference
button-came = Attendance
button-contact = Officers not in Slack
button-change-terms = Change rules
button-letterhead = Letterhead
button-evidence = Audit evidence
title-change-terms = Change rules

## Appointments

title-appoint = Appointments
appoint-body = Which committee?
appoint-nobody = Only a committee’s Chair, vice-chair or secretary can do this.
    .next = If all their accounts are closed, ask your Slack administrator to reactivate one. Its owner can then appoint successors.
appoint-what = What has changed?
appoint-what-takes = Someone is appointed
appoint-what-leaves = Someone is leaving
    .gloss = Votes cast up to their last day still count
appoint-place = Role
appoint-place-held = { $title } ({ $who })
appoint-place-vacant = { $title } (vacant)
appoint-place-attending = { $title }, in attendance
appoint-person = Person
    .hint = Choose who is appointed, or who is leaving a shared role.
appoint-since = From
    .hint = Leave blank if it applies now.
appoint-until = Last day
    .hint = They keep the role until this day ends. For someone leaving, this date is enough.
appoint-agreed = Who agreed it, and when?
    .hint = For example: meeting of 14 April, minute 7.
appointed-now = { $who } is in post from { $day }.
appointed-later = { $who } starts on { $day }.
appointment-ended-now = { $who } has left the role.
appointment-ended-later = { $who } leaves the role on { $day }.

## Appointments that need a second person

handover-ends = { $who } stops being { $place }.
handover-takes = { $who } becomes { $place } straight away.
handover-takes-from = { $who } becomes { $place } on { $day }.
handover-agreed-where = Agreed by: { $agreed }
handover-what = Nothing changes until a second person agrees.
handover-agreed = { $who } agreed, so the change has been made.
handover-declined = { $who } did not agree, so nothing has changed.
handover-moved = You no longer need to answer, because roles have changed.
handover-lapsed = You no longer need to answer. The person who asked has left their role.
handover-sent = Request sent to { $who }. Nothing changes until a second person agrees.
handover-sent-ends = Request sent to { $who }. { $leaving } would lose this role, so nothing changes until a second person agrees.

## Officers who are not in Slack

title-contact = Outside officers
contact-intro = { $body } · Officers outside Slack get no Slack messages.
contact-who = Officer
contact-new = Someone new
contact-what = What has changed?
contact-what-kept = Add or update their details
contact-what-leaves = They have left the role
contact-office = Role
    .hint = For an existing officer, leave blank anything that hasn’t changed.
contact-name = Name
contact-email = Email address
    .hint = Needed for someone new.
contact-called = { $name } ({ $email })
contact-named = Officer added. { $who }
contact-changed = Officer updated. { $who }
contact-ended = Officer removed. { $who }

## Attendance

title-came = Attendance
came-none = You’re not a member here, so you have no attendance record.
came-intro = { $body }: { $count ->
    [0] no meetings
    [one] 1 meeting
   *[other] { $count } meetings
 } since { $since }
came-who = { $title }, { $who }
came-line = Present: { $member } of { $of }
    .alternate = Covered: { $count }
    .apologies = Apologies: { $count }
    .neither = Absent: { $count }
came-own = Only officers can see everyone’s attendance.

## Budgets

budgets-title = { $body } budgets
budgets-none = No budgets yet. With a budget, each spending decision shows what is left.
budgets-nowhere = You’re not on a committee with budgets you can see.
budget-period = { $amount } from { $source }, { $begins } to { $ends }. Added by { $who }.
budget-more = Increased by { $amount } ({ $source }): { $name }. Added by { $who }.
budget-less = Reduced by { $amount } ({ $source }): { $name }. Added by { $who }.
budget-before = Decided before Quorate: { $amount }
budget-used-more = { $count ->
    [one] 1 earlier decision
   *[other] { $count } earlier decisions
 }
button-budget = Add budget
button-budget-change = Adjust budget
budget-intro = { $body } · The whole committee can see this budget.
budget-name = Name
    .hint = For example: Cluster budget 2026/27
budget-source = Funded by
budget-amount = Amount in { $currency }
budget-begins = First day
budget-ends = Last day
budget-which = Budget
budget-way = Adjustment
budget-way-more = Increase
budget-way-less = Reduction
budget-why = Reason
budget-entered = Budget saved. { $budget }: { $left } left.
budget-entered-over = Budget saved. { $budget }: over budget by { $over }.

## The committee’s channel

move-which = Add the committee’s short name after /quorate move: { $keys }.
move-purpose = Nothing was moved. This command moves a committee to the channel that you type it in.
move-a-meeting = To change a meeting’s date or venue, type /quorate reschedule.
move-unconfirmed = The committee was not moved. Slack didn’t confirm that this is a channel. Try again in its new channel.
move-not-here = A committee can’t move to a direct message. Type /quorate move in its new channel.
moved-done = { $body } now uses this channel. Its open votes will appear here.
channel-alert-lead = Quorate can’t post in the { $body } channel.
channel-alert-archived = The channel is archived. Restore it, then type /invite @Quorate there.
channel-alert-restored = The channel was restored without Quorate. Type /invite @Quorate there.
channel-alert-removed = Quorate was removed from the channel. Type /invite @Quorate there.
channel-alert-gone = The channel can’t be found.
channel-alert-barred = Ask your Slack admin to let Quorate post there.
channel-alert-move = Or invite Quorate to another channel, and type /quorate move { $key } there.
channel-alert-goes-on = Open votes continue. Members who haven’t voted are asked privately.
channel-alert-shared = The { $body } channel is now shared with another workspace.
    .effect = People there can read proposals and results, but only members can vote.
person-alert-seat = Role: { $seats }. Votes already cast still count.
person-alert-mend = Type /quorate appoint to record a replacement or a vacancy.
    .away = Record a replacement or a vacancy in the list of members.
recall-alert = Slack has not deleted a file about { $body } that was sent to { $who }. It may show something that is now confidential or erased.
    .mend = Ask your Slack administrator to remove it. If you ask Quorate’s administrator, quote { $number }.
exposed-alert = Slack would not edit or delete a message about { $body } that was sent to { $who }. It may show something that is now confidential or erased.
    .mend = Ask your Slack administrator to remove it, and any others there. If you ask Quorate’s administrator, quote { $number }.
message-alert-late = A message about { $body } has not reached { $who } after 15 minutes. The record is not affected, and Quorate is still trying.
message-alert-channel = the channel
message-alert-code = Slack’s reason: { $code }.

## Importing earlier records

title-earlier = Import records
earlier-intro = { $body } · Import decisions, minutes, actions, interests and budgets.
earlier-by-command = Quorate can’t read uploads here. Ask your Quorate administrator to import the workbook with quorate adopt.
earlier-file = Completed workbook (.xlsx)
    .hint = Type /quorate file earlier for the template. You’ll see a preview before anything is imported.
earlier-no-workbook = Fill in the template and save it as .xlsx. This file is not an Excel workbook.
earlier-at-row = { $sheet }, row { $row }: { $said }
earlier-at-sheet = { $sheet }: { $said }
earlier-more = { $count ->
    [one] There is 1 more problem.
   *[other] There are { $count } more problems.
 }
earlier-taken = { $count ->
    [0] Everything in the workbook had already been imported.
    [one] 1 row imported and marked as recorded before Quorate.
   *[other] { $count } rows imported and marked as recorded before Quorate.
 }
earlier-none = Nothing was imported. Fill in at least one row below a sheet’s example.
earlier-unknown = Sheets not imported: { $names }.
earlier-column-decisions-title = Decision
earlier-column-decisions-day = Decided on
earlier-column-decisions-result = Result
earlier-column-decisions-ref = Reference
earlier-column-decisions-amount = Amount
earlier-column-minutes-day = Meeting held on
earlier-column-minutes-link = Link to the minutes
earlier-column-actions-title = Action
earlier-column-actions-who = Who
earlier-column-actions-due = By when
earlier-column-actions-day = Agreed on
earlier-column-interests-who = Name
earlier-column-interests-kind = Type
earlier-column-interests-title = Interest
earlier-column-interests-organisation = Organisation
earlier-column-interests-begins = Since
earlier-column-interests-ends = Until
earlier-column-interests-declared = Declared on
earlier-column-budgets-title = Budget
earlier-column-budgets-source = Source
earlier-column-budgets-begins = First day
earlier-column-budgets-ends = Last day
earlier-column-budgets-amount = Amount
earlier-column-budgets-decided = Decided so far

## Erasing

title-erase = Erase
erase-words = Text to erase
    .hint = Whole words are erased throughout this committee’s record, whatever their capitals.
erase-person = Or a person to erase
    .hint = This erases their name and declared interests. They must have left every committee here.
erase-reason = Reason
    .hint = Everyone sees this instead of the erased text, so don’t repeat that text.
erase-done = Erased. Your name and reason stay on record. Notifications, emails and downloaded copies can’t be recalled.
erased-here = [Erased on { $day }: { $reason }]

## Letterheads

title-letterhead = Letterhead
letterhead-intro = { $body } · The logo also goes on PDFs and the public site.
letterhead-by-command = Quorate can’t read uploads here. Ask your Quorate administrator to run: quorate letterhead FILE --body { $key }
letterhead-what = Letterhead
letterhead-what-given = Use this file
letterhead-what-ended = Remove the letterhead
letterhead-file = Word file (.docx, up to 5 MB)
    .hint = Put { $place } on its own line where the text should go.
letterhead-missing = Choose a file.
letterhead-saved = Letterhead saved.
letterhead-given = Word documents for { $body } now use “{ $name }”.
letterhead-ended = Word documents for { $body } no longer use a letterhead.
letterhead-shown = A sample is on its way to you.
pdf-missing-letters = The PDF shows […] for letters that its fonts lack. Download the Word version to see them.
letterhead-refused = “{ $name }” can’t be used as the letterhead.
letterhead-not-word = Save the file in Word as .docx. It can’t be opened as it is.
letterhead-macros = Save the file in Word as .docx, without macros.
letterhead-too-big = Use smaller pictures. The file is { $size } MB and the limit is { $most } MB.
letterhead-too-big-unpacked = Use smaller pictures. The file is { $size } MB uncompressed and the limit is { $most } MB.
letterhead-no-place = Put { $place } on its own line where the text should go.
letterhead-unknown-name = { $name } is not a placeholder. Did you mean { $nearest }?
letterhead-place-inside = Put { $name } on its own line, outside tables, text boxes, headers and footers.

## Risks and issues

title-matters = Risks and issues
matters-intro = { $body } · These stay on every agenda until closed.
matters-none = { $body } has no open risks or issues.
button-matter-mark = Add risk or issue
button-matter-close = Mark as closed
matter-calls = Type
matter-calls-risk = Risk
matter-calls-attention = Issue that needs attention
matter-item = Agenda item
matter-no-item = None of these
matter-title = Title
    .hint = Leave blank to use the agenda item’s title.
matter-person = Who should deal with it?
matter-whom = Or who outside Slack?
    .hint = For example: a board, an executive or elected members.
matter-note = Outcome
matter-kept = Added. It stays on every agenda until closed.
matter-over = Closed. It will not appear on future agendas.
matter-told-risk = { $by } has asked you to deal with a risk.
matter-told-attention = { $by } has raised an issue for your attention.

## Sub-groups

title-groups = Sub-groups
groups-none = { $body } has no sub-groups.
group-line = { $who } · Until { $day }
group-nobody = No members yet
button-group-new = Add sub-group
group-name = Name
group-purpose = Purpose
group-people = Members
group-ends = Last day
    .hint = You’ll be asked then whether it should continue.
group-kept = Sub-group saved.
group-end-title = End this sub-group?
group-end-sure = It will leave the list but stay on record.
group-ended = { $name } has ended.

## The parent committee

title-parent = Parent committee
parent-none = No parent committee is named yet.
parent-which = Parent committee
parent-outside = One outside this Slack workspace
parent-name = Name of the outside committee
parent-email = Contact email at the outside committee
    .hint = Anyone who sends a report sees this.
parent-named = Reports now go to { $name }.

## Publishing

title-publish = Publishing
publish-what = Published: members, decisions and results, released minutes, declared interests and budgets.
    .never = Never published: drafts and anything confidential. How each member voted is published only for a recorded vote.
publish-off = Publishing is off
publish-on = Publishing is on
publish-sure = Anyone on the web will be able to read these records. Members are told now, and have { $days } days to withhold details of their interests.
publish-nobody = Only a committee’s Chair, vice-chair or secretary can change what is published.
publish-done = Saved. The public pages change at their next update.
button-publish = Start publishing
button-publish-stop = Stop publishing

## After a backup is restored

record-restored-mend = If there’s a newer backup, ask your Quorate administrator to restore it. Otherwise, continue and redo what is missing.
record-restored-accepted = { $body } can continue. { $who } accepted that everything after { $when } is missing.
button-accept-loss = Continue without it
title-accept-loss = Accept the loss?
accept-loss-sure = Votes and decisions after { $when } will not count. Your name is recorded. You can’t undo this.
