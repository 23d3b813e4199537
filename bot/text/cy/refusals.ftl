## What a rule found, and why an act was refused.
##
## The value is one sentence without its full stop: the clause follows it. `.next` is what the person can do instead.
## Refusals end with "Nothing was recorded.", which is added to them.
## A fact that is a seat (`seat`, `seats`, `by`, `holder`, `missing` …) is said as the name of whoever sits there, or as the
## title of the seat: each sentence must work with both, so nothing before it may ask for a mutation.

finding-unknown = Mae un o reolau’r cylch gorchwyl yn berthnasol yma
otherwise-next = Os ydych yn credu bod hyn yn anghywir, rhowch wybod i’r ysgrifenyddiaeth.
refusal-about-open = Mae hyn ynghylch { $decision }, sydd ar agor tan { MEDDAL($moment) }.

finding-no-such-decision = Nid oes penderfyniad o’r fath yn y man gwaith Slack hwn
    .next = Efallai iddo gael ei agor mewn man gwaith arall. Teipiwch /quorate decisions i weld y penderfyniadau sydd yma.
finding-no-such-reference = Nid yw “{ $typed }” yn benderfyniad yma
    .next = { $near ->
    [none] Mae cyfeirnod yn edrych fel cluster-2026-1. Teipiwch /quorate decisions i’w gweld i gyd.
   *[other] Ai { $near } oedd gennych mewn golwg? Teipiwch /quorate decisions i’w gweld i gyd.
 }
finding-nothing-closed-here = Nid oes penderfyniad wedi cau yma eto
    .next = { $refs_count ->
    [one] Mae hwn ar agor o hyd. Tapiwch ef i weld beth sydd ei angen.
   *[other] Mae’r rhain ar agor o hyd. Tapiwch un i weld beth sydd ei angen.
 }
finding-decision-elsewhere = Nid sianel corff yw hon, felly dywedwch pa benderfyniad sydd gennych mewn golwg
    .next = Dewiswch ef yma, neu teipiwch ei gyfeirnod ar ôl y gorchymyn.
finding-no-such-body = Nid oes corff o’r fath yn y man gwaith Slack hwn
finding-no-such-offer = Nid yw’r cais hwnnw yno bellach
finding-decision-closed = Mae’r bleidlais ar { $ref } wedi cau: { $closed_at }
    .next = Mae’r canlyniad yn y sianel. I benderfynu’r mater eto, rhaid i rywun agor penderfyniad newydd.
finding-decision-withdrawn = Mae { $ref } wedi’i dynnu’n ôl, felly nid oes pleidlais arno
    .next = Os oes angen ei benderfynu o hyd, gall y person a’i hagorodd ei agor eto fel penderfyniad newydd.
finding-decision-still-open = Mae’r bleidlais ar { $ref } ar agor o hyd, tan { MEDDAL($closes_at) }
    .next = Gallwch wneud hyn ar ôl i’r bleidlais gau.
finding-not-your-seat = { $seat } sydd â’r bleidlais hon, ac nid ydych yn gweithredu yn lle’r aelod
    .next = Os dylech bleidleisio yn lle’r aelod, gofynnwch i’r aelod ddewis “Anfon { $alternate }” ar y cerdyn.
finding-several-seats = Mae gennych fwy nag un sedd yma ({ $seats }), ac un bleidlais: yn y sedd gyntaf
    .next = Gallwch bleidleisio â’r botymau ar y cerdyn.
finding-not-a-voting-member = Nid oes gennych bleidlais ar y penderfyniad hwn: dim ond aelodau mewn seddi â phleidlais sy’n pleidleisio
    .next = Os dylech bleidleisio yn lle aelod, gofynnwch i’r aelod ddewis “Anfon { $alternate }” ar y cerdyn.
finding-nobody-to-stand-in-for = Nid ydych yn aelod o’r corff hwn, felly ni all neb weithredu yn eich lle
    .next = Os ydych yn aelod, rhowch wybod i’r ysgrifenyddiaeth.
finding-not-presiding = Dim ond y person a gafodd gais i ddyfarnu all ddyfarnu ar y gwrthdaro buddiannau hwn
    .next = Nid oes angen i chi wneud dim.
finding-not-presiding-presided = { $presiding } yn unig sy’n cael dyfarnu ar y gwrthdaro buddiannau hwn
finding-not-the-nominee = Dim ond y person a gafodd y cais hwn all ei ateb
    .next = Os oedd y cais i fod i chi, siaradwch â’r aelod.
finding-not-the-proxy-holder = Dim ond yr aelod a gafodd gais i ddal y procsi hwn all ateb
    .next = Os oedd y cais i fod i chi, siaradwch â’r aelod sy’n rhoi’r procsi.
finding-not-the-grantor = Dim ond yr aelod a roddodd y procsi hwn all ei gymryd yn ôl
    .next = Os dylai ddod i ben, siaradwch â’r aelod.
finding-not-the-signatory = Dim ond llofnodwr awdurdodedig all lofnodi’r penderfyniad hwn
    .next = Mae’r llofnodwyr wedi cael cais eisoes. Os ydych yn un ohonynt, rhowch wybod i’r ysgrifenyddiaeth: nid yw’r gofrestr yn dweud hynny.
finding-not-the-recorder = Dim ond cadeirydd y cyfarfod neu’r ysgrifenyddiaeth all gofnodi penderfyniad cyfarfod
    .next = Gofynnwch i un ohonynt.
finding-not-the-opener = Dim ond { Y($chair) }, neu’r person a agorodd y penderfyniad hwn, all ei dynnu’n ôl
    .next = Gofynnwch i un ohonynt.

finding-alternate-has-voted = Mae rhywun ({ $alternate }) wedi pleidleisio eisoes yn lle { $seat }, ac mae’r bleidlais honno’n cyfrif
    .next = Dim ond y person hwnnw all ei newid, cyn i’r bleidlais gau.
finding-alternate-has-voted-yours = Mae eich { $alternate } wedi pleidleisio eisoes, ac mae’r bleidlais honno’n cyfrif
    .next = Siaradwch â’r person hwnnw, sy’n gallu ei newid cyn i’r bleidlais gau.
finding-principal-has-voted = Mae { $seat } wedi pleidleisio eisoes, ac mae’r bleidlais honno’n cyfrif
    .next = Dim ond yr aelod all ei newid, cyn i’r bleidlais gau.
finding-one-person-one-vote = Rydych wedi pleidleisio eisoes, yn sedd { $seat }, ac nid oes neb yn pleidleisio ddwywaith
    .next = Mae’r bleidlais honno’n cyfrif.
finding-proxy-is-instructed = Mae { $seat } eisoes wedi dewis sut mae’r procsi hwn yn pleidleisio, felly nid oes dewis i chi ei wneud
    .next = Nid oes angen i chi wneud dim: bydd yn cyfrif pan fydd y bleidlais yn cau.

finding-ruled-to-leave = Nid ydych yn cymryd rhan yn y penderfyniad hwn: dyfarnwyd bod gennych wrthdaro buddiannau
    .next = Os ydych yn credu bod y dyfarniad yn anghywir, siaradwch â’r person a’i gwnaeth cyn i’r bleidlais gau.
finding-ruling-needs-reason = Mae’r dyfarniad hwn eisoes wedi bod yn berthnasol i bleidlais neu gyfarfod
    .next = Defnyddiwch Newid y dyfarniad, a rhowch reswm.
