"""`quorate new-terms`: interview the secretary, then write a terms file and a file of cases for it."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, TextIO

from bot.cases.run import check
from bot.cli.lint import run_lint
from bot.cli.new_terms_answers import (
    format_answers,
    list_defaults,
    list_unused,
    merge_flags,
    read_answers,
    to_fields,
)
from bot.cli.new_terms_run import Run
from bot.cli.new_terms_terminal import Ask, Terminal
from bot.cli.output import stage_files
from bot.interview import optional_rules, rule_data
from bot.interview.cases import build_cases
from bot.interview.documents.read import MAX_BYTES, UnreadableDocumentError, read_in_background
from bot.interview.state import Interview
from bot.interview.steps import MAX_DOCUMENTS, add_document
from bot.interview.summary import list_pairs
from bot.interview.terms import build_terms
from bot.interview.topics import select_answers
from bot.rules.facts.problems import Problem
from bot.terms.flow_yaml import flow
from bot.terms.reading import calendar_problem, terms_of
from bot.terms.strict_yaml import ReadingError, read_yaml
from bot.text import Words, words

COULD_NOT = 2
_MAX_WIDTH = 120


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
    is_spelt_out = known.keys() & optional_rules.OPTIONAL_RULES.keys() or (defaults and terminal is None)
    if is_spelt_out and optional_rules.FIELD not in known:  # Then each optional rule is settled by its own question.
        interview = interview.change(confirmed=(optional_rules.STEP,))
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
