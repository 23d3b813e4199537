"""The form for roles, officers and who has the votes, and a committee's own list in place of a model's roles."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from bot.rules.editing.questions import (
    NEW,
    NO,
    Answers,
    Data,
    Question,
    Source,
    Topic,
    UnfitAnswerError,
    choose,
    make_id,
    put,
)
from bot.rules.editing.quorum import check_roles_kept
from bot.rules.editing.roles import (
    ALTERNATES,
    LEAD,
    MAX_CHOICES,
    REMOVED,
    TASK_KEYS,
    Line,
    NewLists,
    OldLists,
    ask_leads,
    check_named_roles,
    drop_empty_organisations,
    find_chair_word,
    find_named,
    find_organisation,
    follow_chair_title,
    match_roles,
    name_line,
    read_lines,
    rename_organisations,
    write_lead,
)
from bot.rules.schema.basics import MAX_SEATS, Actor, Office
from bot.rules.terms.parts import Seat
from bot.rules.terms.titles import label_seats, list_copy_ids

LISTS = ("voters", "voteless", "attendees")
MAX_LIST = 3000
_OFFICES = {"chair": Office.CHAIR, "vice-chair": Office.VICE_CHAIR}
OFFICERS = "officers"
"""The subject of the form that leaves out the lists, and follows a committee's first one."""
_VICE_CHAIR = re.compile(r"(?:vice|deputy|is|dirprwy)[ -]?(?:chair(?:person|man|woman)?|[cg]adeirydd)", re.IGNORECASE)


def list_seats(source: Source) -> list[Data]:
    """Return the written seats with their blanks filled in. Numbered seats stay as one entry."""
    terms, entries, covered = source.terms, [], set()
    for entry in source.data["seats"]:
        number = entry.get("number") or 1
        ids = list(list_copy_ids(entry).values()) if number > 1 else [entry["id"]]
        seats = [seat for seat in terms.seats if seat.id in ids or ("each" in entry and seat.is_one_of(entry["id"]))]
        covered |= {seat.id for seat in seats}
        if number > 1:
            entries.append(_fill_seat(entry, seats[0]) | {"id": entry["id"], "title": entry["title"]})
        else:
            entries += [_fill_seat(entry, seat) for seat in seats]
    return entries + [_fill_seat({}, seat) for seat in terms.seats if seat.id not in covered]


def _fill_seat(entry: Data, seat: Seat) -> Data:
    filled = {key: value for key, value in entry.items() if key not in ("each", "votes")}
    filled |= {"id": seat.id, "title": str.__str__(seat.shown_title)} | ({} if seat.votes else {"votes": False})
    put(filled, "organisations", list(seat.organisations))
    put(filled, "leads", seat.leads)
    return filled


def _group_entries(source: Source) -> dict[str, list[Data]]:
    seats = list_seats(source)
    return {
        "voters": [seat for seat in seats if seat.get("votes", True)],
        "voteless": [seat for seat in seats if not seat.get("votes", True)],
        "attendees": list(source.data.get("attendees", ())),
    }


def _describe(entry: Data, source: Source) -> Line:
    organisations = (str(source.terms.organisations[name]) for name in entry.get("organisations", ()))
    return Line(" ".join(entry["title"].split()), entry.get("number") or 1, tuple(organisations))


def _ask(source: Source) -> Iterator[Question]:
    groups = _group_entries(source)
    for name, entries in groups.items():
        text = "\n".join(str(_describe(entry, source)) for entry in entries)
        if len(text) <= MAX_LIST and source.subject != OFFICERS:  # A longer list is changed in a terms file.
            yield Question(name=name, kind="lines", value=text, optional=name != "voters")
    labels = label_seats(source.terms)
    single = {seat["id"]: labels[seat["id"]] for seat in list_seats(source) if (seat.get("number") or 1) == 1}
    titles = dict(list(single.items())[:MAX_CHOICES])
    if source.is_placeholder:
        return
    alternates = dict(zip(ALTERNATES, source.terms.offices.get(Office.ALTERNATE_CHAIR, ()), strict=False))
    for name, seat in alternates.items():
        yield choose(name, seat, titles, titles=titles, takes_new=True)
    for name, office in _OFFICES.items():
        held = source.terms.offices.get(office, ())
        value = held[0] if len(held) == 1 else None if held else NO
        options = (*titles, NO) if name != "chair" or not held else titles
        yield choose(name, value, options, titles=titles, takes_new=True, is_rare=bool(alternates))
    yield choose("unit", source.terms.ballots.unit, ("seat", "organisation"))
    yield from ask_leads(source.terms)


