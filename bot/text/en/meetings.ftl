## Meetings: called, held, minuted

meeting-heading = { $body }, { $date }
meeting-kind-ordinary = Ordinary meeting
meeting-kind-additional = Additional meeting
meeting-kind-extraordinary = Extraordinary meeting
meeting-state-called = It has not begun yet.
meeting-begins = It can begin from { $moment }.
meeting-state-missed = Its day has passed, and it was not begun here. Was it held?
meeting-missed-how = If it was, begin it now, and note who was there and what was decided. If not, call it off.
meeting-state-sitting = The meeting is being held.
meeting-state-closed = The meeting is over.
meeting-state-stood-down = The meeting has been called off.
meeting-presiding = Presiding: { $who }.
meeting-stands-in = Presiding: { $who }, in place of the { $chair }.
meeting-nobody-presides = Nobody presides yet.
meeting-present = Present: { $names }.
meeting-acting = Present as { $alternate }: { $names }.
meeting-unconfirmed = Not confirmed by the member: { $names }.
meeting-guests-expected = Guests who are expected: { $names }.
meeting-guests-missing = Invited, and not there: { $names }.
meeting-attending = In attendance, without a vote: { $names }.
meeting-expected = Will be there: { $names }.
meeting-not-sent = Not counted: { $person }, noted as { $alternate }. { $member } says that they did not send them.
meeting-apologies = Apologies: { $names }.
meeting-left = Has left: { $names }.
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
meeting-deadline = the close of the vote at the meeting
card-at-the-meeting = If you are at the meeting, vote here before the vote is closed there.
vote-quorum = On this item: { $said }

notice-title = { $kind } of { $body }
notice-when = *{ $token }*
notice-place = Where: { $place }
notice-lasts = How long: { $length }
length-hours = { $count ->
    [one] 1 hour
   *[other] { $count } hours
 }
length-minutes = { $count ->
    [one] 1 minute
   *[other] { $count } minutes
 }
calendar-lasts = { $said } ({ $length })
finding-length-unknown = That is no length from the list
    .next = Please choose one, or leave it empty.
notice-by = Called by { $who }.
notice-matters = To be discussed
you-said-expected = You have said that you will be there.
you-said-apologies = You have sent your apologies.
stood-down = The meeting of { $body } on { $moment } has been called off.
stood-down-why = Reason: { $reason }
stand-down-asked = Shall the meeting of { $body } on { $moment } be called off? It needs your agreement{ $cited }.
meeting-is-held = It is being held, or has been.
which-meeting = Which meeting do you mean?

tomorrow-agenda = On the agenda
tomorrow-conflict = Do you have a conflict of interest with anything on it{ $cited }?

item-declarations = Declarations of interest
item-minutes = Minutes of the meeting of { $date }
item-ratification = To ratify: { $decision }
item-sum = { $title }, { $amount }
item-line = { $title } – { $state }
item-and = { $first }. { $second }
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
item-was = It was { $state }.
item-vote-open = A vote is open on { $decision }: { $voted ->
    [one] one vote so far.
   *[other] { $voted } votes so far.
 }
item-decided = { $decision }: { $result } ({ $how }).
item-agreed = agreed by consensus
reach-label = Before you put it
reach-too-few = { $kind }: { $votes } can vote here, and { $needed } must vote for it. Unless somebody else comes, no vote can carry it.
reach-consensus = What everybody here agrees to can still be carried.
reach-remote = It can go to a vote between meetings instead.
vote-too-few = Only { $votes } can vote here, and { $needed } must vote for it. Unless somebody else comes, this vote cannot carry it.
item-voted = by a vote
item-papers = Papers: { $papers }
item-late = It came late, from { $who }.
item-numbered = { $number }. { $title }
item-current = Now: { $item }
item-became-deferred = Put off to the next meeting.
item-became-referred = Referred.
item-became-not-taken = Not taken at this meeting.
item-left-out = “{ $item }” is not on the agenda of { $body } for { $moment }. You can bring it to a later meeting.
item-on-agenda = It is on the agenda.
item-now = It was { $state }.

