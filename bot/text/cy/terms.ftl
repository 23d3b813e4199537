### Problems in a file of terms of reference, and the linter's remarks.

lint-place = { $name }:{ $line }: { $grade }: { $said }
lint-place-all = { $name }: { $grade }: { $said }
lint-error = gwall
lint-warning = rhybudd
lint-note = nodyn
lint-why = Pam y mae’n bwysig: { $said }
lint-mend = Beth i’w wneud: { $said }
lint-clean = { $name }: dim problemau.
lint-summary = { $name }: { $errors ->
    [0] dim gwallau
    [one] 1 gwall
    [two] { $errors } wall
   *[other] { $errors } gwall
 }, { $warnings ->
    [0] dim rhybuddion
    [one] 1 rhybudd
   *[other] { $warnings } rhybudd
 }.
lint-one-at-a-time = mae’n cynnwys cylch gorchwyl, nid achosion: mae lint yn darllen un cylch gorchwyl ar y tro
lint-fill-unclear = Ysgrifennwch --fill fel ENW=GWERTH, er enghraifft quorum=7. Nid yw “{ $word }” ar y ffurf honno.
lint-malformed = { $problem }
    .why = Ni all Quorate ddarllen y ffeil, felly nid oes dim arall wedi’i wirio.
    .mend = Cywirwch y llinell. Mae “quorate schema” yn argraffu sgema y gall eich golygydd ei ddefnyddio i gwblhau allweddi.
lint-share-without-base = Mae’r rheol yn gofyn am gyfran o “{ $count }” ({ $share }), heb ddweud o beth.
    .why = Mae tri chwarter yr aelodau, y rhai sy’n bresennol a’r pleidleisiau a fwriwyd yn dri rhif gwahanol.
    .mend = Ychwanegwch “of”, er enghraifft eligible (aelodau sy’n cael pleidleisio), votes_present neu votes_cast.
lint-blank-needed = Mae’r bwlch “{ $blank }” yn wag, ac mae penderfyniadau’n dibynnu arno: { $question }
    .why = Nid oes modd penderfynu dim nes ei lenwi.
    .mend = Llenwch y bwlch wrth sefydlu’r pwyllgor. I roi cynnig ar werth nawr, ychwanegwch --fill { $blank }=….
lint-blank-open = Mae’r bwlch “{ $blank }” yn wag: { $question }
    .why = Nid oes modd sefydlu pwyllgor nes bod ateb i bob cwestiwn gofynnol.
    .mend = Llenwch y bwlch wrth sefydlu’r pwyllgor. I roi cynnig ar werth nawr, ychwanegwch --fill { $blank }=….
lint-blank-in-words = Mae bwlch o hyd yng ngeiriau’r cymal: “{ $found }”.
    .why = Ni fydd neb yn cael cais am yr hyn sydd ar goll, am nad yw’r cylch gorchwyl yn ei restru fel bwlch.
    .mend = Ychwanegwch gofnod o dan “blanks” gyda’r cymal hwn a’r cwestiwn sy’n ei lenwi, neu ysgrifennwch y geiriau’n llawn.
lint-half-is-not-more = Mae’r cymal yn dweud “{ $words }”, ond mae union hanner yn ddigon i’r rheol (o: { $base }).
    .why = Gydag eilrif o bleidleisiau, byddai cynnig yn cael ei dderbyn gyda chynifer o blaid ag yn erbyn. Mwy na hanner yw mwyafrif.
    .mend = Ysgrifennwch more_than: 1/2 yn lle at_least: 1/2.
lint-half-carries = Mae union hanner y pleidleisiau’n ddigon i’w dderbyn (o: { $base }).
    .why = Byddai pleidlais gyfartal yn derbyn y cynnig, ac o ddau gynnig croes gellid derbyn y ddau.
    .mend = Ysgrifennwch more_than: 1/2, oni bai bod y cymal yn golygu mewn gwirionedd fod hanner yn ddigon.
