### A vote at a meeting that is recorded as three numbers, without names.

## The step on Run meeting

count-voters = Yn bresennol ac yn gallu pleidleisio: { $people }{ $proxies ->
    [0] { "" }
   *[other] , a { $proxies } drwy brocsi rhydd
 }.
count-shared = Pobl sy’n pleidleisio: { $people }. Sefydliadau: { $votes }. Cyfrwch bobl yma. Os ydynt yn rhanedig, dewiswch Cofnodi enwau.
count-instructed = Peidiwch â chynnwys procsis â chyfarwyddyd ({ $count }). Cânt eu hychwanegu i chi.
count-record-names = Cofnodi enwau
count-record-numbers = Cofnodi niferoedd

## Receipts

counted-unnamed = Yn ôl y cofnod, roeddech yn bresennol ar gyfer codi dwylo. Ni chofnodwyd enwau.

## Refusals and errors

finding-count-has-names = Mae pleidlais rhywun eisoes wedi’i chofnodi wrth ei enw, felly gallai niferoedd yn unig ei chyfrif ddwywaith
    .next = Cofnodwch y pleidleisiau eraill gydag enwau.
finding-count-changed = Mae rhywun wedi cyrraedd, gadael, pleidleisio neu ddatgan buddiant ers y cyfrif
    .next = Cofnodwch y cyfrif eto.
finding-count-not-a-number = Rhowch rif cyfan, fel 5
finding-count-of-people = Dewiswch Cofnodi enwau. Mae’r rhifau hyn yn cyfrif pobl, heb ddangos sut y pleidleisiodd pob sefydliad
finding-count-empty = Nodwch faint a bleidleisiodd

## Results

finding-unnamed-count = Cyfrifwyd y pleidleisiau heb enwau: { $for } o blaid, { $against } yn erbyn a { $abstain } yn ymatal
finding-count-too-large = Mae mwy o bleidleisiau yn y cyfrif ({ $votes }) nag y gellid eu bwrw ({ $entitled })
    .field = Gwiriwch y rhifau. Eu cyfanswm yw { $votes }, ond dim ond { $entitled } all bleidleisio
    .next = Cofnodwch y cyfrif eto.
finding-names-needed = Heb enwau mae’r canlyniad yn ansicr, oherwydd { $why ->
    [ruling] bod dyfarniad ar fuddiant heb ei roi eto
    [member] ei fod yn dibynnu ar aelod sydd wedi’i dicio’n bresennol ond a roddodd brocsi, neu ar ddirprwy heb ei gadarnhau
    [set-aside] nad yw pleidlais rhywun yn cyfrif mwyach
    [proxies] bod pleidleisiau procsi yn effeithio arno
    [weights] bod gan bleidleisiau bwysau gwahanol
    [organisations] bod pleidleisiau’n cael eu cyfrif fesul sefydliad
   *[groups] bod y rheolau’n cyfrif pleidleisiau rhai aelodau ar wahân
 }
    .next = Dewiswch Cofnodi enwau.
result-count-unusable = Dim penderfyniad: nid yw’r cyfrif yn ei setlo
outcome-is-count-unusable = { result-count-unusable }
next-count-unusable = { $why } Rhaid rhoi’r cynnig gerbron eto.
case-count = Cyfrifwyd heb enwau: { $for } o blaid, { $against } yn erbyn, { $abstain } yn ymatal
