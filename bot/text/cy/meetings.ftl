### Meetings, agendas and minutes on screen.

money-label = Cofnod ariannol
send-minutes-title = Anfon y drafft at yr aelodau?
send-minutes-sure = Bydd pob aelod yn ei gael ar unwaith. Ar ôl hynny ni ellir golygu’r nodiadau yma; gall aelodau ofyn am gywiriadau.
send-minutes-yes = Ei anfon
approve-minutes-title = A wnaeth y cyfarfod eu cymeradwyo?
approve-minutes-sure = Mae cyfarfod yn cymeradwyo cofnodion yr un diwethaf, gyda chworwm. Ni ellir dadwneud hyn.
approve-minutes-yes = Do, eu cymeradwyo

## Meeting answers

meetings-none = Nid oes cyfarfod wedi’i alw. I alw un, teipiwch /quorate meeting new.
meeting-meant = Mae hyn am gyfarfod { $body }, { $moment }.

## Attending

attendance-both = Yn y ddwy restr: { $names }. Tynnwch nhw allan o un.
attendance-done = Cadwyd. Mae’r cworwm yn gyfredol.
everybody-done = Mae pawb wedi’u nodi yn bresennol, heblaw’r rhai y gwyddys nad ydynt yma. Os oes rhywun ar goll, tynnwch yr enw allan: “Pwy sydd yma”.
nobody-declares-done = Cofnodwyd: nid oes gan neb sydd yma ddim arall i’w ddatgan.
acting-done = Cadwyd. Gall y person hwn bleidleisio yn y sedd honno. Os nad oedd yr aelod wedi enwi’r person, gofynnwyd i’r aelod.
preside-done = Cadwyd. Mae’r sianel yn gweld pwy sy’n cadeirio.

## Beforehand

nothing-to-declare-done = Cofnodwyd: nid oes gennych ddim i’w ddatgan ar gyfer y cyfarfod hwn.
view-shared-done = Cofnodwyd. Mae gan y cadeirydd, a bydd yn ei gweld eto pan drafodir yr eitem.

## Calling

meeting-moved-done = Symudwyd. Mae hysbysiad o’r diwrnod newydd ar ei ffordd i’r sianel, at bob aelod ac at bob gwestai.
noted-expected = Cofnodwyd: byddwch yno.
noted-present = Rydych wedi’ch nodi yn bresennol.
noted-apologies = Mae eich ymddiheuriadau wedi’u nodi.
noted-left = Mae wedi’i nodi eich bod wedi gadael.
meeting-called-done = Mae’r cyfarfod wedi’i alw. Mae’r hysbysiad ar ei ffordd i’r sianel, at yr aelodau ac at yr ysgrifenyddiaeth.
stand-down-asked-done = Cofnodwyd. Gofynnwyd i’r lleill y mae angen eu cytundeb.
stood-down-done = Mae’r cyfarfod wedi’i ganslo. Mae pawb yn cael gwybod.
meeting-begun-done = Mae’r cyfarfod wedi dechrau. Mae’r sianel yn gweld pwy sydd yma a beth sy’n cael ei drafod.
item-taken-done = Cofnodwyd. Mae’r eitem hon yn cael ei thrafod nawr.

## Files

file-comes = Byddwch yn ei gael mewn eiliad, yn eich negeseuon gyda Quorate.
file-none = Nid oes dim yma y gallwch ei gael fel ffeil. Mae dogfennau ar gyfer y rhai sy’n perthyn i gorff.

## Inviting

invite-guest-done = Cofnodwyd. Bydd y cofnodion yn dweud a ddaethant.
invite-done = Cofnodwyd. Mae’r person wedi cael gwybod.
take-back-done = Cofnodwyd. Mae’r person wedi cael gwybod bod y gwahoddiad wedi’i dynnu’n ôl.

## Minutes

