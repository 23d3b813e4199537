### The minutes and the note of decisions. They use the past tense, long dates and no contractions.

## Parts I and II

minute-status-part-one = { $status } · Rhan I
minute-status-both-parts = { $status } · Rhannau I a II (cyfrinachol)
minute-status-corrected = Drafft { $number } ({ $day }). Cywiriadau i ddrafft 1: { $count } (mae Rhan II yn rhestru’r cywiriadau i’r ddwy ran)
minute-status-updated = Drafft { $number } ({ $day })
minute-status-outdated = Drafft diwygiedig, sy’n disodli drafft { $day }
minute-awaited = Mae cofnod { $items } yn aros am gadarnhad gan ail berson.
    .barred = Nes iddo gael ei gadarnhau, ni chaiff neb weithredu na gwario ar ei sail.
    .barred-items = Nes iddo gael ei gadarnhau, ni chaiff neb weithredu na gwario ar sail { $items }.
    .unratified = Tan hynny, mae’r hyn a benderfynwyd cyn y cyfarfod yn aros fel yr oedd o dan { $items }.
minute-awaited-deputy = Mae canlyniad { $items } yn dibynnu ar gyfrif { $names }, ac nid yw’r { $count ->
        [one] aelod hwnnw
       *[other] aelodau hynny
    } wedi cadarnhau’r trefniant eto.
    .quorum = Mae’r cworwm yn dibynnu ar gyfrif { $names }, ac nid yw’r { $count ->
        [one] aelod hwnnw
       *[other] aelodau hynny
    } wedi cadarnhau’r trefniant eto.
minute-awaited-refused = Ni chadarnhawyd cofnod { $items }, felly nid oes iddo effaith.
minute-cost-not-stated = Cost heb ei nodi, felly nid awdurdodwyd unrhyw swm
minute-subject-to-confirmation = Roedd hyn yn amodol ar gadarnhad gan ail berson.
    .short = Yn amodol ar gadarnhad
minute-marking = CYFRINACHOL · RHAN II · AELODAU YN UNIG
minute-marking-front = RHAN I · MAE’R COPI HWN HEFYD YN CYNNWYS RHAN II GYFRINACHOL
minute-part-two = Rhan II (cyfrinachol)
minute-part-two-actions = Camau gweithredu Rhan II
minute-part-two-money = Cofnod ariannol Rhan II
minute-confidential-item = Eitem gyfrinachol
minute-taken-in-part-two = Trafodwyd yr eitem hon yn Rhan II. Y rheswm a roddwyd oedd “{ $reason }”.
    .titled = Trafodwyd yr eitem hon yn Rhan II.
    .again = Trafodwyd yr eitem hon yn Rhan II am yr un rheswm.
minute-listed-for-part-two = Rhestrwyd yr eitem hon ar gyfer Rhan II. Y rheswm a roddwyd oedd “{ $reason }”.
    .titled = Rhestrwyd yr eitem hon ar gyfer Rhan II.
    .again = Rhestrwyd yr eitem hon ar gyfer Rhan II am yr un rheswm.
minute-item-withheld = Nid yw’r eitem hon yn eich copi chi.
minute-no-actions = Ni chofnodwyd camau gweithredu yn Rhan I, ac nid oes un o Ran I ar agor.
    .all = Ni chofnodwyd camau gweithredu.
minute-set-aside-earlier = Pleidleisiau a roddwyd o’r neilltu pan benderfynwyd ar hyn gyntaf: { $count }.
minute-no-spending = Ni chofnodwyd penderfyniadau gwario yn Rhan I.
    .all = Ni chofnodwyd penderfyniadau gwario.
minute-summary-none = Ni chofnodwyd penderfyniadau yn Rhan I.
    .all = Ni chofnodwyd penderfyniadau.
minute-summary-part-two = Rhan II:
minute-summary-part-two-items = Eitemau cyfrinachol nad ydynt yn y crynodeb hwn: { $count }.
download-parts = Rhannau
download-part-one = Rhan I yn unig
download-both-parts = Rhannau I a II
    .gloss = Cyfrinachol. Ar gyfer aelodau yn unig

## Attendance

