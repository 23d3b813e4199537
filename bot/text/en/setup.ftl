### Setting up a committee and changing its rules.

asked-name = What is the body called?
    .usual = Committee
asked-members = Who are its members?
    .hint = Posts rather than people, with commas between them or a line each. “Councillor x7” is seven of them. Write “(no vote)” after whoever has none.
    .usual = Chair, Vice-Chair, Secretary, Treasurer, Member x3
asked-chair = Who takes the chair, and who stands in?
    .hint = Two of the members, such as “Chair, Vice-Chair”. Left empty: the first two.
asked-quorum = How many must be there for a quorum?
    .majority = more than half of the members
    .half = half of the members
    .third = a third of the members
    .quarter = a quarter of the members
    .two-thirds = two thirds of the members
    .number = { $count } members
asked-vote = What carries an ordinary vote?
    .majority = more than half of those who vote
    .majority-present = more than half of those present
    .majority-members = more than half of all members
    .two-thirds = two thirds of those who vote
    .two-thirds-members = two thirds of all members
    .three-quarters = three quarters of those who vote
    .three-quarters-members = three quarters of all members
    .all = everybody who votes
    .all-members = every member
asked-money = What carries a decision to spend money?
    .same = the same as any other vote
asked-money_from = From which sum, or for what?
    .hint = Such as £500, or “Contracts of more than a year”. Left empty: all spending.
asked-tie = What happens with as many for as against?
    .casting = whoever chairs the meeting has a casting vote
    .lost = the proposal is lost
asked-between = Do members vote between meetings, and for how many days?
    .no = no, only at meetings
    .number = yes, a vote is open for { $count ->
    [one] one day
   *[other] { $count } days
 }
asked-notice = How many clear days of notice does a meeting need?
    .hint = Neither the day of the notice nor that of the meeting counts.
    .no = none
    .number = { $count ->
    [one] one day
   *[other] { $count } days
 }
asked-conflicts = What about a member with a conflict of interest?
    .away = does not vote, and does not count towards the quorum
    .counted = does not vote, but counts towards the quorum
asked-number = or a number
asked-usual = Left empty: { $answer }
asked-written = Written: { $terms }, and { $cases } with { $count } cases, all of which agree.
asked-next =
    What to do next:
    1. Put your own words and clause numbers into { $terms }, and look at it again: quorate lint { $terms }
    2. Change a case, or add one, and try them: quorate check { $cases }
    3. In Slack, type /quorate setup, choose “Our own terms”, and paste the file.
finding-asked-members-missing = Name at least two members who have a vote
finding-asked-members-too-long = These are more than { $most } members. Set such a body up from a file
finding-asked-answer-too-long = This is longer than { $most } characters
finding-asked-answer-unreadable = “{ $answer }” is none of the answers: { $answers }
finding-asked-chair-unknown = “{ $name }” is not among the members. Write the post as it stands there, such as “{ $near }”
finding-asked-chair-unreadable = Name one member for the chair, and one more who stands in
finding-asked-quorum-unreadable = A quorum is from 1 to { $members }: so many members have a vote
asked-comment = Written from ten answers. Put your own words and the numbers of your own clauses in the place of these.
asked-comment-cases = What these terms should do. Change a case, or add one, and run: quorate check
asked-title-ordinary = Ordinary
asked-title-money = { $what ->
    [sum] Spending of { $sum } or more
    [class] { $sum }
   *[any] Spending
 }
asked-words-members = The members are those who are listed here.
asked-words-quorum = { $share ->
    [majority] More than half of the members are a quorum.
    [half] At least half of the members are a quorum.
    [third] At least a third of the members are a quorum.
    [quarter] At least a quarter of the members are a quorum.
    [two-thirds] At least two thirds of the members are a quorum.
   *[number] { $count ->
    [one] One member is a quorum.
   *[other] { $count } members are a quorum.
 }
 }
asked-share = { $share ->
    [majority] more than half
    [two-thirds] at least two thirds
    [three-quarters] at least three quarters
   *[all] all
 } { $base ->
    [present] of the members present
    [members] of the members who may vote
   *[voting] of the votes cast
 }
asked-words-vote = A proposal is carried if { $share } are for it.
asked-words-money = { $what }: a proposal is carried if { $share } are for it.
asked-words-tie = { $casting ->
    [yes] With as many votes for as against, whoever chairs the meeting has a casting vote.
   *[no] With as many votes for as against, the proposal is lost.
 }
asked-words-between = { $days ->
    [0] Votes are taken at meetings only.
    [one] Between meetings, a vote is open for at least one day.
   *[other] Between meetings, a vote is open for at least { $days } days.
 }
