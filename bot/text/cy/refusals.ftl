### What a rule found, and why an action was refused.

finding-without-authority = Rydych yn gweithredu dros { $seat } heb awdurdod i bleidleisio, felly gallwch fod yno a siarad, ond nid pleidleisio
    .next = Gall yr aelod roi’r awdurdod hwnnw i chi: mae’n teipio /quorate alternate.
finding-proxy-must-be-instructed = Mae’r cylch gorchwyl yn gofyn i chi ddweud sut dylid bwrw eich pleidlais
    .next = Dewiswch o blaid, yn erbyn neu ymatal.
finding-proxy-not-accepted = Nid ydych wedi derbyn y procsi hwn eto
    .next = Derbyniwch ef yn gyntaf: mae’r cais yn eich negeseuon gennyf.
finding-carrier-left = Nid ydych yn aelod o’r corff hwn mwyach, felly ni allwch bleidleisio dros { $seat }
    .next = Rhowch wybod i’r aelod: nes i’r bleidlais gau gall bleidleisio ei hun, neu ofyn i aelod arall.
finding-already-named = Mae { $person } eisoes wedi cael cais, neu wedi’i enwi, ar gyfer y cyfnod hwnnw
    .next = Teipiwch /quorate acting i weld pwy sy’n gweithredu dros bwy, ac i ddod â hynny i ben.
finding-not-the-mandate = Dim ond y ddau berson dan sylw all ddod â hyn i ben
    .next = Gofynnwch i un ohonynt.
finding-other-alternate-has-voted = Mae rhywun arall ({ $alternate }) eisoes wedi pleidleisio dros { $seat }, ac mae’r bleidlais honno’n cyfrif
    .next = Os yw’n anghywir, siaradwch â’r person hwnnw: gall ei newid nes i’r bleidlais gau.
finding-predecessor-has-voted = Mae’r un a oedd yn y sedd o’ch blaen ({ $seat }) eisoes wedi pleidleisio, ac mae’r bleidlais honno’n cyfrif
    .next = Gallwch bleidleisio ar benderfyniadau sy’n agor o hyn ymlaen.
finding-seat-left = Nid chi sydd yn y sedd hon bellach ({ $seat }), felly ni allwch bleidleisio ar hyn
    .next = Gall yr un sydd yno nawr bleidleisio. Os ydych eisoes wedi pleidleisio, mae eich pleidlais yn cyfrif.
finding-no-meeting-now = Nid oes cyfarfod yn cael ei gynnal
    .next = Y tu allan i gyfarfod gallwch bleidleisio: y bleidlais gyntaf sy’n cyfrif dros y sedd.
finding-nobody-in-your-seat = Nid oes neb wedi’i nodi yn y cyfarfod fel un sy’n gweithredu dros { $seat }
    .next = Os ydych yno dros yr aelod, gofynnwch yn y cyfarfod am gael eich nodi.
finding-item-still-open = Mae pleidlais ar { $ref } ar hyn o bryd, a dim ond rhwng eitemau y gall sedd newid dwylo
    .next = Gallwch gytuno ar ôl i’r bleidlais honno gau.
finding-not-the-leave = Dim ond cadeirydd y cyfarfod all gytuno i hyn
    .next = Mae’r cadeirydd eisoes wedi cael y cais.
finding-authority-missing = Dywedwch a gaiff y person hwn bleidleisio drosoch
finding-scope-unknown = Dewiswch am ba hyd
finding-meeting-unknown = Dewiswch un o’r cyfarfodydd sydd i ddod
finding-last-day-missing = Dewiswch y diwrnod olaf
finding-not-inviting = Dim ond y cadeirydd a’r rhai sy’n pennu’r agenda sy’n gwahodd rhywun ar gyfer eitem
    .next = Gofynnwch i un ohonynt.
finding-needs-no-invitation = Mae { $person } yn perthyn i’r corff hwn, neu wedi cael gwahoddiad ar gyfer yr eitem hon eisoes
    .next = Nid oes angen i chi wneud dim; neu dewiswch rywun arall.
finding-invitee-unknown = Nid yw’r person a ddewiswyd gennych yn aelod nac yn westai gweithredol yn y man gwaith Slack hwn
    .next = Dewiswch rywun sydd, neu gofynnwch i’r ysgrifenyddiaeth ei wahodd i’r man gwaith.
finding-moved-nowhere = Mae’r cyfarfod ar y diwrnod a’r amser hwnnw eisoes
    .next = Dewiswch ddiwrnod arall neu amser arall.
finding-not-invited-now = Mae gwahoddiad { $person } wedi’i dynnu’n ôl eisoes
    .next = Nid oes angen i chi wneud dim.
finding-inquorate-on-item = Nid oes cworwm i benderfynu’r eitem hon heb y rhai sydd â gwrthdaro buddiannau ({ $seats }): { $present } yn bresennol, angen { $needed }
    .next = Gohiriwch yr eitem, neu nodwch pwy arall sydd yma, ac yna rhowch hi eto.
finding-item-unruled = Mae gwrthdaro buddiannau wedi’i ddatgan ar yr eitem hon, heb ddyfarniad eto: { $seats }
    .next = Cadeirydd y cyfarfod sy’n dyfarnu arno yn gyntaf: mae’r botymau yn ei negeseuon.
finding-declared-something = Mae gwrthdaro buddiannau wedi’i ddatgan yn y cyfarfod hwn ar gyfer: { $seat }
    .next = Mae’n dal i gyfrif, a chadeirydd y cyfarfod sy’n dyfarnu arno. Os camgymeriad oedd, rhowch wybod i’r cadeirydd.
