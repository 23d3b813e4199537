### The interview that turns a committee's own document into rules.

## Steps

interview-step-receipt = Eich dogfen
    .intro = Byddwch yn cadarnhau pob rheol wrth ochr ei brawddeg.
interview-step-members = Aelodau
interview-step-chair = Cadeirydd
interview-step-quorum = Cworwm
    .intro = Rhowch rif, cyfran neu’r ddau.
interview-step-quorum-roles = Rolau yn y cworwm
interview-step-optional = Rheolau eraill
interview-step-vote = Pleidleisio
interview-step-majorities = Mwyafrifoedd eraill
    .intro = Gadewch yn wag unrhyw rai nad ydynt yn berthnasol.
interview-step-tie = Pleidleisiau cyfartal
interview-step-deputies = Dirprwyon
interview-step-conflicts = Buddiannau
interview-step-between = Rhwng cyfarfodydd
interview-step-notice = Rhybudd
interview-step-deadlines = Dyddiadau cau
    .intro = Mae Quorate yn anfon nodiadau atgoffa am y rhain. Gadewch yn wag unrhyw rai nad ydynt yn berthnasol.
interview-step-examples-quorum = Enghreifftiau: cworwm
    .intro = Atebwch yn ôl eich cylch gorchwyl. Daw atebion Quorate nesaf.
interview-step-examples-vote = Enghreifftiau: mwyafrif
    .intro = Mae cworwm ym mhob cyfarfod. Atebwch yn ôl eich cylch gorchwyl.
interview-step-examples-notice = Enghreifftiau: rhybudd
    .intro = Atebwch yn ôl eich cylch gorchwyl.
interview-step-leftovers = Brawddegau eraill
    .intro = Gwiriwch yr hyn nad yw eich atebion efallai’n ymdrin ag ef.
interview-step-sentence = Un frawddeg
interview-step-summary = Eich rheolau

interview-receipt = { $name }: { $pages ->
    [0] { "" }
   *[other] tudalennau: { $pages };{ " " }
 }brawddegau: { $sentences }; { $clauses ->
    [0] dim rhifau cymalau
   *[other] cymalau: { $clauses }
 }.
    .pasted = Testun wedi’i ludo
    .found = { $count ->
        [0] Nid yw’n ymddangos bod unrhyw frawddeg am gyfarfodydd na phenderfyniadau. Gwiriwch mai hon yw’r ddogfen gywir.
       *[other] Brawddegau sy’n ymddangos eu bod am gyfarfodydd neu benderfyniadau: { $count }.
     }
    .references = Mae’n cyfeirio at: { $names }. Os yw eich rheolau pleidleisio yno, ychwanegwch y ddogfen honno hefyd.

interview-silent = Ni chafwyd hyd i ddim am hyn. Nodwch beth mae eich pwyllgor yn ei wneud.
interview-earlier = Dyma’r ateb blaenorol. Gwiriwch ef yn erbyn y testun uchod.
interview-sources = Pa frawddegau y mae eich atebion yn eu dilyn?
    .hint = Dyfynnir y brawddegau a diciwyd fel ffynhonnell eich rheolau.
interview-search = { $rule }: a yw mewn brawddeg nas dangosir yma?
    .hint = Rhowch rif ei chymal neu ychydig o’i geiriau.

interview-unsupported-organisation-vote = Ni all y cwestiynau hyn roi un bleidlais ar y cyd i bob sefydliad. Rhowch y bleidlais i un rôl ym mhob un, a nodwch “(aelod heb bleidlais)” ar ôl y lleill.
interview-unsupported-weighted-vote = Ni all y cwestiynau hyn bwysoli pleidleisiau. Bydd Quorate yn cyfrif un bleidlais ar gyfer pob rôl sydd â phleidlais.
interview-unsupported-veto = Ni all y cwestiynau hyn sefydlu feto. Bydd Quorate yn cyhoeddi canlyniadau hebddo.
interview-unsupported-signature = Ni all y cwestiynau hyn ofyn am lofnod na chymeradwyaeth allanol. Bydd Quorate yn cyhoeddi canlyniadau heb aros amdanynt.
interview-unsupported-election = Nid yw Quorate yn cynnal etholiadau. Gallwch bleidleisio ar bob ymgeisydd yn ei dro.
interview-unsupported-fallback-quorum = Ni all y cwestiynau hyn bennu ail gworwm. Bydd Quorate bob amser yn defnyddio’r prif un.
interview-unsupported-notice-days = Mae’r cwestiynau hyn yn cyfrif pob diwrnod, neu ddiwrnodau gwaith. Dewiswch ddiwrnodau gwaith i sicrhau digon o rybudd.

