"""Make an agenda item, its sub-items and their decisions confidential to members, or make them open again.

A lasting answer to a form goes through the outbox, so that marking or erasing its business reaches it.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.agreement_requests import note_edit
from bot.services.agenda.later_business import (
    KEPT_OPEN,
    find_confidential_heading,
    keep_from,
    list_following_parts,
    mark_everywhere,
    trace_business,
)
from bot.services.agenda.sub_items import list_down_to, make_parts
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.checks.permissions import Phase, Role, check_role, not_met
from bot.services.matters.headings import list_parts
from bot.services.participants.confidentiality import can_read_decision, is_item_hidden
from bot.services.participants.kept_out import KEPT_FROM, NO_CHANGE, KeptOutChange, check_kept_out_change
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import lock_item, out_of_phase, roles_at
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from storage.facts import Act, AgendaItem, Decision, SittingState
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

RETURNED = "words-returned"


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
    kept_out: KeptOutChange = NO_CHANGE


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
    item, meeting = lock_item(tx, command.item)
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
    errors = {
        "reason": check_words(reason, name="reason", limit=REASON_LIMIT, required=is_required),
        KEPT_FROM: check_kept_out_change(tx, item, command.kept_out, reason),
    }
    if (invalid := wrong_fields(errors)) is not None:
        return invalid
    if not reason and (code := _find_bar_to_opening(tx, item)):
        return refuse_at(tx, "confidence", not_met(meeting.terms, code, "meeting"), meeting)
    if command.down_to and reason:
        lines = list_down_to(tx, item, command.down_to)
        if (error := _check_lines(tx, meeting, lines)) is not None:
            return FieldErrors(errors={"down_to": error})
        make_parts(tx, item, lines)

    kept = Kept(item=item.id, meeting=meeting.meeting.id, title=item.title, confidential=bool(reason))
    if reason:
        refs, days = name_later_business(tx, item)
        kept = replace(kept, later_refs=refs, later_meetings=days)
    else:
        _log_opening(tx, item)
    set_confidentiality(tx, meeting, item, reason)
    keep_from(tx, item, command.kept_out.added, command.kept_out.removed)
    return kept


def _log_opening(tx: Transaction, item: AgendaItem) -> None:
    for opened in (item, *list_following_parts(tx, item)) if item.confidential is not None else ():
        tx.log(item.body, KEPT_OPEN, {"item": opened.id})


def name_later_business(tx: Transaction, source: AgendaItem | Decision) -> tuple[tuple[str, ...], tuple[date, ...]]:
    """Return the references of the other votes that marking will hide, and the days of the meetings.

    It gives no titles, because the user may be barred from those.
    """
    later = trace_business(tx, [source]).select_open()
    parts = list_following_parts(tx, source) if isinstance(source, AgendaItem) else []
    own = {source.id, *(part.id for part in parts)}
    meetings = filter(None, (tx.meeting(other.meeting) for other in later.items.values() if other.id not in own))
    days = {meeting.held_at.astimezone(ZoneInfo(meeting.zone)).date() for meeting in meetings}
    votes = (decision for decision in later.decisions.values() if decision.id not in own)
    return tuple(vote.ref for vote in votes if tx.tabled(vote.id) is None), tuple(sorted(days))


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
        note_edit(tx, house)


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnWords:
    """`lead` is fixed wording. It is all that Slack keeps while any of the business is confidential."""

    act: Act
    subjects: tuple[str, ...]
    """The IDs of the meetings, items and decisions that it may quote, or of its committee. Others are ignored."""
    lead: str
    text: str
    blocks: tuple[Mapping[str, object], ...]
    is_typed: bool = False
    """These are the person's own unsaved words, so they can have them even if they may not read the business."""
    is_marked: bool = False
    """The form itself asks for confidentiality."""


def return_words(tx: Transaction, command: ReturnWords) -> bool:
    """Queue the message. Return False instead if it is about no committee, and is not confidential."""
    bodies = {ident: body for ident in command.subjects if (body := _find_body(tx, ident))}
    if not bodies and not command.is_marked:
        return False
    data = {"lead": command.lead, "text": command.text, "blocks": list(command.blocks), "subjects": list(bodies)}
    flags = {"is_typed": command.is_typed, "is_marked": command.is_marked}
    person, body = command.act.person, next(iter(bodies.values()), "")
    tx.post(RETURNED, body=body, to=person, key=make_key(RETURNED, tx.new_id(), person), data={**data, **flags})
    return True


def _find_body(tx: Transaction, ident: str) -> str:
    business = tx.meeting(ident) or tx.decision(ident) or tx.item(ident)
    return business.body if business else ident if tx.body(ident) else ""


def is_any_hidden(tx: Transaction, subjects: Iterable[str], person: str) -> bool:
    """Return whether a person may not read some of this business. An empty person stands for anyone."""
    for ident in subjects:
        if (decision := tx.decision(ident)) is not None:
            if decision.confidential is not None and not (person and can_read_decision(tx, decision, person)):
                return True
        elif any(is_item_hidden(tx, item, person) for item in (ident, *(item.id for item in tx.items(ident)))):
            return True
    return False
