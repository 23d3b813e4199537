"""Agenda, pack, minutes and the note of a meeting, as trees of words."""

import dataclasses
from datetime import timedelta

import pytest

from bot.documents.model import Heading, Table
from bot.services.briefs.documents import Document, DocumentBrief
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting_details import Minuted
from bot.services.checks.visibility import Readers
from bot.services.participants.attendance import Attendance, Stay
from bot.text import words
from bot.views.papers import agenda, minutes
from bot.views.papers.downloads import file_name
from storage.facts import ItemKind, ItemState, MinutesState, SittingState
from tests.support.views.meetings import meeting_briefs as at
from tests.support.views.papers.reading import headings, lines, said

EN, CY = words("en"), words("cy")


def test_minutes_begin_with_attendance_have_no_summary_or_contents_and_end_with_where_to_sign():
    paper = minutes.minutes(at.closed(), EN)
    assert headings(paper) == [
        "Attendance", "Business", "Actions", "Financial log", "Corrections",
        "Approval",
    ]  # fmt: skip
    assert headings(paper, 2)[0] == "1. Declarations of interest"
    assert (paper.contents, agenda.pack(at.closed(), EN).contents) == ("", "Contents")
    note = list(lines(minutes.note(at.closed(), EN)))
    assert note[note.index("# Summary") + 1] == "- Carried: Winter pressures, £500 (item 3)."


@pytest.mark.parametrize("draw", [minutes.minutes, minutes.note, agenda.agenda, agenda.pack])
def test_each_paper_has_the_same_parts_in_both_languages_and_skips_no_heading(draw):
    english, welsh = draw(at.closed(), EN), draw(at.closed(), CY)
    assert [type(one) for one in english.parts] == [type(one) for one in welsh.parts]
    assert (english.lang, welsh.lang) == ("en-GB", "cy-GB")
    levels = [one.level for one in english.parts if isinstance(one, Heading)]
    assert all(after <= before + 1 for before, after in zip([0, *levels], levels, strict=False))
    for table in (one for one in english.parts if isinstance(one, Table)):
        assert {len(row) for row in table.rows} == {len(table.columns)} == {len(table.widths)}


def with_comings_and_goings():
    """Items 1 to 3 end after 10, 20 and 30 minutes. One member comes late, one leaves, and one steps out."""

    def after(minutes_in):
        return at.HELD + timedelta(minutes=minutes_in)

    def stay(seat, **times):
        return Stay(seat=seat, person=at.HOLDERS[seat], **times)

    items = tuple(
        ItemBrief(item=at.item(f"I{number}", state=ItemState.DONE, settled_at=after(10 * number)), put=())
        for number in (1, 2, 3)
    )
    stays = (
        stay("lead"),
        stay("gp", since=after(25)),
        stay("pharmacy", until=after(11), handed_over=True),
        Stay(
            seat="pharmacy", person="U0ALTERNATE1", is_deputy=True, since=after(11), until=after(21), handed_over=True
        ),
        stay("pharmacy", since=after(21)),
        stay("dental", until=after(22)),
    )
    account = Minuted(attendance=Attendance(stays=stays, apologies={at.HOLDERS["optometry"]: "optometry"}))
    return dataclasses.replace(at.closed(), items=items, minuted=account, names=at.NAMES)


@pytest.mark.parametrize("draw", [minutes.minutes, minutes.note])
def test_attendance_says_who_came_late_left_early_or_missed_an_item(draw):
    told = list(lines(draw(with_comings_and_goings(), EN)))
    assert told[told.index("# Attendance") + 1 :][:2] == [
        (
            "Present: \nHolder of lead (Cluster Lead)\nHolder of gp (General Practice Collaborative Lead; from item 3)\n"
            "Holder of pharmacy (Community Pharmacy Collaborative Lead; except item 2)\n"
            "Holder of dental (Dental Collaborative Lead; left at 2.22pm, after item 2)\n"
            "Ffion Morris (deputy for Holder of pharmacy; from item 2; until 2.21pm, after item 2)"
        ),
        "Apologies: Holder of optometry (Optometry Collaborative Lead)",
    ]


