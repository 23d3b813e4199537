"""Block Kit validation, so that the simulator rejects messages and views that break Slack's limits.

Start with `surfaces`.
"""
