### Why an action was refused, what is wrong with a form, and what each rule found.
###
### finding-CODE has no final full stop, because its clause follows. If it only ever appears on a field, it starts with
### the fix. Otherwise it gives the reason, and .next gives the fix: last in a refusal, first on a field.
### .vote replaces the reason when the refused action was a vote, and .field replaces both on a field.

## What did not happen. One of these starts every refusal.

refused = Ni chofnodwyd dim.
refused-own-vote = Nid yw eich pleidlais wedi’i chofnodi.
refused-vote-change = Nid yw eich pleidlais wedi’i newid.
refused-vote-for-member = Nid yw pleidlais yr aelod wedi’i chofnodi.
refused-response = Nid yw eich ymateb wedi’i gofnodi.
refused-declaration = Nid yw eich datganiad wedi’i gofnodi.
refused-ruling = Nid yw eich dyfarniad wedi’i gofnodi.
refused-request = Nid yw eich cais wedi’i anfon.
refused-reminder = Ni anfonwyd nodyn atgoffa.
refusal-reading = Sut mae hyn yn cael ei ddarllen: { $said }{ $cited }.
day-at-time = { $day } am { $time }
finding-unknown = Mae rheol yn y cylch gorchwyl yn berthnasol yma
sentence-missing = Nid oes modd dangos y rheswm, oherwydd nam yn Quorate
finding-in-order = Mae hyn yn unol â’r rheolau

## Finding a decision

finding-no-such-decision = Nid yw’r penderfyniad hwnnw yn y man gwaith Slack hwn
    .next = Teipiwch /quorate decisions i weld y log penderfyniadau.
    .next-away = Ar yr Hafan, agorwch eich pwyllgor a dewiswch Penderfyniadau.
finding-no-such-reference = Nid oes penderfyniad yma â’r cyfeirnod “{ $typed }”
    .next = { $near ->
        [none] Mae cyfeirnod yn edrych fel cluster-2026-1. Teipiwch /quorate decisions i’w gweld i gyd.
       *[other] Ai { $near } oedd gennych mewn golwg? Teipiwch /quorate decisions i’w gweld i gyd.
     }
    .next-away = Ar yr Hafan, agorwch eich pwyllgor a dewiswch Penderfyniadau.
finding-no-such-body = Nid yw’r pwyllgor hwnnw yn y man gwaith Slack hwn
finding-no-such-offer = Nid yw’r cais hwnnw’n bodoli bellach
finding-which-decision = Mae mwy nag un penderfyniad yn cyfateb: { $refs }
    .next = Dewiswch un, neu teipiwch ei gyfeirnod ar ôl y gorchymyn.
finding-decision-elsewhere = Nid sianel pwyllgor yw hon
    .next = Dewiswch benderfyniad, neu teipiwch ei gyfeirnod ar ôl y gorchymyn.
finding-no-decision-here = Nid oes pleidlais ar agor yma
    .next = Ar gyfer hen benderfyniad, teipiwch ei gyfeirnod ar ôl y gorchymyn.
finding-none-closed-here = Nid oes pleidlais wedi cau yma eto
    .next = Ar gyfer penderfyniad pwyllgor arall, teipiwch ei gyfeirnod ar ôl y gorchymyn.
finding-nothing-closed-here = Nid oes pleidlais wedi cau yma eto
    .next = { $refs_count ->
        [one] Dewiswch y bleidlais agored i weld ei manylion.
       *[other] Dewiswch bleidlais agored i weld ei manylion.
     }

## Voting

finding-no-seat = Nid ydych yn aelod o’r pwyllgor hwn
    .next = Os dylech fod, dywedwch wrth yr ysgrifennydd.
    .vote = Dim ond aelodau all bleidleisio
finding-not-entitled = Dim ond aelodau â phleidlais all wneud hyn
    .next = I ddirprwyo dros aelod, gofynnwch i’r aelod ddewis “Rwy’n absennol”.
    .vote = Dim ond aelodau all bleidleisio
finding-not-entitled-seated = Mae { $seat } yn cael siarad, ond nid pleidleisio
finding-not-entitled-yours = Yn eich rôl chi, cewch siarad ond nid pleidleisio
finding-not-a-voting-member = Dim ond aelodau â phleidlais all wneud hyn
    .next = I ddirprwyo dros aelod, gofynnwch i’r aelod ddewis “Rwy’n absennol”.
    .vote = Dim ond aelodau all bleidleisio
finding-not-your-seat = Nid ydych yn dirprwyo ar ran { $seat }
    .next = Os dylech fod, gofynnwch i’r aelod ddewis “Rwy’n absennol”.
finding-seat-left = Nid yw’r rôl hon gennych bellach: { $seat }
    .next = Os gwnaethoch bleidleisio cyn gadael y rôl, mae’r bleidlais honno’n dal i gyfrif.
finding-member-not-away = Dim ond pan fyddwch yn dirprwyo y gallwch bleidleisio ar ran { $seat }
    .next = Cewch neges pan fydd eich angen.
finding-vote-not-covered = Nid ydych yn dirprwyo ar ran { $seat } yn y bleidlais hon
    .next = Efallai eu bod wedi pleidleisio eisoes neu roi procsi, neu fod dyfarniad yn berthnasol. Nid yw gweddill eich cyfnod dirprwyo wedi newid.
finding-already-your-deputy = Rydych eisoes wedi enwi { $person }
    .next = I ofyn i rywun fod yn eich lle, dewiswch Rwy’n absennol.
finding-cover-over = Mae’r trefniant hwn eisoes wedi dod i ben
finding-not-recording-absence = Dim ond { Y($chair) } neu’r ysgrifennydd all gofnodi absenoldeb aelod arall
finding-not-ending-cover = Dim ond swyddog all ddod â threfniant aelod arall i ben
    .next = Gofynnwch i’r ysgrifennydd.
finding-cover-in-own-vote = Ni allwch ddod â hyn i ben tra bo { $ref } ar agor, gan fod gennych bleidlais
    .next = Gofynnwch i swyddog heb bleidlais, neu arhoswch nes i’r bleidlais gau.
finding-cover-in-own-meeting = Ni allwch ddod â hyn i ben yn ystod cyfarfod lle mae gennych bleidlais
    .next = Gofynnwch i swyddog heb bleidlais, neu arhoswch tan ddiwedd y cyfarfod.
finding-absent-not-a-member = Dewiswch aelod arall o’r pwyllgor hwn
finding-absence-over = Mae’r absenoldeb hwn eisoes wedi dod i ben
finding-cover-not-started = Ni fyddwch yn dechrau dirprwyo ar ran { $seat } tan { MEDDAL($day) }
    .next = Tan hynny, yr aelod sy’n pleidleisio.
finding-cover-period-over = Daeth eich cyfnod o weithredu ar ran { $seat } i ben ar { MEDDAL($day) }
    .next = Mae unrhyw bleidlais gennych cyn hynny yn dal i gyfrif. Fel arall, gall yr aelod bleidleisio.
finding-predecessor-has-voted = Mae eich rhagflaenydd ({ $seat }) eisoes wedi pleidleisio, ac mae’r bleidlais honno’n cyfrif
    .next = Gallwch gymryd rhan ym mhob pleidlais sy’n dechrau o hyn ymlaen.
finding-several-seats = Un bleidlais sydd gennych, yn y gyntaf o’ch rolau: { $seats }
    .next = Defnyddiwch y botymau pleidleisio.
finding-one-person-one-vote = Rydych eisoes wedi pleidleisio fel { $seat }, ac ni all neb bleidleisio ddwywaith
    .next = Mae’r bleidlais honno’n cyfrif.
finding-already-voted = Mae { $seat } eisoes wedi pleidleisio, ac mae’r bleidlais honno’n cyfrif
finding-already-voted-yours = Rydych eisoes wedi pleidleisio, felly ni all neb arall bleidleisio drosoch
    .next = { $may_change ->
        [yes] Gallwch newid eich pleidlais nes i’r bleidlais gau.
       *[other] Mae eich pleidlais yn cyfrif, ac ni allwch ei newid.
     }
finding-principal-has-voted = Mae { $seat } eisoes wedi pleidleisio, ac mae’r bleidlais honno’n cyfrif
finding-alternate-has-voted = Mae { $alternate } { $seat } eisoes wedi pleidleisio, ac mae’r bleidlais honno’n cyfrif
finding-alternate-has-voted-yours = Mae eich { $alternate } eisoes wedi pleidleisio, ac mae’r bleidlais honno’n cyfrif
    .next = { $may_change ->
        [yes] Gallant ei newid nes i’r bleidlais gau, ond dim ond tra byddant yn gweithredu ar eich rhan.
       *[other] Ni ellir ei newid.
     }
finding-other-alternate-has-voted = Mae { $alternate } arall eisoes wedi pleidleisio ar ran { $seat }, ac mae’r bleidlais honno’n cyfrif
    .next = { $may_change ->
        [yes] Gallant ei newid nes i’r bleidlais gau, ond dim ond tra byddant yn gweithredu ar eich rhan.
       *[other] Ni ellir ei newid.
     }
finding-alternate-acting = Mae { $alternate } yn gweithredu ar ran { $seat } yn y bleidlais hon
    .next = Dywedwch eich barn wrth { Y($alternate) } cyn i’r bleidlais gau.
finding-alternate-acting-yours = Mae eich { $alternate } yn gweithredu yn eich lle yn y bleidlais hon
    .next = Rhannwch eich barn cyn i’r bleidlais gau.
finding-ballot-stands = Ni allwch newid pleidlais ar ôl ei bwrw
finding-vote-lost = Ni allwch bleidleisio, am i chi golli { $what ->
    [votes] { $number ->
        [one] pleidlais
        [two] { $number } bleidlais yn olynol
        [many] { $number } phleidlais yn olynol
       *[other] { $number } pleidlais yn olynol
     }
   *[other] { $number ->
        [one] cyfarfod
        [two] { $number } gyfarfod yn olynol
        [few] { $number } chyfarfod yn olynol
        [many] { $number } chyfarfod yn olynol
       *[other] { $number } cyfarfod yn olynol
     }
 }
    .next = Gallwch bleidleisio eto ar ôl dod i gyfarfod.
finding-alone-no-ballots = Penderfyniad brys y cadeirydd yw hwn, felly nid oes pleidlais
finding-still-discussed = Ni fydd y bleidlais yn agor tan { MEDDAL($earliest) }
    .next = Byddwch yn cael cais i bleidleisio bryd hynny.
finding-closed = Mae’r bleidlais wedi cau
finding-decision-closed = Mae’r bleidlais wedi cau: { $closed_at }
finding-decision-withdrawn = Mae’r cynnig hwn wedi’i dynnu’n ôl
    .next = Os oes angen penderfyniad o hyd, dechreuwch bleidlais newydd.
finding-decision-still-open = Mae’r bleidlais ar agor o hyd
    .next = Rhowch gynnig arall arni ar ôl iddi gau.
finding-not-the-opener = Dim ond { Y($chair) } neu’r person a ddechreuodd y bleidlais all wneud hyn
    .next = Daw’r hawl honno i ben pan fyddant yn gadael eu rôl.
finding-not-acting-for-chair = Dim ond { Y($chair) }, rhywun sy’n gweithredu ar ran { Y($chair) } ar y bleidlais hon neu’r person a’i dechreuodd all wneud hyn
    .next = Gofynnwch i { $people }.
finding-ruled-out-of-withdrawing = Ni allwch dynnu hwn yn ôl, ei newid na’i ailddechrau, am eich bod wedi’ch eithrio a bod eraill wedi pleidleisio
    .next = Gofynnwch i swyddog arall ei dynnu’n ôl.
finding-ruling-before-withdrawing = Mae eraill wedi pleidleisio, felly ni allwch dynnu hwn yn ôl, ei newid na’i ailddechrau nes cael dyfarniad ar eich buddiant
    .next = Arhoswch am y dyfarniad.
finding-answers-are-in = Ni allwch gywiro’r cynnig, am fod rhywun eisoes wedi pleidleisio, ymateb neu eilio
    .next = Tynnwch ef yn ôl, yna dechreuwch bleidlais newydd.
finding-mistake-at-meeting = Ni allwch gywiro cynnig ar ôl ei roi gerbron y cyfarfod
    .next = Tynnwch ef yn ôl, yna rhowch y cynnig cywir gerbron.
finding-not-extending = Dim ond { Y($chair) } all ymestyn pleidlais, neu’r swyddog nesaf os yw { Y($chair) } i ffwrdd neu â buddiant
finding-extended-already = Mae’r bleidlais hon eisoes wedi’i hymestyn unwaith
    .next = Os oes angen mwy o amser, tynnwch hi’n ôl a dechreuwch bleidlais newydd.
finding-no-vote-outstanding = Nid oes neb ar ôl i bleidleisio, felly nid oes angen mwy o amser
    .next = Arhoswch i’r bleidlais gau.
finding-no-deadline-to-extend = Nid oes gan gynnig mewn cyfarfod ddyddiad cau i’w ymestyn
    .next = Caewch y bleidlais yn y cyfarfod pan fydd pawb wedi pleidleisio.
finding-open-for-the-maximum = Mae’r bleidlais hon eisoes ar agor am gyhyd ag y mae’r rheolau’n ei ganiatáu
finding-extension-out-of-range = Dewiswch amser ar ôl { $closes_at }, a dim hwyrach na { $latest }
finding-not-reminding = Dim ond { Y($chair) }, yr ysgrifennydd neu’r person a ddechreuodd y bleidlais all anfon nodyn atgoffa
finding-nobody-to-remind = Mae pawb arall eisoes wedi pleidleisio neu ymateb
finding-early-close = { $why ->
    [all-answered] Mae pawb sydd â hawl wedi pleidleisio, felly gall y bleidlais gau’n gynnar
    [outcome-certain] Ni all dim newid y canlyniad, felly gall y bleidlais gau’n gynnar
    [too-soon] Nid yw’r bleidlais wedi bod ar agor yn ddigon hir
    [ruling-pending] Mae buddiant yn aros am ddyfarniad
    [money] Mae pleidlais ar wariant yn aros ar agor tan y dyddiad cau
    [not-in-terms] Nid yw’r rheolau’n caniatáu cau’r bleidlais yn gynnar
   *[other] Mae’r bleidlais yn aros ar agor tan y dyddiad cau
 }
finding-practice-elsewhere = Mae pleidlais ymarfer yn digwydd yn sianel pwyllgor
    .next = Teipiwch /quorate practice yno.
finding-practice-held = Mae pleidlais ymarfer eisoes ar agor yn y sianel hon
    .away = Mae pleidlais ymarfer eisoes ar agor
