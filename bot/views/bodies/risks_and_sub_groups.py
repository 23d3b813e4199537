"""Render the pages, forms and messages for risks, matters for attention and sub-groups."""

from datetime import date

from bot.services.bodies.risks import MattersBrief
from bot.services.bodies.sub_groups import SubGroupsBrief
from bot.text import Words, own, person, strong
from bot.views.components import form
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    asking_first,
    button,
    context,
    message,
    section,
)
from bot.views.components.form import Field, question
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.meetings.items import mark_line
from storage.facts.matters import SubGroup

TITLE, NOTE, NAME, EACH = 150, 500, 100, 20
CALLS = ("risk", "attention")
NO_ITEM = "-"


def matters(brief: MattersBrief, words: Words) -> Block:
    """List the open risks and issues, each with a button for those who may close it."""
    intro = words.say("matters-intro" if brief.marks else "matters-none", body=own(brief.body.name, NAME))
    blocks = [context(intro) if brief.marks else section(intro)]
    for mark in brief.marks[:EACH]:
        close = button("matter.close", words.say("button-matter-close"), mark.id) if brief.may_close else None
        blocks.append(section(mark_line(mark, brief.zone, words), accessory=close))
    blocks.append(actions("new", button("matter.mark", words.say("button-matter-mark"), brief.body.id)))
    return form.modal("page.matters", words.say("title-matters"), blocks, close=words.say("close-page"))


def marking(brief: MattersBrief, words: Words) -> Block:
    """Render the form that raises a risk or matter for attention: its type, item or title, and who it is for."""
    calls = [(name, words.say(f"matter-calls-{name}"), "") for name in CALLS]
    fields = [form.picked(Field(name="calls", label=words.say("matter-calls")), calls, entered=CALLS[0])]
    if brief.items:
        items = [
            (NO_ITEM, words.say("matter-no-item")),
            *((item.id, words.called(own(item.title, 70))) for item in brief.items),
        ]
        fields.append(form.chosen(Field(name="item", label=words.say("matter-item")), items, entered=NO_ITEM))
    fields += [
        form.typed(question("title", "matter-title", words, optional=True), most=TITLE),
        form.somebody(question("person", "matter-person", words, optional=True)),
        form.typed(question("whom", "matter-whom", words, optional=True), most=NAME),
    ]
    return form.sheet("matter.mark", "matter", fields, words, about=brief.body.id)


def closing(mark: str, words: Words) -> Block:
    """Render the form that closes a risk or matter for attention, with an optional note."""
    field = form.typed(question("note", "matter-note", words, optional=True), lines=True, most=NOTE)
    return form.sheet("matter.close", "matter-close", [field], words, about=mark)


@renders("matter-marked")
def marked(_brief: object, data: Data, words: Words) -> Message | None:
    """Tell someone that a risk or issue needs their attention."""
    calls = text_of(data, "calls")
    if not calls:
        return None
    lead = words.say(f"matter-told-{calls}", by=person(text_of(data, "by")))
    title, committee = own(text_of(data, "title"), TITLE), own(text_of(data, "body"), NAME)
    lines = [lead, "" if data.get("confidential") else title, committee]
    return message(lines, [section(lead), section(strong(title))], footer=committee)


def groups(brief: SubGroupsBrief, words: Words) -> Block:
    """List the sub-groups, each with its purpose, members and last day."""
    committee = words.called(own(brief.body.name, NAME))
    blocks = [context(committee) if brief.groups else section(words.say("groups-none", body=committee))]
    for group in brief.groups[:EACH]:
        blocks.append(_render_group(group, words))
        if brief.may_keep:
            blocks.append(actions(f"group.{group.id}", *group_buttons(group.id, words)))
    if brief.may_keep:
        blocks.append(actions("new", button("group.new", words.say("button-group-new"), brief.body.id)))
    return form.modal(
        "page.groups", words.say("title-groups"), blocks, close=words.say("close-page"), about=brief.body.id
    )


def _render_group(group: SubGroup, words: Words) -> Block:
    members = words.listing(map(person, group.people)) if group.people else words.say("group-nobody")
    details = words.say("group-line", who=members, day=words.due(date.fromisoformat(group.ends_on)))
    return section(strong(own(group.name, NAME)), own(group.purpose, NOTE), details)


def group_buttons(group: str, words: Words) -> list[Block]:
    """Return the buttons that change or end a sub-group. Ending it asks for confirmation."""
    label = words.say("button-group-end")
    end = button("group.end", label, group)
    confirmed_end = asking_first(
        end, words.say("group-end-title"), words.say("group-end-sure"), label, words.say("close-form")
    )
    return [button("group.change", words.say("button-group-change"), group), confirmed_end]


def keeping(brief: SubGroupsBrief, words: Words) -> Block:
    """Render the form that creates or edits a sub-group: its name, purpose, members and last day."""
    group = brief.chosen
    purpose = group.purpose if group else ""
    fields = [
        form.typed(question("name", "group-name", words), entered=group.name if group else "", most=NAME),
        form.typed(question("purpose", "group-purpose", words), entered=purpose, lines=True, most=NOTE),
        form.somebodies(
            question("people", "group-people", words, optional=True), entered=group.people if group else ()
        ),
        form.day(question("ends_on", "group-ends", words), entered=group.ends_on if group else ""),
    ]
    return form.sheet("group.keep", "group", fields, words, about=f"{brief.body.id}:{group.id if group else ''}")