## Questions

interview-field-name = Beth yw enw’r pwyllgor?
interview-field-members = Pa rolau sydd ar y pwyllgor?
    .hint = Un ar bob llinell. Mae “Cynghorydd x7” yn ychwanegu 7. Rhowch “(dim pleidlais)” ar ôl rhywun sydd ond yn mynychu, neu “(aelod heb bleidlais)” ar ôl aelod nad yw’n pleidleisio.
interview-field-chair_role = Pa rôl yw’r Cadeirydd?
interview-field-vice_chair_role = Pa rôl yw’r Is-gadeirydd?
    .none = Nid oes Is-gadeirydd sefydlog
interview-field-quorum_number = Nifer yr aelodau sydd eu hangen i benderfynu
    .hint = Cofiwch gynnwys y Cadeirydd ac unrhyw rolau eraill y mae’n rhaid iddynt fod yn bresennol.
interview-field-quorum_share = Cyfran yr aelodau sydd eu hangen i benderfynu
    .hint = Er enghraifft: traean, 40% neu mwy na hanner. Caiff ffracsiynau eu talgrynnu i fyny.
interview-field-quorum_both = Os rhoesoch y ddau, pa un sy’n berthnasol?
    .is-larger = Pa un bynnag sydd fwyaf
    .is-smaller = Pa un bynnag sydd leiaf
interview-field-quorum_of = Pwy sy’n cael eu cyfrif?
    .hint = Mae angen hyn ar gyfer cyfran, neu os oes aelodau heb bleidlais.
    .is-voting = Aelodau cyfredol sydd â phleidlais
    .is-seats = Aelodau â phleidlais, gyda swyddi gwag yn y cyfanswm
    .is-everyone = Pob aelod cyfredol, gyda phleidlais neu hebddi
interview-field-quorum_chair = A oes rhaid i’r Cadeirydd fod yn bresennol?
    .is-no = Nac oes
    .is-chair = Oes
    .is-either = Rhaid i’r Cadeirydd neu’r Is-gadeirydd fod
interview-field-quorum_groups = A oes rhaid cynrychioli unrhyw rolau eraill?
    .hint = Byddwch yn nodi faint ohonynt nesaf.
interview-field-quorum_need = Faint o’r rolau hynny y mae’n rhaid iddynt fod yn bresennol?
    .is-1 = O leiaf 1 o blith unrhyw rai ohonynt
    .is-2 = O leiaf 2 o blith unrhyw rai ohonynt
    .is-3 = O leiaf 3 o blith unrhyw rai ohonynt
    .is-4 = O leiaf 4 o blith unrhyw rai ohonynt
    .is-each-1 = O leiaf 1 o bob un
    .is-each-2 = O leiaf 2 o bob un
    .is-most = Mwy na hanner y rhai sy’n bresennol
    .is-own = Nifer gwahanol o bob un
interview-field-quorum_counts = Os oes gan bob un ei rif ei hun, beth ydynt?
    .hint = Er enghraifft, “3, 1”. Rhowch nhw yn y drefn hon: { $roles }.
interview-optional = Pa rai o’r rhain sydd gan eich pwyllgor?
    .hint = Byddwch yn rhoi unrhyw fanylion nesaf.
    .silent = Ni chafwyd hyd i ddim am yr un o’r rhain.
    .is-consensus = Ceisio consensws cyn pleidlais
    .is-vote_other = Mwyafrif gwahanol ar gyfer rhai penderfyniadau, fel gwariant
    .is-deputies = Dirprwyon i aelodau absennol
    .is-proxies = Pleidleisio drwy brocsi
    .is-written = Pleidleisiau rhwng cyfarfodydd
    .is-urgent = Penderfyniadau brys gan un person
    .is-extra_notice = Rhybudd gwahanol ar gyfer cyfarfod arbennig
    .is-short_notice = Cyfarfodydd ar fyr rybudd, drwy gytundeb
    .is-request = Cyfarfodydd y gall aelodau eu mynnu
    .is-none = Dim un o’r rhain
interview-field-vote_share = Pa gyfran o blaid sydd ei hangen i dderbyn cynnig?
    .hint = Er enghraifft: mwy na hanner, 2/3, 75% neu pawb.
interview-field-vote_of = Cyfran o bwy?
    .is-voting = Y rhai sy’n pleidleisio o blaid neu yn erbyn
    .is-present = Y rhai sy’n bresennol, gan gynnwys y rhai sy’n ymatal
    .is-members = Pob aelod â phleidlais, gan gynnwys y rhai sy’n absennol
