### Meetings, agendas and minutes on screen.

## Shared

meeting-name = Cyfarfod { $body }, { $date }
meeting-meant = Cyfarfod: { $body }, { $moment }.
meeting-state-missed = Mae’r dyddiad wedi mynd heibio. A gafodd y cyfarfod ei gynnal?
meeting-state-stood-down = Mae’r cyfarfod wedi’i ganslo.
cut-agenda = Nid oes lle i’r gweddill yma.

## List of meetings

meetings-none = Nid oes cyfarfod wedi’i alw. I alw un, teipiwch /quorate new.
    .away = Nid oes cyfarfod wedi’i alw.
which-meeting = Pa gyfarfod?
meetings-to-write-up = Cyfarfodydd eraill i’w cofnodi
button-choose-meeting = Dewis

## Notice

notice-headline = { CAP($kind) }: { $moment }
meeting-moved-from = Dyddiad blaenorol: { $was }
notice-place = Lleoliad: { $place }
notice-lasts = Hyd: { $length }
notice-invites-items = Mae croeso i chi awgrymu eitemau ar gyfer yr agenda.
notice-invites-items-by = Mae croeso i chi awgrymu eitemau ar gyfer yr agenda erbyn { $day }.
notice-matters = I’w drafod
notice-by = Galwyd gan { $who }
you-said-expected = Byddwch yn bresennol.
button-will-come = Byddaf yno
button-apologies = Anfon ymddiheuriadau
noted-expected = Rydych wedi dweud y byddwch yn bresennol.
noted-present = Rydych wedi’ch nodi yn bresennol.
noted-apologies = Mae eich ymddiheuriadau wedi’u hanfon.
noted-left = Rydych wedi’ch nodi fel un sydd wedi gadael.
nothing-to-declare-done = Cofnodwyd: nid oes gennych ddim i’w ddatgan ar gyfer y cyfarfod hwn.

## Call a meeting

call-kind = Math o gyfarfod
call-date = Dyddiad
call-time = Amser
    .hint = Amser lleol y pwyllgor.
call-place = Lleoliad
    .hint = Ystafell neu ddolen i ymuno.
call-matters = Eitemau’r agenda
    .hint = Un ar bob llinell. Cedwir eich rhifau. Gludwch agenda hir fesul rhan: daw blwch arall pan fydd un bron yn llawn.
call-given = Bydd yr hysbysiad yn mynd allan pan anfonwch y ffurflen hon.
call-earliest = Y dyddiad cynharaf, os bydd yr hysbysiad yn mynd allan nawr: { $day }
call-no-notice = Nid oes cyfnod rhybudd ar gyfer y math hwn o gyfarfod.
meeting-called-done = Mae’r cyfarfod wedi’i alw. Mae’r hysbysiad ar ei ffordd i’r sianel, at yr aelodau ac at yr ysgrifennydd.
    .away = Mae’r cyfarfod wedi’i alw. Mae’r hysbysiad ar ei ffordd at yr aelodau ac at yr ysgrifennydd.

## Suggested dates

dates-title = { $kind }: dyddiadau posibl
dates-rhythm = Rhaid i’r pwyllgor gyfarfod { $frequency }{ $cited }.
frequency-months = { $count ->
    [one] bob mis
    [two] bob 2 fis
   *[other] bob { $count } mis
 }
frequency-weeks = { $count ->
    [one] bob wythnos
   *[other] bob { $count } wythnos
 }
frequency-in-months = ym mis { $months }
frequency-yearly = { $count ->
    [1] unwaith
    [2] ddwywaith
   *[other] { $count } gwaith
 } ym mhob blwyddyn galendr
dates-no-rhythm = Nid yw eich rheolau’n dweud pa mor aml i gyfarfod, felly mae mis rhwng y dyddiadau.
dates-usual = Diwrnod arferol: { $day }
dates-usual-unread = Nid yw’r diwrnod arferol, “{ $day }”, yn un diwrnod o’r wythnos, felly mae’r dyddiadau’n dilyn y cyfarfod diwethaf.
dates-last = Y cyfarfod diwethaf: { $day }
dates-latest = Y cyfarfod nesaf i’w gynnal erbyn { $day }
dates-none = Nid oes gan y pwyllgor ddiwrnod arferol eto. Dewiswch ddyddiad wrth alw’r cyfarfod.
dates-moved-soon = Mae’r diwrnod arferol, { $day }, wedi mynd heibio neu’n gadael rhy ychydig o amser i’r rhybudd.
dates-moved-holiday = Mae’r diwrnod arferol, { $day }, yn ŵyl gyhoeddus neu’n ddiwrnod rhydd.
dates-moved-taken = Mae cyfarfod eisoes ar y diwrnod arferol: { $day }.
dates-late-in-year = Gallai hyn adael y flwyddyn yn brin o gyfarfodydd. Dylech gyfarfod erbyn { $day }.
dates-late = Yn hwyrach nag y mae eich rheolau’n ei ganiatáu: rhaid cynnal y cyfarfod hwn erbyn { $day }.

## Move or cancel a meeting

button-move-meeting = Newid dyddiad neu le
title-change-venue = Newid y lleoliad
move-date-fixed = Ni allwch newid dyddiad y cyfarfod hwn.
meetings-who-cancels = I ganslo un o gyfarfodydd { $body }, holwch { $seats }.
button-keep-meeting = Cadw’r cyfarfod
move-place = Lleoliad
    .hint = Ystafell neu ddolen ymuno. I newid hwn yn unig, cadwch y dyddiad a’r amser.
