### Results, rulings, signatures and ratification.

veto-intro = Rydych yn rhoi feto ar hyn: { $decision }. Daw’r penderfyniad i ben, ac ni ellir dadwneud hynny.
problem-not-alone = ni all sefyll lle mae un person yn penderfynu ar ei ben ei hun
problem-other-class = nid yw’n ddosbarth arall o benderfyniadau
problem-longest-notice = mae’n llai na’r rhybudd sydd ei angen
reminder-for = Pleidleisiwch ar { $decision } erbyn { $moment }, yn lle { $seat }.
reminder-answer-for = Dywedwch erbyn { $moment } a ydych yn cytuno, yn lle { $seat }. Ynghylch: { $decision }.

## Casting

result-confirmed-done = Cofnodwyd: roedd y bleidlais yn unol â’r rheolau.

## Ratifying

ratification-recorded-done = { $ratified ->
    [yes] Cofnodwyd: cadarnhawyd.
   *[other] Cofnodwyd: heb ei gadarnhau.
 } Mae’r sianel wedi cael gwybod.
ratification-waits-done = Cofnodwyd. Mae’n dibynnu ar ddyfarniad ar wrthdaro buddiannau, ac mae cais am hwnnw wedi’i anfon. Nid oes angen i chi ei gofnodi eto oni bai eich bod yn cael cais.

## Signing

signature-declined-done = Cofnodwyd: heb ei lofnodi. Mae’r sianel wedi cael gwybod, gyda’ch rheswm.

## Plain

result-budgets = Cyllideb
card-carries-label = Beth sydd ei angen i’w dderbyn:
result-why = Pam
result-votes = Sut pleidleisiodd pawb
result-declared = Buddiannau a ddatganwyd
result-money = Dywedwyd ei fod yn gwario arian
result-uncounted = Heb eu cyfrif
result-silent = Heb ateb
result-not-there = Ddim yn y cyfarfod
result-next = Beth sy’n digwydd nesaf
explained-clauses = Y cymalau, yn eu geiriau eu hunain
explained-readings = Sut y darllenwyd geiriau aneglur y cylch gorchwyl

## Register

button-budgets = Cyllidebau
card-corrected = Wedi’i dynnu’n ôl a’i gywiro. Cyfeirnod newydd: { $ref }.
status-before = Cofnodwyd cyn Quorate
register-before-line = “{ $title }”: { $result }. { $day }
register-before-plain = “{ $title }”. { $day }
register-before-more = { $count ->
    [one] Mae un arall yn y gofrestr fel ffeil.
   *[other] Mae { $count } arall yn y gofrestr fel ffeil.
 }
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

## Result

needed-said = Beth mae aelodau wedi’i ddweud
as-recorded = Yn ôl y cofnod: { $said }
result-check = Geiriau gwirio: { $check }. Ysgrifennwch nhw, ac ni all neb newid y cofnod hwn heb i chi sylwi.
result-alone = Penderfynwyd ar frys
shown-never = Ni fydd dewis neb yn cael ei ddangos, bryd hynny nac wedyn.
result-heading = { $result }: { $title }, { $amount }
result-not-yet = Nid oes canlyniad ar gyfer { $decision }: mae’n dal ar agor, neu wedi’i dynnu’n ôl.
not-met = Heb ei fodloni: { $said }
result-office-out = Roedd rhaid i’r aelod hwn gymryd rhan, neu anfon { $alternate }: { $seats }. Nid oedd hynny’n bosibl, oherwydd gwrthdaro buddiannau{ $cited }.
result-line = { $seat }: { $choice }
result-line-alternate = { $seat }: { $choice } ({ $alternate })
result-line-proxy = { $seat }: { $choice } (drwy brocsi)
result-line-since = (Daeth i’r sedd ar ôl i’r bleidlais agor.)
result-line-reason = { $said }: “{ $reason }”
result-line-by = { $who } ({ $seat }): { $choice }
result-line-alternate-by = { $who } ({ $seat }, { $alternate }): { $choice }
result-line-proxy-by = { $who } ({ $seat }, drwy brocsi): { $choice }
result-recused = { $seat }: gwrthdaro buddiannau, yn ôl y dyfarniad
result-vacant = { $seat }: gwag
result-doubled = { $seat }: mae’r aelod yn cyfrif mewn sedd arall
result-uncounted-line = { $seat }: { $why }
uncounted-recused = gwrthdaro buddiannau, yn ôl y dyfarniad
uncounted-not-entitled = dim hawl i bleidleisio yma
uncounted-no-seat = nid oedd neb yn y sedd
uncounted-lapsed = roedd yr aelod wedi colli gormod i bleidleisio
uncounted-not-notified = nid oedd rhybudd wedi’i roi ({ $alternate })
uncounted-not-sent = mae’r aelod yn dweud na chafodd y person hwn ei anfon ({ $alternate })
uncounted-alternate-acting = mae rhywun arall yn pleidleisio yn y sedd hon ({ $alternate })
uncounted-proxy-over-limit = roedd gan yr aelod a’i daliodd gynifer o brocsïau ag a ganiateir eisoes
uncounted-organisation-split = mae pleidleisiau’r sefydliad yn anghytuno
uncounted-not-the-lead = aelod arall sy’n bwrw pleidlais y sefydliad
uncounted-without-reason = dim ond gyda rheswm y mae pleidlais yn erbyn yn cyfrif, ac ni roddwyd un
uncounted-attending = cymerodd yr aelod ran, felly nid oedd angen procsi
uncounted-too-late = daeth ar ôl i’r bleidlais gau
uncounted-other = nid yw’r cylch gorchwyl yn ei chyfrif
reading-words = { $said }{ $cited }

## Tallies

