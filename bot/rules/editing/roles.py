"""Read a list of roles and match it to the earlier one, so that holders, offices, tasks and rules are kept."""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from difflib import SequenceMatcher
from typing import NamedTuple
from zlib import crc32

from bot.rules.editing.questions import (
    BECAME,
    NEW,
    NO,
    ORGANISATION,
    Answers,
    Data,
    Question,
    Source,
    UnfitAnswerError,
    choose,
    make_id,
    put,
)
from bot.rules.parsing.text import lines_typed
from bot.rules.terms.offices import match_office_title
from bot.rules.terms.parts import Seat, Terms

REMOVED = "officer-removed"
"""Why a list was not saved, if the form can't tell which of its roles has an office."""
ALTERNATES = ("first-alternate", "second-alternate")
"""The questions for the roles that take turns to chair, as in a partnership."""
ASKED_AGAIN = {
    "new-chair": "chair",
    "new-vice-chair": "vice-chair",
    "new-first-alternate": "first-alternate",
    "new-second-alternate": "second-alternate",
}
"""The questions that then offer the list's own roles, and the ones that they replace."""
MAX_CHOICES = 98
_WELSH = {
    "Chair": "Cadeirydd",
    "Chairman": "Cadeirydd",
    "Chairwoman": "Cadeirydd",
    "Chairperson": "Cadeirydd",
    "President": "Llywydd",
    "Convener": "Cynullydd",
    "Convenor": "Cynullydd",
    "Mayor": "Maer",
    "Moderator": "Cymedrolwr",
}

LEAD = "lead."
_MAX_ASKED = 30

MAX_TITLE = 150
_NUMBERED = re.compile(r"([0-9]{1,6}) ?(?:[x*] |× ?)(.+)", re.IGNORECASE)
_COUNTS = r"[0-9]+|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|fifteen|twenty|dau|dwy|tri|tair|pedwar"
_MAYBE_NUMBERED = re.compile(
    rf"^(?:(?:up to|at least|hyd at|o leiaf) )?(?:{_COUNTS})(?:x?\b|x(?=(?-i:[A-Z])))"
    rf"|(?: [x×*] ?|×|[:–-] )[0-9]+$|\([x×]? ?(?:{_COUNTS})\)$|s [0-9]+$",
    re.IGNORECASE,
)
"""A count in any other form, as in "6 Trustees" or "Trustees (6)". It could also be part of one role's title."""

Matches = dict[tuple[str, int], Data]

TASK_KEYS = ("owner", "to", "also", "with_seats")
_NOT_RULES = ("seats", "organisations", "attendees", "blanks", "titles")


def find_chair_word(title: str, *, is_second: bool = False) -> str:
    """Return the word for whoever chairs in a title such as "Town Mayor", or with `is_second` "Deputy Mayor"."""
    match = match_office_title(title, {})
    return match["word"].capitalize() if match and bool(match["second"]) is is_second else ""


def follow_chair_title(data: Data, before: str, after: str) -> None:
    """Make the committee's word for its Chair follow the title of the role that chairs."""
    words, word = dict(data.get("words", {})), find_chair_word(after)
    if word == find_chair_word(before) or not (word or words.get("chair") == find_chair_word(before)):
        return
    words = {name: text for name, text in words.items() if name.partition("-")[0] != "chair"}
    if word in _WELSH and word != "Chair":
        words |= {"chair": word, "chair-cy": _WELSH[word]}
    put(data, "words", words)


def name_line(line: str) -> str:
    """Return the answer that stands for a line of the list, whose role may have no ID yet."""
    return f"{NEW}{crc32(line.casefold().encode()):x}"


def ask_again(questions: Iterable[Question], facts: Mapping[str, str | int]) -> Iterator[Question]:
    """Offer the roles of a list that was not saved. `facts` has its lines, and each answer that is known."""
    titles = {name_line(line): line for line in str(facts["roles"]).splitlines()[:MAX_CHOICES]}
    names = {old: new for new, old in ASKED_AGAIN.items()}
    for question in questions:
        if question.name not in names:
            yield question
            continue
        options = (*titles, *([NO] if NO in question.options else []))
        value = str(facts.get(question.name, ""))
        yield replace(question, name=names[question.name], value=value, options=options, titles=titles, takes_new=False)


