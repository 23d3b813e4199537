"""Identify who is acting, and check the conditions on acting for a member, consulting and putting a matter."""

from collections.abc import Collection, Container, Iterable
from datetime import UTC, date, datetime, timedelta
from typing import NamedTuple
from zoneinfo import ZoneInfo

from bot.rules.days.dates import DAY, before_working_days, day_of, ends, months_after
from bot.rules.facts.findings import Fact, Finding
from bot.rules.facts.record import Channel
from bot.rules.schema.basics import Actor, Said
from bot.rules.schema.membership import ConsultForm
from bot.rules.terms.parts import DecisionClass, Terms

SECRETARIAT = "role:secretariat"
ATTENDEE = "role:attendee"
"""Any attendee, regardless of their place in the attendance list."""
IN_ORDER = Finding(code="in-order", met=True)


def not_met(code: str, said: Said | None, **facts: Fact) -> Finding:
    """Build a failed finding that cites the clause and reading of the section `said`."""
    clause, reading = ("", "") if said is None else (said.clause, said.reading)
    return Finding(code=code, clause=clause, met=False, facts=facts, reading=reading)


def is_one_of(terms: Terms, by: str | None, actors: Iterable[Actor]) -> bool:
    """Return whether the seat or role `by` matches any of the permitted `actors`."""
    wanted = set(actors)
    if by == SECRETARIAT:
        return Actor.SECRETARIAT in wanted
    seat = terms.seat_by_id.get(by or "")
    if seat is None:
        return False
    if Actor.MEMBER in wanted or (Actor.VOTING_MEMBER in wanted and seat.votes):
        return True
    return seat.office is not None and Actor(seat.office.value) in wanted


def named(actors: Iterable[Actor]) -> tuple[str, ...]:
    """Return the names of the actors as strings, for use in a finding's facts."""
    return tuple(actor.value for actor in actors)


def outsider(terms: Terms, by: str | None) -> Finding | None:
    """Return a finding that refuses someone who holds no seat, or None if `by` is a seat."""
    if by in terms.seat_by_id:
        return None
    if by in terms.attendee_ids or by in {SECRETARIAT, ATTENDEE}:
        return not_met("not-entitled", terms.attendance, by=by or "")
    return not_met("no-seat", terms.membership, by=by or "")


def name_secretary(seat: str | None) -> str:
    """Return the value of `Record.decided_by` for a secretary, who may also hold a seat."""
    return SECRETARIAT if seat is None else f"{SECRETARIAT}:{seat}"


def get_own_seat(decided_by: str | None) -> str | None:
    """Return the seat of the person who decided alone. A ruling on it bars them, in whichever role they acted."""
    return decided_by and decided_by.removeprefix(f"{SECRETARIAT}:")


def asks_for_authority(terms: Terms) -> bool:
    """Return whether an alternate may vote only with authority delegated by the member."""
    return terms.alternates is not None and terms.alternates.authority is not None


def are_deputies_voteless(terms: Terms) -> bool:
    """Return whether alternates may attend and speak, but never vote."""
    return terms.alternates is not None and not terms.alternates.votes


def can_deputies_vote(terms: Terms) -> bool:
    """Return whether the terms allow alternates, and give them a vote."""
    return terms.alternates is not None and not are_deputies_voteless(terms)


def get_deputy_limit(terms: Terms) -> int | None:
    """Return how many alternates may act at once, or None if there is no limit."""
    return None if terms.alternates is None else terms.alternates.at_most


def find_casting_only(terms: Terms, presiding: str | None) -> str | None:
    """Return the seat that votes only to break a tie, if any. `presiding` is who is in the chair, if not the Chair."""
    return (presiding or terms.chair) if terms.tie.only_vote else None


