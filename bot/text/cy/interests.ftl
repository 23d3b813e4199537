### Declaring interests, rulings on agenda items, and the register of interests.

## The "Declare an interest" form

title-interest = Datgan buddiant
submit-interest = Datgan
interest-about = Ynghylch beth mae’r buddiant?
interest-about-vote = Pleidlais: { $title }
    .chair = Bydd { Y($chair) } yn dyfarnu a gewch bleidleisio
    .other = Bydd rhywun arall yn dyfarnu a gewch bleidleisio
    .own = Chi sy’n penderfynu a fyddwch yn pleidleisio
interest-about-meeting = Eitem ar yr agenda { MEDDAL($day) }
    .chair = Bydd { Y($chair) } yn dyfarnu a gewch gymryd rhan
    .other = Bydd rhywun arall yn dyfarnu a gewch gymryd rhan
    .own = Chi sy’n penderfynu a fyddwch yn cymryd rhan
interest-about-register = Y gofrestr yn unig
    .gloss = Nid yw’n ymwneud â phleidlais nac eitem gyfredol
interest-no-items = Nid oes eitem ar yr agenda i ddatgan buddiant ynddi.
item-which = Pa eitem?
item-ratification = I’w gadarnhau: { $decision }
interest-kind = Math o fuddiant
interest-nature = Beth yw eich buddiant?
    .hint = Gall y pwyllgor ddarllen hyn. Gall ymddangos mewn cofnodion a gyhoeddir neu yn y gofrestr gyhoeddus.
    .minutes = Bydd hyn yn mynd i’r cofnodion, a all gael eu cyhoeddi.
    .confidential = Dim ond pobl sy’n cael gweld y busnes cyfrinachol hwn all ddarllen hyn.
interest-register-too = Ychwanegu hyn at y gofrestr hefyd
interest-organisation = Sefydliad
    .hint = Cewch eich atgoffa os bydd cynnig yn defnyddio’r enw hwn.
    .named = Sefydliad: { $organisation }.
interest-starts_on = Dyddiad dechrau
interest-within = Datganwch fuddiant o fewn { $days ->
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
 } ar ôl iddo ddechrau neu newid.
interest-ends_on = Dyddiad gorffen
open-votes-need-interest = Dewiswch y math o fuddiant sydd gennych.
interests-no-committee = Nid ydych ar bwyllgor eto. I ymuno ag un, gofynnwch i’r ysgrifennydd eich ychwanegu.

## After declaring

interest-done = Buddiant wedi’i ddatgan.
    .vote = Bydd { $who } yn dyfarnu a gewch bleidleisio.
    .item = Bydd { $who } yn dyfarnu a gewch gymryd rhan.
    .no-one = Nid oes neb ar gael i ddyfarnu, felly dywedwch wrth yr ysgrifennydd.
own-ruling-done-withdraw = Nid ydych yn cymryd rhan, ac nid yw eich pleidlais yn cyfrif. I newid hyn, datganwch eto.
own-ruling-done-take-part = Gallwch bleidleisio o hyd. I newid hyn, datganwch eto.
interest-declared-done = Wedi’i ychwanegu at y gofrestr.
interest-nothing-done = Nid oes gennych ddim i’w ddatgan.
interest-changed-done = Mae’r gofrestr wedi’i diweddaru.
interest-ending-done = Wedi’i gadw. Bydd y buddiant yn aros ar y gofrestr tan ei ddiwrnod olaf.
interest-ended-done = Wedi’i dynnu o’r gofrestr.
interest-late-done = Mae’r gofrestr yn dangos eich bod wedi datgan hyn { $days ->
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
 } ar ôl iddo ddechrau.
interest-change-late-done = Mae’r gofrestr yn dangos eich bod wedi datgan hyn { $days ->
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
 } ar ôl iddo newid.
