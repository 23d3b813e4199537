"""The message that asks the Chair, or the person who rules instead, whether two matters are the same."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.text import own_lines, person
from bot.text.urgent import choose_variant
from bot.views.components.blocks import Block, actions, asking_first, button, label_and, message, paragraph, quote, rich
from bot.views.components.message_data import renders, text_of
from bot.views.decisions.same_matter import name_occasion

if TYPE_CHECKING:
    from bot.text import Words
    from bot.views.components.blocks import Message
    from bot.views.components.message_data import Data

TEXT = 2900


@renders("matter-question")
def render_question(_brief: object, data: Data, words: Words) -> Message | None:
    """Render the question with its buttons, or its answer. Titles may be confidential, so they come second."""
    if data.get("is_replaced"):
        return None
    if data.get("is_withdrawn"):
        lead = words.say("same-matter-withdrawn")
        return message([lead], [rich(paragraph(lead))])
    lead = _describe_answer(data, words) if text_of(data, "by") else _describe_question(data, words)
    text = own_lines(text_of(data, "text"), TEXT)
    items = data.get("items")
    names = [_format_occasion(item, words) for item in items] if isinstance(items, list) else []
    titles = rich(
        label_and(words.say("same-matter-label-earlier"), _format_occasion(data["earlier"], words)),
        *(label_and(words.say("same-matter-label-new"), name) for name in names),
        label_and(words.say("same-matter-label-new"), _format_occasion(data["later"], words), last=True),
        quote(text) if text else None,
    )
    blocks = [rich(paragraph(lead)), titles]
    if not text_of(data, "by"):
        answers = (_render_answer(answer, text_of(data, "question"), words) for answer in ("same", "different"))
        blocks.append(actions("matter", *answers))
    return message([lead], blocks)


def _render_answer(answer: str, question: str, words: Words) -> Block:
    label, title, sure = map(words.say, (f"button-{answer}-matter", f"matter-{answer}-title", f"matter-{answer}-sure"))
    return asking_first(button(f"matter.{answer}", label, question), title, sure, label, words.say("close-form"))


def _describe_question(data: Data, words: Words) -> str:
    key = "held" if data.get("held") else "denied" if data.get("denied") else "open"
    who = person(text_of(data, "person"), words.say("somebody"))
    if data.get("has_no_interests") and key != "held":
        return words.say(f"same-matter-no-interests.{key}", who=who)
    return words.say(_choose_key(f"same-matter-ask-{key}", data), who=who)


def _describe_answer(data: Data, words: Words) -> str:
    key = "same" if data.get("same") else "different"
    answer = words.say(f"same-matter-reviewed-{key}", who=person(text_of(data, "by"), words.say("somebody")))
    joined = "no-interests" if data.get("has_no_interests") else "joined"
    outcome = text_of(data, "outcome") or (joined if data.get("same") else "")
    return f"{answer} {words.say(_choose_key(f'same-matter-{outcome}', data))}" if outcome else answer


def _choose_key(key: str, data: Data) -> str:
    return choose_variant(key, is_delegated=bool(data.get("delegated")))


def _format_occasion(occasion: object, words: Words) -> str:
    return name_occasion(occasion if isinstance(occasion, Mapping) else {}, words)
