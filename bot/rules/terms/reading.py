"""Turn the raw data of terms of reference into `Terms`: validate it, fill in the blanks and build the rules."""

import json
from collections.abc import Mapping
from dataclasses import fields, replace
from functools import lru_cache
from typing import Any

from pydantic import ValidationError

from bot.rules.days.reminders import Ladder
from bot.rules.facts.conditions import weigh
from bot.rules.facts.problems import Problem, problems_of
from bot.rules.facts.record import EDITION, FIRST_EDITION
from bot.rules.schema.basics import BlankForm, BlankRef, Office
from bot.rules.schema.form import TermsForm
from bot.rules.schema.membership import SeatForm
from bot.rules.terms import blanks as terms_blanks
from bot.rules.terms import building
from bot.rules.terms.blanks import as_chosen, place_in, readings_of
from bot.rules.terms.building import build_supports, weighed
from bot.rules.terms.checking import problems_in
from bot.rules.terms.differences import collect_clauses, select_readings
from bot.rules.terms.parts import Attendee, Blank, DecisionClass, Seat, Terms
from bot.rules.terms.titles import grown, in_all_languages, kind_of, meant, name_problems, names_in, with_names


class TermsError(ValueError):
    """Raised when terms are invalid. It lists all their problems."""

    def __init__(self, problems: tuple[Problem, ...]) -> None:
        """Store at least one problem. The path of a problem with a blank's value starts with "fill"."""
        self.problems = problems
        super().__init__("\n".join(str(problem) for problem in problems))


def read_terms(data: Mapping[str, Any], fill: Mapping[str, object] | None = None, edition: int = EDITION) -> Terms:
    """Build `Terms` from plain data and the values of its blanks. Raise TermsError with every problem found.

    `edition` selects the counting rules, for decisions that opened under earlier ones.
    """
    provided = {name: value for name, value in (fill or {}).items() if value is not None}
    written = form_of(data, provided)
    form = grown(written, provided)
    values = meant(written, form, provided)
    if problems := (*name_problems(form, values), *terms_blanks.fill_problems(form, values)):
        raise TermsError(problems)
    return _assemble(form if edition == FIRST_EDITION else weighed(form), _serialise(data, provided), values, edition)


def form_of(data: Mapping[str, Any], fill: Mapping[str, object]) -> TermsForm:
    """Validate the raw terms and return their model, with the body's chosen readings applied.

    Raise TermsError if they are invalid.
    """
    form = _validate(data)
    chosen = as_chosen(form, data, fill)
    return with_names(form if chosen is data else _validate(chosen))


def _validate(data: Mapping[str, Any]) -> TermsForm:
    try:
        text = json.dumps(data)
    except (TypeError, ValueError) as error:
        raise _as_unreadable(error) from None
    return _validate_json(text)


@lru_cache(maxsize=32)  # Set-up reads the same terms many times for each screen, with different answers.
def _validate_json(text: str) -> TermsForm:
    try:
        form = TermsForm.model_validate_json(text)
    except ValidationError as error:
        raise TermsError(problems_of(error, TermsForm)) from None
    except (TypeError, ValueError) as error:
        raise _as_unreadable(error) from None
    if problems := problems_in(form, json.loads(text)):
        raise TermsError(problems)
    return form


def _as_unreadable(error: Exception) -> TermsError:
    return TermsError((Problem((), f"cannot be read: {error}"),))


def _serialise(data: Mapping[str, Any], fill: Mapping[str, object]) -> bytes:
    values = {name: str(value) if not isinstance(value, int) else value for name, value in fill.items()}
    return json.dumps(
        {"fill": values, "terms": data}, sort_keys=True, ensure_ascii=False, separators=(",", ":")
    ).encode()


def from_canonical(text: bytes, edition: int = EDITION) -> Terms:
    """Rebuild terms from the bytes that `canonical` returned."""
    source = json.loads(text)
    return read_terms(source["terms"], source["fill"], edition)


