"""Who must be in the quorum: so many people from some roles or organisations, or someone from each of them."""

from __future__ import annotations

from copy import deepcopy
from typing import TYPE_CHECKING, NamedTuple

from bot.rules.editing.questions import UnfitAnswerError, ask_number, tick
from bot.rules.schema.basics import MAX_SEATS, Office
from bot.rules.terms.labels import label_seats
from bot.rules.terms.offices import is_named_after_office, map_offices

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from bot.rules.editing.questions import Answers, Data, Question, Source
    from bot.rules.terms.parts import Terms
    from bot.rules.terms.seats import Seat

GROUPS = (("needs", "needed"), ("also-needs", "also-needed"))
"""The two questions about each group: who is in it, and how many of them."""
_CHAIR, _EVERY, _ROLE, _ORGANISATION = "chair", "organisations", "role:", "organisation:"
_FIXED = (_CHAIR, _EVERY)
_MAX_OPTIONS = 100


class Group(NamedTuple):
    """Options from the list, and how many people are needed from them. Without a number, it is one from each."""

    options: tuple[str, ...] = ()
    number: int | None = None


Groups = tuple[Group, Group]
NO_GROUPS: Groups = (Group(), Group())


def _map_fixed(source: Source) -> dict[str, Data]:
    """Return the keys of the condition for each option that is not a role or an organisation."""
    return {_CHAIR: {"who": {"office": source.chair_office}}, _EVERY: {"each": "organisation"}}


def _list_seats(source: Source) -> dict[str, list[Seat]]:
    """Return the seats that each option stands for. A role that a blank names can be reached only by organisation."""
    terms = source.terms
    options: dict[str, list[Seat]] = {}
    written = {entry["id"] for entry in source.data["seats"] if "each" not in entry}
    for seat in (seat for seat in terms.seats if seat.role in written):
        if seat.id == terms.chair:
            options[_CHAIR] = [seat]
        if seat.id != terms.chair or not is_named_after_office(terms, seat):
            options.setdefault(_ROLE + seat.role, []).append(seat)
    for name in (entry["id"] for entry in source.data.get("organisations", ())):
        if seats := [seat for seat in terms.seats if name in seat.organisations]:
            options[_ORGANISATION + name] = seats
    return options


def _list_titles(source: Source) -> dict[str, str]:
    labels, options = label_seats(source.terms), _list_seats(source)
    roles = {name: labels[seats[0].id] for name, seats in options.items() if name.startswith(_ROLE)}
    named = (name for name in options if name.startswith(_ORGANISATION))
    return roles | {name: source.terms.organisations[name.removeprefix(_ORGANISATION)] for name in named}


def _read_group(condition: Data, source: Source) -> Group | None:
    """Return the group that a condition of the quorum asks for, or None if it is not one that the form writes."""
    number, who = condition.get("at_least"), condition.get("who", {})
    rest = {key: value for key, value in condition.items() if key not in ("count", "at_least")}
    if condition.get("count") != "present" or not isinstance(number, int) or not number:
        return None
    if fixed := [name for name, keys in _map_fixed(source).items() if keys == rest and number == 1]:
        return Group(tuple(fixed))
    if rest.keys() != {"who"} or who.keys() not in ({"seats"}, {"organisations"}):
        return None
    seats = {name: {seat.role for seat in seats} for name, seats in _list_seats(source).items()}
    if "seats" in who:
        names = [name for name in seats if not name.startswith(_ORGANISATION) and seats[name] <= set(who["seats"])]
        if _CHAIR in names and (role := _ROLE + next(iter(seats[_CHAIR]))) in names:
            names.remove(role if _means_chair(source.terms, set(who["seats"])) else _CHAIR)
        is_whole = {seat for name in names for seat in seats[name]} == set(who["seats"])
    else:
        names = [_ORGANISATION + name for name in who["organisations"]]
        is_whole = seats.keys() >= set(names)
    return Group(tuple(names), None if number == len(names) == 1 else number) if names and is_whole else None


def _means_chair(terms: Terms, roles: set[str]) -> bool:
    """Return whether a list that has the Chair's own role, such as Treasurer, names it for the office.

    It does if it lists just the two officers, or leaves out others who have the same role.
    """
    labels, officers = label_seats(terms), {terms.seat(seat).role for seat in map_offices(terms).values()}
    alike = {seat.role for seat in terms.seats if labels[seat.id] == labels[terms.chair or ""]}
    return (len(officers) > 1 and roles == officers) or not alike <= roles


