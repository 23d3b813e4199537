"""The full list of tasks, the page for one task, the "Mark as done" form, and reminders about a task."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Waiting
from bot.services.briefs.decision import DecisionBrief
from bot.services.duties.duty import Duty
from bot.services.duties.lists import BodyDuties, DutiesBrief, DutyLine, OwnersReminded, SaidLine
from bot.services.duties.marking_done import ALWAYS_NEEDED
from bot.text import Words, own, own_lines, person, strong
from bot.text.catalogue import choose_urgent_key
from bot.views.components import form
from bot.views.components.blocks import (
    BLOCKS_IN_MESSAGE,
    TEXT_IN_MESSAGE,
    Block,
    Message,
    actions,
    bullets,
    fitted,
    header,
    message,
    quote,
    rich,
    row_button,
    section,
    top_text,
)
from bot.views.components.form import Field, modal, question
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.decisions.card import render_notice
from bot.views.decisions.layout import join_facts
from bot.views.duties.tasks import (
    MAX_COMMITTEE_LENGTH,
    OPEN_TASK,
    describe_task,
    duty_buttons,
    duty_line,
    duty_name,
    name_task,
    on_one_line,
    read_vocabulary,
    render_remind_button,
    render_row,
    render_row_button,
    waiting_for,
)
from bot.views.people.chairs_deputy import render_ask_button

MINE, EACH, NOTE, NAME = 20, 40, 500, 150
BECAME = ("done", "not-needed")
ALIKE = "|all"
"""A suffix on a task's value that selects every missed task in its series."""

CALLBACK_ID = "page.task"
MAX_TEXT_LENGTH = 600


def duties(brief: DutiesBrief, words: Words) -> Message:
    """Render the reader's tasks and then, for each committee that they run, everyone else's."""
    several = len({line.body.id for line in brief.mine}) > 1
    text, blocks = [words.say("duties-mine")], [header(words.say("duties-mine"))]
    later = [line for line in brief.mine if (line.body.id, line.owed.key) in brief.later]
    for line in [*(line for line in brief.mine if line not in later), *later][:MINE]:
        blocks += [header(words.say("home-coming"))] if later and line is later[0] else []
        text.append(duty_name(line.owed, words))
        blocks.append(render_row(describe_task(line, words, several=several), render_row_button(line.owed, words)))
    if not brief.mine or len(brief.mine) > MINE:
        text.append(words.say("duties-more", count=len(brief.mine) - MINE) if brief.mine else words.say("duties-none"))
        blocks.append(section(text[-1]))
    blocks += [_render_done(entry, words) for entry in brief.said[-MINE:]]
    blocks += [block for committee in brief.bodies for block in _render_committee(committee, words)]
    return Message(top_text(text), fitted(blocks, BLOCKS_IN_MESSAGE, TEXT_IN_MESSAGE, words.say("duties-cut")))


def _render_committee(committee: BodyDuties, words: Words) -> list[Block]:
    """Render other people's tasks, the overdue first, and then what was recently marked as done."""
    lines = committee.others
    blocks = [
        render_row(describe_task(replace(line, mine=False), words), render_remind_button(line.owed, words))
        for line in lines[:EACH]
        if line.late
    ]
    coming = [
        words.say("colon", label=waiting_for(line.owed.owners, words), said=duty_line(line.owed, words, late=False))
        for line in lines[:EACH]
        if not line.late
    ]
    coming += [words.say("duties-more", count=len(lines) - EACH)] if len(lines) > EACH else []
    blocks += [rich(bullets(coming))] if coming else []
    blocks += [_render_done(entry, words) for entry in committee.done[-MINE:]]
    heading = words.say("duties-others", committee=own(committee.body.name, MAX_COMMITTEE_LENGTH))
    return [header(heading), *blocks] if blocks else []


def _render_done(entry: SaidLine, words: Words) -> Block:
    done = entry.done
    facts = {"name": done.name, "title": done.title, "held_on": entry.held_on, "count": entry.count}
    task, subject = _name_recorded(facts, done.due_on, words)
    outcome = words.say("duty-marked" if done.needed else "duty-dropped", who=person(done.person))
    return render_row([task, subject, outcome], _render_undo(done.id, task, words))


