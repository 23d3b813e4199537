### Starting a decision.

## Opening

disclosed-done = Cofnodwyd. Mae pawb sy’n gweld y sianel yn ei ddarllen nawr.
same-matter-held-done = Nid yw hyn wedi’i benderfynu eto. Rhaid i { $who } gadarnhau yn gyntaf mai mater gwahanol ydyw. Cewch neges gyda’r ateb.
urgent-decided-done = Cofnodwyd. Mae pob aelod wedi cael gwybod, gyda’ch rheswm.
corrected-done = Wedi’i gywiro. Mae { $ref } yn cymryd lle { $was }. Mae’r cerdyn ar ei ffordd i’r sianel.
decision-opened-done = Agorwyd. Mae ar ei ffordd i’r sianel. Ni allwch newid y testun na phwy sy’n cael pleidleisio mwyach.
decision-withdrawn-done = Tynnwyd yn ôl. Mae’r sianel wedi cael gwybod, gyda’ch rheswm.
petition-vote-done = Gall yr aelodau eraill ei weld nawr. Bydd y bleidlais yn agor ohoni’i hun pan fydd digon ohonynt yn cefnogi’r cynnig.

## Proposing

proposed-done = Anfonwyd at y rhai sy’n gallu ei agor. Byddwch yn cael neges pan fyddant wedi ateb.
proposal-declined-done = Cofnodwyd. Mae’r person a’i cynigiodd wedi cael gwybod pam.
proposal-over = Mae rhywun eisoes wedi ateb y cynnig hwn, neu ni allwch chi ei agor bellach.

## Petitions

petition-stop-done = Cofnodwyd. Mae’r sianel yn dangos pwy sy’n gofyn, a bydd y bleidlais yn cael ei hatal pan fydd digon.
petition-asked-done = Gall y lleill weld nawr yn sianel y corff eich bod yn gofyn am gyfarfod. Cewch neges os oes rhaid i chi wneud rhywbeth arall.
petition-joined = Cofnodwyd: rydych chithau’n cefnogi hyn.
petition-over = Mae hyn wedi’i wneud eisoes, neu nid oes dim ar ôl i’w wneud yma.

## Clock fields

clock-which = Mae’r clociau’n mynd yn ôl y noson honno, felly daw’r amser hwn ddwywaith. Pa un sydd gennych mewn golwg?
clock-first = Y cyntaf: { $time }, { $season }
clock-second = Yr ail: { $time }, { $season }
clock-summer = amser haf
clock-winter = amser gaeaf
bank-holiday = Gŵyl banc yw { $day }.
length-hours = { $count ->
    [one] awr
   *[other] { $count } awr
 }
length-minutes = { $count ->
    [one] munud
    [two] { $count } funud
   *[other] { $count } munud
 }
call-lasts = Am ba hyd?
    .hint = Os gadewch ef yn wag, bydd calendrau’n dangos awr.

## Funding

budget-below = minws { $amount }
budget-left = Ar ôl yn “{ $budget }”: { $left }.
budget-choice = { $budget } ({ $left } ar ôl)
open-budget = O ba gyllideb?
open-budget-none = Dim un o’r rhain
open-project = Os yw’n brosiect: sut bydd yn cael ei werthuso, a phwy sy’n gofalu am ei arian?
card-budget = Telir o “{ $budget }”. Ar ôl yno cyn hyn: { $left }.
card-budget-over = Telir o “{ $budget }”. Ar ôl yno cyn hyn: { $left }. Mae hyn { $over } yn fwy.
card-project = Ar gyfer y prosiect hwn: { $project }
result-budget = Ar ôl yn “{ $budget }” wedi hyn: { $left }.
money-declined = Mae’r llofnodwr wedi gwrthod llofnodi.
committed-known = Wedi’i ymrwymo eisoes: { $amount }.
committed-unknown = Nid yw’r swm a ymrwymwyd eisoes wedi’i gofnodi.

## Opening form

title-name-alternate = Enwi { $alternate }
title-proxy-for-a-time = Rhoi procsi
submit-name-alternate = Gofyn
submit-proxy-for-a-time = Gofyn
title-invite = Gwahodd gwestai
submit-invite = Gwahodd
title-move-meeting = Symud y cyfarfod
submit-move-meeting = Symud
title-share-view = Rhannu fy marn
submit-share-view = Anfon
title-copy-minutes = Anfon ymlaen
submit-copy-minutes = Rwyf wedi’u hanfon
title-confidential = Cyfrinachol
submit-confidential = Cadw
open-confidential = Os yw’n gyfrinachol: pam?
    .hint = Dim ond yr aelodau sy’n ei ddarllen yn gyfan wedyn. Mae pawb yn darllen y rheswm hwn.
