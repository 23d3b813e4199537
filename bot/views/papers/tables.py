"""The tables of minutes: who is to do what by when, and decisions about money."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.papers import Para, Table
from bot.text import own, person
from bot.views.decisions.funding import left_of
from bot.views.decisions.hindrances import in_few_words
from bot.views.papers.head import as_of
from bot.views.papers.runs import runs, typed

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.papers.paper import Part, Runs
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from storage.facts import ActionPoint, Decision

TITLE = 150


def actions(brief: MeetingBrief, words: Words) -> list[Part]:
    """Those of this meeting, then those of earlier ones that were still open."""
    found = sorted(brief.actions, key=lambda one: (one.entered_at, one.id))
    rows = tuple(_action(one, brief, words) for one in (*found, *brief.minuted.earlier))
    if not rows:
        return [Para(runs=runs(words.say("paper-actions-none"), words))]
    heads = tuple(words.say(f"paper-action-{name}") for name in ("number", "what", "who", "due", "how"))
    return [Table(about=words.say("paper-actions-about"), columns=heads, widths=(9, 41, 20, 17, 13), rows=rows)]


def _action(one: ActionPoint, brief: MeetingBrief, words: Words) -> tuple[Runs, ...]:
    due = words.short_day(date.fromisoformat(one.due)) if one.due else ""
    said = typed(one.words, words)
    if one.position:
        said = (*said, *runs(f" {words.say('action-kept')}", words))
    if one.earlier:
        said = (*said, *runs(f" ({words.say('status-before')})", words))
    number = brief.minuted.numbers.get(one.id, "")
    return (
        runs(number, words),
        said,
        runs(person(one.owner), words),
        runs(due, words),
        runs(_stands(one, brief, words), words),
    )


def _stands(one: ActionPoint, brief: MeetingBrief, words: Words) -> str:
    """As it was when the paper became what it is: drawn again later, it says the same."""
    at = as_of(brief)
    if one.done_at is not None and one.done_at <= at:
        return words.say("paper-action-done")
    late = bool(one.due) and one.due < at.astimezone(ZoneInfo(brief.terms.time_zone)).date().isoformat()
    return words.say("paper-action-late" if late else "paper-action-open")


def money(brief: MeetingBrief, words: Words) -> list[Part]:
    """The financial log: what was decided, ratified or told; what is left; what was added at the close."""
    rows = tuple(_money(about, how, words) for about, how in _about_money(brief, words))
    parts: list[Part] = []
    if rows:
        heads = tuple(words.say(f"paper-money-{name}") for name in ("ref", "what", "sum", "how"))
        about = words.say("paper-money-about")
        parts.append(Table(about=about, columns=heads, widths=(20, 38, 14, 28), rows=rows, figures=(2,)))
    else:
        parts.append(Para(runs=runs(words.say("paper-money-none"), words)))
    parts += [Para(runs=runs(said, words)) for said in left_of(brief.budgets, words)]
    if brief.sitting.financial_log:
        parts.append(Para(runs=runs(words.say("paper-money-added"), words)))
        parts.append(Para(runs=typed(brief.sitting.financial_log, words), look="note"))
    return parts


def _about_money(brief: MeetingBrief, words: Words) -> Iterator[tuple[Decision, str]]:
    for put in brief.money:
        yield put.decision, in_few_words(put.outcome, put.dispute, words) if put.outcome is not None else ""
    for one in brief.items:
        about, how = one.about, _taken_before(one, words)
        if about is not None and how and (about.amount_pence or about.said_money):
            yield about, how


def _taken_before(one: ItemBrief, words: Words) -> str:
    """What the log says of a decision from before the meeting; nothing where the meeting has not dealt with it."""
    if one.item.kind == "noting":
        return words.say("paper-money-alone") if one.item.state in ("accepted", "done") else ""
    return words.say("paper-ratified") if one.answer is not None and one.answer.ratified else ""


def _money(about: Decision, how: str, words: Words) -> tuple[Runs, ...]:
    pence = about.amount_pence
    amount = words.money(pence) if pence else words.say("paper-money-unnamed")
    title = own(words.called(about.title), TITLE)
    return (runs(about.ref, words), runs(title, words), runs(amount, words), runs(how, words))
