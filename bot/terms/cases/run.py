"""Read a file of cases strictly, and compare the results that they expect with those that the terms give."""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, TextIO

from pydantic import ValidationError

from bot.rules.facts.problems import MAX_PROBLEMS, Problem, near, problems_of, shown
from bot.rules.facts.problems import Path as Way
from bot.rules.schema.calendar import CALENDAR_DUTIES, MEETING_DUTIES
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import TermsError, read_terms
from bot.terms.cases.answers import answer, own_duties
from bot.terms.cases.form import (
    ACT_CASES,
    ACTS,
    KINDS,
    ROLES,
    ActCase,
    CallWith,
    Case,
    DecisionCase,
    MeetingCase,
    NoticeCase,
    OpenWith,
    SignWith,
    YearCase,
)
from bot.terms.reading import read_terms_document
from bot.terms.strict_yaml import Document, ReadingError, read_file, read_yaml

FILE_KEYS = ("terms", "fill", "cases")

AGREED, DISAGREED, UNREADABLE = 0, 1, 2
UNORDERED = frozenset({"waiting_for"})


@dataclass(frozen=True, slots=True)
class CaseFile:
    """The cases of a file, and the terms that they are about."""

    terms: Terms
    cases: tuple[Case, ...]


def read_case_file(path: Path) -> CaseFile:
    """Read a file of cases and the terms that it names. Raise ReadingError with every problem and its line."""
    document = read_yaml(read_file(path), str(path), file_keys={("terms",)})
    data = document.data
    if not isinstance(data, Mapping):
        raise document.error([Problem((), "must have the keys: " + ", ".join(FILE_KEYS))])
    _raise_if_any(document, _check_file(data))
    terms = _load_terms(document, path)
    cases: list[Case] = []
    problems: list[Problem] = []
    for index, raw in enumerate(data["cases"]):
        case, case_problems = parse_case(terms, raw, ("cases", index))
        problems += case_problems
        if case is not None:
            cases.append(case)
        if len(problems) >= MAX_PROBLEMS:
            break
    _raise_if_any(document, problems[:MAX_PROBLEMS])
    return CaseFile(terms, tuple(cases))


def _raise_if_any(document: Document, problems: Iterable[Problem]) -> None:
    collected = tuple(problems)
    if collected:
        raise document.error(collected)


def _check_file(data: Mapping[str, Any]) -> Iterator[Problem]:
    for key in data:
        if key not in FILE_KEYS:
            message = "cannot be used here; use one of: " + ", ".join(FILE_KEYS)
            yield Problem((key,), message, "", near(key, FILE_KEYS))
    if not isinstance(data.get("terms"), str):
        yield Problem(("terms",), "must name shipped terms, or a path to terms")
    if not isinstance(data.get("fill", {}), Mapping):
        yield Problem(("fill",), "must be a mapping of names to values")
    if not isinstance(data.get("cases"), list) or not data["cases"]:
        yield Problem(("cases",), "must be a list of at least one case")


def _load_terms(document: Document, path: Path) -> Terms:
    try:
        source = read_terms_document(document.data["terms"], relative_to=path.parent)
    except ReadingError as error:
        terms_name = str(document.data["terms"])
        if error.name != "terms" and (path.parent / terms_name).is_file():
            raise
        raise document.error(
            Problem(("terms",), problem.message, problem.value or terms_name, problem.near, names_file=True)
            for _, problem in error.problems
        ) from None
    try:
        return read_terms(source.data, document.data.get("fill"))
    except TermsError as error:
        own = [problem for problem in error.problems if problem.path[:1] == ("fill",)]
        raise (document.error(own) if own else source.error(error.problems)) from None


