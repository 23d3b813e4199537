"""Build the brief of an agenda item, with its motions, its corrections and any decision that it ratifies.

Corrections that change only what is shown are applied here. The audit log has every version.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any

from bot.rules.decision.quorum import Quorum
from bot.rules.decision.rights import NOT_THE_LEAD, ORGANISATION_SPLIT
from bot.rules.facts.findings import Finding, Outcome
from bot.rules.facts.record import Choice
from bot.rules.terms.interests import NOT_DESCRIBED
from bot.rules.terms.parts import Terms
from bot.rules.terms.titles import titled
from bot.services.agenda.items import is_withdrawn, lies_ahead, not_in_notice
from bot.services.agenda.summons import Summoned, map_summoned
from bot.services.briefs.decision import Via, list_proxied_seats, seat_briefs
from bot.services.checks.visibility import WITHHELD
from bot.services.conflicts.subjects import DECIDED
from bot.services.ledger.budgets import BudgetBrief, FundingBrief, funding_of
from bot.services.ledger.spending import SpendingStatus, find_spending_status
from bot.services.matters.interests import get_interest_id, list_item_interests, omit_corrected
from bot.services.matters.notices import has_confidential_line
from bot.services.meetings.quorum import TooFew, find_lost_quorum, out_of_reach_now, quorum_on, quorum_on_item
from bot.services.meetings.running import list_nameable
from bot.services.participants.attendance import load_attendance
from bot.services.participants.decision_roles import is_agreed
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import list_notified_seats
from bot.services.results.disputes import Dispute, dispute_on
from bot.services.results.doubts import SetAsideAnswer, Undecided, list_set_aside
from bot.services.results.facts import DecisionFacts
from bot.services.results.how_reached import (
    NOTHING_UNUSUAL,
    HowReached,
    is_recorded_vote,
    map_corrected_support,
    read_how_reached,
)
from bot.services.results.meeting_records import (
    Settlement,
    find_approval,
    find_entry,
    has_minutes_file,
    is_waiting,
    list_settlements,
    was_reached,
)
from bot.services.results.outcomes import ended, find_recorded_outcome, find_rescinded, opened_again, settled_by
from bot.services.results.ratification_meetings import answer_at
from bot.services.results.referrals import (
    PASSED_ON,
    InDispute,
    find_continued,
    find_deciding_motion,
    find_item_dispute,
    list_referrals,
)
from bot.services.results.roll import find_unconfirmed_at, take_roll
from bot.services.results.rules_input import load_facts
from bot.services.results.status import (
    NO_CONDITIONS,
    Conditions,
    DecisionStatus,
    derive_status,
    read_conditions,
    read_outcome,
    with_cost,
)
from bot.services.results.ties import needs_casting_vote
from bot.services.results.voters import find_proxied_seats, find_voteless_present
from bot.services.shared_writes.ruling_requests import Answered, answered
from bot.services.votes.show_of_hands import map_count_voters
from storage.facts import (
    AgendaItem,
    Conflict,
    Correction,
    Decision,
    DecisionState,
    InError,
    ItemConflict,
    ItemKind,
    ItemState,
    Meeting,
    MinutesState,
    MoneyWord,
    Nomination,
    PlaceKind,
    Ratification,
    Sitting,
    SittingState,
    StepKind,
    Tabled,
)
from storage.facts.between import SentUp
from storage.facts.meeting_entries import MeetingEntry
from storage.facts.record_corrections import CorrectionState, InterestChange, RecordCorrection
from storage.facts.stating import RuleAnswer
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class PutBrief:
    """A motion put to a meeting. `voted` counts the votes cast, and `quorum` is set only while it is open."""

    decision: Decision
    item: str
    agreed: bool
    voted: int
    quorum: Quorum | None
    outcome: Outcome | None
    conflicts: tuple[Conflict, ...] = ()
    """Interests declared in it, with the rulings."""
    nominations: tuple[Nomination, ...] = ()
    money: tuple[MoneyWord, ...] = ()
    """Members' statements on whether it involves spending, in order."""
    dispute: Dispute | None = None
    disputed_at: datetime | None = None
    """When the first member objected, or a later decision took its place."""
    looked_at: str = ""
    """The information that was before the meeting."""
    supported_by: tuple[str, ...] = ()
    """Who proposed it ("" if that was not recorded), then who seconded it."""
    too_few: TooFew | None = None
    """Why those who are there cannot carry the open vote."""
    funding: FundingBrief | None = None
    spending: SpendingStatus | None = None
    proxies: Mapping[str, str] = field(default_factory=dict)
    """Who held each proxy that was counted, by the seat of the member who gave it."""
    reached: HowReached = NOTHING_UNUSUAL
    by_show_of_hands: bool = False
    names_voters: bool = False
    """False for a secret ballot."""
    hands: tuple[tuple[str, Choice], ...] = ()
    """Each person and their counted vote, if a show of hands was divided. A proxy's vote is under its giver."""
    organisation_hands: tuple[tuple[str, str, Choice], ...] = ()
    """Where organisations vote, `hands` as (seat, person, vote), with any that a colleague's overrode or cancelled."""
    is_recorded: bool = False
    """It is marked as a recorded vote, so everyone who may read it sees `hands`, however the votes were cast."""
    rescinds: str = ""
    """The reference of the decision that it is a motion to rescind."""
    continues: str = ""
    """The reference of the referral that it was put in place of."""
    took_part: frozenset[str] = frozenset()
    """The people who voted or, for a consensus, were present."""
    needs_casting_vote: bool = False
    casting_declined_by: str = ""
    casting_refused_by: str = ""
    """Who did not confirm the casting vote that was recorded for them, if they have not given it since."""
    rule_answers: tuple[RuleAnswer, ...] = ()
    terms: Terms | None = None
    """Those under which it was put."""
    later_outcome: Outcome | None = None
    """The outcome now, if the announced one was still waiting for something, such as a signature."""
    recorded_outcome: Outcome | None = None
    """While it awaits a second person, the outcome as it was recorded."""
    conditions: Conditions = NO_CONDITIONS
    covers: tuple[str, ...] | None = None
    """The IDs of the parts that it covers. None if its item had no parts."""

    @property
    def status(self) -> DecisionStatus:
        return derive_status(self.decision.current_state, self.current_outcome, self.dispute, self.conditions)

    @property
    def is_open(self) -> bool:
        return self.decision.state is DecisionState.OPEN

    @property
    def current_outcome(self) -> Outcome | None:
        """The outcome now. `outcome` is what the meeting resolved, before any signature or veto."""
        return self.later_outcome or self.outcome


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemBrief:
    """An agenda item with its motions. `about` is the decision to ratify, note or confirm."""

    item: AgendaItem
    put: tuple[PutBrief, ...]
    about: Decision | None = None
    minutes_of: Meeting | None = None
    minutes_approved: bool = False
    is_approval_void: bool = False
    """A correction has shown that the meeting had no quorum when it approved them."""
    has_minutes_file: bool = False
    """Those minutes are the secretary's own file, and this meeting has yet to take them."""
    minutes_fixed: bool = False
    """Those minutes were approved by the time that this item's meeting closed."""
    open_corrections: int = 0
    """How many corrections of those minutes were not answered."""
    minutes_sent: bool = True
    """Those minutes have been sent to members."""
    ratification: Ratification | None = None
    answered: Answered | None = None
    """A meeting's answer on ratification, if the answer had to wait for a ruling."""
    dispute: Dispute | None = None
    """The dispute about `about`."""
    reached: HowReached = NOTHING_UNUSUAL
    """How `about` was reached."""
    disputed_at: datetime | None = None
    invited: tuple[str, ...] = ()
    """Who was invited for this item."""
    declared: tuple[ItemConflict, ...] = ()
    """Interests declared on it, with the rulings."""
    former_members: frozenset[str] = frozenset()
    """During the meeting, those who declared an interest but have left the committee and take no part."""
    recused: tuple[str, ...] = ()
    """Seats that a ruling keeps from voting on it."""
    quorum: Quorum | None = None
    """The quorum without the recused seats or `unconfirmed`, during the meeting. None if there are none."""
    lost_quorum: Quorum | None = None
    """For a deferred item, the quorum that it missed only because of the rulings on interests."""
    unconfirmed: tuple[str, ...] = ()
    """The deputies present who do not count for a confidential item, because their address is not confirmed."""
    asks: str = ""
    """What a sub-committee asks this committee to do with the item, or "" if no sub-committee sent it."""
    report: SentUp | None = None
    """The report or request that the sub-committee sent."""
    out_of_reach: tuple[TooFew, ...] = ()
    """The types of decision that too few are present to carry. Only filled in for the form that puts a motion."""
    instructed: tuple[str, ...] = ()
    """The seats that have a proxy vote on it. Only filled in for the form that puts a motion."""
    referrals: tuple[str, ...] = ()
    """The references of the decisions on its matter that are still referred, deferred or in the dispute procedure."""
    returning: tuple[str, ...] = ()
    """Those of `referrals` that bring it back to the next meeting."""
    in_dispute: InDispute | None = None
    """The dispute that a vote on it would end; there is none before the dispute procedure has ended."""
    unnamed: Finding | None = None
    """Set if the item can be discussed but not decided, because the meeting's notice did not name it."""
    summoned: Summoned | None = None
    """Whether it was on the summons, if the terms let the meeting decide nothing else."""
    budgets: tuple[BudgetBrief, ...] = ()
    """The budgets that a motion can spend from now. Only filled in for the form that puts a motion."""
    preset_budget: str = ""
    funding: FundingBrief | None = None
    """The funding of the decision to ratify or to note."""
    chair: str = ""
    """The seat to which the chair was handed for this item only."""
    possible_chairs: tuple[str, ...] = ()
    """The seats that can take the chair for this item, if the meeting's chair is ruled out of it."""
    needs_hand_over: bool = False
    spending: SpendingStatus | None = None
    """The spending status of the decision to ratify or to note."""
    replaceable: tuple[Decision, ...] = ()
    """The decisions that a new motion can replace. Only filled in for the form that puts one."""
    not_rescindable: frozenset[str] = frozenset()
    """The IDs of those that can only be replaced."""
    is_declined: bool = False
    awaits_signature: bool = False
    """These two repeat parts of `status`: the signatory has declined, or has yet to answer."""
    minutes_amended: bool = False
    """A correction to those minutes was accepted."""
    is_delegated: bool = False
    """The decision to note was taken under terms that let the secretary take urgent decisions."""
    uploaded_at: tuple[datetime, ...] = ()
    """When each of its uploaded papers was added."""
    voted_undeclared: frozenset[str] = frozenset()
    """Who voted on the decision to be ratified without declaring an interest in that vote."""
    unconfirmed_entry: MeetingEntry | None = None
    """This meeting's ratification or approval of minutes, while it is to be confirmed."""
    has_entry: bool = False
    """A ratification was held for confirmation, or an approval of minutes was refused, so the item was reached."""
    minutes_outside: bool = False
    """This meeting approved those minutes as a document that is kept outside Quorate."""
    settlements: tuple[Settlement, ...] = ()
    """How this meeting answered questions about those minutes."""
    rule_answers: tuple[RuleAnswer, ...] = ()
    """The answers on the result to be confirmed."""
    terms: Terms | None = None
    """Those under which that result was reached."""
    outcome: Outcome | None = None
    """The current outcome of `about`."""
    recorded_outcome: Outcome | None = None
    """As in `PutBrief`, for a decision on whose ratification this meeting answered."""
    conditions: Conditions = NO_CONDITIONS
    dealt_with_under: str = ""
    """The ID of the heading whose motion dealt with it."""
    undecided: Undecided | None = None
    """Set if a correction means that this meeting's answer on ratification decided nothing."""
    set_aside: tuple[SetAsideAnswer, ...] = ()
    """If this meeting answered a ratification more than once, the answers that decide nothing."""
    nameable: Mapping[str, str] = field(default_factory=dict)
    """Who can be named as lacking authority, by seat. Only filled in for the item that is being taken."""

    @property
    def status(self) -> DecisionStatus | None:
        """The status of `about`, or None if the item is not about a decision."""
        if self.about is None:
            return None
        outcome = self.outcome or (self.about.outcome if self.about.withdrawn_at is None else None)
        return derive_status(self.about.current_state, outcome, self.dispute, self.conditions)

    @property
    def answer(self) -> Ratification | None:
        """The answer that this meeting gave on ratification. None if there is none or another meeting gave it."""
        answer = self.ratification
        return answer if answer is not None and answer.meeting == self.item.meeting else None

    @property
    def confidential(self) -> str | None:
        """Why the item, or a decision under it, is confidential. None if nothing is."""
        return next((record.confidential for record in self._list_confidential()), None)

    @property
    def is_withheld(self) -> bool:
        """Whether it is confidential, and the reader may read none of what is."""
        records = self._list_confidential()
        return bool(records) and all(record.title == WITHHELD for record in records)

    def _list_confidential(self) -> list[AgendaItem | Decision]:
        records = (self.item, self.about, *(put.decision for put in self.put))
        return [record for record in records if record is not None and record.confidential is not None]

    @property
    def interests(self) -> list[Conflict | ItemConflict]:
        """The entries for the interests declared on the item, and on each motion that was put under it."""
        return [*self.declared, *(conflict for put in self.put for conflict in put.conflicts)]

    def withhold_natures(self, may_show: Callable[[str], bool]) -> ItemBrief:
        """Return a copy without the nature of each interest, unless `may_show` accepts the interest's ID."""

        def withhold[Entry: (Conflict, ItemConflict)](entries: tuple[Entry, ...]) -> tuple[Entry, ...]:
            return tuple(
                entry
                if entry.nature == NOT_DESCRIBED or may_show(get_interest_id(entry))
                else replace(entry, nature="")
                for entry in entries
            )

        motions = tuple(replace(put, conflicts=withhold(put.conflicts)) for put in self.put)
        return replace(self, declared=withhold(self.declared), put=motions)

    @property
    def is_disputed(self) -> bool:
        """Whether its last motion's result turns on something that a member disputes, and no new vote has begun."""
        return bool(self.put) and self.put[-1].status.is_disputed

    @property
    def decided(self) -> bool:
        """Whether one of its motions has settled the item."""
        return settled_by(motion.outcome for motion in self.put)


