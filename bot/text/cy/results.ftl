### Results, rulings, signatures and ratification.

## The result's headline

outcome-is-final = Derbyniwyd yn derfynol
outcome-is-not-final = Derbyniwyd, ond nid yn derfynol eto
outcome-is-casting-vote = Derbyniwyd ar bleidlais fwrw { Y($chair) }
    .other = Derbyniwyd ar bleidlais fwrw
outcome-is-chairs-action = Gwnaed drwy benderfyniad brys y cadeirydd
outcome-is-chairs-action-not-final = Penderfyniad brys y cadeirydd, nid yn derfynol eto
outcome-is-not-carried = Ni dderbyniwyd
outcome-is-inquorate = Dim penderfyniad: dim cworwm
outcome-is-tied = Pleidlais gyfartal
outcome-is-tie-falls = Pleidlais gyfartal, felly ni dderbyniwyd
outcome-is-no-consensus = Dim consensws
outcome-is-deferred = Gohiriwyd
outcome-is-dispute-procedure = Dim cytundeb: y weithdrefn anghydfod sydd nesaf
    .replaced = Dim cytundeb, ac yna fe’i disodlwyd gan { $ref }
outcome-is-ruling = Canlyniad yn aros am ddyfarniad
outcome-is-member = Canlyniad yn aros am ateb aelod
outcome-is-signature = Canlyniad yn aros am lofnod
outcome-is-confirmation = I’w gadarnhau
outcome-is-not-confirmed = Dim penderfyniad: cofnod heb ei gadarnhau
outcome-is-invalid = Dim penderfyniad dilys
outcome-is-declined = Gwrthodwyd llofnodi
outcome-is-vetoed = Rhoddwyd feto
outcome-is-not-ratified = Heb ei gadarnhau
outcome-is-disputed = Mae anghydfod am y canlyniad
outcome-is-replaced = Disodlwyd gan bleidlais ddiweddarach
standing-awaits = Mae’n aros am hyn: { $steps }.
standing-subject-to = { $result }, yn amodol ar hyn: { $steps }.
subject-to-signature = llofnod
subject-to-ratification = cadarnhad mewn cyfarfod
subject-to-veto = unrhyw feto
standing-referred = Fe’i cyfeiriwyd am benderfyniad pellach.
standing-ratification-disputed = Mae anghydfod ynghylch ei gadarnhau.
standing-refusal-unconfirmed = Cofnodwyd nas cadarnhawyd, ac mae’r cofnod hwnnw i’w wirio.
standing-put-again = { $status }. Cynigiwyd eto fel { $ref }
result-downtime = Nid oedd modd pleidleisio am o leiaf { $period }, gan nad oedd Quorate ar gael.
result-downtime-slack = Nid oedd modd pleidleisio yn Slack am o leiaf { $period }, gan nad oedd Quorate ar gael.
result-not-yet = Nid oes canlyniad.
result-on-casting-vote = Penderfynwyd ar bleidlais fwrw { Y($chair) }.
    .other = Penderfynwyd ar bleidlais fwrw.

## Figures on a screen

figures-votes = { $for } o blaid, { $against } yn erbyn{ $abstain ->
    [0] { "" }
   *[other] , { $abstain } yn ymatal
 }
figures-needed = { $figures } (angen { $needed })
figures-turnout = { $count } aelod { $how ->
    [present] yn bresennol
    [for-or-against] wedi pleidleisio o blaid neu yn erbyn
    [responded] wedi ymateb
   *[voted] wedi pleidleisio
 }
figures-at-most = Dim mwy na { $count } wedi pleidleisio o blaid neu yn erbyn
figures-consensus = Cytunwyd drwy gonsensws, { $count } yn bresennol
figures-agreed = { $agree } yn cytuno{ $concerns ->
    [0] { "" }
   *[other] , { $concerns } yn anghytuno
 }

## What happens next

hold-signature = { $money ->
    [yes] Peidiwch â gwario nes bod hyn wedi’i lofnodi.
   *[no] Peidiwch â gweithredu nes bod hyn wedi’i lofnodi.
 }
hold-veto = { $money ->
    [yes] Peidiwch â gwario tra bod modd rhoi feto.
   *[no] Peidiwch â gweithredu tra bod modd rhoi feto.
 }
hold-yet = { $money ->
    [yes] Peidiwch â gwario eto.
   *[no] Peidiwch â gweithredu ar hyn eto.
 }
hold-stop = { $money ->
    [yes] Peidiwch â gwario.
   *[no] Peidiwch â gweithredu ar hyn.
 }
provisional-until = Gall { $money ->
    [yes] y gwario
   *[no] y gwaith
 } ddechrau, yn amodol ar gadarnhad { MEDDAL($date) }.
provisional = Gall { $money ->
    [yes] y gwario
   *[no] y gwaith
 } ddechrau, yn amodol ar gadarnhad yn y cyfarfod nesaf.
step-sign = { $who } i lofnodi erbyn { $date }
step-signatory = Llofnodwr
step-veto = { $who } i lofnodi neu roi feto cyn { $moment }
step-ratify-on = { $body } i gadarnhau { MEDDAL($date) }
step-ratify = { $body } i gadarnhau yn y cyfarfod nesaf
step-ratification-ruling = { $ruling }, cyn bod ateb y cyfarfod yn cyfrif
step-ratify-again = Y cyfarfod nesaf i gadarnhau, gan na all neb ddyfarnu ar y buddiant ({ $seats })
step-confirm = { CAP($who) } i gadarnhau’r canlyniad
step-confirm-entry = { $who } i gadarnhau’r hyn a gofnododd { $author }
step-confirm-entry-any = Aelod arall a oedd yn bresennol i gadarnhau’r hyn a gofnododd { $author }
step-confirm-entry-none = Ni all neb gadarnhau hyn, felly bydd yn mynd i’r cyfarfod nesaf
step-ruling = { $who } i ddyfarnu ar fuddiant { $member }
step-ruling-none = Ni all neb ddyfarnu ar y buddiant, felly mae angen pleidlais newydd
step-presence = { $seats } i ddweud a oeddent yn bresennol, ynteu a yw’r procsi’n cyfrif
step-deputy = { $seats } i ddweud a wnaethant anfon { $alternate }
step-approval = { $seats } i gael cymeradwyaeth eu sefydliad
step-authority = { $seats } i gael awdurdod gan eu sefydliad
next-casting-vote = { CAP($who) } sydd â’r bleidlais fwrw.
next-casting-on-hold = { CAP($who) } sydd â’r bleidlais fwrw, ond rhaid aros am y dyfarniad ar fuddiant.
casting-lapses-meeting = Daw i ben pan fydd y cyfarfod yn cau.
casting-lapses-on = Daw i ben ar ddiwedd { $date }.
next-tie-falls = { $why ->
    [none] Nid oes pleidlais fwrw.
    [unused] Ni ddefnyddiodd { Y($chair) } y bleidlais fwrw.
    [unruled] Daeth y bleidlais fwrw i ben wrth aros am ddyfarniad ar fuddiant.
    [over] Nid oes modd defnyddio’r bleidlais fwrw mwyach.
   *[other] Nid oedd neb yn gallu defnyddio’r bleidlais fwrw.
 }
    .other = Ni ddefnyddiwyd y bleidlais fwrw.
