"""Apply the statements of members who deny how they were counted at a meeting, and say how each one ended."""

from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from itertools import product

from bot.rules.facts.record import Capacity, Choice, MeetingVote
from bot.services.participants.attendance import latest
from bot.services.participants.decision_roles import Room
from bot.services.results.facts import DecisionFacts
from bot.services.results.ratification_votes import judged_there
from storage.facts import CastBallotFact, Decision, DecisionState, Ratification
from storage.facts.around_meetings import Claim, Denial, Denies
from storage.facts.departures import Departure
from storage.transaction import Transaction

CORRECTED = "corrected"
"""The reason that is stored with a vote that a correction ended."""


def denials(tx: Transaction, decision: str) -> tuple[Denial, ...]:
    """Return a decision's denials, except those withdrawn or made by a deputy whom the member did not send."""
    live = [denial for denial in tx.denials(decision) if denial.said is not Denies.NOTHING]
    return tuple(denial for denial in live if not _is_unsent(tx, denial))


def find_latest_denials(tx: Transaction, meeting: str) -> tuple[Denial, ...]:
    """Return the last thing that each person has said about how they were counted at a meeting."""
    last = {denial.person: denial for denial in tx.denials_at(meeting)}
    return tuple(denial for denial in last.values() if not _is_unsent(tx, denial))


def _is_unsent(tx: Transaction, denial: Denial) -> bool:
    word = latest(tx.sendings(denial.meeting)).get((denial.seat, denial.person))
    return word is not None and word.sent is False


def list_readings(
    said: Iterable[Denial], get_recorded: Callable[[str], Hashable] = lambda _: None
) -> Iterator[tuple[Denial, ...]]:
    """Yield each way in which some of these objections could be upheld, so that opposite ones do not cancel out.

    Those that change the same recorded vote in the same way pull together, and are tried as one. So are those that
    claim no vote. `get_recorded` gives the vote that is recorded for a seat.
    """
    groups: dict[Hashable, list[Denial]] = {}
    for denial in said:
        groups.setdefault(denial.claim and (denial.claim, get_recorded(denial.seat)), []).append(denial)
    if not any(groups):
        yield tuple(groups.get(None, ()))
        return
    for parts in product(*([[], *_list_meanings(group)] for group in groups.values())):
        yield tuple(denial for part in parts for denial in part)


def _list_meanings(group: list[Denial]) -> list[list[Denial]]:
    if group[0].claim != Claim.OTHER:
        return [group]
    return [[replace(denial, claim=choice.value) for denial in group] for choice in Choice]


def without(facts: DecisionFacts, said: Iterable[Denial], recorded: Collection[str] = ()) -> DecisionFacts:
    """Return the facts as they would be if these denials were true: each person was absent, or voted as they say.

    `recorded` has the references of the votes that others recorded. Only those can be lost or replaced.
    """
    room = facts.room
    said = [denial for denial in said if room is not None and denial.meeting == room.meeting and not denial.of_proxy]
    said = [denial for denial in said if denial.claim != Claim.COUNT]
    if room is None or not said:
        return facts
    absent = {denial.person for denial in said if denial.said is Denies.ABSENT}
    objectors = {denial.person for denial in said}
    revoted = {denial.seat for denial in said if denial.claim and denial.claim != Claim.PRESENT}
    lost = (vote for vote in facts.ballots if vote.cast_by in absent or vote.seat in revoted)
    lost_ballots = {vote.id for vote in lost if vote.id in recorded}
    in_count = frozenset(seat for seat, person in facts.count_voters.items() if person in objectors)
    facts = replace(
        facts,
        unnamed=facts.unnamed and replace(facts.unnamed, set_aside=in_count),
        ballots=tuple(vote for vote in facts.ballots if vote.id not in lost_ballots),
        proxy_votes=tuple(vote for vote in facts.proxy_votes if vote.cast_by not in absent or vote.id not in recorded),
    )
    voters = {ballot.cast_by for ballot in facts.ballots}
    room = _correct_room(facts, room, [denial for denial in said if denial.person not in absent & voters])
    if room.agreed:
        return replace(facts, room=room)
    present = _find_seats(said, Denies.AGREEING)
    heard = (vote for vote in facts.ballots if vote.seat not in present or room.there.get(vote.seat) == vote.cast_by)
    left = replace(facts, room=room, ballots=tuple(heard))
    return replace(left, ballots=(*left.ballots, *_list_claimed_votes(left, room, said)))


def _correct_room(facts: DecisionFacts, room: Room, claims: list[Denial]) -> Room:
    """Return the attendance with the absent removed, and the other objectors present in their seats."""
    absent, present = _find_seats(claims, Denies.ABSENT), _find_seats(claims, Denies.AGREEING)
    there = {**room.there, **{row.seat: row.person for row in claims if row.seat in present}}
    there = {seat: person for seat, person in there.items() if seat not in absent}
    own = {row.seat for row in facts.electorate if row.seat in present and there[row.seat] == row.person}
    objecting = _find_claiming(claims, None, Claim.AGAINST, Claim.ABSTAIN)
    return replace(room, there=there, sent=(room.sent | present) - own - absent, objecting=objecting)


