"""Ask which role casts the vote of an organisation that has several members."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.editing.officers import MAX_CHOICES
from bot.rules.editing.questions import NO, UnfitAnswerError, choose

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.editing.questions import Answers, Question, Source
    from bot.rules.terms.parts import Terms
    from bot.rules.terms.seats import Seat

LEAD = "lead."
_MAX_ASKED = 30


def _map_candidates(terms: Terms) -> dict[str, dict[str, str]]:
    """Return the titles of the roles that could cast each shared vote. A role with several people can't."""
    voters: dict[str, list[Seat]] = {}
    for seat in terms.seats if terms.ballots.unit == "organisation" else ():
        if seat.votes and seat.organisation:
            voters.setdefault(seat.organisation, []).append(seat)
    candidates = {}
    for name, seats in voters.items():
        single = [seat for seat in seats if seat.shown_title == seat.title]
        if single and len(seats) > 1:
            candidates[name] = {seat.id: seat.title for seat in single[:MAX_CHOICES]}
    return candidates


def ask_leads(terms: Terms) -> Iterator[Question]:
    for name, titles in list(_map_candidates(terms).items())[:_MAX_ASKED]:
        yield choose(
            LEAD + name, terms.leads.get(name, NO), (*titles, NO), titles=titles, about=terms.organisations[name]
        )


def has_newly_shared_vote(before: Terms, after: Terms) -> bool:
    """Return whether an organisation's voters have changed, and left it newly sharing its vote with no lead."""
    earlier = _map_candidates(before)
    return any(
        name not in earlier or (name in before.leads and before.leads[name] not in roles)
        for name, roles in _map_candidates(after).items()
        if name not in after.leads
    )


def write_lead(source: Source, answers: Answers, question: str) -> None:
    """Write one answer into seats that have been written out."""
    name = question.removeprefix(LEAD)
    seats = {seat["id"]: seat for seat in source.data["seats"] if name in seat.get("organisations", ())}
    for seat in seats.values():
        seat.pop("leads", None)
    if answers[question] == NO:
        return
    lead = seats.get(answers[question])
    if lead is None or not lead.get("votes", True) or (lead.get("number") or 1) > 1:
        raise UnfitAnswerError(question, "lead-removed", line=str(source.terms.seat(answers[question]).title))
    lead.pop("number", None)
    lead["leads"] = name
