"""Whom a member can send is offered, and nobody else; whoever can send nobody is told why before the form."""

from dataclasses import replace

from bot.rules.facts.findings import Refusal
from bot.services.alternates.cover_list import ActingQuery, acting_in
from bot.services.alternates.mandates import CandidatesQuery, candidates, who_can_be_sent
from bot.services.alternates.nominations import (
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from storage.facts import PersonKind
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SIGNATORY, Query


async def offered(world, decision, by="dental"):
    return await world.ask(who_can_be_sent, CandidatesQuery, PEOPLE[by], decision=decision)


async def send(world, decision, person, by="dental"):
    facts = {"decision": decision, "person": person}
    return await world.do(nominate_alternate, NominateAlternate, PEOPLE[by], **facts)


async def test_those_who_are_offered_can_be_sent_and_nobody_else_can(either):
    decision = await either.opened()
    await send(either, decision, OTHER, by="gp")
    ids = [person for person, _ in await offered(either, decision)]
    everybody = await either.look(lambda tx: tx.everybody())
    assert COLLEAGUE in ids
    assert OTHER not in ids
    for one in everybody:
        answer = await send(either, decision, one.id)
        assert isinstance(answer, Refusal) is (one.id not in ids), one.name


async def test_whoever_acted_before_is_offered_first(world):
    for name, ident in (("Aaron First", "U71"), ("Dr Abel Second", "U72")):
        known = await world.look(lambda tx: tx.person(COLLEAGUE))
        one = replace(known, id=ident, name=name, kind=PersonKind.MEMBER)
        await world.store.run(lambda tx, _, one=one: tx.put_person(one), Query(act=world.act("U00", "")))
    before = await world.opened()
    sent = await send(world, before, COLLEAGUE)
    await world.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=sent.nomination, accept=True)
    ids = [person for person, _ in await offered(world, await world.opened(if_asked="different"))]
    assert ids[:3] == [COLLEAGUE, "U71", "U72"]
    assert ids.index(OTHER) < ids.index(SIGNATORY)


async def test_whoever_has_voted_is_told_so_before_the_form(world):
    decision = await world.opened()
    await world.vote(decision, "dental")
    assert (await offered(world, decision)).code == "already-voted"


async def test_nobody_is_offered_where_a_ruling_lets_nobody_act(world):
    decision = await world.opened()
    await rule(world, await declare(world, decision, "dental"))
    assert (await offered(world, decision)).code == "recused"


async def test_for_some_time_nobody_is_offered_who_sits_in_the_body(world):
    brief = await world.ask(acting_in, ActingQuery, PEOPLE["dental"], body=world.body)
    ids = {person for person, _ in await world.look(lambda tx: candidates(tx, world.body, "dental"))}
    assert COLLEAGUE in ids
    assert ids.isdisjoint(PEOPLE.values())
    assert {person for person, _ in brief.members} == set(PEOPLE.values()) - {PEOPLE["dental"]}