def _list_claimed_votes(facts: DecisionFacts, room: Room, claims: list[Denial]) -> Iterator[CastBallotFact]:
    """Yield the vote that each person without a ballot says they cast. One who only denies agreeing was against."""
    voters = _find_claiming(claims, None, Claim.FOR, Claim.AGAINST, Claim.ABSTAIN)
    for denial in claims:
        if denial.seat in voters and denial.seat not in facts.answered:
            yield CastBallotFact(
                team=denial.team,
                id=denial.id,
                decision=denial.decision,
                seat=denial.seat,
                cast_by=denial.person,
                capacity=Capacity.ALTERNATE if denial.seat in room.sent else Capacity.SELF,
                choice=Choice(denial.claim or Choice.AGAINST),
                cast_at=facts.decision.opened_at,
            )


def fallen(tx: Transaction, decision: Decision, answer: Ratification) -> bool:
    """Return whether a meeting's ratification fails once the members' denials are applied.

    A refusal never falls, because that would let spending start again on one person's word.
    """
    return answer.ratified and is_undermined(tx, decision, answer)


def is_undermined(tx: Transaction, decision: Decision, answer: Ratification) -> bool:
    """Return whether a meeting could have answered differently, or not at all, if the members' denials are true.

    That is also tried without anyone who has since been recorded as leaving before the meeting.
    """
    claims = [denial for denial in denials(tx, decision.id) if denial.meeting == answer.meeting]
    leavers = decision.list_leavers(answer.meeting)
    if answer.vote is None or not (claims or leavers):
        return False
    vote = answer.vote
    readings = list_readings(
        claims, lambda seat: (seat in vote.present, seat in vote.not_voting, vote.get_choice(seat))
    )
    trials = [(vote_without(vote, true), true) for true in readings if true]
    if leavers:
        there = tx.present_seats(answer.meeting, until=answer.at)
        trials += [(_remove_leavers(left, leavers, there), true) for left, true in ((vote, ()), *trials)]
    return any(_changes_answer(tx, decision, answer, left, true) for left, true in trials)


