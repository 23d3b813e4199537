"""Proxy votes on a meeting's items.

In the cluster, a proxy is a vote but no presence (clause 3.2.2, reading 4), a member can hold one, and a proxy against
prevents a consensus. An ordinary motion needs 7 of the 12 members, and spending needs 9 (clause 3.2.4).
"""

import json
from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.briefs.absences import ProxyVotesQuery, read_proxy_votes_form
from bot.services.checks.fields import FieldErrors
from bot.services.console.screen import read_console
from bot.services.corrections.late_entries import disown_and_withdraw
from bot.services.decisions.confirming import AnswerEntries
from bot.services.decisions.objections import Deny, deny
from bot.services.meetings.motions import record_count
from bot.services.meetings.officer_cover import EndCoverAsOfficer, end_cover_as_officer
from bot.services.meetings.proxy_votes import DisownProxyVotes
from bot.services.minutes.write_ups import answer_write_up
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.registers.registers import acting_lines
from bot.services.registers.scope import Asked
from bot.services.results import doubts
from bot.services.votes.recorded_votes import RecordVote, record_vote
from bot.services.votes.show_of_hands import HandsQuery, RecordCount, find_count_form, find_show_of_hands
from bot.text import words
from bot.views.console.steps import render_not_quorate
from bot.views.meetings.proxy_votes import render_recording_form
from storage.facts import ReceivedBy, Sitting
from storage.facts.around_meetings import Denies
from storage.facts.meeting_entries import MeetingEntry
from tests.support.services.alternates.naming import answer as accept
from tests.support.services.alternates.naming import lodge as give_for_period
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import HELD, LEAD, close, here, list_receipted, look, put
from tests.support.services.meetings.proxy_world import (
    DENTIST,
    GP,
    NURSE,
    OTHERS,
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
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, refused, terms_data
from tests.support.services.write_up_world import answer, audit, get_result


async def test_a_proxy_against_prevents_a_consensus_on_its_own_item_even_if_the_holder_never_answers(either, tmp_path):
    world = either
    meeting, first, second = await plan(world)
    assert accepted(await instruct(world, meeting, {first: "against", second: ""})).proxy_votes == 1
    await start(world, meeting, 7)
    assert list_errors(await agree(world, meeting, first)) == {"consensus": "proxy-against"}
    outcome = (await world.brief(await count_hands(world, meeting, first))).outcome
    assert (outcome.result.value, outcome.votes_for, outcome.votes_against, outcome.present) == ("lost", 7, 1, 7)
    other = accepted(await agree(world, meeting, second, title="Leaflets", text="That we print leaflets."))
    assert await get_result(world, other.decision) == SIGNATURE
    assert len([row for row in await world.parcels("counted") if row["to"] == DENTIST]) == 1
    assert not await audit(world, tmp_path)


@pytest.mark.parametrize(("present", "result"), [(7, ("lost",)), (8, SIGNATURE), (9, SIGNATURE)])
async def test_a_proxy_for_is_one_vote_and_needs_no_confirmation(world, present, result):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "for"})
    await start(world, meeting, present)
    assert await get_result(world, await count_hands(world, meeting, first)) == result


async def test_a_proxy_vote_does_not_make_a_quorum(world):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "for"})
    await start(world, meeting, 5)
    assert (await put(world, meeting, SECRETARY, first)).finding.clause == "5.2"  # No decisions without a quorum.


@pytest.mark.parametrize(("present", "is_explained"), [(4, False), (5, True)])
async def test_run_meeting_says_that_proxies_do_not_count_if_they_would_make_a_quorum(world, present, is_explained):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "for"})
    await start(world, meeting, present)
    query = MeetingQuery(act=world.act(SECRETARY), meeting=meeting)
    await world.store.run(lambda tx, _: tx.update(Sitting, meeting, item=first), query)
    console = await world.ask(read_console, MeetingQuery, SECRETARY, meeting=meeting)
    shown = str(render_not_quorate(console, None, words("en")).blocks)
    assert ("Proxies don’t count towards the quorum." in shown) is is_explained


