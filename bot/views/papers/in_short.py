"""Summarise a meeting in one line for each kind of result."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.papers import Bullets, Para
from bot.services.read_models.minutes_editions import without_later_disputes
from bot.services.record.decision_status import FINAL, NOT_FINAL, VOID, State
from bot.text import own
from bot.text.marks import MAX_TEXT_LENGTH
from bot.views.meetings.items import cite_item, item_title
from bot.views.meetings.result_status import classify_ratification
from bot.views.papers.minute_actions import select_actions
from bot.views.papers.minute_order import sort_as_taken
from bot.views.papers.minute_results import is_unanswered
from bot.views.papers.released_results import choose_motion_label, choose_ratification_label
from bot.views.papers.runs import labelled, runs

if TYPE_CHECKING:
    from collections.abc import Container, Iterable

    from bot.papers.paper import Part, Runs
    from bot.services.read_models.items import ItemBrief, PutBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.record.spending import SpendingStatus
    from bot.text import Words
    from storage.facts import Decision

TITLE, MAX_TITLES = 80, 4
ORDER = (
    *(
        "carried",
        "waiting",
        "unauthorised",
        "ratified",
        "unsigned",
        "provisional",
        "unconfirmed",
        "awaited",
        "disputed",
    ),
    *("reopened", "replaced", "rescinded", "unsignable", "lost", "refused", "vetoed", "not-agreed"),
    *("dispute-procedure", "undecided", "deferred", "referred"),
)
_LABELS = {
    **dict.fromkeys(FINAL, "carried"),
    **dict.fromkeys(NOT_FINAL, "waiting"),
    **dict.fromkeys((State.TIED, State.MEMBER, State.RULING, State.SIGNATURE), "awaited"),
    **dict.fromkeys((State.NOT_CARRIED, State.TIE_FALLS), "lost"),
    **dict.fromkeys((State.DEFERRED, State.NO_CONSENSUS), "deferred"),
    **dict.fromkeys((State.OPEN, State.WITHDRAWN, State.INQUORATE, State.INVALID, *VOID), "undecided"),
    State.UNAUTHORISED: "unauthorised",
    State.CONFIRMATION: "unconfirmed",
    State.DISPUTED: "disputed",
    State.REPLACED: "replaced",
    State.RESCINDED: "rescinded",
    State.DECLINED: "unsignable",
    State.NOT_RATIFIED: "refused",
    State.VETOED: "vetoed",
    State.DISPUTE_PROCEDURE: "dispute-procedure",
    State.REFERRED: "referred",
}
"""The line under which a motion is listed. A line is shown only if it is in `ORDER`."""
Entry = tuple[str, str]
"""The end of a line's message key, and a title to list on that line."""


def in_short(
    brief: MeetingBrief,
    words: Words,
    *,
    is_abridged: bool = False,
    is_current: bool = False,
    most: int = MAX_TEXT_LENGTH,
) -> list[Part]:
    """Summarise Part I's decisions and actions, and say how many confidential items that leaves out.

    With `is_abridged`, each line names only its first few items, to fit in a message. With `is_current`, it includes
    the disputes that began after the minutes were approved. A wording longer than `most` gives way to its reference.
    """
    unanswered = {item.item.id for item in brief.items if is_unanswered(item, brief)}
    actions = select_actions(brief.actions, brief, part_two=False)
    items = sort_as_taken((brief if is_current else without_later_disputes(brief)).part_one, brief)
    # Approved minutes keep their text, and give the dispute procedure under its item.
    merged = {} if is_current else {"dispute-procedure": "not-agreed"}
    titles = _group_titles(
        (merged.get(label, label), _add_citation(title, item, brief, words))
        for _, item in items
        if not brief.follows_heading(item)
        for label, title in _list_entries(item, words, unanswered, most, is_current=is_current)
    )
    lines = _make_lines(titles, len(actions), words, is_abridged=is_abridged)
    if not brief.part_two:
        return [Bullets(items=lines) if lines else Para(runs=runs(words.say("minute-summary-none.all"), words))]
    left_out = words.say("minute-summary-part-two-items", count=len(brief.part_two))
    lines = lines or (runs(words.say("minute-summary-none"), words),)
    return [Bullets(items=(*lines, labelled(words.say("minute-summary-part-two"), left_out, words)))]


