## Members, appointments

title-appoint = Penodiadau
title-change-terms = Newid cylch gorchwyl
submit-appoint = Cofnodi
members-title = Aelodau { $body }
members-held = { $title }: { $who }{ $since ->
    [none] { "" }
   *[other] , ers { $since }
 }{ $until ->
    [none] { "" }
   *[other] , hyd { MEDDAL($until) }
 }
members-vacant = { $title }: gwag
members-gone = { $who } (cyfrif wedi’i gau)
members-alternates = { CAP($alternate) }: { $who }
members-no-alternate = Neb wedi’i enwi ({ $alternate })
members-chair = { CAP($chair) }
members-vice-chair = Is-gadeirydd
members-alternate-chair = Cadeirydd arall
members-no-vote = Dim pleidlais
members-coming = O { MEDDAL($day) }: { $who }
members-vacancies = { $count ->
    [one] Mae un sedd yn wag.
   *[other] Mae { $count } sedd yn wag.
 }
members-alternates-missing = { $count ->
    [one] Mae un aelod heb enwi neb ({ $alternate }).
   *[other] Mae { $count } aelod heb enwi neb ({ $alternate }).
 }
members-attending = Hefyd yn bresennol
members-officers = Swyddogion
members-outside = { $name } ({ $email }), y tu allan i’r Slack hwn
members-chair-since = { CAP($chair) }: yn y swydd ers { $day }.
members-terms-coming = Mae cylch gorchwyl newydd mewn grym o { MEDDAL($day) }.
members-none = Nid ydych yn perthyn i unrhyw gorff yma. Teipiwch hyn yn sianel corff i weld ei aelodau.
button-appoint = Penodi, neu ddod â phenodiad i ben
button-change-terms = Newid y cylch gorchwyl
button-read-terms = Darllen y cylch gorchwyl
title-terms-read = Cylch gorchwyl
terms-read-intro = Yr hyn mae eich cylch gorchwyl yn ei ddweud, i’r graddau mae Quorate yn ei ddilyn. Lle mae’r geiriau’n aneglur, mae’n dweud sut maen nhw’n cael eu darllen.
terms-read-none = Nid ydych yn perthyn i unrhyw gorff yma. Teipiwch hyn yn sianel corff i ddarllen ei gylch gorchwyl.
terms-read-elsewhere = Lle nad oes cymal yn dweud dim:
terms-read-clause = Cymal { $clause }:
terms-read-as = Sut mae’n cael ei ddarllen: { $how }
appoint-intro = Corff: { $body }. Mae’r pleidleisiau a fwriwyd yn dal i gyfrif, hyd yn oed os bydd aelod yn gadael.
appoint-body = Corff
appoint-what = Beth sydd wedi newid?
appoint-what-takes = Mae rhywun yn cymryd lle yn y corff
appoint-what-leaves = Mae rhywun yn gadael ei le yn y corff
appoint-place = Lle
appoint-place-held = { $title } ({ $who })
appoint-place-vacant = { $title } (gwag)
appoint-person = Person
    .hint = Pwy sy’n cymryd y lle. Os oes sawl un yn y swydd: pwy sy’n ei gadael.
appoint-since = O ba ddiwrnod?
    .hint = Heddiw, os gadewch yn wag.
appoint-until = Tan ba ddiwrnod?
    .hint = Y diwrnod olaf, os oes un.
appoint-agreed = Pwy gytunodd ar hyn, a phryd?
    .hint = Er enghraifft: cyfarfod 14 Ebrill 2026, cofnod 7.
