### What a refusal rests on, if it is not simply a clause.

cited-reading = { " " }(Quorate’s reading of { $kind ->
    [named] { $clause }
    [several] clauses { $clause }
   *[one] clause { $clause }
 })
basis-default = This is a default, which the { $chair } or secretary can change.
basis-safeguard = This is Quorate’s own rule, and can’t be changed.
