"""What a secretary would otherwise change by hand before sending a document."""

import io
from dataclasses import replace
from datetime import timedelta
from zipfile import ZipFile

import pytest
from pypdf import PdfReader

from bot.documents.model import Para, Table
from bot.documents.model.kept import said_in
from bot.documents.writers import pdf, word
from bot.services.briefs.items import ItemBrief
from bot.text import words
from bot.views.papers import agenda, minutes, original_minutes
from bot.views.papers.stored_minutes import mark_approved
from storage.facts import ItemState, MinutesState
from tests.support.views.meetings import meeting_briefs as at
from tests.support.views.papers.reading import lines, said

EN = words("en")
WELSH_LINE = "Mae’r ddogfen hon ar gael yn Gymraeg hefyd."


def in_language(brief, language):
    return replace(brief, body=replace(brief.body, language=language))


def with_items(count, state):
    items = (at.item(f"I{number}", own=f"Topic {number}", state=state, note="") for number in range(1, count + 1))
    return replace(at.closed(), items=tuple(ItemBrief(item=item, put=()) for item in items))


@pytest.mark.parametrize(("language", "is_offered"), [("", False), ("en", False), ("cy", True), ("both", True)])
def test_welsh_is_offered_unless_the_committee_uses_only_english(language, is_offered):
    brief = in_language(at.closed(), language)
    for render in (minutes.minutes, minutes.note, agenda.agenda, agenda.pack):
        assert (WELSH_LINE in said_in(render(brief, EN))) is is_offered
    approved = mark_approved(minutes.minutes(brief, EN), in_language(at.closed(state=MinutesState.APPROVED), ""), None)
    assert (WELSH_LINE in said_in(approved)) is is_offered
    assert all(part.runs for part in approved.parts if isinstance(part, Para))


def test_the_summary_names_every_item_but_the_first_layout_is_unchanged():
    brief = with_items(7, ItemState.REFERRED)
    titles = [f"Topic {number} (item {number})" for number in range(1, 8)]
    assert f"Referred: {'; '.join(titles)}." in said_in(minutes.note(brief, EN))
    earlier = said_in(original_minutes.minutes(brief, EN))
    assert f"Deferred: {'; '.join(titles[:3])}; and 4 more." in earlier
    assert WELSH_LINE in earlier


def test_a_quorum_that_is_not_a_count_of_the_names_gives_both_figures():
    brief = at.closed()
    stays = tuple(replace(stay, person=brief.holders[stay.seat]) for stay in brief.attendance.stays)
    brief = replace(brief, minuted=replace(brief.minuted, attendance=replace(brief.attendance, stays=stays)))
    names = sum(stay.seat in brief.terms.seat_ids for stay in brief.attendance.stays)
    brief = replace(brief, quorum=brief.quorum._replace(met=True, present=names + 1, needed=6))
    assert f"({names} present, counting as {names + 1} towards the quorum; 6 required)." in said_in(
        minutes.minutes(brief, EN)
    )


@pytest.mark.parametrize(("due", "status"), [("2026-12-02", "Overdue"), ("2026-12-03", "Open"), ("2026-12-05", "Open")])
def test_an_action_is_overdue_only_if_it_was_on_the_day_of_the_meeting(due, status):
    brief = at.closed()
    sitting = replace(brief.sitting, closed_at=at.HELD + timedelta(days=9))
    paper = minutes.minutes(replace(brief, sitting=sitting, actions=(at.action(due=due),)), EN)
    actions = next(part for part in paper.parts if isinstance(part, Table))
    assert said(actions.rows[0][-1]) == status


@pytest.mark.parametrize(("points", "cell"), [(1, "Buy a bench."), (20, "3. Winter pressures")])
def test_the_financial_log_cites_a_long_motion_by_its_item(points, cell):
    brief, motion = at.closed(), at.put(" ".join(["Buy a bench."] * points), running=False)
    items = (*brief.items[:2], replace(brief.items[2], put=(motion,)))
    *_, log = (part for part in minutes.minutes(replace(brief, items=items), EN).parts if isinstance(part, Table))
    assert said(log.rows[0][1]) == cell


@pytest.mark.parametrize(("count", "has_lines"), [(2, False), (6, True)])
def test_people_with_long_titles_have_a_line_each(count, has_lines):
    brief = at.closed()
    stays = tuple(replace(stay, person=brief.holders[stay.seat]) for stay in brief.attendance.stays[:count])
    attendance = replace(brief.attendance, stays=stays)
    paper = minutes.minutes(replace(brief, names=at.NAMES, minuted=replace(brief.minuted, attendance=attendance)), EN)
    assert ("\n" in next(line for line in lines(paper) if line.startswith("Present:"))) is has_lines


def test_the_next_meeting_is_a_line_and_not_a_second_heading():
    brief = at.closed()
    paper = minutes.minutes(replace(brief, minuted=replace(brief.minuted, next=brief.meeting)), EN)
    (line,) = (line for line in lines(paper) if "Date of next meeting" in line)
    assert line.startswith("Date of next meeting: Thursday")


@pytest.mark.parametrize("last", ["paper-next", "paper-corrections", "paper-money"])
def test_the_lines_to_sign_on_never_have_a_page_to_themselves(last):
    """These sections end with a paragraph, a list and a table."""
    brief = at.closed()
    brief = replace(
        brief,
        minuted=replace(brief.minuted, next=brief.meeting if last == "paper-next" else None),
        corrections=() if last == "paper-money" else brief.corrections,
        sitting=replace(brief.sitting, financial_log=""),
    )
    paper = minutes.minutes(brief, EN)
    ending = paper.parts[-5:]
    page_counts = set()
    for length in range(14, 30, 2):
        filler = (Para(runs=ending[2].runs),) * length
        pages = PdfReader(io.BytesIO(pdf.write(replace(paper, parts=(*filler, *ending))))).pages
        page_counts.add(len(pages))
        assert EN.say(last) in next(text for page in pages if "Signed" in (text := page.extract_text()))
    assert page_counts == {1, 2}
    with ZipFile(io.BytesIO(word.write(replace(paper, parts=ending)))) as file:
        paragraphs = file.read("word/document.xml").decode().partition(">Approval<")[0].split("<w:p>")
    assert "<w:keepNext/>" in paragraphs[-2]
