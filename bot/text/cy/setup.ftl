### Setting up a committee and changing its rules.

asked-name = Beth yw enw’r corff?
    .usual = Pwyllgor
asked-members = Pwy yw ei aelodau?
    .hint = Swyddi yn hytrach na phobl, gyda choma rhyngddynt neu bob un ar ei linell. Mae “Cynghorydd x7” yn saith ohonynt. Ysgrifennwch “(dim pleidlais)” ar ôl pob un heb bleidlais.
    .usual = Cadeirydd, Is-gadeirydd, Ysgrifennydd, Trysorydd, Aelod x3
asked-chair = Pwy sy’n cadeirio, a phwy sy’n gwneud hynny yn lle’r cadeirydd?
    .hint = Dau o’r aelodau, er enghraifft “Cadeirydd, Is-gadeirydd”. Os yw’n wag: y ddau gyntaf.
asked-quorum = Faint sy’n gorfod bod yno er mwyn cael cworwm?
    .majority = mwy na hanner yr aelodau
    .half = hanner yr aelodau
    .third = traean yr aelodau
    .quarter = chwarter yr aelodau
    .two-thirds = dwy ran o dair o’r aelodau
    .number = { $count } aelod
asked-vote = Faint sy’n gorfod bod o blaid i dderbyn cynnig cyffredin?
    .majority = mwy na hanner y rhai sy’n pleidleisio
    .majority-present = mwy na hanner y rhai sy’n bresennol
    .majority-members = mwy na hanner yr holl aelodau
    .two-thirds = dwy ran o dair o’r rhai sy’n pleidleisio
    .two-thirds-members = dwy ran o dair o’r holl aelodau
    .three-quarters = tri chwarter y rhai sy’n pleidleisio
    .three-quarters-members = tri chwarter yr holl aelodau
    .all = pawb sy’n pleidleisio
    .all-members = pob aelod
asked-money = Faint sy’n gorfod bod o blaid i wario arian?
    .same = yr un faint ag ar gyfer unrhyw gynnig arall
asked-money_from = O ba swm, neu ar gyfer beth?
    .hint = Er enghraifft £500, neu “Contractau o fwy na blwyddyn”. Os yw’n wag: pob gwariant.
asked-tie = Beth sy’n digwydd pan fydd y bleidlais yn gyfartal?
    .casting = mae gan gadeirydd y cyfarfod bleidlais fwrw
    .lost = mae’r cynnig yn cael ei wrthod
asked-between = A yw’r aelodau’n pleidleisio rhwng cyfarfodydd, ac am faint o ddyddiau?
    .no = nac ydynt, dim ond mewn cyfarfodydd
    .number = ydynt, mae pleidlais ar agor am { $count ->
    [one] un diwrnod
    [two] 2 ddiwrnod
   *[other] { $count } diwrnod
 }
asked-notice = Faint o ddyddiau clir o rybudd sydd eu hangen cyn cyfarfod?
    .hint = Nid yw diwrnod yr hysbysiad na diwrnod y cyfarfod yn cyfrif.
    .no = dim
    .number = { $count ->
    [one] un diwrnod
    [two] 2 ddiwrnod
   *[other] { $count } diwrnod
 }
asked-conflicts = Beth am aelod sydd â gwrthdaro buddiannau?
    .away = nid yw’n pleidleisio, ac nid yw’n cyfrif tuag at y cworwm
    .counted = nid yw’n pleidleisio, ond mae’n cyfrif tuag at y cworwm
asked-number = neu rif
asked-usual = Os yw’n wag: { $answer }
asked-written = Wedi’u hysgrifennu: { $terms }, a { $cases }. Achosion, pob un yn cytuno: { $count }.
asked-next =
    Beth i’w wneud nesaf:
    1. Rhowch eich geiriau a rhifau eich cymalau eich hun yn { $terms }, ac edrychwch arno eto: quorate lint { $terms }
    2. Newidiwch achos, neu ychwanegwch un, a rhowch gynnig arnynt: quorate check { $cases }
    3. Yn Slack, teipiwch /quorate setup, dewiswch “Ein cylch gorchwyl ein hunain”, a gludwch y ffeil.
