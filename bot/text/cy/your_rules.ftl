## The page

title-rules = Eich rheolau
    .members = Aelodau
    .quorum = Cworwm
    .majority = Mwyafrif
    .business = Mwyafrif gwahanol
    .spending = Gwariant
    .interests = Buddiannau
    .deputies = Dirprwyon a phrocsïau
    .remote = Rhwng cyfarfodydd
    .urgent = Penderfyniad brys
    .notice = Rhybudd
    .tasks = Tasgau
    .place = Cylchfa amser a gwyliau
    .confirmed = Unrhyw beth arall?
    .left = Wedi’u gadael i bobl
rules-topic = Rheol
    .members = Aelodau
    .quorum = Cworwm
    .majority = Mwyafrif
    .business = Busnes â mwyafrif gwahanol
    .spending = Gwariant
    .interests = Buddiannau
    .deputies = Dirprwyon a phrocsïau
    .remote = Pleidleisiau rhwng cyfarfodydd
    .urgent = Penderfyniad brys y cadeirydd
    .notice = Rhybudd
    .tasks = Tasgau
    .place = Cylchfa amser a gwyliau
    .confirmed = Rheolau y mae person yn eu cadarnhau
    .left = Wedi’u gadael i bobl
    .details = Manylion eraill
rules-intro = Man cychwyn yw’r rhain. Cymharwch bob un â’ch cylch gorchwyl eich hun.
rules-intro-unset = Gosodwch bob rheol fel y mae yn eich cylch gorchwyl.
rules-intro-coming = Bydd newid a gymeradwywyd yn dechrau ar { MEDDAL($day) }. Rydych chi’n newid y rheolau hynny, nid y rhai sydd mewn grym heddiw.
rules-intro-change = Ni fydd dim yn newid nes bod ail swyddog yn cymeradwyo.
rules-changed = { $topic } · wedi newid
rules-unset = Heb ei osod eto
rules-member-count = { $count } â phleidlais{ $others ->
    [0] {""}
   *[other] , a { $others } heb bleidlais
}
rules-to-meet = I gyfarfod heb benderfynu: { $rule }
rules-up-to = Hyd at { $amount }
rules-has-consensus = Ceisir consensws cyn pleidlais
rules-has-deferral = Gall aelod heb awdurdod ohirio penderfyniad
rules-started-by = Pwy all ddechrau un: { $who }
rules-called-by = Pwy all alw un: { $who }
rules-task-count = Tasgau â nodiadau atgoffa: { $count }
rules-place-line = { $zone }, gyda gwyliau cyhoeddus { $country }
    .none = { $zone }, heb wyliau cyhoeddus
rules-confirmed-ask = Dim ond y rheolau ar y dudalen hon y mae Quorate yn eu gwirio. Ychwanegwch unrhyw reol arall a allai wneud penderfyniad yn annilys, fel rhybudd o fusnes. Bydd { Y($chair) } yn ei chadarnhau cyn bod canlyniad yn derfynol.
activation-only = Dim ond y rheolau ar y dudalen hon y mae Quorate yn eu gwirio.
    .unlisted = Dim ond y rheolau a nodwyd ar gyfer y pwyllgor hwn y mae Quorate yn eu gwirio.
rules-votes-open = Gall aelodau weld sut y pleidleisiodd eraill.
    .some = Gall aelodau weld sut y pleidleisiodd eraill, ac eithrio mewn pleidlais gudd.
rules-left-count = Rheolau a all effeithio ar ganlyniadau, ac nad ydynt yn cael eu gwirio: { $count }
rules-details-line = Dyddiadau, enwau a sut mae darllen cymalau aneglur
button-rules-set = Gosod
button-rules-add = Ychwanegu
button-rules-source = Rheolau eraill
button-rules-document = Ychwanegu ein dogfen
button-rules-replace-document = Newid ein dogfen
button-rules-find = Chwilio ein dogfen
setup-source-nothing = Rhywbeth arall
setup-source-copy = Copïo { $name }
review-answer = { $question } Cyn: { $old }. Nawr: { $new }.
review-vote = { $role } (yn pleidleisio ar ran { $organisation })
    .lead = { $role } (yn bwrw pleidlais { $organisation })
    .none = { $role } (dim pleidlais)
