"""A vote and an agenda item behind one interface, so that interests in both follow the same path.

Only what has to differ is here: where an entry is stored, who holds which seat, and when it is too late.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any, Protocol, TypeVar

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Ruling
from bot.rules.terms.parts import Terms
from bot.services.agenda.declarations import seat_at
from bot.services.agenda.items import too_late
from bot.services.common.decided_alone import get_body
from bot.services.common.messages import notify, notify_about_body
from bot.services.common.permissions import check_timing, not_met
from bot.services.common.refusals import refuse
from bot.services.conflicts.abstention_told import called, called_item, tell_abstention
from bot.services.conflicts.items_ahead import check_open_to_interests
from bot.services.decisions.late_interests import warn_of_decisive_votes
from bot.services.decisions.matter_interests import store_declaration
from bot.services.decisions.ruling_effects import (
    NO_EFFECT,
    RulingEffect,
    carry_out_ruling,
    rule_after_close,
    too_late_to_rule,
)
from bot.services.decisions.successors import can_bar_seat
from bot.services.matters.headings import list_governed_motions
from bot.services.people.at_meeting import load_meeting
from bot.services.people.item_rulings import is_open_to_ruling, list_part_entries
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_refusals import refuse_at
from bot.services.people.occasion import Occasion
from bot.services.people.on_decision import get_seat_holders, right_to_vote
from bot.services.people.presiding import Presiding, presides_there
from bot.services.people.room import room_of
from bot.services.people.ruling_requests import describe_interest
from storage.facts import AgendaItem, Conflict, Decision, DecisionState, InError, ItemConflict
from storage.message_keys import make_key, name_repeat
from storage.transaction import Transaction

Entry = TypeVar("Entry", Conflict, ItemConflict)


class Subject(Protocol[Entry]):
    """The vote or agenda item in which an interest is declared."""

    permission: str
    """The name of the permission to rule."""

    @property
    def record(self) -> Decision | AgendaItem: ...

    @property
    def terms(self) -> Terms: ...

    def load_occasion(self) -> Occasion: ...

    def list_entries(self) -> Sequence[Entry]: ...

    def find_declaring_seat(self, person: str) -> str | Finding:
        """Return the seat in which a person declares, or why they can't declare now."""

    def find_occupant(self, seat: str) -> str | None:
        """Return the person who is present in a seat, or else its member."""

    def holds(self, person: str, seat: str) -> bool: ...

    def check_open(self, entry: Entry) -> Finding | None:
        """Return why it is too late to rule on an entry, if it is."""

    def make_entry(self, seat: str, person: str, kind: str, nature: str) -> Entry: ...

    def store(self, entry: Entry, ruler: Presiding) -> None:
        """Store and log a new entry."""

    def apply_ruling(self, entry: Entry, ruling: Ruling) -> RulingEffect:
        """Store and log the actor's ruling on this occasion, and return what it did to the votes."""

    def tell_member(self, entry: Entry, ruling: Ruling | None, effect: RulingEffect = NO_EFFECT, /) -> None:
        """Tell the member of a ruling or, with None, that their interest is not withdrawn."""

    def tell_abstention(self, entry: Entry, *, over: bool = False, lodged: str = "") -> None: ...

    def log(self, event: str, data: Mapping[str, object]) -> None: ...

    def refuse(self, act: str, finding: Finding) -> Refusal: ...


