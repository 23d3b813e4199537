## Votes that were recorded for members between meetings

entry-intro-vote = Mae’r canlyniad yn dibynnu ar bleidleisiau a gofnododd { $who } ar ran aelodau. Nid oes effaith iddo nes i chi ei gadarnhau.
entry-refuse-vote-sure = Ni fydd effaith i’r bleidlais, ac ni allwch ddadwneud hyn. Gellir rhoi’r cynnig gerbron eto.
next-vote-not-confirmed = Ni chadarnhawyd y pleidleisiau a gofnodwyd, felly nid oes effaith i hyn. Gellir rhoi’r cynnig gerbron eto.
step-confirm-votes = { $who } i gadarnhau’r pleidleisiau a gofnododd { $author }
step-confirm-votes-any = Aelod arall i gadarnhau’r pleidleisiau a gofnododd { $author }
entry-intro-departure = Mae’r canlyniad yn dibynnu ar yr hyn a gofnododd { $who } yn ystod y bleidlais. Nid oes effaith iddo nes i chi ei gadarnhau.
next-departure-not-confirmed = Ni chadarnhawyd y canlyniad, felly nid oes effaith i hyn. Gellir rhoi’r cynnig gerbron eto.
step-confirm-departure = { $who } i gadarnhau’r hyn a gofnododd { $author } yn ystod y bleidlais
step-confirm-departure-any = Aelod arall i gadarnhau’r hyn a gofnododd { $author } yn ystod y bleidlais

## What the second person is told beside a result

entry-being-corrected = Mae cywiriad i hyn yn aros. Dyma’r manylion cyn y cywiriad.
entry-reopened = Ychwanegwyd ar ôl i’r cyfarfod gael ei gau a’i ailagor.
entry-earlier = Yn gynharach ar yr eitem hon: { $result }
entry-earlier-refused = Nodwyd bod cofnod cynharach ar yr eitem hon yn anghywir.
entry-present = Cofnodwyd yn bresennol: { $who }
entry-objection = { $kind ->
    [absent] Heriwyd gan { $who }: “Roeddwn i’n absennol.”
    [corrected] Bellach wedi’u cofnodi’n absennol: { $who }
    [agreeing] Heriwyd gan { $who }: “Wnes i ddim cytuno.”
    [count] Heriwyd gan { $who }: “Mae’r cyfrif yn anghywir.”
    [present] Heriwyd gan { $who }: “Doeddwn i ddim wedi gadael.”
    [proxy] Heriwyd gan { $who }: “Mae fy mhleidlais drwy brocsi wedi’i chofnodi’n anghywir.”
   *[vote] Heriwyd gan { $who }: “Mae fy mhleidlais wedi’i chofnodi’n anghywir.”
}

## In the minutes

minute-reopened = Ailagorwyd cofnod y cyfarfod hwn ar { MEDDAL($day) }, ar ôl iddo gael ei gau, ac ychwanegwyd busnes.
minute-casting-refused = Ni chadarnhaodd { $who } y bleidlais fwrw a gofnodwyd.
    .tie = Cofnodwyd bod y bleidlais yn gyfartal ({ $figures }). Ni chadarnhaodd { $who } y bleidlais fwrw, felly ni phenderfynwyd dim.
