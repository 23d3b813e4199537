## Setting bodies up: the guided form, activation by a second person, versions of terms

title-setup = Set up a body
title-setup-terms = Terms and channel
title-setup-own = Our own terms
title-setup-questions = Ten questions
title-setup-blanks = Gaps in the terms
title-setup-people = Seats and people
title-setup-officers = Officers
title-setup-review = Check and send
submit-setup = Save and go on
submit-setup-review = Ask for approval
submit-setup-look = Look again
close-setup = Close
setup-begin = Setting up a body takes six steps. What you have sent is kept: you can close the form at any time, and go on with /quorate setup.
setup-unnamed = a body without a name
button-setup-new = Set up a new body
button-setup-resume = Go on with { $name }
button-setup-go-on = Go on with it
button-setup-take-back = Take { $name } back to change it
button-setup-terms = Change terms and channel
button-setup-blanks = Change the answers
button-setup-later = I do not know all of this yet
button-setup-people = Change seats and people
button-setup-officers = Change officers
button-setup-drop = Give up this draft
setup-step = Step { $number } of { $of }. What you send is kept, so you can close this and go on later.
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
list-file-old = This workbook is in the old Excel format, or has a password. Please save it as .xlsx without a password.
list-file-too-large = This file is larger than 2 MB. Please leave out what is not needed.
list-file-no-table = I cannot read a table in this file. Please save the list as .xlsx or .csv.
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
setup-submitted = Sent. { $who } has a message from me, and can approve it there. You will be told.
setup-dropped = This draft has been given up. Nothing has changed.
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
officer-line = { CAP($office) }: { $who }
office-capital = { CAP($office) }
review-holds = Applies from { $day }
review-agreed = Agreed: { $agreed }
review-own-number = { $question } { $value } (the clause itself comes to { $meant })
review-blank = { $question } { $value }
review-vacant = Vacant: { $seats }
review-not-ready = This cannot be sent yet. Still needed:
review-not-yours = Only the { $chair } or the secretariat of this body can send it. It is kept until you are one of them.
review-ready = Everything is there. When you send it, { $who } is asked to check and approve it.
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
body-live = { $body } now decides in this channel. Type /quorate members to see who is in it, and /quorate help to see what you can do.
terms-coming = { $body } has new terms of reference. They apply from { $day }; decisions opened before that keep the old ones. Agreed: { $agreed }
terms-in-force = The new terms of reference of { $body } apply from now on. Decisions that are open keep the old ones. Agreed: { $agreed }

## A body's channel, and people who cannot be reached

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
channel-back = The channel of { $body } can be reached again. Open decisions are being posted there.
person-alert = { $who } cannot be reached any more, and has a place in { $body }. The account is closed, or takes no messages.
person-alert-seat = Seat: { $seats }. Votes already cast still count.
person-alert-mend = Type /quorate appoint to record who takes the place, or that it is vacant.
message-alert = A message about { $body } did not reach { $who }. What was recorded still holds.
    .mend = Please tell them another way, if it matters. Type /quorate decisions to see how things stand. If you ask whoever looks after Quorate, give this number: { $number }.
message-alert-late = For a quarter of an hour Slack has not taken a message about { $body } to { $who }. What was recorded still holds, and I am still trying.
message-alert-channel = the channel
message-alert-code = Slack’s reason: { $code }.
body-moved = { $by } has moved { $body } to this channel. Its decisions and results are posted here from now on.
card-direct = You have not voted yet on { $decision }. It comes to you directly because the channel of { $body } cannot be reached.
move-which = Which body is to meet in this channel? Type /quorate move and its short name. Yours are: { $keys }.
moved-done = { $body } meets in this channel from now on. Its open decisions are being posted here.

## Setting a body up: in which language, and since when

setup-language = Which language is the channel in?
    .hint = Decisions and results are posted in it. Everybody chooses a language for their own messages.
title-setup-days = First days in post
button-setup-days = Change first days
setup-days-intro = Since when has each person been in post? Terms of office, yearly questions and the rotation of the { $chair } count from that day.
setup-since-all = Everybody, unless a day is given below
    .hint = If you leave it empty, it is the day on which the body starts.
review-days = In post since
review-language = Written in the channel: { $languages }
first-day-line = { CAP($place) }: { $person }, since { $day }
first-day-all = { $own ->
    [0] Everybody
   *[other] Everybody else
 }: since { $day }
first-day-live = { $own ->
    [0] Everybody
   *[other] Everybody else
 }: from the day on which the body starts
finding-day-ahead = This first day in post ({ $day }) is still to come. Whoever begins later is appointed once the body has started

## Guidance and principles that the terms name
title-erase = Erase
submit-erase = Erase for good
erase-words = Which words are to go?
    .hint = Copy them exactly as they are shown. They disappear wherever this body’s record shows them. This cannot be undone.
