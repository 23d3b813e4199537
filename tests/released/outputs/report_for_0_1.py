"""A treasurer's monthly report, written against Quorate 0.1. It must run unedited, so never change it.

Usage: report_for_0_1.py FOLDER, after `quorate file` has saved valley's registers in each form, and its minutes.
"""

import csv
import io
import json
import sys
import zipfile
from collections import Counter
from pathlib import Path

import openpyxl

folder = Path(sys.argv[1])
sheets = json.loads(next(folder.glob("valley-*-registers.json")).read_text("utf-8"))["sheets"]
statuses = [row["status"] for row in sheets["decisions"]["rows"]]
print("Open votes:", statuses.count("Still open"))
print("To sign:", sum(status.startswith("Needs a signature") for status in statuses))
print("Rows of interests:", len(sheets["interests"]["rows"]))
with zipfile.ZipFile(next(folder.glob("valley-*-registers.zip"))) as archive:
    rows = csv.DictReader(io.StringIO(archive.read("decisions.csv").decode("utf-8-sig")))
    print("Votes between meetings:", Counter((row["Class"], row["How"]) for row in rows).most_common(1)[0][1])
workbook = openpyxl.load_workbook(next(folder.glob("valley-*-registers.xlsx")))
print("Deputies and proxies:", workbook["Who acts for whom"].max_row - 3)
print("Minutes:", (folder / "valley-2026-12-02-minutes.docx").is_file())
