"""Report votes that an earlier release accepted from a former deputy or an absent proxy holder."""

from __future__ import annotations

from collections.abc import Iterable

from bot.doctor.remark import Remark, note
from bot.doctor.rulings import IF_CLOSED
from bot.services.registers.unauthorised_votes import Fault, UnauthorisedVotesQuery, list_unauthorised_votes
from storage.facts import Act, Body
from storage.store import Store

_PROBLEMS = {
    Fault.COVER_ENDED: "{name} voted as a deputy in {ref} after their cover had been ended.",
    Fault.HOLDER_ABSENT: "{name} cast a proxy vote in {ref}, but was not recorded as present at the meeting.",
}
_IF_OPEN = "Ask the committee to withdraw the vote and start it again."


async def check_cover(store: Store, bodies: Iterable[Body]) -> list[Remark]:
    remarks = []
    for body in bodies:
        query = UnauthorisedVotesQuery(act=Act(team=body.team, person="", request="", via="doctor"), body=body.id)
        for vote in await store.read(list_unauthorised_votes, query):
            problem = _PROBLEMS[vote.fault].format(name=vote.name, ref=vote.ref)
            remarks.append(note(problem, _IF_OPEN if vote.is_open else IF_CLOSED))
    return remarks
