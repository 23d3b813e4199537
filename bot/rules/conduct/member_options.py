"""Work out what a member can do on a decision now: vote, change a vote, send an alternate, give a proxy and so on."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

from bot.rules.conduct.actors import find_casting_only
from bot.rules.conduct.meetings import may_give_casting_vote
from bot.rules.conduct.votes import may_cast
from bot.rules.facts.findings import Finding, Outcome, Result
from bot.rules.facts.record import Record
from bot.rules.terms.parts import Terms

Act = Literal["vote", "change-vote", "declare", "send-alternate", "give-proxy", "casting-vote"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Own:
    """The options open to one seat on a decision.

    `answered` means that the seat has a ballot, `vote` says whether it may cast one now, and `can_do` lists the acts
    that are in order.
    """

    seat: str
    answered: bool
    vote: Finding
    can_do: tuple[Act, ...]


def own_outlook(terms: Terms, record: Record, seat: str, done: Outcome | None, *, started: bool) -> Own:
    """Return what a seat's holder can do on a decision now.

    `done` is the outcome if the vote has closed, and `started` means that voting has opened.
    """
    answered = any(ballot.seat == seat for ballot in record.ballots)
    vote = may_cast(
        terms,
        by=seat,
        channel=record.channel,
        recused=record.recused,
        closed=done is not None,
        alternates={alternate.seat: alternate for alternate in record.alternates},
        vacant=record.vacant,
        voted=answered,
    )
    return Own(
        seat=seat, answered=answered, vote=vote, can_do=_list_acts(terms, record, seat, done, vote, started=started)
    )


def _list_acts(
    terms: Terms, record: Record, seat: str, outcome: Outcome | None, vote: Finding, *, started: bool
) -> tuple[Act, ...]:
    presiding = record.presiding or terms.chair
    if outcome is not None:
        tied = outcome.result is Result.TIED
        breaks = may_give_casting_vote(terms, by=seat, tied=tied, presiding=presiding, recused=record.recused)
        return ("casting-vote",) if breaks.met else ()
    if seat not in terms.seat_by_id or seat in record.vacant:
        return ()
    answered = any(ballot.seat == seat for ballot in record.ballots)
    lodged = any(proxy.grantor == seat for proxy in record.proxies)
    acts: list[Act] = []
    only_ties = seat == find_casting_only(terms, record.presiding)
    if vote.met and started and not only_ties:
        acts.append("change-vote" if answered else "vote")
    if seat not in record.recused:
        acts.append("declare")
    if terms.alternates is not None and not answered:
        acts.append("send-alternate")
    if terms.proxies is not None and seat in terms.voters and not (answered or lodged or seat in record.recused):
        acts.append("give-proxy")
    return tuple(acts)
