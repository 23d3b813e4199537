## Forms

close-form = Canslo
close-page = Cau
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
title-needed = Beth sydd ei angen?
title-explanation = Esboniad
form-about = Ynghylch { $ref }. Ni fydd dim yn cael ei gofnodi nes i chi anfon y ffurflen hon.
field-see-below = Newidiwch hyn yn gyntaf: mae’r rheswm isod.
field-change = Newidiwch hyn yn gyntaf.

conflict-intro = Rydych yn datgan gwrthdaro buddiannau ar { $decision }. { $asked } Tan hynny gallwch bleidleisio.
conflict-asked = { $who } fydd yn dyfarnu.
conflict-asked-another = Rhywun arall fydd yn dyfarnu.
conflict-kind = Pa fath o fuddiant yw hwn?
conflict-kind-financial = Ariannol
    .gloss = Gallech chi, neu eich busnes, ennill neu golli arian
conflict-kind-professional = Proffesiynol
    .gloss = Mae’n cyffwrdd â’ch cyflogwr, eich proffesiwn neu’ch safle ynddo
conflict-kind-personal = Personol
    .gloss = Gallech ennill neu golli mewn rhyw ffordd arall
conflict-kind-indirect = Anuniongyrchol
    .gloss = Mae gan rywun sy’n agos atoch fuddiant o’r fath
conflict-nature = Beth ydyw?
    .hint = Mewn brawddeg neu ddwy. Gall pawb yn y corff hwn ei ddarllen ar unwaith, yn y gofrestr.
alternate-intro = Gall rhywun arall bleidleisio yn eich lle ar { $decision }, ar gyfer y penderfyniad hwn yn unig. Rhaid i’r person hwnnw dderbyn yn gyntaf.
alternate-person = Pwy fydd yn eich lle ({ $alternate })?
    .hint = Rhywun yn y man gwaith Slack hwn nad yw’n aelod o’r corff. Ar ôl i un ohonoch bleidleisio, ni all y llall.
proxy-intro = Gall aelod arall fwrw eich pleidlais ar { $decision }{ $cited }: procsi. Rhaid i’r aelod dderbyn yn gyntaf. Os byddwch yn pleidleisio eich hun, y bleidlais honno sy’n cyfrif.
proxy-holder = Pa aelod fydd yn dal eich procsi?
proxy-instruction = Sut dylid bwrw eich pleidlais?
    .hint = Ni fydd neb yn gweld eich dewis nes i’r bleidlais gau, dim hyd yn oed yr aelod sy’n ei dal.
proxy-nobody = Ni all unrhyw aelod ddal procsi ar eich rhan nawr: mae gan bob un gynifer ag y mae’r cylch gorchwyl yn eu caniatáu, neu nid oes ganddo bleidlais. Gallwch bleidleisio eich hun, neu anfon { $alternate }.
decline-intro = Rydych yn gwrthod llofnodi { $decision }. Heb lofnod nid yw’n dod i rym, ac ni chaniateir gwario arian.
decline-reason = Pam?
    .hint = Bydd yr aelodau’n gweld hyn.
ratify-intro-ratified = Rydych yn cofnodi bod y cyfarfod wedi cadarnhau { $decision }. Ni ellir dadwneud hyn.
ratify-intro-refused = Rydych yn cofnodi nad yw’r cyfarfod wedi cadarnhau { $decision }. Bydd y penderfyniad yn dod i ben wedyn. Ni ellir dadwneud hyn.
ratify-noted = Yn ôl y cofnod roedd { $there } o’r { $members } aelod yn bresennol.
ratify-too-few = Yn ôl y cofnod nid oes digon yn bresennol i gadarnhau { $decision }. { $why } Os oes mwy wedi dod, nodwch yn gyntaf pwy sydd yma. Os nad oes, nid oes angen i chi wneud dim: bydd y cyfarfod nesaf yn cael cais.
ratify-proxy-against = Mae angen pleidlais, am fod procsi yn erbyn.
ratify-free-proxy = Sut y pleidleisiodd { $holder } fel procsi ar ran { $member }?
ratify-recused = Heb eu cyfrif, oherwydd gwrthdaro buddiannau: { $seats }.
ratify-short = Nid yw hynny’n ddigon i’w gadarnhau. Os gwrthododd y cyfarfod ef, canslwch a dewiswch “{ $refused }”. Os gohiriodd y cyfarfod ef, canslwch: bydd y cyfarfod nesaf yn cael cais.
ratify-present = Pwy oedd yn y cyfarfod?
    .hint = Ticiwch hefyd aelod yr oedd rhywun arall yno yn lle’r aelod ({ $alternate }). Os nad oedd cworwm, canslwch: bydd y cyfarfod nesaf yn cael cais.
