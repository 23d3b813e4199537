## A meeting without due notice

case-entry-without-notice = The meeting was held without due notice
result-without-notice = No decision: held without due notice
outcome-is-without-notice = No decision: held without due notice
finding-without-notice = The meeting was held without the notice that the rules require, so nothing was decided
next-without-notice = The motion goes on the next agenda.
agenda-without-notice = This meeting lacked due notice. You can record what happened, but its motions will not be decisions.
minute-without-notice = That was not the notice that the terms of reference require{ $cited }, so the meeting could take no decisions. Its motions go to the next meeting.
minute-agreed-by-all = agreed by those present

## Entering a past meeting

title-enter-meeting = Enter past meeting
submit-enter-meeting = Save meeting
call-only-past = You can enter one that has already been held.
call-past = This date has passed, so no notice or invitations go out.
call-notice-date = When was notice given?
    .hint = You can’t change this later.
call-notice-time = At what time was notice given?
call-notice-short = That is not the notice your rules require{ $cited }. This meeting’s motions will not be decisions.
call-notice-needs-consent = That is short notice{ $cited }. Without enough consent, this meeting’s motions will not be decisions.
call-past-consent = Who agreed to short notice?
    .hint = The minutes will name them.
agenda-status-past = Already held
minute-outside-notice = Notice of the meeting was given on { $day }.
finding-meeting-before-set-up = Choose { $earliest } or later. The committee wasn’t in Quorate before then, so import its earlier decisions instead
finding-meeting-kind-newer = Choose another type of meeting. Your rules didn’t have this type on that date
finding-meeting-entered-already = Choose another date. Quorate already has this meeting, so write that one up instead
finding-notice-unsaid = Say when members were given notice of the meeting
finding-notice-after-meeting = Choose a date and time before the meeting
finding-meeting-entered-afterwards = This meeting was entered after it was held, so it can’t be moved
    .next = If the date is wrong, cancel the meeting and enter it again.
finding-agenda-past = The meeting’s date has passed, so its agenda isn’t sent
    .next = Choose Record meeting to write it up.
finding-decided-since = This motion would replace { $ref }, which was decided after this meeting
    .next = Record it in the item’s notes instead.
finding-decided-since-confidential = This motion would replace { $ref }, which was decided after this meeting
    .next = Record it in the confidential sub-item’s notes instead. The heading’s notes are public.

## Minutes that are kept outside Quorate

agenda-outside-minutes = Minutes to approve that aren’t in Quorate
    .hint = The date of the meeting that they record.
console-minutes-outside = Approved, but not Quorate’s draft
    .gloss = For minutes that were circulated outside Quorate
minute-to-approve-outside = to approve the minutes of the meeting on { $day }, as circulated, as a true record.
minute-approved-outside = This draft is not the approved text. Minutes that were circulated outside Quorate were approved on { $day }.
finding-minutes-date-late = Choose a past date, before the day of this meeting
finding-minutes-not-here = This meeting’s notice doesn’t let it approve minutes
    .next = Leave this blank.
finding-minutes-known = Quorate has that meeting, and adds its minutes when they need approval
    .next = Leave this blank.

## Confirming a write-up

write-up-unconfirmed-done = Recorded. A second person will be asked to confirm it.
write-up-intro = { $count ->
    [one] { $who } recorded this for the meeting on { $date }. It isn’t final until you confirm it.
   *[other] These were recorded for the meeting on { $date }. They aren’t final until you confirm them.
}
entry-outside-notice = Notice was given outside Quorate on { $date }.
write-up-ratified = Ratified
write-up-not-ratified = Not ratified
write-up-present = { $count } present
write-up-minutes-title = Minutes of { $date }
write-up-minutes = Approved
write-up-outside-minutes = Approved as circulated outside Quorate
write-up-appointment = Took part as a new member. The appointment was entered after the meeting started.
write-up-refuse-sure = It will not count, and you can’t undo this. If the meeting has been closed, it goes on the next agenda.
write-up-refuse-appointment = Any waiting result that counted this member will not count either. You can’t undo this.
write-up-answered = Nothing more to confirm here
write-up-refused = Not confirmed
write-up-refused-effect = { $what ->
    [appointment] Check the appointment of { $member }, and end it if it is wrong. Results that counted them must be put again.
    [minutes] The earlier minutes are not approved. Record the outcome again, at this meeting or the next.
    [outside-minutes] The earlier minutes are not approved. Record the outcome again, at this meeting or the next.
   *[other] The decision still awaits ratification. Record the outcome again, at this meeting or the next.
}
duty-write-up-confirmation = Confirm the record of the meeting on { $date }
step-confirm-answer = { $what ->
    [ratified] A second person to confirm that the meeting ratified this
   *[other] A second person to confirm that the meeting refused to ratify this
}
not-ratified-unconfirmed = Stop: recorded as not ratified
not-ratified-unconfirmed-what = A second person has yet to confirm this. Do not act or spend in the meantime.
minute-appointment-unconfirmed = The appointment of { $who } was entered after the meeting started, and is to be confirmed.
minute-appointment-refused = The appointment of { $who } was entered after the meeting started, and was not confirmed.
finding-approval-unconfirmed = The approval of these minutes is already recorded, and is to be confirmed
    .next = The person who confirms it is asked when the meeting is closed.