tally-consensus = { $agree ->
    [one] Cytunodd un aelod
   *[other] Cytunodd { $agree } aelod
 }, { $concerns ->
    [0] ac ni wnaeth neb anghytuno
    [one] ac anghytunodd un aelod
   *[other] ac anghytunodd { $concerns } aelod
 }.
tally-agreed-there = Consensws: { $there ->
    [one] cymerodd un aelod ran, heb wrthwynebu.
   *[other] cymerodd { $there } aelod ran, ac ni wrthwynebodd neb.
 }
tally-agreed-denied = { $said } Dyna sydd yn y cofnod. Ers hynny, mae’r rhain wedi dweud nad yw’n gywir: { $seats }.
tally-agreed = { $agree ->
    [one] Cytunodd un aelod.
   *[other] Cytunodd { $agree } aelod.
 }
card-votes = O blaid { $for }, yn erbyn { $against }, ymatal { $abstain }.
card-votes-needed = { $tally } Roedd angen { $needed } o { $base }.
ratified-vote = Roedd { $there } o’r { $members } aelod yn bresennol; { $against ->
    [0] ni phleidleisiodd neb yn erbyn
   *[other] pleidleisiodd { $against } yn erbyn
 }{ $abstained ->
    [0] { "" }
   *[other] , ac ymataliodd { $abstained }
 }.
refused-vote = Roedd { $there } o’r { $members } aelod yn bresennol.
ratified-proxies = Cyfrifwyd drwy brocsi: { $for } o blaid, { $against } yn erbyn, { $abstain } yn ymatal.

## Ties

casting-decline-title = Gwrthod rhoi’r bleidlais fwrw?
casting-decline-sure = Ni chaiff { $decision } ei dderbyn. Ni allwch newid hyn wedyn.
casting-totals = Gyda’r bleidlais fwrw, roedd { $for } o blaid a { $against } yn erbyn.
casting-title = Rhoi’r bleidlais fwrw?
casting-sure = Eich pleidlais fwrw ar { $decision }: { $choice }. Ni allwch ei newid.
before-tie-break = Ar sail y pleidleisiau cyffredin yn unig: { $said }

## Wording

casting-lapses-meeting = Daw’r bleidlais fwrw i ben pan fydd y cyfarfod yn cau.
casting-lapses-on = Daw’r bleidlais fwrw i ben ar ddiwedd { $date }.
next-approval = Ni ellir ei roi ar waith eto. Rhaid i sefydliadau’r aelodau hyn gytuno o hyd: { $seats }{ $cited }.
next-authority = Mae’n mynd ar agenda’r cyfarfod nesaf. Tan hynny, mae’r aelodau hyn yn gofyn i’w sefydliadau am awdurdod: { $seats }{ $cited }.
quorum-reached = Mae cworwm.
quorum-not-yet = Nid oes cworwm eto.
quorum-short = Nid oes cworwm eto. Angen: { $missing }.
quorum-short-heads = { $heads ->
    [one] un aelod arall
   *[other] { $heads } aelod arall
 }
quorum-short-heads-there = { $heads ->
    [one] un aelod arall yma
   *[other] { $heads } aelod arall yma
 }
quorum-short-among = { $heads }, gan gynnwys { $offices }
quorum-short-office = { $offices } (neu { MEDDAL($alternate) })
quorum-short-office-sent = { $alternate } yn lle { $offices }
quorum-short-office-out = Ni ellir penderfynu hyn eto. Rhaid cael pleidlais gan yr aelod hwn, sydd heb bleidlais oherwydd gwrthdaro buddiannau: { $offices }. Gall dyfarniad newydd adael i rywun arall bleidleisio yn lle’r aelod ({ $alternate }).
card-withdrawn = Tynnwyd yn ôl cyn ei benderfynu. Nid oes yr un bleidlais yn cyfrif.
card-kind = Penderfyniad ({ $class }), { $channel }
card-kind-none = Penderfyniad ({ $class }), { $channel }. Nid yw’n gwario arian, yn ôl { $who }
card-kind-money = Penderfyniad ({ $class }), { $channel }: { $amount }
vote-may-change = Gallwch newid eich pleidlais cyn hynny.
shown-after-the-close = Ni fydd dewis neb yn cael ei ddangos cyn hynny.
card-closed = Caeodd y bleidlais { MEDDAL($moment) }.
card-closed-early = Caeodd y bleidlais yn gynnar, { MEDDAL($moment) }: { $why ->
    [all-answered] roedd pawb sydd â phleidlais wedi ateb
   *[outcome-certain] ni allai dim newid y canlyniad mwyach
 }{ $cited }.
