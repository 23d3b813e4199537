from dataclasses import dataclass
from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from storage.facts import Act
from storage.facts.around_meetings import ViewShared
from tests.stories.reminders import REQUEST, open_vote_from_digest
from tests.support.simulated import list_dms
from tests.support.storage.looking import list_open_decisions
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace, shown

MEMBER, DEPUTY, HOLDER, CHAIR = "U0OPTOMETRY", "U0ALTERNATE1", "U0DEVELOPMENTMANAGER", "U0LEAD"


@dataclass(frozen=True)
class Look:
    act: Act


class Away:
    """One workspace, with the IDs of the Cluster, its open vote and its next meeting."""

    def __init__(self, workspace, body, decision, meeting):
        self.workspace, self.slack = workspace, workspace.slack
        self.body, self.decision, self.meeting = body, decision, meeting
        self.targets = {"vote": f"vote:{decision.id}", "meeting": f"meeting:{meeting.id}", "period": "period"}
        self.last_day = (meeting.held_at.date() + timedelta(days=1)).isoformat()

    async def query(self, look):
        act = Act(team=self.body.team, person="", request="", via="test")
        return await self.workspace.demo.bot.store.read(lambda tx, _: look(tx), Look(act))

    async def press(self, user, action, value):
        """Press a button as it is on a message that any version has posted."""
        element = {"type": "button", "action_id": action, "value": value, "text": {"type": "plain_text", "text": "Go"}}
        posted = await self.workspace.demo.bot.client.chat_postMessage(
            channel=user, text="Go", blocks=[{"type": "actions", "elements": [element]}]
        )
        await self.slack.press(user, posted["channel"], posted["ts"], action)

    async def enter(self, user, way):
        while self.slack.view(user):
            await self.slack.close(user)
        if way.startswith("/"):
            await self.slack.command(user, CHANNEL, f"/quorate {way[1:]}")
        elif way == "card":
            await self.workspace.tap(user, "away.open")
        elif way == "home":
            await self.slack.home(user)
            await self.slack.press_view(user, "away.open", home=True)
        elif way == "request":
            await self.workspace.answer(user, REQUEST, "away.open")
        elif way == "digest":
            await open_vote_from_digest(self.workspace, user)
            await self.slack.press_view(user, "away.open")
        else:
            action, value = way.split()
            ids = {"BODY": self.body.id, "VOTE": self.decision.id, "MEETING": self.meeting.id}
            await self.press(user, action, ids.get(value) or self.targets.get(value, value))

    def presets(self, user):
        """Return what the form was drawn for: the committee, the absence and the cover."""
        return self.slack.view(user)["private_metadata"].split()

    def fields(self, user):
        blocks = self.slack.view(user)["blocks"]
        return {block["block_id"].partition("~")[0]: block for block in blocks if block["type"] == "input"}

    async def choose(self, user, **choices):
        for name, value in choices.items():
            if value not in self.presets(user):
                await self.slack.press_view(user, "away.change", value, block_id=self.fields(user)[name]["block_id"])

    async def send(self, user, **values):
        fields = self.fields(user)
        return await self.slack.submit(user, {fields[name]["block_id"]: value for name, value in values.items()})

    def read_rows(self, tx):
        vote, meeting = self.decision.id, self.meeting.id
        stored = {
            "deputies": [(n.nominated_by, n.person, n.state) for n in tx.nominations(decision=vote)],
            "proxies": [(p.lodged_by, p.holder_person, p.instruction, p.state) for p in tx.proxies(vote)],
            "mandates": [
                (m.given_by, m.kind, m.person, m.meeting == meeting, m.ends_at is not None, m.instruction)
                for m in tx.mandates(self.body.id)
            ],
            "apologies": [p.person for p in tx.presences(meeting) if p.state == "apologies"],
            "views": [(v.person, v.words) for v in (*tx.statements(vote), *tx.all(ViewShared, meeting=meeting))],
        }
        return {name: rows for name, rows in stored.items() if rows}

    async def stored(self):
        return await self.query(self.read_rows)

    async def confirmed(self, user, words):
        def find():
            messages = [*self.slack.messages(CHANNEL, user), *list_dms(self.slack, user)]
            return next((message for message in reversed(messages) if words in shown(message)), None)

        return await self.workspace.until(find, f"{words!r} to {user}")


@pytest.fixture
async def away(tmp_path):
    async with open_prepared_workspace(tmp_path) as workspace:
        store = workspace.demo.bot.store
        body = next(body for body in await store.bodies() if body.channel == CHANNEL)
        decision = next(decision for decision in await list_open_decisions(store) if decision.body == body.id)
        act = Act(team=body.team, person="", request="", via="test")
        meeting = await store.read(lambda tx, _: tx.meetings(body.id, after=tx.now())[0], Look(act))
        yield Away(workspace, body, decision, meeting)


TASKS = {
    ("vote", "deputy"): ({"person": DEPUTY}, {"deputies": [(MEMBER, DEPUTY, "offered")]}),
    ("vote", "proxy"): (
        {"holder": HOLDER, "instruction": "against"},
        {"proxies": [(MEMBER, HOLDER, Choice.AGAINST, "accepted")]},
    ),
    ("vote", "none"): ({"words": "Parking"}, {"views": [(MEMBER, "Parking")]}),
    ("meeting", "deputy"): (
        {"person": DEPUTY, "words": "Parking"},
        {
            "mandates": [(MEMBER, "alternate", DEPUTY, True, False, None)],
            "apologies": [MEMBER],
            "views": [(MEMBER, "Parking")],
        },
    ),
    ("meeting", "proxy"): (
        {"holder": HOLDER},
        {"mandates": [(MEMBER, "proxy", HOLDER, True, False, None)], "apologies": [MEMBER]},
    ),
    ("meeting", "none"): ({}, {"apologies": [MEMBER]}),
    ("period", "deputy"): (
        {"person": DEPUTY},
        {"mandates": [(MEMBER, "alternate", DEPUTY, False, True, None)], "apologies": [MEMBER]},
    ),
    ("period", "proxy"): (
        {"holder": HOLDER},
        {"mandates": [(MEMBER, "proxy", HOLDER, False, True, None)], "apologies": [MEMBER]},
    ),
    ("period", "none"): ({}, {"apologies": [MEMBER]}),
}
