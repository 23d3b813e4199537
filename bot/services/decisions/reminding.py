"""Whoever runs a decision has everybody reminded at once who has not answered yet."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.crowds import is_crowd
from bot.services.common.permissions import check_permission
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.common.roles import Role
from bot.services.decisions.vote_reminders import list_vote_reminders, queue_vote_reminder, remind_all
from bot.services.people.on_decision import offices
from bot.services.people.presiding import presider
from bot.services.record.rules_input import load_facts
from storage.facts import Act
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from bot.services.decisions.vote_reminders import Asked
    from bot.services.record.facts import DecisionFacts
    from storage.transaction import Transaction

APART = timedelta(hours=4)
"""So long after everybody was reminded nobody has them reminded of the same decision again."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RemindNow:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class RemindedNow:
    """`people`: who is reminded, each once."""

    decision: str
    ref: str
    people: tuple[str, ...]


def remind_now(tx: Transaction, command: RemindNow) -> RemindedNow | Refusal:
    """Owe everybody who has not answered a reminder with its buttons, at any hour: somebody has asked for it."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now, terms, person = tx.now(), tx.terms_on(decision), command.act.person
    facts = load_facts(tx, decision)
    presiding = presider(tx, decision, terms)
    roles = offices(tx, decision, terms, person)
    if presiding is not None and presiding.person == person:
        roles |= {Role.PRESIDING}
    asked = _others(terms, facts, person)
    if (finding := _bar(terms, facts, roles, asked, now)) is not None:
        return refuse(tx, "reminding", finding, decision)

    tx.update_decision(decision.id, reminded_at=now)
    people = tuple(dict.fromkeys(one.person for one in asked))
    tx.log(decision.body, "slack:decision:reminded", {"ref": decision.ref, "people": len(people)}, decision=decision.id)

    slot = f"asked:{now.isoformat()}"
    if is_crowd(asked):
        remind_all(tx, decision, slot)
    for one in () if is_crowd(asked) else asked:
        queue_vote_reminder(tx, decision, one, slot, now)
    return RemindedNow(decision=decision.id, ref=decision.ref, people=people)


def may_remind(terms: Terms, facts: DecisionFacts, roles: frozenset[Role], person: str, now: datetime) -> bool:
    """Whether somebody in these roles may have anybody reminded now."""
    return _bar(terms, facts, roles, _others(terms, facts, person), now) is None


def _bar(
    terms: Terms, facts: DecisionFacts, roles: frozenset[Role], asked: list[Asked], now: datetime
) -> Finding | None:
    """Why nobody is reminded now: they were a short while ago, or all have answered."""
    decision = facts.decision
    if (unfitting := check_permission("reminding", roles, decision=decision, terms=terms, now=now)) is not None:
        return unfitting
    at = decision.reminded_at
    if at is not None and now < at + APART:
        again = {"reminded_at": at.isoformat(), "again_at": (at + APART).isoformat()}
        return Finding(code="reminded-already", met=False, facts={"ref": decision.ref, **again}, reading="state")
    if not asked:
        return Finding(code="nobody-to-remind", met=False, facts={"ref": decision.ref}, reading="state")
    return None


def _others(terms: Terms, facts: DecisionFacts, person: str) -> list[Asked]:
    """Those who are reminded: nobody needs to remind themselves."""
    return [one for one in list_vote_reminders(terms, facts) if one.person != person]