def _map_candidates(terms: Terms) -> dict[str, dict[str, str]]:
    """Return the titles of the roles that could cast each shared vote. A role with several people can't."""
    voters: dict[str, list[Seat]] = {}
    for seat in terms.seats if terms.ballots.unit == "organisation" else ():
        if seat.votes and seat.organisation:
            voters.setdefault(seat.organisation, []).append(seat)
    candidates = {}
    for name, seats in voters.items():
        single = [seat for seat in seats if seat.shown_title == seat.title]
        if single and len(seats) > 1:
            candidates[name] = {seat.id: seat.title for seat in single[:MAX_CHOICES]}
    return candidates


def ask_leads(terms: Terms) -> Iterator[Question]:
    for name, titles in list(_map_candidates(terms).items())[:_MAX_ASKED]:
        yield choose(
            LEAD + name, terms.leads.get(name, NO), (*titles, NO), titles=titles, about=terms.organisations[name]
        )


def has_newly_shared_vote(before: Terms, after: Terms) -> bool:
    """Return whether an organisation's voters have changed, and left it newly sharing its vote with no lead."""
    earlier = _map_candidates(before)
    return any(
        name not in earlier or (name in before.leads and before.leads[name] not in roles)
        for name, roles in _map_candidates(after).items()
        if name not in after.leads
    )


def write_lead(source: Source, answers: Answers, question: str) -> None:
    """Write one answer into seats that have been written out."""
    name = question.removeprefix(LEAD)
    seats = {seat["id"]: seat for seat in source.data["seats"] if name in seat.get("organisations", ())}
    for seat in seats.values():
        seat.pop("leads", None)
    if answers[question] == NO:
        return
    lead = seats.get(answers[question])
    if lead is None or not lead.get("votes", True) or (lead.get("number") or 1) > 1:
        raise UnfitAnswerError(question, "lead-removed", line=str(source.terms.seat(answers[question]).title))
    lead.pop("number", None)
    lead["leads"] = name


class Line(NamedTuple):
    """One line of a list: `3 x Trustee`, or `Director / Health Board`."""

    title: str
    number: int
    organisations: tuple[str, ...]

    def __str__(self) -> str:
        text = f"{self.number} x {self.title}" if self.number > 1 else self.title
        return f"{text} / {' + '.join(self.organisations)}" if self.organisations else text


def read_lines(answers: Answers, name: str, old: list[Line]) -> list[Line]:
    """A line that is unchanged is not parsed again, because its title may look like a number or an organisation."""
    if not answers.has_changed(name):
        return old
    known, lines = {str(line): line for line in old}, []
    typed = [" ".join(row.split()) for row in answers[name].splitlines() if row.strip()]
    for row, unmarked in zip(typed, lines_typed("\n".join(typed)), strict=True):
        text = row if row in known or _NUMBERED.fullmatch(row) else unmarked
        title, homes = _split_line(text, {line.title for line in old}) if name != "attendees" else (text, "")
        numbered = _NUMBERED.fullmatch(title) if name != "attendees" else None
        number, title = (int(numbered[1]), numbered[2]) if numbered else (1, title)
        if text not in known and not (number >= 1 and len(text) <= MAX_TITLE):
            raise UnfitAnswerError(name, "role-unreadable", line=text[:60], most=MAX_TITLE)
        if text not in known and name != "attendees" and not numbered and _MAYBE_NUMBERED.search(title):
            raise UnfitAnswerError(name, "role-count", line=text[:60])
        lines.append(known.get(text) or Line(title, number, tuple(filter(None, homes.split(" + ")))))
    return lines


def _split_line(text: str, titles: Collection[str]) -> tuple[str, str]:
    """Split off the organisations at the last slash, because a title can have one too."""
    numbered = _NUMBERED.fullmatch(text)
    title, slash, homes = text.rpartition(" / ")
    return (title, homes) if slash and (numbered[2] if numbered else text) not in titles else (text, "")


def name_organisation_question(title: str) -> str:
    return ORGANISATION + name_line(title).removeprefix(NEW)


