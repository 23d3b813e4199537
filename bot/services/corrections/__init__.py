"""Correct the record of a closed meeting, and count its business again.

Start with `drafts`. `applying` makes a set of changes, and a preview is the same code in a transaction that is rolled
back. Corrections to the notes alone are in `bot.services.minutes.corrections`.
"""
