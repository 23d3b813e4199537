"""Read what follows each subcommand, before its handler runs.

The handler finds a reference or a committee in `Interaction.text`. The person's own words go to `Interaction.typed`,
and `HandlerContext` puts them in whichever form opens.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace

from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import build_ephemeral
from bot.rules.parsing.arguments import Argument
from bot.services.people.typed_arguments import ArgumentQuery, read_argument
from bot.services.read_models.typed_cover import TypedCoverQuery, read_typed_cover
from bot.services.votes.typed_votes import is_like_a_vote
from bot.views.components.help import render_words_refused
from bot.views.components.typed_words import pass_words_on

ABOUT_A_DECISION = frozenset(
    {"withdraw", "concern", "block", "position", "views", "money", "object", "record", "attest"}
)
"""These take a reference, then words."""
IN_A_COMMITTEE = frozenset({"open", "urgent", "new", "extraordinary"})
"""These take a title, or a committee, which they get as their buttons do."""
WITH_WORDS = frozenset(
    {"share", "apologies", "reschedule", "agenda", "risks", "groups", "report", "done", "outside", "erase", "setup"}
)
ABOUT_A_PERSON = frozenset({"invite", "appoint"})
_MENTION = re.compile(r"(?<!\w)@\w")
WITHOUT_A_FORM = frozenset(
    {"agree", "authority", "authorised", "approval", "move-on", "nothing", "here", "coming", "leaving"}
)
"""These act at once. Words may qualify them, as in "nothing except my pharmacy", so with words they ask first."""
_REST_OF_NAME = {
    **dict.fromkeys(
        ("open", "urgent", "new"),
        r"(an? )?(vote(?! of )|pleidlais|(decision|proposal|action|meeting)(?=$|:| on | about ))",
    ),
    "extraordinary": "meeting",
    "meeting": "(?i:new)",
    "agenda": r"add( an)?( item)?|item",
    "invite": "(a )?guest",
    "risks": "add",
    "groups": "add",
    "setup": r"(a )?(new )?committee",
}
"""Words that people add to a command's name, as in `urgent vote on the fridge`."""


def add_word_reading(verbs: Mapping[str, Handler]) -> dict[str, Handler]:
    """Return the subcommands, with those that are listed above wrapped."""
    listed = ABOUT_A_DECISION | IN_A_COMMITTEE | WITH_WORDS | ABOUT_A_PERSON | WITHOUT_A_FORM
    return {**verbs, **{verb: with_words(verb, verbs[verb]) for verb in listed}}


async def split_text(desk: HandlerContext, tap: Interaction) -> tuple[Argument, str]:
    """Return the split text of a command, and the ID of the committee that it names or ""."""
    if not tap.text:
        return Argument(text=""), ""
    return await desk.read(read_argument, ArgumentQuery(act=tap.act, text=tap.text, channel=tap.channel))


def with_words(verb: str, handler: Handler) -> Handler:
    async def handle(desk: HandlerContext, tap: Interaction) -> Answer:
        name = _REST_OF_NAME.get(verb)
        text = re.sub(rf"^({name})(:|( on| about| to)?(\s|$))", "", tap.text) if name else tap.text
        argument, body = await split_text(desk, replace(tap, text=text))
        whole = argument.text if argument.words else ""
        if verb in IN_A_COMMITTEE:
            tap = replace(tap, value=body, typed=whole)
        elif verb in ABOUT_A_PERSON and _MENTION.search(text):
            named = await desk.read(read_typed_cover, TypedCoverQuery(act=tap.act, text=text, channel=tap.channel))
            tap = replace(tap, typed=f"<@{named.person}>" if named.person else whole)
        elif verb not in ABOUT_A_DECISION | WITHOUT_A_FORM:
            # The only field for apologies is for views, which go to the meeting. "I am ill" must not.
            tap = replace(tap, text=argument.committee, typed="" if verb == "apologies" else whole)
        elif argument.words and verb in WITHOUT_A_FORM:
            message = render_words_refused(verb, argument.reference, await desk.words(tap))
            return build_ephemeral(message.text, message.blocks)
        elif argument.words:
            tap = replace(tap, text=argument.reference, typed="" if is_like_a_vote(argument.words) else argument.words)
        return await run_keeping_words(handler, desk, tap)

    return handle


async def run_keeping_words(handler: Handler, desk: HandlerContext, tap: Interaction) -> Answer:
    """Run a command. If it asks which decision or meeting is meant, its buttons pass the words on."""
    answer = await handler(desk, tap)
    if tap.typed and isinstance(answer, Mapping):
        return {**answer, "blocks": pass_words_on(answer["blocks"], tap.typed)}
    return answer
