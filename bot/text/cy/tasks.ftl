### Tasks, digests, calendars and reports to the parent committee.

## The names of tasks. What a task is about goes on the next line, so most names leave it out.

duty-own = { $title }
duty-action = { $title }
duty-action-earlier = { $title } (wedi’i fewnforio)
duty-vote = Pleidleisio
duty-consent = Ymateb
duty-vote-proxy = Bwrw pleidlais procsi
duty-move-to-vote = Symud i bleidlais
duty-proposal = Adolygu pleidlais arfaethedig
duty-rule-on-conflict = Dyfarnu ar fuddiant
duty-rule-on-conflict-of = Dyfarnu ar fuddiant { $who }
duty-rule-on-item = Dyfarnu ar fuddiant ar gyfer { $date }
duty-same-matter = Dweud a yw dau gynnig yr un peth
duty-answer-nomination = Ateb cais i ddirprwyo
duty-answer-mandate = Ateb cais i ddirprwyo
duty-answer-proxy = Ateb cais i ddal procsi
duty-answer-mandate-proxy = Ateb cais i ddal procsi
duty-signature = Llofnodi penderfyniad
duty-signatory = Penodi llofnodwr
duty-signature-declined = Trafod llofnod a wrthodwyd
duty-casting-vote = Penderfynu ar eich pleidlais fwrw
duty-result-confirmation = Cadarnhau’r canlyniad
duty-presence = Cadarnhau a oeddech yn bresennol
duty-ratification = I’w gadarnhau ar { MEDDAL($date) }
duty-ratifying-meeting = Galw cyfarfod i gadarnhau
duty-committed = Cofnodi’r hyn a ymrwymwyd eisoes
duty-approval = Cael cymeradwyaeth eich sefydliad
duty-disputed-result = Datrys canlyniad sydd mewn anghydfod
duty-disputed-motion = Datrys canlyniad sydd mewn anghydfod erbyn { $date }
duty-dispute-notice = Rhoi hysbysiad o anghydfod
duty-dispute-end = Cofnodi diwedd yr anghydfod
duty-agenda-items = Cyflwyno unrhyw eitemau ar gyfer { $date }
duty-items-asked = Awgrymu eitemau ar gyfer { $date }
duty-agenda = Cytuno ar agenda { $date }
duty-papers = Anfon papurau { $date }
duty-declarations = Datgan unrhyw fuddiannau ar gyfer { $date }
duty-apologies-cover = Trefnu rhywun yn eich lle ar { MEDDAL($date) }
duty-chair-cover = Dod o hyd i rywun i gadeirio ar { MEDDAL($date) }
duty-stand-down = Penderfynu a ddylid canslo cyfarfod { $date }
duty-begin = Cynnal cyfarfod { $date }
duty-run = Gorffen cyfarfod { $date }
duty-held = A gafodd cyfarfod { $date } ei gynnal?
duty-financial-log = Cwblhau log ariannol { $date }
duty-confirm-alternate = Cadarnhau pwy oedd yn dirprwyo ar eich rhan ar { MEDDAL($date) }
duty-minutes = Anfon cofnodion drafft { $date }
duty-write-up-item = Cofnodi eitemau a gwariant cyfrinachol { $date }
duty-accuracy = Gwirio cofnodion drafft { $date }
duty-minutes-approval = Cymeradwyo cofnodion { $date } yn y cyfarfod
duty-minutes-approval-earlier = Cymeradwyo cofnodion cynharach { $date } yn y cyfarfod
duty-minutes-copies = Anfon copïau o gofnodion { $date }
duty-minutes-release-site = Rhyddhau cofnodion { $date }, er mwyn iddynt ymddangos ar y wefan gyhoeddus
duty-minutes-release = Rhyddhau cofnodion { $date } i’r aelodau
duty-meeting-gap = Galw’r cyfarfod nesaf
duty-business-meeting = Galw cyfarfod, i’w gynnal erbyn { $date }, i gytuno ar hyn
duty-business-meeting-several = Galw cyfarfod, i’w gynnal erbyn { $date }, i gytuno ar hyn a busnes arall
duty-send-agreed = Anfon yr hyn y cytunodd y cyfarfod arno
duty-no-meeting = Galw cyfarfod: dim un ers 3 mis
duty-meeting-request = Ateb cais am gyfarfod
duty-asked-meeting = Galw’r cyfarfod ar gais yr aelodau
duty-own-meeting = Galw’r cyfarfod y gwnaethoch ofyn amdano
duty-first-declaration = Datganiad cyntaf o fuddiannau
duty-declarations-refresh = Datganiad blynyddol o fuddiannau
duty-membership-confirmation = Cadarnhau eich aelodaeth
duty-alternate = Enwi { $alternate }
duty-vacancy = Llenwi swydd wag
duty-missed-meetings = Holi am absenoldeb cyson
duty-member-absent = Holi am absenoldeb cyson aelod
duty-member-taken-up = Rhoi absenoldeb aelod ar yr agenda
duty-sub-group-end = Dod ag is-grŵp i ben neu ei ymestyn
duty-check-address = Cadarnhau cyfeiriad e-bost
duty-agree-deputy = Cytuno i ddirprwy ar ran { Y($chair) }
duty-second-person = Cymeradwyo newid i’r aelodaeth
duty-activate = Cymeradwyo’r rheolau newydd
duty-activate-new = Cymeradwyo pwyllgor newydd
duty-go-on-setting-up = Gorffen sefydlu pwyllgor
duty-go-on-changing = Gorffen newid y rheolau
duty-terms-review = Adolygu’r cylch gorchwyl
duty-membership-review = Adolygu’r aelodaeth
duty-chair-rotation = Dewis neu ailbenodi: { $chair }
duty-spending-plan = Llunio’r cynllun gwariant blynyddol
duty-risk-assessment = Cytuno ar yr asesiad risg blynyddol
duty-payment-protocol = Cytuno ar y protocol taliadau blynyddol
duty-schedules-review = Adolygu’r atodlenni
duty-business-plan = Cytuno ar y cynllun busnes blynyddol
duty-pooled-fund-report = Anfon adroddiad misol y cronfeydd cyfun
duty-budget-setting = Pennu’r gyllideb
duty-budget-plan = Dosbarthu cynllun y gyllideb
duty-budget-sign-off = Cymeradwyo’r gyllideb yn derfynol

