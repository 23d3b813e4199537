### Setting up a committee and changing its rules.

## The steps

title-setup = Sefydlu pwyllgor
title-setup-terms = Pwyllgor
title-setup-own = Gludo eich rheolau
title-setup-questions = Deg cwestiwn
title-setup-blanks = Manylion i’w llenwi
title-setup-people = Aelodaeth
title-setup-list = Gwirio’r rhestr
title-setup-officers = Swyddogion
title-setup-days = Dyddiadau penodi
title-setup-review = Gwirio ac anfon
title-setup-dropped = Drafft wedi’i ddileu
submit-setup = Cadw a pharhau
close-setup = Cau
setup-step = { $pages ->
    [1] Cam { $number } o { $of }
   *[other] Cam { $number } o { $of }, tudalen { $page } o { $pages }
 }
setup-unnamed = Pwyllgor newydd
setup-state-resume = Drafft
setup-state-change = Drafft o reolau newydd
setup-state-take-back = Yn aros am gymeradwyaeth
setup-drop-sure = Bydd popeth a roddwyd yn y drafft hwn yn cael ei golli.
setup-dropped = Mae’r drafft wedi’i ddileu. Nid oes dim wedi newid.
button-setup-new = Sefydlu pwyllgor
button-setup-resume = Parhau
button-setup-take-back = Tynnu’n ôl a golygu
button-setup-back = Yn ôl
button-setup-drop = Dileu’r drafft

## Step 1: the committee

setup-source = Cylch gorchwyl
setup-source-own = Gludo eich ffeil eich hun
setup-source-kept = Ein rheolau presennol
setup-name = Enw’r pwyllgor
setup-key = Enw byr ar gyfer cyfeirnodau
    .hint = Er enghraifft, “cluster” yn cluster-2026-1. Gadewch yn wag i’w seilio ar yr enw.
setup-channel = Sianel
    .hint = Bydd pawb ynddi, gan gynnwys gwesteion, yn gweld penderfyniadau ac agendâu. Teipiwch /invite @Quorate yno’n gyntaf.
setup-language = Iaith y sianel
    .hint = Mae pawb yn dewis iaith eu negeseuon preifat.
setup-holds_from = Pryd mae’r newid yn dod i rym?
    .hint = Bydd pleidleisiau sydd eisoes ar agor yn cadw’r hen reolau.
setup-agreed = Pwy gytunodd ar hyn, a phryd?
    .hint = Er enghraifft: cyfarfod 14 Ebrill 2026, cofnod 7.

## Step 2: the rules

setup-own-intro = Gludwch eich ffeil YAML. Rhannwch hi rhwng llinellau os yw dros 3,000 o nodau.
setup-own = Rhan { $number }
button-setup-parts = Rhagor o rannau
setup-blanks-intro = Llenwch y manylion ar gyfer eich pwyllgor.
setup-numbers = Rhifau wedi’u cyfrifo
setup-readings = Dehongli
setup-blank-clause = Cymal { $clause }.
setup-blank-proposed = Yn ôl y cymal: { $number }.
setup-no-organisation = Dim un
button-setup-later = Llenwi eto
setup-later-note = Bydd angen y manylion hyn cyn cymeradwyo.

setup-questions-intro = Newidiwch unrhyw ateb parod sy’n wahanol i’ch rheolau.
asked-name = Beth yw enw’r pwyllgor?
    .usual = Pwyllgor
asked-members = Pa rolau sydd ar y pwyllgor?
    .hint = Un ar bob llinell, neu gyda choma rhyngddynt. Mae “Cynghorydd x7” yn ychwanegu 7. Rhowch “(dim pleidlais)” ar ôl rôl heb bleidlais.
    .usual = Cadeirydd, Is-gadeirydd, Ysgrifennydd, Trysorydd, Aelod x3
asked-no-vote = (dim pleidlais)
asked-chair = Pa rolau yw’r Cadeirydd a’r Is-gadeirydd?
    .hint = Er enghraifft, “Llywydd, Trysorydd”. Gadewch yn wag ar gyfer y ddwy rôl gyntaf sydd â phleidlais.
asked-quorum = Beth yw’r cworwm?
    .majority = Mwy na hanner yr aelodau
    .half = Hanner yr aelodau
    .third = Traean yr aelodau
    .quarter = Chwarter yr aelodau
    .two-thirds = Dwy ran o dair o’r aelodau
    .number = { $count } aelod
