"""Join an item to earlier business from a motion's form, and separate them again if that answer was a slip."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from datetime import datetime
from typing import TYPE_CHECKING, Any

from bot.services.agenda.coming import update_agendas
from bot.services.agenda.confidences import set_confidentiality
from bot.services.agenda.items import is_automatic, is_withdrawn
from bot.services.agenda.leftovers import take_off
from bot.services.agenda.order import place_item
from bot.services.agenda.resuming import resume_matter
from bot.services.decisions.linking import join_linked
from bot.services.matters.headings import list_parts
from bot.services.matters.interests import get_interest_id, has_interest
from bot.services.matters.shared_interests import list_heading_matters, list_part_matters
from bot.services.people.at_meeting import load_meeting
from bot.services.record.outcomes import list_motions
from bot.services.record.restored import was_restored_since
from storage.facts import Conflict, InError, ItemKind, ItemState
from storage.facts.matter_questions import MatterQuestion

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.record.matter_links import Links
    from storage.facts import AgendaItem, AuditEvent, Decision, ItemConflict, MatterRuling
    from storage.transaction import Transaction

JOINED = "slack:matter:joined"
SEPARATED = "slack:matter:separated"
_INHERITED = ("decision", "papers", "uploads", "confidential")
"""The fields that an item takes from the business that it continues, if its own are empty."""
_EDITS = (
    *("item-edited", "item-renamed", "item-confidential"),
    *("paper-added", "paper-uploaded", "paper-removed"),
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Join:
    """What one answer changed, as the audit log keeps it."""

    id: str
    item: str
    by: str
    at: str
    was_in: dict[str, str]
    """The matter that each item, decision, ruling and entry for an interest had before, by its ID."""
    brought: list[str]
    """The entries for interests that it copied to agenda items."""
    pending: list[str]
    """The items that were still to be taken."""
    inherited: list[str]
    is_final: bool
    """It sent a message, reached an open vote, or changed a ruling or a heading."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Contents:
    """Everything in some matters, and in their parts and headings."""

    items: list[AgendaItem]
    decisions: list[Decision]
    rulings: list[MatterRuling]
    entries: dict[Conflict | ItemConflict, str]
    """Each with its matter."""

    @property
    def rows(self) -> list[AgendaItem | Decision | MatterRuling]:
        return [*self.items, *self.decisions, *self.rulings]

    def map_matters(self) -> dict[str, str]:
        return {row.id: row.matter for row in self.rows} | {entry.id: matter for entry, matter in self.entries.items()}


def _read_contents(tx: Transaction, matters: Iterable[str]) -> _Contents:
    families = ((matter, *list_part_matters(tx, matter), *list_heading_matters(tx, matter)) for matter in matters)
    related = sorted({matter for family in families for matter in family})
    entries = {entry: matter for matter in related for entry in tx.matter_conflicts(matter)}
    interests = set(map(get_interest_id, entries))
    return _Contents(
        items=[item for matter in related for item in tx.matter_items(matter)],
        decisions=[decision for matter in related for decision in tx.matter_decisions(matter)],
        rulings=[ruling for matter in related for ruling in tx.matter_rulings(matter) if ruling.interest in interests],
        entries=entries,
    )


def join_item(tx: Transaction, item: AgendaItem, links: Links) -> str:
    """Join an item to the linked matters, log what that changed, and return the ID of the joint matter."""
    before = _read_contents(tx, [item.matter, *(earlier.id for earlier in links.same)])
    posted = tx.posted_keys()
    for earlier in links.same:
        resume_matter(tx, item, earlier.id)
    matter = join_linked(tx, links, item.matter)
    if item.proposed_by:  # It takes the place of any item that was carried over, with the proxy votes on that.
        update_agendas(tx, item.body)
    after = _read_contents(tx, [matter])
    was_in = before.map_matters()
    changed = [entry for entry in after.entries if entry not in before.entries]
    is_sent = any(tx.posted_at(key) is None for key in tx.posted_keys() - posted)
    has_moved = not {(row.id, row.heading) for row in before.items} <= {(row.id, row.heading) for row in after.items}
    joined = tx.item(item.id)
    join = Join(
        id=tx.new_id(),
        item=item.id,
        by=tx.act.person,
        at=tx.now().isoformat(),
        was_in=was_in,
        brought=[entry.id for entry in changed],
        pending=[row.id for row in before.items if row.state is ItemState.ACCEPTED],
        inherited=[name for name in _INHERITED if getattr(joined, name) != getattr(item, name)],
        is_final=is_sent or has_moved or any(isinstance(entry, Conflict) or entry.id in was_in for entry in changed),
    )
    tx.log(item.body, JOINED, asdict(join))
    return matter


