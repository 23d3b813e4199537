### Problems in a file of terms of reference, and the linter's remarks.

lint-place = { $name }:{ $line }: { $grade }: { $said }
lint-place-all = { $name }: { $grade }: { $said }
lint-error = error
lint-warning = warning
lint-note = note
lint-why = Why it matters: { $said }
lint-mend = What to do: { $said }
lint-clean = { $name }: no problems found.
lint-summary = { $name }: { $errors ->
    [0] no errors
    [one] 1 error
   *[other] { $errors } errors
 }, { $warnings ->
    [0] no warnings
    [one] 1 warning
   *[other] { $warnings } warnings
 }.
lint-one-at-a-time = contains terms of reference, not cases: lint checks one set at a time
lint-fill-unclear = Write --fill as NAME=VALUE, such as quorum=7. “{ $word }” is not in that form.
lint-malformed = { $problem }
    .why = Quorate can’t read the file, so nothing else was checked.
    .mend = Correct the line. “quorate schema” prints a schema that your editor can use to complete keys.
lint-share-without-base = The rule needs { $share } of “{ $count }”, but does not say of what total.
    .why = A share of all members, of those present and of the votes cast gives three different numbers.
    .mend = Add “of”, for example eligible (members who can vote), votes_present or votes_cast.
lint-blank-needed = The blank “{ $blank }” is empty, and decisions depend on it: { $question }
    .why = Nothing can be decided until it’s filled in.
    .mend = Fill it in during set-up. To try a value now, add --fill { $blank }=….
lint-blank-open = The blank “{ $blank }” is empty: { $question }
    .why = A committee can’t be set up until every required question has an answer.
    .mend = Fill it in during set-up. To try a value now, add --fill { $blank }=….
lint-blank-in-words = The clause still contains a placeholder: “{ $found }”.
    .why = It’s not listed as a blank, so no one will be asked to fill it in.
    .mend = Add an entry under “blanks” with this clause and a question, or complete the clause.
lint-half-is-not-more = The clause says “{ $words }”, but exactly half meets the rule (of: { $base }).
    .why = A majority is more than half. With an even number of votes, a tie would be carried.
    .mend = Write more_than: 1/2 instead of at_least: 1/2.
lint-half-carries = Exactly half of the votes is enough to carry a proposal (of: { $base }).
    .why = A tie would be carried, so two opposing proposals could both pass.
    .mend = Write more_than: 1/2, unless the clause means that half is enough.
lint-words-differ = The clause says “{ $words }”, but the rule says { $rule ->
    [at_least] at least
   *[other] more than
 } { $share }.
    .why = They give different results when a count is exactly on the threshold.
    .mend = Write { $rule ->
    [at_least] more_than
   *[other] at_least
 } in the rule, or correct the clause.
lint-share-differs = The clause says “{ $words }”, but the rule says { $share }.
    .why = Members read the clause but Quorate applies the rule, so results could surprise them.
    .mend = Use the same share in the rule and the clause.
lint-days-differ = The clause says “{ $words }”, but the rule counts { $days ->
    [one] 1 day
   *[other] { $days } days
 }.
    .why = People who follow the clause could miss a deadline, or be chased too early.
    .mend = Use the same number of days in the rule and the clause.
lint-working-days-worded = The clause says “{ $words }”, but { $key } counts weekends and holidays too.
    .why = Quorate would work out a different date from the one that the clause requires.
    .mend = { $key ->
        [days] Add working: true.
        [clear_days] For clear working days, write working_days. Otherwise write days and add working: true.
        [days_after] Write working_days_after: { $days }.
       *[other] Write working_days_before: { $days }, or one day more for clear days.
     }
lint-working-days-unworded = The clause says “{ $words }”, but the rule counts only working days.
    .why = The period is longer than the clause requires if it includes a weekend or a holiday.
    .mend = Count every day, or name a “reading” that says why only working days count.
lint-working-days-clear = The clause says “{ $words }”, but working_days counts clear working days.
    .why = The day of the meeting is not counted, so notice on Monday for Friday is only 3 days.
    .mend = To count the day of the meeting, write days: { $days } and working: true. Otherwise name a “reading” that says the days are clear.
lint-clear-days-worded = The clause says “{ $words }”, but { $key } does not count clear days.
    .why = Clear days leave out both the first day and the day of the meeting, so the rule is one day short.
    .mend = Add one day to the number in the rule.
lint-clear-days-shared = The clause says “{ $words }”, but meetings.clear_days makes these working days.
    .why = That setting applies to all clear days, including those for motions and tasks.
    .mend = To count every day here, write { $key ->
        [clear_days] days
       *[other] days_before
     } with one day more. Otherwise name a “reading” that says only working days count.
