"""The application's use cases. A service is a function that takes a transaction and a command.

It checks permissions, consults `bot.rules`, writes the change and queues outbox messages, all in that transaction.
Services contain no Slack calls, SQL or user-facing text. The packages are layered, in the order given in
`pyproject.toml`. Start with `votes.ballots`.
"""