interview-field-vote_other = A oes angen mwyafrif gwahanol ar rai penderfyniadau?
    .hint = Er enghraifft, gwariant neu newid y cylch gorchwyl.
    .is-no = Nac oes
    .is-yes = Oes
interview-field-consensus = A oes rhaid i gyfarfod geisio consensws cyn pleidleisio?
    .is-no = Nac oes
    .is-yes = Oes
interview-field-money_share = Y gyfran o blaid ar gyfer gwariant
    .hint = Er enghraifft: 2/3 neu 75%.
interview-field-money_of = Ar gyfer gwariant, cyfran o bwy?
interview-field-money_from = Pryd mae’r mwyafrif hwnnw’n berthnasol?
    .hint = Er enghraifft, “dros £500”, “£500 neu fwy” neu “Contractau dros flwyddyn”. Gadewch yn wag ar gyfer pob gwariant.
interview-field-special_share = Y gyfran o blaid ar gyfer math arall o benderfyniad
interview-field-special_of = Ar gyfer y math hwnnw, cyfran o bwy?
interview-field-special_title = Beth yw enw’r math hwnnw o benderfyniad?
    .hint = Er enghraifft, “Newid y cylch gorchwyl”.
interview-field-tie = Beth sy’n digwydd os yw’r bleidlais yn gyfartal?
    .is-casting = Mae gan y Cadeirydd ail bleidlais, sef pleidlais fwrw
    .is-casting-only = Mae’r person yn y gadair yn pleidleisio dim ond os yw’n gyfartal
    .is-lost = Mae’r cynnig yn methu
interview-field-deputies = A all aelod absennol anfon dirprwy?
    .is-no = Na all
    .is-vote = Gall, i bleidleisio a chyfrif tuag at y cworwm
    .is-no-vote = Gall, i gyfrif tuag at y cworwm ond nid i bleidleisio
    .is-observe = Gall, ond nid i bleidleisio na chyfrif tuag at y cworwm
interview-field-quorum_deputy = Os oes angen rôl benodol ar gyfer cworwm, a wnaiff dirprwy y tro?
    .is-yes = Gwnaiff
    .is-no = Na wnaiff, rhaid i’r aelod fod yno’n bersonol
interview-field-proxies = A all aelod bleidleisio drwy brocsi?
    .is-no = Na all
    .is-1 = Gall, a gall aelod ddal 1 procsi
    .is-2 = Gall, a gall aelod ddal 2 brocsi
    .is-3 = Gall, a gall aelod ddal 3 procsi
    .is-any = Gall, a gall aelod ddal unrhyw nifer
interview-field-conflicts = A yw aelod sy’n methu pleidleisio oherwydd buddiant yn cyfrif tuag at y cworwm?
    .is-away = Nac ydy, nid ar gyfer yr eitem honno
    .is-counted = Ydy, mae’r aelod yn dal i gyfrif
interview-field-written = A all aelodau bleidleisio rhwng cyfarfodydd?
    .is-no = Na allant, dim ond mewn cyfarfodydd
    .is-same = Gallant, gyda’r cworwm a’r mwyafrif arferol
    .is-all = Gallant, ond rhaid i bob aelod â phleidlais gytuno
interview-field-written_days = Os felly, am sawl diwrnod y mae’n rhaid i bleidlais fod ar agor?
interview-field-urgent = A all un person wneud penderfyniad brys?
    .is-no = Na all
    .is-chair = Gall, y Cadeirydd
    .is-secretary = Gall, yr ysgrifennydd neu’r clerc
interview-field-urgent_consult = Os felly, â phwy y mae’n rhaid ymgynghori’n gyntaf?
    .hint = Er enghraifft, “dau aelod arall”. Cofnodir yr enwau, ond ni wirir eu bod yn cytuno.
interview-field-ratify = A oes rhaid i’r cyfarfod nesaf gadarnhau penderfyniadau a wneir rhwng cyfarfodydd?
    .is-yes = Oes, pob un ohonynt
    .is-urgent = Dim ond penderfyniadau brys gan un person
    .is-no = Nac oes, dim ond adrodd amdanynt
interview-field-notice = Faint o rybudd sydd ei angen cyn cyfarfod?
    .hint = Bydd Quorate yn gwrthod galw un yn gynt. Er enghraifft: 7 diwrnod, 3 diwrnod clir, 5 diwrnod gwaith, 48 awr neu dim.