lint-words-differ = Mae’r geiriau’n dweud “{ $words }”, a’r rheol yn dweud { $rule ->
    [at_least] o leiaf
   *[other] mwy na
 }: { $share }.
    .why = Maent yn rhoi canlyniadau gwahanol pan fydd y cyfrif yn union ar y trothwy.
    .mend = Ysgrifennwch { $rule ->
    [at_least] more_than
   *[other] at_least
 } yn y rheol, neu cywirwch y geiriau.
lint-share-differs = Mae’r cymal yn dweud “{ $words }”, ond mae’r rheol yn dweud: { $share }.
    .why = Mae aelodau’n darllen y cymal, ond mae Quorate yn dilyn y rheol. Gallai canlyniad eu synnu.
    .mend = Defnyddiwch yr un gyfran yn y rheol a’r cymal.
lint-days-differ = Mae’r cymal yn dweud “{ $words }”. Nifer y dyddiau yn y rheol: { $days }.
    .why = Gallai pobl sy’n dilyn y cymal fethu dyddiad cau, neu gael eu hatgoffa’n rhy gynnar.
    .mend = Defnyddiwch yr un nifer o ddyddiau yn y rheol a’r cymal.
lint-working-days-worded = Mae’r cymal yn dweud “{ $words }”, ond mae { $key } yn cyfrif penwythnosau a gwyliau hefyd.
    .why = Byddai Quorate yn cyfrifo dyddiad gwahanol i’r un y mae’r cymal yn gofyn amdano.
    .mend = { $key ->
        [days] Ychwanegwch working: true.
        [clear_days] Ar gyfer diwrnodau gwaith clir, ysgrifennwch working_days. Fel arall, ysgrifennwch days gyda working: true.
        [days_after] Ysgrifennwch working_days_after: { $days }.
       *[other] Ysgrifennwch working_days_before: { $days }, neu un diwrnod yn fwy ar gyfer diwrnodau clir.
     }
lint-working-days-unworded = Mae’r cymal yn dweud “{ $words }”, ond dim ond diwrnodau gwaith y mae’r rheol yn eu cyfrif.
    .why = Mae’r cyfnod yn hirach na gofyniad y cymal os yw’n cynnwys penwythnos neu ŵyl.
    .mend = Cyfrifwch bob diwrnod, neu enwch “reading” sy’n egluro pam mai dim ond diwrnodau gwaith sy’n cyfrif.
lint-working-days-clear = Mae’r cymal yn dweud “{ $words }”, ond mae working_days yn cyfrif diwrnodau gwaith clir.
    .why = Nid yw diwrnod y cyfarfod yn cyfrif, felly dim ond 3 diwrnod yw rhybudd ddydd Llun ar gyfer dydd Gwener.
    .mend = I gyfrif diwrnod y cyfarfod, ysgrifennwch days: { $days } gyda working: true. Fel arall, enwch “reading” sy’n dweud bod y diwrnodau’n glir.
lint-clear-days-worded = Mae’r cymal yn dweud “{ $words }”, ond nid yw { $key } yn cyfrif diwrnodau clir.
    .why = Nid yw diwrnodau clir yn cynnwys y diwrnod cyntaf na diwrnod y cyfarfod, felly mae’r rheol un diwrnod yn fyr.
    .mend = Ychwanegwch un diwrnod at y rhif yn y rheol.
lint-clear-days-shared = Mae’r cymal yn dweud “{ $words }”, ond mae meetings.clear_days yn eu gwneud yn ddiwrnodau gwaith.
    .why = Mae’r gosodiad hwnnw’n berthnasol i bob diwrnod clir, gan gynnwys y rhai ar gyfer cynigion a thasgau.
    .mend = I gyfrif pob diwrnod yma, ysgrifennwch { $key ->
        [clear_days] days
       *[other] days_before
     } gydag un diwrnod yn fwy. Fel arall, enwch “reading” sy’n dweud mai dim ond diwrnodau gwaith sy’n cyfrif.
