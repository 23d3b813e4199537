### Programs read these words, exactly as 0.2.0 wrote them. Add messages, but never reword one.

## File names

download-name-both-parts = rhannau-1-a-2-cyfrinachol
download-name-confidential = cyfrinachol
download-name-part-one = rhan-1
download-name-revised = diwygiedig
file-acting = dirprwyon-a-phrocsiau
file-agenda = agenda-cymraeg
file-attendance = presenoldeb
file-decisions = cofrestr-penderfyniadau
file-draft = drafft-{ $number }
file-earlier = cyn-quorate
file-evidence = tystiolaeth
file-interests = cofrestr-buddiannau
file-log = cofnod-ariannol
file-minutes = cofnodion
file-note = nodyn-o-benderfyniadau
file-notice = hysbysiad-o-benderfyniad
file-pack = agenda-a-phapurau
file-paper = papur
file-registers = cofrestri
file-report = adroddiad
file-terms = cylch-gorchwyl
file-to-ratify = i-w-cadarnhau

## Books and sheets

book-days = { $first } – { $last }
book-title = { $body }, { $title }
book-until = Hyd at: { $last }
log-title = cofnod ariannol { $first }–{ $last }
registers-title = Cofrestri
sheet-acting = Dirprwyon a phrocsïau
    .title = Dirprwyon a phrocsïau: { $body }
    .none = Dim un.
sheet-attendance = Presenoldeb
    .title = Presenoldeb a phleidleisio: { $body }
    .none = Dim aelodau.
sheet-attendance-grid = Presenoldeb fesul cyfarfod
    .title = Presenoldeb fesul cyfarfod: { $body }
sheet-budgets = Cyllidebau
    .title = Cyllidebau ac ymrwymiadau: { $body }
    .none = Nid oes cyllideb wedi’i chofnodi ar gyfer y flwyddyn hon.
sheet-decisions = Penderfyniadau
    .title = Log penderfyniadau: { $body }
    .none = Dim penderfyniadau.
sheet-interests = Buddiannau
    .title = Cofrestr buddiannau: { $body }
    .none = Dim cofnodion.
sheet-log = Cofnod
    .title = Cofnod ariannol: { $body }
    .none = Dim penderfyniadau gwario.
sheet-log-moves = Symudiadau
    .title = Gwariant a symudwyd rhwng cyllidebau: { $body }
sheet-log-earlier = Cyn Quorate
    .title = Penderfyniadau gwario a gofnodwyd cyn Quorate: { $body }
sheet-meetings = Cyfarfodydd
    .title = Gwariant a adroddwyd i bob cyfarfod: { $body }
    .none = Nid oes cyfarfod wedi’i gynnal eto eleni.
sheet-terms = Cylch gorchwyl
    .title = Y cylch gorchwyl, fesul fersiwn: { $body }
    .none = Dim un.
sheet-wordings = Geiriad cynigion
    .title = Geiriad cynigion: { $body }
    .none = Nid oes cynigion i’w rhestru.
sheet-organisations = Sefydliadau
    .title = Pwy y mae pob aelod yn ei gynrychioli: { $body }
    .none = Dim aelodau.
organisations-said = Cyfrifir pleidleisiau fesul sefydliad. Dangosir pob rôl fel y mae yn y rheolau presennol.
column-voting-role = Rôl â phleidlais
role-is-voting = Ie
role-is-non-voting = Na
sheet-to-ratify = I’w cadarnhau
    .title = Penderfyniadau sy’n aros i gyfarfod eu cadarnhau: { $body }
    .none = Dim un.
stored-minutes-confidential = CYFRINACHOL · AELODAU YN UNIG

## Headings