finding-ruling-unchanged = Mae’r dyfarniad hwn eisoes yn berthnasol
    .next = Dewiswch ddyfarniad gwahanol.
finding-nothing-to-rule-on = Nid oes pleidlais nac eitem agenda ar agor ar hyn
    .next = Cewch newid y dyfarniad pan ddaw’r mater yn ôl.
finding-ruling-own-conflict = Nid oes neb yn dyfarnu ar ei wrthdaro buddiannau ei hun
    .next = Mae rhywun arall wedi cael cais i ddyfarnu.

finding-not-in-workspace = Nid yw’r person a ddewisoch yn aelod llawn o’r man gwaith Slack hwn
    .next = Dewiswch rywun arall, neu gofynnwch i’r ysgrifenyddiaeth wahodd y person hwn.
finding-already-voted = Mae { $seat } wedi pleidleisio eisoes, ac mae’r bleidlais honno’n cyfrif
    .next = Dim ond yr aelod all ei newid, cyn i’r bleidlais gau.
finding-already-voted-yours = Rydych wedi pleidleisio eisoes, felly ni all neb arall bleidleisio yn eich lle
    .next = { $may_change ->
    [yes] Gallwch newid eich pleidlais o hyd, nes i’r bleidlais gau.
   *[other] Mae eich pleidlais yn cyfrif, ac ni allwch ei newid.
 }
finding-already-answered = Mae’r cais hwn wedi’i ateb eisoes
    .next = Os oedd yr ateb yn gamgymeriad, siaradwch â’r person a ofynnodd.
finding-offer-ended = Mae’r cais hwn wedi dod i ben: cafodd ei dynnu’n ôl neu ei ddisodli, neu nid oes ei angen bellach
    .next = Nid oes angen i chi wneud dim.
finding-alternate-acts = Mae rhywun ({ $alternate }) yn gweithredu yn lle { $seat }, felly nid oes angen procsi
    .next = Y person hwnnw ({ $alternate }) sy’n pleidleisio.
finding-alternate-acts-yours = Mae rhywun ({ $alternate }) yn gweithredu yn eich lle, felly nid oes angen procsi arnoch
    .next = Eich { $alternate } sy’n pleidleisio yn eich lle.
finding-holder-has-no-seat = Nid oes gan y person a ddewisoch bleidlais yma, felly ni all ddal procsi
    .next = Dewiswch aelod arall.
finding-proxy-to-oneself = Ni allwch roi procsi i chi’ch hun
    .next = Dewiswch aelod arall, neu pleidleisiwch eich hun.
finding-proxy-chain = Mae { $seat } wedi rhoi procsi neu’n dal un, ac ni all neb wneud y ddau
    .next = Dewiswch aelod arall, neu pleidleisiwch eich hun.
finding-proxy-chain-yours = Rydych wedi rhoi procsi neu’n dal un, ac ni all neb wneud y ddau
    .next = Gallwch bleidleisio eich hun o hyd.

finding-no-signature-wanted = Nid yw { $ref } yn aros am lofnod
    .next = Nid oes angen i chi wneud dim.
finding-count-disputed = { $count ->
    [one] Mae aelod a gyfrifwyd yn y cyfarfod yn dweud bod hynny’n anghywir, a heb yr aelod byddai canlyniad { $ref } wedi bod yn wahanol: mae anghydfod yn ei gylch
   *[other] Mae { $count } aelod a gyfrifwyd yn y cyfarfod yn dweud bod hynny’n anghywir, a hebddynt byddai canlyniad { $ref } wedi bod yn wahanol: mae anghydfod yn ei gylch
}
    .next = Rhaid ei benderfynu eto. Gall { Y($chair) }, neu’r person a’i hagorodd, ei agor fel penderfyniad newydd.
finding-votes-disputed = { $count ->
    [one] Mae aelod wedi gwrthwynebu’r bleidlais a gofnodwyd yn ei enw, a hebddi byddai canlyniad { $ref } wedi bod yn wahanol: mae anghydfod yn ei gylch
   *[other] Mae { $count } aelod wedi gwrthwynebu’r pleidleisiau a gofnodwyd yn eu henwau, a hebddynt byddai canlyniad { $ref } wedi bod yn wahanol: mae anghydfod yn ei gylch
}
    .next = Os bydd cyfarfod yn ei wrthod, gellir cofnodi hynny. Fel arall gall { Y($chair) }, neu’r person a’i hagorodd, ei agor eto fel penderfyniad newydd.
finding-signatory-named-elsewhere = { $body } sy’n enwi’r llofnodwyr awdurdodedig, nid y corff y maent yn llofnodi ar ei ran
    .next = Pwy all wneud hyn nawr, gyda /quorate appoint: { $people }.
finding-not-the-seconder = Rhaid i rywun arall gytuno i’r newid swydd hwn
    .next = Pwy all wneud hyn nawr: { $people }.
finding-own-signatory = Ni allwch eich enwi eich hun yn llofnodwr awdurdodedig
    .next = Pwy all wneud hyn nawr, gyda /quorate appoint: { $people }.
finding-opener-names-signatory = Chi a agorodd benderfyniad sydd eto i’w lofnodi, felly nid chi sy’n dewis pwy sy’n ei lofnodi
    .next = Pwy all wneud hyn nawr, gyda /quorate appoint: { $people }.
finding-already-signed = Mae’r penderfyniad hwn wedi’i lofnodi eisoes
    .next = Nid oes angen i chi wneud dim.
finding-denied-before = Mae’r rhain yn dweud nad yw’r cofnod o ateb cynharach y cyfarfod yn gywir, ac nid yw’r ateb hwn yn ddilys hebddynt chwaith: { $seats }
    .next = Gall unrhyw un sy’n cytuno nawr newid yr hyn a ddywedodd. Neu cofnodwch eu bod yn erbyn, neu gadewch hyn i’r cyfarfod nesaf.
finding-vote-unclear = Edrychwch eto ar y rhain, nad oeddent yno neu a enwyd o dan y ddau ateb: { $seats }
    .next = Dywedwch eto pwy oedd yno, a sut y pleidleisiodd pawb.
finding-no-ratification-wanted = Nid yw { $ref } yn aros i gael ei gadarnhau
    .next = Nid oes angen i chi wneud dim.
finding-no-meeting-yet = Nid yw hyn wedi bod gerbron cyfarfod eto
    .next = Cofnodwch yr ateb ar ôl i’r cyfarfod gael ei gynnal.

finding-calls-everybody = Tynnwch “{ $mention }” allan: mae’n galw pawb neu grŵp cyfan
finding-title-empty = Rhowch deitl iddo
finding-title-too-long = Mae’r teitl yn rhy hir; nifer y nodau i’w tynnu allan: { $over ->
    [one] un
   *[other] { $over }
 }
finding-text-empty = Ysgrifennwch beth sydd i’w benderfynu
finding-text-too-long = Mae’r testun yn rhy hir; nifer y nodau i’w tynnu allan: { $over ->
    [one] un
   *[other] { $over }
 }
finding-reason-empty = Rhowch reswm
finding-reason-too-long = Mae’r rheswm yn rhy hir; nifer y nodau i’w tynnu allan: { $over ->
    [one] un
   *[other] { $over }
 }
