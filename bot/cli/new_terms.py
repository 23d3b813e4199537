"""`quorate new-terms`: interview the secretary, then write a terms file and a file of cases for it."""

import asyncio
import hashlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, TextIO

from bot.cli.lint import run_lint
from bot.cli.new_terms_input import (
    SAME,
    Ask,
    Terminal,
    format_answers,
    format_open_step,
    format_summary,
    get_file_key,
    list_defaults,
    list_unused,
    match_options,
    merge_flags,
    read_answers,
    to_fields,
)
from bot.cli.options import stage_files
from bot.rules.facts.problems import Problem
from bot.terms.cases.run import check
from bot.terms.interview import rule_data, topic_steps
from bot.terms.interview.documents.paragraphs import MAX_BYTES, UnreadableDocumentError
from bot.terms.interview.documents.read import read_in_background
from bot.terms.interview.example_steps import UNSAID
from bot.terms.interview.examples import EXAMPLE_STEPS
from bot.terms.interview.screen import Quote, Step
from bot.terms.interview.sources import COVERED, LEFT, find_unread_sources, get_evidence
from bot.terms.interview.state import Interview
from bot.terms.interview.steps import (
    MAX_DOCUMENTS,
    RECEIPT,
    SENTENCE,
    SUMMARY,
    add_document,
    find_open_step,
    is_open,
    list_steps,
    render_step,
    submit_step,
)
from bot.terms.interview.terms import build_cases, build_terms, list_pairs
from bot.terms.interview.topics import TOPICS, list_rules, select_answers
from bot.terms.reading import calendar_problem, terms_of
from bot.terms.strict_yaml import ReadingError, flow, read_yaml
from bot.text import Words, words

_NOT_RULES = frozenset({"name", "vote_other", "money_from"})
"""An answer to one of these leaves the rest of its rule to the defaults."""

COULD_NOT = 2
_MAX_WIDTH = 120