interview-field-extra_notice = Rhybudd ar gyfer cyfarfod arbennig
    .hint = Gadewch yn wag os yw’r un fath.
interview-field-short_notice = A ellir cynnal cyfarfod ar lai o rybudd?
    .is-no = Na ellir
    .is-chair = Gellir, os yw’r Cadeirydd yn cytuno
    .is-majority = Gellir, os yw mwy na hanner yr aelodau â phleidlais yn cytuno
    .is-all = Gellir, os yw pob aelod â phleidlais yn cytuno
interview-field-request = Sawl aelod a all fynnu cyfarfod?
    .hint = Rhif neu gyfran. Gadewch yn wag os na allant.
interview-field-request_days = Pa mor fuan y mae’n rhaid galw’r cyfarfod hwnnw?
    .hint = Er enghraifft, 10 diwrnod.
interview-field-rhythm = Pa mor aml y mae’n rhaid i’r pwyllgor gyfarfod?
    .hint = Er enghraifft: bob 2 fis, bob 6 wythnos, 4 gwaith y flwyddyn, neu Mawrth, Mehefin, Hydref.
interview-field-items = Faint cyn cyfarfod y mae angen cyflwyno eitemau agenda?
    .hint = Er enghraifft, 10 diwrnod gwaith.
interview-field-papers = Faint cyn cyfarfod yr anfonir y papurau?
    .hint = Er enghraifft, 7 diwrnod neu 5 diwrnod gwaith.
interview-field-minutes = Pa mor fuan ar ôl cyfarfod yr anfonir y cofnodion drafft?
    .hint = Er enghraifft, 14 diwrnod neu 10 diwrnod gwaith.
interview-field-review = Pa mor aml yr adolygir y cylch gorchwyl?
    .hint = Er enghraifft: bob blwyddyn, neu bob 3 blynedd.

interview-error-choose = Dewiswch un o’r atebion.
interview-error-optional = Ticiwch y rheolau sydd gan eich pwyllgor, neu “Dim un o’r rhain” yn unig.
interview-error-needed = Dewiswch un. Mae eich atebion eraill yn gwneud y cwestiwn hwn yn berthnasol.
interview-error-missing = Rhowch ateb.
interview-error-too-long = Cwtogwch hyn i { $length } o nodau neu lai.
interview-error-role-too-long = Cwtogwch bob rôl i { $length } o nodau neu lai, gydag un ar bob llinell.
interview-error-too-many-roles = Rhowch hyd at { $roles } rôl. Mae angen ffeil reolau ar bwyllgor mwy.
interview-error-too-few-roles = Rhowch o leiaf 2 rôl sydd â phleidlais.
interview-error-same-role = Dewiswch rôl wahanol i un y Cadeirydd.
interview-error-counts = Rhowch un rhif ar gyfer pob rôl, gyda choma rhyngddynt.
interview-error-counts-unused = Cliriwch hwn, neu dewiswch “Nifer gwahanol o bob un” uchod.
interview-error-no-quorum = Rhowch rif yma, neu gyfran isod. Os nad oes cworwm, rhowch 1.
interview-error-members = Rhowch rif rhwng 1 a { $members }, sef nifer yr aelodau sydd â phleidlais.
interview-error-members-or-share = Rhowch rif rhwng 1 a { $members }, neu gyfran fel traean.
interview-error-share = Rhowch gyfran, er enghraifft mwy na hanner, 2/3, 40% neu pawb.
interview-error-under-half = Rhowch “mwy na hanner”, neu gyfran fwy. Mae cwestiwn ar wahân am bleidleisiau cyfartal.
interview-error-no-majority = Rhowch y gyfran ar gyfer gwariant, neu gadewch ei dri chwestiwn yn wag.
interview-error-no-vice-chair = Dewiswch ateb arall, neu ewch yn ôl i enwi rôl yr Is-gadeirydd.
interview-error-never-quorate = Dewiswch lai. Ni fyddai cworwm hyd yn oed gyda phawb yn bresennol.
interview-error-never-carried = Dewiswch ateb arall, neu newidiwch y mwyafrif. Mae’r Cadeirydd yn cyfrif fel un sy’n bresennol, felly ni ellid derbyn unrhyw gynnig.
interview-error-voteless-quorum = Dewiswch ateb arall. Mae angen rhywun heb bleidlais ar gyfer eich cworwm, felly ni allai fod cworwm byth rhwng cyfarfodydd.
interview-error-days = Rhowch nifer o ddiwrnodau rhwng 1 a { $days }.
interview-error-period = Rhowch rif a’i uned, er enghraifft 7 diwrnod, 3 diwrnod clir neu 5 diwrnod gwaith. Nodwch fisoedd fel diwrnodau.
interview-error-plain-period = Rhowch ddiwrnodau neu ddiwrnodau gwaith, er enghraifft 10 diwrnod.
interview-error-rhythm = Rhowch ateb fel un o’r rhain: bob 2 fis, bob 6 wythnos, 4 gwaith y flwyddyn, neu Mawrth, Mehefin, Hydref.
interview-error-review = Rhowch ateb fel un o’r rhain: bob blwyddyn, bob 3 blynedd neu bob 6 mis.
interview-error-no-sentence = Rhowch y geiriau’n union fel y maent, neu gadewch hwn yn wag. Nid oes brawddeg yn cyfateb.
interview-error-several-sentences = Rhowch ychydig mwy o’i geiriau. Mae sawl brawddeg yn cyfateb.

