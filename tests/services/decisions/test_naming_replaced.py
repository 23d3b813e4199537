"""A vote, its requests and its signature name the decision in force that it would replace."""

import pytest

from bot.rules.facts.record import Choice
from bot.services.decisions.signature import Sign, sign
from bot.text import words
from bot.views.decisions.card import card
from bot.views.decisions.wording import in_place_of
from bot.views.emails import write_text
from bot.views.votes.reminders import render_request
from bot.views.votes.signature import signature_request
from tests.support.services.decisions.spending import carry, finish, start
from tests.support.services.meetings.following import signs
from tests.support.services.secrecy.months import accepted
from tests.support.services.votes.urgent import URGENT, withdraws
from tests.support.services.world import PEOPLE, SIGNATORY
from tests.support.views.reading import read

FIRST, SECOND = "cluster-2026-1", "cluster-2026-2"


async def withdraw(world, vote):
    accepted(await withdraws(world, vote))


async def defeat(world, vote):
    await finish(world, vote, Choice.AGAINST)


async def decline(world, vote):
    await finish(world, vote)
    accepted(await world.do(sign, Sign, SIGNATORY, decision=vote, signed=False, reason="No quote."))


async def read_requests(world, vote):
    """Return the card, and a member's request in Slack and by email."""
    own = await world.brief(vote, PEOPLE["gp"])
    messages = card(await world.brief(vote), words()), render_request(own, words())
    email = write_text("reminder", own, {"seat": "gp", "slot": "opened"}, words())
    return [*(" ".join(read(message.blocks)) for message in messages), email]


async def read_signing(world, vote):
    return " ".join(read(signature_request(await world.brief(vote, SIGNATORY), {}, words()).blocks))


@pytest.mark.parametrize(("end", "named"), [(withdraw, FIRST), (defeat, FIRST), (decline, FIRST), (finish, SECOND)])
async def test_the_decision_in_force_is_named_whatever_became_of_the_version_between(world, end, named):
    first = await carry(world, 6000)
    await signs(world, first)
    second = await start(world, amount="7000", after=first)
    await end(world, second)
    third = await start(world, amount="8000", after=second)
    for text in await read_requests(world, third):
        assert f"This reopens {named}: Wound clinic at the hub." in text
        assert "That decision stays in force unless this is carried." in text
        assert "also reopens" not in text
    await finish(world, third)
    assert f"This replaces {named}, and gives the whole cost" in await read_signing(world, third)
    assert f"This replaces {named}" in write_text("signature-request", await world.brief(third, SIGNATORY), {}, words())
    details = in_place_of(await world.brief(third), words())
    assert named in details
    assert "That decision is no longer in force." in details


async def test_a_request_says_nothing_of_an_earlier_vote_that_is_not_in_force(world):
    first = await start(world)
    await defeat(world, first)
    second = await start(world, after=first)
    shown, *requests = await read_requests(world, second)
    assert [FIRST in text for text in (shown, *requests)] == [True, False, False]
    await finish(world, second)
    assert "This replaces" not in await read_signing(world, second)


async def test_a_confidential_decision_is_named_only_by_its_reference(world):
    first = await carry(world, 6000, title="Zebedee’s settlement", confidential="Staffing")
    second = await start(world, after=first)
    await withdraw(world, second)
    third = await start(world, after=second)
    texts = await read_requests(world, third)
    await finish(world, third)
    assert FIRST in texts[1]
    assert FIRST in await read_signing(world, third)
    assert not any("Zebedee" in text for text in (*texts, await read_signing(world, third)))


async def test_an_open_vote_names_a_chairs_action_that_it_would_replace(world):
    vote = await start(world, amount="6000")
    await world.opened(**URGENT | {"decision_class": "financial", "amount": "6000"}, after=vote)
    assert all(f"This reopens {SECOND}" in text for text in await read_requests(world, vote))
    await finish(world, vote)
    assert f"This replaces {SECOND}" in await read_signing(world, vote)
