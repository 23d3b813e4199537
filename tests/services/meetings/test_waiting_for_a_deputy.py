"""What the minutes, the closing form and the receipts say about a result that depends on an unconfirmed deputy."""

import re

import pytest

from bot.services.briefs.messages import ReceiptQuery, read_receipt
from bot.text import words
from bot.views.console.steps import render_end
from bot.views.meetings.closing import money_lines
from bot.views.minutes.write_ups import render_receipt
from tests.services.meetings.helpers.one_line_each import open_form, read_minutes
from tests.services.meetings.helpers.ratification_interests import records
from tests.services.meetings.helpers.unconfirmed_deputies import AWAY, close, meet
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import answers
from tests.support.services.meeting_world import LEAD, add, gathered, look
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS
from tests.support.services.write_up_world import SPENDING, enter_motion


async def read_last_screen(world, meeting):
    return str(render_end(await open_form(world, meeting), None, words()).blocks)


async def read_receipts(world, meeting, person):
    receipts = []
    for message in await world.look(lambda tx: tx.meeting_messages(meeting)):
        if message.to == person and message.key.startswith("write-up-receipt:"):
            batch = {"batch": message.data["batch"], "entries": tuple(message.data["entries"].split())}
            brief = await world.ask(read_receipt, ReceiptQuery, person, meeting=meeting, reader=person, **batch)
            receipts.append(str(render_receipt(brief, {}, words()).blocks))
    return receipts


async def test_a_motion_is_to_be_confirmed(world):
    meeting = await gathered(world, SEATS[1:8])
    accepted(await acts(world, meeting, AWAY))
    await enter_motion(world, meeting, by=LEAD, is_in_slack=False, **SPENDING)
    assert "1 decision" in await read_last_screen(world, meeting)
    await close(world, meeting)
    minutes = await read_minutes(world, meeting)
    assert minutes.index("awaits confirmation by a second person") < minutes.index("RESOLVED, unanimously")
    item = re.search(r"The record of (item.\d+) awaits", minutes)[1]
    deputy = f"Person {COLLEAGUE} (deputy for Person {PEOPLE[AWAY]})"
    assert f"The result of {item} depends on {deputy}, whom that member has yet to confirm." in minutes


@pytest.mark.parametrize(("members", "is_needed"), [(5, True), (6, False)])
async def test_a_deputy_on_whom_no_result_depends_is_noted_only_if_the_quorum_does(world, members, is_needed):
    _, meeting = await meet(world, members)
    await close(world, meeting)
    minutes = await read_minutes(world, meeting)
    assert "(deputy for " in minutes.partition("Present:")[2]
    assert ("The quorum depends on" in minutes, "to confirm" in minutes) == (is_needed, is_needed)


async def test_a_ratification_is_in_both_financial_logs(world):
    decision, meeting = await meet(world, 5)
    await records(world, decision)
    assert "1 decision" in await read_last_screen(world, meeting)
    assert money_lines(await look(world, meeting), words())[0].startswith("Ratification to be confirmed")
    await close(world, meeting)
    minutes = await read_minutes(world, meeting)
    assert "awaits confirmation by a second person" in minutes
    assert "Ratified" in minutes.partition("Financial log")[2]
    assert "ratification at the next meeting" not in minutes


@pytest.mark.parametrize(("sent", "line"), [(True, "agreeing to ratify"), (False, "voting to ratify")])
async def test_a_ratification_is_on_one_receipt(world, sent, line):
    decision, meeting = await meet(world, 8)
    await records(world, decision, voted=True)
    accepted(await add(world, meeting, LEAD))
    await enter_motion(world, meeting, by=LEAD, is_in_slack=False)
    await close(world, meeting)
    await answers(world, AWAY, sent=sent)
    assert sorted(line in receipt for receipt in await read_receipts(world, meeting, PEOPLE["gp"])) == [False, True]


@pytest.mark.parametrize(("voted", "line"), [(True, "voted on your behalf: For"), (False, "agreeing on your behalf")])
async def test_a_member_is_told_how_their_deputy_voted_on_a_ratification(world, voted, line):
    decision, meeting = await meet(world, 8)
    await records(world, decision, voted=voted)
    await close(world, meeting)
    await answers(world, AWAY)
    (receipt,) = await read_receipts(world, meeting, PEOPLE[AWAY])
    assert line in receipt
    assert "on your behalf" not in str(await read_receipts(world, meeting, COLLEAGUE))