copies-none-wanted = Nid yw’r cylch gorchwyl yn gofyn am gopïau o’r cofnodion hyn: dim ond at yr aelodau y maent yn mynd.
copies-not-closed = Nid yw’r cyfarfod wedi dod i ben eto, felly nid oes cofnodion i’w hanfon.
minutes-copied-done = Cofnodwyd: gan bwy y mae’r cofnodion, ers pryd a sut.
minutes-released-done = Cofnodwyd. Mae’r aelodau’n eu cael yn y sianel.
copies-going-done = Mae’r negeseuon e-bost ar eu ffordd. Mae tudalen y cofnodion yn dangos pwy sydd wedi cael un. Os na ellir danfon un, bydd yr ysgrifenyddiaeth yn cael gwybod.
minutes-nothing = Nid oes cofnodion eto: nid oes yr un cyfarfod wedi’i gau.
correction-answered-done = Cofnodwyd yn y cofnodion. Mae’r aelod wedi cael gwybod.
notes-amended-done = Cadwyd. Bydd yr aelodau’n eu gweld pan anfonir y drafft.
correction-done = Cofnodwyd. Mae’r ysgrifenyddiaeth wedi cael gwybod.

## Papers

papers-out-done = Cofnodwyd: mae’r agenda a’r papurau allan.
paper-added-done = Mae’r papur o dan yr eitem.

## Running

confidential-done = Cofnodwyd. Mae’r eitem yn gyfrinachol nawr, gyda’i phapurau, ei phenderfyniadau a’i chofnodion.
confidential-ended = Cofnodwyd. Nid yw’r eitem yn gyfrinachol. Mae pawb yn ei darllen fel unrhyw un arall.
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
minutes-approved-done = Cofnodwyd: mae’r cofnodion wedi’u cymeradwyo.

## Agenda

item-invited = Gwahoddwyd ar gyfer yr eitem hon: { $names }
item-and = { $first }. { $second }
item-late = Daeth yn hwyr, oddi wrth { $who }.
agenda-set = Mae agenda’r cyfarfod wedi’i phennu: { $moment }.
agenda-asked-late = Mae { $who } wedi dod â “{ $item }” ar gyfer cyfarfod { $body }, { $moment }. Daeth yn hwyr, ac ni fydd ar yr agenda oni bai eich bod yn cytuno{ $cited }.
agenda-agreed-by-you = Rydych wedi cytuno i’r agenda fel y mae.
cut-agenda = Mae mwy nag sy’n ffitio yma.
button-agree-agenda = Cytuno i’r agenda
button-leave-out = Gadael yr eitem hon allan

## Attendance

button-invite = Gwahodd gwestai
button-look-again = Diweddaru
chair-handed-you = Chi yw cadeirydd y cyfarfod hwn nawr: { $meeting }. { $who } sydd wedi nodi hynny. Chi sy’n cau ei bleidleisiau.
chair-handed-you-item = Chi sydd yn y gadair ar gyfer un eitem yn y cyfarfod hwn: { $meeting }. { $who } sydd wedi nodi hynny. Chi sy’n cau ei phleidleisiau.
chair-handed-on-item = { $presides } sydd yn y gadair ar gyfer un eitem yn y cyfarfod hwn: { $meeting }. { $who } sydd wedi nodi hynny.
chair-handed-on = { $presides } yw cadeirydd y cyfarfod hwn nawr: { $meeting }. { $who } sydd wedi nodi hynny.
run-as-of = Fel yr oedd am { $time }. Gall eraill fod wedi dod neu adael ers hynny.
button-everybody = Mae pawb yma
button-attendance = Pwy sydd yma
button-acting = Rhywun yn lle aelod
button-preside = Pwy sy’n cadeirio
attendance-intro = Ychwanegwch bawb sydd wedi cyrraedd. Tynnwch allan bawb sydd wedi gadael.
attendance-here = Pwy sydd yma?
attendance-takes-over = Os ychwanegwch aelod y mae rhywun arall ({ $alternate }) yma yn lle’r aelod hwnnw, mae’r aelod yn cymryd drosodd.
attendance-deputy = { $name } ({ $alternate }), { $seat }
attendance-apologies = Pwy sydd wedi anfon ymddiheuriadau?
acting-intro = Nodwch yma pwy sy’n gweithredu yn lle aelod. Mae’n cyfrif tuag at y cworwm ac yn pleidleisio yn y sedd honno{ $cited }. Os nad yw’r aelod wedi enwi’r person hwn yma, gofynnir i’r aelod ar unwaith, ac nid oes canlyniad yn dibynnu arno nes i’r aelod gadarnhau.
acting-seat = Ym mha sedd?
acting-person = Pwy yw’r person ({ $alternate })?
preside-intro = Cadeirydd y cyfarfod sy’n dyfarnu ar wrthdaro buddiannau ac yn cau pleidleisiau.
preside-item-intro = Ar gyfer yr eitem bresennol yn unig y mae hyn. Daw’r trosglwyddo i ben gyda’r eitem.
preside-seat = Pwy sy’n cadeirio?
preside-nobody = Nid oes neb wedi’i nodi yn bresennol eto. Nodwch yn gyntaf pwy sydd yma.