asked-words-notice = { $days ->
    [0] Meetings need no notice.
    [one] Notice of a meeting is given at least one clear day before it.
   *[other] Notice of a meeting is given at least { $days } clear days before it.
 }
asked-words-conflicts = A member with a conflict of interest does not vote, and { $counts ->
    [counted] counts towards the quorum.
   *[away] does not count towards the quorum.
 }
asked-case-voteless = { $who } has no vote
asked-case-quorum = { $count ->
    [one] One member is a quorum
   *[other] { $count } members are a quorum
 }
asked-case-no-quorum = { $count ->
    [one] One member is no quorum
   *[other] { $count } members are no quorum
 }
asked-case-carried = { $what }: { $for } for and { $against } against is carried
asked-case-lost = { $what }: { $for } for and { $against } against is lost
asked-case-tie-carried = { $count } for and { $count } against: the casting vote carries it
asked-case-tie-lost = { $count } for and { $count } against is lost
asked-case-only-meetings = Nobody opens a vote between meetings
asked-case-open = { $days ->
    [one] One day is long enough for a vote between meetings
   *[other] { $days } days are long enough for a vote between meetings
 }
asked-case-open-too-short = { $days ->
    [0] An hour is too short for a vote between meetings
    [one] One day is too short for a vote between meetings
   *[other] { $days } days are too short for a vote between meetings
 }
asked-case-called = The chair can call a meeting at once
asked-case-notice = { $days ->
    [one] One clear day is enough notice
   *[other] { $days } clear days are enough notice
 }
asked-case-notice-too-short = { $days ->
    [0] A meeting on the next day has too little notice
    [one] One clear day is too little notice
   *[other] { $days } clear days are too little notice
 }
asked-case-conflict = { $who } has a conflict, and does not vote

## Founding

list-file-old = This workbook is in the old Excel format, or has a password. Please save it as .xlsx without a password.
list-file-too-large = This file is larger than 2 MB. Please leave out what is not needed.
list-file-no-table = I cannot read a table in this file. Please save the list as .xlsx or .csv.
setup-dropped = This draft has been given up. Nothing has changed.
file-not-read = Slack did not hand the file over in time. Please try again.

## Written terms

guidance-done = Recorded. Everybody finds it with the clauses: type /quorate clauses.

## Changes

officer-line = { CAP($office) }: { $who }
review-vacant = Vacant: { $seats }
activation-asked = { $by } has set up { $body }, and asks you to check and approve it.
activation-asked-change = { $by } asks you to check and approve new terms of reference for { $body }.
activation-terms = Terms: { $title }. Short name: { $key }.
activation-holds = Applies from { $day }. Agreed: { $agreed }
activation-blanks = Answers
activation-seats = Seats
activation-officers = Officers
activation-what = Please compare all that follows with what was agreed. Nothing changes until you approve it.
activation-sure-title = Is all of it right?
activation-sure = Once you approve it, { $body } decides by these terms.
activation-done = { $who } has approved it.
activation-returned = { $who } has sent it back.
activation-taken-back = { $who } has taken it back to change it.
activation-dropped = It was given up.
button-activate = Approve
button-return = Send it back
activated = { $who } has approved what you sent: { $body }.
returned = { $who } has sent { $body } back to you. Please speak to them. You can change it with /quorate { $verb }, and send it again.
review-days = In post since
button-practice = Try a practice vote
seat-follows-before = { $who } had it until then.
told-appointed = You are appointed in { $body }: { $place }, from { $day }.
told-appointed-until = Your appointment ends after { $day }.
told-appointed-votes = You can vote now on { $votes }.
told-appointed-vote = “{ $title }”, until { $moment }
told-appointed-meeting = Next meeting: { $moment }.
told-appointed-agreed = Recorded by { $by }. Agreed: { $agreed }. If this is wrong, please tell { $by }.
joined-chair = { $who } takes the chair.
joined-votes = When there is something to vote on, it comes with buttons: one tap is your vote. Before meetings you are asked whether you have a conflict of interest.
joined-attends = You have no vote. You hear of meetings and decisions here.
joined-declare = Please declare your interests now, or say that you have none.
button-joined-votes = See what I can vote on
button-joined-members = See who is in it
told-left = Your appointment in { $body } ends on { $day }: { $place }. Votes that you have cast still count. Recorded by { $by }: please tell them if this is wrong.
changed-takes = { $who } is appointed: { $place }, from { $day }.
changed-leaves = { $who } leaves: { $place }, on { $day }.
# --- what new terms change -----------------------------------------------------------------------------
review-changes = What changes

