from sqlalchemy import Text, select, type_coerce

from bot.services.bodies.erasure import Erase, erase
from storage.facts.base import METADATA
from tests.support.services.world import SEATS, SECRETARY

SAID = "Mrs Jones of 12 Hill Street"
GONE = "[Erased: it named a patient]"


async def erased(world, by=SECRETARY, **changes):
    facts = {"body": world.body, "words": SAID, "person": "", "reason": "It named a patient", "instead": GONE}
    return await world.do(erase, Erase, by, **{**facts, **changes})


async def everything(world):
    """All that any table holds, as text."""
    found = {}
    for table in METADATA.sorted_tables:
        asked = select(*(type_coerce(one, Text()) for one in table.columns))
        rows = await world.store._read(lambda link, asked=asked: link.rows(asked))
        found[table.name] = repr(rows)
    return found


async def told(world):
    """A decision that names a patient, in its title too, voted on and closed."""
    decision = await world.opened(title=f"Care of {SAID}", text=f"That we see {SAID} at home.\nSoon.")
    await world.votes(decision, SEATS[:9])
    await world.close(decision)
    return decision
