"""Send a report, plan or minutes to the parent body, notify its officers and add it to its next agenda."""

from dataclasses import dataclass, replace
from datetime import datetime

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.text import beginning
from bot.services.agenda.adding_items import WORDS_LIMIT
from bot.services.agenda.automatic_items import prepared
from bot.services.agenda.unfinished_business import next_after
from bot.services.briefs.decision import RegisterLine
from bot.services.briefs.documents import Document, DocumentQuery
from bot.services.briefs.papers import began, kind_of, reports
from bot.services.briefs.register import register_lines
from bot.services.checks.fields import TITLE_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.checks.permissions import check_role, not_met
from bot.services.documents.downloads import AskFile, owe_file
from bot.services.duties.duty import Duty
from bot.services.duties.marking_done import AHEAD, settle_duty
from bot.services.duties.tasks import to_be_said
from bot.services.ledger.budgets import BudgetBrief, budgets_now
from bot.services.participants.body_roles import bodies_for, body_asked, get_officer_roles, in_charge
from bot.services.participants.parents import Above, above
from bot.services.shared_writes.messages import notify_about_body
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body, DecisionState
from storage.facts.between import Asks, SentUp
from storage.queries.inbox import service_result
from storage.transaction import Transaction

SENDABLE = frozenset({Asks.APPROVE, Asks.NOTE, Asks.NOTHING})
MAX_DECISIONS = 20
OWN_LIMIT = 600


@dataclass(frozen=True, slots=True, kw_only=True)
class SendUp:
    """Command to send a submission to the parent body.

    `duty` is the key of the duty that it completes, if any. `words` is the text or a link to it. `attention` and
    `concern` are written by the sender. `known` is generated text, which is left out if approval is requested.
    """

    act: Act
    body: str
    duty: str = ""
    title: str = ""
    words: str = ""
    attention: str = ""
    concern: str = ""
    known: str = ""
    asks: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class WentUp:
    """The result of sending a submission to the parent body, whose name is `to`.

    If `here` is true, the parent is in this workspace and has received it. Otherwise someone must send it to `email`.
    `held_at` is the time (ISO) of the meeting whose agenda it is on, or "" if there is none yet.
    """

    sent: str
    to: str
    here: bool
    email: str
    title: str
    words: str
    held_at: str
    zone: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SendingQuery:
    """A query for the report form. `duty` is the key of the duty whose button was pressed, if any."""

    act: Act
    channel: str = ""
    body: str = ""
    duty: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class SendingBrief:
    """The data for the form that sends a report to the parent body.

    `owed` lists the submissions due, `decided` the decisions since the last report, and `last` is that report.
    """

    body: Body
    to: Above | None
    owed: tuple[Duty, ...]
    chosen: Duty | None
    decided: tuple[RegisterLine, ...]
    """Confidential decisions are left out, so that the default text never names one."""
    budgets: tuple[BudgetBrief, ...]
    refusal: Finding | None
    last: SentUp | None = None


def sending(tx: Transaction, query: SendingQuery) -> SendingBrief | None:
    """Return the data for the form to report to a parent body, or None if the requester is not in the body."""
    requested = body_asked(tx, query.body, query.channel)
    own = bodies_for(tx, query.act.person)
    matching = [option for option in own if requested is None or option.id == requested.id]
    allowed = [option for option in matching if _check_sender(tx, option, query.act.person) is None]
    body = next(
        (option for option in allowed if above(tx, option) is not None), next(iter((*allowed, *matching)), None)
    )
    if body is None:
        return None
    now = tx.now()
    owed = _list_submissions(tx, body, now)
    last = next(iter(reversed(reports(tx, body.id))), None)
    since = began(tx, body.id, kind_of(query.duty, Asks.NOTE), now)
    closed = register_lines(tx, (body,), DecisionState.CLOSED, MAX_DECISIONS)
    return SendingBrief(
        body=body,
        to=above(tx, body),
        owed=owed,
        chosen=next((duty for duty in owed if duty.key == query.duty), None),
        decided=tuple(
            line
            for line in closed
            if line.closed_at and line.closed_at > since and _is_unrestricted(tx, line.decision.id)
        ),
        budgets=budgets_now(tx, body),
        refusal=_check_sender(tx, body, query.act.person),
        last=last,
    )


