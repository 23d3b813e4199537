"""Reading many bodies or decisions together: one question to all of them, where each would be asked alone."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable

    from storage.facts import Body, Decision
    from storage.transaction import Transaction


def read_bodies(tx: Transaction, bodies: Collection[Body]) -> None:
    """From now on what is asked of one of these bodies is asked of all."""
    tx.together("bodies", [one.id for one in bodies])
    tx.together("heads", [tx.origin(one.id) for one in bodies])
    tx.together("terms", [one.terms for one in bodies])
    for body in bodies:
        tx.terms(body.terms)


def read_decisions(tx: Transaction, decisions: Collection[Decision], meetings: Iterable[str] = ()) -> None:
    """From now on what is asked of one of these decisions is asked of all, with those that decided them anew.

    `meetings`: of which the same will be asked as of those that took the decisions, or answered to their ratification.
    """
    tx.together("decisions", [one.id for one in decisions])
    asked = (tx.opened_again, tx.tabled, tx.meeting_answers, tx.recorded_votes, tx.denials)
    tx.at_once((one.id for one in decisions), *asked)
    again = [later for one in decisions for later in tx.opened_again(one.id)]
    found = {one.id: one for one in (*decisions, *again)}
    tx.together("decisions", found)
    tx.together("terms", [one.terms for one in found.values()])
    tabled = [one.meeting for ident in found if (one := tx.tabled(ident)) is not None]
    answered = [one.meeting for ident in found for one in tx.meeting_answers(ident)]
    tx.together("meetings", [*tabled, *answered, *meetings])