venue-changed-done = Mae’r lleoliad wedi’i newid. Mae’r sianel, yr aelodau ac unrhyw westeion yn cael gwybod.
    .away = Mae’r lleoliad wedi’i newid. Mae’r aelodau ac unrhyw westeion yn cael gwybod.
venue-corrected-done = Mae’r lleoliad wedi’i newid. Nid oes neb yn cael gwybod, gan fod dyddiad y cyfarfod wedi mynd heibio.
headline-uninvited = Nid ydych wedi’ch gwahodd mwyach
uninvited-calendar = Gellir tynnu’r cyfarfod o’ch calendr.
headline-venue-changed = Lleoliad wedi newid
venue-changed-by = { $who } sydd wedi’i newid.
meeting-moved-done = Mae’r cyfarfod wedi’i symud. Mae’r dyddiad newydd ar ei ffordd i’r sianel, at yr aelodau ac at unrhyw westeion.
    .away = Mae’r cyfarfod wedi’i symud. Mae’r dyddiad newydd ar ei ffordd at yr aelodau ac at unrhyw westeion.
headline-moved = Cyfarfod wedi’i symud
meeting-moved-by = Dyddiad blaenorol: { $was }. { $who } sydd wedi’i newid.
meeting-moved-kept = Mae’r agenda, y gwesteion a’r datganiadau yn aros yr un fath. Felly hefyd ymddiheuriadau, oni bai eu bod am absenoldeb ar ddyddiadau eraill.
meeting-move-intro = Mae’r agenda, y gwesteion a’r datganiadau yn aros yr un fath, ac felly hefyd ymddiheuriadau sy’n dal yn berthnasol.
meeting-moved-again = Mae’r cyfarfod wedi symud eto ers hynny, i’r dyddiad uchod.
stand-down-intro = I ganslo, mae angen cytundeb y rhain: { $seats }.
stand-down-not-held = Bydd y cofnod yn dangos na chynhaliwyd y cyfarfod hwn.
stand-down-reason = Rheswm
    .hint = Bydd pob aelod yn gweld hwn.
stand-down-asked-done = Heb ei ganslo eto. Mae cais wedi mynd at y lleill y mae angen eu cytundeb.
stood-down-done = Mae’r cyfarfod wedi’i ganslo. Mae pawb yn cael gwybod.
headline-agree-cancel = A ydych yn cytuno i ganslo’r cyfarfod hwn?
headline-cancelled = Cyfarfod wedi’i ganslo
headline-closed = Cyfarfod wedi’i gau
headline-not-cancelled = Cyfarfod heb ei ganslo

## Agenda

title-agenda = Agenda
agenda-waits = Agenda ddrafft, i’w chytuno gan y rhain: { $seats }
agenda-not-set = Agenda ddrafft
agenda-complete = Agenda wedi’i chytuno
agenda-empty = Dim eitemau eto. Bydd datganiadau, cofnodion a phenderfyniadau i’w cadarnhau yn cael eu hychwanegu’n awtomatig.
agenda-ask-interests = A oes gennych fuddiant mewn unrhyw eitem?
headline-agree-agenda = Cytunwch ar yr agenda
button-agree-agenda = Cytuno ar yr agenda
agenda-not-awaited = Nid oes angen dim mwy gennych ar gyfer yr agenda
agenda-agreed-waits = Rydych wedi cytuno ar yr agenda. Mae cais wedi mynd at y lleill y mae angen eu cytundeb.
agenda-agreed-done = Mae’r agenda wedi’i chytuno, ac ar ei ffordd i’r sianel.
    .away = Mae’r agenda wedi’i chytuno, ac ar ei ffordd at yr aelodau.

## Add an item

item-title = Teitl
    .hint = Teitl byr ar gyfer yr agenda.
item-words = Crynodeb
    .hint = Bydd yr aelodau’n gweld hwn ar yr agenda.
item-added-done = Mae’r eitem wedi’i hychwanegu at yr agenda.
item-late-done = Mae’r eitem hwyr wedi’i hanfon i’w chytuno. Nid yw ar yr agenda eto.

## Late items

headline-late-items = { $count ->
    [one] Angen eich cytundeb ar eitem hwyr
   *[other] Angen eich cytundeb ar { $count } eitem hwyr
 }
headline-late-settled = Materion hwyr wedi’u setlo
item-suggested-by = Awgrymwyd gan { $who }
late-waiting = Hwyr, yn aros am gytundeb ({ $people }): { $items }
late-now = Hwyr, heb fod ar yr agenda eto: { $items }
button-leave-out = Gadael allan
item-left-out-done = Mae’r eitem wedi’i gadael allan. Mae’r sawl a’i hawgrymodd wedi cael gwybod.
headline-left-out = Nid yw eich eitem ar yr agenda
item-suggest-later = Gallwch ei hawgrymu ar gyfer cyfarfod arall.

## Agenda items, on screen and in documents

item-declarations = Datganiadau o fuddiant
item-minutes = Cofnodion y cyfarfod, { $date }, a materion yn codi
item-noting = Penderfyniad brys y cadeirydd, i’w nodi: { $title } ({ $ref })
item-to-confirm = Canlyniad i’w gadarnhau: { $title } ({ $ref })
item-to-ratify = I’w gadarnhau: { $title } ({ $ref })
item-confidential = { $title } (cyfrinachol: { $reason })
item-asks = { $title } ({ $asks })
item-asks-approve = i’w gymeradwyo
item-asks-note = i’w nodi
item-asks-review = i’w adolygu
item-sum = { $title }, { $amount }
item-line = { $title } – { $state }
item-and = { $first }. { $second }
item-late = Eitem hwyr oddi wrth { $who }.
item-invited = Gwahoddwyd ar gyfer yr eitem hon: { $names }
item-chaired-by = Yn y gadair ar gyfer yr eitem hon: { $who }
item-recused = Ddim yn pleidleisio ar yr eitem hon oherwydd buddiant: { $seats }
item-state-recording = yn cael ei chofnodi
item-state-now = nawr
item-state-proposed = hwyr, yn aros am gytundeb
item-state-accepted = ar yr agenda
item-state-done = wedi’i thrafod
item-state-ratified = cadarnhawyd
item-state-not-ratified = heb ei gadarnhau
item-state-undecided = dim penderfyniad
item-state-deferred = gohiriwyd tan y cyfarfod nesaf
item-state-referred = cyfeiriwyd
item-state-not-taken = heb ei chynnwys ar yr agenda
item-left-off-by = heb ei chynnwys ar yr agenda; penderfyniad: { $who }
item-on-agenda = Mae’r eitem hon ar yr agenda.
item-became-not-taken = Heb ei thrafod yn y cyfarfod hwn.

