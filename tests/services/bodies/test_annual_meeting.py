"""From the vote that elects them, a meeting's new officers take the place of the old ones."""

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.agenda.order import find_elected_office, looks_like_appointment
from bot.services.bodies.handover_requests import seconders
from bot.services.bodies.handovers import AnswerHandover, answer_handover
from bot.services.bodies.members import MembersQuery, members
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.meetings.chairing import Preside, preside
from bot.services.meetings.closing_votes import RecordCastingVote, record_casting_vote
from bot.services.meetings.running import TakeItem, take_item
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import list_confirmers
from bot.text import words
from bot.views.people.members import members as render_members
from storage.facts.bodies import Handover
from tests.services.bodies.helpers.annual_meeting import AGAINST, VICE, cast
from tests.services.bodies.helpers.elections import FIVE, move, read_minutes
from tests.support.services import meeting_world as m
from tests.support.services.bodies.boards import (
    ANN,
    BOB,
    CAT,
    DAN,
    EVE,
    agree,
    ask,
    make_board,
    read_seats,
    start,
    sweep,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import LATER, answer, audit, finish_meeting, get_result


async def hold(world, **board):
    await make_board(world, "council", **board)
    return await start(world, LATER)


async def test_the_new_vice_chair_rules_on_the_new_chair_and_takes_the_chair(world, tmp_path):
    meeting = await hold(world)
    election = await move(world, meeting)
    await ask(world, CAT, decision=election)
    await ask(world, DAN, VICE, decision=election)
    item = (await m.matters(world, meeting))[1].id
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=item))
    declared = accepted(await world.do(declare_on_item, DeclareOnItem, CAT, item=item, kind="financial", nature="Club"))
    ruling = {"conflict": declared.conflict, "ruling": Ruling.WITHDRAW}
    assert (await world.do(rule_on_item, RuleOnItem, ANN, **ruling)).finding.code == "not-presiding"
    accepted(await world.do(rule_on_item, RuleOnItem, DAN, **ruling))
    assert (await m.look(world, meeting, SECRETARY)).current.possible_chairs == ("councillor-2",)
    refusal = await world.do(preside, Preside, SECRETARY, meeting=meeting, seat="chair")
    assert refusal.finding.code == "others-chair-first"
    accepted(await world.do(preside, Preside, SECRETARY, meeting=meeting, seat="councillor-2"))
    tie = await move(world, meeting, 1, against=("councillor-2", "councillor-3"))
    assert (await cast(world, ANN, tie)).finding.code == "not-the-casting-voter"
    accepted(await cast(world, DAN, tie))
    await finish_meeting(world, meeting)
    drafted = await read_minutes(world, meeting)
    for label in ("(elected Chair)", "(outgoing Chair)", "(outgoing Vice Chair)", "(elected Vice Chair)"):
        assert label in drafted
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("is_election_first", [True, False])
@pytest.mark.parametrize("casting", ["awaited", "recorded", "confirmed", "given"])
async def test_an_appointment_that_is_entered_late_takes_a_tie_from_the_old_chair(
    world, tmp_path, casting, is_election_first
):
    meeting = await hold(world, size=4)
    election = await move(world, meeting) if is_election_first else None
    await sweep(world)
    tie = await move(world, meeting, 1, against=AGAINST)
    if casting == "given":
        accepted(await cast(world, ANN, tie))
    elif casting != "awaited":
        accepted(await world.do(record_casting_vote, RecordCastingVote, SECRETARY, decision=tie, choice=Choice.FOR))
    if casting == "confirmed":
        accepted(await answer(world, ANN, tie))
    await sweep(world)
    request = await ask(world, CAT, decision=election or await move(world, meeting))
    assert len(request.succession.set_aside) == (casting != "awaited")
    if casting == "awaited":
        assert await get_result(world, tie) == ("tied", "casting-vote")
        assert (await cast(world, ANN, tie)).finding.code == "not-the-casting-voter"
        assert accepted(await cast(world, CAT, tie)).result.value == "carried"
    else:
        assert await get_result(world, tie) == ("undetermined",)  # As for any corrected tie, it is put again.
        assert await world.look(lambda tx: list_confirmers(tx, load_facts(tx, tx.decision(tie)))) == ()
    await finish_meeting(world, meeting)
    drafted = await read_minutes(world, meeting)
    assert ("outgoing Chair" in drafted, "corrected count" in drafted) == (True, False)
    assert ("not entitled to give it" in drafted) == (casting != "awaited")
    assert await audit(world, tmp_path) == ""


async def test_a_casting_vote_from_before_the_election_stands(world):
    meeting = await hold(world, size=4)
    tie = await move(world, meeting, against=AGAINST)
    accepted(await cast(world, ANN, tie))
    await sweep(world)
    assert (await ask(world, CAT, decision=await move(world, meeting, 1))).succession.set_aside == ()
    assert (await get_result(world, tie))[0] == "carried"


@pytest.mark.parametrize("agrees", [True, False])
async def test_one_meetings_elections_do_not_withdraw_each_other(world, agrees):
    await make_board(world, "council")
    meeting = await start(world)
    chair = await ask(world, CAT, decision=await move(world, meeting))
    vice = await ask(world, DAN, VICE, decision=await move(world, meeting, 1))
    await finish_meeting(world, meeting)
    listed = render_members(await world.ask(members, MembersQuery, SECRETARY, body=world.body), words())
    assert (str(listed.blocks).count("Awaiting agreement"), "Vice-chair" in str(listed.blocks)) == (2, False)
    await agree(world, vice)
    await sweep(world)
    assert await read_seats(world) == FIVE
    assert await world.look(lambda tx: seconders(tx, tx.get(Handover, chair.handover))) == chair.asked == (BOB,)
    accepted(await world.do(answer_handover, AnswerHandover, BOB, handover=chair.handover, agree=agrees))
    await sweep(world)
    after = FIVE | {"vice-chair": DAN, "councillor-2": BOB}
    assert await read_seats(world) == after | ({"chair": CAT, "councillor-1": ANN} if agrees else {})


async def test_a_request_drops_its_stopgap_once_the_other_office_is_filled(world):
    meeting = await hold(world, places=5)
    chair = await ask(world, BOB, decision=await move(world, meeting))
    assert chair.succession.is_stopgap
    await ask(world, CAT, VICE, decision=await move(world, meeting, 1))
    sent = [row for row in await world.parcels("handover-asked") if row["data"]["handover"] == chair.handover]
    latest = {row["to"]: row["data"]["succession"]["stays_as"] for row in sent}
    assert latest == dict.fromkeys((CAT, DAN, EVE), "Councillor")


async def test_which_motions_look_like_appointments(world):
    await make_board(world, "council")
    terms = await world.look(lambda tx: tx.terms(tx.body(world.body).terms))
    for motion, title, office, is_offered in [
        ("That Cllr Vaughan be elected Chairman", "Item", "chair", True),
        ("That Cllr Osei be elected Vice-Chairman", "Election of Chair and Vice Chair", "vice-chair", True),
        ("That it be Cllr Osei", "To elect a Deputy Mayor", "vice-chair", True),
        ("Tomos", "Ethol Is-gadeirydd", "vice-chair", True),
        ("That Owen Tudor be co-opted", "Vacancies", "", True),
        ("That the Chair be appointed to the hall committee", "Outside bodies", "", False),
        ("That Nia be appointed Chair of Finance", "Committees", "", False),
        ("That we buy a chair", "Electricity and chairs", "", False),
    ]:
        found = find_elected_office(terms, motion, title), looks_like_appointment(terms, motion, title)
        assert found == (office, is_offered), motion
