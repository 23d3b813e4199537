"""A vote that is lodged for a meeting belongs to the member and the item. Cover decides only what she left open.

Spending needs 9 of the 12 (clause 3.2.4), so with eight hands the dentist's vote decides.
"""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.alternates.lodged_votes import WithdrawProxyVotes, withdraw_proxy_votes
from bot.services.alternates.mandate_answers import AnswerMandate, EndMandate, answer_mandate, end_mandate
from bot.services.briefs.absences import AwayQuery, read_away_options
from bot.services.meetings.absences import ReportAbsence, report_absence
from bot.services.meetings.motions import record_count
from bot.services.meetings.officer_cover import EndCoverAsOfficer, end_cover_as_officer
from bot.services.votes.show_of_hands import HandsQuery, RecordCount, find_count_form, find_show_of_hands
from bot.text import words
from bot.views.decisions.tallies import list_for_signatory
from bot.views.people.absences import render_form
from tests.support.services.alternates import naming
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, look, put
from tests.support.services.meetings.proxy_world import (
    DENTIST,
    GP,
    NURSE,
    SIGNATURE,
    SPENDING,
    WAITING,
    agree,
    ask_to_ratify,
    count_hands,
    get_confirmers,
    instruct,
    list_errors,
    lodge,
    plan,
    plan_ratification,
    start,
)
from tests.support.services.meetings.roll import name_deputy, seat_deputy
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, refused
from tests.support.services.write_up_world import answer, audit, get_result, record_hands

LOST = ("lost",)


async def find_proxy(world):
    mandates = await world.look(lambda tx: tx.mandates(world.body))
    return next(mandate.id for mandate in mandates if mandate.holder)


async def holder_declines(world, _meeting):
    accepted(await world.do(answer_mandate, AnswerMandate, GP, mandate=await find_proxy(world), accept=False))


async def holder_ends(world, _meeting):
    accepted(await world.do(end_mandate, EndMandate, GP, mandate=await find_proxy(world)))


async def officer_ends(world, _meeting):
    facts = {"cover": await find_proxy(world), "reason": "Asked by phone"}
    accepted(await world.do(end_cover_as_officer, EndCoverAsOfficer, SECRETARY, **facts))


async def books_leave(world, _meeting, holder="gp"):
    given = await naming.lodge(world, to=holder)
    accepted(await naming.answer(world, given, by=holder))
    return given


async def ends_leave(world, meeting):
    accepted(await naming.end(world, await books_leave(world, meeting, "pharmacy")))


async def asks_deputy(world, meeting):
    facts = {"body": world.body, "target": f"meeting:{meeting}", "cover": "deputy", "person": COLLEAGUE}
    accepted(await world.do(report_absence, ReportAbsence, DENTIST, **facts))


async def ends_proxy(world, _meeting):
    accepted(await world.do(end_mandate, EndMandate, DENTIST, mandate=await find_proxy(world)))


async def withdraws_votes(world, meeting):
    await holder_declines(world, meeting)
    accepted(await world.do(withdraw_proxy_votes, WithdrawProxyVotes, DENTIST, meeting=meeting))


async def on_item(world, meeting, item):
    accepted(await instruct(world, meeting, {item: "for"}))


async def on_everything(world, meeting, _item):
    facts = {"body": world.body, "target": f"meeting:{meeting}", "cover": "proxy", "person": GP}
    accepted(await world.do(report_absence, ReportAbsence, DENTIST, instruction=Choice.FOR, **facts))


@pytest.mark.parametrize("give", [on_item, on_everything])
@pytest.mark.parametrize(
    ("change", "expected"),
    [
        *((change, SIGNATURE) for change in (holder_declines, holder_ends, officer_ends, books_leave, ends_leave)),
        (asks_deputy, SIGNATURE),
        (ends_proxy, LOST),
        (withdraws_votes, LOST),
    ],
)
async def test_only_the_members_own_withdrawal_removes_a_vote(world, give, change, expected):
    meeting, first, _ = await plan(world)
    await give(world, meeting, first)
    await change(world, meeting)
    await start(world, meeting, 8)
    assert await get_result(world, await count_hands(world, meeting, first)) == expected


async def test_a_general_instruction_can_be_withdrawn_while_its_proxy_stays(world):
    meeting, first, _ = await plan(world)
    await on_everything(world, meeting, first)
    accepted(await world.do(withdraw_proxy_votes, WithdrawProxyVotes, DENTIST, meeting=meeting))
    await start(world, meeting, 8)
    assert await get_result(world, await count_hands(world, meeting, first)) == LOST


async def test_a_withdrawn_vote_does_not_return_with_a_new_proxy(world):
    meeting, first, second = await plan(world)
    await instruct(world, meeting, {first: "for"})
    await ends_proxy(world, meeting)
    await instruct(world, meeting, {second: "for"}, holder=NURSE)  # The nurse stays away.
    await start(world, meeting, 8)
    assert await get_result(world, await count_hands(world, meeting, first)) == LOST


