# The members' web page.

web-home = Hafan
web-help = Cymorth
web-decision = Penderfyniad
web-meeting = Cyfarfod
web-message = Neges
web-language = Cymraeg
web-signed-in = Wedi mewngofnodi fel { $name }
web-sign-out = Allgofnodi
web-more = Rhagor
web-choose = Dewiswch…
web-update = Diweddaru’r ffurflen
web-optional = { $label } (dewisol)
web-slack-only = Dim ond yn Slack y gellir llenwi hwn.
web-review = Heb ei anfon eto. Mae eich ateb wedi newid y ffurflen hon, felly gwiriwch hi yn gyntaf.
web-not-saved = Ni chadwyd dim.
web-error-title = Gwall: { $title }
web-field-missing = Llenwch hwn
web-field-long = Defnyddiwch { $most } nod ar y mwyaf. Mae gennych { $length }
web-field-short = Defnyddiwch { $least } nod o leiaf
web-field-date = Rhowch ddyddiad, fel 2027-03-31
web-field-time = Rhowch amser, fel 14:30
web-message-over = Nid oes angen i chi wneud dim am y neges hon bellach.
web-file-ready = Mae eich ffeil yn barod.
web-download = Lawrlwytho
web-download-as = Lawrlwytho: { $form }
web-not-found = Nid oes dim i chi yn y cyfeiriad hwn. Mae’r Hafan yn rhestru eich tasgau.
    .title = Heb ganfod y dudalen
web-on-hold = Mae’r pwyllgor wedi’i atal dros dro ar ôl adfer copi wrth gefn. Rhowch gynnig arall arni yn nes ymlaen, neu holwch yr ysgrifennydd.
    .title = Ddim ar gael eto
web-out-of-date = Ni chofnodwyd dim, oherwydd bod y dudalen honno’n hen. Ewch i’r Hafan a rhowch gynnig arall arni.
    .title = Rhowch gynnig arall arni

web-help-email = Cewch e-bost pan fydd angen i chi wneud rhywbeth. Mae’r ddolen ynddo’n agor y dudalen hon. Nid yw ateb e-bost yn bleidlais.
web-help-home = Mae’r Hafan yn rhestru eich tasgau, pleidleisiau agored a chyfarfodydd. Mae Mynd i… yn arwain at benderfyniadau, cofnodion, buddiannau a gosodiadau.
web-help-forms = Nid yw tudalennau’n diweddaru eu hunain. Yn ystod cyfarfod, agorwch yr Hafan eto i weld y bleidlais nesaf.
web-help-safety = Gall unrhyw un sy’n gallu darllen eich e-bost fewngofnodi yn eich enw. Allgofnodwch ar ddyfais a rennir.
web-help-secretary = { $body }: am gymorth, holwch { $who }. Gall gofnodi eich pleidlais hefyd.

## Signing in

web-sign-in = Mewngofnodi
web-email = Cyfeiriad e-bost
    .hint = Defnyddiwch y cyfeiriad y mae eich pwyllgor yn ysgrifennu ato. Cewch god drwy e-bost.
web-email-wrong = Rhowch gyfeiriad e-bost, fel enw@enghraifft.cymru
web-send-code = Anfon cod
web-no-email = Nid oes modd mewngofnodi drwy e-bost yma. Gall ysgrifennydd eich pwyllgor gofnodi eich pleidlais.
web-code-title = Gwiriwch eich e-bost
web-code-sent = Os yw’r cyfeiriad a roesoch yn perthyn i rywun ar bwyllgor, mae cod ar ei ffordd.
web-code = Cod
    .hint = 8 digid. Mae’n gweithio am 10 munud, yn y porwr hwn.
web-code-wrong = Ni weithiodd y cod hwnnw. Gwiriwch ef, neu gofynnwch am un newydd. Mae cod yn para 10 munud a 5 ymgais.
web-code-again = Cael cod newydd, neu ddefnyddio cyfeiriad arall
web-code-none = Dim e-bost? Edrychwch yn eich ffolder sothach. Gallwch gael 10 cod y dydd. Gall ysgrifennydd eich pwyllgor gofnodi eich pleidlais.
web-own-device = Aros wedi mewngofnodi
    .hint = Dim ond ar ddyfais nad oes neb arall yn ei defnyddio.
web-slack-code-have = Defnyddio cod o Slack
web-slack-code = Cod o Slack
    .hint = 12 o lythrennau a digidau. Mae’n gweithio am 10 munud.
web-code-subject = Eich cod mewngofnodi
web-code-email = Dyma eich cod ar gyfer Quorate. Teipiwch ef ar y dudalen lle gwnaethoch ofyn amdano, o fewn 10 munud. Os yw’r dudalen honno wedi cau, agorwch y ddolen yn e-bost eich pwyllgor eto. Peidiwch byth â rhoi’r cod i neb. Os na wnaethoch ofyn amdano, anwybyddwch yr e-bost hwn.
web-press-lost = Ni chofnodwyd dim, oherwydd eich bod wedi allgofnodi. Mewngofnodwch, yna rhowch gynnig arall arni.
web-fresh-code = Ni chofnodwyd dim eto. Mae angen cod newydd, i gadarnhau mai chi sydd yma. Mewngofnodwch, yna pwyswch y botwm eto.
web-signed-out = Rydych wedi allgofnodi.
web-no-part = Rydych wedi allgofnodi, oherwydd nad ydych ar bwyllgor yma bellach. Os yw hynny’n anghywir, holwch yr ysgrifennydd.
    .pressed = Ni chofnodwyd dim. { web-no-part }
