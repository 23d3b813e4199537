"""List a person's own tasks or all of a committee's, open one task, and remind the people who have it."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta

from bot.rules.facts.record import Channel
from bot.rules.terms.titles import titled
from bot.services.agenda.items import name_action
from bot.services.alternates.chairs_deputy import describe_own_request
from bot.services.alternates.messages import told_of
from bot.services.checks.visibility import Shown, can_see
from bot.services.decisions.opening_options import may_open_in
from bot.services.decisions.proposals import describe_proposal
from bot.services.duties.decision_duties import ADD_TO_AGENDA, VOTE_AGAIN
from bot.services.duties.duty import Duty, is_chasing_deputy
from bot.services.duties.marking_done import PERSONAL, held_on
from bot.services.duties.meeting_duties import WRITE_UP
from bot.services.duties.membership_duties import CHECK_MEMBERS
from bot.services.duties.request_duties import on_drafts
from bot.services.duties.snapshot import DUTY_DONE, read_ahead, read_places
from bot.services.duties.task_cache import load_all_tasks
from bot.services.duties.tasks import AT_HOME, SOON, all_missed, can_know_of, horizon, is_missed, to_do
from bot.services.minutes.actions import is_owner
from bot.services.participants.body_roles import bodies_of, body_asked, get_officer_roles
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.parents import parent_here
from bot.services.petitions.meeting_requests import describe_request
from bot.services.shared_writes.matter_questions import describe_question
from bot.services.shared_writes.messages import notify_about_body
from storage.facts import Act, ActionPoint, Body
from storage.facts.duties import DutyDone
from storage.facts.matter_questions import MatterQuestion
from storage.facts.proposals import Proposal
from storage.queries.inbox import service_result
from storage.transaction import Transaction

LATELY = timedelta(days=31)
SAYABLE = timedelta(days=92)
"""A duty can be marked as done at least this long before it is due."""
_WEEK = 7
"""A reminder can go out up to this many days early, in an officer's weekly list or before a holiday."""

REMINDER = "task-reminder"


@dataclass(frozen=True, slots=True, kw_only=True)
class DutiesQuery:
    """A query for the tasks of `body`, or of the body in `channel`, or else of all the requester's bodies."""

    act: Act
    channel: str = ""
    body: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DutyLine:
    owed: Duty
    body: Body
    late: bool
    mine: bool
    """Whether the reader is an owner or a helper."""
    earlier: tuple[Duty, ...] = ()
    """Earlier missed occurrences of the same duty, which share this line."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SaidLine:
    """A record that a duty was marked as done. `count` is how many occurrences were marked together."""

    done: DutyDone
    count: int = 1
    held_on: str = ""
    """The local date (ISO) of the related meeting, or ""."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BodyDuties:
    """A body's outstanding and recently completed duties, as its officers see them."""

    body: Body
    lines: tuple[DutyLine, ...]
    done: tuple[SaidLine, ...]
    reader: str = ""

    @property
    def others(self) -> tuple[DutyLine, ...]:
        """Return one line for each of other people's duties, overdue first. A vote that twelve owe is one line."""
        return merge_owners(line for line in _fold_ratifications(self.lines) if not line.owed.concerns(self.reader))


@dataclass(frozen=True, slots=True, kw_only=True)
class DutiesBrief:
    """The reader's tasks (`mine`, overdue first) and those of the bodies that they run (`bodies`).

    `said` lists the duties that the reader recently marked as done in other bodies.
    """

    mine: tuple[DutyLine, ...]
    bodies: tuple[BodyDuties, ...]
    said: tuple[SaidLine, ...] = ()
    later: frozenset[tuple[str, str]] = frozenset()
    """The body ID and key of each task in `mine` that is too far ahead to be on Home."""


