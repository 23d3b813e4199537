"""Only someone who can read a confidential decision can make it public, and they are told what that releases."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import RuleOnConflict, rule_on_conflict
from bot.services.decisions.confidentiality import Disclose, disclose
from bot.services.decisions.editing import CorrectDecision, correct_decision
from bot.services.decisions.form_data import OpenDecision
from bot.text import words
from bot.views.votes import forms
from bot.views.votes.details import acts, acts_after
from tests.support.services.decisions.vote_papers import (
    ATTENDEE,
    DENTIST,
    LEAD,
    QUOTE,
    declare,
    fill_in,
    list_papers,
    list_readers,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import GUEST, OTHER, SECRETARY, refused


async def open_with_ruling(world, member, ruler, ruling=Ruling.WITHDRAW):
    decision = await world.opened(files=(QUOTE,), confidential="Rival tenders")
    conflict = (await declare(world, decision, member)).conflict
    accepted(await world.do(rule_on_conflict, RuleOnConflict, ruler, conflict=conflict, ruling=ruling))
    return decision


async def read_form(world, decision):
    return str(forms.disclose(await world.brief(decision, LEAD), words()))


@pytest.mark.parametrize("is_closed", [False, True])
async def test_a_chair_who_must_withdraw_cannot_end_confidentiality(world, is_closed):
    decision = await open_with_ruling(world, LEAD, SECRETARY)
    if is_closed:
        await world.close(decision)
    render = acts_after if is_closed else acts
    assert "decision.disclose" not in str(render(await world.brief(decision, LEAD), words()))
    refused(await world.do(disclose, Disclose, LEAD, decision=decision), "item-hidden")
    assert (await world.brief(decision)).withheld
    assert await list_papers(world, decision, LEAD) == {}


async def test_a_chair_who_may_stay_can_end_confidentiality(world):
    decision = await open_with_ruling(world, LEAD, SECRETARY, Ruling.SPEAK)
    assert "decision.disclose" in str(acts(await world.brief(decision, LEAD), words()))
    accepted(await world.do(disclose, Disclose, LEAD, decision=decision))
    assert not (await world.brief(decision)).withheld


@pytest.mark.parametrize("route", ["correct", "again"])
async def test_a_chair_who_must_withdraw_cannot_move_the_papers_to_a_public_vote(world, route):
    decision = await open_with_ruling(world, LEAD, SECRETARY)
    if route == "again":
        await world.close(decision)
        await world.open(after=decision, date="2026-12-09")
    else:
        form = OpenDecision(act=world.act(LEAD), can_ask=True, **fill_in(world, date="2026-12-01", time="17:00"))
        await world.do(correct_decision, CorrectDecision, LEAD, decision=decision, form=form, restarts=True)
    for vote in await world.look(lambda tx: tx.decisions(body=world.body)):
        assert await list_papers(world, vote.id, LEAD) == {}


async def test_the_form_says_who_will_be_able_to_open_the_papers(world):
    decision = await open_with_ruling(world, DENTIST, LEAD)
    await world.close(decision)
    assert "That includes attendees and anyone who had to withdraw." in await read_form(world, decision)
    accepted(await world.do(disclose, Disclose, LEAD, decision=decision))
    assert await list_readers(world, decision, {ATTENDEE, DENTIST, GUEST, OTHER}) == {ATTENDEE, DENTIST}


@pytest.mark.parametrize("links", ["", "https://example.org/tenders"])
async def test_the_form_mentions_only_the_papers_that_there_are(world, links):
    form = await read_form(world, await world.opened(confidential="Rival tenders", papers=links))
    assert "Its papers" not in form
    assert ("Its links to papers" in form) is bool(links)
