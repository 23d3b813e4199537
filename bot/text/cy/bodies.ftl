## Setting bodies up: the guided form, activation by a second person, versions of terms

title-setup = Sefydlu corff
title-setup-terms = Cylch gorchwyl a sianel
title-setup-own = Ein cylch gorchwyl
title-setup-questions = Deg cwestiwn
title-setup-blanks = Bylchau i’w llenwi
title-setup-people = Seddi a phobl
title-setup-officers = Swyddogion
title-setup-review = Gwirio ac anfon
submit-setup = Cadw a mynd ymlaen
submit-setup-review = Gofyn am gymeradwyaeth
submit-setup-look = Edrych eto
close-setup = Cau
setup-begin = Mae chwe cham i sefydlu corff. Bydd yr hyn a anfonwch yn cael ei gadw: gallwch gau’r ffurflen unrhyw bryd, a pharhau gyda /quorate setup.
setup-unnamed = corff heb enw
button-setup-new = Sefydlu corff newydd
button-setup-resume = Parhau: { $name }
button-setup-go-on = Parhau
button-setup-take-back = Cymryd { $name } yn ôl i’w newid
button-setup-terms = Newid cylch gorchwyl a sianel
button-setup-blanks = Newid yr atebion
button-setup-later = Nid wyf yn gwybod hyn i gyd eto
button-setup-people = Newid seddi a phobl
button-setup-officers = Newid y swyddogion
button-setup-drop = Rhoi’r gorau i’r drafft hwn
setup-step = Cam { $number } o { $of }. Bydd yr hyn a anfonwch yn cael ei gadw, felly gallwch gau hwn a pharhau rywbryd eto.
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
list-file-old = Mae’r llyfr gwaith hwn yn hen fformat Excel, neu mae cyfrinair arno. Cadwch ef fel .xlsx heb gyfrinair.
list-file-too-large = Mae’r ffeil hon yn fwy na 2 MB. Gadewch allan yr hyn nad oes ei angen.
list-file-no-table = Ni allaf ddarllen tabl yn y ffeil hon. Cadwch y rhestr fel .xlsx neu .csv.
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
setup-submitted = Anfonwyd. Mae neges gan { $who }, i’w gymeradwyo yno. Cewch wybod.
setup-dropped = Mae’r drafft hwn wedi’i ollwng. Nid oes dim wedi newid.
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
officer-line = { CAP($office) }: { $who }
office-capital = { CAP($office) }
review-holds = Mewn grym o { MEDDAL($day) }
review-agreed = Cytunwyd: { $agreed }
review-own-number = { $question } { $value } (cyfrif y cymal ei hun: { $meant })
review-blank = { $question } { $value }
review-vacant = Gwag: { $seats }
review-not-ready = Ni ellir anfon hyn eto. Mae angen:
review-not-yours = Dim ond { Y($chair) } neu ysgrifenyddiaeth y corff hwn all ei anfon. Bydd yn cael ei gadw nes mai chi yw un ohonynt.
review-ready = Mae popeth yno. Ar ôl i chi ei anfon, bydd { $who } yn cael cais i’w wirio a’i gymeradwyo.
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
body-live = Mae { $body } nawr yn penderfynu yn y sianel hon. Teipiwch /quorate members i weld pwy sydd ynddo, a /quorate help i weld beth allwch ei wneud.
terms-coming = Mae gan { $body } gylch gorchwyl newydd, mewn grym o { MEDDAL($day) }. Bydd penderfyniadau sy’n agor cyn hynny’n cadw’r hen un. Cytunwyd: { $agreed }
terms-in-force = Mae cylch gorchwyl newydd { $body } mewn grym o hyn ymlaen. Bydd penderfyniadau sydd ar agor yn cadw’r hen un. Cytunwyd: { $agreed }

## A body's channel, and people who cannot be reached

channel-alert-archived = Mae sianel { $body } wedi’i harchifo, felly ni allaf bostio yno.
    .mend = Gofynnwch am ei hadfer, yna teipiwch /invite @Quorate ynddi. Neu dewiswch sianel arall: gwahoddwch Quorate yno, a theipiwch /quorate move { $key } ynddi.
channel-alert-restored = Mae sianel { $body } wedi’i hadfer, ond nid yw Quorate ynddi eto, felly ni allaf bostio yno.
    .mend = Teipiwch /invite @Quorate yn y sianel honno. Neu dewiswch sianel arall: gwahoddwch Quorate yno, a theipiwch /quorate move { $key } ynddi.
