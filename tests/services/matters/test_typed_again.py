"""Business that is typed again in other words is linked to its matter, or the Chair is asked."""

from datetime import timedelta

import pytest

from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.nominations import (
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.decisions.chairs_action import ActionHeld
from bot.services.decisions.opening import Opened
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.text import words
from bot.views.decisions.same_matter import add_questions
from bot.views.messages import render
from bot.views.votes.signature import signature_request
from storage.facts import ItemState
from tests.services.agenda.helpers.leftovers import extraordinary, matters_of, refused_once
from tests.services.bodies.helpers.appointing import end
from tests.services.matters.helpers.typed_again import (
    LEASE,
    REWORDED,
    answer_as,
    list_asked,
    list_questions,
    load,
    rule_lead_out_of_item,
)
from tests.services.meetings.helpers.meeting_others import CHIEF, not_agreed
from tests.services.votes.helpers.seconding import CHAIR, EAST, SOUTH, opened, proposes, seconds
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.meeting_world import HELD, LEAD, add, attended, called, close, gathered, matters, put
from tests.support.services.residents import residents
from tests.support.services.votes.urgent import URGENT, withdraws
from tests.support.services.world import COLLEAGUE, DEADLINE, MEETING, PEOPLE, SEATS, SECRETARY, SIGNATORY, refused

VAN = {"title": "Dental van", "text": "That we buy a dental van.", "amount": "6000"}
REVISED = {"title": "The dental van (revised)", "text": "That one be bought from Bevan Motors.", "amount": "5000"}
FREEZER = {"title": "Freezer", "text": "That we buy a freezer.", "amount": "900"}
ORDINARY = {"decision_class": "ordinary", "amount": ""}
LATER = {"date": "2026-12-09"}


async def open_with_ruling(world, seat="dental", **changes):
    decision = await world.opened(**VAN | changes)
    conflict = await declare(world, decision, seat)
    await rule(world, conflict, Ruling.WITHDRAW, who=conflict.asked)
    return decision


async def decide(world, choice=Choice.FOR, **changes):
    decision = await world.opened(**VAN | changes)
    await world.votes(decision, SEATS, choice)
    await world.close(decision)
    return decision


async def answer_in_form(world, matter, answer, **changes):
    return await world.open(**changes, can_ask=True, same_matter={matter: answer})


async def list_refs(world):
    return [decision.ref for decision in await world.look(lambda tx: tx.decisions(world.body))]


async def test_the_form_asks_and_yes_brings_the_ruling(either):
    first = await open_with_ruling(either)
    await withdraws(either, first)
    asked = await either.open(**REVISED, can_ask=True)
    assert list_questions(asked) == [first]
    assert await list_refs(either) == ["cluster-2026-1"]
    second = await answer_in_form(either, first, "same", **REVISED)
    refused(await either.vote(second.decision, "dental"), "recused")
    assert await list_asked(either) == []


async def test_the_chairs_no_is_logged_and_shown_to_the_secretary_who_can_overrule_it(either):
    world = either
    first = await open_with_ruling(world)
    second = (await answer_in_form(world, first, "different", **REVISED)).decision
    assert "slack:matter:denied" in await world.events()
    assert await list_asked(world) == [SECRETARY]
    await world.votes(second, ["dental"])
    refused(await answer_as(world, PEOPLE["gp"], same=True), "not-the-reviewer")
    assert (await load(world, second)).matter == second
    await answer_as(world, SECRETARY, same=True)
    assert (await load(world, second)).matter == first
    assert await world.look(lambda tx: tx.ballots(second)) == ()
    refused(await answer_as(world, SECRETARY, same=False), "matter-answered")
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_the_chairs_no_keeps_them_apart(world):
    await open_with_ruling(world)
    second = await world.opened(**REVISED, if_asked="different")
    await answer_as(world, LEAD, same=False)
    assert (await load(world, second)).matter == second


@pytest.mark.parametrize(
    ("changes", "choice", "asks"),
    [({}, Choice.FOR, True), (ORDINARY, Choice.AGAINST, True), (ORDINARY, Choice.FOR, False)],
)
async def test_money_or_a_failed_attempt_is_asked_about_and_nothing_else(world, changes, choice, asks):
    first = await decide(world, choice, **changes)
    assert list_questions(await world.open(**REVISED, **LATER, can_ask=True)) == ([first] if asks else [])


async def test_an_interest_that_awaits_a_ruling_is_asked_about(world):
    first = await world.opened(**VAN | ORDINARY)
    await declare(world, first, "dental")
    assert list_questions(await world.open(**REVISED, can_ask=True)) == [first]
    assert isinstance(await world.open(**FREEZER, can_ask=True), Opened)


@pytest.mark.parametrize(("days", "asks"), [(365, True), (366, True), (367, False)])
async def test_a_matter_is_remembered_for_twelve_months(world, days, asks):
    first = await decide(world)
    world.now = DEADLINE + timedelta(days=days, microseconds=-1)
    assert list_questions(await world.open(**REVISED, date="2027-12-15", can_ask=True)) == ([first] if asks else [])


@pytest.mark.parametrize(("answer", "replaces"), [("replaces", True), ("same", False)])
async def test_only_a_replacement_takes_the_place_of_a_carried_decision(world, answer, replaces):
    first = await decide(world)
    second = await load(world, (await answer_in_form(world, first, answer, **REVISED, **LATER)).decision)
    assert (second.matter, second.again_of) == (first, first if replaces else None)


async def show_question(world, **changes):
    asked = await world.open(**VAN | changes, can_ask=True)
    return str(add_questions({"type": "modal", "blocks": [], "state": {"values": {}}}, asked.errors, words()))


async def test_chairs_action_is_not_offered_as_a_replacement(world):
    first = await decide(world)
    assert "it replaces" in await show_question(world, **LATER)
    shown = await show_question(world, **URGENT)
    assert "it replaces" not in shown
    assert "The earlier £6,000 counts too" in shown
    action = await load(world, (await answer_in_form(world, first, "replaces", **VAN, **URGENT)).decision)
    assert (action.matter, action.again_of) == (first, None)


async def test_a_chair_who_is_ruled_out_is_only_asked_whether_it_is_the_same(world):
    await open_with_ruling(world, "lead", after=await decide(world), **LATER)
    shown = await show_question(world, **URGENT)
    assert "Yes, it’s the same matter" in shown
    assert "£6,000" not in shown


@pytest.mark.parametrize(("choice", "is_told"), [(Choice.AGAINST, True), (Choice.FOR, False)])
async def test_the_signatory_of_a_chairs_action_is_told_that_members_rejected_it(world, choice, is_told):
    first = await decide(world, choice)
    action = await answer_in_form(world, first, "same", **VAN, **URGENT)
    request = signature_request(await world.brief(action.decision, SIGNATORY), {}, words())
    assert ("Members rejected the same proposal in cluster-2026-1." in str(request.blocks)) is is_told


async def test_chairs_action_that_denies_the_cost_of_an_earlier_decision_is_to_be_confirmed(world):
    first = await decide(world, Choice.AGAINST)
    action = await answer_in_form(world, first, "same", **VAN | ORDINARY, **URGENT, money="none")
    outcome = (await world.brief(action.decision)).outcome
    assert (outcome.result, outcome.waiting_for) == ("undetermined", {"confirmation"})


async def test_yes_puts_a_failed_proposal_again(world):
    first = await decide(world, Choice.AGAINST)
    second = await answer_in_form(world, first, "same", **REVISED, **LATER)
    assert (await load(world, second.decision)).again_of == first


async def test_a_ruling_is_asked_about_however_many_closer_matters_there_are(world):
    ruled = await open_with_ruling(world)
    payments = [await world.opened(**REVISED, if_asked="different") for _ in range(3)]
    assert list_questions(await world.open(**REVISED, can_ask=True)) == [payments[2], payments[1], ruled]


@pytest.mark.parametrize(
    ("changes", "linked"), [({"title": "DENTAL VAN."}, True), ({"text": VAN["text"]}, True), ({}, False)]
)
async def test_without_a_form_identical_words_with_a_ruling_are_linked_and_others_go_to_the_chair(
    world, changes, linked
):
    first = await open_with_ruling(world)
    await withdraws(world, first)
    second = await world.opened(**REVISED | changes, can_ask=False)
    assert (await load(world, second)).matter == (first if linked else second)
    assert await list_asked(world) == ([] if linked else [LEAD])


async def test_without_a_form_identical_words_without_a_ruling_go_to_the_chair(world):
    await world.opened(**VAN)
    second = await world.opened(**VAN, can_ask=False)
    assert ((await load(world, second)).matter, await list_asked(world)) == (second, [LEAD])


async def test_a_confidential_matter_is_not_named_to_someone_excluded_from_it(world):
    first = await open_with_ruling(world, confidential="It names a supplier")
    meeting = await called(world)
    added = await add(world, meeting, "dental", REVISED["title"], can_ask=True, same_matter={first: "same"})
    assert ((await load(world, added.item)).matter, await list_asked(world)) == (added.item, [LEAD])
    assert list_questions(await add(world, meeting, "gp", "Dental vans", can_ask=True)) == [first]
    await answer_as(world, LEAD, same=True)
    (entry,) = await world.look(lambda tx: tx.item_conflicts(meeting, added.item))
    assert (entry.seat, entry.ruling) == ("dental", Ruling.WITHDRAW)


async def test_a_notice_asks_the_chair_about_an_identical_line_and_a_similar_one(world):
    first = await open_with_ruling(world)
    meeting = await called(world, matters="Dental van\nPurchase of a dental van\nFlu clinics")
    assert [item.matter == first for item in await matters(world, meeting)] == [False, False, False]
    assert await list_asked(world) == [LEAD, LEAD]


async def test_a_chair_who_is_ruled_out_is_not_the_one_asked(world):
    await open_with_ruling(world, "lead")
    await add(world, await called(world), "gp", REVISED["title"], if_asked="different")
    assert await list_asked(world) == [SECRETARY]
    refused(await answer_as(world, LEAD, same=False), "not-the-reviewer")


async def test_a_motion_under_any_other_business_is_asked_about(world):
    first = await open_with_ruling(world)
    await withdraws(world, first)
    meeting = await gathered(world, SEATS[1:], matters="Other matters")
    motion = {**REVISED, "decision_class": "financial", "can_ask": True}
    assert list_questions(await put(world, meeting, **motion)) == [first]
    second = await put(world, meeting, **motion, same_matter={first: "same"})
    refused(await world.vote(second.decision, "dental"), "recused")


async def test_a_motion_that_is_linked_loses_its_quorum_with_the_member_who_is_ruled_out(world):
    first = await open_with_ruling(world)
    meeting = await gathered(world, ("gp", "pharmacy", "dental", "optometry", "nursing"), matters="Other matters")
    result = await put(world, meeting, **REVISED, decision_class="financial", same_matter={first: "same"})
    assert "quor" in result.finding.code


@pytest.mark.parametrize(("title", "asks"), [(REVISED["title"], False), ("Dental van", True)])
async def test_a_no_on_an_item_is_not_asked_again_for_a_motion_with_its_title(world, title, asks):
    first = await open_with_ruling(world)
    meeting = await called(world, kind="additional", matters="Flu clinics")
    added = await add(world, meeting, "gp", REVISED["title"], can_ask=True, same_matter={first: "different"})
    result = await world.open(**REVISED | {"title": title}, matter=added.item, can_ask=True)
    assert list_questions(result) == ([first] if asks else [])


async def test_a_replacing_motion_takes_the_place_of_the_carried_decision(world):
    meeting = await called(world, matters="Other matters")
    first = await decide(world)
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting)
    second = await put(world, meeting, **REVISED, decision_class="financial", same_matter={first: "replaces"})
    assert (await load(world, second.decision)).again_of == first


