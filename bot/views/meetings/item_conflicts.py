"""Conflicts on agenda items: the form, the question to whoever presides, and the ruling."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import TYPE_CHECKING

from bot.text import HOME_ZONE, Words, own, own_lines, person
from bot.views.components import fields, form, pages
from bot.views.components.blocks import Block, Message, message, note, paragraph, quote, rich
from bot.views.components.form import Field, question
from bot.views.components.message_data import text_of
from bot.views.decisions import buttons
from bot.views.decisions.open_votes import add_offers, render_own_ruling, render_question

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.conflicts.items_ahead import ItemToDeclareOn
    from bot.services.interests.open_votes import OpenVote

Data = Mapping[str, object]
KINDS = ("financial", "professional", "personal", "indirect")
NATURE, TITLE = 500, 100
RULINGS = (
    ("item.rule.take-part", "button-take-part"),
    ("item.rule.speak", "button-speak"),
    ("item.rule.withdraw", "button-withdraw-member"),
)
SEND_ALTERNATE = ("item.rule.send-alternate", "button-send-alternate")


def declaring(items: Sequence[ItemToDeclareOn], words: Words, votes: Sequence[OpenVote] = ()) -> Block:
    """Render the form for an interest in an agenda item. It also asks about open `votes` between meetings."""
    if not items:
        return add_offers(pages.page(words, "item-none", [words.say("item-none")]), votes, words)
    remote_votes = [vote for vote in votes if not vote.at_meeting]
    bodies = dict.fromkeys(one.body for one in items)
    choices = [(one.item, _option(one, words, body=one.body if len(bodies) > 1 else "")) for one in items]
    taken = next((one.item for one in items if one.now), "")
    kinds = [(kind, words.say(f"conflict-kind-{kind}"), words.say(f"conflict-kind-{kind}.gloss")) for kind in KINDS]
    nature = question("nature", "conflict-nature", words)
    own_ruling = any(one.own_ruling for one in items)
    intro = "item-conflict-intro-own" if own_ruling else "item-conflict-intro"
    return form.sheet(
        "item.declare",
        "item-conflict",
        [
            *([rich(paragraph(own(items[0].body, TITLE), bold=True))] if len(bodies) == 1 and items[0].body else []),
            rich(paragraph(words.say(intro))),
            form.chosen(Field(name="item", label=words.say("item-which")), choices, entered=taken),
            *render_question(remote_votes, words),
            form.picked(Field(name="kind", label=words.say("conflict-kind")), kinds),
            form.typed(nature, lines=True, most=NATURE),
            *([fields.own_ruling(words)] if own_ruling else render_own_ruling(remote_votes, words)),
        ],
        words,
    )


def ruling_asked(_brief: object, data: Data, words: Words) -> Message:
    """To whoever presides: who declared what on which item, and the rulings as buttons."""
    facts = {**_facts(data, words), "who": _person(data, "person", words), "seat": own(text_of(data, "seat"), TITLE)}
    asked = words.say("item-ruling-asked", **facts)
    label = words.say("ruling-kind", kind=words.say(f"kind-{text_of(data, 'kind') or 'indirect'}"))
    nature = own_lines(text_of(data, "nature"), NATURE)
    ruling = text_of(data, "ruling")
    after = words.say("item-ruling-please")
    if ruling:
        after = words.say("item-ruling-done", ruling=words.say(f"ruling-{ruling}", **_own_words(data)))
    shown = rich(paragraph(f"{asked}\n{label}\n"), quote(nature), paragraph(after))
    rulings = (*RULINGS, SEND_ALTERNATE) if data.get("alternates") is True else RULINGS
    row = buttons.answer(words, "ruling", text_of(data, "conflict") or "-", *rulings, **_own_words(data))
    return message([asked, f"{label} {nature}", after], [shown, row])


def ruled(_brief: object, data: Data, words: Words) -> Message | None:
    """To the member who declared: what the ruling is."""
    ruling = text_of(data, "ruling")
    if not ruling:
        return None
    facts = {**_facts(data, words), **_own_words(data), "who": _person(data, "by", words)}
    counts = {"take-part": [], "send-alternate": [words.say("ruled-no-count-yet")]}
    return note([words.say(f"item-ruled-{ruling}", **facts), *counts.get(ruling, [words.say("ruled-no-count")])])


def _option(one: ItemToDeclareOn, words: Words, *, body: str) -> str:
    title = own(one.title, 40)
    if one.ratifies:
        title = words.say("item-ratification", decision=title)
    day = words.date(one.held_at, one.zone)
    held = words.say("meeting-heading", body=own(body, 20), date=day) if body else day
    return words.say("item-option", title=title, date=held)


def _facts(data: Data, words: Words) -> dict[str, object]:
    held = text_of(data, "held_at")
    zone = text_of(data, "zone") or HOME_ZONE
    return {
        "title": own(text_of(data, "title"), TITLE),
        "date": words.date(datetime.fromisoformat(held), zone) if held else words.say("no-deadline"),
        "cited": words.cited(text_of(data, "clause")),
    }


def _own_words(data: Data) -> dict[str, object]:
    said = data.get("words")
    return {"alternate": "alternate", "chair": "chair"} | (dict(said) if isinstance(said, Mapping) else {})


def _person(data: Data, name: str, words: Words) -> str:
    return person(text_of(data, name), words.say("somebody"))
