## Uploading the secretary's own minutes

button-own-minutes = Llwytho’r cofnodion
button-edit-in-word = Golygu yn Word
button-minutes-note = Nodyn Quorate
minutes-file-record = Gwiriwch eich ffeil yn erbyn cofnod Quorate.
    .no-actions = Dim wedi’u cofnodi
    .part-two = { $count } yn Rhan II, na chaiff fod yn eich ffeil
button-replace-minutes = Disodli’r ffeil
title-own-minutes = Llwytho’r cofnodion
submit-own-minutes = Anfon at yr aelodau
minutes-file-field = Eich cofnodion
    .hint = Word (.docx) neu PDF, hyd at { $most } MB. Dim ond y pwyllgor sy’n cael y ffeil hon. Mae eich ffeil eich hun yn aros yn Slack.
minutes-file-summary = Beth sydd wedi newid?
    .hint = Bydd yr aelodau’n gweld hyn gyda’r drafft newydd.
minutes-file-accepts = Mae anfon y ffeil hon yn derbyn y cywiriad y gofynnwyd amdano.
minutes-file-replaced = Mae ffeil newydd yn disodli’r drafft blaenorol.
minutes-file-leave-out = Rhaid i’r ffeil hepgor:
minutes-file-part-two = Nid oes dim o Ran II yn y ffeil
    .hint = Mae Rhan II yn aros yn Quorate. Defnyddiwch Cywiro’r cofnodion i ysgrifennu ei nodiadau.
leave-out-items = { $count ->
    [one] eitem gyfrinachol { $numbers }
   *[other] eitemau cyfrinachol { $numbers }
 }
leave-out-earlier = unrhyw benderfyniadau neu gamau gweithredu cyfrinachol o gyfarfodydd eraill
minutes-file-sent = Mae eich cofnodion wedi’u hanfon at yr aelodau.
minutes-file-no-uploads = Ni ellir lanlwytho ffeiliau yma. Defnyddiwch Quorate yn Slack. Os ydych yn Slack eisoes, gofynnwch i’ch gweinyddwr Quorate ganiatáu lanlwytho.
console-minutes-outside-only = Dim ond os na allwch eu lanlwytho. Ni fydd gan Quorate gopi.
button-quorate-draft = Defnyddio drafft Quorate
quorate-draft-sure = Bydd yr aelodau’n cael cofnodion Quorate ei hun fel y drafft nesaf, yn lle’r ffeil.
minutes-file-dropped = Mae drafft Quorate yn disodli’r ffeil.
minutes-file-has-part-two = Mae enw’r ffeil fel enw copi Quorate sy’n cynnwys Rhan II. Os ydych wedi dileu Rhan II, ailenwch hi a rhowch gynnig arall arni.
finding-minutes-file-type = Dewiswch ffeil Word (.docx) neu PDF. Cadwch fathau eraill fel PDF yn gyntaf.
finding-minutes-file-unconfirmed = Gwiriwch y rhestr eto, a thiciwch y blwch. Mae’r hyn y mae’n rhaid i’r ffeil ei hepgor wedi newid.
finding-no-minutes-file = Nid oes ffeil wedi’i lanlwytho ar gyfer y cofnodion hyn
    .next = Agorwch y cofnodion i weld y drafft presennol.
finding-minutes-file-not-for-you = Nid yw ffeil y cofnodion hyn ar gael i chi
    .next = Agorwch y cofnodion i weld pam.

## The file and its note

document-minutes-note = Cofnodion: presenoldeb a phenderfyniadau
minutes-note-explained = Mae’r cofnodion mewn ffeil ar wahân. Y nodyn hwn yw cofnod Quorate o’r presenoldeb, y buddiannau a’r penderfyniadau. Os yw’r ddau’n anghytuno ar ganlyniad, y nodyn hwn sy’n sefyll.
minutes-note-hash = Mae’r ffeil o dan Cofnodion yn Quorate. Ei hôl bys digidol (SHA-256) yw { $hash }.
minutes-file-is = Ffeil yw’r cofnodion: { $title } ({ $facts }).
minutes-file-erased = Mae ffeil y cofnodion hyn wedi’i dileu.
minutes-file-committee-only = Dim ond y pwyllgor all lawrlwytho ffeil y cofnodion hyn.
button-download-minutes = Lawrlwytho’r cofnodion
web-download-minutes-note = Lawrlwytho nodyn Quorate
minutes-notes-in-file = Ffeil yw’r cofnodion, felly dim ond nodiadau ar Ran II a olygir yma. I newid unrhyw beth arall yn y testun, disodlwch y ffeil.

