"""Erasing in Slack: the preview, and what is left in the messages and the database afterwards."""

import asyncio
import json

import pytest

from bot.services.conflicts.declaring_and_ruling import DeclareConflict, declare_conflict
from storage.facts import Act
from tests.stories.over_time.helpers.year import played
from tests.support.databases import new_database
from tests.support.simulated import change_account
from tests.support.stories.forms import read_page, read_store, submit, wait_for_confirmation
from tests.support.stories.sent_forms import each_sent_twice
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace, open_workspace
from tests.support.tiers import in_long_tier
from tests.support.traces import find_traces
from tests.support.waiting import LONG_TIMEOUT_SECONDS

SECRETARY, LEAVER, REASON = "U0SECRETARY", "U0DENTAL", "Asked for"
WORDS, INTEREST = "wound-care clinic", "a yak farm"


def _is_editable(message):
    """The demo starts with a member's own greeting, which names the first vote."""
    return not message["ephemeral"] and not message["text"].startswith("Morning everyone.")


def list_messages(workspace):
    """Return every message that the bot can edit, once, by its channel and timestamp."""
    channels = workspace.slack.world.channels.values()
    readers = ((channel.id, user) for channel in channels for user in channel.members if user.startswith("U0"))
    seen = (
        (channel, message)
        for channel, user in dict(readers).items()
        for message in workspace.slack.messages(channel, user)
    )
    return {(channel, message["ts"]): message for channel, message in seen if _is_editable(message)}


def find_in_slack(workspace, *texts):
    messages = list_messages(workspace).values()
    shown = (
        (message, json.dumps([message["text"], message["blocks"]], ensure_ascii=False).lower()) for message in messages
    )
    return [message["text"] for message, content in shown if any(text.lower() in content for text in texts)]


async def wait_for_delivery(workspace):
    store = workspace.demo.bot.store
    async with asyncio.timeout(LONG_TIMEOUT_SECONDS):
        while (await store.backlog(await store.now()))[0]:  # noqa: ASYNC110 - the outbox has no event for this
            await asyncio.sleep(0.1)


async def erase_in_slack(workspace, **values):
    await workspace.slack.command(SECRETARY, CHANNEL, "/quorate erase")
    for entered in ({**values, "reason": REASON}, {}):
        outcome = await submit(workspace, SECRETARY, **entered)
        assert not outcome.errors, outcome.errors
    await wait_for_confirmation(workspace, SECRETARY, "Erased.")


async def test_the_form_previews_first_and_again_after_a_change(tmp_path):
    async with open_prepared_workspace(tmp_path) as workspace:
        with each_sent_twice(workspace.slack):
            await workspace.slack.command(SECRETARY, CHANNEL, "/quorate erase")
            assert workspace.slack.view(SECRETARY)["submit"] == "Preview"
            await submit(workspace, SECRETARY, words="clinic", reason=REASON)
            page = read_page(workspace, SECRETARY)
            assert "This will erase text in" in page
            assert f"Decision {workspace.demo.opened}" in page
            assert workspace.slack.view(SECRETARY)["submit"] == "Erase permanently"

            await submit(workspace, SECRETARY, words=WORDS)
            assert "Nothing was erased, because the form or the record has changed" in read_page(workspace, SECRETARY)
            decision = await read_store(workspace, lambda tx: tx.decision_by_ref(workspace.demo.opened))
            assert WORDS in decision.title.lower()

            await submit(workspace, SECRETARY)
        await wait_for_confirmation(workspace, SECRETARY, "Erased. Your name and reason stay on record.")
        await workspace.card_says(REASON)


@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
@pytest.mark.parametrize("days", [7, *in_long_tier([365])])
async def test_erased_words_and_people_are_nowhere_and_do_not_return(kind, days, tmp_path):
    url = new_database(kind, tmp_path)
    async with open_workspace(url) as workspace:
        slack, store = workspace.slack, workspace.demo.bot.store
        await workspace.tap(LEAVER, "vote.for")
        decision = await read_store(workspace, lambda tx: tx.decision_by_ref(workspace.demo.opened))
        act = Act(team=slack.world.team_id, person=LEAVER)
        conflict = DeclareConflict(act=act, decision=decision.id, kind="financial", nature=f"I own {INTEREST}")
        await store.run(declare_conflict, conflict)
        await workspace.told("U0LEAD", INTEREST)
        await played(workspace, days)
        await slack.command(SECRETARY, CHANNEL, "/quorate appoint")
        left = await submit(workspace, SECRETARY, what="leaves", place="seat:dental", agreed="Huw Bevan’s letter")
        assert not left.errors
        await submit(workspace, SECRETARY)
        await wait_for_delivery(workspace)
        gone = (WORDS, "Huw Bevan", INTEREST)
        assert find_in_slack(workspace, WORDS)
        assert "toldlines.title" in await find_traces(store, slack.world.team_id, url, WORDS)
        before = set(list_messages(workspace))

        await erase_in_slack(workspace, words=WORDS)
        await erase_in_slack(workspace, person=LEAVER)
        await wait_for_delivery(workspace)
        assert find_in_slack(workspace, *gone) == []
        assert set(list_messages(workspace)) == before, "messages are edited, not sent again"

        change_account(slack.world, LEAVER, tz="Europe/Paris")
        await slack.settled()
        await played(workspace, 3)
        assert (await read_store(workspace, lambda tx: tx.person(LEAVER))).zone == "Europe/Paris"
        assert find_in_slack(workspace, *gone) == []
        assert await find_traces(store, slack.world.team_id, url, *gone) == []
        assert (await read_store(workspace, lambda tx: tx.compare_with_log())).problems == ()
