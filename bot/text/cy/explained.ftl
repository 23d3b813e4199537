## A case explained, a decision changed in thought, past decisions under other terms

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
erased = Dilëwyd o gofnod { $body }, mewn { $places ->
    [one] un lle
   *[other] { $places } lle
}. Mae’r rheswm yn aros ar y cofnod.
exported = Mae { $file } wedi’i ysgrifennu. Mae’n enwi pobl a sut y gwnaethant bleidleisio: rhowch ef i archwilydd yn unig.
no-such-folder = Nid oes ffolder { $folder }.
replay-no-body = Nid oes corff “{ $body }” yn y gronfa ddata hon.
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

## What other bodies' terms add (quorums that give way, weights, limits, lazy consensus, early close)
finding-quorum-fallback = { $met ->
    [yes] Nid oedd cworwm, ond mae’r cylch gorchwyl yn derbyn llai yma
   *[other] Nid oedd cworwm, na hyd yn oed y nifer llai y mae’r cylch gorchwyl yn ei dderbyn yn lle hynny
 }
finding-quorum-missed = { $then ->
    [extended] Heb gworwm, rhoddir rhagor o amser i bleidlais, unwaith
    [above] Heb gworwm, y corff uwch sy’n penderfynu
    [again] Heb gworwm, cynhelir pleidlais eto, unwaith
   *[other] Heb gworwm, nid yw’n cael ei dderbyn na’i wrthod, a gellir ei gynnig eto
 }
finding-too-many-recused = Ni all { $recused } o { $in_post } bleidleisio oherwydd gwrthdaro buddiannau, ac nid yw’r cylch gorchwyl yn caniatáu penderfyniad os oes mwy na hyn: { $most }
finding-votes-of-some = Pleidleisiau o blaid, o’r rhai y mae’r cymal hwn yn eu cyfrif: { $count }. Roedd angen { $needed }
finding-votes-of-some-sum = Pleidleisiau o blaid, o’r rhai y mae’r cymal hwn yn eu cyfrif: { $count }. Roedd angen { $needed }: { $sum }
group-classes = aelodau’r grŵp { $classes }
group-classes-of = aelodau’r grŵp { $classes } ({ $organisations })
group-quorum-some = O blith { $group }, cymerodd { $present } ran, ac mae angen { $needed } ar gyfer cworwm
group-votes-of-some = O blith { $group }, pleidleisiodd { $count } o blaid, ac roedd angen { $needed }
group-only = { $sentence }, gan gyfrif { $group } yn unig
vetoed-by = Rhoddwyd feto gan { $blocked_by }. Mae un bleidlais yn erbyn yn ddigon i’w drechu
vetoed-by-group = Rhoddwyd feto gan { $blocked_by }. Mae un bleidlais yn erbyn o blith { $group } yn ddigon i’w drechu
not-unanimous = { $sentence }. Ni chafwyd pleidlais o blaid gan { $blocked_by }
finding-votes-weighed = Mae’r pleidleisiau o blaid yn dod i { $count } { $by ->
    [organisation] o fewn y terfyn i bob sefydliad
   *[other] yn ôl { $by }
 }, ac roedd angen { $needed }
finding-votes-weighed-sum = Mae’r pleidleisiau o blaid yn dod i { $count } { $by ->
    [organisation] o fewn y terfyn i bob sefydliad
   *[other] yn ôl { $by }
 }, ac roedd angen { $needed }: { $sum }
finding-floor = { $of ->
    [for] Pleidleisiau o blaid
    [against] Pleidleisiau yn erbyn
    [abstain] Ymataliadau
    [silent] Aelodau na phleidleisiodd
    [absent] Aelodau a oedd yn absennol
    [recused] Aelodau â gwrthdaro buddiannau
    [vacant] Seddi gwag
    [present] Aelodau a gymerodd ran
    [responded] Aelodau a bleidleisiodd
    [votes_cast] Pleidleisiau o blaid ac yn erbyn
   *[other] Aelodau
 }: { $count }; y nifer lleiaf sydd ei angen yw { $needed }
finding-floor-together = { CAP($sets) } gyda’i gilydd: { $count }; y nifer lleiaf sydd ei angen yw { $needed }
finding-ceiling-together = { CAP($sets) } gyda’i gilydd: { $count }; y nifer mwyaf a ganiateir yw { $needed }
set-for = pleidleisiau o blaid
set-against = pleidleisiau yn erbyn
set-abstain = ymataliadau
set-votes_cast = pleidleisiau o blaid ac yn erbyn
set-responded = aelodau a bleidleisiodd
set-silent = aelodau na phleidleisiodd
set-eligible = aelodau sy’n cael pleidleisio
set-entitled = aelodau sydd â phleidlais
set-seats = seddi
set-in_post = aelodau yn eu swydd
set-present = aelodau a gymerodd ran
set-absent = aelodau a oedd yn absennol
set-recused = aelodau â gwrthdaro buddiannau
set-vacant = seddi gwag
finding-open-too-long = { $days ->
    [one] Gall aros ar agor am un diwrnod ar y mwyaf, hyd { MEDDAL($latest) }
    [two] Gall aros ar agor am { $days } ddiwrnod ar y mwyaf, hyd { MEDDAL($latest) }
   *[other] Gall aros ar agor am { $days } diwrnod ar y mwyaf, hyd { MEDDAL($latest) }
 }
finding-ballot-stands = Ni allwch newid pleidlais ar ôl ei bwrw
finding-not-ratified-yet = Gall cyfarfod diweddarach gadarnhau hyn dim ond ar y diwrnodau sydd yn y cylch gorchwyl. Y cyntaf yw: { $earliest }
finding-early-close = { $why ->
    [all-answered] Mae pawb sydd â hawl i bleidleisio wedi ateb, felly gall gau
    [outcome-certain] Ni all dim newid y canlyniad bellach, felly gall gau
    [too-soon] Nid yw wedi bod ar agor cyhyd ag y mae’r cylch gorchwyl yn gofyn
    [ruling-pending] Nid oes neb wedi dyfarnu eto ar fuddiant a gafodd ei ddatgan
    [money] Mae penderfyniad ynghylch arian yn aros ar agor tan ei ddyddiad cau
    [not-in-terms] Nid yw’r cylch gorchwyl yn gadael iddo gau’n gynnar
   *[other] Mae’n aros ar agor tan ei ddyddiad cau
 }
case-lapsed = Wedi’u gadael allan am golli gormod: { $seats }

## Rules that are no share of the members

votes-to-against = O blaid: { $for }. Yn erbyn: { $against }. Gyda chynifer yn erbyn, mae angen { $needed } o blaid
votes-of-all-there = O blaid: { $for }. Mae angen pawb a gymerodd ran: { $needed }
finding-votes-in-each = { $met ->
    [yes] Pleidleisiodd digon o blaid ym mhob sefydliad
   *[other] Rhaid cael digon o bleidleisiau o blaid ym mhob sefydliad. Nid oedd digon yn y rhain: { $lacking }
 }
finding-class-not-here = Ni ellir gwneud penderfyniad o’r math “{ $class }” fel hyn
    .next = Teipiwch /quorate clauses i weld sut mae ei wneud.
not-to-be-taken-so = Dim penderfyniad, gan na ellir ei wneud fel hyn
referred-on-a-tie = Pleidlais gyfartal, felly caiff ei gyfeirio
needed-in-each = { $share } ym mhob sefydliad
ratio-at-least = o leiaf { $top } o blaid am bob { $bottom } yn erbyn
ratio-more-than = mwy na { $top } o blaid am bob { $bottom } yn erbyn
it-takes = Angen: { $share }.
