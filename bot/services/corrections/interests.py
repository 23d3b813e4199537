"""Correct an interest and the ruling on it, and find who must agree if that would lift a bar."""

import json
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from bot.rules.facts.record import Ruling
from bot.rules.terms.interests import UNSTATED
from bot.services.conflicts.declaring_and_ruling import get_occasion
from bot.services.conflicts.recording import choose_recorded_ruler
from bot.services.conflicts.subjects import ItemSubject, load_item
from bot.services.corrections.meeting_record import Timeline, find_chair, list_history
from bot.services.decisions.interests import warn_of_later_bars
from bot.services.matters.headings import (
    find_scope,
    list_governed_motions,
    list_parts,
)
from bot.services.matters.interests import (
    MatterInterest,
    Ruled,
    copy_fields,
    find_interest,
    get_interest_id,
    has_interest,
    list_interests,
    list_ruled_matters,
)
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.presiding import find_bar, is_lifting, list_lifters
from bot.services.results.outcomes import list_motions
from bot.services.results.roll import load_as_held
from storage.facts import AgendaItem, Conflict, Decision, ItemConflict
from storage.facts.interests import InError, MatterRuling
from storage.facts.record_corrections import InterestChange, Preview, RecordCorrection
from storage.transaction import Transaction


def list_declared(
    tx: Transaction, item: AgendaItem, person: str, *, with_withdrawn: bool = False
) -> list[Conflict | ItemConflict]:
    """Return a person's entries on an item and its motions, by default without any that were withdrawn."""
    on_motions = (entry for motion in list_motions(tx, item) for entry in tx.conflicts(motion.id) if not entry.part)
    entries: list[Conflict | ItemConflict] = [*tx.item_conflicts(item.meeting, item.id), *on_motions]
    own = (entry for entry in entries if entry.declared_by == person)
    return [entry for entry in own if with_withdrawn or entry.in_error is not InError.AGREED]


def find_seat(tx: Transaction, meeting: MeetingFacts, person: str) -> str:
    """Return the seat that a person held or acted in at a meeting, or ""."""
    acted = (entry.seat for entry in list_history(tx, meeting.meeting.id) if entry.person == person)
    return next((seat for seat in (*meeting.seats_of(person), *acted) if seat in meeting.terms.seat_ids), "")


def correct_interest(
    tx: Transaction,
    meeting: MeetingFacts,
    timeline: Timeline,
    change: InterestChange,
    correction: RecordCorrection,
    *,
    lifted_by: str = "",
) -> None:
    """Give the item, its parts and their motions this interest and ruling. New words replace the old entry.

    If this lifts a bar, `lifted_by` may rule on it and has agreed.
    """
    item = tx.item(change.item)
    if item is None:
        raise LookupError(change.item)
    included = {item.id, *(part.id for part in list_parts(tx.items(item.meeting), item.id))}
    first = next((name for name in timeline.items if name in included), item.id)
    at, entries = timeline.find_start(first), list_declared(tx, item, change.person)
    if first not in timeline.items and meeting.sitting.closed_at is None:
        at = tx.now()
    reached = next((moment for moment, name in timeline.moments if name == first), at)
    chair = None if meeting.terms.conflicts.members_decide else find_chair(tx, item.meeting, first, reached)
    ruler = chair or change.person
    author = correction.author
    if change.ruling is None or change.nature:
        is_mistake = bool(entries) and not _is_withdrawal(tx, item, change, author)
        _rule(tx, meeting, item, entries, None, by=lifted_by or author, at=at, author=author, is_mistake=is_mistake)
        entries = [] if change.ruling is None else [_add_to_item(tx, meeting, item, change, at)]
    if entries and change.ruling:
        _add_copies(tx, meeting, item, entries, at)
        if chair == change.person:
            subject = ItemSubject(tx, item, load_as_held(tx, meeting.meeting, reached))
            ruler = _find_other_ruler(subject, entries[0], change.ruling) or ruler
    _rule(tx, meeting, item, entries, change.ruling, by=lifted_by or ruler, at=at, author=author)
    data = {"item": item.id, "correction": correction.id, "person": change.person, "ruling": change.ruling}
    tx.log(item.body, "slack:item-conflict:corrected", {**data, "nature": change.nature and tx.text(change.nature)})
    if change.ruling is not None and change.ruling.recuses:
        warn_of_later_bars(tx, item.matter)


