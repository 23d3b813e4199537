"""What changes for a body when its terms do, clause by clause, and the offer of shipped terms that have changed."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from bot.text import Words, body_words, own
from bot.views.components.blocks import Message, actions, bullets, button, message, paragraph, rich
from bot.views.components.message_data import text_of

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief

MAX_CHANGES, MAX_TEXT_LENGTH = 40, 400


def change_lines(changes: object, words: Words) -> list[str]:
    """A line for each change, after its clause."""
    found = changes if isinstance(changes, Sequence) and not isinstance(changes, str) else ()
    said = []
    for kind, clause, what in found[:MAX_CHANGES]:
        part = (
            words.say(f"terms-part-{what}", **body_words(None)) if kind == "part" else own(str(what), MAX_TEXT_LENGTH)
        )
        line = words.say(f"change-{kind}", what=part)
        said.append(words.say("change-of-clause", clause=str(clause), said=line.removesuffix(".")) if clause else line)
    more = len(found) - MAX_CHANGES
    return [*said, *([words.say("change-more", count=more)] if more > 0 else [])]


def terms_offer(_brief: DecisionBrief | None, data: Mapping[str, object], words: Words) -> Message:
    """To chair and secretariat: the terms that they adopted ship in another form now, and how to take them over."""
    facts = {"body": own(text_of(data, "body_name"), 100), "terms": own(text_of(data, "terms"), 100)}
    lead, what = words.say("terms-offer", **facts), words.say("terms-offer-what", **facts)
    lines = change_lines(data.get("changes"), words)
    value = f"{text_of(data, 'body_id')}:{text_of(data, 'source')}"
    row = actions("offer", button("terms.change", words.say("button-terms-offer"), value))
    return message([lead, *lines, what], [rich(paragraph(lead), bullets(lines)), rich(paragraph(what)), row])
