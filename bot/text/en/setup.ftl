### Setting up a committee and changing its rules.

## The steps

title-setup = Set up a committee
title-setup-terms = Committee
title-setup-own = Paste your rules
title-setup-questions = Ten questions
title-setup-blanks = Details to complete
title-setup-people = Membership
title-setup-list = Check the list
title-setup-officers = Officers
title-setup-days = Appointment dates
title-setup-review = Check and send
title-setup-dropped = Draft discarded
submit-setup = Save and continue
close-setup = Close
setup-step = { $pages ->
    [1] Step { $number } of { $of }
   *[other] Step { $number } of { $of }, page { $page } of { $pages }
 }
setup-unnamed = New committee
setup-state-resume = Draft
setup-state-change = Draft of new rules
setup-state-take-back = Waiting for approval
setup-drop-sure = Everything entered in this draft will be lost.
setup-dropped = The draft has been discarded. Nothing has changed.
button-setup-new = Set up a committee
button-setup-resume = Continue
button-setup-take-back = Withdraw and edit
button-setup-back = Back
button-setup-drop = Discard draft

## Step 1: the committee

setup-source = Terms of reference
setup-source-own = Paste your own file
setup-source-kept = Our current rules
setup-name = Committee name
setup-key = Short name for references
    .hint = For example, “cluster” in cluster-2026-1. Leave it blank to base it on the name.
setup-channel = Channel
    .hint = Everyone in it, including guests, will see decisions and agendas. Type /invite @Quorate there first.
setup-language = Channel language
    .hint = Each person chooses the language of their private messages.
setup-holds_from = When does the change apply from?
    .hint = Votes that are already open keep the old rules.
setup-agreed = Who agreed it, and when?
    .hint = For example: meeting of 14 April 2026, minute 7.

## Step 2: the rules

setup-own-intro = Paste your YAML file, in parts of up to 3,000 characters.
setup-own = Part { $number }
button-setup-parts = More parts
setup-blanks-intro = Complete the details for your committee.
setup-numbers = Calculated numbers
setup-readings = Interpretation
setup-blank-clause = Clause { $clause }.
setup-blank-proposed = The clause works out at { $number }.
setup-no-organisation = None
button-setup-later = Complete later
setup-later-note = You’ll need these details before approval.

setup-questions-intro = Change any preset answer that doesn’t apply.
asked-name = What is the committee called?
    .usual = Committee
asked-members = What roles does the committee have?
    .hint = One per line, or separated by commas. “Councillor x7” adds 7. Put “(no vote)” after a non-voting role.
    .usual = Chair, Vice-Chair, Secretary, Treasurer, Member x3
asked-no-vote = (no vote)
asked-chair = Which roles are Chair and Vice-Chair?
    .hint = For example, “President, Treasurer”. Leave it blank for the first two voting roles.
asked-quorum = What is the quorum?
    .majority = More than half of the members
    .half = Half of the members
    .third = A third of the members
    .quarter = A quarter of the members
    .two-thirds = Two thirds of the members
    .number = { $count } members
asked-vote = What majority does an ordinary decision need?
    .majority = More than half of those who vote
    .majority-present = More than half of those present
    .majority-members = More than half of all members
    .two-thirds = Two thirds of those who vote
    .two-thirds-members = Two thirds of all members
    .three-quarters = Three quarters of those who vote
    .three-quarters-members = Three quarters of all members
    .all = Everyone who votes
    .all-members = Every member
asked-money = What majority does spending need?
    .same = The same as any other vote
asked-money_from = If that majority is different, when does it apply?
    .hint = For example, £500 or “Contracts over a year”. Leave it blank for all spending.
asked-tie = What happens if a vote is tied?
    .casting = The Chair has a casting vote
    .lost = The motion falls
asked-between = Can members vote between meetings?
    .no = No, only at meetings
    .number = Yes, with at least { $count ->
    [one] 1 day
   *[other] { $count } days
 } to vote
asked-notice = How many clear days’ notice does a meeting need?
    .hint = Don’t count the day of the notice or the day of the meeting.
    .no = None
    .number = { $count ->
    [one] 1 day
   *[other] { $count } days
 }
asked-conflicts = Does a member barred by an interest count towards the quorum?
    .away = No, the member does not count
    .counted = Yes, the member still counts
