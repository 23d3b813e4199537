"""A meeting is called at short notice only with enough consent, which members can withdraw until it starts."""

from copy import deepcopy
from datetime import UTC, datetime

import pytest

from bot.services.meetings.calling import CallingQuery, calling
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.notice import AnswerShortNotice, answer_short_notice
from bot.services.meetings.rescheduling import MoveMeeting, move_meeting
from bot.services.results.ratification_meetings import meeting_since
from bot.text import words
from bot.views.meetings import forms
from bot.views.messages import AT_MEETINGS
from bot.views.papers.minutes import minutes
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import LEAD, call, called, look
from tests.support.services.world import PEOPLE, SECRETARY, refused, terms_data

SOON, HELD = "2026-11-26", datetime(2026, 11, 26, 14, tzinfo=UTC)
SEVEN = tuple(PEOPLE[seat] for seat in ("lead", "gp", "pharmacy", "dental", "optometry", "nursing", "ahp"))
GP, OTHER = PEOPLE["gp"], PEOPLE["development-manager"]


def short_notice_terms():
    terms = deepcopy(terms_data())
    rule = {"count": "for", "more_than": "1/2", "of": "eligible"}
    terms["meetings"]["kinds"]["additional"]["short_notice"] = {"clause": "5.9", "rule": rule}
    return terms


@pytest.fixture
async def committee(either):
    """Twelve members, of whom seven must consent."""
    return await adopt(either, short_notice_terms())


async def answer(world, meeting, person, *, consents):
    return await world.do(answer_short_notice, AnswerShortNotice, person, meeting=meeting, consents=consents)


async def move(world, meeting, **changes):
    facts = {"date": "2026-11-27", "time": "14:00", "reason": "The hall is taken."}
    return await world.do(move_meeting, MoveMeeting, LEAD, meeting=meeting, **facts | changes)


async def list_told(world):
    return sorted(message["to"] for message in await world.parcels("short-notice"))


@pytest.mark.parametrize(
    ("changes", "field", "code"),
    [
        ({}, "date", "notice"),
        ({"consent": SEVEN[:6]}, "consent", "short-notice"),
        ({"consent": (*SEVEN[:6], GP)}, "consent", "short-notice"),
        ({"consent": (*SEVEN, SECRETARY)}, "consent", "consent-of-non-member"),
        ({"consent": SEVEN, "kind": "ordinary"}, "date", "notice"),
        ({"consent": SEVEN, "date": "2026-11-20"}, "date", "meeting-before-set-up"),
    ],
)
async def test_without_enough_consent_the_meeting_is_not_called(committee, changes, field, code):
    errors = (await call(committee, **{"date": SOON, **changes})).errors
    assert {name: finding.code for name, finding in errors.items()} == {field: code}
    assert not await committee.parcels("meeting-notice")


async def test_a_person_in_two_roles_consents_once(either):
    world = await adopt(either, short_notice_terms(), seats={**PEOPLE, "pharmacy": GP})
    five = (LEAD, GP, *SEVEN[3:6])
    assert (await call(world, date=SOON, consent=five)).errors["consent"].facts["count"] == 5
    assert await called(world, date=SOON, consent=(*five, SEVEN[6]))


@pytest.mark.parametrize(("date", "is_asked"), [(SOON, True), ("2026-12-03", False)])
async def test_the_form_asks_for_consent_only_if_the_notice_is_short(committee, date, is_asked):
    brief = await committee.ask(calling, CallingQuery, LEAD, body=committee.body, kind="additional", date=date)
    assert ("consent" in [block.get("block_id") for block in forms.calling(brief, words())["blocks"]]) is is_asked


async def test_those_named_are_told_and_the_notice_and_minutes_say_so(committee):
    meeting = await called(committee, date=SOON, consent=SEVEN)
    assert await list_told(committee) == sorted(SEVEN[1:])
    brief = await look(committee, meeting, GP)
    assert set(brief.short_notice.consenting) == set(SEVEN)
    assert "meeting.withdraw-consent" in str(AT_MEETINGS["short-notice"](brief, {}, words()).blocks)
    assert "Called at short notice, with the consent of" in AT_MEETINGS["meeting-notice"](brief, {}, words()).text
    assert "The meeting was called at short notice, with the consent of" in str(minutes(brief, words()))
    assert "ar fyr rybudd" in str(minutes(brief, words("cy")))


async def test_consent_is_ignored_after_full_notice(committee):
    meeting = await called(committee, consent=SEVEN)
    assert (await look(committee, meeting)).short_notice is None
    assert await list_told(committee) == []
    refused(await answer(committee, meeting, GP, consents=False), "no-consent-wanted")


async def test_a_withdrawal_stops_the_meeting_until_someone_else_consents(committee):
    meeting = await called(committee, date=SOON, consent=SEVEN)
    for _ in range(2):
        await answer(committee, meeting, GP, consents=False)
    assert {LEAD, SECRETARY, OTHER} <= set(await list_told(committee))
    committee.now = HELD
    refused(await committee.do(begin, Begin, LEAD, meeting=meeting), "short-notice", "5.9")
    await answer(committee, meeting, OTHER, consents=True)
    await committee.do(begin, Begin, LEAD, meeting=meeting)
    refused(await answer(committee, meeting, OTHER, consents=False), "meeting-begun")
    assert set((await look(committee, meeting)).short_notice.consenting) == {*SEVEN, OTHER} - {GP}


async def test_a_meeting_without_consent_is_not_asked_to_ratify(committee):
    meeting = await called(committee, date=SOON, consent=SEVEN)
    decision = await committee.opened()
    committee.now = HELD

    def find_meeting(tx):
        return meeting_since(tx, tx.decision(decision), HELD)

    assert (await committee.look(find_meeting)).id == meeting
    await answer(committee, meeting, GP, consents=False)
    assert await committee.look(find_meeting) is None


async def test_a_new_date_needs_new_consent_but_a_later_hour_does_not(committee):
    meeting = await called(committee, date=SOON, consent=SEVEN)
    await move(committee, meeting, date=SOON, time="16:00")
    assert set((await look(committee, meeting)).short_notice.consenting) == set(SEVEN)
    assert set((await move(committee, meeting)).errors) == {"date"}
    await move(committee, meeting, consent=(*SEVEN[:6], OTHER))
    assert OTHER in (await look(committee, meeting)).short_notice.consenting
    assert OTHER in await list_told(committee)
    await move(committee, meeting, date="2026-12-10")
    assert (await look(committee, meeting)).sitting.consent is None
