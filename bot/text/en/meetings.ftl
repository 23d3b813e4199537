### Meetings, agendas and minutes on screen.

money-label = Financial log
send-minutes-title = Send the draft to the members?
send-minutes-sure = Every member gets it at once. After that the notes cannot be edited here; members can ask for corrections.
send-minutes-yes = Send it
approve-minutes-title = Did the meeting approve them?
approve-minutes-sure = A meeting approves the minutes of the last one, with a quorum. This cannot be undone.
approve-minutes-yes = Yes, approved

## Meeting answers

meetings-none = No meeting has been called. To call one, type /quorate meeting new.
meeting-meant = This is about the meeting of { $body } on { $moment }.

## Attending

attendance-both = In both lists: { $names }. Please take them out of one.
attendance-done = Saved. The quorum is up to date.
everybody-done = Everybody is noted as being here, except those who are known to be away. If somebody is missing, take them out: “Who is here”.
nobody-declares-done = Recorded: nobody who is here has anything else to declare.
acting-done = Saved. They can vote in that seat. If the member had not named them, the member has been asked.
preside-done = Saved. The channel sees who presides.

## Beforehand

nothing-to-declare-done = Recorded: you have nothing to declare for this meeting.
view-shared-done = Recorded. Whoever takes the chair has it, and sees it again when the item is taken.

## Calling

meeting-moved-done = Moved. Notice of the new day is on its way to the channel, to every member and to every guest.
noted-expected = Recorded: you will be there.
noted-present = You are noted as being here.
noted-apologies = Your apologies are noted.
noted-left = It is noted that you have left.
meeting-called-done = The meeting is called. Notice is on its way to the channel, the members and the secretariat.
stand-down-asked-done = Recorded. The others whose agreement is needed have been asked.
stood-down-done = The meeting is called off. Everybody is being told.
meeting-begun-done = The meeting has begun. The channel sees who is here and what is being discussed.
item-taken-done = Recorded. This item is being discussed now.

## Files

file-comes = You will get it in a moment, in your messages with Quorate.
file-none = There is nothing here that you can have as a file. Documents are for those who belong to a body.

## Inviting

invite-guest-done = Recorded. The minutes will say whether they came.
invite-done = Recorded. The person has been told.
take-back-done = Recorded. The person has been told that the invitation is taken back.

## Minutes

copies-none-wanted = The terms ask for no copies of these minutes: they go to the members only.
copies-not-closed = The meeting is not over yet, so there are no minutes to send.
minutes-copied-done = Recorded: who has the minutes, since when and how.
minutes-released-done = Recorded. The members get them in the channel.
copies-going-done = The e-mails are on their way. The page of the minutes shows who has one. If one cannot be delivered, the secretariat is told.
minutes-nothing = There are no minutes yet: no meeting has been closed.
correction-answered-done = Recorded in the minutes. The member has been told.
notes-amended-done = Saved. The members see it once the draft is sent.
correction-done = Recorded. The secretariat has been told.

## Papers

papers-out-done = Recorded: agenda and papers are out.
paper-added-done = The paper is under the item.

## Running

confidential-done = Recorded. The item is confidential now, with its papers, decisions and minutes.
confidential-ended = Recorded. The item is not confidential. Everybody reads it as any other.
item-added-done = It is on the agenda.
item-late-done = It came late, so those who set the agenda have been asked whether it goes on.
item-left-out-done = Left off the agenda. Whoever brought it has been told.
agenda-agreed-waits = Recorded. The others who set the agenda have been asked.
agenda-agreed-done = The agenda is set, and on its way to the channel.
put-open-done = The vote is open. Its card is on its way to the channel.
put-decided-done = Decided by consensus. The result is on its way to the channel.
settled-done = Recorded for the minutes.
vote-closed-done = The vote is closed. The result is on its way to the channel.
action-added-done = Recorded. Whoever is to do it has been told.
action-finished-done = Recorded: done.
meeting-closed-done = The meeting is closed. Its minutes have been drafted from what was noted: please check them, then send the draft to the members.
minutes-sent-done = Sent to every member.
minutes-approved-done = Recorded: the minutes are approved.

## Agenda

item-invited = Invited for this item: { $names }
item-and = { $first }. { $second }
item-late = It came late, from { $who }.
agenda-set = The agenda for the meeting on { $moment } has been set.
agenda-asked-late = { $who } has brought “{ $item }” for the meeting of { $body } on { $moment }. It came late, and goes on the agenda only if you agree{ $cited }.
agenda-agreed-by-you = You have agreed to the agenda as it stands.
cut-agenda = There is more than fits here.
button-agree-agenda = Agree to the agenda
button-leave-out = Leave this item out

