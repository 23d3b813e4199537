"""Work out what follows from a transaction, so that a service only has to store and log its facts.

`follow_results` goes by the events that were logged. `settle_body` then compares what is owed with what exists, so
running it again changes nothing and sends nothing.

The periodic check covers what time alone changes. Only results follow during the hold after a restore. Call one of the
parts yourself only if no event implies it, or the rest of the act needs its result.
"""

from collections.abc import Callable, Collection
from datetime import timedelta

from bot.rules.facts.findings import Result, Waiting
from bot.services.agenda.automatic_items import update_agendas
from bot.services.alternates.applied_mandates import apply_period_proxies
from bot.services.alternates.cover import settle_cover
from bot.services.decisions.casting_vote import CASTING_EVENTS, ask_for_casting_vote, ask_to_confirm
from bot.services.decisions.recorded_attendance import DENIED
from bot.services.decisions.reminders import ask_proxy_holders, send_missed_proposal
from bot.services.decisions.reopening import redraw_earlier
from bot.services.decisions.signature import ask_signatories
from bot.services.decisions.spending_notices import ask_committed
from bot.services.decisions.status_changes import announce_changes
from bot.services.results.outcomes import outcome_now
from bot.services.results.periods import TIME_GIVEN
from bot.services.results.rules_input import load_facts
from bot.services.results.ties import needs_casting_vote
from bot.services.results.withdrawals import WITHDRAWN
from bot.services.shared_writes.confirmations import ENTRY_EVENTS, request_confirmations
from bot.services.shared_writes.messages import refresh_result
from bot.services.shared_writes.ruling_requests import ask_to_rule
from storage.facts import Decision, DecisionState, Said, StepKind
from storage.facts.meeting_entries import EntryKind, MeetingEntry
from storage.queries.log import PendingEvent
from storage.store import Store, create_engine
from storage.transaction import Consequences, Transaction

_OPENED, _CLOSED = "slack:decision:opened", "clock:decision:closed"
_CLOSING_EVENTS = (_CLOSED, "slack:vote:closed")
_SIGNED, _STATED, _RATIFIED = "slack:signature:given", "slack:statement:made", "slack:ratification:recorded"
_ENTRY_HELD, _DEPUTY_ANSWERED = "slack:write-up:to-confirm", "slack:alternate:confirmation"
_DEPARTED = "slack:decision:later-departures"
_RESULT_ANSWERS = {ENTRY_EVENTS[StepKind.ENTRY_CONFIRMED], ENTRY_EVENTS[StepKind.ENTRY_REFUSED]}
_ENTRY_ANSWERS = {"slack:write-up:confirmed", "slack:write-up:refused", "slack:write-up:released"}

_CHANGES_OUTCOME = {
    *CASTING_EVENTS.values(),
    *_RESULT_ANSWERS,
    ENTRY_EVENTS[StepKind.CASTING_RECORDED],
    WITHDRAWN,
    "slack:conflict:ruled-after-close",
    "slack:rule:answered",
    "slack:signature:declined",
}
_DISPUTES = {DENIED, _DEPARTED, "slack:ballot:objected", "slack:objection:withdrawn"}
"""Each of these has its own notice in the channel."""
_CHANGES_RESULT = {
    *_CHANGES_OUTCOME,
    *_DISPUTES,
    *_ENTRY_ANSWERS,
    _ENTRY_HELD,
    _RATIFIED,
    _SIGNED,
    _STATED,
    TIME_GIVEN,
    "clock:veto:lapsed",
    "slack:decision:disclosed",
    "slack:ratification:awaits-ruling",
    "slack:result:confirmed",
}
"""The events after which a closed decision's result reads differently."""
_CHANGES_VERSIONS = {*_CHANGES_OUTCOME, _OPENED, _CLOSED, "slack:decision:withdrawn"}
"""The events by which a decision can replace or revive another version of its proposal."""


def open_store(url: str, clock: Callable[[], timedelta] | None = None) -> Store:
    """Create a store for `sqlite:///path` or `postgresql://...`, whose transactions all have their consequences.

    `clock` returns an offset to add to the database's time. The demo uses it to move time forward.
    """
    return Store(create_engine(url), clock, CONSEQUENCES)


def follow_results(tx: Transaction, events: list[PendingEvent]) -> None:
    """Announce each result that these events have changed, and ask for what their meetings now need confirmed."""
    if _is_upgrade(tx):
        return
    news = [event for event in events if _is_news(event)]
    still_open = {event.decision for event in news if event.type == _CLOSED and event.decision}
    for event in news:
        if event.type == _CLOSED:  # Its close announces it, with whatever had happened by then.
            still_open -= {event.decision}
        _follow_result(tx, event, still_open)
    meetings = {meeting for event in news if (meeting := _find_meeting_to_ask(tx, event))}
    for meeting in sorted(meetings):
        request_confirmations(tx, meeting)