finding-nobody-to-abstain = Dewiswch aelod sydd â phleidlais
    .next = Nid oes angen i neb arall ymatal.
finding-abstains-already = Heb bleidlais ar hyn eisoes: { $seat }
    .next = Nid oes angen i chi wneud dim.
title-abstain = Gofyn am ymatal
submit-abstain = Gofyn
abstain-intro = Bydd yr aelod a ddewiswch yn cael siarad am “{ $title }”, ond nid pleidleisio. Mae hyn yn cyfrif fel dyfarniad{ $cited }.
abstain-seat = Pwy ddylai ymatal?
abstain-reason = Pam?
    .hint = Bydd yr aelod yn ei ddarllen, a bydd yn aros ar gofnod.
abstain-why = Y rheswm: { $reason }
abstain-asked = Mae { $who } yn gofyn i chi ymatal ar “{ $title }”: cewch siarad, ond nid pleidleisio{ $cited }.
abstain-noted = Mae eich cais wedi’i anfon. Pwy ddylai ymatal: { $member }. Mater: “{ $title }”{ $cited }.
abstain-over = Cewch bleidleisio ar “{ $title }” wedi’r cyfan.
abstain-over-noted = Mae { $member } yn cael pleidleisio ar “{ $title }” wedi’r cyfan.
abstain-done = Cofnodwyd eich cais i ymatal. Anfonwyd at: { $who }.
button-ask-to-abstain = Gofyn i rywun ymatal
button-abstain-no-more = Caniatáu pleidleisio
conflict-asked-to-abstain = Gofynnwyd am ymatal
finding-nature-empty = Dywedwch beth yw’r buddiant
finding-nature-too-long = Mae hyn yn rhy hir; nifer y nodau i’w tynnu allan: { $over ->
    [one] un
   *[other] { $over }
 }
finding-note-too-long = Mae’r nodyn yn rhy hir; nifer y nodau i’w tynnu allan: { $over ->
    [one] un
   *[other] { $over }
 }
finding-matter-too-long = Mae “{ $title } …” yn rhy hir i’r agenda: rhowch y gweddill ar yr eitem, neu tynnwch gymaint â hyn o nodau allan: { $over ->
    [one] un
   *[other] { $over }
 }
finding-matters-too-many = Nifer mwyaf y materion mewn un hysbysiad: { $most }
    .next = Ychwanegwch y lleill at yr agenda wedyn.
finding-kind-unknown = Dewiswch un o’r pedwar math o fuddiant
finding-plan-line-empty = Enwch y llinell yn y cynllun y cytunwyd arno
finding-plan-line-too-long = Mae llinell y cynllun yn rhy hir; nifer y nodau i’w tynnu allan: { $over ->
    [one] un
   *[other] { $over }
 }
finding-class-unknown = Dewiswch pa fath o benderfyniad yw hwn
finding-class-has-no-money = Mae’r hyn a roesoch yn gwario arian, ond mae’r math hwn o benderfyniad ar gyfer materion heb arian. Dewiswch fath ariannol, neu cywirwch yr hyn a roesoch
finding-class-names-money = Mae eich geiriau’n enwi “{ $named }”. Chi yn unig sy’n penderfynu, felly ni allai neb arall ddweud bod hyn yn gwario arian. Dewiswch fath ariannol
finding-class-earlier-money = Roedd penderfyniad cynharach ar y mater hwn yn ymwneud â “{ $named }”. Chi yn unig sy’n penderfynu, felly ni allai neb arall ddweud bod hyn yn gwario arian. Dewiswch fath ariannol
    .next = Os nad yw’n gwario arian, rhowch ef i bleidlais.
finding-class-replaces-spending = Byddai hwn yn disodli { $ref }, sy’n gwario arian. Dewiswch fath ariannol a rhowch y swm llawn, hyd yn oed os nad yw wedi newid. Mae’r swm a roddwch yn disodli’r swm cynharach
    .next = I adael y penderfyniad hwnnw fel y mae, gwnewch gynnig ar wahân.
finding-class-said-money = Dywedodd aelod fod { $ref } yn gwario arian. Chi yn unig sy’n penderfynu, felly ni allai neb arall ddweud hynny yma. Dewiswch fath ariannol
finding-class-agreed-names-money = Mae eich geiriau’n enwi “{ $named }”, a lle mae pawb yn cytuno ar unwaith ni all neb ddweud wedyn ei fod yn gwario arian. Dewiswch fath ariannol, neu rhowch hyn i bleidlais
finding-class-agreed-said-money = Dywedodd aelod fod { $ref } yn gwario arian, a lle mae pawb yn cytuno ar unwaith ni all neb ddweud hynny wedyn. Dewiswch fath ariannol, neu rhowch hyn i bleidlais
finding-money-unsaid = Dywedwch a yw hyn yn gwario arian
finding-amount-zero = Mae penderfyniad o’r math hwn yn gwario arian, felly ni all y swm fod yn 0. Os nad oes neb yn ei wybod eto, rhowch y mwyaf y gallai fod
finding-amount-not-in-words = Mae eich geiriau’n dweud “{ $named }”, ond “{ $typed }” yw’r swm. Cywirwch un ohonynt. Os cyfanswm yw’r swm, ysgrifennwch ef yn y geiriau hefyd
finding-amount-not-the-largest = Mae eich geiriau’n enwi “{ $named }” hefyd, ond “{ $typed }” yw’r swm. Mae’r llofnod ar gyfer y swm mwyaf yn y geiriau: rhowch hwnnw, neu tynnwch allan yr hyn na fydd yn cael ei wario
finding-amount-garbled = Ni ellir darllen “{ $named }” fel swm. Ysgrifennwch ef fel £50,000 neu £1,234.50
finding-amount-missing = Rhowch y swm: mae angen un ar y math hwn o benderfyniad
finding-amount-unclear = Gall “{ $named }” olygu { $less } neu { $more }. Ysgrifennwch y swm mewn ffigurau
finding-amount-not-a-number = Ni ellir darllen “{ $typed }” fel swm. Rhowch y swm mewn punnoedd a cheiniogau, er enghraifft 12,500 neu 1,234.50
finding-amount-negative = Ni all y swm fod yn is na sero
finding-amount-too-large = Mae’r swm yn rhy fawr. Gwiriwch ef. Nifer mwyaf y digidau, gan gynnwys y ceiniogau: { $digits }
finding-zone-unknown = Nid oes cylchfa amser o’r fath
finding-deadline-missing = Dewiswch y diwrnod olaf ar gyfer pleidleisiau, a’r amser
finding-deadline-unreadable = Ni ellir darllen y dyddiad na’r amser hwn. Dewiswch nhw eto
finding-deadline-does-not-exist = Mae’r clociau’n mynd ymlaen y noson honno, felly nid yw’r amser hwnnw’n bod. Y rhai agosaf yw { $first } a { $second }
finding-deadline-happens-twice = Mae’r clociau’n mynd yn ôl y noson honno, felly daw’r amser hwnnw ddwywaith: { $first } a { $second }. Dywedwch pa un o’r ddau sydd gennych mewn golwg
finding-deadline-at-midnight = 00:00 yw dechrau un { $day }. Am ddiwedd y diwrnod hwnnw, dewiswch 23:59; am ddiwedd y diwrnod cynt, dewiswch { $before }, 23:59
finding-erase-nothing = Nid yw’r geiriau hyn yng nghofnod y corff hwn. Copïwch nhw yn union fel y maent i’w gweld
finding-erase-too-short = Mae’r geiriau hyn yn rhy fyr: gallant fod mewn geiriau eraill. Copïwch o leiaf bedair llythyren
finding-erase-repeated = Mae’r rheswm yn ailadrodd y geiriau sydd i’w dileu
finding-erase-still-here = Mae’r person hwn yn dal i berthyn i grŵp yma. Cofnodwch yn gyntaf ei fod wedi gadael
finding-deadline-past = Mae’r dyddiad cau hwn wedi mynd heibio. Dewiswch un diweddarach
finding-deadline-too-far = Mae hynny’n rhy bell ymlaen. Y nifer mwyaf o ddiwrnodau o heddiw: { $days }

