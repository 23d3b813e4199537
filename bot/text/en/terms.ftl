### Problems in a terms file, and the linter's remarks.

lint-place = { $name }:{ $line }: { $grade }: { $said }
lint-place-all = { $name }: { $grade }: { $said }
lint-error = error
lint-warning = warning
lint-note = note
lint-why = Why it matters: { $said }
lint-mend = What to do: { $said }
lint-clean = { $name }: no remarks.
lint-summary = { $name }: { $errors ->
    [0] no errors
    [one] one error
   *[other] { $errors } errors
 }, { $warnings ->
    [0] no warnings
    [one] one warning
   *[other] { $warnings } warnings
 }.
lint-one-at-a-time = holds terms, and no cases: lint reads one file of terms at a time
lint-fill-unclear = “{ $word }” cannot be read: write the name of a blank, =, and its value, such as quorum=7.
lint-malformed = { $problem }
    .why = Terms can only be applied if they are written in the form that Quorate reads, so nothing else was looked at.
    .mend = Correct the line. “quorate schema” prints the form, and an editor that knows it completes each key.
lint-share-without-base = The rule asks for { $share } of “{ $count }”, and does not say of what.
    .why = Three quarters of the members, of those present and of the votes cast are three different numbers.
    .mend = Add “of”: eligible (members who may vote), present, votes_cast, or another set that the form knows.
lint-blank-needed = The blank “{ $blank }” is open, and decisions rest on it: { $question }
    .why = Until it is filled, nothing can be decided: every outcome would be undetermined.
    .mend = Let the body fill it when it adopts the terms; to try a value now, add --fill { $blank }=….
lint-blank-open = The blank “{ $blank }” is open: { $question }
    .why = A body cannot adopt terms while a question in them has no answer.
    .mend = Let the body fill it when it adopts the terms; to try a value now, add --fill { $blank }=….
lint-blank-in-words = The clause’s words still have a gap: “{ $found }”.
    .why = Nobody will be asked for what is missing, because the terms do not list it as a blank.
    .mend = Add an entry under “blanks” with this clause and the question that fills it, or write out the words.
lint-half-is-not-more = The words say “{ $words }”, and the rule is met by exactly half (of: { $base }).
    .why = With an even number, as many for as against would carry. A majority is more than half.
    .mend = Write more_than: 1/2 instead of at_least: 1/2.
lint-half-carries = Exactly half of the votes is enough to carry (of: { $base }).
    .why = A tie would be carried, and of two opposite proposals both could be.
    .mend = Write more_than: 1/2, unless the clause really means that half is enough.
lint-words-differ = The words say “{ $words }”, and the rule says { $rule ->
    [at_least] at least
   *[other] more than
 } { $share }.
    .why = The two differ when the number falls exactly on the line: there, one carries and the other does not.
    .mend = Write { $rule ->
    [at_least] more_than
   *[other] at_least
 } in the rule, or correct the words.
lint-share-differs = The words say “{ $words }”, and the rule says { $share }.
    .why = People read the words, and the rule is what counts: a vote or a meeting would end otherwise than they expect.
    .mend = Write in the rule the share that the words name, or correct the words.
lint-days-differ = The words say “{ $words }”, and { $days ->
    [one] one day is
   *[other] { $days } days are
 } counted.
    .why = People who keep to the words would be late, or be told that something is late when it is not.
    .mend = Write in the terms the number of days that the words name, or correct the words.
lint-class-unreached = Nobody can open a decision of the class “{ $class }”.
    .why = Nobody in this body may open one in any way, so the class and its majority can never be used.
    .mend = Allow a way to open it, and name under opened_by somebody whom the body has; or remove the class.
lint-channel-rule-unused = “{ $class }” has a rule of its own for a way of deciding in which nobody votes ({ $channel }).
    .why = The rule looks like a safeguard, and it never applies.
    .mend = Allow that way of deciding, or remove the rule.
lint-counts-nobody = This rule counts “{ $count }” among seats that the terms do not have.
    .why = It always counts nobody, so what it asks for is either never met or always met.
    .mend = Correct the seats, classes, office or organisations under “who”.
