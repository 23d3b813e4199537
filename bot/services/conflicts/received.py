"""Let the secretary record an interest that a member sent by email or phone during a vote between meetings."""

from __future__ import annotations

from dataclasses import dataclass, replace

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.interests import NOT_DESCRIBED, UNSTATED
from bot.services.common.fields import FieldErrors, clean_text
from bot.services.common.messages import notify
from bot.services.common.permissions import check_permission
from bot.services.common.refusals import refuse_unknown
from bot.services.conflicts.declaring import read_entry, store_for_ruling
from bot.services.conflicts.on_decisions import ConflictDeclared, describe_declaration
from bot.services.conflicts.subjects import VoteSubject, load_vote
from bot.services.people.confidence import can_read_decision
from bot.services.people.on_decision import offices
from bot.services.people.presiding import choose_ruler
from storage.facts import Act, Conflict
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordVoteInterest:
    """`person` declared the interest. `kind` and `nature` are empty if they did not say."""

    act: Act
    decision: str
    person: str
    kind: str = ""
    nature: str = ""


def record_vote_interest(tx: Transaction, command: RecordVoteInterest) -> ConflictDeclared | Refusal | FieldErrors:
    """Record only the declaration, tell the member, and ask someone else to rule. It bars nothing until they do."""
    vote = load_vote(tx, command.decision)
    if vote is None or tx.tabled(command.decision) or not can_read_decision(tx, vote.record):
        return refuse_unknown("no-such-decision")
    decision = vote.record
    roles = offices(tx, decision, vote.terms, tx.act.person)
    if (finding := check_permission("recording", roles, decision=decision, terms=vote.terms, now=tx.now())) is not None:
        return vote.refuse("conflict", finding)
    nature = clean_text(command.nature, lines=True) or NOT_DESCRIBED
    entry = read_entry(vote, command.person, command.kind or UNSTATED, nature)
    if not isinstance(entry, Conflict):
        return entry
    entry = replace(entry, recorded_by=tx.act.person)
    if (finding := _check_recordable(vote, entry)) is not None:
        return FieldErrors(errors={"member": finding})
    declaration = store_for_ruling(tx, vote, entry)
    data = {"conflict": entry.id, "is_receipt": True}
    notify(tx, "conflict-ruled", decision, entry.declared_by, f"{entry.id}:recorded", data=data)
    return describe_declaration(decision, declaration)


def _check_recordable(vote: VoteSubject, entry: Conflict) -> Finding | None:
    """Return why the member must declare it. A second entry would reopen a ruling, or undo their objection."""
    if any(other.declared_by == entry.declared_by and other.raised_by is None for other in vote.list_entries()):
        return Finding(code="interest-in-vote-already", met=False, reading="entry")
    if vote.terms.conflicts.members_decide or choose_ruler(vote.load_occasion(), entry).person is None:
        return Finding(code="interest-needs-member", met=False, reading="entry")
    return None
