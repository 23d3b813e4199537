### Documents, workbooks and the public site.

## Earlier

recorded-before = { $said } (cofnodwyd cyn Quorate)

## Files

file-earlier = cyn-quorate
file-agenda = agenda-cymraeg
file-pack = agenda-a-phapurau
file-minutes = cofnodion
file-note = nodyn-o-benderfyniadau
file-evidence = tystiolaeth
button-file = Fel ffeil
file-since = O
    .hint = Gadewch y ddau ddyddiad yn wag i gael popeth.
file-until = Hyd at
file-log = cofnod-ariannol
file-registers = cofrestri
file-decisions = cofrestr-penderfyniadau
file-interests = cofrestr-buddiannau
file-attendance = presenoldeb
file-acting = dirprwyon-a-phrocsiau
file-to-ratify = i-w-cadarnhau
file-terms = cylch-gorchwyl
file-notice = hysbysiad-o-benderfyniad
file-report = adroddiad

## Agenda

confidential-why = Cyfrinachol: { $reason }
item-numbered = { $number }. { $title }
minutes-amount = Swm: { $amount }.
paper-agenda = Agenda
paper-pack = Agenda a phapurau
paper-minutes = Cofnodion a chamau gweithredu
paper-note = Nodyn o’r penderfyniadau
paper-status-agenda-open = Drafft: heb ei chytuno eto
paper-status-agenda = Cytunwyd { MEDDAL($day) }
paper-status-stood-down = Canslwyd
paper-chair = Yn y gadair:
paper-short = Yn gryno
paper-there = Pwy oedd yno
paper-discussed = Yr hyn a drafodwyd ac a benderfynwyd
paper-actions = Camau gweithredu
paper-money = Cofnod ariannol
paper-corrections = Cywiriadau
paper-next = Y cyfarfod nesaf
paper-approval = Cymeradwyo
paper-items = Agenda
paper-items-none = Nid oes dim ar yr agenda eto.
paper-brought-by = Oddi wrth { $who }.
paper-papers = Papurau
paper-papers-about = Papurau ar gyfer y cyfarfod hwn, yn nhrefn yr agenda
paper-papers-none = Nid oes papurau ar gyfer y cyfarfod hwn.
paper-papers-item = Eitem
paper-papers-title = Papur
paper-declare = Dywedwch cyn y cyfarfod a oes gennych wrthdaro buddiannau ag unrhyw beth ar yr agenda hon.
paper-papers-number = Rhif

## Books

book-title = { $body }, { $title }
book-days = { $first } – { $last }
book-until = Hyd at: { $last }
sheet-log = Cofnod
    .title = Cofnod ariannol: { $body }
    .none = Dim penderfyniadau am arian.
sheet-budgets = Cyllidebau
    .title = Cyllidebau a’r hyn a benderfynwyd ohonynt: { $body }
    .none = Nid oes cyllideb wedi’i chofnodi ar gyfer y flwyddyn hon.
sheet-meetings = Cyfarfodydd
    .title = Yr hyn a glywodd pob cyfarfod am arian: { $body }
    .none = Nid oes cyfarfod wedi’i gynnal eto eleni.
sheet-decisions = Penderfyniadau
    .title = Cofrestr penderfyniadau: { $body }
    .none = Dim penderfyniadau.
sheet-interests = Buddiannau
    .title = Cofrestr buddiannau: { $body }
    .none = Dim i’w ddangos.
sheet-attendance = Presenoldeb
    .title = Presenoldeb a phleidleisiau: { $body }
    .none = Nid oes neb mewn sedd.
sheet-acting = Pwy sy’n gweithredu dros bwy
    .title = Pwy sy’n cael gweithredu neu bleidleisio dros bwy: { $body }
    .none = Neb.
sheet-to-ratify = I’w cadarnhau
    .title = Penderfyniadau sy’n aros i gyfarfod eu cadarnhau: { $body }
    .none = Dim un.
sheet-terms = Cylch gorchwyl
    .title = Y cylch gorchwyl, fesul fersiwn: { $body }
    .none = Dim un.