lint-seat-class-unused = No rule names the class of seats “{ $class }” ({ $seats }).
    .why = A class that no rule asks about changes nothing: a condition may have been forgotten.
    .mend = Name it in the quorum or in a vote, or leave these seats in the common class.
lint-organisation-unused = No seat is of the organisation “{ $organisation }”.
    .why = Nobody can speak or vote for it.
    .mend = Give it a seat, or remove it.
lint-organisation-voteless = No seat of the organisation “{ $organisation }” has a vote.
    .why = Where one of each organisation must be there, or agree, this one is not asked: the others decide without it.
    .mend = Give a seat of it a vote, unless the organisation is really to have none.
lint-alternates-missing = The words speak of a “{ $words }”, and the terms provide for no alternates.
    .why = Anybody who acts for an absent member would neither count towards a quorum nor vote.
    .mend = Add “alternates”, with the clause, and say whether notice of them is needed.
lint-alternate-demanded = The terms want every member to have { A($alternate) } (“{ $words }”), and { $count ->
    [one] one seat has
   *[other] { $count } seats have
 } none named: { $seats }.
    .why = A member who is away without one counts neither towards a quorum nor in a vote.
    .mend = Name them when the body adopts the terms; those who are named already can be given with --alternates.
lint-no-summer-time = “{ $zone }” has no summer time.
    .why = From March to October each deadline falls an hour later than the clocks on the wall say.
    .mend = Write Europe/London.
lint-meetings-uncalled = Decisions can be taken at a meeting, and nobody can call one.
    .why = Without a kind of meeting no meeting can be entered in Quorate, and nothing can be decided at one.
    .mend = Name a kind of meeting under “meetings”, “kinds”, such as ordinary, with who calls it (called_by) and the days of notice.
lint-veto-unused = Nothing can be vetoed.
    .why = Only decisions that need a signature wait for the other body, and none does.
    .mend = Write needs_signature: true in each class that it may veto.
lint-fallback-for-all = Without a quorum, one rule carries every kind of decision.
    .why = The vote of the fallback replaces the rule of each class, a larger majority too.
    .mend = Give a class that needs more a quorum of its own.
lint-title-twice = Two seats are called “{ $title }”.
    .why = Messages and lists name seats by their titles, so nobody can tell these two apart.
    .mend = Give each its own title, such as the place or the group that it stands for.
lint-offices-together = The same organisation, { $organisation }, holds two offices that the terms want held by different ones.
    .why = The organisations have agreed that none of them holds both.
    .mend = Give one of the two offices to a seat of another organisation.
lint-no-cases = There are no cases to check these terms by.
    .why = A case says in one sentence what the terms should do in a situation. Without cases nobody has checked them.
    .mend = Write a file of cases, below, on and above each line, and name it after the terms: quorate lint TERMS CASES.
lint-clause-without-case = No case shows what this clause does.
    .why = Nobody has written down what it should do in a situation, so a mistake in it would go unnoticed.
    .mend = Add a case under this clause, or one that cites it.
lint-quorum-never-met = Not even everybody is a quorum: { $present } would count, and { $needed } are needed.
    .why = Nothing can ever be decided ({ $class }).
    .mend = Lower the number, or correct whom the rule counts.
lint-never-carried = Not even { $for } votes for, which is every vote there is, would carry ({ $class }).
    .why = { $needed ->
    [0] The rule
   *[other] The rule asks for { $needed } votes and
 } cannot be met by any possible vote.
    .mend = Lower the number, or correct the base that the share is taken of.
lint-quorum-too-small = { $present ->
    [one] One member is
   *[other] { $present } members are
 } a quorum, and too few to carry a vote ({ $class }): { $needed ->
    [0] all of them for it would not be enough
   *[other] { $needed } votes for are needed
 }.
    .why = { $consensus ->
    [yes] Such a meeting can decide only by consensus. It can carry nothing contested: as soon as one member objects, the matter is lost however the others vote.
   *[no] Such a vote is quorate, and lost however those who take part vote.
 }
    .mend = { $enough ->
    [0] Take the share of the votes cast, or raise the quorum.
   *[other] Raise the quorum to { $enough }, or take the share of those present or of the votes cast.
 }
