"""An interest and its ruling belong to the matter, and apply each time it comes back (cluster 3.2.7).

The figures are those of clause 3.2.4: spending needs 75% of the members who may vote, so 9 of 12 and 9 of 11.
"""

import pytest

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import GiveStandingProxy, NameAlternate, give_standing_proxy, name_alternate
from bot.services.checks.fields import FieldErrors
from bot.services.checks.visibility import WITHHELD
from bot.services.conflicts.declaring_and_ruling import (
    AskToAbstain,
    ChangeRuling,
    DeclareOnItem,
    RuleOnItem,
    ask_to_abstain,
    change_ruling,
    declare_on_item,
    rule_on_item,
)
from bot.services.decisions.interests import join_matters
from bot.services.decisions.opening import WithdrawDecision, Withdrawn, withdraw_decision
from bot.services.interests.register import InterestsQuery, interests_of
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.text import words
from bot.views.votes.details import acts
from storage.facts import Conflict, ItemState
from tests.services.conflicts.helpers.matters import (
    DENTAL,
    EIGHT,
    OWNS,
    SECOND_DEADLINE,
    THREE,
    VAN,
    WHY,
    again,
    assert_verifies,
    declare,
    lost_after_ruling,
    name_deputy,
    replace_dental,
    rule,
    tally,
)
from tests.support.services.alternates import naming
from tests.support.services.meeting_world import LEAD, attended, close, gathered, matters, put
from tests.support.services.world import COLLEAGUE, MEETING, OTHER, PEOPLE, SEATS, SECRETARY, Query, refused


async def split(world, decision):
    await world.votes(decision, EIGHT)
    await world.votes(decision, THREE, Choice.AGAINST)


async def entry_on(world, decision):
    (conflict,) = await world.look(lambda tx: tx.conflicts(decision))
    return conflict


async def change(world, decision, ruling=Ruling.TAKE_PART, by=LEAD, reason=WHY):
    conflict = (await entry_on(world, decision)).id
    return await world.do(change_ruling, ChangeRuling, by, conflict=conflict, ruling=ruling, reason=reason)


async def notices(world):
    return {message["to"]: message["data"] for message in await world.parcels("earlier-ruling")}


async def test_a_member_who_was_ruled_out_cannot_carry_it_when_it_is_started_again(either):
    first = await lost_after_ruling(either)
    second = await again(either, first)
    refused(await either.vote(second, "dental"), "recused", "3.2.7")
    await split(either, second)
    await either.close(second, SECOND_DEADLINE)
    assert await tally(either, second) == (Result.LOST, 8, 9)
    await assert_verifies(either)


async def test_the_member_is_told_and_not_asked_to_vote_and_the_lead_can_change_it(world):
    second = await again(world, await lost_after_ruling(world))
    asked = {message["to"] for message in await world.parcels("reminder") if message["decision"] == second}
    assert asked == set(PEOPLE.values()) - {DENTAL}
    assert {person: data["own"] for person, data in (await notices(world)).items()} == {DENTAL: True, LEAD: False}


async def test_a_ruling_that_the_member_can_vote_is_kept_and_no_one_is_asked_again(world):
    second = await again(world, await lost_after_ruling(world, Ruling.TAKE_PART))
    assert (await entry_on(world, second)).ruling is Ruling.TAKE_PART
    assert (await world.vote(second, "dental")).seat == "dental"
    assert await notices(world) == {}


async def test_it_survives_a_withdrawal_and_a_third_vote(world):
    second = await again(world, await lost_after_ruling(world))
    await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=second, reason="A typing mistake")
    third = await again(world, second, title="Mobile surgery", text="That we buy a vehicle.")
    refused(await world.vote(third, "dental"), "recused")


async def test_a_request_to_abstain_names_the_member_who_took_over_during_the_vote(world):
    decision = await world.opened(**VAN)
    await replace_dental(world)
    asked = await world.do(ask_to_abstain, AskToAbstain, LEAD, about=decision, seat="dental", reason="He owns the van")
    assert asked.person == OTHER
    refused(await world.vote(decision, OTHER), "recused")
    await world.close(decision)
    await assert_verifies(world)