def _assemble(form: TermsForm, source: bytes, fill: Mapping[str, object], edition: int) -> Terms:
    seats = _build_seats(form, fill)
    ground = _build_ground(form, seats, fill)
    blanks = _blanks(form, ground, fill)
    classes = _build_classes(form, ground, blanks)
    to_meet, to_decide = (
        None if rule is None else building.build_quorum_rule(rule, ground)
        for rule in (form.quorum.to_meet, form.quorum.to_decide)
    )
    by_channel = {
        name: building.build_quorums(channel.quorum, ground)
        for name, channel in form.channels.items()
        if channel.quorum is not None
    }
    return Terms(
        **{name: getattr(form, name) for name in _AS_WRITTEN},
        seats=tuple(seats.values()),
        attendees=tuple(Attendee(id=a.id, title=a.title, organisation=a.organisation) for a in form.attendees),
        organisations={entry.id: entry.title for entry in form.organisations},
        offices=ground.offices,
        quorum_to_meet=to_meet,
        quorum_to_decide=to_decide,
        inquorate=form.quorum.without,
        quorums=building.build_quorums(form.quorum, ground),
        quorum_by_channel=by_channel,
        classes=classes,
        supports=build_supports(form, ground),
        ladder=form.ladder.over(Ladder()),
        ladders=_build_ladders(form),
        readings=select_readings(form, readings_of(form, fill)),
        blanks=blanks,
        clauses=collect_clauses(form),
        seat_by_id=seats,
        attendee_ids=frozenset(place.id for place in form.attendees),
        places=frozenset(seats).union(place.id for place in form.attendees),
        voters=frozenset(seat.id for seat in seats.values() if seat.votes),
        units=tuple(sorted(ground.units)),
        weights={} if form.ballots.by is None else ground.unit_weights(form.ballots.by),
        leads={seat.leads: seat.id for seat in seats.values() if seat.leads is not None},
        source_bytes=source,
        edition=edition,
        casting_among=building.among(form.tie.who, "for", ground),
    )


_BUILT = frozenset({"seats", "attendees", "organisations", "offices", "classes", "ladder", "readings", "blanks"})
_AS_WRITTEN = (TermsForm.model_fields.keys() & {field.name for field in fields(Terms)}) - _BUILT
"""A key that `TermsForm` and `Terms` share is copied unchanged, unless `_assemble` builds it."""


def _build_seats(form: TermsForm, fill: Mapping[str, object]) -> dict[str, Seat]:
    held: dict[str, Office] = {}
    for office in form.offices:
        seat = office.seat if isinstance(office.seat, str) else fill.get(office.seat.blank)
        if seat is not None:
            held[str(seat)] = office.office
    return {seat.id: _seat(seat, held.get(seat.id), fill) for seat in form.seats}


def _seat(form: SeatForm, office: Office | None, fill: Mapping[str, object]) -> Seat:
    organisations = tuple(name for ref in form.organisations for name in terms_blanks.organisation_named(ref, fill))
    votes = bool(terms_blanks.organisation_named(form.votes, fill)) if isinstance(form.votes, BlankRef) else form.votes
    return Seat(
        id=form.id,
        title=form.title,
        organisations=organisations,
        votes=votes,
        office=office,
        classes=form.classes,
        leads=form.leads,
        chair_of=form.chair_of,
        named=form.each is not None and bool(names_in(fill.get(form.each.blank))),
        kind=kind_of(form),
        is_unnumbered=form.first_unnumbered and bool(kind_of(form)),
    )


def _build_ground(form: TermsForm, seats: Mapping[str, Seat], fill: Mapping[str, object]) -> building.Ground:
    offices: dict[Office, tuple[str, ...]] = {}
    for office in form.offices:
        seat = office.seat if isinstance(office.seat, str) else fill.get(office.seat.blank)
        offices[office.office] = (*offices.get(office.office, ()), *(() if seat is None else (str(seat),)))
    voting = [seat for seat in seats.values() if seat.votes]
    by_organisation = form.ballots.unit == "organisation"
    units = (seat.organisation if by_organisation else seat.id for seat in voting)
    return building.Ground(
        seats=seats,
        offices=offices,
        units=frozenset(unit for unit in units if unit is not None),
        by_organisation=by_organisation,
        by=form.ballots.by,
        numbers={name: value for name, value in fill.items() if isinstance(value, int)},
        organisations={organisation.id: organisation for organisation in form.organisations},
        weights={entry.id: entry.weights for entry in form.seats},
        not_asked=frozenset(b.name for b in form.blanks if b.while_open == "not-asked" and b.name not in fill),
    )


def _blanks(form: TermsForm, ground: building.Ground, fill: Mapping[str, object]) -> tuple[Blank, ...]:
    blanks: list[Blank] = []
    problems: list[Problem] = []
    for written in form.blanks:
        blank = Blank(
            name=written.name,
            clause=written.clause,
            question=written.question,
            kind=written.kind,
            proposed=_propose_number(form, written, ground),
            value=terms_blanks.filled(written, fill),
            optional=written.optional or written.kind == "choice",
            answers={answer.name: in_all_languages(answer.title, form.titles) for answer in written.answers},
            no_preset=written.no_preset,
        )
        blanks.append(blank)
        plain = any(kind.id == written.confirms and terms_blanks.counts_votes(kind.vote.rule) for kind in form.classes)
        votes = sum(ground.unit_weights(ground.by).values()) if ground.by else len(ground.units)
        problems += terms_blanks.confirmed(blank, written, votes if plain else len(form.seats), plain=plain)
    if problems:
        raise TermsError(tuple(problems))
    return tuple(blanks)


