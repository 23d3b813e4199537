## A vote's papers

vote-files = Papurau
    .hint = Ffeiliau PDF, dogfennau, taenlenni, cyflwyniadau neu luniau, hyd at { $most } MB yr un. Bydd aelodau’n gweld enw pob ffeil. Mae eich ffeil eich hun yn aros yn Slack.
vote-papers-kept = Papurau i’w cadw
vote-file-unfit = { $fix } Ffeil: { $name }
vote-files-done = Wedi’i gadw, gyda’ch papurau. Gallwch gau’r ffenestr hon.
button-vote-papers = Papurau ({ $count })
vote-paper-later = Ychwanegwyd { $day }, ar ôl i’r bleidlais ddechrau
vote-paper-remove-sure = Caiff y rhai sydd wedi pleidleisio wybod. Bydd y papur yn aros yn y cofnod, a bydd pobl yn cadw eu copïau.
proposal-paper-remove-sure = Bydd y papur yn cael ei dynnu o’r cynnig hwn. Bydd yn aros yn y cofnod, a bydd pobl yn cadw eu copïau.
vote-papers-not-for-you = Nid yw’r papurau hyn ar gael i chi. Gofynnwch i’r ysgrifennydd.
finding-vote-papers-too-many = Dewiswch lai o ffeiliau. Gall pleidlais gael hyd at { $most } papur
finding-not-adding-papers = Dim ond yr ysgrifennydd, { Y($chair) } neu’r person a gynigiodd neu a ddechreuodd y bleidlais all wneud hyn
    .next = Anfonwch eich papur neu’ch nodyn at yr ysgrifennydd.
finding-papers-of-motion = Papurau ei eitem ar yr agenda yw papurau cynnig
    .next = Defnyddiwch Ychwanegu papur ar yr agenda.
finding-papers-with-interest = Ni allwch newid y papurau, am eich bod wedi’ch eithrio o’r bleidlais gyfrinachol hon
    .next = Gofynnwch i’r ysgrifennydd.

## Edit proposal

title-change = Golygu’r cynnig
change-date = Dyddiad cau
    .hint = Mae’r bleidlais yn cau: { $moment }. Gallwch ei hymestyn unwaith, hyd at { $latest } fan bellaf.
change-note = Nodyn i’r aelodau
    .hint = Bydd pob aelod a dirprwy yn cael hwn, gyda’ch enw.
change-no-files = I ychwanegu papur, rhaid i rywun ei lanlwytho yn Slack.
change-votes-kept = Cedwir y pleidleisiau.
change-wording = I newid y cynnig neu ei gost:
change-by-withdrawing = I newid y cynnig neu ei gost, tynnwch hwn yn ôl a dechreuwch bleidlais newydd.
button-restart = Cywiro ac ailddechrau
title-restart = Ailddechrau
submit-restart = Ailddechrau
restart-intro = Mae hyn yn disodli’r bleidlais. Ni fydd y pleidleisiau a fwriwyd yn cyfrif, a bydd pawb yn pleidleisio eto.
change-papers-done = Papurau a ychwanegwyd: { $count }. Caiff unrhyw un sydd wedi pleidleisio wybod.
change-note-done = Mae eich nodyn ar ei ffordd at yr aelodau.
change-nothing-done = Ni newidiwyd dim.
changed-papers-added = Papurau newydd gan { $who }: { $count }
changed-paper-removed = Mae { $who } wedi tynnu papur
changed-note = Nodyn gan { $who }
finding-note-with-interest = Ni allwch anfon nodyn at yr aelodau, am eich bod wedi datgan buddiant
    .next = Gofynnwch i’r ysgrifennydd.
