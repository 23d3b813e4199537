"""What a story's people amount to under the terms of reference. The reference model does the arithmetic."""

from dataclasses import dataclass, replace

from tests.model.counting import FOR, PCPG_ORGANISATIONS, PMG, Roll, count_vote, is_quorate
from tests.write_ups.people.rooms import CLUSTER_LEADS, Room, list_voting_seats

ORGANISATIONS = {
    "director-of-social-services": "Local Authority",
    **dict.fromkeys(("county-director", "director-of-planning", "director-of-primary-care"), "Health Board"),
    **dict.fromkeys(CLUSTER_LEADS, "Clusters"),
    "director-of-public-health": "Public Health Wales",
    "cvc-chief-officer": "Third Sector",
    "chc-representative": "Community Health Council",
    "head-of-partnerships": "RPB Partnership Organisation",
    "ccg-chief-finance-officer": "Clinical Commissioning Group",
    "council-chief-executive": "City Council",
}
"""Whom each voting member of the planning group and the partnership represents."""


@dataclass(frozen=True, kw_only=True)
class Vote:
    is_quorate: bool
    is_tied: bool
    is_carried: bool
    figures: tuple[int, int, int]
    """The votes for, the votes against and the abstentions, without any casting vote."""
    present: int
    """How many count towards the quorum: members or, in the partnership, partners."""
    people: int
    """How many members or their deputies take part. Someone who is both counts once."""
    hands: dict[str, str]
    """The hand of each person in a voting seat."""
    counted: dict[str, str]
    """The votes that make up the figures, by person. A proxy vote is under the member who lodged it."""


def map_occupants(room: Room, *, has_added: bool = True, arrived: tuple[str, ...] = ("before",)) -> dict[str, str]:
    """Return who is in each seat, by default during the votes."""
    seats = {seat: person for seat, person in room.members.items() if person in room.present}
    for deputy in room.deputies:
        if deputy.member_arrives in arrived:
            seats[deputy.seat] = room.members[deputy.seat]
        elif has_added or deputy is not room.added:
            seats[deputy.seat] = deputy.person
    return seats


def count_present(room: Room, occupants: dict[str, str]) -> int:
    return len(occupants.keys() & PMG.voters) if room.committee is PMG else len(occupants)


def has_quorum(room: Room, occupants: dict[str, str]) -> bool:
    return is_quorate(room.committee, Roll(in_post=set(room.members), present=set(occupants)))


def count_hands(room: Room, *, has_added: bool = True) -> Vote:
    """Count the story's hands, with or without the deputy whom the secretary added."""
    occupants = {seat: who for seat, who in map_occupants(room, has_added=has_added).items() if who != room.ruled_out}
    # An instructed vote counts instead of a deputy's, who is still present for the quorum.
    proxy = room.proxy if room.proxy and occupants.get(room.proxy.seat) != room.members[room.proxy.seat] else None
    instructed = {proxy.seat: proxy.choice} if proxy else {}
    voting_seats = set(list_voting_seats(room.committee)) - instructed.keys()
    voters = {seat: who for seat, who in occupants.items() if seat in voting_seats}
    roll = Roll(
        in_post=set(room.members),
        present=set(occupants),
        votes={seat: room.hands[who] for seat, who in voters.items()} | instructed,
        recused={seat for seat, who in room.members.items() if who == room.ruled_out},
    )
    count = count_vote(room.committee, _merge_cluster_leads(roll))
    return Vote(
        is_quorate=count.result != "inquorate",
        is_tied=count.result == "tied",
        is_carried=count.result == "carried" or (count.result == "tied" and _is_cast_for(room, has_added=has_added)),
        figures=(count.in_favour, count.against, count.abstaining),
        present=count_present(room, occupants),
        people=len(set(occupants.values())),
        hands={who: room.hands[who] for who in voters.values()},
        counted={who: roll.votes[seat] for seat, who in voters.items() if _is_counted(seat, roll.votes)}
        | {room.members[seat]: choice for seat, choice in instructed.items()},
    )


def list_possible_votes(room: Room, *, is_answered: bool = True) -> list[Vote]:
    """Return the vote, or both versions of it while a member has not said whether they sent their deputy."""
    if room.added and (room.added.status == "silent" or not is_answered):
        return [count_hands(room), count_hands(room, has_added=False)]
    return [count_hands(room, has_added=not room.is_denied)]


def is_final(room: Room, business: str, *, is_answered: bool = True) -> bool:
    """Return whether it is carried whatever anyone has yet to say. A refusal to ratify never becomes a ratification."""
    is_refused = business == "ratification" and not count_hands(room).is_carried
    return not is_refused and all(vote.is_carried for vote in list_possible_votes(room, is_answered=is_answered))


def _is_counted(seat: str, votes: dict[str, str]) -> bool:
    """Return whether a hand agrees with its organisation's vote: the lead's or, without one, a unanimous one."""
    seats = next((seats for seats in (CLUSTER_LEADS, *PCPG_ORGANISATIONS) if seat in seats), (seat,))
    if seats is not CLUSTER_LEADS and seats[0] in votes:
        return votes[seat] == votes[seats[0]]
    return len({votes[own] for own in seats if own in votes}) == 1


def _merge_cluster_leads(roll: Roll) -> Roll:
    """The model has one Cluster Lead. Several share a vote, which counts only if they agree."""
    choices = {roll.votes[seat] for seat in CLUSTER_LEADS if seat in roll.votes}
    if len(choices) != 1:
        return roll
    return replace(roll, in_post=roll.in_post | {"cluster-lead"}, votes=roll.votes | {"cluster-lead": choices.pop()})


def _is_cast_for(room: Room, *, has_added: bool) -> bool:
    """The Chair gives a casting vote only if the hands in the room were tied."""
    return room.casting_vote == FOR and (has_added or count_hands(room).is_tied)
