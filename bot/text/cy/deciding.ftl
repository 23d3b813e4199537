## Deciding: agreement before a vote, what is said beside it, the casting vote, votes recorded for others, urgent decisions

button-agree = Rwy’n cytuno
button-agree-long = Rwy’n cytuno â { $ref }
button-concern = Mae gennyf bryder
button-concern-long = Mae gennyf bryder ynghylch { $ref }
button-block = Rwy’n rhwystro hyn
button-block-long = Rwy’n rhwystro { $ref }
button-move-on = Symud ymlaen i’r bleidlais
button-lack-authority = Mae angen awdurdod arnaf
button-authority-given = Mae’r awdurdod gennyf nawr
button-position = Rhoi safbwynt ysgrifenedig
button-views = Rhannu eich barn
button-money-plan = Nid yw hyn yn y cynllun
button-money-back = Nid yw’n gwario arian wedi’r cyfan
button-money = Mae hyn yn gwario arian
button-casting-for = Pleidlais fwrw o blaid
button-casting-against = Pleidlais fwrw yn erbyn
button-casting-decline = Gwrthod ei rhoi
button-confirm-result = Cadarnhau bod y bleidlais yn iawn
button-record-vote = Cofnodi pleidlais rhywun arall
button-object = Nid fy mhleidlais i yw hon
button-again = Ailagor y mater
button-withdraw-objection = Tynnu’r gwrthwynebiad yn ôl
withdraw-objection-title = Tynnu’n ôl?
withdraw-objection-sure = Bydd y bleidlais a gofnododd yr ysgrifenyddiaeth ar eich rhan ar { $decision } yn cyfrif fel eich pleidlais chi. Ni allwch ddadwneud hyn.
button-open-urgent = Penderfynu ar frys

card-answer-by = *Atebwch erbyn { $token }*
card-answer-by-text = Atebwch erbyn { $moment }.
card-how-consensus = I ateb, agorwch y neges hon a thapio botwm.
card-consensus-first = Yn gyntaf, mae aelodau’n dweud a ydynt yn cytuno{ $cited }. Nid dyma’r bleidlais eto, a gallwch newid eich ateb.
card-consensus-open = Mae pawb yn gweld yr atebion. Nid yw peidio ag ateb yn cyfrif fel cytuno.
card-agreement-label = Cytundeb hyd yma:
card-agreed = { $agree ->
    [0] Nid oes neb wedi cytuno eto
    [one] Mae un aelod yn cytuno
   *[other] Mae { $agree } aelod yn cytuno
 }, { $concerns ->
    [0] nid oes gan neb bryder
    [one] mae gan un aelod bryder
   *[other] mae gan { $concerns } aelod bryderon
 }.
card-agreed-blocks = { $agree ->
    [0] Nid oes neb wedi cytuno eto
    [one] Mae un aelod yn cytuno
   *[other] Mae { $agree } aelod yn cytuno
 }, { $concerns ->
    [0] nid oes gan neb bryder
    [one] mae gan un aelod bryder
   *[other] mae gan { $concerns } aelod bryderon
 }, { $blocks ->
    [0] nid oes neb yn ei rwystro
    [one] mae un aelod yn ei rwystro
   *[other] mae { $blocks } aelod yn ei rwystro
 }.
card-deferral-label = Angen awdurdod cyn cytuno:
card-deferral = { $seats }. Os na fydd wedi dod cyn i’r bleidlais gau, bydd hyn yn mynd i’r cyfarfod nesaf{ $cited }.
card-positions-label = Safbwynt ysgrifenedig:
card-position = { $organisation }: { $choice }
card-positions-none = Nid yw’n cyfrif fel pleidlais na thuag at y cworwm{ $cited }.
card-recorded-label = Cofnodwyd gan yr ysgrifenyddiaeth:
card-casting = Rhoddodd { $who } y bleidlais fwrw { MEDDAL($date) }: { $choice }.
card-casting-declined = Gwrthododd { $who } roi’r bleidlais fwrw { MEDDAL($date) }.
card-confirmed = Cadarnhaodd { $who } { MEDDAL($date) } fod y bleidlais yn unol â’r rheolau.
card-confirmed-noting = Cadarnhaodd { $who } { MEDDAL($date) } fod y bleidlais yn unol â’r rheolau, a nododd: “{ $noted }”
card-to-confirm = Mae angen cadarnhau o hyd fod y bleidlais yn unol â’r rheolau{ $cited }.
said-agree = Mae { $seat } yn cytuno.
said-concern = Pryder gan aelod ({ $seat }): “{ $words }”
said-block = Mae { $seat } yn rhwystro hyn: “{ $words }”
said-lacks-authority = Mae angen awdurdod cyn cytuno: { $seat }.
said-position = { $organisation } ({ $seat }): { $choice }.
said-position-words = { $organisation } ({ $seat }): { $choice }. “{ $words }”
said-view = { $seat }: “{ $words }”
needed-said = Beth mae aelodau wedi’i ddweud
received-phone = dros y ffôn
received-e-mail = drwy e-bost
received-letter = drwy lythyr
tally-consensus = { $agree ->
    [one] Cytunodd un aelod
   *[other] Cytunodd { $agree } aelod
 }, { $concerns ->
    [0] ac ni wnaeth neb anghytuno
    [one] ac anghytunodd un aelod
   *[other] ac anghytunodd { $concerns } aelod
 }.

consensus-receipt-agree = Rydych yn cytuno â { $decision }. Nid pleidlais yw hon: os bydd un, byddwch yn cael cais i bleidleisio.
consensus-receipt-concern = Mae gennych bryder ynghylch { $decision }. Gall pob aelod ei ddarllen:
consensus-receipt-block = Rydych yn rhwystro { $decision }. Gall pob aelod ddarllen pam:
consensus-receipt-change = Gallwch newid eich ateb cyn { $moment }, oni bai bod { Y($chair) } yn symud ymlaen i bleidlais yn gyntaf.
concern-raised-concern = Mae gan { $who } bryder ynghylch { $decision }:
concern-raised-block = Mae { $who } yn rhwystro { $decision }:
concern-raised-next = Gallwch ei drafod, neu symud ymlaen i’r bleidlais nawr. Os na fydd hyn wedi’i ddatrys pan ddaw’r amser i ben, ni fydd cytundeb, a bydd angen penderfyniad newydd er mwyn pleidleisio.
concern-raised-noted = Mae hyn yn cael ei nodi, ac nid yw’n atal y penderfyniad. Dim ond rhwystr fyddai’n gwneud hynny.
concern-over = Nid oes angen i chi wneud dim mwy: nid oes cwestiwn i’r aelodau bellach ynghylch a ydynt yn cytuno.
move-on-title = Symud i’r bleidlais?
move-on-sure = { $decision }. Bydd pob aelod yn cael cais i bleidleisio. Ni allwch ddadwneud hyn.
vote-opened = Pleidleisiwch ar { $decision } erbyn { $moment }. Mae { $who } wedi symud ymlaen i’r bleidlais.
vote-opened-fresh = Defnyddiwch y cerdyn, neu’r neges a gewch gennyf. Nid yw atebion cynharach yn cyfrif fel pleidleisiau.
vote-called = Pleidleisiwch cyn { $moment }: { $decision }
vote-called-by = Mae { $who } wedi galw pleidlais ar y cynnig hwn o’r cynllun y cytunwyd arno.
vote-called-why = Mae angen pleidlais nawr ar y cynnig hwn o’r cynllun y cytunwyd arno.
vote-here = Pleidleisiwch ar { $decision }. Rydych yn y cyfarfod ar ran { $seat }.
vote-asked = Pleidleisiwch ar { $decision } erbyn { $moment }: nid oedd pob aelod yn cytuno.
vote-asked-fresh = Os gwnaethoch ateb yn gynharach, nid yw hynny’n cyfrif fel pleidlais.

