### Importing a workbook of earlier records.

## The preview

preview-intro = { $body } · Nid oes dim wedi’i fewnforio eto.
preview-title = { $key }: rhagolwg o’r llyfr gwaith
preview-warning = { $key }: rhybudd: { $text }
submit-preview = Parhau
preview-new = Newydd
preview-corrections = Cywiriadau
preview-unchanged = Heb newid
preview-unused = Ni chaiff ei fewnforio
preview-read = Sut y darllenwyd y llyfr gwaith
preview-nothing = Nid oes dim i’w ychwanegu na’i gywiro.
preview-count = { $count } rhes.
preview-total = { $count } rhes, cyfanswm o { $amount }.
preview-budgets = { $count } rhes, cyfanswm o { $amount }, gyda { $spent } wedi’i ymrwymo eisoes.
preview-same = Rhesi sydd wedi’u mewnforio eisoes: { $count }.
preview-kept = Cofnodion cynharach nad ydynt yn y llyfr gwaith hwn, ac a gaiff eu cadw: { $count }.
preview-rows = { $count ->
    [one] { $sheet }, rhes { $rows }
   *[other] { $sheet }, rhesi { $rows }
 }
preview-range = { $first } i { $last }
preview-title-rows = Teitlau a nodiadau: { $places }.
preview-example-rows = Enghreifftiau: { $places }.
preview-others = eraill
preview-difference = { $field }: { $old } o’r blaen, { $new } nawr.
preview-empty = gwag
preview-done = Caiff ei nodi fel un sydd wedi’i wneud.
preview-withdrawn = Mae’n gyfrinachol nawr, felly caiff ei dynnu’n ôl.
preview-also-corrected = Cywirir y rhain hefyd.
preview-too-long = Mae’r rhagolwg yn rhy hir i’w ddangos yn llawn. Canslwch, a rhannwch y llyfr gwaith.
preview-too-many-questions = Copïwch y cofnodion i’r templed. Mae’r llyfr gwaith hwn yn codi gormod o gwestiynau.
preview-working = Mae Quorate yn gweithio drwy’r llyfr gwaith. Cadwch y ffenestr hon ar agor.
preview-finished = Mae’r mewnforio wedi gorffen.
preview-rejected = Ni chafodd dim ei fewnforio.
preview-choose = Teipiwch rif:
preview-confirm = Mewnforio’r cofnodion hyn? Teipiwch yes neu no:
preview-declined = Nid oes dim wedi’i fabwysiadu na’i fewnforio.
earlier-withdrawn = Cofnodion cyfrinachol a dynnwyd yn ôl: { $count }. Ni ellir galw e-byst na chopïau a lawrlwythwyd yn ôl.
earlier-corrected = Cofnodion cynharach a gywirwyd: { $count }.

## What is not imported. Each follows the name of a sheet, and its rows if it has any.

unused-earlier-sheet = Y ddalen gyfan.
unused-earlier-hidden-sheet = Y ddalen gyfan, sydd wedi’i chuddio.
unused-earlier-column = Colofn { $column }.
unused-earlier-hidden = Wedi’u cuddio neu eu hidlo.
unused-earlier-title = Teitl, pennawd neu nodyn.
unused-earlier-example = Enghraifft.
unused-earlier-total = Cyfanswm rhesi eraill.
unused-earlier-empty = Dim byd yn y colofnau a gaiff eu mewnforio.
unused-earlier-chosen = Wedi’u hepgor, fel y dewisoch.
unused-earlier-confidential = Cyfrinachol. Ni all Quorate nodi bod cofnodion a fewnforir yn gyfrinachol.
unused-earlier-confidential-kept = Mewnforiwyd eisoes, ac ni ellir ei dynnu’n ôl. I guddio ei eiriau, dylech eu dileu.
unused-earlier-finished = Wedi gorffen.
unused-earlier-currency = Ddim mewn { $currency }.
unused-earlier-amount = Y swm yng ngholofn { $column }, nad yw mewn { $currency }.
unused-earlier-link = Y ddolen y tu ôl i’r testun yng ngholofn { $column }.
unused-earlier-comment = Y sylw ar y gell yng ngholofn { $column }.
unused-earlier-locked = Wedi’i nodi, ei newid neu ei gymeradwyo yn Quorate eisoes, felly ni all llyfr gwaith ei gywiro.
unused-earlier-erased = Testun y rhes, am fod peth wedi’i ddileu o’r cofnod cynharach. Gallai ychwanegu’r rhes fel un newydd ddod ag ef yn ôl.
unused-earlier-same-meeting = Mae gan gyfarfod y diwrnod hwnnw gofnodion eisoes.
unused-earlier-declared = Yn dweud “dim i’w ddatgan” am rywun sydd â datganiad eisoes.

## How something was read

