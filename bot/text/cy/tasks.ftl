### Tasks, digests and calendars.

problem-who-asks = rhaid iddo fod yn “for” (y rhai sy’n gofyn ac sydd â phleidlais) neu’n “present” (pawb sy’n gofyn)
problem-only-remote = ni all sefyll ond o dan channels.remote

## Calendars

calendar-nobody = Nid ydych yn perthyn i gorff yma, felly nid oes calendr i chi.
feed-no-site = Nid oes gan Quorate gyfeiriad gwe cyhoeddus eto, felly ni all roi cyfeiriad calendr i chi. Mae angen i weinyddwr Quorate osod { $setting }, fel y mae’r ddogfennaeth yn esbonio.
feed-made-twice = Rydych eisoes wedi gwneud y cyfeiriad hwn. Os na wnaethoch ei gopïo, gwnewch un newydd.
feed-stopped = Nid yw’r cyfeiriad yn gweithio mwyach. Ni fydd calendrau a oedd yn ei ddefnyddio yn cael dim newydd.
feed-stopped-already = Nid oedd cyfeiriad i’w atal.

## Duties

duty-undone = Tynnwyd yn ôl: mae i’w wneud o hyd.
duty-recorded = Cofnodwyd. Ni ofynnir i neb amdano mwyach.

## Calendar entries

