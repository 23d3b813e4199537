"""Declare an interest in a vote or an agenda item."""

from __future__ import annotations

from dataclasses import dataclass

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Ruling
from bot.rules.terms.interests import KINDS, UNSTATED
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.permissions import not_met
from bot.services.conflicts.subjects import Entry, Subject
from bot.services.decisions.matter_interests import apply_interests, record_ruling
from bot.services.people.presiding import Presiding, choose_ruler
from storage.facts import InError
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Declaration:
    """A stored declaration, and who rules on it. `ruling` is set if the member decided for themselves."""

    id: str
    seat: str
    ruler: Presiding
    ruling: Ruling | None = None
    is_for_directors: bool = False
    """The other directors decide, and `ruler` only records that."""


def declare(
    tx: Transaction, subject: Subject[Entry], *, kind: str, nature: str, votes: bool
) -> Declaration | Refusal | FieldErrors:
    """Record the actor's interest and ask for a ruling. It bars nothing until then.

    If the terms let members decide for themselves, their choice in `votes` is applied at once instead.
    """
    entry = read_entry(subject, tx.act.person, kind, nature)
    if isinstance(entry, Refusal | FieldErrors):
        return entry
    if subject.terms.conflicts.members_decide:
        return store_with_own_ruling(tx, subject, entry, Ruling.TAKE_PART if votes else Ruling.WITHDRAW)
    if any(_is_same(entry, earlier) for earlier in subject.list_entries()):
        return subject.refuse("conflict", not_met(subject.terms, "interest-declared-already", "conflicts"))
    return store_for_ruling(tx, subject, entry)


def _is_same(entry: Entry, earlier: Entry) -> bool:
    """An interest that its member has called an error can be declared again."""
    is_standing = earlier.raised_by is None and earlier.in_error in (None, InError.REFUSED)
    is_repeat = (entry.declared_by, entry.kind) == (earlier.declared_by, earlier.kind)
    return is_standing and is_repeat and entry.nature.casefold().rstrip(".") == earlier.nature.casefold().rstrip(".")


def read_entry(subject: Subject[Entry], person: str, kind: str, nature: str) -> Entry | Refusal | FieldErrors:
    """Check that a person can declare this interest now, and return its entry without storing it."""
    seat = subject.find_declaring_seat(person)
    if isinstance(seat, Finding):
        return subject.refuse("conflict", seat)
    nature = clean_text(nature, lines=True)
    unknown = (
        None
        if kind in (*KINDS, UNSTATED)
        else Finding(code="kind-unknown", met=False, facts={"kinds": KINDS}, reading="entry")
    )
    errors = wrong_fields({"kind": unknown, "nature": check_words(nature, name="nature", limit=REASON_LIMIT)})
    return subject.make_entry(seat, person, kind, nature) if errors is None else errors


def store_for_ruling(tx: Transaction, subject: Subject[Entry], entry: Entry) -> Declaration:
    """Store an interest in the subject's matter, and ask for a ruling on it."""
    ruler = choose_ruler(subject.load_occasion(), entry)
    subject.store(entry, ruler)
    apply_interests(tx, subject.record.matter)
    is_for_directors = subject.terms.is_left_to_directors(entry.seat)
    return Declaration(id=entry.id, seat=entry.seat, ruler=ruler, is_for_directors=is_for_directors)


def store_with_own_ruling(tx: Transaction, subject: Subject[Entry], entry: Entry, ruling: Ruling) -> Declaration:
    """Store an interest with the member's own ruling, which also replaces those on their earlier ones."""
    member = Presiding(person=entry.declared_by, as_what="member")
    subject.store(entry, member)
    own = [
        stored
        for stored in subject.list_entries()
        if stored.declared_by == member.person and stored.raised_by is None and stored.in_error is not InError.AGREED
    ]
    for stored in own:
        subject.apply_ruling(stored, ruling)
    for stored in own:
        record_ruling(tx, subject.record, stored, ruling)
    return Declaration(id=entry.id, seat=entry.seat, ruler=member, ruling=ruling)
