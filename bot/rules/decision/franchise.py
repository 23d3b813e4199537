"""Work out who may vote, who is present and which votes count, allowing for recusals, alternates and proxies."""

from collections.abc import Callable, Mapping
from collections.abc import Set as AbstractSet
from dataclasses import dataclass
from datetime import datetime

from bot.rules.conduct.actors import are_deputies_voteless, find_casting_only
from bot.rules.decision.rights import (
    NOT_THE_LEAD,
    ORGANISATION_SPLIT,
    Facts,
    build_facts,
    count_ballots,
    count_proxies,
    find_able_to_vote,
    list_uncast_proxies,
    split_alternates,
)
from bot.rules.facts.conditions import COUNTS_IN, IN_PERSON, MAY_VOTE, QUORUM_STAND_IN, STANDING_IN, VOTING, Sets
from bot.rules.facts.record import Capacity, Channel, Choice, Record
from bot.rules.terms.parts import Terms


@dataclass(frozen=True, slots=True, kw_only=True)
class Roll:
    """Who may vote on one decision, who is present, and which votes were counted.

    `votes`, `votes_present` and `eligible` hold voting units: seats, or organisations if each organisation has one
    vote. The other fields hold seats. `proxied` seats voted by proxy, and `replaced` seats had their proxy overridden
    by a ballot. `refused` gives the reason for each ballot or proxy that was not counted.
    """

    in_post: frozenset[str]
    present: frozenset[str]
    recused: frozenset[str]
    eligible: frozenset[str]
    votes: Mapping[str, Choice]
    refused: Mapping[str, str]
    proxied: tuple[str, ...]
    replaced: tuple[str, ...]
    acting: tuple[str, ...]
    """Seats that are present through a notified alternate."""
    standing_in: frozenset[str] = frozenset()
    """The seat of the member who counts as the chair, because the chair is absent and named them to stand in."""
    represented: frozenset[str] = frozenset()
    """Seats that count as present only through an alternate or a proxy."""
    votes_present: frozenset[str] = frozenset()
    """The votes that those taking part can cast, in person or by proxy, whether or not they do."""
    officer_seats: tuple[tuple[str, str], ...] = ()
    """As in `Record`."""
    quorum_stand_in: frozenset[str] = frozenset()
    """Between meetings, the seat that counts as the chair's for the quorum once its own holder responds."""
    voters_present: frozenset[str] = frozenset()
    """The voting units that have a seat which is present and not barred."""
    is_consensus: bool = False
    """Whether agreement is sought without a vote, so that everyone who does not abstain gives a view."""
    instructed: frozenset[str] = frozenset()
    """Seats whose binding vote counts. An alternate in one of them counts as present, but decides nothing."""


def build_roll(terms: Terms, record: Record, closes_at: datetime | None = None) -> Roll:
    """Build the roll for a decision. Ballots cast at or after `closes_at` are not counted."""
    facts = build_facts(terms, record, closes_at)
    in_post = terms.seat_ids - record.vacant if record.vacant else terms.seat_ids
    recused = (record.recused - facts.cleared) & in_post
    counted = count_ballots(facts)
    present = _find_present(facts, counted, in_post)
    if recused and not terms.conflicts.counts_as_present:
        present -= recused
    represented = _find_represented(facts, present, counted) if facts.notified else frozenset()
    proxied, replaced = count_proxies(facts, present, counted)
    able = find_able_to_vote(facts).union(counted, list_uncast_proxies(facts, present, proxied))
    if terms.proxies is not None and terms.proxies.counts_as_present:
        represented |= frozenset(proxied) - present
        present = present.union(proxied)
    in_base = terms.voters if terms.vacancies.stay_in_base or not record.vacant else in_post & terms.voters
    if facts.presiding is not None:
        in_base = in_base - {facts.presiding}
    if recused and not terms.conflicts.stays_in_base:
        in_base -= recused
    by_organisation = terms.ballots.unit == "organisation"
    voters_present = (present & terms.voters) - recused
    return Roll(
        in_post=in_post,
        present=present,
        recused=recused,
        eligible=_get_organisations(terms, in_base) if by_organisation else in_base,
        votes=_count_by_organisation(facts, counted) if by_organisation else counted,
        refused=facts.refused,
        proxied=proxied,
        replaced=replaced,
        acting=tuple(sorted(facts.notified & present)),
        standing_in=_find_stand_in(facts, present) if record.stands_in else frozenset(),
        represented=represented,
        votes_present=_get_organisations(terms, able) if by_organisation else able,
        officer_seats=record.officer_seats,
        quorum_stand_in=_find_quorum_stand_in(terms, record, present) - represented,
        voters_present=_get_organisations(terms, voters_present) if by_organisation else voters_present,
        is_consensus=terms.consensus is not None and record.objections is not None,
        instructed=frozenset(proxy.grantor for proxy in record.proxies if proxy.binding and proxy.grantor in proxied),
    )


