### Open votes: the card, requests, receipts and Details.

money-told-plan = Mae { $who } yn dweud nad yw { $decision } yn y cynllun:
money-back-plan = Mae { $who } yn dweud bod { $decision } yn y cynllun wedi’r cyfan:
commits-money-label-plan = Ddim yn y cynllun:
money-ruled-plan = Mae { $who } wedi dyfarnu bod { $decision } yn y cynllun:
concern-intro = Mae gennych bryder ynghylch { $decision }. Tra bydd y pryder hwnnw’n parhau, nid oes cytundeb. Nid yw’n bleidlais. I’w dynnu’n ôl, dewiswch “Rwy’n cytuno”.
concern-words = Beth yw eich pryder?
block-intro = Rydych yn rhwystro { $decision }. Tra byddwch yn gwneud hynny, nid oes cytundeb. Nid yw’n bleidlais. I’w dynnu’n ôl, dewiswch “Rwy’n cytuno”.
block-words = Pam rydych yn ei rwystro?
    .hint = Mewn brawddeg neu ddwy. Gall pob aelod ei ddarllen.
money-intro-plan = Os nad yw { $decision } yn y cynllun, bydd yn cael ei benderfynu fel unrhyw wariant arall, a bydd angen: { $needs }{ $cited }. Mae pleidleisiau cynharach yn dal i gyfrif. Bydd pawb yn cael gwybod mai chi ddywedodd hynny, a pham. Gallwch ei dynnu’n ôl nes i’r bleidlais gau.
money-reason-plan = Beth sydd ddim yn y cynllun?
proposal-taken-up-yours = Mae { $by } wedi agor eich cynnig “{ $title }” fel penderfyniad: { $ref }.
proposal-declined-yours = Mae { $by } wedi gwrthod eich cynnig “{ $title }”: { $reason }

## Consensus

concern-done = Cofnodwyd. Gall pob aelod ei ddarllen ar y cerdyn.
agree-done = Rydych yn cytuno â { $ref }. Nid pleidlais yw hon.
moved-on-done = Mae’r bleidlais ar { $ref } ar agor, ac mae’r aelodau’n cael cais i bleidleisio.

## Recording

vote-recorded-done = Cofnodwyd. Mae’r sianel wedi cael gwybod. Mae gan yr aelod dderbynneb, a gall wrthwynebu.
not-so-done = Cofnodwyd. Os dywedoch fod y cofnod yn anghywir, mae’r sianel a’r ysgrifenyddiaeth wedi cael gwybod.
objected-done = Cofnodwyd. Mae’r ysgrifenyddiaeth a’r sianel wedi cael gwybod.

## Reminding

reminded-now = Anfonwyd neges atgoffa. Nifer: { $count }. At: { $people }.

## Stating

position-done = Cofnodwyd. Gall pob aelod ei ddarllen ar y cerdyn.
views-done = Cofnodwyd. Nid yw eich barn yn bleidlais.
money-done = Cofnodwyd. Mae’r sianel a phawb sy’n pleidleisio wedi cael gwybod.
lacking-done = Cofnodwyd: mae angen awdurdod arnoch cyn cytuno â { $ref }.
authority-given-done = Cofnodwyd: mae gennych yr awdurdod ar { $ref } nawr. Pleidleisiwch.
approval-done = Cofnodwyd: rhaid i’ch sefydliad gytuno â { $ref } o hyd.
committed-done = Mae’r swm bellach yn y cofnod ariannol.

## Voting

against-done = Mae eich pleidlais yn erbyn wedi’i chofnodi, gyda’i rheswm. Mae derbynneb mewn neges breifat.

## Buttons

button-lack-authority = Mae angen awdurdod arnaf
plan-vote-title = Galw pleidlais?
plan-vote-sure = Gofynnir i bob aelod bleidleisio, gyda dyddiad cau newydd. Ni chaiff y cynnig ei dderbyn os bydd rhy ychydig o blaid. Ni ellir dadwneud hyn.
button-call-vote = Galw pleidlais
button-conflict = Datgan buddiant
button-alternate = Anfon { $alternate }
button-proxy = Rhoi procsi

## Card

