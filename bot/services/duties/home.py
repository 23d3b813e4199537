"""The read model for the Home tab."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.common.batch_reads import read_decisions, read_votes
from bot.services.duties.committee_summary import CommitteeSummary, summarise_committee
from bot.services.duties.home_sections import HomeMeeting, HomeRole, list_meetings, list_open_votes, list_roles
from bot.services.duties.lists import build_lines, list_task_bodies, load_names, merge_owners, select_for_home
from bot.services.duties.owners import has_list_of
from bot.services.duties.task_cache import load_home_tasks, prepare_tasks
from bot.services.people.away import find_uncovered_absence, list_planned_absences
from bot.services.people.in_body import bodies_of, those_presiding
from bot.services.read_models.decision import DecisionBrief
from bot.services.read_models.decision_for_reader import brief_of
from bot.services.read_models.register import may_open_in
from storage.facts import Act, MandateKind, OfferState
from storage.facts.absences import Absence

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping
    from datetime import datetime

    from bot.services.duties.duty import Duty
    from bot.services.duties.lists import DutyLine
    from storage.facts import Body, Person
    from storage.transaction import Transaction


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
