"""What one person decided urgently is signed the same day: it is asked for again within hours."""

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
from storage.facts import Act, DecisionState

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime
    from zoneinfo import ZoneInfo

    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction

AGAIN = timedelta(hours=2)
TIMES = REPEATED - 1
"""So often it is asked for again on one day; the last time is on the morning after."""
DECIDER_AFTER, AT_LEAST = timedelta(hours=4), timedelta(hours=1)
EVENING = time(19, 30)
"""Until then somebody can still be told on the day itself."""
STALE = timedelta(hours=6)
"""What nobody was there to send in time is not sent so much later."""
OVER = 3 * DAY
"""So long after the decision the last of these messages is behind it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AskAgain:
    act: Act
    decision: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Step:
    """One message: to a signatory, for the `again`th time, or (0) to whoever decided."""

    person: str
    again: int
    at: datetime

    def key(self, decision: str) -> str:
        """Under which it is owed, once."""
        return (
            f"{REQUEST}:{decision}:{self.again}:{self.person}" if self.again else f"{UNSIGNED}:{decision}:{self.person}"
        )


def asked_again_at(decided: datetime, zone: ZoneInfo) -> tuple[datetime, ...]:
    """When somebody is asked again who has not signed: two hours later, then at most twice more that day.

    Nobody is woken for it; where a day has gone by, once more in the morning.
    """
    first = woken(decided + AGAIN, zone, URGENT_UNTIL)
    day = first.astimezone(zone).date()
    times = (first + n * AGAIN for n in range(TIMES))
    same_day = tuple(at for at in times if not is_quiet(at, zone, URGENT_UNTIL) and at.astimezone(zone).date() == day)
    overnight = day > decided.astimezone(zone).date()
    return same_day if overnight else (*same_day, morning(day + DAY, zone))


def decider_told_at(decided: datetime, zone: ZoneInfo) -> datetime:
    """When whoever decided hears that nobody has signed: four hours later, or that evening where it then is night."""
    at, evening = decided + DECIDER_AFTER, moment_at(decided.astimezone(zone).date(), EVENING, zone)
    return evening if decided + AT_LEAST <= evening < at else woken(at, zone, URGENT_UNTIL)


def steps_of(tx: Transaction, decision: Decision) -> tuple[Step, ...]:
    """Every such message that a decision may want, the earliest first; none where it needs no signature any more."""
    closed = decision.closed_at
    if decision.channel is not Channel.URGENT or decision.state is not DecisionState.CLOSED or closed is None:
        return ()
    signing = signing_under(tx, decision.body, tx.terms_on(decision))
    asked_at = find_first_asked(tx, REQUEST, decision, signing) or closed
    if tx.now() > asked_at + OVER:
        return ()
    facts = load_facts(tx, decision)
    if Waiting.SIGNATURE not in waits_for(tx, facts):
        return ()
    return tuple(sorted(_steps(tx, facts, asked_at), key=lambda step: (step.at, step.person)))


def _steps(tx: Transaction, facts: DecisionFacts, closed: datetime) -> Iterator[Step]:
    decision = facts.decision
    terms = tx.terms_on(decision)
    asked = _asked(tx, facts)
    for person in asked:
        zone = clocks_of(tx.person(person), terms)
        yield from (Step(person=person, again=n, at=at) for n, at in enumerate(asked_again_at(closed, zone), start=1))
    if asked:
        zone = clocks_of(tx.person(decision.opened_by), terms)
        yield Step(person=decision.opened_by, again=0, at=decider_told_at(closed, zone))


def _asked(tx: Transaction, facts: DecisionFacts) -> tuple[str, ...]:
    """Those who may sign, without whoever has declined."""
    declined = facts.signature.person if facts.signature is not None and not facts.signature.signed else ""
    return tuple(one for one in signatories(tx, tx.terms_on(facts.decision), facts) if one != declined)


def due_steps(tx: Transaction, decision: Decision) -> tuple[Step, ...]:
    """The messages whose time has come and that are not owed yet; of several to one person the last."""
    now, last = tx.now(), dict[tuple[str, bool], Step]()
    for step in steps_of(tx, decision):
        if step.at <= now < step.at + STALE:
            last[step.person, step.again > 0] = step
    return tuple(step for step in last.values() if tx.posted_at(step.key(decision.id)) is None)


def ask_again(tx: Transaction, command: AskAgain) -> int:
    """Owe every message whose time has come; how many."""
    decision = tx.decision(command.decision)
    if decision is None:
        return 0
    steps = due_steps(tx, decision)
    for step in steps:
        if step.again:
            notify(tx, REQUEST, decision, step.person, f"{decision.id}:{step.again}", data={"again": step.again})
        else:
            asked = _asked(tx, load_facts(tx, decision))
            notify(tx, UNSIGNED, decision, step.person, decision.id, data={"asked": list(asked)})
    return len(steps)
