## A member who stands in for the Chair on a vote between meetings

button-name-stand-in = Enwi aelod
button-change-stand-in = Enwi aelod arall
stand-in-member = Pwy fydd yn gweithredu yn eich lle?
    .hint = Rhaid iddynt bleidleisio neu ymatal eu hunain, gyda’u pleidlais eu hunain yn unig. Wedi hynny, ni allwch enwi neb arall.
stand-in-done = Mae { $who } yn gweithredu yn eich lle yn y bleidlais hon.
stand-in-no-one = Nid oes aelod yn rhydd i weithredu yn eich lle.
stand-in-request = Enwch aelod i weithredu yn eich lle cyn { $moment }.
    .why = Heboch chi, nid oes cworwm nes bydd aelod a enwir gennych yn cymryd rhan.
    .deputy = Nid oes cworwm nes bydd eich { $alternate }, neu aelod a enwir gennych, yn cymryd rhan.
    .former = Ni all { $who } weithredu yn eich lle mwyach.
stand-in-request-over = Nid oes angen i chi enwi aelod mwyach.
vote-stand-in = Cawsoch eich enwi i weithredu ar ran { Y($chair) }.
    .vote = I gael cworwm, mae angen i chi bleidleisio neu ymatal eich hun erbyn { $moment }.
    .consensus = I gael cworwm, mae angen i chi ymateb eich hun erbyn { $moment }.
    .done = Rydych wedi cymryd rhan, felly nid oes dim arall i’w wneud.
    .limits = Dim ond eich pleidlais eich hun sydd gennych, a dim pwerau eraill.
    .over = Nid ydych yn gweithredu ar ran { Y($chair) } mwyach.
email-topic-stand-in = Aelod i weithredu
away-cover-stand-in = Aelod yn eich lle
    .gloss = Yn cymryd eich lle yn y cworwm, heb eich pleidlais
away-submit-stand-in = Enwi aelod

## The quorum

card-quorum-no-stand-in = Dim cworwm nes bydd { $who } wedi enwi aelod i weithredu
card-quorum-stand-in = { $stage ->
    [consensus] Dim cworwm nes bydd { $who }, yr aelod a enwyd, wedi ymateb
   *[vote] Dim cworwm nes bydd { $who }, yr aelod a enwyd, wedi pleidleisio
 }
quorum-short-stand-in = Dim cworwm nes bydd aelod a enwir gan { $offices } yn cymryd rhan.
ruling-ends-it-stand-in = Wedyn, bydd { Y($chair) } yn cael cais i enwi aelod i weithredu, er mwyn cael cworwm.
case-quorum-stand-in = Wedi’i enwi i weithredu ar ran { Y($chair) }: { $seats }

## Refusals

finding-not-naming-a-vote-stand-in = Dim ond { Y($chair) } all enwi aelod i weithredu yn ei le
finding-no-vote-stand-in = Ni all aelod weithredu ar ran { Y($chair) } yn y bleidlais hon
    .next = Gweler Manylion am yr hyn sydd ei angen ar gyfer cworwm.
finding-stand-in-not-free = Ni all { $person } weithredu yn eich lle yn y bleidlais hon
    .next = Dewiswch aelod arall sy’n rhydd i bleidleisio.
finding-stand-in-not-needed = Rydych eisoes yn cyfrif tuag at y cworwm, felly nid oes angen neb yn eich lle
finding-stand-in-has-responded = Mae { $person } eisoes wedi cymryd rhan yn eich lle, felly ni allwch enwi neb arall
finding-member-can-stand-in = Mae { $person } yn aelod, felly dim ond un bleidlais sydd ganddynt
    .next = Dewiswch “Aelod yn eich lle”, neu rywun nad yw’n aelod.
