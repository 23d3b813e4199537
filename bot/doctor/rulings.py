"""Report decisions of earlier releases in which someone voted despite a ruling on the same matter."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.doctor.remark import Remark, note
from bot.services.registers.overlooked_rulings import OverlookedRulingsQuery, list_overlooked_rulings
from storage.facts import Act

if TYPE_CHECKING:
    from collections.abc import Iterable

    from storage.facts import Body
    from storage.store import Store

IF_CLOSED = "The recorded result stands. Tell the committee's secretary, so that the committee can decide it again."
_IF_OPEN = "Ask the committee to withdraw the vote and start it again. The ruling will then apply."


async def check_rulings(store: Store, bodies: Iterable[Body]) -> list[Remark]:
    remarks = []
    for body in bodies:
        query = OverlookedRulingsQuery(act=Act(team=body.team, person="", request="", via="doctor"), body=body.id)
        for overlooked in await store.read(list_overlooked_rulings, query):
            day = f"{overlooked.ruled_at.day} {overlooked.ruled_at:%B %Y}"
            problem = (
                f"{overlooked.name} had a vote in {overlooked.ref}, but was ruled out of the same matter on {day}."
            )
            remarks.append(note(problem, _IF_OPEN if overlooked.is_open else IF_CLOSED))
    return remarks