commits-money-label = Gwariant:
money-said = Mae { $who } yn dweud bod hyn yn gwario arian: “{ $reason }” Felly mae’n cael ei benderfynu fel “{ $class }”, nid fel “{ $before }”{ $cited }.
money-told = Mae { $who } yn dweud bod { $decision } yn gwario arian:
money-told-rule = Mae bellach yn cael ei benderfynu fel “{ $class }”{ $cited }.
money-told-votes = Mae pleidleisiau cynharach yn dal i gyfrif.
money-told-plan = Mae { $who } yn dweud nad yw { $decision } yn y cynllun:
money-back-plan = Mae { $who } yn dweud bod { $decision } yn y cynllun wedi’r cyfan:
commits-money-label-plan = Ddim yn y cynllun:
money-back = Mae { $who } yn dweud nad yw { $decision } yn gwario arian wedi’r cyfan:
money-ruled = Mae { $who } wedi dyfarnu nad yw { $decision } yn gwario arian:
money-ruled-plan = Mae { $who } wedi dyfarnu bod { $decision } yn y cynllun:
money-this = hyn
money-quoted = { $said } “{ $reason }”
money-back-label = Ynghylch arian:
money-told-over = Mae hyn wedi newid ers hynny: gweler y neges fwy diweddar isod.
money-back-rule = Mae’n cael ei benderfynu fel “{ $class }” eto{ $cited }. Gall unrhyw aelod arall ddweud o hyd ei fod yn gwario arian.
money-unknown = Nid oes neb wedi enwi swm.
money-at-most = { $amount } ar y mwyaf.
money-told-moved = Bydd y bleidlais yn cau’n hwyrach, er mwyn i bawb gael yr amser sydd yn y cylch gorchwyl: { $moment }.
money-told-passed = Mae hynny ar ôl cyfarfod { $date }, a oedd i’w gadarnhau. Os caiff ei dderbyn, y cyfarfod cyntaf ar ôl y bleidlais fydd yn ei gadarnhau{ $cited }.
money-told-next = Ar hyn o bryd, cyfarfod { $date } yw hwnnw.
money-told-no-next = Nid yw’r cyfarfod hwnnw wedi’i alw eto.

statement-receipt-lacks-authority = Cofnodwyd: mae angen awdurdod arnoch cyn cytuno â { $decision }. Os na fydd wedi dod cyn i’r bleidlais gau, bydd hyn yn mynd i’r cyfarfod nesaf{ $cited }.
statement-receipt-position = Gall pob aelod ddarllen safbwynt ysgrifenedig eich sefydliad ({ $organisation }) ar { $decision }: { $choice }. Nid yw’n cyfrif fel pleidlais na thuag at y cworwm{ $cited }.
statement-receipt-view = Mae { $who } wedi cael eich barn ar { $decision }, a gall pob aelod ei darllen. Nid yw’n bleidlais: gallwch bleidleisio o hyd, anfon { $alternate } neu roi procsi.
statement-receipt-view-recused = Gall pob aelod ddarllen eich barn ar { $decision }, a’r dyfarniad bod gennych wrthdaro buddiannau. Nid oes gennych bleidlais ar hyn.
statement-receipt-view-alone = Gall pob aelod ddarllen eich barn ar { $decision }. Nid yw’n bleidlais.
statement-over = Mae hyn wedi’i dynnu’n ôl, neu mae rhywbeth mwy diweddar wedi cymryd ei le.
statement-shared-lacks-authority = Mae angen awdurdod ar { $who } cyn cytuno â { $decision }. Os na fydd wedi dod cyn i’r bleidlais gau, bydd hyn yn mynd i’r cyfarfod nesaf{ $cited }.
statement-shared-position = Mae { $who } wedi rhoi safbwynt ysgrifenedig ei sefydliad ({ $organisation }) ar { $decision }: { $choice }. Nid yw’n cyfrif fel pleidlais na thuag at y cworwm{ $cited }.
statement-shared-view = Mae { $who } wedi rhannu barn ar { $decision }. Nid yw’n bleidlais:

casting-asked = A ydych am roi’r bleidlais fwrw ar { $decision }? Mae’r bleidlais yn gyfartal ({ $for } o blaid, { $against } yn erbyn), a chi sydd â’r bleidlais fwrw{ $cited }.
casting-asked-how = Os byddwch yn gwrthod ei rhoi, ni chaiff y cynnig ei dderbyn. Ni allwch newid eich ateb.
casting-lapses-meeting = Daw’r bleidlais fwrw i ben pan fydd y cyfarfod yn cau.
casting-lapses-on = Daw’r bleidlais fwrw i ben ar ddiwedd { $date }.
casting-decline-title = Gwrthod rhoi’r bleidlais fwrw?
casting-decline-sure = Ni chaiff { $decision } ei dderbyn. Ni allwch newid hyn wedyn.
casting-result = { $result }: { $decision }.
casting-totals = Gyda’r bleidlais fwrw, roedd { $for } o blaid a { $against } yn erbyn.
casting-title = Rhoi’r bleidlais fwrw?
casting-sure = Eich pleidlais fwrw ar { $decision }: { $choice }. Ni allwch ei newid.
casting-settled = Rydych wedi rhoi’r bleidlais fwrw: { $choice }.
casting-given = { $result }: { $decision }. Mae { $who } wedi rhoi’r bleidlais fwrw: { $choice }.

confirmation-asked = Cadarnhewch fod y bleidlais ar { $decision } wedi’i chynnal yn unol â’r rheolau{ $cited }. Canlyniad: { $result }.
confirmation-how = Mae “Esbonio” yn dangos pwy gafodd eu cyfrif, a pham. Nid yw cadarnhau yn newid y canlyniad. Os oes rhywbeth o’i le, rhowch wybod i’r ysgrifenyddiaeth yn gyntaf.
confirmation-settled = Mae hyn wedi’i gadarnhau. Nid oes angen i chi wneud dim.

vote-recorded = Mae { $who } wedi cofnodi pleidlais aelod ar { $decision }. Aelod: { $seat }. Daeth i law { $received }. Mae gan yr aelod dderbynneb, a gall wrthwynebu.
recorded-receipt-notified = Mae’r ysgrifenyddiaeth wedi cofnodi pleidlais ar eich rhan ar { $decision }. Gwiriwch hi.
recorded-receipt = Gwiriwch hyn: mae’r ysgrifenyddiaeth wedi cofnodi eich pleidlais ar { $decision }: { $choice }. Daeth i law { $received }. Eich derbynneb: { $ballot }.
recorded-receipt-abstain = Gwiriwch hyn: mae’r ysgrifenyddiaeth wedi cofnodi eich bod yn ymatal ar { $decision }. Daeth hynny i law { $received }. Eich derbynneb: { $ballot }.
recorded-evidence = Nododd { $who }: “{ $words }”
recorded-how = Os yw hyn yn gywir, nid oes angen i chi wneud dim. Os nad yw, tapiwch “{ $object }”, ac ni fydd yn cyfrif bellach. Gallwch hefyd bleidleisio eich hun cyn { $moment }.
recorded-how-late = Os yw hyn yn anghywir, tapiwch “{ $object }”. Bydd y gwrthwynebiad ar gofnod, a bydd yr ysgrifenyddiaeth yn cael gwybod.
recorded-objected = Rydych wedi dweud nad eich pleidlais chi yw’r un a gofnodwyd ar eich rhan ar { $decision } ({ $ballot }).
recorded-objected-void = Nid yw’n cyfrif bellach. Gallwch bleidleisio cyn { $moment }.
recorded-objected-late = Roedd y bleidlais wedi cau, felly mae’r canlyniad a gyhoeddwyd yn aros ar gofnod. Mae’r ysgrifenyddiaeth a’r sianel wedi cael gwybod.
recorded-objected-mistake = Os gwnaethoch wrthwynebu drwy gamgymeriad, gallwch dynnu’r gwrthwynebiad yn ôl.
recorded-stands-again = Rydych wedi tynnu eich gwrthwynebiad yn ôl. Mae’r bleidlais a gofnodwyd ar eich rhan ar { $decision } yn cyfrif fel eich pleidlais chi ({ $ballot }).
objection-withdrawn = Mae { $who } wedi tynnu’n ôl y gwrthwynebiad i’r bleidlais a gofnododd yr ysgrifenyddiaeth ar { $decision } ({ $ballot }). Mae’r bleidlais honno’n dal i gyfrif.
vote-objected = Mae { $who } yn dweud bod y bleidlais a gofnododd yr ysgrifenyddiaeth ar { $decision } yn anghywir ({ $ballot }). Nid yw’n cyfrif bellach.
vote-objected-late = Mae { $who } yn dweud bod y bleidlais a gofnododd yr ysgrifenyddiaeth ar { $decision } yn anghywir ({ $ballot }). Roedd y bleidlais wedi cau, felly mae’r canlyniad a gyhoeddwyd yn aros ar gofnod.
vote-objected-why = Yng ngeiriau’r aelod: “{ $words }”
void-objected = Nid yw eich pleidlais { $ballot } ar { $decision } yn cyfrif bellach, am eich bod wedi’i gwrthwynebu.

