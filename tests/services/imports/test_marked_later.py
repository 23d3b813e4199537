"""A row that is marked as confidential after it was imported loses its record at the next import."""

import pytest

from bot.imports.earlier import lines_in
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.imports.record_imports import PreviewQuery, preview_earlier
from bot.text import words
from bot.views.bodies.record_imports import list_sections, taken
from tests.services.imports.helpers.earlier import WORKBOOK, take
from tests.support.services.world import SECRETARY


def mark(sheet, *answers):
    """Return a sheet with a Confidential? column, whose last rows have these answers."""
    heading, *rows = WORKBOOK[sheet]
    padded = [""] * (len(rows) - len(answers)) + list(answers)
    return {sheet: [[*heading, "Confidential?"], *([*row, answer] for row, answer in zip(rows, padded, strict=True))]}


async def list_words(world):
    def read(tx):
        return [
            *(decision.title for decision in tx.earlier_decisions(world.body)),
            *(tx.sitting(meeting.id).place for meeting in tx.earlier_meetings(world.body)),
            *(action.words for action in tx.actions(world.body)),
            *(interest.nature for interest in (*tx.interests(world.body), *tx.interests_ended(world.body))),
        ]

    return set(await world.look(read)) - {""}


async def describe_preview(world, sheets):
    preview = await world.ask(preview_earlier, PreviewQuery, SECRETARY, body=world.body, lines=lines_in(sheets))
    return " ".join(line for _, lines in list_sections(preview, words()) for line in lines)


@pytest.mark.parametrize(
    ("sheets", "hidden"),
    [
        (mark("Decisions", "Yes", "No"), "Open the hub on Saturdays"),
        (mark("Decisions", "", "Yes"), "Meet in Pontypridd"),
        (mark("Minutes", "Yes"), "https://example.org/october"),
        (mark("Actions", "", "Yes"), "Find a room"),
        (mark("Interests", "Yes", ""), "I own a third of it"),
    ],
)
async def test_only_its_record_is_withdrawn_and_only_once(world, sheets, hidden):
    await take(world)
    before = await list_words(world)
    assert "it will be withdrawn" in await describe_preview(world, sheets)
    result = await take(world, **sheets)
    assert (result.withdrawn, result.corrected, result.taken) == (1, 0, {})
    assert taken(result, words()).startswith("Confidential records withdrawn: 1.")
    assert before - await list_words(world) == {hidden}
    assert "withdrawn" not in await describe_preview(world, sheets)
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_a_decision_that_was_marked_by_mistake_comes_back(world):
    await take(world)
    await take(world, **mark("Decisions", "Yes", ""))
    assert (await take(world)).taken == {"decisions": 1}


async def test_a_confidential_row_that_only_resembles_a_record_or_is_its_twin_leaves_it(world):
    await take(world)
    before, heading = await list_words(world), ["Decision", "Decided on", "Confidential?"]
    later = [heading, ["Meet in Pontypridd", "3 June 2026", "Yes"], ["Meet in Pontypridd", "no date", "Yes"]]
    twins = [heading, ["Meet in Pontypridd", "03/02/2026", "Yes"], ["Meet in Pontypridd", "03/02/2026", "No"]]
    for rows in (later, twins):
        assert (await take(world, Decisions=rows)).withdrawn == 0
    assert await list_words(world) == before


async def test_the_preview_says_that_a_budget_stays(world):
    await take(world)
    assert "row 2: Imported before, and can’t be withdrawn" in await describe_preview(world, mark("Budgets", "Yes"))