def map_office_entries(data: Data) -> dict[str, Data]:
    """Return the written offices that the form asks about, by their questions."""
    entries = data.get("offices", ())
    alternates = (entry for entry in entries if entry["office"] == Office.ALTERNATE_CHAIR)
    return {entry["office"]: entry for entry in entries if entry["office"] in _OFFICES} | dict(
        zip(ALTERNATES, alternates, strict=False)
    )


def _write(source: Source, answers: Answers) -> None:
    data = source.data
    if answers.has_changed(*LISTS):
        _write_roles(source, answers)
    _write_leads(source, answers)
    answers = _identify_officers(source, answers)
    for name, office in _OFFICES.items():
        if answers.has_changed(name):
            _write_office(source, answers, name, office)
    for name in filter(answers.has_changed, ALTERNATES):
        _settle_chosen_seat(source, answers, name)
        old = map_office_entries(data)[name]
        data["offices"] = [
            answers.cite(old, seat=answers[name]) if entry is old else entry for entry in data["offices"]
        ]
    if answers.has_changed("unit"):
        data["ballots"] = answers.cite(data.get("ballots"), unit=answers["unit"])
    if answers.has_changed(*LISTS, *_OFFICES, *ALTERNATES, "unit"):
        _check_roles(source, answers)
    if answers.has_changed(*LISTS):
        check_roles_kept(source)
        check_named_roles(source)
        drop_empty_organisations(source)
    if answers.has_changed(*LISTS, "chair") and (title := _get_chair_title(data)) and source.terms.chair:
        follow_chair_title(data, source.terms.seat(source.terms.chair).shown_title, title)


def _write_leads(source: Source, answers: Answers) -> None:
    changed = sorted(name for name in answers.changed if name.startswith(LEAD))
    if changed and not answers.has_changed(*LISTS):
        _settle_seats(source, list_seats(source))
    for name in changed:
        write_lead(source, answers, name)


def _get_chair_title(data: Data) -> str:
    chair = next((entry["seat"] for entry in data.get("offices", ()) if entry["office"] == Office.CHAIR), None)
    return next((str(seat["title"]) for seat in data["seats"] if seat["id"] == chair), "")


def _list_single_roles(source: Source, answers: Answers) -> dict[str, str]:
    """Return the line of each role that could have an office, by ID, once any new list has been written."""
    seats = source.data["seats"] if answers.has_changed(*LISTS) else list_seats(source)
    names = {**source.terms.organisations, **{row["id"]: row["title"] for row in source.data.get("organisations", ())}}
    return {
        seat["id"]: str(Line(seat["title"], 1, tuple(str(names[name]) for name in seat.get("organisations", ()))))
        for seat in seats
        if (seat.get("number") or 1) == 1
    }


def _identify_officers(source: Source, answers: Answers) -> Answers:
    """Return the answers with a role's ID in place of any that names a line of the list."""
    named = [name for name in (*_OFFICES, *ALTERNATES) if answers.values.get(name, "").startswith(NEW)]
    ids = {name_line(line): seat for seat, line in _list_single_roles(source, answers).items()} if named else {}
    return replace(
        answers, values={**answers.values, **{name: ids.get(answers[name], answers[name]) for name in named}}
    )


def _settle_chosen_seat(source: Source, answers: Answers, name: str) -> None:
    # A new list is already written out, and doing so again would bring back the roles that it removed.
    if not answers.has_changed(*LISTS) and answers[name] not in (NO, *(entry["id"] for entry in source.data["seats"])):
        _settle_seats(source, list_seats(source))


def _write_office(source: Source, answers: Answers, name: str, office: Office) -> None:
    _settle_chosen_seat(source, answers, name)
    entries = source.data.get("offices", [])
    old = next((entry for entry in entries if entry["office"] == office), None)
    new = [] if answers[name] == NO else [answers.cite(old, office=office.value, seat=answers[name])]
    put(source.data, "offices", [*new, *(entry for entry in entries if entry["office"] != office)])