channel-alert-removed = Nid yw Quorate yn sianel { $body } mwyach, felly ni allaf bostio yno.
    .mend = Teipiwch /invite @Quorate yn y sianel honno. Neu dewiswch sianel arall: gwahoddwch Quorate yno, a theipiwch /quorate move { $key } ynddi.
channel-alert-gone = Nid yw sianel { $body } yn bodoli mwyach, felly ni allaf bostio yno.
    .mend = Dewiswch sianel arall: gwahoddwch Quorate yno, a theipiwch /quorate move { $key } ynddi.
channel-alert-barred = Nid yw Slack yn gadael i mi bostio yn sianel { $body }.
    .mend = Gofynnwch i’r un sy’n gofalu am eich Slack adael i Quorate bostio yno. Neu dewiswch sianel arall: gwahoddwch Quorate yno, a theipiwch /quorate move { $key } ynddi.
channel-alert-shared = Mae sianel { $body } bellach yn cael ei rhannu â man gwaith Slack arall: gall pobl yno ddarllen penderfyniadau a chanlyniadau.
    .mend = Dim ond y rhai sydd mewn sedd all bleidleisio, fel o’r blaen. Os na ddylai eraill ddarllen, teipiwch /quorate move { $key } mewn sianel o’ch eiddo eich hun.
channel-alert-goes-on = Bydd pleidleisiau agored yn parhau tan eu dyddiadau cau. Bydd aelodau sydd heb bleidleisio eto’n cael y botymau mewn neges breifat.
channel-back = Gallaf bostio yn sianel { $body } eto. Bydd y penderfyniadau agored i’w gweld yno.
person-alert = Nid oes modd cyrraedd { $who } mwyach, sydd â lle yn y corff hwn: { $body }. Mae’r cyfrif wedi’i gau, neu nid yw’n derbyn negeseuon.
person-alert-seat = Sedd: { $seats }. Mae’r pleidleisiau a fwriwyd yn dal i gyfrif.
person-alert-mend = Teipiwch /quorate appoint i gofnodi pwy sy’n cymryd y lle, neu ei fod yn wag.
message-alert = Ynghylch { $body }: nid yw neges wedi cyrraedd { $who }. Mae’r hyn a gofnodwyd yn dal mewn grym.
    .mend = Rhowch wybod mewn ffordd arall, os yw’n bwysig. Teipiwch /quorate decisions i weld sut mae pethau. Os gofynnwch i’r un sy’n gofalu am Quorate, rhowch y rhif hwn: { $number }.
message-alert-late = Ynghylch { $body }: ers chwarter awr nid yw Slack wedi derbyn neges at { $who }. Mae’r hyn a gofnodwyd yn dal mewn grym, ac rwy’n dal i geisio.
message-alert-channel = y sianel
message-alert-code = Rheswm Slack: { $code }.
body-moved = Mae { $by } wedi symud { $body } i’r sianel hon. O hyn ymlaen bydd ei benderfyniadau a’i ganlyniadau i’w gweld yma.
card-direct = Nid ydych wedi pleidleisio eto ar { $decision }. Mae’n dod atoch yn uniongyrchol am nad oes modd cyrraedd sianel { $body }.
move-which = Pa gorff sydd i gyfarfod yn y sianel hon? Teipiwch /quorate move a’i enw byr. Eich rhai chi: { $keys }.
moved-done = Mae { $body } nawr yn cyfarfod yn y sianel hon. Bydd ei benderfyniadau agored i’w gweld yma.

## Sefydlu corff: ym mha iaith, ac ers pryd

setup-language = Ym mha iaith mae’r sianel?
    .hint = Bydd penderfyniadau a chanlyniadau yn yr iaith honno. Mae pawb yn dewis iaith eu negeseuon eu hunain.
title-setup-days = Diwrnodau cyntaf
button-setup-days = Newid diwrnodau cyntaf
setup-days-intro = Ers pryd mae pob person yn y swydd? O’r diwrnod hwnnw mae cyfnodau swydd, cwestiynau blynyddol a chylchdro { Y($chair) } yn cael eu cyfrif.
setup-since-all = Pawb, oni bai bod diwrnod isod
    .hint = Os gadewch yn wag, y diwrnod mae’r corff yn dechrau.
review-days = Yn y swydd ers
review-language = Iaith y sianel: { $languages }
first-day-line = { CAP($place) }: { $person }, ers { $day }
first-day-all = { $own ->
    [0] Pawb
   *[other] Pawb arall
 }: ers { $day }
first-day-live = { $own ->
    [0] Pawb
   *[other] Pawb arall
 }: o’r diwrnod mae’r corff yn dechrau
