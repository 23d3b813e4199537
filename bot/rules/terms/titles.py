"""Title the parts of the terms, and expand the seats that a body names or numbers itself.

People are not told which numbered copy of a role they hold. Exports keep the plain titles.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping
from itertools import count, islice
from typing import Any, NamedTuple, Self
from unicodedata import normalize
from zlib import crc32

from bot.rules.facts.problems import Path, Problem
from bot.rules.schema.basics import MAX_SEATS
from bot.rules.schema.form import TermsForm
from bot.rules.schema.membership import OrganisationForm, SeatForm
from bot.rules.terms.checking_rules import unknown
from bot.rules.terms.parts import Seat, Terms

_BEARING = ("organisations", "seats", "attendees", "classes", "duties", "guidance")
"""The sections whose entries have a title."""

_EVERYONE = frozenset({"member", "members", "voting-member"})
"""Owners of a task that mean the members, even if a set of identical seats has the same ID."""
_MAX_ID_LENGTH = 60
_SEPARATOR = re.compile(r"[\n;]")
MEMBER = "member"
"""The ID prefix of members that the body adds to those in the model terms."""


class RoleGroup(NamedTuple):
    """Roles that differ only in their number, and the title that they share."""

    title: str
    seats: tuple[str, ...]


def list_numbers(how_many: int, skipped: Iterable[int] = ()) -> list[int]:
    """Return the numbers in the IDs of a role's copies. A committee that became smaller can have skipped some."""
    unused = set(skipped)
    return list(islice((number for number in count(1) if number not in unused), how_many))


def make_copy_id(role: str, number: int, *, first_unnumbered: bool) -> str:
    """Return the ID of a role's copy. The first can keep the ID that it had while it was the only one."""
    return role if first_unnumbered and number == 1 else f"{role}-{number}"


def list_copy_ids(entry: Mapping[str, Any]) -> dict[int, str]:
    """Return the ID of each copy of a numbered role in a terms file, by its number."""
    numbers = list_numbers(entry["number"], entry.get("skipped_numbers", ()))
    is_kept = entry.get("first_unnumbered", False)
    return {number: make_copy_id(entry["id"], number, first_unnumbered=is_kept) for number in numbers}


def group_roles(terms: Terms) -> tuple[RoleGroup, ...]:
    """Return the members' roles in order, with interchangeable ones together. Any other role is a group of one."""
    groups: dict[tuple[str, bool], list[Seat]] = {}
    for seat in terms.seats:
        is_copy = bool(seat.kind) and seat.office is None
        groups.setdefault((seat.role if is_copy else seat.id, is_copy), []).append(seat)
    return tuple(RoleGroup(seats[0].shown_title, tuple(seat.id for seat in seats)) for seats in groups.values())


def find_role_group(terms: Terms, place: str) -> RoleGroup | None:
    """Return the group that a member's role is in, or None for an attendee's role or an unknown one."""
    return next((group for group in group_roles(terms) if place in group.seats), None)


class Title(str):
    """A string, such as a title or a proposal's text, that carries its translations.

    It compares, hashes and serialises as the original string.
    """

    __slots__ = ("elsewhere",)
    elsewhere: Mapping[str, str]

    def __new__(cls, title: str, elsewhere: Mapping[str, str] | None = None) -> Self:
        """Create a title. `elsewhere` holds its translations by language, and is restored afterwards on a copy."""
        instance = super().__new__(cls, title)
        instance.elsewhere = elsewhere or {}
        return instance

    def __str__(self) -> str:
        """Return the title itself and not a copy, so that `str()` keeps the translations."""
        return self

    def within(self, language: str) -> str:
        """Return the translation into a language, or the original text if there is none."""
        return self.elsewhere.get(language, str.__str__(self))


def each(text: str, change: Callable[..., str], *more: str) -> str:
    """Apply `change` to the text and, if it is a `Title`, to each translation. `more` holds extra arguments."""
    if not isinstance(text, Title):
        return change(text, *more)
    return Title(change(text, *more), {language: change(name, *more) for language, name in text.elsewhere.items()})


def elsewhere_of(text: str) -> Mapping[str, str]:
    """Return a text's translations by language. A plain string has none."""
    return text.elsewhere if isinstance(text, Title) else {}


def names_of(text: str) -> tuple[str, ...]:
    """Return a text followed by any translations that it carries."""
    return (text, *text.elsewhere.values()) if isinstance(text, Title) else (text,)


