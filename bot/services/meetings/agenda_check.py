"""Check a pasted agenda or a new title: what is confidential, what is under each heading, and which item is which.

A renamed item keeps its matter, and its title goes through the same checks as a new item's.
"""

import hashlib
from base64 import b32encode
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from bot.rules.facts.findings import Finding
from bot.rules.parsing.agendas import SUB_ITEM, AgendaLine, Standing, read_agenda
from bot.services.agenda.automatic_items import leave_due
from bot.services.agenda.items import is_in_notice, is_late_from, names_matters, set_title
from bot.services.agenda.line_matching import (
    Match,
    add_parts,
    list_line_headings,
    list_markers,
    mark_parts,
    match_lines,
    move_parts,
    normalise_title,
)
from bot.services.agenda.order import is_listed
from bot.services.agenda.pasting import (
    can_move_to_part_two,
    check_lines,
    choose_item_for_decisions,
    enter_lines,
    mark_shared,
    resume_matter,
)
from bot.services.agenda.sub_items import can_put_under, find_named_heading, must_keep_heading, separate_item
from bot.services.agenda.unfinished_business import find_item_links, take_off
from bot.services.checks.fields import (
    ITEM_TITLE_LIMIT,
    REASON_LIMIT,
    FieldErrors,
    check_words,
    clean_text,
    entry_error,
    wrong_fields,
)
from bot.services.checks.permissions import check_role
from bot.services.decisions.interests import join_matters
from bot.services.matters.headings import is_relative
from bot.services.matters.resemblance import Wording
from bot.services.meetings.agenda_questions import KEEP, LEAVE_OFF, NOT_TAKEN, DecisionsQuestion, Row, read_paste
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.kept_out import (
    KEPT_FROM,
    KeptOutChange,
    check_kept_from,
    check_kept_out_change,
)
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import roles_at
from bot.services.results.earlier_matters import NO_LINKS, Links, NewBusiness
from bot.services.shared_writes.matter_questions import record_links
from storage.facts import AgendaItem, ItemKind
from storage.facts.proposals import PART_TWO, PUBLIC
from storage.transaction import Transaction

DECISIONS = "decisions"
"""The name of the question of which line ratifications and chair's actions go under, and the key of its answer."""
ROW_PREFIX = "line."
"""A row's key follows this in the name of its field."""
PUBLIC_TITLE = "public_title."
"""A line's key follows this in the name of the field for what everyone sees of it."""
MAX_CLOSED_LINES = 30
"""A form has room to ask that about this many lines."""
ITEM = "to-item"
PART = "to-part"
NESTED = "to-nested"
ROLES = (ITEM, PART, NESTED)
"""The roles that a line can be given, which are also the names of the fields that give them."""
ROLE_PREFIX = "role-"
"""With a line's key, it makes the key of the answer in `ROLES`, which only a line that was changed has."""
UNCHECKED = "agenda-unchecked"
MAX_ROWS = 190
"""The answers to this many rows fit in a button's value. It is well above the longest agenda that can be pasted."""


def find_title_links(
    tx: Transaction, item: AgendaItem, title: str | None, answers: Mapping[str, str], *, can_ask: bool = True
) -> Links:
    """Return the earlier matters that a new title may continue, or the questions to ask about them."""
    if title is None or title == item.title or item.kind is not ItemKind.MATTER:
        return NO_LINKS
    wording = Wording(title, item.words)
    new = NewBusiness(
        body=item.body, person=tx.act.person, wording=wording, answers=answers, can_ask=can_ask, matter=item.matter
    )
    return find_item_links(tx, new)


def rename(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, title: str, links: Links, *, can_wait: bool = True
) -> bool:
    """Give an item a new title, and return whether that awaits agreement.

    It does whenever a new item would be late. Until then the item stays on the agenda under the title that it had.
    A title in the notice that calls the meeting is never late, so `can_wait` is False for it.
    """
    if title == item.title:
        tx.update_item(item.id, proposed_title=None)
        tx.log(item.body, "slack:agenda:title-proposed", {"item": item.id, "title": None})
        return False
    waits = can_wait and is_listed(item) and is_late_from(tx, meeting, tx.act.person)
    tx.update_item(item.id, renamed_at=tx.now())
    if waits:
        tx.update_item(item.id, proposed_title=title)
        tx.log(item.body, "slack:agenda:title-proposed", {"item": item.id, "title": tx.text(title)})
    else:
        set_title(tx, item, title)
    if item.kind is ItemKind.MATTER:
        _link_matter(tx, meeting, item, links)
    return waits


