# Choosing, entering and listing people who take part by email.

picker-outside = Neu rywun y tu allan i Slack
picker-both = Dewiswch un person. Cliriwch y rhestr hon neu’r un uchod.
picker-neither = Dewiswch rywun o’r rhestr hon neu o’r un isod.
button-by-email = Ychwanegu drwy e-bost
button-from-list = Dewis o restr
button-not-in-slack = Rhywun heb Slack
button-in-slack = Rhywun yn Slack
person-name = { $label } (enw llawn)
person-email = Cyfeiriad e-bost
    .hint = Defnyddiwch gyfeiriad y person ei hun. Gall pawb sy’n darllen blwch post a rennir bleidleisio fel y person hwn.
finding-address-unreadable = Rhowch un cyfeiriad e-bost, fel enw@example.org
finding-address-own = Rhowch gyfeiriad y person arall. Eich cyfeiriad chi yw hwn
finding-address-held = Rhowch gyfeiriad arall, neu defnyddiwch yr un enw. Mae { $holder_name } yn defnyddio’r cyfeiriad hwn
finding-address-in-use = Gwiriwch yr enw, neu rhowch gyfeiriad arall. Mae’r cyfeiriad hwn yn cael ei ddefnyddio o dan enw gwahanol
finding-invitee-listed = Mae { $name } ar y rhestr yn barod. Dewiswch y person hwnnw, neu ychwanegwch enw canol os mai rhywun arall yw hwn. Gall swyddogion newid cyfeiriad drwy’r rhestr aelodau
finding-no-one-independent = Gofynnwch i swyddog arall wneud y newid hwn, neu penodwch aelod sy’n defnyddio Slack yn gyntaf. Nid oes neb annibynnol i’w gymeradwyo. Mae pobl a ychwanegwyd drwy e-bost yn cyfrif fel un gyda’r sawl a’u hychwanegodd
finding-address-allowance = Dewiswch rywun o’r rhestr, neu gofynnwch i’r ysgrifennydd. Gallwch ychwanegu { $limit } chyfeiriad newydd mewn 30 diwrnod
address-entered = { $body }: mae { $by } wedi ychwanegu { $who } drwy e-bost: { $email }
    .next = Os nad ydych yn adnabod y cyfeiriad, holwch { $by }.
changed-by-email = Mae { $who } yn cymryd rhan drwy e-bost.
members-by-email = { $who } (drwy e-bost)
members-addresses = Cyfeiriadau e-bost
members-address-never = { $who }: { $email }. Heb fewngofnodi erioed
members-address-seen = { $who }: { $email }. Mewngofnodi diwethaf: { $day }
members-address-none = { $who }: dim cyfeiriad e-bost, felly nid yw’n cael negeseuon
members-address-failing = Nid yw e-byst yn cyrraedd y cyfeiriad hwn

## People who would be unable to do their job

email-off = Ni all { $who } gymryd rhan drwy e-bost nes i’ch gweinyddwr Quorate osod e-bost a’r dudalen we.
    .sign = Ni all { $who } lofnodi nes i’ch gweinyddwr Quorate osod e-bost a’r dudalen we.
    .more = { $count } arall
contact-cannot-act = Gall { $who } gael copïau, ond nid gwneud tasgau. I newid hynny ar ôl cymeradwyo, defnyddiwch Newid aelodau, yna Ychwanegu drwy e-bost.
contact-cannot-sign = { $body }: ni all { $who } lofnodi, am fod y person ar y rhestr fel cyswllt yn unig.
    .next = Penodwch y person yn llofnodwr awdurdodedig: defnyddiwch Newid aelodau, yna Ychwanegu drwy e-bost.
    .ask = Gofynnwch i swyddog arall ({ $body }) benodi’r person yn llofnodwr awdurdodedig gan ddefnyddio Ychwanegu drwy e-bost.
    .listed = { $who }. Ni all lofnodi heb benodiad
contact-only-copies = Dim ond copïau y gall y bobl hyn eu cael. Ar gyfer rhywun sy’n llofnodi neu sydd â thasgau, defnyddiwch Newid aelodau, yna Ychwanegu drwy e-bost.
add-to-channel = Ychwanegwch aelodau newydd sy’n defnyddio Slack at sianel y pwyllgor. Nid yw eu dewis yma yn eu hychwanegu.
