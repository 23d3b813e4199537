### Popeth y mae Quorate yn ei ddweud yn Gymraeg.
###
### Ysgrifennwch fel y mae ysgrifennydd pwyllgor da yn ysgrifennu: yn fyr, yn blaen, yn fanwl gywir ac yn gwrtais ("chi").
### Geiriau'r corff ei hun yw $alternate a $chair ("dirprwy", "Arweinydd"). Mae Y(…) yn rhoi "y" neu "yr" o flaen gair, a
### CAP(…) briflythyren arno; treiglad meddal yw MEDDAL(…), ar ddyddiadau ac ar ein geiriau ni'n hunain, a threiglad llaes yw
### LLAES(…). Ni threiglir newidyn arall: rhowch air, bachau neu golon rhyngddo a'r hyn a'i treiglai.
### Defnyddir "procsi" am bleidlais a roddir i aelod arall, gan fod "dirprwy" yn air am yr un sy'n eistedd yn y sedd.

proxy-instruction-free = Gadael iddynt ddewis
    .hint = Bydd eich dewis yn gudd nes i’r bleidlais gau, hyd yn oed rhag eich procsi.
consulted = Ymgynghorwyd â’r canlynol: { $who }.
result-vetoed = Rhoddwyd feto
button-agree = Cytuno
button-concern = Codi pryder
button-block = Rhwystro
button-money-plan = Ddim yn y cynllun
result-carried = Derbyniwyd
result-carried-waiting = Derbyniwyd, yn amodol ar hyn: { $waits }
result-carried-heading = Derbyniwyd, nid yw’n derfynol eto
result-tied-heading = Cyfartal, yn aros am y bleidlais fwrw
result-lost = Gwrthodwyd
result-inquorate = Dim penderfyniad: dim cworwm
result-tied-waiting = Pleidlais gyfartal. Mae angen hyn nawr: { $waits }
result-no-consensus = Heb gytundeb pawb, felly mae angen pleidlais
result-referred = Heb gytundeb pawb, felly mae’n mynd i’r cyfarfod nesaf
result-disputed = Heb gytundeb am yr eildro, felly mae’n mynd i’r weithdrefn anghydfod
result-deferred = Gohiriwyd tan y cyfarfod nesaf
result-not-ratified = Heb ei gadarnhau
result-undetermined = Heb ei dderbyn, gan fod gwybodaeth ar goll
result-undetermined-waiting = Heb ei benderfynu eto. Mae angen hyn o hyd: { $waits }
result-undetermined-heading-member = Heb ei benderfynu eto, yn aros am ateb aelod
result-undetermined-heading-signature = Heb ei benderfynu eto, yn aros am lofnod
result-undetermined-heading-confirmation = I’w gadarnhau
result-not-confirmed = Dim penderfyniad: cofnod heb ei gadarnhau
result-undetermined-heading = Heb ei benderfynu eto, yn aros am ddyfarniad
button-about = { $label } ({ $ref })
button-count-in = Cyfrif yr aelod
button-count-out = Peidio â chyfrif
button-ratified = Cadarnhawyd
button-not-ratified = Heb ei gadarnhau
must-plan = Mae hyn yn y cynllun y cytunwyd arno, felly bydd yn mynd i’r cyfarfod nesaf i’w gadarnhau heb bleidlais.
declared-label = Buddiannau a ddatganwyd:
declared = { $seat } ({ $ruling })
submit-save = Cadw
close-form = Canslo
close-page = Cau
conflict-kind-unstated = Math heb ei nodi
conflict-kind-financial = Ariannol
    .gloss = Gallech chi, neu eich busnes, ennill neu golli arian
conflict-kind-professional = Proffesiynol
    .gloss = Mae’n cyffwrdd â’ch cyflogwr, eich proffesiwn neu’ch safle ynddo
conflict-kind-personal = Personol
    .gloss = Gallech ennill neu golli mewn rhyw ffordd arall
conflict-kind-indirect = Anuniongyrchol
    .gloss = Mae gan rywun sy’n agos atoch fuddiant o’r fath
