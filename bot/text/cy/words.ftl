### Popeth y mae Quorate yn ei ddweud yn Gymraeg.
###
### Ysgrifennwch fel y mae ysgrifennydd pwyllgor da yn ysgrifennu: yn fyr, yn blaen, yn fanwl gywir ac yn gwrtais ("chi").
### Geiriau'r corff ei hun yw $alternate a $chair ("dirprwy", "Arweinydd"). Mae Y(…) yn rhoi "y" neu "yr" o flaen gair, a
### CAP(…) briflythyren arno; treiglad meddal yw MEDDAL(…), ar ddyddiadau ac ar ein geiriau ni'n hunain, a threiglad llaes yw
### LLAES(…). Ni threiglir newidyn arall: rhowch air, bachau neu golon rhyngddo a'r hyn a'i treiglai.
### Defnyddir "procsi" am bleidlais a roddir i aelod arall, gan fod "dirprwy" yn air am yr un sy'n eistedd yn y sedd.

## The languages, each by its own name; what each calls the words by which bodies call an alternate and a chair

language-name = Cymraeg
language-read = Darllen yn Gymraeg
language-title = Eich iaith
language-now = Rwy’n ysgrifennu atoch yn Gymraeg. Gallwch ddewis:
language-chosen = O hyn ymlaen byddaf yn ysgrifennu atoch yn Gymraeg.
language-unknown = Nid wyf yn ysgrifennu “{ $name }”. Dewiswch iaith isod.
language-channel = Mae pob corff yn dewis iaith ei sianel: Cymraeg, Saesneg neu’r ddwy.
word-alternate = dirprwy
word-deputy = dirprwy
word-substitute = dirprwy
word-delegate = cynrychiolydd
word-representative = cynrychiolydd
word-chair = cadeirydd
word-chairperson = cadeirydd
word-lead = arweinydd
word-leader = arweinydd
word-convenor = cynullydd
word-convener = cynullydd
word-president = llywydd
both = { $first } / { $second }
channel-language = Iaith sianel { $body }: { $languages }. Gallwch newid hyn:
channel-language-en = Saesneg
channel-language-cy = Cymraeg
channel-language-both = Cymraeg a Saesneg
channel-language-set = Iaith y sianel nawr: { $languages }. Cyn hir bydd y penderfyniadau agored yno felly hefyd.
button-channel-en = Sianel yn Saesneg
button-channel-cy = Sianel yn Gymraeg
button-channel-both = Sianel yn y ddwy iaith

## Small words

nobody = neb
somebody = y person hwnnw
the-secretariat = yr ysgrifenyddiaeth
pattern-date = EEEE d MMMM y
pattern-time = HH:mm z
pattern-moment = EEEE d MMMM y 'am' HH:mm z
# Nid yw Slack yn ysgrifennu dyddiadau yn Gymraeg, felly fe’u hysgrifennir gan Quorate, yn ôl cloc y corff.
pattern-due = EEEE d MMMM
pattern-past = d MMMM
day-and-time = { $day }, { $time }
midday = hanner dydd
date-token-short = {""}
date-token = { "" }
with-clause = { $sentence } (cymal { $clause }).
with-clauses = { $sentence } (cymalau { $clause }).
full-stop = { $sentence }.
cited = { " " }(cymal { $clause })
cited-by-name = { " " }({ $clause })
share-1-1 = pob un
share-3-4 = tri chwarter
share-2-3 = dwy ran o dair
share-1-2 = hanner
share-1-3 = traean
share-1-4 = chwarter
share-other = { $top }/{ $bottom }
quoted = “{ $text }”
pair = { $first } { $second }
dash = { $first } – { $second }
colon = { $label }: { $said }
seat-of = { $person } ({ $seat })
seat-recused = { $seat } (gwrthdaro buddiannau)
no-deadline = dim dyddiad wedi’i osod
named = “{ $title }” ({ $ref })
heading = { $ref }: { $title }
cut-here = … (wedi’i fyrhau yma; mae “Beth sydd ei angen?” yn dangos y cyfan)
cut-below = … (wedi’i fyrhau yma; mae’r testun cyfan isod)
cut-here-closed = … (wedi’i fyrhau yma; mae “Esbonio” yn dangos y cyfan)
cut-duties = Mae mwy nag sy’n ffitio yma. Bydd i’w weld ar ôl i rywfaint o hyn gael ei wneud.
cut-list = Mae mwy nag sy’n ffitio yma. Teipiwch /quorate decisions i weld pob penderfyniad.
cut-explained = Mae mwy nag sy’n ffitio yma. Mae “Esbonio” yn dangos y gweddill.

choice-for = O blaid
choice-against = Yn erbyn
choice-abstain = Ymatal

channel-meeting = mewn cyfarfod
channel-remote = rhwng cyfarfodydd
channel-urgent = ar frys, gan un person: { $chair }

role-chair = { $chair }
role-vice-chair = is-gadeirydd
role-alternate-chair = { $chair } arall
role-alternate = { $alternate } i’r { $chair }
role-secretariat = yr ysgrifenyddiaeth

waits-signature = llofnod y llofnodwr awdurdodedig
waits-ratification = y cadarnhad yn y cyfarfod nesaf
waits-casting-vote = pleidlais fwrw
waits-member = ateb aelod ynghylch pwy oedd yno
waits-ruling = dyfarniad ar wrthdaro buddiannau
