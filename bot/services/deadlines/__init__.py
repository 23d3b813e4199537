"""Services that scheduled jobs run when a time is up.

Start with `decisions`, which closes or extends a vote, ends a veto period and passes an undecided matter to the parent
body. `cover_periods` acts when a deputy's or proxy's period begins or ends. The close itself is in
`bot.services.decisions.closing`.
"""
