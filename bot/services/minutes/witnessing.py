"""Somebody writes down the four words of the record after a meeting: from then on an alteration would be seen."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.common.refusals import refuse_unknown
from bot.services.people.at_meeting import load_meeting, refuse_at, retell_at, unfit_at
from storage.facts import Act
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Checkpoint
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class WitnessRecord:
    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class RecordWitnessed:
    meeting: str
    words: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckWords:
    """The words of the record as it stood when a meeting was closed; `noted`: the reader has written them down."""

    words: str
    noted: bool


def witness_record(tx: Transaction, command: WitnessRecord) -> RecordWitnessed | Refusal:
    """Note who has the words of a meeting's record on paper, or wherever nobody else can change them."""
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "witnessing", house, command.act.person)
    if finding is not None:
        return refuse_at(tx, "witnessing", finding, house)
    taken = _taken(tx, house)
    if taken is None:
        return refuse_unknown("no-such-meeting-here")

    if not tx.witnessed(taken, command.act.person):
        tx.add_witness(taken, command.act.person, tx.now())
        tx.log(
            house.body.id, "slack:checkpoint:witnessed", {"size": taken.size, "root": taken.root, "words": taken.words}
        )
    retell_at(tx, "minutes-ready", house, command.act.person)
    return RecordWitnessed(meeting=house.meeting.id, words=taken.words)


def check_words(tx: Transaction, house: MeetingFacts, reader: str | None) -> CheckWords | None:
    """What this reader can write down after a meeting; None before its close, and where there are no such words."""
    taken = _taken(tx, house)
    return None if taken is None else CheckWords(words=taken.words, noted=tx.witnessed(taken, reader or ""))


def _taken(tx: Transaction, house: MeetingFacts) -> Checkpoint | None:
    closed = house.sitting.closed_at
    return None if closed is None else tx.checkpoint_after(house.body.id, closed)
