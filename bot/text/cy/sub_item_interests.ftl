## Interests in a heading and its sub-items

ruling-on-parts = { $count ->
    [one] Mae’r dyfarniad hefyd yn berthnasol i’w his-eitem.
   *[other] Mae’r dyfarniad hefyd yn berthnasol i’w { $count } is-eitem.
}
    .differ = Mae’r dyfarniad hefyd yn berthnasol i’w his-eitemau, heblaw lle cafodd ei newid.
ruling-for-part = Newid ar gyfer is-eitem
    .which = Is-eitem
    .hint = Mae’r dyfarniad ar weddill yr eitem yn aros fel y mae.

## A motion under a heading

motion-covers = Pa is-eitemau y mae’r cynnig hwn yn eu cynnwys?
    .hint = Mae eu buddiannau, eu pleidleisiau drwy brocsi a’u cyfrinachedd yn berthnasol iddo. Ar ôl penderfynu arno, ystyrir yr ymdriniwyd â nhw.
finding-covers-unanswered = Dewiswch yr is-eitemau y mae’r cynnig hwn yn eu cynnwys
item-dealt-with-under = Ymdriniwyd â hyn o dan { $item }.
minute-not-covered = Nid oedd y cynnig yn cynnwys { $items }.
shared-ruling-items = Eitemau ar yr agenda: { $count }
    .more = Eitemau eraill: { $count }
