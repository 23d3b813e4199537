"""Plain descriptions of random meetings: what happened, and what changed before it was written up.

Nothing here knows how a meeting is entered, or what the rules make of it. Members are named by their seats.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta
from random import Random
from zoneinfo import ZoneInfo

from tests.model.counting import CLUSTER, COMMITTEES, PMG, Committee

ZONE = ZoneInfo("Europe/London")
STARTS = (
    datetime(2027, 3, 11, 14, 0, tzinfo=ZONE),
    datetime(2027, 3, 25, 10, 0, tzinfo=ZONE),
    datetime(2027, 3, 31, 19, 0, tzinfo=ZONE),
    datetime(2027, 3, 31, 23, 30, tzinfo=ZONE),
    datetime(2027, 4, 1, 9, 0, tzinfo=ZONE),
)
"""The financial year ends on 31 March. The meeting at 11:30pm runs into the next one."""
DELAYS = (timedelta(hours=16), timedelta(days=2), timedelta(days=9), timedelta(days=40))
SUBJECTS = ("Flu clinics", "Car parking", "Interpreters", "Winter rota", "Diabetes screening")
ANSWERS = ("for", "for", "for", "for", "for", "for", "against", "abstain")


@dataclass(frozen=True, kw_only=True)
class Motion:
    """A motion, with who arrived and left just before it. `hands` is None if it was agreed by consensus."""

    subject: str
    pounds: int
    hands: dict[str, str] | None
    """Each seat's answer, which applies only if someone could vote for that seat."""
    arrivals: tuple[str, ...]
    leavers: tuple[str, ...]
    withdrawn: str = ""
    """A member who declared an interest in it, and left the room."""
    text: str = ""


@dataclass(frozen=True, kw_only=True)
class Proxy:
    giver: str
    holder: str
    instruction: str | None


@dataclass(frozen=True, kw_only=True)
class Ratification:
    """The meeting's answer on spending that was carried between meetings."""

    pounds: int
    ratified: bool


@dataclass(frozen=True, kw_only=True)
class Meeting:
    committee: Committee
    starts: datetime
    present: tuple[str, ...]
    """The members who were there at the start. The Chair is one, and stays to the end."""
    deputised: tuple[str, ...]
    proxies: tuple[Proxy, ...]
    """Deputies and proxies are arranged for the day of the meeting only."""
    ratification: Ratification | None
    motions: tuple[Motion, ...]
    chaired_by: str = ""
    """The member who chaired in place of the Chair, if any."""
    named: tuple[str, ...] = ()
    """Seats that had a deputy named, if those are more than `deputised`."""


@dataclass(frozen=True, kw_only=True)
class Gap:
    """The time from a meeting to its write-up, and what changed just before the write-up."""

    delay: timedelta
    replaced: str | None = None
    """A seat that got a new member."""
    has_new_terms: bool = False


def make_meeting(seed: int) -> Meeting:
    """Describe a random meeting. Consecutive seeds take the supplied committees in turn."""
    random = Random(f"meeting {seed}")
    committee = list(COMMITTEES.values())[seed % len(COMMITTEES)]
    others = [seat for seat in committee.seats if seat != committee.chair]
    away = random.sample(others, random.randint(0, len(others) // 2))
    present = [seat for seat in others if seat not in away]
    deputised = tuple(away.pop() for _ in range(random.randint(0, min(2, len(away)))))
    is_cluster = committee is CLUSTER
    holders = random.sample(present, random.randint(0, min(2, len(away)))) if is_cluster else []
    proxies = tuple(
        Proxy(giver=away.pop(), holder=holder, instruction=random.choice((None, "for", "against")))
        for holder in holders
    )
    ratification = Ratification(pounds=random.randrange(500, 9000), ratified=random.random() < 0.8)
    return Meeting(
        committee=committee,
        starts=random.choice(STARTS),
        present=(committee.chair, *present),
        deputised=deputised,
        proxies=proxies,
        ratification=ratification if is_cluster and random.random() < 0.6 else None,
        motions=_make_motions(random, committee, present, away),
    )


def _make_motions(random: Random, committee: Committee, present: list[str], away: list[str]) -> tuple[Motion, ...]:
    motions, staying, expected = [], list(present), list(away)
    for subject in random.sample(SUBJECTS, random.randint(1, 4)):
        leavers = (staying.pop(random.randrange(len(staying))),) if staying and random.random() < 0.3 else ()
        arrivals = (expected.pop(),) if expected and random.random() < 0.4 else ()
        staying += arrivals
        is_consensus = committee is not PMG and random.random() < 0.4  # Its terms have no consensus clause.
        motions.append(
            Motion(
                subject=subject,
                pounds=random.randrange(100, 9000) if committee is CLUSTER and random.random() < 0.6 else 0,
                hands=None if is_consensus else {seat: random.choice(ANSWERS) for seat in committee.seats},
                arrivals=arrivals,
                leavers=leavers,
            )
        )
    return tuple(motions)


def make_gap(seed: int, meeting: Meeting) -> Gap:
    """Describe a random gap. It always ends on a later day."""
    random = Random(f"gap {seed}")
    delay = random.choice(DELAYS)
    seats = [seat for seat in meeting.committee.seats if seat != meeting.committee.chair]
    replaced = random.choice(seats) if random.random() < 0.5 else None
    return Gap(delay=delay, replaced=replaced, has_new_terms=random.random() < 0.4)