title-amend = Newid y geiriad
submit-amend = Dechrau eto
amend-intro = Bydd y cyfnod yn dechrau eto, a bydd pawb yn pleidleisio ar y geiriad newydd{ $cited }. Bydd y buddiannau a ddatganwyd a’r dyfarniadau’n aros.
title-veto = Rhoi feto
submit-veto = Rhoi feto
submit-erase = Dileu am byth
title-guidance = Canllawiau
submit-guidance = Cofnodi
title-budget = Cyllideb
submit-budget = Cofnodi
title-budget-change = Mwy neu lai
submit-budget-change = Cofnodi
open-falls-under = Pa linell o’r cynllun, neu ba gyfarwyddyd, sy’n cynnwys yr arian hwn?
    .hint = Fel mae wedi’i ysgrifennu yno, gyda’i rif.
title-concern = Eich pryder
title-against = Pleidlais yn erbyn
title-block = Rhwystro
title-position = Safbwynt ysgrifenedig
title-views = Rhannu eich barn
title-record = Cofnodi pleidlais
title-object = Gwrthwynebu pleidlais
title-confirm-result = Cadarnhau’r bleidlais
title-urgent = Penderfynu ar frys
title-again = Ailagor y mater
title-nobody-to-record = Cofnodi pleidlais
submit-concern = Anfon
submit-against = Pleidleisio
submit-block = Rhwystro
submit-position = Anfon
submit-views = Rhannu
submit-record = Cofnodi
submit-object = Gwrthwynebu
submit-confirm-result = Cadarnhau
submit-urgent = Penderfynu nawr
title-money-plan = Ddim yn y cynllun
submit-money-plan = Cadarnhau
title-money-back = Dim gwariant
submit-money-back = Cadarnhau
title-money = Mae’n gwario arian
submit-money = Cadarnhau
urgent-intro = Rydych yn penderfynu hyn ar eich pen eich hun, ar ran y grŵp cyfan{ $cited }. Nid oes pleidlais. Bydd pob aelod yn cael gwybod cyn gynted ag y byddwch yn anfon y ffurflen hon.
urgent-text-hint = Union eiriau’r penderfyniad. Ni allwch eu newid wedyn.
urgent-reason = Pam na all hyn aros?
    .hint = Dywedwch pam nad oes amser am gyfarfod, nac am bleidlais rhwng cyfarfodydd. Bydd pob aelod yn darllen hyn.
title-propose = Cynnig penderfyniad
submit-propose = Cynnig
title-proposal-decline = Gwrthod y cynnig
submit-proposal-decline = Gwrthod
title-not-so = Nid yw’n gywir
submit-not-so = Anfon
title-report = At y corff uwch
submit-report = Anfon
submit-parent = Cadw
title-mistake = Cywiro camgymeriad
submit-mistake = Cadw
submit-duty-done = Cadw
submit-earlier = Ei gymryd i mewn
submit-conflict = Datgan
submit-alternate = Gofyn
submit-proxy = Gofyn
submit-decline = Gwrthod llofnodi
submit-ratify-ratified = Cofnodi: cadarnhawyd
submit-ratify-refused = Cofnodi: heb gadarnhau
submit-withdraw = Tynnu’n ôl
submit-opening = Agor
title-conflict = Datgan buddiant
title-alternate = Anfon { $alternate }
title-proxy = Rhoi procsi
title-decline = Gwrthod llofnodi
title-ratify-ratified = Cadarnhawyd
title-ratify-refused = Heb ei gadarnhau
title-withdraw = Tynnu’n ôl
title-opening = Agor penderfyniad
title-receipt = Cofnodwyd
title-refusal = Heb ei gofnodi
title-not-found = Heb ei ganfod
title-nothing-to-open = Agor penderfyniad
open-body = Pa gorff sy’n penderfynu?
open-text = Beth sydd i’w benderfynu?
    .hint = Yr union eiriau y bydd pobl yn pleidleisio arnynt. Ni allwch eu newid ar ôl agor y bleidlais.
open-class = Pa fath o benderfyniad yw hwn?
    .hint = Os gallai gostio arian, dewiswch fath ariannol.
open-class-clause = Dywed y cylch gorchwyl: “{ $said }” (cymal { $clause })
open-amount = Swm mewn punnoedd
    .hint = Er enghraifft: 12,500 neu £1,234.50. Gadewch yn wag os nad yw’n gwario arian.
    .needed = Er enghraifft: 12,500 neu £1,234.50.