next-signature = Rhaid i lofnodwr awdurdodedig ei lofnodi. Tan hynny nid yw’n dod i rym, ac ni chaniateir gwario arian.
next-signature-of = Yn aros am lofnod: { $who }. Tan hynny nid yw’n dod i rym, ac ni chaniateir gwario arian.
next-earlier-stands = Nid yw hyn yn newid y penderfyniad cynharach, { $ref }.
next-signature-declined = Mae { $who } wedi gwrthod llofnodi. Heb lofnod nid yw’n dod i rym, ac ni chaniateir gwario arian.
next-ratification = Rhaid i’r cyfarfod nesaf ei gadarnhau, neu bydd y penderfyniad yn dod i ben.
next-ratification-when = Rhaid i’r cyfarfod { MEDDAL($date) } ei gadarnhau, neu bydd y penderfyniad yn dod i ben.
next-ratification-asked = Mae’r cyfarfod { MEDDAL($date) } i benderfynu a yw’n ei gadarnhau. Os na, daw’r penderfyniad i ben.
next-ratification-ruling = Mae ateb y cyfarfod { MEDDAL($date) } yn dibynnu ar ddyfarniad ar wrthdaro buddiannau ({ $seats }). Yn dyfarnu: { $who }. Tan hynny nid yw wedi’i gadarnhau.
next-ratification-ruling-nobody = Mae ateb y cyfarfod { MEDDAL($date) } yn dibynnu ar ddyfarniad ar wrthdaro buddiannau ({ $seats }), ac nid oes neb ar ôl a all ddyfarnu. Bydd y cyfarfod nesaf yn cael cais eto.
next-provisional = Tan hynny mae mewn grym dros dro.
next-casting-vote = Yn aros am y bleidlais fwrw: { $who }.
next-casting-vote-over = Ni ellir rhoi’r bleidlais fwrw mwyach, felly ni chaiff y cynnig ei dderbyn.
next-presence = Roedd aelod wedi rhoi procsi, ond nododd rhywun arall fod yr aelod yno. Mae’r aelod wedi cael cais i ateb: dim ond os nad oedd yno y mae’r procsi’n cyfrif. Nid oes dim i’w roi ar waith cyn cael ateb.
next-member = Gweithredodd rhywun dros aelod nad oedd wedi’i enwi. Mae’r aelod wedi cael cais i ddweud a anfonodd y person hwnnw. Nid oes dim i’w roi ar waith cyn cael ateb.
next-ruling = Mae’r canlyniad yn dibynnu ar ddyfarniad ar wrthdaro buddiannau. Yn dyfarnu: { $who }. Nid oes dim i’w roi ar waith tan hynny.
next-ruling-nobody = Nid oes neb ar ôl a all ddyfarnu ar y gwrthdaro buddiannau, felly nid oes dim i’w roi ar waith. Gallwch agor y mater eto fel penderfyniad newydd.
next-nothing-carried = Nid oes angen dim arall. Gallwch ei roi ar waith.
next-lost = Nid oes dim i’w roi ar waith. Gallwch agor y mater eto fel penderfyniad newydd.
next-inquorate = Nid oes dim i’w roi ar waith. Gall fynd i’r cyfarfod nesaf, neu gallwch ei agor eto.
next-tied = Nid oes dim i’w roi ar waith. Gallwch agor y mater eto fel penderfyniad newydd.
next-no-consensus = Gallwch gynnal pleidlais ar y mater nawr.
next-referred = Bydd ar agenda’r cyfarfod nesaf.
next-disputed = Mae’n dilyn gweithdrefn anghydfod y cytundeb nawr.
next-deferred = Bydd ar agenda’r cyfarfod nesaf, ar ôl cael yr awdurdod sydd ar goll.
next-not-ratified = Nid oes dim mwy i’w roi ar waith. Mae’r hyn sydd wedi’i wneud yn aros ar gofnod.
next-undetermined = Nid oes dim i’w roi ar waith nes cael yr wybodaeth sydd ar goll.
meeting-deadline = pan fydd y bleidlais yn cau yn y cyfarfod

## After votes

button-call = Galw cyfarfod
to-meeting-done = Mae ar agenda’r cyfarfod { MEDDAL($date) }.
to-meeting-done-before = Mae eisoes ar agenda’r cyfarfod { MEDDAL($date) }.
to-meeting-waits = Mae agenda’r cyfarfod { MEDDAL($date) } bron yn barod. Gofynnwyd i’r rhai sy’n ei phennu a ddylai hyn fod arni.
to-meeting-waits-before = Gofynnwyd eisoes i’r rhai sy’n pennu agenda’r cyfarfod { MEDDAL($date) } a ddylai hyn fod arni.
to-meeting-none = Nid oes cyfarfod ar y gweill a all drafod hyn. Galwch gyfarfod, yna pwyswch y botwm eto.
to-meeting-none-yet = Nid oes cyfarfod ar y gweill a all drafod hyn. Pan fydd un wedi’i alw, pwyswch y botwm eto.

## Awaited rulings

run-ruling-awaited = Mae { $who } wedi datgan buddiant. Disgwylir dyfarniad.

## Messages

