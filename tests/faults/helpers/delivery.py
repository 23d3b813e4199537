import re

import pytest

from bot.delivery import outbox as delivery
from bot.delivery import rate_limits
from tests.faults.outbox_harness import PEOPLE
from tests.support.simulated import list_posted

STORM = (
    {"kind": "answer_lost", "probability": 0.1},
    {"kind": "rate_limited", "probability": 0.05, "seconds": 0},
    {"kind": "server_error", "status": 502, "probability": 0.01},
    {"kind": "server_error", "status": 503, "probability": 0.01, "accepted": True},
)


@pytest.fixture
def hurried(monkeypatch):
    """As many messages a second as there is time for: what is proved is who gets what, not how fast."""
    monkeypatch.setattr(rate_limits, "MESSAGES_PER_SECOND", 5000.0)
    monkeypatch.setattr(rate_limits, "MAX_BURST", 5000.0)
    monkeypatch.setattr(delivery, "CHANNEL_PACE_SECONDS", 0.0)
    monkeypatch.setattr(rate_limits, "BUSY_COMMANDS_PER_SECOND", 10**6)


async def storm(office, sends, seed=20261122):
    """Half of the messages are notices and half reminders, for eight people, in the worst of weathers."""
    for rule in STORM:
        office.slack.weather.add(method="chat.postMessage", **rule)
    office.slack.weather.add(method="conversations.*", kind="answer_lost", probability=0.1)
    office.slack.weather.add(method="conversations.history", kind="server_error", status=503, probability=0.02)
    office.slack.weather.change({"seed": seed})
    for start in range(0, sends, 200):
        numbers = range(start, min(start + 200, sends))
        await office.post(*[(f"n{n}", PEOPLE[n % 8]) for n in numbers if n % 2 == 0])
        await office.post(*[(f"r{n}", PEOPLE[n % 8]) for n in numbers if n % 2], reminder=True)
    await office.idle()
    stormed = {row["key"]: row["id"] for row in await office.owed("key", "id") if re.match("[nr][0-9]", row["key"])}
    came = office.came()
    notices = {came[ident] for key, ident in stormed.items() if key[0] == "n"}
    doubled = {ident for ident, times in came.items() if times > 1}
    posted = [e for e in list_posted(office.slack.ledger) if e.metadata["event_payload"]["parcel"] in doubled]
    history = [(e.number, round(e.at, 2), e.metadata["event_payload"]["parcel"], e.user, e.answered) for e in posted]
    reminders = [came[ident] for key, ident in stormed.items() if key[0] == "r"]
    assert len(stormed) == sends
    assert notices == {1}, f"a notice came not at all, or more than once: {history}"
    assert set(reminders) == {1}, f"a reminder came not at all, or more than once: {history}"
    assert office.errors["no_answer"] > sends * 0.05, "hardly an answer was lost: nothing is proved"
    assert office.errors["ratelimited"] > sends * 0.02
    assert office.errors["http_502"] + office.errors["http_503"]
