### Correct minutes: its screens, messages and errors.

## The overview

title-correct-minutes = Cywiro’r cofnodion
button-correct-minutes = Cywiro’r cofnodion
button-correct = Cywiro
button-reopen = Ailagor
button-correct-accept = Derbyn
button-correct-discard = Dileu
button-correct-chair = Nodi’r cadeirydd
button-correct-confirm = Cadarnhau cywiriadau
button-correct-agree = Rwy’n cytuno
button-correct-oppose = Nid wyf yn cytuno
button-correct-withdraw = Tynnu’n ôl
button-correct-review = Adolygu cywiriadau
button-correct-back = Yn ôl
correct-what-notes = Nodiadau, amserau a lleoliad
correct-what-attendance = Presenoldeb
correct-what-chair = Pwy gadeiriodd
correct-what-interest = Buddiant neu ddyfarniad
correct-what-result = Sut y penderfynwyd rhywbeth
correct-what-wording = Geiriad neu gost cynnig
correct-what-support = Pwy a gynigiodd neu a eiliodd
correct-what-recorded = A oedd yn bleidlais wedi’i chofnodi
correct-what-item = A ohiriwyd eitem
correct-what-order = Trefn yr eitemau
correct-what-reopen = Caewyd y cyfarfod yn rhy gynnar
correct-add = Ychwanegu newid arall
correct-drafts = Eich newidiadau, heb eu cadw eto
correct-waiting = Cywiriadau i’w cadarnhau
correct-objections = Gwrthwynebiadau
correct-objections-left = Bydd y cyfarfod nesaf yn setlo canlyniad dadleuol os na dderbyniwch y gwrthwynebiad.
correct-unchaired = Ni fyddai neb yn y gadair ar gyfer yr eitemau hyn.
correct-reason = Rheswm
    .hint = Nodwch beth newidiodd, a pham. Os anfonwyd y drafft, bydd y cofnodion yn rhestru’r geiriau hyn.
correct-reason-is = Rheswm: { $reason }
correct-stale = Ni chadwyd dim, am fod y canlyniadau wedi newid. Gwiriwch nhw eto.
correct-saved = Cywirwyd y cofnodion.
correct-saved-waiting = Cadwyd y cywiriadau. Dônt i rym pan gânt eu cadarnhau.
correct-answered = Cofnodwyd eich ateb.
correct-dropped = Ni wneir y cywiriad hwnnw.
correct-drop-title = Gollwng y cywiriad hwn?
correct-drop-sure = Mae’r cofnod cynharach yn sefyll ar y pwynt hwn. Caiff unrhyw gywiriadau eraill eu hailgyfrif hebddo.
correct-your-vote = Mae hyn yn diystyru eich pleidlais eich hun neu eich gwrthwynebiad. Os nad ydych yn cytuno, y cyfarfod nesaf fydd yn penderfynu.

## The forms

correct-preview = Rhagolwg
correct-title-attendance = Presenoldeb
correct-title-chair = Pwy gadeiriodd
correct-title-interest = Buddiant
correct-title-result = Sut y penderfynwyd
correct-title-wording = Geiriad a chost
correct-title-support = Cynnig ac eilio
correct-title-recorded = Cofnodi enwau
correct-recorded = Ai pleidlais wedi’i chofnodi oedd hi?
correct-recorded-yes = Ie
    .gloss = Bydd pawb sy’n cael darllen yr eitem, a’r cyhoedd, yn gweld yr enwau.
correct-recorded-no = Nage
    .gloss = Dim ond y pwyllgor sy’n gweld yr enwau.
