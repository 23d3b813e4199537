"""Services for minutes and actions: sending the draft, corrections, approval and distribution.

Start with `minutes`. The document itself is built in `bot.views.papers`.
"""
