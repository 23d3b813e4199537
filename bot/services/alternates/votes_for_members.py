"""The right to vote in a member's seat that whoever is there for them has on a decision of the meeting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.messages import notify
from bot.services.people.at_meeting import lasts
from storage.facts import MandateKind, Nomination, OfferState

if TYPE_CHECKING:
    from datetime import datetime

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision
    from storage.transaction import Transaction


def let_those_there_act(
    tx: Transaction, house: MeetingFacts, decision: Decision, now: datetime, *, votes: bool
) -> None:
    """Whoever is there for a member votes in the seat on what was just put. `votes`: it was not agreed already."""
    for seat, person in house.there.items():
        if seat in house.holders and house.holders[seat] != person:
            let_act(tx, decision, seat, person, now)
            if votes:
                ask_for_vote(tx, house, decision, seat, person)


def ask_for_vote(tx: Transaction, house: MeetingFacts, decision: Decision, seat: str, person: str) -> None:
    """Whoever votes in a member's seat may not be in the body's channel, where the vote is."""
    if seat in house.terms.voters and _authority(tx, decision, seat, person) is not False:
        notify(tx, "reminder", decision, person, f"{decision.id}:{seat}", data={"seat": seat, "here": True})


def let_act(tx: Transaction, decision: Decision, seat: str, person: str, now: datetime) -> None:
    """Give somebody who acts at the meeting the right to vote in the seat on this decision."""
    here = [n for n in tx.nominations(decision=decision.id) if n.seat == seat and n.state is OfferState.ACCEPTED]
    if any(n.person == person for n in here):
        return
    for other in here:
        tx.answer_nomination(other.id, OfferState.ENDED, now)
    nomination = Nomination(
        team=decision.team,
        id=tx.new_id(),
        body=decision.body,
        decision=decision.id,
        seat=seat,
        person=person,
        nominated_by=tx.act.person,
        nominated_at=now,
        state=OfferState.ACCEPTED,
        answered_at=now,
        authority=_authority(tx, decision, seat, person),
    )
    tx.add_nomination(nomination)
    tx.log(decision.body, "slack:nomination:at-the-meeting", {"of_seat": seat, "person": person}, decision=decision.id)


def _authority(tx: Transaction, decision: Decision, seat: str, person: str) -> bool | None:
    """What the member said of it who named them for this meeting or time; None: nothing."""
    tabled = tx.tabled(decision.id)
    given = [
        one
        for one in tx.mandates(decision.body, MandateKind.ALTERNATE)
        if (one.seat, one.person, one.state) == (seat, person, OfferState.ACCEPTED)
        and lasts(one, decision.opened_at, tabled.meeting if tabled else None)
    ]
    return max(given, key=lambda one: one.given_at).authority if given else None
