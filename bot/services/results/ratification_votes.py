"""Judge how a meeting voted on a ratification, and convert that vote for the audit log."""

from collections.abc import Collection, Mapping
from dataclasses import asdict, dataclass, field, replace

from bot.rules.decision.money import find_current_class
from bot.rules.decision.rights import can_cast_free_proxy
from bot.rules.facts.findings import Finding, Outcome, Result
from bot.rules.facts.record import MeetingVote, Proxy
from bot.rules.forecast.ratification import (
    RULING_NEEDED,
    count_proxy_votes,
    find_casting_seat,
    find_ratification_question,
    judge_ratification_vote,
    ratified_there,
)
from bot.rules.terms.parts import Terms, has_secret_ballots
from bot.services.checks.permissions import not_met
from bot.services.matters.interests import find_interest
from bot.services.participants.attendance import load_attendance_list
from bot.services.participants.presiding import find_ruler
from bot.services.participants.recusals import list_unanswered_at
from bot.services.results.facts import DecisionFacts
from storage.facts import AgendaItem, Decision, ItemKind, ItemState, Meeting, Ratification
from storage.transaction import Transaction

EVERYBODY = "everybody"
"""A placeholder in a list of seats, meaning everyone who did not send apologies."""
_LATER_FIELDS = (
    "unruled", "terms", "stands_in", "proxies", "alternates", "voted", "not_voting", "needs_majority", "had_quorum",
    "lapsed", "officer_seats", "unruled_seconds", "casting",
)  # fmt: skip


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingAsked:
    """The meeting that is asked to ratify, before it is known how it voted."""

    meeting: Meeting
    noted: bool
    """True if the meeting was run in Quorate, which has its attendance. Otherwise the recorder supplies that."""
    people: Mapping[str, str]
    """The person present in each seat that counts on this decision, or else its member."""
    vote: MeetingVote
    names: Mapping[str, str]
    terms: Terms
    """The terms under which the meeting's answer is judged."""
    short: Finding | None = None
    """Set if those recorded as present are too few to answer."""
    holders: Mapping[str, str] = field(default_factory=dict)
    """The members on the day of the meeting, by seat."""
    named: tuple[tuple[str, str], ...] = ()
    """Each (seat, deputy) that could have attended a meeting that was not run in Quorate."""
    deputies: Mapping[str, str] = field(default_factory=dict)
    """Those of them who did, by seat."""
    seat_changes: Mapping[str, str] = field(default_factory=dict)
    """Who takes each seat for this item because of the rulings on it, where the attendance list doesn't say so."""
    unconfirmed: frozenset[str] = frozenset()
    """The seats whose deputy attended but does not count on a confidential decision, for an unconfirmed address."""


def list_free_proxies(asked: MeetingAsked, present: Collection[str] | None) -> list[Proxy]:
    """List the free proxies that can be cast if these seats are present. With None, list all that might be."""
    seats = asked.people.keys()
    holders, absent = (seats, seats) if present is None else (seats & present, seats - present)
    return [
        proxy
        for proxy in asked.vote.proxies
        if proxy.instruction is None
        and proxy.grantor in absent
        and can_cast_free_proxy(proxy.holder, holders, asked.vote.acting)
    ]


def needs_secret_vote(asked: MeetingAsked) -> bool:
    """Return whether a vote must be taken because allowing or refusing a consensus would reveal a proxy's vote."""
    return has_secret_ballots(asked.terms) and bool(count_proxy_votes(asked.terms, asked.vote))


def said_present(tx: Transaction, asked: MeetingAsked, said: tuple[str, ...]) -> tuple[str, ...]:
    """Return the seats that the recorder says were present. `EVERYBODY` means all who sent no apologies."""
    if EVERYBODY not in said:
        return tuple(seat for seat in asked.people if seat in said)
    away = load_attendance_list(tx, asked.meeting.id, asked.holders).apologies
    return tuple(seat for seat in asked.people if seat not in away)


def judged_there(tx: Transaction, decision: Decision, vote: MeetingVote, *, ratified: bool) -> Finding:
    """Judge whether a meeting's vote supports the answer `ratified`, under the terms in force on its day.

    If a member said that the decision involves spending, both the spending class and its original class apply.
    """
    terms, judged, own_class = _find_rules(tx, decision, vote)
    return ratified_there(
        terms,
        judged,
        vote,
        ratified=ratified,
        opened_as=own_class,
        edition=decision.edition,
        cost_pence=decision.rule_cost_pence,
    )


def find_question(tx: Transaction, decision: Decision, vote: MeetingVote) -> Finding | None:
    """Return a finding if the recorder of this vote must be asked whether it was a consensus."""
    terms, judged, own_class = _find_rules(tx, decision, vote)
    return find_ratification_question(
        terms, judged, vote, opened_as=own_class, edition=decision.edition, cost_pence=decision.rule_cost_pence
    )