read-earlier-as = Darllenir colofn { $column } fel “{ $field }”.
read-earlier-pence = Mae colofn { $column } mewn { $currency_code ->
        [GBP] ceiniogau
       *[other] canfedau
    }.
read-earlier-thousands = Mae colofn { $column } mewn miloedd o { MEDDAL($currency) }.
read-earlier-millions = Mae colofn { $column } mewn miliynau o { MEDDAL($currency) }.
read-earlier-billions = Mae colofn { $column } mewn biliynau o { MEDDAL($currency) }.
read-earlier-rounded = Mae colofn { $column } wedi’i thalgrynnu i’r { $currency_code ->
        [GBP] geiniog
       *[other] canfed
    } agosaf.
read-earlier-formula = Mae colofn { $column } yn cael ei chyfrifo. Defnyddir y canlyniad a gadwyd ddiwethaf.
read-earlier-month-first = Mae’r mis o flaen y diwrnod yng ngholofn { $column }.
read-earlier-ditto = Mae marc ditto yng ngholofn { $column }, a ddarllenir fel y gell uchod.
read-earlier-hidden = Mae colofn { $column } wedi’i chuddio, ond caiff ei mewnforio.
read-earlier-no-day = Nid yw colofn { $column } yn dangos diwrnod o’r mis, felly defnyddir y 1af.
read-earlier-remaining = Tynnir colofn { $column } o’r swm i roi’r gwariant hyd yn hyn.
read-earlier-no-organisation = Ni ellir paru cofnodion heb sefydliad â chynigion nac eitemau agenda, felly ni chaiff neb ei atgoffa. Rhowch enw llawn pob sefydliad mewn colofn â’r pennawd “Sefydliad”.
read-earlier-twins = Mae’r rhain yr un fath ym mhob colofn a gaiff ei mewnforio. Caiff pob un ei mewnforio.

## Questions. The attribute .fix says how to settle one in the workbook, for a command that has no terminal.

ask-earlier-columns = Pa golofn y dylid ei mewnforio fel “{ $column }”?
    .fix = Dilëwch neu ailenwch y colofnau eraill.
ask-earlier-money = Mae arian mewn colofn â phennawd anhysbys. Pa golofn yw “{ $column }”?
    .fix = Defnyddiwch bennawd y templed, neu dilëwch y golofn.
ask-earlier-unit = Mae’r llyfr gwaith yn dweud “{ $detail }”. Beth yw’r symiau yng ngholofn { $column }?
    .fix = Troswch y symiau i { MEDDAL($currency) }, a dilëwch yr uned.
ask-earlier-currency = Mae’r llyfr gwaith yn dweud “{ $detail }”, ond mae’r pwyllgor hwn yn defnyddio { $currency }. Beth yw’r symiau yng ngholofn { $column }?
    .fix = Troswch y symiau i { MEDDAL($currency) }, a dilëwch yr uned.
ask-earlier-merged = Mae celloedd wedi’u cyfuno yng ngholofn { $column }. I ba resi y mae cell o’r fath yn perthyn?
    .fix = Gwahanwch y celloedd, a llenwch bob rhes.
ask-earlier-dates = Mae’r dyddiad “{ $detail }” yng ngholofn { $column }. Sut mae’r dyddiadau hyn wedi’u hysgrifennu?
    .fix = Ysgrifennwch bob dyddiad fel 1 Ebrill 2026.
ask-earlier-over-actions = { $count ->
    [one] Wedi’i nodi fel cam sydd wedi gorffen. Beth ddylai ddigwydd?
   *[other] Wedi’u nodi fel camau sydd wedi gorffen. Beth ddylai ddigwydd?
 }
    .fix = Dilëwch y rhesi, neu’r hyn sy’n eu marcio.
ask-earlier-over-interests = Wedi’u nodi fel hen fuddiant neu gyn-aelod. Beth ddylai ddigwydd?
    .fix = Dilëwch y rhesi, neu’r hyn sy’n eu marcio.
ask-earlier-over-budgets = { $count ->
    [one] Wedi’i nodi fel cyllideb sydd wedi cau. Beth ddylai ddigwydd?
   *[other] Wedi’u nodi fel cyllidebau sydd wedi cau. Beth ddylai ddigwydd?
 }
    .fix = Dilëwch y rhesi, neu’r hyn sy’n eu marcio.
ask-earlier-over-minutes = Mae’r cofnodion hyn wedi’u nodi fel rhai a gymeradwywyd. O’u mewnforio, byddant yn aros i’w cymeradwyo eto. Beth ddylai ddigwydd?
    .fix = Dilëwch y rhesi, neu’r hyn sy’n eu marcio.
ask-earlier-former = Mae’r enw wedi’i nodi fel enw cyn-aelod. Beth ddylai ddigwydd?
    .fix = Dilëwch y rhesi, neu’r hyn sy’n eu marcio.
