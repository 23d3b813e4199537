"""A year of six meetings and four votes between them: how many messages it brings, and that each has its use."""

from collections import Counter
from datetime import date, datetime, timedelta
from unittest.mock import patch

import aiohttp
import pytest

from bot.delivery import rate_limits
from tests.clauses.cluster.held import NINE, seats
from tests.clauses.room import Room
from tests.stories.over_time.helpers.digests import ENTRY, list_reminders_of_past_meetings
from tests.stories.over_time.not_held import mark_meetings_not_held
from tests.support.simulated import list_dms
from tests.support.stories.workspace import open_prepared_workspace, shown

MEMBER = "AHP"
MAX_MESSAGES = {MEMBER: 46, "LEAD": 100, "SECRETARY": 100}
"""Messages of their own in a year; what the Lead and the secretary leave undone here, they are reminded of."""
MEETINGS = tuple(date(2027, month, 11) for month in (1, 3, 5, 7, 9, 11))
VOTES = tuple(date(2027, month, 8) for month in (2, 4, 6, 8))
DEMO_MEETINGS = 4
NOT_HELD_BY = VOTES[0] + timedelta(days=8)
"""The day on which the secretary marks the last of the demo's own meetings as not held."""


class DatedRoom(Room):
    """Keeps the simulator's clock in step with Quorate's, so that the timeline gives each message its day."""

    async def goes_to(self, moment):
        ledger = self.slack.stage.ledger
        shift = moment.timestamp() - ledger.clock()
        ledger.shift = lambda: shift
        await super().goes_to(moment)


@pytest.fixture
async def room(tmp_path):
    unpaced = {"MESSAGES_PER_SECOND": 1e6, "MAX_BURST": 1e6, "MAX_UPDATES": 10**6}
    with patch.multiple(rate_limits, **unpaced):
        async with open_prepared_workspace(tmp_path) as workspace:
            now = datetime.fromisoformat((await workspace.move(seconds=1))["now"])
            yield DatedRoom(workspace, "C0CLUSTER", now)


async def meets(room, day):
    """Called three weeks ahead, its agenda set, held, closed and minuted; the member comes."""
    await room.days_go_by(day - timedelta(days=21))
    await room.types("LEAD", "/quorate meeting new")
    await room.taps("LEAD", "call.kind", "ordinary")
    facts = {"date": day.isoformat(), "time": "14:00", "place": "Town hall", "matters": f"Winter {day}"}
    await room.sends("LEAD", **facts)
    await room.types("LEAD", "/quorate agenda")
    await room.taps("LEAD", "agenda.agree")
    await room.taps("DEVELOPMENTMANAGER", "agenda.agree", on="agenda")
    await room.leaves()
    await room.days_go_by(day)
    await room.goes_to(room.at(0, 14))
    await room.console("LEAD").start(*seats(NINE))
    await room.taps("LEAD", "meeting.close")
    await room.sends("LEAD", confirmed="yes", taken="done")
    await room.types("SECRETARY", "/quorate minutes")
    await room.taps("SECRETARY", "minutes.send")
    await room.leaves()


async def votes(room, day):
    """Open for a week; everybody votes on the message that asks them to."""
    await room.days_go_by(day)
    await room.types("LEAD", "/quorate open")
    title = f"Flu posters {day}"
    facts = {"date": room.day(7).isoformat(), "time": "17:00", "class": "ordinary"}
    await room.sends("LEAD", title=title, text="That we print them.", **facts)
    for who in NINE:
        await room.taps(who, "vote.for", on=title)
    await room.days_go_by(day + timedelta(days=8))


def firsts(room, who):
    """What they were sent in their own messages, by its first words."""
    return Counter(shown(one).partition("\n")[0][:60] for one in list_dms(room.slack, f"U0{who}"))


async def read_timeline(room):
    async with aiohttp.ClientSession() as session, session.get(f"{room.slack.url}/desk/timeline") as response:
        return [line for line in (await response.json())["lines"] if line["what"] == "message"]


def count_about_not_held(lines, who):
    """Count the two messages that each of the demo's meetings adds: the next day's chase, and that it was not held."""

    def is_first_chase(line):
        yesterday = str(date.fromisoformat(line["at"][:10]) - timedelta(days=1))
        entries = (ENTRY.match(entry).groups() for entry in line["why"]["duties"])
        return any((name, due) == ("begin", yesterday) for _, name, due in entries)

    own = [line for line in lines if line["to"]["id"] == f"U0{who}"]
    notices = sum(line["kind"] == "meeting-stood-down" for line in own)
    chases = sum(is_first_chase(line) for line in own if line["kind"] == "digest")
    assert chases <= notices <= DEMO_MEETINGS
    return notices + chases


@pytest.mark.long(
    of="tests/stories/over_time/test_message_counts.py::test_three_months_send_few_messages_and_every_request_arrives"
)
async def test_nobody_gets_more_messages_a_year_than_they_can_read(room):
    """A member, the Lead and the secretary, who does this for two other bodies as well."""
    for day in sorted((*MEETINGS, *VOTES)):
        await (meets if day in MEETINGS else votes)(room, day)
        await mark_meetings_not_held(room.workspace, "U0SECRETARY")
    await room.days_go_by(date(2027, 11, 23))
    heard = {who: firsts(room, who) for who in MAX_MESSAGES}
    lines = await read_timeline(room)
    kinds = Counter(line["kind"] for line in lines if line["to"]["id"] == f"U0{MEMBER}")
    assert all(
        kinds[kind] >= len(MEETINGS) for kind in ("meeting-notice", "agenda", "meeting-tomorrow", "minutes-draft")
    )
    assert kinds["reminder"] >= len(VOTES)
    assert list_reminders_of_past_meetings(lines, MEETINGS, NOT_HELD_BY) == []
    totals = {who: told.total() - count_about_not_held(lines, who) for who, told in heard.items()}
    many = {who: f"{total} {heard[who].most_common(12)}" for who, total in totals.items() if total > MAX_MESSAGES[who]}
    assert not many, "\n".join(f"{who}: {told}" for who, told in many.items())