def _remove_leavers(vote: MeetingVote, leavers: Collection[Departure], there: Mapping[str, str]) -> MeetingVote:
    """Return a ratification vote without these members, their deputies and the proxies that they gave or cast."""
    seats = {row.seat for row in leavers if row.seat}
    absent = seats | {seat for seat, who in there.items() if any(row.removes(seat, who) for row in leavers)}
    vacant = {row.seat for row in leavers if row.seat and row.successor is None}.difference(vote.vacant)

    def keep(listed: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(seat for seat in listed if seat not in absent)

    return replace(
        vote,
        present=keep(vote.present),
        acting=keep(vote.acting),
        against=keep(vote.against),
        abstained=keep(vote.abstained),
        not_voting=keep(vote.not_voting),
        vacant=(*vote.vacant, *sorted(vacant)),
        alternates=tuple(deputy for deputy in vote.alternates if deputy.seat not in absent),
        proxies=tuple(
            proxy
            for proxy in vote.proxies
            if proxy.grantor not in seats and (proxy.binding or proxy.holder not in absent)
        ),
        casting=None if vote.casting is None or vote.casting.seat in absent else vote.casting,
    )


def _changes_answer(
    tx: Transaction, decision: Decision, answer: Ratification, left: MeetingVote, claims: Collection[Denial]
) -> bool:
    if not judged_there(tx, decision, left, ratified=answer.ratified).met:
        return True
    if answer.ratified:
        return False
    if any(row.ratified and row.meeting == answer.meeting for row in tx.meeting_answers(decision.id)):
        # The question was put again, and earlier denials were of agreeing to ratify.
        claims = [denial for denial in claims if denial.at > answer.at]
    return judged_there(tx, decision, _count_in_favour(left, claims), ratified=True).met is True


def _count_in_favour(vote: MeetingVote, claims: Collection[Denial]) -> MeetingVote:
    """Return the vote of a meeting that refused to ratify, counting those who deny agreeing as in favour.

    Everyone else counts as against, unless their votes were recorded.
    """
    favour = _find_claiming(claims, None, Claim.FOR)
    vote = _change_proxies(vote, claims, Choice.FOR)
    if vote.voted:
        return replace(vote, against=tuple(seat for seat in vote.against if seat not in favour))
    return replace(vote, against=tuple(seat for seat in vote.counted if seat not in favour), abstained=())


def ratified_since(tx: Transaction, decision: Decision) -> Ratification | None:
    """Return the meeting's answer on ratification, or None if there is none or denials have overturned it."""
    answer = tx.ratification(decision.id)
    return None if answer is None or fallen(tx, decision, answer) else answer


def vote_without(vote: MeetingVote, said: Iterable[Denial]) -> MeetingVote:
    """Return a ratification vote as it would be if these denials were true: each was absent, or voted as they say."""
    said = tuple(said)
    vote = _change_proxies(vote, said, Choice.AGAINST)
    absent, present = _find_seats(said, Denies.ABSENT), _find_seats(said, Denies.AGREEING)
    back = sorted(present.difference(vote.present))
    changed = absent | (present - _find_claiming(said, Claim.PRESENT))
    silent = _find_claiming(said, Claim.NONE) | _find_claiming(said, Claim.PRESENT).intersection(back)

    def amend(seats: tuple[str, ...], added: Iterable[str]) -> tuple[str, ...]:
        return (*(seat for seat in seats if seat not in changed), *sorted(added))

    return replace(
        vote,
        present=tuple(seat for seat in (*vote.present, *back) if seat not in absent),
        acting=tuple(seat for seat in vote.acting if seat not in absent),
        against=amend(vote.against, _find_claiming(said, None, Claim.AGAINST)),
        abstained=amend(vote.abstained, _find_claiming(said, Claim.ABSTAIN)),
        not_voting=amend(vote.not_voting, silent if vote.is_counted else ()),
        proxies=tuple(proxy for proxy in vote.proxies if proxy.binding or proxy.holder not in absent),
    )


def _change_proxies(vote: MeetingVote, claims: Iterable[Denial], choice: Choice) -> MeetingVote:
    seats = {denial.seat for denial in claims if denial.of_proxy}
    proxies = (replace(proxy, instruction=choice) if proxy.grantor in seats else proxy for proxy in vote.proxies)
    return replace(vote, proxies=tuple(proxies))


def _find_seats(claims: Iterable[Denial], kind: Denies) -> frozenset[str]:
    return frozenset(denial.seat for denial in claims if denial.said is kind and not denial.of_proxy)


def _find_claiming(claims: Iterable[Denial], *answers: Claim | None) -> frozenset[str]:
    """Return the seats of those who were present and give one of these answers. None is "I did not agree"."""
    return _find_seats((denial for denial in claims if denial.claim in answers), Denies.AGREEING)


@dataclass(frozen=True, slots=True, kw_only=True)
class Endings:
    """The objections to a decision that were settled, and not withdrawn."""

    upheld: frozenset[str] = frozenset()
    """The people whose objection a correction ended."""
    overruled: frozenset[str] = frozenset()
    """The people whose objection to how they were counted a later meeting rejected."""
    corrected_votes: frozenset[str] = frozenset()
    """The references of the disputed votes that a correction ended."""
    is_corrected: bool = False
    """A correction has changed the motion's record, with or without an objection."""
    are_hands_final: bool = False
    """The motion is in approved minutes, so no one can object to a raised hand."""


NO_ENDINGS = Endings()


def read_endings(tx: Transaction, facts: DecisionFacts) -> Endings:
    decision = facts.decision
    if decision.state is DecisionState.OPEN or (facts.room is None and not tx.meeting_answers(decision.id)):
        return NO_ENDINGS
    ended = [row for row in tx.ended_denials(decision.id) if row.said is not Denies.NOTHING]
    overruled = frozenset(row.person for row in ended if is_overruled(tx, row))
    votes = _map_corrected_votes(tx, facts) if decision.correction else {}
    return Endings(
        upheld=frozenset({*(row.person for row in ended), *votes.values()}) - overruled,
        overruled=overruled,
        corrected_votes=frozenset(votes),
        is_corrected=decision.is_corrected,
        are_hands_final=facts.room is not None and is_minuted(tx, facts.room.meeting),
    )


def is_overruled(tx: Transaction, ending: Denial) -> bool:
    """Return whether a meeting ended an objection, and not a correction."""
    return tx.meeting(ending.settled_by or "") is not None


def is_minuted(tx: Transaction, meeting: str) -> bool:
    """Return whether a meeting's minutes have been approved, which makes its record final."""
    sitting = tx.sitting(meeting)
    return sitting is not None and sitting.has_approved_minutes


def _map_corrected_votes(tx: Transaction, facts: DecisionFacts) -> dict[str, str]:
    """Map each disputed vote that a correction ended to the person who objected."""
    recorded = tx.recorded_votes(facts.decision.id)
    gone = {vote.ballot: vote.person for vote in recorded if vote.disowned and vote.ballot not in facts.live_votes}
    if not gone:
        return {}
    reasons = {vote.id: vote.ended for vote in tx.ballots(facts.decision.id, live_only=False)}
    reasons |= {vote.id: vote.ended for vote in map(tx.proxy_vote, gone.keys() - reasons.keys()) if vote}
    return {ballot: person for ballot, person in gone.items() if reasons.get(ballot) == CORRECTED}
