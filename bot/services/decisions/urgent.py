"""Somebody decides alone for the group: never what a conflict kept them from, and no interest of theirs unseen."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.common.permissions import not_met
from bot.services.interests.suggestions import bearing
from bot.services.people.on_decision import find_urgent_seat
from bot.services.people.presiding import presiding_over
from bot.services.record.lost_before import LOOKED_THROUGH, bare
from bot.services.record.outcomes import ended
from storage.facts import Conflict, DecisionState

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from bot.rules.facts.findings import Finding
    from bot.services.decisions.proposal import Draft, OpenDecision
    from storage.facts import Decision
    from storage.transaction import Transaction

REMEMBERED = timedelta(days=366)


def same_matter(
    tx: Transaction, body: str, draft: Draft | OpenDecision, after: str, now: datetime
) -> tuple[Decision, ...]:
    """What the group had before it of a matter to be decided alone, by title, text or `after`; the newest first."""
    if draft.channel is not Channel.URGENT:
        return ()
    said = {bare(draft.title), bare(draft.text)}
    return tuple(
        one
        for one in tx.decisions(body=body, limit=LOOKED_THROUGH)
        if one.id == after
        or (now - one.opened_at < REMEMBERED and not said.isdisjoint((bare(one.title), bare(one.text))))
    )


def kept_from(tx: Transaction, before: tuple[Decision, ...]) -> Finding | None:
    """Why whoever acts does not decide this alone: they were ruled to have a conflict when the group had it."""
    for earlier in before:
        mine = (one.ruling for one in tx.conflicts(earlier.id) if one.declared_by == tx.act.person)
        if any(ruling is not None and ruling.recuses for ruling in mine):
            return not_met(tx.terms_on(earlier), "recused-on-matter", "conflicts", ref=earlier.ref)
    return None


def bring_own(tx: Transaction, decision: Decision, before: tuple[Decision, ...], now: datetime) -> None:
    """What whoever decides has declared and this concerns counts as declared on it: somebody else rules on it.

    That is an interest on the same matter that nobody has ruled on, and each in the register that the words name.
    """
    terms = tx.terms_on(decision)
    seat = find_urgent_seat(terms, decision, tx.electorate(decision.id))
    for kind, nature in dict.fromkeys(_declared(tx, decision, before, now)) if seat else ():
        conflict = Conflict(
            team=decision.team,
            id=tx.new_id(),
            decision=decision.id,
            seat=seat or "",
            declared_by=decision.opened_by,
            kind=kind,
            nature=nature,
            declared_at=now,
        )
        asked = presiding_over(tx, decision, terms, conflict).person
        tx.add_conflict(replace(conflict, asked=asked))
        data = {"conflict": conflict.id, "of_seat": conflict.seat, "asked": asked}
        tx.log(decision.body, "slack:conflict:brought", data, decision=decision.id)


def _declared(
    tx: Transaction, decision: Decision, before: tuple[Decision, ...], now: datetime
) -> Iterator[tuple[str, str]]:
    """Kind and nature of each."""
    person = decision.opened_by
    for earlier in before:
        yield from (
            (one.kind, one.nature) for one in tx.conflicts(earlier.id) if one.declared_by == person and not one.ruling
        )
    for interest in bearing(tx.interests(decision.body), tx, decision, now):
        if interest.person == person:
            yield interest.kind, interest.nature


def told_before(tx: Transaction, before: tuple[Decision, ...]) -> dict[str, object]:
    """What the members are reminded of: that they are voting on the same matter, or how they ended it."""
    newest = next((one for one in before if one.state is not DecisionState.WITHDRAWN), None)
    if newest is None:
        return {}
    outcome = ended(tx, newest)
    return {"before": newest.ref, "ended": outcome.result.value if outcome else "open"}