nudge-vote = Nid yw teipio yn bwrw pleidlais, felly ni chofnodwyd dim. I bleidleisio ar { $decision }, tapiwch fotwm yma cyn { $moment }.
nudge-consent = Nid yw teipio yn cyfrif fel ateb, felly ni chofnodwyd dim. I ateb ar { $decision }, tapiwch fotwm yma cyn { $moment }.

urgent-decided = Mae { $who } wedi penderfynu ar frys: { $decision }
urgent-proposed = Mae { $who } am benderfynu ar frys: { $decision }
urgent-fallen = Heb ei benderfynu: { $decision }. Roedd { $who } am benderfynu hyn ar frys
urgent-why = Pam na allai aros: { $reason }
urgent-no-vote = Nid oes angen pleidlais ar benderfyniad brys{ $cited }.
urgent-while = Mae’r aelodau’n dal i bleidleisio ar yr un mater: { $ref }.
urgent-before = Roedd penderfyniad ar yr un mater o’r blaen, { $ref }: { $result }.

same-matter-earlier = Busnes cynharach:
same-matter-decision = { $title } ({ $ref })
same-matter-item = { $title } (agenda { $date })
same-matter-question = Ai’r un mater yw hwn?
same-matter-yes = Ie, yr un mater ydyw
    .gloss = Mae ei fuddiannau a’i ddyfarniadau yn gymwys.
same-matter-replaces = Ie, ac mae’n disodli { $ref }
    .gloss = Os caiff hwn ei dderbyn, daw’r penderfyniad cynharach i ben.
    .money = Os caiff hwn ei dderbyn, ni fydd y { $amount } cynharach yn cyfrif.
same-matter-adds = Ie, ac mae { $ref } yn dal i sefyll
    .gloss = Mae’r ddau benderfyniad yn gymwys.
    .money = Mae’r { $amount } cynharach yn cyfrif hefyd, fel gyda thaliad misol.
same-matter-no = Nage, mater gwahanol ydyw
    .gloss = Cofnodir eich ateb a’i ddangos i’r sawl sy’n dyfarnu.
same-matter-held-done = Nid yw hyn wedi’i benderfynu eto. Rhaid i { $who } gadarnhau yn gyntaf mai mater gwahanol ydyw. Cewch neges gyda’r ateb.
same-matter-ask-open = Ai’r un mater yw’r rhain? Os felly, mae’r buddiannau a’r dyfarniadau cynharach yn gymwys i’r ddau.
same-matter-ask-denied = Mae { $who } yn dweud mai materion gwahanol yw’r rhain. Os mai’r un mater ydynt, mae’r buddiannau a’r dyfarniadau cynharach yn gymwys i’r ddau.
same-matter-ask-held = Ai’r un mater yw’r rhain? Mae { $who } am gymryd cam gweithredu’r cadeirydd, ond mae ganddynt wrthdaro yn y mater cynharach. Mae’r cam yn aros am eich ateb.
same-matter-label-earlier = Cynharach:
same-matter-label-new = Newydd:
button-same-matter = Yr un mater
button-different-matter = Materion gwahanol
same-matter-reviewed-same = Mae { $who } yn dweud mai’r un mater ydyw.
same-matter-reviewed-different = Cadarnhaodd { $who } mai mater gwahanol ydyw.
same-matter-joined = Mae’r dyfarniadau cynharach yn gymwys o hyn ymlaen. Mae pleidlais sydd wedi cau yn cadw ei chanlyniad.
same-matter-taken = Mae cam gweithredu’r cadeirydd wedi’i gymryd, ac mae’r aelodau wedi cael gwybod.
same-matter-refused = Ni chymerwyd cam gweithredu’r cadeirydd.
same-matter-held = Mae cam gweithredu’r cadeirydd nawr yn aros am ateb ynghylch mater arall.
same-matter-failed = Ni chymerwyd cam gweithredu’r cadeirydd, am nad yw mewn trefn mwyach. Rhaid ei gyflwyno eto.
same-matter-denied = Mae { $who } yn dweud bod hwn yn fater gwahanol i un y mae ganddynt wrthdaro ynddo: { $earlier }.
same-matter-conflict = Mae gan { $who } wrthdaro mewn mater tebyg: { $earlier }.
finding-same-matter-unanswered = Dywedwch ai’r un mater yw hwn
    .next = Dewiswch ateb ar frig y ffurflen.
finding-recused-on-agenda-item = Cawsoch eich eithrio o’r mater hwn pan oedd ar agenda, felly ni allwch ei benderfynu ar eich pen eich hun
    .next = Gall yr aelodau ei benderfynu drwy bleidlais neu mewn cyfarfod.
finding-no-one-to-confirm = Ni phenderfynwyd hyn. Mae gennych wrthdaro mewn mater tebyg, ac ni all neb arall gadarnhau bod hwn yn wahanol
    .next = Gall yr aelodau ei benderfynu drwy bleidlais neu mewn cyfarfod.
finding-not-the-reviewer = Ni chofnodwyd eich ateb. Dim ond rhywun sy’n dyfarnu ar fuddiannau, heb wrthdaro yn y naill fater na’r llall, all ateb
    .next = Dywedwch wrth yr ysgrifennydd beth rydych yn ei wybod.
finding-matter-answered = Ni chofnodwyd eich ateb. Mae’r cwestiwn hwn eisoes wedi’i ateb
    .next = Mae’r neges gyda’r cwestiwn yn dangos yr ateb.

own-organisation = Eich pleidlais chi yw pleidlais eich sefydliad ({ $organisation }).
own-organisation-lead = Un bleidlais sydd gan eich sefydliad ({ $organisation }), a { $lead } sy’n ei bwrw. Dim ond os na fydd { $lead } yn pleidleisio y bydd eich pleidlais chi’n cyfrif.
own-organisation-shared = Un bleidlais sydd gan eich sefydliad ({ $organisation }). Mae’n cyfrif os yw pob un o’i aelodau sy’n pleidleisio yn cytuno.
own-organisation-none = Nid yw eich sedd yn siarad dros un sefydliad yn unig, felly nid yw eich pleidlais yn cael ei chyfrif. Rydych yn cyfrif tuag at y cworwm.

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
concern-intro = Mae gennych bryder ynghylch { $decision }. Tra bydd y pryder hwnnw’n parhau, nid oes cytundeb. Nid yw’n bleidlais. I’w dynnu’n ôl, dewiswch “Rwy’n cytuno”.
concern-intro-noted = Mae gennych bryder ynghylch { $decision }. Bydd yn cael ei nodi, ond nid yw’n atal y penderfyniad; dim ond rhwystr sy’n gwneud hynny. Nid yw’n bleidlais.
concern-words = Beth yw eich pryder?
against-intro = Rydych yn pleidleisio yn erbyn { $decision }. Yma dim ond gyda rheswm y mae pleidlais yn erbyn yn cyfrif{ $cited }. Dangosir y rheswm lle bynnag y dangosir eich pleidlais.
against-reason = Pam rydych yn erbyn?
    .hint = Mewn brawddeg neu ddwy. Gall pob aelod ei ddarllen.
block-intro = Rydych yn rhwystro { $decision }. Tra byddwch yn gwneud hynny, nid oes cytundeb. Nid yw’n bleidlais. I’w dynnu’n ôl, dewiswch “Rwy’n cytuno”.
block-words = Pam rydych yn ei rwystro?
    .hint = Mewn brawddeg neu ddwy. Gall pob aelod ei ddarllen.
position-intro = Rydych yn dweud yn ysgrifenedig, cyn y bleidlais, beth mae eich sefydliad am ei gael ar { $decision }. Gall pob aelod ei ddarllen. Nid yw’n cyfrif fel pleidlais na thuag at y cworwm{ $cited }.
position-organisation = Ar ran pa sefydliad?
position-choice = Beth yw ei safbwynt?
position-words = Unrhyw beth i’w ychwanegu
    .hint = Gall pob aelod ei ddarllen.
