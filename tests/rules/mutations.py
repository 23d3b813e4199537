"""Generate the mutations of a rules module: a different operator, a different constant or a dropped operand."""

import ast
import copy
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).parents[2]
OTHER = {
    ast.Lt: ast.LtE, ast.LtE: ast.Lt, ast.Gt: ast.GtE, ast.GtE: ast.Gt, ast.Eq: ast.NotEq, ast.NotEq: ast.Eq,
    ast.Is: ast.IsNot, ast.IsNot: ast.Is, ast.In: ast.NotIn, ast.NotIn: ast.In, ast.And: ast.Or, ast.Or: ast.And,
    ast.Add: ast.Sub, ast.Sub: ast.Add, ast.Mult: ast.Add, ast.FloorDiv: ast.Mult, ast.Mod: ast.Mult,
    ast.BitAnd: ast.BitOr, ast.BitOr: ast.BitAnd,
}  # fmt: skip


@dataclass(frozen=True)
class Change:
    module: str
    number: int
    line: int
    was: str
    became: str
    tree: ast.Module

    def __str__(self) -> str:
        return f"{file_of(self.module).relative_to(ROOT)}:{self.line}: {self.was}  ->  {self.became}"


def file_of(module: str) -> Path:
    """Return the path of a rules module, whichever of the engine's packages it is in."""
    paths = (ROOT / "bot/rules" / package / f"{module}.py" for package in ("decision", "calendar", "facts", "engine"))
    (path,) = filter(Path.exists, paths)
    return path


def changes(module: str) -> Iterator[Change]:
    """Yield every single mutation of a module, ignoring docstrings and annotations."""
    source = file_of(module).read_text(encoding="utf-8")
    original = ast.parse(source)
    for number, (node, edit) in enumerate(_list_edits(original)):
        tree = copy.deepcopy(original)
        before = ast.unparse(node)
        mutated = _list_edits(tree)[number][0]
        edit(mutated)
        yield Change(
            module, number, node.lineno, before[:100], ast.unparse(mutated)[:100], ast.fix_missing_locations(tree)
        )


def unchanged(module: str) -> Change:
    """Return a mutation that changes nothing. The tests must pass with it, or their failures prove nothing."""
    tree = ast.parse(file_of(module).read_text(encoding="utf-8"))
    return Change(module, -1, 0, "", "", tree)


def _list_edits(tree: ast.Module) -> list:
    """Return each `(node, edit)` pair, in the same order for every copy of the tree."""
    skipped = {id(child) for node in ast.walk(tree) for child in _find_ignored(node)}
    return [(node, edit) for node in ast.walk(tree) if id(node) not in skipped for edit in _make_edits(node)]


def _find_ignored(node: ast.AST) -> Iterator[ast.AST]:
    """Yield the nodes that are not mutated: docstrings, annotations, `__all__` and `dataclass` calls."""
    if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
        yield node.value
    for name in ("annotation", "returns"):
        if (annotation := getattr(node, name, None)) is not None:
            yield from ast.walk(annotation)
    if isinstance(node, ast.Assign) and isinstance(node.targets[0], ast.Name) and node.targets[0].id == "__all__":
        yield from ast.walk(node)
    if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id == "dataclass":
        yield from ast.walk(node)


def _make_edits(node: ast.AST) -> Iterator:  # noqa: C901 - a table with a line for each kind of change
    match node:
        case ast.Compare() if type(node.ops[0]) in OTHER:
            yield lambda target: target.ops.__setitem__(0, OTHER[type(target.ops[0])]())
        case ast.BoolOp():
            yield lambda target: setattr(target, "op", OTHER[type(target.op)]())
            for place in range(len(node.values)):  # as if this part were not there
                nothing = ast.Constant(isinstance(node.op, ast.And))
                yield lambda target, place=place, nothing=nothing: target.values.__setitem__(place, nothing)
        case ast.BinOp() | ast.AugAssign() if type(node.op) in OTHER:
            yield lambda target: setattr(target, "op", OTHER[type(target.op)]())
        case ast.UnaryOp(op=ast.Not()):
            yield lambda target: setattr(target, "operand", ast.UnaryOp(ast.Not(), target.operand))
        case ast.IfExp():
            yield _swap_branches
        case ast.If(test=ast.Name() | ast.Attribute() | ast.Call()):
            yield lambda target: setattr(target, "test", ast.UnaryOp(ast.Not(), target.test))
        case ast.Constant(value=bool()):
            yield lambda target: setattr(target, "value", not target.value)
        case ast.Constant(value=int()):
            yield lambda target: setattr(target, "value", target.value + 1)
        case ast.Constant(value=str()):
            yield lambda target: setattr(target, "value", target.value + "x")
        case ast.Name(id="max" | "min"):
            yield lambda target: setattr(target, "id", {"max": "min", "min": "max"}[target.id])


def _swap_branches(node: ast.IfExp) -> None:
    node.body, node.orelse = node.orelse, node.body
