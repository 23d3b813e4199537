### Open votes: the card, requests, receipts and Details.

## The card

card-answer-by-text = Ymatebwch erbyn { $moment }
card-urgent-vote = Brys: pleidleisiwch erbyn { $moment }
card-urgent-consent = Brys: ymatebwch erbyn { $moment }
card-urgent-call-vote = Brys: gall unrhyw aelod alw pleidlais cyn { $moment }
card-urgent-closes = Brys: yn cau { MEDDAL($moment) }
card-being-recorded = Mae pleidleisiau’r cyfarfod yn cael eu cofnodi
card-respond-now = Ymatebwch nawr
card-members-present = Ar agor i’r aelodau sy’n bresennol
card-call-vote-by = Gall unrhyw aelod alw pleidlais cyn { $moment }
discussion-until = Pleidleisio’n agor: { $moment }
card-cut = … Testun llawn yn Manylion
card-confidential-title = Pleidlais gyfrinachol
card-now-confidential = Tynnwyd y neges hon pan wnaed ei phwnc yn gyfrinachol.
card-confidential = Cyfrinachol: { $reason }. I’r aelodau yn unig.
card-withheld = Cyfrinachol: { $reason }. Mae’r aelodau wedi cael y manylion yn breifat.
card-voted = { $unit ->
    [organisation] Mae { $voted } o { $all } { $all ->
        [2] bartner
       *[other] sefydliad
     } wedi pleidleisio
   *[other] Mae { $voted } o { $all } wedi pleidleisio
 }
card-voted-all = { $all ->
    [2] Mae’r ddau wedi pleidleisio
   *[other] Mae pob un o’r { $all } wedi pleidleisio
 }
card-answered = { $unit ->
    [organisation] Mae { $voted } o { $all } { $all ->
        [2] bartner
       *[other] sefydliad
     } wedi ymateb
   *[other] Mae { $voted } o { $all } wedi ymateb
 }
card-answered-all = { $all ->
    [2] Mae’r ddau wedi ymateb
   *[other] Mae pob un o’r { $all } wedi ymateb
 }
must-number = Angen { $needed } o blaid
must-all = { $base ->
    [2] { $unit ->
        [organisation] Angen y ddau bartner o blaid
       *[other] Angen y ddau o blaid
     }
   *[other] Angen pob un o’r { $base } o blaid
 }
must-weight = Angen { $needed } o { $base } o bleidleisiau wedi’u pwysoli o blaid
must-share = Angen o blaid: { $share }
it-takes = Angen i’w dderbyn: { $share }
card-can-change = Mae modd newid pleidlais nes i’r bleidlais gau
card-result-at-close = Daw’r canlyniad pan fydd y bleidlais yn cau
card-unless-agreed = Bydd pleidlais oni bai bod pawb yn cytuno
card-unless-blocked = Bydd pleidlais os bydd rhywun yn ei rwystro
card-raised-concern = Pryderon a godwyd: { $count }
card-raised-block = Mae { $count } aelod yn ei rwystro
card-votes-outstanding = Heb bleidleisio eto: { $seats }
card-proxies-outstanding = Heb bleidleisio eto drwy brocsi: { $seats }
card-quorum-office = { $stage ->
    [meeting] Dim cworwm nes bydd { $who } yn bresennol
    [consensus] Dim cworwm nes bydd { $who } wedi ymateb
   *[vote] Dim cworwm nes bydd { $who } wedi pleidleisio
 }
card-quorum-deputy = Dim cworwm nes bydd { $alternate } yn cymryd rhan ar ran { $who }
card-quorum-barred = Dim cworwm: mae angen { $who }, sydd ddim yn cael pleidleisio
card-quorum-count = Dim cworwm nes bydd { $count } arall { $stage ->
    [meeting] yn bresennol
    [consensus] wedi ymateb
   *[vote] wedi pleidleisio
 }
card-quorum-votes = Mae angen i { $count } bleidleisio o blaid neu yn erbyn i gael cworwm
card-quorum-votes-short = Dim cworwm nes bydd { $count } arall wedi pleidleisio o blaid neu yn erbyn
card-quorum-other = Dim cworwm eto
card-conflict = { $count ->
    [one] Mae { $who } wedi datgan buddiant. Yn aros am ddyfarniad.
   *[other] Mae { $count } aelod wedi datgan buddiant. Yn aros am ddyfarniadau.
 }
card-recused = { $count ->
    [one] Mae { $who } wedi datgan buddiant ac ni chaiff bleidleisio.
   *[other] Mae { $count } aelod wedi datgan buddiant ac ni chânt bleidleisio.
 }
card-asked-to-abstain = { $count ->
    [one] Mae { $who } wedi cael cais i ymatal ac ni chaiff bleidleisio.
   *[other] Mae { $count } aelod wedi cael cais i ymatal ac ni chânt bleidleisio.
 }
card-recused-sent = { $count ->
    [one] Caiff { $alternate } bleidleisio ar ran { $who }.
   *[other] Caiff { $count } ohonynt anfon { $alternate }.
 }
card-extended-by = Mae { $who } wedi ymestyn y dyddiad cau.
title-extend = Ymestyn dyddiad cau
extend-done = Mae’r bleidlais bellach yn cau: { $moment }. Caiff y rhai sydd heb bleidleisio wybod.
extend-passes-meeting = Mae hynny ar ôl y cyfarfod ar { MEDDAL($date) }, felly cyfarfod diweddarach fydd yn ei gadarnhau.
event-extended = Ymestynnwyd y dyddiad cau gan { $who } ar { MEDDAL($date) }
card-extended = Mae’r bleidlais wedi’i hymestyn am nad oedd cworwm.
card-again = Mae hyn yn ailagor { $ref }: { $title }.
card-again-others = Mae hefyd yn ailagor { $refs }.
card-ends-dispute = Mae’r bleidlais hon yn datrys yr anghydfod ynghylch { $ref }: { $title }.
card-again-in-force = Mae’r penderfyniad hwnnw’n aros mewn grym oni bai bod hwn yn cael ei dderbyn.
card-again-unchanged = Ni newidiodd y bleidlais hon y penderfyniad hwnnw.
card-again-committed = Mae unrhyw gost yma yn cynnwys arian sydd eisoes wedi’i ymrwymo.
card-again-halted = Mae’r penderfyniad hwnnw wedi’i atal am y tro.
card-proposed = Cynigydd: { $who }
    .started = Cynigydd: { $who }. Dechreuodd { $by } y bleidlais
