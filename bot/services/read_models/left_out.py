"""List what a secretary's own file of minutes must leave out, for her to confirm."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.common.visibility import Readers
from bot.services.interests.publication import is_publishable
from bot.services.matters.interests import get_interest_id
from bot.services.people.at_meeting import load_meeting
from bot.services.people.confidence import is_item_hidden
from bot.services.read_models.meeting import MeetingBrief, meeting_brief, unredacted_brief
from bot.services.read_models.minutes_editions import list_decisions, list_items
from bot.services.read_models.storing_minutes import list_declarations
from bot.services.registers.asked import Asked
from bot.services.registers.people import names_told

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts, MeetingQuery
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Contents:
    """A meeting's business, divided into what a file may describe and what it must leave out."""

    items: tuple[str, ...]
    decisions: tuple[str, ...]
    interests: tuple[str, ...]
    """Those whose details may be published."""
    confidential: tuple[str, ...]
    """The confidential items and decisions, including earlier items whose actions are reported."""
    withheld: tuple[tuple[str, str], ...]
    """Each interest whose details may not be published, with the person who declared it."""
    unnamed: tuple[str, ...]
    """Those who attended and are not named in public."""

    def name_confirmation(self, *, is_public: bool) -> str:
        """Return the value of the box that confirms this list, or "" if there is nothing to confirm."""
        listed = (self.confidential, self.withheld, self.unnamed) if is_public else self.confidential
        return hashlib.sha256(repr(listed).encode()).hexdigest()[:16] if listed else ""


def list_contents(tx: Transaction, meeting: MeetingFacts) -> Contents:
    whole = unredacted_brief(tx, meeting)
    items = {item: is_item_hidden(tx, item, "") for item in list_items(whole)}
    decisions = {decision.id: decision.confidential is not None for decision in list_decisions(whole)}
    declarers = {get_interest_id(entry): entry.declared_by for entry in list_declarations(whole)}
    public = tuple(key for key in sorted(declarers) if is_publishable(tx, key))
    attended = {stay.person for stay in whole.attendance.stays}
    asked = Asked(body=whole.body, terms=whole.terms, now=whole.now, readers=Readers.PUBLIC)
    return Contents(
        items=tuple(item for item, is_confidential in items.items() if not is_confidential),
        decisions=tuple(decision for decision, is_confidential in decisions.items() if not is_confidential),
        interests=public,
        confidential=tuple(sorted(key for key, is_confidential in (items | decisions).items() if is_confidential)),
        withheld=tuple(sorted((key, person) for key, person in declarers.items() if key not in public)),
        unnamed=tuple(sorted(tx.people(attended).keys() - names_told(tx, asked, attended).keys())),
    )


def read_contents(tx: Transaction, query: MeetingQuery) -> tuple[MeetingBrief, Contents] | None:
    """Return a meeting as the user may see it, with its contents, or None if they may not see it."""
    brief, meeting = meeting_brief(tx, query), load_meeting(tx, query.meeting, lock=False)
    return None if brief is None or meeting is None else (brief, list_contents(tx, meeting))
