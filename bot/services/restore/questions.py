"""What an officer is asked before accepting a loss that the old database can't show, and their answers."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel, Ruling
from bot.services.agenda.confidences import set_confidentiality
from bot.services.agenda.item_interests import is_item_pending
from bot.services.common.fields import REASON_LIMIT, check_words, clean_text
from bot.services.conflicts.subjects import load_item, load_vote
from bot.services.decisions.withdrawing_actions import withdraw_action
from bot.services.matters.interests import list_interests
from bot.services.matters.labels import label_items
from bot.services.people.at_meeting import load_meeting
from bot.services.people.confidence import decision_told, item_told
from bot.services.record.restored import AcceptLoss, check_may_accept, is_loss_known
from bot.services.record.similar_matters import has_conflict
from bot.services.record.withdrawn_actions import check_still_withdrawable
from bot.services.restore.bars import Bar, find_seat, keep_bar
from bot.services.restore.doubts import can_take_effect, doubt_decisions
from storage.facts import DecisionState, ItemState

if TYPE_CHECKING:
    from bot.services.record.restored import LossAnswers
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction

MOST = 200
"""How many of the latest decisions or items one question lists, which is all that a menu holds."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Business:
    """A decision, which has a `ref`, or an item. The title is redacted if the officer may not read it."""

    id: str
    title: str
    ref: str = ""
    number: str = ""
    held_at: datetime | None = None
    kind: str = ""
    """What an item is, if Quorate added it and it has no title: an `ItemKind` or a `StandingItem`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LossQuestions:
    body: str
    since: datetime
    zone: str
    to_bar: tuple[Business, ...]
    to_hide: tuple[Business, ...]
    to_withdraw: tuple[Business, ...]
    to_doubt: tuple[Business, ...]


def read_questions(tx: Transaction, query: AcceptLoss) -> LossQuestions | None:
    """Return what to ask, or None if there is no hold, the loss is known or the person can't accept it."""
    body, since = tx.body(query.body), tx.frozen_since(query.body)
    if body is None or since is None or is_loss_known(tx, body.id) or check_may_accept(tx, body, query.act.person):
        return None
    closed = tx.decisions(body=body.id, state=DecisionState.CLOSED, limit=MOST)
    live = [decision for decision in closed if can_take_effect(tx, decision)]
    actions = [
        action for action in live if action.channel is Channel.URGENT and not check_still_withdrawable(tx, action)
    ]
    votes = tx.decisions(body=body.id, state=DecisionState.OPEN, limit=MOST)
    to_bar, to_hide = [_name_decision(tx, vote) for vote in votes], list[Business]()
    for meeting in reversed(tx.meetings(body.id)):
        items = tx.items(meeting.id) if len(to_hide) < MOST else ()
        labels = label_items(items)
        for item in (item for item in items if item.state is not ItemState.NOT_TAKEN):
            number = labels[item.id].cited if item.id in labels and labels[item.id].is_numbered else ""
            named = _name_item(tx, item, number, meeting.held_at)
            to_hide += [named] if item.confidential is None else []
            to_bar += [named] if is_item_pending(tx, item) else []
    return LossQuestions(
        body=body.id,
        since=since,
        zone=tx.terms(body.terms).time_zone,
        to_bar=tuple(to_bar),
        to_hide=tuple(to_hide),
        to_withdraw=tuple(_name_decision(tx, action) for action in actions),
        to_doubt=tuple(_name_decision(tx, decision) for decision in live),
    )


def _name_decision(tx: Transaction, decision: Decision) -> Business:
    return Business(id=decision.id, title=decision_told(tx, decision).title, ref=decision.ref)


def _name_item(tx: Transaction, item: AgendaItem, number: str, held_at: datetime) -> Business:
    about = tx.decision(item.decision) if item.decision else None
    title = item_told(tx, item, tx.act.person).title or (about.ref if about else "")
    kind = "" if title else item.standing or item.kind
    return Business(id=item.id, title=title, number=number, held_at=held_at, kind=kind)


def name_bar_field(business: str, ruling: str) -> str:
    return f"bar.{business}.{ruling}"


def check_answers(tx: Transaction, asked: LossQuestions, answers: LossAnswers) -> dict[str, Finding]:
    """Return the errors by field. An answer must be one that was offered, and a barred person must have a vote."""
    errors: dict[str, Finding] = {}
    for name, chosen, offered in (
        ("barred", [business for business, _, _ in answers.bars], asked.to_bar),
        ("hidden", answers.hidden, asked.to_hide),
        ("withdrawn", answers.withdrawn, asked.to_withdraw),
        ("changed", answers.changed, asked.to_doubt),
    ):
        if not set(chosen) <= {business.id for business in offered}:
            errors[name] = Finding(code="step-changed", met=False, reading="entry")
    seen = set()
    for business, person, ruling in () if errors else answers.bars:
        subject = load_vote(tx, business) or load_item(tx, business)
        if (business, person) in seen or subject is None or not find_seat(tx, subject, person):
            code = "restore-two-rulings" if (business, person) in seen else "restore-no-vote"
            errors[name_bar_field(business, ruling)] = Finding(code=code, met=False, reading="entry")
        elif _changes_bar_with_interest(tx, subject.record.matter, person, ruling):
            errors[name_bar_field(business, ruling)] = Finding(code="restore-interest", met=False, reading="conflicts")
        seen.add((business, person))
    reason = clean_text(answers.reason, lines=True)
    if error := check_words(reason, name="reason", limit=REASON_LIMIT, required=bool(answers.hidden)):
        errors["reason"] = error
    return errors


def _changes_bar_with_interest(tx: Transaction, matter: str, person: str, ruling: Ruling) -> bool:
    """An officer with an interest in a matter can report a new bar on it, but could otherwise ease one on record."""
    interests = list_interests(tx, matter)
    on_record = {interest.ruling for interest in interests if interest.declared_by == person and interest.recuses}
    return ruling is not Ruling.WITHDRAW and bool(on_record - {ruling}) and has_conflict(interests, tx.act.person)


def apply_answers(tx: Transaction, body: str, answers: LossAnswers) -> None:
    """Apply what the officer reports, in their name. Markings go first, so that no notice repeats a hidden title."""
    for ident in answers.hidden:
        if (item := tx.item(ident)) and item.confidential is None and (meeting := load_meeting(tx, item.meeting)):
            set_confidentiality(tx, meeting, item, clean_text(answers.reason, lines=True))
    with tx.without_messages():  # The members were told at the time, and no one has to rule again.
        for business, person, ruling in answers.bars:
            keep_bar(tx, Bar(person=person, ruling=ruling, ruled_by=tx.act.person, occasions=(business,)))
    for ident in answers.withdrawn:
        if (action := tx.lock_decision(ident, exclusive=True)) is not None:
            withdraw_action(tx, action, by=tx.act.person, reason="")
    doubt_decisions(tx, body, answers.changed)
