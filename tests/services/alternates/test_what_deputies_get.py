"""A deputy gets every open vote on accepting, and then whatever the member gets, for as long as the nomination lasts."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Channel, Ruling
from bot.services.alternates.nominations import (
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from bot.services.checks.visibility import Shown
from bot.services.decisions.reminders import RemindNow, remind_now
from bot.services.duties.home import HomeQuery, home_of
from bot.services.duties.lists import DutiesQuery, duties_of
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.viewers import can_see_in_body
from bot.text import words
from tests.services.alternates.helpers.what_deputies_get import read_home
from tests.services.meetings.helpers.everybody_heard import sits
from tests.support.services.alternates.naming import answer, end, name
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.meeting_world import HELD, LEAD, agree, called
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE

SCOPES = [{"scope": "standing"}, {"scope": "period", "last": "2026-12-31"}]
each_scope = pytest.mark.parametrize("scope", SCOPES, ids=["standing", "period"])


async def list_sent(world, kind, person=COLLEAGUE):
    return [message for message in await world.parcels(kind) if message["to"] == person]


async def list_tasks(world, person=COLLEAGUE):
    """Return the person's tasks, which Home and `/quorate duties` must agree on."""
    at_home = {(line.owed.act, line.owed.subject) for line in (await world.ask(home_of, HomeQuery, person)).duties}
    listed = {(line.owed.act, line.owed.subject) for line in (await world.ask(duties_of, DutiesQuery, person)).mine}
    assert at_home <= listed
    return at_home


async def remind(world, decision):
    await world.do(remind_now, RemindNow, PEOPLE["lead"], decision=decision)


@each_scope
async def test_a_deputy_gets_open_and_later_votes_with_their_reminders_and_results(world, scope):
    earlier = await world.opened()
    await answer(world, await name(world, **scope))
    later = await world.opened(if_asked="different")
    assert [message["decision"] for message in await list_sent(world, "alternate-answered")] == [earlier, later]
    assert {("vote", earlier), ("vote", later)} <= await list_tasks(world)
    await remind(world, later)
    assert len(await list_sent(world, "reminder")) == 1
    assert (await world.brief(later, COLLEAGUE)).reader.owes
    await world.close(later)
    assert [message["decision"] for message in await list_sent(world, "result-notice")] == [later]


async def test_the_member_of_a_standing_deputy_is_still_asked_and_one_vote_settles_it_for_both(world):
    await answer(world, await name(world))
    decision = await world.opened()
    assert ("vote", decision) in await list_tasks(world, PEOPLE["dental"])
    await world.vote(decision, "dental")
    await remind(world, decision)
    assert ("vote", decision) not in await list_tasks(world)
    assert await list_sent(world, "reminder") == []


@pytest.mark.parametrize(("ruling", "asked"), [(Ruling.SEND_ALTERNATE, True), (Ruling.WITHDRAW, False)])
async def test_the_deputy_of_a_member_who_is_ruled_out_is_asked_only_if_the_ruling_allows(world, ruling, asked):
    await answer(world, await name(world))
    decision = await world.opened()
    await rule(world, await declare(world, decision, "dental"), ruling)
    await remind(world, decision)
    assert (("vote", decision) in await list_tasks(world)) is asked
    assert bool(await list_sent(world, "reminder")) is asked


async def test_a_deputy_who_is_ruled_out_is_not_asked_again(world):
    await answer(world, await name(world))
    decision = await world.opened()
    await rule(world, await declare(world, decision, COLLEAGUE), Ruling.WITHDRAW)
    assert ("vote", decision) not in await list_tasks(world)


@each_scope
async def test_a_deputy_gets_the_notice_and_agenda_of_meetings_called_before_and_after(world, scope):
    meeting = await called(world)
    await answer(world, await name(world, **scope))
    await answer(world, await name(world, OTHER, by="gp", scope="meeting", meeting=meeting), OTHER)
    for seat in ("lead", "development-manager"):
        await agree(world, meeting, seat)
    for deputy in (COLLEAGUE, OTHER):
        for kind in ("meeting-notice", "agenda"):
            assert [message["data"]["meeting"] for message in await list_sent(world, kind, deputy)] == [meeting]
    assert ("meeting-declare", meeting) in await list_tasks(world, PEOPLE["dental"]) & await list_tasks(world)
    await called(world, date="2026-12-17")
    assert len(await list_sent(world, "meeting-notice")) == 2
    assert len(await list_sent(world, "meeting-notice", OTHER)) == 1


async def test_a_deputy_hears_of_chairs_action(world):
    await answer(world, await name(world))
    await world.opened(
        channel=Channel.URGENT,
        decision_class="ordinary",
        amount="",
        date="",
        time="",
        reason="A flood",
        title="Rota",
        text="That we change the rota.",
        money="none",
    )
    assert len(await list_sent(world, "urgent-decided")) == 1


@pytest.mark.parametrize("how", ["not accepted", "ended", "expired"])
async def test_nothing_is_sent_without_a_nomination_in_force(world, how):
    nomination = await name(world, scope="period", last="2026-11-24")
    if how != "not accepted":
        await answer(world, nomination)
    if how == "ended":
        await end(world, nomination)
    if how == "expired":
        world.now += timedelta(days=1)
    decision = await world.opened()
    await called(world)
    await world.close(decision)
    assert {message["kind"] for message in await list_sent(world, None)} <= {"mandate-offer", "mandate-ended"}
    assert "Wound clinic" not in await read_home(world)


@each_scope
async def test_a_deputy_has_the_committee_on_home(world, scope):
    await world.vote(await world.opened(confidential="A tender"), "dental")
    await answer(world, await name(world, **scope))
    assert words().say("home-none") not in await read_home(world)
    assert "Wound clinic" in await read_home(world)


async def test_a_deputy_for_one_vote_gets_that_vote_and_its_result_and_no_other(world):
    decision, other = await world.opened(), await world.opened(title="Flu jabs", if_asked="different")
    offer = await world.do(nominate_alternate, NominateAlternate, PEOPLE["dental"], decision=decision, person=COLLEAGUE)
    await world.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=offer.nomination, accept=True)
    assert words().say("home-none") not in await read_home(world)
    assert "Wound clinic" in await read_home(world)
    assert "Flu jabs" not in await read_home(world)
    await world.close(other)
    await world.close(decision)
    assert [message["decision"] for message in await list_sent(world, "result-notice")] == [decision]


async def can_read_confidential(world):
    return await world.look(lambda tx: can_see_in_body(tx, Shown.CONFIDENTIAL, world.body, COLLEAGUE))


async def test_a_deputy_for_one_meeting_loses_access_when_it_closes(world):
    meeting = await called(world)
    await answer(world, await name(world, scope="meeting", meeting=meeting))
    assert await can_read_confidential(world)
    await sits(world, meeting)
    assert await can_read_confidential(world)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert not await can_read_confidential(world)


@pytest.mark.parametrize(("seconds", "has_access"), [(-1, True), (0, False), (1, False)])
async def test_access_ends_a_day_after_a_meeting_that_no_one_ran(world, seconds, has_access):
    await answer(world, await name(world, scope="meeting", meeting=await called(world)))
    world.now = HELD + timedelta(days=1, seconds=seconds)
    assert await can_read_confidential(world) is has_access
