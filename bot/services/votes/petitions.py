"""Store petitions, count their supporters, and hold a new decision until it has its seconder or sponsors."""

from collections.abc import Mapping
from dataclasses import dataclass, replace

from bot.rules.conduct.meetings import enough_ask, seconders
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.parsing.money import sum_typed
from bot.rules.terms.bands import at_cost
from bot.rules.terms.parts import Rule, Terms, as_for
from bot.services.participants.confidentiality import can_read_decision
from bot.services.participants.seats import find_first_seats, find_seat, list_moves, undo_moves
from bot.services.shared_writes.messages import copy_outside, list_members, notify_about_body
from storage.facts import Body, DecisionState
from storage.facts.petitions import Backing, Petition, Wanted
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

MAX_NAMED = 15
"""The maximum number of supporters that a message names. The rest are only counted."""


def rule_of(terms: Terms, petition: Petition) -> Rule | None:
    """Return the rule for how much support a petition needs, or None if the terms do not allow such a petition."""
    if petition.form is not None:
        return _find_seconding_rule(terms, petition.form, Channel.REMOTE)
    return terms.supports.get(petition.wants.value)


def _find_seconding_rule(terms: Terms, form: Mapping[str, object], channel: Channel) -> Rule | None:
    pence = sum_typed(str(form.get("amount", "")), terms.currency)
    return seconders(at_cost(terms, pence if isinstance(pence, int) else None), str(form["decision_class"]), channel)


def begin_petition(
    tx: Transaction,
    body: Body,
    wants: Wanted,
    title: str,
    *,
    form: Mapping[str, object] | None = None,
    decision: str | None = None,
) -> Petition:
    """Store and log a new petition from the actor.

    `form` is the decision to open once it is seconded, and `decision` is the ID of a vote to stop.
    """
    petition = Petition(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        wants=wants,
        title=title,
        asked_by=tx.act.person,
        asked_at=tx.now(),
        form=form,
        decision=decision,
    )
    tx.add(petition)
    data = {"petition": petition.id, "wants": wants.value, "title": tx.text(title)}
    tx.log(body.id, "slack:petition:begun", data)
    return petition


def back(tx: Transaction, body: Body, petition: Petition) -> bool:
    """Add the actor as a supporter of a petition. Return False if they hold no seat or are already counted."""
    person, held = tx.act.person, own_seats(tx, body)
    if moves := list_moves(tx, body.id, petition.asked_at):  # Support is kept by the seats as they were at the start.
        then = undo_moves(moves, tx.holders(body.id), find_first_seats(moves))
        held = tuple(seat for seat, holder in then.items() if holder == person)
    if not held or not {backing.seat for backing in tx.all(Backing, petition=petition.id)}.isdisjoint(held):
        return False
    tx.add(
        Backing(
            team=tx.team,
            id=tx.new_id(),
            body=body.id,
            petition=petition.id,
            seat=held[0],
            person=person,
            at=tx.now(),
        )
    )
    tx.log(body.id, "slack:petition:backed", {"petition": petition.id, "seat": held[0], "by": person})
    return True


def own_seats(tx: Transaction, body: Body) -> tuple[str, ...]:
    """Return the seats that the actor holds in a body, voting seats first."""
    holders = tx.holders(body.id)
    held = [seat for seat in tx.terms(body.terms).seats if holders.get(seat.id) == tx.act.person]
    return tuple(seat.id for seat in sorted(held, key=lambda seat: not seat.votes))


def asking(tx: Transaction, petition: Petition) -> dict[str, str]:
    """Map each seat that supports a petition to its holder, leaving out supporters who have left their seat."""
    holders = tx.holders(petition.body)
    backers = (
        (find_seat(tx, petition.body, holders, entry.seat, entry.person), entry.person)
        for entry in tx.all(Backing, petition=petition.id)
    )
    return {seat: person for seat, person in backers if holders.get(seat) == person}


