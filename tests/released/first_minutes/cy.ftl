action-kept = (Yn unol â safbwynt ysgrifenedig y partner absennol.)
actor-secretariat = yr ysgrifennydd
answer-fell-short = Nid oedd y canlyniad yn dal i gyfrif ar ôl dyfarniad ar fuddiant a ddatganwyd.
answer-waits-short = Mae’r canlyniad yn aros am ddyfarniad ar fuddiant a ddatganwyd.
attendance-absent = Yn absennol
attendance-present = Yn bresennol
balance-confidential = Mae hyn yn cynnwys gwariant cyfrinachol.
balance-partial = Nid yw hyn yn cynnwys unrhyw wariant cyfrinachol.
before-tie-break = Cyn y bleidlais fwrw: { $said }
budget-below = minws { $amount }
budget-left = { $budget }: { $left } ar ôl.
card-votes = O blaid { $for }, yn erbyn { $against }, ymatal { $abstain }.
card-votes-needed = { $tally } Roedd angen { $needed } o { $base }.
casting-totals = Gyda’r bleidlais fwrw, roedd { $for } o blaid, { $against } yn erbyn.
choice-abstain = Ymatal
choice-against = Yn erbyn
choice-for = O blaid
cited = { " " }(cymal { $clause })
cited-by-name = { " " }({ $clause })
colon = { $label }: { $said }
column-abstained = Ymatal
column-action = Cam gweithredu
column-against = Yn erbyn
column-amount = Swm
column-apologies = Ymddiheuriadau
column-attendance = Presenoldeb
column-budget = Cyllideb
column-decided = Wedi’i benderfynu
column-decision = Penderfyniad
column-due-by = Erbyn
column-for = O blaid
column-item = Eitem
column-left = Yn weddill
column-member = Aelod
column-number = Rhif
column-organisation = Sefydliad
column-owner = Cyfrifol
column-reference = Cyfeirnod
column-result = Canlyniad
column-ruling = Dyfarniad
column-seat = Rôl
column-status = Statws
column-who = Enw
committed-known = Wedi’i ymrwymo eisoes: { $amount }.
committed-replaced = Disodlodd hwn { $ref }, a oedd yn awdurdodi mwy.
committed-unknown = Nid yw’r swm a ymrwymwyd eisoes wedi’i gofnodi.
confidential-why = Cyfrinachol: { $reason }
consulted = Ymgynghorwyd â’r canlynol: { $who }.
correction-left = Heb ei newid.
correction-line = { $who }: { $words }
correction-open = Heb ei ateb eto.
correction-taken = Wedi’i gywiro.
counts-denied =
    { $count ->
        [one] Mae { $seats } yn dweud bod cofnod y cyfarfod o’r aelod yn anghywir.
       *[other] Mae { $seats } yn dweud bod cofnod y cyfarfod ohonynt yn anghywir.
    }
day-and-time = { $day }, { $time }
day-at-time = { $day } am { $time }
declared = { $seat } ({ $ruling })
declared-alternate = { CAP($alternate) } ar ran { $seat } ({ $ruling })
declared-asked = cais i ymatal; caiff siarad yn unig
declared-asked-no-more = cais i ymatal, ond caiff bleidleisio wedi’r cyfan
declared-at-item = { $item }. { $declared }
declared-label = Buddiannau a ddatganwyd:
declared-send-alternate = rhaid ymneilltuo; caiff { $alternate } bleidleisio yn lle’r aelod
declared-speak = caiff siarad yn unig
declared-take-part = caiff bleidleisio
declared-unruled = yn aros am ddyfarniad
declared-withdraw = rhaid ymneilltuo
delegated-how-alone = Penderfyniad brys
delegated-item-noting = Penderfyniad brys, i’w nodi: { $title } ({ $ref })
digest-became-done = Wedi’i wneud
dispute-again = Wedi’i ailagor fel { $ref }.
dispute-ends =
    { $count ->
        [one] Daw’r anghydfod i ben os caiff y gwrthwynebiad ei dynnu’n ôl, neu os bydd pleidlais newydd.
       *[other] Daw’r anghydfod i ben os caiff digon o wrthwynebiadau eu tynnu’n ôl, neu os bydd pleidlais newydd.
    }
