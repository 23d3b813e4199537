"""List who can raise a hand, and check and store a show of hands, either by name or as three numbers."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import astuple, dataclass, field, replace
from datetime import datetime
from enum import StrEnum
from hashlib import sha256

from bot.rules.decision.franchise import build_roll
from bot.rules.decision.participation import list_entitled
from bot.rules.decision.rights import NOT_THE_LEAD, ORGANISATION_SPLIT
from bot.rules.engine.decide import check_count, could_missing_hands_matter, has_head_count, judge_count
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Capacity, Choice, Record, UnnamedCount
from bot.rules.terms.parts import Terms
from bot.services.checks.fields import FieldErrors, entry_error, reject_field
from bot.services.checks.permissions import check_timing, not_met
from bot.services.matters.interests import list_decision_interests
from bot.services.participants.confidentiality import check_not_kept_out
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, unfit_at
from bot.services.results.facts import DecisionFacts, check_hands_allowed
from bot.services.results.how_reached import list_marked
from bot.services.results.roll import take_roll
from bot.services.results.rules_input import build_record, load_facts, with_count
from bot.services.results.voters import find_member_covered, list_outstanding_votes, list_uncast_proxies
from bot.services.results.write_ups import Batch
from bot.services.shared_writes.meeting_messages import hold_motion, queue_receipts
from bot.services.shared_writes.messages import refresh_notification
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from bot.services.shared_writes.set_aside_votes import tell_member_covered
from bot.services.votes.ballots import check_ballot
from bot.services.votes.full_votes import call_vote_if_opposed
from bot.services.votes.proxies import check_proxy_vote
from bot.services.votes.recorded_votes import has_objected, store_recorded_vote
from storage.facts import Act, CastBallotFact, Decision, ProxyVote, ReceivedBy, RecordedVote, Sitting
from storage.facts.stating import StoredCount
from storage.queries.inbox import service_result
from storage.transaction import Transaction

NO_VOTE = "none"
"""The answer for someone who did not vote. The other answers are the values of `Choice`."""
SIDES = (Choice.FOR.value, Choice.AGAINST.value)
ANSWERS = (*SIDES, Choice.ABSTAIN.value, NO_VOTE)
MAX_HANDS = 100
"""The most options that a Slack select can hold."""
MAX_PROXIES = 50
"""Each free proxy has a field of its own, and a modal holds 100 blocks."""
CONSENSUS_FIELD = "was_consensus"

COUNT_FIELD = "count."
"""The prefix of the three fields' block IDs. The form's fingerprint and the choice follow."""
MISSING_FIELD = "missing."
"""The prefix of the block ID of the box that confirms a count that leaves people out. The figures follow."""
MAX_DIGITS = 3
BY_ORGANISATION = entry_error("count-of-people")

COUNT_RECORDED = "slack:count:recorded"


# A show of hands: who is listed for it, and storing their votes as recorded votes.
# `find_show_of_hands` gives the list to show. Handlers record it with
# `bot.services.meetings.motions.record_show_of_hands`, which also closes the vote. Nothing is counted here: the
# votes are ordinary ballots and proxy votes, and the rules count them at the close.


class ConsensusReply(StrEnum):
    """The answer to "Everyone present is in favour, but a vote needs 9. Was this agreed by consensus?"."""

    UNANSWERED = "unanswered"
    YES = "by-consensus"
    NO = "by-vote"


@dataclass(frozen=True, slots=True, kw_only=True)
class Voter:
    """A person who can vote in one seat. `proxy` is the ID of the free proxy by which they do so, if any."""

    seat: str
    person: str
    capacity: Capacity = Capacity.SELF
    proxy: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Hand:
    """One row of the list: a member, a deputy or a free proxy, with their organisation if organisations vote.

    `voters` holds that one voter.
    """

    voters: tuple[Voter, ...]
    organisation: str = ""

    @property
    def key(self) -> str:
        return self.voters[0].seat

    @property
    def is_proxy(self) -> bool:
        return bool(self.voters[0].proxy)


@dataclass(frozen=True, slots=True, kw_only=True)
class HandsQuery:
    act: Act
    decision: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ShowOfHands:
    """The list for one motion. `fingerprint` changes whenever `hands` does."""

    decision: str
    terms: Terms
    hands: tuple[Hand, ...]
    fingerprint: str
    names: Mapping[str, str]
    """Each listed person's name, by their ID."""
    members: Mapping[str, str]
    """The name of the member who holds each listed seat."""
    votes_in: int = 0
    """How many votes are already in, from Slack, instructed proxies or an earlier show of hands."""
    can_be_recorded: bool = False
    """It can be marked as a recorded vote, as a motion can and a ratification can't."""


