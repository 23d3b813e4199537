"""Every word for people stands in the catalogue, and every sentence that the code asks for is there."""

import ast
import re
from pathlib import Path
from typing import TYPE_CHECKING

import pytest
from fluent.syntax import FluentParser
from fluent.syntax import ast as ftl

from bot.exports import for_export
from bot.text import words
from bot.text.catalogue import languages, source
from tests.support.syntax import parse, walk

if TYPE_CHECKING:
    from collections.abc import Iterator

ROOT = Path(__file__).parents[2]
VIEWS = sorted((ROOT / "bot" / "views").rglob("*.py"))
SEVERAL_WORDS = re.compile(r"[A-Za-z]{2,}[,.:;]? [A-Za-z]{2,}")


def _docstrings(tree: ast.AST) -> set[int]:
    return {
        id(node.value)
        for node in walk(tree)
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant) and isinstance(node.value.value, str)
    }


def _annotations(tree: ast.AST) -> set[int]:
    """Strings inside `Callable["A | None", ...]` or `cast("A", ...)`: types, not words."""
    inside = [node for node in walk(tree) if isinstance(node, ast.Subscript)]
    calls = (node for node in walk(tree) if isinstance(node, ast.Call))
    inside += [call.args[0] for call in calls if getattr(call.func, "id", "") == "cast"]
    return {id(part) for node in inside for part in walk(node) if isinstance(part, ast.Constant)}


def test_views_hold_no_words_of_their_own():
    found = []
    for path in VIEWS:
        tree = parse(path)
        skipped = _docstrings(tree) | _annotations(tree)
        found += [
            f"{path.relative_to(ROOT)}:{node.lineno}: {node.value!r}"
            for node in walk(tree)
            if isinstance(node, ast.Constant) and isinstance(node.value, str) and id(node) not in skipped
            if SEVERAL_WORDS.search(node.value)
        ]
    assert not found, "\n".join(["these words belong in bot/text/en/ and cy/", *found])


def _said(path: Path) -> Iterator[tuple[str, int]]:
    """The sentences that a file asks for by their whole name, with their lines."""
    for node in walk(parse(path)):
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and node.func.attr == "say":
            for key in node.args[:1]:
                if isinstance(key, ast.Constant):
                    yield key.value, key.lineno


def _writes_exports(path: Path) -> bool:
    return "for_export(" in path.read_text(encoding="utf-8")


def test_every_sentence_that_the_code_asks_for_is_in_the_catalogue():
    missing = [
        f"bot/text/en/ and cy/ have no {key}, which {path.relative_to(ROOT)}:{line} says"
        for path in sorted((ROOT / "bot").rglob("*.py"))
        for key, line in _said(path)
        if not words().has(key) and not (_writes_exports(path) and for_export(words()).has(key))
    ]
    assert not missing, "\n".join(["a sentence is missing", *missing])


@pytest.mark.parametrize("language", languages())
def test_a_catalogue_reads_without_junk_and_names_nothing_twice(language):
    parsed = FluentParser().parse(source(language))
    assert not [entry for entry in parsed.body if isinstance(entry, ftl.Junk)]
    names = [entry.id.name for entry in parsed.body if isinstance(entry, ftl.Message)]
    assert sorted(names) == sorted(set(names))
