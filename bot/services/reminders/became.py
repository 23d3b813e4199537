"""What became of a duty that a message told: done, missed, not needed any longer, or with somebody else."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.rules.schema.duty_slots import CALENDAR_DUTIES, OWN
from bot.services.agenda.agenda import agenda_waits_for
from bot.services.duties.around_meetings import ACCURACY, MINUTES, PAPERS
from bot.services.meetings.apologies import arranged, chair_is_covered
from bot.services.people.at_meeting import load_meeting
from bot.services.record.owing_votes import unused_proxies
from bot.services.record.presence_denials import ratified_since
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState, MinutesState, OfferState, SittingState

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
    MISSED = "missed"
    NOT_NEEDED = "not-needed"
    NOT_RATIFIED = "not-ratified"
    WITH_OTHERS = "with-others"
    """It is owed still, and the reader has nothing more to do with it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Ended:
    """`by`: who did it, or said what became of it, or owes it now; nobody where the record does not say."""

    became: Became
    by: tuple[str, ...] = ()


DONE, MISSED, NOT_NEEDED = (Ended(became=one) for one in (Became.DONE, Became.MISSED, Became.NOT_NEEDED))


def what_became(tx: Transaction, line: ToldLine, said: Mapping[str, DutyDone], still: Duty | None) -> Ended:
    """Of a duty that the reader does not owe any longer. `said`: what stands on record of duties, by their keys."""
    if still is not None:
        return Ended(became=Became.WITH_OTHERS, by=still.owners)
    word = said.get(line.duty) or said.get(f"{line.duty}:{line.person}")
    if word is not None:
        return Ended(became=Became.DONE if word.needed else Became.NOT_NEEDED, by=(word.person,))
    _, about, *more = line.duty.split(":")
    if line.ref:
        return _on_decision(tx, line, about, more)
    if line.held_at is not None:
        return _at_meeting(tx, line, about)
    if line.name in CALENDAR_DUTIES or line.name == OWN:
        return MISSED if line.due <= tx.now() else NOT_NEEDED
    return DONE


def _on_decision(tx: Transaction, line: ToldLine, about: str, more: Iterable[str]) -> Ended:
    decision = tx.decision(about)
    if decision is None or decision.state is DecisionState.WITHDRAWN:
        return NOT_NEEDED
    if line.name == "ratification":
        answer = ratified_since(tx, decision)
        return MISSED if answer is None else DONE if answer.ratified else Ended(became=Became.NOT_RATIFIED)
    facts = load_facts(tx, decision)
    if line.name == "signature":
        signed = facts.signature is not None and facts.signature.signed
        return Ended(became=Became.DONE, by=(facts.signature.person,)) if signed and facts.signature else NOT_NEEDED
    if decision.state is DecisionState.OPEN or line.name not in _UNANSWERED:
        return DONE
    return MISSED if _UNANSWERED[line.name](facts, next(iter(more), "")) else DONE


_UNANSWERED: Mapping[str, Callable[[DecisionFacts, str], bool]] = {
    "vote": lambda facts, seat: seat not in facts.answered,
    "consent": lambda facts, seat: seat not in facts.consensus,
    "move-to-vote": lambda facts, _: facts.consenting,
    "rule-on-conflict": lambda facts, one: any(c.id == one and c.ruling is None for c in facts.conflicts),
    "answer-nomination": lambda facts, one: any(n.id == one and _open(n.state) for n in facts.nominations),
    "answer-proxy": lambda facts, one: any(p.id == one and _open(p.state) for p in facts.proxies),
    "vote-proxy": lambda facts, one: any(p.id == one for p in unused_proxies(facts)),
}
"""Duties that end when the decision closes, and whether nobody had done them by then."""


def _open(state: OfferState) -> bool:
    return state not in {OfferState.ACCEPTED, OfferState.DECLINED}


def _at_meeting(tx: Transaction, line: ToldLine, about: str) -> Ended:
    house = load_meeting(tx, about, lock=False)
    if house is None:
        return DONE
    if house.sitting.state is SittingState.STOOD_DOWN:
        return NOT_NEEDED
    name = line.duty.partition(":")[0]
    if name in _ONLY_BEFORE:
        return _ONLY_BEFORE[name](tx, house, line.person)
    return MISSED if line.name == OWN else DONE


def _if(done: object, otherwise: Ended = MISSED) -> Ended:
    return DONE if done else otherwise


def _declared(tx: Transaction, house: MeetingFacts, person: str) -> bool:
    said = {one.person for one in tx.nothing_declared(house.meeting.id)}
    return person in said | {one.declared_by for one in tx.item_conflicts(house.meeting.id)}


def _brought(tx: Transaction, house: MeetingFacts, person: str) -> Ended:
    """Nobody must bring an item."""
    return _if(any(one.proposed_by == person for one in tx.items(house.meeting.id)), NOT_NEEDED)


def _checked(tx: Transaction, house: MeetingFacts, person: str) -> Ended:
    """Whoever corrected the draft has checked it; once it is approved nobody need."""
    corrected = any(one.person == person for one in tx.corrections(house.meeting.id))
    return _if(corrected, NOT_NEEDED if house.sitting.minutes is MinutesState.APPROVED else MISSED)


_ONLY_BEFORE: Mapping[str, Callable[[Transaction, MeetingFacts, str], Ended]] = {
    "agenda-items": _brought,
    "items-asked": _brought,
    PAPERS: lambda _tx, house, _: _if(house.sitting.papers_sent_at),
    "agenda": lambda tx, house, _: _if(house.sitting.agenda_agreed_at or not agenda_waits_for(tx, house)),
    "declarations": lambda tx, house, person: _if(_declared(tx, house, person)),
    "apologies-cover": lambda tx, house, person: _if(
        all(one.alternates or one.proxy or one.view for one in (arranged(tx, house, s) for s in house.seats_of(person)))
    ),
    "chair-cover": lambda tx, house, _: _if(chair_is_covered(tx, house)),
    "stand-down": lambda _tx, _house, _: NOT_NEEDED,
    MINUTES: lambda _tx, house, _: _if(house.sitting.minutes is not MinutesState.NONE, NOT_NEEDED),
    ACCURACY: _checked,
}
"""Duties that end when the meeting comes, whoever has done them by then."""