def list_joins(tx: Transaction, item: AgendaItem, motion: str = "") -> list[Join]:
    """Return the actor's joins after which `motion`, or none, was the first under the item. The newest comes first.

    A join that was made on a form that was then refused therefore belongs to the next motion that is put.
    """
    motions = [row.id for row in list_motions(tx, item)]
    if len(tx.matter_items(item.matter)) == 1 and len(tx.matter_decisions(item.matter)) == len(motions):
        return []
    undone = {_read_data(event)["join"] for event in tx.entries_of(item.body, SEPARATED)}
    joins = (Join(**_read_data(event)) for event in reversed(tx.entries_of(item.body, JOINED)))
    return [
        join
        for join in joins
        if join.item == item.id and join.by == tx.act.person and join.id not in undone
        if next((ident for ident in motions if ident not in join.was_in), "") == motion
    ]


def list_safeguarded_matters(tx: Transaction, item: AgendaItem, motion: str) -> list[str]:
    """Return the matters that a motion's form joined to its item, where that shared an interest or confidentiality."""
    matters: set[str] = set()
    for join in list_joins(tx, item, motion):
        if join.brought or "confidential" in join.inherited:
            rows: list[AgendaItem | Decision] = [*tx.matter_items(item.matter), *tx.matter_decisions(item.matter)]
            matters |= {join.was_in[row.id] for row in rows if row.id in join.was_in} - {join.was_in[item.id]}
    return sorted(matters)


def can_separate(tx: Transaction, item: AgendaItem, joins: Sequence[Join], motion: str = "") -> bool:
    """Return whether no one has been told of these joins, and nothing but `motion` could have relied on them."""
    since = datetime.fromisoformat(joins[-1].at)
    if any(join.is_final for join in joins) or has_interest(tx, item.matter, tx.act.person):
        return False
    contents = _read_contents(tx, [item.matter])
    return not (
        was_restored_since(tx, item.body, since)
        or _has_new_business(item, contents, joins, motion)
        or _has_response(tx, item, contents, since)
        or any(_needs_inherited(tx, item, join) for join in joins if join.inherited)
    )


def _has_new_business(item: AgendaItem, contents: _Contents, joins: Sequence[Join], motion: str) -> bool:
    """Return whether the joint matter has gained an item, a decision, an interest or a ruling."""
    own = {motion, *(copy.id for copy in _list_copies(item, contents, joins[-1]))}
    known = set(own)
    for entry in contents.entries:
        occasion = entry.decision if isinstance(entry, Conflict) else entry.item
        if entry.interest and occasion in own:
            known.add(entry.id)
    for join in joins:
        # A later join vouches only for the matters that it added.
        joint = "" if join is joins[-1] else join.was_in[item.id]
        known.update(join.brought, (ident for ident, matter in join.was_in.items() if matter != joint))
    return not known.issuperset(contents.map_matters())


def _has_response(tx: Transaction, item: AgendaItem, contents: _Contents, since: datetime) -> bool:
    """Return whether someone has reviewed the link, handed over the chair, or asked to withdraw an interest."""
    questions = (question for row in contents.rows for question in tx.all(MatterQuestion, body=item.body, later=row.id))
    hand_overs = (row for row in tx.chairings(item.meeting) if row.item == item.id and row.at >= since)
    return (
        any(question.answered_at and question.answered_at >= since for question in questions)
        or any(row.said_by != tx.act.person for row in hand_overs)
        or any(entry.in_error is InError.ASKED for entry in contents.entries)
    )


