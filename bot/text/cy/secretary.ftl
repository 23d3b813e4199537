## Drafting a vote or a meeting

button-edit-draft = Golygu’n gyntaf
button-draft-meeting = Drafftio cyfarfod
title-draft-meeting = Drafftio cyfarfod
submit-draft-meeting = Anfon y drafft
title-draft-answered = Cais wedi’i ateb
proposal-closes = Yn cau: { $moment }
    .urgent = Dewisir yr amser cau pan fydd y bleidlais yn dechrau.
    .urgent-hint = Gadewch hwn yn wag er mwyn i’r sawl sy’n dechrau’r bleidlais ddewis.
proposal-no-spending = Cost: dim, er ei fod yn sôn am arian
proposal-type = Math: { $answer }
proposal-plan_line = Cytunwyd yn y cynllun: { $answer }
proposal-secrecy = Cyfrinachol: { $answer }
proposal-why = Rheswm: { $answer }
proposal-consulted = Ymgynghorwyd â: { $answer }
proposal-withdrawn = Mae { $by } wedi tynnu’r cynnig hwn yn ôl.
proposal-not-started = Nid yw’r bleidlais wedi dechrau.
    .more = Gwiriwch y manylion isod.
meeting-draft = Mae { $who } wedi cael y drafft. Dim ond ar ôl galw’r cyfarfod y caiff yr aelodau rybudd.
    .by = Drafftiwyd gan { $who }
    .when = Yn dechrau: { $moment }
    .where = Lleoliad: { $place }
    .part-two = Ni ddangosir eitemau cyfrinachol yma.
    .consent = Wedi cytuno i rybudd byr: { $who }
    .withdrawn = Mae { $who } wedi tynnu’r cais hwn am gyfarfod yn ôl.
    .not-called = Nid yw’r cyfarfod wedi’i alw. Gwiriwch y dyddiad a’r manylion.
finding-not-the-proposer = Dim ond y sawl a anfonodd hwn all ei dynnu’n ôl
    .next = Gofynnwch iddynt ei dynnu’n ôl.

## Recording apologies

title-apologies = Ymddiheuriadau
submit-apologies = Anfon
apologies-whose = Ymddiheuriadau pwy?
    .hint = Bydd pob aelod yn cael gwybod, a gall ddadwneud hyn. Caiff unrhyw ddirprwy a enwyd ei alw.
    .own = Fy rhai fy hun
apologies-recorded = Mae { $who } wedi cofnodi eich ymddiheuriadau.
apologies-recorded-done = Ymddiheuriadau wedi’u cofnodi. Mae pob aelod wedi cael gwybod.
apologies-remove = Dileu ymddiheuriadau a gofnodwyd ar gam
apologies-changed-done = Ymddiheuriadau wedi’u diweddaru.
finding-not-recording-apologies = Dim ond ysgrifennydd all gofnodi ymddiheuriadau rhywun arall
    .next = Gofynnwch i’r ysgrifennydd.
finding-apologies-for-members = Dewiswch o leiaf un aelod presennol, neu eich ymddiheuriadau eich hun

## Recording the Chair's nomination

nomination-offer = A wnaeth { Y($chair) } enwebu { $who } i gadeirio?
button-record-nomination = Cofnodi’r enwebiad
nomination-done = Enwebiad wedi’i gofnodi.
nomination-question = A wnaethoch anfon { $who } i gadeirio’r cyfarfod hwn ar eich rhan?
nomination-awaited = Nid yw { $member } wedi cadarnhau enwebu { $person } i gadeirio eto.
nomination-denied = Mae { $member } yn dweud na wnaeth enwebu { $person } i gadeirio.
    .effect = Caiff y cyfarfod ei gyfrif eto heb yr enwebiad. Mae presenoldeb a phleidleisiau’r aelod ei hun yn dal i gyfrif.
step-stand-in = { CAP(Y($chair)) } i gadarnhau enwebu { $seats } i gadeirio
finding-stand-in-needed = Nid yw { Y($chair) } wedi cadarnhau enwebu { $seats } i gadeirio. Mae’r canlyniad yn dibynnu ar hynny
finding-stand-in-unconfirmed = Nid yw { Y($chair) } wedi cadarnhau enwebu { $seats } i gadeirio. Nid yw hyn yn newid y canlyniad
finding-nomination-not-possible = Ni ellir cofnodi bod { Y($chair) } wedi enwebu’r aelod hwnnw
    .next = Gwiriwch pwy sydd yn y gadair, ac a yw { Y($chair) } wedi ateb eisoes.
finding-not-editing-title = Dim ond { Y($chair) }, yr ysgrifennydd neu’r person a ddechreuodd y bleidlais all olygu ei theitl
    .next = Dywedwch wrth yr ysgrifennydd beth sydd o’i le.
amended-cost = Mae’r gost yn newid o { $old } i { $new }.
