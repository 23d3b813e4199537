## The frame

console-hide = Cuddio
console-continue = Parhau
console-next-item = Yr eitem nesaf
console-save-notes = Cadw’r nodiadau
console-record-outcome = Cofnodi’r canlyniad
console-final = Ni allwch newid hyn wedyn.
console-quorum = { $met ->
    [yes] Mae cworwm, { $counted } yn bresennol
   *[no] Nid oes cworwm, { $counted } yn bresennol
 }
console-quorum-for-item = Mae cworwm, { $present } yn bresennol, { $count } yn cyfrif ar gyfer yr eitem hon
console-part-two = Rhan II (cyfrinachol)
console-following = Nesaf: { $item }
console-left = Nid yw Quorate yn gwirio { $count } o’ch rheolau.
console-left-menu = Dewiswch Wedi’u gadael i bobl yn y ddewislen.
console-late-items = Eitemau hwyr i’w cytuno: { $count }
console-defer = Gohirio’r eitem hon
console-go-to-item = Mynd i’r eitem
console-undefer = Dadwneud y gohirio: { $item }
console-reopen = Ailagor: { $item }
console-disputed = Anghydfod: { $items }
console-disputed-how = I roi’r cynnig eto, dewiswch Mynd i eitem arall.
console-notes-saved = Mae’r nodiadau wedi’u cadw.
notes-joined = Golygodd rhywun arall yr un nodiadau. Cadwyd y ddwy fersiwn, felly gwiriwch nhw ar gyfer y cofnodion.
console-notes-unsaved = Ni chafodd eich nodiadau ar gyfer y cofnodion eu cadw. Copïwch nhw o’r fan hon.
console-withdrawn = Ni allwch gymryd rhan yn yr eitem gyfrinachol hon.
console-handed-over = Rydych wedi trosglwyddo’r gadair ar gyfer yr eitem hon.
console-waiting = { $step ->
    [tie] Yn aros am bleidlais fwrw { $who }.
    [ruling] Yn aros i { $who } ddyfarnu ar fuddiant.
   *[confirmation] Yn aros i { $who } gadarnhau’r canlyniad.
 }

## Start

console-present = Pwy sy’n bresennol?
console-present-more = Pwy arall sy’n bresennol?
console-deputy-for = { CAP($alternate) } ar ran { $member }
console-away = Wedi anfon ymddiheuriadau neu drefnu rhywun yn ei le
console-on-leave = Wedi cofnodi absenoldeb
console-guest = Hefyd yn bresennol
    .hint = Un ar bob llinell: enw a sefydliad gwestai, neu “11 o drigolion”.
    .long = Cadwch bob llinell i { $limit } nod.
console-tick-someone = Ticiwch bawb sy’n bresennol.
console-member-and-deputy = Dewiswch naill ai { $name } neu’r sawl sy’n dirprwyo ({ $alternate }).
console-deputy-twice = Dewiswch 1 aelod yn unig i { $name } ddirprwyo ar ei ran.
console-started-partly = Mae’r cyfarfod wedi dechrau, ond ni chofnodwyd pawb yn bresennol. Gwiriwch Presenoldeb.
console-deputy-and-member = Dewiswch { Y($alternate) } a’r aelod sy’n absennol.

## The chair, declarations and rulings

console-chair = Pwy fydd yn cadeirio?
console-who-chaired = Pwy oedd yn y gadair?
console-chairs-equal = Mae angen ateb os oes mwy nag un ohonynt yn bresennol.
finding-choose-chair = Dewiswch y person yn y gadair o blith y rhai a nodwyd yn bresennol
console-officer-arrived = Mae { $who } wedi cyrraedd, ond mae rhywun arall yn dal yn y gadair.
console-chair-changed = Newidiodd y cadeirydd yn ystod y cyfarfod hwn.
console-chaired = Pwy gadeiriodd yr eitem hon?
    .hint = Os nodwyd ers hynny eu bod wedi gadael, ychwanegwch nhw yn Presenoldeb yn gyntaf.
console-list-changed = Cyrhaeddodd neu gadawodd pobl yn ystod y cyfarfod hwn.
console-list = Pwy oedd yn bresennol ar gyfer yr eitem hon?
    .hint = Os nad oes un yn gywir, dewiswch yr agosaf ac yna newid Presenoldeb.
