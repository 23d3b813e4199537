"""The entry point for deciding an outcome, including when some facts are still uncertain.

Start with `decide`, which applies `bot.rules.decision` to the ways in which those facts could turn out. `scenarios`
reduces the number of ways that it has to try.
"""