correct-proposer = Cynigiwyd gan
correct-seconders = Eiliwyd gan
correct-no-support = Ni nodir pwy a gynigiodd na phwy a eiliodd.
correct-title-item = Canlyniad eitem
correct-title-order = Trefn yr eitemau
correct-title-votes = Pleidleisiau coll
correct-title-reopen = Ailagor y cyfarfod
correct-who = Presenoldeb pwy sy’n anghywir?
correct-new-guest = Gwestai nad yw ar y rhestr
correct-guest = Enw’r gwestai
correct-state = Beth sy’n wir?
correct-own-line = Mae absenoldeb yma hefyd yn golygu nad oedd yn dirprwyo. I newid y dirprwyo’n unig, dewiswch ei gofnod arall uchod.
correct-deputy-line = Mae’r cofnod hwn yn ymwneud â dirprwyo’n unig. Os nad oedd yn y cyfarfod, dewiswch ei gofnod arall uchod.
correct-state-present = Yn bresennol
correct-state-apologies = Heb fod yno, ac anfonodd ymddiheuriad
correct-state-expected = Heb fod yno o gwbl
correct-missed = Eitemau a gollwyd
    .hint = Ar gyfer rhywun a ddaeth yn hwyr, a gamodd allan neu a adawodd yn gynnar.
correct-not-covered = Eitemau lle nad oedd yn dirprwyo
    .hint = Dylech gynnwys eitemau lle’r oedd yn gwrando’n unig. Ar bob eitem arall, mae’n cymryd lle’r aelod. Os ychwanegwch eitem, gwiriwch gofnod yr aelod hefyd.
correct-chair = Pwy gadeiriodd?
correct-chair-items = Ar gyfer yr eitemau hyn yn unig
    .hint = Gadewch hwn yn wag ar gyfer y cyfarfod cyfan.
correct-no-interest = Ni ddatganwyd buddiant
correct-nature = Beth yw’r buddiant?
    .hint = Mae angen hwn a math ar fuddiant newydd. Gadewch y ddau yn wag i newid dim ond yr hyn a ddigwyddodd.
correct-which = Pa benderfyniad?
correct-how = Beth ddigwyddodd?
correct-how-agreed = Cytunwyd heb bleidlais
correct-how-counted = Pleidlais, gydag enwau
correct-how-numbers = Pleidlais, gyda rhifau yn unig
correct-how-not-put = Ni roddwyd y cynnig gerbron
correct-answer-agreed = Cadarnhawyd heb gyfrif pleidleisiau
correct-answer-counted = Cynhaliwyd pleidlais
correct-answer-refused = Heb ei gadarnhau
correct-answer-not-put = Heb ei gyrraedd
correct-answer-deferred = Gohiriwyd
correct-which-answer = { $title } (ateb { $number })
correct-side-for = O blaid
correct-side-against = Yn erbyn
correct-side-abstain = Ymatal
correct-side-none = Heb bleidleisio
correct-others-for = Mae gweddill y { $count } a restrir yn cyfrif o blaid.
correct-own-votes = Ni restrir pleidleisiau a fwriodd aelodau eu hunain, ac ni ellir eu newid.
correct-title = Teitl
correct-text = Geiriad
correct-cost = Cost
    .hint = Cynhwyswch unrhyw { $currency_code ->
        [GBP] TAW
       *[other] dreth
    } na allwch ei hadennill. Os cytunwyd i wario heb swm, teipiwch “heb ei nodi”.
correct-class = Math o benderfyniad
correct-budget = Cyllideb
correct-no-budget = Dim un o’r rhain
correct-money = Os yw’r geiriad yn enwi swm arall
correct-no-money = Nid gwariant yw hyn
correct-item-done = Ymdriniwyd ag ef yn y cyfarfod hwn
correct-item-deferred = Gohiriwyd
correct-after-item = Fe’i cymerwyd yn syth ar ôl
correct-first = Y busnes agoriadol
correct-votes-intro = Gyda’ch newid, gallai’r bobl hyn bleidleisio. Sut y gwnaethant?
correct-reopen-reason = Rheswm
correct-reopen-intro = Wedyn gallwch gofnodi’r hyn sydd ar goll, a chau’r cyfarfod eto.
correct-reopen-sent = Tynnir y drafft yn ôl nes i chi ei anfon eto.

## What a correction says

