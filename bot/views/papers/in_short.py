"""What a meeting came to, in at most six lines: busy people read this, and stop."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.papers import Bullets, Para
from bot.rules.facts.findings import Result
from bot.text import own
from bot.views.meetings.items import item_title
from bot.views.papers.present import taken
from bot.views.papers.runs import labelled, runs

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.papers.paper import Part
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.record.spending import SpendingStatus
    from bot.text import Words
    from storage.facts import Decision

TITLE, MAX_TITLES = 80, 4
ORDER = ("carried", "waiting", "ratified", "lost", "refused", "undecided", "deferred")
PUT_OFF = frozenset({Result.DEFERRED, Result.REFERRED, Result.NO_CONSENSUS})
UNDECIDED = frozenset({Result.INQUORATE, Result.UNDETERMINED, Result.DISPUTED})


def in_short(brief: MeetingBrief, words: Words) -> list[Part]:
    """Agreed, ratified, refused, put off, and how much there is to do; or that nothing was decided."""
    found: dict[str, list[str]] = {}
    for number, one in enumerate(taken(brief), 1):
        for how, title in _of_item(one, words):
            found.setdefault(how, []).append(words.say("paper-short-item", title=title, number=number))
    lines = [
        labelled(words.say(f"paper-short-{how}"), f"{_some(found[how], words)}.", words)
        for how in ORDER
        if how in found
    ]
    if not lines:
        return [Para(runs=runs(words.say("paper-short-none"), words))]
    if brief.actions:
        count = words.say("paper-short-actions-count", count=len(brief.actions))
        lines.append(labelled(words.say("paper-short-actions"), f"{count}.", words))
    return [Bullets(items=tuple(lines))]


def _some(titles: list[str], words: Words) -> str:
    """The first few; how many more there are."""
    kept = (
        titles
        if len(titles) <= MAX_TITLES
        else [*titles[: MAX_TITLES - 1], words.say("paper-more", count=len(titles) - MAX_TITLES + 1)]
    )
    return "; ".join(kept)


def _of_item(one: ItemBrief, words: Words) -> Iterator[tuple[str, str]]:
    for put in one.put:
        if put.outcome is not None:
            yield (
                _how(put.outcome.result, waits=bool(put.outcome.waiting_for)),
                _titled(put.decision, put.spending, words),
            )
    if one.answer is not None and one.about is not None:
        yield "ratified" if one.answer.ratified else "refused", _titled(one.about, one.spending, words)
    if not one.put and one.item.state.value in ("deferred", "referred"):
        yield "deferred", item_title(one, words)


def _how(result: Result, *, waits: bool) -> str:
    if result is Result.CARRIED:
        return "waiting" if waits else "carried"
    if result in PUT_OFF:
        return "deferred"
    return "undecided" if result in UNDECIDED or waits else "lost"


def _titled(decision: Decision, status: SpendingStatus | None, words: Words) -> str:
    title = own(words.called(decision.title), TITLE)
    title = f"{title}, {words.money(decision.amount_pence)}" if decision.amount_pence else title
    return words.say("paper-short-declined", title=title) if status is not None and status.declined else title
