## How a decision was reached

reached-count = { $for } o blaid, allan o { $base } { $of ->
    [organisations] o sefydliadau
    [votes_cast] o bleidleisiau a fwriwyd
    [votes_present] a oedd yn bresennol ac yn cael pleidleisio
    [present] a oedd yn bresennol
   *[other] o aelodau
 } (angen { $needed }){ $against ->
    [0] { "" }
   *[other] , { $against } yn erbyn
 }{ $abstain ->
    [0] { "" }
   *[other] , { $abstain } yn ymatal
 }.
reached-agreed = Ni chynhaliwyd pleidlais. Cytunwyd drwy gonsensws. Aelodau â phleidlais a oedd yn bresennol: { $present } o { $members }.
reached-consensus = Drwy gonsensws, heb bleidlais: { $figures }.
reached-casting-vote = { $figures }. Penderfynwyd drwy bleidlais fwrw.
reached-planned = Ni chynhaliwyd pleidlais, am y nodwyd bod hyn wedi’i gytuno eisoes yn y cynllun.
    .line = Ni chynhaliwyd pleidlais, am y nodwyd bod hyn wedi’i gytuno eisoes yn y cynllun: “{ $plan }”.
reached-set-aside-interest = { $count ->
    [one] Rhoddwyd pleidlais { $who } o’r neilltu oherwydd buddiant.
   *[other] Rhoddwyd pleidleisiau { $who } o’r neilltu oherwydd buddiant.
 }
reached-set-aside-other = Pleidleisiau a roddwyd o’r neilltu o dan y rheolau: { $count }.
reached-by-organisation = Cyfrifwyd y pleidleisiau fesul sefydliad.
reached-organisation-split = Ni chyfrifwyd rhai, am fod aelodau o’r un sefydliad wedi pleidleisio’n wahanol.
reached-barred = Nid oedd { $who } yn cael pleidleisio oherwydd buddiant.
reached-allowed = { $count ->
    [one] Datganodd { $who } fuddiant, ac ni chafodd ei wahardd.
   *[other] Datganodd { $who } fuddiant, ac ni chawsant eu gwahardd.
 }
    .ruled = Datganodd { $who } fuddiant, a { $count ->
        [one] chafodd
       *[other] chawsant
    } ganiatâd i bleidleisio.
reached-recorded = Cofnododd { $who } bleidleisiau ar ran aelodau ({ $count }).
reached-counted = Cofnododd { $who } y cyfrif, heb enwau.
reached-lodged = Cyflwynodd { $who } bleidleisiau procsi ar ran aelodau ({ $count }).
reached-paper-added = Ychwanegodd { $who } bapur ar ôl i { $count } bleidleisio.
    .named = Ychwanegodd { $who } bapur ar ôl i { $count } bleidleisio: { $title }
reached-paper-removed = Tynnodd { $who } bapur ar ôl i { $count } bleidleisio.
    .named = Tynnodd { $who } bapur ar ôl i { $count } bleidleisio: { $title }

## Who took part despite a sign of an interest

took-part-through-deputy = { $who } (drwy ddirprwy)
took-part-barred = Cymerodd { $who } ran, ac { $count ->
    [one] mae wedi’i eithrio
   *[other] maent wedi’u heithrio
 } o’r mater hwn erbyn hyn.
    .also = Maent wedi’u heithrio o’r mater hwn erbyn hyn.
took-part-different-matter = Cymerodd { $who } ran, ac { $count ->
    [one] mae wedi’i eithrio
   *[other] maent wedi’u heithrio
 } o fusnes y dywedwyd ei fod yn fater gwahanol: { $business }.
    .also = Maent wedi’u heithrio o fusnes y dywedwyd ei fod yn fater gwahanol: { $business }.
took-part-lifted = Cymerodd { $who } ran, er bod y cofnod cyntaf yn dweud nad oedd hawl i bleidleisio ar hyn.
    .also = Roedd y cofnod cyntaf yn dweud nad oedd ganddynt hawl i bleidleisio ar hyn.
took-part-settled = Cymerodd { $who } ran. Caniataodd cyfarfod hynny, yn ôl cofnod gan rywun sydd â buddiant yn y mater hwn.
    .also = Caniataodd cyfarfod hynny, yn ôl cofnod gan rywun sydd â buddiant yn y mater hwn.
took-part-withdrawn = Cymerodd { $who } ran. Tynnwyd eu datganiad o fuddiant yn y mater hwn yn ôl.
    .also = Tynnwyd eu datganiad o fuddiant yn y mater hwn yn ôl.
took-part-register = Cymerodd { $who } ran heb ddatgan buddiant. Gall eu { $count ->
    [one] cofnod
   *[other] cofnodion
 } yn y gofrestr buddiannau fod yn berthnasol i hyn.
    .also = Gall eu cofnod yn y gofrestr buddiannau fod yn berthnasol i hyn.
took-part-other-item = Cymerodd { $who } ran, ac { $count ->
    [one] mae wedi’i eithrio
   *[other] maent wedi’u heithrio
 } o { $items ->
    [one] eitem arall
   *[other] eitemau eraill
 } lle na chariwyd dim: { $business }.
    .also = Maent wedi’u heithrio o { $items ->
        [one] eitem arall
       *[other] eitemau eraill
     } lle na chariwyd dim: { $business }.
took-part-role = Cymerodd { $who } ran heb ddatgan buddiant. Gall y gwariant hwn ymwneud â’r contractwyr y maent yn eu cynrychioli.
    .also = Gall y gwariant hwn ymwneud â’r contractwyr y maent yn eu cynrychioli.