interest-not-covered = { $count ->
    [one] Nid yw hyn yn cynnwys y bleidlais agored.
   *[other] Nid yw hyn yn cynnwys y pleidleisiau agored hyn.
 }
    .button = Datgan ar y bleidlais
    .other = { $count ->
        [one] Nid yw hyn yn cynnwys y bleidlais agored arall.
       *[other] Nid yw hyn yn cynnwys y pleidleisiau agored eraill hyn.
    }
open-vote-confidential = Nid yw eich buddiant wedi’i ychwanegu at y gofrestr, gan fod y busnes yn gyfrinachol.
open-vote-not-declared = Nid yw eich buddiant wedi’i ddatgan ar y bleidlais neu’r eitem. { $reason } Os gallai effeithio ar y canlyniad, dywedwch wrth yr ysgrifennydd.
interest-not-registered = Nid yw’r gofrestr wedi’i diweddaru.

## Before a meeting

meeting-heading = { $body }, { $date }
tomorrow-conflict = A oes gennych fuddiant yn unrhyw beth ar yr agenda?
declare-answered = Rydych wedi ateb. Os bydd rhywbeth yn newid, datganwch fuddiant.

## Rulings on an agenda item

item-ruling-asked = { $kind ->
    [unstated] Mae { $who } wedi datgan buddiant:
    [financial] Mae { $who } wedi datgan buddiant ariannol:
    [professional] Mae { $who } wedi datgan buddiant proffesiynol:
    [personal] Mae { $who } wedi datgan buddiant personol:
   *[indirect] Mae { $who } wedi datgan buddiant anuniongyrchol:
 }
item-ruling-effect = Caiff { $who } bleidleisio nes i chi ddyfarnu. Bydd eich dyfarniad hefyd yn berthnasol os daw’r eitem yn ôl.
    .no-vote = Nid oes gan { $who } bleidlais, ond caiff gymryd rhan nes i chi ddyfarnu. Bydd eich dyfarniad hefyd yn berthnasol os daw’r eitem yn ôl.
item-ruled-take-part = Mae { $who } wedi dyfarnu y cewch bleidleisio ar yr eitem hon.
    .no-vote = Mae { $who } wedi dyfarnu y cewch gymryd rhan yn yr eitem hon.
item-ruled-speak = Mae { $who } wedi dyfarnu y cewch siarad ar yr eitem hon ond nid pleidleisio.
item-ruled-withdraw = Mae { $who } wedi dyfarnu bod rhaid i chi ymneilltuo o’r eitem hon.
item-ruled-send-alternate = Mae { $who } wedi dyfarnu na chewch bleidleisio, ond caiff { $alternate } sydd heb y buddiant hwn.
item-not-counted = Nid ydych yn cyfrif tuag at y cworwm na’r mwyafrif.
    .yet = Nes i rywun bleidleisio ar eich rhan, nid ydych yn cyfrif tuag at y cworwm na’r mwyafrif.
title-record-interest = Cofnodi buddiant
submit-record-interest = Cofnodi
record-interest-intro = Cofnodwch yr hyn a ddatganodd aelod drwy e-bost neu dros y ffôn. Rhywun arall fydd yn dyfarnu arno.
record-interest-done = Buddiant wedi’i gofnodi. Mae gan yr aelod dderbynneb, a bydd { $who } yn dyfarnu arno.
record-interest-by = Cofnododd { $who } hyn ar ran yr aelod.
record-interest-wrong = Os yw hyn yn anghywir, defnyddiwch Datganwyd ar gam.
interest-recorded = Mae { $who } wedi cofnodi eich bod wedi datgan buddiant.
    .ruling = Cofnododd { $who } hyn. Mae ganddo effaith dyfarniad gennych chi.
    .happened = { $ruling ->
        [take-part] Cofnodwyd eich bod yn cymryd rhan yn yr eitem hon.
        [speak] Cofnodwyd eich bod wedi aros ar gyfer yr eitem hon ond heb bleidleisio.
        [none] Ni chofnodwyd dyfarniad gydag ef.
       *[withdraw] Cofnodwyd eich bod yn gadael yr ystafell ar gyfer yr eitem hon.
    }
    .changed = { $ruling ->
        [take-part] Y dyfarniad bellach yw y cewch bleidleisio ar yr eitem hon.
        [speak] Y dyfarniad bellach yw y cewch siarad ar yr eitem hon ond nid pleidleisio.
        [send-alternate] Y dyfarniad bellach yw na chewch bleidleisio, ond caiff { $alternate } sydd heb y buddiant hwn.
        [none] Nid oes dyfarniad arno bellach.
       *[withdraw] Y dyfarniad bellach yw bod rhaid i chi ymneilltuo o’r eitem hon.
    }
    .wrong = Os yw hyn yn anghywir a’r eitem ar ben, gofynnwch am gywiriad i’r cofnodion drafft.