@dataclass(frozen=True, slots=True, kw_only=True)
class HandsEntered:
    """What the recorder entered against the list with this `fingerprint`. The default is an untouched form."""

    fingerprint: str = ""
    most: str = ""
    """How most voted: `for`, `against`, or empty until it is chosen."""
    exceptions: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """The keys of the hands that were picked for each answer."""
    proxies: Mapping[str, str] = field(default_factory=dict)
    """The answer for each free proxy, by its hand's key."""
    names_shown: bool = False
    """True if the screen showed the names on each side for this value of `most`."""
    is_recorded: bool = False
    """It was a recorded vote, so the names are for everyone who may read the item."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordHands:
    act: Act
    decision: str
    entered: HandsEntered
    consensus: ConsensusReply | None = None
    """If it is unanswered and must be asked, the question is returned as a field error. With None it is not asked."""
    closes_for_chair: bool = False
    """The secretary also records that the vote was closed. Otherwise only the Chair's entry closes it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckedHands:
    """A show of hands that is in order and ready to store. Its meeting and decision are locked."""

    meeting: MeetingFacts
    decision: Decision
    votes: Mapping[Voter, Choice]
    not_voting: tuple[str, ...]


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class HandsRecorded:
    """`not_voting` lists the seats recorded as not voting. `result` is empty while the vote is still open."""

    decision: str
    ref: str
    votes: int
    not_voting: tuple[str, ...]
    result: str = ""


def find_show_of_hands(tx: Transaction, query: HandsQuery) -> ShowOfHands | Refusal:
    """Return the list for an open motion, or why the actor cannot take a show of hands on it. Writes nothing.

    Offer a show of hands only if this returns a `ShowOfHands`.
    """
    tabled, decision = tx.tabled(query.decision), tx.decision(query.decision)
    meeting = load_meeting(tx, tabled.meeting, lock=False) if tabled else None
    if meeting is None or decision is None:
        return refuse_unknown("no-such-decision")
    listed = build_list(tx, meeting, decision)
    return Refusal(finding=listed) if isinstance(listed, Finding) else listed


def allows_show_of_hands(terms: Terms) -> bool:
    """Return whether the terms for a class of decision allow it: no secret ballot, and no reasons for votes against."""
    return check_hands_allowed(terms) is None


def name_field(name: str, fingerprint: str) -> str:
    """Return a field's block ID. It includes the fingerprint, so that an answer always belongs to the list shown."""
    return f"hands.{fingerprint}.{name}"


def resolve_answers(hands: Sequence[Hand], entered: HandsEntered) -> dict[str, tuple[str, ...]]:
    """Return the answers given for each hand, by its key. A hand is settled if it has exactly one."""
    answers = {}
    for hand in hands:
        if hand.is_proxy:
            picked = tuple(answer for answer in ANSWERS if entered.proxies.get(hand.key) == answer)
        else:
            others = (answer for answer in ANSWERS if answer != entered.most)
            picked = tuple(answer for answer in others if hand.key in entered.exceptions.get(answer, ()))
            picked = picked or ((entered.most,) if entered.most in SIDES else ())
        answers[hand.key] = picked
    return answers


def store_hands(tx: Transaction, command: RecordHands) -> HandsRecorded | Refusal | FieldErrors:
    """Store a vote for everyone on the list and queue their receipts, or store none. The vote stays open."""
    hands = check_hands(tx, command)
    if not isinstance(hands, CheckedHands):
        return hands
    decision = hands.decision
    batch = hold_motion(tx, decision)
    votes = [store_hand(tx, decision, voter, choice, batch) for voter, choice in hands.votes.items()]
    data: dict[str, object] = {"ballots": votes, "not_voting": list(hands.not_voting)}
    if command.entered.is_recorded:
        mark_recorded_vote(tx, hands.meeting.meeting.id, decision.id, is_recorded=True)
        data["is_recorded"] = True
    tx.log(decision.body, "slack:hands:recorded", data, decision=decision.id)
    call_vote_if_opposed(tx, decision)
    return HandsRecorded(decision=decision.id, ref=decision.ref, votes=len(votes), not_voting=hands.not_voting)