finding-asked-members-missing = Enwch o leiaf ddau aelod sydd â phleidlais
finding-asked-members-too-long = Mae mwy o aelodau yma na { $most }. Sefydlwch gorff o’r fath o ffeil
finding-asked-answer-too-long = Mae hyn yn hwy na { $most } o nodau
finding-asked-answer-unreadable = Nid yw “{ $answer }” yn un o’r atebion: { $answers }
finding-asked-chair-unknown = Nid yw “{ $name }” ymhlith yr aelodau. Ysgrifennwch y swydd fel y mae yno, er enghraifft “{ $near }”
finding-asked-chair-unreadable = Enwch un aelod i gadeirio, ac un arall i wneud hynny pan fydd i ffwrdd
finding-asked-quorum-unreadable = Dewiswch gworwm rhwng 1 a { $members }, sef nifer yr aelodau sydd â phleidlais
asked-comment = Ysgrifennwyd hwn o ddeg ateb. Rhowch eich geiriau a rhifau eich cymalau eich hun yn lle’r rhain.
asked-comment-cases = Yr hyn y dylai’r cylch gorchwyl ei wneud. Newidiwch achos, neu ychwanegwch un, a rhedwch: quorate check
asked-title-ordinary = Cyffredin
asked-title-money = { $what ->
    [sum] Gwariant o { $sum } neu fwy
    [class] { $sum }
   *[any] Gwariant
 }
asked-words-members = Yr aelodau yw’r rhai a restrir yma.
asked-words-quorum = { $share ->
    [majority] Mwy na hanner yr aelodau yw’r cworwm.
    [half] O leiaf hanner yr aelodau yw’r cworwm.
    [third] O leiaf draean yr aelodau yw’r cworwm.
    [quarter] O leiaf chwarter yr aelodau yw’r cworwm.
    [two-thirds] O leiaf ddwy ran o dair o’r aelodau yw’r cworwm.
   *[number] Nifer yr aelodau ar gyfer cworwm: { $count }.
 }
asked-share = { $share ->
    [majority] mwy na hanner
    [two-thirds] o leiaf ddwy ran o dair
    [three-quarters] o leiaf dri chwarter
   *[all] pob un
 } { $base ->
    [present] o’r aelodau sy’n bresennol
    [members] o’r aelodau sy’n cael pleidleisio
   *[voting] o’r pleidleisiau a fwriwyd
 }
asked-words-vote = Mae cynnig yn cael ei dderbyn os yw’r nifer hwn o’i blaid: { $share }.
asked-words-money = { $what }: mae cynnig yn cael ei dderbyn os yw’r nifer hwn o’i blaid: { $share }.
asked-words-tie = { $casting ->
    [yes] Pan fydd y bleidlais yn gyfartal, mae gan gadeirydd y cyfarfod bleidlais fwrw.
   *[no] Pan fydd y bleidlais yn gyfartal, mae’r cynnig yn cael ei wrthod.
 }
asked-words-between = { $days ->
    [0] Dim ond mewn cyfarfodydd y mae pleidleisio.
    [one] Rhwng cyfarfodydd, mae pleidlais ar agor am o leiaf un diwrnod.
    [two] Rhwng cyfarfodydd, mae pleidlais ar agor am o leiaf 2 ddiwrnod.
   *[other] Rhwng cyfarfodydd, mae pleidlais ar agor am o leiaf { $days } diwrnod.
 }
asked-words-notice = { $days ->
    [0] Nid oes angen rhybudd o gyfarfod.
    [one] Rhoddir o leiaf un diwrnod clir o rybudd cyn cyfarfod.
    [two] Rhoddir o leiaf 2 ddiwrnod clir o rybudd cyn cyfarfod.
   *[other] Rhoddir o leiaf { $days } diwrnod clir o rybudd cyn cyfarfod.
 }
asked-words-conflicts = Nid yw aelod sydd â gwrthdaro buddiannau yn pleidleisio, { $counts ->
    [counted] ond mae’n cyfrif tuag at y cworwm.
   *[away] ac nid yw’n cyfrif tuag at y cworwm.
 }
