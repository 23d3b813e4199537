"""Describe changes to the terms of reference clause by clause, and offer an update to bundled terms."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from bot.services.setup.title_bands import COSTS
from bot.text import Words, body_words, own
from bot.views.components.blocks import Message, actions, bullets, button, message, paragraph, rich
from bot.views.components.message_data import renders, text_of

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief

MAX_CHANGES, MAX_TEXT_LENGTH = 40, 400


def change_lines(changes: object, words: Words, *, lost: Sequence[str] | None = None) -> list[str]:
    """Return a line for each change to the terms of reference, with its clause, up to `MAX_CHANGES`.

    `lost` has the title of each filled place that the changes remove, if that is known.
    """
    entries = changes if isinstance(changes, Sequence) and not isinstance(changes, str) else ()
    lines = []
    for kind, clause, subject in entries[:MAX_CHANGES]:
        part = (
            words.say(f"terms-part-{subject}", **body_words(None))
            if kind == "part"
            else own(str(subject), MAX_TEXT_LENGTH)
        )
        is_resized = kind in {"seat-more", "seat-fewer"}
        line = _describe_size(kind, str(subject), lost, words) if is_resized else words.say(f"change-{kind}", what=part)
        lines.append(words.say("change-of-clause", clause=str(clause), said=line.removesuffix(".")) if clause else line)
    hidden = len(entries) - MAX_CHANGES
    return [*lines, *([words.say("change-more", count=hidden)] if hidden > 0 else [])]


def _describe_size(kind: str, subject: str, lost: Sequence[str] | None, words: Words) -> str:
    number, _, title = subject.partition(" x ")
    line = words.say(f"change-{kind}", what=own(title, MAX_TEXT_LENGTH), count=int(number))
    vacant = int(number) - lost.count(title) if kind == "seat-fewer" and lost is not None else 0
    if vacant <= 0:
        return line
    return f"{line} {words.say('change-all-vacant' if vacant == int(number) else 'change-some-vacant', count=vacant)}"


@renders("terms-offer")
def terms_offer(_brief: DecisionBrief | None, data: Mapping[str, object], words: Words) -> Message:
    """Tell the Chair and secretariat that the bundled terms they adopted have changed, and how to update."""
    facts = {"body": own(text_of(data, "body_name"), 100), "terms": own(text_of(data, "terms"), 100)}
    lead, explanation = words.say("terms-offer", **facts), words.say("terms-offer-what", **facts)
    lines = change_lines(data.get("changes"), words)
    if isinstance(titles := data.get("titles"), list):
        key = "terms-offer-costs" if data.get("source") == COSTS else "terms-offer-votes"
        lead, lines = words.say(key, **facts), [own(str(title), 100) for title in titles]
    value = f"{text_of(data, 'body_id')}:{text_of(data, 'source')}"
    row = actions("offer", button("terms.change", words.say("button-terms-offer"), value))
    return message(
        [lead, *lines, explanation], [rich(paragraph(lead), bullets(lines)), rich(paragraph(explanation)), row]
    )
