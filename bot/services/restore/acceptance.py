"""End a committee's hold once an officer accepts the loss, and deal with the decisions that it left in doubt.

Open votes are withdrawn and can be started again. Deadlines move, so that a lost casting vote or veto can be given
again. A decision whose change can't be repeated is stopped until an officer confirms it.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from itertools import islice
from zoneinfo import ZoneInfo

from bot.rules.conduct.votes import earliest_close, open_for, put_off, veto_ends, voting_begins
from bot.rules.facts.findings import Finding, Refusal, Result, Waiting
from bot.rules.facts.record import Channel, Ruling
from bot.rules.schema.calendar import OpenFor
from bot.rules.terms.titles import elsewhere_of
from bot.services.agenda.confidentiality import set_confidentiality
from bot.services.agenda.items import is_item_pending
from bot.services.agenda.later_business import hide_decision, keep_from
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text, copy_details
from bot.services.checks.permissions import not_met
from bot.services.conflicts.subjects import load_item, load_vote
from bot.services.corrections.confirming import find_waiting, refresh
from bot.services.decisions.budgets import sum_written
from bot.services.decisions.chairs_action import withdraw_action
from bot.services.decisions.costs import NONE, SOME
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision, take_back
from bot.services.decisions.opening_options import may_open_in
from bot.services.decisions.signature import signatories
from bot.services.ledger.spending import NO_BUDGET
from bot.services.matters.headings import label_items
from bot.services.matters.interests import list_interests
from bot.services.participants.body_roles import in_charge
from bot.services.participants.confidentiality import can_read_decision, can_read_item, decision_told, item_told
from bot.services.participants.kept_out import KeptOutChoices, check_kept_from, offer_for_new
from bot.services.participants.meeting_facts import TOGETHER
from bot.services.participants.meeting_roles import add_deputies, load_meeting
from bot.services.restore.rulings import Bar, find_seat, keep_bar
from bot.services.results.disputes import waits_for
from bot.services.results.earlier_matters import has_conflict
from bot.services.results.facts import get_body
from bot.services.results.outcomes import outcome_now
from bot.services.results.rules_input import load_facts
from bot.services.results.ties import (
    compute_casting_deadline,
    find_casting_end,
    find_casting_voter,
    is_tied_as_recorded,
)
from bot.services.results.withdrawals import check_still_withdrawable
from bot.services.shared_writes.messages import notify
from bot.services.shared_writes.refusals import refuse, refuse_in, refuse_unknown
from bot.services.shared_writes.restored_bodies import (
    DEADLINE_MOVED,
    RESTORED,
    AcceptLoss,
    LossAccepted,
    LossAnswers,
    check_may_accept,
    find_last_gap,
    is_loss_known,
    list_checkers,
    notify_officers,
)
from bot.terms.countries import bank_holidays
from storage.facts import Act, AgendaItem, Body, Decision, DecisionState, ItemState
from storage.facts.record_corrections import Hold
from storage.queries.inbox import service_result
from storage.transaction import Transaction

TIME_TO_REDO = OpenFor(at_least_days=3, days="working")
NOTICE = "restore-deadline"

CHECK_REQUEST = "restore-check"
DOUBTED, CONFIRMED = "terminal:restore:decision-doubted", "slack:restore:decision-confirmed"

MAX_VOTES_TO_HIDE = 40
"""They share a menu with the agenda items. An older vote can be marked from its own page."""
MOST = 200
"""How many of the latest decisions or items one question lists, which is all that a menu holds."""

RESTART_REQUEST = "restore-restart"
_DAY, _MINUTE = timedelta(days=1), timedelta(minutes=1)


# Move deadlines after a restore, so that a lost casting vote or veto can be given again.
# A deadline at or before the backup's last event stays, because the backup has everything that was given in time.


def lock_timed_decisions(tx: Transaction, body: str) -> list[Decision]:
    """Lock the decisions that a deadline could still settle, so that no job closes one while the hold ends."""
    timed = sorted(
        decision.id
        for decision in tx.unsettled(body)
        if decision.state is DecisionState.OPEN or decision.casting_until or decision.veto_until
    )
    return [decision for ident in timed if (decision := tx.lock_decision(ident, exclusive=True)) is not None]


def extend_deadlines(tx: Transaction, decisions: Iterable[Decision], since: datetime) -> None:
    """Move each deadline that has passed since the backup's last event, at `since`, or is too near."""
    for decision in decisions:
        if decision.current_state is DecisionState.CLOSED:
            _extend_casting_vote(tx, decision, since)
            _extend_veto(tx, decision, since)


def _compute_redo_deadline(tx: Transaction, decision: Decision) -> datetime:
    terms, now = tx.terms_on(decision), tx.now()
    return earliest_close(terms, TIME_TO_REDO, now, bank_holidays(terms.holidays, now.year)).astimezone(UTC)


