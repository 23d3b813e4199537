### Members, budgets and other administration.

appointed-now = Cofnodwyd: mae { $who } yn y swydd o { MEDDAL($day) }. Bydd y person a’r sianel yn cael gwybod.
appointed-later = Cofnodwyd: bydd { $who } yn cymryd y lle { MEDDAL($day) }. Bydd y person a’r sianel yn cael gwybod.
appointment-ended-now = Cofnodwyd: mae { $who } wedi gadael y lle. Bydd y person a’r sianel yn cael gwybod.
appointment-ended-later = Cofnodwyd: bydd { $who } yn gadael y lle { MEDDAL($day) }. Bydd y person a’r sianel yn cael gwybod.

## Between

parent-named = Cadwyd. Mae adroddiadau bellach yn mynd at y corff hwn: { $name }.

## Channels

move-which = Pa gorff sydd i gyfarfod yn y sianel hon? Teipiwch /quorate move a’i enw byr. Eich rhai chi: { $keys }.
moved-done = Mae { $body } nawr yn cyfarfod yn y sianel hon. Bydd ei benderfyniadau agored i’w gweld yma.

## Earlier

earlier-no-workbook = Nid llyfr gwaith Excel yw hwn. Llenwch yr un gwag, a’i gadw fel .xlsx.

## Erasing

erase-done = Dilëwyd. Mae’ch enw a’ch rheswm yn aros ar y cofnod.

## Letterheads

letterhead-missing = Dewiswch ffeil.

## Matters

matter-kept = Cofnodwyd. Bydd ar bob agenda nes iddo gael ei gau.
matter-over = Cofnodwyd. Ni fydd ar agendâu mwyach.
group-kept = Cofnodwyd. Ar ei ddiwrnod olaf bydd y rhai sy’n rhedeg y corff yn cael cwestiwn: dod i ben neu barhau?
group-ended = Cofnodwyd: mae { $name } wedi dod i ben.

## Publishing

publish-done = Cofnodwyd. Bydd y tudalennau’n newid pan gânt eu hysgrifennu nesaf.

## Attendance

came-none = Nid oes gennych sedd yma, felly nid oes dim i’w gyfrif.

## Budgets

button-budget = Cofnodi cyllideb
button-budget-change = Ychwanegu at gyllideb, neu ei thorri
budgets-title = Cyllidebau { $body }
budgets-none = Nid oes cyllideb wedi’i chofnodi. Pan fydd un, bydd pob penderfyniad am arian yn dweud beth sydd ar ôl.
budgets-nowhere = Nid ydych yn perthyn i unrhyw gorff y gallwch weld ei gyllidebau.
budget-period = { $amount }. Ffynhonnell: { $source }. Cyfnod: { $begins } i { MEDDAL($ends) }. Cofnodwyd gan { $who }.
budget-more = { $amount } yn fwy. Ffynhonnell: { $source }. { $name }. Cofnodwyd gan { $who }.
budget-less = { $amount } yn llai. Ffynhonnell: { $source }. { $name }. Cofnodwyd gan { $who }.
budget-used = { $ref }, “{ $title }”: { $amount }
budget-used-refused = { $ref }, “{ $title }”: { $amount }, heb ei gadarnhau ond yn cyfrif fel swm a ymrwymwyd
budget-used-withheld = { $ref }: mater cyfrinachol. Nid yw ei gost wedi’i chynnwys yn y ffigurau hyn.
budget-used-more = { $count ->
    [one] un penderfyniad cynharach
   *[other] penderfyniadau cynharach: { $count }
 }
budget-entered = Cofnodwyd. Ar ôl yn “{ $budget }” nawr: { $left }.
budget-intro = Arian y gall { $body } benderfynu arno. Mae pawb yn y corff yn gweld y cofnod hwn, a bydd penderfyniadau am arian yn cyfrif yn ei erbyn. I gywiro cofnod, ychwanegwch ato neu ei dorri.
budget-name = Beth yw ei henw?
    .hint = Er enghraifft: Arian y clwstwr 2026/27
budget-source = Pwy sy’n rhoi’r arian?
budget-amount = Swm mewn punnoedd
budget-begins = O ba ddiwrnod?
budget-ends = Tan ba ddiwrnod?
budget-which = Pa gyllideb?
budget-way = Beth sy’n newid?
budget-way-more = Mae mwy o arian
budget-way-less = Mae llai o arian
budget-why = Ar gyfer beth, neu pam?
budget-before = Penderfynwyd ar { $amount } cyn Quorate

## Channels

