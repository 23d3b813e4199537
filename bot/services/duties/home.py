"""The read model for the Home tab: the reader's tasks, open votes, coming meetings, roles and committees."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.days.dates import day_of
from bot.rules.facts.record import Channel
from bot.rules.schema.calendar import OWN
from bot.rules.terms.parts import Terms
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.decision_for_reader import brief_of
from bot.services.decisions.opening_options import may_open_in
from bot.services.duties.decision_duties import Awaited
from bot.services.duties.duty import NO_DAY, Duty, has_list_of
from bot.services.duties.lists import DutyLine, build_lines, list_task_bodies, load_names, merge_owners, select_for_home
from bot.services.duties.meeting_duties import MINUTES_ACTS
from bot.services.duties.task_cache import load_home_tasks, prepare_tasks
from bot.services.duties.tasks import SOON
from bot.services.meetings.apologies import is_cover_shown
from bot.services.participants.attendance import AttendanceList, load_attendance_list
from bot.services.participants.batch_reads import read_decisions, read_votes
from bot.services.participants.body_roles import bodies_of, those_presiding
from bot.services.participants.cover import (
    drop_wider_proxies,
    find_uncovered_absence,
    is_current,
    is_in_force,
    list_planned_absences,
)
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import is_past
from storage.facts import (
    Act,
    Body,
    Decision,
    DecisionState,
    ItemKind,
    ItemState,
    Mandate,
    MandateKind,
    Meeting,
    OfferState,
    Person,
    SittingState,
)
from storage.facts.absences import Absence
from storage.transaction import Transaction

MAX_MEETINGS = MAX_OPEN_VOTES = 3
ABOUT_TO_START = timedelta(hours=1)
RUNNING = frozenset({"meeting-begin", "meeting-run"})
"""The acts of tasks that only someone who can run a meeting has."""

_KIND_BY_TASK = {
    **dict.fromkeys(("signature", "signatory"), "signatures"),
    **dict.fromkeys(("minutes", "held"), "minutes"),
    "signature-declined": "declined",
    "ratification": "ratifications",
    "vacancy": "vacancies",
    **dict.fromkeys(("terms-review", "date-of-review"), "reviews"),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Deputising:
    """`member` is the ID of the person covered. `ends_at` is None unless the cover is for a period."""

    member: str
    ends_at: datetime | None = None
    is_for_one_vote: bool = False
    meeting: Meeting | None = None
    """Set if the cover is for that meeting alone."""
    begins_at: datetime | None = None
    """Set if the cover is for a period that has not begun."""
    is_only_named: bool = False

    def covers(self, meeting: Meeting) -> bool:
        if self.meeting is not None:
            return self.meeting.id == meeting.id
        if self.is_only_named or (self.begins_at is not None and meeting.held_at < self.begins_at):
            return False
        return not self.is_for_one_vote and (self.ends_at is None or meeting.held_at < self.ends_at)


@dataclass(frozen=True, slots=True, kw_only=True)
class HomeRole:
    """What the reader is on one committee. Seats and the place in attendance are IDs from its terms."""

    body: Body
    terms: Terms
    seats: tuple[str, ...] = ()
    offices: tuple[str, ...] = ()
    attends_as: str = ""
    deputises: tuple[Deputising, ...] = ()
    given: tuple[Mandate, ...] = ()
    """The reader's deputies, and their proxies for a period. Cover for one meeting is shown beside it."""
    proxies_held: tuple[Mandate, ...] = ()
    in_force: frozenset[str] = frozenset()
    """The IDs of those in `given` that apply now."""

    @property
    def is_secretary(self) -> bool:
        return SECRETARIAT in self.offices

    @property
    def is_officer(self) -> bool:
        return self.is_secretary or any(seat in self.terms.may_preside for seat in self.seats)

    @property
    def takes_part(self) -> bool:
        return bool(self.seats or self.deputises)

    @property
    def follows_all_votes(self) -> bool:
        """False for someone who is only a named deputy, or a deputy for single votes."""
        covers_all = any(not (cover.is_for_one_vote or cover.is_only_named) for cover in self.deputises)
        return bool(self.seats or self.offices or self.attends_as) or covers_all


