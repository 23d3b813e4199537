"""Work out which sub-items were dealt with by a motion under their heading.

This follows the motion's result as it is now, so a correction or a refused confirmation brings them back.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.people.meeting_dates import date_decision
from bot.services.record.outcomes import ended, opened_again, settled_by
from bot.services.record.referrals import PASSED_ON, RETURNING, find_passing_result, list_referrals
from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from storage.facts import AgendaItem, Decision, Tabled
    from storage.transaction import Transaction


def find_deciding_motion(tx: Transaction, part: AgendaItem) -> Tabled | None:
    """Return the motion that dealt with a part which has no outcome of its own, if the recorder said it covered it."""
    if not part.heading or part.kind is not ItemKind.MATTER or part.state not in (ItemState.ACCEPTED, ItemState.DONE):
        return None
    at_meeting = tx.tabled_at(part.meeting)
    ids = {tabled.decision for tabled in at_meeting}
    deciding = None
    for tabled in at_meeting:
        is_relevant = tabled.item == part.id or (tabled.covers_chosen and part.id in (tabled.covers or "").split())
        motion = tx.decision(tabled.decision) if is_relevant else None
        if motion is None or motion.withdrawn_at or any(later.id in ids for later in opened_again(tx, motion)):
            continue
        if tabled.item == part.id or find_passing_result(tx, motion) in RETURNING:
            return None
        if settled_by([ended(tx, replace(motion, hold=None))]) and not _has_own_referral(tx, part, motion):
            deciding = tabled
    return deciding


def _has_own_referral(tx: Transaction, part: AgendaItem, motion: Decision) -> bool:
    referrals = list_referrals(tx, part.matter, PASSED_ON)
    return any(date_decision(tx, referral) <= date_decision(tx, motion) for referral in referrals)
