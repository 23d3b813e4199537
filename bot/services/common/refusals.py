"""How a "no" is given: nothing is recorded but that it was refused, and the person is told which clause says so."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.looking import find_visible_decision
from bot.services.common.permissions import PERMISSIONS
from bot.services.common.visibility import WITHHELD
from storage.facts import Act

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.findings import Fact
    from storage.facts import Decision
    from storage.transaction import Transaction


CARD_REFUSAL_CODES = frozenset({"not-a-voting-member", "money-by-members"})
"""How those are answered who tap what stands on a card, and do not vote."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TellUnseen:
    """A refusal on a page about a meeting, which the page could not show."""

    act: Act
    meeting: str
    finding: Finding


def serialize_finding(finding: Finding) -> dict[str, object]:
    """A finding as plain JSON data, for a parcel or an audit event."""
    facts = {name: list(fact) if isinstance(fact, tuple) else fact for name, fact in finding.facts.items()}
    return {
        "code": finding.code,
        "clause": finding.clause,
        "met": finding.met,
        "facts": facts,
        "reading": finding.reading,
    }


def refuse_unknown(code: str, **facts: Fact) -> Refusal:
    """The answer to an act upon something that is not in this workspace: there is no log to write it to."""
    return Refusal(finding=Finding(code=code, met=False, facts=facts, reading="register"))


def refuse(tx: Transaction, act: str, finding: Finding, decision: Decision) -> Refusal:
    """Log that `act` on a decision was refused and owe the person a private answer; returns the refusal."""
    return refuse_in(tx, act, finding, body=decision.body, decision=decision)


def refuse_in(tx: Transaction, act: str, finding: Finding, *, body: str, decision: Decision | None = None) -> Refusal:
    """Log that `act` in a body was refused and owe the person a private answer; there may be no decision yet.

    The parcel's data: `finding` (see `finding_data`), `act`, and the decision's `ref` and `title` where there is one;
    neither for those to whom the decision does not exist.
    """
    ident = decision.id if decision else None
    tx.log(body, f"slack:{act}:refused", {"code": finding.code, "clause": finding.clause}, decision=ident)
    if decision is not None and _is_outsider(tx, decision):
        decision, ident, finding = None, None, _to_outsider(act, finding)
    title = WITHHELD if decision and decision.confidential is not None else decision.title if decision else ""
    about = {"ref": decision.ref, "title": title} if decision else {}
    if tx.act.via != "form" and not tx.act.on_page:
        _tell(tx, finding, body, ident, {"act": act, **about})
    return Refusal(finding=finding)


def _is_outsider(tx: Transaction, decision: Decision) -> bool:
    """Whether the decision does not exist for whoever acts, nor ever did: those who were asked to act on it knew it."""
    person = tx.act.person
    if tx.elector_seats(decision.id, person) or find_visible_decision(tx, decision.id, person) is not None:
        return False
    asked = {one.person for one in tx.nominations(decision=decision.id)}
    return person not in asked | {one.holder_person for one in tx.proxies(decision.id)}


def _to_outsider(act: str, finding: Finding) -> Finding:
    """What somebody without a part in the body is told: the clause, for the card in the channel may be before them.

    An answer that names anybody or anything of the body is the one for what does not exist.
    """
    row = PERMISSIONS.get(act)
    if row is None or not finding.facts or row.otherwise in CARD_REFUSAL_CODES:
        return finding
    return refuse_unknown(row.matter).finding


def notify_unseen_refusal(tx: Transaction, command: TellUnseen) -> None:
    """Owe the message after all: the page was closed, or shows something else."""
    meeting = tx.meeting(command.meeting)
    if meeting is not None:
        _tell(tx, command.finding, meeting.body, None, {})


def _tell(tx: Transaction, finding: Finding, body: str, decision: str | None, about: Mapping[str, str]) -> None:
    tx.post(
        "refusal",
        body=body,
        to=tx.act.person,
        key=f"refusal:{tx.act.request or tx.new_id()}",
        decision=decision,
        data={"finding": serialize_finding(finding), **about},
    )
