"""Render read models as Slack messages, modals and documents.

A view takes data and `Words`, and does no I/O. The packages are layered, in the order given in `pyproject.toml`. Start
with `messages`, which renders each kind of outbox message with the view that `@renders` it.
"""
