"""Keep the action log: add, change, close, reopen and remove the actions agreed at meetings."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.fields import FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.messages import retire_request
from bot.services.common.permissions import PERMISSIONS, not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.minutes.action_drafts import correct_drafts
from bot.services.minutes.action_history import CHANGED, DONE, ENTERED, REOPENED
from bot.services.minutes.action_numbers import REMOVED, is_number_fixed
from bot.services.minutes.arising import can_arise
from bot.services.people.absent_partners import absent_partners, partner_of
from bot.services.people.at_meeting import load_meeting, roles_at, unfit_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.meeting_messages import retell_at
from bot.services.people.meeting_refusals import refuse_at
from storage.facts import EVERYONE, Act, ActionPoint
from storage.message_keys import make_key
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.services.minutes.action_drafts import Redrafter
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction

WORDS_LIMIT = 500
_GIVEN = "action-given"


@dataclass(frozen=True, slots=True, kw_only=True)
class AddAction:
    """Command to add an action. `due` is YYYY-MM-DD or empty, and `item` defaults to the current agenda item.

    `owner` is a person, `EVERYONE` or empty.
    `keeps` confirms that an action for an absent partner organisation is within its written position.
    """

    act: Act
    meeting: str
    words: str
    owner: str = ""
    due: str = ""
    item: str = ""
    keeps: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ActionAdded:
    action: str
    meeting: str
    is_owner_told: bool = False
    is_overdue: bool = False
    is_draft_corrected: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeAction:
    """Command to replace an action's words, owner and due date. The fields are as in `AddAction`."""

    act: Act
    action: str
    words: str
    owner: str = ""
    due: str = ""
    keeps: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class RemoveAction:
    act: Act
    action: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ReopenAction:
    act: Act
    action: str


@dataclass(frozen=True, slots=True, kw_only=True)
class TickActions:
    """Command to record which earlier actions a meeting closed. `reopened` were ticked by mistake."""

    act: Act
    meeting: str
    closed: tuple[str, ...] = ()
    reopened: tuple[str, ...] = ()


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ActionsChanged:
    is_owner_told: bool = False
    is_overdue: bool = False
    is_draft_corrected: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class FinishAction:
    act: Act
    action: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ActionFinished:
    action: str


def add_action(
    tx: Transaction, command: AddAction, redrafter: Redrafter | None = None
) -> ActionAdded | Refusal | FieldErrors:
    """Record an action, and notify its owner unless they typed it."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    item = command.item or meeting.sitting.item
    finding = unfit_at(tx, "action", meeting, command.act.person) or _check_item(tx, meeting, item)
    if finding is not None:
        return refuse_at(tx, "action", finding, meeting)
    blank = ActionPoint(
        team=meeting.meeting.team,
        id=tx.new_id(),
        body=meeting.body.id,
        meeting=meeting.meeting.id,
        item=item,
        words="",
        owner="",
        due="",
        entered_by=command.act.person,
        entered_at=tx.now(),
    )
    action = _fill_in(tx, meeting, blank, command)
    if isinstance(action, FieldErrors):
        return action

    tx.add(action)
    _log_entry(tx, ENTERED, action)
    return ActionAdded(
        action=action.id,
        meeting=meeting.meeting.id,
        is_owner_told=_tell_owner(tx, meeting, action),
        is_overdue=_is_overdue(tx, meeting, action),
        is_draft_corrected=correct_drafts(tx, "added", [(None, action)], redrafter),
    )


def change_action(
    tx: Transaction, command: ChangeAction, redrafter: Redrafter | None = None
) -> ActionsChanged | Refusal | FieldErrors:
    """Change an action's words, owner or due date. The audit log keeps each version."""
    loaded = _load_to_change(tx, command.action)
    if isinstance(loaded, Refusal):
        return loaded
    before, meeting = loaded
    action = _fill_in(tx, meeting, before, command)
    if isinstance(action, FieldErrors):
        return action
    if action == before:
        return ActionsChanged()

    fields = {name: getattr(action, name) for name in ("words", "owner", "due", "position")}
    tx.update(ActionPoint, action.id, changed_at=tx.now(), **fields)
    _log_entry(tx, CHANGED, action)
    is_reassigned = action.owner != before.owner
    if is_reassigned:
        _update_message(tx, meeting, before, ended="reassigned")
    return ActionsChanged(
        is_owner_told=is_reassigned and _tell_owner(tx, meeting, action),
        is_overdue=action.due != before.due and _is_overdue(tx, meeting, action),
        is_draft_corrected=correct_drafts(tx, "changed", [(before, action)], redrafter),
    )


