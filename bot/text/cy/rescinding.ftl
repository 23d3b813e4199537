### Diddymu penderfyniad

## Ffurflenni

button-rescind = Cynnig diddymu
rescind-title = Diddymu: { $title }
rescind-text = Bod penderfyniad { $ref } ({ $title }) yn cael ei ddiddymu.
rescind-no-meeting = Nid oes cyfarfod wedi’i drefnu. Pan fydd un, gallwch ychwanegu’r cynnig hwn at ei agenda.
relation-question = Beth sy’n digwydd i { $ref } os caiff hwn ei dderbyn?
relation-replaces = Mae hwn yn ei ddisodli
relation-rescinds = Mae hwn yn ei ddiddymu
    .hint = Mae diddymu angen yr un mwyafrif â’r penderfyniad hwnnw, ond dim llofnod.
relation-separate = Mae’n dal i sefyll, ac mae hwn yn newydd
relation-whole-cost = Rhowch y gost gyfan, gan gynnwys unrhyw beth a wariwyd eisoes.
rescinded-question = Pa benderfyniad y mae hwn yn ei ddiddymu?
    .none = Dim un o’r rhain
same-matter-rescinds = Ie, ac mae’n diddymu { $ref }
    .gloss = Os caiff hwn ei dderbyn, daw’r penderfyniad hwnnw i ben.
    .money = Os caiff hwn ei dderbyn, rhaid stopio gwario’r { $amount }.
put-option-replaces = Yn disodli { $ref }: { $title }
put-option-rescinds = Yn diddymu { $ref }: { $title }

## Y diddymiad

card-kind-rescinds = Penderfyniad i ddiddymu, { $channel }
card-rescinds = Mae hwn yn diddymu { $ref }: { $title }.
card-would-rescind = Os caiff ei dderbyn, mae hwn yn diddymu { $ref }: { $title }.
card-did-not-rescind = Cynnig oedd hwn i ddiddymu { $ref }: { $title }.
rescission-final = Mae { $ref } wedi’i ddiddymu.
rescission-stop = Peidiwch â gweithredu na gwario ar { $ref }.
rescission-to-ratify = Gofynnir i’r cyfarfod nesaf gadarnhau hyn.
rescission-to-ratify-on = Gofynnir i’r cyfarfod ar { MEDDAL($date) } gadarnhau hyn.
rescission-if-refused = { $money ->
    [yes] Os na fydd yn gwneud hynny, bydd angen pleidlais newydd cyn gwario.
   *[no] Os na fydd yn gwneud hynny, bydd angen pleidlais newydd cyn bwrw ymlaen.
 }
rescission-in-doubt = Peidiwch â gweithredu na gwario ar { $ref } yn y cyfamser.
rescission-not-ratified = Diddymiad heb ei gadarnhau
rescission-stays-stopped = Mae { $decision } wedi’i atal o hyd.
rescission-refusal = Bydd y penderfyniad a ddiddymwyd wedi’i atal o hyd
minute-rescission-refused = Nid yw hyn yn adfer y penderfyniad a ddiddymwyd.
minute-continues = Cyflwynwyd y cynnig hwn yn lle { $ref }.
minute-rescinds = Cynnig oedd hwn i ddiddymu { $ref }.
finding-rescinds = Mae diddymu angen yr un mwyafrif â’r penderfyniad cynharach, ond dim llofnod

## Y penderfyniad a ddiddymwyd

outcome-is-rescinded = Wedi’i ddiddymu
result-rescinded = Wedi’i ddiddymu
result-rescinded-by = Wedi’i ddiddymu gan { $ref }
rescinded-by = Cafodd y penderfyniad hwn ei ddiddymu gan { $ref }.
signed-rescinded = Stopiwch: penderfyniad wedi’i ddiddymu
paper-short-rescinded = Diddymwyd wedyn:
minute-log-rescinded = Cadarnhawyd, yna diddymwyd

## Gwrthodiadau

