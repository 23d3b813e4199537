"""Build the registers of decisions, interests, attendance and deputies, limited to what the reader may see.

Decisions are read in batches. Every member has a line of interests, even if they have declared nothing.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from enum import StrEnum
from typing import Literal
from zoneinfo import ZoneInfo

from bot.rules.conduct.meetings import in_time_to_ratify
from bot.rules.days.dates import ends
from bot.rules.facts.findings import Outcome, Result, Waiting
from bot.rules.facts.record import Channel, Choice
from bot.rules.terms.interests import NOTHING
from bot.rules.terms.parts import Terms
from bot.services.checks.visibility import Readers, Shown, redact
from bot.services.interests.publication import find_publication, list_public_register
from bot.services.interests.register import DeclaredBy, DeclaredOn, declarants, reads_all
from bot.services.participants.attendance_history import Came, mark_members
from bot.services.participants.batch_reads import read_decisions
from bot.services.participants.confidentiality import can_read_decision
from bot.services.participants.decision_roles import is_agreed
from bot.services.participants.meeting_facts import date_decision, date_ratification, list_held, read_dates
from bot.services.participants.seats import find_movers
from bot.services.registers.scope import Asked, names_told
from bot.services.results.disputes import Dispute, dispute_on, list_successors
from bot.services.results.how_reached import NOTHING_UNUSUAL, HowReached, prefetch_how_reached, read_how_reached
from bot.services.results.outcomes import get_closing_order
from bot.services.results.ratification_meetings import days
from bot.services.results.status import (
    NO_CONDITIONS,
    Conditions,
    DecisionStatus,
    derive_status,
    read_conditions,
    read_outcome,
    with_cost,
)
from storage.facts import (
    AppointmentState,
    Decision,
    DecisionState,
    Interest,
    LodgedProxy,
    Mandate,
    MandateKind,
    Meeting,
    Nomination,
    OfferState,
    PlaceKind,
    Ratification,
    Signature,
    SittingState,
)
from storage.facts.acting import ProxyInstruction
from storage.facts.bodies import Version
from storage.facts.earlier import EarlierDecision
from storage.transaction import Transaction

MAX_DECISIONS = 100_000

INSTANT = timedelta(microseconds=1)
"""Subtracted from a period's end, which is exclusive, to get its last day."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionLine:
    """A line in the register of decisions, as its reader may see it.

    `outcome` is the current outcome, or None if the decision is open or withdrawn. `withheld` means that it is
    confidential and redacted. `meeting` is the meeting that it was put to, and `agreed` means that it passed there
    without a vote. `again` is the reference of the decision that replaced it.
    """

    decision: Decision
    terms: Terms
    outcome: Outcome | None
    dispute: Dispute | None = None
    withheld: bool = False
    meeting: str = ""
    agreed: bool = False
    again: str = ""
    signature: Signature | None = None
    ratification: Ratification | None = None
    dated_at: datetime | None = None
    ratified_at: datetime | None = None
    conditions: Conditions = NO_CONDITIONS
    reached: HowReached = NOTHING_UNUSUAL

    @property
    def has_figures(self) -> bool:
        """False if a meeting agreed it without counting votes."""
        return not (self.agreed or self.reached.is_uncounted)

    @property
    def status(self) -> DecisionStatus:
        conditions = self.conditions
        if self.signature is not None and not self.signature.signed:  # A line may be built without its conditions.
            conditions = replace(conditions, is_declined=True)
        return derive_status(self.decision.current_state, self.outcome, self.dispute, conditions)

    @property
    def at(self) -> datetime:
        """When it closed or, if it has not, when it was opened. A motion is dated at its meeting."""
        return self.dated_at or self.decision.closed_at or self.decision.opened_at

    @property
    def carried(self) -> bool:
        """Whether it is carried and not replaced, even if it still waits for something."""
        return self.outcome is not None and self.outcome.result is Result.CARRIED and not self.again

    @property
    def is_disputed(self) -> bool:
        """Whether its result depends on a vote that a member disputes, and no later decision has settled that."""
        return self.dispute is not None and not self.dispute.stands and not self.again

    @property
    def waits(self) -> frozenset[Waiting]:
        """The outstanding steps that the rules engine asks for. `status` has them all."""
        if self.outcome is None or self.again:
            return frozenset()
        waits = self.outcome.waiting_for
        if self.conditions.is_ratification_unannounced:
            waits |= {Waiting.RATIFICATION}
        return waits.intersection(self.status.steps) if waits else waits

    @property
    def is_rescinded(self) -> bool:
        return self.dispute is not None and self.dispute.rescinded


