from datetime import timedelta

from bot.rules.facts.record import Choice
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.briefs.register import MomentsQuery, moments
from bot.services.briefs.search import LogQuery, Search
from bot.services.duties.home import HomeQuery, home_of
from bot.services.votes.proxies import GiveProxy, give_proxy
from storage.facts import Person
from tests.support.services.alternates.alternates import nominate
from tests.support.services.conflicts.conflicts import declare
from tests.support.services.shown import list_log_lines
from tests.support.services.world import (
    ATTENDING,
    CHANNEL,
    COLLEAGUE,
    DEADLINE,
    MEETING,
    PEOPLE,
    SEATS,
    SECRETARY,
    SIGNATORY,
    STRANGER,
    TEAM,
)


async def waits(world, person):
    home = await world.ask(home_of, HomeQuery, person)
    return [wait.act for wait in home.waits]


async def test_the_home_page_shows_what_waits_for_its_reader_alone(world):
    decision = await world.opened()
    await declare(world, decision)
    await nominate(world, decision)
    facts = {"decision": decision, "holder_person": PEOPLE["gp"], "instruction": None}
    await world.do(give_proxy, GiveProxy, PEOPLE["ahp"], **facts)
    assert await waits(world, PEOPLE["lead"]) == ["rule-on-conflict", "vote", "declare-first"]
    assert await waits(world, PEOPLE["gp"]) == ["answer-proxy", "vote", "declare-first"]
    assert await waits(world, COLLEAGUE) == ["answer-nomination"]
    assert await waits(world, SIGNATORY) == []
    assert await waits(world, STRANGER) == []
    await world.vote(decision, "gp")
    assert await waits(world, PEOPLE["gp"]) == ["answer-proxy", "declare-first"]
    world.now = DEADLINE
    assert await waits(world, PEOPLE["lead"]) == ["declare-first"]


async def test_whoever_rules_has_the_conflict_on_their_home_page(world):
    decision = await world.opened()
    conflict = await declare(world, decision)
    home = await world.ask(home_of, HomeQuery, PEOPLE["lead"])
    (asked,) = (wait.to_rule for wait in home.waits if wait.to_rule)
    assert (asked.conflict.id, asked.conflict.nature) == (conflict.conflict, "My shop would supply the dressings")
    assert (asked.name, asked.final) == (f"Person {PEOPLE['pharmacy']}", False)


async def test_home_and_the_log_have_ones_own_bodies(world):
    await world.opened()
    for person in (PEOPLE["gp"], ATTENDING["finance"], SIGNATORY, SECRETARY):
        home = await world.ask(home_of, HomeQuery, person)
        lines = await world.ask(list_log_lines, LogQuery, person)
        assert [line.decision.ref for line in lines] == ["cluster-2026-1"]
        assert [body.key for body in home.bodies] == ["cluster"]
    home = await world.ask(home_of, HomeQuery, STRANGER)
    assert (home.open_votes, home.bodies) == ((), ())


async def test_the_register_is_newest_first_with_what_became_of_each(world):
    first = await world.opened(title="First")
    await world.votes(first, SEATS)
    second = await world.opened(title="Second", if_asked="different")
    await world.close(first)
    lines = await world.ask(list_log_lines, LogQuery, STRANGER, channel=CHANNEL)
    assert [line.decision.id for line in lines] == [second, first]
    assert [line.outcome and line.outcome.result for line in lines] == [None, "carried"]
    assert await world.ask(list_log_lines, LogQuery, STRANGER) == ()


async def test_the_moments_ahead_come_in_order(world):
    await world.opened()
    coming = await world.ask(moments, MomentsQuery)
    assert [m.at for m in coming] == sorted(m.at for m in coming)
    assert [m.at for m in coming][1:] == [DEADLINE, MEETING]
    world.now = DEADLINE
    assert [m.at for m in await world.ask(moments, MomentsQuery)] == [MEETING]


async def test_a_reader_learns_what_they_are_to_the_decision(world):
    decision = await world.opened()
    ballot = await world.vote(decision, "gp", Choice.ABSTAIN)
    lead = (await world.brief(decision, PEOPLE["lead"])).reader
    assert (lead.seats, lead.is_chair, lead.owes, lead.my_ballot) == (("lead",), True, True, None)
    gp = (await world.brief(decision, PEOPLE["gp"])).reader
    assert (gp.is_chair, gp.owes, gp.my_ballot) == (False, False, (Choice.ABSTAIN, ballot.ballot))
    finance = (await world.brief(decision, ATTENDING["finance"])).reader
    assert (finance.seats, finance.attendee, finance.owes) == ((), "finance", False)
    stranger = (await world.brief(decision, "U123")).reader
    assert (stranger.person.kind, stranger.seats, stranger.attendee) == ("stranger", (), None)
    assert (await world.brief("cluster-2026-1")).decision.id == decision
    assert await world.brief("cluster-2026-9") is None


async def test_a_decision_is_found_by_any_words_in_it_however_they_are_written(world):
    await world.opened(title="Vaccine fridge", text="That we buy a fridge for Siân’s clinic.")
    await world.opened(title="Flu clinic", text="That we hold one in January.")

    async def found(words, person=PEOPLE["gp"]):
        return [
            line.decision.title
            for line in await world.ask(list_log_lines, LogQuery, person, channel=CHANNEL, search=Search(words=words))
        ]

    assert await found("FRIDGE") == ["Vaccine fridge"]
    assert await found("sian") == ["Vaccine fridge"]
    assert await found("clinic") == ["Flu clinic", "Vaccine fridge"]
    assert await found("clinic fridge") == ["Vaccine fridge"]
    assert await found("clinic 100%") == []
    assert await found(" ") == await found("")
    assert len(await found("")) == 2


async def test_a_result_names_people_as_they_were_called_when_it_closed(either):
    decision = await either.opened(decision_class="ordinary", amount="")
    await either.vote(decision, "gp")
    await either.close(decision)
    before = (await either.brief(decision)).names[PEOPLE["gp"]]
    for name in ("Rhodri Pugh (on leave)", "rhodri.pugh"):
        either.now += timedelta(days=1)
        person = Person(team=TEAM, id=PEOPLE["gp"], name=name)
        await either.do(remember_person, RememberPerson, PEOPLE["gp"], person=person)
    assert (await either.brief(decision)).names[PEOPLE["gp"]] == before
    later = await either.opened(decision_class="ordinary", amount="", date="2026-12-08", if_asked="different")
    await either.vote(later, "gp")
    await either.close(later, either.now + timedelta(days=6))
    assert (await either.brief(later)).names[PEOPLE["gp"]] == "rhodri.pugh"