views-intro = Gall { Y($chair) } a phob aelod ddarllen eich barn ar { $decision }. Nid yw’n cyfrif fel pleidlais na thuag at y cworwm.
views-words = Eich barn
    .hint = Os ydych am iddi gyfrif, pleidleisiwch, neu rhowch brocsi.
plan-vote-title = Galw pleidlais?
plan-vote-sure = Gofynnir i bob aelod bleidleisio, gyda dyddiad cau newydd. Ni chaiff y cynnig ei dderbyn os bydd rhy ychydig o blaid. Ni ellir dadwneud hyn.
button-call-vote = Galw pleidlais
title-money-plan = Ddim yn y cynllun
submit-money-plan = Cadarnhau
title-money-back = Dim gwariant
submit-money-back = Cadarnhau
money-back-intro = Rydych yn tynnu’n ôl eich bod wedi dweud bod { $decision } yn gwario arian. Ni allwch ddweud hynny eto am y penderfyniad hwn; gall pob aelod arall.
money-rule-intro = Mae { $who } yn dweud bod { $decision } yn gwario arian: “{ $reason }” Rydych yn dyfarnu nad yw’n gwario dim. Bydd pawb yn cael gwybod, gyda’ch rheswm. Os bydd aelod arall wedyn yn dweud ei fod yn gwario arian, hynny fydd yn cyfrif.
money-back-reason = Pam nad yw’n gwario arian?
money-amount = Faint ar y mwyaf?
    .hint = Mewn punnoedd, fel 12,500. Gadewch hwn yn wag os nad oes neb yn gwybod.
title-money = Mae’n gwario arian
submit-money = Cadarnhau
money-intro = Os yw { $decision } yn gwario arian, bydd angen: { $needs }{ $cited }. Mae pleidleisiau cynharach yn dal i gyfrif. Bydd pawb yn cael gwybod mai chi ddywedodd hynny, a pham. Gallwch ei dynnu’n ôl nes i’r bleidlais gau.
money-intro-plan = Os nad yw { $decision } yn y cynllun, bydd yn cael ei benderfynu fel unrhyw wariant arall, a bydd angen: { $needs }{ $cited }. Mae pleidleisiau cynharach yn dal i gyfrif. Bydd pawb yn cael gwybod mai chi ddywedodd hynny, a pham. Gallwch ei dynnu’n ôl nes i’r bleidlais gau.
money-reason-plan = Beth sydd ddim yn y cynllun?
money-reason = Pa arian mae’n ei wario?
    .hint = Mewn brawddeg neu ddwy. Gall pob aelod ei ddarllen. Os nad oes neb yn gwybod beth yw’r gost, dywedwch hynny.
record-intro = Defnyddiwch hwn ar gyfer pleidlais ar { $decision } a ddaeth atoch dros y ffôn, drwy e-bost neu drwy lythyr. Bydd y sianel yn cael gwybod ar unwaith. Bydd yr aelod yn cael derbynneb, a gall wrthwynebu.
record-seat = Pleidlais pwy yw hon?
record-choice = Sut pleidleisiodd yr aelod?
record-received = Sut daeth y bleidlais atoch?
record-evidence = Pa gofnod sydd gennych ohoni?
record-reason = Pam maen nhw yn erbyn? Mae angen rheswm dros bleidlais yn erbyn.
    .hint = Pwy gymerodd yr alwad a phryd, neu ble mae’r neges yn cael ei chadw. Dim ond chi a’r aelod sy’n gweld hyn.
record-nobody = Nid oes pleidlais i chi ei chofnodi: mae pawb sydd â hawl i bleidleisio wedi gwneud hynny.
object-intro = Rydych yn dweud nad eich pleidlais chi yw’r un a gofnodwyd ar eich rhan ar { $decision }. Ni fydd yn cyfrif bellach.
object-intro-late = Rydych yn dweud nad eich pleidlais chi oedd yr un a gofnodwyd ar eich rhan ar { $decision }. Mae’r bleidlais wedi cau, felly mae’r canlyniad a gyhoeddwyd yn aros ar gofnod. Bydd yr ysgrifenyddiaeth a’r sianel yn cael gwybod.
object-words = A ydych am ddweud pam?
    .hint = Gall pob aelod ei ddarllen.
confirm-result-intro = Rydych yn cadarnhau bod y bleidlais ar { $decision } wedi’i chynnal yn unol â’r rheolau{ $cited }. Nid yw hyn yn newid y canlyniad, ac ni allwch ei ddadwneud.
confirm-result-note = Unrhyw beth i’w nodi
    .hint = Gall pob aelod ei ddarllen.
urgent-intro = Rydych yn penderfynu hyn ar eich pen eich hun, ar ran y grŵp cyfan{ $cited }. Nid oes pleidlais. Bydd pob aelod yn cael gwybod cyn gynted ag y byddwch yn anfon y ffurflen hon.
urgent-text-hint = Union eiriau’r penderfyniad. Ni allwch eu newid wedyn.
urgent-reason = Pam na all hyn aros?
    .hint = Dywedwch pam nad oes amser am gyfarfod, nac am bleidlais rhwng cyfarfodydd. Bydd pob aelod yn darllen hyn.

concern-done = Cofnodwyd. Gall pob aelod ei ddarllen ar y cerdyn.
against-done = Mae eich pleidlais yn erbyn wedi’i chofnodi, gyda’i rheswm. Mae derbynneb mewn neges breifat.
position-done = Cofnodwyd. Gall pob aelod ei ddarllen ar y cerdyn.
views-done = Cofnodwyd. Nid yw eich barn yn bleidlais.
money-done = Cofnodwyd. Mae’r sianel a phawb sy’n pleidleisio wedi cael gwybod.
vote-recorded-done = Cofnodwyd. Mae’r sianel wedi cael gwybod. Mae gan yr aelod dderbynneb, a gall wrthwynebu.
not-so-done = Cofnodwyd. Os dywedoch fod y cofnod yn anghywir, mae’r sianel a’r ysgrifenyddiaeth wedi cael gwybod.
objected-done = Cofnodwyd. Mae’r ysgrifenyddiaeth a’r sianel wedi cael gwybod.
result-confirmed-done = Cofnodwyd: roedd y bleidlais yn unol â’r rheolau.
urgent-decided-done = Cofnodwyd. Mae pob aelod wedi cael gwybod, gyda’ch rheswm.
agree-done = Rydych yn cytuno â { $ref }. Nid pleidlais yw hon.
moved-on-done = Mae’r bleidlais ar { $ref } ar agor, ac mae’r aelodau’n cael cais i bleidleisio.
lacking-done = Cofnodwyd: mae angen awdurdod arnoch cyn cytuno â { $ref }.
authority-given-done = Cofnodwyd: mae gennych yr awdurdod ar { $ref } nawr. Pleidleisiwch.


votes-title = Eich pleidleisiau a’ch derbynebau
votes-empty = Nid ydych wedi pleidleisio ar ddim eto.
votes-line = { $ref }, “{ $title }”: { $choice }, derbynneb { $ballot }, { $moment }. { $state }
votes-line-alternate = { $ref }, “{ $title }”: { $choice }, yn lle { $seat }, derbynneb { $ballot }, { $moment }. { $state }
votes-line-proxy = { $ref }, “{ $title }”: { $choice }, drwy brocsi ({ $who }), cyfeirnod { $ballot }, { $moment }. { $state }
votes-counts = Mae’n cyfrif.
votes-ended-superseded = Mae pleidlais ddiweddarach wedi cymryd ei lle.
votes-ended-recused = Nid yw’n cyfrif bellach, oherwydd gwrthdaro buddiannau.
votes-ended-withdrawn = Mae’r penderfyniad wedi’i dynnu’n ôl.
votes-ended-not-sent = Mae’r aelod yn dweud nad yw wedi eich anfon.
votes-ended-named-came = Daeth y person yr oedd yr aelod wedi’i enwi, ac ef neu hi sy’n pleidleisio.
votes-ended-objected = Rydych wedi dweud nad eich pleidlais chi yw hon.
votes-ended-offered = Bydd yn cyfrif dim ond os caiff y procsi ei dderbyn.
votes-ended-declined = Gwrthodwyd y procsi, felly nid yw’n cyfrif.
votes-ended-other = Nid yw’n cyfrif bellach.
votes-recorded = Yr ysgrifenyddiaeth a’i cofnododd ar eich rhan, { $received }.
votes-more = Dim ond y rhai diweddaraf sydd yma.

