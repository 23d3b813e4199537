"""The terms and members of the sample committees. Every name is invented."""

from pathlib import Path

from bot.terms.reading import read_terms_data
from tests.support.services.world import without_yearly_items

SMALL = read_terms_data("small.yaml", Path(__file__).parent)
SMALL_SEATS = ("chair", "vice-chair", *(f"member-{number}" for number in range(1, 8)))
CLUSTER, PCPG = (without_yearly_items(read_terms_data(model)) for model in ("cluster", "pcpg"))
CLUSTER_SEATS = (
    *("lead", "gp", "pharmacy", "dental", "optometry", "nursing", "ahp", "third-sector", "mental-health"),
    *("medicines", "senior-manager", "development-manager"),
)
CLUSTER_FILL = {
    "cluster_name": "Sampleton",
    "members": 12,
    "quorum": 4,
    "majority": 7,
    "three_quarters": 9,
    "agreed_on": "2026-10-14",
    "review_on": "2027-10-14",
}
PCPG_SEATS = (
    *("director-of-public-health", "county-director", "director-of-social-services", "director-of-planning"),
    *("director-of-primary-care", "cvc-chief-officer", "chc-representative", "head-of-partnerships"),
    *("executive-sponsor", "senior-nurse", "senior-ahp", "cluster-lead", "team-leader"),
)
PCPG_FILL = {
    "county": "Sampleshire",
    "health_board": "Sample Health Board",
    "clusters": "Sampleton",
    "regional_partnership_board": "Sample Partnership Board",
    "local_authority_departments": "Housing",
    "delegated_budgets": "Appendix 1",
    "executive_sponsor_organisation": "none",
    "quorum": 7,
    "chair": PCPG_SEATS[0],
    "vice_chair": PCPG_SEATS[1],
    "meeting_day": "Wednesday",
    "secretariat": "Democratic Services",
    "reports_to": "Sample Council",
}
NAMES = (
    *("Ann Sample", "Ben Example", "Cat Specimen", "Dan Placeholder", "Eve Template", "Fay Model", "Gus Pattern"),
    *("Hal Instance", "Ivy Draft", "Jon Mockup", "Kit Standin", "Lyn Demo", "Max Testcase"),
)
ANN, BEN, CAT, DAN, EVE, FAY, GUS, HAL, IVY, JON, KIT, LYN, MAX = NAMES


def fill_seats(seats: tuple[str, ...]) -> dict[str, str]:
    return dict(zip(seats, NAMES, strict=False))