def _needs_inherited(tx: Transaction, item: AgendaItem, join: Join) -> bool:
    """Return whether taking back what an item inherited could lose an edit, or publish what was said in confidence."""
    family = {row.id: row for row in (item, *list_parts(tx.items(item.meeting), item.id))}
    if "confidential" in join.inherited:
        has_actions = any(action.item in family for action in tx.actions(item.body))
        if has_actions or any(row.note for row in family.values()):
            return True
    logged = next(event for event in tx.entries_of(item.body, JOINED) if _read_data(event)["id"] == join.id)
    edits = (event for name in _EDITS for event in tx.entries_of(item.body, f"slack:agenda:{name}"))
    return any(event.seq > logged.seq and _read_data(event)["item"] in family for event in edits)


def _read_data(event: AuditEvent) -> dict[str, Any]:
    return dict(json.loads(event.bytes)["data"])


def _list_copies(item: AgendaItem, contents: _Contents, join: Join) -> list[AgendaItem]:
    """Return the items with which Quorate has carried the joint matter forward."""
    new = (row for row in contents.items if row.matter == item.matter and row.id not in join.was_in)
    return [row for row in new if is_automatic(row) and row.kind is ItemKind.MATTER]


def list_undoable_joins(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, removed: str = "") -> list[Join]:
    """Return the joins that `separate_item` would undo."""
    joins = [join for join in list_joins(tx, item) if removed not in join.was_in]
    return joins if joins and meeting.sitting.reopened_at is None and can_separate(tx, item, joins, removed) else []


def separate_item(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, removed: str = "") -> bool:
    """Undo the actor's joins that no motion now follows, if that is a slip. `removed` is the motion that did."""
    joins = list_undoable_joins(tx, meeting, item, removed)
    if not joins:
        return False
    for join in joins:
        _undo(tx, meeting, tx.item(item.id) or item, join)
    if removed:
        tx.update_decision(removed, matter=joins[-1].was_in[item.id])
    update_agendas(tx, item.body)  # The motion may be put again in this act, and must find the agenda as it was.
    return True


def _undo(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, join: Join) -> None:
    contents = _read_contents(tx, [item.matter])
    for entry in contents.entries:
        if entry.id in join.brought:
            tx.mark_in_error(entry, InError.SLIP)
    for copy in _list_copies(item, contents, join):
        _remove_copy(tx, copy, join.was_in[item.id] if copy.title == item.title else copy.matter)
    for row in contents.rows:
        if join.was_in.get(row.id, row.matter) != row.matter:
            tx.move_to_matter(row, join.was_in[row.id])
    for other in contents.items:
        if other.id in join.pending and is_withdrawn(other):
            tx.update_item(other.id, state=ItemState.ACCEPTED, settled_at=None)
            place_item(tx, other)
    _clear_inherited(tx, meeting, tx.item(item.id) or item, join)
    tx.log(item.body, SEPARATED, {"join": join.id, "item": item.id})


def _clear_inherited(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, join: Join) -> None:
    """Call this once the matters are apart, or it would make the other matter's later items public too."""
    for name in join.inherited:
        if name == "confidential":
            set_confidentiality(tx, meeting, item, "")
        elif name == "papers":
            tx.update_item(item.id, papers="", link_dates=None)
        else:
            tx.update_item(item.id, **{name: ""})


def _remove_copy(tx: Transaction, copy: AgendaItem, matter: str) -> None:
    for entry in tx.item_conflicts(copy.meeting, copy.id):
        tx.mark_in_error(entry, InError.SLIP)
    if not is_withdrawn(copy) and (meeting := load_meeting(tx, copy.meeting)) is not None:
        take_off(tx, meeting, copy)
    tx.move_to_matter(copy, matter)
