"""Withdraw the votes that are open in a restored record, and start one again as it was."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.conduct.periods import open_for, put_off, voting_begins
from bot.rules.facts.record import Channel
from bot.rules.terms.titles import elsewhere_of
from bot.services.common.decided_alone import get_body
from bot.services.common.fields import copy_details
from bot.services.common.messages import notify
from bot.services.common.refusals import refuse_unknown
from bot.services.decisions.amounts import NONE, SOME
from bot.services.decisions.funding import sum_written
from bot.services.decisions.opening import open_decision, take_back
from bot.services.decisions.proposal import OpenDecision
from bot.services.people.chairs_deputy import add_deputies
from bot.services.people.places import in_charge
from bot.services.read_models.register import may_open_in
from bot.services.record.chosen_budget import NO_BUDGET
from bot.terms.bank_holidays import bank_holidays
from storage.facts import Act, DecisionState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime

    from storage.facts import Body, Decision
    from storage.transaction import Transaction

REQUEST = "restore-restart"
_DAY, _MINUTE = timedelta(days=1), timedelta(minutes=1)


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
            notify(tx, REQUEST, decision, person, decision.id)


def restart_vote(tx: Transaction, command: RestartVote) -> object:
    """Start a withdrawn vote again, with its wording, cost, papers and matter. The result is `open_decision`'s.

    That checks it as it would a new vote. The person need not be able to read it, because they change nothing.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    requests = tx.status_messages(decision.id, REQUEST) if decision else ()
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
