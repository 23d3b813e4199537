"""The Home tab for each role."""

from dataclasses import replace
from datetime import UTC, date, datetime

import pytest

from bot.services.duties.decision_duties import Awaited
from bot.services.duties.home import Deputising
from bot.text import words
from bot.views.duties import lists
from bot.views.duties.home import home
from tests.support.views import briefs as b
from tests.support.views import duty_briefs as d
from tests.support.views.reading import buttons, controls, read

SAY = words("en").at(datetime(2026, 11, 24, tzinfo=UTC))
CLUSTER = "Rhydfelin Cluster"
SETTINGS = "Settings / Gosodiadau"
SEARCH = "Search all decisions"
MEMBER, CHAIR, SECRETARY = d.role(CLUSTER, "dental"), d.role(CLUSTER, "lead"), d.role(offices=("secretariat",))


def render(*lines, roles=(MEMBER,), **more):
    return home(d.page(*lines, roles=roles, **more), SAY)["blocks"]


def labels(blocks):
    return [control["text"]["text"] for control in controls(blocks) if control["type"] == "button"]


def highlighted(blocks):
    return [control["action_id"] for control in controls(blocks) if control.get("style") == "primary"]


def overdue(number):
    return d.line(replace(d.OWN, key=f"own:{number}", title=f"Review {number}"), late=True)


def test_a_member_sees_the_first_vote_in_full_and_the_next_as_a_row():
    second = d.waiting(title="Flu posters", decision="D1")
    blocks = render(d.waiting(), second, vote=b.opened(), meetings=(d.meeting(MEMBER),))
    lines = read(blocks)
    assert (lines[0], f"> {b.TEXT}" in lines) == ("To do (2)", True)
    assert lines[-6:] == [
        *("Flu posters", "Voting closes Wed 16 Dec, 5pm", "Coming up", "Mon 18 Jan, 2pm"),
        *(f"{CLUSTER} meeting", f"{CLUSTER}: Dental Collaborative Lead"),
    ]
    assert labels(blocks) == [
        *("For", "Against", "Abstain", "Declare an interest", "Deputy or proxy", "Details", "Vote", "Agenda"),
        *("New decision", "I’m away", "Deputies and proxies", SETTINGS),
    ]
    assert highlighted(blocks) == []


@pytest.mark.parametrize(
    ("roles", "expected"),
    [
        ((MEMBER,), ["New decision", "Declare an interest", "I’m away", "Deputies and proxies"]),
        ((CHAIR,), ["New decision", "Admin", "Declare an interest", "I’m away", "Deputies and proxies"]),
        ((SECRETARY,), ["New decision", "Call a meeting", "Admin"]),
        (
            (SECRETARY, MEMBER),
            ["New decision", "Call a meeting", "Admin", "Declare an interest", "I’m away", "Deputies and proxies"],
        ),
        ((d.role(attends_as="finance"),), []),
    ],
)
def test_the_footer_has_only_the_buttons_for_the_readers_roles(roles, expected):
    blocks = render(roles=roles)
    assert read(blocks)[:2] == ["To do", "You’re up to date."]
    assert labels(blocks) == [*expected, SETTINGS]


@pytest.mark.parametrize(("count", "expected"), [(1, []), (2, [SEARCH]), (5, [SEARCH]), (6, ["Show all 6", SEARCH])])
def test_several_committees_can_be_searched_together(count, expected):
    blocks = render(roles=(d.role(),), committees=tuple(d.committee(f"Group {number}") for number in range(count)))
    assert [label for label in labels(blocks) if label != "Open"] == [*expected, SETTINGS]


def test_the_chair_sees_a_ruling_then_an_agenda_and_the_open_vote():
    ruling, agenda = d.waiting("rule-on-conflict"), d.line(replace(d.PAPERS, name="agenda"))
    blocks = render(ruling, agenda, roles=(CHAIR,), open_votes=(b.opened(),))
    assert read(blocks)[:6] == [
        *("To do (2)", "Rule on Huw Bevan’s interest", "Affects the open vote"),
        *(f"Agree the {CLUSTER} agenda", "Due Wed 16 Dec", "Open votes"),
    ]
    assert read(blocks)[-3:] == ["Closes Tue 1 Dec, 5pm", "5 of 12 have voted", f"{CLUSTER}: Lead"]
    assert labels(blocks)[:5] == ["New decision", "Admin", "Give ruling", "Review", "Details"]
    assert highlighted(blocks) == ["task.open"]


def test_the_secretary_sees_what_is_overdue_from_others_and_how_each_meeting_stands():
    late = d.line(d.SIGNATURE, late=True, mine=False)
    more = {"overdue": (late,), "meetings": (d.meeting(SECRETARY, apologies=1, to_ratify=2),)}
    blocks = render(d.line(d.PAPERS, late=True), roles=(SECRETARY,), names={"U0SIGNATORY": "Alun Griffiths"}, **more)
    assert read(blocks) == [
        *("To do (1)", f"Send {CLUSTER} papers", "⚠️ Overdue since 16 Dec"),
        *("Overdue from others", "Alun Griffiths: signature", "Wound clinic, due 9 Dec"),
        *("Coming up", "Mon 18 Jan, 2pm", f"{CLUSTER} · 1 apology · 2 decisions to ratify", f"Secretary: {CLUSTER}"),
    ]
    assert labels(blocks)[:6] == ["New decision", "Call a meeting", "Admin", "Review", "Remind", "Agenda"]


def test_a_deputy_reads_whom_they_cover_and_the_last_day():
    cover = Deputising(member="U0OPTOMETRY", ends_at=datetime(2027, 1, 9, tzinfo=UTC))
    blocks = render(roles=(d.role(deputises=(cover,)),), names={"U0OPTOMETRY": "Siân Maddocks"})
    assert read(blocks)[-1] == "Deputy for Siân Maddocks until 8 Jan"


