"""Services that scheduled jobs run when a decision's time is up.

`decisions` closes or extends a vote, `decisions` ends a veto period, and `decisions` passes an undecided matter to the
parent body. They combine several lower layers. The close itself is in `bot.services.decisions.closing`.
"""
