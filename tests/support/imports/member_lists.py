"""A planning group's and a partnership's own lists of members, and what their terms make of them."""

BOARD, COUNCIL, CLUSTERS = "Teifi University Health Board", "Teifi County Council", "Teifi Clusters"
# Each row has an organisation, a title, a name, and the organisation whose vote the member shares under section 6.
PLANNING_GROUP = [
    ("TBC", "Executive Sponsor", "Alun Tudor", None),
    (COUNCIL, "Director of Social Services and Housing", "Eleri Watkins (Vice Chair)", COUNCIL),
    ("", "Integrated Team Manager", "Jo Kemp", COUNCIL),
    (BOARD, "County Director", "Nia Rees (Chair)", BOARD),
    ("", "Director of Planning", "Ceri Lake", BOARD),
    ("", "Assistant Director, Primary Care", "Dev Shah", BOARD),
    (CLUSTERS, "North Cluster Lead", "Dr Eve Marsh", CLUSTERS),
    ("", "South Cluster Lead", "Fay Dunn", CLUSTERS),
    ("Public Health Wales", "Consultant in Public Health", "Guto Wyn", "Public Health Wales"),
    ("HB / LA", "Senior Community Nurse", "Hana Ito", None),
    ("Teifi Voluntary Action", "Chief Officer", "Ian Frost", "Teifi Voluntary Action"),
    ("Llais", "Regional Director", "Kit Lowe", "Llais"),
    ("West Wales RPB", "Head of Partnerships", "Lyn Page", "West Wales RPB"),
]
PLANNING_ROWS = [
    ("Organisation", "Role", "Named Representative"),
    *(row[:3] for row in PLANNING_GROUP),
    ("In Attendance", "", ""),
    (COUNCIL, "Head of Adult Care", "Max Ford"),
]
PLANNING_TABLE = "\n".join(map("\t".join, PLANNING_ROWS))

ICB, CITY = "NHS Wessex ICB", "Solent City Council"
# Each row has a name, a title, an organisation, and the words of clause 1.1.
PARTNERSHIP = [
    ("Priya Nair", "Place Director", ICB, "non-voting - alternate Chair"),
    ("Tunde Bakare", "Chief Finance Officer", ICB, "voting"),
    ("Ruth Adler", "Chief Executive", CITY, "voting - alternate Chair"),
    ("Owen Pike", "Section 151 Officer", CITY, "non-voting"),
    ("Sam Okoro", "Better Care Programme Director", "ICB/Council", "non-voting"),
    ("Una Bright", "Director of Quality", ICB, "non-voting"),
    ("Val Hurst", "Deputy Director, Adult Social Care", CITY, "non voting"),
]
PARTNERSHIP_LINES = "\n".join("{} – {}, {} ({})".format(*row) for row in PARTNERSHIP)


def strip_name(written: str) -> str:
    return written.partition(" (")[0].removeprefix("Dr ")


NAMES = [*(strip_name(row[2]) for row in PLANNING_GROUP), "Max Ford", *(row[0] for row in PARTNERSHIP)]
TICKS = {
    "pcpg": {
        "organisations": list(dict.fromkeys(home for *_, home in PLANNING_GROUP if home)),
        "members": ["Alun", "Hana"],
        "attends": ["Max"],
    },
    "pmg": {"organisations": [ICB, CITY], "members": ["Priya", "Owen", "Sam", "Una", "Val"], "left_out": ["April"]},
}
"""The organisations that the secretary names, and the people whom she does not tick."""
_HOMES = {strip_name(name).lower(): home for *_, name, home in PLANNING_GROUP}


def choose_answer(field: str, question: str, labels: dict[str, str]) -> str | None:
    """Return the secretary's answer to a question about one of these lists. `labels` has the text of each choice."""
    about, question = field.partition(".")[0], question.lower()
    if about == "organisation":
        wanted = next((home for name, home in _HOMES.items() if name in question), None) or "none"
    elif about == "lead":
        wanted = list(labels.values())[-1 if "cluster" in question else 0]
    else:
        wanted = {"partner-ccg": "Wessex", "partner-council": "Council"}.get(about, "?")
    return next((choice for choice, label in labels.items() if wanted.lower() in label.lower()), None)
