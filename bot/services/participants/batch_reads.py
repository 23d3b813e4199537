"""Batch the reads of many bodies or decisions, so that each query runs once for all of them."""

from collections.abc import Collection, Iterable

from storage.facts import Body, Decision
from storage.transaction import Transaction


def read_bodies(tx: Transaction, bodies: Collection[Body]) -> None:
    """Batch later reads in this transaction: a query for one of these bodies fetches the rows for all of them."""
    tx.together("bodies", [body.id for body in bodies])
    tx.together("heads", [tx.origin(body.id) for body in bodies])
    tx.together("terms", [body.terms for body in bodies])
    for body in bodies:
        tx.terms(body.terms)


def read_roles(tx: Transaction, person: str) -> None:
    """Batch the reads of every body, and prefetch what `bodies_of` reads about a person."""
    tx.together("people", [person])  # This turns batching on, so that the bodies are read only once.
    tx.together("bodies", [body.id for body in tx.bodies()])
    tx.at_once([person], tx.seats_of, tx.offices_of, tx.mandates_of)


def read_decisions(tx: Transaction, decisions: Collection[Decision], meetings: Iterable[str] = ()) -> None:
    """Batch later reads of these decisions, and of the decisions that reopened them.

    Reads are also batched for the meetings that took the decisions or answered their ratification, together with any
    further `meetings`.
    """
    tx.together("decisions", [decision.id for decision in decisions])
    queries = (tx.opened_again, tx.tabled, tx.meeting_answers, tx.recorded_votes, tx.denials)
    tx.at_once((decision.id for decision in decisions), *queries)
    reopened = [later for decision in decisions for later in tx.opened_again(decision.id)]
    by_id = {decision.id: decision for decision in (*decisions, *reopened)}
    tx.together("decisions", by_id)
    tx.together("terms", [decision.terms for decision in by_id.values()])
    tabled = [motion.meeting for decision_id in by_id if (motion := tx.tabled(decision_id)) is not None]
    answered = [answer.meeting for decision_id in by_id for answer in tx.meeting_answers(decision_id)]
    tx.together("meetings", [*tabled, *answered, *meetings])


def read_votes(tx: Transaction, decisions: Iterable[Decision]) -> None:
    """Prefetch what `load_facts` reads of every decision. Call `read_decisions` first."""
    queries = (tx.electorate, tx.conflicts, tx.proxies, tx.statements, tx.steps, tx.ballots, tx.signature)
    tx.at_once((decision.id for decision in decisions), *queries, lambda ident: tx.nominations(decision=ident))


def read_meeting(tx: Transaction, meeting: str) -> None:
    """Batch later reads of a meeting's business, and of the motions that were put to it."""
    tx.together("meetings", [meeting])
    items = tx.items(meeting)
    tx.together("agendaitems", [item.id for item in items])
    tx.together("matters", [item.matter for item in items])
    motions = [tabled.decision for tabled in tx.tabled_at(meeting)]
    tx.together("decisions", motions)
