"""Open a decision, freezing its terms, text and electorate, or withdraw an open one."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.services.alternates.applied_mandates import carry_over
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text, copy_details
from bot.services.common.messages import announce, refresh_card, send_confidential_copies
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse, refuse_in, refuse_unknown
from bot.services.common.roles import Role
from bot.services.decisions.chairs_action import ActionHeld, attach_confirmations, check_not_ruled_out, hold_action
from bot.services.decisions.closing import close_and_announce
from bot.services.decisions.cost_rule import apply_replaced_cost, explain_limit
from bot.services.decisions.discussing import ask_members, with_discussion
from bot.services.decisions.form import FIELD_OF, permitted, read_draft
from bot.services.decisions.funding import keep_funding
from bot.services.decisions.linking import ask_if_restarting, join_linked, link_form, list_waiting
from bot.services.decisions.matter_interests import apply_to_decision, join_matters
from bot.services.decisions.money import carry_spending
from bot.services.decisions.open_votes import check_no_open_vote
from bot.services.decisions.papers import attach_papers, check_room, list_papers, with_files_stored
from bot.services.decisions.proposal import Draft, OpenDecision, as_kept
from bot.services.decisions.proposals import check_unanswered, take_up
from bot.services.decisions.reopening import (
    again_of,
    check_free_to_restart,
    find_reopened,
    redraw_earlier,
    skip_consensus,
    tell_everybody,
    tell_those_who_acted,
)
from bot.services.decisions.rescinding import check_rescinding, with_original_report
from bot.services.decisions.urgent import declare_registered_interests, told_before
from bot.services.decisions.withdrawing_actions import withdraw_action
from bot.services.interests.suggestions import suggest_on
from bot.services.matters.shared_interests import list_heading_matters
from bot.services.people.chairs_deputy import find_covered_officer
from bot.services.people.on_decision import offices
from bot.services.record.dispute_stage import still_in_dispute
from bot.services.record.entries import hold_action_if_unchecked
from bot.services.record.frozen import build_opening_log_entry, electorate_digest, text_digest
from bot.services.record.matter_links import FIELD_PREFIX, NO_LINKS, RESCINDS, Links
from bot.services.record.matter_questions import record_links
from bot.services.record.replaceable import list_answers
from bot.services.record.rules_input import load_facts
from bot.services.record.similar_matters import get_start
from bot.services.record.ties import check_no_waiting_tie
from bot.services.record.withdrawals import check_withdrawal
from bot.services.record.withdrawn_actions import check_action_withdrawal
from bot.services.votes.calling import start_as_vote_if_contested
from bot.services.votes.seconding import ToBeSeconded, await_seconders
from storage.facts import Act, Decision, DecisionState, Elector
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import Body
    from storage.transaction import Transaction


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Opened:
    """The newly opened decision. `closes_at` is an ISO instant."""

    decision: str
    ref: str
    title: str
    closes_at: str


@dataclass(frozen=True, slots=True, kw_only=True)
class WithdrawDecision:
    act: Act
    decision: str
    reason: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Withdrawn:
    decision: str
    ref: str
    title: str
    is_chairs_action: bool = False
    can_restart: bool = False
    """It was a vote between meetings, and this person started it or is the Chair."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Ready:
    """A validated form. `before` lists the earlier decisions of a chair's action's matter, newest first."""

    body: Body
    draft: Draft
    before: tuple[Decision, ...]
    links: Links = NO_LINKS
    after: str = ""
    """The ID of the decision that it replaces or puts again."""
    withdraws: Decision | None = None
    """The chair's action that it corrects."""


def check_opening(tx: Transaction, command: OpenDecision) -> FieldErrors | None:
    """Validate the form for a new decision while it is being filled in, and return any field errors. Read-only."""
    body = tx.body(command.body)
    if body is None:
        return FieldErrors(errors={"body": Finding(code="no-such-body", met=False, reading="register")})
    now = tx.now()
    draft = read_draft(tx, body, command, now)
    if isinstance(draft, FieldErrors):
        return draft
    finding = permitted(tx, body, draft, closes_at=draft.closes_at, now=now)
    return None if finding.met else FieldErrors(errors={FIELD_OF.get(finding.code, "body"): finding})


