"""Summarise a meeting in one line for each kind of result."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.papers import Bullets, Para
from bot.rules.facts.findings import Result, Waiting
from bot.services.read_models.minutes_editions import without_later_disputes
from bot.text import own
from bot.text.words import is_signature_declined
from bot.views.meetings.items import item_title
from bot.views.meetings.result_status import classify_current_ratification, classify_dispute, classify_ratification
from bot.views.papers.minute_actions import select_actions
from bot.views.papers.minute_order import sort_as_taken
from bot.views.papers.minute_results import is_unanswered
from bot.views.papers.runs import labelled, runs

if TYPE_CHECKING:
    from collections.abc import Container, Iterable, Iterator, Mapping

    from bot.papers.paper import Part, Runs
    from bot.rules.facts.findings import Outcome
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.record.spending import SpendingStatus
    from bot.text import Words
    from storage.facts import Decision

TITLE, MAX_TITLES = 80, 4
ORDER = (
    *("carried", "waiting", "ratified", "unsigned", "unconfirmed", "disputed", "reopened", "replaced", "rescinded"),
    *("lost", "refused", "vetoed", "undecided", "deferred", "referred"),
)
STOPPED = {Result.NOT_RATIFIED: "refused", Result.VETOED: "vetoed"}
PUT_OFF = frozenset({Result.DEFERRED, Result.REFERRED, Result.NO_CONSENSUS})
UNDECIDED = frozenset({Result.INQUORATE, Result.UNDETERMINED, Result.DISPUTED})


def in_short(brief: MeetingBrief, words: Words, *, is_abridged: bool = False, is_current: bool = False) -> list[Part]:
    """Summarise Part I's decisions and actions, and say how many confidential items that leaves out.

    With `is_abridged`, each line names only its first few items, to fit in a message. With `is_current`, each result is
    as it stands now, instead of as the minutes record it.
    """
    unanswered = {item.item.id for item in brief.items if is_unanswered(item, brief)}
    actions = select_actions(brief.actions, brief, part_two=False)
    items = sort_as_taken((brief if is_current else without_later_disputes(brief)).part_one, brief)
    titles = _group_titles(items, words, unanswered, {"reopened": "replaced"}, is_current=is_current)
    lines = _make_lines(titles, len(actions), words, is_abridged=is_abridged)
    if not brief.part_two:
        return [Bullets(items=lines) if lines else Para(runs=runs(words.say("paper-short-none"), words))]
    left_out = words.say("minute-summary-part-two-items", count=len(brief.part_two))
    lines = lines or (runs(words.say("minute-summary-none"), words),)
    return [Bullets(items=(*lines, labelled(words.say("minute-summary-part-two"), left_out, words)))]


def list_outcomes(
    items: Iterable[tuple[int, ItemBrief]], actions: int, words: Words, unanswered: Container[str] = ()
) -> tuple[Runs, ...]:
    """Return the summary in the original layout, which is abridged and lists referred items as deferred."""
    titles = _group_titles(items, words, unanswered, {"referred": "deferred"})
    return _make_lines(titles, actions, words, is_abridged=True)


def _group_titles(
    items: Iterable[tuple[int, ItemBrief]],
    words: Words,
    unanswered: Container[str],
    listed_as: Mapping[str, str],
    *,
    is_current: bool = False,
) -> dict[str, list[str]]:
    """Return the titles for each type of outcome. `listed_as` gives some of them another label."""
    titles: dict[str, list[str]] = {}
    for number, item in items:
        outcomes = list(_list_item_outcomes(item, words, is_current=is_current))
        if not outcomes and item.about is not None and item.item.id in unanswered:
            outcomes.append(("undecided", _name_subject(item, words, is_current=is_current)))
        for outcome, title in outcomes:
            line = words.say("paper-short-item", title=title, number=number)
            titles.setdefault(listed_as.get(outcome, outcome), []).append(line)
    return titles


def _make_lines(titles: dict[str, list[str]], actions: int, words: Words, *, is_abridged: bool) -> tuple[Runs, ...]:
    """Return a line for each type of outcome, then the number of actions. There are none if no item had an outcome."""
    lines = []
    for outcome in (outcome for outcome in ORDER if outcome in titles):
        shown = _abridge(titles[outcome], words) if is_abridged else titles[outcome]
        lines.append(labelled(words.say(f"paper-short-{outcome}"), f"{'; '.join(shown)}.", words))
    if lines and actions:
        count = words.say("paper-short-actions-count", count=actions)
        lines.append(labelled(words.say("paper-short-actions"), f"{count}.", words))
    return tuple(lines)


def _abridge(titles: list[str], words: Words) -> list[str]:
    """Keep the first few titles, and say how many more there are."""
    if len(titles) <= MAX_TITLES:
        return titles
    return [*titles[: MAX_TITLES - 1], words.say("paper-more", count=len(titles) - MAX_TITLES + 1)]


def _list_item_outcomes(entry: ItemBrief, words: Words, *, is_current: bool) -> Iterator[tuple[str, str]]:
    for put in entry.put:
        if (outcome := put.current_outcome if is_current else put.outcome) is not None:
            is_declined = is_signature_declined(outcome) if is_current else _was_declined(put.spending)
            title = _format_title(put.decision, words, is_declined=is_declined)
            yield classify_dispute(put.dispute) or _classify_result(outcome), title
    if entry.answer is not None and entry.about is not None:
        status = classify_ratification(entry, entry.answer, entry.dispute)
        status = classify_current_ratification(entry, entry.answer) if is_current else status
        yield status, _name_subject(entry, words, is_current=is_current)
    if entry.unconfirmed_entry is not None:
        yield "unconfirmed", _name_subject(entry, words, is_current=is_current)
    if not entry.put and entry.item.state.value in ("deferred", "referred"):
        yield entry.item.state.value, item_title(entry, words)


def _classify_result(outcome: Outcome) -> str:
    result, waits = outcome.result, outcome.waiting_for
    if Waiting.CONFIRMATION in waits:
        return "unconfirmed"
    if result is Result.CARRIED:
        return "waiting" if waits else "carried"
    if result in STOPPED:
        return STOPPED[result]
    if result in PUT_OFF:
        return "referred" if result is Result.REFERRED else "deferred"
    return "undecided" if result in UNDECIDED or waits else "lost"


def _name_subject(entry: ItemBrief, words: Words, *, is_current: bool) -> str:
    """Name the earlier decision that an item is about, or else the item."""
    if entry.about is None:
        return item_title(entry, words)
    is_declined = entry.is_declined if is_current else _was_declined(entry.spending)
    return _format_title(entry.about, words, is_declined=is_declined)


def _was_declined(status: SpendingStatus | None) -> bool:
    return status is not None and status.declined


def _format_title(decision: Decision, words: Words, *, is_declined: bool) -> str:
    title = own(words.called(decision.title), TITLE)
    title = f"{title}, {words.money(decision.amount_pence)}" if decision.amount_pence else title
    return words.say("paper-short-declined", title=title) if is_declined else title
