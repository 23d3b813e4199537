"""Correcting a result that no second person has confirmed. Spending needs 9 of the 12 members (clause 3.2.4)."""

import pytest

from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.corrections.confirming import DropCorrection, drop_correction
from bot.text import words
from bot.views.corrections.wording import describe_effects
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.support.services.corrections.correcting import LEAD, confirm, correct, read, voted
from tests.support.services.inbox import Inbox
from tests.support.services.meetings import proxy_world
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import (
    MEMBERS,
    SPENDING,
    answer,
    enter_motion,
    finish_meeting,
    get_result,
    start_write_up,
)

CAUTION = "A correction to this is waiting."


async def carry_by_nine(world):
    meeting = await start_write_up(world)
    motion = await enter_motion(world, meeting, against=MEMBERS[:3], **SPENDING)
    await enter_motion(world, meeting, 1, **SPENDING)
    await finish_meeting(world, meeting)
    return meeting, motion


async def read_preview(world, meeting):
    brief = await world.ask(read_correcting, CorrectingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)
    return describe_effects(brief, brief.correcting.waiting, words())[0][1:]


async def test_a_preview_calls_a_result_carried_only_once_it_is_confirmed(world):
    meeting, motion = await carry_by_nine(world)
    assert await correct(world, meeting, voted(motion, lead="against"))
    assert await read_preview(world, meeting) == [
        "On record: To be confirmed · 9 for, 3 against · £6,000 · If confirmed: Carried",
        "If corrected: To be confirmed · 8 for, 4 against · £6,000 · If confirmed: Not carried",
    ]
    accepted(await answer(world, LEAD, motion))
    assert (await read_preview(world, meeting))[0] == "On record: Carried · 9 for, 3 against · £6,000"


@pytest.mark.parametrize("is_withdrawn", [False, True])
async def test_a_request_that_was_sent_follows_a_waiting_correction(world, is_withdrawn):
    meeting, motion = await carry_by_nine(world)
    inbox = Inbox(world, "confirmation-request")
    (original,) = await inbox.texts(LEAD)
    assert await correct(world, meeting, voted(motion, lead="against"))
    (request,) = await inbox.texts(LEAD)
    assert f"9 for, 3 against\n{CAUTION}" in request
    assert (request.count(CAUTION), request.count("If confirmed: Carried")) == (1, 1)
    if is_withdrawn:
        (waiting,) = (await read(world, meeting)).waiting.corrections
        accepted(await world.do(drop_correction, DropCorrection, SECRETARY, correction=waiting.id))
        assert await inbox.texts(LEAD) == [original]
    else:
        accepted(await confirm(world, meeting))
        assert await get_result(world, motion) == ("undetermined", "confirmation")
        (request,) = await inbox.texts(LEAD)
        assert "8 for, 4 against · If confirmed: Not carried" in request
        assert CAUTION not in request


async def test_a_request_to_confirm_a_ratification_follows_a_waiting_correction(world):
    decision, meeting, item = await proxy_world.plan_ratification(world)
    rota = await proxy_world.add_under(world, meeting, None, "Rota")
    await proxy_world.start(world, meeting, 6)
    accepted(await proxy_world.lodge(world, meeting, {item: "for"}))
    assert accepted(await proxy_world.ask_to_ratify(world, decision, voted=True)).is_unconfirmed
    motion = await proxy_world.count_hands(world, meeting, rota, decision_class="ordinary", amount="")
    await finish_meeting(world, meeting)
    inbox = Inbox(world, "write-up-request")
    assert CAUTION not in (await inbox.texts(proxy_world.DENTIST))[0]
    struck_out = ResultChange(decision=motion, how=HowDecided.NOT_PUT)
    assert await correct(world, meeting, struck_out, voted(decision, gp="against"))
    assert CAUTION in (await inbox.texts(proxy_world.DENTIST))[0]