how-meeting-vote = Mewn cyfarfod, drwy bleidlais
how-meeting-agreed = Mewn cyfarfod, pawb yn cytuno
how-remote-vote = Rhwng cyfarfodydd, drwy bleidlais
how-remote-agreed = Rhwng cyfarfodydd, pawb yn cytuno
how-alone = Ar frys, gan un person: { $chair }
status-open = Yn dal ar agor
status-withdrawn = Tynnwyd yn ôl
status-corrected = Tynnwyd yn ôl, cywirwyd fel { $ref }
status-again = Penderfynwyd eto: { $ref }
status-disputed = Mewn anghydfod
status-final = Terfynol
status-undecided = Ni phenderfynwyd dim
status-declined = Mae’r llofnodwr wedi gwrthod llofnodi
status-declined-ratification = Mae’r llofnodwr wedi gwrthod llofnodi. Angen ei gadarnhau
status-signature = Angen llofnod
status-ratification = Angen ei gadarnhau
status-ratification-signature = Angen llofnod a chadarnhad
status-waits = Angen: { $waits }
column-reference = Cyfeirnod
column-decided-on = Dyddiad y penderfyniad
column-decision = Penderfyniad
column-amount = Swm
column-total = Cyfanswm hyd yma
column-left = Ar ôl
column-left-of-it = Ar ôl yn y gyllideb
column-budget = Cyllideb
column-plan-line = Llinell y cynllun
column-carried-by = Derbyniwyd gan
column-signed-by = Llofnodwyd gan
column-signed-on = Dyddiad llofnodi
column-ratified-on = Dyddiad cadarnhau
column-status = Statws
column-source = Oddi wrth
column-begins = Dechrau
column-ends = Diwedd
column-given = Swm
column-decided = Wedi’i benderfynu
column-meeting = Cyfarfod
column-decisions = Penderfyniadau
column-confirmed-by = Cadarnhawyd gan
column-confirmed-on = Dyddiad cadarnhau
column-note = Nodyn
column-class = Dosbarth
column-how = Sut
column-for = O blaid
column-against = Yn erbyn
column-abstained = Ymatal
column-needed = Angen
column-out-of = Allan o
column-result = Canlyniad
column-clause = Cymal
column-due-at = I’w drafod yng nghyfarfod
column-due = Pryd
column-version = Fersiwn
column-in-force-from = Mewn grym o
column-agreed = Cytunwyd
column-entered-by = Cofnodwyd gan
column-hash = Gwerth hash (SHA-256)
column-name = Enw
column-seat = Sedd
column-kind = Math
column-interest = Buddiant
column-organisation = Sefydliad
column-from = Ers
column-until = Tan
column-declared-on = Dyddiad datgan
column-rulings = Dyfarniadau
column-meetings = Cyfarfodydd
column-came = Yno
column-alternate-came = { CAP($alternate) } yno
column-apologies = Ymddiheuriadau
column-neither = Neb yno
column-seat-filled = Sedd wedi’i llenwi
column-votes-asked = Pleidleisiau y gofynnwyd amdanynt
column-voted = Pleidleisiodd
column-member = Aelod
column-as = Fel
column-who = Pwy
column-for-what = Ar gyfer
column-instruction = Cyfarwyddyd
column-given-on = Dyddiad rhoi

## Corrected

correction-line = { $who }: { $words }
correction-open = Heb ei ateb eto.
correction-taken = Wedi’i gywiro.
correction-left = Wedi’i adael fel y mae.
draft-changed = Wedi’i gywiro: “{ $words }”
draft-changed-under = Wedi’i gywiro o dan { $items }: “{ $words }”

## Documents

paper-proof-words = Lluniwyd o gofnod { $body }, cofnodiad { $entry } ({ $words }). Gall unrhyw un sydd â’r ffeil hon ofyn am ei gwirio yn erbyn y cofnod.
file-draft = drafft-{ $number }

## Earlier

