"""Check whether enough members consent to a meeting at shorter notice than the terms usually require."""

from collections.abc import Collection
from dataclasses import replace

from bot.rules.conduct.meetings import enough_ask
from bot.rules.facts.findings import Finding
from bot.rules.terms.building import short_notice_key
from bot.rules.terms.parts import Terms

SHORT_NOTICE = "short-notice"


def can_be_waived(terms: Terms, kind: str, notice: Finding) -> bool:
    """Return whether a finding says that notice is too short, and the terms let members consent to that."""
    is_short = notice.met is False and notice.code in {"notice", "notice-hours"}
    return is_short and short_notice_key(kind) in terms.supports


def apply_consent(
    terms: Terms, kind: str, notice: Finding, consent: Collection[str], vacant: Collection[str] = ()
) -> Finding:
    """Return whether the seats in `consent` make up for short notice, or `notice` itself if consent plays no part."""
    if not consent or not can_be_waived(terms, kind, notice):
        return notice
    return check_consent(terms, kind, consent, vacant)


def check_consent(terms: Terms, kind: str, consent: Collection[str], vacant: Collection[str] = ()) -> Finding:
    """Check the seats in `consent` against the rule on short notice, which this kind of meeting must have."""
    seats = tuple(seat.id for seat in terms.seats if seat.id in consent and seat.id not in vacant)
    support = enough_ask(terms, terms.supports[short_notice_key(kind)], seats, vacant)
    return replace(support, code=SHORT_NOTICE, facts={**support.facts, "kind": kind, "seats": seats})