finding-practice-over = Mae’r bleidlais ymarfer hon wedi dod i ben
    .next = Teipiwch /quorate practice i ddechrau un arall.
    .next-away = Gofynnwch i’r ysgrifennydd os hoffech gael un arall.
finding-not-your-practice = Dim ond { $by } all orffen y bleidlais ymarfer hon yn gynnar
    .next = Bydd yn cau { MEDDAL($ends_at) }.

## Consensus, spending and members' statements

finding-no-consensus-sought = Nid yw’r cynnig hwn ar y cam consensws
    .next = Os yw’r bleidlais ar agor, defnyddiwch y botymau pleidleisio.
finding-vote-already-open = Mae’r cynnig hwn eisoes gerbron yr aelodau
    .next = Defnyddiwch y botymau ar ei gerdyn.
    .next-away = Ewch i’r Hafan i bleidleisio.
finding-vote-comes-later = Nid oes pleidlais eto, am fod yr aelodau’n dweud yn gyntaf a ydynt yn cytuno
    .next = Dewiswch “Cytuno” neu “Codi pryder”.
finding-no-block = Nid yw eich rheolau’n caniatáu rhwystro
    .next = Dewiswch “Codi pryder” yn lle hynny.
finding-seat-has-answered = Mae rhywun arall eisoes wedi ymateb ar ran { $seat }, a’r ymateb hwnnw sy’n cyfrif
    .next = Os yw’n anghywir, siaradwch â’r person hwnnw.
finding-not-moving-on = Dim ond y cadeirydd all symud i bleidlais
    .next = Os nad ydych yn cytuno, dewiswch “Codi pryder”.
finding-too-late-to-vote = Nid oes digon o amser i bleidleisio cyn { $closes_at }
    .next = Gadewch i’r cynnig gau, yna dechreuwch bleidlais newydd.
finding-consensus-first = Rhaid i’r aelodau geisio consensws cyn pleidlais
    .next = Trafodwch y cynnig yn gyntaf.
finding-no-deferral = Nid yw eich rheolau’n gohirio cynnig pan fydd angen awdurdod ar aelod
    .next = Gallwch ymatal, neu ddweud wrth { Y($chair) } beth sydd ei angen arnoch.
finding-nothing-to-take-back = Nid oes cofnod bod angen awdurdod: { $seat }
    .next = Gallwch bleidleisio.
finding-no-position-wanted = Nid yw eich rheolau’n darparu ar gyfer safbwynt ysgrifenedig
    .next = Gallwch rannu eich barn yn lle hynny.
finding-no-organisation = Nid ydych yn cynrychioli sefydliad ar y pwyllgor hwn
    .next = Gallwch rannu eich barn yn lle hynny.
finding-organisation-unknown = Dewiswch sefydliad rydych yn ei gynrychioli
finding-no-approval-wanted = Nid yw eich rheolau’n gofyn i sefydliad gymeradwyo pleidlais ei aelod
    .next = Codwch hyn yn y drafodaeth, neu pleidleisiwch yn erbyn.
finding-approval-too-late = Mae’r cyfnod i ofyn am gymeradwyaeth eich sefydliad wedi dod i ben
    .next = Codwch hyn yn y cyfarfod nesaf.
finding-money-by-members = Dim ond aelodau â phleidlais ar hyn all ddweud ei fod yn golygu gwariant
    .next = Dywedwch wrth { Y($chair) } neu aelod arall.
finding-not-your-word = Dim ond yr aelod a nododd y gwariant all dynnu hynny’n ôl
    .next = Siaradwch â’r aelod, neu dywedwch wrth { Y($chair) }.
finding-no-money-said = Nid oes neb wedi dweud bod hyn yn golygu gwariant
finding-money-said-before = Rydych eisoes wedi nodi gwariant yma, a chafodd hynny ei dynnu’n ôl
    .next = Gall aelod arall ei nodi o hyd.
finding-money-taken-back = { $planned ->
    [yes] Mae { $by } nawr yn dweud bod hyn yn y cynllun, felly nid yw’r rheol wariant arferol yn berthnasol
   *[no] Mae { $by } nawr yn dweud nad oes gwariant, felly nid yw’r rheol wariant yn berthnasol
 }
    .next = Holwch bawb sy’n bresennol. Gall unrhyw un sy’n anghytuno ddweud hynny ar y cerdyn.
    .next-away = Holwch bawb sy’n bresennol. Gall unrhyw un sy’n anghytuno ddweud hynny o dan Manylion.
finding-money-just-taken-back = Rydych newydd ddweud nad yw’r rheol wariant yn berthnasol, ac mae gan yr aelodau { $minutes ->
    [two] { $minutes } funud
   *[other] { $minutes } munud
 } i anghytuno
    .next = Holwch bawb sy’n bresennol, yna caewch y bleidlais.
finding-money-stands = Gallwch wrthod nodyn gwariant dim ond os achosodd bleidlais newydd, os daeth gan un aelod ac os nad oes swm
    .next = Gofynnwch i’r aelod ei dynnu’n ôl, neu ewch ymlaen o dan y rheol wariant.
finding-judged-as-money = Mae’r rheol wariant eisoes yn berthnasol, am mai’r math o benderfyniad yw “{ $class }”
finding-no-money-class = Nid oes gan eich pwyllgor reol ar wahân ar gyfer gwariant, felly ni fyddai dim yn newid
    .next = Gallwch bleidleisio yn erbyn, neu rannu eich barn.
finding-no-stop = Nid yw eich rheolau’n gadael i aelodau atal pleidlais
    .next = Gofynnwch i’r person a’i dechreuodd dynnu’r cynnig yn ôl.
finding-no-meeting-on-request = Nid yw eich rheolau’n gadael i aelodau fynnu cyfarfod
    .next = Holwch { Y($chair) } am alw un.
finding-enough-ask = Mae gan hyn y gefnogaeth y mae’r rheolau’n gofyn amdani
finding-too-few-ask = { $needed ->
    [0] Nid oes gan hyn y gefnogaeth y mae’r rheolau’n gofyn amdani
   *[other] Aelodau sy’n cefnogi hyn: { $count }. Mae angen { $needed }
 }
    .next = Gofynnwch i ragor o aelodau ei gefnogi.
finding-petition-over = Mae’r cais hwn eisoes wedi’i fodloni neu ei dynnu’n ôl
finding-joined-already = Rydych eisoes yn cefnogi’r cais hwn

## Votes recorded by the secretary

finding-not-the-secretariat = Dim ond yr ysgrifennydd all gofnodi pleidlais ar ran aelod
    .next = Anfonwch hi at yr ysgrifennydd, neu gofynnwch i’r aelod bleidleisio yn Slack.
    .next-away = Anfonwch hi at yr ysgrifennydd, neu gofynnwch i’r aelod bleidleisio ar-lein.
finding-own-vote-recorded = Ni allwch gofnodi eich pleidlais eich hun fel hyn
    .next = Defnyddiwch y botymau pleidleisio.
finding-nobody-in-seat = Roedd y rôl honno’n wag pan ddechreuodd y bleidlais
    .next = Dewiswch rywun a oedd yn aelod bryd hynny.
finding-no-recorded-vote = Nid oes neb wedi cofnodi pleidlais ar eich rhan ar y cynnig hwn
finding-votes-themselves = Mae { $seat } wedi gwrthwynebu pleidlais a gofnodwyd, felly ni allwch gofnodi un arall
    .next = Gofynnwch i’r aelod bleidleisio yn Slack cyn i’r bleidlais gau.
    .next-away = Gofynnwch i’r aelod bleidleisio ar-lein cyn i’r bleidlais gau.
finding-already-objected = Rydych eisoes wedi gwrthwynebu’r bleidlais hon
    .next = I dynnu’r gwrthwynebiad yn ôl, agorwch y ffurflen hon eto.
finding-no-objection = Nid oes gennych wrthwynebiad i’w dynnu’n ôl
finding-opened-again = Ni allwch dynnu eich gwrthwynebiad yn ôl, am fod y cynnig eisoes gerbron eto fel { $ref }
finding-counted-in-minutes = Mae’r cofnod yn derfynol, am fod cofnodion y cyfarfod wedi’u cymeradwyo
    .next = Gall y cynnig fynd i bleidlais newydd.

## Deputies and proxies

finding-no-alternates = Nid yw eich rheolau’n caniatáu { $alternate }
    .next = Pleidleisiwch eich hun os gallwch.
finding-no-proxies = Nid yw eich rheolau’n caniatáu pleidleisio drwy brocsi
    .next = Pleidleisiwch eich hun, neu gallwch anfon { $alternate } os yw’r rheolau’n caniatáu.
finding-nobody-to-stand-in-for = Dim ond aelodau all ofyn i rywun weithredu yn eu lle
    .next = Os dylech fod yn aelod, dywedwch wrth yr ysgrifennydd.
finding-person-needed = Dewiswch berson
finding-not-in-workspace = Nid oes gan y person hwnnw gyfrif gweithredol yn y man gwaith Slack hwn
    .next = Dewiswch rywun arall, neu ychwanegwch y person drwy e-bost.
finding-already-a-member = Eisoes yn aelod o’r pwyllgor hwn: { $person }
    .next = { $has_proxies ->
        [yes] Dewiswch rywun nad yw’n aelod, neu gofynnwch am brocsi yn lle hynny.
       *[no] Dewiswch rywun nad yw’n aelod. Dim ond dros aelod â phleidlais o’i sefydliad ei hun y gall aelod heb bleidlais ddirprwyo.
     }
finding-acts-for-another = { $person } sydd eisoes yn dirprwyo ar ran { $seats }
    .next = Dewiswch rywun arall.
finding-already-named = Mae { $person } eisoes wedi cael cais ar gyfer y cyfnod hwnnw
    .next = Teipiwch /quorate acting i weld y trefniant neu ddod ag ef i ben.
    .next-away = I weld y trefniant neu ddod ag ef i ben, agorwch Gosodiadau, yna Dirprwyon a phrocsïau.
finding-rules-on-the-seat = { $person } sydd i ddyfarnu ar fuddiant { $seat }, felly ni all ddirprwyo dros yr aelod
    .next = Dewiswch rywun arall.
finding-rules-on-the-seat-yours = { $person } sydd i ddyfarnu ar eich buddiant, felly ni all ddirprwyo drosoch
    .next = Dewiswch rywun arall.
finding-alternate-of-an-alternate = Ni all { $alternate } benodi { $alternate } arall
    .next = Dywedwch wrth yr aelod, a all ofyn i rywun arall.
finding-alternate-too-late = Y dyddiad cau i enwi { $alternate } ar gyfer y cyfarfod hwn oedd { $until }
    .next = Dewch eich hun, neu anfonwch ymddiheuriadau.
finding-alternate-too-often = Uchafswm y cyfarfodydd y gall { $alternate } fynd iddynt yn lle aelod mewn blwyddyn yw { $number }
    .next = Dewch eich hun, neu anfonwch ymddiheuriadau.
finding-not-notified = Nid oedd { $alternate } wedi’i enwi ymlaen llaw ar gyfer { $seat }
    .next = Dywedwch wrth yr ysgrifennydd cyn y bleidlais nesaf.
finding-not-named-before = Nid oedd { $person } wedi’i enwi fel { $alternate } ar gyfer { $seat } cyn i’r cyfarfod ddechrau
    .next = Dim ond rhywun a enwyd ymlaen llaw all ddirprwyo.
finding-alternates-have-no-vote = Nid yw eich rheolau’n caniatáu i { MEDDAL($alternate) } bleidleisio
    .next = Caiff yr aelod bleidleisio o hyd, neu roi procsi os yw’r rheolau’n caniatáu.
finding-too-many-deputies = Ni allwch bleidleisio, am mai dim ond { $number } all ddirprwyo ar yr un pryd ac enwyd eraill yn gyntaf
    .next = Gall yr aelod bleidleisio yn eich lle, ond mewn cyfarfod dim ond os yw’n bresennol.
finding-without-authority = Rydych yn dirprwyo ar ran { $seat } heb awdurdod i bleidleisio
    .next = Cewch fod yn bresennol a siarad. I bleidleisio, gofynnwch i’r aelod am awdurdod.
finding-not-in-person = Ni all { $alternate } ddefnyddio’r pŵer hwn
    .next = Gofynnwch i’r aelod wneud hyn.
finding-not-confirmed = Nes bydd { $seat } yn cadarnhau eich bod yn dirprwyo, dim ond pleidleisio y gallwch
    .next = Gofynnwch i’r aelod edrych ar y negeseuon gan Quorate.
finding-not-sent = Mae { $seat } yn dweud nad yw wedi anfon { $person }
    .next = Os camgymeriad oedd hynny, gall yr aelod ei gywiro gyda /quorate away.
    .next-away = Os camgymeriad oedd hynny, gall yr aelod ei gywiro drwy bwyso Rwy’n absennol.
finding-not-the-member = Dim ond yr aelod all gadarnhau pwy oedd yn dirprwyo
finding-not-the-nominee = Dim ond y person a gafodd y cais all dderbyn neu wrthod
finding-not-the-mandate = Dim ond yr aelod neu’r person sy’n gweithredu yn lle’r aelod all ddod â hyn i ben
finding-already-answered = Mae’r cais hwn eisoes wedi’i ateb
    .next = Os camgymeriad oedd hynny, siaradwch â’r person a ofynnodd.
finding-offer-ended = Mae’r cais hwn wedi’i ganslo neu ei ddisodli, neu nid oes ei angen bellach
finding-authority-missing = Dewiswch a gaiff y person hwn bleidleisio drosoch
finding-scope-unknown = Dewiswch beth y byddwch yn ei golli
finding-meeting-unknown = Dewiswch gyfarfod sydd i ddod
finding-last-day-missing = Dewiswch y diwrnod olaf
finding-proxy-must-be-instructed = Yn ôl eich rheolau, rhaid i chi ddweud wrth eich procsi sut i bleidleisio
    .next = Dewiswch O blaid, Yn erbyn neu Ymatal.
finding-proxy-to-oneself = Ni allwch fod yn brocsi i chi’ch hun
    .next = Dewiswch aelod arall.
finding-proxy-over-limit = Mae { $holder } eisoes yn dal y nifer mwyaf o brocsïau, sef { $most }
    .next = Dewiswch aelod arall.
finding-holder-not-entitled = Ni all { $holder } ddal procsi heb hawl i bleidleisio
    .next = Dewiswch aelod arall.
finding-holder-has-no-seat = Dim ond aelod â phleidlais all ddal procsi
    .next = Dewiswch aelod arall.