## Worked examples

interview-answer = Ateb
    .yes = Ie
    .no = Na
    .unsaid = Nid yw ein rheolau’n dweud
    .inexpressible = Cadw fy ateb blaenorol: ni all y cwestiynau fynegi ein rheol
interview-example-quorum = Mae cworwm: ie neu na?
    .full = Aelodau sydd â phleidlais: { $total }.
    .vacancies = Dim ond { $filled } o’r { $total } rôl â phleidlais sydd wedi’u llenwi.
    .present = Mae { $count } yn bresennol: { $roles }.
    .voteless = Yn bresennol, ond heb bleidlais: { $roles }.
    .no-voters = Nid oes yr un ohonynt yn bresennol.
    .others = Aelodau heb bleidlais: { $count }.
    .chair = Mae’r Cadeirydd yn bresennol.
    .no-chair = Mae’r Cadeirydd yn absennol.
    .vice = Mae’r Cadeirydd yn absennol, ac mae’r Is-gadeirydd yn bresennol.
    .neither = Mae’r Cadeirydd a’r Is-gadeirydd yn absennol.
    .deputy = Dirprwy yw un ohonynt, nid yr aelod: { $role }.
interview-example-vote = Mae’r cynnig wedi’i dderbyn: ie neu na?
    .present = Mae { $count } o’r { $total } aelod â phleidlais yn bresennol.
    .chair = Nid yw’r Cadeirydd yn pleidleisio.
    .tie = Mae’r Cadeirydd o blaid, a byddai’n defnyddio pleidlais fwrw os oes un.
    .votes = { $yes } o blaid, { $no } yn erbyn{ $abstaining ->
        [0] { "" }
       *[other] , { $abstaining } yn ymatal
     }.
interview-example-notice = Dyddiad cyfarfod: { $held }. Anfonir yr hysbysiad yn y bore: { $given }. Mae hynny mewn pryd: ie neu na?
interview-example-extra_notice = Dyddiad cyfarfod arbennig: { $held }. Anfonir yr hysbysiad yn y bore: { $given }. Mae hynny mewn pryd: ie neu na?
interview-others = { $count } arall
interview-agrees = Mae Quorate yn cytuno â’ch atebion ({ $count }).
interview-unsaid = { $question } Ateb Quorate fydd { $outcome ->
    [yes] Ie
   *[no] Na
 }. Ewch yn ôl os nad dyna arfer eich pwyllgor.
interview-inexpressible = { $question } { $outcome ->
    [yes] Bydd Quorate yn dweud Ie, ond Na yw ateb rheol y pwyllgor.
   *[no] Bydd Quorate yn dweud Na, ond Ie yw ateb rheol y pwyllgor.
 }
    .yes = Gallai Quorate gyhoeddi canlyniad nad yw eich rheolau’n ei ganiatáu, felly rhaid i’r Cadeirydd wirio achosion o’r fath.
    .no = Bydd Quorate yn gwrthod achosion o’r fath, ac ni all y Cadeirydd ddiystyru hynny.
    .lead = Rhybudd: ni all y cwestiynau hyn fynegi un o’ch rheolau yn llawn.
    .next = Efallai y gall ffeil cylch gorchwyl fynegi’r rheol. Mae Quorate yn wahanol i’ch rheol yma:
interview-differs = { $question } { $outcome ->
    [yes] Na oedd eich ateb, ond Ie yw ateb y rheol isod.
   *[no] Ie oedd eich ateb, ond Na yw ateb y rheol isod.
 }
    .next = Cywirwch y rheol, neu ewch ymlaen i ateb yr enghraifft eto. Gallwch ddweud yno os na all y cwestiynau hyn fynegi eich rheol.

