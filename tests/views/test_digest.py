"""The morning's digest and an officer's weekly list."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from bot.demo.simulator.blocks.surfaces import check_message
from bot.rules.days.reminders import RungKind
from bot.services.duties.duty import TO_RATIFY, line_of, once_owed
from bot.services.duties.meeting_duties import HELD
from bot.services.reminders.digests import Became, DigestBrief, Ended, SettledLine
from bot.services.reminders.message_reasons import occasion
from bot.text import tongues, words
from bot.views.duties.digests import digest
from bot.views.messages import render
from storage.facts import OutboxMessage
from tests.support.views import briefs as b
from tests.support.views import duty_briefs as d
from tests.support.views.duty_briefs import digest_line as line
from tests.support.views.reading import buttons, read

SAY, DAY = words("en"), date(2026, 12, 15)
ACTION = replace(
    d.REVIEW, key="action:A1", name="action", subject="A1", title="Write to the hub", act="action", owners=("U0GP",)
)
NAMES = {"U0SIGNATORY": "Alun Griffiths", b.to_rule().conflict.declared_by: "Huw Bevan"}


def brief(*lines, **more):
    return DigestBrief(**{"person": "U0GP", "day": DAY, "lines": lines, "names": NAMES, **more})


def due_on(day, **changes):
    end = datetime.combine(day + timedelta(days=1), datetime.min.time(), UTC)
    return replace(ACTION, **{"key": f"action:{day}", "title": f"Task {day.day}", "on": day, "due": end, **changes})


def tapped(message):
    return [(button["action_id"], button["value"]) for button in buttons(message.blocks)]


def test_a_members_digest_has_a_row_and_one_button_for_each_task():
    message = digest(brief(line(ACTION), line(d.VOTE)), SAY)
    assert read(message.blocks) == [
        *("2 things to do", "Wound clinic", "Voting closes Wed 16 Dec, 5pm"),
        *("Write to the hub", "Due Wed 16 Dec", "Rhydfelin Cluster"),
    ]
    assert tapped(message) == [("task.open", "B0:vote:D0:gp"), ("action.done", "A1")]
    assert [button.get("style") for button in buttons(message.blocks)] == ["primary", None]
    assert "<!date^" in message.blocks[1]["text"]["text"]


@pytest.mark.parametrize(("finished", "rows"), [(0, 1), (1, 3), (3, 1)])
def test_a_meetings_outcome_stands_for_its_ratifications_unless_they_outlast_it(finished, rows):
    task = replace(ACTION, held_at=datetime(2026, 12, 10, 14, tzinfo=UTC))
    outcome = replace(task, name=HELD, act="meeting-outcome", words={**task.words, TO_RATIFY: "2"})
    first, second, third = (replace(task, key=key, name="ratification", act="ratify") for key in "abc")
    lines = [line(duty) for duty in (outcome, first, second, replace(third, held_at=task.held_at - timedelta(days=7)))]
    settled = tuple(SettledLine(owed=replace(one.owed, act=""), body=one.body) for one in lines[:finished])
    assert read(digest(brief(*lines[finished:], settled=settled), SAY).blocks)[0] == f"{rows + 1} things to do"


def test_an_officers_weekly_list_chases_what_is_overdue_from_others():
    papers = due_on(date(2026, 12, 10), name="papers", title="", act="meeting-agenda")
    message = digest(brief(line(papers), line(d.SIGNATURE, yours=False), day=date(2026, 12, 14), is_weekly=True), SAY)
    assert read(message.blocks) == [
        *("Your week: 14 to 18 Dec", "Send Rhydfelin Cluster papers", "⚠️ Overdue since 10 Dec"),
        *("Overdue from others", "Alun Griffiths: signature", "Wound clinic, due 9 Dec"),
        "Rhydfelin Cluster · Later tasks are on your Home tab.",
    ]
    assert tapped(message)[-1] == ("task.remind", "B0:signature:D0")
    assert all(fact in message.text for fact in ("Overdue since 10 Dec", "Alun Griffiths: signature"))
    assert not {"⚠️", "·"} & set(message.text.split())


def test_someone_elses_task_is_not_overdue_once_its_deadline_has_moved():
    moved = line(due_on(DAY + timedelta(weeks=3)), yours=False)
    assert "Overdue from others" not in read(digest(brief(line(ACTION), moved), SAY).blocks)
    assert digest(brief(moved), SAY) is None


def test_a_week_across_two_months_names_both():
    message = digest(brief(line(ACTION), day=date(2026, 11, 30), is_weekly=True), SAY)
    assert read(message.blocks)[0] == "Your week: 30 Nov to 4 Dec"


def test_tasks_from_two_committees_each_name_theirs():
    lines = read(digest(brief(line(ACTION), line(replace(d.REVIEW, body="B1"), "Taf Ely Cluster")), SAY).blocks)
    assert lines[2::2] == ["Due Wed 16 Dec · Rhydfelin Cluster", "Due Wed 16 Dec · Taf Ely Cluster"]


def test_an_empty_digest_is_never_sent():
    assert render("digest", brief(), {}, tongues("en")) is None


def test_five_rows_are_shown_and_old_tasks_do_not_hide_tomorrows():
    old = [line(due_on(date(2026, 11, day))) for day in range(1, 9)]
    message = digest(brief(*old, line(ACTION), line(d.SIGNATURE, yours=False)), SAY)
    lines = read(message.blocks)
    assert lines[:9:2] == ["9 things to do", *(f"⚠️ Overdue since {day} Nov" for day in (6, 7, 8)), "Due Wed 16 Dec"]
    assert (len(tapped(message)), lines[-1]) == (5, "Rhydfelin Cluster · 5 more on your Home tab.")


def test_slack_takes_a_digest_with_very_long_words_in_either_language():
    many = [line(due_on(DAY, key=f"action:{n}", title="x" * 400), "y" * 400) for n in range(60)]
    for language in ("en", "cy"):
        check_message(digest(brief(*many), words(language)).blocks)


def test_its_metadata_names_tasks_and_clauses_and_no_person_or_title():
    message = OutboxMessage(team="T0", id="P", key="digest:U0GP:2026-12-15", kind="digest", body="", to="U0GP")
    why = occasion(message, brief(line(ACTION), line(d.SIGNATURE, yours=False)))
    assert (why["kind"], why["because"]) == ("digest", "somebody-owes-it")
    assert all(word in str(why) for word in ("action", "signature", "owner", "chair", "7.1", "3.2.4"))
    assert not any(word in str(why) for word in ("Write to the hub", "U0GP", "U0SIGNATORY", "Rhydfelin"))


def finish(entry, became=Became.DONE):
    """Return a line as it is rebuilt from what was stored when the digest was sent."""
    stored = line_of(entry.owed, team="T0", person="U0GP", day=DAY, kind=entry.kind, late=False)
    return SettledLine(owed=once_owed(stored, b.terms()), body=entry.body, ended=Ended(became=became))


@pytest.mark.parametrize(
    "entry",
    [
        line(ACTION),
        line(replace(d.VOTE, amount_pence=1_250_000)),
        line(d.waiting("rule-on-conflict").owed),
        line(d.SIGNATURE, yours=False),
    ],
)
def test_a_finished_row_swaps_its_button_for_done_and_nothing_else_changes(entry):
    other = line(due_on(date(2026, 12, 18)))
    before = digest(brief(entry, other), SAY)
    after = digest(brief(other, settled=(finish(entry),)), SAY.at(datetime(2028, 1, 1, tzinfo=UTC)))
    lines = read(after.blocks)
    lines.remove("Done")
    assert lines == read(before.blocks)
    assert (tapped(after), len(tapped(before))) == ([("action.done", "A1")], 2)


@pytest.mark.parametrize(
    ("became", "status"),
    [
        (Became.MISSED, "Closed, not done"),
        (Became.MEETING_PASSED, "Meeting has passed"),
        (Became.NOT_NEEDED, "No longer needed"),
        (Became.NOT_RATIFIED, "Not ratified"),
        (Became.WITH_OTHERS, "Now with someone else"),
    ],
)
def test_a_row_that_ended_without_being_done_does_not_say_done(became, status):
    message = digest(brief(settled=(finish(line(ACTION), became),)), SAY)
    assert (read(message.blocks)[3], tapped(message)) == (status, [])


def test_a_missed_series_is_one_row_with_its_count():
    earlier = tuple(replace(d.REVIEW, on=date(year, 11, 16)) for year in (2024, 2025))
    series = replace(line(replace(d.REVIEW, on=date(2026, 11, 16))), earlier=earlier)
    assert read(digest(brief(series), SAY).blocks)[2] == "⚠️ 3 overdue since 16 Nov 2024"


def test_a_task_that_many_others_have_is_one_row():
    seats = [
        replace(
            line(
                due_on(date(2026, 12, 1), key=f"alternate:{n}", name="alternate", title=f"Role {n}", owners=(f"U{n}",)),
                yours=False,
            ),
            kind=RungKind.SECRETARIAT,
        )
        for n in range(20)
    ]
    assert read(digest(brief(*seats), SAY).blocks)[:3] == [
        "Overdue from others", "@U0, @U1, @U2, @U3, @U4 and 15 more: Name a deputy", "Due 1 Dec",
    ]  # fmt: skip


def test_an_action_that_is_a_sentence_gets_no_second_full_stop():
    assert "Write to the hub. Due" in digest(brief(line(replace(ACTION, title="Write to the hub."))), SAY).text
