"""Works out what a refusal or an explanation rests on, so that a clause is its reason only if that clause says so.

A finding carries the nearest clause, which is not always its reason. A code that is in none of the tables below is a
plain fact or one of Quorate's own checks, and its refusal cites nothing.
"""

import re
from collections.abc import Iterable
from enum import StrEnum
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.rules.schema.basics import Reading, Said
    from bot.rules.terms.parts import Terms


class Basis(StrEnum):
    CLAUSE = "clause"
    READING = "reading"
    """An interpretation of a clause that does not say so in as many words."""
    DEFAULT = "default"
    """A setting that no clause gives, and that the committee can change."""
    SAFEGUARD = "safeguard"
    """A rule of Quorate's own, which a reader could take for the committee's."""
    FACT = "fact"


RESTS_ON = {
    "acts-for-another": "alternates.must_be_notified",
    "alternate-of-an-alternate": "alternates.must_be_notified",
    "not-notified": "alternates.must_be_notified",
    "not-named-before": "alternates",
    "inquorate-on-item": "conflicts",
    "proxy-over-limit": "proxies.per_holder",
    "signed-by-decider": "signature",
    "signatory-voted": "signature",
    "no-casting-vote": "casting_vote",
    "consensus-first": "before_a_vote",
    "no-consensus-sought": "before_a_vote",
    "channel-not-allowed": "allowed",
    "may-not-open": "opened_by",
    "not-in-person": "in_person",
    "open-too-short": "at_least_days",
    "open-too-long": "at_most_days",
    "open-for-the-maximum": "at_most_days",
    "may-not-call": "called_by",
    "not-agreed": "agreed_by",
    "notice": "clear_days",
    "notice-hours": "hours",
    "open-few-hours": "at_least_hours",
    "open-many-hours": "at_most_hours",
    "no-position-wanted": "written_position",
}
"""For each refusal that a setting causes, the end of that setting's name. Its section's clause is the reason, unless
the section names a reading for that setting."""

STATED = frozenset(
    {
        *("no-seat", "not-entitled", "not-a-voting-member", "vote-lost", "ballot-stands", "recused", "members-decide"),
        *("alternate-too-late", "alternate-too-often", "alternates-have-no-vote", "too-many-deputies"),
        *("without-authority", "proxy-must-be-instructed", "hands-secret", "hands-reasons", "not-to-preside"),
        *("too-few-ask", "consultation-needed", "still-discussed", "closes-in-discussion", "vote-comes-later"),
        *("class-not-here", "class-not-at-this-meeting", "cost-not-here", "first-round-missing", "lost-too-lately"),
        *("still-in-dispute", "partner-absent", "financial-log", "not-ratified-yet", "veto-too-late"),
        *("authority-defers", "authority-next-meeting"),
        *("not-the-casting-voter", "not-the-confirmer", "not-signatory", "not-the-signatory", "judged-as-money"),
        *("matters-needed", "notice-too-early", "matter-not-notified", "matter-notice-short", "blank-open-asked"),
        *("short-notice", "too-many-recused", "inquorate", "quorum-heads", "quorum-some", "quorum-weighed"),
        *("quorum-office", "quorum-organisations", "quorum-votes", "quorum-fallback", "share", "majority", "unanimity"),
        *("votes-of-some", "votes-weighed", "votes-in-each", "floor", "ceiling"),
    }
)
"""Refusals that arise only where the section that they cite says so."""

INFERRED = frozenset(
    {
        *("acts-for-another", "alternate-of-an-alternate", "already-a-member", "deputy-may-not-open"),
        "deputy-may-not-act-alone",
        *("ruled-to-leave", "holder-recused", "signatory-recused", "recused-on-matter", "recused-on-agenda-item"),
        *("item-unruled", "declarations-unasked", "signed-by-decider", "signatory-voted", "signatory-named-elsewhere"),
        *("reason-needed", "plan-line-empty", "plan-not-alone", "consensus-unsaid", "partner-wrote"),
        "part-notice-unknown",
        *("not-in-the-notice", "item-in-notice", "not-on-the-summons", "summons-unknown", "chair-not-away"),
    }
)
"""Refusals that Quorate infers from a clause, whether or not the terms name a reading."""

SAFEGUARDS = frozenset(
    {
        *("proxy-chain", "cover-in-own-vote", "cover-in-own-meeting", "item-still-open"),
        *("own-conflict", "ruling-own-conflict", "rules-on-the-seat", "recorder-ruled-out", "others-chair-first"),
        *("ruled-out-of-withdrawing", "money-said-before", "not-the-caller", "extended-already"),
        *("papers-with-interest", "note-with-interest", "restore-interest"),
    }
)

_MISSING_SECTIONS = {"no-proxies": "proxies", "no-alternates": "alternates"}
"""Refusals that arise where the terms lack a section, so there is no clause to cite."""
_LIMITS = ("per_holder", "at_least_days", "at_least_hours", "at_most_days", "at_most_hours")
"""A limit that needs a reading is not in the clause, so it is a default."""
_DAY_COUNT = "meetings.clear_days"
"""A reading of how days are counted leaves the period itself to the clause."""

_QUORUM = re.compile("quor|[cg]worwm", re.IGNORECASE)
_VOTING = re.compile("vot(e|ing)|[pb]h?leidl", re.IGNORECASE)
_CLEAR = re.compile(r"\b(clear|clir)\b", re.IGNORECASE)
_ONLY_VOTERS = frozenset({"not-entitled", "not-a-voting-member"})

