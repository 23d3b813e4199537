"""Helpers that all services share: permissions, visibility, refusals, form fields and queueing messages.

This is the lowest layer of the services, and imports none of the others. Start with `permissions`.
"""
