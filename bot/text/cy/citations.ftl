## Naming an agenda item inside a sentence. Each name starts with a vowel, so that it never needs a mutation.

cite-number = { $count ->
    [one] eitem { $numbers }
   *[other] eitemau { $numbers }
}
cite-title = eitem “{ $title }”
cite-letter = { $count ->
    [one] eitem gyfrinachol { $letters }
   *[other] eitemau cyfrinachol { $letters }
}
cite-part = is-eitem o { $item }
cite-confidential = eitem gyfrinachol
cite-after-title = { $title } ({ $item })
    .under = { $title } (o dan { $item })
item-lettered = Eitem gyfrinachol { $letter }: { $text }
    .alone = Eitem gyfrinachol { $letter }
