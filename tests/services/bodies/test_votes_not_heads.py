"""A majority that the forms write is of votes, and a committee that has one of heads is offered the correction."""

import io

import pytest

from bot.cli.doctor.records import check_shipped_terms
from bot.evidence.bundle import Export, export
from bot.evidence.verifier import main as auditor
from bot.rules.facts.record import Choice
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.decisions.closing import CloseEarly, close_early
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from bot.services.setup.drafts import ChooseTerms, StartDraft, choose_terms, start_draft
from bot.services.setup.rule_changes import DateChange, date_change
from bot.services.setup.terms_updates import OfferTerms, offer_terms
from bot.text import words
from bot.views.bodies.draft_summary import terms_offer
from bot.views.decisions.turnout import prospects
from tests.support.evidence import tampering
from tests.support.rules.editing.editing import change, read, start_own
from tests.support.rules.editing.head_counts import PRACTICES, as_released, of_all, of_present
from tests.support.services.alternates.naming import answer
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import HELD, called, close, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SECRETARY

CHAIR, *MEMBERS = PEOPLE.values()
FOUR = {"voters": "Chair\n3 x Member"}


async def set_up(world, written):
    """Adopt terms that the forms wrote, and return the person in each role."""
    seats = dict(zip((seat.id for seat in read(written).seats), PEOPLE.values(), strict=False))
    await adopt(
        world, written.data, fill={}, seats=seats, attendees={}, officers={"secretariat": (SECRETARY,)}, meetings=()
    )
    return seats


async def move(world, present):
    """Hold a meeting, and put a motion to it."""
    meeting = await called(world, kind="ordinary")
    world.now = HELD
    accepted(await world.do(start_meeting, StartMeeting, CHAIR, meeting=meeting, present=present))
    return accepted(await put(world, meeting)).decision


async def check_result(world, decision, folder):
    """Return a decision's result and figures, having checked that both verifiers agree with the record."""
    assert (await world.ask(verify, VerifyQuery)).problems == ()
    log, files = tampering.read(await world.ask(export, Export, body=world.body, folder=folder))
    assert auditor.verify(tampering.packed(*tampering.covered(log, files)), (), None, (), io.StringIO()) == 0
    outcome = (await world.look(lambda tx: tx.decision(decision))).outcome
    return outcome.result, outcome.votes_for, outcome.votes_against, outcome.needed, outcome.base


@pytest.mark.parametrize(("write", "expected"), [(None, ("carried", 2, 0, 2, 2)), (as_released, ("lost", 2, 0, 3, 4))])
async def test_two_members_outvote_no_one_although_two_voteless_deputies_attend(world, tmp_path, write, expected):
    written = change(of_present(**FOUR), "deputies", deputies="counted")
    await set_up(world, write(written) if write else written)
    for member, deputy in ((MEMBERS[1], COLLEAGUE), (MEMBERS[2], OTHER)):
        named = await world.do(name_alternate, NameAlternate, member, body=world.body, person=deputy, scope="open")
        await answer(world, named, deputy)
    motion = await move(world, ("chair", "member-1", f"member-2:{COLLEAGUE}", f"member-3:{OTHER}"))
    await world.votes(motion, (CHAIR, MEMBERS[0]))
    await close(world, motion)
    assert await check_result(world, motion, tmp_path) == expected


@pytest.mark.parametrize(("write", "expected"), [(None, ("carried", 2, 1, 2, 3)), (as_released, ("lost", 2, 1, 3, 4))])
async def test_two_members_outvote_one_under_a_chair_who_only_breaks_ties(world, tmp_path, write, expected):
    written = change(of_present(**FOUR), "majority", tie="only-vote")
    seats = await set_up(world, write(written) if write else written)
    motion = await move(world, tuple(seats))
    await world.votes(motion, MEMBERS[:2])
    await world.votes(motion, MEMBERS[2:3], Choice.AGAINST)
    await close(world, motion)
    assert await check_result(world, motion, tmp_path) == expected