async def test_chairs_action_is_refused_on_an_item_from_which_the_chair_was_ruled_out(either):
    item = await rule_lead_out_of_item(either)
    refused(await either.open(**LEASE, can_ask=False), "recused-on-agenda-item", "3.2.7")
    refused(await answer_in_form(either, item, "same", **REWORDED), "recused-on-agenda-item")
    refused(await answer_in_form(either, item, "same", **FREEZER, **URGENT), "recused-on-agenda-item")
    assert await list_refs(either) == []


@pytest.mark.parametrize(("outcome", "asks"), [(ItemState.DEFERRED, True), (ItemState.DONE, False)])
async def test_a_chair_who_is_ruled_out_of_an_unfinished_item_is_always_asked(world, outcome, asks):
    item = await rule_lead_out_of_item(world, outcome)
    assert list_questions(await world.open(**FREEZER, **URGENT, can_ask=True)) == ([item] if asks else [])


@pytest.mark.parametrize(("choice", "asks"), [(Choice.FOR, True), (Choice.AGAINST, False)])
async def test_a_vote_is_unfinished_until_nothing_more_is_awaited(world, choice, asks):
    first = await world.opened(**VAN)
    conflict = await declare(world, first, "lead")
    await rule(world, conflict, Ruling.SEND_ALTERNATE, who=conflict.asked)
    await acts_for(world, first, "lead")
    await world.votes(first, (COLLEAGUE, *SEATS[1:]), choice)
    await world.close(first)
    assert list_questions(await world.open(**FREEZER, **URGENT, can_ask=True)) == ([first] if asks else [])


