"""Start the vote on a proposal as it was proposed, without a form."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Refusal
from bot.services.briefs.register import BodiesQuery, bodies_to_open_in
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.chairs_action import ActionHeld
from bot.services.decisions.form_data import OpeningBrief
from bot.services.decisions.opening import Opened, open_decision
from bot.services.decisions.proposals import ProposalQuery, build_opening
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from bot.services.votes.petitions import ToBeSeconded
from storage.facts.proposals import BY_MEETING, BY_URGENT_VOTE, Proposal
from storage.transaction import Transaction


def start_proposal(
    tx: Transaction, command: ProposalQuery
) -> Opened | ToBeSeconded | ActionHeld | Refusal | FieldErrors:
    """Open the proposal's decision. Field errors say why it can no longer be started as it is."""
    proposal = tx.get(Proposal, command.proposal)
    if proposal is None or proposal.route == BY_MEETING:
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
