## Calendar, dates and the clock

clock-which = That night the clocks go back, so this time comes twice. Which one do you mean?
clock-first = The first: { $time }, { $season }
clock-second = The second: { $time }, { $season }
clock-summer = summer time
clock-winter = winter time
help-meet-dates = dates for the next meetings; choosing one fills in the form
button-home-dates = Next dates
button-dates = Suggest dates: { $body }
button-date-choose = Meet on { $day }
dates-title = Dates for: { $kind }
dates-of = Suggested dates for { $body }.
dates-rhythm = { $count ->
    [one] The terms want a meeting every month{ $cited }.
   *[other] The terms want a meeting every { $count } months{ $cited }.
 }
dates-no-rhythm = The terms do not say how often to meet, so these are a month apart.
dates-usual = Usual day: { $day }.
dates-usual-unread = The terms give the usual day as “{ $day }”. That is no single day of the week, so these follow the day of the last meeting.
dates-last = Last known meeting: { $day }.
dates-latest = The next meeting must be held by { $day }.
dates-after = {": "}
dates-none = Neither the terms nor an earlier meeting say on which weekday the body meets. Choose a day in the form.
dates-moved-soon = The usual day, { $day }, has passed or leaves too little time for the notice.
dates-moved-holiday = The usual day, { $day }, is a bank holiday or a day off.
dates-moved-taken = The body already has a meeting on the usual day, { $day }.
dates-late = This is later than the terms allow: the next meeting must be held by { $day }.
calendar-title = What comes next
calendar-empty = Nothing is planned yet.
calendar-nobody = You belong to no body here, so there is no calendar for you.
calendar-line = { $when }: { $said }
calendar-more = { $count ->
    [one] One more stands in the calendar below.
   *[other] { $count } more stand in the calendar below.
 }
calendar-at = { $said }, { $place }
calendar-given = { $said } (notice given on { $day })
calendar-off = Cancelled: { $said }
calendar-withdrawn = Withdrawn: { $said }
calendar-notice = Last day to give notice: { $kind } on { $held }
calendar-around-agenda-items = Agenda items close for the meeting on { $held }
calendar-around-papers = Agenda and papers go out for the meeting on { $held }
calendar-around-minutes = Draft minutes of the meeting on { $held } go out
calendar-deadline = Votes close on { $ref }: { $title }
calendar-duty = To do: { $duty }
button-home-calendar = Calendar
help-find-calendar = your meetings, deadlines and duties by date; a private address for your own calendar

feed-all = My bodies (Quorate)
feed-mine = all my bodies
feed-summary = { $body }: { $said }
feed-lasts = The end is not recorded, so it is shown as one hour.
feed-clause = Clause { $clause } of the terms of reference.
feed-intro = Your own calendar program can show all this and keep it up to date. Make a private address here, and subscribe to it there.
feed-no-site = Quorate has no public web address yet, so it cannot give you a calendar address. Whoever runs it sets { $setting }, as its documentation says.
feed-made = This is your private calendar address, for { $what }:
feed-how = Copy it into your calendar program, where it says “subscribe” or “add by URL”. Changes then arrive by themselves, as often as the program checks.
feed-secret = You see it only this once. Anyone who has it can read this calendar, so do not share it. “Make my calendar address again” stops it and gives you a new one. It shows no votes.
feed-made-twice = You already made this address. If you did not copy it, make a new one.
feed-stopped = The address no longer works. Calendars that used it get nothing new.
feed-stopped-already = There was no address to stop.
feed-again-title = Make a new address?
feed-again-question = The address that you have now stops at once. Calendar programs that use it need the new one.
feed-again-yes = Make a new one
feed-again-no = Keep the old one
title-feed = Calendar address
button-feed-make = Make my calendar address: { $what }
button-feed-again = Make my calendar address again: { $what }
button-feed-stop = Stop my calendar address: { $what }
finding-no-calendar-here = Only those with a part in this body have its calendar
    .next = /quorate calendar shows the bodies to which you belong.
finding-not-of-any-body = You belong to no body here, so there is no calendar to subscribe to
    .next = The secretariat of a body can appoint you.

