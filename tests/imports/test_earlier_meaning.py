"""Everything that is filled in a workbook of earlier records is read, asked about or named as unused."""

from datetime import date, datetime

import pytest
from openpyxl.styles import Font

from bot.services.imports.name_matching import KnownPeople
from bot.services.imports.record_workbooks import EarlierReader
from tests.support.imports.workbooks import read

MAY = date(2026, 5, 12)
HEAD = ["Decision", "Date", "Amount"]
YEAR = [date(2026, 4, 1), date(2027, 3, 31)]


def understand(lines):
    reader = EarlierReader(KnownPeople(()), date(2026, 12, 1))
    return reader.read(lines), {name: finding.code for name, finding in reader.doubts.items()}


def amounts(lines, name="amount"):
    entries, problems = understand(lines)
    assert not problems
    return [entry.pence.get(name) for entry in entries]


def with_format(number_format):
    return lambda book: setattr(book.active["C2"], "number_format", number_format)


@pytest.mark.parametrize(
    ("heading", "scale", "pence"),
    [
        *(
            (heading, "thousands", 1_250_000)
            for heading in (
                *("Amount (£000)", "Amount £'000", "Amount £’000s", "£000", "£k", "Cost (k)", "Swm (£000)"),
                *("Amount in thousands", "Swm (miloedd)", "Swm mewn miloedd o bunnoedd", "Value (GBP 000s)"),
                *("Amount ('000)", "Amount\n£000", "Swm (£ mil)", "Amount (x1,000)", "Amount (£1,000s)", "Cost k£"),
            )
        ),
        *((heading, "millions", 1_250_000_000) for heading in ("Cost (£m)", "£M", "Swm (miliynau)", "Cost £ million")),
        ("Amount (pence)", "pence", 13),
    ],
)
def test_a_unit_in_a_heading_is_asked_about(heading, scale, pence):
    sheets = {"Decisions": [[*HEAD[:2], heading], ["Falls classes", MAY, 12.5]]}
    assert read(sheets)[0].lines == ()
    lines, asked = read(sheets, unit=scale)
    assert (asked, amounts(lines)) == (["unit"], [pence])
    assert amounts(read(sheets, unit="pounds")[0]) == [1_250]


@pytest.mark.parametrize(
    "sheets",
    [
        {"Decisions": [["All figures in £000"], HEAD, ["Van", MAY, 12.5]]},
        {"Penderfyniadau": [["Symiau mewn miloedd o bunnoedd"], [], HEAD, ["Van", MAY, "12.5"]]},
        {"Decisions": [HEAD, [None, None, "£'000"], ["Van", MAY, 12.5]]},
        {"Decisions": [HEAD, ["Van", MAY, "£12.5"], [], ["Note: amounts are in thousands"]]},
        {"Decisions (£k)": [HEAD, ["Van", MAY, 12.5]]},
        {"Decisions": [HEAD, ["Van", MAY, 12.5]], "Notes": [["Amounts are in £000s"]]},
        {"Decisions": [[*HEAD, "Unit"], ["Van", MAY, 12.5, "£000"]]},
    ],
)
def test_so_is_a_unit_elsewhere(sheets):
    assert amounts(read(sheets, unit="thousands")[0]) == [1_250_000]


@pytest.mark.parametrize("title", ["Grants over £5,000", "The £2m programme", "Decisions 2000 to 2026", "5% reserve"])
def test_an_amount_in_a_title_is_not_a_unit(title):
    lines, asked = read({"Decisions": [[title], HEAD, ["Van", MAY, 12.5]]})
    assert (asked, amounts(lines)) == ([], [1_250])


def test_an_amount_with_its_own_unit_is_not_multiplied_again():
    sheets = {"Decisions": [[*HEAD[:2], "£000"], ["Van", MAY, "£9k"], ["Bus", MAY, "1,200"]]}
    assert amounts(read(sheets, unit="thousands")[0]) == [900_000, 120_000_000]


@pytest.mark.parametrize(
    ("number_format", "questions", "pence"),
    [
        *((shown, ["unit"], 1_250_000) for shown in ('0.0"k"', '"£"0.0\\k', '£0.0" thousand"', '0",000"')),
        *((shown, ["currency"], None) for shown in ("[$€-2] #,##0.00", '"$"#,##0', "$0.00", '0 "EUR"', "0%")),
        *((shown, [], 1_250) for shown in ('"£"#,##0.00', "[$£-809]#,##0.00;[Red]-0", '#,##0,"k"', '0.0,,"m"')),
        ('_-"£"* #,##0.00_-;\\-"£"* #,##0.00_-;_-"£"* "-"??_-;_-@_-', [], 1_250),
    ],
)
def test_a_number_format_can_state_a_unit(number_format, questions, pence):
    sheets = {"Decisions": [HEAD, ["Van", MAY, 12.5], ["Bus", MAY, 3]]}
    lines, asked = read(sheets, with_format(number_format), unit="thousands", currency="without-amount")
    assert (asked, amounts(lines)) == (questions, [pence, 300])