async def test_a_request_to_abstain_applies_again(world):
    first = await world.opened(**VAN)
    await world.do(ask_to_abstain, AskToAbstain, LEAD, about=first, seat="dental", reason="He owns the van")
    await world.close(first)
    refused(await world.vote(await again(world, first), "dental"), "recused")


async def test_an_interest_without_a_ruling_comes_along_and_the_result_waits_for_one(world):
    first = await world.opened(**VAN)
    await declare(world, first)
    await world.close(first)
    second = await again(world, first)
    assert [message["decision"] for message in await world.parcels("conflict-ruling")].count(second) == 1
    await world.vote(second, "dental")
    await split(world, second)
    await world.close(second, SECOND_DEADLINE)
    assert (await tally(world, second))[0] is Result.UNDETERMINED


async def test_another_matter_is_not_affected(world):
    await lost_after_ruling(world)
    other = await world.opened(date=f"{SECOND_DEADLINE:%Y-%m-%d}")
    assert (await world.vote(other, "dental")).seat == "dental"


async def test_two_open_votes_on_one_matter_share_a_new_ruling(world):
    first, second = await world.opened(**VAN), await world.opened()
    await world.vote(second, "dental")
    await world.do(lambda tx, _: join_matters(tx, second, first), Query, LEAD)
    await rule(world, await declare(world, first))
    assert await world.look(lambda tx: tx.ballots(second)) == ()


class TestChangingARuling:
    async def test_it_needs_a_reason(self, world):
        second = await again(world, await lost_after_ruling(world))
        refused(await rule(world, (await entry_on(world, second)).id, Ruling.TAKE_PART), "ruling-needs-reason")
        assert isinstance(await change(world, second, reason=" "), FieldErrors)
        assert isinstance(await change(world, second, Ruling.WITHDRAW), FieldErrors)
        refused(await world.vote(second, "dental"), "recused")

    async def test_with_a_reason_the_member_votes_and_the_first_result_stands(self, either):
        first = await lost_after_ruling(either)
        second = await again(either, first)
        await change(either, second)
        await either.vote(second, "dental")
        await split(either, second)
        await either.close(second, SECOND_DEADLINE)
        assert await tally(either, second) == (Result.CARRIED, 9, 9)
        assert (await entry_on(either, first)).ruling is Ruling.WITHDRAW
        await assert_verifies(either)

    async def test_the_change_applies_from_then_on_even_from_the_first_vote(self, world):
        first = await lost_after_ruling(world)
        second = await again(world, first)
        await change(world, second)
        await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=second, reason="A typing mistake")
        assert (await world.vote(await again(world, first), "dental")).seat == "dental"

    async def test_the_register_has_both_rulings_and_the_reason(self, world):
        await change(world, await again(world, await lost_after_ruling(world)))
        register = await world.ask(interests_of, InterestsQuery, PEOPLE["gp"], body=world.body)
        lines = [(line.made.ruling, line.reason) for person in register.people for line in person.on_matters]
        assert lines == [(Ruling.WITHDRAW, ""), (Ruling.TAKE_PART, WHY)]

    async def test_no_one_changes_a_ruling_about_themselves(self, world):
        second = await again(world, await lost_after_ruling(world, who=LEAD, by=SECRETARY))
        refused(await change(world, second, by=LEAD), "ruling-own-conflict")
        refused(await change(world, second, by=PEOPLE["gp"]), "not-presiding")
        assert (await change(world, second, by=SECRETARY)).ruling is Ruling.TAKE_PART

    async def test_there_is_nothing_to_change_while_nothing_is_open(self, world):
        refused(await change(world, await lost_after_ruling(world)), "nothing-to-rule-on")


