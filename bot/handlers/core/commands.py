"""Read what follows a `/quorate` subcommand. Without a reference, the channel's open decision is used."""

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

    async def handle(context: HandlerContext, interaction: Interaction) -> Answer:
        query = MeantQuery(act=interaction.act, typed=interaction.text, channel=interaction.channel, **meaning)
        if interaction.text and interaction.text in interaction.typed and interaction.act.via == "command":
            query = await _doubt_reference(context, query)
        result = await context.read(meant, query)
        if not isinstance(result, Refusal):
            return await handler(context, replace(interaction, value=result))
        if (code := result.finding.code) in SEVERAL | NONE or (interaction.typed and code == "no-such-reference"):
            return await _offer_choices(context, interaction, query, result.finding)
        return await _explain_refusal(context, interaction, interaction.text.partition(" ")[0], result.finding)

    return handle


async def _offer_choices(context: HandlerContext, interaction: Interaction, query: MeantQuery, why: Finding) -> Answer:
    """Offer the decisions on which the person may use the command. If it is refused on them all, say why."""
    if why.code in NONE:  # These buttons only open Details.
        query = replace(query, ended=False, either=False, to="", offered_for="")
    choices = await context.read(list_choices, query)
    refused = [(decision.id, finding) for decision, finding in choices if finding is not None]
    allowed = tuple(decision for decision, finding in choices if finding is None)
    if refused and not allowed:
        return await _explain_refusal(context, interaction, *refused[0])
    message = which(why, interaction.name, allowed, await context.words(interaction))
    return build_ephemeral(message.text, message.blocks)


async def _explain_refusal(context: HandlerContext, interaction: Interaction, decision: str, finding: Finding) -> str:
    subject = await read_refusal_context(context, replace(interaction, value=decision))
    return knowing(await context.words(interaction), subject).reason(finding, subject.terms if subject else None)


async def _doubt_reference(context: HandlerContext, query: MeantQuery) -> MeantQuery:
    """Ask which decision is meant if a reference inside a sentence is one of several, as in "replaced by REF"."""
    refs = {decision.ref for decision in await context.read(meant_here, query)}
    return replace(query, typed="") if refs > set(decision_typed(query.typed).refs) else query


def make_choice_handler(verbs: Mapping[str, Handler]) -> Handler:
    """Return a handler for the buttons that pick a decision. It runs the subcommand with that decision's reference."""

    async def handle(context: HandlerContext, interaction: Interaction) -> Answer:
        verb, _, ref = interaction.value.partition(" ")
        response = await verbs[verb](context, replace(interaction, name=verb, text=ref, value=""))
        if isinstance(response, str):
            await context.send_ephemeral(interaction, response)
        elif response is not None:
            await context.send_ephemeral(interaction, response["text"], response["blocks"])
        return None

    return handle


def make_fallback_handler(verbs: Mapping[str, Handler]) -> Handler:
    """Return the handler for unknown subcommands, which tries to work out what the user meant.

    It recognises Welsh subcommands, typed votes (which never count as votes), the committee's own word for an
    alternate, the labels of Home tab buttons and common synonyms. Anything else shows the help.
    """

    async def handle(context: HandlerContext, interaction: Interaction) -> Answer:
        if (subcommand := IN_WELSH.get(interaction.name)) is not None:
            return await verbs[subcommand](context, replace(interaction, name=subcommand))
        if is_like_a_vote(typed := f"{interaction.name} {interaction.text}".strip()):
            return await verbs["vote"](context, replace(interaction, name="vote", text=typed))
        words = await context.words(interaction)
        terms = await context.read(terms_here, TermsQuery(act=interaction.act, channel=interaction.channel))
        vocabularies = [body_words(body_terms) for body_terms in terms]
        if interaction.name in {
            word.lower()
            for vocabulary in vocabularies
            for word in (vocabulary["alternate"], words.say("own-word", **vocabulary))
        }:
            return await verbs["alternate"](context, interaction)
        if (synonym := called_otherwise(interaction.name, interaction.text, verbs, words)) is not None:
            subcommand, rest = synonym
            return await verbs[subcommand](context, replace(interaction, name=subcommand, text=rest))
        return await verbs["help"](context, interaction)

    return handle