@pytest.mark.parametrize(
    "heading", ["Amount (€)", "Cost USD", "Swm (ewros)", "Amount ($000)", "Amount (MXN)", "Amount (hundreds)"]
)
def test_another_currency_is_never_taken_for_pounds(heading):
    lines, asked = read({"Decisions": [[*HEAD[:2], heading], ["Van", MAY, 900]]}, currency="without-amount")
    assert (asked, amounts(lines)) == (["currency"], [None])
    assert lines.review.unused == {("Decisions", "amount", f"C (“{heading}”)"): [2]}


@pytest.mark.parametrize(
    "heading",
    ["Value", "Value (£)", "£", "Funding", "Total cost", "Amount approved", "Amount awarded", "Amount agreed"],
)
@pytest.mark.parametrize("day", ["Meeting date", "Date of meeting"])
def test_ordinary_headings_are_read(heading, day):
    lines, _ = read({"Decisions": [["Decision", day, "Status", heading], ["Van", MAY, "Rejected", 9000]]})
    assert lines.lines[0].cells == {"title": "Van", "day": "2026-05-12", "result": "Rejected", "amount": "9000.00"}


@pytest.mark.parametrize(
    ("headings", "answer", "pence"),
    [
        (("Spent", "Committed"), "both", 4_200_000),
        (("Spent", "Committed"), "5", 200_000),
        (("Spend to date", "x"), "", 4_000_000),
    ],
)
def test_two_columns_of_one_kind_are_asked_about(headings, answer, pence):
    sheets = {"Budgets": [["Name", "Start", "End", "Budget (£)", *headings], ["Fund", *YEAR, 50_000, 40_000, 2_000]]}
    lines, asked = read(sheets, columns=answer)
    assert (asked, amounts(lines), amounts(lines, "decided")) == (["columns"] * bool(answer), [5_000_000], [pence])


def test_the_column_that_was_not_chosen_is_named():
    sheets = {"Decisions": [[*HEAD[:2], "Amount (requested)", "Amount (approved)"], ["Van", MAY, 9_000, 4_000]]}
    lines, _ = read(sheets, columns="3")
    assert (amounts(lines), list(lines.review.unused)) == (
        [400_000],
        [("Decisions", "column", "C (“Amount (requested)”)")],
    )


def test_money_under_an_unknown_heading_is_asked_about():
    sheets = {"Decisions": [[*HEAD[:2], "Contribution"], ["Van", MAY, "£900"]]}
    assert amounts(read(sheets, money="2")[0]) == [90_000]
    assert amounts(read(sheets, money="neither")[0]) == [None]


def test_subheadings_are_part_of_their_heading():
    def merge(book):
        for cells in ("A1:A2", "B1:B2", "C1:D1"):
            book.active.merge_cells(cells)

    sheets = {"Decisions": [HEAD, [None, None, "Requested", "Approved"], ["Van", MAY, 9, 4]]}
    assert amounts(read(sheets, merge, columns="3")[0]) == [400]


def test_everything_that_is_not_used_is_named():
    def change(book):
        book["Decisions"].row_dimensions[4].hidden = True
        book["Decisions"]["A3"].hyperlink = "https://example.org/van"
        book["Budgets"].sheet_state = "hidden"

    rows = [["Log"], [*HEAD, "Proposer"], ["Van", MAY, 9, "Ann", "x"], ["Bus", MAY, 5], ["Total", None, 14]]
    sheets = {"Decisions": [*rows, [None, None, None, "Bob"]], "Rota": [["Ann"]], "Budgets": [["x"]], "Empty": []}
    lines, _ = read(sheets, change)
    assert [line.row for line in lines.lines] == [3]
    assert lines.review.unused == {
        ("Decisions", "title", ""): [1],
        ("Decisions", "hidden", ""): [4],
        ("Decisions", "total", ""): [5],
        ("Decisions", "empty", ""): [6],
        ("Decisions", "column", "D (“Proposer”)"): [],
        ("Decisions", "column", "E"): [],
        ("Decisions", "link", "A (“Decision”)"): [3],
        ("Rota", "sheet", ""): [],
        ("Budgets", "hidden-sheet", ""): [],
    }


@pytest.mark.parametrize(
    ("cell", "code"),
    [
        ("(1,200.00)", "amount-negative"),
        ("=100*12", "earlier-formula"),
        ("#N/A", "earlier-formula"),
        ("(see minutes)", "amount-not-a-number"),
        ("1.234", "amount-not-a-number"),
        ("€500", "amount-other-currency"),
    ],
)
def test_a_filled_amount_is_never_read_as_none(cell, code):
    assert understand(read({"Decisions": [HEAD, ["Van", MAY, cell]]})[0])[1] == {"2.amount.Decisions": code}


@pytest.mark.parametrize("day", [datetime(2026, 5, 12, 14), "12/05/2026 2:30pm", "12 May 2026 at 14.00"])  # noqa: DTZ001
def test_a_time_of_day_and_a_fraction_of_a_penny_are_accepted(day):
    (entry,), problems = understand(read({"Decisions": [HEAD, ["Chairs", day, 1481.472]]})[0])
    assert (entry.days, entry.pence, problems) == ({"day": MAY}, {"amount": 148_147}, {})


