### Apologies, deputies and proxies.

only-attends-title = Ydych chi’n siŵr?
only-attends-sure = Rydych yn dweud bod y person hwn yno i wrando, nid i bleidleisio. Ni fydd pleidlais ganddo drosoch yn cyfrif wedyn. Ni ellir dadwneud hyn.
only-attends-yes = Nid i bleidleisio
not-sent-title = Ydych chi’n siŵr?
not-sent-sure = Rydych yn dweud nad chi a anfonodd y person hwn. Ni fydd pleidlais ganddo drosoch yn cyfrif wedyn. Ni ellir dadwneud hyn.
not-sent-yes = Nid fi
acting-given-alternate = { $who } ({ $alternate }), { $span }: { $state }
acting-given-proxy = { $who }, sy’n bwrw eich pleidlais, { $span }: { $state }
acting-held-alternate = { $who } ({ $seat }): chi yw’r { $alternate }, { $span }: { $state }
acting-held-proxy = { $who } ({ $seat }), drwy brocsi, { $span }: { $state }

## Acting

mandate-given-done = Anfonwyd. Cewch wybod pan ddaw ateb. Tan hynny, dim ond chi all bleidleisio.
acting-nobody = Nid ydych yn perthyn i unrhyw gorff yma. Os yw hynny’n anghywir, rhowch wybod i’r ysgrifenyddiaeth.
stand-in-named-done = Cofnodwyd. Bydd { $who } yn cadeirio’r cyfarfod hwnnw, ac wedi cael gwybod. Mae’n cyfrif unwaith, ac yn pleidleisio yn ei sedd ei hun.

## Alternates

alternate-nominated-done = Anfonwyd. Byddwch yn cael gwybod yr ateb. Tan hynny, dim ond chi all bleidleisio.
alternate-nominated-signatory-done = Anfonwyd. Byddwch yn cael gwybod yr ateb. Tan hynny, dim ond chi all bleidleisio. Mae’r person hwn yn llofnodwr awdurdodedig: os bydd yn pleidleisio ar hyn, rhaid i un arall ei lofnodi.
alternate-nominated-conflict-done = Anfonwyd. Byddwch yn cael gwybod yr ateb. Tan hynny, nid oes neb yn pleidleisio dros eich sedd.

## Proxies

proxy-given-done = Anfonwyd. Eich dewis: { $choice }. Byddwch yn cael gwybod yr ateb. Dim ond os bydd yr aelod yn derbyn y mae’n cyfrif. Os byddwch yn pleidleisio eich hun, y bleidlais honno sy’n cyfrif.

## Fields

proxy-holder-named = { $name }, { $seat }
alternate-authority = A gaiff y person hwn bleidleisio drosoch?
    .hint = Mae’r cylch gorchwyl yn gofyn a ydych yn rhoi awdurdod i bleidleisio{ $cited }. Hebddo, gall eich { $alternate } fod yno a siarad.
alternate-authority-yes = Caiff weithredu a phleidleisio drosof
alternate-authority-no = Na chaiff: dim ond bod yno a siarad
proxy-instruction = Sut dylid bwrw eich pleidlais?
    .hint = Ni fydd neb yn gweld eich dewis nes i’r bleidlais gau, dim hyd yn oed yr aelod sy’n ei dal.
own-ruling = A fyddwch yn pleidleisio arno?
own-ruling-no = Na, ni fyddaf yn cymryd rhan
own-ruling-yes = Byddaf, byddaf yn pleidleisio serch hynny
declared-how = Sut y gofynnwyd am ddatganiadau{ $cited }?
    .hint = Heb ateb: { $seats }. Bydd yr hyn a ysgrifennwch yn mynd i’r cofnodion ac yn gorffen yr eitem honno.

## Alternate confirmations