discussion-then = Bydd y bleidlais yn dechrau wedyn. Dyddiad cau: { $moment }.
card-vetoed = Rhoddodd { $who } feto arno: { $date }.
card-unopposed = Ni roddodd neb feto mewn pryd.
card-how-consensus = I ateb, agorwch y neges hon a thapio botwm.
card-conflict = Gwrthdaro buddiannau, yn aros am ddyfarniad: { $who }.
card-recused = Dim pleidlais, oherwydd gwrthdaro buddiannau: { $who }.
card-recused-sent = Caiff { $alternate } heb wrthdaro buddiannau bleidleisio yn lle { $who }.
card-money = Mae { $who } yn dweud bod hyn yn gwario arian.
card-extended = Roedd rhy ychydig wedi pleidleisio erbyn y dyddiad cau cyntaf i gael cworwm, felly mae’r bleidlais ar agor yn hirach.
card-cast-label = Pleidleisiau hyd yma:
card-about = { $ref }. Penderfyniad: { $class }. Agorwyd gan { $who }.
card-about-none = { $ref }. Penderfyniad: { $class }. Agorwyd gan { $who }, sy’n dweud nad yw’n gwario arian.
card-alone = { $ref }. Penderfyniad brys gan un person: { $who }.
card-how = I bleidleisio, agorwch y neges hon a thapio botwm.
card-signed = Mae { $who } wedi llofnodi. Dyddiad: { $date }.
card-not-signed = Mae { $who } wedi gwrthod llofnodi. Dyddiad: { $date }.
card-ratified = Cadarnhawyd { MEDDAL($date) }.
card-not-ratified = Heb ei gadarnhau: { $date }.
vote-stands = Ni allwch newid eich pleidlais ar ôl ei bwrw.
shown-as-cast = Mae pob dewis yn cael ei ddangos wrth ei fwrw.
withdrawn = Mae { $decision } wedi’i dynnu’n ôl. Nid oes yr un bleidlais arno’n cyfrif.

## Conflicts

declared-alternate = { $seat }, drwy rywun arall: { $alternate } ({ $ruling })
declared-take-part = caiff bleidleisio
declared-speak = caiff siarad, ond nid pleidleisio
declared-withdraw = ddim yn cymryd rhan
declared-send-alternate = ddim yn cymryd rhan; caiff { $alternate } bleidleisio yn lle’r aelod
declared-asked = heb ddatgan dim; gofynnwyd am ymatal, a cheir siarad
declared-asked-no-more = gofynnwyd am ymatal, a cheir pleidleisio wedi’r cyfan
declared-unruled = yn aros am ddyfarniad
ruled-late-in = wedi’i gyfrif, gydag unrhyw bleidlais
ruled-late-out = wedi’i adael allan, gydag unrhyw bleidlais
interest-entry = { $kind }: “{ $nature }”.
interests-on-matter = { $entry } Datganwyd: { $date }, ar gyfer { $about }: { $ruling }.
interests-item = yr eitem “{ $title }” ar yr agenda, { $date }
interests-cut = Mae mwy nag sy’n ffitio yma. Mae’r gofrestr gyfan gan yr ysgrifenyddiaeth.
change-ruling-because = Y rheswm dros newid y dyfarniad: { $reason }
conflict-asked-to-abstain = Gofynnwyd am ymatal

## Consensus

button-move-on = Symud ymlaen i’r bleidlais
button-again = Ailagor y mater
card-answer-by = *Atebwch erbyn { $token }*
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
received-phone = dros y ffôn
received-e-mail = drwy e-bost
received-letter = drwy lythyr
move-on-title = Symud i’r bleidlais?
move-on-sure = { $decision }. Bydd pob aelod yn cael cais i bleidleisio. Ni allwch ddadwneud hyn.
own-organisation = Eich pleidlais chi yw pleidlais eich sefydliad ({ $organisation }).
own-organisation-lead = Un bleidlais sydd gan eich sefydliad ({ $organisation }), a { $lead } sy’n ei bwrw. Dim ond os na fydd { $lead } yn pleidleisio y bydd eich pleidlais chi’n cyfrif.
own-organisation-shared = Un bleidlais sydd gan eich sefydliad ({ $organisation }). Mae’n cyfrif os yw pob un o’i aelodau sy’n pleidleisio yn cytuno.
own-organisation-none = Nid yw eich sedd yn siarad dros un sefydliad yn unig, felly nid yw eich pleidlais yn cael ei chyfrif. Rydych yn cyfrif tuag at y cworwm.
card-approval-label = Rhaid cytuno o hyd:
card-approval = sefydliad { $seats }, cyn rhoi dim ar waith{ $cited }.
card-ratified-short = Cadarnhawyd.
card-not-ratified-short = Heb ei gadarnhau.
button-next-agenda = Rhoi ar yr agenda nesaf

