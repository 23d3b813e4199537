"""Read what a meeting decided and who was at each item, and correct who chaired it."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from itertools import pairwise

from bot.rules.decision.franchise import find_proxies_against
from bot.rules.facts.record import Capacity, CastingReply, Choice, Entry
from bot.rules.terms.parts import Terms
from bot.services.agenda.order import is_listed
from bot.services.participants.attendance import ARRIVED
from bot.services.participants.meeting_facts import MeetingFacts, list_item_times
from bot.services.participants.meeting_roles import JUST_AFTER
from bot.services.results.disputes import dispute_of
from bot.services.results.facts import DecisionFacts
from bot.services.results.how_reached import was_agreed_without_count
from bot.services.results.outcomes import list_motions, opened_again, outcome_now
from bot.services.results.rules_input import build_record, load_facts
from bot.services.results.voters import list_outstanding_votes, list_uncast_proxies
from bot.services.votes.show_of_hands import Hand, Voter, allows_show_of_hands, group_hands
from storage.facts import (
    AgendaItem,
    Decision,
    DecisionState,
    ItemKind,
    ItemState,
    Mandate,
    Presence,
    PresenceState,
    Ratification,
    Sitting,
)
from storage.facts.around_meetings import Chairing
from storage.facts.meetings import StandingItem
from storage.facts.record_corrections import (
    ChairChange,
    HowDecided,
    MissingVote,
    RecordCorrection,
    Standing,
    WordingChange,
)
from storage.transaction import Transaction

ONWARDS = "onwards"
"""Takes the place of an item, for the rest of a meeting that was corrected while it was open."""


@dataclass(slots=True)
class Edits:
    """What a set of corrections says about one motion or ratification."""

    how: HowDecided | None = None
    votes: dict[str, Choice | None] = field(default_factory=dict)
    answer_votes: dict[int, dict[str, Choice | None]] = field(default_factory=dict)
    """The votes on each answer, by its number, if a ratification was answered more than once."""
    numbers: tuple[int, int, int] | None = None
    wording: WordingChange | None = None
    author: str = ""
    is_slip: bool = False
    proxies: list[Mandate] = field(default_factory=list)
    """The proxies whose votes were lodged or changed after it was decided."""
    casting: CastingReply | None = None
    casting_author: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Recount:
    """What counting one decision again did."""

    is_changed: bool = False
    missing: tuple[MissingVote, ...] = ()
    set_aside: frozenset[str] = frozenset()
    """The people whose own votes no longer count."""
    revoted: frozenset[str] = frozenset()
    givers: frozenset[str] = frozenset()
    """The absent members whose word the new result needs, if it differs from the old."""


def list_closed_motions(tx: Transaction, meeting: str) -> list[Decision]:
    motions = filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting)))
    closed = (motion for motion in motions if motion.state is DecisionState.CLOSED)
    return sorted(closed, key=lambda motion: (motion.opened_at, len(motion.ref), motion.ref))


def find_standing(tx: Transaction, ident: str) -> Standing:
    """Return how a decision stands, leaving aside anything that is only waiting to be confirmed."""
    decision = tx.decision(ident)
    if decision is None or decision.state is not DecisionState.CLOSED:
        return Standing(outcome=None)
    facts = load_facts(tx, decision).as_confirmed
    outcome, dispute = outcome_now(tx, facts), dispute_of(tx, facts)
    if outcome is not None:
        codes = ("casting-vote", "cost-not-stated")
        kept = (finding for finding in outcome.findings if outcome.is_void or finding.code in codes)
        outcome = replace(outcome, findings=tuple(kept), refused={})
    return Standing(
        outcome=outcome,
        pence=decision.amount_pence or None,
        is_agreed=facts.room is None or facts.room.agreed or was_agreed_without_count(tx, decision),
        is_disputed=dispute is not None and dispute.stops_action and not dispute.overtaken,
    )


def can_restore(tx: Transaction, facts: DecisionFacts) -> bool:
    """Return whether a motion's entry was refused or withdrawn, and it has not been put again."""
    return facts.entry is Entry.REFUSED and not opened_again(tx, facts.decision)


def list_own_votes(tx: Transaction, facts: DecisionFacts) -> set[str]:
    """Return the references of the live votes that were not raised hands, and so can't be corrected."""
    hands = {vote.ballot for vote in tx.recorded_votes(facts.decision.id) if vote.by_show_of_hands}
    return facts.live_votes.keys() - hands


def list_voters(terms: Terms, facts: DecisionFacts, keeping: set[str]) -> tuple[list[Voter], DecisionFacts]:
    """Return who could vote on a motion at its close if only these votes had been cast, and the facts as they'd be."""
    if facts.room is None:
        return [], facts
    room = replace(facts.room, agreed=False)
    facts = replace(
        facts,
        room=room,
        ballots=tuple(vote for vote in facts.ballots if vote.id in keeping),
        proxy_votes=tuple(vote for vote in facts.proxy_votes if vote.id in keeping),
        unnamed=None,
        denials=(),
    )
    proxies, voters = {proxy.grantor: proxy for proxy in list_uncast_proxies(facts)}, []
    for seat in list_outstanding_votes(terms, facts):
        if seat in room.there:
            capacity = Capacity.ALTERNATE if seat in room.sent else Capacity.SELF
            voters.append(Voter(seat=seat, person=room.there[seat], capacity=capacity))
        elif seat in proxies:
            voters.append(Voter(seat=seat, person=proxies[seat].holder_person, proxy=proxies[seat].id))
    return voters, facts


