"""Find the earlier matters that a newly typed proposal, agenda item, motion or chair's action may continue."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.rules.parsing.motion_titles import get_stored_title
from bot.services.matters.interests import list_interests
from bot.services.matters.labels import label_items
from bot.services.matters.resemblance import Wording
from bot.services.people.confidence import decision_told, item_told
from bot.services.record.outcomes import ended, outcome_now
from bot.services.record.rules_input import load_facts
from bot.services.record.waiting_matters import is_waiting, was_listed_beside
from storage.facts import AgendaItem, Decision, DecisionState, ItemKind, ItemState

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterable
    from datetime import datetime

    from bot.services.matters.interests import MatterInterest
    from storage.transaction import Transaction

Occasion = Decision | AgendaItem

REMEMBERED = timedelta(days=366)
MAX_WITHOUT_INTERESTS = 2
"""A regular payment resembles all its predecessors, so only the closest matters without interests are asked about."""
_FINAL = frozenset({Result.CARRIED, Result.LOST, Result.NOT_RATIFIED, Result.VETOED})


@dataclass(frozen=True, slots=True, kw_only=True)
class EarlierMatter:
    id: str
    occasion: Occasion
    """The decision or agenda item by which it is named: the latest that resembles the new wording, or the latest."""
    resembles: bool
    identical: bool
    interests: tuple[MatterInterest, ...]
    decisions: tuple[Decision, ...]
    """Oldest first."""
    is_namesake: bool = False
    """Whether it has had the title of the new business."""
    is_due_back: bool = False
    """Whether it is a namesake that was referred, deferred or not reached."""

    @property
    def has_safeguards(self) -> bool:
        """Whether a ruling, a referral or a deferral depends on the answer."""
        return bool(self.interests) or self.is_due_back

    def rules_out(self, person: str) -> bool:
        return any(interest.declared_by == person and interest.recuses for interest in self.interests)

    def conflicts(self, person: str) -> bool:
        return has_conflict(self.interests, person)


def has_conflict(interests: Iterable[MatterInterest], person: str) -> bool:
    """Return whether a ruling keeps the person out of a matter, or their interest in it still awaits one."""
    return any(
        interest.declared_by == person and (interest.ruling is None or interest.recuses) for interest in interests
    )


def find_earlier_matters(
    tx: Transaction,
    body: str,
    wording: Wording,
    *,
    decider: str = "",
    named: Collection[str] = (),
    ignore: Callable[[EarlierMatter], bool] = lambda _: False,
    own: str = "",
    known: Collection[str] = (),
) -> list[EarlierMatter]:
    """Return the matters of the last twelve months to ask about, closest first.

    `decider` is the person who takes a chair's action. The matters in `named` are returned whatever their wording.
    Those that `ignore` accepts are left out before the closest are chosen. `own` is the matter that the new business
    is already in, and `known` has the IDs of the interests that apply to it whatever the answer.
    """
    matters = []
    for matter_id, occasions in _list_recent_occasions(tx, body).items():
        similar = [occasion for occasion in occasions if any(map(wording.resembles, _list_wordings(occasion)))]
        if not (similar or decider or matter_id in named):
            continue
        interests = list_interests(tx, matter_id)
        if not (similar or interests or matter_id in named):
            continue
        wordings = [other for occasion in similar for other in _list_wordings(occasion)]
        is_namesake = any(map(wording.is_namesake_of, wordings))
        matter = EarlierMatter(
            id=matter_id,
            occasion=(similar or occasions)[-1],
            resembles=bool(similar),
            identical=any(map(wording.is_identical, wordings)),
            interests=interests,
            decisions=tx.matter_decisions(matter_id),
            is_namesake=is_namesake,
            is_due_back=is_namesake and not was_listed_beside(tx, matter_id, own) and is_waiting(tx, matter_id),
        )
        if matter_id in named or (_is_worth_asking(tx, matter, decider, known) and not ignore(matter)):
            matters.append(matter)
    matters.sort(key=lambda matter: (matter.identical, get_start(matter.occasion), matter.id), reverse=True)
    surplus = [matter.id for matter in matters if not matter.has_safeguards][MAX_WITHOUT_INTERESTS:]
    return [matter for matter in matters if matter.id in named or matter.id not in surplus]


def read_matter(tx: Transaction, decision: Decision) -> EarlierMatter:
    """Return the matter of a decision that someone has chosen, however old it is."""
    return EarlierMatter(
        id=decision.matter,
        occasion=decision,
        resembles=False,
        identical=False,
        interests=list_interests(tx, decision.matter),
        decisions=tx.matter_decisions(decision.matter),
    )


def _list_recent_occasions(tx: Transaction, body: str) -> dict[str, list[Occasion]]:
    since = tx.now() - REMEMBERED
    items = (item for item in tx.items_since(body, since) if item.kind is ItemKind.MATTER)
    occasions: list[Occasion] = [*items, *tx.decisions_since(body, since)]
    by_matter: dict[str, list[Occasion]] = defaultdict(list)
    for occasion in sorted(occasions, key=get_start):
        by_matter[occasion.matter].append(occasion)
    return by_matter


def _is_worth_asking(tx: Transaction, matter: EarlierMatter, decider: str, known: Collection[str]) -> bool:
    if not matter.resembles:
        return matter.rules_out(decider) and not _is_finished(tx, matter)
    if matter.is_due_back or any(interest.id not in known for interest in matter.interests):
        return True
    if any(decision.said_money for decision in matter.decisions):
        return True
    put = [decision for decision in matter.decisions if decision.current_state is not DecisionState.WITHDRAWN]
    if decider and put:  # Members are told when chair's action follows any vote of theirs on the matter.
        return True
    return any(decision.amount_pence or decision.lacks_cost or has_failed(tx, decision) for decision in put)


def has_failed(tx: Transaction, decision: Decision) -> bool:
    refused = (ratification := tx.ratification(decision.id)) is not None and not ratification.ratified
    return refused or (decision.current_state is DecisionState.CLOSED and not _is_carried(tx, decision))


def _is_carried(tx: Transaction, decision: Decision) -> bool:
    outcome = ended(tx, decision)
    return outcome is not None and outcome.result is Result.CARRIED


def _is_finished(tx: Transaction, matter: EarlierMatter) -> bool:
    """Return whether the matter has a final outcome, or was dealt with at a meeting without a motion."""
    items = [item for item in tx.matter_items(matter.id) if item.kind is ItemKind.MATTER]
    put = [decision for decision in matter.decisions if decision.current_state is not DecisionState.WITHDRAWN]
    if items and items[-1].state is not ItemState.DONE and (not put or items[-1].proposed_at > put[-1].opened_at):
        return False
    if not put:
        return bool(items)
    if items and items[-1].state in (ItemState.DEFERRED, ItemState.REFERRED):
        return False
    outcome = outcome_now(tx, load_facts(tx, put[-1]))
    return outcome is not None and outcome.result in _FINAL and not outcome.waiting_for


def was_dealt_with(tx: Transaction, matter: EarlierMatter) -> bool:
    """Return whether a meeting completed the matter's last item, and its last motion, if any, was carried."""
    items = [item for item in tx.matter_items(matter.id) if item.kind is ItemKind.MATTER]
    put = [decision for decision in matter.decisions if decision.current_state is not DecisionState.WITHDRAWN]
    is_carried = all(_is_carried(tx, decision) and not has_failed(tx, decision) for decision in put[-1:])
    return bool(items) and items[-1].state is ItemState.DONE and is_carried