def duties_of(tx: Transaction, query: DutiesQuery) -> DutiesBrief:
    """Return the reader's tasks that are actionable or coming up, and everyone's in bodies they run."""
    channel_body = body_asked(tx, query.body, query.channel)
    person, now = query.act.person, tx.now()
    mine: list[DutyLine] = []
    managed: list[BodyDuties] = []
    completed: list[SaidLine] = []
    bodies = (channel_body,) if channel_body else list_task_bodies(tx, person)
    duties = load_all_tasks(tx, bodies)
    for body in bodies:
        listed = (duty for duty in duties[body.id] if _is_coming_up(duty, now) or duty.can_be_done(now))
        all_lines = build_lines([duty for duty in listed if can_know_of(tx, duty, person)], body, person, now)
        mine += [line for line in all_lines if line.mine]
        lines = tuple(line for line in all_lines if _is_coming_up(line.owed, now))
        done = _list_recently_done(tx, body, now)
        if _can_see_all(tx, body, person):
            managed.append(BodyDuties(body=body, lines=lines, done=done, reader=person))
            continue
        completed += [line for line in done if line.done.person == person]
        if is_chasing_deputy(tx, body, person):
            overdue = tuple(line for line in lines if line.late)
            managed.append(BodyDuties(body=body, lines=overdue, done=(), reader=person))
    mine += () if channel_body else _list_draft_lines(tx, person)
    later = frozenset((line.body.id, line.owed.key) for line in mine if not _is_near(line.owed, now))
    return DutiesBrief(mine=_deduplicate(mine), bodies=tuple(managed), said=tuple(completed), later=later)


def select_for_home(tx: Transaction, lines: Iterable[DutyLine], person: str, now: datetime) -> tuple[DutyLine, ...]:
    """Return the person's own tasks that belong on Home, with those on their drafts, by deadline."""
    return _deduplicate(
        line for line in (*lines, *_list_draft_lines(tx, person)) if line.mine and _is_near(line.owed, now)
    )


def merge_owners(lines: Iterable[DutyLine]) -> tuple[DutyLine, ...]:
    """Merge the lines of people who have the same task, such as twelve members' votes. Overdue tasks come first."""
    groups: dict[tuple[object, ...], list[DutyLine]] = {}
    for line in sorted(lines, key=lambda line: (not line.late, line.owed.due)):
        groups.setdefault(line.owed.group, []).append(line)
    return tuple(_merge_group(*group) for group in groups.values())


def _merge_group(first: DutyLine, *others: DutyLine) -> DutyLine:
    if not others:
        return first
    owners = tuple(dict.fromkeys(owner for line in (first, *others) for owner in line.owed.owners))
    return replace(first, owed=replace(first.owed, owners=owners, title=first.owed.shared_title))


def load_names(tx: Transaction, people: Iterable[str]) -> dict[str, str]:
    """Return the known names of these people, by ID."""
    ids = tuple(dict.fromkeys(people))
    tx.together("people", ids)
    return {person: known.name for person in ids if (known := tx.person(person)) and known.name != person}


def find_reach(tx: Transaction, body: Body, now: datetime) -> timedelta:
    """Return how far ahead a task can be opened or marked as done. It covers every task that a digest can list."""
    return max(SAYABLE, horizon(tx.terms(body.terms), now) - now)


def _is_coming_up(owed: Duty, now: datetime) -> bool:
    """Return whether a task is due within a month, or its reminders have started."""
    return owed.due <= now + max(SOON, timedelta(days=max(owed.ladder.before, default=0) + _WEEK))


def _is_near(owed: Duty, now: datetime) -> bool:
    return owed.can_be_done(now) if owed.since is not None else owed.due <= now + AT_HOME


def _deduplicate(lines: Iterable[DutyLine]) -> tuple[DutyLine, ...]:
    """Sort lines by deadline, and merge duties that one action completes, such as a vote for two seats."""
    unique: dict[tuple[str, str, str], DutyLine] = {}
    for line in sorted(lines, key=lambda line: (line.owed.due, line.owed.key)):
        duty = line.owed
        is_shared = duty.since is not None and duty.name != WRITE_UP  # Closing a meeting doesn't write up an item.
        unique.setdefault((duty.body, duty.act, duty.subject) if is_shared else (duty.body, duty.key, ""), line)
    return _fold_ratifications(unique.values())


def _fold_ratifications(lines: Collection[DutyLine]) -> tuple[DutyLine, ...]:
    """Leave out the ratifications of a meeting that has a Record outcome task, which covers them all."""
    unrecorded = {line.owed.meeting for line in lines if line.owed.act == "meeting-outcome"}
    return tuple(line for line in lines if line.owed.act != "ratify" or line.owed.meeting not in unrecorded)


