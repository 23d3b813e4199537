"""Say whether an office is a role of its own, such as "Chair", or is attached to a role that means something else.

A role means something if it represents an organisation, has a weight, or is named by a rule.
"""

from __future__ import annotations

import json
import re
from functools import lru_cache
from typing import TYPE_CHECKING, Any, NamedTuple

from bot.rules.terms.parts import Terms

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from bot.rules.terms.seats import Seat

CHAIR, VICE_CHAIR = "chair", "vice-chair"
_CHAIR_WORDS = (
    "chair(?:man|woman|person)?|conven[eo]r|president|mayor|moderator|[cg]adeirydd|llywydd|maer|cynullydd|cymedrolwr"
)
_TITLE = (
    "(?:(?:(?P<second>vice|deputy|is|dirprwy)|independent|town|board|club|{body})[- ]?){{0,2}}"
    "(?P<word>{words}|{chair})(?: of (?:the )?(?:board|council|governors|trustees))?"
)


class Meaning(NamedTuple):
    represents: tuple[object, ...]
    rules: frozenset[int]
    """The positions of the rules that name the role."""


def map_offices(terms: Terms) -> dict[str, str]:
    """Return the seats of the Chair and Vice-Chair, by office."""
    return {office: seat for office, seat in ((CHAIR, terms.chair), (VICE_CHAIR, terms.vice_chair)) if seat}


def find_office_seat(terms: Terms, place: str) -> str:
    """Return the seat that `seat:lead` names, or that holds `office:chair`. Any other place gives ""."""
    kind, _, name = place.partition(":")
    return name if kind == "seat" else map_offices(terms).get(name, "") if kind == "office" else ""


def list_role_filters(node: Any) -> Iterator[dict[str, Any]]:
    """Yield every filter in some written terms that names roles."""
    if isinstance(node, dict) and isinstance(node.get("seats"), list) and "quorum" not in node:
        yield node
    elif isinstance(node, dict | list):
        for child in node.values() if isinstance(node, dict) else node:
            yield from list_role_filters(child)


def is_named_after_office(terms: Terms, seat: Seat) -> bool:
    """Return whether a role's title is just its office, such as "Deputy Mayor". "Healthwatch Chair" is a job."""
    if seat.office is None or sum(other.shown_title == seat.shown_title for other in terms.seats) > 1:
        return False
    return match_office_title(seat.shown_title, dict(terms.words)) is not None


def match_office_title(title: str, own_words: Mapping[str, str]) -> re.Match[str] | None:
    """Match a title such as "Deputy Town Mayor", or "Cluster Lead" in a committee whose own words those are.

    The group `word` is the word for the Chair, and `second` is set for a Vice-Chair.
    """
    chair = re.escape(own_words.get("chair", CHAIR))
    body = re.escape(own_words.get("body", "committee"))
    return re.fullmatch(_TITLE.format(words=_CHAIR_WORDS, chair=chair, body=body), title, re.IGNORECASE)


@lru_cache(maxsize=64)
def map_meanings(terms: Terms) -> Mapping[str, Meaning]:
    """Return what each seat means apart from any office. A rule that names "Chair" means the office."""
    data = json.loads(terms.source_bytes)["terms"]
    rules = [who["seats"] for who in list_role_filters(data)]
    rules += [[rule.confirmed_by] for rule in terms.unchecked]
    meanings = {}
    for seat in terms.seats:
        weight = terms.weights.get(seat.id) if terms.ballots.unit == "seat" else None
        named = () if is_named_after_office(terms, seat) else (at for at, ids in enumerate(rules) if seat.role in ids)
        meanings[seat.id] = Meaning((seat.organisations, seat.classes, seat.leads, weight), frozenset(named))
    return meanings


def has_distinct_roles(terms: Terms) -> bool:
    return len(set(map_meanings(terms).values())) > 1


@lru_cache(maxsize=64)
def map_attached_offices(terms: Terms) -> Mapping[str, str]:
    """Return the seats of the offices that an election moves, while everyone keeps their role."""
    written = json.loads(terms.source_bytes)["terms"].get("offices", ())
    blanks = {entry["office"] for entry in written if not isinstance(entry["seat"], str)}
    return {
        office: seat
        for office, seat in map_offices(terms).items()
        if office in blanks or (has_distinct_roles(terms) and not is_named_after_office(terms, terms.seat(seat)))
    }


def may_move_to(terms: Terms, old: str, new: str) -> bool:
    """Return whether someone can be given another seat without a change to whom they represent or count as."""
    meanings = map_meanings(terms)
    ordinary = {meanings[seat.id].rules for seat in terms.seats if seat.kind and seat.office is None}
    is_neutral = meanings[new].rules <= meanings[old].rules or ordinary == {meanings[new].rules}
    return is_neutral and meanings[new].represents == meanings[old].represents
