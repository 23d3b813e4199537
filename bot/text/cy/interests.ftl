### Declarations and the register of interests.

## Confirming

confirm-done-membership = Cofnodwyd: byddwch yn parhau’n aelod.
confirm-done-declarations = Cofnodwyd: mae eich datganiadau yn gywir ac yn gyflawn.
confirm-done-stops = Cofnodwyd: ni fyddwch yn parhau’n aelod. Mae’r rhai sy’n rhedeg y corff wedi cael gwybod.
confirm-done-nothing = Cofnodwyd: does gennych ddim i’w ddatgan.
confirm-done-neither = Ni wnaethoch ateb yr un o’r ddau gwestiwn, felly ni chofnodwyd dim.

## Interests

open-votes-need-interest = Dewiswch y math o fuddiant sydd gennych yn y bleidlais.
open-vote-confidential = Ni chafodd eich buddiant ei ychwanegu at y gofrestr, gan fod y bleidlais yn gyfrinachol.
interest-late-done = Mae’r gofrestr yn dangos eich bod wedi datgan hyn { $days ->
    [one] { $days } diwrnod
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
 } ar ôl iddo ddechrau{ $cited }.
interest-change-late-done = Mae’r gofrestr yn dangos eich bod wedi datgan hyn { $days ->
    [one] { $days } diwrnod
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
 } ar ôl iddo newid{ $cited }.
interest-declared-done = Mae eich buddiant yn y gofrestr.
interest-declared-suggested = Mae eich buddiant yn y gofrestr. { $count ->
    [one] Mae un penderfyniad agored yn enwi’r sefydliad hwn: rwyf wedi anfon neges atoch amdano.
    [two] Mae { $count } benderfyniad agored yn enwi’r sefydliad hwn: rwyf wedi anfon neges atoch am bob un.
    [few] Mae { $count } phenderfyniad agored yn enwi’r sefydliad hwn: rwyf wedi anfon neges atoch am bob un.
    [many] Mae { $count } phenderfyniad agored yn enwi’r sefydliad hwn: rwyf wedi anfon neges atoch am bob un.
   *[other] Mae { $count } penderfyniad agored yn enwi’r sefydliad hwn: rwyf wedi anfon neges atoch am bob un.
 }
interest-nothing-done = Cofnodwyd: does gennych ddim i’w ddatgan.
interest-changed-done = Cofnodwyd. Mae’r gofrestr yn dangos y geiriau newydd.
interest-ended-done = Cofnodwyd. Nid yw’r buddiant yn y gofrestr mwyach.

## Conflicts

own-ruling-done-withdraw = Cofnodwyd: nid ydych yn cymryd rhan yn hyn, ac nid yw unrhyw bleidlais a fwriwyd gennych yn cyfrif mwyach. Os newidiwch eich meddwl, datganwch eto.
own-ruling-done-take-part = Cofnodwyd: rydych yn pleidleisio ar hyn serch hynny. Os newidiwch eich meddwl, datganwch eto.
change-ruling-choose = Dewiswch y dyfarniad newydd.
change-ruling-done = Newidiwyd y dyfarniad. Mae’n berthnasol o hyn ymlaen.
item-declared-done = Cofnodwyd. Mae { $who } wedi cael cais i ddyfarnu, a chewch wybod beth yw’r dyfarniad.
item-declared-nobody = Cofnodwyd. Ni all neb ddyfarnu arno ar hyn o bryd: rhowch wybod i’r ysgrifenyddiaeth.
run-ruling-done = Cofnodwyd y dyfarniad.
abstain-done = Cofnodwyd eich cais i ymatal. Anfonwyd at: { $who }.

## Open votes

open-vote-not-declared = Ni chafodd eich buddiant ei ddatgan ar y bleidlais. { $reason } Os gallai effeithio ar y canlyniad, dywedwch wrth yr ysgrifennydd.

## Declarations

declare-answered = Rydych wedi ateb. Os daw rhywbeth i’r amlwg, datganwch ef ar yr eitem.
declare-silent = Heb ddweud eto a oes ganddynt rywbeth i’w ddatgan{ $cited }: { $people }.
declare-agenda = Arni: { $items }.
tomorrow-conflict = A oes gennych wrthdaro buddiannau ag unrhyw beth arni{ $cited }?

## Item conflicts