finding-declared-nothing-already = Mae wedi’i gofnodi eisoes nad oes dim i’w ddatgan ar gyfer: { $seat }
    .next = Nid oes angen i chi wneud dim; os daw rhywbeth i’r amlwg, datganwch ef ar yr eitem.
finding-not-naming-a-stand-in = Dim ond y cadeirydd arferol ({ $chair }) sy’n enwi’r aelod a fydd yn cadeirio
    .next = Gofynnwch i’r person hwnnw wneud hynny.
finding-no-stand-in = Nid yw’r cylch gorchwyl yn gadael i aelod arall gadeirio yn lle’r cadeirydd arferol ({ $chair })
    .next = Enwch rywun heb sedd.
finding-stand-in-is-a-member = Dim ond aelod arall all gadeirio’r cyfarfod, ac nid yw { $person } yn aelod
    .next = Dewiswch aelod sydd â’i sedd ei hun.
finding-stand-in-is-away = Mae { $person } wedi anfon ymddiheuriadau ar gyfer y cyfarfod hwnnw
    .next = Dewiswch aelod arall.
finding-not-named-before = Nid oedd { $person } wedi’i enwi ({ $alternate }) cyn i’r cyfarfod ddechrau, ar gyfer: { $seat }
    .next = Yn ôl y cylch gorchwyl hwn, dim ond rhywun a enwyd cyn hynny all weithredu yno.
finding-stand-in-for-a-meeting = Mae aelod yn cadeirio un cyfarfod ar y tro
    .next = Dewiswch “un cyfarfod”, a pha un.
finding-no-seat-here = Dim ond rhywun sydd â sedd sy’n rhannu barn drosti
    .next = Os ydych yn bresennol, dywedwch hi yn y cyfarfod.
finding-no-copies-wanted = Nid yw’r cylch gorchwyl yn gofyn am gopïau o’r cofnodion: dim ond at yr aelodau y maent yn mynd
    .next = Gallwch anfon y drafft at yr aelodau.
finding-nobody-to-copy-to = Nid oes neb wedi’i enwi i gael y cofnodion
    .next = Enwch rywun yn gyntaf: teipiwch /quorate appoint.
finding-copied-already = Mae’r cofnodion gan bawb y mae’r cylch gorchwyl yn eu henwi
    .next = Nid oes angen i chi wneud dim.
finding-recipient-missing = Dewiswch gan bwy y maent
finding-copy-way-missing = Dywedwch sut yr anfonwyd hwy
finding-minutes-not-approved = Nid yw’r cofnodion wedi’u cymeradwyo eto
    .next = Mae cofnodion yn cael eu rhyddhau i’r aelodau ar ôl i gyfarfod eu cymeradwyo.
finding-minutes-released-already = Mae’r cofnodion wedi’u rhyddhau i’r aelodau eisoes
    .next = Nid oes angen i chi wneud dim.
finding-not-your-item = Dim ond y sawl a ddaeth â’r eitem, neu sy’n cynnal y cyfarfod, all ddweud a yw’n gyfrinachol
    .next = Gofynnwch i un ohonynt.
finding-still-discussed = Mae { $ref } yn dal i gael ei drafod. Bydd y bleidlais yn dechrau: { $earliest }
    .next = Byddwch yn cael cais bryd hynny.
finding-closes-in-discussion = Rhaid ei drafod yn gyntaf. Bydd y bleidlais yn dechrau: { $earliest }
    .next = Dewiswch ddyddiad cau diweddarach.
finding-consultation-needed = Rhaid ymgynghori â’r canlynol yn gyntaf: { $whom }. Nodwch â phwy yr ymgynghorwyd
finding-veto = { $met ->
    [yes] Ni roddodd neb feto mewn pryd
    [no] Rhoddwyd feto arno
   *[other] Gellir rhoi feto arno o hyd
 }
finding-veto-too-late = Mae’r cyfnod feto ar ben, felly mae { $ref } yn sefyll
    .next = Os oes gennych bryderon, siaradwch â’r sawl a’i hagorodd.
finding-supporter-not-there = Enwch aelodau sydd yma ac sy’n cymryd rhan yn yr eitem hon
    .next = Os ydyn nhw wedi cyrraedd, nodwch eu bod yn bresennol yn gyntaf.
finding-class-not-at-this-meeting = Mae angen math arall o gyfarfod ar benderfyniad o’r math “{ $class }”
finding-matter-not-notified = Mae angen rhybudd o hyn, ac nid oedd yn hysbysiad y cyfarfod nac ar yr agenda a anfonwyd
finding-matter-notice-short = Cafodd yr aelodau wybod am hyn yn rhy hwyr. Ni ellir penderfynu arno cyn { $earliest }
finding-first-round-missing = Ar gyfer ail bleidlais y mae hyn. Rhaid rhoi’r mater gerbron fel “{ $class }” yn gyntaf
finding-lost-too-lately = Rhoddwyd hyn gerbron o’r blaen ac ni chafodd ei dderbyn. Ni ellir ei roi gerbron eto cyn { $earliest }
finding-notice-too-early = Mae’n rhy gynnar i roi rhybudd. Ar gyfer y diwrnod hwnnw, ni ellir ei roi cyn { $earliest }
finding-day-ahead = Mae’r diwrnod cyntaf hwn ({ $day }) eto i ddod. Gellir penodi rhywun sy’n dechrau wedyn ar ôl i’r corff ddechrau
finding-budget-unnamed = Dewiswch y gyllideb
finding-budget-ends-first = Daw’r diwrnod olaf cyn y cyntaf
finding-same-matter-unanswered = Dywedwch ai’r un mater yw hwn
    .next = Dewiswch ateb ar frig y ffurflen.