def check_hands(tx: Transaction, command: RecordHands) -> CheckedHands | Refusal | FieldErrors:
    """Check what was entered against the current list, without storing it."""
    tabled = tx.tabled(command.decision)
    meeting = load_meeting(tx, tabled.meeting) if tabled else None
    decision = tx.lock_decision(command.decision, exclusive=True)
    if meeting is None or decision is None:
        return refuse_unknown("no-such-decision")
    listed = build_list(tx, meeting, decision)
    if isinstance(listed, Finding):
        return refuse(tx, "show-of-hands", listed, decision)
    if command.entered.fingerprint != listed.fingerprint:
        return refuse(tx, "show-of-hands", Finding(code="hands-changed", met=False, reading="state"), decision)
    answers = resolve_answers(listed.hands, command.entered)
    if errors := check_answers(listed, command.entered, answers):
        return FieldErrors(errors=errors)

    voters = [(voter, answers[hand.key][0]) for hand in listed.hands for voter in hand.voters]
    votes = {voter: Choice(answer) for voter, answer in voters if answer != NO_VOTE}
    not_voting = tuple(voter.seat for voter, answer in voters if answer == NO_VOTE)
    return CheckedHands(meeting=meeting, decision=decision, votes=votes, not_voting=not_voting)


def build_list(tx: Transaction, meeting: MeetingFacts, decision: Decision) -> ShowOfHands | Finding:
    terms = tx.terms_on(decision)
    finding = unfit_at(tx, "show-of-hands", meeting, tx.act.person) or check_timing("ballot", decision, tx.now())
    if (finding := finding or check_hands_allowed(terms) or check_recorder(tx, meeting, decision)) is not None:
        return finding
    facts = load_facts(tx, decision)
    hands = group_hands(terms, facts, list_voters(tx, terms, facts))
    if not hands:
        return Finding(code="hands-none", met=False, reading="state")
    if len(hands) > MAX_HANDS or sum(hand.is_proxy for hand in hands) > MAX_PROXIES:
        return Finding(code="hands-too-many", met=False, reading="state")
    voters = [voter for hand in hands for voter in hand.voters]
    holders = {voter.seat: facts.holders.get(voter.seat) or "" for voter in voters}
    people = tx.people([*(voter.person for voter in voters), *holders.values()])
    identity = repr((decision.id, [astuple(hand) for hand in hands]))
    return ShowOfHands(
        decision=decision.id,
        terms=terms,
        hands=hands,
        fingerprint=sha256(identity.encode()).hexdigest()[:16],
        names={ident: person.name for ident, person in people.items()},
        members={seat: people[holder].name for seat, holder in holders.items() if holder in people},
        votes_in=len(build_roll(terms, build_record(facts)).votes),
        can_be_recorded=True,
    )


def check_recorder(tx: Transaction, meeting: MeetingFacts, decision: Decision) -> Finding | None:
    """Return a finding if the actor is ruled out or kept out of a motion, and so can't record its votes."""
    tabled = tx.tabled(decision.id)
    roll = take_roll(tx, meeting, tx.item(tabled.item) if tabled else None)
    ruled_out = {interest.declared_by for interest in list_decision_interests(tx, decision) if interest.recuses}
    if tx.act.person in ruled_out | roll.ruled_out_people:
        return not_met(meeting.terms, "hands-ruled-out", "conflicts")
    return check_not_kept_out(tx, decision, tx.act.person)


def list_voters(tx: Transaction, terms: Terms, facts: DecisionFacts) -> list[Voter]:
    """Return everyone whose raised hand would count."""
    return _keep_countable(terms, facts, tuple(_list_present_voters(tx, terms, facts)))