def open_decision(tx: Transaction, command: OpenDecision) -> Opened | ToBeSeconded | ActionHeld | Refusal | FieldErrors:
    """Open a decision: freeze and hash its terms, text and electorate, and queue its card for the channel.

    If the terms let one person decide alone, it closes at once. If it needs seconders or a review, it waits for them.
    """
    if (finding := check_unanswered(tx, command.body, command.proposal)) is not None:
        return refuse_in(tx, "decision", finding, body=command.body)
    ready = ready_to_open(tx, command)
    if isinstance(ready, Refusal | FieldErrors):
        return ready
    command = replace(with_files_stored(tx, command), decision_class=ready.draft.decision_class)
    command = replace(command, confidential=ready.draft.confidential or "")
    held = hold_action(tx, ready.body, command, ready.links)
    waiting = held or await_seconders(tx, ready.body, command.channel, ready.draft.title, as_kept(command))
    return waiting or open_ready(tx, command, ready)


def ready_to_open(tx: Transaction, command: OpenDecision, *, corrects: str = "") -> Ready | Refusal | FieldErrors:
    """Run every check on a form without opening the decision. Return the validated form, or why it cannot open."""
    body = tx.body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    now, too_many = tx.now(), check_room(len(list_papers(tx, command)) + len(command.files))
    command, links = link_form(tx, command)
    if links.questions is not None and FIELD_PREFIX + RESCINDS in links.questions.errors:
        return links.questions  # The answer decides whether a type and a cost are needed.
    if (obstacle := check_rescinding(tx, command)) is not None:
        return refuse_in(tx, "decision", obstacle, body=body.id)
    draft = too_many or read_draft(tx, body, command, now)
    if isinstance(draft, FieldErrors):
        return draft
    finding = permitted(tx, body, draft, closes_at=draft.closes_at, now=now)
    if not finding.met:
        finding = explain_limit(tx.terms(body.terms), draft, finding)
        if finding.code in FIELD_OF:
            return FieldErrors(errors={FIELD_OF[finding.code]: finding})
        return refuse_in(tx, "decision", finding, body=body.id)
    if command.channel is Channel.MEETING:
        return refuse_in(tx, "decision", not_met(tx.terms(body.terms), "meeting-not-begun", "meeting"), body=body.id)
    matters = {command.matter, *(earlier.id for earlier in links.same)} - {""}
    urgent_matters = sorted(matters) if command.channel is Channel.URGENT else []
    obstacle = check_not_ruled_out(tx, body, urgent_matters, command.act.person) or still_in_dispute(tx, command.after)
    obstacle = obstacle or _check_may_restart(tx, command, links)
    questions = links.questions or ask_if_restarting(tx, command, links)
    if obstacle is None and questions is None and command.channel is not Channel.URGENT:
        obstacle = _check_other_votes(tx, command, draft, sorted(matters), corrects)
    if obstacle is not None:
        return refuse_in(tx, "decision", obstacle, body=body.id)
    before = sorted((decision for matter in urgent_matters for decision in tx.matter_decisions(matter)), key=get_start)
    draft = replace(draft, matter=command.matter, was_asked=True)
    ready = Ready(body=body, draft=draft, before=tuple(before[::-1]), links=links, after=command.after)
    return questions or (_check_correction(tx, command, ready) if command.withdraws else ready)


def _check_correction(tx: Transaction, command: OpenDecision, ready: Ready) -> Ready | Refusal | FieldErrors:
    """Lock the chair's action that a new one corrects, and check that this person may withdraw it."""
    mistaken = tx.lock_decision(command.withdraws, exclusive=True)
    if mistaken is None or mistaken.body != ready.body.id or ready.draft.closes_at is not None:
        return refuse_unknown("no-such-decision")
    if (finding := check_action_withdrawal(tx, mistaken, command.act.person)) is not None:
        return refuse(tx, "mistake", finding, mistaken)
    reason = clean_text(command.withdrawal_reason, lines=True)
    if (problem := check_words(reason, name="reason", limit=REASON_LIMIT)) is not None:
        return FieldErrors(errors={"withdrawal_reason": problem})
    before = tuple(decision for decision in ready.before if decision.id != mistaken.id)
    return replace(ready, before=before, withdraws=mistaken)


def _check_may_restart(tx: Transaction, command: OpenDecision, links: Links) -> Finding | None:
    """Someone who is ruled out can't hold a waiting vote again, whether or not they call the new one a replacement."""
    if command.channel is Channel.URGENT or links.questions is not None:
        return None
    earlier = find_reopened(tx, command.body, command.after)
    restarted = [earlier] if earlier else list_waiting(tx, command, links)
    findings = (check_free_to_restart(tx, decision, command.act.person) for decision in restarted)
    return next(filter(None, findings), None)


