"""The form for the quorum to decide and to meet: how many, who must be in it, and whether non-voters count."""

from collections.abc import Iterator, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, replace
from typing import Any, NamedTuple, cast

from bot.rules.editing.questions import (
    KEEP,
    NO,
    YES,
    Answers,
    Data,
    Question,
    Source,
    Topic,
    UnfitAnswerError,
    ask_number,
    ask_share,
    ask_whether,
    choose,
    get_comparison,
    name_typed,
    put,
    read_share,
    strip_citation,
    tick,
)
from bot.rules.facts.conditions import counts
from bot.rules.parsing.numbers import Share
from bot.rules.schema.basics import MAX_SEATS, Office
from bot.rules.terms.checking_rules import VOTES_CAST
from bot.rules.terms.offices import is_named_after_office, map_offices
from bot.rules.terms.parts import Seat, Terms
from bot.rules.terms.titles import label_seats

GROUPS = (("needs", "needed"), ("also-needs", "also-needed"))
"""The two questions about each group: who is in it, and how many of them."""
_CHAIR, _EVERY, _ROLE, _ORGANISATION = "chair", "organisations", "role:", "organisation:"
_FIXED = (_CHAIR, _EVERY)
_MAX_OPTIONS = 100

_MEMBERSHIP = ("in_post", "seats")

NEAREST = "nearest-third"
_SHARES = (NO, "quarter", NEAREST, "third", "half", "majority", "two-thirds", "three-quarters", "all")
VOTELESS, ABSTAINERS = "voteless", "abstainers"
_COUNTED: dict[str, Data] = {"organisations": {"who": {"votes": True}, "each_organisation_at_most": 1}}
"""What a plain number counts, under a base that doesn't count people."""
_BASES: dict[str, Data] = {
    "in-post": {"of": "in_post"},
    "seats": {"of": "seats"},
    **{name: {"of": "in_post", "of_who": {"votes": True}, **keys} for name, keys in _COUNTED.items()},
}
_LARGEST = 28
"""A table for the nearest third is compared up to this many members."""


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
            joined = joined and _join_groups(joined, _read_group(part, source))
        return joined and (first, joined)
    group = _read_group(condition, source)
    if joined := _join_groups(first, group):
        return joined, second
    return (first, joined) if (joined := _join_groups(second, group)) else None


def _join_groups(group: Group, other: Group | None) -> Group | None:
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


def _list_counts(node: object) -> Iterator[Data]:
    """Yield each comparison of a quorum that names no role or office. Anyone who is named always counts."""
    if isinstance(node, dict) and node.get("count") in ("present", VOTES_CAST):
        if node.get("who", {}).keys() <= {"votes", "in_person", "organisations"}:
            yield node
    elif isinstance(node, dict | list):
        for child in node.values() if isinstance(node, dict) else node:
            yield from _list_counts(child)


def _is_of_voters(count: Data) -> bool:
    if count["count"] == VOTES_CAST:  # Only the base of its share can include members without a vote.
        return "of" not in count or count.get("of_who") == {"votes": True}
    return count.get("who", {}).get("votes") is True


def read_voteless(quorum: object) -> set[bool]:
    """Return whether members without a vote count in a quorum: both answers if its parts differ, or neither."""
    counts = list(_list_counts(quorum))
    overall = [count for count in counts if "each" not in count and "organisations" not in count.get("who", {})]
    return {not _is_of_voters(count) for count in overall or counts}


def include_voteless(rule: Data) -> Data:
    """Return a rule as it would be if every member counted. A count of organisations is always of those with a vote."""
    rule = deepcopy(rule)
    for count in _list_counts(rule):
        is_whole = "of" not in count or count.get("of_who") == {"votes": True}
        if _is_of_voters(count) and is_whole and "each_organisation_at_most" not in count:
            put(count, "who", {key: value for key, value in count.get("who", {}).items() if key != "votes"})
            count.pop("of_who", None)
    return rule


def exclude_voteless(quorum: object, voting: set[str]) -> None:
    """Make a quorum count only members with a vote, except where it names an organisation that is not `voting`."""
    for count in _list_counts(quorum):
        who = count.get("who", {})
        if "votes" not in who and voting.issuperset(who.get("organisations", ())):
            if count["count"] != VOTES_CAST:
                count["who"] = {**who, "votes": True}
            if count.get("of") in _MEMBERSHIP:
                count["of_who"] = {**count.get("of_who", {}), "votes": True}


def keep_voteless_out(source: Source) -> None:
    """Leave new members without a vote out of every quorum, unless such members already count."""
    data = source.data
    quorums = [part.get("quorum") for part in (data, *data["classes"], *data.get("channels", {}).values())]
    known = {name for seat in source.terms.seats if not seat.votes for name in (seat.id, seat.role)}
    voteless = [seat for seat in data["seats"] if seat.get("votes") is False and "each" not in seat]
    is_added = any(seat["id"] not in known for seat in voteless)
    if is_added and not (known and True in read_voteless(quorums)):
        voters = (seat for seat in data["seats"] if seat not in voteless)
        exclude_voteless(quorums, {name for seat in voters for name in seat.get("organisations", ())})


