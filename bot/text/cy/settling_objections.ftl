### How an objection can be settled, and what became of it.

dispute-ends-correction = Gall cywiriad i’r cofnodion, neu’r cyfarfod nesaf, ddatrys hyn. Gall yr aelod hefyd dynnu’r gwrthwynebiad yn ôl.
duty-hint-correct-minutes = Mae anghydfod am sut y cafodd aelod ei gyfrif. Os yw’r cofnodion yn anghywir, cywirwch nhw. Fel arall, y cyfarfod nesaf fydd yn datrys hyn.
correct-objects-on = { $title }: “{ $said }”
objection-upheld = Cywirwyd y cofnod ar ôl i { $who } wrthwynebu.
objection-upheld-own = Cywirwyd y cofnod ar ôl eich gwrthwynebiad.
objection-overruled = Ystyriodd cyfarfod diweddarach wrthwynebiad gan { $who }, a chadwodd y cofnod.
counted-corrected = Cywirwyd y cofnod.
counted-unlisted = Nid ydych wedi’ch cofnodi’n bresennol adeg y penderfyniad.

## A departure that is entered late

departure-counted = Cofnodir bellach fod rhywun a gafodd ei gyfrif yn aelod wedi gadael erbyn hynny.
    .named = { $count ->
        [one] Cafodd { $names } ei gyfrif, a chofnodir bellach ei fod wedi gadael erbyn hynny.
       *[other] Cafodd { $names } eu cyfrif, a chofnodir bellach eu bod wedi gadael erbyn hynny.
     }
departure-put-right = I gywiro diwrnod olaf, penodwch y person eto o’r diwrnod canlynol. Os gadawodd yn ddiweddarach, rhowch y diwrnod olaf cywir ar yr un ffurflen.
departure-disputed = Gallai’r canlyniad fod yn wahanol hebddynt, felly mae dan anghydfod. Peidiwch â gweithredu arno, ei lofnodi na’i gadarnhau.
departure-dispute-ends = { $way ->
    [correction] Daw’r anghydfod i ben os caiff y diwrnod olaf neu’r cofnodion eu cywiro, neu os bydd pleidlais newydd.
    [refusal] Daw’r anghydfod i ben os caiff y diwrnod olaf ei gywiro, os gwrthodir cadarnhau, neu os bydd pleidlais newydd.
   *[vote] Daw’r anghydfod i ben os caiff y diwrnod olaf ei gywiro, neu os bydd pleidlais newydd.
 }
departure-dispute-ended = Nid yw diwrnod olaf aelod yn achosi anghydfod am y canlyniad hwn mwyach.
minutes-departure-disputed = Anghydfod ers hynny: cofnodir bellach fod rhywun a gafodd ei gyfrif wedi gadael erbyn hynny. Ni chaniateir gweithredu dim nes bod hynny wedi’i setlo. { $way }
departure-after-decision = Cafodd { $who } ei gyfrif yn y penderfyniad hwn, a chofnodwyd wedyn ei fod wedi gadael erbyn hynny. Gall y canlyniad ddibynnu ar hynny.
    .chair = Mae’r canlyniad yn sefyll. Gallwch gynnal pleidlais newydd.
    .signatory = Mae’r canlyniad yn sefyll, ond gall y pwyllgor bleidleisio eto.
finding-departure-disputed = Mae anghydfod am y canlyniad hwn. Gallai ddibynnu ar rywun y cofnodir bellach ei fod wedi gadael erbyn hynny
    .next = Os yw’r diwrnod olaf yn anghywir, gall yr ysgrifennydd ei gywiro. Fel arall, gall { Y($chair) } neu’r cynigydd ddechrau pleidlais newydd.
finding-minutes-departure = Ni ellir cymeradwyo’r cofnodion hyn tra bo anghydfod am { $ref }
    .next = Cywirwch y cofnodion neu ddiwrnod olaf yr aelod, neu ailgyflwynwch y cynnig yn gyntaf.
