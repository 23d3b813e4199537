## Interests in a heading and its sub-items

ruling-on-parts = { $count ->
    [one] The ruling also applies to its sub-item.
   *[other] The ruling also applies to its { $count } sub-items.
}
    .differ = The ruling also applies to its sub-items, except where it has been changed.
ruling-for-part = Change for a sub-item
    .which = Sub-item
    .hint = The ruling on the rest of the item stays as it is.

## A motion under a heading

motion-covers = Which sub-items does this motion cover?
    .hint = Their interests, proxy votes and confidentiality apply to it. Once it is decided, they count as dealt with.
finding-covers-unanswered = Choose the sub-items that this motion covers
item-dealt-with-under = Dealt with under { $item }.
minute-not-covered = The motion did not cover { $items }.
shared-ruling-items = { $count } agenda items
    .more = Other items: { $count }
