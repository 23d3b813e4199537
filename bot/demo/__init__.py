"""The demo: the bot in a simulated Slack workspace, with sample committees. `quorate serve` never loads it.

Start with `app`. Its past is in `history.yaml` and its tours are in `tours.yaml`.
"""
