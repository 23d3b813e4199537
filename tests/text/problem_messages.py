"""Extract from the source code every message that describes a problem in a terms file."""

import ast
from collections.abc import Iterator
from pathlib import Path

import bot.rules
from bot.rules.facts import problems

RULES = Path(bot.rules.__file__).parent
READING = [RULES.parent / "terms" / name for name in ("reading.py", "strict_yaml.py")]
PLACE = {"Problem": 1, "_wrong": 2, "_TooMuchError": 1, "ValueError": 0}
"""The position of the message argument in each call that reports a problem."""
NO_TERMS = ("parts",)
"""Modules whose exceptions are programming errors, which users never see."""
SAMPLE = "sample"


def messages() -> set[str]:
    """Return every message, with `sample` in place of each interpolated value."""
    texts = set(problems._WORDS.values())
    for path in (*(file for file in RULES.rglob("*.py") if file.stem not in NO_TERMS), *READING):
        texts |= set(_find_messages(ast.parse(path.read_text())))
    return texts


def _find_messages(tree: ast.Module) -> Iterator[str]:
    named = {
        node.targets[0].id: node.value
        for node in ast.walk(tree)
        if isinstance(node, ast.Assign) and isinstance(node.targets[0], ast.Name) and node.targets[0].id == "message"
    }
    for node in ast.walk(tree):
        if not isinstance(node, ast.Call):
            continue
        name = node.func.attr if isinstance(node.func, ast.Attribute) else getattr(node.func, "id", "")
        if name in PLACE and len(node.args) > PLACE[name]:
            message = node.args[PLACE[name]]
            yield from _extract_texts(named.get(message.id, message) if isinstance(message, ast.Name) else message)


def _extract_texts(node: ast.expr) -> Iterator[str]:
    match node:
        case ast.Constant(value=str(text)):
            yield text
        case ast.JoinedStr(values=parts):
            yield "".join(str(part.value) if isinstance(part, ast.Constant) else SAMPLE for part in parts)
        case ast.BinOp(left=left, right=right):
            for prefix in _extract_texts(left):
                yield prefix + (next(_extract_texts(right), SAMPLE))
