"""The note that appears in the minutes for a motion that a later decision replaced."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.fields import clean_text, parse_amount
from bot.services.meetings.tabling import AGREED
from bot.text import plainly

if TYPE_CHECKING:
    from bot.services.meetings.tabling import PutDecision
    from bot.text import Words


def write_overtaken_note(motion: PutDecision, how: str, currency: str, words: Words, ref: str, *, is_lost: bool) -> str:
    """It says only what was entered, so a show of hands has no result."""
    wording = ": ".join(filter(None, (clean_text(motion.title), clean_text(motion.text, lines=True))))
    label = words.say("overtaken-note.agreed" if how == AGREED else "overtaken-note.put")
    lines = [f"{label} {wording}"]
    if cost := clean_text(motion.amount):
        pence = parse_amount(cost, currency)
        amount = words.in_currency(currency).money(pence) if isinstance(pence, int) else cost
        lines.append(words.say("overtaken-note.cost", amount=amount))
    if is_lost:
        lines.append(words.say("overtaken-note.lost"))
    lines.append(words.say("overtaken-note", ref=ref))
    return plainly("\n".join(lines))
