### Popeth y mae Quorate yn ei ddweud yn Gymraeg.
###
### Ysgrifennwch fel y mae ysgrifennydd pwyllgor da yn ysgrifennu: yn fyr, yn blaen, yn fanwl gywir ac yn gwrtais ("chi").
### Geiriau'r corff ei hun yw $alternate a $chair ("dirprwy", "Arweinydd"). Mae Y(…) yn rhoi "y" neu "yr" o flaen gair, a
### CAP(…) briflythyren arno; treiglad meddal yw MEDDAL(…), ar ddyddiadau ac ar ein geiriau ni'n hunain, a threiglad llaes yw
### LLAES(…). Ni threiglir newidyn arall: rhowch air, bachau neu golon rhyngddo a'r hyn a'i treiglai.
### Defnyddir "procsi" am bleidlais a roddir i aelod arall, gan fod "dirprwy" yn air am yr un sy'n eistedd yn y sedd.

proxy-instruction-free = Yr aelod hwnnw sy’n dewis
    .hint = Ni fydd neb yn gweld eich dewis nes i’r bleidlais gau, ddim hyd yn oed yr aelod sy’n ei bwrw. Gallwch adael y dewis i’r aelod hwnnw.
button-share-view = Rhannu fy marn
consulted = Ymgynghorwyd â’r canlynol: { $who }.
result-vetoed = Rhoddwyd feto
result-vetoed-waiting = Rhoddwyd feto
button-agree = Rwy’n cytuno
button-agree-long = Rwy’n cytuno â { $ref }
button-concern = Mae gennyf bryder
button-concern-long = Mae gennyf bryder ynghylch { $ref }
button-block = Rwy’n rhwystro hyn
button-block-long = Rwy’n rhwystro { $ref }
button-money-plan = Nid yw hyn yn y cynllun
button-confirm-result = Cadarnhau bod y bleidlais yn iawn
result-carried = Derbyniwyd
result-carried-waiting = Derbyniwyd, ond nid yw’n derfynol. Mae angen hyn o hyd: { $waits }
result-carried-heading = Derbyniwyd, nid yw’n derfynol eto
result-tied-heading = Cyfartal, yn aros am y bleidlais fwrw
result-lost = Gwrthodwyd
result-lost-waiting = Gwrthodwyd
result-inquorate = Dim penderfyniad, gan nad oedd cworwm
result-inquorate-waiting = Dim penderfyniad, gan nad oedd cworwm
result-tied-waiting = Pleidlais gyfartal. Mae angen hyn nawr: { $waits }
result-no-consensus = Heb gytundeb pawb, felly mae angen pleidlais
result-no-consensus-waiting = Heb gytundeb pawb, felly mae angen pleidlais
result-referred = Heb gytundeb pawb, felly mae’n mynd i’r cyfarfod nesaf
result-referred-waiting = Heb gytundeb pawb, felly mae’n mynd i’r cyfarfod nesaf
result-disputed = Heb gytundeb am yr eildro, felly mae’n mynd i’r weithdrefn anghydfod
result-disputed-waiting = Heb gytundeb am yr eildro, felly mae’n mynd i’r weithdrefn anghydfod
result-deferred = Gohiriwyd tan y cyfarfod nesaf
result-deferred-waiting = Gohiriwyd tan y cyfarfod nesaf
result-not-ratified = Heb ei gadarnhau, felly mae’r penderfyniad wedi dod i ben
result-not-ratified-waiting = Heb ei gadarnhau, felly mae’r penderfyniad wedi dod i ben
result-undetermined = Heb ei dderbyn, gan fod gwybodaeth ar goll
result-undetermined-waiting = Heb ei benderfynu eto. Mae angen hyn o hyd: { $waits }
result-undetermined-heading-member = Heb ei benderfynu eto, yn aros am ateb aelod
result-undetermined-heading-signature = Heb ei benderfynu eto, yn aros am lofnod
result-undetermined-heading = Heb ei benderfynu eto, yn aros am ddyfarniad
button-for = O blaid
button-against = Yn erbyn
button-abstain = Ymatal
button-for-long = Pleidleisio o blaid { $ref }
button-against-long = Pleidleisio yn erbyn { $ref }
button-abstain-long = Ymatal ar { $ref }
button-needed = Beth sydd ei angen?
button-about = { $label } ({ $ref })
button-count-in = Cyfrif yr aelod
button-count-out = Gadael yr aelod allan
button-ratified = Cadarnhawyd
button-not-ratified = Heb ei gadarnhau
button-explain = Esbonio
must-plan = Mae hyn yn y cynllun y cytunwyd arno, felly bydd yn mynd i’r cyfarfod nesaf i’w gadarnhau heb bleidlais.
declared-label = Buddiannau a ddatganwyd:
declared = { $seat } ({ $ruling })
close-form = Canslo
close-page = Cau
conflict-kind-financial = Ariannol
    .gloss = Gallech chi, neu eich busnes, ennill neu golli arian
