"""Read YAML strictly as plain data with line numbers, even if it was pasted, and write it for people to edit.

With `yaml.safe_load`, clause 3.10 would become 3.1, NO would become false, and a repeated key would be accepted.
"""

import json
import re
import unicodedata
from bisect import bisect_right
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from bot.rules.facts.problems import MAX_PROBLEMS, Problem
from bot.rules.facts.problems import Path as Way
from bot.rules.parsing.text import decode_text

_FENCE = re.compile(r"[ \t]*(?:```|~~~)[\w.+-]*[ \t]*")
_INVISIBLE = re.compile("[\u200b\u2060\ufeff\u200e\u200f\u202a-\u202e\u2066-\u2069\u00ad]")
_NO_BREAK_SPACES = re.compile("[\u00a0\u2007\u202f]")
_LINE_END = re.compile("\r\n|[\r\n\x85\u2028\u2029]")
"""What the parser counts as the end of a line."""
_BLANK = rf"(?:\s|{_INVISIBLE.pattern})"
_MARGIN = re.compile(rf"\A{_BLANK}+|(?<!{_BLANK}){_BLANK}++\Z")
_TAB = re.compile(r" *\t")
TAB = "starts with a tab: use spaces instead"

NO_TEXT = "is not UTF-8 text: in your editor, choose Save As, and the encoding UTF-8"
MAX_BYTES = 1024 * 1024
DEEPEST = 12
MAX_ENTRIES = 5000
"""The maximum number of entries in one list or mapping."""
MAX_VALUES = 50_000
"""The maximum number of values in a document. It leaves room for 5,000 seats listed one by one."""

_INTEGER = re.compile(r"0|-?[1-9]\d{0,8}")
_WORDS = {"true": True, "false": False, "null": None, "~": None, "": None}
_MERGE = "<<"
CURLY = "has a curly quote: use straight quotes, \" and '"

_PLAIN = re.compile(r"[A-Za-zÀ-ž£/][\wÀ-ž£%/’ .()+-]*(?<! )")
"""Matches text that never needs quotes."""
_KEYWORDS = frozenset({"true", "false", "null", "yes", "no", "on", "off", "y", "n"})
"""Words that some YAML parsers read as a boolean or null, and which therefore need quotes."""
_SHARE = re.compile(r"\d+/\d+")


def copied(text: str) -> str:
    """Clean up pasted YAML: remove code fences and invisible characters, and replace non-breaking spaces.

    Accents are composed with their letters (NFC), as macOS may store them apart. Line numbers are preserved, so that
    errors point to the right line.
    """
    lines = _clean(text).split("\n")
    non_blank = [at for at, line in enumerate(lines) if line.strip()]
    for at in {*non_blank[:1], *non_blank[-1:]}:
        if _FENCE.fullmatch(lines[at].rstrip("\r")):
            lines[at] = ""
    return "\n".join(lines)


def _clean(text: str) -> str:
    return _NO_BREAK_SPACES.sub(" ", unicodedata.normalize("NFC", _INVISIBLE.sub("", text)))


def _read_as_typed(event: yaml.ScalarEvent, original: str) -> yaml.ScalarEvent:
    """Parse a scalar of the cleaned text again, from the same place in the original. Only its margins are cleaned."""
    start, end = event.start_mark, event.end_mark
    if start is None or end is None:
        return event
    lines = _LINE_END.split(original)[start.line : end.line + 1]
    first = _find_column(lines[0], start.column)
    lines[-1] = lines[-1][: _find_column(lines[-1], end.column)]
    lines[0] = lines[0][first:]
    text = "\n".join(_MARGIN.sub(lambda margin: _clean(margin[0]), line) for line in lines)
    events = yaml.parse(f" {text}", yaml.CSafeLoader)  # At the margin, --- would start a document.
    return next((typed for typed in events if isinstance(typed, yaml.ScalarEvent)), event)


def _find_column(line: str, cleaned_column: int) -> int:
    """Return the position in a line that has this column once the line is cleaned."""
    return bisect_right(range(len(line) + 1), cleaned_column, key=lambda length: len(_clean(line[:length]))) - 1


def tabbed(text: str, upto: int) -> int:
    """Return the number of the last line, up to line `upto + 1`, that is indented with a tab, or 0 if none is."""
    lines = text.split("\n")[: upto + 1]
    return next((at for at in range(len(lines), 0, -1) if _TAB.match(lines[at - 1])), 0)


