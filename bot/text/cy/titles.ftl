## A motion's title

motion-title = Teitl
    .hint = Heb deitl, dangosir y penderfyniad yn ôl ei eiriad.

## Correcting a decision's title

title-edit-title = Golygu’r teitl
edit-title = Teitl
    .hint = Nid yw’r cynnig na’r pleidleisiau’n newid. Bydd Manylion yn dangos y teitl cynharach.
edit-title-done = Mae’r teitl wedi’i newid.
details-earlier-title = Teitl cynharach: { $title }
corrected-vote-again = Wedi’i gywiro. Mae { $ref } yn disodli { $was }. Nid yw’ch pleidlais yn cario drosodd, felly pleidleisiwch eto.
finding-title-changes-amount = Ni all teitl newydd ychwanegu, newid na dileu swm
    .next = Cadwch unrhyw symiau fel yr oeddent.
finding-title-of-motion = Mae teitl cynnig yn rhan o gofnod ei gyfarfod
    .next = Defnyddiwch Cywiro’r cofnodion ar ôl cau’r cyfarfod.
finding-title-with-interest = Ni allwch olygu’r teitl, am eich bod wedi datgan buddiant
    .next = Gofynnwch i’r person a ddechreuodd y bleidlais, neu i’r { $chair }.
finding-title-minuted = Ni ellir golygu’r teitl, am fod cofnodion diweddarach wedi’u cymeradwyo
    .next = Gofynnwch am nodi’r camgymeriad yn y cyfarfod nesaf.
