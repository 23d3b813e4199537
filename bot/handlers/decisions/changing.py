"""Slack handlers for Edit proposal. Extend deadline, Edit title and `/quorate extend` open the same form."""

from __future__ import annotations

from datetime import datetime

from bot.handlers.core.answers import render_refusal_page, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import make_decision_command
from bot.handlers.decisions.vote_papers import Files, read_paper_options, submit_with_files
from bot.rules.facts.findings import Finding
from bot.services.read_models.register import BriefQuery, brief
from bot.services.vote_changes import ChangeQuery, ChangeVote, VoteChanged, change_vote, read_change_options
from bot.views.components import pages
from bot.views.votes.change_form import confirm_change, render_change_form


async def ask_change(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form with the title as it was typed, even for a reader who is shown its translation."""
    decision = await desk.read(brief, BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, outlook=False))
    options = await desk.read(read_change_options, ChangeQuery(act=tap.act, decision=tap.value, channel=tap.channel))
    words, is_extending = await desk.words(tap), tap.name not in ("decision.change", "decision.title")
    if decision is None or options is None:
        await desk.open_modal(tap, pages.not_found(words))
        return None
    has_other_fields = isinstance(options.latest, datetime) or options.adds_papers
    bar = options.latest if is_extending else None if has_other_fields else options.title_bar
    if isinstance(bar, Finding):
        await desk.open_modal(tap, await render_refusal_page(desk, tap, bar))
    else:
        papers = await read_paper_options(desk, tap)
        await desk.open_modal(tap, render_change_form(decision, options, words, papers, is_extending=is_extending))
    return None


async def save_change(desk: HandlerContext, tap: Interaction) -> Answer:
    return await submit_with_files(desk, tap, _save)


async def _save(desk: HandlerContext, tap: Interaction, files: Files) -> Answer:
    entered = tap.all_entered
    command = ChangeVote(
        act=tap.act,
        decision=tap.value,
        title=entered.get("title"),
        deadline=(entered["date"], tap.entered("time")) if "date" in entered else None,
        files=files,
        note=tap.entered("note"),
    )
    result = await desk.run(change_vote, command)
    if isinstance(result, VoteChanged):
        return await desk.confirm(tap, confirm_change(result, await desk.words(tap)))
    return await respond_to_form(desk, tap, result, "")


ACTIONS = {"decision.change": ask_change, "decision.title": ask_change, "decision.extend": ask_change}
VIEWS = {"decision.change": save_change, "decision.title": save_change}
VERBS = {"extend": make_decision_command(ask_change, offered_for="extension")}
