"""Follows the type annotations of dataclasses, so that a test can check every class that a read model can hold."""

import ast
import inspect
import sys
from dataclasses import fields, is_dataclass
from functools import cache
from importlib import import_module
from typing import TypeAliasType, get_args, get_type_hints

from storage.facts.base import Fact


@cache
def _namespace(module_name):
    """Return a module's names, including those that it imports only under TYPE_CHECKING."""
    module = sys.modules[module_name]
    names = dict(vars(module))
    for node in ast.walk(ast.parse(inspect.getsource(module))):
        if isinstance(node, ast.ImportFrom):
            for alias in node.names:
                if (name := alias.asname or alias.name) not in names:
                    names[name] = getattr(import_module(node.module), alias.name)
    return names


def _records_in(annotation):
    if isinstance(annotation, TypeAliasType):
        annotation = annotation.__value__
    if isinstance(annotation, type) and (is_dataclass(annotation) or hasattr(annotation, "_fields")):
        yield annotation
    for argument in get_args(annotation):
        yield from _records_in(argument)


def nested_classes(cls):
    """Return (field name, class) for each dataclass or named tuple that a field of `cls` can hold, at any depth."""
    if issubclass(cls, Fact):
        hints = {name: field.annotation for name, field in cls.model_fields.items()}
    else:
        hints = get_type_hints(cls, _namespace(cls.__module__))
    return [(name, nested) for name in sorted(field_names(cls)) for nested in _records_in(hints[name])]


def field_names(cls):
    return {field.name for field in fields(cls)} if is_dataclass(cls) else set(cls._fields)