def _name_recorded(data: Data, due_on: date, words: Words) -> tuple[str, str]:
    """Return the name of a task that was marked as done, and a line with its subject and deadline."""
    held_on, count = text_of(data, "held_on"), data.get("count", 1)
    day = date.fromisoformat(held_on) if held_on else None
    task, subject = name_task(text_of(data, "name"), text_of(data, "title"), day, read_vocabulary(data), words)
    due = "" if due_on == date.max else words.say("task-due", deadline=words.past(due_on))
    return task, join_facts(subject, due if count == 1 else words.say("duty-said-count", count=count))


def _render_undo(done: str, task: str, words: Words) -> Block:
    return row_button("duty.undo", "button-duty-undo", done, task, words)


def choosing_duty(lines: Sequence[DutyLine], words: Words) -> Block:
    """Render the Mark as done form with a choice of tasks."""
    if not lines:
        empty = section(words.say("duty-none-to-say"))
        return form.modal("duty.none", words.say("title-duty-done"), [empty], close=words.say("close-page"))
    return _render_form([_render_choice(lines, words, entered="")], "", words)


def saying(line: DutyLine, words: Words) -> Block:
    """Render the Mark as done form for one task. For a missed series, it offers all of them or any one."""
    blocks = [render_row(describe_task(replace(line, mine=True), words, several=True), None)]
    if line.earlier:
        blocks.append(_render_choice([line], words, entered=f"{_get_value(line.owed)}{ALIKE}"))
    return _render_form(blocks, _get_value(line.owed), words, can_drop=line.owed.name not in ALWAYS_NEEDED)


def _render_choice(lines: Sequence[DutyLine], words: Words, *, entered: str) -> Block:
    choices: list[tuple[str, str]] = []
    for line in lines:
        if line.earlier:
            label = words.say("duty-which-all", count=len(line.earlier) + 1, task=_format_label(line, line.owed, words))
            choices.append((f"{_get_value(line.owed)}{ALIKE}", label))
        for duty in (line.owed, *reversed(line.earlier)):
            label = _format_label(line, duty, words)
            choices.append((_get_value(duty), f"{words.past(duty.on)}: {label}" if duty.has_day else label))
    return form.chosen(Field(name="duty", label=words.say("duty-which")), choices, entered=entered)


def _get_value(duty: Duty) -> str:
    return f"{duty.body}:{duty.key}"


def _format_label(line: DutyLine, duty: Duty, words: Words) -> str:
    return f"{duty_name(duty, words)} ({line.body.key})"


def _render_form(blocks: list[Block], about: str, words: Words, *, can_drop: bool = True) -> Block:
    outcomes = [(outcome, words.say(f"digest-became-{outcome}"), "") for outcome in BECAME]
    outcome = form.picked(Field(name="became", label=words.say("settle-outcome")), outcomes, entered=BECAME[0])
    noted = form.typed(question("note", "duty-note", words, optional=True), lines=True, most=NOTE)
    return form.sheet("duty.done", "duty-done", [*blocks, *([outcome] if can_drop else []), noted], words, about=about)


@renders("duty-said")
def said_done(_brief: object, data: Data, words: Words) -> Message | None:
    """Tell the Chair that a task was marked as done, with a button to undo that."""
    done = text_of(data, "done")
    if not done or not text_of(data, "name"):
        return None
    task, subject = _name_recorded(data, date.fromisoformat(text_of(data, "due_on")), words)
    outcome = words.say(
        "duty-marked" if data.get("needed", True) else "duty-dropped", who=person(text_of(data, "person"))
    )
    undone = words.say("duty-undone") if data.get("undone") else ""
    noted = own_lines(text_of(data, "note"), NOTE, "")
    blocks = [render_row([task, subject, outcome, undone], None), *([rich(quote(noted))] if noted else [])]
    if not (undone or data.get("to_read")):
        blocks.append(actions("duty", _render_undo(done, task, words)))
    text = [undone, words.say("colon", label=outcome, said=task), noted]
    return message(text, blocks, footer=own(text_of(data, "body"), NAME))


