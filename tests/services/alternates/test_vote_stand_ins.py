"""The Lead names a member to meet "Cluster Lead or nominated deputy" (3.1.1) on one vote between meetings."""

from datetime import timedelta

import pytest

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.nominations import (
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from bot.services.alternates.stand_ins import NameVoteStandIn, VoteStandInNamed, name_vote_stand_in
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.decisions.editing import ExtendVote, extend_vote
from bot.services.votes.consensus import AnswerConsensus, answer_consensus
from bot.services.votes.proxies import AnswerProxy, GiveProxy, answer_proxy, give_proxy
from bot.text import words
from bot.views.decisions.card import card
from bot.views.emails import write_text
from bot.views.votes.details import render_details
from storage.facts import Said
from tests.support.services.bodies.late_departures import appoint_from, resign, settle
from tests.support.services.deciding import adopt, seeking_agreement
from tests.support.services.inbox import Inbox
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, DEADLINE, PEOPLE, SEATS, SECRETARY, Query, refused, terms_data
from tests.support.services.write_up_world import audit

LEAD, GP, NURSE = PEOPLE["lead"], PEOPLE["gp"], PEOPLE["nursing"]
OTHERS = [seat for seat in SEATS if seat not in ("lead", "gp")]


async def name(world, decision, person=GP, by=LEAD):
    return await world.do(name_vote_stand_in, NameVoteStandIn, by, decision=decision, person=person)


async def declare(world, decision, person):
    interest = {"kind": "financial", "nature": "My practice would be paid"}
    return await world.do(declare_conflict, DeclareConflict, person, decision=decision, **interest)


async def rule(world, declared, ruling=Ruling.WITHDRAW):
    await world.do(rule_on_conflict, RuleOnConflict, declared.asked, conflict=declared.conflict, ruling=ruling)


async def open_without_lead(world, ruling=Ruling.WITHDRAW, **proposal):
    decision = await world.opened(**proposal)
    await rule(world, await declare(world, decision, LEAD), ruling)
    return decision


async def close(world, decision):
    await world.close(decision)
    return (await world.brief(decision)).outcome.result


async def replace_member(world, seat):
    await world.do(appoint, Appoint, SECRETARY, body=world.body, place=f"seat:{seat}", person=COLLEAGUE, agreed="Yes")
    assert (await world.look(lambda tx: tx.holders(world.body)))[seat] == COLLEAGUE


@pytest.mark.parametrize(
    ("choice", "others_for", "result"),
    [
        (Choice.FOR, 4, Result.INQUORATE),  # He counts once: 5 of 12.
        (Choice.FOR, 5, Result.LOST),
        (Choice.FOR, 7, Result.LOST),  # 75% of 11 is 9.
        (Choice.FOR, 8, Result.CARRIED),
        (Choice.ABSTAIN, 10, Result.CARRIED),
        (None, 10, Result.INQUORATE),
    ],
)
async def test_a_stand_in_counts_once_and_only_by_responding(world, tmp_path, choice, others_for, result):
    decision = await open_without_lead(world)
    await name(world, decision)
    await world.votes(decision, ["gp"] if choice else [], choice)
    await world.votes(decision, OTHERS[:others_for])
    assert await close(world, decision) is result
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("ruling", list(Ruling))
async def test_the_lead_is_asked_under_every_ruling_that_bars_her(world, ruling):
    await open_without_lead(world, ruling)
    asked = [message["to"] for message in await world.parcels("stand-in-request")]
    assert asked == ([] if ruling is Ruling.TAKE_PART else [LEAD])


async def test_the_request_ends_when_the_ruling_is_lifted(world):
    inbox, declared = Inbox(world, "stand-in-request"), await declare(world, await world.opened(), LEAD)
    await rule(world, declared)
    assert await inbox.actions(LEAD) == ["stand-in.name"]
    await rule(world, declared, Ruling.TAKE_PART)
    assert "no longer need" in (await inbox.texts(LEAD))[0]
    assert await inbox.actions(LEAD) == []


@pytest.mark.parametrize("ruling", [Ruling.WITHDRAW, Ruling.SPEAK])
async def test_a_confidential_vote_is_given_by_its_reference_alone(world, ruling):
    decision = await open_without_lead(world, ruling, confidential="Commercial")
    (message,) = await Inbox(world, "stand-in-request").messages(LEAD)
    brief = await world.brief(decision, LEAD)
    for text in (str(message.blocks), message.text, write_text("stand-in-request", brief, {}, words())):
        assert brief.decision.ref in text
        assert "clinic" not in text
    assert "stand-in.name" in str(message.blocks)
    assert "stand-in.name" in str(render_details(brief, words()))
    assert isinstance(await name(world, decision), VoteStandInNamed)


async def test_the_card_and_details_say_what_the_quorum_waits_for(world):
    decision = await open_without_lead(world)
    for expected in ("until the Lead names a stand-in", f"until Person {GP}, standing in, votes"):
        assert expected in str(card(await world.brief(decision), words()).blocks)
        assert "no longer be quorate" not in str(render_details(await world.brief(decision, NURSE), words()))
        await name(world, decision)
    assert len(await world.parcels("vote-stand-in")) == 1


async def test_a_stand_in_is_replaced_only_before_responding(either):
    decision, inbox = await either.opened(), Inbox(either, "vote-stand-in")
    await name(either, decision)
    assert "vote or abstain yourself" in (await inbox.texts(GP))[0]
    assert isinstance(await name(either, decision, NURSE), VoteStandInNamed)
    assert "You no longer stand in" in (await inbox.texts(GP))[0]
    await either.votes(decision, ["nursing"], Choice.AGAINST)
    refused(await name(either, decision), "stand-in-has-responded")


@pytest.mark.parametrize(("is_replaced", "result"), [(False, Result.INQUORATE), (True, Result.CARRIED)])
async def test_a_barred_stand_in_is_replaced_even_after_voting(world, tmp_path, is_replaced, result):
    decision = await open_without_lead(world)
    await name(world, decision)
    await world.votes(decision, ["gp", *OTHERS])
    await rule(world, await declare(world, decision, GP))
    _, again = await Inbox(world, "stand-in-request").texts(LEAD)
    assert f"Person {GP} can no longer stand in." in again
    if is_replaced:
        await name(world, decision, NURSE)
    assert await close(world, decision) is result
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("ruling", "result"), [(Ruling.SPEAK, Result.INQUORATE), (Ruling.TAKE_PART, Result.CARRIED)])
async def test_the_result_waits_for_a_ruling_on_the_stand_in(world, tmp_path, ruling, result):
    decision = await open_without_lead(world)
    await name(world, decision)
    await world.votes(decision, ["gp", *OTHERS])
    declared = await declare(world, decision, GP)
    assert await close(world, decision) is Result.UNDETERMINED
    await rule(world, declared, ruling)
    assert (await world.brief(decision)).outcome.result is result
    assert await audit(world, tmp_path) == ""