console-list-item = Fel ar gyfer { $item }: { $count } yn bresennol
console-list-start = Fel ar y dechrau: { $count } yn bresennol
console-list-after = Fel ar ôl { $item }: { $count } yn bresennol
console-list-now = Fel y rhestr bresennol: { $count } yn bresennol
console-list-with = Gan gynnwys { $names }
console-list-without = Dim ond y rhai oedd yno drwy’r cyfarfod
console-chair-ruled-out = Ni chaiff cadeirydd y cyfarfod gymryd rhan yn yr eitem hon.
console-interests = Unrhyw fuddiannau i’w datgan?
console-interests-more = Unrhyw fuddiannau eraill i’w datgan?
console-interests-none = Dim
console-interests-yes = Oes
console-declarer = Aelod
    .hint = Bydd yr aelod yn cael derbynneb.
console-nature = Beth yw’r buddiant?
    .hint = Gadewch hwn yn wag os na ddywedodd yr aelod. Bydd yn mynd i’r cofnodion, a all gael eu cyhoeddi.
console-happened = Beth ddigwyddodd?
    .hint = Gadewch hwn yn wag os nad yw { Y(CAP($chair)) } wedi dyfarnu eto.
    .write-up = Mae angen hwn os gwnaed penderfyniad ar yr eitem.
console-openly = Os yw’r eitem yn Rhan II
    .yes = Cafodd ei ddatgan mewn sesiwn agored
    .gloss = Bydd Rhan I yn dweud pwy a’i datganodd ac a arhosodd, ond nid beth ydyw.
console-happened-take-part = Cymerodd ran
console-happened-speak = Arhosodd ond ni phleidleisiodd
console-happened-withdraw = Gadawodd yr ystafell
console-happened-send-alternate = Gadawodd yr ystafell, a phleidleisiodd { $alternate } yn lle’r aelod
console-when-intro = Buddiant wedi’i gofnodi. Mae penderfyniad ar yr eitem hon eisoes.
console-when = Pryd y gwnaethant gamu’n ôl?
console-when-before = Cyn y penderfyniad
    .hint = Caiff pob cynnig o dan yr eitem hon ei ailgyfrif hebddynt.
    .reason = Cofnodwyd buddiant yn y drefn anghywir.
console-when-after = Ar ôl y penderfyniad
    .hint = Nid yw’r cyfrif yn newid.
console-interest-done = Buddiant wedi’i gofnodi.
    .waiting = Buddiant wedi’i gofnodi. Mae { $who } wedi cael cais i roi’r dyfarniad.
    .late = Buddiant wedi’i gofnodi. Nid yw’n newid y penderfyniad a wnaed eisoes.
    .recounted = Buddiant wedi’i gofnodi. Mae’r eitem wedi’i hailgyfrif heb { $who }.
    .to-confirm = Buddiant wedi’i gofnodi. Mae’r cyfrif newydd heb { $who } i’w gadarnhau. Os mai dim ond rhifau a nodwyd, newidiwch nhw hefyd.
    .again = Roedd gan { $who } fuddiant yn yr eitem hon eisoes. Dim ond yr hyn a ddigwyddodd sydd wedi newid.
console-declare-request = Mae { $who } wedi gofyn i chi ddatgan eich buddiant.
console-ruling = Eich dyfarniad

## Minutes and ratification

console-read-minutes = Darllen y cofnodion
console-minutes-corrected = { $count ->
    [0] Ni wnaed unrhyw gywiriadau i’r drafft.
    [one] Gwnaed 1 cywiriad i’r drafft.
   *[other] Gwnaed { $count } o gywiriadau i’r drafft.
 }
console-minutes-unsent = Nid yw’r drafft wedi’i anfon at yr aelodau, felly ni ellir ei gymeradwyo eto.
console-minutes-again = Nid oedd cworwm yn y cyfarfod a gymeradwyodd y cofnodion hyn. Ni ellir newid eu testun bellach.
console-minutes-approved = Cymeradwywyd fel cofnod cywir
    .gloss = Ni allwch ddadwneud hyn
console-minutes-send = Anfon y drafft at yr aelodau nawr
    .gloss = Rhestrir newidiadau diweddarach fel cywiriadau
console-minutes-deferred = Gohiriwyd
    .gloss = Yn symud i’r cyfarfod nesaf
console-ratify-consensus = Cadarnhawyd heb gyfrif pleidleisiau
    .gloss = Roedd pawb a oedd yn bresennol o blaid.
console-ratify-vote = Cynnal pleidlais
console-ratify-refused = Heb ei gadarnhau
    .gloss = Bydd pawb yn cael neges i stopio.
