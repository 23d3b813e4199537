"""The form that imports a workbook of earlier records, with its preview and its result.

Slack and the command line show the same sentences.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal
from itertools import groupby

from bot.imports.earlier_layout import SCALES, Option, Part, Question, part_of
from bot.imports.earlier_table import to_pounds
from bot.rules.facts.findings import Finding
from bot.services.bodies.members import MembersBrief
from bot.services.imports.record_imports import Change, EarlierTaken, Preview
from bot.services.imports.record_workbooks import Entry, doubts_in_order
from bot.text import Words, own
from bot.views.components import form
from bot.views.components.blocks import Block, bullets, context, paragraph, rich
from bot.views.components.form import question
from storage.facts import EVERYONE

NAME, MAX_PROBLEMS = 100, 10

Section = tuple[str, list[str]]
MAX_PREVIEW_NAME, QUOTED = 100, 150
MAX_CORRECTIONS = 25
"""How many corrections Slack shows in full. The others are named by their rows."""
_RANGES_PER_LINE, _RANGES_IN_QUESTION, _LINES_PER_BLOCK = 100, 12, 25


def asking(brief: MembersBrief, words: Words, *, reads_files: bool = True) -> Block:
    """Render the upload form or, if the app can't read files from Slack, explain the equivalent command."""
    intro = context(words.say("earlier-intro", body=own(brief.body.name, NAME)))
    if not reads_files:
        blocks = [intro, rich(paragraph(words.say("earlier-by-command")))]
        return form.modal("earlier.none", words.say("title-earlier"), blocks, close=words.say("close-page"))
    return _render_form(brief.body.id, [intro], [], words)


def ask_again(body: str, problems: list[str], words: Words) -> Block:
    """Render the form with the problems that were found after it was first submitted."""
    return _render_form(body, [context(words.say("preview-rejected"))], [rich(bullets(problems))], words)


def _render_form(body: str, above: list[Block], below: list[Block], words: Words) -> Block:
    blocks = [*above, form.file(question("file", "earlier-file", words), "xlsx"), *below]
    title, submit, close = map(words.say, ("title-earlier", "submit-preview", "close-form"))
    return form.modal("earlier.give", title, blocks, submit=submit, close=close, about=body)


def render_notice(text: str, words: Words) -> Block:
    return form.modal(
        "earlier.none", words.say("title-earlier"), [rich(paragraph(text))], close=words.say("close-page")
    )


def taken(result: EarlierTaken, words: Words) -> str:
    """Report how many rows were imported or corrected, and which sheets were not used."""
    count = sum(result.taken.values())
    text = words.say("earlier-taken", count=count) if count or result.before else words.say("earlier-none")
    if result.corrected:
        corrected = words.say("earlier-corrected", count=result.corrected)
        text = words.say("pair", first=text, second=corrected) if count else corrected
    if result.withdrawn:
        withdrawn = words.say("earlier-withdrawn", count=result.withdrawn)
        text = words.say("pair", first=text, second=withdrawn) if count or result.corrected else withdrawn
    if not result.unknown:
        return text
    names = words.listing(own(sheet, NAME) for sheet in result.unknown)
    return words.say("pair", first=text, second=words.say("earlier-unknown", names=names))


def doubts(errors: Mapping[str, Finding], words: Words, most: int = MAX_PROBLEMS) -> list[str]:
    """Describe the first `most` problems in a workbook, with their sheets and rows, and count the rest."""
    problems = doubts_in_order(errors)
    lines = [_describe_problem(sheet, row, errors[name], words) for sheet, row, name in problems[:most]]
    return [*lines, words.say("earlier-more", count=len(problems) - most)] if len(problems) > most else lines


def _describe_problem(sheet: str, row: int, finding: Finding, words: Words) -> str:
    part, column = part_of(sheet), finding.facts.get("column")
    if part is not None and column is not None:
        heading = words.say(f"earlier-column-{part}-{column}")
        finding = replace(finding, facts={**finding.facts, "column": heading})
    text = words.finding(finding, None)
    if not sheet:
        return text
    name = own(sheet, NAME)
    return (
        words.say("earlier-at-row", sheet=name, row=row, said=text)
        if row
        else words.say("earlier-at-sheet", sheet=name, said=text)
    )


def render_preview(preview: Preview, state: str, words: Words) -> Block:
    """Render the open questions, a page at a time. Once there are none, render what will be imported."""
    words = words.in_currency(preview.currency)
    blocks = [context(words.say("preview-intro", body=own(preview.body.name, MAX_PREVIEW_NAME)))]
    questions = preview.review.open_questions[: form.MAX_FIELDS]
    blocks += [_render_question(question, preview, words) for question in questions]
    for heading, lines in list_sections(preview, words, MAX_CORRECTIONS):
        for start in range(0, len(lines), _LINES_PER_BLOCK):
            title = None if start else paragraph(heading, bold=True)
            blocks.append(rich(title, bullets(lines[start : start + _LINES_PER_BLOCK])))
    if not questions:
        blocks += [_render_question(question, preview, words) for question in preview.review.questions]
    submit = "submit-preview" if questions else "submit-earlier" if preview.changes else ""
    return form.modal(
        "earlier.preview",
        words.say("title-earlier"),
        blocks,
        close=words.say("close-form" if submit else "close-page"),
        submit=submit and words.say(submit),
        about=state,
        rest=words.say("preview-too-long"),
    )