def _list_present_voters(tx: Transaction, terms: Terms, facts: DecisionFacts) -> Iterator[Voter]:
    """Yield everyone present who has a vote to cast, unless they dispute a vote recorded for them."""
    decision, present = facts.decision, facts.room.there if facts.room else {}
    proxies = {proxy.grantor: proxy for proxy in list_uncast_proxies(facts)}
    recorded = tx.recorded_votes(decision.id)
    for seat in list_outstanding_votes(terms, facts):
        if seat in present and not has_objected(recorded, seat, present[seat]):
            checked = check_ballot(tx, decision, terms, present[seat], seat, by_hands=True)
            if not isinstance(checked, Finding) and checked[1] is None:
                yield Voter(seat=seat, person=present[seat], capacity=checked[0].capacity)
        elif seat not in present and (proxy := proxies.get(seat)) is not None:
            holder = proxy.holder_person
            obstacle = check_proxy_vote(tx, proxy, decision, holder, by_hands=True)
            if obstacle is None and not has_objected(recorded, seat, holder):
                yield Voter(seat=seat, person=holder, proxy=proxy.id)


def group_hands(terms: Terms, facts: DecisionFacts, voters: Sequence[Voter]) -> tuple[Hand, ...]:
    """Return the list for these voters, without any whose vote would not count."""
    roll = build_roll(terms, build_record(facts))
    voted = (facts.answered.keys() - roll.refused.keys()).union(roll.proxied)
    return build_hands(terms, _keep_countable(terms, facts, voters), voted)


def _keep_countable(terms: Terms, facts: DecisionFacts, voters: Sequence[Voter]) -> list[Voter]:
    """Ask the rules whose vote would count, so that a deputy or proxy over the terms' limit is not listed."""
    refused = build_roll(terms, build_trial_record(facts, dict.fromkeys(voters, Choice.FOR))).refused
    return [voter for voter in voters if refused.get(voter.seat) in (None, NOT_THE_LEAD, ORGANISATION_SPLIT)]


def build_trial_record(facts: DecisionFacts, votes: Mapping[Voter, Choice]) -> Record:
    """Return the motion's record as it would be with these votes added."""
    trial = [_build_vote(facts.decision, voter, choice, voter.seat) for voter, choice in votes.items()]
    ballots = (*facts.ballots, *(vote for vote in trial if isinstance(vote, CastBallotFact)))
    proxy_votes = (*facts.proxy_votes, *(vote for vote in trial if isinstance(vote, ProxyVote)))
    return build_record(replace(facts, ballots=ballots, proxy_votes=proxy_votes))


def build_hands(terms: Terms, voters: Sequence[Voter], voted: Collection[str]) -> tuple[Hand, ...]:
    """Give each voter a row, beside their colleagues. An organisation whose lead is among `voted` is not asked."""
    if terms.ballots.unit != "organisation":
        return tuple(Hand(voters=(voter,)) for voter in voters)
    return tuple(
        Hand(voters=(voter,), organisation=organisation)
        for organisation in terms.units
        if terms.leads.get(organisation) not in voted
        for voter in voters
        if terms.seat(voter.seat).organisation == organisation
    )


def check_answers(
    listed: ShowOfHands, entered: HandsEntered, answers: Mapping[str, tuple[str, ...]]
) -> dict[str, Finding]:
    """Return the form's errors by block ID."""
    codes = {}
    if not all(hand.is_proxy for hand in listed.hands):
        if entered.most not in SIDES:
            codes["most"] = "hands-most"
        elif not entered.names_shown:
            codes["most"] = "hands-unseen"
    for hand in listed.hands:
        picked = answers[hand.key]
        if hand.is_proxy and not picked:
            codes[f"proxy.{hand.key}"] = "hands-proxy"
        elif len(picked) > 1:
            codes[picked[-1]] = "hands-twice"
    return {name_field(name, listed.fingerprint): entry_error(code) for name, code in codes.items()}


def _build_vote(
    decision: Decision, voter: Voter, choice: Choice, ref: str, at: datetime | None = None
) -> CastBallotFact | ProxyVote:
    team, seat, person, at = decision.team, voter.seat, voter.person, at or decision.opened_at
    if voter.proxy:
        return ProxyVote(
            team=team,
            id=ref,
            decision=decision.id,
            proxy=voter.proxy,
            seat=seat,
            cast_by=person,
            choice=choice,
            cast_at=at,
        )
    return CastBallotFact(
        team=team,
        id=ref,
        decision=decision.id,
        seat=seat,
        cast_by=person,
        capacity=voter.capacity,
        choice=choice,
        cast_at=at,
    )


