### The command line.

## Explained

case-heading = { $name } (achos { $number })
case-of = { $body }: { $source }
case-facts = Y ffeithiau
case-found = Pam
case-result = Canlyniad: { $result }.
case-agrees = Dyma’r hyn y mae’r achos yn ei ddisgwyl.
case-differs = Mae’r achos yn disgwyl fel arall: { $told }.
case-difference = { $key }: disgwylid { $expected }, cafwyd { $got }
case-missing = { $file }: nid oes achos “{ $case }”; mae yn y ffeil { $count }, wrth enw neu wrth rif.
case-missing-near = { $file }: nid oes achos “{ $case }”. Ai “{ $near }” oedd gennych mewn golwg?
case-several = { $file }: gallai “{ $case }” fod yn sawl achos: { $cases }.
case-open = Ar agor i bleidleisio o { MEDDAL($opened) } hyd { MEDDAL($closed) }
case-attempt = Nifer y troeon y mae’r mater yn cael ei benderfynu, gan gynnwys y tro hwn: { $attempt }
case-decided-by = Penderfynwyd gan un yn unig: { $seat }
case-vacant = Gwag: { $seats }
case-doubled = Yn nwylo rhywun sy’n cyfrif mewn sedd arall: { $seats }
case-present = Yn yr ystafell: { $seats }
case-acting = Â rhywun yno yn lle’r aelod ({ $alternate }): { $seats }
case-not-notified = Â rhywun yno yn lle’r aelod heb roi gwybod ymlaen llaw ({ $alternate }): { $seats }
case-presiding = Yn y gadair: { $seats }
case-stands-in = Yn y gadair, yn lle’r person arferol ({ $chair }): { $seats }
case-recused = Gwrthdaro buddiannau, yn ôl dyfarniad: { $seats }
case-unruled = Wedi datgan buddiant, heb ddyfarniad eto: { $seats }
case-lacks-authority = Angen awdurdod cyn cytuno: { $seats }
case-position = Ysgrifennodd { $organisation } ymlaen llaw: { $choice }
case-objected = { $count ->
    [0] Gofynnwyd i’r aelodau a oeddent yn cytuno, ac ni wrthwynebodd neb
   *[other] Gofynnwyd i’r aelodau a oeddent yn cytuno, a gwrthwynebodd y rhain: { $seats }
 }
