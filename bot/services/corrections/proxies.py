"""Find what a meeting has already decided under the items of a proxy vote, and how that proxy was counted."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from bot.services.corrections.business import list_closed_motions
from bot.services.corrections.ratifications import list_questions
from bot.services.matters.headings import Scope, find_motion_scope, find_scope
from bot.services.people.proxy_instructions import list_set_aside, load_instructions, read_choice
from bot.services.record.roll import list_mandates
from storage.facts import MandateKind, OfferState

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping
    from datetime import datetime

    from bot.rules.facts.record import Choice
    from bot.services.corrections.business import Edits
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Mandate
    from storage.facts.record_corrections import ProxyChange
    from storage.transaction import Transaction


class _Counted(NamedTuple):
    scope: Scope
    decision: str
    entered_at: datetime
    choice: Choice | None


def add_proxy_edits(tx: Transaction, meeting: MeetingFacts, change: ProxyChange, edits: Mapping[str, Edits]) -> None:
    """Mark each decision under the change's items as one to which the proxy must be applied again."""
    mandate = find_counted_proxy(tx, meeting, change.person, change.mandate)
    if mandate is None:
        return
    for counted in _list_counted(tx, meeting, mandate.seat):
        if counted.scope.item.id in change.items:
            edits[counted.decision].proxies.append(mandate)


def find_counted_proxy(tx: Transaction, meeting: MeetingFacts, member: str, lodged_under: str) -> Mandate | None:
    """Return the proxy through which a member's votes count at a meeting, or else the one they were lodged under."""
    proxies = (mandate for mandate in list_mandates(tx, meeting) if mandate.kind is MandateKind.PROXY)
    return next((mandate for mandate in proxies if mandate.given_by == member), None) or tx.mandate(lodged_under)


def list_miscounted(tx: Transaction, meeting: MeetingFacts, mandate: Mandate, items: Collection[str]) -> list[str]:
    """Return the items that were decided with another vote than the one that has since been lodged on `items`."""
    instructions = load_instructions(tx, mandate, meeting.meeting.id)
    lodged_at = {row.item: row.at for row in instructions.rows if row.recorded_by and row.item in items}
    miscounted = []
    for scope, _, entered_at, choice in _list_counted(tx, meeting, mandate.seat):
        times = (lodged_at.get(item.id) for item in (scope.item, *scope.headings, *scope.parts))
        is_lodged_since = any(at >= entered_at for at in times if at)
        if is_lodged_since and choice != read_choice(instructions.find_vote(scope).answer):
            miscounted.append(scope.item.id)
    return list(dict.fromkeys(miscounted))


def _list_counted(tx: Transaction, meeting: MeetingFacts, seat: str) -> Iterator[_Counted]:
    """Yield each decision with the instruction counted for the seat, unless that was set aside."""
    for motion in list_closed_motions(tx, meeting.meeting.id):
        proxies, tabled = tx.proxies(motion.id), tx.tabled(motion.id)
        live = (proxy for proxy in proxies if proxy.grantor == seat and proxy.state is OfferState.ACCEPTED)
        if tabled is not None and seat not in list_set_aside(proxies):
            choice = next((proxy.instruction for proxy in live), None)
            yield _Counted(find_motion_scope(tx, tabled), motion.id, motion.opened_at, choice)
    for question in list_questions(tx, meeting):
        if question.item is not None and question.answer is not None:
            yield _Counted(find_scope(tx, question.item), question.decision.id, question.at, question.choices.get(seat))
