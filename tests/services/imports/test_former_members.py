"""No one gets a role from a committee file that says they have left or only deputise, and what was not used is named."""

import io

import pytest
from openpyxl import Workbook
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.comments import Comment
from openpyxl.styles import Font

from bot.imports.files import text_of
from bot.text import plainly, words
from bot.views.bodies.member_lists import describe_unused, listed
from tests.services.imports.helpers.former_members import LEAD, TERMS, outcome, read


def notes(roster, language="en"):
    return [plainly(note) for note in describe_unused(roster, words(language))]


COLUMNS = {
    "left": [
        *("Status=Resigned", "Status=Former member", "Statws=Wedi gadael", "Membership status=INACTIVE"),
        *("Status=Left 31/08/2025", "Status=Stood down in 2024", "Status=No longer a member", "Active?=No"),
        *("Current member=FALSE", "Still in post?=N", "In post=No", "Date stepped down=31/08/2025", "To=2024"),
        *("End date=23/11/2026", "Term ends=March 2025", "Appointed until=2025-08-31", "Resigned?=Yes"),
        *("Dyddiad gadael=1 Awst 2025", "Date of resignation=1 May 2020", "Left=x", "End date=08/31/2025"),
    ],
    "deputy": ["Status=Deputy", "Status=Substitute member"],
    "asked": [
        *("Status=Suspended", "Status=On leave", "Status=Resigned 2020 re-elected 2023", "Status=Retired 2027"),
        *("End date=24/11/2026", "End date=Summer 2026", "End date=last spring", "Reason for leaving=Ill health"),
        *("Notes=Resigned in May", "Notes=standing in for Tomos", "Term=2019-2022", "Term=2019–22", "Left?=✓"),
        *("Term of office=01/04/2019 to 31/03/2022", "Type=Deputy", "Deputy for=Tomos Vaughan", "Deputy?=Yes"),
        *("Replaced by=Tomos Vaughan", "Outcome=Not elected", "Voting status=Non-voting"),
        *("Co-option ends=01/01/2026", "Member or deputy=Deputy", "Organisation=Bay Dental (resigned)"),
    ],
    "seated": [
        *("Status=Active", "Status=Co-opted", "Status=Ex officio", "Status=", "Active?=Yes", "Resigned?=No"),
        *("End date=25/11/2026", "End date=n/a", "To=present", "Term ends=May 2028", "Term=2025-2028", "Term=3 years"),
        *("Occupation=Retired", "Organisation=Left Bank Dental", "DBS expiry=01/01/2020", "Deputy=Tomos Vaughan"),
        *("Notes=ex officio", "Notes=Deputy is Tomos", "Email=left@example.org", "Date of birth=1971-02-03"),
        *("Replaced by=n/a", "Replaces=Tomos Vaughan", "Outcome=Elected"),
        *("Employment status=Retired", "Phone=029 2019-2022", "Reports to=Chair"),
    ],
}


@pytest.mark.parametrize(("column", "expected"), [(case, key) for key, cases in COLUMNS.items() for case in cases])
def test_a_column_may_say_that_someone_has_left(column, expected):
    heading, cell = column.split("=")
    assert outcome(read(f"Role,Name,{heading}\nLead,Carys Llewellyn,\nDental,Huw Bevan,{cell}")) == expected


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("Dental (former);Huw Bevan", "left"),
        ("Former Dental;Huw Bevan", "left"),
        ("Dental;Huw Bevan (resigned 2025)", "left"),
        ("Dental;Huw Bevan - stepped down", "left"),
        ("Dental;~Huw Bevan~", "left"),
        ("Dental;" + "".join(f"{letter}\u0336" for letter in "Huw Bevan"), "left"),
        ("Signatory;Bob Ray <bob@example.org> (retired)", "left"),
        ("Former members\nDental;Huw Bevan", "left"),
        ("PAST TRUSTEES:;\n2024\nDental;Huw Bevan", "left"),
        (";Cyn-aelodau\nDental;Huw Bevan", "left"),
        ("Members who have left\nRole;Name\nDental;Huw Bevan", "left"),
        ("Former members;Name\nDental;Huw Bevan", "left"),
        ("Dental (deputy);Huw Bevan", "deputy"),
        ("Dental;Huw Bevan (alternate)", "deputy"),
        ("Substitute members\nDental;Huw Bevan", "deputy"),
        ("Dental (elect);Huw Bevan", "asked"),
        ("Dental (2019-2022);Huw Bevan", "asked"),
        ("Dental (deputy for Tomos);Huw Bevan", "asked"),
        ("~Dental~;Huw Bevan", "asked"),
        ("Former members\nOfficers\nDental;Huw Bevan", "asked"),
        ("Former Cwm Valley members\nDental;Huw Bevan", "asked"),
        ("Dental;Huw Bevan;01/09/2021;31/08/2025", "asked"),
        *((f"Dental;Huw Bevan{mark}", "asked") for mark in (" †", "*", "?")),
        ("Committee 2023-24\nDental;Huw Bevan", "asked"),
        ("Former members\n2026-27\nDental;Huw Bevan", "left"),
        ("Committee 2023/2024\nCommittee 2026/27\nDental;Huw Bevan", "seated"),
        ("Updated 2025-04-01\nDental;Huw Bevan", "seated"),
        ("Dental;*Huw Bevan*", "seated"),
        ("Dental (co-opted);Huw Bevan", "asked"),
        ("Dental (ex officio);Huw Bevan", "asked"),
        ("Former members\nCurrent members\nDental;Huw Bevan", "seated"),
        ("Deputies\nIn attendance\nDental;Huw Bevan", "asked"),
        ("Deputies\nOfficers\nDental;Huw Bevan", "seated"),
        ("Former members and officers\nDental;Huw Bevan", "asked"),
        ("Resigned and retired members\nDental;Huw Bevan", "asked"),
        ("Members and deputies\nDental;Huw Bevan", "seated"),
    ],
)
@pytest.mark.parametrize("heading", ["Role;Name\n", ""])
def test_a_row_or_a_section_may_say_so(heading, rows, expected):
    assert outcome(read(f"{heading}Lead;Carys Llewellyn\n{rows}")) == expected


