"""Services that decide who is notified and when: reminders of duties, daily digests and calendars.

Start with `reminders`. `periodic_check` works out when a body next needs checking, and `preferences` applies each
person's settings. Reminders to vote are in `bot.services.decisions.reminders`.
"""