finding-recused-on-agenda-item = Cawsoch eich eithrio o’r mater hwn pan oedd ar agenda, felly ni allwch ei benderfynu ar eich pen eich hun
    .next = Gall yr aelodau ei benderfynu drwy bleidlais neu mewn cyfarfod.
finding-no-one-to-confirm = Ni phenderfynwyd hyn. Mae gennych wrthdaro mewn mater tebyg, ac ni all neb arall gadarnhau bod hwn yn wahanol
    .next = Gall yr aelodau ei benderfynu drwy bleidlais neu mewn cyfarfod.
finding-not-the-reviewer = Ni chofnodwyd eich ateb. Dim ond rhywun sy’n dyfarnu ar fuddiannau, heb wrthdaro yn y naill fater na’r llall, all ateb
    .next = Dywedwch wrth yr ysgrifennydd beth rydych yn ei wybod.
finding-matter-answered = Ni chofnodwyd eich ateb. Mae’r cwestiwn hwn eisoes wedi’i ateb
    .next = Mae’r neges gyda’r cwestiwn yn dangos yr ateb.
finding-no-consensus-sought = Nid oes cwestiwn i’r aelodau ar hyn o bryd ynghylch a ydynt yn cytuno â { $ref }
    .next = Os yw ar agor, pleidleisiwch â’r botymau ar ei gerdyn.
finding-vote-already-open = Mae’r aelodau eisoes yn cael eu holi am { $ref }
    .next = Defnyddiwch y botymau ar ei gerdyn.
finding-no-block = Nid yw’r cylch gorchwyl yn caniatáu rhwystro: mae pryder yn ddigon
    .next = Dewiswch “Mae gennyf bryder”.
finding-vote-comes-later = Nid oes pleidlais ar { $ref } eto: yn gyntaf, mae aelodau’n dweud a ydynt yn cytuno
    .next = Atebwch â’r botymau ar ei gerdyn. Os bydd pleidlais, byddwch yn cael cais i bleidleisio.
finding-seat-has-answered = Mae rhywun arall eisoes wedi ateb ar ran { $seat }, a’r ateb hwnnw sy’n cyfrif
    .next = Siaradwch â’r person hwnnw: gall newid yr ateb nes i’r bleidlais gau.
finding-not-moving-on = Dim ond cadeirydd y cyfarfod all symud ymlaen i’r bleidlais
    .next = Os nad ydych yn cytuno, dewiswch “Mae gennyf bryder”.
finding-too-late-to-vote = Nid oes digon o amser ar ôl ar gyfer pleidlais ar { $ref }, sy’n cau { MEDDAL($closes_at) }
    .next = Gadewch iddo gau. Yna dewiswch “Ailagor y mater” yn ei esboniad: mae’r penderfyniad newydd yn dechrau â’r bleidlais.
finding-words-empty = Ysgrifennwch ychydig eiriau
finding-words-too-long = Mae hyn yn rhy hir; nifer y nodau i’w tynnu allan: { $over ->
    [one] un
   *[other] { $over }
 }
finding-no-deferral = Nid yw’r cylch gorchwyl yn gohirio mater am fod angen awdurdod ar aelod
    .next = Gallwch ymatal, neu ddweud wrth { Y($chair) } beth sydd ei angen arnoch.
finding-money-by-members = Dim ond aelodau sydd â phleidlais ar hyn all ddweud ei fod yn gwario arian
    .next = Dywedwch wrth { Y($chair) } neu unrhyw aelod: gall pob un ohonynt ei ddweud.
finding-not-your-word = Dim ond y person a ddywedodd ei fod yn gwario arian all dynnu hynny’n ôl
    .next = Siaradwch â’r person hwnnw, neu dywedwch wrth { Y($chair) }.
finding-no-money-said = Nid oes neb yn dweud bod y penderfyniad hwn yn gwario arian
    .next = Nid oes angen i chi wneud dim.
finding-money-said-before = Rydych wedi dweud hynny o’r blaen, ac mae wedi’i dynnu’n ôl
    .next = Gall unrhyw aelod arall ddweud ei fod yn gwario arian.
finding-money-taken-back = { $planned ->
    [yes] Mae { $by } yn dweud bod hyn yn y cynllun wedi’r cyfan, felly nid yw’n cael ei benderfynu fel gwariant arall bellach
   *[no] Mae { $by } yn dweud nad yw hyn yn gwario arian wedi’r cyfan, felly nid yw’r rheol ar gyfer arian yn berthnasol bellach
 }
    .next = Gofynnwch i bawb sydd yma a yw hynny’n wir. Gall unrhyw un sy’n anghytuno ddweud hynny ar y cerdyn.
finding-money-just-taken-back = Rydych newydd ddweud nad yw’r rheol ar gyfer arian yn berthnasol, felly mae gan eraill { $minutes ->
    [two] { $minutes } funud
   *[other] { $minutes } munud
 } i anghytuno
    .next = Gofynnwch i bawb sydd yma, ac yna caewch y bleidlais.
finding-money-stands = Gallwch ddyfarnu’n wahanol dim ond os cafodd y mater ei ailagor oherwydd hyn, os un aelod yn unig sy’n ei ddweud, ac os nad oes swm wedi’i enwi
    .next = Gofynnwch i’r person a’i dywedodd ei dynnu’n ôl, neu gadewch i’r bleidlais fynd ymlaen fel un am arian.
