"""An item that is added before the meeting goes before "Any other business", whatever follows that."""

import pytest

from bot.views.console.forms import render_missing_item
from tests.services.agenda.helpers.pasted import EN, paste, write_up
from tests.support.services.meeting_world import add, called, look
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY
from tests.support.views.kept_out import CHOICES

AGENDA = "1. Apologies\n2. Declarations of interest\n3. Grounds\n4. Any other business\n"


@pytest.mark.parametrize("ending", ["5. Date of next meeting", "4.1 Letters"])
async def test_a_new_item_goes_before_other_business(world, ending):
    meeting = await called(world, kind="ordinary", matters="")
    accepted(await paste(world, meeting, AGENDA + ending))
    accepted(await add(world, meeting, "lead", "Car park"))
    titles = [entry.item.title for _, entry in (await look(world, meeting, SECRETARY)).agenda]
    assert titles[-4:] == ["Grounds", "Car park", "Any other business", ending.partition(" ")[2]]


async def test_a_write_up_offers_the_place_before_other_business(world):
    brief = await look(world, await write_up(world, AGENDA + "5. Date of next meeting"), SECRETARY)
    (field,) = (
        block for block in render_missing_item(brief, EN, CHOICES)["blocks"] if block.get("block_id") == "after"
    )
    assert field["element"]["initial_option"]["text"]["text"].endswith("Grounds")
