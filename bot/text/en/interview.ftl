### The interview that turns a committee's own document into rules.

## Steps

interview-step-receipt = Your document
    .intro = You’ll confirm each rule beside its sentence.
interview-step-members = Members
interview-step-chair = Chair
interview-step-quorum = Quorum
    .intro = Enter a number, a share or both.
interview-step-quorum-roles = Roles in the quorum
interview-step-optional = Other rules
interview-step-vote = Voting
interview-step-majorities = Other majorities
    .intro = Leave blank any that don’t apply.
interview-step-tie = Tied votes
interview-step-deputies = Deputies
interview-step-conflicts = Interests
interview-step-between = Between meetings
interview-step-notice = Notice
interview-step-deadlines = Deadlines
    .intro = Quorate sends reminders for these. Leave blank any that don’t apply.
interview-step-examples-quorum = Quorum examples
    .intro = Answer from your terms of reference. Quorate’s answers come next.
interview-step-examples-vote = Voting examples
    .intro = Each meeting is quorate. Answer from your terms of reference.
interview-step-examples-notice = Notice examples
    .intro = Answer from your terms of reference.
interview-step-leftovers = Other sentences
    .intro = Check what your answers may not cover.
interview-step-sentence = One sentence
interview-step-summary = Your rules

interview-receipt = { $name }: { $pages ->
    [0] { "" }
    [one] { "1 page, " }
   *[other] { $pages } pages,{ " " }
 }{ $sentences ->
    [one] 1 sentence
   *[other] { $sentences } sentences
 }, { $clauses ->
    [0] no clause numbers
    [one] 1 clause
   *[other] { $clauses } clauses
 }.
    .pasted = Pasted text
    .found = { $count ->
        [0] No sentences seem to be about meetings or decisions. Check that this is the right document.
        [one] 1 sentence seems to be about meetings or decisions.
       *[other] { $count } sentences seem to be about meetings or decisions.
     }
    .references = It refers to: { $names }. If your rules on voting are there, add that document too.

interview-silent = Nothing was found on this. Enter what your committee does.
interview-earlier = This is the earlier answer. Check it against the text above.
interview-sources = Which sentences do your answers follow?
    .hint = Ticked sentences are cited as the source of your rules.
interview-search = { $rule }: is it in a sentence not shown here?
    .hint = Enter its clause number or a few of its words.

interview-unsupported-organisation-vote = These questions can’t give each organisation one shared vote. Give the vote to one role in each, and mark the others “(non-voting member)”.
interview-unsupported-weighted-vote = These questions can’t weight votes. Quorate will count one vote for each voting role.
interview-unsupported-veto = These questions can’t set up a veto. Quorate will announce results without it.
interview-unsupported-signature = These questions can’t require a signature or outside approval. Quorate will announce results without waiting for one.
interview-unsupported-election = Quorate doesn’t run elections. You can vote on each candidate in turn.
interview-unsupported-fallback-quorum = These questions can’t set a second quorum. Quorate will always apply the main one.
interview-unsupported-notice-days = These questions count every day, or working days. Choose working days to be sure of enough notice.

## Questions

interview-field-name = What is the committee called?
interview-field-members = What roles does the committee have?
    .hint = One per line. “Councillor x7” adds 7. Put “(no vote)” after someone who only attends, or “(non-voting member)” after a member without a vote.
interview-field-chair_role = Which role is the Chair?
interview-field-vice_chair_role = Which role is the Vice-Chair?
    .none = There is no fixed Vice-Chair
interview-field-quorum_number = Number of members needed to decide
    .hint = Include the Chair and any other roles that must be present.
interview-field-quorum_share = Share of members needed to decide
    .hint = For example: a third, 40% or more than half. Fractions of a member are rounded up.
interview-field-quorum_both = If you gave both, which applies?
    .is-larger = Whichever is larger
    .is-smaller = Whichever is smaller
interview-field-quorum_of = Who is counted?
    .hint = Needed for a share, or if some members have no vote.
    .is-voting = Voting members in post
    .is-seats = Voting members, with vacancies in the total
    .is-everyone = All members in post, with or without a vote
interview-field-quorum_chair = Must the Chair be present?
    .is-no = No
    .is-chair = Yes
    .is-either = The Chair or the Vice-Chair must be
interview-field-quorum_groups = Must any other roles be represented?
    .hint = You’ll say how many of them next.
interview-field-quorum_need = How many from those roles must be present?
    .is-1 = At least 1 from any of them
    .is-2 = At least 2 from any of them
    .is-3 = At least 3 from any of them
    .is-4 = At least 4 from any of them
    .is-each-1 = At least 1 from each
    .is-each-2 = At least 2 from each
    .is-most = More than half of those present
    .is-own = A different number from each
