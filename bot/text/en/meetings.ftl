### Meetings, agendas and minutes on screen.

## Shared

meeting-name = { $body } meeting, { $date }
meeting-meant = Meeting: { $body }, { $moment }.
meeting-state-missed = The date has passed. Did the meeting go ahead?
meeting-state-stood-down = The meeting was cancelled.
cut-agenda = The rest doesn’t fit here.

## List of meetings

meetings-none = No meetings have been called. To call one, type /quorate new.
    .away = No meetings have been called.
which-meeting = Which meeting?
meetings-to-write-up = Other meetings to write up
button-choose-meeting = Choose

## Notice

notice-headline = { CAP($kind) } on { $moment }
meeting-moved-from = Moved from { $was }
notice-place = Venue: { $place }
notice-lasts = Length: { $length }
notice-invites-items = You’re invited to suggest agenda items.
notice-invites-items-by = You’re invited to suggest agenda items by { $day }.
notice-matters = For discussion
notice-by = Called by { $who }
you-said-expected = You’re attending.
button-will-come = I’ll be there
button-apologies = Send apologies
noted-expected = You’re marked as attending.
noted-present = You’re marked as present.
noted-apologies = Apologies sent.
noted-left = You’re marked as having left.
nothing-to-declare-done = Recorded: you have nothing to declare for this meeting.

## Call a meeting

call-kind = Type of meeting
call-date = Date
call-time = Time
    .hint = The committee’s local time.
call-place = Venue
    .hint = A room or a joining link.
call-matters = Agenda items
    .hint = One per line. Your numbers are kept. Paste a long agenda in parts: another box appears when one is nearly full.
call-given = Notice goes out when you submit this form.
call-earliest = Earliest date, if notice goes out now: { $day }
call-no-notice = This type of meeting has no notice period.
meeting-called-done = Meeting called. The notice is going to the channel, the members and the secretary.
    .away = Meeting called. The notice is going to the members and the secretary.

## Suggested dates

dates-title = { $kind }: suggested dates
dates-rhythm = The committee must meet { $frequency }{ $cited }.
frequency-months = { $count ->
    [one] every month
   *[other] every { $count } months
 }
frequency-weeks = { $count ->
    [one] every week
   *[other] every { $count } weeks
 }
frequency-in-months = in { $months }
frequency-yearly = { $count ->
    [1] once
    [2] twice
   *[other] { $count } times
 } in each calendar year
dates-no-rhythm = Your rules don’t say how often to meet, so dates are a month apart.
dates-usual = Usual day: { $day }
dates-usual-unread = The usual day, “{ $day }”, isn’t a single weekday, so dates follow the last meeting.
dates-last = Last meeting: { $day }
dates-latest = Next meeting due by { $day }
dates-none = The committee has no usual day yet. Choose a date when you call the meeting.
dates-moved-soon = The usual day, { $day }, has passed or leaves too little notice.
dates-moved-holiday = The usual day, { $day }, is a public holiday or a day off.
dates-moved-taken = There’s already a meeting on the usual day, { $day }.
dates-late-in-year = This could leave the year short of meetings. Meet by { $day }.
dates-late = Later than your rules allow: this meeting is due by { $day }.

## Move or cancel a meeting

button-move-meeting = Change date or venue
title-change-venue = Change venue
move-date-fixed = You can’t change this meeting’s date.
meetings-who-cancels = To cancel a meeting of { $body }, ask { $seats }.
button-keep-meeting = Keep meeting
move-place = Venue
    .hint = A room or a joining link. To change only this, keep the date and time.
venue-changed-done = Venue changed. The channel, the members and any guests are being told.
    .away = Venue changed. The members and any guests are being told.
venue-corrected-done = Venue changed. No one is being told, because the meeting’s date has passed.
headline-uninvited = You’re no longer invited
uninvited-calendar = The meeting can be removed from your calendar.
headline-venue-changed = Venue changed
venue-changed-by = Changed by { $who }.
meeting-moved-done = Meeting rescheduled. The new date is going to the channel, the members and any guests.
    .away = Meeting rescheduled. The new date is going to the members and any guests.