def may_act(terms: Terms, *, seat: str, authority: bool | None) -> Finding:
    """Check whether a seat's accepted alternate may vote. `authority` is whether the member delegated authority.

    None means that the member did not say. The nomination then covers only the decision on which it was made, and is
    sufficient authority.
    """
    if are_deputies_voteless(terms):
        return not_met("alternates-have-no-vote", terms.alternates, seat=seat)
    if authority is False and terms.alternates is not None and asks_for_authority(terms):
        return not_met("without-authority", terms.alternates.authority, seat=seat)
    return IN_ORDER


def named_until(terms: Terms, held: datetime, off: Container[date]) -> datetime | None:
    """Return the UTC deadline for naming an alternate for a meeting, or None if the terms set none.

    `held` is the aware start of the meeting, and `off` holds the non-working days under these terms.
    """
    rule = terms.alternates
    if rule is not None and rule.hours_before is not None:
        return held.astimezone(UTC) - timedelta(hours=rule.hours_before)
    if rule is None or rule.working_days_before is None:
        return None
    zone = ZoneInfo(terms.time_zone)
    return ends(before_working_days(day_of(held, zone), rule.working_days_before, off), zone)


def may_send(terms: Terms, *, named: datetime | None = None, until: datetime | None = None, sent: int = 0) -> Finding:
    """Check whether a member may send an alternate to a meeting, given the deadline and the yearly limit.

    `named` is when the alternate is named, and `until` is the deadline. `sent` is the number of other meetings that
    year to which the member sent an alternate.
    """
    rule = terms.alternates
    if named is not None and until is not None and named > until:
        return not_met("alternate-too-late", rule, until=until.isoformat())
    if rule is not None and rule.meetings_a_year is not None and sent >= rule.meetings_a_year:
        return not_met("alternate-too-often", rule, number=rule.meetings_a_year)
    return IN_ORDER


def may_be_free(terms: Terms, *, by: str) -> Finding:
    """Check whether a proxy may be given without an instruction, leaving its holder to choose how to vote."""
    rule = terms.proxies
    if rule is None:
        return not_met("no-proxies", terms.membership)
    if rule.must_be_instructed:
        return not_met("proxy-must-be-instructed", rule, by=by)
    return IN_ORDER


def to_consult(terms: Terms, decision_class: str, channel: Channel) -> ConsultForm | None:
    """Return the consultation rule of the class, or that of the channel if the class has none or is not chosen."""
    kind = terms.classes.get(decision_class)
    return (kind.consult if kind else None) or terms.channels[channel].consult


def unconsulted(terms: Terms, decision_class: str, channel: Channel, consulted: str) -> Finding | None:
    """Return a failed finding if consultation is required and `consulted` is blank, or else None."""
    rule = to_consult(terms, decision_class, channel)
    return None if rule is None or consulted.strip() else not_met("consultation-needed", rule, whom=rule.whom)


class Lost(NamedTuple):
    """An earlier vote on the same matter that was not carried, with its local day and decision class."""

    on: date
    decision_class: str


def wrong_meeting(kind: DecisionClass, meeting: str) -> Finding | None:
    """Return a failed finding if this kind of meeting may not decide this class, or else None."""
    if not kind.at_meetings or meeting in kind.at_meetings:
        return None
    return Finding(code="class-not-at-this-meeting", clause=kind.clause, met=False, facts={"class": kind.id})


def out_of_turn(kind: DecisionClass, lost: Collection[Lost], today: date) -> Finding | None:
    """Return why a matter may not be put today, or None if it may.

    Either it was lost too recently, or the class is a second round and there was no first.
    """
    if kind.only_after is not None and all(defeat.decision_class != kind.only_after for defeat in lost):
        return Finding(code="first-round-missing", clause=kind.clause, met=False, facts={"class": kind.only_after})
    if (wait := kind.not_again) is None or not lost:
        return None
    first = months_after(max(lost).on, wait.months or 0) + (wait.days or 0) * DAY
    return not_met("lost-too-lately", wait, earliest=first.isoformat()) if today < first else None