## Consulted

consult-label = Â phwy yr ymgynghorwyd, a beth oedd eu barn?
consult-hint = Rhaid ymgynghori â’r canlynol yn gyntaf: { $whom }.
consult-hint-some = Ar gyfer rhai mathau o benderfyniad, rhaid ymgynghori â’r canlynol yn gyntaf: { $whom }.
open-consulted = Â phwy yr ymgynghorwyd, fel mae “{ $title }” yn gofyn?
open-consulted-hint = Ar gyfer penderfyniad ar gomisiynu{ $cited }. I’w darllen, teipiwch /quorate clauses.
card-consulted = Ymgynghorwyd, fel mae “{ $title }” yn gofyn{ $cited }: { $who }

## Details

card-confidential = Cyfrinachol: { $reason }. Cadwch ef ymhlith yr aelodau.
card-withheld = Cyfrinachol: { $reason }. Mae’r aelodau wedi’i gael drwy neges.
card-falls-under = Daw o dan: { $plan }
card-answer-by-text = Atebwch erbyn { $moment }.
card-vote-by-text = Pleidleisiwch erbyn { $moment }.
card-no-deadline = Nid oes dyddiad cau wedi’i bennu.
card-call-vote-by = Gall unrhyw aelod alw pleidlais cyn { $moment }.
card-again = Mae hwn yn penderfynu { $ref }, “{ $title }”, eto.
card-ends-dispute = Mae’r bleidlais hon yn dod â’r anghydfod ynghylch { $ref }, “{ $title }”, i ben.
card-again-in-force = Mae’r penderfyniad hwnnw’n aros mewn grym oni bai bod hwn yn cael ei dderbyn.
card-again-unchanged = Ni newidiodd y bleidlais hon y penderfyniad hwnnw.
card-again-committed = Mae arian a ymrwymwyd cyn gwrthod cadarnhau yn dal i gyfrif. Mae unrhyw swm yma yn ychwanegol.
card-again-halted = Nid yw’r penderfyniad hwnnw’n mynd ymhellach tra bydd hwn yn cyfrif.
card-opened-by = Mae { $who } wedi ei agor. Dyddiad: { $date }.
card-plan = Llinell yn y cynllun: { $plan }
card-reason = Pam nawr: { $reason }
card-at-the-meeting = Os ydych yn y cyfarfod, pleidleisiwch yma. Cadeirydd y cyfarfod sy’n cau’r bleidlais.
item-papers = Papurau: { $papers }

## Hindrances

result-in-dispute = Dan anghydfod (cyhoeddwyd: “{ $result }”)
result-overtaken = Agorwyd eto ers hynny (cyhoeddwyd: “{ $result }”)
nobody-signs = Nid oes neb mewn swydd a all ei lofnodi. { $count ->
    [0] Rhaid i’r corff hwn enwi llofnodwr: { $body }.
   *[other] Gall y rhain enwi llofnodwr ar ran { $body }: { $who }.
 } Heb lofnod nid yw’n dod i rym, ac ni chaniateir gwario arian.