alternate-noted = Mae { $by } wedi nodi bod { $who } wedi dod drosoch i’r cyfarfod ({ $moment }).
alternate-confirmed = Mae { $by } ({ $seat }) wedi cadarnhau anfon { $who } i’r cyfarfod ({ $moment }).
return-asked = Mae { $back } ({ $seat }) yn ôl yn y cyfarfod, ac yn gofyn am y sedd yn ôl gan { $who }{ $cited }. Ydych chi’n cytuno?
return-noted = Mae { $by } wedi cael y cais. Tan y daw cytundeb, mae { $who } yn dal i weithredu drosoch.
proxy-ballot = Mae procsi { $who } gennych ar { $decision }. Sut dylid bwrw’r bleidlais?
proxy-receipt = Rydych wedi pleidleisio drwy brocsi ({ $seat }): { $choice }. { $decision }. Eich derbynneb: { $ballot }.
proxy-reminder = Mae procsi { $who } gennych ar { $decision }, ac nid ydych wedi dewis eto sut i’w fwrw.
invited-to-all = Mae { $who } yn eich gwahodd i gyfarfod cyfan { $body }: { $moment }.
meeting-moved = Dyddiad newydd: { $moment }, yn lle { $was }. Mae { $who } wedi symud y cyfarfod. Y rheswm:
invitation-ended = Mae { $who } wedi tynnu’n ôl eich gwahoddiad i gyfarfod { $body }, { $moment }, ar gyfer yr eitem: { $item }
declare-asked = A oes gennych wrthdaro buddiannau ag unrhyw beth ar agenda cyfarfod { $body }, { $moment }{ $cited }?
absent-asked = Ni fyddwch yng nghyfarfod { $body }, { $moment }.
chair-absent = Nid oes neb wedi’i enwi eto i gadeirio cyfarfod { $body }, { $moment }{ $cited }. Ymddiheuriadau: { $seat }.
stand-in-named = Chi sy’n cadeirio cyfarfod { $body }, { $moment }. Ni all y cadeirydd arferol ({ $chair }) fod yno, ac mae wedi’ch enwi{ $cited }.
view-given = Ni fydd { $who } ({ $seat }) yng nghyfarfod { $body }, { $moment }, ac mae am i hyn gael ei ddweud ynghylch: { $item }
minutes-released = Mae cofnodion cymeradwy { $body }, { $date }, wedi’u rhyddhau i’r aelodau.
body-live = Mae { $body } nawr yn penderfynu yn y sianel hon. Teipiwch /quorate members i weld pwy sydd ynddo, a /quorate help i weld beth allwch ei wneud.
terms-coming = Mae gan { $body } gylch gorchwyl newydd, mewn grym o { MEDDAL($day) }. Bydd penderfyniadau sy’n agor cyn hynny’n cadw’r hen un. Cytunwyd: { $agreed }
terms-in-force = Mae cylch gorchwyl newydd { $body } mewn grym o hyn ymlaen. Bydd penderfyniadau sydd ar agor yn cadw’r hen un. Cytunwyd: { $agreed }
channel-back = Gallaf bostio yn sianel { $body } eto. Bydd y penderfyniadau agored i’w gweld yno.
person-alert = Nid oes modd cyrraedd { $who } mwyach, sydd â lle yn y corff hwn: { $body }. Mae’r cyfrif wedi’i gau, neu nid yw’n derbyn negeseuon.
message-alert = Ynghylch { $body }: nid yw neges wedi cyrraedd { $who }. Mae’r hyn a gofnodwyd yn dal mewn grym.
    .mend = Rhowch wybod mewn ffordd arall, os yw’n bwysig. Teipiwch /quorate decisions i weld sut mae pethau. Os gofynnwch i’r un sy’n gofalu am Quorate, rhowch y rhif hwn: { $number }.
body-moved = Mae { $by } wedi symud { $body } i’r sianel hon. O hyn ymlaen bydd ei benderfyniadau a’i ganlyniadau i’w gweld yma.
card-direct = Nid ydych wedi pleidleisio eto ar { $decision }. Mae’n dod atoch yn uniongyrchol am nad oes modd cyrraedd sianel { $body }.
record-restored = Mae { $body } wedi’i atal: mae copi wrth gefn wedi cymryd lle ei gofnod. Mae’r hyn a wnaed ar ôl { $when } ar goll.
vote-opened = Pleidleisiwch ar { $decision } erbyn { $moment }. Mae { $who } wedi symud ymlaen i’r bleidlais.
vote-asked = Pleidleisiwch ar { $decision } erbyn { $moment }: nid oedd pob aelod yn cytuno.
casting-given = { $result }: { $decision }. Mae { $who } wedi rhoi’r bleidlais fwrw: { $choice }.
urgent-decided = Mae { $who } wedi penderfynu ar frys: { $decision }
duty-said = Mae { $who } yn dweud bod hyn wedi’i wneud. { $duty } (erbyn { $day }). Corff: { $body }.
copies-refused = Nid oedd modd anfon cofnodion { $body }, { $date }, drwy e-bost at y canlynol:
stand-down-asked = A ddylid canslo cyfarfod { $body }, { $moment }? Mae angen eich cytundeb{ $cited }.
item-left-out = Nid yw “{ $item }” ar agenda cyfarfod { $body }, { $moment }. Gallwch ddod â’r eitem i gyfarfod diweddarach.
agenda-asked = Edrychwch ar agenda cyfarfod { $body }, { $moment }. Mae angen eich cytundeb{ $cited }.
minutes-draft = Drafft yw’r cofnodion hyn nes i’r cyfarfod nesaf eu cymeradwyo.
minutes-approved = Mae’r cofnodion hyn wedi’u cymeradwyo.
minutes-ready = Mae cofnodion { $body }, { $date }, wedi’u drafftio o’r hyn a nodwyd.
committed-request = Cofnodwch faint a ymrwymwyd eisoes. Ni chadarnhawyd y gwariant hwn:
action-given = Mae gennych gam gweithredu o gyfarfod { $body }, { $date }:
alternate-ended = Nid ydych yn pleidleisio ar { $decision } yn lle { $seat } mwyach.
proxy-void = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }.
reminder = Pleidleisiwch ar { $decision } erbyn { $moment }.
signatory-missing = Mae { $decision } wedi’i dderbyn, ac mae angen llofnod llofnodwr awdurdodedig{ $cited }.
files-barred = Nid yw Slack yn gadael i mi anfon ffeiliau. Bydd pwy bynnag sy’n gofyn am un yn cael cyfeiriad preifat neu’r testun yn lle hynny.
meeting-over = Mae cyfarfod { $body } ar ben ({ $date }). Yn gryno:
seat-follows = { $who } sydd bellach yn arwain { $of }, ac felly’n cymryd y lle hwn o { MEDDAL($day) } ymlaen ({ $body }): { $place }.
handover-asked = Mae { $by } yn gofyn i chi gytuno i newid yn y corff hwn: { $body }
terms-offer = Mae’r cylch gorchwyl sy’n dod gyda Quorate ar gyfer “{ $terms }” wedi newid ers i { $body } ei fabwysiadu. Gyda’r un newydd byddai hyn yn wahanol:

## Abstaining

abstain-intro = Bydd yr aelod a ddewiswch yn cael siarad am “{ $title }”, ond nid pleidleisio. Mae hyn yn cyfrif fel dyfarniad{ $cited }.
abstain-seat = Pwy ddylai ymatal?
abstain-reason = Pam?
    .hint = Bydd yr aelod yn ei ddarllen, a bydd yn aros ar gofnod.
