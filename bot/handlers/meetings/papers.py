"""Adding a paper to an agenda item, and saying that agenda and papers are out."""

from __future__ import annotations

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import done, opens_meeting, page_after
from bot.services.agenda.papers import AddPaper, SendPapers, add_paper, send_papers
from bot.views.meetings import papers


async def add(desk: HandlerContext, tap: Interaction) -> Answer:
    facts = {name: tap.entered(name) for name in ("item", "title", "link")}
    return await done(desk, tap, await desk.run(add_paper, AddPaper(act=tap.act, **facts)), "paper-added-done")


async def out(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(send_papers, SendPapers(act=tap.act_on_page, meeting=tap.value))
    await page_after(desk, tap, result, "papers-out-done")
    return None


ACTIONS = {"agenda.paper": opens_meeting(papers.adding, "agenda-item"), "agenda.papers-out": out}
VIEWS = {"agenda.paper": add}
