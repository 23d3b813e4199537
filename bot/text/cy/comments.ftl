## Comments on a vote

title-comment = Gwneud sylw
submit-comment = Anfon sylw
comment-readers = Bydd aelodau, ac unrhyw un yn sianel y pwyllgor, yn gweld eich sylw a’ch enw.
    .away = Bydd aelodau, ac unrhyw un sy’n gallu darllen y bleidlais yn Slack, yn gweld eich sylw a’ch enw.
comment-readers-confidential = Dim ond y rhai a gaiff ddarllen y bleidlais gyfrinachol hon fydd yn gweld eich sylw a’ch enw.
comment-words = Eich sylw
    .hint = Nid pleidlais yw hyn, ac nid yw Quorate yn ychwanegu sut y gwnaethoch bleidleisio.
comment-posted = Sylw wedi’i bostio. Mae yn edefyn y bleidlais, ac yn Manylion.
    .away = Sylw wedi’i bostio. Mae yn Manylion.
comment-sent = Sylw wedi’i anfon yn breifat at yr aelodau a gaiff ddarllen y bleidlais hon. Mae hefyd yn Manylion.
comment-made = Gwnaeth { $who } sylw
comment-new = Sylw newydd
comment-confidential = Sylw cyfrinachol.
comment-hidden = Mae’r sylw hwn yn gyfrinachol, ac ni allwch ei ddarllen mwyach.
comments-label = Sylwadau
comments-latest = Dyma’r { $count } diweddaraf.
comments-count =
    { $count ->
        [one] 1 sylw
       *[other] { $count } sylw
    }

## The link from a result or a request

link-to-card = Gweld y cerdyn a’i edefyn