headline-moved = Meeting rescheduled
meeting-moved-by = Previously { $was }. Changed by { $who }.
meeting-moved-kept = The agenda, guests and declarations carry over. So do apologies, unless they were for an absence on other dates.
meeting-move-intro = The agenda, guests and declarations carry over, as do apologies that still apply.
meeting-moved-again = The meeting has since moved again, to the date above.
stand-down-intro = Cancelling needs agreement from { $seats }.
stand-down-not-held = The record will show that this meeting did not go ahead.
stand-down-reason = Reason
    .hint = All members will see this.
stand-down-asked-done = Not cancelled yet. The others who must agree have been asked.
stood-down-done = Meeting cancelled. Everyone is being told.
headline-agree-cancel = Do you agree to cancel this meeting?
headline-cancelled = Meeting cancelled
headline-closed = Meeting closed
headline-not-cancelled = Meeting not cancelled

## Agenda

title-agenda = Agenda
agenda-waits = Draft agenda, to be agreed by { $seats }
agenda-not-set = Draft agenda
agenda-complete = Agenda agreed
agenda-empty = No items yet. Declarations, minutes and ratifications are added automatically.
agenda-ask-interests = Do you have an interest in any item?
headline-agree-agenda = Agree the agenda
button-agree-agenda = Agree agenda
agenda-not-awaited = The agenda needs nothing more from you
agenda-agreed-waits = You’ve agreed the agenda. The others who must agree have been asked.
agenda-agreed-done = Agenda agreed. It’s going to the channel.
    .away = Agenda agreed. It’s going to the members.

## Add an item

item-title = Title
    .hint = A short title for the agenda.
item-words = Summary
    .hint = Members will see this on the agenda.
item-added-done = Item added to the agenda.
item-late-done = Late item sent for agreement. It’s not on the agenda yet.

## Late items

headline-late-items = { $count ->
    [one] Late item needs your agreement
   *[other] { $count } late items need your agreement
 }
headline-late-settled = Late business dealt with
item-suggested-by = Suggested by { $who }
late-waiting = Late, awaiting agreement from { $people }: { $items }
late-now = Late, not on the agenda yet: { $items }
button-leave-out = Leave out
item-left-out-done = Item left out. The person who suggested it has been told.
headline-left-out = Your item is not on the agenda
item-suggest-later = You can suggest it for a later meeting.

## Agenda items, on screen and in documents

item-declarations = Declarations of interest
item-minutes = Minutes of the meeting on { $date } and matters arising
item-noting = Chair’s action, for noting: { $title } ({ $ref })
item-to-confirm = Result to be confirmed: { $title } ({ $ref })
item-to-ratify = For ratification: { $title } ({ $ref })
item-confidential = { $title } (confidential: { $reason })
item-asks = { $title } ({ $asks })
item-asks-approve = for approval
item-asks-note = for noting
item-asks-review = for review
item-sum = { $title }, { $amount }
item-line = { $title } – { $state }
item-and = { $first }. { $second }
item-late = Late item from { $who }.
item-invited = Invited for this item: { $names }
item-chaired-by = In the chair for this item: { $who }
item-recused = Not voting on this item because of an interest: { $seats }
item-state-now = now
item-state-recording = being recorded
item-state-proposed = late, awaiting agreement
item-state-accepted = on the agenda
item-state-done = completed
item-state-ratified = ratified
item-state-not-ratified = not ratified
item-state-undecided = no decision
item-state-deferred = deferred to the next meeting
item-state-referred = referred
item-state-not-taken = left off the agenda
item-left-off-by = left off the agenda by { $who }
item-on-agenda = This item is on the agenda.
item-became-not-taken = Not reached at this meeting.

## Confidential items

button-confidential = Mark confidential
confidential-intro = Only members can see a confidential item, unless they must withdraw from it.
confidential-marked = { $title } (confidential)
confidential-reason = What everyone sees
    .hint = For example, A staffing matter. Leave it empty if the item is no longer confidential.
