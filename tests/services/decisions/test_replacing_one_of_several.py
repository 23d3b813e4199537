"""Any decision that is in force on a matter can be replaced, and not only the last."""

from datetime import timedelta

import pytest

from bot.text import words
from bot.views.components.blocks import get_options
from bot.views.decisions.same_matter import render_question
from tests.services.decisions.helpers import monthly_motions as monthly
from tests.services.decisions.helpers.replacing import BID, costing, read, render, reply
from tests.support.services import meeting_world as m
from tests.support.services.bodies.budgets import enters
from tests.support.services.decisions.spending import carry, finish, get_spent
from tests.support.services.past_meeting_world import set_up
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SEATS


def get_element(asked):
    ((field, question),) = asked.errors.items()
    return render_question(field, question, words())[-1]["element"]


def choose(asked, shown):
    (option,) = (option for option in get_options(get_element(asked)) if shown in str(option))
    return reply(asked, option["value"])


async def agree_grants(world, *costs):
    await enters(world)
    meeting = await m.gathered(world, SEATS[1:])
    form = {**BID, "consensus": "agreed", "is_separate": True}
    return meeting, [accepted(await m.put(world, meeting, **form, **costing(cost))).decision for cost in costs]


async def propose(world, **form):
    return await world.open(**BID, amount="2200", date=str(world.now.date() + timedelta(days=6)), can_ask=True, **form)


@pytest.mark.parametrize("is_motion", [False, True])
@pytest.mark.parametrize(("shown", "spent"), [("£2,000", 2700), ("£500", 4200), ("still stand", 4700)])
async def test_only_the_chosen_decision_is_replaced(world, is_motion, shown, spent):
    meeting, _ = await agree_grants(world, 2000, 500)
    if is_motion:
        item = (await m.matters(world, meeting))[1].id
        form = {**BID, **costing(2200), "item": item, "consensus": "agreed", "can_ask": True}
        accepted(await m.put(world, meeting, **form, same_matter=choose(await m.put(world, meeting, **form), shown)))
    else:
        await finish(world, accepted(await propose(world, same_matter=choose(await propose(world), shown))).decision)
    assert await get_spent(world) == spent


@pytest.mark.parametrize(("count", "kind"), [(7, "radio_buttons"), (8, "static_select")])
async def test_more_answers_than_slack_has_buttons_for_become_a_list(world, count, kind):
    _, grants = await agree_grants(world, *range(101, 101 + count))
    asked = await propose(world)
    assert get_element(asked)["type"] == kind
    vote = accepted(await propose(world, same_matter=choose(asked, "£101")))
    assert (await read(world, vote.decision)).again_of == grants[0]


async def test_a_choice_that_was_replaced_while_the_form_was_open_is_not_added_on_top(world):
    _, (first, _) = await agree_grants(world, 2000, 500)
    answers = choose(await propose(world), "£2,000")
    await carry(world, 2100, after=first)
    (error,) = (await propose(world, same_matter=answers)).errors.values()
    assert error.code == "replaced-not-in-force"


async def test_a_write_up_can_replace_the_payment_before_it_although_another_came_after(world):
    await set_up(world)
    first = await monthly.carry(world, *await monthly.write_up_month(world, 26))
    meeting, asked = await monthly.write_up_month(world, 28)
    last = await monthly.carry(world, meeting, await monthly.reply_to(world, meeting, asked, "same"))
    meeting, asked = await monthly.write_up_month(world, 27)
    assert f"{last.ref} replaced this" in render(asked)
    (answer,) = choose(asked, f"it replaces {first.ref}").values()
    motion = accepted(await monthly.reply_to(world, meeting, asked, answer))
    assert (await read(world, motion.decision)).again_of == first.id
