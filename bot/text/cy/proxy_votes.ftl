# Proxy votes on the items of a meeting.

title-proxy-votes = Cofnodi procsi
submit-proxy-votes = Cofnodi
button-proxy-votes-change = Newid pleidleisiau
proxy-votes-intro = Rhowch eich pleidlais ar unrhyw eitem. Mae’n cyfrif ar bob cynnig o dan yr eitem honno, ac ni fydd eich procsi yn ei gweld ymlaen llaw.
proxy-votes-typed = Dewiswch { $choice } ar bob eitem sydd gennych mewn golwg. Ni fydd eich procsi yn ei gweld ymlaen llaw.
proxy-votes-free = Fy mhrocsi sy’n penderfynu
proxy-votes-as-above = Fel uchod
proxy-votes-none = Dim pleidlais
proxy-votes-unchanged = Fel y gadawodd yr aelod hi
proxy-votes-taken-back = Tynnodd ei bleidlais yn ôl
proxy-votes-no-agenda = Eich procsi sy’n penderfynu sut i bleidleisio. Pan fydd eitemau ar yr agenda, gallwch roi eich pleidlais ar bob un yma.
proxy-votes-too-late = Mae’r cyfarfod wedi dechrau, felly eich procsi sy’n penderfynu. I bleidleisio ar eitem, gofynnwch i’r ysgrifennydd ei chofnodi.
proxy-votes-later = Pleidleisiau ar weddill yr eitemau
    .twice = Dewiswch un bleidlais yn unig ar gyfer pob eitem.
proxy-votes-too-many = Dim ond y { $count } eitem nesaf a ddangosir.
proxy-votes-decided = Mae’r eitem hon wedi’i phenderfynu eisoes. Os byddwch yn newid y bleidlais, caiff ei chyfrif eto.
proxy-votes-no-items = Nid oes eitem ar ôl ar yr agenda i bleidleisio arni. Ychwanegwch yr eitem yn gyntaf.
proxy-votes-no-one = Mae pob aelod wedi’i gofnodi’n bresennol.
proxy-votes-holder = Pwy sy’n dal y procsi?
    .hint = Dewiswch yr aelod a enwyd ganddynt. Gofynnwch iddynt os na enwyd neb.
proxy-votes-held-by = { $who } sy’n dal eu procsi.
proxy-votes-day = Pryd y daeth i law?
proxy-votes-rest = Busnes arall
    .free = Dywedodd y caiff eu procsi benderfynu
proxy-votes-recorded-done = Pleidlais brocsi wedi’i chofnodi. Mae gan yr aelod dderbynneb, a gall wrthwynebu.
proxy-votes-lodged = Mae eich pleidleisiau procsi wedi’u cofnodi.
proxy-votes-all-free = Nid ydych wedi rhoi pleidlais ar unrhyw eitem.
proxy-votes-recorded = Gwiriwch y procsi a gofnododd { $who } ar eich rhan.
proxy-votes-received = Daeth i law { $how } ar { MEDDAL($day) }.
proxy-votes-rest-free = { $who } sy’n dal eich procsi, ac yn penderfynu ar unrhyw beth arall.
proxy-votes-rest-none = { $who } sy’n dal eich procsi. Nid oes ganddo bleidlais ar ddim arall.
    .unheld = Nid oes neb yn dal eich procsi, felly nid oes ganddo bleidlais ar ddim arall. Caiff dirprwy sy’n mynychu bleidleisio ar y gweddill.
proxy-votes-rest-set = { $who } sy’n dal eich procsi. Mae eich cyfarwyddyd cyffredinol yn berthnasol i unrhyw beth arall.
    .unheld = Nid oes neb yn dal eich procsi. Mae eich cyfarwyddyd cyffredinol yn berthnasol i unrhyw beth arall.
