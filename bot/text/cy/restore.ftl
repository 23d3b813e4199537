### After a backup is restored.

## During the hold

title-paused = Wedi’i atal
button-paused-feed = { $which ->
    [all] Diffodd fy nolen calendr
   *[one] Diffodd dolen y pwyllgor
    }

## The channel

restore-happened = Cafodd { $body } ei adfer o gopi wrth gefn. Mae’r newidiadau ar ôl { $when } ar goll.
restore-paused = Mae’r pwyllgor wedi’i atal nes i swyddog dderbyn hyn. Yna caiff pleidleisiau agored eu tynnu’n ôl.
restore-gone = Nid yw’r pwyllgor yn y copi wrth gefn. Teipiwch /quorate setup i’w sefydlu eto.
    .away = Nid yw’r pwyllgor yn y copi wrth gefn. Rhaid i rywun sy’n defnyddio Slack ei sefydlu eto.
restore-results-unknown = Nid oes cofnod o unrhyw bleidlais na chanlyniad a gyhoeddwyd yma ers hynny. Peidiwch â gweithredu arnynt.
restore-decision = { $state ->
    [result] Nid oes cofnod o ganlyniad { $ref }. Peidiwch â gweithredu arno. Mae angen pleidlais newydd.
    [reopened] Nid oes cofnod o ganlyniad { $ref }. Peidiwch â gweithredu arno. Caiff ei gyfrif eto.
    [approval] Nid oes cofnod o’r ateb diweddaraf ar lofnodi neu gadarnhau { $ref }. Peidiwch â gweithredu arno nes ei gofnodi eto.
    [changed] Nid oes cofnod o newid diweddarach i { $ref }, megis ei gywiro neu ei lofnodi. Peidiwch â gweithredu arno nes i swyddog ei gadarnhau.
    [stopped] Nid yw { $ref } mewn grym. Peidiwch â gweithredu arno.
    [unwithdrawn] Nid oes cofnod bod { $ref } wedi’i dynnu’n ôl. Tynnwch ef yn ôl eto.
   *[gone] Nid oes cofnod o { $ref } na’i bleidleisiau. Dechreuwch ef eto os oes ei angen o hyd.
    }
restore-more = Mae rhagor. Teipiwch /quorate decisions i weld beth sydd wedi’i gofnodi.
    .away = Mae rhagor. Mae’r log penderfyniadau yn dangos beth sydd wedi’i gofnodi.

## Members

restore-own-unknown = Efallai nad oes cofnod o’r hyn a wnaethoch yn ddiweddar, hyd yn oed os oes gennych dderbynneb.
restore-own-lost = Collwyd newid a wnaethoch, neu sy’n ymwneud â chi.
restore-own-check = Ail-wnewch y rhain, neu dywedwch wrth yr ysgrifennydd.
restore-own-change = { $what ->
    [votes] Pleidleisiau. Pleidleisiwch eto os caiff pleidlais ei dechrau eto.
    [membership] Penodiadau ac aelodaeth.
    [addresses] Cyfeiriadau e-bost.
    [interests] Buddiannau a dyfarniadau. Cadwch at unrhyw ddyfarniad a gawsoch.
    [cover] Absenoldebau, dirprwyon a phleidleisiau drwy brocsi. Gall pleidlais gynharach drwy brocsi gyfrif eto.
    [decisions] Cynigion, penderfyniadau a’u papurau.
    [corrections] Cywiriadau a gwrthwynebiadau.
    [approvals] Llofnodion a chadarnhadau.
    [money] Cyllidebau a gwariant.
    [meetings] Cyfarfodydd, presenoldeb, agendâu, papurau, cofnodion a chamau gweithredu. Gall ffeil a dynnwyd fod ar gael eto.
    [settings] Rheolau a gosodiadau.
   *[other] Sylwadau, tasgau, adroddiadau a chofnodion eraill.
    }
restore-own-protections = Os gwnaethoch ddatgan buddiant neu ei gadw’n ôl ers hynny, gwnewch hynny eto. Mae dolenni calendr wedi’u hatal, felly teipiwch /quorate calendar i gael un newydd.
    .away = Os gwnaethoch ddatgan buddiant neu ei gadw’n ôl ers hynny, gwnewch hynny eto.
