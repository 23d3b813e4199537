"""Hold a result for a second person, or for a rule that Quorate can't check, and ask someone to confirm it."""

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import takewhile
from typing import Any

from bot.rules.editing.procedure import is_agreement_rule
from bot.rules.facts.findings import Outcome, Result
from bot.rules.facts.record import Choice, MeetingVote
from bot.rules.parsing.text import MotionTitle
from bot.rules.schema.counting import UncheckedForm
from bot.rules.terms.parts import Terms, has_secret_ballots
from bot.services.ledger.budgets import FundingBrief, find_overspending
from bot.services.matters.interests import has_interest
from bot.services.matters.kept_out import list_secretaries
from bot.services.participants.decision_roles import SECRETARIAT, Room
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.seats import map_departures, seated_under
from bot.services.results.disputes import dispute_of, is_disputed, list_replaced
from bot.services.results.doubts import list_awaited_on_motion
from bot.services.results.facts import DecisionFacts
from bot.services.results.how_reached import was_agreed_without_count
from bot.services.results.meeting_records import find_first_reopening, list_entries
from bot.services.results.outcomes import ended, is_unconfirmed, list_motions, opened_again, outcome_now
from bot.services.results.ratification_votes import on_record
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import (
    Doubt,
    are_partners_unanimous,
    choose_confirmers,
    find_motion_doubt,
    find_vote_doubt,
    has_avoided_rule,
    list_confirmers,
    list_entry_confirmers,
    map_newcomers,
)
from bot.services.results.write_ups import list_held_batches
from bot.services.shared_writes.meeting_messages import add_to_batch
from bot.services.shared_writes.messages import send_request
from storage.facts import Decision, Sitting, SittingState, Step, StepKind
from storage.facts.acting import ASSUMED
from storage.facts.meeting_entries import EntryKind, MeetingEntry
from storage.facts.record_corrections import CorrectionState
from storage.message_keys import make_key
from storage.transaction import Transaction

REQUEST = "confirmation-request"
WRITE_UP_REQUEST = "write-up-request"
"""A request that has more than motions to confirm."""
MAX_IN_REQUEST = 8

ENTRY_EVENTS = {
    StepKind.TO_CONFIRM: "slack:entry:to-confirm",
    StepKind.CASTING_RECORDED: "slack:casting:recorded",
    StepKind.ENTRY_CONFIRMED: "slack:entry:confirmed",
    StepKind.ENTRY_REFUSED: "slack:entry:refused",
}
"""The audit log entry for each step."""
HOLD_LIFTED = "slack:entry:hold-lifted"
"""The entry that cancels `TO_CONFIRM`, because only a slip called for it."""

AGREEMENT, OTHERS = "agreement", "others"
"""The two parts of a request, which are answered separately."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnProxy:
    """The reader's proxy vote, which is all that they are asked to confirm. `choice` is None if its holder chose."""

    choice: Choice | None
    is_set_aside: bool = False
    is_assumed: bool = False
    """As in `AppliedVote`."""
    is_withdrawn: bool = False
    """An officer recorded that they withdrew it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class WaitingEntry:
    """A result that is to be confirmed. `outcome` is what it will then be."""

    decision: Decision
    outcome: Outcome
    agreed: bool
    casting: Choice | None
    was_agreed: bool = False
    """As in `HowReached`. `agreed` is for a consensus."""
    is_disputed: bool = False
    newcomers: tuple[str, ...] = ()
    """Those present whose appointments were entered after the meeting began."""
    leavers: tuple[str, ...] = ()
    """Those who are not counted because their departures were backdated."""
    notice_at: datetime | None = None
    """When notice is said to have been given, if the meeting was not called in Quorate."""
    own_proxy: OwnProxy | None = None
    is_after_reopening: bool = False
    earlier: Outcome | None = None
    """The last result under the same item before it that was not carried, or was refused."""
    present: tuple[str, ...] = ()
    """The voters who are recorded as present, if partners must be unanimous."""
    objections: tuple[tuple[str, str], ...] = ()
    """Who disputes it, each with a `Denial.kind`. That never says how they voted."""
    replaces: str = ""
    """The reference of the carried decision whose place it takes."""
    item_title: str = ""
    """Its agenda item, if it has no title of its own and its wording does not name the item."""
    overspending: FundingBrief | None = None
    is_being_corrected: bool = False


def has_waiting_correction(tx: Transaction, meeting: str, decision: str) -> bool:
    """Return whether a meeting's waiting corrections would change anything about a decision, even only its figures."""
    previews = (row.preview for row in tx.record_corrections(meeting, CorrectionState.WAITING) if row.preview)
    return any(effect.decision == decision for preview in previews for effect in preview.effects)


