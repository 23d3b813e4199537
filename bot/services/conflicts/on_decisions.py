"""The commands and results for an interest in a vote. The work is done in `declaring` and `ruling`."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Ruling
from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import refuse_unknown
from bot.services.conflicts.declaring import Declaration, declare
from bot.services.conflicts.ruling import rule
from bot.services.conflicts.subjects import load_vote
from bot.services.matters.interests import find_entry
from storage.facts import Act, Conflict
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclareConflict:
    """A declaration of interest. `kind` is one of `KINDS`, and `nature` describes it in the member's own words.

    `votes` says whether they will still vote, if the terms leave that choice to them.
    """

    act: Act
    decision: str
    kind: str
    nature: str
    votes: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ConflictDeclared:
    """The stored declaration.

    `asked` is the person asked to rule, in the role `asked_as`, or None if no one can. `ruling` is set if the member
    decided for themselves.
    """

    conflict: str
    decision: str
    ref: str
    seat: str
    asked: str | None
    asked_as: str
    ruling: Ruling | None = None
    is_for_directors: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class RuleOnConflict:
    """`reason` is needed to change a ruling that has applied on an earlier occasion."""

    act: Act
    conflict: str
    ruling: Ruling
    reason: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ConflictRuled:
    """`voided` is the number of ballots that the ruling set aside."""

    conflict: str
    decision: str
    ref: str
    seat: str
    ruling: Ruling
    voided: int


def declare_conflict(tx: Transaction, command: DeclareConflict) -> ConflictDeclared | Refusal | FieldErrors:
    vote = load_vote(tx, command.decision)
    if vote is None:
        return refuse_unknown("no-such-decision")
    result = declare(tx, vote, kind=command.kind, nature=command.nature, votes=command.votes)
    return describe_declaration(vote.record, result) if isinstance(result, Declaration) else result


def describe_declaration(decision: Decision, declaration: Declaration) -> ConflictDeclared:
    return ConflictDeclared(
        conflict=declaration.id,
        decision=decision.id,
        ref=decision.ref,
        seat=declaration.seat,
        asked=declaration.ruler.person,
        asked_as=declaration.ruler.as_what,
        is_for_directors=declaration.is_for_directors,
        ruling=declaration.ruling,
    )


def rule_on_conflict(tx: Transaction, command: RuleOnConflict) -> ConflictRuled | Refusal:
    entry = find_entry(tx, command.conflict)
    if not isinstance(entry, Conflict) or (vote := load_vote(tx, entry.decision)) is None:
        return refuse_unknown("no-such-offer")
    result = rule(tx, vote, entry.id, command.ruling, command.reason)
    if isinstance(result, Refusal):
        return result
    return ConflictRuled(
        conflict=entry.id,
        decision=entry.decision,
        ref=vote.record.ref,
        seat=entry.seat,
        ruling=command.ruling,
        voided=len(result.voided),
    )
