## Private messages: what was recorded

receipt = { $choice ->
    [for] Rydych wedi pleidleisio o blaid { $decision }.
    [against] Rydych wedi pleidleisio yn erbyn { $decision }.
   *[abstain] Rydych wedi ymatal ar { $decision }.
 } Eich derbynneb: { $ballot }.
receipt-alternate = { $choice ->
    [for] Rydych wedi pleidleisio o blaid { $decision }, yn lle { $seat }.
    [against] Rydych wedi pleidleisio yn erbyn { $decision }, yn lle { $seat }.
   *[abstain] Rydych wedi ymatal ar { $decision }, yn lle { $seat }.
 } Eich derbynneb: { $ballot }.
receipt-notified = Mae eich pleidlais ar { $decision } wedi’i chofnodi. Eich derbynneb: { $ballot }. Teipiwch /quorate votes i weld sut y gwnaethoch bleidleisio.
receipt-replaced = Mae’n cymryd lle eich pleidlais flaenorol: { $choice }.
receipt-overtaken = Gwnaethoch dapio eto wedyn, a’r bleidlais honno sy’n cyfrif. Mae’r un yma’n aros ar gofnod.
receipt-changed = Rydych wedi pleidleisio eto wedyn. Y bleidlais honno, { $ballot }, sy’n cyfrif.
receipt-ended = Nid yw’n cyfrif mwyach. Mae’n aros ar gofnod.
receipt-unruled = Rydych wedi datgan gwrthdaro buddiannau, ac mae’n aros am ddyfarniad. Os na chewch bleidleisio, ni fydd y bleidlais hon yn cyfrif.
receipt-unruled-seat = Mae’r aelod wedi datgan gwrthdaro buddiannau, ac mae’n aros am ddyfarniad. Os na chaiff neb bleidleisio yn y sedd, ni fydd y bleidlais hon yn cyfrif.
receipt-change = Gallwch newid eich pleidlais yma cyn { $moment }.
receipt-stands = Ni allwch newid eich pleidlais. Bydd y bleidlais yn cau { MEDDAL($moment) }.
receipt-shown-after-the-close = Ni fydd neb arall yn gweld eich dewis nes i’r bleidlais gau; wedyn bydd yn y canlyniad.
receipt-shown-as-cast = Mae’r cerdyn yn dangos eich dewis i bawb.
receipt-shown-never = Ni fydd neb arall yn gweld eich dewis, bryd hynny nac wedyn.

refusal = { $why } Ni chofnodwyd dim. { $next }
refusal-about = Ynghylch: { $decision }.

## A conflict, and the ruling on it

ruling-asked = Mae { $who } wedi datgan gwrthdaro buddiannau ar { $decision }. Penderfynwch a yw’r aelod yn cael pleidleisio.
ruling-was-asked = Mae { $who } wedi datgan gwrthdaro buddiannau ar { $decision }.
ruling-asked-as = Chi sy’n dyfarnu yma yn lle { Y($chair) }: { $role }.
ruling-kind = Math: { $kind }. Yng ngeiriau’r aelod:
ruling-please = Dyfarnwch cyn { $moment }. Tan hynny mae’r aelod yn cael pleidleisio. Os dyfarnwch fel arall, ni fydd pleidlais sydd wedi’i bwrw yn cyfrif mwyach.
ruling-sum = Os na chaiff yr aelod bleidleisio, bydd angen { $needed } o { $base } o blaid, yn lle { $needed_now } o { $base_now }.
ruling-ends-it = Ni all fod cworwm wedyn, felly ni ellir penderfynu dim.
ruling-ends-it-unless = Ni all fod cworwm wedyn, felly ni ellir penderfynu dim oni bai bod { $alternate } yn pleidleisio yn y sedd.
ruling-ended-it = Ni all fod cworwm nawr, felly ni ellir penderfynu dim.
ruling-ended-it-unless = Ni all fod cworwm nawr, felly ni ellir penderfynu dim oni bai bod { $alternate } yn cael pleidleisio yn y sedd.
ruling-too-late = Mae’r bleidlais wedi cau. Nid oedd y canlyniad yn dibynnu ar y dyfarniad hwn, felly nid oes angen i chi wneud dim.
ruling-after-close = Mae’r bleidlais wedi cau, ac mae’r canlyniad yn dibynnu ar eich dyfarniad: a yw’r aelod yn cyfrif, neu’n cael ei adael allan oherwydd y gwrthdaro buddiannau? Nid oes dim wedi’i benderfynu cyn i chi ddyfarnu.
ruling-for-ratification = Roedd y cyfarfod { MEDDAL($date) } i gadarnhau’r penderfyniad, ac mae ei ateb yn dibynnu ar eich dyfarniad: a yw’r aelod yn cyfrif, neu’n cael ei adael allan oherwydd y gwrthdaro buddiannau? Nid yw’r ateb yn cyfrif cyn i chi ddyfarnu.
ruling-sure-count-in = Mae { $who } wedi datgan gwrthdaro buddiannau ar { $ref }. Bydd yr aelod yn cyfrif, gydag unrhyw bleidlais a fwriwyd. Mae’r bleidlais wedi cau, felly ni allwch newid y dyfarniad hwn.
ruling-sure-count-out = Mae { $who } wedi datgan gwrthdaro buddiannau ar { $ref }. Ni fydd yr aelod yn cyfrif, nac unrhyw bleidlais a fwriwyd. Mae’r bleidlais wedi cau, felly ni allwch newid y dyfarniad hwn.
ruling-title = Rhoi’r dyfarniad hwn?
ruling-done = Mae dyfarniad ar y gwrthdaro buddiannau hwn: { $ruling }.
ruling-few-left = Os oes rhy ychydig ar ôl i benderfynu’n deg, gallwch ei dynnu’n ôl a mynd ag ef i’r cyfarfod nesaf.
ruling-again = Gallwch newid eich dyfarniad cyn { $moment }.
ruling-take-part = cymryd rhan a phleidleisio
ruling-speak = siarad, ond nid pleidleisio
ruling-withdraw = peidio â chymryd rhan
ruling-send-alternate = peidio â chymryd rhan; caiff { $alternate } heb wrthdaro buddiannau bleidleisio yn lle’r aelod
kind-financial = ariannol
kind-professional = proffesiynol
kind-personal = personol
kind-indirect = anuniongyrchol

