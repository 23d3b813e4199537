### The command line.

## quorate explain

case-heading = { $name } (achos { $number })
case-of = { $body }: { $source }
case-facts = Ffeithiau
case-result = Canlyniad: { $result }.
case-agrees = Dyma’r canlyniad disgwyliedig.
case-differs = Nid dyma’r canlyniad disgwyliedig: { $told }.
case-difference = { $key }: disgwylid { $expected }, cafwyd { $got }
case-missing = { $file }: nid oes achos “{ $case }”. Rhowch enw achos, neu rif rhwng 1 a { $count }.
case-missing-near = { $file }: nid oes achos “{ $case }”. Ai “{ $near }” oedd gennych mewn golwg?
case-several = { $file }: gallai “{ $case }” fod yn sawl achos: { $cases }.
case-open = Ar agor i bleidleisio o { MEDDAL($opened) } hyd { MEDDAL($closed) }
case-attempt = Ymgais: { $attempt }
case-decided-by = Penderfyniad brys y cadeirydd: { $seat }
case-vacant = Gwag: { $seats }
case-doubled = Wedi’i llenwi gan rywun sy’n cyfrif eisoes mewn rôl arall: { $seats }
case-present = Yn bresennol: { $seats }
case-acting = Â rhywun yno yn lle’r aelod ({ $alternate }): { $seats }
case-not-notified = Â rhywun yno yn lle’r aelod heb roi gwybod ymlaen llaw ({ $alternate }): { $seats }
case-presiding = Yn y gadair: { $seats }
case-stands-in = Yn y gadair, yn lle’r person arferol ({ $chair }): { $seats }
case-recused = Wedi’u hatal oherwydd buddiant: { $seats }
case-unruled = Wedi datgan buddiant, yn aros am ddyfarniad: { $seats }
case-lacks-authority = Angen awdurdod cyn cytuno: { $seats }
case-position = Safbwynt ysgrifenedig { $organisation }: { $choice }
case-objected = { $count ->
    [0] Gofynnwyd i’r aelodau a oeddent yn cytuno, ac ni wrthwynebodd neb
   *[other] Gofynnwyd i’r aelodau a oeddent yn cytuno, a gwrthwynebodd y rhain: { $seats }
 }
case-proxy = Rhoddodd { $seat } brocsi ({ $holder } sy’n ei ddal): { $choice }
    .unheld = Cofnododd { $seat } bleidlais brocsi: { $choice }
case-proxy-free = Rhoddodd { $seat } brocsi, â rhyddid i ddewis ({ $holder } sy’n ei ddal)
case-voted = { $choice } ({ $count }): { $seats }
case-entry-unconfirmed = Nid yw’r cofnod wedi’i gadarnhau
case-entry-refused = Gwrthodwyd y cofnod, neu fe’i tynnwyd yn ôl
case-casting = Pleidlais fwrw: { $choice }
case-casting-ended = { $why ->
    [declined] Pleidlais fwrw: gwrthodwyd ei rhoi
    [lapsed] Pleidlais fwrw: daeth i ben
   *[other] Pleidlais fwrw: ni allai neb ei rhoi
 }
case-signed = { $answer ->
    [yes] Mae’r llofnodwr wedi llofnodi
   *[other] Mae’r llofnodwr wedi gwrthod llofnodi
 }
case-ratified = { $answer ->
    [yes] Mae’r cyfarfod nesaf wedi’i gadarnhau
   *[other] Mae’r cyfarfod nesaf wedi gwrthod ei gadarnhau
 }
case-act = Cam: { $act } ({ $by })
case-meeting-kind = Math o gyfarfod: { $kind }
case-given = Rhoddwyd hysbysiad: { $moment }
case-held = Cynhelir: { $moment }
case-notice-sum = Wedi’i gyfrif o { MEDDAL($counted_from) }: { $days ->
    [one] 1 diwrnod
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
 }{ $count ->
    [days] , gan gynnwys diwrnod y cyfarfod
    [working-days] {" "}gwaith, gan gynnwys diwrnod y cyfarfod
    [working] {" "}clir (diwrnodau gwaith) heb gyfrif y naill ben na’r llall
   *[other] {" "}clir heb gyfrif y naill ben na’r llall
 }, felly { $earliest } yw’r diwrnod cynharaf.
case-span = O { MEDDAL($first) } hyd { MEDDAL($last) }
case-adopted = Mabwysiadwyd y cylch gorchwyl: { $day }
case-chair-since = Mae’r { $chair } yn y swydd ers { $day }
case-due = { $duty }: erbyn diwedd { $day }{ $cited }
case-lapsed = Heb eu cyfrif ar ôl absenoldeb cyson: { $seats }

## quorate adopt

