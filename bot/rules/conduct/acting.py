"""Check the rules on acting for a member: delegated authority, nomination deadlines and uninstructed proxies."""

from __future__ import annotations

from collections.abc import Container
from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import IN_ORDER, not_met
from bot.rules.days.dates import before_working_days
from bot.rules.days.local_times import day_of, ends
from bot.rules.facts.findings import Finding
from bot.rules.terms.parts import Terms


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