async def test_a_withdrawn_vote_can_be_lodged_again(world):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "for"})
    await withdraws_votes(world, meeting)
    await instruct(world, meeting, {first: "for"})
    await start(world, meeting, 8)
    assert await get_result(world, await count_hands(world, meeting, first)) == SIGNATURE


async def test_a_vote_with_no_holder_casts_nothing_else_and_frees_the_holder(either, tmp_path):
    world = either
    meeting, first, second = await plan(world)
    await instruct(world, meeting, {first: "for"})
    await holder_declines(world, meeting)
    accepted(await instruct(world, meeting, {first: "for", second: "for"}, member=NURSE))
    await start(world, meeting, 7)
    assert await get_result(world, await count_hands(world, meeting, first)) == SIGNATURE
    other = await count_hands(world, meeting, second, title="Leaflets", text="That we print leaflets.")
    assert [proxy.grantor for proxy in (await world.brief(other)).proxies] == ["nursing"]
    (item,) = (entry for entry in (await look(world, meeting, SECRETARY)).items if entry.item.id == first)
    assert item.put[0].proxies == {"dental": "", "nursing": GP}
    assert not await audit(world, tmp_path)


async def test_a_member_can_change_a_vote_that_has_no_holder(world):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "against"})
    await holder_declines(world, meeting)
    accepted(await instruct(world, meeting, {first: "for"}, holder=""))
    await start(world, meeting, 8)
    assert await get_result(world, await count_hands(world, meeting, first)) == SIGNATURE


@pytest.mark.parametrize(("seconds", "expected"), [(-1, LOST), (0, SIGNATURE), (1, SIGNATURE)])
async def test_a_vote_cannot_be_withdrawn_once_the_meeting_may_be_under_way_elsewhere(world, seconds, expected):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "for"}, holder=NURSE)
    world.now = HELD + timedelta(seconds=seconds)
    withdrawal = await world.do(withdraw_proxy_votes, WithdrawProxyVotes, DENTIST, meeting=meeting)
    if expected is SIGNATURE:
        refused(withdrawal, "proxy-withdrawal-late")
    await start(world, meeting, 8)
    assert await get_result(world, await count_hands(world, meeting, first)) == expected


async def test_a_general_instruction_that_is_changed_during_a_vote_applies_to_it(world):
    meeting, first, _ = await plan(world)
    facts = {"body": world.body, "target": f"meeting:{meeting}", "cover": "proxy", "person": GP}
    accepted(await world.do(report_absence, ReportAbsence, DENTIST, instruction=Choice.AGAINST, **facts))
    await start(world, meeting, 8)
    decision = accepted(await put(world, meeting, SECRETARY, first, **SPENDING)).decision
    await on_everything(world, meeting, first)
    await record_hands(world, decision)
    assert await get_result(world, decision) == SIGNATURE


async def start_with_deputy(world, meeting, present):
    await name_deputy(world, meeting, "dental")
    await start(world, meeting, present)
    await seat_deputy(world, meeting, "dental", by=SECRETARY)


async def test_a_deputy_makes_the_quorum_and_votes_only_on_what_was_left_open(world, tmp_path):
    meeting, first, second = await plan(world)
    await instruct(world, meeting, {first: "against"})
    await start_with_deputy(world, meeting, 5)
    assert list_errors(await agree(world, meeting, first)) == {"consensus": "proxy-against"}
    lodged = await count_hands(world, meeting, first)
    left_open = await count_hands(world, meeting, second, title="Leaflets", text="That we print leaflets.")
    outcomes = [(await world.brief(decision)).outcome for decision in (lodged, left_open)]
    assert [(row.present, row.votes_for, row.votes_against) for row in outcomes] == [(6, 5, 1), (6, 6, 0)]
    assert not await audit(world, tmp_path)


async def test_the_seat_is_among_those_present_for_a_consensus(world):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "for"})
    await start_with_deputy(world, meeting, 8)
    brief = await world.brief(accepted(await agree(world, meeting, first)).decision)
    assert "with 9 of 12 voting members present" in " ".join(list_for_signatory(brief, words()))


async def test_a_deputy_is_refused_a_vote_and_is_not_in_a_count_without_names(world, tmp_path):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "against"})
    await start_with_deputy(world, meeting, 8)
    decision = accepted(await put(world, meeting, SECRETARY, first, **SPENDING)).decision
    refused(await world.vote(decision, COLLEAGUE), "member-has-instructed")
    listed = await world.ask(find_show_of_hands, HandsQuery, SECRETARY, decision=decision)
    form = await world.look(lambda tx: find_count_form(tx, listed))

    async def enter(votes_for):
        entered = {form.name_field(choice): figure for choice, figure in zip(Choice, (votes_for, "0", ""), strict=True)}
        facts = {"decision": decision, "entered": entered, "closes_for_chair": True}
        return await world.do(record_count, RecordCount, SECRETARY, **facts)

    assert list_errors(await enter("9"))
    accepted(await enter("8"))
    outcome = (await world.brief(decision)).outcome
    assert (outcome.result.value, outcome.votes_for, outcome.votes_against) == ("lost", 8, 1)
    assert not await audit(world, tmp_path)


