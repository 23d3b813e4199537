"""What is said with a file; and where Slack takes none, where else it is to be had."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.papers import Paper
from bot.papers.kept import unpacked
from bot.services.read_models.meeting import MeetingBrief
from bot.text import own
from bot.text.clean import escape
from bot.views.components.blocks import BLOCKS_IN_MESSAGE, Block, Message, bounded, message, note, paragraph, rich
from bot.views.components.from_paper import blocks_of
from bot.views.components.message_data import text_of
from bot.views.papers.corrected import redraft
from bot.views.papers.runs import runs

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.papers import Book
    from bot.services.read_models.documents import DocumentBrief
    from bot.text import Words

NAME, CHANGED = 100, 600
SCOPE = "missing_scope"


def title_of(document: Paper | Book) -> str:
    """What a file is called where it stands in a message."""
    return f"{document.title}: {document.subtitle}" if isinstance(document, Paper) else document.title


def comment(documents: Sequence[Paper | Book], changed: str = "") -> str:
    """The words above the files in their message: whose they are, how final, and what is new since the ones before."""
    first = documents[0]
    said = f"{first.body}: {first.title}"
    said = f"{said}. {first.status}." if isinstance(first, Paper) and first.status else f"{said}."
    return escape("\n".join(filter(None, (said, changed))))


def changed_since(brief: DocumentBrief, data: Mapping[str, object], words: Words) -> str:
    """What is different from the minutes that somebody has, if these go out because of it."""
    found = redraft(brief.about, data, words) if isinstance(brief.about, MeetingBrief) else None
    return "" if found is None else "".join(run.words for run in runs(found[1], words))


def elsewhere(_brief: object, data: Mapping[str, object], words: Words) -> Message:
    """Slack takes no file here: private addresses; or the text to copy, and what whoever runs the program types."""
    if reason := text_of(data, "reason"):
        return note([words.say("file-not-made", reason=reason)])
    facts = {"what": own(text_of(data, "what"), NAME), "body": own(text_of(data, "body_name"), NAME)}
    changed = [own(said, CHANGED)] if (said := text_of(data, "changed")) else []
    new = [rich(paragraph(*changed))] if changed else []
    links = data.get("links")
    if isinstance(links, list) and links:
        lead = words.say("file-at-address", **facts, hours=24)
        shown: list[Block] = [{"type": "rich_text_list", "style": "bullet", "elements": [_link(*one) for one in links]}]
        yours = words.say("file-address-yours")
        return message([*changed, lead, yours], [*new, rich(paragraph(lead)), rich(*shown), rich(paragraph(yours))])
    lead = words.say("file-as-text" if data.get("tree") else "file-by-command", **facts)
    command = words.say("file-command")
    typed: Block = {"type": "rich_text_preformatted", "elements": [{"type": "text", "text": text_of(data, "command")}]}
    kept = unpacked(text_of(data, "tree")) if data.get("tree") else None
    text = blocks_of(kept) if isinstance(kept, Paper) else []
    blocks = [*new, rich(paragraph(lead)), *bounded(text, BLOCKS_IN_MESSAGE - 4, words.say("cut-agenda"))]
    return message([*changed, lead], [*blocks, rich(paragraph(command)), rich(typed)])


def barred(_brief: object, data: Mapping[str, object], words: Words) -> Message:
    """To the secretariat, once: that Slack takes no files, what people get instead, and who can change it."""
    mend = "files-barred-scope" if text_of(data, "why") == SCOPE else "files-barred-settings"
    return note([words.say("files-unavailable"), words.say(mend)])


def _link(name: str, address: str) -> Block:
    """The name of the file, and where it is: a link of ours shows where it leads."""
    said: Block = {"type": "text", "text": f"{name}: "}
    return {"type": "rich_text_section", "elements": [said, {"type": "link", "url": address, "text": address}]}
