"""A meeting's confirmed financial log keeps its figures, and a replaced decision stays in the log at £0."""

import csv
import io
import json
import zipfile
from copy import deepcopy
from datetime import UTC, date, datetime, timedelta

import pytest
from openpyxl import load_workbook

from bot.documents.writers import workbook, written
from bot.rules.facts.record import Channel
from bot.services.corrections.drafts import DraftWording, draft_wording
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.signature import Sign, sign
from bot.services.decisions.spending_notices import RecordCommitted, record_committed
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.registers.financial_log import financial_log
from bot.services.registers.scope import Asked
from bot.text import words
from bot.views.papers.financial_log import financial_log as render_log
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.support.services.budget_years import enter_years, move, read_log
from tests.support.services.corrections.correcting import LEAD, TEN, confirm, correct, never_there, save, voted
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import attended, called, gathered
from tests.support.services.registers.a_year import rows, tree
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import FILL, PEOPLE, SEATS, SECRETARY, SIGNATORY, terms_data
from tests.support.services.write_up_world import SPENDING, answer, enter_motion, finish_meeting, start_write_up

FIRST, SECOND = "cluster-2026-1", "cluster-2026-2"
MAY = datetime(2027, 5, 10, 9, tzinfo=UTC)
DO_NOT_PAY = "The decision was for £6,000. Do not pay it, and deduct anything already paid from its replacement"


def later(world):
    world.now += timedelta(hours=1)


async def give_signature(world, decision, *, signed=True):
    later(world)
    accepted(await world.do(sign, Sign, SIGNATORY, decision=decision, signed=signed, reason="" if signed else "No."))


async def hold_meeting(world, against=("gp",), *, is_signed=True, motion=SPENDING):
    """Ten meet in December, vote on £6,000 from this year's budget, and confirm the log."""
    await world.adopt(meetings=())
    budgets = await enter_years(world, 2026, 2027)
    meeting = await gathered(world, TEN)
    decision = await enter_motion(world, meeting, against=against, **motion, budget=budgets[0])
    await finish_meeting(world, meeting)
    if is_signed:
        await give_signature(world, decision)
    later(world)
    return meeting, decision, budgets


async def carry(world, **changes):
    decision = await world.opened(date=(world.now + timedelta(days=6)).date().isoformat(), **changes)
    await world.votes(decision, SEATS)
    await world.close(decision, (await world.brief(decision)).decision.closes_at)
    return decision


async def meet_to_ratify(world, decision, *, ratified=True, spent=""):
    """Hold a meeting in nine days, which answers on ratification and confirms its log."""
    day = world.now + timedelta(days=9)
    meeting = await called(world, date=day.date().isoformat())
    world.now = day.replace(hour=14, minute=0)
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
    await attended(world, meeting, SEATS[1:])
    said = {"ratified": ratified, "against": () if ratified else SEATS, "declared": "Asked at the start."}
    accepted(await world.do(ratify, Ratify, LEAD, decision=decision, **said))
    if spent:
        await record_spent(world, decision, spent)
    later(world)
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    later(world)
    return meeting


async def record_spent(world, decision, amount):
    later(world)
    accepted(await world.do(record_committed, RecordCommitted, LEAD, decision=decision, amount=amount))


async def apply(world, meeting, *changes):
    assert await correct(world, meeting, *changes)
    accepted(await confirm(world, meeting))


async def read_return(world, year=2026, reader=SECRETARY):
    """Return the first meeting's number of decisions, pounds and note."""
    row = rows(await read_log(world, year, reader), "meetings")[0]
    assert row["confirmed_by"]
    return row["decisions"], row["amount"] // 100, row.get("note", "")


