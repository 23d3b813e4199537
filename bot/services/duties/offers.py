"""What people were asked and have not answered: to act for somebody, whether they sent somebody, to rule on an item."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.acting import asks_for_authority
from bot.rules.facts.record import Channel
from bot.services.agenda.items import too_late
from bot.services.bodies.handovers import seconders
from bot.services.common.looking import has_lapsed
from bot.services.common.visibility import WITHHELD
from bot.services.decisions.proposals import openers
from bot.services.duties.duty import COVER_BEGINS, COVER_ENDS
from bot.services.duties.meetings import LAST
from bot.services.duties.reading_ahead import find_matter, list_occasion_ids
from bot.services.people.at_meeting import load_meeting
from bot.services.people.item_rulings import asked_to_rule
from bot.services.people.unconfirmed_alternates import doubted
from bot.services.record.matter_questions import list_possible_reviewers, select_reviewers
from bot.services.setup.checks import others, terms_of
from storage.facts import DraftState, ItemKind, MandateKind, OfferState, SittingState

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.duties.body_that_day import BodyThatDay
    from bot.services.duties.duty import Duty, DutyFields
    from storage.facts import Meeting

OPEN = frozenset({SittingState.CALLED, SittingState.SITTING})


def on_offers(here: BodyThatDay) -> Iterator[Duty]:
    """Answers to requests, rulings on agenda items, and changes of the terms that wait for the second person."""
    yield from _mandates(here)
    yield from _proposals(here)
    for meeting in here.meetings:
        sitting = here.sittings.get(meeting.id)
        if sitting is not None and sitting.state in OPEN:
            yield from _rulings(here, meeting)
    for meeting in [one for one in here.meetings if _has_begun(here, one)][-LAST:]:
        yield from _sendings(here, meeting)
    yield from _changes(here)
    yield from _list_matter_questions(here)


def _list_matter_questions(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the task of saying whether two matters are the same. It has no title, as either may be confidential."""
    questions = here.tx.open_matter_questions(here.body.id)
    if not questions or here.can_skip(people := list_possible_reviewers(here.tx, here.body)):
        return
    matters, free = {}, {}
    for ident in list_occasion_ids(questions):
        matter, occasion = find_matter(here.tx, ident)
        if matter:
            matters[ident], free[ident] = matter, select_reviewers(here.tx, people, matter, occasion)
    for question in questions:
        if question.earlier not in matters or matters.get(question.later) == matters[question.earlier]:
            continue
        reviewers = [person for person in free[question.earlier] if person in free.get(question.later, people)]
        reviewers = [person for person in reviewers if person != question.interested_person]
        if reviewers:
            owner = question.asked if question.asked in reviewers else reviewers[0]
            fields: DutyFields = {"subject": question.id, "since": question.typed_at}
            yield here.owed(
                "same-matter", question.id, here.within(question.typed_at), (owner,), "same-matter", **fields
            )


def _proposals(here: BodyThatDay) -> Iterator[Duty]:
    """What members propose waits for those who may open it."""
    for one in here.tx.proposals_open(here.body.id):
        clause = here.terms.channels[Channel.REMOTE].clause
        fields: DutyFields = {"since": one.proposed_at, "subject": one.id, "title": one.title, "clause": clause}
        due = here.within(one.proposed_at)
        yield here.owed("proposal", one.id, due, openers(here.tx, here.body), "proposal", **fields)


def _has_begun(here: BodyThatDay, meeting: Meeting) -> bool:
    sitting = here.sittings.get(meeting.id)
    return sitting is not None and (sitting.began_at is not None or meeting.held_at <= here.now)


def _mandates(here: BodyThatDay) -> Iterator[Duty]:
    acts = {MandateKind.ALTERNATE: "answer-mandate", MandateKind.PROXY: "answer-mandate-proxy"}
    rules = {MandateKind.ALTERNATE: here.terms.alternates, MandateKind.PROXY: here.terms.proxies}
    for one in here.tx.mandates(here.body.id):
        if one.state is OfferState.OFFERED and one.seat in here.terms.seat_by_id and not has_lapsed(here.tx, one):
            rule, member = rules[one.kind], here.tx.person(one.given_by)
            meeting = here.tx.meeting(one.meeting) if one.meeting else None
            period = {COVER_BEGINS: one.begins_at, COVER_ENDS: one.ends_at}
            yield here.owed(
                acts[one.kind],
                one.id,
                here.within(one.given_at),
                (one.person,),
                acts[one.kind],
                since=one.given_at,
                subject=one.id,
                title=member.name if member else here.terms.seat(one.seat).title,
                held_at=meeting.held_at if meeting else None,
                words={**here.terms.words, **{name: at.isoformat() if at else "" for name, at in period.items()}},
                clause="" if rule is None else rule.clause,
            )


def _rulings(here: BodyThatDay, meeting: Meeting) -> Iterator[Duty]:
    """Ruled on before the item is taken, and so before the meeting is over."""
    waiting = [one for one in here.tx.item_conflicts(meeting.id) if one.ruling is None]
    house = load_meeting(here.tx, meeting.id, lock=False) if waiting else None
    if house is None:
        return
    items = {item.id: item for item in here.tx.items(meeting.id)}
    for one in waiting:
        item = items[one.item]
        if item.kind is not ItemKind.RATIFICATION and too_late(house, item) is not None:
            continue
        person = asked_to_rule(here.tx, house, one)
        yield here.owed(
            "rule-on-item",
            one.id,
            max(here.day(meeting.held_at), here.day(one.declared_at)),
            () if person is None else (person,),
            "rule-on-item",
            since=one.declared_at,
            subject=one.id,
            title=item.title if item.confidential is None else WITHHELD,
            meeting=meeting.id,
            held_at=meeting.held_at,
            clause=here.terms.conflicts.clause,
        )


def _sendings(here: BodyThatDay, meeting: Meeting) -> Iterator[Duty]:
    """Whether a member sent whoever was noted as acting for them: a result may wait for it."""
    rule = here.terms.alternates
    for one in doubted(here.tx.sendings(meeting.id)):
        if one.sent is None:
            known = here.tx.person(one.person)
            yield here.owed(
                "confirm-alternate",
                one.id,
                here.within(one.at),
                (one.member,),
                "meeting-deputy" if asks_for_authority(here.terms) else "meeting-alternate",
                since=one.at,
                subject=one.id,
                title=known.name if known else one.person,
                meeting=meeting.id,
                held_at=meeting.held_at,
                clause="" if rule is None else rule.clause,
            )


def _changes(here: BodyThatDay) -> Iterator[Duty]:
    for draft in here.tx.drafts():
        if draft.body != here.body.id or draft.state is not DraftState.SUBMITTED or draft.submitted_at is None:
            continue
        terms = terms_of(draft)
        people = () if terms is None else others(here.tx, draft, terms, draft.submitted_by or draft.started_by)
        on = here.within(draft.submitted_at)
        fields: DutyFields = {"subject": draft.id, "title": here.body.name, "since": draft.submitted_at}
        yield here.owed("activate", draft.id, on, people, "activate", **fields)
    for one in here.tx.handovers(here.body.id):
        fields = {"subject": one.id, "title": here.body.name, "since": one.asked_at}
        yield here.owed("second-person", one.id, here.within(one.asked_at), seconders(here.tx, one), "second", **fields)
