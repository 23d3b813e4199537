"""Ask officers to confirm the email address of a deputy, who is kept out of confidential business until then."""

from bot.services.participants.attendance import latest
from bot.services.participants.body_roles import in_charge
from bot.services.participants.contacts import are_independent, find_unconfirmed
from bot.services.participants.cover import list_current_cover
from bot.services.participants.viewers import LIVE_OFFER_STATES
from bot.services.shared_writes.messages import notify_about_body
from storage.facts import Body, DecisionState, MandateKind, MinutesState
from storage.facts.addresses import Address
from storage.message_keys import make_key, name_address_check
from storage.transaction import Transaction

REQUEST, NEWS = "address-check", "address-check-news"


def list_deputy_pairs(tx: Transaction, body: str) -> set[tuple[str, str]]:
    """Return (deputy, member) for everyone who is named, asked to cover a vote, or recorded at a meeting."""
    cover = list_current_cover(tx, body, MandateKind.ALTERNATE, with_requests=True)
    pairs = {(mandate.person, mandate.given_by) for mandate in cover}
    for decision in (decision for decision in tx.unsettled(body) if decision.state is DecisionState.OPEN):
        live = (offer for offer in tx.nominations(decision=decision.id) if offer.state in LIVE_OFFER_STATES)
        pairs |= {(offer.person, tx.holders(body).get(offer.seat) or offer.nominated_by) for offer in live}
    for sitting in tx.sittings_at_hand(body):
        if sitting.began_at is not None and sitting.minutes is not MinutesState.APPROVED:
            sendings = latest(entry for entry in tx.sendings(sitting.meeting) if not entry.stand_in).values()
            pairs |= {(sending.person, sending.member) for sending in sendings if sending.sent is not False}
    return pairs


def list_waiting(tx: Transaction, body: str) -> list[Address]:
    """Return the addresses of a body's deputies that no officer has confirmed or refused."""
    deputies = sorted({deputy for deputy, _ in list_deputy_pairs(tx, body)})
    addresses = filter(None, (find_unconfirmed(tx, body, deputy) for deputy in deputies))
    return [address for address in addresses if address.refused_by is None]


def list_confirmers(tx: Transaction, body: Body, deputy: str) -> tuple[str, ...]:
    """Return the officers who are independent of the person who entered a deputy's address."""
    chairs, secretaries = in_charge(tx, body.id, tx.terms(body.terms))
    return tuple(officer for officer in sorted(chairs | secretaries) if are_independent(tx, officer, deputy))


def request_address_checks(tx: Transaction, body_id: str) -> None:
    """Send each waiting request to the officers who have not had it, and tell the members concerned."""
    body = tx.body(body_id)
    if body is None:
        return
    for address in list_waiting(tx, body.id):
        officers = list_confirmers(tx, body, address.person)
        about = name_address_check(body.id, address.person)
        data = _describe(tx, body, address, "waiting" if officers else "no-one")
        for officer in officers:
            notify_about_body(tx, REQUEST, body, officer, about, data={**data, "email": address.email})
        for member in sorted(_list_members(tx, body, address).difference(officers)):
            notify_about_body(tx, NEWS, body, member, about, data=data)


def announce_answer(tx: Transaction, address: Address, *, is_confirmed: bool) -> None:
    """Update the requests, and tell the deputy and their members, in each body where the person deputises."""
    state = "confirmed" if is_confirmed else "refused"
    for body in tx.bodies():
        about, data = name_address_check(body.id, address.person), _describe(tx, body, address, state)
        for officer in sorted(frozenset().union(*in_charge(tx, body.id, tx.terms(body.terms)))):
            if tx.message(make_key(REQUEST, about, officer)) is not None:
                notify_about_body(tx, REQUEST, body, officer, about, data={**data, "email": address.email}, anew=True)
        if members := _list_members(tx, body, address):
            tx.log(body.id, "slack:address:checked", {"person": address.person, "confirmed": is_confirmed})
            for person in sorted({address.person, *members} - {tx.act.person}):
                news = {**data, "is_own": person == address.person}
                notify_about_body(tx, NEWS, body, person, f"{about}:{state}", data=news)
    for nomination in tx.open_nominations_of(address.person) if is_confirmed else ():
        tx.changed(decision=nomination.decision or "")


def _list_members(tx: Transaction, body: Body, address: Address) -> set[str]:
    return {member for deputy, member in list_deputy_pairs(tx, body.id) if deputy == address.person}


def _describe(tx: Transaction, body: Body, address: Address, state: str) -> dict[str, object]:
    people = {"person": address.person, "by": address.entered_by, "answered_by": tx.act.person}
    return {"body": body.id, "body_name": body.name, "state": state, **people}
