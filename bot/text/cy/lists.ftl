### Files and lists of people that are imported.

## Why a file was not read

list-file-unpacks-too-large = Copïwch y tabl i lyfr gwaith newydd. Mae hwn yn fwy na { $limit } MB ar ôl ei ddadsipio.
list-file-too-complex = Copïwch y tabl i lyfr gwaith newydd. Mae mwy na { $limit } darn o destun a fformatio yn hwn.
list-file-too-many-sheets = Tynnwch y dalenni nad oes eu hangen. Gall llyfr gwaith gynnwys hyd at { $limit } dalen.
list-file-too-many-cells = Tynnwch yr hyn nad oes ei angen. Gall ffeil gynnwys hyd at { $limit } o gelloedd wedi’u llenwi.
list-file-too-much-text = Tynnwch yr hyn nad oes ei angen. Gall ffeil gynnwys hyd at { $limit } o nodau.
list-file-cell-too-long = Cwtogwch y gell hiraf yn rhes { $row }. Gall cell gynnwys hyd at { $limit } o nodau.
list-file-too-wide = Tynnwch y colofnau ychwanegol yn rhes { $row }. Gall tabl gynnwys hyd at { $limit } colofn.
list-file-too-long = Cwtogwch y tabl, neu tynnwch ei resi gwag. Ni all dim fod o dan res { $limit }.
list-file-strict = Cadwch y ffeil fel Llyfr Gwaith Excel (.xlsx). Ni all Quorate ddarllen y fformat Strict Open XML.
list-file-damaged = Agorwch y llyfr gwaith a chadw copi newydd fel .xlsx. Mae’r ffeil hon wedi’i difrodi neu’n anghyflawn.
list-file-sheet = Dalen: { $sheet }
list-file-too-many-rows = Cwtogwch y rhestr. Gall gynnwys hyd at { $limit } o resi, gan gynnwys penawdau.

## Who has a vote

list-organisations = Sefydliadau sydd â phleidlais
    .hint = Un ar bob llinell. Mae gan bob un 1 bleidlais.
list-tick-voters = Gan bwy mae pleidlais?
    .more = Gan bwy arall mae pleidlais?
list-choose-members = Pwy sy’n aelod heb bleidlais?
list-choose-attendees = Pwy sy’n mynychu yn unig?
    .hint = Cynhwyswch ysgrifennydd neu lofnodwr nad yw’n aelod. Caiff unrhyw un nad ydych yn ei ddewis ei hepgor.
list-struck-out = Wedi’i groesi allan
list-row-number = Rhes { $row }
list-left-out = Wedi’u hepgor: { $who }
list-unread = Geiriau heb eu defnyddio: { $rows }. Os oes rhywun ar goll, tapiwch Golygu’r rhestr a rhoi un person ar bob llinell.
button-setup-voters = Newid y pleidleiswyr
finding-list-two-parts = Dewiswch bob person unwaith yn unig: fel pleidleisiwr, aelod heb bleidlais, neu rywun sy’n mynychu
finding-row-place-unsuited = { $part ->
    [votes] Rhes { $row }: dewiswch rôl sydd â phleidlais. Nid oes un gan “{ $name }”
    [member] Rhes { $row }: dewiswch rôl ar gyfer aelod heb bleidlais, yn lle “{ $name }”
   *[attends] Rhes { $row }: dewiswch rôl ar gyfer rhywun sy’n mynychu yn unig. Rôl aelod yw “{ $name }”
 }

## Checking a list of people

finding-row-standing-unclear = Rhes { $row }: gwiriwch fod { $name } yn y rôl hon nawr. Mae’r rhestr yn dweud “{ $words }”
finding-row-non-voting = Rhes { $row }: gwiriwch fod { $name } yn y rôl hon, sydd â phleidlais. Mae’r rhestr yn dweud “{ $words }”
finding-row-struck-out = Rhes { $row }: gwiriwch fod { $name } yn y rôl hon nawr. Mae llinell drwy ran o’r rhes
finding-list-names-nobody = Ni chafwyd hyd i aelod presennol yn y rhestr hon
    .next = Rhowch y rolau o dan y pennawd Rôl, a’r enwau o dan y pennawd Enw.
finding-row-two-roles = Rhes { $row }: mae’n ymddangos bod “{ $name }” yn enwi dwy rôl. Un ohonynt yw “{ $near }”
finding-row-place-vacant = Rhes { $row }: mae rhes gynharach yn dweud bod y rôl hon yn wag
list-both = Cadw pob un, ac ychwanegu at nifer y rôl hon
list-role-hint = Os yw’r rôl ar goll, ychwanegwch hi o dan Aelodau yn Eich rheolau.
list-add-address = Os nad ydynt yn Slack, dewiswch Golygu’r rhestr ac ychwanegu eu cyfeiriad e-bost eu hunain.
list-former = Wedi’u hepgor, am eu bod wedi gadael: { $rows }
list-deputies = Wedi’u hepgor, am mai dirprwyon ydynt: { $rows }
list-row = { $text } (rhes { $row })
list-more-rows = rhesi eraill: { $rows }
list-row-range = { $first } i { $last }
list-hidden-rows = Rhesi cudd heb eu defnyddio: { $rows }
list-column = colofn { $letter }
list-end-columns = Defnyddiwyd i weld pwy sydd wedi gadael yn unig, a heb eu cadw: { $names }
list-comments = Sylwadau heb eu defnyddio: { $places }
list-comment-cells = { $count ->
    [one] colofn { $column }, rhes { $rows }
   *[other] colofn { $column }, rhesi { $rows }
 }