def _settle_seats(source: Source, seats: list[Data]) -> None:
    """Write out the seats, and the organisations and offices that blanks gave them."""
    data, terms = source.data, source.terms
    data["seats"] = seats
    data.pop("more_members", None)
    known = {entry["id"] for entry in data.get("organisations", ())}
    added = [{"id": name, "title": str(title)} for name, title in terms.organisations.items() if name not in known]
    put(data, "organisations", [*data.get("organisations", ()), *added])
    for entry in data.get("offices", ()):
        held = terms.offices.get(Office(entry["office"]), ())
        if isinstance(entry["seat"], dict) and len(held) == 1:
            entry["seat"] = held[0]


def read_lists(source: Source, answers: Answers) -> tuple[OldLists, NewLists]:
    """Return the lines of each list as they were, with their entries, and as they have been typed."""
    groups = _group_entries(source)
    old = {name: [(_describe(entry, source), entry) for entry in entries] for name, entries in groups.items()}
    new = {name: read_lines(answers, name, [line for line, _ in old[name]]) for name in LISTS}
    if (total := sum(line.number for name in ("voters", "voteless") for line in new[name])) > MAX_SEATS:
        raise UnfitAnswerError("voters", "too-many-roles", count=total, most=MAX_SEATS)
    _check_distinct(new, old)
    return old, new


def _write_roles(source: Source, answers: Answers) -> None:
    order = [] if source.is_placeholder else [seat["id"] for seat in list_seats(source)]
    old, new = read_lists(source, answers)
    matches = match_roles(source, answers, old, new)
    earlier = {entry["id"] for rows in old.values() for _, entry in rows}
    taken = {*source.terms.places, *earlier}
    _settle_seats(source, [])
    pairs = [(entry, new[name][at]) for (name, at), entry in matches.items() if name != "attendees"]
    renamed = rename_organisations(source.data, answers, pairs, new)
    entries: dict[str, list[Data]] = {name: [] for name in LISTS}
    for name, lines in new.items():
        for at, line in enumerate(lines):
            entry = dict(matches.get((name, at)) or {"id": make_id(line.title, taken)})
            taken.add(entry["id"])
            homes = tuple(dict.fromkeys(renamed.get(home.casefold(), home) for home in line.organisations))
            entries[name].append(_build_entry(source, entry, line._replace(organisations=homes), name))
    seats = [*entries["voters"], *entries["voteless"]]
    source.data["seats"] = sorted(
        seats, key=lambda seat: order.index(seat["id"]) if seat["id"] in order else len(order)
    )
    put(source.data, "attendees", entries["attendees"])
    source.data["membership"] = answers.cite()
    kept = {entry["id"] for rows in entries.values() for entry in rows}
    pass_on_tasks(source.data, earlier - kept, "secretariat")
    _appoint_vice_chair(source, answers, [entry for entry in entries["voters"] if entry["id"] not in earlier])


def _appoint_vice_chair(source: Source, answers: Answers, added: list[Data]) -> None:
    """Give the office to a new role that is named after it, unless there is a Vice-Chair or one was just chosen."""
    word, single = find_chair_word(_get_chair_title(source.data)), [entry for entry in added if "number" not in entry]
    named = [entry["id"] for entry in single if _VICE_CHAIR.fullmatch(entry["title"])]
    named += [entry["id"] for entry in single if word and find_chair_word(entry["title"], is_second=True) == word]
    if named and not source.terms.offices.get(Office.VICE_CHAIR) and not answers.has_changed("vice-chair"):
        source.data["offices"] = [*source.data.get("offices", ()), answers.cite(office="vice-chair", seat=named[0])]


def _check_distinct(new: NewLists, old: OldLists) -> None:
    before = Counter(line._replace(number=1) for rows in old.values() for line, _ in rows)
    after = Counter(line._replace(number=1) for lines in new.values() for line in lines)
    for name, lines in new.items():
        for line in lines:
            if after[line._replace(number=1)] > max(1, before[line._replace(number=1)]):
                raise UnfitAnswerError(name, "role-twice", line=line.title)


