### Members, budgets and other administration.

## Members

members-title = Aelodau { $body }
members-none = Nid ydych ar bwyllgor eto. I weld aelodau pwyllgor, teipiwch y gorchymyn hwn yn sianel y pwyllgor.
    .away = Nid ydych ar bwyllgor eto. I ymuno ag un, gofynnwch i’w ysgrifennydd.
members-vacancies = { $count ->
    [one] 1 swydd wag
   *[other] { $count } swydd wag
 }
members-alternates-missing = { $count ->
    [one] 1 aelod heb enwi { $alternate }
   *[other] { $count } aelod heb enwi { $alternate }
 }
members-chair-since = { CAP($chair) } yn y swydd ers { $day }
members-terms-coming = Cylch gorchwyl newydd o { MEDDAL($day) }
members-held = { $title }: { $who }{ $since ->
    [none] { "" }
   *[other] , ers { $since }
 }{ $until ->
    [none] { "" }
   *[other] , hyd { MEDDAL($until) }
 }
members-vacant = { $title }: gwag
members-gone = { $who } (cyfrif wedi’i gau)
members-coming = O { MEDDAL($day) }: { $who }
members-alternates = { CAP($alternate) }: { $who }
members-no-alternate = Dim { $alternate }
members-chair = { CAP($chair) }
members-vice-chair = Is-gadeirydd
members-alternate-chair = Cadeirydd arall
members-no-vote = Dim pleidlais
members-attending = Hefyd yn bresennol
members-officers = Swyddogion
members-outside = { $name } ({ $email }), y tu allan i Slack
office-capital = { CAP($office) }
button-read-terms = Cylch gorchwyl
button-came = Presenoldeb
button-contact = Swyddogion allanol
button-change-terms = Newid y rheolau
button-letterhead = Papur pennawd
button-evidence = Tystiolaeth archwilio
title-change-terms = Newid y rheolau

## Appointments

title-appoint = Penodiadau
appoint-body = Pa bwyllgor?
appoint-nobody = Dim ond cadeirydd, is-gadeirydd neu ysgrifennydd pwyllgor all wneud hyn.
    .next = Os yw cyfrif pob un wedi’i gau, gofynnwch i’ch gweinyddwr Slack ailagor un. Yna gall ei berchennog benodi olynwyr.
appoint-what = Beth sydd wedi newid?
appoint-what-takes = Mae rhywun yn cael ei benodi
appoint-what-leaves = Mae rhywun yn gadael
    .gloss = Mae pleidleisiau hyd at eu diwrnod olaf yn dal i gyfrif
appoint-place = Rôl
appoint-place-held = { $title } ({ $who })
appoint-place-vacant = { $title } (gwag)
appoint-place-attending = { $title }, hefyd yn bresennol
appoint-person = Person
    .hint = Dewiswch pwy sy’n cael ei benodi, neu pwy sy’n gadael rôl sy’n cael ei rhannu.
appoint-since = O
    .hint = Gadewch yn wag os yw’n dod i rym nawr.
appoint-until = Diwrnod olaf
    .hint = Mae’r rôl yn para tan ddiwedd y diwrnod hwn. Os yw rhywun yn gadael, mae’r dyddiad hwn yn ddigon.
appoint-agreed = Pwy gytunodd ar hyn, a phryd?
    .hint = Er enghraifft: cyfarfod 14 Ebrill, cofnod 7.
appointed-now = Mae { $who } yn y swydd o { MEDDAL($day) }.
appointed-later = Bydd { $who } yn dechrau { MEDDAL($day) }.
appointment-ended-now = Mae { $who } wedi gadael y rôl.
appointment-ended-later = Bydd { $who } yn gadael y rôl { MEDDAL($day) }.

## Appointments that need a second person

handover-ends = Bydd { $who } yn gadael y rôl hon: { $place }.
handover-takes = Bydd { $who } yn dechrau yn y rôl hon ar unwaith: { $place }.
handover-takes-from = Bydd { $who } yn dechrau yn y rôl hon { MEDDAL($day) }: { $place }.
handover-agreed-where = Cytundeb: { $agreed }
handover-what = Ni fydd dim yn newid nes bod ail berson yn cytuno.
handover-agreed = Mae { $who } wedi cytuno, felly mae’r newid mewn grym.
handover-declined = Nid yw { $who } wedi cytuno, felly nid oes dim wedi newid.
handover-moved = Nid oes angen i chi ateb mwyach, gan fod rolau wedi newid.
handover-lapsed = Nid oes angen i chi ateb mwyach. Mae’r person a ofynnodd wedi gadael ei rôl.
handover-sent = Mae { $who } wedi cael eich cais. Ni fydd dim yn newid nes bod ail berson yn cytuno.
handover-sent-ends = Mae { $who } wedi cael eich cais. Byddai { $leaving } yn colli’r rôl, felly ni fydd dim yn newid nes bod ail berson yn cytuno.