erase-person = Or whose data?
    .hint = Somebody who no longer belongs to any group here: their name, and the interests that they declared.
erase-reason = Why?
    .hint = Everybody sees this reason where the words stood. Do not repeat the words here.
erased-here = [Erased on { $day }: { $reason }]
erase-done = Erased. Your name and your reason stay on record.
guidance-label = Guidance and principles
guidance-title = { $title }{ $cited }
guidance-missing = Nobody has entered where it can be read.
button-guidance = Enter guidance
title-guidance = Guidance
submit-guidance = Record
guidance-which = Which guidance?
guidance-other = Or other guidance, by its title
guidance-words = Where can it be read?
    .hint = A link, or the text itself. Leave it empty to remove it.
guidance-done = Recorded. Everybody finds it with the clauses: type /quorate clauses.
open-consulted = Who was consulted, as the “{ $title }” ask?
open-consulted-hint = For a decision on commissioning{ $cited }. To read them, type /quorate clauses.
card-consulted = Consulted, as the “{ $title }” ask{ $cited }: { $who }

## Budgets: what was given, decided on and left
button-budgets = Budgets
button-budget = Enter a budget
button-budget-change = Add to a budget, or cut it
help-find-budgets = budgets, with what was decided on and what is left
budgets-title = Budgets of { $body }
budgets-none = No budget is entered. Once there is one, each decision about money says what is left.
budgets-nowhere = You belong to no body whose budgets you can see.
budget-sum = { $budget }: { $left } is left of { $amount }
budget-period = { $amount } from { $source }, for { $begins } to { $ends }. Entered by { $who }.
budget-more = { $amount } more from { $source }: { $name }. Entered by { $who }.
budget-less = { $amount } less, by { $source }: { $name }. Entered by { $who }.
budget-used = { $ref }, “{ $title }”: { $amount }
budget-used-withheld = { $ref }: a confidential matter. Its cost is not included in these figures.
budget-used-more = { $count ->
    [one] one earlier decision
   *[other] { $count } earlier decisions
 }
budget-below = minus { $amount }
budget-left = Left of “{ $budget }”: { $left }.
budget-choice = { $budget } ({ $left } left)
budget-entered = Recorded. Left of “{ $budget }” now: { $left }.
title-budget = A budget
submit-budget = Record
title-budget-change = More or less
submit-budget-change = Record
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
open-budget = Out of which budget?
open-budget-none = None of these
open-falls-under = Which line of the plan, or which instruction, covers this money?
    .hint = As it is written there, with its number.
open-project = If it is a project: how will it be evaluated, and who looks after its money?
card-budget = Paid from “{ $budget }”, which had { $left } left.
card-budget-over = Paid from “{ $budget }”, which had { $left } left: this is { $over } more than there is.
card-project = For this project: { $project }
card-falls-under = Falls under: { $plan }
result-budgets = Budget
result-budget = Left of “{ $budget }” after this: { $left }.
money-line-budget = From “{ $budget }”.
money-urgent = Decided urgently, by one person: { $decision }.
finding-budget-unnamed = Please choose the budget
finding-budget-ends-first = The last day comes before the first

## What a body publishes
title-publish = Publish decisions
publish-what = Published are: decisions with their results, approved minutes, declared interests, budgets and the terms of reference. Not published are: how each member voted, drafts, and anything confidential.
publish-off = { $body }: nothing is published.
publish-on = { $body }: decisions are published.
publish-sure = Everybody on the web will be able to read them, with the names of the members.
publish-done = Recorded. The pages change when they are next written.
publish-nobody = Only those in charge of a body can say whether its decisions are published.
button-publish = Publish decisions
button-publish-stop = Stop publishing
publish-not-yet = { $body } has not said that its decisions may be published. Whoever is in charge of it does that in Slack, with /quorate publish.
adopt-done = { $key }: adopted
adopt-there = { $key }: is here already, and stays as it is
adopt-none = Nothing was adopted. Correct this in the file, and run the command again.
adopt-team = --team “{ $team }” is not a workspace’s id: it begins with T, such as T0123ABCD. It stands in the address of Slack in a browser, after /client/

record-frozen = Nothing can be done here for now, and nothing was recorded. The record was put back to a backup, and what was done after { $when } is missing. Whoever looks after the group has been asked to go on from there.
record-restored = { $body } stands still: its record was put back to a backup. What was done after { $when } is missing.
record-restored-mend = If there is a newer backup, ask whoever runs Quorate to restore that one. If there is none, go on without it, and do again what is missing.
record-restored-accepted = { $body } goes on. { $who } has accepted that what was done after { $when } is lost.
button-accept-loss = Go on without it
title-accept-loss = Is it lost?
accept-loss-sure = Votes and decisions after { $when } will not count. Your name stays on record. This cannot be taken back.
