"""Choose the sheet that lists the members, and tell whether each has left, is a deputy or attends without a vote."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date
from enum import StrEnum
from itertools import islice
from typing import NamedTuple

from bot.imports.people import (
    BACKGROUND,
    DEPUTY,
    DEPUTY_WORDS,
    END,
    MAYBE_END,
    MEMBER_WORDS,
    NO,
    STATUS,
    YES,
    Columns,
    denies_vote,
    find_heading,
    is_nobody,
    is_non_voting_heading,
    names_voters,
    says_non_voting,
)
from bot.imports.tables import (
    COMMENTS,
    HIDDEN_ROW,
    OTHER_SHEET,
    STRIKE,
    THIS_SHEET,
    Cell,
    FileDates,
    Row,
    Sheet,
    as_text,
    folded,
    is_day,
    list_day_readings,
    word_set,
)

UNCALCULATED = "#FORMULA"
"""The text for a formula without a stored result, so that it is asked about and not read as an empty cell."""
_TOP_ROWS = 15


# Tell from a list of people whether someone in it has left, is only a deputy, or attends without a vote.
# A plain statement settles it. Anything that only suggests it is UNCLEAR, so that the person importing is asked.


class Standing(StrEnum):
    """Why a row does not simply give someone a role."""

    LEFT = "left"
    DEPUTY = "deputy"
    NON_VOTING = "non-voting"
    UNCLEAR = "unclear"


class Sign(NamedTuple):
    """A standing, with the words in the list that show it."""

    standing: Standing
    words: str


_LEFT = (
    r"former(?:ly)?|ex(?! ?offici)|past|previous|resigned|retired|left|leavers?|(?:stepped|stood) down|ceased|deceased"
    r"|died|removed|dismissed|disqualified|terminated|departed|ended|expired|lapsed|inactive|no longer|not active"
    r"|not current|not re ?elected|withdrawn|withdrew|archived|resignations?|retirements?|departures|passed away"
    r"|cyn|blaenorol|(?:wedi )?(?:gadael|ymddiswyddo|ymddeol)|gadawodd|ymddiswyddodd|wedi marw|bu farw|anweithredol"
)
_HINTS = (
    r"leaving|leaves|resign\w*|retir\w+|(?:step|stand)\w* down|outgoing|incoming|elect|designate|suspended|until|till"
    r"|replaced|succeeded|moved (?:away|on)|quit|has gone|rip|old|historic\w*|not (?:elected|appointed)"
    r"|unsuccessful"
)
_SAYS_LEFT = re.compile(rf"(?:{_LEFT})(?: (?:a |the )?(?:member|trustee|aelod|committee|board|post|in post|serving))?")
_SAYS_DEPUTY = re.compile(rf"(?:named |nominated |aelod )?(?:{DEPUTY_WORDS})(?: member)?")
_MENTIONS_LEAVING = re.compile(rf"\b(?:{_LEFT}|{_HINTS})\b")
_MENTIONS_LEFT = re.compile(rf"\b(?:{_LEFT}|old|historic\w*|archive|outgoing)\b")
_STANDS_IN = re.compile(rf"^(?:{DEPUTY_WORDS})$|\b(?:{DEPUTY_WORDS}|covering|standing in) (?:for|to|dros|i|only)\b")
_SUBSTITUTES = re.compile(r"(?:named )?(?:substitute|alternate|eilydd) (?:for|dros) .+")
"""A "deputy for" someone may be a member too, so that is asked about."""
_DEPUTIES = re.compile(
    r"\b(?:deputies|alternates|substitutes|stand ?ins|reserves|proxies|dirprwyon|eilyddion|wrth gefn"
    rf"|(?:{DEPUTY_WORDS}) (?:members|aelodau))\b"
)
_FORMER_ROLE = re.compile(r"(?:former|ex(?! ?offici)|past|previous|cyn) ")
_ASIDE = re.compile(r"[(\[]([^()\[\]]*)[)\]]|(?: [-–—]|,) ([^()\[\],]*)$")
_MARKED = re.compile(r"[†‡✝?]|^[^*]+\*+$")
"""A dagger, a query or a footnote's asterisk, none of which stops a name from being recognised."""
_SUCCESSOR = re.compile(r"(?:replaced|succeeded) by|successor|replacement|olynydd")
_YEARS = re.compile(r"\b(?:19|20)\d\d ?(?:[-–/]|to) ?((?:19|20)?\d\d)\b(?![-/]\d)")
_YEAR = re.compile(r"\b(?:19|20)\d\d\b")
_PERIOD = re.compile(r"(?:\b(?:19|20)\d\d|\d/\d\d) ?(?:[–—]|-(?!\d\d-\d)|\b(?:to|tan|hyd|i)\b) ?([^()\[\]]+)")
_IN_POST = word_set(
    "active current currently serving sitting in post office yes y true 1 x full voting non co opted coopted elected"
    " re reelected reappointed appointed nominated confirmed acting interim ex officio lay independent ordinary"
    " permanent substantive associate attendee attendance observer new filled ok live staff parent"
    " gweithredol cyfredol presennol ie ydy ydi oes llawn etholedig cyfetholedig"
)
_STILL_THERE = word_set("no n false 0 na nac present current ongoing on going to date now open indefinite presennol")
_GROUP_WORDS = MEMBER_WORDS | word_set(
    "the of who have has committee board people holders post list named nominated aelodaur sydd y in during year"
)
_CURRENT = word_set("current serving active present new cyfredol presennol")
_MAX_SECTION_WORDS = 8
_MAX_STATEMENT = 200


