### Documents, workbooks and the public site. Documents use long dates and no contractions.

## Agendas and minutes

confidential-why = Cyfrinachol: { $reason }
item-numbered = { $number }. { $title }
minutes-amount = Swm: { $amount }.
paper-status-agenda-open = Drafft: heb ei chytuno eto
paper-status-agenda = Cytunwyd { MEDDAL($day) }
paper-status-stood-down = Canslwyd
paper-chair = Yn y gadair:
paper-discussed = Busnes y cyfarfod
paper-actions = Camau gweithredu
paper-money = Cofnod ariannol
paper-next = Dyddiad y cyfarfod nesaf
paper-approval = Cymeradwyo
paper-items = Agenda
paper-items-none = Nid oes dim ar yr agenda eto.
paper-papers = Papurau
paper-papers-about = Papurau ar gyfer y cyfarfod hwn, yn nhrefn yr agenda
paper-papers-none = Nid oes papurau ar gyfer y cyfarfod hwn.
paper-declare = Dylai aelodau ddatgan unrhyw fuddiant yn yr eitemau hyn cyn y cyfarfod.
paper-proof-words = Lluniwyd o gofnod { $body }, cofnodiad { $entry }. Cod dilysu: { $words }.
paper-proof-code = Cod dilysu: { $words }.
paper-foot = { $body }, { $title }, { $day }
paper-page = Tudalen { $page } o { $pages }
paper-meeting = { $kind }, { $day }
paper-contents = Cynnwys
paper-also-here = Mae’r ddogfen hon ar gael yn Gymraeg hefyd.
paper-when = Dyddiad:
paper-where = Lleoliad:
paper-from-until = { $from } i { $until }
paper-proof = Lluniwyd o gofnod { $body }, { $moment }.
declared-at-item = { $item }. { $declared }
unanswered = Dim datganiad gan y rhain: { $seats }
view-minuted = Roedd { $who } ({ $seat }) yn absennol, ac anfonodd y sylwadau hyn ynghylch { $item }:
nothing-declared = Dim i’w ddatgan: { $seats }
minutes-looked-at = Tystiolaeth a ystyriwyd: { $said }
item-was = Yr eitem hon: { $state }.
item-became-deferred = Gohiriwyd tan y cyfarfod nesaf.
item-became-referred = Cyfeiriwyd.
minutes-item-approved = Cymeradwywyd.
minutes-item-not-approved = Heb eu cymeradwyo yn y cyfarfod hwn.
minutes-since = Ers hynny: { $said }
minutes-decided-on = Testun y cynnig:
minutes-disputed = Anghydfod ers hynny: mae aelodau’n dweud nad yw’r cofnod yn gywir. Ni chaniateir gweithredu dim nes bod hynny wedi’i setlo. { $way }
answer-waits-short = Mae’r canlyniad yn aros am ddyfarniad ar fuddiant a ddatganwyd.
answer-fell-short = Nid oedd y canlyniad yn dal i gyfrif ar ôl dyfarniad ar fuddiant a ddatganwyd.
paper-status-none = Drafft cyntaf, yn amodol ar ei gymeradwyo
paper-status-draft = Drafft 1, anfonwyd at yr aelodau { MEDDAL($day) }
paper-status-corrected = Drafft { $number } ({ $day }). Cywiriadau i ddrafft 1: { $count }. Gweler “Cywiriadau”
paper-status-reopened-none = Drafft diwygiedig: heb ei anfon eto. Mae’n disodli drafft { $day }
paper-status-reopened-draft = Drafft { $number } ({ $day }), ar ôl ailagor cofnod y cyfarfod
paper-status-approved = Cymeradwywyd { MEDDAL($day) }
paper-status-note = O gofnod y cyfarfod
paper-until-approved = Gall { $model ->
    [charity] ymddiriedolwyr
    [company] cyfarwyddwyr
    [council] cynghorwyr
    [school] llywodraethwyr
   *[other] aelodau
} ofyn am gywiriadau nes i’r cyfarfod nesaf gymeradwyo’r cofnodion hyn.
paper-note-only = Dim ond y penderfyniadau sydd yn y nodyn hwn.
paper-quorum = Cworwm:
paper-no-items = Nid oedd dim ar yr agenda.
paper-result = { $result }:
paper-reference = Cyfeirnod: { $ref }.
paper-actions-about = Camau gweithredu’r cyfarfod hwn, a’r rhai o gyfarfodydd cynharach a oedd yn dal ar agor
paper-actions-none = Ni chytunwyd ar gamau gweithredu, ac nid oes un ar agor.
paper-money-about = Penderfyniadau gwario a adroddwyd i’r cyfarfod hwn
paper-money-none = Nid oedd penderfyniadau gwario.
paper-money-unnamed = heb ei nodi
paper-money-added = Ychwanegwyd pan ddaeth y cyfarfod i ben:
paper-next-none = I’w gadarnhau.
paper-approved-on = Cymeradwywyd y cofnodion hyn { MEDDAL($day) }.
paper-sign-meeting = Cymeradwywyd yn gofnod cywir yn y cyfarfod ar:
paper-sign-chair = Llofnod (yn y gadair):
paper-stood-down = Canslwyd y cyfarfod hwn am y rheswm canlynol:
paper-vote-open = Mae’r bleidlais yn dal ar agor
paper-ratified = Cadarnhawyd

