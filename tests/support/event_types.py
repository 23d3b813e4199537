"""Read the types of audit event from the source."""

import ast
import re
from functools import cache

from tests.support.commands import ROOT

EVENT_TYPE = re.compile(r"(clock|record|setup|slack|sweep|system|terminal):[a-z-]+:[a-z*-]+")


def read_string(node):
    """Return a string literal, with `*` for each variable part. A variable source is taken for `slack`."""
    parts = node.values if isinstance(node, ast.JoinedStr) else [node]
    text = "".join(str(part.value) if isinstance(part, ast.Constant) else "*" for part in parts)
    return re.sub(r"^\*:(?=[a-z-]+:[a-z-]+$)", "slack:", text)


@cache
def list_event_types():
    files = (path for folder in ("bot/services", "bot/upgrades", "storage") for path in (ROOT / folder).rglob("*.py"))
    nodes = (node for path in files for node in ast.walk(ast.parse(path.read_text("utf-8"))))
    texts = (read_string(node) for node in nodes if isinstance(node, ast.Constant | ast.JoinedStr))
    return {text for text in texts if EVENT_TYPE.fullmatch(text)}