## Confidential items

button-confidential = Nodi’n gyfrinachol
confidential-intro = Dim ond aelodau all weld eitem gyfrinachol, oni bai bod rhaid iddynt ymneilltuo ohoni.
confidential-marked = { $title } (cyfrinachol)
confidential-reason = Beth mae pawb yn ei weld
    .hint = Er enghraifft, Mater staffio. Gadewch yn wag os nad yw’r eitem yn gyfrinachol mwyach.
kept-from = Pwy na ddylai ddarllen hyn?
    .hint = Ar gyfer busnes cyfrinachol yn unig. Dim ond dyfarniad all gadw aelod allan, neu unrhyw un sy’n cael pleidlais yn nes ymlaen.
    .fixed = Tra bydd yn gyfrinachol, bydd hyn yn dal wedi’i guddio rhag { $who }.
    .signatory = Ni ellir cuddio busnes cyfrinachol rhag { $who }, sef yr unig lofnodwr. I ganiatáu hynny, penodwch ail lofnodwr yn gyntaf.
    .line = { $who }: { $line }
    .unavailable = Ni allwch newid pwy na ddylai ddarllen hyn.
title-kept-from = Cadw rhywun allan
kept-from-done = Wedi’i gadw. Ni ellir galw’n ôl unrhyw beth y mae rhywun eisoes wedi’i ddarllen neu ei lawrlwytho.
finding-kept-from-public = Rhowch reswm dros gyfrinachedd hefyd, neu peidiwch â dewis neb
finding-kept-from-signatory = Dewiswch lai o lofnodwyr. Rhaid i o leiaf un allu darllen hyn, i lofnodi unrhyw wariant
finding-kept-from-voter = Dewiswch bobl heb ran yn y bleidlais yn unig. Dim ond dyfarniad all gadw aelod neu ddirprwy allan
finding-kept-from-by-officer = Dim ond swyddog a all ddarllen hyn all newid pwy na ddylai ei ddarllen
confidential-done = Mae’r eitem yn gyfrinachol nawr, gyda’i phapurau, ei phenderfyniadau a’i chofnodion. Ni ellir galw hysbysiadau, e-byst na chopïau a lawrlwythwyd yn ôl.
confidential-done-with-later = Mae’r eitem yn gyfrinachol nawr, gyda’i phapurau, ei phenderfyniadau a’i chofnodion. Felly hefyd yr hyn a ddeilliodd ohoni: { $later }. Ni ellir galw hysbysiadau, e-byst na chopïau a lawrlwythwyd yn ôl.
confidential-later-items = busnes yn y cyfarfod ar { MEDDAL($date) }
confidential-ended = Nid yw’r eitem yn gyfrinachol. Gall pawb sy’n gweld yr agenda ei darllen.
mark-decision-reason = Rheswm
    .hint = Gall pawb weld y rheswm.
title-mark-decision = Nodi’n gyfrinachol
submit-mark-decision = Nodi’n gyfrinachol
mark-decision-intro = Mae hyn hefyd yn cuddio’r hyn a ddeilliodd ohono. Nid oes pleidlais na chanlyniad yn newid.
    .motion = Mae hyn yn symud yr eitem gyfan i Ran II. Nid oes pleidlais na chanlyniad yn newid.
mark-decision-done = Mae’r penderfyniad yn gyfrinachol nawr, gyda’i bapurau. Ni ellir galw hysbysiadau, e-byst na chopïau a lawrlwythwyd yn ôl.
mark-decision-done-with-later = Mae’r penderfyniad yn gyfrinachol nawr, gyda’i bapurau. Felly hefyd fusnes cysylltiedig: { $later }. Ni ellir galw hysbysiadau, e-byst na chopïau a lawrlwythwyd yn ôl.
deputy-shut-out = Ni all { $deputy } ddarllen y bleidlais hon
    .why = Mae’n gyfrinachol nawr, ac nid oes swyddog wedi cadarnhau cyfeiriad e-bost y dirprwy hwn ar ran { $member }.
    .stands = Mae unrhyw bleidlais a fwriwyd eisoes yn dal i gyfrif.

## Papers

paper-title = Teitl y papur
paper-link = Dolen
paper-added-done = Mae’r papur wedi’i ychwanegu.
paper-added-late = Ychwanegwyd yn hwyr: { $day }
papers-added-late = Papurau a ychwanegwyd yn hwyr ({ $day }): { $count }.
papers-withdrawn = Papurau a dynnwyd yn ôl ({ $day }): { $count }.
headline-papers-changed = Papurau wedi newid
papers-not-told = Nid yw’r aelodau wedi cael gwybod. Anfonwch ddiweddariad i roi gwybod iddynt.
headline-papers-told = Mae’r agenda ddiweddaraf gan yr aelodau
papers-late = Aeth yr agenda a’r papurau allan { $days ->
    [one] ddiwrnod
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
} yn hwyr{ $cited }.