def test_a_surname_is_not_a_status():
    assert read("Role,Name\nLead,Ann Left").seats == {"lead": "U5"}


def test_a_successor_takes_the_role_without_a_question():
    roster = read("Role,Name,From,To\nLead,Huw Bevan,2020-01-01,2024-12-31\nLead,Carys Llewellyn,2025-01-01,")
    assert (roster.seats, roster.since, roster.doubts) == (LEAD, {"seats.lead": "2025-01-01"}, ())


def test_headings_in_two_rows_are_read_together():
    roster = read(
        "Role,Name,Term,\n,,From,To\nLead,Carys Llewellyn,2025-01-01,\nDental,Huw Bevan,2020-01-01,2024-12-31"
    )
    assert (outcome(roster), roster.since) == ("left", {"seats.lead": "2025-01-01"})


@pytest.mark.parametrize(
    "heading",
    ["Role,Trustee,Stand-in\n", "Role,Name,Name (deputy)\n", "Role,Member,Previous holder\n", "Role,Name,Buddy\n", ""],
)
def test_names_in_full_do_not_displace_members_with_initials(heading):
    roster = read(f"{heading}Lead,C Llewellyn,Tomos Vaughan\nDental,H Bevan,Siân Maddocks")
    assert (roster.seats, [doubt.choices for doubt in roster.doubts]) == ({}, [("U1",), ("U2",)])


@pytest.mark.parametrize("heading", ["Date of birth", "DBS checked", "Last attended", "Term ends"])
def test_other_dates_are_not_appointment_dates(heading):
    roster = read(f"Role,Name,{heading}\nLead,Carys Llewellyn,{'01/02/2030' if 'Term' in heading else '01/02/1971'}")
    assert (roster.seats, roster.since, roster.doubts) == (LEAD, {}, ())
    assert heading in " ".join(notes(roster))


def test_the_only_column_that_can_hold_names_is_used_whatever_its_heading():
    assert read("Role,Clinician,Phone\nLead,Carys Llewellyn,01234").seats == LEAD


@pytest.mark.parametrize(
    "text",
    [
        "Mrs C Llewellyn Lead\nMr H Bevan Dental",
        "Role,Deputy\nLead,Carys Llewellyn",
        "Role,Clinician,Buddy\nLead,C Llewellyn,Huw Bevan",
        "Former members\nRole,Name\nLead,Carys Llewellyn",
        "Lead\nDental",
        "Lead,Carys Llewellyn" + ",x" * 60,
    ],
)
def test_a_list_from_which_no_one_was_read_cannot_be_saved(text):
    roster = read(text)
    assert roster.is_empty
    assert "submit" not in listed("D1", roster, TERMS, words())


def workbook():
    book = Workbook()
    past = book.active
    past.title = "Former members"
    for row in [("Role", "Name"), *[("Lead", "Tomos Vaughan")] * 20]:
        past.append(row)
    sheet = book.create_sheet("Committee")
    partly = CellRichText(TextBlock(InlineFont(strike=True), "Tomos Vaughan"), " Siân Maddocks")
    for row in [
        ("Committee 2026",),
        ("Role", "Name", "Phone"),
        ("Lead", "Carys Llewellyn", "01234", "key holder"),
        ("Dental", "Huw Bevan"),
        ("GP", "Tomos Vaughan"),
        ("AHP", partly),
        ("Optometry", "=Contacts!A1"),
    ]:
        sheet.append(row)
    sheet["B4"].font = Font(strike=True)
    for address in ("B3", "B4", "F9"):
        sheet[address].comment = Comment("Leaves in May", "Clerk")
    sheet.row_dimensions[5].hidden = True
    book.create_sheet("Contacts")["A1"] = "Siân Maddocks"
    book["Contacts"].sheet_state = "hidden"
    book.create_sheet("Empty")
    saved = io.BytesIO()
    book.save(saved)
    return saved.getvalue()


def test_a_workbook_gives_its_current_members_and_names_everything_else():
    roster = read(text_of(workbook()))
    assert roster.seats == LEAD
    assert {doubt.field: doubt.finding.code for doubt in roster.doubts} == {
        "standing.6": "row-struck-out",
        "person.7": "row-person-unknown",
    }
    assert notes(roster) == [
        "Skipped, because they have left: Huw Bevan (row 4)",
        "Skipped, because no role or name was recognised: Committee 2026 (row 1)",
        "Hidden rows not used: 5",
        "Columns not used: Phone and column D",
        "Comments not used: column B (“Name”), rows 3 to 4; column F, row 9",
        "Sheets not used: Former members and Contacts",
    ]
    assert "Huw Bevan (rhes 4)" in notes(roster, "cy")[0]


def test_every_skipped_row_is_named_however_many_there_are():
    (note,) = notes(read("Role,Name,Status\n" + "Dental,Huw Bevan,Left\n" * 30 + "Lead,U1\nGP,U2,Left"))
    assert note.endswith("Huw Bevan (row 11); other rows: 12 to 31, 33")