def titled(terms: Terms, text: str) -> str:
    """Reattach the terms' translations to a title that was stored as a plain string."""
    return in_all_languages(text, terms.titles)


def with_names(form: TermsForm) -> TermsForm:
    """Return the terms with translations attached to every title."""
    if not form.titles:
        return form
    parts = {
        slot: tuple(
            entry.model_copy(update={"title": in_all_languages(entry.title, form.titles)})
            for entry in getattr(form, slot)
        )
        for slot in _BEARING
    }
    return form.model_copy(update={"title": in_all_languages(form.title, form.titles), **parts})


def title_problems(form: TermsForm) -> Iterator[Problem]:
    """Yield a problem for each translation of a title that does not appear in the terms."""
    known = {form.title, *form.meetings.kinds, *(entry.title for slot in _BEARING for entry in getattr(form, slot))}
    known |= {answer.title for blank in form.blanks for answer in blank.answers}
    known |= {duty.agenda for duty in form.duties}
    known |= {seat.each.title for seat in form.seats if seat.each is not None}
    for language, names in form.titles.items():
        for title in names:
            yield from unknown(("titles", language, title), title, known, "title")


def in_all_languages(text: str, titles: Mapping[str, Mapping[str, str]]) -> str:
    """Return the text as a `Title` with its translations from `titles`, or unchanged if it has none."""
    elsewhere = {language: names[text] for language, names in titles.items() if text in names}
    return Title(text, elsewhere) if elsewhere else text


def label_seats(terms: Terms) -> dict[str, str]:
    """Map each member's role to its title, followed by its organisations if a different role has that title too."""
    uses = Counter(group.title for group in group_roles(terms))
    labels = {}
    for seat in terms.seats:
        homes = " + ".join(terms.organisations[name] for name in seat.organisations)
        labels[seat.id] = (
            each(seat.shown_title, "{} / {}".format, homes)
            if homes and uses[seat.shown_title] > 1
            else seat.shown_title
        )
    return labels


def names_in(value: object) -> tuple[str, ...]:
    """Split a blank's value into names, at line breaks and semicolons."""
    return tuple(name for part in _SEPARATOR.split(str(value or "")) if (name := " ".join(part.split())))


def grown(form: TermsForm, fill: Mapping[str, object]) -> TermsForm:
    """Return the terms with numbered and named seats expanded, and extra members added.

    A seat for which no names were given stays a single seat.
    """
    seats = [expanded for seat in form.seats for expanded in _expand_seat(form, seat, fill)]
    organisations = {entry.id: entry for entry in form.organisations}
    if form.more_members is not None:
        seats += [_build_member(form, name, organisations) for name in names_in(fill.get(form.more_members.blank))]
    if len(seats) == len(form.seats):
        return form
    return form.model_copy(update={"seats": tuple(seats), "organisations": tuple(organisations.values())})


def meant(form: TermsForm, whole: TermsForm, fill: Mapping[str, object]) -> dict[str, object]:
    """Return `fill`, with each reference to a seat that was expanded replaced by the first of its seats.

    `form` is the terms as written, and `whole` is the result of `grown`.
    """
    known, kinds = {seat.id for seat in whole.seats}, {blank.name: blank.kind for blank in form.blanks}
    several = {seat.id: _expand_seat(form, seat, fill)[0].id for seat in form.seats if seat.id not in known}
    return {
        name: several.get(str(value), value) if kinds.get(name) == "seat" else value for name, value in fill.items()
    }


def name_problems(whole: TermsForm, fill: Mapping[str, object]) -> Iterator[Problem]:
    """Yield a problem for each name entered twice in a blank, and for more seats than a body can have."""
    blanks = {seat.each.blank for seat in whole.seats if seat.each is not None}
    blanks |= {whole.more_members.blank} if whole.more_members is not None else set()
    for blank in sorted(blanks):
        names = names_in(fill.get(blank))
        ids = [_make_id("", name) for name in names]
        occurrences = Counter(ids)
        for name, ident in zip(names, ids, strict=True):
            if occurrences[ident] > 1:
                yield Problem(("fill", blank), "appears twice", name)
    if len(whole.seats) > MAX_SEATS:
        yield Problem(("seats",), f"has more than {MAX_SEATS} members", str(len(whole.seats)))


