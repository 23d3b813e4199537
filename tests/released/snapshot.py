"""Lists the public names of a checkout with their signatures, and compares a signature with a released one.

To record a release, run this file from the root of its checkout:

    PYTHONPATH=. python path/to/snapshot.py > COMMIT.txt

A line is `module`, `module:name` or `module:Class.member`. If it can be called, its parameters follow as in Python,
without annotations and with `=` for a default: `bot.app:Quorate.sweep async (self, rest=)`.
"""

from __future__ import annotations

import ast
import inspect
from enum import Enum
from importlib import import_module
from inspect import Parameter
from pathlib import Path

PACKAGES = ("bot", "storage")
SCRIPTS = {"bot.__main__", "storage.migrations.env"}
"""These run when imported, and offer no names."""
API = "bot.api"
"""It offers the members of the classes that it imports, wherever they are defined."""
POSITIONAL = (Parameter.POSITIONAL_ONLY, Parameter.POSITIONAL_OR_KEYWORD)
VARIADIC = (Parameter.VAR_POSITIONAL, Parameter.VAR_KEYWORD)


def list_defined_names(path):
    """Return the names that a file defines at its top level, leaving out those that it only imports."""
    names = []
    for node in ast.parse(path.read_text("utf-8")).body:
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef):
            names.append(node.name)
        elif isinstance(node, ast.Assign | ast.AnnAssign):
            for target in node.targets if isinstance(node, ast.Assign) else [node.target]:
                stored = [name for name in ast.walk(target) if isinstance(name, ast.Name)]
                names += [name.id for name in stored if isinstance(name.ctx, ast.Store)]
    return names


def list_members(cls):
    """Return the public methods, attributes and fields that a class has from this project's code."""
    ours = [base for base in cls.__mro__ if base.__module__.partition(".")[0] in PACKAGES]
    names = {name for base in ours for name in (*vars(base), *vars(base).get("__annotations__", ()))}
    return sorted(name for name in names if not name.startswith("_") and name != "model_config")


def has_member(cls, name):
    return name in list_members(cls) or hasattr(cls, name)


def format_signature(value):
    """Return the signature of a function or class as text, or an empty string for anything else."""
    if inspect.isclass(value):
        if issubclass(value, Enum) or getattr(value, "_is_protocol", False):
            return ""
    elif not (callable(value) and inspect.isroutine(inspect.unwrap(value))):
        return ""
    try:
        signature = inspect.signature(value)
    except ValueError:
        return ""
    parameters = [
        parameter.replace(annotation=Parameter.empty, default=... if _has_default(parameter) else Parameter.empty)
        for parameter in signature.parameters.values()
    ]
    text = str(inspect.Signature(parameters)).replace("=Ellipsis", "=")
    return f"async {text}" if inspect.iscoroutinefunction(value) else text


def _has_default(parameter):
    return parameter.default is not Parameter.empty


def _parse(text):
    arguments = ast.parse(f"def f{text.removeprefix('async ').replace('=', '=0')}: ...").body[0].args
    positional = [*arguments.posonlyargs, *arguments.args]
    defaults = [None] * (len(positional) - len(arguments.defaults)) + arguments.defaults
    kinds = [POSITIONAL[0]] * len(arguments.posonlyargs) + [POSITIONAL[1]] * len(arguments.args)
    rows = [
        *zip(positional, kinds, defaults, strict=True),
        (arguments.vararg, Parameter.VAR_POSITIONAL, None),
        *((a, Parameter.KEYWORD_ONLY, d) for a, d in zip(arguments.kwonlyargs, arguments.kw_defaults, strict=True)),
        (arguments.kwarg, Parameter.VAR_KEYWORD, None),
    ]
    return [Parameter(a.arg, kind, default=Parameter.empty if d is None else ...) for a, kind, d in rows if a]


def _keep_public(parameters):
    """Return the parameters that are part of the public interface.

    A parameter with a private name is promised only by position, and only if a caller had to pass it: either it has no
    default, or a public parameter comes after it.
    """
    public = [
        i
        for i, parameter in enumerate(parameters)
        if parameter.kind in POSITIONAL and not parameter.name.startswith("_")
    ]
    return [
        parameter.replace(kind=Parameter.POSITIONAL_ONLY)
        if parameter.name.startswith("_") and parameter.kind in POSITIONAL
        else parameter
        for index, parameter in enumerate(parameters)
        if not (parameter.name.startswith("_") and _has_default(parameter) and index > max(public, default=-1))
    ]


def find_break(released, current):
    """Return why a call that suited the released signature would now fail or change meaning, or None."""
    if not released or released == current:
        return None
    if not current:
        return "cannot be called"
    if released.startswith("async") != current.startswith("async"):
        return "changed between async and plain"
    return _compare_parameters(_keep_public(_parse(released)), _parse(current))


def _compare_parameters(old, new):
    new_kinds = {parameter.kind for parameter in new}
    new_positional = [parameter for parameter in new if parameter.kind in POSITIONAL]
    by_name = {parameter.name: parameter for parameter in new if parameter.kind not in VARIADIC}
    always_given = set()
    for index, parameter in enumerate(old):
        if parameter.kind in VARIADIC:
            if parameter.kind not in new_kinds:
                return f"lost *{parameter.name}"
            continue
        match = by_name.get(parameter.name)
        if parameter.kind in POSITIONAL:
            in_place = new_positional[index] if index < len(new_positional) else None
            if parameter.kind == Parameter.POSITIONAL_ONLY and in_place:
                match = in_place
            elif in_place is not match or (match is None and Parameter.VAR_POSITIONAL not in new_kinds):
                return f"lost or moved {parameter.name}"
        by_keyword = parameter.kind != Parameter.POSITIONAL_ONLY
        takes_keyword = match.kind != Parameter.POSITIONAL_ONLY if match else Parameter.VAR_KEYWORD in new_kinds
        if by_keyword and not takes_keyword:
            return f"lost {parameter.name}"
        if match and not _has_default(parameter):
            always_given.add(match.name)
    required = [name for name, parameter in by_name.items() if not _has_default(parameter) and name not in always_given]
    return f"newly requires {', '.join(required)}" if required else None


def list_public_names(root):
    for path in sorted(path for package in PACKAGES for path in (root / package).rglob("*.py")):
        name = ".".join(path.relative_to(root).with_suffix("").parts).removesuffix(".__init__")
        if name in SCRIPTS:
            continue
        yield name
        module = import_module(name)
        defined = list_defined_names(path)
        for attribute in sorted({*defined, *vars(module).get("__all__", ())}):
            if attribute.startswith("_"):
                continue
            value = getattr(module, attribute)
            yield f"{name}:{attribute} {format_signature(value)}".rstrip()
            if inspect.isclass(value) and name in (value.__module__, API):
                for member in list_members(value):
                    yield f"{name}:{attribute}.{member} {format_signature(getattr(value, member, None))}".rstrip()


if __name__ == "__main__":
    print(*list_public_names(Path.cwd()), sep="\n")