OWN_REMARKS = frozenset(
    {
        *("doubled", "many-recused", "ruling-missing", "ruling-needed", "alternates-unconfirmed"),
        *("confirmation-needed", "presence-unconfirmed", "presence-needed", "stand-in-unconfirmed", "stand-in-needed"),
    }
)
"""Explanations of Quorate's own checks, or of how it counts where terms are silent. They cite nothing."""
_READ_IN = frozenset({"quorum-stand-in", "position-noted", "organisation-split", "not-the-lead"})
"""Explanations, and reasons for not counting a vote, that come from their section's reading if it names one."""
_INFERRED_EFFECTS = frozenset({"proxies-replaced", "attending", "alternate-acting"})
"""A clause that allows a proxy or a deputy leaves it to Quorate which of two votes counts."""
_THRESHOLDS = frozenset({"majority", "share"})


def reading_of(finding: Finding, terms: Terms | None) -> Reading | None:
    """Return the reading of the terms that caused this refusal, or None if the clause alone caused it."""
    if terms is None:
        return None
    if section := _MISSING_SECTIONS.get(finding.code):
        return next((reading for reading in terms.readings.values() if reading.setting == section), None)
    reading, ending = terms.readings.get(finding.reading), RESTS_ON.get(finding.code)
    if reading is None or ending is None:
        return None
    if not finding.clause and not reading.clause:  # The reading is all that the section rests on.
        return reading
    return reading if _drop_unit(reading.setting).endswith(_drop_unit(ending)) else None


def _drop_unit(setting: str) -> str:
    """One reading covers a voting period, whether it is in days or hours."""
    return setting.rpartition("_")[0] if setting.endswith(_LIMITS[1:]) else setting


def is_default(reading: Reading) -> bool:
    """Return whether a reading fills a silence in the terms, instead of interpreting a clause."""
    return not reading.clause or reading.words.startswith("No clause") or reading.setting.endswith(_LIMITS)


def find_basis(finding: Finding, terms: Terms | None) -> Basis:
    """Return what a refusal rests on. Without `terms`, a setting that may be a default is not put down to a clause."""
    code, reading = finding.code, reading_of(finding, terms)
    if code in SAFEGUARDS:
        return Basis.SAFEGUARD
    if reading is not None and is_default(reading):
        return Basis.DEFAULT
    if not finding.clause or code in _MISSING_SECTIONS:
        return Basis.FACT
    if code in INFERRED or (terms is not None and goes_beyond_clause(finding, terms)):
        return Basis.READING
    if reading is not None and reading.setting != _DAY_COUNT:
        return Basis.READING
    is_known = terms is not None or not finding.reading
    return Basis.CLAUSE if code in STATED or (code in RESTS_ON and is_known) else Basis.FACT


def find_explanation_basis(finding: Finding, terms: Terms | None) -> Basis:
    """Return what a line of an explanation rests on. The rules give it a section's clause, which is usually right."""
    if not finding.clause or finding.code in OWN_REMARKS:
        return Basis.FACT
    if terms is None:
        return Basis.CLAUSE
    reading = terms.readings.get(finding.reading)
    topic = str(finding.facts.get("why")) if finding.code == "not-counted" else finding.code
    if topic == "proxy-over-limit" and reading is not None and is_default(reading):
        return Basis.DEFAULT
    if topic == "notice" and (cause := reading_of(finding, terms)) is not None and cause.setting != _DAY_COUNT:
        return Basis.DEFAULT if is_default(cause) else Basis.READING
    is_read_in = reading is not None and (topic in _READ_IN or (topic in _THRESHOLDS and is_default(reading)))
    is_inferred = topic in _INFERRED_EFFECTS or goes_beyond_clause(finding, terms)
    return Basis.READING if is_read_in or is_inferred else Basis.CLAUSE


def goes_beyond_clause(finding: Finding, terms: Terms) -> bool:
    """Return whether a finding speaks of something that the quoted words of its clause never mention."""
    topic = str(finding.facts.get("why")) if finding.code == "not-counted" else finding.code
    if topic == "recusals":
        return is_silent_on_quorum(terms.conflicts)
    if topic == "proxies-counted":
        return is_silent_on_quorum(terms.proxies)
    if topic in _ONLY_VOTERS:
        return is_silent_on_voters(terms, finding.clause)
    is_in_clear_days = topic == "notice" and finding.facts.get("count") not in ("days", "working-days")
    return is_in_clear_days and is_silent_on_clear_days(terms, finding.clause)


def is_silent_on_quorum(section: Said | None) -> bool:
    return section is not None and _is_silent([section], section.clause, _QUORUM)


def is_silent_on_voters(terms: Terms, clause: str) -> bool:
    """Return whether a clause lists the members or attendees without saying who votes."""
    authority = terms.alternates.authority if terms.alternates else None
    return _is_silent((terms.membership, terms.attendance, authority), clause, _VOTING)


def is_silent_on_clear_days(terms: Terms, clause: str) -> bool:
    return _is_silent((kind.notice_by or kind for kind in terms.meetings.kinds.values()), clause, _CLEAR)


def omits_clear_days(section: Said) -> bool:
    return _is_silent([section], section.clause, _CLEAR)


def _is_silent(sections: Iterable[Said | None], clause: str, subject: re.Pattern[str]) -> bool:
    """A clause whose words are not quoted is taken to say what the committee cited it for."""
    quotes = [section.words for section in sections if section and section.clause == clause and section.words]
    return bool(clause and quotes) and not any(subject.search(quote) for quote in quotes)


def is_barred_by_default(terms: Terms, channel: Said) -> bool:
    """Return whether a way of deciding is not allowed only because no clause provides for it."""
    reading = terms.readings.get(channel.reading)
    return reading is not None and reading.setting.endswith(".allowed") and is_default(reading)
