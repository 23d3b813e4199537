"""A workbook that is sent again corrects the records that it matches, and keeps the others."""

import io
import json
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from bot.evidence.bundle import Export, export
from bot.evidence.verifier.main import verify as check
from bot.imports.earlier import lines_in
from bot.imports.earlier_layout import MAX_LINES
from bot.services.bodies.erasure import Erase, erase
from bot.services.checks.fields import FieldErrors
from bot.services.checks.visibility import Readers
from bot.services.imports.record_imports import CORRECTED, PreviewQuery, TakeEarlier, preview_earlier, take_earlier
from bot.services.ledger.budgets import budgets_of
from bot.services.minutes.actions import ChangeAction, RemoveAction, change_action, remove_action
from bot.services.registers.financial_log import financial_log
from bot.services.registers.registers import registers
from bot.services.registers.scope import Asked
from bot.text import plainly, words
from bot.views.bodies.erasure import instead
from bot.views.bodies.record_imports import describe_question, list_sections
from bot.views.papers.financial_log import financial_log as render_log
from bot.views.papers.registers import registers as render_registers
from bot.views.people.interests import entry
from storage.facts import EVERYONE, Person, PersonKind
from tests.support.services.world import SECRETARY, TEAM, Query
from tests.support.traces import read_columns

DECISIONS = ["Decision", "Decided on", "Amount", "Reference"]
BUDGETS = ["Budget", "Source", "First day", "Last day", "Amount", "Decided so far"]
ACTIONS = ["Action", "Who", "By when", "Status"]
INTERESTS = ["Name", "Type", "Interest", "Organisation", "Since", "Declared on"]
MAY = "12 May 2026"
FUND = ["Cluster fund", "Health board", "1 April 2026", "31 March 2027", "50000", "4000"]
FALLS, DONATION = ["Falls classes", MAY, "4000"], ["Donation", MAY, "300"]


async def preview(world, sheets, answers=None):
    return await world.ask(preview_earlier, PreviewQuery, SECRETARY, body=world.body, lines=lines_in(sheets, answers))


async def send(world, answer="", **sheets):
    """Import a workbook, giving every question the same answer."""
    answers = {question.key: answer for question in (await preview(world, sheets)).review.questions}
    return await world.do(take_earlier, TakeEarlier, SECRETARY, body=world.body, sheets=lines_in(sheets, answers))


async def list_decisions(world):
    decisions = await world.look(lambda tx: tx.earlier_decisions(world.body))
    return sorted((decision.title, decision.amount_pence) for decision in decisions)


async def list_budgets(world):
    return await world.look(lambda tx: budgets_of(tx, tx.body(world.body)))


async def put_person(world, person):
    await world.do(lambda tx, _: tx.put_person(replace(person, team=tx.team)) and None, Query, SECRETARY)


async def test_corrections_are_previewed_applied_and_logged(world, tmp_path):
    await send(world, Decisions=[DECISIONS, FALLS, DONATION], Budgets=[BUDGETS, FUND])
    sheets = {"Decisions": [DECISIONS, [*FALLS[:2], "4500"]], "Budgets": [BUDGETS, [*FUND[:5], "4500"]]}
    sections = dict(list_sections(await preview(world, sheets), words()))
    assert [plainly(line) for line in sections["Corrections"]] == [
        "Decisions, row 2: “Falls classes”. Amount: was £4,000, now £4,500.",
        "Budgets, row 2: “Cluster fund”. Decided so far: was £4,000, now £4,500.",
    ]
    assert sections["Unchanged"] == ["1 earlier record is not in this workbook, and will be kept."]
    result = await send(world, **sheets)
    assert (result.taken, result.corrected) == ({}, 2)
    assert await list_decisions(world) == [("Donation", 30_000), ("Falls classes", 450_000)]
    assert [budget.left for budget in await list_budgets(world)] == [4_550_000]
    assert (await send(world, **sheets)).before == 2

    logged = [
        json.loads(event.bytes)["data"] for event in await world.look(lambda tx: tx.entries_of(world.body, CORRECTED))
    ]
    assert [data["changed"] for data in logged] == [["amount"], ["decided"]]
    assert (logged[0]["before"]["pence"], logged[0]["pence"]) == ({"amount": 400_000}, {"amount": 450_000})
    assert "Falls" not in str(logged)
    assert (await world.look(lambda tx: tx.compare_with_log())).problems == ()
    report = io.StringIO()
    assert check(await world.ask(export, Export, body="cluster", folder=tmp_path), (), None, (), report) == 0