lint-rhythm-differs = Mae’r cymal yn dweud “{ $words }”, ond mae’r rheol yn dweud { $rule }.
    .why = Ni fyddai’r dyddiadau posibl na’r negeseuon atgoffa i alw cyfarfod yn dilyn y cymal.
    .mend = Defnyddiwch yr un sy’n cyfateb i’r cymal: every_weeks, every_months, in_months neu times_a_year.
lint-most-days-calendar = Mae at_most_days yn cyfrif diwrnodau calendr, er bod y cyfnod yn dweud days: { $unit }.
    .why = Dim ond i at_least_days y mae’r uned yn berthnasol, felly gall pleidlais orfod cau’n gynt na’r disgwyl.
    .mend = Gwiriwch mai nifer o ddiwrnodau calendr yw at_most_days, neu dilëwch ef.
lint-ladder-unused = Caiff y negeseuon atgoffa ar gyfer “{ $task }” o dan ladder.of eu hanwybyddu.
    .why = Dim ond i dasgau nad ydynt wedi’u rhestru o dan “duties” y mae ladder.of yn berthnasol.
    .mend = Symudwch y gosodiadau hyn i “ladder” y dasg ei hun.
lint-instead-unused = Caiff “instead” ei anwybyddu yn yr ateb cyntaf i “{ $blank }”.
    .why = Mae’r ateb cyntaf bob amser yn gadael y rheolau fel y maent.
    .mend = Rhowch y gwerthoedd hyn yn y rheolau eu hunain, a rhowch “instead” i’r atebion eraill.
lint-week-of-month-unused = Gydag every_weeks, dim ond diwrnod yr wythnos yn “{ $day }” a ddefnyddir.
    .why = Mae cyfarfodydd sydd nifer o wythnosau ar wahân yn digwydd mewn wythnosau gwahanol o’r mis.
    .mend = Enwch ddiwrnod yr wythnos yn unig, neu defnyddiwch every_months.
lint-class-unreached = Ni all neb ddechrau penderfyniad o’r dosbarth “{ $class }”.
    .why = Nid oes modd defnyddio’r dosbarth na’i fwyafrif.
    .mend = Caniatewch ffordd o’i agor, ac enwch o dan opened_by rywun sydd gan y pwyllgor; neu dilëwch y dosbarth.
lint-channel-rule-unused = Mae gan “{ $class }” reol ei hun ar gyfer ffordd o benderfynu heb bleidlais ({ $channel }).
    .why = Mae’r rheol yn edrych fel amddiffyniad, ond nid yw byth yn berthnasol.
    .mend = Caniatewch y ffordd honno o benderfynu, neu dilëwch y rheol.
lint-counts-nobody = Mae’r rheol hon yn cyfrif “{ $count }” ymhlith rolau nad ydynt yn y cylch gorchwyl.
    .why = Mae’r cyfrif bob amser yn 0, felly mae’r rheol naill ai bob amser neu byth yn cael ei bodloni.
    .mend = Cywirwch y cofnodion o dan “who”.
lint-seat-class-unused = Nid oes rheol yn enwi’r dosbarth o rolau “{ $class }” ({ $seats }).
    .why = Nid yw dosbarth heb reol amdano’n newid dim: efallai fod amod wedi’i anghofio.
    .mend = Enwch ef yn y cworwm neu mewn pleidlais, neu gadewch y rolau hyn yn y dosbarth cyffredin.
lint-organisation-unused = Nid oes rôl gan y sefydliad “{ $organisation }”.
    .why = Ni all neb siarad na phleidleisio drosto.
    .mend = Rhowch rôl iddo, neu dilëwch ef.
lint-organisation-voteless = Nid oes pleidlais gan unrhyw rôl o’r sefydliad “{ $organisation }”.
    .why = Lle mae’n rhaid i un o bob sefydliad fod yno, neu gytuno, nid yw hwn yn cael ei gyfrif: mae’r lleill yn penderfynu hebddo.
    .mend = Rhowch bleidlais i un o’i rolau, oni bai na ddylai’r sefydliad gael un o gwbl.
