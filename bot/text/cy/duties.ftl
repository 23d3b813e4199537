## Calendar, dates and the clock

clock-which = Mae’r clociau’n mynd yn ôl y noson honno, felly daw’r amser hwn ddwywaith. Pa un sydd gennych mewn golwg?
clock-first = Y cyntaf: { $time }, { $season }
clock-second = Yr ail: { $time }, { $season }
clock-summer = amser haf
clock-winter = amser gaeaf
help-meet-dates = dyddiadau ar gyfer y cyfarfodydd nesaf; mae dewis un yn llenwi’r ffurflen
button-home-dates = Dyddiadau nesaf
button-dates = Awgrymu dyddiadau: { $body }
button-date-choose = Dewis { $day }
dates-title = Dyddiadau ar gyfer: { $kind }
dates-of = Dyddiadau a awgrymir. Corff: { $body }.
dates-rhythm = { $count ->
    [one] Mae’r cylch gorchwyl am gael cyfarfod bob mis{ $cited }.
   *[other] Mae’r cylch gorchwyl am gael cyfarfod bob { $count } mis{ $cited }.
 }
dates-no-rhythm = Nid yw’r cylch gorchwyl yn dweud pa mor aml i gyfarfod, felly mae mis rhwng y rhain.
dates-usual = Diwrnod arferol: { $day }.
dates-usual-unread = Y diwrnod arferol yn ôl y cylch gorchwyl yw “{ $day }”. Nid yw hynny’n un diwrnod o’r wythnos, felly mae’r rhain yn dilyn diwrnod y cyfarfod diwethaf.
dates-last = Y cyfarfod diwethaf sy’n hysbys: { $day }.
dates-latest = Rhaid cynnal y cyfarfod nesaf erbyn { $day }.
dates-after = {": "}
dates-none = Nid yw’r cylch gorchwyl na chyfarfod cynharach yn dweud ar ba ddiwrnod o’r wythnos y mae’r corff yn cyfarfod. Dewiswch ddiwrnod yn y ffurflen.
dates-moved-soon = Mae’r diwrnod arferol, { $day }, wedi mynd heibio neu’n gadael rhy ychydig o amser i’r rhybudd.
dates-moved-holiday = Mae’r diwrnod arferol, { $day }, yn ŵyl banc neu’n ddiwrnod rhydd.
dates-moved-taken = Mae gan y corff gyfarfod eisoes ar y diwrnod arferol: { $day }.
dates-late = Mae hyn yn hwyrach nag y mae’r cylch gorchwyl yn ei ganiatáu: rhaid cynnal y cyfarfod nesaf erbyn { $day }.
calendar-title = Beth sydd nesaf
calendar-empty = Nid oes dim wedi’i drefnu eto.
calendar-nobody = Nid ydych yn perthyn i gorff yma, felly nid oes calendr i chi.
calendar-line = { $when }: { $said }
calendar-more = { $count ->
    [one] Mae un arall yn y calendr isod.
   *[other] Mae { $count } arall yn y calendr isod.
 }
calendar-at = { $said }, { $place }
calendar-given = { $said } (rhoddwyd rhybudd: { $day })
calendar-off = Wedi’i ganslo: { $said }
calendar-withdrawn = Wedi’i dynnu’n ôl: { $said }
calendar-notice = Diwrnod olaf i roi rhybudd: { $kind } ({ $held })
calendar-around-agenda-items = Diwrnod olaf ar gyfer eitemau’r agenda: y cyfarfod ({ $held })
calendar-around-papers = Anfon yr agenda a’r papurau: y cyfarfod ({ $held })
calendar-around-minutes = Anfon y cofnodion drafft: y cyfarfod ({ $held })
calendar-deadline = Y bleidlais yn cau ({ $ref }): { $title }
calendar-duty = I’w wneud: { $duty }
button-home-calendar = Calendr
help-find-calendar = eich cyfarfodydd, dyddiadau cau a dyletswyddau yn ôl dyddiad; cyfeiriad preifat ar gyfer eich calendr eich hun