review-renamed = Mae { $old } yn cael ei hailenwi’n { $new }, ac mae’r un person yn ei chadw.
review-signatories-vote = Mae pob llofnodwr yn aelod â phleidlais, ac ni all lofnodi penderfyniad y pleidleisiodd arno. Enwch un arall, neu gofynnwch i un beidio â phleidleisio.
rule-no-sundays = { $period }, heb y Sul na gwyliau cyhoeddus
rules-agreement = Mae angen eich cytundeb ar gyfer hyn.
button-rules-agree = Cytuno
button-rules-disagree = Anghytuno
review-nothing-else = Nid oes dim arall yn newid.
review-no-change = Nid oes unrhyw reol yn newid.
review-superseded = Bydd rheolau a gymeradwywyd yn gynharach yn disodli’r rhain ar { MEDDAL($day) }. Dewiswch y dyddiad hwnnw neu un hwyrach i gadw’r newid hwn.
finding-rules-unset = Mae rhai o’ch rheolau heb eu gosod eto
    .next = Dewiswch Newid rheolau i’w gosod.

## The document

rules-document-intro = Ychwanegwch eich cylch gorchwyl, i’w ddarllen wrth ymyl pob rheol. Nid yw hyn yn newid unrhyw reol.
rules-document-kept = Mae Quorate wedi darllen { $name }. Dewiswch Chwilio ein dogfen ar unrhyw reol.
rules-found-intro = Gall y chwiliad fethu cymal, felly darllenwch y ddogfen gyfan hefyd. Gwiriwch bob pennawd.
rules-found-headings = { $headings ->
    [none] Ni all y chwiliad ddweud pa gymal sy’n berthnasol. Darllenwch y ddogfen gyfan.
   *[other] Ni all y chwiliad ddweud pa gymal sy’n berthnasol. Edrychwch o dan y penawdau hyn: { $headings }
}

## Answers that several forms share

rules-answer = Ateb
    .keep = Cadw’r rheol bresennol
    .original = Mynd yn ôl at y rheol wreiddiol
    .yes = Ie
    .no = Na
    .quarter = Chwarter, wedi’i dalgrynnu i fyny
    .nearest-third = Y nifer agosaf at draean
    .third = Traean, wedi’i dalgrynnu i fyny
    .half = Hanner, wedi’i dalgrynnu i fyny
    .majority = Mwy na hanner
    .three-fifths = Tair rhan o bump (60%)
    .two-thirds = Dwy ran o dair
    .three-quarters = Tri chwarter (75%)
    .all = Pob un
    .other = Cyfran arall
    .voting = Y rhai sy’n pleidleisio o blaid neu yn erbyn
    .present = Y rhai sy’n bresennol ac a all bleidleisio
    .members = Pob aelod mewn swydd a all bleidleisio
    .roles = Pob rôl â phleidlais, hyd yn oed rhai gwag
    .every = Pob penderfyniad
    .spending = Gwariant
    .remote = Pleidleisiau rhwng cyfarfodydd
    .urgent = Penderfyniad brys y cadeirydd
    .england = Lloegr
    .wales = Cymru
    .scotland = Yr Alban
    .northern-ireland = Gogledd Iwerddon
rules-current = Y rheol bresennol: { $rule }
rules-clause = Rhif eich cymal
    .hint = Mae’n mynd gyda’r hyn a newidiwch yma. Ar ei ben ei hun, mae’n cywiro rhif y brif reol.
rules-phrase = Ymadrodd
    .agreement = Rhaid i { $role } gytuno.
    .others = Rheolau eraill
    .own-limit = Mae gwariant dros { $amount } angen cymeradwyaeth o’r tu allan i’r pwyllgor hwn.
    .own-rule = Nododd y pwyllgor y rheol hon heb rif cymal.

## Questions

rules-members-voters = Rolau â phleidlais
    .hint = Un ar bob llinell, fel “Pennaeth”, “6 x Ymddiriedolwr” neu “Cyfarwyddwr / Bwrdd Iechyd”. Rhestrwch unrhyw swydd y dylai’r cofnodion ei nodi.
