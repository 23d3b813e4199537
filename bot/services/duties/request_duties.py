"""Derive the duties to answer a request: to deputise, confirm a deputy, rule, or approve a change or a draft."""

from collections import Counter
from collections.abc import Iterator
from datetime import date, datetime

from bot.rules.conduct.actors import asks_for_authority
from bot.rules.days.dates import DAY
from bot.rules.days.reminders import Ladder
from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Channel
from bot.services.alternates.address_checks import list_confirmers, list_waiting
from bot.services.alternates.chairs_deputy import find_awaited_answers
from bot.services.bodies.handover_requests import has_lapsed, seconders
from bot.services.checks.visibility import WITHHELD
from bot.services.decisions.proposals import openers
from bot.services.duties.duty import COVER_BEGINS, COVER_ENDS, NO_DAY, Duty, DutyFields
from bot.services.duties.meeting_duties import LAST
from bot.services.duties.snapshot import BodyThatDay, list_occasion_ids
from bot.services.participants.attendance import doubted
from bot.services.participants.cover import find_away, list_cover_requests
from bot.services.participants.meeting_roles import load_meeting
from bot.services.participants.presiding import list_item_rulers, needs_own_request
from bot.services.participants.recusals import list_unanswered_at
from bot.services.petitions.meeting_requests import list_answerers
from bot.services.results.earlier_matters import Occasion, find_matter, find_occasion
from bot.services.setup.activation import others, terms_of
from bot.services.shared_writes.matter_questions import (
    choose_reviewer,
    list_covered,
    list_possible_reviewers,
    select_reviewers,
)
from storage.facts import Body, Draft, DraftState, ItemState, MandateKind, Meeting, SittingState
from storage.facts.matter_questions import MatterQuestion
from storage.facts.proposals import BY_MEETING, BY_URGENT_VOTE
from storage.transaction import Transaction

OPEN = frozenset({SittingState.CALLED, SittingState.SITTING})