def is_counting_voteless(terms: Terms) -> bool:
    """Return whether the quorum counts every member without a vote, and not only those whom it names."""
    heads = (count for rule in terms.quorums.rules for count in counts(rule.condition) if count.what == "present")
    return terms.voters != terms.seat_ids and any(count.among in (None, terms.seat_ids) for count in heads)


def has_more_voteless_counted(before: Terms, after: Terms) -> bool:
    """Return whether a change adds members without a vote to a quorum that counts them."""
    return is_counting_voteless(after) and not after.seat_ids - after.voters <= before.seat_ids - before.voters


@dataclass(frozen=True, slots=True)
class _Parts:
    share: Share | str = NO
    base: str = ""
    least: int | None = None
    needs: Groups = NO_GROUPS
    counts_votes: bool = False
    """Whether the share and the number count only those who vote for or against."""


def _read_parts(section: Data | None, source: Source) -> _Parts | None:
    """Return what a quorum is made of, or None if the form can't say it."""
    parts: _Parts | None = _Parts()
    rule = section and include_voteless(section["rule"])
    for condition in () if rule is None else rule.get("all") or [rule]:
        parts = parts and _add_part(parts, strip_citation(condition), source)
    return parts


def _add_part(parts: _Parts, condition: Data, source: Source) -> _Parts | None:
    if needs := add_condition(parts.needs, condition, source):
        return replace(parts, needs=needs)
    counts_votes = condition.get("count") == VOTES_CAST
    if counts_votes is not parts.counts_votes and (parts.share != NO or parts.least is not None):
        return None
    if counts_votes:
        voters = {"who": {"votes": True}} if "each_organisation_at_most" in condition else {}
        condition = {**condition, "count": "present", **voters}
    return _add_amount(replace(parts, counts_votes=counts_votes), condition, source)


def _add_amount(parts: _Parts, condition: Data, source: Source) -> _Parts | None:
    """Add a condition that gives the share or the number."""
    number = condition.get("at_least")
    if isinstance(number, dict):  # A number that only confirms the share says nothing more.
        blank = next(blank for blank in source.terms.blanks if blank.name == number["blank"])
        number = None if blank.value in (None, blank.proposed) else blank.value
    if "at_least" in condition and not isinstance(number, str):
        for base, more in (("", {}), *_COUNTED.items()):
            if _can_count(parts, base) and condition == {"count": "present", "at_least": condition["at_least"], **more}:
                return replace(
                    parts, least=max(cast("int | None", number) or 0, parts.least or 0) or None, base=parts.base or base
                )
    shares: dict[Share | str, Data] = {own: {**own.comparison}} if (own := read_share(condition)) else {}
    if least := _read_nearest(condition.get("table", ())):
        shares[NEAREST] = {"at_least": "table", "table": condition["table"]}
    for share, comparison in shares.items() if parts.share == NO else ():
        for base, more in _BASES.items():
            if (
                condition == {"count": "present", **comparison, **more}
                and parts.base in ("", base)
                and _can_count(parts, base)
            ):
                return replace(parts, share=share, base=base, least=least if least > 1 else parts.least)
    return None


def _can_count(parts: _Parts, base: str) -> bool:
    """The form has one base, so it can't count both people and organisations."""
    is_first = parts.share == NO and parts.least is None
    return is_first or (base == "organisations") is (parts.base == "organisations")


def _read_nearest(table: list[Data]) -> int:
    """Return the smallest number in a table that gives the nearest to a third, or 0 for any other table."""
    sizes = range(1, _LARGEST + 1) if table else ()
    numbers = {size: next((row["number"] for row in table if size <= row.get("up_to", size)), 0) for size in sizes}
    is_nearest = all(number == max(numbers[1], round(size / 3)) for size, number in numbers.items())
    return int(numbers[1]) if numbers and is_nearest else 0


def _read_quorums(source: Source) -> tuple[_Parts | None, _Parts | None]:
    """Return the quorum to decide, and the lower one to meet."""
    quorum = source.data["quorum"]
    if _has_voteless(source) and len(_read_voteless(source)) > 1:
        return None, None
    if quorum.get("to_decide") is None:
        return _read_parts(quorum.get("to_meet"), source), _Parts()
    decide, meet = (_read_parts(quorum.get(key), source) for key in ("to_decide", "to_meet"))
    is_plain = decide and meet and meet.needs == NO_GROUPS and len({decide.base, meet.base} - {""}) < 2  # noqa: PLR2004
    return (decide, meet) if is_plain and meet and not meet.counts_votes else (None, None)


def _has_voteless(source: Source) -> bool:
    return source.terms.voters != source.terms.seat_ids


def _read_voteless(source: Source) -> set[bool]:
    return read_voteless([source.data["quorum"].get(key) for key in ("to_meet", "to_decide")])