item-ruling-asked = Mae { $who } ({ $seat }) wedi datgan gwrthdaro buddiannau ar “{ $title }”, ar yr agenda ({ $date }).
item-ruling-please = Dyfarnwch arno. Tan hynny caiff yr aelod bleidleisio. Bydd eich dyfarniad hefyd yn berthnasol os daw hyn yn ôl yn nes ymlaen.
item-ruling-done = Rydych wedi dyfarnu: { $ruling }. Gallwch newid eich dyfarniad nes i’r eitem ddod i ben.
item-ruled-take-part = Cewch gymryd rhan yn “{ $title }” ({ $date }), a phleidleisio. { CAP($who) } sydd wedi dyfarnu hyn{ $cited }.
item-ruled-speak = Cewch siarad am “{ $title }” ({ $date }), ond nid pleidleisio. { CAP($who) } sydd wedi dyfarnu hyn{ $cited }.
item-ruled-withdraw = Peidiwch â chymryd rhan yn “{ $title }” ({ $date }): ni chewch bleidleisio. { CAP($who) } sydd wedi dyfarnu hyn{ $cited }.
item-ruled-send-alternate = Ni chewch bleidleisio ar “{ $title }” ({ $date }), ond caiff { $alternate } sydd heb wrthdaro buddiannau weithredu drosoch. { CAP($who) } sydd wedi dyfarnu hyn{ $cited }.
item-conflict-intro = Gall pawb yn y corff ddarllen yr hyn rydych yn ei ddatgan yma. Cewch wybod a gewch bleidleisio ar yr eitem hon.
item-conflict-intro-own = Gall pawb yn y corff ddarllen yr hyn rydych yn ei ddatgan yma. Chi sy’n penderfynu a fyddwch yn pleidleisio ar yr eitem hon.
item-which = Pa eitem ar yr agenda?
item-none = Nid oes eitem ar agenda lle gallwch ddatgan buddiant nawr. Gallwch ei ddatgan ar benderfyniad, o’i gerdyn, neu ei roi yn y gofrestr: teipiwch /quorate declare.
item-option = { $title } ({ $date })
meeting-heading = { $body }, { $date }
item-ratification = I’w gadarnhau: { $decision }

## Interests

home-no-body = Nid ydych yn perthyn i unrhyw gorff yma eto. Os yw hynny’n anghywir, rhowch wybod i’r ysgrifenyddiaeth.
title-interests = Buddiannau a ddatganwyd
interest-intro = Gall y pwyllgor ddarllen yr hyn a ddatganwch yma. Cewch eich atgoffa os bydd cynnig diweddarach yn enwi’r sefydliad.
interest-change-intro = Bydd y gofrestr yn dangos yr hyn a nodwch nawr. Bydd yr hyn a ddatganwyd o’r blaen yn aros ar gofnod.
interest-end-intro = Bydd y buddiant hwn yn cael ei dynnu o’r gofrestr, ac yn aros ar gofnod:
interest-body = Ym mha gorff?
interest-kind = Pa fath o fuddiant yw hwn?
interest-kind-nothing = Dim i’w ddatgan
    .gloss = Bydd hyn yn cael ei gofnodi hefyd. Gadewch y gweddill yn wag
interest-nature = Beth yw’r buddiant?
    .hint = Mewn brawddeg neu ddwy: eich swydd, eich cyfran, neu bwy sy’n agos atoch. Gadewch yn wag os nad oes gennych ddim i’w ddatgan.
interest-organisation = Pa sefydliad, os oes un?
    .hint = Yr enw y byddai papurau a phenderfyniadau’n ei ddefnyddio.
interest-starts_on = Ers pryd?
    .hint = Gadewch yn wag os nad ydych yn gwybod.
interest-ends_on = Tan pryd?
    .hint = Gadewch yn wag os yw’n parhau.
interest-last-day = Beth oedd ei ddiwrnod olaf?
interest-since = Ers { $date }.
interest-until = Hyd { MEDDAL($date) }.
interest-declared = Datganwyd: { $date }.
interest-declared-late = Datganwyd: { $date }, { $days ->
    [one] { $days } diwrnod
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
 } ar ôl iddo ddechrau{ $cited }.
interest-changed-late = Diwygiwyd: { $date }, { $days ->
    [one] { $days } diwrnod
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
 } ar ôl y newid{ $cited }.
interest-changed_on = Pryd newidiodd?
    .hint = Gadewch yn wag os nad ydych yn gwybod.
interest-within = Datganwch fuddiant o fewn { $days ->
    [one] { $days } diwrnod
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
 } ar ôl iddo ddechrau neu newid.
