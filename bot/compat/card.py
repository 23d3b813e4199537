"""Old calls for parts of the vote card that it no longer has."""

from __future__ import annotations

from bot.services.read_models.decision import DecisionBrief
from bot.text import Words, body_words
from bot.views.components.blocks import Block, actions
from bot.views.decisions import buttons


def further(brief: DecisionBrief, words: Words) -> tuple[Block, Block]:
    return buttons.declare(brief, words), buttons.needed(brief, words)


def by_others(brief: DecisionBrief, words: Words) -> list[Block]:
    """Render a row with a button for each way in which a member can be covered."""
    rule = brief.terms.alternates
    offers = (
        ("alternate.send", "button-alternate", rule is not None and rule.votes),
        ("proxy.give", "button-proxy", allows_proxies(brief)),
        ("authority.lack", "option-lack-authority", brief.terms.deferral is not None),
    )
    row = [
        buttons.about(brief, action, words.say(key, **body_words(brief.terms)), words)
        for action, key, is_allowed in offers
        if is_allowed
    ]
    return [actions("besides", *row)] if row else []


def allows_proxies(brief: DecisionBrief) -> bool:
    return brief.terms.proxies is not None
