"""Old calls that counted a meeting in their own way. Each now reads the roll."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.meetings.closing_checks import check_consensus
from bot.services.record.owing_votes import list_outstanding_votes
from bot.services.record.ratification_roll import asked_at
from bot.services.record.roll import assemble_roll, take_roll
from bot.services.record.rules_input import load_facts

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.findings import Finding
    from bot.rules.facts.record import MeetingVote, Record
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision, Meeting
    from storage.transaction import Transaction


def record_here(
    house: MeetingFacts, decision_class: str, recused: frozenset[str] = frozenset(), attempt: int = 1
) -> Record:
    return replace(assemble_roll(house).to_record(decision_class, attempt), recused=recused)


def recused_on(tx: Transaction, house: MeetingFacts, item: str) -> frozenset[str]:
    return take_roll(tx, house, tx.item(item)).recused_members


def proxy_against(tx: Transaction, house: MeetingFacts) -> Finding | None:
    return check_consensus(take_roll(tx, house))


def unheard(tx: Transaction, house: MeetingFacts, decision: Decision) -> tuple[str, ...]:
    outstanding = list_outstanding_votes(tx.terms_on(decision), load_facts(tx, decision))
    return tuple(seat for seat in outstanding if seat in house.there)


def ruled_out_there(
    tx: Transaction, decision: Decision, meeting: Meeting, vote: MeetingVote, people: Mapping[str, str | None]
) -> MeetingVote:
    barred = {*vote.recused, *asked_at(tx, load_facts(tx, decision), meeting).vote.barred}
    return replace(vote, recused=tuple(seat for seat in people if seat in barred))
