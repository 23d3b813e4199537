"""`quorate doctor --live`: tests Quorate's assumptions about Slack in a private channel of a real workspace.

Start with `run`. The report names no workspace, channel or person, so that it can be pasted into a bug report.
"""