def _count_votes(tx: Transaction, decision: Decision) -> int:
    """Count the ballots. For an open vote, as its card does, add proxies and leave out anyone who has no vote."""
    seats = {*(ballot.seat for ballot in tx.ballots(decision.id)), *map_count_voters(tx, decision.id)}
    if decision.state is not DecisionState.OPEN:
        return len(seats)
    terms, facts = tx.terms_on(decision), load_facts(tx, decision)
    return len(seats - find_voteless_present(terms, facts) | find_proxied_seats(terms, facts))


def _list_participants(tx: Transaction, decision: Decision, tabled: Tabled) -> frozenset[str]:
    if is_agreed(tx, decision, tabled):
        return frozenset(tx.present_seats(tabled.meeting, until=decision.closed_at).values())
    return frozenset(ballot.cast_by for ballot in tx.ballots(decision.id)).union(
        map_count_voters(tx, decision.id).values()
    )


def _find_counted_proxies(tx: Transaction, decision: Decision, outcome: Outcome | None) -> dict[str, str]:
    seats = list_proxied_seats(outcome) if outcome is not None else []
    if not seats:
        return {}
    holders = {proxy.grantor: proxy.holder_person for proxy in reversed(load_facts(tx, decision).proxies_in_force)}
    return {seat: holders[seat] for seat in seats if seat in holders}


