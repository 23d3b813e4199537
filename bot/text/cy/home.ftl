### The Home tab.

## Home pages

button-home-dates = Dyddiadau nesaf
button-home-calendar = Calendr
button-home-meetings = Cyfarfodydd
button-home-acting = Pwy sy’n gweithredu dros bwy
button-home-votes = Fy mhleidleisiau
button-home-interests = Buddiannau a ddatganwyd
button-home-members = Aelodau
button-home-help = Cymorth

## Home

button-open-urgent = Penderfynu ar frys
button-open = Agor penderfyniad
duty-hint-rule-on-conflict = Os na chaiff yr aelod bleidleisio, ni fydd pleidlais a roddwyd eisoes yn cyfrif mwyach.
duty-hint-rule-after-close = Mae’r bleidlais wedi cau, ac mae’r canlyniad yn dibynnu ar eich dyfarniad.
duty-hint-activate = Mae’r manylion yn eich negeseuon gennyf.
duty-in-body = { $duty } – { $body }
home-duties = I’w wneud yn fuan, neu’n hwyr
digest-more = Mae mwy ({ $count }): tapiwch “Dangos popeth i’w wneud”.
home-waits = Yn aros amdanoch
home-waits-none = Nid oes dim yn aros amdanoch.
home-vote = Pleidleisiwch ar “{ $title }” erbyn { $moment }
home-vote-now = Pleidleisiwch ar “{ $title }”
home-open = Hefyd ar agor i bleidleisio
home-recent = Wedi cau’n ddiweddar
home-you = Cipolwg
home-place = { $body }: { $parts }.
home-alternate = { $alternate } dros aelod
home-alternates = Mae { $who } yn gweithredu drosoch ({ $alternate }).
home-acting-for = Rydych yn gweithredu dros: { $who }.
home-proxies-given = Mae eich procsi gan: { $who }.
home-instructed = { $ref }: pleidlais eich procsi yw { $choice } (cyfeirnod { $proxy }).
home-instructed-asked = { $ref }: pleidlais eich procsi fyddai { $choice } (cyfeirnod { $proxy }). Bydd yn cyfrif dim ond os bydd yr aelod yn derbyn.
home-proxies-held = Mae gennych brocsi: { $who }.
home-declared = { $count ->
    [0] Rydych wedi datgan nad oes gennych fuddiannau.
    [one] Rydych wedi datgan un buddiant.
    [two] Rydych wedi datgan { $count } fuddiant.
   *[other] Rydych wedi datgan { $count } buddiant.
  }
home-not-declared = Nid ydych wedi datgan eich buddiannau eto.
home-next-meeting = Cyfarfod nesaf: { $moment }.
button-home-alternate = Enwi { $alternate }
button-home-proxy = Rhoi procsi am gyfnod
