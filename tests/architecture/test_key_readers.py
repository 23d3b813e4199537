"""Code that looks up an outbox message gets its key from the same functions as the code that posts it.

This reads the source, and follows a value only through the variables of one function.
"""

import ast
import re
from pathlib import Path

import pytest

from tests.support.syntax import parse, walk

ROOT = Path(__file__).parents[2]
READERS = {
    *("has_message", "posted_at", "parcel", "waiting_message", "standing", "is_owed", "delivered_at", "is_new_post"),
    *("amend_message", "replace_message_data", "release_messages", "discard_held_messages", "relocate_message"),
    *("put_in_place", "overwrite", "reuse_summary"),
}
TAKE_KEY = {"post", "redraw", "limit_redraws", "change", "MessageQuery", "OwnMessageQuery"}
KEY_ARGUMENTS = {"key", "by_key", "last_receipt"}
PARSING = re.compile(
    r"\b(message|parcel|receipt|request|alert|notice|earlier|sent)\.key"
    r"(\.(r?split|r?partition|startswith|endswith|remove\w+)\(| [=!]= f\")"
)
MAY_USE_KEYS = re.compile(rf"tx\.({'|'.join(READERS | TAKE_KEY)})\b|is_new_post|reuse_summary|key=|\.key\b")


def get_name(call):
    return getattr(call.func, "attr", None) or getattr(call.func, "id", "")


def list_assignments(function):
    for node in walk(function):
        if isinstance(node, ast.Assign | ast.AugAssign | ast.AnnAssign | ast.NamedExpr) and node.value:
            target = node.targets[0] if isinstance(node, ast.Assign) else node.target
            is_paired = isinstance(target, ast.Tuple) and isinstance(node.value, ast.Tuple)
            yield from zip(target.elts, node.value.elts, strict=False) if is_paired else [(target, node.value)]
        elif isinstance(node, ast.For | ast.comprehension):
            yield node.target, node.iter


def is_hand_built(node, function, seen=()):
    """Return whether an expression formats a string, or is a variable or collection that holds one."""
    match node:
        case ast.JoinedStr() | ast.BinOp(op=ast.Add() | ast.Mod()):
            return True
        case ast.Call():
            return get_name(node) in {"format", "join"}
        case ast.Name(id=name) if name not in seen:
            values = [value for target, value in list_assignments(function) if getattr(target, "id", "") == name]
            return any(is_hand_built(value, function, (*seen, name)) for value in values)
        case ast.List() | ast.Tuple() | ast.Set() | ast.IfExp() | ast.BoolOp():
            return any(is_hand_built(child, function, seen) for child in ast.iter_child_nodes(node))
        case ast.ListComp() | ast.SetComp() | ast.GeneratorExp():
            return is_hand_built(node.elt, function, seen)
    return False


def list_keys(call):
    """Yield the keys that a call is given, and any subject that a reader writes out in place."""
    if get_name(call) in READERS:
        yield from call.args
        for inner in walk(call):
            if isinstance(inner, ast.Call) and get_name(inner) == "make_key":
                yield from (part for part in inner.args if not isinstance(part, ast.Name))
    elif get_name(call) == "map" and getattr(call.args[0], "attr", "") in READERS:
        yield from call.args[1:]
    if get_name(call) in READERS | TAKE_KEY:
        yield from (keyword.value for keyword in call.keywords if keyword.arg in KEY_ARGUMENTS)


def find_offending_lines(source, tree):
    lines = {source.count("\n", 0, match.start()) + 1 for match in PARSING.finditer(source)}
    for function in walk(tree):
        if isinstance(function, ast.FunctionDef | ast.AsyncFunctionDef):
            keys = (key for call in walk(function) if isinstance(call, ast.Call) for key in list_keys(call))
            lines.update(key.lineno for key in keys if is_hand_built(key, function))
    return sorted(lines)


def test_no_key_is_built_or_taken_apart_by_hand():
    sources = {path: path.read_text("utf-8") for top in ("bot", "storage") for path in (ROOT / top).rglob("*.py")}
    offenders = [
        f"{path.relative_to(ROOT)}:{line}"
        for path, source in sources.items()
        if MAY_USE_KEYS.search(source)
        for line in find_offending_lines(source, parse(path))
    ]
    assert not offenders, f"Use storage/message_keys.py in {offenders}"


@pytest.mark.parametrize(
    "code",
    [
        'tx.has_message(f"card:{motion}")',
        'tx.posted_at("card:" + motion)',
        'tx.parcel(":".join(parts))',
        'key, data = f"card:{motion}", {}; tx.post("card", key=key)',
        'keys = [f"card:{motion}" for motion in motions]; map(tx.parcel, keys)',
        'tx.parcel(make_key("agenda", f"{meeting}:{at}", person))',
        'message.key.split(":")[1]',
    ],
)
def test_each_way_of_doing_it_by_hand_is_found(code):
    source = f"def read(tx):\n    {code}"
    assert MAY_USE_KEYS.search(source)
    assert find_offending_lines(source, ast.parse(source)) == [2]
