"""Add, number, change and close the actions agreed at meetings, and report them under matters arising.

Changing an action corrects the draft minutes, until a later meeting has started and the log moves on.
"""

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from functools import partial
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding, Refusal
from bot.services.checks.fields import FieldErrors, check_words, clean_text, wrong_fields
from bot.services.checks.permissions import PERMISSIONS, not_met
from bot.services.minutes.corrections import list_as_accepted
from bot.services.minutes.stored import StoreCopies
from bot.services.participants.body_roles import members
from bot.services.participants.confidentiality import is_barred_from_item, is_item_hidden, is_own_action
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import MeetingFacts, MeetingQuery
from bot.services.participants.meeting_roles import absent_partners, load_meeting, partner_of, roles_at, unfit_at
from bot.services.shared_writes.meeting_messages import retell_at
from bot.services.shared_writes.messages import retire_request
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from storage.facts import EVERYONE, Act, ActionPoint, Meeting
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

MARKED, OPENED = "slack:agenda:item-confidential", "slack:agenda:item-open"
REMOVED = "slack:action:removed"

ENTERED, CHANGED = "slack:action:entered", "slack:action:changed"
DONE, REOPENED = "slack:action:done", "slack:action:reopened"

WORDS_LIMIT = 500
_GIVEN = "action-given"


def number_actions(tx: Transaction, body: str, zone: str) -> dict[str, str]:
    """Return each action's number by its ID. Confidential ones have their own series, so no gap reveals them."""
    actions = _list_numbered(tx, body)
    confidential = _find_second_series(tx, body, actions) if actions else frozenset()
    public = numbered(tuple(action for action in actions if action.id not in confidential), zone)
    private = numbered(tuple(action for action in actions if action.id in confidential), zone)
    return public | {action: number.replace("/", "/C") for action, number in private.items()}


def is_number_fixed(tx: Transaction, action: ActionPoint) -> bool:
    """Return whether minutes that were sent may cite this action's number, or a later one."""
    return any(event.at >= action.entered_at for event in tx.stored_minutes_events(action.body))


def _list_numbered(tx: Transaction, body: str) -> tuple[ActionPoint, ...]:
    """A removed action leaves a gap only if its number was fixed by then."""
    actions = tx.all_actions(body)
    if all(action.removed_at is None for action in actions):
        return actions
    removals = (json.loads(entry.bytes)["data"] for entry in tx.entries_of(body, REMOVED))
    freed = {removal["action"] for removal in removals if not removal["keeps_number"]}
    return tuple(action for action in actions if action.id not in freed)


def is_owner(tx: Transaction, action: str, person: str) -> bool:
    """Return whether an action is still this person's. Its owner may read it, unless barred from its item."""
    found = tx.get(ActionPoint, action) if action else None
    return found is not None and found.removed_at is None and is_own_action(tx, found, person)


def find_stand_in(tx: Transaction, action: ActionPoint) -> str:
    """Return who has an action whose owner is barred from its item: the first officer or member who may read it.

    It is empty for any other action.
    """
    if not action.owner or not is_barred_from_item(tx, action.item, action.owner):
        return ""
    if (body := tx.body(action.body)) is None:
        return ""
    holders = tx.holders(body.id)
    chairs = (holders.get(seat) for seat in tx.terms(body.terms).may_preside)
    people = filter(None, (*chairs, *tx.officers(body.id, SECRETARIAT), *members(tx, body)))
    return next((person for person in people if not is_item_hidden(tx, action.item, person)), "")


def find_confidential(tx: Transaction, actions: Iterable[ActionPoint]) -> frozenset[str]:
    """Return the IDs of the actions whose agenda items are confidential."""
    items = {action.id: action.item for action in actions if action.item}
    item_ids = set(items.values())
    tx.together("agendaitems", item_ids)
    private = {item.id for item in filter(None, map(tx.item, item_ids)) if item.confidential is not None}
    return frozenset(action for action, item in items.items() if item in private)