finding-holder-recused = Ni all { $holder } ddal procsi ar hyn, oherwydd buddiant
    .next = Dewiswch aelod arall.
finding-proxy-chain = Mae { $seat } wedi rhoi procsi, felly ni all dderbyn procsi rhywun arall
    .next = Dewiswch aelod arall, neu pleidleisiwch eich hun.
finding-proxy-chain-yours = Rydych wedi rhoi procsi, felly ni allwch dderbyn procsi rhywun arall
    .next = Gallwch bleidleisio eich hun o hyd.
finding-alternate-acts = Mae { $alternate } eisoes yn gweithredu ar ran { $seat }, felly nid oes angen procsi
finding-alternate-acts-yours = Mae eich { $alternate } yn pleidleisio drosoch, felly nid oes angen procsi arnoch
finding-proxy-not-accepted = Nid ydych wedi derbyn y procsi hwn eto
    .next = Derbyniwch y cais yn eich negeseuon gan Quorate, yna pleidleisiwch.
finding-proxy-is-instructed = Mae { $seat } eisoes wedi dewis sut mae’r procsi hwn yn pleidleisio
    .next = Bydd yn cyfrif pan fydd y bleidlais yn cau.
finding-carrier-left = Nid ydych yn aelod bellach, felly ni allwch ddal procsi ar ran { $seat }
    .next = Dywedwch wrth yr aelod, a all bleidleisio neu ofyn i aelod arall.
finding-not-the-proxy-holder = Dim ond yr aelod a gafodd gais i ddal y procsi hwn all wneud hyn
finding-not-the-grantor = Dim ond yr aelod a roddodd y procsi hwn all ei ganslo
finding-no-meeting-now = Nid oes cyfarfod ar y gweill
    .next = Rhwng cyfarfodydd, gallwch bleidleisio’n syth. Os bydd eich { $alternate } yn pleidleisio hefyd, y bleidlais gyntaf sy’n cyfrif.
finding-nobody-in-your-seat = Nid oes cofnod bod { $alternate } { $seat } yn bresennol
    .next = Gofynnwch i’r ysgrifennydd wirio’r presenoldeb.
finding-item-still-open = Ni all aelod gymryd lle { $alternate } yn ystod pleidlais
    .next = Rhowch gynnig arall arni ar ôl i’r bleidlais gau ({ $ref }).
finding-not-the-leave = Dim ond cadeirydd y cyfarfod all gytuno i hyn
finding-no-seat-here = Dim ond aelodau all anfon barn ymlaen llaw
    .next = Os byddwch yno, gallwch roi eich barn yn y cyfarfod.
finding-not-naming-a-stand-in = Dim ond { Y($chair) } all ofyn i aelod gadeirio’r cyfarfod
finding-no-stand-in = Nid yw eich rheolau’n gadael i aelod arall weithredu ar ran { Y($chair) }
    .next = Dewiswch rywun nad yw’n aelod.
finding-stand-in-is-a-member = Nid yw { $person } yn aelod arall, felly ni all gadeirio’r cyfarfod
    .next = Dewiswch aelod arall.
finding-stand-in-is-away = Bydd { $person } yn absennol o’r cyfarfod hwnnw
    .next = Dewiswch aelod arall.
finding-stand-in-for-a-meeting = Dim ond mewn un cyfarfod neu bleidlais ar y tro y gall aelod weithredu fel { $chair }
    .next = Dewiswch gyfarfod neu bleidlais agored.

## Interests and rulings

finding-recused = Ni allwch bleidleisio ar hyn, oherwydd dyfarniad ar fuddiant
    .next = Os yw’r dyfarniad yn anghywir yn eich barn chi, siaradwch â’r person a’i gwnaeth.
finding-ruled-to-leave = Rhaid i chi ymneilltuo, oherwydd dyfarniad ar fuddiant
    .next = Os yw’r dyfarniad yn anghywir yn eich barn chi, siaradwch â’r person a’i gwnaeth.
finding-not-presiding = Dim ond y person a gafodd gais i ddyfarnu ar hyn all wneud hynny
finding-not-presiding-presided = Dim ond { $presiding } all ddyfarnu ar hyn
finding-own-conflict = Ni allwch ddyfarnu ar eich buddiant eich hun
    .next = Mae rhywun arall wedi cael cais i ddyfarnu.
finding-ruling-own-conflict = Ni allwch ddyfarnu ar eich buddiant eich hun
    .next = Mae rhywun arall wedi cael cais i ddyfarnu.
finding-members-decide = Yn ôl eich rheolau, { $seat } sy’n penderfynu a yw’r buddiant yn rhwystr i bleidleisio
    .next = Gofynnwch i’r aelod ei ddatgan.
finding-ruling-needs-reason = Mae’r dyfarniad hwn eisoes wedi bod mewn grym mewn pleidlais neu gyfarfod
    .next = Defnyddiwch Newid y dyfarniad, a rhowch reswm.
finding-ruling-unchanged = Mae’r dyfarniad hwn eisoes mewn grym
    .next = Dewiswch ddyfarniad gwahanol.
finding-interest-withdrawn = Mae’r buddiant hwn eisoes wedi’i dynnu’n ôl
finding-interest-stands = Mae’r cais i dynnu’r buddiant hwn yn ôl eisoes wedi’i wrthod
finding-interest-business-over = Mae’r bleidlais neu’r eitem agenda ar ben
    .next = Gallwch ofyn os daw’n ôl.
finding-nothing-to-rule-on = Nid oes pleidlais nac eitem agenda ar agor ar hyn
    .next = Gallwch newid y dyfarniad pan ddaw’n ôl.
finding-nobody-to-abstain = Dewiswch aelod sydd â phleidlais
finding-abstains-already = Dewiswch aelod arall. Mae { $seat } eisoes heb bleidlais ar hyn
finding-item-unruled = Mae angen dyfarniad o hyd ar fuddiant: { $seats }
    .next = Rhaid i gadeirydd y cyfarfod ddyfarnu yn gyntaf, o’r neges gan Quorate.
finding-declared-something = Mae buddiant eisoes wedi’i ddatgan ar gyfer { $seat } yn y cyfarfod hwn
    .next = Os camgymeriad oedd hynny, defnyddiwch Datganwyd ar gam ar eich derbynneb neu’r dyfarniad.
finding-declarations-unasked = Aelodau sy’n bresennol heb ddweud a oes ganddynt fuddiant: { $count }
    .next = Gofynnwch am ddatganiadau o fuddiant yn gyntaf, yn Cynnal y cyfarfod.
finding-not-of-this-body = Dim ond pobl ar y pwyllgor hwn all ddatgan neu ddarllen buddiannau
    .next = Os dylech fod arno, dywedwch wrth yr ysgrifennydd.
finding-no-seat-to-declare-for = Dim ond aelodau a’u dirprwyon sy’n datgan buddiannau mewn cyfarfod
    .next = I ychwanegu at y gofrestr buddiannau, teipiwch /quorate declare.
    .next-away = I ychwanegu at y gofrestr buddiannau, pwyswch Datgan buddiant ar yr Hafan.
finding-not-your-interest = Dim ond y person a ddatganodd fuddiant all ei newid neu ddod ag ef i ben
finding-no-such-interest = Nid yw’r buddiant hwnnw yn y gofrestr bellach
    .next = Teipiwch /quorate interests i weld y gofrestr.
    .next-away = Ar yr Hafan, agorwch eich pwyllgor a dewiswch Buddiannau.
finding-interest-ended = Mae’r buddiant hwnnw eisoes wedi dod i ben neu wedi newid
    .next = Teipiwch /quorate interests i weld y gofrestr.
    .next-away = Ar yr Hafan, agorwch eich pwyllgor a dewiswch Buddiannau.
finding-interests-stand = Mae gennych { $count ->
    [two] { $count } fuddiant
   *[other] { $count } buddiant
 } yn y gofrestr o hyd
    .next = Teipiwch /quorate interests a dewch â’r rhai nad ydynt yn berthnasol i ben.
    .next-away = Agorwch y Gofrestr buddiannau a dewch â’r rhai nad ydynt yn berthnasol i ben.
finding-kind-unknown = Dewiswch y math o fuddiant
finding-nature-empty = Disgrifiwch eich buddiant
finding-interest-declared-already = Rydych eisoes wedi datgan y buddiant hwn yn y mater hwn
    .next = Mae’r datganiad hwnnw’n dal i sefyll.
finding-last-day-before-first = Dewiswch { MEDDAL($first) } neu wedyn. Ni all y diwedd fod cyn y dechrau
finding-last-day-passed = Dewiswch heddiw neu’n hwyrach. Ni ellir nodi cyfnod sydd wedi dod i ben
finding-change-before-first = Dewiswch { MEDDAL($first) } neu wedyn, neu gadewch hwn yn wag. Ni all y newid fod cyn i’r buddiant ddechrau
finding-same-matter-unanswered = Dewiswch a yw hyn yn parhau â’r cynnig blaenorol
finding-recused-on-matter = Ni allwch wneud penderfyniad brys ar hyn, oherwydd y dyfarniad ar eich buddiant ({ $ref })
    .next = Gall yr aelodau benderfynu drwy bleidlais neu mewn cyfarfod.
finding-recused-on-agenda-item = Ni allwch wneud penderfyniad brys ar hyn, am i chi gael eich eithrio pan oedd ar agenda
    .next = Gall yr aelodau benderfynu drwy bleidlais neu mewn cyfarfod.
finding-no-one-to-confirm = Mae gennych fuddiant mewn busnes cynharach, ac ni all neb arall gadarnhau bod hwn yn fater gwahanol
    .next = Gall yr aelodau benderfynu drwy bleidlais neu mewn cyfarfod.
finding-not-the-reviewer = Dim ond rhywun sy’n dyfarnu ar fuddiannau, heb fuddiant yn y naill gynnig na’r llall, all ateb
    .next = Dywedwch wrth yr ysgrifennydd beth rydych yn ei wybod.
finding-matter-answered = Mae’r cwestiwn hwn eisoes wedi’i ateb

## Starting a vote or taking chair's action

finding-may-not-open = Dim ond { $who } all { $channel ->
    [remote] ddechrau pleidlais rhwng cyfarfodydd
    [urgent] wneud penderfyniad brys
   *[other] roi cynnig gerbron
 }
    .proposal = Bydd { $who } yn penderfynu a ddylid dechrau’r bleidlais hon.
finding-deputy-may-not-open = Dim ond { $who } all { $channel ->
    [remote] ddechrau pleidlais rhwng cyfarfodydd
    [urgent] wneud penderfyniad brys
   *[other] roi cynnig gerbron
 }
    .next = Nid yw dirprwyo’n cynnwys hyn. Gall { $who } wneud hyn, neu gofynnwch i’r ysgrifennydd ei roi gerbron cyfarfod.
finding-deputy-may-not-act-alone = Dim ond { $who } all wneud penderfyniad brys
    .next = Dechreuwch bleidlais frys yn lle hynny.
finding-not-proposing-a-deputy = Dim ond yr ysgrifennydd all ofyn i’r aelodau enwi dirprwy
    .next = Gofynnwch i’r ysgrifennydd.
finding-no-deputy-needed = Ni all yr aelodau enwi dirprwy nawr
    .next = Rhaid i’ch rheolau ganiatáu hynny, a rhaid bod { Y($chair) } wedi’i gofnodi’n absennol heb ddirprwy.
finding-request-closed = Mae’r cais hwn wedi cau
    .next = Nid oes angen i chi wneud dim.
finding-channel-not-allowed = Nid yw’r rheolau’n caniatáu { $channel ->
    [remote] pleidleisio rhwng cyfarfodydd
    [urgent] penderfyniad brys y cadeirydd
   *[other] penderfynu fel hyn
 }
    .next = Ewch ag ef i’r cyfarfod nesaf.
finding-nobody-to-open = Nid oes neb mewn swydd a all ddechrau pleidlais rhwng cyfarfodydd
    .next = Ewch â’ch cynnig i’r cyfarfod nesaf.
finding-not-asked-for-meeting = Dim ond rhywun a all alw’r cyfarfod all ateb y cais hwn
finding-draft-hidden = Ni allwch agor y drafft hwn, am ei fod yn rhestru eitem na allwch ei darllen
    .next = Gwrthodwch ef, a gofynnwch i’r ysgrifennydd hepgor y llinell honno. Bydd yr eitem ar yr agenda o hyd.
finding-proposal-answered = Mae’r cynnig hwn eisoes wedi’i dderbyn, ei wrthod neu ei dynnu’n ôl
finding-not-a-member-here = Dim ond aelodau’r pwyllgor hwn all wneud hyn
finding-class-not-here = Ni ellir gwneud penderfyniad o’r math “{ $class }” fel hyn
    .next = Dewiswch fath arall neu ffordd arall o benderfynu, neu teipiwch /quorate clauses i weld y rheol.
    .next-away = Dewiswch fath arall neu ffordd arall o benderfynu, neu agorwch Cylch gorchwyl i weld y rheol.
finding-class-not-at-this-meeting = Mae angen math arall o gyfarfod ar gyfer penderfyniad o’r math “{ $class }”
finding-plan-not-alone = Cyfarfod sy’n cadarnhau eitemau yn y cynllun, nid penderfyniad brys
    .next = Rhowch ef gerbron yr aelodau yn lle hynny.
finding-first-round-missing = Ar gyfer ail bleidlais y mae’r math hwn
    .next = Rhowch y cynnig gerbron fel “{ $class }” yn gyntaf.
finding-lost-too-lately = Gwrthodwyd y cynnig hwn, ac ni allwch ei roi gerbron eto cyn { $earliest }
finding-still-in-dispute = Mae hyn yn y weithdrefn anghydfod, am na chafwyd cytundeb am yr eildro ({ $ref })
    .next = Pan ddaw’r weithdrefn i ben, nodwch hynny yn /quorate todo. Yna gall pleidlais newydd ddechrau.
    .next-away = Pan ddaw’r weithdrefn i ben, nodwch hynny o dan Tasgau. Yna gall pleidlais newydd ddechrau.
