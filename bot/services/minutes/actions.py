"""Actions: what somebody is to do, by when; noted at a meeting, done by a tap, and shown when they are late."""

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
from bot.services.people.absent_partners import partner_of
from bot.services.people.at_meeting import (
    load_meeting,
    refresh_panel,
    refuse_at,
    retell_at,
    roles_at,
    tell_at,
    unfit_at,
)
from bot.services.people.confidence import is_item_hidden, item_told
from storage.facts import Act, ActionPoint, SittingState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import datetime

    from bot.services.people.absent_partners import AbsentPartner
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Body
    from storage.facts.around_meetings import ViewShared
    from storage.transaction import Transaction

WORDS_LIMIT = 500
_RUNNERS = frozenset({Role.PRESIDING, Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT})


@dataclass(frozen=True, slots=True, kw_only=True)
class AddAction:
    """`due`: a day (YYYY-MM-DD) or empty; `item`: the agenda item under which it came up, or the one being taken.

    `keeps`: it commits an absent partner, and keeps to what that wrote beforehand.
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
    """The actions of the body that meets in `channel`, or else of all the bodies of whoever asks."""

    act: Act
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionLine:
    """`late`: its day has passed; `mine`: the reader is to do it, or may say that it is done."""

    action: ActionPoint
    body: Body
    late: bool
    mine: bool
    is_confidential: bool = False


def add_action(tx: Transaction, command: AddAction) -> ActionAdded | Refusal | FieldErrors:
    """Note an action; whoever is to do it is told."""
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "action", house, command.act.person)
    if finding is not None:
        return refuse_at(tx, "action", finding, house)
    words, due = clean_text(command.words), command.due.strip()
    errors = {
        "words": check_words(words, name="text", limit=WORDS_LIMIT),
        "owner": None if command.owner else Finding(code="owner-missing", met=False, reading="entry"),
        "due": None if _day(due) else Finding(code="due-unreadable", met=False, reading="entry"),
    }
    item, partner = command.item or house.sitting.item, partner_of(tx, house, command.owner)
    positions = () if partner is None else partner.on(item)
    errors["owner"] = errors["owner"] or _binding(house, partner, positions, keeps=command.keeps)
    if (wrong := wrong_fields(errors)) is not None:
        return wrong

    action = ActionPoint(
        team=house.meeting.team,
        id=tx.new_id(),
        body=house.body.id,
        meeting=house.meeting.id,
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
    tx.log(house.body.id, "slack:action:entered", data)

    tell_at(tx, "action-given", house, action.owner, action.id, action=action.id)
    if house.sitting.state is SittingState.SITTING:
        refresh_panel(tx, house)
    return ActionAdded(action=action.id, meeting=house.meeting.id)


def _binding(
    house: MeetingFacts, partner: AbsentPartner | None, positions: tuple[ViewShared, ...], *, keeps: bool
) -> Finding | None:
    """Why nobody of an absent partner is given an action: it would commit that partner, which wrote nothing of it."""
    if partner is None or (positions and keeps):
        return None
    code = "partner-wrote" if positions else "partner-absent"
    return not_met(house.terms, code, "absence", organisation=partner.organisation)


def _day(text: str) -> bool:
    """Whether it is a day, or nothing."""
    try:
        return not text or bool(date.fromisoformat(text))
    except ValueError:
        return False


def finish_action(tx: Transaction, command: FinishAction) -> ActionFinished | Refusal:
    """Say that an action is done: whoever is to do it, or whoever runs the body's meetings."""
    action = tx.action(command.action)
    house = load_meeting(tx, action.meeting) if action else None
    action = tx.action(command.action)
    if action is None or house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = (
        None
        if _may_finish(tx, house, action, command.act.person)
        else not_met(house.terms, "not-your-action", "meeting")
    )
    if finding is None and action.done_at is not None:
        finding = not_met(house.terms, "action-done", "meeting")
    if finding is not None:
        return refuse_at(tx, "action-done", finding, house)

    tx.finish_action(action.id, tx.now())
    tx.log(house.body.id, "slack:action:done", {"action": action.id})

    retell_at(tx, "action-given", house, action.owner, action.id, action=action.id)
    return ActionFinished(action=action.id)


def _may_finish(tx: Transaction, house: MeetingFacts, action: ActionPoint, person: str) -> bool:
    return person == action.owner or not roles_at(tx, house, person).isdisjoint(_RUNNERS)


def actions_listed(tx: Transaction, query: ActionsQuery) -> tuple[ActionLine, ...]:
    """Actions that are not done, the late ones first; to whoever may not read the minutes, their own."""
    here = tx.body_in_channel(query.channel) if query.channel else None
    bodies = (here,) if here else tx.bodies()
    now = tx.now()
    lines = [line for body in bodies for line in _lines(tx, body, query.act.person, now)]
    return tuple(sorted(lines, key=lambda line: (not line.late, line.action.due or "9999", line.action.entered_at)))


def _lines(tx: Transaction, body: Body, person: str, now: datetime) -> list[ActionLine]:
    reads = can_see_in_body(tx, Shown.MINUTES, body.id, person)
    today = now.astimezone(ZoneInfo(tx.terms(body.terms).time_zone)).date().isoformat()
    return [
        ActionLine(
            action=one,
            body=body,
            late=bool(one.due) and one.due < today,
            mine=one.owner == person,
            is_confidential=is_item_hidden(tx, one.item, ""),
        )
        for one in tx.actions(body.id)
        if one.done_at is None and (one.owner == person or (reads and _open_to(tx, one, person)))
    ]


def _open_to(tx: Transaction, action: ActionPoint, person: str) -> bool:
    """Whether somebody may read what follows from an item."""
    item = tx.item(action.item) if action.item else None
    return item is None or item_told(tx, item, person) is item