asked-vote = Pa fwyafrif sydd ei angen ar gyfer penderfyniad cyffredin?
    .majority = Mwy na hanner y rhai sy’n pleidleisio
    .majority-present = Mwy na hanner y rhai sy’n bresennol
    .majority-members = Mwy na hanner yr holl aelodau
    .two-thirds = Dwy ran o dair o’r rhai sy’n pleidleisio
    .two-thirds-members = Dwy ran o dair o’r holl aelodau
    .three-quarters = Tri chwarter y rhai sy’n pleidleisio
    .three-quarters-members = Tri chwarter yr holl aelodau
    .all = Pawb sy’n pleidleisio
    .all-members = Pob aelod
asked-money = Pa fwyafrif sydd ei angen ar gyfer gwariant?
    .same = Yr un fath ag unrhyw bleidlais arall
asked-money_from = Os yw’r mwyafrif hwnnw’n wahanol, pryd mae’n berthnasol?
    .hint = Er enghraifft, £500 neu “Contractau dros flwyddyn”. Gadewch yn wag ar gyfer pob gwariant.
asked-tie = Beth sy’n digwydd os yw’r bleidlais yn gyfartal?
    .casting = Mae gan y Cadeirydd bleidlais fwrw
    .lost = Mae’r cynnig yn methu
asked-between = A all aelodau bleidleisio rhwng cyfarfodydd?
    .no = Na allant, dim ond mewn cyfarfodydd
    .number = Gallant, gydag o leiaf { $count ->
    [two] 2 ddiwrnod
   *[other] { $count } diwrnod
 } i bleidleisio
asked-notice = Sawl diwrnod clir o rybudd sydd ei angen cyn cyfarfod?
    .hint = Peidiwch â chyfrif diwrnod yr hysbysiad na diwrnod y cyfarfod.
    .no = Dim
    .number = { $count ->
    [two] 2 ddiwrnod
   *[other] { $count } diwrnod
 }
asked-conflicts = A yw aelod sy’n methu pleidleisio oherwydd buddiant yn cyfrif tuag at y cworwm?
    .away = Nac ydy, nid yw’r aelod yn cyfrif
    .counted = Ydy, mae’r aelod yn dal i gyfrif
asked-answer-unreadable = Dewiswch un o’r rhain yn lle “{ $answer }”: { $answers }
asked-chair-unknown = Rhowch rôl o’ch rhestr, er enghraifft “{ $near }”. Nid yw “{ $name }” arni
asked-chair-unreadable = Rhowch un rôl ar gyfer y Cadeirydd ac un wahanol ar gyfer yr Is-gadeirydd

## The files written from the ten questions