lint-alternates-missing = Mae’r cymal yn sôn am “{ $words }”, ond nid oes rheol yn caniatáu dirprwyon.
    .why = Ni allai dirprwy bleidleisio na chyfrif tuag at y cworwm.
    .mend = Ychwanegwch “alternates”, gyda’r cymal, a dywedwch a oes angen rhybudd ohonynt.
lint-alternate-demanded = Mae’r cylch gorchwyl am i bob aelod gael { $alternate } (“{ $words }”), ac { $count ->
    [one] mae un rôl
   *[other] mae { $count } rôl
 } heb neb wedi’i enwi: { $seats }.
    .why = Nid yw aelod sydd i ffwrdd heb un yn cyfrif tuag at gworwm nac mewn pleidlais.
    .mend = Enwch nhw ar ôl sefydlu’r pwyllgor. Rhestrwch y rolau sydd ag un eisoes gyda --alternates.
lint-no-summer-time = Nid oes amser haf gan “{ $zone }”.
    .why = Rhwng mis Mawrth a mis Hydref mae pob dyddiad cau awr yn hwyrach na’r cloc ar y wal.
    .mend = Ysgrifennwch Europe/London.
lint-meetings-uncalled = Gellir penderfynu mewn cyfarfod, ond ni all neb alw un.
    .why = Heb fath o gyfarfod ni ellir rhoi cyfarfod yn Quorate, ac ni ellir penderfynu dim mewn un.
    .mend = Enwch fath o gyfarfod o dan “meetings”, “kinds”, fel ordinary, gyda phwy sy’n ei alw (called_by) a’r dyddiau o rybudd.
lint-veto-unused = Ni ellir rhoi feto ar ddim.
    .why = Dim ond i benderfyniadau sydd angen llofnod y mae feto’n berthnasol, ac nid oes yr un.
    .mend = Ysgrifennwch needs_signature: true ym mhob dosbarth y caiff roi feto arno.
lint-fallback-for-all = Heb gworwm, un rheol sy’n penderfynu pob math o fater.
    .why = Mae’r rheol wrth gefn yn disodli rheol pob dosbarth, hyd yn oed mwyafrif mwy.
    .mend = Rhowch gworwm ar wahân i bob dosbarth neu sianel sydd â mwyafrif gwahanol. Ailadroddwch y rheol wrth gefn yno dim ond os yw’n berthnasol.
lint-title-twice = Mae gan ddwy rôl yr un teitl: “{ $title }”.
    .why = Mae negeseuon a rhestrau’n enwi rolau yn ôl eu teitl, felly ni all neb wahaniaethu rhwng y ddwy.
    .mend = Rhowch deitl gwahanol i bob un, er enghraifft y lle neu’r grŵp y mae’n ei gynrychioli.
lint-offices-together = Yr un sefydliad, { $organisation }, sydd â dwy swydd y mae’r cylch gorchwyl am i wahanol sefydliadau eu dal.
    .why = Mae’r sefydliadau wedi cytuno na fydd gan yr un ohonynt y ddwy.
    .mend = Rhowch un o’r ddwy swydd i rôl o sefydliad arall.
lint-no-cases = Nid oes achosion prawf ar gyfer y cylch gorchwyl hwn.
    .why = Mae achos yn nodi’r canlyniad disgwyliedig mewn un sefyllfa. Heb achosion, nid yw’r rheolau wedi’u profi.
    .mend = Ysgrifennwch achosion islaw, ar ac uwchlaw pob trothwy, yna rhedwch: quorate lint TERMS CASES.
lint-clause-without-case = Nid oes achos yn profi’r cymal hwn.
    .why = Gallai fod gwall ynddo heb i neb sylwi.
    .mend = Ychwanegwch achos o dan y cymal hwn, neu un sy’n ei ddyfynnu.
lint-quorum-never-met = Nid oes cworwm hyd yn oed pan ddaw pawb: byddai { $present } yn cyfrif, ac mae angen { $needed }.
    .why = Ni ellir byth benderfynu dim ({ $class }).
    .mend = Gostyngwch y rhif, neu cywirwch bwy y mae’r rheol yn eu cyfrif.
