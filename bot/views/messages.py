"""Render an outbox message with the view that is registered for its kind."""

from collections.abc import Callable, Mapping
from importlib import import_module
from pkgutil import iter_modules

import bot.views
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.messages import CurrentData, ItemRequest
from bot.services.participants.viewers import Seated
from bot.services.reminders.digests import DigestBrief
from bot.text import Words
from bot.views.components.blocks import Message
from bot.views.components.languages import both
from bot.views.components.message_parts import (
    EXPIRED_VIEW_BY_KIND,
    VIEW_BY_KIND,
    MissingViewError,
    Render,
    is_repeated,
    render_repeated,
)
from bot.views.decisions.wording import read_in
from bot.views.meetings.confidentiality import redact_for_notification
from bot.views.votes.chairs_action import render_withdrawn
from storage.facts.acts import omit_repeated
from storage.message_kinds import KINDS, has_trait
from storage.message_traits import Edits, Source

Subject = DecisionBrief | MeetingBrief | Seated | ItemRequest | CurrentData | DigestBrief


def _require_meeting(renderer: Callable[[MeetingBrief, Mapping[str, object], Words], Message | None]) -> Render:
    """Wrap the renderer of a message about a meeting, so that it renders nothing if the meeting is missing.

    The notification never has the words of a confidential item, even for a reader who may see them.
    """

    def render_with_names(about: MeetingBrief | None, data: Mapping[str, object], words: Words) -> Message | None:
        if about is None or (shown := renderer(about, data, words.naming(about.held))) is None:
            return None
        redacted = redact_for_notification(about)
        public = shown if redacted is None else renderer(redacted, data, words.naming(about.held))
        return Message(public.text if public else words.say("card-confidential-title"), shown.blocks)

    return render_with_names


def _require_decision(renderer: Callable[[DecisionBrief, Mapping[str, object], Words], Message | None]) -> Render:
    """Wrap the renderer of a message about a decision, so that it renders nothing if the decision is missing.

    Whatever a message once said about a chair's action, it says only that it is withdrawn once it has been.
    Someone who may not read the decision is not given the reason that a message stored, which no redaction has seen.
    """

    def render_unless_withdrawn(brief: DecisionBrief, data: Mapping[str, object], words: Words) -> Message | None:
        if brief.withdrawal is not None and not brief.also_to_ratify:
            return render_withdrawn(brief, brief.withdrawal, words)
        return renderer(brief, {**data, "reason": ""} if brief.withheld else data, words)

    return _skip_missing(render_unless_withdrawn)


def _skip_missing(renderer: Callable[[DecisionBrief, Mapping[str, object], Words], Message | None]) -> Render:
    return _with_holder_names(lambda brief, data, words: None if brief is None else renderer(brief, data, words))


def _with_holder_names(renderer: Render) -> Render:
    """Wrap a renderer so that it refers to the holders of the decision's seats by name."""

    def render_with_names(brief: DecisionBrief | None, data: Mapping[str, object], words: Words) -> Message | None:
        return renderer(brief, data, words if brief is None else words.naming(brief.held))

    return render_with_names


def _wrap(kind: str, view: Render) -> Render:
    """Add what every message with the same source needs, so that no view can forget it."""
    match KINDS[kind].source:
        case Source.MEETING:
            return _require_meeting(view)
        case Source.DECISION:
            return _skip_missing(view) if has_trait(kind, Edits.OUTLIVES_WITHDRAWAL) else _require_decision(view)
        case Source.OPTIONAL_DECISION:
            return _with_holder_names(view)
    return view


def _collect(*sources: Source) -> Mapping[str, Render]:
    names = [name for name, kind in KINDS.items() if kind.source in sources]
    if missing := [name for name in names if name not in VIEW_BY_KIND]:
        raise MissingViewError(*missing)
    return {name: _wrap(name, VIEW_BY_KIND[name]) for name in names}


def _import_views() -> None:
    """Import each module in the packages of views, which registers the views in it."""
    for package in iter_modules(bot.views.__path__, "bot.views."):
        if package.ispkg:
            for module in iter_modules(import_module(package.name).__path__, f"{package.name}."):
                import_module(module.name)


_import_views()
AT_MEETINGS = _collect(Source.MEETING)
"""Messages about a meeting. The meeting is looked up when the message is sent."""
RENDER_DAILY = _collect(Source.TASKS)
"""Messages that list a person's tasks for a day. The tasks are looked up when the message is sent."""
RENDER = _collect(Source.DECISION, Source.OPTIONAL_DECISION, Source.DATA)
"""Every other message."""
RENDER_EXPIRED = {kind: _wrap(kind, view) for kind, view in EXPIRED_VIEW_BY_KIND.items()}
"""Replacements for messages that have been sent and no longer ask anything of their reader."""


def render(
    kind: str,
    brief: Subject | None,
    data: Mapping[str, object],
    tongues: tuple[Words, ...],
    *,
    again: bool = False,
) -> Message | None:
    """Render an outbox message in the one or two languages of `tongues`. Return None if there is nothing to say.

    `again` means that the reader already has the message, so a request that no longer applies must be replaced by a
    note that says so.
    """
    renderer = AT_MEETINGS.get(kind) or RENDER_DAILY.get(kind) or RENDER[kind]
    if isinstance(brief, CurrentData):
        return render(kind, None, brief.data, tongues, again=again)
    if not again:
        data = omit_repeated(data)
    if is_repeated(kind, brief, data):
        renderer = render_repeated
    if (terms := getattr(brief, "terms", None)) is not None:
        tongues = tuple(words.in_currency(terms.currency) for words in tongues)
    messages = [renderer(read_in(brief, words), data, words) for words in tongues]
    if again and kind in RENDER_EXPIRED and None in messages:
        messages = [RENDER_EXPIRED[kind](read_in(brief, words), data, words) for words in tongues]
    first, second = messages[0], messages[-1]
    if first is None or second is None or len(tongues) == 1:
        return first
    return both(first, second, (tongues[0], tongues[-1]))
