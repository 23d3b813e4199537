### Apologies, deputies and proxies.

## The "I’m away" form

away-committee = Pwyllgor
away-miss = Beth fyddwch chi’n ei golli?
away-vote = Pleidlais: { $title }
    .closes = Yn cau { MEDDAL($moment) }
    .cast = Mae eich pleidlais eisoes wedi’i bwrw
away-meeting = Cyfarfod { $day }
    .gloss = Yn anfon eich ymddiheuriadau
    .sent = Rydych eisoes wedi anfon ymddiheuriadau
away-period = Cyfnod hirach
    .gloss = Pob pleidlais a chyfarfod rhwng dau ddyddiad
away-from = O
    .hint = Gadewch yn wag i ddechrau nawr.
away-to = Hyd
    .hint = Y diwrnod olaf y byddwch yn absennol.
    .standing = Y diwrnod olaf y byddwch yn absennol. Gadewch yn wag os nad ydych yn gwybod eto.
away-cover = Pwy fydd yn eich lle?
away-cover-deputy = { CAP($alternate) }
    .gloss = Cydweithiwr yn eich lle, sy’n penderfynu sut i bleidleisio
    .no-vote = Cydweithiwr yn eich lle, heb bleidlais
away-cover-proxy = Procsi
    .gloss = Aelod arall yn bwrw eich pleidlais ar eich rhan
away-cover-none = Neb
    .until-named = Os enwch { MEDDAL($alternate) } wedyn, bydd yn gweithredu ar gyfer hyn
away-holder-away = Byddant hwythau’n absennol.
away-holder-full = Gofynnwyd iddynt eisoes ddal cynifer ag y mae eich rheolau’n eu caniatáu.
away-holder-no-vote = Dim ond aelod arall sydd â phleidlais all wneud hynny.
away-holder-recused = Ni allant gymryd rhan yn y bleidlais hon.
away-holder-unavailable = Ni all { $who } ddal y procsi hwn.
away-no-holder = Ni all unrhyw aelod ddal eich procsi ar hyn o bryd.
away-no-open-proxy = Mae angen eich cyfarwyddyd ar brocsi, felly dewiswch un bleidlais neu un cyfarfod{ $cited }.
away-role = Rôl
away-deputy = { CAP($alternate) }
    .hint = Dewiswch gydweithiwr nad yw’n aelod â phleidlais.
alternate-authority = A gaiff eich { $alternate } bleidleisio ar eich rhan?
    .hint = Yn ôl eich rheolau, chi sy’n rhoi’r awdurdod hwn.
alternate-authority-yes = Caiff, gyda fy awdurdod
alternate-authority-no = Na chaiff: bod yno a siarad yn unig
away-order = Trefn blaenoriaeth
    .last = Ar ôl y rhai sydd wedi’u henwi eisoes
    .at = Rhif { $place }
away-proxy = Procsi
    .no-quorum = Nid yw procsi’n cyfrif tuag at y cworwm.
proxy-holder-named = { $name }, { $seat }
proxy-instruction = Sut dylid bwrw eich pleidlais?
    .hint = Ni fydd eich procsi yn gweld hyn.
    .free = Gadael i’r procsi ddewis
away-chair = Pwy fydd yn cadeirio?
    .hint = Nid yw aelod sy’n cadeirio yn colli pleidlais.
away-views = Eich barn ar gyfer { Y($chair) }
    .own = Eich barn
    .vote = Nid yw hyn yn cyfrif fel pleidlais. Gall pob aelod ei ddarllen.
    .meeting = Nid yw hyn yn cyfrif fel pleidlais. Bydd yn mynd i’r cofnodion.
away-item = Pa eitem yw pwnc eich barn?
    .hint = Gadewch yn wag ar gyfer yr agenda gyfan.
away-submit-deputy = Gofyn i { MEDDAL($alternate) }
away-submit-proxy = Gofyn i brocsi
away-submit-apologies = Ymddiheuro
away-submit-views = Anfon barn
away-not-found = Nid yw’r bleidlais na’r cyfarfod ar gael.
acting-nobody = Nid ydych ar bwyllgor eto. I ymuno, gofynnwch i’r ysgrifennydd eich ychwanegu.

## After the form

