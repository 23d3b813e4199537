"""Plain descriptions of who came to a meeting and how they voted. Nothing here uses Quorate."""

from dataclasses import dataclass, field, replace
from random import Random
from typing import Literal

from tests.model.counting import ABSTAIN, AGAINST, CLUSTER, COMMITTEES, FOR, PCPG, PCPG_QUORUM, PMG, Committee

MEMBERS = (
    "Alun", "Bethan", "Carys", "Dafydd", "Elin", "Ffion", "Gareth", "Huw", "Iestyn", "Jac", "Lowri", "Meirion", "Nia",
    "Owain", "Pryderi",
)  # fmt: skip
OUTSIDERS = ("Rhodri", "Sian")
SECRETARY, ATTENDEE, NEWCOMER = "Tomos", "Wyn", "Ynyr"
PEOPLE = (*MEMBERS, *OUTSIDERS, SECRETARY, ATTENDEE, NEWCOMER)
CLUSTER_LEADS = ("cluster-lead-north", "cluster-lead-south", "cluster-lead-west")
ATTENDEE_PLACES = {"cluster": "finance", "pcpg": "housing"}
PMG_COLLEAGUES = {"ccg-chief-finance-officer": "director-of-quality", "council-chief-executive": "council-s151-officer"}
"""For each voting member, an officer of the same partner who has no vote."""


@dataclass(frozen=True, kw_only=True)
class Deputy:
    person: str
    seat: str
    status: Literal["named", "confirmed", "denied", "silent"]
    """Unless the member named them beforehand, the secretary adds them, and this is the member's answer."""
    member_arrives: Literal["", "before", "after"] = ""
    """Whether the member comes after all and takes over, before the two votes or after them."""


@dataclass(frozen=True, kw_only=True)
class Proxy:
    seat: str
    holder: str
    choice: str


@dataclass(frozen=True, kw_only=True)
class Change:
    """A change of membership in `seat`.

    - moved: before the meeting its member leaves, and the member in `source` gives up that role for this one.
    - backdated: it is vacant, and after the close a newcomer is appointed from the day before the meeting.
    - replaced: a newcomer takes it two days after the meeting, which is before any write-up.
    """

    kind: Literal["moved", "backdated", "replaced"]
    seat: str
    source: str = ""


@dataclass(frozen=True, kw_only=True)
class Room:
    """A meeting at which the same hands are raised on a ratification and on a motion."""

    committee: Committee
    members: dict[str, str]
    """Who holds each seat on the day."""
    present: frozenset[str]
    """Those who are there from the start in their own right, whether or not they are members."""
    apologies: frozenset[str]
    chair: str
    is_late: bool
    change: Change | None
    deputies: tuple[Deputy, ...] = ()
    proxy: Proxy | None = None
    ruled_out: str = ""
    """A member who must withdraw from both votes. The rulings come before any change of role."""
    hands: dict[str, str] = field(default_factory=dict)
    """How each person votes if they can."""
    casting_vote: str = FOR
    answers_early: bool = False
    """The member answers for an added deputy after the votes but before the close, instead of days later."""

    @property
    def added(self) -> Deputy | None:
        return next((deputy for deputy in self.deputies if deputy.status != "named"), None)

    @property
    def is_denied(self) -> bool:
        return any(deputy.status == "denied" for deputy in self.deputies)


def map_founders(committee: Committee) -> dict[str, str]:
    """Return the first member in each seat. The planning group has three Cluster Leads."""
    seats = [own for seat in committee.seats for own in (CLUSTER_LEADS if seat == "cluster-lead" else (seat,))]
    return dict(zip(seats, MEMBERS, strict=False))


def list_voting_seats(committee: Committee) -> list[str]:
    return [seat for seat in map_founders(committee) if seat in (*committee.voters, *CLUSTER_LEADS)]


def make_room(seed: int) -> Room:
    """Describe a random meeting. Consecutive seeds take the three committees in turn."""
    random = Random(f"room {seed}")
    committee = list(COMMITTEES.values())[seed % len(COMMITTEES)]
    room = _add_deputies(random, _choose_attendance(random, committee))
    if committee is CLUSTER:
        room = _add_proxy(random, room)
    if committee is PMG and room.members[PMG.vice_chair] in room.present and random.random() < 0.5:
        room = replace(room, chair=room.members[PMG.vice_chair])
    support = random.choice((0.5, 0.5, 0.8) if committee is PCPG else (0.7, 0.9, 1))
    hands = {who: FOR if random.random() < support else random.choice((AGAINST, AGAINST, ABSTAIN)) for who in PEOPLE}
    return replace(
        room,
        ruled_out=_choose_ruled_out(random, room),
        hands=hands,
        casting_vote=random.choice((FOR, AGAINST)),
        answers_early=random.random() < 0.3,
    )


