"""Render the form that asks who in a list of members has a vote. Nothing in it is preset from the list."""

from __future__ import annotations

from math import ceil
from typing import TYPE_CHECKING, Any

from bot.services.imports.rosters import PAGE_LENGTH, Part
from bot.text import own
from bot.views.bodies.paging import Page
from bot.views.bodies.setup import number_step
from bot.views.components import form
from bot.views.components.blocks import LABEL, Block, actions, button

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.imports.rosters import Listed, Roster
    from bot.text import Words

ORGANISATIONS = "organisations"
_GROUP = 10
"""The most checkboxes that Slack shows in one field."""


def render_voters(draft: str, roster: Roster, words: Words, number: int = 0) -> Block:
    """Ask about the next people who have no answer or, given a page `number`, about everyone on that page."""
    count = ceil(len(roster.listed) / PAGE_LENGTH)
    if number:
        page = Page(number=min(number, count), count=count, is_short=False)
        people = roster.listed[(page.number - 1) * PAGE_LENGTH :][:PAGE_LENGTH]
    else:
        page = Page(number=count + 1 - ceil(len(roster.unanswered) / PAGE_LENGTH), count=count)
        people = roster.unanswered[:PAGE_LENGTH]
    blocks = [number_step("list", words, page=page)]
    if roster.organisations is not None:
        field = form.question(ORGANISATIONS, "list-organisations", words)
        blocks.append(form.typed(field, entered="\n".join(roster.organisations), lines=True))
    choices = [(person.key, _name(person, roster, words), _quote(person, words)) for person in people]
    chosen = {part: [person.key for person in people if person.part is part] for part in Part}
    # Each page has its own field names, because Slack keeps what was entered in a field of the same name.
    for start in range(0, len(choices), _GROUP):
        label = words.say("list-tick-voters.more" if start else "list-tick-voters")
        field = form.Field(name=f"{Part.VOTES}.{page.number}.{start}", label=label, optional=True)
        blocks.append(form.ticked(field, choices[start : start + _GROUP], entered=chosen[Part.VOTES]))
    for part, key in ((Part.MEMBER, "list-choose-members"), (Part.ATTENDS, "list-choose-attendees")):
        field = form.question(f"{part}.{page.number}", key, words, optional=True)
        blocks.append(form.several(field, [choice[:2] for choice in choices], entered=chosen[part]))
    blocks.append(actions("back", button("setup.to.people", words.say("button-setup-list"), draft)))
    title, submit, close = words.say("title-setup-list"), words.say("submit-setup"), words.say("close-setup")
    return form.modal("setup.list", title, blocks, submit=submit, close=close, about=draft)


def list_shown(view: Mapping[str, Any]) -> list[str]:
    """Return the keys of the people whom a submitted form asked about. There are none if it is another form."""
    fields = (block for block in view.get("blocks", ()) if block.get("block_id", "").startswith(f"{Part.VOTES}."))
    return [option["value"] for field in fields for option in field["element"]["options"]]


def _name(person: Listed, roster: Roster, words: Words) -> str:
    name = roster.names[person.people[0]] if len(person.people) == 1 else person.name
    return own(" – ".join(filter(None, (name or words.say("setup-list-vacant"), words.called(person.title)))), LABEL)


def _quote(person: Listed, words: Words) -> str:
    struck = words.say("list-struck-out") if person.is_struck else ""
    # The label has the name from Slack, which lacks any remark that the list put beside it.
    remark = person.name.partition("(")[2].removesuffix(")") if len(person.people) == 1 else ""
    text = " · ".join(filter(None, (struck, own(remark, LABEL), own(person.words, LABEL))))
    return text or words.say("list-row-number", row=str(person.row))