next-signature-declined = Gwrthododd { $who } lofnodi { MEDDAL($date) }, ond gall lofnodi o hyd.
next-earlier-stands = Nid yw hyn yn newid y penderfyniad cynharach, { $ref }.
next-not-confirmed = Cofnodwyd y canlyniad hwn ar gam. Rhowch y cynnig gerbron eto, neu defnyddiwch Cywiro’r cofnodion ar ôl cau’r cyfarfod.
result-casting-recorded = Roedd y bleidlais yn gyfartal, a chofnodwyd pleidlais fwrw.
next-incomplete = Mae gwybodaeth ar goll o’r cofnod.
next-if-inquorate = Gall y cynnig fynd i’r cyfarfod nesaf neu i bleidlais newydd.
next-if-inquorate-on = Gall y cynnig fynd i’r cyfarfod { MEDDAL($date) } neu i bleidlais newydd.
next-if-no-consensus = Gall y cynnig fynd i bleidlais.
next-if-referred = Wedi’i gyfeirio i’r cyfarfod nesaf.
next-if-referred-on = Wedi’i gyfeirio i’r cyfarfod { MEDDAL($date) }.
next-if-deferred = Bydd y cynnig yn mynd i’r cyfarfod nesaf.
next-if-deferred-on = Bydd y cynnig yn mynd i’r cyfarfod { MEDDAL($date) }.
next-nothing-carried = Gallwch roi’r penderfyniad ar waith.
next-nothing-authorised = Nid oes awdurdod i weithredu na gwario.

## The timeline

event-opened = Agorwyd { $date }
event-closed = Caewyd { $date }
event-closed-early = Caewyd yn gynnar { $date }, gan fod { $why ->
    [all-answered] pawb wedi pleidleisio
   *[outcome-certain] y canlyniad yn sicr
 }
event-casting = Pleidlais fwrw { $who }, { $date }: { $choice }
event-casting-declined = Gwrthododd { $who } roi’r bleidlais fwrw, { $date }
event-casting-recorded = Cofnododd { $who } y bleidlais fwrw ({ $choice }), { $date }
event-entry-confirmed = Cadarnhaodd { $who } y cofnod, { $date }
event-entry-refused = Nododd { $who } fod y cofnod yn anghywir, { $date }
event-confirmed = Cadarnhaodd { $who } y canlyniad, { $date }
event-signed = Llofnodwyd: { $who }, { $date }
event-declined = Gwrthododd { $who } lofnodi, { $date }
event-vetoed = Rhoddodd { $who } feto, { $date }
event-unopposed = Dim feto o fewn yr amser
event-ratified = Cadarnhawyd { $date }
event-not-ratified = Gwrthodwyd cadarnhau { $date }

## How it was decided

title-explanation = Sut y penderfynwyd
decided-majority = Mwyafrif: { $met ->
    [yes] cafwyd
    [tied] cyfartal
   *[no] ni chafwyd
 }
decided-quorum = Cworwm: { $met ->
    [yes] cafwyd
   *[no] ni chafwyd
 }
decided-consensus = Consensws: { $met ->
    [yes] cafwyd
   *[no] ni chafwyd
 }
decided-other = Rheolau a ddefnyddiwyd
decided-share = { $for } o { $base } o blaid. { CAP($share) } o { $base } yw { $exact }, felly roedd angen { $needed }{ $cited }.
decided-heads = Cymerodd { $present } ran. Roedd angen { $needed }{ $cited }.
decided-heads-chair = Cymerodd { $present } ran, gan gynnwys { Y($chair) }. Roedd angen { $needed }{ $cited }.
decided-votes = Pleidleisiau
decided-secret = Roedd hon yn bleidlais gudd.
decided-side = { $choice } ({ $count })
    .members = { $choice } ({ $count } aelod)
voter-deputy = { $who } ({ $alternate } ar ran { $seat })
voter-unnamed-deputy = { $seat } ({ $alternate })
voter-proxy = { $seat } (drwy brocsi)
voter-free-proxy = { $seat } (drwy brocsi, dewis { $who })
voter-joined-late = { $who } (ymunodd ar ôl i’r bleidlais agor)
decided-interest = { $member }: { $kind }. { $ruling ->
    [take-part] Dyfarnodd { $who } fod { $name } yn cael pleidleisio.
    [in-error] Datganwyd ar gam, a’i dynnu’n ôl gyda chytundeb { $who }.
    [speak] Dyfarnodd { $who } fod { $name } yn cael siarad ond nid pleidleisio.
    [withdraw] Dyfarnodd { $who } fod { $name } i ymneilltuo.
    [send-alternate] Dyfarnodd { $who } fod { $alternate } yn cael pleidleisio yn lle’r aelod.
    [late-in] Ar ôl i’r bleidlais gau, dyfarnodd { $who } fod { $name } yn cyfrif.
    [late-out] Ar ôl i’r bleidlais gau, dyfarnodd { $who } nad yw { $name } yn cyfrif.
   *[none] Nid oes dyfarniad.
 }
decided-abstain = { $member }: gofynnodd { $who } i’r aelod ymatal.
decided-abstain-lifted = { $member }: gofynnodd { $who } i’r aelod ymatal, ond cafodd bleidleisio wedyn.
decided-not-ratified = Heb ei gadarnhau ar { MEDDAL($date) }
decided-before-refusal = Mae gweddill y dudalen hon yn ymwneud â’r penderfyniad na chadarnhawyd gan y cyfarfod.
title-readings = Rheolau a ddilynwyd
readings-none = Nid oedd angen dehongli unrhyw gymal ar gyfer y canlyniad hwn.
decided-ratification = Cadarnhau
decided-timeline = Llinell amser
decided-signatory-reason = Rheswm y llofnodwr: “{ $reason }”
decided-code = Cod gwirio: { $check }
result-declared = Buddiannau
result-uncounted = Heb eu cyfrif
needed-said = Sylwadau’r aelodau
explained-readings = Sut y dehonglwyd y rheolau
reading-words = { $said }{ $cited }
not-met = Heb ei fodloni: { $said }
as-recorded = Yn ôl y cofnod: { $said }
before-tie-break = Cyn y bleidlais fwrw: { $said }
casting-declined-by = Gwrthododd { $who } ddefnyddio’r bleidlais fwrw
casting-totals = Gyda’r bleidlais fwrw, roedd { $for } o blaid, { $against } yn erbyn.
result-office-out = Roedd angen i’r aelod hwn gymryd rhan, neu anfon { $alternate }: { $seats }. Roedd buddiant yn atal hynny{ $cited }.
result-line-reason = { $said }: “{ $reason }”
result-recused = { $seat }: wedi’i atal oherwydd buddiant
result-vacant = { $seat }: swydd wag
result-doubled = { $seat }: mae’r aelod yn cyfrif mewn rôl arall
result-uncounted-line = { $seat }: { $why }
uncounted-recused = wedi’i atal oherwydd buddiant
uncounted-not-entitled = dim hawl i bleidleisio
uncounted-no-seat = roedd y rôl yn wag
uncounted-lapsed = roedd yr hawl i bleidleisio wedi dod i ben oherwydd absenoldeb
uncounted-not-notified = ni roddwyd rhybudd ({ $alternate })
uncounted-not-sent = nid anfonodd yr aelod y person hwn ({ $alternate })
uncounted-alternate-acting = mae { $alternate } yn pleidleisio yn lle’r aelod
uncounted-alternate-over-limit = rhoddwyd pleidlais eu { $alternate } o’r neilltu, am fod cyfyngiad ar faint all ddirprwyo ar yr un pryd ac enwyd eraill yn gyntaf
uncounted-proxy-over-limit = roedd gan yr aelod ormod o brocsïau eisoes
uncounted-organisation-split = mae pleidleisiau’r sefydliad yn wahanol
uncounted-not-the-lead = aelod arall sy’n bwrw pleidlais y sefydliad
uncounted-without-reason = mae angen rheswm dros bleidleisio yn erbyn, ac ni roddwyd un
uncounted-attending = cymerodd yr aelod ran, felly nid oedd angen y procsi
uncounted-too-late = daeth ar ôl i’r bleidlais gau
uncounted-other = nid yw’r rheolau’n cyfrif y bleidlais hon

