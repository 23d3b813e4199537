"""Slack handlers for a person's own affairs: tasks, interests, deputies, calendar and notification settings."""
