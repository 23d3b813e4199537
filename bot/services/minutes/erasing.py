"""Erase words or a person from stored minutes. Nothing else ever changes an approved text."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.papers import Run
from bot.papers.kept import packed
from bot.papers.rewriting import list_runs, map_runs, substitute, substitute_across
from bot.rules.parsing.notes import blank_layout
from bot.services.minutes.stored import NATURE_PLACEHOLDER, list_stored, load_copy, log_stored, save_copy
from storage.proof.matching import MIN_FRAGMENT, Phrase

if TYPE_CHECKING:
    from bot.papers.paper import Paper, Runs
    from bot.services.minutes.stored import Copy, Nature, StoredMinutes
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Erasure:
    """`person` loses their name, and also the nature of their interests if `interests` is set."""

    instead: str
    words: str = ""
    person: str = ""
    name: str = ""
    interests: bool = False
    full_names: tuple[str, ...] = ()
    """The person's present and former names that nobody else has. They are erased like `words`."""


def erase_from_paper(paper: Paper, erasure: Erasure) -> Paper:
    """Return the paper without the words, and without the person under any name that it gives them."""
    names = {run.words for run in list_runs(paper) if erasure.person and run.person == erasure.person}
    patterns = [rf"(?<!\w){re.escape(name)}(?!\w)" for name in sorted({*names, erasure.name} - {"", erasure.instead})]
    patterns = [*_list_patterns(erasure), *sorted(patterns, key=len, reverse=True)]
    if not patterns:
        return paper

    def choose_replacement(match: re.Match[str]) -> str:
        return match["placeholder"] or erasure.instead

    pattern, unmarked = (
        _compile(patterns),
        _compile(_list_patterns(replace(erasure, words=blank_layout(erasure.words)))),
    )
    paper = substitute_across(paper, lambda text: unmarked.finditer(blank_layout(text)), choose_replacement)
    return map_runs(paper, lambda runs: substitute(runs, pattern, choose_replacement))


def _compile(patterns: list[str]) -> re.Pattern[str]:
    return re.compile("|".join((f"(?P<placeholder>{NATURE_PLACEHOLDER.pattern})", *patterns)))


def _list_patterns(erasure: Erasure) -> list[str]:
    """Match the words however a layout has spaced them, split them into paragraphs or cut them short."""
    lines = [line for line in erasure.words.splitlines() if len(line.strip()) >= MIN_FRAGMENT]
    phrase = Phrase(erasure.words, *lines, *erasure.full_names)
    return [phrase.pattern.pattern] if phrase else []


def find_in_minutes(tx: Transaction, body: str, erasure: Erasure) -> set[str]:
    """Return the meetings whose stored minutes, or an earlier draft of them, `erase_from_minutes` would change."""
    return {
        stored.meeting
        for stored in list_stored(tx, body)
        for commitment in _list_hashes(stored)
        if (copy := load_copy(tx, commitment)) is not None and _erase_from_copy(copy, erasure) is not None
    }


def erase_from_minutes(tx: Transaction, body: str, erasure: Erasure) -> int:
    """Rewrite the body's current copies and log their new hashes. Return the number of meetings affected.

    A superseded draft that contains the words is deleted.
    """
    for sitting in tx.sittings(body):
        if sitting.closed_at is not None and sitting.minutes_approved_at is None:
            tx.lock_meeting(sitting.meeting)  # Wait for a draft that is being sent or approved.
    versions = list_stored(tx, body)
    latest = {stored.meeting: stored for stored in versions}
    erased: dict[str, Copy] = {}
    for commitment in {commitment for stored in versions for commitment in _list_hashes(stored)}:
        copy = load_copy(tx, commitment)
        if copy is not None and (changed := _erase_from_copy(copy, erasure)) is not None:
            erased[commitment] = replace(changed, erased_at=(*copy.erased_at, tx.now().isoformat()))
            tx.forget_text(commitment)

    affected = [stored for stored in latest.values() if erased.keys() & _list_hashes(stored)]
    for stored in affected:
        new = {old: save_copy(tx, erased[old]) for old in erased.keys() & _list_hashes(stored)}
        editions = tuple(
            replace(edition, hashes={language: new.get(old, old) for language, old in edition.hashes.items()})
            for edition in stored.editions
        )
        log_stored(tx, body, replace(stored, editions=editions))
    if erased and not affected:
        tx.log(body, "system:minutes:draft-erased", {})  # The body's own log must account for the missing text.
    return len(affected)


def _list_hashes(stored: StoredMinutes) -> set[str]:
    return {commitment for edition in stored.editions for commitment in edition.hashes.values()}


def _erase_from_copy(copy: Copy, erasure: Erasure) -> Copy | None:
    """Return the copy with the erasure applied, or None if it contains nothing to erase."""
    paper = copy.unpack()
    erased = erase_from_paper(paper, erasure)
    natures = {number: _erase_from_nature(nature, erasure) for number, nature in copy.natures.items()}
    if erased == paper and natures == copy.natures:
        return None
    return replace(copy, tree=packed(erased), natures=natures)


def _erase_from_nature(nature: Nature, erasure: Erasure) -> Nature:
    if erasure.interests and nature.person == erasure.person:
        return replace(nature, words=erasure.instead)
    runs: Runs = (Run(words=nature.words),)
    for pattern in _list_patterns(erasure):
        runs = substitute(runs, re.compile(pattern), lambda _: erasure.instead)
    return replace(nature, words="".join(run.words for run in runs))