ruled-take-part = Gallwch bleidleisio ar { $decision }. { CAP($who) } sydd wedi dyfarnu ar eich gwrthdaro buddiannau{ $cited }.
ruled-take-part-again = Os oedd pleidlais gennych nad yw’n cyfrif mwyach, pleidleisiwch eto cyn { $moment }.
ruled-speak = Gallwch siarad am { $decision }, ond nid pleidleisio. { CAP($who) } sydd wedi dyfarnu ar eich gwrthdaro buddiannau{ $cited }.
ruled-abstains-no-more = Gallwch bleidleisio ar { $decision } wedi’r cyfan: nid yw { $who } yn gofyn i chi ymatal mwyach{ $cited }.
ruled-withdraw = Ni chewch bleidleisio ar { $decision }, na chymryd rhan. { CAP($who) } sydd wedi dyfarnu ar eich gwrthdaro buddiannau{ $cited }.
ruled-send-alternate = Ni chewch bleidleisio ar { $decision }, ond caiff { $alternate } heb wrthdaro buddiannau bleidleisio yn eich lle. { CAP($who) } sydd wedi dyfarnu ar eich gwrthdaro buddiannau{ $cited }.
ruled-unknown = Mae dyfarniad ar eich gwrthdaro buddiannau. Ynghylch: { $decision }.
ruled-void = Nid yw eich pleidlais { $ballot } yn cyfrif mwyach. Mae’n aros ar gofnod.
ruled-no-count = Nid ydych yn cyfrif tuag at y cworwm na’r mwyafrif yma.
ruled-no-count-yet = Nid yw eich sedd yn cyfrif tuag at y cworwm na’r mwyafrif nes i rywun bleidleisio yn eich lle.

ruled-after-close-in = Rydych yn cyfrif ar gyfer { $decision }, gyda’ch pleidlais os gwnaethoch fwrw un. { $who } sydd wedi dyfarnu ar eich gwrthdaro buddiannau, ar ôl i’r bleidlais gau{ $cited }.
ruled-after-close-out = Nid ydych yn cyfrif ar gyfer { $decision }, nac unrhyw bleidlais a fwriwyd ar eich rhan. { $who } sydd wedi dyfarnu ar eich gwrthdaro buddiannau, ar ôl i’r bleidlais gau{ $cited }.
ruling-given-in = Mae { $who } wedi dyfarnu ar wrthdaro buddiannau ynghylch { $decision }. Yn cyfrif: { $seat }{ $cited }.
ruling-given-out = Mae { $who } wedi dyfarnu ar wrthdaro buddiannau ynghylch { $decision }. Ddim yn cyfrif: { $seat }{ $cited }.
ruling-given-result = Y canlyniad nawr: { $result }.

