"""A draft whose terms come from an interview is submitted only with the terms built from its finished answers."""

import pytest

from bot.services.briefs.setup import DraftQuery, draft_brief
from bot.services.checks.fields import FieldErrors
from bot.services.setup.activation import DraftSubmitted, SubmitDraft, submit_draft
from bot.services.setup.drafts import ChooseTerms, DraftSaved, DropDraft, choose_terms, digest_of, drop_draft
from storage.facts import Draft
from tests.support.services.bodies.founding import NEW, ready
from tests.support.services.world import SECRETARY, Query, terms_data

FIRST, SECOND = {"answers": {"quorum_number": "4"}}, {"answers": {"quorum_number": "5"}}


async def switch(world, draft, source, terms=None):
    command = {**NEW, "source": source, "terms": terms or {}}
    assert isinstance(await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, **command), DraftSaved)


async def save(world, draft, interview, terms=None):
    built = {"terms": terms, "interview_digest": digest_of(interview, terms)} if terms else {"interview_digest": None}
    await world.do(lambda tx, _: tx.update(Draft, draft, interview=interview, **built), Query, SECRETARY)


async def stored(world, draft):
    return (await world.store.read(draft_brief, DraftQuery(act=world.act(SECRETARY), draft=draft))).draft


async def submit(world, draft):
    result = await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    return result.errors["source"].code if isinstance(result, FieldErrors) else result


@pytest.fixture
async def finished(world):
    draft = await ready(world)
    await switch(world, draft, "document")
    await save(world, draft, FIRST, terms=terms_data())
    return draft


async def test_a_finished_interview_is_submitted(world, finished):
    await switch(world, finished, "document")
    assert isinstance(await submit(world, finished), DraftSubmitted)


async def test_terms_chosen_earlier_do_not_stand_in_for_an_interview(world):
    draft = await ready(world)
    await switch(world, draft, "interview")
    assert await submit(world, draft) == "interview-unfinished"


async def test_a_reopened_step_stops_the_draft(world, finished):
    await save(world, finished, SECOND)
    assert await submit(world, finished) == "interview-unfinished"


async def test_terms_that_were_not_built_from_the_answers_stop_the_draft(world, finished):
    await switch(world, finished, "document", {**terms_data(), "source": "Another document"})
    assert await submit(world, finished) == "interview-unfinished"


async def test_switching_away_drops_the_interview_and_its_terms(world, finished):
    await switch(world, finished, "own")
    draft = await stored(world, finished)
    assert (draft.interview, draft.terms) == ({}, {})


async def test_a_discarded_draft_keeps_no_document(world, finished):
    await world.do(drop_draft, DropDraft, SECRETARY, draft=finished)
    assert (await stored(world, finished)).interview == {}
