"""A date in figures is read in the committee's order, or not at all, by every reader."""

from datetime import date

import pytest

from bot.adoption import BodyEntry, list_meeting_times
from bot.imports.earlier import lines_in
from bot.rules.parsing.days import DateOrder, day_typed
from bot.rules.terms.reading import read_terms
from bot.services.briefs.search import find_unread_date, parse_search
from bot.services.imports.member_lists import read_roster
from bot.services.imports.name_matching import KnownPeople
from bot.services.imports.record_workbooks import EarlierReader
from bot.terms.countries import find_date_order
from bot.terms.reading import read_terms_data
from storage.facts import Person

DAY, MONTH, UNKNOWN = DateOrder
UK, US, CANADA = ("Wales", "Europe/London"), ("United States", "America/Chicago"), ("Canada", "America/Toronto")


def load(holidays, zone):
    return read_terms({**read_terms_data("cluster"), "holidays": holidays, "time_zone": zone})


@pytest.mark.parametrize(
    ("holidays", "zone", "order"),
    [
        (*UK, DAY),
        ("England", "Etc/GMT", DAY),
        ("none", "Europe/London", DAY),
        ("Australia, Victoria", "Australia/Melbourne", DAY),
        ("Germany", "Europe/Berlin", DAY),
        ("India", "Asia/Kolkata", DAY),
        (*US, MONTH),
        ("US-NY", "US/Eastern", MONTH),
        (*CANADA, UNKNOWN),
        ("Japan", "Asia/Tokyo", UNKNOWN),
        ("Philippines", "Asia/Manila", UNKNOWN),
        ("South Africa", "Africa/Johannesburg", UNKNOWN),
        ("England", "America/New_York", UNKNOWN),
        ("England", "EST", UNKNOWN),
        ("none", "UTC", UNKNOWN),
    ],
)
def test_the_order_is_certain_only_if_the_holidays_and_zone_agree_on_one(holidays, zone, order):
    assert find_date_order(load(holidays, zone)) is order


def test_committees_in_different_countries_share_no_order():
    assert find_date_order(load(*UK), load(*US)) is UNKNOWN


@pytest.mark.parametrize(
    ("text", "days"),
    [
        ("3/4/2027", ("2027-04-03", "2027-03-04", None)),
        ("12/1/2027", ("2027-01-12", "2027-12-01", None)),
        ("13/1/2027", ("2027-01-13", None, "2027-01-13")),
        ("1/13/2027", (None, "2027-01-13", "2027-01-13")),
        ("4/4/2027", ("2027-04-04",) * 3),
        ("27/04/03", ("2003-04-27", None, None)),
        ("3 April 2027", ("2027-04-03",) * 3),
        ("2027-04-03", ("2027-04-03",) * 3),
    ],
)
def test_figures_in_each_order(text, days):
    assert [day_typed(text, order) for order in DateOrder] == [day and date.fromisoformat(day) for day in days]


@pytest.mark.parametrize(
    ("place", "other", "since"),
    [
        (UK, "5/6/2025", "2025-04-03"),
        (UK, "12/25/2024", None),
        (US, "12/25/2024", "2025-03-04"),
        (US, "25/12/2024", None),
        (CANADA, "5/6/2025", None),
        (CANADA, "12/25/2024", "2025-03-04"),
        (CANADA, "25/12/2024", "2025-04-03"),
    ],
)
def test_a_list_of_members_is_read_in_one_order(place, other, since):
    people = [Person(team="T1", id=f"U{n}", name=name) for n, name in enumerate(("Ann Lee", "Bob Ray"))]
    roster = read_roster(f"Role,Name,Since\nlead,Ann Lee,3/4/2025\ngp,Bob Ray,{other}", load(*place), people)
    assert roster.since.get("seats.lead") == since
    assert bool(roster.doubts) is (since is None)


def import_days(decided, minuted, usual, answer=None):
    sheets = {
        "Decisions": [["Decision", "Date"], *(["Van", text] for text in decided)],
        "Minutes": [["Date", "Link"], [minuted, "https://example.org/minutes"]],
    }
    lines = lines_in(sheets, usual_order=usual)
    if answer is not None:
        (question,) = lines.review.questions
        lines = lines_in(sheets, {question.key: answer}, usual)
    assert not lines.review.questions
    entries = EarlierReader(KnownPeople(()), date(2027, 1, 1)).read(lines)
    return [str(entry.days.get("day")) for entry in entries]


def test_a_month_first_date_on_one_sheet_raises_one_question_for_the_whole_workbook():
    assert import_days(["3/4/2026"], "12/25/2026", DAY, "month-first") == ["2026-03-04", "2026-12-25"]
    assert import_days(["3/4/2026"], "12/25/2026", DAY, "day-first") == ["2026-04-03", "None"]


def test_a_workbook_never_mixes_orders():
    mixed = import_days(["3/4/2026", "25/12/2026"], "12/25/2026", UNKNOWN, "month-first")
    assert mixed == ["2026-03-04", "None", "2026-12-25"]


def test_a_workbook_is_asked_about_only_if_its_order_is_uncertain():
    assert import_days(["3/4/2026"], "5/6/2026", DAY) == ["2026-04-03", "2026-06-05"]
    assert import_days(["3/4/2026"], "5/6/2026", MONTH) == ["2026-03-04", "2026-05-06"]
    assert import_days(["3/4/2026"], "25/6/2026", UNKNOWN) == ["2026-04-03", "2026-06-25"]
    assert import_days(["3/4/2026"], "5/6/2026", UNKNOWN, "day-first") == ["2026-04-03", "2026-06-05"]


@pytest.mark.parametrize(
    ("order", "sought", "unread"), [(DAY, (3, 4), ""), (MONTH, (4, 3), ""), (UNKNOWN, (None, None), "3/4")]
)
def test_a_search_says_when_it_did_not_read_a_date(order, sought, unread):
    date_term = parse_search("van 3/4", order)[0]
    assert ((date_term.day, date_term.month), find_unread_date("van 3/4", order)) == (sought, unread)


def test_a_committee_file_does_not_mix_orders_in_its_meetings(tmp_path):
    def list_times(*held):
        meetings = [{"kind": "ordinary", "held": text} for text in held]
        entry = {"key": "hall", "name": "Hall", "channel": "C0HALL", "terms": "company", "meetings": meetings}
        return list_meeting_times(BodyEntry.model_validate(entry), tmp_path)

    assert list_times("3/4/2027 19:00") == ["2027-04-03T19:00"]
    assert list_times("3/4/2027 19:00", "12/25/2027 19:00") == [None, None]