column-abstained = Ymatal
column-against = Yn erbyn
column-agreed = Cytunwyd
column-alternate-came = { CAP($alternate) } yn bresennol
column-amount = Swm
column-apologies = Ymddiheuriadau
column-as = Math
column-begins = Dechrau
column-budget = Cyllideb
column-came = Yn bresennol
column-carried-by = Derbyniwyd gan
column-class = Math
column-clause = Cymal
column-confirmed-by = Cadarnhawyd gan
column-confirmed-on = Dyddiad cadarnhau
column-decided = Wedi’i benderfynu
column-decided-on = Dyddiad y penderfyniad
column-decision = Penderfyniad
column-decisions = Penderfyniadau
column-declared-on = Dyddiad datgan
column-due = Pryd
column-due-at = Dyddiad y cyfarfod
column-ends = Diwedd
column-entered-by = Cofnodwyd gan
column-for = O blaid
column-for-what = Ar gyfer
column-from = Ers
column-given = Swm
column-given-on = Dyddiad rhoi
column-hash = Gwerth hash (SHA-256)
column-how = Dull
column-in-force-from = Mewn grym o
column-instruction = Cyfarwyddyd
column-interest = Buddiant
column-kind = Math
column-left = Yn weddill
column-left-of-it = Cyllideb yn weddill
column-meeting = Cyfarfod
column-meetings = Cyfarfodydd
column-member = Aelod
column-moved-by = Symudwyd gan
column-moved-from = Hen gyllideb
column-moved-on = Dyddiad symud
column-moved-to = Cyllideb newydd
column-moved-why = Rheswm
column-name = Enw
column-needed = Angen
column-neither = Yn absennol
column-note = Nodyn
column-organisation = Sefydliad
column-out-of = Allan o
column-plan-line = Llinell y cynllun
column-ratified-on = Dyddiad cadarnhau
column-reference = Cyfeirnod
column-result = Canlyniad
column-rulings = Dyfarniadau
column-seat = Rôl
column-seat-filled = Wedi’i gynrychioli
column-signed-by = Llofnodwyd gan
column-signed-on = Dyddiad llofnodi
column-source = Ffynhonnell
column-status = Statws
column-total = Cyfanswm hyd yma
column-until = Tan
column-version = Fersiwn
column-voted = Pleidleisiodd
column-votes-asked = Pleidleisiau a gynhaliwyd
column-who = Enw
column-wording = Geiriad

## Descriptions above a table

acting-said = Y diweddaraf yn gyntaf. { $days }.
attendance-grid-about = Mae bwlch yn golygu nad oedd y person yn y rôl honno ar y pryd. { $days }.
attendance-said = Cyfarfodydd a phleidleisiau rhwng cyfarfodydd ers penodi pob aelod. { $days }.
balances-confidential = Mae’r ffigurau hyn yn cynnwys gwariant cyfrinachol.
balances-no-budget = Nid yw gwariant o { $amount } mewn unrhyw gyllideb, ac nid yw yn y ffigurau hyn.
balances-partial = Nid yw’r ffigurau hyn yn cynnwys unrhyw wariant cyfrinachol.
budget-below = minws { $amount }
budgets-bar = { $budget }: penderfynwyd { $decided }, yn weddill { $left }.
budgets-chart = Wedi’i benderfynu ac yn weddill, fesul cyllideb
    .about = Siart bar o’r symiau a benderfynwyd a’r symiau sy’n weddill.
budgets-said = Y sefyllfa ar y dyddiad hwn: { $day }. Mae’r symiau a benderfynwyd yn cynnwys rhai sy’n aros am lofnod.
wordings-said = Mae’r taflenni eraill yn enwi’r cynigion hyn ar ôl eu heitemau agenda. Dyma eiriad pob un.
decisions-not-put = Cofnodwyd drwy gamgymeriad, ac ni roddwyd gerbron cyfarfod: { $refs }.
decisions-said = Y diweddaraf yn gyntaf, gan gynnwys rhai sy’n dal ar agor neu a dynnwyd yn ôl. { $days }.
interests-said-members = Pob aelod, wedi gwneud datganiad neu beidio. Y sefyllfa ar y dyddiad hwn: { $day }.
interests-said-outside = Dyfarniadau ar fuddiannau a ddatganwyd gan aelodau. Y sefyllfa ar y dyddiad hwn: { $day }.
interests-said-public = Pob aelod. Mae pob buddiant wedi’i restru hyd at chwe mis ar ôl iddo ddod i ben. Y sefyllfa ar y dyddiad hwn: { $day }.
log-earlier-excluded = Nid yw penderfyniadau a gofnodwyd cyn Quorate wedi’u rhestru.
log-earlier-listed = Mae penderfyniadau a gofnodwyd cyn Quorate ar y ddalen “Cyn Quorate”, ac nid ydynt yn y cyfansymiau hyn.
log-earlier-said = Fel y cawsant eu mewnforio. Nid yw’r symiau hyn yng nghyfansymiau’r cofnod.
log-includes-disputed = Yn cynnwys { $amount } sydd mewn anghydfod.
log-moves-said = Gwariant a symudwyd i gyllideb arall. Mae’r cofnod yn ei restru o dan y gyllideb sy’n talu nawr.
log-officer = Swyddog
log-other-years = Yn cynnwys { $amount } sy’n cyfrif mewn blwyddyn ariannol arall.
log-said = Penderfyniadau gwario, nid taliadau. { $days }.
log-withheld = Penderfyniadau cyfrinachol nad ydynt yn y symiau hyn: { $count }.
meetings-no-confirmation = Nid yw rheolau presennol y pwyllgor yn ei gwneud yn ofynnol i gyfarfod gadarnhau’r cofnod.
meetings-said = Mae pob penderfyniad gyda’r cyfarfod cyntaf a’i gwnaeth, a’i cadarnhaodd neu a’i nododd.
terms-said = Defnyddiwch y gwerth hash i wirio bod ffeil rheolau yn cyfateb i’r fersiwn a gytunwyd.
to-ratify-said = Y rhai sydd hwyraf yn gyntaf. Y sefyllfa ar y dyddiad hwn: { $day }.