def decision_lines(tx: Transaction, asked: Asked) -> tuple[DecisionLine, ...]:
    """List the body's decisions in the requested period, newest first."""
    known = tx.decisions(body=asked.body.id, limit=MAX_DECISIONS)
    read_dates(tx, known)
    return build_lines(tx, asked, [row for row in known if asked.holds(date_decision(tx, row))])


def build_lines(tx: Transaction, asked: Asked, decisions: Collection[Decision]) -> tuple[DecisionLine, ...]:
    """Return the lines for these decisions, whatever their dates, newest first."""
    read_decisions(tx, decisions)
    prefetch_how_reached(tx, decisions)
    lines = [_build_line(tx, row, asked) for row in decisions]
    return tuple(sorted(lines, key=lambda line: (asked.day(line.at), get_closing_order(line.decision)), reverse=True))


def _build_line(tx: Transaction, decision: Decision, asked: Asked) -> DecisionLine:
    line = _build_full_line(tx, decision)
    return line if can_read_decision(tx, decision, asked.reader) else replace(redact(line), withheld=True)


def _build_full_line(tx: Transaction, decision: Decision) -> DecisionLine:
    terms = tx.terms_on(decision)
    if decision.state is not DecisionState.CLOSED:
        day, reached = date_decision(tx, decision), read_how_reached(tx, decision, None)
        return DecisionLine(decision=decision, terms=terms, outcome=None, dated_at=day, reached=reached)
    tabled, again = tx.tabled(decision.id), list_successors(tx, decision)
    answer, outcome = tx.ratification(decision.id), read_outcome(tx, decision)
    return DecisionLine(
        decision=with_cost(tx, decision),
        terms=terms,
        outcome=outcome,
        conditions=read_conditions(tx, decision, outcome),
        reached=read_how_reached(tx, decision, outcome),
        dispute=dispute_on(tx, decision),
        meeting=tabled.meeting if tabled is not None else "",
        agreed=tabled is not None and is_agreed(tx, decision, tabled),
        again=again[0].ref if again else "",
        signature=tx.signature(decision.id),
        ratification=answer,
        dated_at=date_decision(tx, decision),
        ratified_at=date_ratification(tx, answer) if answer is not None else None,
    )


def reveals_confidential(lines: Iterable[DecisionLine]) -> bool:
    """Return whether any of these lines gives its reader the details of a confidential decision."""
    return any(line.decision.confidential is not None and not line.withheld for line in lines)


def can_read_any_confidential(tx: Transaction, body: str, reader: str) -> bool:
    """Return whether a reader's decision log has more than Part I does."""
    decisions = (
        *tx.decisions(body=body, state=DecisionState.OPEN, limit=MAX_DECISIONS),
        *tx.confidential_decisions(body),
    )
    return any(row.confidential is not None and can_read_decision(tx, row, reader) for row in decisions)


