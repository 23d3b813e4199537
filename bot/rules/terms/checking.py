"""Check that the parts of written terms fit together: every name exists and every condition makes sense."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import chain, islice
from typing import Any
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from pydantic import BaseModel

from bot.rules.facts.conditions import Op
from bot.rules.facts.problems import MAX_PROBLEMS, Path, Problem, near
from bot.rules.facts.record import Channel
from bot.rules.parsing.days import read_usual
from bot.rules.parsing.money import STERLING, list_currencies
from bot.rules.schema.basics import BlankRef, Said
from bot.rules.schema.counting import ConditionForm, QuorumForm, RatificationForm, RuleForm, WhoForm
from bot.rules.schema.form import TermsForm
from bot.rules.schema.membership import SeatForm
from bot.rules.terms.blanks import answer_problems, place_in
from bot.rules.terms.building import support_problems, support_rules
from bot.rules.terms.checking_rules import (
    duty_problems,
    parts_of,
    rule_problems,
    unknown,
    weight_problems,
    who_problems,
)
from bot.rules.terms.titles import growth_problems, title_problems


def problems_in(form: TermsForm, data: Mapping[str, Any]) -> tuple[Problem, ...]:
    """Return the inconsistencies in terms that have already passed schema validation, up to `MAX_PROBLEMS`."""
    rules = (problem for path, rule in rules_of(form) for problem in rule_problems(form, path, rule))
    places = (
        _check_unique_names(form),
        title_problems(form),
        _check_seats(form),
        _check_offices(form),
        _check_blanks(form),
        _check_unchecked(form),
    )
    named = (growth_problems(form), answer_problems(form), group_problems(form), support_problems(form))
    problems = chain(
        *places,
        *named,
        _check_readings(form, data),
        _check_sections(form),
        duty_problems(form),
        putting_problems(form),
        _check_bands(form),
        _check_special(form),
        rules,
    )
    return tuple(islice(problems, MAX_PROBLEMS))


def rules_of(form: TermsForm) -> Iterator[tuple[Path, RuleForm]]:
    """Yield every rule in the terms that has a condition, with its path."""
    yield from _list_quorum_rules(("quorum",), form.quorum)
    for index, kind in enumerate(form.classes):
        yield ("classes", index, "vote"), kind.vote
        for channel, rule in kind.vote_by_channel.items():
            yield ("classes", index, "vote_by_channel", channel.value), rule
        yield from _list_quorum_rules(("classes", index, "quorum"), kind.quorum)
    for name, settings in form.channels.items():
        yield from _list_quorum_rules(("channels", name.value, "quorum"), settings.quorum)
    yield from ((path, rule) for _, path, rule in support_rules(form))


def _list_quorum_rules(path: Path, form: QuorumForm | None) -> Iterator[tuple[Path, RuleForm]]:
    if form is None:
        return
    for name in ("to_meet", "to_decide", "to_go_on", "fallback"):
        rule: RuleForm | None = getattr(form, name)
        if rule is not None:
            yield (*path, name), rule
    if form.fallback is not None and form.fallback.vote is not None:
        yield (*path, "fallback", "vote"), form.fallback.vote


def said_in(part: object, path: Path = ()) -> Iterator[tuple[Path, Said]]:
    """Yield every section within `part` that can cite a clause, with its path."""
    if isinstance(part, Said):
        yield path, part
    if isinstance(part, BaseModel):
        fields = type(part).model_fields
        for name, child in part.__dict__.items():
            if child and isinstance(child, _PARTS):  # Most fields are empty, and that is much quicker to test.
                yield from said_in(child, (*path, fields[name].alias or name))
    elif isinstance(part, tuple):
        for index, child in enumerate(part):
            if isinstance(child, _PARTS):
                yield from said_in(child, (*path, index))
    elif isinstance(part, dict):
        for key, child in part.items():
            yield from said_in(child, (*path, str(key)))


_PARTS = (BaseModel, tuple, dict)
"""The types that can contain a section that cites a clause."""


def _check_unique_names(form: TermsForm) -> Iterator[Problem]:
    people = [(("seats", i, "id"), seat.id) for i, seat in enumerate(form.seats)]
    people += [(("attendees", i, "id"), place.id) for i, place in enumerate(form.attendees)]
    groups: Sequence[Sequence[tuple[Path, str]]] = (
        people,
        [(("organisations", i, "id"), entry.id) for i, entry in enumerate(form.organisations)],
        [(("classes", i, "id"), entry.id) for i, entry in enumerate(form.classes)],
        [(("blanks", i, "name"), entry.name) for i, entry in enumerate(form.blanks)],
        [(("readings", i, "name"), entry.name) for i, entry in enumerate(form.readings)],
        [(("duties", i, "name"), entry.name) for i, entry in enumerate(form.duties)],
    )
    for group in groups:
        seen: set[str] = set()
        for path, name in group:
            if name in seen:
                yield Problem(path, "appears twice", name)
            seen.add(name)


def _check_seats(form: TermsForm) -> Iterator[Problem]:
    organisations = [organisation.id for organisation in form.organisations]
    led: set[str] = set()
    for index, seat in enumerate(form.seats):
        path: Path = ("seats", index)
        for place, name in enumerate(seat.organisations):
            if isinstance(name, str):
                yield from unknown((*path, "organisations", place), name, organisations, "organisation")
        if form.ballots.unit == "organisation" and seat.votes is True and len(seat.organisations) != 1:
            message = "has a vote, so it must belong to exactly one organisation"
            yield Problem(path, message, seat.id)
        if seat.leads is not None:
            yield from _check_lead(path, seat, led)
            led.add(seat.leads)


def _check_lead(path: Path, seat: SeatForm, led: set[str]) -> Iterator[Problem]:
    if seat.leads in led:
        yield Problem((*path, "leads"), "already has a lead", seat.leads or "")
    if seat.leads not in seat.organisations or seat.votes is not True:
        yield Problem(
            (*path, "leads"), "must be this role's organisation, and the role must have a vote", seat.leads or ""
        )


def _check_offices(form: TermsForm) -> Iterator[Problem]:
    for index, office in enumerate(form.offices):
        if isinstance(office.seat, str):
            yield from unknown(("offices", index, "seat"), office.seat, (seat.id for seat in form.seats), "role")
        if office.apart_from is not None and office.apart_from not in {entry.office for entry in form.offices}:
            where: Path = ("offices", index, "apart_from")
            yield Problem(where, "is not held by any role", office.apart_from.value)


def _check_blanks(form: TermsForm) -> Iterator[Problem]:
    declared = {blank.name: blank for blank in form.blanks}
    uses: list[tuple[Path, object, str]] = []
    for i, seat in enumerate(form.seats):
        uses += [(("seats", i, "organisations"), reference, "organisation") for reference in seat.organisations]
        uses.append((("seats", i, "votes"), seat.votes, "organisation"))
    uses += [(("offices", i, "seat"), office.seat, "seat") for i, office in enumerate(form.offices)]
    if form.meetings.rhythm is not None:
        uses.append((("meetings", "rhythm", "day"), form.meetings.rhythm.day, "text"))
    for path, rule in rules_of(form):
        uses += [(place, threshold, "number") for place, threshold in _list_thresholds(rule.rule, (*path, "rule"))]
    for path, use, kind in uses:
        if isinstance(use, BlankRef):
            yield from unknown(path, use.blank, declared, "blank")
            if use.blank in declared and declared[use.blank].kind != kind:
                yield Problem(path, f"needs a blank of type {kind}", use.blank)
    targets = ("", "members", "quorum", *(decision_class.id for decision_class in form.classes))
    for i, blank in enumerate(form.blanks):
        if blank.confirms not in targets:
            near_miss = near(blank.confirms, targets)
            yield Problem(("blanks", i, "confirms"), "has no number", blank.confirms, near_miss)


def _list_thresholds(form: ConditionForm, path: Path) -> Iterator[tuple[Path, object]]:
    yield from (((*path, op.value), getattr(form, op.value)) for op in Op)
    for step, part in parts_of(form):
        yield from _list_thresholds(part, (*path, *step))


def _check_unchecked(form: TermsForm) -> Iterator[Problem]:
    """A rule that could never be asked about must not look as if it were enforced."""
    for at, rule in enumerate(form.unchecked):
        if any(earlier.id == rule.id for earlier in form.unchecked[:at]):
            yield Problem(("unchecked", at, "id"), "appears twice", rule.id)
        if rule.of_class is not None:
            yield from unknown(
                ("unchecked", at, "of_class"), rule.of_class, [kind.id for kind in form.classes], "class"
            )
        if rule.confirmed_by is not None:
            seats = [seat.id for seat in form.seats if seat.each is None and (seat.number or 1) == 1]
            yield from unknown(("unchecked", at, "confirmed_by"), rule.confirmed_by, seats, "role")
        if rule.applies == "spending" and not any(kind.financial for kind in form.classes):
            yield Problem(("unchecked", at, "applies"), "needs a class with financial: true")


def _check_readings(form: TermsForm, data: Mapping[str, Any]) -> Iterator[Problem]:
    names = [reading.name for reading in form.readings]
    for path, section in said_in(form):
        if section.reading:
            yield from unknown((*path, "reading"), section.reading, names, "reading")
    for index, reading in enumerate(form.readings):
        if reading.setting and not _is_known_setting(reading.setting, data):
            yield Problem(("readings", index, "setting"), "does not match anything in this file", reading.setting)


def _is_known_setting(setting: str, data: Mapping[str, Any]) -> bool:
    return setting in TermsForm.model_fields or place_in(data, setting.split(".")) is not None


def _check_sections(form: TermsForm) -> Iterator[Problem]:
    try:
        ZoneInfo(form.time_zone)
    except ZoneInfoNotFoundError, ValueError, OSError:
        yield Problem(("time_zone",), "is not a time zone such as Europe/London", form.time_zone)
    if form.currency != STERLING and form.currency not in list_currencies():
        yield Problem(("currency",), "is not the code of a currency with two decimal places", form.currency)
    yield from _check_quorum(("quorum",), form.quorum, form.ratification)
    if form.ballots.by is not None:
        seats = form.ballots.unit == "seat"
        yield from weight_problems(form, ("ballots", "by"), form.ballots.by, seats=seats)
    for index, kind in enumerate(form.classes):
        if kind.needs_signature and form.signature is None:
            yield Problem(("classes", index), "needs a signature, but there is no signature section", kind.id)
        if kind.quorum is not None:
            yield from _check_quorum(("classes", index, "quorum"), kind.quorum, form.ratification)
        if (kind.ratification_only or kind.needs_ratification) and form.ratification is None:
            yield Problem(("classes", index), "needs ratification, but there is no ratification section", kind.id)
    known = [seat.id for seat in form.seats]
    for index, name in enumerate(form.meetings.agenda.with_seats):
        if name not in known:
            yield Problem(("meetings", "agenda", "with_seats", index), "is not a role", name, near(name, known))
    yield from _check_rhythm(form)
    yield from _check_channels(form)


def _check_bands(form: TermsForm) -> Iterator[Problem]:
    """Yield the problems that would leave some cost with no spending class, or with two bands."""
    spending = [
        kind for kind in form.classes if kind.financial and not (kind.ratification_only or kind.needs_plan_line)
    ]
    costs = [kind.cost for kind in form.classes]
    for index, kind in enumerate(form.classes):
        path: Path = ("classes", index, "cost")
        if kind.cost is None:
            continue
        if kind not in spending:
            yield Problem(path, "is allowed only on a spending class that does not rely on the plan")
        elif kind.cost in costs[:index]:
            yield Problem(path, "is the same as the cost of an earlier class")
        elif all(other.cost is not None for other in spending):
            yield Problem(path, "needs a spending class without a cost, for smaller amounts")


def _check_special(form: TermsForm) -> Iterator[Problem]:
    """Yield the settings that would let special business avoid its majority, or the rules for spending."""
    keys = ("financial", "ratification_only", "silence", "consensus", "quorum", "voters")
    for index, kind in enumerate(form.classes):
        for key in (key for key in keys if kind.special and getattr(kind, key)):
            yield Problem(("classes", index, key), "cannot be combined with special")


def _check_rhythm(form: TermsForm) -> Iterator[Problem]:
    rhythm = form.meetings.rhythm
    if rhythm is None:
        return
    kinds, path = form.meetings.kinds, ("meetings", "rhythm")
    if rhythm.kind not in kinds:
        yield Problem((*path, "kind"), "is not a type of meeting", rhythm.kind, near(rhythm.kind, kinds))
    if isinstance(rhythm.day, str) and read_usual(rhythm.day) is None:
        yield Problem((*path, "day"), "must name one day, such as thursday, second-tuesday or last-friday", rhythm.day)


def _check_quorum(path: Path, form: QuorumForm, ratification: RatificationForm | None) -> Iterator[Problem]:
    has_quorum = form.to_meet is not None or form.to_decide is not None
    if has_quorum is (form.none is not None):
        yield Problem(path, "must have to_meet, to_decide or none")
    if form.to_go_on is not None and not has_quorum:
        yield Problem((*path, "to_go_on"), "needs a quorum to start with: to_meet or to_decide")
    if form.fallback is not None and form.fallback.needs_ratification and ratification is None:
        yield Problem((*path, "fallback"), "needs ratification, but there is no ratification section")


def _check_channels(form: TermsForm) -> Iterator[Problem]:
    for channel, settings in form.channels.items():
        path: Path = ("channels", channel.value)
        misplaced = (
            name for name in ("discussion", "amended") if getattr(settings, name) and channel is not Channel.REMOTE
        )
        yield from (Problem((*path, name), "is allowed only under channels.remote") for name in misplaced)
        if settings.vice_chair_if_away and channel is not Channel.URGENT:
            yield Problem((*path, "vice_chair_if_away"), "is allowed only under channels.urgent")
        if settings.allowed:
            if not settings.opened_by:
                yield Problem(path, "must say who can start a decision")
            if settings.alone is not (channel is Channel.URGENT):
                yield Problem((*path, "alone"), "must be true for urgent, and only there")
            if settings.quorum is not None:
                yield from _check_quorum((*path, "quorum"), settings.quorum, form.ratification)
            early = settings.early_close
            if early is not None and early.when == "outcome-certain" and form.ballots.may_change:
                yield Problem(
                    (*path, "early_close", "when"), "cannot be used while votes can be changed (may_change: true)"
                )
            if settings.needs_ratification and form.ratification is None:
                yield Problem(path, "needs ratification, but there is no ratification section")


def putting_problems(form: TermsForm) -> Iterator[Problem]:
    """Yield the problems with putting matters: unknown kinds of meeting or classes, and impossible notice."""
    for index, kind in enumerate(form.classes):
        yield from _check_meeting_kinds(form, ("classes", index, "at_meetings"), kind.at_meetings)
        others = [candidate.id for candidate in form.classes if candidate is not kind]
        if (first := kind.only_after) is not None and first not in others:
            yield Problem(
                ("classes", index, "only_after"), "is not another class of decision", first, near(first, others)
            )
    yield from _check_meeting_kinds(form, ("meetings", "missed_kinds"), form.meetings.missed_kinds)
    for name, meeting in form.meetings.kinds.items():
        least = (
            meeting.hours / 24
            if meeting.hours
            else meeting.days
            if meeting.days is not None
            else (meeting.notice or 0) + 1
        )
        if meeting.at_most_days is not None and meeting.at_most_days < least:
            yield Problem(("meetings", "kinds", name, "at_most_days"), "is less than the notice needed")


def _check_meeting_kinds(form: TermsForm, path: Path, names: tuple[str, ...]) -> Iterator[Problem]:
    known = form.meetings.kinds
    return (Problem(path, "is not a type of meeting", name, near(name, known)) for name in names if name not in known)


def group_problems(form: TermsForm) -> Iterator[Problem]:
    """Yield the problems with the `who` filters for a class's voters, the casting vote and an absent chair."""
    for index, kind in enumerate(form.classes):
        yield from who_problems(form, ("classes", index, "voters"), kind.voters)
    yield from who_problems(form, ("tie", "who"), form.tie.who)
    if form.meetings.chair_absent is not None:
        yield from who_problems(form, ("meetings", "chair_absent", "who"), form.meetings.chair_absent.who)
    if form.ballots.unit == "organisation" and form.tie.who is not None and _is_seat_filter(form.tie.who):
        yield Problem(_TIE, "votes are by organisation, so `who` can list only organisations")


_TIE: Path = ("tie", "who")


def _is_seat_filter(who: WhoForm) -> bool:
    return bool(who.votes is not None or who.office or who.classes or who.seats)