## What no longer counts

void-recused = Nid yw eich pleidlais { $ballot } ar { $decision } yn cyfrif mwyach, oherwydd gwrthdaro buddiannau.
void-attends = Nid yw eich pleidlais { $ballot } ar { $decision } yn cyfrif mwyach: mae’r aelod yn dweud eich bod yno i wrando, nid i bleidleisio.
void-otherwise = Nid yw eich pleidlais { $ballot } ar { $decision } yn cyfrif mwyach.
void-kept = Mae’n aros ar gofnod. Bydd y cworwm a’r mwyafrif yn cael eu cyfrif eto hebddi.

## Voting in somebody’s place

offer-alternate = Mae { $who } yn gofyn i chi bleidleisio yn lle’r aelod ar { $decision }, erbyn { $moment }.
offer-alternate-was = Gofynnodd { $who } i chi bleidleisio yn lle’r aelod ar { $decision }.
offer-alternate-what = Mae hyn ar gyfer y penderfyniad hwn yn unig. Un bleidlais sy’n cyfrif rhyngoch: ar ôl i un bleidleisio, ni all y llall.
offer-alternate-conflict = Ni chaiff yr aelod bleidleisio oherwydd gwrthdaro buddiannau. Derbyniwch dim ond os nad oes gennych yr un gwrthdaro; os nad ydych yn siŵr, gofynnwch i’r aelod beth ydyw.
offer-answered-accepted = Rydych wedi derbyn.
offer-answered-declined = Rydych wedi gwrthod.
offer-answered-ended = Mae’r cais hwn wedi dod i ben.
alternate-accepted = Bydd { $who } yn pleidleisio yn eich lle ar { $decision }.
alternate-declined = Ni all { $who } bleidleisio yn eich lle ar { $decision }. Gallwch bleidleisio eich hun, neu ofyn i rywun arall.
alternate-declined-conflict = Ni all { $who } bleidleisio yn eich lle ar { $decision }. Nid oes neb yn pleidleisio dros eich sedd nawr; gallwch ofyn i rywun arall.
alternate-you = Gallwch nawr bleidleisio ar { $decision } yn lle { $seat }, cyn { $moment }.
alternate-you-conflict = Ni chaiff yr aelod bleidleisio oherwydd gwrthdaro buddiannau. Os oes gennych yr un gwrthdaro, peidiwch â phleidleisio: tapiwch “{ $declare }”.
alternate-ended = Nid ydych yn pleidleisio ar { $decision } yn lle { $seat } mwyach.
alternate-unasked = Nid oes angen i chi bleidleisio ar { $decision } yn lle { $seat } mwyach.
alternate-ended-replaced = Nid ydych yn pleidleisio ar { $decision } yn lle { $seat } mwyach: mae rhywun arall wedi cael cais.
alternate-ended-not-sent = Nid ydych yn pleidleisio ar { $decision } yn lle { $seat } mwyach: mae’r aelod yn dweud na chawsoch eich anfon. Nid yw pleidlais a fwriwyd gennych yno yn cyfrif.
alternate-ended-named-came = Nid ydych yn pleidleisio ar { $decision } yn lle { $seat } mwyach: mae’r person a enwodd yr aelod yma. Nid yw pleidlais a fwriwyd gennych yno yn cyfrif.
alternate-ended-member-left = Nid ydych yn pleidleisio ar { $decision } yn lle { $seat } mwyach: mae’r aelod a’ch anfonodd wedi gadael. Mae pleidlais a fwriwyd gennych yn dal i gyfrif.
alternate-ended-recused = Nid ydych yn pleidleisio ar { $decision } yn lle { $seat } mwyach, oherwydd gwrthdaro buddiannau.
alternate-out = Ni all { $who } bleidleisio yn eich lle ar { $decision } mwyach, oherwydd gwrthdaro buddiannau. Nid oes neb yn pleidleisio dros eich sedd nawr.
alternate-out-now = Gallwch bleidleisio eich hun cyn { $moment }, neu ofyn i rywun arall.
alternate-out-meeting = Gall cadeirydd y cyfarfod nodi eich bod chi, neu rywun arall, yno dros eich sedd.

## A vote that another member carries

