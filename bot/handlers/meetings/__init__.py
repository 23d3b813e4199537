"""Slack handlers for meetings: calling one, its agenda and attendance, running it, and its minutes.

Start with `calling`, then `running`.
"""
