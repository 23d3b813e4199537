## A vote that closes when everyone has voted

closes-when-all-vote = Ar agor tan hynny, neu nes bod pawb wedi pleidleisio
closes-when-all-agree = Ar agor tan hynny, neu nes bod pawb wedi cytuno
closing-soon = Yn cau cyn hir
closing-after-wait = Bydd y bleidlais yn cau { $minutes } munud ar ôl y tro olaf i rywun bleidleisio neu newid pleidlais
receipt-change-until-all = Gallwch ei newid cyn { $moment }, neu { $minutes ->
    [0] nes bod pawb wedi pleidleisio
   *[other] hyd at { $minutes } munud ar ôl i bawb bleidleisio
 }.
rule-early-close = { $why ->
    [all-answered] Yn cau’n gynnar pan fydd pawb wedi pleidleisio
   *[outcome-certain] Yn cau’n gynnar pan fydd y canlyniad yn sicr
 }{ $minutes ->
    [0] { "" }
   *[other] , ar ôl aros { $minutes } munud
 }{ $days ->
    [0] { "" }
    [one] , ond nid yn y diwrnod cyntaf
    [two] , ond nid yn y { $days } ddiwrnod cyntaf
   *[other] , ond nid yn y { $days } diwrnod cyntaf
 }
rules-remote-hours = Y nifer lleiaf o oriau y mae ar agor
rules-remote-early = A yw’n cau pan fydd pawb wedi pleidleisio?
    .hint = Mae hyn yn drech na’r cyfnod byrraf.
    .no = Nac ydy, dim ond ar y dyddiad cau
    .wait = Ydy, ar ôl 5 munud pan ellir newid pleidleisiau
    .at-once = Ydy, ar unwaith
