"""The calendar of a member and of a body, and the private addresses under which people subscribe to them."""

from datetime import date, datetime, timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.services.alternates.nominations import AnswerNomination, answer_nomination
from bot.services.bodies.terms import NewVersion, add_version
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.meetings.rescheduling import MoveMeeting, StandDown, move_meeting, stand_down
from bot.services.reminders.calendars import (
    EntryKind,
    MakeFeed,
)
from tests.services.duties.by_calendar.helpers.calendars import GP, calendar, made, under
from tests.support.services.alternates.alternates import nominate
from tests.support.services.meeting_world import HELD, LEAD, called
from tests.support.services.world import (
    ATTENDING,
    CHANNEL,
    COLLEAGUE,
    FILL,
    MEETING,
    PEOPLE,
    SECRETARY,
    SIGNATORY,
    terms_data,
)


def told(entries, *kinds):
    return [(one.kind.value, one.name, one.at or one.on) for one in entries if one.kind in kinds]


async def test_a_members_calendar_has_meetings_with_their_dates_and_deadlines_in_order(either):
    await called(either)
    decision = await either.opened()
    brief = await calendar(either)
    found = told(brief.entries, EntryKind.MEETING, EntryKind.AROUND, EntryKind.DEADLINE)
    ref = (await either.look(lambda tx: tx.decision(decision))).ref
    assert found == [
        ("around", "papers", date(2026, 11, 27)),
        ("deadline", ref, datetime.fromisoformat("2026-12-01T17:00:00+00:00")),
        ("meeting", "additional", HELD),
        ("around", "papers", date(2026, 12, 4)),
        ("meeting", "ordinary", MEETING),
        ("around", "minutes", date(2026, 12, 10)),
        ("around", "minutes", date(2026, 12, 17)),
    ]
    assert [one.over for one in brief.entries] == sorted(one.over for one in brief.entries)
    meeting = next(one for one in brief.entries if one.kind is EntryKind.MEETING)
    assert (meeting.place, meeting.given) == ("Town hall", date(2026, 11, 24))


async def test_what_is_past_stands_in_the_calendar_no_more_but_for_a_month_under_the_address(either):
    meeting, feed = await called(either), await made(either)
    either.now = HELD + timedelta(days=1)
    assert f"meeting-{meeting}" not in {one.uid for one in (await calendar(either)).entries}
    assert f"meeting-{meeting}" in {one.uid for one in (await under(either, feed)).entries}
    either.now = HELD + timedelta(days=32)
    assert f"meeting-{meeting}" not in {one.uid for one in (await under(either, feed)).entries}


async def test_duties_of_a_member_are_theirs_and_those_of_the_body_are_in_its_own_calendar(either):
    mine = {one.name for one in (await calendar(either, LEAD)).entries if one.kind is EntryKind.DUTY}
    feed = await made(either, LEAD, body=either.body)
    of_body = (await under(either, feed)).entries
    assert {one.name for one in of_body if one.kind is EntryKind.DUTY} <= mine | {"declarations-refresh"}
    reviews = [one for one in of_body if one.clause == "7.1"]
    assert [one.title for one in reviews] == ["Review of the Cluster's terms of reference"]
    someone = {one.clause for one in (await calendar(either, PEOPLE["nursing"])).entries if one.kind is EntryKind.DUTY}
    assert "7.1" not in someone


async def test_a_meeting_that_nobody_has_called_shows_the_last_day_for_its_notice(either):
    facts = {"key": "second", "channel": "C2", "meetings": (("additional", MEETING.isoformat()),)}
    await either.adopt(**facts)
    (notice,) = (one for one in (await calendar(either, GP, "C2")).entries if one.kind is EntryKind.NOTICE)
    assert (notice.on, notice.clause, notice.about) == (date(2026, 12, 2), "5.1", MEETING)