## Decisions: result

ended-carried = Derbyniwyd
ended-deferred = Gohiriwyd
ended-disputed = Mewn anghydfod
ended-inquorate = Dim cworwm
ended-lost = Gwrthodwyd
ended-no-consensus = Dim consensws
ended-not-ratified = Heb ei gadarnhau
ended-referred = Cyfeiriwyd ymlaen
ended-tied = Pleidlais gyfartal
ended-undetermined = Heb ei benderfynu eto
ended-vetoed = Rhoddwyd feto
result-carried = Derbyniwyd
result-deferred = Gohiriwyd tan y cyfarfod nesaf
result-disputed = Heb gytundeb am yr eildro, felly mae’n mynd i’r weithdrefn anghydfod
result-in-dispute = Dan anghydfod (cyhoeddwyd: “{ $result }”)
result-in-dispute-unconfirmed = Dan anghydfod, ac i’w gadarnhau
result-inquorate = Dim penderfyniad: dim cworwm
result-lost = Gwrthodwyd
result-no-consensus = Heb gytundeb pawb, felly mae angen pleidlais
result-not-ratified = Heb ei gadarnhau
result-overtaken = Wedi’i ailagor (cyhoeddwyd: “{ $result }”)
result-rescinded = Wedi’i ddiddymu
result-rescinded-by = Wedi’i ddiddymu gan { $ref }
result-referred = Heb gytundeb pawb, felly mae’n mynd i’r cyfarfod nesaf
result-tied = Pleidlais gyfartal, felly gwrthodwyd
result-undetermined = Heb ei dderbyn, gan fod gwybodaeth ar goll
result-vetoed = Rhoddwyd feto

## Decisions: status

outcome-is-declined = Gwrthodwyd llofnodi
status-again = Ailystyriwyd fel { $ref }
status-before = Cofnodwyd cyn Quorate
status-corrected = Tynnwyd yn ôl, cywirwyd fel { $ref }
status-declined-ratification = Llofnod wedi’i wrthod. Yn aros i’w gadarnhau
status-disputed = Mewn anghydfod
status-final = Terfynol
status-open = Ar agor
status-ratification = Yn aros i’w gadarnhau
status-ratification-signature = Yn aros am lofnod a chadarnhad
status-signature = Yn aros am lofnod
status-undecided = Dim penderfyniad
status-waits = Yn aros am hyn: { $waits }
status-withdrawn = Tynnwyd yn ôl
waits-casting-vote = pleidlais fwrw
waits-member = ateb aelod ynghylch presenoldeb
waits-ratification = y cadarnhad yn y cyfarfod nesaf
waits-ruling = dyfarniad ar fuddiant
waits-signature = llofnod

## Decisions: title, method and ratification

