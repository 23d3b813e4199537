"""What changes for a body when its terms do, clause by clause: members, readings, questions, duties, other parts."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from pydantic import BaseModel

from bot.rules.schema.basics import Said
from bot.rules.schema.duty_slots import DutyForm
from bot.rules.terms.filling import filled_with
from bot.rules.terms.parts import Terms

PARTS = (
    *("quorums", "quorum_by_channel", "ballots", "conflicts", "vacancies", "alternates", "stand_in", "proxies"),
    *("consensus", "classes", "channels", "signature", "ratification", "deferral", "absence", "confirmation"),
    *("tie", "failure", "meetings", "invitation"),
)
"""Slots of which it is said only that something in them is otherwise."""
_QUOTED = frozenset({"clause", "words", "reading"})


class Change(NamedTuple):
    """One thing that is otherwise. `what`: a title, a reading in its own words, a question, or the name of a slot."""

    kind: str
    clause: str
    what: str


def changes(before: Terms, after: Terms) -> tuple[Change, ...]:
    """Everything that is otherwise, in the order of the clauses; what a new reading explains is said by it alone."""
    read = tuple(_readings(before, after))
    told = {one.clause for one in read if one.clause}
    found = [*read, *_people(before, after), *_questions(before, after), *_duties(before, after)]
    found += [one for one in _parts(before, after) if one.clause not in told]
    return tuple(sorted(dict.fromkeys(found), key=lambda one: _order(one.clause)))


def _order(clause: str) -> tuple[tuple[int, int, str], ...]:
    """Clauses by their numbers, 3.2 before 3.10, and what has none last."""
    steps = [step for step in re.split(r"[.\s]+", clause) if step]
    return tuple((0, int(s), "") if s.isdigit() else (1, 0, s) for s in steps) or ((2, 0, ""),)


def _readings(before: Terms, after: Terms) -> Iterator[Change]:
    for name, one in after.readings.items():
        earlier = before.readings.get(name)
        if earlier is None or earlier.words != one.words:
            yield Change("reading", one.clause, one.words)


def _people(before: Terms, after: Terms) -> Iterator[Change]:
    clause, attendance = after.membership.clause, after.attendance.clause
    yield from _titles("seat", clause, _named(before.seats), _named(after.seats))
    yield from _titles("attendee", attendance, _named(before.attendees), _named(after.attendees))


def _named(places: Iterable[object]) -> dict[str, str]:
    return {getattr(one, "id", ""): str(getattr(one, "title", "")) for one in places}


def _titles(kind: str, clause: str, before: Mapping[str, str], after: Mapping[str, str]) -> Iterator[Change]:
    yield from (Change(f"{kind}-new", clause, title) for name, title in after.items() if name not in before)
    yield from (Change(f"{kind}-gone", clause, title) for name, title in before.items() if name not in after)


def _questions(before: Terms, after: Terms) -> Iterator[Change]:
    """Questions that the body has not been asked yet; how a doubtful point is read stands among the readings."""
    known = {one.name for one in before.blanks}
    for one in after.blanks:
        if one.name not in known:
            usual = filled_with(one, (), {}) if one.kind == "choice" else ""
            yield Change("question", one.clause, f"{one.question} {usual}".strip())


def _duties(before: Terms, after: Terms) -> Iterator[Change]:
    earlier, later = ({one.name: one for one in terms.duties} for terms in (before, after))
    for name, one in later.items():
        if name not in earlier:
            yield Change("duty-new", one.clause, _called(one))
        elif _bare(earlier[name]) != _bare(one):
            yield Change("duty-other", one.clause, _called(one))
    yield from (Change("duty-gone", one.clause, _called(one)) for name, one in earlier.items() if name not in later)


def _called(duty: DutyForm) -> str:
    return duty.title or duty.words or duty.name


def _parts(before: Terms, after: Terms) -> Iterator[Change]:
    for slot in PARTS:
        earlier, later = getattr(before, slot), getattr(after, slot)
        if _bare(earlier) != _bare(later):
            said = later if isinstance(later, Said) else earlier
            yield Change("part", said.clause if isinstance(said, Said) else "", slot)


def _bare(part: object) -> object:
    """A part of the terms without what it quotes: other words for the same rule are no other rule."""
    if isinstance(part, BaseModel):
        kept = {name: getattr(part, name) for name in type(part).model_fields if name not in _QUOTED}
        return {name: _bare(one) for name, one in kept.items()}
    if isinstance(part, Mapping):
        return {name: _bare(one) for name, one in part.items()}
    if isinstance(part, tuple) and not hasattr(part, "_fields"):
        return tuple(_bare(one) for one in part)
    if hasattr(part, "__dataclass_fields__"):
        return {name: _bare(getattr(part, name)) for name in part.__dataclass_fields__ if name not in _QUOTED}
    return part
