"""Name the people behind a finding. A finding has only seats, and a deputy may have acted in one."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import body_words, holder_of, title_of
from storage.facts import Said, StepKind

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words


def name_actors(finding: Finding, brief: DecisionBrief, words: Words) -> Words:
    """Return words that name each seat in a finding by the person who acted in it."""
    names = {seat: name_actor(seat, who, brief, words) for seat, who in _map_actors(finding, brief).items() if who}
    return words.naming({**words.held, **names}, words.mine, words.people) if names else words


def name_actor(seat: str, who: str, brief: DecisionBrief, words: Words) -> str:
    """Name someone who acted in a seat, such as "Bethan Rowlands (deputy for Margaret Osei)"."""
    member, name = holder_of(brief.terms, seat, words), brief.names.get(who, "")
    if any(row.seat == seat and row.person == who for row in brief.seats):
        return name or member
    if not _is_deputy(seat, who, brief):
        return name or title_of(brief.terms, seat)
    key = "voter-deputy" if name else "voter-unnamed-deputy"
    return words.say(key, who=name, seat=member, **body_words(brief.terms))


def _is_deputy(seat: str, who: str, brief: DecisionBrief) -> bool:
    if brief.room is not None and seat in brief.room.sent:
        return True
    return any(row.seat == seat and row.alternate == who for row in brief.seats)


def _map_actors(finding: Finding, brief: DecisionBrief) -> dict[str, str]:
    """Return who did what the finding reports, by seat. A seat is left out if that is not one known person."""
    if finding.code == "casting-vote":
        seat = str(finding.facts["presiding"])
        given = (step.person for step in brief.steps if step.kind is StepKind.CASTING)
        return {seat: next(given, brief.room.there.get(seat, "") if brief.room else "")}
    if finding.code in {"ruling-missing", "ruling-needed"}:
        unruled = {
            (entry.declaration.seat, entry.declaration.declared_by)
            for entry in brief.conflicts
            if entry.declaration.ruling is None
        }
        seats = [seat for seat, _ in unruled]
        return {seat: who for seat, who in unruled if seats.count(seat) == 1}
    if finding.code == "lacks-authority":  # A deputy who was sent only to attend makes no statement.
        deputies = {row.seat: row.alternate for row in brief.seats if row.alternate}
        stated = {entry.seat: entry.person for entry in brief.statements if entry.kind is Said.LACKS_AUTHORITY}
        return {**deputies, **(brief.room.there if brief.room else {}), **stated}
    if finding.code == "ceiling" and "blocked_by" in finding.facts:
        return {row.seat: row.cast_by for row in brief.seats if row.via == "alternate"}
    return {}