card-proposed-free = Cynigydd: { $who }, sy’n dweud nad oes gwariant
    .started = Cynigydd: { $who }. Dechreuodd { $by } y bleidlais, gan ddweud nad oes gwariant
card-entered = Cofnodwyd gan { $who }
    .proposed = Cynigiwyd gan { $who } a chofnodwyd gan { $by }
card-shown-after-the-close = Mae’r pleidleisiau’n gudd nes i’r bleidlais gau
card-shown-as-cast = Mae’r pleidleisiau i’w gweld wrth eu bwrw
card-shown-never = Pleidlais gudd
card-no-changes = Nid oes modd newid pleidlais
card-consensus-open = Gall pawb weld yr ymatebion
item-papers = Papurau: { $papers }

## Buttons and menu options

spoken-vote = { $choice ->
    [for] Pleidleisio O blaid: { $title }
    [against] Pleidleisio Yn erbyn: { $title }
   *[abstain] Ymatal: { $title }
 }
button-change-vote = Newid pleidlais
button-change-response = Newid ymateb
option-spending = Mae hyn yn cynnwys gwariant
option-spending-plan = Nid yw hyn yn y cynllun
option-lack-authority = Mae angen awdurdod arnaf
button-call-vote = Galw pleidlais
plan-vote-title = Galw pleidlais?
plan-vote-sure = Bydd pob aelod yn cael cais i bleidleisio, gyda dyddiad cau newydd. Bydd y cynnig yn methu os bydd rhy ychydig o blaid. Ni allwch ddadwneud hyn.
button-move-on = Symud i bleidlais
move-on-title = Symud i bleidlais?
move-on-sure = { $decision }. Bydd pob aelod yn cael cais i bleidleisio. Ni allwch ddadwneud hyn.
button-remind-now = Anfon nodyn atgoffa
button-disclose = Gorffen cyfrinachedd
button-authority-given = Cadarnhau awdurdod
button-position = Rhoi safbwynt ysgrifenedig
button-views = Rhannu eich barn
button-money-back = Nodi dim gwariant
button-need-approval = Angen cymeradwyaeth o hyd
button-petition-stop = Gofyn am atal y bleidlais
button-again = Dechrau pleidlais newydd
button-next-agenda = Ychwanegu at yr agenda
button-alternate = Anfon { $alternate }
button-proxy-revoke = Canslo’r procsi

## Requests to vote

request-vote = Mae angen eich pleidlais
warning-too-few = Mae rhy ychydig wedi pleidleisio i hwn gael ei dderbyn
warning-needed = Mae angen { $needed } o blaid.
warning-enough = Mae digon wedi pleidleisio bellach i hwn allu cael ei dderbyn.
warning-closes = Pleidleisio’n cau: { $moment }
warning-no-quorum = Gall y bleidlais hon gau heb gworwm
warning-quorate = Mae cworwm ar gyfer y bleidlais hon bellach.
warning-expired = Nid yw’r rhybudd hwn yn berthnasol mwyach.
request-response = Mae angen eich ymateb
request-discussion = Ar agor i’w drafod
request-plan = Gwariant wedi’i gynllunio
request-place-free = Gallwch bleidleisio nawr, am fod llai o bobl yn dirprwyo.
request-as-deputy = Rydych yn pleidleisio ar ran { $seat }.
request-everyone = Dyma nodyn atgoffa i bawb sydd heb bleidleisio.
request-called = Mae pleidlais wedi’i galw ar y gwariant hwn o’r cynllun.
request-after-consensus = Mae hyn wedi symud i bleidlais. Nid yw ymatebion cynharach yn cyfrif fel pleidleisiau.
request-earlier-vote = Mae eich pleidlais gynharach yn dal i gyfrif.
request-no-channel = Ni all Quorate bostio yn sianel y pwyllgor, felly pleidleisiwch yma.
    .away = Gallwch bleidleisio yma.
request-typed-vote = Nid pleidlais yw eich neges
request-typed-response = Nid ymateb yw eich neges
request-typed-why = Dim ond y botymau sy’n cyfrif.
choose-decision = Dewiswch gynnig.
button-read-and-vote = Darllen a phleidleisio
button-read-and-respond = Darllen ac ymateb
request-vote-by = Mae angen eich pleidlais erbyn { $moment }
request-response-by = Mae angen eich ymateb erbyn { $moment }
request-responded = Rydych wedi ymateb.
request-voted = Rydych wedi pleidleisio.
request-elsewhere = Defnyddiwch y botymau ar y cais yn y sgwrs hon.
request-repeated = Mae neges ddiweddarach wedi disodli’r cais hwn.
request-settled = Nid oes angen i chi wneud dim arall.
request-discussion-over = Mae’r cyfnod trafod wedi dod i ben.
request-corrected = Mae’r cynnig hwn wedi’i gywiro. Y cynnig newydd: { $ref }.
discussion-you = Byddwch yn cael cais i bleidleisio pan fydd y bleidlais yn agor.

## Receipts

