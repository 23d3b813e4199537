"""The Chair can extend a vote once, by up to a week, while someone has yet to vote."""

import asyncio
import copy
from datetime import UTC, datetime, timedelta

import pytest

from bot.rules.facts.findings import Refusal, Result
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.declaring_and_ruling import DeclareConflict, declare_conflict
from bot.services.decisions.closing import Closed, NotDue
from bot.services.decisions.editing import ExtendVote, VoteExtended, extend_vote
from bot.services.decisions.spending_flags import SayMoney, say_money
from bot.services.reminders.calendars import _list_deadlines
from bot.text import words
from bot.views.decisions.card import card
from bot.views.decisions.status import list_events
from tests.support.services.participation.routes import name_deputy
from tests.support.services.reminded import goes_to
from tests.support.services.world import COLLEAGUE, DEADLINE, PEOPLE, SEATS, SECRETARY, Query, refused, terms_data
from tests.support.services.write_up_world import audit

LEAD, GP = PEOPLE["lead"], PEOPLE["gp"]
LATER = DEADLINE + timedelta(days=3)


async def extend(world, decision, until=LATER, by=LEAD):
    return await world.do(extend_vote, ExtendVote, by, decision=decision, date=f"{until:%F}", time=f"{until:%R}")


async def adopt_with(world, change):
    terms = copy.deepcopy(terms_data())
    change(terms)
    world.body = (await world.adopt(key="other", channel="C2", terms=terms)).body


async def list_problems(world):
    return (await world.ask(verify, VerifyQuery)).problems


async def test_votes_are_kept_and_both_verifiers_follow_the_new_deadline(either, tmp_path):
    decision = await either.opened()
    await either.votes(decision, SEATS[:8])
    assert isinstance(await extend(either, decision), VoteExtended)
    assert sorted(message["to"] for message in await either.reminders()) == [PEOPLE[seat] for seat in SEATS[8:]]
    assert "extended the deadline" in str(card(await either.brief(decision), words()).blocks)

    assert isinstance(await either.close(decision, DEADLINE), NotDue)
    await either.vote(decision, SEATS[8])
    assert isinstance(await either.close(decision, LATER), Closed)
    brief = await either.brief(decision)
    assert (brief.outcome.result, brief.outcome.votes_for, brief.decision.closed_at) == (Result.CARRIED, 9, LATER)
    assert any(event.startswith("Deadline extended by") for event in list_events(brief, words()))
    assert (await list_problems(either), await audit(either, tmp_path)) == ((), "")


@pytest.mark.parametrize(("minutes", "is_allowed"), [(-1, 0), (0, 0), (1, 1), (10079, 1), (10080, 1), (10081, 0)])
async def test_the_new_deadline_is_later_by_up_to_a_week(world, minutes, is_allowed):
    result = await extend(world, await world.opened(), DEADLINE + timedelta(minutes=minutes))
    assert isinstance(result, VoteExtended if is_allowed else FieldErrors)


async def test_a_week_keeps_its_time_of_day_when_the_clocks_change(world):
    world.now = datetime(2027, 3, 22, 9, tzinfo=UTC)
    decision = await world.opened(date="2027-03-26", time="17:00")
    assert isinstance(await extend(world, decision, datetime(2027, 4, 2, 17, 1, tzinfo=UTC)), FieldErrors)
    assert (await extend(world, decision, datetime(2027, 4, 2, 17, tzinfo=UTC))).closes_at.startswith("2027-04-02T16")


async def test_a_maximum_in_the_terms_is_kept(world):
    await adopt_with(
        world,
        lambda terms: terms["channels"]["remote"].update(
            open_for={"at_least_days": 1, "at_most_days": 9, "reading": "open-for-an-hour"}
        ),
    )
    latest = world.now + timedelta(days=9)
    full = await world.opened(date=f"{latest:%F}", time=f"{latest:%R}", title="Desks", text="That we buy desks.")
    refused(await extend(world, full, latest + timedelta(minutes=1)), "open-for-the-maximum", "3.2.6")
    decision = await world.opened()
    assert isinstance(await extend(world, decision, latest + timedelta(minutes=1)), FieldErrors)
    assert isinstance(await extend(world, decision, latest), VoteExtended)