def _extend_casting_vote(tx: Transaction, decision: Decision, since: datetime) -> None:
    if decision.casting_until is None or decision.casting_until <= since:
        return
    facts, now = load_facts(tx, decision), tx.now()
    if not is_tied_as_recorded(tx, facts) or find_casting_end(tx, facts, since) is not None:
        return
    # A tie at a meeting gets the same time as one that is entered after the meeting.
    deadline = compute_casting_deadline(tx, facts, now) if facts.room is None else now + TOGETHER
    voter = find_casting_voter(tx, facts)
    if voter is not None and decision.casting_until < min(deadline, _compute_redo_deadline(tx, decision)):
        _move_and_notify(tx, decision, "casting_until", deadline, [voter.person])


def _extend_veto(tx: Transaction, decision: Decision, since: datetime) -> None:
    if decision.veto_until is None or decision.veto_until <= since or decision.unopposed_at is not None:
        return
    facts, terms, now = load_facts(tx, decision), tx.terms_on(decision), tx.now()
    deadline = veto_ends(terms, now, bank_holidays(terms.holidays, now.year))
    if deadline is None or facts.signature is not None or Waiting.SIGNATURE not in waits_for(tx, facts):
        return
    if decision.veto_until < min(deadline, _compute_redo_deadline(tx, decision)):
        _move_and_notify(tx, decision, "veto_until", deadline, signatories(tx, terms, facts))


def _move_and_notify(
    tx: Transaction, decision: Decision, field: str, deadline: datetime, people: Iterable[str]
) -> None:
    data = _move_deadline(tx, decision, field, deadline)
    about = f"{decision.id}:{field}:{deadline.isoformat()}"
    for person in people:
        notify(tx, NOTICE, decision, person, about, data=data)
    tx.changed(decision=decision.id)


def _move_deadline(tx: Transaction, decision: Decision, field: str, deadline: datetime) -> dict[str, str]:
    """Store and log a new deadline, and return the data of its notice."""
    tx.update_decision(decision.id, **{field: deadline})
    entry = {"ref": decision.ref, "was": getattr(decision, field).isoformat(), field: deadline.isoformat()}
    tx.log(decision.body, DEADLINE_MOVED, entry, decision=decision.id)
    return {"what": field, "until": deadline.isoformat()}


@dataclass(frozen=True, slots=True, kw_only=True)
class ConfirmRestored:
    act: Act
    decision: str


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepDoubts:
    act: Act
    decisions: Mapping[str, list[str]]
    """The IDs of the decisions that had changed, by body."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class RestoredConfirmed:
    decision: str


def can_take_effect(tx: Transaction, decision: Decision) -> bool:
    """Return whether a closed decision is carried, or may yet be."""
    outcome = outcome_now(tx, load_facts(tx, decision).without_hold)
    return outcome is not None and (outcome.result is Result.CARRIED or bool(outcome.waiting_for))


def doubt_decisions(tx: Transaction, body: str, idents: Iterable[str]) -> None:
    """Stop each of these that anyone could act on. One that waits for a meeting's word is stopped already."""
    for ident in sorted(idents):
        decision = tx.lock_decision(ident, exclusive=True)
        is_free = decision is not None and decision.body == body and decision.hold in (None, Hold.CORRECTION)
        if decision is not None and is_free and can_take_effect(tx, decision):
            tx.update_decision(ident, hold=Hold.RESTORED)
            tx.log(body, DOUBTED, {"ref": decision.ref}, decision=ident)


def keep_doubts(tx: Transaction, command: KeepDoubts) -> None:
    for body, idents in command.decisions.items():
        doubt_decisions(tx, body, idents)


def ask_to_check(tx: Transaction, body: str) -> None:
    """Send the officers a request for each decision that waits for one of them."""
    for decision in tx.unsettled(body):
        for person in list_checkers(tx, decision) if decision.hold is Hold.RESTORED else ():
            notify(tx, CHECK_REQUEST, decision, person, f"{decision.id}:{tx.new_id()}")