feed-all = Fy nghyrff (Quorate)
feed-mine = fy holl gyrff
feed-summary = { $body }: { $said }
feed-lasts = Nid yw’r amser gorffen wedi’i gofnodi, felly dangosir awr.
feed-clause = Cymal { $clause } y cylch gorchwyl.
feed-intro = Gall eich rhaglen galendr eich hun ddangos hyn i gyd a’i gadw’n gyfredol. Gwnewch gyfeiriad preifat yma, a thanysgrifiwch iddo yno.
feed-no-site = Nid oes gan Quorate gyfeiriad gwe cyhoeddus eto, felly ni all roi cyfeiriad calendr i chi. Mae angen i weinyddwr Quorate osod { $setting }, fel y mae’r ddogfennaeth yn esbonio.
feed-made = Dyma eich cyfeiriad calendr preifat, ar gyfer { $what }:
feed-how = Copïwch ef i’ch rhaglen galendr, lle mae’n dweud “tanysgrifio” neu “ychwanegu trwy URL”. Yna bydd newidiadau’n cyrraedd ohonynt eu hunain, mor aml ag y mae’r rhaglen yn gwirio.
feed-secret = Dim ond unwaith y byddwch yn ei weld. Gall unrhyw un sydd ag ef ddarllen y calendr hwn, felly peidiwch â’i rannu. Mae “Gwneud cyfeiriad newydd” yn ei atal ac yn rhoi un newydd i chi. Nid yw’n dangos pleidleisiau.
feed-made-twice = Rydych eisoes wedi gwneud y cyfeiriad hwn. Os na wnaethoch ei gopïo, gwnewch un newydd.
feed-stopped = Nid yw’r cyfeiriad yn gweithio mwyach. Ni fydd calendrau a oedd yn ei ddefnyddio yn cael dim newydd.
feed-stopped-already = Nid oedd cyfeiriad i’w atal.
feed-again-title = Gwneud cyfeiriad newydd?
feed-again-question = Bydd y cyfeiriad presennol yn stopio ar unwaith. Bydd angen yr un newydd ar raglenni calendr sy’n ei ddefnyddio.
feed-again-yes = Gwneud un newydd
feed-again-no = Cadw’r hen un
title-feed = Cyfeiriad calendr
button-feed-make = Gwneud fy nghyfeiriad calendr: { $what }
button-feed-again = Gwneud cyfeiriad newydd: { $what }
button-feed-stop = Atal fy nghyfeiriad calendr: { $what }
finding-no-calendar-here = Dim ond y rhai sydd â rhan yn y corff hwn sy’n cael ei galendr
    .next = Mae /quorate calendar yn dangos y cyrff yr ydych yn perthyn iddynt.
finding-not-of-any-body = Nid ydych yn perthyn i gorff yma, felly nid oes calendr i danysgrifio iddo
    .next = Gall ysgrifenyddiaeth y corff eich penodi.

## Duties: what somebody owes, by when

