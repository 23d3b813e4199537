"""What a ruling's request and a vote's Details say about an interest, and who is offered the way to change it."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.briefs.messages import RequestQuery, read_ruling_request
from bot.text import words
from bot.views.votes.details import render_details
from bot.views.votes.rulings import conflict_ruling
from tests.support.services.meeting_world import LEAD
from tests.support.services.participation.routes import set_up
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.views.reading import read


async def read_details(world, vote, reader):
    return render_details(await world.brief(vote.id, reader), words())["blocks"]


@pytest.mark.parametrize("language", ["en", "cy"])
async def test_the_secretary_reads_that_a_barred_lead_can_name_a_member(world, language):
    declared = await (await set_up(world, "remote")).declare(LEAD)
    brief = await world.ask(read_ruling_request, RequestQuery, SECRETARY, conflict=declared.conflict)
    request = " ".join(read(conflict_ruling(brief, {"conflict": declared.conflict}, words(language)).blocks))
    advice, dead_end = {"en": ("name a member", "can’t be quorate"), "cy": ("enwi aelod", "ni fydd cworwm")}[language]
    assert advice in request
    assert dead_end not in request


async def test_members_are_not_told_that_their_vote_cannot_matter_while_the_lead_can_name_a_member(world):
    vote = await set_up(world, "remote")
    assert await vote.rule(await vote.declare(LEAD), SECRETARY)
    details = " ".join(read(await read_details(world, vote, PEOPLE["gp"])))
    assert "Not quorate until the Lead names a stand-in" in details
    assert "No further vote" not in details


async def test_details_offers_each_ruling_only_to_the_person_who_can_change_it(world):
    vote = await set_up(world, "remote")
    first = await vote.declare(PEOPLE["gp"])
    assert "ruling.change" not in str(await read_details(world, vote, LEAD))
    assert await vote.rule(first, LEAD, Ruling.SPEAK)
    assert f"'value': '{first.conflict}'" in str(await read_details(world, vote, LEAD))
    second = await vote.declare(PEOPLE["dental"])
    assert await vote.rule(second, LEAD)
    details = str(await read_details(world, vote, LEAD))
    assert all(f"ruling.change|{declared.conflict}" in details for declared in (first, second))
    for reader in (PEOPLE["gp"], PEOPLE["pharmacy"]):
        assert "ruling.change" not in str(await read_details(world, vote, reader))