interest-account = Cofnododd { $who } { $ruling ->
    [in-error] na wnaeth { $name } ddatgan y buddiant hwn
    [late-in] fod { $name } wedi cymryd rhan
    [late-out] na wnaeth { $name } bleidleisio
    [take-part] fod { $name } wedi cymryd rhan
    [speak] fod { $name } wedi aros ond heb bleidleisio
   *[withdraw] fod { $name } wedi gadael yr ystafell
 }.
    .on-decision = { $member }: { $kind }. { $account }
    .earlier-own = Cofnododd { $who } eich bod wedi camu’n ôl o hyn oherwydd eich buddiant. Mae hynny’n dal yn berthnasol.
    .earlier-member = Mae gan { $member } fuddiant ac ni chaiff bleidleisio. { CAP($who) } a gofnododd hyn.
title-change-ruling = Newid dyfarniad
submit-change-ruling = Newid dyfarniad
change-ruling-choose = Dewiswch y dyfarniad newydd.
change-ruling-done = Mae’r dyfarniad wedi newid. Mae’n berthnasol o hyn ymlaen.
run-ruling-done = Mae’r dyfarniad wedi’i gofnodi.
abstain-done = Mae { $who } wedi cael cais i ymatal.

## An interest that was declared in error

button-in-error = Datganwyd ar gam
in-error-agree = Tynnu’r buddiant yn ôl
    .sure = Ni fydd y buddiant nac unrhyw ddyfarniad arno yn berthnasol mwyach. Ni allwch newid hyn wedyn.
in-error-refuse = Cadw’r buddiant
    .sure = Mae’r buddiant yn dal yn berthnasol, ac ni all yr aelod ofyn eto.
in-error-sent = Mae { $who } wedi cael cais i gytuno eich bod wedi datgan hyn ar gam. Tan hynny, mae eich buddiant yn dal yn berthnasol.
in-error-title = Tynnu’r buddiant hwn yn ôl?
in-error-asked = Mae { $name } yn dweud bod hyn wedi’i ddatgan ar gam.
in-error-agreed = Mae eich buddiant wedi’i dynnu’n ôl.
    .detail = Mae’r cofnod yn dangos eich bod wedi’i ddatgan ar gam.
in-error-refused = Nid yw eich buddiant wedi’i dynnu’n ôl.
    .detail = Ni chytunodd { $who } eich bod wedi’i ddatgan ar gam.

## The register

title-interests = Buddiannau
interests-open = Gall yr aelodau, eraill sy’n mynychu a’r ysgrifennydd ddarllen y gofrestr buddiannau hon.
interests-yours = Eich buddiannau
interests-everybody = Pawb
interests-nothing = Dim i’w ddatgan (cofnodwyd: { $date }).
interests-none-yet = Dim datganiad eto.
interests-none-standing = Dim buddiant yn y gofrestr eto.
interests-confirmed = Cadarnhawyd ddiwethaf: { $date }.
interests-stops = Nid yw’n parhau’n aelod.
interests-inherited = Mae buddiant yr aelod yn berthnasol hefyd: { $entry }
interests-alternate = { $person } ({ $alternate } ar ran { $seats })
interest-since = Ers { $date }.
interest-until = Hyd { MEDDAL($date) }.
interest-declared = Datganwyd: { $date }.
interest-declared-late = Datganwyd: { $date }, { $days ->
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
 } ar ôl iddo ddechrau.
