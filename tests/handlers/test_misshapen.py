"""What is signed and yet not as Slack makes it: a plain no. The log tells that it came, and nothing of it."""

import aiohttp
import pytest

from bot.app import Quorate
from bot.runtime.settings import Settings
from tests.bench import SECRET, TEAM
from tests.bench.servers import stand_in
from tests.support.databases import sqlite_url
from tests.support.faults.slack_requests import form, signed, tap

CANARY = "canary-7Q3F"
EVENT = {"type": "event_callback", "team_id": TEAM, "event_id": "Ev1", "event": {"type": "user_change"}}
KINDS = {
    "a tap": (tap("U0GP", "vote.for", "D1", at=1), ("user", "team", "actions")),
    "a form": (form("U0GP", "decision.open", "D1", at=1, title="x"), ("user", "team", "view")),
    "an event": (EVENT, ("event", "authorizations")),
}
WRONG = (CANARY, [CANARY], 5, True)


@pytest.fixture
async def bot(tmp_path):
    settings = Settings(
        slack_bot_token="xoxb-faults", slack_signing_secret=SECRET, slack_api_url=await stand_in(0), quorate_port=0,
        database_url=sqlite_url(tmp_path), quorate_sweep_seconds=60,
    )  # fmt: skip
    made = Quorate(settings)
    await made.start()
    yield made
    await made.stop()


@pytest.mark.provokes("incident")
@pytest.mark.parametrize("kind", KINDS)
async def test_a_payload_with_something_else_in_its_place_is_401_and_the_log_has_a_number_and_none_of_it(
    bot, kind, capfd
):
    whole, parts = KINDS[kind]
    capfd.readouterr()
    async with aiohttp.ClientSession() as session:
        for part in parts:
            for wrong in WRONG:
                raw, headers = signed({**whole, part: wrong})
                async with session.post(bot.url + "/slack/events", data=raw, headers=headers) as answer:
                    assert answer.status == 401, (part, wrong)
    said = "".join(capfd.readouterr())
    assert said.count("incident=") == len(parts) * len(WRONG)
    assert CANARY not in said
