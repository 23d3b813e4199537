### A show of hands at a meeting.

## The step on Run meeting

hands-heading = Codi dwylo
hands-list-changed = Mae’r rhestr o bleidleiswyr wedi newid. Gwiriwch yr enwau eto.
hands-most = Pleidleisiodd y rhan fwyaf
hands-if-taken = Gadewch hwn yn wag os na chynhaliwyd pleidlais.
hands-abstained = Wedi ymatal
hands-no-vote = Heb bleidleisio
hands-no-one = Neb
hands-recorded = Pleidlais wedi’i chofnodi
    .tick = Pleidlais wedi’i chofnodi oedd hon
    .gloss = Bydd pawb sy’n cael darllen yr eitem, a’r cyhoedd, yn gweld yr enwau.
hands-twice = Wedi’u dewis fwy nag unwaith
hands-unanswered = I’w cofnodi
hands-count = { $ayes } o blaid, { $noes } yn erbyn
    .organisations = Fesul sefydliad: { $ayes } o blaid, { $noes } yn erbyn
hands-divided = { $organisation }: dim pleidlais, am fod ei aelodau wedi pleidleisio’n wahanol.
hands-lead-cast = { $organisation }: bwriwyd ei bleidlais gan ei arweinydd, { $who }.
hands-votes-in = Heb gyfrif y pleidleisiau a fwriwyd eisoes ({ $count }).
hands-deputy = { $who } ({ $alternate } ar ran { $member })
hands-proxy = { $who } (procsi ar ran { $member })
hands-organisation = { $organisation } – { $people }
hands-consensus =
    { $needed ->
        [0] Mae pawb sy’n bresennol o blaid, ond nid yw hynny’n ddigon mewn pleidlais. A gytunwyd ar hyn drwy gonsensws?
       *[other] Mae pawb sy’n bresennol o blaid, ond mae angen { $needed } mewn pleidlais. A gytunwyd ar hyn drwy gonsensws?
    }
    .hint = Ni chaiff dim ei gofnodi nes i chi ateb.
hands-consensus-yes = Do, drwy gonsensws
    .gloss =
        { $kind ->
            [ratification] Caiff y penderfyniad ei gadarnhau
           *[motion] Caiff y cynnig ei dderbyn
        }
hands-consensus-no = Naddo, pleidlais oedd hi
    .gloss =
        { $kind ->
            [ratification] Mae’r penderfyniad yn methu, a bydd pawb yn cael gwybod
           *[motion] Nid yw’r pleidleisiau hyn yn ddigon i dderbyn y cynnig
        }

## Receipts and records

received-show-of-hands = drwy godi dwylo
hands-receipt-own = Rydych wedi cofnodi eich pleidlais: { $choice } (drwy godi dwylo).
hands-receipt-for = Mae { $who } wedi cofnodi eich pleidlais ar ran { $member }: { $choice } (drwy godi dwylo).
hands-receipt-own-for = Rydych wedi cofnodi eich pleidlais ar ran { $member }: { $choice } (drwy godi dwylo).
hands-meeting-date = Cynhaliwyd y bleidlais yn y cyfarfod ar { MEDDAL($date) }.
hands-enter-own = Dewiswch sut y gwnaethoch bleidleisio yn y cyfarfod ar { MEDDAL($date) }.
minute-hand = { $name } ({ $choice ->
    [for] o blaid
    [against] yn erbyn
   *[abstain] ymatal
 })
minute-hands-divided = Ni fwriodd { $organisation } bleidlais, am fod ei aelodau’n anghytuno: { $hands }.
minute-hands-overridden = Heb eu cyfrif, am mai arweinydd { $organisation } a fwriodd ei bleidlais: { $hands }.
hands-my-vote = Cofnodwyd drwy godi dwylo.
hands-all = Pleidleisiwyd drwy godi dwylo.
hands-some = Pleidleisiwyd yn rhannol drwy godi dwylo.
hands-recorded-by = { $method } Cofnodwyd gan { $who }.

