"""Comments on a vote: the button, the form, the message that carries one, and the list in Details."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.people.confidence import AWAY
from bot.services.votes.statements import WORDS_LIMIT
from bot.text import Words, own, own_lines, strong
from bot.views.components import form
from bot.views.components.blocks import Block, Message, context, message, note, paragraph, quote, rich, section
from bot.views.components.form import question
from bot.views.components.message_data import Data, renders, renders_expired, text_of
from bot.views.decisions import buttons
from bot.views.decisions.layout import MAX_NAME, Quote, compose_about, join_facts
from bot.views.decisions.vote_blocks import format_title, summarise
from bot.views.decisions.wording import running

if TYPE_CHECKING:
    from bot.services.read_models.comments import CommentBrief
    from bot.services.read_models.decision import DecisionBrief

FIELD, CONFIDENTIAL_FIELD = "words", "confidential-words"
"""The field's name tells the handler which readers the form promised."""
MAX_LISTED = 30
"""Details lists only the latest comments, because a modal has room for 100 blocks."""


def offer_comment(brief: DecisionBrief, words: Words) -> list[Block]:
    """Return the Comment button, if the reader may speak on the vote."""
    reader = brief.reader
    if reader is None or brief.withheld or not running(brief) or not (reader.seats or reader.acting_for):
        return []
    is_excluded = reader.recused and any(
        (conflict.declaration.declared_by == reader.person.id and conflict.declaration.ruling in AWAY)
        or (
            conflict.declaration.seat in reader.acting_for
            and conflict.declaration.bars_seat
            and conflict.declaration.ruling == "withdraw"
        )
        for conflict in brief.conflicts
    )
    return [] if is_excluded else [buttons.about(brief, "comment.add", words.say("title-comment"), words)]


def render_form(brief: DecisionBrief, words: Words) -> Block:
    is_public = brief.decision.confidential is None
    field = question(FIELD if is_public else CONFIDENTIAL_FIELD, "comment-words", words)
    readers = words.say("comment-readers" if is_public else "comment-readers-confidential")
    blocks = [
        section(strong(format_title(brief, words)), readers),
        form.typed(field, lines=True, most=WORDS_LIMIT),
        context(brief.decision.ref),
    ]
    return form.sheet("comment.add", "comment", blocks, words, about=brief.decision.id)


@renders("comment")
def render_comment(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Render one comment for the card's thread, or for one reader. Return None if they may not read it."""
    comment = next((comment for comment in brief.comments if comment.id == text_of(data, "comment")), None)
    if comment is None:
        return None
    lead = words.say("comment-made", who=_name_author(comment, words))
    if comment.is_confidential:
        shown = compose_about(brief, words, lead, Quote(comment.words), words.say("comment-confidential"))
        return Message(words.say("colon", label=words.say("comment-new"), said=brief.decision.ref), shown.blocks)
    blocks = [section(strong(lead)), rich(quote(own_lines(comment.words, WORDS_LIMIT)))]
    preview = own(comment.words, WORDS_LIMIT) if brief.decision.confidential is None else ""
    return message([summarise(brief, words, lead, preview)], blocks, footer=brief.decision.ref)


@renders_expired("comment")
def render_hidden(brief: DecisionBrief, _data: Data, words: Words) -> Message:
    """Replace a comment that its reader may no longer read."""
    return note([words.say("comment-hidden")], context(brief.decision.ref))


def render_comments(brief: DecisionBrief, words: Words) -> list[Block]:
    """List the comments for Details and "How this was decided", oldest first."""
    if not brief.comments:
        return []
    latest = brief.comments[-MAX_LISTED:]
    shortened = words.say("comments-latest", count=len(latest)) if len(brief.comments) > len(latest) else ""
    blocks = [section(strong(words.say("comments-label")), shortened)]
    for comment in latest:
        mark = words.say("comment-confidential").rstrip(".") if comment.is_confidential else ""
        byline = join_facts(_name_author(comment, words), words.past(comment.at, brief.decision.zone), mark)
        blocks.append(rich(paragraph(byline), quote(own_lines(comment.words, WORDS_LIMIT))))
    return blocks


def count_comments(brief: DecisionBrief, words: Words) -> str:
    return words.say("comments-count", count=brief.comment_count) if brief.comment_count else ""


def _name_author(comment: CommentBrief, words: Words) -> str:
    name = own(comment.name, MAX_NAME) or words.say("somebody-new")
    return words.say("seat-recused", seat=name) if comment.is_recused else name
