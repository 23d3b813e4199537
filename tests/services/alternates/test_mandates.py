from copy import deepcopy
from datetime import timedelta

import pytest

from bot.rules.facts.record import Capacity
from bot.services.alternates.cover_list import ActingQuery, acting_in
from bot.services.alternates.mandate_answers import AnswerMandate, EndMandate, answer_mandate, end_mandate
from bot.services.alternates.mandates import MandateGiven, NameAlternate, name_alternate
from bot.services.alternates.nominations import (
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from bot.services.checks.fields import FieldErrors
from bot.services.votes.consensus import AnswerConsensus, answer_consensus
from storage.facts import Act, Said
from tests.support.examples import each
from tests.support.services.alternates.naming import answer, end, meeting, name
from tests.support.services.deciding import seeking_agreement
from tests.support.services.world import ATTENDING, COLLEAGUE, OTHER, PEOPLE, SECRETARY, STRANGER, refused, terms_data


async def test_a_standing_alternate_who_accepted_acts_on_what_is_open_and_on_each_decision_opened_from_then_on(either):
    before = await either.opened()
    given = await name(either)
    assert [p["to"] for p in await either.parcels("mandate-offer")] == [COLLEAGUE]
    refused(await either.vote(before, COLLEAGUE), "no-seat", "2.2")
    await answer(either, given)
    assert [p["to"] for p in await either.parcels("mandate-answered")] == [PEOPLE["dental"]]
    after = await either.opened(if_asked="different")
    for decision in (before, after):
        cast = await either.vote(decision, COLLEAGUE)
        assert (cast.seat, cast.capacity) == ("dental", Capacity.ALTERNATE)
    assert (await either.events()).count("slack:mandates:carried") == 2


async def test_with_a_standing_alternate_both_are_asked_and_either_may_act_first(world):
    await answer(world, await name(world))
    decision, other = await world.opened(), await world.opened(if_asked="different")
    assert (await world.brief(decision, PEOPLE["dental"])).reader.owes is True
    assert (await world.brief(decision, COLLEAGUE)).reader.owes is True
    await world.vote(decision, "dental")
    refused(await world.vote(decision, COLLEAGUE), "principal-has-voted", "3.2.2")
    await world.vote(other, COLLEAGUE)
    assert (await world.vote(other, "dental")).capacity == "self"


async def test_of_several_alternates_of_a_seat_the_first_to_act_acts(world):
    await answer(world, await name(world))
    await answer(world, await name(world, OTHER), OTHER)
    decision = await world.opened()
    await world.vote(decision, OTHER)
    finding = refused(await world.vote(decision, COLLEAGUE), "other-alternate-has-voted", "3.2.2")
    assert finding.facts["person"] == OTHER
    assert [s.alternate for s in (await world.brief(decision)).seats if s.seat == "dental"] == [OTHER]


async def test_alternates_stand_in_the_order_in_which_the_member_puts_them(world):
    await name(world)
    await name(world, OTHER, place=1)
    named = await world.look(lambda tx: tx.mandates(world.body))
    assert [(m.person, m.rank) for m in named] == [(OTHER, 1), (COLLEAGUE, 2)]


async def test_for_a_period_the_alternate_is_asked_instead_of_the_member(world):
    await answer(world, await name(world, scope="period", first="2026-11-24", last="2026-11-30"))
    decision = await world.opened()
    assert (await world.brief(decision, COLLEAGUE)).reader.owes is True
    assert (await world.brief(decision, PEOPLE["dental"])).reader.owes is False
    assert COLLEAGUE in [p["to"] for p in await world.parcels("alternate-answered")]


@pytest.mark.parametrize(
    ("first", "last", "acts"),
    [
        ("2026-11-24", "2026-11-24", True),
        ("2026-11-25", "2026-11-30", False),
        ("", "2026-11-24", True),
    ],
)
async def test_a_period_holds_from_its_first_day_to_the_end_of_its_last(world, first, last, acts):
    await answer(world, await name(world, scope="period", first=first, last=last))
    world.now = world.now.replace(hour=23, minute=59)
    decision = await world.opened()
    assert (COLLEAGUE in {n.person for n in await world.look(lambda tx: tx.nominations(decision=decision))}) is acts
    world.now += timedelta(minutes=1)
    later = await world.opened(if_asked="different")
    assert bool(await world.look(lambda tx: tx.nominations(decision=later))) is (first == "2026-11-25")


async def test_after_the_period_the_member_votes_and_the_deputy_does_not(world):
    await answer(world, await name(world, scope="period", last="2026-11-25"))
    decision = await world.opened()
    world.now += timedelta(days=5)
    assert refused(await world.vote(decision, COLLEAGUE), "cover-period-over").facts["day"] == "2026-11-25"
    assert (await world.vote(decision, "dental")).seat == "dental"


async def test_an_alternate_for_a_meeting_acts_on_no_decision_outside_it(world):
    await answer(world, await name(world, scope="meeting", meeting=await meeting(world)))
    decision = await world.opened()
    refused(await world.vote(decision, COLLEAGUE), "cover-not-started", "3.2.2")


@each(
    ("facts", "field", "code"),
    [
        ({"scope": "for-ever"}, "scope", "scope-unknown"),
        ({"scope": "meeting", "meeting": "M-none"}, "meeting", "meeting-unknown"),
        ({"scope": "period"}, "last", "last-day-missing"),
        ({"scope": "period", "first": "soon", "last": "2026-12-01"}, "first", "day-unreadable"),
        ({"scope": "period", "first": "2026-12-02", "last": "2026-12-01"}, "last", "last-day-before-first"),
        ({"scope": "period", "last": "2026-11-23"}, "last", "last-day-passed"),
    ],
)
async def test_a_wrong_time_is_answered_at_its_field_and_nothing_is_written(world, facts, field, code):
    answered = await name(world, **facts)
    assert isinstance(answered, FieldErrors)
    assert {name: finding.code for name, finding in answered.errors.items()} == {field: code}
    assert await world.look(lambda tx: tx.mandates(world.body)) == ()


@pytest.mark.parametrize(
    ("person", "by", "code", "clause"),
    [
        (PEOPLE["gp"], "dental", "already-a-member", "3.2.2"),
        (STRANGER, "dental", "not-in-workspace", "3.2.2"),
        (COLLEAGUE, ATTENDING["finance"], "not-entitled", "2.2"),
        (COLLEAGUE, OTHER, "no-seat", "2.2"),
    ],
)
async def test_who_cannot_be_named_and_who_names_nobody(world, person, by, code, clause):
    refused(await name(world, person, by), code, clause)
    assert await world.look(lambda tx: tx.mandates(world.body)) == ()


async def test_nobody_is_the_alternate_of_two_seats_at_one_time_nor_named_twice(world):
    given = await name(world)
    refused(await name(world), "already-named", "3.2.2")
    refused(await name(world, by="gp"), "acts-for-another", "3.2.2")
    await answer(world, given)
    refused(await name(world, by="gp", scope="period", last="2026-12-01"), "acts-for-another", "3.2.2")
    await end(world, given)
    assert isinstance(await name(world, by="gp"), MandateGiven)


async def test_an_alternate_names_no_alternate(world):
    await answer(world, await name(world))
    refused(await name(world, OTHER, by=COLLEAGUE), "alternate-of-an-alternate", "3.2.2")


async def test_a_request_that_comes_twice_names_once(world):
    act = world.act(PEOPLE["dental"], "same")
    command = NameAlternate(act=act, body=world.body, person=COLLEAGUE, scope="standing")
    first, second = await world.store.run(name_alternate, command), await world.store.run(name_alternate, command)
    assert first == second
    assert len(await world.look(lambda tx: tx.mandates(world.body))) == 1


async def test_another_workspace_knows_nothing_of_a_mandate(world):
    given = await name(world)
    act = Act(team="T2", person=COLLEAGUE)
    for service, command in (
        (answer_mandate, AnswerMandate(act=act, mandate=given.mandate, accept=True)),
        (end_mandate, EndMandate(act=act, mandate=given.mandate)),
    ):
        refused_there = await world.store.run(service, command)
        assert refused_there.finding.code == "no-such-offer"


async def asking_for_authority(world):
    terms = deepcopy(terms_data())
    terms["alternates"]["authority"] = {"clause": "1.1", "words": "a deputy who has delegated authority to act"}
    adopted = await world.adopt(key="asking", channel="C0ASKING", terms=terms)
    world.body = adopted.body


async def test_where_the_terms_ask_an_alternate_without_authority_attends_and_does_not_vote(world):
    await asking_for_authority(world)
    answered = await name(world)
    assert {n: f.code for n, f in answered.errors.items()} == {"authority": "authority-missing"}
    await answer(world, await name(world, authority=False))
    await answer(world, await name(world, OTHER, authority=True), OTHER)
    decision = await world.opened()
    refused(await world.vote(decision, COLLEAGUE), "without-authority", "1.1")
    assert (await world.vote(decision, OTHER)).seat == "dental"


async def test_authority_is_asked_for_one_decision_too(world):
    await asking_for_authority(world)
    decision = await world.opened()
    facts = {"decision": decision, "person": COLLEAGUE, "authority": False}
    sent = await world.do(nominate_alternate, NominateAlternate, PEOPLE["dental"], **facts)
    await world.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=sent.nomination, accept=True)
    refused(await world.vote(decision, COLLEAGUE), "without-authority", "1.1")


async def test_a_standing_alternate_says_for_the_seat_that_it_agrees(world):
    await seeking_agreement(world)
    await answer(world, await name(world))
    decision = await world.opened(decision_class="ordinary", amount="")
    facts = {"decision": decision, "answer": Said.AGREE, "words": ""}
    for person in (*(PEOPLE[seat] for seat in ("lead", "gp", "pharmacy", "optometry", "nursing")), COLLEAGUE):
        await world.do(answer_consensus, AnswerConsensus, person, **facts)
    closed = await world.close(decision)
    assert closed.result == "carried"
    assert (await world.brief(decision)).decision.outcome.present == 6


@pytest.mark.parametrize("who", [SECRETARY, ATTENDING["finance"]])
async def test_without_a_seat_there_is_nobody_to_stand_in_for(world, who):
    brief = await world.ask(acting_in, ActingQuery, who, body=world.body)
    assert (brief.barred.code, brief.barred.clause) == ("nobody-to-stand-in-for", "2.2")