@dataclass(frozen=True, slots=True, kw_only=True)
class HomeMeeting:
    meeting: Meeting
    role: HomeRole
    is_now: bool = False
    """Whether it starts within the hour or is under way, and so is the first task."""
    is_far_off: bool = False
    """Whether it is over a month away. Unless the reader will miss it, only its committee's row shows it."""
    has_started: bool = False
    can_run: bool = False
    is_present: bool = False
    is_away: bool = False
    """The reader has sent apologies."""
    cover: tuple[Mandate, ...] = ()
    """The reader's deputies and proxies for it."""
    absent_deputies: frozenset[str] = frozenset()
    """The IDs of the cover whose deputy has sent apologies."""
    apologies: int = 0
    to_ratify: int = 0


def list_roles(tx: Transaction, bodies: Iterable[Body], person: str) -> tuple[HomeRole, ...]:
    """Return the person's roles in those of these bodies in which they have any."""
    cover: dict[str, dict[str, Deputising]] = {}
    current = [mandate for mandate in tx.mandates_of(person) if mandate.person == person and is_current(tx, mandate)]
    named = {(mandate.body, mandate.seat) for mandate in current if mandate.only_when_away}
    for nomination in tx.open_nominations_of(person):
        is_over = nomination.mandate is not None and all(mandate.id != nomination.mandate for mandate in current)
        if is_over and (nomination.body, nomination.seat) in named:
            continue  # Their vote stands, but they are now only named.
        member = tx.holders(nomination.body).get(nomination.seat) or nomination.nominated_by
        cover.setdefault(nomination.body, {})[member] = Deputising(member=member, is_for_one_vote=True)
    for mandate in current:
        if mandate.kind is MandateKind.ALTERNATE:
            member = tx.holders(mandate.body).get(mandate.seat) or mandate.given_by
            meeting = tx.meeting(mandate.meeting) if mandate.meeting else None
            begins_at = mandate.begins_at if mandate.begins_at and mandate.begins_at > tx.now() else None
            cover.setdefault(mandate.body, {})[member if is_in_force(mandate, tx.now()) else mandate.id] = Deputising(
                member=member,
                ends_at=mandate.ends_at,
                meeting=meeting,
                begins_at=begins_at,
                is_only_named=mandate.only_when_away,
            )
    given = [m for m in tx.mandates_of(person) if m.given_by == person and not m.meeting]
    given = [m for m in given if is_current(tx, replace(m, state=OfferState.ACCEPTED))]
    held = [
        m for m in tx.mandates_of(person) if (m.person, m.kind) == (person, MandateKind.PROXY) and is_current(tx, m)
    ]
    seats, offices = tx.seats_of(person), tx.offices_of(person)
    roles = (
        HomeRole(
            body=body,
            terms=tx.terms(body.terms),
            seats=tuple(seat for held_in, seat in seats if held_in == body.id),
            offices=tuple(office for held_in, office in offices if held_in == body.id),
            attends_as=next((place for place, holder in tx.attendees(body.id).items() if holder == person), ""),
            deputises=tuple(cover.get(body.id, {}).values()),
            given=tuple(mandate for mandate in given if mandate.body == body.id),
            proxies_held=tuple(mandate for mandate in held if mandate.body == body.id),
            in_force=frozenset(m.id for m in given if m.state is OfferState.ACCEPTED and is_in_force(m, tx.now())),
        )
        for body in bodies
    )
    return tuple(role for role in roles if role.takes_part or role.offices or role.attends_as)