abstain-why = Y rheswm: { $reason }
abstain-asked = Mae { $who } yn gofyn i chi ymatal ar “{ $title }”: cewch siarad, ond nid pleidleisio{ $cited }.
abstain-noted = Mae eich cais wedi’i anfon. Pwy ddylai ymatal: { $member }. Mater: “{ $title }”{ $cited }.
abstain-over = Cewch bleidleisio ar “{ $title }” wedi’r cyfan.
abstain-over-noted = Mae { $member } yn cael pleidleisio ar “{ $title }” wedi’r cyfan.
button-abstain-no-more = Caniatáu pleidleisio

## Committed

committed-why = Mae angen y swm ar y cofnod ariannol.
committed-why-amount = Mae’r { $amount } cyfan yn cyfrif fel gwariant nes i chi ateb. Dim ond y gweddill sy’n dychwelyd i’r gyllideb.
committed-not-needed = Nid oes angen i chi gofnodi swm ar gyfer y penderfyniad hwn mwyach:
committed-amount = Faint a ymrwymwyd eisoes, mewn punnoedd?
    .hint = Rhowch 0 os nad ymrwymwyd dim. Cofiwch gynnwys unrhyw swm a ymrwymwyd o dan fersiwn gynharach o’r cynnig hwn.
button-record-committed = Cofnodi’r swm
button-change-committed = Newid y swm

## Earlier rulings

button-may-vote = Caiff bleidleisio
button-may-speak = Caiff siarad, nid pleidleisio
button-must-take-no-part = Ni chaiff gymryd rhan
button-let-alternate-vote = Caiff { $alternate } bleidleisio yn lle’r aelod
earlier-ruling-own = Dyfarnodd { $who } ar eich buddiant ({ $date }). Mae’r dyfarniad hwnnw’n dal yn berthnasol.
    .heading = Ni chewch bleidleisio ar hyn
earlier-ruling-member = Mae gan { $member } fuddiant ac ni chaiff bleidleisio. { CAP($who) } a ddyfarnodd hyn ({ $date }).
    .heading = Mae dyfarniad cynharach yn dal yn berthnasol
earlier-ruling-successor = Dyfarnwyd na châi { $member } bleidleisio ar hyn ({ $date }). { CAP($successor) } sydd yn y rôl honno nawr, a chaiff bleidleisio.
    .heading = Caiff olynydd bleidleisio
earlier-ruling-alternate = Caiff { $alternate } sydd heb y buddiant bleidleisio yn lle’r aelod.
button-change-ruling = Newid y dyfarniad
change-ruling-intro = Y dyfarniad presennol ({ $member }): { $ruling }.
change-ruling-which = Dyfarniad newydd
change-ruling-reason = Pam mae wedi newid?
    .hint = Bydd hyn yn mynd i’r gofrestr buddiannau.
change-ruling-none = Ni chewch newid y dyfarniad hwn nawr. Dim ond y sawl sy’n dyfarnu ar bleidlais neu eitem agenda agored a gaiff wneud hynny.
ruling-take-part = cymryd rhan a phleidleisio
ruling-speak = siarad, ond nid pleidleisio
ruling-withdraw = peidio â chymryd rhan
ruling-send-alternate = peidio â chymryd rhan; caiff { $alternate } heb wrthdaro buddiannau bleidleisio yn lle’r aelod

## Ended

alternate-ended-ended = Nid ydych yn gweithredu ({ $alternate }, { $seat }) ar { $decision } mwyach: daeth hynny i ben.
proxy-void-ended = Nid yw’r procsi ({ $seat }) ar { $decision } yn cyfrif mwyach: daeth i ben.
void-objected = Nid yw eich pleidlais { $ballot } ar { $decision } yn cyfrif bellach, am eich bod wedi’i gwrthwynebu.
void-recused = Nid yw eich pleidlais { $ballot } ar { $decision } yn cyfrif mwyach, oherwydd gwrthdaro buddiannau.
void-attends = Nid yw eich pleidlais { $ballot } ar { $decision } yn cyfrif mwyach: mae’r aelod yn dweud eich bod yno i wrando, nid i bleidleisio.
void-otherwise = Nid yw eich pleidlais { $ballot } ar { $decision } yn cyfrif mwyach.
void-kept = Mae’n aros ar gofnod. Bydd y cworwm a’r mwyafrif yn cael eu cyfrif eto hebddi.
alternate-unasked = Nid oes angen i chi bleidleisio ar { $decision } yn lle { $seat } mwyach.
alternate-ended-replaced = Nid ydych yn pleidleisio ar { $decision } yn lle { $seat } mwyach: mae rhywun arall wedi cael cais.
alternate-ended-not-sent = Nid ydych yn pleidleisio ar { $decision } yn lle { $seat } mwyach: mae’r aelod yn dweud na chawsoch eich anfon. Nid yw pleidlais a fwriwyd gennych yno yn cyfrif.
alternate-ended-named-came = Nid ydych yn pleidleisio ar { $decision } yn lle { $seat } mwyach: mae’r person a enwodd yr aelod yma. Nid yw pleidlais a fwriwyd gennych yno yn cyfrif.
alternate-ended-member-left = Nid ydych yn pleidleisio ar { $decision } yn lle { $seat } mwyach: mae’r aelod a’ch anfonodd wedi gadael. Mae pleidlais a fwriwyd gennych yn dal i gyfrif.
alternate-ended-recused = Nid ydych yn pleidleisio ar { $decision } yn lle { $seat } mwyach, oherwydd gwrthdaro buddiannau.
alternate-out = Ni all { $who } bleidleisio yn eich lle ar { $decision } mwyach, oherwydd gwrthdaro buddiannau. Nid oes neb yn pleidleisio dros eich sedd nawr.
alternate-out-now = Gallwch bleidleisio eich hun cyn { $moment }, neu ofyn i rywun arall.
alternate-out-meeting = Gall cadeirydd y cyfarfod nodi eich bod chi, neu rywun arall, yno dros eich sedd.
proxy-yours = Eich procsi
proxy-of = Procsi { $seat }
proxy-void-voted = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }, gan fod pleidlais wedi’i bwrw dros y sedd honno.
proxy-void-recused = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }, oherwydd gwrthdaro buddiannau.
proxy-void-holder-recused = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }. Ni chaiff yr aelod a oedd i’w ddal bleidleisio yma, oherwydd gwrthdaro buddiannau.
proxy-void-holder-left = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }. Mae’r aelod a oedd i’w ddal wedi gadael.
proxy-void-voted-elsewhere = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }. Mae’r aelod wedi pleidleisio mewn sedd arall, ac nid oes neb yn pleidleisio ddwywaith.
proxy-void-again = Gallwch bleidleisio eich hun cyn { $moment }, neu roi procsi i aelod arall.
proxy-void-revoked = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }, gan ei fod wedi’i gymryd yn ôl.
proxy-void-replaced = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }, gan fod un arall wedi’i roi.
proxy-void-alternate-acts = { $proxy }: nid yw’n cyfrif mwyach ar { $decision }, gan fod rhywun arall yn pleidleisio dros y sedd honno ({ $alternate }).

