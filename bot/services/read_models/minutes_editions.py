"""The editions in which minutes are stored: one for each kind of reader, with what that reader may not see removed."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.services.common.visibility import Readers
from bot.services.people.at_meeting import load_meeting
from bot.services.people.confidence import can_read_decision, is_item_hidden
from bot.services.people.covered_business import list_current_deputies, map_meeting_deputies
from bot.services.read_models.meeting import told_to
from bot.services.read_models.outside import told_outside
from bot.services.record.budgets import budgets_of
from bot.services.record.totals import THE_RECORD
from bot.services.registers.asked import Asked

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime

    from bot.services.read_models.meeting import MeetingBrief
    from storage.facts import ActionPoint, Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class EditionBrief:
    """`items` and `decisions` are the IDs of everything whose content the edition gives."""

    readers: Readers
    part_two: bool
    brief: MeetingBrief
    source: MeetingBrief
    """The same business as the members see it. It has the nature of each interest, even if `brief` withholds it."""
    items: tuple[str, ...]
    decisions: tuple[str, ...]


def list_editions(tx: Transaction, whole: MeetingBrief) -> list[EditionBrief]:
    """List Part I for members, outsiders and the public, then each combination of confidential matters in use."""
    items, decisions = list_items(whole), list_decisions(whole)
    part_one = _narrow(tx, whole, "", decisions)
    editions = [part_one]
    for readers in (Readers.OUTSIDE, Readers.PUBLIC):
        asked = Asked(body=whole.body, terms=whole.terms, now=whole.now, readers=readers)
        editions.append(replace(part_one, readers=readers, brief=told_outside(tx, asked, whole)))
    if (part_one.items, part_one.decisions) == (items, _list_ids(decisions)):
        return editions
    # Part II's balances count the confidential decisions of other meetings too, so access to those matters.
    if counted := {decision.id for budget in whole.budgets for decision in budget.left_out}:
        decisions += filter(None, map(tx.decision, counted))
        whole = replace(whole, reader_budgets=budgets_of(tx, whole.body, whole.sitting.closed_at, THE_RECORD))
    everything = replace(
        part_one, part_two=True, brief=whole, source=whole, items=items, decisions=_list_ids(decisions)
    )
    people = _list_special_readers(tx, whole.meeting.id, items, decisions)
    narrowed = (_narrow(tx, whole, person, decisions) for person in people)
    for edition in (everything, *narrowed):
        is_new = all((edition.items, edition.decisions) != (listed.items, listed.decisions) for listed in editions)
        if is_new and (edition is everything or edition.brief.has_part_two):
            editions.append(edition)
    return editions


def _list_ids(decisions: Iterable[Decision]) -> tuple[str, ...]:
    return tuple(sorted({decision.id for decision in decisions}))


def _narrow(tx: Transaction, whole: MeetingBrief, person: str, decisions: list[Decision]) -> EditionBrief:
    """Build the edition for everyone with the same access as `person`, without anything that is theirs alone."""
    items = tuple(item for item in list_items(whole) if not is_item_hidden(tx, item, person))
    visible = _list_ids(decision for decision in decisions if can_read_decision(tx, decision, person))

    def keep(actions: Iterable[ActionPoint]) -> tuple[ActionPoint, ...]:
        return tuple(action for action in actions if not action.item or action.item in items)

    brief = told_to(tx, whole, person)
    views = tuple(view for view in brief.around.views if not view.item or view.item in items)
    brief = replace(
        brief,
        actions=keep(brief.actions),
        minuted=replace(brief.minuted, earlier=keep(brief.minuted.earlier)),
        around=replace(brief.around, views=views),
    )
    return EditionBrief(
        readers=Readers.MEMBERS, part_two=bool(person), brief=brief, source=brief, items=items, decisions=visible
    )


def list_items(whole: MeetingBrief) -> tuple[str, ...]:
    """List the meeting's items, and those at earlier meetings whose actions it reports."""
    earlier = {action.item for action in (*whole.actions, *whole.minuted.earlier) if action.item}
    return tuple(sorted({*earlier, *(entry.item.id for entry in whole.items)}))


def list_decisions(whole: MeetingBrief) -> list[Decision]:
    """List the decisions that a meeting's agenda put, ratified or noted, each once."""
    put = [put.decision for entry in whole.items for put in entry.put]
    decisions = (*put, *(entry.about for entry in whole.items if entry.about is not None))
    return list({decision.id: decision for decision in decisions}.values())


def _list_special_readers(
    tx: Transaction, meeting: str, items: Iterable[str], decisions: Iterable[Decision]
) -> list[str]:
    """List who may read only some confidential matters: deputies, and those who brought one or declared an interest."""
    facts = load_meeting(tx, meeting, lock=False)
    people = {*list_current_deputies(tx, facts.body.id), *map_meeting_deputies(tx, facts)} if facts else set()
    for item in filter(None, map(tx.item, items)):
        if item.confidential is not None:
            people |= {item.proposed_by, *(entry.declared_by for entry in tx.matter_conflicts(item.matter))}
    for decision in decisions:
        if decision.confidential is not None:
            people |= {decision.opened_by, *(entry.declared_by for entry in tx.matter_conflicts(decision.matter))}
    return sorted(people - {""})


def without_later_disputes(whole: MeetingBrief) -> MeetingBrief:
    """Remove the disputes that began after the minutes were approved. They are noted beneath the stored text."""
    approved_at = whole.sitting.minutes_approved_at

    def is_later(disputed_at: datetime | None) -> bool:
        return approved_at is not None and disputed_at is not None and disputed_at > approved_at

    items = []
    for entry in whole.items:
        motions = tuple(replace(put, dispute=None) if is_later(put.disputed_at) else put for put in entry.put)
        items.append(replace(entry, put=motions, dispute=None if is_later(entry.disputed_at) else entry.dispute))
    return replace(whole, items=tuple(items))
