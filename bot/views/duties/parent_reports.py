"""Reports to the parent committee: the form, the message to its secretary, and the outcome."""

from datetime import datetime

from bot.services.duties.parent_reports import SendingBrief, WentUp
from bot.text import Words, own, own_lines, stress, strong
from bot.views.components import form, pages
from bot.views.components.blocks import Block, Message, message, paragraph, quote, rich, section
from bot.views.components.form import Field, question
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.decisions.funding import describe_coverage, facts_of
from bot.views.decisions.log import entry
from bot.views.duties.tasks import duty_line, duty_name

TITLE, TEXT, NAME, OWN = 150, 1500, 100, 600
ASKS = ("approve", "note", "nothing")
NO_DUTY = "-"
"""The form value for a report that does not fulfil any task."""


def sending(brief: SendingBrief, words: Words) -> Block:
    """Render the form for a report to the parent committee: its title, text and what the parent should do."""
    if brief.refusal is not None or brief.to is None:
        reason = words.reason(brief.refusal, None) if brief.refusal is not None else words.say("report-no-parent")
        return pages.page(words, "report", [reason])
    to, duty = own(brief.to.name, NAME), brief.chosen
    blocks: list[Block] = [
        rich(paragraph(words.say("report-intro" if brief.to.here else "report-intro-outside", to=to)))
    ]
    if duty is not None:
        blocks.append(rich(paragraph(duty_line(duty, words, late=False))))
    elif brief.owed:
        duties = [(owed.key, f"{duty_name(owed, words)}, {words.past(owed.on)}") for owed in brief.owed]
        waits = [(NO_DUTY, words.say("report-no-duty")), *duties]
        blocks.append(form.chosen(Field(name="duty", label=words.say("report-duty")), waits, entered=NO_DUTY))
    title = own(duty.title, TITLE) if duty is not None and duty.title else ""
    blocks.append(form.typed(question("title", "report-title", words), entered=title, most=TITLE))
    last = {name: (getattr(brief.last, name) or "") if brief.last else "" for name in ("attention", "concern")}
    blocks.append(form.typed(question("words", "report-words", words, optional=True), lines=True, most=TEXT))
    for name, entered in last.items():
        field = question(name, f"report-{name}", words, optional=True)
        blocks.append(form.typed(field, entered=entered, lines=True, most=OWN))
    choices = [(name, words.say(f"report-asks-{name}"), "") for name in ASKS]
    wanted = duty.asks if duty is not None else "note"
    blocks.append(form.picked(Field(name="asks", label=words.say("report-asks")), choices, entered=wanted))
    about = f"{brief.body.id}:{duty.key if duty is not None else ''}"
    return form.sheet("report.up", "report", blocks, words, about=about)


def known(brief: SendingBrief, words: Words) -> str:
    """Return the text that Quorate adds to a report: decisions since the last one, and budget balances."""
    lines = [entry(line, words) for line in brief.decided]
    lines += [words.say("budget-sum", **facts_of(budget, words)) for budget in brief.budgets]
    lines += describe_coverage(brief.budgets, words)
    # A text input would show bold markers literally.
    return "\n".join(line.replace("*", "") for line in lines)


def went(answer: WentUp, words: Words) -> Block:
    """Render the page confirming where a report went. For a parent outside Quorate, give the text to send."""
    to = own(answer.to, NAME)
    if answer.here:
        agenda = (
            words.say("report-on-agenda", date=words.due(datetime.fromisoformat(answer.held_at), answer.zone))
            if answer.held_at
            else ""
        )
        return pages.page(words, "report", [words.say("report-went", to=to), agenda or words.say("report-on-next")])
    who = own(answer.email, NAME) if answer.email else to
    lines = [
        words.say("report-by-hand", who=who),
        stress(own(answer.title, TITLE)),
        own_lines(answer.words, TEXT),
    ]
    return pages.page(words, "report", lines)


@renders("report-came")
def came(_brief: object, data: Data, words: Words) -> Message | None:
    """Tell the parent committee's secretary about a report, what it asks for and which agenda it is on."""
    if not text_of(data, "title"):
        return None
    lead = words.say(f"report-came-{text_of(data, 'asks')}", committee=own(text_of(data, "from"), NAME))
    title, text, agenda = own(text_of(data, "title"), TITLE), own_lines(text_of(data, "text"), TEXT), ""
    if text_of(data, "asks") != "nothing":
        held = text_of(data, "held_at")
        date = words.due(datetime.fromisoformat(held), text_of(data, "zone")) if held else ""
        agenda = words.say("report-on-agenda", date=date) if held else words.say("report-on-next")
    blocks = [section(strong(title), lead, agenda), *([rich(quote(text))] if text else [])]
    return message([words.say("colon", label=lead, said=title), agenda, text], blocks)


@renders("report-answered")
def answered(_brief: object, data: Data, words: Words) -> Message | None:
    """Tell a report's senders what the parent committee decided, quoting its minutes."""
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
