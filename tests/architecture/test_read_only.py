"""The packages that answer questions never write, log or post, directly or through a function that they call."""

import ast
from collections import defaultdict
from functools import cache
from pathlib import Path

import pytest

from tests.support.syntax import parse

ROOT = Path(__file__).parents[2]
READ_ONLY = ("checks", "participants", "results", "ledger", "briefs")
WRITE = "a write"
STATEMENTS = {"insert", "update", "delete"}
PENDING = ("self._messages.append", "self._entries.append", "self._changes", "self._limited_to")
"""Where a transaction keeps the messages, events and redraws that it writes at its end."""


def _list_definitions(tree):
    """Yield each top-level name and each method with its syntax. A method's name starts with a dot."""
    for node in tree.body:
        if isinstance(node, ast.ClassDef):
            yield from ((f".{method.name}", method) for method in node.body if isinstance(method, ast.FunctionDef))
        elif isinstance(node, ast.FunctionDef):
            yield node.name, node
        elif isinstance(node, ast.Assign | ast.AnnAssign):
            target = node.targets[0] if isinstance(node, ast.Assign) else node.target
            is_paired = isinstance(target, ast.Tuple) and isinstance(node.value, ast.Tuple)
            for part, value in zip(target.elts, node.value.elts, strict=True) if is_paired else [(target, node)]:
                yield from ((name.id, value) for name in ast.walk(part) if isinstance(name, ast.Name))


def _name_owner(node):
    """Return `a`, `a.b` or `a()` as text. This is much quicker than `ast.unparse`."""
    if isinstance(node, ast.Attribute):
        return f"{_name_owner(node.value)}.{node.attr}"
    return f"{_name_owner(node.func)}()" if isinstance(node, ast.Call) else getattr(node, "id", "")


def _list_uses(definition, names, *, is_storage):
    """Yield the full name of each thing that a definition uses. A method of storage is `tx.method`."""
    owners = {"self", "super()"} if is_storage else {"tx", "trial"}
    for node in ast.walk(definition):
        if isinstance(node, ast.Name):
            yield WRITE if is_storage and node.id in STATEMENTS else names.get(node.id)
        elif isinstance(node, ast.Attribute):
            owner = _name_owner(node.value)
            if is_storage and f"{owner}.{node.attr}" in PENDING:
                yield WRITE
            elif owner in owners or owner.endswith(".tx"):
                yield f"tx.{node.attr}"
            elif owner in names:
                yield f"{names[owner]}.{node.attr}"


@cache
def find_writers():
    """Map everything in storage and the services that leads to a write to the next step on the way there."""
    users = defaultdict(set)
    for path in sorted([*ROOT.glob("storage/**/*.py"), *ROOT.glob("bot/services/**/*.py")]):
        module, tree = ".".join(path.relative_to(ROOT).with_suffix("").parts), parse(path)
        if module.startswith(("storage.migrations", "storage.store")):
            continue
        is_storage = module.startswith("storage")
        definitions = list(_list_definitions(tree))
        imports = (node for node in tree.body if isinstance(node, ast.ImportFrom))
        names = {name.asname or name.name: f"{node.module}.{name.name}" for node in imports for name in node.names}
        names |= {name: f"{module}.{name}" for name, _ in definitions}
        for name, definition in definitions:
            user = f"tx{name}" if is_storage and name.startswith(".") else f"{module}.{name}"
            for used in _list_uses(definition, names, is_storage=is_storage):
                users[used].add(user)
    writers, waiting = {}, [WRITE]
    for used in waiting:
        for user in sorted(users[used] - writers.keys()):
            writers[user] = used
            waiting.append(user)
    return writers


@pytest.mark.parametrize("package", READ_ONLY)
def test_a_read_only_package_never_writes_logs_or_posts(package):
    assert (ROOT / "bot/services" / package).is_dir()
    writers = {name: used for name, used in find_writers().items() if name.startswith(f"bot.services.{package}.")}
    assert not writers, "Move each of these to the package of its subject, or to bot/services/shared_writes/."


def test_writes_are_told_from_reads():
    writers = {name.rpartition(".")[2] for name in find_writers()}
    assert {"add", "update", "post", "log", "text", "changed", "redraw", "refuse", "cast_ballot"} <= writers
    assert writers.isdisjoint({"get", "all", "now", "lock_decision", "posted_at", "has_message", "load_facts"})