def duties_to_say(tx: Transaction, query: DutiesQuery) -> tuple[DutyLine, ...]:
    """Return the duties that the reader may mark as done: their own, and all those in bodies they run."""
    channel_body = tx.body_in_channel(query.channel) if query.channel else None
    person, now = query.act.person, tx.now()
    markable: list[DutyLine] = []
    for body in (channel_body,) if channel_body else _load_bodies(tx, person):
        runs = _can_see_all(tx, body, person)
        lines = tuple(build_lines(to_do(tx, body, now, now + find_reach(tx, body, now)), body, person, now))
        markable += [line for line in lines if line.owed.act in (DUTY_DONE, CHECK_MEMBERS) and (runs or line.mine)]
        markable += [line for line in lines if line.owed.act == WRITE_UP and line.mine]
    return tuple(sorted(markable, key=lambda line: line.owed.due))


def _can_see_all(tx: Transaction, body: Body, person: str) -> bool:
    return can_see(Shown.DUTIES, get_officer_roles(tx, body.id, tx.terms(body.terms), person))


def _load_bodies(tx: Transaction, person: str) -> tuple[Body, ...]:
    bodies = list_task_bodies(tx, person)
    read_ahead(tx, bodies)
    return bodies


def list_task_bodies(tx: Transaction, person: str) -> tuple[Body, ...]:
    """Return the bodies in which a person can have tasks, without reading the business of any other.

    These are their own, any that awaits their answer, and the sub-committees of those that they help to run.
    """
    tx.together("people", [person])  # This turns batching on, so that the bodies are read only once.
    everywhere = tx.bodies()
    read_places(tx, everywhere, person)
    own = bodies_of(tx, person)
    wanted = {body.id for body in own} | tx.bodies_asking(person)
    wanted |= {nomination.body for nomination in tx.open_nominations_of(person)}
    offices, seats = {body for body, _ in tx.offices_of(person)}, set(tx.seats_of(person))
    led = offices | {
        body.id for body in own if any((body.id, seat) in seats for seat in tx.terms(body.terms).may_preside)
    }
    if led:
        wanted |= {body.id for body in everywhere if (parent := parent_here(tx, body)) and parent.id in led}
    return tuple(body for body in everywhere if body.id in wanted)


def build_lines(duties: Collection[Duty], body: Body, person: str, now: datetime) -> tuple[DutyLine, ...]:
    """Return a line for each task. A series of missed tasks shares the line of its latest."""
    series = all_missed(duties, now)
    pairs = ((duty, series[duty.sort] if is_missed(duty, now) else (duty,)) for duty in duties)
    return tuple(
        DutyLine(owed=duty, body=body, late=duty.due <= now, mine=duty.concerns(person), earlier=missed[:-1])
        for duty, missed in pairs
        if duty is missed[-1]
    )


def _list_draft_lines(tx: Transaction, person: str) -> tuple[DutyLine, ...]:
    return tuple(DutyLine(owed=owed, body=body, late=False, mine=True) for body, owed in on_drafts(tx, person))


def _list_recently_done(tx: Transaction, body: Body, now: datetime) -> tuple[SaidLine, ...]:
    """Return the duties recently marked as done, except those that each member marks for themselves."""
    since, terms = now - LATELY, tx.terms(body.terms)
    grouped: dict[tuple[object, ...], SaidLine] = {}
    for record in tx.duties_done(body.id, date.min):
        if record.at >= since and record.name not in PERSONAL:
            act = (record.person, record.at)
            count = grouped[act].count + 1 if act in grouped else 1
            named = replace(record, title=titled(terms, record.title))
            grouped[act] = SaidLine(done=named, count=count, held_on=held_on(tx, record))
    return tuple(grouped.values())


@dataclass(frozen=True, slots=True, kw_only=True)
class TaskQuery:
    """`key` is the task's key in the body whose ID is `body`."""

    act: Act
    body: str
    key: str