async def test_it_is_extended_only_once_and_no_clause_is_blamed(world):
    decision = await world.opened()
    await extend(world, decision)
    refused(await extend(world, decision, LATER + timedelta(days=1)), "extended-already", "")
    assert not (await world.brief(decision, LEAD)).reader.extends


async def test_it_is_not_extended_once_everyone_has_voted(world):
    decision = await world.opened()
    await world.votes(decision, SEATS[:11])
    assert (await world.brief(decision, LEAD)).reader.extends
    await world.vote(decision, SEATS[11])
    refused(await extend(world, decision), "no-vote-outstanding", "")


async def test_it_is_too_late_from_the_moment_of_the_deadline(world):
    decision = await world.opened()
    world.now = DEADLINE
    assert isinstance(await extend(world, decision), Refusal)
    other = await world.opened(date="2026-12-09", title="Desks", text="That we buy desks.")
    world.now = datetime(2026, 12, 9, 16, 59, 59, tzinfo=UTC)
    assert isinstance(await extend(world, other, world.now + timedelta(days=1)), VoteExtended)


async def test_two_extensions_and_a_vote_at_once_lose_nothing(either):
    decision = await either.opened()
    await either.votes(decision, SEATS[:8])
    either.now = DEADLINE - timedelta(seconds=1)
    first, second, _ = await asyncio.gather(
        extend(either, decision), extend(either, decision), either.vote(decision, SEATS[8])
    )
    assert sorted(type(result).__name__ for result in (first, second)) == ["Refusal", "VoteExtended"]
    await either.close(decision, LATER)
    assert (await either.brief(decision)).outcome.votes_for == 9


async def test_the_next_officer_extends_it_if_the_chair_has_an_interest(world):
    decision = await world.opened()
    refused(await extend(world, decision, by=SECRETARY), "not-extending", "")
    await world.do(declare_conflict, DeclareConflict, LEAD, decision=decision, kind="personal", nature="Her practice")
    refused(await extend(world, decision), "not-extending", "")
    assert (await world.brief(decision, SECRETARY)).reader.extends
    assert isinstance(await extend(world, decision, by=SECRETARY), VoteExtended)


async def test_the_deputy_of_a_chair_who_is_away_extends_it(world):
    await name_deputy(world, COLLEAGUE, first="2026-11-24", last="2026-12-31")
    decision = await world.opened()
    refused(await extend(world, decision, by=GP), "not-extending", "")
    assert (await world.brief(decision, COLLEAGUE)).reader.extends
    assert isinstance(await extend(world, decision, by=COLLEAGUE), VoteExtended)


async def test_reminders_and_calendars_follow_the_new_deadline(world):
    decision = await world.opened()
    await world.votes(decision, SEATS[:11])
    await goes_to(world, DEADLINE - timedelta(hours=4))
    await extend(world, decision)
    await goes_to(world, LATER - timedelta(hours=4))
    assert [message["data"]["slot"] for message in await world.reminders()] == ["1d", "more-time", "1d"]
    (entry,) = await world.look(lambda tx: list(_list_deadlines(tx, tx.body(world.body), GP)))
    assert (entry.at, entry.sequence) == (LATER, 1)


async def test_the_chair_is_told_if_it_will_miss_the_meeting_that_was_to_ratify_it(world):
    decision = await world.opened(date="2026-12-08")
    assert (await extend(world, decision, datetime(2026, 12, 11, 17, tzinfo=UTC))).passed_meeting.startswith(
        "2026-12-10"
    )


async def test_reported_spending_can_be_extended_and_still_verifies(world):
    decision = await world.opened(
        title="Parking", text="That we ask for parking.", decision_class="ordinary", amount=""
    )
    await world.do(say_money, SayMoney, GP, decision=decision, reason="It needs new signs.")
    assert isinstance(await extend(world, decision), VoteExtended)
    await world.close(decision, LATER)
    assert await list_problems(world) == ()


async def test_an_extension_that_the_log_does_not_have_is_reported(world):
    decision = await world.opened()
    await world.do(lambda tx, _: tx.update_decision(decision, chair_extended_by=LEAD), Query, LEAD)
    assert "cluster-2026-1: its extension is not what the log says" in await list_problems(world)