async def test_a_member_can_change_a_vote_until_its_item_is_taken(world):
    meeting, first, second = await plan(world)
    await instruct(world, meeting, {first: "against", second: "against"})
    await start(world, meeting, 8)
    accepted(await instruct(world, meeting, {first: "for", second: "against"}))
    decision = await count_hands(world, meeting, first)
    assert await get_result(world, decision) == SIGNATURE
    assert list_errors(await instruct(world, meeting, {first: "against"})) == {"item": "proxy-item-taken"}
    assert accepted(await instruct(world, meeting, {first: "for", second: ""})).proxy_votes == 1
    assert len(await world.look(lambda tx: tx.mandates_ever(world.body))) == 1
    assert len(await world.parcels("proxy-votes")) == 1


@pytest.mark.parametrize(("seconds", "is_in_time"), [(-1, True), (0, False), (1, False)])
async def test_a_member_cannot_vote_once_a_meeting_may_be_under_way_elsewhere(world, seconds, is_in_time):
    meeting, first, _ = await plan(world)
    world.now = HELD + timedelta(seconds=seconds)
    assert isinstance(await instruct(world, meeting, {first: "for"}), FieldErrors) is not is_in_time


async def test_votes_are_kept_when_the_holder_changes_or_declines(world):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "against"})
    accepted(await instruct(world, meeting, {}, holder=PEOPLE["pharmacy"]))
    (mandate,) = await world.look(lambda tx: tx.mandates(world.body))
    await start(world, meeting, 7)
    assert list_errors(await agree(world, meeting, first)) == {"consensus": "proxy-against"}
    accepted(await world.do(answer_mandate, AnswerMandate, PEOPLE["pharmacy"], mandate=mandate.id, accept=False))
    assert list_errors(await agree(world, meeting, first)) == {"consensus": "proxy-against"}


async def test_a_proxy_for_a_period_takes_votes_for_one_meeting_and_keeps_its_period(world):
    meeting, first, _ = await plan(world)
    await accept(world, await give_for_period(world, instruction=None, scope="period", last="2026-12-20"), "gp")
    accepted(await instruct(world, meeting, {first: "for"}))
    (mandate,) = await world.look(lambda tx: tx.mandates(world.body))
    assert mandate.ends_at is not None
    await start(world, meeting, 8)
    assert await get_result(world, await count_hands(world, meeting, first)) == SIGNATURE


async def test_a_member_who_comes_after_all_votes_in_person(world):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "against"})
    await start(world, meeting, 8)
    await here(world, meeting, "dental")
    outcome = (await world.brief(await count_hands(world, meeting, first))).outcome
    assert (outcome.votes_for, outcome.votes_against) == (9, 0)


@pytest.mark.parametrize(("is_correct", "result"), [(True, SIGNATURE), (False, ("undetermined",))])
async def test_a_consensus_that_sets_a_proxy_against_aside_waits_for_that_member(world, tmp_path, is_correct, result):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "against"})
    await start(world, meeting, 7)
    decision = accepted(await agree(world, meeting, first, is_different_question=True)).decision
    assert await get_result(world, decision) == WAITING
    assert not await world.parcels("signature-request")
    assert [row["to"] for row in await world.parcels("confirmation-request")] == [DENTIST]
    refused(await answer(world, LEAD, decision), "not-asked-to-confirm")
    accepted(await answer(world, DENTIST, decision, is_correct=is_correct))
    assert await get_result(world, decision) == result
    assert bool(await world.parcels("signature-request")) is is_correct
    assert not await audit(world, tmp_path)


@pytest.mark.parametrize(("present", "result"), [(7, ("lost",)), (8, WAITING), (9, SIGNATURE)])
async def test_setting_a_vote_aside_waits_only_if_it_changes_the_result(world, present, result):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "for"})
    await start(world, meeting, present)
    decision = await count_hands(world, meeting, first, is_different_question=True)
    assert await get_result(world, decision) == result
    motions = [put for item in (await look(world, meeting)).items for put in item.put]
    assert [put.reached.set_aside for put in motions] == [{"dental": "proxy"}]
    assert await world.look(lambda tx: [proxy.state.value for proxy in tx.proxies(decision)]) == ["ended"]


@pytest.mark.parametrize(
    ("present", "motion", "result"),
    [
        (8, {"decision_class": "ordinary", "amount": ""}, ("carried",)),
        (7, {"decision_class": "ordinary", "amount": ""}, ("carried",)),
        (6, {"decision_class": "ordinary", "amount": ""}, WAITING),
        (9, {}, SIGNATURE),
        (8, {}, WAITING),
    ],
)
async def test_a_consensus_does_not_wait_for_a_proxy_that_the_room_would_outvote(
    world, tmp_path, present, motion, result
):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "against"})
    await start(world, meeting, present)
    decision = accepted(await agree(world, meeting, first, is_different_question=True, **motion)).decision
    assert await get_result(world, decision) == result
    assert [row["to"] for row in await world.parcels("confirmation-request")] == [DENTIST] * (result == WAITING)
    assert not await audit(world, tmp_path)


