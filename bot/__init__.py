"""Quorate: a Slack bot that enforces a committee's terms of reference. Start reading at `bot/app.py`."""

import sys
import zoneinfo

from bot.moved import Finder, add_old_names

zoneinfo.reset_tzpath(())  # Use the pinned tzdata package, not the system's time zones.
sys.meta_path.insert(0, Finder())
add_old_names(__name__)
