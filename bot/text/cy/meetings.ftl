## Meetings: called, held, minuted

meeting-heading = { $body }, { $date }
meeting-kind-ordinary = Cyfarfod cyffredin
meeting-kind-additional = Cyfarfod ychwanegol
meeting-kind-extraordinary = Cyfarfod arbennig
meeting-state-called = Nid yw wedi dechrau eto.
meeting-begins = Gall ddechrau o’r amser hwn ymlaen: { $moment }.
meeting-state-missed = Mae ei ddiwrnod wedi mynd heibio, ac ni ddechreuodd neb ef yma. A gafodd ei gynnal?
meeting-missed-how = Os cafodd, dechreuwch ef nawr, a nodwch pwy oedd yno a beth oedd y penderfyniadau. Os na chafodd, cansliwch ef.
meeting-state-sitting = Mae’r cyfarfod yn cael ei gynnal.
meeting-state-closed = Mae’r cyfarfod wedi dod i ben.
meeting-state-stood-down = Mae’r cyfarfod wedi’i ganslo.
meeting-presiding = Cadeirydd y cyfarfod: { $who }.
meeting-stands-in = Cadeirydd y cyfarfod: { $who }, yn lle’r cadeirydd arferol ({ $chair }).
meeting-nobody-presides = Nid oes cadeirydd i’r cyfarfod eto.
meeting-present = Yn bresennol: { $names }.
meeting-acting = Yn bresennol fel { $alternate }: { $names }.
meeting-unconfirmed = Heb gadarnhad gan yr aelod: { $names }.
meeting-guests-expected = Gwesteion a ddisgwylir: { $names }.
meeting-guests-missing = Gwahoddwyd, ond heb fod yno: { $names }.
meeting-attending = Hefyd yn bresennol, heb bleidlais: { $names }.
meeting-expected = Yn dweud y byddant yno: { $names }.
meeting-not-sent = Heb gyfrif: { $person }, a nodwyd fel { $alternate }. Mae { $member } yn dweud nad anfonwyd y person hwn.
meeting-apologies = Ymddiheuriadau: { $names }.
meeting-left = Wedi gadael: { $names }.
quorum-counted = { $of ->
    [partners] { $count ->
        [one] 1 partner
        [two] 2 bartner
        [few] 3 phartner
        [many] 6 phartner
       *[other] { $count } partner
     }
   *[members] { $count } aelod
 }
meeting-quorum = { $met ->
    [yes] Mae cworwm: { $counted } yn bresennol, angen { $needed }.
    [no] Nid oes cworwm: { $counted } yn bresennol, angen { $needed }.
    [was-yes] Roedd cworwm ar y diwedd: { $counted } yn bresennol, angen { $needed }.
    [was-no] Nid oedd cworwm ar y diwedd: { $counted } yn bresennol, angen { $needed }.
   *[unknown] Ni all neb ddweud a oes cworwm: mae bwlch heb ei lenwi yn y cylch gorchwyl.
 }
meeting-inquorate = Gall y cyfarfod fynd ymlaen, ond ni all benderfynu dim{ $cited }.
meeting-deadline = pan fydd y bleidlais yn cau yn y cyfarfod
card-at-the-meeting = Os ydych yn y cyfarfod, pleidleisiwch yma. Cadeirydd y cyfarfod sy’n cau’r bleidlais.
vote-quorum = Ar yr eitem hon: { $said }

notice-title = { $kind }, { $body }
notice-when = *{ $token }*
notice-place = Ble: { $place }
notice-lasts = Am ba hyd: { $length }
length-hours = { $count ->
    [one] awr
   *[other] { $count } awr
 }
length-minutes = { $count ->
    [one] munud
    [two] { $count } funud
   *[other] { $count } munud
 }
calendar-lasts = { $said } ({ $length })
finding-length-unknown = Nid yw’r hyd hwnnw ar y rhestr
    .next = Dewiswch un, neu gadewch ef yn wag.
notice-by = Galwyd gan: { $who }.
notice-matters = I’w drafod
you-said-expected = Rydych wedi dweud y byddwch yno.
you-said-apologies = Rydych wedi anfon eich ymddiheuriadau.
stood-down = Mae cyfarfod { $body } wedi’i ganslo: { $moment }.
stood-down-why = Y rheswm: { $reason }
stand-down-asked = A ddylid canslo cyfarfod { $body }, { $moment }? Mae angen eich cytundeb{ $cited }.
meeting-is-held = Mae’n cael ei gynnal, neu wedi’i gynnal.
which-meeting = Pa gyfarfod sydd dan sylw?

tomorrow-agenda = Ar yr agenda
tomorrow-conflict = A oes gennych wrthdaro buddiannau ag unrhyw beth arni{ $cited }?

item-declarations = Datganiadau o fuddiant
item-minutes = Cofnodion y cyfarfod, { $date }
item-ratification = I’w gadarnhau: { $decision }
item-sum = { $title }, { $amount }
item-line = { $title } – { $state }
item-and = { $first }. { $second }
item-state-now = nawr
item-state-proposed = daeth yn hwyr, heb fod ar yr agenda eto
item-state-accepted = ar yr agenda
item-state-done = wedi’i thrafod
item-state-ratified = cadarnhawyd
item-state-not-ratified = heb ei gadarnhau
item-state-deferred = gohiriwyd tan y cyfarfod nesaf
item-state-referred = cyfeiriwyd
item-state-not-taken = heb ei chynnwys ar yr agenda
item-left-off-by = heb ei chynnwys ar yr agenda; penderfyniad: { $who }
item-was = Yr eitem hon: { $state }.
item-vote-open = Mae pleidlais ar agor: { $decision }. { $voted ->
    [one] Un bleidlais hyd yma.
   *[other] Pleidleisiau hyd yma: { $voted }.
 }