class TestWhoseInterestItIs:
    @pytest.mark.parametrize(("ruling", "votes"), [(Ruling.SPEAK, False), (Ruling.SEND_ALTERNATE, True)])
    async def test_a_members_ruling_stops_their_deputy_unless_it_says_otherwise(self, world, ruling, votes):
        first = await lost_after_ruling(world, ruling)
        await name_deputy(world)
        assert hasattr(await world.vote(await again(world, first), COLLEAGUE), "seat") is votes

    async def test_a_members_ruling_stops_their_proxy(self, world):
        first = await lost_after_ruling(world)
        period = {"body": world.body, "scope": "period", "last": "2027-01-31", "instruction": Choice.FOR}
        given = await world.do(give_standing_proxy, GiveStandingProxy, DENTAL, holder_person=PEOPLE["gp"], **period)
        await world.do(answer_mandate, AnswerMandate, PEOPLE["gp"], mandate=given.mandate, accept=True)
        second = await again(world, first)
        assert await world.look(lambda tx: tx.proxies(second)) == ()

    async def test_a_deputys_own_interest_stops_only_the_deputy(self, world):
        await name_deputy(world)
        second = await again(world, await lost_after_ruling(world, who=COLLEAGUE))
        assert not hasattr(await world.vote(second, COLLEAGUE), "seat")
        assert (await world.vote(second, "dental")).seat == "dental"

    async def test_a_deputy_who_becomes_the_member_keeps_their_ruling(self, world):
        await name_deputy(world)
        first = await lost_after_ruling(world, who=COLLEAGUE)
        await replace_dental(world, COLLEAGUE)
        second = await again(world, first)
        refused(await world.vote(second, COLLEAGUE), "recused")
        assert (await entry_on(world, second)).bars_seat

    async def test_a_successor_during_the_vote_starts_clear_and_the_lead_is_told(self, either):
        decision = await either.opened(**VAN)
        await rule(either, await declare(either, decision))
        await replace_dental(either)
        assert (await notices(either))[LEAD]["successor"] == OTHER
        await either.votes(decision, [OTHER])
        await split(either, decision)
        await either.close(decision)
        assert await tally(either, decision) == (Result.CARRIED, 9, 9)
        await assert_verifies(either)

    async def test_a_ruling_after_the_member_has_left_voids_their_vote_and_frees_the_successor(self, world):
        decision = await world.opened(**VAN)
        conflict = await declare(world, decision)
        await world.vote(decision, "dental")
        await replace_dental(world)
        assert (await rule(world, conflict)).voided == 1
        await world.votes(decision, [OTHER])

    @pytest.mark.parametrize("voter", [DENTAL, COLLEAGUE])
    @pytest.mark.parametrize("ruling", [Ruling.WITHDRAW, Ruling.SEND_ALTERNATE, None])
    async def test_a_successors_interest_leaves_the_predecessors_vote_standing(self, world, voter, ruling):
        if voter == COLLEAGUE:
            await naming.answer(world, await naming.name(world))
        decision = await world.opened(**VAN)
        await world.votes(decision, [voter])
        await split(world, decision)
        await replace_dental(world)
        conflict = await declare(world, decision, OTHER)
        if ruling is not None:
            assert (await rule(world, conflict, ruling)).voided == 0
        await world.close(decision)
        assert await tally(world, decision) == (Result.CARRIED, 9, 9)
        await assert_verifies(world)

    async def test_a_successors_ruling_bars_the_seat_once_the_predecessors_vote_is_set_aside(self, world):
        """With both ruled out, 11 members may vote. An ordinary majority of them is 6, and of 12 it is 7."""
        decision = await world.opened(decision_class="ordinary", amount="")
        predecessors = await declare(world, decision)
        await world.votes(decision, ["dental", *EIGHT[:6]])
        await replace_dental(world)
        await rule(world, await declare(world, decision, OTHER))
        assert (await rule(world, predecessors)).voided == 1
        await world.close(decision)
        assert await tally(world, decision) == (Result.CARRIED, 6, 6)
        await assert_verifies(world)

    async def test_a_successor_starts_clear_on_the_next_vote_and_the_lead_is_told(self, world):
        first = await lost_after_ruling(world)
        await replace_dental(world)
        await world.votes(await again(world, first), [OTHER])
        assert {person: data["successor"] for person, data in (await notices(world)).items()} == {LEAD: OTHER}


@pytest.mark.parametrize(("confidential", "nature"), [("", WITHHELD), ("It names staff.", OWNS["nature"])])
async def test_words_declared_in_confidence_stay_out_of_a_public_vote(world, confidential, nature):
    first = await lost_after_ruling(world, confidential="It names staff.")
    entry = await entry_on(world, await again(world, first, confidential=confidential, is_reason_preset=True))
    assert (entry.ruling, entry.nature) == (Ruling.WITHDRAW, nature)


