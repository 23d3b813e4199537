"""The interview in `/quorate setup` and `/quorate terms`: read a document, save each step, and move between steps."""

from __future__ import annotations

import asyncio
import math
from collections.abc import Callable, Coroutine, Mapping
from dataclasses import replace
from typing import Any

from bot.handlers.bodies.founding_steps import View, look_ahead, put, under, view_of
from bot.handlers.bodies.interview_steps import LoadedInterview, list_ten_answers, load_interview
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.uploaded_files import NotHandedOverError, answer_in_time, get_uploaded_file, read_file
from bot.interview.document import Document
from bot.interview.documents.read import MAX_BYTES, UnreadableDocumentError, read_in_background, read_text
from bot.interview.earlier import from_ten_answers
from bot.interview.state import Interview
from bot.interview.steps import MAX_DOCUMENTS, SUMMARY, add_document, find_open_step, revise, submit_step
from bot.interview.terms import build_terms
from bot.rules.facts.findings import Refusal
from bot.services.common.refusals import refuse_unknown
from bot.services.read_models.drafts import DraftQuery, draft_brief
from bot.services.setup.drafts import has_unfinished_interview
from bot.services.setup.interviews import SaveInterview, save_interview
from bot.text import Words, own, plainly
from bot.views.bodies import interview as views
from bot.views.bodies.interview import ADD, read_position
from bot.views.bodies.setup import OWN_PARTS
from bot.views.components import form, pages

READING_SECONDS = 1.5
"""How long the acknowledgement waits for a document, before it shows that Quorate is reading."""
MAX_FILE_NAME = 100

Render = Callable[[LoadedInterview], View]


async def _load(desk: HandlerContext, tap: Interaction) -> LoadedInterview | None:
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value.partition(":")[0]))
    return await load_interview(desk, tap, brief) if brief else None


async def _render(desk: HandlerContext, tap: Interaction, render: Render) -> View:
    """Render a form from the interview as it is now stored."""
    if (loaded := await _load(desk, tap)) is None:
        return pages.refusal(refuse_unknown("no-such-draft").finding, None, await desk.words(tap))
    return await asyncio.to_thread(render, loaded)


def _render_outdated(loaded: LoadedInterview) -> View:
    return views.add_notice(loaded.render_start(), loaded.words.say("setup-outdated"))


def _update(view: View) -> Answer:
    return {"response_action": "update", "view": view}


