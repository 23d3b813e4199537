"""Exclude members who have missed more meetings or votes than the terms allow, until they take part again."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace

from bot.rules.facts.record import Channel, Record
from bot.rules.schema.meeting_slots import MissedForm
from bot.rules.terms.parts import Terms


@dataclass(frozen=True, slots=True, kw_only=True)
class Missed:
    """How many meetings or votes in a row a member has missed. The terms define what counts as missed."""

    meetings: int = 0
    without_word: int = 0
    votes: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Lapses:
    """The seats whose members have missed too much, each with the clause that applies.

    `uncounted` seats are excluded until they respond or attend. `voteless` seats are excluded until they attend.
    """

    uncounted: Mapping[str, str] = field(default_factory=dict)
    voteless: Mapping[str, str] = field(default_factory=dict)

    def absent(self, there: Collection[str]) -> dict[str, str]:
        """Return the lapsed seats that stay excluded from a meeting attended by the seats in `there`."""
        return {seat: clause for seat, clause in {**self.uncounted, **self.voteless}.items() if seat not in there}


NO_LAPSES = Lapses()


def find_triggered_rules(terms: Terms, missed: Missed) -> Iterator[MissedForm]:
    """Yield the absence rules whose threshold a member has reached."""
    for rule in terms.meetings.missed:
        count = missed.votes if rule.votes else missed.without_word if rule.without_word else missed.meetings
        if count >= rule.number:
            yield rule


def find_lapses(terms: Terms, missed: Mapping[str, Missed]) -> Lapses:
    """Return the seats that the terms exclude, given what each has missed."""
    by_consequence: dict[str, dict[str, str]] = {"not-counted": {}, "no-vote": {}, "taken-up": {}}
    for seat, absences in missed.items():
        for rule in find_triggered_rules(terms, absences):
            by_consequence[rule.then].setdefault(seat, rule.clause)
    return Lapses(uncounted=by_consequence["not-counted"], voteless=by_consequence["no-vote"])


def exclude_lapsed(record: Record, lapsed: Lapses) -> Record:
    """Return the record with lapsed seats treated as vacant, except those whose lapse ends by taking part."""
    if lapsed == NO_LAPSES or record.channel is Channel.URGENT:  # No one votes on an urgent decision.
        return record
    took_part = {ballot.seat for ballot in record.ballots} | {alternate.seat for alternate in record.alternates}
    took_part |= record.present | (record.objections or frozenset())
    answered = took_part | {proxy.grantor for proxy in record.proxies if proxy.instruction is not None}
    barred = [seat for seat in lapsed.voteless if record.channel is not Channel.MEETING or seat not in took_part]
    excluded = {seat: clause for seat, clause in lapsed.uncounted.items() if seat not in answered}
    excluded |= {seat: lapsed.voteless[seat] for seat in barred}
    excluded = {seat: clause for seat, clause in excluded.items() if seat not in record.vacant}
    return replace(record, lapsed=excluded, vacant=record.vacant | excluded.keys())
