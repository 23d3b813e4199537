"""Parsers for what people type, paste or upload, in English and Welsh: dates, amounts, addresses and references.

A parser accepts input that has only one possible meaning. It never guesses between two.
"""