item-decided = { $decision }: { $result } ({ $how }).
item-agreed = cytunwyd drwy gonsensws
reach-label = Cyn ei roi i’r cyfarfod
reach-too-few = { $kind }. Pleidleisiau yma: { $votes }. Angen o blaid: { $needed }. Oni bai bod rhywun arall yn dod, ni all pleidlais ei dderbyn.
reach-consensus = Gall y cyfarfod dderbyn o hyd yr hyn y mae pawb yma yn cytuno arno.
reach-remote = Gall fynd i bleidlais rhwng cyfarfodydd yn lle hynny.
vote-too-few = Pleidleisiau yma: { $votes }. Angen o blaid: { $needed }. Oni bai bod rhywun arall yn dod, ni all y bleidlais hon ei dderbyn.
item-voted = drwy bleidlais
item-papers = Papurau: { $papers }
item-late = Daeth yn hwyr, oddi wrth { $who }.
item-numbered = { $number }. { $title }
item-current = Nawr: { $item }
item-became-deferred = Gohiriwyd tan y cyfarfod nesaf.
item-became-referred = Cyfeiriwyd.
item-became-not-taken = Heb ei thrafod yn y cyfarfod hwn.
item-left-out = Nid yw “{ $item }” ar agenda cyfarfod { $body }, { $moment }. Gallwch ddod â’r eitem i gyfarfod diweddarach.
item-on-agenda = Mae ar yr agenda.
item-now = Yr eitem hon: { $state }.

agenda-label = Agenda
agenda-of = { $kind }, am { $time }.
agenda-set = Mae agenda’r cyfarfod wedi’i phennu: { $moment }.
agenda-waits = Heb ei phennu eto. Mae angen cytundeb y rhain o hyd: { $seats }.
agenda-not-set = Heb ei phennu eto.
agenda-complete = Mae’r agenda wedi’i phennu.
agenda-empty = Nid oes neb wedi ychwanegu eitem eto. Daw datganiadau, cofnodion cynharach a phenderfyniadau i’w cadarnhau ar yr agenda ohonynt eu hunain.
agenda-asked = Edrychwch ar agenda cyfarfod { $body }, { $moment }. Mae angen eich cytundeb{ $cited }.
agenda-asked-late = Mae { $who } wedi dod â “{ $item }” ar gyfer cyfarfod { $body }, { $moment }. Daeth yn hwyr, ac ni fydd ar yr agenda oni bai eich bod yn cytuno{ $cited }.
agenda-agreed-by-you = Rydych wedi cytuno i’r agenda fel y mae.
late-waiting = Daeth yn hwyr, heb fod ar yr agenda eto: { $items }. { $count ->
    [one] Mae’n aros
   *[other] Maent yn aros
 } am gytundeb y rhain: { $people }.
late-now = Daeth yn hwyr, heb fod ar yr agenda eto: { $items }.
cut-agenda = Mae mwy nag sy’n ffitio yma.

meetings-label = Cyfarfodydd
meetings-none = Nid oes cyfarfod wedi’i alw. I alw un, teipiwch /quorate meeting new.
meetings-line = { $body }, { $kind }: { $moment }. { $state }

minutes-none = Drafft cyntaf yw’r cofnodion hyn. Nid ydynt wedi’u hanfon eto.
minutes-draft = Drafft yw’r cofnodion hyn nes i’r cyfarfod nesaf eu cymeradwyo.
minutes-approved = Mae’r cofnodion hyn wedi’u cymeradwyo.
minutes-of-members = Mae cofnodion { $body }, { $date }, ar gyfer y rhai sy’n perthyn iddo.
minutes-being-written = Mae cofnodion { $body }, { $date }, yn cael eu hysgrifennu. Byddwch yn eu cael pan fyddant yn barod.
minutes-item-approved = Cymeradwywyd.
minutes-item-not-approved = Heb eu cymeradwyo yn y cyfarfod hwn.
approve-minutes-open = { $count ->
    [one] Nid oes ateb i un cywiriad eto.
   *[other] Cywiriadau heb ateb eto: { $count }.
}
finding-minutes-not-sent = Nid yw’r cofnodion hyn gan yr aelodau eto
    .next = Gallwch eu hanfon nawr: agorwch y cofnodion.
finding-minutes-next-meeting = Y cyfarfod nesaf sy’n cymeradwyo’r cofnodion hyn, tra bydd yn cael ei gynnal
    .next = Bydd “Cymeradwywyd y cofnodion” o dan yr eitem honno: “Cynnal y cyfarfod”.
minutes-since = Ers hynny: { $said }
minutes-decided-on = Y geiriad:
minutes-disputed = Anghydfod ers hynny: mae aelodau’n dweud nad yw’r cofnod yn gywir. Ni chaniateir gweithredu dim nes bod hynny wedi’i setlo. { $way }
minutes-amount = Swm: { $amount }.
left-at = { $who }, am { $time }
minutes-ready = Mae cofnodion { $body }, { $date }, wedi’u drafftio o’r hyn a nodwyd.
check-ask = Ysgrifennwch y pedwar gair hyn ar eich copi eich hun: { $check }. Os bydd rhywun yn newid cofnod y cyfarfod hwn yn ddiweddarach, ni fyddant yn cyfateb iddo mwyach.
check-noted = Rydych wedi ysgrifennu { $check }. Os bydd rhywun yn newid cofnod y cyfarfod hwn yn ddiweddarach, ni fydd y geiriau hyn yn cyfateb iddo mwyach.
button-witness = Rwyf wedi’u hysgrifennu
minutes-others = Mae rhywun arall yn gofalu amdanynt nawr. Nid oes angen i chi wneud dim.
minutes-please = Edrychwch a yw cofnodion drafft { $body }, { $date }, yn gywir.
minutes-approved-lead = Mae cofnodion { $body }, { $date }, wedi’u cymeradwyo.
minutes-nothing = Nid oes cofnodion eto: nid oes yr un cyfarfod wedi’i gau.
correction-line = { $who }: { $words }
correction-open = Heb ei ateb eto.
correction-taken = Wedi’i gywiro.
correction-left = Wedi’i adael fel y mae.
correction-answered = Mae { $who } wedi ateb eich cywiriad i gofnodion { $body }, { $date } (“{ $words }”):
draft-again = Mae drafft { $number } o gofnodion { $body }, { $date }, yn disodli’r un sydd gennych.
draft-changed = Wedi’i gywiro: “{ $words }”
draft-changed-under = Wedi’i gywiro o dan { $items }: “{ $words }”
correction-said = Mae { $who } yn dweud bod rhywbeth yn anghywir:
correction-became = A ydych yn newid y cofnodion?
correction-became-right = Ydw, eu cywiro
correction-became-left = Nac ydw, eu gadael fel y maent
correction-words = Beth yw eich ateb?
    .hint = Bydd yr aelod yn ei ddarllen, a bydd yn y cofnodion. Mae ei angen os gadewch hwy fel y maent.