## Officers who are not in Slack

title-contact = Swyddogion allanol
contact-intro = { $body } · Nid yw swyddogion y tu allan i Slack yn cael negeseuon Slack.
contact-who = Swyddog
contact-new = Rhywun newydd
contact-what = Beth sydd wedi newid?
contact-what-kept = Ychwanegu neu ddiweddaru manylion
contact-what-leaves = Mae’r person wedi gadael y rôl
contact-office = Rôl
    .hint = Ar gyfer swyddog presennol, gadewch yn wag unrhyw beth sydd heb newid.
contact-name = Enw
contact-email = Cyfeiriad e-bost
    .hint = Mae angen hwn ar gyfer rhywun newydd.
contact-called = { $name } ({ $email })
contact-named = Rydych wedi ychwanegu swyddog. { $who }
contact-changed = Rydych wedi diweddaru swyddog. { $who }
contact-ended = Rydych wedi tynnu swyddog. { $who }

## Attendance

title-came = Presenoldeb
came-none = Nid ydych yn aelod yma, felly nid oes gennych gofnod presenoldeb.
came-intro = { $body }: { $count ->
    [0] dim cyfarfodydd
    [one] 1 cyfarfod
   *[other] { $count } o gyfarfodydd
 } ers { $since }
came-who = { $title }, { $who }
came-line = Yn bresennol: { $member } o { $of }
    .alternate = Rhywun yn lle’r aelod: { $count }
    .apologies = Ymddiheuriadau: { $count }
    .neither = Absennol: { $count }
came-own = Dim ond swyddogion all weld presenoldeb pawb.

## Budgets

budgets-title = Cyllidebau { $body }
budgets-none = Dim cyllidebau eto. Gyda chyllideb, bydd pob penderfyniad gwario yn dangos beth sydd ar ôl.
budgets-nowhere = Nid ydych ar bwyllgor sydd â chyllidebau y gallwch eu gweld.
budget-period = { $amount } ({ $source }), { $begins } i { MEDDAL($ends) }. { $who } a’i hychwanegodd.
budget-more = Cynnydd: { $amount } ({ $source }): { $name }. { $who } a’i hychwanegodd.
budget-less = Gostyngiad: { $amount } ({ $source }): { $name }. { $who } a’i hychwanegodd.
budget-before = Penderfyniadau cyn Quorate: { $amount }
budget-used-more = { $count ->
    [one] 1 penderfyniad cynharach
   *[other] Penderfyniadau cynharach: { $count }
 }
button-budget = Ychwanegu cyllideb
button-budget-change = Addasu cyllideb
budget-intro = { $body } · Gall y pwyllgor cyfan weld y gyllideb hon.
budget-name = Enw
    .hint = Er enghraifft: Cyllideb y clwstwr 2026/27
budget-source = Ffynhonnell
budget-amount = Swm mewn { $currency }
budget-begins = Diwrnod cyntaf
budget-ends = Diwrnod olaf
budget-which = Cyllideb
budget-way = Addasiad
budget-way-more = Cynnydd
budget-way-less = Gostyngiad
budget-why = Rheswm
budget-entered = Rydych wedi cadw’r gyllideb. { $budget }: { $left } ar ôl.
budget-entered-over = Rydych wedi cadw’r gyllideb. { $budget }: { $over } dros y gyllideb.

## The committee’s channel

