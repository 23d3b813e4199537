### Everything that Quorate says in English.
###
### Write as a good company secretary writes: short, plain, exact and kind. British English.
### $alternate and $chair are the body's own words (a "deputy", the "Lead"); A(…) puts "a" or "an" before a word,
### CAP(…) a capital on it. What people wrote ($title, $text, $nature, $reason) comes in already made safe.

proxy-instruction-free = As they decide
    .hint = Nobody sees your choice until voting closes, not even the member who carries it. “As they decide” leaves it to that member.
button-share-view = Share my views
consulted = Consulted: { $who }.
result-vetoed = Vetoed
result-vetoed-waiting = Vetoed
button-agree = I agree
button-agree-long = I agree with { $ref }
button-concern = I have a concern
button-concern-long = I have a concern about { $ref }
button-block = I block this
button-block-long = I block { $ref }
button-money-plan = This is not in the plan
button-confirm-result = Confirm that the vote was in order
result-carried = Carried
result-carried-waiting = Carried, but not final: it still needs { $waits }
result-carried-heading = Carried, not yet final
result-tied-heading = Tied, waiting for the casting vote
result-lost = Not carried
result-lost-waiting = Not carried
result-inquorate = No decision, as there was no quorum
result-inquorate-waiting = No decision, as there was no quorum
result-tied-waiting = Tied: it now needs { $waits }
result-no-consensus = Not agreed by all, so it needs a vote
result-no-consensus-waiting = Not agreed by all, so it needs a vote
result-referred = Not agreed by all, so it goes to the next meeting
result-referred-waiting = Not agreed by all, so it goes to the next meeting
result-disputed = Not agreed a second time, so it goes to the dispute procedure
result-disputed-waiting = Not agreed a second time, so it goes to the dispute procedure
result-deferred = Deferred to the next meeting
result-deferred-waiting = Deferred to the next meeting
result-not-ratified = Not ratified, so the decision has ended
result-not-ratified-waiting = Not ratified, so the decision has ended
result-undetermined = Not carried, as a fact is missing
result-undetermined-waiting = Not decided yet: it still needs { $waits }
result-undetermined-heading-member = Not decided yet, waiting for a member’s answer
result-undetermined-heading-signature = Not decided yet, waiting for a signature
result-undetermined-heading = Not decided yet, waiting for a ruling
button-for = For
button-against = Against
button-abstain = Abstain
button-for-long = Vote for { $ref }
button-against-long = Vote against { $ref }
button-abstain-long = Abstain on { $ref }
button-needed = What is still needed?
button-about = { $label } ({ $ref })
button-count-in = Count them
button-count-out = Leave them out
button-ratified = Ratified
button-not-ratified = Not ratified
button-explain = Explain
must-plan = This is in the agreed plan, so it goes to the next meeting for ratification without a vote.
declared-label = Interests declared:
declared = { $seat } ({ $ruling })
close-form = Cancel
close-page = Close
conflict-kind-financial = Financial
    .gloss = You, or a business of yours, could gain or lose money
conflict-kind-professional = Professional
    .gloss = It touches your employer, your profession or your standing in it
conflict-kind-personal = Personal
    .gloss = You could gain or lose in some other way
conflict-kind-indirect = Indirect
    .gloss = Somebody close to you has such an interest
decline-intro = You are declining to sign { $decision }. Until it is signed it takes no effect, and no money may be committed.
button-declare = Declare an interest
button-item-conflict = Declare a conflict on an item
meeting-state-called = It has not begun yet.
meeting-state-sitting = The meeting is being held.
meeting-state-closed = The meeting is over.
stood-down = The meeting of { $body } on { $moment } has been called off.
button-agenda = Show the agenda
button-run = Run the meeting
button-nobody-declares = Nobody has anything to declare
button-nobody-else-declares = Nobody else has anything to declare
button-notes-minutes = Edit the notes
button-dispute-notice = Notice of the dispute was given
button-dispute-end = The dispute procedure has ended
receipt = { $choice ->
    [for] You voted for { $decision }.
    [against] You voted against { $decision }.
   *[abstain] You abstained on { $decision }.
 } Your receipt is { $ballot }.