correct-confidential = Eitem gyfrinachol { $ref }
correct-hidden = Newid i eitem gyfrinachol.
correct-deputy-for = { $who } ({ $alternate } dros { $member })
correct-proxy-for = { $who }, drwy brocsi dros { $member }
correct-was-present = { $count ->
    [0] Roedd { $who } yn bresennol drwy gydol y cyfarfod.
   *[other] Roedd { $who } yn bresennol, ac eithrio { $items }.
}
correct-was-present-then-left = { $count ->
    [0] Roedd { $who } yn bresennol, ac yna gadawodd.
   *[other] Collodd { $who } { $items }, a gadawodd yn gynnar.
}
correct-deputised = { $count ->
    [0] Dirprwyodd { $who } ar bob eitem.
   *[other] Dirprwyodd { $who }, ac eithrio ar { $items }.
} Cofnodir nad oedd { $member } yn cymryd rhan yn ystod y dirprwyo.
correct-deputy-put-back = Mae hyn hefyd yn cofnodi eto fod { $who } yn dirprwyo dros { $member }. Os yw hynny’n anghywir, cywirwch y cofnod hwnnw hefyd.
    .ruled = Mae hyn hefyd yn cofnodi bod { $who } yn dirprwyo dros { $member }. Os yw hynny’n anghywir, cywirwch y cofnod hwnnw hefyd.
correct-member-put-back = Mae hyn hefyd yn cofnodi eto fod { $who } yn bresennol. Os yw hynny’n anghywir, cywirwch y cofnod hwnnw hefyd.
correct-cover-ended = Mae’r dirprwyo wedi dod i ben.
correct-was-apologies = Anfonodd { $who } ymddiheuriad, ac nid oedd yno o gwbl.
correct-was-expected = Nid oedd { $who } yno o gwbl.
correct-chaired = { $count ->
    [0] Cadeiriodd { $who } y cyfarfod.
   *[other] Cadeiriodd { $who } { $items }.
}
correct-departed = Roedd { $who } wedi gadael cyn y cyfarfod.
correct-not-departed = Nid oedd { $who } wedi gadael cyn y cyfarfod.
correct-declared-take-part = Datganodd { $who } fuddiant, a chymerodd ran.
correct-declared-speak = Datganodd { $who } fuddiant, ac arhosodd ond ni phleidleisiodd.
correct-declared-withdraw = Datganodd { $who } fuddiant, a gadawodd yr ystafell.
correct-declared-send-alternate = Datganodd { $who } fuddiant a gadawodd yr ystafell, a châi { $alternate } bleidleisio yn lle’r aelod.
correct-declared-none = Ni ddatganodd { $who } fuddiant.
correct-was-agreed = Cytunwyd ar hyn heb bleidlais.
correct-was-recorded = Pleidlais wedi’i chofnodi oedd hon. Bydd pawb sy’n cael darllen yr eitem yn gweld sut y pleidleisiodd pob aelod.
correct-was-not-recorded = Nid pleidlais wedi’i chofnodi oedd hon. Dim ond y pwyllgor fydd yn gweld sut y pleidleisiodd pob aelod.
correct-was-refused = Ni chadarnhawyd hyn.
correct-was-not-put = Ni roddwyd hyn gerbron y cyfarfod.
correct-more-votes = Rhoddir eu pleidleisiau ar { $count } arall hefyd.
correct-wording-is = Geiriad: { $text }
correct-wording-was = Yn flaenorol: { $text }
correct-cost-is = Cost: { $cost }
correct-item-was-done = Ymdriniwyd â hyn yn y cyfarfod.
correct-item-was-deferred = Gohiriwyd hyn.
correct-item-no-authority = Ni chofnodir bod neb heb awdurdod.
correct-item-authority-hint = Mae’r ddau ateb yn dileu unrhyw gofnod bod aelod heb awdurdod ar gyfer yr eitem.
correct-taken = { $count ->
    [0] Cymerwyd hyn gyntaf.
   *[other] Cymerwyd hyn ar ôl { $items }.
}

## What it would do