def unquoted(value: str) -> str | None:
    """Strip curly quotes from around a value, as if they were straight ones. Return None if they are unbalanced."""
    for opening, closing in ("“”", "‘’", "„“"):
        if value.startswith(opening):
            inside = value[1:-1]
            if value.endswith(closing) and len(value) > 1:
                return value if opening in inside else inside
            return value if closing in inside else None
    return None if value.endswith("”") and "“" not in value else value


class ReadingError(Exception):
    """Raised when a document is invalid. It lists every problem with its file and line."""

    def __init__(self, name: str, problems: Iterable[tuple[int, Problem]]) -> None:
        """Store the problems, each with its line number. Lines count from 1, and 0 means the whole document."""
        self.name = name
        self.problems = tuple(problems)
        super().__init__("\n".join(self.lines()))

    def lines(self) -> tuple[str, ...]:
        """Format each problem as a line of text that starts with the file name and line number."""
        return tuple(
            f"{self.name}:{line}: {problem}" if line else f"{self.name}: {problem}" for line, problem in self.problems
        )


@dataclass(frozen=True, slots=True)
class Document:
    """A parsed YAML document: its plain data, and the line number of each path in it."""

    name: str
    data: Any
    lines: Mapping[Way, int]

    def line_of(self, path: Way) -> int:
        """Return the line number of a path or, if it does not exist, of its nearest ancestor."""
        while path and path not in self.lines:
            path = path[:-1]
        return self.lines.get(path, 1)

    def error(self, problems: Iterable[Problem]) -> ReadingError:
        """Build a ReadingError for these problems, each with its line, in document order."""
        placed = [(self.line_of(problem.path), problem) for problem in problems]
        return ReadingError(self.name, sorted(placed, key=lambda entry: entry[0]))


class _Events:
    """Builds plain data from the parser's events, so that nothing is ever constructed from tags or aliases."""

    def __init__(self, events: Iterator[yaml.Event], original: str, file_keys: Collection[Way]) -> None:
        self.events = events
        self.original = original
        self.file_keys = file_keys
        self.lines: dict[Way, int] = {}
        self.problems: list[tuple[int, Problem]] = []
        self.values = 0

    def document(self) -> Any:
        data: Any = None
        documents = 0
        for event in self.events:
            if isinstance(event, yaml.DocumentStartEvent):
                documents += 1
                if documents > 1:
                    self._wrong(event, (), "holds more than one document")
                    break
                data = self._read_value(next(self.events), ())
        if not documents:
            self.problems.append((0, Problem((), "is empty")))
        return data

    def _read_value(self, event: yaml.Event, path: Way) -> Any:
        self.lines.setdefault(path, _get_line(event))
        self.values += 1
        if len(path) > DEEPEST:
            raise _TooMuchError(_get_line(event), f"is nested more than {DEEPEST} deep")
        if self.values > MAX_VALUES:
            raise _TooMuchError(_get_line(event), f"holds more than {MAX_VALUES} values")
        if isinstance(event, yaml.AliasEvent):
            self._wrong(event, path, "must be written out; an alias (*) is not read", str(event.anchor))
            return None
        if getattr(event, "anchor", None):
            self._wrong(event, path, "must have no anchor (&)", str(getattr(event, "anchor", "")))
        if getattr(event, "tag", None):
            self._wrong(event, path, "must have no YAML tag", str(getattr(event, "tag", "")))
        if isinstance(event, yaml.ScalarEvent):
            if self.file_keys and tuple(step for step in path if isinstance(step, str)) in self.file_keys:
                event = _read_as_typed(event, self.original)
            if event.implicit[0] and unquoted(event.value) is None:
                self._wrong(event, path, CURLY, event.value)
            return _convert_scalar(event)
        if isinstance(event, yaml.SequenceStartEvent):
            return self._read_list(path)
        return self._read_mapping(path)

    def _read_list(self, path: Way) -> list[Any]:
        entries: list[Any] = []
        for event in self.events:
            if isinstance(event, yaml.SequenceEndEvent):
                break
            self._check_length(event, len(entries))
            entries.append(self._read_value(event, (*path, len(entries))))
        return entries

    def _read_mapping(self, path: Way) -> dict[str, Any]:
        entries: dict[str, Any] = {}
        for event in self.events:
            if isinstance(event, yaml.MappingEndEvent):
                break
            self._check_length(event, len(entries))
            key = event.value if isinstance(event, yaml.ScalarEvent) else ""
            key_path = (*path, key)
            if not isinstance(event, yaml.ScalarEvent):
                self._wrong(event, path, "a key must be a plain word")
                self._read_value(event, key_path)
            elif key == _MERGE or event.tag or event.anchor:
                self._wrong(event, path, "a key must be a plain word", key)
            elif event.implicit[0] and unquoted(key) is None:
                self._wrong(event, path, CURLY, key)
            elif key in entries:
                self._wrong(event, path, "appears twice", key)
            self.lines.setdefault(key_path, _get_line(event))
            value = self._read_value(next(self.events), key_path)
            entries.setdefault(key, value)
        return entries

    def _check_length(self, event: yaml.Event, entries: int) -> None:
        if entries >= MAX_ENTRIES:
            raise _TooMuchError(_get_line(event), f"holds more than {MAX_ENTRIES} entries here")

    def _wrong(self, event: yaml.Event, path: Way, message: str, value: str = "") -> None:
        self.problems.append((_get_line(event), Problem(path, message, value[:60])))
        if len(self.problems) >= MAX_PROBLEMS:
            raise _TooManyProblemsError


