"""Sub-verbs that name a decision: `/quorate VERB REFERENCE`, or without a reference the one that is open here."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from bot.handlers.core.answers import place_of
from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Refusal
from bot.services.decisions.reopening import ExtendQuery, extend
from bot.services.people.in_body import TermsQuery, terms_here
from bot.services.read_models.register import BriefQuery, brief
from bot.services.votes.my_votes import MeantQuery, meant, meant_here
from bot.services.votes.typed_votes import is_like_a_vote
from bot.text import body_words
from bot.views.components.help import IN_WELSH, called_otherwise
from bot.views.decisions.translation import read_in
from bot.views.messages import RENDER
from bot.views.votes.further_buttons import reopening, which
from bot.views.votes.refused import knowing

SEVERAL = frozenset({"which-decision", "decision-elsewhere"})
"""Answers to a sub-verb that named no decision: the one that is meant is chosen by a button."""
NONE = frozenset({"nothing-closed-here", "none-closed-here", "no-decision-here"})
"""Answers that there is none of that kind, with a button for what there is."""


def on_decision(handler: Handler, **meaning: Any) -> Handler:
    """The sub-verb that does with a decision named by its reference what a button does with its own.

    `meaning`: which one is meant where none is named, and what may be done with it; see `MeantQuery`.
    """

    async def verb(desk: HandlerContext, tap: Interaction) -> Answer:
        query = MeantQuery(act=tap.act, typed=tap.text, channel=tap.channel, **meaning)
        found = await desk.read(meant, query)
        if not isinstance(found, Refusal):
            return await handler(desk, replace(tap, value=found))
        said = await desk.words(tap)
        if (code := found.finding.code) in SEVERAL | NONE:
            here = query if code in SEVERAL else replace(query, ended=False, either=False)
            message = which(found.finding, tap.name, await desk.read(meant_here, here), said)
            return privately(message.text, message.blocks)
        place = await place_of(desk, replace(tap, value=tap.text.partition(" ")[0]))
        return knowing(said, place).reason(found.finding, place.terms if place else None)

    return verb


def chosen(verbs: Mapping[str, Handler]) -> Handler:
    """One of several decisions was chosen that could be meant: as if its reference had been typed after the verb."""

    async def choose(desk: HandlerContext, tap: Interaction) -> Answer:
        verb, _, ref = tap.value.partition(" ")
        answer = await verbs[verb](desk, replace(tap, name=verb, text=ref, value=""))
        if isinstance(answer, str):
            await desk.send_ephemeral(tap, answer)
        elif answer is not None:
            await desk.send_ephemeral(tap, answer["text"], answer["blocks"])
        return None

    return choose


def in_own_words(verbs: Mapping[str, Handler]) -> Handler:
    """A sub-verb that is none: one in Welsh, a vote (which is none when typed), or what people call it otherwise.

    That is the body's own word for an alternate, or what stands on a button of the home tab. For anything else there is
    help.
    """

    async def verb(desk: HandlerContext, tap: Interaction) -> Answer:
        if (named := IN_WELSH.get(tap.name)) is not None:
            return await verbs[named](desk, replace(tap, name=named))
        if is_like_a_vote(typed := f"{tap.name} {tap.text}".strip()):
            return await verbs["vote"](desk, replace(tap, name="vote", text=typed))
        said = await desk.words(tap)
        terms = await desk.read(terms_here, TermsQuery(act=tap.act, channel=tap.channel))
        called = [body_words(one) for one in terms]
        if tap.name in {word.lower() for one in called for word in (one["alternate"], said.say("own-word", **one))}:
            return await verbs["alternate"](desk, tap)
        if (meaning := called_otherwise(tap.name, tap.text, verbs, said)) is not None:
            named, rest = meaning
            return await verbs[named](desk, replace(tap, name=named, text=rest))
        return await verbs["help"](desk, tap)

    return verb


def asking(kind: str, *, ended: bool = False) -> Handler:
    """The sub-verb that shows, to whoever typed it alone, the message of this kind with its buttons."""
    return on_decision(showing(kind), ended=ended)


def showing(kind: str) -> Handler:
    """The message of this kind about a decision, to whoever asked alone."""

    async def show(desk: HandlerContext, tap: Interaction) -> Answer:
        about = await desk.read(
            brief, BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, reader=tap.act.person)
        )
        said = await desk.words(tap)
        message = RENDER[kind](read_in(about, said), {}, said)
        if message is None:
            return said.say("nothing-asked", ref=about.ref if about else tap.text)
        return privately(message.text, message.blocks)

    return show


async def told(desk: HandlerContext, tap: Interaction, result: object, done: str) -> Answer:
    """The answer to a typed command: what was recorded. To a tap, and to a refusal, the private message is enough."""
    if tap.act.via != "command":
        return None
    said = await desk.words(tap)
    about = await desk.read(brief, BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, outlook=False))
    if isinstance(result, Refusal):
        return said.reason(result.finding, None) if result.finding.reading == "register" else None
    return said.say(done, ref=about.ref if about else "")


async def _no_extension(desk: HandlerContext, tap: Interaction) -> Answer:
    said = await desk.words(tap)
    about = await desk.read(brief, BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, outlook=False))
    refusal = await desk.read(extend, ExtendQuery(act=tap.act, decision=tap.value, channel=tap.channel))
    message = reopening(said.reason(refusal.finding, about.terms if about else None, marked=True), about, said)
    return privately(message.text, message.blocks)


no_extension = on_decision(_no_extension)
"""`/quorate extend`: no deadline is moved; the answer offers to open the matter again."""


def privately(text: str, blocks: list[dict[str, Any]]) -> Mapping[str, Any]:
    """An answer that only whoever typed the command sees."""
    return {"response_type": "ephemeral", "text": text, "blocks": blocks}