alternate-noted-why = Ai chi a anfonodd y person hwn? Nes i chi ateb, ni fydd dim sy’n dibynnu ar hynny yn cael ei benderfynu.
alternate-noted-authority = Os dywedwch eich bod wedi anfon y person hwn, bydd yn pleidleisio drosoch. Dywedwch hynny dim ond os ydych wedi rhoi’r awdurdod.
alternate-noted-yes = Rydych wedi dweud mai chi a anfonodd y person hwn.
alternate-noted-attends = Rydych wedi dweud bod y person hwn yno i wrando, nid i bleidleisio. Mae’n cyfrif fel un sy’n bresennol, ond nid yw’n pleidleisio drosoch.
alternate-noted-no = Rydych wedi dweud nad chi a anfonodd y person hwn. Nid yw’n cyfrif, ac nid yw’n pleidleisio drosoch.
alternate-denied = Mae { $by } ({ $seat }) yn dweud na chafodd { $who } ei anfon i’r cyfarfod ({ $moment }). Nid yw { $who } yn cyfrif yno, na phleidlais a fwriwyd yn y sedd honno.
alternate-attends = Mae { $by } ({ $seat }) yn dweud bod { $who } yn y cyfarfod ({ $moment }) i wrando, nid i bleidleisio. Mae { $who } yn cyfrif fel un sy’n bresennol, ond nid yw pleidlais a fwriwyd yn y sedd honno yn cyfrif.
alternate-hangs-attends = Os oedd yno i wrando yn unig, “{ $attends }”.
alternate-hangs = { $decision }: os chi a anfonodd y person hwn, “{ $yes }”; os nad chi, “{ $no }”.

## Apologies

absent-ways = Gallwch anfon rhywun arall ({ $alternate }), neu ddweud eich barn ymlaen llaw{ $cited }.
button-come = Gallaf ddod wedi’r cyfan
absent-comes = Rydych wedi tynnu eich ymddiheuriadau yn ôl.
button-absent-alternate = Anfon rhywun ({ $alternate })
button-absent-proxy = Rhoi procsi
absent-alternate-comes = Yn gweithredu drosoch: { $names }.
absent-alternate-asked = Gofynnwyd i weithredu drosoch: { $names }.
absent-stand-in = Yn cadeirio yn eich lle: { $names }.
absent-proxy-given = Rydych wedi rhoi procsi.
absent-view-shared = Rydych wedi rhannu eich barn.
chair-absent-yours = Nid oes neb wedi’i enwi eto i gadeirio{ $cited }: enwch rywun ({ $alternate }).
chair-absent-name-member = Nid oes neb wedi’i enwi eto i gadeirio{ $cited }: enwch rywun ({ $alternate }), neu aelod, sy’n cadw ei bleidlais ei hun.
chair-absent-others = Cytunwch â’r cadeirydd arferol ({ $chair }) pwy fydd yn cadeirio. Heb hynny efallai na all y cyfarfod benderfynu.
chair-covered = Mae rhywun wedi’i enwi nawr.
stand-in-named-what = Chi sy’n dechrau’r cyfarfod. Rydych yn cadw eich sedd a’ch pleidlais eich hun. Os na allwch fod yno, anfonwch ymddiheuriadau: bydd y cadeirydd arferol ({ $chair }) yn cael gwybod.
stand-in-named-no-more = Nid oes angen i chi gadeirio cyfarfod { $body }, { $moment }, wedi’r cyfan.
view-intro = Mae’r cadeirydd yn ei chael nawr, ac yn ei gweld eto pan drafodir yr eitem. Nid pleidlais yw hi.
view-item = Ar ba eitem?
view-words = Beth ddylid ei ddweud?
    .hint = Gadewch yr eitem yn wag os yw am yr agenda gyfan.
view-on-all = yr agenda gyfan
view-line = Rhannwyd ymlaen llaw gan { $who } ({ $seat }), ynghylch: { $item }

## Partners away

partner-away = Nid yw { $organisation } yma, ac nid yw wedi anfon safbwynt. Peidiwch â nodi dim sy’n ei ymrwymo{ $cited }.
partner-away-sent = Nid yw { $organisation } yma, ac mae wedi anfon ei safbwynt. Dim ond yr hyn sy’n cadw at hwnnw y gellir ei nodi fel ei ymrwymiad{ $cited }.
partner-away-wrote = Nid yw { $organisation } yma, ac ysgrifennodd: “{ $position }” Dim ond yr hyn sy’n cadw at hynny y gellir ei nodi fel ei ymrwymiad{ $cited }.

## Mandates

