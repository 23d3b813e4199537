"""The summaries in the minutes: the results in short, the actions and the table of spending."""

import re
from collections.abc import Container, Iterable
from dataclasses import replace
from datetime import date
from zoneinfo import ZoneInfo

from bot.documents.model import Bullets, Para, Table
from bot.documents.model.paper import Part, Runs
from bot.rules.parsing.text import get_full_title
from bot.services.briefs.editions import without_later_disputes
from bot.services.briefs.items import ItemBrief, PutBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.ledger.spending import SpendingStatus
from bot.services.results.status import FINAL, NOT_FINAL, VOID, DecisionStatus, State
from bot.text import Words, own
from bot.text.marks import MAX_TEXT_LENGTH
from bot.views.decisions.funding import add_amounts, add_status
from bot.views.decisions.status import label_status
from bot.views.meetings.financial_log import LogEntry, list_log_entries
from bot.views.meetings.items import cite_item, classify_ratification, item_title, name_ratification, numbered_title
from bot.views.papers.codes import choose_motion_label, choose_ratification_label
from bot.views.papers.layout import as_of, labelled, runs, typed
from bot.views.papers.minute_parts import name_person, sort_as_taken
from bot.views.papers.minute_results import find_dispute, is_carried_without_cost, is_unanswered
from storage.facts import ActionPoint, Decision, ItemKind

MAX_ACTION = 900
_NAMED_OWNERS = re.compile(r"(.+?) (?:to|will) (?!be )")
_AND = re.compile(r",? (?:and|&) |, ")
_COURTESY = re.compile(r"^(?:the|cllr\.?|councillor|dr\.?) ", re.IGNORECASE)
_OFFICERS = ("chair", "chairman", "vice-chair", "vice-chairman", "clerk", "secretary", "treasurer", "headteacher")
_WIDTHS = {"number": 10, "action": 40, "owner": 20, "due-by": 17, "status": 13}
_UNDATED_WIDTHS = {"number": 10, "action": 52, "owner": 25, "status": 13}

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

MAX_TITLE = 150


def select_actions(actions: Iterable[ActionPoint], brief: MeetingBrief, *, part_two: bool) -> list[ActionPoint]:
    """Return the actions that belong to one part of the minutes."""
    private = {entry.item.id for entry in brief.items if entry.confidential is not None}
    return [
        action
        for action in actions
        if (action.item in private or action.id in brief.minuted.confidential_actions) == part_two
    ]


def list_action_lines(item_id: str, brief: MeetingBrief, words: Words) -> list[Part]:
    """Return a line for each of an item's actions, such as "ACTION 27/1: Draft the letter (Simon Castell)."."""
    actions = (action for action in _sort(brief.actions) if action.item == item_id)
    return [Para(runs=_describe(action, brief, words), look="decision") for action in actions]


def build_action_table(brief: MeetingBrief, words: Words, *, part_two: bool = False) -> list[Part]:
    """Return this meeting's actions in one part of the minutes, and then those that it closed or left open."""
    actions = select_actions((*_sort(brief.actions), *brief.minuted.earlier), brief, part_two=part_two)
    if not actions:
        return []
    widths = _WIDTHS if any(action.due for action in actions) else _UNDATED_WIDTHS
    heads = tuple(words.say(f"column-{name}") for name in widths)
    named_rows = (_make_action_row(action, brief, words) for action in actions)
    rows = tuple(tuple(row[name] for name in widths) for row in named_rows)
    return [Table(about=words.say("paper-actions-about"), columns=heads, widths=tuple(widths.values()), rows=rows)]


def _sort(actions: Iterable[ActionPoint]) -> list[ActionPoint]:
    return sorted(actions, key=lambda action: (action.entered_at, action.id))


def _describe(action: ActionPoint, brief: MeetingBrief, words: Words) -> Runs:
    number = brief.minuted.action_numbers.get(action.id)
    label = words.say("minute-action", number=number) if number else words.say("minute-action-unnumbered")
    task = own(action.words, MAX_ACTION).removesuffix(".")
    owner = name_person(action.owner, brief, words) if action.owner else ""
    due = words.say("minute-action-due", due=words.plain_day(date.fromisoformat(action.due))) if action.due else ""
    details = ", ".join(filter(None, (owner, due)))
    if details:
        return labelled(label, words.say("minute-action-line", task=task, details=details), words)
    sentence = task if task.endswith(("?", "!", "…")) else f"{task}."
    return labelled(label, sentence, words)


def _make_action_row(action: ActionPoint, brief: MeetingBrief, words: Words) -> dict[str, Runs]:
    task = typed(action.words, words)
    if action.position:
        task = (*task, *runs(f" {words.say('action-kept')}", words))
    if action.earlier:
        task = (*task, *runs(f" ({words.say('status-before')})", words))
    owner = name_person(action.owner, brief, words) if action.owner else _find_owners(action, brief, words)
    return {
        "number": runs(brief.minuted.action_numbers.get(action.id, ""), words),
        "action": task,
        "owner": runs(owner[:1].upper() + owner[1:], words),
        "due-by": runs(words.short_day(date.fromisoformat(action.due)) if action.due else "", words),
        "status": runs(_describe_status(action, brief, words), words),
    }