## Risks, issues and reports

recalled-label = Yn dal ar agor
matter-risk = Risg: { $title }
matter-attention = Angen sylw: { $title }
matter-for = { $matter } (at sylw { $whom })
matter-since = { $matter }, ar agor ers { $date }
report-missing = Heb ei wneud ers { $day }: { $report }{ $cited }.
report-never = Heb ei wneud eto: { $report }{ $cited }.

## Guests

button-invite = Gwahodd gwestai
invite-intro = Gall gwesteion siarad, ond ni allant bleidleisio na chyfrif tuag at y cworwm.
invite-item = Gwahoddiad ar gyfer
invite-whole = Y cyfarfod cyfan
invite-person = Gwestai
    .hint = Bydd Quorate yn anfon y gwahoddiad.
invite-name = Neu westai nad yw yn Slack
    .hint = Rhowch yr enw a’r sefydliad. Mae’r gwahoddiad ar gyfer y cyfarfod cyfan, a bydd angen i chi roi gwybod i’r gwestai.
invite-access = Ychwanegu’r gwestai at y sianel yn ystod yr eitem?
    .hint = Gall y gwestai ddarllen holl hanes y sianel. Bydd Quorate yn tynnu’r gwestai ohoni ar ôl yr eitem.
invite-access-yes = Ychwanegu, gyda’r holl hanes
invite-access-no = Peidio ag ychwanegu
invited-line = { $who }, ar gyfer: { $item }
button-take-back-invitation = Tynnu gwahoddiad yn ôl
invite-guest-done = Mae’r gwestai wedi’i ychwanegu. Bydd y cofnodion yn dangos a oedd yn bresennol.
invite-done = Mae’r gwahoddiad wedi’i anfon.
take-back-done = Mae’r gwahoddiad wedi’i dynnu’n ôl. Mae’r gwestai wedi cael gwybod.
headline-invited = Gwahoddiad i gyfarfod
headline-invited-item = Gwahoddiad ar gyfer eitem ar yr agenda
invited-by = Oddi wrth { $who }
invited-no-vote = Gallwch siarad, ond ni allwch bleidleisio na chyfrif tuag at y cworwm.
invitation-over = Gwahoddiad wedi’i dynnu’n ôl
invitation-withdrawn-by = { $who } sydd wedi’i dynnu’n ôl
headline-invitation-recorded = Gwahoddwyd gwestai yn eich enw chi
invitation-recorded = Cofnododd { $who } eich bod wedi gwahodd { $guest }. Os yw hynny’n anghywir, dywedwch wrth yr ysgrifennydd.
guest-by-hand-in = Ychwanegwch westai at y sianel
    .failed = Nid oedd modd i Quorate ychwanegu { $who } (rheswm Slack: { $why }).
    .next = Teipiwch /invite a’r enw yn y sianel. Tynnwch y gwestai ar ôl yr eitem.
guest-by-hand-out = Tynnwch westai o’r sianel
    .failed = Nid oedd modd i Quorate dynnu { $who } (rheswm Slack: { $why }).
    .next = Teipiwch /remove a’r enw yn y sianel.

## Attendance

button-here = Rwyf yma
button-leave = Rwy’n gadael
button-everybody = Mae pawb yma
attendance-intro = Ychwanegwch bobl wrth iddynt gyrraedd. Tynnwch unrhyw un sy’n gadael.
attendance-takes-over = Os ychwanegwch aelod y mae rhywun arall ({ $alternate }) yma yn lle’r aelod hwnnw, mae’r aelod yn cymryd drosodd.
attendance-deputy = { $name } ({ $alternate }), { $seat }
attendance-cover = A yw { $name } yn dirprwyo yn y cyfarfod hwn?
    .none = Ddim yn dirprwyo
    .needed = Dewiswch a yw’n dirprwyo.
attendance-both = Dewiswch naill ai Yn bresennol neu Ymddiheuriadau ar gyfer { $names }.
attendance-never = Wedi’u nodi’n bresennol ar gam
attendance-why = Rheswm dros y newid
    .hint = Mae ei angen os ydych yn tynnu rhywun. Heb reswm, bydd unrhyw un a ychwanegwch yn cyfrif o hyn ymlaen.
attendance-why-needed = Dewiswch a wnaethant adael neu a oedd y rhestr yn anghywir.
attendance-moved = Mae rhywun wedi cyrraedd neu adael
    .hint = Yn cyfrif o hyn ymlaen
attendance-wrong = Roedd y rhestr yn anghywir
    .hint = Yn cyfrif o ddechrau’r cyfarfod
attendance-mistake = Newid cofnod cynharach
    .hint = Ar gyfer rhywun a gyrhaeddodd neu a adawodd ar eitem arall.
departure-intro = A wnaethant adael, neu a oeddent heb fod yno o gwbl? Dim ond os gadawsant y mae’r cofnodion yn eu rhestru’n bresennol.
departure-left = Yno, ac yna wedi gadael
attendance-done = Mae’r rhestr bresenoldeb wedi’i chadw.
    .partly = Presenoldeb wedi’i gadw, ond ni chofnodwyd pawb yn bresennol. Gwiriwch y rhestr.
attendance-list-present = Yn bresennol: { $names }
attendance-list-acting = Yn bresennol fel { $alternate }: { $names }
attendance-list-attending = Hefyd yn bresennol: { $names }
attendance-list-expected = Yn bwriadu dod: { $names }
attendance-list-apologies = Ymddiheuriadau: { $names }
attendance-list-left = Wedi gadael: { $names }
left-at = { $who }, am { $time }
meeting-guests-expected = Gwesteion a ddisgwylir: { $names }
meeting-guests-missing = Wedi’u gwahodd ond yn absennol: { $names }
run-as-of = Diweddarwyd am { $time }
button-look-again = Diweddaru

