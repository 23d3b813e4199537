"""An erasure says when a report has taken the text into the parent committee's record."""

from bot.jobs.periodic import sweep
from bot.services.bodies.erasure import Erase, erase
from bot.text import words
from bot.views.bodies.erasure import describe_remains
from tests.services.between.helpers.sending_up import LEAD, send, two
from tests.support.services.planning import CHAIR

__all__ = ["two"]

ERASE = {"words": "Pant Glas", "person": "", "reason": "A patient's home", "instead": "[Erased]"}


async def test_the_parents_copy_is_named_and_its_own_officers_can_erase_it(two):
    await send(two, words="We visited Pant Glas.")
    await sweep(two.store)
    erased = await two.do(erase, Erase, LEAD, body=two.body, **ERASE)
    _unsearched, line = describe_remains(erased.remains, erased.zone, words())
    assert "parent committee" in line
    assert (await two.do(erase, Erase, CHAIR, body=two.group, **ERASE)).remains.fixed == ()
    assert "Pant Glas" not in str(await two.look(lambda tx: tx.items(two.meeting)))