def rename_organisations(
    data: Data, answers: Answers, kept: Sequence[tuple[Data, Line]], lists: Mapping[str, Sequence[Line]]
) -> dict[str, str]:
    """Give organisations their new names, so that they keep their leads and their rules.

    A name that no one was asked about goes to the organisation whose voting roles all have it. `kept` pairs each
    remaining role with its new line. Return the name to use for each one that it replaces, which is in lower case.
    """
    organisations = data.get("organisations", ())
    voters = lists["voters"]
    voting = {name.casefold() for line in voters for name in line.organisations}
    taken = {entry["title"].casefold() for entry in organisations}
    typed = (name for lines in lists.values() for line in lines for name in line.organisations)
    chosen = {name: answers[name_organisation_question(name)] for name in typed if name.casefold() not in taken}
    taken |= {name.casefold() for name, answer in chosen.items() if answer}
    renamed: dict[str, str] = {}
    for organisation in organisations:
        old = organisation["title"].casefold()
        names = [name for name, answer in chosen.items() if answer == organisation["id"]]
        if old not in voting:
            lines = [line for role, line in kept if organisation["id"] in role.get("organisations", ())]
            shared = _map_shared_names([line for line in lines if line in voters] or lines)
            new = [name for key, name in shared.items() if key not in taken]
            if not names and len(new) == 1 and old not in shared:
                names = new
            if names:
                organisation["title"] = renamed[old] = names[0]
        renamed |= {name.casefold(): organisation["title"] for name in names}
        taken.update(renamed)
    return renamed


def _map_shared_names(lines: Sequence[Line]) -> dict[str, str]:
    """Return the organisations that every line names, by their names in lower case."""
    names = [{name.casefold(): name for name in line.organisations} for line in lines]
    return {key: name for first in names[:1] for key, name in first.items() if all(key in other for other in names)}


def find_organisation(data: Data, title: str) -> str:
    known = data.setdefault("organisations", [])
    for entry in known:
        if entry["title"].casefold() == title.casefold():
            return str(entry["id"])
    known.append({"id": make_id(title, (entry["id"] for entry in known), "organisation"), "title": title})
    return str(known[-1]["id"])


OldLists = dict[str, list[tuple[Line, Data]]]
NewLists = dict[str, list[Line]]
"""The earlier entries, by the list and position of their new lines."""

_ALIKE = 50
"""A title that is less like the old one is a new role, so that no one is moved into it unnoticed."""
_SECOND = re.compile(r"\b(?:vice|deputy|is-|dirprwy)", re.IGNORECASE)


def match_roles(source: Source, answers: Answers, old: OldLists, new: NewLists) -> Matches:
    """Match the unchanged titles, then follow the answers. A role that no one was asked about goes by its wording."""
    matches = match_unchanged(old, new)
    places = {name_line(str(line)): place for place, line in map_unmatched(new, matches).items()}
    free = {}
    for line, entry in list_missing(old, matches):
        question = BECAME + entry["id"]
        if place := places.get(answers[question]):
            if place in matches:
                raise UnfitAnswerError(question, "role-chosen-twice", line=str(new[place[0]][place[1]]))
            matches[place] = entry
        elif answers[question] != NO:
            free[entry["id"]] = (line, entry)
    _match_similar(old, new, free, matches)
    _keep_officers(source, answers, [row for row in old["voters"] if row[1]["id"] in free], new["voters"], matches)
    return matches


def match_unchanged(old: OldLists, new: NewLists) -> Matches:
    """Match each role by its title and organisations, or else by a title that nothing else has."""
    matches: Matches = {}
    earlier = list_missing(old, matches)
    alike: dict[Line, list[Data]] = {}
    for line, entry in earlier:
        alike.setdefault(line._replace(number=1), []).append(entry)
    for place, line in map_unmatched(new, matches).items():
        if entries := alike.get(line._replace(number=1)):
            matches[place] = entries.pop(0)
    uses = Counter(line.title for line, _ in earlier)
    for line, entry in list_missing(old, matches):
        places = [place for place, other in map_unmatched(new, matches).items() if other.title == line.title]
        if len(places) == uses[line.title] == 1:
            matches[places[0]] = entry
    return matches


def list_missing(old: OldLists, matches: Matches) -> list[tuple[Line, Data]]:
    kept = {entry["id"] for entry in matches.values()}
    return [(line, entry) for rows in old.values() for line, entry in rows if entry["id"] not in kept]


def map_unmatched(new: NewLists, matches: Matches) -> dict[tuple[str, int], Line]:
    return {
        (name, at): line for name, lines in new.items() for at, line in enumerate(lines) if (name, at) not in matches
    }


def _match_similar(old: OldLists, new: NewLists, free: dict[str, tuple[Line, Data]], matches: Matches) -> None:
    """Move each `free` role to a line with its title, or to a similar one in its place."""
    for place, line in map_unmatched(new, matches).items():
        if same := [name for name, (earlier, _) in free.items() if earlier.title == line.title]:
            matches[place] = free.pop(same[0])[1]
    for name, lines in new.items():
        titles = [line.title for line, _ in old[name]], [line.title for line in lines]
        for change, start, end, first, last in SequenceMatcher(None, *titles, autojunk=False).get_opcodes():
            is_renaming = change == "replace" and end - start == last - first
            for (_, entry), at in zip(old[name][start:end], range(first, last), strict=False) if is_renaming else ():
                is_alike = compare_titles(entry["title"], lines[at].title) >= _ALIKE
                if is_alike and entry["id"] in free and (name, at) not in matches:
                    matches[name, at] = free.pop(entry["id"])[1]