def section_standing(heading: str) -> Standing | None:
    """Return what a heading such as "Former members" says of the rows below it, or None if it says nothing."""
    text = folded(re.sub(r"\([^()]*\)", " ", heading) if len(heading.split()) > 2 else heading)  # noqa: PLR2004
    words = {word for word in text.split() if not word.isdecimal()}
    otherwise = Standing.NON_VOTING if is_non_voting_heading(heading) else None
    if len(words) > _MAX_SECTION_WORDS:
        return otherwise  # a note
    if re.search(r"\b(?:and|a|ac|with|including)\b|&", f"{text} {heading}"):
        # "Former members and officers" has no current member below it, but "Members and deputies" has.
        starts_apart = _MENTIONS_LEFT.match(text) or _DEPUTIES.match(text)
        return Standing.UNCLEAR if starts_apart and not words & _CURRENT and not names_voters(heading) else otherwise
    for pattern, standing in ((_MENTIONS_LEFT, Standing.LEFT), (_DEPUTIES, Standing.DEPUTY)):
        if pattern.search(text):
            return standing if words & set(pattern.sub("", text).split()) <= _GROUP_WORDS else Standing.UNCLEAR
    return otherwise


@dataclass(slots=True)
class Standings:
    """Follows a list from top to bottom. `today` is None if it is unknown, and any end date is then unclear."""

    columns: Columns
    today: date | None
    dates: FileDates = field(default_factory=FileDates)
    section: Sign | None = None
    group: str = ""
    """The last label, such as "Observers", in a first column that is filled only where a group starts."""

    def enter_section(self, heading: str) -> None:
        """Take note of a row that names no role and no one."""
        words = set(folded(heading).split())
        has_tenure = {STATUS, END} & set(self.columns.kinds)
        standing, before = section_standing(heading), self.section.standing if self.section else None
        if standing is Standing.NON_VOTING and self.section and before in {Standing.LEFT, Standing.UNCLEAR}:
            self.section = Sign(Standing.UNCLEAR, heading)  # These may be former observers.
        elif standing:
            self.section = Sign(standing, heading)
        elif before is Standing.NON_VOTING and not _YEARS.search(heading):
            self.section = None if names_voters(heading) else self.section
        elif words & _CURRENT and words & {"former", "past", "previous"}:
            self.section = None if has_tenure else Sign(Standing.UNCLEAR, heading)
        elif words & _CURRENT:
            self.section = None
        elif years := _YEARS.search(heading):
            is_over = self._is_past(years[1] if _YEAR.fullmatch(years[1]) else f"20{years[1]}")
            if self.section is None or _YEARS.search(self.section.words):
                self.section = Sign(Standing.UNCLEAR, heading) if is_over else None
            elif not all(word.isdecimal() for word in words):
                self.section = self.section._replace(standing=Standing.UNCLEAR)
        elif self.section and not all(word.isdecimal() for word in words):
            # "Officers" may be a new part of the list, or a part of "Former members".
            is_new_part = self.section.standing is Standing.DEPUTY and words <= _GROUP_WORDS | _IN_POST
            self.section = None if is_new_part else self.section._replace(standing=Standing.UNCLEAR)

    def sign_in(self, row: Row, plain: set[int | None]) -> Sign | None:
        """Return the strongest sign against a row's person. The `plain` cells are just a known role or name."""
        signs = list(self._list_strike_signs(row))
        if self.section and self.section.standing is not Standing.NON_VOTING:
            signs.append(self.section)
        names = {self.columns.person, self.columns.first, self.columns.last}
        for at, cell in enumerate(row.cells):
            if at in plain and at in names and _MARKED.search(cell):
                signs.append(Sign(Standing.UNCLEAR, cell))
            elif cell and at not in plain and (standing := self._judge(at, cell)):
                heading = self.columns.headings[at]
                signs.append(Sign(standing, f"{heading}: {cell}" if heading else cell))
        return min(signs, key=lambda sign: sign.standing is Standing.UNCLEAR, default=None)

    def find_non_voting_words(self, row: Row, plain: set[int | None]) -> str:
        """Return the words which say that a row's person has no vote, or "". Call it for each row in turn."""
        columns = self.columns
        own = {columns.place, columns.person, columns.first, columns.last}
        if row[0] and 0 not in own:
            self.group = row[0] if is_non_voting_heading(row[0]) else ""
        for at, cell in enumerate(row.cells):
            heading = columns.headings[at]
            if at in own and is_non_voting_heading(heading):
                return heading
            if cell and at not in plain and columns.kinds[at] != BACKGROUND and denies_vote(heading, cell):
                return f"{heading}: {cell}" if heading else cell
        return self.section.words if self.section and self.section.standing is Standing.NON_VOTING else self.group

    def _list_strike_signs(self, row: Row) -> Iterator[Sign]:
        columns = self.columns
        names = {at for at in (columns.person, columns.first, columns.last) if row[at]}
        if names and names <= row.struck:
            yield Sign(Standing.LEFT, "")
        for at in row.struck | row.partly_struck:
            if at in {*names, columns.place, columns.since, columns.email} or columns.kinds[at] in {STATUS, END}:
                yield Sign(Standing.UNCLEAR, "")

    def _judge(self, at: int, cell: str) -> Standing | None:
        kind = self.columns.kinds[at]
        if kind == STATUS:
            return self._read_status(cell, self.columns.headings[at])
        if kind in {END, MAYBE_END}:
            standing = self._read_end_date(cell)
            return Standing.UNCLEAR if standing and kind == MAYBE_END else standing
        if kind == DEPUTY:
            is_for = {"for", "to", "dros"} & set(folded(self.columns.headings[at]).split()) and not is_nobody(cell)
            return Standing.UNCLEAR if is_for or folded(cell) in YES or _STANDS_IN.search(folded(cell)) else None
        asides = [first or second for first, second in _ASIDE.findall(cell)]
        is_own = at in {self.columns.place, self.columns.person, self.columns.first, self.columns.last}
        is_about_role = is_own or kind == BACKGROUND or not self.columns.headings[at]
        if is_about_role and any(_SUBSTITUTES.fullmatch(folded(text)) for text in (cell, *asides)):
            return Standing.DEPUTY
        return self._judge_words(at, cell, asides, is_own=is_own)

    def _judge_words(self, at: int, cell: str, asides: list[str], *, is_own: bool) -> Standing | None:
        if self.columns.kinds[at] == BACKGROUND:
            stated = [self._read_statement(aside) for aside in asides if folded(aside) != "retired"]
            return Standing.UNCLEAR if any(stated) else None
        if is_own:
            if at == self.columns.place and _FORMER_ROLE.match(folded(cell)):
                return Standing.LEFT
            if stated_aside := next(filter(None, map(self._read_statement, asides)), None):
                return stated_aside
        is_replaced = _SUCCESSOR.fullmatch(folded(self.columns.headings[at])) and not is_nobody(cell)
        return Standing.UNCLEAR if is_replaced or any(map(self._has_hint, (cell, *asides))) else None

    def _read_statement(self, text: str) -> Standing | None:
        """Read words that say nothing but "resigned", "left 31/08/2025" or "deputy"."""
        words = folded(text[:_MAX_STATEMENT])
        if _SAYS_DEPUTY.fullmatch(words):
            return Standing.DEPUTY
        if _SAYS_LEFT.fullmatch(words):
            return Standing.LEFT
        dated = re.fullmatch(r"(\D+?)(?: on| in)? (\d.*)", text[:_MAX_STATEMENT].strip())
        if dated and _SAYS_LEFT.fullmatch(folded(dated[1])):
            is_only_date = is_day(dated[2]) or _YEAR.fullmatch(dated[2])
            return Standing.LEFT if is_only_date and self._is_past(dated[2]) else Standing.UNCLEAR
        return None

    def _has_hint(self, cell: str) -> bool:
        text = folded(" ".join(word for word in cell.split() if "@" not in word))
        if _MENTIONS_LEAVING.search(text) or _STANDS_IN.search(text) or _SAYS_DEPUTY.fullmatch(text):
            return True
        period = _PERIOD.search(cell)
        if period is None:
            return False
        end = period[1].strip()
        return self._is_past(f"20{end}" if re.fullmatch(r"\d\d", end) else end) is not False and end[-1:].isdecimal()

    def _read_status(self, cell: str, heading: str) -> Standing | None:
        words = set(folded(cell).split())
        if stated := self._read_statement(cell):
            return stated
        if words and words <= NO and not {"status", "statws"} & set(folded(heading).split()):
            return Standing.LEFT
        if says_non_voting(cell) and not self._has_hint(cell):
            return None  # This matters only if the role has a vote.
        is_tick = cell in {"✓", "✔", "☑", "✅", "-", "–"}
        return None if is_tick or (words and words <= _IN_POST | MEMBER_WORDS) else Standing.UNCLEAR

    def _read_end_date(self, cell: str) -> Standing | None:
        words = folded(cell)
        if words in YES or _SAYS_LEFT.fullmatch(words):
            return Standing.LEFT
        is_empty = is_nobody(cell) and cell not in {"✓", "✔", "☑", "✅", "?"}
        if is_empty or (words and set(words.split()) <= _STILL_THERE):
            return None
        return {True: Standing.LEFT, False: None, None: Standing.UNCLEAR}[self._is_past(cell)]

    def _is_past(self, text: str) -> bool | None:
        """Tell whether a date, or words with a year in them, are before today. None means that it can't be told."""
        if self.today is None:
            return None
        days = [day] if (day := self.dates.read(text)) else list_day_readings(text).values()
        answers = {None if day == self.today else day < self.today for day in days}
        if not answers:
            years = map(int, _YEAR.findall(text))
            answers = {None if year == self.today.year else year < self.today.year for year in years}
        return answers.pop() if len(answers) == 1 else None


