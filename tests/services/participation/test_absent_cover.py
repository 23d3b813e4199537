"""A member is told when the person who covers for them will be away too."""

import pytest

from bot.rules.facts.record import Choice
from bot.services.briefs.absences import AwayQuery, read_away_options
from bot.services.meetings.absences import ReportAbsence, report_absence
from bot.text import words
from bot.views.people.absences import render_form
from storage.facts import PresenceState
from tests.services.alternates.helpers.what_deputies_get import read_home
from tests.services.meetings.helpers.proxy_holder_apologies import GIVER, HOLDER, read_message
from tests.services.participation.helpers.absent_cover import give_proxy
from tests.services.participation.inbox import Inbox
from tests.services.votes.helpers.proxy_votes import choose
from tests.support.services.alternates.naming import answer, lodge
from tests.support.services.meeting_world import called, here
from tests.support.services.participation.deputies import go_away, record, register, told
from tests.support.services.world import COLLEAGUE, PEOPLE


async def report(world, target="period", **facts):
    return await world.do(report_absence, ReportAbsence, HOLDER, body=world.body, target=target, **facts)


@pytest.mark.parametrize(("ending", "votes_for"), [("cast", 1), ("voted", 1), ("closed", 0)])
async def test_the_giver_is_asked_to_vote_when_the_holder_falls_ill_until_there_is_no_need(world, ending, votes_for):
    decision, proxy = await give_proxy(world)
    assert (await record(world, member=HOLDER)).has_warned_givers
    inbox = Inbox(world, GIVER, ["proxy-at-risk"])
    assert await inbox.count("For") == 1
    if ending != "closed":
        await (choose(world, proxy, Choice.FOR) if ending == "cast" else world.vote(decision, GIVER))
        assert await inbox.count("For") == 0
    assert (await world.close(decision)).votes_for == votes_for
    assert await inbox.count("For") == 0


async def test_only_an_uncast_proxy_on_a_vote_that_closes_during_the_absence_is_at_risk(world):
    await give_proxy(world, Choice.FOR)
    await choose(world, (await give_proxy(world))[1], Choice.FOR)
    decision, _ = await give_proxy(world)
    await report(world, last="2026-11-30")
    await report(world, first="2026-12-02", last="2026-12-02")
    assert not await told(world, "proxy-at-risk")
    await report(world, first="2026-12-01", last="2026-12-01")
    assert [(m["to"], m["decision"]) for m in await world.parcels("proxy-at-risk")] == [(GIVER, decision)]


async def test_a_holder_who_sends_a_deputy_is_away_but_one_who_shares_views_is_not(world):
    decision, _ = await give_proxy(world)
    assert not (await report(world, f"vote:{decision}", views="It is costly.")).has_warned_givers
    await report(world, f"vote:{decision}", cover="deputy", person=COLLEAGUE)
    assert await told(world, "proxy-at-risk") == [GIVER]


async def test_the_giver_of_a_proxy_for_a_period_is_told_of_an_absence_that_overlaps_it(world):
    await answer(world, await lodge(world, last="2026-12-31"), "gp")
    inbox = Inbox(world, GIVER, ["proxy-period-at-risk"])
    await report(world, first="2027-01-01", last="2027-01-05")
    assert not await inbox.read()
    await report(world, first="2026-12-31", last="2027-01-05")
    assert await inbox.count("Arrange cover") == 1


async def test_a_deputy_who_sends_apologies_is_no_cover_and_the_member_is_told(world):
    await register(world)
    meeting = await called(world)
    await go_away(world, f"meeting:{meeting}")
    assert not await told(world, "deputy-away")
    await here(world, meeting, COLLEAGUE, PresenceState.APOLOGIES)
    assert "Your vote will not be cast" in await read_message(world, meeting, "deputy-away", GIVER)
    assert "No one is covering for you" in await read_message(world, meeting, "absent-asked", GIVER)
    assert "so can’t deputise for you" in await read_home(world, GIVER)
    await here(world, meeting, COLLEAGUE, PresenceState.EXPECTED)
    assert "can’t deputise" not in await read_home(world, GIVER)
    assert "can deputise for you after all" in await read_message(world, meeting, "deputy-away", GIVER)
    assert "No one is covering" not in await read_message(world, meeting, "absent-asked", GIVER)


async def test_the_warning_about_a_deputy_ends_when_other_cover_is_accepted(world):
    await register(world)
    meeting = await called(world)
    await go_away(world)
    await here(world, meeting, COLLEAGUE, PresenceState.APOLOGIES)
    proxy = await lodge(world, scope="meeting", meeting=meeting, last="")
    assert "will not be cast" in await read_message(world, meeting, "deputy-away", GIVER)
    await answer(world, proxy, "gp")
    assert "will not be cast" not in await read_message(world, meeting, "deputy-away", GIVER)


async def test_the_form_says_why_someone_cannot_hold_a_proxy(world):
    decision, _ = await give_proxy(world)
    meeting = await called(world)
    await here(world, meeting, HOLDER, PresenceState.APOLOGIES)
    for target, holder, reason in (
        (f"vote:{decision}", GIVER, "away too"),
        (f"vote:{decision}", HOLDER, "as many as your rules allow"),
        (f"vote:{decision}", COLLEAGUE, "Only another member with a vote"),
        (f"meeting:{meeting}", HOLDER, "away too"),
    ):
        options = await world.ask(read_away_options, AwayQuery, PEOPLE["nursing"], target=target)
        assert reason in str(render_form(options, words(), "proxy", {"holder": holder}))