## Sentences that no answer covers

interview-leftover = Beth yw’r frawddeg hon?
    .left = Rheol i bobl ei dilyn, a ddangosir i’r Cadeirydd
    .none = Nid rheol am gyfarfodydd na phenderfyniadau
    .rule = Rheol i Quorate ei gweithredu (byddwch yn dweud pa un nesaf)
    .covered = Ffynhonnell rheol Quorate yn y cwestiwn hwn, a dim mwy
    .which = Pa reol y mae’n ei nodi?
interview-source = A yw’r rheol yn ymdrin â’r frawddeg gyfan?
    .covered = Ydy, y cyfan
    .left = Nac ydy, dangoswch hi i’r Cadeirydd fel rheol i bobl ei dilyn
    .none = Mae’r frawddeg am rywbeth arall
    .applied = Rheol Quorate: { $rule }
interview-other-spending = Gwariant arall
interview-left-title = Rheolau a adewir i bobl
interview-mark-enforced = Yn cael ei gorfodi
interview-mark-partly = Yn cael ei gorfodi’n rhannol, a’r gweddill wedi’i adael i bobl
interview-mark-reminded = Nodyn atgoffa
interview-mark-left = Wedi’i gadael i bobl

## The rules, as Quorate will apply them

interview-share = Cyfran
    .all = pob un
    .at-least = o leiaf { $share }
    .more-than = mwy na { LLAES($share) }
interview-often = Amlder
    .weeks = { $count ->
        [one] bob wythnos
       *[other] bob { $count } wythnos
     }
    .months = { $count ->
        [one] bob mis
        [two] bob 2 fis
       *[other] bob { $count } mis
     }
    .years = { $count ->
        [one] bob blwyddyn
        [two] bob 2 flynedd
        [few] bob 3 blynedd
       *[other] bob { $count } mlynedd
     }
    .a-year = { $count ->
        [one] unwaith y flwyddyn
        [2] ddwywaith y flwyddyn
       *[other] { $count } gwaith y flwyddyn
     }
    .named = yn y misoedd hyn: { $months }
interview-rule-members = Aelodau
    .voting = Aelodau â phleidlais ({ $count }): { $roles }.
    .voteless = Aelodau heb bleidlais: { $roles }.
    .attending = Hefyd yn bresennol: { $roles }.
interview-rule-chair = Cadeirydd ac Is-gadeirydd
    .chair = Cadeirydd: { $role }.
    .vice = Is-gadeirydd: { $role }.
interview-rule-quorum = Cworwm
    .number = Y cworwm yw { $count } { $of ->
        [everyone] o’r aelodau, gyda phleidlais neu hebddi
       *[voting] o’r aelodau sydd â phleidlais
     }.
    .of = { $share } { $of ->
        [everyone] o’r aelodau cyfredol, gyda phleidlais neu hebddi
        [seats] o’r rolau â phleidlais, gan gynnwys swyddi gwag
       *[voting] o’r aelodau cyfredol sydd â phleidlais
     }
    .share = Y cworwm yw { $share }.
    .larger = Y cworwm yw { $count } neu { $share }, pa un bynnag sydd fwyaf.
    .smaller = Y cworwm yw { $count } neu { $share }, pa un bynnag sydd leiaf.
    .now = Heb swyddi gwag, mae hynny’n { $count }.
    .is-chair = Rhaid i’r Cadeirydd fod yn bresennol.
    .is-either = Rhaid i’r Cadeirydd neu’r Is-gadeirydd fod yn bresennol.
    .some = Rhaid i o leiaf { $count } fod o blith y rolau hyn: { $roles }.
    .each = Rhaid i o leiaf { $count } fod o bob un o’r rolau hyn: { $roles }.
    .own = Rhaid i o leiaf { $count } fod o’r rôl hon: { $role }.
    .most = Rhaid i fwy na hanner y rhai sy’n bresennol fod o blith y rolau hyn: { $roles }.
    .deputy-yes = Gall dirprwy fodloni’r gofyniad hwn.
    .deputy-no = Ni all dirprwy fodloni’r gofyniad hwn.