move-which = Ychwanegwch enw byr y pwyllgor ar ôl /quorate move: { $keys }.
move-purpose = Ni symudwyd dim. Mae’r gorchymyn hwn yn symud pwyllgor i’r sianel rydych yn ei deipio ynddi.
move-a-meeting = I newid dyddiad neu leoliad cyfarfod, teipiwch /quorate reschedule.
move-unconfirmed = Ni symudwyd y pwyllgor. Ni chadarnhaodd Slack mai sianel yw hon. Rhowch gynnig arall arni yn ei sianel newydd.
move-not-here = Ni all pwyllgor symud i neges uniongyrchol. Teipiwch /quorate move yn ei sianel newydd.
moved-done = Mae { $body } yn defnyddio’r sianel hon nawr. Bydd y pleidleisiau agored yn ymddangos yma.
channel-alert-lead = Ni all Quorate bostio yn sianel { $body }.
channel-alert-archived = Mae’r sianel wedi’i harchifo. Adferwch hi, yna teipiwch /invite @Quorate yno.
channel-alert-restored = Mae’r sianel wedi’i hadfer heb Quorate. Teipiwch /invite @Quorate yno.
channel-alert-removed = Nid yw Quorate yn y sianel mwyach. Teipiwch /invite @Quorate yno.
channel-alert-gone = Nid oes modd dod o hyd i’r sianel.
channel-alert-barred = Gofynnwch i’ch gweinyddwr Slack adael i Quorate bostio yno.
channel-alert-move = I ddefnyddio sianel arall, gwahoddwch Quorate iddi a theipiwch /quorate move { $key } yno.
channel-alert-goes-on = Mae pleidleisiau agored yn parhau. Bydd aelodau sydd heb bleidleisio yn cael neges breifat.
channel-alert-shared = Mae sianel { $body } yn cael ei rhannu â man gwaith Slack arall nawr.
    .effect = Gall pobl yno ddarllen cynigion a chanlyniadau, ond dim ond aelodau all bleidleisio.
person-alert-seat = Rôl: { $seats }. Mae pleidleisiau sydd wedi’u bwrw yn dal i gyfrif.
person-alert-mend = Teipiwch /quorate appoint i gofnodi olynydd neu swydd wag.
    .away = Cofnodwch olynydd neu swydd wag yn y rhestr aelodau.
recall-alert = Ynghylch { $body }: nid yw Slack wedi dileu ffeil a gafodd { $who }. Gall ddangos rhywbeth sydd bellach yn gyfrinachol neu wedi’i ddileu.
    .mend = Gofynnwch i’ch gweinyddwr Slack ei thynnu. Os gofynnwch i weinyddwr Quorate, rhowch y rhif hwn: { $number }.
exposed-alert = Ynghylch { $body }: gwrthododd Slack olygu na dileu neges a gafodd { $who }. Gall ddangos rhywbeth sydd bellach yn gyfrinachol neu wedi’i ddileu.
    .mend = Gofynnwch i’ch gweinyddwr Slack ei thynnu, ac unrhyw rai eraill yno. Os gofynnwch i weinyddwr Quorate, rhowch y rhif hwn: { $number }.
message-alert-late = Ynghylch { $body }: nid yw neges wedi cyrraedd { $who } ar ôl 15 munud. Nid yw hyn yn effeithio ar y cofnod, ac mae Quorate yn dal i geisio.
message-alert-channel = y sianel
message-alert-code = Rheswm Slack: { $code }.

## Importing earlier records

title-earlier = Mewnforio cofnodion
earlier-intro = { $body } · Mewnforio penderfyniadau, cofnodion, camau gweithredu, buddiannau a chyllidebau.
earlier-by-command = Ni all Quorate ddarllen ffeiliau yma. Gofynnwch i’ch gweinyddwr Quorate fewnforio’r llyfr gwaith gyda quorate adopt.
earlier-file = Llyfr gwaith wedi’i lenwi (.xlsx)
    .hint = Teipiwch /quorate file earlier i gael y templed. Cewch weld rhagolwg cyn i ddim gael ei fewnforio.
earlier-no-workbook = Llenwch y templed a’i gadw fel .xlsx. Nid llyfr gwaith Excel yw’r ffeil hon.
earlier-at-row = { $sheet }, rhes { $row }: { $said }
earlier-at-sheet = { $sheet }: { $said }
earlier-more = { $count ->
    [one] Mae 1 broblem arall.
   *[other] Problemau eraill: { $count }.
 }
earlier-taken = { $count ->
    [0] Roedd popeth yn y llyfr gwaith wedi’i fewnforio eisoes.
    [one] Rydych wedi mewnforio 1 rhes, wedi’i nodi fel cofnod cyn Quorate.
   *[other] Rydych wedi mewnforio { $count } rhes, wedi’u nodi fel cofnodion cyn Quorate.
 }