ask-earlier-struck = Mae llinell drwy’r testun. Beth ddylai ddigwydd?
    .fix = Dilëwch y rhesi, neu’r hyn sy’n eu marcio.
ask-earlier-status = Y statws yw “{ $detail }”. Beth ddylai ddigwydd?
    .fix = Newidiwch y statws i Cyfredol, neu dilëwch y rhesi.
    .presumed = Wedi’i drin fel un heb ei orffen. Gwiriwch y statws.
ask-earlier-confidential = Gall hyn fod yn gyfrinachol, ac ni all Quorate nodi bod cofnodion a fewnforir yn gyfrinachol. Gwiriwch “{ $detail }”. Beth ddylai ddigwydd?
    .fix = Dilëwch y rhesi os ydynt yn gyfrinachol. Fel arall, tynnwch neu aralleiriwch yr hyn sy’n eu nodi.
    .presumed = Wedi’i drin fel un nad yw’n gyfrinachol, gan fod y teitl i’w weld yn enwi pwnc yn unig. Gwiriwch fod hyn yn gywir.
ask-earlier-total = Gall hwn fod yn gyfanswm rhesi eraill. Beth ddylai ddigwydd?
    .fix = Dilëwch y rhes, neu rhowch enw arall iddi.
ask-earlier-nil = Mae math o fuddiant yn y rhes, ond mae’n dweud nad oes un. Beth ddylai ddigwydd?
    .fix = Dilëwch y rhesi, neu newidiwch y math i Dim.
ask-earlier-outside = Ddim ar y pwyllgor hwn nawr: { $detail }. Beth ddylai ddigwydd?
    .fix = Dilëwch y rhesi, neu rhowch eu rolau i’r bobl hyn yn gyntaf.
ask-earlier-alike = { $count ->
    [one] Mae hyn yn debyg i gofnod cynharach, sef { $column }. { $detail } Ai cywiriad ydyw?
   *[other] Mae’r rhain yn debyg i gofnodion cynharach, fel { $column }. { $detail } Ai cywiriadau ydynt?
 }
    .fix = Os yw’r rhesi’n newydd, rhowch y rhesi cynharach yn y llyfr gwaith hefyd.
    .presumed = Wedi’i drin fel un newydd, er ei fod yn debyg i gofnod cynharach, sef { $record }. Gwiriwch nad cywiriad ydyw.
ask-earlier-corrections = A yw’r rhesi o dan Cywiriadau i fod i ddisodli’r cofnodion cynharach?

## Answers

answer-earlier-pence = { $currency_code ->
        [GBP] Ceiniogau
       *[other] Canfedau
    }: mae { $figure } yn golygu { $amount }
answer-earlier-pounds = { CAP($currency) }: mae { $figure } yn golygu { $amount }
answer-earlier-thousands = Miloedd o { MEDDAL($currency) }: mae { $figure } yn golygu { $amount }
answer-earlier-millions = Miliynau o { MEDDAL($currency) }: mae { $figure } yn golygu { $amount }
answer-earlier-billions = Biliynau o { MEDDAL($currency) }: mae { $figure } yn golygu { $amount }
answer-earlier-column = Colofn { $column }
answer-earlier-add = Eu hadio at ei gilydd
answer-earlier-join = Uno eu testun
answer-earlier-neither = Dim un o’r rhain
answer-earlier-without-amount = Nid { $currency }: mewnforio’r rhesi heb eu symiau
answer-earlier-leave-out = Peidio â mewnforio
answer-earlier-import = Mewnforio fel rhai cyfredol
answer-earlier-confidential = Cyfrinachol: peidio â mewnforio
answer-earlier-open = Ddim yn gyfrinachol: mewnforio
answer-earlier-finished = Wedi gorffen: hepgor, neu gau os mewnforiwyd eisoes
answer-earlier-each-row = Pob rhes, yn llawn
answer-earlier-first-row = Y rhes gyntaf yn unig
answer-earlier-month-first = Y mis yn gyntaf: 4/5 yw 5 Ebrill
answer-earlier-day-first = Y diwrnod yn gyntaf: 4/5 yw 4 Mai
answer-earlier-correct = Cywiro’r hyn a fewnforiwyd o’r blaen
answer-earlier-new = Ychwanegu o’r newydd a chadw’r ddau

## Problems

finding-earlier-formula = Teipiwch y gwerth yn y golofn “{ $column }”. Nid oes canlyniad wedi’i gadw i’r fformiwla, neu mae’n dangos gwall
finding-earlier-partly-struck = Dilëwch y testun sydd â llinell drwyddo yn y golofn “{ $column }”
finding-earlier-second-table = Copïwch y tabl hwn i’w ddalen ei hun. Mae ei golofnau’n wahanol i’r rhai uchod
finding-earlier-unconfirmed = Gwiriwch y rhagolwg. Atebwch ei gwestiynau mewn terfynell neu gyda /quorate earlier, neu newidiwch y llyfr gwaith