async def list_amounts(world, year=2026, reader=SECRETARY):
    return [(row["reference"], row["amount"] // 100) for row in rows(await read_log(world, year, reader), "log")]


def assert_changed(note, was, now, ref=FIRST):
    assert note.startswith(f"Since the log was confirmed, {ref} has changed (")
    sums = f". It still counts £{now:,}." if was == now else f": it counted £{was:,}, and now counts £{now:,}."
    assert note.endswith(f"){sums}")


async def test_the_workbook_says_what_can_be_paid(world):
    await hold_meeting(world)
    log = await read_log(world, 2026)
    description = load_workbook(io.BytesIO(workbook.write(log))).worksheets[0]["A2"].value
    assert description.startswith(log.sheets[0].said)
    assert "Pay only if the status starts “Final” or “Awaiting ratification”, and no more" in description


async def test_a_replaced_decision_stays_in_the_log_and_in_its_meetings_return(either):
    _, first, budgets = await hold_meeting(either)
    assert await read_return(either) == (1, 6000, "")
    await give_signature(either, await carry(either, amount="7000", after=first, budget=budgets[0]))
    log = await read_log(either, 2026)
    old, new = rows(log, "log")
    assert (old["amount"], old["total"], new["amount"], new["total"]) == (0, 0, 7000_00, 7000_00)
    assert {"signed_by", "signed_on"} <= old.keys()
    assert SECOND in old["status"]
    assert old["status"].endswith(DO_NOT_PAY)
    assert [row["decided"] for row in rows(log, "budgets")] == [7000_00]
    december, unreported = rows(log, "meetings")
    assert (december["decisions"], december["amount"], unreported["amount"]) == (1, 6000_00, 7000_00)
    assert_changed(december["note"], 6000, 0)
    assert SECOND in december["note"]


async def test_every_format_has_the_confirmed_figure_and_the_change(world):
    _, first, budgets = await hold_meeting(world)
    await carry(world, amount="7000", after=first, budget=budgets[0])
    log = await read_log(world, 2026)
    sheets = json.loads(written(log, "json"))["sheets"]
    note, status = sheets["meetings"]["rows"][0]["note"], sheets["log"]["rows"][0]["status"]
    assert_changed(note, 6000, 0)
    assert status.endswith(DO_NOT_PAY)
    assert (sheets["meetings"]["rows"][0]["note_code"], sheets["log"]["rows"][0]["status_code"]) == (
        None,
        "reconsidered",
    )
    with zipfile.ZipFile(io.BytesIO(written(log, "csv"))) as files:
        meeting, line = (
            list(csv.reader(files.read(name).decode().splitlines()))[1] for name in ("meetings.csv", "log.csv")
        )
    assert (meeting[1:3], meeting[-1], line[3], line[-1]) == (["1", "6000.00"], note, "0.00", status)
    workbook = load_workbook(io.BytesIO(written(log, "workbook")))
    line, meeting = ([cell.value for cell in workbook.worksheets[number][4]] for number in (0, 2))
    assert (meeting[1:3], meeting[-1], line[3], line[-1]) == ([1, 6000], note, 0, status)
    welsh = rows(await tree(world, "log", SECRETARY, "cy"), "meetings")[0]["note"]
    assert welsh.endswith("roedd yn cyfrif £6,000, ac mae bellach yn cyfrif £0.")


async def test_a_decision_that_is_replaced_from_next_years_budget_is_in_both_logs(world):
    _, first, budgets = await hold_meeting(world)
    world.now = MAY
    await carry(world, amount="7000", after=first, budget=budgets[1])
    assert await list_amounts(world, 2026) == [(FIRST, 0)]
    assert await list_amounts(world, 2027) == [(FIRST, 0), ("cluster-2027-1", 7000)]
    for year in (2026, 2027):
        old = rows(await read_log(world, year), "log")[0]
        assert (old["budget"], "signed_by" in old, old["status"].endswith(DO_NOT_PAY)) == ("2026/27", True, True)
    count, pounds, note = await read_return(world)
    assert (count, pounds) == (1, 6000)
    assert_changed(note, 6000, 0)


async def test_money_spent_above_next_years_replacement_counts_once(world):
    _, first, budgets = await hold_meeting(world)
    world.now = MAY
    await carry(world, amount="4000", after=first, budget=budgets[1])
    await record_spent(world, first, "5000")
    assert await list_amounts(world, 2026) == [(FIRST, 0)]
    assert await list_amounts(world, 2027) == [(FIRST, 1000), ("cluster-2027-1", 4000)]
    assert "is in another year’s log" in rows(await read_log(world, 2026), "log")[0]["status"]
    assert (await read_return(world))[:2] == (1, 6000)


async def test_a_rescission_is_shown_while_the_cost_is_held_and_once_it_is_released(world):
    _, first, _ = await hold_meeting(world)
    await carry(world, after=first, rescinds=True, amount="", text="That the decision is rescinded.")
    count, pounds, note = await read_return(world)
    assert (count, pounds, f"Rescinded by {SECOND}" in note) == (1, 6000, True)
    assert_changed(note, 6000, 6000)
    await record_spent(world, first, "500")
    assert_changed((await read_return(world))[2], 6000, 500)


async def test_a_refusal_to_sign_is_shown_until_the_signatory_signs(world):
    _, first, _ = await hold_meeting(world, is_signed=False)
    await give_signature(world, first, signed=False)
    count, pounds, note = await read_return(world)
    assert (count, pounds, "declined" in note) == (1, 6000, True)
    assert_changed(note, 6000, 0)
    await give_signature(world, first)
    assert await read_return(world) == (1, 6000, "")


async def test_a_move_to_another_years_budget_is_shown(world):
    _, first, budgets = await hold_meeting(world)
    accepted(await move(world, first, budgets[1]))
    note = f"Since the log was confirmed, {FIRST} has moved from 2026/27 to 2027/28."
    assert await read_return(world) == (1, 6000, f"Includes £6,000 that counts in another financial year. {note}")


async def reword(world, meeting, decision, amount):
    wording = {"title": "Winter pressures", "text": "That we fund winter pressures.", "decision_class": "financial"}
    accepted(await world.do(draft_wording, DraftWording, SECRETARY, decision=decision, amount=amount, **wording))
    assert accepted(await save(world, meeting)).is_waiting
    accepted(await confirm(world, meeting))
    later(world)


async def test_the_confirmed_cost_is_the_one_before_the_first_correction(world):
    meeting, first, _ = await hold_meeting(world, is_signed=False)
    for pounds in (600, 8000):
        await reword(world, meeting, first, str(pounds))
        count, confirmed, note = await read_return(world)
        assert (count, confirmed, f"Cost corrected to £{pounds:,}" in note) == (1, 6000, True)
        assert_changed(note, 6000, pounds)


@pytest.mark.parametrize("is_struck_out", [False, True])
async def test_a_motion_that_a_correction_undoes_stays_in_the_return(world, is_struck_out):
    meeting, first, _ = await hold_meeting(world, is_signed=False)
    await apply(
        world,
        meeting,
        ResultChange(decision=first, how=HowDecided.NOT_PUT) if is_struck_out else never_there("medicines"),
    )
    count, pounds, note = await read_return(world)
    assert (count, pounds, await list_amounts(world)) == (1, 6000, [])
    assert_changed(note, 6000, 0)
    assert ("Withdrawn" if is_struck_out else "Not carried") in note


@pytest.mark.parametrize("was_free", [False, True])
async def test_spending_that_a_correction_adds_is_shown_beside_the_nil_return(world, was_free):
    if was_free:
        meeting, first, _ = await hold_meeting(world, is_signed=False, motion={})
    else:
        meeting, first, _ = await hold_meeting(world, against=("gp", "dental"), is_signed=False)
    assert await read_return(world) == (0, 0, "Nil return")
    await (reword(world, meeting, first, "6000") if was_free else apply(world, meeting, voted(first, dental="for")))
    note = f"Nil return. Since the log was confirmed, {FIRST} has been added, and counts £6,000."
    assert await read_return(world) == (0, 0, note)


@pytest.mark.parametrize("is_correct", [True, False])
async def test_a_result_that_waited_for_a_second_person_was_no_nil_return(world, is_correct):
    meeting = await start_write_up(world)
    first = await enter_motion(world, meeting, **SPENDING)
    await finish_meeting(world, meeting)
    assert await read_return(world) == (1, 6000, "talks-2026-1 is still to be confirmed, so it does not count yet.")
    later(world)
    accepted(await answer(world, "lead", first, is_correct=is_correct))
    count, pounds, note = await read_return(world)
    assert (count, pounds, "now counts £0" in note, bool(note)) == (1, 6000, not is_correct, not is_correct)


async def test_the_amount_already_spent_is_the_one_that_was_known_at_the_close(world):
    await world.adopt(meetings=())
    first = await carry(world, amount="6000")
    await give_signature(world, first)
    await meet_to_ratify(world, first, ratified=False, spent="1500")
    assert await read_return(world) == (1, 1500, "")
    await record_spent(world, first, "2000")
    count, pounds, note = await read_return(world)
    assert (count, pounds) == (1, 1500)
    assert_changed(note, 1500, 2000)


@pytest.mark.parametrize(
    ("ratified", "how", "was", "now"), [(True, HowDecided.REFUSED, 6000, 0), (False, HowDecided.AGREED, 0, 6000)]
)
async def test_a_corrected_ratification_is_shown_beside_the_confirmed_one(world, ratified, how, was, now):
    await world.adopt(meetings=())
    first = await carry(world, amount="6000")
    meeting = await meet_to_ratify(world, first, ratified=ratified)
    await apply(world, meeting, ResultChange(decision=first, how=how))
    count, pounds, note = await read_return(world)
    assert (count, pounds) == (1, was)
    assert_changed(note, was, now)


async def test_a_ratification_that_is_taken_out_of_the_record_stays_in_the_return(world):
    await world.adopt(meetings=())
    first = await carry(world, amount="6000")
    meeting = await meet_to_ratify(world, first)
    await apply(world, meeting, ResultChange(decision=first, how=HowDecided.NOT_PUT))
    note = f"Since the log was confirmed, {FIRST} has been taken out of this meeting’s record."
    assert await read_return(world) == (1, 6000, note)


async def test_a_meeting_that_ratifies_last_years_spending_makes_no_nil_return(world):
    await world.adopt(meetings=())
    world.now = datetime(2027, 3, 22, 9, tzinfo=UTC)
    await meet_to_ratify(world, await carry(world, amount="6000"))
    assert await read_return(world, 2027) == (1, 6000, "Includes £6,000 that counts in another financial year.")
    assert await list_amounts(world, 2027) == []


@pytest.mark.parametrize("amount", ["100", "7000"])
async def test_a_confidential_replacement_reveals_nothing_through_the_replaced_line(world, amount):
    _, first, budgets = await hold_meeting(world)
    await carry(world, amount=amount, after=first, budget=budgets[1], confidential="Staffing")
    body = await world.look(lambda tx: tx.body(world.body))
    logs = [await world.look(lambda tx, year=year: read_public_log(tx, body, year)) for year in (2026, 2027)]
    (old,) = rows(logs[0], "log")
    assert (old["amount"], old["budget"], old["status"].endswith(DO_NOT_PAY)) == (0, "2026/27", True)
    assert rows(logs[1], "log") == []
    assert_changed(rows(logs[0], "meetings")[0]["note"], 6000, 0)


def read_public_log(tx, body, year):
    asked = Asked(body=body, terms=tx.terms(body.terms), now=tx.now(), since=date(year, 4, 1))
    return render_log(financial_log(tx, asked), words())


async def test_a_veto_is_shown_beside_the_confirmed_figure(world):
    terms = deepcopy(terms_data())
    terms["signature"] |= {"veto": True, "within_days": 10}
    await adopt(world, terms, seats=PEOPLE, fill=FILL, meetings=())
    meeting = await gathered(world, TEN)
    first = await enter_motion(world, meeting, **SPENDING)
    await finish_meeting(world, meeting)
    await give_signature(world, first, signed=False)
    count, pounds, note = await read_return(world)
    assert (count, pounds, "Vetoed" in note) == (1, 6000, True)
    assert_changed(note, 6000, 0, "talks-2026-1")


async def test_a_chairs_action_that_is_withdrawn_after_it_was_noted_stays_in_the_return(world):
    await world.adopt(meetings=())
    action = await world.opened(amount="6000", channel=Channel.URGENT, reason="The fridge failed.", date="", time="")
    await finish_meeting(world, await gathered(world, TEN))
    later(world)
    accepted(await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=action, reason="It was repaired."))
    count, pounds, note = await read_return(world)
    assert (count, pounds, "Withdrawn" in note) == (1, 6000, True)
    assert_changed(note, 6000, 0)


async def test_a_meeting_that_ratifies_an_earlier_meetings_motion_makes_no_nil_return(world):
    terms = deepcopy(terms_data())
    next(kind for kind in terms["classes"] if kind["id"] == "financial")["needs_ratification"] = True
    await adopt(world, terms, seats=PEOPLE, fill=FILL, meetings=())
    meeting = await gathered(world, TEN)
    first = await enter_motion(world, meeting, **SPENDING)
    await finish_meeting(world, meeting)
    await meet_to_ratify(world, first)
    took, ratified = rows(await read_log(world, 2026), "meetings")
    assert (took["amount"], ratified["amount"]) == (6000_00, 0)
    assert ratified["note"] == "Also dealt with, but counted under an earlier meeting: talks-2026-1."
