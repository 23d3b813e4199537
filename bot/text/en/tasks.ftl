### Tasks, digests and calendars.

problem-who-asks = must be “for” (those who ask and have a vote) or “present” (all who ask)
problem-only-remote = may stand only under channels.remote

## Calendars

calendar-nobody = You belong to no body here, so there is no calendar for you.
feed-no-site = Quorate has no public web address yet, so it cannot give you a calendar address. Whoever runs it sets { $setting }, as its documentation says.
feed-made-twice = You already made this address. If you did not copy it, make a new one.
feed-stopped = The address no longer works. Calendars that used it get nothing new.
feed-stopped-already = There was no address to stop.

## Duties

duty-undone = Taken back: it is still to be done.
duty-recorded = Recorded. Nobody is asked for it any longer.

## Calendar entries

duty-agenda-items = send your items for the agenda of the meeting on { $date }
duty-items-asked = suggest anything that you want on the agenda of the meeting on { $date }
duty-apologies-cover = after your apologies for the meeting on { $date }: send somebody, give a proxy or share your views
duty-chair-cover = find somebody to take the place of the { $chair } at the meeting on { $date }
duty-stand-down = say whether the meeting on { $date } should be cancelled
duty-financial-log = complete the financial log of the meeting on { $date } before you close it
duty-minutes-approval = have the minutes of the meeting on { $date } approved at the next meeting
duty-minutes-copies = send copies of the minutes of the meeting on { $date } to those named in the terms
duty-minutes-release = release the approved minutes of the meeting on { $date } to the members
duty-ratifying-meeting = call the next meeting, so that it can ratify { $ref }
duty-signature-declined = settle with the signatory why “{ $title }”{ $sum } was not signed
duty-dispute-notice = give notice of a dispute: “{ $title }” was not agreed a second time
duty-dispute-end = say when the dispute on “{ $title }” has ended, so that it can be voted on again
duty-casting-vote = give the casting vote on “{ $title }”{ $sum }
duty-result-confirmation = confirm that the vote on “{ $title }”{ $sum } was properly taken
duty-move-to-vote = start the vote on “{ $title }”{ $sum }: a member does not agree
duty-rule-on-conflict = rule on a conflict declared on “{ $title }”
duty-rule-on-conflict-of = rule on the conflict that { $who } declared on “{ $title }”
duty-rule-on-item = rule on a conflict declared on “{ $title }”, for the meeting on { $date }
duty-answer-nomination = say whether you will act for a member on “{ $title }”{ $sum }
duty-answer-proxy = say whether you will carry a proxy on “{ $title }”{ $sum }
duty-vote-proxy = use the proxy that you carry on “{ $title }”{ $sum }
duty-confirm-alternate = say whether you sent { $title } to the meeting on { $date }
duty-answer-mandate = say whether you will act for some time as: { $title }
duty-answer-mandate-proxy = say whether you will carry a proxy for some time: { $title }
duty-second-person = say whether you agree to a change of people in { $title }
duty-terms-review = review the terms of reference
duty-membership-review = review the membership
duty-membership-confirmation = say whether you will stay a member
duty-chair-rotation = choose a new { $chair }, or agree that the present one stays
duty-declarations-refresh = confirm the interests that you have declared, as every year
duty-spending-plan = produce the spending plan for the year
duty-risk-assessment = review and agree the risk assessment for the year
duty-payment-protocol = agree the payment protocol for the year
duty-schedules-review = review the schedules
duty-business-plan = agree the business plan for the year
duty-pooled-fund-report = send the monthly report on the pooled funds
duty-budget-setting = set the budget
duty-budget-plan = circulate the budget plan
duty-budget-sign-off = sign off the budget
duty-missed-meetings = ask why nobody came to the last meetings for { $title }
duty-meeting-gap = call the next meeting: the terms do not allow a longer gap
duty-no-meeting = plan the next meeting: there has been none for three months
duty-first-declaration = declare your interests for the register, or say that you have none
duty-activate-new = check the new body { $title }, and start it
duty-go-on-setting-up = finish setting up { $title }
duty-go-on-changing = finish the new terms for { $title }
duty-done-undated = Done, says { $who }: { $duty }
duty-done-line = Done, says { $who }: { $duty } (by { $day })
duty-dropped-undated = Not needed, says { $who }: { $duty }
duty-dropped-line = Not needed, says { $who }: { $duty } (by { $day })
duty-said-undated = { $who } says that this is done in { $body }: { $duty }.
duty-dropped-said-undated = { $who } says that this is no longer needed in { $body }: { $duty }.
duty-action-earlier = action: { $title } (recorded before Quorate)
duty-minutes-approval-earlier = have the minutes of the meeting on { $date } approved at the next meeting (recorded before Quorate)
meeting-present = Present: { $names }.
meeting-acting = Present as { $alternate }: { $names }.
meeting-attending = In attendance, without a vote: { $names }.
meeting-expected = Will be there: { $names }.
meeting-apologies = Apologies: { $names }.
meeting-left = Has left: { $names }.
duty-member-absent = ask after a member who came to none of the last meetings and sent nobody: { $title }
duty-sub-group-end = end the sub-group “{ $title }”, or give it another last day
duty-member-taken-up = put the place of this member on the agenda, who has missed as much as the terms allow: { $title }
duty-asked-meeting = call the meeting that members ask for: “{ $title }”
duty-own-meeting = call the meeting that you asked for: “{ $title }”. Nobody else has called it in time