finding-key-unreadable = Mae gan enw byr rhwng 2 ac 20 o lythrennau bach, digidau a chysylltnodau, ac mae’n dechrau â llythyren
finding-key-taken = Mae’r enw byr { $key } wedi’i gymryd; mae { $free } yn rhydd
finding-channel-taken = Mae corff arall yn cyfarfod yn y sianel honno. Dewiswch un arall
finding-name-empty = Rhowch enw i’r corff
finding-name-too-long = Mae’r enw’n rhy hir; nifer y nodau i’w tynnu allan: { $over ->
    [one] un
   *[other] { $over }
 }
finding-terms-unreadable = Ni ellir darllen y cylch gorchwyl: { $path }: { $problem } ({ $problems ->
    [one] un broblem
   *[other] { $problems } o broblemau
 } i gyd)
finding-blank-open-asked = Mae bwlch i’w lenwi yn y cylch gorchwyl o hyd ({ $blank }): { $question }
finding-seat-unknown = Nid oes gan y cylch gorchwyl sedd o’r enw { $name }
finding-attendee-unknown = Nid oes gan y cylch gorchwyl le heb bleidlais o’r enw { $name }
finding-office-unknown = Nid oes swydd o’r enw { $name }
finding-meeting-kind-unknown = Nid oes cyfarfod o’r math “{ $name }” yn y cylch gorchwyl. Y rhai sydd ynddo: { $names }
finding-meeting-unreadable = Ni ellir darllen dyddiad cyfarfod { $number } yn y rhestr
finding-not-in-charge = Dim ond { Y($chair) }, yr is-gadeirydd neu’r ysgrifenyddiaeth all wneud hyn ar ran y corff
    .next = Gofynnwch i un ohonynt.
finding-no-such-draft = Nid yw’r drafft hwn yn y man gwaith Slack hwn
    .next = Teipiwch /quorate setup i weld y drafftiau sydd ar agor.
finding-not-your-draft = { $person } a ddechreuodd y drafft hwn, ac ni all neb arall ei newid
    .next = Gofynnwch i’r person hwnnw, neu dechreuwch ddrafft eich hun gyda /quorate setup.
finding-draft-submitted = { $person } sydd wedi anfon hwn at ail berson, a rhaid i hwnnw gytuno cyn iddo gael ei ddefnyddio
    .next = I’w newid, teipiwch /quorate setup a’i gymryd yn ôl, os chi a’i hanfonodd. Neu gofynnwch i’r ail berson ei anfon yn ôl.
finding-draft-ended = Mae’r drafft hwn ar waith eisoes, neu cafodd ei anfon yn ôl neu ei ollwng
    .next = Teipiwch /quorate setup i weld beth sydd ar agor.
finding-not-chair-or-secretariat = Dim ond { Y($chair) } neu ysgrifenyddiaeth y corff all ei anfon
    .next = Mae’r drafft wedi’i gadw. Os ydych yn un o’r ddau, enwch eich hun yno. Fel arall, gofynnwch i un ohonynt sefydlu’r corff.
finding-not-the-second-person = Dim ond y llall o’r ddau ({ $chair } neu ysgrifenyddiaeth) all roi hwn ar waith
    .next = Mae’r cais wedi’i anfon at y person hwnnw eisoes.
finding-terms-missing = Dewiswch gylch gorchwyl
finding-terms-text-unreadable = Ni ellir darllen y cylch gorchwyl ({ $problems ->
    [one] un broblem
   *[other] { $problems } o broblemau
 } i gyd)
finding-terms-line-unreadable = { $problem }
finding-terms-faults-unreadable = Mae gan y cylch gorchwyl { $count ->
    [one] un gwall
    [two] { $count } wall
   *[other] { $count } gwall
 } i’w gywiro yn gyntaf
finding-chair-missing = Enwch rywun a all weithredu fel { $chair }: { $seats }
finding-secretariat-missing = Enwch rywun yn ysgrifenyddiaeth
finding-second-person-missing = Rhaid i’r { $chair } a’r ysgrifenyddiaeth fod yn ddau berson: nid oes corff yn dechrau ar air un person
finding-blank-unfit = Y gwerth hwn: { $problem }
finding-holder-unknown = Nid yw { $person } yn aelod gweithredol o’r man gwaith Slack hwn
finding-row-place-unknown = Rhes { $row }: nid oes lle “{ $name }”{ $near ->
    [none] { "" }
   *[other] ; efallai mai “{ $near }” sydd gennych mewn golwg
 }
finding-row-place-missing = Rhes { $row }: mae’n enwi person, ond nid lle
finding-row-place-several = Rhes { $row }: mae mwy nag un lle o’r enw “{ $name }”
finding-row-places-full = Rhes { $row }: mae pob lle o’r enw “{ $name }” wedi’i lenwi gan resi cynharach (nifer y lleoedd: { $count })
finding-row-place-taken = Rhes { $row }: yn ôl rhes gynharach, deiliad y lle hwn yw { $name }
finding-row-person-unknown = Rhes { $row }: nid oes neb yma o’r enw “{ $name }”{ $near ->
    [none] { "" }
   *[other] ; efallai mai un o’r rhain a olygir: { $near }
 }
finding-row-person-several = Rhes { $row }: enw { $count } o bobl yw “{ $name }”
finding-row-person-outside = Rhes { $row }: nid yw “{ $name }” yn y Slack hwn, a dim ond pobl sydd yma all gymryd sedd{ $near ->
    [none] { "" }
   *[other] ; efallai mai un o’r rhain a olygir: { $near }
 }
finding-row-two-people = Rhes { $row }: un deiliad sydd i sedd, ond mae dau berson yno ({ $name }). Dewiswch un; gall y llall weithredu fel { $alternate }
finding-row-day-unreadable = Rhes { $row }: ni allaf ddarllen y dyddiad “{ $name }”; ysgrifennwch ef fel 1 Ebrill 2025
finding-row-day-ahead = Rhes { $row }: mae { $day } eto i ddod; gellir penodi pwy bynnag sy’n dechrau wedyn ar ôl i’r corff ddechrau
finding-email-unreadable = Nid oes cyfeiriad e-bost yn “{ $line }”: ysgrifennwch Enw <enw@enghraifft.cymru>, un ar bob llinell
finding-channel-missing = Dewiswch sianel
finding-channel-not-joined = Nid yw Quorate yn y sianel honno eto: teipiwch /invite @Quorate yno, ac yna anfonwch hyn eto
finding-channel-archived = Mae’r sianel honno wedi’i harchifo: dewiswch un arall, neu gofynnwch am ei hadfer yn gyntaf
finding-channel-same = Mae’r corff yn cyfarfod yn y sianel honno eisoes
finding-day-missing = Dewiswch ddiwrnod
finding-day-unreadable = Ni ellir darllen y diwrnod hwnnw
finding-day-past = Mae’r diwrnod hwnnw wedi mynd heibio ({ $day }): dewiswch heddiw neu ddiwrnod diweddarach
finding-day-order = Ni all y diwrnod olaf ddod cyn y cyntaf
finding-agreed-empty = Dywedwch pwy a gytunodd arno, a phryd
finding-agreed-too-long = Mae hyn yn rhy hir; nifer y nodau i’w tynnu allan: { $over ->
    [one] un
   *[other] { $over }
 }
