### Everything that Quorate says in English.
###
### Write as a good company secretary writes: short, plain, exact and kind. British English.
### $alternate and $chair are the body's own words (a "deputy", the "Lead"); A(…) puts "a" or "an" before a word,
### CAP(…) a capital on it. What people wrote ($title, $text, $nature, $reason) comes in already made safe.

## The languages, each by its own name; what each calls the words by which bodies call an alternate and a chair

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

## Small words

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