def _find_owners(action: ActionPoint, brief: MeetingBrief, words: Words) -> str:
    """Repeat the opening of "Ann Lee and the Clerk to ...", if it is only a list of the committee's people.

    Any other opening may be an instruction, as in "Email Ann to ask", so the reader is only pointed to it.
    """
    opening = _NAMED_OWNERS.match(action.words)
    titles = [*(seat.shown_title for seat in brief.terms.seats), *(place.title for place in brief.terms.attendees)]
    known = {name.casefold() for name in (*brief.names.values(), *titles, *_OFFICERS)}
    names = _AND.split(opening[1]) if opening else []
    if opening and all(_COURTESY.sub("", name).casefold() in known for name in names):
        return own(opening[1], MAX_ACTION)
    may_be_names = bool(names) and all(word[:1].isupper() for name in names for word in name.split())
    return words.say("minute-owner-in-action") if may_be_names else "\N{EN DASH}"


def _describe_status(action: ActionPoint, brief: MeetingBrief, words: Words) -> str:
    """Give the status as of the document's date. In minutes, an action is late only if it was at the meeting."""
    moment = as_of(brief)
    if action.done_meeting == brief.meeting.id:
        return words.say("minute-action-closed")
    if not action.done_meeting and action.done_at is not None and action.done_at <= moment:
        return words.say("digest-became-done")
    judged_at = moment if brief.sitting.closed_at is None else brief.meeting.held_at
    day = judged_at.astimezone(ZoneInfo(brief.terms.time_zone)).date().isoformat()
    return words.say("due-late" if action.due and action.due < day else "status-open")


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


def build_spending_table(brief: MeetingBrief, words: Words, *, part_two: bool = False) -> list[Part]:
    """Return the table for one part of the minutes, or nothing if that part involves no spending."""
    entries = (entry for entry in list_log_entries(brief) if _is_in_part(entry, part_two=part_two))
    rows = tuple(_make_spending_row(entry, brief, words) for entry in entries)
    if not rows:
        return []
    heads = tuple(words.say(f"column-{name}") for name in ("reference", "decision", "amount", "result"))
    return [
        Table(about=words.say("paper-money-about"), columns=heads, widths=(20, 38, 14, 28), rows=rows, figures=(2,))
    ]


def _is_in_part(entry: LogEntry, *, part_two: bool) -> bool:
    if entry.item is None:
        return (entry.decision.confidential is not None) == part_two
    return not entry.item.is_withheld and (entry.item.confidential is not None) == part_two


def _describe_result(entry: LogEntry, brief: MeetingBrief, words: Words) -> str:
    if (put := entry.motion) is not None:
        status = replace(put, dispute=find_dispute(put.dispute, put.disputed_at, brief)).status
        result = words.say("result-carried") if status.is_final else _label(status, words)
        return add_amounts(result, entry.spending, words)
    if entry.item is None:
        return add_amounts(_label(entry.status, words), entry.spending, words)
    item = replace(entry.item, dispute=find_dispute(entry.item.dispute, entry.item.disputed_at, brief))
    if item.answer is not None and item.item.kind is not ItemKind.NOTING:
        spending = entry.spending
        if spending is not None and entry.decision.lacks_cost:
            spending = replace(spending, is_unauthorised=False)
        is_unsigned = classify_ratification(item, item.answer) == "unsigned"
        answer = (
            words.say("minute-log-subject-to-signature") if is_unsigned else name_ratification(item, item.answer, words)
        )
        return add_status(answer, spending, words)
    is_answered_later = item.ratification is not None
    result = (
        words.say("minute-log-subject-to-ratification")
        if is_answered_later
        else _label(item.status or entry.status, words)
    )
    return add_amounts(result, entry.spending, words)


def _label(status: DecisionStatus, words: Words) -> str:
    if not is_carried_without_cost(status):
        return label_status(status, words)
    carried = words.say("full-stop", sentence=words.say("result-carried"))
    return words.say("pair", first=carried, second=words.say("minute-cost-not-stated"))


def _name(entry: LogEntry, brief: MeetingBrief, words: Words) -> str:
    """Give a short title in full, and otherwise the item under which the wording is quoted."""
    if entry.item is None:
        return own(words.called(entry.decision.title), MAX_TITLE)
    title = get_full_title(entry.decision.title)
    if len(title) <= MAX_TITLE and "\n" not in title:
        return own(words.called(entry.decision.title))
    return numbered_title(entry.item, brief, words, is_alone=True)


def _make_spending_row(entry: LogEntry, brief: MeetingBrief, words: Words) -> tuple[Runs, ...]:
    """The budget is named only if the reader needs to be told which of several pays."""
    decision, funding, title = entry.decision, entry.funding, _name(entry, brief, words)
    amount = words.money(decision.amount_pence) if decision.amount_pence else words.say("paper-money-unnamed")
    if brief.minuted.budget_count > 1 and funding is not None and funding.name:
        title = words.say("minute-log-budget", title=title, budget=own(funding.name, MAX_TITLE))
    result = _describe_result(entry, brief, words)
    if not brief.to_confirm.isdisjoint((decision.id, entry.item.item.id if entry.item else "")):
        result = f"{words.say('full-stop', sentence=result)} {words.say('minute-subject-to-confirmation.short')}"
    cells = (decision.ref, title, amount, result)
    return tuple(runs(cell, words) for cell in cells)
