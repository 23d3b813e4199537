from tests.support.docs.pages import ROOT, text_of

PAGE, REFERENCE = ROOT / "docs/terms/phrases.md", ROOT / "docs/terms/keys.md"
SEATS = ["chair", *(f"member-{n}" for n in range(2, 10))]
MAJORITY = {"count": "for", "more_than": "1/2", "of": "votes_cast"}


def committee(vote=MAJORITY, quorum=None):
    """Nine members: the first five of different organisations, the first two of them founders."""
    seats = [
        {
            "id": seat,
            "title": seat,
            "organisations": [f"o{n % 5}"],
            "classes": ["core", "founder"] if n < 2 else ["core"],
        }
        for n, seat in enumerate(SEATS)
    ]
    return {
        "id": "nine",
        "title": "Nine",
        "time_zone": "Europe/London",
        "holidays": "England",
        "organisations": [{"id": f"o{n}", "title": f"O{n}"} for n in range(5)],
        "seats": seats,
        "offices": [{"office": "chair", "seat": "chair"}],
        "quorum": {"to_meet": {"clause": "1", "rule": quorum}} if quorum else {"none": {"clause": "1"}},
        "classes": [{"id": "one", "title": "One", "financial": False, "vote": {"clause": "1", "rule": vote}}],
        "channels": {name: {"allowed": True, "opened_by": ["member"]} for name in ("meeting", "remote")},
        "meetings": {"kinds": {"ordinary": {"called_by": ["chair"]}}},
    }


def rows(heading, page=PAGE):
    """The rows of the table under a heading: what stands in each cell."""
    section = text_of(page).partition(f"## {heading}\n")[2].partition("\n## ")[0]
    found = [line.strip("| ").split(" | ") for line in section.splitlines() if line.startswith("| ")]
    return found[1:]
