"""Look up who is who in a body, at a meeting or on a decision: who holds a seat, presides, attends or is recused.

It only reads. Start with `body_roles`, `meeting_roles` and `decision_roles`. Changing the membership belongs in
`bot.services.bodies`.
"""