appoint-nobody = Nid ydych yn gofalu am unrhyw gorff yma. Ysgrifenyddiaeth corff, neu’r un sy’n ei gadeirio, sy’n penodi pobl.
seat-follows = { $who } sydd bellach yn arwain { $of }, ac felly’n cymryd y lle hwn o { MEDDAL($day) } ymlaen ({ $body }): { $place }.
seat-follows-before = { $who } oedd yno tan hynny.
appointed-now = Cofnodwyd: mae { $who } yn y swydd o { MEDDAL($day) }. Bydd y person a’r sianel yn cael gwybod.
appointed-later = Cofnodwyd: bydd { $who } yn cymryd y lle { MEDDAL($day) }. Bydd y person a’r sianel yn cael gwybod.
appointment-ended-now = Cofnodwyd: mae { $who } wedi gadael y lle. Bydd y person a’r sianel yn cael gwybod.
appointment-ended-later = Cofnodwyd: bydd { $who } yn gadael y lle { MEDDAL($day) }. Bydd y person a’r sianel yn cael gwybod.
told-appointed = Rydych wedi’ch penodi yn y corff hwn: { $body }. Eich lle: { $place }, o { MEDDAL($day) }.
told-appointed-until = Bydd eich penodiad yn dod i ben ar ôl { $day }.
told-appointed-votes = Gallwch bleidleisio nawr. Ar agor: { $votes }.
told-appointed-vote = “{ $title }”, tan { MEDDAL($moment) }
told-appointed-meeting = Cyfarfod nesaf: { $moment }.
told-appointed-agreed = Cofnodwyd gan { $by }. Cytunwyd: { $agreed }. Os yw hyn yn anghywir, rhowch wybod i { $by }.
joined = Rydych yn aelod o gorff sydd nawr yn penderfynu yma yn Slack: { $body }. Eich sedd: { $place }.
joined-chair = { $who } sy’n cadeirio.
joined-votes = Pan fydd rhywbeth i bleidleisio arno, daw gyda botymau: un tap yw eich pleidlais. Cyn cyfarfodydd cewch gwestiwn am wrthdaro buddiannau.
joined-attends = Nid oes gennych bleidlais. Cewch wybod yma am gyfarfodydd a phenderfyniadau.
joined-declare = Datganwch eich buddiannau nawr, neu dywedwch nad oes gennych rai.
button-joined-votes = Gweld beth sydd ar agor i mi
button-joined-members = Gweld pwy sydd ynddo
told-left = Bydd eich penodiad yn dod i ben { MEDDAL($day) } ({ $body }): { $place }. Mae’r pleidleisiau rydych wedi’u bwrw yn dal i gyfrif. Cofnodwyd gan { $by }: rhowch wybod os yw hyn yn anghywir.
changed-takes = Mae { $who } wedi’i benodi neu ei phenodi: { $place }, o { MEDDAL($day) }.
changed-leaves = Mae { $who } yn gadael { MEDDAL($day) }: { $place }.

## Pobl y tu allan i’r Slack hwn sydd mewn swydd

title-contact = Pobl y tu allan
submit-contact = Cofnodi
button-contact = Newid pobl y tu allan i Slack
contact-intro = Pobl y tu allan i’r Slack hwn sydd â swydd yn y corff hwn: { $body }. Nid ydynt yn cael negeseuon gennyf. Mae eu cyfeiriadau yma i’r rhai sy’n anfon papurau atynt.
contact-who = Pwy?
contact-new = Rhywun newydd
contact-what = Beth sydd wedi newid?
contact-what-kept = Mae’r person yn y swydd, fel y nodir yma
contact-what-leaves = Nid yw’r person yn y swydd mwyach
contact-office = Swydd
    .hint = Ei hangen ar gyfer rhywun newydd. I eraill, gadewch yn wag os yw’n aros yr un fath.
contact-name = Enw
    .hint = I rywun sydd ar y rhestr, gadewch yn wag os yw’n aros yr un fath.
contact-email = Cyfeiriad e-bost
    .hint = Ei angen ar gyfer rhywun newydd. I eraill, gadewch yn wag os yw’n aros yr un fath.