earlier-book = Beth oedd gan { $body } cyn Quorate
earlier-sheet-notes = Nodiadau
earlier-sheet-decisions = Penderfyniadau
earlier-sheet-minutes = Cofnodion
earlier-sheet-actions = Camau gweithredu
earlier-sheet-interests = Buddiannau
earlier-sheet-budgets = Cyllidebau
earlier-said-notes = Beth sy’n mynd ym mhob colofn. Ni chymerir dim o’r ddalen hon.
earlier-said-decisions = Penderfyniadau a wnaed cyn Quorate. Maent yn aros fel yr ydych yn eu hysgrifennu, ac ni chânt eu cyfrif eto.
earlier-said-minutes = Cyfarfodydd y mae eu cofnodion heb eu cymeradwyo eto. Byddant ar yr agenda nesaf.
earlier-said-actions = Beth sydd gan rywun i’w wneud o hyd.
earlier-said-interests = Buddiannau y mae aelodau wedi’u datgan.
earlier-said-budgets = Cyllidebau sy’n rhedeg nawr.
earlier-example = Caiff rhes â’r gair “Enghraifft:” ynddi ei gadael allan.
earlier-column-sheet = Dalen
earlier-column-column = Colofn
earlier-column-needed = Oes rhaid ei llenwi?
earlier-column-takes = Beth sy’n mynd ynddi
earlier-needed = Oes
earlier-not-needed = Nac oes
earlier-note-decisions-title = Beth a benderfynwyd.
earlier-note-decisions-day = Y diwrnod, fel 1 Ebrill 2026 neu 01/04/2026.
earlier-note-decisions-result = Sut y daeth i ben, yn eich geiriau eich hun.
earlier-note-decisions-ref = Eich rhif eich hun ar ei gyfer.
earlier-note-decisions-amount = Yr arian i’w wario, mewn punnoedd.
earlier-note-minutes-day = Diwrnod y cyfarfod.
earlier-note-minutes-link = Dolen, neu ble arall y gellir eu darllen.
earlier-note-actions-title = Beth sydd i’w wneud.
earlier-note-actions-who = Enw’r person, fel y mae yn Slack.
earlier-note-actions-due = Y diwrnod olaf ar ei gyfer.
earlier-note-actions-day = Diwrnod y cyfarfod a gytunodd arno.
earlier-note-interests-who = Enw’r aelod, fel y mae yn Slack.
earlier-note-interests-kind = Ariannol, proffesiynol, personol neu anuniongyrchol. Neu ysgrifennwch: dim i’w ddatgan.
earlier-note-interests-title = Beth yw’r buddiant. Dim ond yn wag os nad oes dim i’w ddatgan.
earlier-note-interests-organisation = Y sefydliad dan sylw.
earlier-note-interests-begins = Ers pryd y mae gan yr aelod y buddiant.
earlier-note-interests-ends = Ei ddiwrnod olaf, os oes un.
earlier-note-interests-declared = Y diwrnod y cafodd ei ddatgan.
earlier-note-budgets-title = Beth yr ydych yn ei galw.
earlier-note-budgets-source = Gan bwy y daw’r arian.
earlier-note-budgets-begins = Y diwrnod cyntaf y gellir ei defnyddio.
earlier-note-budgets-ends = Yr un olaf.
earlier-note-budgets-amount = Y cyfan a roddwyd, mewn punnoedd.
earlier-note-budgets-decided = Faint ohoni y penderfynwyd arno eisoes, mewn punnoedd.
earlier-example-decisions-title = Enghraifft: prynu ail sganiwr uwchsain
earlier-example-decisions-result = Derbyniwyd
earlier-example-minutes-link = Enghraifft: https://example.org/cofnodion.pdf
earlier-example-actions-title = Enghraifft: ysgrifennu at y bwrdd iechyd
earlier-example-actions-who = Ann Lee
earlier-example-interests-who = Enghraifft: Ann Lee
earlier-example-interests-kind = Ariannol
earlier-example-interests-title = Yn berchen ar draean o’r fferyllfa
earlier-example-interests-organisation = Fferyllfa Enghraifft Cyf
earlier-example-budgets-title = Enghraifft: cronfa ddatblygu
earlier-example-budgets-source = Bwrdd iechyd

## Evidence

paper-foot = { $body }, { $title }, { $day }
paper-page = Tudalen { $page } o { $pages }
evidence-for-whom = Mae’n enwi pobl a sut y gwnaethant bleidleisio: rhowch ef i archwilydd yn unig
document-evidence = Tystiolaeth i archwilydd

## File form

