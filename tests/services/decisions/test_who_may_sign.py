"""Nobody signs for money on which they voted, or from whose vote they were kept."""

from copy import deepcopy

from bot.rules.facts.record import Ruling
from bot.services.bodies.appointments import Appointed
from bot.services.decisions.signature import Signed
from tests.services.bodies.helpers.appointing import give
from tests.services.decisions.helpers.signatories import LEAD, asked, names
from tests.services.meetings.helpers.terms_of_the_day import changed
from tests.support.services.alternates.alternates import answer as answers_nomination
from tests.support.services.alternates.alternates import nominate
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import gathered, put
from tests.support.services.meetings.following import carried, signs
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SEATS, SECRETARY, SIGNATORY, refused, terms_data


async def test_a_signatory_who_was_recused_as_an_alternate_does_not_sign_and_is_not_asked(either):
    decision = await either.opened()
    await answers_nomination(either, await nominate(either, decision, person=SIGNATORY), by=SIGNATORY)
    await rule(either, await declare(either, decision, SIGNATORY), Ruling.WITHDRAW)
    await either.votes(decision, SEATS)
    await either.close(decision)
    assert await asked(either) == set()
    refused(await signs(either, decision), "signatory-recused", "3.2.7")


async def test_one_whose_interest_does_not_bar_the_vote_signs(world):
    decision = await world.opened()
    await answers_nomination(world, await nominate(world, decision, person=SIGNATORY), by=SIGNATORY)
    await rule(world, await declare(world, decision, SIGNATORY), Ruling.TAKE_PART)
    await world.votes(decision, SEATS)
    await world.close(decision)
    assert isinstance(await signs(world, decision), Signed)


async def test_a_signatory_signs_under_whichever_name_the_terms_give_the_office(world):
    terms = deepcopy(terms_data())
    terms["signature"]["office"] = "treasurer"
    await adopt(world, terms, officers={"treasurer": (OTHER,), "secretariat": (SECRETARY,)})
    decision = await carried(world)
    assert await asked(world) == {OTHER}
    assert isinstance(await signs(world, decision, OTHER), Signed)


async def test_a_signatory_who_voted_as_somebodys_alternate_does_not_sign_and_another_is_needed(either):
    decision = await either.opened()
    nominated = await nominate(either, decision, SIGNATORY)
    assert (nominated.signs, (await nominate(either, decision, COLLEAGUE, by="gp")).signs) == (True, False)
    await answers_nomination(either, nominated, by=SIGNATORY)
    await either.vote(decision, SIGNATORY)
    await either.votes(decision, [seat for seat in SEATS if seat != "dental"])
    assert (await either.close(decision)).result == "carried"
    assert (await asked(either), await asked(either, "signatory-missing")) == (set(), {LEAD, SECRETARY})
    refused(await signs(either, decision), "signatory-voted", "3.2.4")
    await names(either, SECRETARY)
    assert await asked(either) == {OTHER}
    assert isinstance(await signs(either, decision, OTHER), Signed)


async def test_a_signatory_who_was_there_for_a_member_when_all_agreed_does_not_sign(world):
    await names(world, SECRETARY, PEOPLE["gp"])
    meeting = await gathered(world)
    spent = await put(world, meeting, decision_class="financial", amount="500", consensus="agreed")
    assert spent.result == "carried"
    assert await asked(world) == {SIGNATORY}
    refused(await signs(world, spent.decision, "gp"), "signatory-voted", "3.2.4")


async def test_whoever_signs_by_new_terms_signs_what_was_carried_before_and_nobody_else_does(either):
    """The office has another name now: nobody could be appointed to the old one, or dismissed from it."""
    world = either
    decision = await carried(world)
    terms = deepcopy(terms_data())
    terms["signature"]["office"] = "treasurer"
    await changed(world, terms)
    refused(await signs(world, decision), "not-the-signatory")
    assert await asked(world, "signatory-missing") == {LEAD, SECRETARY}
    assert isinstance(await give(world, OTHER, "office:treasurer", SECRETARY), Appointed)
    assert OTHER in await asked(world)
    assert isinstance(await signs(world, decision, OTHER), Signed)