@dataclass
class VoteSubject:
    tx: Transaction
    record: Decision
    permission = "ruling"

    @property
    def terms(self) -> Terms:
        return self.tx.terms_on(self.record)

    def load_occasion(self) -> Occasion:
        return Occasion.for_vote(self.tx, self.record, self.terms, presides_there(self.tx, self.record))

    def list_entries(self) -> Sequence[Conflict]:
        return self.tx.conflicts(self.record.id)

    def find_declaring_seat(self, person: str) -> str | Finding:
        right = right_to_vote(self.tx, self.record, self.terms, person, None)
        if isinstance(right, Finding):
            return right
        return check_timing("conflict", self.record, self.tx.now()) or right.seat

    def find_occupant(self, seat: str) -> str | None:
        member = get_seat_holders(self.tx, self.record, self.tx.electorate(self.record.id)).get(seat)
        room = room_of(self.tx, self.record)
        return member if room is None else room.there.get(seat, member)

    def holds(self, person: str, seat: str) -> bool:
        return seat in self.tx.elector_seats(self.record.id, person)

    def check_open(self, entry: Conflict) -> Finding | None:
        return too_late_to_rule(self.tx, self.record, entry, self.tx.now())

    def make_entry(self, seat: str, person: str, kind: str, nature: str) -> Conflict:
        fields = _make_fields(self.tx, seat, person, kind, nature)
        return Conflict(**fields, decision=self.record.id, bars_seat=can_bar_seat(self.tx, self.record, seat, person))

    def store(self, entry: Conflict, ruler: Presiding) -> None:
        if entry.raised_by is None:
            store_declaration(self.tx, self.record, entry, ruler)
            warn_of_decisive_votes(self.tx, self.record.matter, entry.declared_by)
        else:
            self.tx.add(replace(entry, asked=ruler.person))

    def apply_ruling(self, entry: Conflict, ruling: Ruling) -> RulingEffect:
        tx = self.tx
        if self.record.state is DecisionState.CLOSED:
            rule_after_close(tx, self.record, entry, ruling, tx.now())
            return NO_EFFECT
        return carry_out_ruling(tx, self.record, entry, ruling, by=tx.act.person, at=tx.now(), told=entry.declared_by)

    def tell_member(self, entry: Conflict, ruling: Ruling | None, effect: RulingEffect = NO_EFFECT) -> None:
        if ruling is not None and self.record.state is DecisionState.CLOSED:
            return  # A ruling after the close has its own message, with the result.
        key, answer = _describe_answer(self.tx, entry, ruling)
        data = {"conflict": entry.id, "seat": entry.seat, "voided": list(effect.voided), "ballot": effect.own}
        data |= {"restored": list(effect.restored)} if effect.restored else {}
        data |= {"lodged": effect.lodged} if effect.lodged else {}
        notify(self.tx, "conflict-ruled", self.record, entry.declared_by, key, data=data | answer)

    def tell_abstention(self, entry: Conflict, *, over: bool = False, lodged: str = "") -> None:
        body = get_body(self.tx, self.record)
        tell_abstention(self.tx, body, self.terms, entry, called(self.record), over=over, lodged=lodged)

    def log(self, event: str, data: Mapping[str, object]) -> None:
        self.tx.log(self.record.body, f"slack:conflict:{event}", data, decision=self.record.id)

    def refuse(self, act: str, finding: Finding) -> Refusal:
        return refuse(self.tx, act, finding, self.record)