def _choose_attendance(random: Random, committee: Committee) -> Room:
    """Many meetings are at or just above the quorum, so that one person matters."""
    members, change = map_founders(committee), _choose_change(random, committee)
    if change and change.kind == "moved":
        members[change.seat] = members.pop(change.source)
    elif change and change.kind == "backdated":
        del members[change.seat]
    needed = [members[seat] for seat in (committee.chair, *(PMG.voters if committee is PMG else ()))]
    others = [person for person in members.values() if person not in needed]
    quorum = {"cluster": 6, "pcpg": PCPG_QUORUM, "pmg": len(needed)}[committee.name]
    size = min(len(members), quorum + random.choice((0, 1, 1, 2, 3, 4, 6, 8)))
    present = {*needed, *random.sample(others, size - len(needed))}
    apologies = {person for person in others if person not in present and random.random() < 0.5}
    (present if random.random() < 0.7 else apologies).add(SECRETARY)
    if committee.name in ATTENDEE_PLACES and random.random() < 0.6:
        present.add(ATTENDEE)
    return Room(
        committee=committee,
        members=members,
        present=frozenset(present),
        apologies=frozenset(apologies),
        chair=members[committee.chair],
        is_late=SECRETARY not in present or random.random() < 0.4,
        change=change,
    )


def _choose_change(random: Random, committee: Committee) -> Change | None:
    fixed = (committee.chair, committee.vice_chair, *PMG.voters)
    seat, source = random.sample([seat for seat in map_founders(committee) if seat not in fixed], 2)
    kind = random.choice(("moved", "backdated", "replaced", None, None))
    return kind and Change(kind=kind, seat=seat, source=source if kind == "moved" else "")


def _add_deputies(random: Random, room: Room) -> Room:
    """Have up to two of the voters send apologies. One has named a deputy, and the secretary adds the other's."""
    fixed = (room.committee.chair, room.change and room.change.seat)
    seats = [seat for seat in list_voting_seats(room.committee) if room.members.get(seat) in room.present]
    seats = [seat for seat in seats if seat not in fixed]
    random.shuffle(seats)
    statuses, deputies = ("named", random.choice(("confirmed", "denied", "silent"))), []
    for seat, outsider, status in zip(seats, OUTSIDERS, statuses, strict=False):
        if random.random() < 0.35:
            continue
        regular = room.members.get(PMG_COLLEAGUES[seat]) if room.committee is PMG else ATTENDEE
        is_free = regular in room.present and all(deputy.person != regular for deputy in deputies)
        person = regular if is_free and random.random() < 0.5 else outsider
        arrives = random.choice(("", "", "", "", "before", "after"))
        deputies.append(Deputy(person=person, seat=seat, status=status, member_arrives=arrives))
    away = {room.members[deputy.seat] for deputy in deputies}
    return replace(room, deputies=tuple(deputies), present=room.present - away, apologies=room.apologies | away)


def _add_proxy(random: Random, room: Room) -> Room:
    """A member who lodged votes may be the one whose deputy is added."""
    named = {deputy.seat for deputy in room.deputies if deputy.status == "named"}
    seats = [seat for seat, person in room.members.items() if person in room.apologies and seat not in named]
    if not seats or random.random() < 0.4:
        return room
    proxy = Proxy(seat=random.choice(seats), holder=room.chair, choice=random.choice((FOR, AGAINST)))
    return replace(room, proxy=proxy)


def _choose_ruled_out(random: Random, room: Room) -> str:
    """Prefer the member who changes role. The partnership has no voter to spare."""
    voters = [room.members.get(seat) for seat in list_voting_seats(room.committee)]
    voters = [person for person in voters if person in room.present and person != room.chair]
    if room.committee is PMG or not voters or random.random() < 0.6:
        return ""
    mover = room.members[room.change.seat] if room.change and room.change.kind == "moved" else ""
    return mover if mover in voters else random.choice(voters)
