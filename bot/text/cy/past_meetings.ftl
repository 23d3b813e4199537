## A meeting without due notice

case-entry-without-notice = Cynhaliwyd y cyfarfod heb rybudd priodol
result-without-notice = Dim penderfyniad: dim rhybudd priodol
outcome-is-without-notice = Dim penderfyniad: dim rhybudd priodol
finding-without-notice = Cynhaliwyd y cyfarfod heb y rhybudd y mae’r rheolau’n gofyn amdano, felly ni phenderfynwyd dim
next-without-notice = Bydd y cynnig yn mynd ar yr agenda nesaf.
agenda-without-notice = Ni roddwyd rhybudd priodol o’r cyfarfod hwn. Gallwch gofnodi’r hyn a ddigwyddodd, ond ni fydd ei gynigion yn benderfyniadau.
minute-without-notice = Nid dyna’r rhybudd y mae’r cylch gorchwyl yn gofyn amdano{ $cited }, felly ni allai’r cyfarfod wneud penderfyniadau. Bydd ei gynigion yn mynd i’r cyfarfod nesaf.
minute-agreed-by-all = cytunodd y rhai a oedd yn bresennol

## Entering a past meeting

title-enter-meeting = Cyfarfod a fu
submit-enter-meeting = Cadw’r cyfarfod
call-only-past = Gallwch nodi un sydd wedi’i gynnal eisoes.
call-past = Mae’r dyddiad hwn wedi mynd heibio, felly ni anfonir rhybudd na gwahoddiadau.
call-notice-date = Pryd y rhoddwyd rhybudd?
    .hint = Ni allwch newid hyn wedyn.
call-notice-time = Am faint o’r gloch y rhoddwyd rhybudd?
call-notice-short = Nid dyna’r rhybudd y mae eich rheolau’n gofyn amdano{ $cited }. Ni fydd cynigion y cyfarfod hwn yn benderfyniadau.
call-notice-needs-consent = Rhybudd byr yw hynny{ $cited }. Heb ddigon o gydsyniad, ni fydd cynigion y cyfarfod hwn yn benderfyniadau.
call-past-consent = Pwy a gytunodd i rybudd byr?
    .hint = Bydd y cofnodion yn eu henwi.
agenda-status-past = Wedi’i gynnal eisoes
minute-outside-notice = Rhoddwyd rhybudd o’r cyfarfod ar { MEDDAL($day) }.
finding-meeting-before-set-up = Dewiswch { $earliest } neu’n hwyrach. Nid oedd y pwyllgor yn Quorate cyn hynny, felly mewnforiwch ei benderfyniadau cynharach
finding-meeting-kind-newer = Dewiswch fath arall o gyfarfod. Nid oedd y math hwn yn eich rheolau ar y dyddiad hwnnw
finding-meeting-entered-already = Dewiswch ddyddiad arall. Mae’r cyfarfod hwn yn Quorate eisoes, felly cofnodwch hwnnw
finding-notice-unsaid = Nodwch pryd y cafodd yr aelodau rybudd o’r cyfarfod
finding-notice-after-meeting = Dewiswch ddyddiad ac amser cyn y cyfarfod
finding-meeting-entered-afterwards = Cofnodwyd y cyfarfod hwn ar ôl ei gynnal, felly ni ellir ei symud
    .next = Os yw’r dyddiad yn anghywir, canslwch y cyfarfod a’i nodi eto.
finding-agenda-past = Mae dyddiad y cyfarfod wedi mynd heibio, felly ni anfonir ei agenda
    .next = Dewiswch Cofnodi’r cyfarfod i’w gofnodi.
finding-decided-since = Byddai’r cynnig hwn yn disodli { $ref }, a benderfynwyd ar ôl y cyfarfod hwn
    .next = Cofnodwch ef yn nodiadau’r eitem yn lle hynny.
finding-decided-since-confidential = Byddai’r cynnig hwn yn disodli { $ref }, a benderfynwyd ar ôl y cyfarfod hwn
    .next = Cofnodwch ef yn nodiadau’r is-eitem gyfrinachol yn lle hynny. Mae nodiadau’r pennawd yn gyhoeddus.

## Minutes that are kept outside Quorate

agenda-outside-minutes = Cofnodion i’w cymeradwyo nad ydynt yn Quorate
    .hint = Dyddiad y cyfarfod y maent yn ei gofnodi.
console-minutes-outside = Cymeradwywyd, ond nid drafft Quorate
    .gloss = Ar gyfer cofnodion a ddosbarthwyd y tu allan i Quorate