lint-rhythm-differs = The clause says “{ $words }”, but the rule says { $rule }.
    .why = Suggested dates and reminders to call a meeting would not follow the clause.
    .mend = Use whichever of every_weeks, every_months, in_months and times_a_year matches the clause.
lint-most-days-calendar = at_most_days counts calendar days, although the period says days: { $unit }.
    .why = The unit applies only to at_least_days, so a vote may have to close sooner than you expect.
    .mend = Check that at_most_days is a number of calendar days, or remove it.
lint-ladder-unused = The reminders for “{ $task }” under ladder.of are ignored.
    .why = ladder.of applies only to tasks that are not listed under “duties”.
    .mend = Move these settings to the task’s own “ladder”.
lint-instead-unused = “instead” is ignored on the first answer to “{ $blank }”.
    .why = The first answer always leaves the rules as they are written.
    .mend = Put these values in the rules themselves, and give “instead” to the other answers.
lint-week-of-month-unused = With every_weeks, only the weekday in “{ $day }” is used.
    .why = Meetings that are a number of weeks apart fall in different weeks of the month.
    .mend = Name only the weekday, or use every_months.
lint-class-unreached = No one can start a decision of the class “{ $class }”.
    .why = The class and its majority can never be used.
    .mend = Allow it in a channel whose opened_by names someone on the committee, or remove the class.
lint-channel-rule-unused = “{ $class }” has its own majority for a channel in which no one votes ({ $channel }).
    .why = The rule looks like a safeguard but never applies.
    .mend = Allow that channel, or remove the rule.
lint-counts-nobody = This rule counts “{ $count }” among roles that do not exist.
    .why = The count is always 0, so the rule is either always met or never met.
    .mend = Correct the entries under “who”.
lint-seat-class-unused = No rule uses the class of members “{ $class }” ({ $seats }).
    .why = An unused class has no effect. A condition may be missing.
    .mend = Use the class in the quorum or a majority, or remove it from these roles.
lint-organisation-unused = No role belongs to the organisation “{ $organisation }”.
    .why = No one can speak or vote for it.
    .mend = Give it a role, or remove it.
lint-organisation-voteless = The organisation “{ $organisation }” has no voting member.
    .why = Rules that need every organisation leave this one out, so the others decide without it.
    .mend = Give one of its roles a vote, unless it’s meant to have none.
lint-alternates-missing = The clause mentions a “{ $words }”, but no rule allows deputies.
    .why = A deputy could not vote or count towards the quorum.
    .mend = Add “alternates” with the clause, and say whether they must be named in advance.
lint-alternate-demanded = Every member needs { A($alternate) } (“{ $words }”), but { $count ->
    [one] 1 role has
   *[other] { $count } roles have
 } none: { $seats }.
    .why = An absent member without one can’t vote or count towards the quorum.
    .mend = Name them after set-up. List roles that already have one with --alternates.
lint-no-summer-time = “{ $zone }” has no summer time.
    .why = From March to October, deadlines would fall an hour later than people expect.
    .mend = Write Europe/London.
lint-meetings-uncalled = Decisions can be made at meetings, but no one can call a meeting.
    .why = Quorate needs at least one type of meeting before a meeting can decide anything.
    .mend = Add one under “meetings.kinds”, such as ordinary, with called_by and its notice period.
lint-veto-unused = Nothing can be vetoed.
    .why = A veto applies only to decisions that need a signature, and none does.
    .mend = Write needs_signature: true in each class that can be vetoed.
lint-fallback-for-all = When a meeting is not quorate, one majority applies to every type of decision.
    .why = The fallback’s majority replaces that of each class, even a larger one.
    .mend = Give each class or channel that has a different majority its own quorum. Repeat the fallback there only if it applies.
lint-title-twice = Two roles are called “{ $title }”.
    .why = Messages and lists show roles by title, so no one can tell them apart.
    .mend = Give each its own title, for example by adding its area or group.
lint-offices-together = { $organisation } holds two offices that must belong to different organisations.
    .why = The organisations have agreed that none of them holds both.
    .mend = Give one of the offices to a member from another organisation.
lint-no-cases = These terms of reference have no test cases.
    .why = A case states the expected outcome in one situation. Without cases, the rules are untested.
    .mend = Write cases below, on and above each threshold, then run: quorate lint TERMS CASES.
lint-clause-without-case = No case tests this clause.
    .why = A mistake in it would go unnoticed.
    .mend = Add a case under this clause, or one that cites it.
lint-quorum-never-met = The quorum can never be met: it needs { $needed }, and full attendance gives only { $present }.
    .why = Nothing can ever be decided ({ $class }).
    .mend = Lower the number, or correct who the rule counts.
