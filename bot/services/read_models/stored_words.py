"""Read again the words that a message stored about some business, which may have become confidential since."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass

from bot.services.agenda.returned_words import RETURNED, is_any_hidden
from bot.services.common.visibility import WITHHELD
from bot.services.decisions.proposals import openers
from bot.services.matters.interests import find_entry
from bot.services.people.confidence import can_read_decision, is_item_hidden, marks_told, privy
from bot.services.petitions.single_requests import list_answerers
from bot.services.record.matter_questions import describe_question
from bot.services.record.similar_matters import Occasion, can_read, find_occasion, show_occasion
from storage.facts import Act, ActionPoint, Decision, ItemConflict, OutboxMessage
from storage.facts.matter_questions import MatterQuestion
from storage.facts.matters import Marked
from storage.facts.petitions import Petition
from storage.facts.proposals import Proposal
from storage.message_keys import get_subject
from storage.transaction import Transaction

Data = Mapping[str, object]
_Reader = Callable[[Transaction, OutboxMessage, str], Data]
"""Returns a message's data as a person may read it now. An empty person stands for anyone."""
_PUBLIC_IN_PROPOSAL = frozenset(
    {"proposal", "body", "person", "by", "ref", "urgent", "withdrawn", "moved", "asked", "away", "is_repeated"}
)


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredWordsQuery:
    act: Act
    message: OutboxMessage


@dataclass(frozen=True, slots=True, kw_only=True)
class CurrentData:
    """A message's data as its recipient may read it now, and as anyone may. They differ only if it is confidential."""

    data: Data
    public: Data


def has_stored_words(message: OutboxMessage) -> bool:
    """Return whether a message is rendered from its own data, and that quotes business which can be confidential."""
    return not message.decision and (message.kind in _READERS or "item_title" in message.data)


def read_current_data(tx: Transaction, query: StoredWordsQuery) -> CurrentData:
    message = query.message
    read = _READERS.get(message.kind, _read_cover)
    data, public = read(tx, message, query.act.person), read(tx, message, "")
    flag = {"confidential": True} if data != public else {}
    return CurrentData(data={**data, **flag}, public={**public, **flag})


def _get_text(data: Data, name: str) -> str:
    return str(data.get(name) or "")


def _find_subject(tx: Transaction, entry_id: str) -> Occasion | None:
    """Return the vote or agenda item that an interest is in."""
    entry = find_entry(tx, entry_id)
    if entry is None:
        return None
    return tx.item(entry.item) if isinstance(entry, ItemConflict) else tx.decision(entry.decision)


