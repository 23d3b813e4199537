"""A named deputy is called from the facts. `tests/cover_routes` tries each route and order; these are the other cases."""

import re
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.applied_mandates import BeginMandates
from bot.services.alternates.cover import StartHeldCover, has_unsettled_cover, start_held_cover
from bot.services.alternates.mandate_answers import AnswerMandate, EndMandate, answer_mandate, end_mandate
from bot.services.briefs.absences import AwayQuery, read_away_options
from bot.services.deadlines.cover_periods import update_cover
from bot.services.meetings.absences import (
    VIEWS_ONLY,
    ComeBack,
    EndUncoveredAbsence,
    NameDeputy,
    ReportAbsence,
    come_back,
    end_uncovered_absence,
    name_deputy,
    report_absence,
)
from bot.services.meetings.apologies import sent_apologies
from bot.services.meetings.officer_cover import RecordApologies, record_apologies
from bot.services.meetings.rescheduling import MoveMeeting, move_meeting
from bot.services.participants.confidentiality import item_told
from bot.services.participants.cover import list_planned_absences
from bot.services.participants.meeting_roles import load_meeting
from bot.services.reminders.periodic_check import LookAt, find_due_work
from bot.services.results.rules_input import load_facts
from bot.services.votes.proxies import RevokeProxy, revoke_proxy
from bot.text import words
from bot.views.messages import render
from bot.views.people.absences import render_naming_form
from storage.facts import MandateKind, PresenceState
from tests.support.services.alternates.naming import answer, name
from tests.support.services.meeting_world import HELD, LEAD, called, gathered, here, look
from tests.support.services.meetings.proxy_world import GP, add_under, count_hands, instruct, lodge, plan, start, write
from tests.support.services.participation.deputies import MEMBER, go_away, record, register, told
from tests.support.services.participation.deputy_story import carry_and_ratify_with_deputies
from tests.support.services.participation.routes import Business
from tests.support.services.reminded import jumps_to
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, DEADLINE, OTHER, PEOPLE, SEATS, SECRETARY, refused


async def list_cover(world):
    """Return each deputy's cover, without the namings."""
    mandates = await world.look(lambda tx: tx.mandates(world.body, MandateKind.ALTERNATE))
    return [mandate for mandate in mandates if not mandate.only_when_away]


async def list_deputies(world):
    return [cover.person for cover in await list_cover(world)]


async def take_apologies(world, meeting, member=MEMBER, by=SECRETARY):
    return await world.do(record_apologies, RecordApologies, by, meeting=meeting, people=(member,))


async def report(world, target, member=MEMBER, **facts):
    return await world.do(report_absence, ReportAbsence, member, body=world.body, target=target, **facts)


async def read_texts(world, kind, to):
    messages = [message for message in await world.parcels(kind) if message["to"] == to]
    return [render(kind, None, message["data"], (words(),)).text for message in messages]


async def let_deputy_vote(world, item, by=LEAD, member=MEMBER):
    business = Business(world, item, is_vote=False)
    declared = await business.declare(member)
    assert await business.rule(declared, by, Ruling.SEND_ALTERNATE)
    return business, declared


async def list_readable(world, items, person=COLLEAGUE):
    def read(tx):
        return [item for item in items if item_told(tx, tx.item(item), person).title == tx.item(item).title]

    return await world.look(read)


async def hide(world, *items):
    def update(tx):
        for item in items:
            tx.update_item(item, confidential="Commercial")

    await write(world, update)


async def test_settling_again_changes_nothing_and_sends_nothing(world):
    meeting, first, _ = await plan(world)
    await world.opened()
    await register(world)
    await record(world, last="2026-12-20")
    await instruct(world, meeting, {first: "against"})
    before = await world.rows()
    assert not await world.look(lambda tx: has_unsettled_cover(tx, world.body))
    await world.do(update_cover, BeginMandates, "", request="", body=world.body)
    assert await world.rows() == before