finding-reason-needed = Dywedwch pam na all hyn aros am gyfarfod
finding-consultation-needed = Dywedwch â phwy y buoch yn ymgynghori. Rhaid ymgynghori â’r rhain yn gyntaf: { $whom }
finding-title-empty = Rhowch deitl
finding-text-empty = Rhowch y cynnig
finding-reason-empty = Rhowch reswm
finding-note-empty = Llenwch y blwch hwn. Mae ei angen ar gyfer y cofnod
finding-matter-empty = Rhowch deitl i bob eitem
finding-words-empty = Rhowch ychydig eiriau
finding-plan-line-empty = Rhowch y llinell o’r cynllun y cytunwyd arno
finding-sum-not-in-both = Defnyddiwch yr un symiau yn y ddwy iaith. Dim ond mewn un y mae { $named }
finding-class-unknown = Dewiswch y math o benderfyniad
finding-class-has-no-money = Dewiswch fath ar gyfer gwariant, neu tynnwch y gost. Mae’r math hwn ar gyfer penderfyniadau heb wariant
finding-class-replaces-spending = Rhowch y gost gyfan fel gwariant, hyd yn oed os nad yw wedi newid. I atal y gwariant ar { $ref }, dewiswch ei ddiddymu yn lle hynny
finding-replaced-not-in-force = Dewiswch benderfyniad arall, neu gadewch hwn yn wag. Nid yw hwnnw mewn grym ar yr eitem hon
finding-money-unsaid = Dewiswch a yw hyn yn golygu gwariant
finding-cost-not-here = Gwiriwch y gost{ $way ->
    [urgent] , neu dechreuwch bleidlais yn lle hynny. Ni all penderfyniad brys y cadeirydd
    [urgent-or-meeting] , neu ewch â hyn i gyfarfod. Ni all penderfyniad brys y cadeirydd
    [remote] , neu ewch â hyn i gyfarfod. Ni all pleidlais rhwng cyfarfodydd
   *[other] { "." } Ni all cyfarfod
 } wario { $line ->
    [over] mwy na { $pounds }
   *[other] { $pounds } neu fwy
 }
finding-budget-unnamed = Dewiswch gyllideb
finding-budget-ends-first = Dewiswch ddiwrnod olaf nad yw cyn y cyntaf
finding-amount-missing = Rhowch y gost. Mae ei hangen ar gyfer y math hwn o benderfyniad
finding-amount-zero = Rhowch swm sy’n fwy na 0. Os nad yw’n hysbys eto, rhowch y mwyaf y gallai fod
finding-amount-negative = Rhowch swm nad yw’n negatif
finding-amount-too-large = Rhowch swm llai, gyda hyd at { $digits } digid gan gynnwys y degolion
finding-amount-not-a-number = Rhowch swm fel 12,500 neu 1,234.50, mewn { $currency }. Ni all Quorate ddarllen “{ $typed }”
finding-amount-or-not-stated = Rhowch y gost. Os na chytunwyd ar swm, teipiwch “heb ei nodi”
finding-amount-before-online-vote = Rhowch y gost. Mae ei hangen ar gyfer pleidlais ar-lein
finding-amount-unclear = Ysgrifennwch y swm mewn ffigurau. Gallai “{ $named }” olygu { $less } neu { $more }

## Deadlines and dates

finding-open-too-short = Rhaid i bleidlais aros ar agor am o leiaf { $days ->
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
 }
    .next = Dewiswch { MEDDAL($earliest) } neu wedyn.
finding-open-few-hours = Rhaid i bleidlais aros ar agor am o leiaf { $hours } awr
    .next = Dewiswch { MEDDAL($earliest) } neu wedyn.
finding-open-too-long = Gall pleidlais aros ar agor am { $days ->
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
 } ar y mwyaf
    .next = Dewiswch { MEDDAL($latest) } neu’n gynharach.
finding-open-many-hours = Gall pleidlais aros ar agor am { $hours } awr ar y mwyaf
    .next = Dewiswch { MEDDAL($latest) } neu’n gynharach.
finding-closes-in-discussion = Dewiswch ddyddiad cau diweddarach. Mae’r cyfnod trafod yn para tan { MEDDAL($earliest) }
finding-closes-in-the-past = Dewiswch ddyddiad cau yn y dyfodol
finding-deadline-past = Dewiswch ddyddiad cau yn y dyfodol
finding-deadline-missing = Dewiswch y dyddiad a’r amser y bydd y bleidlais yn cau
finding-deadline-too-far = Dewiswch ddyddiad o fewn { $days } diwrnod
finding-deadline-unreadable = Dewiswch y dyddiad a’r amser eto
finding-deadline-does-not-exist = Dewiswch { MEDDAL($first) } neu { MEDDAL($second) }. Mae’r clociau’n mynd ymlaen y noson honno, felly nid yw’r amser hwnnw’n bodoli
finding-deadline-happens-twice = Dewiswch { MEDDAL($first) } neu { MEDDAL($second) }. Mae’r clociau’n mynd yn ôl y noson honno, felly daw’r amser hwnnw ddwywaith
finding-deadline-at-midnight = Dewiswch 23:59 { MEDDAL($before) } neu { MEDDAL($day) }. Dechrau’r dydd yw 00:00, nid ei ddiwedd
finding-zone-unknown = Dewiswch gylchfa amser fel Europe/London
finding-time-unreadable = Dewiswch yr amser eto
finding-ends-before-start = Dewiswch amser ar ôl i’r cyfarfod ddechrau
finding-day-missing = Dewiswch ddyddiad
finding-day-unreadable = Dewiswch y dyddiad eto
finding-due-unreadable = Dewiswch y dyddiad eto
finding-day-past = Dewiswch ddyddiad diweddarach. Mae { $day } wedi mynd heibio
finding-day-order = Dewiswch ddiwrnod olaf nad yw cyn y cyntaf
finding-leaving-days-differ = Dewiswch y diwrnod ar ôl y diwrnod olaf, neu gadewch hwn yn wag
finding-leaver-cannot-join = Tynnwch y tic hwn. Ni all rhywun sy’n gadael ymuno â’r cyfarfod

## Text that is too long

finding-title-too-long = Byrhewch y teitl. Nodau i’w tynnu: { $over }
finding-text-too-long = Byrhewch y testun. Nodau i’w tynnu: { $over }
finding-reason-too-long = Byrhewch y rheswm. Nodau i’w tynnu: { $over }
finding-name-too-long = Byrhewch yr enw. Nodau i’w tynnu: { $over }
finding-note-too-long = Byrhewch y nodyn. Nodau i’w tynnu: { $over }
finding-words-too-long = Byrhewch hwn. Nodau i’w tynnu: { $over }
finding-nature-too-long = Byrhewch hwn. Nodau i’w tynnu: { $over }
finding-organisation-too-long = Byrhewch hwn. Nodau i’w tynnu: { $over }
finding-plan-line-too-long = Byrhewch hwn. Nodau i’w tynnu: { $over }
finding-agreed-too-long = Byrhewch hwn. Nodau i’w tynnu: { $over }
finding-matter-too-long = Byrhewch “{ $title } …”. Nodau i’w tynnu: { $over }

## Casting votes, signatures and ratification

finding-not-the-casting-voter = Dim ond gan y cadeirydd y mae’r bleidlais fwrw
finding-no-casting-vote = Nid yw eich rheolau’n rhoi pleidlais fwrw i neb
finding-no-tie = Nid yw’r bleidlais yn gyfartal, felly nid oes angen pleidlais fwrw
finding-no-tie-to-break = Nid yw’r cynnig hwn yn aros am bleidlais fwrw
finding-casting-given = Mae’r bleidlais fwrw eisoes wedi’i rhoi: { $choice }
    .next = Ni ellir ei newid, ond gall y cynnig fynd i bleidlais newydd.
finding-casting-ended = { $why ->
    [declined] Gwrthodwyd rhoi’r bleidlais fwrw
    [lapsed] Nid oes modd defnyddio’r bleidlais fwrw mwyach
   *[other] Nid oes neb ar ôl a all roi’r bleidlais fwrw
 }
    .next = Nid yw’r cynnig wedi’i dderbyn. Gall fynd i bleidlais newydd.
finding-matter-being-voted-on = Nid oes canlyniad eto i bleidlais ar yr un busnes, { $ref }
    .next = Arhoswch am y canlyniad, y gall fod angen i rywun ei gadarnhau. Gellir tynnu pleidlais sydd ar agor o hyd yn ôl yn lle hynny.
finding-casting-vote-first = Mae pleidlais flaenorol ar hyn, { $ref }, yn gyfartal ac yn aros am bleidlais fwrw
    .next = Rhaid ei rhoi neu ei gwrthod yn gyntaf. Neu rhowch y cynnig cyfartal gerbron eto, heb ei newid.
finding-casting-awaits-ruling = Mae eich pleidlais fwrw yn aros am y dyfarniad ar fuddiant yn yr eitem hon
    .next = Os bydd y dyfarniad yn caniatáu i chi bleidleisio, gallwch roi neu wrthod y bleidlais fwrw bryd hynny.
finding-tie-in-doubt = Ni all pleidlais fwrw basio hwn, am fod rhywun y cyfrifwyd ei bleidlais bellach wedi’i eithrio neu’n aros am ddyfarniad
    .next = Arhoswch am unrhyw ddyfarniad. Os yw’r person wedi’i eithrio, cynhaliwch y bleidlais eto.
finding-not-the-confirmer = Dim ond y cadeirydd all gadarnhau’r canlyniad
    .next = Os oes rhywbeth o’i le, dywedwch wrth y cadeirydd neu’r ysgrifennydd.
finding-no-confirmation-wanted = Nid oes angen cadarnhau’r canlyniad hwn
finding-already-confirmed = Mae’r canlyniad hwn eisoes wedi’i gadarnhau
finding-overtaken = Mae pleidlais newydd, { $ref }, wedi disodli’r penderfyniad hwn
    .next = Os camgymeriad oedd hynny, tynnwch y bleidlais newydd yn ôl tra bydd ar agor, neu dywedwch fod ei chofnod yn anghywir.
finding-count-disputed = Mae anghydfod am y canlyniad hwn. Efallai fod { $count } aelod wedi’u cyfrif yn anghywir yn y cyfarfod, a byddai hynny’n ei newid
    .next = Gall { Y($chair) } neu’r cynigydd ddechrau pleidlais newydd.
finding-votes-disputed = Mae anghydfod am y canlyniad hwn. Mae { $count } aelod wedi gwrthwynebu pleidlais a gofnodwyd, a byddai hynny’n ei newid
    .next = Gall { Y($chair) } neu’r cynigydd ddechrau pleidlais newydd. Gall cyfarfod wrthod ei gadarnhau o hyd.
finding-not-signatory = Dim ond llofnodwr awdurdodedig all lofnodi
    .next = Os dylech fod ar y rhestr, dywedwch wrth yr ysgrifennydd.
finding-not-the-signatory = Dim ond llofnodwr awdurdodedig all lofnodi
    .next = Os dylech fod ar y rhestr, dywedwch wrth yr ysgrifennydd.
finding-no-signature = Nid yw eich rheolau’n gofyn am lofnod
finding-no-signature-wanted = Nid yw’r penderfyniad hwn yn aros am lofnod
finding-already-signed = Mae’r penderfyniad hwn eisoes wedi’i lofnodi
finding-signed-by-decider = Ni allwch lofnodi eich penderfyniad brys eich hun
    .next = Rhaid i lofnodwr arall lofnodi.
finding-signatory-voted = Ni allwch lofnodi penderfyniad y buoch yn rhan ohono
    .next = Rhaid i lofnodwr arall lofnodi.
finding-signatory-recused = Ni allwch lofnodi hyn, oherwydd y dyfarniad ar eich buddiant
    .next = Rhaid i lofnodwr arall lofnodi.
finding-veto-too-late = Mae’r cyfnod feto wedi dod i ben
    .next = Os oes gennych bryderon, dywedwch wrth { Y($chair) }.
finding-no-ratification = Nid yw eich rheolau’n gofyn am gadarnhau hyn
finding-no-ratification-wanted = Nid yw’r penderfyniad hwn yn aros i gael ei gadarnhau
finding-no-meeting-yet = Nid yw’r penderfyniad hwn wedi bod gerbron cyfarfod eto
    .next = Cofnodwch y canlyniad ar ôl y cyfarfod.
finding-not-ratified-yet = Mae’r cyfarfod hwn y tu allan i’r cyfnod cadarnhau, sy’n dechrau { MEDDAL($earliest) }
finding-may-not-ratify = Dim ond { $who } all gofnodi penderfyniad y cyfarfod
finding-not-the-recorder = Dim ond { Y($chair) }, is-gadeirydd, yr ysgrifennydd neu’r aelod a gadeiriodd y cyfarfod all gofnodi ei benderfyniad
finding-denied-before = Gwiriwch sut y pleidleisiodd y rhain: { $seats }. Maent yn dweud bod y cofnod blaenorol yn anghywir, ac mae’r canlyniad yn dibynnu arnynt. Gallant dynnu hynny’n ôl, neu gallwch aros tan y cyfarfod nesaf
finding-vote-ratifies = Gwiriwch y pleidleisiau neu’r canlyniad. Mae’r pleidleisiau hyn yn ddigon i gadarnhau
finding-vote-unclear = Gwiriwch bleidleisiau’r rhain: { $seats }. Rhaid i bob pleidleisiwr fod yn bresennol ac ar un rhestr yn unig
finding-committed-above-cost = Rhowch { $named } neu lai. Ni phenderfynwyd ar fwy na hynny
finding-spending-not-refused = Dim ond pan gaiff gwariant ei atal neu ei leihau y mae angen y swm hwn
    .next = Gwiriwch y canlyniad ar gerdyn y penderfyniad.
    .next-away = Gwiriwch y canlyniad yn y Log penderfyniadau.

## Calling a meeting

finding-notice = Mae angen { $clear_days ->
    [two] { $clear_days } ddiwrnod
   *[other] { $clear_days } diwrnod
 }{ $count ->
    [days] { "" }
    [working-days] { " " }gwaith
    [working] { " " }gwaith clir
   *[other] { " " }clir
 } o rybudd, { $met ->
    [yes] ac mae hyn yn ddigon. Y dyddiad cynharaf oedd
   *[other] ac nid yw hyn yn ddigon. Y dyddiad cynharaf yw
 } { $earliest }
    .next = Dewiswch ddyddiad diweddarach.
    .field = Dewiswch { MEDDAL($earliest) } neu wedyn. Mae angen { $clear_days ->
        [two] { $clear_days } ddiwrnod
       *[other] { $clear_days } diwrnod
     }{ $count ->
        [days] { "" }
        [working-days] { " " }gwaith
        [working] { " " }gwaith clir
        [no-sundays] { " " }clir (heb ddydd Sul na gwyliau cyhoeddus)
       *[other] { " " }clir
     } o rybudd ar gyfer { $kind ->
        [ordinary] cyfarfod cyffredin
        [additional] cyfarfod ychwanegol
        [extraordinary] cyfarfod arbennig
       *[other] y math hwn o gyfarfod
     }
