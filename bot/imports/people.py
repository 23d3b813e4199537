"""Find the columns of a list of people, by heading or by content, and parse their names and email addresses."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from itertools import zip_longest

from bot.imports.tables import (
    EMAIL,
    FIRST,
    LAST,
    OTHER,
    PERSON,
    PLACE,
    ROSTER,
    SINCE,
    Row,
    folded,
    is_day,
    kind_of,
    word_set,
)
from bot.rules.parsing.addresses import EMAIL as EMAIL_PATTERN
from bot.rules.parsing.addresses import find_split_start

STATUS, END, MAYBE_END, DEPUTY, BACKGROUND, DATE = "status", "end", "maybe-end", "deputy", "background", "date"
"""Kinds of column besides those of `ROSTER`. BACKGROUND describes a person, so "Retired" there is not a status."""

Known = Callable[[str], bool]
_SAMPLE = 200
"""How many filled cells of a column are looked at to tell what it holds."""

_NOBODY = frozenset(
    {
        *(
            "vacant",
            "vacancy",
            "vacant post",
            "vacant seat",
            "post vacant",
            "seat vacant",
            "currently vacant",
            "unfilled",
        ),
        *("nobody", "no one", "none", "nil", "n a", "tbc", "tba", "tbd", "to be confirmed", "to be appointed"),
        *("to be advised", "to be agreed", "to be elected", "awaiting nomination"),
        *("gwag", "yn wag", "swydd wag", "sedd wag", "lle gwag", "neb", "dim", "dim un", "iw gadarnhau", "iw benodi"),
    }
)
_VACANT = frozenset({"vacant", "vacancy", "gwag", "swydd wag", "sedd wag"})
"""Words for a vacancy that may be followed by a reason: `Vacant - election in May`."""
_BRACKETS = re.compile(r"\s*[(\[][^()\[\]]*[)\]]")
_ATTENDANCE = re.compile(
    r"(?:not )?(?:present|attended)(?: in person| online| remotely| virtually)?|absent|did not attend"
    r"|apolog(?:y|ies)(?: received| sent)?|yn bresennol|presennol|(?:yn )?absennol|ymddiheuriad(?:au)?"
)
_SLACK = re.compile(r"<mailto:(?P<to>[^<>|]+)(?:\|[^<>]*)?>")
_BETWEEN = re.compile(r"\s*(?:[/;+&\n]|\b(?:and|a|ac)\b)\s*")
_PRONOUNS = r"(?:he|him|his|she|her|hers|they|them|theirs|fe|fo|ef|hi|ei|nhw|eu|ze|zir|any)"
_SAYS_NOTHING = re.compile(
    rf"\s*[-–,]?\s*(?:\(\s*{_PRONOUNS}(?:\s*/\s*{_PRONOUNS})+\s*\)|\b{_PRONOUNS}(?:\s*/\s*{_PRONOUNS})+"
    r"|\(\s*(?:acting|interim|chair|vice-chair|lead|co-opted|dros dro|cadeirydd|is-gadeirydd|arweinydd)\s*\))\s*$",
    re.IGNORECASE,
)
_LETTERS_AFTER = re.compile(r"(?:,?\s+(?:MBE|OBE|CBE|KBE|DBE|JP|DL|PhD|MD|BSc|MSc|BA|MA|FRC[A-Z]+|MRC[A-Z]+|RN|RGN))+$")

_NON_VOTING = re.compile(
    r"\b(?:observers?|observing|in attendance|attendees?|attenders?"
    r"|(?:also|others|officers|staff) (?:present|attending)"
    r"|non ?voting|non ?voters?|non ?members?|not (?:voting|members)|(?:no|without(?: a)?) (?:votes?|voting)"
    r"|(?:not|dont|cannot|cant)(?: have a| entitled to| eligible to)? vote|invitees?|invited|by invitation|guests?"
    r"|visitors|advis[eo]rs|advisory members|(?:ar)?sylwedydd(?:ion)?|(?:ar)?sylw[ye]r|arsyllw[ye]?r|mynychwyr"
    r"|yn mynychu|hefyd yn bresennol|yn bresennol hefyd|(?:eraill|swyddogion) yn bresennol|gwahoddedig(?:ion)?"
    r"|gwahoddiad|wahoddiad|gwesteion|gwestai|ymgynghorwyr|(?:heb|dim|di) (?:hawl (?:i )?)?[bp]leidl(?:ais|eisio))\b"
)
_AND = re.compile(r"\b(?:and|a|ac|with|including|gan gynnwys)\b|[&/+,]", re.IGNORECASE)
_VOTE_HEADING = re.compile(
    r"(?:(?:has|have|can|entitled to|eligible to|hawl|hawl i) )?(?:a )?"
    r"(?:votes?|voting|voter|[pb]leidlais|[pb]leidleisio)"
    r"(?: (?:rights?|member|status))?(?: y n| yes no)?"
)
_MAX_HEADING_WORDS = 15


DEPUTY_WORDS = (
    r"deputy|deputies|deputis(?:es|ing)|alternates?|substitutes?|subs?|stands? ?ins?|reserves?|proxy|proxies|cover"
    r"|back ?up|dirprwy(?:on|o)?|eilydd(?:ion)?|wrth gefn"
)
MEMBER_WORDS = word_set(
    "member members trustee trustees governor governors councillor councillors director directors officer officers"
    " representative representatives rep incumbent appointee occupant delegate aelod aelodau ymddiriedolwr"
    " ymddiriedolwyr llywodraethwr llywodraethwyr cynghorydd cynghorwyr cyfarwyddwr swyddog swyddogion"
)
YES = word_set("yes y true x ie ydy ydi do")
NO = word_set("no n false 0 na nac")
_DEPUTY = re.compile(rf"\b(?:{DEPUTY_WORDS})s?\b")
_DATE = word_set("date dates day dyddiad")
_FILLERS = word_set(
    "of the in on at for if any applicable term terms office post role membership member committee board current"
    " appointment appointed served held service tenure mandate has is still dd mm yy yyyy y yr r o yn tymor swydd"
)
_ENDING = word_set(
    "until till end ends ended ending expires expired expiry finish finished left leaving leaver resigned resignation"
    " retired retirement retires ceased cessation stepped stood terminated termination departed departure removed"
    " deceased died hyd tan diwedd gorffen gadael gadawodd ymddiswyddo ymddiswyddodd ymddiswyddiad ben"
)
_WITH_ENDING = word_set("to down last former inactive daeth dod i")
_STATUS = word_set("status statws active current serving still state standing gweithredol cyfredol presennol")
_BACKGROUND = word_set(
    "organisation organization employer employment practice company cluster occupation profession background biography"
    " bio skills experience address ward interests birth dob dbs training registration insurance licence check checked"
    " sefydliad cyflogwr practis cwmni clwstwr galwedigaeth geni phone telephone mobile tel ffon"
)
_SOMEONE_ELSE = word_set(
    "by previous previously former outgoing old past predecessor successor next replaces replaced replacing proposer"
    " seconder nominator manager reports emergency kin pa assistant mentor sponsor spouse gan blaenorol cyn"
)
_CONTACT = word_set("contact details work cyswllt")
_VOCABULARY = {
    **ROSTER,
    SINCE: ROSTER[SINCE] | word_set("commenced commencement joining election effective"),
    PLACE: ROSTER[PLACE] | word_set("designation function portfolio"),
    PERSON: ROSTER[PERSON] | MEMBER_WORDS,
    "": word_set("term current committee board slack user display work contact named nominated s"),
}
_TYPE = word_set("type category party")
_MAX_LENGTH = 80
_ROWS_SEARCHED = 15


def column_kind(heading: str) -> str:
    """Return the kind of column that a heading announces, or "" if the heading is not recognised."""
    if len(heading) > _MAX_LENGTH or "@" in heading:
        return ""
    text = folded(heading)
    words = set(text.split())
    if _DEPUTY.search(text):
        return DEPUTY
    if kind := _tenure_kind(words):
        return kind
    if words & _SOMEONE_ELSE:
        return OTHER
    kind = kind_of(heading, _VOCABULARY)
    if kind in {"", OTHER} and words & _BACKGROUND:
        return BACKGROUND
    if kind or not words:
        return kind
    return DATE if words <= _DATE else EMAIL if words <= _CONTACT else ""


def is_status_question(heading: str, cells: Sequence[str]) -> bool:
    """Tell whether a column such as "Current member" holds yes or no, where it might have held names."""
    words = set(folded(heading).split())
    return (
        bool(words)
        and words <= _FILLERS | _STATUS | MEMBER_WORDS
        and bool(cells)
        and set(map(folded, cells)) <= YES | NO
    )


def _tenure_kind(words: set[str]) -> str:
    """Recognise a column that says whether, or until when, someone is in post."""
    if words & _BACKGROUND:
        return ""
    telling = words - _FILLERS - _DATE
    if telling and telling <= _ENDING | _WITH_ENDING and (telling != {"former"} or words == telling):
        return END if telling & _ENDING or telling != {"last"} or words & _DATE else ""
    if words & _ENDING:
        return MAYBE_END
    if telling <= _STATUS and (telling or words - {"still", "is"} in ({"current"}, {"in", "post"}, {"in", "office"})):
        return STATUS
    return ""


def find_heading(rows: Sequence[Row], is_place: Callable[[str], bool], is_person: Callable[[str], bool]) -> range:
    """Return the positions of the heading rows: none, one, or two where "Term" stands over "From" and "To"."""
    for at, row in enumerate(rows[:_ROWS_SEARCHED]):
        cells = [cell for cell in row.cells if cell]
        kinds = [column_kind(cell) for cell in cells]
        # "Member" can be a role or a heading, so it counts as a heading only beside another one.
        sure = {kind for cell, kind in zip(cells, kinds, strict=True) if kind and not is_place(cell)}
        names_someone = any(map(is_person, cells))
        has_kinds = PLACE in sure or (PERSON in sure and len(set(kinds) - {""}) > 1)
        if len(cells) > 1 and not names_someone and (has_kinds or _heads_names(cells, kinds)):
            return range(at, at + 1 + _continues_heading(rows[at + 1 : at + 2], is_place))
        if len(cells) > 1 and any(map(is_place, cells)):
            break
        if len(sure) > 1 and not names_someone and sure & {FIRST, LAST, EMAIL}:
            return range(at, at + 1)
    return range(0)


def _heads_names(cells: Sequence[str], kinds: Sequence[str]) -> bool:
    """Recognise "Name, Party", and "Councillor, Ward" although its first cell is also a role."""
    words = [folded(cell).split() for cell in cells]
    is_plain = all(
        _TYPE.intersection(cell) or (kind and (kind != BACKGROUND or len(cell) == 1))
        for cell, kind in zip(words, kinds, strict=True)
    )
    return ["name"] in words or (is_plain and kinds.count(PERSON) == 1)


def _continues_heading(following: Sequence[Row], is_place: Callable[[str], bool]) -> bool:
    cells = [cell for row in following for cell in row.cells if cell]
    return len(cells) > 1 and all(column_kind(cell) and not is_place(cell) for cell in cells)


def join_headings(rows: Sequence[Row]) -> tuple[str, ...]:
    """Return one heading for each column of the heading rows."""
    columns = zip_longest(*(row.cells for row in rows), fillvalue="")
    return tuple(" ".join(dict.fromkeys(filter(None, cells))) for cells in columns)


@dataclass(frozen=True, slots=True, kw_only=True)
class Columns:
    """The columns chosen for a list of people. Positions count from 0, and are None for a missing column.

    `unused` has the headings of the other filled columns, and `unheaded` the positions of those without one.
    """

    place: int | None = None
    person: int | None = None
    first: int | None = None
    last: int | None = None
    email: int | None = None
    since: int | None = None
    unused: tuple[str, ...] = ()
    unheaded: tuple[int, ...] = ()
    headings: tuple[str, ...] = ()
    kinds: tuple[str, ...] = ()
    """The kind of every column, from its heading. A second column of dates without a heading is MAYBE_END."""
    titles: tuple[Row, ...] = ()
    """The rows above the headings."""

    def name(self, row: Row) -> str:
        """Return the name in a row, also where forename and surname have columns of their own."""
        return row[self.person] or f"{row[self.first]} {row[self.last]}".strip()


def columns_of(
    rows: Sequence[Row],
    is_place: Known,
    is_person: Known,
    has_known_surname: Known | None = None,
    *,
    needs_place: bool = True,
) -> tuple[Columns, tuple[Row, ...]]:
    """Return the columns and the rows below the headings. The predicates tell whether a cell names something known.

    Unless the list `needs_place`, a column with no heading and no known role is not taken for the roles.
    """
    heading_rows = find_heading(rows, is_place, is_person)
    below = tuple(rows[heading_rows.stop :])
    headings = join_headings(rows[heading_rows.start : heading_rows.stop])
    width = max((len(row.cells) for row in rows), default=0)
    headings += ("",) * (width - len(headings))
    samples = {at: cells[:_SAMPLE] for at in range(width) if (cells := [row[at] for row in below if row[at]])}
    kinds = [
        STATUS if is_status_question(heading, samples.get(at, ())) else column_kind(heading)
        for at, heading in enumerate(headings)
    ]
    for at, cells in samples.items():
        if kinds[at] in {"", PLACE} and all(map(is_attendance, cells)):
            kinds[at] = OTHER
    chooser = _Chooser(headings, kinds, samples)
    chooser.choose(is_place, is_person, has_known_surname or is_person, needs_place=needs_place)
    others = [at for at in chooser.samples if not (headings[at] and chooser.kinds[at] in {STATUS, END})]
    columns = Columns(
        **chooser.chosen,
        unused=tuple(headings[at] for at in others if headings[at]),
        unheaded=tuple(at for at in others if not headings[at]),
        headings=headings,
        kinds=tuple(chooser.kinds),
        titles=tuple(rows[: heading_rows.start]),
    )
    return columns, below


def _is_address(cell: str) -> bool:
    return "@" in cell and EMAIL_PATTERN.search(cell) is not None


def _is_words(cell: str) -> bool:
    return any(map(str.isalpha, cell)) and not is_day(cell)


@dataclass(slots=True)
class _Chooser:
    """Assigns columns to fields. `samples` has some cells of each filled column that is not yet chosen."""

    headings: tuple[str, ...]
    kinds: list[str]
    samples: dict[int, list[str]]
    chosen: dict[str, int] = field(default_factory=dict)

    def choose(self, is_place: Known, is_person: Known, has_known_surname: Known, *, needs_place: bool) -> None:
        for kind, test in ((PLACE, is_place), (FIRST, is_person), (LAST, is_person)):
            self._take(kind, self._best(self._headed(kind), test, needed=0))
        self._take(PLACE, self._best(self._unheaded(), is_place))
        self._take(PLACE, self._first_mostly(self._headed(""), is_place))
        if not {FIRST, LAST} <= self.chosen.keys():
            self._take(PERSON, self._best(self._headed(PERSON), is_person, needed=0))
            if PERSON not in self.kinds:
                # Deputies are listed to the right of members, and may be the ones whose names are written in full.
                self._take(PERSON, self._first_mostly(self._unheaded(), has_known_surname))
                self._take(PERSON, self._best(self._unheaded(), is_person))
        self._take(EMAIL, self._best(self._headed(EMAIL) or self._unheaded(), _is_address))
        self._choose_dates()
        if needs_place:
            self._take(PLACE, self._best(self._unheaded(), lambda cell: not cell.isdecimal()))
        if FIRST not in self.chosen and PERSON not in self.kinds:
            self._take(PERSON, self._best(self._unheaded(), lambda cell: not cell.isdecimal()))
            unrecognised = [at for at in self._headed("") if any(map(_is_words, self.samples[at]))]
            self._take(PERSON, unrecognised[0] if len(unrecognised) == 1 else None)

    def _choose_dates(self) -> None:
        self._take(SINCE, self._best(self._headed(SINCE), is_day, needed=0))
        dates = [at for at in sorted(self._unheaded() + self._headed(DATE)) if any(map(is_day, self.samples[at]))]
        if dates and SINCE not in self.kinds:
            self._take(SINCE, dates.pop(0))
        for at in dates:
            self.kinds[at] = MAYBE_END

    def _headed(self, kind: str) -> list[int]:
        return [at for at in self.samples if self.headings[at] and self.kinds[at] == kind]

    def _unheaded(self) -> list[int]:
        return [at for at in self.samples if not self.headings[at] and not self.kinds[at]]

    def _best(self, columns: list[int], test: Known, needed: int = 1) -> int | None:
        """Return the column in which most cells pass a test, if at least `needed` do."""
        counts = {at: sum(map(test, self.samples[at])) for at in columns}
        return max((at for at in columns if counts[at] >= needed), key=counts.__getitem__, default=None)

    def _first_mostly(self, columns: list[int], test: Known) -> int | None:
        return next((at for at in columns if 2 * sum(map(test, self.samples[at])) >= len(self.samples[at])), None)

    def _take(self, kind: str, column: int | None) -> None:
        if column is not None and kind not in self.chosen:
            self.chosen[kind] = column
            del self.samples[column]


def is_attendance(cell: str) -> bool:
    """Return whether a cell only says whether someone came to a meeting, as in a list that is copied from minutes."""
    return _ATTENDANCE.fullmatch(folded(_BRACKETS.sub("", cell))) is not None


def is_nobody(cell: str) -> bool:
    """Return whether a cell marks a seat as vacant, in words, with a dash or question mark, or by being empty."""
    if cell == "#N/A":  # a lookup that failed
        return False
    text = folded(_BRACKETS.sub("", cell))
    return not text or text in _NOBODY or folded(re.split(r"[-–:,]", cell)[0]) in _VACANT


def addresses_in(text: str) -> tuple[tuple[tuple[str, str], ...], str]:
    """Return the `(name, email address)` pairs in a text, and whatever follows the last address.

    The text may look like `Ann Lee <ann@example.org>; bob@example.org`. An address that seems to have a space in it
    keeps the space, so that it is asked about.
    """
    text = _SLACK.sub(lambda match: f" <{match['to']}>", text)
    people: list[tuple[str, str]] = []
    end = 0
    for match in EMAIL_PATTERN.finditer(text):
        name = text[end : match.start()].strip(" \t\n<>()[];,:/|\"'“”")
        start = find_split_start(text[end : match.start()], match[0])
        end = match.end()
        if start:
            people.append((name.removesuffix(start.rstrip("/'")).strip(" ,"), f"{start} {match[0]}"))
            continue
        if people and not name and people[-1][1].casefold() == match[0].casefold():
            continue  # as copied from a page: ann@example.org<mailto:ann@example.org>
        is_link = name.casefold() == "mailto"
        if not (is_link and people):
            people.append(("" if is_link else name, match[0].rstrip(".")))
    return tuple(people), text[end:].strip(" \t\n<>()[];,:/|.\"'“”")


def apart(names: str) -> tuple[str, ...]:
    """Split a cell into the names that it holds: `Tomos Vaughan / Callum Reid`."""
    parts = [part for part in _BETWEEN.split(names) if part]
    if len(parts) == 1 and all(" " in name.strip() for name in names.split(",")):
        parts = [name.strip() for name in names.split(",") if name.strip()]
    return tuple(parts)


def is_whole_name(text: str) -> bool:
    """Tell whether a part of a cell could be someone's full name, and is not a first name or a piece of a remark."""
    words = text.split()
    return len(words) > 1 and words[0][0].isupper() and words[-1][0].isupper() and not re.search(r"[()\[\]]", text)