async def test_withdrawing_a_vote_does_not_finish_its_matter(world):
    await withdraws(world, first := await open_with_ruling(world, "lead"))
    assert list_questions(await world.open(**FREEZER, **URGENT, can_ask=True)) == [first]


async def acts_for(world, decision, seat):
    offer = await world.do(nominate_alternate, NominateAlternate, PEOPLE[seat], decision=decision, person=COLLEAGUE)
    await world.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=offer.nomination, accept=True)


async def read_message(world, kind, decision, reader):
    return str(render(kind, await world.brief(decision, reader), {}, (words(),)).blocks)


async def test_no_about_an_unlike_matter_takes_effect_and_members_and_signatory_read_it(world):
    item = await rule_lead_out_of_item(world)
    taken = await answer_in_form(world, item, "different", **FREEZER, **URGENT)
    assert (await world.brief(taken.decision)).outcome.waiting_for == {Waiting.SIGNATURE}
    for kind, reader in (("urgent-decided", PEOPLE["gp"]), ("signature-request", SIGNATORY)):
        shown = await read_message(world, kind, taken.decision, reader)
        assert "Person U01 says this is a different matter" in shown
        assert "Lease of Bryn surgery (agenda of 10 Dec 2026)" in shown


@pytest.mark.parametrize("ruling", [Ruling.WITHDRAW, None])
async def test_no_about_a_similar_matter_takes_effect_only_once_someone_else_confirms_it(either, ruling):
    world = either
    item = await rule_lead_out_of_item(world, ruling=ruling)
    held = await answer_in_form(world, item, "different", **REWORDED)
    assert (type(held), held.asked) == (ActionHeld, SECRETARY)
    refused(await answer_as(world, LEAD, same=False), "not-the-reviewer")
    assert await list_refs(world) == []
    await answer_as(world, SECRETARY, same=False)
    (decision,) = await world.look(lambda tx: tx.decisions(world.body))
    assert (decision.opened_by, decision.outcome.result, decision.matter) == (LEAD, "carried", decision.id)
    for kind, reader in (("urgent-decided", PEOPLE["gp"]), ("signature-request", SIGNATORY)):
        assert "Person U32 confirmed that it’s a different matter" in await read_message(
            world, kind, decision.id, reader
        )
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_a_chairs_action_that_someone_else_calls_the_same_matter_is_not_taken(world):
    await rule_lead_out_of_item(world)
    assert isinstance(await world.open(**REWORDED, if_asked="different"), ActionHeld)
    await answer_as(world, SECRETARY, same=True)
    assert await list_refs(world) == []
    (told,) = [message["data"] for message in await world.parcels("matter-question") if message["to"] == LEAD]
    assert "was not taken" in render("matter-question", None, told, (words(),)).text