@pytest.mark.parametrize("lodges", [instruct, lodge])
@pytest.mark.parametrize("is_proxy_first", [True, False])
async def test_a_proxy_against_counts_although_an_officer_records_the_absence(world, lodges, is_proxy_first):
    meeting, first, _ = await plan(world)
    await register(world)
    steps = [lambda: lodges(world, meeting, {first: "against"}), lambda: record(world, last="2026-12-20")]
    for step in steps if is_proxy_first else reversed(steps):
        await step()
    assert await told(world, "cover-changed") == ([] if is_proxy_first else [COLLEAGUE])
    assert "This leaves out the meeting on" in (await read_texts(world, "mandate-offer", COLLEAGUE))[-1]
    await start(world, meeting, 9)
    motion = await count_hands(world, meeting, first)
    facts = await world.look(lambda tx: load_facts(tx, tx.decision(motion)))
    assert [(proxy.grantor, proxy.instruction) for proxy in facts.proxies_in_force] == [("dental", Choice.AGAINST)]
    assert facts.nominations == ()


async def test_a_deputy_covers_the_days_on_either_side_of_a_proxy_until_the_member_is_back(world):
    meeting = await called(world)
    await register(world)
    await report(world, "period", cover="proxy", person=GP, first="2026-11-28", last="2026-11-30")
    await record(world, last="2026-12-05")
    days = [datetime(2026, month, day, tzinfo=UTC) for month, day in ((11, 28), (12, 1), (12, 6))]
    before, after = await list_cover(world)
    assert [before.ends_at, after.begins_at, after.ends_at] == days
    await world.do(come_back, ComeBack, MEMBER, mandate=before.id)
    assert await list_cover(world) == []
    assert not await world.look(lambda tx: sent_apologies(tx, load_meeting(tx, meeting, lock=False), MEMBER))


async def test_a_free_proxy_for_one_vote_takes_it_from_the_deputy_until_it_is_cancelled(world):
    await register(world)
    vote, other = await world.opened(), await world.opened(if_asked="different")
    await go_away(world)
    proxy = await report(world, f"vote:{vote}", cover="proxy", person=GP)
    assert await told(world, "alternate-ended") == [COLLEAGUE]
    assert not hasattr(await world.vote(vote, COLLEAGUE), "seat")
    assert (await world.vote(other, COLLEAGUE)).seat == "dental"
    await world.do(revoke_proxy, RevokeProxy, MEMBER, proxy=proxy.request.partition(":")[2])
    assert (await world.vote(vote, COLLEAGUE)).seat == "dental"


async def test_a_vote_that_was_cast_stands_when_another_deputy_takes_over(world):
    await register(world)
    cast, uncast = await world.opened(), await world.opened(if_asked="different")
    await record(world)
    await world.vote(cast, COLLEAGUE, Choice.AGAINST)
    await world.do(name_deputy, NameDeputy, MEMBER, body=world.body, person=OTHER, takes_over=True)
    assert await list_deputies(world) == [COLLEAGUE]
    (request,) = await world.look(lambda tx: [m.id for m in tx.mandates(world.body) if m.person == OTHER])
    assert "If you accept, you’ll cover it" in (await read_texts(world, "mandate-offer", OTHER))[0]
    await world.do(answer_mandate, AnswerMandate, OTHER, mandate=request, accept=True)
    assert await list_deputies(world) == [OTHER]
    assert await told(world, "mandate-ended") == [COLLEAGUE]
    refused(await world.vote(cast, COLLEAGUE), "cover-period-over")
    assert not hasattr(await world.vote(cast, OTHER), "seat")
    ballot = await world.look(lambda tx: tx.live_ballot(cast, "dental"))
    assert (ballot.cast_by, ballot.choice) == (COLLEAGUE, Choice.AGAINST)
    assert (await world.vote(uncast, OTHER)).seat == "dental"