rules-members-voteless = Aelodau heb bleidlais
rules-members-attendees = Eraill sy’n mynychu
rules-members-chair = Pa rôl yw { Y($chair) }?
    .hint = I ddewis rôl newydd, cadwch yn gyntaf.
    .no = Dim
rules-members-vice-chair = Pa rôl yw’r Is-gadeirydd?
    .no = Dim
rules-members-choose-officers = Dewiswch y swyddogion o’ch rhestr newydd, yna cadwch.
rules-members-new-chair = Pa rôl yw { Y($chair) }?
    .no = Dim
rules-members-new-vice-chair = Pa rôl yw’r Is-gadeirydd?
    .no = Dim
rules-members-first-alternate = Pa rôl sy’n cadeirio am yn ail?
rules-members-second-alternate = Gyda pha rôl arall?
rules-members-new-first-alternate = Pa rôl sy’n cadeirio am yn ail?
rules-members-new-second-alternate = Gyda pha rôl arall?
rules-members-check-names = Gwiriwch beth sydd wedi’i ailenwi, yna cadwch. Mae rôl a ailenwir yn cadw ei haelod, ei swydd a’i thasgau.
rules-members-became = Beth yw “{ $about }” nawr?
    .no = Wedi’i dileu
rules-members-organisation = Pa sefydliad yw “{ $about }”?
    .no = Sefydliad newydd
rules-members-lead = Pwy sy’n bwrw pleidlais { $about }?
    .hint = Os na fydd yn pleidleisio, rhaid i’w aelodau eraill sy’n pleidleisio gytuno.
    .no = Ei aelodau, os yw’r rhai sy’n pleidleisio’n cytuno
rules-members-unit = Pwy sydd â phleidlais?
    .seat = Pob aelod
    .organisation = Pob sefydliad
rules-quorum-share = Pa gyfran sy’n gorfod bod yn bresennol i benderfynu?
    .no = Dim cyfran, dim ond nifer
rules-quorum-base = O blith pwy?
    .in-post = Aelodau mewn swydd
    .seats = Pob rôl, hyd yn oed rhai gwag
    .organisations = Sefydliadau sydd â phleidlais
rules-quorum-least = Ac o leiaf faint?
rules-quorum-abstainers = A yw aelodau sy’n ymatal yn cyfrif tuag ato?
    .yes = Ydyn, mae pawb sy’n cymryd rhan yn cyfrif
    .no = Nac ydyn, dim ond y rhai sy’n pleidleisio Ie neu Na
rules-quorum-voteless = A yw aelodau heb bleidlais yn cyfrif tuag at y cworwm?
rules-quorum-needs = Pwy sy’n gorfod bod yn eu plith?
    .hint = Dewiswch rolau neu sefydliadau. Ar gyfer ail grŵp, dewiswch Rhagor o ddewisiadau.
    .chair = { Y($chair) }
    .organisations = Pob sefydliad
rules-quorum-needed = Faint o bobl o’r grŵp hwnnw?
    .hint = Rhowch 1 os yw unrhyw un ohonynt yn ddigon. Os yw’n wag, mae angen un o bob un a ddewisoch.
rules-quorum-also-needs = Pwy arall sy’n gorfod bod yn eu plith?
    .chair = { Y($chair) }
    .organisations = Pob sefydliad
rules-quorum-also-needed = Faint o bobl o’r ail grŵp hwn?
    .hint = Os yw’n wag, mae angen un o bob un a ddewisoch.
rules-quorum-meet-share = A all cyfran lai gyfarfod heb benderfynu?
rules-quorum-meet-least = Y nifer lleiaf a all gyfarfod
rules-majority-share = Pa gyfran sy’n gorfod pleidleisio o blaid?
rules-majority-base = O blith pwy?
rules-majority-tie = Beth os yw’r bleidlais yn gyfartal?
    .falls = Nid yw’n cael ei gario
    .casting = Mae gan { Y($chair) } ail bleidlais, sef pleidlais fwrw
    .only-vote = Mae’r person yn y gadair yn pleidleisio dim ond os yw’n gyfartal
rules-majority-failure = Beth os nad yw’n cael ei gario?
    .falls = Mae’n methu
    .returns = Mae’n dychwelyd i’r cyfarfod nesaf, yna’n mynd i anghydfod
rules-majority-consensus = Oes rhaid ceisio consensws cyn pleidlais?
    .yes = Oes
    .no = Nac oes
