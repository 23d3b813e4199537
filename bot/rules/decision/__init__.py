"""The steps that decide an outcome: who may vote, quorum, majority, ties, and the stages around a vote.

Start with `outcome`, which combines them when every fact is known. Other layers get an outcome from `bot.rules.engine`,
which also handles uncertain facts.
"""