## Explanation

title-needed = Beth sydd ei angen?
title-explanation = Esboniad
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
explained-since = Ers hynny
whole-text = Yr hyn sydd i’w benderfynu
ratified-seats = Yn y cyfarfod hwnnw: { $seats }.

## Matter questions

same-matter-replaces = Ie, ac mae’n disodli { $ref }
    .gloss = Os caiff hwn ei dderbyn, daw’r penderfyniad cynharach i ben.
    .money = Os caiff hwn ei dderbyn, ni fydd y { $amount } cynharach yn cyfrif.
same-matter-adds = Ie, ac mae { $ref } yn dal i sefyll
    .gloss = Mae’r ddau benderfyniad yn gymwys.
    .money = Mae’r { $amount } cynharach yn cyfrif hefyd, fel gyda thaliad misol.
same-matter-ask-open = Ai’r un mater yw’r rhain? Os felly, mae’r buddiannau a’r dyfarniadau cynharach yn gymwys i’r ddau.
same-matter-ask-denied = Mae { $who } yn dweud mai materion gwahanol yw’r rhain. Os mai’r un mater ydynt, mae’r buddiannau a’r dyfarniadau cynharach yn gymwys i’r ddau.
same-matter-ask-held = Ai’r un mater yw’r rhain? Mae { $who } am gymryd cam gweithredu’r cadeirydd, ond mae ganddynt wrthdaro yn y mater cynharach. Mae’r cam yn aros am eich ateb.
same-matter-label-earlier = Cynharach:
same-matter-label-new = Newydd:
button-same-matter = Yr un mater
button-different-matter = Materion gwahanol
same-matter-joined = Mae’r dyfarniadau cynharach yn gymwys o hyn ymlaen. Mae pleidlais sydd wedi cau yn cadw ei chanlyniad.
same-matter-taken = Mae cam gweithredu’r cadeirydd wedi’i gymryd, ac mae’r aelodau wedi cael gwybod.
same-matter-refused = Ni chymerwyd cam gweithredu’r cadeirydd.
same-matter-held = Mae cam gweithredu’r cadeirydd nawr yn aros am ateb ynghylch mater arall.
same-matter-failed = Ni chymerwyd cam gweithredu’r cadeirydd, am nad yw mewn trefn mwyach. Rhaid ei gyflwyno eto.
joined = Rydych yn aelod o gorff sydd nawr yn penderfynu yma yn Slack: { $body }. Eich sedd: { $place }.

## Presence denied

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

## Questions