finding-no-consensus-sought = Nid oes cwestiwn i’r aelodau ar hyn o bryd ynghylch a ydynt yn cytuno â { $ref }
    .next = Os yw ar agor, pleidleisiwch â’r botymau ar ei gerdyn.
finding-vote-already-open = Mae’r aelodau eisoes yn cael eu holi am { $ref }
    .next = Defnyddiwch y botymau ar ei gerdyn.
finding-no-block = Nid yw’r cylch gorchwyl yn caniatáu rhwystro: mae pryder yn ddigon
    .next = Dewiswch “Mae gennyf bryder”.
finding-vote-comes-later = Nid oes pleidlais ar { $ref } eto: yn gyntaf, mae aelodau’n dweud a ydynt yn cytuno
    .next = Atebwch â’r botymau ar ei gerdyn. Os bydd pleidlais, byddwch yn cael cais i bleidleisio.
finding-seat-has-answered = Mae rhywun arall eisoes wedi ateb ar ran { $seat }, a’r ateb hwnnw sy’n cyfrif
    .next = Siaradwch â’r person hwnnw: gall newid yr ateb nes i’r bleidlais gau.
finding-not-moving-on = Dim ond cadeirydd y cyfarfod all symud ymlaen i’r bleidlais
    .next = Os nad ydych yn cytuno, dewiswch “Mae gennyf bryder”.
finding-too-late-to-vote = Nid oes digon o amser ar ôl ar gyfer pleidlais ar { $ref }, sy’n cau { MEDDAL($closes_at) }
    .next = Gadewch iddo gau. Yna dewiswch “Ailagor y mater” yn ei esboniad: mae’r penderfyniad newydd yn dechrau â’r bleidlais.
finding-words-empty = Ysgrifennwch ychydig eiriau
finding-words-too-long = Mae hyn yn rhy hir; nifer y nodau i’w tynnu allan: { $over ->
    [one] un
   *[other] { $over }
 }
finding-no-deferral = Nid yw’r cylch gorchwyl yn gohirio mater am fod angen awdurdod ar aelod
    .next = Gallwch ymatal, neu ddweud wrth { Y($chair) } beth sydd ei angen arnoch.
finding-money-by-members = Dim ond aelodau sydd â phleidlais ar hyn all ddweud ei fod yn gwario arian
    .next = Dywedwch wrth { Y($chair) } neu unrhyw aelod: gall pob un ohonynt ei ddweud.
finding-not-your-word = Dim ond y person a ddywedodd ei fod yn gwario arian all dynnu hynny’n ôl
    .next = Siaradwch â’r person hwnnw, neu dywedwch wrth { Y($chair) }.
finding-no-money-said = Nid oes neb yn dweud bod y penderfyniad hwn yn gwario arian
    .next = Nid oes angen i chi wneud dim.
finding-money-said-before = Rydych wedi dweud hynny o’r blaen, ac mae wedi’i dynnu’n ôl
    .next = Gall unrhyw aelod arall ddweud ei fod yn gwario arian.
finding-money-taken-back = { $planned ->
    [yes] Mae { $by } yn dweud bod hyn yn y cynllun wedi’r cyfan, felly nid yw’n cael ei benderfynu fel gwariant arall bellach
   *[no] Mae { $by } yn dweud nad yw hyn yn gwario arian wedi’r cyfan, felly nid yw’r rheol ar gyfer arian yn berthnasol bellach
 }
    .next = Gofynnwch i bawb sydd yma a yw hynny’n wir. Gall unrhyw un sy’n anghytuno ddweud hynny ar y cerdyn.
finding-money-just-taken-back = Rydych newydd ddweud nad yw’r rheol ar gyfer arian yn berthnasol, felly mae gan eraill { $minutes ->
    [two] { $minutes } funud
   *[other] { $minutes } munud
 } i anghytuno
    .next = Gofynnwch i bawb sydd yma, ac yna caewch y bleidlais.
finding-money-stands = Gallwch ddyfarnu’n wahanol dim ond os cafodd y mater ei ailagor oherwydd hyn, os un aelod yn unig sy’n ei ddweud, ac os nad oes swm wedi’i enwi
    .next = Gofynnwch i’r person a’i dywedodd ei dynnu’n ôl, neu gadewch i’r bleidlais fynd ymlaen fel un am arian.
finding-judged-as-money = Mae eisoes yn cael ei benderfynu fel “{ $class }”, sydd ar gyfer arian
    .next = Nid oes angen i chi wneud dim.
finding-no-money-class = Nid oes rheol ar wahân ar gyfer arian yn y cylch gorchwyl, felly ni fyddai dim yn newid
    .next = Gallwch bleidleisio yn ei erbyn, neu ddewis “Rhannu eich barn”.
finding-nothing-to-take-back = Nid yw’r cofnod yn dweud bod angen awdurdod yma: { $seat }
    .next = Gallwch bleidleisio.
finding-no-position-wanted = Nid yw’r cylch gorchwyl yn rhoi pwys ar safbwynt ysgrifenedig
    .next = Gallwch ddewis “Rhannu eich barn” yn lle hynny.
finding-no-organisation = Nid yw eich sedd yn siarad dros unrhyw sefydliad
    .next = Gallwch ddewis “Rhannu eich barn” yn lle hynny.
finding-organisation-unknown = Nid yw eich sedd yn siarad dros y sefydliad hwnnw
    .next = Dewiswch un y mae’n siarad drosto.
finding-not-the-secretariat = Dim ond yr ysgrifenyddiaeth all gofnodi pleidlais a ddaeth dros y ffôn, drwy e-bost neu drwy lythyr
    .next = Anfonwch hi ymlaen i’r ysgrifenyddiaeth, neu gofynnwch i’r aelod bleidleisio yma.
finding-own-vote-recorded = Ni allwch gofnodi eich pleidlais eich hun fel hyn
    .next = Pleidleisiwch â’r botymau ar y cerdyn.
finding-nobody-in-seat = Nid oedd neb yn y sedd honno pan gafodd y penderfyniad ei agor
    .next = Dim ond y rhai a oedd mewn sedd bryd hynny all bleidleisio arno.
finding-no-recorded-vote = Nid yw’r ysgrifenyddiaeth wedi cofnodi pleidlais ar eich rhan ar y penderfyniad hwn
    .next = Nid oes angen i chi wneud dim.
finding-votes-themselves = Mae { $seat } wedi gwrthwynebu pleidlais a gofnodwyd ar ran yr aelod, felly ni allwch gofnodi un arall
    .next = Gofynnwch i’r aelod bleidleisio’n bersonol cyn i’r bleidlais gau.
finding-already-objected = Rydych eisoes wedi gwrthwynebu’r bleidlais { $ballot }
    .next = Nid oes angen i chi wneud dim. Os oedd yn gamgymeriad a’r bleidlais wedi cau, gallwch dynnu’r gwrthwynebiad yn ôl yn y neges gyda’ch derbynneb.
finding-no-objection = Nid oes gennych wrthwynebiad yma i’w dynnu’n ôl
    .next = Nid oes angen i chi wneud dim.
finding-opened-again = Mae’r mater wedi’i ailagor fel { $ref }, felly ni allwch dynnu’r gwrthwynebiad yn ôl bellach
    .next = { $ref } sy’n cyfrif.
finding-counted-in-minutes = Mae cofnodion y cyfarfod hwnnw wedi’u cymeradwyo, ac maent yn dweud pwy oedd yno ar gyfer { $ref }
    .next = I benderfynu’r mater eto, gellir ei ailagor.
finding-still-in-dispute = Ni chytunwyd ar { $ref } am yr eildro, felly’r weithdrefn anghydfod sy’n ymdrin â’r mater hwn
    .next = Pan fydd honno wedi dod i ben, dywedwch hynny o dan /quorate done. Yna gellir pleidleisio arno eto.
