"""The simulated Slack Web API: the methods that the bot calls, response URLs and file uploads.

Start with `dispatch`, which checks each call's token, scopes and arguments and then dispatches it.
"""