asked-case-voteless = Heb bleidlais: { $who }
asked-case-quorum = Mae cworwm: { $count } yno
asked-case-no-quorum = Nid oes cworwm: { $count } yno
asked-case-carried = { $what }: { $for } o blaid, { $against } yn erbyn, wedi’i dderbyn
asked-case-lost = { $what }: { $for } o blaid, { $against } yn erbyn, wedi’i wrthod
asked-case-tie-carried = { $count } o blaid, { $count } yn erbyn: mae’r bleidlais fwrw yn ei dderbyn
asked-case-tie-lost = { $count } o blaid, { $count } yn erbyn: wedi’i wrthod
asked-case-only-meetings = Nid oes neb yn agor pleidlais rhwng cyfarfodydd
asked-case-open = Hyd pleidlais rhwng cyfarfodydd, mewn dyddiau: mae { $days } yn ddigon
asked-case-open-too-short = { $days ->
    [0] Nid yw awr yn ddigon i bleidlais rhwng cyfarfodydd
   *[other] Hyd pleidlais rhwng cyfarfodydd, mewn dyddiau: nid yw { $days } yn ddigon
 }
asked-case-called = Gall y cadeirydd alw cyfarfod ar unwaith
asked-case-notice = Dyddiau clir o rybudd: mae { $days } yn ddigon
asked-case-notice-too-short = { $days ->
    [0] Nid oes digon o rybudd o gyfarfod drannoeth
   *[other] Dyddiau clir o rybudd: nid yw { $days } yn ddigon
 }
asked-case-conflict = Gwrthdaro buddiannau, felly heb bleidlais: { $who }

## Founding

list-file-old = Mae’r llyfr gwaith hwn yn hen fformat Excel, neu mae cyfrinair arno. Cadwch ef fel .xlsx heb gyfrinair.
list-file-too-large = Mae’r ffeil hon yn fwy na 2 MB. Gadewch allan yr hyn nad oes ei angen.
list-file-no-table = Ni allaf ddarllen tabl yn y ffeil hon. Cadwch y rhestr fel .xlsx neu .csv.
setup-dropped = Mae’r drafft hwn wedi’i ollwng. Nid oes dim wedi newid.
file-not-read = Ni roddodd Slack y ffeil mewn pryd. Rhowch gynnig arall arni.

## Written terms

guidance-done = Cofnodwyd. Gall pawb eu gweld gyda’r cymalau: teipiwch /quorate clauses.

## Changes

