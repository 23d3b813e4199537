### Help and commands.

help = I enwi penderfyniad, ychwanegwch ei gyfeirnod: /quorate egluro cluster-2026-1. Nid yw teipio byth yn bwrw pleidlais.
help-first = Beth hoffech chi ei wneud?
help-officers = I gadeiryddion ac ysgrifenyddion
typed-too-long = Nid oedd lle i’r rhan hon o’ch testun:
typed-not-recorded = Ni chofnodwyd dim, oherwydd ni ellir cadw’r geiriau ychwanegol. I barhau hebddynt, defnyddiwch y botwm.
help-unknown = Nid oes gorchymyn o’r enw “{ $typed }”.
help-typed-vote = Ni chofnodwyd pleidlais. I bleidleisio, defnyddiwch y botymau ar y cynnig neu ar y tab Home.
help-typed-command = Nid oes dim wedi’i wneud eto. I redeg y gorchymyn hwn, defnyddiwch y botwm.
button-help-all = Pob gorchymyn
button-open-home = Agor Home
help-group-find = Chwilio am rywbeth
help-group-vote = Cymryd rhan
help-group-decide = Penderfyniadau
help-group-meet = Cyfarfodydd
help-group-look-after = Gweinyddu
help-group-other = Gosodiadau
nothing-asked = Nid oes angen ateb ar { $ref } ar hyn o bryd. I weld ei statws, teipiwch /quorate penderfyniadau.
    .away = Nid oes angen ateb ar { $ref } ar hyn o bryd.
own-word = { $alternate }
title-incident = Nam yn Quorate
incident-recorded = Cofnodwyd eich newid, ond bu nam yn Quorate wedyn. Os oes rhywbeth ar goll, rhowch y rhif hwn i’r ysgrifennydd: { $number }.
incident = Ni chofnodwyd dim oherwydd nam yn Quorate. Rhowch gynnig arall arni. Os bydd yn parhau, rhowch y rhif hwn i’r ysgrifennydd: { $number }.
title-out-of-date = Wedi dyddio
out-of-date-button = Ni chofnodwyd dim, oherwydd bod y botwm hwnnw wedi dyddio. Agorwch yr Hafan i weld beth allwch chi ei wneud nawr.
out-of-date-form = Ni chadwyd dim, oherwydd bod y ffurflen hon wedi dyddio. Copïwch unrhyw beth sydd ei angen arnoch, caewch hi, a dechreuwch eto o’r Hafan.
window-late = Cymerodd y ffenestr ormod o amser i agor, ac ni chofnodwyd dim. Rhowch gynnig arall arni.
window-late-recorded = Cofnodwyd eich newid, ond cymerodd y ffenestr nesaf ormod o amser i agor.
no-such-decision = Nid oes penderfyniad { $ref }.
replay-agrees = Mae ailgyfrif o’r cofnod yn rhoi’r un canlyniad.
replay-differs = Nid yw ailgyfrif o’r cofnod yn cyfateb i’r canlyniad a gyhoeddwyd. Rhowch wybod i’r ysgrifennydd ar unwaith.
verified = Gwiriwyd { $bodies ->
    [one] un pwyllgor
    [two] { $bodies } bwyllgor
    [few] { $bodies } phwyllgor
    [many] { $bodies } phwyllgor
   *[other] { $bodies } pwyllgor
 }, { $events ->
    [one] un digwyddiad
    [two] { $events } ddigwyddiad
   *[other] { $events } digwyddiad
 }, { $decisions ->
    [one] un penderfyniad
    [two] { $decisions } benderfyniad
    [few] { $decisions } phenderfyniad
    [many] { $decisions } phenderfyniad
   *[other] { $decisions } penderfyniad
 }.

## What each command does

help-vote = Gweld pleidleisiau agored
help-declare = Datgan buddiant
help-away = Anfon ymddiheuriadau, dirprwy neu brocsi
help-meetings = Dyddiadau, agendâu a chofnodion
help-meeting = { help-meetings }
help-decisions = Chwilio hen benderfyniadau
help-todo = Gweld eich tasgau
help-new = Dechrau pleidlais neu alw cyfarfod
help-propose = Cynnig penderfyniad
help-run = Cynnal cyfarfod
help-admin = Aelodau, rheolau a chyllidebau
help-setup = Sefydlu pwyllgor
help-status = Faint sydd wedi pleidleisio, a’r cworwm
help-explain = Sut y gwnaed penderfyniad
help-votes = Eich pleidleisiau blaenorol
help-members = Aelodau a swyddi gwag
help-attendance = Presenoldeb dros y flwyddyn ddiwethaf
help-clauses = Darllen y cylch gorchwyl
help-acting = Dirprwyon a phrocsïau
help-interests = Cofrestr buddiannau
help-actions = Camau gweithredu o gyfarfodydd
help-minutes = Y cofnodion diweddaraf
help-file = Lawrlwytho dogfen
help-budgets = Cyllidebau a balansau
help-calendar = Eich dyddiadau a’ch dolen galendr
help-open = Dechrau pleidlais
help-urgent = Gwneud penderfyniad brys
help-ratify = Cofnodi cadarnhad
help-withdraw = Tynnu cynnig yn ôl
help-extend = Rhoi mwy o amser i bleidlais
help-again = Dechrau pleidlais newydd ar gynnig a fethodd
help-practice = Rhoi cynnig ar bleidlais ymarfer
help-extraordinary = Galw cyfarfod arbennig
help-dates = Dewis dyddiadau’r cyfarfodydd nesaf
help-agenda = Gweld yr agenda nesaf a’r papurau, neu ychwanegu eitem
help-reschedule = Newid dyddiad neu leoliad y cyfarfod nesaf
help-invite = Gwahodd gwestai ar gyfer un eitem
help-terms = Newid y cylch gorchwyl
help-appoint = Penodi aelod neu ddod â phenodiad i ben
help-outside = Cysylltiadau y tu allan i Slack
help-letterhead = Defnyddio eich papur pennawd eich hun
help-earlier = Mewnforio cofnodion cynharach
help-parent = Dewis y rhiant-bwyllgor
help-report = Adrodd i’r rhiant-bwyllgor
help-risks = Risgiau a materion sydd angen sylw
help-groups = Is-grwpiau
help-record = Cofnodi pleidlais a ddaeth dros y ffôn neu drwy e-bost
help-publish = Cyhoeddi penderfyniadau ar y we
help-erase = Dileu testun neu fanylion cyn-aelod
help-move = Symud y pwyllgor i’r sianel hon
help-language = Dewis Cymraeg neu Saesneg
help-notify = Dewis faint o negeseuon a gewch
