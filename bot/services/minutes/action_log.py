"""Read the action log: the actions that one reader may see, and what they may do with each."""

from dataclasses import dataclass, replace
from zoneinfo import ZoneInfo

from bot.services.checks.visibility import Shown
from bot.services.minutes.actions import can_arise, can_keep, has_moved_on, list_arising, number_actions
from bot.services.participants.body_roles import body_asked
from bot.services.participants.confidentiality import is_item_hidden, is_own_action
from bot.services.participants.meeting_facts import ItemQuery, MeetingFacts, find_current_meeting
from bot.services.participants.meeting_roles import load_meeting, unfit_at
from bot.services.participants.viewers import can_see_in_body
from storage.facts import Act, ActionPoint, AgendaItem, Body, Meeting, SittingState
from storage.transaction import Transaction

PAGE_SIZE = 20


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionsQuery:
    """Ask for the actions of the body named by `meeting`, `body` or `channel`, or else of all the user's bodies."""

    act: Act
    channel: str = ""
    meeting: str = ""
    is_done: bool = False
    page: int = 0
    body: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionLine:
    """An action in a list. `late` means that it is overdue, and `mine` that the reader owns it."""

    action: ActionPoint
    body: Body
    late: bool
    mine: bool
    is_confidential: bool = False
    number: str = ""
    item: AgendaItem | None = None
    """Its item, if the reader may read that."""
    can_keep: bool = False
    """The reader may change, close and remove it."""
    is_arising: bool = False
    """Marking it as done closes it at the meeting in progress, from which the log was opened."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionLog:
    """One page of the open actions, or of those that are done."""

    lines: tuple[ActionLine, ...] = ()
    total: int = 0
    page: int = 0
    has_others: bool = False
    """There are done actions while the open ones are shown, or the other way round."""
    has_several_bodies: bool = False
    meetings: tuple[tuple[Body, str], ...] = ()
    """For each body whose log the reader keeps, the ID of the meeting to which a new action would belong."""
    has_arising: bool = False
    """There is one such meeting, and earlier actions can be ticked off in its minutes."""


def read_action_log(tx: Transaction, query: ActionsQuery) -> ActionLog:
    reader, bodies = query.act.person, _list_bodies(tx, query)
    everything = _list_lines(tx, bodies, reader)
    lines = _sort_done(everything) if query.is_done else _sort_open(everything, query.meeting)
    page = max(0, min(query.page, (len(lines) - 1) // PAGE_SIZE))
    found = (load_meeting(tx, query.meeting or _find_latest_meeting(tx, body), lock=False) for body in bodies)
    kept = [meeting for meeting in found if meeting and unfit_at(tx, "action", meeting, reader) is None]
    sitting = kept[0].meeting if kept and query.meeting and kept[0].sitting.state is SittingState.SITTING else None
    return ActionLog(
        lines=_add_details(tx, lines[page * PAGE_SIZE : (page + 1) * PAGE_SIZE], reader, sitting),
        total=len(lines),
        page=page,
        has_others=len(lines) < len(everything),
        has_several_bodies=len({line.body.id for line in everything}) > 1,
        meetings=tuple((meeting.body, meeting.meeting.id) for meeting in kept),
        has_arising=len(kept) == 1 and _can_tick(kept[0]) and bool(list_arising(tx, kept[0].meeting, reader)),
    )


def find_kept_action(tx: Transaction, query: ItemQuery) -> ActionPoint | None:
    """Return an action that the reader may change, or None."""
    action = tx.get(ActionPoint, query.about)
    meeting = load_meeting(tx, action.meeting, lock=False) if action and action.removed_at is None else None
    return action if action and meeting and can_keep(tx, meeting, action, query.act.person) else None


def is_draft_left_alone(tx: Transaction, query: ItemQuery) -> bool:
    """Return whether changing an action leaves its meeting's draft alone, because a later meeting has started."""
    action = tx.get(ActionPoint, query.about)
    meeting = tx.meeting(action.meeting) if action else None
    return action is not None and meeting is not None and has_moved_on(tx, action, meeting)


def _list_bodies(tx: Transaction, query: ActionsQuery) -> tuple[Body, ...]:
    if query.meeting:
        meeting = tx.meeting(query.meeting)
        body = tx.body(meeting.body) if meeting else None
        return (body,) if body else ()
    body = body_asked(tx, query.body, query.channel)
    return (body,) if body else tuple(tx.bodies())


def _list_lines(tx: Transaction, bodies: tuple[Body, ...], person: str) -> list[ActionLine]:
    lines: list[ActionLine] = []
    for body in bodies:
        can_read = can_see_in_body(tx, Shown.MINUTES, body.id, person)
        today = tx.now().astimezone(ZoneInfo(tx.terms(body.terms).time_zone)).date().isoformat()
        actions = tx.actions(body.id)
        tx.together("agendaitems", {action.item for action in actions if action.item})
        lines += (
            ActionLine(
                action=action,
                body=body,
                late=action.done_at is None and bool(action.due) and action.due < today,
                mine=action.owner == person,
                is_confidential=is_item_hidden(tx, action.item, ""),
            )
            for action in actions
            if is_own_action(tx, action, person) or (can_read and not is_item_hidden(tx, action.item, person))
        )
    return lines


def _sort_open(lines: list[ActionLine], meeting: str) -> tuple[ActionLine, ...]:
    """Put the meeting's own actions first, because those are the ones that its secretary is correcting."""

    def rank(line: ActionLine) -> tuple[object, ...]:
        action = line.action
        return action.meeting != meeting, not line.late, action.due or "9999", action.entered_at, action.id

    return tuple(sorted((line for line in lines if line.action.done_at is None), key=rank))


def _sort_done(lines: list[ActionLine]) -> tuple[ActionLine, ...]:
    done = (line for line in lines if line.action.done_at is not None)
    return tuple(sorted(done, key=lambda line: (line.action.done_at, line.action.id), reverse=True))


def _add_details(
    tx: Transaction, lines: tuple[ActionLine, ...], reader: str, sitting: Meeting | None
) -> tuple[ActionLine, ...]:
    numbers: dict[str, str] = {}
    for body in {line.body.id: line.body for line in lines}.values():
        numbers |= number_actions(tx, body.id, tx.terms(body.terms).time_zone)
    meetings = {ident: load_meeting(tx, ident, lock=False) for ident in {line.action.meeting for line in lines}}
    return tuple(
        replace(
            line,
            number=numbers.get(line.action.id, ""),
            item=None if is_item_hidden(tx, line.action.item, reader) else tx.item(line.action.item),
            can_keep=(meeting := meetings[line.action.meeting]) is not None
            and can_keep(tx, meeting, line.action, reader),
            is_arising=sitting is not None and can_arise(tx, line.action, sitting),
        )
        for line in lines
    )


def _find_latest_meeting(tx: Transaction, body: Body) -> str:
    """Return the meeting in progress, or else the last one held, or else the first to come. It is empty if none."""
    meetings, now = tx.meetings(body.id), tx.now()
    closed = {sitting.meeting for sitting in tx.sittings(body.id) if sitting.state is SittingState.CLOSED}
    held = [*tx.earlier_meetings(body.id), *(row for row in meetings if row.held_at <= now or row.id in closed)]
    return find_current_meeting(tx, body.id) or next((meeting.id for meeting in (*held[-1:], *meetings)), "")


def _can_tick(meeting: MeetingFacts) -> bool:
    has_begun = meeting.sitting.state is not SittingState.CALLED
    return has_begun and not meeting.meeting.earlier and not meeting.sitting.has_approved_minutes
