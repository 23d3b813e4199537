"""Describe each seat in a decision, with its vote if the terms show it."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.decision.rights import ALTERNATE_OVER_LIMIT
from bot.rules.facts.record import Capacity
from bot.services.people.unconfirmed_alternates import not_sent
from bot.services.read_models.decision import SeatBrief, Via
from bot.services.record.facts import DecisionFacts
from bot.services.record.owing_votes import find_proxied_seats, find_seats_voted_elsewhere
from bot.services.record.voteless import find_instructed_seats, find_seats_over_limit, find_voteless_present
from storage.facts import DecisionState
from storage.facts.departures import map_reseated

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.rules.terms.parts import Terms
    from storage.facts import CastBallotFact, LodgedProxy


def _list_seats_without_votes(facts: DecisionFacts, terms: Terms) -> list[SeatBrief]:
    # A former member's interest says nothing about a seat that was vacant from the start.
    vacant = {seat for seat, successor in map_reseated(facts.departures).items() if successor is None}
    alternates, barred = facts.alternates, facts.recused - vacant
    instructed = find_instructed_seats(terms, facts)
    responded = facts.responded - instructed
    people = facts.holders
    is_open = facts.decision.state is DecisionState.OPEN
    proxied = find_proxied_seats(terms, facts) if is_open else frozenset()
    over_limit = find_seats_over_limit(terms, facts) if is_open else frozenset()
    voteless = find_voteless_present(terms, facts) - proxied - instructed
    voted_elsewhere = find_seats_voted_elsewhere(facts)
    awaiting_alternate = facts.ruled.for_alternates - responded - vacant
    return [
        SeatBrief(
            seat=seat.id,
            title=seat.shown_title,
            person=people[seat.id],
            alternate=alternates.get(seat.id),
            answered=seat.id in responded,
            proxied=seat.id in proxied,
            in_count=seat.id in facts.count_voters,
            recused=seat.id in barred,
            awaits_alternate=seat.id in awaiting_alternate,
            doubled=seat.id in facts.doubled,
            voted_elsewhere=seat.id in voted_elsewhere,
            voteless=seat.id in voteless,
            over_limit=seat.id in over_limit,
            organisations=tuple(seat.organisations),
        )
        for seat in terms.seats
        if seat.id in people
    ]


def seat_briefs(
    facts: DecisionFacts, terms: Terms, outcome: Outcome | None, *, displaced: frozenset[str] = frozenset()
) -> tuple[SeatBrief, ...]:
    """Describe every seat of the electorate, including its vote only if the terms show votes at this stage.

    `displaced` has the seats in which the limit on deputies set a vote aside before the close.
    """
    plain, answered, shown = _list_seats_without_votes(facts, terms), facts.answered, terms.ballots.shown
    if outcome is not None:
        plain = [replace(b, not_counted=ALTERNATE_OVER_LIMIT) if b.seat in displaced else b for b in plain]
        chosen_by = {vote.proxy: vote.cast_by for vote in facts.proxy_votes}
        proxies = {  # A member who came after all is in a count without names, so their proxy was not used.
            proxy.grantor: replace(proxy, lodged_by=chosen_by.get(proxy.id, proxy.lodged_by))
            for proxy in reversed(facts.proxies_in_force)
            if not (proxy.grantor in facts.count_voters and facts.room and proxy.grantor in facts.room.there)
        }
        strangers = {
            seat for seat, person in not_sent(facts.sendings) if seat in answered and answered[seat].cast_by == person
        }
        outcome = replace(outcome, refused={**outcome.refused, **dict.fromkeys(facts.set_aside, "recused")})
        counted = (
            _add_counted_vote(b, answered.get(b.seat), proxies.get(b.seat), outcome, disavowed=b.seat in strangers)
            for b in plain
        )
        opened = {elector.seat: elector.person for elector in facts.electorate}
        briefs = (replace(b, since=b.via is Via.SELF and b.cast_by != opened.get(b.seat)) for b in counted)
        return tuple(
            replace(brief, voted=None, cast_by="", reason="", on_web=False) if shown == "never" else brief
            for brief in briefs
        )
    if shown == "as-cast" and facts.decision.state is DecisionState.OPEN:
        return tuple(_add_live_vote(brief, answered.get(brief.seat)) for brief in plain)
    return tuple(plain)


def _add_live_vote(brief: SeatBrief, ballot: CastBallotFact | None) -> SeatBrief:
    """Add the seat's current ballot to its brief, unless the seat is recused or its instructed vote counts."""
    if ballot is None or brief.recused or brief.proxied:
        return brief
    return _add_ballot(brief, ballot)


def _add_ballot(brief: SeatBrief, ballot: CastBallotFact) -> SeatBrief:
    via = Via.SELF if ballot.capacity is Capacity.SELF else Via.ALTERNATE
    return replace(
        brief, voted=ballot.choice, via=via, cast_by=ballot.cast_by, reason=ballot.reason or "", on_web=ballot.on_web
    )


def list_proxied_seats(outcome: Outcome) -> list[str]:
    """Return the seats whose proxy votes were counted."""
    seats = next((finding.facts["seats"] for finding in outcome.findings if finding.code == "proxies-counted"), ())
    return list(map(str, seats)) if isinstance(seats, tuple | list) else []


def _add_counted_vote(
    brief: SeatBrief, ballot: CastBallotFact | None, proxy: LodgedProxy | None, outcome: Outcome, *, disavowed: bool
) -> SeatBrief:
    """Add the seat's vote to its brief, or the reason that the vote was not counted.

    `disavowed` means that the voter was a deputy whom the member denies having sent. Their proxy may count instead.
    """
    refused = outcome.refused.get(brief.seat, "")
    if refused:
        brief = replace(brief, not_counted="not-sent" if disavowed else refused)
        if brief.seat not in list_proxied_seats(outcome):
            return brief
    elif ballot is not None and brief.seat not in list_proxied_seats(outcome):
        return _add_ballot(brief, ballot)
    if proxy is None or proxy.instruction is None:
        return brief
    return replace(brief, voted=proxy.instruction, via=Via.PROXY, cast_by=proxy.lodged_by)
