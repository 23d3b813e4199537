"""The value types that all rules share: their input, their results and the conditions that they evaluate.

`record` holds the facts of a decision and `findings` the result of a rule. Stored rows belong in `storage.facts`.
"""
