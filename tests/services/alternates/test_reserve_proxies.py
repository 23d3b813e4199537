"""A deputy who may vote comes before the holder of a free proxy, who is kept in reserve."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.rules.decision.quorum_questions import find_named_in_quorum
from bot.rules.facts.record import Choice
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.nominations import CancelNomination, cancel_nomination
from bot.services.decisions.reminders import RemindNow, remind_now
from bot.services.duties.tasks import owed_by
from bot.services.meetings.absences import ReportAbsence, report_absence
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.participants.cover import list_meeting_cover
from bot.services.votes.proxies import AnswerProxy, CastForProxy, GiveProxy, answer_proxy, cast_for_proxy, give_proxy
from bot.text import words
from bot.views.votes.details import render_details
from storage.facts import MandateKind
from tests.services.secrecy.helpers.deputies_and_leavers import SECRET
from tests.services.secrecy.helpers.deputy_addresses import enter
from tests.support.rules.proof.in_person import SLOTS
from tests.support.rules.proof.small import body, ready
from tests.support.services.alternates import alternates
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.naming import answer, end, lodge, name
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, close, look, put
from tests.support.services.meetings.proxy_world import DENTIST, GP, OTHERS, SPENDING, instruct, plan, start
from tests.support.services.reminded import jumps_to
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, SECRETARY

REMINDER = datetime(2026, 11, 30, 17, 0, tzinfo=UTC)
"""The cluster's one reminder, a day before the vote closes."""
PERIOD = {"scope": "period", "last": "2026-12-31"}
REQUESTS = ("proxy-ballot", "proxy-reminder")
EIGHT = ("lead", *OTHERS[:7])
"""Spending needs nine of the twelve (3.2.5)."""
DEPUTY, HOLDER, MEMBER = (f"Person {person}" for person in (COLLEAGUE, GP, DENTIST))


async def send_deputy(world, person=COLLEAGUE, **scope):
    given = await name(world, person, **(scope or PERIOD))
    accepted(await answer(world, given, person))
    return given


async def give_for_period(world):
    accepted(await answer(world, await lodge(world), "gp"))


async def give_for_vote(world, decision):
    given = await world.do(give_proxy, GiveProxy, DENTIST, decision=decision, holder_person=GP, instruction=None)
    accepted(await world.do(answer_proxy, AnswerProxy, GP, proxy=accepted(given).proxy, accept=True))


async def open_with_both(world, scope="period"):
    """Open a vote on which the dentist has a deputy and a proxy. Return it, and the deputy's cover."""
    cover = await send_deputy(world)
    if scope == "period":
        await give_for_period(world)
    decision = await world.opened()
    if scope == "vote":
        await give_for_vote(world, decision)
    return decision, cover


async def cast(world, decision):
    proxy = (await world.look(lambda tx: tx.proxies(decision)))[-1]
    accepted(await world.do(cast_for_proxy, CastForProxy, GP, proxy=proxy.id, choice=Choice.FOR))


async def list_newly_asked(inbox):
    return [person for person, _ in await inbox.read_new("Proxy vote for")]


async def has_task(world):
    tasks = await world.look(lambda tx: owed_by(tx, tx.body(world.body), tx.now(), tx.now() + timedelta(days=30)))
    return any(task.name == "vote-proxy" and GP in task.owners for task in tasks)


@pytest.mark.parametrize("scope", ["period", "vote"])
async def test_the_holder_is_asked_only_from_the_reminder(either, scope):
    inbox = Inbox(either, *REQUESTS, "reminder")
    await open_with_both(either, scope)
    await jumps_to(either, REMINDER - timedelta(hours=2))
    assert (await list_newly_asked(inbox), await has_task(either)) == ([], False)

    await jumps_to(either, REMINDER)
    assert (await list_newly_asked(inbox), await has_task(either)) == ([GP], True)
    assert any(f"{DEPUTY} votes for {MEMBER}" in text for text in await inbox.texts(GP))
    assert COLLEAGUE in [message["to"] for message in await either.reminders()]

    await either.opened(if_asked="different", date="2026-12-08")
    assert await list_newly_asked(inbox) == []


async def test_the_holder_is_never_asked_if_the_deputy_votes_in_time(world):
    inbox = Inbox(world, *REQUESTS)
    decision, _ = await open_with_both(world)
    accepted(await world.vote(decision, COLLEAGUE))
    await jumps_to(world, REMINDER)
    assert (await list_newly_asked(inbox), await has_task(world)) == ([], False)


