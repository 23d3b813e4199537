"""The list of invariants in `tests/faults/__init__.py` refers only to files and names that exist."""

import ast
import re

from tests import faults
from tests.support.docs.pages import ROOT

REFERENCE = re.compile(r"([\w/]+\.py|\w+/[\w/]*/)(?:::(\w+))?")


def list_definitions(path):
    nodes = list(ast.walk(ast.parse(path.read_text("utf-8"))))
    defined = {node.name for node in nodes if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef)}
    return defined | {node.id for node in nodes if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)}


def find_broken_references(text):
    return [
        f"{path}::{name}" if name else path
        for path, name in REFERENCE.findall(text)
        if not (ROOT / path).exists() or (name and name not in list_definitions(ROOT / path))
    ]


def test_every_reference_in_the_list_of_invariants_exists():
    assert REFERENCE.search(faults.__doc__)
    assert find_broken_references(faults.__doc__) == []


def test_a_missing_file_folder_or_name_is_reported():
    broken = ["storage/gone.py", "tests/gone/", "storage/store.py::gone", "storage/store.py::timedelta"]
    assert find_broken_references(" ".join([*broken, "storage/store.py::claim", "tests/faults/"])) == broken