finding-notice-hours = Mae angen { $hours } awr o rybudd, { $met ->
    [yes] ac mae hyn yn ddigon. Yr amser cynharaf oedd
   *[other] ac nid yw hyn yn ddigon. Yr amser cynharaf yw
 } { $earliest }
    .next = Dewiswch amser diweddarach.
    .field = Dewiswch { MEDDAL($earliest) } neu wedyn. Mae angen { $hours } awr o rybudd ar gyfer { $kind ->
        [ordinary] cyfarfod cyffredin
        [additional] cyfarfod ychwanegol
        [extraordinary] cyfarfod arbennig
       *[other] y math hwn o gyfarfod
     }
finding-no-notice-named = Nid yw’r rheolau’n pennu cyfnod rhybudd ar gyfer y math hwn o gyfarfod
finding-held-before-notice = Dewiswch ddyddiad ac amser yn y dyfodol
finding-notice-too-early = Dewiswch ddyddiad cynharach, neu arhoswch tan { MEDDAL($earliest) }. Ni allwch roi hysbysiad fwy na { $days ->
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
 } ymlaen llaw
finding-meeting-date-missing = Dewiswch ddyddiad ac amser
finding-length-unknown = Dewiswch hyd o’r rhestr, neu gadewch hwn yn wag
finding-no-such-meeting = Nid oes cyfarfod o’r math “{ $kind }” yn eich rheolau
    .next = Dewiswch fath arall.
finding-may-not-call = Dim ond { $who } all alw’r math hwn o gyfarfod
    .date = Dim ond { $who } all newid y dyddiad.
finding-matters-needed = Rhestrwch yr eitemau i’w trafod. Rhaid eu cynnwys yn yr hysbysiad
finding-matters-too-many = Gall agenda gynnwys hyd at { $most } eitem. Llinellau i’w tynnu: { $over }
finding-not-agreed = Rhaid i’r rhain gytuno yn gyntaf: { $missing }
finding-moved-nowhere = Mae’r cyfarfod eisoes ar y dyddiad a’r amser hwnnw
    .next = Dewiswch ddyddiad, amser neu leoliad arall.
finding-venue-unchanged = Rhowch leoliad neu ddolen ymuno wahanol
finding-not-the-caller = Dim ond yr aelod a alwodd y cyfarfod hwn all ei symud
finding-meeting-has-answered = Cafodd y cyfarfod ei gynnal { MEDDAL($held_at) }, gan fod canlyniad cadarnhau wedi’i gofnodi
    .next = Os na chafodd ei gynnal, gall unrhyw un a nodwyd yn bresennol ddweud bod hyn yn anghywir.
finding-no-such-meeting-here = Nid yw’r cyfarfod hwnnw yn y man gwaith Slack hwn
    .next = Teipiwch /quorate meetings i weld eich rhai chi.
    .next-away = Ar yr Hafan, agorwch eich pwyllgor a dewiswch Cyfarfodydd.

## Agendas, papers and guests

finding-not-with-this-body = Dim ond aelodau, swyddogion a mynychwyr rheolaidd y pwyllgor all wneud hyn
    .next = Os dylech fod yn un ohonynt, dywedwch wrth yr ysgrifennydd.
finding-agenda-still-empty = Mae’r agenda’n wag
    .next = Ychwanegwch eitem yn gyntaf.
finding-agenda-already-set = Mae cytundeb ar yr agenda eisoes, ac nid oes dim wedi’i ychwanegu ers hynny
finding-not-your-papers = Dim ond yr ysgrifennydd neu’r person a ychwanegodd “{ $title }” all ychwanegu papurau, cyn trafod yr eitem
    .next = Anfonwch eich papurau at yr ysgrifennydd.
finding-not-your-papers-untitled = Dim ond yr ysgrifennydd neu’r person a ychwanegodd yr eitem hon all ychwanegu papurau, cyn ei thrafod
    .next = Anfonwch eich papurau at yr ysgrifennydd.
finding-link-unreadable = Rhowch ddolen sy’n dechrau gyda https://
finding-papers-too-many = Nid oes lle i ragor o bapurau ar yr eitem hon
    .next = Rhowch ddolen i ffolder yn lle hynny.
finding-not-your-item = Dim ond y person a ychwanegodd yr eitem, neu rywun sy’n cynnal y cyfarfod, all newid a yw’n gyfrinachol
finding-not-your-vote = Dim ond y person a’i dechreuodd, yr ysgrifennydd neu rywun a gaiff gadeirio all nodi hyn yn gyfrinachol
finding-not-inviting = Dim ond y rhai sy’n cadeirio’r cyfarfod neu’n pennu’r agenda all wahodd gwesteion
finding-needs-no-invitation = Mae { $person } eisoes ar y pwyllgor hwn neu wedi cael gwahoddiad ar gyfer yr eitem hon
finding-invitee-unknown = Nid yw’r person hwnnw’n aelod nac yn westai gweithredol yn y man gwaith Slack hwn
    .next = Dewiswch rywun arall, neu gofynnwch i’r ysgrifennydd ychwanegu’r person at Slack.
finding-not-invited-now = Mae gwahoddiad { $person } eisoes wedi’i ganslo

## During a meeting

finding-not-running-it = Dim ond { Y($chair) }, is-gadeirydd neu’r ysgrifennydd all wneud hyn
finding-meeting-not-begun = Nid yw’r cyfarfod wedi dechrau
    .next = Gall { Y($chair) } neu’r ysgrifennydd ei ddechrau ar y diwrnod, gyda /quorate run.
    .next-away = Gall { Y($chair) } neu’r ysgrifennydd ei ddechrau ar y diwrnod, drwy bwyso Cynnal y cyfarfod.
finding-meeting-begun = Mae’r cyfarfod eisoes wedi dechrau
finding-meeting-not-yet = Nid yw’r cyfarfod hwn tan { MEDDAL($held_at) }
    .next = Gallwch ei ddechrau o { MEDDAL($begins_at) } ymlaen.
finding-before-its-time = Ni allwch drafod dim cyn { $held_at }
    .next = Tan hynny, gallwch gofnodi presenoldeb.
finding-meeting-over = { $state ->
    [stood-down] Mae’r cyfarfod hwn wedi’i ganslo: { $held_at }
   *[closed] Mae’r cyfarfod hwn wedi dod i ben: { $held_at }
 }
    .next = Teipiwch /quorate meetings i weld yr un nesaf.
    .next-away = Ar yr Hafan, agorwch eich pwyllgor a dewiswch Cyfarfodydd.
finding-meeting-dispersed = Mae’r cyfarfod hwn drosodd: { $held_at }
    .next = Mae’r pleidleisiau a fwriwyd yn dal i gyfrif. Gall y cadeirydd gau’r bleidlais, a bydd gweddill yr eitemau’n symud i’r agenda nesaf.
finding-another-meeting = Mae cyfarfod arall ar y gweill o hyd: { $held_at }
    .next = Caewch y cyfarfod hwnnw yn gyntaf.
finding-not-at-the-meeting = Dim ond aelodau a nodwyd yn bresennol all bleidleisio yn y cyfarfod
    .next = Dewiswch “Rwyf yma” ar neges y cyfarfod, yna pleidleisiwch eto. Os oes rhywun yn bresennol yn eich lle, gofynnwch yn hytrach i’r ysgrifennydd ddiweddaru’r presenoldeb rhwng eitemau.
finding-seat-vacant = Mae’r rôl hon yn wag: { $seat }
    .next = Dewiswch aelod arall.
finding-alternate-at-the-meeting = Mae { $alternate } yn bresennol fel { $seat }
    .next = Gofynnwch i’r ysgrifennydd ddiweddaru’r presenoldeb rhwng eitemau, neu teipiwch /quorate acting i ddweud eich bod yn ôl.
    .next-away = Gofynnwch i’r ysgrifennydd ddiweddaru’r presenoldeb rhwng eitemau. Neu dywedwch eich bod yn ôl yn Gosodiadau, o dan Dirprwyon a phrocsïau.
finding-alternate-is-there = Mae { $person } eisoes yn dirprwyo ar ran { $seat } yn y cyfarfod hwn
    .next = Os yw wedi gadael, diweddarwch y presenoldeb yn gyntaf.
finding-member-is-there = Mae { $seat } yn bresennol yn ôl y cofnod, felly ni all neb ddirprwyo
    .next = Os yw wedi gadael, diweddarwch y presenoldeb yn gyntaf.
finding-presider-not-there = Rhaid i gadeirydd y cyfarfod fod yn bresennol, ac nid yw’r rôl hon wedi’i nodi’n bresennol: { $seat }
    .next = Diweddarwch y presenoldeb, yna dewiswch pwy sy’n cadeirio.
finding-not-to-preside = Ni all { $seat } gadeirio pan fydd { Y($chair) } yn absennol
    .next = Dewiswch aelod arall sy’n bresennol.
finding-chair-presides = Mae { $seat } yn bresennol ac yn cadeirio
    .next = Gofynnwch i’r cadeirydd drosglwyddo’r gadair. Os yw wedi gadael, diweddarwch y presenoldeb yn gyntaf.
finding-presides-over-a-vote = Mae { $seat } yn cadeirio’r bleidlais sydd ar agor
    .next = Gofynnwch i’r cadeirydd ei chau neu nodi ei fod wedi gadael. Fel arall, gallwch nodi hynny ar ôl { $begins_at }.
finding-item-attendance-unknown = Cyrhaeddodd neu gadawodd pobl yn ystod y cyfarfod hwn
    .next = Agorwch yr eitem hon, a nodwch pwy oedd yn bresennol ar ei chyfer.
finding-item-chair-unknown = Newidiodd y cadeirydd yn ystod y cyfarfod hwn
    .next = Agorwch yr eitem hon, a nodwch pwy a’i cadeiriodd.
finding-chair-ruled-out = Mae { $seat } yn cadeirio, ond wedi’i eithrio o’r eitem hon
    .next = Trosglwyddwch y gadair ar gyfer yr eitem hon yn gyntaf.
finding-new-chair-ruled-out = Mae { $seat } wedi’i eithrio o’r eitem hon, felly ni all gadeirio
    .next = Dewiswch aelod arall sy’n bresennol.
finding-others-chair-first = Mae eraill yn gyntaf yn y drefn i gadeirio’r eitem hon
    .next = Dewiswch un o’r rhain: { $seats }.
finding-recorder-ruled-out = Rydych wedi’ch eithrio o’r eitem hon, felly ni allwch roi cynnig arni na chofnodi ei chadarnhau
    .next = Gofynnwch i’r ysgrifennydd neu gadeirydd yr eitem.
finding-step-changed = Symudodd y cyfarfod ymlaen tra oedd y sgrin hon ar agor
    .next = Gwiriwch y cam presennol isod.
finding-item-settled = Mae “{ $title }” eisoes wedi’i thrafod, neu ni all gael cynigion
    .next = Dewiswch eitem arall, neu ychwanegwch un newydd.
finding-item-settled-untitled = Mae’r eitem hon eisoes wedi’i thrafod, neu ni all gael cynigion
    .next = Dewiswch eitem arall, neu ychwanegwch un newydd.
finding-not-in-the-notice = Ni allwch benderfynu “{ $title }”, am nad oedd yn hysbysiad y cyfarfod
    .next = Gallwch ei thrafod nawr a phenderfynu yn y cyfarfod nesaf.
finding-not-in-the-notice-untitled = Ni allwch benderfynu’r eitem hon, am nad oedd yn hysbysiad y cyfarfod
    .next = Gallwch ei thrafod nawr a phenderfynu yn y cyfarfod nesaf.
finding-matter-not-notified = Mae angen rhybudd o hyn, ac nid oedd yn hysbysiad y cyfarfod nac ar yr agenda a anfonwyd
finding-matter-notice-short = Nid yw’r aelodau wedi cael digon o rybudd, felly ni allwch benderfynu hyn cyn { $earliest }
finding-inquorate-on-item = Nid oes cworwm ar gyfer yr eitem hon heb y rhain ({ $seats }): { $present } yn bresennol, angen { $needed }
    .next = Gohiriwch yr eitem, neu diweddarwch y presenoldeb a rhowch gynnig arall arni.
finding-supporter-not-there = Dewiswch aelod sy’n bresennol ac sy’n cael cymryd rhan yn yr eitem hon
finding-what-happened-unsaid = Dewiswch beth wnaeth yr aelod
finding-no-one-votes-instead = Dewiswch ateb arall. Ni chaiff neb bleidleisio yn lle’r person hwn
finding-interest-recorded-already = Mae gan yr aelod hwn fuddiant yn yr eitem hon eisoes. Nodwch beth ddigwyddodd, neu gadewch y dyfarniad i’r sawl sy’n dyfarnu
finding-supporter-twice = Dewiswch rywun heblaw’r cynigydd i eilio
finding-interest-needs-member = Dim ond os gall rhywun arall ddyfarnu arno y gallwch gofnodi buddiant
    .next = Gofynnwch i’r aelod ei ddatgan.
finding-interest-in-vote-already = Gofynnwch i’r aelod ddatgan unrhyw beth pellach. Mae gan yr aelod ddatganiad ar y bleidlais hon eisoes
finding-declares-in-person = Gofynnwch i’r aelod ddatgan hyn. Ni allwch ei gofnodi os yw’r aelod eisoes wedi pleidleisio, neu os oes gennych chi fuddiant hefyd
finding-consensus-unsaid = Dewiswch a gafwyd consensws yn y cyfarfod
finding-proxy-against = Nid oes consensws, am fod pleidlais drwy brocsi yn erbyn
    .next = Cynhaliwch bleidlais yn lle hynny.
finding-write-up-awaited = Ni allwch gau’r cyfarfod eto, am nad oes canlyniad i eitem sydd wedi’i chuddio rhagoch
    .next = Mae Quorate wedi gofyn i { $people } ei chofnodi neu ei gohirio. Yna gallwch gau’r cyfarfod.
finding-vote-still-open = Mae’r bleidlais ar { $ref } ar agor o hyd
    .next = Rhaid i gadeirydd y cyfarfod ei chau yn gyntaf.
finding-not-the-presider = Dim ond cadeirydd y cyfarfod neu’r ysgrifennydd all gau’r bleidlais
finding-entry-unconfirmed = Un person a gofnododd y canlyniad hwn, ac nid oes ail berson wedi’i gadarnhau eto
finding-entry-refused = Nodwyd bod cofnod y canlyniad hwn yn anghywir, felly ni phenderfynwyd dim
finding-nothing-to-confirm = Nid yw’r canlyniad hwn yn aros i gael ei gadarnhau
    .next = Agorwch y canlyniad i weld sut mae pethau.