## Before vote

item-recused = Heb ran yn yr eitem hon, oherwydd gwrthdaro buddiannau: { $seats }
vote-quorum = Ar yr eitem hon: { $said }
reach-label = Cyn ei roi i’r cyfarfod
reach-too-few = { $kind }. Pleidleisiau yma: { $votes }. Angen o blaid: { $needed }. Oni bai bod rhywun arall yn dod, ni all pleidlais ei dderbyn.
reach-consensus = Gall y cyfarfod dderbyn o hyd yr hyn y mae pawb yma yn cytuno arno.
reach-remote = Gall fynd i bleidlais rhwng cyfarfodydd yn lle hynny.
money-others = A oes rhywun arall yma’n dweud ei fod yn gwario arian?
money-others-plan = A oes rhywun arall yma’n dweud nad yw yn y cynllun?
money-others-none = Nac oes. Rwyf wedi gofyn i bawb sydd yma
item-in-dispute = Heb gytundeb am yr eildro ({ $ref }), felly’r weithdrefn anghydfod sy’n delio â hi{ $cited }. Gellir pleidleisio arni eto pan fydd honno wedi dod i ben.
item-dispute-ended = Sut y daeth yr anghydfod i ben: { $note }

## Buttons

approve-minutes-open = { $count ->
    [one] Nid oes ateb i un cywiriad eto.
   *[other] Cywiriadau heb ateb eto: { $count }.
}

## Closing

money-line-budget = O “{ $budget }”.
money-urgent = Penderfynwyd ar frys, gan un person: { $decision }.
money-line = { $decision } Swm: { $amount }.
money-line-unsaid = { $decision } Swm: heb ei enwi.
money-ratified = Cadarnhawyd: { $decision }.
money-not-ratified = Heb ei gadarnhau: { $decision }.
money-none = Dim i’w gofnodi.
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

## Confidences

button-confidential = Cyfrinachol…
confidential-intro = Mae’r aelodau’n darllen eitem gyfrinachol yn gyfan, oni bai nad ydynt yn cymryd rhan ynddi. Mae pawb arall yn darllen dim ond bod un, a pham y mae’n gyfrinachol.
confidential-item = Pa eitem?
confidential-marked = { $title } (cyfrinachol)
confidential-reason = Pam y mae’n gyfrinachol?
    .hint = Mae pawb yn darllen y rheswm hwn. Gadewch ef yn wag os nad yw’r eitem yn gyfrinachol wedi’r cyfan.

## Dates

button-date-choose = Dewis { $day }
dates-title = Dyddiadau ar gyfer: { $kind }
dates-of = Dyddiadau a awgrymir. Corff: { $body }.
dates-rhythm = { $count ->
    [one] Mae’r cylch gorchwyl am gael cyfarfod bob mis{ $cited }.
   *[other] Mae’r cylch gorchwyl am gael cyfarfod bob { $count } mis{ $cited }.
 }
