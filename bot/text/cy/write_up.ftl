## Deferring beyond the next meeting

minute-deferred-until = GOHIRIWYD tan y cyfarfod cyntaf ar neu ar ôl { $day }.
finding-return-day-early = Dewiswch ddiwrnod ar ôl y cyfarfod hwn
finding-authority-not-nameable = Dewiswch rywun sy’n bresennol ac sy’n cael pleidleisio ar yr eitem hon
finding-authority-defers = Mae diffyg awdurdod yn gohirio eitem
    .next = Gohiriwch yr eitem, neu cliriwch yr enw hwn.
finding-authority-next-meeting = Mae diffyg awdurdod yn gohirio eitem tan y cyfarfod nesaf
    .next = Cliriwch y dyddiad hwn.
authority-who = Aelod sydd heb awdurdod
    .hint = Dim ond os mai dyna’r rheswm dros ohirio. Caiff yr aelod wybod pan gaiff y cyfarfod ei gau.
authority-recorded = Gohiriwyd i gael awdurdod
authority-recorded-by = Cofnododd { $who } fod angen cymeradwyaeth eich sefydliad arnoch cyn y gallwch gytuno.
authority-recorded-wrong = Os yw hynny’n anghywir, gofynnwch am gywiriad.
authority-recorded-over = Ni chofnodir mwyach eich bod heb awdurdod
authority-recorded-deputy = Cofnododd { $who } na allai eich dirprwy gytuno heb gymeradwyaeth eich sefydliad. Mae angen i chi ei cheisio.
authority-recorded-deputy-over = Nid yw eich dirprwy wedi’i gofnodi bellach fel un heb awdurdod
minute-authority-recorded = Cofnodwyd hyn gan { $who }.

## Actions for the whole committee

action-everyone = Neu’r pwyllgor cyfan
    .yes = { CAP($everyone) }
    .both = Dewiswch naill ai berson neu’r pwyllgor cyfan.
    .done = Mae’r cam gweithredu wedi’i ychwanegu ar gyfer pawb.
action-all-members = pawb

## An interest that is declared after the decision

minute-interest-after-earlier-vote = Roedd { $who } wedi pleidleisio rhwng cyfarfodydd, cyn datgan buddiant. Cafodd y bleidlais honno ei chyfrif.
interest-after-decision = Datganodd { $who } fuddiant ar ôl cymryd rhan yn y penderfyniad hwn. Gall y canlyniad ddibynnu ar y bleidlais honno.
    .barred = Cymerodd { $who } ran yn y penderfyniad hwn, ac mae wedi’i eithrio o’r un mater erbyn hyn. Gall y canlyniad ddibynnu ar y cyfraniad hwnnw.
    .chair = Mae’r cyfrif yn sefyll oni chaiff ei gywiro. Gallwch gynnal pleidlais newydd.
    .signatory = Mae’r cyfrif yn sefyll oni chaiff ei gywiro, ond gall y pwyllgor bleidleisio eto.

## Appointing someone at a meeting

appoint-present = Mae’r person yn cymryd rhan o’r eitem nesaf
    .done = Mae’r person wedi’i nodi’n bresennol.
    .not-yet = Does dim modd nodi’r person fel aelod yn y cyfarfod hwn.
title-ratify-several = Cadarnhau’r rhain
submit-ratify-several = Cadarnhau’r rhain
ratify-several = Pa rai a gadarnhawyd heb gyfrif?
    .hint = Mae unrhyw un sy’n gyfrinachol neu’n destun anghydfod, neu sydd â buddiant neu bleidlais brocsi, yn cael ei gofnodi o dan ei eitem ei hun.
ratify-several-done = Penderfyniadau a gofnodwyd fel rhai a gadarnhawyd: { $count }.
    .unconfirmed = Gofynnir i ail berson gadarnhau hynny.
    .stopped = Stopiodd Quorate wrth benderfyniad nad oes modd ei gofnodi eto. Mae ei sgrin ei hun yn dangos beth sydd ei angen.
finding-ratify-none-ticked = Dewiswch o leiaf un penderfyniad