def write_practices():
    return of_all(change(change(start_own(voters=PRACTICES), "notice"), "members", unit="organisation"))


async def hold_vote(world, practices, text="That we share a rota."):
    """Have so many of the five practices vote for, and the others against, between meetings."""
    decision = await world.opened(decision_class="ordinary", amount="", title=text, text=text)
    people = (CHAIR, *(MEMBERS[index] for index in (1, 3, 5, 6)))
    await world.votes(decision, people[:practices])
    await world.votes(decision, people[practices:], Choice.AGAINST)
    return decision


@pytest.mark.parametrize(("practices", "result"), [(2, "lost"), (3, "carried"), (4, "carried")])
async def test_three_of_five_practices_are_more_than_half_although_they_have_eight_people(
    world, tmp_path, practices, result
):
    await set_up(world, write_practices())
    decision = await hold_vote(world, practices)
    await world.close(decision)
    assert await check_result(world, decision, tmp_path) == (result, practices, 5 - practices, 3, 5)


async def offer(world):
    return await world.store.run(offer_terms, OfferTerms(act=world.act("", ""), body=world.body))


@pytest.mark.parametrize("route", ["the offer", "the offer, with a draft open", "use other rules"])
async def test_the_right_rule_is_offered_once_and_applies_only_when_approved(world, tmp_path, route):
    await set_up(world, as_released(write_practices()))
    assert await offer(world)
    await offer(world)
    offers = await world.parcels("terms-offer")
    assert sorted(message["to"] for message in offers) == [CHAIR, SECRETARY]
    message = terms_offer(None, offers[0]["data"], words())
    assert "not the number of votes" in message.text
    assert offers[0]["data"]["titles"] == ["Ordinary", "Spending"]
    assert len(await check_shipped_terms(world.store, await world.store.bodies())) == 1

    source = message.blocks[-1]["elements"][0]["value"].partition(":")[2]
    about = {"holds_from": "2026-11-24", "agreed": "Minute 4"}
    if route != "the offer":
        draft = (await world.do(start_draft, StartDraft, SECRETARY, body=world.body)).draft
    if route == "use other rules":
        accepted(await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, source=source, terms={}, **about))
    else:
        draft = (await world.do(start_draft, StartDraft, SECRETARY, body=world.body, source=source)).draft
        accepted(await world.do(date_change, DateChange, SECRETARY, draft=draft, **about))
    accepted(await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft))
    before = await hold_vote(world, 4)
    accepted(await world.do(answer_draft, AnswerDraft, CHAIR, draft=draft, activate=True))
    after = await hold_vote(world, 4, "That we open on Saturdays.")
    for decision in (before, after):
        await world.close(decision)
    assert await check_result(world, before, tmp_path) == ("lost", 4, 1, 5, 8)
    assert await check_result(world, after, tmp_path) == ("carried", 4, 1, 3, 5)
    assert not await offer(world)


async def test_a_head_count_that_cannot_be_wrong_is_left_alone(world):
    await set_up(world, as_released(of_all(of_present())))
    assert not await offer(world)


async def test_a_vote_waits_for_a_chair_who_only_breaks_ties_if_the_quorum_needs_them(world):
    written = change(change(start_own(**FOUR), "majority", tie="only-vote"), "quorum", needs="chair")
    await set_up(world, change(written, "remote", carries="same", starters="chair", early="at-once"))
    decision = await world.opened(decision_class="ordinary", amount="")
    assert prospects(await world.brief(decision), words()) == []
    await world.votes(decision, MEMBERS[:3])
    assert (await world.do(close_early, CloseEarly, "", decision=decision)).state == "open"
    await world.vote(decision, CHAIR, Choice.ABSTAIN)
    assert (await world.do(close_early, CloseEarly, "", decision=decision)).result == "carried"