rules-majority-deferral = A all aelod heb awdurdod ohirio penderfyniad?
rules-business-ask = A oes angen ei fwyafrif ei hun ar unrhyw beth arall, fel newid eich rheolau neu ddiswyddo aelod?
rules-business-name = Pa fusnes?
    .hint = Er enghraifft, “Diswyddo aelod”. I ddileu math sydd wedi’i gadw, cliriwch hwn.
rules-business-share = Pa gyfran sy’n gorfod pleidleisio o blaid?
rules-business-base = O blith pwy?
rules-share = Yr union gyfran
    .hint = Er enghraifft, 80%, 4/5 neu “mwy na 2/3”. Mae’n golygu “o leiaf” oni bai eich bod yn ysgrifennu “mwy na”.
    .more-than = mwy na { $share }
rules-more = Rhagor o ddewisiadau: ail grŵp, a chworwm llai i gyfarfod
rule-special = Os oes cost, mae’r rheolau ar gyfer gwariant yn berthnasol hefyd
    .not-alone = Ni ellir ei benderfynu heb bleidlais gan y pwyllgor
    .counted = Mae angen y mwyafrif hwn hyd yn oed os nad oes neb yn gwrthwynebu
rule-organisations = y sefydliadau
rules-spending-larger = Oes angen mwyafrif mwy ar gyfer gwariant?
    .no = Nac oes
    .always = Bob amser
    .over = Dros swm penodol
    .at_least = Ar swm penodol neu drosto
rules-spending-amount = Y swm hwnnw, mewn { $currency }
rules-spending-share = Pa gyfran sy’n gorfod pleidleisio o blaid wedyn?
rules-spending-base = O blith pwy?
rules-spending-signatory = Pwy sy’n gorfod llofnodi pob gwariant hefyd?
    .no = Neb
    .own = Llofnodwr rydym ni’n ei enwi
    .parent = Llofnodwr o’r rhiant-bwyllgor
rules-spending-limit = Y mwyaf y gall y pwyllgor ei gymeradwyo, mewn { $currency }
    .hint = Mae gwariant mwy yn aros nes bod y { CAP($chair) } yn cadarnhau ei fod wedi’i gymeradwyo mewn man arall.
rules-interests-counted = A yw aelod sydd wedi’i wahardd yn cyfrif at y cworwm?
rules-interests-in-base = A yw’n cyfrif yn y cyfanswm y cyfrifir mwyafrif ohono?
rules-interests-self-ruling = A yw aelodau’n penderfynu drostynt eu hunain a ydynt am bleidleisio?
    .hint = Os na, { Y($chair) } sy’n dyfarnu.
rules-deputies-deputies = A all aelod anfon { $alternate }?
    .votes = Gall, sy’n pleidleisio ac yn cyfrif at y cworwm
    .counted = Gall, sy’n cyfrif at y cworwm ond na all bleidleisio
    .observes = Gall, dim ond i arsylwi
rules-deputies-chair-away = Pan fo { Y($chair) } yn absennol, a all { $alternate } ddechrau pleidleisiau a threfnu cyfarfodydd?
    .no = Na all
    .yes = Gall
    .members = Gall, a gall yr aelodau enwi un os nad oes un
rules-deputies-proxies = Sawl procsi all aelod ei ddal?
    .no = Dim
    .one = Un
    .two = Dau
    .any = Unrhyw nifer
rules-remote-carries = Pa fwyafrif sydd ei angen ar bleidlais rhwng cyfarfodydd?
    .no = Nid oes hawl i’w cynnal
    .same = Yr un mwyafrif ag mewn cyfarfod
    .half = Mwy na hanner yr holl aelodau
    .everyone = Pob aelod
rules-remote-starters = Pwy all ddechrau un?
rules-remote-days = Y nifer lleiaf o { $unit ->
    [working] ddiwrnodau gwaith
    [clear] ddiwrnodau clir
   *[other] ddiwrnodau
} y mae ar agor
rules-remote-ratified = A yw’n cael ei chadarnhau yn y cyfarfod nesaf?
rules-urgent-taker = Pwy all wneud penderfyniad brys?
    .no = Neb
    .chair = { Y($chair) }
    .if-away = { Y($chair) } neu, os yw i ffwrdd, yr Is-gadeirydd
    .officers = { Y($chair) } neu’r Is-gadeirydd
    .secretary = Yr ysgrifennydd