lint-against-carries = One more vote against carries what was lost ({ $class }): with { $for } for and { $against } against it is lost; when the { $seat } votes against as well, it is carried.
    .why = Members who are against a proposal would have to vote for it, or stay away.
    .mend = Count the votes for, and ask for enough of them, instead of counting all who vote.
lint-against-takes-part = A vote against can carry ({ $class }): with { $for } for and { $against ->
    [0] nobody
   *[other] { $against }
 } against too few take part; when the { $seat } votes against as well, enough do, and it is carried.
    .why = That follows from every rule on how many must take part. Members who are against may not know it.
    .mend = Nothing, if the rule is meant so; or ask for so many votes for.
lint-against-makes-quorum = A vote against can carry ({ $class }): with { $for } for and { $against ->
    [0] nobody
   *[other] { $against }
 } against there is no quorum; when the { $seat } comes and votes against, there is one, and it is carried.
    .why = Members who are against do better by staying away than by voting, and may not know it.
    .mend = Ask for so many votes for, besides the quorum; or let the body know that the rule is so.
lint-presence-carries = One more person there, who does not vote, carries what was lost ({ $class }): { $for } for and { $against } against, and the { $seat } comes in.
    .why = A decision should turn on votes, and not on who else is in the room.
    .mend = Count votes instead of heads in the rule for the vote.
lint-for-loses = One more vote for loses what was carried ({ $class }): { $for } for and { $against } against, and the { $seat } votes for it as well.
    .why = Members who want a proposal would have to vote against it, or stay away.
    .mend = Ask for enough votes for, and never for at most so many.
lint-ballot-reopens = One ballot turns what the plan settled into an ordinary vote at a meeting ({ $class }): without any it is carried, and with a single one { $needed } votes for are needed.
    .why = A member who means well and votes for it can so defeat it.
    .mend = Tell members not to vote on what is in the plan; or give such decisions to ratification alone, with no vote.
lint-tie-unsettled = The terms give a casting vote, and nobody can use it: no seat holds an office that presides.
    .why = A tied vote would wait for ever.
    .mend = Name the seat of the { $chair } under “offices” (chair), or say casting_vote: false.
lint-tie-silent = No clause says what becomes of a tie ({ $class }): { $votes } for and { $votes } against is lost.
    .why = Members may expect the { $chair } to decide, and the terms do not say so.
    .mend = Add a clause on ties to the terms and cite it under “tie”, with casting_vote true or false.
