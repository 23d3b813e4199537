"""Parse and validate the form for declaring an interest."""

from dataclasses import dataclass
from datetime import date, datetime
from typing import Protocol
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding
from bot.rules.terms.interests import KINDS, NOTHING, late_by
from bot.rules.terms.parts import Terms
from bot.services.checks.fields import REASON_LIMIT, TITLE_LIMIT, FieldErrors, check_words, clean_text, read_day
from storage.facts import Interest, InterestEnd


class InterestForm(Protocol):
    """The fields of the interest form. Dates are ISO dates or empty."""

    @property
    def kind(self) -> str: ...
    @property
    def nature(self) -> str: ...
    @property
    def organisation(self) -> str: ...
    @property
    def starts_on(self) -> str: ...
    @property
    def ends_on(self) -> str: ...
    @property
    def changed_on(self) -> str: ...


@dataclass(frozen=True, slots=True, kw_only=True)
class Declared:
    """The cleaned and parsed contents of the interest form. Each is stored in the `Interest` field of its name."""

    kind: str
    nature: str
    organisation: str
    starts_on: date | None
    ends_on: date | None
    changed_on: date | None = None


def read_interest(form: InterestForm, *, nothing: bool = True) -> Declared | FieldErrors:
    """Parse the interest form, or return all its errors by field. `nothing` allows "nothing to declare"."""
    if nothing and form.kind == NOTHING:
        return Declared(kind=NOTHING, nature="", organisation="", starts_on=None, ends_on=None)
    nature, organisation = clean_text(form.nature, lines=True), clean_text(form.organisation)
    starts = read_day(form.starts_on) if form.starts_on else None
    ends = read_day(form.ends_on) if form.ends_on else None
    changed = read_day(form.changed_on) if form.changed_on else None
    checked = {
        "nature": check_words(nature, name="nature", limit=REASON_LIMIT),
        "organisation": check_words(organisation, name="organisation", limit=TITLE_LIMIT, required=False),
        "starts_on": starts if isinstance(starts, Finding) else None,
        "ends_on": ends if isinstance(ends, Finding) else None,
        "changed_on": changed if isinstance(changed, Finding) else None,
    }
    errors = {field: error for field, error in checked.items() if error is not None}
    if form.kind not in KINDS:
        errors["kind"] = Finding(code="kind-unknown", met=False, facts={"kinds": KINDS}, reading="entry")
    if isinstance(starts, Finding) or isinstance(ends, Finding) or isinstance(changed, Finding):
        return FieldErrors(errors=errors)
    if (error := misplaced(starts, ends)) is not None:
        errors["ends_on"] = error
    if starts is not None and changed is not None and changed < starts:
        facts = {"first": starts.isoformat()}
        errors["changed_on"] = Finding(code="change-before-first", met=False, facts=facts, reading="entry")
    if errors:
        return FieldErrors(errors=errors)
    return Declared(
        kind=form.kind, nature=nature, organisation=organisation, starts_on=starts, ends_on=ends, changed_on=changed
    )


def misplaced(starts: date | None, ends: date | None) -> Finding | None:
    """Return a finding if the end date is before the start date, or None."""
    if starts is None or ends is None or ends >= starts:
        return None
    return Finding(code="last-day-before-first", met=False, facts={"first": starts.isoformat()}, reading="entry")


def stands(interest: Interest, today: date) -> bool:
    """Return whether an interest is still current on the given day."""
    return interest.ended is InterestEnd.STANDS and (interest.ends_on is None or interest.ends_on >= today)


def late(interest: Interest, terms: Terms) -> int | None:
    """Return how many days after it began or changed an interest was declared, or None if in time or unknown."""
    if not interest.has_declaration_date:
        return None
    since = interest.starts_on if interest.replaces is None or interest.earlier else interest.changed_on
    return late_by(since, day_in(terms, interest.declared_at), terms.conflicts.declare_within_days)


def day_in(terms: Terms, moment: datetime) -> date:
    """Return the date of a moment in the body's time zone."""
    return moment.astimezone(ZoneInfo(terms.time_zone)).date()
