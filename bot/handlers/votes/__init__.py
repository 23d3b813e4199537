"""Slack handlers for taking part in a vote: ballots, proxies, alternates, conflicts of interest and statements.

Start with `voting`, which shows the pattern: build a command from the interaction and run one service.
"""