asked-answer-unreadable = Choose one of these instead of “{ $answer }”: { $answers }
asked-chair-unknown = Enter a role from your list, such as “{ $near }”. “{ $name }” is not on it
asked-chair-unreadable = Enter one role for the Chair and a different one for the Vice-Chair

## The files written from the ten questions

asked-written = Created { $terms } and { $cases }. All { $count } cases pass.
asked-comment = Generated from ten answers. Replace the clauses and their numbers with your own.
asked-comment-cases = Expected outcomes under these rules. Edit or add cases, then run: quorate check
asked-title-ordinary = Ordinary
asked-title-money = { $what ->
    [sum] Spending of { $sum } or more
    [over] Spending over { $sum }
    [class] { $sum }
   *[any] Spending
 }
asked-share = { $share ->
    [majority] more than half
    [two-thirds] at least two thirds
    [three-quarters] at least three quarters
   *[all] all
 } { $base ->
    [present] of the members present
    [members] of the members who can vote
   *[voting] of the votes cast
 }

## Step 3: membership

setup-people-intro = Paste your membership list, or choose people below. Leave vacancies blank.
setup-chair-needed = Needed, unless your list says who this is.
setup-roster = Membership list
    .hint = Paste roles and names from Excel, Word or an email. The list overrides anything chosen below.
setup-file = Or upload the list
    .hint = An .xlsx or .csv file. It replaces anything pasted above.
setup-seats = Members
setup-attendees = In attendance
list-file-old = Save the workbook as .xlsx without a password, then upload it again.
list-file-too-large = Upload a file of 2 MB or less.
list-file-encoding = In your spreadsheet, choose Save As, and then CSV UTF-8 or Excel Workbook (.xlsx). This file is not UTF-8 text, so names could be misread.
list-file-no-table = Save the list as .xlsx or .csv. No table was found in this file.
file-not-read = Try again. Slack did not send the file.
setup-list-intro = { $doubts ->
    [0] Check the list before you save it.
    [one] 1 row is unclear. Resolve it to save the list.
   *[other] { $doubts } rows are unclear. Resolve them to save the list.
 }
setup-list-understood = Membership
setup-list-vacant = Vacant
setup-list-since = { $who }, since { $day }
setup-list-left-out = Skipped, because no role or name was recognised: { $rows }
setup-list-unused = Columns not used: { $names }
setup-list-deputies = Members name their own deputies once the committee is set up.
setup-list-nobody = No one: the role is vacant
setup-list-outside = A contact, who can get copies but can’t act
setup-list-skip = Skip this row
setup-list-empty = Leave it blank if the role is vacant.
setup-list-no-day = Leave it blank if you don’t know.
button-setup-list = Edit list

## Steps 4 and 5: officers and dates

setup-officers-intro = The { CAP($chair) } and secretary must differ, because one approves the set-up.
setup-officers = { CAP($office) }
setup-outside = { CAP($office) } outside this workspace
    .hint = One per line: Name <name@example.org>
button-setup-outside = People outside Slack
office-secretariat = secretary
office-signatory = authorised signatory
office-authorised-officers = authorised officers
office-integrated-executive-group = Integrated Executive Group of the Regional Partnership Board
office-pooled-fund-managers = pooled fund managers
setup-since-all = When were people appointed?
    .hint = Time in office counts from this date, but annual tasks don’t. Leave it blank for the date of approval.
button-setup-each-date = Set individual dates
first-day-line = { CAP($place) }: { $person }, since { $day }
first-day-all = { $own ->
    [0] Everyone
   *[other] Everyone else
 }: since { $day }
first-day-live = { $own ->
    [0] Everyone
   *[other] Everyone else
 }: from the date of approval

## Step 6: check and send

submit-setup-review = Send for approval
submit-setup-look = Refresh
button-setup-blanks = Change rules
button-setup-people = Change people
button-setup-officers = Change officers
button-setup-days = Change dates
button-setup-terms = Change basics
review-check = Check these rules against your terms of reference.
review-not-ready = Fix these before you send
review-blanks-missing = Choose Change rules to complete { $count ->
    [one] 1 detail
   *[other] { $count } details
 } of the terms of reference.