finding-not-asked-to-confirm = Rhaid i rywun arall gadarnhau’r canlyniad hwn
    .next = Mae’r canlyniad yn dweud pwy.
finding-casting-to-confirm = Mae eich pleidlais fwrw wedi’i chofnodi ar eich rhan
    .next = Cadarnhewch hi o’ch tasgau, neu nodwch ei bod yn anghywir.
finding-casting-not-recordable = Nid oes pleidlais fwrw y gallwch ei chofnodi ar y cynnig hwn
    .next = Gofynnwch i’r sawl sydd â hi ei bwrw.
finding-chair-must-close = Rhaid i gadeirydd y cyfarfod gau’r bleidlais hon
    .next = Gofynnwch i’r cadeirydd agor y cyfarfod a’i chau.
finding-not-all-voted = Yn bresennol ond heb bleidleisio eto: { $seats }
    .next = Gofynnwch iddynt nawr. Os byddwch yn cau’r bleidlais hebddynt, bydd y canlyniad yn eu henwi.
finding-proxy-not-cast = Pleidlais drwy brocsi heb ei bwrw eto ar ran: { $seats }
    .next = Gofynnwch nawr i’r aelod sy’n dal y procsi. Yna gallwch gau’r bleidlais hebddi.
finding-partner-absent = Mae { $organisation } yn absennol heb anfon safbwynt ysgrifenedig, felly ni all gael cam gweithredu
    .next = Gofynnwch iddynt ar ôl y cyfarfod, neu gohiriwch yr eitem.
finding-partner-wrote = Mae { $organisation } yn absennol, felly rhaid i gam gweithredu gadw at ei safbwynt ysgrifenedig
    .next = Cadarnhewch fod y cam hwn yn gwneud hynny.
finding-may-not-close = Dim ond { $who } all gau’r cyfarfod
finding-financial-log = Rhaid cwblhau’r cofnod ariannol, hyd yn oed os nad oes dim i’w gofnodi
    .next = Cwblhewch ef, yna caewch y cyfarfod.

## Minutes, documents and tasks

finding-minutes-not-due = Nid oes cofnodion i’w hanfon, eu cywiro na’u cymeradwyo nawr
    .next = Mae cofnodion yn cael eu drafftio pan fydd cyfarfod yn cau, a’u cymeradwyo yn yr un nesaf.
finding-minutes-not-sent = Nid yw’r cofnodion hyn wedi’u hanfon at yr aelodau eto
    .next = Agorwch y cofnodion a’u hanfon yn gyntaf.
finding-minutes-sent-already = Mae’r cofnodion drafft eisoes wedi’u hanfon at yr aelodau
    .next = Os oes rhywbeth o’i le, gofynnwch am gywiriad.
finding-minutes-next-meeting = Mae cofnodion yn cael eu cymeradwyo yn ystod y cyfarfod nesaf
    .next = Teipiwch /quorate run yn y cyfarfod hwnnw.
    .next-away = Pwyswch Cynnal y cyfarfod yn y cyfarfod hwnnw.
finding-minutes-not-approved = Nid yw’r cofnodion wedi’u cymeradwyo eto
    .next = Rhowch gynnig arall arni ar ôl i gyfarfod eu cymeradwyo.
finding-minutes-released-already = Mae’r cofnodion eisoes wedi’u rhyddhau i’r aelodau
finding-correction-answered = Mae’r cywiriad hwn eisoes wedi’i ateb
finding-no-copies-wanted = Yn ôl eich rheolau, dim ond at yr aelodau y mae’r cofnodion yn mynd
    .next = Gallwch anfon y drafft atynt.
finding-nobody-to-copy-to = Nid oes neb wedi’i enwi i gael copi o’r cofnodion
    .next = Teipiwch /quorate appoint i ychwanegu rhywun.
    .next-away = I ychwanegu rhywun, agorwch Aelodau a phwyswch Newid aelodau.
finding-copied-already = Mae’r cofnodion eisoes gan bawb sydd angen copi
finding-recipient-missing = Dewiswch o leiaf un derbynnydd
finding-copy-way-missing = Dewiswch sut cafodd y copïau eu hanfon
finding-copy-address-unknown = Dewiswch bobl y tu allan i Slack yn unig. Nid oes gan Quorate gyfeiriad e-bost y lleill, felly anfonwch eu copïau eich hun
finding-file-not-closed = Ni fydd y cofnodion yn barod nes i’r cyfarfod gau
    .next = Rhowch gynnig arall arni ar ôl y cyfarfod.
finding-file-not-for-you = Dim ond pobl ar y pwyllgor all lawrlwytho hyn, a dim ond y rhai sy’n cynnal ei gyfarfodydd sy’n cael drafft cyntaf
    .next = Gofynnwch i’r ysgrifennydd.
finding-file-kept-from-you = Mae’r cofnod llawn yn cynnwys eitem gyfrinachol na chewch ei gweld
    .next = Gofynnwch i swyddog arall neu weinyddwr Quorate.
finding-no-calendar-here = Dim ond pobl ar y pwyllgor hwn all ddefnyddio ei galendr
    .next = Teipiwch /quorate calendar i weld eich un chi.
    .next-away = I weld eich un chi, agorwch Gosodiadau, yna Calendr.
finding-not-of-any-body = Nid ydych ar bwyllgor eto, felly nid oes gennych galendr
    .next = I ymuno â phwyllgor, gofynnwch i’w ysgrifennydd eich ychwanegu.
finding-action-done = Mae’r cam gweithredu hwn eisoes wedi’i wneud
finding-not-your-action = Dim ond perchennog y cam gweithredu, neu rywun sy’n cynnal y cyfarfodydd, all nodi ei fod wedi’i wneud
finding-not-your-duty = Dim ond perchennog y dasg, { Y($chair) } neu’r ysgrifennydd all ei diweddaru
finding-duty-not-owed = Mae’r dasg hon eisoes wedi’i gwneud, yn ddiangen bellach, neu dros flwyddyn i ffwrdd
    .next = Teipiwch /quorate todo i weld eich tasgau.
    .next-away = Ar yr Hafan, agorwch eich pwyllgor a dewiswch Tasgau.
finding-duty-is-needed = Ni allwch hepgor y dasg hon, am fod y cam nesaf yn dibynnu arni
    .next = Nodwch hynny pan fydd wedi’i gwneud.
finding-duty-taken-back = Mae hyn eisoes wedi’i ddadwneud
finding-no-such-duty = Nid oes dim i’w ddadwneud ar gyfer y dasg honno
    .next = Teipiwch /quorate todo i weld eich tasgau.
    .next-away = Ar yr Hafan, agorwch eich pwyllgor a dewiswch Tasgau.

## Running a committee

finding-not-in-charge = Dim ond { Y($chair) }, is-gadeirydd neu’r ysgrifennydd all wneud hyn
finding-signatory-named-elsewhere = { $body } sy’n penodi eich llofnodwyr
    .next = Gofynnwch i un o’r rhain ddefnyddio /quorate appoint: { $people }.
    .next-away = Gofynnwch i un o’r rhain wneud y penodiad: { $people }.
finding-own-signatory = Ni allwch benodi eich hun yn llofnodwr
    .next = Gofynnwch i un o’r rhain ddefnyddio /quorate appoint: { $people }.
    .next-away = Gofynnwch i un o’r rhain wneud y penodiad: { $people }.
finding-opener-names-signatory = Ni allwch benodi llofnodwr tra bod angen llofnod ar eich cynnig eich hun
    .next = Gofynnwch i un o’r rhain ddefnyddio /quorate appoint: { $people }.
    .next-away = Gofynnwch i un o’r rhain wneud y penodiad: { $people }.
finding-not-the-seconder = Rhaid i rywun arall gymeradwyo’r newid rôl hwn
    .next = Gofynnwch i un o’r rhain: { $people }.
finding-place-unknown = Dewiswch rôl arall. Nid oes gan y pwyllgor hwn rôl o’r enw { $name }
finding-no-free-place = Mae pob lle yn y rôl hon wedi’i lenwi neu ei addo
    .next = Cofnodwch pwy sy’n gadael yn gyntaf, neu ychwanegwch le. Defnyddiwch /quorate terms, a newid y rolau â phleidlais.
    .next-away = Cofnodwch pwy sy’n gadael yn gyntaf, neu ychwanegwch le o dan Gweinyddu, yn Cylch gorchwyl.
finding-already-member = Dewiswch rywun arall. Mae’r person hwn eisoes yn aelod, neu wedi’i benodi
finding-not-in-role = Dewiswch rôl arall neu berson arall. Nid yw yn y rôl hon. I gywiro diwrnod olaf, penodwch y person eto o’r diwrnod canlynol
finding-no-place-to-stay = Dewiswch ateb arall, neu cofnodwch pwy sy’n gadael yn gyntaf. Nid oes lle gwag i’r swyddog sy’n ymadael
finding-office-not-role = I ethol swyddog, dewiswch y swydd ei hun o dan Rôl. I ddisodli’r aelod hwn, dewiswch ei fod yn gadael
finding-office-needs-member = Dewiswch aelod, neu rhowch rôl i’r person hwn yn gyntaf
finding-office-not-allowed = Dewiswch rywun arall. Nid yw eich rheolau’n caniatáu i rôl yr aelod hwn ddal y swydd
finding-office-has-no-end = Gadewch hwn yn wag. Mae’r swydd yn para nes caiff rhywun arall ei ethol
finding-office-needs-successor = Penodwch y swyddog nesaf yn lle hynny. Os yw’r person yn gadael y pwyllgor, dewiswch ei rôl ei hun
finding-office-shared = Dewiswch “Mae rhywun yn gadael” i nodi pwy sy’n mynd, a phenodwch ar wahân. Mae gan fwy nag un person y rôl hon
finding-outgoing-needed = Dewiswch beth sy’n digwydd i’r swyddog sy’n ymadael, sydd heb rôl arall
finding-election-fell = Nid yw’r cynnig a wnaeth y penodiad hwn yn sefyll
    .next = Cynhaliwch bleidlais newydd, neu cywirwch y cofnod.
finding-members-in-meeting = Ni ellir newid yr aelodau yn ystod cyfarfod
    .next = Rhowch gynnig arall arni ar ôl iddo gau.
finding-place-empty = Dewiswch rôl arall. Mae honno eisoes yn wag. I gywiro diwrnod olaf, penodwch y person eto o’r diwrnod canlynol
finding-place-taken = Dewiswch rywun arall. Eisoes yn y rôl honno: { $person }
finding-holder-unknown = Nid yw { $person } yn aelod gweithredol o’r man gwaith Slack hwn
    .next = Dewiswch rywun arall. Mae angen cyfrif gwestai ar bartner Slack Connect yn gyntaf.
finding-agreed-empty = Dywedwch pwy a gytunodd ar hyn, a phryd
finding-contact-missing = Dewiswch y person eto. Efallai fod y manylion wedi newid
finding-office-missing = Dewiswch rôl
finding-contact-taken = Rhowch gyfeiriad e-bost arall. Mae { $email } eisoes ar y rhestr ar gyfer y rôl honno
finding-email-unreadable = Ysgrifennwch bob person fel Enw <enw@enghraifft.cymru>, un ar bob llinell. Nid oes cyfeiriad e-bost yn “{ $line }”
finding-parent-missing = Dewiswch riant-bwyllgor nad yw’n adrodd i’ch un chi
finding-no-parent = Nid oes gan y pwyllgor hwn riant-bwyllgor eto
    .next = Gall swyddog ddewis un gyda /quorate parent.
    .next-away = Gall swyddog ddewis un o dan Gweinyddu.
finding-asks-missing = Dewiswch beth rydych yn gofyn i’r rhiant-bwyllgor ei wneud
finding-calls-missing = Dewiswch ai risg ynteu mater i’w nodi yw hwn
finding-no-such-matter = Ni chafwyd hyd i’r risg neu’r mater hwnnw
    .next = Teipiwch /quorate risks i weld beth sydd ar agor.
    .next-away = Ar yr Hafan, agorwch eich pwyllgor a dewiswch Risgiau o’r ddewislen.
finding-matter-closed = Mae hyn eisoes wedi’i gau
finding-no-such-sub-group = Ni chafwyd hyd i’r is-grŵp hwnnw
    .next = Teipiwch /quorate groups i weld y rhestr.
    .next-away = Ar yr Hafan, agorwch eich pwyllgor a dewiswch Is-grwpiau o’r ddewislen.
finding-sub-group-ended = Mae’r is-grŵp hwn eisoes wedi dod i ben
finding-no-letterhead = Nid oes gan y pwyllgor hwn bennawd llythyr i’w dynnu
finding-erase-nothing = { $is_limited ->
    [yes] Copïwch y testun yn union fel y mae. Nid yw yng nghofnod y pwyllgor hwn. { erase-unsearched }
   *[no] Copïwch y testun yn union fel y mae. Nid yw yng nghofnod y pwyllgor hwn
 }
finding-erase-too-short = Rhowch o leiaf 4 llythyren, neu enw gyda’i briflythyren, fel Ann
finding-erase-repeated = Rhowch reswm nad yw’n ailadrodd y testun sydd i’w ddileu
finding-erase-still-here = Dewch â rolau’r person hwn i ben yn gyntaf. Mae ar bwyllgor o hyd, neu ar fin cymryd rhan mewn un

## Setting up a committee

finding-no-such-draft = Nid yw’r drafft hwnnw yn y man gwaith Slack hwn
    .next = Teipiwch /quorate setup i weld y drafftiau sydd ar agor.
    .next-away = Holwch yr ysgrifennydd am y drafftiau sydd ar agor.
finding-not-your-draft = Dim ond { $person }, a ddechreuodd y drafft hwn, all ei newid
    .next = I ddechrau eich un eich hun, teipiwch /quorate setup.
    .next-away = Holwch yr ysgrifennydd am y drafftiau sydd ar agor.
finding-draft-submitted = Mae { $person } eisoes wedi anfon y drafft hwn i’w gymeradwyo
    .next = Os mai chi a’i hanfonodd, teipiwch /quorate setup i’w dynnu’n ôl. Fel arall, gall y cymeradwywr ofyn am newidiadau.
    .next-away = Gall y cymeradwywr ofyn am newidiadau.
finding-draft-ended = Mae’r drafft hwn eisoes wedi’i gymeradwyo, ei anfon yn ôl neu ei ddileu
    .next = Teipiwch /quorate setup i weld y drafftiau sydd ar agor.
    .next-away = Holwch yr ysgrifennydd am y drafftiau sydd ar agor.