def parse_case(terms: Terms, raw: Any, path: Way) -> tuple[Case | None, list[Problem]]:
    """Validate one case against the terms. `path` is where the case is, for the problems that are returned."""
    if not isinstance(raw, Mapping):
        return None, [Problem(path, "must be a case")]
    kinds = [kind for kind in KINDS if kind in raw]
    if len(kinds) != 1:
        return None, [_describe_missing_kind(raw, path)]
    kind = KINDS[kinds[0]]
    if kind is ActCase:
        act = raw["act"]
        if not isinstance(act, str) or act not in ACTS:
            message = "must be one of: " + ", ".join(ACTS)
            return None, [Problem((*path, "act"), message, shown(act), near(act, ACTS))]
        kind, raw = ACT_CASES[act], {"with": {}, **raw}
    try:
        case = kind.model_validate_json(json.dumps(raw))
    except ValidationError as error:
        problems = problems_of(error, kind)
        return None, [
            Problem((*path, *problem.path), problem.message, problem.value, problem.near) for problem in problems
        ]
    return case, [
        Problem((*path, *problem.path), problem.message, problem.value, problem.near)
        for problem in _check_names(terms, case)
    ]


def _describe_missing_kind(raw: Mapping[str, Any], path: Way) -> Problem:
    message = "must have exactly one of: " + ", ".join(KINDS)
    guesses = ((key, near(key, KINDS)) for key in raw if key not in {"name", "clause", "expect", *KINDS})
    slip = next(((key, guess) for key, guess in guesses if guess), None)
    return Problem(path, message) if slip is None else Problem((*path, slip[0]), message, slip[0], slip[1])


def _check_names(terms: Terms, case: Case) -> Iterator[Problem]:
    """Yield a problem for each name in a case that the terms do not define."""
    seats = tuple(terms.seat_by_id)
    people = (*seats, *sorted(terms.attendee_ids))
    for path, words, known, what in _list_references(terms, case, seats, people):
        for word in words:
            if word not in known:
                yield Problem(path, f"is not a known {what}", word, near(word, known))


Uses = Iterator[tuple[Way, Iterable[str], Sequence[str], str]]


def _list_references(terms: Terms, case: Case, seats: Sequence[str], people: Sequence[str]) -> Uses:
    if isinstance(case, DecisionCase):
        yield from _list_decision_references(terms, case, seats, people)
    elif isinstance(case, ActCase):
        by = [case.by] if not case.by.startswith("role:") else []
        yield ("by",), by, (*people, *ROLES), "member, attendee or role"
        if isinstance(case.with_, OpenWith):
            yield ("with", "class"), [case.with_.class_], tuple(terms.classes), "decision class"
            yield ("with", "lost"), case.with_.lost, tuple(terms.classes), "decision class"
        for key in ("conflicts", "vacant", "alternates", "agreed_by", "acts_for", "asked_by", "seconded_by"):
            yield ("with", key), getattr(case.with_, key, ()) or (), people, "role"
        for key in ("for_seat", "holds_seat", "presiding", "of", "holder"):
            word = getattr(case.with_, key, None)
            yield ("with", key), [word] if word else [], people, "seat"
        if isinstance(case.with_, SignWith):
            yield ("with", "decided_by"), [case.with_.decided_by], ("group", *people), "seat"
        if isinstance(case.with_, CallWith | OpenWith) and case.with_.kind is not None:
            yield ("with", "kind"), [case.with_.kind], _list_meeting_kinds(terms), "kind of meeting"
    elif isinstance(case, NoticeCase | MeetingCase):
        facts = case.notice if isinstance(case, NoticeCase) else case.meeting
        path = ("notice" if isinstance(case, NoticeCase) else "meeting", "kind")
        yield path, [facts.kind], _list_meeting_kinds(terms), "kind of meeting"
        yield from ((("notice", key), getattr(facts, key, ()), seats, "role") for key in ("consent", "vacant"))
    if isinstance(case, MeetingCase | YearCase):
        known = (*MEETING_DUTIES, *CALENDAR_DUTIES, *(duty.name for duty in own_duties(terms)))
        yield ("expect", "due"), case.expect.due or {}, known, "duty"


MEETING_KINDS = ("ordinary", "additional", "extraordinary")


def _list_meeting_kinds(terms: Terms) -> tuple[str, ...]:
    return tuple({*terms.meetings.kinds, *MEETING_KINDS})