def _find_other_ruler(subject: ItemSubject, entry: Conflict | ItemConflict, ruling: Ruling) -> str | None:
    """Return who rules on the chair's own interest, as when one is first recorded.

    After the close, no ruling is put in the name of someone who is not on record as being there for it.
    """
    ruler = choose_recorded_ruler(subject, entry, ruling)
    return ruler if subject.meeting.sitting.closed_at is None or ruler in subject.meeting.there.values() else None


def _add_copies(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, entries: list[Conflict | ItemConflict], at: datetime
) -> None:
    """Enter the interest on each of the item's parts, and each motion that it governs, where it is missing."""
    source = entries[0]
    interest = find_interest(tx, item.matter, source)
    interests = {get_interest_id(entry) for entry in entries}
    for part in list_parts(tx.items(item.meeting), item.id):
        if interests.isdisjoint(map(get_interest_id, tx.item_conflicts(item.meeting, part.id))):
            fields = copy_fields(tx, interest, is_confidential=part.confidential is not None)
            tx.add(ItemConflict(**fields, body=item.body, meeting=item.meeting, item=part.id, seat=source.seat))
    covering = _list_covering(tx, item)
    for motion in list_governed_motions(tx, item):
        if interests.isdisjoint(map(get_interest_id, tx.conflicts(motion.id))):
            entry = _copy_to_motion(tx, meeting, motion, interest, seat=source.seat, at=at)
            tx.add(replace(entry, part=item.id if motion.id in covering else None))


def _list_covering(tx: Transaction, item: AgendaItem) -> set[str]:
    """Return the IDs of the motions under an item's headings."""
    return {motion.id for heading in find_scope(tx, item).headings for motion in list_motions(tx, heading)}


def _list_ruled_entries(
    tx: Transaction, item: AgendaItem, interests: set[str], ruling: Ruling
) -> list[Conflict | ItemConflict]:
    """Return the entries that a ruling on an item changes. It never lifts a bar that is its heading's own."""
    entries: list[Conflict | ItemConflict] = []
    for business in (item, *list_parts(tx.items(item.meeting), item.id)):
        entries += tx.item_conflicts(item.meeting, business.id)
    covering = _list_covering(tx, item)
    for motion in list_governed_motions(tx, item):
        entries += (
            entry for entry in tx.conflicts(motion.id) if motion.id not in covering or entry.part or ruling.recuses
        )
    return [entry for entry in entries if get_interest_id(entry) in interests and entry.in_error is not InError.AGREED]


def _add_to_item(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, change: InterestChange, at: datetime
) -> ItemConflict:
    entry = ItemConflict(
        team=tx.team,
        id=tx.new_id(),
        body=item.body,
        meeting=item.meeting,
        item=item.id,
        seat=find_seat(tx, meeting, change.person),
        declared_by=change.person,
        kind=change.interest_kind or UNSTATED,
        nature=change.nature,
        declared_at=at,
    )
    tx.add(entry)
    return entry


def _copy_to_motion(
    tx: Transaction, meeting: MeetingFacts, motion: Decision, interest: MatterInterest, *, seat: str, at: datetime
) -> Conflict:
    """Build a motion's entry as it stood at the meeting, even if the interest has since been withdrawn."""
    as_it_stood = replace(interest, declared_at=min(at, interest.declared_at), in_error=None)
    fields = copy_fields(tx, as_it_stood, is_confidential=motion.confidential is not None)
    bars_seat = meeting.holders.get(seat) == interest.declared_by
    return Conflict(**fields, decision=motion.id, seat=seat, bars_seat=bars_seat)


def _rule(
    tx: Transaction,
    meeting: MeetingFacts,
    item: AgendaItem,
    entries: list[Conflict | ItemConflict],
    ruling: Ruling | None,
    *,
    by: str,
    at: datetime,
    author: str,
    is_mistake: bool | None = None,
) -> None:
    """Store a ruling or, with None, that the interest was recorded in error."""
    given = ruling or Ruling.TAKE_PART
    interests = {get_interest_id(entry) for entry in entries}
    for entry in _list_ruled_entries(tx, item, interests, given):
        (tx.rule_conflict if isinstance(entry, Conflict) else tx.rule_item_conflict)(entry.id, given, by, at)
        tx.mark_in_error(entry, None if ruling else InError.AGREED)
    for interest in sorted(interests):
        for matter in _list_reached_matters(tx, meeting, item, interest, is_removed=ruling is None):
            about = {"team": tx.team, "id": tx.new_id(), "body": item.body, "matter": matter, "interest": interest}
            tx.add(
                MatterRuling(
                    **about,
                    ruling=given,
                    ruled_by=by,
                    ruled_at=at,
                    recorded_by=author,
                    lifted=None,
                    is_mistake=is_mistake,
                )
            )


