"""Build the covering email that sends minutes to someone outside the workspace."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.common.visibility import Readers
from bot.services.minutes.copies import copying_of
from bot.services.people.at_meeting import load_meeting
from bot.services.read_models.documents import Document, DocumentQuery, document
from bot.services.read_models.meeting import MeetingBrief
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
    """A covering email. The recipient gets it because they hold `office`, as `clause` requires.

    It encloses the minutes if they are `approved`, and otherwise the note of decisions.
    """

    name: str
    email: str
    office: str
    clause: str
    held_at: datetime
    zone: str
    approved: bool
    enclosed: DocumentBrief

    @property
    def has_own_minutes(self) -> bool:
        """Whether the approved minutes are the secretary's own file, so that `enclosed` is its note."""
        return self.approved and isinstance(self.enclosed.about, MeetingBrief) and self.enclosed.about.file is not None


def build_copy_query(act: Act, sitting: Sitting) -> DocumentQuery:
    """Ask for what outsiders get of a meeting, by email or by hand: the note of decisions, or the approved minutes.

    What was said in discussion leaves the committee only once the minutes are approved.
    """
    kind = Document.MINUTES if sitting.minutes is MinutesState.APPROVED else Document.NOTE
    return DocumentQuery(act=act, document=kind, about=sitting.meeting, readers=Readers.OUTSIDE, owed=True)


def letter_owed(tx: Transaction, query: LetterQuery) -> LetterBrief | None:
    """Return the email to send to a contact now, or None if they have a copy or no longer need one."""
    facts = load_meeting(tx, query.meeting, lock=False)
    copying = copying_of(tx, facts) if facts is not None else None
    contact = next((contact for contact in copying.missing if contact.key == query.contact), None) if copying else None
    if facts is None or copying is None or contact is None:
        return None
    approved = facts.sitting.minutes is MinutesState.APPROVED
    enclosed = document(tx, build_copy_query(query.act, facts.sitting))
    if isinstance(enclosed, Refusal):
        return None
    return LetterBrief(
        name=contact.name, email=contact.email, office=copying.office, clause=copying.clause,
        held_at=facts.meeting.held_at, zone=facts.meeting.zone, approved=approved, enclosed=enclosed,
    )  # fmt: skip