def _find_represented(facts: Facts, present: frozenset[str], counted: Mapping[str, Choice]) -> frozenset[str]:
    """Return the present seats in which an alternate acts, unless the holder cast the seat's vote after all."""
    own = {ballot.seat for ballot in facts.record.ballots if ballot.capacity is Capacity.SELF}
    return (present & facts.notified) - own.intersection(counted)


def find_proxies_against(terms: Terms, record: Record) -> tuple[str, ...]:
    """Return the seats whose proxy counts and votes against. While there is one, there is no consensus."""
    against = {proxy.grantor for proxy in record.proxies if proxy.instruction is Choice.AGAINST}
    return tuple(sorted(against.intersection(build_roll(terms, record).proxied)))


def find_voteless(terms: Terms, record: Record) -> frozenset[str]:
    """Return the seats in which the person who takes part has no ordinary vote.

    These are a chair who only breaks ties, and alternates who have no vote, only attend, are over the terms' limit or
    act for a member who has given a binding vote.
    """
    seats = {alternate.seat for alternate in record.alternates if alternate.attends or are_deputies_voteless(terms)}
    seats |= {alternate.seat for alternate in split_alternates(terms, record)[1]}
    seats |= find_instructed_alternates(terms, record)
    return frozenset(seats.union(filter(None, [find_casting_only(terms, record.presiding)])))


def find_instructed_alternates(terms: Terms, record: Record) -> frozenset[str]:
    """Return the seats in which the member's binding vote counts instead of their alternate's."""
    seats = {proxy.grantor for proxy in record.proxies if proxy.binding}
    seats &= {alternate.seat for alternate in record.alternates}
    return build_roll(terms, record).instructed & seats if seats else frozenset()


def _find_stand_in(facts: Facts, present: frozenset[str]) -> frozenset[str]:
    """Return the presiding seat if it stands in for the chair: its holder attends in person and the chair is away."""
    terms = facts.terms
    if terms.stand_in is None or terms.chair is None or terms.chair in present or facts.record.presiding is None:
        return frozenset()
    return (present - facts.notified) & {facts.record.presiding}


def _find_quorum_stand_in(terms: Terms, record: Record, present: frozenset[str]) -> frozenset[str]:
    """Return the seat that the chair named between meetings, unless it is barred or the chair took part after all."""
    if record.quorum_stand_in is None or record.channel is not Channel.REMOTE or terms.stand_in is None:
        return frozenset()
    chairs = {terms.chair, *(seat for office, seat in record.officer_seats if office == terms.chair)}
    return frozenset({record.quorum_stand_in}) - record.recused if chairs.isdisjoint(present) else frozenset()


def build_sets(terms: Terms, roll: Roll) -> Sets:
    """Return the named sets that quorum and majority rules can count, such as `present` and `for`."""
    votes = roll.votes.items()
    votes_for, against, abstain = Choice.FOR, Choice.AGAINST, Choice.ABSTAIN
    shrinks = roll.recused and terms.conflicts.quorum_shrinks
    known = {
        "seats": terms.seat_ids,
        "in_post": roll.in_post - roll.recused if shrinks else roll.in_post,
        "recused": roll.recused,
        "present": roll.present,
        "for": frozenset([unit for unit, choice in votes if choice is votes_for]),
        "against": frozenset([unit for unit, choice in votes if choice is against]),
        "abstain": frozenset([unit for unit, choice in votes if choice is abstain]),
        "votes_present": roll.votes_present,
        "eligible": roll.eligible,
        "entitled": terms.unit_ids,
        STANDING_IN: roll.standing_in,
        QUORUM_STAND_IN: roll.quorum_stand_in,
    }
    for office, seat in roll.officer_seats:
        known[COUNTS_IN + office] = frozenset({seat})
    return _LazySets(roll, known)


