"""The in-memory state of the simulated workspace: users, channels, messages, modals and files.

Start with `world`. `call_log` records the calls that were accepted, so that tests can detect lost or repeated messages.
"""
