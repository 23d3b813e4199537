"""Restoring a backup: work out what was lost, keep protections in force, hold committees and tell people.

`comparison` reads the restored and the replaced database, and returns the steps that the other modules carry out.
`holds` pauses a committee until an officer accepts the loss, in `acceptance`.
"""
