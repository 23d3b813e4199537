"""Handlers for declaring, changing and reading interests, and for the yearly confirmations."""

from __future__ import annotations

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


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open "Declare an interest". `/quorate declare REF` presets that vote, and `declare item` the next meeting.

    A button whose value is a committee presets that committee's register. Otherwise the open vote comes first.
    """
    argument, body = await split_text(desk, tap)
    typed = telling(argument.words)
    if typed and typed not in (*_ITEM, *_INTEREST, *_NOTHING):
        tap = replace(tap, typed=argument.words)
    if argument.reference and tap.typed:
        return await run_keeping_words(
            make_decision_command(open_for_vote, offered_for="conflict"), desk, replace(tap, text=argument.reference)
        )
    if argument.reference:
        return await open_for_vote(desk, replace(tap, value=argument.reference))
    if any(typed[: len(name)] == name for name in _ITEM):
        return await conflicts.ask_for_item(desk, tap)
    is_about_register = tap.value not in {"", "any"}
    query = DeclarationQuery(act=tap.act, body=body or tap.value, channel=tap.channel)
    entered = {"about": interests.REGISTER} if is_about_register else {}
    if typed in _NOTHING:
        entered = {"about": interests.REGISTER, "kind": NOTHING}
    await open_form(desk, tap, query, entered)
    return None


async def nothing(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record that the user has no interests to declare, and refresh the register if it is open."""
    result = await desk.run(declare_interest, DeclareInterest(act=tap.act, body=tap.value, kind=NOTHING))
    if tap.view.get("type") != "modal":
        return None
    if isinstance(result, Refusal):
        await desk.update_modal(tap, await render_refusal_page(desk, tap, result.finding))
    else:
        await _refresh_register(desk, tap)
    return None


