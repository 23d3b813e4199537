"""Render the form for sending or recording copies of minutes, and the notice that minutes are released."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from bot.services.minutes.copies import SEND
from bot.text import Words, clean, own
from bot.views.components import form
from bot.views.components.blocks import Block, Message, bullets, button, context, paragraph, rich
from bot.views.components.form import question
from bot.views.components.from_paper import blocks_of
from bot.views.components.message_data import renders
from bot.views.meetings.meeting import render_message, which
from bot.views.minutes.copies import copying_lines
from bot.views.minutes.drafted import minutes_blocks
from bot.views.papers.minutes import note
from storage.facts import MinutesState

if TYPE_CHECKING:
    from bot.services.minutes.copies import Recipient
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.read_models.meetings import NamedMeeting

Data = Mapping[str, object]
WAYS = ("email", "post", "hand")
PIECE, MAX_PIECES, NAME = 2900, 12, 100


def copying(about: NamedMeeting, words: Words, *, mails: bool = False, text: str = "") -> Block:
    """Render the form that records who was sent a copy of the minutes and how, above the text to send.

    `mails` is whether Quorate can send email. `text` is the document that an email would carry, so that both routes
    send the same thing.
    """
    words = words.in_currency(about.brief.terms.currency)
    brief, wanted = about.brief, about.brief.around.copying
    missing = wanted.missing if wanted is not None else ()
    mails = mails and any(not recipient.person for recipient in missing)
    by_mail = "-mail" if mails else ""
    recipients = [(recipient.key, _label_recipient(recipient, about)) for recipient in missing]
    cut = _split_text(clean(text) or plain_minutes(about, words))
    lines = copying_lines(brief, words)
    blocks: list[Block] = [which(brief, words), *(rich(paragraph(due)) for due in lines[:1])]
    blocks.append(form.several(question("recipients", f"copy-recipients{by_mail}", words), recipients))
    ways = [(way, words.say(f"copy-way-{way}{'-sent' if mails else ''}"), "") for way in WAYS]
    ways = [(SEND, words.say("copy-way-send"), ""), *ways] if mails else ways
    blocks.append(form.picked(question("way", f"copy-way{by_mail}", words), ways, entered=ways[0][0]))
    blocks += [rich(bullets(lines[1:]))] if lines[1:] else []
    if brief.file is not None and brief.file.has_public_copy and not brief.file.is_public_copy_suspended:
        blocks.append(rich(paragraph(words.say("copy-public-copy"))))
    blocks.append(rich(paragraph(words.say("copy-text"), bold=True)))
    blocks += [_render_preformatted(piece) for piece in cut[:MAX_PIECES]]
    if len(cut) > MAX_PIECES:
        blocks.append(context(words.say("cut-agenda")))
    name = "copy-by-mail" if mails else "copy-minutes"
    return form.sheet("minutes.copy", name, blocks, words, about=brief.meeting.id)


def plain_minutes(about: NamedMeeting, words: Words) -> str:
    """Return the text for people outside the committee: the note of decisions until the minutes are approved."""
    brief = about.outside or about.brief
    is_approved = brief.sitting.minutes is MinutesState.APPROVED
    blocks = minutes_blocks(brief, words) if is_approved else blocks_of(note(brief, words))
    parts = ("\n".join(_extract_lines(block, {**about.names, **brief.names})) for block in blocks)
    return clean("\n\n".join(parts))


def _extract_lines(block: Mapping[str, Any], names: Mapping[str, str]) -> Iterator[str]:
    if block["type"] == "header":
        yield str(block["text"]["text"])
    for part in block.get("elements", ()) if block["type"] == "rich_text" else ():
        if part["type"] == "rich_text_list":
            yield from (f"- {_flatten(item['elements'], names)}" for item in part["elements"])
        else:
            yield _flatten(part["elements"], names).rstrip("\n")


def _flatten(elements: Sequence[Mapping[str, Any]], names: Mapping[str, str]) -> str:
    return "".join(
        str(names.get(element["user_id"], element["user_id"]))
        if element["type"] == "user"
        else str(element.get("text", ""))
        for element in elements
    )


def _split_text(text: str) -> list[str]:
    """Split text into pieces that fit in a Slack block, breaking between lines where possible."""
    parts = [""]
    for line in text.split("\n"):
        for at in range(0, max(len(line), 1), PIECE):
            piece = line[at : at + PIECE]
            if len(parts[-1]) + len(piece) + 1 > PIECE:
                parts.append(piece)
            else:
                parts[-1] = f"{parts[-1]}\n{piece}" if parts[-1] else piece
    return parts


def _render_preformatted(text: str) -> Block:
    return rich({"type": "rich_text_preformatted", "elements": [{"type": "text", "text": text or "–"}]})


def _label_recipient(recipient: Recipient, about: NamedMeeting) -> str:
    return (
        own(about.names.get(recipient.person, recipient.person), NAME)
        if recipient.person
        else own(f"{recipient.name} ({recipient.email})", 70)
    )


@renders("minutes-released")
def released(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Tell the channel that all members can read the approved minutes."""
    show = button("minutes.show", words.say("title-minutes"), brief.meeting.id)
    return render_message(brief, words, words.say("headline-minutes-released"), (), [show])