## Duties: what somebody owes, by when

duty-agenda-items = send your items for the agenda of the meeting on { $date }
duty-items-asked = suggest anything that you want on the agenda of the meeting on { $date }
report-missing = Nothing since { $day }: { $report }{ $cited }.
report-never = Not done yet: { $report }{ $cited }.
duty-papers = send out the agenda and papers for the meeting on { $date }
duty-agenda = agree the agenda of the meeting on { $date }
duty-declarations = say whether you have a conflict with anything on the agenda for { $date }
duty-apologies-cover = after your apologies for the meeting on { $date }: send somebody, give a proxy or share your views
duty-chair-cover = find somebody to take the place of the { $chair } at the meeting on { $date }
duty-stand-down = say whether the meeting on { $date } should be cancelled
duty-begin = start the meeting of { $date }, or cancel it
duty-held = was the meeting on { $date } held?
duty-financial-log = complete the financial log of the meeting on { $date } before you close it
duty-minutes = send the draft minutes of the meeting on { $date }
duty-accuracy = check the draft minutes of the meeting on { $date }
duty-minutes-approval = have the minutes of the meeting on { $date } approved at the next meeting
duty-minutes-copies = send copies of the minutes of the meeting on { $date } to those named in the terms
duty-minutes-release = release the approved minutes of the meeting on { $date } to the members
duty-ratification = have “{ $title }”{ $sum } ratified at the meeting on { $date }
duty-ratifying-meeting = call the next meeting, so that it can ratify { $ref }
duty-signature = sign “{ $title }”{ $sum }
duty-signature-declined = settle with the signatory why “{ $title }”{ $sum } was not signed
duty-committed = record how much was already committed for “{ $title }”{ $sum }, which was not ratified
duty-signatory = name somebody who can sign “{ $title }”{ $sum }
duty-dispute-notice = give notice of a dispute: “{ $title }” was not agreed a second time
duty-dispute-end = say when the dispute on “{ $title }” has ended, so that it can be voted on again
duty-casting-vote = give the casting vote on “{ $title }”{ $sum }
duty-result-confirmation = confirm that the vote on “{ $title }”{ $sum } was properly taken
duty-vote = vote on “{ $title }”{ $sum }
duty-consent = say whether you agree to “{ $title }”{ $sum }
duty-move-to-vote = start the vote on “{ $title }”{ $sum }: a member does not agree
duty-rule-on-conflict = rule on a conflict declared on “{ $title }”
duty-rule-on-conflict-of = rule on the conflict that { $who } declared on “{ $title }”
duty-rule-on-item = rule on a conflict declared on “{ $title }”, for the meeting on { $date }
duty-answer-nomination = say whether you will act for a member on “{ $title }”{ $sum }
duty-answer-proxy = say whether you will carry a proxy on “{ $title }”{ $sum }
duty-vote-proxy = use the proxy that you carry on “{ $title }”{ $sum }
duty-presence = say whether you were at the meeting that voted on “{ $title }”
duty-confirm-alternate = say whether you sent { $title } to the meeting on { $date }
duty-answer-mandate = say whether you will act for some time as: { $title }
duty-answer-mandate-proxy = say whether you will carry a proxy for some time: { $title }
duty-second-person = say whether you agree to a change of people in { $title }
duty-activate = check the new terms, and bring them into force
duty-action = action: { $title }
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
duty-alternate = name { A($alternate) } for the seat: { $title }
duty-vacancy = fill the vacant seat: { $title }
duty-missed-meetings = ask why nobody came to the last meetings for { $title }
duty-meeting-gap = call the next meeting: the terms do not allow a longer gap
duty-no-meeting = plan the next meeting: there has been none for three months
duty-run = run the meeting on { $date }: it has begun
duty-first-declaration = declare your interests for the register, or say that you have none
duty-activate-new = check the new body { $title }, and start it
duty-go-on-setting-up = finish setting up { $title }
duty-go-on-changing = finish the new terms for { $title }
duty-own = { $title }
duty-hint-rule-on-conflict = If the member may not vote, a vote already cast no longer counts.
duty-hint-rule-after-close = Voting has closed, and the result depends on your ruling.
duty-hint-activate = The details are in your messages from me.
duty-due = { $duty } – by { $day }{ $cited }
duty-late = { $duty } – late, it was due by { $day }{ $cited }
duty-missed = { $duty } – missed: not done by { $day }{ $cited }
duty-missed-often = { $duty } – missed { $count } times, from { $first } to { $day }{ $cited }
duty-sum = , { $amount }
button-duty-done = Say what became of it
duty-owed-by = Waiting for { $who }.
duty-people-more = { $count } more
duty-in-body = { $duty } – { $body }
duties-mine = For you to do
duties-more = { $count } more, due later.
duties-none = You have nothing to do within the next month.
duties-of-body = { $body }: what everybody has to do
duty-of-others = { $duty }. { $owed }
duties-counted = To do within the next month, or late: { $count }. Late: { $late }.
duty-done-undated = Done, says { $who }: { $duty }
duty-done-line = Done, says { $who }: { $duty } (by { $day })
duty-dropped-undated = Not needed, says { $who }: { $duty }
duty-dropped-line = Not needed, says { $who }: { $duty } (by { $day })
duty-said-count = { $duty }, { $count } times
button-duty-undo = That is wrong: take it back
duty-undo-title = Take this back?
duty-undo-sure = It is then to be done again, and people are reminded of it. What was said, and that it was taken back, stays on record.
duty-undone = Taken back: it is still to be done.
duty-recorded = Recorded. Nobody is asked for it any longer.
duty-none-to-say = Nothing here needs your word. Each thing is done already, is somebody else’s, or has a button of its own.
button-held = Yes, note what happened
button-not-held = No, it was not held
title-duty-done = What became of it?
submit-duty-done = Save
duty-which = Which one?
duty-which-all = All { $count }: { $duty }
duty-became = Is it done?
duty-became-done = Yes, it is done
duty-became-not-needed = No, and it is no longer needed
duty-note = What was done, or why it is not needed
    .hint = A few words, or a link. It stays on record, and those who run the body see it.