async def test_a_member_who_chose_no_one_can_ask_the_deputy_who_is_already_named(world):
    await register(world)
    await report(world, "period")
    assert await list_cover(world) == []
    await world.do(name_deputy, NameDeputy, MEMBER, body=world.body, person=COLLEAGUE, takes_over=True)
    assert await list_deputies(world) == [COLLEAGUE]


async def test_removing_one_named_deputy_calls_the_other(world):
    first = await register(world)
    await register(world, OTHER)
    await record(world)
    await world.do(end_mandate, EndMandate, MEMBER, mandate=first.mandate)
    assert await list_deputies(world) == [OTHER]


@pytest.mark.parametrize("route", ["apologies", "absence", "ruling"])
async def test_only_the_member_starts_cover_that_rests_on_the_deputys_own_entry(world, route):
    meeting, item, _ = await plan(world)
    member = LEAD if route == "ruling" else MEMBER
    await answer(world, await name(world, SECRETARY, member, scope="named"), SECRETARY)
    await answer(world, await name(world, OTHER, member, scope="named"), OTHER)
    if route == "ruling":
        await let_deputy_vote(world, item, SECRETARY, member)
    else:
        await (take_apologies(world, meeting) if route == "apologies" else record(world, last="2026-12-20"))
    assert await list_cover(world) == []
    (held,) = await world.parcels("cover-held")
    assert held["to"] == member
    facts = {"body": world.body, "subject": held["data"]["subject"], "person": SECRETARY}
    refused(await world.do(start_held_cover, StartHeldCover, SECRETARY, **facts), "no-such-offer")
    await world.do(start_held_cover, StartHeldCover, member, **facts)
    (cover,) = await list_cover(world)
    assert cover.person == SECRETARY
    await world.do(end_mandate, EndMandate, member, mandate=cover.id)
    assert await list_cover(world) == []


@pytest.mark.parametrize(("offset", "deputies"), [(-2, [COLLEAGUE]), (-1, []), (0, [])])
async def test_apologies_call_a_deputy_only_until_the_meeting_is_due(world, offset, deputies):
    meeting = await called(world)
    await register(world)
    world.now = HELD + timedelta(microseconds=offset)  # The act itself takes one microsecond.
    await take_apologies(world, meeting)
    assert await list_deputies(world) == deputies


async def test_apologies_at_the_meeting_call_no_one(world):
    await register(world)
    meeting = await gathered(world, ("gp",))
    await take_apologies(world, meeting)
    assert await list_cover(world) == []


async def test_sending_views_leaves_the_cover_but_choosing_no_one_ends_it(world):
    meeting = await called(world)
    await register(world)
    await take_apologies(world, meeting)
    assert (await report(world, f"meeting:{meeting}", cover=VIEWS_ONLY, views="Parking")).keeps_cover
    assert await list_deputies(world) == [COLLEAGUE]
    assert not (await report(world, f"meeting:{meeting}", views="Parking")).keeps_cover
    assert await list_cover(world) == []


async def test_the_leads_deputy_is_called_before_anyone_is_warned_of_an_empty_chair(world):
    meeting = await called(world)
    await answer(world, await name(world, COLLEAGUE, "lead", scope="named"))
    await take_apologies(world, meeting, LEAD)
    assert await told(world, "chair-absent") == []
    assert (await look(world, meeting, SECRETARY)).forecast.quorum.met


async def test_a_deputy_is_not_told_why_the_member_is_away(world):
    await register(world)
    await record(world, reason="In hospital", last="2026-12-20")
    sent = [message for message in await world.parcels() if message["to"] == COLLEAGUE]
    assert len(sent) > 1
    assert "hospital" not in str(sent)


