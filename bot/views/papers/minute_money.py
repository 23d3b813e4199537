"""The table in a meeting's financial log: the spending that it decided, ratified, noted or left waiting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.papers import Table
from bot.rules.ledger import State
from bot.text import own
from bot.views.decisions.funding import add_status
from bot.views.decisions.hindrances import in_few_words
from bot.views.meetings.result_status import name_ratification
from bot.views.papers.minute_results import find_dispute, is_unanswered
from bot.views.papers.runs import runs
from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from bot.papers.paper import Part, Runs
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.record.budgets import FundingBrief
    from bot.text import Words
    from storage.facts import Decision

MAX_TITLE = 150


def build_spending_table(items: Iterable[ItemBrief], brief: MeetingBrief, words: Words) -> list[Part]:
    """Return the table for these items, or nothing if none of them involves spending."""
    rows = tuple(
        _make_row(decision, result, funding if len(brief.budgets) > 1 else None, words)
        for item in items
        for decision, result, funding in _list_decisions(item, brief, words)
        if decision.names_spending
    )
    if not rows:
        return []
    heads = tuple(words.say(f"column-{name}") for name in ("reference", "decision", "amount", "result"))
    return [
        Table(about=words.say("paper-money-about"), columns=heads, widths=(20, 38, 14, 28), rows=rows, figures=(2,))
    ]


def note_later_amounts(items: Iterable[ItemBrief], brief: MeetingBrief, words: Words) -> list[str]:
    """Warn if the table for these items gives an amount that is newer than the balances, which are as at the close."""
    closed_at = brief.sitting.closed_at
    statuses = (status for item in items for status in (item.spending, *(put.spending for put in item.put)))
    times = (status.answers[-1].at for status in statuses if status and status.answers and status.committed is not None)
    return [words.say("minute-committed-later")] if closed_at and any(at > closed_at for at in times) else []


def _list_decisions(
    item: ItemBrief, brief: MeetingBrief, words: Words
) -> Iterator[tuple[Decision, str, FundingBrief | None]]:
    for put in item.put:
        if put.outcome is None:
            result = words.say("paper-vote-open" if put.is_open else "result-withdrawn")
        else:
            result = in_few_words(put.outcome, find_dispute(put.dispute, put.disputed_at, brief), words)
        yield put.decision, add_status(result, put.spending, words), put.funding
    if item.about is not None and item.answer is not None and item.item.kind is not ItemKind.NOTING:
        result = name_ratification(item, item.answer, find_dispute(item.dispute, item.disputed_at, brief), words)
        yield item.about, add_status(result, item.spending, words), item.funding
    elif item.about is not None and (key := _find_earlier_result(item, brief)):
        state = item.spending.state if item.spending and item.answer is None else None
        key = f"outcome-is-{state}" if state in (State.REPLACED, State.RESCINDED) else key
        yield item.about, add_status(words.say(key), item.spending, words), item.funding


def _find_earlier_result(item: ItemBrief, brief: MeetingBrief) -> str:
    if item.item.kind is ItemKind.NOTING:
        how = "result-withdrawn" if item.about and item.about.withdrawn_at else "how-alone"
        return how if item.item.state in (ItemState.ACCEPTED, ItemState.DONE) else ""
    return "status-ratification" if is_unanswered(item, brief) else ""


def _make_row(decision: Decision, result: str, funding: FundingBrief | None, words: Words) -> tuple[Runs, ...]:
    """`funding` is given if the reader needs to be told which of several budgets pays."""
    amount = words.money(decision.amount_pence) if decision.amount_pence else words.say("paper-money-unnamed")
    title = own(words.called(decision.title), MAX_TITLE)
    if funding is not None and funding.name:
        title = words.say("minute-log-budget", title=title, budget=own(funding.name, MAX_TITLE))
    cells = (decision.ref, title, amount, result)
    return tuple(runs(cell, words) for cell in cells)