def _list_hands(
    tx: Transaction, decision: Decision, tabled: Tabled, outcome: Outcome | None, *, is_recorded: bool
) -> tuple[tuple[str, Choice], ...]:
    if outcome is None:
        return ()
    is_named = is_recorded or tabled.counted or outcome.votes_against or outcome.abstentions
    if not is_named and all(choice is Choice.FOR for *_, choice in _list_organisation_hands(tx, decision, outcome)):
        return ()
    return tuple((person, choice) for _, person, choice in _list_named_votes(tx, decision, outcome))


def _list_organisation_hands(
    tx: Transaction, decision: Decision, outcome: Outcome
) -> tuple[tuple[str, str, Choice], ...]:
    if tx.terms_on(decision).ballots.unit != "organisation":
        return ()
    refused = {seat: why for seat, why in outcome.refused.items() if why not in (NOT_THE_LEAD, ORGANISATION_SPLIT)}
    return _list_named_votes(tx, decision, replace(outcome, refused=refused))


def _list_named_votes(tx: Transaction, decision: Decision, outcome: Outcome) -> tuple[tuple[str, str, Choice], ...]:
    seats = seat_briefs(load_facts(tx, decision), tx.terms_on(decision), outcome)
    votes = ((seat.seat, seat.person if seat.via is Via.PROXY else seat.cast_by, seat.voted) for seat in seats)
    return tuple((seat, person, choice) for seat, person, choice in votes if person and choice is not None)