finding-not-chair-or-secretariat = Dim ond { Y($chair) } neu’r ysgrifennydd all anfon hyn i’w gymeradwyo
    .next = Mae eich drafft wedi’i gadw. Os oes gennych un o’r rolau hynny, ychwanegwch eich enw ato.
finding-not-the-second-person = Dim ond { Y($chair) } neu’r ysgrifennydd all gymeradwyo hyn, ac nid yr un a’i hanfonodd
finding-name-empty = Rhowch enw
finding-key-unreadable = Defnyddiwch rhwng 2 ac 20 o lythrennau bach, digidau neu gysylltnodau, gan ddechrau â llythyren
finding-key-taken = Dewiswch enw byr arall, fel { $free }. Mae pwyllgor arall yn defnyddio { $key }
finding-channel-pending = Mae { $person } eisoes wedi anfon pwyllgor i’w gymeradwyo yn y sianel hon
    .next = Dewiswch Newid yr hanfodion i ddefnyddio sianel arall, neu trefnwch i’r drafft hwnnw gael ei dynnu’n ôl yn gyntaf.
finding-key-pending = Mae { $person } eisoes wedi anfon pwyllgor i’w gymeradwyo gyda’r enw byr hwn
    .next = Dewiswch Newid yr hanfodion i ddefnyddio enw byr arall.
finding-channel-missing = Dewiswch sianel
finding-channel-taken = Dewiswch sianel arall. Mae honno’n perthyn i bwyllgor arall
finding-channel-same = Dewiswch sianel arall. Mae’r pwyllgor eisoes yn defnyddio honno
finding-channel-not-joined = Teipiwch /invite @Quorate yn y sianel honno, yna rhowch gynnig arall arni. Nid yw Quorate ynddi eto
finding-channel-archived = Dewiswch sianel arall, neu adferwch honno. Mae wedi’i harchifo
finding-terms-missing = Dewiswch y cylch gorchwyl
finding-terms-unreadable = Cywirwch y cylch gorchwyl (problemau: { $problems }). Y gyntaf yw { $path }: { $problem }
finding-terms-text-unreadable = Cywirwch y cylch gorchwyl (problemau: { $problems })
finding-terms-line-unreadable = { $problem }
finding-terms-faults-unreadable = Cywirwch y cylch gorchwyl yn gyntaf (gwallau: { $count })
finding-blank-open-asked = Cwblhewch y manylyn hwn yn y cylch gorchwyl: { $question }
finding-blank-overruled = Mae’r ateb hwn yn gwrthdaro â rheol a newidiwyd gennych
    .next = Cadwch yr ateb blaenorol, a gwnewch y newid hwn yn Eich rheolau.
finding-blank-unfit = Newidiwch yr ateb hwn: { $problem }
finding-seat-unknown = Nid oes rôl aelod o’r enw { $name } yn y cylch gorchwyl
finding-attendee-unknown = Nid oes rôl mynychwr o’r enw { $name } yn y cylch gorchwyl
finding-office-unknown = Nid oes rôl swyddog o’r enw { $name }
finding-meeting-kind-unknown = Dewiswch un o’r mathau hyn o gyfarfod: { $names }. Nid oes un o’r enw “{ $name }” yn eich rheolau
finding-meeting-unreadable = Gwiriwch ddyddiad cyfarfod { $number } yn y rhestr
finding-chair-missing = Dewiswch rywun a all weithredu fel { $chair }
finding-secretariat-missing = Dewiswch ysgrifennydd
finding-second-person-missing = Dewiswch bobl wahanol fel { $chair } ac ysgrifennydd. Mae un yn cymeradwyo gwaith y llall
finding-day-ahead = Dewiswch ddyddiad nad yw yn y dyfodol. Gallwch benodi rhywun sy’n dechrau { MEDDAL($day) } ar ôl sefydlu’r pwyllgor
finding-row-place-unknown = Rhes { $row }: nid oes rôl o’r enw “{ $name }”{ $near ->
    [none] { "" }
   *[other] . Yr agosaf yw “{ $near }”
 }
finding-row-place-missing = Rhes { $row }: nid oes rôl gan { $name }
finding-row-place-several = Rhes { $row }: mae mwy nag un rôl o’r enw “{ $name }”
finding-row-namesake = Rhes { $row }: mae { $name } ar y rhestr gyda chyfeiriadau gwahanol
finding-list-chair-unclear = Nid yw’r rhestr yn enwi un person sy’n cadeirio
    .next = Dewiswch pwy sy’n cadeirio.
finding-list-votes-unclear = Nid yw’r rhestr yn dweud a oes gan rai pobl bleidlais
    .next = Ticiwch bawb sydd â phleidlais.
finding-list-vacancies-unclear = Nid yw’r rhestr yn dweud sawl lle gwag sydd
    .next = Dewiswch nifer y lleoedd gwag.
finding-list-roles-unfit = Ni fyddai eich rheolau’n gweithio gyda’r aelodau hyn
    .next = Newidiwch y rhestr, y lleoedd gwag neu’r rheolau.
finding-row-places-full = Rhes { $row }: mae rhesi cynharach yn llenwi pob un o’r { $count } rôl o’r enw “{ $name }”
finding-row-place-taken = Rhes { $row }: mae { $name } yn y rôl hon mewn rhes gynharach
finding-row-person-unknown = Rhes { $row }: nid oes neb o’r enw “{ $name }” yn y man gwaith Slack hwn{ $near ->
    [none] { "" }
   *[other] . Enwau tebyg: { $near }
 }
finding-row-person-several = Rhes { $row }: mae { $count } o bobl o’r enw “{ $name }”
finding-row-person-outside = Rhes { $row }: rhowch enw wrth ymyl y cyfeiriad e-bost. Nid oes neb yma o’r enw “{ $name }”{ $near ->
    [none] { "" }
   *[other] . Enwau tebyg: { $near }
 }
finding-row-two-people = Rhes { $row }: dewiswch un person ar gyfer y rôl hon ({ $name }). Gall y llall weithredu fel { $alternate }
finding-row-day-unreadable = Rhes { $row }: ysgrifennwch “{ $name }” fel dyddiad, er enghraifft 1 Ebrill 2025
finding-row-day-ahead = Rhes { $row }: mae { $day } yn y dyfodol. Gallwch benodi’r person hwn ar ôl sefydlu’r pwyllgor

## Importing earlier records

finding-earlier-no-sheet = Defnyddiwch y llyfr gwaith gwag. Nid oes gan hwn ddalen o’r enw Penderfyniadau, Cofnodion, Camau gweithredu, Buddiannau na Chyllidebau
finding-earlier-sheet-long = Rhannwch y ddalen hon rhwng sawl llyfr gwaith. Y terfyn yw { $most } o resi
finding-earlier-column-missing = Ychwanegwch y golofn “{ $column }”, gyda’r pennawd o’r llyfr gwaith gwag
finding-earlier-cell-missing = Llenwch y golofn “{ $column }”
finding-earlier-overspent = Gwiriwch y ddau swm. Mae’r gwariant yn fwy na’r gyllideb
finding-earlier-day-unreadable = Ysgrifennwch “{ $name }” fel dyddiad, er enghraifft 1 Ebrill 2026
finding-earlier-day-ahead = Gwiriwch y dyddiad. Mae { $day } yn y dyfodol, a dim ond hen gofnodion y gallwch eu mewnforio
finding-earlier-person-unknown = { $near ->
    [none] Cywirwch yr enw neu tynnwch y rhes. Nid oes neb o’r enw “{ $name }” yn y man gwaith Slack hwn
   *[other] Cywirwch yr enw. Nid oes neb o’r enw “{ $name }” yn y man gwaith Slack hwn. Enwau tebyg: { $near }
 }
finding-earlier-person-several = Defnyddiwch ID aelod Slack, fel U0123ABCD. Mae mwy nag un person o’r enw “{ $name }”
finding-earlier-kind-unknown = Yn lle “{ $name }”, ysgrifennwch ariannol, proffesiynol, personol neu anuniongyrchol

## How a decision was made. From here on, sentences also appear in minutes, so they take no contractions.

finding-record-incomplete = { $what ->
    [open-for] Nid oes canlyniad nes bod `decision` yn dweud pryd yr agorodd y bleidlais (`opened`) a phryd y caeodd (`closed`)
    [decided-by] Nid oes canlyniad nes bod `decision` yn dweud pwy benderfynodd, fel `by`
   *[other] Nid oes canlyniad eto, am fod ffaith ar goll neu’n groes i un arall ({ $what }: { $names })
 }
finding-blank-open = Nid oes canlyniad eto, am fod manylyn i’w gwblhau yn y cylch gorchwyl ({ $blank })
finding-still-open = Mae’r bleidlais ar agor tan { MEDDAL($closes_at) }
finding-decided-remotely = Penderfynwyd { $channel ->
    [urgent] ar frys gan y cadeirydd
   *[other] rhwng cyfarfodydd
 }, fel y mae’r rheolau’n caniatáu
finding-urgent-authority = { $why ->
    [not-the-office] Nid { $by } sydd â’r pŵer i wneud penderfyniad brys
    [vacant] Roedd y rôl sy’n cael gwneud penderfyniad brys yn wag
    [rescinds] Ni all penderfyniad brys ddiddymu penderfyniad
    [recused] Ni allai { $by } wneud penderfyniad brys, oherwydd dyfarniad ar fuddiant
    [not-in-person] Dim ond { $by } all wneud penderfyniad brys, nid { $alternate }
   *[other] Mae { $by } yn cael gwneud penderfyniad brys
 }
finding-planned = Mae hyn yn y cynllun y cytunwyd arno, felly mae’n mynd i’r cyfarfod nesaf i’w gadarnhau heb bleidlais
finding-planned-asked = Mae hyn yn y cynllun y cytunwyd arno, a chafodd ei roi gerbron yr aelodau
finding-commits-money = Dywedodd aelod fod hyn yn golygu gwariant, felly mae’n cyfrif fel “{ $class }”. Cafodd ei gynnig fel “{ $opened_as }”

## Who was counted

finding-recusals = Ni allai { $seats } bleidleisio oherwydd buddiant{ $recused_in ->
    [both] { "" }
    [quorum] , er cyfrif tuag at y cworwm
    [majority] , na chyfrif tuag at y cworwm
   *[neither] , na chyfrif tuag at y cworwm na’r mwyafrif
 }
finding-ruling-missing = Datganodd { $seats } fuddiant. Ni chafwyd dyfarniad, ond ni fyddai’n newid y canlyniad
finding-ruling-needed = Datganodd { $seats } fuddiant. Nid oes dyfarniad eto, ac mae’r canlyniad yn dibynnu arno
finding-many-recused = Ni allai mwy na thraean o’r aelodau bleidleisio oherwydd buddiant: { $recused } o { $in_post }
finding-too-many-recused = Ni allai { $recused } o { $in_post } bleidleisio oherwydd buddiant. Ni ellir penderfynu os yw’r nifer dros { $most }
finding-doubled = { $vacant_in ->
    [yes] Dim pleidlais ar wahân
   *[no] Heb eu cyfrif
 }, am fod person â mwy nag un rôl yn cyfrif unwaith: { $seats }
finding-vacancies = Gwag, felly heb { $vacant_in ->
    [yes] bleidlais
   *[no] eu cyfrif ymhlith yr aelodau
 }: { $seats }
finding-lapsed = Heb eu cyfrif ymhlith yr aelodau, ar ôl colli gormod o gyfarfodydd neu bleidleisiau: { $seats }
finding-alternates-acting = Roedd { $alternate } yn cymryd rhan ar ran: { $seats }
finding-alternates-unconfirmed = Nid yw { $seats } wedi cadarnhau pwy oedd yn dirprwyo { $seats_count ->
    [one] dros yr aelod
   *[other] drostynt
 }. Nid yw hyn yn newid y canlyniad
finding-confirmation-needed = Nid yw { $seats } wedi cadarnhau pwy oedd yn dirprwyo { $seats_count ->
    [one] dros yr aelod
   *[other] drostynt
 }. Mae’r canlyniad yn dibynnu ar hynny
finding-presence-unconfirmed = Rhoddodd { $seats } brocsi, ond nododd rhywun arall eu bod yn bresennol. Nid yw hyn yn newid y canlyniad
finding-presence-needed = Rhoddodd { $seats } brocsi, ond nododd rhywun arall eu bod yn bresennol. Mae’r canlyniad yn dibynnu ar a oeddent yno
finding-proxies-counted = Pleidleisiodd { $seats } drwy brocsi, { $lodged_in ->
    [yes] sy’n cyfrif
   *[no] nad yw’n cyfrif
 } tuag at y cworwm
finding-proxies-replaced = Procsi heb ei ddefnyddio, am fod yr aelod neu { MEDDAL($alternate) } wedi pleidleisio: { $seats }
finding-not-counted = Pleidlais heb ei chyfrif ar gyfer { $seats }: { $why ->
    [not-sent] mae’r aelod yn dweud nad anfonodd y person hwn fel { $alternate }
    [not-entitled] dim hawl i bleidleisio
    [no-seat] nid oedd neb yn y rôl
    [lapsed] roedd yr aelod wedi bod yn absennol yn rhy aml
    [not-notified] nid oedd { $alternate } wedi’i enwi ymlaen llaw
    [casting-only] dim ond pleidlais fwrw sydd gan gadeirydd y cyfarfod
    [alternate-over-limit] roedd mwy yn dirprwyo nag y mae’r rheolau’n caniatáu
    [alternate-acting] roedd { $alternate } yn gweithredu yn lle’r aelod
    [attending] cymerodd yr aelod ran, felly nid oedd angen y procsi
    [proxy-over-limit] roedd y procsi eisoes yn dal y nifer mwyaf o brocsïau
    [organisation-split] mae pleidleisiau’r sefydliad yn wahanol i’w gilydd
    [not-the-lead] aelod arall sy’n bwrw pleidlais y sefydliad
    [without-reason] mae angen rheswm dros bleidleisio yn erbyn, ac ni roddwyd un
    [too-late] cyrhaeddodd ar ôl i’r bleidlais gau
   *[other] nid yw’r rheolau’n ei chaniatáu
 }
finding-position-noted = Anfonodd { $organisation } safbwynt ysgrifenedig { $position ->
    [for] o blaid
    [against] yn erbyn
   *[other] heb fod o blaid nac yn erbyn
 }. Mae wedi’i nodi, ond nid yw’n bleidlais
