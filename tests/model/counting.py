"""How the three shipped committees count one vote, written from their terms of reference and not from Quorate."""

from dataclasses import dataclass, field
from fractions import Fraction
from math import ceil

FOR, AGAINST, ABSTAIN = "for", "against", "abstain"

CLUSTER_SEATS = (
    "lead", "gp", "pharmacy", "dental", "optometry", "nursing", "ahp", "third-sector", "mental-health", "medicines",
    "senior-manager", "development-manager",
)  # fmt: skip
PCPG_ORGANISATIONS = (
    ("director-of-social-services",),
    ("county-director", "director-of-planning", "director-of-primary-care"),
    ("cluster-lead",),
    ("director-of-public-health",),
    ("cvc-chief-officer",),
    ("chc-representative",),
    ("head-of-partnerships",),
)
"""The seats of each organisation that has a vote, with its voting lead first."""
PCPG_VOTERS = tuple(seat for seats in PCPG_ORGANISATIONS for seat in seats)
PCPG_QUORUM = 7
PMG_VOTERS = ("ccg-chief-finance-officer", "council-chief-executive")
PMG_OFFICERS = (
    "chief-operating-officer", "council-s151-officer", "director-of-better-care", "director-of-quality",
    "deputy-director-of-social-care",
)  # fmt: skip
PMG_PARTNERS = dict(zip(PMG_VOTERS, ("ccg", "council"), strict=True))
"""The partner for which each voting member votes."""
PMG_EMPLOYERS = {seat: (partner,) for seat, partner in PMG_PARTNERS.items()} | {
    "chief-operating-officer": ("ccg", "council"),
    "council-s151-officer": ("council",),
    "director-of-better-care": ("ccg", "council"),
    "director-of-quality": ("ccg",),
    "deputy-director-of-social-care": ("council",),
}


@dataclass(frozen=True)
class Committee:
    name: str
    seats: tuple[str, ...]
    voters: tuple[str, ...]
    chair: str
    vice_chair: str | None = None


CLUSTER = Committee("cluster", CLUSTER_SEATS, CLUSTER_SEATS, "lead")
PCPG = Committee(
    "pcpg",
    (*PCPG_VOTERS, "executive-sponsor", "senior-nurse", "senior-ahp", "team-leader"),
    PCPG_VOTERS,
    "director-of-public-health",
    "county-director",
)
PMG = Committee("pmg", (*PMG_VOTERS, *PMG_OFFICERS), PMG_VOTERS, "chief-operating-officer", "council-chief-executive")
COMMITTEES = {committee.name: committee for committee in (CLUSTER, PCPG, PMG)}


@dataclass
class Roll:
    """The facts of one count, by seat. A recused seat's presence and vote are ignored."""

    in_post: set[str]
    present: set[str]
    votes: dict[str, str] = field(default_factory=dict)
    proxies: dict[str, str] = field(default_factory=dict)
    recused: set[str] = field(default_factory=set)
    without_authority: set[str] = field(default_factory=set)
    has_stand_in: bool = False
    """A member is in the chair for the cluster's Lead (cluster 2.1), or voted as her nominee (3.1.1)."""


@dataclass(frozen=True)
class Count:
    result: str
    in_favour: int = 0
    against: int = 0
    abstaining: int = 0
    needed: int | None = None
    base: int | None = None


def is_quorate(committee: Committee, roll: Roll) -> bool:
    present = (roll.present & roll.in_post) - roll.recused
    if committee is CLUSTER:  # 3.1.1. A recusal does not lower the number needed.
        return 2 * len(present) >= len(roll.in_post) and ("lead" in present or roll.has_stand_in)
    if committee is PCPG:  # 6
        return len(present) >= PCPG_QUORUM
    return present >= set(PMG_VOTERS)  # 4.2


def list_votes(committee: Committee, roll: Roll) -> list[str]:
    """List the votes that count: one for each seat, or in the planning group one for each organisation."""
    proxies = {seat: choice for seat, choice in roll.proxies.items() if seat not in roll.present}
    entitled = (set(committee.voters) & roll.in_post) - roll.recused
    votes = {seat: choice for seat, choice in (proxies | roll.votes).items() if seat in entitled}
    if committee is not PCPG:
        return list(votes.values())
    counted = []
    for lead, *colleagues in PCPG_ORGANISATIONS:
        choices = {votes[lead]} if lead in votes else {votes[seat] for seat in colleagues if seat in votes}
        if len(choices) == 1:
            counted.extend(choices)
    return counted


def count_consensus(committee: Committee, roll: Roll, objectors: set[str]) -> Count:
    if not is_quorate(committee, roll):
        return Count("inquorate")
    has_objection = objectors - roll.recused or AGAINST in list_votes(committee, roll)
    return Count("no-consensus" if has_objection else "carried")


def count_vote(committee: Committee, roll: Roll, *, is_spending: bool = False, attempt: int = 1) -> Count:
    votes = list_votes(committee, roll)
    in_favour, against = votes.count(FOR), votes.count(AGAINST)
    if committee is CLUSTER:  # 3.2.4
        base = len(roll.in_post - roll.recused)
        needed = ceil(Fraction(3, 4) * base) if is_spending else base // 2 + 1
        result = "carried" if in_favour >= needed else "lost"
    elif committee is PCPG:  # 6
        base = in_favour + against
        needed = base // 2 + 1
        result = "carried" if in_favour >= needed else "tied" if in_favour == against > 0 else "lost"
    else:
        base = needed = len(PMG_VOTERS)
        result = _judge_unanimity(roll, in_favour, against, attempt)
    if not is_quorate(committee, roll):
        result = "inquorate"
    return Count(result, in_favour, against, votes.count(ABSTAIN), needed, base)


def _judge_unanimity(roll: Roll, in_favour: int, against: int, attempt: int) -> str:
    if roll.without_authority & set(PMG_VOTERS):  # 5.2
        return "deferred"
    if in_favour == len(PMG_VOTERS):
        return "carried"
    if against == len(PMG_VOTERS):
        return "lost"
    return "referred" if attempt == 1 else "disputed"  # 4.3