told-problem-value = { $said } (“{ $value }”)
told-problem-near = { $said }; did you mean “{ $near }”?
told-problem-line = line { $line }: { $said }
told-problem-missing = { $where } is missing
problem-missing = is missing
problem-unknown-key = cannot be used here; these can be: { $names }
problem-key-near = cannot be used here (did you mean '{ $near }'?); these can be: { $names }
problem-key-near-alone = cannot be used here (did you mean '{ $near }'?)
problem-key-elsewhere = cannot be used here, but as { $places }; these can be: { $names }
problem-quotes = cannot be used here: words with a comma or a colon need quotes around them
problem-some-keys = must have some of these keys: { $names }
problem-text = must be text
problem-whole-number = must be a whole number
problem-true-or-false = must be true or false
problem-list = must be a list
problem-names-with-values = must be a list of names with values
problem-empty-value = must not be empty
problem-one-of = must be one of: { $names }
problem-exactly-one = must say exactly one of: { $names }
problem-say-one = must say one of: { $names }
problem-none-of-these = names no { $what } of these terms
problem-no-organisation = names no organisation of these terms
problem-no-seat-here = names no seat of these terms
problem-no-blank = names no blank of these terms
problem-no-class = names no class of these terms
problem-no-reading = names no reading of these terms
problem-no-weight = names no weight of these terms
problem-no-set = names no set that can be counted here; these can be: { $names }
problem-no-other-duty = names no other duty of these terms
problem-clause-or-reading = must name its clause, or the reading it stands on
problem-comparison-beside = a comparison does not go beside { $word }; put it inside
problem-share-of = a share needs `of`, and a number has none
problem-only-organisations = votes are organisations' here, so only organisations can narrow them
problem-goes-with-share = { $word } goes with a share
problem-table = a table needs the threshold `table`, and rows
problem-table-rises = must go up, and only its last row has no up_to
problem-share = must be a share such as "3/4"; more than the whole goes only with: { $names }
problem-count-heads = each organisation has one vote here; count heads
problem-weight-lacking = is a weight that this one does not have
problem-office-without-seat = is not held by any seat of these terms
problem-not-read = cannot be read: { $reason }
problem-two-seats = two offices need two seats
problem-day = must be a day such as 2026-01-31
problem-at-least = must be at least { $number }
problem-at-most = must be at most { $number }
problem-from-to = must be from { $least } to { $most }, as the terms say
problem-as-terms-say = must be { $number }: that is what the terms make of it
problem-twice = is here twice
problem-one-organisation = votes for an organisation, so it must be of exactly one
problem-two-leads = has another lead already
problem-lead-of-another = must be an organisation of this seat, and the seat must vote
problem-blank-kind = needs a blank of kind { $kind }
problem-no-number = has no number
problem-seats-alike = is of seats that are all alike: neither each nor leads goes with it
problem-seats-too-many = has more than { $most } members
problem-several-seats = can become several seats, so nothing else can name it
problem-answers-of-a-choice = belong to a blank of kind choice, which needs some
problem-setting-nowhere = leads to nothing in these terms
problem-time-zone = is not a time zone such as Europe/London
problem-needs-signature = needs a signature, but the terms say nothing about it
problem-needs-ratification = needs ratification, but the terms say nothing about it
problem-no-seat = is not a seat
problem-meeting-kind = is not a kind of meeting
problem-rhythm-day = must name one day, such as thursday, second-tuesday or last-friday
problem-quorum-or-none = must say to_meet or to_decide, or none: that there is no quorum
problem-who-opens = must say who opens a decision here
problem-alone = must be true for urgent, and only there
problem-never-certain = nothing is certain while ballots.may_change is true
problem-nothing-there = is empty
problem-too-large = is larger than { $size } KiB
problem-yaml = is not YAML: { $reason }
problem-no-text = is no text that can be read: save it as UTF-8
problem-tab = begins with a tab: put blanks in its place
problem-curly = has a curly quote: YAML knows only the straight ones, " and '
problem-id = must be small letters, digits and hyphens
problem-example = must be written like { $example }
problem-not-shipped = are neither shipped terms nor a .yaml file
problem-plain-key = a key must be a plain word
problem-too-many-entries = holds more than { $most } entries here
problem-too-many-values = holds more than { $most } values
problem-too-deep = is nested more than { $most } deep
problem-two-documents = holds more than one document
problem-alias = must be written out; an alias (*) is not read
problem-anchor = must have no anchor (&)
problem-tag = must have no tag (!)
problem-name-or-blank = must be a name in small letters, or { "{" }blank: name{ "}" }
problem-true-or-blank = must be true or false, or { "{" }blank: name{ "}" }
problem-number-or-blank = must be a whole number, a share such as "3/4", all, or { "{" }blank: name{ "}" }
problem-own-duty-title = is not a duty that Quorate knows, so it needs a title
problem-day-blank = is not a blank for a day
problem-only-vote = only_vote goes with casting_vote: true
problem-casting-among = who goes with casting_vote: true
problem-days-of-veto = within_days goes with veto: true
problem-days-of-discussion = must say for_days or for_hours, and not both
problem-days-of-missed = days goes with then: extended or again, and only there
problem-go-on = needs a quorum to start with: to_meet or to_decide
problem-sets = must be a set that can be counted, or a list of several
problem-heads-and-votes = counts heads and votes together
problem-otherwise = otherwise goes with casting_vote: false
problem-only-for-duty = { $word } is only for the duty { $duty }
problem-holidays-unknown = name no country or region whose holidays are known
problem-working-with-days = working goes with days; clear ones are working_days
problem-days-or-hours = must say days or hours, not both