kept-from = Who must not read this?
    .hint = For confidential business only. A member is kept out only by a ruling, and so is anyone who later gains a vote.
    .fixed = While it is confidential, this stays hidden from { $who }.
    .signatory = Confidential business can’t be kept from { $who }, who is the only signatory. To allow that, first appoint a second signatory.
    .line = { $who }: { $line }
    .unavailable = You can’t change who this is kept from.
title-kept-from = Keep someone out
kept-from-done = Saved. Anything that someone has already read or downloaded can’t be recalled.
finding-kept-from-public = Give a reason for confidentiality too, or choose no one
finding-kept-from-signatory = Choose fewer signatories. At least one must be able to read this, to sign any spending
finding-kept-from-voter = Choose only people who have no part in the vote. A member or deputy is kept out only by a ruling
finding-kept-from-by-officer = Only an officer who can read this can change who it is kept from
confidential-done = The item is now confidential, with its papers, decisions and minutes. Notifications, emails and downloaded copies can’t be recalled.
confidential-done-with-later = The item is now confidential, with its papers, decisions and minutes. So is what followed from it: { $later }. Notifications, emails and downloaded copies can’t be recalled.
confidential-later-items = business at the meeting on { $date }
confidential-ended = The item is not confidential. Anyone who can see the agenda can read it.
mark-decision-reason = Reason
    .hint = Everyone can see the reason.
title-mark-decision = Mark confidential
submit-mark-decision = Mark confidential
mark-decision-intro = This also hides what followed from it. No vote or result changes.
    .motion = This moves its whole item to Part II. No vote or result changes.
mark-decision-done = The decision is now confidential, with its papers. Notifications, emails and downloaded copies can’t be recalled.
mark-decision-done-with-later = The decision is now confidential, with its papers. So is related business: { $later }. Notifications, emails and downloaded copies can’t be recalled.
deputy-shut-out = { $deputy } can’t read this vote
    .why = It is now confidential, and no officer has confirmed the email address of this deputy for { $member }.
    .stands = Any vote that was already cast still counts.

## Papers

paper-title = Title of the paper
paper-link = Link
paper-added-done = Paper added.
paper-added-late = Added late, on { $day }
papers-added-late = { $count ->
    [one] 1 paper was added late, on { $day }.
   *[other] { $count } papers were added late, on { $day }.
 }
papers-withdrawn = { $count ->
    [one] 1 paper was withdrawn on { $day }.
   *[other] { $count } papers were withdrawn on { $day }.
 }
headline-papers-changed = Papers changed
papers-not-told = Members haven’t been told. Send an update to tell them.
headline-papers-told = Members have the updated agenda
papers-late = The agenda and papers were sent { $days ->
    [one] 1 day
   *[other] { $days } days
} late{ $cited }.

## Risks, issues and reports

recalled-label = Still open
matter-risk = Risk: { $title }
matter-attention = For attention: { $title }
matter-for = { $matter } (for { $whom })
matter-since = { $matter }, open since { $date }
report-missing = Not done since { $day }: { $report }{ $cited }.
report-never = Not done yet: { $report }{ $cited }.

## Guests

button-invite = Invite guest
invite-intro = Guests don’t vote or count towards the quorum.
invite-item = Invited for
invite-whole = The whole meeting
invite-person = Guest
    .hint = Quorate will send them the invitation.
invite-name = Or a guest who isn’t in Slack
    .hint = Give their name and organisation. They’re invited to the whole meeting, and you’ll need to tell them.
invite-access = Add the guest to the channel during their item?
    .hint = They can read the channel’s whole history until Quorate removes them after the item.
invite-access-yes = Yes, with its whole history
invite-access-no = No
invited-line = { $who }, for: { $item }
button-take-back-invitation = Withdraw invitation
invite-guest-done = Guest added. The minutes will show whether they attended.
invite-done = Invitation sent.
take-back-done = Invitation withdrawn. The guest has been told.
headline-invited = You’re invited to a meeting
headline-invited-item = You’re invited for an agenda item
invited-by = Invited by { $who }
invited-no-vote = You can speak, but not vote or count towards the quorum.
invitation-over = Invitation withdrawn
invitation-withdrawn-by = Withdrawn by { $who }
headline-invitation-recorded = A guest was invited in your name
invitation-recorded = { $who } recorded that you invited { $guest }. If that is wrong, tell the secretary.
guest-by-hand-in = Add a guest to the channel
    .failed = Quorate could not add { $who } (Slack’s reason: { $why }).
    .next = Type /invite and their name in the channel. Remove them after their item.