def _build_classes(form: TermsForm, ground: building.Ground, blanks: tuple[Blank, ...]) -> dict[str, DecisionClass]:
    own = terms_blanks.own_numbers(form, blanks)
    everywhere = {blank.name for blank in form.blanks if blank.every_channel}
    classes = {kind.id: building.build_class(kind, ground, own.get(kind.id)) for kind in form.classes}
    return classes | {name: replace(classes[name], vote_by_channel={}) for name in own if own[name] in everywhere}


def _propose_number(form: TermsForm, blank: BlankForm, ground: building.Ground) -> int | None:
    """Return the number that the terms imply for a blank at full strength, or None if they imply none."""
    if blank.confirms == "members":
        return len(form.seats)
    rules = {kind.id: kind.vote for kind in form.classes}
    rule = form.quorum.to_meet if blank.confirms == "quorum" else rules.get(blank.confirms)
    if rule is None:
        return None
    bare = replace(ground, not_asked=ground.not_asked | {blank.name})
    sets = building.full_strength(ground)
    condition = building.build_rule(rule, bare).condition
    deciding = weigh(condition, sets, "present" if blank.confirms == "quorum" else "for").deciding
    return None if deciding is None else deciding.needed


def _build_ladders(form: TermsForm) -> dict[str, Ladder]:
    usual = form.ladder.over(Ladder())
    return {name: ladder.over(usual.as_default_for(name)) for name, ladder in form.ladder.of.items()} | {
        duty.name: duty.ladder.over(usual.as_default_for(duty.name)) for duty in form.duties
    }


def in_edition(terms: Terms, edition: int) -> Terms:
    """Return the terms as read under this edition of the counting rules. Only weighted votes are affected."""
    return terms if terms.ballots.by is None or terms.edition == edition else _reread(terms, edition)


@lru_cache(maxsize=64)
def _reread(terms: Terms, edition: int) -> Terms:
    return from_canonical(terms.source_bytes, edition)


def proposed(data: Mapping[str, Any], fill: Mapping[str, object]) -> dict[str, int]:
    """Return the numbers that the terms propose for their blanks, given the other values in `fill`.

    Return an empty mapping if the terms cannot be read.
    """
    try:
        confirming = {blank.name for blank in read_terms(data).blanks if blank.proposed is not None}
        terms = read_terms(data, {name: value for name, value in fill.items() if name not in confirming})
    except TermsError:
        return {}
    return {blank.name: blank.proposed for blank in terms.blanks if blank.proposed is not None}


def following(then: Mapping[str, int], now: Mapping[str, int], fill: Mapping[str, object]) -> dict[str, object]:
    """Return `fill`, with each number that only confirmed the old proposal replaced by the new proposal.

    `then` and `now` are the results of `proposed` for the old and the new terms.
    """
    return {name: now[name] if name in now and value == then.get(name) else value for name, value in fill.items()}


def fitting(data: Mapping[str, Any], fill: Mapping[str, object]) -> dict[str, object]:
    """Return the values in `fill`, given for other terms, that are also valid for the terms in `data`."""
    blanks: set[str] = set()
    try:
        blanks = {blank.name for blank in read_terms(data).blanks}
        known = {name: value for name, value in fill.items() if name in blanks}
        read_terms(data, known)
    except TermsError as error:
        wrong = {str(problem.path[1]) for problem in error.problems if problem.path[:1] == ("fill",)}
        return {name: value for name, value in fill.items() if name in blanks and name not in wrong}
    return known


def answer_faults(data: Mapping[str, Any]) -> tuple[Problem, ...]:
    """Return the problems with `choice` answers that would make otherwise valid terms unreadable if chosen."""
    problems = []
    for at, blank in enumerate(data.get("blanks") or ()):
        for number, answer in enumerate(blank.get("answers") or ()):
            path = ("blanks", at, "answers", number, "instead")
            settings = answer.get("instead") or {}
            nowhere = [
                setting for setting in settings if not isinstance(place_in(data, setting.split(".")[:-1]), Mapping)
            ]
            problems += [Problem(path, "does not match anything in this file", setting) for setting in nowhere]
            try:
                read_terms(data, {blank["name"]: answer["name"]})
            except TermsError as error:
                problems += [
                    Problem(path, problem.message, problem.where or problem.value, problem.near)
                    for problem in error.problems
                ]
    return tuple(problems)
