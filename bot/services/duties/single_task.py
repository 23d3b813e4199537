"""Open one task from its row, or remind the people who have it."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.alternates.mandate_messages import told_of
from bot.services.alternates.members_choice import describe_own_request
from bot.services.common.messages import notify_about_body
from bot.services.common.visibility import Shown, can_see
from bot.services.decisions.proposals import describe_proposal
from bot.services.duties.disputed_results import ADD_TO_AGENDA, VOTE_AGAIN
from bot.services.duties.drafts import on_drafts
from bot.services.duties.lists import DutyLine, find_reach, load_names
from bot.services.duties.owed import to_do
from bot.services.duties.owners import is_chasing_deputy
from bot.services.duties.reading_ahead import read_ahead
from bot.services.people.places import roles_in
from bot.services.petitions.single_requests import describe_request
from bot.services.read_models.register import may_open_in
from bot.services.record.matter_questions import describe_question
from storage.facts import Act
from storage.facts.matter_questions import MatterQuestion
from storage.facts.proposals import Proposal
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Mapping

    from storage.transaction import Transaction

REMINDER = "task-reminder"


@dataclass(frozen=True, slots=True, kw_only=True)
class TaskQuery:
    """`key` is the task's key in the body whose ID is `body`."""

    act: Act
    body: str
    key: str


@dataclass(frozen=True, slots=True, kw_only=True)
class TaskBrief:
    line: DutyLine
    question: Mapping[str, object] = field(default_factory=dict)
    """The data of the question, if the task is to say whether two matters are the same."""
    proposal: Mapping[str, object] = field(default_factory=dict)
    """The data of the proposal, if the task is to review one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RemindOwners:
    act: Act
    body: str
    key: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class OwnersReminded:
    """`people` is empty if the task is not overdue, or the person who asked does not run the committee."""

    people: tuple[str, ...] = ()
    names: tuple[str, ...] = ()
    """In the order of `people`, and empty where no name is known."""


def find_task(tx: Transaction, query: TaskQuery) -> TaskBrief | None:
    """Return a task of the person who asks, or None if it is finished or is not theirs."""
    person, now, body = query.act.person, tx.now(), tx.body(query.body)
    tasks = list(on_drafts(tx, person))
    if body is not None:
        read_ahead(tx, (body,))
        tasks += [(body, duty) for duty in to_do(tx, body, now, now + find_reach(tx, body, now), only=person)]
    for owning_body, duty in tasks:
        if duty.key == query.key and duty.concerns(person):
            question = tx.get(MatterQuestion, duty.subject) if duty.name == "same-matter" else None
            line = DutyLine(owed=duty, body=owning_body, late=duty.due <= now, mine=True)
            if duty.act == VOTE_AGAIN and body is not None and not may_open_in(tx, body, person, Channel.REMOTE).met:
                line = replace(line, owed=replace(duty, act=ADD_TO_AGENDA))
            if duty.name == "meeting-request" and (request := tx.get(Proposal, duty.subject)) is not None:
                return TaskBrief(line=line, proposal=describe_request(tx, owning_body, request))
            if duty.name == "proposal" and (proposal := tx.get(Proposal, duty.subject)) is not None:
                return TaskBrief(line=line, proposal=describe_proposal(owning_body, proposal, currency=duty.currency))
            return TaskBrief(line=line, question=describe_question(tx, question, person) if question else {})
    return None


def find_request(tx: Transaction, query: TaskQuery) -> Mapping[str, object]:
    """Return the data of the request for cover that a task is about, also once the reader has answered it."""
    (name, _, subject), body = query.key.partition(":"), tx.body(query.body)
    if body is not None and name == "agree-deputy":
        return describe_own_request(tx, body, subject)
    mandate = tx.mandate(subject)
    if mandate is None or body is None or (mandate.body, mandate.person) != (body.id, query.act.person):
        return {}
    return {**told_of(tx, body, mandate), "to": mandate.person}


def remind_owners(tx: Transaction, command: RemindOwners) -> OwnersReminded:
    """Queue a reminder for everyone who has this overdue task. Each person gets at most one a day for it."""
    body, person, now = tx.lock_body(command.body), command.act.person, tx.now()
    if body is None:
        return OwnersReminded()
    roles = roles_in(tx, body.id, tx.terms(body.terms), person)
    if not (can_see(Shown.DUTIES, roles) or is_chasing_deputy(tx, body, person)):
        return OwnersReminded()
    overdue = [duty for duty in to_do(tx, body, now, now) if duty.due <= now]
    groups = {duty.group for duty in overdue if duty.key == command.key}
    tasks = {owner: duty for duty in overdue if duty.group in groups for owner in duty.owners if owner != person}
    names = load_names(tx, tasks)
    for owner, duty in tasks.items():
        data = {
            "task": f"{body.id}:{duty.key}",
            "name": duty.name,
            "title": duty.title,
            "held_at": duty.held_at.isoformat() if duty.held_at else "",
            "zone": duty.zone,
            "due_on": duty.on.isoformat(),
            "words": dict(duty.words),
            "body": body.name,
            "person": person,
        }
        notify_about_body(tx, REMINDER, body, owner, f"{body.id}:{duty.key}:{now.date()}", data=data)
    return OwnersReminded(people=tuple(tasks), names=tuple(names.get(owner, "") for owner in tasks))
