"""Report results that an earlier release counted by the wrong rule, or let the wrong person decide."""

from __future__ import annotations

from collections.abc import Iterable

from bot.doctor.remark import Remark, note
from bot.doctor.rulings import IF_CLOSED
from bot.services.registers.doubtful_results import Doubt, DoubtfulResultsQuery, list_doubtful_results
from storage.facts import Act, Body, DecisionState
from storage.store import Store

_PROBLEMS = {
    Doubt.RATIFIED_BY_TOO_FEW: "{ref} was ratified by a vote with no one against, but with too few in favour.",
    Doubt.DEPUTY_ENDED_TIE: "{name} had the casting vote in {ref} as a deputy, with a Chair or Vice Chair present.",
    Doubt.MAJORITY_OF_VOTERS: "{ref} uses a majority of those who vote. Between meetings it should be of all members.",
    Doubt.RULER_RULED_OUT: "{name} ruled on an interest in {ref} while ruled out of the same matter.",
    Doubt.WITHDRAWN_BY_LEAVER: "{name} withdrew {ref} after leaving the committee.",
}
_IF_OPEN = {
    Doubt.MAJORITY_OF_VOTERS: "Ask the committee to withdraw the vote, adopt the corrected terms and start it again.",
    Doubt.RULER_RULED_OUT: "Ask the committee to have the ruling reviewed before the vote closes.",
}


async def check_results(store: Store, bodies: Iterable[Body]) -> list[Remark]:
    remarks = []
    for body in bodies:
        query = DoubtfulResultsQuery(act=Act(team=body.team, person="", request="", via="doctor"), body=body.id)
        for result in await store.read(list_doubtful_results, query):
            problem = _PROBLEMS[result.doubt].format(name=result.name, ref=result.ref)
            remarks.append(note(problem, _IF_OPEN[result.doubt] if result.state is DecisionState.OPEN else IF_CLOSED))
    return remarks