review-no-signatory = { $gap } { $what ->
    [spending] Spending
   *[decisions] Decisions
 } can’t be signed off until you add one.
    .gap = No signatory yet.
review-ready = Nothing takes effect until { $who } approves.
review-ready-unnamed = Nothing takes effect until a second person approves.
review-looking = The rules are still being checked. Refresh in a moment.
review-not-yours = Only the { CAP($chair) } or secretary can send this for approval. Your draft is saved.
review-warnings = Worth checking
review-leavers = These people will lose their role
review-leavers-next = To give them another role, type /quorate appoint once the new rules apply.
    .away = Once the new rules apply, you can give them another role in Slack.
review-changes = What changes
review-people = People
review-members = { $count ->
    [one] 1 member
   *[other] { $count } members
 }, { $vacancies ->
    [0] no vacancies
    [one] 1 vacancy
   *[other] { $vacancies } vacancies
 }
review-full-strength = The numbers above assume that every role is filled.
review-office-chair = { CAP($chair) }: { $who }
review-office-vice-chair = Vice-Chair: { $who }
review-office-alternate-chair = Alternate { CAP($chair) }: { $who }
review-signatory = signatory
officer-line = { CAP($office) }: { $who }
review-body = Committee
review-terms = Terms of reference: { $title }
review-key = Short name: { $key }
review-parent = Reports to: { $name }
review-parent-default = Reports to: { $name }, which these rules name as the parent committee. To choose another, use Change officers.
setup-parent-default = If you leave this blank, the parent is { $name }, because these rules name it.
review-channel = Channel: #{ $name }
review-language = Language: { $languages }
review-public = Anyone in the workspace can join this channel and see decisions and agendas.
review-shared = This channel is shared with another Slack workspace, whose members can see decisions.
review-holds = Applies from { $day }
review-agreed = Agreed: { $agreed }
review-seats = Membership
review-vacant = Vacant: { $seats }
review-attendees = Others who attend
review-unplaced = These people’s roles were removed, so they won’t be added: { $who }. To keep them, tap Change people.
review-listed-twice = { $who } is listed as { $roles }. To keep one role, tap Change people.
review-days = Appointment dates
review-blanks = Other details
review-blank = { $question } { $value }
review-own-number = { $question } { $value } (the clause works out at { $meant })
review-cut = The rest is too long for Slack to show.
setup-submitted = Sent for approval.
    .next = You’ll get a message when { $who } responds.
parent-now = Parent committee: { $name }

## The list of rules

rule-default = { $rule } (default)
rule-clauses = { $rule } (clauses { $clauses })
rule-not-allowed = Not allowed
rule-not-set = not set yet
rule-then-ratified = { $rule }, then ratified at the next meeting
rule-in-channel = { $channel ->
    [meeting] At a meeting
    [urgent] For chair’s action
   *[remote] Between meetings
 }: { $rule }
rule-length = { $count } { $unit ->
    [working] { "working " }
    [clear] { "clear " }
    [clear-working] { "clear working " }
   *[other] { "" }
 }{ $unit ->
    [hours] hour
   *[other] day
 }{ $count ->
    [one] { "" }
   *[other] s
 }

rule-quorum = Quorum for decisions
rule-no-quorum = none required
rule-including = { $rule }, including { $who }
rule-and-also = { $first }, and also { $second }
rule-some-of = at least { $count } from { $who }
rule-office-chair = the { CAP($chair) }
rule-office-vice-chair = the Vice-Chair
rule-office-alternate-chair = an alternate { CAP($chair) }
rule-voteless = Members without a vote { $counted ->
    [yes] count towards the quorum
    [named] count only where the quorum names them
   *[no] don’t count towards the quorum
 }
rule-to-continue = To continue once quorate: { $rule }
rule-fallback = { $when ->
    [meeting] If the item returns to a later meeting
    [later] From attempt { $attempt }
   *[now] If not quorate
 }, this is enough: { $rule }
rule-with-vote = { $rule }, with { $vote }

rule-ordinary = Ordinary decisions
rule-spending = Spending
rule-spending-same = No special rule
rule-plus-signatory = { $rule }, plus a signatory
rule-unless-vetoed = { $rule }, unless vetoed
rule-ratification-only = Ratified at a meeting without a vote
rule-if-vote-called = If a member calls a vote: { $rule }
rule-silence = Silence counts as agreement after { $count ->
    [one] 1 day
   *[other] { $count } days
 }