class _LazySets(dict[str, frozenset[str]]):
    """Named sets, of which the rarely used ones are computed on first access."""

    __slots__ = ("_roll",)

    def __init__(self, roll: Roll, known: dict[str, frozenset[str]]) -> None:
        super().__init__(known)
        self._roll = roll

    def __missing__(self, name: str) -> frozenset[str]:
        members = self[name] = _DERIVED_SETS[name](self, self._roll)
        return members


_DERIVED_SETS: Mapping[str, Callable[[_LazySets, Roll], frozenset[str]]] = {
    "absent": lambda _, roll: roll.in_post - roll.present - roll.recused,
    IN_PERSON: lambda _, roll: roll.present - roll.represented,
    "vacant": lambda sets, roll: sets["seats"] - roll.in_post,
    "votes_cast": lambda sets, _: sets["for"] | sets["against"],
    "responded": lambda _, roll: frozenset(roll.votes),
    "silent": lambda _, roll: roll.eligible.difference(roll.votes),
    MAY_VOTE: lambda _, roll: roll.votes_present & roll.voters_present,
    VOTING: lambda sets, roll: (
        sets[MAY_VOTE] - sets["abstain"] if roll.is_consensus else sets["votes_cast"] & roll.voters_present
    ),
}


def _find_present(facts: Facts, counted: Mapping[str, Choice], in_post: frozenset[str]) -> frozenset[str]:
    """Return the seats whose holder or alternate was in the room or responded, whether or not their ballot counts.

    An alternate who was not notified does not count as present. Between meetings, only a response counts as presence.
    """
    record = facts.record
    recused_are_present = facts.terms.conflicts.counts_as_present
    uncounted = {
        ballot.seat
        for ballot in (record.ballots if facts.refused else ())
        if facts.has_standing(ballot)
        and not facts.is_late(ballot)
        and (recused_are_present or not facts.is_barred(ballot))
    }
    objecting = record.objections or frozenset()
    uncounted |= (objecting - facts.sent) | (objecting & facts.notified)
    if record.channel is Channel.MEETING:
        uncounted |= (record.present - facts.sent) | (
            facts.notified if recused_are_present else facts.notified - facts.conflicted
        )
    present = frozenset(counted)
    if uncounted:
        present |= uncounted & in_post
    rule = facts.terms.alternates
    return present if rule is None or rule.counts_as_present else present - facts.notified


def _get_organisations(terms: Terms, seats: AbstractSet[str]) -> frozenset[str]:
    names = (terms.seat_by_id[seat].organisation for seat in seats)
    return frozenset(name for name in names if name is not None)


def _count_by_organisation(facts: Facts, counted: Mapping[str, Choice]) -> dict[str, Choice]:
    votes, refused = combine_votes(facts.terms, counted)
    facts.refused.update(refused)
    return votes


def combine_votes(terms: Terms, counted: Mapping[str, Choice]) -> tuple[dict[str, Choice], dict[str, str]]:
    """Give each organisation one vote: its lead's or, if the lead did not vote, the one its other members agree on.

    Also return the reason for each seat whose vote that leaves out.
    """
    seats: dict[str, list[str]] = {}
    for seat in counted:
        organisation = terms.seat_by_id[seat].organisation
        if organisation is not None:
            seats.setdefault(organisation, []).append(seat)
    votes: dict[str, Choice] = {}
    refused: dict[str, str] = {}
    for organisation, members in seats.items():
        lead = terms.leads.get(organisation)
        if lead in members:
            votes[organisation] = counted[lead]
            refused.update({seat: NOT_THE_LEAD for seat in members if seat != lead})
        elif len({counted[seat] for seat in members}) == 1:
            votes[organisation] = counted[members[0]]
        else:
            refused.update(dict.fromkeys(members, ORGANISATION_SPLIT))
    return votes, refused