## Buttons

button-accept-for-a-time = Accept
button-alternate-sent = Yes, I sent them
button-alternate-attends = Yes, but not to vote
button-alternate-not-sent = No, I did not
button-nothing-to-declare = Nothing to declare
button-copy-minutes = Send the minutes on
button-release-minutes = Release to the members
button-report = Send it
button-dates = Suggest dates: { $body }
button-duty-done = Say what became of it
button-held = Yes, note what happened
button-not-held = No, it was not held
button-confirm-membership = Give another answer
button-confirm-declarations = Check what I declared
button-add-item = Add an agenda item
button-agree-stand-down = Agree to call it off
button-minutes = Read the minutes
button-send-minutes = Send the draft to the members
button-approve-minutes = Minutes approved
button-done = Mark as done
button-handover-agree = Agree
button-handover-decline = Do not agree
button-group-change = Change it
button-group-end = It has ended

## Calendar lines

calendar-off = Cancelled: { $said }
calendar-withdrawn = Withdrawn: { $said }
calendar-notice = Last day to give notice: { $kind } on { $held }
calendar-around-agenda-items = Agenda items close for the meeting on { $held }
calendar-around-papers = Agenda and papers go out for the meeting on { $held }
calendar-around-minutes = Draft minutes of the meeting on { $held } go out
calendar-deadline = Votes close on { $ref }: { $title }
calendar-duty = To do: { $duty }

## Calendars

calendar-title = What comes next
calendar-empty = Nothing is planned yet.
calendar-line = { $when }: { $said }
calendar-more = { $count ->
    [one] One more stands in the calendar below.
   *[other] { $count } more stand in the calendar below.
 }
calendar-at = { $said }, { $place }
calendar-given = { $said } (notice given on { $day })
feed-mine = all my bodies
feed-summary = { $body }: { $said }
feed-intro = Your own calendar program can show all this and keep it up to date. Make a private address here, and subscribe to it there.
feed-made = This is your private calendar address, for { $what }:
feed-how = Copy it into your calendar program, where it says “subscribe” or “add by URL”. Changes then arrive by themselves, as often as the program checks.
feed-secret = You see it only this once. Anyone who has it can read this calendar, so do not share it. “Make my calendar address again” stops it and gives you a new one. It shows no votes.
feed-again-title = Make a new address?
feed-again-question = The address that you have now stops at once. Calendar programs that use it need the new one.
feed-again-yes = Make a new one
feed-again-no = Keep the old one
title-feed = Calendar address
button-feed-make = Make my calendar address: { $what }
button-feed-again = Make my calendar address again: { $what }
button-feed-stop = Stop my calendar address: { $what }
calendar-lasts = { $said } ({ $length })

## Digest

duty-owed-by = Waiting for { $who }.
duty-of-others = { $duty }. { $owed }
button-home-duties = Show everything to do
digest-others = Late, and waiting for others
digest-settled = Since this was sent
digest-lead = { $count ->
    [one] One thing for you to do
   *[other] { $count } things for you to do. Most pressing: { $duty }
 }
digest-lead-others = { $count ->
    [one] One thing is late with somebody else
   *[other] { $count } things are late with others
 }
digest-lead-over = Nothing more for you to do here
digest-and-more = { $duty }, and { $count } more like it
digest-became-done = Done: { $duty }
digest-became-done-by = Done by { $who }: { $duty }
digest-became-missed = Missed, not done by { $day }: { $duty }
digest-became-not-needed = No longer needed: { $duty }
digest-became-not-ratified = Not ratified, so no longer needed: { $duty }
digest-became-with-others = Not with you any longer, waiting for { $who }: { $duty }