dispute-ends-meeting =
    { $count ->
        [one] Daw’r anghydfod i ben os caiff y gwrthwynebiad ei dynnu’n ôl, os gwrthodir cadarnhau, neu os bydd pleidlais newydd.
       *[other] Daw’r anghydfod i ben os caiff digon o wrthwynebiadau eu tynnu’n ôl, os gwrthodir cadarnhau, neu os bydd pleidlais newydd.
    }
document-minutes = Cofnodion a chamau gweithredu
due-late = Yn hwyr
ended-not-ratified = Heb ei gadarnhau
finding-blank-open = Nid oes canlyniad eto, am fod manylyn i’w gwblhau yn y cylch gorchwyl ({ $blank })
finding-casting-vote =
    { $met ->
        [unknown] Ymataliodd { $presiding }, yn y gadair. Nid pleidlais fwrw yw ymatal, felly arhosodd y bleidlais yn gyfartal
       *[other] Rhoddodd { $presiding }, yn y gadair, y bleidlais fwrw: { $choice }
    }
finding-ceiling = { CAP($sets) }: { $count }. Yr uchafswm yw { $needed }
finding-ceiling-together = { CAP($sets) } gyda’i gilydd: { $count }. Yr uchafswm yw { $needed }
finding-floor = { CAP($sets) }: { $count }. Yr isafswm yw { $needed }
finding-floor-together = { CAP($sets) } gyda’i gilydd: { $count }. Yr isafswm yw { $needed }
finding-inquorate = Nid oedd cworwm, felly ni ellid penderfynu
finding-majority =
    { $for } o { $unit ->
        [organisation] { $base } sefydliad
       *[other] { $base }
    } o blaid. { CAP($sum) }, felly roedd angen { $needed }
finding-no-vote-for = Ni phleidleisiodd neb o blaid, felly ni chafodd ei dderbyn
finding-quorum-fallback =
    { $met ->
        [yes] Ni chafwyd y cworwm arferol, ond mae’r rheolau’n caniatáu un llai yma
       *[other] Ni chafwyd y cworwm arferol na’r un llai sy’n cael ei ganiatáu yma
    }
finding-quorum-heads =
    { $present ->
        [0] Ni chymerodd neb
       *[other] Cymerodd { $present }
    } ran. Roedd angen { $needed } ar gyfer cworwm
finding-quorum-heads-sum =
    { $present ->
        [0] Ni chymerodd neb
       *[other] Cymerodd { $present }
    } ran. { CAP($sum) }, felly roedd angen { $needed } ar gyfer cworwm
finding-quorum-office =
    { $met ->
        [yes] Mae angen { $seats } (neu { MEDDAL($alternate) }) ar gyfer cworwm, ac mae wedi cymryd rhan
       *[other] Mae angen { $seats } (neu { MEDDAL($alternate) }) ar gyfer cworwm, ac nid yw wedi cymryd rhan
    }
finding-quorum-organisations =
    Mae angen { $each } aelod â phleidlais o bob sefydliad ar gyfer cworwm. { $missing_count ->
        [0] Mae digon o bob un
       *[other] Nid oes digon o’r rhain: { $missing }
    }
finding-quorum-some = O’r aelodau y mae’r cworwm yn eu henwi, cymerodd { $present } ran. Roedd angen { $needed }
finding-quorum-some-sum = O’r aelodau y mae’r cworwm yn eu henwi, cymerodd { $present } ran. { CAP($sum) }, felly roedd angen { $needed }
finding-quorum-stand-in = Mae angen { $seats } (neu { MEDDAL($alternate) }) ar gyfer cworwm. Roedd { $standing_in } yn cadeirio yn lle’r aelod
finding-quorum-weighed =
    Cyfanswm y rhai a gymerodd ran oedd { $present } { $by ->
        [organisation] o fewn y terfyn i bob sefydliad
       *[other] yn ôl { $by }
    }. Roedd angen { $needed } ar gyfer cworwm