@dataclass(slots=True, kw_only=True)
class Run:
    """One run of the interview. `defaults` is empty if there is a document, because then nothing is assumed."""

    interview: Interview
    known: Mapping[str, str]
    defaults: Mapping[str, str]
    terminal: Terminal | None
    words: Words
    out: TextIO
    submitted: dict[str, str] = field(default_factory=dict)
    """Every value that was accepted, so that the run can be replayed."""
    assumed_rules: set[str] = field(default_factory=set)
    unmarked: tuple[Quote, ...] = ()
    """The sentences that the answers follow, but that no one has said they cover in full."""
    _replayed: set[tuple[str, ...]] = field(default_factory=set)

    @property
    def is_assuming(self) -> bool:
        """Whether unanswered questions take their defaults, because no one can be asked."""
        return bool(self.defaults) and self.terminal is None

    def finish(self) -> bool:
        """Answer every step that can be answered, and return whether none is left. Raises ReadingError."""
        while (name := find_open_step(self.interview)) is not None:
            if name == SUMMARY:
                name = self._review()
            step = render_step(self.interview, name, self.words)
            if name in {RECEIPT, SUMMARY}:
                if name == RECEIPT:
                    print(*(line if self.terminal else f"# {line}" for line in step.lines), sep="\n", file=self.out)
                self._submit(step, {})
            elif self.terminal is None:
                self._assume_marks(step)
                if not self._replay(step):
                    return False
            elif not self._replay(step):
                self._ask(self.terminal, step)
        return True

    def _review(self) -> str:
        """Show the result at a terminal. Return the step for a sentence to mark again, or else the summary."""
        for key in self.interview.keys:
            if (field_name := f"rule-{key}") in self.known and field_name not in self.submitted:
                return f"{SENTENCE}{key}"
        if self.terminal is None:
            return SUMMARY
        self.terminal.introduce(render_step(self.interview, SUMMARY, self.words))
        print(*format_summary(self.interview, self.words), "", sep="\n", file=self.out)
        chosen = self.terminal.choose_sentence(self.interview)
        return SUMMARY if chosen is None else f"{SENTENCE}{chosen}"

    def _assume_marks(self, step: Step) -> None:
        """Take each source without a mark as covered if it can be. Files saved by 0.2.0 have no mark for some."""
        sources = {f"mark-{self.interview.keys[at]}" for at in find_unread_sources(self.interview)}
        for entry in step.fields:
            if entry.name in sources and entry.name not in self.known:
                self.known = {**self.known, entry.name: COVERED if COVERED in dict(entry.options) else LEFT}
                self.unmarked += entry.quotes

    def _record_shown(self, step: Step) -> dict[str, str]:
        """Return a line for the file of answers that identifies the sentences which a topic shows."""
        if step.name not in TOPICS or not self.interview.documents:
            return {}
        found = get_evidence(self.interview).rules
        shown = sorted(
            self.interview.keys[at] for rule in list_rules(step.name) if rule in found for at in found[rule].sentences
        )
        return {f"shown-{step.name}": "h" + hashlib.sha256(" ".join(shown).encode()).hexdigest()[:8]}

    def _is_outdated(self, step: Step) -> bool:
        """Return whether the known answers to a topic were given beside other sentences."""
        return any(self.known.get(name, value) != value for name, value in self._record_shown(step).items())

    def _is_covered(self, step: Step) -> bool:
        """Return whether the known answers settle a step."""
        if self._is_outdated(step):
            return False
        needed = [entry.name for entry in step.fields if entry.is_required or entry.value]
        if step.name == "majorities" and self.known.get("money_from"):
            needed.append("money_share")
        for entry in step.fields:
            if entry.name.startswith("sources-"):
                # Answers that were given for other sentences say nothing about these.
                given = set(self.known.get(entry.name, "?").split(",")) - {""}
                pointed_out = {key for key in given if self.known.get(f"rule-{key}") and key in self.interview.keys}
                if not given - pointed_out <= dict(entry.options).keys():
                    return False
        return any(entry.name in self.known for entry in step.fields) and all(name in self.known for name in needed)

    def _get_values(self, step: Step) -> dict[str, str]:
        known = {} if self._is_outdated(step) else self.known
        values = {
            entry.name: match_options(entry, known.get(entry.name, entry.value or self.defaults.get(entry.name, "")))
            for entry in step.fields
        }
        if values.get("money_share") == SAME:
            values |= {f"money_{part}": self.interview.answers[f"vote_{part}"] for part in ("share", "of")}
        return values

    def _replay(self, step: Step) -> bool:
        """Submit a step from the known answers, or from defaults if no one can be asked. Each is tried only once."""
        attempt = (step.name, *(entry.name for entry in step.fields), *(key for key in self.interview.marks))
        if attempt in self._replayed or not (self.is_assuming or self._is_covered(step)):
            return False
        self._replayed.add(attempt)
        values = self._get_values(step)
        if step.name in EXAMPLE_STEPS:
            values = {name: value or UNSAID for name, value in values.items()}
        if errors := self._submit(step, values):
            problems = (Problem((get_file_key(name),), text.removesuffix(".")) for name, text in errors.items())
            raise ReadingError("answers", [(0, problem) for problem in problems])
        questions = TOPICS.get(step.name, ())
        answered = {question.rule for question in questions if question.field in self.known.keys() - _NOT_RULES}
        self.assumed_rules |= {question.rule for question in questions if self.is_assuming} - answered
        return True

    def _ask(self, terminal: Terminal, step: Step) -> None:
        terminal.introduce(step)
        values = self._get_values(step) | {
            entry.name: entry.value for entry in step.fields if entry.name in self.submitted
        }
        errors: Mapping[str, str] = {}
        while errors := self._submit(step, values := terminal.ask_fields(step.fields, values, errors)):
            pass

    def _submit(self, step: Step, values: Mapping[str, str]) -> Mapping[str, str]:
        result = submit_step(self.interview, step.name, values, self.words)
        if not isinstance(result, Interview):
            return result
        self.interview = result
        self.submitted |= {**values, **self._record_shown(step)}
        return {}

    def print_open_steps(self) -> None:
        """Print every open question in the form of a file of answers."""
        names = list_steps(self.interview)
        print(f"# {self.words.say('interview-terminal.open')}", file=self.out)
        print(f"# {self.words.say('interview-terminal.lines-needed')}", file=self.out)
        for name in names:
            if name != SUMMARY and is_open(self.interview, name):
                step = render_step(self.interview, name, self.words)
                shown = (f"# {key}: {value}" for key, value in self._record_shown(step).items())
                print(*format_open_step(step, self.words), *shown, sep="\n", file=self.out)
        if SUMMARY not in names:
            print(f"\n# {self.words.say('interview-terminal.more')}", file=self.out)


