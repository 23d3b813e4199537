"""Open a vote or take chair's action, link it to the matters that it continues, or withdraw it.

Opening a decision freezes its terms, text and electorate.
"""

import hashlib
import json
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding, Refusal, Waiting
from bot.rules.facts.record import Channel
from bot.rules.parsing.money import STERLING
from bot.rules.terms.titles import elsewhere_of
from bot.services.agenda.later_business import choose_confidentiality, hide_false_starts, keep_from
from bot.services.agenda.pasting import resume_matter
from bot.services.alternates.applied_mandates import carry_over
from bot.services.checks.fields import (
    REASON_LIMIT,
    TEXT_LIMIT,
    TITLE_LIMIT,
    FieldErrors,
    check_words,
    clean_text,
    copy_details,
    get_currency,
)
from bot.services.checks.permissions import Role, not_met
from bot.services.decisions.budgets import keep_funding
from bot.services.decisions.chairs_action import (
    ActionHeld,
    attach_confirmations,
    check_not_ruled_out,
    declare_registered_interests,
    hold_action,
    told_before,
    withdraw_action,
)
from bot.services.decisions.closing import close_and_announce
from bot.services.decisions.costs import apply_replaced_cost, check_no_open_vote, explain_limit
from bot.services.decisions.form import (
    FIELD_OF,
    attach_papers,
    check_room,
    in_both,
    list_papers,
    permitted,
    read_draft,
    with_files_stored,
)
from bot.services.decisions.form_data import Draft, OpenDecision, OpeningBrief, as_kept, as_typed
from bot.services.decisions.interests import apply_to_decision, join_matters
from bot.services.decisions.opening_options import BodiesQuery, bodies_to_open_in, can_start_for_chair
from bot.services.decisions.proposals import ProposalQuery, build_opening, check_unanswered, take_up
from bot.services.decisions.reminders import ask_members, with_discussion
from bot.services.decisions.reopening import (
    again_of,
    check_free_to_restart,
    find_reopened,
    find_waiting_in_words,
    skip_consensus,
    tell_everybody,
    tell_those_who_acted,
)
from bot.services.decisions.rescinding import check_rescinding, follow_last_attempt, with_original_report
from bot.services.decisions.signature import signatories
from bot.services.decisions.spending_flags import carry_spending
from bot.services.decisions.starting_conditions import Tabling
from bot.services.interests.suggestions import suggest_on
from bot.services.ledger.budgets import Balance, OverspendingQuery, read_overspending
from bot.services.matters.interests import list_heading_matters
from bot.services.matters.resemblance import Wording
from bot.services.participants.confidentiality import is_form_kept_from, list_kept_from
from bot.services.participants.decision_roles import offices
from bot.services.participants.meeting_roles import find_covered_officer
from bot.services.results.disputes import waits_for
from bot.services.results.earlier_matters import (
    DIFFERENT,
    FIELD_PREFIX,
    NO_LINKS,
    RESCINDS,
    Links,
    NewBusiness,
    build_question,
    find_chosen,
    find_in_force,
    find_links,
    find_occasion,
    get_start,
    is_awaiting_answer,
    list_answers,
    needs_answer,
)
from bot.services.results.outcomes import can_replace, ended
from bot.services.results.referrals import is_referred, still_in_dispute
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import has_avoided_rule
from bot.services.results.ties import check_no_waiting_tie
from bot.services.results.withdrawals import check_action_withdrawal, explain_withdrawal
from bot.services.shared_writes.confirmations import hold_action_if_unchecked
from bot.services.shared_writes.matter_questions import (
    list_covered,
    list_reviewers,
    record_links,
    restore_item_questions,
    send_question,
)
from bot.services.shared_writes.messages import announce, refresh_card, send_confidential_copies
from bot.services.shared_writes.refusals import refuse, refuse_in, refuse_unknown
from bot.services.votes.full_votes import add_unseen_doubts, start_as_vote_if_contested
from bot.services.votes.petitions import ToBeSeconded, await_seconders
from storage.facts import Act, Body, Decision, DecisionState, Elector
from storage.facts.matter_questions import MatterQuestion
from storage.facts.proposals import BY_MEETING, BY_URGENT_VOTE, Proposal
from storage.queries.inbox import service_result
from storage.transaction import Transaction