def store_hand(
    tx: Transaction,
    decision: Decision,
    voter: Voter,
    choice: Choice,
    batch: Batch | None = None,
    *,
    at: datetime | None = None,
    recorded_by: str = "",
) -> str:
    """Store one vote, retire the request for it, and return its reference.

    A correction gives `at`, which is before the close, and its author.
    """
    vote = _build_vote(decision, voter, choice, tx.new_ballot_ref(), at or tx.now())
    if isinstance(vote, ProxyVote):
        tx.add_proxy_vote(vote)
        refresh_notification(tx, "proxy-ballot", decision, voter.person, voter.proxy, data={"proxy": voter.proxy})
    else:
        tx.add_ballot(vote)
        if batch is None:
            tell_member_covered(tx, decision, vote)
        elif (member := find_member_covered(tx, decision, vote)) is not None:
            queue_receipts(tx, batch, [member])
    recorded = RecordedVote(
        team=decision.team,
        decision=decision.id,
        ballot=vote.id,
        seat=voter.seat,
        person=voter.person,
        recorded_by=recorded_by or tx.act.person,
        received=ReceivedBy.SHOW_OF_HANDS,
        evidence="",
        at=tx.now() if at else vote.cast_at,
        proxy=voter.proxy or None,
    )
    store_recorded_vote(tx, decision, recorded, choice, voter.capacity, batch=batch)
    return vote.id


def mark_recorded_vote(tx: Transaction, meeting: str, motion: str, *, is_recorded: bool) -> None:
    """Set or clear the mark. The caller has locked the meeting, and logs the change."""
    marked = list_marked(tx, meeting)
    wanted = marked | {motion} if is_recorded else marked - {motion}
    if wanted != marked:
        tx.update(Sitting, meeting, named_votes=" ".join(sorted(wanted)) or None)


@dataclass(frozen=True, slots=True, kw_only=True)
class CountForm:
    """Who can be in the count on one motion. `fingerprint` changes whenever `voters` does."""

    voters: tuple[Voter, ...]
    fingerprint: str
    votes_in: int
    """How many instructed proxies are added to the count."""
    has_shared_votes: bool
    """Several of these people have one vote between them, so that a divided count is likely to need names."""
    votes: int = 0
    """How many votes they have between them."""

    def name_field(self, choice: Choice) -> str:
        return f"{COUNT_FIELD}{self.fingerprint}.{choice}"


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordCount:
    """`entered` has the form's values by block ID. `consensus` and `closes_for_chair` are as in `RecordHands`."""

    act: Act
    decision: str
    entered: Mapping[str, str]
    consensus: ConsensusReply | None = None
    closes_for_chair: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckedCount:
    """A count that is in order and ready to store. Its meeting and decision are locked."""

    decision: Decision
    count: UnnamedCount
    unanimous: CheckedHands | None
    """The same vote with names, if everyone is in favour. It is used only to ask whether that was a consensus."""


def find_count_form(tx: Transaction, listed: ShowOfHands) -> CountForm | None:
    """Return the form for a show of hands without names, or None if this one needs them whatever the numbers are.

    It does once anyone has a vote in their name, which the numbers might include, or objects to one.
    """
    decision = tx.decision(listed.decision)
    facts = load_facts(tx, decision) if decision else None
    if facts is None or facts.live_votes:
        return None
    voters = tuple(list_voters(tx, listed.terms, facts))
    if {voter.seat for voter in voters} != set(list_entitled(listed.terms, build_record(facts))):
        return None
    votes = len({hand.organisation or hand.key for hand in listed.hands})
    return CountForm(
        voters=voters,
        fingerprint=sha256(repr((listed.decision, voters)).encode()).hexdigest()[:16],
        votes_in=listed.votes_in,
        has_shared_votes=len(voters) > votes,
        votes=votes,
    )


