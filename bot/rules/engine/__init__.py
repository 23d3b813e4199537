"""The entry point for deciding an outcome, including when some facts are still uncertain.

`decide` applies `bot.rules.decision` to the ways in which those facts could turn out. The other modules reduce the
number of ways that it has to try.
"""