async def test_a_consensus_that_an_earlier_release_held_still_waits_for_that_member(world, monkeypatch):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "against"})
    await start(world, meeting, 9)
    with monkeypatch.context() as earlier:
        earlier.setattr(doubts, "_count_agreement", lambda _, record: record)
        decision = accepted(await agree(world, meeting, first, is_different_question=True)).decision
    assert (await get_result(world, decision), await get_confirmers(world, decision)) == (WAITING, (DENTIST,))
    accepted(await answer(world, DENTIST, decision))
    assert await get_result(world, decision) == SIGNATURE


async def test_two_votes_that_decide_only_together_both_need_confirming(world):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "against"})
    await instruct(world, meeting, {first: "against"}, NURSE, PEOPLE["pharmacy"])
    await start(world, meeting, 7)
    decision = accepted(await agree(world, meeting, first, is_different_question=True)).decision
    assert set(await get_confirmers(world, decision)) == {DENTIST, NURSE}
    accepted(await answer(world, NURSE, decision))
    assert (await get_result(world, decision), await get_confirmers(world, decision)) == (WAITING, (DENTIST,))
    accepted(await answer(world, DENTIST, decision))
    assert await get_result(world, decision) == SIGNATURE


@pytest.mark.parametrize(("seconds", "present", "result"), [(-1, 8, SIGNATURE), (0, 8, WAITING), (0, 9, SIGNATURE)])
async def test_a_vote_that_the_secretary_lodges_late_waits_if_it_decides(world, tmp_path, seconds, present, result):
    meeting, first, _ = await plan(world)
    world.now = HELD + timedelta(seconds=seconds)
    accepted(await lodge(world, meeting, {first: "for"}))
    await start(world, meeting, present, late=timedelta(minutes=1))
    decision = await count_hands(world, meeting, first)
    assert await get_result(world, decision) == result
    assert await get_confirmers(world, decision) == ((DENTIST,) if result == WAITING else ())
    assert not await audit(world, tmp_path)


async def test_a_late_vote_in_a_write_up_needs_the_member_and_then_anyone_whom_the_entry_needs(world, tmp_path):
    terms = terms_data()
    for kind in terms["classes"]:
        kind["needs_signature"] = False
    await adopt(world, terms, meetings=())
    meeting, first, _ = await plan(world)
    await start(world, meeting, 8, late=timedelta(days=3))
    accepted(await lodge(world, meeting, {first: "for"}))
    decision = await count_hands(world, meeting, first)
    accepted(await answer(world, DENTIST, decision))
    assert (await get_result(world, decision), await get_confirmers(world, decision)) == (WAITING, (LEAD,))
    accepted(await answer(world, LEAD, decision))
    assert await get_result(world, decision) == ("carried",)
    assert not await audit(world, tmp_path)


@pytest.mark.parametrize("case", ["replaces the member's own", "is held by the officer"])
async def test_an_early_vote_still_waits_if_the_officers_word_is_not_enough(world, case):
    meeting, first, _ = await plan(world)
    if case == "replaces the member's own":
        await instruct(world, meeting, {first: "against"})
        options = await world.ask(read_proxy_votes_form, ProxyVotesQuery, SECRETARY, meeting=meeting, member=DENTIST)
        shown = (block.get("element", {}) for block in render_recording_form(options, words())["blocks"])
        assert "against" not in json.dumps([element.get("initial_option") for element in shown])
        accepted(await lodge(world, meeting, {first: "for"}))
    else:
        accepted(await lodge(world, meeting, {first: "for"}, by=LEAD, holder=LEAD))
    await start(world, meeting, 8)
    assert await get_result(world, await count_hands(world, meeting, first)) == WAITING


@pytest.mark.parametrize("is_rest_free", [False, True])
async def test_the_secretary_gives_the_holder_a_free_vote_only_if_she_says_so(world, is_rest_free):
    meeting, first, second = await plan(world)
    accepted(await lodge(world, meeting, {first: "for"}, is_rest_free=is_rest_free))
    await start(world, meeting, 8)
    decision = accepted(await put(world, meeting, SECRETARY, second)).decision
    assert len(await world.look(lambda tx: tx.proxies(decision))) == is_rest_free