guest-by-hand-out = Remove a guest from the channel
    .failed = Quorate could not remove { $who } (Slack’s reason: { $why }).
    .next = Type /remove and their name in the channel.

## Attendance

button-here = I’m here
button-leave = I’m leaving
button-everybody = Everyone is here
attendance-intro = Add people as they arrive. Remove anyone who leaves.
attendance-takes-over = A member who arrives takes over from their { $alternate }.
attendance-deputy = { $name } ({ $alternate }), { $seat }
attendance-cover = Is { $name } deputising at this meeting?
    .none = Not deputising
    .needed = Choose whether they are deputising.
attendance-both = Choose either Present or Apologies for { $names }.
attendance-never = Marked present by mistake
attendance-why = Reason for the change
    .hint = Needed if you remove someone. With no reason, anyone you add counts from now on.
attendance-why-needed = Choose whether they left or the list was wrong.
attendance-moved = Someone arrived or left
    .hint = Counts from now on
attendance-wrong = The list was wrong
    .hint = Counts from the start of the meeting
attendance-mistake = Change an earlier entry
    .hint = For someone who came or left at another item.
departure-intro = Did they leave, or were they never there? The minutes list them as present only if they left.
departure-left = Was there, then left
attendance-done = Attendance saved.
    .partly = Attendance saved, but not everyone was recorded as present. Check the list.
attendance-list-present = Present: { $names }
attendance-list-acting = Present as { $alternate }: { $names }
attendance-list-attending = In attendance: { $names }
attendance-list-expected = Expected: { $names }
attendance-list-apologies = Apologies: { $names }
attendance-list-left = Left: { $names }
left-at = { $who }, at { $time }
meeting-guests-expected = Guests expected: { $names }
meeting-guests-missing = Invited but absent: { $names }
run-as-of = Updated { $time }
button-look-again = Refresh

## Deputies at a meeting

button-acting = Add { $alternate }
acting-intro = The { $alternate } votes and counts towards the quorum.
acting-seat = Absent member
acting-person = { CAP($alternate) }
    .hint = Unless this person accepted the member’s request, any result that depends on them waits for the member to confirm.
acting-done = Added to the attendance list. If the member hadn’t named this person, they’ve been asked to confirm.
    .by-email = { acting-done } { $address }
meeting-unconfirmed = Not yet confirmed by the member: { $names }.
meeting-not-sent = Not counted: { $person }. { $member } says they did not send this person as their { $alternate }.

## Quorum

quorum-counted = { $of ->
    [partners] { $count ->
        [one] 1 partner
       *[other] { $count } partners
     }
   *[members] { $count }
 }
meeting-quorum = { $met ->
    [yes] Quorate: { $counted } present, { $needed } needed.
    [no] Not quorate: { $counted } present, { $needed } needed.
    [was-yes] The meeting was quorate when it closed ({ $counted } present, { $needed } required).
    [was-no] The meeting was not quorate when it closed ({ $counted } present, { $needed } required).
   *[unknown] The quorum is not known, because a detail in the terms of reference is incomplete.
 }
meeting-inquorate = You can discuss items but not decide them{ $cited }.
vote-quorum = For this item: { $said }

## The chair

meeting-presiding = In the chair: { $who }
meeting-stands-in = In the chair: { $who }, for the { $chair }
meeting-nobody-presides = No one is in the chair yet.
preside-intro = This person rules on interests and closes votes.
preside-item-intro = The hand-over is for this item only.
preside-seat = In the chair
preside-nobody = No one who can take the chair is marked present. Record attendance first.
preside-done = Saved. The channel shows who is in the chair.
    .away = Saved. Everyone can see who is in the chair.
    .tied = Saved. { $who } keeps the casting vote on this motion, because its vote closed before the handover.
