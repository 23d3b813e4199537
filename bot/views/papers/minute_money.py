"""The table in a meeting's financial log: the spending that it decided, ratified, noted or left waiting."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.papers import Table
from bot.rules.days.local_times import day_of
from bot.text import own
from bot.views.decisions.funding import add_amounts, add_status
from bot.views.decisions.status import label_status
from bot.views.meetings.items import numbered_title
from bot.views.meetings.result_status import name_ratification
from bot.views.papers.minute_results import find_dispute, is_carried_without_cost, is_unanswered
from bot.views.papers.runs import runs
from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from bot.papers.paper import Part, Runs
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.record.budgets import FundingBrief
    from bot.services.record.decision_status import DecisionStatus
    from bot.text import Words
    from storage.facts import Decision

MAX_TITLE = 150


def build_spending_table(items: Iterable[ItemBrief], brief: MeetingBrief, words: Words) -> list[Part]:
    """Return the table for these items, or nothing if none of them involves spending."""
    rows = tuple(
        _make_row(
            decision, _name(decision, item, brief, words), result, funding if len(brief.budgets) > 1 else None, words
        )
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


def date_balances(brief: MeetingBrief, words: Words, *, is_restated: bool) -> list[str]:
    """Say when the balances were taken. Those of a late write-up include what was decided since the meeting."""
    if brief.sitting.closed_at is None:
        return []
    zone = ZoneInfo(brief.terms.time_zone)
    closed = day_of(brief.sitting.closed_at, zone)
    restated = [words.say("balances-restated")] if is_restated else []
    if closed == day_of(brief.meeting.held_at, zone):
        return [words.say("minute-balances-at-close"), *restated]
    return [words.say("minute-balances-written-up", day=words.plain_day(closed)), *restated]


def note_later_amounts(items: Iterable[ItemBrief], brief: MeetingBrief, words: Words) -> list[str]:
    """Warn if the table for these items gives an amount that is newer than the balances, which are as at the close."""
    closed_at = brief.sitting.closed_at
    statuses = (status for item in items for status in (item.spending, *(put.spending for put in item.put)))
    answered = (status for status in statuses if status and status.answers and status.committed is not None)
    times = (status.answers[-1].at for status in answered if not status.is_answer_restated)
    return [words.say("minute-committed-later")] if closed_at and any(at > closed_at for at in times) else []


def _list_decisions(
    item: ItemBrief, brief: MeetingBrief, words: Words
) -> Iterator[tuple[Decision, str, FundingBrief | None]]:
    for put in item.put:
        status = replace(put, dispute=find_dispute(put.dispute, put.disputed_at, brief)).status
        result = words.say("result-carried") if status.is_final else _label(status, words)
        yield put.decision, add_amounts(result, put.spending, words), put.funding
    item = replace(item, dispute=find_dispute(item.dispute, item.disputed_at, brief))
    if item.about is not None and item.answer is not None and item.item.kind is not ItemKind.NOTING:
        result = name_ratification(item, item.answer, words)
        spending = (
            item.spending and replace(item.spending, is_unauthorised=False) if item.about.lacks_cost else item.spending
        )
        yield item.about, add_status(result, spending, words), item.funding
    elif item.about is not None and item.status is not None and _is_reported(item, brief):
        is_answered_later = item.ratification is not None
        result = words.say("status-ratification") if is_answered_later else _label(item.status, words)
        yield item.about, add_amounts(result, item.spending, words), item.funding


def _label(status: DecisionStatus, words: Words) -> str:
    if not is_carried_without_cost(status):
        return label_status(status, words)
    carried = words.say("full-stop", sentence=words.say("result-carried"))
    return words.say("pair", first=carried, second=words.say("cost-not-stated"))


def _name(decision: Decision, item: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Give a short title in full, and otherwise the item under which the wording is quoted."""
    if len(decision.title) <= MAX_TITLE and "\n" not in decision.title:
        return own(words.called(decision.title))
    return numbered_title(item, brief, words, is_alone=True)


def _is_reported(item: ItemBrief, brief: MeetingBrief) -> bool:
    """Return whether the meeting noted an earlier decision, or left it to be ratified."""
    if item.item.kind is ItemKind.NOTING:
        return item.item.state in (ItemState.ACCEPTED, ItemState.DONE)
    return is_unanswered(item, brief)


def _make_row(
    decision: Decision, title: str, result: str, funding: FundingBrief | None, words: Words
) -> tuple[Runs, ...]:
    """`funding` is given if the reader needs to be told which of several budgets pays."""
    amount = words.money(decision.amount_pence) if decision.amount_pence else words.say("paper-money-unnamed")
    if funding is not None and funding.name:
        title = words.say("minute-log-budget", title=title, budget=own(funding.name, MAX_TITLE))
    cells = (decision.ref, title, amount, result)
    return tuple(runs(cell, words) for cell in cells)
