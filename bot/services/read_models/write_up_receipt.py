"""Read how someone else recorded one person at a meeting."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.services.common.batch_reads import read_decisions, read_votes
from bot.services.common.write_ups import list_batches
from bot.services.decisions.presence_counted import list_counted_at, list_ratifying_deputies, list_unexplained_absences
from bot.services.decisions.unused_proxy_votes import UNUSED, list_unused
from bot.services.people.confidence import decision_told
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.people.proxy_instructions import map_instructions
from bot.services.people.unconfirmed_alternates import latest
from bot.services.read_models.meeting import OwnEntry, meeting_brief
from bot.services.read_models.own_proxy_votes import list_own_votes
from bot.services.record.deputy_votes import find_member_covered
from bot.services.record.objection_endings import read_endings
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from bot.services.read_models.meeting import MeetingBrief, OwnProxyVote
    from bot.services.record.facts import DecisionFacts
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ReceiptQuery(MeetingQuery):
    batch: str
    entries: tuple[str, ...] = ()
    """As in `Batch`. A receipt from an earlier release has none."""


def read_receipt(tx: Transaction, query: ReceiptQuery) -> MeetingBrief | None:
    """Return the meeting as its reader may see it, with what was recorded for them in one batch."""
    brief = meeting_brief(tx, query)
    if brief is None or query.reader is None:
        return brief
    listed = query.entries or _list_released_entries(tx, query)
    unused = {entry.removeprefix(UNUSED) for entry in listed if entry.startswith(UNUSED)}
    listed = tuple(entry for entry in listed if not entry.startswith(UNUSED))
    decisions = {ident: decision for ident in listed if (decision := tx.decision(ident)) is not None}
    read_decisions(tx, list(decisions.values()), [query.meeting])
    read_votes(tx, decisions.values())
    entries: list[OwnEntry] = []
    for ident in listed:
        if ident in decisions:
            entries += _list_entries(tx, load_facts(tx, decisions[ident]), query.meeting, query.reader)
        else:
            entries += _list_approval(tx, brief, ident, query.reader)
    entries = _mark_disavowed(tx, brief, entries, query.reader)
    return replace(brief, own_entries=tuple(entries), own_proxy_votes=_list_unused(tx, brief, unused, query.reader))


def _mark_disavowed(tx: Transaction, brief: MeetingBrief, entries: list[OwnEntry], reader: str) -> list[OwnEntry]:
    """Mark what was recorded for a deputy whom the member did not send to vote, for both of them."""
    answers = latest(tx.sendings(brief.meeting.id)).values()
    denied = [row for row in answers if not row.stand_in and (row.sent is False or row.attends)]
    is_member = reader in brief.holders.values()

    def is_disavowed(entry: OwnEntry) -> bool:
        if entry.deputy:
            return any((row.member, row.person) == (reader, entry.deputy) for row in denied)
        seats = {row.seat for row in denied if row.person == reader}
        return entry.for_seat in seats if entry.for_seat or is_member else bool(seats)

    return [replace(entry, is_disavowed=is_disavowed(entry)) for entry in entries]


def _list_unused(tx: Transaction, brief: MeetingBrief, items: Collection[str], person: str) -> tuple[OwnProxyVote, ...]:
    """Return the votes that were unused at the close. A reopened or corrected meeting may have used one since."""
    instructions = map_instructions(tx, brief.meeting.id).get(person) if items else None
    if instructions is None:
        return ()
    unused = list_unused(tx, brief.meeting, instructions)
    votes = (vote for vote in list_own_votes(tx, brief, instructions) if vote.entry.item.id in items)
    return tuple(replace(vote, is_unused=vote.entry.item.id in unused) for vote in votes)


def _list_released_entries(tx: Transaction, query: ReceiptQuery) -> tuple[str, ...]:
    batches = (batch for batch in list_batches(tx, query.meeting) if batch.id == query.batch)
    return tuple(motion.id for batch in batches for motion in batch.motions)


def _list_approval(tx: Transaction, brief: MeetingBrief, minutes: str, person: str) -> Iterator[OwnEntry]:
    for item in (item for item in brief.items if item.minutes_of is not None and item.minutes_of.id == minutes):
        present = tx.present_seats(brief.meeting.id, until=item.item.settled_at)
        if (item.minutes_approved or item.unconfirmed_entry is not None) and person in present.values():
            yield OwnEntry(decision=minutes, by="", how="minutes")


def _list_entries(tx: Transaction, facts: DecisionFacts, meeting: str, person: str) -> Iterator[OwnEntry]:
    """Add to the first entry the outcome of an objection that was settled."""
    entries, endings = list(_list_recorded(tx, facts, meeting, person)), read_endings(tx, facts)
    ending = "upheld" if person in endings.upheld else "overruled" if person in endings.overruled else ""
    if entries and not any(entry.objection for entry in entries):
        entries[0] = replace(entries[0], objection=ending)
    yield from entries


def _list_recorded(tx: Transaction, facts: DecisionFacts, meeting: str, person: str) -> Iterator[OwnEntry]:
    decision = facts.decision
    if decision.state is DecisionState.WITHDRAWN and decision.is_corrected and _has_voted_by_proxy(facts, person):
        yield OwnEntry(decision=decision.id, by=decision.opened_by, how="removed")
        return
    is_motion = facts.room is not None and facts.room.meeting == meeting
    if is_motion:
        yield from _list_votes(tx, facts, person)
        yield from _list_deputy_votes(tx, facts, person)
    else:
        yield from _list_deputy_ratification(tx, facts, meeting, person)
    records = list_counted_at(tx, facts, meeting, person)
    if is_motion and not records and facts.room is not None and person not in facts.room.there.values():
        absent = tx.derive_once(list_unexplained_absences, decision.id, facts)
        records = [member for member in absent if member.person == person]
    # A member who left early can have a proxy vote too.
    for counted in (*records[:1], *(later for later in records[1:] if later.how.is_of_proxy)):
        if counted.by != person and not (is_motion and counted.seat in facts.recused):
            denials = (
                denial for denial in tx.denials(decision.id) if (denial.person, denial.meeting) == (person, meeting)
            )
            objection = next((denial.kind for denial in denials), "nothing")
            yield OwnEntry(
                decision=decision.id,
                by=counted.by,
                how=counted.how.value,
                objection="" if objection == "nothing" else objection,
                answer=counted.answer,
                ratified=None if is_motion else decision_told(tx, decision, person),
            )


def _has_voted_by_proxy(facts: DecisionFacts, person: str) -> bool:
    if facts.room is None or person in facts.room.there.values():
        return False
    return any(proxy.is_binding and proxy.lodged_by == person for proxy in facts.proxies_in_force)


def _list_deputy_ratification(tx: Transaction, facts: DecisionFacts, meeting: str, person: str) -> Iterator[OwnEntry]:
    vote = facts.ratification.vote if facts.ratification else None
    if vote is None or not vote.acting:
        return
    for deputy in list_ratifying_deputies(tx, facts, meeting, person):
        yield OwnEntry(
            decision=facts.decision.id,
            by=deputy.by,
            how="deputy",
            choice=str(deputy.choice),
            deputy=deputy.person,
            answer="" if vote.is_counted else deputy.answer,
            ratified=decision_told(tx, facts.decision, person),
        )


def _list_deputy_votes(tx: Transaction, facts: DecisionFacts, person: str) -> Iterator[OwnEntry]:
    decision = facts.decision
    recorders = {vote.ballot: vote.recorded_by for vote in tx.recorded_votes(decision.id) if vote.by_show_of_hands}
    for ballot in facts.ballots:
        if ballot.id in recorders and find_member_covered(tx, decision, ballot) == person:
            by, choice = recorders[ballot.id], ballot.choice.value
            yield OwnEntry(decision=decision.id, by=by, how="deputy", choice=choice, deputy=ballot.cast_by)


def _list_votes(tx: Transaction, facts: DecisionFacts, person: str) -> Iterator[OwnEntry]:
    decision, choices = facts.decision.id, facts.live_votes
    is_corrected = facts.decision.is_corrected
    for vote in sorted(tx.recorded_votes(decision), key=lambda vote: (vote.proxy is not None, vote.seat)):
        if (
            vote.by_show_of_hands
            and vote.can_be_disputed_by(person)
            and (vote.ballot in choices or (vote.disowned and not is_corrected))
        ):
            ending = "overruled" if vote.overruled_by else "withdrawn"
            said = {denial.kind for denial in tx.denials(decision) if denial.person == person} if vote.disowned else ()
            standing = "absent" if "absent" in said else "vote"
            yield OwnEntry(
                decision=decision,
                by=vote.recorded_by,
                how="voted",
                choice=choices[vote.ballot].value if vote.ballot in choices else "",
                for_seat="" if facts.holders.get(vote.seat) == person else vote.seat,
                objection="" if vote.objected_at is None else standing if vote.disowned else ending,
            )