votes-objected = { $count ->
    [one] Mae { $seats } wedi gwrthwynebu’r bleidlais a gofnodwyd ar ran yr aelod.
   *[other] Mae { $seats } wedi gwrthwynebu’r pleidleisiau a gofnodwyd ar eu rhan.
}
votes-objected-stands = { $count ->
    [one] Byddai’r canlyniad yr un fath heb y bleidlais honno, felly mae’n dal i gyfrif.
   *[other] Byddai’r canlyniad yr un fath heb y pleidleisiau hynny, felly mae’n dal i gyfrif.
}
votes-objected-disputed = { $count ->
    [one] Heb y bleidlais honno
   *[other] Heb y pleidleisiau hynny
} byddai’r canlyniad yn wahanol, felly mae dan anghydfod: ni ddylai neb weithredu arno, ei lofnodi na’i gadarnhau.
counts-denied = { $count ->
    [one] Mae { $seats } yn dweud bod cofnod y cyfarfod o’r aelod yn anghywir.
   *[other] Mae { $seats } yn dweud bod cofnod y cyfarfod ohonynt yn anghywir.
}
ratification-fallen = Hebddynt ni allai’r cyfarfod hwnnw fod wedi cadarnhau hyn, felly bydd y cyfarfod nesaf yn cael cais.
counts-denied-stands = Byddai’r canlyniad yr un fath hebddynt, felly mae’n dal i gyfrif.
counts-denied-disputed = Byddai’r canlyniad yn wahanol hebddynt, felly mae dan anghydfod: ni ddylai neb weithredu arno, ei lofnodi na’i gadarnhau.
dispute-ends = { $count ->
    [one] Daw hyn i ben os bydd y gwrthwynebiad yn cael ei dynnu’n ôl, neu’r mater yn cael ei agor eto fel penderfyniad newydd.
   *[other] Daw hyn i ben os bydd digon o’r gwrthwynebiadau yn cael eu tynnu’n ôl, neu’r mater yn cael ei agor eto fel penderfyniad newydd.
}
dispute-ends-meeting = { $count ->
    [one] Daw hyn i ben os bydd y gwrthwynebiad yn cael ei dynnu’n ôl, cyfarfod yn gwrthod ei gadarnhau, neu’r mater yn cael ei agor eto fel penderfyniad newydd.
   *[other] Daw hyn i ben os bydd digon o’r gwrthwynebiadau yn cael eu tynnu’n ôl, cyfarfod yn gwrthod ei gadarnhau, neu’r mater yn cael ei agor eto fel penderfyniad newydd.
}
dispute-again = Mae’r mater wedi’i agor eto: { $ref }.
overtaken-by = Mae’r mater wedi’i agor eto ers hynny. { $ref } sy’n cyfrif, ac nid oes dim mwy yn dilyn o’r penderfyniad hwn.

## Money

commits-money-label = Gwariant:
money-said = Mae { $who } yn dweud bod hyn yn gwario arian: “{ $reason }” Felly mae’n cael ei benderfynu fel “{ $class }”, nid fel “{ $before }”{ $cited }.
money-told = Mae { $who } yn dweud bod { $decision } yn gwario arian:
money-back = Mae { $who } yn dweud nad yw { $decision } yn gwario arian wedi’r cyfan:
money-ruled = Mae { $who } wedi dyfarnu nad yw { $decision } yn gwario arian:
money-this = hyn
money-quoted = { $said } “{ $reason }”
money-back-label = Ynghylch arian:
money-unknown = Nid oes neb wedi enwi swm.
money-at-most = { $amount } ar y mwyaf.
money-told-passed = Mae hynny ar ôl cyfarfod { $date }, a oedd i’w gadarnhau. Os caiff ei dderbyn, y cyfarfod cyntaf ar ôl y bleidlais fydd yn ei gadarnhau{ $cited }.
money-told-next = Ar hyn o bryd, cyfarfod { $date } yw hwnnw.
money-told-no-next = Nid yw’r cyfarfod hwnnw wedi’i alw eto.
open-money-named = Rydych yn sôn am “{ $named }” yma, neu wedi gwneud o’r blaen. A yw’r cynnig hwn yn gwario arian?
open-money-said = Dywedodd aelod fod { $ref } yn gwario arian. A yw’r cynnig hwn yn gwario arian hefyd?
open-money-alone = Chi yn unig sy’n penderfynu hyn. A yw’r penderfyniad yn gwario arian?
open-money-none = Nid yw’n gwario arian
    .gloss = Gall pawb ddarllen mai chi a ddywedodd hynny.
open-money-some = Mae’n gwario arian, neu nid oes neb yn gwybod eto
    .gloss = Yna dewiswch fath ariannol uchod.

## One line

result-withdrawn = Tynnwyd yn ôl
item-vote-open = Mae pleidlais ar agor: { $decision }. { $voted ->
    [one] Un bleidlais hyd yma.
   *[other] Pleidleisiau hyd yma: { $voted }.
 }
item-decided = { $decision }: { $result } ({ $how }).
item-agreed = cytunwyd drwy gonsensws
item-voted = drwy bleidlais

## Open votes

open-votes = { $count ->
    [one] A yw hyn yn ymwneud â’r bleidlais agored?
   *[other] Â pha bleidleisiau agored y mae hyn yn ymwneud?
 }
    .hint = Caiff eich buddiant ei ddatgan ar bob pleidlais a ddewiswch.
