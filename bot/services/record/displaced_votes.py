"""Give a vote back to the member while other deputies fill the places that the terms allow, and to the deputy after."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.acting import get_deputy_limit
from bot.services.common.messages import notify, notify_each_time
from bot.services.record.deputy_votes import find_member_covered, get_voter, is_only_response
from bot.services.record.owing_votes import list_asked, owing
from bot.services.record.rules_input import load_facts
from bot.services.record.set_aside_votes import OVER_LIMIT, restore_votes
from bot.services.record.voteless import find_seats_over_limit
from storage.facts import CastBallotFact, DecisionState, OfferState, Statement
from storage.message_keys import make_key, name_ballot, name_over_limit

if TYPE_CHECKING:
    from collections.abc import Collection

    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction


def apply_deputy_limit(tx: Transaction, decision: Decision) -> frozenset[str]:
    """Act on the limit on deputies after a change in who acts. Return the seats whose member has just been asked."""
    if get_deputy_limit(tx.terms_on(decision)) is None:
        return frozenset()
    asked = _ask_members(tx, decision)
    void_displaced_votes(tx, decision)
    ask_freed_deputies(tx, decision)
    return asked


def _ask_members(tx: Transaction, decision: Decision) -> frozenset[str]:
    """Between meetings, ask each member whose deputy has no place to vote themselves. They are asked once."""
    terms, facts = tx.terms_on(decision), load_facts(tx, decision)
    over = find_seats_over_limit(terms, facts) if facts.room is None else frozenset()
    members = {seat: person for seat, person in owing(terms, facts) if seat in over}
    asked = set()
    for offer in facts.nominations:
        member, about = members.get(offer.seat), name_over_limit(offer.id)
        is_covering = offer.state is OfferState.ACCEPTED and facts.alternates.get(offer.seat) == offer.person
        if member and is_covering and tx.parcel(make_key("alternate-answered", about, member)) is None:
            notify(tx, "alternate-answered", decision, member, about, data={"nomination": offer.id, "accepted": True})
            tx.redraw(decision=decision.id, to=offer.person)
            asked.add(offer.seat)
    return frozenset(asked)


def void_displaced_votes(tx: Transaction, decision: Decision) -> None:
    """Set aside each vote or response that the limit on deputies now excludes, and tell its deputy and their member."""
    terms = tx.terms_on(decision)
    if get_deputy_limit(terms) is None:
        return
    facts = load_facts(tx, decision)
    for seat in sorted(find_seats_over_limit(terms, facts) & facts.responded):
        if facts.consenting:
            response = facts.consensus[seat]
            vote, deputy = response.id, response.person
            tx.update(Statement, vote, ended=OVER_LIMIT)
        else:
            ballot = facts.answered[seat]
            vote, deputy = ballot.id, ballot.cast_by
            tx.void_ballots(decision.id, seat, OVER_LIMIT)
        tx.log(decision.body, "slack:alternate:displaced", {"of_seat": seat, "vote": vote}, decision=decision.id)
        data = {"ballot": vote, "seat": seat, "why": OVER_LIMIT, "deputy": deputy}
        for person in filter(None, (deputy, facts.holders.get(seat))):
            notify_each_time(tx, "ballot-void", decision, person, f"{decision.id}:{vote}", data=data)


def _list_displaced(tx: Transaction, facts: DecisionFacts) -> list[tuple[str, str]]:
    """Return (seat, deputy) for each vote that the limit set aside, or each response while consensus is sought."""
    decision = facts.decision.id
    if facts.consenting:
        return [(s.seat, s.person) for s in tx.statements(decision, standing_only=False) if s.ended == OVER_LIMIT]
    return [(b.seat, b.cast_by) for b in tx.ballots(decision, live_only=False) if b.ended == OVER_LIMIT]


def find_displaced_seats(tx: Transaction, facts: DecisionFacts) -> frozenset[str]:
    """Return the seats in which the limit set aside a deputy's vote, unless that deputy then voted again."""
    if get_deputy_limit(tx.terms_on(facts.decision)) is None:
        return frozenset()
    standing = {(ballot.seat, ballot.cast_by) for ballot in facts.ballots}
    standing |= {(response.seat, response.person) for response in facts.consensus.values() if facts.consenting}
    return frozenset(seat for seat, deputy in _list_displaced(tx, facts) if (seat, deputy) not in standing)


def ask_freed_deputies(tx: Transaction, decision: Decision, *, was_over: Collection[str] = ()) -> None:
    """Restore the vote of each deputy who had no place and now has one, or else ask them for it.

    They had no place if their member was asked instead, their vote was set aside, or their seat is in `was_over`.
    They are asked once, and once more for each vote of theirs that is set aside.
    """
    terms = tx.terms_on(decision)
    if get_deputy_limit(terms) is None or decision.state is not DecisionState.OPEN:
        return
    facts = load_facts(tx, decision)
    asked, displaced = list_asked(terms, facts), _list_displaced(tx, facts)
    for offer in facts.nominations:
        if offer.state is not OfferState.ACCEPTED or (offer.seat, offer.person) not in asked:
            continue
        member, lost = facts.holders.get(offer.seat) or "", displaced.count((offer.seat, offer.person))
        notice = make_key("alternate-answered", name_over_limit(offer.id), member)
        had_no_place = lost or offer.seat in was_over or tx.parcel(notice)
        about = f"{offer.id}:place-free:{lost}"
        if had_no_place and tx.parcel(make_key("reminder", about, offer.person)) is None:
            for person in filter(None, (offer.person, member)):
                tx.redraw(decision=decision.id, to=person)
            restore_votes(tx, decision, {offer.seat})
            if offer.seat not in load_facts(tx, decision).responded:
                notify(tx, "reminder", decision, offer.person, about, data={"seat": offer.seat, "place_free": True})


def tell_member_covered(tx: Transaction, decision: Decision, vote: CastBallotFact | Statement) -> None:
    """If a deputy cast this vote, tell their member, and take the buttons off the member's own request."""
    member = find_member_covered(tx, decision, vote)
    if member is not None and not is_only_response(tx, decision, vote):
        data = {"vote": vote.id, "person": get_voter(vote)}
        key = make_key("deputy-voted", name_ballot(decision.id, vote.id))
        tx.post("deputy-voted", body=decision.body, to=member, key=key, decision=decision.id, data=data)
        tx.redraw(decision=decision.id, to=member)
