"""A ruling from an earlier occasion of a matter: the notice that it still applies, and the form to change it."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import can_deputies_vote
from bot.rules.facts.record import Ruling
from bot.text import HOME_ZONE, body_words, own, own_lines, person
from bot.views.components import form, pages
from bot.views.components.blocks import Block, Message, actions, button, discreetly, paragraph, quote, rich, section
from bot.views.components.form import Field, question
from bot.views.components.message_data import Data, renders, text_of
from bot.views.components.rulers import name_directors
from bot.views.decisions.layout import Heading, compose

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.conflicts.changed_rulings import RulingToChange
    from bot.text import Words

TITLE_LIMIT, TEXT_LIMIT = 150, 500
MAX_ITEMS = 16
_LABELS = {
    Ruling.TAKE_PART: "button-take-part",
    Ruling.SPEAK: "button-speak",
    Ruling.WITHDRAW: "button-withdraw-member",
    Ruling.SEND_ALTERNATE: "ruling-let-alternate",
}


@renders("earlier-ruling")
def render_notice(_brief: object, data: Data, words: Words) -> Message | None:
    """Render the notice for the member, or for the person who can change the ruling."""
    ruled_at, successor, committee_words = text_of(data, "ruled_at"), text_of(data, "successor"), data.get("words")
    if not ruled_at:
        return None
    facts = {
        **body_words(None),
        **(committee_words if isinstance(committee_words, dict) else {}),
        "member": person(text_of(data, "person"), words.say("somebody")),
        "who": person(text_of(data, "by"), words.say("somebody")),
        "successor": person(successor, words.say("somebody")),
        "date": words.past(datetime.fromisoformat(ruled_at), text_of(data, "zone") or HOME_ZONE),
    }
    if data.get("directors") is True and data.get("by") != data.get("person"):
        facts["who"] = name_directors(str(facts["who"]), words)
    reader = "own" if data.get("own") is True else "successor" if successor else "member"
    heading, title = words.say(f"earlier-ruling-{reader}.heading", **facts), own(text_of(data, "title"), TITLE_LIMIT)
    lines = [words.say(f"earlier-ruling-{reader}", **facts)]
    if reader != "successor" and (recorder := text_of(data, "entered_by")):
        lines = [words.say(f"interest-account.earlier-{reader}", **{**facts, "who": person(recorder)})]
    if text_of(data, "ruling") == Ruling.SEND_ALTERNATE and not successor:
        lines.append(words.say("earlier-ruling-alternate", **facts))
    items = data.get("items")
    if isinstance(items, list) and len(items) > 1:
        notice = _compose_list(Heading(heading), lines, items, words, can_change=reader == "member")
    else:
        row = [change_button(text_of(data, "conflict") or "-", words)] if reader == "member" else []
        notice = compose(Heading(heading), title, *lines, *row)
    return discreetly(notice, heading) if data.get("confidential") else notice


def _compose_list(heading: Heading, lines: list[str], items: list[Data], words: Words, *, can_change: bool) -> Message:
    """Each item has its own button, because changing the ruling on one part leaves the others as they are."""
    subject = words.say("shared-ruling-items", count=len(items))
    titles = {
        text_of(item, "conflict"): words.called(own(text_of(item, "title"), TITLE_LIMIT)) for item in items[:MAX_ITEMS]
    }
    more = words.say("shared-ruling-items.more", count=len(items) - MAX_ITEMS) if len(items) > MAX_ITEMS else ""
    notice = compose(heading, subject, *lines, *titles.values(), more)
    if not can_change:
        return notice
    label = words.say("title-change-ruling")
    rows = [section(title, accessory=button("ruling.change", label, entry)) for entry, title in titles.items()]
    return Message(notice.text, compose(heading, subject, *lines, *rows, more).blocks)


def change_button(conflict: str, words: Words) -> Block:
    return actions("change-ruling", button("ruling.change", words.say("title-change-ruling"), conflict))


def list_change_buttons(names: Mapping[str, str], words: Words) -> list[Block]:
    """Return a button for each ruling, given the member's name by its ID. If there are several, each says whose."""
    label = words.say("title-change-ruling")
    return [
        button("ruling.change", words.say("colon", label=label, said=name) if len(names) > 1 else label, conflict)
        for conflict, name in names.items()
    ]


def render_form(current: RulingToChange | None, words: Words, *, is_for_part: bool = False) -> Block:
    """Render the form for changing the ruling on a member's interest, or say that there is none to change."""
    if current is None or (is_for_part and not current.parts):
        return pages.page(words, "change-ruling", [words.say("change-ruling-none")])
    own_words = body_words(current.terms)
    may_send = current.is_member and can_deputies_vote(current.terms)
    choices = [
        (ruling.value, words.say(key, **own_words), "")
        for ruling, key in _LABELS.items()
        if (is_for_part or ruling is not current.ruling) and (may_send or ruling is not Ruling.SEND_ALTERNATE)
    ]
    ruling = words.say(f"declared-{current.ruling}", **own_words)
    intro = words.say("change-ruling-intro", member=person(current.person), ruling=ruling)
    nature = [quote(own_lines(current.nature, TEXT_LIMIT))] if current.nature else []
    blocks = [
        rich(paragraph(own(current.title, TITLE_LIMIT), bold=True), paragraph(intro), *nature),
        form.picked(Field(name="ruling", label=words.say("change-ruling-which")), choices),
        form.typed(question("reason", "change-ruling-reason", words), lines=True, most=TEXT_LIMIT),
    ]
    if is_for_part:
        field = Field(name="part", label=words.say("ruling-for-part.which"), hint=words.say("ruling-for-part.hint"))
        blocks.insert(1, form.chosen(field, ((entry, own(name, TITLE_LIMIT)) for entry, name in current.parts)))
    return form.sheet("ruling.change", "change-ruling", blocks, words, about=current.conflict)
