"""A smaller quorum is enough once a meeting has had its own, and at the next one after a meeting that had none."""

from copy import deepcopy
from datetime import timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, Preside, begin, preside
from bot.services.meetings.ratification import Ratified, Ratify, ratify
from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.services.running.helpers.going_on import THREE, leave
from tests.support.databases import new_database
from tests.support.services.corrections.correcting import confirm, correct, never_there
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import LEAD, SEVEN, add, attended, close, gathered, matters, put
from tests.support.services.world import FILL, MEETING, PEOPLE, SEATS, World, terms_data
from tests.support.services.write_up_world import audit


@pytest.fixture
async def world(tmp_path):
    world = await World.start(new_database("sqlite", tmp_path))
    await world.people()
    yield world
    await world.store.stop()


async def with_quorum(world, **more):
    terms = deepcopy(terms_data())
    terms["quorum"] |= more
    meetings = (("ordinary", MEETING.isoformat()),)
    return await adopt(world, terms, seats=PEOPLE, fill=FILL, meetings=meetings)


@pytest.mark.parametrize(("stay", "decides"), [(1, False), (2, True), (3, True)])
async def test_once_it_had_its_quorum_a_meeting_goes_on_with_the_lead_and_two(world, stay, decides):
    await with_quorum(world, to_go_on=THREE)
    meeting = await gathered(world)
    await leave(world, meeting, SEVEN[stay:])
    answer = await put(world, meeting)
    assert isinstance(answer, Refusal) is not decides, answer
    if decides:
        for seat in ("lead", *SEVEN[:stay]):
            await world.vote(answer.decision, seat)
        closed = await close(world, answer.decision)
        assert (closed.quorate, closed.votes_for) == (True, stay + 1)


async def ratify_with(world, came, stay):
    """Carry an ordinary vote. These members then join the Lead at the next meeting, and `stay` of them remain."""
    decision = await world.opened(decision_class="ordinary", amount="", money="none")
    await world.votes(decision, SEATS)
    await world.close(decision)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    world.now = MEETING
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting, came)
    world.now += timedelta(minutes=10)
    await leave(world, meeting, came[stay:])
    world.now += timedelta(minutes=10)
    return meeting, await world.do(ratify, Ratify, LEAD, decision=decision, ratified=True, declared="Asked.")


@pytest.mark.parametrize(("came", "stay", "ratifies"), [(6, 2, True), (6, 1, False), (4, 2, False)])
async def test_the_quorum_to_go_on_is_enough_to_ratify(world, tmp_path, came, stay, ratifies):
    await with_quorum(world, to_go_on=THREE)
    _, answer = await ratify_with(world, SEVEN[:came], stay)
    assert isinstance(answer, Ratified) is ratifies, answer
    assert await audit(world, tmp_path) == ""


async def test_the_verifier_needs_the_earlier_quorum_for_such_a_ratification(world, tmp_path):
    await with_quorum(world, to_go_on=THREE)
    await ratify_with(world, SEVEN, 2)

    def forget(log):
        (entry,) = (entry for entry in log if entry["type"] == "slack:ratification:recorded")
        del entry["data"]["vote"]["had_quorum"]

    assert "said to have ratified it could not" in await audit(world, tmp_path, forget)


async def test_a_correction_that_removes_the_first_quorum_undoes_the_ratification(world):
    await with_quorum(world, to_go_on=THREE)
    meeting, answer = await ratify_with(world, SEVEN, 2)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    if await correct(world, meeting, never_there(SEVEN[5])):
        await confirm(world, meeting)
    assert await world.look(lambda tx: tx.ratification(answer.decision)), "Six came, which is still a quorum."
    assert await correct(world, meeting, never_there(SEVEN[4]))
    await confirm(world, meeting)
    assert await world.look(lambda tx: tx.ratification(answer.decision)) is None


async def test_a_meeting_that_never_had_its_quorum_does_not(world):
    await with_quorum(world, to_go_on=THREE)
    meeting = await gathered(world, SEVEN[:3])
    assert isinstance(await put(world, meeting), Refusal)


async def test_nor_does_one_at_which_people_were_noted_by_mistake(world):
    await with_quorum(world, to_go_on=THREE)
    meeting = await gathered(world)
    await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats=dict.fromkeys(SEVEN[2:], "expected"))
    assert isinstance(await put(world, meeting), Refusal)


@pytest.mark.parametrize(("stood_there", "decides"), [(True, True), (False, False)])
async def test_at_the_next_meeting_three_decide_what_the_first_could_not(world, stood_there, decides):
    await with_quorum(world, fallback={**THREE, "at_next_meeting": True})
    first = await gathered(world, SEVEN[:2], kind="ordinary")
    assert isinstance(await put(world, first), Refusal)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=first, confirmed=True)
    (second,) = [one.id for one in await world.look(lambda tx: tx.meetings(world.body, after=world.now))]
    if not stood_there:
        await add(world, second, "lead", title="Something new")
    world.now = MEETING
    await world.do(begin, Begin, LEAD, meeting=second)
    await world.do(note_others, NoteOthers, LEAD, meeting=second, seats=dict.fromkeys(SEVEN[:2], "present"))
    items = {one.title: one.id for one in await matters(world, second)}
    answer = await put(world, second, item=items["Winter pressures" if stood_there else "Something new"])
    assert isinstance(answer, Refusal) is not decides, answer


@pytest.mark.parametrize(("seat", "takes_it"), [("gp", True), ("dental", False), ("lead", True)])
async def test_in_the_absence_of_the_chair_only_those_named_take_the_chair(world, seat, takes_it):
    terms = deepcopy(terms_data())
    terms["meetings"]["chair_absent"] |= {"who": {"seats": ["gp", "pharmacy"]}}
    await adopt(world, terms, seats=PEOPLE, fill=FILL)
    meeting = await gathered(world)
    answer = await world.do(preside, Preside, LEAD, meeting=meeting, seat=seat)
    assert (isinstance(answer, Refusal) and answer.finding.code == "not-to-preside") is not takes_it
