"""`quorate adopt` says what it left out of a list of people, and refuses a list that it can't rely on."""

import pytest

from tests.imports.helpers.earlier_given import known
from tests.support.commands import run
from tests.support.imports.workbooks import save
from tests.support.terminal import OWN, own_file

__all__ = ["known"]

pytestmark = pytest.mark.e2e


def adopt(folder, database, listed):
    (folder / "members.csv").write_text(listed, encoding="utf-8")
    file = own_file(folder, **{"    seats:": "    people: members.csv\n    seats:"})
    return run(folder, "adopt", file, "--team", "T1", DATABASE_URL=database)


def test_someone_who_stepped_down_is_left_out_and_named(tmp_path, known):
    status, out, err = adopt(
        tmp_path,
        known,
        "Role,Name,Date stepped down,Plot\nTop field,Siân Maddocks,31/08/2025,4\nSecretariat,Mair Hopkin,,5\n",
    )
    assert (status, err) == (0, ""), err
    assert out.splitlines() == [
        "members.csv: Skipped, because they have left: Siân Maddocks (row 2)",
        "members.csv: Columns not used: Plot",
        "members.csv: Used only to find who has left, and not saved: Date stepped down",
        "allotments: adopted",
    ]


@pytest.mark.parametrize(
    ("listed", "status", "reason"),
    [
        ("Mrs M Hopkin Chair\nMs S Maddocks Treasurer", 1, "No current member was found in this list"),
        ("Role,Name\nTop field,Vacant", 1, "No current member was found in this list"),
        ("Role,Name,Status\nTop field,Mair Hopkin,On leave", 1, "Row 2: check that Mair Hopkin holds this role now"),
        ("Top field,Mair Hopkin\n" * 7_000, 2, "up to 6,000 rows"),
    ],
    ids=["nobody", "vacant", "unclear", "long"],
)
def test_a_list_that_cannot_be_relied_on_is_refused(tmp_path, known, listed, status, reason):
    ended, out, err = adopt(tmp_path, known, listed)
    assert (ended, "adopted" in out) == (status, False)
    assert reason in err


@pytest.mark.parametrize("key", ["terms", "people", "earlier"])
def test_a_file_may_be_in_a_folder_with_a_long_name(tmp_path, known, key):
    folder = tmp_path / "Shared documents" / "Governance and committees of the allotment society" / "Papers for 2026-27"
    folder.mkdir(parents=True)
    terms = OWN.with_name("allotments.yaml")
    name, content = {
        "terms": ("terms.yaml", terms.read_bytes()),
        "people": ("members.csv", b"Name,Role\nMair Hopkin,Secretariat\n"),
        "earlier": ("earlier.xlsx", save({"Decisions": [["Decision", "Date"], ["Buy a mower", "11 March 2020"]]})),
    }[key]
    (folder / name).write_bytes(content)
    path = str((folder / name).relative_to(tmp_path))
    change = {str(terms): path} if key == "terms" else {"    seats:": f"    {key}: {path}\n    seats:"}
    status, out, err = run(tmp_path, "adopt", own_file(tmp_path, **change), "--team", "T1", DATABASE_URL=known)
    assert (status, err) == (0, "")
    assert "allotments: adopted" in out.splitlines()