span-meeting = yn y cyfarfod ({ $moment })
span-period = o { MEDDAL($first) } hyd { MEDDAL($last) }
span-until = hyd { MEDDAL($last) }
span-standing = nes i un ohonoch ddod â hyn i ben
somebody-new = rhywun
mandate-offer-alternate = Mae { $who } ({ $seat }) yn gofyn i chi weithredu yn ei sedd, fel { $alternate }, yn y corff hwn: { $body }. Cyfnod: { $span }{ $cited }.
mandate-offer-alternate-what = Os derbyniwch, gallwch bleidleisio dros yr aelod yn y cyfnod hwnnw, hefyd ar yr hyn sydd ar agor eisoes. Y bleidlais gyntaf gan un ohonoch sy’n cyfrif.
mandate-offer-with-authority = Mae’r aelod yn rhoi awdurdod i chi weithredu a phleidleisio.
mandate-offer-without-authority = Nid yw’r aelod yn rhoi awdurdod i chi bleidleisio: gallwch fod yno a siarad.
mandate-offer-proxy = Mae { $who } yn gofyn i chi fwrw pleidlais ar ran yr aelod (procsi) yn y corff hwn: { $body }. Cyfnod: { $span }{ $cited }.
mandate-offer-proxy-free = Os derbyniwch, chi sy’n dewis sut i’w bwrw; byddaf yn gofyn i chi bob tro. Os bydd yr aelod yn pleidleisio, y bleidlais honno sy’n cyfrif. Nid yw procsi’n cyfrif tuag at y cworwm.
mandate-offer-proxy-set = Mae’r aelod eisoes wedi dewis sut i bleidleisio. Os derbyniwch, bydd y bleidlais yn cyfrif pan ddaw’r pleidleisio i ben, oni bai bod yr aelod yn pleidleisio cyn hynny. Nid yw’n cyfrif tuag at y cworwm.
mandate-alternate-accepted = Mae { $who } wedi cytuno i weithredu drosoch ({ $alternate }) yn y corff hwn: { $body }. Cyfnod: { $span }. Bydd hynny’n cynnwys yr hyn sydd ar agor eisoes, oni bai eich bod wedi pleidleisio arno.
mandate-alternate-declined = Ni all { $who } weithredu drosoch ({ $alternate }) yn y corff hwn: { $body }. Gallwch ofyn i rywun arall.
mandate-proxy-accepted = Mae { $who } wedi cytuno i fwrw eich pleidlais (procsi) yn y corff hwn: { $body }. Cyfnod: { $span }. Os pleidleisiwch eich hun, eich pleidlais chi sy’n cyfrif. Nid yw procsi’n cyfrif tuag at y cworwm.
mandate-proxy-declined = Ni all { $who } fwrw eich pleidlais yn y corff hwn: { $body }. Gallwch ofyn i aelod arall.
mandate-alternate-ended = Nid yw { $who } yn gweithredu dros { $member } mwyach ({ $body }). Mae’r pleidleisiau a fwriwyd yn dal i gyfrif.
mandate-alternate-ended-given = Nid yw { $who } yn gweithredu drosoch mwyach ({ $body }). Mae’r pleidleisiau a fwriwyd yn dal i gyfrif.
mandate-alternate-ended-held = Nid ydych yn gweithredu dros { $member } mwyach ({ $body }). Mae’r pleidleisiau rydych wedi’u bwrw yn dal i gyfrif.
mandate-proxy-ended = Nid yw procsi { $member } gan { $who } mwyach ({ $body }).
mandate-proxy-ended-given = Nid yw eich procsi gan { $who } mwyach ({ $body }).
mandate-proxy-ended-held = Nid yw procsi { $member } gennych mwyach ({ $body }).
mandate-ended-replaced = Gofynnwyd i aelod arall.
mandate-how-to-end = Gallwch ddod â hyn i ben unrhyw bryd.
button-mandate-accept-alternate = Derbyn
button-mandate-accept-proxy = Derbyn
button-mandate-decline = Gwrthod
button-mandate-another-alternate = Gofyn i rywun arall
button-mandate-another-proxy = Gofyn i aelod arall
button-mandate-end = Dod â hyn i ben
button-mandate-end-alternate-given = Atal { $who } rhag gweithredu drosof
button-mandate-end-alternate-held = Rhoi’r gorau i weithredu dros { $who }
button-mandate-end-proxy-given = Cymryd fy mhleidlais yn ôl: { $who }
button-mandate-end-proxy-held = Rhoi’r procsi yn ôl: { $who }
button-mandate-end-sure = Dod â hyn i ben?
button-mandate-end-sure-text = Daw i ben ar unwaith, a chaiff y person arall wybod. Mae’r pleidleisiau a fwriwyd yn dal i gyfrif.
button-mandate-end-yes = Dod i ben
return-asked-between = Gellir gwneud hyn rhwng eitemau, nid yn ystod pleidlais.
return-asked-yes = Rydych wedi cytuno. Mae’r sedd gan { $back } eto.
return-asked-no = Nid ydych wedi cytuno am y tro. Mae { $who } yn dal i weithredu dros { $back }.
return-answered-yes = Mae { $by } wedi cytuno: mae’r sedd ({ $seat }) gan { $back } eto. Mae pleidleisiau { $who } yn dal i gyfrif.
return-answered-no = Nid yw { $by } wedi cytuno am y tro, felly mae { $who } yn dal i weithredu drosoch. Gallwch ofyn eto ar ôl yr eitem hon.
button-return-agree = Cytuno
button-return-refuse = Nid nawr
proxy-ballot-until = Dewiswch cyn { $moment }, neu ni fydd pleidlais. Os bydd yr aelod yn pleidleisio, y bleidlais honno sy’n cyfrif. Nid yw procsi’n cyfrif tuag at y cworwm.
proxy-ballot-chosen = Rydych wedi dewis: { $choice }. Eich derbynneb: { $ballot }.
proxy-ballot-ended = Nid yw’r procsi hwn gennych mwyach, ac nid yw’n cyfrif.
proxy-ballot-over = Mae’r bleidlais wedi cau.
proxy-receipt-notified = Mae eich dewis drwy brocsi ({ $seat }) wedi’i gofnodi: { $decision }.
button-proxy-for = { $seat }, drwy brocsi: o blaid
button-proxy-against = { $seat }, drwy brocsi: yn erbyn
button-proxy-abstain = { $seat }, drwy brocsi: ymatal
button-by-proxy-for = Drwy brocsi: o blaid
button-by-proxy-against = Drwy brocsi: yn erbyn
button-by-proxy-abstain = Drwy brocsi: ymatal
button-by-proxy-long = { $label } ({ $ref })
offer-answered-ended = Mae’r cais hwn wedi dod i ben.