document-earlier = Y llyfr gwaith gwag ar gyfer yr hyn oedd cyn Quorate
document-agenda = Agenda
document-pack = Agenda a phapurau
document-minutes = Cofnodion a chamau gweithredu
document-note = Nodyn o’r penderfyniadau
document-notice = Hysbysiad o’r penderfyniad
document-report = Adroddiad i’r corff uwch
document-log = Log ariannol
document-registers = Pob cofrestr
document-decisions = Cofrestr penderfyniadau
document-interests = Cofrestr buddiannau
document-attendance = Presenoldeb
document-acting = Dirprwyon a phrocsïau
document-to-ratify = Penderfyniadau i’w cadarnhau
document-terms = Fersiynau’r cylch gorchwyl
file-what = Beth
file-of-day = { $what }, { $day }
file-of-decision = { $what }, { $ref }
file-of-body = { $body }: { $what }
file-form = Math o ffeil
form-word = Word
form-pdf = PDF
form-workbook = Llyfr gwaith, ar gyfer Excel
form-csv = CSV, ar gyfer rhaglenni eraill
form-json = JSON, ar gyfer datblygwyr
file-tongue = Iaith
file-in-mine = Cymraeg
file-in-other = Saesneg
file-in-both = Cymraeg a Saesneg, ffeil yr un

## Files

file-not-made = Ni allaf anfon y ffeil atoch. { $reason }
file-at-address = { $what }, { $body }. Nid yw Slack yn derbyn ffeiliau yma, felly agorwch y ddogfen yn y cyfeiriad preifat hwn, sy’n gweithio am { $hours } awr:
file-address-yours = Gall unrhyw un sydd â’r cyfeiriad ei darllen, felly peidiwch â’i rannu.
file-as-text = { $what }, { $body }. Nid yw Slack yn derbyn ffeiliau yma, felly dyma’r testun, i’w gopïo:
file-by-command = { $what }, { $body }. Nid yw Slack yn derbyn ffeiliau yma.
file-command = I gael y ffeil ei hun, gofynnwch i bwy bynnag sy’n rhedeg Quorate deipio hyn:
files-barred-scope = I newid hynny, mae angen i weinyddwr y man gwaith ychwanegu’r caniatâd “files:write” at ap Quorate, a’i osod eto.
files-barred-settings = I newid hynny, mae angen i weinyddwr y man gwaith ganiatáu ffeiliau yn ei osodiadau.

## Financial log

paper-not-ratified = Heb ei gadarnhau
log-title = cofnod ariannol { $first }–{ $last }
log-said = Penderfyniadau sy’n gwario arian, nid taliadau. { $days }.
log-withheld = Penderfyniadau cyfrinachol nad ydynt yn y symiau hyn: { $count }.
log-unnamed = { $status }. Ni enwyd swm
log-refused-cost = { $status }. Swm y penderfyniad oedd { $amount }
log-counted-once = { $status }. Mae gweddill y { $amount } wedi’i gyfrif o dan benderfyniad diweddarach
log-votes = { $how }: { $votes } o blaid, angen { $needed }
log-signatory = Llofnodwr awdurdodedig
log-secretariat = Yr ysgrifenyddiaeth
budgets-said = Y sefyllfa ar y dyddiad hwn: { $day }. Mae’r hyn a addawyd yn cyfrif, wedi’i lofnodi neu beidio.
budgets-chart = Wedi’i benderfynu ac ar ôl, fesul cyllideb
    .about = Barrau sy’n dangos yr hyn a benderfynwyd a’r hyn sydd ar ôl.
budgets-bar = { $budget }: penderfynwyd { $decided }, ar ôl { $left }.
meetings-said = Mae pob penderfyniad gyda’r cyfarfod cyntaf a’i gwnaeth, a’i cadarnhaodd neu a’i nododd.
log-nil = Dim i’w gofnodi
log-unconfirmed = Ni chadarnhawyd cofnod y cyfarfod hwn
log-added = Ychwanegwyd: { $said }
log-no-meeting = Heb ddod i gyfarfod eto eleni

## Head

paper-meeting = { $kind }, { $day }
paper-contents = Cynnwys
paper-also-here = Mae’r ddogfen hon ar gael yn Gymraeg hefyd.
paper-when = Pryd:
paper-where = Ble:
paper-from-until = { $from } i { $until }
paper-proof = Lluniwyd o gofnod { $body }, { $moment }.
paper-guest = gwestai
paper-alternate = { $alternate }

## In short

