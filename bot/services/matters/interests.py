"""Read the interests that were declared in a matter, or shared by its heading, and the ruling on each.

Both belong to the matter, so they survive when business comes back. Each vote records those that applied, so that it
can be recounted.
"""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from bot.rules.facts.record import Channel, Ruling
from bot.services.checks.visibility import WITHHELD
from bot.services.matters.headings import find_motion_scope, find_scope, list_parts
from storage.facts import AgendaItem, Conflict, Decision, InError, ItemConflict, MatterRuling
from storage.transaction import Transaction

_BY_STRICTNESS = (Ruling.TAKE_PART, None, Ruling.SEND_ALTERNATE, Ruling.SPEAK, Ruling.WITHDRAW)


@dataclass(frozen=True, slots=True, kw_only=True)
class MatterInterest:
    """A person's interest in a matter. It applies on every occasion, whichever seat they hold or act in by then."""

    id: str
    """The ID of the `Conflict` or `ItemConflict` in which it was first declared."""
    seat: str
    """The seat that the person held or acted in when they declared it."""
    declared_by: str
    kind: str
    nature: str
    declared_at: datetime
    raised_by: str | None = None
    """Who asked the person to abstain, or None if the person declared it."""
    ruling: Ruling | None = None
    ruled_by: str | None = None
    ruled_at: datetime | None = None
    reason: str = ""
    """Why an earlier ruling was changed to this one."""
    in_error: InError | None = None
    recorded_by: str | None = None
    part: str | None = None
    """The ID of the sub-item that it belongs to, if a motion under the heading has only borrowed it."""

    @property
    def recuses(self) -> bool:
        return self.ruling is not None and self.ruling.recuses


def list_interests(tx: Transaction, matter: str) -> tuple[MatterInterest, ...]:
    """Return the interests in a matter, in the order they were declared."""
    entries = tx.matter_conflicts(matter)
    if not entries:
        return ()
    interests: dict[str, MatterInterest] = {}
    for entry in sorted(entries, key=_rank_as_source):
        interests.setdefault(get_interest_id(entry), _as_interest(entry))
    # A ruling from before revision 0063 is stored only with the occasion on which it was given.
    for entry in entries:
        interest = interests[get_interest_id(entry)]
        if entry.ruled_at is not None and (interest.ruled_at is None or interest.ruled_at <= entry.ruled_at):
            interests[interest.id] = _with_ruling(interest, entry)
    for ruling in tx.matter_rulings(matter):
        if (ruled := interests.get(ruling.interest)) is not None:  # A slip has a ruling, but no entries.
            interests[ruled.id] = replace(_with_ruling(ruled, ruling), reason=ruling.reason)
    for withdrawn in {get_interest_id(entry) for entry in entries if entry.in_error is InError.AGREED}:
        interest = interests[withdrawn]
        # An earlier vote can still turn out to need a ruling. If that bars the member, the interest applies again.
        interests[withdrawn] = replace(interest, in_error=None if interest.recuses else InError.AGREED)
    return tuple(sorted(interests.values(), key=lambda interest: interest.declared_at))


def _rank_as_source(entry: Conflict | ItemConflict) -> tuple[bool, bool]:
    """Put a declaration before its copies. One that was made under a heading or a part is in another matter."""
    return entry.interest is not None, _get_part(entry) is None


def _get_part(entry: Conflict | ItemConflict) -> str | None:
    return entry.part if isinstance(entry, Conflict) else None


def list_ruled_out(tx: Transaction, matter: str) -> frozenset[str]:
    """Return the people whom a ruling on their own interest stops from voting on a matter."""
    return frozenset(interest.declared_by for interest in list_interests(tx, matter) if interest.recuses)


def has_interest(tx: Transaction, matter: str, person: str) -> bool:
    """Return whether a person has an interest in a matter, whatever the ruling, unless it was declared in error."""
    interests = list_interests(tx, matter)
    return any(interest.declared_by == person and interest.in_error is not InError.AGREED for interest in interests)


def find_interest(tx: Transaction, matter: str, entry: Conflict | ItemConflict) -> MatterInterest:
    """Return how an entry's interest stands now. The entry itself stops changing once its occasion is over."""
    same = (interest for interest in list_interests(tx, matter) if interest.id == get_interest_id(entry))
    return next(same, None) or _as_interest(entry)