minute-meeting = Cyfarfod { $day }
minute-called-for = { $day }, galwyd ar gyfer { $time }
minute-ended-at = { $from }, daeth i ben am { $until }
minute-list-present = Yn bresennol:
minute-list-attending = Hefyd yn bresennol:
minute-list-apologies = Ymddiheuriadau:
minute-list-absent = Yn absennol:
minute-list-proxies = Pleidleisiau procsi:
minute-list-vacant = Swyddi gwag:
minute-vacancies = { $count ->
        [one] Roedd 1 swydd wag.
       *[other] Roedd { $count } o swyddi gwag.
    }
    .including = Roedd { $count } o swyddi gwag, gan gynnwys { $roles }.
minute-person = { $name } ({ $details })
minute-people = { $names } (pob un: { $details })
minute-as-chair = { CAP($chair) }
minute-in-chair = yn y gadair
minute-as-secretary = Ysgrifennydd
minute-as-attendee = hefyd yn bresennol fel { $role }
minute-representing = yn cynrychioli { $organisations }
minute-non-voting = heb bleidlais
minute-as-deputy = { $alternate } ar ran { $member }
minute-attendance-disputed = Mae anghydfod am y presenoldeb: efallai nad oedd { $names } yn bresennol.
minute-quorum-disputed = Hebddynt, ni fyddai cworwm wedi bod yn y cyfarfod.
minute-unnamed-deputy = { $alternate } nas enwir ar ran { $member }
minute-unnamed = rhywun nad yw’n aelod
minute-guests = { $count ->
    [one] 1 gwestai
    [two] 2 westai
   *[other] { $count } gwestai
}
minute-proxy = { $holder } ar ran { $member }
minute-for-items = ar gyfer { $items }
minute-missed-items = ac eithrio { $items }
    .some = collodd o leiaf { $items }
minute-from-item = o { $item }
minute-from = o { $time }
    .untimed = cyrhaeddodd yn hwyr
minute-left = gadawodd am { $time }
    .untimed = gadawodd yn gynnar
minute-left-after = gadawodd am { $time }, ar ôl { $item }
    .untimed = gadawodd ar ôl { $item }
minute-left-during = gadawodd am { $time }, yn ystod { $item }
    .untimed = gadawodd yn ystod { $item }
minute-until-during = tan { $time }, yn ystod { $item }
    .untimed = tan ran o’r ffordd drwy { $item }
minute-until = tan { $time }
    .untimed = am ran o’r cyfarfod
minute-until-after = tan { $time }, ar ôl { $item }
    .untimed = tan ddiwedd { $item }
minute-from-between = cyrhaeddodd rhwng { $items }
minute-left-between = gadawodd am { $time }, rhwng { $items }
    .untimed = gadawodd rhwng { $items }
minute-left-before = gadawodd am { $time }, cyn { $item }
    .untimed = gadawodd cyn { $item }
minute-until-before = tan { $time }, cyn { $item }
    .untimed = tan rywbryd cyn { $item }
minute-left-later = gadawodd am { $time }, rywbryd ar ôl { $item }
    .untimed = gadawodd rywbryd ar ôl { $item }
minute-until-between = tan { $time }, rhwng { $items }
    .untimed = tan rywbryd rhwng { $items }
minute-until-later = tan { $time }, rywbryd ar ôl { $item }
    .untimed = tan rywbryd ar ôl { $item }
minute-quorum-differs = { $met ->
    [yes] Roedd cworwm yn y cyfarfod
    [no] Nid oedd cworwm yn y cyfarfod
    [was-yes] Roedd cworwm ar ddiwedd y cyfarfod
   *[was-no] Nid oedd cworwm ar ddiwedd y cyfarfod
} ({ $present } yn bresennol, yn cyfrif fel { $counted } tuag at y cworwm; angen { $needed }).
minute-quorum = { $met ->
    [yes] Roedd cworwm yn y cyfarfod ({ $counted } yn bresennol, angen { $needed }).
   *[no] Nid oedd cworwm yn y cyfarfod ({ $counted } yn bresennol, angen { $needed }).
}
minute-quorum-attended = Roedd cworwm yn y cyfarfod (mynychodd { $attended }, angen { $needed }).

## Interests