button-answer-correction = Ateb y cywiriad
title-answer-correction = Ateb cywiriad
submit-answer-correction = Anfon
correction-notes = Y nodiadau o dan bob eitem. Newidiwch yr hyn sy’n anghywir:
correction-answered-done = Cofnodwyd yn y cofnodion. Mae’r aelod wedi cael gwybod.
finding-correction-answered = Mae’r cywiriad hwn wedi’i ateb eisoes
    .next = Nid oes angen i chi wneud dim.
correction-lead = Mae { $who } yn dweud bod rhywbeth yn anghywir yng nghofnodion drafft { $body }, { $date }:
card-ratified-short = Cadarnhawyd.
card-not-ratified-short = Heb ei gadarnhau.
answer-waits-short = Mae ateb y cyfarfod yn aros am ddyfarniad ar wrthdaro buddiannau.
answer-fell-short = Nid oedd ateb y cyfarfod yn dal i gyfrif ar ôl y dyfarniad ar wrthdaro buddiannau.
money-label = Cofnod ariannol
money-line = { $decision } Swm: { $amount }.
money-line-unsaid = { $decision } Swm: heb ei enwi.
money-ratified = Cadarnhawyd: { $decision }.
money-not-ratified = Heb ei gadarnhau: { $decision }.
money-declined = Mae’r llofnodwr wedi gwrthod llofnodi.
committed-known = Wedi’i ymrwymo eisoes: { $amount }.
committed-unknown = Nid yw’r swm a ymrwymwyd eisoes wedi’i gofnodi.
committed-request = Cofnodwch faint a ymrwymwyd eisoes. Ni chadarnhawyd y gwariant hwn:
committed-why = Mae angen y swm ar y cofnod ariannol.
committed-why-amount = Mae’r { $amount } cyfan yn cyfrif fel gwariant nes i chi ateb. Dim ond y gweddill sy’n dychwelyd i’r gyllideb.
committed-not-needed = Nid oes angen i chi gofnodi swm ar gyfer y penderfyniad hwn mwyach:
committed-amount = Faint a ymrwymwyd eisoes, mewn punnoedd?
    .hint = Rhowch 0 os nad ymrwymwyd dim. Cofiwch gynnwys unrhyw swm a ymrwymwyd o dan fersiwn gynharach o’r cynnig hwn.
committed-done = Mae’r swm bellach yn y cofnod ariannol.
title-committed = Ymrwymwyd eisoes
submit-committed = Cofnodi’r swm
button-record-committed = Cofnodi’r swm
button-change-committed = Newid y swm
finding-committed-above-cost = Swm y penderfyniad oedd { $named }
    .next = Rhowch y swm hwnnw neu lai.
finding-spending-not-refused = Dim ond pan fydd cyfarfod yn gwrthod cadarnhau gwariant y mae angen y swm
    .next = Gwiriwch y canlyniad ar gerdyn y penderfyniad.
put-replaces = Pa benderfyniad y mae hwn yn ei ddisodli?
    .hint = Gadewch hwn yn wag ar gyfer cynnig ar wahân. Os caiff y cynnig hwn ei dderbyn, daw’r penderfyniad a ddewiswch i ben ac ni fydd ei gost yn cyfrif.
finding-replaced-not-in-force = Nid yw’r penderfyniad hwnnw mewn grym ar yr eitem hon
    .next = Dewiswch benderfyniad arall, neu gadewch hwn yn wag.
money-none = Dim i’w gofnodi.
actions-label = Camau gweithredu
actions-none = Nid oes cam gweithredu ar agor.
actions-more = { $count ->
    [one] Mae un cam gweithredu arall ar agor.
   *[other] Camau gweithredu eraill ar agor: { $count }.
 }
action-line = { $words } – { $who }
action-line-due = { $words } – { $who }, erbyn { $day }
action-kept = (Yn unol â’r hyn a ysgrifennodd y partner absennol ymlaen llaw.)
action-done = (wedi’i wneud)
action-late = Hwyr:
action-given = Mae gennych gam gweithredu o gyfarfod { $body }, { $date }:

