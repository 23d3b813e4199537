"""Make a world look as if an earlier release had recorded everything so far."""

from sqlalchemy import bindparam, update

from storage import tables as t
from tests.support.services.reminded import acted
from tests.support.services.world import TEAM

_heads = t.table_of(t.Heads)
_MARK = update(_heads).where(_heads.c.team == TEAM).values(upgraded_at=bindparam("moment"))


async def mark_upgraded(world) -> None:
    await acted(world, lambda tx: tx._link.change(_MARK, moment=world.now))
