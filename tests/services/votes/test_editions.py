"""A decision is counted by the rules of the day on which it opened, however they were put right since."""

from copy import deepcopy

import pytest

from bot.rules.facts.findings import Result
from bot.rules.facts.record import EDITION, FIRST_EDITION, Choice
from bot.services.briefs.explanation import ExplainQuery, VerifyQuery, explain, verify
from tests.support.services.deciding import TALKS, adopt
from tests.support.services.world import DEADLINE, FILL, PEOPLE, Query, terms_data


@pytest.fixture
async def shareholders(world):
    """The lead has sixty shares of seventy-one; the rule asks for a majority of the votes cast, and names no weight."""
    terms = deepcopy(terms_data())
    terms["ballots"] |= {"by": "shares"}
    for seat in terms["seats"]:
        seat["weights"] = {"shares": 60 if seat["id"] == "lead" else 1}
    terms["classes"][0]["vote"]["rule"] = {"count": "for", "more_than": "1/2", "of": "votes_cast"}
    terms["blanks"] = [one for one in terms["blanks"] if one["name"] != "majority"]
    fill = {name: value for name, value in FILL.items() if name != "majority"}
    return await adopt(world, terms, channel=TALKS, seats=PEOPLE, fill=fill)


async def carried_by_the_lead(world, edition):
    """How a vote ends that the lead alone is for, opened when these rules of counting held."""
    decision = await world.opened(decision_class="ordinary", amount="")
    if edition != EDITION:
        await world.do(lambda tx, _: tx.update_decision(decision, edition=edition), Query, "U00")
    await world.votes(decision, ["lead"])
    await world.votes(decision, ["gp", "pharmacy", "dental", "optometry", "nursing", "ahp"], Choice.AGAINST)
    return decision, await world.close(decision)


async def test_what_opens_today_is_counted_by_todays_rules(shareholders):
    _, closed = await carried_by_the_lead(shareholders, EDITION)
    assert (closed.result, closed.votes_for, closed.votes_against) == (Result.CARRIED, 60, 6)


async def test_what_opened_before_is_counted_as_it_was_and_proved_so(shareholders):
    decision, closed = await carried_by_the_lead(shareholders, FIRST_EDITION)
    assert closed.result is Result.LOST
    explanation = await shareholders.ask(explain, ExplainQuery, ref_or_id=decision)
    assert explanation.announced_equals_replay
    assert (await shareholders.ask(verify, VerifyQuery, body=None)).problems == ()
    assert shareholders.now >= DEADLINE
