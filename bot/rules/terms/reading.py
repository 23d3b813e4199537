"""Reads a body's terms of reference: checks them, fills their blanks, and makes them ready to be applied."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import fields, replace
from typing import Any

from pydantic import ValidationError

from bot.rules.days.ladder import Ladder
from bot.rules.facts.conditions import weigh
from bot.rules.facts.problems import Problem, problems_of
from bot.rules.facts.record import EDITION, FIRST_EDITION
from bot.rules.schema.basics import BlankRef, Office
from bot.rules.schema.blank_slots import BlankForm
from bot.rules.schema.form import TermsForm
from bot.rules.schema.slots import SeatForm
from bot.rules.terms import building, filling
from bot.rules.terms.blanks import Blank
from bot.rules.terms.checking import problems_in, said_in
from bot.rules.terms.choosing import as_chosen, readings_of
from bot.rules.terms.growing import grown, kind_of, meant, name_problems, names_in
from bot.rules.terms.parts import Terms
from bot.rules.terms.seats import Attendee, Seat
from bot.rules.terms.supporting import build_supports
from bot.rules.terms.titles import in_all_languages, with_names
from bot.rules.terms.weighing import weighed


class TermsError(ValueError):
    """Terms that cannot be applied: everything that is wrong with them, at once."""

    def __init__(self, problems: tuple[Problem, ...]) -> None:
        """`problems`: at least one. Where a value that fills a blank is wrong, the path begins with "fill"."""
        self.problems = problems
        super().__init__("\n".join(str(problem) for problem in problems))


def read_terms(data: Mapping[str, Any], fill: Mapping[str, object] | None = None, edition: int = EDITION) -> Terms:
    """Terms from their data (text, whole numbers, true, false, lists, mappings). TermsError says all that is wrong.

    `edition`: by which rules of counting, for what was opened under earlier ones.
    """
    given = {name: value for name, value in (fill or {}).items() if value is not None}
    bare = form_of(data, given)
    form = grown(bare, given)
    values = meant(bare, form, given)
    if problems := (*name_problems(form, values), *filling.fill_problems(form, values)):
        raise TermsError(problems)
    return _assemble(form if edition == FIRST_EDITION else weighed(form), _source(data, given), values, edition)


def form_of(data: Mapping[str, Any], fill: Mapping[str, object]) -> TermsForm:
    """The form as it is written, with the readings that the body has chosen. TermsError says what is wrong with it."""
    form = _checked(data)
    read = as_chosen(form, data, fill)
    return with_names(form if read is data else _checked(read))


def _checked(data: Mapping[str, Any]) -> TermsForm:
    try:
        form = TermsForm.model_validate_json(json.dumps(data))
    except ValidationError as error:
        raise TermsError(problems_of(error, TermsForm)) from None
    except (TypeError, ValueError) as error:
        raise TermsError((Problem((), f"cannot be read: {error}"),)) from None
    if problems := problems_in(form, data):
        raise TermsError(problems)
    return form


def _source(data: Mapping[str, Any], fill: Mapping[str, object]) -> bytes:
    kept = {name: str(value) if not isinstance(value, int) else value for name, value in fill.items()}
    return json.dumps({"fill": kept, "terms": data}, sort_keys=True, ensure_ascii=False, separators=(",", ":")).encode()


def canonical(terms: Terms) -> bytes:
    """Terms with their blanks filled as bytes, always the same for the same terms; `from_canonical` reads them back."""
    return terms.source_bytes


def from_canonical(text: bytes, edition: int = EDITION) -> Terms:
    """The terms whose canonical bytes these are."""
    read = json.loads(text)
    return read_terms(read["terms"], read["fill"], edition)


def _assemble(form: TermsForm, source: bytes, fill: Mapping[str, object], edition: int) -> Terms:
    seats = _seats(form, fill)
    ground = _ground(form, seats, fill)
    blanks = _blanks(form, ground, fill)
    own = filling.own_numbers(form, blanks)
    classes = {one.id: building.build_class(one, ground, own.get(one.id)) for one in form.classes}
    to_meet, to_decide = (
        None if one is None else building.build_rule(one, ground)
        for one in (form.quorum.to_meet, form.quorum.to_decide)
    )
    by_channel = {
        name: building.build_quorums(one.quorum, ground)
        for name, one in form.channels.items()
        if one.quorum is not None
    }
    return Terms(
        **{name: getattr(form, name) for name in _AS_WRITTEN},
        seats=tuple(seats.values()),
        attendees=tuple(Attendee(id=a.id, title=a.title, organisation=a.organisation) for a in form.attendees),
        organisations={one.id: one.title for one in form.organisations},
        offices=ground.offices,
        quorum_to_meet=to_meet,
        quorum_to_decide=to_decide,
        inquorate=form.quorum.without,
        quorums=building.build_quorums(form.quorum, ground),
        quorum_by_channel=by_channel,
        classes=classes,
        supports=build_supports(form, ground),
        ladder=form.ladder.over(Ladder()),
        ladders=_ladders(form),
        readings=readings_of(form, fill),
        blanks=blanks,
        clauses=_clauses(form),
        seat_by_id=seats,
        attendee_ids=frozenset(one.id for one in form.attendees),
        places=frozenset(seats).union(one.id for one in form.attendees),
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


def _seats(form: TermsForm, fill: Mapping[str, object]) -> dict[str, Seat]:
    held: dict[str, Office] = {}
    for office in form.offices:
        seat = office.seat if isinstance(office.seat, str) else fill.get(office.seat.blank)
        if seat is not None:
            held[str(seat)] = office.office
    return {seat.id: _seat(seat, held.get(seat.id), fill) for seat in form.seats}


def _seat(form: SeatForm, office: Office | None, fill: Mapping[str, object]) -> Seat:
    organisations = tuple(name for ref in form.organisations for name in filling.organisation_named(ref, fill))
    votes = bool(filling.organisation_named(form.votes, fill)) if isinstance(form.votes, BlankRef) else form.votes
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
    )


def _ground(form: TermsForm, seats: Mapping[str, Seat], fill: Mapping[str, object]) -> building.Ground:
    offices: dict[Office, tuple[str, ...]] = {}
    for one in form.offices:
        seat = one.seat if isinstance(one.seat, str) else fill.get(one.seat.blank)
        offices[one.office] = (*offices.get(one.office, ()), *(() if seat is None else (str(seat),)))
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
        organisations={one.id: one for one in form.organisations},
        weights={one.id: one.weights for one in form.seats},
        not_asked=frozenset(b.name for b in form.blanks if b.while_open == "not-asked" and b.name not in fill),
    )


def _blanks(form: TermsForm, ground: building.Ground, fill: Mapping[str, object]) -> tuple[Blank, ...]:
    found: list[Blank] = []
    problems: list[Problem] = []
    for one in form.blanks:
        blank = Blank(
            name=one.name,
            clause=one.clause,
            question=one.question,
            kind=one.kind,
            proposed=_proposed(form, one, ground),
            value=filling.filled(one, fill),
            optional=one.optional or one.kind == "choice",
            answers={answer.name: in_all_languages(answer.title, form.titles) for answer in one.answers},
        )
        found.append(blank)
        plain = any(kind.id == one.confirms and filling.counts_votes(kind.vote.rule) for kind in form.classes)
        votes = sum(ground.unit_weights(ground.by).values()) if ground.by else len(ground.units)
        problems += filling.confirmed(blank, one, votes if plain else len(form.seats), plain=plain)
    if problems:
        raise TermsError(tuple(problems))
    return tuple(found)


def _proposed(form: TermsForm, blank: BlankForm, ground: building.Ground) -> int | None:
    """The number that the terms themselves make of a blank, at full strength; None where they make none."""
    if blank.confirms == "members":
        return len(form.seats)
    rules = {one.id: one.vote for one in form.classes}
    rule = form.quorum.to_meet if blank.confirms == "quorum" else rules.get(blank.confirms)
    if rule is None:
        return None
    bare = replace(ground, not_asked=ground.not_asked | {blank.name})
    sets = building.full_strength(ground)
    condition = building.build_rule(rule, bare).condition
    found = weigh(condition, sets, "present" if blank.confirms == "quorum" else "for").deciding
    return None if found is None else found.needed


def _ladders(form: TermsForm) -> dict[str, Ladder]:
    usual = form.ladder.over(Ladder())
    return {name: one.over(usual) for name, one in form.ladder.of.items()} | {
        duty.name: duty.ladder.over(usual) for duty in form.duties
    }


def _clauses(form: TermsForm) -> dict[str, str]:
    quoted: dict[str, dict[str, None]] = {}
    for _, said in said_in(form):
        if said.clause and said.words:
            quoted.setdefault(said.clause, {})[said.words] = None
    return {clause: " … ".join(words) for clause, words in quoted.items()}