def on_offers(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the duties to answer requests and proposals, rule on agenda items and approve pending changes."""
    yield from _list_cover_requests(here)
    yield from _list_proposed_deputy(here)
    yield from _list_proposal_duties(here)
    for meeting in here.meetings:
        sitting = here.sittings.get(meeting.id)
        if sitting is not None and (sitting.state in OPEN or _may_have_ratified(here, meeting)):
            yield from _rulings(here, meeting)
    for meeting in [held for held in here.meetings if _has_begun(here, held)][-LAST:]:
        yield from _list_deputy_checks(here, meeting)
    yield from _list_change_approvals(here)
    yield from _list_address_checks(here)
    yield from _list_matter_questions(here)


def _list_matter_questions(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the task of saying whether two matters are the same. A motion's task includes its agenda item's."""
    questions = here.tx.open_matter_questions(here.body.id)
    if not questions or here.can_skip(people := list_possible_reviewers(here.tx, here.body)):
        return
    matters, free, owners = {}, {}, {}
    for ident in list_occasion_ids(questions):
        matter, occasion = find_matter(here.tx, ident)
        if matter:
            matters[ident], free[ident] = matter, select_reviewers(here.tx, people, matter, occasion)
    for question in questions:
        if question.earlier not in matters or matters.get(question.later) == matters[question.earlier]:
            continue
        reviewers = [person for person in free[question.earlier] if person in free.get(question.later, people)]
        reviewers = [person for person in reviewers if person != question.interested_person]
        if question.asked in reviewers and question.asked not in find_away(here.tx, here.body.id):
            owners[question.id] = question.asked
        elif reviewers:
            owners[question.id] = choose_reviewer(here.tx, here.body, reviewers)
    asked = [question for question in questions if question.id in owners and not here.can_skip([owners[question.id]])]
    per_matter = Counter(matters.get(question.later) for question in asked)
    covered = {
        other.id
        for question in asked
        if per_matter[matters.get(question.later)] > 1
        for other in list_covered(here.tx, question)
        if owners.get(other.id) == owners[question.id]
    }
    for question in asked:
        if question.id not in covered:
            _, earlier = find_matter(here.tx, question.earlier)
            due, title = here.within(question.typed_at), _name_new_business(here, question, earlier)
            fields: DutyFields = {"subject": question.id, "since": question.typed_at, "title": title}
            fields["confidential_match"] = earlier.id if earlier and earlier.confidential is not None else ""
            yield here.owed("same-matter", question.id, due, (owners[question.id],), "same-matter", **fields)


def _name_new_business(here: BodyThatDay, question: MatterQuestion, earlier: Occasion | None) -> str:
    """Others can see an overdue task, and a title would also hint at a confidential matter that it resembles."""
    later = find_occasion(here.tx, question.later)
    form = question.form or {}
    if form.get("confidential") or any(occasion.confidential is not None for occasion in (earlier, later) if occasion):
        return WITHHELD
    return later.title if later else str(form.get("title", ""))


def _list_address_checks(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the officers' task of confirming a deputy's email address. Its title leaves the address out."""
    if here.can_skip((*map(here.holders.get, here.terms.may_preside), *here.secretariat)):
        return
    for address in list_waiting(here.tx, here.body.id):
        deputy, since = here.tx.person(address.person), address.check_from or address.entered_at
        if deputy and (officers := list_confirmers(here.tx, here.body, deputy.id)):
            fields: DutyFields = {"subject": f"{here.body.id}:{deputy.id}", "title": deputy.name, "since": since}
            yield here.owed("check-address", deputy.id, here.within(since), officers, "check-address", **fields)


def _list_proposal_duties(here: BodyThatDay) -> Iterator[Duty]:
    """Yield a duty to review each open proposal, for the people who may start its vote or call its meeting."""
    for proposal in here.tx.proposals_open(here.body.id):
        is_meeting = proposal.route == BY_MEETING
        name = "meeting-request" if is_meeting else "proposal"
        owners = (
            list_answerers(here.tx, here.body, proposal) if is_meeting else openers(here.tx, here.body, proposal.form)
        )
        clause = "" if is_meeting else here.terms.channels[Channel.REMOTE].clause
        fields: DutyFields = {
            "since": proposal.proposed_at,
            "subject": proposal.id,
            "title": WITHHELD if proposal.get_answer("confidential") else proposal.title,
            "clause": clause,
        }
        due = here.within(proposal.proposed_at)
        if proposal.route == BY_URGENT_VOTE:
            due = min(due, here.day(proposal.proposed_at) + DAY)
        if closes_at := proposal.get_answer("closes_at"):
            due = min(due, here.day(datetime.fromisoformat(closes_at)))
        yield here.owed(name, proposal.id, due, owners, name, **fields)


def _has_begun(here: BodyThatDay, meeting: Meeting) -> bool:
    sitting = here.sittings.get(meeting.id)
    return sitting is not None and (sitting.began_at is not None or meeting.held_at <= here.now)


def _list_proposed_deputy(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the members' task of agreeing to the Chair's deputy. It has no date, because they need not agree."""
    if (awaited := find_awaited_answers(here.tx, here.body)) is None or not awaited[1]:
        return
    request, members = awaited
    deputy = here.tx.person(request.deputy or "")
    fields: DutyFields = {"subject": f"{here.body.id} {request.id}", "since": request.at}
    fields["title"] = deputy.name if deputy else ""
    yield here.owed("agree-deputy", request.id, date.max, members, "agree-deputy", **fields)


def _list_cover_requests(here: BodyThatDay) -> Iterator[Duty]:
    acts = {MandateKind.ALTERNATE: "answer-mandate", MandateKind.PROXY: "answer-mandate-proxy"}
    rules = {MandateKind.ALTERNATE: here.terms.alternates, MandateKind.PROXY: here.terms.proxies}
    for mandate in list_cover_requests(here.tx, here.body.id):
        if mandate.seat in here.terms.seat_by_id:
            rule, member = rules[mandate.kind], here.tx.person(mandate.given_by)
            meeting = here.tx.meeting(mandate.meeting) if mandate.meeting else None
            period = {} if mandate.only_when_away else {COVER_BEGINS: mandate.begins_at, COVER_ENDS: mandate.ends_at}
            yield here.owed(
                acts[mandate.kind],
                mandate.id,
                here.within(mandate.given_at),
                (mandate.person,),
                acts[mandate.kind],
                since=mandate.given_at,
                subject=mandate.id,
                title=member.name if member else here.terms.seat(mandate.seat).shown_title,
                held_at=meeting.held_at if meeting else None,
                words={**here.terms.words, **{name: at.isoformat() if at else "" for name, at in period.items()}},
                clause="" if rule is None else rule.clause,
            )


def _may_have_ratified(here: BodyThatDay, meeting: Meeting) -> bool:
    """Return whether a decision from before a meeting has no ratification recorded, which a ruling could hold up."""
    return any(
        decision.closed_at is not None
        and decision.closed_at <= meeting.held_at
        and decision.outcome is not None
        and Waiting.RATIFICATION in decision.outcome.waiting_for
        and here.tx.ratification(decision.id) is None
        for decision in here.tx.unsettled(here.body.id)
    )


def _rulings(here: BodyThatDay, meeting: Meeting) -> Iterator[Duty]:
    """Yield a duty to rule on each interest declared in an agenda item, until the item has been taken."""
    waiting = list_unanswered_at(here.tx, meeting.id)
    facts = load_meeting(here.tx, meeting.id, lock=False) if waiting else None
    if facts is None:
        return
    items = {item.id: item for item in here.tx.items(meeting.id)}
    for conflict in waiting:
        item = items[conflict.item]
        if item.state is ItemState.NOT_TAKEN or not needs_own_request(here.tx, facts, item, conflict):
            continue
        if not (rulers := list_item_rulers(here.tx, facts, conflict)):
            continue
        yield here.owed(
            "rule-on-item",
            conflict.id,
            max(here.day(meeting.held_at), here.day(conflict.declared_at)),
            rulers,
            "rule-on-item",
            since=conflict.declared_at,
            subject=conflict.id,
            title=item.title if item.confidential is None else WITHHELD,
            meeting=meeting.id,
            held_at=meeting.held_at,
            clause=here.terms.conflicts.clause,
        )


def _list_deputy_checks(here: BodyThatDay, meeting: Meeting) -> Iterator[Duty]:
    """Yield members' duties to confirm that they sent the recorded deputy. A result may depend on this."""
    rule = here.terms.alternates
    act = "meeting-deputy" if asks_for_authority(here.terms) else "meeting-alternate"
    for sending in doubted(here.tx.sendings(meeting.id)):
        if sending.sent is None:
            deputy = here.tx.person(sending.person)
            yield here.owed(
                "confirm-alternate",
                sending.id,
                here.within(sending.at),
                (sending.member,),
                "meeting-nomination" if sending.stand_in else act,
                since=sending.at,
                subject=sending.id,
                title=deputy.name if deputy else sending.person,
                meeting=meeting.id,
                held_at=meeting.held_at,
                clause="" if rule is None else rule.clause,
            )


def _list_change_approvals(here: BodyThatDay) -> Iterator[Duty]:
    for draft in here.tx.drafts():
        if draft.body != here.body.id or draft.state is not DraftState.SUBMITTED or draft.submitted_at is None:
            continue
        terms = terms_of(draft)
        people = () if terms is None else others(here.tx, draft, terms, draft.submitted_by or draft.started_by)
        on = here.within(draft.submitted_at)
        fields: DutyFields = {"subject": draft.id, "title": here.body.name, "since": draft.submitted_at}
        yield here.owed("activate", draft.id, on, people, "activate", **fields)
    for change in here.tx.handovers(here.body.id):
        if has_lapsed(here.tx, here.body, change):
            continue
        fields = {"subject": change.id, "title": here.body.name, "since": change.asked_at}
        yield here.owed(
            "second-person", change.id, here.within(change.asked_at), seconders(here.tx, change), "second", **fields
        )


def on_drafts(tx: Transaction, person: str) -> Iterator[tuple[Body, Duty]]:
    """Yield the person's duties to activate submitted drafts and to finish their own.

    Each duty is paired with a placeholder for the body that the draft describes.
    """
    for draft in tx.drafts():
        if draft.state is DraftState.SUBMITTED and draft.body is None and _can_activate(tx, draft, person):
            yield _build_duty(draft, "activate-new", "activate", person)
        elif draft.state is DraftState.OPEN and draft.started_by == person and draft.begun:
            name = "go-on-setting-up" if draft.body is None else "go-on-changing"
            yield _build_duty(draft, name, name, person)


def _can_activate(tx: Transaction, draft: Draft, person: str) -> bool:
    terms = terms_of(draft)
    return terms is not None and person in others(tx, draft, terms, draft.submitted_by or draft.started_by)


def _build_duty(draft: Draft, name: str, act: str, person: str) -> tuple[Body, Duty]:
    body = Body(team=draft.team, id=draft.id, key=draft.key, name=draft.name, channel=draft.channel, terms="")
    duty = Duty(
        key=f"{name}:{draft.id}",
        name=name,
        body=draft.id,
        subject=draft.id,
        title=draft.name,
        due=NO_DAY,
        on=date.max,
        clause="",
        owners=(person,),
        act=act,
        ladder=Ladder(),
        since=draft.submitted_at or draft.started_at,
    )
    return body, duty