async def test_a_ruling_gives_the_deputy_one_item_and_the_parts_that_it_still_reaches(world):
    meeting, heading, other = await plan(world)
    part = await add_under(world, meeting, heading, "First bid")
    lifted = await add_under(world, meeting, heading, "Second bid")
    await hide(world, heading, other, part, lifted)
    await register(world)
    business, declared = await let_deputy_vote(world, heading)
    assert [cover.item for cover in await list_cover(world)] == [heading]
    assert "one confidential item" in (await read_texts(world, "mandate-offer", COLLEAGUE))[-1]
    assert "Winter" not in str([message for message in await world.parcels() if message["to"] == COLLEAGUE])
    assert await list_readable(world, (heading, other, part, lifted)) == [heading, part, lifted]
    (entry,) = await world.look(lambda tx: tx.item_conflicts(meeting, lifted))
    assert await business.rule(SimpleNamespace(conflict=entry.id), LEAD, Ruling.TAKE_PART)
    assert await list_readable(world, (heading, other, part, lifted)) == [heading, part]
    assert await business.rule(declared, LEAD, Ruling.WITHDRAW)
    assert await list_readable(world, (heading, other, part, lifted)) == []
    assert await told(world, "mandate-ended") == [COLLEAGUE]


@pytest.mark.parametrize(("late", "deputies"), [(timedelta(), [COLLEAGUE]), (timedelta(days=3), [])])
async def test_a_ruling_calls_an_absent_deputy_at_a_live_meeting_but_not_in_a_write_up(world, late, deputies):
    meeting, item, _ = await plan(world)
    await register(world)
    await start(world, meeting, 9, late=late)
    await let_deputy_vote(world, item)
    assert await list_deputies(world) == deputies


async def test_the_periodic_check_calls_the_deputy_when_a_ruling_reaches_an_agenda(world):
    await register(world)
    business = Business(world, await world.opened(), is_vote=True)
    assert await business.rule(await business.declare(MEMBER), LEAD, Ruling.SEND_ALTERNATE)
    await world.votes(business.id, [*(seat for seat in SEATS if seat != "dental"), COLLEAGUE])
    await world.close(business.id)
    await jumps_to(world, HELD)
    (cover,) = await list_cover(world)
    assert (await world.look(lambda tx: tx.item(cover.item))).decision == business.id
    title = (await world.look(lambda tx: tx.decision(business.id))).title
    assert title in (await read_texts(world, "mandate-offer", COLLEAGUE))[-1]
    assert not (await world.ask(find_due_work, LookAt, body=world.body)).acting


async def test_absences_count_in_the_forecast_and_bring_a_warning_but_are_not_apologies(world):
    """The quorum is half of the twelve members (3.1.1), so six can be away. No one sends apologies."""
    await jumps_to(world, world.now)
    away = [PEOPLE[seat] for seat in SEATS[1:8]]
    for member in away[:-1]:
        await record(world, member=member)
    meeting = await called(world)
    quorum = (await look(world, meeting, SECRETARY)).forecast.quorum
    assert (quorum.present, quorum.met) == (6, True)
    await jumps_to(world, world.now + timedelta(hours=1))
    assert await told(world, "meeting-tomorrow") == []
    await record(world, member=away[-1])
    await jumps_to(world, world.now + timedelta(hours=1))
    warnings = [message for message in await world.parcels("meeting-tomorrow") if message["data"]["meeting"] == meeting]
    assert sorted(message["to"] for message in warnings) == [LEAD, SECRETARY]
    assert (await look(world, meeting, SECRETARY)).around.absent == {}

    await here(world, meeting, away[-1], PresenceState.EXPECTED)
    assert (await look(world, meeting, SECRETARY)).forecast.quorum.met


async def test_deputies_carry_and_ratify_spending(world):
    await carry_and_ratify_with_deputies(world, await called(world, kind="ordinary"), DEADLINE)


async def move(world, meeting, date):
    accepted(await world.do(move_meeting, MoveMeeting, LEAD, meeting=meeting, date=date, time="14:00", reason="Snow"))