delegated-how-alone = Penderfyniad brys
due-ahead = I ddod
due-late = Yn hwyr
due-unknown = Dim cyfarfod wedi’i alw eto
how-alone = Penderfyniad brys y cadeirydd
how-meeting-agreed = Mewn cyfarfod, drwy gonsensws
how-meeting-uncounted = Mewn cyfarfod, cytunwyd
how-meeting-vote = Mewn cyfarfod, drwy bleidlais
how-planned = Dim pleidlais: cytunwyd yn y cynllun
how-remote-agreed = Rhwng cyfarfodydd, drwy gonsensws
how-remote-vote = Rhwng cyfarfodydd, drwy bleidlais
item-confidential = { $title } (cyfrinachol: { $reason })
minute-could-not-wait = Pam na allai aros: { $reason }.
register-casting-vote = { $text }. Penderfynwyd drwy bleidlais fwrw

## Interests

conflict-asked-to-abstain = Gofynnwyd am ymatal
conflict-kind-financial = Ariannol
conflict-kind-indirect = Anuniongyrchol
conflict-kind-personal = Personol
conflict-kind-professional = Proffesiynol
declared-send-alternate = rhaid ymneilltuo; caiff { $alternate } bleidleisio yn lle’r aelod
declared-speak = caiff siarad yn unig
declared-take-part = caiff bleidleisio
declared-take-part-no-vote = caiff gymryd rhan
interest-deputy-role = { CAP($alternate) } ar ran { $roles }
declared-in-error = datganwyd ar gam a’i dynnu’n ôl
declared-withdraw = rhaid ymneilltuo
interest-none-declared = Dim i’w ddatgan
interest-not-yet = Dim cofnod yn y gofrestr eto
interest-pending = Wedi’i ddatgan, heb ei gyhoeddi eto
interest-withheld = Wedi’i ddatgan, manylion wedi’u dal yn ôl
not-a-member = Ddim yn aelod
recorded-before = { $said } (cofnodwyd cyn Quorate)
ruling-at-meeting = Cyfarfod { $day }

## Deputies, proxies and attendance

acts-always = Nes y clywir yn wahanol
acts-as-alternate = { CAP($alternate) }
acts-as-proxy = Procsi
acts-until = Tan { $last }
attendance-grid-former = { $seat } (gynt)
choice-abstain = Ymatal
choice-against = Yn erbyn
choice-for = O blaid
offer-accepted = Derbyniwyd
offer-declined = Gwrthodwyd
offer-ended = Daeth i ben
offer-offered = Yn aros am ateb
proxy-instruction-free = Gadael iddynt ddewis

## Financial log

committed-known = Wedi’i ymrwymo eisoes: { $amount }.
committed-replaced = Disodlodd hwn { $ref }, a oedd yn awdurdodi mwy.
committed-unknown = Nid yw’r swm a ymrwymwyd eisoes wedi’i gofnodi.
log-added = Ychwanegwyd: { $said }
log-change-added = Ers cadarnhau’r cofnod, mae { $ref } wedi’i ychwanegu, ac mae’n cyfrif { $now }.
log-change-amount = Ers cadarnhau’r cofnod, mae { $ref } wedi newid ({ $why }): roedd yn cyfrif { $was }, ac mae bellach yn cyfrif { $now }.
log-change-budget = Ers cadarnhau’r cofnod, mae { $ref } wedi symud o { $was } i { $now }.
log-change-cost = Cywirwyd y gost i { $amount }
log-change-no-budget = ddim cyllideb
log-change-removed = Ers cadarnhau’r cofnod, mae { $ref } wedi’i dynnu o gofnod y cyfarfod hwn.
log-change-same-amount = Ers cadarnhau’r cofnod, mae { $ref } wedi newid ({ $why }). Mae’n dal i gyfrif { $now }.
log-change-unconfirmed = Mae { $ref } eto i’w gadarnhau, felly nid yw’n cyfrif eto.
log-committed-known = Wedi’i ymrwymo eisoes: { $amount } (gweler { $ref }). Peidiwch â thalu swm y penderfyniad hwn ar ben hynny.
log-committed-unknown = Efallai fod arian wedi’i ymrwymo eisoes (gweler { $ref }). Holwch faint cyn talu.
log-cost-elsewhere = { $status }. Swm y penderfyniad oedd { $amount }. Mae’r hyn sy’n dal i gyfrif oddi tano yng nghofnod blwyddyn arall
log-guide = Talwch dim ond os yw’r statws yn dechrau â “{ status-final }” neu “{ status-ratification }”, a dim mwy na swm y penderfyniad. Didynnwch yr hyn a dalwyd o dan benderfyniad a ddisodlwyd.
log-listed-earlier = Trafodwyd hefyd, ond yn cyfrif o dan gyfarfod cynharach: { $refs }.
log-nil = Dim i’w gofnodi
log-no-budget = Dim cyllideb
log-no-meeting = Heb ei adrodd i gyfarfod eleni
log-refused-cost = { $status }. Swm y penderfyniad oedd { $amount }
log-replaced-cost = { $status }. Swm y penderfyniad oedd { $amount }. Mae’r rhan hon yn cyfrif fel gwariant, ar ben y penderfyniad a’i disodlodd
log-replaced-nothing = { $status }. Swm y penderfyniad oedd { $amount }. Peidiwch â’i dalu, a thynnwch unrhyw beth a dalwyd eisoes o’r penderfyniad a’i disodlodd
log-secretariat = Yr ysgrifennydd
log-signatory = Llofnodwr awdurdodedig
log-stopped = Adroddwyd hefyd, ond heb ei gyfrif yma: arian a ymrwymwyd eisoes o dan { $refs }.
log-stopped-heard = Ar gyfer { $refs }, dim ond yr arian a ymrwymwyd eisoes a adroddwyd, yn log cyfarfod.
log-unconfirmed = Ni chadarnhawyd cofnod y cyfarfod hwn
log-unnamed = { $status }. Dim swm wedi’i nodi
log-set-aside = Nid yw’r ffigurau’n cynnwys pleidleisiau a roddwyd o’r neilltu: { $decisions }.
    .entry = { $count } yn { $ref }