away-requested = Mae { $who } wedi cael eich cais.
away-not-covered = Nid oes neb yn eich lle nes bod { $first } yn derbyn.
away-request-accepted = Derbyniodd { $first }.
away-request-declined = Gwrthododd { $first }.
away-request-ended = Mae’r cais hwn wedi dod i ben.
away-covered = Mae { $who } eisoes wedi cytuno i fod yn eich lle.
away-standing = Trefniant sefydlog yw hwn, heb ddyddiad gorffen.
away-signatory = Os bydd { $first } yn pleidleisio, rhaid i lofnodwr arall lofnodi.
away-apologies-sent = Rydych wedi anfon ymddiheuriadau ar gyfer { $days }.
away-chair-named = Bydd { $who } yn cadeirio’r cyfarfod.
away-views-sent = Rydych wedi anfon eich barn.
away-nothing-to-miss = Nid oes cyfarfod wedi’i drefnu yn y cyfnod hwnnw, felly nid oes ymddiheuriadau wedi’u hanfon.
button-cancel-request = Canslo’r cais
away-back-done = Cofnodwyd eich bod yn ôl.
away-cancelled = Rydych wedi canslo’r cais.

## Requests to a deputy or proxy

cover-ask-alternate = Allwch chi ddirprwyo ar ran { $member }?
cover-ask-proxy = Fyddwch chi’n brocsi ar ran { $member }?
cover-closes = Mae’r bleidlais yn cau { MEDDAL($moment) }
cover-effect-deputy = Byddech yn cymryd lle { $first } ac yn penderfynu sut i bleidleisio.
cover-effect-attend = Byddech yn mynychu ac yn siarad ar ran { $first }, ond nid yn pleidleisio.
cover-effect-set = Mae { $first } wedi dewis y bleidlais, a chaiff ei bwrw’n awtomatig. Mae gennych eich pleidlais eich hun o hyd.
cover-effect-free = Chi fyddai’n penderfynu sut i fwrw pleidlais { $first }.
cover-member-barred = Mae { $first } wedi datgan buddiant. Peidiwch â derbyn os ydych yn rhannu’r buddiant.
cover-signatory = Os byddwch yn pleidleisio, ni allwch lofnodi hefyd.
button-cover-accept = Derbyn
button-mandate-decline = Gwrthod
cover-accepted-alternate = Rydych yn dirprwyo ar ran { $member }.
cover-accepted-proxy = Chi yw procsi { $member }.
cover-declined = Rydych wedi gwrthod cais { $member }.
cover-ended = Mae cais { $member } wedi dod i ben.
cover-own-ended = Mae eich cais i { $who } wedi dod i ben.
cover-closed = Mae’r bleidlais wedi cau.

## Cover for a meeting or a period

span-meeting = Cyfarfod { $moment }
span-item = { $meeting }, un eitem yn unig
span-period = Pob pleidlais a chyfarfod, { $first } i { $last }
span-until = Pob pleidlais a chyfarfod hyd at { $last }
span-open = Pob pleidlais a chyfarfod, o { $first } nes clywir yn wahanol
span-named = Dim ond pan fydd yr aelod yn absennol
span-named-member = Dim ond pan fydd { $member } yn absennol
span-named-own = Dim ond pan fyddwch yn absennol
button-keep-proxy = Cadw’r procsi
span-standing = Pob pleidlais a chyfarfod, heb ddyddiad gorffen
somebody-new = aelod arall
mandate-alternate-accepted = Bydd { $who } yn dirprwyo ar eich rhan.
    .note = Cewch wybod am bob pleidlais ar eich rhan.
mandate-deputy-limit = Dim ond { $count } all ddirprwyo ar yr un pryd. Os enwyd eraill yn gyntaf, ni all eich dirprwy bleidleisio, a gofynnir i chi bleidleisio rhwng cyfarfodydd.
mandate-proxy-accepted = Bydd { $who } yn dal eich procsi.
    .note = Os byddwch yn pleidleisio eich hun, eich pleidlais chi sy’n cyfrif.
    .deputy = Os oes { $alternate } yn eich lle hefyd, daw o flaen eich procsi.
    .overlap = Lle mae eich procsis yn gorgyffwrdd, yr un am y cyfnod byrraf sy’n berthnasol.
