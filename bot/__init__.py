"""Quorate: a Slack bot that enforces a committee's terms of reference. Start reading at `bot/app.py`."""

import zoneinfo

zoneinfo.reset_tzpath(())  # Use the pinned tzdata package, not the system's time zones.
