"""Shared look-ups of who is who: seat holders, who presides, who is present and who is recused.

Other services use them to find a person's role. Start with `in_body`, `on_decision` and `at_meeting`. Changing the
membership belongs in `bot.services.bodies`.
"""
