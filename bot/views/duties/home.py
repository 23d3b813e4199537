"""One's own page: what waits for the reader, and the decisions of the reader's bodies."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, own
from bot.views.components import languages
from bot.views.components.blocks import (
    BLOCKS_IN_MODAL,
    Block,
    actions,
    bounded,
    bullets,
    button,
    divider,
    header,
    paragraph,
    rich,
)
from bot.views.decisions.register import entry, explain
from bot.views.decisions.wording import FIRST_WORDS
from bot.views.duties.buttons import duty_buttons
from bot.views.duties.home_places import doors, places, urgent
from bot.views.duties.naming import CALLED, duty_line

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.duties.duty import Duty
    from bot.services.duties.home import HomeBrief
    from bot.services.duties.lists import DutyLine
    from bot.services.read_models.decision import RegisterLine

MAX_REQUESTS, DUE, NATURE = 12, 6, 500
RECENT = 3
ENDED = frozenset(
    {"sign", "settle-signature", "casting", "confirm", "ratify", "ratify-later", "rule-after-close", "were-you-there"}
)
"""What is asked for once a decision is closed."""


def home(brief: HomeBrief, words: Words) -> Block:
    """The home tab of one reader."""
    blocks = _waits(brief, words)
    asked = {line.owed.decision for line in brief.duties}
    blocks += _section("home-open", tuple(line for line in brief.open if line.id not in asked), words)
    blocks += places(brief.places, words)
    blocks += _section("home-recent", brief.recent[:RECENT], words)
    blocks.append(divider())
    blocks += doors(brief, words) if brief.bodies else [rich(paragraph(words.say("home-no-body")))]
    blocks += urgent(brief.places, words)
    blocks.append(languages.choosing(words))
    return {"type": "home", "blocks": bounded(blocks, BLOCKS_IN_MODAL, words.say("cut-list"))}


def _waits(brief: HomeBrief, words: Words) -> list[Block]:
    """What somebody waits for already; then, under a heading of its own, what is due soon or late."""
    asked = [line for line in brief.duties if line.owed.since is not None]
    due = [line for line in brief.duties if line.owed.since is None]
    several = len(brief.bodies) > 1
    blocks: list[Block] = []
    if asked or not due:
        blocks.append(header(words.say("home-waits")))
        blocks += _listed("wait", asked[:MAX_REQUESTS], words, several=several) or [
            rich(paragraph(words.say("home-waits-none")))
        ]
    if due:
        blocks += [header(words.say("home-duties")), *_listed("due", due[:DUE], words, several=several)]
    if more := len(asked[MAX_REQUESTS:]) + len(due[DUE:]):
        blocks.append(rich(paragraph(words.say("digest-more", count=more))))
    return blocks


def _listed(name: str, lines: Sequence[DutyLine], words: Words, *, several: bool) -> list[Block]:
    blocks: list[Block] = []
    for at, line in enumerate(lines):
        made = duty_buttons(line.owed, words)
        if line.owed.decision:
            made.append(_needed(line.owed, words))
        blocks += [rich(bullets([_said(line, words, several=several)])), actions(f"{name}.{at}", *made)]
    return blocks


def _said(line: DutyLine, words: Words, *, several: bool) -> str:
    """What is owed; in which body, for a reader of `several`; of a decision what it costs and says."""
    one = line.owed
    named = _vote(one, words) if one.act == "vote" else duty_line(one, words, late=line.late, earlier=line.earlier)
    if several:
        named = words.say("duty-in-body", duty=named, body=own(line.body.name, CALLED))
    said = [words.say("full-stop", sentence=named)]
    if words.has(hint := f"duty-hint-{one.act}"):
        said.append(words.say(hint))
    if one.to_rule is not None:
        said.append(words.say("quoted", text=own(one.to_rule.conflict.nature, NATURE)))
    elif one.text:
        said += [words.say("full-stop", sentence=words.money(one.amount_pence))] if one.amount_pence else []
        said.append(words.say("quoted", text=own(one.text, FIRST_WORDS)))
    return " ".join(said)


def _vote(one: Duty, words: Words) -> str:
    """The matter, and by when."""
    title = own(one.title, CALLED)
    if not one.has_day:
        return words.say("home-vote-now", title=title)
    return words.say("home-vote", title=title, moment=words.moment(one.due, one.zone))


def _needed(one: Duty, words: Words) -> Block:
    label = words.say("button-explain" if one.act in ENDED else "button-needed")
    return button("decision.needed", label, one.decision, words.say("button-about", label=label, ref=one.ref))


def _section(key: str, lines: tuple[RegisterLine, ...], words: Words) -> list[Block]:
    if not lines:
        return []
    blocks: list[Block] = [header(words.say(key))]
    for at, line in enumerate(lines[:MAX_REQUESTS]):
        blocks += [rich(bullets([entry(line, words)])), explain(line, words, f"{key}.{at}")]
    return blocks