def list_entries(tx: Transaction, matter: str, interest: str) -> list[Conflict | ItemConflict]:
    """Return each occasion's entry for one interest: those on agenda items, then those on votes, oldest first."""
    return [entry for entry in tx.matter_conflicts(matter) if get_interest_id(entry) == interest]


def find_entry(tx: Transaction, entry_id: str) -> Conflict | ItemConflict | None:
    return tx.get(Conflict, entry_id) or tx.get(ItemConflict, entry_id)


def awaits_answer(entry: Conflict | ItemConflict) -> bool:
    """Return whether an interest needs a ruling, or an answer to the request to withdraw it."""
    return entry.ruling is None or entry.in_error is InError.ASKED


def get_interest_id(entry: Conflict | ItemConflict) -> str:
    """Return the ID of the `MatterInterest` that an occasion's entry records."""
    return entry.interest or entry.id


def _with_ruling(interest: MatterInterest, ruled: Conflict | ItemConflict | MatterRuling) -> MatterInterest:
    return replace(interest, ruling=ruled.ruling, ruled_by=ruled.ruled_by, ruled_at=ruled.ruled_at)


def _as_interest(entry: Conflict | ItemConflict) -> MatterInterest:
    return MatterInterest(
        id=get_interest_id(entry),
        seat=entry.seat,
        declared_by=entry.declared_by,
        kind=entry.kind,
        nature=entry.nature,
        declared_at=entry.declared_at,
        raised_by=entry.raised_by,
        recorded_by=entry.recorded_by,
        in_error=entry.in_error,
        part=_get_part(entry),
    )


def choose_seat(declared_in: str, held: tuple[str, ...]) -> str:
    """Return the seat in which the person now counts, which is the first in `held`, or else where they declared."""
    return held[0] if held else declared_in


def copy_fields(tx: Transaction, interest: MatterInterest, *, is_confidential: bool) -> dict[str, Any]:
    """Return the fields of a new entry. Words that were declared in confidence stay out of a public occasion."""
    return {
        "team": tx.team,
        "id": tx.new_id(),
        "interest": interest.id,
        "declared_by": interest.declared_by,
        "declared_at": interest.declared_at,
        "kind": interest.kind,
        "nature": interest.nature if is_confidential or not _is_declared_in_confidence(tx, interest) else WITHHELD,
        "raised_by": interest.raised_by,
        "recorded_by": interest.recorded_by,
        "in_error": interest.in_error,
    }


def _is_declared_in_confidence(tx: Transaction, interest: MatterInterest) -> bool:
    on_decision, on_item = tx.get(Conflict, interest.id), tx.get(ItemConflict, interest.id)
    occasion = tx.decision(on_decision.decision) if on_decision else tx.item(on_item.item) if on_item else None
    return occasion is not None and occasion.confidential is not None


type Ruled = MatterInterest | Conflict | ItemConflict


def find_source(tx: Transaction, entry: Ruled, matter: str = "") -> MatterRuling | None:
    """Return the stored ruling that an entry repeats. One on `matter` comes before one on a heading or a part."""
    if entry.ruling is None:
        return None
    rulings = tx.all(MatterRuling, interest=entry.id if isinstance(entry, MatterInterest) else get_interest_id(entry))
    alike = [row for row in rulings if (row.ruling, row.ruled_by) == (entry.ruling, entry.ruled_by)]
    return next(reversed([row for row in alike if row.matter == matter] or alike), None)


def find_recorder(tx: Transaction, entry: Ruled, matter: str = "") -> str | None:
    """Return who entered a ruling as what happened or as a correction. None if it was given in Quorate."""
    source = find_source(tx, entry, matter)
    return source.recorded_by if source else None


def is_mistaken_entry(tx: Transaction, entry: Ruled) -> bool:
    """Return whether a correction removed a recorder's entry, or replaced its words. The member withdrew nothing."""
    source = find_source(tx, entry) if entry.in_error is InError.AGREED else None
    return source is not None and bool(source.is_mistake)


def omit_corrected[Entry: (Conflict, ItemConflict)](tx: Transaction, entries: Iterable[Entry]) -> tuple[Entry, ...]:
    """Leave out the interests that a correction removed, wherever they had been copied."""
    return tuple(entry for entry in entries if entry.in_error is not InError.AGREED or not find_recorder(tx, entry))


# The interests that a heading shares with its parts.
# A part's matter takes on each interest in its heading, so keeps it wherever the part goes, and can have its own
# ruling. A motion under the heading borrows the interests of the parts that it covers, which never pass on to another
# part.