conflict-kind-professional = Proffesiynol
    .gloss = Mae’n cyffwrdd â’ch cyflogwr, eich proffesiwn neu’ch safle ynddo
conflict-kind-personal = Personol
    .gloss = Gallech ennill neu golli mewn rhyw ffordd arall
conflict-kind-indirect = Anuniongyrchol
    .gloss = Mae gan rywun sy’n agos atoch fuddiant o’r fath
decline-intro = Rydych yn gwrthod llofnodi { $decision }. Heb lofnod nid yw’n dod i rym, ac ni chaniateir gwario arian.
button-declare = Cofrestru buddiant
button-item-conflict = Datgan buddiant ar eitem
meeting-state-called = Nid yw wedi dechrau eto.
meeting-state-sitting = Mae’r cyfarfod yn cael ei gynnal.
meeting-state-closed = Mae’r cyfarfod wedi dod i ben.
stood-down = Mae cyfarfod { $body } wedi’i ganslo: { $moment }.
button-agenda = Dangos yr agenda
button-run = Cynnal y cyfarfod
button-nobody-declares = Nid oes gan neb ddim i’w ddatgan
button-nobody-else-declares = Nid oes gan neb arall ddim i’w ddatgan
button-notes-minutes = Golygu’r nodiadau
button-dispute-notice = Rhoddwyd hysbysiad o’r anghydfod
button-dispute-end = Mae’r weithdrefn anghydfod wedi dod i ben
receipt = { $choice ->
    [for] Rydych wedi pleidleisio o blaid { $decision }.
    [against] Rydych wedi pleidleisio yn erbyn { $decision }.
   *[abstain] Rydych wedi ymatal ar { $decision }.
 } Eich derbynneb: { $ballot }.
refusal = { $why } Ni chofnodwyd dim. { $next }
button-appoint = Penodi, neu ddod â phenodiad i ben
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

## Incidents

record-frozen = Ni ellir gwneud dim yma am y tro, ac ni chofnodwyd dim. Mae copi wrth gefn wedi cymryd lle’r cofnod, ac mae’r hyn a wnaed ar ôl { $when } ar goll. Gofynnwyd i’r rhai sy’n gofalu am y grŵp fynd ymlaen o’r fan honno.

## Naming

group-classes = aelodau’r grŵp { $classes }
group-classes-of = aelodau’r grŵp { $classes } ({ $organisations })
meeting-kind-ordinary = Cyfarfod cyffredin
meeting-kind-additional = Cyfarfod ychwanegol
meeting-kind-extraordinary = Cyfarfod arbennig
sum-at-least = { $share } o { $base } yw { $exact }
sum-rounded = { $share } o { $base } yw { $exact }, wedi’i dalgrynnu i fyny
sum-more-than = { $share } o { $base } yw { $exact }, ac mae angen mwy na { LLAES($share) }
sum-plus = { $base } plws { $count }
sum-minus = { $base } minws { $count }
sum-all = pob un o’r { $base }
mixed = { $whole } { $rest }
actor-chair = { Y($chair) }
actor-vice-chair = yr is-gadeirydd
actor-alternate-chair = cadeirydd arall
actor-member = aelod
actor-voting-member = aelod â phleidlais
actor-secretariat = yr ysgrifenyddiaeth

## Pages

page-not-found = Nid yw’r penderfyniad hwn yn y man gwaith Slack hwn. Efallai ei fod wedi’i agor yn rhywle arall.
page-nothing-to-open = Nid ydych yn perthyn i unrhyw gorff yma sy’n gallu agor penderfyniad. Os yw hynny’n anghywir, rhowch wybod i’r ysgrifenyddiaeth.

## Buttons that several screens share

button-declare-interest = Datgan buddiant
button-away = Rwy’n absennol
button-new-decision = Penderfyniad newydd
button-details = Manylion
button-how-decided = Sut y penderfynwyd