async def test_the_register_dates_a_lodged_proxy_by_the_day_that_it_arrived(world):
    def list_days(tx):
        body = tx.body(world.body)
        asked = Asked(body=body, terms=tx.terms(body.terms), now=tx.now())
        return [str(asked.day(line.given_at)) for line in acting_lines(tx, asked)]

    meeting, first, _ = await plan(world)
    await start(world, meeting, 8, late=timedelta(days=2))
    accepted(await lodge(world, meeting, {first: "for"}, received_on="2026-11-25"))
    assert await world.look(list_days) == ["2026-11-25"]


async def test_an_emailed_vote_is_never_cast_in_person(world):
    meeting, first, _ = await plan(world)
    await start(world, meeting, 6)
    decision = accepted(await put(world, meeting, SECRETARY, first)).decision
    emailed = {"seat": "dental", "choice": Choice.FOR, "received": ReceivedBy.EMAIL, "evidence": "In my inbox"}
    refused(await world.do(record_vote, RecordVote, SECRETARY, decision=decision, **emailed), "absent-needs-proxy")
    accepted(await lodge(world, meeting, {first: "for"}))
    await world.votes(decision, ("lead", *OTHERS[:5]))
    accepted(await close(world, decision))
    accepted(await answer(world, DENTIST, decision))
    outcome = (await world.brief(decision)).outcome
    assert (outcome.result.value, outcome.votes_for, outcome.present) == ("carried", 7, 6)


@pytest.mark.parametrize(
    ("changes", "errors"),
    [
        ({"member": GP}, {"member": "proxy-member-present"}),
        ({"holder": DENTIST}, {"holder": "proxy-to-oneself"}),
        ({"holder": SECRETARY}, {"holder": "holder-has-no-seat"}),
        ({"received_on": "2026-12-04"}, {"received_on": "proxy-received-late"}),
        ({"member": NURSE}, {"holder": "proxy-over-limit"}),
    ],
)
async def test_a_slip_by_the_secretary_is_shown_on_its_field(world, changes, errors):
    meeting, first, _ = await plan(world)
    await start(world, meeting, 7, late=timedelta(days=3))
    if changes == {"member": NURSE}:
        accepted(await lodge(world, meeting, {first: "for"}, received_on="2026-12-03"))
    assert list_errors(await lodge(world, meeting, {first: "for"}, **changes)) == errors


async def test_a_holders_limit_applies_before_a_write_up_has_been_started(world):
    meeting, first, _ = await plan(world)
    world.now = HELD + timedelta(days=3)
    accepted(await lodge(world, meeting, {first: "for"}))
    assert list_errors(await lodge(world, meeting, {first: "for"}, member=NURSE)) == {"holder": "proxy-over-limit"}


async def test_an_officer_cannot_remove_a_vote_once_the_meeting_has_begun(world):
    meeting, first, second = await plan(world)
    accepted(await lodge(world, meeting, {first: "against", second: "against"}))
    assert accepted(await lodge(world, meeting, {first: "against", second: ""})).count == 1
    await start(world, meeting, 7)
    assert list_errors(await lodge(world, meeting, {first: ""})) == {"item": "proxy-vote-stays"}
    (mandate,) = await world.look(lambda tx: tx.mandates(world.body))
    accepted(await world.do(end_cover_as_officer, EndCoverAsOfficer, SECRETARY, cover=mandate.id, reason="Not needed"))
    assert list_errors(await agree(world, meeting, first)) == {"consensus": "proxy-against"}


async def test_a_proxy_that_was_lodged_for_the_wrong_member_is_removed_with_its_apologies(world):
    meeting, first, _ = await plan(world)
    accepted(await lodge(world, meeting, {first: "for"}))
    assert accepted(await lodge(world, meeting, {first: ""})).is_removed
    assert {row["to"] for row in await world.parcels("mandate-ended")} >= {DENTIST, GP}
    assert not (await look(world, meeting)).around.absent
    accepted(await lodge(world, meeting, {first: "for"}, member=NURSE))


async def test_a_member_can_give_their_proxy_no_vote_on_an_item(world):
    meeting, first, _ = await plan(world)
    accepted(await instruct(world, meeting, {first: "none"}))
    await start(world, meeting, 8)
    decision = accepted(await put(world, meeting, SECRETARY, first)).decision
    assert not await world.look(lambda tx: tx.proxies(decision))


