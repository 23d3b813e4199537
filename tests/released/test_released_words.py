"""Words by which stored rows and log lines are found again: what a released version wrote stays what it was called."""

import ast
from pathlib import Path

from bot import app
from storage.queries.inbox import _RESULT_CLASSES

HERE = Path(__file__).parent
SOURCES = [path for top in ("bot", "storage") for path in sorted((HERE.parents[1] / top).rglob("*.py"))]
LEVELS = {"info", "warning", "error", "exception"}


def released(name):
    return set((HERE / name).read_text("utf-8").splitlines())


def test_an_answer_that_was_kept_is_found_by_the_name_of_its_class():
    assert app, "it loads every service that answers"
    assert released("answers.txt") <= _RESULT_CLASSES.keys()


def test_whoever_looks_for_a_line_of_the_log_finds_it_under_its_old_words():
    said = {
        node.args[0].value
        for path in SOURCES
        for node in ast.walk(ast.parse(path.read_text("utf-8")))
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and node.func.attr in LEVELS
        if node.args and isinstance(node.args[0], ast.Constant)
    }
    assert released("log_lines.txt") <= said