finding-quorum-weighed-sum =
    Cyfanswm y rhai a gymerodd ran oedd { $present } { $by ->
        [organisation] o fewn y terfyn i bob sefydliad
       *[other] yn ôl { $by }
    }. { CAP($sum) }, felly roedd angen { $needed } ar gyfer cworwm
finding-share =
    { $for } o { $unit ->
        [organisation] { $base } sefydliad
       *[other] { $base }
    } o blaid. { CAP($sum) }, felly roedd angen { $needed }
finding-tie =
    Roedd y bleidlais yn gyfartal: { $for } o blaid, { $for } yn erbyn{ $tie_is ->
        [lost] . Mae cynnig cyfartal yn methu
        [carried] . Yn ôl y rheolau, mae cynnig cyfartal yn cael ei dderbyn
        [referred] . Yn ôl y rheolau, mae cynnig cyfartal yn cael ei gyfeirio
       *[other] { "" }
    }
finding-tie-of-some =
    Fel y mae’r rheol hon yn cyfrif, roedd y bleidlais yn gyfartal: { $for } o blaid, { $for } yn erbyn{ $tie_is ->
        [carried] . Yn ôl y rheolau, mae cynnig cyfartal yn cael ei dderbyn
        [referred] . Yn ôl y rheolau, mae cynnig cyfartal yn cael ei gyfeirio
       *[other] { "" }
    }
finding-unanimity =
    { $for } o { $unit ->
        [organisation] { $base } sefydliad
       *[other] { $base }
    } o blaid. { $needed ->
        [1] Roedd angen 1
        [2] Roedd angen y ddau
       *[other] Roedd angen pob un o’r { $needed }
    }
finding-unknown = Mae rheol yn y cylch gorchwyl yn berthnasol yma
finding-votes =
    { $unit ->
        [organisation] { $for } sefydliad
       *[other] { $for }
    } o blaid. Roedd angen { $needed }
finding-votes-in-each =
    { $met ->
        [yes] Roedd digon o bleidleisiau o blaid ym mhob sefydliad
       *[other] Mae angen digon o bleidleisiau o blaid ym mhob sefydliad. Nid oedd digon yn y rhain: { $lacking }
    }
finding-votes-of-some = O’r aelodau y mae’r cymal hwn yn eu cyfrif, pleidleisiodd { $count } o blaid. Roedd angen { $needed }
finding-votes-of-some-sum = O’r aelodau y mae’r cymal hwn yn eu cyfrif, pleidleisiodd { $count } o blaid. { CAP($sum) }, felly roedd angen { $needed }
finding-votes-sum =
    { $unit ->
        [organisation] { $for } sefydliad
       *[other] { $for }
    } o blaid. { CAP($sum) }, felly roedd angen { $needed }
finding-votes-weighed =
    Cyfanswm y pleidleisiau o blaid oedd { $count } { $by ->
        [organisation] o fewn y terfyn i bob sefydliad
       *[other] yn ôl { $by }
    }. Roedd angen { $needed }
finding-votes-weighed-sum =
    Cyfanswm y pleidleisiau o blaid oedd { $count } { $by ->
        [organisation] o fewn y terfyn i bob sefydliad
       *[other] yn ôl { $by }
    }. { CAP($sum) }, felly roedd angen { $needed }
