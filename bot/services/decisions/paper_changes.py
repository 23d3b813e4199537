"""Who may change the papers of an open vote or a proposal, removing one, and telling those who have voted."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.services.agenda.uploads import GONE, drop_upload
from bot.services.common.looking import get_viewer_roles
from bot.services.common.permissions import PERMISSIONS, check_timing
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.common.roles import Role
from bot.services.decisions.proposals import openers
from bot.services.decisions.reopening import list_everybody, tell_those_who_acted
from bot.services.people.confidence import can_read_decision
from bot.services.people.on_decision import SECRETARIAT, offices
from bot.services.record.changed_papers import PAPERS_CHANGED
from bot.services.record.rules_input import load_facts
from storage.facts import Act
from storage.facts.proposals import Proposal
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction

VOTE_CHANGED = "vote-changed"


@dataclass(frozen=True, slots=True, kw_only=True)
class RemoveVotePaper:
    """`subject` is the ID of a vote, or of a proposal for one."""

    act: Act
    subject: str
    paper: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class VotePaperRemoved:
    subject: str


def check_may_change_papers(tx: Transaction, decision: Decision, terms: Terms, person: str) -> Finding | None:
    """Return why this person can't add or remove a vote's papers now. Its proposer counts as having started it."""
    roles, proposal = offices(tx, decision, terms, person), tx.proposal_behind(decision.id)
    if proposal is not None and proposal.proposed_by == person and get_viewer_roles(tx, decision.body, person):
        roles |= {Role.OPENER}
    if roles.isdisjoint(PERMISSIONS["vote-paper"].roles):
        return Finding(code="not-adding-papers", met=False, reading="state")  # No clause says so.
    if (finding := check_timing("vote-paper", decision, tx.now())) is not None:
        return finding
    if decision.channel is Channel.MEETING:
        return Finding(code="papers-of-motion", met=False, reading="state")
    is_hidden = not can_read_decision(tx, decision, person)
    return Finding(code="papers-with-interest", met=False, reading="state") if is_hidden else None


def is_party_to(tx: Transaction, proposal: Proposal, person: str) -> bool:
    """Return whether this person made a proposal, can start its vote or is a secretary."""
    body = tx.body(proposal.body)
    if body is None or not get_viewer_roles(tx, body.id, person):
        return False
    return person in (proposal.proposed_by, *openers(tx, body), *tx.officers(body.id, SECRETARIAT))


def remove_vote_paper(tx: Transaction, command: RemoveVotePaper) -> VotePaperRemoved | Refusal:
    """Take a paper off an open vote or an unanswered proposal. It stays in the record until it is erased."""
    if (proposal := tx.get(Proposal, command.subject)) is not None:
        tx.lock_body(proposal.body)
        return _remove_from_proposal(tx, tx.get(Proposal, proposal.id) or proposal, command.paper)
    if (decision := tx.lock_decision(command.subject, exclusive=True)) is None:
        return refuse_unknown("no-such-decision")
    if (finding := check_may_change_papers(tx, decision, tx.terms_on(decision), tx.act.person)) is not None:
        return refuse(tx, "vote-paper", finding, decision)
    if command.paper not in (decision.uploads or "").split():
        return GONE
    tx.update_decision(decision.id, uploads=drop_upload(decision.uploads, command.paper))
    data = {"ref": decision.ref, "upload": command.paper}
    tx.log(decision.body, "slack:decision:paper-removed", data, decision=decision.id)
    record_changed_papers(tx, decision, [command.paper], is_removal=True)
    tell_of_change(tx, decision, is_removal=True)
    return VotePaperRemoved(subject=decision.id)


def _remove_from_proposal(tx: Transaction, proposal: Proposal, paper: str) -> VotePaperRemoved | Refusal:
    is_attached = proposal.answered_at is None and paper in (proposal.uploads or "").split()
    if not (is_attached and is_party_to(tx, proposal, tx.act.person)):
        return GONE
    tx.update(Proposal, proposal.id, uploads=drop_upload(proposal.uploads, paper))
    tx.log(proposal.body, "slack:proposal:paper-removed", {"proposal": proposal.id, "upload": paper})
    return VotePaperRemoved(subject=proposal.id)


def tell_of_change(
    tx: Transaction, decision: Decision, *, added: int = 0, is_removal: bool = False, note: str = ""
) -> None:
    """Tell those who have voted that the papers have changed. A note goes to every member, in the same message."""
    others: set[str] = set()
    if note:
        others = list_everybody(tx, decision) | {seat.person for seat in tx.electorate(decision.id) if seat.person}
    data = {"by": tx.act.person, "added": added, "removed": is_removal, "note": note}
    tell_those_who_acted(tx, VOTE_CHANGED, decision, data, besides=others, about=tx.new_id())


def record_changed_papers(
    tx: Transaction, decision: Decision, uploads: Sequence[str], *, is_removal: bool, by: str = ""
) -> None:
    """Record a change to an open vote's papers, if anyone else has voted. `by` defaults to the actor."""
    if not uploads:
        return
    by = by or tx.act.person
    voters = _map_voters(tx, decision)
    if set(voters.values()) <= {by}:
        return
    tx.update_decision(decision.id, has_changed_papers=True)
    data = {"ref": decision.ref, "uploads": list(uploads), "by": by, "removed": is_removal}
    tx.log(decision.body, PAPERS_CHANGED, {**data, "voted": len(voters)}, decision=decision.id)


def _map_voters(tx: Transaction, decision: Decision) -> dict[str, str]:
    """Return who chose each seat's vote or response so far."""
    facts = load_facts(tx, decision)
    used = {vote.proxy for vote in facts.proxy_votes}
    voters = {}
    for proxy in facts.proxies_in_force:
        if proxy.instruction is not None:
            voters[proxy.grantor] = proxy.lodged_by
        elif proxy.id in used:
            voters[proxy.grantor] = proxy.holder_person
    if facts.consenting:
        return voters | {seat: answer.person for seat, answer in facts.consensus.items()}
    return voters | {ballot.seat: ballot.cast_by for ballot in facts.ballots}
