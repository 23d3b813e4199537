# Standing items, and editing an agenda.

item-standing-welcome = Croeso ac ymddiheuriadau
item-standing-matters-arising = Cofnodion a materion yn codi
item-standing-other-business = Unrhyw fater arall
finding-standing-item = Ni ellir penderfynu dim o dan eitem sefydlog
    .next = Ychwanegwch y mater at yr agenda fel eitem ar wahân.

agenda-part-two = Rhan II (cyfrinachol)
agenda-awaiting = Yn aros am gytundeb
agenda-rows-cut = Mae rhagor o eitemau. Lawrlwythwch yr agenda i weld pob un.
agenda-minutes = { $count } munud
agenda-new-title = Teitl newydd, yn aros am gytundeb: { $title }
agenda-updated = Agenda wedi’i diweddaru
agenda-status-unsent = Heb ei hanfon eto
agenda-status-sent = Wedi’i hanfon
agenda-status-changed = Wedi newid ers ei hanfon
agenda-goes-to = Cyn i’r aelodau ei chael, rhaid cael cytundeb y rhain: { $people }.
agenda-waiting-for = Yn aros am y rhain: { $people }.
agenda-change-waits = Agenda wedi’i chytuno, gyda newid i’w gytuno gan y rhain: { $seats }
agenda-papers-due = Rhaid anfon y papurau erbyn { $day }.
button-add-detailed-item = Ychwanegu eitem fanwl
button-send-agenda = Anfon yr agenda
button-send-update = Anfon diweddariad
button-agenda-edit-item = Golygu
button-agenda-move-up = Symud i fyny
button-agenda-move-down = Symud i lawr
button-agenda-part-two = Symud i Ran II
button-agenda-part-one = Symud i Ran I
button-agenda-remove = Dileu
title-add-items = Ychwanegu eitemau
submit-add-items = Ychwanegu eitemau
title-edit-item = Golygu eitem
title-part-two = Symud i Ran II
submit-part-two = Symud i Ran II
title-part-one = Symud i Ran I
submit-part-one = Symud i Ran I
title-remove-item = Dileu eitem
submit-remove-item = Dileu
agenda-titles = Un eitem ar bob llinell
    .hint = Cedwir eich rhifau. Gludwch agenda hir fesul rhan. Gall unrhyw un sy’n gweld yr agenda ddarllen eitem nes i chi ei symud i Ran II.
agenda-agreed-title = Teitl
    .hint = Mae’r agenda wedi’i chytuno, felly mae angen cytuno ar deitl newydd hefyd.
agenda-position = Safle
agenda-presenter = Cyflwynydd
agenda-minutes-allowed = Munudau a ganiateir
agenda-item-papers = Papurau
    .hint = Un ar bob llinell: teitl, yna ei ddolen.
agenda-reason = Beth mae pawb yn ei weld
    .hint = Er enghraifft, Mater staffio. Dim ond aelodau sy’n gweld yr eitem ei hun.
item-public-title = Os yw’n gyfrinachol, beth mae pawb yn ei weld
    .hint = Er enghraifft, Mater staffio. Os llenwch hwn, dim ond aelodau sy’n gweld yr eitem ei hun.
item-closed = { $title } (Rhan II)
item-closed-mark = (Rhan II)
agenda-part-one-warning = Bydd unrhyw un sy’n gweld yr agenda yn gallu darllen yr eitem hon a’i phapurau.
agenda-remove-warning = Bydd yr eitem a’i phapurau yn gadael yr agenda. Caiff unrhyw un a’i hawgrymodd wybod.
agenda-items-added = Wedi ychwanegu at yr agenda.
agenda-items-late = Mae angen cytuno ar eitemau hwyr, felly nid ydynt ar yr agenda eto.
agenda-item-saved = Eitem wedi’i chadw.
agenda-item-removed = Eitem wedi’i dileu.
agenda-title-waits = Eitem wedi’i chadw. Mae angen cytuno ar y teitl newydd cyn ei ddefnyddio.
agenda-sent-agenda = Agenda wedi’i hanfon.
agenda-sent-update = Diweddariad wedi’i anfon.
agenda-sent-for-agreement = Wedi’i hanfon i’w chytuno. Caiff yr aelodau’r agenda ar ôl cytuno arni.
finding-not-editing-agenda = Dim ond yr ysgrifennydd a’r rhai sy’n gosod yr agenda neu’n rhedeg y cyfarfod all ei golygu
    .next = Gallwch awgrymu eitem o dudalen yr agenda.
finding-item-hidden = Ni allwch newid eitem gyfrinachol na allwch ei darllen
    .next = Gofynnwch i swyddog a all ei darllen.
finding-business-moved = Mae’r busnes hwn wedi’i symud, ei dynnu neu ei gytuno ers hynny
    .next = Edrychwch ar y rhestr isod.
finding-item-gone = Mae’r eitem hon eisoes wedi’i dileu neu ei thrafod
finding-item-required = Rhaid i’r eitem hon fod ar yr agenda, felly ni ellir ei hailenwi na’i dileu
    .next = Gallwch ei symud.