minute-to-approve-outside = cymeradwyo cofnodion y cyfarfod ar { MEDDAL($day) }, fel y’u dosbarthwyd, yn gofnod cywir.
minute-approved-outside = Nid y drafft hwn yw’r testun a gymeradwywyd. Cymeradwywyd cofnodion a ddosbarthwyd y tu allan i Quorate { MEDDAL($day) }.
finding-minutes-date-late = Dewiswch ddyddiad yn y gorffennol, cyn diwrnod y cyfarfod hwn
finding-minutes-not-here = Nid yw rhybudd y cyfarfod hwn yn caniatáu iddo gymeradwyo cofnodion
    .next = Gadewch hwn yn wag.
finding-minutes-known = Mae’r cyfarfod hwnnw yn Quorate, ac ychwanegir ei gofnodion pan fydd angen eu cymeradwyo
    .next = Gadewch hwn yn wag.

## Confirming a write-up

write-up-unconfirmed-done = Wedi’i gofnodi. Gofynnir i ail berson ei gadarnhau.
write-up-intro = { $count ->
    [one] Cofnododd { $who } hyn ar gyfer y cyfarfod ar { MEDDAL($date) }. Nid yw’n derfynol nes i chi ei gadarnhau.
   *[other] Cofnodwyd y rhain ar gyfer y cyfarfod ar { MEDDAL($date) }. Nid ydynt yn derfynol nes i chi eu cadarnhau.
}
entry-outside-notice = Rhoddwyd rhybudd y tu allan i Quorate ar { MEDDAL($date) }.
write-up-ratified = Cadarnhawyd
write-up-not-ratified = Heb ei gadarnhau
write-up-present = { $count } yn bresennol
write-up-minutes-title = Cofnodion { $date }
write-up-minutes = Cymeradwywyd
write-up-outside-minutes = Cymeradwywyd fel y’u dosbarthwyd y tu allan i Quorate
write-up-appointment = Cymerodd ran fel aelod newydd. Cofnodwyd y penodiad ar ôl i’r cyfarfod ddechrau.
write-up-refuse-sure = Ni fydd yn cyfrif, ac ni allwch ddadwneud hyn. Os yw’r cyfarfod wedi cau, bydd yn mynd ar yr agenda nesaf.
write-up-refuse-appointment = Ni fydd unrhyw ganlyniad sy’n aros ac a gyfrifodd yr aelod hwn yn cyfrif chwaith. Ni allwch ddadwneud hyn.
write-up-answered = Dim byd arall i’w gadarnhau yma
write-up-refused = Nodwyd bod y cofnod yn anghywir
write-up-refused-effect = { $what ->
    [appointment] Gwiriwch benodiad { $member }, a dod ag ef i ben os yw’n anghywir. Rhaid cynnig eto unrhyw beth a gyfrifodd yr aelod.
    [minutes] Nid yw’r cofnodion cynharach wedi’u cymeradwyo. Cofnodwch y canlyniad eto, yn y cyfarfod hwn neu’r nesaf.
    [outside-minutes] Nid yw’r cofnodion cynharach wedi’u cymeradwyo. Cofnodwch y canlyniad eto, yn y cyfarfod hwn neu’r nesaf.
   *[other] Mae’r penderfyniad yn dal i aros i gael ei gadarnhau. Cofnodwch y canlyniad eto, yn y cyfarfod hwn neu’r nesaf.
}
duty-write-up-confirmation = Cadarnhau cofnod y cyfarfod ar { MEDDAL($date) }
step-confirm-answer = { $what ->
    [ratified] Ail berson i dystio bod y cyfarfod wedi cadarnhau hyn
   *[other] Ail berson i dystio bod y cyfarfod wedi gwrthod cadarnhau hyn
}
not-ratified-unconfirmed = Stopiwch: cofnodwyd nas cadarnhawyd
not-ratified-unconfirmed-what = Nid yw ail berson wedi tystio i hyn eto. Peidiwch â gweithredu na gwario yn y cyfamser.
minute-appointment-unconfirmed = Cofnodwyd penodiad { $who } ar ôl i’r cyfarfod ddechrau, ac mae i’w gadarnhau.
minute-appointment-refused = Cofnodwyd penodiad { $who } ar ôl i’r cyfarfod ddechrau, ac ni chafodd ei gadarnhau.
finding-approval-unconfirmed = Mae cymeradwyaeth y cofnodion hyn wedi’i chofnodi eisoes, ac mae i’w chadarnhau
    .next = Gofynnir i’r person sy’n ei chadarnhau pan gaiff y cyfarfod ei gau.
