"""A member who must withdraw from a matter reads none of its confidential occasions, earlier or later."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.conflicts.subjects import DeclarationQuery
from bot.services.decisions.interests import join_matters
from tests.services.minutes.stored_world import DISPUTE_NOTE, STAFFING_NOTE, change, hold_meeting, send, text
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.meeting_world import add, called, matters
from tests.support.services.secrecy.months import accepted
from tests.support.services.shown import list_declarable_items
from tests.support.services.world import PEOPLE

DENTIST, SECRET = PEOPLE["dental"], {"title": "Okapi tender for wound care", "confidential": "A tender"}
each_ruling = pytest.mark.parametrize(
    ("ruling", "reads"), [(Ruling.WITHDRAW, False), (Ruling.SEND_ALTERNATE, False), (Ruling.SPEAK, True)]
)


async def open_with_ruling(world, ruling):
    decision = await world.opened(title="Parking", text="Repaint the bays.", date="2026-12-09", confidential="A tender")
    accepted(await rule(world, await declare(world, decision, "dental"), ruling))
    return decision


@each_ruling
async def test_the_same_matter_question_does_not_name_an_earlier_vote(world, ruling, reads):
    meeting, earlier = await called(world), await world.opened(**SECRET)
    await world.close(earlier)
    later = await open_with_ruling(world, ruling)
    await change(world, lambda tx: join_matters(tx, later, earlier))
    question = await add(world, meeting, "dental", "Tender for wound care", can_ask=True)
    assert ("Okapi" in repr(question)) is reads
    assert ("Okapi" in repr(await world.brief(earlier, DENTIST))) is reads


@each_ruling
async def test_the_declaration_form_does_not_name_an_item_that_lacks_its_own_copy_of_the_ruling(world, ruling, reads):
    item = (await add(world, await called(world), **SECRET)).item
    decision = await open_with_ruling(world, ruling)
    await change(world, lambda tx: tx.merge_matters(decision, tx.item(item).matter))
    assert ("Okapi" in repr(await world.ask(list_declarable_items, DeclarationQuery, DENTIST))) is reads


async def test_the_minutes_leave_out_only_the_item_that_a_later_ruling_concerns(world):
    held = await hold_meeting(world)
    staffing, later = (await matters(world, held.meeting))[2], await open_with_ruling(world, Ruling.WITHDRAW)
    await change(world, lambda tx: join_matters(tx, later, staffing.matter))
    await send(world, held)
    minutes = await text(world, held, DENTIST, part_two=True)
    assert (DISPUTE_NOTE in minutes, STAFFING_NOTE in minutes) == (True, False)
