"""Views of a decision itself: its opening form, channel card, result and register entry.

Phrases and buttons that other views reuse for a decision also belong here. Start with `card` and `result`.
"""