duty-agenda-items = anfon eich eitemau ar gyfer agenda’r cyfarfod ({ $date })
duty-items-asked = awgrymu unrhyw beth yr hoffech ei gael ar agenda’r cyfarfod ({ $date })
duty-apologies-cover = ar ôl eich ymddiheuriad ar gyfer y cyfarfod ({ $date }): anfon rhywun, rhoi procsi neu rannu eich barn
duty-chair-cover = dod o hyd i rywun i gadeirio’r cyfarfod ({ $date }) yn lle’r { $chair }
duty-stand-down = dweud a ddylid canslo’r cyfarfod ({ $date })
duty-financial-log = cwblhau log ariannol y cyfarfod ({ $date }) cyn ei gau
duty-minutes-approval = cael cymeradwyaeth i gofnodion y cyfarfod ({ $date }) yn y cyfarfod nesaf
duty-minutes-copies = anfon copïau o gofnodion y cyfarfod ({ $date }) at y rhai a enwir yn y cylch gorchwyl
duty-minutes-release = rhyddhau cofnodion cymeradwy y cyfarfod ({ $date }) i’r aelodau
duty-ratifying-meeting = galw’r cyfarfod nesaf, er mwyn iddo allu cadarnhau { $ref }
duty-signature-declined = trafod gyda’r llofnodwr pam na chafodd “{ $title }”{ $sum } ei lofnodi
duty-dispute-notice = rhoi hysbysiad o anghydfod: ni chytunwyd ar “{ $title }” am yr eildro
duty-dispute-end = dweud pan fydd yr anghydfod ar “{ $title }” wedi dod i ben, fel y gellir pleidleisio arno eto
duty-casting-vote = rhoi’r bleidlais fwrw ar “{ $title }”{ $sum }
duty-result-confirmation = cadarnhau bod y bleidlais ar “{ $title }”{ $sum } wedi’i chynnal yn unol â’r rheolau
duty-move-to-vote = dechrau’r bleidlais ar “{ $title }”{ $sum }: mae aelod yn anghytuno
duty-rule-on-conflict = dyfarnu ar wrthdaro buddiannau: “{ $title }”
duty-rule-on-conflict-of = dyfarnu ar y gwrthdaro buddiannau a ddatganodd { $who }: “{ $title }”
duty-rule-on-item = dyfarnu ar wrthdaro buddiannau: “{ $title }”, ar gyfer y cyfarfod ({ $date })
duty-answer-nomination = dweud a fyddwch yn gweithredu dros aelod ar “{ $title }”{ $sum }
duty-answer-proxy = dweud a fyddwch yn dal procsi ar “{ $title }”{ $sum }
duty-vote-proxy = defnyddio’r procsi sydd gennych ar “{ $title }”{ $sum }
duty-confirm-alternate = dweud a wnaethoch anfon { $title } i’r cyfarfod ({ $date })
duty-answer-mandate = dweud a fyddwch yn gweithredu am gyfnod fel: { $title }
duty-answer-mandate-proxy = dweud a fyddwch yn dal procsi am gyfnod: { $title }
duty-second-person = dweud a ydych yn cytuno i newid pobl. Corff: { $title }
duty-terms-review = adolygu’r cylch gorchwyl
duty-membership-review = adolygu’r aelodaeth
duty-membership-confirmation = dweud a fyddwch yn parhau’n aelod
duty-chair-rotation = dewis rhywun newydd fel { $chair }, neu gytuno i barhau fel y mae
duty-declarations-refresh = cadarnhau’r buddiannau yr ydych wedi’u datgan, fel bob blwyddyn
duty-spending-plan = llunio cynllun gwariant y flwyddyn
duty-risk-assessment = adolygu a chytuno ar asesiad risg y flwyddyn
duty-payment-protocol = cytuno ar brotocol taliadau’r flwyddyn
duty-schedules-review = adolygu’r atodlenni
duty-business-plan = cytuno ar gynllun busnes y flwyddyn
duty-pooled-fund-report = anfon yr adroddiad misol ar y cronfeydd cyfun
duty-budget-setting = pennu’r gyllideb
duty-budget-plan = dosbarthu cynllun y gyllideb
duty-budget-sign-off = cymeradwyo’r gyllideb yn derfynol
duty-missed-meetings = gofyn pam na ddaeth neb i’r cyfarfodydd diwethaf ar ran { $title }
duty-meeting-gap = galw’r cyfarfod nesaf: nid yw’r cylch gorchwyl yn caniatáu bwlch hirach
duty-no-meeting = trefnu’r cyfarfod nesaf: ni fu cyfarfod ers tri mis
duty-first-declaration = datgan eich buddiannau ar gyfer y gofrestr, neu ddweud nad oes gennych rai
duty-activate-new = gwirio’r corff newydd a’i roi ar waith: { $title }
duty-go-on-setting-up = gorffen sefydlu: { $title }
duty-go-on-changing = gorffen y cylch gorchwyl newydd: { $title }
duty-done-undated = Wedi’i wneud, yn ôl { $who }: { $duty }
duty-done-line = Wedi’i wneud, yn ôl { $who }: { $duty } (erbyn { $day })
duty-dropped-undated = Nid oes ei angen, yn ôl { $who }: { $duty }
duty-dropped-line = Nid oes ei angen, yn ôl { $who }: { $duty } (erbyn { $day })
duty-said-undated = Mae { $who } yn dweud bod hyn wedi’i wneud. { $duty }. Corff: { $body }.
duty-dropped-said-undated = Mae { $who } yn dweud nad oes angen hyn mwyach. { $duty }. Corff: { $body }.
duty-action-earlier = cam gweithredu: { $title } (cofnodwyd cyn Quorate)
duty-minutes-approval-earlier = cael cymeradwyo cofnodion y cyfarfod ar { $date } yn y cyfarfod nesaf (cofnodwyd cyn Quorate)
meeting-present = Yn bresennol: { $names }.
meeting-acting = Yn bresennol fel { $alternate }: { $names }.
meeting-attending = Hefyd yn bresennol, heb bleidlais: { $names }.
meeting-expected = Yn dweud y byddant yno: { $names }.
meeting-apologies = Ymddiheuriadau: { $names }.
meeting-left = Wedi gadael: { $names }.
duty-member-absent = holi am aelod na ddaeth i’r un o’r cyfarfodydd diwethaf ac na anfonodd neb: { $title }
duty-sub-group-end = dod â’r is-grŵp “{ $title }” i ben, neu roi diwrnod olaf arall iddo
duty-member-taken-up = rhoi lle’r aelod hwn ar yr agenda, gan iddo golli cymaint ag y mae’r cylch gorchwyl yn ei ganiatáu: { $title }
duty-asked-meeting = galw’r cyfarfod y mae aelodau’n gofyn amdano: “{ $title }”
duty-own-meeting = galw’r cyfarfod y gwnaethoch ofyn amdano: “{ $title }”. Nid oes neb arall wedi’i alw mewn pryd

## Buttons

button-accept-for-a-time = Derbyn
button-alternate-sent = Fi a anfonodd y person hwn
button-alternate-attends = Fi, ond nid i bleidleisio
button-alternate-not-sent = Nid fi
button-nothing-to-declare = Dim i’w ddatgan
button-copy-minutes = Anfon y cofnodion ymlaen
button-release-minutes = Rhyddhau i’r aelodau
button-report = Anfon
button-dates = Awgrymu dyddiadau: { $body }
button-duty-done = Dweud beth ddigwyddodd
button-held = Do, nodi beth ddigwyddodd
button-not-held = Naddo, ni chafodd ei gynnal
button-confirm-membership = Rhoi ateb arall
button-confirm-declarations = Gwirio fy natganiadau
button-add-item = Ychwanegu eitem
button-agree-stand-down = Cytuno i’w ganslo
button-minutes = Darllen y cofnodion
button-send-minutes = Anfon y drafft at yr aelodau
button-approve-minutes = Cymeradwywyd y cofnodion
button-done = Nodi ei fod wedi’i wneud
button-handover-agree = Cytuno
button-handover-decline = Peidio â chytuno
button-group-change = Newid
button-group-end = Mae wedi dod i ben