## Attendance

button-invite = Invite a guest
button-look-again = Refresh
chair-handed-you = You preside at { $meeting }, as { $who } has noted. You close its votes.
chair-handed-you-item = You’re in the chair for one item at { $meeting }, as { $who } has noted. You close its votes.
chair-handed-on-item = { $presides } is in the chair for one item at { $meeting }, as { $who } has noted.
chair-handed-on = { $presides } presides now at { $meeting }, as { $who } has noted.
run-as-of = As it was at { $time }. Others may have come or left since.
button-everybody = Everybody is here
button-attendance = Who is here
button-acting = Somebody acts for a member
button-preside = Who presides
attendance-intro = Add whoever has come. Take out whoever has left.
attendance-here = Who is here?
attendance-takes-over = If you add a member whose { $alternate } is here, the member takes over.
attendance-deputy = { $name } ({ $alternate }), { $seat }
attendance-apologies = Who has sent apologies?
acting-intro = Note here who acts for a member. They count towards the quorum and vote in that seat{ $cited }. If the member has not named them here, the member is asked at once, and no result depends on them until the member says yes.
acting-seat = In which seat?
acting-person = Who is the { $alternate }?
preside-intro = This person rules on conflicts and closes votes.
preside-item-intro = This is for the current item only. The hand-over ends with the item.
preside-seat = Who presides?
preside-nobody = Nobody is noted as being here yet. Please note first who is here.

## Before vote

item-recused = No part in this item, because of a conflict: { $seats }
vote-quorum = On this item: { $said }
reach-label = Before you put it
reach-too-few = { $kind }: { $votes } can vote here, and { $needed } must vote for it. Unless somebody else comes, no vote can carry it.
reach-consensus = What everybody here agrees to can still be carried.
reach-remote = It can go to a vote between meetings instead.
money-others = Does anybody else here say that it commits money?
money-others-plan = Does anybody else here say that it is not in the plan?
money-others-none = No. I have asked everybody here
item-in-dispute = It was not agreed a second time ({ $ref }), so the dispute procedure deals with it{ $cited }. It can be voted on again once that has ended.
item-dispute-ended = How the dispute ended: { $note }

## Buttons

approve-minutes-open = { $count ->
    [one] One correction has no answer yet.
   *[other] { $count } corrections have no answer yet.
}

## Closing

money-line-budget = From “{ $budget }”.
money-urgent = Decided urgently, by one person: { $decision }.
money-line = { $decision } Amount: { $amount }.
money-line-unsaid = { $decision } Amount: not named.
money-ratified = Ratified: { $decision }.
money-not-ratified = Not ratified: { $decision }.
money-none = Nothing to record.
closing-intro = The minutes are then drafted from what was noted. What was not dealt with goes on the next agenda.
closing-left = Not dealt with yet, so for the next agenda:
closing-ties = If you close the meeting now, the casting vote lapses and these motions are not carried:
closing-taken = “{ $item }” is not finished. How did it end?
closing-taken-done = The meeting has dealt with it
closing-taken-later = Not dealt with: it goes on the next agenda
closing-log = Financial log, from the record{ $cited }:
closing-confirm = Is the financial log complete?
closing-yes = I have read it, and it is complete
closing-more = To be added to the log
    .hint = Leave empty where there is nothing to add.

## Confidences

button-confidential = Confidential…
confidential-intro = Members read a confidential item whole, unless they take no part in it. Everybody else reads only that there is one, and why it is confidential.
confidential-item = Which item?
confidential-marked = { $title } (confidential)
confidential-reason = Why is it confidential?
    .hint = Everybody reads this reason. Leave it empty if the item is not confidential after all.

## Dates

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

## Forms

put-looked-at = What did you look at before deciding?
    .hint = For the minutes: figures, a report, a survey.
put-text = What is to be decided?
    .hint = A whole sentence that can be carried out: “That each practice holds one flu clinic in January.”
put-replaces = Which decision does this replace?
    .hint = Leave this empty for a separate motion. If this motion is carried, the decision you choose ends and its cost no longer counts.
call-body = Which body meets?
call-kind = What kind of meeting?
call-date = On which day?
call-time = At what time?
    .hint = Local time.
call-place = Where?
    .hint = A room, or the link to join.
call-matters = What is to be discussed?
    .hint = One matter a line. Each becomes an agenda item.
call-given = Notice is given when you send this form.
call-earliest = Notice is given when you send this form. The earliest day for it is { $day }.
call-no-notice = The terms ask for no notice of such a meeting.
stand-down-intro = The meeting is called off once all of these agree{ $cited }: { $seats }.
stand-down-reason = Why?
    .hint = All members read this.