def list_meetings(tx: Transaction, roles: Iterable[HomeRole], tasks: Iterable[DutyLine]) -> tuple[HomeMeeting, ...]:
    """Return the meetings that are about to start or under way, and then the next few."""
    now, runs = tx.now(), {line.owed.meeting for line in tasks if line.owed.act in RUNNING}
    meetings = sorted(_list_unfinished(tx, roles, runs), key=lambda entry: (entry[0].held_at, entry[0].id))
    current = sum(has_started or meeting.held_at <= now + ABOUT_TO_START for meeting, _, has_started in meetings)
    meetings.sort(key=lambda entry: not entry[2])
    meetings = meetings[: current + MAX_MEETINGS]
    tx.together("meetings", [meeting.id for meeting, _, _ in meetings])
    result = []
    for index, (meeting, role, has_started) in enumerate(meetings):
        is_now, can_run = index < current, meeting.id in runs or role.is_officer
        is_needed = not can_run if is_now else role.is_secretary or role.seats
        attendance = load_attendance_list(tx, meeting.id, tx.holders(meeting.body)) if is_needed else AttendanceList()
        items = tx.items(meeting.id) if role.is_secretary and not is_now else ()
        is_away = any(seat in attendance.apologies for seat in role.seats)
        mandates = [mandate for mandate in tx.mandates_of(tx.act.person) if mandate.given_by == tx.act.person]
        mandates = [mandate for mandate in mandates if mandate.body == meeting.body]
        cover = (
            mandate for mandate in mandates if is_cover_shown(mandate, meeting.id, meeting.held_at, is_away=is_away)
        )
        deputies = (mandate for mandate in mandates if mandate.kind is MandateKind.ALTERNATE)
        result.append(
            HomeMeeting(
                meeting=meeting,
                role=role,
                is_now=is_now,
                is_far_off=meeting.held_at > now + SOON,
                has_started=has_started,
                can_run=can_run,
                is_present=tx.act.person in attendance.present.values(),
                is_away=is_away,
                cover=tuple(drop_wider_proxies(cover)),
                absent_deputies=frozenset(m.id for m in deputies if m.person in attendance.apologies.values()),
                apologies=len(attendance.apologies),
                to_ratify=sum(
                    item.kind is ItemKind.RATIFICATION and item.state is ItemState.ACCEPTED for item in items
                ),
            )
        )
    return tuple(result)


def _list_unfinished(
    tx: Transaction, roles: Iterable[HomeRole], runs: Collection[str]
) -> Iterator[tuple[Meeting, HomeRole, bool]]:
    """Yield each meeting of today or later that is not closed, and any that the reader has still to close."""
    for role in roles:
        attends_all = bool(role.seats or role.is_secretary or role.attends_as)
        if not attends_all and all(cover.is_for_one_vote for cover in role.deputises):
            continue
        now, zone = tx.now(), ZoneInfo(role.terms.time_zone)
        for meeting, state in tx.unfinished_meetings(role.body.id):
            attends = attends_all or any(cover.covers(meeting) for cover in role.deputises)
            if meeting.id in runs or (attends and day_of(meeting.held_at, zone) >= day_of(now, zone)):
                yield meeting, role, state is SittingState.SITTING


def find_next_meeting(tx: Transaction, body: Body) -> Meeting | None:
    """Return the body's first meeting of today or later that has not been closed or cancelled."""
    zone = ZoneInfo(tx.terms(body.terms).time_zone)
    meetings = (meeting for meeting, _ in tx.unfinished_meetings(body.id))
    ahead = (meeting for meeting in meetings if day_of(meeting.held_at, zone) >= day_of(tx.now(), zone))
    return min(ahead, key=lambda meeting: meeting.held_at, default=None)


def find_running_meeting(tx: Transaction, body: Body) -> Meeting | None:
    """Return the body's meeting that is in progress."""
    running = (meeting for meeting, state in tx.unfinished_meetings(body.id) if state is SittingState.SITTING)
    return next((meeting for meeting in running if not is_past(meeting, tx.now())), None)


