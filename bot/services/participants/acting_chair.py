"""Say who is told, or given a task, in the Chair's place.

Being told gives no power. Each act keeps its own check of permission, which a caller passes in as `may`.
"""

from collections.abc import Callable

from bot.rules.conduct.votes import may_deputise_from
from bot.services.matters.interests import list_ruled_out
from bot.services.participants.body_roles import rank_offices
from bot.services.participants.confidentiality import can_read_decision
from bot.services.participants.cover import find_away, list_cover_at
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_roles import list_officers_cover
from storage.facts import Body, Decision, DecisionState, MandateKind, OfferState
from storage.transaction import Transaction


def list_acting_chairs(
    tx: Transaction, body: Body, decision: Decision | None = None, *, may: Callable[[str], bool] = lambda _: True
) -> tuple[str, ...]:
    """Return the Chair, or else the next officer, or else an officer's deputy, or else the secretaries.

    Anyone who is ruled out of `decision`, may not read it or fails `may` is skipped. So is anyone who is away, unless
    everyone left is. The result is empty if no one is left.
    """
    ruled_out = list_ruled_out(tx, decision.matter) if decision else frozenset()
    away = find_away(tx, body.id)

    def is_eligible(person: str) -> bool:
        return person not in ruled_out and (not decision or can_read_decision(tx, decision, person)) and may(person)

    officers = list_officers(tx, body)
    deputies = _list_deputies(tx, body, decision) if away else []
    ranks: list[tuple[str, ...]] = [(officer,) for officer in officers]
    ranks += [
        (deputy,)
        for officer in officers
        for member, deputy in deputies
        if member == officer and member in away and member not in ruled_out
    ]
    ranks.append(tx.officers(body.id, SECRETARIAT))
    absent: tuple[str, ...] = ()
    for rank in ranks:
        eligible = tuple(filter(is_eligible, rank))
        if at_work := tuple(person for person in eligible if person not in away):
            return at_work
        absent = absent or eligible
    return absent


def list_officers(tx: Transaction, body: Body) -> tuple[str, ...]:
    """Return the members who may take the chair, in order, whether or not they are away."""
    holders = tx.holders(body.id)
    return tuple(dict.fromkeys(filter(None, map(holders.get, rank_offices(tx, body.id, tx.terms(body.terms))))))


def could_act(tx: Transaction, body: Body, person: str) -> bool:
    """Return False for an ordinary member, which saves reading who is away each time that they are shown something."""
    terms = tx.terms(body.terms)
    seats = [seat for seat, holder in tx.holders(body.id).items() if holder == person]
    if not seats or person in (*list_officers(tx, body), *tx.officers(body.id, SECRETARIAT)):
        return True
    return any(may_deputise_from(terms, seat, office) for seat in seats for office in terms.may_preside)


def _list_deputies(tx: Transaction, body: Body, decision: Decision | None) -> list[tuple[str, str]]:
    """Return (member, deputy) for current cover. Business other than a decision passes on only if the terms say so."""
    if decision is None:
        return [(cover.given_by, cover.person) for _, cover in list_officers_cover(tx, body.id, tx.terms(body.terms))]
    covering = list_cover_at(tx, body.id, tx.now(), MandateKind.ALTERNATE)
    deputies = [(cover.given_by, cover.person) for cover in covering if cover.is_for_absence]
    nominations = tx.nominations(decision=decision.id) if decision.state is DecisionState.OPEN else ()
    return deputies + [(row.nominated_by, row.person) for row in nominations if row.state is OfferState.ACCEPTED]