paper-short-carried = Cytunwyd:
paper-short-waiting = Cytunwyd, heb fod yn derfynol eto:
paper-short-lost = Gwrthodwyd:
paper-short-undecided = Heb ei benderfynu:
paper-short-ratified = Cadarnhawyd:
paper-short-refused = Heb ei gadarnhau:
paper-short-deferred = Gohiriwyd tan y cyfarfod nesaf:
paper-short-actions = I’w gwneud:
paper-short-actions-count = { $count ->
    [one] un cam gweithredu
    [two] 2 gam gweithredu
    [few] 3 cham gweithredu
    [many] 6 cham gweithredu
   *[other] { $count } cam gweithredu
}, o dan Camau gweithredu
paper-short-none = Ni phenderfynwyd dim.
paper-short-declined = { $title }, y mae’r llofnodwr wedi gwrthod ei lofnodi
paper-short-item = { $title } (eitem { $number })
paper-more = { $count ->
    [one] ac un arall
   *[other] a { $count } arall
}

## Minutes

declared-at-item = Ar “{ $item }”: { $declared }
unanswered = Yno, heb ddweud a oedd ganddynt rywbeth i’w ddatgan: { $seats }
view-minuted = Roedd { $who } ({ $seat }) yn absennol, ac am i hyn gael ei ddweud ynghylch { $item }:
nothing-declared = Dim i’w ddatgan: { $seats }
minutes-looked-at = Edrychwyd ar: { $said }
item-was = Yr eitem hon: { $state }.
item-became-deferred = Gohiriwyd tan y cyfarfod nesaf.
item-became-referred = Cyfeiriwyd.
minutes-item-approved = Cymeradwywyd.
minutes-item-not-approved = Heb eu cymeradwyo yn y cyfarfod hwn.
minutes-since = Ers hynny: { $said }
minutes-decided-on = Y geiriad:
minutes-disputed = Anghydfod ers hynny: mae aelodau’n dweud nad yw’r cofnod yn gywir. Ni chaniateir gweithredu dim nes bod hynny wedi’i setlo. { $way }
answer-waits-short = Mae ateb y cyfarfod yn aros am ddyfarniad ar wrthdaro buddiannau.
answer-fell-short = Nid oedd ateb y cyfarfod yn dal i gyfrif ar ôl y dyfarniad ar wrthdaro buddiannau.
paper-status-none = Drafft cyntaf: heb ei anfon at yr aelodau eto
paper-status-draft = Drafft 1, anfonwyd at yr aelodau { MEDDAL($day) }
paper-status-corrected = Drafft { $number } ({ $day }). Cywiriadau i ddrafft 1: { $count }. Gweler “Cywiriadau”
paper-status-approved = Cymeradwywyd { MEDDAL($day) }
paper-status-note = Lluniwyd pan ddaeth y cyfarfod i ben
paper-until-approved = Gall aelodau ofyn am gywiriadau nes i’r cyfarfod nesaf gymeradwyo’r cofnodion hyn.
paper-note-only = Nodyn o’r hyn a benderfynwyd yw hwn. Bydd y cofnodion yn dilyn.
paper-quorum = Cworwm:
paper-no-items = Nid oedd dim ar yr agenda.
paper-result = { $result }:
paper-reference = Cyfeirnod: { $ref }.
paper-actions-about = Camau gweithredu’r cyfarfod hwn, a’r rhai o gyfarfodydd cynharach a oedd yn dal ar agor
paper-actions-none = Ni chytunwyd ar gamau gweithredu, ac nid oes un ar agor.
paper-action-number = Rhif
paper-action-what = Cam gweithredu
paper-action-who = Pwy
paper-action-due = Erbyn
paper-action-how = Statws
paper-action-done = Wedi’i wneud
paper-action-late = Hwyr
paper-action-open = Ar agor
paper-money-about = Penderfyniadau am arian a ddaeth i’r cyfarfod hwn
paper-money-none = Dim penderfyniadau am arian.
paper-money-ref = Cyfeirnod
paper-money-what = Penderfyniad
paper-money-sum = Swm
paper-money-how = Canlyniad
paper-money-unnamed = heb ei enwi
paper-money-alone = Penderfynwyd ar frys, gan un person
paper-money-added = Ychwanegwyd pan ddaeth y cyfarfod i ben:
paper-next-none = Nid oes dyddiad wedi’i bennu eto.
paper-approved-on = Cymeradwywyd y cofnodion hyn { MEDDAL($day) }.
paper-sign-meeting = Cymeradwywyd yn gofnod cywir gan gyfarfod:
paper-sign-chair = Llofnodwyd yn y cyfarfod hwnnw gan:
paper-stood-down = Canslwyd y cyfarfod hwn. Y rheswm:
paper-vote-open = Mae’r bleidlais yn dal ar agor
paper-ratified = Cadarnhawyd

