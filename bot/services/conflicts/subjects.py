"""List and load the votes and agenda items in which an interest can be declared, behind one interface."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any, Protocol

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Ruling
from bot.rules.terms.parts import Terms
from bot.services.agenda.declarations import seat_at
from bot.services.agenda.items import too_late
from bot.services.checks.permissions import Phase, check_timing, not_met
from bot.services.checks.visibility import WITHHELD, Shown, can_see
from bot.services.decisions.interests import (
    NO_EFFECT,
    RulingEffect,
    can_bar_seat,
    carry_out_ruling,
    rule_after_close,
    store_declaration,
    too_late_to_rule,
    warn_of_decisive_votes,
)
from bot.services.interests.declarations import OpenVote, OpenVotesQuery, check_can_declare, list_open_votes
from bot.services.matters.headings import has_business_ahead, label_items, list_governed_motions
from bot.services.participants.body_roles import bodies_for, rank_committees, those_presiding
from bot.services.participants.confidentiality import item_told
from bot.services.participants.decision_roles import get_seat_holders, right_to_vote, room_of
from bot.services.participants.meeting_facts import MeetingFacts, is_past
from bot.services.participants.meeting_roles import load_meeting, out_of_phase
from bot.services.participants.presiding import (
    Occasion,
    Presiding,
    is_open_to_ruling,
    list_part_entries,
    presides_there,
    seen_at,
)
from bot.services.results.facts import get_body
from bot.services.results.rules_input import load_facts
from bot.services.results.voters import find_member_covered, get_voter, is_only_response
from bot.services.shared_writes.messages import notify, notify_about_body
from bot.services.shared_writes.refusals import refuse, refuse_at
from bot.services.shared_writes.ruling_requests import describe_interest
from storage.facts import (
    Act,
    AgendaItem,
    Body,
    Conflict,
    Decision,
    DecisionState,
    InError,
    ItemConflict,
    ItemKind,
    SittingState,
)
from storage.message_keys import make_key, name_repeat
from storage.transaction import Transaction

DECIDED = frozenset({ItemKind.MATTER, ItemKind.RATIFICATION})
"""The kinds of agenda item on which a meeting takes a decision."""
A_DAY = timedelta(days=1)
A_MONTH = timedelta(days=31)
"""How far back to look for meetings that are still in progress."""


def tell_abstention(
    tx: Transaction,
    body: Body,
    terms: Terms,
    conflict: Conflict | ItemConflict,
    title: str,
    *,
    over: bool,
    lodged: str,
) -> None:
    """Send a request to abstain to the member and to the person who made it.

    `title` names the decision or item. With `over`, the messages are updated to say that the member may vote after all.
    Only the member is told what became of a `lodged` vote.
    """
    data = {
        "conflict": conflict.id,
        "on_item": isinstance(conflict, ItemConflict),
        "title": title,
        "by": conflict.raised_by,
        "person": conflict.declared_by,
        "reason": conflict.nature,
        "clause": terms.conflicts.clause,
        "over": over,
    }
    for person in dict.fromkeys((conflict.declared_by, conflict.raised_by)):
        if person is not None:
            is_requester = person == conflict.raised_by
            own = {"mine": is_requester, **({"lodged": lodged} if lodged and not is_requester else {})}
            notify_about_body(tx, "abstention-asked", body, person, conflict.id, data=data | own, anew=over)


def called_item(item: AgendaItem) -> str:
    """Return an agenda item's title for a message, or a placeholder if it is confidential."""
    return item.title if item.confidential is None else WITHHELD


def called(decision: Decision) -> str:
    """Return a decision's title and reference for a message, or a placeholder if it is confidential."""
    return f"{decision.title} ({decision.ref})" if decision.confidential is None else WITHHELD


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemToDeclareOn:
    item: str
    title: str
    held_at: datetime
    zone: str
    now: bool = False
    """Whether this is the current item of a meeting in progress."""
    ratifies: bool = False
    body: str = ""
    """The name of the body whose agenda has the item."""
    own_ruling: bool = False
    """Whether members with an interest decide for themselves if they vote."""
    meeting: str = ""
    body_id: str = ""
    confidential: bool = False


def list_items(tx: Transaction, person: str, bodies: Iterable[Body], channel: str) -> tuple[ItemToDeclareOn, ...]:
    """List the items in these committees on which the person can declare an interest, the next meeting's first."""
    return tuple(
        ItemToDeclareOn(
            item=item.id,
            title=f"{_find_number(tx, item)} {item_told(tx, item, person).title}".strip(),
            held_at=facts.meeting.held_at,
            zone=facts.meeting.zone,
            body=facts.body.name,
            own_ruling=facts.terms.conflicts.members_decide,
            ratifies=item.kind is ItemKind.RATIFICATION,
            now=facts.sitting.state is SittingState.SITTING and facts.sitting.item == item.id,
            meeting=facts.meeting.id,
            body_id=facts.body.id,
            confidential=item.confidential is not None,
        )
        for facts, item in open_items(tx, bodies)
        if can_see(Shown.AGENDA, seen_at(tx, facts, person, channel)) and seat_at(tx, facts, person) is not None
    )


def open_items(tx: Transaction, bodies: Iterable[Body]) -> Iterator[tuple[MeetingFacts, AgendaItem]]:
    """Yield each item still to be decided or ratified in these bodies, with its meeting. Past meetings come last."""
    now = tx.now()
    meetings = [meeting for body in bodies for meeting in tx.meetings(body.id, after=now - A_MONTH)]
    for meeting in sorted(meetings, key=lambda m: (is_past(m, now), m.held_at, m.id)):
        facts = load_meeting(tx, meeting.id, lock=False)
        if facts is None or not _is_current_or_upcoming(facts, now):
            continue
        for item in tx.items(meeting.id):
            if item.kind in DECIDED and check_open_to_interests(tx, facts, item) is None:
                yield facts, item


