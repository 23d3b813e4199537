"""Convert a written test case into the facts that the running service would have stored for it."""

from datetime import UTC, datetime, timedelta

from bot.rules.decision.participation import Missed, find_lapses
from bot.rules.facts.record import Capacity, Channel, Choice, Ruling
from bot.services.participants.decision_roles import Room
from bot.services.results.facts import DecisionFacts
from bot.terms.cases.answers import local, record_of
from storage.facts import (
    CastBallotFact,
    Conflict,
    Decision,
    DecisionState,
    Elector,
    LodgedProxy,
    Nomination,
    OfferState,
    Ratification,
    Said,
    Signature,
    Statement,
    Step,
    StepKind,
)

OPENED = datetime(2026, 3, 2, 10, 0, tzinfo=UTC)
OPEN_FOR = timedelta(days=20)
HERE = {"team": "T1", "decision": "D1"}


def on_record(terms, case):
    """Return the stored facts for a case, leaving out ballots that the service would have refused."""
    about = case.decision
    opened = OPENED if about.opened is None else local(terms, about.opened)
    closed = opened + OPEN_FOR if about.closed is None else local(terms, about.closed)
    cast = closed - timedelta(minutes=5)
    acting = {seat for seat, alternate in case.alternates.items() if alternate.notified}
    strangers = case.alternates.keys() - acting
    votes = {seat: choice for seat, choice in case.ballots.items() if seat in terms.seat_ids - strangers}
    people = {seat: None if seat in case.vacant else f"U{n}" for n, seat in enumerate(terms.seat_by_id)}
    actors = {seat: f"UA{n}" if seat in acting else people[seat] for n, seat in enumerate(people)}
    capacity = {seat: Capacity.ALTERNATE if seat in acting else Capacity.SELF for seat in people}
    remote = about.channel is not Channel.MEETING
    presiding = case.presiding or terms.chair or ""
    statements = [(Said.LACKS_AUTHORITY, seat, None, "") for seat in case.lacks_authority]
    statements += [(Said.POSITION, "", choice, name) for name, choice in case.positions.items()]
    seeking = remote and case.objects is not None
    statements += [(Said.AGREE, seat, None, "") for seat, choice in votes.items() if seeking and choice is Choice.FOR]
    return DecisionFacts(
        unnamed=record_of(case, terms).unnamed,
        decision=Decision(
            team="T1",
            id="D1",
            ref="case-1",
            body="B1",
            title="A case",
            text="",
            terms="",
            text_sha="",
            electorate_sha="",
            opened_by="U0",
            state=DecisionState.CLOSED,
            decision_class=about.class_,
            channel=about.channel,
            attempt=about.attempt,
            rescinds=about.rescinds or None,
            opened_at=opened,
            votes_from=record_of(case, terms).opened_at,
            unopposed_at=closed if case.unopposed else None,
            closes_at=closed,
            closed_at=closed,
        ),
        electorate=tuple(Elector(seat=seat, person=person) for seat, person in people.items()),
        holders=people,
        ballots=tuple(
            CastBallotFact(
                **HERE,
                id=f"B-{seat}",
                seat=seat,
                cast_by=actors[seat] or "",
                capacity=capacity[seat],
                choice=choice,
                cast_at=cast,
                reason="" if seat in case.without_reason else "It costs too much.",
            )
            for seat, choice in votes.items()
        ),
        conflicts=tuple(
            _build_conflict(seat, people[seat], Ruling.WITHDRAW, opened) for seat in case.conflicts if seat in people
        )
        + tuple(_build_conflict(seat, actors[seat], None, opened) for seat in case.unruled)
        + tuple(
            _build_conflict(seat, actors[seat], None, opened)
            for seat, alternate in case.alternates.items()
            if alternate.unruled
        ),
        nominations=tuple(
            Nomination(
                **HERE,
                id=f"N-{seat}",
                body="B1",
                seat=seat,
                person=actors[seat],
                nominated_by="U0",
                nominated_at=opened,
                state=OfferState.ACCEPTED,
            )
            for seat in case.alternates
            if seat in acting
        ),
        proxies=tuple(
            LodgedProxy(
                **HERE,
                id=f"P{n}",
                grantor=grantor,
                holder=proxy.holder,
                holder_person=people.get(proxy.holder) or "",
                instruction=proxy.instruct,
                is_binding=proxy.instruct is not None and proxy.holder in set(terms.voters) - {grantor},
                lodged_by=people[grantor] or "",
                lodged_at=opened + timedelta(seconds=n),
                state=OfferState.ACCEPTED,
            )
            for n, (grantor, proxy) in enumerate(case.proxies.items())
        ),
        signature=None
        if case.signed is None
        else Signature(**HERE, person="U99", signed=case.signed, reason="", at=closed),
        ratification=None
        if case.ratified is None
        else Ratification(**HERE, meeting="M1", ratified=case.ratified, recorded_by="U0", note="", at=closed),
        statements=tuple(
            Statement(
                **HERE,
                id=f"S{n}",
                seat=seat,
                person="U0",
                capacity=Capacity.SELF,
                kind=kind,
                words="",
                at=cast,
                choice=choice,
                organisation=name,
            )
            for n, (kind, seat, choice, name) in enumerate(statements)
        ),
        steps=()
        if case.casting is None
        else (Step(**HERE, kind=StepKind.CASTING, seat=presiding, person="U0", at=closed, choice=case.casting),),
        objecting=frozenset(case.objects) - {*case.without_reason} if seeking else None,
        room=None if remote else _build_attendance(case, people, actors, votes, acting),
        put_there=frozenset({presiding}) if case.stands_in else frozenset(),
        alone=about.by,
        chair_away=about.chair_away,
        lapses=find_lapses(terms, {seat: Missed(**missed.model_dump()) for seat, missed in case.missed.items()}),
        wants_reasons=bool(case.without_reason),
    )


def _build_attendance(case, people, actors, votes, acting):
    present = {*case.present, *votes, *acting, *(case.objects or ())} - (case.alternates.keys() - acting)
    return Room(
        meeting="M1",
        there={seat: actors[seat] for seat in people if seat in present and people[seat] is not None},
        agreed=case.objects is not None,
        presiding=case.presiding or "",
        sent=frozenset(acting),
        objecting=frozenset(case.objects or ()) - {*case.without_reason},
        had_quorum=case.had_quorum,
    )


def _build_conflict(seat, person, ruling, at):
    ruled = {"ruling": ruling, "ruled_by": "U0", "ruled_at": at} if ruling else {}
    return Conflict(
        **HERE,
        id=f"C-{seat}",
        seat=seat,
        declared_by=person or "",
        kind="financial",
        nature="",
        declared_at=at,
        **ruled,
    )
