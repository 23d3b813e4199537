"""Keep confidential words out of the messages that last in Slack. A button opens them in a window.

`render_to_keep` reduces a direct message to its notification or its public part. The window renders the outbox row
again for its reader, so a view needs no care, except over its `text`. A message that stores a title needs a reader in
`bot.services.briefs.messages`. A message about its reader's own vote leads to Details instead.
"""

from collections.abc import Sequence
from dataclasses import replace

from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.messages import CurrentData, ItemRequest
from bot.services.checks.visibility import redact
from bot.services.reminders.standing_messages import is_standing
from bot.text import Words
from bot.views.components.blocks import (
    BLOCKS_IN_MESSAGE,
    FOOTER,
    PARAGRAPH,
    Block,
    Message,
    actions,
    button,
    markup,
    note,
    section,
    top_text,
)
from bot.views.components.form import modal
from bot.views.components.message_parts import OPEN_MESSAGE, WINDOW, is_repeated
from bot.views.decisions.next_steps import NextSteps
from bot.views.decisions.wording import name_reason
from bot.views.meetings.confidentiality import redact_for_notification
from bot.views.messages import Subject, render
from bot.views.notifications import write_notification
from bot.views.votes.standing import describe_standing, name_button
from storage.facts import OutboxMessage
from storage.message_kinds import has_trait
from storage.message_traits import Privacy, Request, Sending


def render_to_keep(message: OutboxMessage, about: Subject | None, languages: tuple[Words, ...]) -> Message | None:
    """Render a private message as Slack may keep it. Return None if there is nothing to say."""
    kind, again = message.kind, bool(message.sent_ts)
    whole = render(kind, about, message.data, languages, again=again)
    if whole is None or has_trait(kind, Sending.ANSWER):
        return whole
    offer = _offer_window(message.id, [words.say("button-read-confidential") for words in languages])
    if (redacted := _redact(about)) is not None:
        public = render(kind, redacted, message.data, languages, again=again)
        if public == whole:
            return whole
        if public is None:
            return _render_notice(top_text([words.say("title-confidential") for words in languages]), offer)
        return _render_notice(public.text, offer) if isinstance(about, CurrentData) else _add_offer(public, offer)
    if not _is_confidential(message, about):
        return whole
    if isinstance(about, DecisionBrief) and is_about_own_vote(message, about):
        return _render_own_vote(message, about, whole, languages)
    text = write_notification(about, whole, languages)
    instructions = (line for line in _list_instructions(kind, about, languages) if line not in text)
    return _render_notice("\n".join([text, *instructions]), offer)


def is_about_own_vote(message: OutboxMessage, brief: DecisionBrief) -> bool:
    """Return whether Details has all that a message would show in a window. A chair's action has no vote."""
    if brief.terms.channels[brief.decision.channel].alone:
        return False
    return has_trait(message.kind, Request.IN_DETAILS) or is_standing(message, brief.nominations)


def _render_own_vote(
    message: OutboxMessage, brief: DecisionBrief, whole: Message, languages: tuple[Words, ...]
) -> Message:
    """Say where the reader stands, or else give the message's own notification. Both have the public reason."""
    languages = tuple(words.in_currency(brief.terms.currency).naming(brief.held) for words in languages)
    if is_standing(message, brief.nominations) and not is_repeated(message.kind, brief, message.data):
        lines = (line for words in languages for line in describe_standing(brief, message.data, words))
        text = top_text(list(lines))
    else:
        text = write_notification(brief, whole, languages)
        reasons = (top_text([name_reason(brief, words)]) for words in languages)
        text = "\n".join([text, *(reason for reason in reasons if reason not in text)])
    is_for_proxy = has_trait(message.kind, Request.PROXY_VOTE) or message.kind == "proxy-receipt"
    labels = [name_button(brief, words, is_for_proxy=is_for_proxy) for words in languages]
    return _render_notice(text, _offer_window(message.id, labels))


def _redact(about: object) -> DecisionBrief | MeetingBrief | CurrentData | None:
    """Return the public copy of a subject whose messages can be rendered from one. A single decision's can't."""
    match about:
        case MeetingBrief():
            return redact_for_notification(about)
        case CurrentData():
            return replace(about, data=about.public)
        case DecisionBrief() if about.also_to_ratify:
            first, *others = map(_redact_decision, (about, *about.also_to_ratify))
            return replace(first, also_to_ratify=tuple(others))
    return None


def _redact_decision(brief: DecisionBrief) -> DecisionBrief:
    return brief if brief.decision.confidential is None else redact(brief)


def _is_confidential(message: OutboxMessage, about: object) -> bool:
    """Return whether the reader's copy has confidential words. Someone who may not read them has none to hide."""
    if isinstance(about, DecisionBrief):
        quoted = (comment for comment in about.comments if comment.id == message.data.get("comment"))
        is_readable = about.decision.confidential is not None and not about.withheld
        return is_readable or any(comment.is_confidential for comment in quoted)
    return isinstance(about, ItemRequest) and bool(about.data["confidential"])


def _list_instructions(kind: str, about: object, languages: Sequence[Words]) -> list[str]:
    if not has_trait(kind, Privacy.SHOWS_SPENDING) or not isinstance(about, DecisionBrief) or about.outcome is None:
        return []
    return [top_text([NextSteps(about, about.outcome, words).get_payment_instruction()]) for words in languages]


def _offer_window(ident: str, labels: Sequence[str]) -> Block:
    return actions("confidential", button(OPEN_MESSAGE, " / ".join(labels), ident))


def _render_notice(text: str, offer: Block) -> Message:
    return Message(text, [markup(text[:PARAGRAPH]), offer])


def _add_offer(public: Message, offer: Block) -> Message:
    footers = [block for block in public.blocks if block.get("block_id") == FOOTER]
    body = [block for block in public.blocks if block not in footers]
    return Message(public.text, [*body[: BLOCKS_IN_MESSAGE - len(footers) - 1], offer, *footers])


def render_finished(languages: Sequence[Words]) -> Message:
    """Replace a message that can no longer be rendered, and whose words may have become confidential."""
    return note([words.say("web-message-over") for words in languages])


def render_window(ident: str, blocks: Sequence[Block], words: Words) -> Block:
    shown = blocks or [section(words.say("web-message-over"))]
    return modal(WINDOW, words.say("title-confidential"), shown, close=words.say("close-page"), about=ident)
