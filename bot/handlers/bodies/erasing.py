"""Erasing words or a person's data from a body's record."""

from __future__ import annotations

from bot.handlers.bodies.members import ask_in_a_body
from bot.handlers.core.answers import respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.services.bodies.erasure import Erase, erase
from bot.views.bodies import erasing

ERASE = "record.erase"


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate erase`: in the body whose channel this is, or in one that somebody is in charge of."""
    await ask_in_a_body(desk, tap, ERASE, erasing.erasing)
    return None


async def record(desk: HandlerContext, tap: Interaction) -> Answer:
    reason = tap.entered("reason")
    shown = erasing.instead(await desk.store.now(), reason, await desk.words(tap))
    about = {"body": tap.value, "words": tap.entered("words"), "person": tap.entered("person")}
    result = await desk.run(erase, Erase(act=tap.act, reason=reason, instead=shown, **about))
    return await respond_to_form(desk, tap, result, "erase-done")


ACTIONS = {ERASE: ask}
VIEWS = {ERASE: record}
VERBS = {"erase": ask}
