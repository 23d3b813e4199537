"""Trace the business that followed from an item or a decision, and pass its confidentiality on to it.

Marking spreads forwards, and back to a vote's false starts. Opening does not spread. Each item and decision stores its
own reason. The people whom it is kept from are read by matter, so they are copied only where business passes into
another matter.
"""

import json
from collections.abc import Collection, Iterable
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from functools import partial
from typing import Protocol

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Channel
from bot.services.agenda.items import is_automatic, lies_ahead
from bot.services.agenda.order import store_letters
from bot.services.checks.fields import clean_text
from bot.services.matters.headings import find_motion_scope, find_scope, label_items, list_headings, list_parts
from bot.services.participants.confidentiality import can_read_decision, can_read_item, list_cited_refs, list_kept_from
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.earlier_matters import REPLACES, REPLACES_OTHER, RESCINDS, Links
from bot.services.results.facts import get_body
from bot.services.results.outcomes import ended
from bot.services.shared_writes.files import recall_files_about
from bot.services.shared_writes.meeting_messages import report_confidential_item
from bot.services.shared_writes.messages import refresh_result, send_confidential_copies
from bot.services.shared_writes.unconfirmed_deputies import report_unconfirmed_deputies
from bot.services.votes.petitions import hide_petition
from storage.facts import AgendaItem, Body, Decision, DecisionState, ItemKind, ItemState
from storage.facts.between import SentUp
from storage.facts.petitions import Petition
from storage.transaction import Transaction

KEPT_OPEN = "slack:agenda:item-open-by-choice"
KEPT_OUT = "slack:decision:kept-from"
ITEM_KEPT_OUT = "slack:agenda:item-kept-from"
_EVER = datetime(1970, 1, 1, tzinfo=UTC)
_QUOTED = 40
"""How much of a title shows that it is quoted. A form that copies a long one shortens it."""


@dataclass(frozen=True, slots=True)
class Business:
    """Agenda items and decisions, by ID."""

    items: dict[str, AgendaItem] = field(default_factory=dict)
    decisions: dict[str, Decision] = field(default_factory=dict)

    def select_open(self) -> Business:
        """Return those that are not confidential."""
        return Business(
            {ident: item for ident, item in self.items.items() if item.confidential is None},
            {ident: decision for ident, decision in self.decisions.items() if decision.confidential is None},
        )


class _Form(Protocol):
    @property
    def confidential(self) -> str: ...
    @property
    def is_reason_preset(self) -> bool: ...


def choose_confidentiality(tx: Transaction, form: _Form, links: Links, *followed: str) -> str:
    """Return why new business is confidential, or "" if it is public. It has these links, and follows these decisions.

    An empty field is an answer only if someone cleared it. A decision may have been marked since the form was opened.
    """
    if form.is_reason_preset or clean_text(form.confidential):
        return form.confidential
    decisions = (tx.decision(ident) for ident in dict.fromkeys((*followed, links.replaces)) if ident)
    earlier = (*decisions, *(matter.occasion for matter in links.same))
    return next((business.confidential for business in earlier if business and business.confidential), "")


