from bot.rules.facts.record import Choice
from bot.rules.terms.interests import Confirms
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.duties.home import HomeQuery, home_of
from bot.services.interests.confirmations import ConfirmYearly, confirm_yearly
from bot.services.interests.declarations import DeclareInterest, declare_interest
from bot.services.votes.my_votes import VotesQuery, my_votes
from bot.services.votes.proxies import AnswerProxy, GiveProxy, answer_proxy, give_proxy
from tests.support.services.world import ATTENDING, COLLEAGUE, PEOPLE, SECRETARY


async def test_an_instructed_vote_is_listed_for_its_member_and_not_for_its_holder(world):
    decision = await world.opened()
    facts = {"decision": decision, "holder_person": PEOPLE["gp"], "instruction": Choice.FOR}
    given = await world.do(give_proxy, GiveProxy, PEOPLE["ahp"], **facts)
    await world.do(answer_proxy, AnswerProxy, PEOPLE["gp"], proxy=given.proxy, accept=True)
    (mine,) = await world.ask(my_votes, VotesQuery, PEOPLE["ahp"])
    assert (mine.choice, mine.ballot, mine.carried_by, mine.ended) == (Choice.FOR, given.proxy, PEOPLE["gp"], "")
    assert await world.ask(my_votes, VotesQuery, PEOPLE["gp"]) == ()


async def first(world, person):
    waits = (await world.ask(home_of, HomeQuery, person)).waits
    return [(wait.act, wait.subject) for wait in waits if wait.act == "declare-first"]


async def test_a_new_members_first_declaration_waits_on_their_page_until_it_is_made(either):
    world = either
    assert await first(world, COLLEAGUE) == []
    facts = {"body": world.body, "place": "seat:dental", "person": COLLEAGUE, "agreed": "Minute 3"}
    await world.do(appoint, Appoint, SECRETARY, **facts)
    assert await first(world, COLLEAGUE) == [("declare-first", world.body)]
    await world.do(declare_interest, DeclareInterest, COLLEAGUE, body=world.body, kind="nothing")
    assert await first(world, COLLEAGUE) == []


async def test_so_does_that_of_each_member_of_a_body_that_was_adopted_from_a_file(world):
    """Of them the file may not say since when they sit."""
    assert await first(world, PEOPLE["gp"]) == [("declare-first", world.body)]
    await world.do(declare_interest, DeclareInterest, PEOPLE["gp"], body=world.body, kind="nothing")
    assert await first(world, PEOPLE["gp"]) == []
    assert await first(world, PEOPLE["ahp"]) == [("declare-first", world.body)]
    assert await first(world, ATTENDING["finance"]) == []


async def test_whoever_confirms_what_was_declared_is_not_asked_for_a_first_declaration(world):
    facts = {"body": world.body, "place": "seat:dental", "person": COLLEAGUE, "agreed": "Minute 3"}
    await world.do(appoint, Appoint, SECRETARY, **facts)
    await world.do(confirm_yearly, ConfirmYearly, COLLEAGUE, body=world.body, confirms=Confirms.DECLARATIONS)
    assert await first(world, COLLEAGUE) == []


async def test_whoever_attends_or_keeps_an_office_owes_no_first_declaration(world):
    for place in ("attendee:finance", "office:secretariat"):
        facts = {"body": world.body, "place": place, "person": COLLEAGUE, "agreed": "Minute 3"}
        await world.do(appoint, Appoint, SECRETARY, **facts)
    assert await first(world, COLLEAGUE) == []
