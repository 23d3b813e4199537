"""The main job, whole, through Slack's protocol: a remote financial decision from opening to ratification."""

import asyncio
import io

import pytest

from bot.cli import records
from tests.stories.reminders import REQUEST
from tests.support.databases import postgres_url, sqlite_url
from tests.support.simulated import list_dms
from tests.support.stories.workspace import CHANNEL, open_workspace, shown
from tests.support.stories.years import YEAR

WAYS = [
    "sqlite-http",
    pytest.param("sqlite-socket", marks=pytest.mark.e2e),
    pytest.param("postgres-http", marks=pytest.mark.postgres),
]


@pytest.fixture(params=WAYS)
async def workspace(request, tmp_path):
    url = postgres_url() if request.param.startswith("postgres") else sqlite_url(tmp_path)
    async with open_workspace(url, socket=request.param.endswith("socket")) as open_one:
        open_one.database = url
        yield open_one


async def test_a_remote_financial_decision_from_opening_to_ratification(workspace):
    await workspace.card_says("5 of 12 have voted")
    await _vote_and_change(workspace)
    await _conflict(workspace)
    await _alternate(workspace)
    await _proxy(workspace)
    await _outsiders(workspace)
    await _reminder(workspace)
    await _close(workspace)
    await _sign_and_ratify(workspace)
    await _register_and_proof(workspace)


async def _vote_and_change(workspace):
    await workspace.tap("U0THIRDSECTOR", "vote.against")
    receipt = await workspace.told("U0THIRDSECTOR", "Vote recorded")
    assert "gainst" not in receipt["text"], "a notification tells no choice"
    assert "You voted Against" in shown(receipt)
    await workspace.card_says("6 of 12 have voted")
    await workspace.tap("U0THIRDSECTOR", "vote.for")
    await workspace.until(
        lambda: "You voted For" in shown(list_dms(workspace.slack, "U0THIRDSECTOR")[-1]), "the new vote"
    )
    assert len(list_dms(workspace.slack, "U0THIRDSECTOR")) == 1, "a receipt replaces the one before it"
    assert "6 of 12" in workspace.card()["text"]


async def _conflict(workspace):
    await workspace.tap("U0DENTAL", "vote.for")
    await workspace.card_says("7 of 12 have voted")
    await workspace.tap("U0DENTAL", "conflict.declare")
    outcome = await workspace.fill_in("U0DENTAL", kind="financial", nature="My practice would rent the room out.")
    assert outcome.result == "clear"
    await workspace.answer("U0LEAD", "My practice would rent", "conflict.rule.speak")
    await workspace.told("U0DENTAL", "no longer counts")
    card = await workspace.card_says("of 11")
    assert "Huw Bevan has declared an interest and can’t vote." in card["text"]
    await workspace.tap("U0DENTAL", "vote.for")
    refused = await workspace.told("U0DENTAL", "Your vote was not recorded")
    assert "3.2.7" in refused["text"]


async def _alternate(workspace):
    await workspace.tap("U0OPTOMETRY", "away.open")
    await workspace.fill_in("U0OPTOMETRY", person="U0ALTERNATE1")
    message = await workspace.until(
        lambda: next(
            (m for m in list_dms(workspace.slack, "U0ALTERNATE1") if "alternate.accept" in workspace.slack.actions(m)),
            None,
        ),
        "an offer",
    )
    await workspace.slack.press(
        "U0ALTERNATE1", workspace.slack.dm_channel("U0ALTERNATE1"), message["ts"], "alternate.accept"
    )
    await workspace.until(lambda: list_dms(workspace.slack, "U0OPTOMETRY"), "the member hears of it")
    await workspace.tap("U0ALTERNATE1", "vote.for")
    await workspace.told("U0ALTERNATE1", "Vote recorded")


async def _proxy(workspace):
    await workspace.tap("U0PHARMACY", "away.open")
    await workspace.ask_proxy("U0PHARMACY", holder="U0DEVELOPMENTMANAGER", instruction="for")
    await workspace.told("U0DEVELOPMENTMANAGER", "it is cast automatically")
    await workspace.until(lambda: list_dms(workspace.slack, "U0PHARMACY"), "the grantor hears of it")


async def _outsiders(workspace):
    before = (await workspace.card_says("8 of 11"))["text"]
    for outsider, clause in (("U0FINANCE", "2.2"), ("U0GUEST", "2.2"), ("U0STRANGER", "2.2")):
        await workspace.tap(outsider, "vote.for")
        refused = await workspace.told(outsider, "Your vote was not recorded")
        assert clause in refused["text"]
    assert workspace.card()["text"] == before


