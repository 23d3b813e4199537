"""The Alembic revisions, one module for each, numbered in order.

Never edit a released revision. Add a new one.
"""
