"""Services for the life of a decision: proposal, opening, reminders, closing, casting vote and signature.

Budgets, and objections that can change a closed decision, are also here. Start with `opening` and `closing`. Casting a
ballot belongs in `bot.services.votes`.
"""