case-proxy = Rhoddodd { $seat } brocsi ({ $holder } sy’n ei ddal): { $choice }
case-proxy-free = Rhoddodd { $seat } brocsi, â rhyddid i ddewis ({ $holder } sy’n ei ddal)
case-voted = { $choice } ({ $count }): { $seats }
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
case-act = Gweithred: { $act }, gan { $by }
case-meeting-kind = Math o gyfarfod: { $kind }
case-given = Rhoddwyd hysbysiad: { $moment }
case-held = Cynhelir: { $moment }
case-notice-sum = Wedi’i gyfrif o { MEDDAL($counted_from) }: { $days ->
    [one] un diwrnod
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
case-lapsed = Wedi’u gadael allan am golli gormod: { $seats }

## Adopt

adopt-done = { $key }: mabwysiadwyd
adopt-there = { $key }: mae yma eisoes, ac yn aros fel y mae
adopt-none = Ni fabwysiadwyd dim. Cywirwch hyn yn y ffeil, a rhedwch y gorchymyn eto.
adopt-team = Nid dynodydd man gwaith yw --team “{ $team }”: mae’n dechrau â T, fel T0123ABCD. Mae yng nghyfeiriad Slack mewn porwr, ar ôl /client/

## Empty workbook

adopt-workbook = { $file }: mae’r llyfr gwaith gwag yno. Llenwch ef, a rhedwch y gorchymyn eto heb --workbook.
adopt-workbook-there = { $file }: mae yno eisoes, ac yn aros fel y mae
adopt-workbook-unnamed = Nid oes corff yn y ffeil hon yn enwi llyfr gwaith. Ysgrifennwch earlier: ENW.xlsx o dan un ohonynt.

## Erase

erased = Dilëwyd o gofnod { $body }, mewn { $places ->
    [one] un lle
   *[other] { $places } lle
}. Mae’r rheswm yn aros ar y cofnod.
replay-no-body = Nid oes corff “{ $body }” yn y gronfa ddata hon.

## Publish

publish-not-yet = Nid yw { $body } wedi dweud y caiff ei benderfyniadau eu cyhoeddi. Y cadeirydd neu’r ysgrifenyddiaeth sy’n gwneud hynny yn Slack, gyda /quorate publish.
site-home = Penderfyniadau
site-other = Cymraeg
site-skip = Neidio i’r cynnwys
site-votes = O blaid { $for }, yn erbyn { $against }, ymatal { $abstained }, dim ateb { $silent }. Roedd angen { $needed } o { $base }.

## Records

verified-before = { $count ->
    [one] Cofnodwyd un penderfyniad cyn Quorate. Mae’n aros fel y’i hysgrifennwyd, ac ni chaiff ei gyfrif eto.
   *[other] Cofnodwyd { $count } penderfyniad cyn Quorate. Maent yn aros fel y’u hysgrifennwyd, ac ni chânt eu cyfrif eto.
 }
exported = Mae { $file } wedi’i ysgrifennu. Mae’n enwi pobl a sut y gwnaethant bleidleisio: rhowch ef i archwilydd yn unig.
no-such-folder = Nid oes ffolder { $folder }.

## Replay

replay-heading = Penderfyniadau’r gorffennol o dan y drafft: { $title } ({ $source })
replay-blanks = Bylchau y mae’r drafft yn eu gadael ar agor: { $blanks }
replay-cannot = Fel yr oedd: { $result }. Ni all y drafft ei benderfynu: { $why }
replay-result = Fel yr oedd: { $then }. Fel y byddai: { $now }.
replay-quorum = Cworwm: { $then }; byddai’n { $now }.
replay-present = Wedi’u cyfrif tuag at y cworwm: { $then }; byddai’n { $now }.
replay-needed = Pleidleisiau o blaid sydd eu hangen: { $then }; byddai’n { $now }.
replay-base = Cymerir y gyfran o: { $then }; byddai’n { $now }.
replay-for = Pleidleisiau o blaid: { $then }; byddai’n { $now }.
replay-against = Pleidleisiau yn erbyn: { $then }; byddai’n { $now }.
replay-none = dim rhif
replay-secret = { $count ->
    [one] Nid yw un arall yma: nid yw ei gylch gorchwyl byth yn dangos sut pleidleisiodd neb.
   *[other] Nid yw { $count } arall yma: nid yw eu cylch gorchwyl byth yn dangos sut pleidleisiodd neb.
}
replay-summary = { $count ->
    [0] Nid yw’r corff wedi penderfynu dim eto.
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

## Whatif

whatif-heading = Beth pe bai: { $ref }
whatif-as-it-is = Fel y mae: { $result }.
whatif-if = Pe bai fel hyn:
whatif-alone = Pe bai’r rhain yr unig bleidleisiau:
whatif-no-ballot = dim pleidlais
whatif-recused = gwrthdaro buddiannau, yn ôl dyfarniad: { $seats }
whatif-secret = Mae pleidleisiau pobl ar { $ref } yn gyfrinachol nes iddo gau, neu am byth os yw’r cylch gorchwyl yn dweud hynny; felly hefyd yr hyn sy’n dilyn ohonynt. Ychwanegwch --alone i gyfrif dim ond y pleidleisiau a roddwch chi.
whatif-no-decision = Nid yw “{ $name }” yn ymwneud â phenderfyniad, felly nid oes neb yn pleidleisio yno.
whatif-unclear = Ni ellir darllen “{ $word }”: ysgrifennwch sedd, =, ac un o’r rhain: { $choices }; er enghraifft lead=for.
whatif-unclear-near = Ni ellir darllen “{ $word }”: ysgrifennwch sedd, =, ac un o’r rhain: { $choices }. Ai “{ $near }” oedd gennych mewn golwg?
whatif-twice = Mae dwy bleidlais yma ar gyfer “{ $seat }”: rhowch un.
whatif-no-seat = Nid yw “{ $seat }” yn sedd yn y corff hwn: { $body }.
whatif-no-seat-near = Nid yw “{ $seat }” yn sedd yn y corff hwn: { $body }. Ai “{ $near }” oedd gennych mewn golwg?