ratify-against = Pwy bleidleisiodd yn erbyn?
    .hint = Gadewch y ddau’n wag os oedd pawb a oedd yno’n cytuno.
ratify-abstained = Pwy ymataliodd?
ratify-note = Nodyn neu gyfeirnod yn y cofnodion
    .hint = Er enghraifft: cofnodion 12 Ionawr, eitem 4. Bydd yr aelodau’n gweld hyn.
withdraw-intro = Rydych yn tynnu { $decision } yn ôl. Ni fydd unrhyw bleidlais arno’n cyfrif. Gallwch agor y mater eto fel penderfyniad newydd.
withdraw-reason = Pam?
    .hint = Bydd yr aelodau’n gweld hyn.

open-body = Pa gorff sy’n penderfynu?
open-title = Teitl
    .hint = Ychydig eiriau y bydd pobl yn ei adnabod wrthynt. Peidiwch ag enwi person ynddo.
open-text = Beth sydd i’w benderfynu?
    .hint = Yr union eiriau y bydd pobl yn pleidleisio arnynt. Ni allwch eu newid ar ôl agor y bleidlais.
put-looked-at = Beth wnaethoch chi edrych arno cyn penderfynu?
    .hint = Ar gyfer y cofnodion: ffigurau, adroddiad, arolwg.
minutes-looked-at = Edrychwyd ar: { $said }
put-text = Beth sydd i’w benderfynu?
    .hint = Brawddeg gyfan y gellir ei gweithredu: “Bod pob practis yn cynnal un clinig ffliw ym mis Ionawr.”
open-class = Pa fath o benderfyniad yw hwn?
    .hint = Os gallai gostio arian, dewiswch fath ariannol.
open-class-clause = Dywed y cylch gorchwyl: “{ $said }” (cymal { $clause })
open-amount = Swm mewn punnoedd
    .hint = Er enghraifft: 12,500 neu £1,234.50. Gadewch yn wag os nad yw’n gwario arian.
    .needed = Er enghraifft: 12,500 neu £1,234.50.
open-money-named = Rydych yn sôn am “{ $named }” yma, neu wedi gwneud o’r blaen. A yw’r cynnig hwn yn gwario arian?
open-money-said = Dywedodd aelod fod { $ref } yn gwario arian. A yw’r cynnig hwn yn gwario arian hefyd?
open-money-alone = Chi yn unig sy’n penderfynu hyn. A yw’r penderfyniad yn gwario arian?
open-money-none = Nid yw’n gwario arian
    .gloss = Gall pawb ddarllen mai chi a ddywedodd hynny.
open-money-some = Mae’n gwario arian, neu nid oes neb yn gwybod eto
    .gloss = Yna dewiswch fath ariannol uchod.
open-plan_line = Pa linell o’r cynllun y cytunwyd arno yw hon?
    .hint = Fel y mae yn y cynllun, gyda’i rhif.
open-reason = Pam na all hyn aros am gyfarfod?
    .hint = Bydd yr aelodau’n gweld hyn.
