## Members, appointments

title-appoint = Appointments
title-change-terms = Change the terms
submit-appoint = Record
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
button-appoint = Appoint or end an appointment
button-change-terms = Change the terms
button-read-terms = Read the terms
title-terms-read = Terms of reference
terms-read-intro = What your terms of reference say, as far as Quorate goes by them. Where the words are unclear, it says how they are read.
terms-read-none = You belong to no body here. Type this in a body’s own channel to read its terms.
terms-read-elsewhere = Where no clause says anything:
terms-read-clause = Clause { $clause }:
terms-read-as = How it is read: { $how }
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
appoint-agreed = Who agreed it, and when?
    .hint = For example: the meeting of 14 April 2026, minute 7.
appoint-nobody = You look after no body here. People are appointed by a body’s secretariat, or by whoever takes the chair in it.
seat-follows = { $who } now leads { $of }, and so takes this place in { $body } from { $day }: { $place }.
seat-follows-before = { $who } had it until then.
appointed-now = Recorded: { $who } is in post from { $day }. They are told, and so is the channel.
appointed-later = Recorded: { $who } takes the place on { $day }. They are told, and so is the channel.
appointment-ended-now = Recorded: { $who } has left the place. They are told, and so is the channel.
appointment-ended-later = Recorded: { $who } leaves the place on { $day }. They are told, and so is the channel.
told-appointed = You are appointed in { $body }: { $place }, from { $day }.
told-appointed-until = Your appointment ends after { $day }.
told-appointed-votes = You can vote now on { $votes }.
told-appointed-vote = “{ $title }”, until { $moment }
told-appointed-meeting = Next meeting: { $moment }.
told-appointed-agreed = Recorded by { $by }. Agreed: { $agreed }. If this is wrong, please tell { $by }.
joined = You are a member of { $body }, which now decides here in Slack. Your seat: { $place }.
joined-chair = { $who } takes the chair.
joined-votes = When there is something to vote on, it comes with buttons: one tap is your vote. Before meetings you are asked whether you have a conflict of interest.
joined-attends = You have no vote. You hear of meetings and decisions here.
joined-declare = Please declare your interests now, or say that you have none.
button-joined-votes = See what I can vote on
button-joined-members = See who is in it
told-left = Your appointment in { $body } ends on { $day }: { $place }. Votes that you have cast still count. Recorded by { $by }: please tell them if this is wrong.
changed-takes = { $who } is appointed: { $place }, from { $day }.
changed-leaves = { $who } leaves: { $place }, on { $day }.

## People outside the workspace who hold an office

title-contact = People outside
submit-contact = Record
button-contact = Change people outside Slack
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
help-look-after-outside = enter, change or end people outside Slack who hold an office
finding-contact-missing = Please choose who it is; that entry may have changed since
finding-office-missing = Please choose the office
finding-contact-taken = Somebody with the address { $email } holds that office already

## Places that change hands by two people

handover-asked = { $by } asks you to agree to a change in { $body }:
handover-ends = { $who } stops being { $place }.
handover-takes = { $who } becomes { $place } at once.
handover-takes-from = { $who } becomes { $place } on { $day }.
handover-agreed-where = Where this was agreed: { $agreed }
handover-what = This place gives power over others, so a second person must agree. Nothing changes until then.
handover-agreed = { $who } has agreed, and it applies.
handover-declined = { $who } has not agreed. Nothing has changed.
handover-sent = Nothing has changed yet: a second person must agree first. Asked: { $who }.
handover-sent-ends = Nothing has changed yet: { $leaving } would lose this place, so a second person must agree first. Asked: { $who }.
button-handover-agree = Agree
button-handover-decline = Do not agree
button-came = Attendance
title-came = Attendance
help-find-attendance = how often you came within a year; those who run a body see everybody
came-intro = { $body }: { $count ->
    [0] no meeting was held
    [one] one meeting was held
   *[other] { $count } meetings were held
 } since { $since }.
came-who = { $title }, { $who }
came-line = { $who }. Came: { $member } of { $of }. Somebody came for them: { $alternate }. Sent apologies: { $apologies }. Did not come or send word: { $neither }.
came-own = You see your own attendance. Those who run the body see everybody’s.
came-none = You hold no seat here, so there is nothing to count.
duty-member-absent = ask after a member who came to none of the last meetings and sent nobody: { $title }
recalled-label = To come back to
button-matters = Risks and matters
title-matters = Risks and matters
help-look-after-risks = risks and matters for somebody’s attention, which each agenda shows
help-look-after-groups = sub-groups: what for, who, and until when
matter-risk = Risk: { $title }
matter-attention = For attention: { $title }
matter-for = { $matter } (for { $whom })
matter-since = { $matter }, open since { $date }
matters-intro = { $body }: each agenda shows these until they are closed.
matters-none = { $body }: no risk or matter for attention is open.
button-matter-mark = Add a risk or matter
button-matter-close = Close it
title-matter = Risk, or attention
submit-matter = Add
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
matter-kept = Recorded. Each agenda shows it until it is closed.
title-matter-close = Close this matter
submit-matter-close = Close it
matter-note = How did it end?
matter-over = Recorded. Agendas no longer show it.
matter-told-risk = { $by } asks you to see to a risk in { $body }: { $title }
matter-told-attention = { $by } asks for your attention in { $body }: { $title }
title-groups = Sub-groups
title-group = Sub-group
submit-group = Save
groups-intro = Sub-groups of { $body }:
groups-none = { $body } has no sub-groups.
group-line = { $name }: { $purpose } – { $who }, until { $day }
group-nobody = nobody named yet
button-group-new = Set up a sub-group
button-group-change = Change it
button-group-end = It has ended
group-end-title = Has it ended?
group-end-sure = It will no longer be listed. What it was stays on record.
group-name = What is it called?
group-purpose = What is it for?
group-people = Who is in it?
group-ends = Its last day
    .hint = On that day you are asked whether it ends or goes on.
group-kept = Recorded. On its last day those who run the body are asked whether it ends or goes on.
group-ended = Recorded: { $name } has ended.
duty-sub-group-end = end the sub-group “{ $title }”, or give it another last day
finding-calls-missing = Please choose what it is
finding-no-such-matter = There is no such risk or matter here
    .next = Type `/quorate risks` to see what is open.
finding-matter-closed = This was closed already
    .next = You need do nothing.
finding-no-such-sub-group = There is no such sub-group here
    .next = Type `/quorate groups` to see those that there are.
finding-sub-group-ended = This sub-group has ended already
    .next = You need do nothing.

# --- what new terms change -----------------------------------------------------------------------------
review-changes = What changes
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
terms-offer = The terms of reference that come with Quorate for “{ $terms }” have changed since { $body } took them over. With the new ones, this would be different:
terms-offer-what = Nothing changes unless two of you want it: you choose a day, and a second person approves. Past decisions stay as they are.
button-terms-offer = Look at the new terms
missed-meetings = You have missed { $count ->
    [one] a meeting
   *[other] { $count } meetings running
 } of { $body }{ $cited }.
missed-votes = You have not answered { $count ->
    [one] a vote
   *[other] { $count } votes running
 } of { $body } between meetings{ $cited }.
missed-then-not-counted = Where you neither vote nor come, you are no longer counted among its members: others can decide without you.
missed-then-no-vote = You have no vote between meetings until you come to a meeting. If you cannot come, please send apologies.
missed-then-taken-up = Its next meeting is to talk about your place. If there is something that the members should know, please tell them before it.
duty-member-taken-up = put the place of this member on the agenda, who has missed as much as the terms allow: { $title }