duty-agenda-items = anfon eich eitemau ar gyfer agenda’r cyfarfod ({ $date })
duty-items-asked = awgrymu unrhyw beth yr hoffech ei gael ar agenda’r cyfarfod ({ $date })
report-missing = Dim ers { $day }: { $report }{ $cited }.
report-never = Heb ei wneud eto: { $report }{ $cited }.
duty-papers = anfon yr agenda a’r papurau ar gyfer y cyfarfod ({ $date })
duty-agenda = cytuno ar agenda’r cyfarfod ({ $date })
duty-declarations = dweud a oes gennych wrthdaro buddiannau ag unrhyw beth ar agenda’r cyfarfod ({ $date })
duty-apologies-cover = ar ôl eich ymddiheuriad ar gyfer y cyfarfod ({ $date }): anfon rhywun, rhoi procsi neu rannu eich barn
duty-chair-cover = dod o hyd i rywun i gadeirio’r cyfarfod ({ $date }) yn lle’r { $chair }
duty-stand-down = dweud a ddylid canslo’r cyfarfod ({ $date })
duty-begin = dechrau’r cyfarfod ({ $date }), neu ei ganslo
duty-held = a gafodd y cyfarfod ({ $date }) ei gynnal?
duty-financial-log = cwblhau log ariannol y cyfarfod ({ $date }) cyn ei gau
duty-minutes = anfon cofnodion drafft y cyfarfod ({ $date })
duty-accuracy = gwirio cofnodion drafft y cyfarfod ({ $date })
duty-minutes-approval = cael cymeradwyaeth i gofnodion y cyfarfod ({ $date }) yn y cyfarfod nesaf
duty-minutes-copies = anfon copïau o gofnodion y cyfarfod ({ $date }) at y rhai a enwir yn y cylch gorchwyl
duty-minutes-release = rhyddhau cofnodion cymeradwy y cyfarfod ({ $date }) i’r aelodau
duty-ratification = cael cadarnhad i “{ $title }”{ $sum } yn y cyfarfod ({ $date })
duty-ratifying-meeting = galw’r cyfarfod nesaf, er mwyn iddo allu cadarnhau { $ref }
duty-signature = llofnodi “{ $title }”{ $sum }
duty-signature-declined = trafod gyda’r llofnodwr pam na chafodd “{ $title }”{ $sum } ei lofnodi
duty-committed = cofnodi faint a ymrwymwyd eisoes ar gyfer “{ $title }”{ $sum }, na chafodd ei gadarnhau
duty-signatory = enwi rhywun a all lofnodi “{ $title }”{ $sum }
duty-dispute-notice = rhoi hysbysiad o anghydfod: ni chytunwyd ar “{ $title }” am yr eildro
duty-dispute-end = dweud pan fydd yr anghydfod ar “{ $title }” wedi dod i ben, fel y gellir pleidleisio arno eto
duty-casting-vote = rhoi’r bleidlais fwrw ar “{ $title }”{ $sum }
duty-result-confirmation = cadarnhau bod y bleidlais ar “{ $title }”{ $sum } wedi’i chynnal yn unol â’r rheolau
duty-vote = pleidleisio ar “{ $title }”{ $sum }
duty-consent = dweud a ydych yn cytuno â “{ $title }”{ $sum }
duty-move-to-vote = dechrau’r bleidlais ar “{ $title }”{ $sum }: mae aelod yn anghytuno
duty-rule-on-conflict = dyfarnu ar wrthdaro buddiannau: “{ $title }”
duty-rule-on-conflict-of = dyfarnu ar y gwrthdaro buddiannau a ddatganodd { $who }: “{ $title }”
duty-rule-on-item = dyfarnu ar wrthdaro buddiannau: “{ $title }”, ar gyfer y cyfarfod ({ $date })
duty-answer-nomination = dweud a fyddwch yn gweithredu dros aelod ar “{ $title }”{ $sum }
duty-answer-proxy = dweud a fyddwch yn dal procsi ar “{ $title }”{ $sum }
duty-vote-proxy = defnyddio’r procsi sydd gennych ar “{ $title }”{ $sum }
duty-presence = dweud a oeddech yn y cyfarfod a bleidleisiodd ar “{ $title }”
duty-confirm-alternate = dweud a wnaethoch anfon { $title } i’r cyfarfod ({ $date })
duty-answer-mandate = dweud a fyddwch yn gweithredu am gyfnod fel: { $title }
duty-answer-mandate-proxy = dweud a fyddwch yn dal procsi am gyfnod: { $title }
duty-second-person = dweud a ydych yn cytuno i newid pobl. Corff: { $title }
duty-activate = gwirio’r cylch gorchwyl newydd, a dod ag ef i rym
duty-action = cam gweithredu: { $title }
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
duty-alternate = enwi rhywun ({ $alternate }) ar gyfer y sedd: { $title }
duty-vacancy = llenwi’r sedd wag: { $title }
duty-missed-meetings = gofyn pam na ddaeth neb i’r cyfarfodydd diwethaf ar ran { $title }
duty-meeting-gap = galw’r cyfarfod nesaf: nid yw’r cylch gorchwyl yn caniatáu bwlch hirach
duty-no-meeting = trefnu’r cyfarfod nesaf: ni fu cyfarfod ers tri mis
duty-run = rhedeg y cyfarfod ({ $date }): mae wedi dechrau
duty-first-declaration = datgan eich buddiannau ar gyfer y gofrestr, neu ddweud nad oes gennych rai
duty-activate-new = gwirio’r corff newydd a’i roi ar waith: { $title }
duty-go-on-setting-up = gorffen sefydlu: { $title }
duty-go-on-changing = gorffen y cylch gorchwyl newydd: { $title }
duty-own = { $title }
duty-hint-rule-on-conflict = Os na chaiff yr aelod bleidleisio, ni fydd pleidlais a roddwyd eisoes yn cyfrif mwyach.
duty-hint-rule-after-close = Mae’r bleidlais wedi cau, ac mae’r canlyniad yn dibynnu ar eich dyfarniad.
duty-hint-activate = Mae’r manylion yn eich negeseuon gennyf.
duty-due = { $duty } – erbyn { $day }{ $cited }
duty-late = { $duty } – yn hwyr, roedd i’w wneud erbyn { $day }{ $cited }
duty-missed = { $duty } – heb ei wneud erbyn { $day }{ $cited }
duty-missed-often = { $duty } – heb ei wneud { $count } o weithiau, o’r cyntaf ({ $first }) i’r olaf ({ $day }){ $cited }
duty-sum = , { $amount }
button-duty-done = Dweud beth ddigwyddodd
duty-owed-by = Yn aros am: { $who }.
duty-people-more = { $count } arall
duty-in-body = { $duty } – { $body }
duties-mine = I chi ei wneud
duties-more = A mwy, i’w gwneud yn ddiweddarach: { $count }.
duties-none = Nid oes gennych ddim i’w wneud o fewn y mis nesaf.
duties-of-body = { $body }: yr hyn sydd gan bawb i’w wneud
duty-of-others = { $duty }. { $owed }
duties-counted = I’w wneud o fewn y mis nesaf, neu’n hwyr: { $count }. Yn hwyr: { $late }.
duty-done-undated = Wedi’i wneud, yn ôl { $who }: { $duty }
duty-done-line = Wedi’i wneud, yn ôl { $who }: { $duty } (erbyn { $day })
duty-dropped-undated = Nid oes ei angen, yn ôl { $who }: { $duty }
duty-dropped-line = Nid oes ei angen, yn ôl { $who }: { $duty } (erbyn { $day })
duty-said-count = { $duty } ({ $count } o weithiau)
button-duty-undo = Nid yw hynny’n gywir: ei dynnu’n ôl
duty-undo-title = Tynnu hyn yn ôl?
duty-undo-sure = Yna bydd i’w wneud eto, a bydd pobl yn cael eu hatgoffa. Bydd yr hyn a ddywedwyd, a’i fod wedi’i dynnu’n ôl, yn aros ar gofnod.
duty-undone = Tynnwyd yn ôl: mae i’w wneud o hyd.
duty-recorded = Cofnodwyd. Ni ofynnir i neb amdano mwyach.
duty-none-to-say = Nid oes angen eich gair ar ddim yma. Mae pob peth wedi’i wneud eisoes, yn perthyn i rywun arall, neu â’i fotwm ei hun.
button-held = Do, nodi beth ddigwyddodd
button-not-held = Naddo, ni chafodd ei gynnal
title-duty-done = Beth ddigwyddodd?
submit-duty-done = Cadw
duty-which = Pa un?
duty-which-all = Y cyfan ({ $count }): { $duty }
duty-became = A yw wedi’i wneud?
duty-became-done = Ydy, mae wedi’i wneud
duty-became-not-needed = Nac ydy, ac nid oes ei angen mwyach
duty-note = Beth a wnaed, neu pam nad oes ei angen
    .hint = Ychydig eiriau, neu ddolen. Bydd yn aros ar gofnod, a bydd y cadeirydd yn ei weld.
