"""Plain descriptions of random agendas: each item's interests, proxy votes, confidentiality, motions and outcome."""

from dataclasses import dataclass, field, replace
from random import Random

from tests.model.counting import CLUSTER, PMG
from tests.write_ups.description import ANSWERS, SUBJECTS, Gap, Meeting, Motion, make_gap, make_meeting
from tests.write_ups.slips import fill_room, vote_by_organisation

PURCHASES = ("laptops", "leaflets", "signage", "fridges", "bicycles", "uniforms")
PURCHASES += ("scanners", "ramps", "badges", "lockers", "headsets", "blinds")


@dataclass(frozen=True, kw_only=True)
class Business:
    """An agenda item. Its `subject`, like that of a motion, identifies it in comparisons and is never entered."""

    subject: str
    title: str
    motions: tuple[Motion, ...] = ()
    withdrawn: str = ""
    """A member who declares an interest before the meeting, and must withdraw."""
    proxy_votes: dict[str, str] = field(default_factory=dict)
    """The vote that each absent member lodges."""
    is_confidential: bool = False
    is_deferred: bool = False


@dataclass(frozen=True, kw_only=True)
class Story:
    meeting: Meeting
    """Who came, and any ratification. The motions are in `business`."""
    business: tuple[Business, ...]
    proxy_holders: dict[str, str]
    """The holder for each member who lodges proxy votes."""
    is_in_notice: bool
    """Whether the agenda is pasted into the notice. Otherwise each item is added with the form."""
    gap: Gap | None
    """None if the meeting is entered live."""
    later: Business
    """New business that is added to the next agenda afterwards."""


def make_story(seed: int) -> Story:
    """Describe a random story, in which no two items or motions are related or worded alike."""
    random, meeting = Random(f"story {seed}"), fill_room(replace(make_meeting(seed), motions=()))
    holders = {proxy.giver: proxy.holder for proxy in meeting.proxies}
    if meeting.committee is CLUSTER and not holders:
        *present, giver = meeting.present
        holders = {giver: present[-1]}
        meeting = replace(meeting, present=tuple(present))
    purchases = random.sample(PURCHASES, len(PURCHASES))
    subjects = random.sample(SUBJECTS, random.randint(2, 4))
    return Story(
        meeting=replace(meeting, proxies=()),
        business=tuple(_make_business(random, meeting, subject, list(holders), purchases) for subject in subjects),
        proxy_holders=holders,
        is_in_notice=random.random() < 0.5,
        gap=Gap(delay=make_gap(seed, meeting).delay) if random.random() < 0.5 else None,
        later=Business(subject="Newsletter", title="Newsletter"),
    )


def _make_business(random: Random, meeting: Meeting, subject: str, givers: list[str], purchases: list[str]) -> Business:
    proxy_votes = {giver: random.choice(("for", "against", "abstain")) for giver in givers if random.random() < 0.7}
    is_deferred = random.random() < 0.2
    count = 0 if is_deferred else random.choice((1, 1, 2, 2, 3))
    motions = tuple(_make_motion(random, meeting, purchases.pop()) for _ in range(count))
    return Business(
        subject=subject,
        title=subject,
        motions=vote_by_organisation(replace(meeting, motions=motions)).motions,
        withdrawn=random.choice(meeting.present[1:]) if random.random() < 0.4 else "",
        proxy_votes=proxy_votes,
        is_confidential=random.random() < 0.3,
        is_deferred=is_deferred,
    )


def _make_motion(random: Random, meeting: Meeting, purchase: str) -> Motion:
    committee = meeting.committee
    is_consensus = committee is not PMG and random.random() < 0.3
    return Motion(
        subject=purchase,
        text=f"{purchase.capitalize()} approved.",
        pounds=random.randrange(100, 3000) if committee is CLUSTER and random.random() < 0.6 else 0,
        hands=None if is_consensus else {seat: random.choice(ANSWERS) for seat in committee.seats},
        arrivals=(),
        leavers=(),
    )