adopt-done = { $key }: mabwysiadwyd
adopt-there = { $key }: yn bodoli eisoes, heb ei newid
adopt-none = Nid oes dim wedi’i fabwysiadu. Cywirwch y ffeil a rhedwch y gorchymyn eto.
adopt-lint = { $problem }. Am fanylion, rhedwch: { $command }
adopt-team = Nid dynodydd man gwaith yw --team “{ $team }”: mae’n dechrau â T, fel T0123ABCD. Mae yng nghyfeiriad Slack mewn porwr, ar ôl /client/
adopt-workbook = { $file }: llyfr gwaith gwag wedi’i greu. Llenwch ef, yna rhedwch y gorchymyn eto heb --workbook.
adopt-workbook-unnamed = Nid oes pwyllgor yn y ffeil hon yn enwi llyfr gwaith. Ysgrifennwch earlier: ENW.xlsx o dan un ohonynt.

## quorate erase

erased = Dilëwyd o gofnod { $body }, mewn { $places ->
    [one] 1 lle
   *[other] { $places } lle
}. Mae’r rheswm yn aros ar y cofnod.
replay-no-body = Nid oes pwyllgor “{ $body }” yn y gronfa ddata hon.

## quorate publish

publish-not-yet = Nid yw { $body } wedi dewis cyhoeddi. Gall y Cadeirydd neu’r ysgrifennydd wneud hynny yn Slack gyda /quorate publish.
site-home = Penderfyniadau
site-other = Cymraeg
site-skip = Neidio i’r cynnwys
site-votes = { $for } o blaid, { $against } yn erbyn, { $abstained } yn ymatal, { $silent } heb bleidleisio (angen { $needed } o { $base }).

## quorate verify and export

verified-before = { $count ->
    [one] Cofnodwyd un penderfyniad cyn Quorate. Mae wedi’i gadw fel y cafodd ei fewnforio, heb ei ailgyfrif.
   *[other] Cofnodwyd { $count } penderfyniad cyn Quorate. Maent wedi’u cadw fel y cawsant eu mewnforio, heb eu hailgyfrif.
 }
exported = Wedi creu { $file }. Mae’n enwi pobl ac yn dangos eu pleidleisiau, felly rhowch y ffeil i archwilydd yn unig.

## quorate replay

replay-heading = Penderfyniadau’r gorffennol o dan y drafft: { $title } ({ $source })
replay-blanks = Bylchau heb eu llenwi yn y drafft: { $blanks }
replay-cannot = Ar y cofnod: { $result }. Ni all y drafft ei benderfynu: { $why }
replay-result = Ar y cofnod: { $then }. O dan y drafft: { $now }.
replay-quorum = Cworwm: { $then }; byddai’n { $now }.
replay-present = Wedi’u cyfrif tuag at y cworwm: { $then }; byddai’n { $now }.
replay-needed = Pleidleisiau o blaid sydd eu hangen: { $then }; byddai’n { $now }.
replay-base = Cyfanswm ar gyfer y mwyafrif: { $then }; byddai’n { $now }.
replay-for = Pleidleisiau o blaid: { $then }; byddai’n { $now }.
replay-against = Pleidleisiau yn erbyn: { $then }; byddai’n { $now }.
replay-none = dim
replay-secret = { $count ->
    [one] Mae 1 arall wedi’i hepgor am fod y pleidleisiau’n gudd.
   *[other] Mae { $count } arall wedi’u hepgor am fod y pleidleisiau’n gudd.
}
replay-summary = { $count ->
    [0] Nid yw’r pwyllgor wedi penderfynu dim eto.
    [one] Un penderfyniad yn y gorffennol, a { $differ ->
        [0] byddai yr un fath.
       *[other] byddai’n wahanol.
     }
   *[other] Penderfyniadau yn y gorffennol: { $count }. { $differ ->
        [0] Byddai pob un yr un fath.
        [one] Byddai un yn wahanol.
       *[other] Byddai { $differ } yn wahanol.
     }
 }

## quorate whatif

whatif-heading = Beth pe bai: { $ref }
whatif-as-it-is = Y canlyniad presennol: { $result }.
whatif-if = Gyda’r newidiadau hyn:
whatif-alone = Pe bai’r rhain yr unig bleidleisiau:
whatif-no-ballot = dim pleidlais
whatif-recused = wedi’u hatal oherwydd buddiant: { $seats }
whatif-secret = Mae’r pleidleisiau ar { $ref } yn gudd, felly nid oes modd dangos canlyniad. Ychwanegwch --alone i gyfrif dim ond y pleidleisiau a roddwch chi.
whatif-no-decision = Nid yw “{ $name }” yn ymwneud â phenderfyniad, felly nid oes neb yn pleidleisio yno.
whatif-unclear = Ni ellir darllen “{ $word }”: ysgrifennwch rôl, =, ac un o’r rhain: { $choices }; er enghraifft lead=for.
whatif-unclear-near = Ni ellir darllen “{ $word }”: ysgrifennwch rôl, =, ac un o’r rhain: { $choices }. Ai “{ $near }” oedd gennych mewn golwg?
whatif-twice = Mae dwy bleidlais yma ar gyfer “{ $seat }”: rhowch un.
whatif-no-seat = Nid yw “{ $seat }” yn rôl yn y pwyllgor hwn: { $body }.
whatif-no-seat-near = Nid yw “{ $seat }” yn rôl yn y pwyllgor hwn: { $body }. Ai “{ $near }” oedd gennych mewn golwg?
