import io
import zipfile

import xlsxwriter

SHEET = "xl/worksheets/sheet1.xml"


def made(fill=lambda _book, sheet: sheet.write("A1", "text"), **options):
    saved = io.BytesIO()
    with xlsxwriter.Workbook(saved, {"in_memory": True, **options}) as book:
        fill(book, book.add_worksheet("List"))
    return saved.getvalue()


def edited(part, old, new, data=None):
    saved = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(data or made())) as source, zipfile.ZipFile(saved, "w", zipfile.ZIP_DEFLATED) as to:
        for name in source.namelist():
            text = source.read(name).decode()
            assert name != part or old in text
            to.writestr(name, text.replace(old, new) if name == part else text)
    return saved.getvalue()


def with_rows(xml, data=None):
    return edited(SHEET, "</sheetData>", f"{xml}</sheetData>", data)


def long_text(length):
    return edited("xl/sharedStrings.xml", ">text<", f">{'a' * length}<")
