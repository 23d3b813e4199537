### Everything that Quorate says in English.
###
### Write as a committee clerk would to a busy colleague, in British English. tests/text/test_style.py holds the glossary.
### $alternate and $chair are the committee's own words (a "deputy", the "Lead"); A(…) puts "a" or "an" before a word,
### CAP(…) a capital on it. What people wrote ($title, $text, $nature, $reason) comes in already made safe.

proxy-instruction-free = Let them decide
    .hint = Your choice stays hidden until voting closes, even from your proxy.
consulted = Consulted: { $who }.
result-vetoed = Vetoed
button-agree = Agree
button-concern = Raise a concern
button-block = Block
button-money-plan = Not in the plan
result-carried = Carried
result-carried-waiting = Carried, subject to { $waits }
result-carried-heading = Carried, not yet final
result-tied-heading = Tied, awaiting the casting vote
result-lost = Not carried
result-inquorate = No decision: not quorate
result-tied-waiting = Tied, awaiting { $waits }
result-no-consensus = No consensus, so it goes to a vote
result-referred = Not unanimous, so referred to the next meeting
result-disputed = Not agreed a second time, so referred to the dispute procedure
result-deferred = Deferred to the next meeting
result-not-ratified = Not ratified
result-undetermined = Not carried: information is missing
result-undetermined-waiting = Result awaiting { $waits }
result-undetermined-heading-member = Result awaiting a member’s answer
result-undetermined-heading-signature = Result awaiting a signature
result-undetermined-heading-confirmation = To be confirmed
result-not-confirmed = No decision: not confirmed
result-undetermined-heading = Result awaiting a ruling
button-about = { $label } ({ $ref })
button-count-in = Count this member
button-count-out = Do not count
button-ratified = Ratified
button-not-ratified = Not ratified
must-plan = Already agreed in the plan. It goes to the next meeting for ratification, without a vote.
declared-label = Interests declared:
declared = { $seat } ({ $ruling })
submit-save = Save
close-form = Cancel
close-page = Close
conflict-kind-unstated = Type not stated
conflict-kind-financial = Financial
    .gloss = You or your business could gain or lose money
conflict-kind-professional = Professional
    .gloss = It affects your employer, profession or reputation
conflict-kind-personal = Personal
    .gloss = You could gain or lose in some other way
conflict-kind-indirect = Indirect
    .gloss = Someone close to you has an interest
meeting-state-called = The meeting has not started.
meeting-state-sitting = The meeting is in progress.
meeting-state-closed = The meeting is over.
button-agenda = Agenda
button-run = Run meeting
button-notes-minutes = Edit notes
button-dispute-notice = Record dispute notice
button-dispute-end = Close dispute
button-appoint = Change members
language-read = Read in English
language-title = Your language
language-now = Your messages are in English.
language-chosen = Your messages will now be in English.
language-unknown = “{ $name }” isn’t available. Choose a language below.
language-channel = Each committee chooses its channel’s language: English, Welsh or both.
word-alternate = alternate
word-deputy = deputy
word-substitute = substitute
word-delegate = delegate
word-representative = representative
word-chair = chair
word-chairperson = chairperson
word-lead = lead
word-leader = leader
word-convenor = convenor
word-convener = convener
word-president = president
both = { $first } / { $second }
channel-language = The { $body } channel is in { $languages }.
channel-language-en = English
channel-language-cy = Welsh
channel-language-both = Welsh and English
channel-language-set = The channel is now in { $languages }. Open votes will be updated shortly.
button-channel-en = Channel in English
button-channel-cy = Channel in Welsh
button-channel-both = Channel in both
nobody = no one
somebody = that person
pattern-date = EEEE d MMMM y
pattern-time = HH:mm z
pattern-moment = EEEE d MMMM y 'at' HH:mm z
pattern-due = EEE d MMM
pattern-past = d MMM
day-and-time = { $day }, { $time }
midday = midday
date-token-short = {"{"}date_short_pretty{"}"} at {"{"}time{"}"}
with-clauses = { $sentence } (clauses { $clause }).
full-stop = { $sentence }.
cited = { " " }(clause { $clause })
cited-by-name = { " " }({ $clause })
share-1-1 = all
share-3-4 = three quarters
share-2-3 = two thirds
share-1-2 = half
share-1-3 = one third
share-1-4 = one quarter
share-other = { $top }/{ $bottom }
quoted = “{ $text }”
pair = { $first } { $second }
dash = { $first } – { $second }
colon = { $label }: { $said }
seat-of = { $person } ({ $seat })
role-count = { $count } x { $title }
seat-recused = { $seat } (conflict of interest)
no-deadline = no date set
named = “{ $title }” ({ $ref })
heading = { $ref }: { $title }
cut-here-closed = … Full text in How this was decided
cut-list = The list is too long to show in full.
cut-explained = The rest is in Details or How this was decided.
choice-for = For
choice-against = Against
choice-abstain = Abstain
channel-meeting = at a meeting
channel-remote = between meetings
channel-urgent = by chair’s action
role-chair = { $chair }
role-vice-chair = vice-chair
role-alternate-chair = alternate { $chair }
role-alternate = the { $chair }’s { $alternate }
role-secretariat = the secretary
waits-signature = a signature
waits-approval = approval by a member’s organisation
waits-ratification = ratification at the next meeting
waits-casting-vote = a casting vote
waits-confirmation = confirmation
waits-member = a member’s answer about attendance
waits-ruling = a ruling on an interest

## Incidents

record-frozen = This committee is paused. Quorate was restored from a backup, so changes after { $when } are missing. Nothing was recorded. Try again once an officer has accepted this.

## Naming

group-classes = the { $classes } members
group-classes-of = the { $classes } members from { $organisations }
meeting-kind-ordinary = Ordinary meeting
meeting-kind-additional = Additional meeting
meeting-kind-extraordinary = Extraordinary meeting
sum-at-least = { $share } of { $base } is { $exact }
sum-more-than = the rule is more than { $share } of { $base }
sum-plus = { $base } plus { $count }
sum-minus = { $base } minus { $count }
mixed = { $whole } { $rest }
actor-chair = the { $chair }
actor-chairs-deputy = the { $chair }’s { $alternate }
actor-vice-chair = the vice-chair
actor-alternate-chair = an alternate chair
actor-member = a member
actor-voting-member = a voting member
actor-secretariat = the secretary

## Pages

page-not-found = That isn’t in this workspace, or you don’t have access to it.
page-nothing-to-open = You’re not on a committee that can do this. To join one, ask its secretary.

## Buttons that several screens share

button-declare-interest = Declare an interest
button-away = I’m away
button-new-decision = New decision
button-details = Details
button-how-decided = How this was decided