## Notice

decision-notice-title = Hysbysiad o benderfyniad
decision-notice-foot = { $body }, hysbysiad o benderfyniad { $ref }
decision-notice-reference = Cyfeirnod:
decision-notice-kind = Dosbarth:
decision-notice-taken = Sut a phryd:
decision-notice-confidential = Cyfrinachol:
decision-notice-amount = Swm:
decision-notice-disputed = Mae anghydfod ynghylch y penderfyniad hwn.
decision-notice-decision = Yr hyn y penderfynwyd arno
decision-notice-why = Pam mai dyma’r canlyniad
decision-notice-votes = Y pleidleisiau
    .about = Faint a bleidleisiodd bob ffordd
    .names = Sut pleidleisiodd pawb
decision-notice-interests = Buddiannau
    .about = Buddiannau a ddatganwyd ar y penderfyniad hwn, a’r dyfarniadau
decision-notice-next = Ers hynny, a beth sydd nesaf
decision-notice-for = O blaid
decision-notice-against = Yn erbyn
decision-notice-abstained = Ymatal
decision-notice-silent = Dim ateb
decision-notice-recused = Heb hawl i bleidleisio
decision-notice-who = Pwy
decision-notice-seat = Sedd
decision-notice-vote = Pleidlais
decision-notice-interest = Buddiant
decision-notice-ruling = Dyfarniad
decision-notice-by-alternate = { $choice }, drwy’r { $alternate }
decision-notice-by-proxy = { $choice }, drwy brocsi
decision-notice-signatory = llofnodwr awdurdodedig

## Present

paper-there-about = Aelodau, yn nhrefn y cylch gorchwyl, ac a oedd pob un yno
paper-there-how = Yn y cyfarfod hwn
paper-was-present = Yn bresennol
paper-was-chair = Yn bresennol, yn y gadair
paper-was-from = Yn bresennol o eitem { $number }
paper-was-left = Gadawodd am { $time }, ar ôl eitem { $number }
paper-was-left-first = Gadawodd am { $time }, yn ystod yr eitem gyntaf
paper-was-apologies = Ymddiheuriadau
paper-was-absent = Ddim yn bresennol, dim ymddiheuriadau
paper-was-acting = Ddim yn bresennol. { CAP($alternate) }: { $who }
paper-was-vacant = Nid oes neb yn y sedd hon
paper-vacant = –
paper-attending = Hefyd yn bresennol, heb bleidlais:
paper-attending-item = { $who } (ar gyfer eitem { $number })

## Registers

ended-vetoed = Rhoddwyd feto
registers-title = Cofrestri
decisions-said = Y diweddaraf yn gyntaf, gan gynnwys rhai sy’n dal ar agor neu a dynnwyd yn ôl. { $days }.
interests-said-members = Pawb sydd â sedd, wedi datgan rhywbeth neu beidio. Y sefyllfa ar y dyddiad hwn: { $day }.
interests-said-outside = Dyfarniadau ar fuddiannau a ddatganwyd gan aelodau. Y sefyllfa ar y dyddiad hwn: { $day }.
interests-said-public = Pawb sydd â sedd, a’r hyn a ddatganwyd hyd at chwe mis ar ôl iddo ddod i ben. Y sefyllfa ar y dyddiad hwn: { $day }.
interest-not-yet = Dim datganiad eto
ruling-at-meeting = Cyfarfod { $day }
attendance-said = Cyfarfodydd ers i bob aelod gymryd y sedd, a phleidleisiau rhwng cyfarfodydd. { $days }.
acting-said = Y diweddaraf yn gyntaf. { $days }.
acts-as-alternate = { CAP($alternate) }
acts-as-proxy = Procsi
acts-at-meeting = Cyfarfod { $day }
acts-between = { $first } – { $last }
acts-until = Tan { $last }
acts-always = Nes iddo ddod i ben
offer-offered = Heb ei ateb eto
offer-accepted = Derbyniwyd
offer-declined = Gwrthodwyd
offer-ended = Daeth i ben
not-a-member = Ddim yn aelod
to-ratify-said = Y rhai sydd hwyraf yn gyntaf. Y sefyllfa ar y dyddiad hwn: { $day }.
due-late = Yn hwyr
due-ahead = I ddod
due-unknown = Dim cyfarfod wedi’i alw eto
terms-said = Mae’r gwerth hash yn dangos ai’r ffeil a gytunwyd yw ffeil o’r cylch gorchwyl.
ended-carried = Derbyniwyd
ended-lost = Gwrthodwyd
ended-inquorate = Dim cworwm
ended-tied = Pleidlais gyfartal
ended-no-consensus = Nid oedd pawb yn cytuno
ended-referred = Cyfeiriwyd ymlaen
ended-disputed = Mewn anghydfod
ended-deferred = Gohiriwyd
ended-not-ratified = Heb ei gadarnhau
ended-undetermined = Heb ei benderfynu eto