def _find_second_series(tx: Transaction, body: str, actions: tuple[ActionPoint, ...]) -> frozenset[str]:
    """Return the IDs of the actions that are numbered as confidential.

    Approval fixes the numbers, so an item that was marked or opened up afterwards counts as it did before.
    """
    confidential = {item.id for item in tx.confidential_items(body)}
    changes = [*tx.entries_of(body, MARKED), *tx.entries_of(body, OPENED)]
    for entry in sorted(changes, key=lambda entry: entry.seq, reverse=True):
        data = json.loads(entry.bytes)["data"]
        item = tx.item(data["item"])
        sitting = tx.sitting(item.meeting) if item else None
        if sitting is not None and sitting.minutes_approved_at is not None and entry.at > sitting.minutes_approved_at:
            was_confidential = data.get("was_confidential", entry.type == OPENED)
            (confidential.add if was_confidential else confidential.discard)(data["item"])
    return frozenset(action.id for action in actions if action.item in confidential)


def numbered(actions: tuple[ActionPoint, ...], zone: str) -> dict[str, str]:
    """Return a permanent number, such as 27/4, for each action by its ID. The count restarts each year.

    Actions imported from before the body used Quorate get no number.
    """
    numbers: dict[str, str] = {}
    count: dict[int, int] = {}
    for action in sorted(
        (action for action in actions if not action.earlier), key=lambda action: (action.entered_at, action.id)
    ):
        year = action.entered_at.astimezone(ZoneInfo(zone)).year % 100
        count[year] = count.get(year, 0) + 1
        numbers[action.id] = f"{year:02}/{count[year]}"
    return numbers


def find_cutoff(tx: Transaction, meeting: Meeting) -> datetime | None:
    """Return when a meeting's minutes stopped following the log: they had been sent, and a later meeting had begun."""
    sitting = tx.sitting(meeting.id)
    if sitting is None or sitting.minutes_sent_at is None:
        return None
    later = {row.id for row in tx.meetings(meeting.body) if row.held_at > meeting.held_at}
    starts = [row.began_at for row in tx.sittings(meeting.body) if row.meeting in later and row.began_at]
    return max(min(starts), sitting.minutes_sent_at) if starts else None


def has_moved_on(tx: Transaction, action: ActionPoint, meeting: Meeting) -> bool:
    """Return whether changing an action leaves a meeting's draft alone. One that was added since is still corrected."""
    cutoff = find_cutoff(tx, meeting)
    return cutoff is not None and action.entered_at < cutoff


def list_as_minuted(tx: Transaction, meeting: Meeting) -> tuple[ActionPoint, ...]:
    """Return the committee's actions as this meeting's minutes give them, so that a new draft has no later change."""
    cutoff = find_cutoff(tx, meeting)
    if cutoff is None:
        return tx.actions(meeting.body)
    current = {action.id: action for action in tx.all_actions(meeting.body)}
    replayed, moved_on = dict(current), set()
    events = (
        event for kind in (ENTERED, CHANGED, DONE, REOPENED, REMOVED) for event in tx.entries_of(meeting.body, kind)
    )
    for event in sorted(events, key=lambda event: event.seq):
        data = json.loads(event.bytes)["data"]
        action = replayed.get(data["action"])
        if action is None or action.entered_at >= cutoff:
            continue
        if event.at >= cutoff and data.get("meeting") != meeting.id:
            moved_on.add(action.id)
            action = replace(action, removed_at=None) if event.type == REMOVED else action
        elif event.type in (ENTERED, CHANGED):
            words = tx.text_of(data["words"]) or current[action.id].words  # An earlier wording may have been erased.
            action = replace(action, words=words, owner=data["owner"], due=data["due"])
        elif event.type == DONE:
            action = replace(action, done_at=event.at, done_meeting=data.get("meeting"))
        elif event.type == REOPENED:
            action = replace(action, done_at=None, done_meeting=None)
        replayed[action.id] = action
    actions = (replayed[ident] if ident in moved_on else action for ident, action in current.items())
    return tuple(action for action in actions if action.removed_at is None)