full-stop = { $sentence }.
group-classes = aelodau’r grŵp { $classes }
group-classes-of = aelodau’r grŵp { $classes } ({ $organisations })
group-only = { $sentence }, gan gyfrif { $group } yn unig
group-quorum-some = O blith { $group }, cymerodd { $present } ran. Roedd angen { $needed } ar gyfer cworwm
group-quorum-some-sum = O blith { $group }, cymerodd { $present } ran. { CAP($sum) }, felly roedd angen { $needed } ar gyfer cworwm
group-votes-of-some = O blith { $group }, pleidleisiodd { $count } o blaid. Roedd angen { $needed }
group-votes-of-some-sum = O blith { $group }, pleidleisiodd { $count } o blaid. { CAP($sum) }, felly roedd angen { $needed }
how-alone = Penderfyniad brys y cadeirydd
in-person-office =
    { $met ->
        [yes] Mae angen { $seats } yn bersonol ar gyfer cworwm, ac mae wedi cymryd rhan
       *[other] Mae angen { $seats } yn bersonol ar gyfer cworwm, ac nid yw wedi cymryd rhan
    }
in-person-only = { $sentence }. Nid yw dirprwyon na phrocsïau’n cyfrif ar gyfer hyn
item-became-deferred = Gohiriwyd tan y cyfarfod nesaf.
item-became-not-taken = Heb ei thrafod yn y cyfarfod hwn.
item-became-referred = Cyfeiriwyd.
item-chaired-by = Yn y gadair ar gyfer yr eitem hon: { $who }
item-declarations = Datganiadau o fuddiant
item-invited = Gwahoddwyd ar gyfer yr eitem hon: { $names }
item-left-off-by = heb ei chynnwys ar yr agenda; penderfyniad: { $who }
item-minutes = Cofnodion y cyfarfod, { $date }, a materion yn codi
item-noting = Penderfyniad brys y cadeirydd, i’w nodi: { $title } ({ $ref })
item-numbered = { $number }. { $title }
item-recused = Ddim yn pleidleisio ar yr eitem hon oherwydd buddiant: { $seats }
item-standing-matters-arising = Cofnodion a materion yn codi
item-standing-other-business = Unrhyw fater arall
item-standing-welcome = Croeso ac ymddiheuriadau
item-state-accepted = ar yr agenda
item-state-deferred = gohiriwyd tan y cyfarfod nesaf
item-state-done = wedi’i thrafod
item-state-not-ratified = heb ei gadarnhau
item-state-not-taken = heb ei chynnwys ar yr agenda
item-state-now = nawr
item-state-proposed = hwyr, yn aros am gytundeb
item-state-ratified = cadarnhawyd
item-state-referred = cyfeiriwyd
item-to-ratify = I’w gadarnhau: { $title } ({ $ref })
item-was = Yr eitem hon: { $state }.
meeting-inquorate = Gallwch drafod eitemau ond ni allwch benderfynu arnynt{ $cited }.
meeting-kind-additional = Cyfarfod ychwanegol
meeting-kind-extraordinary = Cyfarfod arbennig
meeting-kind-ordinary = Cyfarfod cyffredin
meeting-not-sent = Heb gyfrif: { $person }. Mae { $member } yn dweud nad oedd wedi anfon y person hwn fel { $alternate }.
meeting-quorum =
    { $met ->
        [yes] Mae cworwm: { $counted } yn bresennol, angen { $needed }.
        [no] Nid oes cworwm: { $counted } yn bresennol, angen { $needed }.
        [was-yes] Roedd cworwm ar ddiwedd y cyfarfod ({ $counted } yn bresennol, angen { $needed }).
        [was-no] Nid oedd cworwm ar ddiwedd y cyfarfod ({ $counted } yn bresennol, angen { $needed }).
       *[unknown] Nid yw’r cworwm yn hysbys, gan fod manylyn heb ei gwblhau yn y cylch gorchwyl.
    }
