"""Scheduling rules: notice periods, proposed meeting dates, due dates of duties and yearly confirmations.

Plain date arithmetic belongs in `bot.rules.days`.
"""
