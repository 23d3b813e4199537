"""Marking an item hides what followed from it, as if it had been marked first. Opening it opens none of that."""

from datetime import date

import pytest

from bot.delivery import outbox
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.later_business import find_open_followers
from bot.services.decisions.confidentiality import Disclose, disclose
from bot.services.decisions.editing import CorrectDecision, correct_decision
from bot.services.decisions.form_data import OpenDecision
from bot.services.meetings.chairing import Begin, begin
from bot.services.petitions.supporting import Join, join
from bot.services.results.earlier_matters import RESCINDS, SAME
from bot.text import words
from bot.views.meetings.confidentiality import describe_marking
from tests.support.outside.post_room import open_post_room
from tests.support.services.deciding import TALKS
from tests.support.services.decisions.spending import finish, start
from tests.support.services.meeting_world import LEAD, add, attended, called, gathered, look, matters, put
from tests.support.services.running.own_terms import stored, where
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE
from tests.support.services.write_up_world import MEMBERS, audit, enter_motion, finish_meeting, record_hands

WORD, REASON = "Pangolin", "Staffing"
RESCIND = {"title": f"Rescind: {WORD}", "text": f"That {WORD} stays.", "amount": "", "decision_class": "ordinary"}


@pytest.fixture
async def room(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    async with open_post_room(tmp_path) as room:
        yield room


async def dismiss(world, **rules):
    """Return the IDs of a public item and of its carried motion, once a later meeting has been called."""
    await where(world, **rules)
    meeting = await gathered(world, MEMBERS, matters=f"Nurse {WORD}\nFlu clinics")
    item = (await matters(world, meeting))[0].id
    motion = await enter_motion(world, meeting, by=LEAD, text=f"That Nurse {WORD} be dismissed.")
    await finish_meeting(world, meeting)
    return item, motion, await called(world, kind="ordinary", date="2027-02-04", matters="")


async def mark(world, item, reason=REASON):
    return accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason=reason))


async def start_meeting(world, meeting):
    world.now = (await look(world, meeting)).meeting.held_at
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
    await attended(world, meeting, MEMBERS)


async def list_in_channel(room):
    await room.deliver(minutes=10)
    return [content for content in room.slack.list_contents(TALKS) if WORD in content]


async def list_reasons(world, meeting):
    items = await world.look(lambda tx: tx.items(meeting))
    return [item.confidential for item in items if WORD in item.title]


async def test_a_vote_to_rescind_its_repeat_and_its_ratification_are_hidden(room, tmp_path):
    world = room.world
    item, motion, later = await dismiss(world)
    first = await finish(world, await start(world, after=motion, rescinds=True, **RESCIND), seats=())
    second = await finish(world, await start(world, after=motion, rescinds=True, **RESCIND))
    assert await list_in_channel(room)
    assert set(await list_reasons(world, later)) == {None}

    kept = await mark(world, item)
    assert await list_in_channel(room) == []
    assert [(await stored(world, vote)).confidential for vote in (first, second)] == [REASON, REASON]
    assert set(await list_reasons(world, later)) == {REASON}
    assert (kept.later_refs, kept.later_meetings) == (("talks-2026-2", "talks-2026-3"), (date(2027, 2, 4),))
    key, facts = describe_marking(kept, words())
    assert "from it: talks-2026-2, talks-2026-3 and business at the meeting on 4 Feb" in words().say(key, **facts)
    assert await audit(world, tmp_path) == ""

    await mark(world, item, "")
    assert (await stored(world, motion)).confidential is None
    assert (await stored(world, second)).confidential == REASON
    assert set(await list_reasons(world, later)) == {REASON}, "The ratification has the vote's title."


async def test_a_later_motion_is_hidden_with_its_own_item_and_earlier_business_is_not(world):
    item, motion, later = await dismiss(world)
    second = (await add(world, later, "lead", "Second thoughts")).item
    other = (await add(world, later, "lead", "Car park")).item
    await start_meeting(world, later)
    answers = {"title": f"Keep {WORD}", "text": f"That {WORD} stays.", "same_matter": {RESCINDS: motion}}
    rescission = accepted(await put(world, later, item=second, can_ask=True, **answers)).decision
    await record_hands(world, rescission, by=LEAD)

    await mark(world, second)
    assert (await stored(world, motion)).confidential is None
    await mark(world, second, "")
    await mark(world, item)
    assert (await stored(world, rescission)).confidential == REASON
    assert await world.look(lambda tx: [tx.item(ident).confidential for ident in (second, other)]) == [REASON, None]