async def test_every_field_of_a_budget_can_be_corrected_and_corrected_back(world):
    await send(world, Budgets=[BUDGETS, FUND])
    await send(world, Budgets=[BUDGETS, [FUND[0], "Council", FUND[2], "30 April 2027", "60000", ""]])
    (brief,) = await list_budgets(world)
    assert (brief.budget.source, brief.budget.ends, brief.left, brief.changes) == (
        "Council",
        date(2027, 4, 30),
        6_000_000,
        (),
    )
    assert await world.look(lambda tx: tx.budget(brief.budget.id)) == brief.budget
    await send(world, "correct", Budgets=[BUDGETS, ["Development fund", *FUND[1:3], "30 April 2027", "60000"]])
    await send(world, "correct", Budgets=[BUDGETS, ["Development fund", *FUND[1:]]])
    assert [(b.budget.id, b.budget.name, b.left) for b in await list_budgets(world)] == [
        (brief.budget.id, "Development fund", 4_600_000)
    ]
    next_year = ["Development fund", "", "1 April 2027", "31 March 2028", "50000"]
    assert (await send(world, Budgets=[BUDGETS, next_year])).taken == {"budgets": 1}


async def test_titles_and_examples_are_named_after_what_might_matter(world):
    rows = [["Log"], [*DECISIONS, "Proposer"], ["Example: a van"], [*FALLS, "", "Ann"]]
    sections = dict(list_sections(await preview(world, {"Decisions": rows}), words()))
    assert [plainly(line) for line in sections["Will not be imported"]] == [
        "Decisions: Column E (“Proposer”).",
        "Titles and notes: Decisions, row 1.",
        "Examples: Decisions, row 3.",
    ]


async def test_two_identical_rows_stay_two(world):
    for _ in range(2):
        await send(world, Decisions=[DECISIONS, DONATION, DONATION])
        assert await list_decisions(world) == [("Donation", 30_000)] * 2
    await send(world, Decisions=[DECISIONS, [*DONATION[:2], "350"], DONATION])
    assert await list_decisions(world) == [("Donation", 30_000), ("Donation", 35_000)]
    assert (await send(world, Decisions=[DECISIONS, DONATION, [*DONATION[:2], "350"], DONATION])).taken == {
        "decisions": 1
    }


async def test_a_column_that_the_workbook_lacks_keeps_its_values(world):
    await send(world, Decisions=[DECISIONS, FALLS])
    assert (await send(world, Decisions=[DECISIONS[:2], FALLS[:2]])).before == 1
    assert (await send(world, Decisions=[[*DECISIONS[:2], "Result"], [*FALLS[:2], "Agreed"]])).corrected == 1
    assert await list_decisions(world) == [("Falls classes", 400_000)]


@pytest.mark.parametrize(("answer", "count"), [("correct", 1), ("new", 2)])
@pytest.mark.parametrize(
    "row", [["Falls clases", MAY, "4000", ""], ["Falls classes", "12 June 2026", "4000", ""], [*FALLS, "26/2"]]
)
async def test_a_row_that_may_be_a_correction_is_asked_about(world, row, answer, count):
    await send(world, Decisions=[DECISIONS, [*FALLS, "26/1"]])
    shown = await preview(world, {"Decisions": [DECISIONS, row]})
    assert "like the earlier record “Falls classes”" in describe_question(*shown.review.open_questions, shown, words())
    assert isinstance(await send(world, Decisions=[DECISIONS, row]), FieldErrors)
    await send(world, answer, Decisions=[DECISIONS, row])
    assert len(await list_decisions(world)) == count


async def test_a_match_can_be_added_as_new_instead(world):
    await send(world, Decisions=[DECISIONS, DONATION])
    await send(world, "new", Decisions=[DECISIONS, [*DONATION[:2], "200"]])
    assert await list_decisions(world) == [("Donation", 20_000), ("Donation", 30_000)]


async def test_a_correction_does_not_bring_back_erased_text(world):
    await send(world, Decisions=[DECISIONS, ["Grant to Ann Lee", MAY, "300", "7"]])
    await world.do(lambda tx, _: tx.erase(world.body, "Ann Lee", "a resident") and None, Query, SECRETARY)
    for amount in (350, 400):
        await send(world, Decisions=[DECISIONS, ["Grant to Ann Lee", MAY, str(amount), "7"]])
        assert await list_decisions(world) == [("Grant to a resident", amount * 100)]