console-ratify-too-few = Nid oes digon yma a all bleidleisio i gadarnhau hyn, hyd yn oed os yw pawb yn cytuno. Gallwch ei ohirio o’r ddewislen.
console-not-quorate = Nid oes cworwm ar gyfer yr eitem hon.
console-address-unconfirmed = Nid yw { $who } yn cyfrif nes bod swyddog yn cadarnhau’r cyfeiriad e-bost.
console-add-to-decide = I benderfynu rhywbeth, ychwanegwch ef fel eitem. Mae hynny’n cofnodi bod y person yn y gadair wedi’i ganiatáu.
console-moves-on = Bydd yr eitem hon yn symud i’r cyfarfod nesaf.

## Motions

console-next = Y cam nesaf
console-next-put = Rhoi cynnig
    .again = Gall ddisodli neu ddiddymu penderfyniad cynharach
console-next-agreed = Cofnodi bod cytundeb
    .gloss = Roedd pawb o blaid, heb gyfrif pleidleisiau
console-next-hands = Cofnodi pleidlais codi dwylo
console-next-note = Nodi’r eitem a symud ymlaen
    .gloss = Bydd eich nodiadau’n disodli “Nodwyd” yn y cofnodion
console-next-deferred = Gohirio’r eitem
console-until = Dod â hi’n ôl o
    .hint = Gadewch hwn yn wag ar gyfer y cyfarfod nesaf.
console-cost = Y gost: { $amount }
console-change-motion = Newid y cynnig
console-add-proposer = Ychwanegu cynigydd
console-another-motion = Rhoi cynnig arall
console-how-agreed = Cytunwyd drwy gonsensws
console-how-all-for = Cytunwyd
    .gloss = Roedd pawb a oedd yn bresennol o blaid, heb gyfrif pleidleisiau
console-counted = Cofnodwyd: { $figures }
console-not-same-matter = Nid yr un mater
console-recount = Ailgofnodi’r cyfrif
console-how-hands = Codi dwylo
console-how-vote = Pleidlais yn Slack
    .away = Pleidlais ar-lein
console-how-consensus = Mae dewis pleidlais yn cofnodi y ceisiwyd consensws yn gyntaf.
console-how-not-allowed = Dewiswch ffordd arall. Nid yw eich rheolau’n caniatáu hon ar gyfer y math hwn o benderfyniad.
console-votes-so-far = Pleidleisiau hyd yma
console-record-votes = Cofnodi pleidleisiau
console-waiting-hands = Yn aros i’r bleidlais codi dwylo gael ei chofnodi.
console-no-vote = Dim pleidlais wedi’i chofnodi: { $names }
console-waiting-for = Yn aros am { $names }
console-proxy-of = procsi { $member }
console-others = { $count } arall
console-waiting-vote = { $who } sy’n cau’r bleidlais.
console-close-request = Mae { $who } wedi cofnodi’r bleidlais codi dwylo. Caewch y bleidlais i gael y canlyniad.
console-vote-closed = Mae’r bleidlais wedi cau
console-close-anyway = Cau beth bynnag
    .hint = Mae cau nawr yn cofnodi y gofynnwyd i bawb bleidleisio.
console-as-of = { $turnout } erbyn { $time }
console-moved-on = Mae’r bleidlais wedi cau, neu mae’r presenoldeb wedi newid. Tapiwch Diweddaru.
console-tied = Cyfartal, { $ayes }–{ $noes }. Chi sydd â’r bleidlais fwrw.
console-casting = Sut ydych chi’n pleidleisio?
console-tied-of = Cyfartal, { $ayes }–{ $noes }. { $who } sydd â’r bleidlais fwrw.
console-casting-of = Sut y cafodd ei defnyddio?
console-casting-confirmed = Gofynnir iddynt gadarnhau pleidlais o blaid neu yn erbyn.
console-tie-in-doubt = Ni all basio’r cynnig, oherwydd bod rhywun a bleidleisiodd wedi’i eithrio neu’n aros am ddyfarniad. Gallwch roi’r cynnig eto.
console-back-to-tie = Yn ôl i’r canlyniad
console-falls = Mae’r cynnig yn methu
console-appoint = Gwneud penodiad
console-appointed-at = Cyfarfod { $day }, { $item }
    .no-item = Cyfarfod { $day }
console-confirm = Cadarnhau
console-confirm-result = Cadarnhau a symud ymlaen
console-confirm-and-stay = Cadarnhau ac aros
console-put-again = Rhoi’r cynnig eto

## End

console-all-taken = Mae pob eitem wedi’i thrafod
console-items-left = Mae rhai eitemau heb eu trafod
console-counts = { $decisions ->
    [0] Dim penderfyniadau
    [one] 1 penderfyniad
   *[other] { $decisions } penderfyniad
 }{ $actions ->
    [0] { "" }
    [one] , 1 cam gweithredu
   *[other] , { $actions } cam gweithredu
 }
