"""A user's calendar in Slack: upcoming entries, and buttons to manage their private calendar links."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.parsing.links import PLACE_LIMIT
from bot.text import Words, linked, own, strong
from bot.views.bodies.paused import ALL_COMMITTEES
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
"""The most entries listed in Slack. The rest appear only in the calendar feed."""
MAX_BODIES = 4
ALL = ALL_COMMITTEES
"""The value of a button that applies to all of the reader's committees."""


def calendar(brief: CalendarBrief, words: Words, *, site: str, first: str = "") -> Message:
    """Render the reader's upcoming calendar entries, and the buttons for their calendar links.

    `site` is Quorate's public URL, if it has one. `first` confirms an action just taken.
    """
    shown = brief.entries[:MAX_ENTRIES]
    title = words.say("home-coming") if brief.here is None else own(brief.here.name, 100)
    lines = [first, *(_format_line(entry, brief, words) for entry in shown)]
    blocks = [*([rich(paragraph(first))] if first else []), header(title)]
    if shown:
        blocks.append(
            rich(
                {
                    "type": "rich_text_list",
                    "style": "bullet",
                    "elements": [_render_bullet(item, brief, words) for item in shown],
                }
            )
        )
    else:
        lines.append(words.say("calendar-empty"))
        blocks.append(rich(paragraph(words.say("calendar-empty"))))
    if (omitted := len(brief.entries) - len(shown)) > 0:
        blocks.append(context(words.say("calendar-more", count=omitted)))
    if brief.calls is not None:
        label = words.say("button-dates")
        blocks.append(actions("dates", button("dates.show", label, brief.calls.id)))
    blocks += [divider(), *addresses(brief, words, site)]
    return message(lines, blocks, rest=words.say("cut-list"))


def _format_line(entry: Entry, brief: CalendarBrief, words: Words) -> str:
    return words.say("calendar-line", when=_format_when(entry, words), said=_describe_entry(entry, brief, words))


def _format_when(entry: Entry, words: Words) -> str:
    return words.deadline(entry.at, entry.zone) if entry.at is not None else words.due(entry.on) if entry.on else ""


def _describe_entry(entry: Entry, brief: CalendarBrief, words: Words) -> str:
    """Describe an entry with its committee, length, place and the date on which notice was given."""
    text = called(entry, words)
    if brief.here is None and len(brief.bodies) > 1:
        text = words.say("feed-summary", body=own(entry.body.name, 100), said=text)
    if entry.lasts:
        text = words.say("calendar-lasts", said=text, length=length(entry.lasts, words))
    if entry.place:
        text = words.say("calendar-at", said=text, place=linked(own(entry.place, PLACE_LIMIT)))
    if entry.given is not None:
        text = words.say("calendar-given", said=text, day=words.past(entry.given))
    return text


def _render_bullet(entry: Entry, brief: CalendarBrief, words: Words) -> Block:
    """Render an entry as a list item. Slack shows a time in the reader's zone; an all-day entry is plain text."""
    line = words.say("calendar-line", when="\n", said=_describe_entry(entry, brief, words))
    before, _, after = line.partition("\n")
    token = words.say("date-token-short")
    if entry.at is None or not token:
        return paragraph(f"{before}{_format_when(entry, words)}{after}")
    when = {
        "type": "date",
        "timestamp": int(entry.at.timestamp()),
        "format": token,
        "fallback": _format_when(entry, words),
    }
    section = paragraph(after)
    return {**section, "elements": [*_render_text(before), when, *section["elements"]]}


def _render_text(text: str) -> list[Block]:
    return [{"type": "text", "text": text}] if text else []


def addresses(brief: CalendarBrief, words: Words, site: str) -> list[Block]:
    """Explain calendar links, and render the buttons that create or revoke each one.

    If Quorate has no public URL, name the setting that is needed instead.
    """
    intro = words.say("feed-intro") if site else words.say("feed-no-site", setting="QUORATE_URL")
    blocks = [rich(paragraph(intro))]
    for name, title in _list_feeds(brief, words):
        is_active = ("" if name == ALL else name) in brief.alive
        row = [_render_make(name, words, replacing=is_active)] if site else []
        row += [button("feed.stop", words.say("button-feed-stop"), name)] if is_active else []
        if row:
            blocks += [
                section(strong(title)),
                actions(f"feed.{name}", *(_add_spoken_label(control, title, words) for control in row)),
            ]
    return blocks


def _list_feeds(brief: CalendarBrief, words: Words) -> list[tuple[str, str]]:
    bodies: Sequence[Body] = (brief.here,) if brief.here is not None else brief.bodies[:MAX_BODIES]
    return [(ALL, words.say("feed-mine")), *((body.id, own(body.name, 40)) for body in bodies)]


def _render_make(name: str, words: Words, *, replacing: bool) -> Block:
    label = words.say("button-feed-again" if replacing else "button-feed-make")
    make = button("feed.make", label, name)
    if not replacing:
        return make
    return asking_first(
        make, words.say("feed-again-title"), words.say("feed-again-question"), label, words.say("close-form")
    )


def _add_spoken_label(control: Block, title: str, words: Words) -> Block:
    spoken = words.say("colon", label=control["text"]["text"], said=title)
    return control | button(control["action_id"], control["text"]["text"], control["value"], spoken)


def address(what: str, link: str, words: Words) -> Block:
    """Render the modal that shows a new calendar link. It is shown once, because only its hash is stored."""
    text = {"type": "rich_text_preformatted", "elements": [{"type": "text", "text": link}]}
    blocks = [
        section(strong(what)),
        rich(text),
        rich(paragraph(words.say("feed-how"))),
        context(words.say("feed-secret")),
    ]
    return modal("page.feed", words.say("title-feed"), blocks, close=words.say("close-page"))


def what_of(brief: CalendarBrief, body: str, words: Words) -> str:
    """Return a calendar's name: the committee's name if `body` is its ID, or else the name for all of them."""
    return next(
        (own(committee.name, 100) for committee in brief.bodies if committee.id == body), words.say("feed-mine")
    )
