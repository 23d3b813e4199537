"""Work out who has to do what by when, and record that a duty is done.

Duties are derived from the terms, meetings and decisions, and are not stored. Start with `tasks`, which collects them
from one module for each subject. Reminding people belongs in `bot.services.reminders`.
"""