contact-called = { $name } ({ $email })
contact-named = Cofnodwyd. { $who }. I’w weld, teipiwch /quorate members.
contact-changed = Cofnodwyd. O hyn ymlaen: { $who }. Mae’r cofnod cynharach yn aros yn y log.
contact-ended = Cofnodwyd. Nid yw yn y swydd mwyach: { $who }. Mae’r cofnod yn aros yn y log.
help-look-after-outside = cofnodi, newid neu ddileu pobl y tu allan i Slack sydd mewn swydd
finding-contact-missing = Dewiswch y person; efallai fod y cofnod hwnnw wedi newid
finding-office-missing = Dewiswch y swydd
finding-contact-taken = Mae rhywun â’r cyfeiriad { $email } eisoes yn y swydd honno

## Swyddi sy’n newid dwylo drwy ddau berson

handover-asked = Mae { $by } yn gofyn i chi gytuno i newid yn y corff hwn: { $body }
handover-ends = { $who }: yn gadael y swydd hon: { $place }.
handover-takes = { $who }: yn cymryd y swydd hon ar unwaith: { $place }.
handover-takes-from = { $who }: yn cymryd y swydd hon { MEDDAL($day) }: { $place }.
handover-agreed-where = Lle cytunwyd ar hyn: { $agreed }
handover-what = Mae’r swydd hon yn rhoi grym dros eraill, felly rhaid i ail berson gytuno. Ni fydd dim yn newid tan hynny.
handover-agreed = Mae { $who } wedi cytuno, ac mae mewn grym.
handover-declined = Nid yw { $who } wedi cytuno. Nid oes dim wedi newid.
handover-sent = Nid oes dim wedi newid eto: rhaid i ail berson gytuno. Gofynnwyd i: { $who }.
handover-sent-ends = Nid oes dim wedi newid eto: byddai { $leaving } yn colli’r swydd hon, felly rhaid i ail berson gytuno. Gofynnwyd i: { $who }.
button-handover-agree = Cytuno
button-handover-decline = Peidio â chytuno
button-came = Presenoldeb
title-came = Presenoldeb
help-find-attendance = pa mor aml y daethoch o fewn blwyddyn; mae’r rhai sy’n rhedeg corff yn gweld pawb
came-intro = { $body }: { $count ->
    [0] ni fu cyfarfod
    [one] bu un cyfarfod
   *[other] nifer y cyfarfodydd: { $count }
 } ers { $since }.
came-who = { $title }, { $who }
came-line = { $who }. Yno: { $member } o { $of }. Rhywun yno dros yr aelod: { $alternate }. Ymddiheuriadau: { $apologies }. Heb ddod na rhoi gwybod: { $neither }.
came-own = Rydych yn gweld eich presenoldeb eich hun. Mae’r rhai sy’n rhedeg y corff yn gweld pawb.
came-none = Nid oes gennych sedd yma, felly nid oes dim i’w gyfrif.
duty-member-absent = holi am aelod na ddaeth i’r un o’r cyfarfodydd diwethaf ac na anfonodd neb: { $title }
recalled-label = I ddod yn ôl atynt
button-matters = Risgiau a materion
title-matters = Risgiau a materion
help-look-after-risks = risgiau a materion sydd angen sylw, sydd i’w gweld ar bob agenda
help-look-after-groups = is-grwpiau: pam, pwy, a than pryd
matter-risk = Risg: { $title }
matter-attention = Angen sylw: { $title }
matter-for = { $matter } (at sylw { $whom })
matter-since = { $matter }, ar agor ers { $date }
matters-intro = { $body }: bydd y rhain ar bob agenda nes iddynt gael eu cau.
matters-none = { $body }: nid oes risg na mater sydd angen sylw ar agor.
button-matter-mark = Ychwanegu risg neu fater
button-matter-close = Cau
title-matter = Risg, neu angen sylw
submit-matter = Ychwanegu
matter-calls = Beth yw hwn?
matter-calls-risk = Risg
matter-calls-attention = Mater sydd angen sylw rhywun
matter-item = Pa eitem ar yr agenda yw’r pwnc?
matter-no-item = Dim un o’r rhain
matter-title = Mewn ychydig eiriau
    .hint = Gadewch yn wag i ddefnyddio enw’r eitem.
