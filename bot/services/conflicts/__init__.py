"""Services for conflicts of interest in a decision or an agenda item: declarations, rulings and their effects.

Start with `declaring_and_ruling`. The standing register of interests belongs in `bot.services.interests`.
"""
