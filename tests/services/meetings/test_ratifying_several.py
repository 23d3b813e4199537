"""Several decisions are ratified in one entry, unless one needs something of its own."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.console.ratifying_several import RatifySeveral, list_ratifiable, ratify_several
from bot.services.console.screen import read_console
from bot.services.meetings.running import CloseMeeting, NobodyDeclares, close_meeting, nobody_declares
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.participants.meeting_roles import load_meeting
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.services.agenda.helpers.agenda_check import DECISIONS_GO, show
from tests.services.agenda.helpers.next_agenda import get_first_meeting
from tests.services.meetings.helpers.ratification_roll import convene
from tests.support.services import past_meeting_world as past
from tests.support.services.agenda.uploads import list_titles, upload
from tests.support.services.alternates import naming
from tests.support.services.conflicts.item_conflicts import declare
from tests.support.services.corrections.correcting import confirm, correct
from tests.support.services.meeting_world import LEAD, called, look
from tests.support.services.participation.routes import Business
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, SECRETARY, refused
from tests.support.services.write_up_world import audit, get_result

RATIFIED, WAITING = ("carried", "signature"), ("carried", "ratification", "signature")
AGENDA = ("1. Apologies", "2. Declarations of interest", "3. Urgent decisions", "4. Roof", "5. AOB")


async def carry(world, *texts):
    closes = (world.now + timedelta(days=3)).replace(hour=17, minute=0)
    decisions = [await world.opened(text=text, date=f"{closes:%F}", if_asked="different") for text in texts]
    for decision in decisions:
        await world.votes(decision, SEATS[:10])
    for decision in decisions:
        await world.close(decision, closes)
    return decisions


async def await_three(world):
    """Return the next meeting, three decisions that it is to ratify, and their items."""
    decisions = await carry(world, "Buy a van", "Mend the roof", "Hire a nurse")
    meeting = await get_first_meeting(world)
    items = {item.decision: item.id for item in await past.list_agenda(world, meeting, "ratification")}
    return meeting, decisions, tuple(items[decision] for decision in decisions)


async def begin(world, meeting, present=12):
    await convene(world, meeting, present)
    await world.do(nobody_declares, NobodyDeclares, LEAD, meeting=meeting)


async def tick(world, meeting, items, by=LEAD):
    return await world.do(ratify_several, RatifySeveral, by, meeting=meeting, items=items)


async def list_results(world, decisions):
    return [await get_result(world, decision) for decision in decisions]


async def test_only_the_ticked_decisions_are_ratified(world, tmp_path):
    meeting, decisions, items = await await_three(world)
    await begin(world, meeting)
    assert (await tick(world, meeting, ())).errors["items"].code == "ratify-none-ticked"
    refused(await tick(world, meeting, items, PEOPLE["gp"]), "not-running-it")
    assert (await tick(world, meeting, items[::2])).count == 2
    assert await list_results(world, decisions) == [RATIFIED, WAITING, RATIFIED]
    refused(await tick(world, meeting, items), "step-changed")
    assert await audit(world, tmp_path) == ""


async def test_it_is_offered_only_once_the_declarations_are_recorded(world):
    meeting, _, items = await await_three(world)
    await convene(world, meeting, 12)

    def list_offered(tx):
        return set(list_ratifiable(tx, load_meeting(tx, meeting, lock=False)))

    assert await world.look(list_offered) == set()
    await world.do(nobody_declares, NobodyDeclares, LEAD, meeting=meeting)
    assert await world.look(list_offered) == set(items)


async def test_one_that_was_ticked_by_mistake_is_corrected(world):
    meeting, decisions, items = await await_three(world)
    await begin(world, meeting)
    await tick(world, meeting, items)
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    assert await correct(world, meeting, ResultChange(decision=decisions[1], how=HowDecided.NOT_PUT))
    accepted(await confirm(world, meeting))
    assert await list_results(world, decisions) == [RATIFIED, WAITING, RATIFIED]


@pytest.mark.parametrize("cause", ["interest", "confidential"])
async def test_one_that_needs_its_own_step_is_refused(world, cause):
    meeting, decisions, items = await await_three(world)
    if cause == "interest":
        await declare(world, items[0])
    else:
        await world.do(keep_confidential, KeepConfidential, LEAD, item=items[0], reason="Legal")
    await begin(world, meeting)
    refused(await tick(world, meeting, items), "step-changed")
    await tick(world, meeting, items[1:])
    assert await list_results(world, decisions) == [WAITING, RATIFIED, RATIFIED]


async def test_one_from_which_the_chair_was_ruled_out_needs_its_own_step(world):
    closes = (world.now + timedelta(days=3)).replace(hour=17, minute=0)
    await naming.answer(world, await naming.name(world, by="lead", scope="named"))
    hers = await world.opened(text="Rent her surgery", date=f"{closes:%F}")
    business = Business(world, hers, is_vote=True)
    declared = await business.declare(LEAD)
    assert await business.rule(declared, declared.asked, Ruling.SEND_ALTERNATE)
    await world.votes(hers, (COLLEAGUE, *SEATS[1:]))
    decisions = [hers, *await carry(world, "Mend the roof", "Hire a nurse")]
    await world.close(hers, closes)
    meeting = await get_first_meeting(world)
    found = {item.decision: item.id for item in await past.list_agenda(world, meeting, "ratification")}
    items = tuple(found[decision] for decision in decisions)
    await begin(world, meeting)
    refused(await tick(world, meeting, items), "step-changed")
    await tick(world, meeting, items[1:])
    assert await list_results(world, decisions) == [WAITING, RATIFIED, RATIFIED]


@pytest.mark.parametrize(("present", "result"), [(5, WAITING), (8, RATIFIED)])
async def test_nothing_is_ratified_without_a_quorum(world, present, result):
    meeting, decisions, items = await await_three(world)
    await begin(world, meeting, present)
    await tick(world, meeting, items)
    assert await list_results(world, decisions) == [result] * 3


@pytest.mark.parametrize("line", [AGENDA[1], AGENDA[2], AGENDA[4]])
async def test_one_answer_places_those_that_are_due_and_any_that_is_carried_later(world, line):
    decisions = await carry(world, "Buy a van", "Mend the roof")
    meeting = await get_first_meeting(world)
    check = await show(world, meeting, *AGENDA)
    assert list(check.rows) == [DECISIONS_GO]
    await check.answer({DECISIONS_GO: line})
    decisions += await carry(world, "Hire a nurse")
    items = tuple(item.id for item in await past.list_agenda(world, meeting, "ratification"))
    labels = (await look(world, meeting, SECRETARY)).labels
    assert [labels[item].cited for item in items] == [f"{line[0]}.{number}" for number in (1, 2, 3)]
    await begin(world, meeting)
    await tick(world, meeting, items)
    assert await list_results(world, decisions) == [RATIFIED] * 3


@pytest.mark.parametrize(("answer", "taken"), [({}, 0), ({DECISIONS_GO: "None: list them separately"}, 2)])
async def test_a_past_meeting_takes_them_only_if_she_says_so(world, answer, taken):
    await carry(world, "Buy a van", "Mend the roof")
    meeting = accepted(await past.enter(world, notice_date="2026-11-25", matters="")).meeting
    await (await show(world, meeting, *AGENDA)).answer(answer)
    await past.start(world, meeting)
    await world.do(nobody_declares, NobodyDeclares, SECRETARY, meeting=meeting)
    assert len((await world.ask(read_console, MeetingQuery, SECRETARY, meeting=meeting)).ratifiable) == taken
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    following = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    assert len(await past.list_agenda(world, following, "ratification")) == 2


async def test_a_paper_follows_a_ratification_that_was_not_reached(world):
    meeting, _, items = await await_three(world)
    await upload(world, items[0], "Van quote")
    await begin(world, meeting)
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    following = await called(world, date="2027-01-28", matters="")
    assert await list_titles(world, PEOPLE["gp"], following) == ["Van quote"]
