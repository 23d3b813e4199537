"""The read model for the reminder before a meeting: the meeting, and the spending that may concern its reader."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.agenda.items import lies_ahead
from bot.services.common.cover import list_meeting_cover
from bot.services.decisions.amounts import gives_cost
from bot.services.interests.matches import match_entries
from bot.services.interests.representatives import select_in_roles
from bot.services.interests.suggestions import choose_contractor_reason
from bot.services.interests.undeclared import find_item_contractors
from bot.services.people.at_meeting import load_meeting
from bot.services.people.recusals import find_interested
from bot.services.read_models.meeting import ContractorMatch, meeting_brief
from storage.facts import MandateKind

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.people.meeting_facts import MeetingFacts, MeetingQuery
    from bot.services.read_models.meeting import MeetingBrief
    from storage.transaction import Transaction


def read_meeting_reminder(tx: Transaction, query: MeetingQuery) -> MeetingBrief | None:
    brief = meeting_brief(tx, query)
    if brief is None or not (query.reader and brief.terms.contractors):
        return brief
    meeting = load_meeting(tx, query.meeting, lock=False)
    return replace(brief, contractor_matches=tuple(_list_matches(tx, meeting, query.reader)) if meeting else ())


def _list_matches(tx: Transaction, meeting: MeetingFacts, reader: str) -> Iterator[ContractorMatch]:
    """Yield the items that spend on the reader's kind of business, unless they have declared an interest in them."""
    terms, held_at = meeting.terms, meeting.meeting.held_at
    cover = list_meeting_cover(tx, meeting.meeting, MandateKind.ALTERNATE)
    seats = [seat for seat, holder in meeting.holders.items() if holder == reader]
    seats += [mandate.seat for mandate in cover if mandate.person == reader]
    for item in filter(lies_ahead, tx.items(meeting.meeting.id) if seats else ()):
        roles = find_item_contractors(tx, meeting, item, reader, has_cost=gives_cost(item, terms.currency))
        if not roles or reader in find_interested(tx, item):
            continue
        entries = match_entries(tx.interests(meeting.body.id), terms, (), held_at, held_at, contractors=roles)
        registered = {entry.person for entry in entries}
        representatives = select_in_roles(terms, roles, ((seat, reader) for seat in seats))
        for seat in seats:
            if reason := choose_contractor_reason(reader, meeting.holders.get(seat), registered, representatives):
                yield ContractorMatch(item=item.id, reason=reason, seat=seat)
                break
