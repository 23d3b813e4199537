"""What members ask for together: who does, whether they are enough, and the message that shows it in the channel."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.support import enough_ask, seconders
from bot.rules.facts.record import Channel
from bot.rules.terms.by_class import as_for
from bot.services.common.messages import list_members, notify_about_body
from storage.facts.petitions import Backing, Petition, Wanted

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from bot.rules.terms.requirements import Rule
    from storage.facts import Body
    from storage.transaction import Transaction

MAX_NAMED = 15
"""Of how many people a message says the names; the others are counted."""


def rule_of(terms: Terms, petition: Petition) -> Rule | None:
    """How many must ask for it; None where the terms, as they are now, do not let members have it done."""
    if petition.form is not None:
        return seconders(terms, str(petition.form["decision_class"]), Channel.REMOTE)
    return terms.supports.get(petition.wants.value)


def begin_petition(
    tx: Transaction,
    body: Body,
    wants: Wanted,
    title: str,
    *,
    form: Mapping[str, object] | None = None,
    decision: str | None = None,
) -> Petition:
    """Keep what a member asks for; `form`: the decision that is to be opened; `decision`: one whose vote is to stop."""
    made = Petition(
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
    tx.add_petition(made)
    data = {"petition": made.id, "wants": wants.value, "title": tx.text(title)}
    tx.log(body.id, "slack:petition:begun", data)
    return made


def back(tx: Transaction, body: Body, petition: Petition) -> bool:
    """Count whoever acts among those who ask for it, once; False where they hold no seat, or were counted already."""
    person, held = tx.act.person, own_seats(tx, body)
    if not held or not {one.seat for one in tx.backings(petition.id)}.isdisjoint(held):
        return False
    tx.add_backing(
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
    """The seats of whoever acts, those with a vote first."""
    holders = tx.holders(body.id)
    held = [seat for seat in tx.terms(body.terms).seats if holders.get(seat.id) == tx.act.person]
    return tuple(seat.id for seat in sorted(held, key=lambda seat: not seat.votes))


def asking(tx: Transaction, petition: Petition) -> dict[str, str]:
    """By seat, who asks for it; not those who have left the seat since."""
    holders = tx.holders(petition.body)
    return {one.seat: one.person for one in tx.backings(petition.id) if holders.get(one.seat) == one.person}


def enough(tx: Transaction, terms: Terms, petition: Petition) -> Finding | None:
    """Whether enough members ask for it now; None where the terms do not let them have it done."""
    rule = rule_of(terms, petition)
    terms = terms if petition.form is None else as_for(terms, str(petition.form["decision_class"]))
    if petition.decision and (about := tx.decision(petition.decision)):
        terms = as_for(terms, *(terms.classes.keys() & {about.judged_as, about.decision_class}))
    return None if rule is None else enough_ask(terms, rule, asking(tx, petition), vacant_in(tx, terms, petition.body))


def vacant_in(tx: Transaction, terms: Terms, body: str) -> frozenset[str]:
    """The seats that nobody holds."""
    holders = tx.holders(body)
    return frozenset(seat for seat in terms.seat_ids if holders.get(seat) is None)


def told_of(tx: Transaction, body: Body, petition: Petition, **more: object) -> dict[str, object]:
    """What every message about it says: what is asked for, by whom, and how many more it takes."""
    terms = tx.terms(body.terms)
    found, people = enough(tx, terms, petition), list(dict.fromkeys(asking(tx, petition).values()))
    facts = {} if found is None else {"clause": found.clause, **found.facts}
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
    about = tx.decision(petition.decision) if petition.decision else None
    return bool((about is not None and about.confidential) or (petition.form and petition.form["confidential"]))


def show(tx: Transaction, body: Body, petition: Petition, **more: object) -> None:
    """The message in the channel, drawn anew as more members join; each has it alone where it is confidential."""
    told = told_of(tx, body, petition, **more)
    if told["confidential"]:
        for person in list_members(tx, body.id):
            notify_about_body(tx, "petition", body, person, petition.id, data=told, anew=True)
        return
    key, decision = f"petition:{petition.id}", petition.decision
    tx.post("petition", body=body.id, to=body.channel, key=key, decision=decision, data=told, share=True)
