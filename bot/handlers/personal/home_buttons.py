"""The buttons of one's own page that lead to what can also be typed; there the answer is a page."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

from bot.handlers.bodies import members
from bot.handlers.decisions import looking_up
from bot.handlers.meetings import calling
from bot.handlers.personal import acting, calendars, duties, interests
from bot.handlers.votes import recording
from bot.views.components import home_pages

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.handlers.core.context import Answer, Handler, HandlerContext
    from bot.handlers.core.interactions import Interaction

_TYPED: Mapping[str, Handler] = {
    "home.duties": duties.show,
    "home.meetings": calling.meetings,
    "home.calendar": calendars.show,
    "home.acting": acting.show,
    "home.votes": recording.votes,
    "home.interests": interests.show,
    "home.members": members.show,
    "home.decisions": looking_up.decisions,
    "home.help": looking_up.help_,
}


async def page(desk: HandlerContext, tap: Interaction) -> Answer:
    """What the sub-verb answers privately in a channel, as a page; some open a page themselves."""
    answer: Any = await _TYPED[tap.name](desk, replace(tap, channel="", text="", value=""))
    if answer is not None:
        said = await desk.words(tap)
        blocks = answer["blocks"] if isinstance(answer, dict) else home_pages.sentence(answer)
        await desk.open_modal(tap, home_pages.page(tap.name.removeprefix("home."), blocks, said))
    return None


ACTIONS = dict.fromkeys(_TYPED, page)