open-votes-none = { $count ->
    [one] Nac ydy, mae’n ymwneud â rhywbeth arall
   *[other] Dim un ohonynt
 }
open-vote-not-covered = Nid yw hyn yn cynnwys y bleidlais agored { $vote }
button-declare-for-vote = Datgan ar y bleidlais

## Periods

discussion-until = Ar agor i’w drafod. Daw’r drafodaeth i ben: { $moment }{ $cited }.
veto-open = Gall { $who } roi feto arno. Dyddiad cau: { $moment }. Ni ddaw i rym cyn hynny heb lofnod.
above-has-it = Mae wedi mynd at y corff uwch, a fydd yn penderfynu arno.
above-to-send = Y corff uwch fydd yn penderfynu arno. Bydd yr ysgrifenyddiaeth yn ei anfon yno gyda /quorate report.

## Presence

there-on-word = Aelodau sydd yn y cofnod fel rhai presennol: { $there }. Heb bleidleisio, a rhywun arall wedi nodi eu bod yno: { $count }. Os nad oeddech yno, neu os na ofynnodd neb i chi, dywedwch hynny: /quorate object { $ref }
agreed-on-word = Mae { $who } wedi cofnodi bod pawb yn cytuno. { $noted ->
    [0] Roedd pob un o’r { $there } aelod a gafodd eu cyfrif wedi dweud eu hunain eu bod yno.
   *[other] Aelodau a gafodd eu cyfrif: { $there }. Rhywun arall wedi nodi eu bod yno: { $noted }.
 } Os nad oeddech yn cytuno, dywedwch hynny: /quorate object { $ref }
card-voted = { $unit ->
    [organisation] Mae { $voted } o { $all } sefydliad wedi pleidleisio.
   *[other] Mae { $voted } o { $all } wedi pleidleisio.
 }
card-answered = { $unit ->
    [organisation] Mae { $voted } o { $all } sefydliad wedi ateb.
   *[other] Mae { $voted } o { $all } wedi ateb.
 }
card-proxies-outstanding = I’w bwrw o hyd drwy brocsi: { $seats }.
card-votes-outstanding = Heb bleidleisio eto: { $seats }.
card-there = { $unit ->
    [organisation] Mae { $voted } o’r { $all } sefydliad sydd yma wedi pleidleisio.
   *[other] Mae { $voted } o’r { $all } aelod sydd yma wedi pleidleisio.
 }

## Prospects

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
ruling-sum = Os na chaiff yr aelod bleidleisio, bydd angen { $needed } o { $base } o blaid, yn lle { $needed_now } o { $base_now }.
ruling-ends-it = Ni all fod cworwm wedyn, felly ni ellir penderfynu dim.
ruling-ends-it-unless = Ni all fod cworwm wedyn, felly ni ellir penderfynu dim oni bai bod { $alternate } yn pleidleisio yn y sedd.
ruling-ended-it = Ni all fod cworwm nawr, felly ni ellir penderfynu dim.
ruling-ended-it-unless = Ni all fod cworwm nawr, felly ni ellir penderfynu dim oni bai bod { $alternate } yn cael pleidleisio yn y sedd.

## Readers

you-carry-free = Mae { $count ->
    [one] procsi
   *[other] procsïau
 } gennych ar ran: { $seats }. Chi sy’n dewis y bleidlais: gweler eich negeseuon gennyf.
discussion-you = Byddwch yn cael cais pan fydd y bleidlais yn dechrau.
you-answered = Rydych wedi ateb: { $answer }. Gallwch newid eich ateb ar y cerdyn cyn { $moment }.
you-owe-answer = Nid ydych wedi ateb eto. Gallwch ateb cyn { $moment }.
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
receipt-changed = Rydych wedi pleidleisio eto wedyn. Y bleidlais honno, { $ballot }, sy’n cyfrif.
receipt-ended = Nid yw’n cyfrif mwyach. Mae’n aros ar gofnod.
receipt-unruled = Rydych wedi datgan gwrthdaro buddiannau, ac mae’n aros am ddyfarniad. Os na chewch bleidleisio, ni fydd y bleidlais hon yn cyfrif.
receipt-unruled-seat = Mae’r aelod wedi datgan gwrthdaro buddiannau, ac mae’n aros am ddyfarniad. Os na chaiff neb bleidleisio yn y sedd, ni fydd y bleidlais hon yn cyfrif.
proxy-not-in-quorum = Nid yw’n cyfrif tuag at y cworwm.
proxy-in-quorum = Mae’n cyfrif tuag at y cworwm.