proxy-votes-listed = Mae eich pleidleisiau ar gyfer { $day } yn cyfrif, pa drefniant bynnag a ddewiswch:
proxy-votes-stay = Mae’r pleidleisiau a gofnodwyd gennych yn dal i gyfrif.
proxy-votes-unless-present = Mae’r pleidleisiau a gofnodwyd gennych yn cyfrif oni bai eich bod yn yr ystafell.
proxy-votes-withdrawn = Mae’r pleidleisiau a gofnodwyd gennych wedi’u tynnu’n ôl.
button-votes-withdraw = Tynnu pleidleisiau
votes-withdraw-sure = Tynnu eich pleidleisiau yn ôl?
    .text = Ni chaiff y pleidleisiau a gofnodwyd gennych ar gyfer y cyfarfod hwn eu bwrw. Caiff unrhyw un sy’n gweithredu ar eich rhan benderfynu wedyn.
finding-proxy-withdrawal-late = Mae’n rhy hwyr i dynnu eich pleidleisiau yn ôl, am fod y cyfarfod wedi dechrau
    .next = Os yw pleidlais yn anghywir, dywedwch wrth yr ysgrifennydd.
finding-member-has-instructed = Mae { $seat } eisoes wedi rhoi pleidlais ar hyn, felly nid oes gan eu { $alternate } bleidlais
you-only-respond = Mae { $seat } eisoes wedi rhoi pleidlais, felly nid oes gennych un. Mae eich ymateb yn cyfrif tuag at y cworwm. Dim ond os caiff honno ei thynnu’n ôl neu ei rhoi o’r neilltu y bydd yn bleidlais.
you-responded-as-deputy = Eich ymateb: { $choice }.
deputy-after-instruction = Mae { $who } yn gweithredu ar eich rhan, ond y bleidlais a roesoch chi sy’n cyfrif.
proxy-votes-replaced = Mae eich pleidleisiau procsi mewn neges ddiweddarach.
proxy-votes-ended = Mae eich procsi wedi dod i ben, felly ni fydd yn bwrw rhagor o bleidleisiau.
proxy-votes-disowned = Dywedoch fod y pleidleisiau procsi a gofnodwyd ar eich rhan yn anghywir.
proxy-votes-disown-sure = Ni chaiff y pleidleisiau hyn eu bwrw. Bydd anghydfod am unrhyw ganlyniad sydd eisoes yn dibynnu arnynt.
proxy-votes-objected = Dywed { $who } fod y pleidleisiau procsi a gofnodwyd gennych yn anghywir.
    .effect = Ni chânt eu bwrw. Mae anghydfod am unrhyw ganlyniad sydd eisoes yn dibynnu arnynt.
proxy-votes-label = Pleidleisiau procsi
proxy-votes-apply = { $count ->
    [one] Mae gan { $who } bleidlais brocsi ar yr eitem hon. Mae’n cyfrif ar y cynnig hwn oni bai eich bod yn ticio hwn.
   *[other] Mae gan { $who } bleidleisiau procsi ar yr eitem hon. Maent yn cyfrif ar y cynnig hwn oni bai eich bod yn ticio hwn.
}
proxy-votes-different = Mae’r cynnig hwn yn gofyn cwestiwn gwahanol i’r eitem
    .gloss = Ni fwrir y pleidleisiau hynny, a chaiff yr aelodau wybod