lint-never-carried = A proposal would not be carried even with all { $for } votes in favour ({ $class }).
    .why = { $needed ->
    [0] The rule
   *[other] The rule needs { $needed } votes, so it
 } can never be met.
    .mend = Lower the number, or correct the total that the share is taken of.
lint-quorum-too-small = A quorum of { $present } is too small to carry a proposal ({ $class }): { $needed ->
    [0] even a unanimous vote would not be enough
   *[other] { $needed } in favour are needed
 }.
    .why = { $consensus ->
    [yes] Such a meeting can decide only by consensus. If one member objects, the motion falls however the others vote.
   *[no] Such a vote is quorate, but falls however people vote.
 }
    .mend = { $enough ->
    [0] Base the majority on the votes cast, or raise the quorum.
   *[other] Raise the quorum to { $enough }, or base the majority on those present or the votes cast.
 }
lint-against-carries = An extra vote against can carry a proposal ({ $class }). It falls with { $for } for and { $against } against, but is carried if the { $seat } also votes against.
    .why = Members who oppose a proposal would have to vote for it or stay away.
    .mend = Require enough votes in favour, instead of counting everyone who votes.
lint-against-takes-part = A vote against can carry a proposal ({ $class }). With { $for } for and { $against ->
    [0] none
   *[other] { $against }
 } against, too few take part. If the { $seat } also votes against, it is carried.
    .why = This follows from any minimum turnout, but members who oppose a proposal may not know it.
    .mend = Require a minimum number in favour, unless this is intended.
lint-against-makes-quorum = A vote against can carry a proposal ({ $class }). With { $for } for and { $against ->
    [0] none
   *[other] { $against }
 } against, the vote is not quorate. If the { $seat } attends and votes against, it is carried.
    .why = Members who oppose a proposal do better by staying away, and may not know it.
    .mend = Require a minimum number in favour as well as the quorum, or tell the committee.
lint-presence-carries = Attending without voting can carry a proposal ({ $class }). It falls with { $for } for and { $against } against, unless the { $seat } is also present.
    .why = A decision should depend on votes, not on who else is in the room.
    .mend = Count votes instead of attendance in the majority.
lint-for-loses = An extra vote in favour can defeat a proposal ({ $class }). It is carried with { $for } for and { $against } against, but falls if the { $seat } also votes for.
    .why = Members who support a proposal would have to vote against it or stay away.
    .mend = Set a minimum for the votes in favour, never a maximum.
lint-ballot-reopens = Items already in the plan are approved unless a member votes ({ $class }). After a single vote at a meeting, { $needed } in favour are needed.
    .why = A member who votes in favour can defeat the item by accident.
    .mend = Ask members not to vote on planned items, or make the class ratification_only.
lint-tie-unsettled = There is a casting vote, but no role chairs the committee, so no one can use it.
    .why = A tied vote would never be settled.
    .mend = Name the { CAP($chair) }’s role under “offices” (chair), or write casting_vote: false.
lint-tie-silent = No clause covers a tie ({ $class }), so { $votes } for and { $votes } against is not carried.
    .why = Members may expect the { CAP($chair) } to have a casting vote.
    .mend = Add a clause on ties and cite it under “tie”, with casting_vote true or false.