class TestAtMeetings:
    async def vote_and_close(self, world, meeting):
        decision = (await put(world, meeting, decision_class="financial", **VAN, if_asked="different")).decision
        refused(await world.vote(decision, "dental"), "recused")
        await split(world, decision)
        await close(world, decision)
        assert await tally(world, decision) == (Result.LOST, 8, 9)
        await assert_verifies(world)

    async def test_a_ruling_on_one_motion_applies_to_the_next_under_the_item(self, world):
        meeting = await gathered(world, SEATS[1:])
        first = (await put(world, meeting, decision_class="financial", **VAN)).decision
        await rule(world, await declare(world, first))
        await close(world, first)
        await self.vote_and_close(world, meeting)

    async def test_a_ruling_on_an_item_applies_after_it_is_deferred(self, either):
        meeting = await gathered(either, SEATS[1:], matters="Dental van")
        (item,) = await matters(either, meeting)
        declared = await either.do(declare_on_item, DeclareOnItem, DENTAL, item=item.id, **OWNS)
        await either.do(rule_on_item, RuleOnItem, LEAD, conflict=declared.conflict, ruling=Ruling.WITHDRAW)
        await either.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DEFERRED)
        await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
        (later,) = await either.look(lambda tx: tx.meetings(either.body, after=either.now))
        either.now = MEETING
        await either.do(begin, Begin, LEAD, meeting=later.id)
        await attended(either, later.id, SEATS[1:])
        (entry,) = await either.look(lambda tx: tx.item_conflicts(later.id))
        assert (entry.declared_by, entry.ruling) == (DENTAL, Ruling.WITHDRAW)
        assert set(await notices(either)) == {DENTAL, LEAD}
        await self.vote_and_close(either, later.id)

    async def test_after_a_motion_has_closed_the_ruling_on_the_item_changes_only_with_a_reason(self, world):
        meeting = await gathered(world, SEATS[1:])
        item = (await matters(world, meeting))[0]
        conflict = (await world.do(declare_on_item, DeclareOnItem, DENTAL, item=item.id, **OWNS)).conflict
        await world.do(rule_on_item, RuleOnItem, LEAD, conflict=conflict, ruling=Ruling.WITHDRAW)
        await self.vote_and_close(world, meeting)
        lift = {"conflict": conflict, "ruling": Ruling.TAKE_PART}
        refused(await world.do(rule_on_item, RuleOnItem, LEAD, **lift), "ruling-needs-reason")
        await world.do(change_ruling, ChangeRuling, LEAD, reason=WHY, **lift)
        await world.votes(
            (await put(world, meeting, decision_class="financial", **VAN, if_asked="replaces")).decision, ["dental"]
        )


async def leave_after_deputy_voted(world):
    await naming.answer(world, await naming.name(world))
    decision = await world.opened(**VAN)
    await world.votes(decision, [COLLEAGUE])
    await split(world, decision)
    conflict = await declare(world, decision)
    await replace_dental(world)
    return decision, conflict


@pytest.mark.parametrize(("voters", "expected"), [([], (Result.LOST, 8, 9)), ([OTHER], (Result.CARRIED, 9, 9))])
async def test_a_ruling_on_a_former_member_voids_their_deputys_vote_and_frees_the_successor(world, voters, expected):
    decision, conflict = await leave_after_deputy_voted(world)
    assert (await rule(world, conflict)).voided == 1
    await world.votes(decision, voters)
    await world.close(decision)
    assert await tally(world, decision) == expected
    await assert_verifies(world)


@pytest.mark.parametrize(("ruling", "result"), [(Ruling.WITHDRAW, Result.LOST), (Ruling.TAKE_PART, Result.CARRIED)])
async def test_a_result_that_rests_on_a_former_members_deputy_waits_for_the_ruling(world, ruling, result):
    decision, conflict = await leave_after_deputy_voted(world)
    assert (await world.close(decision)).result is Result.UNDETERMINED
    await rule(world, conflict, ruling)
    assert (await world.brief(decision)).outcome.result is result
    await assert_verifies(world)


