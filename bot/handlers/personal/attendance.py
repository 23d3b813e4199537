"""How often the members of a body came."""

from __future__ import annotations

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.services.read_models.attendance import AttendanceQuery, attendance
from bot.views.components import pages
from bot.views.people import attendance as views


async def show(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate attendance`, or the button below the members."""
    body = tap.value if tap.name == "attendance.show" else ""
    brief = await desk.read(attendance, AttendanceQuery(act=tap.act, channel=tap.channel, body=body))
    said = await desk.words(tap)
    nothing = [said.say("came-none")]
    page = pages.page(said, "came", nothing) if brief is None else views.attendance(brief, said)
    await desk.open_modal(tap, page)
    return None


ACTIONS = {"attendance.show": show}
VERBS = {"attendance": show}
