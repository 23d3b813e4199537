"""When a matter may be put: its notice, the kind of meeting and earlier defeats."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from bot.rules.calendar.notice import short_notice
from bot.rules.conduct.actors import Lost, out_of_turn, wrong_meeting
from bot.rules.schema.calendar import NotAgainForm, NoticeForm
from tests.support.rules.bodies import cluster

HELD = datetime(2026, 3, 12, 10, tzinfo=UTC)
MINUTE, DAY = timedelta(minutes=1), timedelta(days=1)
NOTICE = NoticeForm(clause="4", hours=48)


def build_class(**fields):
    return replace(cluster().classes["ordinary"], **fields)


@pytest.mark.parametrize("given", [None, HELD, HELD + MINUTE])
def test_a_matter_must_be_notified_before_the_meeting_starts(given):
    finding = short_notice(cluster(), NOTICE, given, HELD)
    assert (finding.code, finding.clause) == ("matter-not-notified", "4")


def test_notice_in_hours_is_counted_to_the_minute():
    given = HELD - 2 * DAY
    finding = short_notice(cluster(), NOTICE, given, HELD - MINUTE)
    assert (finding.code, finding.facts) == ("matter-notice-short", {"earliest": HELD.isoformat()})
    assert short_notice(cluster(), NOTICE, given, HELD) is None
    assert short_notice(cluster(), NOTICE, given, HELD + MINUTE) is None


def test_any_meeting_may_decide_an_unrestricted_class():
    assert wrong_meeting(build_class(), "annual") is None


def test_only_the_named_meetings_may_decide_a_restricted_class():
    kind = build_class(at_meetings=("annual",))
    assert wrong_meeting(kind, "annual") is None
    assert wrong_meeting(kind, "ordinary").code == "class-not-at-this-meeting"


def test_a_second_round_needs_a_defeat_in_the_first():
    kind, today = build_class(only_after="first"), HELD.date()
    other = Lost(today, "other")
    assert out_of_turn(kind, [], today).code == "first-round-missing"
    assert out_of_turn(kind, [other], today).facts == {"class": "first"}
    assert out_of_turn(kind, [other, Lost(today, "first")], today) is None


@pytest.mark.parametrize(("wait", "first"), [({"months": 6}, date(2026, 9, 12)), ({"days": 10}, date(2026, 3, 22))])
def test_the_wait_runs_from_the_latest_defeat(wait, first):
    kind = build_class(not_again=NotAgainForm(clause="7", **wait))
    lost = [Lost(date(2026, month, 12), "ordinary") for month in (1, 3, 2)]
    finding = out_of_turn(kind, lost, first - DAY)
    assert (finding.code, finding.clause, finding.facts) == ("lost-too-lately", "7", {"earliest": first.isoformat()})
    assert out_of_turn(kind, lost, first) is None
    assert out_of_turn(kind, lost, first + DAY) is None