def _list_reached_matters(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, interest: str, *, is_removed: bool
) -> list[str]:
    """A ruling that was given since the meeting still applies afterwards, unless the interest is removed."""
    closed, matters = meeting.sitting.closed_at, list_ruled_matters(tx, item.matter, interest)
    if is_removed or closed is None:
        return matters
    ruled_since = {later.matter for later in tx.all(MatterRuling, interest=interest) if later.ruled_at > closed}
    return [matter for matter in matters if matter not in ruled_since]


def list_replaced_rulings(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, change: InterestChange
) -> list[tuple[str, Ruled]]:
    """Return everything whose ruling `correct_interest` would replace, each with its matter."""
    interests = {get_interest_id(entry) for entry in list_declared(tx, item, change.person)}
    is_removed = change.ruling is None or bool(change.nature)
    entries = _list_ruled_entries(tx, item, interests, change.ruling or Ruling.TAKE_PART)
    replaced: list[tuple[str, Ruled]] = [((get_occasion(tx, entry) or item).matter, entry) for entry in entries]
    for interest in sorted(interests):
        for matter in _list_reached_matters(tx, meeting, item, interest, is_removed=is_removed):
            replaced += [(matter, held) for held in list_interests(tx, matter) if held.id == interest]
    return replaced


def _is_withdrawal(tx: Transaction, item: AgendaItem, change: InterestChange, author: str) -> bool:
    """Return whether a change removes an interest that the member declared in Quorate, or is removing themselves."""
    if change.ruling is not None:
        return False
    entries = {entry.id for entry in list_declared(tx, item, change.person, with_withdrawn=True) if not entry.interest}
    kinds = ("slack:item-conflict:declared", "slack:conflict:declared")
    events = (json.loads(event.bytes) for kind in kinds for event in tx.entries_of(item.body, kind))
    declarers = (event["actor"]["user"] for event in events if event["data"]["conflict"] in entries)
    return change.person == author or change.person in declarers


def map_lifting(
    tx: Transaction, meeting: MeetingFacts, corrections: Sequence[RecordCorrection]
) -> dict[str, tuple[str, ...]]:
    """Return who may rule on each correction that would lift a bar, by its ID. None may have been applied yet."""
    return {row.id: _list_rulers(tx, row) for row in corrections if _needs_ruler(tx, meeting, row)}


def map_rulers(
    tx: Transaction, corrections: Sequence[RecordCorrection], preview: Preview
) -> dict[str, tuple[str, ...]]:
    """Return who can now agree to each correction that waits for someone who may rule, by its ID."""
    return {row.id: _list_rulers(tx, row) for row in corrections if row.id in preview.lifting}


def list_lifted_matters(tx: Transaction, corrections: Sequence[RecordCorrection], preview: Preview) -> set[str]:
    changes = (row.change for row in corrections if row.id in preview.lifting)
    items = (tx.item(change.item) for change in changes if isinstance(change, InterestChange))
    return {item.matter for item in items if item is not None}


def _needs_ruler(tx: Transaction, meeting: MeetingFacts, correction: RecordCorrection) -> bool:
    change = correction.change
    if correction.is_slip or not isinstance(change, InterestChange) or (item := tx.item(change.item)) is None:
        return False
    replaced = list_replaced_rulings(tx, meeting, item, change)
    if any(is_lifting(meeting.terms, find_bar(tx, entry, matter), change.ruling) for matter, entry in replaced):
        return True
    if meeting.terms.conflicts.members_decide or (change.ruling is not None and change.ruling.recuses):
        return False
    # Otherwise an officer could avoid a bar by clearing or removing the interest before it is ruled on.
    is_cleared = any(change.ruling is None or entry.ruling is None for _, entry in replaced)
    return is_cleared and has_interest(tx, item.matter, correction.author)


def _list_rulers(tx: Transaction, correction: RecordCorrection) -> tuple[str, ...]:
    change = correction.change
    if not isinstance(change, InterestChange) or (subject := load_item(tx, change.item, lock=False)) is None:
        return ()
    item, occasion = subject.record, subject.load_occasion()
    # If the interest has been withdrawn since, the correction still needs someone to end its wait.
    entries = list_declared(tx, item, change.person) or list_declared(tx, item, change.person, with_withdrawn=True)
    barring = [entry for entry in entries if find_bar(tx, entry, item.matter)] or entries
    return list_lifters(tx, occasion, barring[0], item.matter) if barring else ()
