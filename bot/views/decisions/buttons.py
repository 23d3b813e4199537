"""The buttons on messages about a decision."""

from collections.abc import Sequence

from bot.rules.conduct.actors import can_deputies_vote
from bot.services.briefs.decision import DecisionBrief
from bot.text import Words, body_words, own
from bot.views.components.blocks import LABEL, Block, actions, asking_first, button

CHOICES = ("for", "against", "abstain")


def voting(brief: DecisionBrief, words: Words, *others: Block) -> Block:
    """Render the row with For, Against and Abstain, none of them highlighted, followed by `others`.

    A proposal that the plan already agreed has one button instead, to call a vote.
    """
    if brief.needs_no_vote:
        return actions("vote", _call_vote(brief, words), *others)
    if brief.periods.discussed_until:
        return actions("vote", *(others or [needed(brief, words)]))
    return actions("vote", *choosing(brief.decision.id, name_for_screen_reader(brief, words), words), *others)


def _call_vote(brief: DecisionBrief, words: Words) -> Block:
    label = words.say("button-call-vote")
    title, question = words.say("plan-vote-title"), words.say("plan-vote-sure")
    return asking_first(about(brief, "plan.call-vote", label, words), title, question, label, words.say("close-form"))


def choosing(decision: str, ref: str, words: Words) -> list[Block]:
    """Return the three vote buttons. `ref` is what a screen reader calls the decision."""
    return [
        button(
            f"vote.{choice}",
            words.say(f"choice-{choice}"),
            decision,
            words.say("spoken-vote", choice=choice, title=ref),
        )
        for choice in CHOICES
    ]


def declare(brief: DecisionBrief, words: Words) -> Block:
    return about(brief, "conflict.declare", words.say("button-declare-interest"), words)


def away(brief: DecisionBrief, words: Words) -> Block:
    """Return the button that opens the "away" form for this vote."""
    return {**about(brief, "away.open", words.say("button-away"), words), "value": f"vote:{brief.decision.id}"}


def offer_cover(brief: DecisionBrief, words: Words) -> Block | None:
    """Return the "away" button under the name of the cover that the terms allow, or None if they allow none."""
    terms = brief.terms
    if brief.room is not None or (brief.reader is not None and not brief.reader.seats):
        return None
    if can_deputies_vote(terms):
        key = "button-deputy-or-proxy" if terms.proxies else "away-submit-deputy"
    elif terms.proxies:
        key = "away-submit-proxy"
    else:
        return None
    return {
        **about(brief, "away.open", words.say(key, **body_words(terms)), words),
        "value": f"vote:{brief.decision.id}",
    }


def change(brief: DecisionBrief, words: Words) -> Block:
    """Return the button that changes the reader's vote or consensus response, or replaces their deputy's."""
    if brief.reader is not None and brief.reader.deputy_vote is not None:
        return about(brief, "vote.change", words.say("button-vote-myself"), words)
    return about(
        brief, "vote.change", words.say("button-change-response" if brief.consenting else "button-change-vote"), words
    )


def extend(brief: DecisionBrief, words: Words) -> Block:
    return about(brief, "decision.extend", words.say("title-extend"), words)


def offer_papers(brief: DecisionBrief, words: Words) -> list[Block]:
    """Render a row with the button for a decision's uploaded papers, if it has any. Titles stay out of messages."""
    if not brief.upload_count:
        return []
    label = words.say("button-vote-papers", count=brief.upload_count)
    return [actions(f"papers.{brief.decision.id}", about(brief, "decision.papers", label, words))]


def offer_restart(brief: DecisionBrief, words: Words, *, is_allowed: bool) -> list[Block]:
    """Render a row with the button that starts a withdrawn vote again, unless that has been done.

    Other readers and the channel get Details, which has that button for those who may use it.
    """
    action_id, key = ("decision.again", "button-restart") if is_allowed else ("decision.explain", "button-details")
    return [actions("restart", about(brief, action_id, words.say(key), words))] if brief.can_restart else []


def needed(brief: DecisionBrief, words: Words) -> Block:
    """Return the Details button for an open decision."""
    return about(brief, "decision.needed", words.say("button-details"), words)


def name_reading(brief: DecisionBrief, words: Words) -> str:
    """Return the label of a button that opens a confidential proposal, for someone who may have to answer it."""
    return words.say("button-read-and-respond" if brief.consenting else "button-read-and-vote")


def explain(brief: DecisionBrief, words: Words) -> Block:
    """Render a row containing only the "How this was decided" button."""
    return actions("explain", how_decided(brief, words))


def how_decided(brief: DecisionBrief, words: Words) -> Block:
    return about(brief, "decision.explain", words.say("button-how-decided"), words)


def about(brief: DecisionBrief, action_id: str, label: str, words: Words) -> Block:
    """Return a button whose value is the decision's ID. A screen reader also hears the title."""
    return button(
        action_id, label, brief.decision.id, words.say("colon", label=label, said=name_for_screen_reader(brief, words))
    )


def name_for_screen_reader(brief: DecisionBrief, words: Words) -> str:
    return words.called(own(brief.decision.title, LABEL)) if brief.decision.confidential is None else brief.decision.ref


def each_about(made: Sequence[Block], what: str, words: Words) -> list[Block]:
    """Rebuild buttons with accessibility labels that name `what`, to tell apart similar buttons on a page."""
    return [
        button(original["action_id"], label, original["value"], words.say("button-about", label=label, ref=what))
        for original in made
        for label in [original["text"]["text"]]
    ]


def answer(words: Words, block_id: str, value: str, *choices: tuple[str, str], **facts: object) -> Block:
    """Render a row of buttons that answer one question.

    `choices` are (action ID, message key of the label), and `value` is the ID of the thing being answered.
    """
    return actions(block_id, *(button(action, words.say(key, **facts), value) for action, key in choices))
