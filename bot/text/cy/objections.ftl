## The form for objecting

object-recorded = Cofnodwyd eich pleidlais fel { $choice }.
object-recorded-proxy = Cofnodwyd eich pleidlais ar ran { $member } fel { $choice }.
object-claim-count = Mae’r cyfrif yn anghywir
object-claim-other = Nid felly y pleidleisiais
object-claim-voted = Pleidleisiais
object-claim-no-vote = Ni phleidleisiais
object-as-proxy = Fel procsi ar ran { $member }: { $answer }
object-original = Fy mhleidlais wreiddiol: { $answer }
object-withdraw = Rwy’n tynnu fy ngwrthwynebiad yn ôl
object-withdraw-casts = Bydd y bleidlais wedyn yn cyfrif fel un a fwriwyd gennych chi.
object-was-present = Roeddwn yn bresennol
object-hint = Bydd y sianel yn gweld eich enw a’ch ateb.
    .away = Bydd y pwyllgor yn gweld eich enw a’ch ateb.
object-hint-vote = Caiff yr aelodau wybod eich bod yn gwrthwynebu. Dim ond y rhai a all gywiro’r cofnodion sy’n gweld sut y dywedwch i chi bleidleisio.
object-words = Manylion
    .hint = Gall pob aelod ddarllen hyn.
object-words-secret = Manylion
    .hint = Gall pob aelod ddarllen hyn, felly peidiwch â dweud sut y gwnaethoch bleidleisio.
object-confirmed-done = Mae eich ateb wedi’i gofnodi.

## Messages

counted-said-vote = Rydych wedi dweud bod eich pleidlais wedi’i chofnodi’n anghywir. Mae’r pwyllgor wedi cael gwybod.
counted-said-count = Rydych wedi dweud bod y cyfrif yn anghywir. Mae’r pwyllgor wedi cael gwybod.
counted-said-present = Rydych wedi dweud nad oeddech wedi gadael. Mae’r pwyllgor wedi cael gwybod.
count-denied-vote = Mae { $who } yn dweud bod eu pleidlais wedi’i chofnodi’n anghywir.
count-denied-count = Mae { $who } yn dweud bod y cyfrif yn anghywir.
count-denied-present = Mae { $who } yn dweud bod y cofnod yn anghywir: nid oedd yr aelod wedi gadael.
counts-absent = { $count ->
    [one] Mae { $seats } yn dweud nad oedd yn bresennol.
   *[other] Mae { $seats } yn dweud eu bod yn absennol.
 }
objection-affects = { $count ->
    [one] Mae hyn hefyd yn effeithio ar { $refs }. Gwiriwch y canlyniad cyn gweithredu arno.
   *[other] Mae hyn hefyd yn effeithio ar { $refs }. Gwiriwch y canlyniadau cyn gweithredu arnynt.
 }
counts-wrong = { $count ->
   *[other] Mae { $seats } yn dweud bod y cyfrif yn anghywir.
}
claims-denied-stands = Ni fyddai hynny’n newid y canlyniad, felly mae’n dal i gyfrif.
claims-denied-disputed = Gallai hynny newid y canlyniad, felly mae dan anghydfod. Peidiwch â gweithredu arno, ei lofnodi na’i gadarnhau.
correct-objects-count = Dywed { $who } fod y cyfrif yn anghywir.

## Minutes

minute-recorded-agreed = Cofnodwyd y cytunwyd arno.
minute-count-disputed-by = Heriodd { $names } y cyfrif.
minute-count-disputed = Aelodau a heriodd y cyfrif: { $count }.

## Refusals and errors

finding-objection-stale = Newidiodd y cofnod tra oedd y ffurflen hon ar agor
    .next = Canslwch, ac agorwch y ffurflen eto.
