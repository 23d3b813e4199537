## What each model leaves out

model-gaps = Heb eu gwirio gan Quorate
    .council = Nid yw gwyliau’r Pasg, gweddill gwyliau’r Nadolig na diwrnodau galaru yn cyfrif fel rhybudd. Gall eich rheolau sefydlog fynnu rhybudd o gynigion, neu wahardd gwrthdroi penderfyniad am chwe mis. Gall eich rheoliadau ariannol gyfyngu ar wariant.
    .school = Mae angen rhybudd llawn neu ail gyfarfod ar gyfer rhai materion, fel cael gwared ar { Y(CAP($chair)) }.
    .charity = Os oes llai na thri ymddiriedolwr, dim ond galw cyfarfod neu benodi ymddiriedolwr arall y cânt ei wneud. Aelodau’r elusen sy’n gwneud rhai penderfyniadau.
    .company = Nid oes angen cworwm ar unig gyfarwyddwr. Caiff cyfarwyddwyr sy’n rhy brin i wneud cworwm benodi rhagor.
model-gaps-if = Wedi’u hepgor o dan rai atebion
    .urgent = Ni ellir penderfynu rhai materion ar frys heb gyfarfod.
    .stand-in = Y cyfarwyddwyr eraill sydd hefyd yn dyfarnu ar fuddiant unrhyw un sy’n cadeirio pan fydd { Y(CAP($chair)) } yn absennol.
    .casting = O dan erthyglau CBC, efallai mai dim ond { Y(CAP($chair)) } sydd â phleidlais fwrw.
model-gaps-earlier = Heb eu cynnwys yn y model cynharach
    .council = Dim ond y busnes ar ei wŷs y caiff cyfarfod cyffredin ei benderfynu.
    .company = Y cyfarwyddwyr eraill sy’n dyfarnu ar fuddiant { Y(CAP($chair)) } neu, mewn CBC, ar fuddiant unrhyw un.

## The summons

rule-summons = Dim ond busnes ar y wŷs y gellir ei benderfynu
summons-ask = A oedd yr eitem hon ar y wŷs?
    .why = Cafodd ei nodi ar ôl y dyddiad ar gyfer anfon y wŷs. Dim ond busnes ar y wŷs y gellir ei benderfynu{ $cited }.
summons-answer = Ateb
    .yes = Oedd
    .all = Oedd, pob eitem
    .no = Nac oedd
    .was = Roedd ar y wŷs
    .was-not = Nid oedd ar y wŷs
summons-not-listed = Gellir trafod yr eitem hon ond nid ei phenderfynu, am nad oedd ar y wŷs{ $cited }.
    .slip = Os yw hynny’n anghywir, dewiswch Roedd ar y wŷs o’r ddewislen.
summons-outcome = Os na phenderfynir dim
summons-outcome-done = Wedi’i thrafod neu ei nodi
summons-outcome-deferred = Gohirio tan y cyfarfod nesaf
summons-row = Nid oedd ar y wŷs, felly i’w thrafod yn unig
summons-other-business = Gellir trafod materion eraill ond nid eu penderfynu. Ychwanegwch eitem i gofnodi mater ar wahân, neu i’w ohirio.
finding-not-on-the-summons = Ni ellir penderfynu’r eitem hon, am nad oedd ar y wŷs
    .next = Gallwch ei thrafod nawr a phenderfynu yn y cyfarfod nesaf.
finding-summons-unknown = Cafodd yr eitem hon ei nodi ar ôl y dyddiad ar gyfer anfon y wŷs, felly dim ond os oedd ar y wŷs y gellir ei phenderfynu
    .next = Agorwch yr eitem yn Cynnal y cyfarfod, a nodwch a oedd hi.

## Chair's action by the Vice Chair

rule-urgent-if-away = Caiff yr Is-gadeirydd wneud hyn pan fydd { Y(CAP($chair)) } i ffwrdd neu’r swydd yn wag
finding-chair-not-away = Dim ond pan fydd { Y(CAP($chair)) } i ffwrdd neu’r swydd yn wag y cewch wneud penderfyniad brys
    .next = Pan fydd { Y(CAP($chair)) } i ffwrdd, gofynnwch i’r ysgrifennydd gofnodi’r absenoldeb.

## Interests on which the other directors decide

rule-directors-decide = Y cyfarwyddwyr eraill sy’n penderfynu ar { $all ->
    [no] fuddiant { Y(CAP($chair)) }
   *[yes] fuddiant unrhyw gyfarwyddwr
 }, a’r ysgrifennydd sy’n cofnodi eu penderfyniad
directors-name = cyfarwyddwyr eraill y bwrdd
    .recorded = cyfarwyddwyr eraill y bwrdd (fel y cofnodwyd gan { $who })
directors-ask = Beth benderfynodd y cyfarwyddwyr eraill?
    .note = Y cyfarwyddwyr eraill sy’n penderfynu hyn. Cofnodwch eu penderfyniad.
    .happened = Y cyfarwyddwyr eraill sy’n penderfynu ar { $all ->
        [no] fuddiant { Y(CAP($chair)) }
       *[yes] fuddiant unrhyw gyfarwyddwr
     }. Cofnodwch eu penderfyniad.
    .effect = Caiff { $who } bleidleisio nes i chi ei gofnodi. Bydd yn berthnasol hefyd os daw’r eitem yn ôl.
    .no-vote = Nid oes gan { $who } bleidlais, ond caiff gymryd rhan nes i chi ei gofnodi. Bydd hefyd yn berthnasol os daw’r eitem yn ôl.
directors-will = Y cyfarwyddwyr eraill fydd yn penderfynu a gewch gymryd rhan
    .asked = Y cyfarwyddwyr eraill fydd yn penderfynu a gewch gymryd rhan. Gofynnwyd i { $who } gofnodi eu penderfyniad.
    .step = { $who } i gofnodi dyfarniad y cyfarwyddwyr eraill ar fuddiant { $member }
directors-ruled = Mae’r cyfarwyddwyr eraill wedi dyfarnu ar eich buddiant. { CAP($who) } a gofnododd eu penderfyniad.
    .another = Mae’r cyfarwyddwyr eraill wedi clirio un o’ch buddiannau, ond mae’r dyfarniad ar un arall yn dal mewn grym.
    .in = Mae’r cyfarwyddwyr eraill wedi dyfarnu bod { $seat } yn cyfrif. { CAP($who) } a gofnododd eu penderfyniad.
    .out = Mae’r cyfarwyddwyr eraill wedi dyfarnu nad yw { $seat } yn cyfrif. { CAP($who) } a gofnododd eu penderfyniad.
    .recorded = Mae { $who } wedi cofnodi hyn fel penderfyniad y cyfarwyddwyr eraill.