rules-urgent-agreeing = Pwy sy’n gorfod cytuno hefyd?
rules-urgent-limit = Hyd at ba gost, mewn { $currency }?
    .hint = Gadewch yn wag os nad oes terfyn.
rules-urgent-ratified = Beth mae’r cyfarfod nesaf yn ei wneud?
    .no = Mae’n derbyn adroddiad
    .yes = Mae’n cadarnhau’r penderfyniad
rules-notice-days = { CAP($about) }: { $unit ->
    [hours] oriau
   *[other] diwrnodau
} o rybudd
rules-notice-counting = Sut mae cyfrif rhybudd?
    .hint = Nid yw diwrnodau clir yn cynnwys diwrnod y rhybudd na’r cyfarfod.
    .clear = Diwrnodau clir
    .days = Diwrnodau
    .no-sundays = Diwrnodau clir, heb y Sul na gwyliau cyhoeddus
    .working = Diwrnodau gwaith clir
    .hours = Oriau
rules-notice-callers = Pwy all alw cyfarfod?
    .of = { CAP($about) }: pwy all alw un?
rules-tasks-intro = Gadewch ddyddiad cau yn wag i ddileu ei dasg. Mae’r tasgau eraill yn aros fel y maent.
rules-tasks-agenda-items = Eitemau agenda yn ddyledus ({ $period })
rules-tasks-papers = Papurau yn ddyledus ({ $period })
rules-tasks-minutes = Cofnodion yn ddyledus ({ $period })
rules-tasks-terms-review = Adolygu’r rheolau ({ $period })
rules-period = { $unit ->
    [days_before] diwrnodau cyn y cyfarfod
    [clear_days_before] diwrnodau clir cyn y cyfarfod
    [working_days_before] diwrnodau gwaith cyn y cyfarfod
    [days_after] diwrnodau ar ôl y cyfarfod
    [working_days_after] diwrnodau gwaith ar ôl y cyfarfod
    [every_weeks] wythnosau rhwng pob un
    [every_years] blynyddoedd rhwng pob un
    [every_months] misoedd rhwng pob un
   *[other] yn uned eich rheol
}
rules-tasks-frequency = Pa mor aml ydych chi’n cyfarfod?
    .hint = Rhowch rif.
rules-tasks-frequency-unit = Beth mae’r rhif hwnnw’n ei gyfrif?
    .every_weeks = Wythnosau rhwng cyfarfodydd
    .every_months = Misoedd rhwng cyfarfodydd
    .times_a_year = Cyfarfodydd y flwyddyn
rules-place-holidays = Gwyliau cyhoeddus pa wlad?
    .none = Dim gwyliau cyhoeddus
rules-place-region = Talaith neu ranbarth
    .hint = Gadewch yn wag ar gyfer gwyliau cenedlaethol yn unig.
rules-place-time_zone = Cylchfa amser
    .hint = Er enghraifft America/Chicago, neu Sydney. Gadewch yn wag os mai un sydd gan eich gwlad.
rules-place-currency = Arian cyfred
    .hint = Fel GBP, EUR neu AUD. Os na chaiff ei newid, mae’n dilyn y wlad. Ni ellir ei newid unwaith y bydd cost neu gyllideb.
rules-confirmed-intro = Bydd { Y($chair) } yn cadarnhau’r rheol hon cyn i bob penderfyniad y mae’n berthnasol iddo gael ei gario.
rules-confirmed-words = Beth mae’r rheol yn ei ddweud?
    .hint = I ddileu rheol sydd wedi’i chadw, cliriwch hwn.
rules-confirmed-applies = Pryd mae’n berthnasol?
rules-left-intro = Pa benderfyniadau all pob rheol eu hatal? Bydd { Y($chair) } yn ei chadarnhau cyn iddynt gael eu cario.
rules-left-applies = “{ $about }”
    .no = Nid yw’n effeithio ar ganlyniadau

## Why an answer can't be saved