## Report

report-paper-title = Adroddiad i’r corff uwch: { $to }
report-paper-draft = Drafft: heb ei anfon eto
report-paper-sent = Dyddiad anfon: { $day }
report-paper-sent-by = Dyddiad anfon: { $day }. Anfonwyd gan { $who }
report-paper-asked = Yr hyn y gofynnir i chi ei wneud
report-paper-asks-approve = Cymeradwywch: { $title }
report-paper-asks-note = Nodwch: { $title }
report-paper-asks-nothing = Er gwybodaeth: { $title }
report-paper-asks-later = Bydd hyn yn cael ei ddweud pan gaiff yr adroddiad ei anfon.
report-paper-attention = Yr hyn sydd angen eich sylw
report-paper-no-attention = Ni chodwyd dim.
report-paper-decided = Penderfyniadau ers yr adroddiad diwethaf
    .about = Penderfyniadau ers yr adroddiad diwethaf, yn eu trefn
report-paper-no-decisions = Ni phenderfynwyd dim.
report-paper-result = { $result }. { $status }
report-paper-money = Arian a phryderon
    .about = Cyllidebau: yr hyn a benderfynwyd a’r hyn sydd ar ôl
report-paper-no-budgets = Nid oes cyllideb wedi’i chofnodi.
report-paper-no-concern = Ni chodwyd pryder am arian na chynnydd.
report-paper-held = Cyfarfodydd
report-paper-no-meetings = Ni chynhaliwyd cyfarfod.
report-paper-held-on = { $day }: yn bresennol { $there }, { $met ->
    [yes] roedd cworwm
    [no] nid oedd cworwm
   *[unknown] nid yw’n hysbys a oedd cworwm
}
report-paper-next = Y cyfarfod nesaf:

## Site

paper-there-member = Aelod
paper-there-seat = Sedd
site-decisions = Penderfyniadau { $year }
site-decisions-about = Penderfyniadau, y diweddaraf yn gyntaf; mae pob un yn arwain at ei hysbysiad
site-nothing = Nid oes dim wedi’i benderfynu eto.
site-more = Rhagor
site-meetings = Cofnodion
site-no-minutes = Nid oes cofnodion wedi’u cymeradwyo a’u rhyddhau eto.
site-interests = Buddiannau a ddatganwyd
site-money = Cyllidebau a phenderfyniadau am arian
site-about = Am y corff hwn
site-members = Aelodau
site-members-about = Pob sedd, a phwy sydd ynddi
site-terms = Cylch gorchwyl
site-terms-hash = Mae pob penderfyniad yn cael ei wirio yn erbyn y cylch gorchwyl. Mae hash yr un sydd mewn grym yn dechrau â { $hash }.
site-access = Hygyrchedd
site-access-said = Bwriedir i’r tudalennau hyn fodloni WCAG 2.2 AA. Maent yn gweithio heb sgriptiau, gyda bysellfwrdd a chyda darllenydd sgrin. Os nad yw rhywbeth yn gweithio i chi, rhowch wybod i ysgrifenyddiaeth y corff.
site-foot = { $body }: cyhoeddwyd o’i gofnod