## Rule

carries-consensus = Cytundeb: mae digon o aelodau’n ateb, ac nid oes neb yn anghytuno{ $cited }. Fel arall mae angen pleidlais. { $rule }
class-alone = nid oes angen neb arall
class-alone-signature = mae angen llofnodwr
must-number = { $unit ->
    [organisation] Angen { $needed } o’r { $base } sefydliad o blaid.
   *[other] Angen { $needed } o’r { $base } aelod o blaid.
 }
must-all = { $unit ->
    [organisation] { $base ->
        [2] Rhaid i’r ddau bartner bleidleisio o blaid.
       *[other] Rhaid i bob un o’r { $base } partner bleidleisio o blaid.
     }
   *[other] Rhaid i bob un o’r { $base } aelod bleidleisio o blaid.
 }
must-share = Angen o blaid: { $share }.
carries-number = o leiaf { $needed } o { $base }: { $share }
carries-in-the-plan = cytunwyd arno yn y cynllun eisoes, felly bydd y cyfarfod nesaf yn ei gadarnhau yn lle pleidlais; os bydd aelod yn galw pleidlais, { $rule }
carries-otherwise = rheol y cylch gorchwyl ar gyfer y math hwn o benderfyniad
carries-then = { CAP($rule) }{ $cited }. Yna mae angen hyn: { $then }.
carries-alone = { CAP($rule) }{ $cited }.
share-at-least = { $share } { $base }
share-more-than = mwy na { LLAES($share) } { $base }
share-all-of = pob un o blith { $base }
share-together = { $sets } gyda’i gilydd: { $share }
share-number = o leiaf { $number } o bleidleisiau o blaid
base-eligible-seat = yr aelodau
base-eligible-seat-fewer = yr aelodau sy’n cael pleidleisio
base-eligible-organisation = y sefydliadau sy’n cael pleidleisio
base-entitled-seat = y rhai sydd â phleidlais
base-entitled-organisation = y partneriaid sydd â phleidlais
base-votes_cast-seat = y pleidleisiau a fwriwyd
base-votes_cast-organisation = pleidleisiau’r sefydliadau
base-in_post-seat = yr aelodau
base-in_post-organisation = yr aelodau
base-other = y rhai sy’n cyfrif
class-in-the-plan = ei gadarnhau yn y cyfarfod nesaf
class-with-signature = { $share }, a llofnodwr
needed-in-each = { $share } ym mhob sefydliad
ratio-at-least = o leiaf { $top } o blaid am bob { $bottom } yn erbyn
ratio-more-than = mwy na { $top } o blaid am bob { $bottom } yn erbyn
it-takes = Angen: { $share }.

## Titles

named-money = “{ $title }” ({ $amount })
the-chair = { Y($chair) }
lines-and-more = a { $count } arall
names-and-more = { $names } a { $count } arall

## Translation

open-title-cy = Teitl yn Gymraeg
open-title-en = Teitl yn Saesneg
open-text-cy = Beth sydd i’w benderfynu, yn Gymraeg
    .hint = Bydd y rhai sy’n darllen Cymraeg yn cael y geiriau hyn. Os yw’n wag, bydd pawb yn darllen y geiriau uchod.
open-text-en = Beth sydd i’w benderfynu, yn Saesneg
    .hint = Bydd y rhai sy’n darllen Saesneg yn cael y geiriau hyn. Os yw’n wag, bydd pawb yn darllen y geiriau uchod.

## Answers

proxy-accepted-free = Mae { $who } wedi cytuno i fwrw eich pleidlais ar { $decision }, ac i ddewis sut. Os pleidleisiwch eich hun, eich pleidlais chi sy’n cyfrif. Gallwch gymryd y procsi yn ôl cyn { $moment }.
amended = Mae { $who } wedi newid geiriad { $decision }. Mae’n dechrau eto fel { $ref }.
amended-lapses = Nid yw pleidleisiau ar y geiriad blaenorol yn cyfrif mwyach. Os gofynnoch i rywun bleidleisio ar eich rhan, gofynnwch eto.
veto-given = Mae { $who } wedi rhoi feto ar hyn: { $decision }.
veto-lapsed = Mae { $decision } yn sefyll: ni roddodd neb feto mewn pryd.
next-vetoed = Nid oes dim i’w roi ar waith. Gellir ei agor eto fel penderfyniad newydd.
button-proxy-revoke = Cymryd y procsi yn ôl
receipt-no-vote = Dim ond os bydd aelod yn galw pleidlais y bydd eich pleidlais yn cyfrif.
receipt-alternate = { $choice ->
    [for] Rydych wedi pleidleisio o blaid { $decision }, yn lle { $seat }.
    [against] Rydych wedi pleidleisio yn erbyn { $decision }, yn lle { $seat }.
   *[abstain] Rydych wedi ymatal ar { $decision }, yn lle { $seat }.
 } Eich derbynneb: { $ballot }.
