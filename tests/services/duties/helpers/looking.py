from sqlalchemy import select

from storage import tables as t
from tests.support.services.world import TEAM


async def planned(world):
    """When the body is looked at next."""
    heads = t.table_of(t.Heads)
    asked = select(heads.c.look_at).where(heads.c.team == TEAM, heads.c.body == world.body)
    return (await world.store._read(lambda link: link.row(asked)))[0]