restore-message-lost = { $what ->
    [vote] Nid oes cofnod o’r bleidlais hon. Cafodd ei cholli pan adferwyd Quorate o gopi wrth gefn.
    [result] Nid oes cofnod o’r canlyniad hwn. Peidiwch â gweithredu arno. Cafodd ei golli pan adferwyd Quorate o gopi wrth gefn.
    [decision] Nid oes cofnod o’r cynnig hwn. Cafodd ei golli pan adferwyd Quorate o gopi wrth gefn.
    [ruling] Adferwyd Quorate o gopi wrth gefn ar ôl y neges hon. Cadwch at unrhyw ddyfarniad a’ch eithriodd.
    [stop] Adferwyd Quorate o gopi wrth gefn ar ôl y neges hon. Peidiwch â gweithredu ar hyn nes i chi wirio ei statws.
    [notice] Nid yw’r hysbysiad hwn yn berthnasol mwyach. Ers hynny, adferwyd Quorate o gopi wrth gefn mwy newydd.
   *[other] Nid oes cofnod o’r newid yn y neges hon. Cafodd ei golli pan adferwyd Quorate o gopi wrth gefn.
    }
restore-button-lost = Ni chofnodwyd dim. Cafodd testun y neges hon ei golli pan adferwyd Quorate o gopi wrth gefn. Gofynnwch i’r ysgrifennydd a gaiff ei ddechrau eto.

## New deadlines

restore-new-deadline = { $what ->
    [casting_until] Rhowch eich pleidlais fwrw erbyn { $moment }.
    [veto_until] Gallwch nawr lofnodi neu roi feto tan { MEDDAL($moment) }.
   *[closes_at] Y dyddiad cau newydd yw { $moment }.
    }
restore-more-time = { $what ->
    [closes_at] Cafodd Quorate ei adfer o gopi wrth gefn, felly mae amser i aelodau bleidleisio neu ymateb eto.
   *[other] Cafodd Quorate ei adfer o gopi wrth gefn ac nid oes ateb gennych chi. Atebwch y cais cynharach, hyd yn oed os gwnaethoch o’r blaen.
    }

## Officers

restore-deadlines = Caiff pob pleidlais agored ei thynnu’n ôl, a gellir ei dechrau eto.
restore-redo = Ail-wnewch yr hyn a gollodd { $body } wrth adfer
restore-membership = Newid i’r aelodaeth
    .made = Nid yw { $who } wedi’i benodi mwyach ({ $role }). Penodwch y person eto.
    .ended = Roedd { $who } wedi gadael ({ $role }), ac mae mynediad ganddo eto. Cofnodwch ei fod wedi gadael.
    .limited = Roedd { $who } i fod i adael ({ $role }). Rhowch y diwrnod olaf eto.
restore-office = swyddog
    .secretariat = ysgrifennydd
    .signatory = llofnodwr
restore-rulings = Newidiadau i fuddiannau yn { $business }:
restore-item-at = { $item } yn y cyfarfod ar { MEDDAL($when) }
restore-unlisted-item = eitem
restore-ruling = { $state ->
    [take-part] Y dyfarniad y caiff { $who } bleidleisio.
    [speak] Y dyfarniad y caiff { $who } siarad ond nid pleidleisio.
    [send-alternate] Y dyfarniad bod rhaid i { $who } ymneilltuo, ac y caiff rhywun bleidleisio yn lle’r aelod.
    [unruled] Y buddiant a ddatganwyd gan { $who }. Nid oedd dyfarniad arno eto.
    [in-error] Tynnu’n ôl fuddiant a gofnodwyd ar gam ar gyfer { $who }.
   *[withdraw] Y dyfarniad bod rhaid i { $who } ymneilltuo.
    }
restore-ruling-undeclared = Rhaid datgan y buddiant eto, ac yna cofnodi hyn eto.
restore-ruling-lost = Cofnodwch hyn eto.
restore-ruling-kept = Mae mewn grym o hyd.
restore-redo-item = { $what ->
    [unknown] Efallai fod dileadau diweddar wedi’u dadwneud. Ail-wnewch nhw cyn parhau. Holwch yr aelodau am ddyfarniadau, eitemau cyfrinachol, a’r hyn a dynnwyd yn ôl neu a wrthodwyd: bydd y ffurflen yn gofyn amdanynt. Yna gwiriwch yr aelodaeth. Mae unrhyw gyhoeddi wedi’i atal nes i chi ei ailddechrau.
    [erasure] Nid oedd modd ailadrodd dilead yn llawn. Dilëwch y geiriau hynny eto cyn parhau.
    [membership] Collwyd newidiadau i’r aelodaeth. Mae gan unrhyw un a dynnwyd fynediad eto.
    [addresses] Collwyd newidiadau i gyfeiriadau e-bost neu symudiadau i Slack. Rhowch gyfeiriad i’r bobl hynny eto, o’r rhestr aelodau.
    [old-addresses] Efallai fod cyfeiriad e-bost a newidiwyd yn ddiweddar yn gweithio eto. Gwiriwch bob un, o’r rhestr aelodau.
    [interests] Newidiodd datganiadau o fuddiant neu ddyfarniadau ar ôl y copi wrth gefn.
    [cover] Collwyd newidiadau i absenoldebau, dirprwyon neu bleidleisiau drwy brocsi.
    [decisions] Collwyd newidiadau i gynigion a phenderfyniadau. Mae’r hyn a dynnwyd yn ôl yn aros felly.
    [corrections] Collwyd cywiriadau i gofnod cyfarfod, neu wrthwynebiadau iddo.
    [approvals] Newidiodd llofnodion neu gadarnhad, neu wrthodiad ohonynt, ar ôl y copi wrth gefn.
    [money] Collwyd newidiadau i gyllidebau neu wariant.
    [meetings] Collwyd newidiadau i gyfarfodydd, agendâu, cofnodion neu gamau gweithredu.
    [settings] Collwyd newidiadau i reolau, cysylltiadau, dolenni calendr neu osodiadau’r pwyllgor.
   *[other] Collwyd cofnodion eraill, megis tasgau a gwblhawyd, adroddiadau, mewnforion neu ddogfennau a gyhoeddwyd.
    }

