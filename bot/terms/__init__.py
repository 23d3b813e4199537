"""Load terms of reference from YAML. The shipped terms, their JSON Schema and public holidays are also here.

Start with `reading`. `cases` tests terms against examples, and `interview` writes new terms from a committee's own
document. Interpreting the terms belongs in `bot.rules.terms`, which does no I/O.
"""