async def test_the_chairs_own_reminder_reaches_the_holder(world):
    inbox = Inbox(world, *REQUESTS)
    decision, _ = await open_with_both(world)
    assert COLLEAGUE in (await world.do(remind_now, RemindNow, LEAD, decision=decision)).people
    assert (await list_newly_asked(inbox), await has_task(world)) == ([GP], True)


async def test_a_holder_is_asked_at_once_if_the_reminder_has_gone(world):
    inbox = Inbox(world, *REQUESTS)
    await send_deputy(world)
    decision = await world.opened()
    await jumps_to(world, REMINDER + timedelta(hours=1))
    await give_for_vote(world, decision)
    assert await list_newly_asked(inbox) == [GP]


@pytest.mark.parametrize("scope", ["period", "vote"])
@pytest.mark.parametrize("how", ["member ends it", "deputy ends it", "ruled out"])
async def test_the_holder_is_asked_at_once_when_the_deputy_stops(world, scope, how):
    inbox = Inbox(world, *REQUESTS)
    decision, cover = await open_with_both(world, scope)
    assert await list_newly_asked(inbox) == []
    if how == "ruled out":
        accepted(await rule(world, await declare(world, decision, COLLEAGUE)))
    else:
        accepted(await end(world, cover, DENTIST if how == "member ends it" else COLLEAGUE))
    assert (await list_newly_asked(inbox), await has_task(world)) == ([GP], True)


async def test_the_holder_is_asked_when_the_deputys_period_ends(world):
    inbox = Inbox(world, *REQUESTS)
    await send_deputy(world, scope="period", last="2026-11-25")
    await give_for_period(world)
    await world.opened()
    await jumps_to(world, datetime(2026, 11, 25, 23, 0, tzinfo=UTC))
    assert await list_newly_asked(inbox) == []
    await jumps_to(world, datetime(2026, 11, 26, 9, 0, tzinfo=UTC))
    assert await list_newly_asked(inbox) == [GP]


async def test_a_request_is_redrawn_when_a_deputy_starts_and_sent_again_when_they_stop(world):
    inbox = Inbox(world, *REQUESTS)
    await give_for_period(world)
    await world.opened()
    assert await list_newly_asked(inbox) == [GP]

    cover = await send_deputy(world)
    assert (await list_newly_asked(inbox), await has_task(world)) == ([], False)
    assert f"{DEPUTY} votes for {MEMBER}" in (await inbox.texts(GP))[0]
    assert "proxyvote.for" in await inbox.actions(GP)

    await end(world, cover)
    assert await list_newly_asked(inbox) == [GP]
    earlier, later = await inbox.texts(GP)
    assert "replaced by a later message" in earlier
    assert DEPUTY not in later
    await name(world, scope="named")
    assert await list_newly_asked(inbox) == []


async def test_the_holder_is_asked_if_the_deputy_may_not_read_the_proposal(world):
    await send_deputy(world, await enter(world))
    await give_for_period(world)
    public, secret = await world.opened(), await world.opened(**SECRET, if_asked="different")
    asked = [message["decision"] for message in await world.parcels("proxy-ballot")]
    assert (public in asked, secret in asked) == (False, True)


async def test_a_standing_deputy_is_asked_as_well_as_the_holder(world):
    inbox = Inbox(world, *REQUESTS, "alternate-answered")
    await send_deputy(world, scope="standing")
    await give_for_period(world)
    await world.opened()
    assert sorted(person for person, _ in await inbox.read_new()) == sorted([GP, COLLEAGUE])


async def test_a_periods_proxy_comes_back_when_a_deputy_for_one_vote_stops(world):
    inbox = Inbox(world, *REQUESTS)
    await give_for_period(world)
    decision = await world.opened()
    asked = await alternates.nominate(world, decision)
    await alternates.answer(world, asked)
    await inbox.read_new()
    assert not await has_task(world)
    accepted(await world.do(cancel_nomination, CancelNomination, COLLEAGUE, nomination=asked.nomination))
    assert await list_newly_asked(inbox) == [GP]
    await cast(world, decision)
    await world.votes(decision, EIGHT)
    assert (await world.close(decision)).votes_for == 9


