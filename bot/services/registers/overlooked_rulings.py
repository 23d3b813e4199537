"""Find decisions in which someone voted despite an earlier ruling on the same matter.

Up to the third edition of the counting rules, a ruling applied only to the vote or agenda item on which it was given.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.record import THIRD_EDITION, Channel, Ruling
from bot.rules.parsing.motion_titles import get_stored_title
from bot.services.conflicts.standing_rulings import get_occasion
from bot.services.matters.interests import get_interest_id
from bot.services.record.lost_before import bare
from bot.services.record.rules_input import load_facts
from storage.facts import Act, DecisionState

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import AgendaItem, Conflict, Decision, ItemConflict
    from storage.transaction import Transaction

SAME_TITLE_WITHIN = timedelta(days=366)
"""Earlier releases did not link a proposal that was typed again, so the same title within a year counts as a link."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OverlookedRulingsQuery:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class OverlookedRuling:
    ref: str
    is_open: bool
    name: str
    """The name of the person who had been ruled out."""
    ruled_at: datetime


def list_overlooked_rulings(tx: Transaction, query: OverlookedRulingsQuery) -> tuple[OverlookedRuling, ...]:
    """List a committee's decisions in which a person who had been ruled out had a vote, oldest first."""
    stored: list[Conflict | ItemConflict] = [*tx.conflicts_of(query.body), *tx.item_conflicts_of(query.body)]
    rulings = [(entry, occasion) for entry in stored if entry.ruling and (occasion := get_occasion(tx, entry))]
    overlooked = []
    for decision_id in reversed(tx.decision_ids(query.body)) if rulings else ():
        decision = tx.decision(decision_id)
        if decision is None or decision.edition > THIRD_EDITION or decision.state is DecisionState.WITHDRAWN:
            continue
        earlier = [entry for entry, occasion in rulings if _is_same_matter(decision, occasion)]
        for person, entry in _find_ruled_out(tx, decision, earlier).items():
            if entry.ruled_at is not None and _had_vote(tx, decision, entry):
                known, is_open = tx.person(person), decision.state is DecisionState.OPEN
                name = known.name if known else person
                overlooked.append(
                    OverlookedRuling(ref=decision.ref, is_open=is_open, name=name, ruled_at=entry.ruled_at)
                )
    return tuple(overlooked)


def _is_same_matter(decision: Decision, occasion: Decision | AgendaItem) -> bool:
    return occasion.id != decision.id and (
        occasion.matter == decision.matter or bare(get_stored_title(occasion.title)) == bare(decision.stored_title)
    )


def _find_ruled_out(
    tx: Transaction, decision: Decision, entries: list[Conflict | ItemConflict]
) -> dict[str, Conflict | ItemConflict]:
    """Return each person's ruling that stood when the decision opened, unless they were ruled on again for it."""
    opened = decision.opened_at
    dated = [(entry.ruled_at, entry) for entry in entries if entry.ruled_at and entry.ruled_at <= opened]
    latest = {get_interest_id(entry): (at, entry) for at, entry in sorted(dated, key=lambda pair: pair[0])}
    ruled_again = {conflict.declared_by for conflict in tx.conflicts(decision.id) if conflict.ruling} if latest else ()
    return {
        entry.declared_by: entry
        for at, entry in latest.values()
        if entry.ruling and entry.ruling.recuses and entry.declared_by not in ruled_again
        if opened - at < SAME_TITLE_WITHIN
        or (occasion := get_occasion(tx, entry)) is None
        or occasion.matter == decision.matter
    }


def _had_vote(tx: Transaction, decision: Decision, entry: Conflict | ItemConflict) -> bool:
    """Whether the person decided alone, voted, agreed or gave a proxy, or their deputy did without permission."""
    person = entry.declared_by
    if decision.channel is Channel.URGENT:
        return decision.opened_by == person
    facts = load_facts(tx, decision)
    voters = {ballot.seat: ballot.cast_by for ballot in facts.ballots} | dict(facts.count_voters)
    voters |= {seat: answer.person for seat, answer in facts.consensus.items()} if facts.consenting else {}
    voters |= facts.room.there if facts.room is not None and facts.room.agreed else {}
    others = {proxy.lodged_by for proxy in facts.proxies_in_force} | {
        vote.cast_by for vote in facts.proxy_votes if vote.live
    }
    others |= {facts.casting.person} if facts.casting else set()
    seats = () if entry.ruling is Ruling.SEND_ALTERNATE else tx.elector_seats(decision.id, person)
    by_deputy = any(seat in voters and seat in facts.acting for seat in seats)
    return by_deputy or person in {*voters.values(), *others}