rules-unfit = Newidiwch yr ateb hwn.
    .number = Rhowch rif cyfan o { $least } i { $most }.
    .unanswered = Atebwch y cwestiwn hwn.
    .currency = Rhowch god arian cyfred, fel GBP, EUR, USD neu AUD. Rhaid iddo fod â dau le degol.
    .currency-fixed = Cadwch { $code }. Ni ellir newid yr arian cyfred, gan fod gan y pwyllgor gost neu gyllideb eisoes.
    .other-currency = Rhowch y swm mewn { $code }, neu newidiwch yr arian cyfred wrth ymyl y gylchfa amser yn gyntaf.
    .too-long = Cwtogwch hwn i { $most } nod.
    .replace-whole = Dewiswch ateb yma hefyd. Dim ond cadw’r rheol bresennol neu ei disodli’n gyfan y gall y ffurflen hon.
    .role-unreadable = Gwiriwch “{ $line }”. Mae hyd at { $most } nod mewn llinell, a gall ddechrau â rhif, fel “6 x Ymddiriedolwr”.
    .role-twice = Mae “{ $line }” wedi’i restru ddwywaith. Ar gyfer dau berson, ysgrifennwch “2 x { $line }”.
    .role-count = Gwiriwch “{ $line }”. Ar gyfer sawl person, ysgrifennwch hi fel “6 x Ymddiriedolwr”. Ar gyfer un, rhowch “1 x” o’i blaen.
    .too-many-roles = Rhowch hyd at { $most } o rolau. Cyfanswm y llinellau hyn yw { $count }.
    .no-chair = Ychwanegwch linell ar gyfer yr un person sy’n cadeirio. Os yw’n un o’r aelodau a restrir, tynnwch 1 o’r nifer hwnnw.
    .officer-removed = Cadwch “{ $line }” ar gyfer un person, gan fod swydd gan y rôl honno.
    .lead-removed = Dewiswch rôl arall. Nid yw “{ $line }” bellach yn un person sy’n pleidleisio ar ran y sefydliad hwn.
    .role-chosen-twice = Dewiswch linell arall, neu Wedi’i dileu. Dim ond un rôl all ddod yn “{ $line }”.
    .role-has-tasks = Cadwch “{ $line }” ar gyfer un person, gan fod tasgau gan y rôl honno. Ychwanegwch y lleill â theitl gwahanol.
    .named-in-rule = Cadwch “{ $line }”, neu newidiwch y rheol sy’n ei enwi yn gyntaf.
    .same-officer = Dewiswch rôl wahanol ar gyfer pob swydd.
    .no-organisation = Rhowch un sefydliad i “{ $line }”, fel “{ $line } / Bwrdd Iechyd”.
    .votes-counted = Dewiswch Na. Dim ond y rhai sy’n pleidleisio Ie neu Na y mae’r cworwm hwn yn eu cyfrif.
    .organisations-vote = Dewiswch Sefydliadau sydd â phleidlais. Mae’r cworwm hwn yn cyfrif pleidleisiau, ac mae gan bob sefydliad un.
    .organisations-counted = Dewiswch Na. Dim ond y rhai sydd â phleidlais y mae cworwm o sefydliadau yn eu cyfrif.
    .no-quorum = Dewiswch gyfran, neu rhowch rif isod.
    .share = Rhowch gyfran fel 80%, 4/5 neu “mwy na 2/3”, neu dewiswch un o’r rhestr.
    .no-group = Dewiswch y rolau neu’r sefydliadau uchod, neu cliriwch y rhif hwn.
    .every-organisation = Cliriwch y rhif hwn, na all fynd gyda “Pob sefydliad”, neu dewiswch y sefydliadau wrth eu henwau.
    .group-too-small = Rhowch { $most } ar y mwyaf, neu dewiswch fwy o rolau uchod. Dyna faint o bobl sydd ynddynt.
    .role-in-quorum = Cadwch “{ $line }”, neu tynnwch y rôl o’r cworwm yn gyntaf, gan ei fod yn ei henwi.
    .name-taken = Dewiswch enw arall. Mae’r enw hwn gan fath arall o benderfyniad yn barod.
    .type-in-use = Cadwch y math hwn, neu newidiwch yn gyntaf y rheol y mae person yn ei chadarnhau ar ei gyfer: { $line }
    .no-amount = Rhowch y swm.
    .when-larger = Dewiswch pryd mae hyn yn berthnasol, neu ni fyddai’r swm na’r mwyafrif yn cael effaith.
    .not-larger = Dewiswch fwyafrif mwy. Mae hwn yr un fath ag ar gyfer penderfyniadau eraill.
    .not-allowed = Caniatewch hyn yn gyntaf, neu ni fyddai’r atebion eraill yn cael effaith.
    .no-starter = Dewiswch o leiaf un.
    .agrees-with-self = Dewiswch rôl arall. Ni all yr Is-gadeirydd wneud y penderfyniad a chytuno iddo hefyd.
    .time-zone = Rhowch gylchfa amser fel Europe/London.
    .zone-unknown = Rhowch gylchfa amser fel { $zone }.
    .zone-fixed = Rhowch le, fel { $zone }. Nid yw “{ $typed }” yn dilyn troi’r clociau.
    .zone-abroad = Rhowch gylchfa amser yn y wlad hon, fel { $zone }. I gadw { $old }, rhowch { $city }.
    .region = Rhowch dalaith neu ranbarth yn y wlad hon, fel { $region }, neu gadewch hwn yn wag.
    .no-regions = Gadewch hwn yn wag. Nid oes gan Quorate wyliau rhanbarthol ar gyfer y dewis hwn.
    .nothing-to-cite = Cliriwch hwn, neu gosodwch reol uchod. Nid oes rheol yma i roi rhif iddi.
    .too-many-rules = Cyfunwch rai rheolau. Y terfyn yw { $most }.
    .detail-conflicts = Yn gyntaf, newidiwch yr ateb o dan Manylion eraill sy’n dibynnu ar hyn: { $line }
    .conflicts = Newidiwch yr ateb hwn. Mae rheol arall yn dibynnu arno: { $line }
    .quorum-never-met = Newidiwch yr ateb hwn. Ni ellid byth gael cworwm gyda { $members } aelod.
    .quorum-never-met-between = Newidiwch yr ateb hwn. Ni fyddai cworwm byth mewn pleidlais rhwng cyfarfodydd, gan na all aelodau heb bleidlais gymryd rhan.
    .meeting-needs-more = Newidiwch yr ateb hwn. Byddai angen { $meet } i gyfarfod, ond dim ond { $decide } i benderfynu.
    .vote-never-met = Newidiwch yr ateb hwn. Ni ellid byth gario “{ $line }” gyda { $members } pleidlais.
    .spending-needs-fewer = Newidiwch yr ateb hwn. Byddai angen { $spending } pleidlais ar gyfer gwariant, ond { $ordinary } ar gyfer penderfyniadau eraill.

