"""Where guidance that the terms name can be read, or its text: entered by those in charge, read with the clauses."""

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
    """`words`: a link or the text itself; empty: it is not shown any more."""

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
    """Enter it in place of what was there before under this title."""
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
    if (wrong := wrong_fields(errors)) is not None:
        return wrong
    made = Guidance(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        title=title,
        words=words,
        entered_by=command.act.person,
        entered_at=tx.now(),
    )
    tx.add_guidance(made)
    tx.log(body.id, "slack:guidance:entered", {"guidance": made.id, "text": tx.text(f"{title}\n{words}")})
    return GuidanceEntered(body=body.id, title=title)


def guidance_of(tx: Transaction, body: str) -> Mapping[str, str]:
    """By title, what the body entered last."""
    last = {one.title: one.words for one in tx.guidance(body)}
    return {title: words for title, words in last.items() if words}
