## What waits for the Chair to confirm a nomination

nomination-held = Wedi’i gofnodi. Dim ond ar ôl cadarnhau’r enwebiad y daw i rym.
nomination-status = Canlyniad yn aros am gadarnhau enwebiad
nomination-step = { CAP(Y($chair)) } i gadarnhau enwebu { $seats } i gadeirio, cyn i { $what ->
    [ratified] gadarnhad y cyfarfod
   *[other] wrthodiad y cyfarfod
 } gyfrif
nomination-void = { $what ->
    [minutes] Nid yw’r cofnodion blaenorol wedi’u cymeradwyo.
    [outside-minutes] Nid yw’r cofnodion blaenorol wedi’u cymeradwyo.
   *[other] Mae’r penderfyniad yn dal i aros am gadarnhad.
 } Mae’r eitem yn mynd i’r cyfarfod nesaf, oni bai bod cworwm yn hwn.
nomination-withdrawn = Nid oes angen cadarnhau { $who }. Tynnwyd yr enwebiad hwnnw yn ôl.
not-nominated-title = Heb ei enwebu gennych?
not-nominated-sure = Caiff y cyfarfod ei gyfrif eto heb yr enwebiad, felly efallai na fydd ei benderfyniadau’n sefyll. Ni allwch ddadwneud hyn.
minute-nominated = Enwebodd { Y($chair) } { $person } i gadeirio’r cyfarfod.

## What waits for a member to confirm their deputy

deputy-held = Wedi’i gofnodi. Dim ond ar ôl i’r aelod absennol gadarnhau pwy oedd yn dirprwyo y daw i rym.
deputy-step = { $seats } i ddweud a wnaethant anfon { $alternate }, cyn i { $what ->
    [ratified] gadarnhad y cyfarfod
   *[other] wrthodiad y cyfarfod
 } gyfrif
deputy-void = { $what ->
    [minutes] Nid yw’r cofnodion blaenorol wedi’u cymeradwyo.
    [outside-minutes] Nid yw’r cofnodion blaenorol wedi’u cymeradwyo.
   *[other] Mae’r penderfyniad yn dal i aros am gadarnhad.
 } Mae’r eitem yn mynd i’r cyfarfod nesaf, oni bai bod hwn yn dal ar agor ac yn ei thrafod eto.