cover-presumed-proxy = Nid oes angen i chi dderbyn. Caiff unrhyw bleidleisiau a roddodd { $first } eu bwrw’n awtomatig. Gofynnir i chi os bydd unrhyw beth i chi ei benderfynu.
ratify-proxy-secret = Mae angen pleidlais, am fod pleidleisiau’n gyfrinachol a bod aelod yn pleidleisio drwy brocsi.
record-by-proxy = Mae aelod nad yw yn y cyfarfod yn pleidleisio drwy brocsi.
record-only-present = Dim ond aelodau sydd yn y cyfarfod a gaiff bleidleisio.
record-nobody-present = Mae pawb yn y cyfarfod wedi pleidleisio.
counted-by-proxy = { $answer ->
    [heading] Cafodd eich pleidlais brocsi ar bennawd yr eitem hon ei chyfrif ar hyn.
    [parts] Cafodd eich pleidleisiau procsi ar yr is-eitemau dan sylw eu cyfrif yn un bleidlais. Roedd yn erbyn os oedd unrhyw un ohonynt yn erbyn.
   *[other] Cafodd eich pleidlais brocsi ei chyfrif ar hyn.
}
counted-set-aside = Ni fwriwyd eich pleidlais brocsi, am fod hwn wedi’i gofnodi’n gwestiwn gwahanol i’r eitem ar yr agenda.
counted-said-proxy = Gwrthwyneboch y ffordd y defnyddiwyd eich pleidlais brocsi. Mae’r pwyllgor wedi cael gwybod.
count-denied-proxy = Mae { $who } yn gwrthwynebu’r ffordd y defnyddiwyd eu pleidlais brocsi.
correct-objects-proxy = Mae { $who } yn gwrthwynebu’r ffordd y defnyddiwyd eu pleidlais brocsi.
proxy-objection-counted = Nid dyna’r bleidlais a roddais ar y cwestiwn hwn
proxy-objection-set-aside = Dylai fy mhleidlais brocsi fod wedi cyfrif
entry-proxy-set-aside = Ni fwriwyd eich pleidlais brocsi ({ $choice }), am fod hwn wedi’i gofnodi’n gwestiwn gwahanol i’r eitem ar yr agenda. Newidiodd hynny’r canlyniad. Cadarnhewch dim ond os ydych yn derbyn hynny.
entry-proxy-lodged = Mae’r canlyniad yn dibynnu ar y bleidlais brocsi a gofnodwyd ar eich rhan: { $choice }. Cadarnhewch dim ond os rhoddoch y bleidlais honno.
entry-proxy-assumed = Mae’r canlyniad yn dibynnu ar eich pleidlais brocsi: { $choice }. Mae’n cynnwys eitem na roddoch bleidlais arni, neu a ychwanegwyd neu a ailenwyd wedyn. Cadarnhewch dim ond os yw eich pleidlais yn berthnasol.
entry-proxy-withdrawn = Mae’r canlyniad yn dibynnu ar gofnod eich bod wedi tynnu eich pleidlais brocsi yn ôl. Cadarnhewch dim ond os gwnaethoch hynny.
entry-proxy-free = Mae’r canlyniad yn dibynnu ar brocsi a gofnodwyd ar eich rhan. Cadarnhewch dim ond os rhoddoch ef.
minute-proxy-set-aside = Ni fwriwyd pleidlais brocsi { $member }, am fod y cynnig yn gofyn cwestiwn gwahanol i’r eitem ar yr agenda.
finding-proxy-needs-vote = Ni all fod consensws, am fod pleidleisiau’n gyfrinachol a bod aelod yn pleidleisio drwy brocsi
    .next = Cynhaliwch bleidlais yn lle hynny.
finding-proxy-item-taken = Mae’n rhy hwyr i newid y bleidlais ar yr eitem hon
    .next = Rhowch hi’n ôl fel yr oedd.
finding-proxy-member-present = Dewiswch aelod sy’n absennol. Mae’r aelod hwn wedi’i gofnodi’n bresennol
finding-proxy-received-late = Dewiswch y diwrnod y daeth i law. Ni all hynny fod yn y dyfodol, nac ar ôl y cyfarfod
finding-proxy-no-votes = Dewiswch sut y pleidleisiwyd ar o leiaf un eitem
finding-proxy-vote-stays = Mae’r cyfarfod wedi dechrau, felly dim ond yr aelod all dynnu’r bleidlais brocsi hon yn ôl
    .next = Os yw cynnig yn gofyn cwestiwn gwahanol, dywedwch hynny wrth ei roi gerbron.
finding-proxy-in-minutes = Mae cofnodion y cyfarfod hwn wedi’u cymeradwyo
    .next = Gofynnwch am benderfyniad newydd.
finding-absent-needs-proxy = Nid yw’r aelod hwnnw wedi’i gofnodi’n bresennol yn y cyfarfod
    .next = Dewiswch Cofnodi procsi yn lle hynny, neu cywirwch y presenoldeb.
finding-absent-without-vote = Nid yw’r aelod hwnnw wedi’i gofnodi’n bresennol, ac nid oes pleidleisiau procsi yn eich rheolau
    .next = Os ydynt yn y cyfarfod, cywirwch y presenoldeb.
