"""Offer to change a standing deputy, who may vote at any time, to one who acts only when the member is away."""

from __future__ import annotations

from dataclasses import dataclass, replace

from bot.rules.facts.findings import Refusal
from bot.services.alternates.applied_mandates import join_open_votes
from bot.services.alternates.ending_mandates import end_on_open_votes
from bot.services.alternates.mandate_answers import MandateAnswered, found_mandate
from bot.services.alternates.mandate_messages import on_record, refresh_mandate_messages, tell_mandate
from bot.services.common.cover import ENDED_ON_REQUEST, is_current, list_register
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body, Mandate, OfferState
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerStanding:
    act: Act
    mandate: str
    only_when_away: bool


def answer_standing(tx: Transaction, command: AnswerStanding) -> MandateAnswered | Refusal:
    locked = found_mandate(tx, command.mandate)
    if locked is None or locked[0].given_by != command.act.person or not locked[0].is_standing:
        return refuse_unknown("no-such-offer")
    mandate, body = locked
    if not is_current(tx, mandate):
        finding = not_met(tx.terms(body.terms), "offer-ended", "alternates", state=mandate.state.value)
        return refuse_in(tx, "alternate-naming", finding, body=body.id)
    if command.only_when_away:
        _change_to_named(tx, body, mandate)
    answer = "changed" if command.only_when_away else "kept"
    tell_mandate(tx, "standing-question", body, mandate, mandate.given_by, anew=True, answer=answer)
    return MandateAnswered(
        mandate=mandate.id, body=body.id, kind=mandate.kind, seat=mandate.seat, accepted=command.only_when_away
    )


def _change_to_named(tx: Transaction, body: Body, standing: Mandate) -> None:
    """Replace the mandate, so that past votes keep their authority. The deputy keeps the day they were named."""
    tx.update_mandate(standing.id, state=OfferState.ENDED, ended_at=tx.now(), why=ENDED_ON_REQUEST)
    data = {"mandate": standing.id, "of_seat": standing.seat, "why": ENDED_ON_REQUEST}
    tx.log(body.id, "slack:alternate:ended", data)
    end_on_open_votes(tx, standing, ENDED_ON_REQUEST)
    ended = replace(standing, state=OfferState.ENDED)
    refresh_mandate_messages(tx, body, ended)
    tell_mandate(tx, "mandate-offer", body, ended, ended.person, anew=True)
    if not list_register(tx, body.id, standing.seat, standing.person):
        named = replace(standing, id=tx.new_id(), only_when_away=True, change_offered=False, return_asked_at=None)
        tx.add_mandate(named)
        tx.log(body.id, "slack:alternate:named", on_record(tx, named))
        tell_mandate(tx, "mandate-offer", body, named, named.person)
    join_open_votes(tx, body.id)