correct-no-result-changes = Nid oes canlyniad yn newid.
correct-approval-void = Nid oedd cworwm i gymeradwyo cofnodion { $day }. Oni bai bod cyfarfod arall wedi eu cymeradwyo, byddant yn mynd i’r cyfarfod nesaf.
correct-approval-stands = Roedd cworwm i gymeradwyo cofnodion { $day }, felly mae’r gymeradwyaeth honno’n sefyll.
correct-recounted = Mae’r ffigurau’n newid ar gyfer { $count } penderfyniad, heb newid y canlyniad.
correct-others-recounted = Mae’r ffigurau’n newid ar gyfer { $count } penderfyniad arall, heb newid y canlyniad.
correct-later = Dilynodd { $count } penderfyniad diweddarach o hyn: { $refs }. Bydd unrhyw wariant yn stopio nes i gyfarfod ei gadarnhau.
correct-count-too = Ychwanegwch newid arall i gywiro’r cyfrif hwn hefyd.
correct-secret = Roedd y bleidlais yn gudd, felly dim ond pan ddaw hyn i rym y gwelir y cyfansymiau newydd. Byddant yn dangos sut y pleidleisiodd unrhyw un y tynnir ei bleidlais.
correct-same-result = Geiriad newydd. Nid yw’r canlyniad yn newid: { $result }
correct-before = Ar gofnod: { $result }
correct-after = O’i gywiro: { $result }
correct-standing-none = Dim penderfyniad
correct-standing-disputed = Dadleuol
correct-needs = Rhaid i { $who } gadarnhau hyn. Tan hynny, ni cheir gwario ar ganlyniad y mae’n ei newid.
correct-needs-any = Rhaid i { $who } neu aelod arall a oedd yn bresennol gadarnhau hyn. Tan hynny, ni cheir gwario ar ganlyniad y mae’n ei newid.
correct-needs-ruler = Rhaid i { $who } gadarnhau hyn. Tan hynny, mae’r cofnod cynharach yn dal mewn grym.
    .you = Gofynnir i chi am mai chi sy’n dyfarnu ar y buddiant hwn. Mae’r buddiant ac unrhyw ddyfarniad mewn grym nes i chi gadarnhau.
correct-needs-each = { $count ->
    [2] Mae angen y ddau gadarnhad.
   *[other] Mae angen pob cadarnhad.
}
    .you = Mae angen eich ateb, ond nid yw’n ddigon ar ei ben ei hun.
correct-needs-meeting = Ni all neb gadarnhau hyn, felly mae’n aros tan y cyfarfod nesaf.
correct-needs-member = Mae hyn yn diystyru pleidlais neu wrthwynebiad gan { $who }, a rhaid iddynt gytuno. Fel arall, y cyfarfod nesaf fydd yn penderfynu.

## Objections

correct-objects-absent = Dywedir bod { $who } yn absennol.
correct-objects-present = Dywed { $who } ei fod yn bresennol.
correct-objects-disagreed = Dywed { $who } nad oedd yn cytuno.
correct-objects-for = Dywed { $who } iddo bleidleisio o blaid.
correct-objects-against = Dywed { $who } iddo bleidleisio yn erbyn.
correct-objects-abstain = Dywed { $who } iddo ymatal.
correct-objects-none = Dywed { $who } na phleidleisiodd.
correct-objects-unsaid = Dywed { $who } fod eu pleidlais wedi’i chofnodi’n anghywir.
correct-objects-words = Eu geiriau: “{ $words }”
object-claim = Beth sy’n wir?
object-claim-for = Pleidleisiais o blaid
object-claim-against = Pleidleisiais yn erbyn
object-claim-abstain = Ymataliais
object-claim-none = Roeddwn yn bresennol ond ni phleidleisiais
recorded-overruled = Ystyriodd cyfarfod diweddarach eich gwrthwynebiad, a chadwodd y cofnod.

## Messages