async def test_an_unused_proxy_vote_is_not_shown_beside_a_count_without_names(world):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "for"})
    await start(world, meeting, 9)
    await here(world, meeting, "dental")
    decision = accepted(await put(world, meeting, SECRETARY, first)).decision
    listed = await world.ask(find_show_of_hands, HandsQuery, SECRETARY, decision=decision)
    form = await world.look(lambda tx: find_count_form(tx, listed))
    entered = {form.name_field(choice): figure for choice, figure in zip(Choice, ("8", "2", ""), strict=True)}
    accepted(
        await world.do(record_count, RecordCount, SECRETARY, decision=decision, entered=entered, closes_for_chair=True)
    )
    brief = await world.brief(decision)
    assert (brief.outcome.votes_for, [seat.seat for seat in brief.seats if seat.voted]) == (8, [])


async def test_disowning_before_the_meeting_ends_the_proxy(world):
    meeting, first, _ = await plan(world)
    accepted(await lodge(world, meeting, {first: "against"}, is_rest_free=True))
    accepted(await world.do(disown_and_withdraw, DisownProxyVotes, DENTIST, meeting=meeting))
    assert not await world.look(lambda tx: tx.mandates(world.body))
    assert [row["to"] for row in await world.parcels("proxy-votes-disowned")] == [SECRETARY]


@pytest.mark.parametrize(("present", "is_disputed"), [(8, True), (9, False)])
async def test_disowning_afterwards_disputes_a_result_that_depends_on_it(world, tmp_path, present, is_disputed):
    meeting, first, _ = await plan(world)
    accepted(await lodge(world, meeting, {first: "for"}))
    await start(world, meeting, present)
    decision = await count_hands(world, meeting, first)
    accepted(await world.do(disown_and_withdraw, DisownProxyVotes, DENTIST, meeting=meeting))
    assert (await world.brief(decision)).status.is_disputed is is_disputed
    accepted(await world.do(deny, Deny, DENTIST, decision=decision, said=Denies.NOTHING))
    assert not (await world.brief(decision)).status.is_disputed
    assert not await audit(world, tmp_path)


@pytest.mark.parametrize("choice", ["for", "against", "abstain"])
async def test_with_secret_ballots_every_proxy_vote_gets_the_same_answer(world, choice):
    terms = terms_data()
    terms["ballots"]["shown"] = "never"
    await adopt(world, terms, meetings=())
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: choice})
    await start(world, meeting, 7)
    assert list_errors(await agree(world, meeting, first)) == {"consensus": "proxy-needs-vote"}


@pytest.mark.parametrize(("choice", "is_agreed"), [("for", True), ("abstain", True), ("against", False)])
async def test_seven_can_ratify_spending_by_consensus_unless_a_proxy_is_against(world, choice, is_agreed):
    decision, meeting, item = await plan_ratification(world, **SPENDING)
    accepted(await instruct(world, meeting, {item: choice}))
    await start(world, meeting, 7)
    assert isinstance(await ask_to_ratify(world, decision), FieldErrors) is not is_agreed
    assert (DENTIST in await list_receipted(world, decision)) is is_agreed


@pytest.mark.parametrize(("present", "waits"), [(6, True), (7, False)])
async def test_a_ratification_that_a_late_vote_decides_waits_for_the_member(world, tmp_path, present, waits):
    decision, meeting, item = await plan_ratification(world)
    await start(world, meeting, present)
    accepted(await lodge(world, meeting, {item: "for"}))
    assert accepted(await ask_to_ratify(world, decision, voted=True)).is_unconfirmed is waits
    if waits:
        assert await get_result(world, decision) == ("carried", "ratification")
        (entry,) = await world.look(lambda tx: tx.all(MeetingEntry, meeting=meeting))
        confirm = {"decisions": (entry.id,), "is_correct": True}
        refused(await world.do(answer_write_up, AnswerEntries, LEAD, **confirm), "not-asked-to-confirm")
        accepted(await world.do(answer_write_up, AnswerEntries, DENTIST, **confirm))
    assert await get_result(world, decision) == ("carried",)
    accepted(await world.do(deny, Deny, DENTIST, decision=decision, said=Denies.AGREEING))
    assert await get_result(world, decision) == (("carried", "ratification") if waits else ("carried",))
    assert not await audit(world, tmp_path)
