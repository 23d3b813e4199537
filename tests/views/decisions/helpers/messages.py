from __future__ import annotations

VOTING = ["vote.for", "vote.against", "vote.abstain"]
