"""Slack handlers for the life of a decision: proposing, opening, looking up, signing and ratifying it.

What members do during the vote belongs in `bot.handlers.votes`. Start with `opening`.
"""
