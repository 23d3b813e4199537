"""What the duties of several bodies are worked out from, read for all of them together."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.terms.interests import Confirms
from bot.services.common.batch_reads import read_bodies, read_decisions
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
"""So many of a body's last meetings are looked at, however they stand, and those from which members may stay away."""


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
    _of_bodies(tx, [one.id for one in bodies])
    unsettled = [one for body in bodies for one in tx.unsettled(body.id)]
    meetings = [entry for body in bodies for entry in _meetings(tx, body)]
    _read_attendance(tx, [meeting for meeting, _ in meetings])
    active = [meeting for meeting, is_active in meetings if is_active]
    _read_matters(tx, bodies, unsettled, reader)
    read_decisions(tx, unsettled, active)

    said = (tx.conflicts, tx.proxies, tx.statements, tx.steps, tx.ballots)
    tx.at_once((one.id for one in unsettled), tx.electorate, *said, tx.ratification, tx.signature)
    tx.at_once(active, tx.presences, tx.chairings, tx.item_conflicts, tx.items)
    declared = (one.declared_by for decision in unsettled for one in tx.conflicts(decision.id))
    seated = (who for body in bodies for who in tx.holders(body.id).values() if who is not None)
    tx.together("people", [tx.act.person, *seated, *declared])


def _read_attendance(tx: Transaction, meetings: Sequence[str]) -> None:
    """Read the little that is needed of finished meetings too, so that they can be left out of later batches."""
    tx.together("meetings", meetings)
    tx.at_once(meetings, tx.attendance, tx.sendings)
    for meeting in meetings[:1]:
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
    for table in ("decisions", "agendaitems"):
        tx.together(table, others)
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


def _of_bodies(tx: Transaction, bodies: Collection[str]) -> None:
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
    """A body's meetings with how they stand, but for those that were settled long ago.

    Duties look back over some meetings; of a body that has not held so many lately, all are read.
    """
    terms, now = tx.terms(body.terms), tx.now()
    meetings, sittings = tx.meetings_at_hand(body.id), {one.meeting: one for one in tx.sittings_at_hand(body.id)}
    lately = (one for one in meetings if now - LATELY < one.held_at <= now and one.id in sittings)
    held = [one.kind for one in lately if sittings[one.id].state is SittingState.CLOSED]
    back = max(LATEST + terms.meetings.absences, *(one.due.meetings_missed or 0 for one in terms.duties), 0)
    rhythm = terms.meetings.rhythm
    if len(held) >= back and (rhythm is None or rhythm.kind in held):
        return meetings, sittings
    return tx.meetings(body.id), {one.meeting: one for one in tx.sittings(body.id)}


def _meetings(tx: Transaction, body: Body) -> Iterator[tuple[str, bool]]:
    """Yield each meeting that may lead to a task, and whether more than its attendance is needed.

    More is needed if it is unfinished, or later than a decision that may await ratification.
    """
    now = tx.now()
    closed = [one.closed_at for one in tx.unsettled(body.id) if one.state is DecisionState.CLOSED and one.closed_at]
    since = min(closed, default=now)
    meetings, sittings = meetings_that_matter(tx, body)
    past = sum(one.held_at <= now for one in meetings) - LATEST - tx.terms(body.terms).meetings.absences
    for place, meeting in enumerate(meetings):
        sitting = sittings.get(meeting.id)
        unfinished = sitting is not None and sitting.minutes is not MinutesState.APPROVED
        if place >= past or unfinished or meeting.held_at > since:
            yield meeting.id, sitting is None or unfinished or meeting.held_at > since