@pytest.mark.parametrize(("choice", "is_ratified"), [("for", True), ("against", False)])
async def test_it_outranks_a_deputy_on_a_ratification(world, tmp_path, choice, is_ratified):
    """An ordinary decision needs 7 of the 12, and the deputy's hand would be the seventh."""
    decision, meeting, item = await plan_ratification(world)
    await instruct(world, meeting, {item: choice})
    await start_with_deputy(world, meeting, 6)
    against = ("dental",) if is_ratified else ()
    await ask_to_ratify(world, decision, voted=True, against=against)
    stored = await world.look(lambda tx: tx.ratification(decision))
    assert (stored is not None and not stored.vote.against) is is_ratified
    assert not await audit(world, tmp_path)


async def test_an_officer_can_lodge_a_vote_for_a_member_whose_deputy_is_present(world):
    meeting, first, _ = await plan(world)
    await start_with_deputy(world, meeting, 8)
    accepted(await lodge(world, meeting, {first: "against"}))
    outcome = (await world.brief(await count_hands(world, meeting, first))).outcome
    assert (outcome.present, outcome.votes_for, outcome.votes_against) == (9, 8, 1)


async def test_an_officers_vote_waits_for_the_member_once_that_officer_holds_the_proxy(world):
    meeting, first, _ = await plan(world)
    accepted(await lodge(world, meeting, {first: "for"}, by=PEOPLE["lead"]))
    accepted(await lodge(world, meeting, {first: "for"}, by=PEOPLE["lead"], holder=PEOPLE["lead"]))
    await start(world, meeting, 8)
    assert await get_result(world, await count_hands(world, meeting, first)) == WAITING


@pytest.mark.parametrize(("present", "expected"), [(7, LOST), (8, WAITING), (9, SIGNATURE)])
async def test_a_result_that_depends_on_a_recorded_withdrawal_waits_for_the_member(world, tmp_path, present, expected):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "for"})
    accepted(await lodge(world, meeting, {first: "none"}))
    await start(world, meeting, present)
    decision = await count_hands(world, meeting, first)
    assert await get_result(world, decision) == expected
    if expected is WAITING:
        assert await get_confirmers(world, decision) == (DENTIST,)
        accepted(await answer(world, DENTIST, decision))
        assert await get_result(world, decision) == LOST
    assert not await audit(world, tmp_path)


@pytest.mark.parametrize(("choice", "waits"), [("against", True), ("for", False)])
async def test_a_ratification_that_depends_on_a_recorded_withdrawal_waits_for_the_member(world, choice, waits):
    """Six agree. That is a consensus, but with a proxy against it would need 7 votes."""
    decision, meeting, item = await plan_ratification(world)
    await instruct(world, meeting, {item: choice})
    accepted(await lodge(world, meeting, {item: "none"}))
    await start(world, meeting, 6)
    accepted(await ask_to_ratify(world, decision))
    assert (await get_result(world, decision) == ("carried",)) is not waits


async def test_the_member_is_told_that_her_votes_still_count(world):
    inbox = Inbox(world, "proxy-votes", "mandate-ended")
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "against"})
    await inbox.deliver()
    await holder_declines(world, meeting)
    receipt, notice = await inbox.texts(DENTIST)
    assert "Against" in receipt
    assert "No one holds your proxy" in receipt
    assert "The votes that you lodged still count." in notice


async def test_no_one_is_told_of_a_replacement_if_the_holder_is_the_same(world):
    inbox = Inbox(world, "mandate-offer", "mandate-ended")
    meeting, *_ = await plan(world)
    await books_leave(world, meeting)
    await inbox.deliver()
    await books_leave(world, meeting)
    assert await inbox.texts(DENTIST) == []
    earlier, _ = await inbox.texts(GP)
    assert "A later proxy to the same person has replaced this one." in earlier


@pytest.mark.parametrize("cover", ["deputy", "none"])
@pytest.mark.parametrize("is_period", [False, True])
async def test_the_away_form_lists_her_votes_whichever_cover_is_chosen(world, cover, is_period):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "against"})
    target = "period" if is_period else f"meeting:{meeting}"
    away = await world.ask(read_away_options, AwayQuery, DENTIST, body=world.body, target=target)
    shown = str(render_form(away, words("en"), cover))
    assert "count, whichever cover you choose" in shown
    assert ": Against" in shown
    assert ("Withdraw proxy and votes" in shown) is not is_period


async def test_a_new_holder_is_not_told_that_another_member_holds_the_proxy(world):
    meeting, _, _ = await plan(world)
    await books_leave(world, meeting, "gp")
    await books_leave(world, meeting, "pharmacy")
    assert sorted(message["to"] for message in await world.parcels("mandate-ended")) == sorted([DENTIST, GP])
