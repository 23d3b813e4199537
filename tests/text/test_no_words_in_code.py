"""No word for people stands in the handlers: all of them come from the catalogues."""

import ast
import re
from pathlib import Path

BOT = Path(__file__).parents[2] / "bot"
HANDLERS = sorted((BOT / "handlers").rglob("*.py"))
SEVERAL_WORDS = re.compile(r"[A-Za-z]{2,}[,.:;]? [A-Za-z]{2,}")


def _skipped(tree: ast.AST) -> set[int]:
    """Docstrings, what the log is told, and what only ourselves read in an error of ours."""
    aside: list[ast.AST] = []
    for node in ast.walk(tree):
        if isinstance(node, (ast.Expr, ast.Raise, ast.AnnAssign)) and not isinstance(
            getattr(node, "value", None), ast.Call
        ):
            aside += (
                [node.value]
                if isinstance(node, ast.Expr)
                else [node.annotation]
                if isinstance(node, ast.AnnAssign)
                else [node]
            )
        if (
            isinstance(node, ast.Call)
            and isinstance(node.func, ast.Attribute)
            and ast.unparse(node.func.value) == "log"
        ):
            aside.append(node)
    return {id(part) for node in aside for part in ast.walk(node)}


def test_handlers_hold_no_words_of_their_own():
    found = []
    for path in HANDLERS:
        tree = ast.parse(path.read_text(encoding="utf-8"))
        skipped = _skipped(tree)
        found += [
            f"{path.relative_to(BOT.parent)}:{node.lineno}: {node.value!r}"
            for node in ast.walk(tree)
            if isinstance(node, ast.Constant) and isinstance(node.value, str) and id(node) not in skipped
            if SEVERAL_WORDS.search(node.value)
        ]
    assert not found, "\n".join(["these words belong in bot/text/en/ and cy/", *found])
