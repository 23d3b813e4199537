"""Slack handlers for adding a paper to an agenda item, and for recording that the agenda and papers were sent."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Any

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import (
    open_meeting_modal,
    refresh_parent_modal,
    respond_to_meeting_form,
    show_result_page,
)
from bot.handlers.core.uploaded_files import answer_in_time, get_uploaded_file, read_paper
from bot.services.agenda.papers import AddPaper, PaperAdded, SendPapers, add_paper, send_papers
from bot.services.agenda.uploads import UploadPaper, upload_paper
from bot.text import plainly
from bot.views.components import pages
from bot.views.meetings import papers

WAIT_SECONDS = 2.0
"""How long the acknowledgement waits for an upload to be checked and stored."""


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that adds a paper. Files can be uploaded only in Slack."""
    render = partial(papers.adding, reads_files=desk.reads_files and not tap.act.browser)
    await open_meeting_modal(desk, tap, render, "agenda-item")
    return None


async def add(desk: HandlerContext, tap: Interaction) -> Answer:
    facts = {name: tap.entered(name) for name in ("item", "title", "link")}
    words, file = await desk.words(tap), get_uploaded_file(tap)
    if "file" in tap.all_entered and (file is None) != bool(facts["link"].strip()):
        return _reject(words.say("upload-missing" if file is None else "upload-both"))
    if file is not None:

        def render(errors: list[str]) -> Mapping[str, Any]:
            lines = [words.say("upload-failed"), *errors] if errors else [words.say("paper-added-done")]
            return pages.page(words, "paper", lines)

        work, waiting = _upload(desk, tap, file), pages.page(words, "paper", [words.say("upload-working")])
        return await answer_in_time(desk, tap, work, seconds=WAIT_SECONDS, waiting=waiting, render=render)
    return await respond_to_meeting_form(
        desk, tap, await desk.run(add_paper, AddPaper(act=tap.act, **facts)), "paper-added-done"
    )


async def _upload(desk: HandlerContext, tap: Interaction, file: Mapping[str, Any]) -> Answer:
    words = await desk.words(tap)
    if isinstance(paper := await read_paper(desk, file, words), str):
        return _reject(paper)
    item, title = tap.entered("item"), tap.entered("title")
    command = UploadPaper(act=tap.act, item=item, title=title, ending=paper.ending, data=paper.data, pages=paper.pages)
    result = await desk.run(upload_paper, command)
    if isinstance(result, PaperAdded) and result.left_out:
        await refresh_parent_modal(desk, tap, words.say("paper-added-done"))
        lines = [words.say("upload-added-separately"), words.say(f"upload-{result.left_out}")]
        return {"response_action": "update", "view": pages.page(words, "paper", lines)}
    return await respond_to_meeting_form(desk, tap, result, "paper-added-done")


def _reject(message: str) -> Answer:
    return {"response_action": "errors", "errors": {"file": plainly(message)}}


async def out(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record that a meeting's agenda and papers have been sent out."""
    result = await desk.run(send_papers, SendPapers(act=tap.act_on_page, meeting=tap.value))
    await show_result_page(desk, tap, result, "papers-out-done")
    return None


ACTIONS = {"agenda.paper": ask, "agenda.papers-out": out}
VIEWS = {"agenda.paper": add}
