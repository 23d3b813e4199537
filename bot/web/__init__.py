"""Everything that listens: Slack's HTTP endpoint, Socket Mode, calendar feeds, downloads, health checks and metrics."""