earlier-none = Nid oes dim wedi’i fewnforio. Llenwch o leiaf un rhes o dan enghraifft un o’r dalennau.
earlier-unknown = Dalennau heb eu mewnforio: { $names }.
earlier-column-decisions-title = Penderfyniad
earlier-column-decisions-day = Penderfynwyd ar
earlier-column-decisions-result = Canlyniad
earlier-column-decisions-ref = Cyfeirnod
earlier-column-decisions-amount = Swm
earlier-column-minutes-day = Dyddiad y cyfarfod
earlier-column-minutes-link = Dolen i’r cofnodion
earlier-column-actions-title = Cam gweithredu
earlier-column-actions-who = Pwy
earlier-column-actions-due = Erbyn pryd
earlier-column-actions-day = Cytunwyd ar
earlier-column-interests-who = Enw
earlier-column-interests-kind = Math
earlier-column-interests-title = Buddiant
earlier-column-interests-organisation = Sefydliad
earlier-column-interests-begins = Ers
earlier-column-interests-ends = Hyd
earlier-column-interests-declared = Datganwyd ar
earlier-column-budgets-title = Cyllideb
earlier-column-budgets-source = Ffynhonnell
earlier-column-budgets-begins = Diwrnod cyntaf
earlier-column-budgets-ends = Diwrnod olaf
earlier-column-budgets-amount = Swm
earlier-column-budgets-decided = Penderfynwyd hyd yn hyn

## Erasing

title-erase = Dileu
erase-words = Testun i’w ddileu
    .hint = Caiff geiriau cyfan eu dileu o holl gofnod y pwyllgor hwn, mewn priflythrennau neu beidio.
erase-person = Neu berson i’w ddileu
    .hint = Mae hyn yn dileu’r enw a’r buddiannau. Rhaid bod y person wedi gadael pob pwyllgor yma.
erase-reason = Rheswm
    .hint = Bydd pawb yn gweld hyn yn lle’r testun, felly peidiwch ag ailadrodd y testun.
erase-done = Wedi’i ddileu. Bydd eich enw a’ch rheswm yn aros ar gofnod. Ni ellir galw hysbysiadau, e-byst na chopïau a lawrlwythwyd yn ôl.
erased-here = [Dilëwyd { MEDDAL($day) }: { $reason }]

## Letterheads

title-letterhead = Papur pennawd
letterhead-intro = { $body } · Bydd y logo hefyd ar ffeiliau PDF a’r wefan gyhoeddus.
letterhead-by-command = Ni all Quorate ddarllen ffeiliau yma. Gofynnwch i’ch gweinyddwr Quorate redeg: quorate letterhead FILE --body { $key }
letterhead-what = Papur pennawd
letterhead-what-given = Defnyddio’r ffeil hon
letterhead-what-ended = Tynnu’r papur pennawd
letterhead-file = Ffeil Word (.docx, hyd at 5 MB)
    .hint = Rhowch { $place } ar linell ar wahân lle dylai’r testun fynd.
letterhead-missing = Dewiswch ffeil.
letterhead-saved = Mae’r papur pennawd wedi’i gadw.
letterhead-given = Mae dogfennau Word { $body } yn defnyddio “{ $name }” nawr.
letterhead-ended = Nid yw dogfennau Word { $body } yn defnyddio papur pennawd mwyach.
letterhead-shown = Mae enghraifft ar ei ffordd atoch.
pdf-missing-letters = Mae’r PDF yn dangos […] yn lle llythrennau nad ydynt yn ei ffontiau. Lawrlwythwch y fersiwn Word i’w gweld.
letterhead-refused = Nid oes modd defnyddio “{ $name }” fel papur pennawd.
letterhead-not-word = Cadwch y ffeil yn Word fel .docx. Nid oes modd ei hagor fel y mae.
letterhead-macros = Cadwch y ffeil yn Word fel .docx, heb facros.
letterhead-too-big = Defnyddiwch luniau llai. Maint y ffeil yw { $size } MB a’r terfyn yw { $most } MB.
letterhead-too-big-unpacked = Defnyddiwch luniau llai. Maint y ffeil heb ei chywasgu yw { $size } MB a’r terfyn yw { $most } MB.
letterhead-no-place = Rhowch { $place } ar linell ar wahân lle dylai’r testun fynd.
letterhead-unknown-name = Nid yw { $name } yn ddalfan. Ai { $nearest } oedd gennych mewn golwg?
letterhead-place-inside = Rhowch { $name } ar linell ar wahân, y tu allan i dablau, blychau testun, penynnau a throedynnau.

