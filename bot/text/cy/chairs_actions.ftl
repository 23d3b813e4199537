### Checking, correcting and withdrawing a chair's action.

title-action-check = Gwirio penderfyniad
action-check = Penderfynu hyn heb bleidlais?
action-check-told = Bydd pob aelod yn cael gwybod nawr.
action-check-held = Rhaid i rywun arall gytuno cyn i’r aelodau gael gwybod.
action-check-signs = Mae angen llofnod: { $who }.
action-check-withdraws = Mae hyn yn tynnu { $ref } yn ôl ac yn ei ddisodli.
action-mistake = Beth oedd yn anghywir?
    .hint = Bydd pob aelod yn gweld hyn.
action-corrects = Mae hwn yn disodli { $ref }, a dynnwyd yn ôl.
button-correct-action = Cywiro ac ailanfon
button-withdraw-action = Ei dynnu’n ôl
action-withdraw-intro = Bydd yr aelodau ac unrhyw lofnodwr yn cael gwybod. Ni allwch ddadwneud hyn.
action-withdrawn-done = Mae’r penderfyniad wedi’i dynnu’n ôl. Mae’r aelodau wedi cael gwybod, gyda’ch rheswm.
action-withdrawn-stop = Stopiwch: penderfyniad wedi’i dynnu’n ôl
action-withdrawn-on = Tynnwyd yn ôl, { $date }.
action-withdrawn-unsigned = Tynnwyd yn ôl heb ei lofnodi, { $date }.
action-replaced-by = Mae { $ref } yn ei ddisodli.
action-withdrawn-why = Rhoddodd { $who } y rheswm hwn:
same-matter-corrects = Ie, ac mae’n disodli { $ref }
    .gloss = Caiff y penderfyniad cynharach ei dynnu’n ôl.
    .money = Caiff y penderfyniad cynharach ({ $amount }) ei dynnu’n ôl.
item-noting-withdrawn = Tynnwyd yn ôl, i’w nodi: { $title } ({ $ref })
money-withdrawn-action = Tynnwyd yn ôl: { $decision }.
minute-action-withdrawn = Tynnodd { $who } y penderfyniad yn ôl, { $day }. Rheswm: { $reason }.
minute-action-replaced = Daeth { $ref } yn ei le.
signatory-can-still-sign = Gall y llofnodwr lofnodi o hyd.
ratification-declined = Gwrthododd y llofnodwr lofnodi. Nid yw cadarnhau yn cymryd lle’r llofnod.

finding-not-a-chairs-action = Dim ond pleidlais newydd all newid { $ref }, am mai’r pwyllgor a benderfynodd
    .next = Dechreuwch bleidlais newydd.
finding-not-the-decider = Dim ond y person a wnaeth y penderfyniad hwn, neu sydd â’r pŵer hwnnw nawr, all ei dynnu’n ôl neu ei gywiro
    .next = Gofynnwch iddynt, neu ychwanegwch ef at yr agenda nesaf.
finding-action-received = Mae cyfarfod eisoes wedi ystyried y penderfyniad hwn
    .next = I’w newid, dechreuwch bleidlais newydd neu ychwanegwch ef at yr agenda nesaf.
finding-action-ended = Mae { $ref } eisoes wedi’i dynnu’n ôl neu wedi methu
    .next = Os oes angen penderfyniad o hyd, gwnewch un newydd.