dates-no-rhythm = Nid yw’r cylch gorchwyl yn dweud pa mor aml i gyfarfod, felly mae mis rhwng y rhain.
dates-usual = Diwrnod arferol: { $day }.
dates-usual-unread = Y diwrnod arferol yn ôl y cylch gorchwyl yw “{ $day }”. Nid yw hynny’n un diwrnod o’r wythnos, felly mae’r rhain yn dilyn diwrnod y cyfarfod diwethaf.
dates-last = Y cyfarfod diwethaf sy’n hysbys: { $day }.
dates-latest = Rhaid cynnal y cyfarfod nesaf erbyn { $day }.
dates-after = {": "}
dates-none = Nid yw’r cylch gorchwyl na chyfarfod cynharach yn dweud ar ba ddiwrnod o’r wythnos y mae’r corff yn cyfarfod. Dewiswch ddiwrnod yn y ffurflen.
dates-moved-soon = Mae’r diwrnod arferol, { $day }, wedi mynd heibio neu’n gadael rhy ychydig o amser i’r rhybudd.
dates-moved-holiday = Mae’r diwrnod arferol, { $day }, yn ŵyl banc neu’n ddiwrnod rhydd.
dates-moved-taken = Mae gan y corff gyfarfod eisoes ar y diwrnod arferol: { $day }.
dates-late = Mae hyn yn hwyrach nag y mae’r cylch gorchwyl yn ei ganiatáu: rhaid cynnal y cyfarfod nesaf erbyn { $day }.

## Forms

put-looked-at = Beth wnaethoch chi edrych arno cyn penderfynu?
    .hint = Ar gyfer y cofnodion: ffigurau, adroddiad, arolwg.
put-text = Beth sydd i’w benderfynu?
    .hint = Brawddeg gyfan y gellir ei gweithredu: “Bod pob practis yn cynnal un clinig ffliw ym mis Ionawr.”
put-replaces = Pa benderfyniad y mae hwn yn ei ddisodli?
    .hint = Gadewch hwn yn wag ar gyfer cynnig ar wahân. Os caiff y cynnig hwn ei dderbyn, daw’r penderfyniad a ddewiswch i ben ac ni fydd ei gost yn cyfrif.
call-body = Pa gorff sy’n cyfarfod?
call-kind = Pa fath o gyfarfod?
call-date = Ar ba ddiwrnod?
call-time = Am faint o’r gloch?
    .hint = Amser lleol.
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
settle-goes-on = Nid oedd penderfyniad, felly bydd ar yr agenda nesaf heb i chi wneud dim{ $cited }.
settle-in-dispute = Heb gytundeb am yr eildro, felly’r weithdrefn anghydfod sy’n delio â hi nawr{ $cited }.
settle-note = Ar gyfer y cofnodion
    .hint = Yr hyn a ddywedwyd ac y cytunwyd arno, mewn ychydig frawddegau.
action-words = Beth sydd i’w wneud?
    .hint = Mewn un frawddeg.
action-owner = Pwy sy’n ei wneud?
action-keeps = A yw’n ymrwymo partner nad yw yma?
action-keeps-yes = Ydy, ac mae’n cadw at yr hyn a ysgrifennodd y partner hwnnw
action-due = Erbyn pryd?
correct-words = Beth sy’n anghywir?
    .hint = Dywedwch beth ddylai fod yno. Bydd eich geiriau o dan y cofnodion.

## Invitations

invite-intro = Gall gwesteion siarad{ $cited }. Nid ydynt yn pleidleisio nac yn cyfrif tuag at y cworwm. Byddaf yn rhoi gwybod iddynt pryd a ble, ac ar gyfer beth.
invite-item = Ar gyfer beth mae’r gwahoddiad?
invite-person = Pwy yw’r gwestai?
invite-whole = Y cyfarfod cyfan
invite-name = Ddim yn y Slack hwn? Enw’r person, ac o ble y daw
    .hint = Er enghraifft: Ann Lee, Age Cymru. Mae’r gwahoddiad ar gyfer y cyfarfod cyfan. Rhowch wybod i’r person eich hun.