## Replacing or keeping it

headline-note-corrected = Cywirwyd nodyn Quorate yn nrafft { $number }
minutes-file-unchanged = Nid yw ffeil y cofnodion wedi newid. Os yw’n anghytuno â’r nodyn ar ganlyniad, y nodyn sy’n sefyll.
redraft-votes-corrected = Cywirwyd y pleidleisiau neu’r canlyniad.
redraft-interest-corrected = Cywirwyd y buddiannau.
headline-check-minutes-file = Gwiriwch ffeil eich cofnodion
minutes-note-changed = Mae nodyn Quorate o’r presenoldeb a’r penderfyniadau wedi newid. Disodlwch y ffeil, neu cadwch hi os yw’n dal yn gywir.
minutes-file-suspended = Mae’r ffeil wedi’i hatal, am y gall ddisgrifio eitem sydd bellach yn gyfrinachol. Dim ond y rhai sy’n cael darllen yr eitem honno all ei lawrlwytho.
minutes-file-asked-again = Mae neges ddiweddarach am y ffeil yn disodli hon.
minutes-file-settled = Nid oes dim mwy i’w benderfynu am y ffeil.
button-keep-minutes = Cadw’r ffeil
title-keep-minutes = Cadw’r ffeil
submit-keep-minutes = Cadw’r ffeil
minutes-file-kept = Mae’r ffeil wedi’i chadw.

## The public copy

button-add-public-copy = Ychwanegu copi cyhoeddus
button-change-public-copy = Newid y copi cyhoeddus
button-remove-public-copy = Tynnu’r copi cyhoeddus
title-public-copy = Copi cyhoeddus
public-copy-none = Dim ond nodyn Quorate y mae pobl y tu allan i’r pwyllgor yn ei gael, oni bai eich bod yn ychwanegu copi cyhoeddus.
public-copy-added = Mae pobl y tu allan i’r pwyllgor yn cael y copi cyhoeddus, gyda nodyn Quorate.
public-copy-suspended = Mae’r copi cyhoeddus wedi’i atal, am y gall gynnwys rhywbeth sydd bellach yn gyfrinachol neu wedi’i ddal yn ôl. Os yw ar eich gwefan, cyhoeddwch y wefan eto.
public-copy-field = PDF o’r cofnodion
    .hint = Hyd at { $most } MB.
    .reuse = Hyd at { $most } MB. Gadewch hwn yn wag i ddefnyddio’r ffeil a gymeradwywyd.
public-copy-reused = Y ffeil a gymeradwywyd fydd y copi cyhoeddus.
leave-out-interests = manylion y buddiannau a ddatganwyd gan { $who }
leave-out-names = { $count ->
    [one] enw { $who }, nad yw’n aelod
   *[other] enwau { $who }, nad ydynt yn aelodau
 }
leave-out-votes = sut y pleidleisiodd pob person, ac eithrio mewn pleidlais wedi’i chofnodi, a’r farn a anfonodd aelodau absennol
public-copy-check = Cadarnhad
    .hint = Nid yw Quorate yn darllen y PDF. Mae’n mynd gyda chopïau o’r cofnodion, ac ar unrhyw wefan gyhoeddus ar ôl eu rhyddhau.
public-copy-confirm = Mae’r PDF yn hepgor hyn i gyd
public-copy-done = Mae’r copi cyhoeddus wedi’i gadw.
public-copy-removed = Mae’r copi cyhoeddus wedi’i dynnu. Os yw ar eich gwefan, cyhoeddwch y wefan eto.
finding-public-copy-type = Dewiswch PDF. Gall ffeil Word gynnwys golygiadau a sylwadau cynharach.
site-minutes-file = Darllen y cofnodion llawn (PDF)
letter-minutes-note = Mae presenoldeb a phenderfyniadau cyfarfod { $body }, { $date }, ynghlwm, yn Gymraeg ac yn Saesneg. Mae’r cofnodion wedi’u cymeradwyo.
letter-minutes-file = Mae cofnodion cymeradwy cyfarfod { $body }, { $date }, ynghlwm. Mae nodyn o’r presenoldeb a’r penderfyniadau hefyd ynghlwm, yn Gymraeg ac yn Saesneg.
copy-public-copy = Anfonwch y copi cyhoeddus o’r cofnodion gyda’r testun hwn.
upload-erase-minutes = Ffeil o gofnodion cyfarfod yw hon. Mae nodyn Quorate o’r presenoldeb a’r penderfyniadau yn aros.
