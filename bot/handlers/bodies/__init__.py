"""Slack handlers that set up and administer a body: terms, members, channel, budgets and languages.

The event for an uninstalled app is also handled here. Set-up starts in `setup`.
"""
