"""Find what a meeting has already decided under the items of a proxy vote, and how that proxy was counted."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.corrections.business import list_closed_motions
from bot.services.corrections.ratifications import list_questions
from bot.services.people.proxy_instructions import list_set_aside, load_instructions, read_choice
from storage.facts import OfferState

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping

    from bot.rules.facts.record import Choice
    from bot.services.corrections.business import Edits
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Mandate
    from storage.facts.record_corrections import ProxyChange
    from storage.transaction import Transaction


def add_proxy_edits(tx: Transaction, meeting: MeetingFacts, change: ProxyChange, edits: Mapping[str, Edits]) -> None:
    """Mark each decision under the change's items as one to which the proxy must be applied again."""
    mandate = tx.mandate(change.mandate)
    if mandate is None:
        return
    for item, decision, _ in _list_counted(tx, meeting, mandate.seat):
        if item in change.items:
            edits[decision].proxies.append(mandate)


def list_miscounted(tx: Transaction, meeting: MeetingFacts, mandate: Mandate, items: Collection[str]) -> list[str]:
    """Return those of the items that were decided with another vote than the one that the proxy now has."""
    instructions = load_instructions(tx, mandate, meeting.meeting.id)
    lodged = {row.item for row in instructions.rows if row.recorded_by}.intersection(items)
    counted = ((item, choice) for item, _, choice in _list_counted(tx, meeting, mandate.seat) if item in lodged)
    return list(dict.fromkeys(item for item, choice in counted if choice != read_choice(instructions.get_answer(item))))


def _list_counted(tx: Transaction, meeting: MeetingFacts, seat: str) -> Iterator[tuple[str, str, Choice | None]]:
    """Yield each item, decision and the instruction counted for the seat, unless that was set aside."""
    for motion in list_closed_motions(tx, meeting.meeting.id):
        proxies, tabled = tx.proxies(motion.id), tx.tabled(motion.id)
        live = (proxy for proxy in proxies if proxy.grantor == seat and proxy.state is OfferState.ACCEPTED)
        if tabled is not None and seat not in list_set_aside(proxies):
            yield tabled.item, motion.id, next((proxy.instruction for proxy in live), None)
    for question in list_questions(tx, meeting):
        if question.item is not None and question.answer is not None:
            yield question.item.id, question.decision.id, question.choices.get(seat)
