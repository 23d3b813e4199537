"""A cluster with its twelve members and a financial decision open for votes, for tests that start from there."""

from datetime import timedelta
from pathlib import Path

from bot.adoption import adopt, read_bodies
from bot.demo import app
from bot.rules.facts.record import Channel
from bot.services.bodies.adoption import Adopted
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import Opened, open_decision
from bot.terms.strict_yaml import read_yaml
from storage.facts import Act
from storage.store import Store
from tests.support.clock import read_now


async def open_cluster(store: Store, team: str) -> str:
    """Adopt the demo's cluster in `team`, start a vote that stays open for months, and return its ID.

    It closes at noon, so that its reminders are outside quiet hours even if the clocks change that night.
    """
    story = read_yaml(app.STORY.read_text(encoding="utf-8"), "demo.yaml").data
    bodies = [body | {"meetings": []} for body in story["bodies"] if body["key"] == "cluster"]
    (adopted,) = await adopt(store, team, read_bodies({"bodies": bodies}), Path("bot"))
    assert isinstance(adopted, Adopted), adopted
    opened = await store.run(
        open_decision,
        OpenDecision(
            act=Act(team=team, person="U0LEAD", request="", via="test"), body=adopted.body, title="A clinic", text="Why",
            decision_class="financial", channel=Channel.REMOTE, amount="12500", time="12:00",
            date=(read_now().date() + timedelta(days=300)).isoformat(), can_ask=True,
        ),
    )  # fmt: skip
    assert isinstance(opened, Opened), opened
    return opened.decision