you-only-break-ties = Chi sydd yn y gadair, felly nid yw eich pleidlais yn cyfrif o blaid nac yn erbyn. Dim ond dangos eich bod wedi cymryd rhan y mae. Os bydd y bleidlais yn gyfartal, gofynnir i chi am bleidlais fwrw.
you-voted = { $choice ->
    [for] Rydych wedi pleidleisio O blaid.
    [against] Rydych wedi pleidleisio Yn erbyn.
   *[abstain] Rydych wedi ymatal.
 }
you-voted-as-deputy = { $choice ->
    [for] Rydych wedi pleidleisio O blaid ar ran { $seat }.
    [against] Rydych wedi pleidleisio Yn erbyn ar ran { $seat }.
   *[abstain] Rydych wedi ymatal ar ran { $seat }.
 }
receipt-notified = Pleidlais wedi’i chofnodi
receipt-checked = Eich pleidlais
receipt-recorded = Cofnodwyd: { $day }, { $time }
receipt-change = Gallwch ei newid cyn { $moment }.
receipt-change-open = Gallwch ei newid nes i’r bleidlais gau.
receipt-stands = Ni allwch ei newid.
receipt-shown-as-cast = Gall pawb ei gweld ar y cerdyn.
    .away = Gall pawb ei gweld.
receipt-no-vote = Dim ond os bydd aelod yn galw pleidlais y bydd eich pleidlais yn cyfrif.
receipt-overtaken = Nid yw’r bleidlais hon yn cyfrif, am eich bod wedi pleidleisio eto wedyn.
receipt-changed = Rydych wedi newid y bleidlais hon ers hynny.
receipt-ended = Nid yw’r bleidlais hon yn cyfrif bellach.
receipt-unruled = Mae eich buddiant yn aros am ddyfarniad, felly efallai na fydd y bleidlais hon yn cyfrif.
receipt-unruled-seat = Mae buddiant yr aelod yn aros am ddyfarniad, felly efallai na fydd y bleidlais hon yn cyfrif.
own-organisation = Rydych wedi pleidleisio ar ran { $organisation }.
own-organisation-lead = Un bleidlais sydd gan eich sefydliad ({ $organisation }). Dim ond os na fydd { $lead } yn pleidleisio y bydd eich un chi’n cyfrif.
own-organisation-shared = Un bleidlais sydd gan eich sefydliad ({ $organisation }). Mae’n cyfrif os yw pob un o’i aelodau sy’n pleidleisio yn cytuno.
own-organisation-none = Nid ydych yn cynrychioli un sefydliad, felly dim ond tuag at y cworwm y mae eich pleidlais yn cyfrif.
you-are-absent = Gallwch bleidleisio ar ôl cael eich cofnodi’n bresennol.
you-owe = Nid ydych wedi pleidleisio.
you-did-not-vote = Ni wnaethoch bleidleisio.
you-owe-answer = Nid ydych wedi ymateb.
you-answered = { $answer ->
    [agree] Rydych wedi cytuno.
    [concern] Rydych wedi codi pryder.
   *[block] Rydych wedi rhwystro hyn.
 }
you-attend = Gallwch siarad ond nid pleidleisio{ $cited }.
you-have-no-seat = Dim ond aelodau sy’n cael pleidleisio{ $cited }.
you-are-recused = Ni chewch bleidleisio, oherwydd buddiant{ $cited }.
you-may-send = Caiff { $alternate } heb fuddiant bleidleisio yn eich lle.
you-share-a-vote = Mae eich sefydliad wedi pleidleisio.
you-need-not = Nid oes gofyn i chi bleidleisio.
you-voted-by = Mae { $who } wedi pleidleisio ar eich rhan.
you-vote-by = Bydd { $who } yn pleidleisio ar eich rhan.
you-voted-for = Mae { $who } eisoes wedi pleidleisio.
you-lodged = Mae { $who } yn dal eich procsi.
you-lodged-asked = Nid yw { $who } wedi derbyn eich procsi eto.
you-instructed = Eich cyfarwyddyd: { $choice }. Os pleidleisiwch eich hun, hynny sy’n cyfrif.
you-hold-proxy = Rydych yn dal procsi ar ran { $seats }.
you-carry = Rydych yn dal procsi ar ran { $seats }, gyda chyfarwyddyd pleidleisio.
you-rule = Buddiannau sy’n aros am eich dyfarniad yn y tab Home: { $count }.
    .away = Buddiannau sy’n aros am eich dyfarniad ar yr Hafan: { $count }.
you-sign = Os caiff hyn ei dderbyn, cewch gais i lofnodi{ $cited }. Ni allwch bleidleisio a llofnodi.
against-done = Rydych wedi pleidleisio Yn erbyn. Mae eich rheswm wedi’i gofnodi.
refusal-about = { $decision }
refusal-about-open = { $decision }. Dyddiad cau: { $moment }.

## Vote details

title-vote-details = Manylion y bleidlais
details-closes = Yn cau: { $moment }
details-more = Rhagor…
reminded-now = Mae nodyn atgoffa wedi’i anfon. Derbynwyr: { $people }.
details-consensus = Consensws
card-consensus-first = Yn gyntaf, mae’r aelodau’n dweud a ydynt yn cytuno{ $cited }.
card-consensus-silence = Nid yw peidio ag ymateb yn cyfrif fel cytuno.
card-agreed = { $agree ->
    [0] Nid oes neb wedi cytuno eto.
   *[other] Mae { $agree } aelod yn cytuno.
 }
details-majority-label = Mwyafrif
details-if-vote = Os bydd pleidlais:
details-majority = Angen { $needed } o { $base } { $weighted ->
    [yes] o bleidleisiau wedi’u pwysoli o blaid
   *[no] o blaid
 }: { $spending ->
    [yes] { $share } ar gyfer gwariant
   *[no] { $share }
 }{ $cited }
details-majority-share = Angen: { $share }{ $cited }
needed-nothing-more = Byddai’n cael ei dderbyn pe bai’r bleidlais yn cau nawr.
needed-settled = Ni all unrhyw bleidlais arall newid y canlyniad.
details-quorum = Cworwm
details-quorum-count = { $count } { $stage ->
    [meeting] yn bresennol
    [consensus] wedi ymateb
   *[vote] wedi pleidleisio
 }
