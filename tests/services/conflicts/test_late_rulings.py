"""A declared interest on which nobody ruled before the close: the result waits for the ruling, or does not need it."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.briefs.explanation import ExplainQuery, VerifyQuery, explain, verify
from bot.services.briefs.search import LogQuery
from bot.services.conflicts.declaring_and_ruling import ConflictRuled
from bot.services.decisions.reminders import Remind, remind
from bot.services.decisions.signature import Sign, Signed, sign
from bot.services.duties.home import HomeQuery, home_of
from bot.services.duties.tasks import owed_by
from tests.services.conflicts.helpers.late_rulings import OTHERS, closed
from tests.services.decisions.helpers.casting import gives
from tests.support.services.alternates.alternates import answer as answer_nomination
from tests.support.services.alternates.alternates import nominate
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.deciding import with_casting_vote
from tests.support.services.meetings.following import prompted
from tests.support.services.shown import list_log_lines
from tests.support.services.world import COLLEAGUE, DEADLINE, MEETING, PEOPLE, SECRETARY, SIGNATORY, refused

LATER = DEADLINE + timedelta(hours=1)


async def outcome(world, decision):
    return (await world.brief(decision)).outcome


async def whole(world, decision):
    """Whether the log and every outcome are as they were announced."""
    explained = await world.ask(explain, ExplainQuery, ref_or_id=decision)
    return explained.announced_equals_replay, (await world.ask(verify, VerifyQuery)).problems


async def waits(world, who):
    home = await world.ask(home_of, HomeQuery, PEOPLE.get(who, who))
    return [wait.act for wait in home.waits if wait.ref.startswith("cluster-2026")]


@pytest.mark.parametrize(
    ("ruling", "result", "waiting", "needed"),
    [
        (Ruling.TAKE_PART, "carried", {"ratification", "signature"}, (9, 9, 12)),
        (Ruling.SPEAK, "lost", set(), (8, 9, 11)),
        (Ruling.WITHDRAW, "lost", set(), (8, 9, 11)),
    ],
)
async def test_nine_of_twelve_with_an_unruled_conflict_are_carried_or_lost_by_the_ruling(
    either, ruling, result, waiting, needed
):
    world = either
    decision, conflict, announced = await closed(world, 8)
    assert (announced.result, announced.waiting_for) == ("undetermined", ("ruling",))
    assert await world.parcels("signature-request") == []
    asked = [p for p in await world.parcels("conflict-ruling") if p["key"].count("closed")]
    assert [p["to"] for p in asked] == [PEOPLE["lead"]]
    world.now = LATER
    assert isinstance(await rule(world, conflict, ruling), ConflictRuled)
    now = await outcome(world, decision)
    assert (now.result, now.waiting_for) == (result, waiting)
    assert (now.votes_for, now.needed, now.base) == needed
    (given,) = await world.parcels("ruling-given")
    assert (given["data"]["by"], given["data"]["of_seat"]) == (PEOPLE["lead"], "dental")
    assert [p["to"] for p in await world.parcels("ruled-after-close")] == [PEOPLE["dental"]]
    assert [p["to"] for p in await world.parcels("signature-request")] == [SIGNATORY] * (result == "carried")
    assert (await world.brief(decision)).decision.outcome.result == "undetermined"
    assert await whole(world, decision) == (True, ())


@pytest.mark.parametrize("is_ruled", [False, True])
async def test_the_same_words_put_a_vote_again_only_until_a_ruling_carries_it(world, is_ruled):
    decision, conflict, _ = await closed(world, 8)
    if is_ruled:
        await rule(world, conflict, Ruling.TAKE_PART)
    first = await world.look(lambda tx: tx.decision(decision))
    second = await world.opened(
        text=first.text, matter=first.matter, date=str(world.now.date() + timedelta(days=7)), can_ask=False
    )
    assert await world.look(lambda tx: tx.decision(second).again_of) == (None if is_ruled else decision)


async def test_every_ballot_stays_and_the_result_says_whose_is_not_counted(world):
    decision, conflict, _ = await closed(world, 8)
    await rule(world, conflict, Ruling.SPEAK)
    assert len(await world.look(lambda tx: tx.ballots(decision))) == 9
    seat = next(one for one in (await world.brief(decision)).seats if one.seat == "dental")
    assert (seat.recused, seat.voted, seat.not_counted) == (True, None, "recused")


async def test_a_carried_decision_is_then_signed_and_put_to_the_next_meeting(world):
    decision, conflict, _ = await closed(world, 8)
    await rule(world, conflict, Ruling.TAKE_PART)
    assert isinstance(await world.do(sign, Sign, SIGNATORY, decision=decision, signed=True), Signed)
    assert await prompted(world, MEETING) == 1
    assert await whole(world, decision) == (True, ())


@pytest.mark.parametrize(("others", "result"), [(7, "lost"), (9, "carried")])
async def test_where_no_ruling_could_change_the_result_it_stands_and_none_is_taken(either, others, result):
    world = either
    decision, conflict, announced = await closed(world, others)
    assert announced.result == result
    found = {one.code: one for one in (await outcome(world, decision)).findings}
    assert (found["ruling-missing"].clause, found["ruling-missing"].facts["seats"]) == ("3.2.7", ("dental",))
    world.now = LATER
    refused(await rule(world, conflict), "decision-closed")
    assert "rule-after-close" not in await waits(world, "lead")
    assert all("closed" not in message["key"] for message in await world.parcels("conflict-ruling"))
    assert await whole(world, decision) == (True, ())


async def test_whoever_is_asked_to_rule_hears_of_the_close_with_that_question_alone(world):
    await closed(world, 8)
    asked = [one["to"] for one in await world.parcels("conflict-ruling") if "closed" in one["key"]]
    told = [one["to"] for one in await world.parcels("result-notice")]
    assert asked == [PEOPLE["lead"]]
    assert SECRETARY in told
    assert PEOPLE["lead"] not in told


async def test_a_ruling_after_the_close_is_given_once_and_by_nobody_else(world):
    decision, conflict, _ = await closed(world, 8)
    for who in ("gp", SECRETARY, SIGNATORY):
        refused(await rule(world, conflict, who=who), "not-presiding", "3.2.7")
    refused(await rule(world, conflict, who="dental"), "ruling-own-conflict", "3.2.7")
    assert (await outcome(world, decision)).result == "undetermined"
    await rule(world, conflict, Ruling.TAKE_PART)
    refused(await rule(world, conflict, Ruling.SPEAK), "decision-closed")
    assert (await outcome(world, decision)).result == "carried"


async def test_between_the_deadline_and_the_close_there_is_no_ruling(world):
    decision = await world.opened()
    await world.votes(decision, OTHERS[:8])
    conflict = await declare(world, decision, "dental")
    await world.vote(decision, "dental")
    world.now = DEADLINE
    refused(await rule(world, conflict), "decision-closed")
    await world.close(decision)
    assert isinstance(await rule(world, conflict), ConflictRuled)
    assert await whole(world, decision) == (True, ())


async def test_of_two_the_result_follows_with_the_last_that_matters(world):
    """Medicines did not vote: 9 of 12 or of 11 are enough. Without Dental, 8 are not."""
    decision = await world.opened()
    await world.votes(decision, OTHERS[:8])
    dental = await declare(world, decision, "dental")
    medicines = await declare(world, decision, "medicines")
    await world.vote(decision, "dental")
    announced = await world.close(decision)
    assert announced.result == "undetermined"
    await rule(world, medicines, Ruling.TAKE_PART)
    assert (await outcome(world, decision)).waiting_for == {"ruling"}
    refused(await rule(world, medicines, Ruling.SPEAK), "decision-closed")
    await rule(world, dental, Ruling.SPEAK)
    assert (await outcome(world, decision)).result == "lost"
    assert await whole(world, decision) == (True, ())


async def test_it_waits_in_the_register_on_the_page_of_whoever_is_to_rule_and_among_the_duties(world):
    decision, conflict, _ = await closed(world, 8)

    async def stands():
        (line,) = await world.ask(list_log_lines, LogQuery, PEOPLE["lead"])
        body = await world.look(lambda tx: tx.body(world.body))
        owed = await world.look(lambda tx: owed_by(tx, body, world.now, world.now + timedelta(days=30)))
        duties = [one for one in owed if one.key == f"rule-on-conflict:{decision}:{conflict.conflict}"]
        return (
            line.outcome.waiting_for,
            await waits(world, "lead"),
            [(one.owners, one.clause, one.to_rule.seat) for one in duties],
        )

    waiting, acts, duties = await stands()
    assert (waiting, duties) == ({"ruling"}, [((PEOPLE["lead"],), "3.2.7", "Dental Collaborative Lead")])
    assert "rule-after-close" in acts
    await rule(world, conflict, Ruling.SPEAK)
    waiting, acts, duties = await stands()
    assert (waiting, duties) == (set(), [])
    assert "rule-after-close" not in acts


@pytest.mark.parametrize(("ruling", "result"), [(Ruling.TAKE_PART, "carried"), (Ruling.SPEAK, "lost")])
async def test_an_alternates_own_conflict_is_ruled_on_after_the_close_as_well(either, ruling, result):
    """7 of 12 with the alternate; 6 of 12 without, for the seat stays in the count."""
    world = either
    decision = await world.opened(decision_class="ordinary", amount="")
    await answer_nomination(world, await nominate(world, decision))
    await world.votes(decision, OTHERS[:6])
    await world.vote(decision, "development-manager", Choice.AGAINST)
    await world.vote(decision, COLLEAGUE)
    conflict = await declare(world, decision, COLLEAGUE)
    assert (await world.close(decision)).result == "undetermined"
    await rule(world, conflict, ruling)
    now = await outcome(world, decision)
    assert (now.result, now.base, now.votes_for) == (result, 12, 7 if result == "carried" else 6)
    assert await whole(world, decision) == (True, ())


@pytest.mark.parametrize(("ruling", "voter"), [(Ruling.TAKE_PART, "lead"), (Ruling.WITHDRAW, "gp")])
async def test_a_casting_vote_leaves_the_chair_only_when_they_are_ruled_out(world, ruling, voter):
    """The Vice Chair, who rules, must not gain the casting vote by leaving the interest unanswered."""
    await with_casting_vote(world)
    decision = await world.opened(decision_class="ordinary", amount="")
    await world.votes(decision, ("gp", "pharmacy", "ahp"))
    await world.votes(decision, ("nursing", "medicines", "optometry"), Choice.AGAINST)
    await world.vote(decision, "lead", Choice.ABSTAIN)
    conflict = await declare(world, decision, "lead")
    assert (await world.close(decision)).waiting_for == ("casting-vote",)
    assert [message["to"] for message in await world.parcels("casting-request")] == [PEOPLE["lead"]]
    refused(await gives(world, decision, "gp"), "not-the-casting-voter")
    refused(await gives(world, decision), "casting-awaits-ruling")
    await rule(world, conflict, ruling, who="gp")
    assert (await world.parcels("casting-request"))[-1]["to"] == PEOPLE[voter]
    await gives(world, decision, voter)
    assert (await outcome(world, decision)).result == "carried"
    assert await whole(world, decision) == (True, ())


async def test_whoever_is_to_rule_is_reminded_a_day_before_the_close_unless_it_is_done(world):
    decision = await world.opened()
    dental = await declare(world, decision, "dental")
    await rule(world, await declare(world, decision, "gp"), Ruling.TAKE_PART)
    world.now = DEADLINE - timedelta(days=1)
    await world.do(remind, Remind, "", decision=decision)
    reminders = [p for p in await world.parcels("conflict-ruling") if p["reminder"]]
    assert [(p["to"], p["data"]["conflict"]) for p in reminders] == [(PEOPLE["lead"], dental.conflict)]