## Summary of a meeting

paper-short = Crynodeb
paper-short-carried = Derbyniwyd:
paper-short-waiting = Derbyniwyd, heb fod yn derfynol eto:
paper-short-lost = Gwrthodwyd:
paper-short-undecided = Dim penderfyniad:
paper-short-ratified = Cadarnhawyd:
paper-short-refused = Heb ei gadarnhau:
paper-short-deferred = Gohiriwyd:
paper-short-actions = Camau gweithredu:
paper-short-actions-count = cytunwyd ar { $count }
paper-short-none = Ni phenderfynwyd dim.
paper-short-declined = { $title }, llofnod wedi’i wrthod
paper-short-item = { $title } (eitem { $number })
paper-more = { $count ->
    [one] ac un arall
   *[other] a { $count } arall
}

## Attendance in the minutes

paper-there = Presenoldeb
paper-guest = gwestai
paper-alternate = { $alternate }
paper-there-about = Presenoldeb pob aelod, yn nhrefn y cylch gorchwyl
attendance-present = Yn bresennol
attendance-absent = Yn absennol
paper-was-chair = Yn bresennol, yn y gadair
paper-was-from = Yn bresennol o eitem { $number }
paper-was-left = Gadawodd am { $time }, ar ôl eitem { $number }
paper-was-left-first = Gadawodd am { $time }, yn ystod yr eitem gyntaf
paper-was-acting = Cynrychiolydd: { $who } ({ $alternate })
paper-was-vacant = Swydd wag
paper-vacant = –
paper-attending = Hefyd yn bresennol:
paper-attending-item = { $who } (ar gyfer eitem { $number })

## Corrections to the minutes

paper-corrections = Cywiriadau
correction-line = { $who }: { $words }
correction-open = Heb ei ateb eto.
correction-taken = Wedi’i gywiro.
correction-left = Heb ei newid.
draft-changed = Wedi’i gywiro: “{ $words }”
draft-changed-under = Wedi’i gywiro o dan { $items }: “{ $words }”

## Notice of decision

decision-notice-foot = { $body }, hysbysiad o benderfyniad { $ref }
decision-notice-reference = Cyfeirnod:
decision-notice-kind = Math:
decision-notice-taken = Sut a phryd:
decision-notice-confidential = Cyfrinachol:
decision-notice-amount = Swm:
decision-notice-disputed = Mae anghydfod ynghylch y penderfyniad hwn.
decision-notice-decision = Y cynnig
decision-notice-why = Sut y penderfynwyd
decision-notice-votes = Pleidleisiau
    .about = Ffigurau’r bleidlais
    .names = Pleidleisiau fesul aelod
decision-notice-interests = Buddiannau
    .about = Buddiannau a ddatganwyd ar y penderfyniad hwn, a’r dyfarniadau
decision-notice-next = Cynnydd a’r camau nesaf
decision-notice-by-alternate = { $choice }, drwy’r { $alternate }
decision-notice-by-proxy = { $choice }, drwy brocsi
decision-notice-signatory = llofnodwr awdurdodedig

## Report to the parent committee

