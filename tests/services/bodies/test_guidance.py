"""Guidance and principles that the terms name are read with the clauses; a decision says who was consulted."""

from bot.services.bodies.members import MembersQuery, members
from bot.services.bodies.terms import EnterGuidance, enter_guidance
from bot.text import words
from bot.views.bodies.terms import written_terms
from bot.views.votes import explanation as pages
from tests.support.services.meeting_world import matters, put
from tests.support.services.planning import CHAIR, PCPG, planning_group
from tests.support.services.world import PEOPLE, SECRETARY, refused


async def read(world, person):
    (brief,) = await world.ask(members, MembersQuery, person, body=world.body)
    return str(written_terms(brief, words())["blocks"])


async def enters(world, by=SECRETARY, **facts):
    given = {"body": world.body, "title": "Financial Guide", "words": "https://example.org/guide"}
    return await world.do(enter_guidance, EnterGuidance, by, **{**given, **facts})


async def test_what_the_terms_only_name_is_entered_by_those_in_charge_and_read_by_all(either):
    assert "No link or text yet" in await read(either, PEOPLE["gp"])
    refused(await enters(either, by=PEOPLE["gp"]), "not-in-charge", "2.2")
    await enters(either)
    await enters(either, title="House rules", words="We begin on time.")
    found = await read(either, PEOPLE["gp"])
    assert "https://example.org/guide" in found
    assert "We begin on time." in found
    await enters(either, title="House rules", words="")
    assert "House rules" not in await read(either, PEOPLE["gp"])


async def test_a_decision_on_commissioning_says_who_was_consulted_under_which_principles(world):
    meeting = await planning_group(world)
    assert "Mapping the fullest possible range of providers" in await read(world, PCPG["cluster-lead"])
    facts = {"item": (await matters(world, meeting))[0].id, "consulted": "Carers, and two providers"}
    decision = (await put(world, meeting, by=CHAIR, **facts)).decision
    shown = str(pages.needed(await world.brief(decision, CHAIR), words()))
    said = "Consulted under “Commissioning Principles” (Appendix 2): Carers, and two providers"
    assert said in shown
