"""A show of hands that is entered as three numbers: what the form shows, and checking what was entered."""

from __future__ import annotations

from dataclasses import dataclass
from hashlib import sha256
from typing import TYPE_CHECKING

from bot.rules.decision.entitled import list_entitled
from bot.rules.engine.count_check import check_count, could_missing_hands_matter, has_head_count, judge_count
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Choice, UnnamedCount
from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.people.at_meeting import load_meeting
from bot.services.record.rules_input import build_record, load_facts
from bot.services.votes.show_of_hands import CheckedHands, build_list, list_voters

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.votes.show_of_hands import ConsensusReply, ShowOfHands, Voter
    from storage.facts import Act, Decision
    from storage.transaction import Transaction

COUNT_FIELD = "count."
"""The prefix of the three fields' block IDs. The form's fingerprint and the choice follow."""
MISSING_FIELD = "missing."
"""The prefix of the block ID of the box that confirms a count that leaves people out. The figures follow."""
MAX_DIGITS = 3
BY_ORGANISATION = Finding(code="count-of-people", met=False, reading="entry")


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
        question = Finding(code="count-incomplete", met=False, reading="entry", facts={"missing": missing})
        return FieldErrors(errors={box: question})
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
        return FieldErrors(
            errors=dict.fromkeys(mistyped, Finding(code="count-not-a-number", met=False, reading="entry"))
        )
    votes_for, votes_against, abstentions = map(int, typed.values())
    count = UnnamedCount(votes_for=votes_for, votes_against=votes_against, abstentions=abstentions)
    empty = Finding(code="count-empty", met=False, reading="entry")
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
