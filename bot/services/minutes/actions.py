"""Record the actions agreed at a meeting, mark them as done, and list those that are open or overdue."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.fields import FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.looking import can_see_in_body
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Role
from bot.services.common.visibility import Shown
from bot.services.people.absent_partners import absent_partners, partner_of
from bot.services.people.at_meeting import (
    load_meeting,
    refuse_at,
    retell_at,
    roles_at,
    tell_at,
    unfit_at,
)
from bot.services.people.confidence import is_item_hidden, item_told
from storage.facts import EVERYONE, Act, ActionPoint
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import datetime

    from bot.services.people.absent_partners import AbsentPartner
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Body
    from storage.facts.around_meetings import ViewShared
    from storage.transaction import Transaction

WORDS_LIMIT = 500
_RUNNING_ROLES = frozenset({Role.PRESIDING, Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT})


@dataclass(frozen=True, slots=True, kw_only=True)
class AddAction:
    """Command to add an action. `due` is YYYY-MM-DD or empty, and `item` defaults to the current agenda item.

    `owner` is a person, or `EVERYONE`.
    `keeps` confirms that an action for an absent partner organisation is within its written position.
    """

    act: Act
    meeting: str
    words: str
    owner: str
    due: str = ""
    item: str = ""
    keeps: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ActionAdded:
    action: str
    meeting: str


@dataclass(frozen=True, slots=True, kw_only=True)
class FinishAction:
    act: Act
    action: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ActionFinished:
    action: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionsQuery:
    """Ask for the actions of the body that meets in `channel`, or else of all the user's bodies."""

    act: Act
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionLine:
    """An open action in a list. `late` means that it is overdue, and `mine` that the reader owns it."""

    action: ActionPoint
    body: Body
    late: bool
    mine: bool
    is_confidential: bool = False


def add_action(tx: Transaction, command: AddAction) -> ActionAdded | Refusal | FieldErrors:
    """Record an action and notify its owner."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "action", meeting, command.act.person)
    if finding is not None:
        return refuse_at(tx, "action", finding, meeting)
    words, due = clean_text(command.words), command.due.strip()
    errors = {
        "words": check_words(words, name="text", limit=WORDS_LIMIT),
        "owner": None if command.owner else Finding(code="owner-missing", met=False, reading="entry"),
        "due": None if _is_date_or_empty(due) else Finding(code="due-unreadable", met=False, reading="entry"),
    }
    item, partner = command.item or meeting.sitting.item, _find_absent_partner(tx, meeting, command.owner)
    positions = () if partner is None else partner.on(item)
    errors["owner"] = errors["owner"] or _check_absent_partner(meeting, partner, positions, keeps=command.keeps)
    if (error := wrong_fields(errors)) is not None:
        return error

    action = ActionPoint(
        team=meeting.meeting.team,
        id=tx.new_id(),
        body=meeting.body.id,
        meeting=meeting.meeting.id,
        item=item,
        words=words,
        owner=command.owner,
        due=due,
        entered_by=command.act.person,
        entered_at=tx.now(),
        position=positions[-1].id if positions else None,
    )
    tx.add_action(action)
    data = {"action": action.id, "owner": action.owner, "due": due, "words": tx.text(words)}
    tx.log(meeting.body.id, "slack:action:entered", data)

    if action.owner != EVERYONE:
        tell_at(tx, "action-given", meeting, action.owner, action.id, action=action.id)
    return ActionAdded(action=action.id, meeting=meeting.meeting.id)


def _find_absent_partner(tx: Transaction, meeting: MeetingFacts, owner: str) -> AbsentPartner | None:
    return next(iter(absent_partners(tx, meeting)), None) if owner == EVERYONE else partner_of(tx, meeting, owner)


def _check_absent_partner(
    meeting: MeetingFacts, partner: AbsentPartner | None, positions: tuple[ViewShared, ...], *, keeps: bool
) -> Finding | None:
    """Return a finding if the action would commit an absent partner organisation beyond its written position."""
    if partner is None or (positions and keeps):
        return None
    code = "partner-wrote" if positions else "partner-absent"
    return not_met(meeting.terms, code, "absence", organisation=partner.organisation)


def _is_date_or_empty(text: str) -> bool:
    """Return whether the text is an ISO date or empty."""
    try:
        return not text or bool(date.fromisoformat(text))
    except ValueError:
        return False


def finish_action(tx: Transaction, command: FinishAction) -> ActionFinished | Refusal:
    """Mark an action as done. Its owner, or anyone who runs the body's meetings, can do this."""
    action = tx.action(command.action)
    meeting = load_meeting(tx, action.meeting) if action else None
    action = tx.action(command.action)
    if action is None or meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = (
        None
        if _can_finish(tx, meeting, action, command.act.person)
        else not_met(meeting.terms, "not-your-action", "meeting")
    )
    if finding is None and action.done_at is not None:
        finding = not_met(meeting.terms, "action-done", "meeting")
    if finding is not None:
        return refuse_at(tx, "action-done", finding, meeting)

    tx.finish_action(action.id, tx.now())
    tx.log(meeting.body.id, "slack:action:done", {"action": action.id})

    if action.owner != EVERYONE:
        retell_at(tx, "action-given", meeting, action.owner, action.id, action=action.id)
    return ActionFinished(action=action.id)


def _can_finish(tx: Transaction, meeting: MeetingFacts, action: ActionPoint, person: str) -> bool:
    return person == action.owner or not roles_at(tx, meeting, person).isdisjoint(_RUNNING_ROLES)


def actions_listed(tx: Transaction, query: ActionsQuery) -> tuple[ActionLine, ...]:
    """Return open actions, overdue ones first. Someone who may not read the minutes sees only their own."""
    channel_body = tx.body_in_channel(query.channel) if query.channel else None
    bodies = (channel_body,) if channel_body else tx.bodies()
    now = tx.now()
    lines = [line for body in bodies for line in _list_open_actions(tx, body, query.act.person, now)]
    return tuple(sorted(lines, key=lambda line: (not line.late, line.action.due or "9999", line.action.entered_at)))


def _list_open_actions(tx: Transaction, body: Body, person: str, now: datetime) -> list[ActionLine]:
    can_read = can_see_in_body(tx, Shown.MINUTES, body.id, person)
    today = now.astimezone(ZoneInfo(tx.terms(body.terms).time_zone)).date().isoformat()
    return [
        ActionLine(
            action=action,
            body=body,
            late=bool(action.due) and action.due < today,
            mine=action.owner == person,
            is_confidential=is_item_hidden(tx, action.item, ""),
        )
        for action in tx.actions(body.id)
        if action.done_at is None and (action.owner == person or (can_read and _can_read_action(tx, action, person)))
    ]


def _can_read_action(tx: Transaction, action: ActionPoint, person: str) -> bool:
    """Return whether the person may read the agenda item from which an action arose."""
    item = tx.item(action.item) if action.item else None
    return item is None or item_told(tx, item, person) is item