item-title = What is it about?
    .hint = A few words, as they will stand on the agenda.
item-words = More about it
    .hint = What the members need to know, in a few sentences.
put-intro = Under “{ $item }”. Everybody who is here can vote on the card until the vote is closed.
consensus-asked = Was consensus sought{ $cited }?
consensus-agreed = Yes, and all agree
    .gloss = Nobody objected when it was put. It is decided at once.
consensus-vote = Yes, and it goes to a vote
    .gloss = Not everybody agrees. Those who are here vote.
settle-outcome = How did this item end?
settle-done = Done
    .gloss = The meeting has dealt with it
settle-deferred = Put off
    .gloss = It goes on the next agenda by itself
settle-referred = Referred
    .gloss = Somebody else is to deal with it; it stays on the next agenda
settle-goes-on = Nothing was decided, so it goes on the next agenda by itself{ $cited }.
settle-in-dispute = It was not agreed a second time, so the dispute procedure deals with it now{ $cited }.
settle-note = For the minutes
    .hint = What was said and agreed, in a few sentences.
action-words = What is to be done?
    .hint = In one sentence.
action-owner = Who does it?
action-keeps = Does it commit a partner that is not here?
action-keeps-yes = Yes, and it keeps to what that partner wrote
action-due = By when?
correct-words = What is wrong?
    .hint = Please say what it should be. Your words are kept below the minutes.

## Invitations

invite-intro = Guests can speak{ $cited }. They do not vote, and do not count towards the quorum. I will tell them when and where it is, and what for.
invite-item = What are you inviting them to?
invite-person = Who is it?
invite-whole = The whole meeting
invite-name = Not in this Slack? Their name, and where they are from
    .hint = Such as: Ann Lee, Age Cymru. They are invited to the whole meeting. Please tell them yourself.
invited-to-all-no-vote = You may speak{ $cited }. You do not vote, and do not count towards the quorum.
invited-lead = { $who } invites you to a meeting of { $body }, for one item of its agenda: { $item }
invited-no-vote = You may speak to this item{ $cited }. You do not vote, and do not count towards the quorum.
invite-access = May they come into the body’s channel while their item is taken?
    .hint = They can then read everything that was ever said there. After their item I take them out again.
invite-access-yes = Yes, they may read all of it
invite-access-no = No
invited-line = { $who }, for: { $item }
button-take-back-invitation = Take this invitation back
invitation-over = This invitation was taken back.
guest-by-hand-in = I could not add { $who } to the channel for their item at the meeting of { $body } on { $moment }. Slack says: { $why }. Please add them yourself: type /invite with their name in the channel, and remove them after the item.
guest-by-hand-out = I could not remove { $who } from the channel after their item at the meeting of { $body } on { $moment }. Slack says: { $why }. Please remove them yourself: type /remove with their name in the channel.
meeting-state-stood-down = The meeting has been called off.
item-became-not-taken = Not taken at this meeting.

## Items

item-noting = To note, decided alone since the last meeting: { $decision }
item-confidential = { $title } (confidential: { $reason })
item-asks = { $title } ({ $asks })
item-asks-approve = to be approved
item-asks-note = to be noted
item-asks-review = to be reviewed
item-declarations = Declarations of interest
item-minutes = Minutes of the meeting of { $date }
item-sum = { $title }, { $amount }
item-line = { $title } – { $state }
item-state-now = now
item-state-proposed = came late, not on the agenda yet
item-state-accepted = on the agenda
item-state-done = done
item-state-ratified = ratified
item-state-not-ratified = not ratified
item-state-deferred = put off to the next meeting
item-state-referred = referred
item-state-not-taken = left off the agenda
item-left-off-by = left off the agenda by { $who }
item-on-agenda = It is on the agenda.
item-now = It was { $state }.
item-chaired-by = In the chair for this item: { $who }

## Meeting

meeting-moved-from = Moved from { $was }.
sent-until = If you cannot come, you can name { A($alternate) } until { $moment }.
sent-too-late = It is too late to name { A($alternate) }: that was possible until { $moment }.
meeting-state-missed = Its day has passed, and it was not begun here. Was it held?
notice-place = Where: { $place }
notice-lasts = How long: { $length }
notice-by = Called by { $who }.
notice-matters = To be discussed
you-said-expected = You have said that you will be there.
you-said-apologies = You have sent your apologies.
vote-too-few = Only { $votes } can vote here, and { $needed } must vote for it. Unless somebody else comes, this vote cannot carry it.
item-current = Now: { $item }
agenda-label = Agenda
button-will-come = I will be there
button-apologies = Send my apologies
button-here = I am here
button-leave = I am leaving