async def ask_change(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that changes or ends a declared interest."""
    await _open_interest_form(desk, tap)
    return None


async def change(desk: HandlerContext, tap: Interaction) -> Answer:
    entry = ChangeInterest(act=tap.act, interest=tap.value, **read_register_fields(tap))
    return await record(desk, tap, votes=list_chosen_votes(tap), entry=entry)


async def end(desk: HandlerContext, tap: Interaction) -> Answer:
    command = EndInterest(act=tap.act, interest=tap.value, ends_on=tap.entered("ends_on"))
    result = await desk.run(end_interest, command)
    is_ahead = isinstance(result, InterestEnded) and result.is_ahead
    return await respond_to_form(desk, tap, result, "interest-ending-done" if is_ahead else "interest-ended-done")


async def use(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open "Declare an interest" for a vote, filled in from the registered interest that the vote seems to concern."""
    decision, _, interest_id = tap.value.partition(":")
    interest = await desk.read(interest_of, InterestQuery(act=tap.act, interest=interest_id))
    words = await desk.words(tap)
    entered = interests.prefill(interest.kind, interest.nature, interest.organisation, words) if interest else {}
    return await open_for_vote(desk, replace(tap, value=decision), entered)


async def show(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show a committee's register of interests, from `/quorate interests` or a button."""
    if tap.view.get("callback_id") == REGISTER:
        await _refresh_register(desk, tap)
        return None
    query = InterestsQuery(act=tap.act, body=tap.value, channel=tap.channel)
    register = await desk.read(interests_of, query)
    words = await desk.words(tap)
    await desk.open_modal(
        tap, interests.nobody(words) if register is None else await render_register(desk, tap, register)
    )
    return None


async def show_publication(desk: HandlerContext, tap: Interaction) -> Answer:
    own = await desk.read(load_own_interests, BodyRequest(act=tap.act, body=tap.value))
    await desk.open_modal(tap, publishing.render_page(own, await desk.words(tap)))
    return None


async def withhold(desk: HandlerContext, tap: Interaction) -> Answer:
    """Withhold an interest's details, or allow them to be published again."""
    command = WithholdInterest(act=tap.act_on_page, interest=tap.value, withheld=tap.name == "interest.withhold")
    result = await desk.run(withhold_interest, command)
    if isinstance(result, Refusal):
        await desk.update_modal(tap, await render_refusal_page(desk, tap, result.finding))
        return None
    own = await desk.read(load_own_interests, BodyRequest(act=tap.act, body=result.body))
    await desk.update_modal(tap, publishing.render_page(own, await desk.words(tap)))
    return None


async def _refresh_register(desk: HandlerContext, tap: Interaction) -> None:
    register = await desk.read(interests_of, InterestsQuery(act=tap.act, body=tap.value))
    if register is not None:
        await desk.update_modal(tap, await render_register(desk, tap, register))


async def render_register(desk: HandlerContext, tap: Interaction, register: InterestsBrief) -> Block:
    own = tuple(declared.made.id for declared in register.mine.on_matters) if register.mine else ()
    withdrawable = await desk.read(list_withdrawable, WithdrawableQuery(act=tap.act, conflicts=own))
    return interests.register(register, await desk.words(tap), withdrawable)


async def _open_interest_form(desk: HandlerContext, tap: Interaction) -> None:
    """Open the form that changes or ends one of the user's own interests."""
    interest = await desk.read(interest_of, InterestQuery(act=tap.act, interest=tap.value))
    register = await desk.read(interests_of, InterestsQuery(act=tap.act, body=interest.body)) if interest else None
    words = await desk.words(tap)
    if interest is None or register is None:
        await desk.open_modal(tap, interests.nobody(words))
    elif tap.name == "interest.end":
        await desk.open_modal(tap, interests.ending(interest, register.today.isoformat(), words))
    else:
        await desk.open_modal(tap, interests.changing(interest, words, await read_open_votes(desk, tap)))


async def open_confirmation(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that confirms both membership and declared interests, from `/quorate confirm` or a button."""
    query = InterestsQuery(act=tap.act, body=tap.value, channel=tap.channel)
    register = await desk.read(interests_of, query)
    words = await desk.words(tap)
    await desk.open_modal(tap, interests.nobody(words) if register is None else interests.confirming(register, words))
    return None


async def send(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record each answer in the yearly confirmation form. If the user's interests have changed, show the register."""
    done: list[str] = []
    words = await desk.words(tap)
    if membership := tap.entered("membership"):
        result = await desk.run(confirm_yearly, _build_command(tap, Confirms.MEMBERSHIP, confirmed=membership == "yes"))
        if not isinstance(result, YearlyConfirmed):
            return await respond_to_form(desk, tap, result, "")
        done.append("confirm-done-membership" if result.confirmed else "confirm-done-stops")
    declared = tap.entered("declarations")
    if declared == "right":
        result = await desk.run(confirm_yearly, _build_command(tap, Confirms.DECLARATIONS))
        if not isinstance(result, YearlyConfirmed):
            return await respond_to_form(desk, tap, result, "")
        done.append("confirm-done-nothing" if result.nothing else "confirm-done-declarations")
    if declared == "changed":
        register = await desk.read(interests_of, InterestsQuery(act=tap.act, body=tap.value))
        if register is not None:
            return {"response_action": "update", "view": interests.register(register, words)}
    lines = [words.say(key) for key in done or ("confirm-done-neither",)]
    return await confirm(desk, tap, lines, offer_votes=declared == "right")


async def go_on(desk: HandlerContext, tap: Interaction) -> Answer:
    """Confirm from a button that the user continues as a member. The request message is then updated."""
    await desk.run(confirm_yearly, _build_command(tap, Confirms.MEMBERSHIP))
    return None


def _build_command(tap: Interaction, confirms: Confirms, *, confirmed: bool = True) -> ConfirmYearly:
    """Build the command for one of the form's two answers, each of which needs its own idempotency key."""
    act = replace(tap.act, request=f"{tap.act.request}:{confirms.value}") if tap.act.request else tap.act
    return ConfirmYearly(act=act, body=tap.value, confirms=confirms, confirmed=confirmed)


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
