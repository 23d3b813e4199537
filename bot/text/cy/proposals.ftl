### Starting a decision: the chooser, the vote form, chair's action, and members' proposals and requests.

## The "New decision" chooser

new-vote = Pleidlais rhwng cyfarfodydd
    .how = Mae’r aelodau’n pleidleisio yn Slack.
    .ratified = Bydd y cyfarfod nesaf yn cadarnhau’r penderfyniad.
    .proposed = Bydd { Y($chair) } yn penderfynu a ddylid dechrau’r bleidlais.
    .how-away = Mae’r aelodau’n pleidleisio ar-lein.
new-urgent = Pleidlais frys
    .period = Gall gau ar ôl { $period }, y cyfnod byrraf a ganiateir.
    .from = Y cynharaf y gall gau: { $moment }.
    .ratified = Mae angen ei chadarnhau hefyd.
button-urgent-vote = Newid i bleidlais frys
new-action-signed = Mae angen llofnodwr ar gyfer gwariant.
new-meeting = { $count ->
       *[other] Rhybudd sydd ei angen: { $period }.
     }
    .no-notice = Dim isafswm rhybudd.
    .earliest = Dyddiad cynharaf: { $day }.
    .callers = Gall { $who } alw un.
    .vacant = Mae’r rolau a all alw un yn wag.
button-set-date = Pennu dyddiad
new-period-calendar = { $count ->
    [two] { $count } ddiwrnod
   *[other] { $count } diwrnod
 }
new-period-clear = { $count ->
    [two] { $count } ddiwrnod
   *[other] { $count } diwrnod
 } clir
new-period-clear-working = { $count ->
    [two] { $count } ddiwrnod
   *[other] { $count } diwrnod
 } gwaith clir
new-period-working = { $count ->
    [two] { $count } ddiwrnod
   *[other] { $count } diwrnod
 } gwaith
new-chair-away = Mae { Y(CAP($chair)) } yn absennol
new-wait = Os gall aros, ewch ag ef i’r cyfarfod { MEDDAL($day) }.
    .button = Ychwanegu eitem
    .accessible = Ychwanegu eitem at yr agenda
new-meetings-only = Dim ond mewn cyfarfodydd y mae eich cylch gorchwyl yn caniatáu penderfyniadau.
    .default = Yn ddiofyn, dim ond mewn cyfarfodydd y gwneir penderfyniadau. Nid oes cymal yn darparu ar gyfer eraill.
new-no-votes = Nid yw eich cylch gorchwyl yn caniatáu pleidleisiau rhwng cyfarfodydd.
title-nothing-to-open = Penderfyniad newydd

## The vote form

title-opening = Dechrau pleidlais
submit-opening = Dechrau pleidlais
title-again = Pleidlais newydd
title-mistake = Cywiro camgymeriad
submit-mistake = Cadw
title-amend = Diwygio’r cynnig
submit-amend = Ailddechrau
amend-intro = Bydd y bleidlais yn ailddechrau ar y cynnig diwygiedig. Bydd buddiannau a dyfarniadau’n dal yn berthnasol.
open-body = Pwyllgor
open-title = Teitl
    .hint = Cadwch ef yn fyr, a pheidiwch ag enwi neb.
open-proposal = Cynnig
    .hint = Bydd yr aelodau’n pleidleisio ar yr union destun hwn.
open-amount = Cost mewn { $currency }
    .hint = Cynhwyswch unrhyw { $currency_code ->
        [GBP] TAW
       *[other] dreth
    } na allwch ei hadennill. Gadewch yn wag dim ond os nad oes gwariant.
    .needed = Er enghraifft, 12,500 neu 1,234.50. Cynhwyswch unrhyw { $currency_code ->
        [GBP] TAW
       *[other] dreth
    } na allwch ei hadennill.
open-class = Math o benderfyniad
    .special = Os oes ganddo ei fath ei hun, dewiswch hwnnw, hyd yn oed os oes cost.
    .hint = Os gallai gostio arian, dewiswch fath ar gyfer gwariant.
    .by-cost = Os gadewch hwn yn wag, y gost fydd yn pennu’r math.