finding-overtaken = Mae’r mater wedi’i ailagor fel { $ref }, felly nid oes dim mwy yn dilyn o’r penderfyniad hwn
    .next = { $ref } sy’n cyfrif. Os cafodd hwnnw ei agor drwy gamgymeriad, gellir ei dynnu’n ôl tra bydd ar agor.
finding-not-the-casting-voter = Dim ond cadeirydd y cyfarfod all roi’r bleidlais fwrw
    .next = Mae’r cadeirydd eisoes wedi cael y cais.
finding-casting-given = Mae’r bleidlais fwrw eisoes wedi’i rhoi: { $choice }
    .next = Ni ellir ei newid. Gellir ailagor y mater fel penderfyniad newydd.
finding-casting-ended = { $why ->
    [declined] Gwrthodwyd rhoi’r bleidlais fwrw
    [lapsed] Mae’r bleidlais fwrw wedi dod i ben
   *[other] Nid oes neb ar ôl a all roi’r bleidlais fwrw
 }
    .next = Nid yw’r cynnig wedi’i dderbyn. Gellir ei gyflwyno eto fel cynnig newydd.
finding-casting-vote-first = Mae { $ref } ar yr un mater, ac mae’n gyfartal ac yn aros am bleidlais fwrw
    .next = Rhaid i’r sawl sydd â’r bleidlais fwrw ei rhoi neu ei gwrthod yn gyntaf. Neu rhowch y cynnig cyfartal eto yn yr un geiriau.
finding-casting-awaits-ruling = Rydych wedi datgan buddiant yn yr eitem hon, ac nid oes dyfarniad arno eto
    .next = Os bydd y dyfarniad yn caniatáu i chi bleidleisio, gallwch roi neu wrthod y bleidlais fwrw bryd hynny.
finding-no-tie-to-break = Nid yw { $ref } yn gyfartal ac yn aros am bleidlais fwrw
    .next = Nid oes angen i chi wneud dim.
finding-not-the-confirmer = Dim ond cadeirydd y cyfarfod all gadarnhau bod pleidlais yn unol â’r rheolau
    .next = Mae’r cadeirydd eisoes wedi cael y cais. Os oes rhywbeth o’i le, rhowch wybod i’r cadeirydd neu i’r ysgrifenyddiaeth.
finding-no-confirmation-wanted = Nid oes angen i neb gadarnhau’r bleidlais ar { $ref }
    .next = Nid oes angen i chi wneud dim.
finding-already-confirmed = Mae hyn eisoes wedi’i gadarnhau
    .next = Nid oes angen i chi wneud dim.
finding-never-extended = Ni ellir symud dyddiad cau ar ôl i benderfyniad agor, felly mae { $ref } yn cadw’r un sydd ar ei gerdyn
    .next = Ar ôl iddo gau neu gael ei dynnu’n ôl, dewiswch “Ailagor y mater”: bydd y ffurflen wedi’i llenwi, heblaw am y dyddiad cau.
finding-which-decision = Gallech fod yn golygu mwy nag un penderfyniad: { $refs }
    .next = Dewiswch un yma, neu teipiwch ei gyfeirnod ar ôl y gorchymyn.
finding-no-decision-here = Nid oes penderfyniad ar agor yma
    .next = Teipiwch ei gyfeirnod ar ôl y gorchymyn; mae /quorate decisions yn eu rhestru.
finding-none-closed-here = Nid oes penderfyniad wedi cau yma eto
    .next = Teipiwch ei gyfeirnod ar ôl y gorchymyn; mae /quorate decisions yn eu rhestru.
carries-consensus = Cytundeb: mae digon o aelodau’n ateb, ac nid oes neb yn anghytuno{ $cited }. Fel arall mae angen pleidlais. { $rule }
class-alone = nid oes angen neb arall
class-alone-signature = mae angen llofnodwr
tally-agreed-there = Consensws: { $there ->
    [one] cymerodd un aelod ran, heb wrthwynebu.
   *[other] cymerodd { $there } aelod ran, ac ni wrthwynebodd neb.
 }
tally-agreed-denied = { $said } Dyna sydd yn y cofnod. Ers hynny, mae’r rhain wedi dweud nad yw’n gywir: { $seats }.
as-recorded = Yn ôl y cofnod: { $said }
tally-agreed = { $agree ->
    [one] Cytunodd un aelod.
   *[other] Cytunodd { $agree } aelod.
 }
you-answered = Rydych wedi ateb: { $answer }. Gallwch newid eich ateb ar y cerdyn cyn { $moment }.
you-owe-answer = Nid ydych wedi ateb eto. Gallwch ateb cyn { $moment }.
nothing-asked = Nid oes neb yn gofyn hynny ynghylch { $ref } ar hyn o bryd. Mae /quorate decisions yn dangos hynt pob penderfyniad.

## An organisation must still agree
button-need-approval = Rhaid i fy sefydliad gytuno o hyd
help-vote-approval = rhaid i’ch sefydliad gytuno o hyd cyn ei roi ar waith
approval-done = Cofnodwyd: rhaid i’ch sefydliad gytuno â { $ref } o hyd.
duty-approval = dweud pan fydd eich sefydliad wedi cymeradwyo “{ $title }”
next-approval = Ni ellir ei roi ar waith eto. Rhaid i sefydliadau’r aelodau hyn gytuno o hyd: { $seats }{ $cited }.
next-authority = Mae’n mynd ar agenda’r cyfarfod nesaf. Tan hynny, mae’r aelodau hyn yn gofyn i’w sefydliadau am awdurdod: { $seats }{ $cited }.
statement-receipt-approval = Cofnodwyd: rhaid i’ch sefydliad gytuno â { $decision } o hyd. Ni ellir ei roi ar waith cyn hynny{ $cited }. Gofynnwch i’ch sefydliad. Byddwch yn cael nodyn atgoffa; pan fydd wedi cytuno, nodwch fod hyn wedi’i wneud.
statement-shared-approval = Mae { $who } yn dweud bod rhaid i’w sefydliad gytuno â { $decision } o hyd. Ni ellir ei roi ar waith cyn hynny{ $cited }.
card-approval-label = Rhaid cytuno o hyd:
card-approval = sefydliad { $seats }, cyn rhoi dim ar waith{ $cited }.
finding-no-approval-wanted = Nid yw’r cylch gorchwyl yn gofyn i sefydliadau gytuno â’r hyn y mae eu haelodau wedi cytuno arno
    .next = Dywedwch hynny yn y drafodaeth, neu pleidleisiwch yn erbyn.
finding-approval-too-late = Mae’n rhy hwyr i ddweud hynny am { $ref }
    .next = Dewch â’r mater i’r cyfarfod nesaf.

## A member proposes a decision outside a meeting
title-propose = Cynnig penderfyniad
submit-propose = Cynnig
propose-intro = { $why } Gallwch gynnig un yma. Mae’n mynd ar unwaith at y rhai sy’n gallu ei agor, a byddwch yn cael gwybod beth yw eu hateb.
proposed-done = Anfonwyd at y rhai sy’n gallu ei agor. Byddwch yn cael neges pan fyddant wedi ateb.
proposal-made = Mae { $who } yn cynnig penderfyniad y tu allan i gyfarfod: “{ $title }”. Corff: { $body }.{ $amount } A wnewch chi ei agor?
proposal-amount = { " " }Swm: { $amount }.
proposal-taken-up = Mae { $by } wedi’i agor fel { $ref }.
proposal-declined = Mae { $by } wedi’i wrthod: { $reason }
proposal-taken-up-yours = Mae { $by } wedi agor eich cynnig “{ $title }” fel penderfyniad: { $ref }.
proposal-declined-yours = Mae { $by } wedi gwrthod eich cynnig “{ $title }”: { $reason }
button-proposal-take = Ei agor fel penderfyniad
button-proposal-decline = Gwrthod
title-proposal-decline = Gwrthod y cynnig
submit-proposal-decline = Gwrthod
proposal-reason = Pam nad ydych yn ei agor?
    .hint = Bydd y person a’i cynigiodd yn darllen hyn.
proposal-declined-done = Cofnodwyd. Mae’r person a’i cynigiodd wedi cael gwybod pam.
proposal-over = Mae rhywun eisoes wedi ateb y cynnig hwn, neu ni allwch chi ei agor bellach.
duty-proposal = ateb y penderfyniad arfaethedig “{ $title }”
finding-nobody-to-open = Nid oes neb mewn swydd sy’n gallu agor penderfyniad y tu allan i gyfarfod
    .next = Dewch â’r mater i’r cyfarfod nesaf.