@pytest.mark.parametrize("reason", [REASON, None], ids=["by default", "public by choice"])
async def test_a_motion_on_the_same_matter_as_finished_confidential_business_is_hidden(room, reason):
    world = room.world
    item, motion, later = await dismiss(world)
    await mark(world, item)
    second = (await add(world, later, "lead", "Second thoughts")).item
    if reason is None:
        await mark(world, second)
        await mark(world, second, "")
    await start_meeting(world, later)
    wording = {"title": f"Nurse {WORD}", "text": f"That Nurse {WORD} be dismissed with a reference."}
    answers = {(await stored(world, motion)).matter: SAME}
    again = accepted(await put(world, later, item=second, can_ask=True, same_matter=answers, **wording)).decision
    assert (await stored(world, again)).matter == (await stored(world, motion)).matter
    assert (await stored(world, again)).confidential == reason
    assert await world.look(lambda tx: tx.item(second).confidential) == reason
    if reason:
        assert await list_in_channel(room) == []


@pytest.mark.parametrize("is_taken", [False, True])
async def test_a_members_item_to_rescind_is_hidden_even_once_it_is_over(world, is_taken):
    item, motion, later = await dismiss(world)
    accepted(await add(world, later, title=f"Rescind: Nurse {WORD}", same_matter={RESCINDS: motion}))
    if is_taken:
        await start_meeting(world, later)
        await finish_meeting(world, later)
    await mark(world, item)
    assert await list_reasons(world, later) == [REASON]


@pytest.mark.parametrize("is_seconded", [False, True])
async def test_a_proposal_that_needs_a_seconder_leaves_the_channel(room, is_seconded):
    world = room.world
    item, motion, _ = await dismiss(
        world, remote={"seconded": {"clause": "3.2", "rule": {"count": "for", "at_least": 2}}}
    )
    waiting = await world.open(after=motion, rescinds=True, date="2026-12-14", **RESCIND)
    if is_seconded:
        accepted(await world.do(join, Join, PEOPLE["gp"], petition=waiting.petition))
    assert any(RESCIND["title"] in content for content in await list_in_channel(room))

    await mark(world, item)
    if not is_seconded:
        accepted(await world.do(join, Join, PEOPLE["gp"], petition=waiting.petition))
    assert await list_in_channel(room) == []
    assert [vote.confidential for vote in await world.look(lambda tx: tx.opened_again(motion))] == [REASON]


async def test_a_proposal_to_rescind_a_confidential_decision_never_reaches_the_channel(room):
    world = room.world
    item, motion, _ = await dismiss(
        world, remote={"seconded": {"clause": "3.2", "rule": {"count": "for", "at_least": 2}}}
    )
    await mark(world, item)
    assert (await world.open(after=motion, rescinds=True, date="2026-12-14", **RESCIND)).petition
    assert await list_in_channel(room) == []


@pytest.mark.parametrize("reason", [REASON, None], ids=["marked meanwhile", "public by choice"])
async def test_a_corrected_vote_is_as_confidential_as_the_vote_that_it_corrects(world, reason):
    item, motion, _ = await dismiss(world)
    if reason is None:
        await mark(world, item)
    vote = await start(world, after=motion, rescinds=True, is_reason_preset=reason is None, **RESCIND)
    if reason is not None:
        await mark(world, item)
    form = OpenDecision(act=world.act(LEAD), body=world.body, date="2026-12-14", time="12:00", can_ask=True, **RESCIND)
    corrected = accepted(await world.do(correct_decision, CorrectDecision, LEAD, decision=vote, form=form))
    assert (await stored(world, corrected.decision)).confidential == reason


async def test_public_business_that_followed_from_confidential_business_is_found(world):
    item, motion, later = await dismiss(world)
    vote = await start(world, after=motion, rescinds=True, **RESCIND)
    preset = f"That decision talks-2026-1 (That Nurse {WORD} be dismissed.) is rescinded."
    unlinked = (await add(world, later, title="Think again", words=preset)).item
    await add(world, later, title="Car park")

    async def find():
        found = await world.look(lambda tx: find_open_followers(tx, world.body))
        return {*found.items, *found.decisions}

    assert await find() == set()
    await mark(world, item)
    accepted(await world.do(disclose, Disclose, LEAD, decision=vote))
    assert await find() == {vote, unlinked}
    await mark(world, item)
    assert await find() == {unlinked}