details-quorum-in-person = { $count } yn bersonol
details-quorum-met = Mae cworwm: { $count }. Angen { $needed }{ $cited }
details-quorum-not-met = Dim cworwm: { $count }. Angen { $needed }{ $cited }
needed-lacking = Angen { $count } arall o blith y rhain: { $seats }{ $cited }
needed-lacking-instead = Neu { $count } arall o blith y rhain: { $seats }{ $cited }
details-votes = Pleidleisiau hyd yma
details-yet-to-vote = Heb bleidleisio eto
details-yet-to-respond = Heb ymateb eto
needed-ruling = Caiff { $who } bleidleisio nes bydd dyfarniad.
ruling-sum = Os na chaiff yr aelod bleidleisio, bydd angen { $needed } o { $base } o blaid, yn lle { $needed_now } o { $base_now }.
ruling-ends-it = Ni allai fod cworwm wedyn.
ruling-ends-it-unless = Ni allai fod cworwm wedyn, oni bai bod { $alternate } yn pleidleisio yn lle’r aelod.
ruling-ended-it = Ni all fod cworwm bellach.
ruling-ended-it-unless = Ni all fod cworwm bellach, oni bai bod { $alternate } yn cael pleidleisio yn lle’r aelod.
details-deputy = { $who }, { $alternate } ar ran { $seat }
details-deputy-over-limit = Ni all { $who }, { $alternate } ar ran { $seat }, bleidleisio am fod eraill wedi’u henwi’n gyntaf
details-proxy = { $who }, procsi ar ran { $seat }
proxy-not-in-quorum = Nid yw procsi’n cyfrif tuag at y cworwm.
proxy-in-quorum = Mae procsi’n cyfrif tuag at y cworwm.
details-if-carried = Os caiff ei dderbyn
details-needs = { $steps ->
    [both] Angen llofnod, ac yna cadarnhad
    [signature] Angen llofnod
   *[ratification] Angen cadarnhad
 }{ $cited }
details-clauses = { " " }(cymalau { $clauses })
card-deferral-label = Angen awdurdod
card-deferral = { $seats }. Os na fydd wedi dod cyn i’r bleidlais gau, bydd hyn yn mynd i’r cyfarfod nesaf{ $cited }.
card-approval-label = Angen cymeradwyaeth
card-approval = Rhaid i sefydliad { $seats } gymeradwyo cyn rhoi dim ar waith{ $cited }.
card-positions-label = Safbwyntiau ysgrifenedig
card-positions-none = Nid yw safbwynt ysgrifenedig yn cyfrif fel pleidlais na thuag at y cworwm{ $cited }.
card-views-label = Barn yr aelodau
card-recorded-label = Pleidleisiau a gofnododd yr ysgrifennydd
said-agree = Mae { $seat } yn cytuno.
said-concern = Mae { $seat } wedi codi pryder: “{ $words }”
said-block = Mae { $seat } wedi rhwystro hyn: “{ $words }”
said-lacks-authority = Mae angen awdurdod cyn cytuno: { $seat }.
said-position = { $organisation } ({ $seat }): { $choice }.
said-position-words = { $organisation } ({ $seat }): { $choice }. “{ $words }”
said-view = { $seat }: “{ $words }”
details-background = Cefndir
card-plan = Yn y cynllun: { $plan }
card-falls-under = Daw o dan: { $plan }
card-reason = Pam nawr: { $reason }
card-consulted = Ymgynghori yn ôl “{ $title }”{ $cited }: { $who }
details-proposal = Cynnig

## What a type of decision needs

carries-consensus = Derbynnir drwy gonsensws os bydd digon o aelodau’n ymateb a neb yn anghytuno{ $cited }. Fel arall bydd pleidlais. { $rule }
carries-number = o leiaf { $needed } o { $base }: { $share }
carries-in-the-plan = cytunwyd arno yn y cynllun eisoes, felly bydd y cyfarfod nesaf yn ei gadarnhau yn lle pleidlais; os bydd aelod yn galw pleidlais, { $rule }
carries-otherwise = y mwyafrif sydd wedi’i bennu ar gyfer y math hwn o benderfyniad
carries-then = { CAP($rule) }{ $cited }. Yna mae angen hyn: { $then }.
carries-alone = { CAP($rule) }{ $cited }.
class-alone = nid oes angen neb arall
class-alone-signature = mae angen llofnodwr
class-in-the-plan = ei gadarnhau yn y cyfarfod nesaf
class-with-signature = { $share }, a llofnodwr
share-at-least = { $share } { $base }
share-more-than = mwy na { LLAES($share) } { $base }
share-all-of = pob un o blith { $base }
share-together = { $sets } gyda’i gilydd: { $share }
share-number = o leiaf { $number } o bleidleisiau
needed-in-each = { $share } ym mhob sefydliad
ratio-at-least = o leiaf { $top } o blaid am bob { $bottom } yn erbyn
ratio-more-than = mwy na { $top } o blaid am bob { $bottom } yn erbyn
base-eligible-seat = yr aelodau
base-eligible-seat-fewer = yr aelodau sy’n cael pleidleisio
base-eligible-organisation = y sefydliadau sy’n cael pleidleisio
base-entitled-seat = yr aelodau â phleidlais
base-entitled-organisation = y partneriaid â phleidlais
base-votes_cast-seat = y pleidleisiau a fwriwyd
base-votes_cast-organisation = pleidleisiau’r sefydliadau
base-votes_present-seat = y rhai sy’n bresennol ac yn cael pleidleisio
base-votes_present-organisation = y sefydliadau sy’n bresennol ac yn cael pleidleisio
base-in_post-seat = yr aelodau
base-in_post-organisation = yr aelodau
base-other = y rhai sy’n cyfrif