def find_tie_breaker(tx: Transaction, decision: Decision, vote: MeetingVote) -> str | None:
    """Return the seat that has the casting vote, if this vote is tied."""
    terms, judged, own_class = _find_rules(tx, decision, vote)
    return find_casting_seat(
        terms, judged, vote, opened_as=own_class, edition=decision.edition, cost_pence=decision.rule_cost_pence
    )


def drop_void_casting_vote(tx: Transaction, decision: Decision, vote: MeetingVote) -> MeetingVote:
    """Remove the casting vote if a change in who counts has ended the tie, or has barred its holder."""
    if vote.casting is None or find_tie_breaker(tx, decision, vote) == vote.casting.seat:
        return vote
    return replace(vote, casting=None)


def count_refusal(tx: Transaction, decision: Decision, answer: Ratification) -> Outcome | None:
    """Return the count by which a meeting refused to ratify. None if it ratified, or if no count settled it."""
    if answer.ratified or answer.vote is None or not answer.vote.voted:
        return None
    outcome = _count_vote(tx, decision, answer.vote)
    return None if outcome.result is Result.UNDETERMINED else outcome


def is_inquorate(tx: Transaction, decision: Decision, vote: MeetingVote) -> bool:
    return _count_vote(tx, decision, vote).quorate is False


def _count_vote(tx: Transaction, decision: Decision, vote: MeetingVote) -> Outcome:
    terms, judged, own_class = _find_rules(tx, decision, vote)
    return judge_ratification_vote(
        terms, judged, vote, opened_as=own_class, edition=decision.edition, cost_pence=decision.rule_cost_pence
    )


def _find_rules(tx: Transaction, decision: Decision, vote: MeetingVote) -> tuple[Terms, str, str]:
    """Return the meeting's terms, the class that judges the decision, and its original class if that differs."""
    own = tx.terms_on(decision)
    terms = tx.terms(vote.terms) if vote.terms else own
    judged, opened = (
        find_current_class(terms, own.decision_class(name)).id for name in (decision.judged_as, decision.decision_class)
    )
    return terms, judged, "" if opened == judged else opened


def too_few(tx: Transaction, facts: DecisionFacts, asked: MeetingAsked) -> Finding | None:
    """Return a finding if too few are recorded as present to ratify or refuse, and otherwise None."""
    finding = judged_there(tx, facts.decision, asked.vote, ratified=False)
    return None if finding.met or finding.code == RULING_NEEDED or not asked.noted else finding


def hangs(tx: Transaction, facts: DecisionFacts, vote: MeetingVote, *, ratified: bool) -> bool:
    """Return whether a meeting's answer on ratification depends on a ruling that has not been given."""
    return judged_there(tx, facts.decision, vote, ratified=ratified).code == RULING_NEEDED


def on_record(vote: MeetingVote | None) -> dict[str, object] | None:
    """Convert a meeting's vote to the JSON form that the audit log stores."""
    if vote is None:
        return None
    data = {name: list(value) if isinstance(value, tuple) else value for name, value in asdict(vote).items()}
    data["lapsed"] = dict(vote.lapsed)
    data["officer_seats"] = [list(pair) for pair in vote.officer_seats]
    data["unruled_seconds"] = [list(pair) for pair in vote.unruled_seconds]
    data["proxies"] = list(map(describe_proxy, vote.proxies))
    for late in _LATER_FIELDS:
        if not data[late]:
            del data[late]  # Earlier releases logged answers without this field.
    return data


def describe_proxy(proxy: Proxy) -> dict[str, object]:
    """Return a proxy for the audit log. One that is not binding has the form that it had before 0.8.0."""
    return {name: value for name, value in asdict(proxy).items() if name != "binding" or value}


def unruled_there(tx: Transaction, decision: Decision, meeting: Meeting) -> Finding | None:
    """Return a finding if the answer cannot be recorded yet, because an interest on the item awaits a ruling."""
    item = find_ratification_item(tx, decision, meeting)
    declared = list_unanswered_at(tx, meeting.id, item.id) if item is not None else ()
    unruled = [entry for entry in declared if find_interest(tx, decision.matter, entry).ruling is None]
    seats = {entry.seat for entry in unruled if find_ruler(tx, entry) is not None}
    if not seats:
        return None
    return not_met(tx.terms_on(decision), "item-unruled", "conflicts", seats=tuple(sorted(seats)))


def find_ratification_item(tx: Transaction, decision: Decision, meeting: Meeting) -> AgendaItem | None:
    """Return the item on a meeting's agenda under which this decision is to be ratified."""
    items = [
        item for item in tx.items(meeting.id) if (item.kind, item.decision) == (ItemKind.RATIFICATION, decision.id)
    ]
    # If it left this agenda and came back, the item that was taken off may stand anywhere in the order.
    current = [item for item in items if item.state is not ItemState.NOT_TAKEN] or items
    return current[-1] if current else None