def send_up(tx: Transaction, command: SendUp) -> WentUp | Refusal | FieldErrors:
    """Send a submission to the parent body, complete the matching duty and update the parent's agenda."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    to, now = above(tx, body), tx.now()
    if (finding := _check_sender(tx, body, command.act.person)) is not None:
        return refuse_in(tx, "report", finding, body=body.id)
    if to is None:
        finding = not_met(tx.terms(body.terms), "no-parent", "membership")
        return refuse_in(tx, "report", finding, body=body.id)
    duty = next((duty for duty in _list_submissions(tx, body, now) if duty.key == command.duty), None)
    title, own = clean_text(command.title), clean_text(command.words, lines=True)
    attention, concern = clean_text(command.attention, lines=True), clean_text(command.concern, lines=True)
    words = "\n\n".join(filter(None, (own, attention, concern, _get_generated_text(command))))
    if (errors := _validate(command, title, words)) is not None:
        return errors
    sent = SentUp(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        parent=to.here.id if to.here else "",
        title=title,
        words=beginning(words, WORDS_LIMIT),
        own=own,
        attention=attention,
        concern=concern,
        asks=Asks(command.asks),
        duty=duty.key if duty else "",
        sent_by=command.act.person,
        at=now,
    )
    keep_sent(tx, body, sent, duty)
    held_at = arrive(tx, body, to.here, sent) if to.here else None
    _queue_report_files(tx, body, to.here, sent)
    return WentUp(
        sent=sent.id,
        to=to.name,
        here=to.here is not None,
        email=to.email,
        title=title,
        words=words,
        held_at=held_at.isoformat() if held_at else "",
        zone=tx.terms(body.terms).time_zone,
    )


def keep_sent(tx: Transaction, body: Body, sent: SentUp, duty: Duty | None) -> None:
    """Store and log a submission to the parent body, and mark its duty as done."""
    tx.add(sent)
    data = {"sent": sent.id, "asks": sent.asks.value, "title": tx.text(sent.title), "text": tx.text(sent.words)}
    tx.log(body.id, "slack:report:sent", data)
    if duty is not None:
        settle_duty(tx, body, duty, sent.title)


def _get_generated_text(command: SendUp) -> str:
    return "" if command.asks == Asks.APPROVE else clean_text(command.known, lines=True)


def _queue_report_files(tx: Transaction, body: Body, parent: Body | None, sent: SentUp) -> None:
    """Queue the report as a PDF for its sender and, if the parent is in this workspace, the parent's officers."""
    people = {tx.act.person}
    if parent is not None:
        chairs, secretariat = in_charge(tx, parent.id, tx.terms(parent.terms))
        people |= secretariat or chairs
    for person in sorted(people):
        act = replace(tx.act, person=person)
        query = DocumentQuery(act=act, document=Document.REPORT, body=body.id, about=sent.id)
        owe_file(tx, AskFile(act=act, query=query, forms=("pdf",)), about=sent.id)


def _is_unrestricted(tx: Transaction, decision: str) -> bool:
    record = tx.decision(decision)
    return record is not None and record.confidential is None


def _check_sender(tx: Transaction, body: Body, person: str) -> Finding | None:
    terms = tx.terms(body.terms)
    return check_role("report-up", get_officer_roles(tx, body.id, terms, person), terms)


def _list_submissions(tx: Transaction, body: Body, now: datetime) -> tuple[Duty, ...]:
    """Return the submissions that are owed to the parent body, earliest first."""
    return tuple(duty for duty in to_be_said(tx, body, now, now + AHEAD) if duty.asks)


def _validate(command: SendUp, title: str, words: str) -> FieldErrors | None:
    errors = {
        "title": check_words(title, name="title", limit=TITLE_LIMIT),
        "words": check_words(words[:WORDS_LIMIT], name="text", limit=WORDS_LIMIT),
        **{
            name: check_words(getattr(command, name), name="text", limit=OWN_LIMIT, required=False)
            for name in ("attention", "concern")
        },
        "asks": None if command.asks in SENDABLE else Finding(code="asks-missing", met=False, reading="entry"),
    }
    return wrong_fields(errors)


def arrive(tx: Transaction, body: Body, parent: Body, sent: SentUp) -> datetime | None:
    """Notify the parent's officers of a submission, and add it to their next meeting's agenda if needed.

    Return the time of that meeting, or None if it was not added to one.
    """
    held_at = None
    if sent.asks is not Asks.NOTHING and (facts := next_after(tx, parent.id, tx.now())) is not None:
        prepared(tx, facts, tx.now())
        held_at = facts.meeting.held_at
    chairs, secretariat = in_charge(tx, parent.id, tx.terms(parent.terms))
    data = {
        "from": body.name,
        "title": sent.title,
        "text": sent.words,
        "asks": sent.asks.value,
        "held_at": held_at.isoformat() if held_at else "",
        "zone": tx.terms(parent.terms).time_zone,
    }
    for person in sorted(secretariat or chairs):
        notify_about_body(tx, "report-came", parent, person, sent.id, data=data)
    return held_at