async def list_replies(world, meeting):
    return {entry.person: entry.state for entry in (await look(world, meeting, SECRETARY)).presences}


@pytest.mark.parametrize("will_come", [False, True])
async def test_a_meeting_that_moves_out_of_an_absence_loses_its_apologies_and_its_deputy(world, will_come):
    meeting = await called(world)
    await register(world)
    await go_away(world, first="2026-12-01", last="2026-12-05")
    if will_come:
        await here(world, meeting, MEMBER, PresenceState.EXPECTED)
    await move(world, meeting, "2026-12-08")
    assert await list_replies(world, meeting) == ({MEMBER: PresenceState.EXPECTED} if will_come else {})
    assert [cover.meeting for cover in await list_cover(world)] == [None]
    (news,) = await read_texts(world, "cover-changed", COLLEAGUE)
    assert "not needed" in news
    assert "Apologies sent" not in (await read_texts(world, "mandate-answered", MEMBER))[-1]


async def test_a_meeting_that_moves_into_an_absence_gets_apologies_and_the_deputy(world):
    meeting = await called(world)
    await register(world)
    await here(world, meeting, MEMBER, PresenceState.EXPECTED)
    await go_away(world, first="2026-12-07", last="2026-12-09")
    await move(world, meeting, "2026-12-08")
    assert await list_replies(world, meeting) == {MEMBER: PresenceState.APOLOGIES}
    await move(world, meeting, "2026-12-11")
    await move(world, meeting, "2026-12-09")
    assert await list_replies(world, meeting) == {MEMBER: PresenceState.APOLOGIES}
    news = await read_texts(world, "cover-changed", COLLEAGUE)
    assert [("not needed" in text, re.search(r"(\d+) Dec", text)[1]) for text in news] == [
        (False, "8"),
        (True, "11"),
        (False, "9"),
    ]


async def test_a_member_who_is_recorded_as_away_is_no_longer_expected(world):
    meeting = await called(world)
    await here(world, meeting, MEMBER, PresenceState.EXPECTED)
    await record(world)
    assert await list_replies(world, meeting) == {}


async def test_the_secretary_removes_only_apologies_that_an_officer_entered(world):
    meeting = await called(world)
    await register(world)
    await take_apologies(world, meeting)
    await here(world, meeting, GP, PresenceState.APOLOGIES)
    await world.do(record_apologies, RecordApologies, SECRETARY, meeting=meeting, people=(), removed=(MEMBER, GP))
    assert await list_replies(world, meeting) == {GP: PresenceState.APOLOGIES}
    assert await list_cover(world) == []
    assert "not needed" in (await read_texts(world, "mandate-ended", COLLEAGUE))[0]
    assert (await told(world, "absent-asked")).count(MEMBER) == 2


async def test_leave_that_two_people_entered_is_listed_and_cancelled_once(world):
    dates = {"first": "2026-12-07", "last": "2026-12-09"}
    await report(world, "period", **dates)
    await record(world, **dates)
    (absence,) = await world.look(lambda tx: list_planned_absences(tx, world.body, MEMBER))
    await world.do(end_uncovered_absence, EndUncoveredAbsence, MEMBER, body=world.body, report=absence.id, meetings=())
    assert await world.look(lambda tx: tx.absences(world.body)) == ()


async def test_the_naming_form_offers_open_votes_only_to_a_member_who_is_not_away(world):
    async def list_fields():
        away = await world.ask(read_away_options, AwayQuery, MEMBER, body=world.body, target="period")
        blocks = render_naming_form(away, words(), {})["blocks"]
        return {block["block_id"].partition("~")[0] for block in blocks if block["type"] == "input"}

    await world.opened()
    assert await list_fields() & {"votes", "takes_over"} == {"votes"}
    await report(world, "period")
    assert await list_fields() & {"votes", "takes_over"} == set()
    await register(world)
    assert await list_fields() & {"votes", "takes_over"} == {"takes_over"}
