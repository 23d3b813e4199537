"""Let the opener, chair or secretariat send an immediate reminder to everyone who has not voted."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.services.common.crowds import is_crowd
from bot.services.common.permissions import check_permission
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.common.roles import Role
from bot.services.decisions.vote_reminders import list_vote_reminders, queue_vote_reminder, remind_all, select_direct
from bot.services.people.on_decision import offices
from bot.services.people.presiding import list_vote_chairs, list_vote_managers, presider
from bot.services.record.rules_input import load_facts
from storage.facts import Act
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from bot.services.decisions.vote_reminders import Asked
    from bot.services.record.facts import DecisionFacts
    from storage.transaction import Transaction

_DOUBLE_TAP = timedelta(minutes=1)
"""A second request within this time is answered as done, so no one gets the same reminder twice at once."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RemindNow:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class RemindedNow:
    """`people` lists those who were reminded, without duplicates."""

    decision: str
    ref: str
    people: tuple[str, ...]


def remind_now(tx: Transaction, command: RemindNow) -> RemindedNow | Refusal:
    """Queue a reminder with voting buttons for everyone who has not voted. It is manual, so quiet hours are ignored."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now, terms, person = tx.now(), tx.terms_on(decision), command.act.person
    facts = load_facts(tx, decision)
    presiding = presider(tx, decision, terms)
    roles = offices(tx, decision, terms, person)
    is_acting = decision.channel is Channel.REMOTE and person in (
        *list_vote_chairs(tx, decision),
        *list_vote_managers(tx, decision),
    )
    if is_acting or (presiding is not None and presiding.person == person):
        roles |= {Role.PRESIDING}
    reminders = _list_recipients(terms, facts, person)
    if (finding := _check_may_remind(terms, facts, roles, reminders, now)) is not None:
        return refuse(tx, "reminding", finding, decision)

    people = tuple(dict.fromkeys(reminder.person for reminder in reminders))
    if decision.reminded_at is not None and now < decision.reminded_at + _DOUBLE_TAP:
        return RemindedNow(decision=decision.id, ref=decision.ref, people=people)
    tx.update_decision(decision.id, reminded_at=now)
    tx.log(decision.body, "slack:decision:reminded", {"ref": decision.ref, "people": len(people)}, decision=decision.id)

    slot = f"asked:{now.isoformat()}"
    if is_crowd(reminders):
        remind_all(tx, decision, slot)
    for reminder in select_direct(tx, reminders):
        queue_vote_reminder(tx, decision, reminder, slot, now)
    return RemindedNow(decision=decision.id, ref=decision.ref, people=people)


def may_remind(terms: Terms, facts: DecisionFacts, roles: frozenset[Role], person: str, now: datetime) -> bool:
    """Return whether a person with these roles may send reminders about the decision now."""
    return _check_may_remind(terms, facts, roles, _list_recipients(terms, facts, person), now) is None


def _check_may_remind(
    terms: Terms, facts: DecisionFacts, roles: frozenset[Role], reminders: list[Asked], now: datetime
) -> Finding | None:
    """Return why no reminder can be sent (no permission, or no one to remind), or None."""
    decision = facts.decision
    if (finding := check_permission("reminding", roles, decision=decision, terms=terms, now=now)) is not None:
        return finding
    if not reminders:
        return Finding(code="nobody-to-remind", met=False, facts={"ref": decision.ref}, reading="state")
    return None


def _list_recipients(terms: Terms, facts: DecisionFacts, person: str) -> list[Asked]:
    """List the outstanding vote reminders, except any for the person who is sending them."""
    return [reminder for reminder in list_vote_reminders(terms, facts) if reminder.person != person]
