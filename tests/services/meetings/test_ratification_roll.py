"""A ratification counts proxies, deputies and rulings as any other vote at the meeting does (3.2.2, 3.2.4, 3.2.7)."""

import json
from dataclasses import replace
from datetime import timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import THIRD_EDITION, Alternate, Choice, MeetingVote, Proxy, Ruling
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.declaring_and_ruling import ChangeRuling, change_ruling
from bot.services.console.screen import read_console
from bot.services.meetings.closing_votes import check_consensus
from bot.services.meetings.ratification import AskedToRatify, Ratified, Ratify, find_ratifying_meeting, ratify
from bot.services.meetings.running import (
    CloseMeeting,
    NobodyDeclares,
    SettleItem,
    TakeItem,
    close_meeting,
    nobody_declares,
    settle_item,
    take_item,
)
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.ratification_meetings import list_prompted
from bot.services.results.ratification_votes import judged_there, on_record
from bot.services.results.roll import apply_later_rulings, cast_free_proxies, take_roll
from bot.text import plainly
from bot.views.console.screen import render_console
from bot.views.decisions.tallies import ratified_how
from bot.views.votes import forms
from storage.facts import ItemState
from tests.services.meetings.helpers.agreed import remove_consensus
from tests.services.meetings.helpers.everybody_heard import sits
from tests.services.meetings.helpers.ratification_interests import item_of, records
from tests.services.meetings.helpers.ratification_roll import audit, carry, convene, exported_terms, give_proxies
from tests.services.meetings.helpers.secretary_closes import adopt_with
from tests.support.services.alternates.naming import meeting as next_meeting
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import LEAD
from tests.support.services.meetings.roll import EN, assert_verifies, hand_over, name_deputy, rule_out, seat_deputy
from tests.support.services.world import COLLEAGUE, FILL, MEETING, OTHER, PEOPLE, SEATS, SECRETARY, refused, terms_data


@pytest.mark.parametrize(
    ("present", "instructions", "ratified"),
    [
        (6, (Choice.AGAINST, Choice.AGAINST), False),
        (6, (Choice.FOR, Choice.ABSTAIN), True),
        (7, (Choice.AGAINST, Choice.FOR), False),
        (8, (Choice.AGAINST, Choice.FOR), True),
        (9, (Choice.AGAINST, Choice.FOR), True),
        (5, (Choice.FOR,) * 4, False),
    ],
    ids=["6 of 12", "consensus", "8 of 12", "9 of 12", "10 of 12", "proxies make no quorum"],
)
async def test_proxies_count(either, present, instructions, ratified):
    decision, meeting = await carry(either)
    await give_proxies(either, meeting, *instructions)
    await convene(either, meeting, present)
    asked = await either.ask(find_ratifying_meeting, AskedToRatify, LEAD, decision=decision)
    assert (audit(await exported_terms(either), asked.vote) == "carried") is ratified
    assert isinstance(await records(either, decision), Ratified if ratified else FieldErrors)
    await assert_verifies(either)


async def test_proxies_count_when_a_decision_from_before_the_upgrade_is_ratified(world):
    decision, meeting = await carry(world)
    await give_proxies(world, meeting, Choice.AGAINST)
    await convene(world, meeting, 6)
    vote = (await world.ask(find_ratifying_meeting, AskedToRatify, LEAD, decision=decision)).vote

    def is_ratified(tx, vote):
        return judged_there(tx, replace(tx.decision(decision), edition=THIRD_EDITION), vote, ratified=True).met

    assert not await world.look(lambda tx: is_ratified(tx, vote))
    as_released = replace(vote, proxies=())
    assert await world.look(lambda tx: is_ratified(tx, as_released))
    assert on_record(as_released).keys().isdisjoint({"proxies", "alternates"})


@pytest.mark.parametrize("barred", [True, False])
def test_a_late_ruling_settles_an_alternate_and_a_proxy_and_nothing_else(barred):
    def build_vote(**flags):
        proxy = Proxy(grantor="ahp", holder="gp", instruction=None, **flags)
        return MeetingVote(present=SEATS[:6], proxies=(proxy,), alternates=(Alternate(seat="dental", **flags),))

    recorded = cast_free_proxies(build_vote(unruled=True), {"ahp": Choice.AGAINST})
    assert recorded.in_doubt == ("dental", "ahp")
    settled = apply_later_rulings(recorded, replace(build_vote(recused=barred), recused=("gp",)))
    assert settled == cast_free_proxies(build_vote(recused=barred), {"ahp": Choice.AGAINST})


async def test_the_announcement_gives_the_proxies(world):
    decision, meeting = await carry(world)
    await give_proxies(world, meeting, Choice.AGAINST, Choice.FOR)
    await convene(world, meeting, 8)
    await records(world, decision)
    brief = await world.brief(decision)
    assert plainly(ratified_how(brief.ratification, brief.terms, EN)) == (
        "8 of 12 members were present; 1 voted against. Counted by proxy: 1 for, 1 against, 0 abstaining."
    )