@dataclass(frozen=True, slots=True, kw_only=True)
class TaskBrief:
    line: DutyLine
    question: Mapping[str, object] = field(default_factory=dict)
    """The data of the question, if the task is to say whether two matters are the same."""
    proposal: Mapping[str, object] = field(default_factory=dict)
    """The data of the proposal, if the task is to review one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RemindOwners:
    act: Act
    body: str
    key: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class OwnersReminded:
    """`people` is empty if the task is not overdue, or the person who asked does not run the committee."""

    people: tuple[str, ...] = ()
    names: tuple[str, ...] = ()
    """In the order of `people`, and empty where no name is known."""


def find_task(tx: Transaction, query: TaskQuery) -> TaskBrief | None:
    """Return a task of the person who asks, or None if it is finished or is not theirs."""
    person, now, body = query.act.person, tx.now(), tx.body(query.body)
    tasks = list(on_drafts(tx, person))
    if body is not None:
        read_ahead(tx, (body,))
        tasks += [(body, duty) for duty in to_do(tx, body, now, now + find_reach(tx, body, now), only=person)]
    for owning_body, duty in tasks:
        if duty.key == query.key and duty.concerns(person):
            question = tx.get(MatterQuestion, duty.subject) if duty.name == "same-matter" else None
            line = DutyLine(owed=duty, body=owning_body, late=duty.due <= now, mine=True)
            if duty.act == VOTE_AGAIN and body is not None and not may_open_in(tx, body, person, Channel.REMOTE).met:
                line = replace(line, owed=replace(duty, act=ADD_TO_AGENDA))
            if duty.confidential_item:
                line = replace(line, owed=replace(duty, text=_read_confidential_action(tx, duty, person)))
            if duty.name == "meeting-request" and (request := tx.get(Proposal, duty.subject)) is not None:
                return TaskBrief(line=line, proposal=describe_request(tx, owning_body, request))
            if duty.name == "proposal" and (proposal := tx.get(Proposal, duty.subject)) is not None:
                return TaskBrief(line=line, proposal=describe_proposal(owning_body, proposal, currency=duty.currency))
            return TaskBrief(line=line, question=describe_question(tx, question, person) if question else {})
    return None


def _read_confidential_action(tx: Transaction, duty: Duty, person: str) -> str:
    """Return an action's words, which lists and notifications leave out, or "" if the person may not read them."""
    action = tx.get(ActionPoint, duty.subject)
    is_hidden = is_item_hidden(tx, duty.confidential_item, person)
    if action is None or (is_hidden and not is_owner(tx, duty.subject, person)):
        return ""
    return name_action(action, None if is_hidden else tx.item(action.item))


def find_request(tx: Transaction, query: TaskQuery) -> Mapping[str, object]:
    """Return the data of the request for cover that a task is about, also once the reader has answered it."""
    (name, _, subject), body = query.key.partition(":"), tx.body(query.body)
    if body is not None and name == "agree-deputy":
        return describe_own_request(tx, body, subject)
    mandate = tx.mandate(subject)
    if mandate is None or body is None or (mandate.body, mandate.person) != (body.id, query.act.person):
        return {}
    return {**told_of(tx, body, mandate), "to": mandate.person}


def remind_owners(tx: Transaction, command: RemindOwners) -> OwnersReminded:
    """Queue a reminder for everyone who has this overdue task. Each person gets at most one a day for it."""
    body, person, now = tx.lock_body(command.body), command.act.person, tx.now()
    if body is None:
        return OwnersReminded()
    roles = get_officer_roles(tx, body.id, tx.terms(body.terms), person)
    if not (can_see(Shown.DUTIES, roles) or is_chasing_deputy(tx, body, person)):
        return OwnersReminded()
    overdue = [duty for duty in to_do(tx, body, now, now) if duty.due <= now]
    groups = {duty.group for duty in overdue if duty.key == command.key}
    tasks = {owner: duty for duty in overdue if duty.group in groups for owner in duty.owners if owner != person}
    names = load_names(tx, tasks)
    for owner, duty in tasks.items():
        data = {
            "task": f"{body.id}:{duty.key}",
            "name": duty.name,
            "title": duty.title,
            "held_at": duty.held_at.isoformat() if duty.held_at else "",
            "zone": duty.zone,
            "due_on": duty.on.isoformat(),
            "words": dict(duty.words),
            "body": body.name,
            "person": person,
        }
        notify_about_body(tx, REMINDER, body, owner, f"{body.id}:{duty.key}:{now.date()}", data=data)
    return OwnersReminded(people=tuple(tasks), names=tuple(names.get(owner, "") for owner in tasks))
