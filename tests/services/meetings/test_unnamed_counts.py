"""A show of hands can be recorded as three numbers, and no vote is then stored or shown in anyone's name."""

import pytest

from bot.rules.facts.record import Choice, Ruling, UnnamedCount
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.decisions.objections import Deny, deny
from bot.services.decisions.signature import _has_taken_part
from bot.services.meetings.attendance import ClearHands, HandsCleared, clear_hands
from bot.services.meetings.closing_votes import close_now
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.rules_input import load_facts
from bot.services.votes.proxies import AnswerProxy, GiveProxy, answer_proxy, give_proxy
from bot.services.votes.show_of_hands import ConsensusReply, store_count
from bot.views.meetings.show_of_hands import render_count_form
from bot.views.votes.explanation import render_sections
from storage.facts.around_meetings import Denies
from storage.facts.stating import StoredCount
from tests.support.services.meeting_world import close, here, look, matters
from tests.support.services.meetings.to_be_confirmed import (
    CARRIED,
    ENGLISH,
    LIVE,
    NO_DECISION,
    WAITING,
    call_next,
    casts,
    committed,
    declare,
    list_titles,
)
from tests.support.services.meetings.unnamed_counts import count, find_form, get_errors, get_minute, put_motion
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, refused
from tests.support.services.write_up_world import (
    MEMBERS,
    SPENDING,
    answer,
    audit,
    finish_meeting,
    get_result,
    start_write_up,
)
from tests.support.views.reading import read

LEAD = PEOPLE["lead"]


async def confirm_carried(world, decision):
    """These terms have no signatory, so spending that the secretary records needs a second person."""
    accepted(await answer(world, "lead", decision))
    assert (await get_result(world, decision))[0] == "carried"


async def list_told(world, kind):
    return sorted(message["to"] for message in await world.parcels(kind))


async def test_a_count_is_minuted_without_names_and_both_verifiers_recount_it(world, tmp_path):
    meeting = await start_write_up(world)
    decision = await put_motion(world, meeting)
    assert accepted(await count(world, decision, 8, 1, 2)).result == "carried"
    await finish_meeting(world, meeting)
    assert await world.look(lambda tx: (tx.ballots(decision), tx.recorded_votes(decision))) == ((), ())
    minute = await get_minute(world, meeting)
    assert minute.startswith("RESOLVED (8 for, 1 against, 2 abstentions): That we hold flu clinics.")
    assert "\n" not in minute
    brief = await world.brief(decision)
    details = "\n".join(read(render_sections(brief, brief.outcome, ENGLISH)))
    assert "8 for, 1 against" in details
    assert "Voted by show of hands. Recorded by" in details
    assert "did not vote" not in details.lower()
    assert not any(seat.voted for seat in brief.seats)
    assert await list_told(world, "write-up-receipt") == sorted(PEOPLE.values())
    assert await list_told(world, "counted") == []
    assert await audit(world, tmp_path) == ""


async def test_the_auditor_notices_a_count_that_is_not_the_one_that_was_decided(world, tmp_path):
    accepted(await count(world, await put_motion(world, await start_write_up(world)), 8, 4))

    def change(log):
        next(entry for entry in log if entry["type"] == "slack:count:recorded")["data"]["for"] = 4

    assert "the count without names is not the one in the log" in await audit(world, tmp_path, change)


async def test_the_numbers_are_checked_against_those_who_can_vote(world):
    decision = await put_motion(world, await start_write_up(world, seats=MEMBERS[:8]))
    assert get_errors(await count(world, decision, 7, 2, 1)) == {"for": "count-too-large"}
    assert get_errors(await count(world, decision, "", "0")) == {"for": "count-empty"}
    for typed in ("-1", "two", "1.5", "²", "1000"):
        assert get_errors(await count(world, decision, 5, typed)) == {"against": "count-not-a-number"}
    assert await world.look(lambda tx: tx.all(StoredCount, decision=decision)) == ()
    assert accepted(await count(world, decision, " 7", 2)).result == "carried"


async def test_the_figure_for_those_in_favour_is_required(world):
    decision = await put_motion(world, await start_write_up(world))
    assert get_errors(await count(world, decision, " ", 1)) == {"for": "count-empty"}
    assert accepted(await count(world, decision, 0, 12)).result == "lost"


@pytest.mark.parametrize(
    ("figures", "is_asked"),
    [((0, 1, 0), True), ((6, 4, 0), True), ((6, 5, 0), True), ((7, 0, 0), False), ((8, 1, 0), False),
     ((5, 5, 0), True), ((5, 6, 0), True), ((4, 7, 0), False), ((1, 2, 9), False)],
)  # fmt: skip
async def test_the_recorder_is_asked_only_if_the_missing_hands_could_change_the_result(world, figures, is_asked):
    """Twelve are present, and an ordinary motion needs seven, or a tie and the casting vote."""
    decision = await put_motion(world, await start_write_up(world))
    response = await count(world, decision, *figures, can_ask=True)
    if is_asked:
        (question,) = response.errors.values()
        assert (question.code, question.facts["missing"]) == ("count-incomplete", 12 - sum(figures))
        assert await world.look(lambda tx: tx.all(StoredCount, decision=decision)) == ()
    else:
        assert accepted(response).result == ("carried" if figures[0] >= 7 else "lost")