async def test_only_another_member_who_is_free_to_vote_is_named_and_only_in_time(world):
    decision = await world.opened()
    await declare(world, decision, NURSE)
    await rule(world, await declare(world, decision, GP))
    for person in (LEAD, GP, NURSE, SECRETARY, COLLEAGUE, ""):
        refused(await name(world, decision, person), "stand-in-not-free")
    await world.votes(decision, ["lead"])
    refused(await name(world, decision, PEOPLE["ahp"]), "stand-in-not-needed")
    world.now = DEADLINE
    refused(await name(world, decision, PEOPLE["ahp"]), "decision-closed")


@pytest.mark.parametrize("cover", ["deputy", "proxy", "successor"])
async def test_no_one_else_meets_the_condition_for_the_stand_in(world, tmp_path, cover):
    decision = await open_without_lead(world)
    await name(world, decision)
    if cover == "proxy":
        given = await world.do(
            give_proxy, GiveProxy, GP, decision=decision, holder_person=NURSE, instruction=Choice.FOR
        )
        await world.do(answer_proxy, AnswerProxy, NURSE, proxy=given.proxy, accept=True)
    elif cover == "deputy":
        asked = await world.do(nominate_alternate, NominateAlternate, GP, decision=decision, person=COLLEAGUE)
        await world.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=asked.nomination, accept=True)
    else:
        await replace_member(world, "gp")
        assert len(await world.parcels("stand-in-request")) == 2
    await world.votes(decision, OTHERS if cover == "proxy" else [COLLEAGUE, *OTHERS])
    assert await close(world, decision) is Result.INQUORATE
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(
    ("leaver", "has_voted", "result"),
    [("lead", False, Result.INQUORATE), ("lead", True, Result.CARRIED), ("gp", True, Result.CARRIED)],
)
async def test_a_naming_ends_with_a_role_unless_it_was_used(world, tmp_path, leaver, has_voted, result):
    decision = await world.opened()
    await name(world, decision)
    await world.votes(decision, ["gp"] if has_voted else [])
    await replace_member(world, leaver)
    await world.votes(decision, OTHERS if has_voted else ["gp", *OTHERS])
    assert await close(world, decision) is result
    assert await audit(world, tmp_path) == ""


