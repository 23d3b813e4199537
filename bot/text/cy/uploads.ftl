## Uploading a paper

upload-file = Ffeil
    .hint = PDF, dogfen, taenlen, cyflwyniad neu lun, hyd at { $most } MB. Mae pob PDF yn mynd i’r pecyn. Mae eich ffeil eich hun yn aros yn Slack.
upload-or-link = Neu ddolen
title-add-papers = Ychwanegu papurau
submit-add-papers = Ychwanegu papurau
upload-files = Enw pob ffeil fydd ei theitl. Gall ffeiliau fod hyd at { $most } MB, ac mae eich ffeiliau eich hun yn aros yn Slack.
    .pages = Ychwanegwch y papurau hyn cyn troi’r dudalen, neu bydd rhaid eu dewis eto.
    .missing = Dewiswch ffeil ar gyfer o leiaf un eitem.
button-paper-link = Ychwanegu dolen
papers-added-done = { $count ->
    [0] Ni ychwanegwyd unrhyw bapurau.
   *[other] Papurau a ychwanegwyd: { $count }.
 }
upload-missing = Dewiswch ffeil, neu rhowch ddolen.
upload-both = Dewiswch ffeil neu rhowch ddolen, nid y ddwy.
upload-unfit-type = Dewiswch ffeil PDF, Word (.docx), Excel (.xlsx), PowerPoint (.pptx), OpenDocument neu CSV, neu lun (JPEG, PNG neu HEIC). Cadwch fathau eraill fel PDF yn gyntaf.
upload-unfit-not-csv = Cadwch y tabl eto fel CSV neu Excel (.xlsx). Mae’r ffeil hon yn wag, neu nid CSV yw hi.
upload-unfit-not-photo = Cadwch y llun eto fel JPEG neu PNG. Mae’r ffeil hon yn wag, neu nid yw ei math yn cyfateb i’w henw.
upload-unfit-damaged-photo = Cadwch y llun eto, neu dewiswch gopi arall. Mae’r ffeil hon wedi’i difrodi neu’n anghyflawn.
upload-unfit-size = Dewiswch ffeil hyd at { $most } MB. Rhannwch bapur mwy, neu rhowch ddolen iddo.
upload-unfit-content = Cadwch y ffeil eto, neu dewiswch gopi arall. Mae’r ffeil hon yn wag, neu nid yw ei math yn cyfateb i’w henw.
upload-unfit-macros = Cadwch y ffeil fel PDF, neu heb facros.
upload-unfit-password = Cadwch gopi heb gyfrinair. Ni fyddai’r aelodau’n gallu agor y ffeil hon.
upload-unfit-damaged = Cadwch y ffeil eto, neu ei hargraffu i PDF newydd. Ni all Quorate ddarllen y ffeil hon.
title-upload = Darllen y ffeil
upload-working = Mae Quorate yn gwirio’r ffeil. Cadwch y ffenestr hon ar agor. Nid yw ei chau yn canslo dim.
window-unfinished = Heb ei orffen: { $form }
    .next = Caeodd y ffenestr pan oedd angen ateb gennych o hyd. Agorwch y ffurflen eto i orffen.
window-outcome = Canlyniad y ffurflen a gaewyd gennych: { $form }
window-typed = Rhagor o’r hyn a deipiwyd gennych
headline-not-in-pack = Nid yw PDF yn y pecyn
upload-not-copied = Ni all Quorate gopïo ei feysydd, ei sylwadau neu ei haenau yn union, felly bydd aelodau’n ei lawrlwytho ar wahân. I’w gynnwys, argraffwch ef i PDF newydd ac ychwanegwch hwnnw yn ei le.
upload-no-room = Mae lle i hyd at 50 MB o ffeiliau PDF yn y pecyn, felly bydd aelodau’n lawrlwytho hon ar wahân. I’w chynnwys, tynnwch PDF arall neu ychwanegwch gopi llai.
upload-not-joined = Oherwydd nam, roedd ffeiliau PDF ar goll o gopi o’r pecyn, sy’n eu rhestru i’w lawrlwytho ar wahân. Lawrlwythwch y pecyn i wirio. Os ydynt ar goll o hyd, dywedwch wrth eich gweinyddwr Quorate.
upload-added-separately = Mae’r papur wedi’i ychwanegu, ond nid yw yn y pecyn.
upload-failed = Nid yw’r papur wedi’i ychwanegu.