headline-chair-handed = Chair handed over
chair-handed-on = { $who } is now in the chair.
chair-handed-on-item = { $who } is in the chair for one item.
chair-handed-you = You’re in the chair
chair-handed-you-item = You’re in the chair for one item
recorded-by = Recorded by { $who }
chair-handed-votes = You close the votes.

## Run meeting

title-run = Run meeting
meeting-begins = You can start the meeting from { $moment }.
meeting-missed-how = If so, start it now and record the attendance and decisions. If not, cancel it.
button-begin = Start meeting
run-early = You can record attendance now. Nothing can be decided until { $time }.
item-current = Now: { $item }
item-recording = Being recorded: { $item }
take-item = Go to another item
item-taken-done = Current item changed.
item-returns = Still to be decided: { $refs }. Until then, this item returns to each meeting.
item-in-dispute = Not agreed at the second attempt ({ $ref }). No further vote until the dispute procedure ends{ $cited }.
item-dispute-ended = Outcome of the dispute: { $note }

## Put motion

reach-label = Before you put the motion
reach-too-few = { $kind }: needs { $needed } in favour, but only { $votes } present can vote.
reach-consensus = A motion can still be carried by consensus.
    .except = A motion can still be carried by consensus, except for these types: { $types }
reach-remote = The proposal can go to a vote between meetings instead.
put-text = Motion
    .hint = Write it as it should appear in the minutes: “That each practice holds one flu clinic in January.”
put-replaces = Does this replace or rescind a decision?
    .hint = For a separate motion, leave this empty. A replacement’s cost is the whole cost, including anything already spent.
motion-proposer = Proposer
motion-seconders = Seconded by
motion-hint = A vote online needs these names. Otherwise you can leave them empty.
motion-proposed = Proposed by { $who }.
motion-only-seconded = Seconded by { $others }.
motion-seconded = Proposed by { $who }, seconded by { $others }.
consensus-asked = How is it being decided?
put-looked-at = Evidence considered
    .hint = This goes in the minutes, for example a report or survey.

## Close vote

vote-too-few = Needs { $needed } in favour, but only { $votes } present can vote.
money-others = Does anyone else present say this involves spending?
money-others-plan = Does anyone else present say this is not in the plan?
money-others-none = No, everyone present has been asked
vote-closed-done = Vote closed. The result is going to the channel.
    .away = Vote closed. The result is going to the members.

## Finish item

button-settle = Finish item
settle-outcome = Outcome
settle-done = Completed
    .gloss = The meeting has dealt with this item
settle-deferred = Deferred
    .gloss = Moves to the next meeting
settle-referred = Referred
    .gloss = Passed to someone else, and kept on the next agenda
settle-goes-on = A motion is still to be decided, so this item moves to the next meeting{ $cited }.
settle-in-dispute = Not agreed at the second attempt, so the dispute procedure now applies{ $cited }.
settle-note = Notes for the minutes
    .hint = Summarise the discussion. Results and actions follow the notes. To put one earlier, type [result] or [action] there.
settled-done = Saved for the minutes.

## Actions

action-words = Action
    .hint = One sentence, for the minutes.
action-owner = Who will do it?
    .hint = For several people or an outsider, name them in the action instead.
    .unknown = Slack didn’t give their name. Try again, or name them in the action instead.
action-due = Due date
action-keeps = Does this commit an absent partner?
action-keeps-yes = Yes, in line with their written position
action-added-done = Action added.
action-finished-done = Marked as done.
headline-action = New action for you
headline-action-due = Action due { $day }
headline-action-done = Action done
actions-none = There are no open actions.
action-line = { $words } – { $who }
action-line-due = { $words } – { $who }, due { $day }
action-done = (done)
action-kept = (In line with the absent partner’s written position.)
action-late = ⚠️ Overdue:

## Close meeting

