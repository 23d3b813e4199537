from pathlib import Path

TERMS = Path(__file__).parents[4] / "bot/terms"