async def test_a_proxy_counts_if_the_answer_is_recorded_after_the_meeting(world):
    decision, meeting = await carry(world)
    await give_proxies(world, meeting, Choice.AGAINST)
    await convene(world, meeting, 6)
    await world.do(settle_item, SettleItem, LEAD, item=(await item_of(world, meeting)).id, outcome=ItemState.DONE)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    world.now = MEETING.replace(day=14)
    assert isinstance(await records(world, decision), FieldErrors)


@pytest.mark.parametrize(("also_present", "ratified"), [((), False), (SEATS[-1:], True)])
async def test_a_proxy_counts_at_a_meeting_that_was_not_run_here_unless_its_member_came(world, also_present, ratified):
    decision, meeting = await carry(world)
    await give_proxies(world, meeting, Choice.AGAINST)
    world.now = MEETING.replace(day=14)
    response = await records(world, decision, present=(*SEATS[:6], *also_present))
    assert isinstance(response, Ratified if ratified else FieldErrors)


@pytest.mark.parametrize(
    ("against", "choice", "ratified"),
    [("gp", Choice.FOR, True), ("gp", None, False), ("ahp", None, True), ("ahp", Choice.AGAINST, False)],
)
async def test_a_free_proxy_has_its_own_answer_or_follows_its_holder(world, against, choice, ratified):
    decision, meeting = await carry(world)
    await give_proxies(world, meeting, None)
    await convene(world, meeting, 9)
    asked = await world.ask(find_ratifying_meeting, AskedToRatify, LEAD, decision=decision)
    form = forms.ratify(await world.brief(decision, LEAD), EN, ratified=True, asked=asked)
    assert f"proxy.{SEATS[-1]}" in [block.get("block_id") for block in form["blocks"]]
    response = await records(world, decision, against=(against,), proxy_votes=((SEATS[-1], choice),) if choice else ())
    assert isinstance(response, Ratified if ratified else FieldErrors)


@pytest.mark.parametrize(("ruling", "ratified"), [(Ruling.SEND_ALTERNATE, True), (Ruling.WITHDRAW, False)])
async def test_a_ruling_from_the_vote_says_whether_the_deputy_is_the_sixth(world, ruling, ratified):
    decision, meeting = await carry(world, ruling)
    await name_deputy(world, meeting, "dental")
    await sits(world, meeting, seats={*SEATS[1:6]} - {"dental"}, at=MEETING)
    await seat_deputy(world, meeting, "dental")
    assert isinstance(await records(world, decision), Ratified if ratified else FieldErrors)
    await assert_verifies(world)


async def test_a_deputys_own_interest_leaves_the_seat_in_the_base(world):
    decision, meeting = await carry(world)
    await name_deputy(world, meeting, "dental")
    await sits(world, meeting, seats={*SEATS[1:]} - {"dental"}, at=MEETING)
    await seat_deputy(world, meeting, "dental")
    await rule_out(world, (await item_of(world, meeting)).id, COLLEAGUE)
    short = await records(world, decision, against=SEATS[-3:])
    assert (short.errors["against"].facts["for"], short.errors["against"].facts["base"]) == (8, 12)
    await records(world, decision, against=SEATS[-2:])
    vote = (await world.brief(decision)).ratification.vote
    assert (vote.recused, "dental" in vote.counted) == ((), False)
    terms = await exported_terms(world)
    assert (audit(terms, vote), audit(terms, replace(vote, against=SEATS[-3:]))) == ("carried", "lost")
    await assert_verifies(world)


@pytest.mark.parametrize("change", ["none", "successor", "lifted"])
async def test_a_member_who_was_ruled_out_is_the_sixth_only_once_replaced_or_cleared(world, change):
    decision, meeting = await carry(world, Ruling.WITHDRAW)
    if change == "successor":
        await world.do(appoint, Appoint, LEAD, body=world.body, place="seat:dental", person=OTHER, agreed="The PCPG")
    await convene(world, meeting, 6)
    if change == "lifted":
        (conflict,) = await world.look(lambda tx: tx.conflicts(decision))
        await world.do(change_ruling, ChangeRuling, LEAD, conflict=conflict.id, ruling=Ruling.TAKE_PART, reason="Sold.")
    assert isinstance(await records(world, decision), FieldErrors if change == "none" else Ratified)


async def test_the_member_who_takes_over_from_a_ruled_out_lead_records_the_ratification(world):
    decision, meeting = await carry(world)
    await convene(world, meeting, 7)
    item = (await item_of(world, meeting)).id
    await world.do(take_item, TakeItem, LEAD, item=item)
    await rule_out(world, item, "lead")
    refused(await records(world, decision), "recorder-ruled-out")
    too_few = await world.do(ratify, Ratify, SECRETARY, decision=decision, ratified=True, declared="Asked.")
    assert isinstance(too_few, FieldErrors)
    await hand_over(world, meeting, "gp")
    response = await world.do(ratify, Ratify, PEOPLE["gp"], decision=decision, ratified=True, declared="Asked.")
    assert isinstance(response, Ratified)
    await assert_verifies(world)