## Calendar lines

calendar-off = Wedi’i ganslo: { $said }
calendar-withdrawn = Wedi’i dynnu’n ôl: { $said }
calendar-notice = Diwrnod olaf i roi rhybudd: { $kind } ({ $held })
calendar-around-agenda-items = Diwrnod olaf ar gyfer eitemau’r agenda: y cyfarfod ({ $held })
calendar-around-papers = Anfon yr agenda a’r papurau: y cyfarfod ({ $held })
calendar-around-minutes = Anfon y cofnodion drafft: y cyfarfod ({ $held })
calendar-deadline = Y bleidlais yn cau ({ $ref }): { $title }
calendar-duty = I’w wneud: { $duty }

## Calendars

calendar-title = Beth sydd nesaf
calendar-empty = Nid oes dim wedi’i drefnu eto.
calendar-line = { $when }: { $said }
calendar-more = { $count ->
    [one] Mae un arall yn y calendr isod.
   *[other] Mae { $count } arall yn y calendr isod.
 }
calendar-at = { $said }, { $place }
calendar-given = { $said } (rhoddwyd rhybudd: { $day })
feed-mine = fy holl gyrff
feed-summary = { $body }: { $said }
feed-intro = Gall eich rhaglen galendr eich hun ddangos hyn i gyd a’i gadw’n gyfredol. Gwnewch gyfeiriad preifat yma, a thanysgrifiwch iddo yno.
feed-made = Dyma eich cyfeiriad calendr preifat, ar gyfer { $what }:
feed-how = Copïwch ef i’ch rhaglen galendr, lle mae’n dweud “tanysgrifio” neu “ychwanegu trwy URL”. Yna bydd newidiadau’n cyrraedd ohonynt eu hunain, mor aml ag y mae’r rhaglen yn gwirio.
feed-secret = Dim ond unwaith y byddwch yn ei weld. Gall unrhyw un sydd ag ef ddarllen y calendr hwn, felly peidiwch â’i rannu. Mae “Gwneud cyfeiriad newydd” yn ei atal ac yn rhoi un newydd i chi. Nid yw’n dangos pleidleisiau.
feed-again-title = Gwneud cyfeiriad newydd?
feed-again-question = Bydd y cyfeiriad presennol yn stopio ar unwaith. Bydd angen yr un newydd ar raglenni calendr sy’n ei ddefnyddio.
feed-again-yes = Gwneud un newydd
feed-again-no = Cadw’r hen un
title-feed = Cyfeiriad calendr
button-feed-make = Gwneud fy nghyfeiriad calendr: { $what }
button-feed-again = Gwneud cyfeiriad newydd: { $what }
button-feed-stop = Atal fy nghyfeiriad calendr: { $what }
calendar-lasts = { $said } ({ $length })

## Digest

duty-owed-by = Yn aros am: { $who }.
duty-of-others = { $duty }. { $owed }
button-home-duties = Dangos popeth i’w wneud
digest-others = Yn hwyr, ac yn aros am eraill
digest-settled = Ers anfon hyn
digest-lead = { $count ->
    [one] Un peth i chi ei wneud
   *[other] Pethau i chi eu gwneud: { $count }. Y mwyaf brys: { $duty }
 }
digest-lead-others = { $count ->
    [one] Mae un peth yn hwyr gan rywun arall
   *[other] Pethau sy’n hwyr gan eraill: { $count }
 }
digest-lead-over = Nid oes dim mwy i chi ei wneud yma
digest-and-more = { $duty }, a { $count } arall tebyg
digest-became-done = Wedi’i wneud: { $duty }
digest-became-done-by = Mae { $who } wedi gwneud hyn: { $duty }
digest-became-missed = Heb ei wneud erbyn { $day }: { $duty }
digest-became-not-needed = Nid oes ei angen mwyach: { $duty }
digest-became-not-ratified = Heb ei gadarnhau, felly nid oes angen hyn mwyach: { $duty }
digest-became-with-others = Nid gyda chi mwyach, yn aros am { $who }: { $duty }

## Icalendar