## Guidance

guidance-label = Guidance and principles
guidance-title = { $title }{ $cited }
guidance-missing = Nobody has entered where it can be read.
button-guidance = Enter guidance
guidance-which = Which guidance?
guidance-other = Or other guidance, by its title
guidance-words = Where can it be read?
    .hint = A link, or the text itself. Leave it empty to remove it.

## Listed

submit-setup = Save and go on
close-setup = Close
title-setup-list = Check the list
button-setup-list = Correct the list
setup-list-intro = { $doubts ->
    [0] This is how I read your list. It is kept when you go on.
    [one] One row of your list is not clear to me. Please answer that first; nothing is kept before.
   *[other] { $doubts } rows of your list are not clear to me. Please answer those first; nothing is kept before.
 }
setup-list-understood = Who sits where
setup-list-vacant = vacant
setup-list-since = { $who }, since { $day }
setup-list-left-out = Left out, because no place or person stands there: { $rows }
setup-list-unused = Columns that I did not need: { $names }
setup-list-deputies = Members name their own deputies, once the body has started.
setup-list-nobody = Nobody: the place is vacant
setup-list-outside = Somebody outside this Slack, by e-mail
setup-list-skip = Leave this row out
setup-list-empty = Leave this empty if the place is vacant.
setup-list-no-day = Leave this empty if you do not know.

## Renewal

change-of-clause = { $clause }: { $said }
change-more = and { $count } more
change-reading = { $what }
change-question = You are asked: { $what }
change-seat-new = New member: { $what }
change-seat-other = Changed title, vote or organisation for a member: { $what }
change-seat-gone = No longer a member: { $what }
change-attendee-new = New in attendance: { $what }
change-attendee-other = Changed title or organisation for an attendee: { $what }
change-attendee-gone = No longer in attendance: { $what }
change-duty-new = New reminder: { $what }
change-duty-other = Another day, or other people, for the reminder: { $what }
change-duty-gone = Reminder dropped: { $what }
change-part = Other rules for { $what }
terms-part-quorums = the quorum
terms-part-quorum_by_channel = the quorum of remote decisions
terms-part-ballots = how votes are handed in and shown
terms-part-conflicts = conflicts of interest
terms-part-vacancies = vacant seats
terms-part-alternates = who acts for a member
terms-part-stand_in = who takes the chair instead
terms-part-proxies = proxies
terms-part-consensus = seeking agreement before a vote
terms-part-classes = what carries a decision
terms-part-channels = where decisions are taken, and who opens them
terms-part-signature = the authorised signatory
terms-part-ratification = ratification
terms-part-deferral = members who lack the authority
terms-part-absence = organisations that nobody attends for
terms-part-confirmation = confirming that a vote was properly taken
terms-part-tie = a tie
terms-part-failure = what follows when a vote is lost
terms-part-meetings = meetings, their notice and their agenda
terms-part-invitation = guests
terms-part-approval = approval by a member’s organisation
terms-part-guidance = the guidance and principles that members follow
terms-part-offices = who takes the chair and who deputises
terms-part-parent = reporting to a parent committee
terms-part-time_zone = the time zone
terms-part-holidays = bank holidays
terms-part-words = what the committee and its roles are called
terms-part-organisations = which organisations take part
terms-part-supports = how many members must support a request
terms-part-ladder = when reminders are sent
terms-part-weights = the weight of each vote
terms-offer-what = Nothing changes unless two of you want it: you choose a day, and a second person approves. Past decisions stay as they are.
button-terms-offer = Look at the new terms

## Review

title-setup-review = Check and send
submit-setup-review = Ask for approval
submit-setup-look = Look again
button-setup-resume = Go on with { $name }
button-setup-take-back = Take { $name } back to change it
button-setup-terms = Change terms and channel
button-setup-blanks = Change the answers
button-setup-people = Change seats and people
button-setup-officers = Change officers
button-setup-drop = Give up this draft
setup-step = Step { $number } of { $of }. What you send is kept, so you can close this and go on later.
setup-submitted = Sent. { $who } has a message from me, and can approve it there. You will be told.
review-warnings = Good to know about these terms
review-body = The body
review-blanks = Your answers
review-seats = Seats
review-officers = Officers
review-named = { $name }. Short name: { $key }
review-terms = Terms: { $title }
review-channel = Channel: #{ $name }
review-public = Anybody in this Slack can join that channel and read decisions, results and agendas. Choose a private channel if they should not.
review-shared = That channel is shared with another Slack workspace: people there can read decisions and results.
review-looking = Your terms are still being checked. Please look again in a moment.
review-holds = Applies from { $day }
review-agreed = Agreed: { $agreed }
review-own-number = { $question } { $value } (the clause itself comes to { $meant })
review-blank = { $question } { $value }
review-not-ready = This cannot be sent yet. Still needed:
review-not-yours = Only the { $chair } or the secretariat of this body can send it. It is kept until you are one of them.
review-ready = Everything is there. When you send it, { $who } is asked to check and approve it.
button-setup-days = Change first days
review-language = Written in the channel: { $languages }
parent-now = Reports now go to { $name }.