open-class-clause = Mae eich cylch gorchwyl yn dweud: “{ $said }”
open-plan_line = Llinell yn y cynllun y cytunwyd arno
    .hint = Copïwch hi o’r cynllun, gyda’i rhif.
open-reason = Pam na all hyn aros am gyfarfod?
    .hint = Gall yr aelodau ddarllen hyn.
open-date = Dyddiad cau
open-earliest = Y cynharaf: { $moment }
    .with-time = Bydd y bleidlais yn cau am { $time }. Y cynharaf: { $moment }
open-time = Amser cau
open-papers = Dolenni i bapurau
    .hint = Un ar bob llinell.
open-more = Rhagor o ddewisiadau
    .accessible = Rhagor o ddewisiadau, fel ei gadw’n gyfrinachol
open-confidential = Rheswm dros gyfrinachedd
    .hint = Os rhowch reswm, dim ond yr aelodau fydd yn gweld y manylion. Gall pawb weld y rheswm.
open-falls-under = Y llinell yn y cynllun neu’r cyfarwyddyd ar gyfer y gwariant
decision-opened-done = Mae’r bleidlais wedi dechrau. Bydd yn ymddangos yn sianel y pwyllgor.
    .away = Mae’r bleidlais wedi dechrau. Mae’r aelodau’n cael gwybod.
petition-vote-done = Mae’r cynnig wedi’i bostio. Bydd y bleidlais yn dechrau pan fydd digon o aelodau’n ei gefnogi.
corrected-done = Wedi’i gywiro. Mae { $ref } yn disodli { $was }.
decision-withdrawn-done = Mae’r cynnig wedi’i dynnu’n ôl. Mae eich rheswm yn y sianel.
    .away = Mae’r cynnig wedi’i dynnu’n ôl. Gall y pwyllgor weld eich rheswm.
disclosed-done = Nid yw hyn yn gyfrinachol mwyach. Gall pawb yn y sianel ei ddarllen.
    .away = Nid yw hyn yn gyfrinachol mwyach. Gall pawb sy’n dilyn y pwyllgor ei ddarllen.

## Chair's action

title-urgent = Penderfyniad brys
submit-urgent = Gweithredu
urgent-intro = Rydych yn penderfynu nawr a bydd yr aelodau’n cael gwybod.
    .special = Mae angen pleidlais ar y rhain yn lle hynny: { $types }
urgent-text = Penderfyniad
urgent-reason = Pam na all hyn aros am gyfarfod neu bleidlais?
    .hint = Gall yr aelodau ddarllen hyn.
urgent-decided-done = Mae’r penderfyniad wedi’i gofnodi. Mae’r aelodau wedi cael gwybod, gyda’ch rheswm.
urgent-proposed = ⏳ Mae’r cadeirydd yn bwriadu gweithredu
urgent-fallen = ❌ Nid yw penderfyniad brys y cadeirydd wedi dod i rym
urgent-by = Penderfynwr: { $who }
urgent-why = Pam na allai aros:
urgent-while = Ar y pryd, roedd yr aelodau’n dal i bleidleisio ar yr un busnes ({ $ref }).
urgent-before = Canlyniad cynharach ar yr un busnes: { $result } ({ $ref }).

## Earlier business

same-matter-earlier = Busnes cynharach:
same-matter-decision = { $title } ({ $ref })
same-matter-item = { $title } (agenda { $date })
same-matter-question = Ai’r un mater yw hwn?
same-matter-yes = Yr un mater ydyw
    .gloss = Mae ei fuddiannau a’i ddyfarniadau’n berthnasol.
    .due-back = Mae’n parhau â’r busnes anorffenedig hwnnw, gydag unrhyw ddyfarniadau.
same-matter-no = Mater gwahanol ydyw
    .gloss = Bydd eich ateb ar gofnod i’r sawl sy’n dyfarnu.