## The Papers page

go-papers = Papurau cyfarfod
title-page-papers = Papurau
uploads-count = Papurau wedi’u lanlwytho: { $count }
uploads-none = Dim papurau wedi’u lanlwytho.
uploads-cut = Mae’r pecyn yn rhestru’r papurau eraill.
uploads-not-for-you = Dim ond pobl ar y pwyllgor a gwesteion all lawrlwytho papurau. Gofynnwch i’r ysgrifennydd.
button-pack = Lawrlwytho’r cyfan
    .away = Lawrlwytho’r pecyn
button-pack-part-one = Lawrlwytho Rhan I
    .away = Lawrlwytho Rhan I
button-pack-both-parts = Y cyfan gyda Rhan II
    .away = Pecyn gyda Rhan II
button-remove-paper = Tynnu
upload-not-in-pack = Ddim yn y pecyn
    .no-room = Ddim yn y pecyn, sy’n llawn
upload-confidential = Cyfrinachol
upload-file-facts = { $type }, { $size } MB
upload-type-pdf = PDF
upload-type-docx = Word
upload-type-xlsx = Excel
upload-type-pptx = PowerPoint
upload-type-odt = OpenDocument
upload-type-ods = OpenDocument
upload-type-odp = OpenDocument
upload-type-csv = CSV
upload-type-jpg = JPEG
upload-type-jpeg = JPEG
upload-type-png = PNG
upload-type-heic = HEIC
upload-remove-sure = Bydd y papur yn cael ei dynnu o’r agenda hon a’i phecyn. Bydd yn aros yn y cofnod, a bydd pobl yn cadw eu copïau.
upload-removed = Mae’r papur wedi’i dynnu.
upload-not-sendable = Nid yw Slack yn derbyn y ffeil. Gofynnwch i’r ysgrifennydd am gopi.
document-paper = Papur wedi’i lanlwytho
finding-no-such-paper = Mae’r papur hwn wedi’i dynnu, neu nid yw ar gael i chi
    .next = Gofynnwch i’r ysgrifennydd.

## In the agenda and the pack

agenda-upload = { $title } ({ $type }, i’w lawrlwytho o Quorate)
pack-pdfs-left-out = Ffeiliau PDF nad ydynt yn y pecyn hwn: { $count }. Lawrlwythwch nhw o Papurau, ar yr agenda.
agenda-upload-follows = Mae’r papur hwn yn dilyn. Tudalennau: { $count }.

## Erasing a paper

title-erase-paper = Dileu papur
button-older-papers = Papurau hŷn
erase-stays-papers = Nid yw Quorate yn chwilio y tu mewn i bapurau na ffeiliau cofnodion sydd wedi’u lanlwytho. Dilëwch bob un ar wahân.
upload-added = Ychwanegwyd: { $day }
upload-erase-preview = Bydd hyn yn dileu’r ffeil, ei theitl, a chopïau Quorate o bob agenda a phecyn sy’n ei rhestru. Ni allwch ddadwneud hyn.
upload-erase-stays = Mae Quorate yn dileu’r copïau a anfonodd yn Slack. Mae’r ffeil wreiddiol, copïau a lawrlwythwyd a chopïau wrth gefn yn aros.
upload-erase-reason = Rheswm
    .hint = Bydd hwn yn aros yn y cofnod, felly peidiwch ag ailadrodd y teitl.
upload-erased-not-cleared = Wedi’i ddileu. Gall olion fod yn ffeil y gronfa ddata o hyd. Gall eich gweinyddwr eu tynnu: gweler y llawlyfr.
