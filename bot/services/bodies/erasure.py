"""Erases words, or a person who has left, from the record. The log says who did it and why, and still verifies."""

from __future__ import annotations

import re
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.papers import Paper
from bot.papers.kept import said_in, unpacked
from bot.rules.facts.findings import Finding, Refusal
from bot.services.bodies.erasure_preview import ErasurePreview, Remains, list_places, list_remains, make_token
from bot.services.bodies.outside_addresses import unlink_account
from bot.services.common.fields import REASON_LIMIT, TEXT_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.common.sent_files import recall_erased_files
from bot.services.minutes.erasing import Erasure, erase_from_minutes, erase_from_paper, find_in_minutes
from bot.services.people.in_body import bodies_for, has_active_part
from bot.services.people.places import roles_in
from storage.facts import Act
from storage.proof.matching import ELLIPSIS, Phrase
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from storage.facts import Body
    from storage.proof.searching import Plan, Target
    from storage.transaction import Transaction

FEWEST = 4
"""The minimum length of any text but a name. Shorter words, such as "the", appear almost everywhere."""
_COMMON_WORD = re.compile(
    "all|am|an|and|any|are|as|at|be|but|by|for|had|has|he|her|his|if|in|is|it|its|no|not|of|on|or|our|she|the|to|was"
    "|we|who|yes|you|dr|mr|mrs|ms|ac|ag|ar|ei|eu|fel|gan|mae|na|neu|nid|yn|yng|ym|yr|yw",
    re.IGNORECASE,
)
ERASED = "record:erased"
"""The type of the audit event, after its source."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Erase:
    """Erase `words`, a `person`, or both, and show `instead` in their place.

    On a terminal the act has no person, and anyone who can run the program may erase.
    """

    act: Act
    body: str
    words: str
    person: str
    reason: str
    instead: str
    is_repeat: bool = False
    """A restore is repeating an erasure. It was checked then, and the backup may still have the person as a member."""
    token: str = ""
    """The token of the preview that was confirmed. If the preview would now differ, nothing is erased."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class WordsErased:
    body: str
    places: int
    remains: Remains = field(default_factory=Remains)
    zone: str = "Europe/London"


@dataclass(frozen=True, slots=True, kw_only=True)
class _Prepared:
    preview: ErasurePreview
    plan: Plan
    reason: str
    papers: dict[str, list[str]]
    """By body: the commitments to issued documents that contain the text."""
    minutes: dict[str, Erasure]
    """By body: what to erase from its stored minutes."""


def preview_erasure(tx: Transaction, command: Erase) -> ErasurePreview | FieldErrors | Refusal:
    """Return what `erase` would change and what it would leave, or why it would refuse."""
    body = tx.body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    if (bar := check_authority(tx, body)) is not None:
        return Refusal(finding=bar)
    prepared = _prepare(tx, body, command)
    return prepared if isinstance(prepared, FieldErrors) else prepared.preview