async def test_only_someone_who_runs_the_meeting_can_record_a_count(world):
    decision = await put_motion(world, await start_write_up(world))
    refused(await count(world, decision, 12, by=PEOPLE["dental"]), "hands-recorder")


async def test_at_a_live_meeting_everyone_in_the_count_is_told_at_once(world):
    decision = await put_motion(world, await start_write_up(world, LIVE))
    accepted(await count(world, decision, 12, by=LEAD))
    assert await list_told(world, "counted") == sorted(PEOPLE[seat] for seat in MEMBERS)


async def test_a_count_is_refused_once_anyone_has_voted_personally(world):
    decision = await put_motion(world, await start_write_up(world, LIVE))
    form = await find_form(world, decision)
    await world.vote(decision, "dental", Choice.AGAINST)
    assert await find_form(world, decision) is None
    refused(await count(world, decision, 11, form=form), "count-has-names")


async def test_a_count_for_other_people_than_were_shown_is_refused(world):
    meeting = await start_write_up(world, LIVE, MEMBERS[1:])
    decision = await put_motion(world, meeting)
    form = await find_form(world, decision)
    accepted(await here(world, meeting, MEMBERS[0]))
    refused(await count(world, decision, 9, form=form), "count-changed")


@pytest.mark.parametrize("change", ["vote", "arrival", "ruling"])
async def test_an_open_count_must_be_entered_again_if_the_voters_change(world, change):
    meeting = await start_write_up(world, LIVE, MEMBERS[1:])
    decision = await put_motion(world, meeting)
    assert accepted(await count(world, decision, 7, closes=False)).result == ""
    if change == "vote":
        await world.vote(decision, "dental", Choice.AGAINST)
    elif change == "arrival":
        accepted(await here(world, meeting, MEMBERS[0]))
    else:
        item = (await matters(world, meeting))[0].id
        declared = await world.do(
            declare_on_item, DeclareOnItem, PEOPLE["dental"], item=item, kind="personal", nature="Kin"
        )
        accepted(await world.do(rule_on_item, RuleOnItem, LEAD, conflict=declared.conflict, ruling=Ruling.SPEAK))
    refused(await close(world, decision), "count-changed")
    accepted(await world.do(clear_hands, ClearHands, SECRETARY, decision=decision))
    assert accepted(await close(world, decision)).votes_against == (change == "vote")


async def test_a_count_that_is_entered_again_replaces_the_first(world, tmp_path):
    decision = await put_motion(world, await start_write_up(world))
    accepted(await count(world, decision, 2, 10, closes=False))
    accepted(await world.do(clear_hands, ClearHands, SECRETARY, decision=decision))
    assert accepted(await count(world, decision, 10, 2)).result == "carried"
    rows = await world.look(lambda tx: tx.all(StoredCount, decision=decision))
    assert [(row.votes_for, row.votes_against) for row in rows] == [(2, 10), (0, 0), (10, 2)]
    assert await audit(world, tmp_path) == ""


async def test_a_tie_goes_to_the_casting_vote(world, tmp_path):
    decision = await put_motion(world, await start_write_up(world))
    assert accepted(await count(world, decision, 6, 6)).result == "tied"
    accepted(await casts(world, decision, Choice.FOR))
    accepted(await answer(world, "lead", decision))
    assert await get_result(world, decision) == CARRIED
    assert await audit(world, tmp_path) == ""


async def test_late_spending_with_no_signatory_is_to_be_confirmed_even_if_the_chair_counts_it(world):
    decision = await put_motion(world, await start_write_up(world), **SPENDING)
    accepted(await count(world, decision, 11, 1, by=LEAD))
    assert (await get_result(world, decision), await committed(world)) == (WAITING, 0)
    accepted(await answer(world, "gp", decision))
    assert (await get_result(world, decision), await committed(world)) == (CARRIED, 6000)


async def test_a_unanimous_count_that_is_too_small_may_have_been_a_consensus(world):
    decision = await put_motion(world, await start_write_up(world, LIVE, MEMBERS[:7]), **SPENDING)
    asked = await count(world, decision, 8, consensus=ConsensusReply.UNANSWERED)
    assert get_errors(asked) == {"was_consensus": "unanimous-but-short"}
    accepted(await count(world, decision, 8, consensus=ConsensusReply.YES))
    await confirm_carried(world, decision)
    assert await world.look(lambda tx: tx.all(StoredCount, decision=decision)) == ()


async def test_names_are_asked_for_if_an_awaited_ruling_matters(world):
    meeting = await start_write_up(world, LIVE)
    decision = await put_motion(world, meeting, **SPENDING)
    item = (await matters(world, meeting))[0].id
    accepted(await world.do(declare_on_item, DeclareOnItem, PEOPLE["dental"], item=item, kind="personal", nature="Kin"))
    (problem,) = (await count(world, decision, 9, 3)).errors.values()
    assert ENGLISH.field_error(problem, None) == (
        "Choose Record names. Without names the result is uncertain, because a ruling on an interest is awaited."
    )
    accepted(await count(world, decision, 10, 2))
    await confirm_carried(world, decision)


