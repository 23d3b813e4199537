"""Replace words anywhere in a paper, whatever its layout."""

from __future__ import annotations

from dataclasses import fields, is_dataclass, replace
from itertools import accumulate
from typing import TYPE_CHECKING, Any, TypeAlias, TypeVar, cast

from bot.papers.paper import Bullets, Para, Run, Table

if TYPE_CHECKING:
    import re
    from collections.abc import Callable, Iterator

    from bot.papers.paper import Paper, Part, Runs

_T = TypeVar("_T")
_Search: TypeAlias = "Callable[[str], Iterator[re.Match[str]]]"
"""Finds matches in a text. It may first replace characters that are only layout, but keeps every position."""
_CODES = frozenset({"lang", "look", "section", "page_of"})
"""The fields that instruct a writer. Every other string is treated as text for the reader."""


def map_runs(paper: Paper, change: Callable[[Runs], Runs]) -> Paper:
    """Apply `change` to each paragraph, heading and cell. A plain string, such as the title, is passed as one run."""
    return _map(paper, change)


def _map(node: _T, change: Callable[[Runs], Runs]) -> _T:
    result: Any = node
    if isinstance(node, str):
        result = "".join(run.words for run in change((Run(words=node),)))
    elif isinstance(node, tuple):
        is_runs = bool(node) and isinstance(node[0], Run)
        result = change(node) if is_runs else tuple(_map(child, change) for child in node)
    elif is_dataclass(node) and not isinstance(node, type):
        names = (field.name for field in fields(node) if field.name not in _CODES)
        result = replace(node, **{name: _map(getattr(node, name), change) for name in names})
    return cast("_T", result)


def list_runs(paper: Paper) -> list[Run]:
    collected: list[Run] = []

    def collect(runs: Runs) -> Runs:
        collected.extend(runs)
        return runs

    map_runs(paper, collect)
    return collected


def substitute(runs: Runs, pattern: re.Pattern[str], replacement: Callable[[re.Match[str]], str]) -> Runs:
    """Replace each match, even one that spans several runs. A run that is cut loses its link and its person."""
    matches = list(pattern.finditer("".join(run.words for run in runs)))
    return tuple(_substitute(runs, matches, replacement)) if matches else runs


def substitute_across(paper: Paper, search: _Search, replacement: Callable[[re.Match[str]], str]) -> Paper:
    """Replace what `substitute` misses in pasted notes: words that run over cells or list items, or follow a marker."""
    passages: list[list[Part]] = []
    for part in paper.parts:
        before = passages[-1][-1] if passages else None
        if (_is_laid_out(part) and isinstance(before, Para)) or (
            _is_laid_out(before) and (_is_laid_out(part) or isinstance(part, Para))
        ):
            passages[-1].append(part)
        else:
            passages.append([part])
    parts = (part for passage in passages for part in _substitute_in_passage(tuple(passage), search, replacement))
    return replace(paper, parts=tuple(parts))


def _is_laid_out(part: Part | None) -> bool:
    return isinstance(part, Bullets) or (isinstance(part, Table) and part.is_pasted)


def _substitute_in_passage(
    passage: tuple[Part, ...], search: _Search, replacement: Callable[[re.Match[str]], str]
) -> tuple[Part, ...]:
    if not (_is_laid_out(passage[0]) or isinstance(passage[0], Para)):
        return passage
    texts: list[str] = []

    def collect(runs: Runs) -> Runs:
        texts.append("".join(run.words for run in runs))
        return runs

    _map(passage, collect)
    whole, starts = "\n".join(texts), list(accumulate((len(text) + 1 for text in texts), initial=0))
    breaks = starts if any(map(_is_laid_out, passage)) else []
    matches = [
        match
        for match in search(whole)
        if match[0] != whole[match.start() : match.end()] or any(match.start() <= at < match.end() for at in breaks)
    ]
    offsets = iter(starts)
    return _map(passage, lambda runs: tuple(_substitute(runs, matches, replacement, next(offsets))))


def _substitute(
    runs: Runs, matches: list[re.Match[str]], replacement: Callable[[re.Match[str]], str], offset: int = 0
) -> Iterator[Run]:
    """`offset` is the position of these runs in the text that was searched."""
    end = offset
    for run in runs:
        start, end = end, end + len(run.words)
        overlapping = [match for match in matches if match.start() < end and match.end() > start]
        if not overlapping:
            yield run
            continue
        words, position = "", start
        for match in overlapping:
            if match.start() >= start:
                words += run.words[position - start : match.start() - start] + replacement(match)
            position = min(match.end(), end)
        if words := words + run.words[position - start :]:
            yield replace(run, words=words, link="", person="")