## Motions

motion-proposer = Who proposes it?
motion-seconders = Who seconds it?
motion-hint = It needs their support before it is put{ $cited }.
motion-hint-some = Some kinds of decision need their support before they are put{ $cited }.
motion-proposed = Proposed by { $who }.
motion-seconded = Proposed by { $who }, seconded by { $others }.

## Moving

move-meeting-intro = The agenda, apologies, guests and declarations go with it.
move-meeting-place = Change it only if the meeting is held somewhere else.
meeting-moved-kept = The agenda, apologies, guests and declarations go with it.
meeting-moved-again = It was moved once more, to { $moment }.

## Pages

button-move-meeting = Move to another day
meeting-begins = It can begin from { $moment }.
meeting-missed-how = If it was, begin it now, and note who was there and what was decided. If not, call it off.
which-meeting = Which meeting do you mean?
agenda-of = { $kind }, at { $time }.
agenda-waits = Not set yet. It still needs the agreement of: { $seats }.
agenda-not-set = Not set yet.
agenda-complete = The agenda has been set.
agenda-empty = Nobody has added an item yet. Declarations, earlier minutes and decisions to ratify come on the agenda by themselves.
late-waiting = Came late, and not on the agenda yet: { $items }. { $count ->
    [one] It waits
   *[other] They wait
 } for the agreement of: { $people }.
late-now = Came late, and not on the agenda yet: { $items }.
meetings-label = Meetings
meetings-line = { $body }, { $kind }: { $moment }. { $state }
button-stand-down = Call the meeting off
whose-vote-to-close = Whoever takes the chair closes the vote.
run-early = The meeting starts at { $time }. Until then you can note who is here; nothing can be decided.
button-begin = Begin the meeting
button-close-vote = Close the vote
button-put = Put a decision
button-settle = Finish this item
button-action = Note an action
button-close-meeting = Close the meeting
button-agree-late = Agree to put it on the agenda
take-item = Take another item
close-vote-title = Close this vote?
close-vote-sure = { $voted ->
    [one] One vote so far.
   *[other] { $voted } votes so far.
 } Once it is closed, nobody can vote or change a vote, and the result is announced.
title-run = Run the meeting
title-agenda = Agenda
hand-over-needed = The person in the chair is ruled out of this item. Hand over the chair before it is decided.
button-hand-over = Hand over the chair
button-petition-ask = Ask for a meeting

## Papers

paper-item = For which item?
paper-title = What is the paper called?
paper-link = The link to it
papers-late = Agenda and papers went out { $days ->
    [one] a day
   *[other] { $days } days
} late{ $cited }.
papers-none = No papers yet: { $items }.
papers-out-sure = The channel gets the agenda with its papers, and it is recorded when they went out.
button-add-paper = Add a paper
button-papers-out = Agenda and papers are out

## Recalled

report-missing = Nothing since { $day }: { $report }{ $cited }.
report-never = Not done yet: { $report }{ $cited }.
recalled-label = To come back to
button-matters = Risks and matters
matter-risk = Risk: { $title }
matter-attention = For attention: { $title }
matter-for = { $matter } (for { $whom })
matter-since = { $matter }, open since { $date }

## Standing down

stood-down-why = Reason: { $reason }
meeting-is-held = It is being held, or has been.

## Who is there

meeting-presiding = Presiding: { $who }.
meeting-stands-in = Presiding: { $who }, in place of the { $chair }.
meeting-nobody-presides = Nobody presides yet.
meeting-unconfirmed = Not confirmed by the member: { $names }.
meeting-guests-expected = Guests who are expected: { $names }.
meeting-guests-missing = Invited, and not there: { $names }.
meeting-not-sent = Not counted: { $person }, noted as { $alternate }. { $member } says that they did not send them.
quorum-counted = { $of ->
    [partners] { $count ->
        [one] 1 partner
       *[other] { $count } partners
     }
   *[members] { $count ->
        [one] 1 member
       *[other] { $count } members
     }
 }
meeting-quorum = { $met ->
    [yes] There is a quorum: { $counted } here, { $needed } needed.
    [no] There is no quorum: { $counted } here, { $needed } needed.
    [was-yes] There was a quorum at the end: { $counted } there, { $needed } needed.
    [was-no] There was no quorum at the end: { $counted } there, { $needed } needed.
   *[unknown] Nobody can say whether there is a quorum: a blank in the terms is open.
 }
meeting-inquorate = The meeting can go on, but it cannot decide anything{ $cited }.
left-at = { $who }, at { $time }

## Actions

