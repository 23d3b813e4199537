"""A body of very many members: they are told together, in the channel, and everybody still votes in person."""

from copy import deepcopy
from datetime import timedelta

import pytest

from bot.rules.facts.findings import Result
from bot.services.bodies.adoption import Adopted
from bot.services.decisions.reminders import Remind, RemindNow, remind, remind_now
from bot.services.participants.contacts import MAX_TOLD, is_crowd, told_alone
from bot.text import words
from bot.views.decisions.card import card
from bot.views.messages import RENDER
from bot.views.votes.explanation import explanation
from tests.support.databases import new_database
from tests.support.services.world import CHANNEL, DEADLINE, FILL, MEETING, PEOPLE, SECRETARY, World, terms_data

LARGEST_PAGE = 60_000


async def crowded(members, tmp_path):
    """A cluster with so many members besides its twelve."""
    world = await World.start(new_database("sqlite", tmp_path))
    await world.people()
    terms, whole = deepcopy(terms_data()), members + len(PEOPLE)
    terms["seats"].append({"id": "member", "title": "Member", "number": members})
    numbers = {
        "members": whole,
        "quorum": -(-whole // 3),
        "majority": whole // 2 + 1,
        "three_quarters": -(-3 * whole // 4),
    }
    seats = PEOPLE | {f"member-{n}": f"U0M{n}" for n in range(1, members + 1)}
    adopted = await world.adopt(terms=terms, fill=FILL | numbers, seats=seats)
    assert isinstance(adopted, Adopted), adopted
    return world


async def sent(world, *kinds):
    """To how many people, and how often to the channel, messages of these kinds went."""
    to = [one["to"] for one in await world.parcels() if one["kind"] in kinds]
    return len([one for one in to if one != CHANNEL]), to.count(CHANNEL)


@pytest.mark.parametrize(("people", "alone"), [(MAX_TOLD - 1, True), (MAX_TOLD, True), (MAX_TOLD + 1, False)])
def test_up_to_three_hundred_are_each_told(people, alone):
    some = tuple(map(str, range(people)))
    assert told_alone(some) == (some if alone else ())
    assert is_crowd(some) is not alone


async def test_a_crowd_is_asked_reminded_and_told_the_result_in_the_channel(tmp_path):
    world = await crowded(400, tmp_path)
    decision = await world.opened()
    assert await sent(world, "reminder", "vote-asked") == (0, 0)
    assert await sent(world, "card") == (0, 1)

    world.now = DEADLINE - timedelta(days=1)
    assert (await world.do(remind, Remind, "", decision=decision)).count == 412
    assert await sent(world, "reminder") == (0, 1)
    world.now += timedelta(hours=5)
    await world.do(remind_now, RemindNow, PEOPLE["lead"], decision=decision)
    assert await sent(world, "reminder") == (0, 2)

    await world.votes(decision, [*PEOPLE, *(f"U0M{n}" for n in range(1, 301))])
    closed = await world.close(decision)
    assert (closed.result, closed.votes_for) == (Result.CARRIED, 312)
    told = {one["to"] for one in await world.parcels("result-notice")}
    assert told <= {PEOPLE["lead"], SECRETARY, "U31"}
    assert await sent(world, "result") == (0, 1)
    await world.store.stop()


async def test_what_a_crowd_reads_stays_short(tmp_path):
    world = await crowded(400, tmp_path)
    decision = await world.opened()
    say = words()
    asked = RENDER["reminder"](await world.brief(decision), {"slot": "1d", "everybody": True}, say)
    assert "This reminder is for anyone yet to vote." in asked.text
    for reader in (None, "U0M1"):
        brief = await world.brief(decision, reader)
        page = explanation(brief, say)
        assert len(str(card(brief, say).blocks)) < 4_000
        assert len(str(page)) < LARGEST_PAGE
        assert "and 352 more" in str(page)
    await world.store.stop()


@pytest.mark.parametrize("members", [100, 400])
async def test_of_a_meeting_a_crowd_hears_in_the_channel(members, tmp_path):
    from bot.services.meetings.calling import CallMeeting, call_meeting

    world = await crowded(members, tmp_path)
    called = {
        "body": world.body,
        "kind": "ordinary",
        "date": MEETING.date().isoformat(),
        "time": "14:00",
        "lasts": "60",
    }
    await world.do(call_meeting, CallMeeting, PEOPLE["lead"], **called)
    people, channel = await sent(world, "meeting-notice")
    assert channel == 1
    assert people == (members + 13 if members < MAX_TOLD else 1)
    await world.store.stop()