officer-line = { CAP($office) }: { $who }
review-vacant = Gwag: { $seats }
activation-asked = Mae { $by } wedi sefydlu { $body }, ac yn gofyn i chi ei wirio a’i gymeradwyo.
activation-asked-change = Mae { $by } yn gofyn i chi wirio a chymeradwyo cylch gorchwyl newydd. Corff: { $body }.
activation-terms = Cylch gorchwyl: { $title }. Enw byr: { $key }.
activation-holds = Mae mewn grym o { MEDDAL($day) }. Cytunwyd: { $agreed }
activation-blanks = Atebion
activation-seats = Seddi
activation-officers = Swyddogion
activation-what = Cymharwch y cyfan isod â’r hyn y cytunwyd arno. Ni fydd dim yn newid nes i chi ei gymeradwyo.
activation-sure-title = Ydy’r cyfan yn gywir?
activation-sure = Ar ôl i chi ei gymeradwyo, bydd { $body } yn penderfynu yn ôl y cylch gorchwyl hwn.
activation-done = Mae { $who } wedi’i gymeradwyo.
activation-returned = Mae { $who } wedi’i anfon yn ôl.
activation-taken-back = Mae { $who } wedi’i gymryd yn ôl i’w newid.
activation-dropped = Cafodd y drafft ei ollwng.
button-activate = Cymeradwyo
button-return = Anfon yn ôl
activated = Mae { $who } wedi cymeradwyo’r hyn a anfonwyd gennych: { $body }.
returned = Mae { $who } wedi anfon { $body } yn ôl atoch. Siaradwch â’ch gilydd. Gallwch ei newid gyda /quorate { $verb }, a’i anfon eto.
review-days = Yn y swydd ers
button-practice = Pleidlais ymarfer
seat-follows-before = { $who } oedd yno tan hynny.
told-appointed = Rydych wedi’ch penodi yn y corff hwn: { $body }. Eich lle: { $place }, o { MEDDAL($day) }.
told-appointed-until = Bydd eich penodiad yn dod i ben ar ôl { $day }.
told-appointed-votes = Gallwch bleidleisio nawr. Ar agor: { $votes }.
told-appointed-vote = “{ $title }”, tan { MEDDAL($moment) }
told-appointed-meeting = Cyfarfod nesaf: { $moment }.
told-appointed-agreed = Cofnodwyd gan { $by }. Cytunwyd: { $agreed }. Os yw hyn yn anghywir, rhowch wybod i { $by }.
joined-chair = { $who } sy’n cadeirio.
joined-votes = Pan fydd rhywbeth i bleidleisio arno, daw gyda botymau: un tap yw eich pleidlais. Cyn cyfarfodydd cewch gwestiwn am wrthdaro buddiannau.
joined-attends = Nid oes gennych bleidlais. Cewch wybod yma am gyfarfodydd a phenderfyniadau.
joined-declare = Datganwch eich buddiannau nawr, neu dywedwch nad oes gennych rai.
button-joined-votes = Gweld beth sydd ar agor i mi
button-joined-members = Gweld pwy sydd ynddo
told-left = Bydd eich penodiad yn dod i ben { MEDDAL($day) } ({ $body }): { $place }. Mae’r pleidleisiau rydych wedi’u bwrw yn dal i gyfrif. Cofnodwyd gan { $by }: rhowch wybod os yw hyn yn anghywir.
changed-takes = Mae { $who } wedi’i benodi neu ei phenodi: { $place }, o { MEDDAL($day) }.
changed-leaves = Mae { $who } yn gadael { MEDDAL($day) }: { $place }.
# --- what new terms change -----------------------------------------------------------------------------
review-changes = Yr hyn sy’n newid

## Guidance

guidance-label = Canllawiau ac egwyddorion
guidance-title = { $title }{ $cited }
guidance-missing = Nid oes neb wedi nodi ble gellir eu darllen.
button-guidance = Cofnodi canllawiau
guidance-which = Pa ganllawiau?
guidance-other = Neu rai eraill, yn ôl eu teitl
guidance-words = Ble gellir eu darllen?
    .hint = Dolen, neu’r testun ei hun. Gadewch yn wag i’w dynnu.

## Listed

submit-setup = Cadw a mynd ymlaen
close-setup = Cau
title-setup-list = Gwirio’r rhestr
button-setup-list = Cywiro’r rhestr
setup-list-intro = { $doubts ->
    [0] Dyma sut rwy’n darllen eich rhestr. Caiff ei chadw pan ewch ymlaen.
    [one] Nid yw un rhes o’ch rhestr yn glir i mi. Atebwch hynny’n gyntaf; ni chaiff dim ei gadw cyn hynny.
   *[other] Mae rhesi yn eich rhestr nad ydynt yn glir i mi: { $doubts }. Atebwch y rheini’n gyntaf; ni chaiff dim ei gadw cyn hynny.
 }
setup-list-understood = Pwy sydd ym mha sedd
setup-list-vacant = gwag
setup-list-since = { $who }, ers { $day }
setup-list-left-out = Heb eu cynnwys, gan nad oes lle na pherson yno: { $rows }
setup-list-unused = Colofnau nad oedd eu hangen: { $names }
setup-list-deputies = Bydd aelodau’n enwi eu dirprwyon eu hunain, ar ôl i’r corff ddechrau.
setup-list-nobody = Neb: mae’r lle’n wag
setup-list-outside = Rhywun y tu allan i’r Slack hwn, drwy e-bost
setup-list-skip = Gadael y rhes hon allan
setup-list-empty = Gadewch hwn yn wag os yw’r lle’n wag.
setup-list-no-day = Gadewch hwn yn wag os nad ydych yn gwybod.

## Renewal