finding-organisation-absent = Ni chymerodd aelod â phleidlais ran ar ran { $organisation }, felly nid yw’r penderfyniad hwn yn ei ymrwymo
finding-lacks-authority = Gohiriwyd tan y cyfarfod nesaf, am nad oedd gan y rhain awdurdod i benderfynu: { $seats }

## Quorum. $sum is the arithmetic, such as "75% of 11 is 8.25".

finding-quorum-heads = { $present ->
    [0] Ni chymerodd neb
   *[other] Cymerodd { $present }
 } ran. Roedd angen { $needed } ar gyfer cworwm
finding-quorum-heads-sum = { $present ->
    [0] Ni chymerodd neb
   *[other] Cymerodd { $present }
 } ran. { CAP($sum) }, felly roedd angen { $needed } ar gyfer cworwm
finding-quorum-some = O’r aelodau y mae’r cworwm yn eu henwi, cymerodd { $present } ran. Roedd angen { $needed }
finding-quorum-some-sum = O’r aelodau y mae’r cworwm yn eu henwi, cymerodd { $present } ran. { CAP($sum) }, felly roedd angen { $needed }
group-quorum-some = O blith { $group }, cymerodd { $present } ran. Roedd angen { $needed } ar gyfer cworwm
group-quorum-role = Rhaid i’r aelod hwn fod yn bresennol ar gyfer cworwm, ac ni chymerodd ran: { $group }
group-quorum-some-sum = O blith { $group }, cymerodd { $present } ran. { CAP($sum) }, felly roedd angen { $needed } ar gyfer cworwm
finding-quorum-weighed = Cyfanswm y rhai a gymerodd ran oedd { $present } { $by ->
    [organisation] o fewn y terfyn i bob sefydliad
   *[other] yn ôl { $by }
 }. Roedd angen { $needed } ar gyfer cworwm
finding-quorum-weighed-sum = Cyfanswm y rhai a gymerodd ran oedd { $present } { $by ->
    [organisation] o fewn y terfyn i bob sefydliad
   *[other] yn ôl { $by }
 }. { CAP($sum) }, felly roedd angen { $needed } ar gyfer cworwm
finding-quorum-weighed-once = Cymerodd { $present } sefydliad ran. Roedd angen { $needed } ar gyfer cworwm
finding-quorum-office = { $met ->
    [yes] Mae angen { $seats } (neu { MEDDAL($alternate) }) ar gyfer cworwm, ac mae wedi cymryd rhan
   *[other] Mae angen { $seats } (neu { MEDDAL($alternate) }) ar gyfer cworwm, ac nid yw wedi cymryd rhan
 }
finding-quorum-stand-in = Mae angen { $seats } (neu { MEDDAL($alternate) }) ar gyfer cworwm. Roedd { $standing_in } yn cadeirio yn lle’r aelod
finding-quorum-stand-in-anywhere = Mae angen { $seats } (neu { MEDDAL($alternate) }) ar gyfer cworwm. Roedd { $standing_in } yn gweithredu yn lle’r aelod
finding-quorum-organisations = Mae angen { $each } aelod â phleidlais o bob sefydliad ar gyfer cworwm. { $missing_count ->
    [0] Mae digon o bob un
   *[other] Nid oes digon o’r rhain: { $missing }
 }
finding-quorum-votes = { $counted ->
    [possible] Caiff { $present } o’r rhai sy’n bresennol bleidleisio. Mae angen i { $needed } bleidleisio o blaid neu yn erbyn i gael cworwm
    [consensus] Cymerodd { $present } ran heb ymatal. Rhaid i { $needed } wneud hynny i gael cworwm
    [hidden] Mae { $present } wedi ymateb hyd yma. Mae angen i { $needed } bleidleisio o blaid neu yn erbyn i gael cworwm, ac ni ddangosir eto faint sy’n ymatal
    [at-most] Ni phleidleisiodd mwy na { $present } o blaid neu yn erbyn gan gyfrif tuag at y cworwm. Mae angen { $needed }
    [at-least] Pleidleisiodd o leiaf { $present } o blaid neu yn erbyn gan gyfrif tuag at y cworwm. Mae angen { $needed }
   *[cast] { $present ->
        [0] Ni phleidleisiodd neb
       *[other] Pleidleisiodd { $present }
     } o blaid neu yn erbyn gan gyfrif tuag at y cworwm. Mae angen { $needed }
 }
finding-inquorate = Nid oedd cworwm, felly ni ellid penderfynu
finding-quorum-fallback = { $met ->
    [yes] Ni chafwyd y cworwm arferol, ond mae’r rheolau’n caniatáu un llai yma
   *[other] Ni chafwyd y cworwm arferol na’r un llai sy’n cael ei ganiatáu yma
 }
finding-quorum-missed = { $then ->
    [extended] Heb gworwm, mae pleidlais yn cael ei hymestyn unwaith
    [above] Heb gworwm, y rhiant-bwyllgor sy’n penderfynu
    [again] Heb gworwm, mae pleidlais yn cael ei chynnal unwaith eto
   *[other] Heb gworwm, nid oes penderfyniad a gall y cynnig ddod gerbron eto
 }

## Majority

finding-share = { $for } o { $unit ->
    [organisation] { $base } sefydliad
   *[other] { $base }
 } o blaid. { CAP($sum) }, felly roedd angen { $needed }
finding-majority = { $for } o { $unit ->
    [organisation] { $base } sefydliad
   *[other] { $base }
 } o blaid. { CAP($sum) }, felly roedd angen { $needed }
finding-unanimity = { $for } o { $unit ->
    [organisation] { $base } sefydliad
   *[other] { $base }
 } o blaid. { $needed ->
    [1] Roedd angen 1
    [2] Roedd angen y ddau
   *[other] Roedd angen pob un o’r { $needed }
 }
finding-votes = { $unit ->
    [organisation] { $for } sefydliad
   *[other] { $for }
 } o blaid. Roedd angen { $needed }
finding-votes-sum = { $unit ->
    [organisation] { $for } sefydliad
   *[other] { $for }
 } o blaid. { CAP($sum) }, felly roedd angen { $needed }
votes-to-against = { $for } o blaid, { $against } yn erbyn. Gyda chynifer yn erbyn, roedd angen { $needed }
votes-of-all-there = { $unit ->
    [organisation] { $for } sefydliad
   *[other] { $for }
 } o blaid. { $of ->
    [votes_cast] Ni châi neb bleidleisio yn erbyn
    [responded] Roedd rhaid i bawb a bleidleisiodd fod o blaid
   *[present] Roedd rhaid i bawb a gymerodd ran fod o blaid
 }, felly roedd angen { $needed }
votes-of-all-who-could = { $unit ->
    [organisation] { $for } sefydliad
   *[other] { $for }
 } o blaid. Roedd rhaid i bawb a gymerodd ran ac a gâi bleidleisio fod o blaid, felly roedd angen { $needed }
not-unanimous = { $sentence }. Heb bleidleisio o blaid: { $blocked_by }
finding-votes-of-some = O’r aelodau y mae’r cymal hwn yn eu cyfrif, pleidleisiodd { $count } o blaid. Roedd angen { $needed }
finding-votes-of-some-sum = O’r aelodau y mae’r cymal hwn yn eu cyfrif, pleidleisiodd { $count } o blaid. { CAP($sum) }, felly roedd angen { $needed }
group-votes-of-some = O blith { $group }, pleidleisiodd { $count } o blaid. Roedd angen { $needed }
group-votes-of-some-sum = O blith { $group }, pleidleisiodd { $count } o blaid. { CAP($sum) }, felly roedd angen { $needed }
group-only = { $sentence }, gan gyfrif { $group } yn unig
finding-votes-weighed = Cyfanswm y pleidleisiau o blaid oedd { $count } { $by ->
    [organisation] o fewn y terfyn i bob sefydliad
   *[other] yn ôl { $by }
 }. Roedd angen { $needed }
finding-votes-weighed-sum = Cyfanswm y pleidleisiau o blaid oedd { $count } { $by ->
    [organisation] o fewn y terfyn i bob sefydliad
   *[other] yn ôl { $by }
 }. { CAP($sum) }, felly roedd angen { $needed }
finding-votes-in-each = { $met ->
    [yes] Roedd digon o bleidleisiau o blaid ym mhob sefydliad
   *[other] Mae angen digon o bleidleisiau o blaid ym mhob sefydliad. Nid oedd digon yn y rhain: { $lacking }
 }
finding-floor = { CAP($sets) }: { $count }. Yr isafswm yw { $needed }
finding-floor-together = { CAP($sets) } gyda’i gilydd: { $count }. Yr isafswm yw { $needed }
finding-ceiling = { CAP($sets) }: { $count }. Yr uchafswm yw { $needed }
finding-ceiling-together = { CAP($sets) } gyda’i gilydd: { $count }. Yr uchafswm yw { $needed }
vetoed-by = Rhoddodd { $blocked_by } feto. Mae un bleidlais yn erbyn yn ddigon i’w drechu
vetoed-by-group = Rhoddodd { $blocked_by } feto. Mae un bleidlais yn erbyn o blith { $group } yn ddigon i’w drechu
finding-no-vote-for = Ni phleidleisiodd neb o blaid, felly ni chafodd ei dderbyn
finding-consensus = { $count ->
    [0] Ni wrthwynebodd neb
   *[other] Yn gwrthwynebu: { $objectors }
 }
finding-vote-follows = Gall y cynnig fynd i bleidlais nawr
set-for = pleidleisiau o blaid
set-against = pleidleisiau yn erbyn
set-abstain = ymataliadau
set-votes_cast = pleidleisiau o blaid ac yn erbyn
set-responded = aelodau a bleidleisiodd
set-votes_present = aelodau a gymerodd ran ac a gâi bleidleisio
set-silent = aelodau na phleidleisiodd
set-eligible = aelodau sy’n cael pleidleisio
set-entitled = aelodau â phleidlais
set-seats = aelodau, gan gynnwys swyddi gwag
set-in_post = aelodau yn eu swydd
set-present = aelodau a gymerodd ran
set-absent = aelodau absennol
set-recused = aelodau wedi’u heithrio oherwydd buddiant
set-vacant = swyddi gwag

## Ties

finding-tie = Roedd y bleidlais yn gyfartal: { $for } o blaid, { $for } yn erbyn{ $tie_is ->
    [lost] . Mae cynnig cyfartal yn methu
    [carried] . Yn ôl y rheolau, mae cynnig cyfartal yn cael ei dderbyn
    [referred] . Yn ôl y rheolau, mae cynnig cyfartal yn cael ei gyfeirio
   *[other] { "" }
 }
finding-tie-of-some = Fel y mae’r rheol hon yn cyfrif, roedd y bleidlais yn gyfartal: { $for } o blaid, { $for } yn erbyn{ $tie_is ->
    [carried] . Yn ôl y rheolau, mae cynnig cyfartal yn cael ei dderbyn
    [referred] . Yn ôl y rheolau, mae cynnig cyfartal yn cael ei gyfeirio
   *[other] { "" }
 }
finding-casting-vote = { $met ->
    [unknown] Ymataliodd { $presiding }, yn y gadair. Nid pleidlais fwrw yw ymatal, felly arhosodd y bleidlais yn gyfartal
   *[other] Rhoddodd { $presiding }, yn y gadair, y bleidlais fwrw: { $choice }
 }
finding-casting-not-given = { $why ->
    [declined] Gwrthodwyd rhoi’r bleidlais fwrw
    [lapsed] Ni ddefnyddiwyd y bleidlais fwrw
   *[other] Ni allai neb roi’r bleidlais fwrw, sydd angen cadeirydd sy’n bresennol, heb ei eithrio ac â phleidlais ar ôl
 }
finding-casting-not-counted = Rhoddwyd pleidlais fwrw ond nid yw’n cyfrif: { $why ->
    [nobody-presides] nid oedd neb yn y gadair
    [vacant] mae’r rôl honno’n wag
    [recused] roedd y person a’i rhoddodd wedi’i eithrio oherwydd buddiant
    [not-notified] nid oedd { $alternate } wedi’i enwi ymlaen llaw
    [alternate-over-limit] roedd mwy yn dirprwyo nag y mae’r rheolau’n caniatáu
    [no-tie] nid oedd pleidlais gyfartal y gallai ei datrys
   *[other] nid yw’r rheolau’n caniatáu un
 }

## After the vote

finding-failed-again = { $then ->
    [disputed] Heb ei dderbyn am yr eildro, felly mae’n mynd i’r weithdrefn anghydfod
    [lost] Heb ei dderbyn y tro hwn chwaith, felly mae’r cynnig yn methu
    [deferred] Heb ei dderbyn, felly mae’n cael ei ohirio
   *[other] Heb ei dderbyn, felly mae’n mynd i’r cyfarfod nesaf
 }
finding-refused-unanimously = Gwrthodwyd yn unfrydol, felly nid oes anghytundeb i’w gyfeirio at gyfarfod arall
finding-may-escalate = Gall y sefydliadau hefyd ei godi’n uniongyrchol â’i gilydd
finding-ratification = { $met ->
    [yes] Cadarnhawyd mewn cyfarfod
    [no] Heb ei gadarnhau, felly mae’r penderfyniad yn methu
   *[other] Yn amodol ar ei gadarnhau yn y cyfarfod nesaf
 }
finding-signature = { $met ->
    [yes] Mae llofnodwr awdurdodedig wedi llofnodi
   *[other] Rhaid i lofnodwr awdurdodedig lofnodi
 }
finding-signature-declined = Gwrthododd y llofnodwr lofnodi
finding-veto = { $met ->
    [yes] Ni roddodd neb feto mewn pryd
    [no] Rhoddwyd feto ar y penderfyniad
   *[other] Gellir rhoi feto ar y penderfyniad o hyd
 }
waits-veto = aros i’r cyfnod feto ddod i ben
not-open-as-it-must = Heb ei dderbyn, gan na fu’r bleidlais ar agor am y cyfnod gofynnol
not-to-be-taken-so = Dim penderfyniad, gan na ellir ei wneud fel hyn
referred-on-a-tie = Pleidlais gyfartal, felly wedi’i gyfeirio
result-tied = Pleidlais gyfartal, felly gwrthodwyd
result-tied-ended = { $why ->
    [declined] Gwrthodwyd, gan fod y bleidlais yn gyfartal a dewiswyd peidio â rhoi’r bleidlais fwrw
    [lapsed] Gwrthodwyd, gan fod y bleidlais yn gyfartal a daeth y bleidlais fwrw i ben
   *[other] Gwrthodwyd, gan fod y bleidlais yn gyfartal ac ni allai neb roi’r bleidlais fwrw
 }
