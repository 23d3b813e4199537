"""Chase the signature on a chair's action or an urgent vote within hours, so that it is signed on the same day."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import time, timedelta
from typing import TYPE_CHECKING

from bot.rules.days.dates import DAY
from bot.rules.days.hours import URGENT_UNTIL, is_quiet, morning, woken
from bot.rules.days.local_times import moment_at
from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Channel
from bot.services.common.messages import notify
from bot.services.decisions.signature import REPEATED, REQUEST, UNSIGNED, signatories
from bot.services.people.clocks import clocks_of
from bot.services.people.seats import signing_under
from bot.services.record.disputes import waits_for
from bot.services.record.first_asked import find_first_asked
from bot.services.record.rules_input import load_facts
from bot.services.record.urgency import is_signature_urgent
from storage.facts import Act, DecisionState
from storage.message_keys import make_key, name_repeat

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime
    from zoneinfo import ZoneInfo

    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction

AGAIN = timedelta(hours=2)
TIMES = REPEATED - 1
"""The maximum number of repeat requests on one day. One more is sent the next morning."""
DECIDER_AFTER, AT_LEAST = timedelta(hours=4), timedelta(hours=1)
EVENING = time(19, 30)
"""The latest time at which the person who decided is notified on the same day."""
STALE = timedelta(hours=6)
"""A message that is overdue by this much, for example after downtime, is dropped."""
OVER = 3 * DAY
"""All follow-up messages fall within this period after the first request."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AskAgain:
    act: Act
    decision: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Step:
    """A follow-up message: repeat number `again` to a signatory or, if `again` is 0, a notice to the decider."""

    person: str
    again: int
    at: datetime

    def key(self, decision: str) -> str:
        """Return the outbox key that deduplicates this message."""
        if self.again:
            return make_key(REQUEST, name_repeat(decision, self.again), self.person)
        return make_key(UNSIGNED, decision, self.person)


def asked_again_at(decided: datetime, zone: ZoneInfo) -> tuple[datetime, ...]:
    """Return the times at which to repeat a signature request: after two hours, then up to twice more that day.

    Quiet hours are avoided. A final request follows the next morning, unless the first was already held overnight.
    """
    first = woken(decided + AGAIN, zone, URGENT_UNTIL)
    day = first.astimezone(zone).date()
    times = (first + n * AGAIN for n in range(TIMES))
    same_day = tuple(at for at in times if not is_quiet(at, zone, URGENT_UNTIL) and at.astimezone(zone).date() == day)
    overnight = day > decided.astimezone(zone).date()
    return same_day if overnight else (*same_day, morning(day + DAY, zone))


def decider_told_at(decided: datetime, zone: ZoneInfo) -> datetime:
    """Return when to tell the person who decided that no one has signed.

    This is four hours after the decision, brought forward to the evening or delayed until morning to avoid the night.
    """
    at, evening = decided + DECIDER_AFTER, moment_at(decided.astimezone(zone).date(), EVENING, zone)
    return evening if decided + AT_LEAST <= evening < at else woken(at, zone, URGENT_UNTIL)


def steps_of(tx: Transaction, decision: Decision) -> tuple[Step, ...]:
    """Return the schedule of follow-up messages for an urgent signature, earliest first, or else nothing."""
    closed = decision.closed_at
    if decision.state is not DecisionState.CLOSED or closed is None or decision.channel is Channel.MEETING:
        return ()
    if not is_signature_urgent(tx.terms_on(decision), decision):
        return ()
    signing = signing_under(tx, decision.body, tx.terms_on(decision))
    asked_at = find_first_asked(tx, REQUEST, decision, signing) or closed
    if tx.now() > asked_at + OVER:
        return ()
    facts = load_facts(tx, decision)
    if Waiting.SIGNATURE not in waits_for(tx, facts):
        return ()
    return tuple(sorted(_build_steps(tx, facts, asked_at), key=lambda step: (step.at, step.person)))


def _build_steps(tx: Transaction, facts: DecisionFacts, asked_at: datetime) -> Iterator[Step]:
    decision = facts.decision
    terms = tx.terms_on(decision)
    signers = _list_signers(tx, facts)
    for person in signers:
        zone = clocks_of(tx.person(person), terms)
        yield from (Step(person=person, again=n, at=at) for n, at in enumerate(asked_again_at(asked_at, zone), start=1))
    if signers:
        zone = clocks_of(tx.person(decision.opened_by), terms)
        yield Step(person=decision.opened_by, again=0, at=decider_told_at(asked_at, zone))


def _list_signers(tx: Transaction, facts: DecisionFacts) -> tuple[str, ...]:
    """Return the eligible signatories, except one who has declined."""
    declined = facts.signature.person if facts.signature is not None and not facts.signature.signed else ""
    return tuple(person for person in signatories(tx, tx.terms_on(facts.decision), facts) if person != declined)


def due_steps(tx: Transaction, decision: Decision) -> tuple[Step, ...]:
    """Return the follow-up messages that are due and not yet queued. If a person has several, keep the latest."""
    now, last = tx.now(), dict[tuple[str, bool], Step]()
    for step in steps_of(tx, decision):
        if step.at <= now < step.at + STALE:
            last[step.person, step.again > 0] = step
    return tuple(step for step in last.values() if tx.posted_at(step.key(decision.id)) is None)


def ask_again(tx: Transaction, command: AskAgain) -> int:
    """Queue the follow-up messages that are due for an urgent signature, and return their number."""
    decision = tx.decision(command.decision)
    if decision is None:
        return 0
    steps = due_steps(tx, decision)
    for step in steps:
        if step.again:
            notify(tx, REQUEST, decision, step.person, name_repeat(decision.id, step.again), data={"again": step.again})
        else:
            signers = _list_signers(tx, load_facts(tx, decision))
            notify(tx, UNSIGNED, decision, step.person, decision.id, data={"asked": list(signers)})
    return len(steps)
