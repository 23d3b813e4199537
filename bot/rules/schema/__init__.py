"""The pydantic models of a terms of reference file, exactly as it is written.

A slot is one key of that file. Start with `form`, the top-level model. Checks across slots and derived values belong in
`bot.rules.terms`.
"""