button-call = Galw cyfarfod
button-will-come = Byddaf yno
button-apologies = Anfon fy ymddiheuriadau
button-agenda = Dangos yr agenda
button-add-item = Ychwanegu eitem
button-agree-stand-down = Cytuno i’w ganslo
button-stand-down = Canslo’r cyfarfod
button-here = Rwyf yma
button-leave = Rwy’n gadael
button-run = Cynnal y cyfarfod
button-look-again = Diweddaru
whose-vote-to-close = Cadeirydd y cyfarfod sy’n cau’r bleidlais.
run-ruling-awaited = Mae { $who } wedi datgan buddiant. Disgwylir dyfarniad.
run-ruling-done = Cofnodwyd y dyfarniad.
chair-handed-you = Chi yw cadeirydd y cyfarfod hwn nawr: { $meeting }. { $who } sydd wedi nodi hynny. Chi sy’n cau ei bleidleisiau.
chair-handed-you-item = Chi sydd yn y gadair ar gyfer un eitem yn y cyfarfod hwn: { $meeting }. { $who } sydd wedi nodi hynny. Chi sy’n cau ei phleidleisiau.
chair-handed-on-item = { $presides } sydd yn y gadair ar gyfer un eitem yn y cyfarfod hwn: { $meeting }. { $who } sydd wedi nodi hynny.
chair-handed-on = { $presides } yw cadeirydd y cyfarfod hwn nawr: { $meeting }. { $who } sydd wedi nodi hynny.
run-early = Mae’r cyfarfod yn dechrau am { $time }. Tan hynny gallwch nodi pwy sydd yma; ni ellir penderfynu dim.
run-as-of = Fel yr oedd am { $time }. Gall eraill fod wedi dod neu adael ers hynny.
button-begin = Dechrau’r cyfarfod
button-everybody = Mae pawb yma
button-attendance = Pwy sydd yma
button-acting = Rhywun yn lle aelod
button-preside = Pwy sy’n cadeirio
button-nobody-declares = Nid oes gan neb ddim i’w ddatgan
button-nobody-else-declares = Nid oes gan neb arall ddim i’w ddatgan
button-close-vote = Cau’r bleidlais
button-put = Cynnig penderfyniad
button-settle = Gorffen yr eitem hon
button-action = Nodi cam gweithredu
button-close-meeting = Cau’r cyfarfod
button-agree-agenda = Cytuno i’r agenda
button-agree-late = Cytuno i’w rhoi ar yr agenda
button-leave-out = Gadael yr eitem hon allan
button-minutes = Darllen y cofnodion
button-send-minutes = Anfon y drafft at yr aelodau
button-correct = Gofyn am gywiriad
button-approve-minutes = Cymeradwywyd y cofnodion
button-notes-minutes = Golygu’r nodiadau
send-minutes-title = Anfon y drafft at yr aelodau?
send-minutes-sure = Bydd pob aelod yn ei gael ar unwaith. Ar ôl hynny ni ellir golygu’r nodiadau yma; gall aelodau ofyn am gywiriadau.
send-minutes-yes = Ei anfon
approve-minutes-title = A wnaeth y cyfarfod eu cymeradwyo?
approve-minutes-sure = Mae cyfarfod yn cymeradwyo cofnodion yr un diwethaf, gyda chworwm. Ni ellir dadwneud hyn.
approve-minutes-yes = Do, eu cymeradwyo
title-notes = Nodiadau’r cofnodion
submit-notes = Cadw
notes-amended-done = Cadwyd. Bydd yr aelodau’n eu gweld pan anfonir y drafft.
button-done = Nodi ei fod wedi’i wneud
take-item = Trafod eitem arall
close-vote-title = Cau’r bleidlais hon?
close-vote-sure = { $voted ->
    [one] Un bleidlais hyd yma.
   *[other] Pleidleisiau hyd yma: { $voted }.
 } Ar ôl ei chau, ni all neb bleidleisio na newid pleidlais, a chyhoeddir y canlyniad.

title-call = Galw cyfarfod
title-stand-down = Canslo’r cyfarfod
title-item = Ychwanegu eitem
title-attendance = Pwy sydd yma
title-acting = Yn lle aelod
title-preside = Pwy sy’n cadeirio
title-put = Cynnig penderfyniad
title-settle = Gorffen yr eitem hon
title-close-vote = Cau’r bleidlais
title-action = Nodi cam gweithredu
title-closing = Cau’r cyfarfod
title-correct = Gofyn am gywiriad
title-minutes = Cofnodion
title-run = Cynnal y cyfarfod
title-agenda = Agenda
submit-call = Galw’r cyfarfod
submit-stand-down = Peidio â’i gynnal
submit-item = Ychwanegu
submit-attendance = Cadw
submit-acting = Cadw
submit-preside = Cadw
submit-put = Rhoi i’r cyfarfod
submit-settle = Cadw
submit-close-vote = Gofynnwyd: cau
money-others = A oes rhywun arall yma’n dweud ei fod yn gwario arian?
money-others-plan = A oes rhywun arall yma’n dweud nad yw yn y cynllun?
money-others-none = Nac oes. Rwyf wedi gofyn i bawb sydd yma
submit-action = Cadw
submit-closing = Cau’r cyfarfod
submit-correct = Anfon

call-body = Pa gorff sy’n cyfarfod?
call-kind = Pa fath o gyfarfod?
call-date = Ar ba ddiwrnod?
call-time = Am faint o’r gloch?
    .hint = Amser lleol.
call-lasts = Am ba hyd?
    .hint = Os gadewch ef yn wag, bydd calendrau’n dangos awr.
call-place = Ble?
    .hint = Ystafell, neu’r ddolen i ymuno.
call-matters = Beth sydd i’w drafod?
    .hint = Un mater ar bob llinell. Bydd pob un yn eitem ar yr agenda.
call-given = Rhoddir rhybudd pan anfonwch y ffurflen hon.
call-earliest = Rhoddir rhybudd pan anfonwch y ffurflen hon. Y diwrnod cynharaf ar ei gyfer yw { $day }.
call-no-notice = Nid yw’r cylch gorchwyl yn gofyn am rybudd o gyfarfod o’r fath.
stand-down-intro = Caiff y cyfarfod ei ganslo pan fydd y rhain i gyd yn cytuno{ $cited }: { $seats }.
stand-down-reason = Pam?
    .hint = Mae’r aelodau i gyd yn darllen hyn.
item-title = Am beth y mae?
    .hint = Ychydig eiriau, fel y byddant ar yr agenda.
item-words = Mwy amdani
    .hint = Yr hyn y mae angen i’r aelodau ei wybod, mewn ychydig frawddegau.
item-papers-field = Papurau
    .hint = Dolenni, un ar bob llinell.