open-date = Y diwrnod olaf ar gyfer pleidleisiau
bank-holiday = Gŵyl banc yw { $day }.
open-time = Amser ar y diwrnod hwnnw
    .hint = Bydd y bleidlais yn cau bryd hynny. Amser lleol.
open-earliest = Y cynharaf y gallwch ei ddewis nawr: { $moment }{ $cited }.

conflict-declared-done = Cofnodwyd. { $who } fydd yn dyfarnu, a byddwch yn cael gwybod y dyfarniad. Tan hynny gallwch bleidleisio.
conflict-declared-nobody = Cofnodwyd. Nid oes neb ar ôl a all ddyfarnu arno: rhowch wybod i’r ysgrifenyddiaeth. Gallwch bleidleisio o hyd.
alternate-nominated-done = Anfonwyd. Byddwch yn cael gwybod yr ateb. Tan hynny, dim ond chi all bleidleisio.
alternate-nominated-signatory-done = Anfonwyd. Byddwch yn cael gwybod yr ateb. Tan hynny, dim ond chi all bleidleisio. Mae’r person hwn yn llofnodwr awdurdodedig: os bydd yn pleidleisio ar hyn, rhaid i un arall ei lofnodi.
alternate-nominated-conflict-done = Anfonwyd. Byddwch yn cael gwybod yr ateb. Tan hynny, nid oes neb yn pleidleisio dros eich sedd.
proxy-given-done = Anfonwyd. Eich dewis: { $choice }. Byddwch yn cael gwybod yr ateb. Dim ond os bydd yr aelod yn derbyn y mae’n cyfrif. Os byddwch yn pleidleisio eich hun, y bleidlais honno sy’n cyfrif.
decision-opened-done = Agorwyd. Mae ar ei ffordd i’r sianel. Ni allwch newid y testun na phwy sy’n cael pleidleisio mwyach.
decision-withdrawn-done = Tynnwyd yn ôl. Mae’r sianel wedi cael gwybod, gyda’ch rheswm.
signature-declined-done = Cofnodwyd: heb ei lofnodi. Mae’r sianel wedi cael gwybod, gyda’ch rheswm.
ratification-recorded-done = { $ratified ->
    [yes] Cofnodwyd: cadarnhawyd.
   *[other] Cofnodwyd: heb ei gadarnhau.
 } Mae’r sianel wedi cael gwybod.
ratification-waits-done = Cofnodwyd. Mae’n dibynnu ar ddyfarniad ar wrthdaro buddiannau, ac mae cais am hwnnw wedi’i anfon. Nid oes angen i chi ei gofnodi eto oni bai eich bod yn cael cais.

## Pages

page-not-found = Nid yw’r penderfyniad hwn yn y man gwaith Slack hwn. Efallai ei fod wedi’i agor yn rhywle arall.
page-nothing-to-open = Nid ydych yn perthyn i unrhyw gorff yma sy’n gallu agor penderfyniad. Os yw hynny’n anghywir, rhowch wybod i’r ysgrifenyddiaeth.
needed-you = Beth gallwch chi ei wneud
needed-still = Beth sydd ei angen o hyd
needed-met = Y sefyllfa hyd yma
needed-known = Hefyd
needed-about = Ynghylch y penderfyniad hwn
needed-owing = Heb ateb eto: { $who }.
needed-silent = Heb ateb eto
needed-owing-none = Mae pawb wedi ateb.
needed-by-proxy = Aelod arall yn bwrw eu pleidlais
needed-recused = Dim pleidlais, oherwydd gwrthdaro buddiannau
needed-recused-sent = { $seat }: caiff { $alternate } heb wrthdaro buddiannau bleidleisio yn lle’r aelod
needed-rule = Y rheolau
needed-rulings = Yn aros am ddyfarniad
needed-ruling = Mae { $who } wedi datgan gwrthdaro buddiannau. Mae’r aelod yn cael pleidleisio nes bod dyfarniad.
needed-lacking = Rhaid i { $count ->
    [one] un arall o’r rhain
   *[other] { $count } arall o’r rhain
 } ateb{ $cited }: { $seats }.