## Deputies at a meeting

button-acting = Ychwanegu { $alternate }
acting-intro = Mae’r person hwn ({ $alternate }) yn pleidleisio ac yn cyfrif tuag at y cworwm.
acting-seat = Aelod absennol
acting-person = { CAP($alternate) }
    .hint = Os nad yw’r person hwn wedi derbyn cais yr aelod, bydd unrhyw ganlyniad sy’n dibynnu arno yn aros i’r aelod gadarnhau.
acting-done = Wedi’i ychwanegu at y rhestr bresenoldeb. Os nad oedd yr aelod wedi enwi’r person hwn, mae cais i gadarnhau wedi mynd at yr aelod.
    .by-email = { acting-done } { $address }
meeting-unconfirmed = Heb gadarnhad gan yr aelod: { $names }.
meeting-not-sent = Heb gyfrif: { $person }. Mae { $member } yn dweud nad oedd wedi anfon y person hwn fel { $alternate }.

## Quorum

quorum-counted = { $of ->
    [partners] { $count ->
        [one] 1 partner
        [two] 2 bartner
        [few] 3 phartner
        [many] 6 phartner
       *[other] { $count } partner
     }
   *[members] { $count }
 }
meeting-quorum = { $met ->
    [yes] Mae cworwm: { $counted } yn bresennol, angen { $needed }.
    [no] Nid oes cworwm: { $counted } yn bresennol, angen { $needed }.
    [was-yes] Roedd cworwm ar ddiwedd y cyfarfod ({ $counted } yn bresennol, angen { $needed }).
    [was-no] Nid oedd cworwm ar ddiwedd y cyfarfod ({ $counted } yn bresennol, angen { $needed }).
   *[unknown] Nid yw’r cworwm yn hysbys, gan fod manylyn heb ei gwblhau yn y cylch gorchwyl.
 }
meeting-inquorate = Gallwch drafod eitemau ond ni allwch benderfynu arnynt{ $cited }.
vote-quorum = Ar yr eitem hon: { $said }

## The chair

meeting-presiding = Yn y gadair: { $who }
meeting-stands-in = Yn y gadair: { $who }, yn lle’r cadeirydd arferol ({ $chair })
meeting-nobody-presides = Nid oes neb yn y gadair eto.
preside-intro = Y person hwn sy’n dyfarnu ar fuddiannau ac yn cau pleidleisiau.
preside-item-intro = Ar gyfer yr eitem hon yn unig y mae’r trosglwyddo.
preside-seat = Yn y gadair
preside-nobody = Nid oes neb a all gadeirio wedi’i nodi yn bresennol. Cofnodwch bresenoldeb yn gyntaf.
preside-done = Cadwyd. Mae’r sianel yn gweld pwy sy’n cadeirio.
    .away = Cadwyd. Gall pawb weld pwy sy’n cadeirio.
    .tied = Cadwyd. Mae { $who } yn cadw’r bleidlais fwrw ar y cynnig hwn, gan i’r bleidlais gau cyn trosglwyddo’r gadair.
headline-chair-handed = Y gadair wedi’i throsglwyddo
chair-handed-on = { $who } sydd yn y gadair nawr.
chair-handed-on-item = { $who } sydd yn y gadair ar gyfer un eitem.
chair-handed-you = Chi sydd yn y gadair
chair-handed-you-item = Chi sydd yn y gadair ar gyfer un eitem
recorded-by = Cofnodwyd gan { $who }
chair-handed-votes = Chi sy’n cau’r pleidleisiau.

## Run meeting

title-run = Cynnal y cyfarfod
meeting-begins = Gallwch ddechrau’r cyfarfod o’r amser hwn ymlaen: { $moment }.
meeting-missed-how = Os cafodd, dechreuwch ef nawr a chofnodwch y presenoldeb a’r penderfyniadau. Os na chafodd, canslwch ef.
button-begin = Dechrau’r cyfarfod
run-early = Gallwch gofnodi presenoldeb nawr. Ni allwch benderfynu dim cyn { $time }.
item-current = Nawr: { $item }
item-recording = Yn cael ei chofnodi: { $item }
take-item = Mynd i eitem arall
item-taken-done = Mae’r eitem dan sylw wedi newid.
item-returns = Heb benderfyniad eto: { $refs }. Tan hynny, bydd yr eitem hon yn dychwelyd i bob cyfarfod.
item-in-dispute = Heb gytundeb ar yr ail gynnig ({ $ref }). Dim pleidlais arall nes i’r weithdrefn anghydfod ddod i ben{ $cited }.
item-dispute-ended = Canlyniad yr anghydfod: { $note }

## Put motion

reach-label = Cyn rhoi’r cynnig gerbron
reach-too-few = { $kind }: angen { $needed } o blaid, ond dim ond { $votes } sy’n bresennol a all bleidleisio.
reach-consensus = Gall y cyfarfod dderbyn cynnig drwy gonsensws o hyd.
    .except = Gall y cyfarfod dderbyn cynnig drwy gonsensws o hyd, ac eithrio’r mathau hyn: { $types }
reach-remote = Gall y cynnig fynd i bleidlais rhwng cyfarfodydd yn lle hynny.
put-text = Cynnig
    .hint = Ysgrifennwch ef fel y dylai ymddangos yn y cofnodion: “Bod pob practis yn cynnal un clinig ffliw ym mis Ionawr.”