def _find_decliner(tx: Transaction, decision: Decision, outcome: Outcome | None) -> str:
    if outcome is None or all(finding.code != "casting-not-given" for finding in outcome.findings):
        return ""
    return next((step.person for step in tx.steps(decision.id) if step.kind is StepKind.CASTING_DECLINED), "")


def _find_casting_refuser(tx: Transaction, decision: Decision, tabled: Tabled, outcome: Outcome | None) -> str:
    """Return who refused a casting vote that was recorded as theirs. Its author can also withdraw it."""
    if outcome is None or not any(row.code in ("entry-refused", "casting-not-given") for row in outcome.findings):
        return ""
    steps = {step.kind: step for step in tx.steps(decision.id)}
    recorded, refusal = steps.get(StepKind.CASTING_RECORDED), steps.get(StepKind.ENTRY_REFUSED)
    if recorded is None or refusal is None:
        return ""
    chair = tx.present_seats(tabled.meeting, until=decision.closed_at).get(recorded.seat)
    return refusal.person if refusal.person == chair else ""


def _load_motion(
    tx: Transaction, meeting: MeetingFacts, tabled: Tabled, decision: Decision, *, with_hands: bool
) -> PutBrief:
    running, outcome = decision.state is DecisionState.OPEN, ended(tx, decision)
    current = read_outcome(tx, decision)
    reached = read_how_reached(tx, decision, outcome)
    has_names = tx.unnamed_count(decision.id) is None and not reached.was_agreed
    by_show_of_hands = has_names and any(vote.by_show_of_hands for vote in tx.recorded_votes(decision.id))
    is_recorded = bool(meeting.sitting.named_votes) and is_recorded_vote(tx, decision)
    lists_hands = with_hands and (by_show_of_hands or is_recorded)
    hands = _list_hands(tx, decision, tabled, outcome, is_recorded=is_recorded) if lists_hands else ()
    return PutBrief(
        decision=with_cost(tx, decision),
        spending=_find_status(tx, decision, meeting.meeting.id),
        item=tabled.item,
        covers=None if tabled.covers is None else tuple(tabled.covers.split()),
        rescinds=original.ref if (original := find_rescinded(tx, decision)) else "",
        continues=referral.ref if (referral := find_continued(tx, decision)) else "",
        agreed=is_agreed(tx, decision, tabled),
        looked_at=tabled.looked_at or "",
        supported_by=tuple(tabled.supported_by.split(",")) if tabled.supported_by else (),
        voted=_count_votes(tx, decision),
        quorum=quorum_on(tx, meeting, decision) if running else None,
        outcome=outcome,
        later_outcome=current if outcome and outcome.waiting_for else None,
        recorded_outcome=find_recorded_outcome(tx, decision, outcome),
        conditions=read_conditions(tx, decision, current),
        proxies=_find_counted_proxies(tx, decision, outcome),
        reached=reached,
        by_show_of_hands=by_show_of_hands,
        hands=hands,
        organisation_hands=_list_organisation_hands(tx, decision, outcome) if hands and outcome else (),
        is_recorded=is_recorded,
        names_voters=tx.terms_on(decision).ballots.shown != "never",
        took_part=_list_participants(tx, decision, tabled),
        needs_casting_vote=needs_casting_vote(tx, decision, outcome),
        casting_declined_by=_find_decliner(tx, decision, outcome),
        casting_refused_by=_find_casting_refuser(tx, decision, tabled, outcome),
        conflicts=omit_corrected(tx, tx.conflicts(decision.id)),
        nominations=tx.nominations(decision=decision.id),
        rule_answers=load_facts(tx, decision).rule_answers if tx.terms_on(decision).unchecked else (),
        terms=tx.terms_on(decision),
        money=tx.money_words(decision.id),
        too_few=out_of_reach_now(tx, decision) if running else None,
        dispute=dispute_on(tx, decision),
        disputed_at=_find_dispute_time(tx, decision),
        funding=_find_funding(tx, decision, meeting.meeting.id),
    )


