"""Compare two versions of a body's terms, and find the model's wording that no longer describes its rules."""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import fields, is_dataclass, replace
from typing import NamedTuple

from pydantic import BaseModel

from bot.rules.schema.basics import OWN_RULE, Reading, Said
from bot.rules.schema.calendar import DutyForm
from bot.rules.schema.counting import RuleForm
from bot.rules.schema.form import TermsForm
from bot.rules.terms.blanks import filled_with
from bot.rules.terms.checking import said_in
from bot.rules.terms.parts import Attendee, Rule, Seat, Terms

_COMPARED_BY_ENTRY = frozenset({"readings", "seats", "attendees", "blanks", "duties"})
_NOT_RULES = frozenset({"id", "title", "source", "titles", "agreed", "membership", "attendance", "clauses", "varied"})
"""Fields that only name, translate or quote the document."""
_DERIVED = frozenset(
    {"seat_by_id", "seat_ids", "attendee_ids", "places", "voters", "units", "unit_ids", "leads", "told_apart"}
    | {"bands", "special", "casting_among", "source_bytes", "edition"}
)
"""Fields that follow from compared ones, or that record how the terms were read."""
_COMPARED_WHOLE = tuple(
    field.name for field in fields(Terms) if field.name not in _COMPARED_BY_ENTRY | _NOT_RULES | _DERIVED
)
_REPORTED_AS = {
    "quorum_to_meet": "quorums",
    "quorum_to_decide": "quorums",
    "inquorate": "quorums",
    "parent_blank": "parent",
    "ladders": "ladder",
}


_QUOTATION_KEYS = frozenset({"clause", "words", "reading"})

_SECTIONS = {
    "quorum": ("quorum.to_meet", "quorum.to_decide", "quorum.without"),
    "spending": ("signature",),
    "interests": ("conflicts",),
    "deputies": ("alternates", "proxies", "stand_in", "chairs_deputy", "duties.apologies-cover"),
    "remote": ("channels.remote", "ratification", "duties.ratification"),
    "urgent": ("channels.urgent",),
    "notice": ("meetings.kinds",),
}
"""Where each topic of "Your rules" is written, apart from the types of decision."""


# Compares two versions of a body's terms and lists what would change, clause by clause.
# Every field of `Terms` is compared unless it is excluded here, at every depth.


class Change(NamedTuple):
    """One difference. `what` is a title, the text of a reading, a question, or a name from `PARTS`."""

    kind: str
    clause: str
    what: str


def changes(before: Terms, after: Terms, *, ignore_wording: bool = False) -> tuple[Change, ...]:
    """List the differences in clause order. A new reading replaces the line for a changed part of the same clause.

    `ignore_wording` leaves out readings and titles of duties that were only reworded.
    """
    readings = tuple(_compare_readings(before, after, ignore_wording=ignore_wording))
    explained = {change.clause for change in readings if change.clause}
    differences = [
        *readings,
        *_compare_people(before, after),
        *_find_new_questions(before, after),
        *_compare_duties(before, after, ignore_wording=ignore_wording),
        *(change for change in _compare_parts(before, after) if change.clause not in explained),
    ]
    return tuple(sorted(dict.fromkeys(differences), key=lambda change: _clause_sort_key(change.clause)))


def _clause_sort_key(clause: str) -> tuple[tuple[int, int, str], ...]:
    """Sort 3.2 before 3.10, and changes without a clause last."""
    steps = [step for step in re.split(r"[.\s]+", clause) if step]
    return tuple((0, int(step), "") if step.isdigit() else (1, 0, step) for step in steps) or ((2, 0, ""),)


def _compare_readings(before: Terms, after: Terms, *, ignore_wording: bool) -> Iterator[Change]:
    for name, reading in after.readings.items():
        earlier = before.readings.get(name)
        if name == OWN_RULE:  # It only stands in for a clause number.
            continue
        if earlier is None or (earlier.words != reading.words and not ignore_wording):
            yield Change("reading", reading.clause, reading.words)


def _compare_people(before: Terms, after: Terms) -> Iterator[Change]:
    # A change of office is reported once, as the part "offices".
    yield from _compare_seats(after.membership.clause, _group_copies(before), _group_copies(after))
    yield from _compare_roles("attendee", after.attendance.clause, before.attendees, after.attendees)


def _group_copies(terms: Terms) -> dict[str, list[Seat]]:
    """Return each role's seats, without what tells one of its numbered copies from another."""
    roles: dict[str, list[Seat]] = {}
    for seat in terms.seats:
        plain = replace(seat, id=seat.role, title=seat.shown_title, kind="", is_unnumbered=False, office=None)
        roles.setdefault(seat.role, []).append(plain)
    return roles


def _compare_seats(clause: str, old: Mapping[str, list[Seat]], new: Mapping[str, list[Seat]]) -> Iterator[Change]:
    """A change in a role's number gives the difference with its title, as in "1 x Trustee"."""
    for role, seats in new.items():
        if role not in old:
            yield Change("seat-new", clause, _count_title(seats))
            continue
        if seats[0] != old[role][0]:
            yield Change("seat-other", clause, _count_title(seats))
        if added := len(seats) - len(old[role]):
            kind, title = ("seat-more", seats[0].shown_title) if added > 0 else ("seat-fewer", old[role][0].shown_title)
            yield Change(kind, clause, f"{abs(added)} x {title}")
    yield from (Change("seat-gone", clause, _count_title(seats)) for role, seats in old.items() if role not in new)


def _count_title(seats: list[Seat]) -> str:
    return f"{len(seats)} x {seats[0].shown_title}" if len(seats) > 1 else str(seats[0].shown_title)