def enough(tx: Transaction, terms: Terms, petition: Petition) -> Finding | None:
    """Return a finding on whether a petition has enough support, or None if the terms do not allow the petition."""
    rule = rule_of(terms, petition)
    terms = terms if petition.form is None else as_for(terms, str(petition.form["decision_class"]))
    if petition.decision and (decision := tx.decision(petition.decision)):
        terms = as_for(terms, *(terms.classes.keys() & {decision.judged_as, decision.decision_class}))
    return None if rule is None else enough_ask(terms, rule, asking(tx, petition), vacant_in(tx, terms, petition.body))


def vacant_in(tx: Transaction, terms: Terms, body: str) -> frozenset[str]:
    """Return the body's vacant seats."""
    holders = tx.holders(body)
    return frozenset(seat for seat in terms.seat_ids if holders.get(seat) is None)


def told_of(tx: Transaction, body: Body, petition: Petition, **more: object) -> dict[str, object]:
    """Return the data for a message about a petition: its request, its supporters and how many are needed."""
    terms = tx.terms(body.terms)
    finding, people = enough(tx, terms, petition), list(dict.fromkeys(asking(tx, petition).values()))
    facts = {} if finding is None else {"clause": finding.clause, **finding.facts}
    return {
        "petition": petition.id,
        "wants": petition.wants.value,
        "body": body.name,
        "title": petition.title,
        "text": "" if petition.form is None else petition.form["text"],
        "confidential": _is_confidential(tx, petition),
        "by": petition.asked_by,
        "people": people[:MAX_NAMED],
        "more": len(people[MAX_NAMED:]),
        "enough": petition.enough_at is not None,
        "over": petition.answered_at is not None,
        "zone": terms.time_zone,
        **facts,
        **more,
    }


def _is_confidential(tx: Transaction, petition: Petition) -> bool:
    decision = tx.decision(petition.decision) if petition.decision else None
    return bool((decision is not None and decision.confidential) or (petition.form and petition.form["confidential"]))


def show(tx: Transaction, body: Body, petition: Petition, **more: object) -> None:
    """Post or refresh a petition's message in the channel. A confidential one goes to members who may read it."""
    data = told_of(tx, body, petition, **more)
    if data["confidential"]:
        about = petition.decision or str((petition.form or {}).get("after") or "")
        vote = tx.decision(about) if about else None
        for person in list_members(tx, body.id):
            if vote is None or can_read_decision(tx, vote, person):
                notify_about_body(tx, "petition", body, person, petition.id, data=data, anew=True)
        return
    key, decision = make_key("petition", petition.id), petition.decision
    tx.post("petition", body=body.id, to=body.channel, key=key, decision=decision, data=data, share=True)
    copy_outside(tx, "petition", body.id, petition.id, data, decision=decision, share=True)


def hide_petition(tx: Transaction, body: Body, petition: Petition, reason: str) -> None:
    """Take a petition out of the channel, because its subject is now confidential. A proposal's vote will be too."""
    if petition.form is not None and not petition.form["confidential"]:
        petition = replace(petition, form={**petition.form, "confidential": reason})
        tx.update(Petition, petition.id, form=petition.form)
    tx.amend_message(make_key("petition", petition.id), {"title": "", "text": "", "is_removed": True})
    vote = tx.decision(petition.decision) if petition.decision else None
    if petition.answered_at is None and (vote is None or vote.state is DecisionState.OPEN):
        show(tx, body, petition)


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ToBeSeconded:
    """The decision is waiting for support. Its vote opens automatically once enough members give it."""

    petition: str


def await_seconders(
    tx: Transaction, body: Body, channel: Channel, title: str, form: Mapping[str, object]
) -> ToBeSeconded | None:
    """Store a valid form as a petition and ask members to second it. Return None if it needs no more support."""
    terms = as_for(tx.terms(body.terms), str(form["decision_class"]))
    rule = _find_seconding_rule(terms, form, channel)
    if rule is None or enough_ask(terms, rule, own_seats(tx, body), vacant_in(tx, terms, body.id)).met:
        return None
    petition = begin_petition(tx, body, Wanted.VOTE, title, form=form)
    back(tx, body, petition)
    show(tx, body, petition)
    return ToBeSeconded(petition=petition.id)