finding-place-unknown = Nid oes gan y corff le o’r enw { $name }
finding-place-empty = Nid oes neb yn y lle hwnnw
finding-place-taken = { $person } sydd yn y lle hwnnw eisoes

sum-at-least = { $share } o { $base } yw { $exact }
sum-rounded = { $share } o { $base } yw { $exact }, wedi’i dalgrynnu i fyny
sum-more-than = { $share } o { $base } yw { $exact }, ac mae angen mwy na { LLAES($share) }
sum-plus = { $base } plws { $count }
sum-minus = { $base } minws { $count }
sum-all = pob un o’r { $base }
mixed = { $whole } { $rest }

finding-record-incomplete = { $what ->
    [open-for] Ysgrifennwch o dan `decision` pryd y cafodd y bleidlais ei hagor (`opened`) a’i chau (`closed`): heb hynny nid oes canlyniad eto
    [decided-by] Ysgrifennwch o dan `decision` pwy benderfynodd, fel `by`: heb hynny nid oes canlyniad eto
   *[other] Mae ffaith ar goll, neu’n groes i un arall ({ $what }: { $names }), felly nid oes canlyniad eto
 }
finding-blank-open = Mae bwlch i’w lenwi yn y cylch gorchwyl o hyd ({ $blank }), felly nid oes canlyniad eto
finding-still-open = Mae’r bleidlais ar agor o hyd, tan { MEDDAL($closes_at) }
finding-quorum-heads = { $present ->
    [0] Ni chymerodd neb ran
    [one] Cymerodd un ran
   *[other] Cymerodd { $present } ran
 }, ac mae’r cylch gorchwyl yn pennu cworwm o { $needed }
finding-quorum-heads-sum = { $present ->
    [0] Ni chymerodd neb ran
    [one] Cymerodd un ran
   *[other] Cymerodd { $present } ran
 }, ac mae angen { $needed } ar gyfer cworwm: { $sum }
finding-quorum-some = O’r aelodau y mae’r cworwm yn eu henwi, cymerodd { $present } ran, ac mae angen { $needed }
finding-quorum-some-sum = O’r aelodau y mae’r cworwm yn eu henwi, cymerodd { $present } ran, ac mae angen { $needed }: { $sum }
finding-quorum-weighed = Mae’r rhai a gymerodd ran yn dod i { $present } { $by ->
    [organisation] o fewn y terfyn i bob sefydliad
   *[other] yn ôl { $by }
 }, ac mae angen { $needed } ar gyfer cworwm
finding-quorum-weighed-sum = Mae’r rhai a gymerodd ran yn dod i { $present } { $by ->
    [organisation] o fewn y terfyn i bob sefydliad
   *[other] yn ôl { $by }
 }, ac mae angen { $needed } ar gyfer cworwm: { $sum }
finding-quorum-office = Rhaid i un o’r canlynol gymryd rhan: { $seats } ({ $alternate } yn lle’r aelod); { $met ->
    [yes] digwyddodd hynny
   *[other] ni ddigwyddodd hynny
 }
finding-quorum-stand-in = Rhaid i un o’r canlynol gymryd rhan: { $seats } ({ $alternate } yn lle’r aelod). Yn cadeirio yn lle’r aelod: { $standing_in }
finding-quorum-organisations = Rhaid i bob sefydliad gael { $each ->
    [one] un aelod â phleidlais
   *[other] { $each } aelod â phleidlais
 } yn cymryd rhan, ac { $missing_count ->
    [0] mae gan bob un
    [one] nid oes gan un: { $missing }
   *[other] nid oes gan y rhain: { $missing }
 }
finding-inquorate = Nid oedd cworwm, felly ni ellid penderfynu dim
finding-recusals = Dyfarnwyd bod gwrthdaro buddiannau, felly { $recused_in ->
    [both] nid oes ganddynt bleidlais
    [quorum] nid oes ganddynt bleidlais, ond maent yn cyfrif tuag at y cworwm
    [majority] nid oes ganddynt bleidlais, ac nid ydynt yn cyfrif tuag at y cworwm
   *[neither] nid ydynt yn cyfrif tuag at y cworwm na’r mwyafrif
 }: { $seats }
finding-ruling-missing = Datganwyd gwrthdaro buddiannau heb ddyfarniad arno, ac nid yw’n newid dim yn y canlyniad: { $seats }
finding-ruling-needed = Datganwyd gwrthdaro buddiannau heb ddyfarniad arno eto, ac mae’r canlyniad yn dibynnu ar y dyfarniad: { $seats }
finding-many-recused = Dyfarnwyd bod gan fwy na thraean o’r aelodau wrthdaro buddiannau: { $recused } o { $in_post }
finding-doubled = { $vacant_in ->
    [yes] Un bleidlais yn llai
   *[no] Heb eu cyfrif
 }, am fod gan y person sedd arall hefyd ac yn cyfrif unwaith: { $seats }
finding-vacancies = Gwag, ac felly heb { $vacant_in ->
    [yes] bleidlais
   *[no] eu cyfrif ymhlith yr aelodau
 }: { $seats }
finding-alternates-unconfirmed = Nodwyd bod rhywun yn gweithredu yn lle’r aelodau hyn, heb iddynt gadarnhau, ac nid yw’n newid dim yn y canlyniad: { $seats }
finding-confirmation-needed = Nodwyd bod rhywun yn gweithredu yn lle’r aelodau hyn, heb iddynt gadarnhau, ac mae’r canlyniad yn dibynnu ar hynny: { $seats }
finding-alternates-acting = Cymerodd rhywun arall ran ({ $alternate }) yn lle: { $seats }
finding-presence-unconfirmed = Nodwyd gan rywun arall eu bod yno, ar ôl rhoi procsi, ac nid yw’n newid dim yn y canlyniad: { $seats }
finding-presence-needed = Nodwyd gan rywun arall eu bod yno, ar ôl rhoi procsi, ac mae’r canlyniad yn dibynnu ar a oeddent yno: { $seats }
finding-proxies-counted = Pleidleisiodd y rhain drwy brocsi, { $lodged_in ->
    [yes] sydd hefyd yn cyfrif tuag at y cworwm
   *[no] nad yw’n cyfrif tuag at y cworwm
 }: { $seats }