@pytest.mark.parametrize(("figures", "is_disputed"), [((9, 3), True), ((10, 2), False), ((12, 0), False)])
async def test_an_absence_disputes_the_result_only_if_that_hand_could_change_it(world, figures, is_disputed):
    """Spending needs 9 of the 12 members."""
    decision = await put_motion(world, await start_write_up(world, LIVE), **SPENDING)
    accepted(await count(world, decision, *figures))
    await confirm_carried(world, decision)
    denied = accepted(await world.do(deny, Deny, PEOPLE["dental"], decision=decision, said=Denies.ABSENT))
    assert denied.disputed is is_disputed


async def test_a_free_proxy_is_in_the_count_and_an_instructed_one_is_added(world, tmp_path):
    meeting = await start_write_up(world, LIVE, MEMBERS[:-2])
    decision = await put_motion(world, meeting)
    for giver, holder, instruction in ((MEMBERS[-1], "lead", None), (MEMBERS[-2], "gp", Choice.AGAINST)):
        facts = {"decision": decision, "holder_person": PEOPLE[holder], "instruction": instruction}
        proxy = accepted(await world.do(give_proxy, GiveProxy, PEOPLE[giver], **facts)).proxy
        accepted(await world.do(answer_proxy, AnswerProxy, PEOPLE[holder], proxy=proxy, accept=True))
    shown = "\n".join(read(render_count_form(await find_form(world, decision), {}, ENGLISH)))
    assert "10 present can vote, and 1 by free proxy.\nLeave out 1 instructed proxy" in shown
    assert get_errors(await count(world, decision, 9, 3)) == {"for": "count-too-large"}
    assert accepted(await count(world, decision, 9, 2)).result == "carried"
    assert (await get_minute(world, meeting)).startswith("RESOLVED (9 for, 3 against)")
    assert [seat.seat for seat in (await world.brief(decision)).seats if seat.voted] == [MEMBERS[-2]]
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("figures", "warned"), [((9, 3), [LEAD]), ((10, 2), [])])
async def test_the_chair_is_warned_of_a_late_interest_if_that_hand_could_have_been_decisive(world, figures, warned):
    meeting = await start_write_up(world, LIVE)
    accepted(await count(world, await put_motion(world, meeting, **SPENDING), *figures))
    await declare(world, meeting, PEOPLE["dental"])
    assert await list_told(world, "interest-after-decision") == warned


async def test_no_one_in_a_count_can_sign_for_it(world):
    decision = await put_motion(world, await start_write_up(world, LIVE, MEMBERS[1:]), **SPENDING)
    accepted(await count(world, decision, 9))
    facts = await world.look(lambda tx: load_facts(tx, tx.decision(decision)))
    assert [_has_taken_part(facts, PEOPLE[seat]) for seat in MEMBERS] == [False] + [True] * 10


async def test_the_minutes_know_that_a_member_with_an_interest_took_part(world):
    meeting = await start_write_up(world, LIVE)
    await declare(world, meeting, PEOPLE["dental"])
    accepted(await count(world, await put_motion(world, meeting), 9))
    (motion,) = [motion for item in (await look(world, meeting)).items for motion in item.put]
    assert motion.took_part == set(PEOPLE.values())


async def test_a_stored_count_that_does_not_fit_decides_nothing_and_goes_on_the_next_agenda(world, tmp_path):
    meeting = await start_write_up(world)
    decision, following = await put_motion(world, meeting, **SPENDING), await call_next(world)

    def close_unchecked(tx, _command):
        motion, item = tx.decision(decision), tx.item(tx.tabled(decision).item)
        store_count(tx, motion, UnnamedCount(votes_for=13))
        return close_now(tx, load_meeting(tx, meeting), motion, item, tx.now())

    await world.do(close_unchecked, ClearHands, SECRETARY, decision=decision)
    await finish_meeting(world, meeting)
    assert (await get_result(world, decision), await committed(world)) == (NO_DECISION, 0)
    minute = await get_minute(world, meeting)
    assert minute.startswith("NO DECISION")
    assert "The count has more votes (13) than could be cast (12)." in minute
    assert await list_titles(world, following) == [(await matters(world, meeting))[0].title]
    assert await audit(world, tmp_path) == ""


async def test_a_closed_decision_takes_a_new_count(world):
    decision = await put_motion(world, await start_write_up(world))
    accepted(await count(world, decision, 8, 4))

    def correct(tx, _command):
        store_count(tx, tx.decision(decision), UnnamedCount(votes_for=9, votes_against=3))
        return HandsCleared(decision=decision)

    await world.do(correct, ClearHands, SECRETARY, decision=decision)
    assert (await world.look(lambda tx: load_facts(tx, tx.decision(decision)))).unnamed.figures == (9, 3, 0)
