"""Read everything that a meeting is to ratify, for the one prompt before it and the one after it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.services.agenda.order import is_listed
from bot.services.meetings.ratification import find_pending_ratifications
from bot.services.read_models.register import BriefQuery, brief
from storage.facts import Act, ItemKind

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class PromptQuery:
    """`decision` is the one under which the message is stored. `owed` is as in `BriefQuery`."""

    act: Act
    decision: str
    meeting: str
    owed: bool


def read_prompt(tx: Transaction, query: PromptQuery) -> DecisionBrief | None:
    """Return the message's own decision, with the meeting's others that the reader may read."""
    asked = BriefQuery(act=query.act, decision=query.decision, reader=query.act.person, certainty=False)
    first = brief(tx, replace(asked, owed=query.owed))
    if first is None:
        return None
    listed = [
        item.decision for item in tx.items(query.meeting) if item.kind is ItemKind.RATIFICATION and is_listed(item)
    ]
    pending = find_pending_ratifications(tx, first.body.id, tx.now())
    listed += [decision.id for decision, meeting in pending if meeting.id == query.meeting]
    others = (
        brief(tx, replace(asked, decision=ident)) for ident in dict.fromkeys(listed) if ident != first.decision.id
    )
    return replace(first, also_to_ratify=tuple(other for other in others if other and not other.withheld))