def confirm_restored(tx: Transaction, command: ConfirmRestored) -> RestoredConfirmed | Refusal:
    """Let a decision stand as the record has it. Anyone who was told to stop spending is told that they may resume."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    person = command.act.person
    if person not in list_checkers(tx, decision):
        finding = check_may_accept(tx, get_body(tx, decision), person)
        return refuse(
            tx, "restore", finding or not_met(tx.terms_on(decision), "restore-interest", "conflicts"), decision
        )
    if decision.hold is Hold.RESTORED:
        tx.update_decision(decision.id, hold=Hold.CORRECTION if find_waiting(tx, decision) else None)
        tx.log(decision.body, CONFIRMED, {"ref": decision.ref}, decision=decision.id)
        if (since := find_last_gap(tx, decision.body)) is not None:
            extend_deadlines(tx, [tx.decision(decision.id) or decision], since)
        refresh(tx, tx.decision(decision.id) or decision)
    return RestoredConfirmed(decision=decision.id)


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
    in_confidence: tuple[Business, ...]
    """The confidential business that the officer may read, which may have been kept from someone."""
    kept_out: KeptOutChoices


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
    recent = tx.decisions(body=body.id, limit=MAX_VOTES_TO_HIDE)
    public = [vote for vote in recent if vote.confidential is None and vote.channel is not Channel.MEETING]
    return LossQuestions(
        body=body.id,
        since=since,
        zone=tx.terms(body.terms).time_zone,
        to_bar=tuple(to_bar),
        to_hide=(*(_name_decision(tx, vote) for vote in public), *to_hide),
        to_withdraw=tuple(_name_decision(tx, action) for action in actions),
        to_doubt=tuple(_name_decision(tx, decision) for decision in live),
        in_confidence=_list_in_confidence(tx, body.id),
        kept_out=offer_for_new(tx, body.id),
    )


def _list_in_confidence(tx: Transaction, body: str) -> tuple[Business, ...]:
    """Return the latest, leaving room in the menu for business that is still public."""
    votes = (vote for vote in tx.decisions(body=body, limit=MOST) if vote.channel is not Channel.MEETING)
    readable = [vote for vote in votes if vote.confidential is not None and can_read_decision(tx, vote)]
    items = (
        _name_item(tx, item, "", meeting.held_at)
        for meeting in reversed(tx.meetings(body))
        for item in tx.items(meeting.id)
        if item.confidential is not None and can_read_item(tx, item, tx.act.person)
    )
    return (*(_name_decision(tx, vote) for vote in readable[: MOST // 4]), *islice(items, MOST // 4))


def _name_decision(tx: Transaction, decision: Decision) -> Business:
    return Business(id=decision.id, title=decision_told(tx, decision).title, ref=decision.ref)


def _name_item(tx: Transaction, item: AgendaItem, number: str, held_at: datetime) -> Business:
    about = tx.decision(item.decision) if item.decision else None
    title = item_told(tx, item, tx.act.person).title or (about.ref if about else "")
    kind = "" if title else item.standing or item.kind
    return Business(id=item.id, title=title, number=number, held_at=held_at, kind=kind)


def name_bar_field(business: str, ruling: str) -> str:
    return f"bar.{business}.{ruling}"


def name_kept_field(person: str) -> str:
    return f"kept.{person}"


def _check_kept(tx: Transaction, asked: LossQuestions, answers: LossAnswers) -> dict[str, Finding]:
    errors = {}
    confidential = {*answers.hidden, *(business.id for business in asked.in_confidence)}
    for business, person in answers.kept:
        people = [other for ident, other in answers.kept if ident == business]
        if business not in confidential:
            errors[name_kept_field(person)] = Finding(code="restore-kept-public", met=False, reading="entry")
        elif finding := check_kept_from(tx, asked.body, people, "-"):
            errors[name_kept_field(person)] = finding
    return errors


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
    return errors | _check_kept(tx, asked, answers)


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
        elif (decision := tx.decision(ident)) is not None:
            hide_decision(tx, decision, clean_text(answers.reason, lines=True))
    for ident, person in answers.kept:
        if (kept := tx.item(ident) or tx.decision(ident)) is not None:
            keep_from(tx, kept, [person])
    with tx.without_messages():  # The members were told at the time, and no one has to rule again.
        for business, person, ruling in answers.bars:
            keep_bar(tx, Bar(person=person, ruling=ruling, ruled_by=tx.act.person, occasions=(business,)))
    for ident in answers.withdrawn:
        if (action := tx.lock_decision(ident, exclusive=True)) is not None:
            withdraw_action(tx, action, by=tx.act.person, reason="")
    doubt_decisions(tx, body, answers.changed)


@dataclass(frozen=True, slots=True, kw_only=True)
class RestartVote:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AlreadyRestarted:
    ref: str


def withdraw_open_votes(tx: Transaction, body: Body, decisions: Iterable[Decision]) -> None:
    """Withdraw each open vote, because its ballots and rulings may be out of date.

    A motion is put again at its meeting. Any other is offered to the officers and deputies who can start it, and to
    whoever did.
    """
    terms = tx.terms(body.terms)
    chairs, secretariat = in_charge(tx, body.id, terms)
    officers = add_deputies(tx, body.id, terms, chairs | secretariat)
    for decision in (decision for decision in decisions if decision.state is DecisionState.OPEN):
        take_back(tx, decision, by="", reason="", is_restored=True)
        people = {*officers, decision.opened_by} if decision.channel is Channel.REMOTE else ()
        for person in sorted(person for person in people if may_open_in(tx, body, person, Channel.REMOTE).met):
            notify(tx, RESTART_REQUEST, decision, person, decision.id)


def restart_vote(tx: Transaction, command: RestartVote) -> object:
    """Start a withdrawn vote again, with its wording, cost, papers and matter. The result is `open_decision`'s.

    That checks it as it would a new vote. The person need not be able to read it, because they change nothing.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    requests = tx.status_messages(decision.id, RESTART_REQUEST) if decision else ()
    if decision is None or all(request.to != command.act.person for request in requests):
        return refuse_unknown("no-such-decision")
    later = (other for other in tx.matter_decisions(decision.matter) if other.opened_at > decision.opened_at)
    if again := next(iter(tx.opened_again(decision.id)), None) or next(
        (other for other in later if other.channel is Channel.REMOTE and other.state is DecisionState.OPEN), None
    ):
        return AlreadyRestarted(ref=again.ref)
    return open_decision(tx, _copy_form(tx, command.act, decision))


