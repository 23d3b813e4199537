"""Make an agenda item, its sub-items and their decisions confidential to members, or make them open again."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.services.agenda.agreement import note_edit
from bot.services.agenda.confidential_parts import find_confidential_heading, mark_everywhere
from bot.services.agenda.extent import list_down_to, make_parts
from bot.services.agenda.later_business import KEPT_OPEN, list_following_parts, trace_business
from bot.services.agenda.sub_items import store_headings
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Phase, Role
from bot.services.matters.headings import list_parts
from bot.services.people.at_meeting import load_meeting, out_of_phase, roles_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.meeting_refusals import refuse_at
from storage.facts import Act, SittingState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.rules.facts.findings import Finding, Refusal
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepConfidential:
    """`reason` says why the item is confidential. An empty reason makes it open to everyone again."""

    act: Act
    item: str
    reason: str = ""
    is_marking: bool = False
    """The user chose Mark confidential, so an open item needs a reason."""
    down_to: str = ""
    """The ID of a later item. It and the lines above it first become parts of this one."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Kept:
    """`confidential` is the item's new status."""

    item: str
    meeting: str
    title: str
    confidential: bool
    later_refs: tuple[str, ...] = ()
    later_meetings: tuple[date, ...] = ()
    """The later votes between meetings, and the days of the meetings with later items, that were hidden with it."""


def keep_confidential(tx: Transaction, command: KeepConfidential) -> Kept | Refusal | FieldErrors:
    """Make an item confidential or open, and update the messages in the channel.

    Those who run the meeting can do this, and so can the item's proposer until they leave.
    """
    item = tx.item(command.item)
    meeting = load_meeting(tx, item.meeting) if item else None
    item = tx.item(command.item)
    if item is None or meeting is None:
        return refuse_unknown("no-such-meeting-here")
    roles = roles_at(tx, meeting, command.act.person)
    if roles and item.proposed_by == command.act.person:
        roles |= {Role.OPENER}
    finding = check_role("confidence", roles, meeting.terms) or out_of_phase(meeting, Phase.WHENEVER)
    if finding is None and is_item_hidden(tx, item.id, command.act.person):
        finding = not_met(meeting.terms, "item-hidden", "meeting")
    if finding is not None:
        return refuse_at(tx, "confidence", finding, meeting)
    reason = clean_text(command.reason, lines=True)
    is_required = command.is_marking and item.confidential is None
    if (error := check_words(reason, name="reason", limit=REASON_LIMIT, required=is_required)) is not None:
        return FieldErrors(errors={"reason": error})
    if not reason and (code := _find_bar_to_opening(tx, item)):
        return refuse_at(tx, "confidence", not_met(meeting.terms, code, "meeting"), meeting)
    if command.down_to and reason:
        lines = list_down_to(tx, item, command.down_to)
        if (error := _check_lines(tx, meeting, lines)) is not None:
            return FieldErrors(errors={"down_to": error})
        make_parts(tx, item, lines)

    kept = Kept(item=item.id, meeting=meeting.meeting.id, title=item.title, confidential=bool(reason))
    if reason:
        kept = _add_later_business(tx, kept, item)
    else:
        _log_opening(tx, item)
    set_confidentiality(tx, meeting, item, reason)
    return kept


def _log_opening(tx: Transaction, item: AgendaItem) -> None:
    for opened in (item, *list_following_parts(tx, item)) if item.confidential is not None else ():
        tx.log(item.body, KEPT_OPEN, {"item": opened.id})


def _add_later_business(tx: Transaction, kept: Kept, item: AgendaItem) -> Kept:
    """Name what marking an item is about to hide besides. It gives no titles, as the user may be barred from those."""
    later = trace_business(tx, [item]).select_open()
    own = {item.id, *(part.id for part in list_following_parts(tx, item))}
    meetings = filter(None, (tx.meeting(other.meeting) for other in later.items.values() if other.id not in own))
    days = {meeting.held_at.astimezone(ZoneInfo(meeting.zone)).date() for meeting in meetings}
    refs = tuple(decision.ref for decision in later.decisions.values() if tx.tabled(decision.id) is None)
    return replace(kept, later_refs=refs, later_meetings=tuple(sorted(days)))


def _check_lines(tx: Transaction, meeting: MeetingFacts, lines: Sequence[AgendaItem]) -> Finding | None:
    """Having proposed an item gives no right to take someone else's along with it."""
    if not lines:
        return not_met(meeting.terms, "cannot-cover", "meeting")
    items = tx.items(meeting.meeting.id)
    moving = (item for line in lines for item in (line, *list_parts(items, line.id)))
    if all(item.proposed_by == tx.act.person for item in moving):
        return None
    return check_role("confidence", roles_at(tx, meeting, tx.act.person), meeting.terms)


def _find_bar_to_opening(tx: Transaction, item: AgendaItem) -> str:
    """Return the code of the reason why the acting user can't make an item open, or ""."""
    if item.confidential is not None and find_confidential_heading(tx, item) is not None:
        return "heading-confidential"
    is_any_hidden = any(is_item_hidden(tx, part.id, tx.act.person) for part in list_following_parts(tx, item))
    return "item-hidden" if is_any_hidden else ""


def set_confidentiality(tx: Transaction, house: MeetingFacts, item: AgendaItem, reason: str) -> None:
    """Make an item and its parts confidential, or open if `reason` is empty. The caller checks permission."""
    mark_everywhere(tx, house, item, reason or None, is_inherited=False)
    if house.sitting.state is SittingState.CALLED:
        store_headings(tx, item.meeting)  # Moving to the other part changes the numbers that Quorate gave.
        note_edit(tx, house)