def _build_entry(source: Source, entry: Data, line: Line, name: str) -> Data:
    if " ".join(entry.get("title", "").split()) != line.title:
        entry["title"] = line.title
    if name == "attendees":
        return {key: entry[key] for key in ("id", "title", "organisation") if key in entry}
    entry = {key: value for key, value in entry.items() if key not in ("organisation", "votes")}
    if line.number != (entry.get("number") or 1):
        put(entry, "number", line.number if line.number > 1 else None)
        entry.pop("skipped_numbers", None)
        entry.pop("first_unnumbered", None)
    put(entry, "organisations", [find_organisation(source.data, title) for title in line.organisations])
    if name == "voteless" or line.number > 1 or entry.get("leads") not in entry.get("organisations", ()):
        entry.pop("leads", None)
    return entry | ({"votes": False} if name == "voteless" else {})


def pass_on_tasks(data: Data, removed: set[str], heir: str) -> None:
    """Give a removed role's tasks to an officer, so that none is lost."""
    for duty in data.get("duties", ()):
        duty |= {key: heir for key in ("owner", "to") if duty.get(key) in removed}
        if not removed.isdisjoint(duty.get("also", ())):
            put(duty, "also", [name for name in duty["also"] if name not in removed])
    agenda = data.get("meetings", {}).get("agenda", {})
    if not removed.isdisjoint(agenda.get("with_seats", ())):
        put(agenda, "with_seats", [name for name in agenda["with_seats"] if name not in removed])


def _are_all_numbered(seats: Iterable[Data]) -> bool:
    return all(seat.get("number", 1) > 1 for seat in seats if seat.get("votes", True))


def _describe_choices(source: Source, answers: Answers) -> dict[str, str]:
    """Return what `ask_again` needs: the roles to choose from, and the answer for each office that is still held."""
    lines = _list_single_roles(source, answers)
    held = {name: str(entry["seat"]) for name, entry in map_office_entries(source.data).items()}
    known = {name: name_line(lines[seat]) for name, seat in held.items() if seat in lines}
    return {"roles": "\n".join(lines.values()), **known, **{name: NO for name in _OFFICES if name not in held}}


def _check_roles(source: Source, answers: Answers) -> None:
    seats = {seat["id"]: seat for seat in source.data["seats"]}
    for entry in source.data.get("offices", ()):
        if isinstance(entry["seat"], str) and (entry["seat"] not in seats or seats[entry["seat"]].get("number", 1) > 1):
            if entry["office"] == Office.CHAIR and (source.is_placeholder or _are_all_numbered(seats.values())):
                raise UnfitAnswerError("voters", "no-chair")
            question = next((name for name, office in map_office_entries(source.data).items() if office is entry), None)
            titles = {seat.id: str(seat.shown_title) for seat in source.terms.seats}
            title = titles.get(entry["seat"], "")
            if question is None:
                raise UnfitAnswerError("voters", REMOVED, line=title)
            raise UnfitAnswerError(question, REMOVED, line=title, **_describe_choices(source, answers))
    for first, second in (tuple(_OFFICES), ALTERNATES):
        if answers[first] == answers[second] and answers[first] in seats:
            raise UnfitAnswerError(second, "same-officer")
    for seat in seats.values() if answers["unit"] == "organisation" else ():
        if seat.get("votes", True) is True and len(seat.get("organisations", ())) != 1:
            raise UnfitAnswerError("voters", "no-organisation", line=seat["title"])


MEMBERS = Topic(_ask, _write)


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
        entries.append(_build_listed_entry(entry, role, organisations))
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


def _build_listed_entry(earlier: Data, role: ListedRole, organisations: list[str]) -> Data:
    entry = {"id": earlier["id"], "title": role.title}
    if not role.is_member:
        put(entry, "organisation", "".join(organisations[:1]))
        return entry
    entry |= {key: earlier[key] for key in ("classes", "weights") if key in earlier}
    put(entry, "organisations", organisations)
    put(entry, "leads", role.leads and organisations[0])
    put(entry, "chair_of", role.chair_of)
    return entry if role.votes else entry | {"votes": False}
