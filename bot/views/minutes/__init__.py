"""Slack views and emails about minutes: the draft, corrections, copies and actions.

Start with `minutes`. The minutes as a document belong in `bot.views.papers`.
"""