mandate-no-vote = Gall { Y($alternate) } fynychu a siarad, ond nid pleidleisio.
mandate-declined = Ni all { $who } fod yn eich lle.
button-ask-another = Gofyn i rywun arall
mandate-alternate-ended = Nid yw { $who } yn dirprwyo ar ran { $member } mwyach.
mandate-alternate-ended-given = Nid yw { $who } yn dirprwyo ar eich rhan mwyach.
mandate-alternate-ended-held = Nid ydych yn dirprwyo ar ran { $member } mwyach.
mandate-proxy-ended = Nid yw { $who } yn dal procsi { $member } mwyach.
mandate-proxy-ended-given = Nid yw { $who } yn dal eich procsi mwyach.
mandate-proxy-ended-held = Nid ydych yn dal procsi { $member } mwyach.
mandate-votes-count = Mae unrhyw bleidleisiau sydd wedi’u bwrw yn dal i gyfrif.
mandate-still-away = Nid yw hyn yn dod â’ch absenoldeb i ben. Pan fyddwch yn ôl, dywedwch hynny ar yr Hafan.
mandate-ended-member-left = Mae { $member } wedi gadael.
mandate-ended-holder-left = Mae { $who } wedi gadael. Gofynnwch i rywun arall os oes angen.
mandate-deputy-stands = Mae pleidleisiau a fwriwyd cyn iddynt adael yn dal i gyfrif.
mandate-proxy-stands = Ar bleidleisiau a oedd ar agor pan adawsant, mae cyfarwyddyd neu bleidlais gynharach yn dal i gyfrif.
mandate-ended-replaced = Mae aelod arall yn ei ddal nawr.
mandate-renewed = Mae procsi diweddarach gyda’r un deiliad wedi disodli hwn.
mandate-ended-gap = Mae procsi newydd wedi’i ddisodli, ond am ran o’r amser yn unig. Nid oes procsi am weddill y cyfnod hwn mwyach.
button-mandate-end = Dod i ben
end-alternate-given = Dod i ben: { $who } yn dirprwyo ar eich rhan
end-alternate-held = Dod i ben: dirprwyo ar ran { $who }
end-proxy-given = Dod i ben: { $who } yn dal eich procsi
end-proxy-held = Dod i ben: procsi ar ran { $who }
mandate-end-sure = Dod â hyn i ben?
    .text = Bydd yn dod i ben nawr a bydd y person arall yn cael gwybod. Ni fydd procsi rhydd ar bleidlais agored yn cyfrif. Mae pleidleisiau personol yn dal i gyfrif.
button-proxy-withdraw = Tynnu procsi a phleidleisiau
proxy-withdraw-sure = Tynnu eich procsi a’ch pleidleisiau yn ôl?
    .text = Bydd eich procsi yn dod i ben nawr, a bydd ei ddeiliad yn cael gwybod. Ni chaiff y pleidleisiau a gofnodwyd gennych ar gyfer y cyfarfod hwn eu bwrw.

## Naming a deputy

naming-title = Enwi { $alternate }
naming-deputy = { CAP($alternate) }
    .hint = Bydd yn dirprwyo pryd bynnag y byddwch yn absennol, oni bai eich bod yn dewis fel arall.
naming-will-cover = Ar ôl derbyn, bydd yn dirprwyo yn ystod eich absenoldeb. { $absences }
naming-takes-over = A ddylai ddirprwyo ar gyfer yr absenoldeb sydd eisoes wedi’i gofnodi?
    .yes = Dylai, ar ôl derbyn
    .no = Na ddylai, gadael pethau fel y maent
naming-absence-covered = { $period }: { $who } yn dirprwyo
naming-absence-uncovered = { $period }: neb yn dirprwyo
naming-votes = { $count ->
    [one] Dirprwyo yn y bleidlais agored hefyd
   *[other] Dirprwyo yn y pleidleisiau agored hyn hefyd
 }
naming-votes-hint = Os ticiwch hyn, gofynnir iddynt bleidleisio yn eich lle.
named-ask = Fyddwch chi’n { MEDDAL($alternate) } ar ran { $member }?
named-effect = Cewch wybod bob tro y bydd { $first } yn absennol, a gallwch wrthod.
named-will-cover = Mae absenoldeb wedi’i gofnodi ar gyfer { $first }. Os derbyniwch, byddwch yn dirprwyo bryd hynny.
named-held = Mae { $member } wedi eich enwi’n { MEDDAL($alternate) }.
named-given = { $who } yw eich { $alternate }.
    .note = Caiff ei alw pryd bynnag y byddwch yn absennol neu’n ymddiheuro.