offer-proxy-what-free = Os derbyniwch, chi sy’n dewis sut i’w bwrw. Ni fydd neb arall yn gweld hynny nes i’r bleidlais gau. Bydd yn cyfrif bryd hynny, oni bai bod yr aelod yn pleidleisio. Nid yw’n cyfrif tuag at y cworwm.
discussion-asked = Darllenwch { $decision }.
discussion-over = { $decision }: mae’r drafodaeth ar ben, ac mae’r bleidlais wedi dechrau.
vote-here = Pleidleisiwch ar { $decision }. Rydych yn y cyfarfod ar ran { $seat }.
button-alternate-accept = Derbyn
button-alternate-decline = Gwrthod
button-proxy-accept = Derbyn
button-proxy-decline = Gwrthod
reminder-answered = { $decision }: rydych wedi ateb. Gallwch newid eich ateb cyn { $moment }, gyda’r botymau ar y cerdyn neu o dan eich derbynneb.
reminder-corrected = { $decision }: mae hyn wedi’i gywiro. Mae’r cwestiwn am { $ref } isod.
reminder-shared = { $decision }: mae eich sefydliad wedi pleidleisio. Nid oes angen i chi wneud dim mwy.
reminder-closed = { $decision }: mae hyn ar ben. Nid oes dim mwy i chi ei wneud yma.
ruling-asked = Mae { $who } wedi datgan gwrthdaro buddiannau ar { $decision }. Penderfynwch a yw’r aelod yn cael pleidleisio.
ruling-was-asked = Mae { $who } wedi datgan gwrthdaro buddiannau ar { $decision }.
ruling-asked-as = Chi sy’n dyfarnu yma yn lle { Y($chair) }: { $role }.
ruling-kind = Math: { $kind }. Yng ngeiriau’r aelod:
ruling-please = Dyfarnwch cyn { $moment }. Tan hynny mae’r aelod yn cael pleidleisio. Os dyfarnwch fel arall, ni fydd pleidlais sydd wedi’i bwrw yn cyfrif mwyach.
ruling-too-late = Mae’r bleidlais wedi cau. Nid oedd y canlyniad yn dibynnu ar y dyfarniad hwn, felly nid oes angen i chi wneud dim.
ruling-after-close = Mae’r bleidlais wedi cau, ac mae’r canlyniad yn dibynnu ar eich dyfarniad: a yw’r aelod yn cyfrif, neu’n cael ei adael allan oherwydd y gwrthdaro buddiannau? Nid oes dim wedi’i benderfynu cyn i chi ddyfarnu.
ruling-for-ratification = Roedd y cyfarfod { MEDDAL($date) } i gadarnhau’r penderfyniad, ac mae ei ateb yn dibynnu ar eich dyfarniad: a yw’r aelod yn cyfrif, neu’n cael ei adael allan oherwydd y gwrthdaro buddiannau? Nid yw’r ateb yn cyfrif cyn i chi ddyfarnu.
ruling-done = Mae dyfarniad ar y gwrthdaro buddiannau hwn: { $ruling }.
ruling-few-left = Os oes rhy ychydig ar ôl i benderfynu’n deg, gallwch ei dynnu’n ôl a mynd ag ef i’r cyfarfod nesaf.
ruling-again = Gallwch newid eich dyfarniad cyn { $moment }.
kind-financial = ariannol
kind-professional = proffesiynol
kind-personal = personol
kind-indirect = anuniongyrchol
offer-alternate = Mae { $who } yn gofyn i chi bleidleisio yn lle’r aelod ar { $decision }, erbyn { $moment }.
offer-alternate-was = Gofynnodd { $who } i chi bleidleisio yn lle’r aelod ar { $decision }.
offer-alternate-what = Mae hyn ar gyfer y penderfyniad hwn yn unig. Un bleidlais sy’n cyfrif rhyngoch: ar ôl i un bleidleisio, ni all y llall.
offer-alternate-conflict = Ni chaiff yr aelod bleidleisio oherwydd gwrthdaro buddiannau. Derbyniwch dim ond os nad oes gennych yr un gwrthdaro; os nad ydych yn siŵr, gofynnwch i’r aelod beth ydyw.
offer-answered-accepted = Rydych wedi derbyn.
offer-answered-declined = Rydych wedi gwrthod.
offer-proxy = Mae { $who } yn gofyn i chi ddal procsi ar { $decision }. Bydd y bleidlais yn cau { MEDDAL($moment) }.
offer-proxy-was = Gofynnodd { $who } i chi ddal procsi ar { $decision }.
offer-proxy-what = Mae’r aelod eisoes wedi dewis sut i bleidleisio. Os derbyniwch, bydd y bleidlais yn cyfrif pan ddaw’r pleidleisio i ben, oni bai bod yr aelod yn pleidleisio ei hun. Byddwch yn ei gweld bryd hynny.
reminder-answer = Dywedwch erbyn { $moment } a ydych yn cytuno. Ynghylch: { $decision }.
reminder-everybody = Bydd y bleidlais yn cau { MEDDAL($moment) }. Os nad ydych wedi pleidleisio eto, pleidleisiwch yma. Ynghylch: { $decision }.
reminder-again = Nid ydych wedi ateb eto.
reminder-extended = Roedd rhy ychydig wedi pleidleisio i gael cworwm, felly mae rhagor o amser.
reminder-over = Mae’r bleidlais wedi cau.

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

## Rulings

button-take-part = Cymryd rhan a phleidleisio
button-speak = Siarad, ond nid pleidleisio
button-withdraw-member = Gadael, heb bleidleisio
button-send-alternate = Gadael, a chaiff { $alternate } bleidleisio
conflict-declared-done = Cofnodwyd. { $who } fydd yn dyfarnu, a byddwch yn cael gwybod y dyfarniad. Tan hynny gallwch bleidleisio.
conflict-declared-nobody = Cofnodwyd. Nid oes neb ar ôl a all ddyfarnu arno: rhowch wybod i’r ysgrifenyddiaeth. Gallwch bleidleisio o hyd.
ruled-still-barred = Ni chewch bleidleisio ar { $decision } o hyd. Mae { $who } wedi clirio un o’ch buddiannau, ond mae’r dyfarniad ar un arall yn dal yn berthnasol.
ruling-sure-count-in = Mae { $who } wedi datgan gwrthdaro buddiannau ar { $ref }. Bydd yr aelod yn cyfrif, gydag unrhyw bleidlais a fwriwyd. Mae’r bleidlais wedi cau, felly ni allwch newid y dyfarniad hwn.
ruling-sure-count-out = Mae { $who } wedi datgan gwrthdaro buddiannau ar { $ref }. Ni fydd yr aelod yn cyfrif, nac unrhyw bleidlais a fwriwyd. Mae’r bleidlais wedi cau, felly ni allwch newid y dyfarniad hwn.
ruling-title = Rhoi’r dyfarniad hwn?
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

## Signing