put-replaces = A yw hwn yn disodli neu’n diddymu penderfyniad?
    .hint = Ar gyfer cynnig ar wahân, gadewch hwn yn wag. Cost cynnig sy’n disodli yw’r gost gyfan, gan gynnwys unrhyw beth a wariwyd eisoes.
motion-proposer = Cynigydd
motion-seconders = Eiliwyd gan
motion-hint = Mae angen yr enwau hyn ar gyfer pleidlais ar-lein. Fel arall, gallwch eu gadael yn wag.
motion-proposed = Cynigiwyd gan { $who }.
motion-only-seconded = Eiliwyd gan { $others }.
motion-seconded = Cynigiwyd gan { $who }, eiliwyd gan { $others }.
consensus-asked = Sut mae’r cyfarfod yn penderfynu?
put-looked-at = Tystiolaeth a ystyriwyd
    .hint = Bydd hyn yn y cofnodion, er enghraifft adroddiad neu arolwg.

## Close vote

vote-too-few = Angen { $needed } o blaid, ond dim ond { $votes } sy’n bresennol a all bleidleisio.
money-others = A oes rhywun arall yma’n dweud ei fod yn gwario arian?
money-others-plan = A oes rhywun arall yma’n dweud nad yw yn y cynllun?
money-others-none = Nac oes, mae pawb sy’n bresennol wedi cael eu holi
vote-closed-done = Mae’r bleidlais wedi cau. Mae’r canlyniad ar ei ffordd i’r sianel.
    .away = Mae’r bleidlais wedi cau. Mae’r canlyniad ar ei ffordd at yr aelodau.

## Finish item

button-settle = Gorffen yr eitem
settle-outcome = Canlyniad
settle-done = Wedi’i thrafod
    .gloss = Mae’r cyfarfod wedi delio â hi
settle-deferred = Gohiriwyd
    .gloss = Mae’n symud i’r cyfarfod nesaf
settle-referred = Cyfeiriwyd
    .gloss = Bydd rhywun arall yn delio â hi; mae’n aros ar yr agenda nesaf
settle-goes-on = Mae cynnig heb ei benderfynu eto, felly mae’r eitem hon yn symud i’r cyfarfod nesaf{ $cited }.
settle-in-dispute = Heb gytundeb am yr eildro, felly’r weithdrefn anghydfod sy’n delio â hi nawr{ $cited }.
settle-note = Nodiadau ar gyfer y cofnodion
    .hint = Crynhowch y drafodaeth. Daw canlyniadau a chamau ar ôl y nodiadau. I roi un yn gynt, teipiwch [canlyniad] neu [gweithredu] yno.
settled-done = Wedi’i gadw ar gyfer y cofnodion.

## Actions

action-words = Cam gweithredu
    .hint = Un frawddeg, ar gyfer y cofnodion.
action-owner = Pwy fydd yn ei wneud?
    .hint = Ar gyfer sawl person neu rywun o’r tu allan, enwch nhw yn y cam gweithredu yn lle hynny.
    .unknown = Ni roddodd Slack eu henw. Rhowch gynnig arall arni, neu enwch nhw yn y cam gweithredu.
action-due = Dyddiad cau
action-keeps = A yw hyn yn ymrwymo partner sy’n absennol?
action-keeps-yes = Ydy, yn unol â safbwynt ysgrifenedig y partner
action-added-done = Mae’r cam gweithredu wedi’i ychwanegu.
action-finished-done = Wedi’i nodi fel un sydd wedi’i wneud.
headline-action = Cam gweithredu newydd i chi
headline-action-due = Cam gweithredu erbyn { $day }
headline-action-done = Cam gweithredu wedi’i wneud
actions-none = Nid oes cam gweithredu ar agor.
action-line = { $words } – { $who }
action-line-due = { $words } – { $who }, erbyn { $day }
action-done = (wedi’i wneud)
action-kept = (Yn unol â safbwynt ysgrifenedig y partner absennol.)
action-late = ⚠️ Yn hwyr:

## Close meeting

closing-possible-ties = Os gallai un o’r pleidleisiau hyn fod yn gyfartal, mynnwch yr ateb sydd ei angen yn gyntaf. Mae cau’r cyfarfod yn dod â’r bleidlais fwrw i ben.
closing-ties = Os byddwch yn cau’r cyfarfod nawr, daw’r bleidlais fwrw i ben ac ni chaiff y cynigion hyn eu derbyn:
closing-started = Dechreuodd
closing-ended = Daeth i ben
closing-no-outcome = Nid oes neb ar gael i gofnodi’r rhain. Byddant yn y cofnodion heb ganlyniad, ac yn symud i’r cyfarfod nesaf:
closing-left = Yn symud i’r cyfarfod nesaf:
closing-taken = Canlyniad yr eitem dan sylw: { $item }
closing-taken-done = Wedi’i thrafod
closing-taken-later = Heb ei gorffen: symud i’r cyfarfod nesaf
money-line = { $decision } Swm: { $amount }.
money-line-unsaid = { $decision } Swm: heb ei nodi.
money-line-budget = Cyllideb: { $budget }.
money-urgent = Penderfyniad brys y cadeirydd: { $decision }.
money-none = Dim i’w gofnodi.
closing-confirm = A yw’r cofnod ariannol yn gyflawn?
closing-yes = Ydy, mae’n gyflawn
closing-more = Ychwanegiadau at y cofnod ariannol
    .hint = Bydd y rhain yn y cofnodion.
meeting-closed-done = Mae’r cyfarfod wedi cau. Gwiriwch y cofnodion drafft, yna anfonwch nhw at yr aelodau.
headline-summary = Crynodeb o’r cyfarfod
write-up-so-far = Canlyniadau a gofnodwyd hyd yma
write-up-so-far-replaced = Mae’r canlyniadau hyn bellach yng nghrynodeb y cyfarfod
write-up-vote = Eich pleidlais: { $choice }
write-up-vote-for = Eich pleidlais ar ran { $member }: { $choice }