invited-to-all-no-vote = Gallwch siarad{ $cited }. Nid ydych yn pleidleisio nac yn cyfrif tuag at y cworwm.
invited-lead = Mae { $who } yn eich gwahodd i gyfarfod { $body }, ar gyfer un eitem o’i agenda: { $item }
invited-no-vote = Gallwch siarad ar yr eitem hon{ $cited }. Nid ydych yn pleidleisio nac yn cyfrif tuag at y cworwm.
invite-access = A gaiff ddod i sianel y corff tra bydd yr eitem yn cael ei thrafod?
    .hint = Yna gall ddarllen popeth a ddywedwyd yno erioed. Byddaf yn tynnu’r person o’r sianel ar ôl yr eitem.
invite-access-yes = Caiff, a darllen y cyfan
invite-access-no = Na chaiff
invited-line = { $who }, ar gyfer: { $item }
button-take-back-invitation = Tynnu’r gwahoddiad hwn yn ôl
invitation-over = Mae’r gwahoddiad hwn wedi’i dynnu’n ôl.
guest-by-hand-in = Nid oedd modd i mi ychwanegu { $who } at y sianel ar gyfer yr eitem yng nghyfarfod { $body }, { $moment }. Dywed Slack: { $why }. Ychwanegwch y person eich hun: teipiwch /invite gyda’r enw yn y sianel, a’i dynnu ar ôl yr eitem.
guest-by-hand-out = Nid oedd modd i mi dynnu { $who } o’r sianel ar ôl yr eitem yng nghyfarfod { $body }, { $moment }. Dywed Slack: { $why }. Tynnwch y person eich hun: teipiwch /remove gyda’r enw yn y sianel.
meeting-state-stood-down = Mae’r cyfarfod wedi’i ganslo.
item-became-not-taken = Heb ei thrafod yn y cyfarfod hwn.

## Items

item-noting = I’w nodi, penderfynwyd gan un person ers y cyfarfod diwethaf: { $decision }
item-confidential = { $title } (cyfrinachol: { $reason })
item-asks = { $title } ({ $asks })
item-asks-approve = i’w gymeradwyo
item-asks-note = i’w nodi
item-asks-review = i’w adolygu
item-declarations = Datganiadau o fuddiant
item-minutes = Cofnodion y cyfarfod, { $date }
item-sum = { $title }, { $amount }
item-line = { $title } – { $state }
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
item-on-agenda = Mae ar yr agenda.
item-now = Yr eitem hon: { $state }.
item-chaired-by = Yn y gadair ar gyfer yr eitem hon: { $who }

## Meeting

meeting-moved-from = Y dyddiad cyn ei symud: { $was }.
sent-until = Os na allwch ddod, dywedwch erbyn { $moment } pwy sy’n dod yn eich lle ({ $alternate }).
sent-too-late = Mae’n rhy hwyr i enwi rhywun yn eich lle ({ $alternate }): roedd yn rhaid gwneud hynny erbyn { $moment }.
meeting-state-missed = Mae ei ddiwrnod wedi mynd heibio, ac ni ddechreuodd neb ef yma. A gafodd ei gynnal?
notice-place = Ble: { $place }
notice-lasts = Am ba hyd: { $length }
notice-by = Galwyd gan: { $who }.
notice-matters = I’w drafod
you-said-expected = Rydych wedi dweud y byddwch yno.
you-said-apologies = Rydych wedi anfon eich ymddiheuriadau.
vote-too-few = Pleidleisiau yma: { $votes }. Angen o blaid: { $needed }. Oni bai bod rhywun arall yn dod, ni all y bleidlais hon ei dderbyn.
item-current = Nawr: { $item }
agenda-label = Agenda
button-will-come = Byddaf yno
button-apologies = Anfon fy ymddiheuriadau
button-here = Rwyf yma
button-leave = Rwy’n gadael

## Motions

