"""Members who have missed so many meetings or votes that the terms leave them out, and until when."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace

from bot.rules.facts.record import Channel, Record
from bot.rules.schema.absence_slots import MissedForm
from bot.rules.terms.parts import Terms


@dataclass(frozen=True, slots=True, kw_only=True)
class Missed:
    """How much a member has missed, each of it running: the terms say what counts as missed."""

    meetings: int = 0
    without_word: int = 0
    votes: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Lapses:
    """Seats whose members missed too much, each with the clause that says so.

    `uncounted`: until they answer or come; `voteless`: until they come.
    """

    uncounted: Mapping[str, str] = field(default_factory=dict)
    voteless: Mapping[str, str] = field(default_factory=dict)

    def absent(self, there: Collection[str]) -> dict[str, str]:
        """Whom they leave out of a meeting to which these have come."""
        return {seat: clause for seat, clause in {**self.uncounted, **self.voteless}.items() if seat not in there}


NO_LAPSES = Lapses()


def find_triggered_rules(terms: Terms, missed: Missed) -> Iterator[MissedForm]:
    """What the terms say of somebody who has missed so much."""
    for one in terms.meetings.missed:
        much = missed.votes if one.votes else missed.without_word if one.without_word else missed.meetings
        if much >= one.number:
            yield one


def find_lapses(terms: Terms, missed: Mapping[str, Missed]) -> Lapses:
    """Whom the terms leave out."""
    found: dict[str, dict[str, str]] = {"not-counted": {}, "no-vote": {}, "taken-up": {}}
    for seat, one in missed.items():
        for rule in find_triggered_rules(terms, one):
            found[rule.then].setdefault(seat, rule.clause)
    return Lapses(uncounted=found["not-counted"], voteless=found["no-vote"])


def exclude_lapsed(record: Record, lapsed: Lapses) -> Record:
    """The record with these seats left out as if nobody held them, but for members who have come, or may answer."""
    if lapsed == NO_LAPSES or record.channel is Channel.URGENT:  # there nobody votes
        return record
    came = {one.seat for one in record.ballots} | {one.seat for one in record.alternates}
    came |= record.present | (record.objections or frozenset())
    answered = came | {one.grantor for one in record.proxies if one.instruction is not None}
    barred = [seat for seat in lapsed.voteless if record.channel is not Channel.MEETING or seat not in came]
    out = {seat: clause for seat, clause in lapsed.uncounted.items() if seat not in answered}
    out |= {seat: lapsed.voteless[seat] for seat in barred}
    out = {seat: clause for seat, clause in out.items() if seat not in record.vacant}
    return replace(record, lapsed=out, vacant=record.vacant | out.keys())
