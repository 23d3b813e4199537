"""Ask the second person to confirm what is waiting, and work out what each request shows."""

from __future__ import annotations

from dataclasses import dataclass, replace
from itertools import takewhile
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Choice
from bot.rules.parsing.motion_titles import MotionTitle
from bot.services.common.write_ups import list_held_batches
from bot.services.people.seats import map_departures
from bot.services.record.budgets import FundingBrief, find_overspending
from bot.services.record.confirmers import are_partners_unanimous, list_confirmers, list_entry_confirmers
from bot.services.record.disputes import dispute_of, is_disputed
from bot.services.record.first_asked import send_request
from bot.services.record.meeting_entries import list_entries
from bot.services.record.named_votes import was_agreed_without_count
from bot.services.record.outcomes import ended, is_unconfirmed, list_motions, outcome_now
from bot.services.record.reopenings import find_first_reopening
from bot.services.record.replaced import list_replaced
from bot.services.record.rules_input import load_facts
from bot.services.record.who_counts import map_newcomers
from storage.facts import SittingState
from storage.facts.acting import ASSUMED
from storage.facts.meeting_entries import MeetingEntry
from storage.facts.record_corrections import CorrectionState
from storage.message_keys import make_key

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping
    from datetime import datetime

    from bot.rules.facts.findings import Outcome
    from bot.rules.terms.parts import Terms
    from bot.services.people.room import Room
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction

REQUEST = "confirmation-request"
WRITE_UP_REQUEST = "write-up-request"
"""A request that has more than motions to confirm."""
MAX_IN_REQUEST = 8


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
    return status.sent or tx.waiting_parcel(key)[0]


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