def _render_question(question: Question, preview: Preview, words: Words) -> Block:
    field = form.Field(name=question.key, label=describe_question(question, preview, words))
    choices = [(option.value, describe_option(option, words), "") for option in question.options]
    return form.picked(field, choices, entered=question.default)


def describe_question(question: Question, preview: Preview, words: Words) -> str:
    words = words.in_currency(preview.currency)
    part, subject = part_of(question.sheet), own(question.subject, MAX_PREVIEW_NAME)
    detail = own(question.detail, QUOTED)
    if question.kind in {"columns", "money"}:
        subject = words.say(f"earlier-column-{part}-{question.subject}")
    elif question.detail and f"“{question.detail}”" in question.subject:
        subject = question.subject.partition(" ")[0]  # The heading is quoted already, so the letter is enough.
    elif question.kind == "alike":
        change = preview.possible[question.key][0]
        subject, detail = _name_record(change, preview, words), _list_differences(change, preview, words)
    text = words.say(f"ask-earlier-{question.kind}", column=subject, detail=detail, count=len(question.rows))
    rows = () if question.kind == "unit" else question.rows
    if question.kind == "unit" and sum(other.subject == question.subject for other in preview.review.questions) > 1:
        rows = question.rows
    ranges = _list_ranges(rows)
    shown = ranges[:_RANGES_IN_QUESTION]
    place = _name_place(question.sheet, shown, words, has_more=len(ranges) > len(shown))
    return words.say("colon", label=place, said=text) if question.sheet else text


def describe_presumed(question: Question, preview: Preview, words: Words) -> Iterator[str]:
    """Yield a warning for each row whose question was answered without asking anyone."""
    words = words.in_currency(preview.currency)
    key = f"ask-earlier-{question.kind}.presumed"
    if question.kind != "alike":
        yield from _locate_lines(question.sheet, question.rows, words.say(key), words)
    for change in preview.possible.get(question.key, ()):
        text = words.say(key, record=_name_record(change, preview, words))
        yield from _locate_lines(question.sheet, [change.line.row], text, words)


def describe_option(option: Option, words: Words) -> str:
    if option.value in SCALES:
        amount = words.money(int(to_pounds(Decimal(option.text), option.value) * 100))
        return words.say(f"answer-earlier-{option.value}", figure=option.text, amount=amount)
    return words.say(f"answer-earlier-{option.kind or option.value}", column=own(option.text, MAX_PREVIEW_NAME))


def list_sections(preview: Preview, words: Words, most: int | None = None) -> list[Section]:
    """Return the headings and lines of an import preview. While questions are open, list only the unused data."""
    words = words.in_currency(preview.currency)
    review = preview.review
    sections = [("preview-unused", list(_describe_notes(review.unused, "unused", words)))]
    if not review.open_questions:
        sections = [
            ("preview-new", _describe_new(preview, words)),
            ("preview-corrections", _describe_corrections(preview, words, most)),
            ("preview-unchanged", _describe_unchanged(preview, words)),
            *sections,
            ("preview-read", _describe_readings(preview, words)),
        ]
    return [(words.say(key), lines) for key, lines in sections if lines]


def _list_ranges(rows: Iterable[int]) -> list[tuple[int, int]]:
    runs = (list(run) for _, run in groupby(enumerate(sorted(set(rows))), lambda pair: pair[1] - pair[0]))
    return [(run[0][1], run[-1][1]) for run in runs]


def _name_place(sheet: str, ranges: list[tuple[int, int]], words: Words, *, has_more: bool = False) -> str:
    """Name a sheet and its rows, such as "Decisions, rows 2, 3 and 7 to 9"."""
    if not ranges:
        return own(sheet, MAX_PREVIEW_NAME)
    names: list[str] = []
    for first, last in ranges:
        is_long = last - first > 1
        span = words.say("preview-range", first=str(first), last=str(last))
        names += [span] if is_long else map(str, range(first, last + 1))
    names += [words.say("preview-others")] if has_more else []
    count = sum(last - first + 1 for first, last in ranges)
    return words.say("preview-rows", sheet=own(sheet, MAX_PREVIEW_NAME), rows=words.listing(names), count=count)