motion-proposer = Pwy sy’n cynnig?
motion-seconders = Pwy sy’n eilio?
motion-hint = Mae angen eu cefnogaeth cyn ei roi gerbron{ $cited }.
motion-hint-some = Mae angen eu cefnogaeth ar rai mathau o benderfyniad cyn eu rhoi gerbron{ $cited }.
motion-proposed = Cynigiwyd gan { $who }.
motion-seconded = Cynigiwyd gan { $who }, eiliwyd gan { $others }.

## Moving

move-meeting-intro = Mae’r agenda, yr ymddiheuriadau, y gwesteion a’r datganiadau yn mynd gydag ef.
move-meeting-place = Newidiwch ef dim ond os yw’r cyfarfod yn rhywle arall.
meeting-moved-kept = Mae’r agenda, yr ymddiheuriadau, y gwesteion a’r datganiadau yn mynd gydag ef.
meeting-moved-again = Cafodd ei symud unwaith eto. Dyddiad newydd: { $moment }.

## Pages

button-move-meeting = Symud i ddiwrnod arall
meeting-begins = Gall ddechrau o’r amser hwn ymlaen: { $moment }.
meeting-missed-how = Os cafodd, dechreuwch ef nawr, a nodwch pwy oedd yno a beth oedd y penderfyniadau. Os na chafodd, cansliwch ef.
which-meeting = Pa gyfarfod sydd dan sylw?
agenda-of = { $kind }, am { $time }.
agenda-waits = Heb ei phennu eto. Mae angen cytundeb y rhain o hyd: { $seats }.
agenda-not-set = Heb ei phennu eto.
agenda-complete = Mae’r agenda wedi’i phennu.
agenda-empty = Nid oes neb wedi ychwanegu eitem eto. Daw datganiadau, cofnodion cynharach a phenderfyniadau i’w cadarnhau ar yr agenda ohonynt eu hunain.
late-waiting = Daeth yn hwyr, heb fod ar yr agenda eto: { $items }. { $count ->
    [one] Mae’n aros
   *[other] Maent yn aros
 } am gytundeb y rhain: { $people }.
late-now = Daeth yn hwyr, heb fod ar yr agenda eto: { $items }.
meetings-label = Cyfarfodydd
meetings-line = { $body }, { $kind }: { $moment }. { $state }
button-stand-down = Canslo’r cyfarfod
whose-vote-to-close = Cadeirydd y cyfarfod sy’n cau’r bleidlais.
run-early = Mae’r cyfarfod yn dechrau am { $time }. Tan hynny gallwch nodi pwy sydd yma; ni ellir penderfynu dim.
button-begin = Dechrau’r cyfarfod
button-close-vote = Cau’r bleidlais
button-put = Cynnig penderfyniad
button-settle = Gorffen yr eitem hon
button-action = Nodi cam gweithredu
button-close-meeting = Cau’r cyfarfod
button-agree-late = Cytuno i’w rhoi ar yr agenda
take-item = Trafod eitem arall
close-vote-title = Cau’r bleidlais hon?
close-vote-sure = { $voted ->
    [one] Un bleidlais hyd yma.
   *[other] Pleidleisiau hyd yma: { $voted }.
 } Ar ôl ei chau, ni all neb bleidleisio na newid pleidlais, a chyhoeddir y canlyniad.
title-run = Cynnal y cyfarfod
title-agenda = Agenda
hand-over-needed = Mae’r sawl sydd yn y gadair wedi’i eithrio o’r eitem hon. Trosglwyddwch y gadair cyn penderfynu arni.
button-hand-over = Trosglwyddo’r gadair
button-petition-ask = Gofyn am gyfarfod

## Papers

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
button-add-paper = Ychwanegu papur
button-papers-out = Mae’r agenda a’r papurau allan

## Recalled

report-missing = Dim ers { $day }: { $report }{ $cited }.
report-never = Heb ei wneud eto: { $report }{ $cited }.
recalled-label = I ddod yn ôl atynt
button-matters = Risgiau a materion
matter-risk = Risg: { $title }
matter-attention = Angen sylw: { $title }
matter-for = { $matter } (at sylw { $whom })
matter-since = { $matter }, ar agor ers { $date }