## Missed

missed-meetings = Rydych wedi colli { $count ->
    [one] un cyfarfod
    [two] { $count } gyfarfod yn olynol
   *[other] { $count } cyfarfod yn olynol
 }. Corff: { $body }{ $cited }.
missed-votes = Nid ydych wedi ateb { $count ->
    [one] un bleidlais
    [two] { $count } bleidlais yn olynol
   *[other] { $count } pleidlais yn olynol
 } rhwng cyfarfodydd. Corff: { $body }{ $cited }.
missed-then-not-counted = Lle na fyddwch yn pleidleisio nac yn dod, ni chewch eich cyfrif mwyach ymhlith yr aelodau: gall eraill benderfynu hebddoch.
missed-then-no-vote = Nid oes gennych bleidlais rhwng cyfarfodydd hyd nes i chi ddod i gyfarfod. Os na allwch ddod, anfonwch ymddiheuriadau.
missed-then-taken-up = Bydd y cyfarfod nesaf yn trafod eich lle. Os oes rhywbeth y dylai’r aelodau ei wybod, rhowch wybod iddynt cyn hynny.

## Overview

button-return-ask = Rwy’n ôl: gofyn am fy sedd
stand-in-person = Bydd cydweithiwr yn gweithredu yn eich sedd. Ar gyfer un cyfarfod gallwch hefyd ddewis aelod arall, a fydd yn cadeirio ac yn cadw ei bleidlais ei hun.
name-alternate-intro = { $body }: ar ôl derbyn, gall y person bleidleisio drosoch ar bopeth sydd ar agor yn y cyfnod, oni bai eich bod wedi pleidleisio arno{ $cited }. Gallwch enwi mwy nag un: y bleidlais gyntaf sy’n cyfrif.
proxy-for-a-time-intro = { $body }: pa aelod fydd yn bwrw eich pleidlais{ $cited }? Daw i rym ar ôl i’r aelod dderbyn, hefyd ar gyfer yr hyn sydd ar agor eisoes. Os pleidleisiwch eich hun, eich pleidlais chi sy’n cyfrif. Nid yw procsi’n cyfrif tuag at y cworwm.
span-seat = Ar gyfer pa un o’ch seddi?
span-scope = Am ba hyd?
span-scope-standing = Nes i mi ddod â hyn i ben
span-scope-period = Rhwng dau ddyddiad
span-scope-meeting = Ar gyfer un cyfarfod
span-meeting-which = Pa gyfarfod?
span-meeting-none = Nid oes cyfarfod wedi’i drefnu eto.
span-first = Diwrnod cyntaf
    .hint = Heddiw, os gadewch hwn yn wag.
