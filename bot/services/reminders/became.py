"""Work out the outcome of a duty listed in a digest: done, missed, not needed or now with someone else."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.rules.schema.duty_slots import CALENDAR_DUTIES, OWN
from bot.services.agenda.agenda import agenda_waits_for
from bot.services.agenda.yearly_business import is_agreed
from bot.services.duties.around_meetings import ACCURACY, CALL_FOR_ITEMS, MINUTES, PAPERS
from bot.services.matters.interests import awaits_answer, find_entry
from bot.services.meetings.apologies import chair_is_covered, has_arranged_cover
from bot.services.people.at_meeting import load_meeting
from bot.services.people.recusals import list_declared_at
from bot.services.record.owing_votes import unused_proxies
from bot.services.record.presence_denials import ratified_since
from bot.services.record.rules_input import load_facts
from storage.facts import ActionPoint, DecisionState, MinutesState, OfferState, SittingState
from storage.facts.around_meetings import NothingDeclared

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping

    from bot.services.duties.duty import Duty
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.record.facts import DecisionFacts
    from storage.facts.digests import ToldLine
    from storage.facts.duties import DutyDone
    from storage.transaction import Transaction


class Became(StrEnum):
    DONE = "done"
    CLOSED = "closed"
    """The duty has ended, and the record doesn't show that anyone did it."""
    MISSED = "missed"
    MEETING_PASSED = "meeting-passed"
    NOT_NEEDED = "not-needed"
    NOT_RATIFIED = "not-ratified"
    WITH_OTHERS = "with-others"
    """The duty is still outstanding, but no longer concerns the reader."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Ended:
    """How a duty ended. `by` is who completed it, marked it or now owns it, and is empty if that is unknown."""

    became: Became
    by: tuple[str, ...] = ()


DONE, MISSED, NOT_NEEDED = (Ended(became=outcome) for outcome in (Became.DONE, Became.MISSED, Became.NOT_NEEDED))
CLOSED = Ended(became=Became.CLOSED)


def what_became(tx: Transaction, line: ToldLine, said: Mapping[str, DutyDone], still: Duty | None) -> Ended:
    """Return the outcome of a digest line whose duty the reader no longer has.

    `said` holds completion records by duty key. `still` is the duty, if it is now outstanding for other people.
    """
    if still is not None:
        return Ended(became=Became.WITH_OTHERS, by=still.owners)
    record = said.get(line.duty) or said.get(f"{line.duty}:{line.person}")
    if record is not None:
        return Ended(became=Became.DONE if record.needed else Became.NOT_NEEDED, by=(record.person,))
    if is_agreed(tx, line.body, line.duty):
        return DONE
    name, about, *rest = line.duty.split(":")
    if name in _OWN_OUTCOMES:
        return _OWN_OUTCOMES[name](tx, about)
    if line.ref:
        return _find_decision_outcome(tx, line, about, rest)
    if line.held_at is not None:
        ended = _find_meeting_outcome(tx, line, about)
        return Ended(became=Became.MEETING_PASSED) if ended == MISSED and line.held_at <= tx.now() else ended
    if line.name in CALENDAR_DUTIES or line.name == OWN:
        return MISSED if line.due <= tx.now() else NOT_NEEDED
    return CLOSED


def _find_action_outcome(tx: Transaction, ident: str) -> Ended:
    action = tx.get(ActionPoint, ident)
    if action is not None and action.removed_at is not None:
        return NOT_NEEDED
    return _done_if(action and action.done_at, CLOSED)


def _find_cover_outcome(tx: Transaction, ident: str) -> Ended:
    mandate = tx.mandate(ident)
    return _done_if(mandate and mandate.answered_at and not mandate.presumed, CLOSED)


def _find_ruling_outcome(tx: Transaction, ident: str) -> Ended:
    interest = find_entry(tx, ident)
    return _done_if(interest and not awaits_answer(interest), CLOSED)


_OWN_OUTCOMES: Mapping[str, Callable[[Transaction, str], Ended]] = {
    "action": _find_action_outcome,
    "answer-mandate": _find_cover_outcome,
    "answer-mandate-proxy": _find_cover_outcome,
    "rule-on-item": _find_ruling_outcome,
}
"""For each duty whose key names a record of its own, a function that reads its outcome from that record."""


def _find_decision_outcome(tx: Transaction, line: ToldLine, about: str, key_parts: Iterable[str]) -> Ended:
    decision = tx.decision(about)
    if decision is None or decision.current_state is DecisionState.WITHDRAWN:
        return NOT_NEEDED
    if line.name == "ratification":
        answer = ratified_since(tx, decision)
        return MISSED if answer is None else DONE if answer.ratified else Ended(became=Became.NOT_RATIFIED)
    facts = load_facts(tx, decision)
    if line.name == "signature":
        signed = facts.signature is not None and facts.signature.signed
        return Ended(became=Became.DONE, by=(facts.signature.person,)) if signed and facts.signature else NOT_NEEDED
    if line.name == "casting-vote":
        return _done_if(facts.casting, CLOSED)
    if line.name not in _UNANSWERED:
        return CLOSED
    subject = next(iter(key_parts), "")
    if not _UNANSWERED[line.name](facts, subject):
        is_uncast = line.name == "vote-proxy" and all(vote.proxy != subject for vote in facts.proxy_votes)
        return CLOSED if is_uncast else DONE
    return CLOSED if decision.state is DecisionState.OPEN else MISSED


_UNANSWERED: Mapping[str, Callable[[DecisionFacts, str], bool]] = {
    "vote": lambda facts, seat: seat not in facts.answered,
    "consent": lambda facts, seat: seat not in facts.consensus,
    "move-to-vote": lambda facts, _: facts.consenting,
    "rule-on-conflict": lambda facts, ident: any(c.id == ident and c.ruling is None for c in facts.conflicts),
    "answer-nomination": lambda facts, ident: any(n.id == ident and _is_unanswered(n.state) for n in facts.nominations),
    "answer-proxy": lambda facts, ident: any(p.id == ident and _is_unanswered(p.state) for p in facts.proxies),
    "vote-proxy": lambda facts, ident: any(p.id == ident for p in unused_proxies(facts)),
}
"""For each duty that ends when its decision closes, a check for whether it was left undone."""


def _is_unanswered(state: OfferState) -> bool:
    return state not in {OfferState.ACCEPTED, OfferState.DECLINED}


def _find_meeting_outcome(tx: Transaction, line: ToldLine, about: str) -> Ended:
    facts = load_meeting(tx, about, lock=False)
    if facts is None:
        return CLOSED
    if facts.sitting.state is SittingState.STOOD_DOWN:
        return NOT_NEEDED
    name = line.duty.partition(":")[0]
    if name in _MEETING_OUTCOMES:
        return _MEETING_OUTCOMES[name](tx, facts, line.person)
    return MISSED if line.name == OWN else CLOSED


def _done_if(done: object, otherwise: Ended = MISSED) -> Ended:
    return DONE if done else otherwise


def _has_declared(tx: Transaction, facts: MeetingFacts, person: str) -> bool:
    nil_returns = {entry.person for entry in tx.all(NothingDeclared, meeting=facts.meeting.id)}
    return person in nil_returns | {entry.declared_by for entry in list_declared_at(tx, facts.meeting.id)}


def _find_item_outcome(tx: Transaction, facts: MeetingFacts, person: str) -> Ended:
    """Return done if the person proposed an item, or else not needed, because items are optional."""
    return _done_if(any(item.proposed_by == person for item in tx.items(facts.meeting.id)), NOT_NEEDED)


def _find_accuracy_outcome(tx: Transaction, facts: MeetingFacts, person: str) -> Ended:
    """Return done if the person corrected the draft, not needed if it is approved, and otherwise missed."""
    corrected = any(correction.person == person for correction in tx.corrections(facts.meeting.id))
    return _done_if(corrected, NOT_NEEDED if facts.sitting.minutes is MinutesState.APPROVED else MISSED)


_MEETING_OUTCOMES: Mapping[str, Callable[[Transaction, MeetingFacts, str], Ended]] = {
    "agenda-items": _find_item_outcome,
    "items-asked": _find_item_outcome,
    CALL_FOR_ITEMS: lambda _tx, facts, _: NOT_NEEDED if facts.sitting.agenda_agreed_at else MISSED,
    PAPERS: lambda _tx, facts, _: _done_if(facts.sitting.papers_sent_at),
    "agenda": lambda tx, facts, _: _done_if(facts.sitting.agenda_agreed_at or not agenda_waits_for(tx, facts)),
    "declarations": lambda tx, facts, person: _done_if(_has_declared(tx, facts, person)),
    "apologies-cover": lambda tx, facts, person: _done_if(
        all(has_arranged_cover(tx, facts, seat) for seat in facts.seats_of(person))
    ),
    "chair-cover": lambda tx, facts, _: _done_if(chair_is_covered(tx, facts)),
    "begin": lambda _tx, facts, _: _done_if(facts.sitting.began_at, CLOSED),
    "run": lambda _tx, facts, _: _done_if(facts.sitting.closed_at, CLOSED),
    "stand-down": lambda _tx, _facts, _: NOT_NEEDED,
    MINUTES: lambda _tx, facts, _: _done_if(facts.sitting.minutes is not MinutesState.NONE, NOT_NEEDED),
    ACCURACY: _find_accuracy_outcome,
    "minutes-approval": lambda _tx, facts, _: _done_if(facts.sitting.has_approved_minutes),
}
"""For each duty that ends with a meeting whether or not it was done, a function that gives its outcome."""