async def show_step(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the step that a button names. Nothing is saved."""
    await put(desk, tap, await _render(desk, tap, lambda loaded: loaded.render(tap.value.partition(":")[2])))
    return None


async def show_more_parts(desk: HandlerContext, tap: Interaction) -> Answer:
    """Reveal more fields for pasted text. The others keep their block IDs, so Slack keeps what is in them."""
    position = read_position(tap.view)

    def render(loaded: LoadedInterview) -> View:
        return replace(loaded, digest=position.digest, visit=position.visit).render(position.step, is_short=False)

    await put(desk, tap, await _render(desk, tap, render))
    return None


async def refresh(desk: HandlerContext, tap: Interaction) -> Answer:
    """Leave the waiting screen if the work has been saved. Its own update is lost if Slack or Quorate was down."""
    position = read_position(tap.view)

    def render(loaded: LoadedInterview) -> View:
        if loaded.digest != position.digest:
            return loaded.render("")
        return views.render_waiting(tap.value, position, loaded.words, is_overdue=True)

    await put(desk, tap, await _render(desk, tap, render))
    return None


async def _answer_in_time(
    desk: HandlerContext,
    tap: Interaction,
    work: Callable[[HandlerContext, Interaction, LoadedInterview], Coroutine[Any, Any, Answer]],
    seconds: float = math.inf,
) -> Answer:
    """Do the work for a submitted form, unless the interview has changed since the form was rendered."""
    position, words = read_position(tap.view), await desk.words(tap)

    async def check_and_work() -> Answer:
        loaded = await _load(desk, tap)
        if loaded is not None and loaded.digest == position.digest:
            return await work(desk, tap, loaded)
        if await _was_saved(desk, tap):
            return await _show_next(desk, tap)
        return _update(await _render(desk, tap, _render_outdated))

    def render_errors(errors: list[str]) -> View:
        return views.add_notice(form.amend(tap.view, {}), " ".join(errors))

    waiting = views.render_waiting(tap.value, position, words)
    return await answer_in_time(desk, tap, check_and_work(), seconds=seconds, waiting=waiting, render=render_errors)


async def _was_saved(desk: HandlerContext, tap: Interaction) -> bool:
    """Return whether Slack has sent this form before. The store then repeats its first result instead of refusing."""
    command = SaveInterview(act=tap.act, draft=tap.value, interview={}, replaces="")
    return not isinstance(await desk.run(save_interview, command), Refusal)


async def _show_next(desk: HandlerContext, tap: Interaction) -> Answer:
    """Answer a form that was saved. After the summary come the people or, for a change of terms, the review."""
    step = read_position(tap.view).step
    if step == SUMMARY:
        brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value))
        if brief is not None and not has_unfinished_interview(brief.draft):
            look_ahead(desk, brief)
            return _update(await view_of(desk, tap, tap.value, "people"))
    return _update(await _render(desk, tap, lambda loaded: loaded.render(loaded.find_marked_page(step))))


async def _save(desk: HandlerContext, tap: Interaction, loaded: LoadedInterview, interview: Interview) -> Answer:
    """Save the interview, with its terms if it is finished, and show what comes next."""

    def prepare() -> SaveInterview:
        terms = build_terms(interview, loaded.words) if find_open_step(interview) is None else None
        dumped = interview.model_dump(mode="json")
        return SaveInterview(act=tap.act, draft=loaded.draft.id, interview=dumped, replaces=loaded.digest, terms=terms)

    result = await desk.run(save_interview, await asyncio.to_thread(prepare))
    if isinstance(result, Refusal):
        return _update(pages.refusal(result.finding, None, loaded.words))
    return await _show_next(desk, tap)


async def submit_answers(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save the answers to a step, or confirm the summary."""
    return await _answer_in_time(desk, tap, _take_answers)


async def _take_answers(desk: HandlerContext, tap: Interaction, loaded: LoadedInterview) -> Answer:
    position = read_position(tap.view)
    block_ids = {block_id.rpartition("@")[0]: block_id for block_id in tap.all_entered}
    values = {name: tap.entered(block_id) for name, block_id in block_ids.items()}
    result = await asyncio.to_thread(submit_step, loaded.interview, position.step, values, loaded.words)
    if isinstance(result, Interview):
        return await _save(desk, tap, loaded, result)
    if result.keys() <= block_ids.keys():
        return {"response_action": "errors", "errors": {block_ids[name]: text for name, text in result.items()}}
    return _update(views.add_notice(form.amend(tap.view, {}), own(" ".join(result.values()), views.MAX_LINE)))


async def submit_document(desk: HandlerContext, tap: Interaction) -> Answer:
    """Read an uploaded file or pasted text, and show what was found in it."""
    return await _answer_in_time(desk, tap, _take_document, READING_SECONDS)


async def _take_document(desk: HandlerContext, tap: Interaction, loaded: LoadedInterview) -> Answer:
    words, position = loaded.words, read_position(tap.view)
    file = get_uploaded_file(tap, position.identify("file"))
    parts = (tap.entered(position.identify(f"part.{number}")) for number in range(1, OWN_PARTS + 1))
    text = "\n".join(filter(None, parts)).strip()
    if bool(file) == bool(text):
        error = words.say("setup-document-both" if file else "setup-document-missing")
        return {"response_action": "errors", "errors": {position.identify("file" if file else "part.1"): error}}
    result = await read_given_document(desk, file, text, words)
    if not isinstance(result, str):
        return await _save(desk, tap, loaded, await asyncio.to_thread(_place_document, tap, loaded.interview, result))
    if file:  # An empty form lets the secretary paste the text without first removing the file.
        return _update(views.add_notice(loaded.render(position.step), words.say("setup-document-refused", why=result)))
    return {"response_action": "errors", "errors": {position.identify("part.1"): plainly(result)}}


async def read_given_document(
    desk: HandlerContext, file: Mapping[str, Any] | None, text: str, words: Words
) -> Document | str:
    """Read an uploaded file or else the pasted text. Return the reason if it can't be read."""
    try:
        if not file:
            return await asyncio.to_thread(read_text, text, words.say("setup-document-pasted"))
        data = await read_file(desk, file, MAX_BYTES)
        return await read_in_background(data, own(str(file.get("name", "")), MAX_FILE_NAME))
    except NotHandedOverError:
        return words.say("file-not-read")
    except UnreadableDocumentError as refusal:
        return words.say(refusal.message_key, **refusal.facts)


def _place_document(tap: Interaction, interview: Interview, document: Document) -> Interview:
    """Add the document, or put it in place of an earlier version."""
    documents, position = list(interview.documents), read_position(tap.view)
    if not documents or (position.step == ADD and len(documents) < MAX_DOCUMENTS):
        return add_document(interview, document)
    documents[int(tap.entered(position.identify("replaces")) or 0)] = document
    return revise(interview, tuple(documents))


async def carry_ten_answers(desk: HandlerContext, tap: Interaction) -> Answer:
    """Start an interview from an earlier release's form of ten questions. Each answer has yet to be confirmed."""
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value))
    if brief is None or brief.draft.interview:
        answer = _update(await _render(desk, tap, lambda loaded: loaded.render("")))
    else:
        loaded = await load_interview(desk, tap, brief)
        answers = {**list_ten_answers(brief, loaded.words), **under(tap, "asked"), "name": brief.draft.name}
        answer = await _save(desk, tap, loaded, from_ten_answers(answers))
    if tap.act.via == "button" and isinstance(answer, Mapping):
        await put(desk, tap, answer["view"])
        return None
    return answer


ACTIONS = {
    "setup.interview.back": show_step,
    "setup.interview.add": show_step,
    "setup.interview.replace": show_step,
    "setup.interview.keep": show_step,
    "setup.interview.change": show_step,
    "setup.interview.document": show_step,
    "setup.interview.mark": show_step,
    "setup.interview.previous": show_step,
    "setup.interview.next": show_step,
    "setup.interview.page": show_step,
    "setup.interview.parts": show_more_parts,
    "setup.interview.refresh": refresh,
}
VIEWS = {"setup.document": submit_document, "setup.interview": submit_answers, "setup.summary": submit_answers}