## Accepting the loss

accept-ask = Dewiswch bopeth a ddigwyddodd ar ôl { $when }.
accept-barred = Busnes y cafodd rhywun ei eithrio ohono
    .hint = Gofynnir i chi pwy.
accept-bar-withdraw = Rhaid ymneilltuo
accept-bar-send-alternate = Rhaid ymneilltuo, ond caiff rhywun bleidleisio yn lle’r aelod
accept-bar-speak = Caiff siarad ond nid pleidleisio
accept-hidden = Eitemau a phleidleisiau a wnaed yn gyfrinachol
accept-reason = Pam eu bod yn gyfrinachol
accept-kept = Busnes na ddylai { $who } ei ddarllen
finding-restore-kept-public = Dewiswch fusnes cyfrinachol yn unig, neu fusnes y dywedoch iddo gael ei wneud yn gyfrinachol
accept-withdrawn = Penderfyniadau brys a dynnwyd yn ôl
accept-changed = Penderfyniadau a wrthodwyd neu a newidiwyd
    .hint = Ni chaiff neb weithredu ar y rhain nes i swyddog eu cadarnhau.
accept-checked = A yw hyn yn gyflawn?
    .hint = Caiff pob pleidlais agored ei thynnu’n ôl, a gellir ei dechrau eto. Bydd eich enw ar gofnod. Ni allwch ddadwneud hyn.
accept-checked-yes = Ydy, rwyf wedi gwirio
accept-no-one = Dewiswch pwy a eithriwyd, neu tynnwch hwn o’r rhestr uchod.
accept-too-many = Dewiswch hyd at { $most }, gan ddechrau â busnes cyfrinachol. Cofnodwch y dyfarniadau eraill yn syth wedyn.
accept-done = Gall y pwyllgor barhau.
finding-restore-no-vote = Dewiswch aelodau neu eu dirprwyon yn unig
finding-restore-two-rulings = Dewiswch un dyfarniad i bob person
finding-restore-accepted = Mae swyddog arall eisoes wedi derbyn y golled, felly ni ddefnyddiwyd eich atebion
    .next = Gwnewch y newidiadau hynny eto eich hun.
finding-restore-interest = Ni allwch gadarnhau hyn, am fod gennych fuddiant ynddo
    .next = Gofynnwch i swyddog arall.
restore-withdrawn = Adferwyd Quorate o gopi wrth gefn. Os caiff y bleidlais ei dechrau eto, pleidleisiwch eto a gofynnwch eto i unrhyw ddirprwy neu brocsi.
restore-restart = Dechrau’r bleidlais hon eto?
restore-restart-how = Cafodd ei thynnu’n ôl ar ôl adfer. Mae’n cadw ei geiriad, ei chost, ei phapurau a’i dyfarniadau, a chaiff yr aelodau’r un faint o amser.
button-restore-restart = Dechrau eto
restore-restarted = Mae eisoes wedi’i dechrau eto, fel { $ref }.
restore-check = Gwiriwch y penderfyniad hwn ar ôl adfer.
restore-check-how = Nid oes cofnod o newid diweddarach iddo. Tynnwch ef yn ôl neu ei gywiro eto, neu cadarnhewch ei fod yn sefyll.
restore-checked = Nid oes angen gwirio’r penderfyniad hwn ar ôl adfer mwyach.
button-restore-confirm = Cadarnhau
restore-confirm-sure = Yna caiff pobl weithredu arno fel y’i cofnodwyd. Ni allwch ddadwneud hyn.
step-confirm-restored = Mae swyddog i gadarnhau hyn, am iddo newid ar ôl y copi wrth gefn yr adferwyd Quorate ohono
