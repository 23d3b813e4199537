"""The morning's digest of tasks, and an officer's list for the week."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, date, datetime, time, timedelta
from typing import Any

from bot.services.duties.duty import TO_RATIFY
from bot.services.duties.lists import DutyLine, merge_owners
from bot.services.reminders.digests import DigestBrief
from bot.text import Words, own
from bot.views.components.blocks import Block, Message, header, message, primary
from bot.views.components.message_parts import renders
from bot.views.decisions.layout import join_facts
from bot.views.duties.tasks import (
    MAX_COMMITTEE_LENGTH,
    MAX_ROWS,
    VOTES,
    describe_task,
    render_remind_button,
    render_row,
    render_row_button,
)
from storage.facts.acts import REPEATED_TASKS

FRIDAY = 4
DAYS_IN_WEEK = 7


@renders("digest")
def render_digest(brief: DigestBrief, data: Mapping[str, Any], words: Words) -> Message | None:
    return digest(brief, words, data.get(REPEATED_TASKS, ()))


def digest(brief: DigestBrief, words: Words, repeated: Collection[str] = ()) -> Message | None:
    """Render up to five rows, or nothing if there is none. A finished or repeated row keeps its place and words."""
    words = words.at(datetime.combine(brief.day, time(12), UTC))  # A refreshed digest keeps its original dates.
    mine, others = _list_rows(brief)
    if not mine and not others:
        return None
    shown, chased = _share_rows(mine, others, brief.day)
    committees = {line.body.id: line.body.name for line in (*shown, *chased)}
    several = len(committees) > 1
    lead = _write_heading(brief, len(mine), words)
    blocks = [header(lead)] if lead else []
    blocks += [_render_line(brief, line, words, repeated, several=several, is_first=line is shown[0]) for line in shown]
    blocks += [header(words.say("home-overdue"))] if chased else []
    blocks += [_render_line(brief, line, words, repeated, several=several) for line in chased]

    text = [lead, *(_summarise(brief, line, words) for line in shown)]
    text += [words.say("home-overdue"), *(_summarise(brief, line, words) for line in chased)] if chased else []
    hidden = len(mine) + len(others) - len(shown) - len(chased)
    rest = words.say("digest-more", count=hidden) if hidden else words.say("digest-later") if brief.is_weekly else ""
    committee = "" if several else own(next(iter(committees.values())), MAX_COMMITTEE_LENGTH)
    return message(text, blocks, footer=join_facts(committee, rest))


def list_offered_tasks(brief: DigestBrief) -> tuple[str, ...]:
    """Return the tasks that have a row. One that is only counted in the footer keeps its earlier button."""
    shown, chased = _share_rows(*_list_rows(brief), brief.day)
    return tuple(map(_name_task, (*shown, *chased)))


def _name_task(line: DutyLine) -> str:
    """Chasing someone else is a different act from doing the task."""
    task = f"{line.body.id}:{line.owed.key}"
    return task if line.mine else f"remind:{task}"


def _share_rows(
    mine: Sequence[DutyLine], others: Sequence[DutyLine], day: date
) -> tuple[list[DutyLine], list[DutyLine]]:
    shown = _choose_rows(mine, day, MAX_ROWS - bool(others))
    return shown, _choose_rows(others, day, MAX_ROWS - len(shown))


def _list_rows(brief: DigestBrief) -> tuple[list[DutyLine], Sequence[DutyLine]]:
    """Return the reader's tasks and other people's, whether or not they have been finished since."""
    lines = [
        DutyLine(owed=line.owed, body=line.body, late=False, mine=line.yours, earlier=line.earlier)
        for line in brief.lines
    ]
    lines += [
        DutyLine(owed=line.owed, body=line.body, late=False, mine=brief.person in line.owed.owners)
        for line in brief.settled
    ]
    lines = [replace(line, late=line.owed.on < brief.day) for line in lines if not _is_covered(line, lines)]
    # Open tasks come first, so that an open one represents two votes or a group.
    mine: dict[tuple[str, str], DutyLine] = {}
    for line in lines:
        if line.mine:
            mine.setdefault((line.body.id, line.owed.ref if line.owed.name in VOTES else line.owed.key), line)
    # A deadline can move after its reminder is queued.
    return list(mine.values()), merge_owners(line for line in lines if not line.mine and line.late)


def _is_covered(line: DutyLine, lines: Sequence[DutyLine]) -> bool:
    """Return whether this is a ratification that the row for its meeting's outcome stands for.

    A finished task has no `act` or meeting ID. It covers no open task, and someone else's covers none of the reader's.
    """
    return line.owed.name == "ratification" and any(
        (other.body.id, other.owed.held_at) == (line.body.id, line.owed.held_at)
        for other in lines
        if TO_RATIFY in other.owed.words
        if other.owed.act or not line.owed.act
        if other.mine or not line.mine
    )


def _choose_rows(lines: Sequence[DutyLine], day: date, limit: int) -> list[DutyLine]:
    """Keep the tasks on decisions and those due nearest to the day, so that old ones cannot bury tomorrow's.

    A task that is raised weeks ahead counts as due in a week. Unlike an overdue task, it is not soon raised again.
    """

    def rank(line: DutyLine) -> tuple[bool, int, int, str]:
        days = (line.owed.on - day).days
        return not line.owed.ref, abs(min(days, DAYS_IN_WEEK)), abs(days), line.owed.key

    pressing = sorted(lines, key=rank)
    return sorted(pressing[:limit], key=lambda line: (line.owed.due, line.owed.key))


def _write_heading(brief: DigestBrief, count: int, words: Words) -> str:
    if not brief.is_weekly:
        return words.say("digest-lead", count=count) if count else ""
    friday = brief.day + timedelta(days=FRIDAY - brief.day.weekday())
    first = str(brief.day.day) if brief.day.month == friday.month else words.past(brief.day)
    return words.say("digest-week", first=first, last=words.past(friday))


def _find_status(brief: DigestBrief, line: DutyLine, words: Words) -> str:
    """Return the outcome of a finished task, or "" if it is still open."""
    ended = next(
        (
            settled.ended
            for settled in brief.settled
            if settled.owed.key == line.owed.key and settled.body.id == line.body.id
        ),
        None,
    )
    return words.say(f"digest-became-{ended.became.value}") if ended else ""


def _render_line(
    brief: DigestBrief,
    line: DutyLine,
    words: Words,
    repeated: Collection[str],
    *,
    several: bool,
    is_first: bool = False,
) -> Block:
    lines = describe_task(line, words, brief.names, several=several)
    if status := _find_status(brief, line, words):
        return render_row([*lines, status], None)
    if _name_task(line) in repeated:
        return render_row([*lines, words.say("digest-repeated")], None)
    button = render_row_button(line.owed, words) if line.mine else render_remind_button(line.owed, words)
    return render_row(lines, primary(button) if is_first else button)


def _summarise(brief: DigestBrief, line: DutyLine, words: Words) -> str:
    facts = (*describe_task(line, words, brief.names, plain=True), _find_status(brief, line, words))
    sentences = (fact if fact.endswith((".", "?", "!")) else f"{fact}." for fact in facts if fact)
    return " ".join(sentences).replace(" · ", ", ")