def list_open_votes(tx: Transaction, roles: Iterable[HomeRole], tasks: Iterable[DutyLine]) -> tuple[Decision, ...]:
    """Return the open votes that close soonest, leaving out those in which the reader has yet to vote."""
    to_vote = {line.owed.decision for line in tasks if line.owed.name in {"vote", "consent"}}
    deputised = {nomination.decision for nomination in tx.open_nominations_of(tx.act.person)}
    votes = (
        decision
        for role in roles
        for decision in tx.unsettled(role.body.id)
        if decision.state is DecisionState.OPEN and decision.id not in to_vote
        if role.follows_all_votes or decision.id in deputised
    )
    return tuple(sorted(votes, key=lambda decision: (decision.closes_at or NO_DAY, decision.ref))[:MAX_OPEN_VOTES])


@dataclass(frozen=True, slots=True, kw_only=True)
class CommitteeSummary:
    body: Body
    zone: str
    next_meeting: Meeting | None = None
    without_minutes: tuple[datetime, ...] = ()
    """The start of each past meeting that has not been written up, earliest first."""
    unsent_minutes: tuple[datetime, ...] = ()
    """The same for meetings that have draft minutes, which should have been sent."""
    running_meeting: Meeting | None = None
    overdue_signatures: int = 0
    overdue_ratifications: int = 0
    overdue_reviews: int = 0
    """1 if the review of the terms of reference is overdue. A cluster has two deadlines for that one review."""
    overdue_tasks: int = 0
    """Overdue tasks that no other field counts."""
    vacancies: int = 0
    awaited: Awaited = field(default_factory=Awaited)

    @property
    def has_problem(self) -> bool:
        overdue = (self.overdue_signatures, self.overdue_ratifications, self.overdue_reviews, self.overdue_tasks)
        stopped = self.awaited.declined + self.awaited.disputed
        return bool(self.without_minutes or self.unsent_minutes or stopped or self.vacancies or any(overdue))


def _classify(duty: Duty) -> str:
    # A task to which the terms give a title is named `own`, so its name in the terms is read from its key.
    return _KIND_BY_TASK.get(duty.key.partition(":")[0] if duty.name == OWN else duty.name, "other")


