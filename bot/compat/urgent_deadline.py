"""Old constants from when an urgent vote ran to 5pm by default."""

from __future__ import annotations

from datetime import timedelta

END_OF_DAY = 17
TIME_TO_ANSWER = timedelta(hours=2)
