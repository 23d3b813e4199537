"""A member who missed too much: told at once, left out of the base or without a vote, until they come again."""

import copy
import io
from datetime import timedelta

import pytest

from bot.evidence.bundle import Export, export
from bot.evidence.verifier.main import verify
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel, Choice
from bot.services.participants.attendance_history import lapsed_by
from bot.services.votes.proxies import GiveProxy, give_proxy
from tests.services.between.helpers.attendance import met
from tests.services.duties.owing import named, owed
from tests.support.services.meeting_world import LEAD
from tests.support.services.world import PEOPLE, refused, terms_data

GP, AHP = PEOPLE["gp"], PEOPLE["ahp"]
OTHERS = ("pharmacy", "dental", "optometry", "nursing", "ahp")


async def under(world, *rules):
    """The same people, under terms with these rules on members who stay away."""
    terms = copy.deepcopy(terms_data())
    terms["meetings"]["missed"] = [{"clause": "2.9", "words": "x", **one} for one in rules]
    made = await world.adopt(key="second", channel="C2", terms=terms)
    world.body = made.body
    return made


async def told(world, person=GP):
    return [one["data"] for one in await world.parcels("member-missed") if one["to"] == person]


async def voted_on(world, **facts):
    day = world.now + timedelta(days=8)
    return await world.opened(
        decision_class="ordinary", amount="", date=day.date().isoformat(), **facts, if_asked="different"
    )


async def test_a_member_hears_it_once_and_has_no_vote_until_they_come(either):
    world = either
    await under(world, {"meetings": 2, "then": "no-vote"})
    await met(world, 0, seats=OTHERS)
    assert await told(world) == []
    await met(world, 1, away=("gp",), seats=OTHERS)
    (said,) = await told(world)
    assert (said["number"], said["what"], said["then"], said["clause"]) == (2, "meetings", "no-vote", "2.9")
    decision = await voted_on(world)
    finding = refused(await world.vote(decision, "gp"), "vote-lost", "2.9")
    assert finding.facts == {"number": 2, "what": "meetings"}
    proxy = {"decision": decision, "holder_person": AHP, "instruction": Choice.FOR}
    refused(await world.do(give_proxy, GiveProxy, GP, **proxy), "vote-lost", "2.9")
    assert not isinstance(await world.vote(decision, "ahp"), Refusal)
    assert GP not in {one["to"] for one in await world.parcels("reminder") if one["decision"] == decision}

    await met(world, 2, seats=OTHERS)
    assert len(await told(world)) == 1, "said once, and not after each meeting more"
    await met(world, 3, seats=(*OTHERS[:4], "gp"))
    assert not isinstance(await world.vote(await voted_on(world), "gp"), Refusal)


async def test_whoever_left_the_base_is_asked_all_the_same_and_comes_back_by_voting(world):
    await under(world, {"without_word": 2, "then": "not-counted"})
    await met(world, 0, seats=OTHERS)
    await met(world, 1, away=("medicines",), seats=OTHERS)
    terms = await world.look(lambda tx: tx.terms(tx.body(world.body).terms))
    out = (await world.look(lambda tx: lapsed_by(tx, world.body, terms, tx.now()))).uncounted
    assert "gp" in out
    assert "medicines" not in out, "sent apologies to the last"
    decision = await voted_on(world)
    assert GP in {one["to"] for one in await world.parcels("reminder") if one["decision"] == decision}
    assert not isinstance(await world.vote(decision, "gp"), Refusal)
    await world.votes(decision, OTHERS)
    await world.close(decision, world.now + timedelta(days=9))
    outcome = (await world.look(lambda tx: tx.decision(decision))).outcome
    (left,) = [one.facts["seats"] for one in outcome.findings if one.code == "lapsed"]
    assert set(left) == out.keys() - {"gp"}
    await met(world, 3, seats=(*OTHERS, *left))
    again = (await world.look(lambda tx: tx.decision(decision))).outcome
    brief = await world.brief(decision, LEAD)
    assert (again, brief.outcome.base) == (outcome, outcome.base), "what was announced stays"


async def test_whoever_lost_the_vote_by_not_voting_has_it_again_after_a_meeting(world):
    await under(world, {"votes": 1, "then": "no-vote"})
    decision = await voted_on(world)
    await world.votes(decision, OTHERS)
    await world.close(decision, world.now + timedelta(days=9))
    refused(await world.vote(await voted_on(world), "gp"), "vote-lost", "2.9")
    await met(world, 2, seats=(*OTHERS, "gp"))
    world.now += timedelta(days=1)
    assert not isinstance(await world.vote(await voted_on(world), "gp"), Refusal)


async def test_the_auditor_counts_it_again_without_them(world, tmp_path):
    await under(world, {"votes": 1, "then": "no-vote"})
    for _ in range(2):
        decision = await voted_on(world)
        await world.votes(decision, OTHERS)
        await world.close(decision, world.now + timedelta(days=9))
    path, out = await world.ask(export, Export, body=world.body, folder=tmp_path), io.StringIO()
    assert verify(path, (), None, (), out) == 0, out.getvalue()
    assert "Not checked: whether 7 members, left out for what they had missed," in out.getvalue()


@pytest.mark.parametrize(("votes", "lost"), [(1, False), (2, True)])
async def test_votes_between_meetings_are_counted_too(world, votes, lost):
    await under(world, {"votes": 2, "then": "no-vote"})
    for _ in range(votes):
        decision = await voted_on(world)
        await world.votes(decision, OTHERS)
        await world.close(decision, world.now + timedelta(days=9))
    assert len(await told(world)) == lost
    assert await told(world, AHP) == []
    assert isinstance(await world.vote(await voted_on(world), "gp"), Refusal) is lost


async def test_where_the_body_takes_it_up_whoever_presides_sees_to_it(world):
    await under(world, {"meetings": 3, "then": "taken-up"})
    for number in range(3):
        assert named(await owed(world), "member-taken-up") == []
        await met(world, number, seats=OTHERS)
    found = {one.title: one for one in named(await owed(world), "member-taken-up")}
    mine = found[f"Person {GP}"]
    assert (mine.owners, mine.clause) == ((LEAD,), "2.9")
    assert f"Person {GP}" not in {o.title for o in named(await owed(world), "member-absent")}
    assert not isinstance(await world.vote(await voted_on(world, channel=Channel.REMOTE), "gp"), Refusal)
