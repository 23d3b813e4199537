"""Joins the parts of the verifier into one file, which an auditor can read through and run anywhere."""

import ast
from functools import cache
from pathlib import Path

PARTS = (
    "limits",
    "log",
    "bundle",
    "conditions",
    "terms",
    "costs",
    "ties",
    "people",
    "absences",
    "rescissions",
    "write_ups",
    "counting",
    "unnamed",
    "doubts",
    "corrections",
    "decisions",
    "texts",
    "checking",
    "main",
)
"""The verifier's modules, ordered so that each depends only on those before it."""
_HERE = Path(__file__).parent / "verifier"
_HEAD = '''\
#!/usr/bin/env python3
"""Check a committee's record, as exported by Quorate. It needs Python 3.9 or newer, and nothing else.

    python verify.py NAME-evidence.zip
    python verify.py NAME-evidence.zip --words amber-kite-nine-road

The exit status is 0 if the record agrees, 2 if it does not or a file given with --file is not in it, and 3 if it cannot
be judged. This script shares no code with Quorate: it reads the log and counts each decision independently.
"""

from __future__ import annotations
'''
_TAIL = '\n\nif __name__ == "__main__":\n    sys.exit(main())\n'


@cache
def verifier() -> str:
    """Return the source of `verify.py`, joined from the verifier's modules."""
    imports: dict[str, set[str]] = {}
    parts = []
    for name in PARTS:
        lines = (_HERE / f"{name}.py").read_text(encoding="utf-8").splitlines()
        heading, *nodes = ast.parse("\n".join(lines)).body
        code = next(node for node in nodes if not isinstance(node, ast.Import | ast.ImportFrom))
        for node in nodes[: nodes.index(code)]:
            if isinstance(node, ast.ImportFrom):
                imports.setdefault(str(node.module), set()).update(alias.name for alias in node.names)
            elif isinstance(node, ast.Import):
                imports.update({alias.name: set() for alias in node.names})
        summary = lines[heading.lineno - 1].strip('"')
        parts.append("\n".join(["", "", f"# {summary}", "", *lines[code.lineno - 1 :]]))
    stdlib = {name: names for name, names in imports.items() if not name.startswith(("bot.", "__future__"))}
    plain = [f"import {name}" for name in sorted(stdlib) if not stdlib[name]]
    named = [f"from {name} import {', '.join(sorted(stdlib[name]))}" for name in sorted(stdlib) if stdlib[name]]
    return "\n".join([_HEAD, *plain, *named]) + "\n" + "\n".join(parts) + _TAIL