lint-never-carried = Ni fyddai hyd yn oed pob pleidlais sydd ({ $for } o blaid) yn ddigon i dderbyn cynnig ({ $class }).
    .why = { $needed ->
    [0] Ni ellir bodloni’r rheol
   *[other] Mae’r rheol yn gofyn am { $needed } o bleidleisiau ac ni ellir ei bodloni
 } drwy unrhyw bleidlais bosibl.
    .mend = Gostyngwch y rhif, neu cywirwch y sylfaen y cymerir y gyfran ohoni.
lint-quorum-too-small = Mae cworwm o { $present } yn rhy fach i dderbyn cynnig ({ $class }): { $needed ->
    [0] ni fyddai pob un ohonynt o blaid yn ddigon
   *[other] mae angen { $needed } o bleidleisiau o blaid
 }.
    .why = { $consensus ->
    [yes] Dim ond drwy gonsensws y gall cyfarfod o’r fath benderfynu. Os bydd un aelod yn gwrthwynebu, ni ellir derbyn y cynnig, sut bynnag y bydd y lleill yn pleidleisio.
   *[no] Mae cworwm, ond ni ellir derbyn y cynnig, sut bynnag y bydd y rhai sy’n cymryd rhan yn pleidleisio.
 }
    .mend = { $enough ->
    [0] Cymerwch y gyfran o’r pleidleisiau a roddwyd, neu codwch y cworwm.
   *[other] Codwch y cworwm i { $enough }, neu cymerwch y gyfran o’r rhai sy’n bresennol neu o’r pleidleisiau a roddwyd.
 }
lint-against-carries = Gall pleidlais arall yn erbyn beri derbyn cynnig ({ $class }). Mae’n methu gyda { $for } o blaid, { $against } yn erbyn, ond mae’n cael ei dderbyn os bydd { $seat } hefyd yn pleidleisio yn erbyn.
    .why = Byddai rhaid i aelodau sy’n erbyn cynnig bleidleisio o’i blaid, neu gadw draw.
    .mend = Cyfrifwch y pleidleisiau o blaid, a gofynnwch am ddigon ohonynt, yn lle cyfrif pawb sy’n pleidleisio.
lint-against-takes-part = Gall pleidlais yn erbyn dderbyn cynnig ({ $class }): gyda { $for } o blaid, { $against ->
    [0] neb
   *[other] { $against }
 } yn erbyn, nid oes digon yn cymryd rhan; pan fydd { $seat } hefyd yn pleidleisio yn erbyn, mae digon, ac mae’r cynnig yn cael ei dderbyn.
    .why = Mae hynny’n dilyn o bob rheol ar faint sy’n gorfod cymryd rhan. Efallai nad yw aelodau sy’n erbyn yn gwybod hynny.
    .mend = Dim, os dyna ystyr y rheol; neu gofynnwch am hyn a hyn o bleidleisiau o blaid.
lint-against-makes-quorum = Gall pleidlais yn erbyn dderbyn cynnig ({ $class }): gyda { $for } o blaid, { $against ->
    [0] neb
   *[other] { $against }
 } yn erbyn, nid oes cworwm; pan ddaw { $seat } a phleidleisio yn erbyn, mae cworwm, ac mae’r cynnig yn cael ei dderbyn.
    .why = Mae aelodau sy’n erbyn yn gwneud yn well drwy gadw draw na thrwy bleidleisio, ac efallai nad ydynt yn gwybod hynny.
    .mend = Gofynnwch am hyn a hyn o bleidleisiau o blaid, heblaw’r cworwm; neu rhowch wybod i’r pwyllgor mai felly y mae’r rheol.
lint-presence-carries = Gall bod yn bresennol heb bleidleisio beri derbyn cynnig ({ $class }). Mae’n methu gyda { $for } o blaid, { $against } yn erbyn, oni bai bod { $seat } hefyd yn bresennol.
    .why = Pleidleisiau ddylai benderfynu, nid pwy arall sydd yn yr ystafell.
    .mend = Cyfrifwch bleidleisiau yn lle presenoldeb yn y mwyafrif.
