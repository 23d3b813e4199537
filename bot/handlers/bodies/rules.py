"""The page "Your rules": change one rule at a time, and look it up in the committee's own document."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from typing import Any

from bot.handlers.bodies.setup import View, after, look_ahead, show, under, view_of
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.uploaded_files import NotHandedOverError, answer_in_time, get_uploaded_file, read_file
from bot.rules.editing.edit import ask_about_names, is_placeholder, list_unset
from bot.rules.editing.history import list_form
from bot.rules.editing.members import OFFICERS
from bot.rules.editing.questions import Question, name_typed, pick_renamings
from bot.rules.editing.quorum import has_more_voteless_counted
from bot.rules.editing.roles import ASKED_AGAIN, REMOVED, ask_again, has_newly_shared_vote
from bot.rules.facts.findings import Refusal
from bot.services.briefs.setup import DraftBrief, DraftQuery, draft_brief
from bot.services.checks.fields import FieldErrors, clean_text
from bot.services.setup.rule_changes import (
    ChangeRule,
    DateChange,
    KeepDocument,
    RuleUnfit,
    change_rule,
    date_change,
    keep_document,
    open_history,
    open_rules,
)
from bot.terms.interview.documents.paragraphs import MAX_BYTES, UnreadableDocumentError
from bot.terms.interview.documents.read import read_in_background, read_text
from bot.terms.interview.state import Document
from bot.text import Words, own
from bot.views.bodies import rule_changes
from bot.views.components import pages
from bot.views.components.form import MORE

READING_SECONDS = 1.5
"""How long the acknowledgement waits for a document, before it shows that Quorate is reading."""
MAX_FILE_NAME = 100
_PHRASES = ("agreement", "others", "own-rule", "own-limit")


def _update(view: View) -> Answer:
    return {"response_action": "update", "view": view}


async def _read_draft(desk: HandlerContext, tap: Interaction) -> DraftBrief | None:
    return await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value.partition(":")[0]))


async def _save_date(desk: HandlerContext, tap: Interaction, draft: str) -> object:
    entered = {name: tap.entered(name) for name in ("holds_from", "agreed")}
    return await desk.run(date_change, DateChange(act=tap.act, draft=draft, **entered))


async def _ask_about_names(brief: DraftBrief | None, topic: str, values: Mapping[str, str]) -> list[Question]:
    if topic != "members" or brief is None or brief.terms is None:
        return []
    draft = brief.draft
    has_people = bool(draft.body) or any((*draft.seats.values(), *draft.attendees.values()))
    values = {name: clean_text(value, lines=True) for name, value in values.items()}
    return await asyncio.to_thread(ask_about_names, open_rules(draft, brief.terms), values, has_people=has_people)


async def open_form(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show a topic's form in place of the page, first keeping what was entered at the foot of the page."""
    draft, _, topic = tap.value.partition(":")
    if tap.entered("agreed"):
        await _save_date(desk, tap, draft)
    await show(desk, tap, draft, f"rule:{topic}")
    return None


