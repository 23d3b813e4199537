"""`quorate lint`: report mistakes and surprises in a terms file, each with its line, why it matters and a fix."""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, TextIO

from bot.rules.facts.problems import Problem
from bot.rules.lint.remarks import Grade, Remark, remark
from bot.rules.lint.run import lint
from bot.rules.terms.parts import Terms
from bot.terms.cases.form import Case
from bot.terms.cases.run import read_case_file
from bot.terms.reading import MODELS, calendar_problem, read_terms_document, terms_of
from bot.terms.strict_yaml import Document, ReadingError, read_file, read_yaml
from bot.text import Words, words
from bot.text.naming import facts_in_words

CLEAN, WANTING, UNREADABLE = 0, 1, 2
_MALFORMED = "malformed"
"""The kind of remark that starts with a key's name, so is not capitalised. A run of them is explained once."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Asked:
    """The input to the linter: the terms, the values that cases give their blanks, and the clauses that cases cite."""

    document: Document
    assumed: Mapping[str, object]
    cited: frozenset[str] | None


def run_lint(
    file: str,
    cases: Sequence[Path] = (),
    *,
    fill: Iterable[str] = (),
    alternates: Iterable[str] | None = None,
    as_json: bool = False,
    notes: bool = False,
    out: TextIO,
    err: TextIO,
) -> int:
    """Lint the terms in `file` (a path, a shipped name or a file of cases), and print the remarks in line order.

    `notes` includes notes that apply to most committees. Without `cases`, the case files named after the terms file are
    read. `fill` has NAME=VALUE pairs for blanks. Return 0 if there are no errors, 1 if there are, or 2 if a file cannot
    be read.
    """
    try:
        inputs = _load_inputs(file, cases)
        values = dict(filled(fill))
    except ReadingError as error:
        print(*error.lines(), sep="\n", file=err)
        return UNREADABLE
    document = inputs.document
    data = document.data if isinstance(document.data, Mapping) else {}
    unsorted = tuple(_check_calendar(data)) or lint(
        data, values, assumed=inputs.assumed, cited=inputs.cited, alternates=alternates, notes=notes
    )
    remarks = sorted(unsorted, key=lambda issue: document.line_of(issue.path))
    terms = _try_load_terms(document, {**inputs.assumed, **values})
    wording = words()
    reports = [Told.of(issue, terms, document, wording) for issue in remarks]
    for at, report in enumerate(reports):
        alike = report.remark.kind == _MALFORMED and at + 1 < len(reports) and reports[at + 1].remark.kind == _MALFORMED
        print(report.as_json() if as_json else report.as_lines(wording, whole=not alike), file=out)
    errors, warnings = (sum(issue.grade is grade for issue in remarks) for grade in (Grade.ERROR, Grade.WARNING))
    if not as_json:
        key = "lint-summary" if remarks else "lint-clean"
        print(wording.say(key, name=document.name, errors=errors, warnings=warnings), file=out)
    return WANTING if errors else CLEAN


def _check_calendar(data: Mapping[str, Any]) -> Iterator[Remark]:
    """Yield a remark if the terms name an unknown bank holiday calendar."""
    named = data.get("holidays")
    if isinstance(named, str) and named and (problem := calendar_problem(named)) is not None:
        yield replace(remark("malformed", problem.path), facts=problem.facts())


def filled(given: Iterable[str]) -> Iterator[tuple[str, object]]:
    """Parse NAME=VALUE arguments into values for blanks, reading each value as YAML.

    Raises ReadingError if an argument is malformed.
    """
    for word in given:
        name, equals, value = word.partition("=")
        if not equals or not name or not value:
            raise ReadingError("--fill", [(0, Problem((), words().say("lint-fill-unclear", word=word)))])
        yield name, read_yaml(f"value: {value}", "--fill").data["value"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Told:
    """A lint remark as text, with its file and line: the problem, why it matters and how to fix it."""

    remark: Remark
    file: str
    line: int
    what: str
    why: str
    mend: str

    @classmethod
    def of(cls, one: Remark, terms: Terms | None, document: Document, said: Words) -> Told:
        """Render a remark in the language of `said`, and find its line in `document`."""
        facts = facts_in_words(one.facts, terms, said) | {
            name: one.facts[name] for name in _VERBATIM_FACTS & one.facts.keys()
        }
        key = f"lint-{one.kind}"
        what = said.say(key, **facts)
        return cls(
            remark=one,
            file=document.name,
            line=document.line_of(one.path) if one.path else 0,
            what=_end_sentence(
                (what if one.kind == _MALFORMED else what[:1].upper() + what[1:]).removesuffix(".")
                + _cite(one.clause, said)
            ),
            why=said.say(f"{key}.why", **facts),
            mend=said.say(f"{key}.mend", **facts),
        )

    def as_lines(self, said: Words, *, whole: bool = True) -> str:
        """Format the remark's location, severity and message. With `whole`, add why it matters and the fix."""
        grade = said.say(f"lint-{self.remark.grade}")
        key = "lint-place" if self.line else "lint-place-all"
        first = said.say(key, name=self.file, line=str(self.line), grade=grade, said=self.what)
        if not whole:
            return first
        rest = (said.say("lint-why", said=self.why), said.say("lint-mend", said=self.mend))
        return "\n    ".join((first, *rest))

    def as_json(self) -> str:
        """Format the remark as a single line of JSON."""
        issue = self.remark
        line: dict[str, Any] = {"file": self.file, "line": self.line, "kind": issue.kind, "grade": issue.grade.value}
        line |= {"clause": issue.clause or None, "what": self.what, "why": self.why, "mend": self.mend}
        return json.dumps(line | {"facts": dict(issue.facts)}, ensure_ascii=False)