lint-for-loses = Gall pleidlais arall o blaid drechu cynnig ({ $class }). Mae’n cael ei dderbyn gyda { $for } o blaid, { $against } yn erbyn, ond mae’n methu os bydd { $seat } hefyd yn pleidleisio o blaid.
    .why = Byddai rhaid i aelodau sydd am gael cynnig bleidleisio yn ei erbyn, neu gadw draw.
    .mend = Gosodwch isafswm ar gyfer y pleidleisiau o blaid, nid uchafswm.
lint-ballot-reopens = Mae eitemau sydd yn y cynllun yn cael eu cymeradwyo oni bai bod aelod yn pleidleisio ({ $class }). Ar ôl un bleidlais mewn cyfarfod, mae angen { $needed } o blaid.
    .why = Gall aelod sy’n pleidleisio o blaid drechu’r eitem ar ddamwain.
    .mend = Dywedwch wrth aelodau am beidio â phleidleisio ar yr hyn sydd yn y cynllun; neu rhowch benderfyniadau o’r fath i’w cadarnhau yn unig, heb bleidlais.
lint-tie-unsettled = Mae pleidlais fwrw, ond nid oes rôl yn cadeirio’r pwyllgor, felly ni all neb ei defnyddio.
    .why = Byddai pleidlais gyfartal yn aros am byth.
    .mend = Enwch rôl { Y($chair) } o dan “offices” (chair), neu dywedwch casting_vote: false.
lint-tie-silent = Nid oes cymal yn dweud beth sy’n digwydd i bleidlais gyfartal ({ $class }): mae’r cynnig yn cael ei wrthod gyda { $votes } o blaid, { $votes } yn erbyn.
    .why = Gall aelodau ddisgwyl bod gan { Y($chair) } bleidlais fwrw.
    .mend = Ychwanegwch gymal ar bleidleisiau cyfartal at y cylch gorchwyl a’i ddyfynnu o dan “tie”, gyda casting_vote yn true neu false.
