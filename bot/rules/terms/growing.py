"""Seats that a body names itself: one for each cluster or team under one title, and members besides the model's."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from unicodedata import normalize
from zlib import crc32

from bot.rules.facts.problems import Path, Problem
from bot.rules.schema.basics import MAX_SEATS
from bot.rules.schema.form import TermsForm
from bot.rules.schema.slots import OrganisationForm, SeatForm
from bot.rules.terms.checking_rules import unknown
from bot.rules.terms.titles import each, in_all_languages

_MAX_ID_LENGTH = 60
_BETWEEN = re.compile(r"[\n;]")
MEMBER = "member"
"""How the ids of members begin whom the model does not have."""


def names_in(value: object) -> tuple[str, ...]:
    """The names that fill a blank, one a line or with semicolons between them."""
    return tuple(name for one in _BETWEEN.split(str(value or "")) if (name := " ".join(one.split())))


def grown(form: TermsForm, fill: Mapping[str, object]) -> TermsForm:
    """The terms with every seat that the body has named; without a name a seat stays the one that it is."""
    seats = [one for seat in form.seats for one in _several(form, seat, fill)]
    organisations = {one.id: one for one in form.organisations}
    if form.more_members is not None:
        seats += [_member(form, name, organisations) for name in names_in(fill.get(form.more_members.blank))]
    if len(seats) == len(form.seats):
        return form
    return form.model_copy(update={"seats": tuple(seats), "organisations": tuple(organisations.values())})


def meant(form: TermsForm, whole: TermsForm, fill: Mapping[str, object]) -> dict[str, object]:
    """What fills the blanks; where one names a seat that has become several, the first of them is meant."""
    known, kinds = {seat.id for seat in whole.seats}, {blank.name: blank.kind for blank in form.blanks}
    several = {seat.id: _several(form, seat, fill)[0].id for seat in form.seats if seat.id not in known}
    return {
        name: several.get(str(value), value) if kinds.get(name) == "seat" else value for name, value in fill.items()
    }


def name_problems(whole: TermsForm, fill: Mapping[str, object]) -> Iterator[Problem]:
    """Names that stand twice, and more seats than a body can have."""
    blanks = {seat.each.blank for seat in whole.seats if seat.each is not None}
    blanks |= {whole.more_members.blank} if whole.more_members is not None else set()
    for blank in sorted(blanks):
        names = names_in(fill.get(blank))
        ids = [_id("", name) for name in names]
        often = Counter(ids)
        for name, ident in zip(names, ids, strict=True):
            if often[ident] > 1:
                yield Problem(("fill", blank), "appears twice", name)
    if len(whole.seats) > MAX_SEATS:
        yield Problem(("seats",), f"has more than {MAX_SEATS} members", str(len(whole.seats)))


def _several(form: TermsForm, seat: SeatForm, fill: Mapping[str, object]) -> tuple[SeatForm, ...]:
    """A seat for each name, which share the vote of their organisation; the seat itself where there is no name."""
    if seat.number is not None and seat.number > 1:
        return tuple(_numbered(seat, number) for number in range(1, seat.number + 1))
    names = names_in(fill.get(seat.each.blank)) if seat.each is not None else ()
    if seat.each is None or not names:
        return (seat,)
    title = in_all_languages(seat.each.title, form.titles)
    leads = seat.leads if len(names) == 1 else None
    titles = (each(title, "{} ({})".format, name) for name in names)
    return tuple(
        seat.model_copy(update={"id": _id(seat.id, name), "title": titled, "leads": leads})
        for name, titled in zip(names, titles, strict=True)
    )


def _numbered(seat: SeatForm, number: int) -> SeatForm:
    """One of so many seats that the terms do not tell apart."""
    title = each(seat.title, "{} {}".format, str(number))
    return seat.model_copy(update={"id": f"{seat.id}-{number}", "title": title})


def kind_of(seat: SeatForm) -> str:
    """What all of them are called, of one of so many seats; "" for any other."""
    return each(seat.title, _without_number) if seat.number is not None and seat.number > 1 else ""


def _without_number(title: str) -> str:
    return title.rpartition(" ")[0]


def _member(form: TermsForm, name: str, organisations: dict[str, OrganisationForm]) -> SeatForm:
    """One more member, "title, organisation".

    Where organisations vote, the member shares the vote of theirs; a new organisation has one, and without any
    organisation there is none.
    """
    seat = SeatForm(id=_id(MEMBER, name), title=name)
    if form.ballots.unit != "organisation":
        return seat
    title, _, home = name.rpartition(", ")
    if not title:
        return seat.model_copy(update={"votes": False})
    known = next((one.id for one in organisations.values() if one.title.casefold() == home.casefold()), None)
    ident = known or _id("", home)
    organisations.setdefault(ident, OrganisationForm(id=ident, title=home))
    return seat.model_copy(update={"title": title, "organisations": (ident,)})


def _id(base: str, name: str) -> str:
    """An id of small letters, the same for the same name."""
    plain = normalize("NFKD", name).encode("ascii", "ignore").decode().lower()
    words = re.findall(r"[a-z0-9]+", plain) or [name.encode().hex()]
    whole = "-".join([*([base] if base else []), *words])
    return (
        whole
        if len(whole) <= _MAX_ID_LENGTH
        else f"{whole[: _MAX_ID_LENGTH - 9].rstrip('-')}-{crc32(whole.encode()):08x}"
    )


def growth_problems(form: TermsForm) -> Iterator[Problem]:
    """Names without a blank that gives them, and seats that are named elsewhere though they can become several."""
    blanks = {blank.name: blank.kind for blank in form.blanks}
    several: dict[str, Path] = {
        seat.id: ("seats", at) for at, seat in enumerate(form.seats) if seat.each is not None or (seat.number or 1) > 1
    }
    asked: list[tuple[Path, str]] = [
        ((*several[seat.id], "each", "blank"), seat.each.blank) for seat in form.seats if seat.each is not None
    ]
    if form.more_members is not None:
        asked.append((("more_members", "blank"), form.more_members.blank))
    for path, blank in asked:
        yield from unknown(path, blank, blanks, "blank")
        if blanks.get(blank, "names") != "names":
            yield Problem(path, "needs a blank of type names", blank)
    for at, seat in enumerate(form.seats):
        if seat.number is not None and (seat.each is not None or seat.leads is not None):
            yield Problem(("seats", at, "number"), "cannot be combined with each or leads")
    named = [*(one.seat for one in form.offices), *form.meetings.agenda.with_seats, *(one.owner for one in form.duties)]
    for name in several.keys() & {one for one in named if isinstance(one, str)}:
        yield Problem(several[name], "can become several roles, so other entries cannot refer to it", name)