open-plan_line = Pa linell o’r cynllun y cytunwyd arno yw hon?
    .hint = Fel y mae yn y cynllun, gyda’i rhif.
open-reason = Pam na all hyn aros am gyfarfod?
    .hint = Bydd yr aelodau’n gweld hyn.
open-date = Y diwrnod olaf ar gyfer pleidleisiau
open-time = Amser ar y diwrnod hwnnw
    .hint = Bydd y bleidlais yn cau bryd hynny. Amser lleol.
open-earliest = Y cynharaf y gallwch ei ddewis nawr: { $moment }{ $cited }.
title-interest = Datgan buddiant
title-interest-change = Newid datganiad
title-interest-end = Buddiant wedi dod i ben
title-confirm = Cadarnhau am y flwyddyn
submit-interest = Datgan
submit-interest-change = Cofnodi’r newid
submit-interest-end = Cofnodi
submit-confirm = Cofnodi fy atebion
title-change-ruling = Newid y dyfarniad
submit-change-ruling = Newid y dyfarniad
title-item-conflict = Datgan ar eitem
submit-item-conflict = Datgan
title-item-none = Datgan ar eitem
title-copy-by-mail = Anfon ymlaen
submit-copy-by-mail = Cadarnhau
submit-letterhead = Cadw
title-answer-correction = Ateb cywiriad
submit-answer-correction = Anfon
title-committed = Ymrwymwyd eisoes
submit-committed = Cofnodi’r swm
title-notes = Nodiadau’r cofnodion
submit-notes = Cadw
title-call = Galw cyfarfod
title-stand-down = Canslo’r cyfarfod
title-item = Ychwanegu eitem
title-attendance = Pwy sydd yma
title-acting = Yn lle aelod
title-preside = Pwy sy’n cadeirio
title-put = Cynnig penderfyniad
title-settle = Gorffen yr eitem hon
title-close-vote = Cau’r bleidlais
title-action = Nodi cam gweithredu
title-closing = Cau’r cyfarfod
title-correct = Gofyn am gywiriad
submit-call = Galw’r cyfarfod
submit-stand-down = Peidio â’i gynnal
submit-item = Ychwanegu
submit-attendance = Cadw
submit-acting = Cadw
submit-preside = Cadw
submit-put = Rhoi i’r cyfarfod
submit-settle = Cadw
submit-close-vote = Gofynnwyd: cau
submit-action = Cadw
submit-closing = Cau’r cyfarfod
submit-correct = Anfon
item-papers-field = Papurau
    .hint = Dolenni, un ar bob llinell.
title-paper = Ychwanegu papur
submit-paper = Ychwanegu
title-file = Cael ffeil
submit-file = Anfon ataf
submit-appoint = Cofnodi
submit-contact = Cofnodi
title-matter = Risg, neu angen sylw
submit-matter = Ychwanegu
title-matter-close = Cau’r mater hwn
submit-matter-close = Cau
title-group = Is-grŵp
submit-group = Cadw
title-abstain = Gofyn am ymatal
submit-abstain = Gofyn
title-petition-ask = Gofyn am gyfarfod
submit-petition-ask = Gofyn

## Same matter

same-matter-earlier = Busnes cynharach:
same-matter-decision = { $title } ({ $ref })
same-matter-item = { $title } (agenda { $date })
same-matter-question = Ai’r un mater yw hwn?
same-matter-yes = Ie, yr un mater ydyw
    .gloss = Mae ei fuddiannau a’i ddyfarniadau yn gymwys.
same-matter-no = Nage, mater gwahanol ydyw
    .gloss = Cofnodir eich ateb a’i ddangos i’r sawl sy’n dyfarnu.
same-matter-reviewed-same = Mae { $who } yn dweud mai’r un mater ydyw.
same-matter-reviewed-different = Cadarnhaodd { $who } mai mater gwahanol ydyw.
same-matter-denied = Mae { $who } yn dweud bod hwn yn fater gwahanol i un y mae ganddynt wrthdaro ynddo: { $earlier }.
same-matter-conflict = Mae gan { $who } wrthdaro mewn mater tebyg: { $earlier }.

## Petitions

duty-people-more = { $count } arall
petition-meeting = Mae { $who } yn gofyn am gyfarfod ynghylch “{ $title }”{ $cited }.
petition-so-far = { $needed ->
    [0] Yr aelodau sy’n gofyn amdano: { $people }.
   *[other] Yr aelodau sy’n gofyn amdano: { $count }. Angen: { $needed }. Hyd yma: { $people }.
 }