def _link_matter(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, links: Links) -> None:
    """Join the item's matter to the one that it is said to continue, so that it has the history of both."""
    record_links(tx, meeting.body, links, item, tx.act.person)
    if links.matter:
        resume_matter(tx, item, links.same[0].occasion)
        join_matters(tx, item.matter, links.matter)


def check_title(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, title: str) -> Finding | None:
    """Return why an item can't have this new title, or None."""
    # Notice is judged by the title, so an item must not gain it by being given a title that was in the notice.
    renamed = replace(item, title=title, former_titles=item.title, renamed_at=tx.now())
    if title not in item.titles and is_in_notice(tx, meeting, renamed):
        return Finding(code="title-in-notice", met=False, reading="entry")
    return check_not_in_notice(tx, meeting, item) or check_words(title, name="title", limit=ITEM_TITLE_LIMIT)


def check_not_in_notice(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> Finding | None:
    if not names_matters(meeting) or not is_in_notice(tx, meeting, item):
        return None
    kind = meeting.terms.meetings.kinds[meeting.meeting.kind]
    return Finding(code="item-in-notice", clause=kind.clause, met=False, reading=kind.reading)


# The check that ends a pasted agenda: which lines are confidential, its outline, and which line each item is.
# Nothing is stored until it is answered. Rows and lines have keys that are derived from what was shown, so an answer
# never applies to an item or line that has changed since.


@dataclass(frozen=True, slots=True, kw_only=True)
class LineAnswers:
    """The answers so far. A form that has not reached the check sends an empty one."""

    version: str = ""
    """What `AgendaCheck.get_version` gave for the check that was shown."""
    chosen: Mapping[str, str] = field(default_factory=dict)
    """A line's key, `KEEP`, `LEAVE_OFF` or `NOT_TAKEN`, by the row's key."""
    is_from_draft: bool = False
    """Business that has arrived since they were given needs no answer, unless it may be one of the lines."""
    part_two: tuple[str, ...] = ()
    """The keys of the lines that were chosen as confidential, or `PUBLIC`. It is empty until that is answered."""
    public_titles: Mapping[str, str] = field(default_factory=dict)
    """What everyone sees of each confidential line, by its key. A draft from before 0.9.0 has one for all, under ""."""
    kept_from: tuple[str, ...] = ()
    """Who must not read which line: its key, a colon and their ID."""

    def list_kept_from(self, line: str) -> list[str]:
        return [person for key, _, person in (answer.partition(":") for answer in self.kept_from) if key == line]

    def get_public_title(self, line: str) -> str:
        return clean_text(self.public_titles.get(line, self.public_titles.get("", "")))

    def get_role(self, line: str) -> str:
        return self.chosen.get(ROLE_PREFIX + line, "")

    def get_part_two(self, version: str) -> tuple[str, ...]:
        """An answer about other lines is no answer, because a line that was added since may be confidential."""
        return self.part_two if self.version.partition(".")[0] == version else ()

    def encode(self) -> str:
        return " ".join((self.version, *(f"{row}={answer}" for row, answer in self.chosen.items())))

    @classmethod
    def decode(cls, text: str) -> LineAnswers:
        version, *pairs = text.split(" ")
        return cls(version=version, chosen=dict(pair.partition("=")[::2] for pair in pairs))


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaCheck:
    meeting: MeetingFacts
    lines: Mapping[str, AgendaLine]
    """By key, in the order in which they were pasted."""
    rows: tuple[Row, ...]
    stored: Collection[str]
    """The IDs of the items that the agenda had before this form. Any others differ each time it is rehearsed."""
    version: str
    """It changes whenever the lines do."""
    section: int | None = None
    """The index of a chosen line that has no number, and so takes everything after it to Part II."""
    decisions: DecisionsQuestion | None = None

    def get_version(self, answers: LineAnswers) -> str:
        """Return the version with what the answers make confidential, so that she must have seen exactly that."""
        covered = self.list_covered(answers)
        return f"{self.version}.{_digest(map(str, sorted(covered)))}" if covered else self.version

    def list_covered(self, answers: LineAnswers) -> set[int]:
        """Return the indexes of the lines that were chosen as confidential, and of those that they take along."""
        chosen = {at for at, key in enumerate(self.lines) if key in answers.get_part_two(self.version)}
        if self.section is not None:
            chosen.update(range(self.section, len(self.lines)))
        return add_parts(chosen, list_line_headings(list(self.lines.values())))

    def list_confidential(self, answers: LineAnswers) -> set[int]:
        """Return the indexes of the covered lines, and of those that stand for confidential items, with their parts."""
        matches = (match for match in self.list_matches(answers) if match.item and not match.is_part)
        known = {match.line for match in matches if match.item and match.item.confidential is not None}
        headings = list_line_headings(list(self.lines.values()))
        return self.list_covered(answers) | add_parts({at for at in known if at is not None}, headings)

    def list_closed_business(self, answers: LineAnswers) -> dict[int, str]:
        """Return, by index, the key of each confidential line that has its own answer to who must not read it."""
        covered, headings = self.list_covered(answers), list_line_headings(list(self.lines.values()))
        keys = ((at, key) for at, key in enumerate(self.lines) if at in covered)
        return {at: key for at, key in keys if headings[at] not in covered or answers.list_kept_from(key)}

    def list_closed_headings(self, answers: LineAnswers) -> dict[int, str]:
        """Return, by index, the key of each confidential line that needs a public title. Its parts share that."""
        covered, headings = self.list_covered(answers), list_line_headings(list(self.lines.values()))
        return {at: key for at, key in enumerate(self.lines) if at in covered and headings[at] not in covered}

    def map_public_titles(self, answers: LineAnswers) -> dict[int, str]:
        """Return what everyone sees of each confidential line, by index."""
        titles = {at: answers.get_public_title(key) for at, key in self.list_closed_headings(answers).items()}
        for at, heading in enumerate(list_line_headings(list(self.lines.values()))):
            if heading in titles:
                titles[at] = titles[heading]
        return titles

    def get_decisions_answer(self, answers: LineAnswers) -> str:
        """Return the answer to `DECISIONS`, or "" if it is not asked or has none that is still offered."""
        answer = answers.chosen.get(DECISIONS, "")
        return answer if self.decisions and (answer in self.lines or answer in self.decisions.otherwise) else ""

    def find_decisions_line(self, answers: LineAnswers) -> int | None:
        answer = self.get_decisions_answer(answers)
        return next((at for at, key in enumerate(self.lines) if key == answer), None)

    def get_answer(self, row: Row, answers: LineAnswers) -> str:
        """Return the answer to a row, or "" if it has none that is still offered."""
        if row.is_grouped and (shared := self.get_decisions_answer(answers)):
            return shared if shared in self.lines or shared in row.otherwise else KEEP
        is_presumed = not row.is_asked or (answers.is_from_draft and row.preset in row.otherwise)
        answer = answers.chosen.get(row.key, row.preset if is_presumed else "")
        return answer if answer in self.lines or answer in row.otherwise else ""

    def list_matches(self, answers: LineAnswers) -> list[Match]:
        """Return each row's match as it was answered."""
        indexes = {key: at for at, key in enumerate(self.lines)}
        matches = [replace(row.match, line=indexes.get(self.get_answer(row, answers))) for row in self.rows]
        return mark_shared(matches, self.find_decisions_line(answers))

    def suggest_outline(self, answers: LineAnswers) -> list[AgendaLine]:
        """Return the lines with their parts marked, before any change that the person made to the outline."""
        return mark_parts(list(self.lines.values()), self.list_matches(answers), self.section)

    def apply_outline(self, answers: LineAnswers) -> AgendaCheck:
        """Return the check with its lines as they will be entered.

        A number would contradict a change of role, so it becomes text, as do the numbers of that line's own parts.
        """
        lines = self.suggest_outline(answers)
        changed: set[int] = set()
        for at, (key, above) in enumerate(zip(self.lines, list_line_headings(lines), strict=True)):
            role = answers.get_role(key)
            if role == ITEM and (above is not None or not lines[at].has_number):
                lines[at] = replace(lines[at], label="", title=lines[at].text, is_chosen=True)
            elif above in changed or (role in (PART, NESTED) and above is None and at):
                lines[at] = replace(lines[at], label=SUB_ITEM, title=lines[at].text, is_chosen=True)
            else:
                continue
            changed.add(at)
        direct, nested = (
            {at for at, key in enumerate(self.lines) if at and answers.get_role(key) == role} for role in (PART, NESTED)
        )
        lines = move_parts(lines, direct, nested) if direct or nested else lines
        return replace(self, lines=dict(zip(self.lines, lines, strict=True)))


def build_check(
    tx: Transaction, meeting: MeetingFacts, text: str, answers: LineAnswers | None, stored: Collection[str] = ()
) -> AgendaCheck:
    """Build the check for a prepared agenda."""
    lines = read_agenda(text)
    version = _digest(_make_keys(map(str, lines)))
    restart = _find_restart(lines, answers.get_part_two(version) if answers else ())
    lines = read_agenda(text, restart)
    section = next((at for at, line in enumerate(lines) if line.row == restart), None)
    line_keys = _make_keys(map(str, lines))
    paste = read_paste(tx, meeting, lines, section)
    rows = sorted((paste.build_row(match, line_keys) for match in paste.matches), key=_rank_row)
    keys = _make_keys(f"{_identify(tx, row.match, stored)} {row.preset}" for row in rows)
    rows = [replace(row, key=key) for row, key in zip(rows, keys, strict=True)]
    excess = [row.key for row in rows if row.preset == KEEP][: max(len(rows) - MAX_ROWS, 0)]
    return AgendaCheck(
        meeting=meeting,
        lines=dict(zip(line_keys, lines, strict=True)),
        rows=tuple(row for row in rows if row.key not in excess),
        stored=stored,
        version=version,
        section=section,
        decisions=paste.ask_about_decisions(line_keys),
    )


def _find_restart(lines: Sequence[AgendaLine], chosen: Collection[str]) -> int | None:
    """Return the row of the first chosen line that has no marker, if the agenda is numbered."""
    labels = [line.label for line in lines]
    if all(not label or is_relative(label, labels) for label in labels):
        return None
    picked = (line for key, line in zip(_make_keys(map(str, lines)), lines, strict=True) if key in chosen)
    return next((line.row for line in picked if not (line.has_number or list_markers(line))), None)


def _digest(texts: Iterable[str]) -> str:
    return hashlib.sha256(" ".join(texts).encode()).hexdigest()[:12]


def _rank_row(row: Row) -> tuple[bool, bool, int]:
    """Those that need an answer come first, with business before the declarations."""
    is_last_question = not row.preset and row.match.standing is Standing.DECLARATIONS
    return bool(row.preset), is_last_question, -1 if row.match.line is None else row.match.line


def _identify(tx: Transaction, match: Match, stored: Collection[str]) -> str:
    item = match.item
    if item is None:
        return str(match.standing)
    if item.kind is ItemKind.MINUTES and (earlier := tx.meeting(item.decision)):
        return f"{item.kind} {earlier.held_at.date()}"
    origin = "" if item.matter == item.id else item.matter
    ident = item.id if item.id in stored else origin
    return f"{ident} {item.kind} {item.standing} {'' if match.is_hidden else item.title}"


def _make_keys(texts: Iterable[str]) -> list[str]:
    """Return a short key for each text. Equal texts get different keys."""
    keys: list[str] = []
    for text in texts:
        digest = hashlib.sha256(text.encode()).digest()
        while (key := b32encode(digest).decode()[:4]) in keys:
            digest = hashlib.sha256(digest).digest()
        keys.append(key)
    return keys


def check_answers(tx: Transaction, check: AgendaCheck, answers: LineAnswers | None, name: str) -> FieldErrors | None:
    """Return why the lines in the field `name` can't be entered yet. `answers` is None if no one can be asked."""
    if answers is not None and check.lines:
        unchecked = FieldErrors(errors={name: Finding(code=UNCHECKED, met=False, reading="entry")})
        check = check.apply_outline(answers)
        if answers.version != check.get_version(answers):
            return unchecked
        if (errors := _check_outline(tx, check, answers)) is not None:
            return errors
        if (errors := _check_part_two(tx, check, answers)) is not None:
            return errors
        if (errors := _check_rows(tx, check, answers)) is not None:
            return errors
        if not _is_answered(check, answers):
            return unchecked
    placed = sum(match.line is not None and not match.is_part for match in _list_matches(tx, check, answers))
    return wrong_fields({name: check_lines(list(check.lines.values()), tx.items(check.meeting.meeting.id), placed)})


def _is_answered(check: AgendaCheck, answers: LineAnswers) -> bool:
    has_part_two = answers.part_two == (PUBLIC,) or bool(check.list_covered(answers))
    has_decisions = check.decisions is None or answers.is_from_draft or bool(check.get_decisions_answer(answers))
    return has_part_two and has_decisions and all(check.get_answer(row, answers) for row in check.rows)


def _list_separated(check: AgendaCheck, answers: LineAnswers) -> list[AgendaItem]:
    """Return the stored parts that the person has made items."""
    chosen = _map_chosen_items(check, answers).items()
    return [
        item
        for key, item in chosen
        if item and item.heading and check.lines[key].is_chosen and not check.lines[key].label
    ]


def _check_outline(tx: Transaction, check: AgendaCheck, answers: LineAnswers) -> FieldErrors | None:
    lines = list(check.lines.values())
    above = zip(lines, list_line_headings(lines), strict=True)
    if any(line.is_chosen and not line.label and heading is not None for line, heading in above):
        return wrong_fields({ITEM: Finding(code="line-between-parts", met=False, reading="entry")})
    if any(is_item_hidden(tx, item.id, tx.act.person) for item in _list_separated(check, answers)):
        return wrong_fields({ITEM: Finding(code="line-withheld", met=False, reading="entry")})
    return None


def _check_part_two(tx: Transaction, check: AgendaCheck, answers: LineAnswers) -> FieldErrors | None:
    """Each closed item needs a public title, and moving someone else's item to Part II needs the usual permission."""
    covered, closed = check.list_covered(answers), check.list_closed_headings(answers).values()
    if len(closed) > MAX_CLOSED_LINES:
        return wrong_fields({PART_TWO: entry_error("closed-lines-too-many", most=MAX_CLOSED_LINES)})
    errors = {PUBLIC_TITLE + key: _check_public_title(answers.get_public_title(key)) for key in closed}
    errors[KEPT_FROM] = None if any(errors.values()) else _check_kept_out(tx, check, answers)
    moving = (match.item for match in check.list_matches(answers) if match.item and match.line in covered)
    if any(can_move_to_part_two(item) and item.proposed_by != tx.act.person for item in moving):
        errors[PART_TWO] = check_role("confidence", roles_at(tx, check.meeting, tx.act.person), check.meeting.terms)
    if check.find_decisions_line(answers) in check.list_confidential(answers):  # It would hide open decisions.
        errors[DECISIONS] = entry_error("decisions-line-closed")
    return wrong_fields(errors)


def _check_public_title(title: str) -> Finding | None:
    return check_words(title, name="reason", limit=REASON_LIMIT) if title else entry_error("public-title-empty")


def _check_kept_out(tx: Transaction, check: AgendaCheck, answers: LineAnswers) -> Finding | None:
    items, titles = _map_chosen_items(check, answers), check.map_public_titles(answers)
    for at, key in check.list_closed_business(answers).items():
        people = tuple(answers.list_kept_from(key))
        if (item := items.get(key)) is not None:
            finding = check_kept_out_change(tx, item, KeptOutChange(added=people), titles[at])
        else:
            finding = check_kept_from(tx, check.meeting.body.id, people, titles[at])
        if finding is not None:
            return finding
    return None


def _check_rows(tx: Transaction, check: AgendaCheck, answers: LineAnswers) -> FieldErrors | None:
    matches = check.list_matches(answers)
    uses = Counter(match.line for match in matches if not match.is_part)
    chosen = _map_chosen_items(check, answers)
    headings = _map_chosen_headings(check, answers)
    spreading = _list_spreading(tx, check, answers)
    errors: dict[str, Finding | None] = {}
    for row, match in zip(check.rows, matches, strict=True):
        answer = check.get_answer(row, answers)
        if answer not in check.lines:
            continue
        if match.is_part:
            if match.item and must_keep_heading(tx, match.item, chosen.get(answer) or headings[answer]):
                errors[ROW_PREFIX + row.key] = Finding(code="heading-fixed", met=False, reading="entry")
        elif uses[match.line] > 1:
            errors[ROW_PREFIX + row.key] = Finding(code="line-chosen-twice", met=False, reading="entry")
        elif row.match.item and not can_put_under(tx, row.match.item, headings[answer]):
            errors[ROW_PREFIX + row.key] = Finding(code="heading-fixed", met=False, reading="entry")
        elif answer in spreading:
            errors[ROW_PREFIX + row.key] = Finding(code="heading-spreads", met=False, reading="entry")
        elif (item := _find_renamed(row.match, check.lines[answer])) and item.id in check.stored:
            errors[ROW_PREFIX + row.key] = check_title(tx, check.meeting, item, check.lines[answer].title)
    return wrong_fields(errors)


def _map_chosen_items(check: AgendaCheck, answers: LineAnswers) -> dict[str, AgendaItem | None]:
    """Return the item that each line is taken to be, by the line's key."""
    keys = list(check.lines)
    matches = check.list_matches(answers)
    return {keys[match.line]: match.item for match in matches if match.line is not None and not match.is_part}


def _map_chosen_headings(check: AgendaCheck, answers: LineAnswers) -> dict[str, AgendaItem | None]:
    """Return the nearest existing item that each line is under, by the line's key."""
    keys = list(check.lines)
    chosen = _map_chosen_items(check, answers)
    headings: dict[str, AgendaItem | None] = dict.fromkeys(keys)
    for key, above in zip(keys, list_line_headings(list(check.lines.values())), strict=True):
        if above is not None:
            headings[key] = chosen.get(keys[above]) or headings[keys[above]]
    return headings


def _list_spreading(tx: Transaction, check: AgendaCheck, answers: LineAnswers) -> set[str]:
    """Return the lines whose items would pass on to new parts the safeguards of a heading that the paste has left."""
    if not all(check.get_answer(row, answers) for row in check.rows):
        return set()
    chosen = _map_chosen_items(check, answers)
    placed = {item.id for item in chosen.values() if item}
    stored = {key: item.heading for key, item in chosen.items() if item}
    headings = _map_chosen_headings(check, answers)
    gaining = {heading.id for key, heading in headings.items() if heading and stored.get(key) != heading.id}
    separated = _list_separated(check, answers)
    spreading = set()
    for key, item in chosen.items():
        if item is None or not item.heading or item.id not in gaining or item in separated:
            continue
        named = headings[key]
        if named is None and item.heading not in placed:
            named = find_named_heading(tx, replace(item, label=check.lines[key].label or item.label))
        if must_keep_heading(tx, item, named):
            spreading.add(key)
    return spreading


def _find_renamed(match: Match, line: AgendaLine) -> AgendaItem | None:
    """Return the item if it is business to which this line gives new wording."""
    item = match.item
    if item is None or item.kind is not ItemKind.MATTER or match.is_hidden:
        return None
    known = map(normalise_title, (item.title, item.proposed_title or item.title))
    return None if normalise_title(line.title) in known else item


def _list_matches(tx: Transaction, check: AgendaCheck, answers: LineAnswers | None) -> list[Match]:
    if answers is None:
        return match_lines(tx, check.meeting, list(check.lines.values()))
    return check.list_matches(answers)


@dataclass(frozen=True, slots=True, kw_only=True)
class Pasted:
    added: list[AgendaItem]
    has_waiting_title: bool
    has_matched_line: bool = False


def apply_answers(tx: Transaction, check: AgendaCheck, answers: LineAnswers | None, *, late: bool = False) -> Pasted:
    """Enter the lines, once `check_answers` has passed. Without answers, nothing is renamed or left off."""
    if answers is not None:
        check = check.apply_outline(answers)
        for part in _list_separated(check, answers):
            separate_item(tx, part, tx.items(part.meeting))
    lines = list(check.lines.values())
    matches = _list_matches(tx, check, answers)
    # Separating has changed some of the items.
    matches = [replace(match, item=match.item and tx.item(match.item.id)) for match in matches]
    lines = lines if answers else mark_parts(lines, matches)
    for row in check.rows:
        if answers and row.match.item and check.get_answer(row, answers) == LEAVE_OFF:
            take_off(tx, check.meeting, row.match.item)
        elif answers and row.match.item and check.get_answer(row, answers) == NOT_TAKEN:
            leave_due(tx, check.meeting, row.match.item)
    if answers and check.decisions and check.decisions.preset in check.lines and check.get_decisions_answer(answers):
        choose_item_for_decisions(tx, check.meeting.meeting.id, "")  # The answer replaces any earlier one.
    renamed = []
    for match in matches if answers else ():
        if match.line is not None and (item := _find_renamed(match, lines[match.line])):
            title = lines[match.line].title
            renamed.append((item, title, find_title_links(tx, item, title, {}, can_ask=False)))
    reasons = check.map_public_titles(answers) if answers else {}
    kept = (
        {at: answers.list_kept_from(key) for at, key in check.list_closed_business(answers).items()} if answers else {}
    )
    under = check.find_decisions_line(answers) if answers else None
    added = enter_lines(
        tx, check.meeting, lines, late=late, matches=matches, reasons=reasons, kept_from=kept, decisions_line=under
    )
    waiting = [
        rename(tx, check.meeting, tx.item(item.id) or item, title, links, can_wait=late)
        for item, title, links in renamed
    ]
    has_matched_line = any(match.line is not None for match in matches)
    return Pasted(added=added, has_waiting_title=any(waiting), has_matched_line=has_matched_line)