def _list_decision_references(terms: Terms, case: DecisionCase, seats: Sequence[str], people: Sequence[str]) -> Uses:
    yield ("decision", "class"), [case.decision.class_], tuple(terms.classes), "decision class"
    yield ("decision", "by"), [case.decision.by] if case.decision.by else [], (*people, "secretariat"), "seat"
    for key in ("vacant", "missed", "alternates", "proxies", "lacks_authority", "without_reason"):
        yield (key,), getattr(case, key), seats, "seat"
    for key in ("present", "conflicts", "unruled", "objects"):
        yield (key,), getattr(case, key) or (), people, "member or attendee"
    yield ("presiding",), [case.presiding] if case.presiding else [], seats, "seat"
    yield ("proxies",), [proxy.holder for proxy in case.proxies.values()], people, "seat"
    yield ("positions",), case.positions, tuple(terms.organisations), "organisation"
    refused = case.expect.refused or {}
    # A ballot from someone with no seat is accepted if the case expects it to be refused for that reason.
    strangers = {name for name, why in refused.items() if why == "no-seat" and name in case.ballots}
    yield ("ballots",), [name for name in case.ballots if name not in strangers], people, "member or attendee"
    yield ("expect", "refused"), refused.keys() - strangers, people, "member or attendee"


@dataclass(frozen=True, slots=True, kw_only=True)
class Verdict:
    """The expected and actual results of one case."""

    file: str
    name: str
    expected: Mapping[str, Any]
    got: Mapping[str, Any]

    @property
    def differences(self) -> tuple[str, ...]:
        """The keys whose actual value is not the expected one."""
        return tuple(key for key, wanted in self.expected.items() if not _is_match(key, wanted, self.got.get(key)))

    @property
    def agrees(self) -> bool:
        """Whether every expectation is met."""
        return not self.differences


def run_check(files: Sequence[Path], as_json: bool, out: TextIO, err: TextIO) -> int:  # noqa: FBT001 - the command's contract
    """Run every case in these files, print a line for each to `out`, and return the exit status.

    That is 0 if all pass, 1 if any fails, and 2 if a file cannot be read.
    """
    status = AGREED
    for path in files:
        try:
            verdicts = tuple(check(path))
        except ReadingError as error:
            print(*error.lines(), sep="\n", file=err)
            status = UNREADABLE
            continue
        for verdict in verdicts:
            print(_format_json(verdict) if as_json else _format_line(verdict), file=out)
        differing = [number for number, verdict in enumerate(verdicts, start=1) if not verdict.agrees]
        if differing and not as_json:
            print(f"Why: quorate explain {path} {differing[0]}", file=err)
        if status == AGREED and differing:
            status = DISAGREED
    return status


def check(path: Path) -> Iterator[Verdict]:
    """Run each case in a file and yield its verdict. Raise ReadingError if the file or its terms are invalid."""
    file: CaseFile = read_case_file(path)
    for case in file.cases:
        yield run_case(file.terms, case, str(path))


def run_case(terms: Terms, case: Case, file: str = "") -> Verdict:
    """Run one case. `file` is where it came from."""
    return Verdict(file=file, name=case.name, expected=_dump_expected(case), got=answer(terms, case))


def _dump_expected(case: Case) -> Mapping[str, Any]:
    expected: dict[str, Any] = case.expect.model_dump(mode="json", exclude_unset=True, by_alias=True)
    return expected


def _is_match(key: str, wanted: Any, got: Any) -> bool:
    if wanted is None or got is None:
        return wanted is None and got is None
    if key in UNORDERED:
        return set(wanted) == set(got)
    if key == "cites":
        return set(wanted) <= set(got)
    if key == "due":
        return all(name in got and got[name] == when for name, when in wanted.items())
    return bool(wanted == got)


def _format_json(verdict: Verdict) -> str:
    line = {
        "file": verdict.file,
        "name": verdict.name,
        "agrees": verdict.agrees,
        "expected": verdict.expected,
        "got": verdict.got,
    }
    return json.dumps(line, ensure_ascii=False)


def _format_line(verdict: Verdict) -> str:
    if verdict.agrees:
        return f"agrees     {verdict.file}: {verdict.name}"
    differences = "; ".join(
        f"{key}: expected {_format_value(verdict.expected[key])}, got {_format_value(verdict.got.get(key))}"
        for key in verdict.differences
    )
    return f"DISAGREES  {verdict.file}: {verdict.name} ({differences})"


def _format_value(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False)