def test_someone_on_no_committee_can_set_one_up_and_still_sees_a_request():
    blocks = render(roles=(), bodies=())
    assert read(blocks)[0] == "You’re not on a committee yet"
    assert labels(blocks) == ["Set up a committee", "Settings / Gosodiadau"]
    assert read(render(d.waiting("answer-mandate"), roles=(), bodies=()))[1] == "Answer a request to deputise"


@pytest.mark.parametrize(("count", "last"), [(5, "Mark as done"), (6, "Show all 6")])
def test_five_tasks_are_shown_and_the_rest_are_behind_a_button(count, last):
    assert labels(render(*map(overdue, range(count)), roles=(d.role(),)))[4:][-2:] == [last, SETTINGS]
    assert labels(render(*map(overdue, range(count)))).count("Mark as done") == 5


def test_old_overdue_tasks_do_not_hide_a_vote_or_a_ruling():
    blocks = render(*map(overdue, range(7)), d.waiting("rule-on-conflict"), d.waiting(), vote=b.opened())
    assert labels(blocks)[:5] == [*["Mark as done"] * 3, "Give ruling", "For"]


@pytest.mark.parametrize(
    ("state", "label"),
    [
        ({"can_run": True}, "Run meeting"),
        ({}, "Agenda"),
        ({"has_started": True}, "I’m here"),
        ({"has_started": True, "is_present": True}, "Agenda"),
    ],
)
def test_a_meeting_that_is_about_to_start_is_the_first_row_and_appears_once(state, label):
    begin = d.waiting("meeting-begin", subject="M0", meeting="M0", decision="", on=date(2027, 1, 18))
    blocks = render(overdue(1), begin, meetings=(d.meeting(MEMBER, is_now=True, **state),))
    assert read(blocks)[:2] == ["To do (2)", f"{CLUSTER} meeting"]
    assert (labels(blocks)[0], "Coming up" in read(blocks)) == (label, False)


def test_only_someone_on_several_committees_reads_which_one_a_task_is_for():
    other = replace(MEMBER, body=b.body(id="B1", name="Planning Group"))
    assert read(render(d.line()))[2] == "Due Wed 16 Dec"
    lines = read(render(d.line(), roles=(CHAIR, other)))
    assert (lines[2], lines[-1]) == (f"Due Wed 16 Dec · {CLUSTER}", f"{CLUSTER}: Lead · Planning Group: member")


@pytest.mark.parametrize(("final", "rulings"), [(False, 4), (True, 2)])
def test_an_opened_ruling_has_the_declared_words_and_the_rulings(final, rulings):
    asked = replace(b.to_rule(), final=final)
    blocks = lists.render_task(d.waiting("rule-on-conflict", subject="C1", text=b.TEXT, to_rule=asked), SAY)
    assert read(blocks)[-1] == "> My practice would rent the room to the clinic."
    assert [button["value"] for button in buttons(blocks)] == ["C1"] * rulings


def test_committees_with_a_problem_come_first_and_the_rest_of_twenty_are_behind_a_button():
    faults = {"overdue_signatures": 1, "overdue_ratifications": 2, "overdue_reviews": 1, "vacancies": 1}
    summaries = [d.committee(f"Group {number:02}") for number in range(18)]
    summaries += [d.committee("Youth", without_minutes=(b.CLOSES,), overdue_tasks=3, **faults)]
    summaries += [d.committee("Works", next_meeting=None, overdue_tasks=7)]
    overdue_ones = "1 signature overdue · 2 ratifications overdue · Terms of reference review overdue"
    blocks = render(roles=(SECRETARY,), committees=tuple(summaries))
    assert read(blocks)[2:11] == [
        *(
            "Your committees",
            "Works",
            "No meeting booked",
            "⚠️ 7 tasks overdue",
            "Youth",
            "Next meeting Mon 18 Jan, 2pm",
        ),
        f"⚠️ No minutes for 1 Dec · {overdue_ones} · 1 vacancy · 3 other tasks overdue",
        *("Group 00", "Next meeting Mon 18 Jan, 2pm"),
    ]
    assert labels(blocks)[3:9] == [*["Open"] * 5, "Show all 20"]
    assert read(render(roles=(SECRETARY,) * 20))[-1] == "Secretary of all your committees"


@pytest.mark.parametrize(("overdue", "shown"), [(0, True), (1, True), (2, False)])
def test_a_committee_counts_its_unsigned_decisions_unless_a_warning_counts_them_all(overdue, shown):
    summary = d.committee("Youth", awaited=Awaited(unsigned=2, unratified=1), overdue_signatures=overdue)
    unsigned = " · 2 decisions unsigned" if shown else ""
    lines = read(render(roles=(SECRETARY,), committees=(summary,)))
    assert f"Next meeting Mon 18 Jan, 2pm{unsigned} · 1 decision to ratify" in lines


@pytest.mark.parametrize(
    ("is_far_off", "is_away", "is_shown"), [(False, False, True), (True, False, False), (True, True, True)]
)
def test_a_distant_meeting_is_coming_up_only_if_the_reader_will_miss_it(is_far_off, is_away, is_shown):
    blocks = render(meetings=(d.meeting(MEMBER, is_far_off=is_far_off, is_away=is_away),))
    assert ("Coming up" in read(blocks)) is is_shown


def test_a_task_from_a_committee_that_the_reader_is_not_on_names_it():
    line = overdue(1)
    child = replace(line, body=replace(line.body, id="child", name="Cwm Teg Cluster"))
    assert any(text.endswith(" · Cwm Teg Cluster") for text in read(render(child)))