report-paper-title = Adroddiad i’r rhiant-bwyllgor: { $to }
report-paper-draft = Drafft: heb ei anfon eto
report-paper-sent = Dyddiad anfon: { $day }
report-paper-sent-by = Dyddiad anfon: { $day }. Anfonwyd gan { $who }
report-paper-asked = Camau gofynnol
report-paper-asks-approve = I’w gymeradwyo: { $title }
report-paper-asks-note = I’w nodi: { $title }
report-paper-asks-nothing = Er gwybodaeth: { $title }
report-paper-asks-later = I’w gwblhau wrth anfon yr adroddiad.
report-paper-attention = Materion sydd angen sylw
report-paper-no-attention = Ni chodwyd dim.
report-paper-decided = Penderfyniadau ers yr adroddiad diwethaf
    .about = Penderfyniadau ers yr adroddiad diwethaf, yn eu trefn
report-paper-first = Penderfyniadau yn y tri mis diwethaf
    .about = Penderfyniadau yn y tri mis diwethaf, yn eu trefn
report-paper-money = Cyllid a phryderon
    .about = Cyllidebau, gyda’r symiau a benderfynwyd a’r symiau sy’n weddill
report-paper-no-budgets = Nid oes cyllideb wedi’i chofnodi.
report-paper-no-concern = Ni chodwyd pryder am arian na chynnydd.
report-paper-held = Cyfarfodydd
report-paper-no-meetings = Ni chynhaliwyd cyfarfod.
report-paper-held-on = { $day }: yn bresennol { $there }, { $met ->
    [yes] roedd cworwm
    [no] nid oedd cworwm
   *[unknown] nid yw’n hysbys a oedd cworwm
}
report-paper-next = Y cyfarfod nesaf:

## Sheets and columns. The importer also reads the decisions, interests and budgets sheets

book-days = { $first } – { $last }
book-until = Hyd at: { $last }
column-reference = Cyfeirnod
column-decided-on = Dyddiad y penderfyniad
column-decision = Penderfyniad
column-amount = Swm
column-left = Yn weddill
column-budget = Cyllideb
column-status = Statws
column-number = Rhif
column-action = Cam gweithredu
column-owner = Cyfrifol
column-due-by = Erbyn
column-paper = Papur
column-item = Eitem
column-attendance = Presenoldeb
column-silent = Heb bleidleisio
column-recused = Heb hawl i bleidleisio
column-vote = Pleidlais
column-ruling = Dyfarniad
column-given = Swm
column-decided = Wedi’i benderfynu
column-for = O blaid
column-against = Yn erbyn
column-abstained = Ymatal
column-result = Canlyniad
column-seat = Rôl
column-interest = Buddiant
column-organisation = Sefydliad
column-apologies = Ymddiheuriadau
column-member = Aelod
column-who = Enw

## Registers

how-alone = Penderfyniad brys y cadeirydd
status-open = Ar agor
status-withdrawn = Tynnwyd yn ôl
status-corrected = Tynnwyd yn ôl, cywirwyd fel { $ref }
status-again = Ailystyriwyd fel { $ref }
status-disputed = Mewn anghydfod
status-final = Terfynol
status-undecided = Dim penderfyniad
status-declined-ratification = Llofnod wedi’i wrthod. Yn aros i’w gadarnhau
status-signature = Yn aros am lofnod
status-ratification = Yn aros i’w gadarnhau
status-ratification-signature = Yn aros am lofnod a chadarnhad
status-waits = Yn aros am hyn: { $waits }
ended-vetoed = Rhoddwyd feto
interest-none-declared = Dim i’w ddatgan
offer-ended = Daeth i ben
due-late = Yn hwyr
ended-carried = Derbyniwyd
ended-lost = Gwrthodwyd
ended-inquorate = Dim cworwm
ended-tied = Pleidlais gyfartal
ended-no-consensus = Dim consensws
ended-referred = Cyfeiriwyd ymlaen
ended-disputed = Mewn anghydfod
ended-deferred = Gohiriwyd
ended-not-ratified = Heb ei gadarnhau
ended-undetermined = Heb ei benderfynu eto

## Workbook for importing past records. The importer recognises its sheet names and examples

recorded-before = { $said } (cofnodwyd cyn Quorate)

## Public site