minute-interest = Datganodd { $who } { $kind ->
    [financial] fuddiant ariannol
    [professional] fuddiant proffesiynol
    [personal] fuddiant personol
    [indirect] fuddiant anuniongyrchol
   *[other] fuddiant
} yn { $details ->
    [none] { $item }.
   *[given] { $item } ({ $nature }).
}
minute-interest-earlier = Yn flaenorol, datganodd { $who } { $kind ->
    [financial] fuddiant ariannol
    [professional] fuddiant proffesiynol
    [personal] fuddiant personol
    [indirect] fuddiant anuniongyrchol
   *[other] fuddiant
} yn { $details ->
    [none] { $item }.
   *[given] { $item } ({ $nature }).
}
minute-details-not-recorded = dim manylion wedi’u cofnodi
minute-details-withheld = manylion wedi’u cadw’n ôl
minute-asked-to-abstain = Gofynnodd { $by } am ymataliad ar { $item } ({ $nature }). Aelod: { $who }.
minute-the-chair = { Y(CAP($chair)) }
minute-ruling = Dyfarnodd { $by } { $ruling ->
    [take-part] y câi { $who } siarad a phleidleisio
    [speak] y câi { $who } siarad ond nid pleidleisio
    [send-alternate] y byddai { $who } yn gadael, ac y câi { $alternate } bleidleisio yn lle’r aelod
   *[withdraw] y byddai { $who } yn gadael ar gyfer yr eitem
}.
minute-own-ruling = Dewisodd { $who } { $ruling ->
    [take-part] siarad a phleidleisio
    [speak] siarad ond peidio â phleidleisio
   *[withdraw] adael ar gyfer yr eitem
}.
minute-happened = { $ruling ->
    [take-part] Cymerodd { $who } ran yn yr eitem
    [speak] Arhosodd { $who } ond ni phleidleisiodd
   *[withdraw] Gadawodd { $who } yr ystafell ar gyfer yr eitem
}.
    .joined = { $declared }, { $ruling ->
        [take-part] a chymerodd ran yn yr eitem
        [speak] ac arhosodd ond ni phleidleisiodd
       *[withdraw] a gadawodd yr ystafell ar gyfer yr eitem
    }.
    .recalled = Roedd { $who } wedi datgan buddiant, { $ruling ->
        [take-part] a chymerodd ran
        [speak] ac arhosodd ond ni phleidleisiodd
       *[withdraw] a gadawodd yr ystafell
    } (gweler { $item }).
    .earlier = Pan drafodwyd y mater o’r blaen, { $ruling ->
        [take-part] cymerodd { $who } ran
        [speak] arhosodd { $who } ond ni phleidleisiodd
       *[withdraw] gadawodd { $who } yr ystafell
    }.
minute-returned = Yna dychwelodd { $who } i’r ystafell.
minute-not-returned = Ni ddychwelodd { $who } i’r cyfarfod.
minute-late-ruling = Ar ôl y bleidlais, dyfarnodd { $by } { $counted ->
    [yes] fod { $who } yn cyfrif
   *[no] nad oedd { $who } yn cyfrif
}.
minute-open-interest = Datganodd { $who } fuddiant ({ $item }).
    .unnumbered = Datganodd { $who } fuddiant mewn eitem gyfrinachol.
    .recalled = Roedd gan { $who } fuddiant
minute-no-ruling = Ni chofnodwyd dyfarniad.
minute-in-error = Cytunodd { $by } fod { $who } wedi datgan hyn ar gam, a thynnwyd y datganiad yn ôl.
    .own = Tynnodd { $who } y datganiad yn ôl, gan iddo gael ei wneud ar gam.
minute-interest-recalled = Roedd { $who } wedi datgan buddiant{ $ruling ->
    [take-part] , a châi bleidleisio
    [speak] , a châi siarad ond nid pleidleisio
    [none] , ac ni chofnodwyd dyfarniad
   *[withdraw] , ac ni châi gymryd rhan
} (gweler { $item }).
minute-interest-after-vote = Datganodd { $who } fuddiant ar ôl y penderfyniad, heb bleidleisio arno.
    .voted = Cymerodd { $who } ran yn y penderfyniad, a datgan buddiant wedyn. Ni adawyd yr aelod allan o’r cyfrif.
