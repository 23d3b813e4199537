"""Importing the records that a body kept before it used Quorate: they are stored as written and never recounted."""

import io
import zipfile
from datetime import date, timedelta

import pytest

from bot.cli.recounts import PastQuery, history
from bot.evidence.bundle import Export, export
from bot.evidence.verifier.main import verify as check
from bot.imports.earlier import lines_in
from bot.imports.earlier_layout import MAX_LINES
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.briefs.search import LogQuery, Search, search_log
from bot.services.checks.fields import FieldErrors
from bot.services.checks.visibility import Readers
from bot.services.imports.name_matching import KnownPeople
from bot.services.imports.record_imports import EarlierTaken, TakeEarlier, take_earlier
from bot.services.imports.record_workbooks import EarlierReader, doubts_in_order
from bot.services.ledger.budgets import budgets_of
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.actions import ActionFinished, AddAction, FinishAction, add_action, finish_action
from bot.services.minutes.minutes import ApproveMinutes, MinutesApproved, approve_minutes
from bot.services.registers.registers import registers
from bot.services.registers.scope import Asked
from bot.text import words
from bot.views.bodies.record_imports import taken as shown
from bot.views.decisions.log import register
from bot.views.meetings.items import item_title
from bot.views.papers.minute_summaries import build_action_table
from bot.views.papers.registers import registers as drawn_up
from tests.services.duties.owing import owed
from tests.services.imports.helpers.earlier import WORKBOOK, take
from tests.support.services.meeting_world import HELD, gathered, look
from tests.support.services.world import MEETING, PEOPLE, SECRETARY, Query


async def test_the_same_workbook_sent_again_does_no_harm(world):
    taken = await take(world)
    counts = {"decisions": 2, "minutes": 1, "actions": 2, "interests": 2, "budgets": 1}
    assert (taken.taken, taken.before, taken.unknown) == (counts, 0, ("Tea rota",))
    spelt = [row and [cell.replace("3 March 2026", "03/03/2026") for cell in row] for row in WORKBOOK["Decisions"]]
    more = [*WORKBOOK["Actions"], ["Order chairs", "U03", "", ""]]
    again = await take(world, Decisions=spelt, Actions=more)
    assert (again.taken, again.before) == ({"actions": 1}, 8)


async def test_each_doubt_is_said_at_its_sheet_and_row_and_nothing_is_kept(world):
    wrong = {
        "Decisions": [
            WORKBOOK["Decisions"][0],
            [],
            ["A", "some day", "", "", "12 50"],
            ["B", "1 May 2031", "", "", ""],
        ],
        "Minutes": [["Meeting held on", "Link to the minutes"], ["", "somewhere"]],
        "Actions": [["Action", "Who"], ["Write", "Persom U02"], ["", "U02"]],
        "Interests": [
            ["Name", "Kind", "Interest", "Since", "Until"],
            ["U04", "odd", "x", "2026-02-01", "2026-01-01"],
            ["U04", "personal", "", "", ""],
            ["Persom U02", "personal", "x", "", ""],
        ],
        "Budgets": [["Budget", "Source", "Amount"], ["Fund", "", "3"]],
    }
    answer = await take(world, **wrong)
    assert isinstance(answer, FieldErrors)
    found = [(sheet, row, answer.errors[name].code) for sheet, row, name in doubts_in_order(answer.errors)]
    assert found == [
        ("Actions", 3, "earlier-cell-missing"),
        ("Budgets", 0, "earlier-column-missing"),
        ("Budgets", 0, "earlier-column-missing"),
        ("Decisions", 3, "amount-not-a-number"),
        ("Decisions", 3, "earlier-day-unreadable"),
        ("Decisions", 4, "earlier-day-ahead"),
        ("Interests", 2, "day-order"),
        ("Interests", 2, "earlier-kind-unknown"),
        ("Interests", 3, "earlier-cell-missing"),
        ("Interests", 4, "earlier-person-unknown"),
        ("Minutes", 2, "earlier-cell-missing"),
    ]
    assert "Person U02" in answer.errors["4.who.Interests"].facts["near"]
    kept = await world.look(lambda tx: (tx.earlier_marks(world.body), tx.earlier_meetings(world.body)))
    assert kept == (frozenset(), ())


async def test_a_workbook_without_any_of_the_sheets_is_refused_and_so_is_whoever_is_not_in_charge(world):
    asked = {"body": world.body, "sheets": {"Tea rota": [["Week"]]}}
    answer = await world.do(take_earlier, TakeEarlier, SECRETARY, **asked)
    assert [one.code for one in answer.errors.values()] == ["earlier-no-sheet"]
    assert (await take(world, by=PEOPLE["dental"])).finding.code == "not-in-charge"