async def test_nothing_is_stored_if_the_preview_is_out_of_date(world):
    sheets = {"Decisions": [DECISIONS, FALLS]}
    shown = await preview(world, sheets)
    await send(world, Decisions=[DECISIONS, [*FALLS[:2], "1"]])
    result = await world.do(take_earlier, TakeEarlier, SECRETARY, body=world.body, sheets=sheets, digest=shown.digest)
    assert isinstance(result, FieldErrors)
    assert await list_decisions(world) == [("Falls classes", 100)]


async def test_actions_interests_and_minutes_are_corrected(world):
    def build(due, kind, link):
        return {
            "Actions": [ACTIONS, ["Write", "U02", due]],
            "Interests": [INTERESTS, ["U04", kind, "Director", "Bevan Dental"]],
            "Minutes": [["Date", "Link"], [MAY, link]],
        }

    await send(world, **build("1 May 2027", "Personal", "here"))
    assert (await send(world, **build("2 May 2027", "Financial", "there"))).corrected == 3
    assert (await send(world, **build("2 May 2027", "Financial", "there"))).before == 3
    assert [action.due for action in await world.look(lambda tx: tx.actions(world.body))] == ["2027-05-02"]
    assert [interest.kind for interest in await world.look(lambda tx: tx.interests(world.body))] == ["financial"]
    assert await world.look(lambda tx: tx.sitting(tx.earlier_meetings(world.body)[0].id).place) == "there"
    assert (await world.look(lambda tx: tx.compare_with_log())).problems == ()


DATED_ACTIONS = ["Action", "Who", "Agreed on"]


@pytest.mark.parametrize("deadlines", [[""], ["1 May 2027", "2 May 2027"]])
async def test_a_date_corrects_an_action_that_was_imported_without_one(world, deadlines):
    for due in deadlines:
        await send(world, Actions=[ACTIONS, ["Write", "U02", due]])
    sheets = {"Actions": [DATED_ACTIONS, ["Write", "U02", MAY]]}
    assert [question.kind for question in (await preview(world, sheets)).review.questions] == ["corrections"]
    assert (await send(world, **sheets)).corrected == 1
    (action,) = await world.look(lambda tx: tx.actions(world.body))
    assert (await world.look(lambda tx: tx.meeting(action.meeting))).held_at.date() == date(2026, 5, 12)
    assert (await send(world, **sheets)).before == 1


@pytest.mark.parametrize("case", ["agreed since", "dated", "two rows", "other person"])
async def test_an_action_that_may_be_a_different_one_is_still_asked_about(world, case):
    first_day = world.now.date().isoformat() if case == "dated" else ""
    await send(world, Actions=[DATED_ACTIONS, ["Write", "U02", first_day]])
    world.now += timedelta(days=1)
    rows = {
        "agreed since": [["Write", "U02", world.now.date().isoformat()]],
        "dated": [["Write", "U02", MAY]],
        "two rows": [["Write", "U02", MAY], ["Write", "U02", "13 May 2026"]],
        "other person": [["Write", "U03", MAY]],
    }[case]
    questions = (await preview(world, {"Actions": [DATED_ACTIONS, *rows]})).review.questions
    assert [question.kind for question in questions] == ["alike"]


async def test_a_finished_action_is_not_imported_but_closes_the_one_that_was(world):
    await send(world, Actions=[ACTIONS, ["Write", "U02", "", "Open"]])
    result = await send(
        world, "finished", Actions=[ACTIONS, ["Write", "U02", "", "Done"], ["Ring", "Who?", "", "Done"]]
    )
    assert (result.taken, result.corrected) == ({}, 1)
    assert await world.look(lambda tx: (len(tx.actions(world.body)), tx.actions_open(world.body))) == (1, ())


async def list_actions(world):
    actions = await world.look(lambda tx: tx.actions(world.body))
    return sorted((action.words, action.owner, action.due) for action in actions)


ACTION_LOG = [
    ACTIONS,
    ["Check the gutters", "RB", "4 Feb 27"],
    ["Comment on the budget", "All", "Next meeting"],
    ["Meet the auditor", "U02 / U03", "Spring 2027"],
    ["Order grit", "U02", "31/02/2027"],
    ["Repaint the gate", "", "1 March 2027"],
]


async def test_an_owner_or_date_that_cannot_be_read_is_kept_in_the_words_and_the_preview_says_so(world):
    shown = await preview(world, {"Actions": ACTION_LOG})
    kept = {reason: rows for (_, reason, _), rows in shown.review.readings.items() if reason.startswith("kept")}
    assert kept == {"kept-owner": [2, 4], "kept-date": [3, 4, 5]}
    assert str(list_sections(shown, words())).count("kept in the action’s words") == 2
    await send(world, Actions=ACTION_LOG)
    assert await list_actions(world) == [
        ("Check the gutters (RB)", "", "2027-02-04"),
        ("Comment on the budget (Next meeting)", EVERYONE, ""),
        ("Meet the auditor (U02 / U03, Spring 2027)", "", ""),
        ("Order grit (31/02/2027)", "U02", ""),
        ("Repaint the gate", "", "2027-03-01"),
    ]