correct-request = Cadarnhau cywiriadau i’r cofnodion
correct-request-given = Rydych wedi cadarnhau’r cywiriadau hyn
correct-request-made = Mae’r cywiriadau hyn wedi’u gwneud
correct-receipt-over = Cywirwyd y cofnodion, ac nid ydynt bellach yn eich cyfrif mewn unrhyw bleidlais
correct-request-over = Nid oes angen eich ateb ar y cywiriadau hyn mwyach
correct-request-intro = Cywirodd { $who } gofnod y cyfarfod ar { MEDDAL($date) }.
correct-answer-confirmed-by = Cadarnhaodd { $who } eich cywiriadau.
correct-answer-refused-by = Dywed { $who } fod eich cywiriad yn anghywir, felly mae’r cofnod cynharach yn sefyll.
correct-answer-opposed-by = Nid yw { $who } yn cytuno â’ch cywiriad. Y cyfarfod nesaf fydd yn penderfynu, oni bai eich bod yn ei dynnu’n ôl.
correct-about-you = Cywirodd { $who } yr hyn a ddywed y cofnodion amdanoch.
correct-reopened = Ailagorwyd y cyfarfod
correct-reopened-by = Ailagorodd { $who } y cyfarfod hwn, am iddo gael ei gau’n rhy gynnar.
corrected-held = Canlyniad i’w gadarnhau
corrected-held-why = Mae cywiriad i’r cofnodion yn aros, a byddai’n newid y penderfyniad hwn.
corrected-relied = Mae canlyniad cynharach wedi newid
corrected-relied-why = Dilynodd y penderfyniad hwn o un y cywirwyd ei ganlyniad. Mae angen cadarnhad cyfarfod ar unrhyw wariant.
corrected-relied-followed = Dilynodd y penderfyniad hwn o un y cywirwyd ei ganlyniad.
corrected-released = Mae’r cywiriad wedi’i setlo
corrected-released-why = Mae neges ddiweddarach yn rhoi’r canlyniad.
corrected-cost-was = Cofnodwyd y gost fel { $cost } cyn hynny.
corrected-refused = Penderfyniad heb ei gadarnhau
corrected-refused-why = Ni chadarnhaodd cyfarfod y penderfyniad hwn, ar ôl cywiro canlyniad cynharach.
corrected-ratified = Cafodd ei gadarnhau gan y cyfarfod.
corrected-unchanged = Nid yw’r cofnod wedi newid
corrected-stands = Mae’r canlyniad yn sefyll
corrected-corrected = Cywirwyd y penderfyniad
step-confirm-correction = Mae cywiriad i’r cofnodion i’w gadarnhau neu ei wrthod
step-confirm-relied = Mae cyfarfod i gadarnhau hyn, am fod canlyniad cynharach wedi’i gywiro

## The next meeting

title-settle-doubt = Setlo’r cofnod
console-doubts = Setlwch { $count } cwestiwn am y cofnodion hyn cyn eu cymeradwyo.
console-doubts-other-officer = Gofynnwch i swyddog arall setlo { $count } cwestiwn am y cofnodion hyn, gan mai chi a gofnododd bresenoldeb.
settle-answer = Beth benderfynodd y cyfarfod?
settle-accept = Cywiro’r cofnod
settle-keep = Cadw’r cofnod fel y mae
settle-relied-accept = Cadarnhau’r penderfyniad hwn
settle-relied-keep = Peidio â’i gadarnhau
settle-recounts = Mae cywiro’r cofnod yn ailgyfrif pob penderfyniad yn y cyfarfod hwnnw.
settle-unconfirmed = Nid oes neb wedi cadarnhau mai dyma benderfyniad y cyfarfod.
settle-partners = Rhaid i’r partneriaid fod yn unfrydol, felly ni all y cyfarfod hwn ddiystyru pleidlais na gwrthwynebiad partner arall.
settle-votes = Faint bleidleisiodd dros hynny?
    .hint = Mae angen { $needed } o’r { $voters } pleidleisiwr sy’n bresennol heb ran ynddo.
settle-doubt-note = Nodyn ar gyfer y cofnodion
    .hint = Caiff ei ychwanegu at yr eitem hon, lle gall unrhyw un sy’n darllen y cofnodion ei weld.
settle-doubt-done = Cofnodwyd ateb y cyfarfod.
settle-nothing = Nid oes dim i’r cyfarfod hwn ei setlo.

## Refusals and errors

finding-correction-unchanged = Mae’r cofnod yn dweud hyn eisoes
    .next = Newidiwch ateb, neu ewch yn ôl.
finding-correction-not-listed = Ni ellir dewis hynny ar gyfer y cyfarfod hwn
    .next = Dewiswch ateb arall.
