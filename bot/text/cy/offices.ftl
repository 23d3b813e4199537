## Changes of office

appoint-outgoing = Os caiff swyddog ei ddisodli, beth sy’n digwydd iddo?
    .hint = Dim ond pan benodir rhywun. Ni chaiff rhywun sy’n gadael rôl arall.
appoint-outgoing-stays = Mae’n aros yn aelod
appoint-outgoing-leaves = Mae’n gadael y pwyllgor
appoint-outgoing-swaps = Mae’n cymryd hen rôl y swyddog newydd
appoint-outgoing-role = Mae’n aros fel { $title }
office-takes-after = Bydd { $who } yn cymryd y rôl hon ar ôl y cyfarfod, os yw’r canlyniad yn sefyll: { $place }.
office-continues = Mae { $who } yn parhau fel { $place }.
office-stays = Mae { $who } yn aros ar y pwyllgor fel { $place }.
office-stopgap = Bydd { $who } yn gweithredu fel { $place } am y tro, gan nad oes lle arall yn wag.
office-chair = Cadeirydd
office-vice-chair = Is-gadeirydd
office-keeps = Mae { $who } hefyd yn cadw ei rôl fel { $place }.
office-carried = Mae deiliad y rôl hon hefyd yn gweithredu fel { $office }, nes caiff rhywun arall ei ethol.
office-secretary-follows = Mae pwerau’r ysgrifennydd yn Quorate yn trosglwyddo i’r Ysgrifennydd newydd.
appoint-place-powers = Pwerau’r ysgrifennydd yn unig
office-exchanged = Mae { $who } yn aros fel { $place }, ac yn gweithredu fel { $office } nes i chi ethol un arall.
office-stopgap-unless = Bydd { $who } yn gweithredu fel { $place }, oni chaiff rhywun arall ei ethol i’r rôl honno.
office-add-place = I osgoi hyn, ychwanegwch le yn gyntaf gyda /quorate terms.
    .away = I osgoi hyn, ychwanegwch le yn gyntaf o dan Gweinyddu, yn Cylch gorchwyl.
office-casting-set-aside = Rhywun arall oedd â’r bleidlais fwrw ar { $ref }, felly nid yw’n cyfrif mwyach. Agorwch yr eitem a chofnodwch y cynnig eto.
office-awaited = Yn aros am gytundeb: { $who }
office-saved = Cadwyd y penodiad.
minute-as-elected = etholwyd: { $office }
minute-as-outgoing = yn ymadael: { $office }
office-leaves = Mae { $who } yn gadael y pwyllgor.
office-presides = { $who } sydd yn y gadair am weddill y cyfarfod hwn.
office-request-sent = Mae { $who } wedi cael eich cais. Bydd y rhestr aelodau yn newid ar ôl y cyfarfod, pan fydd ail berson wedi cytuno.
office-incoming = Etholwyd { $who } fel { $office } mewn cyfarfod cynharach, ac mae’n gweithredu fel { $office } yn y cyfarfod hwn.
    .awaited = Etholwyd { $who } fel { $office } mewn cyfarfod cynharach, ac mae’n gweithredu fel { $office } yn y cyfarfod hwn. Mae angen i ail berson gytuno i’r penodiad o hyd.
office-not-yet = Nid yw { $who } wedi dechrau fel { $office } eto, felly nid yw’n dal y swydd yn y cyfarfod hwn.
    .awaited = Mae angen i ail berson gytuno i benodi { $who } fel { $office } o hyd. Os dechreuwch nawr, ni fydd yn dal y swydd yn y cyfarfod hwn.
office-unrecorded = A etholwyd swyddog newydd gan { $ref }? Os felly, rhaid gwneud y penodiad yn gyntaf, oherwydd efallai mai’r swyddog hwnnw sydd â’r bleidlais fwrw.
office-cannot-preside = Ni all { $who } gymryd y gadair eto, felly nid yw wedi newid dwylo yn y cyfarfod hwn.
office-from = Daw hyn i rym o { MEDDAL($day) }.
    .dated = Y dyddiad a roddwyd yw { $day }, ond dim ond ar ôl cytuno y mae’r swydd yn newid dwylo.
office-agreed-later = Mae { $who } wedi cytuno.
handover-fell = Nid oes angen i chi ateb mwyach, gan nad yw’r cynnig yn sefyll.
office-over = Nid chi yw { $title } { $body_name } mwyach
    .next = Rydych yn aros ar y pwyllgor fel { $stays_as }. Nid yw eich pleidleisiau, eich buddiannau na’ch trefniadau dirprwyo wedi newid.
not-appointed = Ni fydd { $who } yn cymryd y rôl hon ({ $body }): { $place }
    .fell = Nid yw’r cynnig i’w ethol yn sefyll.
    .cannot-hold = Nid oes ganddo rôl a all ddal y swydd hon mwyach.
    .no-place = Nid oes lle gwag ar y pwyllgor. Gall yr ysgrifennydd wneud y penodiad eto.
check-office = Bydd { $who } yn cymryd y rôl hon: { $place }.
    .title = Newid swyddog?
    .submit = Newid y swyddog
election-undone = Ni chafodd { $who } ei ethol i’r rôl hon ({ $body }): { $place }
    .undone = Nid yw’r cynnig yn sefyll mwyach, felly mae’r penodiad a wnaed drwyddo wedi’i ddadwneud.
election-fell = Gwiriwch pwy sydd yn y rôl hon ({ $body }): { $place }
    .in-office = Nid yw’r cynnig a etholodd { $who } yn sefyll mwyach, ond mae eisoes yn y swydd. Gall yr ysgrifennydd benodi rhywun arall.

## Records from before 0.8.0

check-records = Gwiriwch y cofnodion: { $body }
    .why = Gallai fersiwn flaenorol Quorate wneud y camgymeriadau hyn. Os yw popeth yn iawn, nid oes angen gwneud dim.
check-records-voters = Gallai rhestr wedi’i gludo roi pleidleisiau ychwanegol, neu adael rhywun allan.
    .organisations = Sefydliadau sy’n pleidleisio: { $names }.
    .people = Aelodau sydd â phleidlais: { $names }.
check-records-signatories = Gallai pwyllgor digyswllt benodi llofnodwr. Gwiriwch y dylai’r bobl hyn lofnodi: { $names }.
check-records-public = Mae’r busnes hwn yn gyhoeddus, er iddo ddeillio o fusnes cyfrinachol: { $names }.
    .how = I’w guddio, dewiswch Nodi’n gyfrinachol ar ei eitem agenda, neu ar yr eitem y daeth ohoni.
check-records-item = eitem { $number } ar { MEDDAL($date) }
    .unnumbered = busnes ar { MEDDAL($date) }

## A member who has two places

title-check-members = Gwirio’r aelodau
duty-check-members = Gwirio pwy sy’n aelod
check-members = Gwiriwch pwy sy’n aelod: { $body }
    .why = Mae gan un person swydd a lle cyffredin. Efallai fod y swyddog blaenorol wedi’i dynnu ar gam.
check-members-double = Mae { $who } ar y rhestr fel { $office } ac fel { $place }, a bydd yn cadw’r swydd yn unig.
check-members-place = Pwy sydd â’r lle arall?
check-members-former = { $name }, sy’n dal yn aelod
check-members-vacant = Neb: mae’n wag
check-members-none = Nid oes gan neb swydd a lle cyffredin.
check-members-done = Mae’r rhestr aelodau wedi’i chywiro.
check-members-restored = Mae { $who } yn aelod unwaith eto.