def _read_interest(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    data, subject = message.data, _find_subject(tx, _get_text(message.data, "conflict"))
    if subject is None:
        return data
    current = {**data, "title": show_occasion(tx, subject, person).title}
    current["confidential"] = subject.confidential is not None
    if isinstance(items := data.get("items"), list):
        current["items"] = [_read_listed_item(tx, item, person) for item in items]
    return current if can_read(tx, subject, person) else {**current, "nature": "", "reason": ""}


def _read_listed_item(tx: Transaction, listed: Data, person: str) -> Data:
    item = _find_subject(tx, _get_text(listed, "conflict"))
    return listed if item is None else {**listed, "title": show_occasion(tx, item, person).title}


def _read_abstention(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    data, subject = _read_interest(tx, message, person), _find_subject(tx, _get_text(message.data, "conflict"))
    return {**data, "title": f"{data['title']} ({subject.ref})"} if isinstance(subject, Decision) else data


def _read_question(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    question = tx.get(MatterQuestion, _get_text(message.data, "question"))
    current = describe_question(tx, question, person) if question else {}
    if question is None or not current:
        return message.data
    data = {**message.data, **{name: current[name] for name in ("earlier", "later", "items", "text")}}
    if (later := find_occasion(tx, question.later)) is not None:
        return data if can_read(tx, later, person) else {**data, "text": ""}
    if (question.form or {}).get("confidential") and not (person and privy(tx, question.body, person)):
        return {**data, "later": {"title": WITHHELD}, "text": ""}
    return data


def _read_proposal(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    proposal, body = tx.get(Proposal, _get_text(message.data, "proposal")), tx.body(message.body)
    if proposal is None or body is None:
        return message.data
    vote = tx.decision(proposal.decision) if proposal.decision else None
    if vote is not None and vote.confidential is not None:
        is_readable = can_read_decision(tx, vote, person)
    elif proposal.get_answer("confidential"):
        is_party = person == proposal.proposed_by or person in openers(tx, body)
        is_readable = bool(person) and (is_party or bool(privy(tx, body.id, person)))
    else:
        return message.data
    public = {name: value for name, value in message.data.items() if name in _PUBLIC_IN_PROPOSAL}
    return message.data if is_readable else {**public, "title": WITHHELD, "confidential": True}


def _read_petition(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    petition = tx.get(Petition, _get_text(message.data, "petition"))
    if petition is None:
        return _read_meeting_draft(tx, message, person)
    form = petition.form or {}
    vote = tx.decision(petition.decision or _get_text(form, "after"))
    is_readable = vote is None or can_read_decision(tx, vote, person)
    if form.get("confidential"):
        is_readable = is_readable and bool(person and privy(tx, petition.body, person))
    elif not petition.decision:
        return message.data
    return message.data if is_readable else {**message.data, "title": WITHHELD, "text": "", "confidential": True}


def _read_meeting_draft(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    """Those who can call the meeting must be able to read all of it. A deputy no longer can once their cover ends."""
    draft, body = tx.get(Proposal, _get_text(message.data, "request")), tx.body(message.body)
    if draft is None or body is None or not draft.has_confidential_lines:
        return message.data
    is_readable = bool(person) and (privy(tx, body.id, person) or person in list_answerers(tx, body, draft))
    return message.data if is_readable else {**message.data, "matters": ""}


def _read_mark(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    mark = tx.get(Marked, get_subject(message.key))
    return message.data if mark is None else {**message.data, "title": marks_told(tx, [mark], person)[0].title}


def _read_task(tx: Transaction, message: OutboxMessage, _person: str) -> Data:
    """No one's task has a confidential title. Its key has the ID of what it is about."""
    is_confidential = any(_is_confidential(tx, ident) for ident in _get_text(message.data, "task").split(":")[2:])
    return {**message.data, "title": WITHHELD} if is_confidential else message.data


def _is_confidential(tx: Transaction, ident: str) -> bool:
    if (action := tx.get(ActionPoint, ident)) is not None:
        return is_item_hidden(tx, action.item, "")
    question = tx.get(MatterQuestion, ident)
    subject = find_occasion(tx, question.later if question else ident) or _find_subject(tx, ident)
    return subject is not None and subject.confidential is not None


def _read_cover(tx: Transaction, message: OutboxMessage, _person: str) -> Data:
    """No message about cover for one item names that item if it is confidential."""
    is_confidential = is_item_hidden(tx, _get_text(message.data, "item"), "")
    return {**message.data, "item_title": ""} if is_confidential else message.data


def _read_returned(tx: Transaction, message: OutboxMessage, person: str) -> Data:
    data, subjects = message.data, message.data.get("subjects")
    if not isinstance(subjects, list) or (person and data.get("is_typed")):
        return data
    is_hidden = data.get("is_marked") or is_any_hidden(tx, subjects, person)
    return {**data, "text": data["lead"], "blocks": []} if is_hidden else data


_READERS: Mapping[str, _Reader] = {
    "item-ruled": _read_interest,
    "earlier-ruling": _read_interest,
    "abstention-asked": _read_abstention,
    "matter-question": _read_question,
    **dict.fromkeys(("proposal-made", "proposal-sent", "proposal-answered"), _read_proposal),
    **dict.fromkeys(("petition", "petition-due"), _read_petition),
    "meeting-draft-sent": _read_meeting_draft,
    "matter-marked": _read_mark,
    "task-reminder": _read_task,
    RETURNED: _read_returned,
}