## Worked examples

rules-examples = Profwch y rheolau hyn. Beth mae eich cylch gorchwyl eich hun yn ei ddweud?
    .quorum = Gall cyfarfod benderfynu gyda dim ond { $count } yn bresennol: ie neu na? Y rhain ydynt: { $roles }.
    .votes = { $yes } { $unit ->
        [organisation] o’r sefydliadau
       *[other] o’r aelodau
     } o blaid a { $no } yn erbyn{ $rest ->
        [0] {""}
       *[other] { $channel ->
            [remote] , heb ateb gan { $rest }
           *[other] , gyda { $rest } yn ymatal
         }
     }
    .left-out = Nid yw’r pleidleisiau isod yn cynnwys y person yn y gadair.
    .meeting = Mae { $votes }. Derbynnir y cynnig: ie neu na?
    .tie = Mae { $votes }, ac mae’r { CAP($chair) } am iddo gael ei dderbyn. Derbynnir y cynnig: ie neu na?
    .spending = Mae { $votes }. Mae hynny’n ddigon i wario union { $cost }: ie neu na?
    .remote = Mewn pleidlais rhwng cyfarfodydd, mae { $votes }. Derbynnir y cynnig: ie neu na?
    .notice = { CAP($kind) }: { $held }. Anfonir yr hysbysiad yn y bore: { $given }. Mae hynny mewn pryd: ie neu na?
    .differs = Dewiswch Newid rheolau, neu gwiriwch eich ateb. Ateb y rheolau uchod yw { $outcome ->
        [yes] Ie
       *[no] Na
     }.
