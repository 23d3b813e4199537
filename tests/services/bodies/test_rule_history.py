"""A draft applies its answers to the terms that it started from, and asks only for the officers that they need."""

import pytest

from bot.rules.terms.reading import read_terms
from bot.services.bodies.members import MembersQuery, members
from bot.services.briefs.setup import DraftQuery, draft_brief
from bot.services.imports.name_matching import KnownPlaces
from bot.services.meetings.calling import CallingQuery, calling
from bot.services.setup.drafts import (
    ChooseTerms,
    DraftSaved,
    DropDraft,
    FillBlanks,
    StartDraft,
    choose_terms,
    drop_draft,
    fill_blanks,
    start_draft,
)
from bot.services.setup.rule_changes import ChangeRule, change_rule
from storage.facts import Draft
from tests.support.rules.editing import editing
from tests.support.services.bodies.founding import NEW, VALUES, started
from tests.support.services.world import PEOPLE, SECRETARY, terms_data


async def answer(world, draft, topic, **values):
    saved = await world.do(change_rule, ChangeRule, SECRETARY, draft=draft, topic=topic, values=values)
    assert isinstance(saved, DraftSaved), saved
    return await world.look(lambda tx: tx.get(Draft, draft))


async def start_change(world):
    draft = (await world.do(start_draft, StartDraft, SECRETARY, body=world.body)).draft
    return await world.look(lambda tx: tx.get(Draft, draft))


def spend(draft, in_favour):
    written = editing.Written(data=draft.terms, fill=draft.fill)
    return editing.vote(written, in_favour, 12 - in_favour, pounds=20_000, signed=True).result.value


async def test_spending_keeps_its_own_majority_when_the_ordinary_one_passes_through_it(world):
    before = await start_change(world)
    await answer(world, before.id, "majority", share="three-quarters")
    await answer(world, before.id, "spending", limit="50k")
    draft = await answer(world, before.id, "majority", share="two-thirds")
    assert [spend(draft, votes) for votes in (8, 9)] == ["lost", "carried"]
    await answer(world, before.id, "majority", share="majority")
    assert await answer(world, before.id, "spending", limit="") == before


async def test_details_that_were_entered_in_between_are_kept(world):
    draft = await started(world)
    await answer(world, draft, "majority", share="three-quarters")
    values = {name: value for name, value in VALUES.items() if name in ("cluster_name", "agreed_on")}
    await world.do(fill_blanks, FillBlanks, SECRETARY, draft=draft, values=values)
    restored = await answer(world, draft, "majority", share="majority")
    assert (restored.terms, restored.fill) == (terms_data(), values)


async def test_a_draft_from_an_earlier_release_starts_from_the_terms_that_it_has(world):
    draft = (await start_change(world)).id
    await answer(world, draft, "majority", tie="casting")
    await world.do(lambda tx, _: tx.update(Draft, draft, history={}), DropDraft, SECRETARY, request="", draft=draft)
    before = await world.look(lambda tx: tx.get(Draft, draft))
    await answer(world, draft, "majority", share="three-quarters")
    assert await answer(world, draft, "majority", share="majority") == before
    assert read_terms(before.terms, before.fill).tie.casting_vote


async def test_another_model_does_not_go_back_to_the_first(world):
    draft = await started(world)
    await answer(world, draft, "majority", share="three-quarters")
    other = {**NEW, "source": "pcpg", "terms": terms_data("pcpg")}
    await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, **other)
    await answer(world, draft, "majority", share="two-thirds")
    assert (await answer(world, draft, "majority", share="majority")).terms == terms_data("pcpg")


async def test_a_discarded_draft_keeps_no_history(world):
    draft = await started(world)
    assert (await answer(world, draft, "majority", tie="casting")).history
    await world.do(drop_draft, DropDraft, SECRETARY, draft=draft)
    assert (await world.look(lambda tx: tx.get(Draft, draft))).history == {}


@pytest.mark.parametrize(("signatory", "offices"), [("no", ["secretariat"]), ("own", ["secretariat", "signatory"])])
async def test_a_signatory_is_asked_for_only_if_the_rules_need_one(world, signatory, offices):
    draft = await started(world, source="company", terms=terms_data("company"))
    saved = await answer(world, draft, "spending", signatory=signatory)
    assert list((await world.ask(draft_brief, DraftQuery, SECRETARY, draft=draft)).offices) == offices
    choices = KnownPlaces(read_terms(saved.terms, saved.fill)).choices
    assert ("office:signatory" in choices) is (signatory == "own")


@pytest.mark.parametrize("named", [(), (PEOPLE["gp"],)])
async def test_a_running_committee_without_a_signature_rule_lists_only_a_signatory_that_it_has(world, named):
    body = await adopt_own(world, signatory=named)
    (brief,) = await world.ask(members, MembersQuery, SECRETARY, body=body)
    assert [held.people for held in brief.places if held.place == "signatory"] == ([named] if named else [])


async def test_calling_a_meeting_starts_at_the_ordinary_type(world):
    body = await adopt_own(world)
    brief = await world.ask(calling, CallingQuery, PEOPLE["lead"], body=body, settled=True)
    assert (brief.kind, brief.kinds) == ("ordinary", ("ordinary", "extraordinary"))


async def adopt_own(world, **officers):
    people = {
        "seats": {"chair": PEOPLE["lead"]},
        "attendees": {},
        "officers": {"secretariat": (SECRETARY,), **officers},
    }
    terms = editing.start_own().data
    return (await world.adopt(key="hall", name="Hall", channel="C0HALL", terms=terms, fill={}, **people)).body
