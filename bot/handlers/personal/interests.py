"""Handlers for declaring, changing and reading interests, and for the yearly confirmations."""

from dataclasses import replace

from bot.handlers.core.answers import render_refusal_page, respond_to_form
from bot.handlers.core.commands import make_decision_command, run_keeping_words, split_text
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.votes import conflicts
from bot.handlers.votes.conflicts import (
    confirm,
    list_chosen_votes,
    open_for_vote,
    open_form,
    read_open_votes,
    read_register_fields,
    record,
)
from bot.rules.facts.findings import Refusal
from bot.rules.parsing.commands import telling
from bot.rules.terms.interests import NOTHING, Confirms
from bot.services.conflicts.declaring_and_ruling import WithdrawableQuery, list_withdrawable
from bot.services.conflicts.subjects import DeclarationQuery
from bot.services.interests.confirmations import ConfirmYearly, YearlyConfirmed, confirm_yearly
from bot.services.interests.declarations import (
    ChangeInterest,
    DeclareInterest,
    EndInterest,
    InterestEnded,
    declare_interest,
    end_interest,
)
from bot.services.interests.publication import BodyRequest, WithholdInterest, load_own_interests, withhold_interest
from bot.services.interests.register import (
    InterestQuery,
    InterestsBrief,
    InterestsQuery,
    interest_of,
    interests_of,
)
from bot.views.bodies import publishing
from bot.views.components.blocks import Block
from bot.views.people import interests

REGISTER = "page.interests"
_ITEM = (("item",), ("agenda", "item"), ("eitem",))
_NOTHING = (("nothing",), ("none",), ("nil",), ("no", "interest"), ("no", "interests"), ("dim",), ("dim", "byd"))
_INTEREST = (
    ("conflict",),
    ("conflict", "interest"),
    ("me",),
    ("myself",),
    ("interest",),
    ("interests",),
    ("new", "interest"),
    ("buddiant",),
    ("buddiannau",),
)
"""The words that may follow `/quorate declare` without describing an interest."""