## Icalendar

feed-all = My bodies (Quorate)
feed-lasts = The end is not recorded, so it is shown as one hour.
feed-clause = Clause { $clause } of the terms of reference.

## Naming

duty-approval = say when your organisation has approved “{ $title }”
duty-proposal = answer the proposed decision “{ $title }”
duty-papers = send out the agenda and papers for the meeting on { $date }
duty-agenda = agree the agenda of the meeting on { $date }
duty-declarations = say whether you have a conflict with anything on the agenda for { $date }
duty-begin = start the meeting of { $date }, or cancel it
duty-held = was the meeting on { $date } held?
duty-minutes = send the draft minutes of the meeting on { $date }
duty-accuracy = check the draft minutes of the meeting on { $date }
duty-ratification = have “{ $title }”{ $sum } ratified at the meeting on { $date }
duty-signature = sign “{ $title }”{ $sum }
duty-committed = record how much was already committed for “{ $title }”{ $sum }, which was not ratified
duty-signatory = name somebody who can sign “{ $title }”{ $sum }
duty-vote = vote on “{ $title }”{ $sum }
duty-consent = say whether you agree to “{ $title }”{ $sum }
duty-presence = say whether you were at the meeting that voted on “{ $title }”
duty-activate = check the new terms, and bring them into force
duty-action = action: { $title }
duty-alternate = name { A($alternate) } for the seat: { $title }
duty-vacancy = fill the vacant seat: { $title }
duty-run = run the meeting on { $date }: it has begun
duty-own = { $title }
duty-due = { $duty } – by { $day }{ $cited }
duty-late = { $duty } – late, it was due by { $day }{ $cited }
duty-missed = { $duty } – missed: not done by { $day }{ $cited }
duty-missed-often = { $duty } – missed { $count } times, from { $first } to { $day }{ $cited }
duty-sum = , { $amount }

## Pages

duties-mine = For you to do
duties-more = { $count } more, due later.
duties-none = You have nothing to do within the next month.
duties-of-body = { $body }: what everybody has to do
duties-counted = To do within the next month, or late: { $count }. Late: { $late }.
duty-said-count = { $duty }, { $count } times
button-duty-undo = That is wrong: take it back
duty-undo-title = Take this back?
duty-undo-sure = It is then to be done again, and people are reminded of it. What was said, and that it was taken back, stays on record.
duty-none-to-say = Nothing here needs your word. Each thing is done already, is somebody else’s, or has a button of its own.
title-duty-done = What became of it?
duty-which = Which one?
duty-which-all = All { $count }: { $duty }
duty-became = Is it done?
duty-became-done = Yes, it is done
duty-became-not-needed = No, and it is no longer needed
duty-note = What was done, or why it is not needed
    .hint = A few words, or a link. It stays on record, and those who run the body see it.
duty-dropped-said = { $who } says that this is no longer needed in { $body }: { $duty } (due by { $day }).
duty-said-note = { $note }
duty-said-undone = This was taken back: it is still to be done.

## Sending

budget-sum = { $budget }: { $left } is left of { $amount }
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
report-attention = What needs their attention?
    .hint = In a few sentences. Leave it empty if nothing does.
report-concern = Does money or progress concern you?
    .hint = What it is, and what is being done about it.

## Unsigned

unsigned-yet = Nobody has signed your urgent decision { $decision }{ $sum }.
unsigned-asked = Asked so far: { $who }.
unsigned-signed = { $who } has signed { $decision }.
unsigned-over = { $decision } no longer waits for a signature.

## Tomorrow

notice-title = { $kind } of { $body }
notice-when = *{ $token }*
tomorrow-agenda = On the agenda

## Notices

notices-title = What you are sent
notices-now = You are sent: { $chosen }.
notices-recorded = Recorded. From now on you are sent: { $chosen }.
notices-all = everything
notices-owed = what asks something of you
notices-digest = one message a morning
notices-all-means = Everything: also how votes ended, and news of your groups.
notices-owed-means = What asks something of you: votes, signatures, requests. Results stand in the channel.
notices-digest-means = One message a morning, with all that waits for you. What cannot wait that long comes at once.
button-notices-all = Everything
button-notices-owed = What asks something of me
button-notices-digest = One message a morning
