"""The bot's side of the demo's tours: it plays the other people, and reads what has been recorded."""

from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

import structlog

from bot.demo.history import Cast, RefusedError
from bot.demo.simulator.errors import SimulatedUserError
from bot.rules.facts.record import Channel
from bot.services.console.steps import find_step
from bot.services.decisions.reminders import reminder_times
from bot.services.matters.interests import list_interests
from bot.services.participants.cover import list_accepted_cover
from bot.services.participants.meeting_facts import is_past
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.periods import compute_wait_end, is_in_last_wait
from bot.services.results.rules_input import load_facts
from bot.services.results.status import read_outcome, read_status
from bot.services.results.voters import owing
from storage.database.failures import NotStoredError
from storage.facts import Decision, DecisionState, MandateKind, OfferState
from storage.transaction import Transaction

log = structlog.get_logger(__name__)

VILLAGES = ("Pentre", "Brynhyfryd", "Tanyrallt", "Maesglas", "Penrhos", "Cwmderwen", "Llwyncelyn", "Glanrafon")
"""Each run of a tour names the next of these, because Quorate takes identical wording to be the same matter."""
FACTS = (
    *("id", "title", "channel", "state", "closes_at", "minutes", "result", "for", "needed", "base", "voters"),
    *("signature", "interest", "cover", "cover_id", "cover_by", "cover_name", "cover_vote"),
    *("meeting", "held_at", "next_day", "stage", "item", "lodged", "later_meeting"),
    *("yet_to_vote", "deadline", "reminder_at", "may_act", "ratification"),
)
"""What a tour can test and quote. A fact is empty until it has a value."""
NO_DATABASE = "The tour needs the database. Turn off its fault under Simulated faults, and try again."
NEXT_DAY = timedelta(hours=23)
_IN_FORCE = (OfferState.OFFERED, OfferState.ACCEPTED)


@dataclass(slots=True)
class TourCast:
    """Performs a tour's cues, in which any text can quote a {fact} or the {village}.

    A value of `{one_of: [...]}` gives each run of the tour the next entry.
    """

    cast: Cast
    _runs: Counter[str] = field(default_factory=Counter, init=False)
    _run: int = field(default=0, init=False)
    _began: datetime = field(init=False)

    async def begin(self, tour: str) -> None:
        self._run = self._runs[tour]
        self._runs[tour] += 1
        self._began = self.cast.clock.now()

    async def perform(self, cue: Mapping[str, Any]) -> None:
        facts = {"village": VILLAGES[self._run % len(VILLAGES)], **await self.read_facts()}

        def fill(value: Any) -> Any:
            if isinstance(value, dict):
                return value["one_of"][self._run % len(value["one_of"])]
            if isinstance(value, list):
                return [fill(entry) for entry in value]
            return value.format_map(facts) if isinstance(value, str) else value

        try:
            await self.cast.perform({name: fill(value) for name, value in cue.items()})
        except RefusedError as error:
            log.info("tour refused", reason=str(error))
            message = "The committee’s rules or members no longer allow this. Choose another tour, or restart the demo."
            raise SimulatedUserError("tour_refused", message) from error
        except NotStoredError as error:
            raise SimulatedUserError("no_database", NO_DATABASE) from error

    async def read_facts(self) -> Mapping[str, str]:
        try:
            await self.cast.choose_expected_meeting()
            facts = await self.cast.read(self._collect_facts)
        except NotStoredError as error:
            raise SimulatedUserError("no_database", NO_DATABASE) from error
        return {name: "" if facts.get(name) is None else str(facts[name]) for name in FACTS}

    def _collect_facts(self, tx: Transaction) -> dict[str, object]:
        decision = tx.decision(self.cast.decision) if self.cast.decision else self._find_visitors_decision(tx)
        facts = _describe_meeting(tx, self.cast.meeting) if self.cast.meeting else {}
        if self.cast.item and (item := tx.item(self.cast.item)) is not None:
            facts["title"] = item.title
        if decision is not None:
            facts |= _describe_decision(tx, decision) | _describe_cover(tx, decision)
        return facts

    def _find_visitors_decision(self, tx: Transaction) -> Decision | None:
        """Return a motion at the tour's meeting or, if it has no meeting, a decision opened since it began."""
        if self.cast.meeting:
            return next((tx.decision(tabled.decision) for tabled in reversed(tx.tabled_at(self.cast.meeting))), None)
        latest = (row for row in tx.latest([self.cast.body], limit=5) if row.channel is not Channel.MEETING)
        return next((row for row in latest if row.opened_at >= self._began), None)