def items_of(tx: Transaction, house: MeetingFacts, *, with_hands: bool = True) -> tuple[ItemBrief, ...]:
    """Return a meeting's agenda items in order, each with the motions put under it."""
    put: dict[str, list[PutBrief]] = {}
    for tabled in tx.tabled_at(house.meeting.id):
        decision = tx.decision(tabled.decision)
        if decision is None:
            continue
        put.setdefault(tabled.item, []).append(_load_motion(tx, house, tabled, decision, with_hands=with_hands))
    received = {sent.item: sent for sent in tx.sent_here(house.body.id) if sent.item}
    guests, declared = tx.invitations(house.meeting.id), omit_corrected(tx, tx.item_conflicts(house.meeting.id))
    # An item that moved or no longer applies is kept only for the messages that were sent about it, such as the notice.
    referred_to = {guest.item for guest in guests} | {entry.item for entry in declared if entry.ruling is None}
    summoned = map_summoned(tx, house)
    former_members = _find_former_members(tx, house, {entry.declared_by for entry in declared})
    return tuple(
        replace(
            _describe_item(tx, _translate_title(house, item), put.get(item.id, [])),
            invited=tuple(guest.person for guest in guests if guest.item == item.id),
            declared=tuple(entry for entry in declared if entry.item == item.id),
            former_members=former_members,
            unnamed=not_in_notice(tx, house, item)
            if item.kind is ItemKind.MATTER and item.id not in summoned
            else None,
            summoned=summoned.get(item.id),
            asks=received[item.id].asks.value if item.id in received else "",
            report=received.get(item.id),
            uploaded_at=tuple(upload.added_at for upload in map(tx.upload, item.uploads.split()) if upload),
            nameable=_map_nameable(tx, house, item),
            **_describe_recusals(tx, house, item),
        )
        for item in tx.items(house.meeting.id)
        if not is_withdrawn(item) or item.id in referred_to or has_confidential_line(house.sitting.matters, item)
    )