finding-judged-as-money = Mae eisoes yn cael ei benderfynu fel “{ $class }”, sydd ar gyfer arian
    .next = Nid oes angen i chi wneud dim.
finding-no-money-class = Nid oes rheol ar wahân ar gyfer arian yn y cylch gorchwyl, felly ni fyddai dim yn newid
    .next = Gallwch bleidleisio yn ei erbyn, neu ddewis “Rhannu eich barn”.
finding-nothing-to-take-back = Nid yw’r cofnod yn dweud bod angen awdurdod yma: { $seat }
    .next = Gallwch bleidleisio.
finding-no-position-wanted = Nid yw’r cylch gorchwyl yn rhoi pwys ar safbwynt ysgrifenedig
    .next = Gallwch ddewis “Rhannu eich barn” yn lle hynny.
finding-no-organisation = Nid yw eich sedd yn siarad dros unrhyw sefydliad
    .next = Gallwch ddewis “Rhannu eich barn” yn lle hynny.
finding-organisation-unknown = Nid yw eich sedd yn siarad dros y sefydliad hwnnw
    .next = Dewiswch un y mae’n siarad drosto.
finding-not-the-secretariat = Dim ond yr ysgrifenyddiaeth all gofnodi pleidlais a ddaeth dros y ffôn, drwy e-bost neu drwy lythyr
    .next = Anfonwch hi ymlaen i’r ysgrifenyddiaeth, neu gofynnwch i’r aelod bleidleisio yma.
finding-own-vote-recorded = Ni allwch gofnodi eich pleidlais eich hun fel hyn
    .next = Pleidleisiwch â’r botymau ar y cerdyn.
finding-nobody-in-seat = Nid oedd neb yn y sedd honno pan gafodd y penderfyniad ei agor
    .next = Dim ond y rhai a oedd mewn sedd bryd hynny all bleidleisio arno.
finding-no-recorded-vote = Nid yw’r ysgrifenyddiaeth wedi cofnodi pleidlais ar eich rhan ar y penderfyniad hwn
    .next = Nid oes angen i chi wneud dim.
finding-votes-themselves = Mae { $seat } wedi gwrthwynebu pleidlais a gofnodwyd ar ran yr aelod, felly ni allwch gofnodi un arall
    .next = Gofynnwch i’r aelod bleidleisio’n bersonol cyn i’r bleidlais gau.
finding-already-objected = Rydych eisoes wedi gwrthwynebu’r bleidlais { $ballot }
    .next = Nid oes angen i chi wneud dim. Os oedd yn gamgymeriad a’r bleidlais wedi cau, gallwch dynnu’r gwrthwynebiad yn ôl yn y neges gyda’ch derbynneb.
finding-no-objection = Nid oes gennych wrthwynebiad yma i’w dynnu’n ôl
    .next = Nid oes angen i chi wneud dim.
finding-opened-again = Mae’r mater wedi’i ailagor fel { $ref }, felly ni allwch dynnu’r gwrthwynebiad yn ôl bellach
    .next = { $ref } sy’n cyfrif.
finding-counted-in-minutes = Mae cofnodion y cyfarfod hwnnw wedi’u cymeradwyo, ac maent yn dweud pwy oedd yno ar gyfer { $ref }
    .next = I benderfynu’r mater eto, gellir ei ailagor.
finding-still-in-dispute = Ni chytunwyd ar { $ref } am yr eildro, felly’r weithdrefn anghydfod sy’n ymdrin â’r mater hwn
    .next = Pan fydd honno wedi dod i ben, dywedwch hynny o dan /quorate done. Yna gellir pleidleisio arno eto.
finding-overtaken = Mae’r mater wedi’i ailagor fel { $ref }, felly nid oes dim mwy yn dilyn o’r penderfyniad hwn
    .next = { $ref } sy’n cyfrif. Os cafodd hwnnw ei agor drwy gamgymeriad, gellir ei dynnu’n ôl tra bydd ar agor.
finding-not-the-casting-voter = Dim ond cadeirydd y cyfarfod all roi’r bleidlais fwrw
    .next = Mae’r cadeirydd eisoes wedi cael y cais.
finding-casting-given = Mae’r bleidlais fwrw eisoes wedi’i rhoi: { $choice }
    .next = Ni ellir ei newid. Gellir ailagor y mater fel penderfyniad newydd.
finding-casting-ended = { $why ->
    [declined] Gwrthodwyd rhoi’r bleidlais fwrw
    [lapsed] Mae’r bleidlais fwrw wedi dod i ben
   *[other] Nid oes neb ar ôl a all roi’r bleidlais fwrw
 }
    .next = Nid yw’r cynnig wedi’i dderbyn. Gellir ei gyflwyno eto fel cynnig newydd.
finding-casting-vote-first = Mae { $ref } ar yr un mater, ac mae’n gyfartal ac yn aros am bleidlais fwrw
    .next = Rhaid i’r sawl sydd â’r bleidlais fwrw ei rhoi neu ei gwrthod yn gyntaf. Neu rhowch y cynnig cyfartal eto yn yr un geiriau.
finding-casting-awaits-ruling = Rydych wedi datgan buddiant yn yr eitem hon, ac nid oes dyfarniad arno eto
    .next = Os bydd y dyfarniad yn caniatáu i chi bleidleisio, gallwch roi neu wrthod y bleidlais fwrw bryd hynny.