@dataclass(frozen=True, slots=True, kw_only=True)
class Arising:
    """The earlier actions that one reader can tick off at a meeting. Confidential ones come last."""

    actions: tuple[ActionPoint, ...] = ()
    confidential: frozenset[str] = frozenset()
    numbers: Mapping[str, str] = field(default_factory=dict)
    names: Mapping[str, str] = field(default_factory=dict)
    """The owners' names, because a tick box can't mention anyone."""

    @property
    def public(self) -> tuple[ActionPoint, ...]:
        return tuple(action for action in self.actions if action.id not in self.confidential)


def list_arising(tx: Transaction, meeting: Meeting, reader: str) -> tuple[ActionPoint, ...]:
    """Return the earlier actions that were open when a meeting was held and that `reader` may read, oldest first."""
    actions = (action for action in tx.actions(meeting.body) if can_arise(tx, action, meeting))
    readable = (action for action in actions if not is_item_hidden(tx, action.item, reader))
    return tuple(sorted(readable, key=lambda action: (action.entered_at, action.id)))


def can_arise(tx: Transaction, action: ActionPoint, meeting: Meeting) -> bool:
    """Return whether a meeting could close an action. It goes by when meetings were held, not entered."""
    if action.done_meeting:
        return action.done_meeting == meeting.id
    if action.removed_at is not None or (action.done_at is not None and action.done_at <= meeting.held_at):
        return False
    agreed_at = tx.meeting(action.meeting)
    if agreed_at is None or agreed_at.body != meeting.body or agreed_at.id == meeting.id:
        return False
    return bool(agreed_at.earlier) or agreed_at.held_at <= meeting.held_at


def is_reported(tx: Transaction, action: ActionPoint, meeting: Meeting, closed_at: datetime) -> bool:
    """Return whether a meeting's minutes list another meeting's action: it closed the action, or left it open."""
    if action.meeting == meeting.id or action.removed_at is not None:
        return False
    if action.done_meeting == meeting.id:
        return True
    if action.entered_at >= closed_at:
        return False
    if action.done_meeting and (closing := tx.meeting(action.done_meeting)) is not None:
        return closing.held_at > meeting.held_at
    return action.done_at is None or action.done_at > closed_at


def list_reported(
    tx: Transaction, actions: Iterable[ActionPoint], meeting: Meeting, closed_at: datetime
) -> tuple[ActionPoint, ...]:
    """Return those of `actions` that a meeting's minutes report, by due date."""
    reported = (action for action in actions if is_reported(tx, action, meeting, closed_at))
    return tuple(sorted(reported, key=lambda action: (action.due or "9999", action.entered_at)))


def load_arising(tx: Transaction, meeting: Meeting, reader: str) -> Arising:
    actions, body = list_arising(tx, meeting, reader), tx.body(meeting.body)
    if not actions or body is None:
        return Arising()
    confidential, owners = find_confidential(tx, actions), {action.owner for action in actions}
    tx.together("people", owners)
    return Arising(
        actions=tuple(sorted(actions, key=lambda action: action.id in confidential)),
        confidential=confidential,
        numbers=number_actions(tx, body.id, tx.terms(body.terms).time_zone),
        names={owner.id: owner.name for owner in filter(None, map(tx.person, owners))},
    )


def read_arising(tx: Transaction, query: MeetingQuery) -> Arising:
    """Return a meeting's matters arising. There are none for someone who does not run it."""
    meeting = load_meeting(tx, query.meeting, lock=False)
    if meeting is None or unfit_at(tx, "action", meeting, query.act.person) is not None:
        return Arising()
    return load_arising(tx, meeting.meeting, query.act.person)