def _translate_title(meeting: MeetingFacts, item: AgendaItem) -> AgendaItem:
    """Attach the terms' translations to a title that they give to yearly business."""
    is_from_terms = item.title and any(duty.agenda == item.title for duty in meeting.terms.duties)
    return replace(item, title=titled(meeting.terms, item.title)) if is_from_terms else item


def _map_nameable(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> dict[str, str]:
    seats = list_nameable(tx, meeting, item) if item.id == meeting.sitting.item else ()
    return {seat: meeting.there[seat] for seat in seats}


def _find_former_members(tx: Transaction, meeting: MeetingFacts, people: set[str]) -> frozenset[str]:
    """Return those who once had a seat, and have neither come to the meeting under way nor been named as a deputy."""
    others = people.difference(meeting.holders.values(), meeting.there.values())
    if not others or meeting.sitting.state is not SittingState.SITTING:
        return frozenset()
    others &= {post.person for post in tx.appointments(meeting.body.id) if post.kind is PlaceKind.SEAT}
    others -= {stay.person for stay in load_attendance(tx, meeting.meeting.id).stays}
    others -= set(tx.attendees(meeting.body.id).values())
    return frozenset(person for person in others if not list_notified_seats(tx, meeting, person))


def _describe_recusals(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> dict[str, Any]:
    """Return the fields that say who is ruled out of an item, and what that means for its quorum and its chair."""
    if item.kind not in DECIDED:
        return {}
    fields: dict[str, Any] = {"chair": meeting.item_chairs.get(item.id, "")}
    # A ruling on a later occasion must not change the minutes of a closed meeting.
    closed = meeting.sitting.state is SittingState.CLOSED
    interests = tx.item_conflicts(meeting.meeting.id, item.id) if closed else list_item_interests(tx, item)
    if meeting.sitting.state is SittingState.SITTING and (unconfirmed := find_unconfirmed_at(tx, meeting, item)):
        fields |= {"unconfirmed": tuple(sorted(unconfirmed)), "quorum": quorum_on_item(tx, meeting, item)}
    if not interests:
        return fields
    roll = take_roll(tx, meeting, item, interests)
    fields["recused"] = tuple(sorted(roll.recused_members))
    if item.state is ItemState.DEFERRED:
        fields["lost_quorum"] = find_lost_quorum(tx, meeting.meeting, item, interests)
    if meeting.sitting.state is SittingState.SITTING and (roll.recused_members or roll.ruled_out):
        fields["quorum"] = quorum_on_item(tx, meeting, item)
        fields["needs_hand_over"] = roll.needs_hand_over
        fields["possible_chairs"] = roll.possible_chairs if meeting.sitting.presiding in roll.ruled_out else ()
    return fields


def _describe_item(tx: Transaction, item: AgendaItem, put: list[PutBrief]) -> ItemBrief:
    motions = tuple(sorted(put, key=lambda motion: (motion.decision.opened_at, motion.decision.ref)))
    match item.kind.value:
        case "noting":
            noted = tx.decision(item.decision)
            funding = _find_funding(tx, noted, item.meeting) if noted else None
            spending = _find_status(tx, noted, item.meeting) if noted else None
            return ItemBrief(
                item=item,
                put=motions,
                about=noted and with_cost(tx, noted),
                funding=funding,
                spending=spending,
                **_describe_standing(tx, noted),
                is_delegated=noted is not None and tx.terms_on(noted).is_urgent_delegated,
            )
        case "ratification":
            about = tx.decision(item.decision)
            facts = None if about is None else load_facts(tx, about)
            answer, entry = answer_at(tx, item.meeting, facts) if facts else None, _find_unconfirmed_entry(tx, item)
            is_answered = entry is not None or (answer is not None and answer.meeting == item.meeting)
            set_aside = list_set_aside(tx, facts, item, is_answered=is_answered) if facts else ()
            standing = _describe_standing(tx, about)
            recorded = find_recorded_outcome(tx, about, standing["outcome"]) if about and is_answered else None
            return ItemBrief(
                item=item,
                put=motions,
                about=about and with_cost(tx, about),
                spending=_find_status(tx, about, item.meeting) if about else None,
                ratification=answer,
                answered=answered(tx, facts) if facts else None,
                undecided=set_aside[-1].reason if set_aside and not is_answered else None,
                set_aside=set_aside if is_answered or len(set_aside) > 1 else (),
                unconfirmed_entry=entry,
                has_entry=was_reached(tx, tx.meeting(item.meeting), item.decision),
                recorded_outcome=recorded,
                **standing,
                funding=_find_funding(tx, about, item.meeting) if about else None,
                voted_undeclared=_list_undeclared_voters(facts) if facts else frozenset(),
            )
        case "standing" if held := tx.decision(item.decision):
            answers, terms = load_facts(tx, held).rule_answers, tx.terms_on(held)
            about, standing = with_cost(tx, held), _describe_standing(tx, held)
            return ItemBrief(item=item, put=motions, about=about, rule_answers=answers, terms=terms, **standing)
        case "minutes":
            return _describe_minutes_item(tx, item, motions)
    referrals = tuple(decision.ref for decision in list_referrals(tx, item.matter, PASSED_ON))
    returning = tuple(decision.ref for decision in list_referrals(tx, item.matter)) if referrals else ()
    dispute = find_item_dispute(tx, item) if referrals else None
    deciding = find_deciding_motion(tx, item)
    return ItemBrief(
        item=item,
        put=motions,
        in_dispute=dispute,
        referrals=referrals,
        returning=returning,
        dealt_with_under=deciding.item if deciding else "",
    )


def _list_undeclared_voters(facts: DecisionFacts) -> frozenset[str]:
    voters = frozenset(ballot.cast_by for ballot in facts.ballots).union(facts.count_voters.values())
    return voters - {entry.declared_by for entry in facts.conflicts}


def _find_unconfirmed_entry(tx: Transaction, item: AgendaItem) -> MeetingEntry | None:
    entry = find_entry(tx, tx.meeting(item.meeting), item.decision)
    return entry if entry is not None and is_waiting(tx, entry) else None


def _describe_standing(tx: Transaction, decision: Decision | None) -> dict[str, Any]:
    """Return the fields that give the status of the earlier decision that an item is about."""
    if decision is None:
        return {}
    outcome, dispute = read_outcome(tx, decision), dispute_on(tx, decision)
    conditions = read_conditions(tx, decision, outcome)
    return {
        "outcome": outcome,
        "reached": read_how_reached(tx, decision, outcome),
        "conditions": conditions,
        "is_declined": conditions.is_declined,
        "awaits_signature": derive_status(decision.current_state, outcome, None, conditions).needs_signature,
        "dispute": dispute,
        "disputed_at": _find_dispute_time(tx, decision),
    }


def _find_funding(tx: Transaction, decision: Decision, meeting: str) -> FundingBrief | None:
    """Return the budget that paid when the meeting closed, which is when its balances are taken."""
    sitting = tx.sitting(meeting) if decision.amount_pence or decision.money_class else None
    return funding_of(tx, decision, reckon=False, until=sitting.closed_at if sitting else None)


def _find_status(tx: Transaction, decision: Decision, meeting: str) -> SpendingStatus | None:
    """Return what has followed a spending decision, up to the approval of the meeting's minutes."""
    sitting = tx.sitting(meeting)
    return find_spending_status(tx, decision, sitting.minutes_approved_at if sitting else None)


def _describe_minutes_item(tx: Transaction, item: AgendaItem, put: tuple[PutBrief, ...]) -> ItemBrief:
    """Describe an item that approves earlier minutes."""
    earlier, approval = tx.sitting(item.decision), find_approval(tx, item)
    corrections, meeting = tx.corrections(item.decision), tx.meeting(item.meeting)
    entry = find_entry(tx, meeting, item.decision)
    return ItemBrief(
        item=item,
        put=put,
        minutes_of=tx.meeting(item.decision),
        minutes_sent=earlier is None or earlier.minutes is not MinutesState.NONE,
        has_minutes_file=lies_ahead(item) and has_minutes_file(tx, item.body, item.decision),
        minutes_approved=approval is not None and not approval.is_waiting,
        minutes_outside=approval is not None and approval.is_outside,
        minutes_fixed=earlier is not None and earlier.minutes is MinutesState.APPROVED,
        is_approval_void=earlier is not None and earlier.is_approval_void(item.meeting),
        unconfirmed_entry=_find_unconfirmed_entry(tx, item),
        has_entry=entry is not None and entry.is_correct is False,
        settlements=list_settlements(tx, meeting.body, item.decision, by_meeting=meeting.id) if meeting else (),
        minutes_amended=_was_amended(corrections, meeting),
        open_corrections=sum(1 for row in corrections if not row.answers)
        - sum(1 for row in corrections if row.answers),
    )


def _find_dispute_time(tx: Transaction, decision: Decision) -> datetime | None:
    times = [denial.at for denial in tx.denials(decision.id)]
    times += [vote.objected_at for vote in tx.recorded_votes(decision.id) if vote.objected_at is not None]
    times += [row.entered_at for row in decision.later_departures or ()]
    replaced = (later.closed_at or later.opened_at for later in opened_again(tx, decision))
    return min((*times, *replaced), default=None)


def _was_amended(corrections: Sequence[Correction], approving: Meeting | None) -> bool:
    """Return whether minutes were changed at someone's request, or at the meeting that approves them.

    The secretary's own earlier changes were simply part of the draft that the meeting had.
    """
    authors = {correction.id: correction.person for correction in corrections}
    return any(
        authors.get(reply.answers or "") != reply.person or approving is None or reply.at >= approving.held_at
        for reply in corrections
        if reply.taken
    )


def list_applied(tx: Transaction, sitting: Sitting) -> Sequence[RecordCorrection]:
    has_begun = sitting.began_at is not None or sitting.closed_at is not None
    return tx.record_corrections(sitting.meeting, CorrectionState.APPLIED) if has_begun else ()


def correct_items(items: tuple[ItemBrief, ...], applied: Sequence[RecordCorrection]) -> tuple[ItemBrief, ...]:
    """Leave out motions that were never put and interests that were never declared, and correct the proposers."""
    changes = [row.change for row in applied if isinstance(row.change, InterestChange)]
    support = map_corrected_support(applied)
    return tuple(
        _correct_item(item, {change.person for change in changes if change.item == item.item.id}, support)
        if applied
        else item
        for item in items
    )


def _correct_item(item: ItemBrief, people: Collection[str], support: Mapping[str, tuple[str, ...]]) -> ItemBrief:
    motions = (
        replace(
            put,
            conflicts=_keep_declared(put.conflicts, people),
            supported_by=support.get(put.decision.id, put.supported_by),
        )
        for put in item.put
        if _is_kept(item, put)
    )
    return replace(item, put=tuple(motions), declared=_keep_declared(item.declared, people))


def _is_kept(item: ItemBrief, put: PutBrief) -> bool:
    """A motion stays if it is all that keeps the item's notes confidential."""
    motion = put.decision
    is_struck_out = motion.state is DecisionState.WITHDRAWN and motion.correction is not None
    return not is_struck_out or (motion.confidential is not None and item.item.confidential is None)


def _keep_declared[Interest: (Conflict, ItemConflict)](
    entries: tuple[Interest, ...], people: Collection[str]
) -> tuple[Interest, ...]:
    return tuple(entry for entry in entries if entry.in_error is not InError.AGREED or entry.declared_by not in people)