def find_occasion(tx: Transaction, occasion_id: str) -> Occasion | None:
    return tx.decision(occasion_id) or tx.item(occasion_id)


def get_wording(occasion: Occasion) -> Wording:
    return Wording(
        get_stored_title(occasion.title), occasion.text if isinstance(occasion, Decision) else occasion.words
    )


def list_matter_wordings(tx: Transaction, matter: EarlierMatter) -> list[Wording]:
    occasions: tuple[Occasion, ...] = (*tx.matter_items(matter.id), *matter.decisions)
    return [wording for occasion in occasions for wording in _list_wordings(occasion)]


def _list_wordings(occasion: Occasion) -> list[Wording]:
    """Include earlier titles, so that renaming something does not hide its history."""
    if isinstance(occasion, Decision):
        return [get_wording(occasion), *(Wording(title, occasion.text) for title in occasion.titles[:-1])]
    return [Wording(title, occasion.words) for title in occasion.titles]


def get_start(occasion: Occasion) -> datetime:
    return occasion.opened_at if isinstance(occasion, Decision) else occasion.proposed_at


def show_occasion(tx: Transaction, occasion: Occasion, person: str) -> Occasion:
    """Return the occasion itself if the person may read it, and a redacted copy if not."""
    return decision_told(tx, occasion, person) if isinstance(occasion, Decision) else item_told(tx, occasion, person)


def can_read(tx: Transaction, occasion: Occasion, person: str) -> bool:
    return show_occasion(tx, occasion, person) is occasion


def describe_occasion(tx: Transaction, occasion: Occasion, person: str) -> dict[str, str]:
    """Return what names an occasion to a person: its title, and its reference or the time of its meeting."""
    title = show_occasion(tx, occasion, person).title
    if isinstance(occasion, Decision):
        return {"title": title, "ref": occasion.ref}
    meeting = tx.meeting(occasion.meeting)
    if meeting is None:
        raise LookupError(occasion.meeting)
    return {"title": title, "held_at": meeting.held_at.isoformat(), "zone": meeting.zone}


def describe_with_number(tx: Transaction, occasion: Occasion, person: str) -> dict[str, str]:
    """Describe an occasion, adding an item's number because two on one agenda can have the same title."""
    label = label_items(tx.items(occasion.meeting)).get(occasion.id) if isinstance(occasion, AgendaItem) else None
    return {**describe_occasion(tx, occasion, person), "number": label.cited if label and label.is_numbered else ""}