interview-field-quorum_counts = If each has its own number, what are they?
    .hint = For example, “3, 1”. Give them in this order: { $roles }.
interview-optional = Which of these does your committee have?
    .hint = You’ll give any details next.
    .silent = Nothing was found on any of these.
    .is-consensus = Seeking consensus before a vote
    .is-vote_other = A different majority for some decisions, such as spending
    .is-deputies = Deputies for absent members
    .is-proxies = Voting by proxy
    .is-written = Votes between meetings
    .is-urgent = Urgent decisions by one person
    .is-extra_notice = Different notice for an extraordinary meeting
    .is-short_notice = Meetings at short notice, by agreement
    .is-request = Meetings that members can demand
    .is-none = None of these
interview-field-vote_share = What share must be in favour?
    .hint = For example: more than half, two thirds, 75% or all.
interview-field-vote_of = A share of whom?
    .is-voting = Those who vote for or against
    .is-present = Those present, including any who abstain
    .is-members = All voting members, including any who are absent
interview-field-vote_other = Do some decisions need a different majority?
    .hint = For example, spending or changing the terms of reference.
    .is-no = No
    .is-yes = Yes
interview-field-consensus = Must a meeting seek consensus before it votes?
    .is-no = No
    .is-yes = Yes
interview-field-money_share = Share in favour for spending
    .hint = For example: two thirds or 75%.
interview-field-money_of = For spending, a share of whom?
interview-field-money_from = When does that majority apply?
    .hint = For example, “over £500”, “£500 or more” or “Contracts over a year”. Leave it blank for all spending.
interview-field-special_share = Share in favour for another type of decision
interview-field-special_of = For that type, a share of whom?
interview-field-special_title = What is that type of decision called?
    .hint = For example, “Changing the terms of reference”.
interview-field-tie = What happens if a vote is tied?
    .is-casting = The Chair has a second, casting vote
    .is-casting-only = The person in the chair votes only to break a tie
    .is-lost = The motion falls
interview-field-deputies = Can an absent member send a deputy?
    .is-no = No
    .is-vote = Yes, to vote and count towards the quorum
    .is-no-vote = Yes, to count towards the quorum but not vote
    .is-observe = Yes, but not to vote or count towards the quorum
interview-field-quorum_deputy = If the quorum needs a particular role, will a deputy do?
    .is-yes = Yes
    .is-no = No, the member must attend in person
interview-field-proxies = Can a member vote by proxy?
    .is-no = No
    .is-1 = Yes, and a member can hold 1 proxy
    .is-2 = Yes, and a member can hold 2 proxies
    .is-3 = Yes, and a member can hold 3 proxies
    .is-any = Yes, and a member can hold any number
interview-field-conflicts = Does a member barred by an interest count towards the quorum?
    .is-away = No, not for that item
    .is-counted = Yes, the member still counts
interview-field-written = Can members vote between meetings?
    .is-no = No, only at meetings
    .is-same = Yes, with the usual quorum and majority
    .is-all = Yes, but every voting member must agree
interview-field-written_days = If so, how many days must a vote stay open?
interview-field-urgent = Can one person take an urgent decision?
    .is-no = No
    .is-chair = Yes, the Chair
    .is-secretary = Yes, the secretary or clerk
interview-field-urgent_consult = If so, who must be consulted first?
    .hint = For example, “two other members”. The names are recorded, but their agreement isn’t checked.
interview-field-ratify = Must the next meeting ratify decisions made between meetings?
    .is-yes = Yes, all of them
    .is-urgent = Only urgent decisions by one person
    .is-no = No, they are only reported
interview-field-notice = How much notice does a meeting need?
    .hint = Quorate will refuse to call one sooner. For example: 7 days, 3 clear days, 5 working days, 48 hours or none.
interview-field-extra_notice = Notice for an extraordinary meeting
    .hint = Leave it blank if it is the same.
interview-field-short_notice = Can a meeting be held at shorter notice?
    .is-no = No
    .is-chair = Yes, if the Chair agrees
    .is-majority = Yes, if more than half of the voting members agree
    .is-all = Yes, if every voting member agrees
interview-field-request = How many members can demand a meeting?
    .hint = A number or a share. Leave it blank if they can’t.
interview-field-request_days = How soon must that meeting be called?
    .hint = For example, 10 days.
interview-field-rhythm = How often must the committee meet?
    .hint = For example: every 2 months, every 6 weeks, 4 a year, or March, June, October.