petition-stop = Mae { $who } yn gofyn am atal y bleidlais ar “{ $title }”{ $cited }.
petition-stopped = Mae’r bleidlais wedi’i hatal, ac nid oes yr un bleidlais arni yn cyfrif.
petition-to-meeting = Bydd yn mynd i’r cyfarfod hwn yn lle hynny: { $moment }.
petition-no-meeting = Bydd yn mynd i gyfarfod yn lle hynny, ond nid oes un wedi’i alw eto. Rhowch ef ar yr agenda nesaf.
petition-vote = Mae { $who } yn cynnig penderfyniad: “{ $title }”{ $cited }.
petition-vote-so-far = { $needed ->
    [0] Bydd y bleidlais yn agor pan fydd digon o aelodau yn cefnogi’r cynnig. Hyd yma: { $people }.
   *[other] Bydd y bleidlais yn agor pan fydd digon o aelodau yn cefnogi’r cynnig. Angen: { $needed }. Hyd yma: { $people }.
 }
petition-vote-opened = Mae digon o aelodau yn cefnogi’r cynnig: { $people }. Mae’r bleidlais ar agor: { $ref }.
petition-vote-not-opened = Mae digon o aelodau yn cefnogi’r cynnig: { $people }. Nid oedd modd ei agor fel yr oedd, am fod rhywbeth wedi newid ers hynny. Agorwch ef eto, { $who }.
petition-enough = Mae digon o aelodau yn gofyn amdano: { $people }.
petition-meeting-until = Os na fydd neb wedi’i alw cyn diwedd { $day }, gall y rhai a ofynnodd ei alw eu hunain.
petition-meeting-by = Rhaid ei alw cyn diwedd { $day }.
petition-meeting-called = Mae’r cyfarfod wedi’i alw: { $moment }.
petition-please-call = Galwch y cyfarfod hwn.
button-petition-join = Gofyn hefyd
button-petition-second = Eilio
button-petition-call = Galw’r cyfarfod hwn
petition-ask-intro = { $needed ->
    [0] Os bydd digon o aelodau yn gofyn am gyfarfod, rhaid galw un{ $cited }.
   *[other] Rhaid galw cyfarfod os bydd digon o aelodau yn gofyn amdano{ $cited }. Angen, gan eich cynnwys chi: { $needed }.
 } Gall y lleill ymuno â chi drwy dapio unwaith.
petition-ask-days = { $days ->
    [0] Yna gallwch ei alw eich hunain ar unwaith.
    [one] Os na fydd wedi’i alw o fewn diwrnod, gallwch ei alw eich hunain.
    [two] Os na fydd wedi’i alw o fewn { $days } ddiwrnod, gallwch ei alw eich hunain.
   *[other] Os na fydd wedi’i alw o fewn { $days } diwrnod, gallwch ei alw eich hunain.
 }
petition-ask-title = Beth ddylai’r cyfarfod ei drafod?

## Proposals

propose-intro = { $why } Gallwch gynnig un yma. Mae’n mynd ar unwaith at y rhai sy’n gallu ei agor, a byddwch yn cael gwybod beth yw eu hateb.
proposal-made = Mae { $who } yn cynnig penderfyniad y tu allan i gyfarfod: “{ $title }”. Corff: { $body }.{ $amount } A wnewch chi ei agor?
proposal-amount = { " " }Swm: { $amount }.
proposal-taken-up = Mae { $by } wedi’i agor fel { $ref }.
proposal-declined = Mae { $by } wedi’i wrthod: { $reason }
button-proposal-take = Ei agor fel penderfyniad
button-proposal-decline = Gwrthod
proposal-reason = Pam nad ydych yn ei agor?
    .hint = Bydd y person a’i cynigiodd yn darllen hyn.
open-title = Teitl
    .hint = Ychydig eiriau y bydd pobl yn ei adnabod wrthynt. Peidiwch ag enwi person ynddo.

## Urgent

urgent-proposed = Mae { $who } am benderfynu ar frys: { $decision }
urgent-fallen = Heb ei benderfynu: { $decision }. Roedd { $who } am benderfynu hyn ar frys
urgent-why = Pam na allai aros: { $reason }
urgent-no-vote = Nid oes angen pleidlais ar benderfyniad brys{ $cited }.
urgent-while = Mae’r aelodau’n dal i bleidleisio ar yr un mater: { $ref }.
urgent-before = Roedd penderfyniad ar yr un mater o’r blaen, { $ref }: { $result }.
