### Members, budgets and other administration.

appointed-now = Recorded: { $who } is in post from { $day }. They are told, and so is the channel.
appointed-later = Recorded: { $who } takes the place on { $day }. They are told, and so is the channel.
appointment-ended-now = Recorded: { $who } has left the place. They are told, and so is the channel.
appointment-ended-later = Recorded: { $who } leaves the place on { $day }. They are told, and so is the channel.

## Between

parent-named = Saved. Reports now go to { $name }.

## Channels

move-which = Which body is to meet in this channel? Type /quorate move and its short name. Yours are: { $keys }.
moved-done = { $body } meets in this channel from now on. Its open decisions are being posted here.

## Earlier

earlier-no-workbook = This is no Excel workbook. Please fill in the empty one, and save it as .xlsx.

## Erasing

erase-done = Erased. Your name and your reason stay on record.

## Letterheads

letterhead-missing = Please choose a file.

## Matters

matter-kept = Recorded. Each agenda shows it until it is closed.
matter-over = Recorded. Agendas no longer show it.
group-kept = Recorded. On its last day those who run the body are asked whether it ends or goes on.
group-ended = Recorded: { $name } has ended.

## Publishing

publish-done = Recorded. The pages change when they are next written.

## Attendance

came-none = You hold no seat here, so there is nothing to count.

## Budgets

button-budget = Enter a budget
button-budget-change = Add to a budget, or cut it
budgets-title = Budgets of { $body }
budgets-none = No budget is entered. Once there is one, each decision about money says what is left.
budgets-nowhere = You belong to no body whose budgets you can see.
budget-period = { $amount } from { $source }, for { $begins } to { $ends }. Entered by { $who }.
budget-more = { $amount } more from { $source }: { $name }. Entered by { $who }.
budget-less = { $amount } less, by { $source }: { $name }. Entered by { $who }.
budget-used = { $ref }, “{ $title }”: { $amount }
budget-used-refused = { $ref }, “{ $title }”: { $amount }, not ratified but counted as committed
budget-used-withheld = { $ref }: a confidential matter. Its cost is not included in these figures.
budget-used-more = { $count ->
    [one] one earlier decision
   *[other] { $count } earlier decisions
 }
budget-entered = Recorded. Left of “{ $budget }” now: { $left }.
budget-intro = Money that { $body } can decide on. Everybody in the body sees this entry, and decisions about money count against it. To correct an entry, add to it or cut it.
budget-name = What is it called?
    .hint = For example: Cluster money 2026/27
budget-source = Who gives the money?
budget-amount = Amount in pounds
budget-begins = From which day?
budget-ends = Until which day?
budget-which = Which budget?
budget-way = What changes?
budget-way-more = There is more money
budget-way-less = There is less money
budget-why = What for, or why?
budget-before = { $amount } was decided before Quorate

## Channels

channel-alert-archived = The channel of { $body } has been archived, so I cannot post there.
    .mend = Please have it restored, then type /invite @Quorate in it. Or choose another channel: invite Quorate there, and type /quorate move { $key } in it.
channel-alert-restored = The channel of { $body } has been restored, but Quorate is not in it yet, so I cannot post there.
    .mend = Please type /invite @Quorate in that channel. Or choose another channel: invite Quorate there, and type /quorate move { $key } in it.
channel-alert-removed = Quorate is no longer in the channel of { $body }, so I cannot post there.
    .mend = Please type /invite @Quorate in that channel. Or choose another channel: invite Quorate there, and type /quorate move { $key } in it.
channel-alert-gone = The channel of { $body } cannot be found any more, so I cannot post there.
    .mend = Please choose another channel: invite Quorate there, and type /quorate move { $key } in it.
channel-alert-barred = Slack does not let me post in the channel of { $body }.
    .mend = Please ask whoever looks after your Slack to let Quorate post there. Or choose another channel: invite Quorate there, and type /quorate move { $key } in it.
channel-alert-shared = The channel of { $body } is now shared with another Slack workspace: people there can read decisions and results.
    .mend = Still only those who hold a seat can vote. If others should not read along, type /quorate move { $key } in a channel of your own.
channel-alert-goes-on = Open votes go on until their deadlines. Members who have not voted yet get the buttons in a private message.
person-alert-seat = Seat: { $seats }. Votes already cast still count.
person-alert-mend = Type /quorate appoint to record who takes the place, or that it is vacant.
message-alert-late = For a quarter of an hour Slack has not taken a message about { $body } to { $who }. What was recorded still holds, and I am still trying.
message-alert-channel = the channel
message-alert-code = Slack’s reason: { $code }.
reminder-until = Voting closes on { $moment }. You can vote here.

## Earlier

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
earlier-column-interests-kind = Kind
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
earlier-at-row = { $sheet }, row { $row }: { $said }
earlier-at-sheet = { $sheet }: { $said }
earlier-more = { $count ->
    [one] There is one more.
   *[other] There are { $count } more.
 }