## Interests and rulings

declared-alternate = { CAP($alternate) } ar ran { $seat } ({ $ruling })
declared-take-part = caiff bleidleisio
declared-in-error = datganwyd ar gam a’i dynnu’n ôl
declared-speak = caiff siarad yn unig
declared-withdraw = rhaid ymneilltuo
declared-send-alternate = rhaid ymneilltuo; caiff { $alternate } bleidleisio yn lle’r aelod
declared-asked = cais i ymatal; caiff siarad yn unig
declared-asked-no-more = cais i ymatal, ond caiff bleidleisio wedi’r cyfan
declared-unruled = yn aros am ddyfarniad
ruled-late-in = wedi’i gyfrif, gydag unrhyw bleidlais
ruled-late-out = wedi’i adael allan, gydag unrhyw bleidlais
interest-entry = { $kind }: “{ $nature }”.
interests-on-matter = { $entry } Datganwyd: { $date }, ar gyfer { $about }: { $ruling }.
interests-item = yr eitem “{ $title }” ar yr agenda, { $date }
interests-cut = Nid yw pob cofnod i’w weld yma. Mae’r gofrestr buddiannau lawn gan yr ysgrifennydd.
change-ruling-because = Y rheswm dros newid y dyfarniad: { $reason }
conflict-asked-to-abstain = Gofynnwyd am ymatal
open-votes = { $count ->
    [one] A yw hyn yn ymwneud â’r bleidlais agored?
   *[other] Â pha bleidleisiau agored y mae hyn yn ymwneud?
 }
    .hint = Caiff eich buddiant ei ddatgan ar bob pleidlais a ddewiswch.
open-votes-none = { $count ->
    [one] Nac ydy, mae’n ymwneud â rhywbeth arall
   *[other] Dim un ohonynt
 }

## Spending

commits-money-label = Gwariant:
commits-money-label-plan = Ddim yn y cynllun:
money-back-label = Cwestiwn am wariant:
money-said = Mae { $who } yn dweud bod hyn yn cynnwys gwariant: “{ $reason }” Ei fath nawr yw { $class } yn lle { $before }{ $cited }.
money-out-of-order = Nid oedd yn bodloni’r amodau ar gyfer dechrau’r math hwnnw o benderfyniad, fel rhoi rhybudd neu eilio.
carries-out-of-order = Ni ellir ei basio, am nad oedd yn bodloni’r amodau ar gyfer dechrau’r math hwn o wariant. Tynnwch ef yn ôl, a’i gynnig gyda’i gost.
money-told = Mae { $who } yn dweud bod { $decision } yn cynnwys gwariant:
money-back = Mae { $who } yn dweud nawr nad yw { $decision } yn cynnwys gwariant:
money-ruled = Mae { $who } wedi dyfarnu nad yw { $decision } yn cynnwys gwariant:
money-told-plan = Mae { $who } yn dweud nad yw { $decision } yn y cynllun:
money-back-plan = Mae { $who } yn dweud bod { $decision } yn y cynllun wedi’r cyfan:
money-ruled-plan = Mae { $who } wedi dyfarnu bod { $decision } yn y cynllun:
money-this = hyn
money-quoted = { $said } “{ $reason }”
money-unknown = Nid yw’r gost yn hysbys.
money-at-most = { $amount } ar y mwyaf.
money-told-passed = Mae hynny ar ôl cyfarfod { $date }. Os caiff ei dderbyn, bydd yn mynd i’r cyfarfod dilynol i’w gadarnhau{ $cited }.
money-told-next = Dyddiad y cyfarfod hwnnw: { $date }.
money-told-no-next = Nid yw’r cyfarfod hwnnw wedi’i alw eto.
open-money-named = Rydych wedi sôn am “{ $named }”. A yw hyn yn cynnwys gwariant?
open-money-earlier = Soniwyd am “{ $named }” yn gynharach yn y mater hwn. A yw’r cynnig hwn yn cynnwys gwariant?
open-money-said = Dywedodd aelod fod { $ref } yn cynnwys gwariant. A yw hyn yn cynnwys gwariant hefyd?
open-money-alone = A yw hyn yn cynnwys gwariant?
open-money-none = Dim gwariant
    .gloss = Bydd pawb yn gweld mai chi ddywedodd hynny.
open-money-some = Mae gwariant, neu nid yw’n hysbys eto
    .gloss = Nodwch y gost, neu’r mwyaf y gallai fod.
money-intro = Ar gyfer gwariant mae angen: { $needs }{ $cited }.
money-intro-plan = Ar gyfer gwariant y tu allan i’r cynllun mae angen: { $needs }{ $cited }.
money-reason = Pa wariant sydd dan sylw?
    .hint = Bydd pawb yn gweld hyn, gyda’ch enw. Mae pleidleisiau cynharach yn dal i gyfrif.
money-reason-plan = Beth sydd ddim yn y cynllun?
    .hint = Bydd pawb yn gweld hyn, gyda’ch enw. Mae pleidleisiau cynharach yn dal i gyfrif.
money-amount = Uchafswm y gost mewn { $currency }
    .hint = Gadewch hwn yn wag os nad yw’r gost yn hysbys.
money-back-intro = Ni allwch godi gwariant ar y cynnig hwn eto, ond gall aelodau eraill.
money-rule-intro = Mae { $who } yn dweud bod hyn yn cynnwys gwariant:
money-back-reason = Pam nad oes gwariant?
    .hint = Bydd pawb yn gweld hyn. Os bydd aelod arall wedyn yn dweud bod gwariant, mae hynny’n derfynol.
money-done = Cofnodwyd. Mae’r sianel a phawb sy’n pleidleisio wedi cael gwybod.
    .away = Cofnodwyd. Mae’r pwyllgor a phawb sy’n pleidleisio wedi cael gwybod.