interest-change-which = Newid y datganiad: { $which }
interest-end-which = Mae hwn wedi dod i ben: { $which }
button-nothing = Does gen i ddim i’w gofrestru
button-interests-of = Buddiannau a ddatganwyd: { $body }
button-interest-change = Newid y datganiad hwn
button-interest-end = Mae’r buddiant wedi dod i ben
button-confirm = Cadarnhau am y flwyddyn
interests-open = Gall yr aelodau, eraill sy’n mynychu a’r ysgrifenyddiaeth ddarllen yr hyn a ddatgenir yma{ $cited }.
interests-yours = Eich rhai chi
interests-everybody = Pawb
interests-nothing = Dim i’w ddatgan. Cofnodwyd: { $date }.
interests-none-yet = Dim wedi’i ddatgan eto.
interests-none-standing = Dim buddiant yn y gofrestr eto.
interests-confirmed = Cadarnhawyd ddiwethaf: { $date }.
interests-stops = Ni fydd yn parhau’n aelod.
interests-inherited = Yn dilyn y sedd: { $entry }
interests-alternate = { $person } ({ $alternate } yn sedd { $seats })
confirm-silent-membership = Heb ddweud eto a fyddant yn parhau, er y cais i ateb erbyn { $date }{ $cited }: { $people }.
confirm-silent-declarations = Heb wirio eu datganiadau eto, er y cais i wneud hynny erbyn { $date }{ $cited }: { $people }.

## Yearly

button-interests = Buddiannau a ddatganwyd
button-use-interest = Datgan hyn ar y penderfyniad
button-confirm-again = Newid fy ateb
button-go-on = Byddaf yn parhau’n aelod
suggested-own = Mae { $decision } yn enwi’r sefydliad hwn: { $organisation }. Rydych wedi datgan buddiant yno ({ $kind }).
suggested-with-the-seat = Mae { $decision } yn enwi’r sefydliad hwn: { $organisation }. Mae’r aelod rydych yn gweithredu drosto ({ $seat }) wedi datgan buddiant yno ({ $kind }), ac mae’n berthnasol i chi hefyd.
suggested-yours = A yw’n berthnasol i’r penderfyniad hwn? Os ydyw, datganwch hynny cyn { $moment }; cewch wybod a gewch bleidleisio. Os nad yw, nid oes angen i chi wneud dim.
suggested-declared = Rydych wedi datgan buddiant ar y penderfyniad hwn.
confirm-membership = Fyddwch chi’n parhau’n aelod?
confirm-yes = Byddaf yn parhau’n aelod
    .gloss = Am flwyddyn arall
confirm-no = Ni fyddaf yn parhau
    .gloss = Bydd y rhai sy’n rhedeg y corff yn gwybod. Chi sydd â’r sedd nes ei llenwi
confirm-declarations = A yw hyn yn gywir ac yn gyflawn?
confirm-right = Mae’n gywir ac yn gyflawn
    .gloss = Os nad oes dim ar y rhestr, does gennych ddim i’w ddatgan
confirm-changed = Mae rhywbeth wedi newid
    .gloss = Ni fydd dim yn cael ei gadarnhau eto, a chewch weld ble i’w newid
confirm-yours = Yr hyn rydych wedi’i ddatgan
confirm-wanted-membership = Bob blwyddyn mae aelodau’n dweud a fyddant yn parhau{ $cited }. Atebwch erbyn { $date }.
confirm-wanted-declarations = Unwaith y flwyddyn mae aelodau’n gwirio eu datganiadau{ $cited }. Atebwch erbyn { $date }.
confirm-asked-membership = { $body }: fyddwch chi’n parhau’n aelod am flwyddyn arall{ $cited }? Atebwch erbyn { $date }.
confirm-asked-declarations = { $body }: a yw’r hyn rydych wedi’i ddatgan yn dal yn gywir ac yn gyflawn{ $cited }? Atebwch erbyn { $date }.
confirm-how-membership = Byddwch yn cadw eich sedd os na fyddwch yn ateb, ond bydd y rhai sy’n rhedeg y corff yn gweld hynny.
confirm-how-declarations = Os nad oes gennych ddim i’w ddatgan, bydd hynny’n cael ei gofnodi hefyd.
confirm-missing-membership = { $body }: nid yw’r aelodau hyn wedi dweud a fyddant yn parhau, er y cais i ateb erbyn { $date }{ $cited }: { $people }.
confirm-missing-declarations = { $body }: nid yw’r aelodau hyn wedi gwirio eu datganiadau, er y cais i wneud hynny erbyn { $date }{ $cited }: { $people }.
confirm-missing-next = Maent yn dal yn aelodau. Efallai yr hoffech ofyn iddynt.
confirm-stops = Ni fydd { $who } yn parhau’n aelod o’r corff hwn: { $body }. Bydd yn cadw’r sedd nes i rywun arall ei chymryd.