button-named-end = Dod â’r trefniant i ben
named-end-sure = Dod â hyn i ben?
    .text = Daw dirprwyo ar gyfer pleidleisiau, cyfarfodydd a chyfnodau i ben hefyd, a chaiff y person arall wybod. Mae pleidleisiau sydd wedi’u bwrw yn dal i gyfrif.
standing-ask = A ddylai { $who } weithredu dim ond pan fyddwch yn absennol?
standing-now = Gall { $who } bleidleisio ar eich rhan unrhyw bryd, hyd yn oed os nad ydych yn absennol.
button-standing-change = Dim ond os yn absennol
button-standing-keep = Cadw fel y mae

## While a member is away

cover-presumed = Rydych eisoes wedi eich enwi, felly nid oes angen derbyn.
cover-for-item = Ar gyfer yr eitem hon ac unrhyw is-eitemau yn unig: { $title }
    .confidential = Ar gyfer un eitem gyfrinachol ac unrhyw is-eitemau yn unig.
cover-leaves-out = { $count ->
    [one] Nid yw hyn yn cynnwys y cyfarfod ar { MEDDAL($days) }.
   *[other] Nid yw hyn yn cynnwys y cyfarfodydd ar { MEDDAL($days) }.
 }
cover-not-needed = Nid oes angen i chi ddirprwyo ar ran { $member } yn y cyfarfod hwn.
cover-needed = Rydych nawr yn dirprwyo ar ran { $member } yn y cyfarfod hwn.
cover-rest-stays = Mae gweddill y trefniant yn parhau.
cover-part-over = Mae’r rhan hon o’r trefniant wedi dod i ben.
cover-held = Ydych chi am i { $who } ddirprwyo ar eich rhan?
    .why = Ni all ei gofnod ei hun roi eich lle iddo, felly nid oes neb yn dirprwyo eto.
    .answered = Rydych wedi gofyn i { $who } ddirprwyo.
button-start-cover = Dechrau dirprwyo
deputy-voted = { $choice ->
    [for] Mae { $who } wedi pleidleisio O blaid ar eich rhan.
    [against] Mae { $who } wedi pleidleisio Yn erbyn ar eich rhan.
    [agree] Mae { $who } wedi cytuno ar eich rhan.
    [concern] Mae { $who } wedi codi pryder ar eich rhan.
    [block] Mae { $who } wedi rhwystro hyn ar eich rhan.
   *[abstain] Mae { $who } wedi ymatal ar eich rhan.
 }
deputy-responded = Mae { $who } wedi ymateb ar eich rhan.
deputy-vote-replace = Gallwch ddisodli’r bleidlais hon cyn { $moment }.
button-vote-myself = Pleidleisio fy hun
void-member-voted = Mae pleidlais yr aelod wedi ei disodli.
alternate-ended-ruling-changed = Mae’r dyfarniad ar fuddiant yr aelod wedi newid.
button-back-again = Rwy’n ôl

## An officer records an absence or ends cover

button-record-absence = Cofnodi absenoldeb
absence-member = Pwy sy’n absennol?
    .hint = Os yw’r aelod wedi enwi rhywun, y person hwnnw fydd yn dirprwyo.
absence-to = Hyd
    .hint = Gadewch yn wag os nad ydych yn gwybod eto.
officer-reason = Rheswm
    .hint = Bydd yr aelod yn gweld hyn, ac ail swyddog hefyd os oes un. Mae’n aros ar gofnod, felly peidiwch â chynnwys manylion meddygol.
absence-not-yours = Ni allwch gofnodi absenoldeb yn y pwyllgor hwn. Gofynnwch i’r ysgrifennydd.
absence-done = Rydych wedi cofnodi’r absenoldeb.
absence-planned = Byddwch i ffwrdd, heb neb yn eich lle
absence-cancelled = Rydych wedi canslo’r absenoldeb.
button-cancel-absence = Canslo’r absenoldeb
absence-covered = Bydd { $who } yn dirprwyo.
absence-cover-ended = Mae’r trefniant wedi dod i ben ers hynny.
absence-ended = Rydych wedi dweud ers hynny eich bod yn ôl.
absence-left = Daeth hyn i ben gyda’ch aelodaeth.
absence-passed = Mae’r absenoldeb hwn wedi dod i ben.
absence-over = Nid yw { $member } wedi’i gofnodi’n absennol mwyach.
absence-uncovered = Ni fydd neb yn dirprwyo.
deputy-can-be-proposed = Er mwyn i’r busnes barhau, gallwch ofyn i’r aelodau enwi dirprwy.
    .by-secretary = Gall yr ysgrifennydd ofyn i’r aelodau enwi dirprwy.
