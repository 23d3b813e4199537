"""A report, a plan or minutes go to the body above: its secretariat is told, and its next agenda has it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.letters import beginning
from bot.services.agenda.agenda import WORDS_LIMIT
from bot.services.agenda.coming import prepared
from bot.services.agenda.leftovers import next_after
from bot.services.common.fields import TITLE_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.messages import notify_about_body
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.duties.owed import to_be_said
from bot.services.duties.settled import AHEAD, settle_duty
from bot.services.people.in_body import bodies_for, body_asked
from bot.services.people.parents import above
from bot.services.people.places import in_charge, roles_in
from bot.services.read_models.asking import AskFile, owe_file
from bot.services.read_models.documents import Document, DocumentQuery
from bot.services.read_models.register import register_lines
from bot.services.read_models.report import began, kind_of, reports
from bot.services.record.budgets import budgets_now
from storage.facts import Act, DecisionState
from storage.facts.between import Asks, SentUp
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import datetime

    from bot.services.duties.duty import Duty
    from bot.services.people.parents import Above
    from bot.services.read_models.decision import RegisterLine
    from bot.services.record.budgets import BudgetBrief
    from storage.facts import Body
    from storage.transaction import Transaction

SENDABLE = frozenset({Asks.APPROVE, Asks.NOTE, Asks.NOTHING})
MAX_DECISIONS = 20
OWN_LIMIT = 600


@dataclass(frozen=True, slots=True, kw_only=True)
class SendUp:
    """`duty`: the key of the one that it settles, if any; `words`: the text, or a link to it.

    `attention`, `concern`: the sender's own words. `known`: what the program adds, but to a plan to be approved.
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
    """`to`: the body above; `here`: it is in this workspace, and has it; otherwise somebody sends it to `email`.

    `held_at`: of the meeting on whose agenda it stands (ISO), "" where it stands on none yet.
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
    """`duty`: the one that its button is about; `channel`: where it is asked."""

    act: Act
    channel: str = ""
    body: str = ""
    duty: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class SendingBrief:
    """What the form shows. `owed`: what waits to be sent; `decided`: since the last report; `last`: with its words."""

    body: Body
    to: Above | None
    owed: tuple[Duty, ...]
    chosen: Duty | None
    decided: tuple[RegisterLine, ...]
    """None that is confidential: what somebody sends up by default must not name it."""
    budgets: tuple[BudgetBrief, ...]
    refusal: Finding | None
    last: SentUp | None = None


def sending(tx: Transaction, query: SendingQuery) -> SendingBrief | None:
    """What somebody can send up from here; None for a stranger."""
    here = body_asked(tx, query.body, query.channel)
    own = bodies_for(tx, query.act.person)
    found = [one for one in own if here is None or one.id == here.id]
    may = [one for one in found if _may(tx, one, query.act.person) is None]
    body = next((one for one in may if above(tx, one) is not None), next(iter((*may, *found)), None))
    if body is None:
        return None
    now = tx.now()
    owed = _owed(tx, body, now)
    last = next(iter(reversed(reports(tx, body.id))), None)
    since = began(tx, body.id, kind_of(query.duty, Asks.NOTE), now)
    closed = register_lines(tx, (body,), DecisionState.CLOSED, MAX_DECISIONS)
    return SendingBrief(
        body=body,
        to=above(tx, body),
        owed=owed,
        chosen=next((one for one in owed if one.key == query.duty), None),
        decided=tuple(one for one in closed if one.closed_at and one.closed_at > since and _is_open(tx, one.id)),
        budgets=budgets_now(tx, body),
        refusal=_may(tx, body, query.act.person),
        last=last,
    )


def send_up(tx: Transaction, command: SendUp) -> WentUp | Refusal | FieldErrors:
    """Send something to the body above, settle the duty that asked for it, and put there what is asked."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    to, now = above(tx, body), tx.now()
    if (finding := _may(tx, body, command.act.person)) is not None:
        return refuse_in(tx, "report", finding, body=body.id)
    if to is None:
        finding = not_met(tx.terms(body.terms), "no-parent", "membership")
        return refuse_in(tx, "report", finding, body=body.id)
    duty = next((one for one in _owed(tx, body, now) if one.key == command.duty), None)
    title, own = clean_text(command.title), clean_text(command.words, lines=True)
    attention, concern = clean_text(command.attention, lines=True), clean_text(command.concern, lines=True)
    words = "\n\n".join(filter(None, (own, attention, concern, _known(command))))
    if (errors := _wrong(command, title, words)) is not None:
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
    _hand_out(tx, body, to.here, sent)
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
    """On record, and the duty that asked for it is done."""
    tx.add_sent_up(sent)
    data = {"sent": sent.id, "asks": sent.asks.value, "title": tx.text(sent.title), "text": tx.text(sent.words)}
    tx.log(body.id, "slack:report:sent", data)
    if duty is not None:
        settle_duty(tx, body, duty, sent.title)


def _known(command: SendUp) -> str:
    return "" if command.asks == Asks.APPROVE else clean_text(command.known, lines=True)


def _hand_out(tx: Transaction, body: Body, parent: Body | None, sent: SentUp) -> None:
    """The report as a file: to whoever sent it, and to those who look after the body above, where it is here."""
    people = {tx.act.person}
    if parent is not None:
        chairs, secretariat = in_charge(tx, parent.id, tx.terms(parent.terms))
        people |= secretariat or chairs
    for person in sorted(people):
        act = replace(tx.act, person=person)
        query = DocumentQuery(act=act, document=Document.REPORT, body=body.id, about=sent.id)
        owe_file(tx, AskFile(act=act, query=query, forms=("pdf",)), about=sent.id)


def _is_open(tx: Transaction, decision: str) -> bool:
    found = tx.decision(decision)
    return found is not None and found.confidential is None


def _may(tx: Transaction, body: Body, person: str) -> Finding | None:
    terms = tx.terms(body.terms)
    return check_role("report-up", roles_in(tx, body.id, terms, person), terms)


def _owed(tx: Transaction, body: Body, now: datetime) -> tuple[Duty, ...]:
    """What is owed to the body above, the late first."""
    return tuple(one for one in to_be_said(tx, body, now, now + AHEAD) if one.asks)


def _wrong(command: SendUp, title: str, words: str) -> FieldErrors | None:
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
    """Those in charge there are told; the next meeting that is called has it. When that is held; None: none is."""
    held_at = None
    if sent.asks is not Asks.NOTHING and (house := next_after(tx, parent.id, tx.now())) is not None:
        prepared(tx, house, tx.now())
        held_at = house.meeting.held_at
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
