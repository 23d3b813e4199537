### Help and commands.

help = Dyma bopeth y gellir ei deipio. Nid yw dim a deipiwch byth yn bleidlais, ac mae bron popeth ar fotwm hefyd: ar gerdyn y penderfyniad, yn fy negeseuon atoch, neu ar y tab Home. I enwi penderfyniad, ychwanegwch ei gyfeirnod: “/quorate withdraw cluster-2026-1”.
help-first = Beth hoffech chi ei wneud?
help-first-typed = Gallwch hefyd deipio /quorate ac un o’r geiriau hyn: { $verbs }.
help-unknown = Nid wyf yn adnabod “/quorate { $typed }”, felly nid oes dim wedi’i wneud.
help-unknown-near = Nid wyf yn adnabod “/quorate { $typed }”, felly nid oes dim wedi’i wneud. Ai /quorate { $near } oedd gennych mewn golwg?
button-help-all = Pob gorchymyn
button-help-vote = Pleidleisio
button-help-duties = Gweld fy nhasgau
button-help-decisions = Chwilio am benderfyniad
button-help-alternate = Anfon rhywun yn fy lle
button-help-open = Agor penderfyniad
button-help-meeting = Gweld y cyfarfodydd
help-find = Chwilio am rywbeth
help-find-decisions = y gofrestr penderfyniadau
help-find-explain = pam y daeth penderfyniad i ben fel y gwnaeth, fesul cymal
help-find-votes = eich pleidleisiau eich hun a’u derbynebau
help-find-members = pwy sydd ym mha sedd, a pha seddi sy’n wag
help-find-clauses = yr hyn y mae eich cylch gorchwyl yn ei ddweud, fesul cymal
help-find-acting = pwy sy’n gweithredu yn lle pwy, a’ch procsïau
help-find-interests = beth mae’r aelodau wedi’i ddatgan
help-find-actions = pwy oedd i wneud beth, ac erbyn pryd
help-find-minutes = cofnodion y cyfarfod diwethaf
help-find-file = cael cofnodion, agenda neu gofrestr fel ffeil
help-vote = O gwmpas pleidlais (i bleidleisio, tapiwch y cerdyn)
help-vote-vote = gweld penderfyniad gyda’i fotymau, yn breifat
help-vote-agree = cytuno, lle ceisir cytundeb cyn pleidlais
help-vote-concern = codi pryder, lle ceisir cytundeb cyn pleidlais
help-vote-block = atal y cynnig, os yw’r cylch gorchwyl yn caniatáu hynny
help-vote-views = rhannu eich barn â chadeirydd y cyfarfod; nid yw’n bleidlais
help-vote-position = rhoi safbwynt ysgrifenedig cyn y cyfarfod, os yw’r cylch gorchwyl yn caniatáu hynny
help-vote-authority = dweud nad oes gennych awdurdod i benderfynu hyn
help-vote-authorised = dweud bod gennych yr awdurdod nawr
help-vote-object = gwrthwynebu pleidlais a gofnododd yr ysgrifenyddiaeth yn eich enw
help-vote-money = dweud bod penderfyniad yn gwario arian, fel bod y rheolau ar arian yn berthnasol
help-stand-in = Pan na allwch fod yno
help-stand-in-alternate = enwi rhywun i weithredu yn eich lle am gyfnod
help-stand-in-proxy = rhoi procsi am gyfarfod neu am gyfnod
help-declare = Buddiannau
help-declare-declare = datgan buddiant, neu nad oes gennych un
help-declare-confirm = cadarnhau eich buddiannau unwaith y flwyddyn, a’ch bod yn aros yn aelod
help-decide = Penderfynu rhywbeth
help-decide-open = agor penderfyniad
help-decide-urgent = gwneud penderfyniad brys heb neb arall, os yw’r cylch gorchwyl yn caniatáu hynny
help-decide-withdraw = tynnu penderfyniad yn ôl, a dweud pam
help-decide-practice = cynnal pleidlais ymarfer yn y sianel hon; ni chofnodir dim ohoni
help-decide-again = agor eto benderfyniad a dynnwyd yn ôl neu a wrthodwyd
help-decide-move-on = rhoi’r gorau i geisio cytundeb, a chynnal pleidlais
help-decide-casting = rhoi’r bleidlais fwrw pan fydd pleidlais yn gyfartal
help-decide-attest = cadarnhau bod penderfyniad wedi’i wneud yn unol â’r rheolau
help-meet = Cyfarfodydd
help-meet-meeting = gweld y cyfarfodydd; mae “/quorate meeting new” yn galw un arall
help-meet-agenda = gweld yr agenda nesaf, ac ychwanegu eitem
help-meet-invite = gwahodd rhywun ar gyfer un eitem
help-meet-apologies = anfon eich ymddiheuriadau
help-meet-here = dweud eich bod yn y cyfarfod
help-meet-leaving = dweud eich bod yn gadael y cyfarfod
help-meet-run = cynnal y cyfarfod: pwy sydd yno, eitemau, pleidleisiau, nodiadau
help-look-after = I’r rhai sy’n rhedeg corff
help-look-after-setup = sefydlu corff, gam wrth gam
help-look-after-terms = newid cylch gorchwyl corff, o ddiwrnod a ddewiswch
help-look-after-appoint = penodi rhywun, neu gofnodi bod rhywun yn gadael
help-look-after-record = cofnodi pleidlais a ddaeth dros y ffôn neu drwy e-bost
help-look-after-publish = dweud a gaiff penderfyniadau eu cyhoeddi ar y we
help-look-after-erase = dileu geiriau, neu’r hyn sy’n hysbys am rywun sydd wedi gadael
help-look-after-move = symud corff i sianel arall
help-other = Hefyd
help-other-language = dewis Cymraeg neu Saesneg
help-other-notify = dewis faint o negeseuon a gewch
help-other-help = gweld beth sydd ei angen ar y rhan fwyaf; “/quorate help all” yw’r rhestr hon
title-incident = Aeth rhywbeth o’i le
incident-recorded = Mae’r hyn a wnaethoch wedi’i gofnodi. Aeth rhywbeth o’i le wedyn ar ein hochr ni. Os oes ateb ar goll, rhowch y rhif hwn i’r ysgrifenyddiaeth: { $number }.
incident = Aeth rhywbeth o’i le ar ein hochr ni. Ni chofnodwyd dim. Rhowch gynnig arall arni. Os bydd yn digwydd eto, rhowch y rhif hwn i’r ysgrifenyddiaeth: { $number }.
no-such-decision = Nid oes penderfyniad { $ref }.
verified = Gwiriwyd { $bodies ->
    [one] un corff
    [two] { $bodies } gorff
    [few] { $bodies } chorff
    [many] { $bodies } chorff
   *[other] { $bodies } corff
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
replay-agrees = O’i gyfrifo eto o’r cofnod, mae’r canlyniad yr un fath.
replay-differs = O’i gyfrifo eto o’r cofnod, mae’r canlyniad yn wahanol i’r un a gyhoeddwyd. Rhowch wybod i’r ysgrifenyddiaeth ar unwaith.

## Naming

nothing-asked = Nid oes neb yn gofyn hynny ynghylch { $ref } ar hyn o bryd. Mae /quorate decisions yn dangos hynt pob penderfyniad.
own-word = { $alternate }

## Help

help-meet-coming = dweud y byddwch yno wedi’r cyfan
help-meet-reschedule = symud y cyfarfod nesaf i ddiwrnod arall
help-meet-uninvite = tynnu gwahoddiad yn ôl
help-meet-nothing = dweud nad oes gennych ddim i’w ddatgan ar gyfer y cyfarfod nesaf
help-meet-share = dweud ymlaen llaw beth yw eich barn, pan na allwch ddod
help-meet-copies = anfon y cofnodion at y rhai y mae’r cylch gorchwyl yn eu henwi
help-find-budgets = cyllidebau, beth a benderfynwyd a beth sydd ar ôl
help-vote-approval = rhaid i’ch sefydliad gytuno o hyd cyn ei roi ar waith
help-look-after-parent = dweud i ba gorff y mae eich corff chi’n adrodd
help-look-after-report = anfon adroddiad, cynllun neu gofnodion at y corff uwch
help-meet-dates = dyddiadau ar gyfer y cyfarfodydd nesaf; mae dewis un yn llenwi’r ffurflen
help-find-calendar = eich cyfarfodydd, dyddiadau cau a dyletswyddau yn ôl dyddiad; cyfeiriad preifat ar gyfer eich calendr eich hun
help-find-duties = yr hyn sydd gennych i’w wneud, ac erbyn pryd; i’r rhai sy’n rhedeg corff, yr hyn sydd gan bawb
help-look-after-done = dweud bod rhywbeth wedi’i wneud, neu nad oes ei angen mwyach: adolygiad, cynllun, adroddiad
help-look-after-earlier = cymryd i mewn yr hyn oedd gan gorff cyn Quorate
help-look-after-letterhead = cael ffeiliau Word corff wedi’u hysgrifennu yn ei ffeil ei hun
help-look-after-outside = cofnodi, newid neu ddileu pobl y tu allan i Slack sydd mewn swydd
help-find-attendance = pa mor aml y daethoch o fewn blwyddyn; mae’r rhai sy’n rhedeg corff yn gweld pawb
help-look-after-risks = risgiau a materion sydd angen sylw, sydd i’w gweld ar bob agenda
help-look-after-groups = is-grwpiau: pam, pwy, a than pryd
