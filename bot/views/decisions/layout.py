"""The layout that results, requests and notices about a decision share: outcome or task, title, detail, buttons."""

from __future__ import annotations

from dataclasses import dataclass
from itertools import groupby
from typing import TYPE_CHECKING

from bot.rules.parsing.motion_titles import repeats_title
from bot.text import own, own_lines, person, strong
from bot.views.components.blocks import Block, Message, header, message, paragraph, quote, rich, section

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Sequence

    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words

MAX_TITLE, MAX_NAME, MAX_QUOTE = 150, 80, 2000
_HONORIFICS = frozenset({"cllr", "councillor", "dame", "dr", "miss", "mr", "mrs", "ms", "mx", "prof", "rev", "sir"})


@dataclass(frozen=True, slots=True)
class Heading:
    """A lead that is shown as a header. The notification leaves out its icon."""

    text: str
    icon: str = ""


@dataclass(frozen=True, slots=True)
class Links:
    """A line with links, which can be clicked only in rich text."""

    text: str


@dataclass(frozen=True, slots=True)
class Quote:
    """Someone's own words."""

    text: str


@dataclass(frozen=True, slots=True)
class Private:
    """A line that is kept out of notifications and emails, which have `public` in its place."""

    text: str
    public: str = ""


Part = str | Quote | Block | Links | Private
"""A line, a quotation or a finished block. Adjacent lines share a section, and empty ones are dropped."""


def compose(
    lead: str | Heading, title: str, *parts: Part, facts: Sequence[str] = (), footer: Sequence[str] = ()
) -> Message:
    """Build a message from its lead, the title with a line of `facts` below it, and its other parts."""
    if isinstance(lead, Heading):
        top = header(f"{lead.icon} {lead.text}".strip())
        opening = f"{lead.text} {title}" if lead.text.endswith("?") else f"{lead.text}: {title}"
    else:
        top, opening = section(strong(lead)), f"{lead} {title}"
    parts = tuple(part for part in parts if not (isinstance(part, Quote) and repeats_title(part.text, title)))
    subject = [section(strong(title), join_facts(*facts))] if title else []
    lines = [", ".join(filter(None, (opening.strip(), *facts))), *(_to_text(part) for part in parts)]
    return message(lines, [top, *subject, *_to_blocks(parts)], footer=join_facts(*footer))


def compose_about(
    brief: DecisionBrief,
    words: Words,
    lead: str | Heading,
    *parts: Part,
    facts: Sequence[str] = (),
    footer: Sequence[str] = (),
) -> Message:
    """Build a message about a decision. If it is confidential, the notification has only the lead and reference."""
    title = get_title(brief, words)
    composed = compose(lead, title, *parts, facts=facts, footer=(*footer, brief.decision.ref))
    if brief.decision.confidential is None:
        return composed
    return Message(compose(lead, brief.decision.ref).text, composed.blocks)


def get_title(brief: DecisionBrief, words: Words) -> str:
    return words.called(own(brief.decision.title, MAX_TITLE))


def get_cost(brief: DecisionBrief, words: Words) -> str:
    words = words.in_currency(brief.terms.currency)
    return words.money(brief.amount_pence) if brief.amount_pence else ""


def get_first_name(brief: DecisionBrief, who: str) -> str:
    """Return how to refer to someone whom the screen has already named in full."""
    names = own(brief.names.get(who, ""), MAX_NAME).split()
    if len(names) > 1 and names[0].rstrip(".").lower() in _HONORIFICS:
        return names[1] if names[2:] else " ".join(names)
    return names[0] if names else person(who)


def get_committee_word(brief: DecisionBrief, words: Words) -> str:
    """Return what the committee calls itself for short, such as "Cluster". Only its name is used in Welsh."""
    short = dict(brief.terms.words).get("body", "") if words.language == "en" else ""
    return words.called(own(short or brief.body.name, MAX_NAME))


def join_facts(*facts: str) -> str:
    return " · ".join(fact for fact in facts if fact)


def _to_text(part: Part) -> str:
    if isinstance(part, Quote):
        return own_lines(part.text, MAX_QUOTE)
    if isinstance(part, Links):
        return part.text
    if isinstance(part, Private):
        return part.public
    return part if isinstance(part, str) else ""


def _to_blocks(parts: Iterable[Part]) -> Iterator[Block]:
    for is_line, group in groupby(filter(None, parts), key=lambda part: isinstance(part, str)):
        if is_line:
            yield section(*map(str, group))
            continue
        for part in group:
            if isinstance(part, dict):
                yield part
            elif isinstance(part, Links | Private) and part.text:
                yield rich(paragraph(part.text))
            elif isinstance(part, Quote) and part.text:
                yield rich(quote(own_lines(part.text, MAX_QUOTE)))