attendance-intro = Ychwanegwch bawb sydd wedi cyrraedd. Tynnwch allan bawb sydd wedi gadael.
attendance-here = Pwy sydd yma?
attendance-takes-over = Os ychwanegwch aelod y mae rhywun arall ({ $alternate }) yma yn lle’r aelod hwnnw, mae’r aelod yn cymryd drosodd.
attendance-deputy = { $name } ({ $alternate }), { $seat }
attendance-apologies = Pwy sydd wedi anfon ymddiheuriadau?
attendance-both = Yn y ddwy restr: { $names }. Tynnwch nhw allan o un.
acting-intro = Nodwch yma pwy sy’n gweithredu yn lle aelod. Mae’n cyfrif tuag at y cworwm ac yn pleidleisio yn y sedd honno{ $cited }. Os nad yw’r aelod wedi enwi’r person hwn yma, gofynnir i’r aelod ar unwaith, ac nid oes canlyniad yn dibynnu arno nes i’r aelod gadarnhau.
acting-seat = Ym mha sedd?
acting-person = Pwy yw’r person ({ $alternate })?
preside-intro = Cadeirydd y cyfarfod sy’n dyfarnu ar wrthdaro buddiannau ac yn cau pleidleisiau.
preside-item-intro = Ar gyfer yr eitem bresennol yn unig y mae hyn. Daw’r trosglwyddo i ben gyda’r eitem.
hand-over-needed = Mae’r sawl sydd yn y gadair wedi’i eithrio o’r eitem hon. Trosglwyddwch y gadair cyn penderfynu arni.
button-hand-over = Trosglwyddo’r gadair
item-chaired-by = Yn y gadair ar gyfer yr eitem hon: { $who }
preside-seat = Pwy sy’n cadeirio?
preside-nobody = Nid oes neb wedi’i nodi yn bresennol eto. Nodwch yn gyntaf pwy sydd yma.
put-intro = O dan “{ $item }”. Gall pawb sydd yma bleidleisio ar y cerdyn nes i gadeirydd y cyfarfod gau’r bleidlais.
consensus-asked = A geisiwyd consensws{ $cited }?
consensus-agreed = Do, ac mae pawb yn cytuno
    .gloss = Nid oedd neb yn gwrthwynebu. Mae wedi’i benderfynu ar unwaith.
consensus-vote = Do, ac mae’n mynd i bleidlais
    .gloss = Nid yw pawb yn cytuno. Mae’r rhai sydd yma’n pleidleisio.
settle-outcome = Beth oedd y canlyniad?
settle-done = Wedi’i thrafod
    .gloss = Mae’r cyfarfod wedi delio â hi
settle-deferred = Gohiriwyd
    .gloss = Bydd ar yr agenda nesaf heb i chi wneud dim
settle-referred = Cyfeiriwyd
    .gloss = Bydd rhywun arall yn delio â hi; mae’n aros ar yr agenda nesaf
item-in-dispute = Heb gytundeb am yr eildro ({ $ref }), felly’r weithdrefn anghydfod sy’n delio â hi{ $cited }. Gellir pleidleisio arni eto pan fydd honno wedi dod i ben.
item-dispute-ended = Sut y daeth yr anghydfod i ben: { $note }
button-dispute-notice = Rhoddwyd hysbysiad o’r anghydfod
button-dispute-end = Mae’r weithdrefn anghydfod wedi dod i ben
settle-goes-on = Nid oedd penderfyniad, felly bydd ar yr agenda nesaf heb i chi wneud dim{ $cited }.
settle-in-dispute = Heb gytundeb am yr eildro, felly’r weithdrefn anghydfod sy’n delio â hi nawr{ $cited }.
settle-note = Ar gyfer y cofnodion
    .hint = Yr hyn a ddywedwyd ac y cytunwyd arno, mewn ychydig frawddegau.
action-words = Beth sydd i’w wneud?
    .hint = Mewn un frawddeg.
action-keeps = A yw’n ymrwymo partner nad yw yma?
action-keeps-yes = Ydy, ac mae’n cadw at yr hyn a ysgrifennodd y partner hwnnw
partner-away = Nid yw { $organisation } yma, ac nid yw wedi anfon safbwynt. Peidiwch â nodi dim sy’n ei ymrwymo{ $cited }.
partner-away-sent = Nid yw { $organisation } yma, ac mae wedi anfon ei safbwynt. Dim ond yr hyn sy’n cadw at hwnnw y gellir ei nodi fel ei ymrwymiad{ $cited }.
partner-away-wrote = Nid yw { $organisation } yma, ac ysgrifennodd: “{ $position }” Dim ond yr hyn sy’n cadw at hynny y gellir ei nodi fel ei ymrwymiad{ $cited }.
action-owner = Pwy sy’n ei wneud?
action-due = Erbyn pryd?
closing-intro = Yna drafftir y cofnodion o’r hyn a nodwyd. Bydd yr hyn na thrafodwyd ar yr agenda nesaf.
closing-left = Heb eu trafod eto, felly ar gyfer yr agenda nesaf:
closing-ties = Os byddwch yn cau’r cyfarfod nawr, daw’r bleidlais fwrw i ben ac ni chaiff y cynigion hyn eu derbyn:
closing-taken = Nid yw “{ $item }” wedi’i gorffen. Beth oedd y canlyniad?
closing-taken-done = Mae’r cyfarfod wedi delio â hi
closing-taken-later = Heb ei thrafod: bydd ar yr agenda nesaf
closing-log = Cofnod ariannol, o’r hyn a nodwyd{ $cited }:
closing-confirm = A yw’r cofnod ariannol yn gyflawn?
closing-yes = Rwyf wedi’i ddarllen, ac mae’n gyflawn
closing-more = I’w ychwanegu at y cofnod ariannol
    .hint = Gadewch yn wag os nad oes dim i’w ychwanegu.
correct-words = Beth sy’n anghywir?
    .hint = Dywedwch beth ddylai fod yno. Bydd eich geiriau o dan y cofnodion.

