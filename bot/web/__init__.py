"""Everything that listens: Slack's HTTP endpoint, Socket Mode, calendar feeds, downloads, health checks and metrics.

Start with `server`. `portal` is the members' web page, and `slack_connection` builds the Slack client.
"""