same-matter-held-done = Nid yw hyn wedi’i benderfynu eto. Bydd { $who } yn cadarnhau yn gyntaf a yw’n fater gwahanol i unrhyw un y mae gennych fuddiant ynddo. Cewch neges gyda’r ateb.
same-matter-reviewed-same = Mae { $who } yn dweud mai’r un mater ydyw.
same-matter-withdrawn = Nid oes angen ateb y cwestiwn hwn, gan fod y cofnod wedi’i ddileu.
same-matter-reviewed-different = Mae { $who } wedi cadarnhau mai mater gwahanol ydyw.
same-matter-denied = Mae { $who } yn dweud bod hwn yn wahanol i fater lle mae gwrthdaro buddiannau: { $earlier }.
same-matter-conflict = Mae { $who } â gwrthdaro buddiannau mewn mater cynharach: { $earlier }.

## Budgets

open-budget-none = Dim un o’r rhain
budget-choice = { $budget } ({ $sign ->
    [over] { $over } dros y gyllideb
   *[left] { $left } ar ôl
})
budget-left = { $budget }: { $left } ar ôl.
budget-overspent = { $budget }: { $over } dros y gyllideb.
budget-below = minws { $amount }
open-project = Sut bydd y prosiect yn cael ei werthuso, a phwy sy’n rheoli ei arian?
card-budget = Cyllideb: { $budget }. Yn weddill cyn hyn: { $left }.
card-budget-over = Cyllideb: { $budget }. Yn weddill cyn hyn: { $left }. Mae hyn { $over } dros y gyllideb.
card-budget-overspent = Cyllideb: { $budget }, a oedd wedi’i gorwario eisoes. Gyda hyn, mae { $over } dros y gyllideb.
card-project = Gwerthuso a rheoli’r prosiect: { $project }
result-budget = { $budget }: { $left } ar ôl wedi hyn.
result-budget-over = { $budget }: { $over } dros y gyllideb wedi hyn.
money-declined = Mae’r llofnodwr wedi gwrthod llofnodi.
committed-replaced = Disodlodd hwn { $ref }, a oedd yn awdurdodi mwy.
committed-known = Wedi’i ymrwymo eisoes: { $amount }.
committed-unknown = Nid yw’r swm a ymrwymwyd eisoes wedi’i gofnodi.

## Dates and times in forms

clock-which = Mae’r clociau’n mynd yn ôl y noson honno. Pa amser sydd gennych mewn golwg?
clock-first = Y cyntaf: { $time }, { $season }
clock-second = Yr ail: { $time }, { $season }
clock-summer = amser haf
clock-winter = amser gaeaf
bank-holiday = Mae { $day } yn ŵyl gyhoeddus.
length-hours = { $count ->
    [one] awr
   *[other] { $count } awr
 }
length-minutes = { $count ->
    [one] munud
    [two] { $count } funud
   *[other] { $count } munud
 }
call-lasts = Hyd
    .hint = Os gadewch hwn yn wag, bydd calendrau’n dangos awr.

## A member's proposal

title-propose = Cynnig pleidlais
submit-propose = Cynnig
title-propose-urgent = Cynnig pleidlais frys
submit-propose-urgent = { submit-propose }
proposed-done = Mae’r cynnig wedi’i anfon. Cewch neges gyda’r ateb.
proposal-sent = Mae { $who } wedi cael eich cynnig. Cewch neges gyda’r ateb.
proposal-waits = Mae { $who } i ffwrdd, ac ni all neb arall ddechrau’r bleidlais hon. Mae eich cynnig wedi’i anfon, ond gall fod oedi cyn yr ateb.
proposal-waits-for-all = Mae pawb a all ddechrau’r bleidlais hon i ffwrdd: { $who }. Mae eich cynnig wedi’i anfon, ond gall fod oedi cyn yr ateb.
proposal-made = A wnewch chi ddechrau’r bleidlais hon?
    .footer = { $body } · Cynigydd: { $who }
    .urgent = A wnewch chi ddechrau’r bleidlais frys hon?
proposal-amount = Cost: { $amount }
proposal-taken-up = Mae { $by } wedi dechrau’r bleidlais ({ $ref }).
proposal-declined = Mae { $by } wedi gwrthod dechrau pleidlais: { $reason }
    .no-reason = Mae { $by } wedi gwrthod dechrau pleidlais.
title-proposal-decline = Gwrthod y cynnig
submit-proposal-decline = Gwrthod
proposal-reason = Rheswm
    .hint = Bydd y cynigydd yn gweld hyn.
