"""Services for taking part in a vote: ballots, proxies, consensus, statements and votes recorded for a member.

Start with `ballots`. Opening and closing the vote belong in `bot.services.decisions`.
"""
