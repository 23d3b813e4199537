from __future__ import annotations

WALES = "\U0001f3f4\U000e0067\U000e0062\U000e0077\U000e006c\U000e0073\U000e007f"
NURSE, FAMILY, HEART = "👩\u200d⚕️", "👨\u200d👩\u200d👧", "❤️\u200d🔥"
WHOLE = (WALES, NURSE, FAMILY, HEART, "👍🏽", "🇬🇧", "e\u0301")
