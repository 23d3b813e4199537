"""Before a meeting decides, everybody who has a say in it is heard: those who are there, and proxies against."""

from dataclasses import replace

import pytest

from bot.rules.facts.record import Choice
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.objections import Deny, deny
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.results import rules_input
from storage.facts.around_meetings import Denies
from tests.services.meetings.helpers.everybody_heard import CHAIR, GROUP, gives_proxy, sits
from tests.support.services.deciding import adopt
from tests.support.services.duties.confirming import FILL as GROUP_FILL
from tests.support.services.meeting_world import LEAD, SEVEN, called, close, gathered, here, put
from tests.support.services.world import PEOPLE, SEATS, refused, terms_data


@pytest.mark.parametrize(("instruction", "agreed"), [(Choice.AGAINST, False), (Choice.FOR, True)])
async def test_not_all_agree_where_an_absent_member_votes_against_by_proxy(world, instruction, agreed):
    meeting = await called(world)
    await gives_proxy(world, meeting, instruction)
    await sits(world, meeting)
    answer = await put(world, meeting, consensus="agreed")
    if agreed:
        assert answer.result == "carried"
    else:
        assert (answer.errors["consensus"].code, answer.errors["consensus"].clause) == ("proxy-against", "3.2.2")
        assert answer.errors["consensus"].facts["seats"] == ("medicines",)
        assert not isinstance(await put(world, meeting), FieldErrors)


async def test_a_proxy_against_is_in_nobodys_way_once_its_member_is_there_and_agrees(world):
    meeting = await called(world)
    await gives_proxy(world, meeting, Choice.AGAINST)
    await sits(world, meeting)
    await here(world, meeting, "medicines")
    assert (await put(world, meeting, consensus="agreed")).result == "carried"


async def test_a_vote_is_not_closed_before_those_who_are_there_have_voted_or_were_asked(either):
    meeting = await gathered(either)
    decision = (await put(either, meeting)).decision
    await either.votes(decision, ("lead", *SEVEN[:4]))
    finding = refused(await close(either, decision, asked=False), "not-all-voted")
    assert finding.facts["seats"] == SEVEN[4:]
    await either.vote(decision, SEVEN[4], Choice.ABSTAIN)
    refused(await close(either, decision, asked=False), "not-all-voted")
    closed = await close(either, decision, asked=True)
    assert (closed.votes_for, closed.abstentions) == (5, 1)


async def test_it_is_closed_by_one_tap_once_all_have_voted_or_left(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", *SEVEN))
    assert (await close(world, decision, asked=False)).result == "carried"


async def test_where_organisations_vote_nobody_is_waited_for_whose_lead_has_voted(world):
    facts = {"key": "pcpg", "fill": GROUP_FILL, "seats": GROUP, "attendees": {}, "meetings": ()}
    await adopt(world, terms_data("pcpg"), **facts)
    meeting = await sits(world, await called(world, by=CHAIR, kind="ordinary"), CHAIR, GROUP)
    decision = (await put(world, meeting, CHAIR)).decision
    await world.vote(decision, CHAIR)
    finding = refused(await close(world, decision, CHAIR, asked=False), "not-all-voted")
    assert set(finding.facts["seats"]) == {*GROUP} - {"director-of-public-health"}
    for seat in ("director-of-social-services", "county-director", "cluster-lead"):
        await world.vote(decision, GROUP[seat], Choice.AGAINST)
    assert (await close(world, decision, CHAIR, asked=False)).result == "lost"


async def test_whoever_voted_and_left_hears_that_the_same_item_was_decided_again(either):
    meeting = await gathered(either, SEATS[1:])
    lost = (await put(either, meeting)).decision
    await either.votes(lost, SEATS[:6])
    await either.votes(lost, SEATS[6:], Choice.AGAINST)
    assert (await close(either, lost)).result == "lost"
    gone = SEATS[6:]
    await either.do(note_others, NoteOthers, LEAD, meeting=meeting, seats=dict.fromkeys(gone, "left"))
    again = await put(either, meeting, consensus="agreed", if_asked="replaces")
    assert again.result == "carried"
    told = [p["to"] for p in await either.parcels("result-notice") if p["decision"] == again.decision]
    assert {PEOPLE[seat] for seat in gone} <= set(told)
    assert PEOPLE["gp"] not in told


async def ticked(world, *, comes=False, choice=Choice.FOR):
    """Six vote for; the seventh gave a proxy, and the Lead notes them as being there: seven of twelve carry it."""
    meeting = await called(world)
    await gives_proxy(world, meeting, choice)
    await sits(world, meeting, seats=(*SEVEN[:5], "medicines"))
    if comes:
        await here(world, meeting, "medicines")
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", *SEVEN[:5]))
    return decision, await close(world, decision)


async def sound(world):
    return (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_a_proxy_gives_way_to_a_member_who_says_that_they_came(world):
    _, closed = await ticked(world, comes=True)
    assert (closed.result, closed.votes_for) == ("lost", 6)
    assert await sound(world)


@pytest.mark.parametrize(
    ("said", "result", "votes"),
    [(Denies.ABSENT, "carried", 7), (Denies.NOTHING, "lost", 6), (Denies.AGREEING, "lost", 6)],
)
async def test_a_proxy_counts_unless_the_member_was_there_and_nobody_else_says_so_for_them(either, said, result, votes):
    decision, closed = await ticked(either)
    assert (closed.result, closed.waiting_for) == ("undetermined", ("member",))
    (asked,) = [one for one in await either.parcels("counted") if one["to"] == PEOPLE["medicines"]]
    assert asked["data"]["how"] == "proxied"
    await either.do(deny, Deny, PEOPLE["medicines"], decision=decision, said=said)
    outcome = (await either.brief(decision)).outcome
    assert (outcome.result, outcome.votes_for, outcome.waiting_for) == (result, votes, frozenset())
    assert await sound(either)


async def test_a_tick_that_changes_nothing_holds_nothing_up(world):
    _, closed = await ticked(world, choice=Choice.AGAINST)
    assert closed.result == "lost"


async def test_what_was_announced_when_a_proxy_counted_whatever_somebody_else_said_stays(world, monkeypatch):
    with monkeypatch.context() as then:
        then.setattr(
            rules_input,
            "_mark_second_hand_presence",
            lambda facts, _: replace(facts, vouched=frozenset(facts.room.vouched) if facts.room else frozenset()),
        )
        decision, closed = await ticked(world)
    assert closed.result == "carried"
    assert (await world.brief(decision)).outcome.result == "carried"
    assert await sound(world)


async def test_what_was_announced_when_a_tick_took_a_proxy_away_stays_as_it_was(world, monkeypatch):
    meeting = await called(world)
    await gives_proxy(world, meeting, Choice.FOR)
    await sits(world, meeting, seats=(*SEVEN[:5], "medicines"))
    with monkeypatch.context() as then:
        then.setattr(rules_input, "_mark_second_hand_presence", lambda facts, _: facts)
        decision = (await put(world, meeting)).decision
        await world.votes(decision, ("lead", *SEVEN[:5]))
        assert (await close(world, decision)).result == "lost"
    assert (await world.brief(decision)).outcome.result == "lost"
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()
