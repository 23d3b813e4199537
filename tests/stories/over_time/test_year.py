"""Time goes by in the rehearsal as its page lets it: what goes out, to whom and why, over a fortnight and over a year."""

import logging
import re
from collections import Counter, defaultdict
from datetime import date, datetime, time, timedelta
from itertools import pairwise
from zoneinfo import ZoneInfo

import pytest
import structlog

from tests.stories.over_time.helpers.year import played
from tests.support.stories.workspace import open_prepared_workspace
from tests.support.stories.years import START

MORNING, EVENING = time(8), time(20)
BY_THE_CLOCK = {"somebody-owes-it", "its-time-came"}
MAX_BEFORE = 8
"""A task is in up to two early reminders, and in each digest of its last week."""

DUE = re.compile(r"due (\d{4}-\d\d-\d\d)")
AGAIN = timedelta(days=3)
"""What is overdue is in weekly lists, which holidays can bring closer. A signature is chased every three days."""
FORTNIGHT = timedelta(days=14)
"""A task that is long overdue is repeated to officers this often."""
WORKING = 11
"""Days within which the next weekly list comes, whatever holidays lie between."""


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as open_one:
        open_one.begun = START.date()
        yield open_one


@pytest.fixture
def complaints(caplog):
    """What the program and its libraries write about themselves that is grave."""
    with structlog.testing.capture_logs() as lines:
        yield (
            lambda: (
                [line for line in lines if line["log_level"] in {"error", "critical"}]
                + [record.getMessage() for record in caplog.records if record.levelno >= logging.ERROR]
            )
        )


def told(workspace, line):
    """When a message came by the clocks of whoever got it."""
    person = workspace.slack.world.people[line["to"]["id"]]
    return datetime.fromisoformat(line["at"]).astimezone(ZoneInfo(person.tz))


def digests(lines):
    return [line for line in lines if line["kind"] == "digest"]


def nobody_is_pestered(workspace, lines):
    """At most one digest a day, none on a weekend, and nothing that the clock brings while people sleep."""
    days = Counter((line["to"]["id"], told(workspace, line).date()) for line in digests(lines))
    assert days, "no digest at all"
    assert set(days.values()) == {1}
    assert not [day for _, day in days if day.weekday() >= 5]
    to_people = [line for line in lines if line["to"]["type"] == "person" and line["why"]["because"] in BY_THE_CLOCK]
    assert not [line for line in to_people if not MORNING <= told(workspace, line).time() < EVENING]


def each_rung_is_told_once(workspace, lines):
    """To one person one duty only a few times before it is due, and at most weekly afterwards.

    Each message goes out but once.
    """
    days = defaultdict(list)
    for line in digests(lines):
        for key, said in zip(line["why"]["keys"], line["why"]["duties"], strict=True):
            days[line["to"]["id"], key].append((told(workspace, line).date(), DUE.search(said).group(1)))
    for (person, key), heard in days.items():
        late = [day for day, due in heard if day.isoformat() > due]
        assert len(heard) - len(late) <= (MAX_BEFORE if key.startswith("owner") else 0), (person, key)
        assert all(after - before >= AGAIN for before, after in pairwise(late)), (person, key)
    assert set(Counter(line["why"]["parcel"] for line in lines).values()) == {1}


def ladders(workspace, lines):
    """By duty, on which days it was told as what: KIND -> days, and the day on which it was due."""
    found = {}
    for line in digests(lines):
        for key, said in zip(line["why"]["keys"], line["why"]["duties"], strict=True):
            kind, _, duty = key.partition(" ")
            steps = found.setdefault(duty, {"due": set(), "owner": set(), "chair": set(), "secretariat": set()})
            steps["due"].add(date.fromisoformat(DUE.search(said).group(1)))
            steps[kind].add(told(workspace, line).date())
    return found


def each_duty_goes_up_its_ladder(workspace, lines):
    """To whoever owes it before its day, then after it to whoever presides, and only then to the secretariat."""
    found = ladders(workspace, lines)
    for duty, steps in found.items():
        due = max(steps["due"])
        first = min(steps["chair"], default=due + timedelta(days=1))
        assert due < first, duty
        assert first <= due + timedelta(days=WORKING) or due < workspace.begun, duty
        # A task that was overdue before the start is past every rung, so each officer sees it in their next list.
        grace = FORTNIGHT if due < workspace.begun else timedelta()
        assert all(min(steps["chair"], default=due) <= day + grace for day in steps["secretariat"]), duty
    whole = {duty for duty, steps in found.items() if all(steps.values())}
    assert {duty.partition(" ")[0] for duty in whole} == {"cluster", "pcpg", "pmg"}, "no ladder was gone up to its end"


async def test_in_a_fortnight_everybody_is_reminded_by_day_and_once(workspace, complaints):
    lines = await played(workspace, 14)
    nobody_is_pestered(workspace, lines)
    each_rung_is_told_once(workspace, lines)
    assert complaints() == []


@pytest.mark.long(of="test_in_a_fortnight_everybody_is_reminded_by_day_and_once")
async def test_in_a_year_each_duty_of_three_bodies_is_told_up_its_ladder_and_no_more(workspace, complaints):
    lines = await played(workspace, 365)
    nobody_is_pestered(workspace, lines)
    each_rung_is_told_once(workspace, lines)
    assert complaints() == []
    each_duty_goes_up_its_ladder(workspace, lines)
