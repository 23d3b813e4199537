"""Validate written terms of reference, fill in their blanks and build the `Terms` object that the rules apply.

Start with `reading`; `parts` defines the result. Loading the YAML belongs in `bot.terms`.
"""
