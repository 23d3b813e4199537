### Sentences that only the wrappers in bot/compat/ use.

card-answered-label = Wedi ateb:
card-there-label = Yn y cyfarfod:
digest-why-chair = Rydych yn clywed am hyn am mai chi sy’n llywyddu.
digest-why-secretariat = Rydych yn clywed am hyn fel yr ysgrifenyddiaeth.
finding-no-apologies-sent = Nid ydych wedi anfon ymddiheuriadau ar gyfer y cyfarfod hwn
    .next = Nid oes angen i chi wneud dim.
meeting-absent = Yn absennol: { $names }.
wait-rule-after-close = { $ref }, “{ $title }”: datganodd { $who } wrthdaro. Mae’r bleidlais wedi cau, ac mae’r canlyniad yn dibynnu ar eich dyfarniad.
wait-rule-on-conflict = { $ref }, “{ $title }”: mae { $who } wedi datgan gwrthdaro. Dyfarnwch arno, os gwelwch yn dda. Os na chaiff yr aelod bleidleisio, ni fydd pleidlais a roddwyd eisoes yn cyfrif mwyach.
button-alternate = Anfon { $alternate }
button-proxy = Rhoi procsi
declare-silent = Heb wneud datganiad: { $people }.
actions-more = { $count ->
    [one] Mae un cam gweithredu arall ar agor.
   *[other] Camau gweithredu eraill ar agor: { $count }.
 }