site-decisions = Penderfyniadau { $year }
site-decisions-about = Penderfyniadau, y diweddaraf yn gyntaf; mae pob un yn arwain at ei hysbysiad
site-nothing = Nid oes dim wedi’i benderfynu eto.
site-more = Rhagor
site-meetings = Cofnodion
site-no-minutes = Nid oes cofnodion wedi’u cymeradwyo a’u rhyddhau eto.
site-interests = Cofrestr buddiannau
site-money = Cyllidebau a gwariant
site-about = Am y pwyllgor hwn
site-members-about = Yr aelodau a’u rolau
site-terms-hash = Mae pob penderfyniad yn cael ei wirio yn erbyn y cylch gorchwyl. Mae hash yr un sydd mewn grym yn dechrau â { $hash }.
site-access = Hygyrchedd
site-access-said = Nod y tudalennau hyn yw bodloni WCAG 2.2 AA. Maent yn gweithio heb sgriptiau, gyda bysellfwrdd a chyda darllenydd sgrin. Rhowch wybod i ysgrifennydd y pwyllgor am unrhyw broblem.
site-foot = { $body }: cyhoeddwyd o’i gofnod

## Download form and delivery

button-file = Lawrlwytho
file-since = O
    .hint = Gadewch y ddau ddyddiad yn wag i gael popeth.
file-until = Hyd at
evidence-for-whom = Mae’r ffeil hon yn enwi pobl ac yn dangos eu pleidleisiau. Rhowch hi i archwilydd yn unig
document-evidence = Tystiolaeth i archwilydd
document-earlier = Llyfr gwaith gwag i fewnforio hen gofnodion
document-agenda = Agenda
document-pack = Agenda a phapurau
document-minutes = Cofnodion a chamau gweithredu
document-note = Nodyn o’r penderfyniadau
document-notice = Hysbysiad o benderfyniad
document-report = Adroddiad i’r rhiant-bwyllgor
document-log = Cofnod ariannol
document-registers = Pob cofrestr
document-decisions = Log penderfyniadau
document-interests = Cofrestr buddiannau
document-attendance = Presenoldeb
document-acting = Dirprwyon a phrocsïau
document-to-ratify = Penderfyniadau i’w cadarnhau
document-terms = Fersiynau’r cylch gorchwyl
file-what = Dogfen
file-of-day = { $what }, { $day }
file-of-decision = { $what }, { $ref }
file-of-body = { $body }: { $what }
file-form = Fformat
form-word = Word
form-pdf = PDF
form-workbook = Llyfr gwaith Excel
form-csv = CSV, ar gyfer rhaglenni eraill
form-json = JSON, ar gyfer datblygwyr
file-tongue = Iaith
file-in-mine = Cymraeg
file-in-other = Saesneg
file-in-both = Cymraeg a Saesneg, mewn ffeiliau ar wahân
file-recalled = Tynnwyd y copi hwn, gan fod busnes ynddo yn gyfrinachol neu wedi’i ddileu. Gallwch ofyn amdano eto.
file-expires = Mae’r copi hwn yn gyfrinachol, felly caiff ei ddileu o Slack ymhen 24 awr.
file-not-made = Nid yw eich ffeil wedi’i hanfon. { $reason }
file-at-address = { $what }, { $body }. Ni all Quorate atodi ffeiliau yma, felly defnyddiwch y ddolen breifat hon o fewn { $hours } awr:
file-address-yours = Peidiwch â rhannu’r ddolen. Gall unrhyw un sydd â hi ddarllen y ddogfen.
file-as-text = { $what }, { $body }. Ni all Quorate atodi ffeiliau yma, felly dyma’r testun i’w gopïo:
file-by-command = { $what }, { $body }. Ni all Quorate atodi ffeiliau yma.
file-command = I gael y ffeil ei hun, gofynnwch i’ch gweinyddwr Quorate redeg hyn:
files-barred-scope = Gofynnwch i weinyddwr Slack roi’r caniatâd “files:write” i Quorate a’i ailosod.
files-barred-settings = Gofynnwch i weinyddwr Slack ganiatáu ffeiliau yng ngosodiadau’r man gwaith.
files-unavailable = Nid yw Slack yn gadael i Quorate anfon ffeiliau. Mae pobl yn cael dolen breifat neu’r testun yn lle hynny.
