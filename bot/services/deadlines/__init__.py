"""Services that scheduled jobs run when a decision's time is up.

`due_votes` closes or extends a vote, `vetoes` ends a veto period, and `referring` passes an undecided matter to the
parent body. They combine several lower layers. The close itself is in `bot.services.decisions.closing`.
"""