log-votes = { $how }: { $votes } o blaid, angen { $needed }

## The workbook for earlier records

earlier-book = { $body }: cofnodion o’r cyfnod cyn Quorate
earlier-column-actions-day = Cytunwyd ar
earlier-column-actions-due = Erbyn pryd
earlier-column-actions-title = Cam gweithredu
earlier-column-actions-who = Pwy
earlier-column-budgets-amount = Swm
earlier-column-budgets-begins = Diwrnod cyntaf
earlier-column-budgets-decided = Penderfynwyd hyd yn hyn
earlier-column-budgets-ends = Diwrnod olaf
earlier-column-budgets-source = Ffynhonnell
earlier-column-budgets-title = Cyllideb
earlier-column-column = Colofn
earlier-column-decisions-amount = Swm
earlier-column-decisions-day = Penderfynwyd ar
earlier-column-decisions-ref = Cyfeirnod
earlier-column-decisions-result = Canlyniad
earlier-column-decisions-title = Penderfyniad
earlier-column-interests-begins = Ers
earlier-column-interests-declared = Datganwyd ar
earlier-column-interests-ends = Hyd
earlier-column-interests-kind = Math
earlier-column-interests-organisation = Sefydliad
earlier-column-interests-title = Buddiant
earlier-column-interests-who = Enw
earlier-column-minutes-day = Dyddiad y cyfarfod
earlier-column-minutes-link = Dolen i’r cofnodion
earlier-column-needed = Oes rhaid ei llenwi?
earlier-column-sheet = Dalen
earlier-column-takes = Beth i’w nodi
earlier-example = Nid yw rhesi sy’n cynnwys “Enghraifft:” yn cael eu mewnforio.
earlier-example-actions-title = Enghraifft: ysgrifennu at y bwrdd iechyd
earlier-example-actions-who = Ann Lee
earlier-example-budgets-source = Bwrdd iechyd
earlier-example-budgets-title = Enghraifft: cronfa ddatblygu
earlier-example-decisions-result = Derbyniwyd
earlier-example-decisions-title = Enghraifft: prynu ail sganiwr uwchsain
earlier-example-interests-kind = Ariannol
earlier-example-interests-organisation = Fferyllfa Enghraifft Cyf
earlier-example-interests-title = Yn berchen ar draean o’r fferyllfa
earlier-example-interests-who = Enghraifft: Ann Lee
earlier-example-minutes-link = Enghraifft: https://example.org/cofnodion.pdf
earlier-needed = Oes
earlier-not-needed = Nac oes
earlier-note-actions-day = Dyddiad y cyfarfod a gytunodd ar y cam gweithredu.
earlier-note-actions-due = Y dyddiad cau.
earlier-note-actions-title = Beth sydd i’w wneud.
earlier-note-actions-who = Enw’r person, fel y mae yn Slack.
earlier-note-budgets-amount = Cyfanswm y gyllideb, mewn punnoedd.
earlier-note-budgets-begins = Y diwrnod cyntaf y gallwch ddefnyddio’r gyllideb.
earlier-note-budgets-decided = Y swm sydd wedi’i ymrwymo eisoes, mewn punnoedd.
earlier-note-budgets-ends = Y diwrnod olaf y gallwch ddefnyddio’r gyllideb.
earlier-note-budgets-source = Pwy sy’n darparu’r arian.
earlier-note-budgets-title = Enw’r gyllideb.
earlier-note-decisions-amount = Y gost, mewn punnoedd.
earlier-note-decisions-day = Y dyddiad, fel 1 Ebrill 2026 neu 01/04/2026.
earlier-note-decisions-ref = Eich cyfeirnod eich hun.
earlier-note-decisions-result = Y canlyniad, yn eich geiriau eich hun.
earlier-note-decisions-title = Beth a benderfynwyd.
earlier-note-interests-begins = Y dyddiad y dechreuodd y buddiant.
earlier-note-interests-declared = Dyddiad datgan y buddiant.
earlier-note-interests-ends = Y dyddiad gorffen, os oes un.
earlier-note-interests-kind = Ariannol, proffesiynol, personol, anuniongyrchol neu dim i’w ddatgan.
earlier-note-interests-organisation = Y sefydliad dan sylw.
earlier-note-interests-title = Natur y buddiant. Gadewch yn wag dim ond os nad oes dim i’w ddatgan.
earlier-note-interests-who = Enw’r aelod, fel y mae yn Slack.
earlier-note-minutes-day = Dyddiad y cyfarfod.
earlier-note-minutes-link = Dolen i’r cofnodion, neu ble maent yn cael eu cadw.
earlier-said-actions = Camau gweithredu sy’n dal ar agor.
earlier-said-budgets = Cyllidebau presennol.
earlier-said-decisions = Penderfyniadau a wnaed cyn Quorate. Maent yn aros fel yr ydych yn eu hysgrifennu, ac ni chânt eu cyfrif eto.
earlier-said-interests = Buddiannau y mae aelodau wedi’u datgan.
earlier-said-minutes = Cyfarfodydd y mae eu cofnodion heb eu cymeradwyo eto. Byddant ar yr agenda nesaf.
earlier-said-notes = Sut i lenwi pob colofn. Nid yw’r ddalen hon yn cael ei mewnforio.
earlier-sheet-actions = Camau gweithredu
earlier-sheet-budgets = Cyllidebau
earlier-sheet-decisions = Penderfyniadau
earlier-sheet-interests = Buddiannau
earlier-sheet-minutes = Cofnodion
earlier-sheet-notes = Nodiadau

## A committee's own words for its chair and deputies

word-alternate = dirprwy
word-chair = cadeirydd
word-chairperson = cadeirydd
word-convener = cynullydd
word-convenor = cynullydd
word-delegate = cynrychiolydd
word-deputy = dirprwy
word-lead = arweinydd
word-leader = arweinydd
word-president = llywydd
word-representative = cynrychiolydd
word-substitute = dirprwy

## Punctuation

colon = { $label }: { $said }
dash = { $first } – { $second }
full-stop = { $sentence }.
pair = { $first } { $second }

# Results that 0.2.0 did not have.
result-count-unusable = Dim penderfyniad: nid yw’r cyfrif yn ei setlo
result-not-confirmed = Dim penderfyniad: cofnod heb ei gadarnhau
result-undetermined-heading-confirmation = I’w gadarnhau
waits-confirmation = cadarnhad bod y cofnod yn gywir

# Statuses that 0.3.0 gave as "Final", or as awaiting only ratification.
waits-approval = cymeradwyaeth sefydliad aelod
waits-receipts = derbynebau’r aelodau
status-stopped = Peidiwch â gwario na gweithredu arno. { $status }
status-unauthorised = Derbyniwyd, ond nid oes gwariant wedi’i awdurdodi