async def test_minutes_and_actions_wait_where_others_do_and_the_meeting_counts_nowhere(world):
    await take(world)
    (before,) = [one for one in await earlier_meetings(world) if one.held_at.month == 10]
    found = await owed(world, HELD + timedelta(days=20))
    action = next(one for one in found.values() if one.title == "Write to the health board")
    assert (action.name, action.owners, action.on) == ("action-earlier", ("U02",), date(2026, 12, 4))
    approval = found[f"minutes-approval:{before.id}"]
    assert (approval.name, approval.on) == ("minutes-approval-earlier", MEETING.date())
    assert f"accuracy:{before.id}" not in found
    assert not await world.look(lambda tx: tx.sittings(world.body)), "no register counts who came"
    meeting = await gathered(world, kind="ordinary")
    brief = await look(world, meeting)
    (item,) = [one for one in brief.items if one.minutes_of is not None]
    assert (item.minutes_of.id, item.item.papers) == (before.id, "https://example.org/october")
    assert (
        item_title(item, words())
        == "Minutes of the meeting on 12 October 2026 and matters arising (recorded before Quorate)"
    )
    approved = await world.do(approve_minutes, ApproveMinutes, PEOPLE["lead"], meeting=before.id)
    assert isinstance(approved, MinutesApproved), approved
    assert f"minutes-approval:{before.id}" not in await owed(world, HELD + timedelta(days=20))
    assert (await take(world)).taken == {}, "what was approved since does not wait again"
    added = {"meeting": meeting, "words": "Ring the landlord", "owner": "U03"}
    await world.do(add_action, AddAction, PEOPLE["lead"], **added)
    await world.do(close_meeting, CloseMeeting, PEOPLE["lead"], meeting=meeting, confirmed=True)
    brief = await look(world, meeting)
    assert list(brief.minuted.numbers.values()) == ["26/1"], "actions from before have no number of ours"
    (table,) = build_action_table(brief, words())
    assert "(Recorded before Quorate)" in str(table.rows[1])
    assert "(Recorded before Quorate)" not in str(table.rows[0])

    done = await world.do(finish_action, FinishAction, "U02", action=action.subject)
    assert isinstance(done, ActionFinished), done


async def test_registers_show_what_was_recorded_before_and_only_to_the_body(world):
    await take(world)
    (budget,) = await world.look(lambda tx: budgets_of(tx, tx.body(world.body)))
    assert (budget.amount, budget.decided, budget.left) == (5_000_000, 1_250_000, 3_750_000)

    shown = (await world.ask(search_log, LogQuery, "U04", search=Search(words="saturdays"))).earlier
    assert [(one.ref, one.result, one.amount_pence) for one in shown] == [("12/26", "Agreed by 7 to 2", 1_250_000)]
    assert not (await world.ask(search_log, LogQuery, "U41")).earlier
    said = register((), words(), earlier=shown).text
    assert "“12/26 Open the hub on Saturdays”: Agreed by 7 to 2" in said

    def drawn(tx, readers):
        body = tx.body(world.body)
        asked = Asked(body=body, terms=tx.terms(body.terms), now=tx.now(), readers=readers)
        return {sheet.key: str(sheet.rows) for sheet in drawn_up(registers(tx, asked), words()).sheets}

    inside = await world.look(lambda tx: drawn(tx, Readers.MEMBERS))
    assert "'Agreed by 7 to 2', 'Recorded before Quorate'" in inside["decisions"]
    assert "financial (recorded before quorate)" in inside["interests"].lower()
    assert "nothing to declare (recorded before quorate)" in inside["interests"].lower()
    assert "Saturdays" not in str(await world.look(lambda tx: drawn(tx, Readers.PUBLIC)))


async def earlier_meetings(world):
    return await world.look(lambda tx: tx.earlier_meetings(world.body))


async def test_what_nobody_can_count_is_left_as_recorded_and_said_so(world, tmp_path):
    await take(world)
    assert (await world.ask(verify, VerifyQuery)).earlier == 2
    said = io.StringIO()
    path = await world.ask(export, Export, body="cluster", folder=tmp_path)
    assert check(path, (), None, (), said) == 0, said.getvalue()
    assert "Not checked: 8 rows recorded before Quorate." in said.getvalue()
    assert "Open the hub on Saturdays" in zipfile.ZipFile(path).read("texts.jsonl").decode()
    past = await world.ask(history, PastQuery, body="cluster")
    assert (past.past, past.earlier) == ((), 2)