duty-said = { $who } says that this is done in { $body }: { $duty } (due by { $day }).
duty-said-undated = { $who } says that this is done in { $body }: { $duty }.
duty-dropped-said = { $who } says that this is no longer needed in { $body }: { $duty } (due by { $day }).
duty-dropped-said-undated = { $who } says that this is no longer needed in { $body }: { $duty }.
duty-said-note = { $note }
duty-said-undone = This was taken back: it is still to be done.
button-home-duties = Show everything to do
home-duties = Due soon, or late
help-find-duties = what you have to do and by when; for those who run a body, what everybody has to do
help-look-after-done = say that something is done, or no longer needed: a review, a plan, a report
finding-not-your-duty = Only those who have to do it, the { $chair } and the secretariat can say what became of it
    .next = Please ask them.
finding-duty-not-owed = There is nothing to say about that now: somebody has said what became of it, or it is not due within a year
    .next = `/quorate duties` shows what is to be done.
finding-duty-is-needed = This has to be done: what comes next depends on it
    .next = Say so once it is done.
finding-duty-taken-back = This was taken back already
    .next = You need do nothing.
finding-no-such-duty = Nobody has said anything of that kind here
    .next = `/quorate duties` shows what is to be done.

## The reminders of a day, in one message

digest-others = Late, and waiting for others
digest-settled = Since this was sent
digest-more = { $count } more: tap “Show everything to do”.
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

## An urgent decision that nobody has signed

unsigned-yet = Nobody has signed your urgent decision { $decision }{ $sum }.
unsigned-asked = Asked so far: { $who }.
unsigned-signed = { $who } has signed { $decision }.
unsigned-over = { $decision } no longer waits for a signature.

## Messages that asked for something, once it is settled

reminder-answered = { $decision }: you have answered. You can change your answer until { $moment }, with the buttons on the card or below your receipt.
reminder-corrected = { $decision }: this was corrected. The question about { $ref } is below.
reminder-shared = { $decision }: your organisation has voted. You need do nothing more.
reminder-closed = { $decision }: this is over. There is nothing more for you to do here.