## Documents and the command line

result-why = Rhesymau
result-next = Camau nesaf
explained-clauses = Cymalau a ddefnyddiwyd
card-carries-label = Angen:
result-line = { $seat }: { $choice }
result-line-alternate = { $seat }: { $choice } ({ $alternate })
result-line-proxy = { $seat }: { $choice } (drwy brocsi)
result-line-by = { $who } ({ $seat }): { $choice }
result-line-alternate-by = { $who } ({ $seat }, { $alternate }): { $choice }
result-line-proxy-by = { $who } ({ $seat }, drwy brocsi): { $choice }
vote-on-web = { $said } (ar y we)
result-line-since = (Ymunodd ar ôl i’r bleidlais agor.)
tally-consensus = Cytunodd { $agree } aelod, { $concerns ->
    [0] ac ni wnaeth neb anghytuno
   *[other] ac anghytunodd { $concerns }
 }.
tally-agreed-there = Consensws: { $there ->
    [one] cymerodd 1 aelod ran, heb wrthwynebu.
   *[other] cymerodd { $there } aelod ran, ac ni wrthwynebodd neb.
 }
tally-agreed-denied = { $said } Ers hynny, mae’r rhain wedi dweud nad yw’r cofnod yn gywir: { $seats }.
tally-agreed = Cytunodd { $agree } aelod.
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
ratified-vote-barred = Roedd { $there } o’r { $members } aelod yn bresennol, heb gyfrif { $barred } na châi bleidleisio oherwydd buddiant; { $against ->
    [0] ni phleidleisiodd neb yn erbyn
   *[other] pleidleisiodd { $against } yn erbyn
 }{ $abstained ->
    [0] { "" }
   *[other] , ac ymataliodd { $abstained }
 }.
refused-vote-barred = Roedd { $there } o’r { $members } aelod yn bresennol, heb gyfrif { $barred } na châi bleidleisio oherwydd buddiant.
ratified-proxies = Cyfrifwyd drwy brocsi: { $for } o blaid, { $against } yn erbyn, { $abstain } yn ymatal.
ratified-note = Nodyn: { $note }
card-kind = Penderfyniad ({ $class }), { $channel }
card-kind-none = Penderfyniad ({ $class }), { $channel }. Dim gwariant, yn ôl { $who }
card-kind-money = Penderfyniad ({ $class }), { $channel }: { $amount }
card-closed = Caeodd y bleidlais { MEDDAL($moment) }.
card-closed-early = Caeodd y bleidlais yn gynnar, { MEDDAL($moment) }, gan fod { $why ->
    [all-answered] pawb wedi pleidleisio
   *[outcome-certain] y canlyniad yn sicr
 }{ $cited }.
card-withdrawn = Wedi’i dynnu’n ôl. Nid oes yr un bleidlais yn cyfrif.
card-corrected = Wedi’i dynnu’n ôl a’i gywiro. Cyfeirnod newydd: { $ref }.
quorum-reached = Mae cworwm.
quorum-not-yet = Nid oes cworwm eto.
quorum-short = Nid oes cworwm eto. Angen: { $missing }.
quorum-short-heads = { $heads } aelod arall
quorum-short-heads-there = { $heads } aelod arall yn bresennol
quorum-short-among = { $heads }, gan gynnwys { $offices }
quorum-short-office = { $offices } (neu { MEDDAL($alternate) })
quorum-short-office-sent = { $alternate } yn lle { $offices }
quorum-short-office-out = Nid oes cworwm heb yr aelod hwn, sydd wedi’i atal oherwydd buddiant: { $offices }. Gall dyfarniad newydd adael i rywun arall bleidleisio ({ $alternate }).
meeting-deadline = pan fydd y bleidlais yn cau yn y cyfarfod

## The decision log

log-words = Chwilio
    .hint = Geiriau, dyddiad, swm neu gyfeirnod.
log-outcome = Canlyniad
log-outcome-any = Unrhyw ganlyniad
log-outcome-open = Pleidlais ar agor
log-outcome-carried = Derbyniwyd
log-outcome-not-final = Ddim yn derfynol eto
log-outcome-not-carried = Ni dderbyniwyd
log-outcome-not-ratified = Heb ei gadarnhau
log-outcome-replaced = Disodlwyd neu ddiddymwyd
log-outcome-withdrawn = Tynnwyd yn ôl
log-year = Blwyddyn
log-year-any = Unrhyw flwyddyn
log-date-unread = Ni ddarllenwyd “{ $typed }” fel dyddiad. Ysgrifennwch y mis fel gair, fel 3 Ebrill.
button-log-search = Chwilio
button-log-older = Dangos rhai hŷn
button-log-newest = Dangos y diweddaraf
register-empty = Nid oes penderfyniadau eto.
register-found = Penderfyniadau sy’n cyfateb i “{ $sought }”
register-none-found = Nid oes penderfyniad yn cyfateb. Rhowch gynnig ar eiriau eraill neu lai o hidlyddion, neu ddechrau gair.
register-closest = Nid oes penderfyniad yn cyfateb i bob gair. Y rhain sy’n cyfateb orau.
register-line = { $ref }, “{ $title }”: { $class }. { $state }
register-line-money = { $ref }, “{ $title }”: { $class }, { $amount }. { $state }
register-open = Bydd y bleidlais yn cau { MEDDAL($moment) }.
register-open-undated = Mae’r bleidlais ar agor.
register-withdrawn = Tynnwyd yn ôl.
register-closed = Caewyd { $date }.
register-opened = Agorwyd { $date }.
register-more = { $count } arall yn y ffeil i’w lawrlwytho.
status-before = Cofnodwyd cyn Quorate
register-before-line = “{ $title }”: { $result }. { $day }
register-before-plain = “{ $title }”. { $day }

## Add to agenda

to-meeting-done = Wedi’i ychwanegu at yr agenda ar gyfer { $date }.
to-meeting-done-before = Mae hyn eisoes ar yr agenda ar gyfer { $date }.
to-meeting-waits = Mae cais wedi’i wneud am eitem hwyr ar gyfer { $date }. Y rhai sy’n cytuno ar yr agenda fydd yn penderfynu.
to-meeting-none = Heb ei ychwanegu, gan nad oes cyfarfod ar y gweill a all ei drafod. Galwch gyfarfod, yna rhowch gynnig arall arni.
to-meeting-none-yet = Heb ei ychwanegu, gan nad oes cyfarfod ar y gweill a all ei drafod. Rhowch gynnig arall arni pan fydd un wedi’i alw.

## Asking for a ruling

ruling-needed = Angen dyfarniad
ruling-needed-by = Angen dyfarniad erbyn { $moment }
ruling-was-asked = Mae { $who } wedi datgan buddiant.
    .item = Mae { $who } wedi datgan buddiant mewn eitem ar yr agenda.
