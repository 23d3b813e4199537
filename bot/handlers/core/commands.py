"""Read what follows a `/quorate` subcommand. Without a reference, the channel's open decision is used."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from bot.handlers.core.answers import read_refusal_context
from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.commands import Argument, decision_typed
from bot.services.briefs.absences import TypedCoverQuery, read_typed_cover
from bot.services.briefs.register import BriefQuery, brief, list_choices
from bot.services.participants.body_roles import TermsQuery, terms_here
from bot.services.participants.viewers import ArgumentQuery, read_argument
from bot.services.votes.my_votes import MeantQuery, meant, meant_here
from bot.services.votes.typed_votes import is_like_a_vote
from bot.text import body_words
from bot.views.components.help import IN_WELSH, called_otherwise, pass_words_on, render_words_refused
from bot.views.decisions.wording import read_in
from bot.views.messages import RENDER
from bot.views.votes.answers import knowing
from bot.views.votes.details import which

SEVERAL = frozenset({"which-decision", "decision-elsewhere"})
"""Refusal codes for a command that named no decision, where the user picks one with a button."""
NONE = frozenset({"nothing-closed-here", "none-closed-here", "no-decision-here"})
"""Refusal codes for when no decision matches. The response has buttons for the open decisions instead."""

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


def make_decision_command(handler: Handler, **meaning: Any) -> Handler:
    """Turn a decision's button handler into a subcommand handler, which finds the decision by its reference.

    `meaning` holds fields of `MeantQuery`: which decision to use if none is named, and which permission is needed.
    """

    async def handle(desk: HandlerContext, tap: Interaction) -> Answer:
        query = MeantQuery(act=tap.act, typed=tap.text, channel=tap.channel, **meaning)
        if tap.text and tap.text in tap.typed and tap.act.via == "command":
            query = await _doubt_reference(desk, query)
        result = await desk.read(meant, query)
        if not isinstance(result, Refusal):
            return await handler(desk, replace(tap, value=result))
        if (code := result.finding.code) in SEVERAL | NONE or (tap.typed and code == "no-such-reference"):
            return await _offer_choices(desk, tap, query, result.finding)
        return await _explain_refusal(desk, tap, tap.text.partition(" ")[0], result.finding)

    return handle


async def _offer_choices(desk: HandlerContext, tap: Interaction, query: MeantQuery, why: Finding) -> Answer:
    """Offer the decisions on which the person may use the command. If it is refused on them all, say why."""
    if why.code in NONE:  # These buttons only open Details.
        query = replace(query, ended=False, either=False, to="", offered_for="")
    choices = await desk.read(list_choices, query)
    refused = [(decision.id, finding) for decision, finding in choices if finding is not None]
    allowed = tuple(decision for decision, finding in choices if finding is None)
    if refused and not allowed:
        return await _explain_refusal(desk, tap, *refused[0])
    message = which(why, tap.name, allowed, await desk.words(tap))
    return build_ephemeral(message.text, message.blocks)


async def _explain_refusal(desk: HandlerContext, tap: Interaction, decision: str, finding: Finding) -> str:
    subject = await read_refusal_context(desk, replace(tap, value=decision))
    return knowing(await desk.words(tap), subject).reason(finding, subject.terms if subject else None)


async def _doubt_reference(desk: HandlerContext, query: MeantQuery) -> MeantQuery:
    """Ask which decision is meant if a reference inside a sentence is one of several, as in "replaced by REF"."""
    refs = {decision.ref for decision in await desk.read(meant_here, query)}
    return replace(query, typed="") if refs > set(decision_typed(query.typed).refs) else query


def make_choice_handler(verbs: Mapping[str, Handler]) -> Handler:
    """Return a handler for the buttons that pick a decision. It runs the subcommand with that decision's reference."""

    async def handle(desk: HandlerContext, tap: Interaction) -> Answer:
        verb, _, ref = tap.value.partition(" ")
        response = await verbs[verb](desk, replace(tap, name=verb, text=ref, value=""))
        if isinstance(response, str):
            await desk.send_ephemeral(tap, response)
        elif response is not None:
            await desk.send_ephemeral(tap, response["text"], response["blocks"])
        return None

    return handle


def make_fallback_handler(verbs: Mapping[str, Handler]) -> Handler:
    """Return the handler for unknown subcommands, which tries to work out what the user meant.

    It recognises Welsh subcommands, typed votes (which never count as votes), the committee's own word for an
    alternate, the labels of Home tab buttons and common synonyms. Anything else shows the help.
    """

    async def handle(desk: HandlerContext, tap: Interaction) -> Answer:
        if (subcommand := IN_WELSH.get(tap.name)) is not None:
            return await verbs[subcommand](desk, replace(tap, name=subcommand))
        if is_like_a_vote(typed := f"{tap.name} {tap.text}".strip()):
            return await verbs["vote"](desk, replace(tap, name="vote", text=typed))
        words = await desk.words(tap)
        terms = await desk.read(terms_here, TermsQuery(act=tap.act, channel=tap.channel))
        vocabularies = [body_words(body_terms) for body_terms in terms]
        if tap.name in {
            word.lower()
            for vocabulary in vocabularies
            for word in (vocabulary["alternate"], words.say("own-word", **vocabulary))
        }:
            return await verbs["alternate"](desk, tap)
        if (synonym := called_otherwise(tap.name, tap.text, verbs, words)) is not None:
            subcommand, rest = synonym
            return await verbs[subcommand](desk, replace(tap, name=subcommand, text=rest))
        return await verbs["help"](desk, tap)

    return handle


def make_message_command(kind: str) -> Handler:
    """Return a subcommand handler that privately shows a decision's message of this kind, with its buttons."""
    return make_decision_command(make_message_handler(kind))


def make_message_handler(kind: str) -> Handler:
    """Return a handler that privately shows the message of this kind for the decision in `tap.value`."""

    async def handle(desk: HandlerContext, tap: Interaction) -> Answer:
        about = await desk.read(
            brief, BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, reader=tap.act.person)
        )
        words = await desk.words(tap)
        message = RENDER[kind](read_in(about, words), {}, words.in_currency(about.terms.currency) if about else words)
        if message is None:
            return words.say("nothing-asked", ref=about.decision.ref if about else tap.text)
        return build_ephemeral(message.text, message.blocks)

    return handle


async def confirm_command(desk: HandlerContext, tap: Interaction, result: object, done: str) -> Answer:
    """Confirm what a slash command recorded. `done` is the confirmation's message key.

    Button presses and most refusals get no response here, because the service sends a direct message. The exception is
    a refusal whose reading is "register", such as an unknown decision, which has no direct message.
    """
    if tap.act.via != "command":
        return None
    words = await desk.words(tap)
    about = await desk.read(brief, BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, outlook=False))
    if isinstance(result, Refusal):
        return words.reason(result.finding, None) if result.finding.reading == "register" else None
    return words.say(done, ref=about.decision.ref if about else "")


def build_ephemeral(text: str, blocks: list[dict[str, Any]]) -> Mapping[str, Any]:
    """Build a response that only the user who typed the command can see."""
    return {"response_type": "ephemeral", "text": text, "blocks": blocks}


# Read what follows each subcommand, before its handler runs.
# The handler finds a reference or a committee in `Interaction.text`. The person's own words go to `Interaction.typed`,
# and `HandlerContext` puts them in whichever form opens.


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
