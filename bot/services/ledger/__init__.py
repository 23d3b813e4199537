"""Derive what each decision spends and what is left in each budget.

It only reads. Start with `spending`. Entering a budget belongs in `bot.services.decisions`.
"""
