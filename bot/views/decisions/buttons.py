"""The buttons by which people act; each label says what happens, even read alone."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import body_words
from bot.views.components.blocks import Block, actions, asking_first, button

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words

CHOICES = ("for", "against", "abstain")


def voting(brief: DecisionBrief, words: Words, *others: Block) -> Block:
    """For, against, abstain: side by side, none of them stressed; then what else stands in the row.

    A proposal that the plan already agreed has one button instead, to call a vote.
    """
    if brief.needs_no_vote:
        return actions("vote", _call_vote(brief, words), *others)
    if brief.periods.discussed_until:
        return actions("vote", *(others or [needed(brief, words)]))
    return actions("vote", *choosing(brief.id, brief.ref, words), *others)


def _call_vote(brief: DecisionBrief, words: Words) -> Block:
    label = words.say("button-call-vote")
    title, question = words.say("plan-vote-title"), words.say("plan-vote-sure")
    return asking_first(about(brief, "plan.call-vote", label, words), title, question, label, words.say("close-form"))


def choosing(decision: str, ref: str, words: Words) -> list[Block]:
    """The three choices on a decision, by its id."""
    return [
        button(f"vote.{choice}", words.say(f"button-{choice}"), decision, words.say(f"button-{choice}-long", ref=ref))
        for choice in CHOICES
    ]


def further(brief: DecisionBrief, words: Words) -> tuple[Block, Block]:
    """What everybody may want beside an answer, in the same row: to declare a conflict, and to see how it stands."""
    return about(brief, "conflict.declare", words.say("button-conflict"), words), needed(brief, words)


def by_others(brief: DecisionBrief, words: Words) -> list[Block]:
    """The row for a member who will not vote in person: somebody else can, or it waits, where the terms allow it."""
    rule, own = brief.terms.alternates, body_words(brief.terms)
    sent = rule is not None and rule.votes
    found = [about(brief, "alternate.send", words.say("button-alternate", **own), words)] if sent else []
    found += [about(brief, "proxy.give", words.say("button-proxy"), words)] if allows_proxies(brief) else []
    found += [about(brief, "authority.lack", words.say("button-lack-authority"), words)] if brief.terms.deferral else []
    return [actions("besides", *found)] if found else []


def needed(brief: DecisionBrief, words: Words) -> Block:
    return about(brief, "decision.needed", words.say("button-needed"), words)


def explain(brief: DecisionBrief, words: Words) -> Block:
    return actions("explain", about(brief, "decision.explain", words.say("button-explain"), words))


def about(brief: DecisionBrief, action_id: str, label: str, words: Words) -> Block:
    """A button that carries the decision's id; a screen reader hears the reference as well."""
    return button(action_id, label, brief.id, words.say("button-about", label=label, ref=brief.ref))


def each_about(made: Sequence[Block], what: str, words: Words) -> list[Block]:
    """Buttons for a page that has several alike: a screen reader hears which is which."""
    return [
        button(one["action_id"], label, one["value"], words.say("button-about", label=label, ref=what))
        for one in made
        for label in [one["text"]["text"]]
    ]


def answer(words: Words, block_id: str, value: str, *choices: tuple[str, str], **facts: object) -> Block:
    """A row of answers to one question: (action_id, key of the label); `value` is the id of what is answered."""
    return actions(block_id, *(button(action, words.say(key, **facts), value) for action, key in choices))


def allows_proxies(brief: DecisionBrief) -> bool:
    """Whether the terms give proxies at all."""
    return brief.terms.proxies is not None
