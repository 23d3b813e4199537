"""Every error that a text field can give has a message, and a missing message is logged as a fault."""

import ast
from pathlib import Path

import pytest

import bot
from bot.rules.facts.findings import Finding
from bot.services.checks.fields import check_words
from bot.services.decisions.form import BESIDES
from bot.text import words


def list_checks():
    """Return each name that the source passes to `check_words`, with whether that field can be required."""
    checks = {(name, False) for name, _ in BESIDES.values()}
    sources = (path.read_text(encoding="utf-8") for path in Path(bot.__file__).parent.rglob("*.py"))
    nodes = (node for source in sources if "check_words(" in source for node in ast.walk(ast.parse(source)))
    for node in nodes:
        if isinstance(node, ast.Call) and getattr(node.func, "id", "") == "check_words":
            given = {keyword.arg: keyword.value for keyword in node.keywords}
            if isinstance(name := given.get("name"), ast.Constant):
                is_optional = "required" in given and ast.unparse(given["required"]) == "False"
                checks.add((name.value, not is_optional))
    return checks


def test_every_blank_or_overlong_field_has_its_own_message():
    checks = list_checks()
    assert {("note", True), ("organisation", False)} <= checks
    errors = (
        check_words(text, name=name, limit=1, required=required) for name, required in checks for text in ("", "ab")
    )
    assert {error.code for error in errors if error and not words().has(f"finding-{error.code}")} == set()


@pytest.mark.provokes("a finding of colour-empty has no sentence")
def test_a_missing_message_is_logged_and_never_blames_the_terms(caplog):
    shown = words().field_error(Finding(code="colour-empty", met=False, reading="entry"), None)
    assert shown == "The reason can’t be shown, because of a fault in Quorate."
    assert "colour-empty has no sentence" in caplog.text
