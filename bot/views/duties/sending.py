"""Reports to the parent committee: the form, the message to its secretary, and the outcome."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import TYPE_CHECKING

from bot.text import Words, own, own_lines, stress, strong
from bot.views.components import form, pages
from bot.views.components.blocks import Block, Message, message, paragraph, quote, rich, section
from bot.views.components.form import Field, question
from bot.views.components.message_data import text_of
from bot.views.decisions.funding import describe_coverage, facts_of
from bot.views.decisions.register import entry
from bot.views.duties.naming import duty_line, duty_name

if TYPE_CHECKING:
    from bot.services.duties.duty import Duty
    from bot.services.duties.sending_up import SendingBrief, WentUp

Data = Mapping[str, object]
TITLE, TEXT, NAME, OWN = 150, 1500, 100, 600
ASKS = ("approve", "note", "nothing")
NO_DUTY = "-"
"""What goes up without having been owed."""


def sending(brief: SendingBrief, words: Words) -> Block:
    """What it is, its text or a link, and what the body above is asked to do with it."""
    if brief.refusal is not None or brief.to is None:
        said = words.reason(brief.refusal, None) if brief.refusal is not None else words.say("report-no-parent")
        return pages.page(words, "report", [said])
    to, one = own(brief.to.name, NAME), brief.chosen
    asked: list[Block] = [
        rich(paragraph(words.say("report-intro" if brief.to.here else "report-intro-outside", to=to)))
    ]
    if one is not None:
        asked.append(rich(paragraph(duty_line(one, words, late=False))))
    elif brief.owed:
        duties = [(one.key, _called(one, words)) for one in brief.owed]
        waits = [(NO_DUTY, words.say("report-no-duty")), *duties]
        asked.append(form.chosen(Field(name="duty", label=words.say("report-duty")), waits, entered=NO_DUTY))
    called = own(one.title, TITLE) if one is not None and one.title else ""
    asked.append(form.typed(question("title", "report-title", words), entered=called, most=TITLE))
    last = {name: (getattr(brief.last, name) or "") if brief.last else "" for name in ("attention", "concern")}
    asked.append(form.typed(question("words", "report-words", words, optional=True), lines=True, most=TEXT))
    for name, entered in last.items():
        field = question(name, f"report-{name}", words, optional=True)
        asked.append(form.typed(field, entered=entered, lines=True, most=OWN))
    choices = [(name, words.say(f"report-asks-{name}"), "") for name in ASKS]
    wanted = one.asks if one is not None else "note"
    asked.append(form.picked(Field(name="asks", label=words.say("report-asks")), choices, entered=wanted))
    about = f"{brief.body.id}:{one.key if one is not None else ''}"
    return form.sheet("report.up", "report", asked, words, about=about)


def known(brief: SendingBrief, words: Words) -> str:
    """What the program adds to somebody's words: decisions since the last report, and what is left of each budget."""
    said = [entry(line, words) for line in brief.decided]
    said += [words.say("budget-sum", **facts_of(one, words)) for one in brief.budgets]
    said += describe_coverage(brief.budgets, words)
    return "\n".join(_plain(line) for line in said)


def _called(one: Duty, words: Words) -> str:
    return f"{duty_name(one, words)}, {words.past(one.on)}"


def _plain(text: str) -> str:
    """Without what makes words stand out in a message: a field to type in shows the signs themselves."""
    return text.replace("*", "")


def went(answer: WentUp, words: Words) -> Block:
    """Where it is now; for a body outside, the text to send and to whom."""
    to = own(answer.to, NAME)
    if answer.here:
        on = words.say("report-on-agenda", date=_date(answer.held_at, answer.zone, words)) if answer.held_at else ""
        return pages.page(words, "report", [words.say("report-went", to=to), on or words.say("report-on-next")])
    who = own(answer.email, NAME) if answer.email else to
    said = [
        words.say("report-by-hand", who=who),
        stress(own(answer.title, TITLE)),
        own_lines(answer.words, TEXT),
    ]
    return pages.page(words, "report", said)


def came(_brief: object, data: Data, words: Words) -> Message | None:
    """To the secretariat of the body above: what came, what is asked, and on which agenda it stands."""
    if not text_of(data, "title"):
        return None
    lead = words.say(f"report-came-{text_of(data, 'asks')}", committee=own(text_of(data, "from"), NAME))
    title, text, agenda = own(text_of(data, "title"), TITLE), own_lines(text_of(data, "text"), TEXT), ""
    if text_of(data, "asks") != "nothing":
        held = text_of(data, "held_at")
        date = _date(held, text_of(data, "zone"), words) if held else ""
        agenda = words.say("report-on-agenda", date=date) if held else words.say("report-on-next")
    blocks = [section(strong(title), lead, agenda), *([rich(quote(text))] if text else [])]
    return message([words.say("colon", label=lead, said=title), agenda, text], blocks)


def answered(_brief: object, data: Data, words: Words) -> Message | None:
    """To those who sent it: what the body above made of it, with the words of its minutes."""
    if not text_of(data, "became"):
        return None
    day = words.past(datetime.fromisoformat(text_of(data, "held_at")), text_of(data, "zone"))
    lead = words.say(f"report-became-{text_of(data, 'became')}", by=own(text_of(data, "by"), NAME), date=day)
    title = own(text_of(data, "title"), TITLE)
    text, blocks = [words.say("colon", label=lead, said=title)], [section(strong(title), lead)]
    for name in ("decided", "note"):
        if quoted := own_lines(text_of(data, name), TEXT):
            text.append(words.say("colon", label=words.say(f"report-label-{name}"), said=quoted))
            blocks.append(rich(paragraph(words.say(f"report-label-{name}"), bold=True), quote(quoted)))
    return message(text, blocks)


def _date(moment: str, zone: str, words: Words) -> str:
    return words.due(datetime.fromisoformat(moment), zone)


MESSAGES = {"report-came": came, "report-answered": answered}
