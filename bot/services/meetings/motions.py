"""What terms can ask of a motion at a meeting: its kind of meeting, notice of it, a proposer and seconders."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.calendar.notice import short_notice
from bot.rules.conduct.putting import wrong_meeting
from bot.rules.conduct.support import enough_ask, seconders
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.terms.by_class import as_for
from bot.services.agenda.items import matters_of
from bot.services.common.fields import FieldErrors
from bot.services.meetings.quorum import recused_on
from bot.services.people.at_meeting import days_off

if TYPE_CHECKING:
    from datetime import datetime

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def out_of_order(
    tx: Transaction, house: MeetingFacts, item: AgendaItem, decision_class: str, people: tuple[str, ...]
) -> FieldErrors | None:
    """What stands in its way, at its field. `people`: who proposes it ("": nobody said), and who seconds it."""
    terms, held = house.terms, house.meeting.held_at
    kind = terms.decision_class(decision_class)
    wrong = wrong_meeting(kind, house.meeting.kind)
    if wrong is None and kind.notice is not None:
        wrong = short_notice(terms, kind.notice, _told_at(house, item), held, days_off(terms, held))
    errors = {"class": wrong} if wrong else _unsupported(tx, house, item, decision_class, people)
    return FieldErrors(errors=errors) if errors else None


def _told_at(house: MeetingFacts, item: AgendaItem) -> datetime | None:
    """When members first had it: in the notice of the meeting, or on the agenda as that was set."""
    return house.sitting.called_at if item.title in matters_of(house.sitting.matters) else item.notified_at


def _unsupported(
    tx: Transaction, house: MeetingFacts, item: AgendaItem, decision_class: str, people: tuple[str, ...]
) -> dict[str, Finding]:
    """Whoever supports it is there for a seat that takes part, and counts once."""
    terms = as_for(house.terms, decision_class)
    rule = seconders(terms, decision_class, Channel.MEETING)
    if rule is None and not any(people):
        return {}
    taking_part = (house.there.keys() & terms.seat_ids) - recused_on(tx, house, item.id)
    seat_of = {house.there[seat]: seat for seat in sorted(taking_part, key=lambda one: (one in terms.voters, one))}
    for field, named in (("proposed_by", people[:1]), ("seconded_by", people[1:])):
        if not seat_of.keys() >= set(named):
            return {field: Finding(code="supporter-not-there", met=False, reading="entry")}
    vacant = [seat for seat in terms.seat_ids if house.holders.get(seat) is None]
    found = None if rule is None else enough_ask(terms, rule, [seat_of[one] for one in people], vacant)
    return {} if found is None or found.met else {"seconded_by": found}