minute-interest-to-confirm = Datganodd { $who } fuddiant. Mae cywiriad ynghylch hyn yn aros i gael ei gadarnhau.
minute-interests-scope = { $scope ->
    [part-one] Cofnodwyd y buddiannau canlynol yn eitemau Rhan I yn ystod y cyfarfod.
   *[all] Cofnodwyd y buddiannau canlynol yn ystod y cyfarfod.
}
minute-no-interests = { $scope ->
    [part-one] Ni ddatganwyd unrhyw fuddiannau sy’n ymwneud â Rhan I.
   *[all] Ni ddatganwyd unrhyw fuddiannau.
}
minute-no-other-interests = { $scope ->
    [part-one] Ni ddatganwyd unrhyw fuddiannau eraill sy’n ymwneud â Rhan I.
   *[all] Ni ddatganwyd unrhyw fuddiannau eraill.
}
minute-no-declarations-recorded = { $scope ->
    [part-one] Ni chofnodwyd unrhyw ddatganiadau sy’n ymwneud â Rhan I.
   *[all] Ni chofnodwyd unrhyw ddatganiadau.
}

## Items and results

minute-cancelled = Canslwyd y cyfarfod hwn.
minute-apologies = Derbyniwyd ymddiheuriadau gan { $names }.
minute-no-apologies = Ni chofnodwyd unrhyw ymddiheuriadau.
minute-no-other-business = Ni chofnodwyd unrhyw fater arall.
minute-other-business = { $count ->
    [one] Codwyd { $items } o dan unrhyw fater arall.
   *[other] Codwyd { $items } o dan unrhyw fater arall.
}
minute-took-the-chair = Roedd { $who } yn y gadair ar gyfer yr eitem hon.
minute-took-over = Roedd { $who } yn y gadair ar gyfer yr eitem hon a gweddill y cyfarfod.
minute-shared-the-chair = Roedd { $who } yn y gadair yn eu tro ar gyfer yr eitem hon.
minute-invited-for-item = Gwahoddwyd ar gyfer yr eitem hon: { $names }.
minute-views = Anfonodd { $who } y sylwadau hyn ar yr eitem hon:
minute-views-on-all = Anfonodd { $who } y sylwadau hyn ar yr agenda gyfan:
minute-left-off = Gadawodd { $who } yr eitem hon oddi ar yr agenda: { $title }.
minute-next = Dyddiad y cyfarfod nesaf:
minute-next-under-item = Cynhelir y cyfarfod nesaf { MEDDAL($details) }.
minute-next-venue = { $moment } ({ $venue })
minute-result-resolved = PENDERFYNWYD
minute-result-not-carried = GWRTHODWYD
minute-result-not-agreed = DIM CYTUNDEB
minute-result-not-ratified = HEB EI GADARNHAU
minute-result-no-decision = DIM PENDERFYNIAD
minute-result-noted = NODWYD
minute-result-disputed = ANGHYDFOD
minute-still-unconfirmed = Ni chadarnhawyd y canlyniad yn y cyfarfod hwn.
minute-result-unconfirmed = I’W GADARNHAU
minute-result-deferred = GOHIRIWYD
minute-result-referred = CYFEIRIWYD at y cyfarfod nesaf
minute-withdrawn = TYNNWYD YN ÔL:
minute-vote-open = PLEIDLAIS YN DAL AR AGOR:
minute-no-decision-on = DIM PENDERFYNIAD ynghylch cadarnhau
minute-order-changed = Amrywiwyd trefn yr agenda. Mae’r eitemau’n cadw eu rhifau.
minute-no-outcome = Ni chofnodwyd canlyniad.
minute-noted = NODWYD.
minute-deferred = GOHIRIWYD.
minute-deferred-to-next = GOHIRIWYD tan y cyfarfod nesaf.
minute-everyone = { $model ->
    [charity] pob ymddiriedolwr
    [company] pob cyfarwyddwr
    [council] pob cynghorydd
    [school] pob llywodraethwr
   *[other] pob aelod
}
minute-lost-quorum = Nid oedd cworwm ar gyfer yr eitem hon, oherwydd y buddiannau a ddatganwyd.
    .counted = Nid oedd cworwm ar gyfer yr eitem hon, oherwydd y buddiannau a ddatganwyd (gallai { $counted } gymryd rhan, angen { $needed }).
minute-referred = CYFEIRIWYD.
minute-unanimously = { $result }, yn unfrydol:
minute-by-vote = { $result } ({ $figures }):
minute-by-casting-vote = { $result }, ar bleidlais fwrw’r { CAP($chair) } ({ $figures }):
minute-by-casting-vote-of = { $result }, ar bleidlais fwrw { $who } ({ $figures }):
minute-not-quorate = { $result } (dim cworwm):
minute-figures-required = { $figures }; angen { $needed }
minute-voted-by-proxy = Pleidleisiodd { $member } drwy brocsi (deiliad: { $holder }).
    .unheld = Pleidleisiodd { $member } drwy brocsi.
