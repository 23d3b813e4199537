"""The checks of `quorate doctor`: the database, the Slack workspace and the public address.

Each problem is reported with its fix. Start with `run`.
"""
