"""The list of what is owed, for the reader and, for whoever runs a body, of everybody; saying that a duty is done."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import TYPE_CHECKING

from bot.services.duties.settled import ALWAYS_NEEDED
from bot.text import Words, cut, own, own_lines, person
from bot.views.components import form
from bot.views.components.blocks import (
    BLOCKS_IN_MESSAGE,
    LABEL,
    TEXT_IN_MESSAGE,
    Block,
    Message,
    actions,
    asking_first,
    bullets,
    button,
    fitted,
    header,
    note,
    paragraph,
    rich,
    top_text,
)
from bot.views.components.form import Field, question
from bot.views.components.message_data import text_of
from bot.views.duties.buttons import duty_buttons
from bot.views.duties.naming import capital, duty_line, duty_name, own_words, waiting_for

if TYPE_CHECKING:
    from bot.services.duties.duty import Duty
    from bot.services.duties.lists import BodyDuties, DutiesBrief, DutyLine, SaidLine

Data = Mapping[str, object]
MINE, EACH, NOTE, NAME = 20, 40, 500, 150
BECAME = ("done", "not-needed")
ALIKE = "|all"
"""After the value of a duty: all that were missed of its kind."""


def duties(brief: DutiesBrief, words: Words) -> Message:
    """What the reader owes with its buttons; then, of each body that the reader runs, what everybody owes."""
    lines, blocks = [words.say("duties-mine")], [header(words.say("duties-mine"))]
    if not brief.mine:
        blocks.append(rich(paragraph(words.say("duties-none"))))
        lines.append(words.say("duties-none"))
    for at, line in enumerate(brief.mine[:MINE]):
        lines.append(_in_body(line, words))
        blocks += [rich(bullets([lines[-1]])), actions(f"duty.{at}", *duty_buttons(line.owed, words))]
    if len(brief.mine) > MINE:
        lines.append(words.say("duties-more", count=len(brief.mine) - MINE))
        blocks.append(rich(paragraph(lines[-1])))
    for at, said in enumerate(brief.said[-MINE:]):
        lines.append(_done(said, words))
        blocks += [rich(bullets([lines[-1]])), actions(f"said.{at}", _undo(said.done.id, words))]
    for one in brief.bodies:
        more, made = _of_body(one, words)
        lines += more
        blocks += made
    return Message(top_text(lines), fitted(blocks, BLOCKS_IN_MESSAGE, TEXT_IN_MESSAGE, words.say("cut-duties")))


def _in_body(line: DutyLine, words: Words) -> str:
    said = duty_line(line.owed, words, late=line.late, earlier=line.earlier)
    return words.say("duty-in-body", duty=said, body=own(line.body.name, NAME))


def _of_body(one: BodyDuties, words: Words) -> tuple[list[str], list[Block]]:
    """Each duty with those who owe it, the late first; then what was said to be done lately."""
    heading = words.say("duties-of-body", body=own(one.body.name, NAME))
    lines, blocks = [heading], [header(heading)]
    late = sum(line.late for line in one.lines)
    counted = words.say("duties-counted", count=len(one.lines), late=late)
    blocks.append(rich(paragraph(counted)))
    lines.append(counted)
    said = [_with_owners(line, words) for line in one.by_duty]
    if len(said) > EACH:
        said = [*said[:EACH], words.say("duties-more", count=len(said) - EACH)]
    if said:
        blocks.append(rich(bullets(said)))
        lines += said
    for at, told in enumerate(one.done[-MINE:]):
        lines.append(_done(told, words))
        blocks += [rich(bullets([lines[-1]])), actions(f"done.{one.body.id}.{at}", _undo(told.done.id, words))]
    return lines, blocks


def _with_owners(line: DutyLine, words: Words) -> str:
    owed = words.say("duty-owed-by", who=waiting_for(line.owed.owners, words))
    duty = duty_line(line.owed, words, late=line.late, earlier=line.earlier)
    return words.say("duty-of-others", duty=duty, owed=owed)


def _done(said: SaidLine, words: Words) -> str:
    """Who said what of which duty."""
    done = said.done
    facts = {"name": done.name, "title": done.title, "held_on": said.held_on, "count": said.count}
    key = f"duty-{'done' if done.needed else 'dropped'}-{'undated' if done.due_on == date.max else 'line'}"
    return words.say(key, duty=_named(facts, {}, words), who=person(done.person), day=words.day(done.due_on))


def _named(facts: Data, its_words: Mapping[str, str], words: Words) -> str:
    """A duty of which something was said, and of how many of its kind."""
    held, count = text_of(facts, "held_on"), facts.get("count", 1)
    duty = words.say(
        f"duty-{text_of(facts, 'name')}",
        title=own(text_of(facts, "title"), NAME),
        ref="",
        sum="",
        date=words.day(date.fromisoformat(held)) if held else "",
        **own_words(its_words),
    )
    return capital(duty if count == 1 else words.say("duty-said-count", duty=duty, count=count))


def _undo(done: str, words: Words) -> Block:
    label = words.say("button-duty-undo")
    made = button("duty.undo", label, done)
    return asking_first(made, words.say("duty-undo-title"), words.say("duty-undo-sure"), label, words.say("close-form"))


def choosing_duty(lines: Sequence[DutyLine], words: Words) -> Block:
    """Of which duty, what became of it, and a few words."""
    if not lines:
        said = rich(paragraph(words.say("duty-none-to-say")))
        return form.modal("duty.none", words.say("title-duty-done"), [said], close=words.say("close-page"))
    return _asking([_which(lines, words, entered="")], "", words)


def saying(line: DutyLine, words: Words) -> Block:
    """The form that asks what became of one duty; where more of its kind were missed, of all of them or of one."""
    about = [rich(paragraph(_in_body(line, words)))]
    if line.earlier:
        about.append(_which([line], words, entered=f"{_value(line.owed)}{ALIKE}"))
    return _asking(about, _value(line.owed), words, choice=line.owed.name not in ALWAYS_NEEDED)


def _which(lines: Sequence[DutyLine], words: Words, *, entered: str) -> Block:
    """All that were missed of one kind together, then each."""
    choices: list[tuple[str, str]] = []
    for line in lines:
        if line.earlier:
            said = words.say(
                "duty-which-all", count=len(line.earlier) + 1, duty=_short(line, line.owed, words, day=False)
            )
            choices.append((f"{_value(line.owed)}{ALIKE}", said))
        choices += [(_value(one), _short(line, one, words)) for one in (line.owed, *reversed(line.earlier))]
    return form.chosen(Field(name="duty", label=words.say("duty-which")), choices, entered=entered)


def _value(one: Duty) -> str:
    return f"{one.body}:{one.key}"


def _asking(blocks: list[Block], about: str, words: Words, *, choice: bool = True) -> Block:
    """`choice`: it may not be needed any longer."""
    became = [(one, words.say(f"duty-became-{one}"), "") for one in BECAME]
    asked = form.picked(Field(name="became", label=words.say("duty-became")), became, entered=BECAME[0])
    noted = form.typed(question("note", "duty-note", words, optional=True), lines=True, most=NOTE)
    return form.sheet("duty.done", "duty-done", [*blocks, *([asked] if choice else []), noted], words, about=about)


def _short(line: DutyLine, one: Duty, words: Words, *, day: bool = True) -> str:
    """A duty as a drop-down has room for it, its day first where only that tells it from others."""
    on = f"{words.day(one.on)}: " if day and one.has_day else ""
    return cut(f"{on}{capital(duty_name(one, words))} ({line.body.key})", LABEL)


def said_done(_brief: object, data: Data, words: Words) -> Message | None:
    """To whoever presides: somebody says that a duty is done; it can be taken back until it was."""
    ident, name = text_of(data, "done"), text_of(data, "name")
    if not ident or not name:
        return None
    its_words = data.get("words")
    said_so = {str(k): str(v) for k, v in its_words.items()} if isinstance(its_words, Mapping) else {}
    due_on = date.fromisoformat(text_of(data, "due_on"))
    facts = {
        "duty": _named(data, said_so, words),
        "who": person(text_of(data, "person")),
        "day": words.day(due_on),
        "body": own(text_of(data, "body"), NAME),
    }
    key = "duty-said" if data.get("needed", True) else "duty-dropped-said"
    said = [words.say(f"{key}-undated" if due_on == date.max else key, **facts)]
    if noted := text_of(data, "note"):
        said.append(words.say("duty-said-note", note=own_lines(noted, NOTE, "")))
    if data.get("undone"):
        return note([*said, words.say("duty-said-undone")])
    return note(said) if data.get("to_read") else note(said, actions("duty", _undo(ident, words)))
