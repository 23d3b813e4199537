## A time for discussion before the vote

discussion-until = Ar agor i’w drafod. Daw’r drafodaeth i ben: { $moment }{ $cited }.
discussion-then = Bydd y bleidlais yn dechrau wedyn. Dyddiad cau: { $moment }.
discussion-asked = Darllenwch { $decision }.
discussion-you = Byddwch yn cael cais pan fydd y bleidlais yn dechrau.
discussion-over = { $decision }: mae’r drafodaeth ar ben, ac mae’r bleidlais wedi dechrau.
finding-still-discussed = Mae { $ref } yn dal i gael ei drafod. Bydd y bleidlais yn dechrau: { $earliest }
    .next = Byddwch yn cael cais bryd hynny.
finding-closes-in-discussion = Rhaid ei drafod yn gyntaf. Bydd y bleidlais yn dechrau: { $earliest }
    .next = Dewiswch ddyddiad cau diweddarach.

## The words of an open vote are changed

button-amend = Newid y geiriad
title-amend = Newid y geiriad
submit-amend = Dechrau eto
amend-intro = Bydd y cyfnod yn dechrau eto, a bydd pawb yn pleidleisio ar y geiriad newydd{ $cited }. Bydd y buddiannau a ddatganwyd a’r dyfarniadau’n aros.
amended = Mae { $who } wedi newid geiriad { $decision }. Mae’n dechrau eto fel { $ref }.
amended-lapses = Nid yw pleidleisiau ar y geiriad blaenorol yn cyfrif mwyach. Os gofynnoch i rywun bleidleisio ar eich rhan, gofynnwch eto.

## Somebody is consulted first

consult-label = Â phwy yr ymgynghorwyd, a beth oedd eu barn?
consult-hint = Rhaid ymgynghori â’r canlynol yn gyntaf: { $whom }.
consult-hint-some = Ar gyfer rhai mathau o benderfyniad, rhaid ymgynghori â’r canlynol yn gyntaf: { $whom }.
consulted = Ymgynghorwyd â’r canlynol: { $who }.
finding-consultation-needed = Rhaid ymgynghori â’r canlynol yn gyntaf: { $whom }. Nodwch â phwy yr ymgynghorwyd

## Another body can veto it

veto-asked = Gallwch roi feto ar hyn: { $decision }. Dyddiad cau: { $moment }. Mae wedi’i dderbyn.
veto-why = Os na wnewch ddim, bydd yn sefyll{ $cited }. Os llofnodwch, ni fydd angen aros.
veto-open = Gall { $who } roi feto arno. Dyddiad cau: { $moment }. Ni ddaw i rym cyn hynny heb lofnod.
button-veto = Rhoi feto
title-veto = Rhoi feto
submit-veto = Rhoi feto
veto-intro = Rydych yn rhoi feto ar hyn: { $decision }. Daw’r penderfyniad i ben, ac ni ellir dadwneud hynny.
veto-given = Mae { $who } wedi rhoi feto ar hyn: { $decision }.
veto-yours = Rydych wedi rhoi feto ar hyn: { $decision }.
veto-lapsed = Mae { $decision } yn sefyll: ni roddodd neb feto mewn pryd.
card-vetoed = Rhoddodd { $who } feto arno: { $date }.
card-unopposed = Ni roddodd neb feto mewn pryd.
result-vetoed = Rhoddwyd feto
result-vetoed-waiting = Rhoddwyd feto
ended-vetoed = Rhoddwyd feto
next-vetoed = Nid oes dim i’w roi ar waith. Gellir ei agor eto fel penderfyniad newydd.
waits-veto = aros i’r cyfnod feto ddod i ben
finding-veto = { $met ->
    [yes] Ni roddodd neb feto mewn pryd
    [no] Rhoddwyd feto arno
   *[other] Gellir rhoi feto arno o hyd
 }
finding-veto-too-late = Mae’r cyfnod feto ar ben, felly mae { $ref } yn sefyll
    .next = Os oes gennych bryderon, siaradwch â’r sawl a’i hagorodd.

## The body above decides instead

above-has-it = Mae wedi mynd at y corff uwch, a fydd yn penderfynu arno.
above-to-send = Y corff uwch fydd yn penderfynu arno. Bydd yr ysgrifenyddiaeth yn ei anfon yno gyda /quorate report.