finding-item-carried-over = Mater anorffenedig yw’r eitem hon, felly ni ellir ei dileu
    .next = Gall y cyfarfod ei nodi neu ei gohirio.
finding-item-in-notice = Galwyd y cyfarfod hwn i ystyried yr eitem hon, felly ni ellir ei hailenwi na’i dileu
    .next = Gall y cyfarfod ei nodi neu ei gohirio.
finding-title-in-notice = Dewiswch deitl arall. Mae hysbysiad y cyfarfod yn defnyddio hwn ar gyfer eitem wahanol
finding-removal-by-interested = Mae gennych fuddiant yn y mater hwn, felly ni allwch ei ddileu
    .next = Gofynnwch i rywun arall sy’n golygu’r agenda, neu gadewch ef i’r cyfarfod.
finding-removal-needs-setter = Dim ond y rhai sy’n cytuno ar yr agenda all ddileu’r eitem hon nawr
    .next = Gofynnwch i un ohonynt ei dileu.
finding-agenda-unchanged = Nid oes dim wedi newid ers anfon yr agenda
    .next = Newidiwch eitem yn gyntaf.
finding-item-number-unreadable = Rhowch rif fel 3, 3.1, a) neu 41/2122
agenda-number = Rhif
    .hint = Os byddwch yn ei adael yn wag, caiff yr eitem ei rhifo i chi.
button-last-agenda = Copïo’r un ddiwethaf
agenda-last-minutes = Cofnodion y cyfarfod diwethaf
button-earlier-items = Eitemau cynharach
button-later-items = Eitemau diweddarach
button-agenda-heading = Golygu’r pennawd
title-agenda-heading = Golygu’r pennawd
agenda-meeting-name = Enw’r cyfarfod
    .hint = Er enghraifft, Cyfarfod blynyddol neu Gyfarfod arbennig.
agenda-opening-words = Geiriau agoriadol
    .hint = Maent yn mynd ar frig yr agenda a’r cofnodion.
agenda-heading-saved = Pennawd wedi’i gadw.
finding-position-unknown = Dewiswch safle arall. Mae’r agenda wedi newid ers i chi agor y ffurflen hon
finding-minutes-allowed-unreadable = Rhowch rif cyfan o 1 i { $most }

## The agenda and the pack as documents

column-presenter = Cyflwynydd
column-time = Amser
agenda-table-about = Yr eitemau yn eu trefn
agenda-time = { $start } ({ $allowed })
agenda-with-papers = Agenda a phapurau
agenda-confidential-number = Trafodir { $item } yn Rhan II.
agenda-open-actions = Camau gweithredu agored
agenda-actions-part-one = Camau gweithredu agored o gyfarfodydd cynharach, ac eithrio rhai cyfrinachol
agenda-actions-part-two = Camau gweithredu cyfrinachol agored o gyfarfodydd cynharach
agenda-item-details = Manylion yr eitemau
agenda-enclosed = { $title } (yn y pecyn hwn)
agenda-enclosed-below = Mae’r papur ar gyfer yr eitem hon yn y pecyn hwn.
agenda-minutes-apart = Mae’r cofnodion mewn ffeil ar wahân. Mae nodyn Quorate o’r presenoldeb a’r penderfyniadau yn y pecyn hwn.
agenda-enclosure-title = Papur ar gyfer { $item }: { $title }
agenda-minutes-unsent = Bydd y cofnodion hyn yn y pecyn ar ôl anfon y drafft at yr aelodau.
agenda-untitled-paper = Papur { $number }, ar { $site }
agenda-no-papers-in-part = Nid oes papurau ar gyfer y rhan hon o’r cyfarfod.
agenda-report-attention = Materion i gael sylw:
agenda-report-concern = Pryderon am gyllid neu gynnydd:
agenda-report-repeated = O’r adroddiad diwethaf, a anfonwyd ar { MEDDAL($day) }:

## What officers are told before a meeting

meeting-forecast-quorate = Mae’r absenoldebau hyd yma yn gadael cworwm.
meeting-forecast-too-few = Fel y mae pethau, ni fydd cworwm yn y cyfarfod: gall { $present } fod yn bresennol (angen { $needed }).
meeting-forecast-missing = Fel y mae pethau, ni fydd cworwm yn y cyfarfod. Bydd rhywun y mae ei angen yn absennol.
meeting-forecast-lacks = Fel y mae pethau, ni fydd cworwm yn y cyfarfod. { $reasons }
meeting-forecast-outdated = Nid yw’r rhybudd hwn am y cworwm yn gyfredol bellach.
meeting-forecast-proxies =
    { $count ->
        [one] Mae pleidleisiau procsi ar yr eitem hon, felly nodwch pwy sy’n cytuno: { $items }
       *[other] Mae pleidleisiau procsi ar yr eitemau hyn, felly nodwch pwy sy’n cytuno: { $items }
    }
