"""The three health models as real committees have them.

Each has its own names, a vacancy, two people from one profession, someone with two roles and someone outside Slack.
"""

from dataclasses import dataclass, field

CHAIR, OUTSIDER = "Nia Rees", "Olwen Pugh"
BOARD, COUNCIL = "Powys Teaching Health Board", "Powys County Council"


@dataclass(frozen=True, kw_only=True)
class Committee:
    name: str
    details: dict[str, str] = field(default_factory=dict)
    renamed: dict[str, str] = field(default_factory=dict)
    """What the secretary replaces under Members."""
    people: list[tuple[str, str]]
    ticks: dict[str, list[str]]
    """The organisations that the secretary names, and the rows that she does not tick."""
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
    ticks={"attends": ["Jo Kemp"]},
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
    details={"fill.quorum": "6"},
    people=[
        (f"County Director (Chair), {BOARD}", CHAIR),
        (f"Executive Sponsor, {BOARD}", "Alun Tudor"),
        ("Director of Public Health, Public Health Wales", "Alun Tudor"),
        (f"Director of Social Services (Vice Chair), {COUNCIL}", "Beth Cole"),
        (f"Director of Planning, {BOARD}", "Ceri Lake"),
        (f"Director of Primary and Community Care, {BOARD}", "Dev Shah"),
        ("Cluster Lead, North Powys Cluster", "Eve Marsh"),
        ("Cluster Lead, South Powys Cluster", "Fay Dunn"),
        ("Senior Community Nurse, HB / LA", "Guto Wyn"),
        ("Senior AHP Lead, HB / LA", "Hana Ito"),
        ("Integrated Team Leader, HB / LA", "Jo Kemp"),
        ("Chief Officer, PAVO", OUTSIDER),
        ("Representative, Llais", "Vacant"),
        ("Head of Partnerships, Powys RPB", "Ian Frost"),
    ],
    ticks={
        "organisations": [BOARD, COUNCIL, "Public Health Wales", "Clusters", "PAVO", "Llais", "Powys RPB"],
        "members": ["HB / LA"],
    },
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
    people=[
        (f"Chief Operating Officer, {BOARD} / {COUNCIL} (non-voting - alternate Chair)", "Alun Tudor"),
        (f"Chief Finance Officer, {BOARD} (voting)", OUTSIDER),
        (f"s151 Officer, {COUNCIL}", CHAIR),
        (f"Chief Executive, {COUNCIL} (voting - alternate Chair)", CHAIR),
        ("Director of Better Care Programme", "Vacant"),
        (f"Director of Quality and Commissioning, {BOARD}", "Beth Cole"),
        (f"Deputy Director of Adult Social Care, {COUNCIL}", "Ceri Lake"),
        (f"Deputy Director of Adult Social Care, {COUNCIL}", "Dev Shah"),
    ],
    ticks={"organisations": [BOARD, COUNCIL], "members": ["Alun Tudor", "s151", "Director of"]},
    votes={"for": [CHAIR]},
    results={"Against": ("Referred", "1 for, 1 against"), "For": ("Carried", "2 for, 0 against")},
)

COMMITTEES = {"cluster": CLUSTER, "pcpg": PLANNING_GROUP, "pmg": PARTNERSHIP}