_REASON_TO_COME = "-"


def link_form(tx: Transaction, form: OpenDecision) -> tuple[OpenDecision, Links]:
    """Return the form of a vote or chair's action with its matter and the decision that it replaces, and its links."""
    form = replace(form, after=form.withdraws or form.after)
    earlier = tx.decision(form.after) if form.after else None
    matter = form.matter or (earlier.matter if earlier is not None and earlier.body == form.body else "")
    title, text = in_both(form, clean_text(form.title)[:TITLE_LIMIT], clean_text(form.text)[:TEXT_LIMIT], {})
    new = NewBusiness(
        body=form.body,
        person=form.act.person,
        wording=Wording(title, text),
        answers=form.same_matter,
        can_ask=form.can_ask,
        matter=matter,
        can_replace=not form.after,
        is_chairs_action=form.channel is Channel.URGENT,
    )
    links = find_links(tx, new)
    replaced = tx.decision(links.replaces) if new.is_chairs_action and links.replaces else None
    if replaced is not None and replaced.state is DecisionState.CLOSED:  # An open vote is only the same spending.
        form = replace(form, withdraws=replaced.id)
    form = replace(form, matter=matter or links.matter)
    after = form.after or links.replaces or _choose_earlier(tx, form, links, text)
    rescinds = form.rescinds or links.rescinds
    after = follow_last_attempt(tx, form.after or links.replaces) if rescinds else after
    reason = choose_confidentiality(tx, form, links, form.copied_from, form.after, after)
    return replace(form, after=after, rescinds=rescinds, confidential=reason), links


def list_waiting(tx: Transaction, form: OpenDecision, links: Links) -> list[Decision]:
    """Return the decisions on a form's matters that have closed with no result yet, and that it could replace."""
    return [decision for decision in _list_related(tx, form, links) if is_awaiting_answer(tx, decision)]


def _list_undecided(tx: Transaction, form: OpenDecision, links: Links) -> list[Decision]:
    """Return what is waiting or referred. A referred rescission is continued by proposing to rescind again."""
    related = _list_related(tx, form, links)
    return [row for row in related if is_awaiting_answer(tx, row) or (is_referred(tx, row) and not row.rescinds)]


def _list_related(tx: Transaction, form: OpenDecision, links: Links) -> list[Decision]:
    matters = sorted({form.matter, *(earlier.id for earlier in links.same)} - {""})
    decisions = (decision for matter in matters for decision in tx.matter_decisions(matter))
    return [decision for decision in decisions if decision.body == form.body and can_replace(form.channel, decision)]


def ask_if_restarting(tx: Transaction, form: OpenDecision, links: Links) -> FieldErrors | None:
    """Return the question of whether a linked form replaces an undecided proposal, if it needs an answer."""
    if not form.can_ask or form.after:
        return None
    undecided = _list_undecided(tx, form, links)
    return build_question(tx, undecided, undecided) if needs_answer(form.same_matter, undecided) else None


def _choose_earlier(tx: Transaction, form: OpenDecision, links: Links, text: str) -> str:
    """Return the ID of the decision that a form puts again. Only an answer ends a wait, if anyone can be asked."""
    linked = [decision for earlier in links.same for decision in earlier.decisions]
    if list_answers(form.same_matter):  # The chosen decision may have got its result since.
        return find_chosen(form.same_matter, (*tx.matter_decisions(form.matter), *linked))
    if form.can_ask and _list_undecided(tx, form, links):
        return ""
    attempt = _find_last_attempt(tx, links) if links.matter in form.same_matter else ""
    return attempt or find_waiting_in_words(tx, list_waiting(tx, form, links), text)


