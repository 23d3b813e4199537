"""Convert a draft from an earlier release's questions."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from bot.interview.earlier import from_ten_answers
from bot.interview.state import Interview
from bot.interview.topics import TOPICS
from bot.interview.unfinished import build_unfinished_terms
from bot.services.read_models.drafts import DraftQuery, draft_brief
from bot.services.setup.drafts import has_unfinished_interview
from bot.services.setup.old_drafts import ConvertDraft, convert_draft, is_old
from bot.terms.ten_answers import is_from_ten_questions, recover_answers

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.handlers.core.context import HandlerContext
    from bot.handlers.core.interactions import Interaction
    from bot.services.read_models.drafts import DraftBrief
    from bot.text import Words


async def convert_if_old(desk: HandlerContext, tap: Interaction, query: DraftQuery) -> DraftBrief | None:
    """Return a draft, converting it first if it is old."""
    brief = await desk.read(draft_brief, query)
    if brief is None or not is_old(brief.draft):
        return brief
    terms = await asyncio.to_thread(_build_terms, brief, await desk.words(tap))
    act = replace(tap.act, request=f"{tap.act.request}:convert")
    await desk.store.run(convert_draft, ConvertDraft(act=act, draft=brief.draft.id, terms=terms))
    return await desk.read(draft_brief, query)


def _build_terms(brief: DraftBrief, words: Words) -> Mapping[str, Any] | None:
    draft = brief.draft
    stored = Interview.model_validate(draft.interview) if draft.interview else _recover_ten_answers(brief, words)
    interview = stored.change(answers={**stored.answers, "name": draft.name or words.say("title-rules")})
    if draft.interview and not has_unfinished_interview(draft):
        return draft.terms
    if draft.body is not None and TOPICS.keys().isdisjoint(interview.confirmed):
        return None
    return build_unfinished_terms(interview, words)


def _recover_ten_answers(brief: DraftBrief, words: Words) -> Interview:
    """Return the answers to the ten questions of version 0.1, from the draft's terms."""
    answers: dict[str, str] = {}
    if brief.terms is not None and is_from_ten_questions(brief.terms) and brief.terms != brief.replaced:
        answers |= recover_answers(brief.terms, words.say("asked-no-vote"))
    answers = {name: answer for name, answer in answers.items() if answer}
    if not answers:
        return Interview()
    return from_ten_answers(answers).change(confirmed=tuple(topic for topic in TOPICS if topic != "deadlines"))