## Minutes

title-minutes = Cofnodion
minutes-nothing = Nid oes cofnodion eto: nid oes yr un cyfarfod wedi’i gau.
minutes-of-members = Dim ond y pwyllgor all ddarllen y cofnodion hyn.
minutes-being-written = Mae’r cofnodion yn cael eu drafftio. Byddwch yn eu cael pan fyddant yn barod.
minutes-before = Cedwir y cofnodion hyn y tu allan i Quorate.
minutes-before-where = Gallwch eu darllen yma: { $where }
headline-minutes-none = Gwiriwch ac anfonwch y cofnodion drafft
headline-minutes-confirmed = Canlyniadau wedi’u cadarnhau: anfonwch y cofnodion drafft
minutes-await-confirmation = Mae rhai canlyniadau’n aros am ail berson, ac mae’r drafft yn nodi pa rai. Os arhoswch, cewch wybod pan gânt eu cadarnhau.
headline-minutes-draft = Cofnodion drafft wedi’u hanfon
headline-minutes-approved = Cofnodion wedi’u cymeradwyo
minutes-others = Mae rhywun arall yn gofalu amdanynt nawr. Nid oes angen i chi wneud dim.
title-verification-code = Cod dilysu
check-purpose = Gall archwilydd ddefnyddio’r cod hwn i wirio nad yw’r cofnod wedi newid ers i’r cyfarfod gau.
check-ask = Cadwch y cod dilysu hwn ar bapur: { $check }. Bydd cod diweddarach ar y cofnodion.
check-noted = Rydych wedi cadw’r cod dilysu: { $check }
button-witness = Wedi cadw’r cod
note-in-cy = { $title }, yn Gymraeg
note-in-en = { $title }, yn Saesneg
notes-not-in-cy = Nodiadau heb fod yn Gymraeg eto: { $count }. Gallwch anfon y drafft yr un fath.
notes-not-in-en = Nodiadau heb fod yn Saesneg eto: { $count }. Gallwch anfon y drafft yr un fath.
notes-continued = { $label } (parhad)
notes-other-item = Dangos nodiadau eitem arall
    .hint = Nid oes lle i bob un ar unwaith. Mae eich newidiadau’n aros yn y ffurflen.
minutes-cut = Nid oes lle i’r gweddill yma. Lawrlwythwch y cofnodion i’w ddarllen.
notes-amended-done = Mae’r nodiadau wedi’u cadw. Bydd yr aelodau’n eu gweld pan anfonwch y drafft.
notes-order = Daw canlyniadau a chamau ar ôl y nodiadau. I roi un yn gynt, teipiwch [canlyniad] neu [gweithredu] yno.
notes-venue = Lleoliad
notes-summary = Beth ydych wedi’i newid?
    .hint = Caiff yr aelodau ddrafft newydd, a rhestrir hyn gyda’r cywiriadau.
notes-redrafted-done = Mae’r nodiadau wedi’u cadw. Caiff yr aelodau’r drafft newydd.
notes-unchanged-done = Ni newidiwyd dim, felly nid oes drafft newydd.
send-minutes-title = Anfon y drafft at yr aelodau?
send-minutes-sure = Gall aelodau ofyn am gywiriadau wedyn. Os golygwch y nodiadau’n ddiweddarach, cânt ddrafft newydd.
send-minutes-yes = Anfon y drafft
minutes-sent-done = Mae’r drafft wedi’i anfon at bob aelod.
headline-check-minutes = Gwiriwch y cofnodion drafft
minutes-please = Gallwch ofyn am gywiriadau nes i’r cyfarfod nesaf eu cymeradwyo.
approve-minutes-title = A wnaeth y cyfarfod gymeradwyo’r cofnodion?
approve-minutes-open = { $count ->
    [one] Nid oes ateb i un cywiriad eto.
   *[other] Cywiriadau heb ateb eto: { $count }.
}
approve-minutes-sure = Rhaid bod cworwm yn y cyfarfod. Ni allwch ddadwneud hyn.
approve-minutes-yes = Cofnodi’r gymeradwyaeth
minutes-approved-done = Mae’r cofnodion wedi’u cymeradwyo.
minutes-released-done = Mae’r cofnodion wedi’u rhyddhau i’r aelodau yn y sianel.
    .away = Mae’r cofnodion wedi’u rhyddhau i’r aelodau.
headline-minutes-released = Cofnodion cymeradwy wedi’u rhyddhau
minutes-released-on = Rhyddhawyd i’r aelodau { MEDDAL($day) }.

## Corrections

correct-words = Cywiriad
    .hint = Dywedwch beth ddylai’r cofnodion ei ddweud. Bydd eich geiriau ar ddiwedd y drafft, a gallant aros yn y cofnodion cymeradwy.
correction-done = Mae’r cywiriad wedi’i anfon at yr ysgrifennydd.
    .officer = Mae’r cywiriad wedi’i anfon at { $who }.
finding-correction-no-reader = Ni all yr un swyddog ddarllen Rhan II i gyd, felly ni all neb ateb cywiriad yma
    .next = Codwch ef yn y cyfarfod sy’n cymeradwyo’r cofnodion hyn.