def make_message_command(kind: str) -> Handler:
    """Return a subcommand handler that privately shows a decision's message of this kind, with its buttons."""
    return make_decision_command(make_message_handler(kind))


def make_message_handler(kind: str) -> Handler:
    """Return a handler that privately shows the message of this kind for the decision in `interaction.value`."""

    async def handle(context: HandlerContext, interaction: Interaction) -> Answer:
        about = await context.read(
            brief,
            BriefQuery(
                act=interaction.act,
                decision=interaction.value,
                channel=interaction.channel,
                reader=interaction.act.person,
            ),
        )
        words = await context.words(interaction)
        message = RENDER[kind](read_in(about, words), {}, words.in_currency(about.terms.currency) if about else words)
        if message is None:
            return words.say("nothing-asked", ref=about.decision.ref if about else interaction.text)
        return build_ephemeral(message.text, message.blocks)

    return handle


async def confirm_command(context: HandlerContext, interaction: Interaction, result: object, done: str) -> Answer:
    """Confirm what a slash command recorded. `done` is the confirmation's message key.

    Button presses and most refusals get no response here, because the service sends a direct message. The exception is
    a refusal whose reading is "register", such as an unknown decision, which has no direct message.
    """
    if interaction.act.via != "command":
        return None
    words = await context.words(interaction)
    about = await context.read(
        brief, BriefQuery(act=interaction.act, decision=interaction.value, channel=interaction.channel, outlook=False)
    )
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


async def split_text(context: HandlerContext, interaction: Interaction) -> tuple[Argument, str]:
    """Return the split text of a command, and the ID of the committee that it names or ""."""
    if not interaction.text:
        return Argument(text=""), ""
    return await context.read(
        read_argument, ArgumentQuery(act=interaction.act, text=interaction.text, channel=interaction.channel)
    )


def with_words(verb: str, handler: Handler) -> Handler:
    async def handle(context: HandlerContext, interaction: Interaction) -> Answer:
        name = _REST_OF_NAME.get(verb)
        text = re.sub(rf"^({name})(:|( on| about| to)?(\s|$))", "", interaction.text) if name else interaction.text
        argument, body = await split_text(context, replace(interaction, text=text))
        whole = argument.text if argument.words else ""
        if verb in IN_A_COMMITTEE:
            interaction = replace(interaction, value=body, typed=whole)
        elif verb in ABOUT_A_PERSON and _MENTION.search(text):
            named = await context.read(
                read_typed_cover, TypedCoverQuery(act=interaction.act, text=text, channel=interaction.channel)
            )
            interaction = replace(interaction, typed=f"<@{named.person}>" if named.person else whole)
        elif verb not in ABOUT_A_DECISION | WITHOUT_A_FORM:
            # The only field for apologies is for views, which go to the meeting. "I am ill" must not.
            interaction = replace(interaction, text=argument.committee, typed="" if verb == "apologies" else whole)
        elif argument.words and verb in WITHOUT_A_FORM:
            message = render_words_refused(verb, argument.reference, await context.words(interaction))
            return build_ephemeral(message.text, message.blocks)
        elif argument.words:
            interaction = replace(
                interaction, text=argument.reference, typed="" if is_like_a_vote(argument.words) else argument.words
            )
        return await run_keeping_words(handler, context, interaction)

    return handle


async def run_keeping_words(handler: Handler, context: HandlerContext, interaction: Interaction) -> Answer:
    """Run a command. If it asks which decision or meeting is meant, its buttons pass the words on."""
    answer = await handler(context, interaction)
    if interaction.typed and isinstance(answer, Mapping):
        return {**answer, "blocks": pass_words_on(answer["blocks"], interaction.typed)}
    return answer