finding-proposal-answered = Mae’r cynnig hwn eisoes wedi cael ateb
    .next = Gofynnwch i’r person a’i hatebodd.

## Who is counted at a meeting on somebody else's word
counted-agreed = Gwiriwch hyn: mae { $who } wedi cofnodi eich bod yng nghyfarfod { $date }, ac yn cytuno â { $decision }:
counted-ratified = Gwiriwch hyn: mae { $who } wedi cofnodi { $answer ->
    [refused] eich bod yng nghyfarfod { $date }, a wrthododd gadarnhau { $decision }:
    [against] eich bod yng nghyfarfod { $date }, ac wedi pleidleisio yn erbyn cadarnhau { $decision }. Cafodd ei gadarnhau:
    [abstained] eich bod yng nghyfarfod { $date }, ac wedi ymatal pan gadarnhaodd { $decision }:
    [agreed] eich bod yng nghyfarfod { $date }, ac wedi cytuno i gadarnhau { $decision }.
   *[none] eich bod mewn cyfarfod a gafodd gais ynghylch { $decision }:
 }
counted-silent = Gwiriwch hyn: mae { $who } wedi cofnodi eich bod yng nghyfarfod { $date } pan bleidleisiodd ar { $decision }. Ni wnaethoch bleidleisio:
counted-proxied = Gwiriwch hyn: mae { $who } wedi cofnodi eich bod yng nghyfarfod { $date } pan bleidleisiodd ar { $decision }. Roeddech wedi rhoi procsi, ac ni wnaethoch bleidleisio eich hun:
counted-gone = Gwiriwch hyn: mae { $who } wedi cofnodi eich bod wedi gadael cyfarfod { $date } cyn iddo benderfynu ar { $decision }:
counted-how-agreed = Os nad oeddech yno, neu os nad oeddech yn cytuno, tapiwch “{ $button }”.
counted-how-ratified = Os yw hynny’n anghywir, tapiwch “{ $button }”.
counted-how-silent = Os nad oeddech yno, neu os oeddech yn erbyn ond heb gael cyfle i ddweud hynny, tapiwch “{ $button }”.
counted-how-proxied = Mae’r canlyniad yn dibynnu ar hyn: mae eich procsi’n cyfrif dim ond os nad oeddech yno. Dywedwch pa un sy’n wir: tapiwch “{ $button }”.
counted-how-settled = Nid yw’r canlyniad yn dibynnu ar eich ateb. Os oes rhywbeth yn anghywir, tapiwch “{ $button }”.
counted-how-gone = Os oeddech yno o hyd ac nad oeddech yn cytuno, tapiwch “{ $button }”. Bydd hynny’n wir hefyd am yr hyn a benderfynwyd wedyn.
counted-said-absent = Rydych wedi dweud nad oeddech yno. Mae’r sianel wedi cael gwybod.
counted-said-agreeing = Rydych wedi dweud nad oeddech yn cytuno. Mae’r sianel wedi cael gwybod.
count-denied-absent = Mae { $who } yn dweud bod y cofnod o { $decision } yn anghywir: “Nid oeddwn yno.”
count-denied-agreeing = Mae { $who } yn dweud bod y cofnod o { $decision } yn anghywir: “Nid oeddwn yn cytuno.”
count-denied-nothing = Mae { $who } bellach yn dweud bod y cofnod o { $decision } yn gywir.
button-were-you-there = Dweud a oeddwn yno
button-not-so = Nid yw hynny’n gywir
button-not-so-again = Newid yr hyn a ddywedais
title-not-so = Nid yw’n gywir
submit-not-so = Anfon
not-so-intro-agreed = Mae’r cofnod yn dweud eich bod yn y cyfarfod, ac yn cytuno â { $decision }.
not-so-intro-ratified = Mae’r cofnod yn dweud eich bod yn y cyfarfod a gafodd gais i gadarnhau { $decision }.
not-so-intro-silent = Mae’r cofnod yn dweud eich bod yn y cyfarfod pan bleidleisiodd ar { $decision }, ac na wnaethoch bleidleisio.
not-so-intro-proxied = Mae’r cofnod yn dweud eich bod yn y cyfarfod pan bleidleisiodd ar { $decision }. Roeddech wedi rhoi procsi, sy’n cyfrif dim ond os nad oeddech yno.
not-so-intro-gone = Mae’r cofnod yn dweud eich bod wedi gadael y cyfarfod cyn iddo benderfynu ar { $decision }.
not-so-told = Os dywedwch fod hyn yn anghywir, bydd y sianel yn cael gwybod, gyda’ch enw.
not-so-said = Beth sy’n gywir?
not-so-absent-agreed = Nid oeddwn yno
not-so-absent-ratified = Nid oeddwn yno
not-so-absent-proxied = Nid oeddwn yno: mae fy mhrocsi’n cyfrif
not-so-agreeing-proxied = Roeddwn yno ac yn erbyn, ond ni ofynnodd neb i mi
not-so-nothing-proxied = Roeddwn yno, ac nid oeddwn am bleidleisio
not-so-absent-silent = Nid oeddwn yno
not-so-agreeing-agreed = Roeddwn yno, ac nid oeddwn yn cytuno
not-so-agreeing-ratified = Roeddwn yno, ac nid oeddwn yn cytuno
not-so-agreeing-silent = Roeddwn yno ac yn erbyn, ond ni ofynnodd neb i mi
not-so-agreeing-gone = Roeddwn yno o hyd, ac nid oeddwn yn cytuno
not-so-nothing-agreed = Roeddwn yno, ac yn cytuno
not-so-nothing-ratified = Mae’r hyn sydd yn y cofnod amdanaf yn gywir
not-so-nothing-silent = Roeddwn yno, ac nid oeddwn am bleidleisio
not-so-nothing-gone = Roeddwn wedi gadael
there-on-word = Aelodau sydd yn y cofnod fel rhai presennol: { $there }. Heb bleidleisio, a rhywun arall wedi nodi eu bod yno: { $count }. Os nad oeddech yno, neu os na ofynnodd neb i chi, dywedwch hynny: /quorate object { $ref }
agreed-on-word = Mae { $who } wedi cofnodi bod pawb yn cytuno. { $noted ->
    [0] Roedd pob un o’r { $there } aelod a gafodd eu cyfrif wedi dweud eu hunain eu bod yno.
   *[other] Aelodau a gafodd eu cyfrif: { $there }. Rhywun arall wedi nodi eu bod yno: { $noted }.
 } Os nad oeddech yn cytuno, dywedwch hynny: /quorate object { $ref }

## What goes to the body above
button-report = Anfon
title-report = At y corff uwch
submit-report = Anfon
help-look-after-parent = dweud i ba gorff y mae eich corff chi’n adrodd
help-look-after-report = anfon adroddiad, cynllun neu gofnodion at y corff uwch
report-intro = Bydd hwn yn mynd at y corff uwch ({ $to }). Bydd ei ysgrifenyddiaeth yn cael gwybod ar unwaith.
report-intro-outside = Mae hwn ar gyfer y corff uwch ({ $to }), nad yw yn y man gwaith Slack hwn. Byddaf yn ei gadw ar gofnod, ac yn rhoi’r testun i chi i’w anfon.
report-no-parent = Nid oes neb wedi dweud eto i ba gorff y mae eich corff chi’n adrodd. Gall y sawl sy’n ei redeg wneud hynny: teipiwch /quorate parent.
report-duty = Pa ddyletswydd y mae hwn yn ei chyflawni?
report-no-duty = Dim un: ni ofynnodd neb amdano
report-title = Beth ydyw?
    .hint = Fel y dylai ymddangos ar yr agenda: adroddiad, cynllun, cofnodion cyfarfod.
report-words = Y testun, neu ddolen iddo
    .hint = Gadewch yn wag ar gyfer adroddiad arferol: mae’r penderfyniadau ers yr un diwethaf, yr arian a’r cyfarfodydd yn cael eu hychwanegu’n awtomatig.
