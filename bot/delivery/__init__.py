"""Outbox delivery: render queued messages and send them to Slack or by email.

Rate limits, retries and the check against posting twice belong here. Services decide which messages to queue, and
`bot.views` decides what they say. Start with `outbox`.
"""