@dataclass(frozen=True, slots=True)
class Redrafter:
    """What a correction needs that a service can't render."""

    store_copies: StoreCopies
    describe: Callable[[str, str, str], str]
    """Words the correction, given the kind of change, the action's number or "", and a language."""
    describe_answer: Callable[[str, str], str]
    """Words the correction that follows from an answer about a deputy, given the kind of answer and a language."""


def correct_drafts(
    tx: Transaction,
    kind: str,
    changes: Sequence[tuple[ActionPoint | None, ActionPoint]],
    redrafter: Redrafter | None,
    *,
    ticked_at: str = "",
) -> bool:
    """List one correction under each sent draft that these changes alter, and return whether there was any.

    Each change is an action as it was, or None if it is new, and as it is now. Approved minutes are left alone. So
    is a draft once a later meeting has started, unless the actions were ticked off at its own meeting, `ticked_at`.
    The correction never quotes an action, because its item may be confidential, now or later.
    """
    if redrafter is None or not changes:
        return False
    action, is_corrected = changes[0][1], False
    sent = [row for row in tx.sittings(action.body) if row.minutes_sent_at and not row.has_approved_minutes]
    for sitting in sorted(sent, key=lambda sitting: (sitting.closed_at or tx.now(), sitting.meeting)):
        held, closed_at = tx.meeting(sitting.meeting), sitting.closed_at or tx.now()
        if held is None or all(
            _as_minuted(tx, old, held, closed_at) == _as_minuted(tx, new, held, closed_at)
            or (held.id != ticked_at and has_moved_on(tx, new, held))
            for old, new in changes
        ):
            continue
        meeting = load_meeting(tx, held.id)
        if meeting is None or meeting.sitting.has_approved_minutes:  # They were approved before the lock was taken.
            continue
        is_cited = len(changes) == 1 and not is_item_hidden(tx, action.item, "")
        number = number_actions(tx, action.body, meeting.terms.time_zone).get(action.id, "") if is_cited else ""
        author = tx.person(tx.act.person)
        reason = redrafter.describe(kind, number, author.language if author else "en")
        list_as_accepted(tx, meeting, [(tx.act.person, reason)], redrafter.store_copies)
        is_corrected = True
    return is_corrected


def _as_minuted(
    tx: Transaction, action: ActionPoint | None, meeting: Meeting, closed_at: datetime
) -> tuple[object, ...]:
    """Return what a meeting's minutes say about an action. It is empty if they leave it out."""
    if action is None or action.removed_at is not None:
        return ()
    if action.meeting == meeting.id:
        is_done = not action.done_meeting and action.done_at is not None and action.done_at <= closed_at
    elif is_reported(tx, action, meeting, closed_at):
        is_done = action.done_meeting == meeting.id
    else:
        return ()
    return action.words, action.owner, action.due, is_done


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
    person = command.act.person
    has_task = is_own_action(tx, action, person) or (bool(person) and find_stand_in(tx, action) == person)
    if not has_task and not can_keep(tx, meeting, action, person):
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
    is_own_slip = is_own_action(tx, action, command.act.person) and not action.done_meeting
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
    if action.owner != before.owner and is_barred_from_item(tx, action.item, action.owner):
        errors["owner"] = Finding(code="action-owner-barred", met=False, reading="entry")
    elif action.owner != before.owner or (before.position and action.words != before.words):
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
    is_for_another = action.owner not in (EVERYONE, tx.act.person) and is_own_action(tx, action, action.owner)
    if not is_for_another or action.done_at is not None:
        _update_message(tx, meeting, action)
        return False
    retire_request(tx, _GIVEN, action.id, action.owner)
    retell_at(tx, _GIVEN, meeting, action.owner, action.id, action=action.id)
    return True


def _update_message(tx: Transaction, meeting: MeetingFacts, action: ActionPoint, **data: str) -> bool:
    """Edit the message that the owner has about an action. Return False if they have none."""
    if tx.message(make_key(_GIVEN, action.id, action.owner)) is None:
        return False
    retell_at(tx, _GIVEN, meeting, action.owner, action.id, action=action.id, **data)
    return True