def _find_last_attempt(tx: Transaction, links: Links) -> str:
    """Return the ID of the decision that a linked proposal puts again, unless something was carried in the matter."""
    decisions = links.same[0].decisions if links.same else ()
    closed = [decision.id for decision in decisions if decision.state is DecisionState.CLOSED]
    return closed[-1] if closed and find_in_force(tx, decisions) is None else ""


def join_linked(tx: Transaction, links: Links, matter: str = "") -> str:
    """Merge `matter` and the linked matters into one, and return its ID."""
    for source in dict.fromkeys((*(earlier.id for earlier in links.same), matter)):
        if links.matter and source not in ("", links.matter):
            join_matters(tx, source, links.matter)
    return links.matter or matter


def text_digest(decision: Decision) -> str:
    """Return the hex SHA-256 of the proposal: every word and number on its card, in each language."""
    content: dict[str, object] = {
        "title": decision.titles[0],
        "text": decision.text,
        "class": decision.decision_class,
        "channel": decision.channel.value,
        "amount_pence": decision.amount_pence,
        "reason": decision.reason,
        "plan_line": decision.plan_line,
    }
    # Only the details that are set count, so a new one leaves earlier digests as they are. `consulted` never counted.
    content |= {name: text for name, text in copy_details(decision).items() if name != "consulted"}
    if decision.rescinds:
        content["rescinds"] = True
    if decision.lacks_cost:
        content["lacks_cost"] = True
    translations = {name: dict(elsewhere_of(getattr(decision, name))) for name in ("title", "text")}
    if any(translations.values()):
        content["elsewhere"] = translations
    return _digest(content)


def electorate_digest(electorate: Iterable[Elector]) -> str:
    """Return the hex SHA-256 of the seats and their holders, sorted by seat."""
    return _digest(sorted([elector.seat, elector.person or ""] for elector in electorate))