channel-alert-archived = Mae sianel { $body } wedi’i harchifo, felly ni allaf bostio yno.
    .mend = Gofynnwch am ei hadfer, yna teipiwch /invite @Quorate ynddi. Neu dewiswch sianel arall: gwahoddwch Quorate yno, a theipiwch /quorate move { $key } ynddi.
channel-alert-restored = Mae sianel { $body } wedi’i hadfer, ond nid yw Quorate ynddi eto, felly ni allaf bostio yno.
    .mend = Teipiwch /invite @Quorate yn y sianel honno. Neu dewiswch sianel arall: gwahoddwch Quorate yno, a theipiwch /quorate move { $key } ynddi.
channel-alert-removed = Nid yw Quorate yn sianel { $body } mwyach, felly ni allaf bostio yno.
    .mend = Teipiwch /invite @Quorate yn y sianel honno. Neu dewiswch sianel arall: gwahoddwch Quorate yno, a theipiwch /quorate move { $key } ynddi.
channel-alert-gone = Nid yw sianel { $body } yn bodoli mwyach, felly ni allaf bostio yno.
    .mend = Dewiswch sianel arall: gwahoddwch Quorate yno, a theipiwch /quorate move { $key } ynddi.
channel-alert-barred = Nid yw Slack yn gadael i mi bostio yn sianel { $body }.
    .mend = Gofynnwch i’r un sy’n gofalu am eich Slack adael i Quorate bostio yno. Neu dewiswch sianel arall: gwahoddwch Quorate yno, a theipiwch /quorate move { $key } ynddi.
channel-alert-shared = Mae sianel { $body } bellach yn cael ei rhannu â man gwaith Slack arall: gall pobl yno ddarllen penderfyniadau a chanlyniadau.
    .mend = Dim ond y rhai sydd mewn sedd all bleidleisio, fel o’r blaen. Os na ddylai eraill ddarllen, teipiwch /quorate move { $key } mewn sianel o’ch eiddo eich hun.
channel-alert-goes-on = Bydd pleidleisiau agored yn parhau tan eu dyddiadau cau. Bydd aelodau sydd heb bleidleisio eto’n cael y botymau mewn neges breifat.
person-alert-seat = Sedd: { $seats }. Mae’r pleidleisiau a fwriwyd yn dal i gyfrif.
person-alert-mend = Teipiwch /quorate appoint i gofnodi pwy sy’n cymryd y lle, neu ei fod yn wag.
message-alert-late = Ynghylch { $body }: ers chwarter awr nid yw Slack wedi derbyn neges at { $who }. Mae’r hyn a gofnodwyd yn dal mewn grym, ac rwy’n dal i geisio.
message-alert-channel = y sianel
message-alert-code = Rheswm Slack: { $code }.
reminder-until = Bydd y bleidlais yn cau { MEDDAL($moment) }. Gallwch bleidleisio yma.

## Earlier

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
earlier-at-row = { $sheet }, rhes { $row }: { $said }
earlier-at-sheet = { $sheet }: { $said }
earlier-more = { $count ->
    [one] Mae un arall.
   *[other] Mae { $count } arall.
 }
earlier-taken = { $count ->
    [0] Roedd popeth yn y llyfr gwaith yma eisoes.
    [one] Cymerwyd un rhes i mewn, wedi’i nodi fel un a gofnodwyd cyn Quorate.
   *[other] Cymerwyd { $count } rhes i mewn, wedi’u nodi fel rhai a gofnodwyd cyn Quorate.
 }
earlier-none = Nid oes dim yn y llyfr gwaith i’w gymryd i mewn. Llenwch res o dan enghraifft un o’r dalennau.
earlier-unknown = Ni ddefnyddiais y dalennau hyn: { $names }.
title-earlier = Cyn Quorate
earlier-intro = Gellir cymryd i mewn o lyfr gwaith yr hyn yr oedd { $body } wedi’i benderfynu, ei ddatgan a’i gyllidebu cyn Quorate, a’r hyn oedd i’w wneud. Caiff ei nodi felly ym mhobman, ac ni chaiff ei gyfrif eto. Cewch y llyfr gwaith gwag gyda /quorate file earlier.
earlier-by-command = Ni chaiff Quorate ddarllen ffeiliau yma. Gall pwy bynnag sy’n ei redeg gymryd y llyfr gwaith i mewn gyda quorate adopt.
earlier-file = Y llyfr gwaith, wedi’i lenwi
    .hint = .xlsx. Ni chedwir dim nes bod pob rhes yn glir.

## Erasing