meeting-unconfirmed = Heb gadarnhad gan yr aelod: { $names }.
midday = hanner dydd
minute-correction-unanswered = Heb ei ateb cyn cymeradwyo’r cofnodion.
minute-quorum =
    { $met ->
        [yes] Roedd cworwm yn y cyfarfod ({ $counted } yn bresennol, angen { $needed }).
       *[no] Nid oedd cworwm yn y cyfarfod ({ $counted } yn bresennol, angen { $needed }).
    }
minutes-amount = Swm: { $amount }.
minutes-decided-on = Testun y cynnig:
minutes-disputed = Anghydfod ers hynny: mae aelodau’n dweud nad yw’r cofnod yn gywir. Ni chaniateir gweithredu dim nes bod hynny wedi’i setlo. { $way }
minutes-item-approved = Cymeradwywyd.
minutes-item-not-approved = Heb eu cymeradwyo yn y cyfarfod hwn.
minutes-looked-at = Tystiolaeth a ystyriwyd: { $said }
minutes-since = Ers hynny: { $said }
mixed = { $whole } { $rest }
money-back = Mae { $who } yn dweud nawr nad yw { $decision } yn cynnwys gwariant:
money-back-label = Cwestiwn am wariant:
money-back-plan = Mae { $who } yn dweud bod { $decision } yn y cynllun wedi’r cyfan:
money-declined = Mae’r llofnodwr wedi gwrthod llofnodi.
money-quoted = { $said } “{ $reason }”
money-ruled = Mae { $who } wedi dyfarnu nad yw { $decision } yn cynnwys gwariant:
money-ruled-plan = Mae { $who } wedi dyfarnu bod { $decision } yn y cynllun:
money-this = hyn
money-told = Mae { $who } yn dweud bod { $decision } yn cynnwys gwariant:
money-told-plan = Mae { $who } yn dweud nad yw { $decision } yn y cynllun:
motion-proposed = Cynigiwyd gan { $who }.
motion-seconded = Cynigiwyd gan { $who }, eiliwyd gan { $others }.
no-power-to-decide = Dim penderfyniad: dim pŵer i benderfynu
nobody = neb
not-open-as-it-must = Heb ei dderbyn, gan na fu’r bleidlais ar agor am y cyfnod gofynnol
not-to-be-taken-so = Dim penderfyniad, gan na ellir ei wneud fel hyn
not-unanimous = { $sentence }. Heb bleidleisio o blaid: { $blocked_by }
nothing-declared = Dim i’w ddatgan: { $seats }
overtaken-by = Mae { $ref } wedi disodli’r penderfyniad hwn.
pair = { $first } { $second }
paper-actions = Camau gweithredu
paper-actions-about = Camau gweithredu’r cyfarfod hwn, a’r rhai o gyfarfodydd cynharach a oedd yn dal ar agor
paper-actions-none = Ni chytunwyd ar gamau gweithredu, ac nid oes un ar agor.
paper-also-here = Mae’r ddogfen hon ar gael yn Gymraeg hefyd.
paper-alternate = { $alternate }
paper-approval = Cymeradwyo
paper-approved-on = Cymeradwywyd y cofnodion hyn { MEDDAL($day) }.
paper-attending = Hefyd yn bresennol:
paper-attending-item = { $who } (ar gyfer eitem { $number })
paper-chair = Yn y gadair:
paper-contents = Cynnwys
paper-corrections = Cywiriadau
paper-discussed = Busnes y cyfarfod
paper-foot = { $body }, { $title }, { $day }
paper-from-until = { $from } i { $until }
paper-guest = gwestai
paper-items = Agenda
paper-link = Dolen
paper-meeting = { $kind }, { $day }
paper-money = Cofnod ariannol
paper-money-about = Penderfyniadau gwario a adroddwyd i’r cyfarfod hwn
paper-money-added = Ychwanegwyd pan ddaeth y cyfarfod i ben:
paper-money-none = Nid oedd penderfyniadau gwario.
paper-money-unnamed = heb ei nodi
paper-more =
    { $count ->
        [one] ac un arall
       *[other] a { $count } arall
    }