matter-person = Pwy ddylai ofalu am hyn, os yw yn y Slack hwn?
matter-whom = Neu sylw pwy sydd ei angen?
    .hint = Er enghraifft bwrdd, gweithrediaeth neu aelodau etholedig.
matter-kept = Cofnodwyd. Bydd ar bob agenda nes iddo gael ei gau.
title-matter-close = Cau’r mater hwn
submit-matter-close = Cau
matter-note = Beth oedd y canlyniad?
matter-over = Cofnodwyd. Ni fydd ar agendâu mwyach.
matter-told-risk = Mae { $by } yn gofyn i chi ofalu am risg yn y corff hwn: { $body }. Risg: { $title }
matter-told-attention = Mae { $by } yn gofyn am eich sylw yn y corff hwn: { $body }. Mater: { $title }
title-groups = Is-grwpiau
title-group = Is-grŵp
submit-group = Cadw
groups-intro = Is-grwpiau { $body }:
groups-none = { $body }: dim is-grwpiau.
group-line = { $name }: { $purpose } – { $who }, tan { MEDDAL($day) }
group-nobody = neb wedi’i enwi eto
button-group-new = Sefydlu is-grŵp
button-group-change = Newid
button-group-end = Mae wedi dod i ben
group-end-title = Ydy hwn wedi dod i ben?
group-end-sure = Ni fydd ar y rhestr mwyach. Bydd yn aros ar gofnod.
group-name = Beth yw ei enw?
group-purpose = Beth yw ei ddiben?
group-people = Pwy sydd ynddo?
group-ends = Ei ddiwrnod olaf
    .hint = Y diwrnod hwnnw cewch gwestiwn: dod i ben neu barhau?
group-kept = Cofnodwyd. Ar ei ddiwrnod olaf bydd y rhai sy’n rhedeg y corff yn cael cwestiwn: dod i ben neu barhau?
group-ended = Cofnodwyd: mae { $name } wedi dod i ben.
duty-sub-group-end = dod â’r is-grŵp “{ $title }” i ben, neu roi diwrnod olaf arall iddo
finding-calls-missing = Dewiswch beth yw hwn
finding-no-such-matter = Nid oes risg na mater o’r fath yma
    .next = Teipiwch `/quorate risks` i weld beth sydd ar agor.
finding-matter-closed = Mae hwn eisoes wedi’i gau
    .next = Nid oes angen i chi wneud dim.
finding-no-such-sub-group = Nid oes is-grŵp o’r fath yma
    .next = Teipiwch `/quorate groups` i weld y rhai sydd.
finding-sub-group-ended = Mae’r is-grŵp hwn eisoes wedi dod i ben
    .next = Nid oes angen i chi wneud dim.