finding-proxies-replaced = Pleidleisiodd y rhain wedi’r cyfan, felly nid oedd angen eu procsi: { $seats }
finding-not-counted = Heb eu cyfrif ({ $why ->
    [not-sent] mae’r aelod yn dweud nad anfonodd y person hwn fel { $alternate }
    [not-entitled] dim hawl i bleidleisio yma
    [no-seat] nid oedd neb yn y sedd
    [lapsed] roedd yr aelod wedi colli gormod i bleidleisio
    [not-notified] ni roddwyd gwybod ymlaen llaw: { $alternate }
    [casting-only] dim ond pan fydd y bleidlais yn gyfartal y mae cadeirydd y cyfarfod yn pleidleisio
    [alternate-over-limit] anfonwyd mwy yn lle aelodau nag y mae’r cylch gorchwyl yn eu caniatáu
    [alternate-acting] mae rhywun arall yn gweithredu yn y sedd: { $alternate }
    [attending] cymerodd yr aelod ran, felly nid oedd angen procsi
    [proxy-over-limit] roedd y deiliad yn dal cynifer o brocsïau ag a ganiateir
    [organisation-split] mae pleidleisiau’r sefydliad yn anghytuno
    [not-the-lead] sedd arall sy’n bwrw pleidlais y sefydliad
    [without-reason] dim ond gyda rheswm y mae pleidlais yn erbyn yn cyfrif, ac ni roddwyd un
    [too-late] daeth ar ôl i’r bleidlais gau
   *[other] nid yw’r cylch gorchwyl yn ei chyfrif
 }): { $seats }
finding-position-noted = Ysgrifennodd { $organisation } ymlaen llaw ei fod { $position ->
    [for] o blaid
    [against] yn erbyn
   *[other] heb fod o blaid nac yn erbyn
 }; nodwyd hynny, ac nid yw’n bleidlais
finding-organisation-absent = Ni chymerodd neb â phleidlais ran ar ran y sefydliad { $organisation }, felly nid oes dim a benderfynir yma’n ei ymrwymo
finding-lacks-authority = Gohiriwyd tan y cyfarfod nesaf, am nad oes gan yr aelodau hyn awdurdod i benderfynu: { $seats }
finding-channel-not-allowed = Nid yw’r cylch gorchwyl yn caniatáu penderfyniad { $channel ->
    [remote] y tu allan i gyfarfod
    [urgent] brys gan un person
   *[other] fel hyn
 }
    .next = Dewch ag ef i’r cyfarfod nesaf.
finding-decided-remotely = Penderfynwyd { $channel ->
    [urgent] ar frys
   *[other] y tu allan i gyfarfod
 }, fel y mae’r cylch gorchwyl yn ei ganiatáu
finding-urgent-authority = { $why ->
    [not-the-office] Nid { $by } sydd â’r pŵer i benderfynu heb neb arall mewn angen brys
    [vacant] Nid oedd neb yn y swydd sy’n cael penderfynu heb neb arall mewn angen brys
    [recused] Dyfarnwyd bod gwrthdaro buddiannau, felly ni all { $by } benderfynu heb neb arall
    [not-in-person] Dim ond { $by } yn bersonol sy’n cael penderfynu heb neb arall, ac nid { $alternate }
   *[other] Mae { $by } yn cael penderfynu heb neb arall mewn angen brys
 }
finding-planned = Cytunwyd arno yn y cynllun eisoes, felly nid oes angen pleidlais: y cyfarfod nesaf sy’n ei gadarnhau
finding-planned-asked = Cytunwyd arno yn y cynllun eisoes, a chafodd ei roi gerbron yr aelodau
finding-commits-money = Dywedodd aelod ei fod yn gwario arian, felly mae’n cyfrif fel “{ $class }”; fel “{ $opened_as }” y cafodd ei agor
finding-consensus = { $count ->
    [0] Ni wrthwynebodd neb
   *[other] Yn gwrthwynebu: { $objectors }
 }
finding-vote-follows = Gellir ei roi i bleidlais nawr
finding-failed-again = { $then ->
    [disputed] Heb gytundeb pawb am yr eildro, felly mae’n mynd i’r weithdrefn anghydfod
    [lost] Heb ei dderbyn y tro hwn chwaith, ac yno y daw i ben
    [deferred] Heb ei dderbyn, felly mae’n cael ei ohirio
   *[other] Heb gytundeb pawb, felly mae’n mynd i’r cyfarfod nesaf
 }
finding-refused-unanimously = Gwrthodwyd yn unfrydol, felly nid oes anghytundeb i’w gyfeirio at gyfarfod arall
finding-may-escalate = Gellir ei godi hefyd rhwng y sefydliadau eu hunain
finding-ratification = { $met ->
    [yes] Mae’r cyfarfod nesaf wedi’i gadarnhau
    [no] Ni chadarnhaodd y cyfarfod nesaf ef, felly mae’r penderfyniad wedi dod i ben
   *[other] Rhaid i’r cyfarfod nesaf ei gadarnhau
 }
finding-signature = { $met ->
    [yes] Mae llofnodwr awdurdodedig wedi’i lofnodi
   *[other] Rhaid i lofnodwr awdurdodedig ei lofnodi
 }
finding-signature-declined = Mae’r llofnodwr wedi gwrthod ei lofnodi
finding-share = { $unit ->
    [organisation] { $for ->
        [one] Pleidleisiodd un sefydliad o blaid
       *[other] Pleidleisiodd { $for } sefydliad o blaid
     }
   *[other] Pleidleisiodd { $for } o blaid
 }, ac roedd angen { $needed } o { $base }: { $sum }
finding-majority = { $unit ->
    [organisation] { $for ->
        [one] Pleidleisiodd un sefydliad o blaid
       *[other] Pleidleisiodd { $for } sefydliad o blaid
     }
   *[other] Pleidleisiodd { $for } o blaid
 }, ac roedd angen { $needed } o { $base }: { $sum }
finding-unanimity = { $unit ->
    [organisation] { $for ->
        [one] Pleidleisiodd un sefydliad o blaid
       *[other] Pleidleisiodd { $for } sefydliad o blaid
     }
   *[other] Pleidleisiodd { $for } o blaid
 }, ac roedd rhaid i bob un o’r { $needed } sydd â phleidlais wneud hynny
finding-votes = { $unit ->
    [organisation] { $for ->
        [one] Pleidleisiodd un sefydliad o blaid
       *[other] Pleidleisiodd { $for } sefydliad o blaid
     }
   *[other] Pleidleisiodd { $for } o blaid
 }, ac roedd angen { $needed }
finding-ceiling = { $of ->
    [for] Pleidleisiau o blaid
    [against] Pleidleisiau yn erbyn
    [abstain] Ymataliadau
    [silent] Aelodau na phleidleisiodd
    [absent] Aelodau a oedd yn absennol
    [recused] Aelodau â gwrthdaro buddiannau
    [vacant] Seddi gwag
    [present] Aelodau a gymerodd ran
    [responded] Aelodau a bleidleisiodd
    [votes_cast] Pleidleisiau o blaid ac yn erbyn
   *[other] Aelodau
 }: { $count }; y nifer mwyaf a ganiateir yw { $needed }
finding-no-vote-for = Ni phleidleisiodd neb o’i blaid, felly ni chafodd ei dderbyn
finding-tie = Roedd y bleidlais yn gyfartal: { $for } o blaid, { $for } yn erbyn{ $tie_is ->
    [lost] , ac ni chaiff cynnig ei dderbyn ar bleidlais gyfartal
    [carried] , ac yn ôl y cylch gorchwyl fe’i derbynnir felly
    [referred] , felly mae’r cylch gorchwyl yn ei roi i rywun arall
   *[other] { "" }
 }
