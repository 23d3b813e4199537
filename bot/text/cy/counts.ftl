### A vote at a meeting that is recorded as three numbers, without names.

## Results

finding-unnamed-count = Cyfrifwyd y pleidleisiau heb enwau: { $for } o blaid, { $against } yn erbyn a { $abstain } yn ymatal
finding-count-too-large = Mae mwy o bleidleisiau yn y cyfrif ({ $votes }) nag y gellid eu bwrw ({ $entitled })
    .field = Gwiriwch y rhifau. Eu cyfanswm yw { $votes }, ond dim ond { $entitled } all bleidleisio
    .next = Cofnodwch y cyfrif eto.
finding-names-needed = Heb enwau mae’r canlyniad yn ansicr, oherwydd { $why ->
    [ruling] bod dyfarniad ar fuddiant heb ei roi eto
    [member] nad yw presenoldeb rhywun wedi’i gadarnhau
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
