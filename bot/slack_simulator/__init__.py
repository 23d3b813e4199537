"""A workspace that stands for Slack, in which a body practises before it goes live."""

from bot.slack_simulator.server import SlackSimulator

__all__ = ["SlackSimulator"]