def list_as_text(sheets: Sequence[Sheet]) -> str:
    """Return the members' sheet with a record of its hidden rows, comments and other sheets, or "" if all are empty."""
    chosen = max((sheet for sheet in sheets if sheet.rows.keys() - sheet.hidden_rows), key=_rank, default=None)
    if chosen is None:
        return ""
    lines = chosen.texts()
    for number, cells in chosen.rows.items():
        if number in chosen.hidden_rows:
            lines[number - 1] = [HIDDEN_ROW, ""]
            continue
        for column, cell in cells.items():
            lines[number - 1][column] = _mark_cell(cell)
    lines += [[OTHER_SHEET, sheet.name] for sheet in sheets if sheet is not chosen and (sheet.rows or sheet.skipped)]
    commented: defaultdict[int, list[str]] = defaultdict(list)
    for number, column in chosen.comments:
        commented[column].append(str(number))
    lines += [[COMMENTS, str(column), *numbers] for column, numbers in sorted(commented.items())]
    if section_standing(chosen.name):
        lines.append([THIS_SHEET, chosen.name])
    return as_text(lines)


def _rank(sheet: Sheet) -> tuple[bool, bool, int, int]:
    """Prefer a table that is of current, voting members, then headings, the latest year and length."""
    length = sum(len(cells) > 1 for cells in sheet.rows.values())
    top = [
        Row(number, tuple(cell.text for cell in cells.values()))
        for number, cells in islice(sheet.rows.items(), _TOP_ROWS)
    ]
    has_headings = bool(find_heading(top, lambda _: False, lambda _: False))
    year = re.search(r"\b20\d\d\b", sheet.name)
    is_current = length > 0 and section_standing(sheet.name) is None
    return is_current, has_headings, int(year[0]) if year else 9999, length


def _mark_cell(cell: Cell) -> str:
    if cell.uncalculated:
        return UNCALCULATED
    if cell.struck:
        return f"{STRIKE}{cell.text.strip()}{STRIKE}"
    return f"{cell.text.strip()}{STRIKE}" if cell.partly_struck else cell.text