proposal-declined-done = Mae’r cynnig wedi’i wrthod. Mae’r cynigydd wedi cael gwybod pam.
proposal-over = Mae’r cynnig hwn wedi cael ateb eisoes, neu ni allwch ddechrau pleidleisiau mwyach.

## Requests that need other members' support

title-petition-ask = Gofyn am gyfarfod
submit-petition-ask = Gofyn
petition-ask-intro = { $needed ->
    [0] Rhaid galw cyfarfod os bydd digon o aelodau’n gofyn.
   *[other] Rhaid galw cyfarfod os bydd { $needed } aelod, gan eich cynnwys chi, yn gofyn.
 }
petition-ask-title = Beth fydd y cyfarfod yn ei drafod?
    .to-chair = Bydd { Y($chair) } yn cael hwn, ac yn penderfynu a ddylid ei alw.
    .to-callers = Bydd { $who } yn penderfynu a ddylid ei alw.
button-ask-callers = Gofyn iddynt
meeting-request = { $kind ->
        [extraordinary] A wnewch chi alw cyfarfod arbennig?
        [additional] A wnewch chi alw cyfarfod ychwanegol?
       *[other] A wnewch chi alw cyfarfod?
     }
    .by = Mae { $who } wedi gofyn am un:
    .vacant = Ni all neb alw cyfarfod
    .waits = Bydd y cais yn aros nes i’r rôl gael ei llenwi, oni bai eich bod yn ei wrthod.
    .called = Mae { $who } wedi galw’r cyfarfod: { $moment }.
    .declined = Mae { $who } wedi gwrthod galw cyfarfod.
    .moved = Nid oes angen i chi ateb y cais hwn am gyfarfod mwyach.
title-request-decline = Gwrthod y cais
submit-request-decline = Gwrthod
request-decline-reason = Rheswm
    .hint = Bydd yr aelod a ofynnodd yn gweld hyn, ac unrhyw un arall a all alw’r cyfarfod.
request-declined-done = Mae’r cais wedi’i wrthod. Mae’r aelod wedi cael gwybod.
meeting-requested-done = Mae eich cais am gyfarfod wedi’i anfon.
petition-ask-days = { $days ->
    [0] Pan fydd digon o aelodau’n cefnogi, gallwch alw’r cyfarfod eich hunain.
    [one] Os na fydd wedi’i alw o fewn diwrnod, gallwch ei alw eich hunain.
    [two] Os na fydd wedi’i alw o fewn { $days } ddiwrnod, gallwch ei alw eich hunain.
   *[other] Os na fydd wedi’i alw o fewn { $days } diwrnod, gallwch ei alw eich hunain.
 }
petition-meeting = Mae { $who } wedi gofyn am gyfarfod:
petition-stop = Mae { $who } wedi gofyn am atal y bleidlais hon:
petition-vote = Mae { $who } wedi cynnig pleidlais:
petition-so-far = { $needed ->
    [0] Mae angen mwy o gefnogaeth.
   *[other] Aelodau hyd yma: { $count }. Angen: { $needed }.
 }
petition-enough = Mae digon o aelodau’n cefnogi hyn.
petition-supporters = Yn cefnogi: { $people }.
button-petition-join = Cefnogi’r cais
button-petition-second = Eilio’r cynnig
petition-stopped = Mae’r bleidlais wedi’i hatal, ac nid oes yr un bleidlais yn cyfrif.
petition-to-meeting = Bydd y cynnig yn mynd i’r cyfarfod hwn: { $moment }.
petition-no-meeting = Nid oes cyfarfod wedi’i alw eto. Ychwanegwch y cynnig at yr agenda nesaf.
petition-vote-opened = Mae’r bleidlais wedi dechrau ({ $ref }).
petition-vote-not-opened = Nid yw’r bleidlais wedi dechrau, am fod rhywbeth wedi newid. Gall { $who } ei chynnig eto.
petition-meeting-by = Rhaid galw’r cyfarfod erbyn { $day }.
petition-meeting-until = Os na fydd wedi’i alw erbyn { $day }, gall yr aelodau hyn ei alw.
petition-meeting-called = Mae’r cyfarfod wedi’i alw: { $moment }.
petition-asked-done = Mae’r cais yn y sianel, lle gall aelodau eraill ei gefnogi.
    .away = Mae’r cais wedi mynd at y pwyllgor. Gall aelodau eraill ei gefnogi.