async def withdraw_as(world, decision, person):
    """Try to withdraw a vote, and check that its button is offered only if that succeeds."""
    is_offered = "decision.withdraw" in str(acts(await world.brief(decision, person), words()))
    response = await world.do(withdraw_decision, WithdrawDecision, person, decision=decision, reason="Not now")
    assert is_offered is isinstance(response, Withdrawn)
    return response


async def test_a_lead_who_is_ruled_out_cannot_withdraw_once_others_have_voted_but_the_secretary_can(world):
    decision = await world.opened(**VAN)
    await world.votes(decision, ["gp"])
    refused(await withdraw_as(world, decision, SECRETARY), "not-the-opener")
    await rule(world, await declare(world, decision, LEAD), by=SECRETARY)
    refused(await withdraw_as(world, decision, LEAD), "ruled-out-of-withdrawing")
    refused(await withdraw_as(world, decision, DENTAL), "not-acting-for-chair")
    assert isinstance(await withdraw_as(world, decision, SECRETARY), Withdrawn)


async def test_a_lead_cannot_discard_others_votes_while_their_own_interest_awaits_a_ruling(world):
    decision = await world.opened(**VAN)
    await world.votes(decision, ["gp"])
    conflict = await declare(world, decision, LEAD)
    refused(await withdraw_as(world, decision, LEAD), "ruling-before-withdrawing")
    await rule(world, conflict, Ruling.TAKE_PART, by=SECRETARY)
    assert isinstance(await withdraw_as(world, decision, LEAD), Withdrawn)


async def test_a_lead_cannot_restart_a_vote_whose_result_waits_for_their_own_ruling(world):
    first = await world.opened(**VAN)
    await declare(world, first, LEAD)
    await world.votes(first, SEATS[:9])
    assert (await world.close(first)).result is Result.UNDETERMINED
    refused(await world.open(**VAN, after=first, date=f"{SECOND_DEADLINE:%Y-%m-%d}"), "ruling-before-withdrawing")


async def test_the_same_words_are_not_put_to_two_votes_at_once_even_if_they_name_no_cost(world):
    """Otherwise a member could say of each that it involves spending, and the sum would count twice."""
    form = {"title": "Dental van", "text": "That we run a dental van.", "decision_class": "ordinary", "amount": ""}
    first = await world.opened(**form)
    await rule(world, await declare(world, first))
    linked = {**form, "same_matter": {first: "same"}, "can_ask": True}
    refused(await world.open(**linked), "matter-being-voted-on")
    assert await world.opened(**{**linked, "text": "That the van also visits schools."})


async def test_a_lead_who_is_ruled_out_can_withdraw_before_anyone_else_has_voted(world):
    decision = await world.opened(**VAN)
    await world.votes(decision, ["lead"])
    await rule(world, await declare(world, decision, LEAD), by=SECRETARY)
    assert isinstance(await withdraw_as(world, decision, LEAD), Withdrawn)


@pytest.mark.parametrize("is_named", [True, False])
async def test_a_lead_who_is_ruled_out_cannot_restart_a_vote_until_it_has_a_result(world, is_named):
    """Her deputy makes the quorum. Dental's vote is the ninth of 12, so the result waits for his ruling."""
    named = await world.do(name_alternate, NameAlternate, LEAD, body=world.body, scope="standing", person=COLLEAGUE)
    await world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=named.mandate, accept=True)
    first = await world.opened(**VAN)
    await rule(world, await declare(world, first, LEAD), Ruling.SEND_ALTERNATE, by=SECRETARY)
    conflict = await declare(world, first)
    await world.votes(first, [COLLEAGUE, *EIGHT[1:], "dental"])
    assert (await world.close(first)).result is Result.UNDETERMINED
    form = {**VAN, "after": first if is_named else "", "date": f"{SECOND_DEADLINE:%Y-%m-%d}"}
    refused(await world.open(**form, if_asked="replaces"), "ruled-out-of-withdrawing")
    await rule(world, conflict, by=(await world.look(lambda tx: tx.get(Conflict, conflict))).asked)
    assert await again(world, first)
