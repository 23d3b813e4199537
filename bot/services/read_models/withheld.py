"""Leaves out of what is shown what is confidential, for whoever is none of those who read it whole."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

from bot.services.common.fields import clean_text
from bot.services.people.confidence import decision_told, item_told

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.read_models.decision import DecisionBrief
    from bot.services.read_models.items import ItemBrief, PutBrief
    from storage.facts import ActionPoint, Decision, Sitting
    from storage.transaction import Transaction


def decision_shown(tx: Transaction, brief: DecisionBrief, decision: Decision, person: str) -> DecisionBrief:
    """A decision for its reader ("": everybody): of one that is withheld its number, how it stands, and why it is."""
    told = decision_told(tx, decision, person)
    if told is decision:
        return brief
    signature, ratification = brief.signature, brief.ratification
    return replace(
        brief,
        withheld=True,
        title=told.title,
        text="",
        reason="",
        plan_line="",
        consulted=None,
        papers=None,
        amount_pence=None,
        funding=None,
        money=None,
        statements=(),
        conflicts=tuple(replace(one, nature="") for one in brief.conflicts),
        steps=tuple(replace(one, words="") for one in brief.steps),
        recorded=tuple(replace(one, evidence="", objection="") for one in brief.recorded),
        signature=replace(signature, reason="") if signature else None,
        ratification=replace(ratification, note="") if ratification else None,
    )


def items_shown(
    tx: Transaction, items: tuple[ItemBrief, ...], sitting: Sitting, actions: tuple[ActionPoint, ...], person: str
) -> Mapping[str, Any]:
    """What changes in a meeting's brief for its reader ("": everybody): items that are withheld lose their words.

    What members wrote about the minutes as a whole may name them, and is left out then, too.
    """
    told = tuple(_item(tx, one, person) for one in items)
    hidden = {one.item.id: one.item.title for one, new in zip(items, told, strict=True) if one is not new}
    if not hidden:
        return {}
    matters = [line for line in sitting.matters.split("\n") if clean_text(line) not in hidden.values()]
    log = "" if sitting.financial_log else sitting.financial_log
    return {
        "items": told,
        "sitting": replace(sitting, matters="\n".join(matters), financial_log=log),
        "actions": tuple(one for one in actions if one.item not in hidden or one.owner == person),
        "corrections": (),
    }


def actions_shown(tx: Transaction, actions: tuple[ActionPoint, ...], person: str) -> tuple[ActionPoint, ...]:
    """Those of earlier meetings that a reader may read: what is confidential is no business of others."""
    items = {one.item: tx.item(one.item) for one in actions if one.item and one.owner != person}
    hidden = {ident for ident, item in items.items() if item is not None and item_told(tx, item, person) is not item}
    return tuple(one for one in actions if one.item not in hidden or one.owner == person)


def _item(tx: Transaction, one: ItemBrief, person: str) -> ItemBrief:
    item, put = item_told(tx, one.item, person), tuple(_put(tx, put, person) for put in one.put)
    about = decision_told(tx, one.about, person) if one.about else None
    same = item is one.item and about is one.about and all(new is old for new, old in zip(put, one.put, strict=True))
    if same:
        return one
    declared = tuple(replace(made, nature="") for made in one.declared)
    ratification = replace(one.ratification, note="") if one.ratification else None
    return replace(one, item=item, put=put, about=about, declared=declared, ratification=ratification, funding=None)


def _put(tx: Transaction, put: PutBrief, person: str) -> PutBrief:
    decision = decision_told(tx, put.decision, person)
    if decision is put.decision:
        return put
    conflicts = tuple(replace(one, nature="") for one in put.conflicts)
    return replace(put, decision=decision, conflicts=conflicts, money=(), funding=None, looked_at="", supported_by=())