def _is_news(event: PendingEvent) -> bool:
    """Return False for the cases of an event that change no result, or whose act announces it, as a correction does."""
    if event.type == _OPENED:
        return "after" in event.data
    if event.type == _STATED:
        return bool(event.data["kind"] == Said.LACKS_AUTHORITY.value)
    if event.type == _ENTRY_HELD:  # An appointment is asked about with the entry that relies on it.
        return bool(event.data["kind"] != EntryKind.APPOINTMENT.value)
    if event.type == DENIED:  # One that was made before the decision is part of its first result.
        return "disputed" in event.data
    if event.type == _DEPARTED:  # Most results do not rest on the member who left.
        return "disputed" in event.data
    if event.type in _RESULT_ANSWERS:  # A correction that restores a motion has yet to count it.
        return "result" in event.data
    return not (event.type == _RATIFIED and "correction" in event.data)


def _follow_result(tx: Transaction, event: PendingEvent, still_open: Collection[str]) -> None:
    """Refresh the event's result and its other versions. Leave out those that were `still_open` when it was logged."""
    changes_result, changes_versions = event.type in _CHANGES_RESULT, event.type in _CHANGES_VERSIONS
    decision = tx.decision(event.decision) if event.decision and (changes_result or changes_versions) else None
    if decision is None:
        return
    if changes_result and decision.state is DecisionState.CLOSED and decision.id not in still_open:
        refresh_result(tx, decision, is_announced=event.type in _DISPUTES)
    # A refusal leaves in force what the decision would replace, and a signature after it ends that again.
    if changes_versions or (event.type == _SIGNED and len(tx.signatures(decision.id)) > 1):
        redraw_earlier(tx, decision, left_out=still_open)


def _find_meeting_to_ask(tx: Transaction, event: PendingEvent) -> str | None:
    """Return the event's meeting, if it may have changed what waits there to be confirmed, or who can confirm it."""
    if event.type in _RESULT_ANSWERS and event.decision:
        tabled = tx.tabled(event.decision)
        return tabled.meeting if tabled else None
    if event.type in _ENTRY_ANSWERS:
        entry = tx.get(MeetingEntry, event.data["entry"])
        return entry.meeting if entry else None
    is_change = (
        event.type in (_ENTRY_HELD, "slack:meeting:closed", "slack:proxy:confirmed")
        or (event.type == DENIED and "of_proxy" in event.data)
        or (event.type == _DEPUTY_ANSWERED and event.data["sent"])  # The deputy may now be the second person.
    )
    return str(event.data["meeting"]) if is_change else None


def settle_body(tx: Transaction, body: str, decisions: set[str]) -> None:
    """Bring a committee's agendas and cover up to date, with the requests about the `decisions` that have changed.

    Requests come first, because a tie can end there. Cover depends on the agendas, and meetings are locked before it.
    """
    if _is_upgrade(tx) or tx.act.is_restoring or tx.frozen_since(body) is not None:
        return  # Nothing may follow from an incomplete record. The act that ends the hold catches up.
    unsettled = tx.unsettled(body)
    changed = [decision for decision in reversed(unsettled) if decision.id in decisions]
    if len(changed) == 1 and _is_only_an_undecided_close(tx, decision := changed[0]):
        # Such a result is the slowest to count. Its close has asked for any ruling or casting vote, and no agenda
        # changes until it is decided.
        if not needs_casting_vote(tx, decision, decision.outcome):
            ask_to_confirm(tx, decision, tx.terms_on(decision), decision.outcome)
    else:
        for decision in changed:
            _request_answers(tx, decision)
            ask_committed(tx, decision)
        update_agendas(tx, body)
    settle_cover(tx, body)
    for decision in unsettled:
        apply_period_proxies(tx, decision)
        ask_proxy_holders(tx, decision)
        send_missed_proposal(tx, decision)


def _is_only_an_undecided_close(tx: Transaction, decision: Decision) -> bool:
    outcome = decision.outcome
    if outcome is None or outcome.result is not Result.UNDETERMINED or outcome.is_void or decision.again_of:
        return False
    return Waiting.SIGNATURE not in outcome.waiting_for and tx.ends_with_event(_CLOSING_EVENTS, decision.id)


def _request_answers(tx: Transaction, decision: Decision) -> None:
    """Ask for each ruling, casting vote, confirmation and signature that a result waits for."""
    if decision.current_state is not DecisionState.CLOSED:
        return
    facts = load_facts(tx, decision)
    outcome = outcome_now(tx, facts)
    is_held = decision.hold is not None
    is_tied = not is_held and needs_casting_vote(tx, decision, outcome)
    if is_tied and ask_for_casting_vote(tx, decision):  # No one could give it, so the tie has ended.
        is_tied = False
        facts = load_facts(tx, tx.decision(decision.id) or decision)
        outcome = outcome_now(tx, facts)
    if not (is_held or is_tied):
        ask_to_confirm(tx, facts.decision, tx.terms_on(decision), outcome)
    ask_to_rule(tx, facts)
    if outcome is not None and Waiting.SIGNATURE in outcome.waiting_for:
        ask_signatories(tx, facts)


def _announce(tx: Transaction, decisions: list[str]) -> None:
    if not _is_upgrade(tx):
        announce_changes(tx, decisions)


def _is_upgrade(tx: Transaction) -> bool:
    """An upgrade changes how old business is stored, which is no news. Its steps send their own notices."""
    return tx.act.via == "upgrade"


CONSEQUENCES = Consequences(follow=follow_results, settle=settle_body, announce=_announce)