minute-to-ratify = cadarnhau penderfyniad { $day }, sef
    .quoted = cadarnhau penderfyniad { $day } ar “{ $title }”.
minute-the-decision = penderfyniad { $day }, sef
    .quoted = penderfyniad { $day } ar “{ $title }”.
minute-cost = Cyfanswm y gost: { $amount }.
minute-to-approve = cymeradwyo cofnodion cyfarfod { $day } yn gofnod cywir.
minute-approved-inquorate = Cytunodd y rhai a oedd yn bresennol ar gofnodion cyfarfod { $day }, ond nid oedd cworwm.
minute-unanswered = Ni wnaeth y cyfarfod ei gadarnhau na’i wrthod, felly roedd yn dal i aros am gadarnhad.
minute-undecided = Nid oedd ateb y cyfarfod yn ddigon i benderfynu’r mater, felly roedd yn dal i aros am gadarnhad.
    .inquorate = Nid oedd cworwm ar gyfer yr eitem hon, felly nid oedd ateb y cyfarfod yn cyfrif ac roedd y penderfyniad yn dal i aros am gadarnhad.
minute-answered-again = Atebodd y cyfarfod hyn fwy nag unwaith.
minute-other-ratified = Ateb { $number } oedd ei gadarnhau.
    .counted = Ateb { $number } oedd ei gadarnhau ({ $figures }).
minute-other-refused = Ateb { $number } oedd peidio â’i gadarnhau.
    .counted = Ateb { $number } oedd peidio â’i gadarnhau ({ $figures }).
minute-other-inquorate = Nid oedd cworwm bryd hynny, felly nid oedd yr ateb hwnnw’n cyfrif.
minute-other-overridden = Ni chafodd yr ateb hwnnw effaith, gan fod gwrthodiad y cyfarfod yn sefyll.
minute-other-undecided = Nid yr ateb hwnnw a benderfynodd y mater.
minute-answered-elsewhere = Trafodwyd hyn mewn cyfarfod arall.
minute-chairs-action = Penderfyniad brys y cadeirydd ({ $who }), { $day }, oedd:
minute-item-chairs-action = Penderfyniad brys y cadeirydd: { $title }
minute-earlier-vote = Cafwyd pleidlais ar hyn rhwng cyfarfodydd ({ $figures }).
minute-started-by-deputy = Dechreuodd { $who } y bleidlais rhwng cyfarfodydd, fel { $alternate } ar ran { $member }.
minute-urgency = Y rheswm a roddwyd ar y pryd dros y brys oedd “{ $reason }”.
minute-urgency-shown = Bydd y cofnodion yn rhoi’r rheswm: “{ $reason }”.
minute-could-not-wait = Pam na allai aros: { $reason }.
minute-signed = Llofnod ({ CAP($chair) }):

## Disputes, signatures and corrections

paper-short-unsigned = Cadarnhawyd, yn aros am lofnod:
paper-short-provisional = Cadarnhawyd, heb fod yn derfynol eto:
paper-short-unauthorised = Derbyniwyd, ond nid oes gwariant wedi’i awdurdodi:
paper-short-awaited = Yn aros am y canlyniad:
paper-short-unsignable = Gwrthodwyd llofnodi:
paper-short-not-agreed = Dim cytundeb:
paper-short-dispute-procedure = Dim cytundeb, felly anfonwyd i’r weithdrefn anghydfod:
paper-short-unconfirmed = I’w gadarnhau:
paper-short-disputed = Mewn anghydfod:
paper-short-replaced = Disodlwyd:
paper-short-reopened = Wedi’i ailagor:
paper-short-referred = Cyfeiriwyd:
paper-short-vetoed = Rhoddwyd feto:
minute-log-held = Cadarnhad y cyfarfod i’w wirio
    .refused = Gwrthodiad i gadarnhau i’w wirio