@dataclass
class ItemSubject:
    tx: Transaction
    record: AgendaItem
    meeting: MeetingFacts
    permission = "item-ruling"

    @property
    def terms(self) -> Terms:
        return self.meeting.terms

    def load_occasion(self) -> Occasion:
        return Occasion.for_item(self.tx, self.meeting, self.record.id)

    def list_entries(self) -> Sequence[ItemConflict]:
        return self.tx.item_conflicts(self.record.meeting, self.record.id)

    def find_declaring_seat(self, person: str) -> str | Finding:
        seat = seat_at(self.tx, self.meeting, person)
        if seat is None:
            return not_met(self.terms, "no-seat-to-declare-for", "conflicts")
        return check_open_to_interests(self.tx, self.meeting, self.record) or seat

    def find_occupant(self, seat: str) -> str | None:
        return self.meeting.there.get(seat) or self.meeting.holders.get(seat)

    def holds(self, person: str, seat: str) -> bool:
        return self.meeting.holders.get(seat) == person

    def check_open(self, entry: ItemConflict) -> Finding | None:
        is_open = is_open_to_ruling(self.tx, self.meeting, self.record, entry)
        return None if is_open else too_late(self.meeting, self.record)

    def make_entry(self, seat: str, person: str, kind: str, nature: str) -> ItemConflict:
        fields, item = _make_fields(self.tx, seat, person, kind, nature), self.record
        return ItemConflict(**fields, body=item.body, meeting=item.meeting, item=item.id)

    def store(self, entry: ItemConflict, ruler: Presiding) -> None:
        self.tx.add(replace(entry, asked=ruler.person))
        if entry.raised_by is None:
            data = {"conflict": entry.id, "of_seat": entry.seat, "kind": entry.kind, "asked": ruler.person}
            aloud = {"aloud": True} if entry.declared_by != self.tx.act.person else {}
            self.log("declared", {**data, **aloud, "nature": self.tx.text(entry.nature)})
            governed = (motion.matter for motion in list_governed_motions(self.tx, self.record))
            for matter in dict.fromkeys((self.record.matter, *governed)):
                warn_of_decisive_votes(self.tx, matter, entry.declared_by)

    def apply_ruling(self, entry: ItemConflict, ruling: Ruling, by: str = "") -> RulingEffect:
        """`by` gave the ruling in the room, if the actor is only recording it."""
        self.tx.rule_item_conflict(entry.id, ruling, by or self.tx.act.person, self.tx.now())
        data = {"conflict": entry.id, "of_seat": entry.seat, "ruling": ruling.value}
        self.log("ruled", data | ({"by": by} if by else {}))
        return NO_EFFECT

    def tell_member(self, entry: ItemConflict, ruling: Ruling | None, effect: RulingEffect = NO_EFFECT) -> None:
        key, answer = _describe_answer(self.tx, entry, ruling)
        data = describe_interest(self.meeting, self.record, entry) | answer | {"title": called_item(self.record)}
        data |= {"parts": len(parts)} if (parts := list_part_entries(self.tx, entry)) else {}
        data |= {"restored": list(effect.restored)} if effect.restored else {}
        data |= {"lodged": effect.lodged} if effect.lodged else {}
        notify_about_body(self.tx, "item-ruled", self.meeting.body, entry.declared_by, key, data=data)

    def tell_recorded(self, entry: ItemConflict, not_before: datetime | None = None) -> None:
        """Send a member the receipt for an interest that the actor recorded in their name."""
        if entry.declared_by == self.tx.act.person:
            return
        data = describe_interest(self.meeting, self.record, entry) | {"title": called_item(self.record)}
        data |= {"recorded_by": self.tx.act.person, "can_withdraw": True}
        key = make_key("item-ruled", name_repeat(entry.id, self.tx.new_id()), entry.declared_by)
        self.tx.post("item-ruled", body=entry.body, to=entry.declared_by, key=key, data=data, not_before=not_before)

    def tell_abstention(self, entry: ItemConflict, *, over: bool = False, lodged: str = "") -> None:
        title = called_item(self.record)
        tell_abstention(self.tx, self.meeting.body, self.terms, entry, title, over=over, lodged=lodged)

    def log(self, event: str, data: Mapping[str, object]) -> None:
        self.tx.log(self.record.body, f"slack:item-conflict:{event}", {**data, "item": self.record.id})

    def refuse(self, act: str, finding: Finding) -> Refusal:
        return refuse_at(self.tx, act, finding, self.meeting)


def load_vote(tx: Transaction, decision_id: str, *, lock: bool = True) -> VoteSubject | None:
    decision = tx.lock_decision(decision_id, exclusive=True) if lock else tx.decision(decision_id)
    return None if decision is None else VoteSubject(tx, decision)


def load_item(tx: Transaction, item_id: str, *, lock: bool = True) -> ItemSubject | None:
    item = tx.item(item_id)
    meeting = load_meeting(tx, item.meeting, lock=lock) if item else None
    item = tx.item(item_id)  # It may have changed during the wait for the lock.
    return None if item is None or meeting is None else ItemSubject(tx, item, meeting)


def load_subject(tx: Transaction, entry: Conflict | ItemConflict, *, lock: bool = True) -> Subject[Any]:
    """Return the vote or agenda item that an entry is on. Neither is ever deleted."""
    subject = (
        load_vote(tx, entry.decision, lock=lock)
        if isinstance(entry, Conflict)
        else load_item(tx, entry.item, lock=lock)
    )
    if subject is None:
        raise LookupError(entry.id)
    return subject


def _make_fields(tx: Transaction, seat: str, person: str, kind: str, nature: str) -> dict[str, Any]:
    declared = {"seat": seat, "declared_by": person, "kind": kind, "nature": nature, "declared_at": tx.now()}
    return {"team": tx.team, "id": tx.new_id(), **declared}


def _describe_answer(
    tx: Transaction, entry: Conflict | ItemConflict, ruling: Ruling | None
) -> tuple[str, dict[str, Any]]:
    """Return the key and the data of the message that tells a member the answer."""
    withdrawal = entry.in_error.value if entry.in_error and (ruling is None or entry.in_error is InError.AGREED) else ""
    data = {"ruling": ruling.value if ruling else "", "by": tx.act.person, "withdrawal": withdrawal}
    can_withdraw = entry.raised_by is None and entry.in_error is None
    return f"{entry.id}:{withdrawal or tx.now().isoformat()}", {**data, "can_withdraw": can_withdraw}