finding-correction-missed = Rhaid i rywun a gymerodd le aelod fod wedi gwneud hynny ar un eitem o leiaf
    .next = Tynnwch eitem, neu dewiswch Heb fod yno o gwbl.
finding-correction-earlier-interest = Datganwyd y buddiant hwn ar achlysur cynharach
    .next = Dim ond y dyfarniad a roddwyd yma y gallwch ei gywiro.
finding-correction-nature = Mae angen disgrifiad ar fuddiant newydd
    .next = Dywedwch beth ydyw.
finding-correction-kind = Mae angen math ar fuddiant newydd
    .next = Dewiswch un.
finding-correction-numbers = Mae angen rhifau cyfan ar y cyfrif, ac o leiaf un bleidlais
    .next = Rhowch bob rhif mewn digidau.
finding-correction-own-votes = Bwriodd aelodau eu pleidleisiau eu hunain ar y geiriad a’r gost hon
    .next = Dim ond penderfyniad newydd all eu newid.
finding-corrections-too-many = Mae gormod o newidiadau wedi’u drafftio neu’n aros
    .next = Cadwch y rhain a’u cael wedi’u cadarnhau, yna ychwanegwch y gweddill.
finding-corrections-changed = Mae’r cywiriadau wedi newid ers i chi eu gweld
    .next = Atebwch y cais diweddaraf yn lle hynny.
finding-approval-in-doubt = Mae cywiriad yn dweud nad oedd cworwm i gymeradwyo’r cofnodion hyn
    .next = Trefnwch ei gadarnhau, ei setlo neu ei dynnu’n ôl yn gyntaf.
finding-corrections-waiting = Mae cywiriadau i’r cofnodion hyn yn aros i’w cadarnhau
    .next = Trefnwch eu cadarnhau, eu setlo neu eu tynnu’n ôl yn gyntaf.
finding-record-unsettled = Mae gan y cyfarfod hwn gwestiynau i’w setlo am y cofnodion hyn
    .next = Rhaid i swyddog ddewis Setlo’r cofnod yn gyntaf.
finding-settling-own-interest = Mae gennych fuddiant yn y busnes hwn, felly rhaid i rywun arall gofnodi’r ateb hwn
    .next = Gofynnwch i swyddog arall ei gofnodi, neu i’r sawl sy’n dyfarnu gadarnhau’r cywiriad.
finding-settling-second-person = Chi a gofnododd bresenoldeb y cyfarfod hwn, felly rhaid i rywun arall gofnodi’r atebion hyn
    .next = Gofynnwch i swyddog arall agor y cyfarfod a dewis Setlo’r cofnod, neu gohiriwch y cofnodion hyn.
finding-correction-not-made = Nid oes dim yn y cofnodion wedi newid ers y cais hwn
    .next = Newidiwch nodyn yma, neu defnyddiwch Cywiro’r cofnodion yn gyntaf.
finding-reopening-overtaken = Dechreuwyd cyfarfod arall, ar { MEDDAL($held_at) }
    .next = Ychwanegwch yr hyn sydd ar goll at y nodiadau, neu rhowch ef gerbron cyfarfod diweddarach.
finding-settling-votes = Mae angen { $needed } o’r { $voters } pleidleisiwr arall sy’n bresennol
    .next = Gwiriwch y rhif. Gyda llai, nid yw’r cwestiwn wedi’i setlo.
finding-objection-overruled = Mae cyfarfod diweddarach wedi setlo hyn eisoes
    .next = Gofynnwch am bleidlais newydd os ydych yn dal i anghytuno.
finding-objection-same = Dyna sut y cofnodwyd eich pleidlais
    .next = Dewiswch yr hyn sy’n wir, neu canslwch.
finding-tie-revealed = Mae’r cyfrif wedi’i gywiro yn gyfartal, ac ni roddwyd pleidlais fwrw arno
finding-tie-revealed-presided = Roedd y bleidlais yn gyfartal. Daeth y bleidlais fwrw gan rywun nad oedd ganddo hawl i’w rhoi, felly nid yw’n cyfrif