earlier-taken = { $count ->
    [0] Everything in the workbook was here already.
    [one] One row was taken in, marked as recorded before Quorate.
   *[other] { $count } rows were taken in, marked as recorded before Quorate.
 }
earlier-none = There is nothing in the workbook to take in. Please fill in a row below the example of a sheet.
earlier-unknown = I did not use these sheets: { $names }.
title-earlier = Before Quorate
earlier-intro = What { $body } had decided, was to do, declared and budgeted before Quorate can be taken in from a workbook. It is marked as that everywhere, and never counted again. /quorate file earlier gives you the empty workbook.
earlier-by-command = Quorate may not read files here. Whoever runs it can take the workbook in with quorate adopt.
earlier-file = The workbook, filled in
    .hint = .xlsx. Nothing is kept until every row is clear.

## Erasing

erase-words = Which words are to go?
    .hint = Copy them exactly as they are shown. They disappear wherever this body’s record shows them. This cannot be undone.
erase-person = Or whose data?
    .hint = Somebody who no longer belongs to any group here: their name, and the interests that they declared.
erase-reason = Why?
    .hint = Everybody sees this reason where the words stood. Do not repeat the words here.
erased-here = [Erased on { $day }: { $reason }]

## Handovers

handover-ends = { $who } stops being { $place }.
handover-takes = { $who } becomes { $place } at once.
handover-takes-from = { $who } becomes { $place } on { $day }.
handover-agreed-where = Where this was agreed: { $agreed }
handover-what = This place gives power over others, so a second person must agree. Nothing changes until then.
handover-agreed = { $who } has agreed, and it applies.
handover-declined = { $who } has not agreed. Nothing has changed.
handover-sent = Nothing has changed yet: a second person must agree first. Asked: { $who }.
handover-sent-ends = Nothing has changed yet: { $leaving } would lose this place, so a second person must agree first. Asked: { $who }.

## Letterheads

letterhead-given = The Word files of { $body } are written into “{ $name }” from now on.
letterhead-ended = The Word files of { $body } are written without a letterhead again.
letterhead-refused = “{ $name }” cannot be the letterhead:
letterhead-not-word = It is not a Word file that can be opened. Please save it in Word as .docx.
letterhead-macros = It contains macros. Please save it in Word as .docx, without them.
letterhead-too-big = It is { $size } MB; at most { $most } MB can be used. Smaller pictures help.
letterhead-too-big-unpacked = Unpacked it is { $size } MB; at most { $most } MB can be used. Smaller pictures help.
letterhead-no-place = It does not say where the text goes. Write { $place } in a line of its own there.
letterhead-unknown-name = { $name } is not a name that I know. Did you mean { $nearest }?
letterhead-place-inside = { $name } must stand in a line of its own, outside tables, text boxes, headers and footers.
letterhead-intro = The Word files of { $body } can be written into a file of your own, with its logo, header and styles. In it, write { $place } in a line of its own where the text goes.
letterhead-by-command = Quorate may not read files here. Whoever runs it can type this, with your file: quorate letterhead FILE --body { $key }
letterhead-file = Your Word file
    .hint = .docx, at most 5 MB
letterhead-what = What do you want?
letterhead-what-given = Use this file
letterhead-what-ended = Use no letterhead any more
title-letterhead = Letterhead
letterhead-shown = You get the latest paper in it now, to look at.

## Matters

title-matters = Risks and matters
matters-intro = { $body }: each agenda shows these until they are closed.
matters-none = { $body }: no risk or matter for attention is open.
button-matter-mark = Add a risk or matter
button-matter-close = Close it
matter-calls = What is it?
matter-calls-risk = A risk
matter-calls-attention = A matter that needs somebody’s attention
matter-item = Which agenda item is it about?
matter-no-item = None of these
matter-title = In a few words
    .hint = Leave it empty to use the name of the agenda item.
matter-person = Who should see to it, if they are in this Slack?
matter-whom = Or whose attention does it need?
    .hint = For example a board, an executive, or elected members.
matter-note = How did it end?
matter-told-risk = { $by } asks you to see to a risk in { $body }: { $title }
matter-told-attention = { $by } asks for your attention in { $body }: { $title }
title-groups = Sub-groups
groups-intro = Sub-groups of { $body }:
groups-none = { $body } has no sub-groups.
group-line = { $name }: { $purpose } – { $who }, until { $day }
group-nobody = nobody named yet
button-group-new = Set up a sub-group
group-end-title = Has it ended?
group-end-sure = It will no longer be listed. What it was stays on record.
group-name = What is it called?
group-purpose = What is it for?
group-people = Who is in it?
group-ends = Its last day
    .hint = On that day you are asked whether it ends or goes on.

## Parents

