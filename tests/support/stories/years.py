"""The fixed start time of every story, well away from the year's end, holidays and clock changes."""

from datetime import UTC, datetime

START = datetime(2026, 11, 24, 9, 0, tzinfo=UTC)
YEAR = START.year
"""The year that appears in the references of the decisions that stories open."""