def _expand_seat(form: TermsForm, seat: SeatForm, fill: Mapping[str, object]) -> tuple[SeatForm, ...]:
    """Expand a seat into its numbered copies, or into one seat per name. Named seats share an organisation's vote."""
    if seat.number is not None and seat.number > 1:
        return tuple(_number_seat(seat, number) for number in list_numbers(seat.number, seat.skipped_numbers))
    names = names_in(fill.get(seat.each.blank)) if seat.each is not None else ()
    if seat.each is None or not names:
        return (seat,)
    title = in_all_languages(seat.each.title, form.titles)
    leads = seat.leads if len(names) == 1 else None
    titles = (each(title, "{} ({})".format, name) for name in names)
    return tuple(
        seat.model_copy(update={"id": _make_id(seat.id, name), "title": titled, "leads": leads})
        for name, titled in zip(names, titles, strict=True)
    )


def _number_seat(seat: SeatForm, number: int) -> SeatForm:
    """Return a numbered copy of a seat."""
    title = each(seat.title, "{} {}".format, str(number))
    ident = make_copy_id(seat.id, number, first_unnumbered=seat.first_unnumbered)
    return seat.model_copy(update={"id": ident, "title": title, "first_unnumbered": ident == seat.id})


def kind_of(seat: SeatForm) -> str:
    """Return the shared title of a numbered seat, such as "Member" for "Member 2", or "" for any other seat."""
    return each(seat.title, _strip_number) if seat.number is not None and seat.number > 1 else ""


def _strip_number(title: str) -> str:
    return title.rpartition(" ")[0]


def _build_member(form: TermsForm, name: str, organisations: dict[str, OrganisationForm]) -> SeatForm:
    """Build the seat of an extra member from "title, organisation".

    If organisations vote, the member shares their organisation's vote. An unknown organisation is added to
    `organisations` and gets a vote. A member with no organisation has none.
    """
    seat = SeatForm(id=_make_id(MEMBER, name), title=name)
    if form.ballots.unit != "organisation":
        return seat
    title, _, home = name.rpartition(", ")
    if not title:
        return seat.model_copy(update={"votes": False})
    known = next((entry.id for entry in organisations.values() if entry.title.casefold() == home.casefold()), None)
    ident = known or _make_id("", home)
    organisations.setdefault(ident, OrganisationForm(id=ident, title=home))
    return seat.model_copy(update={"title": title, "organisations": (ident,)})


def _make_id(base: str, name: str) -> str:
    """Return a stable lower-case ID for a name, prefixed with `base`."""
    plain = normalize("NFKD", name).encode("ascii", "ignore").decode().lower()
    words = re.findall(r"[a-z0-9]+", plain) or [name.encode().hex()]
    slug = "-".join([*([base] if base else []), *words])
    return (
        slug if len(slug) <= _MAX_ID_LENGTH else f"{slug[: _MAX_ID_LENGTH - 9].rstrip('-')}-{crc32(slug.encode()):08x}"
    )


def growth_problems(form: TermsForm) -> Iterator[Problem]:
    """Yield the problems with expandable seats: a missing or wrong blank, or a reference to one from elsewhere."""
    blanks = {blank.name: blank.kind for blank in form.blanks}
    expandable: dict[str, Path] = {
        seat.id: ("seats", at) for at, seat in enumerate(form.seats) if seat.each is not None or (seat.number or 1) > 1
    }
    references: list[tuple[Path, str]] = [
        ((*expandable[seat.id], "each", "blank"), seat.each.blank) for seat in form.seats if seat.each is not None
    ]
    if form.more_members is not None:
        references.append((("more_members", "blank"), form.more_members.blank))
    for path, blank in references:
        yield from unknown(path, blank, blanks, "blank")
        if blanks.get(blank, "names") != "names":
            yield Problem(path, "needs a blank of type names", blank)
    for at, seat in enumerate(form.seats):
        if seat.number is not None and (seat.each is not None or seat.leads is not None):
            yield Problem(("seats", at, "number"), "cannot be combined with each or leads")
    named: list[tuple[Path, object]] = [
        *((("offices", at, "seat"), entry.seat) for at, entry in enumerate(form.offices)),
        *((("meetings", "agenda", "with_seats", at), seat) for at, seat in enumerate(form.meetings.agenda.with_seats)),
        *((("duties", at, "owner"), duty.owner) for at, duty in enumerate(form.duties) if duty.owner not in _EVERYONE),
    ]
    for path, name in named:
        if isinstance(name, str) and name in expandable:
            yield Problem(path, "can become several roles, so other entries cannot refer to it", name)