_VERBATIM_FACTS = frozenset({"blank", "question", "problem", "found", "words", "count", "base", "rule"})
"""Facts that are quoted from the file or are numbers. Other names are replaced by their titles."""


def _end_sentence(sentence: str) -> str:
    """Add a full stop to a sentence, unless it is a question."""
    return sentence if sentence.endswith("?") else sentence + "."


def _cite(clause: str, wording: Words) -> str:
    """Return the clause in brackets, or "" if it is an unnumbered section."""
    return wording.cited(clause) if any(letter.isdigit() for letter in clause) else ""


def _load_inputs(file: str, cases: Sequence[Path]) -> Asked:
    """Load the terms and their cases. Raises ReadingError if a file cannot be read or a case is invalid."""
    if file in MODELS:
        return _add_cases(read_terms_document(file), cases)
    path = Path(file)
    document = read_yaml(read_file(path), file, file_keys={("terms",)})
    if not isinstance(document.data, Mapping) or "cases" not in document.data:
        return _add_cases(document, cases or beside(path))
    return _add_cases(read_terms_document(str(document.data.get("terms")), relative_to=path.parent), [path, *cases])


def beside(path: Path) -> tuple[Path, ...]:
    """Return the existing case files that are named after this terms file, next to it or under `cases/`."""
    stem, ending = path.stem, path.suffix
    names = (f"{stem}-cases{ending}", f"{stem}.cases{ending}", f"cases/{stem}{ending}")
    return tuple(file for name in names if (file := path.parent / name).is_file())


def _add_cases(document: Document, paths: Sequence[Path]) -> Asked:
    assumed: dict[str, object] = {}
    cited: set[str] = set()
    for path in paths:
        if _try_load_terms(document, {}) is None:  # the errors in the terms are reported instead
            return Asked(document=document, assumed={}, cited=None)
        data = read_yaml(read_file(path), str(path)).data
        if isinstance(data, Mapping) and "seats" in data and "cases" not in data:
            raise ReadingError(str(path), [(0, Problem((), words().say("lint-one-at-a-time")))])
        file = read_case_file(path)
        assumed.update({name: value for name, value in file.terms.fill.items() if name not in assumed})
        for case in file.cases:
            cited.update(_list_cited_clauses(case))
    return Asked(document=document, assumed=assumed, cited=frozenset(cited) if paths else None)


def _list_cited_clauses(case: Case) -> Iterator[str]:
    if case.clause:
        yield case.clause
    yield from getattr(case.expect, "cites", None) or ()
    if clause := getattr(case.expect, "clause", None):
        yield clause


def _try_load_terms(document: Document, values: Mapping[str, object]) -> Terms | None:
    """Load the terms so that roles can be shown by title. Return None if they are invalid."""
    try:
        return terms_of(document, values)
    except ReadingError:
        return None