def _compare_roles(kind: str, clause: str, before: Iterable[Attendee], after: Iterable[Attendee]) -> Iterator[Change]:
    old, new = ({role.id: role for role in roles} for roles in (before, after))
    for role in new.values():
        if role.id not in old:
            yield Change(f"{kind}-new", clause, str(role.title))
        elif role != old[role.id]:
            yield Change(f"{kind}-other", clause, str(role.title))
    yield from (Change(f"{kind}-gone", clause, str(role.title)) for role in old.values() if role.id not in new)


def _find_new_questions(before: Terms, after: Terms) -> Iterator[Change]:
    """Yield the blanks that the body has not been asked to fill yet. A choice comes with its default answer."""
    known = {blank.name for blank in before.blanks}
    for blank in after.blanks:
        if blank.name not in known:
            default = filled_with(blank, (), {}) if blank.kind == "choice" else ""
            yield Change("question", blank.clause, f"{blank.question} {default}".strip())


def _compare_duties(before: Terms, after: Terms, *, ignore_wording: bool) -> Iterator[Change]:
    old, new = ({duty.name: duty for duty in terms.duties} for terms in (before, after))
    for name, duty in new.items():
        if name not in old:
            yield Change("duty-new", duty.clause, _duty_title(duty))
            continue
        earlier = old[name].model_copy(update={"title": duty.title}) if ignore_wording else old[name]
        if _strip_quotations(earlier) != _strip_quotations(duty):
            yield Change("duty-other", duty.clause, _duty_title(duty))
    yield from (Change("duty-gone", duty.clause, _duty_title(duty)) for name, duty in old.items() if name not in new)


def _duty_title(duty: DutyForm) -> str:
    return duty.title or duty.words or duty.name


def _compare_parts(before: Terms, after: Terms) -> Iterator[Change]:
    for name in _COMPARED_WHOLE:
        old, new = _get_part(before, name), _get_part(after, name)
        if _strip_quotations(old) != _strip_quotations(new):
            clause = next((part.clause for part in (new, old) if isinstance(part, Said)), "")
            yield Change("part", clause, _REPORTED_AS.get(name, name))


def _get_part(terms: Terms, name: str) -> object:
    if name == "ladders":
        # The reminder schedule of a duty in the terms is compared with that duty.
        duties = {duty.name for duty in terms.duties}
        return {duty: ladder for duty, ladder in terms.ladders.items() if duty not in duties}
    return getattr(terms, name)


def _strip_quotations(part: object) -> object:
    """Return a part without its clause numbers and quoted text, because rewording a rule does not change it."""
    if isinstance(part, BaseModel):
        names = list(type(part).model_fields)
    elif is_dataclass(part):
        names = [field.name for field in fields(part)]
    elif isinstance(part, Mapping):
        return {key: _strip_quotations(value) for key, value in part.items()}
    elif isinstance(part, tuple):
        return tuple(_strip_quotations(entry) for entry in part)
    else:
        return part
    return {name: _strip_quotations(getattr(part, name)) for name in names if name not in _QUOTATION_KEYS}


# Find the model's wording that no longer describes a committee's rules, because the committee changed them.
# A form rewrites only the sections whose values change. Their neighbours can still describe the old rule, so nothing in
# a changed topic is quoted. This is worked out when the terms are read, because stored terms are never rewritten.


def collect_clauses(form: TermsForm) -> dict[str, str]:
    """Return the quotations that still apply, by clause number.

    A number that the committee gave to its own rule is from its own document, so the model's text is not its text.
    """
    changed, sections = _list_changed(form), list(said_in(form))
    own = {part.clause for _, part in sections if changed and isinstance(part, RuleForm) and not part.words}
    quoted: dict[str, dict[str, None]] = {}
    for path, part in sections:
        if part.clause and part.words and part.clause not in own and not _name_path(form, path).startswith(changed):
            quoted.setdefault(part.clause, {})[part.words] = None
    return {clause: " … ".join(words) for clause, words in quoted.items()}


def select_readings(form: TermsForm, readings: Mapping[str, Reading]) -> dict[str, Reading]:
    """Leave out the interpretations of rules that the committee has changed."""
    if not (changed := _list_changed(form)):
        return dict(readings)
    cited = [(part.reading, _name_path(form, path).startswith(changed)) for path, part in said_in(form)]
    stale = {name for name, is_changed in cited if is_changed and (name, False) not in cited} - {OWN_RULE}
    stale |= {name for name, reading in readings.items() if f"{reading.setting}.".startswith(changed)}
    return {name: reading for name, reading in readings.items() if name not in stale}


def is_superseded(terms: Terms, topic: str, rule: Rule) -> bool:
    """Return whether a rule still has the model's clause, although the committee has changed its topic."""
    return topic in terms.varied and bool(rule.words)


def _list_changed(form: TermsForm) -> tuple[str, ...]:
    """Return the start of the path of each section in a changed topic."""
    paths = [path for topic in form.varied for path in _SECTIONS.get(topic, ())]
    return tuple(f"{path}." for path in (*paths, *_list_changed_classes(form)))


def _list_changed_classes(form: TermsForm) -> Iterator[str]:
    for kind in form.classes:
        has_own_vote = "majority" in form.varied and not kind.vote.words
        if has_own_vote or (kind.financial and "spending" in form.varied):
            yield f"classes.{kind.id}"


def _name_path(form: TermsForm, path: tuple[str | int, ...]) -> str:
    """Write a path as a reading's `setting` does, with the names of classes and duties for their positions."""
    steps = list(path)
    if path[:1] == ("classes",):
        steps[1] = form.classes[int(path[1])].id
    elif path[:1] == ("duties",):
        steps[1] = form.duties[int(path[1])].name
    return "".join(f"{step}." for step in steps)
