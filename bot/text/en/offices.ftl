## Changes of office

appoint-outgoing = If an officer is replaced, what happens to them?
    .hint = Only applies when someone is appointed. Someone who is leaving gets no other role.
appoint-outgoing-stays = They stay as a member
appoint-outgoing-leaves = They leave the committee
appoint-outgoing-swaps = They take the new officer’s old role
appoint-outgoing-role = They stay as { $title }
office-takes-after = { $who } becomes { $place } after the meeting, if the result stands.
office-continues = { $who } continues as { $place }.
office-stays = { $who } stays on the committee as { $place }.
office-stopgap = { $who } becomes { $place } for now, because no other place is free.
office-chair = Chair
office-vice-chair = Vice-Chair
office-keeps = { $who } also keeps their role as { $place }.
office-carried = The member in this role is also { $office }, until someone else is elected.
office-secretary-follows = The secretary’s powers in Quorate pass to the new Secretary.
appoint-place-powers = Secretary’s powers only
office-exchanged = { $who } stays as { $place }, and is { $office } until you elect another.
office-stopgap-unless = { $who } becomes { $place }, unless someone else is elected to that role.
office-add-place = To avoid this, first add a place with /quorate terms.
    .away = To avoid this, first add a place under Admin, in Terms of reference.
office-casting-set-aside = The casting vote on { $ref } was someone else’s to give, so it no longer counts. Open its item and enter the motion again.
office-awaited = Awaiting agreement: { $who }
office-saved = Appointment saved.
minute-as-elected = elected { $office }
minute-as-outgoing = outgoing { $office }
office-leaves = { $who } leaves the committee.
office-presides = { $who } is in the chair for the rest of this meeting.
office-request-sent = Request sent to { $who }. The list of members changes after the meeting, once a second person agrees.
office-incoming = { $who } was elected { $office } at an earlier meeting, and acts as { $office } at this one.
    .awaited = { $who } was elected { $office } at an earlier meeting, and acts as { $office } at this one. The appointment still needs a second person’s agreement.
office-not-yet = { $who } has not yet taken office as { $office }, so does not hold it at this meeting.
    .awaited = The appointment of { $who } as { $office } still needs a second person’s agreement. If you start now, they won’t hold that office at this meeting.
office-unrecorded = Did { $ref } elect a new officer? If so, the appointment must be made first, because the casting vote may be theirs.
office-cannot-preside = { $who } can’t take the chair yet, so it has not changed hands at this meeting.
office-from = This applies from { $day }.
    .dated = This is dated { $day }, but the office changes only once agreed.
office-agreed-later = { $who } agreed.
handover-fell = You no longer need to answer, because the motion does not stand.
office-over = You’re no longer { $title } of { $body_name }
    .next = You stay on the committee as { $stays_as }. Your votes, interests and cover are unchanged.
not-appointed = { $who } will not become { $place } of { $body }
    .fell = The motion that elected them does not stand.
    .cannot-hold = They no longer have a role that can hold this office.
    .no-place = The committee has no free place. The secretary can make the appointment again.
check-office = { $who } becomes { $place }.
    .title = Change officer?
    .submit = Change officer
election-undone = { $who } was not elected { $place } of { $body }
    .undone = The motion no longer stands, so the appointment that it made has been undone.
election-fell = Check who is { $place } of { $body }
    .in-office = The motion that elected { $who } no longer stands, but they have already taken office. The secretary can appoint someone else.

## Records from before 0.8.0

check-records = Check the records of { $body }
    .why = Quorate’s last version could make these mistakes. If all is right, do nothing.
check-records-voters = A pasted list could give extra votes, or leave someone out.
    .organisations = Organisations that vote: { $names }.
    .people = Voting members: { $names }.
check-records-signatories = An unrelated committee could appoint a signatory. Check that these people should sign: { $names }.
check-records-public = This public business followed from confidential business: { $names }.
    .how = To hide it, choose Mark confidential on its item, or the one that it came from.
check-records-item = item { $number } on { $date }
    .unnumbered = business on { $date }

## A member who has two places

title-check-members = Check members
duty-check-members = Check who is a member
check-members = Check who is a member of { $body }
    .why = One person holds both an office and an ordinary place. The previous officer may have been removed by mistake.
check-members-double = { $who } is listed as both { $office } and { $place }, and will keep only the office.
check-members-place = Who has the other place?
check-members-former = { $name }, who is still a member
check-members-vacant = No one: it is vacant
check-members-none = No one holds both an office and an ordinary place.
check-members-done = The list of members has been corrected.
check-members-restored = { $who } is a member again.