noted-present = Rydych wedi’ch nodi yn bresennol.
noted-apologies = Mae eich ymddiheuriadau wedi’u nodi.
own-word = { $alternate }
meeting-meant = Mae hyn am gyfarfod { $body }, { $moment }.
noted-left = Mae wedi’i nodi eich bod wedi gadael.
meeting-called-done = Mae’r cyfarfod wedi’i alw. Mae’r hysbysiad ar ei ffordd i’r sianel, at yr aelodau ac at yr ysgrifenyddiaeth.
stand-down-asked-done = Cofnodwyd. Gofynnwyd i’r lleill y mae angen eu cytundeb.
stood-down-done = Mae’r cyfarfod wedi’i ganslo. Mae pawb yn cael gwybod.
meeting-begun-done = Mae’r cyfarfod wedi dechrau. Mae’r sianel yn gweld pwy sydd yma a beth sy’n cael ei drafod.
item-taken-done = Cofnodwyd. Mae’r eitem hon yn cael ei thrafod nawr.
attendance-done = Cadwyd. Mae’r cworwm yn gyfredol.
everybody-done = Mae pawb wedi’u nodi yn bresennol, heblaw’r rhai y gwyddys nad ydynt yma. Os oes rhywun ar goll, tynnwch yr enw allan: “Pwy sydd yma”.
nobody-declares-done = Cofnodwyd: nid oes gan neb sydd yma ddim arall i’w ddatgan.
acting-done = Cadwyd. Gall y person hwn bleidleisio yn y sedd honno. Os nad oedd yr aelod wedi enwi’r person, gofynnwyd i’r aelod.
preside-done = Cadwyd. Mae’r sianel yn gweld pwy sy’n cadeirio.
item-added-done = Mae ar yr agenda.
item-late-done = Daeth yn hwyr, felly gofynnwyd i’r rhai sy’n pennu’r agenda a ddylai fod arni.
item-left-out-done = Heb ei chynnwys ar yr agenda. Mae’r sawl a ddaeth â hi wedi cael gwybod.
agenda-agreed-waits = Cofnodwyd. Gofynnwyd i’r lleill sy’n pennu’r agenda.
agenda-agreed-done = Mae’r agenda wedi’i phennu, ac ar ei ffordd i’r sianel.
put-open-done = Mae’r bleidlais ar agor. Mae ei cherdyn ar ei ffordd i’r sianel.
put-decided-done = Penderfynwyd drwy gonsensws. Mae’r canlyniad ar ei ffordd i’r sianel.
settled-done = Cofnodwyd ar gyfer y cofnodion.
vote-closed-done = Mae’r bleidlais wedi cau. Mae’r canlyniad ar ei ffordd i’r sianel.
action-added-done = Cofnodwyd. Mae’r sawl sydd i’w wneud wedi cael gwybod.
action-finished-done = Cofnodwyd: wedi’i wneud.
meeting-closed-done = Mae’r cyfarfod wedi cau. Mae ei gofnodion wedi’u drafftio o’r hyn a nodwyd: edrychwch drostynt, yna anfonwch y drafft at yr aelodau.
minutes-sent-done = Anfonwyd at bob aelod.
correction-done = Cofnodwyd. Mae’r ysgrifenyddiaeth wedi cael gwybod.
minutes-approved-done = Cofnodwyd: mae’r cofnodion wedi’u cymeradwyo.

finding-no-such-meeting-here = Nid oes cyfarfod o’r fath yn y man gwaith Slack hwn
    .next = I weld eich rhai chi, teipiwch /quorate meeting.
finding-not-at-the-meeting = Dim ond y rhai sydd wedi’u nodi yn bresennol sy’n pleidleisio mewn cyfarfod, ac nid ydych chi
    .next = Os ydych yma, tapiwch “Rwyf yma” ar neges y cyfarfod yn y sianel, ac yna pleidleisiwch eto. Neu gofynnwch i’r sawl sy’n cynnal y cyfarfod nodi hynny.
finding-meeting-over = { $state ->
    [stood-down] Mae’r cyfarfod hwn wedi’i ganslo: { $held_at }
   *[closed] Mae’r cyfarfod hwn wedi dod i ben: { $held_at }
 }
    .next = Ar gyfer y cyfarfod nesaf, teipiwch /quorate meeting.
finding-meeting-not-begun = Nid yw’r cyfarfod wedi dechrau
    .next = Gall y sawl sy’n ei gynnal ei ddechrau ar ei ddiwrnod: “Cynnal y cyfarfod”.
finding-meeting-begun = Mae’r cyfarfod wedi dechrau eisoes
    .next = Mae ei neges yn y sianel.
finding-meeting-not-yet = Mae’r cyfarfod hwn wedi’i alw ar gyfer yr amser hwn: { $held_at }. Gall ddechrau o’r amser hwn ymlaen: { $begins_at }
    .next = Dechreuwch ef bryd hynny: bydd pobl yn dod ar yr amser a roddwyd iddynt.
finding-before-its-time = Mae’r cyfarfod yn dechrau ar yr amser hwn, ac nid yw’n trafod dim cyn hynny: { $held_at }
    .next = Tan hynny gallwch nodi pwy sydd yma.
finding-meeting-long-past = Roedd y cyfarfod hwn wedi’i alw ar gyfer yr amser hwn: { $held_at }. Mae hynny’n rhy bell yn ôl i benderfynu dim ynddo
    .next = Os yw i’w gynnal o hyd, symudwch ef i ddiwrnod arall: yna rhoddir rhybudd eto. Os nad yw, cansliwch ef, neu caewch ef os yw wedi dechrau.
finding-meeting-dispersed = Amser y cyfarfod hwn oedd { $held_at }, ac nid oes neb yn yr ystafell nawr
    .next = Mae’r pleidleisiau a fwriwyd yno’n cyfrif. Gall cadeirydd y cyfarfod gau’r bleidlais; bydd yr hyn sydd ar ôl ar yr agenda nesaf.
finding-not-in-the-notice = Nid oedd “{ $title }” yn hysbysiad y cyfarfod hwn, a rhaid i’r hysbysiad enwi’r hyn a benderfynir
    .next = Gallwch ei drafod yma, a phenderfynu arno yn y cyfarfod nesaf.
finding-not-the-caller = Dim ond yr aelod a alwodd y cyfarfod hwn all ei symud
    .next = Gofynnwch i’r aelod hwnnw; neu galwch gyfarfod arall.