interview-field-items = How long before a meeting are agenda items due?
    .hint = For example, 10 working days.
interview-field-papers = How long before a meeting are papers sent?
    .hint = For example, 7 days or 5 working days.
interview-field-minutes = How soon after a meeting are draft minutes sent?
    .hint = For example, 14 days or 10 working days.
interview-field-review = How often are the terms of reference reviewed?
    .hint = For example: every year, or every 3 years.

interview-error-choose = Choose one of the answers.
interview-error-optional = Tick the rules that your committee has, or only “None of these”.
interview-error-needed = Choose one. Your other answers make this question apply.
interview-error-missing = Enter an answer.
interview-error-too-long = Shorten this to { $length } characters or fewer.
interview-error-role-too-long = Shorten each role to { $length } characters or fewer, with one per line.
interview-error-too-many-roles = Enter up to { $roles } roles. A larger committee needs a terms file.
interview-error-too-few-roles = Enter at least 2 voting roles.
interview-error-same-role = Choose a different role from the Chair’s.
interview-error-counts = Enter one number for each role, separated by commas.
interview-error-counts-unused = Clear this, or choose “A different number from each” above.
interview-error-no-quorum = Enter a number here, or a share below. If your committee sets none, enter 1.
interview-error-members = Enter a number from 1 to { $members }, the number of voting members.
interview-error-members-or-share = Enter a number from 1 to { $members }, or a share such as a third.
interview-error-share = Enter a share, such as more than half, two thirds, 40% or all.
interview-error-under-half = Enter more than half, or a larger share. Ties have their own question.
interview-error-no-majority = Enter the share for spending, or leave all three of its questions blank.
interview-error-no-vice-chair = Choose another answer, or go back and name the Vice-Chair’s role.
interview-error-never-quorate = Choose fewer. Even a full meeting would not be quorate.
interview-error-never-carried = Choose another answer, or change the majority. The Chair counts as present, so no vote could be carried.
interview-error-voteless-quorum = Choose another answer. Your quorum needs someone who has no vote, so a vote between meetings could never be quorate.
interview-error-days = Enter a number of days from 1 to { $days }.
interview-error-period = Enter a number and its unit, such as 7 days, 3 clear days or 5 working days. Give months as days.
interview-error-plain-period = Enter days or working days, such as 10 days.
interview-error-rhythm = Enter it like one of these: every 2 months, every 6 weeks, 4 a year, or March, June, October.
interview-error-review = Enter it like one of these: every year, every 3 years or every 6 months.
interview-error-no-sentence = Enter words exactly as they appear, or leave this blank. No sentence matches.
interview-error-several-sentences = Enter a few more of its words. Several sentences match.

## Worked examples

interview-answer = Answer
    .yes = Yes
    .no = No
    .unsaid = Our rules don’t say
    .inexpressible = Keep my earlier answer: the questions can’t express our rule
interview-example-quorum = Is the meeting quorate?
    .full = There are { $total } voting members.
    .vacancies = Only { $filled } of the { $total } voting roles are filled.
    .present = { $count ->
        [one] 1 is
       *[other] { $count } are
     } present: { $roles }.
    .voteless = Present without a vote: { $roles }.
    .no-voters = None of them is present.
    .others = { $count ->
        [one] There is also 1 member without a vote.
       *[other] There are also { $count } members without a vote.
     }
    .chair = The Chair is present.
    .no-chair = The Chair is absent.
    .vice = The Chair is absent, and the Vice-Chair is present.
    .neither = The Chair and Vice-Chair are absent.
    .deputy = One of them is a deputy, not the member: { $role }.
interview-example-vote = Is the motion carried?
    .present = { $count } of the { $total } voting members are present.
    .chair = The Chair doesn’t vote.
    .tie = The Chair is in favour, and would use a casting vote if there is one.
    .votes = { $yes } for, { $no } against{ $abstaining ->
        [0] { "" }
        [one] , 1 abstention
       *[other] , { $abstaining } abstentions
     }.
interview-example-notice = A meeting is on { $held }. Is notice on the morning of { $given } in time?
interview-example-extra_notice = An extraordinary meeting is on { $held }. Is notice on the morning of { $given } in time?
interview-others = { $count } more
interview-agrees = { $count ->
    [one] Quorate agrees with your answer.
   *[other] Quorate agrees with your { $count } answers.
 }
interview-unsaid = { $question } Quorate will answer { $outcome ->
    [yes] Yes
   *[no] No
 }. Go back if that is not what your committee does.