closing-hidden = Ni allwch weld unrhyw wariant o dan eitemau sydd wedi’u cuddio rhagoch.
headline-correction = Cywiriad i’r cofnodion drafft
correction-said = Cais gan { $who }
button-answer-correction = Ateb y cywiriad
correction-became = A fyddwch yn newid y cofnodion?
correction-became-right = Byddaf, eu cywiro
correction-became-left = Na fyddaf, eu gadael heb eu newid
correction-words = Eich ateb
    .hint = Bydd yr aelod yn gweld hwn, a bydd yn y cofnodion. Rhaid ateb os nad ydych yn newid dim.
correction-notes = Golygwch unrhyw amseroedd neu nodiadau y mae angen eu cywiro
correction-answered-done = Mae’r ateb wedi’i anfon a’i ychwanegu at y cofnodion.
headline-correction-accepted = Mae eich cywiriad wedi’i dderbyn
headline-correction-declined = Nid yw eich cywiriad wedi’i dderbyn
correction-yours = Eich geiriau: “{ $words }”
correction-answered = Ateb gan { $who }
draft-again = Mae drafft { $number } yn disodli’r cofnodion blaenorol
deputy-correction = { $kind ->
    [attends] Anfonwyd y person a gofnodwyd yn lle’r aelod hwn i fynychu, nid i bleidleisio.
    [not-nominated] Ni chafodd yr aelod a gofnodwyd yn y gadair ei enwebu i gadeirio.
   *[not-sent] Ni anfonodd yr aelod hwn y person a gofnodwyd yn ei le.
 }

## Copies of the minutes

copies-label = Copïau o’r cofnodion
copies-none-wanted = Dim ond at yr aelodau y mae’r cofnodion hyn yn mynd. Nid yw eich rheolau’n gofyn am gopïau eraill.
copies-not-closed = Nid yw’r cyfarfod wedi dod i ben eto, felly nid oes cofnodion i’w hanfon.
copies-due = Copïau i’w hanfon erbyn { $day }: { $office }
copies-once-approved = Copïau i’w hanfon ar ôl cymeradwyo’r cofnodion: { $office }.
copies-late = ⚠️ Yn hwyr
copies-nobody = Nid oes neb wedi’i enwi: { $office }. I ychwanegu rhywun, teipiwch /quorate admin.
    .away = Nid oes neb wedi’i enwi: { $office }. I ychwanegu rhywun, pwyswch Gweinyddu ar yr Hafan.
copy-missing = { $who }: heb eu hanfon eto
copy-going = { $who }: ar ei ffordd drwy e-bost
copy-sent = { $who }: anfonwyd { MEDDAL($day) }, { $way }
copy-way-email = drwy e-bost
copy-way-post = drwy’r post
copy-way-hand = â llaw
copy-recipients = Anfonwyd at
    .hint = Anfonwch y testun isod eich hun, yna cofnodwch pwy sydd wedi’i gael.
copy-recipients-mail = Derbynwyr
copy-way = Sut cafodd y copïau eu hanfon?
copy-way-mail = Dull anfon
    .hint = I anfon y cofnodion eich hun, copïwch y testun isod.
copy-way-send = Eu he-bostio o Quorate nawr
copy-way-email-sent = Wedi’u hanfon drwy e-bost
copy-way-post-sent = Wedi’u hanfon drwy’r post
copy-way-hand-sent = Wedi’u rhoi â llaw
copy-text = Y testun i’w anfon
minutes-copied-done = Mae’r copïau wedi’u cofnodi fel rhai a anfonwyd.
copies-going-done = Mae’r negeseuon e-bost ar eu ffordd. Bydd yr ysgrifennydd yn cael gwybod os na fydd un yn cyrraedd.
headline-not-emailed = Cofnodion heb gyrraedd
copies-refused-line = { $who }: { $why }
copies-refused-no-address = nid yw’r cyfeiriad yn bod
copies-refused-full = mae’r blwch post yn llawn
copies-refused-late = nid yw’r gweinydd post wedi derbyn y neges ers 15 munud neu fwy
copies-refused-login = gwrthododd y gweinydd post fanylion mewngofnodi Quorate
copies-refused-refused = mae’r gweinydd post yn gwrthod y neges
copies-refused-faulty = nid oedd modd i Quorate greu’r ffeiliau
copies-refused-said = { $why } (“{ $said }”)
copies-refused-next = I newid cyfeiriad, teipiwch /quorate outside. Yna anfonwch y copïau eto.
    .away = I newid cyfeiriad, agorwch Aelodau, yna Rhagor, yna Swyddogion allanol. Yna anfonwch y copïau eto.

## Covering email

letter-subject-minutes = Cofnodion { $body }, { $date }
letter-subject-note = Penderfyniadau { $body }, { $date }
letter-minutes = Mae cofnodion cymeradwy cyfarfod { $body }, { $date }, ynghlwm, yn Gymraeg ac yn Saesneg.
letter-note = Mae penderfyniadau cyfarfod { $body }, { $date }, ynghlwm, yn Gymraeg ac yn Saesneg. Nid yw’r cofnodion wedi’u cymeradwyo eto.
letter-why = Yn ôl y cylch gorchwyl, mae copi’n mynd at y canlynol{ $cited }: { $office }.
letter-ask = Os dylai rhywun arall gael hwn, rhowch wybod i ysgrifennydd { $body }.

## Downloads

file-comes = Mae eich ffeil ar ei ffordd. Edrychwch yn eich negeseuon gan Quorate.
file-name-decision = Ychwanegwch gyfeirnod penderfyniad sydd wedi cau, fel /quorate file notice CYFEIRNOD. Mae’r cyfeirnod ar ei ganlyniad.
file-none = Nid oes dim i chi ei lawrlwytho. Dim ond i bobl ar bwyllgor y mae dogfennau ar gael.
confidential-no-item = Nid oes eitem ar yr agenda hon y gallwch ei marcio’n gyfrinachol.
