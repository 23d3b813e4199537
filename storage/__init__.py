"""Persistence on SQLite or PostgreSQL: transactions, the audit log, the inbox and the outbox.

Start with `store`, which runs each service in one transaction, and `transaction`, which is all that a service sees of
the database. SQL belongs in this package only. `message_kinds` declares each kind of outbox message.
"""