def compare_titles(old: str, new: str) -> int:
    """Return the percentage of their letters that two titles share. They are alike if they start in the same way."""
    if bool(_SECOND.search(old)) is not bool(_SECOND.search(new)):
        return 0
    shared = SequenceMatcher(None, old.casefold(), new.casefold()).get_matching_blocks()
    share = 200 * sum(block.size for block in shared) // (len(old) + len(new))
    return max(share, _ALIKE) if old[:4].casefold() == new[:4].casefold() else share


def _keep_officers(
    source: Source,
    answers: Answers,
    old: list[tuple[Line, Data]],
    new: list[Line],
    matches: Matches,
) -> None:
    """Give an officer's role that no line names to a new line, so that its holder stays.

    That is the line that was chosen, or else the one that is most like it, or the only one such as "President". The
    placeholder for the chair in rules that start from nothing otherwise takes the first line, until it is chosen.
    """
    for line, entry in old:
        if entry["id"] in (source.terms.chair, source.terms.vice_chair):
            is_second = entry["id"] == source.terms.vice_chair
            name = "vice-chair" if is_second else "chair"
            picked = (answers.values.get("chair"), answers.values.get("vice-chair"))
            unmatched = [at for at, other in enumerate(new) if other.number == 1 and ("voters", at) not in matches]
            chosen = [at for at in unmatched if name_line(str(new[at])) == answers.values.get(name)]
            single = (at for at in unmatched if name_line(str(new[at])) not in picked)
            free = [at for at in single if bool(_SECOND.search(new[at].title)) is is_second]
            scores = {at: compare_titles(line.title, new[at].title) for at in free}
            alike = [at for at in sorted(free, key=scores.__getitem__, reverse=True) if scores[at] >= _ALIKE]
            titled = [at for at in free if find_chair_word(new[at].title, is_second=is_second)]
            titled = titled if len(titled) == 1 and not answers.has_changed(name) else []
            for at in (chosen or alike or titled or (free if source.is_placeholder else []))[:1]:
                matches["voters", at] = entry


def find_named(data: Data, *keys: str) -> set[str]:
    """Return the IDs that any rule has under these keys."""
    return set(_list_ids([rule for name, rule in data.items() if name not in _NOT_RULES], keys))


def _list_ids(node: object, keys: tuple[str, ...], key: str = "") -> Iterator[str]:
    if isinstance(node, dict):
        for name, child in node.items():
            yield from _list_ids(child, keys, name)
    elif isinstance(node, list):
        for child in node:
            yield from _list_ids(child, keys, key)
    elif isinstance(node, str) and key in keys:
        yield node


def check_named_roles(source: Source) -> None:
    """Refuse to remove a role that a rule names, or to give several people a role that has one person's tasks."""
    kept = {seat["id"]: seat for seat in source.data["seats"]}
    named = find_named(source.data, "seats")
    owners = find_named(source.data, "owner", "with_seats") - {"member", "members", "voting-member"}
    for seat in source.terms.seats:
        if seat.role in named and seat.role not in kept:
            raise UnfitAnswerError("voters", "named-in-rule", line=str(seat.shown_title))
    for name, entry in kept.items():
        if name in owners and (entry.get("number") or 1) > 1:
            question = "voters" if entry.get("votes", True) else "voteless"
            raise UnfitAnswerError(question, "role-has-tasks", line=entry["title"])


def drop_empty_organisations(source: Source) -> None:
    """Remove each organisation whose last role has gone. Refuse if a rule names it."""
    data = source.data
    gone = {name for seat in source.terms.seats for name in seat.organisations}
    gone -= {name for seat in data["seats"] for name in seat.get("organisations", ())}
    for why, rules in (("role-in-quorum", data["quorum"]), ("named-in-rule", data)):
        if needed := gone & find_named(rules, "organisations"):
            raise UnfitAnswerError("voters", why, line=str(source.terms.organisations[min(needed)]))
    gone -= {entry.get("organisation") for entry in data.get("attendees", ())}
    put(data, "organisations", [entry for entry in data.get("organisations", ()) if entry["id"] not in gone])