def _digest(data: object) -> str:
    serialized = json.dumps(data, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    return hashlib.sha256(serialized.encode()).hexdigest()


def build_opening_log_entry(tx: Transaction, decision: Decision) -> dict[str, object]:
    """Return the audit log entry for an opening: hashes and numbers, with free text only as a commitment."""
    return {
        "decision": decision.id,
        "ref": decision.ref,
        "class": decision.decision_class,
        "channel": decision.channel.value,
        "amount_pence": decision.amount_pence,
        "closes_at": decision.closes_at.isoformat() if decision.closes_at else None,
        "zone": decision.zone,
        "terms": decision.terms,
        "text_sha": decision.text_sha,
        "electorate_sha": decision.electorate_sha,
        **({"votes_from": decision.votes_from.isoformat()} if decision.votes_from else {}),
        **(_describe_rescission(decision) if decision.rescinds else {}),
        **describe_cost(decision),
        "title": tx.text(decision.stored_title),
        "text": tx.text(decision.text),
    }


def describe_cost(decision: Decision) -> dict[str, object]:
    """Return what the audit log says of a cost besides its amount. Most decisions have none of these facts."""
    names = ("replaced_pence", "cost_confirmed_by", "named_pence", "lacks_cost")
    return {name: value for name in names if (value := getattr(decision, name)) is not None}


def _describe_rescission(decision: Decision) -> dict[str, object]:
    """Include the report of spending on the original, whose rule a rescission has from the start."""
    report = {"class": decision.money_class, "amount_pence": decision.reported_pence}
    return {"rescinds": True, **({"report": report} if decision.money_class else {})}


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
    record_links(tx, found.body, add_unseen_doubts(tx, decision, found.links), decision, command.act.person)
    attach_confirmations(tx, command, decision)
    attach_papers(tx, decision, list_papers(tx, with_files_stored(tx, command)))
    take_up(tx, command.proposal, decision)
    ask_members(tx, decision)
    hide_false_starts(tx, decision, found.withdraws)
    if mistaken and (action := tx.decision(mistaken)) is not None:
        reason = clean_text(command.withdrawal_reason, lines=True)
        withdraw_action(tx, action, by=command.act.person, reason=reason, corrected_as=decision.ref)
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
    tabling: Tabling | None = None,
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
    decision = _keep_from_readers(tx, decision, draft, earlier)
    tx.checkpoint(body.id)
    keep_funding(tx, decision, draft)
    decision = carry_spending(tx, decision, tabling)
    if earlier is not None:
        skip_consensus(tx, decision, earlier)
    if decision.channel is not Channel.MEETING:
        apply_to_decision(tx, decision)
        refresh_card(tx, decision)
    carry_over(tx, decision)
    start_as_vote_if_contested(tx, decision)
    send_confidential_copies(tx, decision)
    if decision.channel is not Channel.MEETING and (decision.closes_at is None or decision.closes_at > now):
        suggest_on(tx, decision, now)
    return decision


def _keep_from_readers(tx: Transaction, decision: Decision, draft: Draft, earlier: Decision | None) -> Decision:
    """Keep a new decision from the people in its draft, and as the one that it follows is, if in another matter."""
    people = set((draft.kept_from or "").split())
    if earlier is not None and earlier.matter != decision.matter:
        people |= list_kept_from(tx, earlier)
    keep_from(tx, decision, people)
    return replace(decision, kept_from=" ".join(sorted(people)) or None)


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
    person = command.act.person
    if (finding := explain_withdrawal(tx, decision, person)) is not None:
        return refuse(tx, "withdrawal", finding, decision)
    reason = clean_text(command.reason, lines=True)
    if (problem := check_words(reason, name="reason", limit=REASON_LIMIT)) is not None:
        return FieldErrors(errors={"reason": problem})
    is_action = decision.state is DecisionState.CLOSED
    roles = offices(tx, decision, tx.terms_on(decision), person)
    can_start = not roles.isdisjoint({Role.OPENER, Role.CHAIR}) or can_start_for_chair(tx, decision, person)
    (withdraw_action if is_action else take_back)(tx, decision, by=command.act.person, reason=reason)
    return Withdrawn(
        decision=decision.id,
        ref=decision.ref,
        title=decision.title,
        is_chairs_action=is_action,
        can_restart=can_start and decision.channel is Channel.REMOTE,
    )


def take_back(tx: Transaction, decision: Decision, *, by: str, reason: str, is_restored: bool = False) -> None:
    """Mark a decision as withdrawn, and notify the channel and the participants.

    `by` is the person who withdrew it, or "" if enough members petitioned to stop it or its record `is_restored`.
    """
    tx.update_decision(decision.id, state=DecisionState.WITHDRAWN, processed_at=tx.now())
    cause = {"restored": True} if is_restored else {}
    data = {"ref": decision.ref, "reason": tx.text(reason), **cause}
    tx.log(decision.body, "slack:decision:withdrawn", data, decision=decision.id)
    announce(tx, "withdrawn", decision, {"by": by, "reason": reason, **cause})
    opener = [decision.opened_by] if by and decision.channel is Channel.REMOTE else []
    tell_those_who_acted(tx, "withdrawn", decision, {"by": by, "reason": reason, **cause}, besides=opener)
    send_confidential_copies(tx, decision)


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerMatterQuestion:
    act: Act
    question: str
    same: bool


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MatterQuestionAnswered:
    question: str


def answer_matter_question(tx: Transaction, command: AnswerMatterQuestion) -> MatterQuestionAnswered | Refusal:
    """Join the two matters or keep them apart. A chair's action that waited for the answer is refused or taken."""
    question = tx.get(MatterQuestion, command.question)
    body = tx.lock_body(question.body) if question else None
    question = tx.get(MatterQuestion, command.question)
    earlier = find_occasion(tx, question.earlier) if question else None
    if question is None or body is None or earlier is None:
        return refuse_unknown("no-such-offer")
    terms, person, later = tx.terms(body.terms), command.act.person, find_occasion(tx, question.later)
    if isinstance(later, Decision) and later.is_removed:
        return refuse_unknown("no-such-offer")
    if not _can_review(tx, body, question, person):
        return refuse_in(tx, "matter-answer", not_met(terms, "not-the-reviewer", "conflicts"), body=body.id)
    if question.answered_at is not None:
        return refuse_in(tx, "matter-answer", not_met(terms, "matter-answered", "conflicts"), body=body.id)

    is_linked = later is not None and later.matter == earlier.matter
    question = replace(question, same=command.same or is_linked, answered_by=person, answered_at=tx.now())
    covered = [other for other in list_covered(tx, question) if _can_review(tx, body, other, person)]
    for answered in (question, *covered):
        tx.update(MatterQuestion, answered.id, same=question.same, answered_by=person, answered_at=question.answered_at)
        tx.log(body.id, "slack:matter:answered", {"question": answered.id, "same": question.same})
    restore_item_questions(tx, body, question)
    outcome = ""
    if question.form is not None:
        outcome = "refused" if question.same else _take_action(tx, body, question, earlier.matter)
        send_question(tx, body, question, question.typed_by, outcome=outcome)
    elif later is not None and question.same and not is_linked:
        for item in filter(None, map(tx.item, dict.fromkeys(other.later for other in (question, *covered)))):
            resume_matter(tx, item, earlier)
        join_matters(tx, later.matter, earlier.matter)
    if question.conflicted and later is not None:
        tx.changed(decision=later.id)
    send_question(tx, body, question, question.asked, outcome=outcome)
    return MatterQuestionAnswered(question=question.id)


def _can_review(tx: Transaction, body: Body, question: MatterQuestion, person: str) -> bool:
    earlier, later = find_occasion(tx, question.earlier), find_occasion(tx, question.later)
    if earlier is None:
        return False
    if is_form_kept_from(tx, body.id, question.form, person):
        return False
    return person in list_reviewers(tx, body, earlier, later, besides=question.interested_person)


def _take_action(tx: Transaction, body: Body, question: MatterQuestion, matter: str) -> str:
    """Take a chair's action in the name of the person who typed it. Return "taken", "held" or "failed"."""
    form = as_typed(question.form or {}, replace(tx.act, person=question.typed_by))
    form = replace(form, same_matter={**form.same_matter, matter: DIFFERENT}, confirmed=(*form.confirmed, question.id))
    ready = ready_to_open(tx, form)
    if not isinstance(ready, Ready):
        return "failed"
    if (held := hold_action(tx, body, form, ready.links)) is not None:
        return "held" if isinstance(held, ActionHeld) else "failed"
    open_ready(tx, form, ready)
    return "taken"


Taken = Opened | ToBeSeconded | ActionHeld | Refusal | FieldErrors


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ActionChecked:
    """A valid form, and what submitting it would do. Nothing is decided or sent yet.

    A form is too long for Slack to carry between screens, so the next step reads it from this stored result.
    """

    request: str
    person: str
    form: dict[str, Any]
    title: str
    amount_pence: int | None
    is_held: bool
    """Someone else must first confirm that it is a different matter, or second it."""
    needs_signature: bool
    signatories: tuple[str, ...]
    """Their names."""
    withdraws: str
    """The reference of the chair's action that it corrects, or ""."""
    needs_cost_confirmed: bool = False
    needs_rule_confirmed: bool = False
    currency: str = STERLING
    overspending: Balance | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeAction:
    """`checked` is the `request` of an `ActionChecked`. `reason` says what was wrong with the action it corrects."""

    act: Act
    checked: str
    reason: str = ""


def check_action(tx: Transaction, command: OpenDecision) -> ActionChecked | Taken:
    """Validate the form for a chair's action, and rehearse it. If the terms make it a short vote, start that vote."""
    command = replace(command, withdrawal_reason=_REASON_TO_COME)
    ready = ready_to_open(tx, command)
    if not isinstance(ready, Ready):
        return ready
    if ready.draft.closes_at is not None:
        return open_decision(tx, command)
    needs_signature, needs_cost_confirmed, names = False, False, tuple[str, ...]()
    needs_rule_confirmed, command = False, with_files_stored(tx, command)
    overspending = None
    with tx.rehearse() as trial:
        result = open_decision(trial, command)
        trial.settle_consequences()  # Asking the signatories starts any veto period.
        if isinstance(result, Opened) and (decision := trial.decision(result.decision)) is not None:
            facts, needs_cost_confirmed = load_facts(trial, decision).as_confirmed, has_avoided_rule(trial, decision)
            needs_signature = Waiting.SIGNATURE in waits_for(trial, facts) and decision.veto_until is None
            needs_rule_confirmed = bool((outcome := ended(trial, decision)) and outcome.unchecked_rules)
            people = trial.people(signatories(trial, trial.terms_on(decision), facts))
            names = tuple(person.name for person in people.values())
            overspending = read_overspending(trial, OverspendingQuery(act=command.act, decision=decision.id))
    earlier = ready.withdraws
    return ActionChecked(
        request=command.act.request,
        person=command.act.person,
        form=as_kept(replace(command, withdraws=earlier.id if earlier else "")),
        title=ready.draft.title,
        amount_pence=ready.draft.amount_pence,
        currency=get_currency(tx, command.body),
        is_held=not isinstance(result, Opened),
        needs_signature=needs_signature,
        signatories=names,
        withdraws=earlier.ref if earlier else "",
        needs_cost_confirmed=needs_cost_confirmed,
        needs_rule_confirmed=needs_rule_confirmed,
        overspending=overspending,
    )


def take_action(tx: Transaction, command: TakeAction) -> Taken:
    """Take the chair's action that this person has checked. Every check is made again."""
    checked = tx.find_result(command.checked)
    if not isinstance(checked, ActionChecked) or checked.person != command.act.person:
        return refuse_unknown("no-such-decision")
    form = as_typed(checked.form, command.act)
    return open_decision(tx, replace(form, can_ask=checked.form["can_ask"], withdrawal_reason=command.reason))


# Start the vote on a proposal as it was proposed, without a form.


def start_proposal(
    tx: Transaction, command: ProposalQuery
) -> Opened | ToBeSeconded | ActionHeld | Refusal | FieldErrors:
    """Open the proposal's decision. Field errors say why it can no longer be started as it is."""
    proposal = tx.get(Proposal, command.proposal)
    if proposal is None or proposal.route == BY_MEETING:
        return refuse_unknown("no-such-offer")
    if is_form_kept_from(tx, proposal.body, proposal.form, command.act.person):
        return refuse_unknown("no-such-offer")
    (opening,) = bodies_to_open_in(tx, BodiesQuery(act=command.act, body=proposal.body))
    if not opening.may_open.met:
        return refuse_in(tx, "decision", opening.may_open, body=proposal.body)
    form = build_opening(opening.terms, proposal, command.act)
    deadline = get_proposed_deadline(proposal, opening) or _choose_deadline(proposal, opening)
    form = replace(form, date=deadline.get("date", ""), time=deadline.get("time", ""), zone=opening.zone)
    return open_decision(tx, form)


def get_proposed_deadline(proposal: Proposal, opening: OpeningBrief) -> dict[str, str]:
    """Return the date and time that the proposer chose, in the committee's time zone. Empty if they chose none."""
    closes_at = proposal.get_answer("closes_at")
    return _split(datetime.fromisoformat(closes_at), opening.zone) if closes_at else {}


def _choose_deadline(proposal: Proposal, opening: OpeningBrief) -> dict[str, str]:
    """An urgent vote has no usual deadline, so the person who starts it is asked."""
    if proposal.route == BY_URGENT_VOTE or opening.usual is None:
        return {}
    return _split(opening.usual, opening.zone)


def _split(moment: datetime, zone: str) -> dict[str, str]:
    local = moment.astimezone(ZoneInfo(zone))
    return {"date": local.date().isoformat(), "time": f"{local:%H:%M}"}