## Standing down

stood-down-why = Y rheswm: { $reason }
meeting-is-held = Mae’n cael ei gynnal, neu wedi’i gynnal.

## Who is there

meeting-presiding = Cadeirydd y cyfarfod: { $who }.
meeting-stands-in = Cadeirydd y cyfarfod: { $who }, yn lle’r cadeirydd arferol ({ $chair }).
meeting-nobody-presides = Nid oes cadeirydd i’r cyfarfod eto.
meeting-unconfirmed = Heb gadarnhad gan yr aelod: { $names }.
meeting-guests-expected = Gwesteion a ddisgwylir: { $names }.
meeting-guests-missing = Gwahoddwyd, ond heb fod yno: { $names }.
meeting-not-sent = Heb gyfrif: { $person }, a nodwyd fel { $alternate }. Mae { $member } yn dweud nad anfonwyd y person hwn.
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
left-at = { $who }, am { $time }

## Actions

actions-label = Camau gweithredu
actions-none = Nid oes cam gweithredu ar agor.
actions-more = { $count ->
    [one] Mae un cam gweithredu arall ar agor.
   *[other] Camau gweithredu eraill ar agor: { $count }.
 }
action-line = { $words } – { $who }
action-line-due = { $words } – { $who }, erbyn { $day }
action-done = (wedi’i wneud)
action-kept = (Yn unol â’r hyn a ysgrifennodd y partner absennol ymlaen llaw.)
action-late = Hwyr:

## Copies

copies-label = Copïau o’r cofnodion
copies-due = I’w hanfon at y canlynol erbyn { $day }{ $cited }: { $office }.
copies-once-approved = Pan fydd y cyfarfod nesaf wedi cymeradwyo’r cofnodion hyn, byddant yn mynd at y canlynol{ $cited }: { $office }.
copies-late = Hwyr: mae’r diwrnod wedi mynd heibio.
copies-nobody = Nid oes neb wedi’i enwi: { $office }. Enwch rywun yn gyntaf: teipiwch /quorate appoint.
copy-missing = { $who }: heb eu hanfon eto
copy-sent = { $who }: anfonwyd { MEDDAL($day) }, { $way }
copy-way-email = drwy e-bost
copy-way-post = drwy’r post
copy-way-hand = â llaw
copy-way-mail = Sut?
copy-way-email-sent = Rwyf wedi’u hanfon drwy e-bost fy hun
copy-way-post-sent = Rwyf wedi’u hanfon drwy’r post
copy-way-hand-sent = Rwyf wedi’u rhoi â llaw
copy-going = { $who }: ar ei ffordd drwy e-bost

## Copy forms

copy-way = Sut yr anfonwyd hwy?
copy-intro = Yn gyntaf anfonwch y testun isod eich hun, drwy e-bost neu’r post. Yna dywedwch yma pwy sydd wedi’i gael.
copy-recipients = At bwy yr anfonwyd hwy?
copy-text = Y testun i’w anfon
copy-intro-mail = Gall Quorate anfon y cofnodion drwy e-bost ar eich rhan. Os ydych yn eu hanfon eich hun, defnyddiwch y testun isod yn gyntaf, yna dywedwch yma sut yr aethant.
copy-recipients-mail = Pwy sy’n eu cael?
copy-way-send = Quorate yn eu hanfon nawr, drwy e-bost

## Corrections

correction-answered = Mae { $who } wedi ateb eich cywiriad i gofnodion { $body }, { $date } (“{ $words }”):
draft-again = Mae drafft { $number } o gofnodion { $body }, { $date }, yn disodli’r un sydd gennych.
correction-said = Mae { $who } yn dweud bod rhywbeth yn anghywir:
correction-became = A ydych yn newid y cofnodion?
correction-became-right = Ydw, eu cywiro
correction-became-left = Nac ydw, eu gadael fel y maent
correction-words = Beth yw eich ateb?
    .hint = Bydd yr aelod yn ei ddarllen, a bydd yn y cofnodion. Mae ei angen os gadewch hwy fel y maent.
