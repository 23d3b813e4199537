"""The form for the quorum to decide, and any lower one to meet."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, cast

from bot.rules.editing.questions import (
    KEEP,
    NO,
    YES,
    Topic,
    UnfitAnswerError,
    ask_number,
    ask_whether,
    choose,
    strip_citation,
)
from bot.rules.editing.required import GROUPS, NO_GROUPS, add_condition, ask_groups, build_groups
from bot.rules.editing.shares import ask_share, get_comparison, name_typed, read_share
from bot.rules.editing.voteless import exclude_voteless, include_voteless, read_voteless
from bot.rules.schema.basics import MAX_SEATS
from bot.rules.terms.checking_rules import VOTES_CAST

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.editing.questions import Answers, Data, Question, Source
    from bot.rules.editing.required import Groups
    from bot.rules.parsing.shares import Share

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