@pytest.mark.parametrize(
    ("typed", "line"),
    [
        ("Book the hall.", "ACTION 26/1: Book the hall (Holder of dental, by 5 December 2026)."),
        ("NHS form for Ann", "ACTION 26/1: NHS form for Ann (Holder of dental, by 5 December 2026)."),
        ("Report to be sent", "ACTION 26/1: Report to be sent (Holder of dental, by 5 December 2026)."),
    ],
)
def test_an_action_is_a_sentence_however_it_was_typed(typed, line):
    numbers = Minuted(action_numbers={"A1": "26/1"})
    brief = dataclasses.replace(at.closed(), actions=(at.action(typed),), minuted=numbers, names=at.NAMES)
    assert line in [text.replace("\u00a0", " ") for text in lines(minutes.minutes(brief, EN))]


@pytest.mark.parametrize(("due", "status"), [("2026-12-02", "Overdue"), ("2026-12-03", "Open"), ("2026-12-04", "Open")])
def test_an_action_stands_as_it_did_on_the_day_of_the_paper_however_late_that_is_drawn(due, status):
    brief = dataclasses.replace(at.closed(), actions=(at.action(due=due),), now=at.HELD + timedelta(days=90))
    for draw in (minutes.minutes, minutes.note):
        (row,) = (one for one in lines(draw(brief, EN)) if "| Book the hall" in one)
        assert row.endswith(f" | {status}")


@pytest.mark.parametrize(
    ("state", "status", "ends"),
    [
        ("none", "First draft, subject to approval", "Approval"),
        (
            "approved",
            "Approved on Thursday 3 December 2026",
            "These minutes were approved on Thursday 3 December 2026.",
        ),
    ],
)
def test_the_status_says_how_final_they_are_and_they_can_be_signed(state, status, ends):
    paper = minutes.minutes(at.closed(state=MinutesState(state)), EN)
    assert paper.status == status
    assert [said(part.runs) for part in paper.parts[-3:]] == [ends, "Signed (Lead):", "Date:"]
    assert ("until the next meeting approves" in said(paper.parts[0].runs)) == (state != "approved")


def test_the_note_has_no_discussion_and_no_drafts():
    brief = at.closed()
    items = tuple(
        dataclasses.replace(one, item=dataclasses.replace(one.item, note="Heated words")) for one in brief.items
    )
    brief = dataclasses.replace(brief, items=items)
    assert any("Heated words" in one for one in lines(minutes.minutes(brief, EN)))
    assert not any("Heated words" in one for one in lines(minutes.note(brief, EN)))


def test_a_meeting_that_was_cancelled_has_one_paragraph_and_why():
    sitting = dataclasses.replace(at.SITTING, state=SittingState.STOOD_DOWN, reason="Snow on the pass")
    told = list(lines(minutes.minutes(at.brief(sitting=sitting), EN)))
    assert told[:2] == ["This meeting was cancelled for the following reason:", "Snow on the pass"]


def test_where_nothing_was_on_the_agenda_the_business_and_the_financial_log_say_so():
    told = list(lines(minutes.minutes(dataclasses.replace(at.closed(), items=(), actions=()), EN)))
    assert {"There were no items on the agenda.", "No spending decisions were recorded."} <= set(told)
    assert "# Actions" not in told


def test_the_pack_leads_to_each_paper_by_its_title():
    papers = "Costs: https://example.org/costs\nhttps://example.org/bare\nOn the table"
    one = ItemBrief(item=at.item("I2", papers=papers), put=())
    paper = agenda.pack(dataclasses.replace(at.called(), items=(one,)), EN)
    _, table = (part for part in paper.parts if isinstance(part, Table))
    shown = [(row[2][0].words, row[2][0].link) for row in table.rows]
    assert shown == [
        ("Costs", "https://example.org/costs"),
        ("Paper 1.2, at example.org", "https://example.org/bare"),
        ("On the table", ""),
    ]