rule-voters = Who can vote: { $who }
rule-own-quorum = Quorum: { $rule }
rule-own-notice = Notice: { $rule }
rule-not-between = Not by a vote between meetings

rule-voting = Voting
rule-vote-cast-by = { $organisation }: cast by { $who }
rule-vote-shared-by = { $organisation }: shared by { $who }
rule-more-organisations = Other organisations: { $count }
rule-by-organisation = Each organisation has 1 vote
rule-shown = { $shown ->
    [never] Votes are secret
   *[as-cast] Votes are shown as they are cast
 }
rule-not-at-meetings = No decisions at meetings

rule-tie = Tied vote
rule-tie-outcome = { $outcome ->
    [casting] The { CAP($chair) } has a casting vote
    [only-vote] The person in the chair votes only to break a tie
    [only-vote-in-total] The person in the chair votes only to break a tie, and then counts in the total
    [carried] The motion is carried. No casting vote
    [referred] Referred to the next meeting. No casting vote
    [above] Referred to the parent committee. No casting vote
    [not-carried] Not carried. No casting vote
   *[lost] The motion falls. No casting vote
 }
rule-tie-can-carry = Carried if the votes in favour reach the number needed
rule-otherwise = Otherwise: { $rule }
rule-failure = If not carried
rule-step = { $step ->
    [referred] referred to the next meeting
    [deferred] deferred to the next meeting
    [disputed] goes to the dispute procedure
   *[lost] falls
 }
rule-next-step = { $rule }. If not carried again, { $step }

rule-between = Votes between meetings
rule-open = { $limits ->
    [least] open for at least { $least }
    [exactly] open for { $least }
    [most] open for up to { $most }
    [least-most] open for between { $least } and { $most }
   *[none] allowed
 }
rule-urgent = Chair’s action
rule-urgent-allowed = Allowed if urgent
rule-urgent-spending = { $rule }. Spending needs a signatory
rule-urgent-by = Taken by { $who }

rule-notice = Notice of meetings
rule-no-minimum = no minimum
rule-notice-both = { $rule }, or { $count } if extraordinary

rule-frequency = Frequency of meetings
rule-deadlines = Deadlines
rule-deadline = { $task ->
    [agenda-items] Agenda items
    [papers] Papers
   *[minutes] Draft minutes
 }: { $period } { $side ->
    [before] before
   *[after] after
 } the meeting

rule-interests = Interests
rule-barred = A member barred from voting { $counts ->
    [yes] still counts towards the quorum at a meeting
   *[no] doesn’t count towards the quorum
 }
rule-barred-in-total = That member still counts in the total from which a majority is calculated
rule-members-decide = A member who declares an interest decides whether to vote

rule-deputies-word = { $word ->
    [deputy] Deputies
   *[other] { CAP($word) }s
 }
rule-cover = { $deputies } and proxies
rule-cover-allowed = { $allowed ->
    [both] Both allowed
    [deputies] { $deputies } only
    [proxies] Proxies only
   *[neither] Not allowed
 }
rule-proxy-limit = { $rule }. A member can hold { $count ->
    [one] 1 proxy
   *[other] { $count } proxies
 }
rule-proxy-any = { $rule }. A member can hold any number of proxies
rule-deputy-limit = { $deputies }: only { $count } can act at once, in the order they were named
rule-deputies-no-vote = { $deputies } can’t vote
rule-deputies-counted = { $deputies } count towards the quorum
rule-deputies-not-counted = { $deputies } don’t count towards the quorum
rule-chairs-deputy = An absent { CAP($chair) }’s { $alternate } has their powers over votes, meetings and agendas
    .members = An absent { CAP($chair) }’s { $alternate } has their powers over votes, meetings and agendas. If there is none, the members can name one

## A quorum or majority in the list of rules

rule-count = { $amount } { $what ->
    [present] present
    [voting] voting for or against
    [against] against
   *[for] in favour
 }
rule-count-other = { $counted }: { $amount }
rule-number = { $shape ->
    [each] { $count }
    [most] { $count ->
        [0] no
       *[other] at most { $count }
     }
    [all] { $total ->
        [2] both
       *[other] all { $total }
     }
   *[of] { $count } of { $total }
 }