def list_hands(
    tx: Transaction, facts: DecisionFacts, *, everyone: tuple[list[Voter], DecisionFacts] | None = None
) -> tuple[Hand, ...]:
    """Return the list for a motion's show of hands, without anyone who voted personally.

    `everyone` is what `list_voters` returns when no vote is kept, if the caller has it already.
    """
    terms = tx.terms_on(facts.decision)
    if not allows_show_of_hands(terms):
        return ()
    own = list_own_votes(tx, facts)
    voters, unvoted = everyone if everyone and not own else list_voters(terms, facts, own)
    return group_hands(terms, unvoted, voters)


def map_choices(facts: DecisionFacts) -> dict[tuple[str, str], Choice]:
    """Return each live vote's choice, by its seat and the person who cast it."""
    return {(vote.seat, vote.cast_by): vote.choice for votes in (facts.proxy_votes, facts.ballots) for vote in votes}


def is_consensus(facts: DecisionFacts) -> bool:
    return facts.room is not None and facts.room.agreed


def counts_as_consensus(tx: Transaction, facts: DecisionFacts, edits: Edits) -> bool:
    """Return whether the room's agreement is judged as a consensus, and not by the rule for a vote.

    A motion from before 0.5.0, or from a Python caller, keeps its rule unless the correction says how it was decided.
    """
    terms = tx.terms_on(facts.decision)
    if not allows_show_of_hands(terms) or not (edits.how or facts.decision.was_asked):
        return is_consensus(facts)
    without_hands = build_record(replace(facts, ballots=(), proxy_votes=(), unnamed=None))
    return terms.consensus is not None and not find_proxies_against(terms, without_hands)


# Place in a meeting the ratifications that were answered before it was started in Quorate.
# They count as its first business, so that they are judged on the same attendance list as the rest of it.


def place_early_answers(tx: Transaction, meeting: MeetingFacts) -> list[tuple[AgendaItem, datetime]]:
    """Return each such item with a moment of its own. There are none until something else has happened."""
    began = meeting.sitting.began_at
    items = [item for item in tx.items(meeting.meeting.id) if item.kind is ItemKind.RATIFICATION and is_listed(item)]
    early = [item for item in items if began and item.settled_at and item.settled_at < began]
    opening = _find_opening(tx, meeting) if early else None
    if began is None or opening is None:
        return []
    return [(item, max(began, opening - index * JUST_AFTER)) for index, item in enumerate(reversed(early))]


def find_counting_time(tx: Transaction, meeting: MeetingFacts, decision: str) -> datetime | None:
    """Return the moment whose attendance counts on an early answer. None means the list as it now stands."""
    placed = (at for item, at in place_early_answers(tx, meeting) if item.decision == decision)
    return next(placed, None) or _find_opening(tx, meeting)


def _find_opening(tx: Transaction, meeting: MeetingFacts) -> datetime | None:
    """Return the last moment before the meeting finished an item, put a motion or closed."""
    began, items = meeting.sitting.began_at or meeting.meeting.held_at, tx.items(meeting.meeting.id)
    times = (at for item in items for at, _ in list_item_times(item, list_motions(tx, item), began))
    first = min(times, default=meeting.sitting.closed_at)
    return max(began, first - JUST_AFTER) if first else None


def map_reported(history: Sequence[Presence], answer: Ratification | None) -> dict[str, str]:
    """Return who was said to be present for an early answer, by seat. Only a correction takes them off it."""
    seats = answer.vote.present if answer is not None and answer.vote is not None else ()
    arrivals = (entry for entry in reversed(history) if entry.state in ARRIVED)
    return {entry.seat: entry.person for entry in arrivals if entry.seat in seats and not entry.correction}