change-of-clause = { $clause }: { $said }
change-more = a { $count } arall
change-reading = { $what }
change-question = Gofynnir i chi: { $what }
change-seat-new = Aelod newydd: { $what }
change-seat-other = Teitl, pleidlais neu sefydliad gwahanol i aelod: { $what }
change-seat-gone = Dim yn aelod mwyach: { $what }
change-attendee-new = Yn bresennol o’r newydd: { $what }
change-attendee-other = Teitl neu sefydliad gwahanol i rywun sy’n bresennol: { $what }
change-attendee-gone = Dim yn bresennol mwyach: { $what }
change-duty-new = Nodyn atgoffa newydd: { $what }
change-duty-other = Diwrnod arall, neu bobl eraill, ar gyfer y nodyn atgoffa: { $what }
change-duty-gone = Nodyn atgoffa wedi’i ddileu: { $what }
change-part = Rheolau eraill ar gyfer { $what }
terms-part-quorums = y cworwm
terms-part-quorum_by_channel = y cworwm rhwng cyfarfodydd
terms-part-ballots = sut mae pleidleisiau’n cael eu bwrw a’u dangos
terms-part-conflicts = gwrthdaro buddiannau
terms-part-vacancies = seddi gwag
terms-part-alternates = pwy sy’n gweithredu dros aelod
terms-part-stand_in = pwy sy’n cadeirio yn lle’r cadeirydd
terms-part-proxies = procsïau
terms-part-consensus = ceisio cytundeb cyn pleidlais
terms-part-classes = beth sydd ei angen i dderbyn penderfyniad
terms-part-channels = ble mae penderfyniadau’n cael eu gwneud, a phwy sy’n eu hagor
terms-part-signature = y llofnodwr awdurdodedig
terms-part-ratification = cadarnhau gan y cyfarfod nesaf
terms-part-deferral = aelodau heb yr awdurdod
terms-part-absence = sefydliadau heb neb yno drostynt
terms-part-confirmation = cadarnhau bod pleidlais wedi’i chynnal yn gywir
terms-part-tie = pleidlais gyfartal
terms-part-failure = beth sy’n dilyn pan fydd cynnig yn cael ei wrthod
terms-part-meetings = cyfarfodydd, eu rhybudd a’u hagenda
terms-part-invitation = gwesteion
terms-part-approval = cymeradwyaeth gan sefydliad aelod
terms-part-guidance = y canllawiau a’r egwyddorion y mae aelodau’n eu dilyn
terms-part-offices = pwy sy’n cadeirio a phwy sy’n dirprwyo
terms-part-parent = adrodd i’r corff uwch
terms-part-time_zone = y gylchfa amser
terms-part-holidays = gwyliau banc
terms-part-words = enwau’r pwyllgor a’i rolau
terms-part-organisations = pa sefydliadau sy’n cymryd rhan
terms-part-supports = faint o aelodau sy’n gorfod cefnogi cais
terms-part-ladder = pryd mae nodiadau atgoffa’n cael eu hanfon
terms-part-weights = pwysau pob pleidlais
terms-offer-what = Ni fydd dim yn newid oni bai bod dau ohonoch am hynny: rydych chi’n dewis diwrnod, ac mae ail berson yn cymeradwyo. Bydd hen benderfyniadau’n aros fel maen nhw.
button-terms-offer = Edrych ar y cylch gorchwyl newydd

## Review