duty-said = Mae { $who } yn dweud bod hyn wedi’i wneud. { $duty } (erbyn { $day }). Corff: { $body }.
duty-said-undated = Mae { $who } yn dweud bod hyn wedi’i wneud. { $duty }. Corff: { $body }.
duty-dropped-said = Mae { $who } yn dweud nad oes angen hyn mwyach. { $duty } (erbyn { $day }). Corff: { $body }.
duty-dropped-said-undated = Mae { $who } yn dweud nad oes angen hyn mwyach. { $duty }. Corff: { $body }.
duty-said-note = { $note }
duty-said-undone = Tynnwyd hyn yn ôl: mae i’w wneud o hyd.
button-home-duties = Dangos popeth i’w wneud
home-duties = I’w wneud yn fuan, neu’n hwyr
help-find-duties = yr hyn sydd gennych i’w wneud, ac erbyn pryd; i’r rhai sy’n rhedeg corff, yr hyn sydd gan bawb
help-look-after-done = dweud bod rhywbeth wedi’i wneud, neu nad oes ei angen mwyach: adolygiad, cynllun, adroddiad
finding-not-your-duty = Dim ond y rhai sydd i’w wneud, y { $chair } a’r ysgrifenyddiaeth all ddweud beth ddigwyddodd
    .next = Gofynnwch iddynt.