finding-no-tie-to-break = Nid yw { $ref } yn gyfartal ac yn aros am bleidlais fwrw
    .next = Nid oes angen i chi wneud dim.
finding-not-the-confirmer = Dim ond cadeirydd y cyfarfod all gadarnhau bod pleidlais yn unol â’r rheolau
    .next = Mae’r cadeirydd eisoes wedi cael y cais. Os oes rhywbeth o’i le, rhowch wybod i’r cadeirydd neu i’r ysgrifenyddiaeth.
finding-no-confirmation-wanted = Nid oes angen i neb gadarnhau’r bleidlais ar { $ref }
    .next = Nid oes angen i chi wneud dim.
finding-already-confirmed = Mae hyn eisoes wedi’i gadarnhau
    .next = Nid oes angen i chi wneud dim.
finding-never-extended = Ni ellir symud dyddiad cau ar ôl i benderfyniad agor, felly mae { $ref } yn cadw’r un sydd ar ei gerdyn
    .next = Ar ôl iddo gau neu gael ei dynnu’n ôl, dewiswch “Ailagor y mater”: bydd y ffurflen wedi’i llenwi, heblaw am y dyddiad cau.
finding-which-decision = Gallech fod yn golygu mwy nag un penderfyniad: { $refs }
    .next = Dewiswch un yma, neu teipiwch ei gyfeirnod ar ôl y gorchymyn.
finding-no-decision-here = Nid oes penderfyniad ar agor yma
    .next = Teipiwch ei gyfeirnod ar ôl y gorchymyn; mae /quorate decisions yn eu rhestru.
finding-none-closed-here = Nid oes penderfyniad wedi cau yma eto
    .next = Teipiwch ei gyfeirnod ar ôl y gorchymyn; mae /quorate decisions yn eu rhestru.
finding-no-approval-wanted = Nid yw’r cylch gorchwyl yn gofyn i sefydliadau gytuno â’r hyn y mae eu haelodau wedi cytuno arno
    .next = Dywedwch hynny yn y drafodaeth, neu pleidleisiwch yn erbyn.
finding-approval-too-late = Mae’n rhy hwyr i ddweud hynny am { $ref }
    .next = Dewch â’r mater i’r cyfarfod nesaf.
finding-nobody-to-open = Nid oes neb mewn swydd sy’n gallu agor penderfyniad y tu allan i gyfarfod
    .next = Dewch â’r mater i’r cyfarfod nesaf.
finding-proposal-answered = Mae’r cynnig hwn eisoes wedi cael ateb
    .next = Gofynnwch i’r person a’i hatebodd.
finding-parent-missing = Dewiswch y corff uwch; ni all corff sy’n adrodd i’ch un chi fod uwch ei ben
finding-no-parent = Nid oes neb wedi dweud eto i ba gorff y mae eich corff chi’n adrodd
    .next = Gall y sawl sy’n ei redeg ddweud: teipiwch `/quorate parent`.
finding-asks-missing = Dewiswch beth dylent ei wneud ag ef
finding-not-reminding = Dim ond { Y($chair) }, yr un a agorodd y bleidlais a’r ysgrifenyddiaeth all anfon negeseuon atgoffa
    .next = Gofynnwch i un ohonynt.
finding-reminded-already = Mae pawb sydd heb ateb eisoes wedi cael neges atgoffa: { $reminded_at }
    .next = Gallwch eu hatgoffa eto ar ôl { $again_at }.
finding-nobody-to-remind = Mae pawb arall eisoes wedi ateb, felly nid oes neb i’w atgoffa
    .next = Nid oes angen i chi wneud dim.
finding-answers-are-in = Mae rhywun eisoes wedi pleidleisio, ateb neu eilio, felly ni ellir cywiro { $ref } bellach
    .next = Gallwch ei dynnu’n ôl. Yna dewiswch “Ei agor eto”: bydd pawb yn pleidleisio ar y geiriau cywir.
finding-mistake-at-meeting = Mae pleidlais ar { $ref } mewn cyfarfod, felly ni ellir ei gywiro yma
    .next = Gallwch ei dynnu’n ôl. Yna gall { Y($chair) } roi’r geiriau cywir gerbron y cyfarfod.
finding-practice-elsewhere = Cynhelir pleidlais ymarfer yn y sianel lle mae’ch grŵp yn cyfarfod
    .next = Teipiwch `/quorate practice` yno.
finding-practice-held = Mae pleidlais ymarfer eisoes ar agor yn y sianel hon
    .next = Defnyddiwch honno.
finding-practice-over = Mae’r bleidlais ymarfer hon wedi dod i ben
    .next = Teipiwch `/quorate practice` i gynnal un arall.
finding-not-your-practice = Dim ond { $by } all orffen y bleidlais ymarfer hon yn gynnar
    .next = Daw i ben ohoni’i hun { MEDDAL($ends_at) }.
finding-sum-not-in-both = Nid yw’r geiriau yn yr iaith arall yn dweud { $named }: enwch yr un symiau yn y ddwy iaith
finding-no-calendar-here = Dim ond y rhai sydd â rhan yn y corff hwn sy’n cael ei galendr
    .next = Mae /quorate calendar yn dangos y cyrff yr ydych yn perthyn iddynt.
finding-not-of-any-body = Nid ydych yn perthyn i gorff yma, felly nid oes calendr i danysgrifio iddo
    .next = Gall ysgrifenyddiaeth y corff eich penodi.
