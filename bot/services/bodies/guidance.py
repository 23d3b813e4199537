"""Guidance that the terms refer to. Officers enter a link or the text, which is shown with the clauses."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.common.fields import TEXT_LIMIT, TITLE_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.places import roles_in
from storage.facts import Act
from storage.facts.guidance import Guidance
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.findings import Refusal
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class EnterGuidance:
    """Command to store guidance. `words` is a link or the text itself, or empty to remove it."""

    act: Act
    body: str
    title: str
    words: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class GuidanceEntered:
    body: str
    title: str


def enter_guidance(tx: Transaction, command: EnterGuidance) -> GuidanceEntered | FieldErrors | Refusal:
    """Store a piece of guidance, replacing any earlier one with the same title."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if (bar := check_role("guidance", roles_in(tx, body.id, terms, command.act.person), terms)) is not None:
        return refuse_in(tx, "guidance", bar, body=body.id)
    title, words = clean_text(command.title), clean_text(command.words, lines=True)
    errors = {
        "title": check_words(title, name="title", limit=TITLE_LIMIT),
        "words": check_words(words, name="words", limit=TEXT_LIMIT, required=False),
    }
    if (invalid := wrong_fields(errors)) is not None:
        return invalid
    guidance = Guidance(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        title=title,
        words=words,
        entered_by=command.act.person,
        entered_at=tx.now(),
    )
    tx.add(guidance)
    tx.log(body.id, "slack:guidance:entered", {"guidance": guidance.id, "text": tx.text(f"{title}\n{words}")})
    return GuidanceEntered(body=body.id, title=title)


def guidance_of(tx: Transaction, body: str) -> Mapping[str, str]:
    """Return the body's current guidance, by title."""
    last = {entry.title: entry.words for entry in tx.all(Guidance, body=body)}
    return {title: words for title, words in last.items() if words}