agenda-label = Agenda
agenda-of = { $kind }, at { $time }.
agenda-set = The agenda for the meeting on { $moment } has been set.
agenda-waits = Not set yet. It still needs the agreement of: { $seats }.
agenda-not-set = Not set yet.
agenda-complete = The agenda has been set.
agenda-empty = Nobody has added an item yet. Declarations, earlier minutes and decisions to ratify come on the agenda by themselves.
agenda-asked = Please check the agenda of { $body } for { $moment }. It needs your agreement{ $cited }.
agenda-asked-late = { $who } has brought “{ $item }” for the meeting of { $body } on { $moment }. It came late, and goes on the agenda only if you agree{ $cited }.
agenda-agreed-by-you = You have agreed to the agenda as it stands.
late-waiting = Came late, and not on the agenda yet: { $items }. { $count ->
    [one] It waits
   *[other] They wait
 } for the agreement of: { $people }.
late-now = Came late, and not on the agenda yet: { $items }.
cut-agenda = There is more than fits here.

meetings-label = Meetings
meetings-none = No meeting has been called. To call one, type /quorate meeting new.
meetings-line = { $body }, { $kind }: { $moment }. { $state }

minutes-none = These minutes are a first draft. They have not been sent yet.
minutes-draft = These minutes are a draft until the next meeting approves them.
minutes-approved = These minutes have been approved.
minutes-of-members = The minutes of { $body }, { $date }, are for those who belong to it.
minutes-being-written = The minutes of { $body }, { $date }, are being written. You will get them when they are ready.
minutes-item-approved = Approved.
minutes-item-not-approved = Not approved at this meeting.
approve-minutes-open = { $count ->
    [one] One correction has no answer yet.
   *[other] { $count } corrections have no answer yet.
}
finding-minutes-not-sent = The members do not have these minutes yet
    .next = You can send them now: open the minutes.
finding-minutes-next-meeting = The next meeting approves these minutes, while it is being held
    .next = “Minutes approved” is then under that item: “Run the meeting”.
minutes-since = Since then: { $said }
minutes-decided-on = The wording:
minutes-disputed = Disputed since: members say that what was recorded is not so. Nothing may be carried out until that is settled. { $way }
minutes-amount = Amount: { $amount }.
left-at = { $who }, at { $time }
minutes-ready = The minutes of { $body }, { $date }, have been drafted from what was noted.
check-ask = Please write these four words on your own copy: { $check }. If anybody alters the record of this meeting later, they will no longer fit it.
check-noted = You wrote down { $check }. If anybody alters the record of this meeting later, these words will no longer fit it.
button-witness = I wrote them down
minutes-others = Somebody else sees to them now. You need do nothing.
minutes-please = Please check the draft minutes of { $body }, { $date }.
minutes-approved-lead = The minutes of { $body }, { $date }, have been approved.
minutes-nothing = There are no minutes yet: no meeting has been closed.
correction-line = { $who }: { $words }
correction-open = Not answered yet.
correction-taken = Corrected.
correction-left = Left as it is.
correction-answered = { $who } has answered your correction to the minutes of { $body }, { $date } (“{ $words }”):
draft-again = Draft { $number } of the minutes of { $body }, { $date }, replaces the one that you have.
draft-changed = Corrected: “{ $words }”
draft-changed-under = Corrected under { $items }: “{ $words }”
correction-said = { $who } says that something is wrong:
correction-became = Do you change the minutes?
correction-became-right = Yes, correct them
correction-became-left = No, leave them as they are
correction-words = What do you answer?
    .hint = The member reads it, and it goes into the minutes. Needed if you leave them as they are.
button-answer-correction = Answer the correction
title-answer-correction = Answer a correction
submit-answer-correction = Send
correction-notes = The notes under each item. Change what is wrong:
correction-answered-done = Recorded in the minutes. The member has been told.
finding-correction-answered = This correction has been answered already
    .next = You need do nothing.
correction-lead = { $who } says that something is wrong in the draft minutes of { $body }, { $date }:
card-ratified-short = Ratified.
card-not-ratified-short = Not ratified.
answer-waits-short = The meeting’s answer waits for a ruling on a declared conflict.
answer-fell-short = The meeting’s answer did not stand once a declared conflict had been ruled on.
money-label = Financial log
money-line = { $decision } Amount: { $amount }.
money-line-unsaid = { $decision } Amount: not named.
money-ratified = Ratified: { $decision }.
money-not-ratified = Not ratified: { $decision }.
money-declined = The signatory has declined to sign.
committed-known = Already committed: { $amount }.
committed-unknown = The amount already committed has not been recorded.
committed-request = Record how much was already committed. This spending was not ratified:
committed-why = The financial log needs the amount.
committed-why-amount = The whole { $amount } counts as spent until you answer. Only the rest returns to the budget.
committed-not-needed = You no longer need to record an amount for this decision:
committed-amount = How much was already committed, in pounds?
    .hint = Enter 0 if nothing was. Include anything committed under an earlier version of this proposal.