finding-day-ahead = Mae’r diwrnod cyntaf hwn ({ $day }) eto i ddod. Gellir penodi rhywun sy’n dechrau wedyn ar ôl i’r corff ddechrau

## Canllawiau ac egwyddorion y mae’r cylch gorchwyl yn eu henwi
title-erase = Dileu
submit-erase = Dileu am byth
erase-words = Pa eiriau sydd i’w dileu?
    .hint = Copïwch nhw yn union fel y maent i’w gweld. Byddant yn diflannu o bob man lle mae cofnod y corff hwn yn eu dangos. Ni ellir dadwneud hyn.
erase-person = Neu ddata pwy?
    .hint = Rhywun nad yw’n perthyn i unrhyw grŵp yma mwyach: yr enw, a’r buddiannau a ddatganwyd.
erase-reason = Pam?
    .hint = Bydd pawb yn gweld y rheswm hwn lle’r oedd y geiriau. Peidiwch ag ailadrodd y geiriau yma.
erased-here = [Dilëwyd ar { MEDDAL($day) }: { $reason }]
erase-done = Dilëwyd. Mae’ch enw a’ch rheswm yn aros ar y cofnod.
guidance-label = Canllawiau ac egwyddorion
guidance-title = { $title }{ $cited }
guidance-missing = Nid oes neb wedi nodi ble gellir eu darllen.
button-guidance = Cofnodi canllawiau
title-guidance = Canllawiau
submit-guidance = Cofnodi
guidance-which = Pa ganllawiau?
guidance-other = Neu rai eraill, yn ôl eu teitl
guidance-words = Ble gellir eu darllen?
    .hint = Dolen, neu’r testun ei hun. Gadewch yn wag i’w dynnu.
guidance-done = Cofnodwyd. Gall pawb eu gweld gyda’r cymalau: teipiwch /quorate clauses.
open-consulted = Â phwy yr ymgynghorwyd, fel mae “{ $title }” yn gofyn?
open-consulted-hint = Ar gyfer penderfyniad ar gomisiynu{ $cited }. I’w darllen, teipiwch /quorate clauses.
card-consulted = Ymgynghorwyd, fel mae “{ $title }” yn gofyn{ $cited }: { $who }

## Cyllidebau: yr hyn a roddwyd, y penderfynwyd arno ac sydd ar ôl
button-budgets = Cyllidebau
button-budget = Cofnodi cyllideb
button-budget-change = Ychwanegu at gyllideb, neu ei thorri
help-find-budgets = cyllidebau, beth a benderfynwyd a beth sydd ar ôl
budgets-title = Cyllidebau { $body }
budgets-none = Nid oes cyllideb wedi’i chofnodi. Pan fydd un, bydd pob penderfyniad am arian yn dweud beth sydd ar ôl.
budgets-nowhere = Nid ydych yn perthyn i unrhyw gorff y gallwch weld ei gyllidebau.
budget-sum = { $budget }: { $left } ar ôl, allan o { $amount }
budget-period = { $amount }. Ffynhonnell: { $source }. Cyfnod: { $begins } i { MEDDAL($ends) }. Cofnodwyd gan { $who }.
budget-more = { $amount } yn fwy. Ffynhonnell: { $source }. { $name }. Cofnodwyd gan { $who }.
budget-less = { $amount } yn llai. Ffynhonnell: { $source }. { $name }. Cofnodwyd gan { $who }.
budget-used = { $ref }, “{ $title }”: { $amount }
budget-used-withheld = { $ref }: mater cyfrinachol. Nid yw ei gost wedi’i chynnwys yn y ffigurau hyn.
budget-used-more = { $count ->
    [one] un penderfyniad cynharach
   *[other] penderfyniadau cynharach: { $count }
 }
budget-below = minws { $amount }
budget-left = Ar ôl yn “{ $budget }”: { $left }.
budget-choice = { $budget } ({ $left } ar ôl)
budget-entered = Cofnodwyd. Ar ôl yn “{ $budget }” nawr: { $left }.
title-budget = Cyllideb
submit-budget = Cofnodi
title-budget-change = Mwy neu lai
submit-budget-change = Cofnodi
budget-intro = Arian y gall { $body } benderfynu arno. Mae pawb yn y corff yn gweld y cofnod hwn, a bydd penderfyniadau am arian yn cyfrif yn ei erbyn. I gywiro cofnod, ychwanegwch ato neu ei dorri.
budget-name = Beth yw ei henw?
    .hint = Er enghraifft: Arian y clwstwr 2026/27