def _copy_form(tx: Transaction, act: Act, decision: Decision) -> OpenDecision:
    titles, texts, funding = elsewhere_of(decision.title), elsewhere_of(decision.text), tx.funding(decision)
    language, closes = next(iter({**titles, **texts}), ""), _choose_deadline(tx, decision)
    return OpenDecision(
        act=act,
        body=decision.body,
        title=str(decision.title),
        text=str(decision.text),
        elsewhere=language,
        title_there=titles.get(language, ""),
        text_there=texts.get(language, ""),
        decision_class=decision.decision_class,
        amount=sum_written(decision.amount_pence, tx.terms_on(decision).currency),
        money=(SOME if decision.amount_pence else NONE) if decision.cost_confirmed_by else "",
        date=closes.date().isoformat(),
        time=f"{closes:%H:%M}",
        zone=decision.zone,
        reason=decision.reason,
        budget=(funding.budget if funding else None) or NO_BUDGET,
        project=funding.project if funding else "",
        confidential=decision.confidential or "",
        **copy_details(decision),
        after=decision.id,
        can_ask=False,
        rescinds=bool(decision.rescinds),
    )


def _choose_deadline(tx: Transaction, decision: Decision) -> datetime:
    """Give it as long as it had. A vote of a day or more keeps its time of day, so far as the terms allow."""
    terms, now = tx.terms(get_body(tx, decision).terms), tx.now()
    closes = decision.closes_at or now
    length = closes - decision.opened_at
    kind = terms.classes.get(decision.decision_class)
    if kind is None or length < _DAY:
        return (now + length + _MINUTE).astimezone(ZoneInfo(decision.zone))
    holidays = bank_holidays(terms.holidays, now.year)
    begins, period = voting_begins(terms, kind, Channel.REMOTE, now, holidays), open_for(terms, kind, Channel.REMOTE)
    closes = put_off(terms, period, closes, begins, zone=decision.zone, holidays=holidays, least=now + length - begins)
    return closes.astimezone(ZoneInfo(decision.zone))


def accept_loss(tx: Transaction, command: AcceptLoss) -> LossAccepted | Refusal | FieldErrors:
    """Continue with the restored record: apply the officer's answers, withdraw every open vote and log who did so."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    if (bar := check_may_accept(tx, body, command.act.person)) is not None:
        return refuse_in(tx, "erasure", bar, body=body.id)
    if tx.frozen_since(body.id) is None:
        # Someone else was first, and these answers would otherwise seem to have been applied.
        return LossAccepted(body=body.id) if command.answers == LossAnswers() else refuse_unknown("restore-accepted")
    timed, asked = lock_timed_decisions(tx, body.id), None
    if command.answers != LossAnswers():
        asked = read_questions(tx, command)
    if asked is not None and (errors := check_answers(tx, asked, command.answers)):
        return FieldErrors(errors=errors)
    since = tx.thaw(body.id) or tx.now()
    tx.log(body.id, RESTORED, {"until": since.isoformat()})
    notify_officers(tx, body, since, {"by": command.act.person})
    if asked is not None:
        apply_answers(tx, body.id, command.answers)
    current = [decision for locked in timed if (decision := tx.decision(locked.id)) is not None]
    withdraw_open_votes(tx, body, current)
    extend_deadlines(tx, current, since)
    ask_to_check(tx, body.id)
    _redraw_live_messages(tx, body)
    return LossAccepted(body=body.id)


def _redraw_live_messages(tx: Transaction, body: Body) -> None:
    """Refresh the messages of meetings that are not over, which may have changed after the backup.

    If the replaced database was unreadable, they have not been refreshed yet. Doing so earlier could have put erased
    words back in Slack before the officers had a chance to erase them again.
    """
    for sitting in tx.sittings(body.id):
        if sitting.closed_at is None:
            tx.changed(meeting=sitting.meeting)