def new_terms(
    file: Path | None,
    given: Mapping[str, str | None],
    answers: Path | None,
    *,
    ask: Ask | None,
    out: TextIO,
    err: TextIO,
    documents: Sequence[Path] = (),
) -> int:
    """Write a first terms file and its cases. The answers in `given` override those in the file `answers`.

    `ask` reads a line from the terminal. If it is None, unanswered questions take their defaults, unless there are
    `documents`: then they are printed instead. Return 0 if the files were written, or 2 if a question is open, an
    answer is invalid or a file already exists.
    """
    wording = words()
    try:
        typed = merge_flags(dict(read_answers(answers)) if answers is not None else {}, given)
        if file is not None:
            _check_new_path(file)
        run = _prepare_run(typed, documents, None if ask is None else Terminal(ask, out, wording), out, wording)
        if not _finish(run, documents):
            print(wording.say("interview-terminal.not-written"), file=err)
            return COULD_NOT
        data = build_terms(run.interview, wording)
        path = file or Path(f"{data['id']}.yaml")
        text = "\n".join([f"# {wording.say('interview-terminal.comment')}", *_format_yaml(data), ""])
        terms_of(read_yaml(text, str(path)))
        _check_new_path(path)
        _check_new_path(_get_cases_path(path))
    except ReadingError as error:
        print(*error.lines(), sep="\n", file=err)
        return COULD_NOT
    cases = {"terms": path.name, "cases": build_cases(run.interview, wording)}
    with stage_files(path.parent) as staging:
        (staging / path.name).write_text(text, encoding="utf-8")
        lines = [f"# {wording.say('asked-comment-cases')}", *_format_yaml(cases), ""]
        (staging / _get_cases_path(path).name).write_text("\n".join(lines), encoding="utf-8")
    for name in list_unused(typed, run.interview.answers):
        flag = f"--{name.replace('_', '-')}"
        print(wording.say("interview-terminal.unused", flag=flag, answer=typed[name]), file=err)
    return _report_written(run, path, err)


def _prepare_run(
    typed: Mapping[str, str], documents: Sequence[Path], terminal: Terminal | None, out: TextIO, wording: Words
) -> Run:
    members = typed.get("members", "").strip() or wording.say("asked-members.usual")
    known = to_fields(typed, members, wording)
    interview = Interview(answers={name: known[name] for name in rule_data.PLACE if name in known})
    if "holidays" in known and (problem := calendar_problem(known["holidays"])) is not None:
        raise ReadingError("answers", [(0, problem)])
    if len(documents) > MAX_DOCUMENTS:
        raise ReadingError(
            "--from", [(0, Problem((), wording.say("interview-terminal.too-many", count=MAX_DOCUMENTS)))]
        )
    for path in documents:
        interview = _add_file(interview, path, wording)
    defaults = {} if documents else list_defaults(members, known, wording)
    is_spelt_out = known.keys() & topic_steps.OPTIONAL_RULES.keys() or (defaults and terminal is None)
    if is_spelt_out and topic_steps.FIELD not in known:  # Then each optional rule is settled by its own question.
        interview = interview.change(confirmed=(topic_steps.OPTIONAL_STEP,))
    if terminal is not None:
        print(wording.say("interview-terminal"), file=out)
    return Run(interview=interview, known=known, defaults=defaults, terminal=terminal, words=wording, out=out)