async def redraw_form(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the fields that an answer, or More options, has asked for. What was entered is kept."""
    draft, _, topic = str(tap.view.get("private_metadata", "")).partition(":")
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=draft))
    if brief is None or brief.terms is None:
        await show(desk, tap, draft, "rules")
        return None
    entered = under(tap, topic.partition(":")[0]) | ({MORE: MORE} if tap.value == MORE else {})
    questions = await asyncio.to_thread(list_form, open_history(brief.draft, brief.terms), topic)
    if pick_renamings(entered):
        questions = (*await _ask_about_names(brief, topic, entered), *questions)
    words = await desk.words(tap)
    await desk.update_modal(tap, rule_changes.render_form(draft, topic, questions, brief.terms, words, entered=entered))
    return None


async def save_form(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save one rule, and return to the page. A committee without a model goes on to the next rule that it lacks."""
    (draft, _, topic), words = tap.value.partition(":"), await desk.words(tap)
    phrases = {name: words.say(f"rules-phrase.{name}", role="{role}", amount="{amount}") for name in _PHRASES}
    values = under(tap, topic.partition(":")[0])
    answers = {ASKED_AGAIN.get(name, name): value for name, value in values.items()}
    before = await _read_draft(desk, tap)
    entered = {name: value for name, value in values.items() if name not in ASKED_AGAIN}
    renamings = await _ask_about_names(before, topic, values)
    if before and before.terms and any(values.get(row.name) not in row.options for row in renamings):
        questions = await asyncio.to_thread(list_form, open_history(before.draft, before.terms), topic)
        asked = (*renamings, *questions)
        return _update(rule_changes.render_form(draft, topic, asked, before.terms, words, entered=entered))
    result = await desk.run(
        change_rule, ChangeRule(act=tap.act, draft=draft, topic=topic, values=answers, phrases=phrases)
    )
    if isinstance(result, RuleUnfit):
        if result.why == REMOVED and "roles" in result.facts and before is not None and before.terms is not None:
            questions = await asyncio.to_thread(list_form, open_history(before.draft, before.terms), topic)
            asked = (*renamings, *ask_again(questions, result.facts))
            return _update(rule_changes.render_form(draft, topic, asked, before.terms, words, entered=entered))
        name = result.name if result.name in values else result.name.removesuffix(name_typed(""))
        name = next((new for new, old in ASKED_AGAIN.items() if old == name and new in values), name)
        field = rule_changes.identify(topic, name if name in values else next(iter(values)))
        return {"response_action": "errors", "errors": {field: rule_changes.describe_unfit(result, words)}}
    if isinstance(result, Refusal):
        return _update(pages.refusal(result.finding, None, words))
    look_ahead(desk, brief := await _read_draft(desk, tap))
    following = _find_next_form(topic, before, brief) if before and brief else ""
    return _update(await view_of(desk, tap, draft, f"rule:{following}" if following else "rules"))


def _find_next_form(topic: str, before: DraftBrief, brief: DraftBrief) -> str:
    """Officers and leads can be chosen only once their roles exist."""
    if topic == "members" and is_placeholder(before.draft.terms, topic):
        return f"members:{OFFICERS}"
    if before.terms and brief.terms:
        if has_newly_shared_vote(before.terms, brief.terms):
            return f"members:{OFFICERS}"
        if has_more_voteless_counted(before.terms, brief.terms):
            return "quorum"
    return next(iter(list_unset(brief.draft.terms)), "")


async def leave_page(desk: HandlerContext, tap: Interaction) -> Answer:
    """Go on to the people or, for a change of rules, to the review."""
    brief = await _read_draft(desk, tap)
    if brief is None or brief.draft.body is None:
        unset = list_unset(brief.draft.terms) if brief else ()
        look_ahead(desk, brief)
        return _update(await view_of(desk, tap, tap.value, f"rule:{unset[0]}" if unset else "people"))
    result = await _save_date(desk, tap, tap.value)
    wanting = brief.wanting if (brief := await _read_draft(desk, tap)) else {}
    errors = {name: wanting[name] for name in ("holds_from", "agreed") if name in wanting}
    return await after(
        desk, tap, FieldErrors(errors=errors) if errors and not isinstance(result, Refusal) else result, "review"
    )


async def find(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show clauses on top of the form, which keeps its answers. Ask for the document if there is none."""
    brief, words = await _read_draft(desk, tap), await desk.words(tap)
    if brief is None or not brief.documents:
        return await ask_for_document(desk, tap)
    documents = [Document.model_validate(document) for document in brief.documents]
    topic = tap.value.partition(":")[2]
    await desk.open_modal(tap, await asyncio.to_thread(rule_changes.render_clauses, documents, topic, words))
    return None


async def ask_for_document(desk: HandlerContext, tap: Interaction) -> Answer:
    words = await desk.words(tap)
    await desk.open_modal(tap, rule_changes.render_upload(tap.value, words, reads_files=desk.reads_files))
    return None


async def submit_document(desk: HandlerContext, tap: Interaction) -> Answer:
    """Read and keep the document, then show the clauses that were being looked for."""
    words, (draft, _, topic) = await desk.words(tap), tap.value.partition(":")
    file, text = get_uploaded_file(tap), "\n".join(filter(None, map(tap.entered, rule_changes.PARTS))).strip()
    if bool(file) == bool(text):
        error = words.say("setup-document-both" if file else "setup-document-missing")
        return {"response_action": "errors", "errors": {"file" if file else rule_changes.PARTS[0]: error}}

    def render_refused(reasons: list[str]) -> View:
        notice = words.say("setup-document-refused", why=" ".join(reasons))
        return rule_changes.render_upload(tap.value, words, reads_files=desk.reads_files, notice=notice)

    async def read() -> Answer:
        if isinstance(document := await _read_document(desk, file, text, words), str):
            return _update(render_refused([document]))
        command = KeepDocument(act=tap.act, draft=draft, document=document.model_dump(mode="json"))
        if isinstance(result := await desk.run(keep_document, command), Refusal):
            return _update(pages.refusal(result.finding, None, words))
        if topic:
            return _update(await asyncio.to_thread(rule_changes.render_clauses, [document], topic, words))
        return _update(rule_changes.render_kept(document, words))

    waiting = rule_changes.render_reading(words)
    return await answer_in_time(desk, tap, read(), seconds=READING_SECONDS, waiting=waiting, render=render_refused)


async def _read_document(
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


ACTIONS = {
    "rules.change": open_form,
    "rules.redraw": redraw_form,
    "rules.find": find,
    "rules.document": ask_for_document,
}
VIEWS = {"setup.rules": leave_page, "setup.rule": save_form, "setup.rules-document": submit_document}
