## Deferring beyond the next meeting

minute-deferred-until = GOHIRIWYD tan y cyfarfod cyntaf ar neu ar ôl { $day }.
finding-return-day-early = Dewiswch ddiwrnod ar ôl y cyfarfod hwn

## Actions for the whole committee

action-everyone = Neu’r pwyllgor cyfan
    .yes = Pob aelod
    .both = Dewiswch naill ai berson neu Pob aelod.
    .done = Mae’r cam gweithredu wedi’i ychwanegu ar gyfer pob aelod.
action-all-members = pob aelod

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
