"""Render the text that accompanies an uploaded file, and the fallbacks for when Slack refuses files."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.papers import Paper
from bot.papers.kept import unpacked
from bot.services.read_models.meeting import MeetingBrief
from bot.services.read_models.outside import NoticeBrief
from bot.text import own
from bot.text.clean import escape
from bot.views.components.blocks import (
    BLOCKS_IN_MESSAGE,
    TEXT_IN_MESSAGE,
    Block,
    Message,
    fitted,
    message,
    note,
    paragraph,
    rich,
    weight,
)
from bot.views.components.from_paper import blocks_of
from bot.views.components.message_data import renders, text_of
from bot.views.components.shortened import in_pieces
from bot.views.papers.corrected import redraft
from bot.views.papers.runs import runs

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.papers import Book
    from bot.services.read_models.documents import DocumentBrief
    from bot.text import Words

NAME, CHANGED = 100, 600
SCOPE = "missing_scope"


def title_of(brief: DocumentBrief, document: Paper | Book) -> str:
    """Return the title shown for a document's file in a Slack message. A notice's subtitle is its decision's title."""
    if isinstance(brief.about, NoticeBrief) and brief.is_confidential:
        return f"{document.title}: {brief.about.decision.decision.ref}"
    return f"{document.title}: {document.subtitle}" if isinstance(document, Paper) else document.title


def comment(documents: Sequence[Paper | Book], changed: str = "") -> str:
    """Return the text posted above uploaded files: the body, title, status and what has changed."""
    first = documents[0]
    heading = f"{first.body}: {first.title}"
    heading = f"{heading}. {first.status}." if isinstance(first, Paper) and first.status else f"{heading}."
    return escape("\n".join(filter(None, (heading, changed))))


def changed_since(brief: DocumentBrief, data: Mapping[str, object], words: Words) -> str:
    """Describe the accepted correction that caused the minutes to be sent again, or return ""."""
    change = redraft(brief.about, data, words) if isinstance(brief.about, MeetingBrief) else None
    return "" if change is None else "".join(run.words for run in runs(change[1], words))


@renders("file")
def elsewhere(_brief: object, data: Mapping[str, object], words: Words) -> Message:
    """Render the message sent instead of a file that could not be made or uploaded.

    It gives the reason, or private download links, or else any text to copy and the command that the operator can run.
    """
    if reason := text_of(data, "reason"):
        return note([words.say("file-not-made", reason=reason)])
    facts = {"what": own(text_of(data, "what"), NAME), "body": own(text_of(data, "body_name"), NAME)}
    changed = [own(change, CHANGED)] if (change := text_of(data, "changed")) else []
    new = [rich(paragraph(*changed))] if changed else []
    links = data.get("links")
    if isinstance(links, list) and links:
        lead = words.say("file-at-address", **facts, hours=24)
        link_list: list[Block] = [
            {"type": "rich_text_list", "style": "bullet", "elements": [_render_link(*link) for link in links]}
        ]
        yours = words.say("file-address-yours")
        return message([*changed, lead, yours], [*new, rich(paragraph(lead)), rich(*link_list), rich(paragraph(yours))])
    lead = words.say("file-as-text" if data.get("tree") else "file-by-command", **facts)
    command = words.say("file-command")
    command_block: Block = {
        "type": "rich_text_preformatted",
        "elements": [{"type": "text", "text": text_of(data, "command")}],
    }
    document = unpacked(text_of(data, "tree")) if data.get("tree") else None
    text = [piece for block in blocks_of(document) for piece in in_pieces(block)] if isinstance(document, Paper) else []
    above, below = [*new, rich(paragraph(lead))], [rich(paragraph(command)), rich(command_block)]
    room = TEXT_IN_MESSAGE - sum(map(weight, (*above, *below)))
    return message(
        [*changed, lead], [*above, *fitted(text, BLOCKS_IN_MESSAGE - 4, room, words.say("cut-agenda")), *below]
    )


def render_recalled(languages: Sequence[Words]) -> Message:
    """Render what replaces the message of a file that was deleted."""
    return note([words.say("file-recalled") for words in languages])


@renders("files-barred")
def barred(_brief: object, data: Mapping[str, object], words: Words) -> Message:
    """Render the one-off notice to the secretariat that Slack refuses files, and how to fix that."""
    fix_key = "files-barred-scope" if text_of(data, "why") == SCOPE else "files-barred-settings"
    return note([words.say("files-unavailable"), words.say(fix_key)])


def _render_link(name: str, address: str) -> Block:
    """Render a file's name and its link. The address is written out so the reader can see where it leads."""
    label: Block = {"type": "text", "text": f"{name}: "}
    return {"type": "rich_text_section", "elements": [label, {"type": "link", "url": address, "text": address}]}