finding-not-your-duty = Dim ond y rhai sydd i’w wneud, y { $chair } a’r ysgrifenyddiaeth all ddweud beth ddigwyddodd
    .next = Gofynnwch iddynt.
finding-duty-not-owed = Nid oes dim i’w ddweud am hynny nawr: mae rhywun wedi dweud beth ddigwyddodd, neu nid yw i’w wneud o fewn blwyddyn
    .next = Mae `/quorate duties` yn dangos beth sydd i’w wneud.
finding-duty-is-needed = Rhaid gwneud hyn: mae’r cam nesaf yn dibynnu arno
    .next = Dywedwch hynny pan fydd wedi’i wneud.
finding-duty-taken-back = Tynnwyd hyn yn ôl eisoes
    .next = Nid oes angen i chi wneud dim.
finding-no-such-duty = Nid oes neb wedi dweud dim o’r fath yma
    .next = Mae `/quorate duties` yn dangos beth sydd i’w wneud.
finding-earlier-no-sheet = Nid oes dalen yma o’r enw Penderfyniadau, Cofnodion, Camau gweithredu, Buddiannau neu Gyllidebau. Defnyddiwch y llyfr gwaith gwag
finding-earlier-sheet-long = Mae gan y ddalen hon fwy na { $most } o resi. Rhannwch nhw rhwng sawl llyfr gwaith
finding-earlier-column-missing = Ni allaf ddod o hyd i’r golofn “{ $column }”. Cadwch benawdau’r llyfr gwaith gwag
finding-earlier-cell-missing = Rhaid llenwi’r golofn “{ $column }”
finding-earlier-overspent = Penderfynwyd ar fwy nag a roddwyd. Gwiriwch y ddau swm
finding-earlier-day-unreadable = Nid yw “{ $name }” yn ddyddiad y gallaf ei ddarllen. Ysgrifennwch ef fel 1 Ebrill 2026
finding-earlier-day-ahead = Mae { $day } eto i ddod, a dim ond yr hyn a ddigwyddodd cyn Quorate sydd yma. Gwiriwch y dyddiad
finding-earlier-person-unknown = Nid oes neb yma o’r enw “{ $name }”{ $near ->
    [none] . Gadewch y rhes allan, neu enwch rywun sydd yn y Slack hwn
   *[other] ; efallai mai un o’r rhain sydd dan sylw: { $near }
 }
finding-earlier-person-several = Mae sawl person yma o’r enw “{ $name }”. Ysgrifennwch ddynodydd yr aelod yn lle hynny, fel U0123ABCD
finding-earlier-kind-unknown = Nid yw “{ $name }” yn fath o fuddiant. Ysgrifennwch ariannol, proffesiynol, personol neu anuniongyrchol
finding-quorum-fallback = { $met ->
    [yes] Nid oedd cworwm, ond mae’r cylch gorchwyl yn derbyn llai yma
   *[other] Nid oedd cworwm, na hyd yn oed y nifer llai y mae’r cylch gorchwyl yn ei dderbyn yn lle hynny
 }
finding-quorum-missed = { $then ->
    [extended] Heb gworwm, rhoddir rhagor o amser i bleidlais, unwaith
    [above] Heb gworwm, y corff uwch sy’n penderfynu
    [again] Heb gworwm, cynhelir pleidlais eto, unwaith
   *[other] Heb gworwm, nid yw’n cael ei dderbyn na’i wrthod, a gellir ei gynnig eto
 }
finding-too-many-recused = Ni all { $recused } o { $in_post } bleidleisio oherwydd gwrthdaro buddiannau, ac nid yw’r cylch gorchwyl yn caniatáu penderfyniad os oes mwy na hyn: { $most }
finding-votes-of-some = Pleidleisiau o blaid, o’r rhai y mae’r cymal hwn yn eu cyfrif: { $count }. Roedd angen { $needed }
finding-votes-of-some-sum = Pleidleisiau o blaid, o’r rhai y mae’r cymal hwn yn eu cyfrif: { $count }. Roedd angen { $needed }: { $sum }
finding-votes-weighed = Mae’r pleidleisiau o blaid yn dod i { $count } { $by ->
    [organisation] o fewn y terfyn i bob sefydliad
   *[other] yn ôl { $by }
 }, ac roedd angen { $needed }
finding-votes-weighed-sum = Mae’r pleidleisiau o blaid yn dod i { $count } { $by ->
    [organisation] o fewn y terfyn i bob sefydliad
   *[other] yn ôl { $by }
 }, ac roedd angen { $needed }: { $sum }
finding-floor = { $of ->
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
 }: { $count }; y nifer lleiaf sydd ei angen yw { $needed }
finding-floor-together = { CAP($sets) } gyda’i gilydd: { $count }; y nifer lleiaf sydd ei angen yw { $needed }
finding-ceiling-together = { CAP($sets) } gyda’i gilydd: { $count }; y nifer mwyaf a ganiateir yw { $needed }
finding-open-too-long = { $days ->
    [one] Gall aros ar agor am un diwrnod ar y mwyaf, hyd { MEDDAL($latest) }
    [two] Gall aros ar agor am { $days } ddiwrnod ar y mwyaf, hyd { MEDDAL($latest) }
   *[other] Gall aros ar agor am { $days } diwrnod ar y mwyaf, hyd { MEDDAL($latest) }
 }
