"""Tell offices from seats, move an office to another seat, and choose the seat that counts for someone with two."""

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from typing import Any, NamedTuple

from bot.rules.facts.conditions import counts
from bot.rules.facts.record import EDITION, FOURTH_EDITION
from bot.rules.terms.parts import Seat, Terms
from bot.rules.terms.titles import list_copy_ids

CHAIR, VICE_CHAIR = "chair", "vice-chair"
_CHAIR_WORDS = (
    "chair(?:man|woman|person)?|conven[eo]r|president|mayor|moderator|[cg]adeirydd|llywydd|maer|cynullydd|cymedrolwr"
)
_TITLE = (
    "(?:(?:(?P<second>vice|deputy|is|dirprwy)|independent|town|board|club|{body})[- ]?){{0,2}}"
    "(?P<word>{words}|{chair})(?: of (?:the )?(?:board|council|governors|trustees))?"
)

Data = dict[str, Any]
MEMBER = "Member"

Holders = Mapping[str, str | None]


# Say whether an office is a role of its own, such as "Chair", or is attached to a role that means something else.
# A role means something if it represents an organisation, has a weight, or is named by a rule.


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


def assign_offices(terms: Terms, seats: Mapping[str, str]) -> tuple[Data, Data]:
    """Return the written terms and the values of their blanks, with each office in the seat that `seats` gives."""
    source = json.loads(terms.source_bytes)
    data, fill, before = source["terms"], source["fill"], map_offices(terms)
    moved: dict[str, str] = {}
    for entry in data.get("offices", ()):
        old, new = before.get(entry["office"]), seats.get(entry["office"])
        if old is None or new is None or old == new:
            continue
        if isinstance(entry["seat"], str):
            entry["seat"] = moved[old] = new
        else:
            fill[entry["seat"]["blank"]] = new
    titled = {old: new for old, new in moved.items() if is_named_after_office(terms, terms.seat(old))}
    _follow_offices(data, titled, moved, set(before.values()))
    for entry in data["seats"]:
        if entry["id"] in titled:
            entry["title"] = _find_plain_title(terms, entry["id"])
    _drop_unused_translations(data, {str(terms.seat(seat).shown_title) for seat in titled})
    for seat in moved.values():
        _separate(data, terms.seat(seat), set(moved.values()))
    return data, fill


def _follow_offices(data: Data, titled: Mapping[str, str], moved: Mapping[str, str], officers: set[str]) -> None:
    """Point the rules that meant an office at its new seat. A list of just the two officers' seats means them."""
    for who in list_role_filters(data):
        renamed = moved if len(officers) > 1 and set(who["seats"]) == officers else titled
        who["seats"] = list(dict.fromkeys(renamed.get(seat, seat) for seat in who["seats"]))
    for rule in data.get("unchecked", ()):
        if rule.get("confirmed_by") in titled:
            rule["confirmed_by"] = titled[rule["confirmed_by"]]
    agenda = (data.get("meetings") or {}).get("agenda") or {}
    if "with_seats" in agenda:
        agenda["with_seats"] = list(dict.fromkeys(titled.get(seat, seat) for seat in agenda["with_seats"]))
    # In a duty, these two names already mean the offices.
    named = {old: new for old, new in titled.items() if old not in (CHAIR, VICE_CHAIR)}
    for duty in data.get("duties", ()):
        duty.update({key: named[duty[key]] for key in ("owner", "to") if duty.get(key) in named})
        if "also" in duty:
            duty["also"] = list(dict.fromkeys(named.get(name, name) for name in duty["also"]))


def _find_plain_title(terms: Terms, seat: str) -> str:
    """Return the title for a seat that was called "Chair": a plain one such as "Governor", never "Parent Governor"."""
    meanings = map_meanings(terms)
    alike = (other for other in terms.seats if other.kind and meanings[other.id] == meanings[seat])
    return next((str.__str__(other.shown_title) for other in alike if " " not in other.shown_title), MEMBER)


def _drop_unused_translations(data: Data, titles: set[str]) -> None:
    for names in data.get("titles", {}).values():
        for title in titles:
            names.pop(title, None)


