"""Find the product's acts: the services that a handler or the web page can run with the right to write."""

import ast
import dis
import inspect
import sys
from collections import defaultdict
from collections.abc import Callable, Iterator
from functools import cache, partial
from types import CodeType, FunctionType, ModuleType

import bot.web.portal.routes  # noqa: F401  its modules are searched
from bot.handlers import ACTIONS, VERBS, VIEWS

PACKAGES = ("bot.handlers.", "bot.web.portal.")


@cache
def find_acts() -> dict[str, Callable]:
    """Return, by name, each service that those packages refer to other than as the query of a `read`."""
    acts: dict[str, Callable] = {}
    for name, module in list(sys.modules.items()):
        if name.startswith(PACKAGES) and module.__name__ == name and "__file__" in vars(module):  # Not a moved name.
            for service in list_services(module, inspect.getsource(module)):
                assert acts.setdefault(service.__name__, service) is service, f"two acts are called {service.__name__}"
    return acts


def list_services(module: ModuleType, source: str) -> list[Callable]:
    nodes = list(ast.walk(ast.parse(source)))
    reads = (node for node in nodes if isinstance(node, ast.Call) and getattr(node.func, "attr", "") == "read")
    queries = {part for node in reads for argument in node.args[:1] for part in ast.walk(argument)}
    variables = {
        name
        for node in nodes
        if isinstance(node, ast.AsyncFunctionDef | ast.FunctionDef)
        for name in _list_variables(node)
    }
    values = (_resolve(module, node) for node in nodes if node not in queries and node not in variables)
    return [value for value in values if _is_service(value)]


def _list_variables(function: ast.AST) -> list[ast.Name]:
    """Return the uses of a function's own variables, which can have the same name as a service."""
    parts = list(ast.walk(function))
    names = [part for part in parts if isinstance(part, ast.Name)]
    own = {name.id for name in names if isinstance(name.ctx, ast.Store)}
    own |= {part.arg for part in parts if isinstance(part, ast.arg)}
    return [name for name in names if name.id in own]


def _resolve(module: ModuleType, node: ast.AST) -> object:
    if isinstance(node, ast.Attribute):
        owner = _resolve(module, node.value)
        return vars(owner).get(node.attr) if isinstance(owner, ModuleType) else None
    return vars(module).get(node.id) if isinstance(node, ast.Name) else None


def _is_service(value: object) -> bool:
    if not inspect.isfunction(value) or not value.__module__.startswith("bot.services."):
        return False
    return value.__code__.co_varnames[:1] in {("tx",), ("_tx",)}


@cache
def find_routes() -> dict[str, set[str]]:
    """Return, for each act, the controls that can run it: `/command`, `button` or a submitted `form+`."""
    routes = defaultdict(set)
    for pattern, handlers in (("{}", ACTIONS), ("{}+", VIEWS), ("/{}", VERBS)):
        for name, handler in handlers.items():
            for service in _follow(handler, set()):
                routes[service.__name__].add(pattern.format(name))
    return routes


def _follow(value: object, seen: set[int]) -> Iterator[Callable]:
    """Yield the services that a handler refers to, directly or through other handler code."""
    if id(value) in seen:
        return
    seen.add(id(value))
    if _is_service(value):
        yield value
    for other in _list_references(value):
        yield from _follow(other, seen)


def _list_references(value: object) -> list[object]:
    if isinstance(value, partial):
        return [value.func, *value.args]
    if isinstance(value, dict):
        return list(value.values())
    if not inspect.isfunction(value) or not value.__module__.startswith(PACKAGES):
        return []
    return _list_used(value)


@cache
def _list_used(function: FunctionType) -> list[object]:
    enclosed = (cell.cell_contents for cell in function.__closure__ or ())
    return [*_list_globals(function.__code__, function.__globals__), *enclosed]


def _list_globals(code: CodeType, scope: dict) -> list[object]:
    """List the globals that some code loads, and the attributes that it loads from modules."""
    used: list[object] = []
    for instruction in dis.get_instructions(code):
        if instruction.opname == "LOAD_GLOBAL":
            used.append(scope.get(instruction.argval))
        elif instruction.opname in {"LOAD_ATTR", "LOAD_METHOD"} and used and isinstance(used[-1], ModuleType):
            used[-1] = vars(used[-1]).get(instruction.argval)
        elif isinstance(instruction.argval, CodeType):
            used += _list_globals(instruction.argval, scope)
    return used
