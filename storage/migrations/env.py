"""Alembic's entry point, which runs the revisions inside the transaction of the connection that it is given."""

from alembic import context

from storage.facts.base import METADATA

context.configure(connection=context.config.attributes["connection"], target_metadata=METADATA, render_as_batch=True)
context.run_migrations()
