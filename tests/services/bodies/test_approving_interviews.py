"""Rules from an interview go live only when a second person's answers to the examples agree with them."""

from dataclasses import replace

import pytest

from bot.services.bodies.terms import find_interview, list_cases
from bot.services.briefs.setup import DraftQuery, draft_brief
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from bot.services.setup.drafts import ChooseTerms, StartDraft, choose_terms, start_draft
from bot.terms.interview.terms import build_cases, build_terms, list_checks
from bot.views.bodies.activation import review
from bot.views.messages import RENDER
from storage.facts import Draft
from tests.support.interview.secretary import EN
from tests.support.services.bodies.approving_interviews import CHAIR, SEATS, VICE_CHAIR, activate, agree
from tests.support.services.bodies.interviewed import LEFT, hall, send, submit_hall
from tests.support.services.world import SECRETARY, Query, refused
from tests.support.views.reading import read


def submit(world, interview=None):
    return submit_hall(world.do, SECRETARY, SEATS, "C0HALL", interview)


async def adopt(world):
    draft = await submit(world)
    return (await activate(world, draft, await agree(world, draft))).body


async def submit_change(world, body, terms):
    draft = (await world.do(start_draft, StartDraft, SECRETARY, body=body)).draft
    about = {"holds_from": world.now.date().isoformat(), "agreed": "Minute 4"}
    await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, source="own", terms=terms, **about)
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    return draft


async def test_agreeing_answers_adopt_the_rules_with_their_interview_and_cases(either):
    draft = await submit(either)
    approval = await agree(either, draft)
    assert (await activate(either, draft, approval, by=SECRETARY)).finding.code == "not-the-second-person"
    body = (await activate(either, draft, approval)).body
    assert await either.look(lambda tx: find_interview(tx, tx.body(body))) == hall().model_dump(mode="json")
    assert await either.look(lambda tx: list_cases(tx, body)) == build_cases(hall(), EN) != []
    assert await either.look(lambda tx: tx.get(Draft, draft).interview) == {}, "the document is stored once"


async def test_every_example_needs_an_agreeing_answer(world):
    draft = await submit(world)
    approval = await agree(world, draft)
    assert {key.partition("-")[0] for key in approval.answers} == {"quorum", "vote", "tie"}
    refused(await activate(world, draft, None), "approval-unchecked")
    for key, right in approval.answers.items():
        for wrong in {"yes", "no", "unsaid", ""} - {right}:
            answers = {**approval.answers, key: wrong}
            refused(await activate(world, draft, replace(approval, answers=answers)), "approval-unchecked")
    assert await world.look(lambda tx: tx.body_by_key("hall")) is None


async def test_two_people_who_both_find_the_document_silent_agree(world):
    key = list_checks(hall(), EN)[0].key
    draft = await submit(world, hall().change(examples=hall().examples | {key: "unsaid"}))
    approval = await agree(world, draft)
    assert (await activate(world, draft, replace(approval, answers={**approval.answers, key: "unsaid"}))).activated


async def test_answers_for_an_earlier_submission_approve_nothing(world):
    draft = await submit(world)
    earlier = await agree(world, draft)
    await world.do(answer_draft, AnswerDraft, SECRETARY, draft=draft, activate=False)
    await send(world.do, SECRETARY, draft, hall(conflicts="counted"))
    refused(await activate(world, draft, earlier), "approval-outdated")
    assert (await activate(world, draft, replace(earlier, stamp=(await agree(world, draft)).stamp))).activated


async def test_a_draft_whose_step_has_reopened_is_not_activated(world):
    draft = await submit(world)
    reopened = hall().change(confirmed=()).model_dump(mode="json")
    await world.do(lambda tx, _: tx.update(Draft, draft, interview=reopened), Query, SECRETARY)
    refused(await activate(world, draft, await agree(world, draft)), "approval-unfinished")


async def test_everyone_who_may_chair_is_told_what_is_left_to_people(world):
    body = await adopt(world)
    told = await world.parcels("rules-left")
    assert sorted(message["to"] for message in told) == sorted([CHAIR, VICE_CHAIR])
    assert LEFT in RENDER["rules-left"](None, told[0]["data"], EN).text
    terms = build_terms(hall(quorum_number="6"), EN)
    await activate(world, await submit_change(world, body, terms), None)
    assert len(await world.parcels("rules-left")) == 4
    del terms["guidance"]
    await activate(world, await submit_change(world, body, terms), None)
    assert len(await world.parcels("rules-left")) == 4


@pytest.mark.parametrize(
    ("answers", "heading", "example"),
    [
        ({"quorum_number": "6"}, "which the new rules answer differently", "5 are present"),
        ({"members": "Chair, Vice-Chair, Trustee x10"}, "no longer apply", "Treasurer"),
    ],
)
async def test_both_people_see_the_cases_that_new_rules_break_and_may_still_adopt_them(
    world, answers, heading, example
):
    body = await adopt(world)
    draft = await submit_change(world, body, build_terms(hall(**answers), EN))
    brief = await world.ask(draft_brief, DraftQuery, SECRETARY, draft=draft)
    request = RENDER["activation-request"](None, (await world.parcels("activation-request"))[-1]["data"], EN)
    for blocks in (review(brief, (), EN)["blocks"], request.blocks):
        (section,) = [text for block in blocks if heading in (text := "\n".join(read([block])))]
        assert example in section
    assert (await activate(world, draft, None)).activated
    assert await world.look(lambda tx: list_cases(tx, body)) == build_cases(hall(), EN)


async def test_only_the_case_on_the_old_threshold_breaks(world):
    body = await adopt(world)
    draft = await submit_change(world, body, build_terms(hall(conflicts="counted"), EN))
    assert (await world.ask(draft_brief, DraftQuery, SECRETARY, draft=draft)).broken_cases == ((), ())
    await activate(world, draft, None)
    draft = await submit_change(world, body, build_terms(hall(quorum_number="4"), EN))
    broken, gone = (await world.ask(draft_brief, DraftQuery, SECRETARY, draft=draft)).broken_cases
    assert broken
    assert all("quorate" in name and "4 are present" in name for name in broken)
    assert gone == ()