def is_open_by_choice(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether someone moved an item to Part I or cleared its reason, perhaps before it was carried over."""
    chosen = {json.loads(event.bytes)["data"]["item"] for event in tx.entries_of(item.body, KEPT_OPEN)}
    copies = (other for other in tx.matter_items(item.matter) if not set(other.titles).isdisjoint(item.titles))
    return any(copy.id in chosen for copy in copies)


def follows_heading(item: AgendaItem) -> bool:
    """Return whether an item takes its heading's confidentiality.

    The declarations never do, because they hold the interests in all the public business.
    """
    has_own = item.confidential is not None and not item.inherits_confidentiality
    return not has_own and item.kind is not ItemKind.DECLARATIONS


def list_following_parts(tx: Transaction, item: AgendaItem) -> list[AgendaItem]:
    """Return the parts, at any depth, whose confidentiality is this item's."""
    items = tx.items(item.meeting)
    numbered = {ident: label.heading for ident, label in label_items(items).items()}
    headings = {part.id: part.heading or numbered.get(part.id) for part in items if follows_heading(part)}
    return [part for part in items if item.id in list_headings(part.id, headings)]


def list_item_motions(tx: Transaction, item: AgendaItem) -> list[Decision]:
    """Return the motions that were put under an item, or that cover it."""
    put = (row for row in tx.tabled_at(item.meeting) if item.id in (row.item, *(row.covers or "").split()))
    return [motion for row in put if (motion := tx.decision(row.decision)) is not None]


def trace_business(tx: Transaction, sources: Iterable[AgendaItem | Decision]) -> Business:
    """Return the sources, with their parts and motions and everything that followed from them, at any remove."""
    traced, waiting = Business(), list(sources)
    while waiting:
        for source in waiting:  # This grows as it is read.
            if isinstance(source, AgendaItem) and source.id not in traced.items:
                traced.items[source.id] = source
                waiting += [*list_following_parts(tx, source), *list_item_motions(tx, source)]
                waiting += _list_later_items(tx, source, source.proposed_at, source.meeting)
            elif isinstance(source, Decision) and source.id not in traced.decisions:
                traced.decisions[source.id] = source
                tabled = tx.tabled(source.id)
                waiting += [*tx.opened_again(source.id), *_list_false_starts(tx, source)]
                waiting += filter(None, [tx.decision_by_ref(source.corrected_as)] if source.corrected_as else ())
                waiting += _list_later_items(tx, source, source.opened_at, tabled.meeting if tabled else "")
        waiting = [item for decision in traced.decisions if (item := _find_untraced_item(tx, decision, traced))]
    return traced


def _list_false_starts(tx: Transaction, decision: Decision) -> list[Decision]:
    """Return the votes and chair's actions that this one corrects or starts again. They name it, and have its words."""

    def is_false_start(earlier: Decision) -> bool:
        if earlier.channel is Channel.MEETING or decision.channel is Channel.MEETING:
            return False
        if earlier.corrected_as == decision.ref:
            return True
        if earlier.id != decision.again_of or earlier.state is DecisionState.OPEN:
            return False
        outcome = ended(tx, earlier)
        return outcome is None or outcome.result not in (Result.CARRIED, Result.UNDETERMINED)

    return list(filter(is_false_start, tx.matter_decisions(decision.matter)))


def _find_untraced_item(tx: Transaction, decision: str, traced: Business) -> AgendaItem | None:
    """Return the item that must be hidden for a motion to be, because a motion is as confidential as its item."""
    if (tabled := tx.tabled(decision)) is None:
        return None
    scope = find_motion_scope(tx, tabled)
    return None if any(item.id in traced.items for item in (scope.item, *scope.parts)) else scope.item


def _list_later_items(
    tx: Transaction, source: AgendaItem | Decision, since: datetime, meeting: str
) -> list[AgendaItem]:
    """Return the items that continue a source. One that has been taken counts only if it has the source's title."""

    def follows(item: AgendaItem) -> bool:
        if item.decision == source.id:
            return True
        is_about_other_decision = bool(item.decision) and item.kind is not ItemKind.MATTER
        if is_about_other_decision or item.proposed_at < since or item.meeting == meeting:
            return False
        if meeting and _is_held_before(tx, item.meeting, meeting):
            return False
        return lies_ahead(item) or is_automatic(item) or _quotes(item, source.title)

    return [item for item in tx.matter_items(source.matter) if follows(item)]


def _is_held_before(tx: Transaction, first: str, second: str) -> bool:
    one, other = tx.meeting(first), tx.meeting(second)
    return one is not None and other is not None and one.held_at < other.held_at


def _quotes(item: AgendaItem, title: str) -> bool:
    return bool(title) and any(title[:_QUOTED].casefold() in text.casefold() for text in (*item.titles, item.words))


def list_petitions_about(tx: Transaction, body: str, decisions: Iterable[Decision]) -> list[Petition]:
    """Return members' requests to stop these decisions' votes, and proposals that began them or would follow them."""
    ids, matters = set[str](), set[str]()
    for decision in decisions:
        ids.add(decision.id)
        matters.add(decision.matter)

    def is_about(petition: Petition) -> bool:
        form = petition.form or {}
        named = {petition.decision, petition.became, form.get("after")}
        answers = form.get("same_matter")
        for matter, answer in answers.items() if isinstance(answers, dict) else ():
            if matter in matters and answer in (REPLACES, RESCINDS):
                return True
            named.add(answer.removeprefix(REPLACES_OTHER))
        return not ids.isdisjoint(named)

    return list(filter(is_about, tx.all(Petition, body=body))) if ids else []


def find_open_followers(tx: Transaction, body: str) -> Business:
    """Return a body's public business that followed from confidential business. Some may be public on purpose.

    Before 0.8.0, a member's item to rescind a decision was not linked to it. That is known by what its form filled in.
    """
    items = tx.items_since(body, _EVER)
    decisions = [decision for decision in tx.decisions_since(body, _EVER) if decision.confidential is not None]
    unlinked = [
        item
        for decision in decisions
        for item in items
        if decision.ref in item.words and _quotes(item, decision.title) and item.proposed_at >= decision.opened_at
    ]
    hidden = [item for item in items if item.confidential is not None]
    return trace_business(tx, (*hidden, *decisions, *unlinked)).select_open()


def inherit_confidentiality(tx: Transaction, item_id: str, heading_id: str | None) -> None:
    """Give an item the confidentiality of its new heading. If that has none, what the item had becomes its own."""
    item = tx.item(item_id)
    heading = tx.item(heading_id) if heading_id else None
    if item is not None and heading is not None:
        keep_from(tx, item, list_kept_from(tx, heading))
    if item is None or not follows_heading(item):
        return
    if heading is None or heading.confidential is None:
        if item.inherits_confidentiality:
            tx.update_item(item.id, inherits_confidentiality=None)
    elif item.confidential is None and (meeting := load_meeting(tx, item.meeting)) is not None:
        mark_everywhere(tx, meeting, item, heading.confidential, is_inherited=item.heading == heading.id)


def find_confidential_heading(tx: Transaction, item: AgendaItem) -> AgendaItem | None:
    here = (heading for heading in find_scope(tx, item).headings if heading.meeting == item.meeting)
    kept = (heading for heading in here if heading.state is not ItemState.NOT_TAKEN)
    return next((heading for heading in kept if heading.confidential is not None), None)


def keep_from(
    tx: Transaction, source: AgendaItem | Decision, added: Collection[str], removed: Collection[str] = ()
) -> None:
    """Change who must not read some business, its parts and what followed from it. The caller checks the change."""
    if not (added or removed):
        return
    parts = list_parts(tx.items(source.meeting), source.id) if isinstance(source, AgendaItem) else ()
    business = trace_business(tx, [source, *parts])
    traced: list[AgendaItem | Decision] = [*business.items.values(), *business.decisions.values()]
    for matter in dict.fromkeys(row.matter for row in traced):
        for row in _list_occasions(tx, matter):
            is_traced = row.id in business.items or row.id in business.decisions
            _store_kept_from(tx, row, {*(row.kept_from or "").split(), *(added if is_traced else ())} - set(removed))


def _store_kept_from(tx: Transaction, row: AgendaItem | Decision, people: set[str]) -> None:
    kept_from = " ".join(sorted(people)) or None
    if kept_from == row.kept_from:
        return
    if isinstance(row, AgendaItem):
        tx.update_item(row.id, kept_from=kept_from)
        tx.log(row.body, ITEM_KEPT_OUT, {"item": row.id, "meeting": row.meeting, "people": sorted(people)})
    else:
        tx.update_decision(row.id, kept_from=kept_from)
        tx.log(row.body, KEPT_OUT, {"ref": row.ref, "people": sorted(people)}, decision=row.id)


def share_kept_from(tx: Transaction, first: str, second: str) -> None:
    """Keep each of two matters that are about to be joined from the people whom the other is kept from."""
    ones, others = _list_occasions(tx, first), _list_occasions(tx, second)
    for sources, targets in ((ones, others), (others, ones)):
        people = {person for row in sources for person in (row.kept_from or "").split()}
        for row in targets:
            keep_from(tx, row, people)


def _list_occasions(tx: Transaction, matter: str) -> list[AgendaItem | Decision]:
    return [*tx.matter_items(matter), *tx.matter_decisions(matter)]


def mark_everywhere(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, reason: str | None, *, is_inherited: bool
) -> None:
    """Mark or open an item, with its parts, its motions and Quorate's copies of it on coming agendas.

    Marking also hides everything else that followed from it. Opening doesn't open that, because it has its own words.
    """
    business = trace_business(tx, [item]) if reason is not None else Business()
    for later in sorted({other.meeting for other in business.items.values()} - {item.meeting}):
        tx.lock_meeting(later)  # Meetings are locked before their decisions.
    for marked in _mark_with_parts(tx, meeting, item, reason, is_inherited=is_inherited):
        _mark_later_items(tx, marked, reason, is_inherited=is_inherited or marked is not item)
    if reason is not None:
        _hide_business(tx, meeting.body, business, reason)


def hide_decision(tx: Transaction, decision: Decision, reason: str) -> None:
    """Mark a decision, with everything that followed from it. The caller checks permission."""
    business = trace_business(tx, [decision])
    for meeting in sorted({item.meeting for item in business.items.values()}):
        tx.lock_meeting(meeting)  # Meetings are locked before their decisions.
    _hide_business(tx, get_body(tx, decision), business, reason)


def hide_false_starts(tx: Transaction, decision: Decision, corrected: Decision | None = None) -> None:
    """Mark the public votes that a new confidential one restarts. `corrected` is one that is not yet linked to it."""
    if (reason := decision.confidential) is None:
        return
    for earlier in filter(None, (corrected, *_list_false_starts(tx, decision))):
        if earlier.confidential is None:
            hide_decision(tx, earlier, reason)


def _hide_business(tx: Transaction, body: Body, business: Business, reason: str) -> None:
    """Mark whatever is still open, and recall the files. Each is read again, because an item takes others with it."""
    for ident in business.items:
        item = tx.item(ident)
        if item and item.confidential is None and (meeting := load_meeting(tx, item.meeting)) is not None:
            _mark_with_parts(tx, meeting, item, reason, is_inherited=False)
    for ident in business.decisions:
        decision = tx.lock_decision(ident, exclusive=True)
        if decision is not None and decision.confidential is None:
            data = {"ref": decision.ref, "reason": tx.text(reason)}
            tx.log(decision.body, "slack:decision:made-confidential", data, decision=decision.id)
            _mark_decision(tx, decision, reason)
    for petition in list_petitions_about(tx, body.id, business.decisions.values()):
        hide_petition(tx, body, petition, reason)
    recall_files_about(tx, body.id, business.items.values(), business.decisions.values())
    _hide_reports(tx, body.id, {decision.ref for decision in business.decisions.values()}, reason)


def _hide_reports(tx: Transaction, body: str, refs: set[str], reason: str) -> None:
    """Mark the items on a parent committee's agendas that have the text of a report on these decisions."""
    for sent in tx.all(SentUp, body=body) if refs else ():
        latest = tx.item(sent.item) if sent.item and not refs.isdisjoint(list_cited_refs(sent)) else None
        for copy in tx.matter_items(latest.matter) if latest else ():
            is_report = copy.id == sent.item or copy.words == sent.words
            meeting = load_meeting(tx, copy.meeting) if is_report else None
            if meeting is not None and (item := tx.item(copy.id)) is not None and item.confidential is None:
                mark_everywhere(tx, meeting, item, reason, is_inherited=False)


def _mark_with_parts(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, reason: str | None, *, is_inherited: bool
) -> list[AgendaItem]:
    """Return the marked items as they were. Each part stores the reason too, so no reader looks for a heading."""
    marked = [item, *list_following_parts(tx, item)]
    for other in marked:
        inherits = reason is not None and (is_inherited or other is not item)
        tx.update_item(other.id, confidential=reason, inherits_confidentiality=inherits or None)
    store_letters(tx, item.meeting)
    for other in marked:
        _record_change(tx, meeting, other, reason)
    return marked


def _record_change(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, reason: str | None) -> None:
    data = {
        "item": item.id,
        "reason": tx.text(reason) if reason else None,
        "was_confidential": item.confidential is not None,
    }
    tx.log(item.body, "slack:agenda:item-confidential" if reason else "slack:agenda:item-open", data)
    _mark_decisions(tx, item)
    if reason and item.confidential is None:
        tx.hide_first(item, partial(can_read_item, tx, replace(item, confidential=reason)))
        report_confidential_item(tx, meeting, item.id)


def _mark_decisions(tx: Transaction, item: AgendaItem) -> None:
    """Give each motion under an item, or that covers it, the confidentiality of all the business that it decides."""
    for tabled in tx.tabled_at(item.meeting):
        is_affected = item.id in (tabled.item, *(tabled.covers or "").split())
        decision = tx.lock_decision(tabled.decision, exclusive=True) if is_affected else None
        if decision is not None:
            _mark_decision(tx, decision, find_motion_scope(tx, tabled).confidential)


def _mark_decision(tx: Transaction, decision: Decision, reason: str | None) -> None:
    tx.update_decision(decision.id, confidential=reason)
    was_public = decision.confidential is None
    decision = replace(decision, confidential=reason)
    if reason is not None:
        tx.redraw_all_to(get_body(tx, decision).channel, decision.id)
        tx.hide_first(decision, partial(can_read_decision, tx, decision))
    if decision.state is DecisionState.CLOSED:
        refresh_result(tx, decision)
    if decision.state is not DecisionState.WITHDRAWN:
        send_confidential_copies(tx, decision)
    if was_public and decision.state is DecisionState.OPEN:
        report_unconfirmed_deputies(tx, decision)


def _mark_later_items(tx: Transaction, item: AgendaItem, reason: str | None, *, is_inherited: bool) -> None:
    """Give the same confidentiality to the items that Quorate has already put on later agendas for this one."""
    for later in tx.matter_items(item.matter):
        follows = is_automatic(later) and lies_ahead(later) and later.proposed_at >= item.proposed_at
        meeting = load_meeting(tx, later.meeting) if follows and later.meeting != item.meeting else None
        if meeting is None or later.confidential != item.confidential or (is_inherited and not follows_heading(later)):
            continue
        if reason is not None or _can_open(tx, later):
            _mark_with_parts(tx, meeting, later, reason, is_inherited=is_inherited)


def _can_open(tx: Transaction, item: AgendaItem) -> bool:
    """An item that ratifies or continues a vote between meetings has its title, so it is opened only after that."""
    about = tx.decision(item.decision) if item.decision and tx.tabled(item.decision) is None else None
    return find_confidential_heading(tx, item) is None and (about is None or about.confidential is None)