def earlier_lines(tx: Transaction, asked: Asked) -> tuple[EarlierDecision, ...]:
    """List the imported decisions in the requested period. Readers outside the body get none."""
    return tuple(
        row
        for row in (tx.earlier_decisions(asked.body.id) if asked.within else ())
        if (asked.since is None or asked.since <= row.decided_on) and row.decided_on <= asked.last
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class ActingLine:
    """A line in the register of deputies and proxies.

    It applies to the decision `ref`, the meeting on the day `meeting`, or the period from `first` to `last`. With none
    of those, it lasts until it is ended. `told` means that the reader may see the proxy's instruction, `choice`, which
    is None for a free proxy.
    """

    seat: str
    member: str
    kind: MandateKind
    person: str
    given_at: datetime
    state: OfferState
    ref: str = ""
    meeting: date | None = None
    first: date | None = None
    last: date | None = None
    told: bool = False
    choice: Choice | None = None
    entered_at: datetime | None = None
    """It orders the lines that are dated at the same meeting."""


def acting_lines(tx: Transaction, asked: Asked) -> tuple[ActingLine, ...]:
    """List the deputies and proxies that were named or in force in the requested period, newest first."""
    proxies, named = tx.proxies_of(asked.body.id), tx.nominations(body=asked.body.id)
    tx.together("decisions", {*(row.decision for row in proxies), *(row.decision for row in named if row.decision)})
    mandates = tx.mandates_ever(asked.body.id)
    tx.together("meetings", {mandate.meeting for mandate in mandates if mandate.meeting})
    lines = [_build_mandate_line(tx, asked, mandate) for mandate in mandates]
    for proxy in proxies:
        decision = tx.decision(proxy.decision) if proxy.mandate is None and proxy.holder else None
        if decision is not None and not decision.is_removed:
            lines.append(_build_proxy_line(tx, asked, proxy, decision))
    for nomination in named:
        decision = tx.decision(nomination.decision) if nomination.decision and nomination.mandate is None else None
        if decision is not None and not decision.is_removed:
            lines.append(_build_nomination_line(tx, nomination, decision))
    shown = [row for row in lines if _is_in_period(row, asked)]
    return tuple(sorted(shown, key=lambda row: (row.given_at, row.entered_at or row.given_at, row.seat), reverse=True))


def _build_nomination_line(tx: Transaction, nomination: Nomination, decision: Decision) -> ActingLine:
    """At a meeting, the deputy's vote is entered by the person who puts the motion, perhaps days later."""
    electors = tx.electorate(decision.id) if decision.channel is Channel.MEETING else ()
    member = next((elector.person for elector in electors if elector.seat == nomination.seat), None)
    return ActingLine(
        seat=nomination.seat,
        member=member or nomination.nominated_by,
        kind=MandateKind.ALTERNATE,
        person=nomination.person,
        given_at=date_decision(tx, decision, nomination.nominated_at),
        state=nomination.state,
        ref=decision.ref,
        entered_at=nomination.nominated_at,
    )


def _build_mandate_line(tx: Transaction, asked: Asked, mandate: Mandate) -> ActingLine:
    meeting = tx.meeting(mandate.meeting) if mandate.meeting else None
    return ActingLine(
        seat=mandate.seat,
        member=mandate.given_by,
        kind=mandate.kind,
        person=mandate.person,
        given_at=_date_mandate(tx, asked, mandate),
        state=mandate.state,
        meeting=asked.day(meeting.held_at) if meeting is not None else None,
        first=asked.day(mandate.begins_at) if mandate.begins_at is not None else None,
        last=asked.day(mandate.ends_at - INSTANT) if mandate.ends_at is not None else None,
        told=mandate.kind is MandateKind.PROXY and asked.within and asked.reader == mandate.given_by,
        choice=mandate.instruction,
    )


def _date_mandate(tx: Transaction, asked: Asked, mandate: Mandate) -> datetime:
    """A proxy that an officer lodged was given on the day that it reached them, even if they entered it later."""
    rows = (
        tx.all(ProxyInstruction, meeting=mandate.meeting)
        if mandate.meeting and mandate.kind is MandateKind.PROXY
        else ()
    )
    days = (row.received_on for row in rows if row.mandate == mandate.id and row.received_on)
    return min([mandate.given_at, *(ends(day, ZoneInfo(asked.terms.time_zone)) - INSTANT for day in days)])


def _build_proxy_line(tx: Transaction, asked: Asked, proxy: LodgedProxy, decision: Decision) -> ActingLine:
    """Build a proxy's line. Its giver sees the instruction, as do members after the close if votes are shown."""
    open_to_all = decision.state is DecisionState.CLOSED and tx.terms_on(decision).ballots.shown != "never"
    return ActingLine(
        seat=proxy.grantor,
        member=proxy.lodged_by,
        kind=MandateKind.PROXY,
        person=proxy.holder_person,
        given_at=proxy.lodged_at,
        state=proxy.state,
        ref=decision.ref,
        told=asked.within and (open_to_all or (bool(asked.reader) and asked.reader == proxy.lodged_by)),
        choice=proxy.instruction,
    )


def _is_in_period(line: ActingLine, asked: Asked) -> bool:
    """Return whether a line's deputy or proxy was named in the requested period, or still applied in it."""
    if asked.until is not None and asked.day(line.given_at) > asked.until:
        return False
    if asked.since is None or asked.day(line.given_at) >= asked.since:
        return True
    over = line.last or line.meeting
    return line.state is OfferState.ACCEPTED and not line.ref and (over is None or over >= asked.since)


@dataclass(frozen=True, slots=True, kw_only=True)
class InterestLine:
    """A line in the register of interests.

    `interest` is None if the person has nothing to declare (`nothing`), or the readers may not see it. `declared` is
    False if the member has yet to make a declaration.
    """

    person: str
    seats: tuple[str, ...]
    is_deputy: bool = False
    """They only deputise in `seats`."""
    interest: Interest | None = None
    nothing: bool = False
    declared: bool = True
    rulings: tuple[DeclaredOn, ...] = ()
    by: DeclaredBy | None = None
    """The person's whole declaration, which says when it was confirmed. None for readers outside the body."""
    unpublished: Literal["", "withheld", "pending"] = ""
    """Why the public register has no details of an interest: its member asked for that, or is still on notice."""
    on_matter: DeclaredOn | None = None
    """On the line of an interest in one decision or agenda item: its declaration, if the reader may see the details."""


def interest_lines(tx: Transaction, asked: Asked) -> tuple[InterestLine, ...]:
    """Build the register of interests for its audience.

    People in the body get all lines or only their own, the parent gets the rulings, and the public gets the members'
    standing interests.
    """
    read_matters(tx, asked)
    match asked.readers:
        case Readers.MEMBERS:
            everybody = not asked.reader or reads_all(tx, asked.body, asked.reader)
            entries = declarants(tx, asked.body, None if everybody else asked.reader)
            # Confidential declarations are redacted for the person who acts, who is not always the reader.
            has_details = asked.reader == tx.act.person
            return tuple(line for entry in entries for line in _build_lines(entry, asked, has_details=has_details))
        case Readers.OUTSIDE:
            ruled = [(entry, _list_ruled(entry, asked)) for entry in declarants(tx, asked.body)]
            return tuple(
                InterestLine(person=entry.person, seats=entry.seats, rulings=rulings)
                for entry, rulings in ruled
                if rulings
            )
        case Readers.PUBLIC:
            return tuple(_list_public(tx, asked))


def read_matters(tx: Transaction, asked: Asked) -> None:
    """Prefetch the decisions, agenda items and meetings in which interests were declared."""
    on_items = tx.item_conflicts_of(asked.body.id)
    tx.together("decisions", {entry.decision for entry in tx.conflicts_of(asked.body.id)})
    tx.together("agendaitems", {entry.item for entry in on_items})
    tx.together("meetings", {entry.meeting for entry in on_items})


def _build_lines(declarant: DeclaredBy, asked: Asked, *, has_details: bool) -> Iterable[InterestLine]:
    """Return a line for each standing interest, and then one for each interest in a matter, with its ruling."""
    interests = [
        interest
        for interest in declarant.interests
        if asked.until is None or asked.day(interest.declared_at) <= asked.until
    ]
    blank = InterestLine(
        person=declarant.person, seats=declarant.seats or declarant.acting_for, is_deputy=not declarant.seats
    )
    first = replace(
        blank,
        interest=interests[0] if interests else None,
        nothing=not interests and declarant.nothing is not None,
        declared=bool(interests) or declarant.nothing is not None or not declarant.seats,
        by=declarant,
    )
    others = (replace(blank, interest=interest, by=declarant) for interest in interests[1:])
    on_matters = (
        replace(blank, rulings=(ruled,), on_matter=ruled if has_details else None)
        for ruled in _list_ruled(declarant, asked)
    )
    return (first, *others, *on_matters)


def _list_ruled(declarant: DeclaredBy, asked: Asked) -> tuple[DeclaredOn, ...]:
    """Return a person's declarations on matters in the requested period that have been ruled on."""
    return tuple(on for on in declarant.on_matters if on.made.ruling is not None and asked.holds(on.declared_at))


def _list_public(tx: Transaction, asked: Asked) -> Iterable[InterestLine]:
    """Yield the members' lines for the public register."""
    known = list_public_register(tx, asked.body.id, asked.last)
    seated: dict[str, tuple[str, ...]] = {}
    for seat in asked.terms.seats:
        if (person := tx.holders(asked.body.id).get(seat.id)) is not None:
            seated[person] = (*seated.get(person, ()), seat.id)
    for person, seats in seated.items():
        theirs = [entry for entry in known if entry.person == person]
        interests = [entry for entry in theirs if entry.kind != NOTHING]
        for interest in interests:
            publication = find_publication(tx, interest.id)
            if publication.is_public(asked.now):
                yield InterestLine(person=person, seats=seats, interest=interest)
            elif publication.is_withheld:
                yield InterestLine(person=person, seats=seats, unpublished="withheld")
            else:
                yield InterestLine(person=person, seats=seats, unpublished="pending")
        if not interests:
            yield InterestLine(person=person, seats=seats, nothing=bool(theirs), declared=bool(theirs))


@dataclass(frozen=True, slots=True, kw_only=True)
class PartLine:
    """The attendance of one member in one seat.

    `came` counts the meetings by type of attendance. `asked` is the number of votes between meetings in which they
    could vote, and `voted` the number in which they did.
    """

    seat: str
    person: str
    came: Mapping[Came, int]
    asked: int
    voted: int
    by_meeting: tuple[tuple[date, Came | None], ...] = ()
    """Each meeting's day and how the seat was filled. None for a meeting at which they did not hold it."""
    has_left: bool = False
    """They held the seat at one of these meetings or votes, but no longer do."""

    @property
    def meetings(self) -> int:
        return sum(self.came.values())


def part_lines(tx: Transaction, asked: Asked, decided: tuple[DecisionLine, ...]) -> tuple[PartLine, ...] | None:
    """Return the attendance register: all current and past members for officers, or a member's own line.

    Return None if the reader has no line to see.
    """
    everybody = asked.within and (not asked.reader or asked.sees(Shown.ATTENDANCE))
    holders = tx.holders(asked.body.id)
    shown = {
        seat.id: who
        for seat in asked.terms.seats
        if (who := holders.get(seat.id)) and (everybody or (asked.within and who == asked.reader))
    }
    if not (shown or everybody):
        return None
    meetings = [meeting for meeting in list_held(tx, asked.body.id) if asked.holds(meeting.held_at)]
    tx.together("meetings", [meeting.id for meeting in meetings])
    last_seats = _find_last_seats(tx, asked.body.id)
    noted = [
        (
            asked.day(meeting.held_at),
            {(last_seats.get(who, seat), who): mark for (seat, who), mark in mark_members(tx, meeting).items()},
        )
        for meeting in meetings
    ]
    votes, voted = _count_votes(tx, asked, decided, last_seats)

    def build_line(seat: str, person: str) -> PartLine:
        marks = [(day, members.get((seat, person))) for day, members in noted]
        return PartLine(
            seat=seat,
            person=person,
            came=Counter(mark for _, mark in marks if mark),
            asked=votes[seat, person],
            voted=voted[seat, person],
            by_meeting=tuple(marks),
            has_left=holders.get(seat) != person,
        )

    former = [*(place for _, members in noted for place in members), *sorted(votes)] if everybody else []
    places = ((last_seats.get(person, seat), person) for seat, person in (*shown.items(), *former))
    return tuple(build_line(seat, person) for seat, person in dict.fromkeys(places)) or None


def _find_last_seats(tx: Transaction, body: str) -> dict[str, str]:
    """Return the latest seat of each person who has taken or given up an office. They get one line, under that seat."""
    movers = find_movers(tx, body)
    posts = (post for post in tx.appointments(body) if post.kind is PlaceKind.SEAT and post.person in movers)
    begun = [post for post in posts if post.state is not AppointmentState.COMING and not post.moved_to]
    return {post.person: post.place for post in sorted(begun, key=lambda post: post.ended_at is None)}


def _count_votes(
    tx: Transaction, asked: Asked, decided: tuple[DecisionLine, ...], last_seats: Mapping[str, str]
) -> tuple[Counter[tuple[str, str]], Counter[tuple[str, str]]]:
    """Count, by (seat, member), the votes between meetings that each could vote in, and those they voted in."""
    terms = {
        line.decision.id: line.terms
        for line in decided
        if line.decision.channel is Channel.REMOTE and line.decision.state is DecisionState.CLOSED
    }
    if not terms:
        return Counter(), Counter()
    barred = {(row.decision, row.seat) for row in tx.conflicts_of(asked.body.id) if row.ruling and row.ruling.recuses}
    proxied = {(row.decision, row.grantor) for row in tx.proxies_of(asked.body.id) if row.state is OfferState.ACCEPTED}
    answered = tx.answered_in(asked.body.id) | proxied
    electors = [
        (decision, seat, who)
        for decision, seat, who in tx.electors_in(asked.body.id)
        if who and decision in terms and seat in terms[decision].voters
    ]
    # Someone with two roles is one voter, whichever role holds their vote or their interest.
    ruled_out = {(decision, who) for decision, seat, who in electors if (decision, seat) in barred}
    voters = {(decision, who) for decision, seat, who in electors if (decision, seat) in answered}
    eligible = {
        (decision, last_seats.get(who, seat), who)
        for decision, seat, who in electors
        if (decision, who) not in ruled_out
    }
    return (
        Counter((seat, who) for _, seat, who in eligible),
        Counter((seat, who) for decision, seat, who in eligible if (decision, who) in voters),
    )


class Register(StrEnum):
    """The registers, in the order in which they appear in a workbook."""

    DECISIONS = "decisions"
    INTERESTS = "interests"
    ATTENDANCE = "attendance"
    ACTING = "acting"
    TO_RATIFY = "to-ratify"
    TERMS = "terms"


@dataclass(frozen=True, slots=True, kw_only=True)
class ToRatify:
    """A decision that awaits ratification.

    `due` is the day of the first meeting that may ratify it, or None if none is called. `late` means that this meeting
    is over.
    """

    line: DecisionLine
    due: date | None = None
    late: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Registers:
    """A body's registers. Each is None if it was not requested, or the readers may not see it."""

    asked: Asked
    decisions: tuple[DecisionLine, ...] | None = None
    earlier: tuple[EarlierDecision, ...] = ()
    """The decisions imported from before the body used Quorate, for the register of decisions."""
    interests: tuple[InterestLine, ...] | None = None
    attendance: tuple[PartLine, ...] | None = None
    acting: tuple[ActingLine, ...] | None = None
    to_ratify: tuple[ToRatify, ...] | None = None
    terms: tuple[Version, ...] | None = None
    names: Mapping[str, str] = field(default_factory=dict)

    @property
    def is_confidential(self) -> bool:
        if any(line.on_matter is not None and line.on_matter.is_confidential for line in self.interests or ()):
            return True
        return reveals_confidential((*(self.decisions or ()), *(waiting.line for waiting in self.to_ratify or ())))

    @property
    def nothing(self) -> bool:
        """Whether it contains no register that the reader may see."""
        parts = (self.decisions, self.interests, self.attendance, self.acting, self.to_ratify, self.terms)
        return all(part is None for part in parts)


def registers(tx: Transaction, asked: Asked, which: Collection[Register] = frozenset(Register)) -> Registers:
    """Load the requested registers that the reader may see. The decisions are read once for all of them."""
    seen = {register for register in which if _can_see_register(asked, register, alone=len(which) == 1)}
    needs = {Register.DECISIONS, Register.TO_RATIFY, Register.ATTENDANCE}
    known = decision_lines(tx, asked) if needs & seen else ()
    loaded = Registers(
        asked=asked,
        decisions=known if Register.DECISIONS in seen else None,
        earlier=earlier_lines(tx, asked) if Register.DECISIONS in seen else (),
        interests=interest_lines(tx, asked) if Register.INTERESTS in seen else None,
        attendance=part_lines(tx, asked, known) if Register.ATTENDANCE in seen else None,
        acting=acting_lines(tx, asked) if Register.ACTING in seen else None,
        to_ratify=_list_to_ratify(tx, asked, known) if Register.TO_RATIFY in seen else None,
        terms=tx.versions(asked.body.id) if Register.TERMS in seen else None,
    )
    return replace(loaded, names=names_told(tx, asked, _list_named_people(loaded)))


SHOWN = {
    Register.DECISIONS: Shown.DECISION,
    Register.INTERESTS: Shown.INTERESTS,
    Register.ACTING: Shown.PEOPLE,
    Register.TO_RATIFY: Shown.DECISION,
    Register.TERMS: Shown.PEOPLE,
}


def _can_see_register(asked: Asked, register: Register, *, alone: bool) -> bool:
    """Return whether the readers may see a register. `alone` means that it is the only one requested.

    The attendance register has a line for each person and few may read it all. Without a named reader, it is included
    only when requested on its own.
    """
    if register is Register.ATTENDANCE:
        return asked.within and (bool(asked.reader) or alone)
    if register is Register.ACTING and asked.readers is Readers.PUBLIC:
        return False
    return not asked.reader or asked.sees(SHOWN[register])


def _list_named_people(loaded: Registers) -> Iterator[str]:
    yield from (entry.person for entry in loaded.interests or ())
    yield from (entry.person for entry in loaded.attendance or ())
    for line in loaded.acting or ():
        yield from (line.member, line.person)
    for version in loaded.terms or ():
        yield from (version.entered_by, version.confirmed_by)


def _list_to_ratify(tx: Transaction, asked: Asked, known: tuple[DecisionLine, ...]) -> tuple[ToRatify, ...]:
    """List the decisions that await ratification, earliest due first, and those with no meeting last."""
    waiting, meetings = [row for row in known if Waiting.RATIFICATION in row.waits], tx.meetings(asked.body.id)
    over = {row.meeting for row in tx.sittings(asked.body.id) if row.state is SittingState.CLOSED} if waiting else set()
    pending = [_find_due(asked, row, meetings, over) for row in waiting]
    return tuple(sorted(pending, key=lambda row: (row.due is None, row.due or asked.today, row.line.at)))


def _find_due(asked: Asked, line: DecisionLine, meetings: tuple[Meeting, ...], over: Collection[str]) -> ToRatify:
    rule, terms, decision = line.terms.ratification, line.terms, line.decision
    for meeting in meetings:
        if meeting.held_at <= line.at:
            continue
        if rule is None or in_time_to_ratify(rule, *days(terms, decision, meeting)).met:
            due = asked.day(meeting.held_at)
            return ToRatify(line=line, due=due, late=due < asked.today or meeting.id in over)
    return ToRatify(line=line)
