"""The page "Your rules": change one rule at a time, and look it up in the committee's own document."""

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


async def _read_draft(context: HandlerContext, interaction: Interaction) -> DraftBrief | None:
    return await context.read(draft_brief, DraftQuery(act=interaction.act, draft=interaction.value.partition(":")[0]))


async def _save_date(context: HandlerContext, interaction: Interaction, draft: str) -> object:
    entered = {name: interaction.entered(name) for name in ("holds_from", "agreed")}
    return await context.run(date_change, DateChange(act=interaction.act, draft=draft, **entered))


async def _ask_about_names(brief: DraftBrief | None, topic: str, values: Mapping[str, str]) -> list[Question]:
    if topic != "members" or brief is None or brief.terms is None:
        return []
    draft = brief.draft
    has_people = bool(draft.body) or any((*draft.seats.values(), *draft.attendees.values()))
    values = {name: clean_text(value, lines=True) for name, value in values.items()}
    return await asyncio.to_thread(ask_about_names, open_rules(draft, brief.terms), values, has_people=has_people)


async def open_form(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show a topic's form in place of the page, first keeping what was entered at the foot of the page."""
    draft, _, topic = interaction.value.partition(":")
    if interaction.entered("agreed"):
        await _save_date(context, interaction, draft)
    await show(context, interaction, draft, f"rule:{topic}")
    return None


async def redraw_form(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show the fields that an answer, or More options, has asked for. What was entered is kept."""
    draft, _, topic = str(interaction.view.get("private_metadata", "")).partition(":")
    brief = await context.read(draft_brief, DraftQuery(act=interaction.act, draft=draft))
    if brief is None or brief.terms is None:
        await show(context, interaction, draft, "rules")
        return None
    entered = under(interaction, topic.partition(":")[0]) | ({MORE: MORE} if interaction.value == MORE else {})
    questions = await asyncio.to_thread(list_form, open_history(brief.draft, brief.terms), topic)
    if pick_renamings(entered):
        questions = (*await _ask_about_names(brief, topic, entered), *questions)
    words = await context.words(interaction)
    await context.update_modal(
        interaction, rule_changes.render_form(draft, topic, questions, brief.terms, words, entered=entered)
    )
    return None


async def save_form(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save one rule, and return to the page. A committee without a model goes on to the next rule that it lacks."""
    (draft, _, topic), words = interaction.value.partition(":"), await context.words(interaction)
    phrases = {name: words.say(f"rules-phrase.{name}", role="{role}", amount="{amount}") for name in _PHRASES}
    values = under(interaction, topic.partition(":")[0])
    answers = {ASKED_AGAIN.get(name, name): value for name, value in values.items()}
    before = await _read_draft(context, interaction)
    entered = {name: value for name, value in values.items() if name not in ASKED_AGAIN}
    renamings = await _ask_about_names(before, topic, values)
    if before and before.terms and any(values.get(row.name) not in row.options for row in renamings):
        questions = await asyncio.to_thread(list_form, open_history(before.draft, before.terms), topic)
        asked = (*renamings, *questions)
        return _update(rule_changes.render_form(draft, topic, asked, before.terms, words, entered=entered))
    result = await context.run(
        change_rule, ChangeRule(act=interaction.act, draft=draft, topic=topic, values=answers, phrases=phrases)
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
    look_ahead(context, brief := await _read_draft(context, interaction))
    following = _find_next_form(topic, before, brief) if before and brief else ""
    return _update(await view_of(context, interaction, draft, f"rule:{following}" if following else "rules"))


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


async def leave_page(context: HandlerContext, interaction: Interaction) -> Answer:
    """Go on to the people or, for a change of rules, to the review."""
    brief = await _read_draft(context, interaction)
    if brief is None or brief.draft.body is None:
        unset = list_unset(brief.draft.terms) if brief else ()
        look_ahead(context, brief)
        return _update(
            await view_of(context, interaction, interaction.value, f"rule:{unset[0]}" if unset else "people")
        )
    result = await _save_date(context, interaction, interaction.value)
    wanting = brief.wanting if (brief := await _read_draft(context, interaction)) else {}
    errors = {name: wanting[name] for name in ("holds_from", "agreed") if name in wanting}
    return await after(
        context,
        interaction,
        FieldErrors(errors=errors) if errors and not isinstance(result, Refusal) else result,
        "review",
    )


async def find(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show clauses on top of the form, which keeps its answers. Ask for the document if there is none."""
    brief, words = await _read_draft(context, interaction), await context.words(interaction)
    if brief is None or not brief.documents:
        return await ask_for_document(context, interaction)
    documents = [Document.model_validate(document) for document in brief.documents]
    topic = interaction.value.partition(":")[2]
    await context.open_modal(interaction, await asyncio.to_thread(rule_changes.render_clauses, documents, topic, words))
    return None


async def ask_for_document(context: HandlerContext, interaction: Interaction) -> Answer:
    words = await context.words(interaction)
    await context.open_modal(
        interaction, rule_changes.render_upload(interaction.value, words, reads_files=context.reads_files)
    )
    return None


async def submit_document(context: HandlerContext, interaction: Interaction) -> Answer:
    """Read and keep the document, then show the clauses that were being looked for."""
    words, (draft, _, topic) = await context.words(interaction), interaction.value.partition(":")
    file, text = (
        get_uploaded_file(interaction),
        "\n".join(filter(None, map(interaction.entered, rule_changes.PARTS))).strip(),
    )
    if bool(file) == bool(text):
        error = words.say("setup-document-both" if file else "setup-document-missing")
        return {"response_action": "errors", "errors": {"file" if file else rule_changes.PARTS[0]: error}}

    def render_refused(reasons: list[str]) -> View:
        notice = words.say("setup-document-refused", why=" ".join(reasons))
        return rule_changes.render_upload(interaction.value, words, reads_files=context.reads_files, notice=notice)

    async def read() -> Answer:
        if isinstance(document := await _read_document(context, file, text, words), str):
            return _update(render_refused([document]))
        command = KeepDocument(act=interaction.act, draft=draft, document=document.model_dump(mode="json"))
        if isinstance(result := await context.run(keep_document, command), Refusal):
            return _update(pages.refusal(result.finding, None, words))
        if topic:
            return _update(await asyncio.to_thread(rule_changes.render_clauses, [document], topic, words))
        return _update(rule_changes.render_kept(document, words))

    waiting = rule_changes.render_reading(words)
    return await answer_in_time(
        context, interaction, read(), seconds=READING_SECONDS, waiting=waiting, render=render_refused
    )


async def _read_document(
    context: HandlerContext, file: Mapping[str, Any] | None, text: str, words: Words
) -> Document | str:
    """Read an uploaded file or else the pasted text. Return the reason if it can't be read."""
    try:
        if not file:
            return await asyncio.to_thread(read_text, text, words.say("setup-document-pasted"))
        data = await read_file(context, file, MAX_BYTES)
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