async def _reminder(workspace):
    """An instructed proxy is a vote: its grantor owes none. Neither does anybody who answered or is recused."""
    owing = ("U0AHP", "U0MENTALHEALTH", "U0DEVELOPMENTMANAGER")
    others = ("U0GP", "U0DENTAL", "U0OPTOMETRY", "U0FINANCE", "U0THIRDSECTOR", "U0PHARMACY", "U0ALTERNATE1")
    await workspace.move(seconds=1, settle=True)
    earlier = {message["ts"] for person in (*owing, *others) for message in list_dms(workspace.slack, person)}

    def list_reminders(person):
        """The first request reads the same as a reminder, so it is left out."""
        return [m for m in list_dms(workspace.slack, person) if m["ts"] not in earlier and REQUEST in shown(m)]

    await workspace.move(moment=next(one for one in await workspace.moments() if one.endswith(":1d")), settle=True)
    for person in owing:
        (reminder,) = await workspace.until(lambda person=person: list_reminders(person), f"a reminder to {person}")
        await workspace.slack.press(person, workspace.slack.dm_channel(person), reminder["ts"], "vote.for")
        await workspace.told(person, "Vote recorded")
    assert [person for person in others if list_reminders(person)] == []


async def _close(workspace):
    close = next(one for one in await workspace.moments() if one.endswith(":close"))
    await workspace.move(moment=close)
    result = await workspace.said("to sign by")
    assert "Alun Griffiths to sign by" in result["text"]
    await workspace.tap("U0GP", "decision.explain")
    explained = str(workspace.slack.view("U0GP"))
    for words in ("3.2.4", "3.1.1", "3.2.7", "75% of 11 is 8.25, so 9 were needed"):
        assert words in explained, words
    assert "vote.for" not in workspace.slack.actions(workspace.card())


async def _sign_and_ratify(workspace):
    message = await workspace.until(
        lambda: next(
            (m for m in list_dms(workspace.slack, "U0SIGNATORY") if "signature.sign" in workspace.slack.actions(m)),
            None,
        ),
        "a request to sign",
    )
    await workspace.slack.press(
        "U0SIGNATORY", workspace.slack.dm_channel("U0SIGNATORY"), message["ts"], "signature.sign"
    )
    await workspace.said("Signed by Alun Griffiths")
    told = await workspace.told("U0LEAD", "Carried, not yet final")
    await workspace.until(
        lambda: all(
            "to sign by" not in m["text"] for m in list_dms(workspace.slack, "U0LEAD") if m["ts"] == told["ts"]
        ),
        "the proposer's own message that it is signed",
    )

    state = await workspace.move(seconds=60)
    meeting = next(one for one in state["moments"] if one["label"] == "To the next meeting (cluster)")
    await workspace.move(moment=meeting["id"])
    await workspace.told("U0LEAD", "is due to start")
    await workspace.move(seconds=4 * 24 * 3600)
    prompt = await workspace.until(
        lambda: next(
            (m for m in list_dms(workspace.slack, "U0LEAD") if "ratification.record" in workspace.slack.actions(m)),
            None,
        ),
        "a ratification prompt",
    )
    await workspace.slack.press("U0LEAD", workspace.slack.dm_channel("U0LEAD"), prompt["ts"], "ratification.record")
    blocks = workspace.slack.view("U0LEAD")["blocks"]
    outcome = next(block["block_id"] for block in blocks if block.get("block_id", "").startswith("outcome."))
    alone = await workspace.fill_in("U0LEAD", present=["lead"], **{outcome: "consensus"})
    assert "6 were needed for a quorum" in alone.errors["present"]
    there = ["lead", "gp", "pharmacy", "nursing", "ahp", "optometry"]
    await workspace.fill_in("U0LEAD", present=there, **{outcome: "votes"})
    assert "Who voted against?" in str(workspace.slack.view("U0LEAD"))
    await workspace.fill_in("U0LEAD", present=there, **{outcome: "votes"})
    assert "Was this agreed by consensus?" in str(workspace.slack.view("U0LEAD"))  # Six votes are not 75%.
    await workspace.fill_in(
        "U0LEAD", present=there, **{outcome: "votes", outcome.replace("outcome", "was_consensus"): "by-consensus"}
    )
    await workspace.said("Carried and final")


async def _register_and_proof(workspace):
    answer = await workspace.slack.command("U0GP", CHANNEL, "/quorate decisions")
    assert answer is not None
    home = await workspace.slack.home("U0GP")
    assert home is not None
    out, err = io.StringIO(), io.StringIO()
    status = await asyncio.to_thread(
        records.explain, f"cluster-{YEAR}-1", database=workspace.database, out=out, err=err
    )
    assert (status, err.getvalue()) == (0, "")
    assert "3.2.4" in out.getvalue()
    status = await asyncio.to_thread(records.verify, "", database=workspace.database, out=out, err=err)
    assert (status, err.getvalue()) == (0, "")