# --- what new terms change -----------------------------------------------------------------------------
review-changes = Yr hyn sy’n newid
change-of-clause = { $clause }: { $said }
change-more = a { $count } arall
change-reading = { $what }
change-question = Gofynnir i chi: { $what }
change-seat-new = Aelod newydd: { $what }
change-seat-other = Teitl, pleidlais neu sefydliad gwahanol i aelod: { $what }
change-seat-gone = Dim yn aelod mwyach: { $what }
change-attendee-new = Yn bresennol o’r newydd: { $what }
change-attendee-other = Teitl neu sefydliad gwahanol i rywun sy’n bresennol: { $what }
change-attendee-gone = Dim yn bresennol mwyach: { $what }
change-duty-new = Nodyn atgoffa newydd: { $what }
change-duty-other = Diwrnod arall, neu bobl eraill, ar gyfer y nodyn atgoffa: { $what }
change-duty-gone = Nodyn atgoffa wedi’i ddileu: { $what }
change-part = Rheolau eraill ar gyfer { $what }
terms-part-quorums = y cworwm
terms-part-quorum_by_channel = y cworwm rhwng cyfarfodydd
terms-part-ballots = sut mae pleidleisiau’n cael eu bwrw a’u dangos
terms-part-conflicts = gwrthdaro buddiannau
terms-part-vacancies = seddi gwag
terms-part-alternates = pwy sy’n gweithredu dros aelod
terms-part-stand_in = pwy sy’n cadeirio yn lle’r cadeirydd
terms-part-proxies = procsïau
terms-part-consensus = ceisio cytundeb cyn pleidlais
terms-part-classes = beth sydd ei angen i dderbyn penderfyniad
terms-part-channels = ble mae penderfyniadau’n cael eu gwneud, a phwy sy’n eu hagor
terms-part-signature = y llofnodwr awdurdodedig
terms-part-ratification = cadarnhau gan y cyfarfod nesaf
terms-part-deferral = aelodau heb yr awdurdod
terms-part-absence = sefydliadau heb neb yno drostynt
terms-part-confirmation = cadarnhau bod pleidlais wedi’i chynnal yn gywir
terms-part-tie = pleidlais gyfartal
terms-part-failure = beth sy’n dilyn pan fydd cynnig yn cael ei wrthod
terms-part-meetings = cyfarfodydd, eu rhybudd a’u hagenda
terms-part-invitation = gwesteion
terms-part-approval = cymeradwyaeth gan sefydliad aelod
terms-part-guidance = y canllawiau a’r egwyddorion y mae aelodau’n eu dilyn
terms-part-offices = pwy sy’n cadeirio a phwy sy’n dirprwyo
terms-part-parent = adrodd i’r corff uwch
terms-part-time_zone = y gylchfa amser
terms-part-holidays = gwyliau banc
terms-part-words = enwau’r pwyllgor a’i rolau
terms-part-organisations = pa sefydliadau sy’n cymryd rhan
terms-part-supports = faint o aelodau sy’n gorfod cefnogi cais
terms-part-ladder = pryd mae nodiadau atgoffa’n cael eu hanfon
terms-part-weights = pwysau pob pleidlais
terms-offer = Mae’r cylch gorchwyl sy’n dod gyda Quorate ar gyfer “{ $terms }” wedi newid ers i { $body } ei fabwysiadu. Gyda’r un newydd byddai hyn yn wahanol:
terms-offer-what = Ni fydd dim yn newid oni bai bod dau ohonoch am hynny: rydych chi’n dewis diwrnod, ac mae ail berson yn cymeradwyo. Bydd hen benderfyniadau’n aros fel maen nhw.
button-terms-offer = Edrych ar y cylch gorchwyl newydd
missed-meetings = Rydych wedi colli { $count ->
    [one] un cyfarfod
    [two] { $count } gyfarfod yn olynol
   *[other] { $count } cyfarfod yn olynol
 }. Corff: { $body }{ $cited }.
missed-votes = Nid ydych wedi ateb { $count ->
    [one] un bleidlais
    [two] { $count } bleidlais yn olynol
   *[other] { $count } pleidlais yn olynol
 } rhwng cyfarfodydd. Corff: { $body }{ $cited }.
missed-then-not-counted = Lle na fyddwch yn pleidleisio nac yn dod, ni chewch eich cyfrif mwyach ymhlith yr aelodau: gall eraill benderfynu hebddoch.
missed-then-no-vote = Nid oes gennych bleidlais rhwng cyfarfodydd hyd nes i chi ddod i gyfarfod. Os na allwch ddod, anfonwch ymddiheuriadau.
missed-then-taken-up = Bydd y cyfarfod nesaf yn trafod eich lle. Os oes rhywbeth y dylai’r aelodau ei wybod, rhowch wybod iddynt cyn hynny.
duty-member-taken-up = rhoi lle’r aelod hwn ar yr agenda, gan iddo golli cymaint ag y mae’r cylch gorchwyl yn ei ganiatáu: { $title }
