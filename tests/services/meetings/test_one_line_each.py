"""Each person has one line of attendance, including the secretary and a deputy who attends in their own right."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.console.starting import read_ticks
from bot.services.meetings.attendance import NO_ONE, NoteOthers, guest_key, note_others
from bot.services.meetings.chairing import Preside, preside
from bot.services.meetings.running import TakeItem, take_item
from bot.text import words
from bot.views.console.steps import list_preset
from bot.views.meetings.quorum import presence
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE
from tests.services.meetings.helpers.one_line_each import (
    EXECUTIVE,
    OTHERS,
    S151,
    close,
    find_occupant,
    finish,
    name_s151,
    open_form,
    read_minutes,
    start,
)
from tests.support.services.alternates import naming
from tests.support.services.corrections.correcting import confirm, correct
from tests.support.services.meeting_world import HELD, LEAD, add, called, here, look, matters, put
from tests.support.services.meeting_world import close as close_vote
from tests.support.services.participation.routes import Business
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, OTHER, SEATS, SECRETARY
from tests.support.services.write_up_world import audit
from tests.support.views.papers.reading import find_list

WITHOUT_DENTIST = tuple(seat for seat in SEATS if seat != "dental")


@pytest.mark.parametrize(("also", "occupant"), [((), COLLEAGUE), ((EXECUTIVE,), COUNCIL)])
async def test_one_tick_counts_in_both_capacities_unless_the_member_came(world, also, occupant):
    meeting = await name_s151(world, is_arranged=True)
    world.now = HELD
    assert [line.key for line in (await open_form(world, meeting)).expected if line.person == COLLEAGUE] == [S151]
    await start(world, meeting, *OTHERS, S151, *also)
    assert [await find_occupant(world, meeting, seat) for seat in (S151, EXECUTIVE)] == [COLLEAGUE, occupant]
    assert (await look(world, meeting)).quorum.met


@pytest.mark.parametrize(("answer", "occupant"), [(EXECUTIVE, COLLEAGUE), (NO_ONE, None)])
async def test_cover_that_was_not_arranged_is_asked_about(world, answer, occupant):
    meeting = await name_s151(world, is_arranged=False)
    world.now = HELD
    expected = (await open_form(world, meeting)).expected
    assert not read_ticks(expected, (S151, EXECUTIVE), {}).questions
    assert list(read_ticks(expected, (S151,), {}).questions) == [COLLEAGUE]
    await start(world, meeting, *OTHERS, S151, covers={COLLEAGUE: answer})
    assert await find_occupant(world, meeting, EXECUTIVE) == occupant


async def test_a_tick_displaces_no_instructed_vote_and_so_is_not_asked_about(world):
    meeting, key = await called(world), f"dental:{COLLEAGUE}"
    await naming.answer(world, await naming.name(world))
    lodged = await naming.lodge(world, instruction=Choice.AGAINST, scope="meeting", meeting=meeting)
    await naming.answer(world, lodged, "gp")
    await here(world, meeting, "dental", PresenceState.APOLOGIES)
    world.now = HELD
    assert read_ticks((await open_form(world, meeting)).expected, (key,), {}).questions == {}
    await start(world, meeting, *WITHOUT_DENTIST, key)
    assert await find_occupant(world, meeting, "dental") == COLLEAGUE


@pytest.mark.parametrize("is_ruled_first", [True, False])
async def test_a_deputy_in_the_room_votes_instead_for_that_item_only(world, tmp_path, is_ruled_first):
    meeting = await name_s151(world, is_arranged=False)
    first, third, second = [(await add(world, meeting, CHIEF, title=title)).item for title in ("Beds", "Rent", "Vans")]
    await start(world, meeting, *OTHERS, S151, EXECUTIVE)
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=first))
    business = Business(world, second, is_vote=False)
    await finish(world, first)
    if not is_ruled_first:
        accepted(await world.do(take_item, TakeItem, SECRETARY, item=second))
    declared = await business.declare(COUNCIL)
    assert await business.rule(declared, CHIEF, Ruling.SEND_ALTERNATE)
    if is_ruled_first:
        assert await find_occupant(world, meeting, EXECUTIVE) == COUNCIL
        accepted(await world.do(take_item, TakeItem, SECRETARY, item=second))
    assert await find_occupant(world, meeting, EXECUTIVE) == COLLEAGUE
    await finish(world, second)
    assert await find_occupant(world, meeting, EXECUTIVE) == COUNCIL
    await finish(world, third)
    minutes = await close(world, meeting)
    assert "(Council s151 Officer; deputy for" in minutes
    assert ", for item 5;" in minutes
    assert "from item" not in minutes
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("is_finished", [False, True])
async def test_a_member_is_minuted_as_present_if_a_deputy_votes_on_the_only_item(world, tmp_path, is_finished):
    meeting = await name_s151(world, is_arranged=False)
    item = (await add(world, meeting, CHIEF, title="Vans")).item
    await start(world, meeting, *OTHERS, S151, EXECUTIVE)
    world.now += timedelta(minutes=5)
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=item))
    business = Business(world, item, is_vote=False)
    assert await business.rule(await business.declare(COUNCIL), CHIEF, Ruling.SEND_ALTERNATE)
    decision = (await put(world, meeting, CHIEF, item)).decision
    for voter in (COLLEAGUE, FINANCE):
        await world.vote(decision, voter)
    assert (await close_vote(world, decision, CHIEF)).votes_for == 2
    world.now += timedelta(minutes=5)
    if is_finished:
        await finish(world, item)
    present = find_list(await close(world, meeting), "Present:")
    assert "(Council Chief Executive; representing City Council)" in present
    assert "(Council s151 Officer; deputy for" in present
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("is_closed", [False, True])
async def test_a_mistaken_tick_can_be_corrected_after_a_deputy_votes_on_the_only_item(world, tmp_path, is_closed):
    meeting = await name_s151(world, is_arranged=False)
    item = (await add(world, meeting, CHIEF, title="Vans")).item
    await start(world, meeting, *OTHERS, S151, EXECUTIVE)
    world.now += timedelta(minutes=5)
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=item))
    business = Business(world, item, is_vote=False)
    assert await business.rule(await business.declare(COUNCIL), CHIEF, Ruling.SEND_ALTERNATE)
    decision = (await put(world, meeting, CHIEF, item)).decision
    for voter in (COLLEAGUE, FINANCE):
        await world.vote(decision, voter)
    await close_vote(world, decision, CHIEF)
    world.now += timedelta(minutes=5)
    if is_closed:
        await close(world, meeting)

    if await correct(world, meeting, AttendanceChange(seat=EXECUTIVE, person=COUNCIL, state=PresenceState.EXPECTED)):
        accepted(await confirm(world, meeting, CHIEF))

    minutes = await (read_minutes if is_closed else close)(world, meeting)
    present = find_list(minutes, "Present:")
    assert "(Council Chief Executive;" not in present
    assert "(Council s151 Officer; deputy for" in present
    assert (await world.brief(decision)).outcome.votes_for == 2
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("why", ["absent", "interested", "ruling changed"])
async def test_a_deputy_who_cannot_vote_instead_is_not_seated(world, why):
    meeting = await name_s151(world, is_arranged=False)
    business = Business(world, (await add(world, meeting, CHIEF)).item, is_vote=False)
    await start(world, meeting, *OTHERS, EXECUTIVE, *([] if why == "absent" else [S151]))
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=business.id))
    if why == "interested":
        accepted(await business.declare(COLLEAGUE))
    declared = await business.declare(COUNCIL)
    assert await business.rule(declared, CHIEF, Ruling.SEND_ALTERNATE)
    if why == "ruling changed":
        assert await business.rule(declared, CHIEF, Ruling.WITHDRAW)
    assert await find_occupant(world, meeting, EXECUTIVE) == COUNCIL


async def test_a_chair_hands_over_before_her_deputy_takes_her_seat(world):
    meeting = await name_s151(world, is_arranged=False)
    business = Business(world, (await add(world, meeting, CHIEF)).item, is_vote=False)
    await start(world, meeting, *OTHERS, EXECUTIVE, S151, chair=EXECUTIVE)
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=business.id))
    assert await business.rule(await business.declare(COUNCIL), CHIEF, Ruling.SEND_ALTERNATE)
    assert await find_occupant(world, meeting, EXECUTIVE) == COUNCIL
    accepted(await world.do(preside, Preside, SECRETARY, meeting=meeting, seat=OTHERS[0]))
    assert await find_occupant(world, meeting, EXECUTIVE) == COLLEAGUE


async def test_a_member_who_takes_over_from_their_deputy_is_not_a_thirteenth(world):
    meeting = await called(world)
    await naming.answer(world, await naming.name(world, scope="meeting", meeting=meeting))
    await start(world, meeting, *WITHOUT_DENTIST, f"dental:{COLLEAGUE}")
    first, second = await matters(world, meeting)
    await finish(world, first.id)
    accepted(await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats={"dental": "present"}))
    await finish(world, second.id)
    assert "(12 present, 6 required)" in await close(world, meeting)


@pytest.mark.parametrize("has_apologised", [True, False])
async def test_the_secretary_starts_ticked_unless_she_sent_apologies(world, has_apologised):
    meeting = await called(world)
    if has_apologised:
        accepted(await here(world, meeting, SECRETARY, PresenceState.APOLOGIES))
    world.now = HELD + timedelta(days=4)
    await start(world, meeting, *SEATS, *list_preset(await open_form(world, meeting)))
    minutes = await close(world, meeting)
    assert ("Apologies:" in minutes, "In attendance:" in minutes) == (has_apologised, not has_apologised)
    assert "(Secretary)" in minutes


async def test_the_card_lists_a_member_who_is_also_a_deputy_once(world):
    meeting = await name_s151(world, is_arranged=True)
    await start(world, meeting, *OTHERS, S151)
    (line,) = (line for line in presence(await look(world, meeting), words(), seats=False) if COLLEAGUE in line)
    assert line.startswith("Present: ")
    assert "(deputy for " in line


async def test_a_secretary_who_was_appointed_later_starts_unticked(world):
    meeting = await called(world)
    world.now = HELD + timedelta(days=4)
    accepted(
        await world.do(appoint, Appoint, LEAD, body=world.body, place="office:secretariat", person=OTHER, agreed="Yes")
    )
    form = await open_form(world, meeting, OTHER)
    assert guest_key(OTHER) in [line.key for line in form.expected]
    assert list_preset(form) == []


@pytest.mark.parametrize(("was_asked", "state"), [(True, PresenceState.ATTENDING), (False, PresenceState.EXPECTED)])
async def test_only_an_older_record_implies_the_secretary_and_either_can_be_corrected(world, was_asked, state):
    meeting = await called(world)
    world.now = HELD + timedelta(days=4)
    await start(world, meeting, *SEATS, lists_secretaries=was_asked)
    assert ("In attendance:" in await close(world, meeting)) is not was_asked
    if await correct(world, meeting, AttendanceChange(seat="", person=SECRETARY, state=state)):
        accepted(await confirm(world, meeting))
    assert ("In attendance:" in await read_minutes(world, meeting)) is was_asked