def readings(name: str) -> tuple[str, ...]:
    """Return a name's variants for matching: as written, without pronouns or honours, and with the surname last."""
    bare = name.strip().removeprefix("@")
    short = _LETTERS_AFTER.sub("", _SAYS_NOTHING.sub("", bare)).strip(" ,")
    last, comma, first = short.partition(",")
    return tuple(dict.fromkeys((bare, short, *([f"{first.strip()} {last.strip()}"] if comma else []))))


_VOTERS = (MEMBER_WORDS | word_set("voting membership pleidleisio")) - word_set("officer officers swyddog swyddogion")
_QUALIFIERS = word_set("the of committee board council list core full elected current ordinary pwyllgor y aelodaur")


def says_non_voting(text: str) -> bool:
    return "@" not in text and _NON_VOTING.search(folded(text)) is not None


def names_voters(heading: str) -> bool:
    """Tell whether a heading, or a part of one such as "Members and observers", is just "Members" or the like."""
    parts = ({word for word in folded(part).split() if not word.isdecimal()} for part in _AND.split(heading))
    return any(words & _VOTERS and words <= _VOTERS | _QUALIFIERS for words in parts)


def is_non_voting_heading(heading: str) -> bool:
    """Tell whether a heading such as "Observers" says that the people below it have no vote."""
    if len(heading.split()) > _MAX_HEADING_WORDS or not says_non_voting(heading):
        return False
    return not names_voters(heading.replace(",", " "))  # "Members, non-voting" is one group


def denies_vote(heading: str, cell: str) -> bool:
    """Tell whether a cell says that its person has no vote, alone or as an answer to its heading."""
    answer = folded(cell)
    if answer in NO or answer in {"none", "nac oes", "nac ydy"} or cell in {"✗", "✘", "❌"}:
        return _VOTE_HEADING.fullmatch(folded(heading)) is not None
    return says_non_voting(heading if answer in YES or cell in {"✓", "✔", "☑", "✅"} else cell)
