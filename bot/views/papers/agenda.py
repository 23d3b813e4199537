"""The agenda of a meeting, and the pack: the same with what each item is about and where its papers are read."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from bot.papers import Bullets, Heading, Para, Run, Table
from bot.text import own, person
from bot.views.meetings.items import item_title
from bot.views.papers.head import also_here, by_name, held, paper_of
from bot.views.papers.runs import labelled, runs, typed

if TYPE_CHECKING:
    from bot.papers.paper import Paper, Part, Runs
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words

TITLE, REASON = 150, 500
_PAPER = re.compile(r"(?:(?P<title>.*?):? +)?(?P<link>https?://\S+)")


def agenda(brief: MeetingBrief, words: Words) -> Paper:
    """One page where it can be: when, where, and the items by number."""
    words = by_name(brief, words)
    parts = [*_begins(brief, words), _heading("items", words)]
    items = on_it(brief)
    lines = tuple(runs(_line(one, words), words) for one in items)
    parts.append(Bullets(items=lines, numbered=True) if lines else _sentence("paper-items-none", words))
    parts += _ends(brief, words)
    return paper_of(brief, "agenda", _status(brief, words), parts, words)


def pack(brief: MeetingBrief, words: Words) -> Paper:
    """The agenda with each item in full, and a table of the papers."""
    words = by_name(brief, words)
    parts = [*_begins(brief, words), _heading("items", words)]
    items = on_it(brief)
    for number, one in enumerate(items, 1):
        parts += _in_full(number, one, words)
    if not items:
        parts.append(_sentence("paper-items-none", words))
    parts += [_heading("papers", words), _papers(items, words), *_ends(brief, words)]
    return paper_of(brief, "pack", _status(brief, words), parts, words)


def on_it(brief: MeetingBrief) -> list[ItemBrief]:
    """What stands on the agenda: not what waits to be let on, nor what was left off."""
    return [one for one in brief.items if one.item.state not in ("proposed", "not-taken")]


def papers_of(text: str) -> list[tuple[str, str]]:
    """Each paper of an item, a line each, with its title and its address; either may be missing."""
    said = []
    for line in filter(None, map(str.strip, text.split("\n"))):
        found = _PAPER.fullmatch(line)
        said.append(((found["title"] or "").strip(), found["link"]) if found else (line, ""))
    return said


def _begins(brief: MeetingBrief, words: Words) -> list[Part]:
    parts: list[Part] = [Para(runs=also_here(words), look="lead"), *held(brief, words)]
    if chair := brief.holders.get(brief.stand_in or brief.terms.chair or ""):
        parts.append(Para(runs=labelled(words.say("paper-chair"), person(chair), words)))
    return parts


def _ends(brief: MeetingBrief, words: Words) -> list[Part]:
    """That conflicts are to be declared before it."""
    return [_sentence("paper-declare", words)] if brief.sitting.state == "called" else []


def _status(brief: MeetingBrief, words: Words) -> str:
    if brief.sitting.state == "stood-down":
        return words.say("paper-status-stood-down")
    agreed = brief.sitting.agenda_agreed_at
    if agreed is None:
        return words.say("paper-status-agenda-open")
    return words.say("paper-status-agenda", day=words.date(agreed, brief.meeting.zone))


def _line(one: ItemBrief, words: Words) -> str:
    """Its title and sum, why it is confidential, and who brought it."""
    said = item_title(one, words)
    if one.about is not None and one.about.amount_pence:
        said = words.say("item-sum", title=said, amount=words.money(one.about.amount_pence))
    if one.item.confidential is not None:
        said = words.say("item-confidential", title=said, reason=own(one.item.confidential, REASON))
    brought = one.item.kind == "matter" and one.item.proposed_by
    return (
        words.say("item-and", first=said, second=words.say("paper-brought-by", who=person(one.item.proposed_by)))
        if brought
        else f"{said}."
    )


def _in_full(number: int, one: ItemBrief, words: Words) -> list[Part]:
    title = words.say("item-numbered", number=number, title=item_title(one, words))
    parts: list[Part] = [Heading(level=2, runs=runs(title, words))]
    if one.item.confidential is not None:
        parts.append(Para(runs=runs(words.say("confidential-why", reason=own(one.item.confidential, REASON)), words)))
    if one.item.words:
        parts.append(Para(runs=typed(one.item.words, words)))
    if one.about is not None and one.about.text.strip():
        parts.append(Para(runs=typed(one.about.text, words), look="note"))
    if one.about is not None and one.about.amount_pence:
        parts.append(Para(runs=runs(words.say("minutes-amount", amount=words.money(one.about.amount_pence)), words)))
    if one.invited:
        names = words.listing([person(who) for who in one.invited])
        parts.append(Para(runs=runs(f"{words.say('item-invited', names=names)}.", words)))
    if one.item.kind == "matter" and one.item.proposed_by:
        parts.append(Para(runs=runs(words.say("paper-brought-by", who=person(one.item.proposed_by)), words)))
    return parts


def _papers(items: list[ItemBrief], words: Words) -> Part:
    """Where each paper is read: its title leads there."""
    rows: list[tuple[Runs, ...]] = []
    for number, one in enumerate(items, 1):
        about = one.about.papers if one.about is not None else ""
        for title, link in papers_of("\n".join(filter(None, (one.item.papers, about)))):
            shown = Run(words=title or link, link=link)
            rows.append((runs(str(number), words), runs(item_title(one, words), words), (shown,)))
    if not rows:
        return _sentence("paper-papers-none", words)
    heads = tuple(words.say(f"column-{name}") for name in ("number", "item", "paper"))
    return Table(about=words.say("paper-papers-about"), columns=heads, widths=(8, 46, 46), rows=tuple(rows))


def _heading(name: str, words: Words) -> Heading:
    return Heading(level=1, runs=runs(words.say(f"paper-{name}"), words), section=name)


def _sentence(key: str, words: Words) -> Para:
    return Para(runs=runs(words.say(key), words))