def add_condition(groups: Groups, condition: Data, source: Source) -> Groups | None:
    """Return the groups with a condition of the quorum added, or None if it is not about a group or there is no room.

    The second group's conditions are written in a list of their own, so that the form shows them where they were put.
    """
    first, second = groups
    if condition.keys() == {"all"}:
        joined: Group | None = second
        for part in condition["all"]:
            joined = joined and _join(joined, _read_group(part, source))
        return joined and (first, joined)
    group = _read_group(condition, source)
    if joined := _join(first, group):
        return joined, second
    return (first, joined) if (joined := _join(second, group)) else None


def _join(group: Group, other: Group | None) -> Group | None:
    """All who are each needed make one group. A group with a number can take no more."""
    if other is None or not group.options:
        return other
    return Group((*group.options, *other.options)) if group.number is None and other.number is None else None


def ask_groups(source: Source, groups: Groups) -> Iterator[Question]:
    titles = _list_titles(source)
    has_organisations = any(seat.organisations for seat in source.terms.seats)
    chosen = {name for group in groups for name in group.options}
    listed = sorted(titles, key=lambda name: name not in chosen)[: _MAX_OPTIONS - len(_FIXED)]
    options = [_CHAIR, *([_EVERY] if has_organisations else []), *(name for name in titles if name in listed)]
    for at, ((who, many), group) in enumerate(zip(GROUPS, groups, strict=True)):
        yield tick(who, group.options, options, titles=titles, optional=True, is_rare=at > 0)
        yield ask_number(many, group.number, is_rare=at > 0)


def build_groups(source: Source, answers: Answers) -> list[Data]:
    """Return the conditions that the answers add to the quorum."""
    first, second = (_build_group(source, answers, who, many) for who, many in GROUPS)
    return [*first, {"all": second}] if second else first


def _build_group(source: Source, answers: Answers, who: str, many: str) -> list[Data]:
    names, number = answers.get_several(who), answers.get_number(many, least=1, most=MAX_SEATS)
    if number is None:
        return [_build_condition(source, [name], 1) for name in names]
    _check_number(source, names, number, many)
    return [_build_condition(source, names, number)]


def _find_members(source: Source, names: Sequence[str]) -> list[Seat]:
    """Return the seats that some options stand for, in the order of the terms."""
    options = _list_seats(source)
    chosen = {seat.id for name in names for seat in options.get(name, ())}
    chosen |= set(source.terms.offices.get(Office(source.chair_office), ())) if _CHAIR in names else set()
    return [seat for seat in source.terms.seats if seat.id in chosen]


def _check_number(source: Source, names: Sequence[str], number: int, question: str) -> None:
    if not names:
        raise UnfitAnswerError(question, "no-group")
    if _EVERY in names and (number > 1 or len(names) > 1):
        raise UnfitAnswerError(question, "every-organisation")
    if _EVERY not in names and number > (most := len(_find_members(source, names))):
        raise UnfitAnswerError(question, "group-too-small", most=most)


def _build_condition(source: Source, names: Sequence[str], number: int) -> Data:
    if len(names) == 1 and names[0] in _FIXED:
        keys = _map_fixed(source)[names[0]]
    elif all(name.startswith(_ORGANISATION) for name in names):
        keys = {"who": {"organisations": [name.removeprefix(_ORGANISATION) for name in names]}}
    else:
        keys = {"who": {"seats": list(dict.fromkeys(seat.role for seat in _find_members(source, names)))}}
    return {"count": "present", **keys, "at_least": number}


def check_roles_kept(source: Source) -> None:
    """Refuse to remove a role that the quorum names, which would change the quorum unnoticed."""
    kept = {entry["id"] for entry in source.data["seats"]}
    named = {role for who in _list_filters(source.data["quorum"]) for role in who["seats"]}
    for seat in source.terms.seats:
        if seat.role in named - kept:
            raise UnfitAnswerError("voters", "role-in-quorum", line=str(seat.shown_title))


def rename_roles(quorum: Data, renamed: Mapping[str, str]) -> Data:
    """Return a quorum that names these roles by their new IDs."""
    quorum = deepcopy(quorum)
    for who in _list_filters(quorum):
        who["seats"] = [renamed.get(role, role) for role in who["seats"]]
    return quorum


def _list_filters(node: object) -> Iterator[Data]:
    """Yield every filter within `node` that lists seats."""
    if isinstance(node, dict) and isinstance(node.get("seats"), list):
        yield node
    elif isinstance(node, dict | list):
        for child in node.values() if isinstance(node, dict) else node:
            yield from _list_filters(child)