asked-written = Wedi creu: { $terms }, { $cases }. Achosion, pob un yn pasio: { $count }.
asked-comment = Wedi’i greu o ddeg ateb. Rhowch eich geiriad a’ch rhifau cymalau eich hun yn lle’r rhain.
asked-comment-cases = Y canlyniadau disgwyliedig o dan y rheolau hyn. Golygwch neu ychwanegwch achosion, yna rhedwch: quorate check
asked-title-ordinary = Cyffredin
asked-title-money = { $what ->
    [sum] Gwariant o { $sum } neu fwy
    [over] Gwariant dros { $sum }
    [class] { $sum }
   *[any] Gwariant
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

## Step 3: membership

setup-people-intro = Gludwch eich rhestr aelodau, neu dewiswch rywun ar gyfer pob rôl. Gadewch swyddi gwag heb enw.
setup-chair-needed = Mae angen hwn, oni bai bod eich rhestr yn enwi’r person.
setup-roster = Rhestr aelodau
    .hint = Gludwch rolau ac enwau o Excel, Word neu e-bost. Mae’r rhestr yn disodli’r hyn a ddewiswch isod.
setup-file = Neu uwchlwythwch y rhestr
    .hint = Ffeil .xlsx neu .csv. Mae’n disodli’r hyn sydd wedi’i ludo uchod.
setup-seats = Aelodau
setup-attendees = Hefyd yn bresennol
list-file-old = Cadwch y llyfr gwaith fel .xlsx heb gyfrinair, a’i uwchlwytho eto.
list-file-too-large = Uwchlwythwch ffeil sy’n 2 MB neu lai.
list-file-encoding = Yn eich taenlen, dewiswch Cadw Fel, ac yna CSV UTF-8 neu Lyfr Gwaith Excel (.xlsx). Nid testun UTF-8 yw’r ffeil hon, felly gallai enwau gael eu camddarllen.
list-file-no-table = Cadwch y rhestr fel .xlsx neu .csv. Nid oes tabl yn y ffeil hon.
file-not-read = Rhowch gynnig arall arni. Ni anfonodd Slack y ffeil.
setup-list-intro = { $doubts ->
    [0] Gwiriwch y rhestr cyn ei chadw.
    [one] Mae 1 rhes yn aneglur. Cywirwch hi er mwyn cadw’r rhestr.
   *[other] Mae { $doubts } rhes yn aneglur. Cywirwch nhw er mwyn cadw’r rhestr.
 }
setup-list-understood = Aelodaeth
setup-list-vacant = Gwag
setup-list-since = { $who }, ers { $day }
setup-list-left-out = Wedi’u hepgor, gan na chafodd rôl nac enw eu hadnabod: { $rows }
setup-list-unused = Colofnau heb eu defnyddio: { $names }
setup-list-deputies = Bydd aelodau’n enwi eu dirprwyon eu hunain ar ôl sefydlu’r pwyllgor.
setup-list-nobody = Neb: mae’r rôl yn wag
setup-list-outside = Cyswllt, sy’n cael copïau ond ni all weithredu
setup-list-skip = Hepgor y rhes hon
setup-list-empty = Peidiwch â dewis neb os yw’r rôl yn wag.
setup-list-no-day = Gadewch yn wag os nad ydych yn gwybod.
button-setup-list = Golygu’r rhestr

## Steps 4 and 5: officers and dates

setup-officers-intro = Rhaid i’r { CAP($chair) } a’r ysgrifennydd fod yn ddau berson gwahanol. Bydd un yn cymeradwyo gwaith y llall.
setup-officers = { CAP($office) }
setup-outside = { CAP($office) } y tu allan i’r man gwaith Slack hwn
    .hint = Un ar bob llinell: Enw <enw@enghraifft.cymru>
button-setup-outside = Pobl y tu allan i Slack
office-secretariat = ysgrifennydd
office-signatory = llofnodwr awdurdodedig
office-authorised-officers = swyddogion awdurdodedig
office-integrated-executive-group = Grŵp Gweithredol Integredig y Bwrdd Partneriaeth Rhanbarthol
office-pooled-fund-managers = rheolwyr y cronfeydd cyfun
setup-since-all = Pryd cafodd pobl eu penodi?
    .hint = Mae cyfnodau swydd yn cyfrif o’r dyddiad hwn, ond nid tasgau blynyddol. Gadewch yn wag ar gyfer y dyddiad cymeradwyo.
button-setup-each-date = Dyddiadau unigol
first-day-line = { CAP($place) }: { $person }, ers { $day }
first-day-all = { $own ->
    [0] Pawb
   *[other] Pawb arall
 }: ers { $day }
first-day-live = { $own ->
    [0] Pawb
   *[other] Pawb arall
 }: o’r dyddiad cymeradwyo

## Step 6: check and send

submit-setup-review = Anfon i’w gymeradwyo
submit-setup-look = Adnewyddu
button-setup-blanks = Newid rheolau
button-setup-people = Newid pobl
button-setup-officers = Newid swyddogion
button-setup-days = Newid dyddiadau
button-setup-terms = Newid yr hanfodion
review-check = Cymharwch y rheolau hyn â’ch cylch gorchwyl.
review-not-ready = Cywirwch y rhain cyn anfon
review-blanks-missing = Dewiswch Newid rheolau i gwblhau manylion y cylch gorchwyl (ar ôl: { $count }).
review-no-signatory = { $gap } Ni all neb lofnodi { $what ->
    [spending] gwariant
   *[decisions] penderfyniadau
 } nes i chi ychwanegu un.
    .gap = Dim llofnodwr eto.
review-ready = Ni fydd dim yn dod i rym nes bydd { $who } yn cymeradwyo.
review-ready-unnamed = Ni fydd dim yn dod i rym nes bydd ail berson yn cymeradwyo.
review-looking = Mae’r rheolau’n dal i gael eu gwirio. Adnewyddwch ymhen ychydig.
review-not-yours = Dim ond { Y($chair) } neu’r ysgrifennydd all anfon hwn i’w gymeradwyo. Mae eich drafft wedi’i gadw.
review-warnings = Gwerth eu gwirio
review-leavers = Bydd y bobl hyn yn colli eu rôl
review-leavers-next = I roi rôl arall iddynt, teipiwch /quorate appoint pan fydd y rheolau newydd mewn grym.
    .away = Pan fydd y rheolau newydd mewn grym, gallwch roi rôl arall iddynt yn Slack.
review-changes = Beth sy’n newid
review-people = Pobl
review-members = { $count } aelod, { $vacancies ->
    [0] dim swyddi gwag
   *[other] { $vacancies } swydd wag
 }
review-full-strength = Mae’r rhifau uchod yn tybio bod pob rôl wedi’i llenwi.
review-office-chair = { CAP($chair) }: { $who }
review-office-vice-chair = Is-gadeirydd: { $who }
review-office-alternate-chair = { CAP($chair) } am yn ail: { $who }
review-signatory = llofnodwr
officer-line = { CAP($office) }: { $who }
review-body = Pwyllgor
review-terms = Cylch gorchwyl: { $title }
review-key = Enw byr: { $key }
review-parent = Pwyllgor uwch: { $name }
review-parent-default = Pwyllgor uwch: { $name }, sef yr un y mae’r rheolau hyn yn ei enwi. I ddewis un arall, newidiwch y swyddogion.
setup-parent-default = Os gadewch hwn yn wag, y pwyllgor uwch yw { $name }, am fod y rheolau hyn yn ei enwi.
review-channel = Sianel: #{ $name }
review-language = Iaith: { $languages }
review-public = Gall unrhyw un yn y man gwaith Slack ymuno â’r sianel hon a gweld penderfyniadau ac agendâu.
review-shared = Mae’r sianel hon yn cael ei rhannu â man gwaith Slack arall. Gall pobl yno weld penderfyniadau.
review-holds = Mewn grym o { MEDDAL($day) }
review-agreed = Cytunwyd: { $agreed }
review-seats = Aelodaeth
review-vacant = Gwag: { $seats }
review-attendees = Eraill sy’n mynychu
review-unplaced = Dilëwyd rolau’r bobl hyn, felly ni chânt eu hychwanegu: { $who }. I’w cadw, tapiwch Newid pobl.
review-listed-twice = Mae { $who } ar y rhestr fel { $roles }. I gadw un rôl, tapiwch Newid pobl.
review-days = Dyddiadau penodi
review-blanks = Manylion eraill
review-blank = { $question } { $value }
review-own-number = { $question } { $value } (yn ôl y cymal: { $meant })
review-cut = Mae’r gweddill yn rhy hir i Slack ei ddangos.
setup-submitted = Wedi’i anfon i’w gymeradwyo.
    .next = Cewch neges pan fydd { $who } yn ymateb.
parent-now = Rhiant-bwyllgor: { $name }

## The list of rules

rule-default = { $rule } (rhagosodiad)
rule-clauses = { $rule } (cymalau { $clauses })
rule-not-allowed = Dim hawl
rule-not-set = heb ei bennu eto
rule-then-ratified = { $rule }, yna cadarnhau yn y cyfarfod nesaf
rule-in-channel = { $channel ->
    [meeting] Mewn cyfarfod
    [urgent] Ar gyfer penderfyniad brys y cadeirydd
   *[remote] Rhwng cyfarfodydd
 }: { $rule }
rule-length = { $count } { $unit ->
    [hours] awr
   *[other] { $count ->
        [two] ddiwrnod
       *[other] diwrnod
     }
 }{ $unit ->
    [working] { " " }gwaith
    [clear] { " " }clir
    [clear-working] { " " }gwaith clir
   *[other] { "" }
 }

rule-quorum = Cworwm ar gyfer penderfyniadau
rule-no-quorum = dim angen un
rule-including = { $rule }, gan gynnwys { $who }
rule-and-also = { $first }, a hefyd { $second }
rule-some-of = o leiaf { $count } o blith { $who }
rule-office-chair = { Y($chair) }
rule-office-vice-chair = yr Is-gadeirydd
rule-office-alternate-chair = { $chair } am yn ail
rule-voteless = { $counted ->
    [yes] Mae aelodau heb bleidlais yn cyfrif tuag at y cworwm
    [named] Dim ond lle mae’r cworwm yn eu henwi y mae aelodau heb bleidlais yn cyfrif
   *[no] Nid yw aelodau heb bleidlais yn cyfrif tuag at y cworwm
 }
rule-to-continue = I barhau ar ôl cael cworwm: { $rule }
rule-fallback = { $when ->
    [meeting] Os daw’r eitem yn ôl i gyfarfod arall
    [later] O ymgais { $attempt } ymlaen
   *[now] Os nad oes cworwm
 }, mae hyn yn ddigon: { $rule }
rule-with-vote = { $rule }; mwyafrif: { $vote }

rule-ordinary = Penderfyniadau cyffredin
rule-spending = Gwariant
rule-spending-same = Dim rheol arbennig
rule-plus-signatory = { $rule }, a llofnodwr
rule-unless-vetoed = { $rule }, oni bai bod feto
rule-ratification-only = Cadarnhau mewn cyfarfod heb bleidlais
rule-if-vote-called = Os bydd aelod yn galw pleidlais: { $rule }
rule-silence = Mae peidio ag ymateb yn cyfrif fel cytuno ar ôl { $count ->
    [two] 2 ddiwrnod
   *[other] { $count } diwrnod
 }
rule-voters = Pwy all bleidleisio: { $who }
rule-own-quorum = Cworwm: { $rule }
rule-own-notice = Rhybudd: { $rule }
rule-not-between = Nid drwy bleidlais rhwng cyfarfodydd

rule-voting = Pleidleisio
rule-vote-cast-by = { $organisation }: yn cael ei bwrw gan { $who }
rule-vote-shared-by = { $organisation }: yn cael ei rhannu gan { $who }
rule-more-organisations = Sefydliadau eraill: { $count }
rule-by-organisation = Mae gan bob sefydliad 1 bleidlais
rule-shown = { $shown ->
    [never] Mae’r pleidleisiau’n gudd
   *[as-cast] Mae’r pleidleisiau i’w gweld wrth iddynt gael eu bwrw
 }
rule-not-at-meetings = Dim penderfyniadau mewn cyfarfodydd

rule-tie = Pleidlais gyfartal
rule-tie-outcome = { $outcome ->
    [casting] Mae gan { Y($chair) } bleidlais fwrw
    [only-vote] Dim ond os yw’r bleidlais yn gyfartal y bydd y person yn y gadair yn pleidleisio
    [only-vote-in-total] Dim ond os yw’r bleidlais yn gyfartal y bydd y person yn y gadair yn pleidleisio, ac yna mae’n cyfrif yn y cyfanswm
    [carried] Mae’r cynnig yn cael ei dderbyn. Dim pleidlais fwrw
    [referred] Cyfeirio at y cyfarfod nesaf. Dim pleidlais fwrw
    [above] Cyfeirio at y pwyllgor uwch. Dim pleidlais fwrw
    [not-carried] Heb ei dderbyn. Dim pleidlais fwrw
   *[lost] Mae’r cynnig yn methu. Dim pleidlais fwrw
 }
rule-tie-can-carry = Wedi’i dderbyn os oes digon o bleidleisiau o blaid
rule-otherwise = Fel arall: { $rule }
rule-failure = Os na chaiff ei dderbyn
rule-step = { $step ->
    [referred] cyfeirio at y cyfarfod nesaf
    [deferred] gohirio tan y cyfarfod nesaf
    [disputed] mynd i’r weithdrefn anghydfod
   *[lost] mae’n methu
 }
rule-next-step = { $rule }. Os na chaiff ei dderbyn eto: { $step }

rule-between = Pleidleisiau rhwng cyfarfodydd
rule-open = { $limits ->
    [least] ar agor am o leiaf { $least }
    [exactly] ar agor am { $least }
    [most] ar agor am hyd at { $most }
    [least-most] ar agor am o leiaf { $least } a hyd at { $most }
   *[none] mae hawl
 }
rule-urgent = Penderfyniad brys y cadeirydd
rule-urgent-allowed = Mae hawl os oes brys
rule-urgent-spending = { $rule }. Mae angen llofnodwr ar gyfer gwariant
rule-urgent-by = Pwy all benderfynu: { $who }

rule-notice = Rhybudd o gyfarfodydd
rule-no-minimum = dim isafswm
rule-notice-both = { $rule }, neu { $count } ar gyfer cyfarfod arbennig

rule-frequency = Amlder cyfarfodydd
rule-deadlines = Dyddiadau cau
rule-deadline = { $task ->
    [agenda-items] Eitemau agenda
    [papers] Papurau
   *[minutes] Cofnodion drafft
 }: { $period } { $side ->
    [before] cyn y cyfarfod
   *[after] ar ôl y cyfarfod
 }

rule-interests = Buddiannau
rule-barred = { $counts ->
    [yes] Mae aelod sydd wedi’i atal rhag pleidleisio yn dal i gyfrif tuag at y cworwm mewn cyfarfod
   *[no] Nid yw aelod sydd wedi’i atal rhag pleidleisio yn cyfrif tuag at y cworwm
 }
rule-barred-in-total = Mae’r aelod hwnnw’n dal i gyfrif yn y cyfanswm wrth gyfrifo mwyafrif
rule-members-decide = Yr aelod sy’n datgan buddiant sy’n penderfynu a fydd yn pleidleisio

rule-deputies-word = { $word ->
    [deputy] Dirprwyon
   *[other] Dirprwyon
 }
rule-cover = { $deputies } a phrocsïau
rule-cover-allowed = { $allowed ->
    [both] Mae hawl i’r ddau
    [deputies] { $deputies } yn unig
    [proxies] Procsïau yn unig
   *[neither] Dim hawl
 }
rule-proxy-limit = { $rule }. Nifer y procsïau y gall aelod eu dal: { $count }
rule-proxy-any = { $rule }. Gall aelod ddal unrhyw nifer o brocsïau
rule-deputy-limit = { $deputies }: dim ond { $count } all weithredu ar yr un pryd, yn y drefn y cawsant eu henwi
rule-deputies-no-vote = { $deputies }: dim pleidlais
rule-deputies-counted = { $deputies }: yn cyfrif tuag at y cworwm
rule-deputies-not-counted = { $deputies }: ddim yn cyfrif tuag at y cworwm
rule-chairs-deputy = Pan fo { Y($chair) } yn absennol, mae gan { $alternate } yr un pwerau dros bleidleisiau, cyfarfodydd ac agendâu
    .members = Pan fo { Y($chair) } yn absennol, mae gan { $alternate } yr un pwerau dros bleidleisiau, cyfarfodydd ac agendâu. Os nad oes un, gall yr aelodau enwi un

## A quorum or majority in the list of rules

rule-count = { $amount } { $what ->
    [present] yn bresennol
    [voting] yn pleidleisio o blaid neu yn erbyn
    [against] yn erbyn
   *[for] o blaid
 }
rule-count-other = { $counted }: { $amount }
rule-number = { $shape ->
    [each] { $count }
    [most] { $count ->
        [0] dim un
       *[other] hyd at { $count }
     }
    [all] { $total ->
        [2] y ddau
       *[other] pob un o’r { $total }
     }
   *[of] { $count } o’r { $total }
 }
rule-unit-members = { $number } { $total ->
   *[other] aelod
 }
rule-unit-voters = { $number } { $total ->
   *[other] aelod
 } â phleidlais
rule-unit-organisations = { $number } { $total ->
   *[other] sefydliad
 }
rule-unit-votes = { $number } { $total ->
    [zero] bleidlais
    [one] bleidlais
    [two] bleidlais
    [many] phleidlais
   *[other] pleidlais
 }
rule-share = { $op ->
    [more_than] dros
    [at_most] ar y mwyaf
    [fewer_than] o dan
   *[at_least] o leiaf
 } { MEDDAL($share) } { $base }
rule-share-whole = { $op ->
    [more_than] mwy na nifer
    [at_most] hyd at nifer
    [fewer_than] llai na nifer
   *[at_least] pob un o blith
 } { $base }
rule-rounded-down = { $amount }, wedi’i dalgrynnu i lawr,
rule-adjusted = { $amount } { $sign ->
    [minus] minws
   *[plus] plws
 } { $count }
rule-each-organisation = { $rule } o bob sefydliad
rule-not = nid ({ $rule })
rule-note-among = gan gyfrif y rhain yn unig: { $who }
rule-note-weighted = wedi’u pwysoli yn ôl { $by }
rule-note-capped = gan gyfrif hyd at { $count } o bob sefydliad
rule-note-vacancies = { $counted ->
    [yes] mae swyddi gwag yn cyfrif
   *[no] nid yw swyddi gwag yn cyfrif
 }
rule-note-floor = byth llai na { $count }
rule-note-also = hefyd { $share }
rule-share-nearest = y nifer agosaf at draean o blith { $base }
rule-share-table = nifer sy’n dibynnu ar { $base }
rule-note-turnout = os bydd pawb yn cymryd rhan
rule-set-for = y pleidleisiau o blaid
rule-set-against = y pleidleisiau yn erbyn
rule-set-abstain = y rhai sy’n ymatal
rule-set-votes_cast = y pleidleisiau a fwriwyd
rule-set-responded = y rhai sy’n pleidleisio neu’n ymatal
rule-set-votes_present = y pleidleiswyr sy’n bresennol
rule-set-silent = y rhai nad ydynt yn ymateb
rule-set-eligible = y rhai sy’n cael pleidleisio
rule-set-entitled = yr aelodau sydd â phleidlais
rule-set-seats = yr aelodaeth lawn
rule-set-in_post = yr aelodau sydd mewn swydd
rule-set-present = y rhai sy’n bresennol
rule-set-absent = y rhai sy’n absennol
rule-set-recused = y rhai sydd wedi’u hatal oherwydd buddiant
rule-set-vacant = y swyddi gwag

## Approval

activation-asked = Cymeradwyo rheolau { $body }
activation-asked-change = Cymeradwyo rheolau newydd { $body }
activation-what = Mae { $by } wedi anfon hwn. Ni fydd dim yn dod i rym nes i chi gymeradwyo.
activation-sure-title = Cymeradwyo’r rheolau hyn?
activation-sure = Bydd { $body } yn penderfynu yn ôl y rheolau hyn.
activation-done = Mae { $who } wedi cymeradwyo rheolau { $body }.
activation-returned = Mae { $who } wedi gofyn am newid rheolau { $body }.
activation-taken-back = Mae { $who } wedi tynnu rheolau { $body } yn ôl i’w golygu.
activation-dropped = Mae rheolau drafft { $body } wedi’u dileu.
button-activate = Cymeradwyo
button-return = Gofyn am newidiadau
activated = Mae { $who } wedi cymeradwyo rheolau { $body }.
returned = Mae { $who } wedi gofyn am newid rheolau { $body }. Holwch beth sydd ei angen, yna teipiwch /quorate { $verb } i’w golygu.
    .away = Mae { $who } wedi gofyn am newid rheolau { $body }. Holwch beth sydd ei angen, yna golygwch nhw o dan Gweinyddu.
returned-reason = Mae { $who } wedi gofyn am newid rheolau { $body }. Teipiwch /quorate { $verb } i’w golygu.
    .away = Mae { $who } wedi gofyn am newid rheolau { $body }. Golygwch nhw o dan Gweinyddu.
button-practice = Pleidlais ymarfer

## Appointments

joined-title = Croeso i’r pwyllgor: { $body }
joined-role = Eich rôl: { $place }
joined-votes = Cewch neges yma pan fydd angen eich pleidlais.
    .away = Cewch e-bost pan fydd angen eich pleidlais.
joined-attends = Nid oes gennych bleidlais. Cewch hysbysiadau o gyfarfodydd a phenderfyniadau yma.
    .away = Nid oes gennych bleidlais. Cewch hysbysiadau o gyfarfodydd a phenderfyniadau drwy e-bost.
joined-declare = Datganwch eich buddiannau nawr, neu cadarnhewch nad oes gennych rai.
button-joined-votes = Gweld eich tasgau
button-joined-members = Aelodau
told-appointed = Rydych wedi’ch penodi: { $body }
told-appointed-from = { CAP($place) }, o { MEDDAL($since) }
told-appointed-until = { CAP($place) }, { $since } i { MEDDAL($until) }
told-appointed-meeting = Cyfarfod nesaf: { $moment }
told-appointed-vote = Pleidleisiwch erbyn { $moment }
told-appointed-agreed = Cytunwyd: { $agreed }.
told-left = Mae eich penodiad yn dod i ben: { $day }
    .past = Daeth eich penodiad i ben: { $day }
    .next = Mae’r pleidleisiau a fwriwyd gennych hyd at eich diwrnod olaf yn dal i gyfrif. Gall canlyniad sy’n dibynnu ar un ddiweddarach fod dan anghydfod.
told-if-incorrect = Os yw hyn yn anghywir, rhowch wybod i { $by }.
changed-takes = Penodiad o { MEDDAL($day) }: { $who }, { $place }.
changed-leaves = Mae { $who } yn gadael ({ $day }): { $place }.
    .past = Mae { $who } wedi gadael ({ $day }): { $place }.
seat-follows-before = { $who } oedd yn y rôl tan hynny.

## Changes to the rules

change-of-clause = { $said } (cymal { $clause })
change-more = a { $count } arall
change-reading = { $what }
change-question = Cwestiwn newydd: { $what }
change-seat-new = Rôl newydd: { $what }
change-seat-other = Teitl, pleidlais neu sefydliad wedi newid: { $what }
change-seat-gone = Rôl wedi’i dileu: { $what }
change-seat-more = { $what }: { $count ->
    [one] un lle yn fwy.
   *[other] { $count } lle yn fwy.
 }
change-seat-fewer = { $what }: { $count ->
    [one] un lle yn llai.
   *[other] { $count } lle yn llai.
 }
change-all-vacant = { $count ->
    [one] Mae’n swydd wag.
   *[other] Maent yn swyddi gwag.
 }
change-some-vacant = { $count ->
    [one] Mae un yn swydd wag.
   *[other] Mae { $count } yn swyddi gwag.
 }
change-attendee-new = Mynychwr newydd: { $what }
change-attendee-other = Teitl neu sefydliad mynychwr wedi newid: { $what }
change-attendee-gone = Mynychwr wedi’i dynnu: { $what }
change-duty-new = Tasg newydd: { $what }
change-duty-other = Tasg wedi newid: { $what }
change-duty-gone = Tasg wedi’i dileu: { $what }
change-part = Rheolau wedi newid: { $what }
terms-part-quorums = y cworwm
terms-part-quorum_by_channel = y cworwm rhwng cyfarfodydd
terms-part-ballots = sut mae pleidleisiau’n cael eu bwrw a’u dangos
terms-part-conflicts = datganiadau o fuddiant
terms-part-contractors = rhybuddion am wariant ar gontractwyr, fel practisau meddygon teulu
terms-part-vacancies = swyddi gwag
terms-part-alternates = dirprwyon
terms-part-stand_in = cadeirio yn lle’r Cadeirydd
terms-part-chairs_deputy = pwerau dirprwy swyddog absennol
terms-part-proxies = procsïau
terms-part-consensus = ceisio consensws cyn pleidlais
terms-part-classes = mwyafrifoedd
terms-part-channels = sut mae penderfynu, a phwy all ddechrau pleidlais
terms-part-signature = y llofnodwr awdurdodedig
terms-part-ratification = cadarnhau gan y cyfarfod nesaf
terms-part-deferral = aelodau heb awdurdod dirprwyedig
terms-part-absence = sefydliadau absennol
terms-part-confirmation = cadarnhau canlyniadau
terms-part-tie = pleidleisiau cyfartal
terms-part-failure = cynigion sy’n cael eu gwrthod
terms-part-meetings = cyfarfodydd, rhybudd ac agendâu
terms-part-invitation = gwesteion
terms-part-approval = cymeradwyaeth gan sefydliad aelod
terms-part-guidance = canllawiau ac egwyddorion
terms-part-offices = y Cadeirydd a’r Is-gadeirydd
terms-part-parent = adrodd i bwyllgor uwch
terms-part-currency = yr arian cyfred
terms-part-year_start_month = dechrau’r flwyddyn ariannol
terms-part-time_zone = y gylchfa amser
terms-part-holidays = gwyliau cyhoeddus
terms-part-words = enwau’r pwyllgor a’i rolau
terms-part-organisations = y sefydliadau sy’n aelodau
terms-part-supports = y gefnogaeth sydd ei hangen i gais
terms-part-ladder = amseru nodiadau atgoffa
terms-part-weights = pwysoli pleidleisiau
terms-offer-votes = Yn { $body }, caiff mwyafrif ei gyfrifo o nifer y bobl, nid o nifer y pleidleisiau. Gall hynny roi canlyniad anghywir. Gall Quorate gyfrif pleidleisiau yn lle hynny ar gyfer:
setup-source-votes = Ein rheolau presennol, gyda mwyafrif o’r pleidleisiau
terms-offer-what = Ni fydd dim yn newid nes i chi ddewis dyddiad ac i ail berson gymeradwyo. Nid yw’n effeithio ar hen benderfyniadau.
button-terms-offer = Gweld y newidiadau

## Reading the rules

title-terms-read = Cylch gorchwyl
terms-read-rules = Dyma’r rheolau sydd mewn grym.
terms-read-coming = Bydd newid a gymeradwywyd yn dechrau ar { MEDDAL($day) }. Nid yw’n cael ei ddangos yma.
terms-read-varied = Mae’r cymalau hyn hefyd yn gymwys, fel y’u dehonglir yma. Ni ddangosir geiriad gwreiddiol unrhyw reol y mae’r pwyllgor wedi’i newid.
terms-read-intro = Dyma’r cymalau y mae Quorate yn eu dilyn, a sut mae’n eu dehongli.
terms-read-none = Nid ydych ar bwyllgor eto. I ddarllen rheolau pwyllgor, defnyddiwch y gorchymyn hwn yn ei sianel.
    .away = Nid ydych ar bwyllgor eto. I ymuno ag un, gofynnwch i’w ysgrifennydd.
terms-read-clause = { $clause ->
    [title] Teitl:
    [version] Fersiwn:
    [end] Diwedd y ddogfen:
   *[other] Cymal { $clause }:
 }
terms-read-elsewhere = Heb gymal:
terms-read-as = Dehongliad: { $how }
clause-words = { $clause }: “{ $text }”
guidance-label = Canllawiau ac egwyddorion
guidance-title = { $title }{ $cited }
guidance-missing = Dim dolen na thestun eto.
button-guidance = Ychwanegu canllawiau
guidance-which = Pa ganllawiau?
guidance-other = Teitl canllawiau eraill
guidance-words = Dolen neu destun
    .hint = Gadewch yn wag i ddileu’r hyn sydd yno.
guidance-done = Mae’r canllawiau wedi’u cadw. Gall aelodau eu darllen gyda /quorate clauses.
    .away = Mae’r canllawiau wedi’u cadw. Gall aelodau eu darllen o dan Cylch gorchwyl.
