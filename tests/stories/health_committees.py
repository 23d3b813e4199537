"""The three health models as real committees have them.

Each has its own names, a vacancy, two people from one profession, someone with two roles and someone outside Slack.
"""

from __future__ import annotations

from dataclasses import dataclass, field

CHAIR, OUTSIDER = "Nia Rees", "Olwen Pugh"


@dataclass(frozen=True, kw_only=True)
class Committee:
    name: str
    details: dict[str, str] = field(default_factory=dict)
    renamed: dict[str, str]
    """What the secretary replaces under Members."""
    people: list[tuple[str, str]]
    votes: dict[str, list[str]]
    """How those in Slack vote on some spending."""
    results: dict[str, tuple[str, str]]
    """The result and its figures, by the vote of the member outside Slack."""


# Clause 3.2.4: spending needs "no less than 75% of members". There are 11 people, so 8 are too few and 9 are enough.
CLUSTER = Committee(
    name="North Powys Cluster",
    renamed={
        "General Practice": "2 x General Practice",
        "Third Sector representative": "PAVO representative",
    },
    people=[
        ("Cluster Lead", CHAIR),
        ("GP Collaborative Lead", CHAIR),
        ("GP Collaborative Lead", "Alun Tudor"),
        ("Pharmacy Lead", "Beth Cole"),
        ("Dental Lead", OUTSIDER),
        ("Optometry Lead", "Vacant"),
        ("Nursing Lead", "Ceri Lake"),
        ("AHP Lead", "Dev Shah"),
        ("PAVO representative", "Eve Marsh"),
        ("Mental Health representative", "Fay Dunn"),
        ("Medicines Management", "Guto Wyn"),
        ("Senior Manager", "Hana Ito"),
        ("Cluster Development Manager", "Ian Frost"),
        ("Authorised signatory", "Jo Kemp"),
    ],
    votes={
        "for": [CHAIR, "Alun Tudor", "Beth Cole", "Ceri Lake", "Dev Shah", "Eve Marsh", "Fay Dunn", "Guto Wyn"],
        "against": ["Hana Ito", "Ian Frost"],
    },
    results={"Against": ("Not carried", "8 for, 3 against (9 needed)"), "For": ("Carried", "9 for, 2 against")},
)

# Clause 6: "Each core organisation will hold one equal vote." The Health Board's three directors and the two Cluster
# Leads make two votes for. The council and Public Health Wales are against, so the third sector decides.
PLANNING_GROUP = Committee(
    name="Powys Planning Group",
    details={
        "fill.cluster_leads": "North Powys\nSouth Powys",
        "fill.executive_sponsor_organisation": "health-board",
        "fill.chair": "county-director",
        "fill.vice_chair": "director-of-social-services",
        "fill.quorum": "6",
    },
    renamed={
        "Health Board": "Powys Teaching Health Board",
        "Local Authority": "Powys County Council",
        "Third Sector": "PAVO",
        "Community Health Council": "Llais",
    },
    people=[
        ("Executive Sponsor", "Alun Tudor"),
        ("Director of Public Health", "Alun Tudor"),
        ("Director of Social Services", "Beth Cole"),
        ("County Director", CHAIR),
        ("Director of Planning", "Ceri Lake"),
        ("Director of Primary and Community Care", "Dev Shah"),
        ("North Powys Cluster Lead", "Eve Marsh"),
        ("South Powys Cluster Lead", "Fay Dunn"),
        ("Senior Community Nurse", "Guto Wyn"),
        ("Senior AHP Lead", "Hana Ito"),
        ("Integrated Team Leader", "Jo Kemp"),
        ("Chief Officer CVC", OUTSIDER),
        ("CHC Representative", "Vacant"),
        ("Head of Partnerships", "Ian Frost"),
    ],
    votes={
        "for": ["Ceri Lake", "Dev Shah", CHAIR, "Eve Marsh", "Fay Dunn"],
        "against": ["Alun Tudor", "Beth Cole"],
        "abstain": ["Ian Frost"],
    },
    results={"Against": ("Not carried", "2 for, 3 against"), "For": ("Carried", "3 for, 2 against")},
)

# Clause 4.3: decisions "shall be made unanimously", or else are "referred to the next meeting". Each partner has one
# voting member (clause 1.1), and the council's also has a role without a vote.
PARTNERSHIP = Committee(
    name="Powys Partnership",
    renamed={
        "Clinical Commissioning Group": "Powys Teaching Health Board",
        "City Council": "Powys County Council",
        "CCG": "Health Board",
        "Deputy Director": "2 x Deputy Director",
    },
    people=[
        ("Health Board Chief Operating Officer", "Alun Tudor"),
        ("Chief Finance Officer", OUTSIDER),
        ("s151 Officer", CHAIR),
        ("Council Chief Executive", CHAIR),
        ("Director of Better Care Programme", "Vacant"),
        ("Director of Quality and Commissioning", "Beth Cole"),
        ("Deputy Director of Adult Social Care", "Ceri Lake"),
        ("Deputy Director of Adult Social Care", "Dev Shah"),
    ],
    votes={"for": [CHAIR]},
    results={"Against": ("Referred", "1 for, 1 against"), "For": ("Carried", "2 for, 0 against")},
)

COMMITTEES = {"cluster": CLUSTER, "pcpg": PLANNING_GROUP, "pmg": PARTNERSHIP}