@pytest.mark.parametrize(
    ("link", "site"),
    [
        ("https://mair:hunter2@example.org/costs", "example.org"),
        ("https://mair@nhs.example:hunter2@example.org:8443", "example.org:8443"),
        ("https://example.org?token=hunter2", "example.org"),
        ("https://example.org/@mair", "example.org"),
    ],
)
def test_an_untitled_paper_is_labelled_with_its_host_alone(link, site):
    item = ItemBrief(item=at.item("I2", papers=link), put=())
    paper = agenda.agenda(dataclasses.replace(at.called(), items=(item,)), EN)
    _, table = (part for part in paper.parts if isinstance(part, Table))
    assert [(row[2][0].words, row[2][0].link) for row in table.rows] == [(f"Paper 1.1, at {site}", link)]


def test_what_waits_or_was_left_off_is_not_on_the_agenda():
    items = [
        at.item("I1", own="Late", state=ItemState.PROPOSED),
        at.item("I2", own="Parking", state=ItemState.NOT_TAKEN),
    ]
    items.append(at.item("I3", ItemKind.DECLARATIONS))
    brief = dataclasses.replace(at.called(), items=tuple(ItemBrief(item=one, put=()) for one in items))
    paper = agenda.agenda(brief, EN)
    table, papers = (part for part in paper.parts if isinstance(part, Table) and "Item" in part.columns)
    assert [[cell[0].words for cell in row] for row in table.rows] == [["1", "Declarations of interest"]]
    assert ("Paper" in papers.columns, {said(row[0]) for row in papers.rows}) == (True, {"1"})


def test_the_two_languages_never_share_a_files_name():
    for document in Document:
        brief = DocumentBrief(
            document=document, body=at.b.body(), day="2027-01-14", about=at.closed(), readers=Readers.MEMBERS
        )
        names = {file_name(brief, said_, "pdf") for said_ in (EN, CY)}
        assert len(names) == 2, document
        assert all(name.isascii() and name == name.lower() and " " not in name for name in names)


def list_minutes(brief=None, **changes):
    return list(lines(minutes.minutes(dataclasses.replace(brief or at.closed(), **changes), EN)))


@pytest.mark.parametrize(
    ("numbered", "named", "line"),
    [
        (0, 1, "Vacant: Treasurer"),
        (1, 0, "There was 1 vacancy."),
        (5, 0, "There were 5 vacancies."),
        (2, 1, "There were 3 vacancies, including Treasurer."),
    ],
)
def test_vacant_numbered_seats_are_counted_and_an_office_is_named(numbered, named, line):
    brief = at.closed()
    seat = brief.terms.seats[-1]
    added = [dataclasses.replace(seat, id=f"g{n}", title=f"Governor {n}", kind="governor") for n in range(numbered)]
    added += [dataclasses.replace(seat, id="treasurer", title="Treasurer")] * named
    terms = dataclasses.replace(brief.terms, seats=(*brief.terms.seats, *added))
    holders = {seat.id: brief.holders.get(seat.id) or "U0GP" for seat in brief.terms.seats}
    assert [one for one in list_minutes(terms=terms, holders=holders) if "acan" in one] == [line]


def test_a_secretary_who_attends_in_another_role_is_given_only_that():
    brief = at.closed()
    place = brief.terms.attendees[0]
    stays = (Stay(seat=place.id, person="U0GP"), Stay(seat="", person="U0DENTAL"))
    minuted = Minuted(attendance=Attendance(stays=stays, apologies={}), secretaries=frozenset({"U0GP", "U0DENTAL"}))
    (line,) = (one for one in list_minutes(minuted=minuted) if one.startswith("In attendance:"))
    assert (f"({place.title})" in line, line.count("Secretary)")) == (True, 1)