title-setup-review = Gwirio ac anfon
submit-setup-review = Gofyn am gymeradwyaeth
submit-setup-look = Edrych eto
button-setup-resume = Parhau: { $name }
button-setup-take-back = Cymryd { $name } yn ôl i’w newid
button-setup-terms = Newid cylch gorchwyl a sianel
button-setup-blanks = Newid yr atebion
button-setup-people = Newid seddi a phobl
button-setup-officers = Newid y swyddogion
button-setup-drop = Rhoi’r gorau i’r drafft hwn
setup-step = Cam { $number } o { $of }. Bydd yr hyn a anfonwch yn cael ei gadw, felly gallwch gau hwn a pharhau rywbryd eto.
setup-submitted = Anfonwyd. Mae neges gan { $who }, i’w gymeradwyo yno. Cewch wybod.
review-warnings = Da gwybod am y cylch gorchwyl hwn
review-body = Y corff
review-blanks = Eich atebion
review-seats = Seddi
review-officers = Swyddogion
review-named = { $name }. Enw byr: { $key }
review-terms = Cylch gorchwyl: { $title }
review-channel = Sianel: #{ $name }
review-public = Gall unrhyw un yn y Slack hwn ymuno â’r sianel honno a darllen penderfyniadau, canlyniadau ac agendâu. Dewiswch sianel breifat os na ddylent.
review-shared = Mae’r sianel honno’n cael ei rhannu â man gwaith Slack arall: gall pobl yno ddarllen penderfyniadau a chanlyniadau.
review-looking = Mae’r cylch gorchwyl yn dal i gael ei wirio. Edrychwch eto ymhen ychydig.
review-holds = Mewn grym o { MEDDAL($day) }
review-agreed = Cytunwyd: { $agreed }
review-own-number = { $question } { $value } (cyfrif y cymal ei hun: { $meant })
review-blank = { $question } { $value }
review-not-ready = Ni ellir anfon hyn eto. Mae angen:
review-not-yours = Dim ond { Y($chair) } neu ysgrifenyddiaeth y corff hwn all ei anfon. Bydd yn cael ei gadw nes mai chi yw un ohonynt.
review-ready = Mae popeth yno. Ar ôl i chi ei anfon, bydd { $who } yn cael cais i’w wirio a’i gymeradwyo.
button-setup-days = Newid diwrnodau cyntaf
review-language = Iaith y sianel: { $languages }
parent-now = Mae adroddiadau bellach yn mynd at y corff hwn: { $name }.

## Setup

title-setup = Sefydlu corff
title-setup-terms = Cylch gorchwyl a sianel
title-setup-own = Ein cylch gorchwyl
title-setup-questions = Deg cwestiwn
title-setup-blanks = Bylchau i’w llenwi
title-setup-people = Seddi a phobl
title-setup-officers = Swyddogion
setup-begin = Mae chwe cham i sefydlu corff. Bydd yr hyn a anfonwch yn cael ei gadw: gallwch gau’r ffurflen unrhyw bryd, a pharhau gyda /quorate setup.
setup-unnamed = corff heb enw
button-setup-new = Sefydlu corff newydd
button-setup-go-on = Parhau
button-setup-later = Nid wyf yn gwybod hyn i gyd eto
setup-terms-intro = O dan ba gylch gorchwyl mae’r corff yn penderfynu?
setup-source = Cylch gorchwyl
    .hint = Un sy’n dod gyda Quorate, neu eich un chi: fel ffeil, neu wedi’i ysgrifennu o’ch atebion i ddeg cwestiwn.
setup-source-own = Ein cylch gorchwyl ein hunain, i’w ludo yn y cam nesaf
setup-source-questions = Nid oes gennym ffeil: gofynnwch ddeg cwestiwn
setup-source-kept = Y cylch gorchwyl fel y mae, gydag atebion eraill neu o ddiwrnod arall
setup-name = Enw’r corff
    .hint = Fel mae ei aelodau’n ei adnabod.
setup-key = Enw byr, ar gyfer cyfeirnodau
    .hint = Fel “cluster” yn cluster-2026-1. Gadewch yn wag, a byddaf yn gwneud un o’r enw.
setup-channel = Sianel
    .hint = Mae pawb sydd ynddi, gwesteion hefyd, yn darllen penderfyniadau, canlyniadau ac agendâu. Teipiwch /invite @Quorate yn y sianel yn gyntaf.
setup-holds_from = O ba ddiwrnod mae’r newid mewn grym?
    .hint = Bydd penderfyniadau sydd ar agor y diwrnod hwnnw’n cadw’r hen gylch gorchwyl.
setup-agreed = Pwy gytunodd ar hyn, a phryd?
    .hint = Er enghraifft: cyfarfod 14 Ebrill 2026, cofnod 7.
