"""What a member's word on whom they sent would do, and did: told to the member, and to all who heard the result."""

import pytest

from bot.text import words
from bot.views.meetings import apologies
from bot.views.votes import answers as telling
from bot.views.votes import explanation as pages
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import answers, voted
from tests.support.services.meeting_world import LEAD, SEVEN, close, gathered, look, put
from tests.support.services.votes.redrawing import delivered, redrawn
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY
from tests.support.views.reading import buttons, read

SAY, MEMBER = words(), PEOPLE["medicines"]


async def asks(world, meeting):
    """The question as the member finds it."""
    brief = await look(world, meeting, MEMBER)
    data = [p["data"] for p in await world.parcels("alternate-noted") if p["to"] == MEMBER][-1]
    return apologies.noted(brief, data, SAY).blocks


async def test_a_vote_of_whom_the_member_did_not_send_is_left_out_for_that_reason(world):
    decision, _ = await voted(world)
    await answers(world, "medicines", sent=False)
    said = "\n".join(read(pages.explanation(await world.brief(decision), SAY)["blocks"]))
    assert "the member did not send" in said
    assert "notified" not in said


async def test_the_member_reads_what_each_answer_does_and_is_asked_before_a_no(world):
    meeting = await gathered(world, SEVEN[:5])
    await acts(world, meeting, "medicines")
    decision = (await put(world, meeting)).decision
    assert not [line for line in read(await asks(world, meeting)) if "If yes:" in line]
    await delivered(world, "alternate-noted")
    await world.votes(decision, ("lead", *SEVEN[:5], COLLEAGUE))
    await close(world, decision)
    blocks = await asks(world, meeting)
    assert read(blocks)[-2:] == ["Flu clinics on Saturdays", "If yes: Carried. If no: Not carried."]
    assert ["confirm" in one for one in buttons(blocks)] == [False, True]
    assert ("alternate-noted", MEMBER) in await redrawn(world)


@pytest.mark.parametrize("sent", [True, False])
async def test_all_who_heard_that_it_was_open_hear_how_it_ended(either, sent):
    decision, _ = await voted(either)
    heard = {p["to"] for p in await either.parcels("result-notice")}
    assert heard == {LEAD, SECRETARY, COLLEAGUE}
    await answers(either, "medicines", sent=sent)
    told = [p for p in await either.parcels("alternate-confirmed") if p["to"].startswith("U")]
    assert {p["to"] for p in told} == heard
    meeting = told[0]["data"]["meeting"]
    message = apologies.confirmed(await look(either, meeting, LEAD), told[0]["data"], SAY)
    assert ("Not carried" if not sent else "Carried") in "\n".join(read(message.blocks))
    assert ("Not carried" if not sent else "Carried") in "\n".join(read(await asks(either, meeting)))
    notice = "\n".join(read(telling.result_notice(await either.brief(decision), {}, SAY).blocks))
    assert ("Not carried" if not sent else "Carried") in notice
    assert "Result awaiting" not in notice
