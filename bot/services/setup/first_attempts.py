"""Record an approver's first answers to the worked examples, which they can change after seeing Quorate's."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.setup.activation import check_answerer
from bot.services.setup.approval import Difference, check_current
from bot.services.setup.drafts import DraftSaved
from storage.facts import Act, Draft

if TYPE_CHECKING:
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordAttempt:
    """Command to record that the approver has answered every example of the submission with this `stamp`."""

    act: Act
    draft: str
    stamp: str
    differences: tuple[Difference, ...]


def record_attempt(tx: Transaction, command: RecordAttempt) -> DraftSaved | Refusal:
    """Keep this person's first attempt with the draft, and log any answers that differed. Later ones are ignored."""
    draft, person = tx.lock_draft(command.draft), command.act.person
    if draft is None:
        return refuse_unknown("no-such-draft")
    terms = check_answerer(tx, draft, person, activates=True)
    if (finding := terms if isinstance(terms, Finding) else check_current(draft, command.stamp)) is not None:
        return refuse_in(tx, "activation", finding, body=draft.body or "")
    if person not in draft.first_attempts:
        examples = [
            {"question": tx.text(example.question), "given": example.given, "expected": example.expected}
            for example in command.differences
        ]
        tx.update(Draft, draft.id, first_attempts={**draft.first_attempts, person: examples})
        if examples:
            tx.log(draft.body or "", "setup:draft:examples-differed", {"draft": draft.id, "examples": examples})
    return DraftSaved(draft=draft.id)
