"""Slack handlers for a person's notification settings."""

from __future__ import annotations

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.slack_people import fetch_person_if_unknown
from bot.services.reminders.notices import ChooseNotices, NoticesQuery, choose_notices, has_chosen_notices, notices_of
from bot.views.people import notices as views
from storage.facts import Notices


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the user's notification settings (`/quorate notify`)."""
    current = await desk.read(notices_of, NoticesQuery(act=tap.act))
    is_chosen = await desk.read(has_chosen_notices, NoticesQuery(act=tap.act))
    await desk.open_modal(tap, views.page(current, await desk.words(tap), is_default=not is_chosen))
    return None


async def choose(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save the chosen notification setting, and refresh the page."""
    await fetch_person_if_unknown(desk, tap, tap.act.person)
    chosen = Notices(tap.name.removeprefix("notices."))
    await desk.run(choose_notices, ChooseNotices(act=tap.act, notices=chosen))
    await desk.update_modal(tap, views.page(chosen, await desk.words(tap), recorded=True))
    return None


ACTIONS = {"notices.all": choose, "notices.owed": choose, "notices.digest": choose}
VERBS = {"notify": ask}
