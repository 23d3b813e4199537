"""One's calendar in Slack: what comes next, and the buttons to the private address for one's own calendar programme."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.parsing.links import PLACE_LIMIT
from bot.text import Words, linked, own, strong
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    asking_first,
    button,
    context,
    divider,
    header,
    message,
    paragraph,
    rich,
    section,
)
from bot.views.components.clock_fields import length
from bot.views.components.form import modal
from bot.views.duties.calendar_lines import called

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.reminders.calendar_entries import Entry
    from bot.services.reminders.calendars import CalendarBrief
    from storage.facts import Body

MAX_ENTRIES = 25
"""The entries that are listed; the others stand in the calendar programme."""
MAX_BODIES = 4
ALL = "all"
"""The value of a button that is about all of one's bodies."""


def calendar(brief: CalendarBrief, words: Words, *, site: str, first: str = "") -> Message:
    """What comes next, and the address. `site`: where Quorate is reached, if it is; `first`: what was just done."""
    shown = brief.entries[:MAX_ENTRIES]
    title = words.say("home-coming") if brief.here is None else own(brief.here.name, 100)
    lines = [first, *(_line(entry, brief, words) for entry in shown)]
    blocks = [*([rich(paragraph(first))] if first else []), header(title)]
    if shown:
        blocks.append(
            rich(
                {"type": "rich_text_list", "style": "bullet", "elements": [_bullet(one, brief, words) for one in shown]}
            )
        )
    else:
        lines.append(words.say("calendar-empty"))
        blocks.append(rich(paragraph(words.say("calendar-empty"))))
    if (left := len(brief.entries) - len(shown)) > 0:
        blocks.append(context(words.say("calendar-more", count=left)))
    if brief.calls is not None:
        label = words.say("button-dates")
        blocks.append(actions("dates", button("dates.show", label, brief.calls.id)))
    blocks += [divider(), *addresses(brief, words, site)]
    return message(lines, blocks, rest=words.say("cut-list"))


def _line(entry: Entry, brief: CalendarBrief, words: Words) -> str:
    return words.say("calendar-line", when=_when(entry, words), said=_said(entry, brief, words))


def _when(entry: Entry, words: Words) -> str:
    return words.deadline(entry.at, entry.zone) if entry.at is not None else words.due(entry.on) if entry.on else ""


def _said(entry: Entry, brief: CalendarBrief, words: Words) -> str:
    """What an entry is, of which body, and when notice of it was given."""
    said = called(entry, words)
    if brief.here is None and len(brief.bodies) > 1:
        said = words.say("feed-summary", body=own(entry.body.name, 100), said=said)
    if entry.lasts:
        said = words.say("calendar-lasts", said=said, length=length(entry.lasts, words))
    if entry.place:
        said = words.say("calendar-at", said=said, place=linked(own(entry.place, PLACE_LIMIT)))
    if entry.given is not None:
        said = words.say("calendar-given", said=said, day=words.past(entry.given))
    return said


def _bullet(entry: Entry, brief: CalendarBrief, words: Words) -> Block:
    """A moment by the reader's own clock, as Slack shows it; a whole day as it is."""
    said = words.say("calendar-line", when="\n", said=_said(entry, brief, words))
    before, _, after = said.partition("\n")
    token = words.say("date-token-short")
    if entry.at is None or not token:
        return paragraph(f"{before}{_when(entry, words)}{after}")
    when = {
        "type": "date",
        "timestamp": int(entry.at.timestamp()),
        "format": token,
        "fallback": _when(entry, words),
    }
    section = paragraph(after)
    return {**section, "elements": [*_text(before), when, *section["elements"]]}


def _text(text: str) -> list[Block]:
    return [{"type": "text", "text": text}] if text else []


def addresses(brief: CalendarBrief, words: Words, site: str) -> list[Block]:
    """What an address is for, and the buttons that make and stop each; where none can be made, what is to be set."""
    intro = words.say("feed-intro") if site else words.say("feed-no-site", setting="QUORATE_URL")
    blocks = [rich(paragraph(intro))]
    for name, what in _offered(brief, words):
        alive = ("" if name == ALL else name) in brief.alive
        row = [_render_make(name, words, anew=alive)] if site else []
        row += [button("feed.stop", words.say("button-feed-stop"), name)] if alive else []
        if row:
            blocks += [section(strong(what)), actions(f"feed.{name}", *(_label(made, what, words) for made in row))]
    return blocks


def _offered(brief: CalendarBrief, words: Words) -> list[tuple[str, str]]:
    bodies: Sequence[Body] = (brief.here,) if brief.here is not None else brief.bodies[:MAX_BODIES]
    return [(ALL, words.say("feed-mine")), *((body.id, own(body.name, 40)) for body in bodies)]


def _render_make(name: str, words: Words, *, anew: bool) -> Block:
    label = words.say("button-feed-again" if anew else "button-feed-make")
    make = button("feed.make", label, name)
    if not anew:
        return make
    return asking_first(
        make, words.say("feed-again-title"), words.say("feed-again-question"), label, words.say("close-form")
    )


def _label(made: Block, what: str, words: Words) -> Block:
    spoken = words.say("colon", label=made["text"]["text"], said=what)
    return made | button(made["action_id"], made["text"]["text"], made["value"], spoken)


def address(what: str, link: str, words: Words) -> Block:
    """The address itself, shown this once: only its digest is kept."""
    text = {"type": "rich_text_preformatted", "elements": [{"type": "text", "text": link}]}
    blocks = [
        section(strong(what)),
        rich(text),
        rich(paragraph(words.say("feed-how"))),
        context(words.say("feed-secret")),
    ]
    return modal("page.feed", words.say("title-feed"), blocks, close=words.say("close-page"))


def what_of(brief: CalendarBrief, body: str, words: Words) -> str:
    """What the calendar of a body, or of all of them, is called."""
    return next((own(one.name, 100) for one in brief.bodies if one.id == body), words.say("feed-mine"))