rule-unit-members = { $number } { $total ->
    [one] member
   *[other] members
 }
rule-unit-voters = { $number } voting { $total ->
    [one] member
   *[other] members
 }
rule-unit-organisations = { $number } { $total ->
    [one] organisation
   *[other] organisations
 }
rule-unit-votes = { $number } { $total ->
    [one] vote
   *[other] votes
 }
rule-share = { $op ->
    [more_than] more than
    [at_most] at most
    [fewer_than] less than
   *[at_least] at least
 } { $share } of { $base }
rule-share-whole = { $op ->
    [more_than] more than
    [at_most] at most as many as
    [fewer_than] fewer than
   *[at_least] all
 } { $base }
rule-rounded-down = { $amount }, rounded down,
rule-adjusted = { $amount } { $sign ->
    [minus] minus
   *[plus] plus
 } { $count }
rule-each-organisation = { $rule } from each organisation
rule-not = not ({ $rule })
rule-note-among = counting only: { $who }
rule-note-weighted = weighted by { $by }
rule-note-capped = counting up to { $count } per organisation
rule-note-vacancies = { $counted ->
    [yes] vacancies count
   *[no] vacancies don’t count
 }
rule-note-floor = never fewer than { $count }
rule-note-also = also { $share }
rule-share-nearest = the number nearest to a third of { $base }
rule-share-table = a number that depends on { $base }
rule-note-turnout = if everyone takes part
rule-set-for = the votes in favour
rule-set-against = the votes against
rule-set-abstain = the abstentions
rule-set-votes_cast = the votes cast
rule-set-responded = those who vote or abstain
rule-set-votes_present = the voters present
rule-set-silent = those who don’t respond
rule-set-eligible = those who can vote
rule-set-entitled = the voting members
rule-set-seats = the full membership
rule-set-in_post = the members in post
rule-set-present = those present
rule-set-absent = those absent
rule-set-recused = those barred by an interest
rule-set-vacant = the vacancies

## Approval

activation-asked = Approve the rules for { $body }
activation-asked-change = Approve the new rules for { $body }
activation-what = Sent by { $by }. Nothing takes effect until you approve.
activation-sure-title = Approve these rules?
activation-sure = { $body } will make its decisions under these rules.
activation-done = { $who } approved the rules for { $body }.
activation-returned = { $who } asked for changes to the rules for { $body }.
activation-taken-back = { $who } withdrew the rules for { $body } to edit them.
activation-dropped = The draft rules for { $body } were discarded.
button-activate = Approve
button-return = Ask for changes
activated = { $who } approved the rules for { $body }.
returned = { $who } asked for changes to the rules for { $body }. Find out what’s needed, then type /quorate { $verb } to edit them.
    .away = { $who } asked for changes to the rules for { $body }. Find out what’s needed, then edit them under Admin.
returned-reason = { $who } asked for changes to the rules for { $body }. Type /quorate { $verb } to edit them.
    .away = { $who } asked for changes to the rules for { $body }. Edit them under Admin.
button-practice = Try a practice vote

## Appointments

joined-title = Welcome to { $body }
joined-role = Your role: { $place }
joined-votes = You’ll be asked here when your vote is needed.
    .away = You’ll be asked by email when your vote is needed.
joined-attends = You don’t have a vote. You’ll get meeting notices and decisions here.
    .away = You don’t have a vote. You’ll get meeting notices and decisions by email.
joined-declare = Declare your interests now, or confirm that you have none.
button-joined-votes = See your tasks
button-joined-members = Members
told-appointed = You’ve been appointed to { $body }
told-appointed-from = { CAP($place) }, from { $since }
told-appointed-until = { CAP($place) }, { $since } to { $until }
told-appointed-meeting = Next meeting: { $moment }
told-appointed-vote = Vote by { $moment }
told-appointed-agreed = Agreed: { $agreed }.
told-left = Your appointment ends on { $day }
    .past = Your appointment ended on { $day }
    .next = Votes you cast up to your last day still count. A result that depends on a later one may be disputed.
told-if-incorrect = If this is incorrect, tell { $by }.
changed-takes = { $who } is appointed from { $day }: { $place }.
changed-leaves = { $who } leaves on { $day }: { $place }.
    .past = { $who } left on { $day }: { $place }.