def remove_action(
    tx: Transaction, command: RemoveAction, redrafter: Redrafter | None = None
) -> ActionsChanged | Refusal:
    """Take an action out of the log, its owner's tasks and any minutes that are not yet approved."""
    loaded = _load_to_change(tx, command.action)
    if isinstance(loaded, Refusal):
        return loaded
    action, meeting = loaded
    tx.update(ActionPoint, action.id, removed_at=tx.now())
    tx.log(action.body, REMOVED, {"action": action.id, "keeps_number": is_number_fixed(tx, action)})
    _update_message(tx, meeting, action, ended="removed")
    changes = [(action, replace(action, removed_at=tx.now()))]
    return ActionsChanged(is_draft_corrected=correct_drafts(tx, "removed", changes, redrafter))


def finish_action(tx: Transaction, command: FinishAction) -> ActionFinished | Refusal:
    """Mark an action as done. Its owner, or anyone who runs the body's meetings, can do this."""
    loaded = _load_action(tx, command.action)
    if isinstance(loaded, Refusal):
        return loaded
    action, meeting = loaded
    if action.owner != command.act.person and not can_keep(tx, meeting, action, command.act.person):
        return refuse_at(tx, "action-done", not_met(meeting.terms, "not-your-action", "meeting"), meeting)
    if action.done_at is not None:
        return refuse_at(tx, "action-done", not_met(meeting.terms, "action-done", "meeting"), meeting)
    _close(tx, action)
    return ActionFinished(action=action.id)


def reopen_action(
    tx: Transaction, command: ReopenAction, redrafter: Redrafter | None = None
) -> ActionsChanged | Refusal:
    """Undo the closing of an action. Its owner can too, unless a meeting closed it."""
    loaded = _load_action(tx, command.action)
    if isinstance(loaded, Refusal):
        return loaded
    action, meeting = loaded
    is_own_slip = action.owner == command.act.person and not action.done_meeting
    if not is_own_slip and (finding := _check_keeper(tx, meeting, action, command.act.person)) is not None:
        return refuse_at(tx, "action", finding, meeting)
    changes = [] if action.done_at is None else [(action, _reopen(tx, action))]
    if changes and action.owner != command.act.person:
        _tell_owner(tx, meeting, changes[0][1])
    return ActionsChanged(is_draft_corrected=correct_drafts(tx, "reopened", changes, redrafter))


def tick_actions(tx: Transaction, command: TickActions, redrafter: Redrafter | None = None) -> ActionsChanged | Refusal:
    """Close earlier actions at a meeting. Any that someone has since ticked, unticked or removed are skipped."""
    listed = filter(None, map(partial(tx.get, ActionPoint), (*command.closed, *command.reopened)))
    earlier = filter(None, map(tx.meeting, {action.meeting for action in listed}))
    for held in sorted(earlier, key=lambda held: (held.held_at, held.id)):  # An action's lock is its meeting's.
        tx.lock_meeting(held.id)
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    if (finding := unfit_at(tx, "action", meeting, command.act.person)) is not None:
        return refuse_at(tx, "action", finding, meeting)
    changes = []
    for action in tx.actions(meeting.body.id):
        is_wanted = action.id in (command.reopened if action.done_meeting else command.closed)
        if is_wanted and can_arise(tx, action, meeting.meeting) and not is_item_hidden(tx, action.item, tx.act.person):
            toggle = _reopen if action.done_meeting else _close
            changes.append((action, toggle(tx, action, meeting.meeting.id)))
    return ActionsChanged(
        is_draft_corrected=correct_drafts(tx, "ticked", changes, redrafter, ticked_at=command.meeting)
    )


def can_keep(tx: Transaction, meeting: MeetingFacts, action: ActionPoint, person: str) -> bool:
    """Return whether a person may change, close and remove an action. `meeting` is the one that agreed it."""
    return _check_keeper(tx, meeting, action, person) is None


def _check_keeper(tx: Transaction, meeting: MeetingFacts, action: ActionPoint, person: str) -> Finding | None:
    """The meeting's phase doesn't matter: even a cancelled meeting's actions have to be cleared."""
    if roles_at(tx, meeting, person).isdisjoint(PERMISSIONS["action"].roles):
        return Finding(code="not-action-keeper", met=False, reading="state")
    return Finding(code="item-hidden", met=False, reading="state") if is_item_hidden(tx, action.item, person) else None


def _load_action(tx: Transaction, action_id: str) -> tuple[ActionPoint, MeetingFacts] | Refusal:
    action = tx.get(ActionPoint, action_id)
    meeting = load_meeting(tx, action.meeting) if action else None
    action = tx.get(ActionPoint, action_id)  # It may have changed before the lock was taken.
    if action is None or meeting is None:
        return refuse_unknown("no-such-meeting-here")
    if action.removed_at is not None:
        return refuse_at(tx, "action", Finding(code="action-removed", met=False, reading="state"), meeting)
    return action, meeting