veto-asked = Gallwch roi feto ar hyn: { $decision }. Dyddiad cau: { $moment }. Mae wedi’i dderbyn.
veto-why = Os na wnewch ddim, bydd yn sefyll{ $cited }. Os llofnodwch, ni fydd angen aros.
button-veto = Rhoi feto
veto-yours = Rydych wedi rhoi feto ar hyn: { $decision }.
button-sign = Llofnodi
button-decline-signature = Gwrthod llofnodi
signature-asked = Llofnodwch { $decision } erbyn { $date }. Mae wedi’i dderbyn.
signature-urgent = Brys: llofnodwch { $decision } heddiw. { $who } sydd wedi penderfynu hyn, heb bleidlais.
signature-rejected-before = Gwrthododd yr aelodau yr un mater yn { $ref }.
signature-urgent-why = Pam na all aros: “{ $reason }”
signature-was-asked = Mae { $decision } wedi’i dderbyn, ac mae angen llofnod llofnodwr awdurdodedig.
signature-why = Dim ond gyda’ch llofnod y daw i rym{ $cited }. Os gwrthodwch, bydd yr aelodau’n gweld eich rheswm.
signature-said = Mae { $who } yn dweud: “{ $reason }”
signature-unknown = Os oes angen swm arnoch yn gyntaf, gwrthodwch a dywedwch hynny.
signature-not-now = Nid oes dim i chi ei lofnodi nawr. Ynghylch: { $decision }.
sign-title = Llofnodi’r penderfyniad hwn?
sign-sure = { $decision }. { $kind }. Ni ellir tynnu llofnod yn ôl.
signature-settled-signed = Mae { $who } wedi llofnodi.
signature-settled-declined = Mae { $who } wedi gwrthod llofnodi. Gellir ei lofnodi o hyd.
signature-you-signed = Rydych wedi llofnodi { $decision }.
signature-you-declined = Rydych wedi gwrthod llofnodi { $decision }. Os bydd hynny’n newid, gallwch ei lofnodi yma o hyd.

## Steps

button-casting-for = Pleidlais fwrw o blaid
button-casting-against = Pleidlais fwrw yn erbyn
button-casting-decline = Gwrthod ei rhoi
consensus-receipt-agree = Rydych yn cytuno â { $decision }. Nid pleidlais yw hon: os bydd un, byddwch yn cael cais i bleidleisio.
consensus-receipt-concern = Mae gennych bryder ynghylch { $decision }. Gall pob aelod ei ddarllen:
consensus-receipt-block = Rydych yn rhwystro { $decision }. Gall pob aelod ddarllen pam:
consensus-receipt-change = Gallwch newid eich ateb cyn { $moment }, oni bai bod { Y($chair) } yn symud ymlaen i bleidlais yn gyntaf.
concern-raised-concern = Mae gan { $who } bryder ynghylch { $decision }:
concern-raised-block = Mae { $who } yn rhwystro { $decision }:
concern-raised-next = Gallwch ei drafod, neu symud ymlaen i’r bleidlais nawr. Os na fydd hyn wedi’i ddatrys pan ddaw’r amser i ben, ni fydd cytundeb, a bydd angen penderfyniad newydd er mwyn pleidleisio.
concern-raised-noted = Mae hyn yn cael ei nodi, ac nid yw’n atal y penderfyniad. Dim ond rhwystr fyddai’n gwneud hynny.
concern-over = Nid oes angen i chi wneud dim mwy: nid oes cwestiwn i’r aelodau bellach ynghylch a ydynt yn cytuno.
vote-opened-fresh = Defnyddiwch y cerdyn, neu’r neges a gewch gennyf. Nid yw atebion cynharach yn cyfrif fel pleidleisiau.
vote-called = Pleidleisiwch cyn { $moment }: { $decision }
vote-called-by = Mae { $who } wedi galw pleidlais ar y cynnig hwn o’r cynllun y cytunwyd arno.
vote-called-why = Mae angen pleidlais nawr ar y cynnig hwn o’r cynllun y cytunwyd arno.
vote-asked-fresh = Os gwnaethoch ateb yn gynharach, nid yw hynny’n cyfrif fel pleidlais.
money-told-rule = Mae bellach yn cael ei benderfynu fel “{ $class }”{ $cited }.
money-told-votes = Mae pleidleisiau cynharach yn dal i gyfrif.
money-told-over = Mae hyn wedi newid ers hynny: gweler y neges fwy diweddar isod.
money-back-rule = Mae’n cael ei benderfynu fel “{ $class }” eto{ $cited }. Gall unrhyw aelod arall ddweud o hyd ei fod yn gwario arian.
money-told-moved = Bydd y bleidlais yn cau’n hwyrach, er mwyn i bawb gael yr amser sydd yn y cylch gorchwyl: { $moment }.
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
casting-result = { $result }: { $decision }.
casting-settled = Rydych wedi rhoi’r bleidlais fwrw: { $choice }.
confirmation-asked = Cadarnhewch fod y bleidlais ar { $decision } wedi’i chynnal yn unol â’r rheolau{ $cited }. Canlyniad: { $result }.
confirmation-how = Mae “Esbonio” yn dangos pwy gafodd eu cyfrif, a pham. Nid yw cadarnhau yn newid y canlyniad. Os oes rhywbeth o’i le, rhowch wybod i’r ysgrifenyddiaeth yn gyntaf.
confirmation-settled = Mae hyn wedi’i gadarnhau. Nid oes angen i chi wneud dim.
nudge-vote = Nid yw teipio yn bwrw pleidlais, felly ni chofnodwyd dim. I bleidleisio ar { $decision }, tapiwch fotwm yma cyn { $moment }.
nudge-consent = Nid yw teipio yn cyfrif fel ateb, felly ni chofnodwyd dim. I ateb ar { $decision }, tapiwch fotwm yma cyn { $moment }.
statement-receipt-approval = Cofnodwyd: rhaid i’ch sefydliad gytuno â { $decision } o hyd. Ni ellir ei roi ar waith cyn hynny{ $cited }. Gofynnwch i’ch sefydliad. Byddwch yn cael nodyn atgoffa; pan fydd wedi cytuno, nodwch fod hyn wedi’i wneud.
statement-shared-approval = Mae { $who } yn dweud bod rhaid i’w sefydliad gytuno â { $decision } o hyd. Ni ellir ei roi ar waith cyn hynny{ $cited }.
