"""A line without headings is divided into a name, a job title and an organisation."""

import pytest

from bot.imports.job_lists import read_jobs
from bot.imports.rows import read_rows

KNOWN = {"Ann Lee", "Bob Ward"}


@pytest.mark.parametrize(
    ("line", "parts"),
    [
        ("Ann Lee (Cluster Lead, North Cluster)", ("Ann Lee", "Cluster Lead", "North Cluster")),
        ("Ann Lee, Chair, Age Cymru", ("Ann Lee", "Chair", "Age Cymru")),
        ("Ann Lee Director of Housing, Teifi Council", ("Ann Lee", "Director of Housing", "Teifi Council")),
        ("Ann Lee, Head, Primary Care, NHS Wessex", ("Ann Lee", "Head, Primary Care", "NHS Wessex")),
        ("Ola Kent, Place Director, NHS Wessex", ("Ola Kent", "Place Director", "NHS Wessex")),
        ("Vacant, Place Director, NHS Wessex", ("Vacant", "Place Director", "NHS Wessex")),
        ("Deputy Director (non voting)", ("", "Deputy Director", "")),
    ],
)
def test_a_line_is_divided_without_losing_its_words(line, parts):
    columns, jobs = read_jobs(read_rows(f"{line}\nBob Ward, Chief Officer, Llais"), KNOWN.__contains__)
    assert (columns.name(jobs[0].row), jobs[0].title, jobs[0].organisation) == parts