def _separate(data: Data, seat: Seat, officers: set[str]) -> None:
    """Write the officers' copies of a numbered role as roles of their own, so that an office can name them."""
    entry = next((entry for entry in data["seats"] if seat.kind and entry["id"] == seat.role), None)
    if entry is None or "number" not in entry:
        return
    stem, ids = entry["id"], list_copy_ids(entry)
    rest = [number for number, ident in ids.items() if ident not in officers]
    if len(rest) == len(ids):
        return
    is_stem_taken = stem in officers and stem in ids.values()
    rest = rest if len(rest) > 1 and not is_stem_taken else []
    plain = {key: value for key, value in entry.items() if key not in ("number", "skipped_numbers")}
    single = {key: value for key, value in plain.items() if key != "first_unnumbered"}
    entries = [single | {"id": ident} for number, ident in ids.items() if number not in rest]
    if rest:
        gaps = [number for number in range(1, max(rest)) if number not in rest]
        entries.append(plain | {"number": len(rest)} | ({"skipped_numbers": gaps} if gaps else {}))
    at = data["seats"].index(entry)
    data["seats"][at : at + 1] = entries
    for who in list_role_filters(data):
        if stem in who["seats"]:
            others = (name for name in who["seats"] if name != stem)
            who["seats"] = list(dict.fromkeys((*others, *(new["id"] for new in entries))))


def rank_seats(terms: Terms, held: Iterable[str], edition: int = EDITION, *, alone: bool = False) -> tuple[str, ...]:
    """Order one person's seats, starting with the one that counts.

    `alone` is for a chair's action, which needs their office and not their vote.
    """
    names = tuple(held)
    if len(names) <= 1:
        return names

    def rank(seat: Seat) -> tuple[bool, ...]:
        has_office = seat.office is not None
        if edition <= FOURTH_EDITION:
            return seat.votes, has_office
        if alone:
            return seat.id == terms.chair, has_office, seat.votes
        is_needed = _is_office_counted(terms, seat)
        if terms.ballots.unit != "organisation":
            return seat.votes, is_needed, has_office
        # Merely having an office is left out, so that an election moves no organisation's vote.
        return seat.votes, is_needed, _casts_for_organisation(terms, seat), seat.id in terms.counts_first

    known = sorted((seat for seat in terms.seats if seat.id in names), key=rank, reverse=True)
    return (*(seat.id for seat in known), *(name for name in names if name not in terms.seat_ids))


def list_own_seats(terms: Terms, holders: Holders, person: str) -> tuple[str, ...]:
    """Return a person's seats, starting with the one that counts."""
    return rank_seats(terms, (seat for seat, holder in holders.items() if holder == person))


def map_second_seats(terms: Terms, holders: Holders, edition: int = EDITION, *, alone: bool = False) -> dict[str, str]:
    """Map each seat that does not count to the one in which its holder does."""
    people = [*filter(None, holders.values())]
    if len(people) == len(set(people)):  # Almost always. This is asked several times for each message about a vote.
        return {}
    held: dict[str, list[str]] = {}
    for seat, person in holders.items():
        if person and seat in terms.seat_ids:
            held.setdefault(person, []).append(seat)
    ranked = (rank_seats(terms, seats, edition, alone=alone) for seats in held.values() if len(seats) > 1)
    return {second: first for first, *others in ranked for second in others}


def list_officer_seats(terms: Terms, seconds: Mapping[str, str]) -> tuple[tuple[str, str], ...]:
    """Return the entries of `map_second_seats` whose office the count looks for, such as a Chair's without a vote."""
    return tuple((seat, seconds[seat]) for seat in sorted(seconds) if _is_office_counted(terms, terms.seat(seat)))


def map_rival_seats(terms: Terms, holders: Holders) -> dict[str, tuple[str, ...]]:
    """Return, by person, the seats to choose between because they cast different organisations' votes."""
    rivals = {}
    for first in dict.fromkeys(map_second_seats(terms, holders).values()):
        person = holders[first] or ""
        own = (terms.seat(seat) for seat in list_own_seats(terms, holders, person) if seat in terms.seat_ids)
        casting = [seat for seat in own if _casts_for_organisation(terms, seat)]
        if len({seat.organisation for seat in casting}) > 1 and not _is_office_counted(terms, terms.seat(first)):
            rivals[person] = tuple(seat.id for seat in casting)
    return rivals


def _casts_for_organisation(terms: Terms, seat: Seat) -> bool:
    """Return whether a seat casts its organisation's vote: as its lead, or because it has no lead."""
    if terms.ballots.unit != "organisation" or not seat.votes or seat.organisation is None:
        return False
    return terms.leads.get(seat.organisation, seat.id) == seat.id


def _is_office_counted(terms: Terms, seat: Seat) -> bool:
    """Return whether the count itself looks for this seat's office, as a quorum that must include the Chair does."""
    if seat.office is None:
        return False
    if terms.tie.only_vote and seat.id == terms.chair:
        return True
    quorums = (terms.quorum_of(kind, channel) for kind in terms.classes.values() for channel in terms.channels)
    rules = [rule for quorum in quorums for rule in (*quorum.rules, quorum.to_go_on)]
    rules += [rule for kind in terms.classes.values() for rule in (kind.vote, *kind.vote_by_channel.values())]
    return any(seat.office.value in count.offices for rule in rules if rule for count in counts(rule.condition))
