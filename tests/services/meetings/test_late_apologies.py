"""The member and the officers are notified once that apologies leave no quorum, however and whenever they come."""

from datetime import timedelta

import pytest

from bot.services.meetings.absences import ReportAbsence, report_absence
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.officer_cover import RecordAbsence, RecordApologies, record_absence, record_apologies
from bot.services.meetings.rescheduling import MoveMeeting, move_meeting
from storage.facts import PresenceState
from tests.services.meetings.helpers.in_person import needing
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, partners
from tests.support.outside.post_room import open_post_room, text_of
from tests.support.services.alternates.naming import COLLEAGUE, answer, end, lodge, name
from tests.support.services.deciding import adopt
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, LEAD, called, here
from tests.support.services.meetings.roll import name_deputy
from tests.support.services.reminded import A_SECOND, jumps_to, lives_in, london
from tests.support.services.world import PEOPLE, SEATS, SECRETARY

SEAT = SEATS[5]
MEMBER = PEOPLE[SEAT]
SHORT = "will not be quorate: 5 can attend (6 needed)"
PERIOD = {"first": "2026-12-02", "last": "2026-12-04"}


async def wait(world):
    await jumps_to(world, world.now + timedelta(minutes=1))


async def call_meeting(world, expected=12):
    """Call a meeting that only some can attend. The cluster needs 6 of its 12 members."""
    meeting = await called(world)
    await wait(world)
    await apologise(world, meeting, SEATS[expected:])
    return meeting


async def list_warned(world):
    await wait(world)
    return [row["to"] for row in await world.parcels("meeting-tomorrow") if row["data"].get("is_warning")]


async def apologise(world, meeting, seats):
    for seat in seats:
        await here(world, meeting, seat, PresenceState.APOLOGIES)
    await jumps_to(world, world.now + timedelta(minutes=1))


async def count_reminders(world, meeting):
    sent = [row["to"] for row in await world.parcels("meeting-tomorrow") if row["data"]["meeting"] == meeting]
    return [sent.count(person) for person in (LEAD, SECRETARY, PEOPLE["gp"])]


@pytest.mark.parametrize(("expected", "at_first"), [(7, 1), (5, 2)])
async def test_officers_are_notified_once(world, expected, at_first):
    meeting = await call_meeting(world)
    await apologise(world, meeting, SEATS[expected:])
    await jumps_to(world, HELD - timedelta(days=1))
    await apologise(world, meeting, SEATS[6:expected])
    assert await count_reminders(world, meeting) == [at_first, at_first, 1]
    for seat in (SEATS[5], SEATS[4]):
        await apologise(world, meeting, [seat])
        assert await count_reminders(world, meeting) == [2, 2, 1]


async def test_the_warning_asks_for_nothing_again_and_follows_later_cover(world):
    meeting = await called(world)
    await apologise(world, meeting, SEATS[6:])
    await jumps_to(world, HELD - timedelta(days=1))
    await apologise(world, meeting, [SEATS[5]])
    inbox = Inbox(world, "meeting-tomorrow")
    assert "will not be quorate: 5 can attend (6 needed)" in (await inbox.messages(LEAD))[-1].text
    assert (await inbox.messages(LEAD))[-1].text.startswith("Quorum at risk: ")
    assert await inbox.actions(LEAD) == ["agenda.show"]
    await name_deputy(world, meeting, SEATS[5])
    assert (await inbox.messages(LEAD))[-1].text.startswith("Quorum update: ")
    assert "leave a quorum" in (await inbox.texts(LEAD))[-1]


@pytest.mark.parametrize("expected", [7, 6])
@pytest.mark.parametrize("route", ["button", "form", "recorded", "period", "recorded period"])
async def test_every_route_tells_the_member_and_officers_only_if_it_ends_the_quorum(world, route, expected):
    meeting = await call_meeting(world, expected)
    if route == "button":
        await here(world, meeting, SEAT, PresenceState.APOLOGIES)
    elif route == "form":
        await world.do(report_absence, ReportAbsence, MEMBER, body=world.body, target=f"meeting:{meeting}")
    elif route == "recorded":
        await world.do(record_apologies, RecordApologies, SECRETARY, meeting=meeting, people=(MEMBER,))
    elif route == "period":
        await world.do(report_absence, ReportAbsence, MEMBER, body=world.body, target="period", **PERIOD)
    else:
        await world.do(record_absence, RecordAbsence, SECRETARY, body=world.body, member=MEMBER, reason="Ill", **PERIOD)
    assert await list_warned(world) == ([LEAD, SECRETARY] if expected == 6 else [])
    receipts = await Inbox(world, "absent-asked").messages(MEMBER)
    assert [SHORT in receipt.text for receipt in receipts if "quor" in receipt.text] == [True] * (expected == 6)


async def test_a_partner_by_email_is_told_that_the_meeting_needs_them(tmp_path):
    """Clause 4.2 needs a voting representative of each partner."""
    async with open_post_room(tmp_path) as room:
        world = room.world
        meeting, _ = await partners(world)
        await lives_in(world, FINANCE, "Europe/London")
        await room.move_outside(FINANCE)
        await wait(world)
        await here(world, meeting, FINANCE, PresenceState.APOLOGIES)
        assert await list_warned(world) == sorted([CHIEF, COUNCIL, SECRETARY])
        emails = [" ".join(text_of(email).split()) for email in await room.deliver()]
        assert sum("not met for Clinical Commissioning Group" in email for email in emails) == 1
        assert len(room.told_secretary("will not be quorate")) == 1