finding-ballot-stands = Ni allwch newid pleidlais ar ôl ei bwrw
finding-not-ratified-yet = Gall cyfarfod diweddarach gadarnhau hyn dim ond ar y diwrnodau sydd yn y cylch gorchwyl. Y cyntaf yw: { $earliest }
finding-early-close = { $why ->
    [all-answered] Mae pawb sydd â hawl i bleidleisio wedi ateb, felly gall gau
    [outcome-certain] Ni all dim newid y canlyniad bellach, felly gall gau
    [too-soon] Nid yw wedi bod ar agor cyhyd ag y mae’r cylch gorchwyl yn gofyn
    [ruling-pending] Nid oes neb wedi dyfarnu eto ar fuddiant a gafodd ei ddatgan
    [money] Mae penderfyniad ynghylch arian yn aros ar agor tan ei ddyddiad cau
    [not-in-terms] Nid yw’r cylch gorchwyl yn gadael iddo gau’n gynnar
   *[other] Mae’n aros ar agor tan ei ddyddiad cau
 }
finding-votes-in-each = { $met ->
    [yes] Pleidleisiodd digon o blaid ym mhob sefydliad
   *[other] Rhaid cael digon o bleidleisiau o blaid ym mhob sefydliad. Nid oedd digon yn y rhain: { $lacking }
 }
finding-class-not-here = Ni ellir gwneud penderfyniad o’r math “{ $class }” fel hyn
    .next = Teipiwch /quorate clauses i weld sut mae ei wneud.
finding-not-of-this-body = Dim ond pobl sy’n perthyn i’r corff hwn sy’n datgan buddiannau yma ac yn darllen yr hyn a ddatganwyd
    .next = Os dylech berthyn iddo, gofynnwch i’w ysgrifenyddiaeth.
finding-not-a-member-here = Dim ond aelodau sy’n cael cwestiwn am barhau, ac nid oes gennych sedd yma
    .next = Nid oes angen i chi wneud dim.
finding-no-seat-to-declare-for = Nid oes gennych sedd yma ac nid ydych yn gweithredu dros neb, felly nid oes angen i chi ddatgan dim
    .next = I roi’r buddiant yn y gofrestr beth bynnag, teipiwch /quorate declare.
finding-not-your-interest = Dim ond yr un a ddatganodd fuddiant all ei newid neu ddod ag ef i ben
    .next = Gofynnwch i’r person hwnnw wneud hynny.
finding-no-such-interest = Nid yw’r buddiant hwnnw yn y gofrestr mwyach
    .next = Teipiwch /quorate interests i weld beth sydd wedi’i ddatgan.
finding-interest-ended = Mae’r buddiant hwnnw wedi dod i ben, neu wedi newid ers hynny
    .next = Teipiwch /quorate interests i weld beth sydd wedi’i ddatgan nawr.
finding-interests-stand = Rydych wedi datgan { $count ->
    [one] buddiant
    [two] { $count } fuddiant
    [many] { $count } buddiant
   *[other] { $count } buddiant
 }, felly ni allwch ddweud nad oes gennych ddim i’w ddatgan
    .next = Teipiwch /quorate interests, a dewch â’r hyn nad yw’n wir mwyach i ben.
finding-organisation-too-long = Mae hyn yn rhy hir; nifer y nodau i’w tynnu allan: { $over ->
    [one] un
   *[other] { $over }
 }
finding-last-day-before-first = Mae hynny cyn iddo ddechrau ({ $first })
    .next = Dewiswch ddiwrnod diweddarach.
finding-change-before-first = Mae hynny cyn iddo ddechrau ({ $first })
    .next = Dewiswch ddiwrnod diweddarach, neu gadewch yn wag.
finding-last-day-ahead = Mae buddiant sydd wedi dod i ben eisoes wedi cael ei ddiwrnod olaf; heddiw yw { $today }
    .next = Os daw i ben yn ddiweddarach, dewiswch “Newid y datganiad hwn” a rhowch ei ddiwrnod olaf yno.
finding-copy-address-unknown = Dim ond cyfeiriadau e-bost pobl y tu allan i Slack sydd gan Quorate
    .next = Anfonwch y testun isod at y lleill eich hun, a’u dewis ar wahân.
finding-no-letterhead = Nid oes gan y corff hwn ffeil Word ei hun
    .next = Nid oes angen i chi wneud dim.
finding-length-unknown = Nid yw’r hyd hwnnw ar y rhestr
    .next = Dewiswch un, neu gadewch ef yn wag.
finding-minutes-not-sent = Nid yw’r cofnodion hyn gan yr aelodau eto
    .next = Gallwch eu hanfon nawr: agorwch y cofnodion.
finding-minutes-next-meeting = Y cyfarfod nesaf sy’n cymeradwyo’r cofnodion hyn, tra bydd yn cael ei gynnal
    .next = Bydd “Cymeradwywyd y cofnodion” o dan yr eitem honno: “Cynnal y cyfarfod”.
finding-correction-answered = Mae’r cywiriad hwn wedi’i ateb eisoes
    .next = Nid oes angen i chi wneud dim.
finding-committed-above-cost = Swm y penderfyniad oedd { $named }
    .next = Rhowch y swm hwnnw neu lai.
finding-spending-not-refused = Dim ond pan fydd cyfarfod yn gwrthod cadarnhau gwariant y mae angen y swm
    .next = Gwiriwch y canlyniad ar gerdyn y penderfyniad.
finding-replaced-not-in-force = Nid yw’r penderfyniad hwnnw mewn grym ar yr eitem hon
    .next = Dewiswch benderfyniad arall, neu gadewch hwn yn wag.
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
finding-file-not-closed = Bydd y cofnodion yn cael eu hysgrifennu pan fydd y cyfarfod wedi dod i ben
    .next = Gofynnwch amdanynt eto ar ôl hynny.