committed-done = The amount is now in the financial log.
title-committed = Already committed
submit-committed = Record amount
button-record-committed = Record amount
button-change-committed = Change amount
finding-committed-above-cost = The decision was for { $named }
    .next = Enter that amount or less.
finding-spending-not-refused = The amount is only needed when a meeting refuses to ratify spending
    .next = Check the result on the decision’s card.
put-replaces = Which decision does this replace?
    .hint = Leave this empty for a separate motion. If this motion is carried, the decision you choose ends and its cost no longer counts.
finding-replaced-not-in-force = That decision is not in force on this item
    .next = Choose another decision, or leave this empty.
money-none = Nothing to record.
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
action-given = You have an action from the meeting of { $body } on { $date }:

button-call = Call a meeting
button-will-come = I will be there
button-apologies = Send my apologies
button-agenda = Show the agenda
button-add-item = Add an agenda item
button-agree-stand-down = Agree to call it off
button-stand-down = Call the meeting off
button-here = I am here
button-leave = I am leaving
button-run = Run the meeting
button-look-again = Refresh
whose-vote-to-close = Whoever takes the chair closes the vote.
run-ruling-awaited = { $who } has declared an interest. Ruling awaited.
run-ruling-done = Ruling recorded.
chair-handed-you = You preside at { $meeting }, as { $who } has noted. You close its votes.
chair-handed-you-item = You’re in the chair for one item at { $meeting }, as { $who } has noted. You close its votes.
chair-handed-on-item = { $presides } is in the chair for one item at { $meeting }, as { $who } has noted.
chair-handed-on = { $presides } presides now at { $meeting }, as { $who } has noted.
run-early = The meeting starts at { $time }. Until then you can note who is here; nothing can be decided.
run-as-of = As it was at { $time }. Others may have come or left since.
button-begin = Begin the meeting
button-everybody = Everybody is here
button-attendance = Who is here
button-acting = Somebody acts for a member
button-preside = Who presides
button-nobody-declares = Nobody has anything to declare
button-nobody-else-declares = Nobody else has anything to declare
button-close-vote = Close the vote
button-put = Put a decision
button-settle = Finish this item
button-action = Note an action
button-close-meeting = Close the meeting
button-agree-agenda = Agree to the agenda
button-agree-late = Agree to put it on the agenda
button-leave-out = Leave this item out
button-minutes = Read the minutes
button-send-minutes = Send the draft to the members
button-correct = Ask for a correction
button-approve-minutes = Minutes approved
button-notes-minutes = Edit the notes
send-minutes-title = Send the draft to the members?
send-minutes-sure = Every member gets it at once. After that the notes cannot be edited here; members can ask for corrections.
send-minutes-yes = Send it
approve-minutes-title = Did the meeting approve them?
approve-minutes-sure = A meeting approves the minutes of the last one, with a quorum. This cannot be undone.
approve-minutes-yes = Yes, approved
title-notes = Notes for the minutes
submit-notes = Save
notes-amended-done = Saved. The members see it once the draft is sent.
button-done = Mark as done
take-item = Take another item
close-vote-title = Close this vote?
close-vote-sure = { $voted ->
    [one] One vote so far.
   *[other] { $voted } votes so far.
 } Once it is closed, nobody can vote or change a vote, and the result is announced.

