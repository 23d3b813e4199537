"""The minutes say each thing once, where a clerk would put it, and claim only what the record shows."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.rules.parsing.agendas import names_next_meeting
from bot.services.briefs.items import ItemBrief
from bot.services.participants.attendance import Attendance, Stay
from bot.text import words
from bot.views.minutes.corrections import notes
from bot.views.papers.minute_attendance import list_attendance
from bot.views.papers.minutes import build_note, minutes, note
from storage.facts import ItemKind, ItemState
from tests.support.views.meetings import meeting_briefs as at
from tests.support.views.papers.reading import lines
from tests.support.views.reading import read

EN, CY = words("en"), words("cy")
ENTERED = at.HELD + timedelta(days=2)


def done(number, **fields):
    return replace(at.item(f"I{number}", state=ItemState.DONE, note=""), **fields)


def close_with(*items, **minuted):
    brief = at.closed()
    entries = tuple(ItemBrief(item=item, put=()) for item in items)
    return replace(brief, items=entries, actions=(), minuted=replace(brief.minuted, **minuted))


@pytest.mark.parametrize(
    ("language", "sentence"),
    [
        (EN, "No interests were declared in any Part I item."),
        (CY, "Ni ddatganwyd unrhyw fuddiannau sy’n ymwneud â Rhan I."),
    ],
)
def test_part_one_does_not_deny_an_interest_in_part_two(language, sentence):
    brief = close_with(done(1, kind=ItemKind.DECLARATIONS), done(2, confidential="Staffing"))
    assert sentence in said_in(minutes(brief, language))


@pytest.mark.parametrize(
    ("is_answered", "text", "is_said"),
    [
        (True, "The secretary reminded everyone to raise any conflicts.", True),
        (False, "The secretary reminded everyone to raise any conflicts.", False),
        (True, "The GP declared that she owns the building.", False),
        (True, "Datganodd y meddyg mai hi sy’n berchen ar yr adeilad.", False),
    ],
)
def test_none_declared_stays_unless_the_notes_could_contradict_it(is_answered, text, is_said):
    brief = close_with(done(1, kind=ItemKind.DECLARATIONS, note=text), is_none_declared=is_answered)
    assert ("No interests were declared." in said_in(minutes(brief, EN))) is is_said


@pytest.mark.parametrize(
    ("title", "is_named"),
    [
        ("Next meeting", True),
        ("Date, time and venue of the next Parish Council meeting", True),
        ("Date of next meeting: Wednesday 7th April 2027", True),
        ("Dyddiad y cyfarfod nesaf", True),
        ("Items for the next meeting", False),
        ("Next meeting of the Finance Committee", False),
        ("Date of the annual meeting", False),
    ],
)
def test_only_a_title_that_names_nothing_else_is_the_next_meeting(title, is_named):
    assert names_next_meeting(title) is is_named


@pytest.mark.parametrize(
    ("language", "opening"), [(EN, "The next meeting will be on Thursday"), (CY, "Cynhelir y cyfarfod nesaf ddydd Iau")]
)
def test_the_next_meeting_is_given_once_under_its_item(language, opening):
    brief = close_with(done(1, title="Next meeting"), next=at.closed().meeting, next_venue="The Annexe")
    text = list(lines(minutes(brief, language)))
    (place,) = (place for place, line in enumerate(text) if "The Annexe" in line)
    assert (text[place - 1], text[place].startswith(opening)) == ("## 1. Next meeting", True)
    assert said_in(build_note(brief, "0" * 64, language)).count("The Annexe") == 1


def test_a_confidential_item_does_not_take_the_next_meeting_out_of_part_one():
    brief = close_with(done(1, title="Next meeting", confidential="Security"), next=at.closed().meeting)
    assert "Date of next meeting: Thursday" in "\n".join(lines(minutes(brief, EN)))


@pytest.mark.parametrize("write", [minutes, note])
@pytest.mark.parametrize(
    ("kind", "name", "language", "opening"),
    [
        ("ordinary", None, EN, "Meeting on Thursday"),
        ("ordinary", None, CY, "Cyfarfod dydd Iau"),
        ("ordinary", "Annual meeting", EN, "Annual meeting, Thursday"),
        ("additional", None, EN, "Additional meeting, Thursday"),
    ],
)
def test_the_heading_gives_only_an_unusual_type(write, kind, name, language, opening):
    brief = at.closed()
    brief = replace(brief, meeting=replace(brief.meeting, kind=kind), sitting=replace(brief.sitting, name=name))
    assert write(brief, language).subtitle.startswith(opening)


@pytest.mark.parametrize(("language", "cell"), [(EN, "As stated"), (CY, "Fel y nodwyd")])
def test_an_action_with_no_single_owner_has_no_empty_cell(language, cell):
    brief = at.closed()
    brief = replace(brief, actions=(replace(brief.actions[0], owner="", words="Ann and Huw to meet the bank"),))
    assert cell in said_in(minutes(brief, language))


@pytest.mark.parametrize(
    ("language", "group"),
    [
        (EN, "Zoe (observer), Ann and Max (each left after item 1); Bea"),
        (CY, "Zoe (observer), Ann a Max (pob un: gadawodd ar ôl eitem 1); Bea"),
    ],
)
def test_guests_who_left_together_are_given_once_in_the_order_typed(language, group):
    items = (done(number, settled_at=ENTERED + timedelta(minutes=number)) for number in (1, 2))
    left = ENTERED + timedelta(seconds=90)
    typed = {"Max": 3, "Ann": 2, "Zoe (observer)": 1, "Bea": 4}
    stays = tuple(
        Stay(seat="", person=name, since=ENTERED + timedelta(seconds=order), until=None if name == "Bea" else left)
        for name, order in typed.items()
    )
    brief = close_with(*items, attendance=Attendance(stays=stays, apologies={}))
    assert group in said_in(list_attendance(brief, language)[0])


@pytest.mark.parametrize(("language", "hint"), [(EN, "type [result]"), (CY, "teipiwch [canlyniad]")])
def test_the_form_for_notes_says_where_they_are_printed(language, hint):
    assert hint in "\n".join(read(notes(at.closed(), language)["blocks"]))


@pytest.mark.parametrize(
    ("title", "is_called", "is_noted"),
    [("Next meeting", True, False), ("Next meeting", False, True), ("Roof", True, True)],
)
def test_the_date_of_the_next_meeting_takes_the_place_of_noted(title, is_called, is_noted):
    brief = close_with(done(1, title=title, settled_at=ENTERED), next=at.closed().meeting if is_called else None)
    assert ("NOTED." in said_in(minutes(brief, EN))) is is_noted