list-other-sheets = Dalenni heb eu defnyddio: { $names }
list-repeated = Wedi’u hepgor, am fod rhes arall yn rhoi rôl iddynt: { $rows }
list-undated = Heb eu cadw fel dyddiadau dechrau: { $rows }
list-read-as = Wedi’u darllen fel { $role }: { $titles }
list-new-voting = Rolau newydd â phleidlais: { $titles }
list-new-attending = Rolau newydd heb bleidlais: { $titles }
list-new-roles-hint = Os yw rôl newydd yn anghywir, tapiwch Golygu’r rhestr a dileu ei theitl.
list-ask-chair = Dewiswch pwy sy’n cadeirio
list-ask-vacancies = Sawl lle gwag sydd ar y pwyllgor?
list-ask-namesake = Pa un sy’n perthyn i rywun nad yw ar Slack?
list-not-listed = Neb yn y rhestr hon
list-retitle = Newid teitl
list-title = Swydd neu deitl { $name }
    .hint = Er enghraifft, Trysorydd. Gadewch yn wag i gadw’r hyn sydd ar y rhestr.
list-same-person = Dim un: yr un person yw’r ddau
list-vacancies = { $count ->
    [0] Dim lleoedd gwag
   *[other] Lleoedd gwag: { $count }
 }
list-vacancies-hint = Aelodau ar y rhestr: { $count }. Aelodau yn eich rheolau: { $places }. Bydd y rheolau’n newid yn ôl eich ateb, a gall hynny newid y cworwm.
    .spare = Nid oes neb wedi’i restru fel { $role }. Mae’r rôl honno’n cyfrif fel lle gwag, neu caiff ei dileu os nad oes un ar ei chyfer.

## A list that supplies its own titles and organisations

setup-blank-listed = Gadewch hwn yn wag os byddwch yn gludo eich rhestr aelodau.
list-own-organisations = Sefydliadau ag 1 bleidlais yr un: { $count }
list-own-clusters = Pwy yw Arweinwyr y Clystyrau?
    .hint = Maent yn rhannu 1 bleidlais.
list-own-organisation = Dros ba sefydliad mae’r aelod hwn yn pleidleisio? { $who }
list-own-employer = O ba sefydliad mae’r aelod hwn? { $who }
list-own-no-organisation = Dim un o’r rhain
finding-list-clusters-apart = Rhowch un sefydliad i Arweinwyr y Clystyrau, gan eu bod yn rhannu 1 bleidlais. I’w ailenwi, tapiwch Newid y pleidleiswyr
list-own-lead = Pwy sy’n bwrw pleidlais { $organisation }?
    .hint = Os nad yw’n pleidleisio, rhaid i’r aelodau eraill sy’n pleidleisio gytuno.
list-own-partner-ccg = Pa sefydliad yw partner y GIG?
list-own-partner-council = Pa sefydliad yw’r cyngor sy’n bartner?
list-own-chair = Pwy yw eich { CAP($chair) }?
list-own-vice-chair = Pwy yw’r Is-gadeirydd?
list-own-first-alternate = Pwy sy’n cadeirio yn ei dro?
list-own-second-alternate = Gyda pha aelod arall?
list-own-attending = { $role } (yn mynychu)
list-own-unlisted = Ddim yn y rhestr hon, felly caiff eu rolau eu dileu: { $who }
finding-list-unanswered = Nid oes ateb i un o’r cwestiynau am y rhestr
    .next = Atebwch y cwestiwn, yna cadwch y rhestr.
finding-list-no-voters = Rhowch bleidlais i o leiaf un aelod
finding-list-partner-without-vote = Rhowch bleidlais i aelod o bob partner
finding-list-same-partner = Dewiswch sefydliad gwahanol ar gyfer pob partner
finding-list-same-officer = Dewiswch aelod gwahanol ar gyfer pob swydd

## Letterheads

letterhead-too-much-text = Tynnwch bopeth ond y papur pennawd ei hun. Mae { $size } MB o destun a fformatio yn y ffeil a’r terfyn yw { $most } MB.

## People in a list or file who take part by email

invitee-option = { $name }, drwy e-bost
invitee-list = Yn cymryd rhan drwy e-bost: { $who }
invitee-office = { CAP($office) }, drwy e-bost
adopt-by-email = I benodi rhywun drwy e-bost, tynnwch y rhes o’r rhestr, ac ysgrifennwch { $example } wrth ymyl y rôl yn y ffeil YAML.
finding-row-officer-outside = Rhes { $row }: sut bydd { $name } yn cymryd rhan heb Slack?
finding-row-email-taken = Rhes { $row }: mae { $email } hefyd yn perthyn i rywun ag enw arall. Mae angen cyfeiriad gwahanol ar bawb
finding-invitee-unreadable = Gwiriwch enw a chyfeiriad e-bost “{ $name }” ({ $email }). Ni all enw gynnwys rhifau na bod yn gyfeiriad
finding-invitee-in-slack = Mae { $name } yn defnyddio Slack ({ $id }). Dewiswch y cyfrif hwnnw, neu ychwanegwch enw canol os mai rhywun arall yw hwn
finding-invitee-address-taken = Mae { $email } yn perthyn i rywun ag enw arall. Mae angen cyfeiriad gwahanol ar bawb
finding-approver-not-in-slack = Dewiswch bobl sy’n defnyddio Slack fel { $chair } ac ysgrifennydd, er mwyn cymeradwyo’r pwyllgor. Gallwch eu newid wedyn