@dataclass(slots=True)
class FirstStepsCast(TourCast):
    """Follows the demo's sample decision, and the meeting that is to ratify it."""

    get_ref: Callable[[], str]

    def _collect_facts(self, tx: Transaction) -> dict[str, object]:
        decision = tx.decision_by_ref(self.get_ref())
        if decision is None:
            return {}
        self.cast.body, self.cast.decision = decision.body, decision.id
        facts = _describe_decision(tx, decision)
        if (answer := tx.ratification(decision.id)) is not None:
            facts["ratification"] = "ratified" if answer.ratified else "refused"
            facts |= _describe_meeting(tx, answer.meeting)
        elif decision.closed_at is not None and (meetings := tx.meetings(decision.body, after=decision.closed_at)):
            facts |= _describe_meeting(tx, meetings[0].id)
        return facts


def _describe_open_vote(tx: Transaction, decision: Decision) -> dict[str, object]:
    terms, recorded = tx.terms_on(decision), load_facts(tx, decision)
    return {
        "deadline": decision.closes_at,
        "closes_at": compute_wait_end(terms, recorded) if is_in_last_wait(tx, recorded) else decision.closes_at,
        "yet_to_vote": " ".join(f"{seat}:{person}" for seat, person in owing(terms, recorded)),
        "reminder_at": next((at for _, at in reminder_times(terms, decision) if at > tx.now()), None),
    }


def _describe_decision(tx: Transaction, decision: Decision) -> dict[str, object]:
    facts: dict[str, object] = {"title": decision.title, "state": decision.state, "closes_at": decision.closes_at}
    facts |= {"id": decision.id, "channel": decision.channel}
    if decision.state is DecisionState.OPEN:
        facts |= _describe_open_vote(tx, decision)
    else:
        facts["may_act"] = read_status(tx, decision).may_act
    if decision.closed_at is not None:
        facts["minutes"] = round((decision.closed_at - decision.opened_at) / timedelta(minutes=1))
    facts["voters"] = " ".join(f"{ballot.cast_by}:{ballot.choice}" for ballot in tx.ballots(decision.id))
    if (outcome := read_outcome(tx, decision)) is not None:
        facts |= {"result": outcome.result, "for": outcome.votes_for}
        facts |= {"needed": outcome.needed, "base": outcome.base}
    if (signature := tx.signature(decision.id)) is not None:
        facts["signature"] = "signed" if signature.signed else "declined"
    elif decision.amount_pence:
        facts["signature"] = "awaited"
    for interest in list_interests(tx, decision.matter)[:1]:
        facts["interest"] = interest.ruling or "declared"
    return facts


def _describe_cover(tx: Transaction, decision: Decision) -> dict[str, object]:
    """Describe the latest deputy or proxy who was asked to cover the vote and has not declined, and how they voted."""
    votes = {ballot.cast_by: ballot.choice for ballot in tx.ballots(decision.id)}
    requests = [
        ("deputy", row.state, row.id, row.person, votes.get(row.person)) for row in tx.nominations(decision=decision.id)
    ]
    requests += [("proxy", row.state, row.id, row.holder_person, row.instruction) for row in tx.proxies(decision.id)]
    for kind, state, request, holder, vote in reversed(requests):
        if state in _IN_FORCE and (person := tx.person(holder)) is not None:
            facts: dict[str, object] = {"cover": f"{kind} {state}", "cover_id": request, "cover_vote": vote}
            return facts | {"cover_by": holder, "cover_name": person.name}
    return {}


def _describe_meeting(tx: Transaction, meeting_id: str) -> dict[str, object]:
    meeting = load_meeting(tx, meeting_id, lock=False)
    if meeting is None:
        return {"stage": "over", "meeting": "gone"}
    step = find_step(tx, meeting)
    item = tx.item(step.item) if step.item else None
    starts = meeting.meeting.held_at
    proxies = list_accepted_cover(tx, meeting.meeting.body, MandateKind.PROXY)
    timing = "due" if starts <= tx.now() else "ahead"
    has_later = any(starts < row.held_at <= tx.now() for row in tx.meetings(meeting.meeting.body))
    return {
        "meeting": "past" if is_past(meeting.meeting, tx.now()) else timing,
        "later_meeting": "held" if has_later else None,
        "held_at": starts,
        "next_day": starts + NEXT_DAY,
        "stage": step.stage,
        "item": item.kind if item else None,
        "lodged": " ".join(row.seat for row in proxies if row.meeting == meeting_id),
    }