offer-proxy = Mae { $who } yn gofyn i chi ddal procsi ar { $decision }. Bydd y bleidlais yn cau { MEDDAL($moment) }.
offer-proxy-was = Gofynnodd { $who } i chi ddal procsi ar { $decision }.
offer-proxy-what = Mae’r aelod eisoes wedi dewis sut i bleidleisio. Os derbyniwch, bydd y bleidlais yn cyfrif pan ddaw’r pleidleisio i ben, oni bai bod yr aelod yn pleidleisio ei hun. Byddwch yn ei gweld bryd hynny.
proxy-not-in-quorum = Nid yw’n cyfrif tuag at y cworwm.
proxy-in-quorum = Mae’n cyfrif tuag at y cworwm.
proxy-accepted = Bydd { $who } yn dal eich procsi ar { $decision }. Bydd yn cyfrif pan ddaw’r pleidleisio i ben, oni bai eich bod yn pleidleisio eich hun. Gallwch ei gymryd yn ôl cyn { $moment }.
proxy-instructed = Eich dewis: { $choice } (cyfeirnod { $proxy }). Ni fydd neb arall yn ei weld nes i’r bleidlais gau.
acting-instructed = Eich dewis: { $choice } (cyfeirnod { $proxy }).
proxy-declined = Ni all { $who } ddal eich procsi ar { $decision }. Gallwch bleidleisio eich hun, neu ofyn i aelod arall.
proxy-yours = Eich procsi
proxy-of = Procsi { $seat }
proxy-void = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }.
proxy-void-voted = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }, gan fod pleidlais wedi’i bwrw dros y sedd honno.
proxy-void-recused = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }, oherwydd gwrthdaro buddiannau.
proxy-void-holder-recused = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }. Ni chaiff yr aelod a oedd i’w ddal bleidleisio yma, oherwydd gwrthdaro buddiannau.
proxy-void-holder-left = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }. Mae’r aelod a oedd i’w ddal wedi gadael.
proxy-void-voted-elsewhere = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }. Mae’r aelod wedi pleidleisio mewn sedd arall, ac nid oes neb yn pleidleisio ddwywaith.
proxy-void-again = Gallwch bleidleisio eich hun cyn { $moment }, neu roi procsi i aelod arall.
proxy-void-revoked = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }, gan ei fod wedi’i gymryd yn ôl.
proxy-void-replaced = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }, gan fod un arall wedi’i roi.
proxy-void-alternate-acts = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }, gan fod rhywun arall yn pleidleisio dros y sedd honno ({ $alternate }).

## Reminders to vote

reminder = Pleidleisiwch ar { $decision } erbyn { $moment }.
reminder-for = Pleidleisiwch ar { $decision } erbyn { $moment }, yn lle { $seat }.
reminder-answer = Dywedwch erbyn { $moment } a ydych yn cytuno. Ynghylch: { $decision }.
reminder-answer-for = Dywedwch erbyn { $moment } a ydych yn cytuno, yn lle { $seat }. Ynghylch: { $decision }.
reminder-everybody = Bydd y bleidlais yn cau { MEDDAL($moment) }. Os nad ydych wedi pleidleisio eto, pleidleisiwch yma. Ynghylch: { $decision }.
reminder-again = Nid ydych wedi ateb eto.
reminder-extended = Roedd rhy ychydig wedi pleidleisio i gael cworwm, felly mae rhagor o amser.
reminder-until = Bydd y bleidlais yn cau { MEDDAL($moment) }. Gallwch bleidleisio yma.
reminder-over = Mae’r bleidlais wedi cau.

## The signature

signature-asked = Llofnodwch { $decision } erbyn { $date }. Mae wedi’i dderbyn.
signature-urgent = Brys: llofnodwch { $decision } heddiw. { $who } sydd wedi penderfynu hyn, heb bleidlais.
signature-rejected-before = Gwrthododd yr aelodau yr un mater yn { $ref }.
signature-urgent-why = Pam na all aros: “{ $reason }”
signature-was-asked = Mae { $decision } wedi’i dderbyn, ac mae angen llofnod llofnodwr awdurdodedig.
signature-why = Dim ond gyda’ch llofnod y daw i rym{ $cited }. Os gwrthodwch, bydd yr aelodau’n gweld eich rheswm.
signature-said = Mae { $who } yn dweud: “{ $reason }”
signature-unknown = Os oes angen swm arnoch yn gyntaf, gwrthodwch a dywedwch hynny.
signature-not-now = Nid oes dim i chi ei lofnodi nawr. Ynghylch: { $decision }.
signatory-missing = Mae { $decision } wedi’i dderbyn, ac mae angen llofnod llofnodwr awdurdodedig{ $cited }.
sign-title = Llofnodi’r penderfyniad hwn?
sign-sure = { $decision }. { $kind }. Ni ellir tynnu llofnod yn ôl.
signature-settled-signed = Mae { $who } wedi llofnodi.
signature-settled-declined = Mae { $who } wedi gwrthod llofnodi. Gellir ei lofnodi o hyd.
signature-you-signed = Rydych wedi llofnodi { $decision }.
signature-you-declined = Rydych wedi gwrthod llofnodi { $decision }. Os bydd hynny’n newid, gallwch ei lofnodi yma o hyd.
signature-given = Mae { $who } wedi llofnodi { $decision }.
signature-declined = Mae { $who } wedi gwrthod llofnodi { $decision }.
signature-declined-why = Y rheswm a roddwyd:
signature-declined-next = Heb lofnod nid yw’n dod i rym, ac ni chaniateir gwario arian.
signature-declined-still = Gall { $who } ei lofnodi o hyd, ar ôl datrys hynny.

