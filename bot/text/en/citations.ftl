## Naming an agenda item inside a sentence

cite-number = { $count ->
    [one] item { $numbers }
   *[other] items { $numbers }
}
cite-title = “{ $title }”
cite-letter = { $count ->
    [one] confidential item { $letters }
   *[other] confidential items { $letters }
}
cite-part = part of { $item }
cite-confidential = a confidential item
cite-after-title = { $title } ({ $item })
    .under = { $title } (under { $item })
item-lettered = Confidential item { $letter }: { $text }
    .alone = Confidential item { $letter }
