"""The linter: finds mistakes and surprises in terms of reference before a committee adopts them.

A check belongs here if the terms can be read but may not do what their author meant. Checks that reject a file
altogether belong in `bot.rules.terms`, and the text shown to users is in the message catalogues. Nothing here does I/O.

- `run`: the entry point, used by `quorate lint` and by set-up.
- `remarks`: every kind of remark, with its severity.
- `settings`, `wording`, `settings` and `settings`: checks that only read the terms.
- `voting`: checks that simulate votes, using the voting patterns of `trials` and the verdicts of `trials`.
"""
