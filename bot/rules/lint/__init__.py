"""The linter: finds mistakes and surprises in terms of reference before a committee adopts them.

A check belongs here if the terms can be read but may not do what their author meant. Checks that reject a file
altogether belong in `bot.rules.terms`, and the text shown to users is in the message catalogues.

Start with `run`. The checks in `settings` and `wording` only read the terms, and those in `voting` simulate votes with
`trials`. `remarks` lists every kind of remark, with its severity.
"""
