"""Sample previews of a workbook of earlier records, for the gallery."""

from datetime import date
from types import SimpleNamespace

from bot.imports.earlier import lines_in
from bot.services.imports.name_matching import KnownPeople
from bot.services.imports.record_imports import Change, Preview
from bot.services.imports.record_workbooks import EarlierReader
from bot.text import words
from bot.views.bodies.record_imports import render_preview


def messages(_title):
    return ()


def views(title):
    sheets = {"Decisions": [["Decision", "Date", "Amount (£000)", "Proposer"], [title, "12 May 2026", "12.5", "Ann"]]}
    (question,) = lines_in(sheets).review.questions
    for name, answers in (("a question", {}), ("ready to import", {question.key: "thousands"})):
        lines = lines_in(sheets, answers)
        entries = EarlierReader(KnownPeople(()), date(2026, 12, 1)).read(lines)
        changes = [Change(line=line, entry=entry, mark="") for line, entry in zip(lines.lines, entries, strict=True)]
        body = SimpleNamespace(name=title)
        preview = Preview(body=body, review=lines.review, problems={}, names={}, changes=changes)
        yield name, render_preview(preview, "{}", words())