def list_action_request(tx: Transaction, facts: DecisionFacts) -> list[WaitingEntry]:
    """Return a decision between meetings that is to be confirmed, as the only entry in its request."""
    outcome = outcome_now(tx, facts.as_confirmed)
    if outcome is None:
        return []
    leavers = tuple(dict.fromkeys(row.person for row in facts.departures))
    return [WaitingEntry(decision=facts.decision, outcome=outcome, agreed=False, casting=None, leavers=leavers)]


def request_action_confirmation(tx: Transaction, action: Decision) -> None:
    """Ask for a decision between meetings to be confirmed, and update the requests that were already sent."""
    send_request(tx, REQUEST, action, list_confirmers(tx, load_facts(tx, action)))
    tx.changed(decision=action.id)


def list_requests(tx: Transaction, meeting: str) -> dict[str, list[list[WaitingEntry]]]:
    """Return each confirmer's waiting entries at a meeting, in one list for each message.

    A confidential motion has a message of its own, because the others can be emailed.
    """
    motions = filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting)))
    requests: dict[str, list[list[WaitingEntry]]] = {}
    for motion in sorted(motions, key=lambda motion: (motion.opened_at, len(motion.ref), motion.ref)):
        facts = load_facts(tx, motion) if is_unconfirmed(tx, motion) else None
        outcome = None if facts is None else outcome_now(tx, facts.as_confirmed)
        if facts is None or facts.room is None or outcome is None:
            continue
        entry = _describe_motion(tx, facts, facts.room, outcome)
        for person in list_confirmers(tx, facts):
            entry = replace(entry, own_proxy=_find_own_proxy(facts, person))
            messages = requests.setdefault(person, [])
            shared = (listed for listed in messages if listed[0].decision.confidential is motion.confidential is None)
            if listed := next((listed for listed in shared if len(listed) < MAX_IN_REQUEST), None):
                listed.append(entry)
            else:
                messages.append([entry])
    return requests


def _describe_motion(tx: Transaction, facts: DecisionFacts, room: Room, outcome: Outcome) -> WaitingEntry:
    motion, terms = facts.decision, tx.terms_on(facts.decision)
    held, sitting = tx.meeting(room.meeting), tx.sitting(room.meeting)
    newcomers = map_newcomers(tx, held, terms) if held else {}
    departures = map_departures(tx, held, terms, tx.now()) if held else {}
    members = {row.person for row in facts.electorate}
    reopened_at, is_in_dispute = find_first_reopening(tx, sitting), is_disputed(tx, motion)
    return WaitingEntry(
        decision=motion,
        outcome=outcome,
        agreed=room.agreed,
        was_agreed=was_agreed_without_count(tx, motion),
        casting=facts.recorded_casting.choice if facts.recorded_casting else None,
        notice_at=sitting.called_at if sitting and sitting.outside_notice else None,
        is_disputed=is_in_dispute,
        newcomers=tuple(person for person in room.there.values() if person in newcomers),
        leavers=tuple(post.person for post in departures.values() if post.person not in members),
        is_after_reopening=reopened_at is not None and motion.opened_at >= reopened_at,
        earlier=_find_earlier_result(tx, motion, room.item),
        present=list_partners_present(terms, room.there),
        objections=_list_objections(tx, facts) if is_in_dispute else (),
        replaces=_find_replaced(tx, motion) if outcome.result is Result.CARRIED else "",
        item_title=_find_item_title(tx, motion, room.item),
        overspending=find_overspending(tx, motion) if outcome.result is Result.CARRIED else None,
        is_being_corrected=has_waiting_correction(tx, room.meeting, motion.id),
    )


def _find_item_title(tx: Transaction, motion: Decision, item_id: str) -> str:
    item = tx.item(item_id) if isinstance(motion.title, MotionTitle) else None
    if item is None or item.title.casefold() in motion.text.casefold():
        return ""
    return item.title if item.confidential is None or motion.confidential is not None else ""


def _find_replaced(tx: Transaction, motion: Decision) -> str:
    replaced = list_replaced(tx, motion) if motion.again_of else []
    return next((row.ref for row in replaced if row.confidential is None or motion.confidential is not None), "")


def list_partners_present(terms: Terms, there: Mapping[str, str]) -> tuple[str, ...]:
    """Return the voters who are present, if partners must be unanimous. Each of them is then said to have agreed."""
    voters = tuple(there[seat.id] for seat in terms.seats if seat.id in terms.voters and seat.id in there)
    return voters if are_partners_unanimous(terms) else ()