paper-next = Dyddiad y cyfarfod nesaf
paper-next-none = I’w gadarnhau.
paper-no-items = Nid oedd dim ar yr agenda.
paper-page = Tudalen { $page } o { $pages }
paper-papers-none = Nid oes papurau ar gyfer y cyfarfod hwn.
paper-proof = Lluniwyd o gofnod { $body }, { $moment }.
paper-proof-words = Lluniwyd o gofnod { $body }, cofnodiad { $entry }. Cod dilysu: { $words }.
paper-quorum = Cworwm:
paper-ratified = Cadarnhawyd
paper-reference = Cyfeirnod: { $ref }.
paper-result = { $result }:
paper-short = Crynodeb
paper-short-actions = Camau gweithredu:
paper-short-actions-count = cytunwyd ar { $count }
paper-short-carried = Derbyniwyd:
paper-short-declined = { $title }, llofnod wedi’i wrthod
paper-short-deferred = Gohiriwyd:
paper-short-disputed = Mewn anghydfod:
paper-short-item = { $title } (eitem { $number })
paper-short-lost = Gwrthodwyd:
paper-short-none = Ni phenderfynwyd dim.
paper-short-ratified = Cadarnhawyd:
paper-short-refused = Heb ei gadarnhau:
paper-short-reopened = Wedi’i ailagor:
paper-short-undecided = Dim penderfyniad:
paper-short-unsigned = Cadarnhawyd, yn aros am lofnod:
paper-short-vetoed = Rhoddwyd feto:
paper-short-waiting = Derbyniwyd, heb fod yn derfynol eto:
paper-status-approved = Cymeradwywyd { MEDDAL($day) }
paper-stood-down = Canslwyd y cyfarfod hwn am y rheswm canlynol:
paper-there = Presenoldeb
paper-there-about = Presenoldeb pob aelod, yn nhrefn y cylch gorchwyl
paper-vacant = –
paper-vote-open = Mae’r bleidlais yn dal ar agor
paper-was-acting = Cynrychiolydd: { $who } ({ $alternate })
paper-was-chair = Yn bresennol, yn y gadair
paper-was-from = Yn bresennol o eitem { $number }
paper-was-left = Gadawodd am { $time }, ar ôl eitem { $number }
paper-was-left-first = Gadawodd am { $time }, yn ystod yr eitem gyntaf
paper-was-vacant = Swydd wag
paper-when = Dyddiad:
paper-where = Lleoliad:
papers-late =
    Aeth yr agenda a’r papurau allan { $days ->
        [one] ddiwrnod
        [two] { $days } ddiwrnod
       *[other] { $days } diwrnod
    } yn hwyr{ $cited }.
papers-none = Dim papur eto: { $items }
pattern-date = EEEE d MMMM y
pattern-due = EEEE d MMMM
pattern-moment = EEEE d MMMM y 'am' HH:mm z
pattern-past = d MMMM
pattern-time = HH:mm z
quorum-counted =
    { $of ->
        [partners]
            { $count ->
                [one] 1 partner
                [two] 2 bartner
                [few] 3 phartner
                [many] 6 phartner
               *[other] { $count } partner
            }
       *[members] { $count }
    }
quoted = “{ $text }”
ratification-fallen = Hebddynt ni allai’r cyfarfod hwnnw fod wedi cadarnhau hyn, felly bydd y cyfarfod nesaf yn cael cais.
ratified-note = Nodyn: { $note }
ratified-proxies = Cyfrifwyd drwy brocsi: { $for } o blaid, { $against } yn erbyn, { $abstain } yn ymatal.
ratified-vote =
    Roedd { $there } o’r { $members } aelod yn bresennol; { $against ->
        [0] ni phleidleisiodd neb yn erbyn
       *[other] pleidleisiodd { $against } yn erbyn
    }{ $abstained ->
        [0] { "" }
       *[other] , ac ymataliodd { $abstained }
    }.