seat-follows-before = { $who } had the role until then.

## Changes to the rules

change-of-clause = { $said } (clause { $clause })
change-more = and { $count } more
change-reading = { $what }
change-question = New question: { $what }
change-seat-new = New role: { $what }
change-seat-other = Title, vote or organisation changed: { $what }
change-seat-gone = Role removed: { $what }
change-seat-more = { $what }: { $count ->
    [one] one more place.
   *[other] { $count } more places.
 }
change-seat-fewer = { $what }: { $count ->
    [one] one place fewer.
   *[other] { $count } places fewer.
 }
change-all-vacant = { $count ->
    [one] It is a vacancy.
   *[other] They are vacancies.
 }
change-some-vacant = { $count ->
    [one] One is a vacancy.
   *[other] { $count } are vacancies.
 }
change-attendee-new = New attendee: { $what }
change-attendee-other = Attendee’s title or organisation changed: { $what }
change-attendee-gone = Attendee removed: { $what }
change-duty-new = New task: { $what }
change-duty-other = Task changed: { $what }
change-duty-gone = Task removed: { $what }
change-part = Rules changed: { $what }
terms-part-quorums = the quorum
terms-part-quorum_by_channel = the quorum for votes between meetings
terms-part-ballots = how votes are cast and shown
terms-part-conflicts = declarations of interest
terms-part-contractors = warnings about spending on contractors, such as GP practices
terms-part-vacancies = vacancies
terms-part-alternates = deputies
terms-part-stand_in = cover for the Chair
terms-part-chairs_deputy = the powers of an absent officer’s deputy
terms-part-proxies = proxies
terms-part-consensus = seeking consensus before a vote
terms-part-classes = majorities
terms-part-channels = how decisions are made, and who can start a vote
terms-part-signature = the authorised signatory
terms-part-ratification = ratification
terms-part-deferral = members without delegated authority
terms-part-absence = absent organisations
terms-part-confirmation = confirming results
terms-part-tie = tied votes
terms-part-failure = proposals that are not carried
terms-part-meetings = meetings, notice and agendas
terms-part-invitation = guests
terms-part-approval = approval by a member’s organisation
terms-part-guidance = guidance and principles
terms-part-offices = the Chair and Vice-Chair
terms-part-parent = reporting to a parent committee
terms-part-currency = the currency
terms-part-year_start_month = the start of the financial year
terms-part-time_zone = the time zone
terms-part-holidays = public holidays
terms-part-words = the names of the committee and its roles
terms-part-organisations = member organisations
terms-part-supports = support needed for a request
terms-part-ladder = the timing of reminders
terms-part-weights = the weighting of votes
terms-offer-votes = In { $body }, a majority is worked out from the number of people, not the number of votes. That can give a wrong result. Quorate can count votes instead for:
setup-source-votes = Our current rules, with a majority of votes
terms-offer-what = Nothing changes until you choose a date and someone else approves. Past decisions stand.
button-terms-offer = Review changes

## Reading the rules

title-terms-read = Terms of reference
terms-read-rules = These are the rules in force.
terms-read-coming = An approved change starts on { $day }. It is not shown here.
terms-read-varied = These clauses also apply, as interpreted here. The original wording of any rule that the committee has changed is left out.
terms-read-intro = These are the clauses that Quorate applies, and how it interprets them.
terms-read-none = You’re not on a committee yet. To read a committee’s rules, use this command in its channel.
    .away = You’re not on a committee yet. To join one, ask its secretary.
terms-read-clause = { $clause ->
    [title] Title:
    [version] Version:
    [end] End of the document:
   *[other] Clause { $clause }:
 }
terms-read-elsewhere = Not covered by a clause:
terms-read-as = Interpretation: { $how }
clause-words = { $clause }: “{ $text }”
guidance-label = Guidance and principles
guidance-title = { $title }{ $cited }
guidance-missing = No link or text yet.
button-guidance = Add guidance
guidance-which = Which guidance?
guidance-other = Title of other guidance
guidance-words = Link or text
    .hint = Leave it blank to remove what’s there.
guidance-done = Guidance saved. Members can read it with /quorate clauses.
    .away = Guidance saved. Members can read it under Terms of reference.