## Rows

task-papers = Anfon papurau { $committee }
task-agenda = Cytuno ar agenda { $committee }
task-activate-new = Cymeradwyo rheolau { $committee }
task-go-on-setting-up = Gorffen sefydlu { $committee }
task-go-on-changing = Gorffen newid rheolau { $committee }
task-due = Erbyn { $deadline }
task-due-vote = Pleidleisiwch erbyn { $deadline }
task-due-consent = Ymatebwch erbyn { $deadline }
task-vote-now = Pleidleisiwch nawr
task-overdue = { $count ->
    [one] Yn hwyr ers { $day }
   *[other] { $count } yn hwyr ers { $day }
  }
task-was-due-on = { $title }, erbyn { $day }
task-signature-of = { $who }: llofnod
task-people-more = { $count } arall
task-ruling-open = Mae’n effeithio ar y bleidlais agored
task-ruling-closed = Mae’r canlyniad yn dibynnu ar eich dyfarniad

## One task

title-task = Eich tasg
task-finished = Does dim mwy i chi ei wneud ar y dasg hon.
duty-hint-activate = Mae’r rheolau yn eich negeseuon gan Quorate.
duty-hint-vote-again = Mae anghydfod am sut y cafodd aelod ei gyfrif. Bydd pleidlais newydd yn datrys hyn, mewn cyfarfod neu rhwng cyfarfodydd.
duty-hint-agenda-bring = Mae anghydfod am sut y cafodd aelod ei gyfrif. Bydd ailgyflwyno’r cynnig mewn cyfarfod yn datrys hyn.
duty-hint-second = Mae’r newid yn eich negeseuon gan Quorate.
title-task-reminder = Nodyn atgoffa
task-reminder-from = Mae { $who } wedi anfon y nodyn atgoffa hwn.
task-reminded = Wedi atgoffa: { $who }. Ni fydd neb yn cael mwy nag un nodyn y dydd am y dasg hon.
task-not-reminded = Ni anfonwyd y nodyn atgoffa. Nid yw’r dasg yn hwyr mwyach, neu nid ydych yn rhedeg y pwyllgor hwn mwyach.

## Buttons

button-task-vote = Pleidleisio
button-task-respond = Ymateb
button-task-review = Adolygu
button-read-confidential = Darllen yn gyfrinachol
button-task-rule = Dyfarnu
button-task-declare = Datgan
button-task-sign = Llofnodi
button-task-appoint = Penodi
button-task-remind = Atgoffa
button-done = Nodi fel wedi’i wneud
button-alternate-sent = Fy nirprwy i
button-alternate-attends = Dirprwy heb bleidlais
button-alternate-not-sent = Nid fy nirprwy i
button-copy-minutes = Anfon copïau
button-release-minutes = Rhyddhau i’r aelodau
button-report = Anfon adroddiad
button-dates = Awgrymu dyddiadau
button-held = Cofnodi’r cyfarfod
button-confirm-membership = Rhoi ateb arall
button-agree-stand-down = Cytuno i ganslo
button-send-minutes = Anfon fel y mae
button-approve-minutes = Cymeradwyo’r cofnodion
button-handover-agree = Cytuno
button-handover-decline = Gwrthod
button-group-change = Golygu
button-group-end = Dod â’r is-grŵp i ben