recorded-before = { $said } (cofnodwyd cyn Quorate)
referred-on-a-tie = Pleidlais gyfartal, felly wedi’i gyfeirio
result-budget = { $budget }: { $left } ar ôl wedi hyn.
result-carried = Derbyniwyd
result-carried-waiting = Derbyniwyd, yn amodol ar hyn: { $waits }
result-declared = Buddiannau
result-deferred = Gohiriwyd tan y cyfarfod nesaf
result-disputed = Heb gytundeb am yr eildro, felly mae’n mynd i’r weithdrefn anghydfod
result-doubled = { $seat }: mae’r aelod yn cyfrif mewn rôl arall
result-in-dispute = Dan anghydfod (cyhoeddwyd: “{ $result }”)
result-inquorate = Dim penderfyniad: dim cworwm
result-line = { $seat }: { $choice }
result-line-alternate = { $seat }: { $choice } ({ $alternate })
result-line-alternate-by = { $who } ({ $seat }, { $alternate }): { $choice }
result-line-by = { $who } ({ $seat }): { $choice }
result-line-proxy = { $seat }: { $choice } (drwy brocsi)
result-line-proxy-by = { $who } ({ $seat }, drwy brocsi): { $choice }
result-line-reason = { $said }: “{ $reason }”
result-line-since = (Ymunodd ar ôl i’r bleidlais agor.)
result-lost = Gwrthodwyd
result-next = Camau nesaf
result-no-consensus = Heb gytundeb pawb, felly mae angen pleidlais
result-not-ratified = Heb ei gadarnhau
result-not-yet = Nid oes canlyniad.
result-office-out = Roedd angen i’r aelod hwn gymryd rhan, neu anfon { $alternate }: { $seats }. Roedd buddiant yn atal hynny{ $cited }.
result-on-casting-vote = Penderfynwyd ar bleidlais fwrw { Y($chair) }.
result-overtaken = Wedi’i ailagor (cyhoeddwyd: “{ $result }”)
result-recused = { $seat }: wedi’i atal oherwydd buddiant
result-referred = Heb gytundeb pawb, felly mae’n mynd i’r cyfarfod nesaf
result-tied = Pleidlais gyfartal, felly gwrthodwyd
result-tied-ended =
    { $why ->
        [declined] Gwrthodwyd, gan fod y bleidlais yn gyfartal a dewiswyd peidio â rhoi’r bleidlais fwrw
        [lapsed] Gwrthodwyd, gan fod y bleidlais yn gyfartal a daeth y bleidlais fwrw i ben
       *[other] Gwrthodwyd, gan fod y bleidlais yn gyfartal ac ni allai neb roi’r bleidlais fwrw
    }
