"""Say what has happened to a decision since a meeting's financial log was confirmed."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.exports import for_export
from bot.rules.facts.findings import Result, Waiting
from bot.text import own
from bot.views.papers.books import NAME, describe_result, status

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.registers.financial_log import Figure, ReturnLine
    from bot.text import Words


def describe_changes(entry: ReturnLine, words: Words) -> Iterator[str]:
    """Yield a sentence for each difference between what was confirmed and what counts now."""
    words = for_export(words)
    ref, then, now = entry.line.decision.ref, entry.then, entry.now
    counted = words.money(now.pence if now else 0)
    if then is None:
        yield words.say("log-change-added", ref=ref, now=counted)
        return
    if entry.is_removed:
        yield words.say("log-change-removed", ref=ref)
    if _is_still_unconfirmed(entry, then):
        yield words.say("log-change-unconfirmed", ref=ref)
    elif now is None or (then.pence, then.cost, then.is_in_force) != (now.pence, now.cost, now.is_in_force):
        why = _explain(entry, then, words)
        key = "log-change-same-amount" if then.pence == (now.pence if now else 0) else "log-change-amount"
        yield words.say(key, ref=ref, why=why, was=words.money(then.pence), now=counted)
    if now is not None and now.pence and then.budget != now.budget:
        was, budget = (own(figure.budget, NAME) or words.say("log-change-no-budget") for figure in (then, now))
        yield words.say("log-change-budget", ref=ref, was=was, now=budget)


def _is_still_unconfirmed(entry: ReturnLine, then: Figure) -> bool:
    """A meeting's log has its results as they were entered, but the ledger waits for their confirmation."""
    line = entry.line
    is_waiting = line.outcome is not None and Waiting.CONFIRMATION in line.outcome.waiting_for
    return is_waiting and entry.now is None and not line.again and line.decision.amount_pence == then.cost


def _explain(entry: ReturnLine, then: Figure, words: Words) -> str:
    line, now = entry.line, entry.now
    if line.outcome is not None and line.outcome.result not in (Result.CARRIED, Result.UNDETERMINED):
        return describe_result(line, words)
    has_ended = line.outcome is None or bool(line.again) or (now is not None and not now.is_in_force)
    if not has_ended and line.decision.amount_pence != then.cost:
        return words.say("log-change-cost", amount=words.money(line.decision.amount_pence or 0))
    return status(line, words)
