"""The agenda as it is sent, and what those who set it are asked."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.rules.parsing.links import PAPERS_LIMIT
from bot.text import Words, linked, own, own_lines, person
from bot.views.components.blocks import (
    Message,
    actions,
    bullets,
    button,
    header,
    message,
    note,
    paragraph,
    rich,
    top_text,
)
from bot.views.components.message_data import text_of
from bot.views.meetings.declarations import asked_to_declare
from bot.views.meetings.items import item_now, item_stands, item_title, with_guests
from bot.views.meetings.meeting import before, heading, named
from bot.views.meetings.papers import papers_lines
from bot.views.meetings.recalled import recalled
from bot.views.meetings.who_is_there import who

if TYPE_CHECKING:
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief

Data = Mapping[str, object]
WORDS = 900
MAX_LATE_ITEMS = 10
"""Late items in one message."""


def agenda(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """To the channel: the agenda as it was set, with its papers."""
    lead = words.say("agenda-set", **named(brief, words))
    lead = " ".join([lead, *papers_lines(brief, words)])
    items = [one for one in brief.items if one.item.state not in ("proposed", "not-taken")]
    shown = [agenda_line(one, brief, words) for one in items]
    blocks = [
        header(heading(brief, words)),
        rich(paragraph(lead)),
        rich(bullets(shown, numbered=True)),
        *recalled(brief, words),
        *asked_to_declare(brief, words),
        *before(brief, words),
    ]
    return message([lead, *shown], blocks, rest=words.say("cut-agenda"))


def agenda_line(one: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """An item with who brought it, what it is about, its papers, and whether it came late."""
    said = item_stands(one, brief, words)
    if one.item.words:
        said = words.say("dash", first=said, second=own(one.item.words, WORDS).removesuffix("."))
    said = with_guests(said, one, brief, words)
    if one.item.late:
        said = words.say("item-and", first=said, second=words.say("item-late", who=who(brief, one.item.proposed_by)))
    return f"{said}\n{_papers(one, words)}" if one.item.papers else said


def _papers(one: ItemBrief, words: Words) -> str:
    return words.say("item-papers", papers=linked(own_lines(one.item.papers, PAPERS_LIMIT)))


def details(one: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """What an agenda says of an item below its title, a line each."""
    said = [own(one.item.words, WORDS)] if one.item.words else []
    if one.item.papers:
        said.append(_papers(one, words))
    if one.invited:
        said.append(words.say("item-invited", names=words.listing([who(brief, guest) for guest in one.invited])))
    return [*said, words.say("item-late", who=who(brief, one.item.proposed_by))] if one.item.late else said


def agenda_asked(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """To those who set the agenda: their agreement is needed, or the item came late."""
    late = next((one for one in brief.items if one.item.id == text_of(data, "item")), None)
    if late is None and (first := text_of(data, "after")):
        return _asked_since(brief, first, words)
    cited = words.cited(brief.terms.meetings.agenda.clause)
    lines = [
        words.say("agenda-asked", cited=cited, **named(brief, words)) if late is None else _came(late, brief, words)
    ]
    if late is not None and late.item.state != "proposed":
        return note([*lines, item_now(late.item, brief, words)])
    if brief.reader is not None and not brief.reader.sets_agenda:
        return note([*lines, words.say("agenda-agreed-by-you")])
    row = [
        button("agenda.agree", words.say("button-agree-agenda"), brief.meeting.id),
        button("agenda.show", words.say("button-agenda"), brief.meeting.id),
    ]
    if late is not None:
        row.append(button("agenda.leave-out", words.say("button-leave-out"), late.item.id))
    return note(lines, actions("agenda", *row))


def _came(late: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Who has brought a late item, and what that asks of those who set the agenda."""
    facts = {"item": item_title(late, words), "who": person(late.item.proposed_by), **named(brief, words)}
    return words.say("agenda-asked-late", cited=words.cited(brief.terms.meetings.agenda.clause), **facts)


def _asked_since(brief: MeetingBrief, first: str, words: Words) -> Message:
    """The late items that came after one, in a single message: each with its own answer, then one for them all."""
    place = next((one.item.place for one in brief.items if one.item.id == first), 0)
    came = [one for one in brief.items if one.item.late and one.item.place > place]
    waiting = [one for one in came if one.item.state == "proposed"]
    if not waiting:
        states = [item_now(one.item, brief, words) for one in came]
        return note(
            [f"{item_title(one, words)}. {now}" for one, now in zip(came[:MAX_LATE_ITEMS], states, strict=False)]
        )
    said = [_came(one, brief, words) for one in waiting[:MAX_LATE_ITEMS]]
    blocks = []
    for one, line in zip(waiting, said, strict=False):
        leave_out = button("agenda.leave-out", words.say("button-leave-out"), one.item.id)
        blocks += [rich(paragraph(line)), actions(f"agenda-{one.item.id}", leave_out)]
    rest = [rich(paragraph(words.say("cut-agenda")))] if len(waiting) > MAX_LATE_ITEMS else []
    agree = button("agenda.agree", words.say("button-agree-agenda"), brief.meeting.id)
    show = button("agenda.show", words.say("button-agenda"), brief.meeting.id)
    return Message(top_text(said), [*blocks, *rest, actions("agenda", agree, show)])


def item_left_out(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """To whoever brought an item: it is not on this agenda."""
    one = next((one for one in brief.items if one.item.id == text_of(data, "item")), None)
    if one is None:
        return None
    return note([words.say("item-left-out", item=item_title(one, words), **named(brief, words))])