report-asks = Beth dylai { $to } ei wneud ag ef?
report-asks-approve = Ei gymeradwyo
report-asks-note = Ei nodi
report-asks-nothing = Dim: mae er gwybodaeth, ac nid yw’n mynd ar agenda
report-went = Anfonwyd at y corff uwch: { $to }.
report-on-agenda = Mae ar agenda cyfarfod { $date }.
report-on-next = Bydd yn mynd ar agenda’r cyfarfod nesaf sy’n cael ei alw.
report-by-hand = Anfonwch y testun hwn: nid yw { $to } yn y man gwaith Slack hwn. Derbynnydd: { $who }. Mae copi ar gofnod yma.
report-came-approve = Mae { $body } yn gofyn i’ch grŵp gymeradwyo hwn: { $title }
report-came-note = Mae { $body } yn gofyn i’ch grŵp nodi hwn: { $title }
report-came-nothing = Mae { $body } yn anfon hwn at eich grŵp er gwybodaeth: { $title }
report-became-approved = Penderfynodd { $by } ar hyn { MEDDAL($date) }, ac fe’i derbyniwyd: { $title }
report-became-not-approved = Pleidleisiodd { $by } ar hyn { MEDDAL($date) }, ac fe’i gwrthodwyd: { $title }
report-became-decided = Y penderfyniad oedd: { $text }
report-became-noted = Nododd { $by } hwn { MEDDAL($date) }: { $title }
report-became-discussed = Trafododd { $by } hwn { MEDDAL($date) }, heb wneud penderfyniad arno: { $title }
report-became-reviewed = Adolygodd { $by } hwn { MEDDAL($date) }: { $title }
report-became-note = O’r cofnodion: { $note }
item-asks = { $title } ({ $asks })
item-asks-approve = i’w gymeradwyo
item-asks-note = i’w nodi
item-asks-review = i’w adolygu
title-parent = Y corff uwch
submit-parent = Cadw
parent-now = Mae adroddiadau bellach yn mynd at y corff hwn: { $name }.
parent-none = Nid oes neb wedi dweud eto i ba gorff y mae eich corff chi’n adrodd.
parent-which = I ba gorff y mae’n adrodd?
parent-outside = Un arall, nad yw yn y man gwaith Slack hwn
parent-name = Enw’r corff arall hwnnw
    .hint = Dim ond os nad yw yn y man gwaith Slack hwn.
parent-email = Cyfeiriad e-bost rhywun yno
    .hint = Dim ond os nad yw yn y man gwaith Slack hwn. Bydd y sawl sy’n anfon adroddiad yn ei weld.
parent-named = Cadwyd. Mae adroddiadau bellach yn mynd at y corff hwn: { $name }.
finding-parent-missing = Dewiswch y corff uwch; ni all corff sy’n adrodd i’ch un chi fod uwch ei ben
finding-no-parent = Nid oes neb wedi dweud eto i ba gorff y mae eich corff chi’n adrodd
    .next = Gall y sawl sy’n ei redeg ddweud: teipiwch `/quorate parent`.
finding-asks-missing = Dewiswch beth dylent ei wneud ag ef

## Tra bo pleidlais ar agor: atgoffa’r rhai sydd heb ateb

button-remind-now = Eu hatgoffa nawr
reminded-now = Anfonwyd neges atgoffa. Nifer: { $count }. At: { $people }.
finding-not-reminding = Dim ond { Y($chair) }, yr un a agorodd y bleidlais a’r ysgrifenyddiaeth all anfon negeseuon atgoffa
    .next = Gofynnwch i un ohonynt.
finding-reminded-already = Mae pawb sydd heb ateb eisoes wedi cael neges atgoffa: { $reminded_at }
    .next = Gallwch eu hatgoffa eto ar ôl { $again_at }.
finding-nobody-to-remind = Mae pawb arall eisoes wedi ateb, felly nid oes neb i’w atgoffa
    .next = Nid oes angen i chi wneud dim.

## Cywiro camgymeriad mewn penderfyniad agored cyn i neb bleidleisio

button-correct-mistake = Cywiro camgymeriad
title-mistake = Cywiro camgymeriad
submit-mistake = Cadw
corrected-done = Wedi’i gywiro. Mae { $ref } yn cymryd lle { $was }. Mae’r cerdyn ar ei ffordd i’r sianel.
card-corrected = Wedi’i dynnu’n ôl a’i gywiro. Cyfeirnod newydd: { $ref }.
finding-answers-are-in = Mae rhywun eisoes wedi pleidleisio, ateb neu eilio, felly ni ellir cywiro { $ref } bellach
    .next = Gallwch ei dynnu’n ôl. Yna dewiswch “Ei agor eto”: bydd pawb yn pleidleisio ar y geiriau cywir.
finding-mistake-at-meeting = Mae pleidlais ar { $ref } mewn cyfarfod, felly ni ellir ei gywiro yma
    .next = Gallwch ei dynnu’n ôl. Yna gall { Y($chair) } roi’r geiriau cywir gerbron y cyfarfod.

## Pleidlais ymarfer: mae pawb yn rhoi cynnig ar y botymau, ac ni chofnodir dim

button-practice = Pleidlais ymarfer
button-practice-end = Gorffen yr ymarfer
practice-title = Pleidlais ymarfer: nid oes dim yma’n cyfrif
practice-question = A ddylem gael te a bisgedi yn ein cyfarfod nesaf?
practice-intro = Hoffai { $who } i bawb roi cynnig ar bleidleisio. Tapiwch fotwm: cewch dderbynneb breifat, fel mewn pleidlais go iawn. Daw’r ymarfer i ben { MEDDAL($moment) }.
practice-count = { $count ->
    [0] Nid oes neb wedi rhoi cynnig arni eto.
   *[other] Wedi rhoi cynnig arni hyd yma: { $count }.
 }
practice-card-over = Mae’r ymarfer wedi dod i ben. Ni chofnodwyd dim ohono.
practice-receipt = Pleidlais ymarfer. Eich dewis: { $choice }. Ni chofnodwyd dim.
practice-receipt-notified = Pleidlais ymarfer: eich derbynneb. Ni chofnodwyd dim.
practice-receipt-counts = Mewn pleidlais go iawn, neges fel hon yw eich derbynneb.
practice-receipt-none = Mewn pleidlais go iawn, dim ond aelodau â phleidlais, a’r rhai sy’n gweithredu ar eu rhan, sy’n cael pleidleisio.
practice-over = Pleidlais ymarfer: mae wedi dod i ben, ac ni chofnodwyd dim ohoni.
practice-took-part = { $count ->
    [0] Ni chymerodd neb ran.
   *[other] Cymerodd y rhain ran ({ $count }): { $names }.
 }
practice-real = Dyma sut byddai canlyniad go iawn yn darllen: “{ $result }”
practice-next = I agor pleidlais go iawn, teipiwch `/quorate open`.
finding-practice-elsewhere = Cynhelir pleidlais ymarfer yn y sianel lle mae’ch grŵp yn cyfarfod
    .next = Teipiwch `/quorate practice` yno.
finding-practice-held = Mae pleidlais ymarfer eisoes ar agor yn y sianel hon
    .next = Defnyddiwch honno.
finding-practice-over = Mae’r bleidlais ymarfer hon wedi dod i ben
    .next = Teipiwch `/quorate practice` i gynnal un arall.
finding-not-your-practice = Dim ond { $by } all orffen y bleidlais ymarfer hon yn gynnar
    .next = Daw i ben ohoni’i hun { MEDDAL($ends_at) }.

## Cynnig mewn dwy iaith, lle mae’r sianel yn darllen y ddwy

open-title-cy = Teitl yn Gymraeg
open-title-en = Teitl yn Saesneg
open-text-cy = Beth sydd i’w benderfynu, yn Gymraeg
    .hint = Bydd y rhai sy’n darllen Cymraeg yn cael y geiriau hyn. Os yw’n wag, bydd pawb yn darllen y geiriau uchod.
open-text-en = Beth sydd i’w benderfynu, yn Saesneg
    .hint = Bydd y rhai sy’n darllen Saesneg yn cael y geiriau hyn. Os yw’n wag, bydd pawb yn darllen y geiriau uchod.
finding-sum-not-in-both = Nid yw’r geiriau yn yr iaith arall yn dweud { $named }: enwch yr un symiau yn y ddwy iaith