interview-rule-vote = Mwyafrif
    .needs = Derbynnir cynnig os yw { $share } { $of ->
        [present] o’r aelodau â phleidlais sy’n bresennol
        [members] o’r aelodau â phleidlais, yn bresennol neu beidio,
       *[voting] o’r pleidleisiau o blaid ac yn erbyn
     } o blaid.
    .total = { $has_chair ->
        [no] Nid yw’r cyfanswm yn cynnwys y Cadeirydd, swyddi gwag nac aelodau a waherddir oherwydd buddiant.
       *[yes] Nid yw’r cyfanswm yn cynnwys swyddi gwag nac aelodau a waherddir oherwydd buddiant.
     }
    .present = Mae pawb sy’n cyfrif fel rhai presennol yn y cyfanswm, hyd yn oed os na allant bleidleisio ar yr eitem.
    .proxies = Mae pawb sy’n cyfrif fel rhai presennol yn y cyfanswm. Mae angen yr un gyfran hefyd o bawb sy’n ymateb, gan gynnwys drwy brocsi.
interview-rule-consensus = Consensws
    .is-yes = Mae cyfarfod yn ceisio consensws cyn pleidleisio.
    .is-no = Gall cyfarfod bleidleisio heb geisio consensws yn gyntaf.
interview-rule-money = Mwyafrif ar gyfer gwariant
    .same = Mae gwariant angen yr un mwyafrif ag unrhyw benderfyniad arall.
    .by-cost = Mae angen y mwyafrif cyffredin ar symiau llai.
    .other = Mae angen y mwyafrif cyffredin ar wariant arall. Y cynigydd sy’n dewis y math, ac nid yw Quorate yn ei wirio.
interview-rule-special = Mwyafrif ar gyfer math arall o benderfyniad
interview-rule-tie = Pleidleisiau cyfartal
    .is-casting = Os yw pleidlais yn gyfartal, mae gan y Cadeirydd ail bleidlais, sef pleidlais fwrw.
    .is-casting-only = Dim ond os yw’r bleidlais yn gyfartal y bydd y person yn y gadair yn pleidleisio.
    .is-lost = Os yw pleidlais yn gyfartal, mae’r cynnig yn methu.
interview-rule-deputies = Dirprwyon
    .is-no = Ni all aelodau anfon dirprwyon.
    .is-vote = Gall dirprwy bleidleisio, ac mae’n cyfrif tuag at y cworwm.
    .is-no-vote = Mae dirprwy’n cyfrif tuag at y cworwm, ond ni all bleidleisio.
    .is-observe = Gall dirprwy fynychu, ond ni all bleidleisio na chyfrif tuag at y cworwm.
interview-rule-proxies = Procsïau
    .is-no = Ni all aelodau bleidleisio drwy brocsi.
    .is-1 = Gall pob aelod ddal 1 procsi. Nid yw’n cyfrif tuag at y cworwm.
    .is-2 = Gall pob aelod ddal 2 brocsi. Nid ydynt yn cyfrif tuag at y cworwm.
    .is-3 = Gall pob aelod ddal 3 procsi. Nid ydynt yn cyfrif tuag at y cworwm.
    .is-any = Gall aelod ddal unrhyw nifer o brocsïau. Nid ydynt yn cyfrif tuag at y cworwm.
interview-rule-conflicts = Gwrthdaro buddiannau
    .is-away = Nid yw aelod a waherddir oherwydd buddiant yn pleidleisio, nac yn cyfrif tuag at y cworwm ar gyfer yr eitem honno.
    .is-counted = Nid yw aelod a waherddir oherwydd buddiant yn pleidleisio, ond mae’n cyfrif tuag at y cworwm.
interview-rule-written = Pleidleisiau rhwng cyfarfodydd
    .is-no = Dim ond mewn cyfarfodydd y cynhelir pleidleisiau.
    .is-same = Mae angen y cworwm a’r mwyafrif arferol ar gyfer pleidlais rhwng cyfarfodydd.
    .is-all = Mae angen i bob aelod â phleidlais fod o blaid mewn pleidlais rhwng cyfarfodydd.
    .open = Gall unrhyw aelod neu’r ysgrifennydd ddechrau un, ar agor am o leiaf { $period }.
interview-rule-urgent = Penderfyniadau brys
    .is-no = Ni all neb wneud penderfyniad brys ar ei ben ei hun.
    .is-chair = Gall y Cadeirydd wneud penderfyniad brys, gan roi rheswm.
    .is-secretary = Gall yr ysgrifennydd wneud penderfyniad brys, gan roi rheswm.
    .consult = Rhaid ymgynghori’n gyntaf â’r canlynol: { $whom }.
    .any = Gall fod o unrhyw fath, ar unrhyw gost.
    .except = Gall fod ar unrhyw gost, ac o unrhyw fath heblaw: { $title }.