committed-done = Mae’r swm bellach yn y cofnod ariannol.

## Concerns, positions and views

concern-intro = Mae pryder yn atal consensws nes i chi ddewis Cytuno. Nid yw’n bleidlais.
concern-intro-noted = Mae pryder yn cael ei nodi, ond dim ond rhwystr sy’n atal consensws.
concern-words = Beth yw eich pryder?
    .hint = Gall pob aelod ddarllen hyn.
block-intro = Mae rhwystr yn atal consensws nes i chi ddewis Cytuno. Nid yw’n bleidlais.
block-words = Pam rydych yn ei rwystro?
    .hint = Gall pob aelod ddarllen hyn.
concern-done = Ymateb wedi’i gofnodi. Gall yr aelodau ei ddarllen yn Manylion.
agree-done = Rydych wedi cytuno ynghylch { $ref }. Nid pleidlais yw hon.
moved-on-done = Mae’r bleidlais ar { $ref } ar agor, ac mae’r aelodau’n cael cais i bleidleisio.
against-intro = Mae angen rheswm dros bleidlais yn erbyn{ $cited }.
against-reason = Pam rydych yn erbyn?
    .hint = Bydd eich rheswm i’w weld lle bynnag y mae eich pleidlais.
position-intro = Nid yw hyn yn cyfrif fel pleidlais na thuag at y cworwm{ $cited }.
position-choice = Safbwynt eich sefydliad
position-words = Sylwadau
    .hint = Gall pob aelod ddarllen eich safbwynt a’ch sylwadau.
position-done = Safbwynt wedi’i gofnodi. Gall yr aelodau ei ddarllen yn Manylion.
position-ahead = Nid oes pleidlais ar agor eto. I roi eich safbwynt ar gyfer cyfarfod y byddwch yn ei golli, dewiswch “Rwy’n absennol” ac anfonwch eich barn.
lacking-done = Cofnodwyd: mae angen awdurdod arnoch cyn cytuno â { $ref }.
authority-given-done = Awdurdod wedi’i gadarnhau. Gallwch nawr bleidleisio ar { $ref }.
approval-done = Cofnodwyd: rhaid i’ch sefydliad gymeradwyo { $ref } o hyd.
confirm-result-intro = Cadarnhewch fod y bleidlais yn unol â’r rheolau{ $cited }. Ni allwch ddadwneud hyn.
confirm-result-note = Nodyn
    .hint = Gall pob aelod ddarllen hyn. Nid yw’n newid y canlyniad.

## Votes recorded by the secretary

record-intro = Bydd y sianel yn cael gwybod, a’r aelod yn cael derbynneb i’w gwirio.
    .away = Bydd y pwyllgor yn cael gwybod, a’r aelod yn cael derbynneb i’w gwirio.
record-choice = Sut pleidleisiodd yr aelod?
record-received = Sut daeth y bleidlais atoch?
record-evidence = Tystiolaeth
    .hint = Pwy gymerodd yr alwad a phryd, neu ble mae’r neges yn cael ei chadw. Dim ond chi a’r aelod sy’n gweld hyn.
record-reason = Rheswm dros bleidleisio yn erbyn
    .hint = Dim ond ar gyfer pleidlais yn erbyn. Bydd i’w weld lle bynnag y mae’r bleidlais.
record-nobody = Mae pawb wedi pleidleisio, felly nid oes pleidlais i’w chofnodi.
received-phone = dros y ffôn
received-e-mail = drwy e-bost
received-letter = drwy lythyr
vote-recorded-done = Pleidlais wedi’i chofnodi. Mae gan yr aelod dderbynneb, ac mae’r sianel wedi cael gwybod.
    .away = Pleidlais wedi’i chofnodi. Mae gan yr aelod dderbynneb, ac mae’r pwyllgor wedi cael gwybod.
vote-recorded = Mae { $who } wedi cofnodi pleidlais ar ran { $seat }, a ddaeth { $received }.
recorded-receipt = Mae { $who } wedi cofnodi eich pleidlais: { $choice } ({ $received }).
recorded-receipt-notified = Gwiriwch y bleidlais a gofnododd { $who } ar eich rhan
object-intro = Ni fydd y bleidlais a gofnodwyd ar eich rhan yn cyfrif bellach.
objected-done = Gwrthwynebiad wedi’i gofnodi. Mae’r ysgrifennydd a’r sianel wedi cael gwybod.
    .away = Gwrthwynebiad wedi’i gofnodi. Mae’r ysgrifennydd a’r pwyllgor wedi cael gwybod.
recorded-objected = Rydych wedi dweud bod y bleidlais a gofnodwyd ar eich rhan yn anghywir.
recorded-objected-void = Nid yw’r bleidlais honno’n cyfrif bellach.
recorded-objected-late = Roedd y bleidlais wedi cau. Y canlyniad nawr yw: { $status }
recorded-stands-again = Rydych wedi tynnu eich gwrthwynebiad yn ôl. Mae’r bleidlais a gofnodwyd yn cyfrif fel eich un chi.
vote-objected = Mae { $who } yn dweud bod y bleidlais a gofnodwyd ar ran yr aelod yn anghywir.

## Deputies and proxies on one vote

cover-deputy-declined = Ni all { $who } bleidleisio ar eich rhan.
cover-proxy-declined = Ni all { $who } ddal eich procsi.
cover-vote-or-ask = Pleidleisiwch eich hun, neu gofynnwch i rywun arall.
cover-ask-another = Gallwch ofyn i rywun arall.
request-member-barred = Mae gan yr aelod fuddiant. Os oes gennych yr un buddiant, dewiswch Datgan buddiant yn lle pleidleisio.

## After the close