async def test_with_no_one_to_confirm_it_the_chairs_action_is_refused(world):
    first = await open_with_ruling(world, "lead")
    await end(world, place="office:secretariat", person=SECRETARY, by=LEAD)
    refused(await answer_in_form(world, first, "different", **REVISED, **URGENT), "no-one-to-confirm")


async def test_a_chair_who_may_take_part_needs_no_one_to_confirm_their_no(world):
    item = await rule_lead_out_of_item(world, ruling=Ruling.TAKE_PART)
    assert isinstance(await answer_in_form(world, item, "different", **REWORDED), Opened)


async def test_a_chair_is_asked_about_a_confidential_matter_by_its_reference(world):
    first = await open_with_ruling(world, "lead", confidential="It names a supplier")
    facts = (await world.open(**FREEZER, **URGENT, can_ask=True)).errors[f"same.{first}"].facts
    assert (facts["title"], facts["ref"]) == ("A confidential matter", "cluster-2026-1")
    assert isinstance(await answer_in_form(world, first, "different", **FREEZER, **URGENT), ActionHeld)
    await answer_as(world, SECRETARY, same=False)
    (taken,) = [row for row in await world.look(lambda tx: tx.decisions(world.body)) if row.id != first]
    assert "Dental" not in await read_message(world, "urgent-decided", taken.id, PEOPLE["gp"])


@pytest.mark.parametrize("answer", ["same", "different"])
async def test_an_answer_waits_with_the_proposal_for_its_seconder(world, answer):
    await residents(world)
    await seconds(world, await proposes(world), SOUTH)
    (first,) = await opened(world)
    await declare(world, first.id, EAST)
    assert list_questions(await proposes(world, title="Roof mending", can_ask=True)) == [first.id]
    waiting = await proposes(world, title="Roof mending", can_ask=True, same_matter={first.id: answer})
    await seconds(world, waiting, SOUTH)
    second, _ = await opened(world)
    assert (second.matter == first.id, await list_asked(world)) == (
        (True, []) if answer == "same" else (False, [CHAIR])
    )