def erase(tx: Transaction, command: Erase) -> WordsErased | FieldErrors | Refusal:
    """Erase the text wherever it is stored or shown, and log who did it and why."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    if (bar := check_authority(tx, body)) is not None:
        return refuse_in(tx, "erasure", bar, body=body.id)
    prepared = _prepare(tx, body, command)
    if isinstance(prepared, FieldErrors):
        return prepared
    preview = prepared.preview
    if command.token not in ("", preview.token):
        return FieldErrors(errors={"words": _error(code="erase-changed")})

    for tree in (tree for trees in prepared.papers.values() for tree in trees):
        tx.forget_text(tree)
    for ident, erasure in prepared.minutes.items():
        erase_from_minutes(tx, ident, erasure)
    unlink_account(tx, command.person)
    erased = tx.apply_erasure(prepared.plan)
    renamed = {cell.row["id"] for cell in prepared.plan.cells if cell.table == "uploads"}
    for ident in sorted({body.id, *erased.bodies, *prepared.papers}):
        recall_erased_files(tx, ident, renamed)

    places = sum(place.count for place in preview.places)
    data = {"reason": tx.text(prepared.reason), "person": command.person or None}
    event = f"{'slack' if tx.act.person else 'terminal'}:{ERASED}"
    for decision in sorted(erased.decisions):
        tx.log(body.id, event, data, decision=decision)
    tx.log(body.id, event, {**data, "places": places, "meetings": sorted(erased.meetings)})
    # Each body's own log must account for its missing texts. A new event also expires the body's cached tasks.
    for other in sorted({*erased.bodies, *prepared.papers} - {body.id}):
        tx.log(other, "system:record:name-erased", {"person": command.person or None, "by_body": body.id})
    return WordsErased(body=body.id, places=places, remains=preview.remains, zone=preview.zone)


def check_authority(tx: Transaction, body: Body) -> Finding | None:
    terms, person = tx.terms(body.terms), tx.act.person
    return check_role("erasure", roles_in(tx, body.id, terms, person), terms) if person else None


def _prepare(tx: Transaction, body: Body, command: Erase) -> _Prepared | FieldErrors:
    words, reason = clean_text(command.words, lines=True), clean_text(command.reason)
    if not command.is_repeat and (errors := _check_fields(tx, words, command.person, reason)) is not None:
        return errors
    target = tx.describe_target(body.id, words, command.person, command.instead)
    if target.names.is_in(reason):
        if tx.act.person:
            return FieldErrors(errors={"reason": _error(code="erase-repeated")})
        # A script cannot correct its reason, and earlier versions accepted one with the name in it.
        reason = target.names.replace(reason, ELLIPSIS)
        target = replace(target, instead=target.names.replace(target.instead, ELLIPSIS))

    plan = tx.plan_erasure(target)
    erasures = _list_erasures(tx, target, words)
    papers = {ident: trees for ident, erasure in erasures.items() if (trees := _find_papers(tx, ident, erasure))}
    minutes = {ident: find_in_minutes(tx, ident, erasure) for ident, erasure in erasures.items()}
    places = list_places(tx, plan, minutes, sum(map(len, papers.values())))
    if not places:
        code = _error(code="erase-only-in-log") if plan.log_entries else _error(code="erase-nothing")
        return FieldErrors(errors={"words": code})
    preview = ErasurePreview(
        body=body.id,
        body_name=body.name,
        zone=tx.terms(body.terms).time_zone,
        places=places,
        remains=list_remains(tx, body, plan),
        token=make_token((body.id, words, command.person, reason), plan),
    )
    return _Prepared(preview=preview, plan=plan, reason=reason, papers=papers, minutes=erasures)


def _list_erasures(tx: Transaction, target: Target, words: str) -> dict[str, Erasure]:
    """Words and interests are erased from this body's documents, and a name from every body's."""
    known = tx.person(target.person) if target.all_names else None
    name = Erasure(
        instead=target.instead,
        person=target.person,
        name=known.name if known and known.name in target.all_names.texts else "",
        full_names=tuple(target.names.texts),
    )
    others = {other.id: name for other in tx.bodies()} if known else {}
    return others | {target.body: replace(name, words=words, interests=True)}


def _find_papers(tx: Transaction, body: str, erasure: Erasure) -> list[str]:
    """Return the commitments to the issued documents that contain any of the text. These are deleted whole."""
    known = tx.person(erasure.person) if erasure.person else None
    trees = []
    for tree in dict.fromkeys(tx.papers_kept(body)):
        if (stored := tx.text_of(tree)) is None:
            continue
        paper = unpacked(stored)
        name = tx.name_at(known, paper.at) if known else ""
        phrase = Phrase(erasure.words, *erasure.full_names, "" if name.startswith("[") else name)
        # Stored minutes keep a name from before their own date, and a layout may split words into paragraphs.
        if phrase.is_in(said_in(paper)) or (isinstance(paper, Paper) and erase_from_paper(paper, erasure) != paper):
            trees.append(tree)
    return trees


def _check_fields(tx: Transaction, words: str, person: str, reason: str) -> FieldErrors | None:
    errors = {"reason": check_words(reason, name="reason", limit=REASON_LIMIT)}
    if words or not person:
        errors["words"] = check_words(words, name="words", limit=TEXT_LIMIT)
        if errors["words"] is None and len(words) < FEWEST and not _may_be_name(words):
            errors["words"] = _error(code="erase-too-short")
    if errors.get("words") is None and Phrase(words).is_in(reason):
        errors["reason"] = _error(code="erase-repeated")
    # Someone who was entered by address would lose their only way to a role that is coming, or to a single meeting.
    is_expected = tx.addresses_ever(person) and any(has_active_part(tx, body.id, person) for body in tx.bodies())
    if person and (is_expected or bodies_for(tx, person)):
        errors["person"] = _error(code="erase-still-here")
    return wrong_fields(errors)


def _may_be_name(text: str) -> bool:
    """Return whether a short text could be a name, such as Ann, Huw or Li. Some scripts have no capitals."""
    return len(text) > 1 and text.isalpha() and not text[0].islower() and not _COMMON_WORD.fullmatch(text)


def _error(*, code: str) -> Finding:
    return Finding(code=code, met=False, reading="entry")
