"""Prepare decisions and meetings for documents, removing members-only details from outsiders' copies."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from functools import partial
from operator import itemgetter
from typing import TYPE_CHECKING

from bot.rules.parsing.links import LINK
from bot.services.common.redaction import redact, reveal
from bot.services.common.visibility import Readers, Shown
from bot.services.interests.publication import is_publishable
from bot.services.matters.interests import get_interest_id
from bot.services.read_models.decision import Via
from bot.services.read_models.decision_for_reader import brief_of
from bot.services.read_models.meeting import told_to
from bot.services.read_models.withheld import decision_shown
from bot.services.record.budgets import funding_of
from bot.services.record.named_votes import is_recorded_vote
from bot.services.registers.people import names_told

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief, SeatBrief
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.registers.asked import Asked
    from storage.facts import Decision
    from storage.transaction import Transaction

LOOKED_THROUGH = 50
_JOINING_DETAILS = re.compile(
    rf"{LINK.pattern}|\b(?:[\w.-]+\.[a-z]{{2,}}/|meeting id\b|pass ?(?:code|word)|cyfrinair|\d(?: ?\d){{8}})",
    re.IGNORECASE,
)
_PUBLISHED_COLUMNS = ("title", "text", "reason", "plan_line", "papers")
"""The columns that a notice for outsiders adds to the public ones, unless the decision is confidential."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NoticeBrief:
    """The data for the notice of a decision. `interests` means its readers may see the nature of interests."""

    decision: DecisionBrief
    asked: Asked
    interests: bool

    @property
    def is_confidential(self) -> bool:
        return self.decision.decision.confidential is not None and not self.decision.withheld


def notice(tx: Transaction, asked: Asked, decision: Decision) -> NoticeBrief:
    """Return the data for the notice of a decision, without anything that its readers may not know."""
    brief = brief_of(tx, decision, asked.reader or None, asked.now, reckon=False, names=True)
    if not asked.reader:
        brief = decision_shown(tx, brief, decision, "")
    if decision.confidential is None:
        # The notice of an open decision is not marked confidential, so its balance is the one that anyone may see.
        brief = replace(brief, funding=funding_of(tx, decision))
    if asked.within:
        return NoticeBrief(decision=brief, asked=asked, interests=not asked.reader or asked.sees(Shown.INTERESTS))
    published = _for_outsiders(tx, asked, brief)
    if _is_open_recorded_vote(tx, decision):
        published = replace(published, seats=tuple(map(_name_voter, published.seats, brief.seats)))
    return NoticeBrief(decision=published, asked=asked, interests=False)


def _is_open_recorded_vote(tx: Transaction, decision: Decision) -> bool:
    tabled = tx.tabled(decision.id) if decision.confidential is None else None
    item = tx.item(tabled.item) if tabled else None
    return item is not None and item.confidential is None and is_recorded_vote(tx, decision)


def _name_voter(published: SeatBrief, whole: SeatBrief) -> SeatBrief:
    """Add a seat's vote under its member's name. Outsiders may not know who a deputy or a proxy holder is."""
    voter = whole.cast_by if whole.via is Via.SELF else whole.person or ""
    return replace(published, voted=whole.voted, via=whole.via, cast_by=voter)


def _for_outsiders(tx: Transaction, asked: Asked, brief: DecisionBrief) -> DecisionBrief:
    """Keep the proposal and the totals, but not how anyone voted or what they said. Only a parent body sees rulings.

    This starts from the redacted brief, so a new field stays inside the committee until it is added here.
    """
    redacted = redact(brief)
    published = {entry.id for entry in tx.conflicts(brief.decision.id) if is_publishable(tx, get_interest_id(entry))}
    conflicts = tuple(
        replace(entry, declaration=reveal(entry.declaration, whole.declaration, "nature"))
        if entry.declaration.id in published
        else entry
        for entry, whole in zip(redacted.conflicts, brief.conflicts, strict=True)
    )
    return replace(
        reveal(redacted, brief, "amount_pence", "money", "in_place_of"),
        decision=reveal(redacted.decision, brief.decision, *_PUBLISHED_COLUMNS),
        names=names_told(tx, asked, brief.names),
        # A seat whose proxy was counted has voted, although the notice does not say how.
        seats=tuple(replace(seat, via=None, cast_by="", proxied=seat.via is Via.PROXY) for seat in redacted.seats),
        conflicts=conflicts if asked.readers is Readers.OUTSIDE else (),
        steps=tuple(step for step in redacted.steps if step.choice is None),
        proxies=(),
        recording=replace(redacted.recording, votes=()),
    )


def last_closed(tx: Transaction, body: str) -> str:
    """Return the ID of the body's most recently closed decision (the newest, in a tie), or "" if there is none."""
    closed = [(row.closed_at, row.id) for row in tx.decisions(body=body, limit=LOOKED_THROUGH) if row.closed_at]
    return max(closed, key=itemgetter(0))[1] if closed else ""


def _hide_voters(item: ItemBrief) -> ItemBrief:
    is_open = item.confidential is None
    return replace(
        item,
        put=tuple(
            put if put.is_recorded and is_open else replace(put, hands=(), organisation_hands=()) for put in item.put
        ),
    )


def _drop_joining_details(venue: str) -> str:
    """Cut a venue off at its link or meeting code, which would let an outsider into a meeting that is still to come."""
    details = _JOINING_DETAILS.search(venue)
    return venue[: details.start()].rstrip(" ,;:(–-") if details else venue


def told_outside(tx: Transaction, asked: Asked, brief: MeetingBrief) -> MeetingBrief:
    """Redact a meeting's brief for outsiders or the public.

    It keeps only the names that they may read, and says how anyone voted only in a recorded vote. Corrections are
    dropped, because the minutes already include them.
    """
    brief = told_to(tx, brief, "")
    around = replace(brief.around, views=(), sendings=(), marks=())
    names = names_told(tx, asked, brief.names)
    items = map(_hide_voters, brief.items)
    return replace(
        brief,
        items=tuple(item.withhold_natures(partial(is_publishable, tx)) for item in items),
        minuted=replace(brief.minuted, next_venue=_drop_joining_details(brief.minuted.next_venue)),
        names=names,
        corrections=(),
        around=around,
        reader=None,
        file=None,
        readers=asked.readers,
    )