def _locate_lines(sheet: str, rows: Iterable[int], text: str, words: Words) -> Iterator[str]:
    """Yield `text` prefixed with its sheet and rows, on as many lines as it takes to name every row."""
    ranges = _list_ranges(rows)
    for start in range(0, max(len(ranges), 1), _RANGES_PER_LINE):
        yield words.say("colon", label=_name_place(sheet, ranges[start : start + _RANGES_PER_LINE], words), said=text)


def _describe_notes(notes: Mapping[tuple[str, str, str], list[int]], group: str, words: Words) -> Iterator[str]:
    """Yield lines for the notes on unused or interpreted rows.

    Every template has title and example rows, so those are grouped last and do not hide the rest.
    """
    routine: defaultdict[str, list[str]] = defaultdict(list)
    for (sheet, reason, column), rows in notes.items():
        if reason in {"title", "example"} and len(rows) <= _RANGES_IN_QUESTION:
            routine[reason].append(_name_place(sheet, _list_ranges(rows), words))
        elif not reason.startswith("as-"):
            yield from _locate_lines(sheet, rows, words.say(f"{group}-earlier-{reason}", column=own(column)), words)
    for reason, places in routine.items():
        for start in range(0, len(places), len(Part)):
            yield words.say(f"preview-{reason}-rows", places="; ".join(places[start : start + len(Part)]))


def _describe_readings(preview: Preview, words: Words) -> list[str]:
    """Say how each column was understood, unless its heading is the template's."""
    lines: list[str] = []
    for sheet, reason, column in preview.review.readings:
        if reason.startswith("as-"):
            label = words.say(f"earlier-column-{part_of(sheet)}-{reason.removeprefix('as-')}")
            if not any(f"{a}{label}{b}".casefold() in column.casefold() for a, b in ("“”", ("“", " /"), ("/ ", "”"))):
                text = words.say("read-earlier-as", column=own(column), field=label)
                lines += _locate_lines(sheet, (), text, words)
    return [*lines, *_describe_notes(preview.review.readings, "read", words)]


def _describe_new(preview: Preview, words: Words) -> list[str]:
    sheets: defaultdict[str, list[Entry]] = defaultdict(list)
    for change in preview.changes:
        if change.record is None:
            sheets[change.line.sheet].append(change.entry)
    lines: list[str] = []
    for sheet, entries in sheets.items():
        amount, spent = (sum(entry.pence.get(name, 0) for entry in entries) for name in ("amount", "decided"))
        key = "preview-budgets" if entries[0].part is Part.BUDGETS else "preview-total" if amount else "preview-count"
        text = words.say(key, count=len(entries), amount=words.money(amount), spent=words.money(spent))
        lines += _locate_lines(sheet, (), text, words)
    return lines if preview.changes else [words.say("preview-nothing")]


def _describe_unchanged(preview: Preview, words: Words) -> list[str]:
    counts = (("preview-same", preview.unchanged), ("preview-kept", preview.kept))
    return [words.say(key, count=count) for key, count in counts if count]


def _describe_corrections(preview: Preview, words: Words, most: int | None) -> list[str]:
    changes = [change for change in preview.changes if change.record is not None]
    shown = changes[:most]
    lines: list[str] = []
    for change in shown:
        text = f"{_name_record(change, preview, words)}. {_list_differences(change, preview, words)}"
        lines += _locate_lines(change.line.sheet, [change.line.row], text, words)
    for sheet, rest in groupby(changes[len(shown) :], lambda change: change.line.sheet):
        lines += _locate_lines(sheet, [change.line.row for change in rest], words.say("preview-also-corrected"), words)
    return lines


def _name_record(change: Change, preview: Preview, words: Words) -> str:
    entry = change.record.entry if change.record else change.entry
    return _format_value(entry, next(name for name in ("title", "who", "day") if entry.get(name)), preview, words)


def _list_differences(change: Change, preview: Preview, words: Words) -> str:
    if change.is_withdrawal:
        return words.say("preview-withdrawn")
    if change.line.is_finished or change.record is None:
        return words.say("preview-done")
    return " ".join(
        words.say(
            "preview-difference",
            field=words.say(f"earlier-column-{change.entry.part}-{name}"),
            old=_format_value(change.record.entry, name, preview, words),
            new=_format_value(change.entry, name, preview, words),
        )
        for name in change.fields
    )


def _format_value(entry: Entry, name: str, preview: Preview, words: Words) -> str:
    value = entry.get(name)
    if value is None:
        return words.say("preview-empty")
    if isinstance(value, date):
        return words.plain_day(value)
    if isinstance(value, int):
        return words.money(value)
    if name == "who" and value == EVERYONE:
        return words.say("action-all-members")
    if name == "kind":
        return words.say(f"conflict-kind-{value}" if words.has(f"conflict-kind-{value}") else "interest-none-declared")
    return own(preview.names.get(value, value), MAX_PREVIEW_NAME) if name == "who" else f"“{own(value, QUOTED)}”"
