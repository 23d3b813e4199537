"""A planning group's and a partnership's own lists of members, and what their terms make of them."""

from __future__ import annotations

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