@renders("task-waits")
def render_waiting_task(_brief: object, data: Data, words: Words) -> Message | None:
    """Tell the secretary that only an absent officer may do a task, and offer to find her a deputy."""
    if not text_of(data, "name"):
        return None
    task, subject = _name_recorded(data, date.fromisoformat(text_of(data, "due_on")), words)
    lines = [words.say("task-waits", who=person(text_of(data, "person")))]
    row = []
    if body := text_of(data, "needs_deputy"):
        lines.append(words.say("deputy-can-be-proposed"))
        row.append(actions("cover", render_ask_button(body, words)))
    blocks = [render_row([task, subject, *lines], None), *row]
    return message([lines[0], task], blocks, footer=own(text_of(data, "body"), NAME))


def render_page(blocks: Sequence[Block], task: str, words: Words) -> Block:
    """Put a task's blocks in a modal. No blocks means that it is finished. `task` is the value of its button."""
    shown = blocks or [section(words.say("task-finished"))]
    return modal(CALLBACK_ID, words.say("title-task"), shown, close=words.say("close-page"), about=task)


def render_task(line: DutyLine, words: Words) -> list[Block]:
    """Render a task that has no request of its own: its row, the words that it is about, and its buttons."""
    duty = line.owed
    hint = words.say(f"duty-hint-{duty.act}") if words.has(f"duty-hint-{duty.act}") else ""
    text = own_lines(duty.to_rule.conflict.nature if duty.to_rule else words.called(duty.text), MAX_TEXT_LENGTH)
    row = render_row([*describe_task(line, words, several=True), hint], None)
    return [row, *([rich(quote(text))] if text else []), actions("task", *duty_buttons(duty, words))]


@renders("task-reminder")
def render_reminder(_brief: object, data: Data, words: Words) -> Message | None:
    """Render the reminder that the Chair or secretary sent for an overdue task."""
    if not text_of(data, "task"):
        return None
    held_at = text_of(data, "held_at")
    held_on = datetime.fromisoformat(held_at).astimezone(ZoneInfo(text_of(data, "zone"))).date() if held_at else None
    task, subject = name_task(text_of(data, "name"), text_of(data, "title"), held_on, read_vocabulary(data), words)
    overdue = words.say("task-overdue", day=words.past(date.fromisoformat(text_of(data, "due_on"))), count=1)
    sender = words.say("task-reminder-from", who=person(text_of(data, "person")))
    opening = row_button(OPEN_TASK, "button-task-review", text_of(data, "task"), task, words)
    text = [words.say("colon", label=overdue, said=on_one_line(task, subject, words)), sender]
    blocks = [section(strong(task), subject, f"⚠️ {overdue}", sender, accessory=opening)]
    return message(text, blocks, footer=own(text_of(data, "body"), MAX_COMMITTEE_LENGTH))


def describe_reminded(result: OwnersReminded, words: Words) -> str:
    if not result.people:
        return words.say("task-not-reminded")
    names = dict(zip(result.people, result.names, strict=True))
    return words.say("task-reminded", who=waiting_for(result.people, words, names))


@renders("unsigned")
def unsigned(brief: DecisionBrief, data: Mapping[str, object], words: Words) -> Message | None:
    """Say that an urgent decision is still unsigned and who was asked. It is updated when someone signs."""
    asked = data.get("asked")
    people = [str(person) for person in asked] if isinstance(asked, list | tuple) else []
    key = "unsigned-vote" if brief.was_urgent else choose_urgent_key("unsigned-yet", brief.terms)
    lead, detail = (
        words.say(key),
        words.say("unsigned-asked", who=waiting_for(people, words)) if people else "",
    )
    if brief.signature is not None and brief.signature.signed:
        lead, detail = words.say("unsigned-signed", who=waiting_for([brief.signature.person], words)), ""
    elif Waiting.SIGNATURE not in brief.status.steps:
        lead, detail = words.say("unsigned-over"), ""
    return render_notice(brief, words, [lead, detail])