def _load_to_change(tx: Transaction, action_id: str) -> tuple[ActionPoint, MeetingFacts] | Refusal:
    loaded = _load_action(tx, action_id)
    if isinstance(loaded, Refusal):
        return loaded
    action, meeting = loaded
    finding = _check_keeper(tx, meeting, action, tx.act.person)
    return loaded if finding is None else refuse_at(tx, "action", finding, meeting)


def _check_item(tx: Transaction, meeting: MeetingFacts, item_id: str) -> Finding | None:
    item = tx.item(item_id) if item_id else None
    if item_id and (item is None or item.meeting != meeting.meeting.id):
        return Finding(code="item-gone", met=False, reading="state")
    is_hidden = is_item_hidden(tx, item_id, tx.act.person)
    return Finding(code="item-hidden", met=False, reading="state") if is_hidden else None


def _fill_in(
    tx: Transaction, meeting: MeetingFacts, before: ActionPoint, form: AddAction | ChangeAction
) -> ActionPoint | FieldErrors:
    """Return the action with a form's answers. An owner or date that stays as it was is not checked again."""
    action = replace(before, words=clean_text(form.words), owner=form.owner, due=form.due.strip())
    errors = {
        "words": check_words(action.words, name="text", limit=WORDS_LIMIT),
        "due": None if action.due == before.due else _check_due(tx, meeting, action.due),
    }
    if action.owner != before.owner or (before.position and action.words != before.words):
        position = _find_position(tx, meeting, action, keeps=form.keeps)
        if isinstance(position, Finding):
            errors["owner"] = position
        else:
            action = replace(action, position=position)
    return wrong_fields(errors) or action


def _find_position(tx: Transaction, meeting: MeetingFacts, action: ActionPoint, *, keeps: bool) -> str | Finding | None:
    """Return the written position on which an action for an absent partner organisation rests, or why it has none."""
    if not action.owner or meeting.meeting.earlier:  # An imported meeting has no attendance list.
        return None
    is_shared = action.owner == EVERYONE
    partner = next(iter(absent_partners(tx, meeting)), None) if is_shared else partner_of(tx, meeting, action.owner)
    if partner is None:
        return None
    positions = partner.on(action.item)
    if positions and keeps:
        return positions[-1].id
    code = "partner-wrote" if positions else "partner-absent"
    return not_met(meeting.terms, code, "absence", organisation=partner.organisation)


def _check_due(tx: Transaction, meeting: MeetingFacts, due: str) -> Finding | None:
    """Refuse a date before the meeting. A later one can have passed by the time that the meeting is written up."""
    try:
        day = date.fromisoformat(due) if due else date.max
    except ValueError:
        return Finding(code="due-unreadable", met=False, reading="entry")
    if day >= min(meeting.meeting.held_at, tx.now()).astimezone(ZoneInfo(meeting.terms.time_zone)).date():
        return None
    return Finding(code="due-before-meeting", met=False, reading="entry")


def _is_overdue(tx: Transaction, meeting: MeetingFacts, action: ActionPoint) -> bool:
    today = tx.now().astimezone(ZoneInfo(meeting.terms.time_zone)).date().isoformat()
    return action.done_at is None and bool(action.due) and action.due < today


def _log_entry(tx: Transaction, event: str, action: ActionPoint) -> None:
    data = {"action": action.id, "owner": action.owner, "due": action.due, "words": tx.text(action.words)}
    tx.log(action.body, event, data)


def _close(tx: Transaction, action: ActionPoint, meeting: str | None = None) -> ActionPoint:
    closed = replace(action, done_at=action.done_at or tx.now(), done_meeting=meeting)
    tx.finish_action(action.id, closed.done_at, meeting)
    tx.log(action.body, DONE, {"action": action.id, **({"meeting": meeting} if meeting else {})})
    return closed


def _reopen(tx: Transaction, action: ActionPoint, meeting: str | None = None) -> ActionPoint:
    tx.finish_action(action.id, None)
    tx.log(action.body, REOPENED, {"action": action.id, **({"meeting": meeting} if meeting else {})})
    return replace(action, done_at=None, done_meeting=None)


def _tell_owner(tx: Transaction, meeting: MeetingFacts, action: ActionPoint) -> bool:
    """Ask an action's owner to do it, even if it was theirs before. Return whether there is anyone else to tell."""
    if action.owner in ("", EVERYONE, tx.act.person) or action.done_at is not None:
        _update_message(tx, meeting, action)
        return False
    retire_request(tx, _GIVEN, action.id, action.owner)
    retell_at(tx, _GIVEN, meeting, action.owner, action.id, action=action.id)
    return True


def _update_message(tx: Transaction, meeting: MeetingFacts, action: ActionPoint, **data: str) -> bool:
    """Edit the message that the owner has about an action. Return False if they have none."""
    if tx.parcel(make_key(_GIVEN, action.id, action.owner)) is None:
        return False
    retell_at(tx, _GIVEN, meeting, action.owner, action.id, action=action.id, **data)
    return True