finding-file-not-for-you = Mae’r ddogfen hon ar gyfer y rhai sy’n perthyn i’r corff, a drafft cyntaf ar gyfer y rhai sy’n cynnal ei gyfarfodydd
    .next = Gofynnwch i’r ysgrifenyddiaeth.
finding-file-kept-from-you = Mae’n cynnwys y cofnod cyfan, gan gynnwys rhywbeth cyfrinachol sy’n cael ei gadw oddi wrthych
    .next = Gofynnwch i rywun arall sy’n gyfrifol am y corff, neu i bwy bynnag sy’n rhedeg Quorate.
finding-contact-missing = Dewiswch y person; efallai fod y cofnod hwnnw wedi newid
finding-office-missing = Dewiswch y swydd
finding-contact-taken = Mae rhywun â’r cyfeiriad { $email } eisoes yn y swydd honno
finding-calls-missing = Dewiswch beth yw hwn
finding-no-such-matter = Nid oes risg na mater o’r fath yma
    .next = Teipiwch `/quorate risks` i weld beth sydd ar agor.
finding-matter-closed = Mae hwn eisoes wedi’i gau
    .next = Nid oes angen i chi wneud dim.
finding-no-such-sub-group = Nid oes is-grŵp o’r fath yma
    .next = Teipiwch `/quorate groups` i weld y rhai sydd.
finding-sub-group-ended = Mae’r is-grŵp hwn eisoes wedi dod i ben
    .next = Nid oes angen i chi wneud dim.
finding-unknown = Mae un o reolau’r cylch gorchwyl yn berthnasol yma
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
finding-no-meeting-on-request = Nid yw’r cylch gorchwyl yn gadael i aelodau fynnu cyfarfod
    .next = Gofynnwch i’r person hwn: { $chair }.
finding-no-stop = Nid yw’r cylch gorchwyl yn gadael i aelodau atal pleidlais
    .next = Gofynnwch i bwy bynnag a’i hagorodd ei thynnu’n ôl.
finding-too-few-ask = { $needed ->
    [0] Nid oes gan hyn y gefnogaeth y mae’r cylch gorchwyl yn gofyn amdani
   *[other] Rhaid i ragor o aelodau gefnogi hyn: mae ganddo { $count }, ac mae angen { $needed }
 }
    .next = Gofynnwch iddynt.
finding-petition-over = Mae hyn wedi’i wneud eisoes, neu nid oes neb am ei gael bellach
    .next = Nid oes angen i chi wneud dim.
finding-joined-already = Rydych yn cefnogi hyn eisoes
    .next = Nid oes angen i chi wneud dim.

## Words

waits-veto = aros i’r cyfnod feto ddod i ben
not-open-as-it-must = Heb ei dderbyn, gan na fu ar agor am y cyfnod y mae’r cylch gorchwyl yn ei bennu
result-tied = Gwrthodwyd, gan fod y bleidlais yn gyfartal
result-tied-ended = { $why ->
    [declined] Gwrthodwyd, gan fod y bleidlais yn gyfartal a dewiswyd peidio â rhoi’r bleidlais fwrw
    [lapsed] Gwrthodwyd, gan fod y bleidlais yn gyfartal a daeth y bleidlais fwrw i ben
   *[other] Gwrthodwyd, gan fod y bleidlais yn gyfartal ac ni allai neb roi’r bleidlais fwrw
 }
group-quorum-some = O blith { $group }, cymerodd { $present } ran, ac mae angen { $needed } ar gyfer cworwm
group-votes-of-some = O blith { $group }, pleidleisiodd { $count } o blaid, ac roedd angen { $needed }
group-only = { $sentence }, gan gyfrif { $group } yn unig
vetoed-by = Rhoddwyd feto gan { $blocked_by }. Mae un bleidlais yn erbyn yn ddigon i’w drechu
vetoed-by-group = Rhoddwyd feto gan { $blocked_by }. Mae un bleidlais yn erbyn o blith { $group } yn ddigon i’w drechu
not-unanimous = { $sentence }. Ni chafwyd pleidlais o blaid gan { $blocked_by }
set-for = pleidleisiau o blaid
set-against = pleidleisiau yn erbyn
set-abstain = ymataliadau
set-votes_cast = pleidleisiau o blaid ac yn erbyn
set-responded = aelodau a bleidleisiodd
set-silent = aelodau na phleidleisiodd
set-eligible = aelodau sy’n cael pleidleisio
set-entitled = aelodau sydd â phleidlais
set-seats = seddi
set-in_post = aelodau yn eu swydd
set-present = aelodau a gymerodd ran
set-absent = aelodau a oedd yn absennol
set-recused = aelodau â gwrthdaro buddiannau
set-vacant = seddi gwag
votes-to-against = O blaid: { $for }. Yn erbyn: { $against }. Gyda chynifer yn erbyn, mae angen { $needed } o blaid
votes-of-all-there = O blaid: { $for }. Mae angen pawb a gymerodd ran: { $needed }
not-to-be-taken-so = Dim penderfyniad, gan na ellir ei wneud fel hyn
referred-on-a-tie = Pleidlais gyfartal, felly caiff ei gyfeirio
refusal-reading = { $refusal } Sut mae hyn yn cael ei ddarllen: { $said }{ $cited }.
otherwise-next = Os ydych yn credu bod hyn yn anghywir, rhowch wybod i’r ysgrifenyddiaeth.
