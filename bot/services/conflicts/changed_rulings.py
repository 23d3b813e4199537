"""Change a ruling that has applied on an earlier occasion of a matter. That needs a reason."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.refusals import refuse_unknown
from bot.services.conflicts.on_decisions import ConflictRuled, RuleOnConflict, rule_on_conflict
from bot.services.conflicts.on_items import ItemConflictRuled, RuleOnItem, rule_on_item
from bot.services.conflicts.ruling import check_can_rule
from bot.services.conflicts.standing_rulings import find_pending_entry, get_occasion, is_reason_needed
from bot.services.conflicts.subjects import load_subject
from bot.services.matters.interests import find_entry
from bot.services.matters.labels import label_items
from bot.services.people.confidence import decision_told, item_told
from bot.services.people.item_rulings import list_part_entries
from storage.facts import Act, Conflict, Decision, ItemConflict

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.rules.facts.record import Ruling
    from bot.rules.terms.parts import Terms
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeRuling:
    """`conflict` is the ID of the interest's entry on any occasion of the matter."""

    act: Act
    conflict: str
    ruling: Ruling
    reason: str


@dataclass(frozen=True, slots=True, kw_only=True)
class RulingQuery:
    act: Act
    conflict: str


@dataclass(frozen=True, slots=True, kw_only=True)
class RulingToChange:
    """What the form shows to the person who can change a ruling."""

    conflict: str
    title: str
    person: str
    nature: str
    ruling: Ruling
    terms: Terms
    is_member: bool
    """The person holds the seat, so a deputy could vote in their place."""
    needs_reason: bool
    parts: tuple[tuple[str, str], ...] = ()
    """For a heading, the ID of the interest's entry on each part that is still to be taken, and that part's name."""


def find_ruling_to_change(tx: Transaction, query: RulingQuery) -> RulingToChange | None:
    """Return the ruling that applies now. None if there is none, nothing is open, or this person cannot change it."""
    entry = find_pending_entry(tx, query.conflict)
    occasion = None if entry is None else get_occasion(tx, entry)
    body = None if occasion is None else tx.body(occasion.body)
    if entry is None or entry.ruling is None or occasion is None or body is None:
        return None
    person = query.act.person
    subject = load_subject(tx, entry, lock=False)
    if subject.terms.conflicts.members_decide or check_can_rule(tx, subject, entry) is not None:
        return None
    shown = decision_told(tx, occasion, person) if isinstance(occasion, Decision) else item_told(tx, occasion, person)
    return RulingToChange(
        conflict=entry.id,
        title=shown.title,
        person=entry.declared_by,
        nature=entry.nature if shown is occasion else "",
        ruling=entry.ruling,
        terms=tx.terms(body.terms),
        is_member=tx.holders(body.id).get(entry.seat) == entry.declared_by,
        needs_reason=is_reason_needed(tx, occasion.matter, entry),
        parts=_name_parts(tx, query),
    )


def list_changeable_rulings(tx: Transaction, entries: Iterable[str]) -> tuple[str, ...]:
    """Return the IDs of those interests for which the actor would get the form that changes a ruling."""
    return tuple(entry for entry in entries if find_ruling_to_change(tx, RulingQuery(act=tx.act, conflict=entry)))


def _name_parts(tx: Transaction, query: RulingQuery) -> tuple[tuple[str, str], ...]:
    entry = find_entry(tx, query.conflict)
    if not isinstance(entry, ItemConflict):
        return ()
    numbers = {item: label.alone for item, label in label_items(tx.items(entry.meeting)).items()}
    return tuple(
        (own.id, f"{numbers.get(part.id, '')} {item_told(tx, part, query.act.person).title}".strip())
        for part, own in list_part_entries(tx, entry)
    )


def change_ruling(tx: Transaction, command: ChangeRuling) -> ConflictRuled | ItemConflictRuled | Refusal | FieldErrors:
    """Change a ruling for the matter's open vote or pending agenda item, and for every later occasion."""
    entry = find_pending_entry(tx, command.conflict)
    if entry is None:
        return refuse_unknown("nothing-to-rule-on")
    reason = clean_text(command.reason, lines=True)
    if (error := check_words(reason, name="reason", limit=REASON_LIMIT)) is not None:
        return FieldErrors(errors={"reason": error})
    if entry.ruling is command.ruling:
        return FieldErrors(errors={"ruling": Finding(code="ruling-unchanged", met=False, reading="entry")})
    if isinstance(entry, Conflict):
        on_vote = RuleOnConflict(act=command.act, conflict=entry.id, ruling=command.ruling, reason=reason)
        return rule_on_conflict(tx, on_vote)
    return rule_on_item(tx, RuleOnItem(act=command.act, conflict=entry.id, ruling=command.ruling, reason=reason))
