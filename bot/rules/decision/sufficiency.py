"""Validate a record: report facts that are missing, unknown to the terms or contradictory."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Record
from bot.rules.terms.parts import Terms


def find_missing_facts(terms: Terms, record: Record) -> tuple[Finding, ...]:
    """Return a finding for each problem that prevents a result. A complete record has none."""
    return tuple(
        Finding(code="record-incomplete", facts={"what": what, "names": tuple(sorted(names))})
        for what, names in _find_gaps(terms, record)
        if names
    )


def _find_gaps(terms: Terms, record: Record) -> Iterator[tuple[str, Collection[str]]]:
    seats, places = terms.seat_ids, terms.places
    yield "vacant", record.vacant - seats
    yield "recused", record.recused - places
    if record.unruled:
        yield "unruled", record.unruled - places
    yield "present", record.present - places
    if record.objections:
        yield "objections", record.objections - places
    yield "lacks-authority", record.lacks_authority - seats
    if record.positions:
        yield "positions", record.positions.keys() - terms.organisations.keys()
    if record.presiding is not None:
        yield "presiding", {record.presiding} - seats
    yield "two-ballots", _find_duplicates([ballot.seat for ballot in record.ballots])
    if record.alternates:
        yield "alternates", {alternate.seat for alternate in record.alternates} - seats
        yield "two-alternates", _find_duplicates([alternate.seat for alternate in record.alternates])
    if record.proxies:
        yield "proxies", {proxy.grantor for proxy in record.proxies} - seats
        yield "proxy-holders", {proxy.holder for proxy in record.proxies if not proxy.binding} - places
        yield "two-proxies", _find_duplicates([proxy.grantor for proxy in record.proxies])
    if record.attempt < 1:
        yield "attempt", (str(record.attempt),)
    channel = terms.channels[record.channel]
    if channel.allowed and channel.alone and not record.decided_by:
        yield "decided-by", ("?",)


def _find_duplicates(names: list[str]) -> Collection[str]:
    return () if len(names) == len(set(names)) else {name for name in names if names.count(name) > 1}