@dataclass(frozen=True, slots=True)
class Timeline:
    """The moments at which a meeting was on each item, earliest first.

    The welcome and the declarations are left out, because the attendance list is still being ticked during them.
    """

    began: datetime
    moments: tuple[tuple[datetime, str], ...]
    opening: tuple[datetime, ...] = ()
    """When the welcome and the declarations were finished."""

    @property
    def opened(self) -> datetime:
        """The end of the opening items that came before any business."""
        return max((at for at in self.opening if self.began < at < self.moments[0][0]), default=self.began)

    @property
    def items(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(item for _, item in self.moments))

    def find_start(self, item: str) -> datetime:
        """Return a time that is after the earlier items, and no later than anything under this one."""
        index = next((index for index, (_, other) in enumerate(self.moments) if other == item), 0)
        return min(self.moments[index - 1][0] + JUST_AFTER, self.moments[index][0]) if index else self.began

    def add_items(self, times: Mapping[str, datetime]) -> Timeline:
        """Return the timeline with these items at these times, and at no others."""
        others = [(at, item) for at, item in self.moments if item not in times]
        moments = sorted((*others, *((at, item) for item, at in times.items())), key=lambda moment: moment[0])
        return replace(self, moments=tuple(moments))

    def stop_at(self, moment: datetime) -> Timeline:
        """Return the timeline as it was at a moment during the meeting, followed by the time from then on."""
        past = [(at, item) for at, item in self.moments if at <= moment] or [(self.began, "")]
        return replace(self, moments=(*past, (max(moment, past[-1][0] + JUST_AFTER), ONWARDS)))

    def map_occupants(self, entries: Sequence[Presence]) -> dict[str, Presence]:
        """Return, by item, the arrival of the last person who was in one seat for any of it."""
        occupants = {}
        for at, item in self.moments:
            latest = next((entry for entry in reversed(entries) if entry.at <= at), None)
            if latest is not None and latest.state in ARRIVED:
                occupants[item] = latest
        return occupants

    def map_attended(self, history: Sequence[Presence], person: str) -> dict[str, list[str]]:
        """Return the items for which a person had each seat or place."""
        attended = {}
        for seat in dict.fromkeys(entry.seat for entry in history if entry.person == person):
            occupants = self.map_occupants([row for row in history if (row.seat or row.person) == (seat or person)])
            attended[seat] = [item for item, entry in occupants.items() if entry.person == person]
        return attended


def load_timeline(tx: Transaction, meeting: MeetingFacts) -> Timeline:
    began = meeting.sitting.began_at or meeting.meeting.held_at
    items = list(filter(is_listed, tx.items(meeting.meeting.id)))
    opening = [item for item in items if item.kind is ItemKind.DECLARATIONS or item.standing == StandingItem.WELCOME]
    moments = [
        (at, item.place, item.id) for item in items if item not in opening for at in _list_times(tx, item, began)
    ]
    moments += [(at, item.place, item.id) for item, at in place_early_answers(tx, meeting)]
    closed = meeting.sitting.closed_at or max((at for at, _, _ in moments), default=began)
    in_order = tuple((min(at, closed), item) for at, _, item in sorted(moments)) or ((closed, ""),)
    return Timeline(began, in_order, tuple(item.settled_at for item in opening if item.settled_at))


def _list_times(tx: Transaction, item: AgendaItem, began: datetime) -> list[datetime]:
    """Each answer on a ratification that a correction has set aside keeps its place, even if the item is unfinished."""
    answers = tx.set_aside_answers(item.decision, item.meeting) if item.kind is ItemKind.RATIFICATION else ()
    times = [answer.at for answer in answers if answer.at >= began]
    if times and item.state is not ItemState.DONE:
        return times
    return [*times, *(at for at, _ in list_item_times(item, list_motions(tx, item), began))]


def list_history(tx: Transaction, meeting: str, *, without: Collection[str] = ()) -> Sequence[Presence]:
    """Return every attendance entry that no correction has replaced, including replies and ticks that were undone.

    `without` has corrections to treat as if they had not been made.
    """
    return tx.comings(meeting, without=without)


def list_attendance_entries(tx: Transaction, meeting: str, place: str) -> list[Presence]:
    """Return the attendance entries for a seat, an attendee's place or a guest."""
    return [entry for entry in list_history(tx, meeting) if (entry.seat or entry.person) == place]


def find_made_room(entries: Sequence[Presence], member: str) -> set[str]:
    """Return the IDs of the entries in which a deputy took the seat of a member who had not left."""
    return {
        entry.id
        for before, entry in pairwise(entries)
        if (before.person, before.state, entry.state) == (member, PresenceState.PRESENT, PresenceState.ACTING)
    }


def correct_chair(
    tx: Transaction, meeting: MeetingFacts, timeline: Timeline, change: ChairChange, correction: RecordCorrection
) -> None:
    for item in change.items or (None,):
        chairing = Chairing(
            team=tx.team,
            id=tx.new_id(),
            meeting=meeting.meeting.id,
            seat=change.seat,
            said_by=correction.author,
            at=timeline.began - JUST_AFTER if item is None else timeline.find_start(item),
            item=item,
        )
        tx.add(chairing)
    if not change.items:
        tx.update(Sitting, meeting.meeting.id, presiding=change.seat)
    data = {"meeting": meeting.meeting.id, "correction": correction.id, "presiding": change.seat}
    tx.log(meeting.body.id, "slack:meeting:presiding-corrected", {**data, "items": list(change.items)})


def find_chair(tx: Transaction, meeting: str, item: str, at: datetime) -> str | None:
    """Return the person who was in the chair for an item at a moment, or None if they were not present."""
    hand_over, sitting = tx.item_chairs(meeting, at).get(item), tx.sitting(meeting)
    seat = hand_over.seat if hand_over else tx.presided(meeting, at) or (sitting.presiding if sitting else "")
    return tx.present_seats(meeting, until=at).get(seat)