kind-unstated = math heb ei nodi
kind-financial = ariannol
kind-professional = proffesiynol
kind-personal = personol
kind-indirect = anuniongyrchol
ruling-asked-as = Chi sy’n dyfarnu yn lle { Y($chair) }: { $role }.
ruling-effect = Os na chaiff { $name } bleidleisio, bydd angen { $needed } o { $base } o blaid yn lle { $needed_now } o { $base_now }.
ruling-effect-quorum = Os na chaiff { $name } bleidleisio, ni fydd cworwm.
ruling-effect-quorum-unless = Os na chaiff { $name } bleidleisio, ni fydd cworwm oni bai bod { $alternate } yn pleidleisio yn lle’r aelod.
ruling-effect-quorum-stand-in = Os na chaiff { $name } bleidleisio, bydd { Y($chair) } yn cael cais i enwi aelod i weithredu, er mwyn cael cworwm.
ruling-after-close = Mae’r bleidlais wedi cau, ac mae’r canlyniad yn dibynnu ar eich dyfarniad.
ruling-for-ratification = Mae’r cadarnhau ({ $date }) yn dibynnu ar eich dyfarniad.
button-take-part = Caiff bleidleisio
    .no-vote = Caiff gymryd rhan
button-speak = Caiff siarad yn unig
button-withdraw-member = Rhaid ymneilltuo
button-send-alternate = Caiff { $alternate } bleidleisio
ruling-let-alternate = Caiff { $alternate } bleidleisio yn lle’r aelod
ruling-title = Rhoi’r dyfarniad hwn?
ruling-sure-count-in = Bydd { $who } yn cyfrif ({ $ref }), gydag unrhyw bleidlais. Ni allwch newid hyn wedyn.
ruling-sure-count-out = Ni fydd { $who } yn cyfrif ({ $ref }), nac unrhyw bleidlais. Ni allwch newid hyn wedyn.
ruling-given-by-you = Rydych wedi dyfarnu { $ruling ->
    [take-part] bod { $name } yn cael pleidleisio
    [no-vote] bod { $name } yn cael cymryd rhan
    [in-error] bod { $name } wedi datgan hyn ar gam, felly mae wedi’i dynnu’n ôl
    [speak] bod { $name } yn cael siarad ond nid pleidleisio
    [send-alternate] bod { $alternate } yn cael pleidleisio yn lle { $name }
    [late-in] bod { $name } yn cyfrif
    [late-out] nad yw { $name } yn cyfrif
   *[withdraw] bod { $name } i ymneilltuo
 }.
ruling-given-by = Mae { $who } wedi dyfarnu { $ruling ->
    [take-part] bod { $name } yn cael pleidleisio
    [no-vote] bod { $name } yn cael cymryd rhan
    [in-error] bod { $name } wedi datgan hyn ar gam, felly mae wedi’i dynnu’n ôl
    [speak] bod { $name } yn cael siarad ond nid pleidleisio
    [send-alternate] bod { $alternate } yn cael pleidleisio yn lle { $name }
    [late-in] bod { $name } yn cyfrif
    [late-out] nad yw { $name } yn cyfrif
   *[withdraw] bod { $name } i ymneilltuo
 }.
ruling-too-late = Nid oes angen dyfarniad nawr.
ruling-passed-on = { $who } sy’n dyfarnu ar hyn bellach.
ruling-by-no-one = Ni all neb ddyfarnu ar hyn ar hyn o bryd.
ruling-asked-too = Mae { $who } i ffwrdd, felly cewch chi ddyfarnu.
ruling-few-left = Os oes rhy ychydig ar ôl i benderfynu’n deg, gallwch dynnu’r cynnig yn ôl a mynd ag ef i gyfarfod.

## Telling people about a ruling

ruled-take-part = Cewch bleidleisio.
ruled-speak = Cewch siarad ond nid pleidleisio.
ruled-withdraw = Rhaid i chi ymneilltuo, ac ni chewch bleidleisio.
ruled-send-alternate = Ni chewch bleidleisio, ond caiff { $alternate } sydd heb y buddiant.
ruled-by = Mae { $who } wedi dyfarnu ar eich buddiant.
ruled-abstains-no-more = Nid yw { $who } yn gofyn i chi ymatal mwyach.
ruled-still-barred = Ni chewch bleidleisio o hyd.
ruled-another = Mae { $who } wedi clirio un o’ch buddiannau, ond mae’r dyfarniad ar un arall yn dal mewn grym.
ruled-unknown = Mae dyfarniad ar eich buddiant.
ruled-void = Nid yw eich pleidlais gynharach yn cyfrif mwyach.
ruled-deputy-stands = Mae { $who } eisoes wedi pleidleisio ar eich rhan ar y cynnig sydd ar agor. Mae’r bleidlais honno’n sefyll, felly ni allwch bleidleisio arno.
ruled-lodged-set-aside = Mae’r bleidlais a gofnodwyd i chi ar y mater hwn wedi’i diystyru.
ruled-lodged-restored = Mae’r bleidlais a gofnodwyd i chi ar y mater hwn yn cyfrif eto.
ruled-take-part-by = Pleidleisiwch cyn { $moment }.
ruled-no-count = Nid ydych yn cyfrif tuag at y cworwm na’r mwyafrif.
ruled-no-count-yet = Nid ydych yn cyfrif tuag at y cworwm na’r mwyafrif nes i rywun bleidleisio yn eich lle.
ruled-after-close-in = Rydych yn cyfrif yn y canlyniad, gydag unrhyw bleidlais.
ruled-after-close-out = Nid ydych yn cyfrif yn y canlyniad, nac unrhyw bleidlais ar eich rhan.
ruling-given-in = Mae { $who } wedi dyfarnu bod { $seat } yn cyfrif.
ruling-given-out = Mae { $who } wedi dyfarnu nad yw { $seat } yn cyfrif.
ruling-given-result = Canlyniad: { $result }.

## Earlier rulings, and changing one

earlier-ruling-own = Dyfarnodd { $who } ar eich buddiant ({ $date }). Mae’r dyfarniad hwnnw’n dal yn berthnasol.
    .heading = Ni chewch bleidleisio ar hyn
earlier-ruling-member = Mae gan { $member } fuddiant ac ni chaiff bleidleisio. { CAP($who) } a ddyfarnodd hyn ({ $date }).
    .heading = Mae dyfarniad cynharach yn dal yn berthnasol
earlier-ruling-successor = Dyfarnwyd na châi { $member } bleidleisio ar hyn ({ $date }). { CAP($successor) } sydd yn y rôl honno nawr, a chaiff bleidleisio.
    .heading = Caiff olynydd bleidleisio
earlier-ruling-alternate = Caiff { $alternate } sydd heb y buddiant bleidleisio yn lle’r aelod.
change-ruling-intro = Y dyfarniad presennol ({ $member }): { $ruling }.
change-ruling-which = Dyfarniad newydd
change-ruling-reason = Pam mae wedi newid?
    .hint = Bydd hyn yn mynd i’r gofrestr buddiannau.
change-ruling-none = Ni chewch newid y dyfarniad hwn nawr. Dim ond y sawl sy’n dyfarnu ar bleidlais neu eitem agenda agored a gaiff wneud hynny.

## Asking a member to abstain

abstain-intro = Caiff yr aelod siarad ond nid pleidleisio. Mae hyn yn cyfrif fel dyfarniad.
abstain-seat = Pwy ddylai ymatal?
abstain-reason = Rheswm
    .hint = Bydd yr aelod yn gweld hyn, a bydd yn aros ar gofnod.
abstain-asked = Mae { $who } wedi gofyn i chi ymatal.
abstain-noted = Mae { $member } wedi cael eich cais i ymatal.
abstain-over = Cewch bleidleisio wedi’r cyfan.
abstain-over-noted = Mae { $member } yn cael pleidleisio wedi’r cyfan.
button-abstain-no-more = Caniatáu pleidleisio

