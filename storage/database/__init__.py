"""Database engines and connections for SQLite and PostgreSQL, including group commit and batched reads.

Start with `engine`, the interface that `sqlite` and `postgres` implement. Queries about committees belong in
`storage.queries`.
"""