def list_outcomes(
    items: Iterable[tuple[int, ItemBrief]], actions: int, words: Words, unanswered: Container[str] = ()
) -> tuple[Runs, ...]:
    """Return the summary in the original layout, which is abridged and lists referred items as deferred."""
    titles = _group_titles(
        (label, words.say("paper-short-item", title=title, number=number))
        for number, item in items
        for label, title in _list_original_entries(item, words, unanswered)
    )
    return _make_lines(titles, actions, words, is_abridged=True)


def _add_citation(title: str, item: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Say which item an outcome is under, unless that would only repeat the title."""
    cited = cite_item(item.item.id, brief, words)
    if brief.labels[item.item.id].is_numbered:
        return words.say("cite-after-title", title=title, item=cited)
    if item.about is not None or title == item_title(item, words):
        return title
    return words.say("cite-after-title.under", title=title, item=cited)


def _group_titles(entries: Iterable[Entry]) -> dict[str, list[str]]:
    titles: dict[str, list[str]] = {}
    for label, title in entries:
        titles.setdefault(label, []).append(title)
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


def _choose_label(put: PutBrief, *, is_current: bool) -> str:
    label = _LABELS[put.status.state]
    if label == "unauthorised" and put.status.lacks_cost and not is_current:
        return "carried"
    return "not-agreed" if label == "referred" and put.conditions.compromise else label


def _list_entries(
    item: ItemBrief, words: Words, unanswered: Container[str], most: int, *, is_current: bool
) -> list[Entry]:
    closed = (put for put in item.put if put.outcome is not None)
    entries = [(_choose_label(put, is_current=is_current), _format_title(put.decision, words, most)) for put in closed]
    subject = item_title(item, words)
    if item.about is not None:
        subject = _format_title(item.about, words, most, is_declined=item.is_declined)
    if item.answer is not None and item.about is not None:
        entries.append((classify_ratification(item, item.answer), subject))
    if item.unconfirmed_entry is not None:
        entries.append(("unconfirmed", subject))
    if not item.put and item.undecided is None and item.item.state.value in ("deferred", "referred"):
        entries.append((item.item.state.value, item_title(item, words)))
    return entries or ([("undecided", subject)] if item.item.id in unanswered else [])


def _list_original_entries(item: ItemBrief, words: Words, unanswered: Container[str]) -> list[Entry]:
    entries = []
    for put in item.put:
        if put.outcome is not None:
            title = _format_stored_title(put.decision, words, is_declined=_was_declined(put.spending))
            entries.append((choose_motion_label(put.outcome, put.dispute), title))
    subject = _format_stored_title(item.about, words, is_declined=_was_declined(item.spending)) if item.about else ""
    if item.answer is not None and subject:
        entries.append((choose_ratification_label(item, item.answer), subject))
    if not item.put and item.item.state.value in ("deferred", "referred"):
        entries.append(("deferred", item_title(item, words)))
    return entries or ([("undecided", subject)] if subject and item.item.id in unanswered else [])


def _was_declined(status: SpendingStatus | None) -> bool:
    return status is not None and status.declined


def _format_stored_title(decision: Decision, words: Words, *, is_declined: bool) -> str:
    """Minutes in the original layout never change, and they named a motion after its item."""
    return _format_title(replace(decision, title=decision.stored_title), words, TITLE, is_declined=is_declined)


def _format_title(decision: Decision, words: Words, most: int, *, is_declined: bool = False) -> str:
    title = own(words.called(decision.title), most)
    cost = words.money(decision.amount_pence) if decision.amount_pence else ""
    if cost and (decision.own_title or not title.endswith(cost)):
        title = f"{title}, {cost}"
    return words.say("paper-short-declined", title=title) if is_declined else title
