"""Work out what follows from a transaction, so that a service only has to store and log its facts.

Each part compares what is owed with what exists, so running it again changes nothing and sends nothing.

The periodic check covers what time alone changes. Nothing follows during the hold after a restore. Call one of the
parts yourself only if the rest of the act needs its result, and say why.
"""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta

from bot.rules.facts.findings import Result, Waiting
from bot.services.agenda.automatic_items import update_agendas
from bot.services.alternates.cover import settle_cover
from bot.services.decisions.casting_vote import ask_for_casting_vote, ask_to_confirm
from bot.services.decisions.signature import ask_signatories
from bot.services.decisions.spending_notices import ask_committed
from bot.services.decisions.status_changes import announce_changes
from bot.services.results.outcomes import outcome_now
from bot.services.results.rules_input import load_facts
from bot.services.results.ties import needs_casting_vote
from bot.services.shared_writes.ruling_requests import ask_to_rule
from storage.facts import Decision, DecisionState
from storage.store import Store, create_engine
from storage.transaction import Consequences, Transaction

_CLOSING_EVENTS = ("clock:decision:closed", "slack:vote:closed")


def open_store(url: str, clock: Callable[[], timedelta] | None = None) -> Store:
    """Create a store for `sqlite:///path` or `postgresql://...`, whose transactions all have their consequences.

    `clock` returns an offset to add to the database's time. The demo uses it to move time forward.
    """
    return Store(create_engine(url), clock, CONSEQUENCES)


def settle_body(tx: Transaction, body: str, decisions: set[str]) -> None:
    """Bring a committee's agendas and cover up to date, with the requests about the `decisions` that have changed.

    Requests come first, because a tie can end there. Cover depends on the agendas, and meetings are locked before it.
    """
    if _is_upgrade(tx) or tx.act.is_restoring or tx.frozen_since(body) is not None:
        return  # Nothing may follow from an incomplete record. The act that ends the hold catches up.
    changed = [decision for decision in reversed(tx.unsettled(body)) if decision.id in decisions] if decisions else []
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


CONSEQUENCES = Consequences(settle=settle_body, announce=_announce)
