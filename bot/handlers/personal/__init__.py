"""Slack handlers for a person's own affairs: tasks, interests, deputies, calendar and notification settings.

Start with `home`. Absences, deputies and proxies are in `away`.
"""