## Digests

digest-lead = Pethau i’w gwneud: { $count }
digest-week = Eich wythnos: { $first } i { $last }
digest-later = Mae tasgau diweddarach ar y tab Home.
    .away = Mae tasgau diweddarach ar eich tudalen.
digest-more = Mae { $count } arall ar y tab Home.
    .away = Mae { $count } arall ar eich tudalen.
digest-repeated = Wedi’i ailadrodd mewn neges ddiweddarach
digest-became-done = Wedi’i wneud
digest-became-closed = Wedi cau
digest-became-missed = Wedi cau, heb ei wneud
digest-became-meeting-passed = Mae’r cyfarfod wedi bod
digest-became-not-needed = Dim angen mwyach
digest-became-not-ratified = Heb ei gadarnhau
digest-became-with-others = Gyda rhywun arall nawr

## The list of tasks

duties-mine = Eich tasgau
duties-others = Tasgau eraill: { $committee }
duties-more = Mae { $count } arall i’w gwneud yn ddiweddarach.
duties-none = Does gennych ddim byd i’w wneud yn y mis nesaf.
duties-cut = I weld y gweddill, teipiwch /quorate todo yn sianel y pwyllgor.
    .away = Mae mwy o dasgau nag y gall y dudalen hon eu dangos.

## Mark as done

title-duty-done = Nodi fel wedi’i wneud
duty-none-to-say = Does gennych ddim tasg i’w nodi fel wedi’i gwneud.
duty-which = Tasg
duty-which-all = Pob un ({ $count }): { $task }
duty-note = Nodyn neu ddolen
    .hint = Gall swyddogion y pwyllgor ddarllen hwn, a gall fynd at yr aelodau. Os nad oes angen y dasg, dywedwch pam.
duty-recorded-dropped = Wedi nodi nad oes angen y dasg mwyach.
duty-marked = Mae { $who } wedi nodi bod hyn wedi’i wneud
duty-dropped = Mae { $who } wedi nodi nad oes angen hyn mwyach
duty-said-count = Tasgau hwyr: { $count }
button-duty-undo = Ailagor y dasg
task-waits = Mae { $who } i ffwrdd, ac ni all neb arall wneud y dasg hon.
duty-undone = Mae’r dasg wedi’i hailagor. Mae angen ei gwneud o hyd.

## Calendar

calendar-empty = Does dim byd wedi’i drefnu eto.
calendar-nobody = Nid ydych ar bwyllgor eto, felly does gennych ddim calendr.
calendar-line = { $when }: { $said }
calendar-more = Mae { $count } arall yn y ddolen calendr.
calendar-at = { $said }, { $place }
calendar-lasts = { $said } ({ $length })
calendar-given = { $said } (anfonwyd yr hysbysiad: { $day })
calendar-off = Wedi’i ganslo: { $said }
calendar-withdrawn = Wedi’i dynnu’n ôl: { $said }
calendar-notice = Diwrnod olaf i anfon hysbysiad: { $kind } ar { $held }
calendar-around-agenda-items = Eitemau’r agenda ar gyfer { $held }
calendar-around-papers = Agenda a phapurau ar gyfer { $held }
calendar-around-minutes = Cofnodion drafft { $held }
calendar-deadline = Y bleidlais yn cau: { $title } ({ $ref })
calendar-duty = I’w wneud: { $duty }

## Calendar links

title-feed = Dolen calendr
feed-mine = Eich holl bwyllgorau
feed-all = Fy mhwyllgorau (Quorate)
feed-summary = { $body }: { $said }
feed-intro = Gallwch gael dolen breifat i weld y dyddiadau hyn yn eich ap calendr.
feed-no-site = Nid yw dolenni calendr ar gael eto. Gofynnwch i weinyddwr Quorate osod { $setting }.
feed-how = Yn eich ap calendr, dewiswch danysgrifio neu ychwanegu drwy URL, a gludwch y ddolen hon.
feed-secret = Dim ond unwaith y byddwch yn gweld y ddolen hon. Gall unrhyw un sydd â hi ddarllen eich calendr, ond nid eich pleidleisiau.
feed-made-twice = Mae’r ddolen hon wedi’i chreu eisoes. Os na wnaethoch ei chopïo, dewiswch Newid y ddolen.
feed-stopped = Mae’r ddolen wedi’i diffodd. Ni fydd calendrau oedd yn ei defnyddio yn cael eu diweddaru.
feed-stopped-already = Doedd dim dolen i’w diffodd.
feed-again-title = Newid y ddolen hon?
feed-again-question = Bydd eich dolen bresennol yn stopio gweithio ar unwaith.
feed-lasts = Does dim amser gorffen, felly mae’n ymddangos fel 1 awr.
feed-clause = Cymal { $clause } y cylch gorchwyl.
button-feed-make = Cael dolen calendr
button-feed-again = Newid y ddolen
button-feed-stop = Diffodd y ddolen

