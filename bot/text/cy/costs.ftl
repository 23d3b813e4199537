## The cost chooses the rule

problem-band-not-spending = caniateir hyn ar ddosbarth gwariant nad yw’n dibynnu ar y cynllun yn unig
problem-band-twice = mae’r un fath â chost dosbarth cynharach
problem-band-alone = mae angen dosbarth gwariant heb gost, ar gyfer symiau llai
problem-band-amount = rhaid nodi un o’r rhain: over, at_least

lint-cost-in-title = Dim ond yn y teitl y mae’r swm hwn.
    .why = Nid yw Quorate yn cymharu cost penderfyniad ag ef, felly gallai’r mwyafrif anghywir fod yn berthnasol.
    .mend = Rhowch cost i’r dosbarth hwn, gyda { $word }: { $pounds }.
lint-band-overlapped = Dim ond i un gost union y mae “{ $class }” yn berthnasol.
    .why = Mae dosbarth arall yn berthnasol i bopeth dros yr un swm, a’r band uchaf sy’n cael ei ddefnyddio.
    .mend = Newidiwch un o’r ddau swm, neu dilëwch un o’r dosbarthiadau.
lint-band-easier = Mae angen llai ar “{ $class }” nag ar “{ $other }”.
    .why = Dim ond y band uchaf sy’n berthnasol, felly byddai cost fwy angen llai o bleidleisiau, neu ddim llofnod na chadarnhad.
    .mend = Rhowch i’r band uwch bopeth sydd ei angen ar wariant llai.

finding-amount-same-rule = Nodwch gost fwy, neu gadewch hyn yn wag os nad yw’n hysbys. Mae angen yr un rheol ag ar hyn o bryd ar y swm hwn
must-band = Rhaid i { $needed } o { $base } bleidleisio o blaid, oherwydd { $why }
    .other = { $needs }, oherwydd { $why }
band-line = { $word ->
    [over] dros { $amount }
   *[at_least] yn { $amount } neu fwy
 }
band-why = bod y gost { $line }
    .replaces = ei fod yn disodli gwariant sydd { $line }
    .reported = bod aelod yn dweud bod y gost { $line }
    .unknown = bod aelod yn dweud nad yw’r gost yn hysbys
class-by-cost = y gost sy’n dewis y rheol
rule-band = Yn berthnasol os yw’r gost { $line }
    .below = Yn berthnasol i gostau llai
    .planned = Mae pleidlais yn dilyn y rheol ar gyfer ei chost, os yw honno { $line }
option-spending-cost = Mae hyn yn costio mwy
title-money-cost = Nodi cost uwch
submit-money-cost = Cadarnhau
money-intro-cost = Ar gyfer cost uwch gall fod angen: { $needs }{ $cited }.
money-reason-cost = Pam mae’r gost yn uwch?
    .hint = Bydd pawb yn gweld hyn, gyda’ch enw. Mae pleidleisiau cynharach yn dal i gyfrif.
commits-money-label-cost = Cost uwch:
money-told-cost = Mae { $who } yn dweud bod { $decision } yn costio mwy na’r hyn a nodwyd:
money-back-cost = Mae { $who } bellach yn derbyn y gost a nodwyd ar gyfer { $decision }:
money-ruled-cost = Mae { $who } wedi dyfarnu bod y gost a nodwyd ar gyfer { $decision } yn gywir:
money-intro-bands = Y gost sy’n dewis y rheol. Os nad yw’n hysbys, mae angen: { $needs }{ $cited }.

## The text names another amount

finding-cost-unconfirmed = Dewiswch a yw’r gost yn gywir, neu newidiwch hi. Mae’r cynnig yn sôn am “{ $named }”
open-cost-named = Rydych wedi sôn am “{ $named }”. A yw’r gost a nodwyd gennych yn gywir?
open-cost-some = Ydy, dyna’r gost gyfan
    .gloss = Bydd pawb yn gweld mai chi a’i cadarnhaodd.
open-cost-none = Dim gwariant
    .gloss = Gadewch y gost yn wag.
correct-cost-right = Mae’r gost a nodwyd yn gywir
cost-confirmed = Cadarnhawyd y gost gan { $who }
    .none = Mae { $who } yn dweud nad oes gwariant
cost-entry = Y gost a nodwyd: { $cost }
    .none = Nodwyd nad oes gwariant
    .named = { $stated }, er bod sôn am { $named }
    .earlier = { $stated }, er y soniwyd am { $named } yn gynharach
action-check-cost = Rhaid i rywun arall gadarnhau’r gost.
cost-entry-asked = Cadarnhewch y gost
cost-entry-reason = Pam mae brys: { $reason }
cost-entry-intro = Mae rheol fwy caeth ar gyfer gwariant mwy. Nid oes effaith i benderfyniad { $who } nes i chi gadarnhau.
button-cost-confirm = Cadarnhau’r gost
cost-refuse-sure = Ni fydd effaith i’r penderfyniad. Gellir ei wneud eto gyda’r gost gywir.
cost-refused = Mae { $who } yn dweud bod y gost a nodwyd gennych yn anghywir.
next-cost-refused = Ni chadarnhawyd y gost, felly nid oes effaith i hyn. Gellir penderfynu eto gyda’r gost gywir.
step-confirm-cost = { $who } i gadarnhau’r gost a nododd { $author }
step-confirm-cost-any = Aelod arall i gadarnhau’r gost a nododd { $author }

## A threshold that is only a title

terms-offer-costs = Yn { $body }, dim ond mewn teitl y mae trothwy gwariant, felly gall cynigydd ddewis y mwyafrif anghywir. Gall Quorate gymhwyso’r rheolau hyn yn ôl y gost:
setup-source-costs = Ein rheolau presennol, gyda’r gost yn dewis y mwyafrif
