"""Match the names, role titles and organisations in a list to people and places.

A title that only resembles a role's is never taken as that role. It presets a question.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import takewhile

from bot.imports import job_lists
from bot.imports.job_lists import MAX_LENGTH, find_officer, remove_name
from bot.imports.people import DEPUTY_WORDS, MEMBER_WORDS, Columns, apart, readings, says_non_voting
from bot.imports.tables import Row, folded, word_set
from bot.rules.facts.problems import near
from bot.rules.terms.parts import Seat, Terms
from bot.rules.terms.titles import RoleGroup, group_roles, names_of
from bot.services.imports.rosters import Part, Place
from bot.services.participants.body_roles import list_needed_places, list_ordinary_seats
from bot.services.participants.contacts import TITLES, near_names, plain_name
from bot.services.participants.seats import signing_office
from storage.facts import Person, PlaceKind

_JOINING = word_set("of the and for in or a ac y yr")
_GENERAL = word_set("lead leads rep representative member arweinydd cynrychiolydd aelod")
"""Words that suit any role, and so only break a tie."""
_JUNIOR = re.compile(rf"vice|assistant|associate|to|is|{DEPUTY_WORDS}")
"""A title with one of these words is a different job from one without it."""
_ASIDE = re.compile(r"\([^()]*\)")
_AND = re.compile(r"[/;&+]|\b(?:and|a|ac)\b")
_MIN_STEM = 4
_MAX_ENDING = 2

_BETWEEN = re.compile(r"[()\[\]]|\s[-–—/]\s|[,:;]")
_ANY_ROLE = MEMBER_WORDS | word_set("delegate nominee voting")


_MENTION = re.compile(r"<@([UW][A-Z0-9]+)(?:\|[^>]*)?>|@?([UW][A-Z0-9]+)", re.IGNORECASE)
_WORD = re.compile(r"<@[^<>]+>|\w[\w'’-]*")
_MAX_NAME_WORDS = 5
_MAX_SHORTENED = 10
_OFFICES = {
    "secretariat": ("secretary", "clerk", "ysgrifenyddiaeth", "ysgrifennydd", "clerc"),
    "signatory": ("authorised signatory", "authorized signatory", "llofnodwr", "llofnodwr awdurdodedig"),
    "chair": ("chairperson", "chairman", "cadeirydd"),
    "vice-chair": ("vice chairperson", "vice chairman", "deputy chair", "is gadeirydd", "dirprwy gadeirydd"),
}
"""Common names for offices that have no title in the terms. A seat or place with the same name takes priority."""
_MAX_NAME = 300
"""A longer cell is not compared with names or titles, which would be slow."""


class RoleTitles:
    """An index of the words in each role's names."""

    def __init__(self, names: Iterable[tuple[str, Place]]) -> None:
        self._words: dict[Place, set[str]] = {}
        for name, place in names:
            self._words.setdefault(place, set()).update(_list_words(name))
        self._junior = {place for place, known in self._words.items() if _is_junior(known)}

    def find_closest(self, title: str, beside: str = "") -> Place | None:
        """Return the one role that has most of a title's words. What is `beside` it in its row can break a tie."""
        words = _find_key_words(title)
        is_junior = _is_junior(_list_words(_drop_offices(title)))
        counts = {place: self._count(words, place) for place in self._words if (place in self._junior) is is_junior}
        most = max(counts.values(), default=0)
        if 2 * most <= len(words):
            return None
        others = {*_list_words(title), *_list_words(beside)}
        tied = {place: self._count(others, place) for place, count in counts.items() if count == most}
        best, *rest = sorted(tied, key=tied.__getitem__, reverse=True)
        return None if rest and tied[rest[0]] == tied[best] else best

    def find_two(self, title: str) -> tuple[Place, ...]:
        """Return both roles in a title such as "Cluster Lead and GP Lead", or none."""
        title = title[:MAX_LENGTH].replace("(", "/")
        for joint in _AND.finditer(title):
            first = self.find_closest(title[: joint.start()])
            second = first and self.find_closest(title[joint.end() :])
            if first and second and first != second and not self._is_one_role(title):
                return first, second
        return ()

    def _is_one_role(self, title: str) -> bool:
        words = _find_key_words(title)
        return any(self._count(words, place) == len(words) for place in self._words)

    def _count(self, words: set[str], place: Place) -> int:
        return sum(any(_is_same_word(word, known) for known in self._words[place]) for word in words)