needed-lacking-instead = Byddai { $count ->
    [one] un arall o’r rhain
   *[other] { $count } arall o’r rhain
 } yn gwneud y tro{ $cited }: { $seats }.
needed-nothing-more = Mae digon o bleidleisiau i’w dderbyn.
needed-settled = Ni all unrhyw bleidlais arall newid y canlyniad.
explained-since = Ers hynny
explained-clauses = Y cymalau, yn eu geiriau eu hunain
explained-readings = Sut y darllenwyd geiriau aneglur y cylch gorchwyl
clause-words = { $clause }: “{ $text }”
reading-words = { $said }{ $cited }
whole-text = Yr hyn sydd i’w benderfynu
you-hold = Eich sedd: { $seats }.
you-act = Rydych yn pleidleisio yn lle { $seats }.
you-attend = Rydych yn bresennol heb bleidlais: gallwch siarad, ond nid pleidleisio{ $cited }.
you-have-no-seat = Nid oes gennych sedd yma, felly nid oes gennych bleidlais{ $cited }.
you-are-recused = Nid oes gennych bleidlais ar hyn, oherwydd dyfarniad bod gennych wrthdaro buddiannau{ $cited }.
you-may-send = Caiff { $alternate } heb wrthdaro buddiannau bleidleisio yn eich lle. Gallwch anfon rhywun cyn { $moment }.
you-voted = Rydych wedi pleidleisio: { $choice }. Eich derbynneb: { $ballot }. Gallwch newid eich pleidlais ar y cerdyn cyn { $moment }.
you-voted-stands = Rydych wedi pleidleisio: { $choice }. Eich derbynneb: { $ballot }. Ni allwch newid eich pleidlais.
you-can = Gallwch wneud hyn yn awr: { $acts }.
act-vote = pleidleisio
act-change-vote = newid eich pleidlais
act-declare = datgan buddiant
act-send-alternate = anfon { $alternate }
act-give-proxy = rhoi procsi
act-casting-vote = rhoi’r bleidlais fwrw
you-owe = Nid ydych wedi pleidleisio eto. Gallwch bleidleisio cyn { $moment }.
you-share-a-vote = Mae eich sefydliad wedi pleidleisio. Nid oes angen i chi wneud dim.
you-need-not = Mae rhywun arall wedi pleidleisio dros y sedd hon, neu’n mynd i wneud. Nid oes angen i chi wneud dim.
you-voted-by = Mae { $who } wedi pleidleisio yn eich lle. Nid oes angen i chi wneud dim.
you-vote-by = Bydd { $who } yn pleidleisio yn eich lle. Nid oes angen i chi wneud dim.
you-voted-for = Mae { $who } wedi pleidleisio. Nid oes angen i chi wneud dim.
you-lodged = Mae { $who } yn dal eich procsi. Eich dewis: { $choice } (cyfeirnod { $proxy }). Os byddwch yn pleidleisio eich hun, y bleidlais honno sy’n cyfrif.
you-lodged-asked = Rydych wedi gofyn i { $who } ddal eich procsi. Eich dewis: { $choice } (cyfeirnod { $proxy }). Dim ond os bydd yr aelod yn derbyn y mae’n cyfrif.
you-carry = Rydych yn dal { $count ->
    [one] procsi
   *[other] procsïau
 } ar ran { $seats }. Mae’r dewis eisoes wedi’i wneud.
you-rule = Mae { $count ->
    [one] un gwrthdaro buddiannau
    [two] { $count } wrthdaro buddiannau
   *[other] { $count } gwrthdaro buddiannau
 } yn aros am eich dyfarniad: mae’r botymau yn eich negeseuon gennyf.
you-sign = Os bydd yn cael ei dderbyn, byddwch yn cael cais i’w lofnodi{ $cited }. Ni all neb sy’n pleidleisio arno ei lofnodi hefyd.