def _find_earlier_result(tx: Transaction, motion: Decision, item_id: str) -> Outcome | None:
    item = tx.item(item_id)
    earlier = takewhile(lambda other: other.id != motion.id, list_motions(tx, item) if item else ())
    shown = (other for other in earlier if other.confidential is None or motion.confidential is not None)
    failed = [outcome for other in shown if (outcome := ended(tx, other)) is not None and outcome.has_failed]
    return failed[-1] if failed else None


def _list_objections(tx: Transaction, facts: DecisionFacts) -> tuple[tuple[str, str], ...]:
    dispute = dispute_of(tx, facts)
    if dispute is None:
        return ()
    disowned = (vote for vote in tx.recorded_votes(facts.decision.id) if vote.disowned and vote.seat in dispute.seats)
    kinds = {vote.person: "vote" for vote in disowned} | {denial.person: denial.kind for denial in dispute.denials}
    return tuple(kinds.items())


def _find_own_proxy(facts: DecisionFacts, person: str) -> OwnProxy | None:
    there = facts.room.there.values() if facts.room else ()
    proxy = next((proxy for proxy in reversed(facts.proxies) if proxy.lodged_by == person not in there), None)
    if proxy is None:
        return None
    is_assumed = proxy.unconfirmed_from == ASSUMED
    return OwnProxy(
        choice=proxy.instruction,
        is_set_aside=bool(proxy.set_aside_by),
        is_assumed=is_assumed,
        is_withdrawn=proxy.is_withdrawal,
    )


def map_other_entries(tx: Transaction, meeting: str) -> dict[str, list[MeetingEntry]]:
    """Return each confirmer's waiting ratifications, approvals of minutes and appointments at a meeting."""
    held, waiting = tx.meeting(meeting), dict[str, list[MeetingEntry]]()
    for entry in list_entries(tx, held) if held else ():
        for person in list_entry_confirmers(tx, entry):
            waiting.setdefault(person, []).append(entry)
    return waiting


def find_shared_motions(messages: Iterable[list[WaitingEntry]]) -> list[WaitingEntry]:
    """Return those of a confirmer's motions that go in one message with their other entries."""
    return next((motions for motions in messages if motions[0].decision.confidential is None), [])


def _has_request(tx: Transaction, entry: WaitingEntry, person: str) -> bool:
    """Return whether a request for this entry is posted or on its way. It also lists the entries around it."""
    key = make_key(REQUEST, entry.decision.id, person)
    status = tx.standing(key)
    if status is None:
        return key in tx.posted_to(person)
    return status.sent or tx.waiting_message(key)[0]


def request_confirmations(tx: Transaction, meeting: str) -> None:
    """Ask each confirmer about a meeting's waiting entries. New entries join a request that is not yet answered.

    Each request waits for the meeting's receipts.
    """
    others, sitting = map_other_entries(tx, meeting), tx.sitting(meeting)
    for person, messages in list_requests(tx, meeting).items():
        shared = find_shared_motions(messages) if person in others else []
        if shared:  # They may have been entered before there was another request to join.
            tx.discard_held_messages([make_key(REQUEST, entry.decision.id, person) for entry in shared])
        for motions in messages:
            if motions is not shared and not any(_has_request(tx, entry, person) for entry in motions[1:]):
                send_request(tx, REQUEST, motions[0].decision, [person])
    for person, (entry, *_) in others.items():
        key, data = make_key(WRITE_UP_REQUEST, entry.id, person), {"meeting": meeting}
        if sitting is not None:
            due_at = next((batch.due_at for batch in list_held_batches(tx, sitting.body, meeting)), None)
            tx.post(WRITE_UP_REQUEST, body=sitting.body, to=person, key=key, data=data, not_before=due_at)
        if sitting is not None and sitting.state is not SittingState.SITTING:
            tx.release_messages([key])
    tx.changed(meeting=meeting)


def build_vote_fields(tx: Transaction, decision: Decision | None, vote: MeetingVote | None) -> dict[str, object]:
    """Return an event's fields for the vote. If ballots are secret, the log holds only a commitment to it."""
    if decision is not None and vote is not None and is_vote_secret(tx, decision, vote.terms):
        return {"vote": None, "secret_vote": tx.text(json.dumps(on_record(vote)))}
    return {"vote": on_record(vote)}


def read_logged_vote(tx: Transaction, data: Mapping[str, Any]) -> object:
    """Return an event's vote in the form that `on_record` gives, or None if it has none."""
    if "secret_vote" not in data:
        return data.get("vote")
    text = tx.verified_text(data["secret_vote"])
    return json.loads(text) if text else None