receipt-notified = Mae eich pleidlais ar { $decision } wedi’i chofnodi. Eich derbynneb: { $ballot }. Teipiwch /quorate votes i weld sut y gwnaethoch bleidleisio.
receipt-replaced = Mae’n cymryd lle eich pleidlais flaenorol: { $choice }.
receipt-overtaken = Gwnaethoch dapio eto wedyn, a’r bleidlais honno sy’n cyfrif. Mae’r un yma’n aros ar gofnod.
receipt-change = Gallwch newid eich pleidlais yma cyn { $moment }.
receipt-stands = Ni allwch newid eich pleidlais. Bydd y bleidlais yn cau { MEDDAL($moment) }.
receipt-shown-after-the-close = Ni fydd neb arall yn gweld eich dewis nes i’r bleidlais gau; wedyn bydd yn y canlyniad.
receipt-shown-as-cast = Mae’r cerdyn yn dangos eich dewis i bawb.
receipt-shown-never = Ni fydd neb arall yn gweld eich dewis, bryd hynny nac wedyn.
refusal-about = Ynghylch: { $decision }.
alternate-accepted = Bydd { $who } yn pleidleisio yn eich lle ar { $decision }.
alternate-declined = Ni all { $who } bleidleisio yn eich lle ar { $decision }. Gallwch bleidleisio eich hun, neu ofyn i rywun arall.
alternate-declined-conflict = Ni all { $who } bleidleisio yn eich lle ar { $decision }. Nid oes neb yn pleidleisio dros eich sedd nawr; gallwch ofyn i rywun arall.
alternate-you = Gallwch nawr bleidleisio ar { $decision } yn lle { $seat }, cyn { $moment }.
alternate-you-conflict = Ni chaiff yr aelod bleidleisio oherwydd gwrthdaro buddiannau. Os oes gennych yr un gwrthdaro, peidiwch â phleidleisio: tapiwch “{ $declare }”.
proxy-accepted = Bydd { $who } yn dal eich procsi ar { $decision }. Bydd yn cyfrif pan ddaw’r pleidleisio i ben, oni bai eich bod yn pleidleisio eich hun. Gallwch ei gymryd yn ôl cyn { $moment }.
proxy-instructed = Eich dewis: { $choice } (cyfeirnod { $proxy }). Ni fydd neb arall yn ei weld nes i’r bleidlais gau.
proxy-declined = Ni all { $who } ddal eich procsi ar { $decision }. Gallwch bleidleisio eich hun, neu ofyn i aelod arall.
signature-given = Mae { $who } wedi llofnodi { $decision }.
signature-declined = Mae { $who } wedi gwrthod llofnodi { $decision }.
signature-declined-why = Y rheswm a roddwyd:
signature-declined-next = Heb lofnod nid yw’n dod i rym, ac ni chaniateir gwario arian.
signature-declined-still = Gall { $who } ei lofnodi o hyd, ar ôl datrys hynny.
ratified-yes = Mae’r cyfarfod wedi cadarnhau { $decision }.
ratified-no = Nid yw’r cyfarfod wedi cadarnhau { $decision }. Mae’r penderfyniad wedi dod i ben.
ratified-note = Nodyn: { $note }
ratified-by = Mae { $who } wedi cofnodi hyn. Dyddiad: { $date }.
ratification-none = Rhaid cadarnhau { $decision } o hyd.
withdrawn-by = Mae { $who } wedi tynnu { $decision } yn ôl. Nid oes yr un bleidlais arno’n cyfrif.
withdrawn-why = Y rheswm a roddwyd: { $reason }
welcome = Croeso i Quorate. Eich corff: { $body }. Rhowch gynnig ar hyn yn gyntaf:
welcome-vote = Pleidleisiwch ar y penderfyniad isod: mae un tap yn ddigon.
welcome-others = Nid oes dim yma’n real, felly gweithredwch fel aelodau eraill hefyd: dewiswch nhw ar y brig.
welcome-clock = Symudwch y cloc i’r dyddiad cau, a darllenwch y canlyniad.
refusal-about-open = Mae hyn ynghylch { $decision }, sydd ar agor tan { MEDDAL($moment) }.