span-last = Diwrnod olaf
    .hint = Mae’r diwrnod hwn wedi’i gynnwys.
alternate-place = Ble yn y drefn mae’r person hwn ({ $alternate })?
alternate-place-last = Ar ôl y lleill
alternate-place-at = Rhif { $place }
acting-title = Pwy sy’n gweithredu dros bwy: { $body }
acting-none = Nid oes neb wedi’i enwi am gyfnod ({ $alternate }).
acting-line = { $who } ({ $seat }): { $alternates }
acting-one = { $who }, { $span }
acting-one-without = { $who }, { $span }, heb awdurdod i bleidleisio
acting-given = Pwy sy’n gweithredu neu’n pleidleisio drosoch
acting-held = Dros bwy rydych yn gweithredu neu’n pleidleisio
acting-state-offered = heb ateb eto
acting-state-accepted = derbyniwyd
button-acting-name = Enwi { $alternate }
button-acting-proxy = Rhoi procsi
alternate-person = Pwy fydd yn eich lle ({ $alternate })?
    .hint = Rhywun yn y man gwaith Slack hwn nad yw’n aelod o’r corff. Ar ôl i un ohonoch bleidleisio, ni all y llall.
proxy-holder = Pa aelod fydd yn dal eich procsi?
proxy-nobody = Ni all unrhyw aelod ddal procsi ar eich rhan nawr: mae gan bob un gynifer ag y mae’r cylch gorchwyl yn eu caniatáu, neu nid oes ganddo bleidlais. Gallwch bleidleisio eich hun, neu anfon { $alternate }.
acting-instructed = Eich dewis: { $choice } (cyfeirnod { $proxy }).

## Decision forms

ratify-everybody = Pawb nad anfonodd ymddiheuriadau
form-about = Ynghylch { $ref }. Ni fydd dim yn cael ei gofnodi nes i chi anfon y ffurflen hon.
field-see-below = Newidiwch hyn yn gyntaf: mae’r rheswm isod.
field-change = Newidiwch hyn yn gyntaf.
conflict-intro = Rydych yn datgan gwrthdaro buddiannau ar { $decision }. { $asked } Tan hynny gallwch bleidleisio.
conflict-asked = { $who } fydd yn dyfarnu.
conflict-asked-another = Rhywun arall fydd yn dyfarnu.
conflict-kind = Pa fath o fuddiant yw hwn?
conflict-nature = Beth ydyw?
    .hint = Mewn brawddeg neu ddwy. Gall pawb yn y corff hwn ei ddarllen ar unwaith, yn y gofrestr.
alternate-intro = Gall rhywun arall bleidleisio yn eich lle ar { $decision }, ar gyfer y penderfyniad hwn yn unig. Rhaid i’r person hwnnw dderbyn yn gyntaf.
proxy-intro = Gall aelod arall fwrw eich pleidlais ar { $decision }{ $cited }: procsi. Rhaid i’r aelod dderbyn yn gyntaf. Os byddwch yn pleidleisio eich hun, y bleidlais honno sy’n cyfrif.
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
conflict-intro-own = Rydych yn datgan gwrthdaro buddiannau ar { $decision }. Chi sy’n penderfynu a fyddwch yn pleidleisio.
interest-of = Sefydliad: { $organisation }.