finding-duty-not-owed = Nid oes dim i’w ddweud am hynny nawr: mae rhywun wedi dweud beth ddigwyddodd, neu nid yw i’w wneud o fewn blwyddyn
    .next = Mae `/quorate duties` yn dangos beth sydd i’w wneud.
finding-duty-is-needed = Rhaid gwneud hyn: mae’r cam nesaf yn dibynnu arno
    .next = Dywedwch hynny pan fydd wedi’i wneud.
finding-duty-taken-back = Tynnwyd hyn yn ôl eisoes
    .next = Nid oes angen i chi wneud dim.
finding-no-such-duty = Nid oes neb wedi dweud dim o’r fath yma
    .next = Mae `/quorate duties` yn dangos beth sydd i’w wneud.

## Nodiadau atgoffa’r dydd, mewn un neges

digest-others = Yn hwyr, ac yn aros am eraill
digest-settled = Ers anfon hyn
digest-more = Mae mwy ({ $count }): tapiwch “Dangos popeth i’w wneud”.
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

## Penderfyniad brys nad oes neb wedi’i lofnodi

unsigned-yet = Nid oes neb wedi llofnodi eich penderfyniad brys { $decision }{ $sum }.
unsigned-asked = Gofynnwyd hyd yma: { $who }.
unsigned-signed = Mae { $who } wedi llofnodi { $decision }.
unsigned-over = { $decision }: nid yw’n aros am lofnod mwyach.

## Negeseuon a ofynnodd am rywbeth, wedi ei setlo

reminder-answered = { $decision }: rydych wedi ateb. Gallwch newid eich ateb cyn { $moment }, gyda’r botymau ar y cerdyn neu o dan eich derbynneb.
reminder-corrected = { $decision }: mae hyn wedi’i gywiro. Mae’r cwestiwn am { $ref } isod.
reminder-shared = { $decision }: mae eich sefydliad wedi pleidleisio. Nid oes angen i chi wneud dim mwy.
reminder-closed = { $decision }: mae hyn ar ben. Nid oes dim mwy i chi ei wneud yma.