## The same matter

same-matter-replaces = Ie, ac mae’n disodli { $ref }
    .gloss = Os caiff hwn ei dderbyn, daw’r penderfyniad cynharach i ben.
    .money = Rhowch y gost gyfan, gan gynnwys yr hyn a wariwyd o’r { $amount }.
same-matter-adds = Ie, ac mae { $ref } yn dal i sefyll
    .gloss = Mae’r ddau benderfyniad yn gymwys.
    .money = Mae’r { $amount } cynharach yn cyfrif hefyd, fel gyda thaliad misol.
same-matter-ask-open = Ai’r un mater yw’r rhain? Os felly, mae’r buddiannau a’r dyfarniadau cynharach yn gymwys i’r ddau.
same-matter-ask-denied = Mae { $who } yn dweud mai materion gwahanol yw’r rhain. Os mai’r un mater ydynt, mae’r buddiannau a’r dyfarniadau cynharach yn gymwys i’r ddau.
same-matter-ask-held = Ai’r un mater yw’r rhain? Mae { $who } am wneud penderfyniad brys y cadeirydd, ond mae buddiant yn y mater cynharach. Mae’r penderfyniad yn aros am eich ateb.
same-matter-label-earlier = Eisoes ar gofnod:
same-matter-label-new = Newydd:
button-same-matter = Yr un mater
button-different-matter = Materion gwahanol
same-matter-joined = Mae’r dyfarniadau cynharach yn gymwys o hyn ymlaen. Mae pleidlais sydd wedi cau yn cadw ei chanlyniad.
same-matter-taken = Mae penderfyniad brys y cadeirydd wedi’i wneud, ac mae’r aelodau wedi cael gwybod.
same-matter-refused = Ni wnaed penderfyniad brys y cadeirydd.
same-matter-held = Mae penderfyniad brys y cadeirydd nawr yn aros am ateb ynghylch mater arall.
same-matter-failed = Ni wnaed penderfyniad brys y cadeirydd, am nad yw mewn trefn mwyach. Rhaid ei gyflwyno eto.

## Signatures and vetoes

signature-asked = Angen llofnod erbyn { $date }
signature-urgent = Angen llofnod ar frys
veto-asked = Gallwch roi feto cyn { $moment }
signature-carried-by = Mae { $body } wedi’i dderbyn
signature-chairs-action = Penderfyniad brys y cadeirydd: { $who }
signature-why = { $money ->
    [yes] Ni all neb wario nes i chi lofnodi.
   *[no] Ni ddaw hyn i rym nes i chi lofnodi.
 }
veto-why = Os na wnewch ddim, daw i rym bryd hynny. Os llofnodwch, daw i rym nawr.
signature-urgent-why = Pam na all aros: “{ $reason }”
signature-rejected-before = Mae’r aelodau wedi gwrthod yr un cynnig ({ $ref }).
signature-said = Mae { $who } yn dweud bod gwariant yma: “{ $reason }”
signature-unknown = Os oes angen y gost arnoch yn gyntaf, gwrthodwch a dywedwch hynny.
sign-title = Llofnodi’r penderfyniad hwn?
sign-title-amount = Llofnodi ar gyfer { $amount }?
sign-sure = Bydd eich enw a’r amser yn cael eu cofnodi.
signature-if-decline = Ni ddaw’r penderfyniad i rym heb lofnod.
signature-if-veto = Bydd y penderfyniad yn methu. Ni allwch ddadwneud hyn.
signature-reason = Rheswm
    .hint = Bydd hyn i’w weld yn y sianel.
    .confidential = Bydd yr aelodau’n cael hyn.
    .hint-away = Bydd y pwyllgor yn gweld hyn.
signature-declined-done = Cofnodwyd: heb ei lofnodi. Mae’r aelodau wedi cael eich rheswm.
signature-answered-by-you = Rydych wedi { $answer ->
    [signed] llofnodi
    [vetoed] rhoi feto
   *[declined] gwrthod llofnodi
 } ({ $date }).
signature-answered = Mae { $who } wedi { $answer ->
    [signed] llofnodi
    [vetoed] rhoi feto
   *[declined] gwrthod llofnodi
 } ({ $date }).
signature-still-open = Gallwch lofnodi o hyd.
signature-not-now = Nid oes dim i chi ei lofnodi nawr.
signed-disputed = Stopiwch: mae anghydfod am y canlyniad
signed-replaced = Stopiwch: mae’r penderfyniad wedi’i ddisodli
signed-stopped = Stopiwch: nid yw’r penderfyniad mewn grym
spending-can-start = Gall y gwario ddechrau.
spending-can-resume = Gall y { $money ->
    [yes] gwario
   *[no] gwaith
 } ailddechrau
replacement-can-start = { $money ->
    [yes] Gall gwario ddechrau o dan y penderfyniad newydd
   *[no] Gall gwaith ddechrau o dan y penderfyniad newydd
 }
spending-notice-overtaken = Nid yw’r hysbysiad hwn yn gyfredol. Mae neges ddiweddarach yn dweud beth y ceir ei wneud.
hold-stop-amount = Peidiwch â gwario’r { $amount }.
ref-with-cost = { $ref }, am { $amount }
earlier-applies = Y penderfyniad cynharach sy’n gymwys yn ei le: { $decision }.
refusal-revives = Mae hyn yn adfer yr hyn a benderfynwyd o’r blaen: { $decisions }.
signatory-missing = Angen llofnodwr

## The casting vote, and confirming a result

casting-asked = Angen pleidlais fwrw
casting-asked-how = Chi sydd â’r bleidlais fwrw. Os na fyddwch yn ei defnyddio, bydd y cynnig yn methu.
casting-unconfirmed = Mae’r canlyniad cyfartal yn dibynnu ar ateb aelod. Dim ond os yw’n dal yn gyfartal wedyn y bydd y bleidlais fwrw yn cyfrif.
casting-on-hold = Mae’r bleidlais yn gyfartal. Mae eich pleidlais fwrw yn aros am y dyfarniad ar fuddiant.
button-casting-for = Pleidlais fwrw o blaid
button-casting-against = Pleidlais fwrw yn erbyn
button-casting-decline = Dim pleidlais fwrw
casting-title = Rhoi’r bleidlais fwrw?
casting-sure = { $decision }. Eich pleidlais fwrw: { $choice }. Ni allwch newid hyn wedyn.
casting-decline-title = Peidio â rhoi’r bleidlais fwrw?
casting-decline-sure = { $decision }: bydd y cynnig yn methu. Ni allwch newid hyn wedyn.
casting-settled = Rydych wedi rhoi’r bleidlais fwrw: { $choice }.
casting-recorded = Pleidlais fwrw wedi’i chofnodi.
entry-asked = { $count ->
    [one] Cadarnhewch y canlyniad hwn
   *[other] Cadarnhewch { $count } canlyniad
}
entry-intro = { $count ->
    [one] Cofnododd { $who } hyn ar gyfer y cyfarfod ar { MEDDAL($date) }. Ni fydd mewn grym nes i chi ei gadarnhau.
   *[other] Cofnodwyd y rhain ar gyfer y cyfarfod ar { MEDDAL($date) }. Ni fyddant mewn grym nes i chi eu cadarnhau.
}
entry-casting = Eich pleidlais fwrw: { $choice }
entry-newcomers = Yn cyfrif { $who }, y cofnodwyd y penodiad ar ôl i’r cyfarfod ddechrau
entry-leavers = Nid yw’n cyfrif { $who }, y cofnodwyd yr ymadawiad yn hwyr
entry-replaces = Yn disodli { $ref }
entry-result = Os caiff ei gadarnhau: { $result }
button-entry-confirm = { $count ->
    [one] Cadarnhau’r canlyniad
    [2] Cadarnhau’r ddau
   *[other] Cadarnhau’r { $count }
}
button-entry-refuse = Mae hyn yn anghywir
button-entry-withdraw = Tynnu’r cofnod yn ôl
entry-refuse-title = A gofnodwyd hyn ar gam?
entry-refuse-sure = Ni fydd yn cyfrif oni bai ei fod yn cael ei gofnodi eto neu ei gywiro. Dywedwch wrth yr ysgrifennydd beth sy’n anghywir.
entry-refused = Mae { $who } yn dweud bod eich cofnod yn anghywir.
entry-refused-casting = Nid yw’r bleidlais fwrw yn cyfrif.
confirmation-asked = Cadarnhewch y canlyniad
confirmation-how = Cadarnhewch fod y bleidlais yn unol â’r rheolau. Os oes rhywbeth o’i le, rhowch wybod i’r ysgrifennydd yn gyntaf.
confirmation-settled = Mae’r canlyniad wedi’i gadarnhau.

