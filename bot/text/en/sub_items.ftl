## Sub-items and their headings

sub-item-under = { $title } (part of { $heading })
sub-item-of-removed = Part of a removed item: { $title }
sub-items-to-part-two = Its sub-items move to Part II with it.
extent-earlier-decision = An earlier decision
extent-stops = Stops before: { $line }
extent-further = Also cover down to
    .hint = Those lines become sub-items of this item.
finding-cannot-cover = Those lines can no longer be added to this item
    .next = Check the agenda, which has changed.
sub-items-to-part-one = Its sub-items move to Part I too, except any that were made confidential separately.
sub-items-stay = Its sub-items stay, with the same interests, proxy votes and confidentiality.
finding-heading-confidential = This item can’t move to Part I, because its heading is confidential
    .next = Move the heading to Part I first.
sub-item-separate = Heading
    .choice = No longer part of this heading
    .hint = The item keeps its interests, rulings and confidentiality. Proxy votes on the heading stop applying to it, and those members are told.
sub-item-separated = Check your proxy votes. An item is no longer part of its heading.
    .vote = Your vote on the heading no longer counts on this item: { $title }
finding-heading-spreads = Choose “No longer part of this heading” in Edit item first. Otherwise its new sub-items would be part of its old heading too
finding-heading-fixed = Choose “No longer part of this heading” in Edit item first. Its present heading has interests or proxy votes, or is confidential

## Whether the notice covered a sub-item that was added later

part-notice-ask = Did the notice cover this sub-item?
    .why = It was added after the notice was sent. Only business in the notice can be decided{ $cited }.
part-notice-answer = Answer
    .yes = Yes
    .all = Yes, all sub-items
    .no = No
    .was = Covered by the notice
    .was-not = Not in the notice
part-notice-not-listed = This item can be discussed but not decided, because the notice did not cover it{ $cited }.
    .slip = If that is wrong, choose Covered by the notice from the menu.
part-notice-row = Not in the notice, so for discussion only
finding-part-notice-unknown = This sub-item was added later, so this can be decided only if its heading’s notice covered it
    .next = Open the item in Run meeting, and say whether it did.
    .field = If the heading’s notice covered this sub-item, choose Covered by the notice from the menu in Run meeting. This motion needs notice