@pytest.mark.parametrize("instruction", [Choice.FOR, Choice.AGAINST])
async def test_the_form_to_ratify_does_not_show_which_way_a_proxy_vote_goes(world, instruction):
    decision, meeting = await carry(world)
    await give_proxies(world, meeting, instruction)
    await convene(world, meeting, 8)
    asked = await world.ask(find_ratifying_meeting, AskedToRatify, LEAD, decision=decision)
    form = forms.ratify(await world.brief(decision, LEAD), EN, ratified=True, asked=asked)
    assert "If a proxy vote is against, the rule for a vote decides." in json.dumps(form)


async def test_no_one_learns_whose_proxy_is_against_before_the_vote(world):
    decision, meeting = await carry(world)
    await give_proxies(world, meeting, Choice.AGAINST)
    await convene(world, meeting, 8)
    asked = await world.ask(find_ratifying_meeting, AskedToRatify, LEAD, decision=decision)
    on_motion = await world.look(lambda tx: check_consensus(take_roll(tx, load_meeting(tx, meeting, lock=False))))
    assert EN.bare(on_motion, asked.terms).endswith("a proxy vote is against")


@pytest.mark.parametrize(("present", "is_offered"), [(8, False), (9, True)])
async def test_consensus_is_offered_only_if_it_would_ratify(world, present, is_offered):
    await adopt_with(world, remove_consensus)
    decision, meeting = await carry(world)
    await convene(world, meeting, present)
    await world.do(nobody_declares, NobodyDeclares, LEAD, meeting=meeting)
    await world.do(take_item, TakeItem, LEAD, item=(await item_of(world, meeting)).id)
    console = await world.ask(read_console, MeetingQuery, LEAD, meeting=meeting)
    shown = json.dumps(render_console(console, EN))
    assert (console.step.decision, "Take a vote" in shown) == (decision, True)
    assert ("Ratified without a count" in shown, "Too few here" in shown) == (is_offered, not is_offered)


async def rule_lead_out_of_ratification(world):
    decision, meeting = await carry(world)
    await convene(world, meeting, 12)
    item = (await item_of(world, meeting)).id
    await world.do(take_item, TakeItem, LEAD, item=item)
    await rule_out(world, item, "lead")
    return decision, meeting


async def list_asked(world, decision):
    return await world.look(lambda tx: list_prompted(tx, tx.decision(decision), tx.meetings(world.body)[0]))


@pytest.mark.parametrize("by", [PEOPLE["gp"], SECRETARY])
async def test_a_ruled_out_lead_leaves_the_ratification_to_the_items_chair_or_the_secretary(world, by):
    decision, meeting = await rule_lead_out_of_ratification(world)
    await hand_over(world, meeting, "gp")
    assert await list_asked(world, decision) == (SECRETARY,)
    for ratified in (True, False):
        refused(await records(world, decision, ratified=ratified), "recorder-ruled-out", "3.2.7")
    assert (await world.do(ratify, Ratify, by, decision=decision, ratified=True, declared="Asked.")).ratified


async def test_where_only_the_chair_may_record_a_ruled_out_lead_hands_over(world):
    terms = terms_data()
    terms["ratification"]["recorded_by"] = ["chair"]
    await adopt(world, terms)
    decision, meeting = await rule_lead_out_of_ratification(world)
    refused(await records(world, decision), "chair-ruled-out")
    await hand_over(world, meeting, "gp")
    refused(await records(world, decision), "recorder-ruled-out")
    assert (await world.do(ratify, Ratify, PEOPLE["gp"], decision=decision, ratified=True, declared="Asked.")).ratified


async def test_a_ruled_out_lead_records_the_answer_if_the_terms_let_no_one_else(world):
    terms = terms_data()
    terms["ratification"]["recorded_by"] = ["chair"]
    await adopt(world, terms, fill={**FILL, "leads_deputy": "outsider"})
    decision = await world.opened()
    await world.votes(decision, SEATS)
    await world.close(decision)
    meeting = await next_meeting(world)
    await name_deputy(world, meeting, "lead")
    await rule_out(world, (await item_of(world, meeting)).id, "lead", Ruling.SEND_ALTERNATE)
    world.now = MEETING + timedelta(days=1)
    response = await records(world, decision, present=SEATS)
    assert not isinstance(response, Refusal), response


async def test_someone_with_two_roles_is_listed_and_counted_once(world):
    await adopt(world, terms_data(), seats={**PEOPLE, "dental": PEOPLE["pharmacy"]}, fill=FILL)
    decision = await world.opened()
    await world.votes(decision, [seat for seat in SEATS if seat != "dental"])
    await world.close(decision)
    await convene(world, await next_meeting(world), 8)
    asked = await world.ask(find_ratifying_meeting, AskedToRatify, LEAD, decision=decision)
    assert len(asked.vote.counted) == 7
    form = forms.ratify(await world.brief(decision), EN, ratified=True, asked=asked)
    assert "Who voted against?" in str(form)