def _list_words(text: str) -> list[str]:
    return [word for word in folded(text)[:MAX_LENGTH].split() if word not in _JOINING and not word.isdecimal()]


def _drop_offices(title: str) -> str:
    """Remove an aside such as "(Vice Chair)", which says nothing about the job beside it."""
    return _ASIDE.sub(lambda aside: " " if find_officer(aside[0]) else aside[0], title[:MAX_LENGTH])


def _find_key_words(title: str) -> set[str]:
    return set(_list_words(_ASIDE.sub(" ", title[:MAX_LENGTH]))) - _GENERAL


def _is_junior(words: Iterable[str]) -> bool:
    return any(map(_JUNIOR.fullmatch, words))


def _is_same_word(first: str, second: str) -> bool:
    """Ignore endings, as in "dentist" and "dental"."""
    stem = max(_MIN_STEM, min(len(first), len(second)) - _MAX_ENDING)
    return first[:stem] == second[:stem]


class Organisations:
    """An index of the roles that represent each organisation."""

    def __init__(self, terms: Terms) -> None:
        self._seats: dict[str, list[Seat]] = {}
        for seat in terms.seats:
            for name in {_fold(name) for ident in seat.organisations for name in names_of(terms.organisations[ident])}:
                self._seats.setdefault(name, []).append(seat)
        self._officers = {job_lists.CHAIR: terms.chair, job_lists.VICE_CHAIR: terms.vice_chair}

    def find_places(self, row: Row, columns: Columns, office: str = "") -> tuple[Place, ...]:
        """Return the roles that a row could mean. There are none if it also has a title that isn't one of them.

        `office` is a title that was found elsewhere in the row, such as beside the name.
        """
        seats, titles = self._read(row, columns) if self._seats else ([], [])
        officers = []
        for title in filter(None, (*titles, office)) if seats else ():
            if named := [seat for seat in seats if folded(title) in map(folded, names_of(seat.shown_title))]:
                seats = named
            elif officer := self._officers.get(job_lists.find_officer(title)):
                officers.append(officer)
            elif not (says_non_voting(title) or set(folded(title).split()) <= _ANY_ROLE):
                return ()
        likely = [seat.id for seat in seats]
        chosen = [seat for seat in likely if seat in officers] or [*likely, *officers]
        return tuple((PlaceKind.SEAT, seat) for seat in dict.fromkeys(chosen))

    def _read(self, row: Row, columns: Columns) -> tuple[list[Seat], list[str]]:
        """Return the seats of the organisation in a row, and what else the row says of its role."""
        seats, titles = self._split(row[columns.place])
        if seats:
            return seats, titles
        used = {columns.place, columns.person, columns.first, columns.last}
        others = (self._split(cell) for at, cell in enumerate(row.cells) if at not in used)
        seats, more = next((found for found in others if found[0]), ([], []))
        return seats, [*titles, *more]

    def _split(self, cell: str) -> tuple[list[Seat], list[str]]:
        if seats := self._seats.get(_fold(cell)):
            return seats, []
        parts = [part for part in _BETWEEN.split(cell[: job_lists.MAX_LENGTH]) if folded(part)]
        named = next((part for part in parts if _fold(part) in self._seats), None)
        return self._seats[_fold(named)] if named else [], [part for part in parts if part != named]


def _fold(name: str) -> str:
    """Ignore the words in which "The Canal and River Trust" and "Canal & River Trust" differ."""
    return " ".join(word for word in folded(name).split() if word not in {"the", "and"}) or name


