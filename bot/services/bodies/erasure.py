"""An officer erases words, or what is known of a person who has left; the log says who did and why, and still holds."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.papers import Paper
from bot.papers.kept import said_in, unpacked
from bot.rules.facts.findings import Finding
from bot.services.common.fields import REASON_LIMIT, TEXT_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.minutes.erasing import Erasure, erase_from_minutes, erase_from_paper
from bot.services.people.in_body import bodies_for
from bot.services.people.places import roles_in
from storage.facts import Act
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from storage.transaction import Transaction

FEWEST = 4
"""Fewer letters than that stand in too many other words."""
ERASED = "record:erased"
"""What the log calls it, after where it was done."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Erase:
    """`words`, as they are shown, or a `person`, or both; `instead`: what is shown from now on.

    Nobody acts on a terminal: whoever runs the program may.
    """

    act: Act
    body: str
    words: str
    person: str
    reason: str
    instead: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class WordsErased:
    body: str
    places: int


def erase(tx: Transaction, command: Erase) -> WordsErased | FieldErrors | Refusal:
    """Erase wherever it is kept and shown. The log keeps who did it and why, and of the words only a mark."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms, by = tx.terms(body.terms), command.act.person
    if by and (bar := check_role("erasure", roles_in(tx, body.id, terms, by), terms)) is not None:
        return refuse_in(tx, "erasure", bar, body=body.id)
    words, reason = clean_text(command.words, lines=True), clean_text(command.reason)
    if (wrong := _wrong(tx, words, command.person, reason)) is not None:
        return wrong

    places = _forget_papers(tx, body.id, words, command.person)
    places += _erase_from_minutes(tx, body.id, words, command)
    places += tx.forget_person(body.id, command.person, command.instead) if command.person else 0
    found = tx.erase(body.id, words, command.instead) if words else None
    places += found.places if found else 0
    if not places:
        return FieldErrors(errors={"words": _no(code="erase-nothing")})

    said = {"reason": tx.text(reason), "person": command.person or None}
    done = f"{'slack' if by else 'terminal'}:{ERASED}"
    for decision in sorted(found.decisions if found else ()):
        tx.log(body.id, done, said, decision=decision)
    tx.log(body.id, done, {**said, "places": places, "meetings": sorted(found.meetings if found else ())})
    return WordsErased(body=body.id, places=places)


def _forget_papers(tx: Transaction, body: str, words: str, person: str) -> int:
    """Forget the words of documents that went out in which any of it stands; how many. A person is in every body's."""
    known, forgotten = tx.person(person) if person else None, 0
    for one in [other.id for other in tx.bodies()] if known else [body]:
        for tree in tx.papers_kept(one):
            if (kept := tx.text_of(tree)) is None:
                continue
            paper = unpacked(kept)
            gone = {words if one == body else "", tx.name_at(known, paper.at) if known else ""} - {""}
            said = said_in(paper)
            # Stored minutes keep a name from before their own date, and a layout may cut words short.
            erasure = Erasure(instead="", words=words if one == body else "", person=person)
            if any(some in said for some in gone) or (
                isinstance(paper, Paper) and erase_from_paper(paper, erasure) != paper
            ):
                tx.forget_text(tree)
                forgotten += 1
    return forgotten


def _erase_from_minutes(tx: Transaction, body: str, words: str, command: Erase) -> int:
    """Words and interests are erased from this body's stored minutes, and a name from every body's."""
    known = tx.person(command.person) if command.person else None
    name = Erasure(instead=command.instead, person=command.person, name=known.name if known else "")
    others = [other.id for other in tx.bodies() if other.id != body] if known else []
    places = erase_from_minutes(tx, body, replace(name, words=words, interests=True))
    return places + sum(erase_from_minutes(tx, other, name) for other in others)


def _wrong(tx: Transaction, words: str, person: str, reason: str) -> FieldErrors | None:
    errors = {"reason": check_words(reason, name="reason", limit=REASON_LIMIT)}
    if words or not person:
        errors["words"] = check_words(words, name="words", limit=TEXT_LIMIT)
        if errors["words"] is None and len(words) < FEWEST:
            errors["words"] = _no(code="erase-too-short")
    if words and words in reason:
        errors["reason"] = _no(code="erase-repeated")
    if person and bodies_for(tx, person):
        errors["person"] = _no(code="erase-still-here")
    return wrong_fields(errors)


def _no(*, code: str) -> Finding:
    return Finding(code=code, met=False, reading="entry")