button-propose-deputy = Gofyn i’r aelodau
title-deputy-proposal = Gofyn i’r aelodau
submit-deputy-proposal = Anfon
deputy-proposal-intro = Mae { $member } yn absennol. Gall rhywun ddirprwyo pan fydd { $needed } o’r aelodau’n cytuno.
deputy-proposal-person = Pwy ddylai ddirprwyo?
deputy-proposal-sent = Rydych wedi gofyn i’r aelodau.
    .count = Wedi cytuno hyd yma: { $count } o’r { $needed } sydd eu hangen.
deputy-proposed = Ydych chi’n cytuno i’r dirprwy hwn?
    .subject = { $who } i ddirprwyo ar ran { $member }
    .effect = Mae { $member } yn absennol. Yn y cyfamser, byddai { $who } yn pleidleisio yn lle’r aelod, yn dechrau pleidleisiau ac yn trefnu cyfarfodydd.
    .needed = Aelodau sydd eu hangen: { $needed }. Os nad ydych yn cytuno, peidiwch â gwneud dim.
    .agreed = Rydych wedi cytuno.
    .named = Mae’r aelodau wedi cytuno, a gofynnwyd a fydd { $who } yn derbyn.
    .closed = Mae’r cais hwn wedi cau heb enwi neb.
    .declined = Mae { $who } wedi gwrthod.
button-deputy-disagree = Tynnu cytundeb yn ôl
cover-by-members = Cytunodd mwy na hanner yr aelodau i hyn.
cover-powers = Yn y cyfamser, mae gennych hefyd bwerau { $first } i ddechrau pleidleisiau, trefnu cyfarfodydd a chytuno ar agendâu.
absence-recorded = Mae { $by } wedi cofnodi bod { $member } yn absennol.
    .own = Mae { $by } wedi cofnodi eich bod yn absennol.
button-officer-end = Terfynu trefniant aelod
ending-cover = Pa drefniant?
    .hint = Mae unrhyw bleidleisiau sydd wedi’u bwrw yn dal i gyfrif.
    .option = { $who } ar ran { $member }
ending-nothing = Nid oes trefniant yma y gallwch ddod ag ef i ben.
ending-done = Mae’r trefniant wedi dod i ben. Mae’r aelod wedi cael gwybod.
officer-ended = Mae { $by } wedi dod â threfniant { $who } ar ran { $member } i ben.
    .own = Mae { $by } wedi dod â threfniant { $who } ar eich rhan i ben.

## Casting a free proxy

reserve-vote = { $deputy } sy’n pleidleisio ar eich rhan. Os na fydd { $deputy } yn pleidleisio, { $holder } sy’n dal eich procsi.
    .held = { $deputy } sy’n pleidleisio ar ran { $member }. Dim ond os na fydd y naill na’r llall yn pleidleisio y bydd eich pleidlais brocsi yn cyfrif.
reserve-meeting = { $deputy } sy’n pleidleisio ar eich rhan. Os na fydd { $deputy } yno, { $holder } sy’n dal eich procsi.
    .rest = { $deputy } sy’n penderfynu ar unrhyw beth a adawsoch yn agored. Os na fydd { $deputy } yno, { $holder } sy’n dal eich procsi.
    .held = Mae { $deputy } yn y cyfarfod ar ran { $member }, felly ni fyddai pleidlais brocsi yn cyfrif.