def _get_line(event: yaml.Event) -> int:
    return event.start_mark.line + 1 if event.start_mark is not None else 0


class _TooManyProblemsError(Exception):
    """Raised to stop reading once `MAX_PROBLEMS` problems have been found."""


class _TooMuchError(Exception):
    def __init__(self, line: int, message: str) -> None:
        self.line = line
        self.message = message
        super().__init__(message)


def _convert_scalar(event: yaml.ScalarEvent) -> str | int | bool | None:
    """Convert a scalar to text, unless it is an unquoted integer, boolean or null. "3.10" stays as written."""
    value = event.value
    if not event.implicit[0]:
        return value
    if value.casefold() in _WORDS:
        return _WORDS[value.casefold()]
    return int(value) if _INTEGER.fullmatch(value) else unquoted(value)


def read_yaml(text: str, name: str, *, file_keys: Collection[Way] = ()) -> Document:
    """Parse YAML text into a `Document`.

    `file_keys` are the places, without list positions, whose values name files. Those are not cleaned up like other
    text, because a file system tells a composed accent from a decomposed one, and one kind of space from another.

    Raise ReadingError if it is invalid, too large or too deep, or has repeated keys, aliases or tags.
    """
    if len(text.encode("utf-8", "surrogatepass")) > MAX_BYTES:
        raise ReadingError(name, [(0, Problem((), f"is larger than {MAX_BYTES // 1024} KiB"))])
    original, text = text, copied(text)
    events = _Events(yaml.parse(text, Loader=yaml.CSafeLoader), original, file_keys)
    data: Any = None
    try:
        data = events.document()
    except _TooManyProblemsError:
        pass
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark or error.context_mark
        line = mark.line + 1 if mark is not None else 0
        if error.problem == "exceeded maximum nesting depth":  # The parser reads ahead, and has a limit of its own.
            raise ReadingError(name, [(line, Problem((), f"is nested more than {DEEPEST} deep"))]) from None
        if tab := tabbed(text, line):
            raise ReadingError(name, [(tab, Problem((), TAB))]) from None
        raise ReadingError(name, [(line, Problem((), f"is not YAML: {error.problem or error.context}"))]) from None
    except (yaml.YAMLError, UnicodeError) as error:
        first = str(error).strip().partition("\n")[0]
        raise ReadingError(name, [(0, Problem((), f"is not YAML: {first}"))]) from None
    except _TooMuchError as error:
        raise ReadingError(name, [(error.line, Problem((), error.message))]) from None
    if events.problems:
        raise ReadingError(name, sorted(events.problems, key=lambda entry: entry[0]))
    return Document(name, data, events.lines)


def read_file(path: Path) -> str:
    """Read a text file. Raise ReadingError if it is missing, unreadable, not text or too large."""
    try:
        with path.open("rb") as file:
            raw = file.read(MAX_BYTES + 1)
        if len(raw) > MAX_BYTES:
            raise ReadingError(str(path), [(0, Problem((), f"is larger than {MAX_BYTES // 1024} KiB"))])
        return decode_text(raw)
    except OSError as error:
        raise ReadingError(str(path), [(0, Problem((), f"cannot be read: {error.strerror}"))]) from None
    except UnicodeDecodeError as error:
        line = error.object[: error.start].count(b"\n") + 1
        raise ReadingError(str(path), [(line, Problem((), NO_TEXT))]) from None


def flow(value: object) -> str:
    """Format a value as flow-style YAML, on one line."""
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{flow(key)}: {flow(entry)}" for key, entry in value.items()) + "}"
    if isinstance(value, list | tuple):
        return "[" + ", ".join(map(flow, value)) + "]"
    if not isinstance(value, str):
        return json.dumps(value)
    plain = _SHARE.fullmatch(value) or (_PLAIN.fullmatch(value) and value.casefold() not in _KEYWORDS)
    return value if plain else json.dumps(value, ensure_ascii=False)