def _check_other_votes(
    tx: Transaction, command: OpenDecision, draft: Draft, matters: list[str], corrects: str
) -> Finding | None:
    """Return why an unfinished vote stands in the way. A rescission has no cost, so it can't be counted twice."""
    obstacle = check_no_waiting_tie(tx, matters, command.after)
    if obstacle is not None or command.rescinds:
        return obstacle
    is_answered = bool(list_answers(command.same_matter))
    return check_no_open_vote(tx, matters, command.after, corrects=corrects, text=draft.text, is_answered=is_answered)


def open_ready(tx: Transaction, command: OpenDecision, found: Ready) -> Opened:
    """Open the decision for a validated form, and ask members to vote. One without a deadline closes at once."""
    matter = join_linked(tx, found.links, found.draft.matter or command.matter)
    now, draft = tx.now(), replace(found.draft, matter=matter)
    mistaken = found.withdraws.id if found.withdraws else ""
    decision = enter(tx, found.body, draft, now, after=found.after or command.after, withdraws=mistaken)
    record_links(tx, found.body, found.links, decision, command.act.person)
    attach_confirmations(tx, command, decision)
    attach_papers(tx, decision, list_papers(tx, with_files_stored(tx, command)))
    take_up(tx, command.proposal, decision)
    ask_members(tx, decision)
    if found.withdraws is not None:
        reason = clean_text(command.withdrawal_reason, lines=True)
        withdraw_action(tx, found.withdraws, by=command.act.person, reason=reason, corrected_as=decision.ref)
    if draft.closes_at is None:
        declare_registered_interests(tx, decision, now)
        hold_action_if_unchecked(tx, decision)
        close_and_announce(tx, decision, now)
        notice = told_before(tx, found.before)
        if notice or decision.confidential is None:  # members already have a confidential one's card
            tell_everybody(tx, "urgent-decided", decision, notice)
    closes_at = (decision.closes_at or now).isoformat()
    return Opened(decision=decision.id, ref=decision.ref, title=decision.title, closes_at=closes_at)


def enter(
    tx: Transaction,
    body: Body,
    draft: Draft,
    now: datetime,
    *,
    attempt: int = 1,
    after: str = "",
    withdraws: str = "",
) -> Decision:
    """Store and log a validated draft as a decision with its electorate, and queue its card for the channel.

    At a meeting, the card waits until it is known whether there will be a vote. `withdraws` is
    the chair's action that it corrects.
    """
    decision, electorate = _freeze_decision(tx, body, draft, now)
    earlier = again_of(tx, decision, after)
    decision = apply_replaced_cost(tx, tx.terms(body.terms), decision, earlier, withdraws)
    decision = replace(decision, text_sha=text_digest(decision))
    matter = _choose_matter(tx, decision, draft.matter, earlier or tx.decision(after))
    decision = replace(decision, attempt=attempt, again_of=earlier.id if earlier else None, matter=matter)
    decision = with_discussion(tx, with_original_report(tx, decision))
    tx.add_decision(decision, electorate)
    origin = {"after": earlier.id} if earlier else {}
    if decision.channel is Channel.REMOTE and (
        officer := find_covered_officer(tx, body.id, tx.terms(body.terms), decision.opened_by, now)
    ):
        origin["deputy_for"] = officer
    tx.log(body.id, "slack:decision:opened", {**build_opening_log_entry(tx, decision), **origin}, decision=decision.id)
    tx.checkpoint(body.id)
    keep_funding(tx, decision, draft)
    decision = carry_spending(tx, decision)
    if earlier is not None:
        skip_consensus(tx, decision, earlier)
        redraw_earlier(tx, decision)
    if decision.channel is not Channel.MEETING:
        apply_to_decision(tx, decision)
        refresh_card(tx, decision)
    carry_over(tx, decision)
    start_as_vote_if_contested(tx, decision)
    send_confidential_copies(tx, decision)
    if decision.channel is not Channel.MEETING and (decision.closes_at is None or decision.closes_at > now):
        suggest_on(tx, decision, now)
    return decision


