from pathlib import Path

HERE = Path(__file__).parents[1]
CASES = sorted(HERE.glob("*-cases.yaml"))