button-answer-correction = Ateb y cywiriad
correction-notes = Y nodiadau o dan bob eitem. Newidiwch yr hyn sy’n anghywir:
correction-lead = Mae { $who } yn dweud bod rhywbeth yn anghywir yng nghofnodion drafft { $body }, { $date }:

## Drafted

minutes-released-on = Rhyddhawyd i’r aelodau { MEDDAL($day) }.
minutes-before = Ysgrifennwyd y cofnodion hyn cyn i { $body } gael Quorate. Fe’u cedwir fel y maent.
minutes-before-where = Gallwch eu darllen yma: { $where }
minutes-none = Drafft cyntaf yw’r cofnodion hyn. Nid ydynt wedi’u hanfon eto.
minutes-of-members = Mae cofnodion { $body }, { $date }, ar gyfer y rhai sy’n perthyn iddo.
minutes-being-written = Mae cofnodion { $body }, { $date }, yn cael eu hysgrifennu. Byddwch yn eu cael pan fyddant yn barod.
check-ask = Ysgrifennwch y pedwar gair hyn ar eich copi eich hun: { $check }. Os bydd rhywun yn newid cofnod y cyfarfod hwn yn ddiweddarach, ni fyddant yn cyfateb iddo mwyach.
check-noted = Rydych wedi ysgrifennu { $check }. Os bydd rhywun yn newid cofnod y cyfarfod hwn yn ddiweddarach, ni fydd y geiriau hyn yn cyfateb iddo mwyach.
button-witness = Rwyf wedi’u hysgrifennu
minutes-others = Mae rhywun arall yn gofalu amdanynt nawr. Nid oes angen i chi wneud dim.
minutes-please = Edrychwch a yw cofnodion drafft { $body }, { $date }, yn gywir.
minutes-approved-lead = Mae cofnodion { $body }, { $date }, wedi’u cymeradwyo.
button-correct = Gofyn am gywiriad
title-minutes = Cofnodion

## Letters

letter-subject-minutes = Cofnodion { $body }, { $date }
letter-subject-note = Penderfyniadau { $body }, { $date }
letter-minutes = Dyma gofnodion cymeradwy cyfarfod { $body }, { $date }. Mae dwy ffeil ynghlwm: un yn Gymraeg ac un yn Saesneg.
letter-note = Dyma benderfyniadau cyfarfod { $body }, { $date }. Nid yw’r cofnodion eu hunain wedi’u cymeradwyo eto. Mae dwy ffeil ynghlwm: un yn Gymraeg ac un yn Saesneg.
letter-why = Yn ôl y cylch gorchwyl, mae copi’n mynd at y canlynol{ $cited }: { $office }.
letter-ask = Os dylai rhywun arall gael hwn, rhowch wybod i ysgrifenyddiaeth { $body }.
copies-refused-line = { $who }: { $why }
copies-refused-no-address = nid yw’r cyfeiriad yn bod
copies-refused-full = mae’r blwch post yn llawn
copies-refused-late = nid yw’r gweinydd post wedi derbyn y neges ers oriau
copies-refused-refused = mae’r gweinydd post yn gwrthod y neges
copies-refused-faulty = ni allai Quorate lunio’r ffeiliau. Rhowch wybod i bwy bynnag sy’n ei redeg
copies-refused-said = { $why }. Dywed y gweinydd: “{ $said }”
copies-refused-next = I newid cyfeiriad, teipiwch /quorate appoint. Yna anfonwch y cofnodion ymlaen eto.

## Notes

note-in-cy = { $title }, yn Gymraeg
note-in-en = { $title }, yn Saesneg
notes-not-in-cy = Nodiadau heb fod yn Gymraeg eto: { $count }. Gallwch anfon y drafft yr un fath.
notes-not-in-en = Nodiadau heb fod yn Saesneg eto: { $count }. Gallwch anfon y drafft yr un fath.