async def test_a_meeting_that_is_moved_or_stood_down_says_so_with_a_rising_number_and_the_time_of_the_change(either):
    meeting, feed = await called(either), await made(either)

    async def shown():
        return {one.uid: one for one in (await under(either, feed)).entries if one.uid.endswith(meeting)}

    first = (await shown())[f"meeting-{meeting}"]
    either.now += timedelta(hours=1)
    facts = {"meeting": meeting, "date": "2026-12-08", "time": "10:00", "reason": "The hall is taken"}
    assert not isinstance(await either.do(move_meeting, MoveMeeting, LEAD, **facts), Refusal)
    second = (await shown())[f"meeting-{meeting}"]
    assert second.at == datetime.fromisoformat("2026-12-08T10:00:00+00:00")
    assert (second.sequence, second.modified) > (first.sequence, first.modified)
    either.now += timedelta(hours=1)
    await either.do(stand_down, StandDown, LEAD, meeting=meeting, reason="Snow")
    third = await shown()
    assert {one.cancelled for one in third.values()} == {True}
    assert third[f"meeting-{meeting}"].sequence == first.sequence + 2
    assert third[f"meeting-{meeting}"].modified > second.modified
    assert {one.uid for one in third.values()} == {f"{kind}-{meeting}" for kind in ("meeting", "papers", "minutes")}


async def test_what_is_due_around_a_meeting_says_that_it_changed_when_a_meeting_is_moved(either):
    meeting, feed = await called(either), await made(either, LEAD)

    async def due():
        entries = (await under(either, feed)).entries
        return {one.uid: one for one in entries if one.kind is EntryKind.DUTY and one.duty.meeting == meeting}

    first = await due()
    either.now += timedelta(hours=1)
    facts = {"meeting": meeting, "date": "2026-12-08", "time": "10:00", "reason": "The hall is taken"}
    assert not isinstance(await either.do(move_meeting, MoveMeeting, LEAD, **facts), Refusal)
    second = await due()
    moved = [uid for uid, one in second.items() if uid in first and one.on != first[uid].on]
    assert moved, "nothing was due around the meeting: nothing is proved"
    for uid in moved:
        assert second[uid].sequence > first[uid].sequence
        assert second[uid].modified == either.now > first[uid].modified
    assert await due() == second


async def test_a_deadline_of_a_decision_that_was_withdrawn_is_off(either):
    decision, feed = await either.opened(), await made(either)
    await either.do(withdraw_decision, WithdrawDecision, LEAD, decision=decision, reason="Not needed")
    (one,) = (one for one in (await under(either, feed)).entries if one.kind is EntryKind.DEADLINE)
    assert (one.cancelled, one.sequence, one.uid) == (True, 1, f"deadline-{decision}")


async def test_in_a_channel_it_is_the_calendar_of_that_body_and_elsewhere_of_all_ones_own(either):
    await either.adopt(key="second", channel="C2", name="Second", seats={"lead": GP}, officers={})
    here, everywhere = await calendar(either, GP, CHANNEL), await calendar(either, GP)
    assert {one.body.key for one in here.entries} == {"cluster"}
    assert {one.body.key for one in everywhere.entries} == {"cluster", "second"}
    assert {one.body.key for one in (await calendar(either, LEAD, "C2")).entries} == {"cluster"}


@pytest.mark.parametrize("person", [GP, ATTENDING["finance"], SECRETARY, SIGNATORY])
async def test_everybody_with_a_part_in_the_body_may_have_its_calendar(world, person):
    assert (await made(world, person, body=world.body)).person == person


async def test_whoever_acts_on_one_decision_knows_of_no_other(either):
    mine = await either.opened()
    await either.opened(title="Something else", if_asked="different")
    nominated = await nominate(either, mine)
    await either.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=nominated.nomination, accept=True)
    titles = {one.title for one in (await calendar(either, COLLEAGUE)).entries if one.kind is EntryKind.DEADLINE}
    assert titles == {"Wound clinic at the hub"}


async def test_new_terms_make_every_date_a_later_version(either):
    feed = await made(either)
    before = {one.uid: one.sequence for one in (await under(either, feed)).entries if one.kind is EntryKind.MEETING}

    def agree(tx, command):
        add_version(
            tx,
            tx.body(command.body),
            NewVersion(terms=terms_data(), fill=FILL, holds_from="2026-11-24", agreed="All", entered_by=LEAD),
        )

    await either.do(agree, MakeFeed, LEAD, digest="", body=either.body)
    after = {one.uid: one.sequence for one in (await under(either, feed)).entries if one.kind is EntryKind.MEETING}
    assert after == {uid: number + 1 for uid, number in before.items()}
