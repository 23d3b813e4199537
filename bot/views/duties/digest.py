"""The one message of a day that reminds somebody of all that is due or late, in all their bodies."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.text import Words, own
from bot.views.components.blocks import Block, Message, actions, bullets, button, header, paragraph, rich, top_text
from bot.views.duties.buttons import duty_buttons
from bot.views.duties.naming import SAID, capital, duty_line, duty_name, waiting_for

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Sequence
    from datetime import date

    from bot.services.reminders.digests import DigestBrief, DigestLine, SettledLine

NAME, MAX_LINES = 150, 20


def digest(brief: DigestBrief, words: Words) -> Message | None:
    """First what the reader is to do, decisions before the rest; then what is late with others; then what ended since.

    Nothing where nothing is owed, and nothing was told that could have ended.
    """
    told = _alike(sorted(brief.lines, key=lambda line: _pressing(line, brief.day)))
    shown = told[:MAX_LINES]
    if not shown and not brief.settled:
        return None
    mine = [one for one in shown if one[0].yours]
    others = [one for one in shown if not one[0].yours]
    lead = _lead(told, words)
    blocks, lines = [header(lead)], [lead]
    for name, part in (("yours", mine), ("others", others)):
        said = [_said(line, words, more=more) for line, more in part]
        if mine and part is others and others:
            lines.append(words.say("digest-others"))
            blocks.append(rich(paragraph(lines[-1], bold=True)))
        lines += said
        blocks += _listed([line for line, _ in part], said, name, words)
    if gone := [_ended(line, words) for line in brief.settled[: MAX_LINES - len(shown)]]:
        lines += [words.say("digest-settled"), *gone]
        blocks += [rich(paragraph(words.say("digest-settled"), bold=True)), rich(bullets(gone))]
    if len(told) > MAX_LINES:
        lines.append(words.say("digest-more", count=len(told) - MAX_LINES))
        blocks.append(rich(paragraph(lines[-1])))
    blocks.append(actions("digest", button("home.duties", words.say("button-home-duties"), "digest")))
    return Message(top_text(lines), blocks)


def _pressing(line: DigestLine, day: date) -> tuple[bool, bool, int]:
    """The reader's own first, and of these decisions; then what is due nearest to the day, before or after it."""
    return not line.yours, not line.owed.decision, abs((line.owed.on - day).days)


def _lead(told: Sequence[tuple[DigestLine, int]], words: Words) -> str:
    """How many things there are to do, and the most pressing; else how many are late with others."""
    mine = [line.owed for line, _ in told if line.yours]
    if mine:
        return words.say("digest-lead", count=len(mine), duty=capital(duty_name(mine[0], words)))
    return words.say("digest-lead-others", count=len(told)) if told else words.say("digest-lead-over")


def _alike(lines: Iterable[DigestLine]) -> list[tuple[DigestLine, int]]:
    """What others owe alike, as fifteen members an alternate, once with all who owe it; and how many more there are."""
    found: dict[object, tuple[DigestLine, int]] = {}
    for line in lines:
        one = line.owed
        alone = line.yours or one.act == SAID
        what = (one.key, one.subject) if alone else (one.on, one.clause, one.meeting, one.decision, line.kind)
        alike = (one.body, one.name, *what)
        before, count = found.get(alike, (line, -1))
        owners = tuple(dict.fromkeys((*before.owed.owners, *one.owners)))
        found[alike] = (replace(before, owed=replace(before.owed, owners=owners)), count + 1)
    return list(found.values())


def _listed(part: Sequence[DigestLine], said: Sequence[str], key: str, words: Words) -> Iterator[Block]:
    """Whoever presides and the secretariat may say for others too what became of a duty."""
    for at, line in enumerate(part):
        yield rich(bullets([said[at]]))
        made = duty_buttons(line.owed, words) if line.yours or line.owed.act == SAID else []
        if made:
            yield actions(f"{key}.{at}", *made)


def _ended(line: SettledLine, words: Words) -> str:
    """What became of it, said in each line: read alone it must not seem to ask for anything."""
    duty = words.say("duty-in-body", duty=capital(duty_name(line.owed, words)), body=own(line.body.name, NAME))
    became, who = line.ended.became.value, waiting_for(line.ended.by, words)
    key = f"digest-became-{became}-by" if became == "done" and line.ended.by else f"digest-became-{became}"
    return words.say(key, duty=duty, who=who, day=words.day(line.owed.on) if line.owed.has_day else "")


def _said(line: DigestLine, words: Words, *, more: int) -> str:
    """What is to be done, by when, under which clause, in which body; of what others are to do, who.

    `more`: how many duties like it are not told one by one.
    """
    duty = duty_line(line.owed, words, late=line.late, earlier=line.earlier)
    said = words.say("duty-in-body", duty=duty, body=own(line.body.name, NAME))
    if line.yours:
        return said
    if more:
        said = words.say("digest-and-more", duty=said, count=more)
    return words.say(
        "duty-of-others", duty=said, owed=words.say("duty-owed-by", who=waiting_for(line.owed.owners, words))
    )
