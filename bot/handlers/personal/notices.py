"""Choosing how much one is sent."""

from __future__ import annotations

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.slack_people import fetch_person_if_unknown
from bot.services.reminders.notices import ChooseNotices, NoticesQuery, choose_notices, notices_of
from bot.views.people import notices as views
from storage.facts import Notices


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate notify`."""
    now = await desk.read(notices_of, NoticesQuery(act=tap.act))
    await desk.open_modal(tap, views.page(now, await desk.words(tap)))
    return None


async def choose(desk: HandlerContext, tap: Interaction) -> Answer:
    """One tap; the page then says what holds."""
    await fetch_person_if_unknown(desk, tap, tap.act.person)
    chosen = Notices(tap.name.removeprefix("notices."))
    await desk.run(choose_notices, ChooseNotices(act=tap.act, notices=chosen))
    await desk.update_modal(tap, views.page(chosen, await desk.words(tap), recorded=True))
    return None


ACTIONS = {f"notices.{one.value}": choose for one in Notices}
VERBS = {"notify": ask}