# The problem-… messages must match the English in bot/rules and bot/terms, because that is how they are found.
told-problem-value = { $said } (“{ $value }”)
told-problem-near = { $said }; did you mean “{ $near }”?
told-problem-line = line { $line }: { $said }
told-problem-missing = { $where } is missing
problem-missing = is missing
problem-unknown-key = cannot be used here; use one of: { $names }
problem-key-near = cannot be used here (did you mean '{ $near }'?); use one of: { $names }
problem-key-near-alone = cannot be used here (did you mean '{ $near }'?)
problem-key-elsewhere = cannot be used here, but as { $places }; use one of: { $names }
problem-quotes = cannot be used here: put quotes around text that contains a comma or colon
problem-some-keys = must have some of these keys: { $names }
problem-text = must be text
problem-whole-number = must be a whole number
problem-true-or-false = must be true or false
problem-list = must be a list
problem-names-with-values = must be a mapping of names to values
problem-empty-value = must not be empty
problem-one-of = must be one of: { $names }
problem-exactly-one = must say exactly one of: { $names }
problem-say-one = must say one of: { $names }
problem-none-of-these = is not a known { $what }
problem-no-organisation = is not a known organisation
problem-no-seat-here = is not a known role
problem-no-blank = is not a known blank
problem-no-class = is not a known class
problem-no-reading = is not a known reading
problem-no-weight = is not a known weight
problem-no-set = cannot be counted here; use one of: { $names }
problem-no-other-duty = is not another task in this file
problem-clause-or-reading = must name its clause or its reading
problem-comparison-beside = a comparison does not go beside { $word }; put it inside
problem-share-of = a share needs `of`, and a number must not have it
problem-only-organisations = votes are by organisation, so `who` can list only organisations
problem-goes-with-share = { $word } goes with a share
problem-table = a table needs the threshold `table`, and rows
problem-table-rises = must be in ascending order, with up_to in every row but the last
problem-share = must be a share such as "3/4"; a share above 1 is allowed only with: { $names }
problem-count-heads = each organisation has one vote, so count attendance instead
problem-weight-lacking = is a weight that this entry does not have
problem-office-without-seat = is not held by any role
problem-not-read = cannot be read: { $reason }
problem-two-seats = two offices need two different roles
problem-day = must be a date such as 2026-01-31
problem-at-least = must be at least { $number }
problem-at-most = must be at most { $number }
problem-from-to = must be from { $least } to { $most }, as the clause requires
problem-as-terms-say = must be { $number }, as the clause requires
problem-twice = appears twice
problem-one-organisation = has a vote, so it must belong to exactly one organisation
problem-two-leads = already has a lead
problem-lead-of-another = must be this role's organisation, and the role must have a vote
problem-blank-kind = needs a blank of type { $kind }
problem-no-number = has no number
problem-seats-alike = cannot be combined with each or leads
problem-special = cannot be combined with special
problem-seats-too-many = has more than { $most } members
problem-several-seats = can become several roles, so other entries cannot refer to it
problem-answers-of-a-choice = are required for a choice, and allowed only there
problem-setting-nowhere = does not match anything in this file
problem-currency = is not the code of a currency with two decimal places
problem-time-zone = is not a time zone such as Europe/London
problem-needs-signature = needs a signature, but there is no signature section
problem-needs-ratification = needs ratification, but there is no ratification section
problem-no-seat = is not a role
problem-meeting-kind = is not a type of meeting
problem-rhythm-day = must name one day, such as thursday, second-tuesday or last-friday
problem-quorum-or-none = must have to_meet, to_decide or none
problem-who-opens = must say who can start a decision
problem-alone = must be true for urgent, and only there
problem-never-certain = cannot be used while votes can be changed (may_change: true)
problem-nothing-there = is empty
problem-too-large = is larger than { $size } KiB
problem-yaml = is not YAML: { $reason }
problem-no-text = is not UTF-8 text: in your editor, choose Save As, and the encoding UTF-8
problem-tab = starts with a tab: use spaces instead
problem-curly = has a curly quote: use straight quotes, " and '
problem-id = must be lower-case letters, digits and hyphens
problem-example = must be written like { $example }
problem-not-shipped = are neither shipped terms nor a .yaml file
problem-plain-key = a key must be a plain word
problem-too-many-entries = holds more than { $most } entries here
problem-too-many-values = holds more than { $most } values
problem-too-deep = is nested more than { $most } deep
problem-two-documents = holds more than one document
problem-alias = must be written out; an alias (*) is not read
problem-anchor = must have no anchor (&)
problem-tag = must have no YAML tag
problem-name-or-blank = must be a lower-case name, or { "{" }blank: name{ "}" }
problem-needs-financial-class = needs a class with financial: true
problem-needs-words = needs its words, because a person has to read them
problem-of-class-alone = of_class goes with applies: class, and only there
problem-true-or-blank = must be true or false, or { "{" }blank: name{ "}" }
problem-number-or-blank = must be a whole number, a share such as "3/4", all, or { "{" }blank: name{ "}" }
problem-own-duty-title = is not a built-in task, so it needs a title
problem-day-blank = is not a blank for a date
problem-only-vote = only_vote goes with casting_vote: true
problem-casting-among = who goes with casting_vote: true
problem-days-of-veto = within_days goes with veto: true
problem-days-of-discussion = must say for_days or for_hours, and not both
problem-days-of-missed = days goes with then: extended or again, and only there
problem-go-on = needs a quorum to start with: to_meet or to_decide
problem-sets = must be a set that can be counted, or a list of several
problem-quorum-of-votes = a quorum of votes_cast must be a minimum, without who, each or by
problem-quorum-of-organisations = votes are by organisation, so this share needs each_organisation_at_most: 1
problem-heads-and-votes = mixes attendance and votes
problem-otherwise = otherwise goes with casting_vote: false
problem-only-for-duty = { $word } is only for the task { $duty }
problem-agenda-unfit = agenda is only for a task that is due by date, and that a meeting can agree
problem-holidays-unknown = is not a country or region with known holidays
problem-working-with-days = working goes with days; clear ones are working_days
problem-days-or-hours = must say days or hours, not both