proxy-votes-removing = Os cofnodwyd hwn drwy gamgymeriad, cliriwch bob pleidlais i’w ddileu.
proxy-votes-removed-done = Procsi wedi’i ddileu. Mae’r aelod a’i brocsi wedi cael gwybod.
proxy-votes-blank = Dim wedi dod i law
minute-proxy-lodged = Daeth pleidlais brocsi { $member } i law { $how } ar { MEDDAL($day) }, ac fe’i cofnodwyd gan { $who }.
proxy-votes-reason = Cofnodwyd pleidlais brocsi ar ôl i’r eitem gael ei phenderfynu.
proxy-votes-recounted-done = Cadwyd a chyfrifwyd y bleidlais brocsi. Nid oes canlyniad yn newid. Mae’r aelod wedi cael gwybod.
proxy-votes-waiting-done = Cadwyd y bleidlais brocsi. Mae’r cyfrif newydd yn aros i’w gadarnhau, a gofynnwyd i’r aelod.
correct-what-proxy = Pleidlais brocsi a hepgorwyd neu sy’n anghywir
correct-proxy = { $count ->
    [0] Cyfrifir pleidlais brocsi { $who } fel y mae wedi’i chofnodi nawr.
    [one] Cyfrifir pleidlais brocsi { $who } ar { $items } fel y mae wedi’i chofnodi nawr.
   *[other] Cyfrifir pleidleisiau procsi { $who } ar { $items } fel y maent wedi’u cofnodi nawr.
}
correct-needs-giver = Mae canlyniad yn dibynnu ar bleidlais brocsi { $who }, a rhaid iddynt gytuno. Fel arall, y cyfarfod nesaf fydd yn penderfynu.
    .results = Yn dibynnu ar bleidlais brocsi: { $titles }
correct-wait-together = Daw’r newidiadau hyn i rym gyda’i gilydd, felly maent i gyd yn aros.
correct-your-proxy = Mae hyn yn dibynnu ar sut y cofnodwyd eich pleidlais brocsi. Gwiriwch eich derbynneb, a chytunwch dim ond os dyna oedd eich dymuniad. Fel arall, y cyfarfod nesaf fydd yn penderfynu.
proxy-votes-no-quorum = Nid yw pleidleisiau procsi yn cyfrif tuag at y cworwm.
proxy-votes-over = Mae’r cyfarfod drosodd. Os gohiriwyd eitem i gyfarfod arall, nid yw eich pleidlais yn mynd gyda hi.
proxy-votes-heading = Mae’r bleidlais hon hefyd yn cyfrif ar bob is-eitem sydd heb ei phleidlais ei hun.
proxy-votes-as-heading = Yr un fath â’i phennawd
proxy-votes-agenda-changed = Gwiriwch eich pleidleisiau procsi. Mae eitem wedi’i hailenwi neu ei thynnu.
proxy-votes-item-removed = Nid yw’r eitem hon ar yr agenda mwyach. Nid yw eich pleidlais yn symud i eitem arall na chyfarfod arall.
proxy-votes-item-renamed = Teitl newydd: { $title }
proxy-votes-still-counts = { $choice ->
    [for] Os bydd canlyniad yn dibynnu ar y bleidlais hon, gofynnir i chi ei chadarnhau.
   *[other] Mae eich pleidlais yn dal i gyfrif.
}
proxy-votes-remove-warning = Mae pleidlais brocsi ar yr eitem hon, ac ni fydd yn symud i eitem arall. Caiff yr aelod wybod.
proxy-votes-unused-lead = { $count ->
    [one] Ni ddefnyddiwyd un o’ch pleidleisiau procsi yn y cyfarfod ({ $date }).
   *[other] Ni ddefnyddiwyd { $count } o’ch pleidleisiau procsi yn y cyfarfod ({ $date }).
}
proxy-votes-unused = { $count ->
    [one] Ni ddefnyddiwyd y bleidlais brocsi hon. Os dylai fod wedi cyfrif, dywedwch wrth yr ysgrifennydd.
   *[other] Ni ddefnyddiwyd y pleidleisiau procsi hyn. Os dylai unrhyw un fod wedi cyfrif, dywedwch wrth yr ysgrifennydd.
}
proxy-votes-used-since = { $count ->
    [one] Mae’r cofnod wedi newid, ac mae bellach yn cynnwys y bleidlais brocsi hon.
   *[other] Mae’r cofnod wedi newid, ac mae bellach yn cynnwys y pleidleisiau procsi hyn.
}
proxy-votes-more = { $count } yn rhagor
