"""Read how someone else recorded one person at a meeting that was written up afterwards."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.services.common.write_ups import list_batches
from bot.services.decisions.presence_counted import counted_as
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.read_models.meeting import OwnEntry, meeting_brief
from bot.services.record.rules_input import load_facts

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.record.facts import DecisionFacts
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ReceiptQuery(MeetingQuery):
    batch: str


def read_receipt(tx: Transaction, query: ReceiptQuery) -> MeetingBrief | None:
    """Return the meeting as its reader may see it, with what was recorded for them in one batch of motions."""
    brief = meeting_brief(tx, query)
    if brief is None or query.reader is None:
        return brief
    motions = (
        motion for batch in list_batches(tx, query.meeting) if batch.id == query.batch for motion in batch.motions
    )
    entries = (entry for motion in motions for entry in _list_entries(tx, load_facts(tx, motion), query.reader))
    return replace(brief, own_entries=tuple(entries))


def _list_entries(tx: Transaction, facts: DecisionFacts, person: str) -> Iterator[OwnEntry]:
    decision, choices = facts.decision.id, facts.live_votes
    is_corrected = facts.decision.correction is not None
    for vote in tx.recorded_votes(decision):
        if (
            vote.by_show_of_hands
            and vote.can_be_disputed_by(person)
            and (vote.ballot in choices or (vote.disowned and not is_corrected))
        ):
            ending = "overruled" if vote.overruled_by else "withdrawn"
            yield OwnEntry(
                decision=decision,
                by=vote.recorded_by,
                how="voted",
                choice=choices[vote.ballot].value if vote.ballot in choices else "",
                for_seat="" if facts.holders.get(vote.seat) == person else vote.seat,
                objection="" if vote.objected_at is None else "vote" if vote.disowned else ending,
            )
    counted = counted_as(tx, facts, person)
    if counted is not None and counted.by != person and counted.seat not in facts.recused:
        said = (denial.kind for denial in tx.denials(decision) if denial.person == person)
        objection = next(said, "nothing")
        yield OwnEntry(
            decision=decision,
            by=counted.by,
            how=counted.how.value,
            objection="" if objection == "nothing" else objection,
        )