def is_vote_secret(tx: Transaction, decision: Decision, ratifying_terms: str) -> bool:
    """The terms may have made ballots secret between the decision and the meeting."""
    if tx.terms_on(decision).ballots.shown == "never":
        return True
    return bool(ratifying_terms) and has_secret_ballots(tx.terms(ratifying_terms))


def add_entry_step(
    tx: Transaction, decision: Decision, kind: StepKind, *, seat: str = "", choice: Choice | None = None, by: str = ""
) -> None:
    step = Step(team=decision.team, decision=decision.id, kind=kind, seat=seat, person=by or tx.act.person, at=tx.now())
    tx.add(replace(step, choice=choice))


def hold_if_unchecked(tx: Transaction, meeting: MeetingFacts, motion: Decision, closes_at: datetime) -> None:
    """Mark a motion that is being closed as to be confirmed, if one person's word is not enough for its result."""
    if meeting.sitting.lacks_notice:
        return
    facts = load_facts(tx, replace(motion, closed_at=closes_at))
    if (doubt := find_motion_doubt(tx, meeting, facts)) is not None:
        _hold(tx, motion, doubt)
        hold_appointments(tx, meeting)
        return
    awaited = list_awaited_on_motion(tx, facts)
    if seat := next((seat for seat, member in awaited.items() if member != tx.act.person), ""):
        _hold(tx, motion, Doubt(why="proxy", author=tx.act.person), seat=seat)


def hold_vote_if_unchecked(tx: Transaction, vote: Decision, closes_at: datetime) -> None:
    """Mark a vote between meetings that is closing as to be confirmed, if the votes recorded for others need that."""
    if (doubt := find_vote_doubt(tx, load_facts(tx, replace(vote, closed_at=closes_at)))) is not None:
        _hold(tx, vote, doubt)


def hold_action_if_unchecked(tx: Transaction, action: Decision) -> None:
    """Mark a chair's action that is being taken as to be confirmed, if the answer about its cost needs that."""
    if has_avoided_rule(tx, action):
        _hold(tx, action, Doubt(why="cost", author=tx.act.person))


def _hold(tx: Transaction, decision: Decision, doubt: Doubt, *, seat: str = "") -> None:
    add_entry_step(tx, decision, StepKind.TO_CONFIRM, seat=seat, by=doubt.author)
    data = {"seat": seat, "why": doubt.why} | ({} if doubt.author == tx.act.person else {"by": doubt.author})
    tx.log(decision.body, ENTRY_EVENTS[StepKind.TO_CONFIRM], data, decision=decision.id)


def hold_entry(
    tx: Transaction,
    meeting: MeetingFacts,
    kind: EntryKind,
    about: str,
    *,
    note: str = "",
    vote: MeetingVote | None = None,
    by: str = "",
    nominee: str | None = None,
    deputies: tuple[str, ...] = (),
) -> MeetingEntry:
    """Store a ratification or an approval of minutes as to be confirmed."""
    entry = replace(_build_entry(tx, meeting, kind, about, by or tx.act.person), note=note, vote=vote, nominee=nominee)
    entry = replace(entry, deputy_seats=" ".join(deputies) or None)
    hold_appointments(tx, meeting)
    _store_entry(tx, meeting, entry)
    add_to_batch(tx, meeting.body.id, entry.meeting, about)
    return entry


def hold_appointments(tx: Transaction, meeting: MeetingFacts) -> None:
    """List as to be confirmed each member who is present under a backdated appointment, once something else waits."""
    newcomers = map_newcomers(tx, meeting.meeting, meeting.terms)
    listed = {entry.about for entry in tx.all(MeetingEntry, meeting=meeting.meeting.id)} if newcomers else set()
    for person in sorted(set(newcomers).intersection(meeting.there.values()) - listed):
        _store_entry(tx, meeting, _build_entry(tx, meeting, EntryKind.APPOINTMENT, person, newcomers[person]))


def _build_entry(tx: Transaction, meeting: MeetingFacts, kind: EntryKind, about: str, author: str) -> MeetingEntry:
    held = meeting.meeting
    return MeetingEntry(
        team=held.team, id=tx.new_id(), meeting=held.id, kind=kind, about=about, recorded_by=author, at=tx.now()
    )