proxy-vote-for = Pleidlais brocsi ar ran { $member }
proxy-not-cast = Procsi ar ran { $member }: heb ei fwrw
proxy-vote-note = Os bydd { $first } yn pleidleisio, y bleidlais honno sy’n cyfrif.
button-by-proxy-for = O blaid (procsi)
button-by-proxy-against = Yn erbyn (procsi)
button-by-proxy-abstain = Ymatal (procsi)
proxy-vote-cast = Eich pleidlais fel procsi ar ran { $member }: { $choice }.
proxy-vote-replaced = Mae hyn yn disodli eich dewis blaenorol: { $choice }.
proxy-vote-overtaken = Dewis diweddarach gennych sy’n cyfrif.
proxy-vote-receipt = Derbynneb { $receipt }
proxy-receipt-notified = Pleidlais brocsi wedi’i chofnodi
receipt-proxy-held = Rydych hefyd yn dal procsi ar ran { $member }, sy’n bleidlais ar wahân.
button-cast-proxy = Bwrw pleidlais brocsi
button-change-proxy-vote = Newid pleidlais brocsi
receipt-proxy-uncast = Rydych hefyd yn dal procsi ar ran { $member }, ac nid ydych wedi’i ddefnyddio.
proxy-ballot-absent = Dim ond os ydych wedi’ch nodi’n bresennol yn y cyfarfod y gallwch fwrw’r bleidlais hon. Os byddwch yn ymuno, bydd yn eich tasgau.
proxy-ballot-left = Dim ond tra byddwch yn y cyfarfod y gallwch newid y bleidlais hon.
proxy-ballot-meeting-over = Mae’r cyfarfod wedi dod i ben, felly ni allwch bleidleisio yma.
proxy-ballot-ended = Nid ydych yn dal y procsi hwn mwyach, ac nid yw’n cyfrif.

## The list of deputies and proxies

acting-title = Pwy sydd yn lle pwy
acting-other-committee = Pwyllgor arall
acting-none = Nid oes gan neb { MEDDAL($alternate) } ar gyfer cyfarfod na chyfnod.
acting-given-alternate = Eich { $alternate }: { $who }
acting-given-named = { CAP($alternate) } a enwyd: { $who }
acting-given-proxy = Eich procsi: { $who }
acting-not-accepted = { $line } (heb dderbyn eto)
acting-held-alternate = { CAP($alternate) } ar ran { $who }
acting-held-proxy = Procsi ar ran { $who }
acting-state-offered = Heb ei dderbyn eto
acting-instructed = Eich cyfarwyddyd: { $choice }
acting-line = { $who }, { $alternate } ar ran { $member } · { $span }
acting-no-vote = { $span } (dim pleidlais)

## A member who returns during a meeting

button-return-ask = Gofyn am ailymuno
return-request = A gaiff { $back } ailymuno yn lle { $who }?
return-asked-between = Gall hyn ddigwydd rhwng eitemau, ond nid yn ystod pleidlais.
button-return-agree = Cytuno
button-return-refuse = Nid nawr
return-pending = Bydd { $who } yn dirprwyo ar eich rhan nes bod cytundeb.
return-asked-yes = Rydych wedi cytuno y caiff { $back } ailymuno.
return-asked-no = Nid ydych wedi cytuno, felly mae { $who } yn dal i ddirprwyo ar ran { $back }.
return-answered-yes = Mae { $by } wedi cytuno y caiff { $back } ailymuno.
    .note = Mae pleidleisiau { $who } yn dal i gyfrif.
return-answered-no = Nid yw { $by } wedi cytuno, felly mae { $who } yn dal i ddirprwyo.
    .note = Gallwch ofyn eto ar ôl yr eitem hon.

## Apologies