@pytest.mark.parametrize("until", ["Ongoing", "Present", "Parhaus"])
def test_an_ongoing_interest_has_no_last_day(until):
    lines, _ = read({"Interests": [["Name", "Type", "Until"], ["Ann", "None", until]]})
    assert lines.lines[0].cells["ends"] == ""


def test_one_date_with_its_month_first_puts_the_others_in_doubt():
    sheets = {"Decisions": [HEAD, ["Van", "4/5/2026"], ["Bus", "5/13/2026"]]}
    assert read(sheets)[0].review.questions[0].rows == (2, 3)
    assert [line.cells["day"] for line in read(sheets, dates="month-first")[0].lines] == ["2026-04-05", "2026-05-13"]


@pytest.mark.parametrize(("answer", "pence"), [("each-row", [900, 900]), ("first-row", [900, None])])
def test_a_merged_amount_is_asked_about(answer, pence):
    sheets = {"Decisions": [HEAD, ["Van", MAY, 9], ["Bus", MAY]]}
    assert amounts(read(sheets, lambda book: book.active.merge_cells("C2:C3"), merged=answer)[0]) == pence


def test_the_link_behind_the_text_is_kept():
    sheets = {"Minutes": [["Date", "Link"], [MAY, "May minutes"]]}
    lines, _ = read(sheets, lambda book: setattr(book.active["B2"], "hyperlink", "https://example.org/may"))
    assert lines.lines[0].cells["link"] == "https://example.org/may"


def test_only_the_missing_column_is_named():
    assert read({"Decisions": [["Sitting", "Decision"], [MAY, "Van"]]})[0].lacking == {"Decisions": ("day",)}


def test_a_second_table_with_other_columns_is_refused():
    lines, _ = read({"Decisions": [HEAD, ["Van", MAY, 9], [*HEAD[:2], "£000"], ["Bus", MAY, 9]]})
    assert understand(lines)[1] == {"3..Decisions": "earlier-second-table"}


@pytest.mark.parametrize(
    ("heading", "is_open", "is_done"),
    [
        ("Status", "In progress", "Completed"),
        ("Status", "Not done", "Done 4/5"),
        ("Statws", "Ar agor", "Wedi’i gwblhau"),
        ("Done?", "No", "✓"),
        ("Date completed", None, MAY),
        ("Progress", "50%", "100%"),
        ("Notes", "Sent, not complete", "Letter sent - complete"),
        ("Still open?", "Yes", "No"),
        ("% complete", 0.5, 1),
        ("Update", "Chased", "Closed at the May meeting"),
    ],
)
def test_finished_actions_are_asked_about(heading, is_open, is_done):
    sheets = {"Actions": [["Action", "Owner", heading], ["Write", "Ann", is_open], ["Ring", "Ann", is_done]]}
    lines, asked = read(sheets, over_actions="finished")
    assert (asked, [line.is_finished for line in lines.lines]) == (["over-actions"], [False, True])


def test_a_section_a_strike_and_an_unknown_status_are_asked_about():
    rows = [["Action", "Who", "Status"], ["A", "Ann"], ["B", "Ann", "Parked"], ["Completed actions"], ["C", "Ann"]]
    sheets = {"Actions": [*rows, ["Open actions"], ["D", "Ann"]]}
    lines, _ = read(sheets, lambda book: setattr(book.active["A2"], "font", Font(strike=True)))
    asked = [(question.kind, question.rows) for question in lines.review.questions]
    assert asked == [("struck", (2,)), ("status", (3,)), ("over-actions", (5,))]
    assert [line.row for line in lines.lines] == [7]


@pytest.mark.parametrize(
    "rows", [[["Bob (resigned)", "None"]], [["Bob", "None", "Stepped down"]], [["Cyn-aelodau"], ["Bob", "None"]]]
)
def test_former_members_are_asked_about(rows):
    sheets = {"Interests": [["Name", "Type", "Notes"], ["Ann", "None"], *rows]}
    for answer, names in (("", ["Ann"]), ("leave-out", ["Ann"]), ("import", ["Ann", "Bob"])):
        lines, asked = read(sheets, former=answer, over_interests=answer)
        assert (len(asked), [line.cells["who"] for line in lines.lines]) == (1, names)


def test_a_decision_column_of_results_does_not_replace_the_subject():
    sheets = {"Decisions": [["Subject", "Date", "Decision", "Grant"], ["Van", MAY, "Refused", 900]]}
    lines, _ = read(sheets, columns="both", money="3")
    assert lines.lines[0].cells == {"title": "Van: Refused", "day": "2026-05-12", "amount": "900.00"}


def test_the_unit_of_a_budget_may_be_that_of_its_spending_too():
    sheets = {"Budgets": [["Budget", "Start", "End", "Amount (£000)", "Actual"], ["Fund", *YEAR, 50, 42]]}
    assert amounts(read(sheets, unit="thousands")[0], "decided") == [4_200_000]
