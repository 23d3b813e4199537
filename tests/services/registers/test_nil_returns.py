"""A meeting that need not confirm its financial log has no nil return while spending awaits a second person."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.console.commands import FinishItem, finish_item
from bot.services.meetings.closing_votes import RecordCastingVote, record_casting_vote
from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.support.services.budget_years import read_log
from tests.support.services.deciding import adopt, casting_terms
from tests.support.services.meeting_world import HELD, gathered, matters
from tests.support.services.registers.a_year import rows
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, SIGNATORY
from tests.support.services.write_up_world import LATER, MEMBERS, SPENDING, answer, enter_motion, get_result

WAITING = "talks-2026-1 is still to be confirmed, so it does not count yet."
TIED = {"against": MEMBERS[:6]}
"""A motion with no cost, which waits because the secretary records the casting vote."""


async def write_up(world, *, confidential="", confirms_log=False, **motion):
    """The secretary enters one carried motion two days late, and closes the meeting."""
    terms, fill = casting_terms()
    del terms["confirmation"]
    for kind in terms["classes"]:
        kind["needs_signature"] = False
    if not confirms_log:
        terms["meetings"]["closing"]["financial_log"] = False
        terms["duties"] = [duty for duty in terms["duties"] if duty["name"] != "financial-log"]
    await adopt(world, terms, seats=PEOPLE, fill=fill, meetings=())
    meeting = await gathered(world, MEMBERS)
    world.now = HELD + LATER
    if confidential:
        item = (await matters(world, meeting))[0].id
        accepted(await world.do(keep_confidential, KeepConfidential, SECRETARY, item=item, reason=confidential))
    decision = await enter_motion(world, meeting, **motion)
    if motion == TIED:
        accepted(
            await world.do(record_casting_vote, RecordCastingVote, SECRETARY, decision=decision, choice=Choice.FOR)
        )
    for item in await matters(world, meeting):
        accepted(await world.do(finish_item, FinishItem, SECRETARY, item=item.id))
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=confirms_log))
    world.now += timedelta(hours=1)
    return decision


async def read_return(world, reader=SECRETARY):
    (row,) = rows(await read_log(world, 2026, reader), "meetings")
    return row["decisions"], row["amount"] // 100, row.get("note", "")


@pytest.mark.parametrize(("is_correct", "settled"), [(True, (1, 6000, "")), (False, (0, 0, "Nil return"))])
async def test_spending_that_awaits_a_second_person_is_no_nil_return(world, is_correct, settled):
    decision = await write_up(world, **SPENDING)
    assert await read_return(world) == (0, 0, WAITING)
    accepted(await answer(world, "lead", decision, is_correct=is_correct))
    assert await read_return(world) == settled


@pytest.mark.parametrize("confirms_log", [False, True])
async def test_the_first_sheet_names_waiting_spending_instead_of_saying_that_there_is_none(world, confirms_log):
    decision = await write_up(world, confirms_log=confirms_log, **SPENDING)
    said = (await read_log(world, 2026)).sheets[0].said
    assert said.startswith("Spending decisions, not payments.")
    assert said.endswith(WAITING)
    accepted(await answer(world, "lead", decision, is_correct=False))
    assert (await read_log(world, 2026)).sheets[0].said.startswith("No spending decisions.")


async def test_a_waiting_motion_with_no_cost_leaves_a_nil_return(world):
    decision = await write_up(world, **TIED)
    assert await get_result(world, decision) == ("undetermined", "confirmation")
    assert await read_return(world) == (0, 0, "Nil return")


@pytest.mark.parametrize("motion", [SPENDING, TIED])
async def test_the_note_does_not_show_whether_a_confidential_motion_has_a_cost(world, motion):
    await write_up(world, confidential="Staffing", **motion)
    assert await read_return(world, SIGNATORY) == (0, 0, WAITING)
