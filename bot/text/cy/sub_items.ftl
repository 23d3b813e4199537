## Sub-items and their headings

sub-item-under = { $title } (rhan o { $heading })
sub-item-of-removed = Rhan o eitem a ddilëwyd: { $title }
sub-items-to-part-two = Bydd ei his-eitemau’n symud i Ran II gyda hi.
extent-earlier-decision = Penderfyniad cynharach
extent-stops = Yn gorffen cyn: { $line }
extent-further = Cynnwys hefyd hyd at
    .hint = Daw’r llinellau hynny’n is-eitemau i’r eitem hon.
finding-cannot-cover = Ni ellir ychwanegu’r llinellau hynny at yr eitem hon mwyach
    .next = Gwiriwch yr agenda, sydd wedi newid.
sub-items-to-part-one = Bydd ei his-eitemau’n symud i Ran I hefyd, heblaw am unrhyw rai a wnaed yn gyfrinachol ar wahân.
sub-items-stay = Bydd ei his-eitemau’n aros, gyda’r un buddiannau, pleidleisiau procsi a chyfrinachedd.
finding-heading-confidential = Ni all yr eitem hon symud i Ran I, am fod ei phennawd yn gyfrinachol
    .next = Symudwch y pennawd i Ran I yn gyntaf.
sub-item-separate = Pennawd
    .choice = Ddim yn rhan o’r pennawd hwn mwyach
    .hint = Mae’r eitem yn cadw ei buddiannau, ei dyfarniadau a’i chyfrinachedd. Ni fydd pleidleisiau procsi ar y pennawd yn cyfrif arni, a chaiff yr aelodau hynny wybod.
sub-item-separated = Gwiriwch eich pleidleisiau procsi. Nid yw eitem yn rhan o’i phennawd mwyach.
    .vote = Nid yw eich pleidlais ar y pennawd yn cyfrif ar yr eitem hon mwyach: { $title }
finding-heading-spreads = Golygwch yr eitem hon yn gyntaf a thicio “Ddim yn rhan o’r pennawd hwn mwyach”. Fel arall byddai ei his-eitemau newydd yn rhan o’i hen bennawd hefyd
finding-heading-fixed = Golygwch yr eitem hon yn gyntaf a thicio “Ddim yn rhan o’r pennawd hwn mwyach”. Mae gan ei phennawd presennol fuddiannau neu bleidleisiau procsi, neu mae’n gyfrinachol

## Whether the notice covered a sub-item that was added later

part-notice-ask = A oedd yr hysbysiad yn cwmpasu’r is-eitem hon?
    .why = Cafodd ei hychwanegu ar ôl anfon yr hysbysiad. Dim ond busnes yn yr hysbysiad y gellir ei benderfynu{ $cited }.
part-notice-answer = Ateb
    .yes = Oedd
    .all = Oedd, pob is-eitem
    .no = Nac oedd
    .was = Roedd yn yr hysbysiad
    .was-not = Nid yn yr hysbysiad
part-notice-not-listed = Gellir trafod yr eitem hon ond nid ei phenderfynu, am nad oedd yr hysbysiad yn ei chwmpasu{ $cited }.
    .slip = Os yw hynny’n anghywir, dewiswch Roedd yn yr hysbysiad o’r ddewislen.
part-notice-row = Nid oedd yn yr hysbysiad, felly i’w thrafod yn unig
finding-part-notice-unknown = Ychwanegwyd yr is-eitem hon yn ddiweddarach, felly dim ond os oedd hysbysiad ei phennawd yn ei chwmpasu y gellir penderfynu hyn
    .next = Agorwch yr eitem yn Cynnal y cyfarfod, a nodwch a oedd.
    .field = Os oedd hysbysiad y pennawd yn cwmpasu’r is-eitem hon, dewiswch Roedd yn yr hysbysiad o’r ddewislen yn Cynnal y cyfarfod. Mae angen rhybudd o’r cynnig hwn