class KnownPeople:
    """An index of the people who can be given a place, by the names that a list may use for them."""

    def __init__(self, people: Iterable[Person]) -> None:
        self.names: dict[str, str] = {}
        """Names by Slack member ID."""
        self._exact: dict[str, list[str]] = {}
        self._plain: dict[str, list[str]] = {}
        self._any_order: dict[str, list[str]] = {}
        self._endings: dict[str, list[tuple[str, str]]] = {}
        """The initial and member ID of everyone whose name ends with these words."""
        for person in people:
            self.names[person.id] = person.name
            plain = plain_name(person.name)
            for at in range(1, len(words := plain.split())):
                self._endings.setdefault(" ".join(words[at:]), []).append((plain[0], person.id))
            for by, name in (
                (self._exact, _normalise(person.name)),
                (self._plain, plain),
                (self._any_order, _sort_words(plain)),
            ):
                by.setdefault(name, []).append(person.id)
        self._surnames = {name.rpartition(" ")[2] for name in self._plain}
        self._words = {word for name in self._plain for word in name.split()}

    def has_known_surname(self, typed: str) -> bool:
        """Tell whether a cell looks like the name of someone here, such as `C Llewellyn`."""
        return bool(self.called(typed)) or plain_name(typed).rpartition(" ")[2] in self._surnames

    def called(self, typed: str) -> tuple[str, ...]:
        """Return the IDs of the people with this exact name, or else ignoring titles, accents, pronouns and order."""
        if len(typed) > _MAX_NAME:
            return ()
        mention = _MENTION.fullmatch(typed.strip())
        if mention and (ident := (mention[1] or mention[2]).upper()) in self.names:
            return (ident,)
        for name in readings(typed):
            if matches := self._exact.get(_normalise(name)) or self._plain.get(plain_name(name)):
                return tuple(matches)
        return tuple(self._any_order.get(_sort_words(plain_name(readings(typed)[-1])), ())) if typed.strip() else ()

    def is_named(self, cell: str) -> bool:
        """Tell whether a cell has the names of one or more people here, and nothing else."""
        if self.called(cell):
            return True
        return len(names := apart(cell)) > 1 and all(map(self.called, names))

    def find_all(self, text: str) -> list[str]:
        """Return the mentions and whole names in a text, as they are written, whatever is around them."""
        words = list(_WORD.finditer(text))
        plain = [plain_name(word[0]) for word in words]
        names, start = [], 0
        while start < len(words):
            length = self._measure_name(plain[start : start + _MAX_NAME_WORDS])
            if length or (_MENTION.fullmatch(words[start][0]) and self.called(words[start][0])):
                names.append(text[words[start].start() : words[start + max(length, 1) - 1].end()])
            start += max(length, 1)
        return names

    def _measure_name(self, words: Sequence[str]) -> int:
        """Return how many of these words, from the first, are someone's name. One word alone is not a whole name."""
        if words[0].partition(" ")[0] not in self._words:
            return 0
        lengths = range(len(words), 1, -1)
        return next((length for length in lengths if _sort_words(" ".join(words[:length])) in self._any_order), 0)

    def find_short(self, text: str) -> list[str]:
        """Return the names in a text that may be short for someone's, such as "Dr Lee" or "A Lee"."""
        words = list(_WORD.finditer(text))
        names, start = [], 0
        while start < len(words):
            written = (text[words[start].start() : last.end()] for last in words[start : start + _MAX_NAME_WORDS])
            fits = [(length, name) for length, name in enumerate(written, start=1) if self._list_shortened(name)]
            length, name = max(fits, default=(1, ""))
            names += [name] if name else []
            start += length
        return names

    def _list_shortened(self, typed: str) -> list[str]:
        """Return the IDs of those whose surname this is, after a title or their initial. It proves no match."""
        words = typed.replace(".", " ").split()
        before = list(takewhile(lambda word: word.casefold() in TITLES or (len(word) == 1 and word.isupper()), words))
        surname = " ".join(words[len(before) :])
        if not before or not surname[:1].isupper():
            return []
        initial = next((plain_name(word) for word in before if len(word) == 1), "")
        return [ident for first, ident in self._endings.get(plain_name(surname), ()) if initial in {"", first}]

    def find_alone(self, text: str) -> str:
        """Return the whole or short name that a text consists of, give or take one word and a remark, or ""."""
        text = text.partition("(")[0]
        names = self.find_all(text) or self.find_short(text)
        return names[0] if names and len(remove_name(text, names[0]).split()) <= 1 else ""

    def near(self, typed: str) -> tuple[str, ...]:
        """Return the IDs of people with a similar spelling or the same surname, as suggestions."""
        if len(typed) > _MAX_NAME:
            return ()
        names = dict.fromkeys(similar for name in readings(typed) for similar in near_names(name, self.names.values()))
        similar = (ident for name in names for ident, full_name in self.names.items() if full_name == name)
        within = self.find_alone(typed)
        likely = self.called(within) or self._list_shortened(within)[:_MAX_SHORTENED]
        return tuple(dict.fromkeys((*likely, *similar)))


