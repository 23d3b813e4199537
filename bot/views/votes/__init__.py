"""Views for the people who take part in a decision: requests, receipts, refusals, forms and explanations.

They build on `bot.views.decisions`. Start with `reminders` and `receipts`.
"""