## Reports to the parent committee

budget-sum = { $budget }: { $sign ->
    [over] { $over } dros y gyllideb o { $amount }
   *[left] { $left } ar ôl, allan o { $amount }
}
report-intro = Derbynnydd: { $to }
report-intro-outside = Nid yw { $to } yn y man gwaith Slack hwn. Byddwch yn cael y testun i’w anfon eich hun.
report-no-parent = Does dim rhiant-bwyllgor eto. Gall y cadeirydd neu’r ysgrifennydd ychwanegu un o dan Gweinyddu, Adroddiadau.
report-duty = Pa dasg mae hwn yn ei chwblhau?
report-no-duty = Dim un
report-title = Teitl
    .hint = Bydd hwn yn ymddangos ar agenda’r rhiant-bwyllgor.
report-words = Testun neu ddolen
    .hint = Bydd penderfyniadau diweddar a chyllidebau yn cael eu hychwanegu, oni bai eich bod yn gofyn am gymeradwyaeth.
report-attention = Pwyntiau i sylw
report-concern = Pryderon am wariant neu gynnydd
    .hint = Nodwch beth sy’n cael ei wneud amdanynt.
report-asks = Diben
report-asks-approve = I’w gymeradwyo
report-asks-note = I’w nodi
report-asks-nothing = Er gwybodaeth, nid ar gyfer yr agenda
report-went = Wedi’i anfon. Derbynnydd: { $to }.
report-on-agenda = Mae ar agenda cyfarfod { $date }.
report-on-next = Bydd ar agenda’r cyfarfod nesaf.
report-by-hand = Wedi’i gofnodi, ond heb ei anfon. Anfonwch y testun hwn eich hun. Derbynnydd: { $who }.
report-came-approve = Mae { $committee } wedi anfon hwn i’w gymeradwyo
report-came-note = Mae { $committee } wedi anfon hwn i’w nodi
report-came-nothing = Mae { $committee } wedi anfon hwn er gwybodaeth
report-became-approved = Mae { $by } wedi derbyn y cynnig ({ $date })
report-became-not-approved = Nid yw { $by } wedi derbyn y cynnig ({ $date })
report-became-noted = Mae { $by } wedi nodi hwn ({ $date })
report-became-discussed = Mae { $by } wedi trafod hwn, heb benderfynu ({ $date })
report-became-reviewed = Mae { $by } wedi adolygu hwn ({ $date })
report-label-decided = Cynnig
report-label-note = O’r cofnodion

## Chair’s action that is not signed

unsigned-yet = Nid yw eich penderfyniad brys wedi’i lofnodi eto.
unsigned-asked = Wedi gofyn hyd yma: { $who }.
unsigned-signed = Mae { $who } wedi llofnodi.
unsigned-over = Nid oes angen llofnod ar hwn mwyach.

## The day before a meeting

tomorrow-headline = Nodyn atgoffa am gyfarfod
headline-quorum-at-risk = Cworwm mewn perygl
headline-quorum-update = Diweddariad am y cworwm
tomorrow-agenda = Ar yr agenda

## Notifications

notices-now = Dyma eich gosodiad presennol.
notices-recorded = Wedi’i gadw. Dyma eich gosodiad nawr.
notices-all = Popeth
notices-owed = Ceisiadau’n unig
notices-digest = Crynodeb y bore
notices-all-means = Ceisiadau, canlyniadau a newyddion y pwyllgor.
notices-owed-means = Pleidleisiau, llofnodion a hysbysiadau. Mae’r canlyniadau’n aros yn y sianel.
    .away = Pleidleisiau, llofnodion a hysbysiadau. Mae’r canlyniadau yn y Log penderfyniadau.
notices-digest-means = Mae ceisiadau’n aros tan 08:00. Mae hysbysiadau a phethau brys yn dal i ddod ar unwaith.
button-notices-choose = Dewis

## Problems in a file of terms of reference

problem-who-asks = rhaid iddo fod yn “for” (y rhai sy’n gofyn ac sydd â phleidlais) neu’n “present” (pawb sy’n gofyn)
problem-only-remote = dim ond o dan channels.remote y mae hwn yn cael ei ganiatáu
problem-only-urgent = dim ond o dan channels.urgent y mae hwn yn cael ei ganiatáu
