"""Queries for a body's exported tables: decisions, spending, interests, attendance and deputies.

Each is limited to what its reader may see. Start with `registers`. The layout belongs in `bot.views.papers`.
"""
