"""Services for conflicts of interest in a decision or an agenda item: declarations, rulings and their effects.

Start with `on_decisions`. The standing register of interests belongs in `bot.services.interests`.
"""