register-title = Cofrestr penderfyniadau
register-empty = Nid oes penderfyniad wedi’i agor eto.
register-found = Penderfyniadau gyda “{ $sought }”
register-none-found = Nid oes penderfyniad â’r geiriau hyn. Rhowch gynnig ar lai ohonynt, neu ddechrau gair yn unig.
register-line = { $ref }, “{ $title }”: { $class }. { $state }
register-line-money = { $ref }, “{ $title }”: { $class }, { $amount }. { $state }
register-open = Ar agor i bleidleisiau tan { MEDDAL($moment) }.
register-open-undated = Ar agor.
register-withdrawn = Tynnwyd yn ôl.
register-closed = Caeodd { MEDDAL($date) }.
register-opened = Agorodd { MEDDAL($date) }.
register-more = Mae { $count ->
    [one] un arall
   *[other] { $count } arall
 } yn y cofnod: gofynnwch i’r ysgrifenyddiaeth.
home-waits = Yn aros amdanoch
home-waits-none = Nid oes dim yn aros amdanoch.
home-vote = Pleidleisiwch ar “{ $title }” erbyn { $moment }
home-vote-now = Pleidleisiwch ar “{ $title }”
home-open = Hefyd ar agor i bleidleisio
home-recent = Wedi cau’n ddiweddar
home-you = Cipolwg
home-place = { $body }: { $parts }.
home-alternate = { $alternate } dros aelod
home-alternates = Mae { $who } yn gweithredu drosoch ({ $alternate }).
home-acting-for = Rydych yn gweithredu dros: { $who }.
home-proxies-given = Mae eich procsi gan: { $who }.
home-instructed = { $ref }: pleidlais eich procsi yw { $choice } (cyfeirnod { $proxy }).
home-instructed-asked = { $ref }: pleidlais eich procsi fyddai { $choice } (cyfeirnod { $proxy }). Bydd yn cyfrif dim ond os bydd yr aelod yn derbyn.
home-proxies-held = Mae gennych brocsi: { $who }.
home-declared = { $count ->
    [0] Rydych wedi datgan nad oes gennych fuddiannau.
    [one] Rydych wedi datgan un buddiant.
    [two] Rydych wedi datgan { $count } fuddiant.
   *[other] Rydych wedi datgan { $count } buddiant.
  }
home-not-declared = Nid ydych wedi datgan eich buddiannau eto.
home-next-meeting = Cyfarfod nesaf: { $moment }.
button-home-alternate = Enwi { $alternate }
button-home-proxy = Rhoi procsi am gyfnod
button-home-meetings = Cyfarfodydd
button-home-acting = Pwy sy’n gweithredu dros bwy
button-home-votes = Fy mhleidleisiau
button-home-interests = Buddiannau a ddatganwyd
button-home-members = Aelodau
button-home-decisions = Cofrestr
button-home-help = Cymorth
home-no-body = Nid ydych yn perthyn i unrhyw gorff yma eto. Os yw hynny’n anghywir, rhowch wybod i’r ysgrifenyddiaeth.
conflict-intro-own = Rydych yn datgan gwrthdaro buddiannau ar { $decision }. Chi sy’n penderfynu a fyddwch yn pleidleisio.
own-ruling = A fyddwch yn pleidleisio arno?
own-ruling-no = Na, ni fyddaf yn cymryd rhan
own-ruling-yes = Byddaf, byddaf yn pleidleisio serch hynny
own-ruling-done-withdraw = Cofnodwyd: nid ydych yn cymryd rhan yn hyn, ac nid yw unrhyw bleidlais a fwriwyd gennych yn cyfrif mwyach. Os newidiwch eich meddwl, datganwch eto.
own-ruling-done-take-part = Cofnodwyd: rydych yn pleidleisio ar hyn serch hynny. Os newidiwch eich meddwl, datganwch eto.