petition-stop-done = Mae’r cais yn y sianel. Bydd y bleidlais yn cael ei hatal os bydd digon o aelodau’n ei gefnogi.
    .away = Mae’r cais wedi mynd at y pwyllgor. Bydd y bleidlais yn cael ei hatal os bydd digon o aelodau’n ei gefnogi.
petition-joined = Mae eich cefnogaeth wedi’i chofnodi.
petition-over = Mae’r cais hwn wedi cael sylw eisoes.

## Titles and submit buttons of other forms

title-receipt = Wedi’i gofnodi
title-refusal = Heb ei gofnodi
title-not-found = Heb ei ganfod
title-concern = Codi pryder
submit-concern = Anfon
title-against = Pleidlais yn erbyn
submit-against = Pleidleisio
title-block = Rhwystro
submit-block = Rhwystro
title-position = Safbwynt ysgrifenedig
submit-position = Anfon
title-record = Cofnodi pleidlais
submit-record = Cofnodi pleidlais
title-object = Mae hyn yn anghywir
title-not-so = Mae hyn yn anghywir
submit-not-so = Anfon
title-confirm-result = Cadarnhau’r canlyniad
submit-confirm-result = Cadarnhau
title-money = Nodi gwariant
submit-money = Cadarnhau
title-money-plan = Ddim yn y cynllun
submit-money-plan = Cadarnhau
title-money-back = Dim gwariant
submit-money-back = Cadarnhau
title-veto = Rhoi feto
submit-veto = Rhoi feto
title-decline = Gwrthod llofnodi
submit-decline = Gwrthod llofnodi
title-ratify-ratified = Cadarnhawyd
title-ratify-refused = Heb ei gadarnhau
title-withdraw = Tynnu’r cynnig yn ôl
submit-withdraw = Tynnu’n ôl
title-committed = Ymrwymwyd eisoes
submit-committed = Cofnodi’r swm
title-abstain = Gofyn am ymatal
submit-abstain = Anfon cais
title-confidential = Cyfrinachol
title-call = Galw cyfarfod
submit-call = Galw’r cyfarfod
title-move-meeting = Dyddiad neu leoliad
title-stand-down = Canslo’r cyfarfod
submit-stand-down = Canslo’r cyfarfod
title-invite = Gwahodd gwestai
submit-invite = Gwahodd
title-item = Ychwanegu eitem
submit-item = Ychwanegu eitem
title-paper = Ychwanegu papur
submit-paper = Ychwanegu papur
title-attendance = Presenoldeb
title-acting = Yn lle aelod
title-preside = Trosglwyddo’r gadair
submit-put = Rhoi’r cynnig
title-settle = Gorffen yr eitem hon
title-notes = Nodiadau’r cyfarfod
title-close-vote = Cau’r bleidlais
submit-close-vote = Cau beth bynnag
title-action = Ychwanegu cam gweithredu
title-closing = Cau’r cyfarfod
submit-closing = Cau’r cyfarfod
title-correct = Gofyn am gywiriad
submit-correct = Anfon
title-answer-correction = Ateb cywiriad
submit-answer-correction = Anfon
title-copy-minutes = Anfon y cofnodion
submit-copy-minutes = Wedi’u hanfon
title-copy-by-mail = Anfon y cofnodion
submit-copy-by-mail = Cadarnhau
title-file = Lawrlwytho
submit-file = Lawrlwytho
title-matter = Nodi risg neu fater
submit-matter = Ychwanegu
title-matter-close = Cau risg neu fater
submit-matter-close = Nodi ei fod ar gau
title-report = Anfon adroddiad
submit-report = Anfon
title-group = Is-grŵp
title-guidance = Canllawiau
title-budget = Ychwanegu cyllideb
title-budget-change = Newid cyllideb
submit-earlier = Mewnforio
submit-erase = Dileu am byth