finding-tie-of-some = Fel y mae’r rheol yn cyfrif y pleidleisiau, roedd y bleidlais yn gyfartal: { $for } o blaid, { $for } yn erbyn{ $tie_is ->
    [carried] , ac yn ôl y cylch gorchwyl fe’i derbynnir felly
    [referred] , felly mae’r cylch gorchwyl yn ei roi i rywun arall
   *[other] { "" }
 }
finding-casting-vote = { $met ->
    [unknown] Ymataliodd { $presiding } wrth lywyddu. Nid pleidlais fwrw yw ymatal, felly arhosodd y bleidlais yn gyfartal
   *[other] Rhoddodd { $presiding } y bleidlais fwrw, wrth lywyddu: { $choice }
 }
finding-casting-not-given = { $why ->
    [declined] Gwrthodwyd rhoi’r bleidlais fwrw
    [lapsed] Ni roddwyd y bleidlais fwrw mewn pryd, a daeth i ben
   *[other] Ni allai neb roi’r bleidlais fwrw, sydd angen rhywun sy’n llywyddu, yn bresennol a heb ei eithrio
 }
finding-casting-not-counted = Rhoddwyd pleidlais fwrw, ac nid yw’n cyfrif: { $why ->
    [nobody-presides] nid oedd neb yn y gadair
    [vacant] nid oes neb yn y sedd honno
    [recused] dyfarnwyd bod gan y person a’i rhoddodd wrthdaro buddiannau
    [not-notified] ni roddwyd gwybod ymlaen llaw: { $alternate }
    [alternate-over-limit] anfonwyd mwy yn lle aelodau nag y mae’r cylch gorchwyl yn eu caniatáu
    [no-tie] nid oedd pleidlais gyfartal y gallai ei datrys
   *[other] nid yw’r cylch gorchwyl yn rhoi un i neb
 }

actor-chair = { Y($chair) }
actor-vice-chair = yr is-gadeirydd
actor-alternate-chair = cadeirydd arall
actor-member = aelod
actor-voting-member = aelod â phleidlais
actor-secretariat = yr ysgrifenyddiaeth

finding-in-order = Mae hyn mewn trefn
finding-not-entitled = Nid oes gennych bleidlais ar y penderfyniad hwn: mae’r rhai sydd hefyd yn bresennol yn cael siarad, ond nid pleidleisio
    .next = Os dylech bleidleisio yn lle aelod, gofynnwch i’r aelod ddewis “Anfon { $alternate }” ar y cerdyn.
finding-not-entitled-seated = Mae { $seat } yn cael siarad, heb bleidlais
finding-not-entitled-yours = Cewch siarad am hyn, ond nid pleidleisio: nid oes pleidlais gan eich sedd
    .next = Os dylech bleidleisio yn lle aelod arall, gofynnwch i’r aelod ddewis “Anfon { $alternate }” ar y cerdyn.
finding-no-seat = Nid ydych yn aelod o’r corff hwn, felly nid oes gennych bleidlais ar y penderfyniad hwn
    .next = Os dylech bleidleisio yn lle aelod, gofynnwch i’r aelod ddewis “Anfon { $alternate }” ar y cerdyn. Os ydych yn aelod, rhowch wybod i’r ysgrifenyddiaeth.
finding-recused = Nid oes gennych bleidlais ar y penderfyniad hwn: dyfarnwyd bod gwrthdaro buddiannau
    .next = Os ydych yn credu bod y dyfarniad yn anghywir, siaradwch â’r person a’i gwnaeth cyn i’r bleidlais gau.
finding-closed = Mae’r bleidlais wedi cau
    .next = Mae’r canlyniad yn y sianel. I benderfynu’r mater eto, rhaid i rywun agor penderfyniad newydd.
finding-not-notified = Ni roddwyd gwybod ymlaen llaw pwy sy’n gweithredu yn lle { $seat }
    .next = Rhowch wybod i’r ysgrifenyddiaeth cyn y penderfyniad nesaf.
finding-alternate-acting = Mae rhywun ({ $alternate }) yn gweithredu yn lle { $seat } ar y penderfyniad hwn
    .next = Siaradwch â’r person hwnnw, sy’n gallu newid y bleidlais cyn iddi gau.
finding-alternate-acting-yours = Mae eich { $alternate } yn gweithredu yn eich lle ar y penderfyniad hwn
    .next = Siaradwch â’r person hwnnw, sy’n gallu newid y bleidlais cyn iddi gau.
finding-no-alternates = Nid yw cylch gorchwyl y corff hwn yn gadael i chi anfon { $alternate }
    .next = Pleidleisiwch eich hun.
finding-alone-no-ballots = Un person sy’n penderfynu hyn, felly nid oes neb yn pleidleisio arno
    .next = Nid oes angen i chi wneud dim: bydd yr aelodau’n cael y canlyniad.
finding-may-not-open = Dim ond { $who } all agor { $channel ->
    [remote] penderfyniad y tu allan i gyfarfod
    [urgent] penderfyniad brys
   *[other] penderfyniad
 }
    .next = Gofynnwch iddynt ei agor.
finding-not-in-person = Ni all neb ddefnyddio’r pŵer hwn yn lle’r aelod ({ $alternate })
    .next = Gofynnwch i’r aelod yn bersonol.
finding-plan-not-alone = Y cyfarfod nesaf sy’n cadarnhau’r hyn y cytunwyd arno yn y cynllun, felly nid un person sy’n ei benderfynu
    .next = Agorwch ef i’r aelodau yn lle hynny.
finding-reason-needed = Dywedwch pam na all aros am gyfarfod
finding-consensus-first = Rhaid ceisio cytundeb cyn cynnal pleidlais
    .next = Ceisiwch gytundeb drwy drafod yn gyntaf.
finding-closes-in-the-past = Mae’r dyddiad cau hwnnw wedi mynd heibio eisoes
    .next = Dewiswch un diweddarach.
finding-open-too-short = Rhaid i’r bleidlais aros ar agor am { $days ->
    [one] o leiaf un diwrnod
    [two] o leiaf { $days } ddiwrnod
   *[other] o leiaf { $days } diwrnod
 }: y dyddiad cau cynharaf yw { $earliest }
    .next = Dewiswch un diweddarach.
finding-no-proxies = Nid yw cylch gorchwyl y corff hwn yn caniatáu pleidleisio drwy brocsi
    .next = Pleidleisiwch eich hun, neu gallwch anfon { $alternate }.
finding-proxy-over-limit = Mae { $holder } eisoes yn dal cynifer o brocsïau ag y mae’r cylch gorchwyl yn eu caniatáu ({ $most })
    .next = Dewiswch aelod arall, neu pleidleisiwch eich hun.
finding-holder-not-entitled = Heb bleidlais yma, ni all { $holder } ddal procsi
    .next = Dewiswch aelod arall.
finding-holder-recused = Ni all { $holder } ddal procsi: dyfarnwyd bod gwrthdaro buddiannau
    .next = Dewiswch aelod arall.
finding-person-needed = Dewiswch berson
finding-already-a-member = Mae gan { $person } sedd yn y corff hwn eisoes
    .next = { $has_proxies ->
        [yes] Dewiswch rywun nad yw’n aelod, neu rhowch brocsi i’r aelod hwnnw.
       *[no] Dewiswch rywun nad yw’n aelod. Dim ond dros aelod â phleidlais o’i sefydliad ei hun y gall aelod heb bleidlais ddirprwyo.
     }
