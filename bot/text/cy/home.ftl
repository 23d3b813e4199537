### The Home tab, and the Admin and Settings pages.

## Sections

home-to-do = I’w wneud ({ $count })
home-to-do-none = I’w wneud
home-up-to-date = Does dim byd yn aros amdanoch.
home-overdue = Yn hwyr gan eraill
home-open = Pleidleisiau agored
home-coming = I ddod
home-none = Nid ydych ar bwyllgor eto
home-none-intro = Mae Quorate yn trefnu pleidleisiau, cyfarfodydd a chofnodion pwyllgorau. I ymuno â phwyllgor, gofynnwch i’w ysgrifennydd eich ychwanegu.
    .away = Os ydych yn westai mewn cyfarfod, agorwch y ddolen yn eich gwahoddiad. I ymuno â phwyllgor, gofynnwch i’w ysgrifennydd eich ychwanegu.

## Open votes and meetings

home-voted = Wedi pleidleisio: { $voted } o { $total }
home-voted-with-you = Wedi pleidleisio: { $voted } o { $total }, gan eich cynnwys chi
home-responded = Wedi ymateb: { $voted } o { $total }
home-meeting = Cyfarfod { $committee }
home-apologies = Ymddiheuriadau: { $count }
home-to-ratify = Penderfyniadau i’w cadarnhau: { $count }
home-present = Rydych wedi’ch nodi’n bresennol

## Your committees, and a committee’s page

home-committees = Eich pwyllgorau
title-committee = Pwyllgor
committee-not-yours = Nid ydych ar y pwyllgor hwn. I ymuno, gofynnwch i’w ysgrifennydd eich ychwanegu.
committee-next-meeting = Cyfarfod nesaf: { $moment }
committee-no-meeting = Dim cyfarfod wedi’i drefnu
committee-year = Y flwyddyn i ddod
committee-year-needed = Mae angen cyfarfod erbyn { $day }
committee-year-expected = Disgwylir erbyn { $day }, heb ei drefnu eto
committee-year-due = Erbyn { $day }
committee-year-late = ⚠️ Erbyn { $day }, cyn y cyfarfod hwn
committee-year-review = { $committee }: adolygu’r cylch gorchwyl
committee-year-moved = Symudwyd i’r cyfarfod cynharach. I ddadwneud hyn, tynnwch yr eitem o’r agenda honno.
committee-year-moved-late = Symudwyd i’r cyfarfod cynharach fel eitem hwyr, y mae angen cytuno arni.
button-bring-forward = Symud i { MEDDAL($day) }
committee-no-minutes = { $count ->
    [one] Dim cofnodion ar gyfer { $day }
   *[other] Cyfarfodydd heb gofnodion: { $count }
  }
committee-running = Cyfarfod ar y gweill: { $moment }
committee-unsent-minutes = { $count ->
    [one] Cofnodion heb eu hanfon ar gyfer { $day }
   *[other] Cyfarfodydd â chofnodion heb eu hanfon: { $count }
  }
committee-declined = Llofnodion a wrthodwyd: { $count }
committee-unconfirmed = Canlyniadau i’w gwirio: { $count }
committee-disputed = Canlyniadau mewn anghydfod: { $count }
committee-unapproved = Penderfyniadau’n aros am gymeradwyaeth: { $count }
committee-overspent = { $budget }: { $amount } dros y gyllideb
committee-signatures = Llofnodion hwyr: { $count }
committee-ratifications = Cadarnhau’n hwyr: { $count }
committee-reviews = Adolygiad o’r cylch gorchwyl yn hwyr
committee-vacancies = Swyddi gwag: { $count }
committee-tasks = Tasgau hwyr: { $count }
committee-other-tasks = Tasgau hwyr eraill: { $count }
committee-open = Pleidleisiau agored: { $count }
committee-unsigned = Penderfyniadau heb eu llofnodi: { $count }
button-committee-decisions = Penderfyniadau
button-committee-meetings = Cyfarfodydd
button-committee-members = Aelodau
button-committee-duties = Tasgau
button-committee-rules = Cylch gorchwyl
button-committee-budgets = Cyllidebau
button-committee-documents = Lawrlwytho
button-committee-actions = { go-actions }
button-committee-interests = { title-page-interests }
button-committee-attendance = { go-attendance }
button-committee-risks = { go-risks }
button-committee-groups = { go-groups }
button-committee-back = Yn ôl

## Roles

home-member = aelod
home-secretary = Ysgrifennydd: { $committees }
home-secretary-of-all = Ysgrifennydd pob un o’ch pwyllgorau
home-cover = Pwy sydd yn eich lle
home-covered = Mae { $who } yn eich lle
home-covered-until = Mae { $who } yn eich lle tan { MEDDAL($day) }
home-away = Cofnodwyd eich bod i ffwrdd
home-away-until = Cofnodwyd eich bod i ffwrdd tan { MEDDAL($day) }
home-deputy-named = Wedi eich enwi’n { MEDDAL($alternate) } ar ran { $who }
home-deputy-from = { CAP($alternate) } ar ran { $who } o { MEDDAL($day) }
home-deputy-until = { CAP($alternate) } ar ran { $who } tan { MEDDAL($day) }
home-deputy-on = { CAP($alternate) } ar ran { $who } yng nghyfarfod { $day }

## Buttons

button-home-show-all = Dangos pob un ({ $count })
button-home-search = Chwilio pob pwyllgor
button-home-register = Cofrestru buddiant
button-home-admin = Gweinyddu
button-home-open = Agor

## Places to go. Each key ends with the command that opens the same page.

go-decisions = Log penderfyniadau
go-meetings = Cyfarfodydd a chofnodion
go-interests = Cofrestr buddiannau
go-file = Lawrlwytho dogfen
go-settings = Gosodiadau / Settings
go-notify = Hysbysiadau
go-calendar = Calendr
go-acting = Dirprwyon a phrocsïau
go-votes = Eich pleidleisiau
go-report = Anfon adroddiad
go-attendance = Presenoldeb
go-risks = Risgiau
go-duties = Tasgau
go-actions = Camau gweithredu
title-page-actions = Camau gweithredu
go-groups = Is-grwpiau
go-parent = Rhiant-bwyllgor
go-publish = Cyhoeddi ar-lein
go-letterhead = Pennawd llythyr
go-earlier = Mewnforio hen gofnodion
go-erase = Dileu testun

## Admin

home-admin-members = Aelodau a swyddogion
home-admin-terms = Cylch gorchwyl
home-admin-budgets = Cyllidebau
home-admin-reports = Adroddiadau
home-admin-publishing = Cyhoeddi
home-admin-import = Mewnforio a dileu
    .away = Dileu
home-admin-officers-only = Mae’r dudalen hon ar gyfer cadeirydd ac ysgrifennydd pwyllgor.

## Page titles

title-settings = Gosodiadau
title-page-acting = Dirprwyon
title-page-budgets = Cyllidebau
title-page-calendar = Calendr
title-page-dates = Dyddiadau posibl
title-page-decisions = Log penderfyniadau
title-page-duties = Tasgau
title-page-help = Cymorth
title-page-interests = Buddiannau
title-page-meetings = Cyfarfodydd
title-page-members = Aelodau
title-page-votes = Eich pleidleisiau