setup-own = Rhan { $number }
setup-own-intro = Gludwch ffeil eich cylch gorchwyl (YAML). Mae pob rhan yn dal 3,000 o nodau: ewch ymlaen yn y rhan nesaf ar ddiwedd llinell. Mae’r gorchymyn quorate lint yn gwirio ffeil ymlaen llaw.
setup-questions-intro = Atebwch fel y mae rheolau eich corff yn dweud. Mae’r atebion arferol wedi’u llenwi. Gallwch newid popeth yn nes ymlaen.
setup-blanks-intro = Mae’r cylch gorchwyl yn gadael rhai pethau’n agored. Atebwch yr hyn mai dim ond chi sy’n ei wybod. Mae’r gweddill eisoes wedi’i lenwi, i chi ei wirio.
setup-numbers = Wedi’u cyfrif o’r cylch gorchwyl
setup-blank-clause = Cymal { $clause }.
setup-readings = Sut mae geiriau aneglur yn cael eu darllen
setup-blank-proposed = Cyfrif y cylch gorchwyl: { $number }.
setup-no-organisation = Dim un
setup-people-intro = Pwy sydd ym mha sedd? Mae sedd heb berson yn wag.
setup-roster = Rhestr i’w gludo, os oes gennych un
    .hint = Copïwch hi o Excel, Word neu e-bost, gyda phenawdau neu hebddynt. Cewch weld sut rwy’n ei darllen cyn i ddim gael ei gadw. Mae’r rhestr yn cael blaenoriaeth ar yr hyn a ddewiswch isod.
setup-file = Neu’r un rhestr mewn ffeil
    .hint = Llyfr gwaith Excel (.xlsx) neu ffeil .csv. Bydd yn cymryd lle’r hyn sydd wedi’i ludo uchod.
setup-seats = Seddi
setup-attendees = Hefyd yn bresennol
setup-officers-intro = Rhaid i’r { $chair } a’r ysgrifenyddiaeth fod yn ddau berson: mae un yn anfon hyn i gyd, a’r llall yn ei wirio a’i gymeradwyo.
setup-officers = { CAP($office) }: pobl yn y Slack hwn
setup-outside = { CAP($office) }: pobl y tu allan i’r Slack hwn
    .hint = Un ar bob llinell: Enw <enw@enghraifft.cymru>
office-secretariat = ysgrifenyddiaeth
office-signatory = llofnodwr awdurdodedig
office-authorised-officers = swyddogion awdurdodedig
office-integrated-executive-group = Grŵp Gweithredol Integredig y Bwrdd Partneriaeth Rhanbarthol
office-pooled-fund-managers = rheolwyr y cronfeydd cyfun
setup-language = Ym mha iaith mae’r sianel?
    .hint = Bydd penderfyniadau a chanlyniadau yn yr iaith honno. Mae pawb yn dewis iaith eu negeseuon eu hunain.
title-setup-days = Diwrnodau cyntaf
setup-days-intro = Ers pryd mae pob person yn y swydd? O’r diwrnod hwnnw mae cyfnodau swydd, cwestiynau blynyddol a chylchdro { Y($chair) } yn cael eu cyfrif.
setup-since-all = Pawb, oni bai bod diwrnod isod
    .hint = Os gadewch yn wag, y diwrnod mae’r corff yn dechrau.
first-day-line = { CAP($place) }: { $person }, ers { $day }
first-day-all = { $own ->
    [0] Pawb
   *[other] Pawb arall
 }: ers { $day }
first-day-live = { $own ->
    [0] Pawb
   *[other] Pawb arall
 }: o’r diwrnod mae’r corff yn dechrau

## Written terms

title-terms-read = Cylch gorchwyl
terms-read-intro = Yr hyn mae eich cylch gorchwyl yn ei ddweud, i’r graddau mae Quorate yn ei ddilyn. Lle mae’r geiriau’n aneglur, mae’n dweud sut maen nhw’n cael eu darllen.
terms-read-none = Nid ydych yn perthyn i unrhyw gorff yma. Teipiwch hyn yn sianel corff i ddarllen ei gylch gorchwyl.
terms-read-elsewhere = Lle nad oes cymal yn dweud dim:
terms-read-clause = Cymal { $clause }:
terms-read-as = Sut mae’n cael ei ddarllen: { $how }

## Clauses

clause-words = { $clause }: “{ $text }”