async def ask(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open "Declare an interest". `/quorate declare REF` presets that vote, and `declare item` the next meeting.

    A button whose value is a committee presets that committee's register. Otherwise the open vote comes first.
    """
    argument, body = await split_text(context, interaction)
    typed = telling(argument.words)
    if typed and typed not in (*_ITEM, *_INTEREST, *_NOTHING):
        interaction = replace(interaction, typed=argument.words)
    if argument.reference and interaction.typed:
        return await run_keeping_words(
            make_decision_command(open_for_vote, offered_for="conflict"),
            context,
            replace(interaction, text=argument.reference),
        )
    if argument.reference:
        return await open_for_vote(context, replace(interaction, value=argument.reference))
    if any(typed[: len(name)] == name for name in _ITEM):
        return await conflicts.ask_for_item(context, interaction)
    is_about_register = interaction.value not in {"", "any"}
    query = DeclarationQuery(act=interaction.act, body=body or interaction.value, channel=interaction.channel)
    entered = {"about": interests.REGISTER} if is_about_register else {}
    if typed in _NOTHING:
        entered = {"about": interests.REGISTER, "kind": NOTHING}
    await open_form(context, interaction, query, entered)
    return None


async def nothing(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record that the user has no interests to declare, and refresh the register if it is open."""
    result = await context.run(
        declare_interest, DeclareInterest(act=interaction.act, body=interaction.value, kind=NOTHING)
    )
    if interaction.view.get("type") != "modal":
        return None
    if isinstance(result, Refusal):
        await context.update_modal(interaction, await render_refusal_page(context, interaction, result.finding))
    else:
        await _refresh_register(context, interaction)
    return None


async def ask_change(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that changes or ends a declared interest."""
    await _open_interest_form(context, interaction)
    return None


async def change(context: HandlerContext, interaction: Interaction) -> Answer:
    entry = ChangeInterest(act=interaction.act, interest=interaction.value, **read_register_fields(interaction))
    return await record(context, interaction, votes=list_chosen_votes(interaction), entry=entry)


async def end(context: HandlerContext, interaction: Interaction) -> Answer:
    command = EndInterest(act=interaction.act, interest=interaction.value, ends_on=interaction.entered("ends_on"))
    result = await context.run(end_interest, command)
    is_ahead = isinstance(result, InterestEnded) and result.is_ahead
    return await respond_to_form(
        context, interaction, result, "interest-ending-done" if is_ahead else "interest-ended-done"
    )


async def use(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open "Declare an interest" for a vote, filled in from the registered interest that the vote seems to concern."""
    decision, _, interest_id = interaction.value.partition(":")
    interest = await context.read(interest_of, InterestQuery(act=interaction.act, interest=interest_id))
    words = await context.words(interaction)
    entered = interests.prefill(interest.kind, interest.nature, interest.organisation, words) if interest else {}
    return await open_for_vote(context, replace(interaction, value=decision), entered)


async def show(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show a committee's register of interests, from `/quorate interests` or a button."""
    if interaction.view.get("callback_id") == REGISTER:
        await _refresh_register(context, interaction)
        return None
    query = InterestsQuery(act=interaction.act, body=interaction.value, channel=interaction.channel)
    register = await context.read(interests_of, query)
    words = await context.words(interaction)
    await context.open_modal(
        interaction,
        interests.nobody(words) if register is None else await render_register(context, interaction, register),
    )
    return None


async def show_publication(context: HandlerContext, interaction: Interaction) -> Answer:
    own = await context.read(load_own_interests, BodyRequest(act=interaction.act, body=interaction.value))
    await context.open_modal(interaction, publishing.render_page(own, await context.words(interaction)))
    return None


async def withhold(context: HandlerContext, interaction: Interaction) -> Answer:
    """Withhold an interest's details, or allow them to be published again."""
    command = WithholdInterest(
        act=interaction.act_on_page, interest=interaction.value, withheld=interaction.name == "interest.withhold"
    )
    result = await context.run(withhold_interest, command)
    if isinstance(result, Refusal):
        await context.update_modal(interaction, await render_refusal_page(context, interaction, result.finding))
        return None
    own = await context.read(load_own_interests, BodyRequest(act=interaction.act, body=result.body))
    await context.update_modal(interaction, publishing.render_page(own, await context.words(interaction)))
    return None


async def _refresh_register(context: HandlerContext, interaction: Interaction) -> None:
    register = await context.read(interests_of, InterestsQuery(act=interaction.act, body=interaction.value))
    if register is not None:
        await context.update_modal(interaction, await render_register(context, interaction, register))


async def render_register(context: HandlerContext, interaction: Interaction, register: InterestsBrief) -> Block:
    own = tuple(declared.made.id for declared in register.mine.on_matters) if register.mine else ()
    withdrawable = await context.read(list_withdrawable, WithdrawableQuery(act=interaction.act, conflicts=own))
    return interests.register(register, await context.words(interaction), withdrawable)


async def _open_interest_form(context: HandlerContext, interaction: Interaction) -> None:
    """Open the form that changes or ends one of the user's own interests."""
    interest = await context.read(interest_of, InterestQuery(act=interaction.act, interest=interaction.value))
    register = (
        await context.read(interests_of, InterestsQuery(act=interaction.act, body=interest.body)) if interest else None
    )
    words = await context.words(interaction)
    if interest is None or register is None:
        await context.open_modal(interaction, interests.nobody(words))
    elif interaction.name == "interest.end":
        await context.open_modal(interaction, interests.ending(interest, register.today.isoformat(), words))
    else:
        await context.open_modal(
            interaction, interests.changing(interest, words, await read_open_votes(context, interaction))
        )


async def open_confirmation(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that confirms both membership and declared interests, from `/quorate confirm` or a button."""
    query = InterestsQuery(act=interaction.act, body=interaction.value, channel=interaction.channel)
    register = await context.read(interests_of, query)
    words = await context.words(interaction)
    await context.open_modal(
        interaction, interests.nobody(words) if register is None else interests.confirming(register, words)
    )
    return None


async def send(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record each answer in the yearly confirmation form. If the user's interests have changed, show the register."""
    done: list[str] = []
    words = await context.words(interaction)
    if membership := interaction.entered("membership"):
        result = await context.run(
            confirm_yearly, _build_command(interaction, Confirms.MEMBERSHIP, confirmed=membership == "yes")
        )
        if not isinstance(result, YearlyConfirmed):
            return await respond_to_form(context, interaction, result, "")
        done.append("confirm-done-membership" if result.confirmed else "confirm-done-stops")
    declared = interaction.entered("declarations")
    if declared == "right":
        result = await context.run(confirm_yearly, _build_command(interaction, Confirms.DECLARATIONS))
        if not isinstance(result, YearlyConfirmed):
            return await respond_to_form(context, interaction, result, "")
        done.append("confirm-done-nothing" if result.nothing else "confirm-done-declarations")
    if declared == "changed":
        register = await context.read(interests_of, InterestsQuery(act=interaction.act, body=interaction.value))
        if register is not None:
            return {"response_action": "update", "view": interests.register(register, words)}
    lines = [words.say(key) for key in done or ("confirm-done-neither",)]
    return await confirm(context, interaction, lines, offer_votes=declared == "right")


async def go_on(context: HandlerContext, interaction: Interaction) -> Answer:
    """Confirm from a button that the user continues as a member. The request message is then updated."""
    await context.run(confirm_yearly, _build_command(interaction, Confirms.MEMBERSHIP))
    return None


def _build_command(interaction: Interaction, confirms: Confirms, *, confirmed: bool = True) -> ConfirmYearly:
    """Build the command for one of the form's two answers, each of which needs its own idempotency key."""
    act = (
        replace(interaction.act, request=f"{interaction.act.request}:{confirms.value}")
        if interaction.act.request
        else interaction.act
    )
    return ConfirmYearly(act=act, body=interaction.value, confirms=confirms, confirmed=confirmed)


ACTIONS = {
    "interest.declare": ask,
    "interest.nothing": nothing,
    "interest.change": ask_change,
    "interest.end": ask_change,
    "interest.use": use,
    "interests.show": show,
    "interests.publication": show_publication,
    "interest.withhold": withhold,
    "interest.allow": withhold,
    "confirm.open": open_confirmation,
    "confirm.member": go_on,
}
VIEWS = {"interest.change": change, "interest.end": end, "confirm.yearly": send}
VERBS = {"declare": ask, "interests": show, "confirm": open_confirmation}