## Setup

title-setup = Set up a body
title-setup-terms = Terms and channel
title-setup-own = Our own terms
title-setup-questions = Ten questions
title-setup-blanks = Gaps in the terms
title-setup-people = Seats and people
title-setup-officers = Officers
setup-begin = Setting up a body takes six steps. What you have sent is kept: you can close the form at any time, and go on with /quorate setup.
setup-unnamed = a body without a name
button-setup-new = Set up a new body
button-setup-go-on = Go on with it
button-setup-later = I do not know all of this yet
setup-terms-intro = Under which terms of reference does the body decide?
setup-source = Terms of reference
    .hint = Terms that come with Quorate, or your own: as a file, or written from your answers to ten questions.
setup-source-own = Our own terms, pasted in the next step
setup-source-questions = We have no file: ask us ten questions
setup-source-kept = The terms as they are, with other answers or from another day
setup-name = Name of the body
    .hint = As its members know it.
setup-key = Short name, used in references
    .hint = Such as “cluster” in cluster-2026-1. Leave it empty, and I make one from the name.
setup-channel = Channel
    .hint = Everybody in it, guests too, reads decisions, results and agendas. First type /invite @Quorate in that channel.
setup-holds_from = From which day does the change apply?
    .hint = Decisions that are open on that day keep the old terms.
setup-agreed = Who agreed it, and when?
    .hint = For example: the meeting of 14 April 2026, minute 7.
setup-own = Part { $number }
setup-own-intro = Paste the file of your terms (YAML). Each part takes 3,000 characters: go on in the next part at the end of a line. The command quorate lint checks a file beforehand.
setup-questions-intro = Answer as your body’s rules say. The usual answers are filled in. You can change all of it later.
setup-blanks-intro = Your terms leave some things open. Please answer what only you know. The rest is filled in already, for you to check.
setup-numbers = Worked out from your terms
setup-blank-clause = Clause { $clause }.
setup-readings = How unclear words are read
setup-blank-proposed = Your terms come to { $number }.
setup-no-organisation = None
setup-people-intro = Who sits where? A seat without a person stays vacant.
setup-roster = A list to paste, if you have one
    .hint = Copy it from Excel, Word or an e-mail, with or without headings. You see how I read it before anything is kept. It goes before what you choose below.
setup-file = Or the same list in a file
    .hint = An Excel workbook (.xlsx) or a .csv file. It takes the place of what is pasted above.
setup-seats = Seats
setup-attendees = In attendance
setup-officers-intro = The { $chair } and the secretariat must be two people: one sends all this off, and the other checks and approves it.
setup-officers = { CAP($office) }: people in this Slack
setup-outside = { CAP($office) }: people outside this Slack
    .hint = One on each line: Name <name@example.org>
office-secretariat = secretariat
office-signatory = authorised signatory
office-authorised-officers = authorised officers
office-integrated-executive-group = Integrated Executive Group of the Regional Partnership Board
office-pooled-fund-managers = pooled fund managers
setup-language = Which language is the channel in?
    .hint = Decisions and results are posted in it. Everybody chooses a language for their own messages.
title-setup-days = First days in post
setup-days-intro = Since when has each person been in post? Terms of office, yearly questions and the rotation of the { $chair } count from that day.
setup-since-all = Everybody, unless a day is given below
    .hint = If you leave it empty, it is the day on which the body starts.
first-day-line = { CAP($place) }: { $person }, since { $day }
first-day-all = { $own ->
    [0] Everybody
   *[other] Everybody else
 }: since { $day }
first-day-live = { $own ->
    [0] Everybody
   *[other] Everybody else
 }: from the day on which the body starts

## Written terms

title-terms-read = Terms of reference
terms-read-intro = What your terms of reference say, as far as Quorate goes by them. Where the words are unclear, it says how they are read.
terms-read-none = You belong to no body here. Type this in a body’s own channel to read its terms.
terms-read-elsewhere = Where no clause says anything:
terms-read-clause = Clause { $clause }:
terms-read-as = How it is read: { $how }

## Clauses

clause-words = { $clause }: “{ $text }”