feed-all = Fy nghyrff (Quorate)
feed-lasts = Nid yw’r amser gorffen wedi’i gofnodi, felly dangosir awr.
feed-clause = Cymal { $clause } y cylch gorchwyl.

## Naming

duty-approval = dweud pan fydd eich sefydliad wedi cymeradwyo “{ $title }”
duty-proposal = ateb y penderfyniad arfaethedig “{ $title }”
duty-papers = anfon yr agenda a’r papurau ar gyfer y cyfarfod ({ $date })
duty-agenda = cytuno ar agenda’r cyfarfod ({ $date })
duty-declarations = dweud a oes gennych wrthdaro buddiannau ag unrhyw beth ar agenda’r cyfarfod ({ $date })
duty-begin = dechrau’r cyfarfod ({ $date }), neu ei ganslo
duty-held = a gafodd y cyfarfod ({ $date }) ei gynnal?
duty-minutes = anfon cofnodion drafft y cyfarfod ({ $date })
duty-accuracy = gwirio cofnodion drafft y cyfarfod ({ $date })
duty-ratification = cael cadarnhad i “{ $title }”{ $sum } yn y cyfarfod ({ $date })
duty-signature = llofnodi “{ $title }”{ $sum }
duty-committed = cofnodi faint a ymrwymwyd eisoes ar gyfer “{ $title }”{ $sum }, na chafodd ei gadarnhau
duty-signatory = enwi rhywun a all lofnodi “{ $title }”{ $sum }
duty-vote = pleidleisio ar “{ $title }”{ $sum }
duty-consent = dweud a ydych yn cytuno â “{ $title }”{ $sum }
duty-presence = dweud a oeddech yn y cyfarfod a bleidleisiodd ar “{ $title }”
duty-activate = gwirio’r cylch gorchwyl newydd, a dod ag ef i rym
duty-action = cam gweithredu: { $title }
duty-alternate = enwi rhywun ({ $alternate }) ar gyfer y sedd: { $title }
duty-vacancy = llenwi’r sedd wag: { $title }
duty-run = rhedeg y cyfarfod ({ $date }): mae wedi dechrau
duty-own = { $title }
duty-due = { $duty } – erbyn { $day }{ $cited }
duty-late = { $duty } – yn hwyr, roedd i’w wneud erbyn { $day }{ $cited }
duty-missed = { $duty } – heb ei wneud erbyn { $day }{ $cited }
duty-missed-often = { $duty } – heb ei wneud { $count } o weithiau, o’r cyntaf ({ $first }) i’r olaf ({ $day }){ $cited }
duty-sum = , { $amount }

## Pages

duties-mine = I chi ei wneud
duties-more = A mwy, i’w gwneud yn ddiweddarach: { $count }.
duties-none = Nid oes gennych ddim i’w wneud o fewn y mis nesaf.
duties-of-body = { $body }: yr hyn sydd gan bawb i’w wneud
duties-counted = I’w wneud o fewn y mis nesaf, neu’n hwyr: { $count }. Yn hwyr: { $late }.
duty-said-count = { $duty } ({ $count } o weithiau)
button-duty-undo = Nid yw hynny’n gywir: ei dynnu’n ôl
duty-undo-title = Tynnu hyn yn ôl?
duty-undo-sure = Yna bydd i’w wneud eto, a bydd pobl yn cael eu hatgoffa. Bydd yr hyn a ddywedwyd, a’i fod wedi’i dynnu’n ôl, yn aros ar gofnod.
duty-none-to-say = Nid oes angen eich gair ar ddim yma. Mae pob peth wedi’i wneud eisoes, yn perthyn i rywun arall, neu â’i fotwm ei hun.
title-duty-done = Beth ddigwyddodd?
duty-which = Pa un?
duty-which-all = Y cyfan ({ $count }): { $duty }
duty-became = A yw wedi’i wneud?
duty-became-done = Ydy, mae wedi’i wneud
duty-became-not-needed = Nac ydy, ac nid oes ei angen mwyach
duty-note = Beth a wnaed, neu pam nad oes ei angen
    .hint = Ychydig eiriau, neu ddolen. Bydd yn aros ar gofnod, a bydd y cadeirydd yn ei weld.
duty-dropped-said = Mae { $who } yn dweud nad oes angen hyn mwyach. { $duty } (erbyn { $day }). Corff: { $body }.
duty-said-note = { $note }
duty-said-undone = Tynnwyd hyn yn ôl: mae i’w wneud o hyd.

## Sending