def find_ordinary_role(terms: Terms) -> RoleGroup | None:
    """Return the ordinary members' role: the only numbered one that votes, if its votes are all alike."""
    groups = [group for group in group_roles(terms) if (seat := terms.seat(group.seats[0])).kind and seat.votes]
    if len(groups) != 1 or not list_ordinary_seats(terms):
        return None
    if terms.weights or terms.seat(groups[0].seats[0]).organisations:
        return None
    return groups[0] if sum(bool(seat.kind) and seat.votes for seat in terms.seats) == len(groups[0].seats) else None


class KnownPlaces:
    """An index of the terms' seats, attendee places and offices, by the names that a list may use for them."""

    def __init__(self, terms: Terms) -> None:
        self._named: dict[str, dict[Place, None]] = {}
        for name, place in (*_called(terms), *_list_office_names(terms)):
            self._named.setdefault(folded(name), {})[place] = None
        self._alike: dict[str, list[Place]] = {}
        for seat in terms.seats:
            for name in names_of(seat.kind) if seat.kind else ():
                self._alike.setdefault(folded(name), []).append((PlaceKind.SEAT, seat.id))
        self.all = tuple((kind, ident) for kind, idents in list_needed_places(terms).items() for ident in idents)
        self.by_choice = {f"{kind}:{ident}": (kind, ident) for kind, ident in self.all}
        groups = [[(PlaceKind.SEAT, seat) for seat in group.seats] for group in group_roles(terms)]
        self.copies = {place: group for group in groups for place in group if terms.seat(place[1]).kind}
        """The interchangeable seats that each numbered one is among."""
        self.choices = tuple(choice for choice, place in self.by_choice.items() if self._get_first(place) == place)
        """Each role once. A numbered role's first seat stands for whichever is free."""
        self._numbered = {folded(name): seat.kind for seat in terms.seats if seat.kind for name in names_of(seat.kind)}
        ordinary = find_ordinary_role(terms)
        self.ordinary = self.copies[PlaceKind.SEAT, ordinary.seats[0]] if ordinary else []
        self.ordinary_title = ordinary.title if ordinary else ""
        self.has_ordinary_seats = bool(list_ordinary_seats(terms))
        self.titles = RoleTitles((name, self._get_first(place)) for name, place in _called(terms))
        self._titles = {(PlaceKind.SEAT, seat.id): seat.shown_title for seat in terms.seats}
        self._titles |= {(PlaceKind.ATTENDEE, place.id): place.title for place in terms.attendees}
        self.signatory = (PlaceKind.OFFICE, signing_office(terms))
        self.organisations = Organisations(terms)
        self.chair = (PlaceKind.SEAT, terms.chair or "")
        self._voting = {(PlaceKind.SEAT, seat.id) for seat in terms.seats if seat.votes}
        self._voting |= {(PlaceKind.OFFICE, office) for office in ("chair", "vice-chair")}

    def called(self, typed: str) -> tuple[Place, ...]:
        """Return the place with this name, or several if the terms give them the same title."""
        name = folded(typed)
        matches = self._named.get(name) or self._named.get(folded(re.sub(r"\([^()]*\)", "", typed))) or {}
        kinds = {kind for kind, _ in matches}
        first = next((kind for kind in PlaceKind if kind in kinds), None)
        return tuple(place for place in matches if place[0] is first)

    def _get_first(self, place: Place) -> Place:
        return self.copies.get(place, [place])[0]

    def find_numbered(self, typed: str) -> str:
        """Return the title of the numbered role that words name, such as "Governor" for "Parent Governor", or ""."""
        longest_first = sorted(self._numbered, key=len, reverse=True)
        return next((self._numbered[name] for name in longest_first if job_lists.is_kind_of(typed, name)), "")

    def find_officer(self, officer: str) -> str:
        """Return a name of the role that an officer has, such as "head teacher" for `job_lists.HEAD`, or ""."""
        return next((name for name in self._named if job_lists.find_officer(name) == officer), "")

    def is_voting_seat(self, place: Place) -> bool:
        return place[0] is PlaceKind.SEAT and place in self._voting

    def suits(self, place: Place, part: Part | None) -> bool:
        """Tell whether a role agrees with the answer about its person's vote, if there is one."""
        if part is Part.VOTES:
            return place in self._voting
        if part is Part.MEMBER:
            return place[0] is PlaceKind.SEAT and place not in self._voting
        return part is None or place[0] is not PlaceKind.SEAT

    def has_vote(self, typed: str) -> bool:
        """Tell whether a cell names a seat that votes, or an office that can have a casting vote."""
        return not self._voting.isdisjoint(self.alike(typed) or self.called(typed))

    def get_title(self, typed: str) -> str:
        """Return the terms' own title for an exact name or ID, which can be translated. Other text is unchanged."""
        places = self.alike(typed) or self.called(typed)
        return self._titles.get(places[0], typed) if self.is_title(typed) else typed

    def is_title(self, typed: str) -> bool:
        """Tell whether a cell is a role's name and nothing more."""
        name = folded(typed)
        return name in self._named or name in self._alike

    def alike(self, typed: str) -> Sequence[Place]:
        """Return the interchangeable seats that have this name, any of which will do."""
        return self._alike.get(folded(typed), ())

    def near(self, typed: str) -> tuple[Place, ...]:
        """Return suggested places: those whose titles contain all these words, or are spelt similarly."""
        if len(typed) > _MAX_NAME:
            return ()
        words = set(folded(typed).split())
        names = [name for name in self._named if words and words <= set(name.split())]
        known_words: dict[Place, set[str]] = {}
        for name, places in self._named.items():
            known_words.setdefault(next(iter(places)), set()).update(name.split())
        matches = [next(iter(self._named[name])) for name in names]
        # "GP lead" takes one word from the role's ID and one from its title.
        matches += [place for place, known in known_words.items() if words and words <= known]
        close = near(folded(typed), self._named)
        matches += [next(iter(self._named[close]))] if close else []
        return tuple(dict.fromkeys(map(self._get_first, matches)))


def _called(terms: Terms) -> Iterator[tuple[str, Place]]:
    titles = {seat.id: seat.title for seat in terms.seats}
    titles |= {place.id: place.title for place in terms.attendees}
    for kind, idents in list_needed_places(terms).items():
        for ident in idents:
            for name in (ident, *names_of(titles.get(ident, ident)), *_OFFICES.get(ident, ())):
                yield name, (kind, ident)


def _list_office_names(terms: Terms) -> Iterator[tuple[str, Place]]:
    """Yield each office's names with the seat that holds it, so that `Chair` finds the Lead's seat."""
    ours = {name: str(word) for name, word in terms.words.items()}
    named = {folded(name) for name, _ in _called(terms)}
    for office, seats in terms.offices.items():
        if len(seats) == 1:
            for name in (office.value, ours.get(office.value, office.value), *_OFFICES.get(office.value, ())):
                if folded(name) not in named:
                    yield name, (PlaceKind.SEAT, seats[0])


def _normalise(name: str) -> str:
    return " ".join(name.casefold().split())


def _sort_words(plain: str) -> str:
    return " ".join(sorted(plain.split()))