interview-inexpressible = { $question } { $outcome ->
    [yes] Quorate will say Yes, but the committee’s rule says No.
   *[no] Quorate will say No, but the committee’s rule says Yes.
 }
    .yes = Quorate could announce a result that your rules don’t allow, so the Chair must check such cases.
    .no = Quorate will refuse such cases, and the Chair can’t override it.
    .lead = Warning: these questions can’t express one of your rules in full.
    .next = A terms file may be able to express the rule. Quorate differs from your rule here:
interview-differs = { $question } { $outcome ->
    [yes] You answered No, but the rule below gives Yes.
   *[no] You answered Yes, but the rule below gives No.
 }
    .next = Correct the rule, or continue to answer the example again. You can say there if these questions can’t express your rule.

## Sentences that no answer covers

interview-leftover = What is this sentence?
    .left = A rule for people to apply, shown to the Chair
    .none = Not a rule on meetings or decisions
    .rule = A rule for Quorate to apply (you’ll say which next)
    .covered = The source of Quorate’s rule in this question, and nothing more
    .which = Which rule does it state?
interview-source = Does the rule cover all of this sentence?
    .covered = Yes, all of it
    .left = No, show it to the Chair as a rule for people to apply
    .none = The sentence is about something else
    .applied = Quorate’s rule: { $rule }
interview-other-spending = Other spending
interview-left-title = Rules left to people
interview-mark-enforced = Enforced
interview-mark-partly = Partly enforced, and the rest left to people
interview-mark-reminded = Reminded of
interview-mark-left = Left to people

## The rules, as Quorate will apply them

interview-share = Share
    .all = all
    .at-least = at least { $share }
    .more-than = more than { $share }
interview-often = Frequency
    .weeks = { $count ->
        [one] every week
       *[other] every { $count } weeks
     }
    .months = { $count ->
        [one] every month
       *[other] every { $count } months
     }
    .years = { $count ->
        [one] every year
       *[other] every { $count } years
     }
    .a-year = { $count ->
        [one] once a year
        [2] twice a year
       *[other] { $count } times a year
     }
    .named = in { $months }
interview-rule-members = Members
    .voting = { $count } voting members: { $roles }.
    .voteless = Members without a vote: { $roles }.
    .attending = In attendance: { $roles }.
interview-rule-chair = Chair and Vice-Chair
    .chair = Chair: { $role }.
    .vice = Vice-Chair: { $role }.
interview-rule-quorum = Quorum
    .number = The quorum is { $count } { $of ->
        [everyone] of the members, with or without a vote
       *[voting] of the voting members
     }.
    .of = { $share } of { $of ->
        [everyone] the members in post, with or without a vote
        [seats] the voting roles, including vacancies
       *[voting] the voting members in post
     }
    .share = The quorum is { $share }.
    .larger = The quorum is { $count } or { $share }, whichever is larger.
    .smaller = The quorum is { $count } or { $share }, whichever is smaller.
    .now = With no vacancies, that is { $count }.
    .is-chair = The Chair must be present.
    .is-either = The Chair or the Vice-Chair must be present.
    .some = At least { $count } must be from these roles: { $roles }.
    .each = At least { $count } must be from each of these roles: { $roles }.
    .own = At least { $count } must be from this role: { $role }.
    .most = More than half of those present must be from these roles: { $roles }.
    .deputy-yes = A deputy can meet this requirement.
    .deputy-no = A deputy cannot meet this requirement.
interview-rule-vote = Majority
    .needs = A vote is carried if { $share } of { $of ->
        [present] the voting members present
        [members] the voting members, present or not,
       *[voting] the votes for and against
     } are in favour.
    .total = { $has_chair ->
        [no] The total leaves out the Chair, vacancies and members barred by an interest.
       *[yes] The total leaves out vacancies and members barred by an interest.
     }
    .present = Anyone who counts as present is in the total, even if they cannot vote on the item.
    .proxies = Anyone who counts as present is in the total. The same share is also needed of all who respond, including by proxy.
interview-rule-consensus = Consensus
    .is-yes = A meeting seeks consensus before it votes.
    .is-no = A meeting can vote without first seeking consensus.
interview-rule-money = Majority for spending
    .same = Spending needs the same majority as any other decision.
    .by-cost = Smaller amounts need the ordinary majority.
    .other = Other spending needs the ordinary majority. The proposer chooses the type, and Quorate does not check it.
interview-rule-special = Majority for another type of decision
interview-rule-tie = Tied votes
    .is-casting = If a vote is tied, the Chair has a second, casting vote.
    .is-casting-only = The person in the chair votes only to break a tie.
    .is-lost = If a vote is tied, the motion falls.