## Risks and issues

title-matters = Risgiau a materion
matters-intro = { $body } · Bydd y rhain ar bob agenda nes iddynt gael eu cau.
matters-none = { $body }: dim risgiau na materion agored.
button-matter-mark = Ychwanegu risg/mater
button-matter-close = Cau
matter-calls = Math
matter-calls-risk = Risg
matter-calls-attention = Mater sydd angen sylw
matter-item = Eitem ar yr agenda
matter-no-item = Dim un o’r rhain
matter-title = Teitl
    .hint = Gadewch yn wag i ddefnyddio teitl yr eitem.
matter-person = Pwy ddylai ddelio â hyn?
matter-whom = Neu pwy y tu allan i Slack?
    .hint = Er enghraifft: bwrdd, gweithrediaeth neu aelodau etholedig.
matter-note = Canlyniad
matter-kept = Wedi’i ychwanegu. Bydd ar bob agenda nes iddo gael ei gau.
matter-over = Wedi’i gau. Ni fydd ar agendâu yn y dyfodol.
matter-told-risk = Mae { $by } wedi gofyn i chi ddelio â risg.
matter-told-attention = Mae { $by } wedi codi mater i’ch sylw.

## Sub-groups

title-groups = Is-grwpiau
groups-none = { $body }: dim is-grwpiau.
group-line = { $who } · Tan { MEDDAL($day) }
group-nobody = Dim aelodau eto
button-group-new = Ychwanegu is-grŵp
group-name = Enw
group-purpose = Diben
group-people = Aelodau
group-ends = Diwrnod olaf
    .hint = Bryd hynny, cewch gwestiwn a ddylai barhau.
group-kept = Rydych wedi cadw’r is-grŵp.
group-end-title = Dod â’r is-grŵp i ben?
group-end-sure = Bydd yn gadael y rhestr ond yn aros ar gofnod.
group-ended = Mae { $name } wedi dod i ben.

## The parent committee

title-parent = Rhiant-bwyllgor
parent-none = Nid oes rhiant-bwyllgor wedi’i enwi eto.
parent-which = Rhiant-bwyllgor
parent-outside = Un y tu allan i’r man gwaith Slack hwn
parent-name = Enw’r pwyllgor allanol
parent-email = E-bost cyswllt y pwyllgor allanol
    .hint = Bydd unrhyw un sy’n anfon adroddiad yn gweld hwn.
parent-named = Mae adroddiadau’n mynd i’r pwyllgor hwn nawr: { $name }.

## Publishing

title-publish = Cyhoeddi
publish-what = Yn gyhoeddus: aelodau, penderfyniadau a chanlyniadau, cofnodion wedi’u rhyddhau, buddiannau a chyllidebau.
    .never = Byth yn gyhoeddus: drafftiau ac unrhyw beth cyfrinachol. Dim ond mewn pleidlais wedi’i chofnodi y cyhoeddir pleidlais pob aelod.
publish-off = Ddim yn cyhoeddi
publish-on = Yn cyhoeddi
publish-sure = Bydd unrhyw un ar y we yn gallu darllen y cofnodion hyn. Caiff yr aelodau wybod nawr, a bydd ganddynt { $days } diwrnod i ddal manylion eu buddiannau yn ôl.
publish-nobody = Dim ond cadeirydd, is-gadeirydd neu ysgrifennydd pwyllgor all newid beth sy’n cael ei gyhoeddi.
publish-done = Wedi’i gadw. Bydd y tudalennau cyhoeddus yn newid pan gânt eu diweddaru nesaf.
button-publish = Dechrau cyhoeddi
button-publish-stop = Peidio â chyhoeddi

## After a backup is restored

record-restored-mend = Os oes copi wrth gefn mwy diweddar, gofynnwch i’ch gweinyddwr Quorate ei adfer. Fel arall, ewch ymlaen ac ail-wneud yr hyn sydd ar goll.
record-restored-accepted = Gall { $body } barhau. Mae { $who } wedi derbyn bod popeth ar ôl { $when } ar goll.
button-accept-loss = Parhau hebddo
title-accept-loss = Derbyn y golled?
accept-loss-sure = Ni fydd pleidleisiau a phenderfyniadau ar ôl { $when } yn cyfrif. Bydd eich enw ar gofnod. Ni allwch ddadwneud hyn.
