### How an objection can be settled, and what became of it.

dispute-ends-correction = Gall cywiriad i’r cofnodion, neu’r cyfarfod nesaf, ddatrys hyn. Gall yr aelod hefyd dynnu’r gwrthwynebiad yn ôl.
duty-hint-correct-minutes = Mae aelod yn herio sut y cafodd ei gyfrif. Os yw’n gywir, cywirwch y cofnodion. Fel arall, y cyfarfod nesaf fydd yn datrys hyn.
correct-objects-on = { $title }: “{ $said }”
objection-upheld = Cywirwyd y cofnod ar ôl i { $who } wrthwynebu.
objection-upheld-own = Cywirwyd y cofnod ar ôl eich gwrthwynebiad.
objection-overruled = Ystyriodd cyfarfod diweddarach wrthwynebiad gan { $who }, a chadwodd y cofnod.
counted-corrected = Cywirwyd y cofnod.
counted-unlisted = Nid ydych wedi’ch cofnodi’n bresennol adeg y penderfyniad.