@pytest.mark.parametrize(
    ("away", "warned"),
    [
        ((FINANCE,), (CHIEF, COUNCIL)),
        ((CHIEF, FINANCE), (COUNCIL,)),
        ((COUNCIL,), (CHIEF,)),
    ],
)
async def test_each_alternate_chair_who_is_coming_is_warned(world, away, warned):
    """The terms don't say whose turn it is."""
    meeting, _ = await partners(world)
    await wait(world)
    await apologise(world, meeting, away)
    assert await list_warned(world) == sorted([*warned, SECRETARY])


@pytest.mark.parametrize("failure", ["declines", "withdraws", "sends apologies"])
async def test_no_one_is_warned_until_the_cover_falls_through(world, failure):
    meeting = await call_meeting(world, 6)
    request = await name(world, by=SEAT, scope="meeting", meeting=meeting)
    await apologise(world, meeting, [SEAT])
    inbox = Inbox(world, "absent-asked", "meeting-tomorrow")
    assert "quor" not in (await inbox.texts(MEMBER))[-1]
    if failure != "declines":
        await answer(world, request)
    assert await list_warned(world) == []
    if failure == "declines":
        await answer(world, request, accept=False)
    elif failure == "withdraws":
        await end(world, request, by=COLLEAGUE)
    else:
        await here(world, meeting, COLLEAGUE, PresenceState.APOLOGIES)
    assert await list_warned(world) == [LEAD, MEMBER, SECRETARY]
    assert [SHORT in text for text in await inbox.texts(MEMBER)] == [True, True]


async def test_a_warning_says_that_it_is_over_when_the_only_apologies_are_withdrawn(world):
    meeting = await call_meeting(world)
    await apologise(world, meeting, ["lead"])
    inbox = Inbox(world, "meeting-tomorrow")
    assert "will not be quorate" in (await inbox.texts(SECRETARY))[-1]
    await here(world, meeting, "lead", PresenceState.EXPECTED)
    assert "This warning about the quorum is out of date." in (await inbox.texts(SECRETARY))[-1]


async def test_officers_wait_two_days_for_a_deputy_to_answer(world):
    meeting = await call_meeting(world, 6)
    await name(world, by=SEAT, scope="meeting", meeting=meeting)
    limit = world.now + timedelta(days=2)
    await apologise(world, meeting, [SEAT])
    await jumps_to(world, limit - A_SECOND)
    assert await count_reminders(world, meeting) == [0, 0, 0]
    await jumps_to(world, limit)
    assert await count_reminders(world, meeting) == [1, 1, 0]


async def test_a_proxy_that_would_not_count_as_present_neither_delays_nor_repeats_the_warning(world):
    meeting = await call_meeting(world, 6)
    request = await lodge(world, by=SEAT)
    await apologise(world, meeting, [SEAT])
    assert await list_warned(world) == [LEAD, SECRETARY]
    await answer(world, request, by="gp", accept=False)
    assert await list_warned(world) == [LEAD, SECRETARY]


async def test_only_a_quorum_that_is_restored_and_lost_again_is_news_again(either):
    meeting = await call_meeting(either, 6)
    await apologise(either, meeting, [SEAT, SEAT])
    await either.do(move_meeting, MoveMeeting, LEAD, meeting=meeting, date="2026-12-07", time="15:30", reason="Flood")
    assert await list_warned(either) == [LEAD, SECRETARY]
    for losses in (2, 3):
        await here(either, meeting, SEAT, PresenceState.EXPECTED)
        await wait(either)
        await apologise(either, meeting, [SEAT])
        assert await list_warned(either) == [LEAD, SECRETARY] * losses
        assert [row["to"] for row in await either.parcels("absent-asked")].count(MEMBER) == losses


@pytest.mark.parametrize("is_restored", [False, True])
async def test_a_warning_waits_for_the_morning_and_is_sent_only_if_still_true(world, is_restored):
    meeting = await call_meeting(world, 6)
    world.now = london(11, 24, 21)
    await apologise(world, meeting, [SEAT])
    inbox = Inbox(world, "meeting-tomorrow")
    assert await inbox.texts(LEAD) == []
    if is_restored:
        await name_deputy(world, meeting, SEAT)
    await jumps_to(world, london(11, 25))
    assert len(await inbox.texts(LEAD)) == (0 if is_restored else 1)


async def test_a_warning_does_not_arrive_together_with_the_reminder(world):
    meeting = await call_meeting(world, 6)
    world.now = london(12, 1, 21)
    await apologise(world, meeting, [SEAT])
    await jumps_to(world, london(12, 2))
    await apologise(world, meeting, [SEATS[4]])
    assert await count_reminders(world, meeting) == [1, 1, 1]


async def test_the_warning_about_someone_needed_in_person_is_not_doubled(world):
    meeting = await call_meeting(await adopt(world, needing({"seats": ["gp"], "in_person": True})))
    await apologise(world, meeting, ["gp", "gp"])
    assert await list_warned(world) == [SECRETARY]
    await here(world, meeting, "gp", PresenceState.EXPECTED)
    await wait(world)
    await apologise(world, meeting, ["gp"])
    assert await list_warned(world) == [SECRETARY, LEAD, SECRETARY]


@pytest.mark.parametrize("is_withdrawn", [True, False])
async def test_once_the_meeting_starts_a_receipt_claims_only_apologies_that_stand(world, is_withdrawn):
    meeting = await called(world)
    await apologise(world, meeting, [SEAT])
    if is_withdrawn:
        await here(world, meeting, SEAT, PresenceState.EXPECTED)
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=meeting)
    (receipt,) = await Inbox(world, "absent-asked").texts(MEMBER)
    assert "The meeting is in progress." in receipt
    assert ("sent apologies" in receipt) is not is_withdrawn