closing-possible-ties = If any of these votes may be tied, get the answer that it awaits first. Closing the meeting ends the casting vote.
closing-ties = If you close the meeting now, the casting vote lapses and these motions are not carried:
closing-started = Started
closing-ended = Ended
closing-no-outcome = No one is available to write these up. They will be minuted with no outcome, and move to the next meeting:
closing-left = Moving to the next meeting:
closing-taken = Outcome of the current item: { $item }
closing-taken-done = Completed
closing-taken-later = Not completed: move to the next meeting
money-line = { $decision } Amount: { $amount }.
money-line-unsaid = { $decision } Amount: not stated.
money-line-budget = Budget: { $budget }.
money-urgent = Chair’s action: { $decision }.
money-none = Nothing to record.
closing-confirm = Is the financial log complete?
closing-yes = Yes, it’s complete
closing-more = Additions to the log
    .hint = These go in the minutes.
meeting-closed-done = Meeting closed. Check the draft minutes, then send them to the members.
headline-summary = Meeting summary
write-up-so-far = Results recorded so far
write-up-so-far-replaced = These results are now in the meeting summary
write-up-vote = Your vote: { $choice }
write-up-vote-for = Your vote on behalf of { $member }: { $choice }

## Minutes

title-minutes = Minutes
minutes-nothing = There are no minutes yet, because no meeting has been closed.
minutes-of-members = Only the committee can read these minutes.
minutes-being-written = The minutes are being drafted. You’ll get them when they’re ready.
minutes-before = These minutes are kept outside Quorate.
minutes-before-where = Read them here: { $where }
headline-minutes-none = Check and send the draft minutes
headline-minutes-confirmed = Results confirmed: send the draft minutes
minutes-await-confirmation = Some results await a second person, and the draft says which. If you wait, you’ll be told when they’re confirmed.
headline-minutes-draft = Draft minutes sent
headline-minutes-approved = Minutes approved
minutes-others = Someone else now looks after these minutes. You don’t need to do anything.
title-verification-code = Verification code
check-purpose = An auditor can use this code to check that the record has not changed since the meeting closed.
check-ask = Keep this verification code on paper: { $check }. The minutes will carry a later one.
check-noted = You’ve kept the verification code: { $check }
button-witness = Mark code as kept
note-in-cy = { $title }, in Welsh
note-in-en = { $title }, in English
notes-not-in-cy = { $count ->
    [one] 1 note isn’t in Welsh yet. You can still send the draft.
   *[other] { $count } notes aren’t in Welsh yet. You can still send the draft.
}
notes-not-in-en = { $count ->
    [one] 1 note isn’t in English yet. You can still send the draft.
   *[other] { $count } notes aren’t in English yet. You can still send the draft.
}
notes-continued = { $label } (continued)
notes-other-item = Show another item’s notes
    .hint = They don’t all fit at once. Your changes stay in the form.
minutes-cut = The rest doesn’t fit here. Download the minutes to read it.
notes-amended-done = Notes saved. Members will see them when you send the draft.
notes-order = Results and actions follow the notes. To put one earlier, type [result] or [action] there.
notes-venue = Venue
notes-summary = What have you changed?
    .hint = Members get a new draft, and this is listed with the corrections.
notes-redrafted-done = Notes saved. Members will get the new draft.
notes-unchanged-done = Nothing was changed, so there is no new draft.
send-minutes-title = Send the draft to the members?
send-minutes-sure = Members can then ask for corrections. If you edit the notes later, they get a new draft.
send-minutes-yes = Send draft
minutes-sent-done = Draft sent to every member.
headline-check-minutes = Check the draft minutes
minutes-please = You can ask for corrections until the next meeting approves them.
approve-minutes-title = Did the meeting approve the minutes?
approve-minutes-open = { $count ->
    [one] 1 correction has not been answered.
   *[other] { $count } corrections have not been answered.
}
approve-minutes-sure = The meeting must be quorate. You can’t undo this.
approve-minutes-yes = Record approval
minutes-approved-done = Minutes approved.
minutes-released-done = Minutes released to the members in the channel.
    .away = Minutes released to the members.
headline-minutes-released = Approved minutes released
minutes-released-on = Released to the members on { $day }.

## Corrections

correct-words = Correction
    .hint = Say what the minutes should say. Your words will appear at the end of the draft, and may stay in the approved minutes.