meeting-state-called = Nid yw’r cyfarfod wedi dechrau.
meeting-state-sitting = Mae’r cyfarfod yn cael ei gynnal.
meeting-state-closed = Mae’r cyfarfod wedi dod i ben.
button-agenda = Agenda
button-run = Cynnal y cyfarfod
button-notes-minutes = Golygu’r nodiadau
button-dispute-notice = Cofnodi’r hysbysiad
button-dispute-end = Cau’r anghydfod
button-appoint = Newid aelodau
language-read = Darllen yn Gymraeg
language-title = Eich iaith
language-now = Mae eich negeseuon yn Gymraeg.
language-chosen = Bydd eich negeseuon yn Gymraeg o hyn ymlaen.
language-unknown = Nid yw “{ $name }” ar gael. Dewiswch iaith isod.
language-channel = Mae pob pwyllgor yn dewis iaith ei sianel: Cymraeg, Saesneg neu’r ddwy.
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
channel-language = Iaith sianel { $body }: { $languages }.
channel-language-en = Saesneg
channel-language-cy = Cymraeg
channel-language-both = Cymraeg a Saesneg
channel-language-set = Iaith y sianel nawr: { $languages }. Bydd pleidleisiau agored yn cael eu diweddaru cyn hir.
button-channel-en = Sianel yn Saesneg
button-channel-cy = Sianel yn Gymraeg
button-channel-both = Sianel yn y ddwy iaith
nobody = neb
somebody = y person hwnnw
pattern-date = EEEE d MMMM y
pattern-time = HH:mm z
pattern-moment = EEEE d MMMM y 'am' HH:mm z
# Nid yw Slack yn ysgrifennu dyddiadau yn Gymraeg, felly fe’u hysgrifennir gan Quorate, yn ôl cloc y corff.
pattern-due = EEEE d MMMM
pattern-past = d MMMM
day-and-time = { $day }, { $time }
midday = hanner dydd
date-token-short = {""}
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
role-count = { $count } x { $title }
seat-recused = { $seat } (gwrthdaro buddiannau)
no-deadline = dim dyddiad wedi’i osod
named = “{ $title }” ({ $ref })
heading = { $ref }: { $title }
cut-here-closed = … Testun llawn yn Sut y penderfynwyd
cut-list = Mae’r rhestr yn rhy hir i’w dangos yn llawn.
cut-explained = Mae’r gweddill yn Manylion neu Sut y penderfynwyd.
choice-for = O blaid
choice-against = Yn erbyn
choice-abstain = Ymatal
channel-meeting = mewn cyfarfod
channel-remote = rhwng cyfarfodydd
channel-urgent = drwy weithred y cadeirydd
role-chair = { $chair }
role-vice-chair = is-gadeirydd
role-alternate-chair = { $chair } arall
role-alternate = { $alternate } i’r { $chair }
role-secretariat = yr ysgrifennydd
waits-signature = llofnod
waits-approval = cymeradwyaeth sefydliad aelod
waits-ratification = y cadarnhad yn y cyfarfod nesaf
waits-casting-vote = pleidlais fwrw
waits-confirmation = cadarnhad o’r canlyniad
waits-member = ateb aelod ynghylch presenoldeb
waits-ruling = dyfarniad ar fuddiant

## Incidents

record-frozen = Mae’r pwyllgor hwn wedi’i atal. Adferwyd Quorate o gopi wrth gefn, felly mae newidiadau ar ôl { $when } ar goll. Ni chofnodwyd dim. Rhowch gynnig arall arni pan fydd swyddog wedi derbyn hyn.

## Naming

group-classes = aelodau’r grŵp { $classes }
group-classes-of = aelodau’r grŵp { $classes } ({ $organisations })
meeting-kind-ordinary = Cyfarfod cyffredin
meeting-kind-additional = Cyfarfod ychwanegol
meeting-kind-extraordinary = Cyfarfod arbennig
sum-at-least = { $share } o { $base } yw { $exact }
sum-more-than = y rheol yw mwy na { LLAES($share) } o { $base }
sum-plus = { $base } plws { $count }
sum-minus = { $base } minws { $count }
mixed = { $whole } { $rest }
actor-chair = { Y($chair) }
actor-chairs-deputy = { $alternate } { Y($chair) }
actor-vice-chair = yr is-gadeirydd
actor-alternate-chair = cadeirydd arall
actor-member = aelod
actor-voting-member = aelod â phleidlais
actor-secretariat = yr ysgrifennydd

## Pages

page-not-found = Nid yw hwn yn y man gwaith Slack hwn, neu nid oes gennych fynediad ato.
page-nothing-to-open = Nid ydych ar bwyllgor sy’n gallu gwneud hyn. I ymuno ag un, gofynnwch i’w ysgrifennydd.

## Buttons that several screens share

button-declare-interest = Datgan buddiant
button-away = Rwy’n absennol
button-new-decision = Penderfyniad newydd
button-details = Manylion
button-how-decided = Sut y penderfynwyd