closing-elections = Os etholwyd swyddog newydd gan gynnig isod, ni fydd yn dal y swydd nes i’r penodiad gael ei wneud:
closing-unput = Teipiwyd cynnig ond ni chafodd ei roi gerbron. Ni fydd yn y cofnodion oni bai eich bod yn mynd yn ôl a’i roi gerbron:

## A write-up's agenda

write-up-footer = Ychwanegwch yr hyn sydd angen ei gofnodi yn unig. Bydd cau’r cyfarfod yn holi am y gweddill.
write-up-steps = Mynd fesul eitem
write-up-earlier = Eitemau cynharach
write-up-later = Eitemau diweddarach
write-up-decision = Penderfyniad
write-up-action = Cam gweithredu
write-up-defer = Gohirio
write-up-open = Agor
write-up-interest = Cofnodi buddiant
write-up-happened = Cofnodi beth ddigwyddodd
write-up-undefer = Dadwneud y gohirio
write-up-approval = Cofnodi cymeradwyaeth
    .change = Newid y dyddiad
title-minutes-date = Cofnodion blaenorol
submit-minutes-date = Parhau
write-up-minutes-date = Dyddiad y cyfarfod y mae’r cofnodion yn ei gofnodi
write-up-sub-item = Ychwanegu is-eitem
write-up-no-interests = Dim buddiant arall
    .none = Dim wedi’u datgan
write-up-recorded = Cofnodwyd y penderfyniad.
write-up-after = Ar ôl pa eitem?
write-up-done = Wedi gorffen
write-up-back = Yn ôl i’r agenda
write-up-notes = Nodiadau
write-up-unput = Teipiwyd cynnig, ond nid oes canlyniad iddo eto.
write-up-earlier-entries = { $count } yn gynharach, a:
write-up-state-done = Wedi’i thrafod
write-up-deferred-until = Gohiriwyd tan { MEDDAL($day) }
write-up-lacks-authority = Gohiriwyd, am nad oes gan { $who } awdurdod
write-up-approval-waits = Cymeradwywyd, i’w gadarnhau
write-up-approval-void = Heb eu cymeradwyo: nid oedd cworwm
console-parts = Is-eitemau heb ddim wedi’i nodi
    .finish = Gorffen y rhain gyda’u pennawd
    .leave = Trafod pob un ar wahân
    .following = Ar ôl ei his-eitemau: { $item }
closing-entered = Cofnodir bod y rhain wedi’u trafod, oni bai eich bod yn mynd yn ôl i’w gohirio:
closing-parts = Beth ddigwyddodd i’r is-eitemau hyn?
    .finish = Yr un fath â’u pennawd
    .leave = Heb eu cyrraedd: eu symud i’r cyfarfod nesaf
write-up-untouched = { $count ->
    [one] Beth ddigwyddodd i’r eitem sydd heb ddim wedi’i nodi?
   *[other] Beth ddigwyddodd i’r { $count } eitem sydd heb ddim wedi’i nodi?
 }
write-up-untouched-done = Trafodwyd
    .gloss = Cofnodir heb benderfyniad
write-up-untouched-some = Dim ond y rhai cynharaf a gyrhaeddwyd
    .gloss = Heb eu cyrraedd o { $item }
write-up-untouched-later = Heb eu cyrraedd
    .gloss = Mae’r busnes yn symud i’r cyfarfod nesaf
write-up-untouched-list = Dim wedi’i nodi:
hidden-item-request = Cofnodi busnes cyfrinachol
    .how = Ni all { $who } gau’r cyfarfod, am nad oes canlyniad i eitem sydd wedi’i chuddio rhagddynt. Cofnodwch beth ddigwyddodd, gydag unrhyw wariant, neu gohiriwch hi. Yna gellir cau’r cyfarfod.
    .closed = Mae’r cyfarfod wedi’i gau
write-up-formal = Cofnodir na chyrhaeddwyd y rhain, oni bai eich bod yn mynd yn ôl i’w cofnodi:
write-up-no-declarations = Bydd y cofnodion yn dweud na chofnodwyd unrhyw ddatganiadau, oni bai eich bod yn mynd yn ôl i’w cofnodi.
write-up-order = Ym mha drefn y trafododd y cyfarfod yr eitemau?
write-up-order-agenda = Fel ar yr agenda
write-up-order-entered = Fel y cawsant eu nodi yma
write-up-changed = Ni chaewyd y cyfarfod, am fod ei eitemau wedi newid. Gwiriwch nhw ac atebwch eto.