## Ratification

ratification-ahead = I’w gadarnhau { MEDDAL($date) }
ratification-carried = Derbyniwyd { $date }
ratification-chairs-action = Penderfyniad brys y cadeirydd, { $date }
ratification-signed = { $carried }, llofnodwyd { $date }
ratification-item = Eitem { $number } ar yr agenda
button-view-agenda = Gweld yr agenda
ratification-starting = Mae cyfarfod { $body } ar fin dechrau
ratification-due = 1 penderfyniad i’w gadarnhau:
ratification-asked-outcome = Beth oedd penderfyniad y cyfarfod ({ $date })?
ratification-waiting = Mae 1 penderfyniad heb ei gadarnhau eto:
ratification-short = Ar ôl y dyfarniad, nid yw’r canlyniad a gofnodwyd yn cyfrif. { $why }
button-not-go-ahead = Ni chafodd ei gynnal
ratification-waits = Canlyniad wedi’i gofnodi. Mae’n dibynnu ar ddyfarniad ar fuddiant ({ $seats }).
ratification-changed = { $change ->
    [cancelled] Mae’r cyfarfod a oedd i gadarnhau hyn wedi’i ganslo.
   *[moved] Mae’r cyfarfod sydd i gadarnhau hyn wedi symud.
 }
ratification-moved = Mae’r cadarnhau wedi symud i gyfarfod diweddarach.
ratification-not-needed = Nid oes angen cadarnhau hyn mwyach.
ratification-recorded-done = { $ratified ->
    [yes] Cofnodwyd: cadarnhawyd.
   *[other] Cofnodwyd: heb ei gadarnhau. Mae pawb wedi cael gwybod.
 }
ratification-waits-done = Cofnodwyd. Mae’r canlyniad yn dibynnu ar ddyfarniad, ac mae’r cais wedi’i anfon.
not-ratified-stop = Stopiwch: heb ei gadarnhau
not-ratified-summary = Stopiwch: ni chafodd { $decision } ei gadarnhau ({ $date }).
not-ratified-by = Cyfarfod { $body }, { $date }
not-ratified-what = Nid oes awdurdod i weithredu na gwario ymhellach.
not-ratified-tell = Rhowch wybod i { $who } am unrhyw beth sydd eisoes wedi’i ymrwymo.

## Record outcome

title-record-outcome = Cofnodi’r canlyniad
outcome-present = Pwy oedd yn bresennol?
    .hint = Dyma’r rhestr bresenoldeb ar gyfer y cofnodion.
outcome-present-more = Pwy arall oedd yn bresennol?
outcome-answer-consensus = Cadarnhawyd heb gyfrif pleidleisiau
outcome-answer-votes = Nodi’r pleidleisiau
outcome-answer-refused = Heb ei gadarnhau
outcome-answer-not-reached = Heb ei drafod
outcome-stops = Mae’r penderfyniad yn methu, a bydd pawb yn cael gwybod
outcome-either-way = P’un a gafodd ei gadarnhau ai peidio
outcome-moves-on = Yn symud i’r cyfarfod nesaf
outcome-disputed = Nid oes modd cadarnhau hyn tra bod anghydfod am y canlyniad.
outcome-against = Pwy bleidleisiodd yn erbyn?
    .hint = Mae pawb arall oedd yn bresennol yn cyfrif o blaid, oni bai eu bod wedi ymatal.
outcome-abstained = Pwy ymataliodd?
outcome-sure = Cofnodi na chafodd ei gadarnhau?
    .yes = Ie, gwrthododd y cyfarfod ef
    .gloss = Ni allwch ddadwneud hyn
outcome-not-saved = Heb ei gadw eto. Atebwch y cwestiynau newydd isod, yna cadwch eto.
outcome-inquorate = Gwiriwch y rhestr bresenoldeb, neu dewiswch “Heb ei drafod”. { $why }
outcome-inquorate-run = Teipiwch /quorate run i gywiro’r rhestr bresenoldeb, neu i gau’r cyfarfod a symud hwn i’r nesaf. { $why }
    .away = Agorwch y cyfarfod i gywiro’r rhestr bresenoldeb, neu i gau’r cyfarfod a symud hwn i’r nesaf. { $why }
outcome-too-few = Gwiriwch y pleidleisiau, neu dewiswch “Heb ei gadarnhau”. { $why }
outcome-nothing = Nid oes cadarnhad yn aros i chi ei gofnodi.
outcome-saved = Canlyniad wedi’i gofnodi.
outcome-recorded = { $ref }: { $outcome ->
    [ratified] cadarnhawyd
    [refused] heb ei gadarnhau, ac mae pawb wedi cael gwybod
    [waits] yn dibynnu ar ddyfarniad, ac mae’r cais wedi’i anfon
    [unconfirmed] i’w gadarnhau gan ail berson
    [deputy] yn aros i aelod gadarnhau pwy oedd yn dirprwyo
   *[not-reached] yn symud i’r cyfarfod nesaf
 }

## Spending that was not ratified

committed-request = Cofnodwch faint a ymrwymwyd eisoes
committed-not-needed = Nid oes angen i chi gofnodi swm mwyach.
committed-amount = Faint a ymrwymwyd eisoes, mewn { $currency }?
    .hint = Rhowch 0 os nad ymrwymwyd dim. Cofiwch gynnwys unrhyw swm a ymrwymwyd o dan fersiwn gynharach o’r cynnig hwn.
button-change-committed = Newid y swm

## Votes, proxies and deputies that no longer count

