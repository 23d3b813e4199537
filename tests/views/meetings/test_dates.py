"""The proposed dates in Slack: each says why it is that day, and a button that opens the form with it."""

import dataclasses
import re
from datetime import date

import pytest

from bot.demo.simulator.blocks.surfaces import check_message, check_view
from bot.rules.calendar.frequency import ProposedDay
from bot.rules.facts.findings import Finding
from bot.services.meetings.calling import DatesBrief
from bot.text import words
from bot.views.components import pages
from bot.views.meetings.forms import dates
from tests.support.rules import bodies
from tests.support.views import briefs as b
from tests.support.views.meetings import meeting_briefs
from tests.support.views.reading import buttons

SAY = words()
FREE = Finding(code="no-notice-named", clause="5", met=True, facts={"kind": "ordinary", "held": "2027-02-11"})


def proposal(on=date(2027, 2, 11), **changes):
    return dataclasses.replace(ProposedDay(on=on, usual=on, moved="", latest=date(2027, 2, 28), notice=FREE), **changes)


def brief(*proposals, **changes):
    terms = bodies.pcpg()
    made = DatesBrief(
        body=b.body(name="Group"), terms=terms, kind="ordinary", refusal=None, rhythm=terms.meetings.rhythm,
        last=date(2026, 12, 10), latest=date(2027, 2, 28), time="14:00", usual="Thursday", usual_read=True,
        proposals=proposals,
    )  # fmt: skip
    return dataclasses.replace(made, **changes)


def test_each_date_follows_the_rules_and_its_button_fills_in_the_form():
    message = dates(brief(proposal()), SAY)
    assert message.text.split("\n") == [
        "Ordinary meeting: suggested dates",
        "Group",
        "The committee must meet every 2 months (clause 5).",
        "Usual day: Thursday",
        "Last meeting: 10 Dec 2026",
        "Next meeting due by Sun 28 Feb 2027",
        "Thu 11 Feb 2027",
    ]
    (choose,) = buttons(message.blocks)
    assert (choose["accessibility_label"], choose["value"]) == (
        "Choose: Thu 11 Feb 2027",
        "B0 ordinary 2027-02-11 14:00",
    )


def test_a_date_that_leaves_too_little_notice_says_so():
    short = dataclasses.replace(meeting_briefs.notice(), met=False)
    assert SAY.finding(short, brief().terms) in dates(brief(proposal(notice=short)), SAY).text


@pytest.mark.parametrize(
    ("changes", "said"),
    [
        (
            {"moved": "holiday", "usual": date(2027, 2, 4)},
            "The usual day, Thu 4 Feb 2027, is a public holiday or a day off.",
        ),
        (
            {"moved": "taken", "usual": date(2027, 2, 4)},
            "There’s already a meeting on the usual day, Thu 4 Feb 2027.",
        ),
        ({"moved": "soon", "usual": date(2027, 2, 4)}, "has passed or leaves too little notice."),
        (
            {"latest": date(2027, 1, 31)},
            "Later than your rules allow: this meeting is due by Sun 31 Jan 2027.",
        ),
    ],
)
def test_a_day_that_is_not_the_usual_one_or_too_late_says_why(changes, said):
    assert said in dates(brief(proposal(**changes)), SAY).text


def test_a_day_in_words_that_name_none_is_said_to_be_unread():
    said = dates(brief(proposal(), usual="the third week", usual_read=False), SAY).text
    assert "The usual day, “the third week”, isn’t a single weekday" in said


def test_without_a_rhythm_or_a_day_it_says_so_and_leads_to_the_form():
    message = dates(brief(rhythm=None, latest=None, last=None), SAY)
    assert "Your rules don’t say how often to meet" in message.text
    assert "The committee has no usual day yet" in message.text
    assert [one["action_id"] for one in buttons(message.blocks)] == ["meeting.call"]


def test_whoever_may_not_call_is_told_the_clause_and_gets_no_button():
    barred = Finding(
        code="may-not-call", clause="5", met=False, facts={"by": "gp", "kind": "ordinary", "who": ("chair",)}
    )
    message = dates(brief(refusal=barred), SAY)
    assert re.match(r"Nothing was recorded\. [^.]+ \(clause 5\)\.", message.text)
    assert buttons(message.blocks) == []


@pytest.mark.parametrize("language", ["en", "cy"])
def test_slack_takes_the_message_and_the_page_in_both_languages(language):
    say = words(language)
    made = dates(brief(*(proposal(moved=moved) for moved in ("", "soon", "holiday", "taken"))), say)
    check_message(made.blocks)
    check_view(pages.render_reply_page("dates", made.blocks, say), kind="modal")