def check_entered_count(tx: Transaction, command: RecordCount) -> CheckedCount | Refusal | FieldErrors:
    """Check the numbers against those who can vote now, without storing them."""
    tabled = tx.tabled(command.decision)
    meeting = load_meeting(tx, tabled.meeting) if tabled else None
    decision = tx.lock_decision(command.decision, exclusive=True)
    if meeting is None or decision is None:
        return refuse_unknown("no-such-decision")
    form = _find_shown_form(tx, meeting, decision, command.entered)
    if isinstance(form, Finding):
        return refuse(tx, "show-of-hands", form, decision)
    count = _parse_count(form, command.entered)
    if isinstance(count, FieldErrors):
        return count
    terms, record = tx.terms_on(decision), build_record(load_facts(tx, decision))
    if problem := check_count(terms, record, count):
        return FieldErrors(errors={form.name_field(Choice.FOR): problem})
    if form.has_shared_votes and has_head_count(terms, judge_count(terms, record, count)):
        return FieldErrors(errors={form.name_field(Choice.FOR): BY_ORGANISATION})
    missing, box = len(form.voters) - count.total, MISSING_FIELD + "-".join(map(str, count.figures))
    is_unexplained = missing > 0 and not command.entered.get(box)
    if is_unexplained and could_missing_hands_matter(terms, record, count, missing):
        return reject_field(box, "count-incomplete", missing=missing)
    hands = CheckedHands(
        meeting=meeting, decision=decision, votes=dict.fromkeys(form.voters, Choice.FOR), not_voting=()
    )
    return CheckedCount(
        decision=decision, count=count, unanimous=hands if count.votes_for == len(form.voters) else None
    )


def _find_shown_form(
    tx: Transaction, meeting: MeetingFacts, decision: Decision, entered: Mapping[str, str]
) -> CountForm | Finding:
    listed = build_list(tx, meeting, decision)
    if isinstance(listed, Finding):
        return listed
    form = find_count_form(tx, listed)
    if form is None:
        return Finding(code="count-has-names", met=False, reading="state")
    return form if form.name_field(Choice.FOR) in entered else Finding(code="count-changed", met=False, reading="state")


def _parse_count(form: CountForm, entered: Mapping[str, str]) -> UnnamedCount | FieldErrors:
    """Read the three fields. For is required, and another that is blank is zero."""
    typed = {field: entered.get(field, "").strip() or "0" for field in map(form.name_field, Choice)}
    mistyped = [field for field, text in typed.items() if not text.isdecimal() or len(text) > MAX_DIGITS]
    if mistyped:
        return FieldErrors(errors=dict.fromkeys(mistyped, entry_error("count-not-a-number")))
    votes_for, votes_against, abstentions = map(int, typed.values())
    count = UnnamedCount(votes_for=votes_for, votes_against=votes_against, abstentions=abstentions)
    empty = entry_error("count-empty")
    in_favour = form.name_field(Choice.FOR)
    return count if count.total and entered[in_favour].strip() else FieldErrors(errors={in_favour: empty})


def check_count_stands(tx: Transaction, decision: Decision) -> Finding | None:
    """Return a finding if an open motion's count must be entered again before the vote is closed.

    No one knows whose hand to take out of it, so it holds only for the people for whom it was entered.
    """
    stored = tx.unnamed_count(decision.id)
    if stored is None or stored.count is None:
        return None
    facts = load_facts(tx, decision)
    has_changed = bool(facts.live_votes) or set(stored.seats.split(",")) != facts.count_voters.keys()
    if has_changed or check_count(tx.terms_on(decision), build_record(facts), stored.count):
        return Finding(code="count-changed", met=False, reading="state")
    return None


def store_count(tx: Transaction, decision: Decision, count: UnnamedCount | None, *, by: str = "") -> StoredCount:
    """Store and log a motion's count, which supersedes any earlier one. None says that it has no count.

    The decision may be closed. The caller holds its lock, has used `check_count`, and sends any messages.
    """
    facts = with_count(load_facts(tx, decision), tx.terms_on(decision), count)
    votes_for, votes_against, abstentions = count.figures if count else (0, 0, 0)
    stored = StoredCount(
        team=decision.team,
        id=tx.new_id(),
        decision=decision.id,
        recorded_by=by or tx.act.person,
        at=tx.now(),
        votes_for=votes_for,
        votes_against=votes_against,
        abstentions=abstentions,
        seats=",".join(facts.count_voters),
    )
    tx.add(stored)
    tx.log(decision.body, COUNT_RECORDED, describe_count(stored), decision=decision.id)
    return stored


def describe_count(stored: StoredCount) -> dict[str, object]:
    """Return a count's entry in the audit log. Three zeros mean that there is no count."""
    return {"count": stored.id, "for": stored.votes_for, "against": stored.votes_against, "abstain": stored.abstentions}


def map_count_voters(tx: Transaction, motion: str) -> Mapping[str, str]:
    """Return, by seat, the people who are treated as having voted because a motion has a count without names."""
    decision = tx.decision(motion) if tx.unnamed_count(motion) else None
    return load_facts(tx, decision).count_voters if decision else {}