title-call = Call a meeting
title-stand-down = Call the meeting off
title-item = Add an agenda item
title-attendance = Who is here
title-acting = Acting for a member
title-preside = Who presides
title-put = Put a decision
title-settle = Finish this item
title-close-vote = Close the vote
title-action = Note an action
title-closing = Close the meeting
title-correct = Ask for a correction
title-minutes = Minutes
title-run = Run the meeting
title-agenda = Agenda
submit-call = Call the meeting
submit-stand-down = Call it off
submit-item = Add it
submit-attendance = Save
submit-acting = Save
submit-preside = Save
submit-put = Put it to the meeting
submit-settle = Save
submit-close-vote = Asked: close the vote
money-others = Does anybody else here say that it commits money?
money-others-plan = Does anybody else here say that it is not in the plan?
money-others-none = No. I have asked everybody here
submit-action = Save
submit-closing = Close the meeting
submit-correct = Send

call-body = Which body meets?
call-kind = What kind of meeting?
call-date = On which day?
call-time = At what time?
    .hint = Local time.
call-lasts = How long?
    .hint = If you leave it empty, calendars show one hour.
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
item-papers-field = Papers
    .hint = Links, one a line.
attendance-intro = Add whoever has come. Take out whoever has left.
attendance-here = Who is here?
attendance-takes-over = If you add a member whose { $alternate } is here, the member takes over.
attendance-deputy = { $name } ({ $alternate }), { $seat }
attendance-apologies = Who has sent apologies?
attendance-both = In both lists: { $names }. Please take them out of one.
acting-intro = Note here who acts for a member. They count towards the quorum and vote in that seat{ $cited }. If the member has not named them here, the member is asked at once, and no result depends on them until the member says yes.
acting-seat = In which seat?
acting-person = Who is the { $alternate }?
preside-intro = This person rules on conflicts and closes votes.
preside-item-intro = This is for the current item only. The hand-over ends with the item.
hand-over-needed = The person in the chair is ruled out of this item. Hand over the chair before it is decided.
button-hand-over = Hand over the chair
item-chaired-by = In the chair for this item: { $who }
preside-seat = Who presides?
preside-nobody = Nobody is noted as being here yet. Please note first who is here.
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
item-in-dispute = It was not agreed a second time ({ $ref }), so the dispute procedure deals with it{ $cited }. It can be voted on again once that has ended.
item-dispute-ended = How the dispute ended: { $note }
button-dispute-notice = Notice of the dispute was given
button-dispute-end = The dispute procedure has ended
settle-goes-on = Nothing was decided, so it goes on the next agenda by itself{ $cited }.
settle-in-dispute = It was not agreed a second time, so the dispute procedure deals with it now{ $cited }.
settle-note = For the minutes
    .hint = What was said and agreed, in a few sentences.
action-words = What is to be done?
    .hint = In one sentence.
action-owner = Who does it?
action-keeps = Does it commit a partner that is not here?
action-keeps-yes = Yes, and it keeps to what that partner wrote
partner-away = { $organisation } is not here, and has sent no position. Please note nothing that commits it{ $cited }.
partner-away-sent = { $organisation } is not here, and has sent its position. Only what keeps to that may be noted as its commitment{ $cited }.
partner-away-wrote = { $organisation } is not here, and wrote: “{ $position }” Only what keeps to that may be noted as its commitment{ $cited }.
action-due = By when?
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
correct-words = What is wrong?
    .hint = Please say what it should be. Your words are kept below the minutes.

noted-present = You are noted as being here.
noted-apologies = Your apologies are noted.
own-word = { $alternate }
meeting-meant = This is about the meeting of { $body } on { $moment }.
noted-left = It is noted that you have left.
meeting-called-done = The meeting is called. Notice is on its way to the channel, the members and the secretariat.
stand-down-asked-done = Recorded. The others whose agreement is needed have been asked.
stood-down-done = The meeting is called off. Everybody is being told.
meeting-begun-done = The meeting has begun. The channel sees who is here and what is being discussed.
item-taken-done = Recorded. This item is being discussed now.
attendance-done = Saved. The quorum is up to date.
everybody-done = Everybody is noted as being here, except those who are known to be away. If somebody is missing, take them out: “Who is here”.
nobody-declares-done = Recorded: nobody who is here has anything else to declare.
acting-done = Saved. They can vote in that seat. If the member had not named them, the member has been asked.
preside-done = Saved. The channel sees who presides.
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
correction-done = Recorded. The secretariat has been told.
minutes-approved-done = Recorded: the minutes are approved.

finding-no-such-meeting-here = There is no such meeting in this workspace
    .next = To see yours, type /quorate meeting.