result-tied-waiting = Pleidlais gyfartal. Mae angen hyn nawr: { $waits }
result-uncounted = Heb eu cyfrif
result-uncounted-line = { $seat }: { $why }
result-undetermined = Heb ei dderbyn, gan fod gwybodaeth ar goll
result-undetermined-waiting = Heb ei benderfynu eto. Mae angen hyn o hyd: { $waits }
result-vacant = { $seat }: swydd wag
result-vetoed = Rhoddwyd feto
result-why = Rhesymau
result-withdrawn = Tynnwyd yn ôl
ruled-late-in = wedi’i gyfrif, gydag unrhyw bleidlais
ruled-late-out = wedi’i adael allan, gydag unrhyw bleidlais
seat-of = { $person } ({ $seat })
set-absent = aelodau absennol
set-abstain = ymataliadau
set-against = pleidleisiau yn erbyn
set-eligible = aelodau sy’n cael pleidleisio
set-entitled = aelodau â phleidlais
set-for = pleidleisiau o blaid
set-in_post = aelodau yn eu swydd
set-present = aelodau a gymerodd ran
set-recused = aelodau wedi’u heithrio oherwydd buddiant
set-responded = aelodau a bleidleisiodd
set-seats = aelodau, gan gynnwys swyddi gwag
set-silent = aelodau na phleidleisiodd
set-vacant = swyddi gwag
set-votes_cast = pleidleisiau o blaid ac yn erbyn
share-1-1 = pob un
share-1-2 = hanner
share-1-3 = traean
share-1-4 = chwarter
share-2-3 = dwy ran o dair
share-3-4 = tri chwarter
share-all-of = pob un o blith { $base }
share-at-least = { $share } { $base }
share-more-than = mwy na { LLAES($share) } { $base }
share-number = o leiaf { $number } o bleidleisiau
share-other = { $top }/{ $bottom }
share-together = { $sets } gyda’i gilydd: { $share }
somebody = y person hwnnw
status-before = Cofnodwyd cyn Quorate
status-open = Ar agor
stored-minutes-confidential = CYFRINACHOL · AELODAU YN UNIG
stored-minutes-draft = Dyma’r drafft a anfonwyd cyn i’r cofnodion hyn gael eu cymeradwyo.
stored-minutes-issued = Dyma’r copi cyntaf a anfonwyd ar ôl i’r cofnodion hyn gael eu cymeradwyo.
stored-minutes-reconstructed = Ail-luniwyd y cofnodion hyn o’r cofnod, am na chadwyd copi pan gawsant eu cymeradwyo. Gall manylion fod yn wahanol i’r drafft a gymeradwywyd.
sum-at-least = { $share } o { $base } yw { $exact }
sum-minus = { $base } minws { $count }
sum-more-than = y rheol yw mwy na { LLAES($share) } o { $base }
sum-plus = { $base } plws { $count }
tally-agreed-denied = { $said } Ers hynny, mae’r rhain wedi dweud nad yw’r cofnod yn gywir: { $seats }.
tally-agreed-there =
    Consensws: { $there ->
        [one] cymerodd 1 aelod ran, heb wrthwynebu.
       *[other] cymerodd { $there } aelod ran, ac ni wrthwynebodd neb.
    }
unanswered = Dim datganiad gan y rhain: { $seats }
vetoed-by = Rhoddodd { $blocked_by } feto. Mae un bleidlais yn erbyn yn ddigon i’w drechu
vetoed-by-group = Rhoddodd { $blocked_by } feto. Mae un bleidlais yn erbyn o blith { $group } yn ddigon i’w drechu
view-minuted = Roedd { $who } ({ $seat }) yn absennol, ac anfonodd y sylwadau hyn ynghylch { $item }:
view-on-all = yr agenda gyfan
votes-of-all-there =
    { $unit ->
        [organisation] { $for } sefydliad
       *[other] { $for }
    } o blaid. { $of ->
        [votes_cast] Ni châi neb bleidleisio yn erbyn
        [responded] Roedd rhaid i bawb a bleidleisiodd fod o blaid
       *[present] Roedd rhaid i bawb a gymerodd ran fod o blaid
    }, felly roedd angen { $needed }
votes-to-against = { $for } o blaid, { $against } yn erbyn. Gyda chynifer yn erbyn, roedd angen { $needed }
waits-casting-vote = pleidlais fwrw
waits-member = ateb aelod ynghylch presenoldeb
waits-ratification = y cadarnhad yn y cyfarfod nesaf
waits-ruling = dyfarniad ar fuddiant
waits-signature = llofnod
waits-veto = aros i’r cyfnod feto ddod i ben
with-clauses = { $sentence } (cymalau { $clause }).
word-alternate = dirprwy
word-chair = cadeirydd
word-chairperson = cadeirydd
word-convener = cynullydd
word-convenor = cynullydd
word-delegate = cynrychiolydd
word-deputy = dirprwy
word-lead = arweinydd
word-leader = arweinydd
word-president = llywydd
word-representative = cynrychiolydd
word-substitute = dirprwy