absent-sent = Rydych wedi anfon ymddiheuriadau.
absent-comes = Rydych wedi tynnu eich ymddiheuriadau yn ôl.
absent-removed = Nid yw’r ymddiheuriadau hyn yn berthnasol mwyach.
absent-role-ended = Nid yw eich ymddiheuriadau’n berthnasol mwyach, gan eich bod wedi gadael y rôl honno.
absent-cover-remains = Bydd y trefniant yn parhau nes i chi ddod ag ef i ben.
absent-uncovered = Nid oes neb yn eich lle.
absent-deputy-busy = Mae { $who } yn dirprwyo ar ran aelod arall yn y cyfarfod hwn.
absent-deputy-by = Gallwch enwi { $alternate } cyn { $moment }.
absent-deputy-too-late = Y dyddiad cau ar gyfer enwi { $alternate } oedd { $moment }.
absent-proxy-given = Mae { $who } wedi anfon ymddiheuriadau, felly ni all fwrw eich pleidlais.
absent-proxy-held = Rydych yn dal procsi ar ran { $who }, ac ni allwch ei ddefnyddio os ydych i ffwrdd. Mae unrhyw bleidleisiau a gyflwynwyd ganddynt yn dal i gyfrif.
proxy-holder-away = Mae eich procsi, { $who }, wedi anfon ymddiheuriadau.
proxy-holder-back = Mae eich procsi, { $who }, wedi tynnu’r ymddiheuriadau yn ôl.
proxy-holder-absent = Nid yw eich procsi, { $who }, yn y cyfarfod.
proxy-holder-present = Mae eich procsi, { $who }, wedi dod i’r cyfarfod.
proxy-holder-covered = Nid oes angen i { $who } fwrw eich pleidlais yn y cyfarfod hwn mwyach.
proxy-holder-ended = Mae’r procsi hwn wedi dod i ben neu wedi’i ddisodli.
proxy-holder-needed = Ni chaiff eich pleidlais ei bwrw ar unrhyw beth a adawsoch iddynt, oni bai eich bod yn dod neu’n dewis rhywun arall.
proxy-holder-not-needed = Mae’r bleidlais yn ôl eich cyfarwyddyd yn cyfrif hyd yn oed os ydynt i ffwrdd.
proxy-at-risk = Bydd eich procsi, { $who }, yn absennol ac efallai na fydd yn bwrw eich pleidlais.
away-givers-warned = Mae’r aelodau y gallai eu procsi fod heb ei fwrw wedi cael gwybod.
deputy-away = Mae { $who } wedi anfon ymddiheuriadau, felly ni all ddirprwyo ar eich rhan.
deputy-away-back = Gall { $who } ddirprwyo ar eich rhan wedi’r cyfan.
deputy-away-over = Nid oes disgwyl i { $who } ddirprwyo ar eich rhan yn y cyfarfod hwn mwyach.
absent-view-shared = Rydych wedi anfon eich barn.
button-arrange-cover = Trefnu rhywun arall
chair-absent-yours = Nid oes neb wedi’i enwi i gadeirio. Enwch { MEDDAL($alternate) }.
chair-absent-name-member = Nid oes neb wedi’i enwi i gadeirio. Enwch { MEDDAL($alternate) } neu aelod arall.
chair-needed = Nid oes neb wedi’i enwi i gadeirio.
chair-apologised = Mae { $who } wedi anfon ymddiheuriadau.
chair-absent-others = Trefnwch rywun arall ar y cyd ({ CAP($chair) } a chi). Heb hynny, efallai na all y cyfarfod benderfynu.
chair-covered = Mae gan y cyfarfod gadeirydd nawr.
stand-in-asked = Mae { Y($chair) } wedi eich enwi i gadeirio’r cyfarfod hwn.
stand-in-named-what = Rydych yn cadw eich pleidlais eich hun. Os na allwch fod yno, anfonwch ymddiheuriadau a bydd { Y($chair) } yn cael gwybod.
stand-in-named-no-more = Nid oes angen i chi gadeirio’r cyfarfod hwn mwyach.
view-from = Mae { $who } wedi anfon barn.
view-about = Ynghylch: { $item }
view-on-all = yr agenda gyfan
view-line = Barn { $who } ynghylch { $item }:

## Confirming a deputy who was not named beforehand

alternate-noted-question = Ai { $who } oedd eich { $alternate }?
alternate-noted-why = Mae { $by } wedi cofnodi hyn. Bydd unrhyw ganlyniad sy’n dibynnu arno yn aros am eich ateb.
alternate-noted-authority = Cadarnhewch dim ond os oedd gan { $who } eich awdurdod i bleidleisio.
alternate-hangs = Os oedd yn eich lle: { $yes }. Os nad oedd: { $no }.
alternate-hangs-attends = Os oedd yno heb bleidlais: { $attends }.
only-attends-title = Yno heb bleidlais?
only-attends-sure = Ni fydd unrhyw bleidlais gan y person hwn ar eich rhan yn cyfrif. Ni allwch ddadwneud hyn.
only-attends-yes = Heb bleidlais
not-sent-title = Heb ei anfon gennych?
not-sent-sure = Ni fydd unrhyw bleidlais gan y person hwn ar eich rhan yn cyfrif. Ni allwch ddadwneud hyn.
not-sent-yes = Nid fi a anfonodd
alternate-noted-yes = Rydych wedi cadarnhau bod { $who } yn eich lle.
alternate-noted-attends = Roedd { $who } yn eich lle i fynychu, nid i bleidleisio.
alternate-noted-no = Nid oedd { $who } yn eich lle.
alternate-answer-yes = Mae { $by } wedi cadarnhau anfon { $who }.
alternate-answer-attends = Mae { $by } wedi anfon { $who } i fynychu, nid i bleidleisio.
    .effect = Mae’r presenoldeb yn cyfrif, ond nid y pleidleisiau.
