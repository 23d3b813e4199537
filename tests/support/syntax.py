"""The syntax of source files, parsed and walked once for all the tests that search it. Don't change the nodes."""

import ast
from functools import cache


@cache
def parse(path):
    return ast.parse(path.read_text(encoding="utf-8"))


@cache
def walk(node):
    return tuple(ast.walk(node))