interest-changed-late = Diweddarwyd: { $date }, { $days ->
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
 } ar ôl iddo newid.
button-interests = Cofrestr buddiannau
button-interests-of = { $body }
button-nothing = Dim i’w ddatgan
button-interest-change = Newid
button-interest-end = Wedi dod i ben
interest-change-which = Newid: { $which }
interest-end-which = Wedi dod i ben: { $which }
title-interest-change = Newid buddiant
interest-change-intro = Bydd eich datganiad cynharach yn aros ar gofnod.
interest-changed_on = Dyddiad y newid
title-interest-end = Buddiant wedi dod i ben
submit-interest-end = Wedi dod i ben
interest-end-intro = Bydd y buddiant hwn yn cael ei dynnu o’r gofrestr, ond yn aros ar gofnod.

## A proposal that names a registered organisation

suggested-question = A oes gennych fuddiant yn y cynnig hwn?
suggested-own = Mae’n enwi sefydliad lle rydych wedi cofrestru buddiant: { $organisation }.
suggested-with-the-seat = Mae’n enwi’r sefydliad hwn: { $organisation }. Mae buddiant yr aelod yno ({ $seat }) yn berthnasol i chi hefyd.
suggested-contractor-entry = Gall y gwariant hwn ymwneud â math o fusnes sydd yn eich cofnod yn y gofrestr buddiannau.
suggested-contractor-role = Gall y gwariant hwn ymwneud â’r contractwyr rydych yn eu cynrychioli.
suggested-contractor-member = Gall y gwariant hwn ymwneud â math o fusnes y mae gan yr aelod ({ $seat }) fuddiant ynddo. Mae hynny’n berthnasol i chi hefyd.
suggested-yours = Os yw’n berthnasol, datganwch ef cyn i’r bleidlais gau.
suggested-declared = Rydych wedi datgan buddiant yn y cynnig hwn.
suggested-closed = Mae’r bleidlais wedi dod i ben.

## The annual declaration

title-confirm = Datganiad blynyddol
submit-confirm = Cadarnhau
button-confirm = Datganiad blynyddol
button-confirm-again = Newid ateb
button-go-on = Parhau’n aelod
confirm-due = Atebwch erbyn { $date }.
confirm-asked-membership = Fyddwch chi’n parhau’n aelod am flwyddyn arall?
confirm-asked-declarations = A yw eich datganiadau o fuddiant yn gywir ac yn gyflawn?
confirm-how-membership = Os na fyddwch yn ateb, byddwch yn dal yn aelod a bydd y cadeirydd yn cael gwybod.
confirm-how-declarations = Atebwch hyd yn oed os nad oes gennych ddim i’w ddatgan.
confirm-yes = Byddaf yn parhau
confirm-no = Ni fyddaf yn parhau
    .gloss = Bydd y cadeirydd yn gwybod. Byddwch yn aros nes cael olynydd
confirm-right = Maent yn gywir ac yn gyflawn
confirm-changed = Mae rhywbeth wedi newid
    .gloss = Yn agor y gofrestr. Cadarnhewch ar ôl ei diweddaru
confirm-done-membership = Rydych yn parhau’n aelod.
confirm-done-declarations = Rydych wedi cadarnhau bod eich buddiannau’n gywir ac yn gyflawn.
confirm-done-stops = Nid ydych yn parhau’n aelod. Mae’r cadeirydd wedi cael gwybod.
confirm-done-nothing = Rydych wedi cadarnhau nad oes gennych ddim i’w ddatgan.
confirm-done-neither = Nid oes dim wedi’i gofnodi, gan na wnaethoch ateb.
confirm-silent-membership = Heb gadarnhau aelodaeth (erbyn { $date }): { $people }.
confirm-silent-declarations = Heb gadarnhau buddiannau (erbyn { $date }): { $people }.
confirm-missing-next = Maent yn dal yn aelodau.
confirm-stops = Nid yw { $who } yn parhau’n aelod o’r pwyllgor hwn: { $body }. Bydd yn aros nes cael olynydd.