erase-words = Pa eiriau sydd i’w dileu?
    .hint = Copïwch nhw yn union fel y maent i’w gweld. Byddant yn diflannu o bob man lle mae cofnod y corff hwn yn eu dangos. Ni ellir dadwneud hyn.
erase-person = Neu ddata pwy?
    .hint = Rhywun nad yw’n perthyn i unrhyw grŵp yma mwyach: yr enw, a’r buddiannau a ddatganwyd.
erase-reason = Pam?
    .hint = Bydd pawb yn gweld y rheswm hwn lle’r oedd y geiriau. Peidiwch ag ailadrodd y geiriau yma.
erased-here = [Dilëwyd ar { MEDDAL($day) }: { $reason }]

## Handovers

handover-ends = { $who }: yn gadael y swydd hon: { $place }.
handover-takes = { $who }: yn cymryd y swydd hon ar unwaith: { $place }.
handover-takes-from = { $who }: yn cymryd y swydd hon { MEDDAL($day) }: { $place }.
handover-agreed-where = Lle cytunwyd ar hyn: { $agreed }
handover-what = Mae’r swydd hon yn rhoi grym dros eraill, felly rhaid i ail berson gytuno. Ni fydd dim yn newid tan hynny.
handover-agreed = Mae { $who } wedi cytuno, ac mae mewn grym.
handover-declined = Nid yw { $who } wedi cytuno. Nid oes dim wedi newid.
handover-sent = Nid oes dim wedi newid eto: rhaid i ail berson gytuno. Gofynnwyd i: { $who }.
handover-sent-ends = Nid oes dim wedi newid eto: byddai { $leaving } yn colli’r swydd hon, felly rhaid i ail berson gytuno. Gofynnwyd i: { $who }.

## Letterheads

letterhead-given = O hyn ymlaen mae ffeiliau Word { $body } yn cael eu hysgrifennu yn “{ $name }”.
letterhead-ended = Mae ffeiliau Word { $body } yn cael eu hysgrifennu heb bapur pennawd eto.
letterhead-refused = Ni all “{ $name }” fod yn bapur pennawd:
letterhead-not-word = Nid yw’n ffeil Word y gellir ei hagor. Cadwch hi yn Word fel .docx.
letterhead-macros = Mae’n cynnwys macros. Cadwch hi yn Word fel .docx, hebddynt.
letterhead-too-big = Ei maint yw { $size } MB; gellir defnyddio { $most } MB ar y mwyaf. Mae lluniau llai yn helpu.
letterhead-too-big-unpacked = Heb ei chywasgu, ei maint yw { $size } MB; gellir defnyddio { $most } MB ar y mwyaf. Mae lluniau llai yn helpu.
letterhead-no-place = Nid yw’n dweud ble mae’r testun yn mynd. Ysgrifennwch { $place } yno, mewn llinell ar ei phen ei hun.
letterhead-unknown-name = Nid wyf yn adnabod yr enw { $name }. Ai { $nearest } oedd yn eich meddwl?
letterhead-place-inside = Rhaid i { $name } sefyll mewn llinell ar ei phen ei hun, y tu allan i dablau, blychau testun, penynnau a throedynnau.
letterhead-intro = Gellir ysgrifennu ffeiliau Word { $body } yn eich ffeil eich hun, gyda’i logo, ei phennyn a’i harddulliau. Ynddi, ysgrifennwch { $place } mewn llinell ar ei phen ei hun lle mae’r testun yn mynd.
letterhead-by-command = Ni chaiff Quorate ddarllen ffeiliau yma. Gall pwy bynnag sy’n ei redeg deipio hyn, gyda’ch ffeil: quorate letterhead FILE --body { $key }
letterhead-file = Eich ffeil Word
    .hint = .docx, 5 MB ar y mwyaf
letterhead-what = Beth hoffech chi?
letterhead-what-given = Defnyddio’r ffeil hon
letterhead-what-ended = Peidio â defnyddio papur pennawd
title-letterhead = Papur pennawd
letterhead-shown = Rydych yn cael y papur diweddaraf ynddi nawr, i’w weld.

## Matters

title-matters = Risgiau a materion
matters-intro = { $body }: bydd y rhain ar bob agenda nes iddynt gael eu cau.
matters-none = { $body }: nid oes risg na mater sydd angen sylw ar agor.
button-matter-mark = Ychwanegu risg neu fater
button-matter-close = Cau
matter-calls = Beth yw hwn?
matter-calls-risk = Risg
matter-calls-attention = Mater sydd angen sylw rhywun
matter-item = Pa eitem ar yr agenda yw’r pwnc?
matter-no-item = Dim un o’r rhain
matter-title = Mewn ychydig eiriau
    .hint = Gadewch yn wag i ddefnyddio enw’r eitem.