void-lead = Nid yw eich pleidlais yn cyfrif mwyach.
void-objected = Dywedoch fod y cofnod ohoni’n anghywir.
void-recused = Cafodd ei diystyru gan ddyfarniad ar fuddiant.
void-attends = Mae’r aelod yn dweud eich bod yno i wrando, nid i bleidleisio.
void-departed = Cafodd ei bwrw ar ôl i’r aelod neu’r dirprwy adael, yn ôl dyddiad sydd bellach wedi’i gofnodi.
void-absent = Cafodd ei chofnodi drwy godi dwylo, ond rydych bellach wedi’ch cofnodi’n absennol. Os oeddech yno, rhowch wybod i’r ysgrifennydd.
void-miscounted = Mae’r bleidlais codi dwylo yn cael ei hailgofnodi. Cewch wybod sut y cawsoch eich cofnodi.
void-over-limit = Mae eich rheolau’n cyfyngu ar faint all ddirprwyo ar yr un pryd, ac enwyd eraill yn gyntaf.
void-deputy = Nid yw pleidlais { $who } ar eich rhan yn cyfrif mwyach.
deputy-over-limit = Ni all { $who } bleidleisio ar eich rhan. Mae eich rheolau’n cyfyngu ar faint all ddirprwyo ar yr un pryd, ac enwyd eraill yn gyntaf.
void-kept = Mae’n aros ar gofnod.
restored-vote = Mae eich pleidlais gynharach yn cyfrif eto.
restored-response = Mae eich ymateb cynharach yn cyfrif eto.
restored-deputy = Mae’r bleidlais a fwriwyd ar eich rhan yn cyfrif eto.
restored-proxy = Mae eich procsi’n cyfrif eto.
restored-held = Mae’r bleidlais brocsi a fwriwyd gennych yn cyfrif eto.
alternate-ended = Nid ydych yn dirprwyo ar ran { $seat } mwyach.
alternate-unasked = Nid oes angen i chi ddirprwyo ar ran { $seat } mwyach.
alternate-ended-replaced = Mae rhywun arall wedi cael cais.
alternate-ended-not-needed = Nid oes eich angen ar y bleidlais hon.
alternate-ended-not-sent = Mae’r aelod yn dweud na chawsoch eich anfon. Nid yw unrhyw bleidlais gennych yn cyfrif.
alternate-ended-named-came = Mae’r person a enwodd yr aelod wedi cyrraedd. Nid yw unrhyw bleidlais gennych yn cyfrif.
alternate-ended-member-left = Mae’r aelod wedi gadael. Mae unrhyw bleidlais a fwriwyd gennych cyn iddynt adael yn dal i gyfrif.
alternate-ended-recused = Mae hyn yn dilyn dyfarniad ar fuddiant.
alternate-ended-period-over = Mae’r cyfnod dirprwyo wedi dod i ben.
alternate-out = Ni all { $who } bleidleisio yn eich lle mwyach.
alternate-out-why = Mae hyn yn dilyn dyfarniad ar fuddiant.
alternate-out-here = Ni all { $who } bleidleisio yn eich lle ar y penderfyniad hwn.
alternate-left-out = Ni allwch bleidleisio ar ran { $seat } ar y penderfyniad hwn.
alternate-out-left = Mae wedi gadael.
alternate-out-now = Gallwch bleidleisio neu ofyn i rywun arall cyn { $moment }.
alternate-out-meeting = Gall { Y($chair) } gofnodi eich bod chi, neu { MEDDAL($alternate) } arall, yn bresennol.
proxy-void-yours = Nid yw eich procsi’n cyfrif mwyach.
proxy-void-of = Nid yw’r procsi ar ran { $seat } yn cyfrif mwyach.
proxy-left-out-yours = Nid yw eich procsi’n cyfrif ar y penderfyniad hwn.
proxy-left-out-of = Nid yw’r procsi ar ran { $seat } yn cyfrif ar y penderfyniad hwn.
proxy-void-voted = Rydych chi neu eich { $alternate } wedi pleidleisio.
    .holder = Mae’r aelod neu { Y($alternate) } wedi pleidleisio, felly nid oes angen y procsi hwn.
    .replaced = Nid yw’r bleidlais procsi hon yn cyfrif mwyach, gan fod yr aelod neu { Y($alternate) } wedi pleidleisio.
proxy-void-voted-elsewhere = Mae’r aelod wedi pleidleisio mewn rôl arall, ac nid oes neb yn pleidleisio ddwywaith.
proxy-void-recused = Mae hyn yn dilyn dyfarniad ar fuddiant.
proxy-void-holder-recused = Mae buddiant gan yr aelod oedd yn ei ddal, ac ni chaiff bleidleisio.
proxy-void-member-left = Mae’r aelod a’i rhoddodd wedi gadael.
proxy-void-holder-left = Mae’r aelod oedd yn ei ddal wedi gadael.
proxy-void-period-over = Mae cyfnod y procsi wedi dod i ben.
proxy-void-revoked = Cafodd ei dynnu’n ôl.
proxy-void-replaced = Mae procsi arall wedi cymryd ei le.
proxy-void-alternate-acts = Mae { $alternate } yn pleidleisio yn lle’r aelod.
proxy-void-again = Gallwch bleidleisio neu ddewis procsi arall cyn { $moment }.

## Checking a meeting's record of a member

counted-struck-out = Tynnodd cywiriad y cynnig hwn o’r cofnod. Nid oes gennych ddim i’w wirio.
counted-by = Gwiriwch sut mae { $who } wedi’ch cofnodi yn y cyfarfod ({ $date }).
counted-agreed = Yn ôl y cofnod, roeddech yn bresennol ac yn cytuno.
counted-ratified = Yn ôl y cofnod, { $answer ->
    [refused] roeddech yn bresennol pan wrthodwyd cadarnhau
    [refused-agreed] gwnaethoch bleidleisio o blaid cadarnhau. Ni chafodd y penderfyniad ei gadarnhau
    [refused-against] gwnaethoch bleidleisio yn erbyn. Ni chafodd y penderfyniad ei gadarnhau
    [refused-abstained] gwnaethoch ymatal. Ni chafodd y penderfyniad ei gadarnhau
    [casting] rhoesoch y bleidlais fwrw ar y cadarnhau, a dim pleidlais arall
    [no-vote] roeddech yn bresennol ond heb bleidleisio ar y cadarnhau
    [against] gwnaethoch bleidleisio yn erbyn. Cafodd y penderfyniad ei gadarnhau
    [abstained] gwnaethoch ymatal. Cafodd y penderfyniad ei gadarnhau
    [agreed] roeddech yn bresennol ac yn cytuno i gadarnhau hyn
   *[none] roeddech yn bresennol ar gyfer y cadarnhau
 }.
counted-silent = { $answer ->
    [casting] Yn ôl y cofnod, rhoesoch y bleidlais fwrw, a dim pleidlais arall.
   *[none] Yn ôl y cofnod, roeddech yn bresennol ond heb bleidleisio.
 }
counted-proxied = Roeddech wedi rhoi procsi. Yn ôl y cofnod, roeddech yn bresennol ond heb bleidleisio.
counted-gone = Yn ôl y cofnod, nid oeddech yn bresennol adeg y penderfyniad.
counted-no-longer = Cywirwyd y cofnodion, ac nid ydynt yn eich cyfrif yn y cadarnhad hwn mwyach.
counted-how-proxied = Mae’r canlyniad yn dibynnu ar eich ateb. Dim ond os oeddech yn absennol y mae eich procsi’n cyfrif.
counted-how-settled = Nid yw’r canlyniad yn dibynnu ar eich ateb.
counted-how-gone = Os arhosoch ac anghytuno, bydd eich cywiriad yn berthnasol i benderfyniadau diweddarach hefyd.
counted-said-absent = Rydych wedi dweud eich bod yn absennol. Mae’r sianel wedi cael gwybod.
    .away = Rydych wedi dweud eich bod yn absennol. Mae’r pwyllgor wedi cael gwybod.
counted-said-corrected = Cofnodir bellach eich bod yn absennol o’r cyfarfod hwn. Os oeddech yno, dywedwch.
counted-said-agreeing = Rydych wedi dweud nad oeddech yn cytuno. Mae’r sianel wedi cael gwybod.
    .away = Rydych wedi dweud nad oeddech yn cytuno. Mae’r pwyllgor wedi cael gwybod.