finding-meeting-has-answered = Mae ar gofnod beth a ddywedodd y cyfarfod hwn pan ofynnwyd iddo gadarnhau, felly cafodd ei gynnal: { $held_at }
    .next = Os digwyddodd mwy yno, dechreuwch ef a chofnodwch hynny. Os na chafodd ei gynnal, gall y rhai a gyfrifwyd yno ddweud hynny (“Nid yw hynny’n gywir”).
finding-another-meeting = Mae cyfarfod arall yn dal i gael ei gynnal: { $held_at }
    .next = Caewch hwnnw yn gyntaf.
finding-not-running-it = Dim ond y cadeirydd arferol ({ $chair }), is-gadeirydd neu’r ysgrifenyddiaeth all wneud hynny
    .next = Gofynnwch i un ohonynt.
finding-not-the-presider = Dim ond cadeirydd y cyfarfod sy’n cau pleidlais
    .next = Gofynnwch i’r cadeirydd; neu nodwch pwy sy’n cadeirio nawr.
finding-not-with-this-body = Dim ond aelodau’r corff hwn, y rhai sydd hefyd yn bresennol a’i swyddogion all wneud hynny
    .next = Os dylech berthyn iddo, rhowch wybod i’r ysgrifenyddiaeth.
finding-presider-not-there = Rhaid i gadeirydd y cyfarfod fod yma, ac nid yw’r sedd hon wedi’i nodi yn bresennol: { $seat }
    .next = Nodwch pwy sydd yma, ac yna pwy sy’n cadeirio.
finding-not-to-preside = Pan fydd y swyddog hwn i ffwrdd ({ $chair }), ni chaiff yr aelod hwn gadeirio: { $seat }
    .next = Dewiswch aelod arall sydd yma.
finding-seat-vacant = Nid oes neb yn y sedd hon: { $seat }
    .next = Dewiswch sedd arall.
finding-alternate-at-the-meeting = Mae rhywun yn gweithredu yn y sedd hon yn y cyfarfod ({ $alternate }): { $seat }
    .next = Teipiwch /quorate acting a thapio “Rwy’n ôl”, i ofyn am eich sedd; neu gall y sawl sy’n cynnal y cyfarfod ei rhoi’n ôl rhwng dwy eitem (“Pwy sydd yma”).
finding-alternate-is-there = Mae { $person } yma ar ran { $seat }
    .next = Os yw’r person hwn wedi gadael, nodwch hynny yn gyntaf (“Pwy sydd yma”).
finding-member-is-there = Mae { $seat } wedi’i nodi yn bresennol, ac yn cadw’r sedd
    .next = Os yw’r aelod wedi gadael, nodwch hynny yn gyntaf (“Pwy sydd yma”).
finding-presides-over-a-vote = Mae { $seat } yn cadeirio, ac mae pleidlais ar agor
    .next = Gall y cadeirydd ddweud ei fod yn gadael, neu gau’r bleidlais yn gyntaf. Os na chlywir mwy, gallwch nodi hynny o’r amser hwn ymlaen: { $begins_at }.
finding-chair-presides = Mae { $seat } yma ac yn cadeirio
    .next = Gall y cadeirydd drosglwyddo’r gadair: “Cynnal y cyfarfod”. Os yw wedi gadael, nodwch hynny yn gyntaf.
finding-not-confirmed = Nid yw { $seat } wedi cadarnhau eto pwy a’ch anfonodd: gallwch bleidleisio, ac mae hyn yn aros tan hynny
    .next = Mae’r cwestiwn yn negeseuon yr aelod. Gall unrhyw aelod ei ddweud hefyd.
finding-not-sent = Mae { $seat } yn dweud nad anfonwyd { $person }
    .next = Gall yr aelod enwi’r person hwn gyda /quorate alternate, os camgymeriad oedd hynny.
finding-not-the-member = Dim ond yr aelod y gweithredodd rhywun ar ei ran sy’n dweud a anfonwyd y person hwnnw
    .next = Os bydd rhywun yn gweithredu yn eich sedd chi, byddwch yn cael neges eich hun.
finding-vote-still-open = Mae’r bleidlais ar { $ref } ar agor o hyd
    .next = Gall cadeirydd y cyfarfod ei chau: “Cynnal y cyfarfod”.
finding-item-settled = Mae “{ $title }” wedi’i thrafod, neu ni ellir rhoi dim odani
    .next = Trafodwch eitem arall, neu ychwanegwch un newydd.
finding-agenda-still-empty = Nid oes dim ar yr agenda eto, felly nid oes dim i gytuno arno
    .next = Ychwanegwch eitem, neu arhoswch nes i rywun wneud hynny.
finding-not-your-papers = Mae papurau ar gyfer “{ $title }” yn cael eu hychwanegu gan y sawl a ddaeth â’r eitem, a chan yr ysgrifenyddiaeth, nes ei thrafod
    .next = Anfonwch eich un chi at yr ysgrifenyddiaeth.
finding-link-unreadable = Rhowch ddolen sy’n dechrau â https://
    .next = Copïwch hi o’r man lle cedwir y papur.
finding-papers-too-many = Nid oes lle i ragor o bapurau ar yr eitem hon
    .next = Rhowch nhw mewn ffolder, a rhowch y ddolen i honno.
finding-agenda-not-agreed = Nid yw’r agenda wedi’i phennu eto, felly ni all fod allan
    .next = Gofynnwch yn gyntaf i’r rhai sy’n ei phennu gytuno arni.
finding-papers-sent-already = Mae rhywun wedi dweud eisoes fod yr agenda a’r papurau allan
    .next = Nid oes angen i chi wneud dim.