correction-done = Correction sent to the secretary.
    .officer = Correction sent to { $who }.
finding-correction-no-reader = No officer can read all of Part II, so no one can answer a correction here
    .next = Raise it at the meeting that approves these minutes.
closing-hidden = You can’t see any spending under items that are hidden from you.
headline-correction = Correction to the draft minutes
correction-said = Requested by { $who }
button-answer-correction = Answer correction
correction-became = Will you change the minutes?
correction-became-right = Yes, correct them
correction-became-left = No, leave them unchanged
correction-words = Your reply
    .hint = The member will see this, and it goes in the minutes. Required if you make no change.
correction-notes = Edit any times or notes that need correcting
correction-answered-done = Reply sent and added to the minutes.
headline-correction-accepted = Your correction was accepted
headline-correction-declined = Your correction was not accepted
correction-yours = You wrote: “{ $words }”
correction-answered = Answered by { $who }
draft-again = Draft { $number } replaces the earlier minutes
deputy-correction = { $kind ->
    [attends] The person recorded in this member’s place was sent to attend, not to vote.
    [not-nominated] The member recorded in the chair was not nominated to take it.
   *[not-sent] This member did not send the person recorded in their place.
 }

## Copies of the minutes

copies-label = Copies of the minutes
copies-none-wanted = These minutes go to members only. Your rules require no other copies.
copies-not-closed = The meeting hasn’t closed yet, so there are no minutes to send.
copies-due = Copies due to the { $office } by { $day }
copies-once-approved = Copies go to the { $office } once the minutes are approved.
copies-late = ⚠️ Overdue
copies-nobody = No one is listed for the { $office }. To add someone, type /quorate admin.
    .away = No one is listed for the { $office }. To add someone, press Admin on Home.
copy-missing = { $who }: not sent yet
copy-going = { $who }: being emailed
copy-sent = { $who }: sent { $day }, { $way }
copy-way-email = by email
copy-way-post = by post
copy-way-hand = by hand
copy-recipients = Sent to
    .hint = Send the text below yourself, then record who has it.
copy-recipients-mail = Recipients
copy-way = How did you send them?
copy-way-mail = Delivery
    .hint = To send the minutes yourself, copy the text below.
copy-way-send = Email them from Quorate now
copy-way-email-sent = Already sent by email
copy-way-post-sent = Already sent by post
copy-way-hand-sent = Already delivered by hand
copy-text = Text to send
minutes-copied-done = Copies recorded as sent.
copies-going-done = The emails are being sent. The secretary will be told if any can’t be delivered.
headline-not-emailed = Minutes not delivered
copies-refused-line = { $who }: { $why }
copies-refused-no-address = the address doesn’t exist
copies-refused-full = the mailbox is full
copies-refused-late = the mail server hasn’t accepted the email for 15 minutes or more
copies-refused-login = the mail server rejected Quorate’s login
copies-refused-refused = the mail server rejected the email
copies-refused-faulty = Quorate could not create the files
copies-refused-said = { $why } (“{ $said }”)
copies-refused-next = To change an address, type /quorate outside. Then send the copies again.
    .away = To change an address, open Members, then More, then Officers not in Slack. Then send the copies again.

## Covering email

letter-subject-minutes = Minutes of { $body }, { $date }
letter-subject-note = Decisions of { $body }, { $date }
letter-minutes = The approved minutes of the { $body } meeting on { $date } are attached, in English and Welsh.
letter-note = The decisions of the { $body } meeting on { $date } are attached, in English and Welsh. The minutes have not yet been approved.
letter-why = The terms of reference require a copy to go to the { $office }{ $cited }.
letter-ask = If this should go to someone else, tell the secretary of { $body }.

## Downloads

file-comes = Your file is on its way. Look in your messages from Quorate.
file-name-decision = Add the reference of a decision that has closed, as in /quorate file notice REFERENCE. Its result shows the reference.
file-none = There’s nothing for you to download. Documents are only available to people on a committee.
confidential-no-item = There is no item on this agenda that you can mark as confidential.
