"""Turn a draft that an earlier release built from questions into one that is changed on "Your rules".

A draft that awaits approval must stay as it was sent. Its step stays pending, and the handlers that send it back run
it.
"""

import asyncio
from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any

from bot.rules.editing.questions import PLACE
from bot.rules.terms.reading import fitting
from bot.services.bodies.languages import AudienceQuery, read_private_audience
from bot.services.briefs.setup import DraftQuery, draft_brief
from bot.services.participants.body_roles import as_written
from bot.services.setup.activation import keep_role_ids
from bot.services.setup.drafts import ASKED, KEPT, NOTHING, find_replaced_terms, has_unfinished_interview, saved
from bot.terms.interview.earlier import build_unfinished_terms, from_ten_answers
from bot.terms.interview.state import Interview
from bot.terms.interview.topics import TOPICS
from bot.terms.ten_answers import is_from_ten_questions, recover_answers
from bot.text import words
from bot.upgrades.steps import PendingUpgrade, complete
from storage.facts import Act, Draft, DraftState

if TYPE_CHECKING:
    from bot.services.briefs.setup import DraftBrief
    from bot.text import Words
    from storage.store import Store
    from storage.transaction import Transaction

STEP = "drafts"
_NEVER_ASKED = ("time_zone", "holidays", "currency", "year_start_month")


async def convert_draft(store: Store, pending: PendingUpgrade) -> None:
    """Convert an open draft. One that awaits approval must stay as it was sent, so its step stays pending."""
    draft = await store.read(lambda tx, query: tx.get(Draft, query.subject), pending)
    if draft is not None and draft.state is DraftState.SUBMITTED:
        return
    terms = None
    if draft is not None and _needs_converting(draft):
        author = replace(pending.act, person=draft.started_by)
        brief = await store.read(draft_brief, DraftQuery(act=author, draft=draft.id))
        audience = await store.read(read_private_audience, AudienceQuery(act=author))
        if brief is not None:  # Building the terms is too slow for a transaction.
            terms = await asyncio.to_thread(_build_terms, brief, words(audience.language))
    await complete(partial(_store_terms, terms), store, pending)


async def convert_returned_draft(store: Store, team: str, draft: str) -> None:
    """Run a draft's step, if it has one, as soon as it is sent back or withdrawn. Its author may open it at once."""
    if (team, STEP, draft) in await store.pending_upgrades():
        await convert_draft(
            store, PendingUpgrade(act=Act(team=team, person="", via="upgrade"), step=STEP, subject=draft)
        )


def _needs_converting(draft: Draft) -> bool:
    return draft.state is DraftState.OPEN and (draft.is_interviewed or draft.source == ASKED)


def _build_terms(brief: DraftBrief, words: Words) -> Mapping[str, Any] | None:
    """Return the terms from the draft's answers, or None for a change of rules in which nothing was answered."""
    draft = brief.draft
    if draft.interview and not has_unfinished_interview(draft):
        return draft.terms
    interview = Interview.model_validate(draft.interview) if draft.interview else _recover_ten_answers(brief, words)
    if draft.body is not None and TOPICS.keys().isdisjoint(interview.confirmed):
        return None
    named = interview.change(answers={**interview.answers, "name": draft.name or words.say("title-rules")})
    return build_unfinished_terms(named, words)


def _recover_ten_answers(brief: DraftBrief, words: Words) -> Interview:
    """Return the answers to the ten questions of version 0.1, from the draft's terms."""
    if brief.terms is None or not is_from_ten_questions(brief.terms) or brief.terms == brief.replaced:
        return Interview()
    recovered = recover_answers(brief.terms, words.say("asked-no-vote"))
    answers = {name: answer for name, answer in recovered.items() if answer}
    if not answers:
        return Interview()
    return from_ten_answers(answers).change(confirmed=tuple(topic for topic in TOPICS if topic != "deadlines"))


def _store_terms(terms: Mapping[str, Any] | None, tx: Transaction, draft_id: str) -> None:
    """Replace a draft's interview with its terms. Its documents stay, for "Find in our document"."""
    draft = tx.lock_draft(draft_id)
    if draft is None or not _needs_converting(draft):
        return
    body, data = tx.body(draft.body) if draft.body else None, dict(terms or {})
    if body is None:
        data["unanswered"] = [*data.get("unanswered", ()), *PLACE]
        fill = fitting(data, draft.fill)
    else:
        current = find_replaced_terms(tx, body)
        written, values = as_written(current)
        data = keep_role_ids(data, current) if data else dict(written)
        data |= {key: written[key] for key in _NEVER_ASKED if key in written}
        fill = fitting(data, values)
    documents = {"documents": draft.interview["documents"]} if draft.interview.get("documents") else {}
    changes = {"terms": data, "fill": fill, "interview": documents, "interview_digest": None, "history": {}}
    saved(tx, draft, source=KEPT if body else NOTHING, **changes)
