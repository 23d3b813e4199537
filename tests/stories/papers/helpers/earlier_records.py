from __future__ import annotations

HEAD = ["Decision", "Date", "Amount (£000)", "Proposer"]
