"""Confirming once a year that one goes on as a member, and that what one declared is right."""

from __future__ import annotations

from dataclasses import replace

from bot.handlers.core.answers import respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.votes.declaring import confirm
from bot.rules.terms.interests import Confirms
from bot.services.interests.confirmations import ConfirmYearly, YearlyConfirmed, confirm_yearly
from bot.services.interests.register import InterestsQuery, interests_of
from bot.views.people import interests
from bot.views.people import yearly as views


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate confirm`, or a button: both questions in one form."""
    query = InterestsQuery(act=tap.act, body=tap.value, channel=tap.channel)
    found = await desk.read(interests_of, query)
    said = await desk.words(tap)
    await desk.open_modal(tap, interests.nobody(said) if found is None else views.confirming(found, said))
    return None


async def send(desk: HandlerContext, tap: Interaction) -> Answer:
    """Each question that was answered is an act of its own; where something has changed, the register follows."""
    done: list[str] = []
    said = await desk.words(tap)
    if going := tap.entered("membership"):
        result = await desk.run(confirm_yearly, _command(tap, Confirms.MEMBERSHIP, confirmed=going == "yes"))
        if not isinstance(result, YearlyConfirmed):
            return await respond_to_form(desk, tap, result, "")
        done.append("confirm-done-membership" if result.confirmed else "confirm-done-stops")
    declared = tap.entered("declarations")
    if declared == "right":
        result = await desk.run(confirm_yearly, _command(tap, Confirms.DECLARATIONS))
        if not isinstance(result, YearlyConfirmed):
            return await respond_to_form(desk, tap, result, "")
        done.append("confirm-done-nothing" if result.nothing else "confirm-done-declarations")
    if declared == "changed":
        found = await desk.read(interests_of, InterestsQuery(act=tap.act, body=tap.value))
        if found is not None:
            return {"response_action": "update", "view": interests.register(found, said)}
    lines = [said.say(key) for key in done or ("confirm-done-neither",)]
    return await confirm(desk, tap, lines, offer_votes=declared == "right")


async def go_on(desk: HandlerContext, tap: Interaction) -> Answer:
    """One tap; the message is drawn anew with the answer."""
    await desk.run(confirm_yearly, _command(tap, Confirms.MEMBERSHIP))
    return None


def _command(tap: Interaction, confirms: Confirms, *, confirmed: bool = True) -> ConfirmYearly:
    """Two answers come in one form, so each has a request of its own."""
    act = replace(tap.act, request=f"{tap.act.request}:{confirms.value}") if tap.act.request else tap.act
    return ConfirmYearly(act=act, body=tap.value, confirms=confirms, confirmed=confirmed)


ACTIONS = {"confirm.open": ask, "confirm.member": go_on}
VIEWS = {"confirm.yearly": send}
VERBS = {"confirm": ask}
