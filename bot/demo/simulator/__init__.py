"""A simulated Slack workspace with a browser interface, used by the demo and the tests.

The bot connects to it as it would to Slack, over HTTP or Socket Mode. It must not import the bot's own layers. Start
with `server`.
"""

from bot.demo.simulator.server import SlackSimulator

__all__ = ["SlackSimulator"]