finding-not-at-the-meeting = Only those who are noted as being at the meeting vote there, and you are not
    .next = If you are here, tap “I am here” on the meeting’s message in the channel, then vote again. Or ask whoever runs the meeting to note it.
finding-meeting-over = The meeting of { $held_at } { $state ->
    [stood-down] has been called off
   *[closed] is over
 }
    .next = For the next meeting, type /quorate meeting.
finding-meeting-not-begun = The meeting has not begun
    .next = Whoever runs it can begin it on its day: “Run the meeting”.
finding-meeting-begun = The meeting has begun already
    .next = Its message is in the channel.
finding-meeting-not-yet = This meeting was called for { $held_at }, and can begin from { $begins_at }
    .next = Please begin it then: people come at the time that they were told.
finding-before-its-time = The meeting starts at { $held_at }, and deals with nothing before that
    .next = Until then you can note who is here.
finding-meeting-long-past = This meeting was called for { $held_at }, and that is too long ago to decide anything at it
    .next = If it is still to be held, move it to another day: notice is then given again. If not, call it off, or close it if it was begun.
finding-meeting-dispersed = This meeting was on { $held_at }, and nobody is in the room now
    .next = Votes that were cast there count. Whoever takes the chair can close the vote; what is left goes on the next agenda.
finding-not-in-the-notice = “{ $title }” was not in the notice of this meeting, and the notice has to name what is decided
    .next = You can discuss it here, and decide it at the next meeting.
finding-not-the-caller = Only the member who called this meeting can move it
    .next = Please ask them; or call another meeting.
finding-meeting-has-answered = It is on record what the meeting of { $held_at } said when it was asked to ratify, so it was held
    .next = If more happened there, begin it and enter that. If it was not held, whoever was counted there can say so (“That is not so”).
finding-another-meeting = The meeting of { $held_at } is still being held
    .next = Please close that one first.
finding-not-running-it = Only the { $chair }, a vice-chair or the secretariat can do that
    .next = Please ask them.
finding-not-the-presider = Only whoever takes the chair at the meeting closes a vote
    .next = Please ask them; or note who presides now.
finding-not-with-this-body = Only members, those in attendance and officers of this body can do that
    .next = If you should belong to it, please tell the secretariat.
finding-presider-not-there = Whoever takes the chair must be here, and this seat is not noted as being here: { $seat }
    .next = Please note who is here, then who presides.
finding-not-to-preside = When the { $chair } is away, this member may not preside: { $seat }
    .next = Please choose another member who is here.
finding-seat-vacant = Nobody holds this seat: { $seat }
    .next = Please choose another seat.
finding-alternate-at-the-meeting = { CAP(A($alternate)) } acts in this seat at the meeting: { $seat }
    .next = Type /quorate acting and tap “I am back”, to ask for your seat; or whoever runs the meeting hands it back between two items (“Who is here”).
finding-alternate-is-there = { $person } is here for { $seat }, who sent them
    .next = If they have left, please note that first (“Who is here”).
finding-member-is-there = { $seat } is noted as being here, and keeps the seat
    .next = If they have left, please note that first (“Who is here”).
finding-presides-over-a-vote = { $seat } presides over the vote that is open
    .next = They can say themselves that they leave, or close the vote first. If nothing more is heard of them, you can note it from { $begins_at } on.
finding-chair-presides = { $seat } is here and presides
    .next = They can hand over themselves: “Run the meeting”. If they have left, please note that first.
finding-not-confirmed = { $seat } has not said yet that they sent you: you can vote, and this waits until they have
    .next = The question is in their messages. Any member can say it too.
finding-not-sent = { $seat } says that they did not send { $person }
    .next = The member can name them with /quorate alternate, if that was a mistake.
finding-not-the-member = Only the member for whom somebody acted says whether they sent them
    .next = If somebody acts in your seat, you get a message of your own.
finding-vote-still-open = The vote on { $ref } is still open
    .next = Whoever takes the chair can close it: “Run the meeting”.
finding-item-settled = “{ $title }” has been dealt with, or nothing can be put under it
    .next = Please take another item, or bring a new one.
finding-agenda-still-empty = Nothing is on the agenda yet, so there is nothing to agree to
    .next = Please add an item, or wait until somebody does.
finding-not-your-papers = Papers for “{ $title }” are added by whoever brought it, and by the secretariat, until it is taken
    .next = Please send yours to the secretariat.
