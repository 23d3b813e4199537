"""Prefetch, in batches, the data needed to derive the duties of several bodies."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.terms.interests import Confirms
from bot.services.common.batch_reads import read_bodies, read_decisions, read_votes
from bot.services.people.on_decision import SECRETARIAT
from bot.services.record.matter_questions import list_possible_reviewers
from bot.services.record.similar_matters import find_occasion
from storage.facts import DecisionState, MinutesState, SittingState
from storage.queries.meetings import LATELY

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator, Sequence

    from bot.services.record.similar_matters import Occasion
    from storage.facts import Body, Decision, Meeting, Sitting
    from storage.facts.matter_questions import MatterQuestion
    from storage.transaction import Transaction

LATEST = 2
"""How many of a body's latest meetings are always read, in addition to those needed to count absences."""


def read_places(tx: Transaction, bodies: Collection[Body], person: str) -> None:
    """Batch the reads that say which of these bodies a person belongs to, or is asked something in."""
    read_bodies(tx, bodies)
    tx.at_once(
        (body.id for body in bodies),
        tx.attendees,
        lambda _: tx.seats_of(person),
        lambda _: tx.offices_of(person),
        lambda _: tx.mandates_of(person),
        lambda _: tx.bodies_asking(person),
        lambda _: tx.open_nominations_of(person),
    )


def read_ahead(tx: Transaction, bodies: Collection[Body], reader: str = "") -> None:
    """Batch the reads that the duties of these bodies need. With a `reader`, leave out what cannot concern them."""
    read_bodies(tx, bodies)
    _read_body_tables(tx, [body.id for body in bodies])
    unsettled = [decision for body in bodies for decision in tx.unsettled(body.id)]
    meetings = [entry for body in bodies for entry in _list_relevant_meetings(tx, body)]
    active = [meeting for meeting, is_active in meetings if is_active]
    _read_attendance(tx, [meeting for meeting, _ in meetings], has_finished=len(active) < len(meetings))
    _read_matters(tx, bodies, unsettled, reader)
    read_decisions(tx, unsettled, active)
    read_votes(tx, unsettled)
    tx.at_once(active, tx.presences, tx.chairings, tx.item_conflicts, tx.items)
    declared = (conflict.declared_by for decision in unsettled for conflict in tx.conflicts(decision.id))
    seated = (holder for body in bodies for holder in tx.holders(body.id).values() if holder is not None)
    covering = [mandate.person for mandate in tx.mandates_of(tx.act.person)] if tx.act.person else []
    tx.together("people", [tx.act.person, *seated, *declared, *covering])


def _read_attendance(tx: Transaction, meetings: Sequence[str], *, has_finished: bool) -> None:
    """Read the little that is needed of finished meetings too, so that they can be left out of later batches."""
    tx.together("meetings", meetings)
    tx.at_once(meetings, tx.attendance, tx.sendings)
    for meeting in meetings[:1] if has_finished else ():
        tx.attendance(meeting)
        tx.sendings(meeting)


def _read_matters(tx: Transaction, bodies: Collection[Body], unsettled: Collection[Decision], reader: str) -> None:
    """Batch the reads of the decisions and agenda items that open questions name, and of the interests in them."""
    asking = [body for body in bodies if tx.open_matter_questions(body.id)]
    asking = [body for body in asking if not reader or reader in list_possible_reviewers(tx, body)]
    questions = [question for body in asking for question in tx.open_matter_questions(body.id)]
    ids = list_occasion_ids(questions)
    tx.together("decisions", ids)
    others = [ident for ident in ids if tx.matter_of_unrestricted(ident) is None]
    tx.together("agendaitems", others)
    named = [question.later for question in questions if question.later]  # Their titles are in the tasks.
    tx.together("decisions", [*others, *named])
    for ident in named:
        find_occasion(tx, ident)
    matters = [matter for ident in ids if (matter := find_matter(tx, ident)[0])]
    tx.together("matters", [*matters, *(decision.matter for decision in unsettled)])


def find_matter(tx: Transaction, occasion_id: str) -> tuple[str, Occasion | None]:
    """Return an occasion's matter ("" if it does not exist), and the occasion itself if it may be confidential."""
    if matter := tx.matter_of_unrestricted(occasion_id):
        return matter, None
    occasion = find_occasion(tx, occasion_id)
    return (occasion.matter, occasion) if occasion else ("", None)


def list_occasion_ids(questions: Iterable[MatterQuestion]) -> list[str]:
    return sorted({ident for question in questions for ident in (question.earlier, question.later) if ident})


def _read_body_tables(tx: Transaction, bodies: Collection[str]) -> None:
    tx.at_once(
        bodies,
        *(tx.unsettled, tx.holders, tx.attendees, tx.mandates, tx.parent_named),
        lambda body: tx.officers(body, SECRETARIAT),
        *(tx.versions, tx.meetings_at_hand, tx.duties_said),
        *(tx.proposals_open, tx.handovers, tx.actions_open, tx.sub_groups, tx.earlier_meetings),
        *(tx.interests, tx.confirmations, tx.appointments, tx.open_matter_questions),
        lambda body: tx.latest_round(body, Confirms.DECLARATIONS),
        lambda _: tx.drafts(),
    )


def meetings_that_matter(tx: Transaction, body: Body) -> tuple[tuple[Meeting, ...], dict[str, Sitting]]:
    """Return a body's meetings and their sittings, leaving out those that were settled long ago.

    Some duties look back over several meetings. If too few were held recently, all meetings are read. So they are
    if the terms count meetings a year.
    """
    terms, now = tx.terms(body.terms), tx.now()
    meetings, sittings = (
        tx.meetings_at_hand(body.id),
        {sitting.meeting: sitting for sitting in tx.sittings_at_hand(body.id)},
    )
    lately = (meeting for meeting in meetings if now - LATELY < meeting.held_at <= now and meeting.id in sittings)
    held = [meeting.kind for meeting in lately if sittings[meeting.id].state is SittingState.CLOSED]
    back = max(LATEST + terms.meetings.absences, *(duty.due.meetings_missed or 0 for duty in terms.duties), 0)
    rhythm = terms.meetings.rhythm
    if len(held) >= back and (rhythm is None or (rhythm.kind in held and rhythm.times_a_year is None)):
        return meetings, sittings
    meetings, states = tx.meetings_with_sittings(body.id)
    return meetings, {sitting.meeting: sitting for sitting in states}


def _list_relevant_meetings(tx: Transaction, body: Body) -> Iterator[tuple[str, bool]]:
    """Yield each meeting that may lead to a task, and whether more than its attendance is needed.

    More is needed if it is unfinished, or later than a decision that may await ratification.
    """
    now = tx.now()
    closed = [
        decision.closed_at
        for decision in tx.unsettled(body.id)
        if decision.state is DecisionState.CLOSED and decision.closed_at
    ]
    since = min(closed, default=now)
    meetings, sittings = meetings_that_matter(tx, body)
    past = sum(meeting.held_at <= now for meeting in meetings) - LATEST - tx.terms(body.terms).meetings.absences
    for index, meeting in enumerate(meetings):
        sitting = sittings.get(meeting.id)
        unfinished = sitting is not None and sitting.minutes is not MinutesState.APPROVED
        if index >= past or unfinished or meeting.held_at > since:
            yield meeting.id, sitting is None or unfinished or meeting.held_at > since