refusal = { $why } Nothing was recorded. { $next }
button-appoint = Appoint or end an appointment
language-name = English
language-read = Read in English
language-title = Your language
language-now = I write to you in English. You can choose:
language-chosen = From now on I write to you in English.
language-unknown = I do not write “{ $name }”. Please choose a language below.
language-channel = Each body chooses which language its channel is in: English, Welsh or both.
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
channel-language = The channel of { $body } is in: { $languages }. You can change this:
channel-language-en = English
channel-language-cy = Welsh
channel-language-both = Welsh and English
channel-language-set = The channel is now in: { $languages }. Open decisions there will soon read so too.
button-channel-en = Channel in English
button-channel-cy = Channel in Welsh
button-channel-both = Channel in both
nobody = nobody
somebody = that person
the-secretariat = the secretariat
pattern-date = EEEE d MMMM y
pattern-time = HH:mm z
pattern-moment = EEEE d MMMM y 'at' HH:mm z
pattern-due = EEE d MMM
pattern-past = d MMM
day-and-time = { $day }, { $time }
midday = midday
date-token-short = {"{"}date_short_pretty{"}"} at {"{"}time{"}"}
date-token = {"{"}date_long_pretty{"}"} at {"{"}time{"}"}
with-clause = { $sentence } (clause { $clause }).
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
seat-recused = { $seat } (conflict of interest)
no-deadline = no date set
named = “{ $title }” ({ $ref })
heading = { $ref }: { $title }
cut-here = … (shortened here; “What is still needed?” shows it all)
cut-below = … (shortened here; the whole text is below)
cut-here-closed = … (shortened here; “Explain” shows it all)
cut-duties = There is more than fits here. You will see it once some of this is done.
cut-list = There is more than fits here. Type /quorate decisions to see every decision.
cut-explained = There is more than fits here. “Explain” shows the rest.
choice-for = For
choice-against = Against
choice-abstain = Abstain
channel-meeting = at a meeting
channel-remote = remotely
channel-urgent = urgently, by the { $chair } alone
role-chair = { $chair }
role-vice-chair = vice-chair
role-alternate-chair = alternate { $chair }
role-alternate = the { $alternate } of the { $chair }
role-secretariat = the secretariat
waits-signature = the authorised signatory’s signature
waits-ratification = ratification at the next meeting
waits-casting-vote = a casting vote
waits-member = a member’s answer on who was there
waits-ruling = a ruling on a declared conflict of interest

## Incidents

record-frozen = Nothing can be done here for now, and nothing was recorded. The record was put back to a backup, and what was done after { $when } is missing. Whoever looks after the group has been asked to go on from there.

## Naming

group-classes = the { $classes } members
group-classes-of = the { $classes } members from { $organisations }
meeting-kind-ordinary = Ordinary meeting
meeting-kind-additional = Additional meeting
meeting-kind-extraordinary = Extraordinary meeting
sum-at-least = { $share } of { $base } is { $exact }
sum-rounded = { $share } of { $base } is { $exact }, rounded up
sum-more-than = { $share } of { $base } is { $exact }, and it takes more than that
sum-plus = { $base } plus { $count }
sum-minus = { $base } minus { $count }
sum-all = all { $base }
mixed = { $whole } { $rest }
actor-chair = the { $chair }
actor-vice-chair = the vice-chair
actor-alternate-chair = an alternate chair
actor-member = a member
actor-voting-member = a member with a vote
actor-secretariat = the secretariat

## Pages

page-not-found = This decision is not in this workspace. It may have been opened elsewhere.
page-nothing-to-open = You belong to no body here that can open a decision. If that is wrong, please tell the secretariat.

## Buttons that several screens share

button-declare-interest = Declare an interest
button-away = I’m away
button-new-decision = New decision
button-details = Details
button-how-decided = How this was decided
