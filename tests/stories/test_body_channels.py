"""A body keeps on deciding when something happens to its channel or its card."""

import pytest

from storage.facts.acts import Outbox
from storage.store import Store
from tests.support.faults.slack_requests import rows
from tests.support.holding import hold, hold_calls, hold_deliveries
from tests.support.simulated import list_dms, remove_message
from tests.support.stories.body_set_up import GENERAL, workspace
from tests.support.stories.workspace import CHANNEL, shown
from tests.support.stories.years import YEAR

__all__ = ["workspace"]


@pytest.mark.provokes("undeliverable")
async def test_when_the_channel_is_archived_the_vote_goes_on_by_direct_message(workspace):
    world = workspace.slack.stage.world
    world.archive(world.channels[CHANNEL], "U0SECRETARY")
    await workspace.told("U0SECRETARY", "is archived")
    await workspace.answer("U0DENTAL", "can’t post in the committee’s channel, so vote here", "vote.for")
    await workspace.told("U0DENTAL", "Vote recorded")
    world.archive(world.channels[CHANNEL], "U0SECRETARY", archived=False)
    await workspace.told("U0SECRETARY", "was restored without Quorate")
    assert not [m for m in list_dms(workspace.slack, "U0SECRETARY") if "Quorate can post in" in m["text"]]
    world.join(world.channels[CHANNEL], world.app.bot_user)
    await workspace.told("U0SECRETARY", "Quorate can post in")
    await workspace.card_says("6 of 12 have voted")
    assert not [m for m in list_dms(workspace.slack, "U0SECRETARY") if "was removed from the channel" in m["text"]]


@pytest.mark.provokes("undeliverable")
async def test_a_channel_that_is_archived_twice_in_a_day_is_told_twice(workspace):
    world = workspace.slack.stage.world
    for times in (1, 2):
        world.archive(world.channels[CHANNEL], "U0SECRETARY")
        await workspace.until(lambda times=times: len(_told(workspace, "is archived")) == times, "the news")
        world.archive(world.channels[CHANNEL], "U0SECRETARY", archived=False)
        world.join(world.channels[CHANNEL], world.app.bot_user)
        await workspace.until(
            lambda times=times: len(_told(workspace, "Quorate can post in")) == times, "the good news"
        )


def _told(workspace, words):
    return [one for one in list_dms(workspace.slack, "U0SECRETARY") if words in one["text"]]


SHARED = "is now shared with another workspace"


async def _hear_before_the_vote(workspace, place, ts):
    workspace.slack.world.share(place)
    await workspace.told("U0SECRETARY", SHARED)
    await workspace.slack.press("U0DENTAL", place.id, ts, "vote.for")


async def _hear_during_the_redraw(workspace, place, ts):
    with hold_calls("chat.update", count=2) as held:
        await workspace.slack.press("U0DENTAL", place.id, ts, "vote.for")
        await workspace.until(lambda: len(held) == 2, "the receipt and the card on their way")
        workspace.slack.world.share(place)
        await workspace.told("U0SECRETARY", SHARED)


async def _hear_before_the_failure_is_stored(workspace, place, ts):
    with hold(Store, "dead_letter", lambda *_: True):
        with hold_deliveries("events_api", count=2) as held:
            workspace.slack.world.share(place)
            await workspace.until(lambda: len(held) == 2, "both events")
            await workspace.slack.press("U0DENTAL", place.id, ts, "vote.for")
            await workspace.told("U0SECRETARY", "can’t be found")
        await workspace.told("U0SECRETARY", SHARED)


async def _hear_after_the_failure(workspace, place, ts):
    with hold_deliveries("events_api", count=2) as held:
        workspace.slack.world.share(place)
        await workspace.until(lambda: len(held) == 2, "both events")
        await workspace.slack.press("U0DENTAL", place.id, ts, "vote.for")
        await workspace.until(lambda: rows(workspace.demo.bot.store, Outbox, "id", state="buried"), "the failure")