async def test_what_was_brought_can_be_erased(world):
    await take(world)
    await world.do(lambda tx, _: tx.erase(world.body, "Saturdays", "[erased]") and None, Query, SECRETARY)
    (shown,) = (await world.ask(search_log, LogQuery, "U04", search=Search(words="hub"))).earlier
    assert shown.title == "Open the hub on [erased]"
    assert (await take(world)).taken == {}, "the same workbook brings nothing back"


@pytest.mark.parametrize(("decided", "code"), [("50000", None), ("50000.01", "earlier-overspent")])
async def test_no_more_can_have_been_decided_than_was_given(world, decided, code):
    head, row = WORKBOOK["Budgets"]
    answer = await take(world, Budgets=[head, [*row[:-1], decided]])
    found = [one.code for one in answer.errors.values()] if isinstance(answer, FieldErrors) else [None]
    assert found == [code]


@pytest.mark.parametrize("cell", ["n/a", "-", "nil", "Dim", "TBC"])
async def test_a_cell_that_says_there_is_none_is_empty_and_so_not_enough_where_it_is_needed(world, cell):
    head = WORKBOOK["Decisions"][0]
    taken = await take(world, Decisions=[head, ["Meet in Pontypridd", "3 February 2026", "", "", cell]])
    assert taken.taken["decisions"] == 1
    answer = await take(world, Decisions=[head, ["Meet in Pontypridd", cell, "", "", ""]])
    assert [one.code for one in answer.errors.values()] == ["earlier-cell-missing"]


@pytest.mark.parametrize(("length", "fits"), [(1_000, True), (1_001, False)])
async def test_the_link_to_minutes_may_be_as_long_as_any_place(world, length, fits):
    link = "https://example.org/".ljust(length, "m")
    answer = await take(world, Minutes=[["Date", "Link"], ["12 May 2026", link]])
    assert isinstance(answer, EarlierTaken) is fits


async def test_a_question_mark_is_no_sum(world):
    head = WORKBOOK["Decisions"][0]
    answer = await take(world, Decisions=[head, ["Meet in Pontypridd", "3 February 2026", "", "", "?"]])
    assert [one.code for one in answer.errors.values()] == ["amount-not-a-number"]


@pytest.mark.parametrize("total", ["Total", "Total:", "Cyfanswm"])
def test_a_row_that_adds_up_the_others_is_left_out_and_a_budget_of_that_name_is_asked_about(total):
    head, row = WORKBOOK["Budgets"]
    sheets = {"Budgets": [head, row, [total, "", "", "", "50000", "12500"], [total, *row[1:]]]}
    (question,) = lines_in(sheets).review.questions
    assert (question.kind, question.rows) == ("total", (4,))
    assert [line.row for line in lines_in(sheets, {question.key: "import"}).lines] == [2, 4]
    assert [line.row for line in lines_in(sheets, {question.key: "leave-out"}).lines] == [2]


@pytest.mark.parametrize(("rows", "codes"), [(MAX_LINES, []), (MAX_LINES + 1, ["earlier-sheet-long"])])
def test_a_sheet_with_more_rows_than_are_taken_in_at_once_is_named(rows, codes):
    reader = EarlierReader(KnownPeople(()), date(2026, 12, 1))
    reader.read(lines_in({"Minutes": [["Date", "Link"], *[["1 May 2026", "here"]] * rows]}))
    assert [one.code for one in reader.doubts.values()] == codes


@pytest.mark.parametrize(("before", "said"), [(0, "Nothing was imported"), (1, "had already been imported")])
def test_an_empty_workbook_is_told_from_one_that_was_taken_in_before(before, said):
    result = EarlierTaken(body="B1", taken={}, before=before, unknown=())
    assert said in shown(result, words())


async def test_a_whole_resolution_is_imported_found_and_exported(world):
    resolution = f"That the board agrees {'to keep each hall open and ' * 100}to mend the zebra crossing."
    await take(world, Decisions=[["Decision", "Decided on"], [resolution, "3 March 2026"]])

    def export_log(tx):
        body = tx.body(world.body)
        return drawn_up(registers(tx, Asked(body=body, terms=tx.terms(body.terms), now=tx.now())), words("en"))

    assert resolution in repr(await world.look(export_log))
    found = await world.ask(search_log, LogQuery, SECRETARY, search=Search(words="zebra"))
    assert [row.title for row in found.earlier] == [resolution]