def _choose_matter(tx: Transaction, decision: Decision, named: str, earlier: Decision | None) -> str:
    """Return the matter of a new decision. If it continues two matters, they become one.

    A heading and its part stay apart, or that part's interests would reach all the others.
    """
    if earlier is not None and decision.channel is Channel.MEETING and _are_heading_and_part(tx, named, earlier.matter):
        return named
    occasions = (tx.matter_decisions(named) or tx.matter_items(named)) if named else ()
    matters = [occasion.matter for occasion in occasions[:1] if occasion.body == decision.body]
    if earlier is not None and earlier.body == decision.body:
        matters.append(earlier.matter)
    if len(set(matters)) > 1:
        join_matters(tx, matters[1], matters[0])
    return matters[0] if matters else decision.id


def _are_heading_and_part(tx: Transaction, one: str, other: str) -> bool:
    return one != other and (other in list_heading_matters(tx, one) or one in list_heading_matters(tx, other))


def _freeze_decision(tx: Transaction, body: Body, draft: Draft, now: datetime) -> tuple[Decision, tuple[Elector, ...]]:
    """Build a decision with its immutable fields, and its electorate from the holders of the seats."""
    terms = tx.terms(body.terms)
    holders = tx.holders(body.id) if draft.holders is None else draft.holders
    electorate = tuple(Elector(seat=seat.id, person=holders.get(seat.id)) for seat in terms.seats)
    local = now.astimezone(ZoneInfo(terms.time_zone))
    decision = Decision(
        team=body.team,
        id=tx.new_id(),
        ref=tx.next_ref(body.id, local.year),
        body=body.id,
        title=draft.title,
        text=draft.text,
        decision_class=draft.decision_class,
        channel=draft.channel,
        opened_by=draft.opened_by or tx.act.person,
        opened_at=now,
        terms=body.terms,
        text_sha="",
        electorate_sha=electorate_digest(electorate),
        amount_pence=draft.amount_pence,
        reason=draft.reason,
        confidential=draft.confidential,
        **copy_details(draft),
        closes_at=None if draft.channel is Channel.MEETING else draft.closes_at or now,
        closes_as_entered=draft.entered,
        zone=draft.zone,
        rescinds=draft.rescinds or None,
        cost_confirmed_by=draft.cost_confirmed_by,
        named_pence=draft.named_pence,
        lacks_cost=draft.lacks_cost,
        was_asked=draft.was_asked,
    )
    return decision, electorate


def withdraw_decision(tx: Transaction, command: WithdrawDecision) -> Withdrawn | Refusal | FieldErrors:
    """Withdraw an open decision or a chair's action, with a reason. It is announced, and cannot be undone."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms, person = tx.terms_on(decision), command.act.person
    roles = offices(tx, decision, terms, person)
    if (finding := check_withdrawal(tx, load_facts(tx, decision), terms, person, roles)) is not None:
        return refuse(tx, "withdrawal", finding, decision)
    reason = clean_text(command.reason, lines=True)
    if (problem := check_words(reason, name="reason", limit=REASON_LIMIT)) is not None:
        return FieldErrors(errors={"reason": problem})
    is_action = decision.state is DecisionState.CLOSED
    (withdraw_action if is_action else take_back)(tx, decision, by=command.act.person, reason=reason)
    can_restart = decision.channel is Channel.REMOTE and not roles.isdisjoint({Role.OPENER, Role.CHAIR})
    return Withdrawn(
        decision=decision.id,
        ref=decision.ref,
        title=decision.title,
        is_chairs_action=is_action,
        can_restart=can_restart,
    )


def take_back(tx: Transaction, decision: Decision, *, by: str, reason: str, is_restored: bool = False) -> None:
    """Mark a decision as withdrawn, and notify the channel and the participants.

    `by` is the person who withdrew it, or "" if enough members petitioned to stop it or its record `is_restored`.
    """
    tx.update_decision(decision.id, state=DecisionState.WITHDRAWN, processed_at=tx.now())
    cause = {"restored": True} if is_restored else {}
    data = {"ref": decision.ref, "reason": tx.text(reason), **cause}
    tx.log(decision.body, "slack:decision:withdrawn", data, decision=decision.id)
    redraw_earlier(tx, decision)
    announce(tx, "withdrawn", decision, {"by": by, "reason": reason, **cause})
    tell_those_who_acted(tx, "withdrawn", decision, {"by": by, "reason": reason, **cause})
    send_confidential_copies(tx, decision)
