"""Rewrite terms so that the Chair and Vice-Chair are in other seats. Every seat keeps its ID and its meaning."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from bot.rules.terms.numbered import list_copy_ids
from bot.rules.terms.offices import (
    CHAIR,
    VICE_CHAIR,
    is_named_after_office,
    list_role_filters,
    map_meanings,
    map_offices,
)

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.terms.parts import Terms
    from bot.rules.terms.seats import Seat

Data = dict[str, Any]
MEMBER = "Member"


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