count-denied-absent = Mae { $who } yn dweud bod y cofnod yn anghywir: roedd yr aelod yn absennol.
count-denied-agreeing = Mae { $who } yn dweud bod y cofnod yn anghywir: nid oedd yr aelod yn cytuno.
count-denied-corrected = Cafodd { $who } ei gyfrif, ond cofnodir absenoldeb o’r cyfarfod bellach.
count-denied-nothing = Mae { $who } bellach yn dweud bod y cofnod yn gywir.
button-were-you-there = Cadarnhau presenoldeb
not-so-absent = Roeddwn yn absennol
not-so-absent-proxied = Roeddwn yn absennol, felly mae fy mhrocsi’n cyfrif
not-so-agreed = Roeddwn yn bresennol ac yn cytuno
not-so-agreeing = Roeddwn yn bresennol, ac nid oeddwn yn cytuno
not-so-nothing-proxied = Roeddwn yn bresennol, a dewisais beidio â phleidleisio
not-so-whole-meeting = Mae hyn yn berthnasol i’r cyfarfod cyfan.
not-so-withdraws = Byddwch yn cyfrif yn bresennol drwy’r cyfarfod.

## Consensus, statements and changes of rule

consensus-receipt-agree = Rydych wedi cytuno.
    .note = Nid pleidlais yw hon. Os bydd un, byddwch yn cael cais.
consensus-receipt-concern = Rydych wedi codi pryder.
    .note = Gall pob aelod ei ddarllen.
consensus-receipt-block = Rydych wedi rhwystro’r cynnig.
    .note = Gall pob aelod ddarllen pam.
consensus-receipt-change = Gallwch newid eich ymateb cyn { $moment }, oni bai bod { Y($chair) } yn symud i bleidlais.
concern-raised-concern = Mae { $who } wedi codi pryder.
concern-raised-block = Mae { $who } wedi rhwystro’r cynnig.
concern-raised-next = Trafodwch hyn, neu symudwch i bleidlais nawr. Os na fydd wedi’i ddatrys mewn pryd, bydd angen pleidlais newydd.
concern-raised-noted = Mae pryder yn cael ei nodi, ond dim ond rhwystr sy’n atal y cynnig.
concern-over = Nid oes angen ymateb i’r pryder hwn mwyach.
vote-opened = Pleidleisiwch erbyn { $moment }.
vote-opened-by = Mae { $who } wedi symud i bleidlais.
vote-asked-fresh = Nid yw ymatebion cynharach yn cyfrif fel pleidleisiau.
vote-called-by = Mae { $who } wedi galw pleidlais ar y cynnig hwn o’r cynllun y cytunwyd arno.
vote-called-why = Mae angen pleidlais nawr ar y cynnig hwn o’r cynllun y cytunwyd arno.
vote-unseen = { $why ->
    [undelivered] Ni chyrhaeddodd y cynnig bob aelod mewn pryd.
   *[downtime] Ni chafodd yr aelodau ddigon o amser i ymateb, gan nad oedd Quorate ar gael.
 }
vote-unseen-extended = Mae’r dyddiad cau wedi’i ymestyn.
money-told-rule = Y math nawr: { $class }.
money-back-rule = Y math unwaith eto: { $class }. Gall aelod arall ddweud o hyd fod gwariant.
money-told-over = Mae hyn wedi newid ers hynny. Gweler y neges ddiweddarach.
money-told-moved = Bydd y bleidlais yn cau’n hwyrach: { $moment }.
statement-receipt-lacks-authority = Rydych wedi dweud bod angen awdurdod arnoch yn gyntaf.
statement-receipt-approval = Rydych wedi dweud bod rhaid i’ch sefydliad gymeradwyo hyn.
statement-receipt-position = Rydych wedi rhoi safbwynt ysgrifenedig eich sefydliad ({ $organisation }).
statement-receipt-view = Rydych wedi rhannu eich barn.
statement-shared-lacks-authority = Mae { $who } angen awdurdod yn gyntaf.
statement-shared-approval = Mae { $who } yn dweud bod rhaid i’w sefydliad gymeradwyo hyn.
statement-shared-position = Mae { $who } wedi rhoi safbwynt ysgrifenedig sefydliad ({ $organisation }).
statement-shared-view = Mae { $who } wedi rhannu barn.
statement-position = Safbwynt: { $choice }
statement-effect-lacks-authority = Heb awdurdod cyn i’r bleidlais gau, bydd hyn yn mynd i’r cyfarfod nesaf.
statement-effect-approval = Nid oes modd rhoi’r penderfyniad ar waith nes nodi bod y gymeradwyaeth wedi’i rhoi.
statement-effect-position = Gall pob aelod ddarllen hyn. Nid yw’n cyfrif fel pleidlais na thuag at y cworwm.
statement-effect-view = Gall pob aelod ddarllen hyn. Nid yw’n cyfrif fel pleidlais.
statement-effect-view-recused = Gall pob aelod ddarllen hyn, a gweld bod gennych fuddiant ac na chewch bleidleisio.
statement-over = Mae hyn wedi’i dynnu’n ôl neu ei ddisodli.

## Deputies and proxies

## Opening lines of messages about meetings

## Opening lines of messages about a committee

body-live = Mae { $body } nawr yn penderfynu yn y sianel hon. Teipiwch /quorate help i ddechrau.
body-moved = Mae { $by } wedi symud { $body } i’r sianel hon. Bydd pleidleisiau a chanlyniadau i’w gweld yma.
terms-coming = Mae gan { $body } gylch gorchwyl newydd o { MEDDAL($day) }. Bydd pleidleisiau sy’n dechrau cyn hynny’n cadw’r hen reolau. Cytunwyd: { $agreed }
terms-in-force = Mae cylch gorchwyl newydd { $body } mewn grym o hyn ymlaen. Bydd pleidleisiau agored yn cadw’r hen reolau. Cytunwyd: { $agreed }
terms-offer = Mae cylch gorchwyl “{ $terms }” wedi’i ddiweddaru ers i’r pwyllgor ei fabwysiadu ({ $body }). Byddai’r rheolau hyn yn newid:
seat-follows = { $who } sydd bellach yn arwain { $of }, ac felly’n cymryd y rôl hon o { MEDDAL($day) } ymlaen ({ $body }): { $place }.
handover-asked = Mae { $by } yn gofyn i chi gytuno i newid ({ $body }):
channel-back = Gall Quorate bostio yn sianel { $body } eto. Bydd y pleidleisiau agored i’w gweld yno.
person-alert = Nid oes modd cyrraedd { $who }, sydd â rôl yn y pwyllgor hwn: { $body }. Mae’r cyfrif wedi’i gau, neu nid yw’n derbyn negeseuon.
message-alert = Ynghylch { $body }: nid yw neges wedi cyrraedd { $who }. Nid yw hyn yn effeithio ar y cofnod.
    .mend = Rhowch wybod mewn ffordd arall, os yw’n bwysig. Os gofynnwch i weinyddwr Quorate, rhowch y rhif hwn: { $number }.
record-restored = Mae { $body } wedi’i atal gan fod ei gofnod wedi’i adfer o gopi wrth gefn. Mae’r newidiadau ar ôl { $when } ar goll.

## Problems in a terms file

problem-not-alone = ni ellir ei ddefnyddio ar gyfer penderfyniad brys y cadeirydd
problem-other-class = nid yw’n ddosbarth arall o benderfyniad
problem-longest-notice = mae’n llai na’r rhybudd sydd ei angen