withdrawn = Mae’r cynnig wedi’i dynnu’n ôl. Nid oes yr un bleidlais yn cyfrif.
withdrawn-by = Mae { $who } wedi tynnu’r cynnig hwn yn ôl.
withdrawn-votes = Nid oes yr un bleidlais yn cyfrif.
amended = Mae { $who } wedi diwygio’r cynnig hwn. Mae’n ailddechrau fel { $ref }.
amended-lapses = Nid yw pleidleisiau cynharach yn cyfrif bellach. Os gwnaethoch enwi dirprwy neu brocsi ar ei gyfer, gofynnwch eto.
result-withdrawn = Tynnwyd yn ôl
card-casting = Rhoddodd { $who } y bleidlais fwrw { MEDDAL($date) }: { $choice }.
card-casting-declined = Gwrthododd { $who } roi’r bleidlais fwrw { MEDDAL($date) }.
card-confirmed = Cadarnhaodd { $who } { MEDDAL($date) } fod y bleidlais yn unol â’r rheolau.
card-confirmed-noting = Cadarnhaodd { $who } { MEDDAL($date) } fod y bleidlais yn unol â’r rheolau, a nododd: “{ $noted }”
card-to-confirm = Mae angen cadarnhau o hyd fod y bleidlais yn unol â’r rheolau{ $cited }.
card-signed = Mae { $who } wedi llofnodi. Dyddiad: { $date }.
card-not-signed = Mae { $who } wedi gwrthod llofnodi. Dyddiad: { $date }.
card-vetoed = Rhoddodd { $who } feto arno: { $date }.
card-unopposed = Ni roddodd neb feto mewn pryd.
card-ratified = Cadarnhawyd { MEDDAL($date) }.
card-not-ratified = Heb ei gadarnhau: { $date }.
above-has-it = Wedi’i gyfeirio at y rhiant-bwyllgor i’w benderfynu.
above-to-send = Y rhiant-bwyllgor fydd yn penderfynu. Bydd yr ysgrifennydd yn ei gyfeirio gyda /quorate report.
    .away = Y rhiant-bwyllgor fydd yn penderfynu. Bydd yr ysgrifennydd yn ei gyfeirio.
nobody-signs = Nid oes neb mewn swydd a all lofnodi hyn. { $count ->
    [0] Mae angen enwi llofnodwr ar gyfer { $body }.
   *[other] Gall { $who } enwi llofnodwr ar gyfer { $body }.
 } Peidiwch â gweithredu na gwario nes bydd wedi’i lofnodi.
item-being-recorded = Mae pleidleisiau’r cyfarfod yn cael eu cofnodi: { $decision }.
item-vote-open = Mae pleidlais ar agor: { $decision }. { $voted ->
    [one] Un bleidlais hyd yma.
   *[other] Pleidleisiau hyd yma: { $voted }.
 }
item-decided = { $decision }: { $result } ({ $how }).
item-agreed = cytunwyd drwy gonsensws
item-voted = drwy bleidlais
item-uncounted = cytunwyd heb gyfrif pleidleisiau

## Disputed results

result-in-dispute = Dan anghydfod (cyhoeddwyd: “{ $result }”)
result-in-dispute-unconfirmed = Dan anghydfod, ac i’w gadarnhau
result-overtaken = Wedi’i ailagor (cyhoeddwyd: “{ $result }”)
votes-objected = { $count ->
    [one] Mae { $seats } wedi gwrthwynebu’r bleidlais a gofnodwyd ar ran yr aelod.
   *[other] Mae { $seats } wedi gwrthwynebu’r pleidleisiau a gofnodwyd ar eu rhan.
}
votes-objected-stands = { $count ->
    [one] Byddai’r canlyniad yr un fath heb y bleidlais honno, felly mae’n dal i gyfrif.
   *[other] Byddai’r canlyniad yr un fath heb y pleidleisiau hynny, felly mae’n dal i gyfrif.
}
votes-objected-disputed = { $count ->
    [one] Gallai’r canlyniad ddibynnu ar y bleidlais honno, felly mae dan anghydfod.
   *[other] Gallai’r canlyniad ddibynnu ar y pleidleisiau hynny, felly mae dan anghydfod.
 } Peidiwch â gweithredu arno, ei lofnodi na’i gadarnhau.
counts-corrected = { $count ->
    [one] Cofnodir bellach fod { $seats } yn absennol o’r cyfarfod.
   *[other] Cofnodir bellach fod { $seats } i gyd yn absennol o’r cyfarfod.
 }
counts-denied = { $count ->
    [one] Mae { $seats } yn dweud bod cofnod y cyfarfod o’r aelod yn anghywir.
   *[other] Mae { $seats } yn dweud bod cofnod y cyfarfod ohonynt yn anghywir.
}
counts-denied-stands = Byddai’r canlyniad yr un fath hebddynt, felly mae’n dal i gyfrif.
counts-denied-disputed = Byddai’r canlyniad yn wahanol hebddynt, felly mae dan anghydfod. Peidiwch â gweithredu arno, ei lofnodi na’i gadarnhau.
ratification-fallen = Hebddynt ni allai’r cyfarfod hwnnw fod wedi cadarnhau hyn, felly bydd y cyfarfod nesaf yn cael cais.
refusal-disputed = Gallai’r penderfyniad i beidio â chadarnhau ddibynnu ar hynny, felly mae dan anghydfod. Mae mewn grym nes bod hynny wedi’i setlo.
dispute-ends = { $count ->
    [one] Daw’r anghydfod i ben os caiff y gwrthwynebiad ei dynnu’n ôl, neu os bydd pleidlais newydd.
   *[other] Daw’r anghydfod i ben os caiff digon o wrthwynebiadau eu tynnu’n ôl, neu os bydd pleidlais newydd.
 }
dispute-ends-meeting = { $count ->
    [one] Daw’r anghydfod i ben os caiff y gwrthwynebiad ei dynnu’n ôl, os gwrthodir cadarnhau, neu os bydd pleidlais newydd.
   *[other] Daw’r anghydfod i ben os caiff digon o wrthwynebiadau eu tynnu’n ôl, os gwrthodir cadarnhau, neu os bydd pleidlais newydd.
 }
