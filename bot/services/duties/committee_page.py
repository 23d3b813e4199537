"""The read model for a committee's page."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.parsing.currencies import STERLING
from bot.services.common.batch_reads import read_decisions
from bot.services.common.looking import can_see_in_body
from bot.services.common.visibility import Shown
from bot.services.duties.awaited import count_awaited
from bot.services.duties.committee_summary import CommitteeSummary, summarise_committee
from bot.services.duties.home import select_chased
from bot.services.duties.home_sections import list_roles
from bot.services.duties.lists import build_lines
from bot.services.duties.task_cache import load_tasks
from bot.services.duties.year_ahead import MeetingAhead, load_year_ahead
from bot.services.people.in_body import bodies_of
from bot.services.record.budgets import budgets_now
from bot.services.record.confirmation_requests import map_other_entries
from bot.services.usable_commands import list_commands_in
from storage.facts import Act, DecisionState

if TYPE_CHECKING:
    from storage.facts import Body
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class CommitteeQuery:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CommitteePage:
    summary: CommitteeSummary
    is_secretary: bool = False
    open_votes: int = 0
    is_officer: bool = False
    unconfirmed_entries: int = 0
    """Ratifications, approvals of minutes and appointments from a write-up that await a second person."""
    overspent: tuple[tuple[str, int], ...] = ()
    """The name of each current budget that is overspent as far as the reader knows, and by how many pence."""
    currency: str = STERLING
    commands: frozenset[str] = frozenset()
    """The commands that the reader can use in this committee."""
    year: tuple[MeetingAhead, ...] = ()


def find_own_committee(tx: Transaction, query: CommitteeQuery) -> Body | None:
    """Return the body if it is one of the reader's own. An office in its parent committee is not enough."""
    tx.together("people", [query.act.person])  # This turns batching on, so that the bodies are read only once.
    tx.together("bodies", [body.id for body in tx.bodies()])
    return next((body for body in bodies_of(tx, query.act.person) if body.id == query.body), None)


def load_committee_page(tx: Transaction, query: CommitteeQuery) -> CommitteePage | None:
    """Return a committee's page, or None if it is not one of the reader's own."""
    if (body := find_own_committee(tx, query)) is None:
        return None
    tx.parent_named(body.id)  # While every body is in the batch, this also reads who its sub-committees are.
    person = query.act.person
    roles = list_roles(tx, (body,), person)
    chased = select_chased(tx, roles, person)
    lines = build_lines(load_tasks(tx, (body,), chased)[body.id], body, person, tx.now())
    unsettled = tx.unsettled(body.id)
    closed = [decision for decision in unsettled if decision.current_state is DecisionState.CLOSED]
    read_decisions(tx, closed)
    return CommitteePage(
        summary=summarise_committee(tx, body, lines, count_awaited(tx, body.id), is_chased=body.id in chased),
        is_secretary=any(role.is_secretary for role in roles),
        open_votes=sum(decision.state is DecisionState.OPEN for decision in unsettled),
        is_officer=any(role.is_officer for role in roles),
        unconfirmed_entries=_count_unconfirmed_entries(tx, body),
        overspent=_list_overspent(tx, body, person),
        currency=tx.terms(body.terms).currency,
        commands=list_commands_in(tx, body),
        year=load_year_ahead(tx, body),
    )


def _count_unconfirmed_entries(tx: Transaction, body: Body) -> int:
    asked = (map_other_entries(tx, sitting.meeting).values() for sitting in tx.sittings_at_hand(body.id))
    return len({entry.id for by_person in asked for entries in by_person for entry in entries})


def _list_overspent(tx: Transaction, body: Body, person: str) -> tuple[tuple[str, int], ...]:
    budgets = budgets_now(tx, body, person) if can_see_in_body(tx, Shown.BUDGETS, body.id, person, "") else ()
    return tuple((brief.budget.name, -brief.left) for brief in budgets if brief.left < 0)