matter-person = Pwy ddylai ofalu am hyn, os yw yn y Slack hwn?
matter-whom = Neu sylw pwy sydd ei angen?
    .hint = Er enghraifft bwrdd, gweithrediaeth neu aelodau etholedig.
matter-note = Beth oedd y canlyniad?
matter-told-risk = Mae { $by } yn gofyn i chi ofalu am risg yn y corff hwn: { $body }. Risg: { $title }
matter-told-attention = Mae { $by } yn gofyn am eich sylw yn y corff hwn: { $body }. Mater: { $title }
title-groups = Is-grwpiau
groups-intro = Is-grwpiau { $body }:
groups-none = { $body }: dim is-grwpiau.
group-line = { $name }: { $purpose } – { $who }, tan { MEDDAL($day) }
group-nobody = neb wedi’i enwi eto
button-group-new = Sefydlu is-grŵp
group-end-title = Ydy hwn wedi dod i ben?
group-end-sure = Ni fydd ar y rhestr mwyach. Bydd yn aros ar gofnod.
group-name = Beth yw ei enw?
group-purpose = Beth yw ei ddiben?
group-people = Pwy sydd ynddo?
group-ends = Ei ddiwrnod olaf
    .hint = Y diwrnod hwnnw cewch gwestiwn: dod i ben neu barhau?

## Parents

parent-none = Nid oes neb wedi dweud eto i ba gorff y mae eich corff chi’n adrodd.
parent-which = I ba gorff y mae’n adrodd?
parent-outside = Un arall, nad yw yn y man gwaith Slack hwn
parent-name = Enw’r corff arall hwnnw
    .hint = Dim ond os nad yw yn y man gwaith Slack hwn.
parent-email = Cyfeiriad e-bost rhywun yno
    .hint = Dim ond os nad yw yn y man gwaith Slack hwn. Bydd y sawl sy’n anfon adroddiad yn ei weld.

## Publishing

title-publish = Cyhoeddi penderfyniadau
publish-what = Cyhoeddir: penderfyniadau a’u canlyniadau, cofnodion wedi’u cymeradwyo, buddiannau a ddatganwyd, cyllidebau a’r cylch gorchwyl. Ni chyhoeddir: sut y pleidleisiodd pob aelod, drafftiau, nac unrhyw beth cyfrinachol.
publish-off = { $body }: nid oes dim yn cael ei gyhoeddi.
publish-on = { $body }: mae penderfyniadau’n cael eu cyhoeddi.
publish-sure = Bydd pawb ar y we yn gallu eu darllen, gydag enwau’r aelodau.
publish-nobody = Dim ond cadeirydd, is-gadeirydd ac ysgrifenyddiaeth corff all ddweud a yw ei benderfyniadau’n cael eu cyhoeddi.
button-publish = Cyhoeddi
button-publish-stop = Peidio â chyhoeddi

## Restored

record-restored-mend = Os oes copi mwy diweddar, gofynnwch i bwy bynnag sy’n rhedeg Quorate adfer hwnnw. Os nad oes un, ewch ymlaen hebddo, a gwnewch eto yr hyn sydd ar goll.
record-restored-accepted = Mae { $body } yn mynd ymlaen. Mae { $who } wedi derbyn bod yr hyn a wnaed ar ôl { $when } wedi’i golli.
button-accept-loss = Mynd ymlaen hebddo
title-accept-loss = Ydy e ar goll?
accept-loss-sure = Ni fydd pleidleisiau a phenderfyniadau ar ôl { $when } yn cyfrif. Bydd eich enw’n aros ar gofnod. Ni ellir tynnu hyn yn ôl.

## Attendance

title-came = Presenoldeb
came-intro = { $body }: { $count ->
    [0] ni fu cyfarfod
    [one] bu un cyfarfod
   *[other] nifer y cyfarfodydd: { $count }
 } ers { $since }.
came-who = { $title }, { $who }
came-line = { $who }. Yno: { $member } o { $of }. Rhywun yno dros yr aelod: { $alternate }. Ymddiheuriadau: { $apologies }. Heb ddod na rhoi gwybod: { $neither }.
came-own = Rydych yn gweld eich presenoldeb eich hun. Mae’r rhai sy’n rhedeg y corff yn gweld pawb.

## Contacts