interview-rule-deputies = Deputies
    .is-no = Members cannot send deputies.
    .is-vote = A deputy can vote, and counts towards the quorum.
    .is-no-vote = A deputy counts towards the quorum, but cannot vote.
    .is-observe = A deputy can attend, but cannot vote or count towards the quorum.
interview-rule-proxies = Proxies
    .is-no = Members cannot vote by proxy.
    .is-1 = Each member can hold 1 proxy. It does not count towards the quorum.
    .is-2 = Each member can hold 2 proxies. They do not count towards the quorum.
    .is-3 = Each member can hold 3 proxies. They do not count towards the quorum.
    .is-any = A member can hold any number of proxies. They do not count towards the quorum.
interview-rule-conflicts = Conflicts of interest
    .is-away = A member barred by an interest does not vote, or count towards the quorum for that item.
    .is-counted = A member barred by an interest does not vote, but counts towards the quorum.
interview-rule-written = Votes between meetings
    .is-no = Votes are held only at meetings.
    .is-same = A vote between meetings needs the usual quorum and majority.
    .is-all = A vote between meetings needs every voting member in favour.
    .open = Any member or the secretary can start one, open for at least { $period }.
interview-rule-urgent = Urgent decisions
    .is-no = No one can take an urgent decision alone.
    .is-chair = The Chair can take an urgent decision, giving a reason.
    .is-secretary = The secretary can take an urgent decision, giving a reason.
    .consult = To be consulted first: { $whom }.
    .any = It can be of any type, at any cost.
    .except = It can be at any cost, and of any type except: { $title }.
interview-rule-ratify = Ratification
    .is-yes = The next meeting must ratify every decision made between meetings.
    .is-urgent = The next meeting must ratify urgent decisions, but not votes between meetings.
    .is-no = Decisions made between meetings need no ratification.
interview-rule-notice = Notice of a meeting
    .period = A meeting is called at least { $period } ahead.
    .is-no = A meeting needs no minimum notice.
    .by = The Chair, Vice-Chair or secretary calls it.
    .by-chair = The Chair or secretary calls it.
interview-rule-extra_notice = Notice of an extraordinary meeting
    .period = An extraordinary meeting is called at least { $period } ahead.
    .is-no = An extraordinary meeting needs no minimum notice.
interview-rule-short_notice = Short notice
    .is-no = A meeting cannot be held at shorter notice.
    .is-chair = A meeting can be held at shorter notice if the Chair agrees.
    .is-majority = A meeting can be held at shorter notice if more than half of the voting members agree.
    .is-all = A meeting can be held at shorter notice if every voting member agrees.
interview-rule-request = Meetings on request
    .number = { $count } of the voting members can demand an extraordinary meeting.
    .share = { CAP($share) } of the voting members can demand an extraordinary meeting.
    .within = It must be called within { $period }.
interview-rule-rhythm = Frequency of meetings
    .often = The committee meets { $often }.
interview-rule-items = Agenda items
    .period = Agenda items are due { $period } before a meeting.
interview-rule-papers = Papers
    .period = Papers are due { $period } before a meeting.
interview-rule-minutes = Minutes
    .period = Draft minutes are due { $period } after a meeting.
interview-rule-review = Review
    .often = The terms of reference are reviewed { $often }.

## The command line

interview-terminal = Press Enter to accept an answer in square brackets, or type - to clear it.
    .optional = (optional)
    .several = Enter the numbers, separated by commas.
    .lines = End the list with an empty line.
    .change = Press Enter to finish, or type a sentence’s number to change its mark.
    .open = These questions are still open. Answer them in a file, then add: --answers FILE
    .lines-needed = Keep each topic’s “sources” and “shown” lines, and at least one line of every topic, even if it is blank.
    .more = Worked examples follow once these are answered.
    .not-written = Nothing was written, because some questions are open.
    .assumed = No one answered these, so Quorate used its defaults. Check each against your terms of reference:
    .unmarked = Your answers follow these sentences. Check that each says nothing more than your answers do:
    .unused = Warning: { $flag } { $answer } was not used. With your other answers, that question does not apply.
    .saved = Your answers are in { $file }. To use them again, add: --answers { $file }
    .comment = Written by quorate new-terms. A rule that cites no clause is listed under readings.
    .too-many = Give at most { $count } documents.
    .next =
        Next steps:
        1. After any edit, run quorate lint { $terms } and quorate check { $cases }
        2. In Slack, type /quorate setup and choose “Paste your own file”.
