from __future__ import annotations

PLURALS = {"zero", "one", "two", "few", "many", "other"}
