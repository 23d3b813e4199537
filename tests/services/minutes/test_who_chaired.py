"""The minutes say who was in the chair for each item, however the chair changed hands."""

import re
from datetime import timedelta

from bot.rules.facts.record import Ruling
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.text import words
from bot.views.minutes.minutes import minutes
from storage.facts import ItemState, PresenceState
from tests.services.meetings.helpers.chairing import presides
from tests.support.services.alternates.alternate_confirmations import named
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.meeting_world import LEAD, SEVEN, close, gathered, here, look, matters, put
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY
from tests.support.views.reading import read

MEMBER = PEOPLE["gp"]


async def start(world):
    meeting = await gathered(world, (*SEVEN, "medicines"), matters="Alpha\nBeta\nGamma")
    return meeting, [item.id for item in await matters(world, meeting)]


async def finish(world, item):
    world.now += timedelta(minutes=5)
    settled = await world.do(settle_item, SettleItem, SECRETARY, item=item, outcome=ItemState.DONE)
    assert hasattr(settled, "item"), settled
    world.now += timedelta(minutes=5)


async def hand_over(world, meeting, seat, by=SECRETARY):
    world.now += timedelta(minutes=1)
    answer = await presides(world, meeting, seat, by)
    assert hasattr(answer, "presiding"), answer


async def read_chairs(world, meeting):
    """Close the meeting. Return who is listed first as present, and what is said about the chair under those items."""
    await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True)
    lines = read(minutes(await look(world, meeting, LEAD), words())["blocks"])
    present = " ".join(lines).partition("Present:")[2].strip()
    title, said = "", {}
    for line in lines:
        title = heading[1] if (heading := re.match(r"\W*\d+\. (\w+)", line)) else title
        if "took the chair" in line and title in ("Alpha", "Beta", "Gamma"):
            said[title] = line.rpartition(". @")[2].removeprefix("@")
    return present.partition(")")[0] + ")", said


async def test_an_item_that_a_member_chaired_before_handing_back_names_them(world):
    meeting, (alpha, beta, gamma) = await start(world)
    await finish(world, alpha)
    await hand_over(world, meeting, "gp")
    await finish(world, beta)
    await hand_over(world, meeting, "lead")
    await finish(world, gamma)
    first, said = await read_chairs(world, meeting)
    assert first.startswith(f"@{LEAD} ")
    assert said == {"Beta": f"{MEMBER} took the chair for this item."}


async def test_the_person_who_only_finished_the_meeting_is_not_shown_as_chairing_all_of_it(world):
    meeting, (alpha, beta, gamma) = await start(world)
    await finish(world, alpha)
    await finish(world, beta)
    await hand_over(world, meeting, "gp")
    await finish(world, gamma)
    first, said = await read_chairs(world, meeting)
    assert first.startswith(f"@{LEAD} ")
    assert said == {"Gamma": f"{MEMBER} took the chair for this item."}


async def test_a_hand_over_for_an_interest_is_minuted_although_the_same_person_chairs_later(world):
    meeting, (alpha, beta, gamma) = await start(world)
    motion = (await put(world, meeting, item=alpha)).decision
    ruled = await rule(world, await declare(world, motion, "lead"), Ruling.WITHDRAW, who=SECRETARY)
    assert hasattr(ruled, "ruling"), ruled
    await hand_over(world, meeting, "gp")
    await world.votes(motion, SEVEN)
    assert (await close(world, motion, "gp")).result == "carried"
    for item in (alpha, beta, gamma):
        await finish(world, item)
    await hand_over(world, meeting, "gp")
    first, said = await read_chairs(world, meeting)
    assert first.startswith(f"@{LEAD} ")
    assert said == {"Alpha": f"{MEMBER} took the chair for this item."}


async def test_an_item_with_a_vote_under_each_of_two_chairs_names_both(world):
    meeting, (alpha, beta, _) = await start(world)
    await finish(world, alpha)
    for seat, text in (("lead", "That we open on Saturdays."), ("gp", "That we buy a fridge.")):
        await hand_over(world, meeting, seat)
        motion = (await put(world, meeting, by=seat, item=beta, title=text, text=text)).decision
        await world.votes(motion, SEVEN)
        await close(world, motion, seat)
    await finish(world, beta)
    _, said = await read_chairs(world, meeting)
    assert said == {"Beta": f"{LEAD} and @{MEMBER} each took the chair for part of this item."}


async def test_a_deputy_who_takes_the_chairs_place_is_named_for_their_items(world):
    meeting, (alpha, beta, gamma) = await start(world)
    await finish(world, alpha)
    await finish(world, beta)
    await here(world, meeting, "lead", PresenceState.LEFT)
    await named(world, meeting, "lead")
    await here(world, meeting, COLLEAGUE)
    await finish(world, gamma)
    first, said = await read_chairs(world, meeting)
    assert first.startswith(f"@{LEAD} ")
    assert said == {"Gamma": f"{COLLEAGUE} took the chair for the rest of the meeting."}