finding-rescinded = Cafodd y penderfyniad hwn ei ddiddymu gan { $ref }
    .next = I fwrw ymlaen, rhaid i’r pwyllgor wneud penderfyniad newydd.
finding-nothing-to-rescind = Nid yw’r penderfyniad hwnnw mewn grym, felly ni ellir ei ddiddymu
    .next = Edrychwch yn y log penderfyniadau i weld beth sydd wedi cymryd ei le.
finding-rescinding-alone = Dim ond y pwyllgor all ddiddymu penderfyniad
    .next = Dechreuwch bleidlais, neu rhowch gynnig gerbron cyfarfod.
finding-rescinding-no-spending = Ni all cynnig i ddiddymu penderfyniad awdurdodi gwariant
    .next = Mae angen cynnig ar wahân ar gyfer unrhyw wariant.
finding-rescinding-has-cost = Rhowch 0, neu gadewch hwn yn wag. Nid oes cost i ddiddymu penderfyniad
finding-rescinded-unanswered = Dewiswch pa benderfyniad y mae hwn yn ei ddiddymu

## Which decision a vote or motion replaces

replaced-question = A yw hwn yn disodli penderfyniad arall?
    .hint = Caiff costau ar wahân eu hadio. Cost cynnig sy’n disodli yw’r gost gyfan, gan gynnwys unrhyw beth a wariwyd eisoes.
    .none = Nac ydy, mae’n benderfyniad ar wahân
    .later = Daeth { $ref } wedyn a disodli hwn: { $title }
referral-question = A yw hwn yn parhau â chynnig a gyfeiriwyd?
    .hint = Os felly, mae’n disodli’r cynnig hwnnw, ac mae pob ymgais a fethodd yn dal i gyfrif. Os na, mae’r cyfeiriad yn sefyll.
    .option = Yn parhau â { $ref } ({ $date }): { $title }
referral-or-replaced-question = A yw hwn yn parhau â chyfeiriad neu’n disodli penderfyniad?
    .hint = Wrth barhau â chyfeiriad, mae pob ymgais a fethodd yn cyfrif. Mae cost cynnig sy’n disodli yn cynnwys yr hyn a wariwyd eisoes.
finding-replaced-unanswered = Dewiswch a yw hwn yn disodli penderfyniad arall
same-matter-beside = Hefyd ar yr agenda hon:
same-matter-numbered = { $title } (eitem { $number }, agenda { $date })
same-matter-no-interests = Maent bellach wedi’u cysylltu. Nid oes unrhyw ganlyniad wedi newid.
    .open = Ai’r un mater yw’r rhain? Os felly, cânt eu cysylltu.
    .denied = Mae { $who } yn dweud mai materion gwahanol yw’r rhain. Os mai’r un mater ydynt, cânt eu cysylltu.
same-matter-later = Busnes ers y cyfarfod hwn:
same-matter-overtaken = Ie, ac mae { $ref } wedi disodli hwn
    .gloss = Dim ond hwnnw sy’n cyfrif. Bydd hwn yn mynd i nodiadau’r eitem.
overtaken-note = Ar ôl y cyfarfod, disodlwyd y cynnig hwn gan { $ref }.
    .agreed = Cynnig y cytunwyd arno:
    .put = Cynnig a roddwyd i bleidlais:
    .cost = Y gost: { $amount }.
    .lost = Ni chafodd ei gario, gan iddo gael llai o bleidleisiau nag y mae’r rheolau’n gofyn amdanynt.
overtaken-done = Mae’r cynnig bellach yn nodiadau ei eitem, ar gyfer y cofnodion. Nid yw’n cyfrif fel penderfyniad nac fel gwariant. Nid yw { $ref } wedi newid.
same-matter-all-stand = Ie, ac mae’r penderfyniadau hynny i gyd yn dal i sefyll
    .gloss = Mae hwn yn ychwanegol atynt.
same-matter-both = Ie, ac mae { $ref } yn ychwanegol
    .gloss = Mae’r ddau benderfyniad yn gymwys, a chaiff unrhyw gostau eu hadio.