## Further buttons

button-disclose = Nid yw’n gyfrinachol mwyach
button-amend = Newid y geiriad
button-authority-given = Mae’r awdurdod gennyf nawr
button-position = Rhoi safbwynt ysgrifenedig
button-views = Rhannu eich barn
button-money-back = Nid yw’n gwario arian wedi’r cyfan
button-money = Mae hyn yn gwario arian
button-record-vote = Cofnodi pleidlais rhywun arall
button-need-approval = Rhaid i fy sefydliad gytuno o hyd
button-remind-now = Eu hatgoffa nawr
button-correct-mistake = Cywiro camgymeriad
button-withdraw-decision = Tynnu’r penderfyniad yn ôl
button-home-decisions = Cofrestr
button-ask-to-abstain = Gofyn i rywun ymatal
button-petition-stop = Gofyn am atal y bleidlais

## My votes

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

## Practice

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

## Recorded votes

button-object = Nid fy mhleidlais i yw hon
button-withdraw-objection = Tynnu’r gwrthwynebiad yn ôl
withdraw-objection-title = Tynnu’n ôl?
withdraw-objection-sure = Bydd y bleidlais a gofnododd yr ysgrifenyddiaeth ar eich rhan ar { $decision } yn cyfrif fel eich pleidlais chi. Ni allwch ddadwneud hyn.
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

## Statement forms

concern-intro-noted = Mae gennych bryder ynghylch { $decision }. Bydd yn cael ei nodi, ond nid yw’n atal y penderfyniad; dim ond rhwystr sy’n gwneud hynny. Nid yw’n bleidlais.
against-intro = Rydych yn pleidleisio yn erbyn { $decision }. Yma dim ond gyda rheswm y mae pleidlais yn erbyn yn cyfrif{ $cited }. Dangosir y rheswm lle bynnag y dangosir eich pleidlais.
against-reason = Pam rydych yn erbyn?
    .hint = Mewn brawddeg neu ddwy. Gall pob aelod ei ddarllen.
position-intro = Rydych yn dweud yn ysgrifenedig, cyn y bleidlais, beth mae eich sefydliad am ei gael ar { $decision }. Gall pob aelod ei ddarllen. Nid yw’n cyfrif fel pleidlais na thuag at y cworwm{ $cited }.
position-organisation = Ar ran pa sefydliad?
position-choice = Beth yw ei safbwynt?
position-words = Unrhyw beth i’w ychwanegu
    .hint = Gall pob aelod ei ddarllen.
views-intro = Gall { Y($chair) } a phob aelod ddarllen eich barn ar { $decision }. Nid yw’n cyfrif fel pleidlais na thuag at y cworwm.
views-words = Eich barn
    .hint = Os ydych am iddi gyfrif, pleidleisiwch, neu rhowch brocsi.
money-back-intro = Rydych yn tynnu’n ôl eich bod wedi dweud bod { $decision } yn gwario arian. Ni allwch ddweud hynny eto am y penderfyniad hwn; gall pob aelod arall.
money-rule-intro = Mae { $who } yn dweud bod { $decision } yn gwario arian: “{ $reason }” Rydych yn dyfarnu nad yw’n gwario dim. Bydd pawb yn cael gwybod, gyda’ch rheswm. Os bydd aelod arall wedyn yn dweud ei fod yn gwario arian, hynny fydd yn cyfrif.
money-back-reason = Pam nad yw’n gwario arian?
money-amount = Faint ar y mwyaf?
    .hint = Mewn punnoedd, fel 12,500. Gadewch hwn yn wag os nad oes neb yn gwybod.
money-intro = Os yw { $decision } yn gwario arian, bydd angen: { $needs }{ $cited }. Mae pleidleisiau cynharach yn dal i gyfrif. Bydd pawb yn cael gwybod mai chi ddywedodd hynny, a pham. Gallwch ei dynnu’n ôl nes i’r bleidlais gau.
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