def list_item_interests(
    tx: Transaction, item: AgendaItem, covers: Collection[str] | None = None
) -> tuple[MatterInterest, ...]:
    """Return the interests that a motion under this item would start with. `covers` is as in `find_scope`."""
    scope = find_scope(tx, item, covers)
    interests = _map_own_interests(tx, item)
    for heading in scope.headings:
        for interest in list_interests(tx, heading.matter):
            if interest.part is None and interest.in_error is not InError.AGREED:
                interests.setdefault(interest.id, replace(interest, in_error=None))
    return _add_covered(tx, interests, scope.parts)


def list_decision_interests(tx: Transaction, decision: Decision) -> tuple[MatterInterest, ...]:
    """Return the interests in a decision's matter. Under a heading, they depend on the parts that it covers."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    if tabled is None or tabled.covers is None:
        return list_interests(tx, decision.matter)
    scope = find_motion_scope(tx, tabled)
    return _add_covered(tx, _map_own_interests(tx, scope.item), scope.parts)


def list_current_interests(tx: Transaction, decision: Decision) -> tuple[MatterInterest, ...]:
    """Return the interests that a closed decision would have if it were put now. Its headings may have gained some."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    item = tx.item(tabled.item) if tabled else None
    inherited = list_item_interests(tx, item, (tabled.covers or "").split()) if tabled and item else ()
    return tuple({interest.id: interest for interest in (*inherited, *list_decision_interests(tx, decision))}.values())


def has_stake(tx: Transaction, motion: Decision, person: str) -> bool:
    """Return whether someone has an interest in a motion, or in a part of its item that they could leave out of it."""
    tabled = tx.tabled(motion.id)
    parts = [] if tabled is None or tabled.covers is None else list_parts(tx.items(tabled.meeting), tabled.item)
    return any(has_interest(tx, matter, person) for matter in (motion.matter, *(part.matter for part in parts)))


def _map_own_interests(tx: Transaction, item: AgendaItem) -> dict[str, MatterInterest]:
    """Leave out what an earlier motion borrowed from a part, unless the heading has come back without that part."""
    interests = list_interests(tx, item.matter)
    return {interest.id: interest for interest in interests if not _is_borrowed(tx, item, interest)}


def _is_borrowed(tx: Transaction, item: AgendaItem, interest: MatterInterest) -> bool:
    source = tx.item(interest.part) if interest.part else None
    return source is not None and any(
        part.matter == source.matter for part in list_parts(tx.items(item.meeting), item.id)
    )


def _add_covered(
    tx: Transaction, interests: dict[str, MatterInterest], parts: Iterable[AgendaItem]
) -> tuple[MatterInterest, ...]:
    """Add the parts' interests. If one interest has several rulings, the strictest applies."""
    for part in parts:
        for interest in _map_own_interests(tx, part).values():
            known = interests.get(interest.id)
            if known is None:
                interests[interest.id] = replace(interest, part=part.id)
            elif _BY_STRICTNESS.index(interest.ruling) > _BY_STRICTNESS.index(known.ruling):
                interests[interest.id] = replace(interest, part=known.part)
    return tuple(interests.values())


def list_part_matters(tx: Transaction, matter: str) -> list[str]:
    """Return the matters that have been a part of this one on any agenda."""
    parts = (part for item in tx.matter_items(matter) for part in list_parts(tx.items(item.meeting), item.id))
    return list(dict.fromkeys(part.matter for part in parts if part.matter != matter))


def list_heading_matters(tx: Transaction, matter: str) -> list[str]:
    """Return the matters that this one has been a part of on any agenda."""
    headings = (heading for item in tx.matter_items(matter) for heading in find_scope(tx, item).headings)
    return list(dict.fromkeys(heading.matter for heading in headings if heading.matter != matter))


def list_ruled_matters(tx: Transaction, matter: str, interest: str) -> list[str]:
    """Return the matters that a ruling reaches: its own, its parts, and any heading that borrowed the interest."""
    parts = [
        part for part in list_part_matters(tx, matter) if any(held.id == interest for held in list_interests(tx, part))
    ]
    headings = [
        heading
        for heading in list_heading_matters(tx, matter)
        if any(held.id == interest and held.part for held in list_interests(tx, heading))
    ]
    return [matter, *parts, *headings]
