"""Replace a model's roles and organisations with those in a committee's own list of members."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from bot.rules.editing.members import list_seats, map_office_entries, pass_on_tasks
from bot.rules.editing.questions import make_id, put
from bot.rules.editing.required import check_roles_kept
from bot.rules.editing.role_uses import TASK_KEYS, check_named_roles, drop_empty_organisations, find_named
from bot.rules.schema.basics import Actor

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.rules.editing.questions import Data, Source


@dataclass(frozen=True, slots=True, kw_only=True)
class ListedRole:
    """One person's role. `organisations` are titles, and `offices` are named as on the form for roles."""

    title: str
    organisations: tuple[str, ...] = ()
    is_member: bool = True
    votes: bool = True
    leads: bool = False
    chair_of: str | None = None
    offices: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Membership:
    roles: Sequence[ListedRole]
    renamed: Mapping[str, str] = field(default_factory=dict)
    """The list's titles for organisations that the terms already have, by ID."""


def write_membership(source: Source, membership: Membership) -> list[str]:
    """Write the roles into the terms, and return their IDs. A role whose title is unchanged keeps its ID and tasks."""
    data, terms = source.data, source.terms
    earlier = [*list_seats(source), *data.get("attendees", ())]
    taken = {*terms.places, *terms.organisations, *(entry["id"] for entry in earlier), "members"}
    taken |= {*find_named(data, *TASK_KEYS), *(actor.value for actor in Actor)}
    homes = _write_organisations(source, membership, taken)
    entries = []
    for role in membership.roles:
        organisations = [homes[title] for title in role.organisations]
        entry = _take_earlier(earlier, role.title, organisations) or {"id": make_id(role.title, taken)}
        taken.add(entry["id"])
        entries.append(_build_entry(entry, role, organisations))
    listed = list(zip(membership.roles, entries, strict=True))
    data["seats"] = [entry for role, entry in listed if role.is_member]
    put(data, "attendees", [entry for role, entry in listed if not role.is_member])
    data.pop("more_members", None)
    data.get("membership", {}).pop("reading", None)
    for name, office in map_office_entries(data).items():
        office["seat"] = next(entry["id"] for role, entry in listed if name in role.offices)
    check_roles_kept(source)
    check_named_roles(source)
    drop_empty_organisations(source)
    data["organisations"] = [entry for entry in data.get("organisations", ()) if entry["id"] in homes.values()]
    removed = {*(entry["id"] for entry in earlier), *terms.organisations} - {*homes.values()}
    pass_on_tasks(data, removed, Actor.CHAIR.value)
    return [entry["id"] for entry in entries]


def _write_organisations(source: Source, membership: Membership, taken: set[str]) -> dict[str, str]:
    """Add the list's organisations to the terms, and return their IDs by title."""
    known = {entry["id"]: entry for entry in source.data.get("organisations", ())}
    ids = {entry["title"].casefold(): name for name, entry in known.items() if name not in membership.renamed}
    ids |= {title.casefold(): name for name, title in membership.renamed.items()}
    homes, entries = {}, {}
    for title in (title for role in membership.roles for title in role.organisations):
        name = homes[title] = ids.setdefault(title.casefold(), make_id(title, taken, "organisation"))
        taken.add(name)
        entries[name] = {**known.get(name, {}), "id": name, "title": title}
    source.data["organisations"] = list(entries.values())
    return homes


def _take_earlier(earlier: list[Data], title: str, organisations: list[str]) -> Data | None:
    same = [entry for entry in earlier if entry["title"].casefold() == title.casefold()]
    same.sort(key=lambda entry: entry.get("organisations", []) != organisations)
    return earlier.pop(earlier.index(same[0])) if same else None


def _build_entry(earlier: Data, role: ListedRole, organisations: list[str]) -> Data:
    entry = {"id": earlier["id"], "title": role.title}
    if not role.is_member:
        put(entry, "organisation", "".join(organisations[:1]))
        return entry
    entry |= {key: earlier[key] for key in ("classes", "weights") if key in earlier}
    put(entry, "organisations", organisations)
    put(entry, "leads", role.leads and organisations[0])
    put(entry, "chair_of", role.chair_of)
    return entry if role.votes else entry | {"votes": False}
