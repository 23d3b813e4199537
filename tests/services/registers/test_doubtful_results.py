"""The doctor lists results that faults of earlier releases could have changed. These tests store them as those did."""

import copy
from dataclasses import replace
from datetime import timedelta

import pytest

from bot.cli.doctor.records import check_results
from bot.rules.facts.record import Choice, Ruling
from bot.services.decisions.opening import take_back
from bot.services.meetings.ratification import Ratify, check_answer, store_answer
from bot.services.registers.release_checks import Doubt, ReleaseCheckQuery, list_doubtful_results
from storage.facts import Step, StepKind
from tests.model.counting import PCPG
from tests.model.replay import replay
from tests.services.meetings.helpers.ratification_roll import carry, convene
from tests.support.services.meeting_world import LEAD
from tests.support.services.meetings.roll import assert_verifies
from tests.support.services.world import FILL, SEATS, Query, terms_data

VAN = "Dental van"
START_VOTE = ["start_vote", "d1", VAN, "financial", 6000, False]


async def list_problems(world):
    return [remark.said for remark in await check_results(world.store, await world.store.bodies())]


def list_doubts_after(life, person, write):
    def service(tx, _):
        write(tx, tx.decision(life.ids[life.decisions["d1"]]))
        tx.log(life.body, "slack:test:written", {})

    life.database.run(service, Query, person)
    tx = life.database.read()
    results = list_doubtful_results(tx, ReleaseCheckQuery(act=tx.act, body=life.body))
    return [(result.doubt, result.name) for result in results]


@pytest.mark.parametrize(("present", "voted", "listed"), [(8, True, 1), (9, True, 0), (8, False, 0)])
async def test_a_ratification_by_too_few_votes_stands_and_is_listed(world, present, voted, listed):
    def ratify_as_released(tx, command):
        checked = check_answer(tx, command)
        answer = replace(checked.answer, vote=replace(checked.answer.vote, voted=voted))
        return store_answer(tx, replace(checked, answer=answer))

    decision, meeting = await carry(world)
    await convene(world, meeting, present)
    await world.do(ratify_as_released, Ratify, LEAD, decision=decision, ratified=True, declared="Asked at the start.")
    outcome = (await world.brief(decision)).outcome
    assert (outcome.result, outcome.waiting_for) == ("carried", {"signature"})
    await assert_verifies(world)
    problem = "cluster-2026-1 was ratified by a vote with no one against, but with too few in favour."
    assert await list_problems(world) == [problem] * listed


@pytest.mark.parametrize(("is_old", "in_favour", "listed"), [(True, 6, 1), (True, 7, 0), (False, 6, 0)])
async def test_a_vote_between_meetings_that_a_majority_of_voters_decides_is_listed(world, is_old, in_favour, listed):
    data = copy.deepcopy(dict(terms_data()))
    if is_old:
        blank = next(blank for blank in data["blanks"] if blank["name"] == "majority_of")
        blank["answers"][1]["instead"] = {"classes.ordinary.vote.rule.of": "votes_cast"}
    world.body = ""
    await world.adopt(key="valley", channel="C0VALLEY", terms=data, fill={**FILL, "majority_of": "votes"})
    decision = await world.opened(decision_class="ordinary", amount="", title="Rota", text="Agree the rota.")
    await world.votes(decision, SEATS[:in_favour])
    assert len(await list_problems(world)) == is_old
    await world.close(decision)
    assert ["majority of those who vote" in problem for problem in await list_problems(world)] == [True] * listed


@pytest.mark.parametrize(
    ("seat", "person", "is_vice_chair_ruled_out", "listed"),
    [
        (PCPG.chair, f"{PCPG.chair}-deputy", False, 1),
        (PCPG.chair, f"{PCPG.chair}-deputy", True, 0),
        (PCPG.vice_chair, PCPG.vice_chair, False, 0),
    ],
)
def test_a_casting_vote_that_a_deputy_took_from_the_vice_chair_is_listed(seat, person, is_vice_chair_ruled_out, listed):
    def cast(tx, decision):
        step = {"kind": StepKind.CASTING, "seat": seat, "person": person, "choice": Choice.FOR}
        tx.add(Step(team=decision.team, decision=decision.id, at=tx.now(), **step))

    steps = [["add_item", VAN], ["open_meeting", [], [PCPG.chair], []]]
    if is_vice_chair_ruled_out:
        steps += [["declare", VAN, PCPG.vice_chair], ["rule", VAN, PCPG.vice_chair, "no-part"]]
        steps += [["hand_over", VAN, "cluster-lead"]]
    steps += [["put_motion", "d1", VAN, None, False], ["vote", "for", ["cluster-lead"]]]
    steps += [["vote", "against", ["head-of-partnerships"]], ["close_vote"]]
    assert list_doubts_after(replay("pcpg", steps), person, cast) == [(Doubt.DEPUTY_ENDED_TIE, person)] * listed


@pytest.mark.parametrize(("ruling", "hours_ago", "listed"), [("no-part", 0, 1), ("no-part", 1, 0), ("may-vote", 0, 0)])
def test_a_ruling_by_someone_who_was_already_ruled_out_is_listed(ruling, hours_ago, listed):
    def rule(tx, decision):
        conflict = next(conflict for conflict in tx.conflicts(decision.id) if conflict.declared_by == "lead")
        tx.rule_conflict(conflict.id, Ruling.TAKE_PART, "gp", tx.now() - timedelta(hours=hours_ago))

    life = replay(
        "cluster", [START_VOTE, ["declare", VAN, "gp"], ["rule", VAN, "gp", ruling], ["declare", VAN, "lead"]]
    )
    assert list_doubts_after(life, "gp", rule) == [(Doubt.RULER_RULED_OUT, "gp")] * listed


@pytest.mark.parametrize(("person", "listed"), [("lead", 1), ("lead-2", 0), ("secretary", 0)])
def test_a_vote_withdrawn_by_someone_who_had_left_is_listed(person, listed):
    life = replay("cluster", [START_VOTE, ["replace_member", "lead", "lead-2"]])
    doubts = list_doubts_after(life, person, lambda tx, decision: take_back(tx, decision, by=person, reason="No need"))
    assert doubts == [(Doubt.WITHDRAWN_BY_LEAVER, person)] * listed


def test_a_vote_withdrawn_before_leaving_is_not_listed():
    life = replay("cluster", [START_VOTE, ["withdraw"], ["replace_member", "lead", "lead-2"]])
    assert list_doubts_after(life, "secretary", lambda *_: None) == []