told-problem-value = { $said } (“{ $value }”)
told-problem-near = { $said }; ai “{ $near }” oedd gennych mewn golwg?
told-problem-line = llinell { $line }: { $said }
told-problem-missing = Ar goll: { $where }
problem-missing = ar goll
problem-unknown-key = ni ellir defnyddio’r allwedd hon yma; gellir defnyddio: { $names }
problem-key-near = ni ellir defnyddio’r allwedd hon yma (ai “{ $near }” oedd gennych mewn golwg?); gellir defnyddio: { $names }
problem-key-near-alone = ni ellir defnyddio’r allwedd hon yma (ai “{ $near }” oedd gennych mewn golwg?)
problem-key-elsewhere = ni ellir defnyddio’r allwedd hon yma, ond fel { $places }; gellir defnyddio: { $names }
problem-quotes = ni ellir defnyddio hyn yma: rhaid rhoi dyfynodau o amgylch geiriau ag atalnod neu golon
problem-some-keys = rhaid iddo gael rhai o’r allweddi hyn: { $names }
problem-text = rhaid iddo fod yn destun
problem-whole-number = rhaid iddo fod yn rhif cyfan
problem-true-or-false = rhaid iddo fod yn true neu false
problem-list = rhaid iddo fod yn rhestr
problem-names-with-values = rhaid iddo fod yn rhestr o enwau â gwerthoedd
problem-empty-value = ni chaiff fod yn wag
problem-one-of = rhaid iddo fod yn un o’r rhain: { $names }
problem-exactly-one = rhaid dweud union un o’r rhain: { $names }
problem-say-one = rhaid dweud un o’r rhain: { $names }
problem-none-of-these = nid yw’r cylch gorchwyl hwn yn adnabod y fath beth ({ $what })
problem-no-organisation = nid oes sefydliad o’r enw yn y cylch gorchwyl hwn
problem-no-seat-here = nid oes rôl o’r enw yn y cylch gorchwyl hwn
problem-no-blank = nid oes bwlch o’r enw yn y cylch gorchwyl hwn
problem-no-class = nid oes dosbarth o’r enw yn y cylch gorchwyl hwn
problem-no-reading = nid oes darlleniad o’r enw yn y cylch gorchwyl hwn
problem-no-weight = nid oes pwysau o’r enw yn y cylch gorchwyl hwn
problem-no-set = nid yw’n set y gellir ei chyfrif yma; gellir defnyddio: { $names }
problem-no-other-duty = nid oes tasg arall o’r enw yn y cylch gorchwyl hwn
problem-clause-or-reading = rhaid enwi ei gymal, neu’r darlleniad y mae’n seiliedig arno
problem-comparison-beside = ni all cymhariaeth fod wrth ochr { $word }; rhowch hi y tu mewn iddo
problem-share-of = mae angen `of` ar gyfran, ac nid oes un gan rif
problem-only-organisations = pleidleisiau sefydliadau sydd yma, felly dim ond sefydliadau all eu cyfyngu
problem-goes-with-share = dim ond gyda chyfran y gellir defnyddio { $word }
problem-table = mae angen y trothwy `table`, a rhesi, ar dabl
problem-table-rises = rhaid iddo godi, a’r rhes olaf yn unig sydd heb up_to
problem-share = rhaid iddo fod yn gyfran megis "3/4"; dim ond gyda’r rhain y mae mwy na’r cyfan yn mynd: { $names }
problem-count-heads = mae gan bob sefydliad un bleidlais yma; cyfrifwch bennau
problem-weight-lacking = mae’n bwysau nad oes gan hwn
problem-office-without-seat = nid oes rôl yn y cylch gorchwyl hwn yn dal y swydd
problem-not-read = ni ellir ei ddarllen: “{ $reason }”
problem-two-seats = mae angen dwy rôl ar gyfer dwy swydd
problem-day = rhaid iddo fod yn ddiwrnod megis 2026-01-31
problem-at-least = rhaid iddo fod yn { $number } o leiaf
problem-at-most = rhaid iddo fod yn { $number } ar y mwyaf
problem-from-to = rhaid iddo fod rhwng { $least } a { $most }, yn ôl y cylch gorchwyl
problem-as-terms-say = rhaid iddo fod yn { $number }, yn ôl y cylch gorchwyl
problem-twice = mae yma ddwywaith
problem-one-organisation = mae’n pleidleisio dros sefydliad, felly rhaid iddo berthyn i un yn union
problem-two-leads = mae ganddo arweinydd arall eisoes
problem-lead-of-another = rhaid iddo fod yn un o sefydliadau’r rôl hon, a rhaid i’r rôl bleidleisio
problem-blank-kind = mae angen bwlch o’r math { $kind }
problem-no-number = nid oes rhif iddo
problem-seats-alike = mae’r rolau hyn i gyd yr un fath, felly nid yw each na leads yn mynd gyda number
problem-special = ni ellir ei gyfuno â special
problem-seats-too-many = mae mwy na { $most } o aelodau yma
problem-several-seats = gall ddod yn sawl rôl, felly ni all dim arall ei enwi
problem-answers-of-a-choice = yn perthyn i fwlch o’r math choice, y mae angen rhai arno
problem-setting-nowhere = nid yw’n arwain at ddim yn y cylch gorchwyl hwn
problem-currency = nid yw’n god ar gyfer arian cyfred sydd â dau le degol
problem-time-zone = nid yw’n gylchfa amser fel Europe/London
problem-needs-signature = mae angen llofnod arno, ac nid yw’r cylch gorchwyl yn dweud dim amdano
problem-needs-ratification = mae angen ei gadarnhau, ac nid yw’r cylch gorchwyl yn dweud dim am hynny
problem-no-seat = nid yw’n rôl
problem-meeting-kind = nid yw’n fath o gyfarfod
problem-rhythm-day = rhaid enwi un diwrnod, megis thursday, second-tuesday neu last-friday
problem-quorum-or-none = rhaid dweud to_meet neu to_decide, neu none: nad oes cworwm
problem-who-opens = rhaid dweud pwy sy’n agor penderfyniad yma
problem-alone = rhaid iddo fod yn true ar gyfer urgent, ac yno’n unig
problem-never-certain = nid oes dim yn sicr pan fydd ballots.may_change yn true
problem-nothing-there = mae’n wag
problem-too-large = mae’n fwy na { $size } KiB
problem-yaml = nid yw’n YAML; dywed y darllenydd (yn Saesneg): “{ $reason }”
problem-no-text = nid yw’n destun UTF-8: yn eich golygydd, dewiswch Cadw Fel, a’r amgodiad UTF-8
problem-tab = mae’n dechrau â thab: rhowch fylchau yn ei le
problem-curly = mae ynddo ddyfynnod crwm: dim ond y rhai syth, " a ', y mae YAML yn eu deall
problem-id = rhaid defnyddio llythrennau bach, digidau a chysylltnodau yn unig
problem-example = rhaid ei ysgrifennu fel { $example }
problem-not-shipped = nid yw’n un o’r cylchoedd gorchwyl parod, nac yn ffeil .yaml
problem-plain-key = rhaid i allwedd fod yn air plaen
problem-too-many-entries = mae’n dal mwy na { $most } o gofnodion yma
problem-too-many-values = mae’n dal mwy na { $most } o werthoedd
problem-too-deep = mae’n nythu’n ddyfnach na { $most }
problem-two-documents = mae’n dal mwy nag un ddogfen
problem-alias = rhaid ei ysgrifennu’n llawn; ni ddarllenir alias (*)
problem-anchor = ni chaiff fod ag angor (&)
problem-tag = ni chaiff fod â thag (!)
problem-name-or-blank = rhaid iddo fod yn enw mewn llythrennau bach, neu { "{" }blank: name{ "}" }
problem-needs-financial-class = mae angen math gyda financial: true
problem-needs-words = mae angen ei geiriau, oherwydd bod rhaid i berson eu darllen
problem-of-class-alone = mae of_class yn mynd gydag applies: class, a dim ond yno
problem-true-or-blank = rhaid iddo fod yn true neu false, neu { "{" }blank: name{ "}" }
problem-number-or-blank = rhaid iddo fod yn rhif cyfan, yn gyfran megis "3/4", yn all, neu’n { "{" }blank: name{ "}" }
problem-own-duty-title = nid yw’n dasg y mae Quorate yn ei hadnabod, felly mae angen teitl arni
problem-day-blank = nid yw’n fwlch ar gyfer diwrnod
problem-only-vote = dim ond gyda casting_vote: true y gellir defnyddio only_vote
problem-casting-among = dim ond gyda casting_vote: true y gellir defnyddio who
problem-days-of-veto = mae within_days yn mynd gyda veto: true
problem-days-of-discussion = rhaid nodi for_days neu for_hours, ac nid y ddau
problem-days-of-missed = rhaid rhoi days gyda then: extended neu again, a dim ond yno
problem-go-on = mae angen cworwm i ddechrau: to_meet neu to_decide
problem-sets = rhaid iddo fod yn set y gellir ei chyfrif, neu’n rhestr o sawl un
problem-quorum-of-votes = rhaid i gworwm o votes_cast fod yn isafswm, heb who, each na by
problem-quorum-of-organisations = sefydliadau sy’n pleidleisio, felly mae angen each_organisation_at_most: 1 ar y gyfran hon
problem-heads-and-votes = mae’n cyfrif pobl a phleidleisiau gyda’i gilydd
problem-otherwise = dim ond gyda casting_vote: false y gellir defnyddio otherwise
problem-only-for-duty = dim ond ar gyfer y dasg { $duty } y mae { $word }
problem-agenda-unfit = dim ond ar gyfer tasg sydd i’w gwneud erbyn dyddiad, ac y gall cyfarfod gytuno arni, y mae agenda
problem-holidays-unknown = nid yw’n enwi gwlad na rhanbarth y mae ei gwyliau’n hysbys
problem-working-with-days = mae working yn mynd gyda days; working_days yw’r rhai clir
problem-days-or-hours = rhaid dweud diwrnodau neu oriau, nid y ddau