def summarise_committee(
    tx: Transaction, body: Body, lines: Iterable[DutyLine], awaited: Awaited, *, is_chased: bool
) -> CommitteeSummary:
    """Summarise a body from its task lines. Other people's tasks count only if `is_chased`, and once overdue."""
    now, terms, holders = tx.now(), tx.terms(body.terms), tx.holders(body.id)
    visible = [line for line in lines if line.mine or (is_chased and line.late)]
    minutes = (line for line in visible if _classify(line.owed) == "minutes")
    missing = [line.owed for line in minutes if line.late or (not line.owed.has_day and line.owed.can_be_done(now))]
    starts = {duty.held_at for duty in missing if duty.held_at is not None}
    drafted = {duty.held_at for duty in missing if duty.act == MINUTES_ACTS[SittingState.CLOSED]}
    late = [line.owed for line in merge_owners(visible) if line.late]
    overdue = Counter(map(_classify, late))
    return CommitteeSummary(
        body=body,
        zone=terms.time_zone,
        next_meeting=find_next_meeting(tx, body),
        without_minutes=tuple(sorted(starts - drafted)),
        unsent_minutes=tuple(sorted(starts & drafted)),
        running_meeting=find_running_meeting(tx, body),
        overdue_signatures=overdue["signatures"],
        overdue_ratifications=overdue["ratifications"],
        overdue_reviews=min(overdue["reviews"], 1),
        overdue_tasks=overdue["other"],
        vacancies=sum(holders.get(seat) is None for seat in terms.seat_ids),
        awaited=awaited,
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class CoverAsked:
    """The reader's unanswered request for cover on one vote. `task` is the vote that they still have to cast."""

    id: str
    kind: MandateKind
    person: str
    task: DutyLine


@dataclass(frozen=True, slots=True, kw_only=True)
class HomeBrief:
    """A person's Home tab: their tasks and their bodies' decisions.

    `opens_in` is the ID of a body in which they can start a vote.
    """

    person: Person | None
    bodies: tuple[Body, ...]
    """The bodies in which the reader is a member, officer or attendee, or a deputy for more than one decision."""
    duties: tuple[DutyLine, ...] = ()
    opens_in: str = ""
    roles: tuple[HomeRole, ...] = ()
    overdue: tuple[DutyLine, ...] = ()
    """Other people's overdue tasks, in the committees where the reader is Chair or secretary."""
    vote: DecisionBrief | None = None
    """The first vote that the reader has to cast."""
    open_votes: tuple[DecisionBrief, ...] = ()
    meetings: tuple[HomeMeeting, ...] = ()
    names: Mapping[str, str] = field(default_factory=dict)
    absences: tuple[Absence, ...] = ()
    """The reader's present absences that no one covers, at most one for each body."""
    planned_absences: tuple[Absence, ...] = ()
    """The reader's absences that have not begun, and that no one covers."""
    committees: tuple[CommitteeSummary, ...] = ()
    cover_asked: tuple[CoverAsked, ...] = ()

    @property
    def waits(self) -> tuple[Duty, ...]:
        """Return the duties that are listed because they are actionable, and not because they are due soon."""
        return tuple(line.owed for line in self.duties if line.owed.since is not None)


JUST_VOTED = timedelta(minutes=1)
"""For this long after a vote the next one is only a row, so that a second tap cannot land on its buttons."""
MAX_OVERDUE = 3
"""Other people's overdue tasks that Home shows."""


@dataclass(frozen=True, slots=True, kw_only=True)
class HomeQuery:
    act: Act


def prepare_home(tx: Transaction, query: HomeQuery) -> None:
    """Bring the cached tasks of a person's committees up to date, so that Home and the task list do not have to."""
    prepare_tasks(tx, list_task_bodies(tx, query.act.person))


def select_chased(tx: Transaction, roles: Iterable[HomeRole], person: str) -> set[str]:
    """Return the IDs of the bodies in which the person is shown other people's overdue tasks.

    A Chair who is away is sent no lists, but can still look.
    """
    return {
        role.body.id
        for role in roles
        if role.is_officer or role.deputises
        if person in those_presiding(tx, role.body) or has_list_of(tx, role.body, person)
    }


def _is_live_vote(tx: Transaction, line: DutyLine) -> bool:
    """Return whether a task is to vote on a motion at a meeting. When the Chair says "vote now", it must come first."""
    decision = tx.decision(line.owed.decision) if line.owed.name in {"vote", "consent"} else None
    return decision is not None and decision.channel is Channel.MEETING


def _has_absences(tx: Transaction, body: str, person: str) -> bool:
    """Return whether a member has any absence that is not over. Caching this saves most visits a statement."""
    if (absent := tx.cached_for(body, "absent")) is None:
        absent = frozenset(absence.person for absence in tx.absences(body) if not absence.is_over(tx.now()))
        tx.cache_for(body, absent, "absent")
    return person in absent


def _select_votes(tasks: Iterable[DutyLine]) -> dict[str, DutyLine]:
    """Return the tasks to vote, by decision ID."""
    return {line.owed.decision: line for line in tasks if line.owed.name in {"vote", "consent"}}


def _list_cover_asked(tx: Transaction, tasks: Iterable[DutyLine], person: str) -> Iterator[CoverAsked]:
    """A request for a longer time is listed as a mandate instead."""
    for decision, task in _select_votes(tasks).items():
        for offer in tx.nominations(decision=decision):
            if (offer.nominated_by, offer.state) == (person, OfferState.OFFERED) and not offer.mandate:
                yield CoverAsked(id=offer.id, kind=MandateKind.ALTERNATE, person=offer.person, task=task)
        for proxy in tx.proxies(decision):
            if (proxy.lodged_by, proxy.state) == (person, OfferState.OFFERED) and not proxy.mandate:
                yield CoverAsked(id=proxy.id, kind=MandateKind.PROXY, person=proxy.holder_person, task=task)


def _load_votes(
    tx: Transaction, roles: Iterable[HomeRole], tasks: tuple[DutyLine, ...], person: str, now: datetime
) -> tuple[DecisionBrief | None, tuple[DecisionBrief, ...]]:
    """Return the vote to show in full, if any, and the open votes in which the reader has nothing to do."""
    to_vote = list(_select_votes(tasks))
    first = tx.decision(to_vote[0]) if to_vote else None
    open_votes = list_open_votes(tx, roles, tasks)
    shown = [*open_votes, *filter(None, [first])]
    read_decisions(tx, shown)
    tx.together("decisions", [*to_vote, *(decision.id for decision in open_votes)])
    read_votes(tx, shown)
    briefs = tuple(brief_of(tx, decision, person, now, reckon=False) for decision in open_votes)
    voted_at = (brief.reader.voted_at for brief in briefs if brief.reader and brief.reader.voted_at)
    has_just_voted = any(timedelta() <= now - moment < JUST_VOTED for moment in voted_at)
    vote = brief_of(tx, first, person, now, reckon=False, names=True) if first and not has_just_voted else None
    return vote, briefs


def home_of(tx: Transaction, query: HomeQuery) -> HomeBrief:
    """Return the Home of the person who asks."""
    person, now = query.act.person, tx.now()
    bodies, own = list_task_bodies(tx, person), bodies_of(tx, person)
    roles = list_roles(tx, bodies, person)
    covering = [mandate.person for role in roles for mandate in role.given]
    covering += [mandate.given_by for role in roles for mandate in role.proxies_held]
    tx.together("people", [person, *covering])
    chased = select_chased(tx, roles, person)
    loaded = load_home_tasks(tx, bodies, chased)
    lines_of = {body.id: build_lines(loaded[body.id].duties, body, person, now) for body in bodies}
    lines = [line for body in bodies for line in lines_of[body.id]]
    tasks = tuple(sorted(select_for_home(tx, lines, person, now), key=lambda line: not _is_live_vote(tx, line)))
    overdue = merge_owners(line for line in lines if line.late and not line.mine and line.body.id in chased)
    overdue = tuple(sorted(overdue, key=lambda line: not line.owed.decision))  # These hold up a decision.
    vote, briefs = _load_votes(tx, roles, tasks, person, now)
    people = [owner for line in overdue[:MAX_OVERDUE] for owner in line.owed.owners]
    people += [cover.member for role in roles for cover in role.deputises]
    cover_asked = tuple(_list_cover_asked(tx, tasks, person))
    people += [*covering, *(request.person for request in cover_asked)]
    meetings = list_meetings(tx, roles, tasks)
    people += [mandate.person for meeting in meetings for mandate in meeting.cover]
    absent_in = [role.body.id for role in roles if role.seats and _has_absences(tx, role.body.id, person)]
    absences = (find_uncovered_absence(tx, body, person) for body in absent_in)
    return HomeBrief(
        person=tx.person(person),
        bodies=own,
        duties=tasks,
        opens_in=next((body.id for body in own if may_open_in(tx, body, person, Channel.REMOTE).met), ""),
        roles=roles,
        overdue=overdue,
        vote=vote,
        open_votes=briefs,
        meetings=meetings,
        names=load_names(tx, people),
        absences=tuple(filter(None, absences)),
        planned_absences=tuple(absence for body in absent_in for absence in list_planned_absences(tx, body, person)),
        cover_asked=cover_asked,
        committees=tuple(
            summarise_committee(tx, body, lines_of[body.id], loaded[body.id].awaited, is_chased=body.id in chased)
            for body in own
        ),
    )