@pytest.mark.parametrize(("deputys_vote", "count"), [(None, (9, 0)), (Choice.AGAINST, (8, 1))])
async def test_a_holder_who_was_not_asked_can_cast_it_and_the_deputys_vote_replaces_theirs(world, deputys_vote, count):
    inbox = Inbox(world, "receipt")
    decision, _ = await open_with_both(world)
    await world.votes(decision, EIGHT)
    assert f"@{COLLEAGUE} votes for @{DENTIST}" in (await inbox.texts(GP))[0]
    assert "task.open" in await inbox.actions(GP)
    await cast(world, decision)
    if deputys_vote:
        accepted(await world.vote(decision, COLLEAGUE, deputys_vote))
    closed = await world.close(decision)
    assert (closed.votes_for, closed.votes_against) == count


@pytest.mark.parametrize("voter", [COLLEAGUE, DENTIST])
@pytest.mark.parametrize("is_cast", [True, False])
async def test_the_holder_and_the_member_read_that_another_vote_has_displaced_the_proxy(world, voter, is_cast):
    inbox = Inbox(world, *REQUESTS, "proxy-answered")
    decision, _ = await open_with_both(world, "vote")
    await jumps_to(world, REMINDER)
    await inbox.deliver()
    if is_cast:
        await cast(world, decision)
    accepted(await world.vote(decision, voter, Choice.AGAINST))
    expected = "The member or their deputy has voted, so this proxy is not needed."
    if is_cast:
        expected = "This proxy vote no longer counts, because the member or their deputy has voted."
    assert expected in (await inbox.texts(GP))[-1]
    assert "Your proxy no longer counts.\nYou or your deputy voted." in (await inbox.texts(DENTIST))[0]


async def test_the_receipt_for_a_proxy_on_one_vote_says_who_votes(world):
    inbox = Inbox(world, "proxy-answered")
    _, cover = await open_with_both(world, "vote")
    expected = f"{DEPUTY} votes for you. If {DEPUTY} doesn’t vote, {HOLDER} holds your proxy."
    assert expected in (await inbox.texts(DENTIST))[0]
    await end(world, cover)
    assert DEPUTY not in (await inbox.texts(DENTIST))[0]


async def test_details_waits_for_the_deputy_and_not_for_the_proxy(world):
    decision, cover = await open_with_both(world)
    assert "Yet to vote by proxy" not in str(render_details(await world.brief(decision, LEAD), words()))
    await end(world, cover)
    assert "Yet to vote by proxy" in str(render_details(await world.brief(decision, LEAD), words()))


async def go_away(world, target, cover, person, by=DENTIST, **facts):
    """Fill in I'm away, and have the person accept if they are asked to."""
    form = {"body": world.body, "target": target, "cover": cover, "person": person, **facts}
    outcome = accepted(await world.do(report_absence, ReportAbsence, by, **form))
    if not outcome.is_covered:
        await world.do(answer_mandate, AnswerMandate, person, mandate=outcome.request.partition(":")[2], accept=True)


async def list_deputies_at(world, meeting):
    cover = await world.look(lambda tx: list_meeting_cover(tx, tx.meeting(meeting), MandateKind.ALTERNATE))
    return [mandate.person for mandate in cover]


@pytest.mark.parametrize(
    ("deputy_for", "order"),
    [
        *((scope, order) for scope in ("meeting", "period") for order in ("deputy first", "proxy first")),
        ("meeting", "named deputy after proxy"),
    ],
)
async def test_a_meetings_proxy_stays_in_reserve_however_the_deputy_is_asked(world, deputy_for, order):
    inbox = Inbox(world, "proxy-votes", "absent-asked")
    meeting, item, _ = await plan(world)
    target = f"meeting:{meeting}" if deputy_for == "meeting" else "period"
    if order == "named deputy after proxy":
        await send_deputy(world, scope="named")
    if order == "deputy first":
        await go_away(world, target, "deputy", COLLEAGUE, last="2026-12-31")
    accepted(await instruct(world, meeting, {item: Choice.AGAINST}))
    if order != "deputy first":
        assert "decides on anything else" in " ".join(await inbox.texts(DENTIST))
        await go_away(world, target, "deputy", COLLEAGUE, last="2026-12-31")
    expected = f"{DEPUTY} decides on anything that you left open. If {DEPUTY} isn’t there, {HOLDER} holds your proxy."
    texts = await inbox.texts(DENTIST)
    assert texts
    assert [text.count(expected) for text in texts] == [1] * len(texts)
    assert "decides on anything else" not in " ".join(texts)