def _store_entry(tx: Transaction, meeting: MeetingFacts, entry: MeetingEntry) -> None:
    tx.add(entry)
    tx.update(Sitting, entry.meeting, has_entries=True)
    data = {"entry": entry.id, "meeting": entry.meeting, "kind": entry.kind.value, "about": entry.about}
    decision = entry.about if entry.is_ratification else None
    details = build_vote_fields(tx, tx.decision(decision) if decision else None, entry.vote)
    details["note"] = tx.text(entry.note) if entry.note else None
    details |= {"nominee": entry.nominee} if entry.nominee else {}
    details |= {"deputies": list(entry.awaited_deputies)} if entry.deputy_seats else {}
    tx.log(
        meeting.body.id, "slack:write-up:to-confirm", {**data, **details, "by": entry.recorded_by}, decision=decision
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class HeldResult:
    """A result, and the rules on it that one person is asked about."""

    decision: Decision
    outcome: Outcome
    rules: tuple[UncheckedForm, ...]
    was_agreed: bool = False


def select_part(rules: tuple[UncheckedForm, ...], part: str) -> tuple[UncheckedForm, ...]:
    """Return the rules that ask for someone's own agreement, or the others. With no part, return them all."""
    return tuple(rule for rule in rules if not part or is_agreement_rule(rule) == (part == AGREEMENT))


def list_awaited_rules(tx: Transaction, decision: Decision) -> list[UncheckedForm]:
    """Return the rules that a result waits for. Nothing is asked about a disputed or replaced result."""
    terms = tx.terms_on(decision)
    outcome = ended(tx, decision) if terms.unchecked else None
    if outcome is None or not outcome.unchecked_rules or opened_again(tx, decision) or is_disputed(tx, decision):
        return []
    return [rule for rule in terms.unchecked if rule.id in outcome.unchecked_rules]


def map_rule_confirmers(tx: Transaction, decision: Decision) -> dict[str, tuple[UncheckedForm, ...]]:
    """Return the rules that each person can answer now."""
    asked: dict[str, tuple[UncheckedForm, ...]] = {}
    for rule in list_awaited_rules(tx, decision):
        for person in _list_confirmers(tx, decision, rule):
            asked[person] = (*asked.get(person, ()), rule)
    return asked


def _list_confirmers(tx: Transaction, decision: Decision, rule: UncheckedForm) -> tuple[str, ...]:
    """Return the person whom a rule names, or else the Chair, the Vice Chair or the secretary.

    No one answers for their own chair's action, or on a matter in which they have an interest.
    """
    terms = tx.terms_on(decision)
    holders: dict[str, str | None] = dict(seated_under(tx, decision.body, terms))
    places = [rule.confirmed_by] if rule.confirmed_by else list(terms.may_preside)
    for secretary in () if rule.confirmed_by else list_secretaries(tx, decision.body, decision):
        places.append(place := f"{SECRETARIAT}:{secretary}")
        holders[place] = secretary
    author = decision.opened_by if terms.channels[decision.channel].alone else ""
    eligible = {
        place: person
        for place in places
        if (person := holders.get(place)) and person != author and not has_interest(tx, decision.matter, person)
    }
    return choose_confirmers(tx, decision.body, places, eligible)


def list_held_results(tx: Transaction, decision: Decision, person: str) -> tuple[HeldResult, ...]:
    """Return what one request shows a person: this result, or all that wait for them at its meeting.

    A confidential motion has a request of its own, because the others can be emailed.
    """
    tabled = tx.tabled(decision.id) if decision.confidential is None else None
    items = tx.items(tabled.meeting) if tabled else ()
    motions = [motion for item in items for motion in list_motions(tx, item) if motion.confidential is None]
    held = [
        HeldResult(decision=motion, outcome=outcome, rules=rules, was_agreed=was_agreed_without_count(tx, motion))
        for motion in motions or [decision]
        if (rules := map_rule_confirmers(tx, motion).get(person)) and (outcome := ended(tx, motion))
    ]
    batches = (held[start : start + MAX_IN_REQUEST] for start in range(0, len(held), MAX_IN_REQUEST))
    return next((tuple(batch) for batch in batches if any(row.decision.id == decision.id for row in batch)), ())


def request_rule_confirmations(tx: Transaction, decision: Decision) -> None:
    """Ask about a result's rules. At a meeting it joins a request that is not yet answered."""
    tabled = tx.tabled(decision.id)
    others = (tx.decision(row.decision) for row in (tx.tabled_at(tabled.meeting) if tabled else ()))
    for motion in filter(None, others if tabled else [decision]):
        for person in map_rule_confirmers(tx, motion):
            for first in list_held_results(tx, motion, person)[:1]:
                send_request(tx, REQUEST, first.decision, [person])
        tx.changed(decision=motion.id)


def forward_rule_requests(tx: Transaction, body: str) -> None:
    """After a change of role, ask those who can now answer."""
    for decision in tx.unsettled(body):
        if decision.outcome is not None and tx.terms_on(decision).unchecked:
            request_rule_confirmations(tx, decision)
