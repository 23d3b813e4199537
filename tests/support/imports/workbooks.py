"""Build workbooks of earlier records for tests."""

import io

from openpyxl import Workbook

from bot.imports.earlier import lines_in
from bot.imports.earlier_layout import is_wanted
from bot.imports.files import read_workbook
from tests.support.waiting import LoopLimit


def save(sheets, change=lambda _book: None) -> bytes:
    book, data = Workbook(), io.BytesIO()
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(row)
    change(book)
    book.save(data)
    return data.getvalue()


def read(sheets, change=lambda _book: None, **answers):
    """Read a workbook, giving each kind of question the answer of that name. Return the lines and the kinds asked."""
    book, replies, kinds = read_workbook(save(sheets, change), is_wanted), {}, []
    limit = LoopLimit()
    while True:
        limit.count_turn()
        lines = lines_in(book, replies)
        questions = [question for question in lines.review.questions if question.key not in replies]
        if not questions:
            return lines, kinds
        kinds += [question.kind for question in questions]
        replies |= {question.key: answers.get(question.kind.replace("-", "_"), "") for question in questions}