dispute-again = Wedi’i ailagor fel { $ref }.
overtaken-by = Mae { $ref } wedi disodli’r penderfyniad hwn.
result-replaced-by = Disodlwyd gan { $ref }
there-on-word = Yn bresennol yn ôl y cofnod: { $there }. Heb bleidleisio, a rhywun arall wedi nodi eu bod yno: { $count }.
there-how-to-object = Os yw hyn yn anghywir, teipiwch /quorate object { $ref }
    .away = Os yw hyn yn anghywir, dywedwch wrth yr ysgrifennydd. Cyfeirnod: { $ref }.
agreed-on-word = Mae { $who } wedi cofnodi bod pawb yn cytuno. { $noted ->
    [0] Roedd pob un o’r { $there } aelod a gafodd eu cyfrif wedi dweud eu hunain eu bod yno.
   *[other] Aelodau a gafodd eu cyfrif: { $there }. Rhywun arall wedi nodi eu bod yno: { $noted }.
 }
agreed-how-to-object = Os nad oeddech yn cytuno, dywedwch hynny: /quorate object { $ref }
    .away = Os nad oeddech yn cytuno, dywedwch wrth yr ysgrifennydd. Cyfeirnod: { $ref }.

## Your votes

votes-empty = Nid ydych wedi pleidleisio ar ddim eto.
votes-as-deputy = { $choice }, ar ran { $seat }
votes-by-proxy = { $choice }, drwy brocsi ({ $who })
votes-ended-superseded = Mae pleidlais ddiweddarach wedi cymryd ei lle.
votes-ended-recused = Nid yw’n cyfrif, oherwydd buddiant.
votes-ended-member-restored = Nid yw’n cyfrif: pleidlais yr aelod ei hun sy’n cyfrif yn ei lle.
votes-ended-withdrawn = Mae’r cynnig wedi’i dynnu’n ôl.
votes-ended-departed = Wedi’i diystyru, oherwydd ymadawiad a gofnodwyd yn hwyr.
votes-ended-not-sent = Nid yw’n cyfrif: mae’r aelod yn dweud nad yw wedi eich anfon.
votes-ended-named-came = Nid yw’n cyfrif: y dirprwy a enwodd yr aelod sy’n pleidleisio.
votes-ended-objected = Nid yw’n cyfrif: rydych wedi dweud ei bod yn anghywir.
votes-ended-offered = Bydd yn cyfrif dim ond os caiff y procsi ei dderbyn.
votes-ended-declined = Gwrthodwyd y procsi, felly nid yw’n cyfrif.
votes-ended-other = Nid yw’n cyfrif bellach.
votes-recorded = Yr ysgrifennydd a’i cofnododd ({ $received }).
votes-more = Dim ond y rhai diweddaraf sydd yma.

## Practice vote

practice-title = Pleidlais ymarfer
practice-question = Te a bisgedi i’w gweini yn y cyfarfod nesaf.
practice-deadline = Rhowch gynnig ar bleidleisio erbyn { $moment }
practice-count = { $count ->
    [0] Nid oes neb wedi rhoi cynnig arni eto
   *[other] Wedi rhoi cynnig arni hyd yma: { $count }
 }
practice-intro = Trefnydd: { $who }
practice-unrecorded = Nid oes dim yn cael ei gofnodi
button-practice-end = Gorffen yr ymarfer
practice-over = Mae’r bleidlais ymarfer wedi dod i ben
practice-receipt-notified = Pleidlais ymarfer wedi dod i law. Nid oes dim yn cael ei gofnodi.
practice-receipt-counts = Mewn pleidlais go iawn, neges fel hon yw eich derbynneb.
practice-receipt-none = Mewn pleidlais go iawn, dim ond aelodau â phleidlais a’u dirprwyon sy’n cael pleidleisio.
practice-took-part = { $count ->
    [0] Ni chymerodd neb ran.
   *[other] Cymerodd y rhain ran ({ $count }): { $names }.
 }
practice-real = Mewn pleidlais go iawn: { $result }
practice-next = I ddechrau pleidlais go iawn, teipiwch /quorate new.
    .away = I ddechrau pleidlais go iawn, pwyswch Penderfyniad newydd ar yr Hafan.

## The demo

welcome = Croeso: { $body }. Mae Quorate yn cynnal ei bleidleisiau, ei gyfarfodydd a’i gofnodion yn ôl ei gylch gorchwyl.

## Fields of a proposal

consult-label = Â phwy yr ymgynghorwyd, a beth oedd eu barn?
consult-hint = Rhaid ymgynghori â’r canlynol yn gyntaf: { $whom }.
consult-hint-some = Ar gyfer rhai mathau o benderfyniad, rhaid ymgynghori â’r canlynol yn gyntaf: { $whom }.
open-consulted = Â phwy yr ymgynghorwyd yn ôl “{ $title }”?
open-consulted-hint = Ar gyfer penderfyniadau comisiynu{ $cited }. I ddarllen y canllawiau, teipiwch /quorate clauses.
    .away = Ar gyfer penderfyniadau comisiynu{ $cited }. I ddarllen y canllawiau, agorwch Cylch gorchwyl.
open-title-cy = Teitl yn Gymraeg
open-title-en = Teitl yn Saesneg
open-text-cy = Y cynnig yn Gymraeg
    .hint = I ddarllenwyr Cymraeg. Os yw’n wag, bydd pawb yn gweld y cynnig uchod.
open-text-en = Y cynnig yn Saesneg
    .hint = I ddarllenwyr Saesneg. Os yw’n wag, bydd pawb yn gweld y cynnig uchod.

## Names and lists

named-money = “{ $title }” ({ $amount })
names-and-more = { $names } a { $count } arall