budget-source = Pwy sy’n rhoi’r arian?
budget-amount = Swm mewn punnoedd
budget-begins = O ba ddiwrnod?
budget-ends = Tan ba ddiwrnod?
budget-which = Pa gyllideb?
budget-way = Beth sy’n newid?
budget-way-more = Mae mwy o arian
budget-way-less = Mae llai o arian
budget-why = Ar gyfer beth, neu pam?
open-budget = O ba gyllideb?
open-budget-none = Dim un o’r rhain
open-falls-under = Pa linell o’r cynllun, neu ba gyfarwyddyd, sy’n cynnwys yr arian hwn?
    .hint = Fel mae wedi’i ysgrifennu yno, gyda’i rif.
open-project = Os yw’n brosiect: sut bydd yn cael ei werthuso, a phwy sy’n gofalu am ei arian?
card-budget = Telir o “{ $budget }”. Ar ôl yno cyn hyn: { $left }.
card-budget-over = Telir o “{ $budget }”. Ar ôl yno cyn hyn: { $left }. Mae hyn { $over } yn fwy.
card-project = Ar gyfer y prosiect hwn: { $project }
card-falls-under = Daw o dan: { $plan }
result-budgets = Cyllideb
result-budget = Ar ôl yn “{ $budget }” wedi hyn: { $left }.
money-line-budget = O “{ $budget }”.
money-urgent = Penderfynwyd ar frys, gan un person: { $decision }.
finding-budget-unnamed = Dewiswch y gyllideb
finding-budget-ends-first = Daw’r diwrnod olaf cyn y cyntaf

## Yr hyn y mae corff yn ei gyhoeddi
title-publish = Cyhoeddi penderfyniadau
publish-what = Cyhoeddir: penderfyniadau a’u canlyniadau, cofnodion wedi’u cymeradwyo, buddiannau a ddatganwyd, cyllidebau a’r cylch gorchwyl. Ni chyhoeddir: sut y pleidleisiodd pob aelod, drafftiau, nac unrhyw beth cyfrinachol.
publish-off = { $body }: nid oes dim yn cael ei gyhoeddi.
publish-on = { $body }: mae penderfyniadau’n cael eu cyhoeddi.
publish-sure = Bydd pawb ar y we yn gallu eu darllen, gydag enwau’r aelodau.
publish-done = Cofnodwyd. Bydd y tudalennau’n newid pan gânt eu hysgrifennu nesaf.
publish-nobody = Dim ond cadeirydd, is-gadeirydd ac ysgrifenyddiaeth corff all ddweud a yw ei benderfyniadau’n cael eu cyhoeddi.
button-publish = Cyhoeddi
button-publish-stop = Peidio â chyhoeddi
publish-not-yet = Nid yw { $body } wedi dweud y caiff ei benderfyniadau eu cyhoeddi. Y cadeirydd neu’r ysgrifenyddiaeth sy’n gwneud hynny yn Slack, gyda /quorate publish.
adopt-done = { $key }: mabwysiadwyd
adopt-there = { $key }: mae yma eisoes, ac yn aros fel y mae
adopt-none = Ni fabwysiadwyd dim. Cywirwch hyn yn y ffeil, a rhedwch y gorchymyn eto.
adopt-team = Nid dynodydd man gwaith yw --team “{ $team }”: mae’n dechrau â T, fel T0123ABCD. Mae yng nghyfeiriad Slack mewn porwr, ar ôl /client/

record-frozen = Ni ellir gwneud dim yma am y tro, ac ni chofnodwyd dim. Mae copi wrth gefn wedi cymryd lle’r cofnod, ac mae’r hyn a wnaed ar ôl { $when } ar goll. Gofynnwyd i’r rhai sy’n gofalu am y grŵp fynd ymlaen o’r fan honno.
record-restored = Mae { $body } wedi’i atal: mae copi wrth gefn wedi cymryd lle ei gofnod. Mae’r hyn a wnaed ar ôl { $when } ar goll.
record-restored-mend = Os oes copi mwy diweddar, gofynnwch i bwy bynnag sy’n rhedeg Quorate adfer hwnnw. Os nad oes un, ewch ymlaen hebddo, a gwnewch eto yr hyn sydd ar goll.
record-restored-accepted = Mae { $body } yn mynd ymlaen. Mae { $who } wedi derbyn bod yr hyn a wnaed ar ôl { $when } wedi’i golli.
button-accept-loss = Mynd ymlaen hebddo
title-accept-loss = Ydy e ar goll?
accept-loss-sure = Ni fydd pleidleisiau a phenderfyniadau ar ôl { $when } yn cyfrif. Bydd eich enw’n aros ar gofnod. Ni ellir tynnu hyn yn ôl.