## Ratification

ratification-asked = Cafodd { $decision } ei benderfynu rhwng cyfarfodydd, felly rhaid i gyfarfod ei gadarnhau{ $cited }.
ratification-asked-meeting = A wnaeth y cyfarfod { MEDDAL($date) } gadarnhau { $decision }?
ratification-asked-now = A wnaeth y cyfarfod gadarnhau { $decision }?
ratification-starting = Mae cyfarfod { $body } ar fin dechrau. Mae ganddo’r penderfyniad hwn i’w gadarnhau:
not-ratified-stop = Stopiwch: ni chafodd { $decision } ei gadarnhau.
not-ratified-by = Mae { $body } wedi’i wrthod yn y cyfarfod { MEDDAL($date) }.
not-ratified-what = Nid oes awdurdod i weithredu na gwario ymhellach.
not-ratified-tell = Rhowch wybod i { $who } am unrhyw beth sydd eisoes wedi’i ymrwymo.
ratification-why = Cafodd ei benderfynu rhwng cyfarfodydd, felly rhaid i gyfarfod ei gadarnhau{ $cited }.
ratification-settled-yes = Cofnodwyd: cadarnhawyd.
ratification-settled-no = Cofnodwyd: heb ei gadarnhau.
ratification-waits = Mae’r ateb wedi’i gofnodi. Mae’n dibynnu ar ddyfarniad ar wrthdaro buddiannau ({ $seats }). Os na fydd yn cyfrif, byddwch yn cael cais eto.
ratification-short = A wnaeth y cyfarfod wrthod { $decision }, neu ei ohirio? Mae dyfarniad ar y gwrthdaro buddiannau, ac nid yw’r ateb a gofnodwyd yn cyfrif. { $why }
ratified-yes = Mae’r cyfarfod wedi cadarnhau { $decision }.
ratified-no = Nid yw’r cyfarfod wedi cadarnhau { $decision }. Mae’r penderfyniad wedi dod i ben.
ratified-vote = Roedd { $there } o’r { $members } aelod yn bresennol; { $against ->
    [0] ni phleidleisiodd neb yn erbyn
   *[other] pleidleisiodd { $against } yn erbyn
 }{ $abstained ->
    [0] { "" }
   *[other] , ac ymataliodd { $abstained }
 }.
refused-vote = Roedd { $there } o’r { $members } aelod yn bresennol.
ratified-proxies = Cyfrifwyd drwy brocsi: { $for } o blaid, { $against } yn erbyn, { $abstain } yn ymatal.
ratified-seats = Yn y cyfarfod hwnnw: { $seats }.
ratified-note = Nodyn: { $note }
ratified-by = Mae { $who } wedi cofnodi hyn. Dyddiad: { $date }.
ratification-none = Rhaid cadarnhau { $decision } o hyd.

withdrawn = Mae { $decision } wedi’i dynnu’n ôl. Nid oes yr un bleidlais arno’n cyfrif.
withdrawn-by = Mae { $who } wedi tynnu { $decision } yn ôl. Nid oes yr un bleidlais arno’n cyfrif.
withdrawn-why = Y rheswm a roddwyd: { $reason }

## The first message of a rehearsal

welcome = Croeso i Quorate. Eich corff: { $body }. Rhowch gynnig ar hyn yn gyntaf:
welcome-vote = Pleidleisiwch ar y penderfyniad isod: mae un tap yn ddigon.
welcome-others = Nid oes dim yma’n real, felly gweithredwch fel aelodau eraill hefyd: dewiswch nhw ar y brig.
welcome-clock = Symudwch y cloc i’r dyddiad cau, a darllenwch y canlyniad.
