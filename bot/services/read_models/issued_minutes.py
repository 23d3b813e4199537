"""Find the issued file that holds the approved text of minutes from before drafts were stored.

Such a file holds whatever its recipient could read, with nothing marked as confidential. It is therefore only used for
an edition whose readers may see the whole of the meeting's business.
"""

from __future__ import annotations

from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.papers import Paper
from bot.papers.kept import unpacked
from bot.services.common.visibility import Readers
from bot.services.minutes.stored import Source
from bot.services.people.confidence import can_read_decision, is_item_hidden, privy
from bot.services.people.covered_business import list_current_deputies
from bot.services.read_models.minutes_editions import list_decisions, list_items
from storage.facts.issued import Issued

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.read_models.minutes_editions import EditionBrief
    from storage.transaction import Transaction


def find_issued_minutes(
    tx: Transaction, whole: MeetingBrief, edition: EditionBrief, language: str
) -> tuple[Paper, Source] | None:
    """Return the last copy of the final draft, or else the first approved copy, if the edition may use it."""
    has_decisions = all(decision.id in edition.decisions for decision in list_decisions(whole))
    is_complete = has_decisions and edition.items == list_items(whole)
    approved_at = whole.sitting.minutes_approved_at
    if edition.readers is not Readers.MEMBERS or not is_complete or approved_at is None:
        return None
    accepted = [correction.at for correction in whole.corrections if correction.taken]
    drafted_at = accepted[-1] if accepted else whole.sitting.minutes_sent_at
    day = whole.meeting.held_at.astimezone(ZoneInfo(whole.terms.time_zone)).date().isoformat()
    disputes = [item.disputed_at for item in whole.items if item.disputed_at]
    disputes += [put.disputed_at for item in whole.items for put in item.put if put.disputed_at]
    draft = approved = None
    for file in tx.all(Issued, body=whole.body.id, document="minutes", about=day):
        # The file must report the disputes that the meeting knew of when it approved the minutes, and no others.
        if file.language != language or any((at <= file.at) != (at <= approved_at) for at in disputes):
            continue
        tree = tx.verified_text(file.tree) if _is_whole_copy(tx, whole, edition, file.person) else None
        paper = None if tree is None else unpacked(tree)
        if isinstance(paper, Paper) and paper.at == drafted_at and file.at <= approved_at:
            draft = paper, Source.DRAFT
        elif isinstance(paper, Paper) and paper.at == approved_at:
            approved = approved or (paper, Source.ISSUED)
    return draft or approved


def _is_whole_copy(tx: Transaction, whole: MeetingBrief, edition: EditionBrief, person: str) -> bool:
    """Return whether a file for this person had all of the edition's business and no more. "" is the command line."""
    had_access = privy(tx, whole.body.id, person) or person in list_current_deputies(tx, whole.body.id)
    if person and (not had_access or _could_show_confidential_cost(tx, whole, edition)):
        return False
    return not any(is_item_hidden(tx, item, person) for item in edition.items) and all(
        can_read_decision(tx, decision, person) for decision in list_decisions(whole)
    )


def _could_show_confidential_cost(tx: Transaction, whole: MeetingBrief, edition: EditionBrief) -> bool:
    """A member's file gave each budget's balance, from which the cost of other confidential business follows."""
    approved_at = whole.sitting.minutes_approved_at or whole.now
    others = (tx.decision(key) for key in tx.decision_ids(whole.body.id) if key not in edition.decisions)
    return bool(whole.budgets) and any(
        decision.confidential is not None and decision.amount_pence and decision.opened_at <= approved_at
        for decision in filter(None, others)
    )
