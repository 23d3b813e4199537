"""The vote on a decision outside a meeting opens once another member seconds it."""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.services.bodies.erasure import Erase, WordsErased, erase
from bot.services.decisions.editing import CorrectDecision, correct_decision
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import Opened
from bot.services.petitions.supporting import Joined
from bot.services.votes.petitions import ToBeSeconded
from tests.services.votes.helpers.seconding import ADVISER, CHAIR, EAST, NORTH, SOUTH, opened, proposes, seconds
from tests.support.services.alternates.naming import appoint
from tests.support.services.residents import CHANNEL, RESIDENTS, residents
from tests.support.services.world import SECRETARY, refused

LONDON = ZoneInfo("Europe/London")


async def test_it_waits_for_a_second_member_and_then_opens_for_its_proposer(either):
    await residents(either)
    made = await proposes(either)
    assert isinstance(made, ToBeSeconded)
    assert await opened(either) == ()
    (card,) = await either.parcels("petition")
    assert (card["to"], card["data"]["people"], card["data"]["needed"]) == (CHANNEL, [NORTH], 2)
    assert card["data"]["text"] == "The roof of North Court is mended."
    refused((await seconds(either, made, NORTH))[0], "joined-already", "7")
    assert isinstance((await seconds(either, made, ADVISER))[0], Joined)
    assert await opened(either) == ()

    assert isinstance((await seconds(either, made, SOUTH))[0], Joined)
    (decision,) = await opened(either)
    assert (decision.title, decision.opened_by) == ("Mend the roof", NORTH)
    assert decision.closes_at.astimezone(LONDON).hour == 17
    (card,) = await either.parcels("petition")
    assert card["data"]["ref"] == decision.ref
    refused((await seconds(either, made, EAST))[0], "petition-over", "7")
    assert len(await opened(either)) == 1


async def test_the_vote_is_open_as_long_as_was_chosen_however_late_it_is_seconded(world):
    await residents(world)
    made = await proposes(world, days=3)
    chosen = datetime.fromisoformat(f"{(world.now + timedelta(days=3)).date()}T17:00").replace(tzinfo=LONDON)
    world.now += timedelta(days=5)
    await seconds(world, made, SOUTH)
    (decision,) = await opened(world)
    assert decision.closes_at == chosen + timedelta(days=5)


async def test_a_confidential_one_is_told_to_each_member_and_not_to_the_channel(world):
    await residents(world)
    await proposes(world, confidential="It is about a tenant")
    assert {one["to"] for one in await world.parcels("petition")} == set(RESIDENTS.values())


async def test_the_proposer_hears_that_it_can_no_longer_be_opened_as_it_was_written(world):
    await residents(world)
    made = await proposes(world)
    await appoint(world, "north", None)
    await seconds(world, made, SOUTH)
    assert await world.parcels("petition-due") == []
    await seconds(world, made, EAST)
    (told,) = await world.parcels("petition-due")
    assert (told["to"], told["data"]["ref"], told["data"]["people"]) == (NORTH, "", [SOUTH, EAST])
    assert await opened(world) == ()
    refused((await seconds(world, made, CHAIR))[0], "petition-over", "7")


async def test_what_was_seconded_is_not_put_in_other_words(world):
    await residents(world)
    await seconds(world, await proposes(world), SOUTH)
    (decision,) = await opened(world)
    form = OpenDecision(
        act=world.act(NORTH), body="", title="A boat", text="We buy one.", decision_class="ordinary", can_ask=True
    )
    refused(await world.do(correct_decision, CorrectDecision, NORTH, decision=decision.id, form=form), "answers-are-in")


async def test_words_that_are_erased_while_it_waits_are_not_in_what_opens(either):
    await residents(either)
    made = await proposes(either, text="Mrs Huxtable’s roof is mended.")
    gone = {"words": "Mrs Huxtable", "person": "", "reason": "It names a tenant", "instead": "A tenant"}
    assert isinstance(await either.do(erase, Erase, SECRETARY, body=either.body, **gone), WordsErased)
    await seconds(either, made, SOUTH)
    (decision,) = await opened(either)
    assert "Huxtable" not in decision.text
    assert decision.text.endswith("roof is mended.")


async def test_without_such_a_rule_it_opens_at_once(world):
    plain = {"meeting": {"allowed": True, "opened_by": ["member"]}, "urgent": {"allowed": False}}
    await residents(world, channels={**plain, "remote": {"allowed": True, "opened_by": ["member"]}})
    assert isinstance(await proposes(world), Opened)
