"""The rules in a committee's document that Quorate does not enforce, as shown to the Chair."""

from collections.abc import Mapping, Sequence

from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.terms.interview.terms import list_left_to_people
from bot.text import Words, own, strong
from bot.views.components import form
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    button,
    context,
    in_pieces,
    message,
    quote,
    rich,
    section,
)
from bot.views.components.message_parts import renders, text_of

SENTENCE = 2000


def render_sentences(sentences: Sequence[str]) -> list[Block]:
    """Quote each sentence, in as few blocks as they fit."""
    return in_pieces(rich(*(quote(own(sentence, SENTENCE)) for sentence in sentences))) if sentences else []


@renders("rules-left")
def render_notice(_brief: DecisionBrief | None, data: Mapping[str, object], words: Words) -> Message:
    """Tell someone who may chair what is left to them, when the terms take effect."""
    listed = data.get("sentences")
    sentences = [str(sentence) for sentence in listed] if isinstance(listed, list) else []
    title, why = words.say("left-notice", body=own(text_of(data, "body_name"), 100)), words.say("left-why")
    lines = [title, why, *(own(sentence, SENTENCE) for sentence in sentences)]
    blocks = [section(strong(title), why)]
    if body := text_of(data, "body_id"):
        review = button("terms.change", words.say("button-left-sort"), f"{body}:left")
        blocks += [section(words.say("left-ask")), actions("left", review)]
    return message(lines, [*blocks, *render_sentences(sentences)], rest=words.say("left-cut"))


def render_button(brief: MeetingBrief, words: Words) -> Block | None:
    """Return the button that opens the list during a meeting, or None if nothing is left to people."""
    has_any = bool(list_left_to_people(brief.terms))
    return button("console.left", words.say("title-left"), brief.meeting.id) if has_any else None


def render_reminder(brief: MeetingBrief, words: Words, *, has_menu: bool) -> list[Block]:
    """Say how many rules are left to people, if any, and how to read them."""
    count = len(list_left_to_people(brief.terms))
    if not count:
        return []
    line = words.say("console-left", count=count)
    if has_menu:
        return [context(f"{line} {words.say('console-left-menu')}")]
    return [section(line, accessory=render_button(brief, words))]


def render_page(brief: MeetingBrief, words: Words) -> Block:
    blocks = [section(words.say("left-why")), *render_sentences(list_left_to_people(brief.terms))]
    title, close = words.say("title-left"), words.say("close-page")
    return form.modal("page.left", title, blocks, close=close, rest=words.say("left-cut"))