minute-log-unsigned = Cadarnhawyd, yn aros am lofnod
minute-log-subject-to-signature = Cadarnhawyd, yn amodol ar lofnod
minute-log-subject-to-ratification = Yn amodol ar gadarnhad mewn cyfarfod
minute-log-provisional = Cadarnhawyd, heb fod yn derfynol eto
minute-log-reopened = Cadarnhawyd, yna disodlwyd
minute-turnout = Roedd { $there } o’r { $members } aelod yn bresennol ar gyfer yr eitem hon.
minute-turnout-barred = Roedd { $there } o’r { $members } aelod yn bresennol ar gyfer yr eitem hon, heb gyfrif { $barred } na châi bleidleisio oherwydd buddiant.
minute-awaits-signature = Roedd hyn yn amodol ar lofnod.
minute-show-of-hands = Pleidleisiwyd drwy godi dwylo.
minute-recorded-vote = Pleidlais wedi’i chofnodi oedd hon.
minute-voters = { $choice ->
    [for] O blaid: { $names }.
    [against] Yn erbyn: { $names }.
   *[abstain] Ymatal: { $names }.
}
minute-casting-vote-used = Defnyddiwyd pleidlais fwrw am fod y bleidlais yn gyfartal.
minute-vote-disputed-by = Heriodd { $names } { $count ->
    [one] y bleidlais a gofnodwyd ar ran yr aelod
   *[other] y pleidleisiau a gofnodwyd ar eu rhan
}.
minute-vote-disputed = Aelodau a heriodd y bleidlais a gofnodwyd ar eu rhan: { $count }.
minute-presence-disputed-by = Dywedodd { $names } eu bod yn absennol.
minute-presence-disputed = Aelodau a ddywedodd eu bod yn absennol: { $count }.
minute-silence-disputed-by = Heriodd { $names } y cofnod o beidio â phleidleisio.
minute-silence-disputed = Aelodau a heriodd y cofnod o beidio â phleidleisio: { $count }.
minute-count-corrected = Cofnodir bellach fod { $count } aelod a gafodd eu cyfrif yn absennol.
minute-result-stands = Ni effeithiodd hyn ar y canlyniad.
minute-represented-by-proxy = Cynrychiolwyd { $member } drwy brocsi (deiliad: { $holder }).
    .unheld = Roedd { $member } wedi cyflwyno pleidlais drwy brocsi.
minute-presenter = Roedd yr agenda yn enwi { $who } fel cyflwynydd.
minute-to-approve-amended = cymeradwyo cofnodion cyfarfod { $day }, fel y’u diwygiwyd, yn gofnod cywir.
minute-correction-unanswered = Heb ei ateb cyn cymeradwyo’r cofnodion.
draft-changed-withheld = Wedi’i gywiro. Mae’r manylion yn Rhan II, gyda phob cywiriad arall.
draft-changed-withheld-under = Wedi’i gywiro o dan { $items }. Mae’r manylion yn Rhan II, gyda phob cywiriad arall.
minutes-release-publishes = Mae rhyddhau’r cofnodion hefyd yn eu gwneud yn barod ar gyfer y wefan gyhoeddus, heb ddim byd cyfrinachol.
log-includes-disputed = Yn cynnwys { $amount } sydd mewn anghydfod.

## Actions

minute-action = CAM GWEITHREDU { $number }:
minute-owner-in-action = Fel y nodwyd
minute-action-unnumbered = CAM GWEITHREDU:

## Notice of decision

decision-notice-urgency = Pam na allai aros:
decision-notice-decided-at = Cofnodwyd { MEDDAL($moment) }.
minute-settled-corrections = Derbyniodd y cyfarfod y cywiriadau a gynigiwyd i’r cofnod ({ $votes } o { $voters } yn pleidleisio dros hynny).
    .refused = Gwrthododd y cyfarfod y cywiriadau a gynigiwyd i’r cofnod ({ $votes } o { $voters } yn pleidleisio dros hynny).
minute-settled-objection = Cadarnhaodd y cyfarfod wrthwynebiad aelod, a chywiro’r cofnod ({ $votes } o { $voters } yn pleidleisio dros hynny).
    .refused = Clywodd y cyfarfod wrthwynebiad aelod, a chadw’r cofnod fel yr oedd ({ $votes } o { $voters } yn pleidleisio dros hynny).
minute-settled-decision = Cadarnhaodd y cyfarfod benderfyniad { $ref } ({ $votes } o { $voters } yn pleidleisio dros hynny).
    .refused = Gwrthododd y cyfarfod gadarnhau penderfyniad { $ref } ({ $votes } o { $voters } yn pleidleisio dros hynny).
minute-log-budget = { $title } (o { $budget })