async def test_a_matter_that_arises_while_a_proposal_waits_for_its_seconder_goes_to_the_chair(world):
    await residents(world)
    waiting = await proposes(world, title="Roof mending", can_ask=True)
    await seconds(world, await proposes(world), SOUTH)
    await declare(world, (await opened(world))[0].id, EAST)
    await seconds(world, waiting, SOUTH)
    assert (len(await opened(world)), await list_asked(world)) == (2, [CHAIR])


@pytest.mark.parametrize(
    ("title", "answer", "result"),
    [("The falls pilot", "same", "disputed"), ("Falls pilot", "different", "referred")],
)
async def test_an_item_that_is_the_same_matter_is_its_second_attempt(world, title, answer, result):
    first, second, item = await refused_once(world)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    assert list_questions(await add(world, second, CHIEF, title, can_ask=True)) == [item]
    added = await add(world, second, CHIEF, title, can_ask=True, same_matter={item: answer})
    assert (
        await not_agreed(world, second, added.item, MEETING, if_asked="replaces" if answer == "same" else answer)
    ).result == result


async def test_the_chairs_yes_about_a_notice_takes_the_matter_off_a_later_agenda(world):
    first, second, item = await refused_once(world)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    extra = await extraordinary(world, "The falls pilot")
    assert list(await matters_of(world, second)) == ["Falls pilot"]
    await answer_as(world, (await list_asked(world))[-1], same=True)
    assert await matters_of(world, second) == {}
    assert (await matters_of(world, extra))["The falls pilot"].matter == item


async def test_two_items_of_one_matter_are_one_item_on_the_next_agenda(world):
    first, second, item = await refused_once(world)
    await add(world, first, CHIEF, "The falls pilot", can_ask=True, same_matter={item: "same"})
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    assert len(await matters_of(world, second)) == 1


async def test_an_item_that_continues_two_matters_joins_the_one_with_a_ruling_and_the_chair_is_asked(world):
    payment = await world.opened(**REVISED)
    ruled = await open_with_ruling(world, if_asked="different")
    answers = {payment: "same", ruled: "same"}
    added = await add(world, await called(world), "gp", REVISED["title"], can_ask=True, same_matter=answers)
    assert (await load(world, added.item)).matter == ruled
    await answer_as(world, LEAD, same=True)
    assert (await load(world, ruled)).matter == payment


PLANNED = {"decision_class": "planned", "plan_line": "IMTP 4.2"}


async def lose(world):
    return await decide(world, Choice.AGAINST)


async def rule_lead_out(world):
    decision = await open_with_ruling(world, "lead")
    await world.votes(decision, SEATS[1:])
    await world.close(decision)
    return decision


async def withdraw_when_losing(world):
    decision = await world.opened(**VAN)
    await world.vote(decision, "gp", Choice.AGAINST)
    await withdraws(world, decision)
    return decision


@pytest.mark.parametrize(
    ("earlier", "same", "state"),
    [
        (lose, None, "open"),
        (lose, True, "open"),
        (lose, False, "closed"),
        (rule_lead_out, None, "open"),
        (withdraw_when_losing, None, "open"),
        (decide, None, "closed"),
    ],
)
async def test_a_planned_proposal_skips_the_vote_on_a_contested_matter_only_if_no_is_confirmed(
    world, earlier, same, state
):
    second = (await answer_in_form(world, await earlier(world), "different", **VAN, **PLANNED, **LATER)).decision
    if same is not None:
        await answer_as(world, (await list_asked(world))[-1], same=same)
    await world.close(second, MEETING)
    brief = await world.brief(second)
    assert (brief.decision.current_state, brief.needs_no_vote) == (state, False)


async def test_no_one_reviews_their_own_no(world):
    await answer_in_form(world, await lose(world), "different", **VAN, **LATER)
    assert await list_asked(world) == [SECRETARY]
    refused(await answer_as(world, LEAD, same=False), "not-the-reviewer")


async def test_a_planned_motion_needs_votes_while_its_no_is_unconfirmed(world):
    first = await withdraw_when_losing(world)
    meeting = await gathered(world, SEATS[1:])
    motion = await put(world, meeting, **VAN, **PLANNED, can_ask=True, same_matter={first: "different"})
    assert (await close(world, motion.decision)).result == "lost"
