## Votes that were recorded for members between meetings

entry-intro-vote = Mae’r canlyniad yn dibynnu ar bleidleisiau a gofnododd { $who } ar ran aelodau. Nid oes effaith iddo nes i chi ei gadarnhau.
entry-refuse-vote-sure = Ni fydd effaith i’r bleidlais, ac ni allwch ddadwneud hyn. Gellir rhoi’r cynnig gerbron eto.
next-vote-not-confirmed = Ni chadarnhawyd y pleidleisiau a gofnodwyd, felly nid oes effaith i hyn. Gellir rhoi’r cynnig gerbron eto.
step-confirm-votes = { $who } i gadarnhau’r pleidleisiau a gofnododd { $author }
step-confirm-votes-any = Aelod arall i gadarnhau’r pleidleisiau a gofnododd { $author }
