"""The form for erasing text or a person, its preview, and the sentences that report the result."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from bot.services.bodies.erasure import ErasurePreview, Place, Remains
from bot.services.bodies.members import MembersBrief
from bot.text import HOME_ZONE, Words, own
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, bullets, button, note, paragraph, quote, rich
from bot.views.components.form import question

REASON, NAME = 500, 100
MAX_PLACES, MAX_DAYS = 30, 5
"""How many places a preview in Slack lists, and how many dates of audit log entries are given."""
_PREVIEW = "preview."
"""The start of the preview's block ID. The rest is its token."""


def erasing(brief: MembersBrief, words: Words) -> Block:
    """Render the empty erasure form. Submitting it shows a preview, and erases nothing."""
    title, submit, close = words.say("title-erase"), words.say("submit-erase-preview"), words.say("close-form")
    paper = actions("paper", button("papers.erase", words.say("title-erase-paper"), brief.body.id))
    return form.modal(
        "record.erase", title, [*_render_fields({}, words), paper], submit=submit, close=close, about=brief.body.id
    )


def render_preview(preview: ErasurePreview, entered: Mapping[str, str], words: Words, *, again: bool = False) -> Block:
    """Render the places that an erasure would affect, above the completed form.

    `again` means that an earlier preview is out of date.
    """
    lines = [words.say("erase-preview-changed")] if again else []
    summary = paragraph(" ".join([*lines, describe_preview(preview, words)]), bold=True)
    blocks = [{**rich(summary), "block_id": f"{_PREVIEW}{preview.token}"}]
    for place in preview.places[:MAX_PLACES]:
        excerpt = quote(own(place.excerpt, REASON)) if place.excerpt else None
        blocks.append(rich(paragraph(describe_place(place, preview.zone, words)), excerpt))
    if rest := sum(place.count for place in preview.places[MAX_PLACES:]):
        blocks.append(rich(paragraph(words.say("erase-more-places", count=rest))))
    remains = [*describe_remains(preview.remains, preview.zone, words), words.say("erase-stays-outside")]
    blocks.append(rich(paragraph(words.say("erase-stays"), bold=True), bullets(remains)))
    return form.sheet("record.erase", "erase", [*blocks, *_render_fields(entered, words)], words, about=preview.body)


def read_token(view: Mapping[str, Any]) -> str:
    """Return the token of the preview that a submitted form showed, or "" if it showed none."""
    idents = (str(block.get("block_id", "")) for block in view.get("blocks", ()))
    return next((ident.removeprefix(_PREVIEW) for ident in idents if ident.startswith(_PREVIEW)), "")


def _render_fields(entered: Mapping[str, str], words: Words) -> list[Block]:
    text, person, reason = (entered.get(name, "") for name in ("words", "person", "reason"))
    return [
        form.typed(question("words", "erase-words", words, optional=True), entered=text, lines=True, most=2900),
        form.somebody(question("person", "erase-person", words, optional=True), entered=person),
        form.typed(question("reason", "erase-reason", words), entered=reason, most=REASON),
    ]


def describe_preview(preview: ErasurePreview, words: Words) -> str:
    count = sum(place.count for place in preview.places)
    return words.say("erase-preview", count=count, body=own(preview.body_name, NAME))


def describe_place(place: Place, zone: str, words: Words) -> str:
    kind = words.say(f"erase-in-{place.kind}")
    if place.ref:
        return words.say("erase-place-decision", kind=kind, ref=place.ref, count=place.count)
    if place.held_at is not None:
        return words.say("erase-place-meeting", kind=kind, day=words.date(place.held_at, zone), count=place.count)
    return words.say("erase-place", kind=kind, count=place.count)


def describe_remains(remains: Remains, zone: str, words: Words) -> list[str]:
    """Say what the erasure leaves in the database."""
    lines = []
    if (searchers := remains.searchers) is not None:
        names = words.listing(own(name, NAME) for name in searchers)
        lines.append(f"{words.say('erase-unsearched', searchers=names, searchers_count=len(searchers))}.")
    if remains.log_entries:
        days = list(dict.fromkeys(words.date(at, zone) for at in remains.log_entries))
        listed = ", ".join(days[:MAX_DAYS]) + ("…" if days[MAX_DAYS:] else "")
        lines.append(words.say("erase-stays-log", count=len(remains.log_entries), days=listed))
    if remains.similar:
        lines.append(words.say("erase-stays-similar", count=remains.similar))
    if remains.other_interests:
        lines.append(words.say("erase-stays-interests", count=remains.other_interests))
    return lines + [words.say(f"erase-stays-{where}") for where in remains.fixed]


def render_cleared(languages: Sequence[Words]) -> Message:
    """Render the placeholder that replaces a message which may have shown erased text."""
    return note([words.say("erase-message-cleared") for words in languages])


def instead(at: datetime, reason: str, words: Words, zone: str = HOME_ZONE) -> str:
    """Return the text that replaces the erased words."""
    return words.say("erased-here", day=words.date(at, zone), reason=own(reason, REASON))
