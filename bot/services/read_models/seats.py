"""What may be shown of each seat: who sits there, whether it has answered, and after the close how it voted."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Capacity
from bot.services.people.unconfirmed_alternates import not_sent
from bot.services.read_models.decision import SeatBrief, Via
from storage.facts import DecisionState

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.rules.terms.parts import Terms
    from bot.services.record.facts import DecisionFacts
    from storage.facts import CastBallotFact, LodgedProxy


def seat_briefs(facts: DecisionFacts, terms: Terms, outcome: Outcome | None) -> tuple[SeatBrief, ...]:
    """Every seat of the electorate; how each voted only when and where the terms show it."""
    alternates, barred, responded = facts.alternates, facts.recused, facts.responded
    people, answered = facts.holders, facts.answered
    plain = [
        SeatBrief(
            seat=seat.id,
            title=seat.title,
            person=people[seat.id],
            alternate=alternates.get(seat.id),
            answered=seat.id in responded,
            recused=seat.id in barred,
            awaits_alternate=seat.id in facts.ruled.for_alternates - responded,
            doubled=seat.id in facts.doubled,
            organisations=tuple(seat.organisations),
        )
        for seat in terms.seats
        if seat.id in people
    ]
    shown = terms.ballots.shown
    if outcome is not None:
        chosen_by = {vote.proxy: vote.cast_by for vote in facts.proxy_votes}
        proxies = {
            proxy.grantor: replace(proxy, lodged_by=chosen_by.get(proxy.id, proxy.lodged_by))
            for proxy in reversed(facts.proxies_in_force)
        }
        strangers = {
            seat for seat, person in not_sent(facts.sendings) if seat in answered and answered[seat].cast_by == person
        }
        counted = (
            _counted(b, answered.get(b.seat), proxies.get(b.seat), outcome, disavowed=b.seat in strangers)
            for b in plain
        )
        opened = {elector.seat: elector.person for elector in facts.electorate}
        told = (replace(b, since=b.via is Via.SELF and b.cast_by != opened.get(b.seat)) for b in counted)
        return tuple(replace(brief, voted=None, cast_by="", reason="") if shown == "never" else brief for brief in told)
    if shown == "as-cast" and facts.decision.state is DecisionState.OPEN:
        return tuple(_cast(brief, answered.get(brief.seat)) for brief in plain)
    return tuple(plain)


def _cast(brief: SeatBrief, ballot: CastBallotFact | None) -> SeatBrief:
    """The seat with the vote that was handed in for it so far."""
    if ballot is None or brief.recused:
        return brief
    return _by_ballot(brief, ballot)


def _by_ballot(brief: SeatBrief, ballot: CastBallotFact) -> SeatBrief:
    via = Via.SELF if ballot.capacity is Capacity.SELF else Via.ALTERNATE
    return replace(brief, voted=ballot.choice, via=via, cast_by=ballot.cast_by, reason=ballot.reason or "")


def _counted(
    brief: SeatBrief, ballot: CastBallotFact | None, proxy: LodgedProxy | None, outcome: Outcome, *, disavowed: bool
) -> SeatBrief:
    """The seat with its vote, or with why what was handed in for it was not counted.

    `disavowed`: by somebody whom the member did not send.
    """
    refused = outcome.refused.get(brief.seat, "")
    if refused:
        return replace(brief, not_counted="not-sent" if disavowed else refused)
    if ballot is not None:
        return _by_ballot(brief, ballot)
    if proxy is None or proxy.instruction is None:
        return brief
    return replace(brief, voted=proxy.instruction, via=Via.PROXY, cast_by=proxy.lodged_by)