def _add_file(interview: Interview, path: Path, wording: Words) -> Interview:
    try:
        with path.open("rb") as stream:
            data = stream.read(MAX_BYTES + 1)
        return add_document(interview, asyncio.run(read_in_background(data, path.name)))
    except OSError as error:
        message = error.strerror or str(error)
    except UnreadableDocumentError as error:
        message = wording.say(f"document-refused-{error.code}", **error.facts)
    raise ReadingError(str(path), [(0, Problem((), message.removesuffix(".")))])


def _finish(run: Run, documents: Sequence[Path]) -> bool:
    """Run the interview. What was typed about a document is saved beside it, even if the interview is abandoned."""
    try:
        if not (is_finished := run.finish()):
            run.print_open_steps()
    except EOFError:
        return False
    else:
        return is_finished
    finally:
        if documents and run.terminal is not None and not run.submitted.items() <= run.known.items():
            _save_answers(run, documents[0])


def _save_answers(run: Run, document: Path) -> None:
    names = (f"{document.stem}-answers{f'-{number}' if number > 1 else ''}.yaml" for number in range(1, 1000))
    path = next(Path(name) for name in names if not Path(name).exists())
    with stage_files(path.parent) as staging:
        (staging / path.name).write_text(format_answers({**run.known, **run.submitted}), encoding="utf-8")
    print(f"\n{run.words.say('interview-terminal.saved', file=str(path))}", file=run.out)


def _format_yaml(data: Mapping[str, Any], indent: str = "") -> Iterator[str]:
    """Yield YAML with each value on one line if it fits, and otherwise with a line for each of its entries."""
    for key, value in data.items():
        line = f"{indent}{key}: {flow(value)}"
        if len(line) <= _MAX_WIDTH or not isinstance(value, dict | list) or key in {"present", "ballots", "vacant"}:
            yield line
            continue
        yield f"{indent}{key}:"
        if isinstance(value, dict):
            yield from _format_yaml(value, f"{indent}  ")
            continue
        for entry in value:
            if len(line := f"{indent}  - {flow(entry)}") <= _MAX_WIDTH or not isinstance(entry, dict):
                yield line
            else:
                first, *rest = _format_yaml(entry, f"{indent}    ")
                yield from (f"{indent}  - {first.lstrip()}", *rest)


def _report_written(run: Run, path: Path, err: TextIO) -> int:
    """Report the files that were written and what was assumed, lint the terms, and return the linter's status."""
    wording, out, names = run.words, run.out, {"terms": str(path), "cases": str(_get_cases_path(path))}
    passed = sum(verdict.agrees for verdict in check(_get_cases_path(path)))
    print(wording.say("asked-written", count=passed, **names), file=out)
    if assumed := [f"  - {rule}" for rule in _describe_assumed(run)]:
        print(wording.say("interview-terminal.assumed"), *assumed, sep="\n", file=out)
    if unmarked := ["  - " + f"{quote.clause} {quote.text}".strip() for quote in run.unmarked]:
        print(wording.say("interview-terminal.unmarked"), *unmarked, sep="\n", file=out)
    status = run_lint(str(path), out=out, err=err)
    print(wording.say("interview-terminal.next", **names), file=out)
    return status


def _describe_assumed(run: Run) -> Iterator[str]:
    """Yield each rule that was left to its default. Having no majority for spending is one of them."""
    titles = {run.words.say(f"interview-rule-{rule}") for rule in run.assumed_rules}
    yield from (pair.rule for pair in list_pairs(run.interview, run.words) if pair.title in titles)
    is_unanswered = run.is_assuming and run.known.get("vote_other") != "no" and "money_share" not in run.known
    if is_unanswered and "money_share" not in select_answers(run.interview.answers):
        yield run.words.say("interview-rule-money.same")


def _get_cases_path(path: Path) -> Path:
    return path.with_name(f"{path.stem}-cases.yaml")


def _check_new_path(path: Path) -> None:
    if path.suffix.lower() not in {".yaml", ".yml"}:
        raise ReadingError(str(path), [(0, Problem((), "must end in .yaml"))])
    if path.exists():
        raise ReadingError(str(path), [(0, Problem((), "already exists: choose another name"))])