async def test_a_row_whose_owner_is_now_readable_corrects_its_action(world):
    await send(world, Actions=ACTION_LOG[:2])
    await send(world, "correct", Actions=[ACTIONS, ["Check the gutters", "U02", "4 Feb 27"]])
    assert await list_actions(world) == [("Check the gutters", "U02", "2027-02-04")]


@pytest.mark.parametrize("due", ["4 Feb 27", "5 Feb 27"])
async def test_a_workbook_never_undoes_a_change_or_removal_made_in_quorate(world, due):
    await send(world, Actions=[ACTIONS, ["Check the gutters", "U02", "4 Feb 27"], ["Order grit", "U03", "4 Feb 27"]])
    ids = {action.words: action.id for action in await world.look(lambda tx: tx.actions(world.body))}
    await world.do(remove_action, RemoveAction, SECRETARY, action=ids["Order grit"])
    await world.do(change_action, ChangeAction, SECRETARY, action=ids["Check the gutters"], words="Check the gutters")
    await send(world, "correct", Actions=[ACTIONS, ["Check the gutters", "U02", due], ["Order grit", "U03", due]])
    assert await list_actions(world) == [("Check the gutters", "", "")]


async def test_a_name_that_fits_two_people_is_given_to_neither(world):
    sheet = {"Interests": [INTERESTS, ["Sam Jones", "None"]]}
    for person in ("U02", "U03"):
        await put_person(world, Person(team="", id=person, name="Sam Jones", kind=PersonKind.MEMBER))
    assert [finding.code for finding in (await send(world, **sheet)).errors.values()] == ["earlier-person-several"]
    assert not await world.look(lambda tx: tx.earlier_marks(world.body))
    await send(world, Actions=[ACTIONS, ["Write", "Sam Jones"]])
    assert await list_actions(world) == [("Write (Sam Jones)", "", "")]


@pytest.mark.parametrize("kind", [PersonKind.MEMBER, PersonKind.DEACTIVATED])
async def test_the_interests_of_someone_who_is_not_on_the_committee_are_asked_about(world, kind):
    await put_person(world, Person(team="", id="U99", name="Sam Jones", kind=kind))
    sheet = [INTERESTS, ["Sam Jones", "None"], ["U04", "None"]]
    assert isinstance(await send(world, Interests=sheet), FieldErrors)
    assert (await send(world, "leave-out", Interests=sheet)).taken == {"interests": 1}


def ask_for(tx, body):
    return Asked(body=tx.body(body), terms=tx.terms(tx.body(body).terms), now=tx.now(), readers=Readers.MEMBERS)


async def test_an_interest_with_no_date_of_declaration_is_shown_with_none(world):
    rows = [["U04", "Financial", "Owner", "", "1 January 2019"], ["U03", "None"]]
    await send(world, Interests=[INTERESTS, *rows, ["U02", "Financial", "Owner", "", "1 January 2019", MAY]])
    terms = await world.look(lambda tx: ask_for(tx, world.body).terms)
    interests = await world.look(lambda tx: tx.interests(world.body))
    undated, dated = (entry(row, words(), terms) for row in interests if row.nature)
    assert "Declared" not in undated
    assert "2,688 days after it started" in dated
    book = await world.look(lambda tx: render_registers(registers(tx, ask_for(tx, world.body)), words()))
    (sheet,) = [sheet for sheet in book.sheets if sheet.key == "interests"]
    days = {value for row in sheet.rows for value in row if isinstance(value, date)}
    assert days == {date(2019, 1, 1), date(2026, 5, 12)}


async def test_the_financial_log_lists_imported_spending_outside_its_totals(world):
    await send(world, Decisions=[DECISIONS, FALLS, ["Last year", "1 May 2025", "9"], ["Free", MAY]])
    book = await world.look(lambda tx: render_log(financial_log(tx, ask_for(tx, world.body)), words()))
    assert (book.sheets[0].rows, book.sheets[-1].rows) == (
        (),
        ((None, date(2026, 5, 12), "Falls classes", 400_000, None),),
    )
    assert "No spending decisions" not in book.sheets[0].said
    assert "“Before Quorate”" in book.sheets[0].said


