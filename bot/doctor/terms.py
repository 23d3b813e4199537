"""Check that each committee that uses shipped terms of reference has adopted their current version."""

from __future__ import annotations

from collections.abc import Iterable

from bot.doctor.remark import Remark, note
from bot.services.setup.offers import OfferTerms, find_outdated_clauses
from storage.facts import Act, Body
from storage.store import Store


async def check_shipped_terms(store: Store, bodies: Iterable[Body]) -> list[Remark]:
    """Return a warning for each committee that has not adopted the corrected terms."""
    remarks = []
    for body in bodies:
        query = OfferTerms(act=Act(team=body.team, person="", request="", via="sweep"), body=body.id)
        clauses = await store.read(find_outdated_clauses, query)
        if clauses is not None:
            where = f" (clause {', '.join(clauses)})" if clauses else ""
            problem = f"{body.name} has not adopted the corrected terms of reference{where}, so earlier rules apply."
            remarks.append(note(problem, "Ask its secretary to open the offer in Slack, or to type `/quorate terms`."))
    return remarks