def check_open_to_interests(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> Finding | None:
    """Return why it is too late to declare an interest in an item, or None."""
    return out_of_phase(meeting, Phase.OPEN) if has_business_ahead(tx, item) else too_late(meeting, item)


def _is_current_or_upcoming(facts: MeetingFacts, now: datetime) -> bool:
    """Return whether a meeting is in progress or still to come. One that never started is over after a day."""
    if out_of_phase(facts, Phase.OPEN) is not None:
        return False
    return facts.sitting.state is SittingState.SITTING or facts.meeting.held_at > now - A_DAY


def _find_number(tx: Transaction, item: AgendaItem) -> str:
    """Return the number that was typed for an item, which tells it from another with the same title."""
    label = label_items(tx.items(item.meeting)).get(item.id) if item.label else None
    return label.alone if label else ""


# A vote and an agenda item behind one interface, so that interests in both follow the same path.
# Only what has to differ is here: where an entry is stored, who holds which seat, and when it is too late.


class Subject[Entry: (Conflict, ItemConflict)](Protocol):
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
        if ruling is Ruling.TAKE_PART and (deputy := self._find_deputy_who_voted(entry)):
            data |= {"deputy": deputy}
        notify_about_body(self.tx, "item-ruled", self.meeting.body, entry.declared_by, key, data=data)

    def _find_deputy_who_voted(self, entry: ItemConflict) -> str:
        """Return the deputy whose vote for this member on an open motion stands, as it does at a meeting."""
        for motion in list_governed_motions(self.tx, self.record):
            if motion.state is DecisionState.OPEN:
                facts = load_facts(self.tx, motion)
                vote = (facts.consensus if facts.consenting else facts.answered).get(entry.seat)
                if vote and find_member_covered(self.tx, motion, vote) == entry.declared_by:
                    return "" if is_only_response(self.tx, motion, vote) else get_voter(vote)
        return ""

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


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclarationQuery:
    """The context from which the form was opened. The first field that is set selects the committee."""

    act: Act
    vote: str = ""
    meeting: str = ""
    body: str = ""
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclarationOptions:
    """`committees` are the (ID, name) of all the person's committees. Everything else is about `body`."""

    committees: tuple[tuple[str, str], ...]
    body: str
    terms: Terms | None = None
    votes: tuple[OpenVote, ...] = ()
    items: tuple[ItemToDeclareOn, ...] = ()
    within_days: int | None = None
    """How soon an interest must be registered, if the rules say."""
    is_chair: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class SubjectQuery:
    """Names a vote, an agenda item or a person."""

    act: Act
    id: str


def read_declaration_options(tx: Transaction, query: DeclarationQuery) -> DeclarationOptions | None:
    """Return the options, or None for someone on no committee.

    If the query names none of the person's committees, use the one with the next vote to close or the next meeting.
    """
    person = query.act.person
    bodies = {body.id: body for body in bodies_for(tx, person)}
    votes = list_open_votes(tx, OpenVotesQuery(act=query.act, vote=query.vote))
    bodies |= {vote.decision.body: body for vote in votes if (body := tx.body(vote.decision.body))}
    items = list_items(tx, person, bodies.values(), query.channel)
    meeting = tx.meeting(query.meeting) if query.meeting else None
    channel_body = tx.body_in_channel(query.channel) if query.channel else None
    candidates = (
        *(vote.decision.body for vote in votes if vote.decision.id == query.vote),
        meeting.body if meeting else "",
        query.body,
        channel_body.id if channel_body else "",
        *(body.id for body in rank_committees(tx, person, bodies.values())),
    )
    chosen = next((bodies[candidate] for candidate in candidates if candidate in bodies), None)
    if chosen is None:
        return None
    terms = tx.terms(chosen.terms)
    return DeclarationOptions(
        committees=tuple((body.id, body.name) for body in bodies.values()),
        body=chosen.id,
        terms=terms,
        votes=tuple(vote for vote in votes if vote.decision.body == chosen.id),
        items=tuple(item for item in items if item.body_id == chosen.id),
        within_days=terms.conflicts.declare_within_days,
        is_chair=person in those_presiding(tx, chosen),
    )


def check_vote(tx: Transaction, query: SubjectQuery) -> Finding | None:
    """Return why the person cannot declare an interest in this vote, if there is a reason."""
    decision = tx.decision(query.id)
    return None if decision is None else check_can_declare(tx, decision, query.act.person)


def is_confidential(tx: Transaction, query: SubjectQuery) -> bool:
    """Return whether this vote or agenda item is confidential."""
    subject = tx.decision(query.id) or tx.item(query.id)
    return subject is not None and subject.confidential is not None


def find_title(tx: Transaction, query: SubjectQuery) -> str:
    """Name a vote or agenda item for a receipt. A later ruling can't take that back, so it has nothing confidential."""
    if (decision := tx.decision(query.id)) is not None:
        return decision.title if decision.confidential is None else decision.ref
    item = tx.item(query.id)
    return "" if item is None else item_told(tx, item, "").title


def find_name(tx: Transaction, query: SubjectQuery) -> str:
    """Return a person's name, or "" if it is not known."""
    person = tx.person(query.id)
    return person.name if person else ""