async def test_a_sheet_at_the_limit_is_imported_whole(world):
    rows = [["Log"], DECISIONS, *([f"Grant {number}", MAY, "1"] for number in range(MAX_LINES)), ["Total", "", "2000"]]
    assert (await send(world, Decisions=rows)).taken == {"decisions": MAX_LINES}


async def test_a_short_name_is_erased_and_the_workbook_does_not_bring_it_back(world):
    def build(amount):
        return [DECISIONS, ["ANN’S gift from Anne for the Annexe", MAY, amount]]

    async def erase_words(text):
        return await world.do(
            erase, Erase, SECRETARY, body=world.body, words=text, person="", reason="Asked", instead="[x]"
        )

    await send(world, Decisions=build("4"))
    for text in ("for", "The", "A"):
        assert (await erase_words(text)).errors["words"].code == "erase-too-short"
    await erase_words("Ann")
    await send(world, "correct", Decisions=build("5"))
    assert await list_decisions(world) == [("[x]’S gift from Anne for the Annexe", 500)]


@pytest.mark.parametrize("language", ["en", "cy"])
async def test_erased_text_stays_out_of_a_link_and_of_rows_whose_person_or_date_has_changed(world, language):
    def build(who, day):
        return {
            "Decisions": [DECISIONS, ["Thank Quillfeather", day]],
            "Actions": [ACTIONS, ["Write to Quillfeather", who]],
            "Minutes": [["Date", "Link"], [MAY, "https://example.org/Quillfeather.pdf"]],
        }

    await send(world, **build("U02", MAY))
    note = instead(datetime(2026, 11, 24, tzinfo=UTC), "Asked", words(language))
    await world.do(
        erase, Erase, SECRETARY, body=world.body, words="Quillfeather", person="", reason="Asked", instead=note
    )
    sheets = build("U03", "13 May 2026")
    sheets["Actions"].insert(1, ["Book the hall", "U03"])
    unused = (await preview(world, sheets)).review.unused
    assert {sheet for sheet, reason, _ in unused if reason == "erased"} == set(sheets)
    result = await send(world, "correct", **sheets)
    assert (result.taken, result.corrected) == ({"actions": 1}, 2)
    assert not any("quillfeather" in text for text in (await read_columns(world.store, TEAM)).values())


async def list_unmatchable(world, rows):
    """Return the places that the preview says can't be matched."""
    sections = list_sections(await preview(world, {"Interests": rows}), words())
    return [plainly(line).partition(":")[0] for _, lines in sections for line in lines if "can’t be matched" in line]


async def test_a_register_with_plural_types_and_no_organisations_is_imported_with_a_note(world):
    kinds = {
        "Financial Interests": "financial",
        "Non-Financial Professional Interests": "professional",
        "Non-financial personal interests": "personal",
        "Indirect interest": "indirect",
        "Buddiannau ariannol": "financial",
        "Buddiant personol": "personal",
    }
    rows = [["Name", "Type of interest", "Description of interest"]]
    rows += [[f"Person U0{number}", kind, "Trustee of a hospice"] for number, kind in enumerate(kinds, 1)]
    assert await list_unmatchable(world, rows) == ["Interests, rows 2 to 7"]
    await send(world, Interests=rows)
    stored = sorted(await world.look(lambda tx: tx.interests(world.body)), key=lambda interest: interest.person)
    assert [interest.kind for interest in stored] == list(kinds.values())

    unclear = await send(world, Interests=[rows[0], ["Person U08", "Non-financial interests", "Governor"]])
    assert [finding.code for finding in unclear.errors.values()] == ["earlier-kind-unknown"]


async def test_the_preview_names_only_the_interests_that_cannot_be_matched(world):
    names = enumerate(("Acme Care Ltd", "", "N/A", "BT", "BMA"), 1)
    rows = [INTERESTS[:4], *([f"Person U0{number}", "Financial", "Adviser", name] for number, name in names)]
    assert await list_unmatchable(world, [*rows, ["Person U06", "Nothing", "", ""]]) == ["Interests, rows 3 to 5"]


async def test_an_organisation_can_be_added_by_importing_again(world):
    row = ["Person U04", "Financial", "Director of Acme Care", "Acme Care"]
    await send(world, Interests=[INTERESTS[:3], row[:3]])
    assert (await send(world, "correct", Interests=[INTERESTS[:4], row])).corrected == 1
    (interest,) = await world.look(lambda tx: tx.interests(world.body))
    assert interest.organisation == "Acme Care"