## Refusals and errors

refused-hands = Ni chofnodwyd y pleidleisiau.
finding-hands-recorder = Dim ond cadeirydd y cyfarfod neu’r ysgrifennydd all gofnodi pleidlais drwy godi dwylo
    .next = Gofynnwch iddynt ei chofnodi, neu pleidleisiwch yn Slack.
    .next-away = Gofynnwch iddynt ei chofnodi, neu pleidleisiwch ar-lein.
finding-hands-ruled-out = Rydych wedi’ch eithrio o’r eitem hon, felly ni allwch gofnodi’r bleidlais arni
    .next = Gofynnwch i’r ysgrifennydd neu gadeirydd yr eitem.
finding-hands-secret = Mae hon yn bleidlais gudd, felly ni ellir pleidleisio drwy godi dwylo
    .next = Gofynnwch i’r aelodau bleidleisio yn Slack.
    .next-away = Gofynnwch i’r aelodau bleidleisio ar eu dyfeisiau eu hunain.
finding-hands-reasons = Mae angen rheswm dros bob pleidlais yn erbyn, felly ni ellir pleidleisio drwy godi dwylo
    .next = Gofynnwch i’r aelodau bleidleisio yn Slack.
    .next-away = Gofynnwch i’r aelodau bleidleisio ar eu dyfeisiau eu hunain.
finding-hands-too-many = Mae gormod o bleidleiswyr i’w rhestru ar gyfer codi dwylo
    .next = Gofynnwch i’r aelodau bleidleisio yn Slack.
    .next-away = Gofynnwch i’r aelodau bleidleisio ar eu dyfeisiau eu hunain.
finding-hands-none = Nid oes gan neb sy’n bresennol bleidlais ar ôl i’w chofnodi
    .next = Gofynnwch i gadeirydd y cyfarfod gau’r bleidlais.
finding-hands-changed = Mae rhywun wedi cyrraedd, gadael, pleidleisio neu gael ei eithrio ers dangos y rhestr
    .next = Gwiriwch yr enwau a chofnodwch y pleidleisiau eto.
finding-hands-most = Dewiswch sut pleidleisiodd y rhan fwyaf
finding-hands-unseen = Gwiriwch yr enwau ar bob ochr, yna cofnodwch y pleidleisiau eto
finding-hands-proxy = Dewiswch sut pleidleisiodd y procsi hwn
finding-unanimous-but-short = Nodwch a gytunwyd ar hyn drwy gonsensws. Mae pawb sy’n bresennol o blaid, ond nid yw hynny’n ddigon mewn pleidlais
finding-hands-twice = Dewiswch bob enw unwaith yn unig

## A tied ratification

finding-ratification-tied = Nodwch sut y defnyddiwyd y bleidlais fwrw. Mae’r bleidlais yn gyfartal
ratify-casting-own = Mae’r bleidlais yn gyfartal. Sut ydych chi’n defnyddio eich pleidlais fwrw?
ratify-casting-of = Mae’r bleidlais yn gyfartal. Sut y defnyddiodd { $who } y bleidlais fwrw?
ratified-casting-unused = Roedd y bleidlais yn gyfartal, ac ni ddefnyddiwyd y bleidlais fwrw.
write-up-casting = Pleidlais fwrw { $who }: { $choice ->
    [for] O blaid
   *[against] Yn erbyn
 }
correct-casting = Os oedd yn gyfartal, sut y defnyddiwyd y bleidlais fwrw?
    .hint = Os nodwch bleidlais fwrw rhywun arall, gofynnir iddynt ei chadarnhau.
correct-casting-entered = Pleidlais fwrw, os yn gyfartal: { $choice ->
    [for] O blaid
    [against] Yn erbyn
   *[none] Heb ei defnyddio
 }