office-capital = { CAP($office) }
appoint-agreed = Pwy gytunodd ar hyn, a phryd?
    .hint = Er enghraifft: cyfarfod 14 Ebrill 2026, cofnod 7.
contact-intro = Pobl y tu allan i’r Slack hwn sydd â swydd yn y corff hwn: { $body }. Nid ydynt yn cael negeseuon gennyf. Mae eu cyfeiriadau yma i’r rhai sy’n anfon papurau atynt.
contact-who = Pwy?
contact-new = Rhywun newydd
contact-what = Beth sydd wedi newid?
contact-what-kept = Mae’r person yn y swydd, fel y nodir yma
contact-what-leaves = Nid yw’r person yn y swydd mwyach
contact-office = Swydd
    .hint = Ei hangen ar gyfer rhywun newydd. I eraill, gadewch yn wag os yw’n aros yr un fath.
contact-name = Enw
    .hint = I rywun sydd ar y rhestr, gadewch yn wag os yw’n aros yr un fath.
contact-email = Cyfeiriad e-bost
    .hint = Ei angen ar gyfer rhywun newydd. I eraill, gadewch yn wag os yw’n aros yr un fath.
contact-called = { $name } ({ $email })
contact-named = Cofnodwyd. { $who }. I’w weld, teipiwch /quorate members.
contact-changed = Cofnodwyd. O hyn ymlaen: { $who }. Mae’r cofnod cynharach yn aros yn y log.
contact-ended = Cofnodwyd. Nid yw yn y swydd mwyach: { $who }. Mae’r cofnod yn aros yn y log.

## Members

title-erase = Dileu
title-parent = Y corff uwch
button-letterhead = Papur pennawd
button-evidence = Tystiolaeth i archwilydd
title-appoint = Penodiadau
title-change-terms = Newid cylch gorchwyl
members-title = Aelodau { $body }
members-held = { $title }: { $who }{ $since ->
    [none] { "" }
   *[other] , ers { $since }
 }{ $until ->
    [none] { "" }
   *[other] , hyd { MEDDAL($until) }
 }
members-vacant = { $title }: gwag
members-gone = { $who } (cyfrif wedi’i gau)
members-alternates = { CAP($alternate) }: { $who }
members-no-alternate = Neb wedi’i enwi ({ $alternate })
members-chair = { CAP($chair) }
members-vice-chair = Is-gadeirydd
members-alternate-chair = Cadeirydd arall
members-no-vote = Dim pleidlais
members-coming = O { MEDDAL($day) }: { $who }
members-vacancies = { $count ->
    [one] Mae un sedd yn wag.
   *[other] Mae { $count } sedd yn wag.
 }
members-alternates-missing = { $count ->
    [one] Mae un aelod heb enwi neb ({ $alternate }).
   *[other] Mae { $count } aelod heb enwi neb ({ $alternate }).
 }
members-attending = Hefyd yn bresennol
members-officers = Swyddogion
members-outside = { $name } ({ $email }), y tu allan i’r Slack hwn
members-chair-since = { CAP($chair) }: yn y swydd ers { $day }.
members-terms-coming = Mae cylch gorchwyl newydd mewn grym o { MEDDAL($day) }.
members-none = Nid ydych yn perthyn i unrhyw gorff yma. Teipiwch hyn yn sianel corff i weld ei aelodau.
button-change-terms = Newid y cylch gorchwyl
button-read-terms = Darllen y cylch gorchwyl
appoint-intro = Corff: { $body }. Mae’r pleidleisiau a fwriwyd yn dal i gyfrif, hyd yn oed os bydd aelod yn gadael.
appoint-body = Corff
appoint-what = Beth sydd wedi newid?
appoint-what-takes = Mae rhywun yn cymryd lle yn y corff
appoint-what-leaves = Mae rhywun yn gadael ei le yn y corff
appoint-place = Lle
appoint-place-held = { $title } ({ $who })
appoint-place-vacant = { $title } (gwag)
appoint-person = Person
    .hint = Pwy sy’n cymryd y lle. Os oes sawl un yn y swydd: pwy sy’n ei gadael.
appoint-since = O ba ddiwrnod?
    .hint = Heddiw, os gadewch yn wag.
appoint-until = Tan ba ddiwrnod?
    .hint = Y diwrnod olaf, os oes un.
appoint-nobody = Nid ydych yn gofalu am unrhyw gorff yma. Ysgrifenyddiaeth corff, neu’r un sy’n ei gadeirio, sy’n penodi pobl.
title-contact = Pobl y tu allan
button-contact = Newid pobl y tu allan i Slack
button-came = Presenoldeb
