"""Find the sentences that state each rule.

Start with `find`.
"""