finding-acts-for-another = { $person } sydd eisoes yn gweithredu yn lle aelod arall: { $seats }
    .next = Dewiswch rywun arall.
finding-rules-on-the-seat = { $person } sydd i ddyfarnu ar wrthdaro buddiannau { $seat }, felly ni all weithredu yn lle’r aelod
    .next = Dewiswch rywun arall.
finding-rules-on-the-seat-yours = { $person } sydd i ddyfarnu ar eich gwrthdaro buddiannau, felly ni all weithredu yn eich lle
    .next = Dewiswch rywun arall.
finding-alternate-of-an-alternate = Ni all { $alternate } anfon { $alternate } arall
    .next = Rhowch wybod i’r aelod, a all ofyn i rywun arall.
finding-no-casting-vote = Nid yw cylch gorchwyl y corff hwn yn rhoi pleidlais fwrw i neb
    .next = Nid oes angen i chi wneud dim.
finding-no-tie = Nid yw’r bleidlais yn gyfartal, felly nid oes angen pleidlais fwrw
    .next = Nid oes angen i chi wneud dim.
finding-own-conflict = Nid oes neb yn dyfarnu ar ei wrthdaro buddiannau ei hun
    .next = Mae rhywun arall wedi cael cais i ddyfarnu.
finding-no-signature = Nid yw cylch gorchwyl y corff hwn yn gofyn am lofnod
    .next = Nid oes angen i chi wneud dim.
finding-not-signatory = Dim ond llofnodwr awdurdodedig all lofnodi’r penderfyniad hwn
    .next = Mae’r llofnodwyr wedi cael cais eisoes. Os ydych yn un ohonynt, rhowch wybod i’r ysgrifenyddiaeth: nid yw’r gofrestr yn dweud hynny.
finding-signed-by-decider = Chi yn unig a benderfynodd hyn, felly ni allwch ei lofnodi hefyd
    .next = Rhaid i lofnodwr arall ei lofnodi.
finding-signatory-voted = Roedd gennych ran yn y penderfyniad hwn, felly ni allwch ei lofnodi hefyd
    .next = Rhaid i lofnodwr arall ei lofnodi.
finding-signatory-recused = Dyfarnwyd bod gennych wrthdaro buddiannau yn y penderfyniad hwn, felly ni allwch ei lofnodi
    .next = Rhaid i lofnodwr arall ei lofnodi.
finding-no-such-meeting = Nid oes cyfarfod o’r math “{ $kind }” yn y cylch gorchwyl
    .next = Dewiswch fath arall.
finding-may-not-call = Dim ond { $who } all alw cyfarfod o’r fath
    .next = Gofynnwch iddynt ei alw.
finding-matters-needed = Rhaid i’r hysbysiad ddweud beth sydd i’w drafod
    .next = Enwch y materion.
finding-not-agreed = Rhaid i’r rhain gytuno yn gyntaf: { $missing }
    .next = Gofynnwch iddynt.
finding-may-not-close = Dim ond { $who } all gau’r cyfarfod
    .next = Gofynnwch iddynt.
finding-financial-log = Rhaid cwblhau’r cofnod ariannol yn gyntaf, hyd yn oed os nad oes dim i’w gofnodi
    .next = Cwblhewch ef, ac yna caewch y cyfarfod.
finding-no-ratification = Nid yw cylch gorchwyl y corff hwn yn gofyn am gadarnhau hyn
    .next = Nid oes angen i chi wneud dim.
finding-may-not-ratify = Dim ond { $who } all gofnodi penderfyniad y cyfarfod
    .next = Gofynnwch iddynt.
finding-notice = { $met ->
    [yes] Mae’r rhybudd yn ddigon hir
   *[other] Mae’r rhybudd yn rhy fyr
 }: mae angen { $clear_days ->
    [one] un diwrnod
    [two] { $clear_days } ddiwrnod
   *[other] { $clear_days } diwrnod
 }{ $count ->
    [days] { "" }
    [working-days] {" "}gwaith
   *[other] {" "}clir
 }, { $met ->
    [yes] a’r diwrnod cynharaf oedd { $earliest }
   *[other] felly’r diwrnod cynharaf yw { $earliest }
 }
    .next = Dewiswch ddiwrnod diweddarach.
finding-no-notice-named = Nid yw’r cylch gorchwyl yn dweud faint o rybudd sydd ei angen ar gyfer cyfarfod o’r fath
finding-held-before-notice = Byddai’r cyfarfod yn cael ei gynnal cyn i’r hysbysiad fynd allan
    .next = Dewiswch ddiwrnod diweddarach.
finding-notice-hours = { $met ->
    [yes] Mae’r rhybudd yn ddigon hir: mae angen { $hours ->
        [one] un awr
       *[other] { $hours } awr
     }, a’r amser cynharaf oedd { $earliest }
   *[other] Mae’r rhybudd yn rhy fyr: mae angen { $hours ->
        [one] un awr
       *[other] { $hours } awr
     }, felly’r amser cynharaf yw { $earliest }
 }
    .next = Dewiswch amser diweddarach.
finding-open-few-hours = Rhaid i’r bleidlais aros ar agor am o leiaf { $hours ->
    [one] un awr
   *[other] { $hours } awr
 }: y dyddiad cau cynharaf yw { $earliest }
    .next = Dewiswch un diweddarach.
finding-open-many-hours = Gall y bleidlais aros ar agor am { $hours ->
    [one] un awr
   *[other] { $hours } awr
 } ar y mwyaf, hyd { MEDDAL($latest) }
    .next = Dewiswch ddyddiad cau cynharach.
finding-lapsed = Heb eu cyfrif ymhlith yr aelodau, gan iddynt golli gormod o gyfarfodydd neu bleidleisiau: { $seats }
finding-vote-lost = Nid oes gennych bleidlais ar hyn: gwnaethoch golli { $what ->
    [votes] { $number ->
        [one] un bleidlais
        [two] { $number } bleidlais yn olynol
       *[other] { $number } pleidlais yn olynol
     }
   *[other] { $number ->
        [one] un cyfarfod
        [two] { $number } gyfarfod yn olynol
       *[other] { $number } cyfarfod yn olynol
     }
 }
    .next = Gallwch bleidleisio eto ar ôl dod i gyfarfod.
finding-alternate-too-late = Ar gyfer y cyfarfod hwn, roedd yn rhaid i aelodau ddweud erbyn { $until } pwy sy’n dod yn eu lle
    .next = Dewch eich hun, neu anfonwch ymddiheuriadau.
finding-alternate-too-often = Ni all neb ddod yn lle’r aelod hwn eto eleni: mae’r cylch gorchwyl yn caniatáu hynny ar gyfer { $number ->
    [one] un cyfarfod
    [two] { $number } gyfarfod
   *[other] { $number } cyfarfod
 } y flwyddyn
    .next = Dewch eich hun, neu anfonwch ymddiheuriadau.
finding-members-decide = Yn ôl y cylch gorchwyl hwn, yr aelodau eu hunain sy’n penderfynu a yw gwrthdaro’n eu cadw rhag pleidleisio: { $seat }
    .next = Gofynnwch iddynt ei ddatgan.
