"""The letter with which somebody outside the workspace gets minutes: to whom, about what, and what goes with it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.common.visibility import Readers
from bot.services.minutes.copies import copying_of
from bot.services.people.at_meeting import load_meeting
from bot.services.read_models.documents import Document, DocumentQuery, document
from storage.facts import Act, MinutesState

if TYPE_CHECKING:
    from datetime import datetime

    from bot.services.read_models.documents import DocumentBrief
    from storage.facts import Sitting
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class LetterQuery:
    act: Act
    meeting: str
    contact: str


@dataclass(frozen=True, slots=True, kw_only=True)
class LetterBrief:
    """`office`: for which they get it, under which `clause`; `approved`: the minutes are; until then a note goes."""

    name: str
    email: str
    office: str
    clause: str
    held_at: datetime
    zone: str
    approved: bool
    enclosed: DocumentBrief


def build_copy_query(act: Act, sitting: Sitting) -> DocumentQuery:
    """Ask for what outsiders get of a meeting, by email or by hand: the note of decisions, or the approved minutes.

    What was said in discussion leaves the committee only once the minutes are approved.
    """
    kind = Document.MINUTES if sitting.minutes is MinutesState.APPROVED else Document.NOTE
    return DocumentQuery(act=act, document=kind, about=sitting.meeting, readers=Readers.OUTSIDE, owed=True)


def letter_owed(tx: Transaction, query: LetterQuery) -> LetterBrief | None:
    """A letter as it is to go now; None where its reader has a copy, or is to get none any more."""
    house = load_meeting(tx, query.meeting, lock=False)
    copying = copying_of(tx, house) if house is not None else None
    one = next((one for one in copying.missing if one.key == query.contact), None) if copying else None
    if house is None or copying is None or one is None:
        return None
    approved = house.sitting.minutes is MinutesState.APPROVED
    enclosed = document(tx, build_copy_query(query.act, house.sitting))
    if isinstance(enclosed, Refusal):
        return None
    return LetterBrief(
        name=one.name, email=one.email, office=copying.office, clause=copying.clause, held_at=house.meeting.held_at,
        zone=house.meeting.zone, approved=approved, enclosed=enclosed,
    )  # fmt: skip