title-paper = Ychwanegu papur
submit-paper = Ychwanegu
paper-item = Ar gyfer pa eitem?
paper-title = Beth yw enw’r papur?
paper-link = Y ddolen iddo
papers-late = Aeth yr agenda a’r papurau allan { $days ->
    [one] ddiwrnod
    [two] { $days } ddiwrnod
   *[other] { $days } diwrnod
} yn hwyr{ $cited }.
papers-none = Heb bapurau eto: { $items }.
papers-out-sure = Bydd y sianel yn cael yr agenda gyda’i phapurau, a chofnodir pryd yr aethant allan.
papers-out-done = Cofnodwyd: mae’r agenda a’r papurau allan.
button-next-agenda = Rhoi ar yr agenda nesaf
to-meeting-done = Mae ar agenda’r cyfarfod { MEDDAL($date) }.
to-meeting-done-before = Mae eisoes ar agenda’r cyfarfod { MEDDAL($date) }.
to-meeting-waits = Mae agenda’r cyfarfod { MEDDAL($date) } bron yn barod. Gofynnwyd i’r rhai sy’n ei phennu a ddylai hyn fod arni.
to-meeting-waits-before = Gofynnwyd eisoes i’r rhai sy’n pennu agenda’r cyfarfod { MEDDAL($date) } a ddylai hyn fod arni.
to-meeting-none = Nid oes cyfarfod ar y gweill a all drafod hyn. Galwch gyfarfod, yna pwyswch y botwm eto.
to-meeting-none-yet = Nid oes cyfarfod ar y gweill a all drafod hyn. Pan fydd un wedi’i alw, pwyswch y botwm eto.
paper-added-done = Mae’r papur o dan yr eitem.
button-add-paper = Ychwanegu papur
button-papers-out = Mae’r agenda a’r papurau allan
finding-agenda-already-set = Mae’r agenda wedi’i phennu, ac nid oes dim wedi’i ychwanegu ers hynny
    .next = Nid oes angen i chi wneud dim.
finding-minutes-sent-already = Mae drafft y cofnodion hyn gan yr aelodau eisoes
    .next = Os oes rhywbeth yn anghywir, gofynnwch am gywiriad. Bydd o dan y cofnodion.
finding-minutes-not-due = Nid oes cofnodion o’r cyfarfod hwn i’w hanfon, eu cywiro na’u cymeradwyo nawr
    .next = Maent yn cael eu drafftio pan gaeir y cyfarfod, eu hanfon at yr aelodau, a’u cymeradwyo yn y cyfarfod nesaf.
finding-action-done = Mae hyn wedi’i wneud eisoes
    .next = Nid oes angen i chi wneud dim.
finding-not-your-action = Dim ond y sawl sydd i’w wneud, a’r rhai sy’n cynnal y cyfarfodydd, all ddweud ei fod wedi’i wneud
    .next = Gofynnwch i un ohonynt.
finding-meeting-date-missing = Dewiswch ddiwrnod ac amser
finding-declarations-unasked = Cymerwch y datganiadau o fuddiant yn gyntaf, neu ysgrifennwch yma sut y gofynnwyd amdanynt; aelodau sydd yma a heb ateb: { $count }
    .next = Mae eitem ar eu cyfer ar yr agenda, y gellir ei thrafod nawr.
declared-how = Sut y gofynnwyd am ddatganiadau{ $cited }?
    .hint = Heb ateb: { $seats }. Bydd yr hyn a ysgrifennwch yn mynd i’r cofnodion ac yn gorffen yr eitem honno.
finding-recused-on-matter = Yn ôl dyfarniad mae gennych wrthdaro buddiannau ar y mater hwn, yn { $ref }, felly nid ydych yn ei benderfynu ar eich pen eich hun
    .next = Gadewch i’r aelodau bleidleisio arno: teipiwch /quorate open.
finding-not-all-voted = Yma, a heb bleidleisio eto: { $seats }
    .next = Gofynnwch iddynt nawr. Yna gallwch gau’r bleidlais hebddynt; mae’r canlyniad yn eu henwi.
finding-proxy-not-cast = Nid yw’r bleidlais drwy brocsi wedi’i bwrw eto ar ran: { $seats }
    .next = Gofynnwch nawr i’r aelod sy’n dal y procsi. Yna gallwch gau’r bleidlais hebddi.
finding-chair-ruled-out = Dyfarnwyd na chaiff y sawl sydd yn y gadair gymryd rhan yn yr eitem hon: { $seat }
    .next = Agorwch “Cynnal y cyfarfod” a throsglwyddwch y gadair ar gyfer yr eitem hon yn gyntaf.
finding-recorder-ruled-out = Rydych wedi’ch eithrio o’r mater hwn, felly ni chewch roi cynnig arno na chofnodi ei gadarnhau
    .next = Gofynnwch i’r sawl sy’n cadeirio’r eitem hon, neu i’r ysgrifennydd, wneud hynny.
finding-new-chair-ruled-out = Ni chaiff rhywun sydd wedi’i eithrio o’r eitem hon ei chadeirio: { $seat }
    .next = Dewiswch aelod arall sy’n bresennol.
finding-others-chair-first = Ar gyfer yr eitem hon, mae’r gadair yn mynd yn gyntaf i: { $seats }
    .next = Dewiswch o blith y rhai a enwir.
finding-proxy-against = Nid yw pawb yn cytuno. Mae rhywun nad yw yma yn pleidleisio yn erbyn drwy brocsi
    .next = Dewiswch ei fod yn mynd i bleidlais: mae’r procsi’n cyfrif yno.
finding-consensus-unsaid = Dywedwch a geisiwyd consensws, ac a gafwyd un
finding-due-unreadable = Ni ellir darllen y diwrnod hwn. Dewiswch ef eto
finding-partner-absent = Nid yw { $organisation } yma ac nid yw wedi anfon safbwynt, felly nid oes cam gweithredu i neb o’r partner hwnnw
    .next = Gofynnwch ar ôl y cyfarfod, neu trafodwch y mater eto pan fydd y partner yno.
finding-partner-wrote = Nid yw { $organisation } yma: rhaid i gam gweithredu ar gyfer y partner gadw at yr hyn a ysgrifennwyd
    .next = Os yw’n gwneud hynny, dywedwch hynny isod.
finding-owner-missing = Dewiswch pwy sydd i’w wneud
