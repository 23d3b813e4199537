"""The buttons on Home, Admin and Settings that open a page. Most pages can also be reached by a command."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

from bot.handlers.bodies import (
    between,
    budgets,
    earlier,
    erasing,
    founding,
    letterheads,
    matters,
    members,
    publishing,
    written_terms,
)
from bot.handlers.core.context import find_origin
from bot.handlers.core.out_of_date import answer_out_of_date
from bot.handlers.decisions import decision_log, looking_up
from bot.handlers.meetings import action_log, files, uploads
from bot.handlers.personal import acting, attendance, calendars, duties, notices
from bot.handlers.votes import recording
from bot.page_links import can_serve_pages
from bot.services.read_models.drafts import DraftsQuery, bodies_in_charge_of
from bot.views.components import home_pages
from bot.views.duties.home import GO
from bot.views.duties.menus import render_admin, render_settings

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.handlers.core.context import Answer, Handler, HandlerContext
    from bot.handlers.core.interactions import Interaction


async def open_admin(desk: HandlerContext, tap: Interaction) -> Answer:
    bodies = await desk.read(bodies_in_charge_of, DraftsQuery(act=tap.act))
    await desk.open_modal(tap, render_admin(await desk.words(tap), is_officer=bool(bodies)))
    return None


async def _open_settings(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, render_settings(await desk.words(tap), has_page=can_serve_pages(desk.site)))
    return None


_HANDLER_BY_ACTION: Mapping[str, Handler] = {
    "home.duties": duties.show,
    "home.calendar": calendars.show,
    "home.acting": acting.show,
    "home.votes": recording.votes,
    "home.members": members.show,
    "home.decisions": decision_log.open_log,
    "home.help": looking_up.help_,
}
_PAGES: Mapping[str, Handler] = {
    "report": between.ask_report,
    "parent": between.ask_parent,
    "budgets": budgets.show,
    "earlier": earlier.ask,
    "erase": erasing.ask,
    "setup": founding.start,
    "terms": founding.change,
    "letterhead": letterheads.ask,
    "risks": matters.show,
    "groups": matters.show_groups,
    "members": members.show,
    "appoint": members.ask,
    "outside": members.ask_outside,
    "publish": publishing.ask,
    "clauses": written_terms.read,
    "file": files.typed,
    "attendance": attendance.show,
    "notify": notices.ask,
    "papers": uploads.show_next,
    "actions": action_log.show_log,
    "settings": _open_settings,
}
"""Maps the value of a `GO` button, which is the name of a page's command, to its handler."""


async def page(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open a command's page. If the command answers with a message, show that in a modal."""
    if tap.name == GO:
        name, handler = tap.value, _PAGES.get(tap.value, answer_out_of_date)
        command = replace(tap, name=name, channel=find_origin(tap), text="", value="")
    else:
        name, handler = tap.name.removeprefix("home."), _HANDLER_BY_ACTION[tap.name]
        command = replace(tap, channel=tap.channel if name == "help" else "", text="", value="")
    answer: Any = await handler(desk, command)
    if answer is not None:
        blocks = answer["blocks"] if isinstance(answer, dict) else home_pages.sentence(answer)
        await desk.open_modal(tap, home_pages.page(name, blocks, await desk.words(tap)))
    return None


ACTIONS = {
    "home.duties": page,
    "home.calendar": page,
    "home.acting": page,
    "home.votes": page,
    "home.members": page,
    "home.decisions": page,
    "home.help": page,
    "home.go": page,
    "home.admin": open_admin,
}