async def enter_leads_departure(world, named_on, voted_on):
    """Name a stand-in, who votes, on these days of November. On the 27th, enter that the Lead left after the 25th."""
    decision = await world.opened()
    await world.votes(decision, OTHERS)
    for day in (24, 25, 26):
        if day == named_on:
            accepted(await name(world, decision))
        if day == voted_on:
            await world.votes(decision, ["gp"])
        world.now += timedelta(days=1)
    await resign(world, "2026-11-25", "seat:lead")
    return decision


@pytest.mark.parametrize(
    ("named_on", "voted_on", "counts"), [(25, 25, True), (26, 26, False), (26, 25, False), (25, 26, False)]
)
async def test_a_naming_counts_only_if_it_was_used_by_the_leads_last_day(world, tmp_path, named_on, voted_on, counts):
    decision = await enter_leads_departure(world, named_on, voted_on)
    result, *_ = await settle(world, decision, tmp_path, waits=not counts)
    assert result is (Result.CARRIED if counts else Result.INQUORATE)


async def test_undoing_the_leads_departure_restores_the_naming(world, tmp_path):
    decision = await enter_leads_departure(world, 26, 26)
    await appoint_from(world, LEAD, "2026-11-26", "seat:lead")
    assert (await settle(world, decision, tmp_path, waits=False))[0] is Result.CARRIED


async def test_the_next_lead_can_name_the_member_whom_a_former_lead_named(world, tmp_path):
    decision = await enter_leads_departure(world, 26, 26)
    await appoint_from(world, COLLEAGUE, "2026-11-26", "seat:lead")
    assert (await world.brief(decision)).stand_in.person == ""
    assert "no longer" in (await Inbox(world, "vote-stand-in").texts(GP))[0]
    accepted(await name(world, decision, by=COLLEAGUE))
    assert (await settle(world, decision, tmp_path, waits=False))[0] is Result.CARRIED


async def test_a_stand_in_gains_no_other_power(world):
    decision = await open_without_lead(world)
    await name(world, decision)
    assert (await declare(world, decision, NURSE)).asked == SECRETARY
    refused(await name(world, decision, PEOPLE["ahp"], by=GP), "not-naming-a-vote-stand-in")
    refused(
        await world.do(extend_vote, ExtendVote, GP, decision=decision, date="2026-12-02", time="17:00"), "not-extending"
    )


async def test_a_stand_in_can_respond_at_the_consensus_stage(world, tmp_path):
    decision = await open_without_lead(
        await seeking_agreement(world), decision_class="ordinary", amount="", text="That we meet online."
    )
    await name(world, decision)
    for seat in ("gp", *OTHERS):
        await world.do(answer_consensus, AnswerConsensus, PEOPLE[seat], decision=decision, answer=Said.AGREE)
    assert await close(world, decision) is Result.CARRIED
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("terms_say", ["no member", "in person", "no Lead needed"])
async def test_other_terms_offer_no_stand_in(world, terms_say):
    terms = terms_data()
    conditions = terms["quorum"]["to_decide"]["rule"]["all"]
    if terms_say == "no member":
        del terms["stand_in"]
    elif terms_say == "in person":
        conditions[0]["who"]["in_person"] = True
    else:
        del conditions[0]
    decision = await open_without_lead(await adopt(world, terms))
    assert await world.parcels("stand-in-request") == []
    refused(await name(world, decision), "no-vote-stand-in")


async def test_verify_finds_a_stand_in_who_is_not_in_the_log(world):
    decision = await world.opened()
    await world.do(lambda tx, _: tx.update_decision(decision, stand_in=GP, stand_in_seat="gp"), Query, LEAD)
    assert "its stand-in for the Chair is not what the log says" in str((await world.ask(verify, VerifyQuery)).problems)


@pytest.mark.parametrize("forged", [{"of_seat": "nursing"}, {"person": NURSE}])
async def test_the_auditor_finds_a_stand_in_who_is_not_in_the_log(world, tmp_path, forged):
    def forge(log):
        next(entry for entry in log if entry["type"] == "slack:stand-in:changed")["data"].update(forged)

    decision = await world.opened()
    await name(world, decision)
    await world.votes(decision, ["gp", *OTHERS])
    await world.close(decision)
    assert "stood in for the Chair is not the one in the log" in await audit(world, tmp_path, forge)