alternate-answer-no = Nid yw { $by } wedi anfon { $who }.
    .effect = Nid yw’r presenoldeb na’r pleidleisiau yn cyfrif.

## Absent partners

partner-away = Mae { $organisation } yn absennol a heb anfon safbwynt. Peidiwch â chofnodi unrhyw ymrwymiad ar ran y partner.
partner-away-sent = Mae { $organisation } yn absennol ac wedi anfon safbwynt at y person yn y gadair. Holwch y person hwnnw cyn cofnodi unrhyw ymrwymiad ar ran y partner.
partner-away-wrote = Mae { $organisation } yn absennol. Cofnodwch ymrwymiadau sy’n cyd-fynd â’r safbwynt hwn yn unig: “{ $position }”

## Missed meetings and votes

missed-meetings = { $count ->
    [one] Rydych wedi colli cyfarfod.
   *[other] Cyfarfodydd rydych wedi’u colli yn olynol: { $count }.
 }
missed-votes = { $count ->
    [one] Rydych wedi colli pleidlais rhwng cyfarfodydd.
   *[other] Pleidleisiau rhwng cyfarfodydd rydych wedi’u colli yn olynol: { $count }.
 }
missed-then-not-counted = Oni bai eich bod yn pleidleisio neu’n mynychu, nid ydych yn cyfrif fel aelod, felly gall eraill benderfynu hebddoch{ $cited }.
missed-then-no-vote = Ni allwch bleidleisio rhwng cyfarfodydd nes i chi fynychu cyfarfod{ $cited }. Os na allwch fod yno, anfonwch ymddiheuriadau.
missed-then-taken-up = Bydd y cyfarfod nesaf yn trafod eich aelodaeth{ $cited }. Os oes rhywbeth y dylai’r aelodau ei wybod, dywedwch wrthynt ymlaen llaw.

## Other forms about a vote

form-about = { $ref }
field-see-below = Newidiwch hyn yn gyntaf. Mae’r rheswm isod.
field-not-sent = Gwiriwch yr ateb hwn a chyflwynwch eto. Ni anfonodd Slack ef, felly ni chofnodwyd dim.
field-change = Newidiwch hyn yn gyntaf.
declarations-first = Gofynnwch am ddatganiadau o fuddiant yn gyntaf, yn Cynnal y cyfarfod{ $cited }. Heb ddatgan: { $seats }.
own-ruling = A fyddwch yn pleidleisio?
own-ruling-no = Na fyddaf, dim rhan o gwbl
own-ruling-yes = Byddaf, er gwaethaf y buddiant
withdraw-intro = Ni fydd unrhyw bleidlais ynghylch { $decision } yn cyfrif. Mae modd ei gynnig eto.
ratify-intro-ratified = Cofnodwch fod y cyfarfod wedi cadarnhau { $decision }. Ni allwch ddadwneud hyn.
ratify-intro-refused = Cofnodwch nad yw’r cyfarfod wedi cadarnhau { $decision }. Ni allwch ddadwneud hyn.
ratify-too-few = Nid oes digon o aelodau’n bresennol i gadarnhau { $decision }. { $why } Diweddarwch y presenoldeb, neu gadewch hyn tan y cyfarfod nesaf.
ratify-proxy-votes = Os yw pleidlais drwy brocsi yn erbyn, y rheol ar gyfer pleidlais sy’n penderfynu.
ratify-free-proxy = Sut y pleidleisiodd { $holder } fel procsi ar ran { $member }?
ratify-recused = Heb eu cyfrif oherwydd buddiant: { $seats }.
ratify-short = Nid yw hynny’n ddigon i gadarnhau. Os gwrthododd y cyfarfod, dewiswch “{ $refused }”.
ratify-cancel = Os cafodd ei ohirio, canslwch.
ratify-defer = Os cafodd ei ohirio, dewiswch “{ $defer }” o’r ddewislen.
ratify-everybody = Pawb sydd heb anfon ymddiheuriadau
ratify-present = Pwy oedd yn bresennol?
    .hint = Cofiwch gynnwys aelodau oedd wedi anfon { $alternate }. Os nad oedd cworwm, canslwch.
ratify-against = Pwy bleidleisiodd yn erbyn?
    .hint = Gadewch y ddau’n wag os oedd pawb yn cytuno.
ratify-abstained = Pwy ymataliodd?
ratify-note = Nodyn neu gyfeirnod yn y cofnodion
    .hint = Bydd yr aelodau’n gweld hyn.
