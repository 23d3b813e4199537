import io

from openpyxl import Workbook

PEOPLE = [["Members of the cluster", None, None], ["Role", "Name", "Since"], ["lead", "Carys Llewellyn", "1 April 2026"],
          ["dental", "Huw Bevan", None], ["secretariat", "U0SECRETARY", None]]  # fmt: skip


def workbook():
    book, written = Workbook(), io.BytesIO()
    for row in PEOPLE:
        book.active.append(row)
    book.save(written)
    return written.getvalue()