async def start_with_both(world):
    """Start a meeting of eight, for which the dentist has a deputy and a proxy."""
    meeting, _, item = await plan(world)
    await go_away(world, f"meeting:{meeting}", "proxy", GP)
    await go_away(world, f"meeting:{meeting}", "deputy", COLLEAGUE)
    await start(world, meeting, 8)
    return meeting, item


async def test_at_a_meeting_the_holder_is_asked_while_the_deputy_is_not_in_the_room(world):
    inbox = Inbox(world, *REQUESTS)
    meeting, item = await start_with_both(world)
    motion = accepted(await put(world, meeting, item=item, **SPENDING)).decision
    assert await list_newly_asked(inbox) == [GP]
    accepted(await acts(world, meeting, "dental"))
    assert f"{DEPUTY} is at the meeting for {MEMBER}" in (await inbox.texts(GP))[0]
    assert not await has_task(world)
    assert (await world.brief(motion, COLLEAGUE)).reader.owes


@pytest.mark.parametrize("how", ["leaves", "ruled out"])
async def test_at_a_meeting_the_holder_casts_the_ninth_vote_once_the_deputy_stops(world, how):
    inbox = Inbox(world, *REQUESTS)
    meeting, item = await start_with_both(world)
    accepted(await acts(world, meeting, "dental"))
    motion = accepted(await put(world, meeting, item=item, **SPENDING)).decision
    assert await list_newly_asked(inbox) == []
    if how == "leaves":
        await close(world, motion)
        accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"dental": "left"}))
        motion = accepted(await put(world, meeting, title="Vans", if_asked="different", **SPENDING)).decision
    else:
        accepted(await rule(world, await declare(world, motion, COLLEAGUE)))
    assert await list_newly_asked(inbox) == [GP]
    await cast(world, motion)
    await world.votes(motion, EIGHT)
    await close(world, motion)
    assert (await world.brief(motion)).outcome.votes_for == 9


@pytest.mark.parametrize("scope", ["meeting", "period"])
@pytest.mark.parametrize("is_named_first", [True, False])
@pytest.mark.parametrize(("member", "called"), [(LEAD, [COLLEAGUE]), (DENTIST, [])])
async def test_a_proxy_keeps_a_named_deputy_away_unless_the_quorum_names_the_member(
    world, scope, is_named_first, member, called
):
    meeting, *_ = await plan(world)
    if is_named_first:
        await answer(world, await name(world, by=member, scope="named"))
    await go_away(world, f"meeting:{meeting}" if scope == "meeting" else scope, "proxy", GP, member, last="2026-12-31")
    if not is_named_first:
        await answer(world, await name(world, by=member, scope="named"))
    assert await list_deputies_at(world, meeting) == called
    assert (await look(world, meeting, SECRETARY)).shortfall is None


async def test_the_leads_apologies_say_who_votes(world):
    inbox = Inbox(world, "absent-asked")
    meeting, *_ = await plan(world)
    await answer(world, await name(world, by=LEAD, scope="named"))
    await go_away(world, f"meeting:{meeting}", "proxy", GP, LEAD)
    (text,) = await inbox.texts(LEAD)
    assert f"{DEPUTY} votes for you. If {DEPUTY} isn’t there, {HOLDER} holds your proxy." in text


async def test_the_leads_deputy_keeps_a_vote_between_meetings_on_which_she_gives_a_proxy(world):
    decision = await world.opened()
    await answer(world, await name(world, by=LEAD, scope="named"))
    await go_away(world, "period", "deputy", COLLEAGUE, LEAD, last="2026-12-31")
    given = await world.do(give_proxy, GiveProxy, LEAD, decision=decision, holder_person=GP, instruction=None)
    await world.do(answer_proxy, AnswerProxy, GP, proxy=given.proxy, accept=True)
    await world.votes(decision, (COLLEAGUE, *OTHERS[:8]))
    assert (await world.close(decision)).result == "carried"


@pytest.mark.parametrize(
    ("who", "named"), [({"office": "chair"}, {"s1"}), ({"seats": ["s2"]}, {"s2"}), ({"votes": True}, set())]
)
def test_a_quorum_names_a_member_by_office_or_by_role(who, named):
    terms = ready(body(3, quorum={"count": "present", "who": who, "at_least": 1}, **SLOTS))
    assert find_named_in_quorum(terms) == named