def _ask(source: Source) -> Iterator[Question]:
    decide, meet = _read_quorums(source)
    base = (decide and meet and (decide.base or meet.base)) or "in-post"
    if source.is_placeholder:  # With no share and no number, the form can't be saved.
        decide, base = _Parts(), "organisations" if source.terms.ballots.unit == "organisation" else "in-post"
    counts_organisations = base == "organisations" or source.terms.ballots.unit == "organisation"
    yield from ask_share("share", decide.share if decide else None, _SHARES)
    yield choose("base", base, (name for name in _BASES if name != "organisations" or counts_organisations))
    yield ask_number("least", decide and decide.least)
    yield choose(ABSTAINERS, NO if decide and decide.counts_votes else YES, (YES, NO))
    if _has_voteless(source):
        yield ask_whether(VOTELESS, True in _read_voteless(source))
    yield from ask_groups(source, decide.needs if decide else NO_GROUPS)
    yield from ask_share("meet-share", meet.share if meet else NO, _SHARES[:-1], is_rare=True)
    yield ask_number("meet-least", meet and meet.least, is_rare=True)


def _write(source: Source, answers: Answers) -> None:
    if answers["share"] == KEEP:
        raise UnfitAnswerError("share", "replace-whole")
    quorum, members = source.data["quorum"], len(source.terms.seats)
    amounts = _build_amounts(answers, "share", "least", members)
    if answers[ABSTAINERS] == NO:
        amounts = _count_only_votes(source, answers, amounts)
    decide = _join([*amounts, *build_groups(source, answers)])
    meet = _join(_build_amounts(answers, "meet-share", "meet-least", members))
    if decide is None:
        raise UnfitAnswerError("share", "no-quorum")
    if answers["base"] == "organisations" and answers.has_changed(VOTELESS) and answers[VOTELESS] == YES:
        raise UnfitAnswerError(VOTELESS, "organisations-counted")
    if answers[VOTELESS] == NO:
        voting = {name for seat in source.terms.seats if seat.votes for name in seat.organisations}
        exclude_voteless([decide, meet], voting)
    was_decide, was_meet = (
        quorum.get("to_decide") or quorum.get("to_meet"),
        quorum.get("to_decide") and quorum.get("to_meet"),
    )
    if answers.changed == {"base"} and not _is_base_used(source, answers):
        return  # A plain number is not a share of anyone.
    others = (ABSTAINERS, *(name for names in GROUPS for name in names))
    sections = {"to_decide" if meet else "to_meet": _renew(was_decide, decide, answers, "share", "least", *others)}
    sections |= {"to_meet": _renew(was_meet, meet, answers, "meet-share", "meet-least")} if meet else {}
    source.data["quorum"] = {key: part for key, part in quorum.items() if key not in ("to_meet", "to_decide", "none")}
    source.data["quorum"] |= sections


def _is_base_used(source: Source, answers: Answers) -> bool:
    """Return whether the new base changes a share, or whether a number counts people or organisations."""
    bases = {answers["base"], *(parts.base for parts in _read_quorums(source) if parts)}
    has_number = bool(answers["least"] or answers["meet-least"])
    return answers["share"] != NO or answers["meet-share"] != NO or (has_number and "organisations" in bases)


def _renew(section: Data | None, rule: Data, answers: Answers, share: str, *names: str) -> Data:
    """The two quorums are usually one sentence, so a change to either replaces the citation of both."""
    is_changed = answers.has_changed("base", VOTELESS, share, name_typed(share), *names)
    return answers.cite(section) if section and not is_changed else answers.cite(rule=rule)


def _build_amounts(answers: Answers, share: str, least: str, members: int) -> list[Data]:
    """Return the conditions for a share and a number of those present."""
    number, base = answers.get_number(least, least=1, most=MAX_SEATS), _BASES[answers["base"]]
    parts: list[dict[str, Any]] = []
    if answers[share] == NEAREST:
        rows = [{"up_to": 3 * third + 1, "number": third} for third in range(1, max(members, _LARGEST) // 3 + 2)]
        table = [*rows[:-1], {"number": rows[-1]["number"]}]
        parts.append({"count": "present", "at_least": "table", "table": table, **base})
    elif answers[share] != NO:
        parts.append({"count": "present", **get_comparison(answers, share), **base})
    if number is not None:
        parts.append({"count": "present", "at_least": number, **_COUNTED.get(answers["base"], {})})
    return parts


def _count_only_votes(source: Source, answers: Answers, amounts: list[Data]) -> list[Data]:
    if not amounts:
        raise UnfitAnswerError("share", "no-quorum")
    if source.terms.ballots.unit == "organisation" and answers["base"] != "organisations":
        raise UnfitAnswerError("base", "organisations-vote")
    if answers[VOTELESS] == YES:
        raise UnfitAnswerError(VOTELESS, "votes-counted")
    return [{key: value for key, value in part.items() if key != "who"} | {"count": VOTES_CAST} for part in amounts]


def _join(parts: list[Data]) -> Data | None:
    return {"all": parts} if len(parts) > 1 or any("all" in part for part in parts) else next(iter(parts), None)


QUORUM = Topic(_ask, _write)