budget-sum = { $budget }: { $left } ar ôl, allan o { $amount }
report-intro = Bydd hwn yn mynd at y corff uwch ({ $to }). Bydd ei ysgrifenyddiaeth yn cael gwybod ar unwaith.
report-intro-outside = Mae hwn ar gyfer y corff uwch ({ $to }), nad yw yn y man gwaith Slack hwn. Byddaf yn ei gadw ar gofnod, ac yn rhoi’r testun i chi i’w anfon.
report-no-parent = Nid oes neb wedi dweud eto i ba gorff y mae eich corff chi’n adrodd. Gall y sawl sy’n ei redeg wneud hynny: teipiwch /quorate parent.
report-duty = Pa ddyletswydd y mae hwn yn ei chyflawni?
report-no-duty = Dim un: ni ofynnodd neb amdano
report-title = Beth ydyw?
    .hint = Fel y dylai ymddangos ar yr agenda: adroddiad, cynllun, cofnodion cyfarfod.
report-words = Y testun, neu ddolen iddo
    .hint = Gadewch yn wag ar gyfer adroddiad arferol: mae’r penderfyniadau ers yr un diwethaf, yr arian a’r cyfarfodydd yn cael eu hychwanegu’n awtomatig.
report-asks = Beth dylai { $to } ei wneud ag ef?
report-asks-approve = Ei gymeradwyo
report-asks-note = Ei nodi
report-asks-nothing = Dim: mae er gwybodaeth, ac nid yw’n mynd ar agenda
report-went = Anfonwyd at y corff uwch: { $to }.
report-on-agenda = Mae ar agenda cyfarfod { $date }.
report-on-next = Bydd yn mynd ar agenda’r cyfarfod nesaf sy’n cael ei alw.
report-by-hand = Anfonwch y testun hwn: nid yw { $to } yn y man gwaith Slack hwn. Derbynnydd: { $who }. Mae copi ar gofnod yma.
report-came-approve = Mae { $body } yn gofyn i’ch grŵp gymeradwyo hwn: { $title }
report-came-note = Mae { $body } yn gofyn i’ch grŵp nodi hwn: { $title }
report-came-nothing = Mae { $body } yn anfon hwn at eich grŵp er gwybodaeth: { $title }
report-became-approved = Penderfynodd { $by } ar hyn { MEDDAL($date) }, ac fe’i derbyniwyd: { $title }
report-became-not-approved = Pleidleisiodd { $by } ar hyn { MEDDAL($date) }, ac fe’i gwrthodwyd: { $title }
report-became-decided = Y penderfyniad oedd: { $text }
report-became-noted = Nododd { $by } hwn { MEDDAL($date) }: { $title }
report-became-discussed = Trafododd { $by } hwn { MEDDAL($date) }, heb wneud penderfyniad arno: { $title }
report-became-reviewed = Adolygodd { $by } hwn { MEDDAL($date) }: { $title }
report-became-note = O’r cofnodion: { $note }
report-attention = Beth sydd angen eu sylw?
    .hint = Mewn ychydig frawddegau. Gadewch yn wag os nad oes dim.
report-concern = A ydych yn pryderu am arian neu gynnydd?
    .hint = Beth yw’r pryder, a beth sy’n cael ei wneud amdano.

## Unsigned

unsigned-yet = Nid oes neb wedi llofnodi eich penderfyniad brys { $decision }{ $sum }.
unsigned-asked = Gofynnwyd hyd yma: { $who }.
unsigned-signed = Mae { $who } wedi llofnodi { $decision }.
unsigned-over = { $decision }: nid yw’n aros am lofnod mwyach.

## Tomorrow

notice-title = { $kind }, { $body }
notice-when = *{ $token }*
tomorrow-agenda = Ar yr agenda

## Notices

notices-title = Eich negeseuon
notices-now = Rydych yn cael: { $chosen }.
notices-recorded = Cofnodwyd. O hyn ymlaen byddwch yn cael: { $chosen }.
notices-all = popeth
notices-owed = yr hyn sy’n gofyn rhywbeth gennych
notices-digest = un neges y bore
notices-all-means = Popeth: hefyd canlyniadau pleidleisiau a newyddion eich grwpiau.
notices-owed-means = Yr hyn sy’n gofyn rhywbeth gennych: pleidleisiau, llofnodion, ceisiadau. Mae’r canlyniadau yn y sianel.
notices-digest-means = Un neges y bore, gyda phopeth sy’n aros amdanoch. Daw’r hyn na all aros ar unwaith.
button-notices-all = Popeth
button-notices-owed = Yr hyn sy’n gofyn rhywbeth
button-notices-digest = Un neges y bore