@pytest.mark.provokes("undeliverable")
@pytest.mark.parametrize(
    ("share_and_vote", "missed"),
    [
        (_hear_before_the_vote, False),
        (_hear_during_the_redraw, False),
        (_hear_before_the_failure_is_stored, True),
        (_hear_after_the_failure, True),
    ],
)
async def test_when_a_private_channel_is_shared_its_body_goes_on_there_under_its_new_id(
    workspace, share_and_vote, missed
):
    await workspace.move(seconds=1, settle=True)
    card = await workspace.card_says("5 of 12 have voted")
    slack, place = workspace.slack, workspace.slack.world.channels[CHANNEL]
    place.private = True
    await slack.settled()  # An earlier event would be held in place of the two about sharing.
    await share_and_vote(workspace, place, card["ts"])
    await workspace.told("U0SECRETARY", SHARED)
    await workspace.until(
        lambda: ["6 of 12" in one["text"] for one in slack.messages(place.id, "U0LEAD") if "have voted" in one["text"]] == [True],
        "the one card, drawn anew",
    )  # fmt: skip
    await workspace.move(seconds=1, settle=True)
    assert bool(_told(workspace, "Quorate can post in")) is bool(_told(workspace, "can’t be found")) is missed
    assert not _told(workspace, "did not reach the channel")
    done = await slack.command("U0SECRETARY", place.id, "/quorate decisions")
    assert "cluster-" in done.body


async def test_when_the_bot_is_removed_officers_learn_and_the_card_comes_back_with_it(workspace):
    world = workspace.slack.stage.world
    bot = world.app.bot_user
    world.leave(world.channels[CHANNEL], bot)
    await workspace.told("U0SECRETARY", "Quorate was removed from the channel")
    await workspace.answer("U0DENTAL", "can’t post in the committee’s channel, so vote here", "vote.for")
    world.join(world.channels[CHANNEL], bot)
    await workspace.card_says("6 of 12 have voted")


async def test_a_body_moves_to_another_channel_with_its_cards(workspace):
    slack = workspace.slack
    for channel in (CHANNEL, GENERAL, slack.dm_channel("U0SECRETARY")):
        advice = (await slack.command("U0SECRETARY", channel, "/quorate move meeting")).body
        assert all(part in advice for part in ("moves a committee", "cluster", "/quorate reschedule")), advice
    refused = await slack.command("U0SECRETARY", GENERAL, "/quorate move cluster")
    assert "/invite @Quorate" in refused.body
    world = slack.stage.world
    world.join(world.channels[GENERAL], world.app.bot_user)
    done = await slack.command("U0SECRETARY", GENERAL, "/quorate move cluster")
    assert "now uses this channel" in done.body
    await workspace.until(
        lambda: any(shown(m).endswith(f" · cluster-{YEAR}-1") for m in slack.messages(GENERAL, "U0LEAD")), "the card"
    )


async def test_a_body_cannot_move_to_a_direct_or_group_message(workspace):
    slack = workspace.slack
    refused = await slack.command("U0SECRETARY", slack.dm_channel("U0SECRETARY"), "/quorate move cluster")
    assert "can’t move to a direct message" in refused.body
    slack.weather.add(kind="error", method="conversations.info", code="missing_scope")  # As for a group message.
    await slack.command("U0SECRETARY", GENERAL, "/quorate move cluster")
    slack.weather.clear()
    slack.weather.add(kind="server_error", method="conversations.info")
    unconfirmed = await slack.command("U0SECRETARY", GENERAL, "/quorate move cluster")
    assert "didn’t confirm that this is a channel" in unconfirmed.body
    assert {body.key: body.channel for body in await workspace.demo.bot.store.bodies()}["cluster"] == CHANNEL


async def test_a_card_deleted_just_after_its_redraw_comes_back(workspace):
    await workspace.move(seconds=1, settle=True)
    with hold(Store, "mark_sent", lambda _store, message, *_: message.kind == "card") as held:
        await workspace.tap("U0DENTAL", "vote.for")
        await workspace.until(lambda: held, "the redraw")
        remove_message(workspace.slack, CHANNEL, workspace.card()["ts"])
        await workspace.slack.settled()
    await workspace.move(seconds=1, settle=True)
    assert ["6 of 12 have voted" in shown(card) for card in workspace.cards()] == [True]


async def test_a_deleted_card_comes_back(workspace):
    card = await workspace.card_says("5 of 12 have voted")
    remove_message(workspace.slack, CHANNEL, card["ts"])
    again = await workspace.until(lambda: next(iter(workspace.cards()), None), "the card again")
    assert again["ts"] != card["ts"]
    await workspace.slack.press("U0DENTAL", CHANNEL, again["ts"], "vote.for")
    await workspace.card_says("6 of 12 have voted")