parent-none = Nobody has said yet to which body yours reports.
parent-which = To which body does it report?
parent-outside = Another, which is not in this Slack
parent-name = Name of that other body
    .hint = Only if it is not in this Slack.
parent-email = E-mail address of somebody there
    .hint = Only if it is not in this Slack. Whoever sends a report is shown it.

## Publishing

title-publish = Publish decisions
publish-what = Published are: decisions with their results, approved minutes, declared interests, budgets and the terms of reference. Not published are: how each member voted, drafts, and anything confidential.
publish-off = { $body }: nothing is published.
publish-on = { $body }: decisions are published.
publish-sure = Everybody on the web will be able to read them, with the names of the members.
publish-nobody = Only those in charge of a body can say whether its decisions are published.
button-publish = Publish decisions
button-publish-stop = Stop publishing

## Restored

record-restored-mend = If there is a newer backup, ask whoever runs Quorate to restore that one. If there is none, go on without it, and do again what is missing.
record-restored-accepted = { $body } goes on. { $who } has accepted that what was done after { $when } is lost.
button-accept-loss = Go on without it
title-accept-loss = Is it lost?
accept-loss-sure = Votes and decisions after { $when } will not count. Your name stays on record. This cannot be taken back.

## Attendance

title-came = Attendance
came-intro = { $body }: { $count ->
    [0] no meeting was held
    [one] one meeting was held
   *[other] { $count } meetings were held
 } since { $since }.
came-who = { $title }, { $who }
came-line = { $who }. Came: { $member } of { $of }. Somebody came for them: { $alternate }. Sent apologies: { $apologies }. Did not come or send word: { $neither }.
came-own = You see your own attendance. Those who run the body see everybody’s.

## Contacts

office-capital = { CAP($office) }
appoint-agreed = Who agreed it, and when?
    .hint = For example: the meeting of 14 April 2026, minute 7.
contact-intro = People outside this Slack who hold an office of { $body }. They get no messages from me. Whoever sends them papers finds their address here.
contact-who = Who is it?
contact-new = Somebody new
contact-what = What has changed?
contact-what-kept = They hold the office, as entered here
contact-what-leaves = They no longer hold the office
contact-office = Office
    .hint = Needed for somebody new. For others, leave it empty if it stays the same.
contact-name = Name
    .hint = For somebody on the list, leave it empty if it stays the same.
contact-email = E-mail address
    .hint = Needed for somebody new. For others, leave it empty if it stays the same.
contact-called = { $name } ({ $email })
contact-named = Recorded. { $who }. To see it, type /quorate members.
contact-changed = Recorded. From now on: { $who }. The earlier entry stays in the log.
contact-ended = Recorded. No longer in office: { $who }. The entry stays in the log.

## Members

title-erase = Erase
title-parent = The body above
button-letterhead = Letterhead
button-evidence = Evidence for an auditor
title-appoint = Appointments
title-change-terms = Change the terms
members-title = Members of { $body }
members-held = { $title }: { $who }{ $since ->
    [none] { "" }
   *[other] , since { $since }
 }{ $until ->
    [none] { "" }
   *[other] , until { $until }
 }
members-vacant = { $title }: vacant
members-gone = { $who } (account closed)
members-alternates = { CAP($alternate) }: { $who }
members-no-alternate = No { $alternate } is named
members-chair = { CAP($chair) }
members-vice-chair = Vice-chair
members-alternate-chair = Alternate chair
members-no-vote = No vote
members-coming = From { $day }: { $who }
members-vacancies = { $count ->
    [one] One seat is vacant.
   *[other] { $count } seats are vacant.
 }
members-alternates-missing = { $count ->
    [one] One member has named no { $alternate }.
   *[other] { $count } members have named no { $alternate }.
 }
members-attending = In attendance
members-officers = Officers
members-outside = { $name } ({ $email }), outside this workspace
members-chair-since = The { $chair } has been in office since { $day }.
members-terms-coming = New terms of reference apply from { $day }.
members-none = You belong to no body here. Type this in the channel of a body to see its members.
button-change-terms = Change the terms
button-read-terms = Read the terms
appoint-intro = For { $body }. Votes already cast still count, whoever leaves.
appoint-body = Body
appoint-what = What has changed?
appoint-what-takes = Somebody takes a place
appoint-what-leaves = Somebody leaves a place
appoint-place = Place
appoint-place-held = { $title } ({ $who })
appoint-place-vacant = { $title } (vacant)
appoint-person = Person
    .hint = Who takes the place. Where several people hold an office: who leaves it.
appoint-since = From which day?
    .hint = Today, if you leave it empty.
appoint-until = Until which day?
    .hint = The last day, if there is one.
appoint-nobody = You look after no body here. People are appointed by a body’s secretariat, or by whoever takes the chair in it.
title-contact = People outside
button-contact = Change people outside Slack
button-came = Attendance