finding-link-unreadable = Please give a link that begins with https://
    .next = Copy it from where the paper is kept.
finding-papers-too-many = There is no room for more papers on this item
    .next = Please put them in a folder, and give the link to that.
finding-agenda-not-agreed = The agenda is not set yet, so it cannot be out
    .next = Please ask those who set it to agree to it first.
finding-papers-sent-already = It has been said already that agenda and papers are out
    .next = You need do nothing.
title-paper = Add a paper
submit-paper = Add
paper-item = For which item?
paper-title = What is the paper called?
paper-link = The link to it
papers-late = Agenda and papers went out { $days ->
    [one] a day
   *[other] { $days } days
} late{ $cited }.
papers-none = No papers yet: { $items }.
papers-out-sure = The channel gets the agenda with its papers, and it is recorded when they went out.
papers-out-done = Recorded: agenda and papers are out.
button-next-agenda = Put it on the next agenda
to-meeting-done = It is on the agenda of the meeting on { $date }.
to-meeting-done-before = It is already on the agenda of the meeting on { $date }.
to-meeting-waits = The agenda of the meeting on { $date } is nearly ready. Those who set it have been asked whether this goes on.
to-meeting-waits-before = Those who set the agenda of the meeting on { $date } have already been asked whether this goes on.
to-meeting-none = No meeting is planned that could take this. Call one, then tap the button again.
to-meeting-none-yet = No meeting is planned that could take this. Once one is called, tap the button again.
paper-added-done = The paper is under the item.
button-add-paper = Add a paper
button-papers-out = Agenda and papers are out
finding-agenda-already-set = The agenda has been set, and nothing was added since
    .next = You need do nothing.
finding-minutes-sent-already = The members have the draft of these minutes already
    .next = If something is wrong, ask for a correction. It is kept below the minutes.
finding-minutes-not-due = There are no minutes of this meeting to send, correct or approve now
    .next = They are drafted when the meeting is closed, sent to the members, and approved at the next meeting.
finding-action-done = This is done already
    .next = You need do nothing.
finding-not-your-action = Only whoever is to do it, and those who run the meetings, can say that it is done
    .next = Please ask them.
finding-meeting-date-missing = Please choose a day and a time
finding-declarations-unasked = Please take declarations of interest first, or write here how they were asked for: { $count ->
    [one] one member who is here has
   *[other] { $count } members who are here have
 } not answered
    .next = The agenda has an item for them, which can be taken now.
declared-how = How were declarations asked for{ $cited }?
    .hint = Not answered: { $seats }. What you write goes into the minutes and settles that item.
finding-recused-on-matter = You were ruled to have a conflict on this matter, in { $ref }, so you do not decide it alone
    .next = Please let the members vote on it: type /quorate open.
finding-not-all-voted = Here, and not voted yet: { $seats }
    .next = Please ask them now. Then you can close the vote without them; the result names them.
finding-proxy-not-cast = Proxy vote not cast yet for: { $seats }
    .next = Ask the member who holds the proxy now. Then you can close the vote without it.
finding-chair-ruled-out = The person in the chair is ruled out of this item: { $seat }
    .next = Open “Run the meeting” and hand over the chair for this item first.
finding-recorder-ruled-out = You are ruled out of this matter, so you can’t put a motion on it or record its ratification
    .next = Ask the person in the chair for this item, or the secretary, to do it.
finding-new-chair-ruled-out = Someone who is ruled out of this item can’t take the chair for it: { $seat }
    .next = Choose another member who is present.
finding-others-chair-first = One of these members must take the chair for this item: { $seats }
    .next = Choose from those named.
finding-proxy-against = Not all agree. Somebody who is not here votes against by proxy
    .next = Please choose that it goes to a vote: the proxy counts there.
finding-consensus-unsaid = Please say whether consensus was sought, and found
finding-due-unreadable = This day cannot be read. Please choose it again
finding-partner-absent = { $organisation } is not here and has sent no position, so nobody of theirs is given an action
    .next = Please ask them after the meeting, or take the matter again when they are there.
finding-partner-wrote = { $organisation } is not here: an action for them has to keep to what they wrote
    .next = If it does, please say so below.
finding-owner-missing = Please choose who is to do it
