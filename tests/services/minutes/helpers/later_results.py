from __future__ import annotations

VETO = {"veto": True, "within_days": 10}
