"""Work out which earlier decision a motion replaces. A motion that replaces none is a proposal of its own."""

from __future__ import annotations

from itertools import takewhile
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.terms.bands import at_cost
from bot.services.common.fields import FieldErrors
from bot.services.decisions.reopening import find_reopened, find_standing_version
from bot.services.decisions.replaced_spending import ask_whole_cost, check_spending_kept
from bot.services.record.confirmers import is_answerable
from bot.services.record.dispute_stage import led_to_dispute
from bot.services.record.lost_before import bare
from bot.services.record.matter_links import NewBusiness, ask_if_additional, can_motion_replace
from bot.services.record.outcomes import put_before
from storage.facts import DecisionState, ItemKind, ItemState

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from bot.services.decisions.proposal import Draft
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


def list_replaceable(tx: Transaction, item: AgendaItem) -> tuple[Decision, ...]:
    """Return the decisions on an item's matter that a motion can choose to replace.

    There is no choice about an unconfirmed vote between meetings, if the item is there to put it again.
    """
    return tuple(
        decision
        for decision in tx.matter_decisions(item.matter)
        if can_motion_replace(tx, decision)
        and not (decision.id == item.decision and _is_unconfirmed_vote(tx, decision.id))
    )


def check_replaces(tx: Transaction, item: AgendaItem, replaces: str, *, rescinds: bool = False) -> FieldErrors | None:
    """Return a form error if the motion is put in place of a decision that it cannot replace."""
    if not replaces:
        return None
    candidates = tx.matter_decisions(item.matter) if rescinds else list_replaceable(tx, item)
    if any(decision.id == replaces for decision in candidates):
        return None
    return FieldErrors(errors={"replaces": Finding(code="replaced-not-in-force", met=False, reading="entry")})


def ask_if_replacing(tx: Transaction, item: AgendaItem, draft: Draft, motion: NewBusiness) -> FieldErrors | None:
    """Return a form error if a motion's wording would replace spending in force, although it may be a further payment.

    It may be one if the cost differs, or if the wording is that of a motion under another item.
    """
    earlier = find_replaced(tx, item, draft) if draft.amount_pence else None
    if earlier is None or bare(earlier.text) != bare(draft.text):
        return None
    standing = find_standing_version(tx, earlier)
    if standing is None or not standing.amount_pence or check_replaces(tx, item, standing.id) is not None:
        return None
    if earlier.id == choose_replaced(tx, item, draft.text, ""):
        if earlier.id != standing.id or earlier.amount_pence == draft.amount_pence:
            return None
    elif (question := ask_if_additional(tx, motion, standing)) is not None:
        return question
    finding = Finding(code="same-words-as-spending", met=False, facts={"ref": standing.ref}, reading="entry")
    return FieldErrors(errors={"replaces": finding})


def check_motion_keeps_spending(
    tx: Transaction, terms: Terms, item: AgendaItem, draft: Draft, replaces: str
) -> FieldErrors | None:
    """Return a form error if a motion without a cost would replace spending in force."""
    if draft.rescinds:
        return None
    earlier = find_replaced(tx, item, draft, replaces)
    if draft.lacks_cost and (problem := ask_whole_cost(tx, Channel.MEETING, earlier)) is not None:
        return FieldErrors(errors={"amount": problem})
    problem = check_spending_kept(
        tx, at_cost(terms, draft.amount_pence), draft.decision_class, Channel.MEETING, earlier
    )
    return None if problem is None else FieldErrors(errors={"class": problem})


def find_replaced(tx: Transaction, item: AgendaItem, draft: Draft, replaces: str = "") -> Decision | None:
    """Return the decision that a motion would take the place of, whether or not it was chosen."""
    after, under = choose_replaced(tx, item, draft.text, replaces), put_before(tx, item)
    return find_reopened(tx, item.body, draft.text, after, under, matter=draft.asked_matter, adds=draft.is_additional)


def choose_replaced(tx: Transaction, item: AgendaItem, text: str, replaces: str) -> str:
    """Return the ID of the decision that a motion puts again: the chosen one, an unsettled one, or one in its words."""
    before = put_before(tx, item)
    is_unsettled = led_to_dispute(tx, before) or _is_unconfirmed_vote(tx, before)
    return replaces or (before if is_unsettled else "") or find_repeated(tx, item, text)


def _is_unconfirmed_vote(tx: Transaction, ident: str) -> bool:
    vote = tx.decision(ident) if ident else None
    return vote is not None and vote.channel is Channel.REMOTE and is_answerable(tx, vote)


def find_repeated(tx: Transaction, item: AgendaItem, text: str) -> str:
    """Return the ID of the latest closed decision that has the same words, or "" if there is none.

    It is a motion under this item, or a vote between meetings that was still undecided when the item was first added.
    """
    motions = {tabled.decision for tabled in tx.tabled_at(item.meeting) if tabled.item == item.id}
    added_at = _find_first_added(tx, item)
    repeated = [
        decision.id
        for decision in tx.matter_decisions(item.matter)
        if decision.state is DecisionState.CLOSED
        and (decision.id in motions or _has_closed_since(decision, added_at))
        and bare(decision.text) == bare(text)
    ]
    return repeated[-1] if repeated else ""


def _find_first_added(tx: Transaction, item: AgendaItem) -> datetime:
    """Return when an item was added to an agenda, going back through the meetings that left it unfinished."""
    items = (other for other in tx.matter_items(item.matter) if other.kind is ItemKind.MATTER)
    earlier = [other for other in items if other.proposed_at < item.proposed_at]
    unfinished = takewhile(lambda other: other.state is not ItemState.DONE, reversed(earlier))
    return min(other.proposed_at for other in (item, *unfinished))


def _has_closed_since(vote: Decision, moment: datetime) -> bool:
    return vote.channel is Channel.REMOTE and vote.closed_at is not None and vote.closed_at > moment