interview-rule-ratify = Cadarnhau
    .is-yes = Rhaid i’r cyfarfod nesaf gadarnhau pob penderfyniad a wneir rhwng cyfarfodydd.
    .is-urgent = Rhaid i’r cyfarfod nesaf gadarnhau penderfyniadau brys, ond nid pleidleisiau rhwng cyfarfodydd.
    .is-no = Nid oes angen cadarnhau penderfyniadau a wneir rhwng cyfarfodydd.
interview-rule-notice = Rhybudd cyn cyfarfod
    .period = Gelwir cyfarfod o leiaf { $period } ymlaen llaw.
    .is-no = Nid oes isafswm rhybudd ar gyfer cyfarfod.
    .by = Y Cadeirydd, yr Is-gadeirydd neu’r ysgrifennydd sy’n ei alw.
    .by-chair = Y Cadeirydd neu’r ysgrifennydd sy’n ei alw.
interview-rule-extra_notice = Rhybudd cyn cyfarfod arbennig
    .period = Gelwir cyfarfod arbennig o leiaf { $period } ymlaen llaw.
    .is-no = Nid oes isafswm rhybudd ar gyfer cyfarfod arbennig.
interview-rule-short_notice = Rhybudd byr
    .is-no = Ni ellir cynnal cyfarfod ar lai o rybudd.
    .is-chair = Gellir cynnal cyfarfod ar lai o rybudd os yw’r Cadeirydd yn cytuno.
    .is-majority = Gellir cynnal cyfarfod ar lai o rybudd os yw mwy na hanner yr aelodau â phleidlais yn cytuno.
    .is-all = Gellir cynnal cyfarfod ar lai o rybudd os yw pob aelod â phleidlais yn cytuno.
interview-rule-request = Cyfarfodydd ar gais
    .number = Gall { $count } o’r aelodau â phleidlais fynnu cyfarfod arbennig.
    .share = Gall { $share } o’r aelodau â phleidlais fynnu cyfarfod arbennig.
    .within = Rhaid ei alw o fewn { $period }.
interview-rule-rhythm = Amlder cyfarfodydd
    .often = Mae’r pwyllgor yn cyfarfod { $often }.
interview-rule-items = Eitemau agenda
    .period = Mae angen eitemau agenda { $period } cyn cyfarfod.
interview-rule-papers = Papurau
    .period = Mae angen anfon papurau { $period } cyn cyfarfod.
interview-rule-minutes = Cofnodion
    .period = Mae angen anfon cofnodion drafft { $period } ar ôl cyfarfod.
interview-rule-review = Adolygu
    .often = Adolygir y cylch gorchwyl { $often }.

## The command line

interview-terminal = Pwyswch Enter i dderbyn ateb mewn cromfachau sgwâr, neu teipiwch - i’w glirio.
    .optional = (dewisol)
    .several = Rhowch y rhifau, gyda choma rhyngddynt.
    .lines = Gorffennwch y rhestr gyda llinell wag.
    .change = Pwyswch Enter i orffen, neu teipiwch rif brawddeg i newid ei marc.
    .open = Mae’r cwestiynau hyn heb eu hateb. Atebwch nhw mewn ffeil, yna ychwanegwch: --answers FILE
    .lines-needed = Cadwch linellau “sources” a “shown” pob pwnc, ac o leiaf un llinell o bob pwnc, hyd yn oed os yw’n wag.
    .more = Daw enghreifftiau ar ôl i’r rhain gael eu hateb.
    .not-written = Ni ysgrifennwyd dim, gan fod rhai cwestiynau heb eu hateb.
    .assumed = Ni atebodd neb y rhain, felly defnyddiodd Quorate ei ragosodiadau. Gwiriwch bob un yn erbyn eich cylch gorchwyl:
    .unmarked = Mae eich atebion yn dilyn y brawddegau hyn. Gwiriwch nad yw’r un yn dweud mwy na’ch atebion:
    .unused = Rhybudd: ni ddefnyddiwyd { $flag } { $answer }. Gyda’ch atebion eraill, nid yw’r cwestiwn hwnnw’n berthnasol.
    .saved = Mae eich atebion yn { $file }. I’w defnyddio eto, ychwanegwch: --answers { $file }
    .comment = Ysgrifennwyd gan quorate new-terms. Rhestrir rheol nad yw’n dyfynnu cymal o dan readings.
    .too-many = Rhowch { $count } dogfen ar y mwyaf.
    .next =
        Camau nesaf:
        1. Ar ôl unrhyw newid, rhedwch quorate lint { $terms } a quorate check { $cases }
        2. Yn Slack, teipiwch /quorate setup a dewiswch “Gludo eich ffeil eich hun”.