actions-label = Actions
actions-none = No action is open.
actions-more = { $count ->
    [one] One more action is open.
   *[other] { $count } more actions are open.
 }
action-line = { $words } – { $who }
action-line-due = { $words } – { $who }, by { $day }
action-done = (done)
action-kept = (As the absent partner wrote beforehand.)
action-late = Late:

## Copies

copies-label = Copies of the minutes
copies-due = To be sent to the { $office } by { $day }{ $cited }.
copies-once-approved = Once the next meeting has approved these minutes, they go to the { $office }{ $cited }.
copies-late = Late: the day has passed.
copies-nobody = Nobody is named among the { $office }. Name them first: type /quorate appoint.
copy-missing = { $who }: not sent yet
copy-sent = { $who }: sent on { $day }, { $way }
copy-way-email = by e-mail
copy-way-post = by post
copy-way-hand = handed over
copy-way-mail = How?
copy-way-email-sent = I have sent them by e-mail myself
copy-way-post-sent = I have sent them by post
copy-way-hand-sent = I have handed them over
copy-going = { $who }: on its way by e-mail

## Copy forms

copy-way = How did you send them?
copy-intro = First send the text below yourself, by e-mail or post. Then say here who has it.
copy-recipients = To whom have you sent them?
copy-text = The text to send
copy-intro-mail = Quorate can e-mail the minutes for you. If you send them yourself, use the text below first, then say here how they went.
copy-recipients-mail = Who gets them?
copy-way-send = Quorate sends them now, by e-mail

## Corrections

correction-answered = { $who } has answered your correction to the minutes of { $body }, { $date } (“{ $words }”):
draft-again = Draft { $number } of the minutes of { $body }, { $date }, replaces the one that you have.
correction-said = { $who } says that something is wrong:
correction-became = Do you change the minutes?
correction-became-right = Yes, correct them
correction-became-left = No, leave them as they are
correction-words = What do you answer?
    .hint = The member reads it, and it goes into the minutes. Needed if you leave them as they are.
button-answer-correction = Answer the correction
correction-notes = The notes under each item. Change what is wrong:
correction-lead = { $who } says that something is wrong in the draft minutes of { $body }, { $date }:

## Drafted

minutes-released-on = Released to the members on { $day }.
minutes-before = These minutes were written before { $body } had Quorate. They are kept as they are.
minutes-before-where = You can read them here: { $where }
minutes-none = These minutes are a first draft. They have not been sent yet.
minutes-of-members = The minutes of { $body }, { $date }, are for those who belong to it.
minutes-being-written = The minutes of { $body }, { $date }, are being written. You will get them when they are ready.
check-ask = Please write these four words on your own copy: { $check }. If anybody alters the record of this meeting later, they will no longer fit it.
check-noted = You wrote down { $check }. If anybody alters the record of this meeting later, these words will no longer fit it.
button-witness = I wrote them down
minutes-others = Somebody else sees to them now. You need do nothing.
minutes-please = Please check the draft minutes of { $body }, { $date }.
minutes-approved-lead = The minutes of { $body }, { $date }, have been approved.
button-correct = Ask for a correction
title-minutes = Minutes

## Letters

letter-subject-minutes = Minutes of { $body }, { $date }
letter-subject-note = Decisions of { $body }, { $date }
letter-minutes = Here are the approved minutes of the meeting of { $body } on { $date }. Two files are attached: one in English and one in Welsh.
letter-note = Here is what the meeting of { $body } on { $date } decided. The minutes themselves are not approved yet. Two files are attached: one in English and one in Welsh.
letter-why = By the terms of reference, a copy goes to the { $office }{ $cited }.
letter-ask = If somebody else should get this, please tell the secretariat of { $body }.
copies-refused-line = { $who }: { $why }
copies-refused-no-address = there is no such address
copies-refused-full = their mailbox is full
copies-refused-late = the mail server has not taken the e-mail for hours
copies-refused-refused = the mail server refuses the e-mail
copies-refused-faulty = Quorate could not draw up the files. Please tell whoever runs it
copies-refused-said = { $why }. It says: “{ $said }”
copies-refused-next = To change an address, type /quorate appoint. Then send the minutes on again.

## Notes

note-in-cy = { $title }, in Welsh
note-in-en = { $title }, in English
notes-not-in-cy = { $count ->
    [one] 1 note is not in Welsh yet. You can send the draft all the same.
   *[other] { $count } notes are not in Welsh yet. You can send the draft all the same.
}
notes-not-in-en = { $count ->
    [one] 1 note is not in English yet. You can send the draft all the same.
   *[other] { $count } notes are not in English yet. You can send the draft all the same.
}
