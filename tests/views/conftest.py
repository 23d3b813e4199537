"""Checks that apply to every view that a test renders."""

import sys

import pytest

from bot.rules.terms.titles import Title


@pytest.fixture(autouse=True)
def no_title_on_the_screen_unsaid(monkeypatch):
    """Fail if a title is rendered directly, and not translated into the reader's language by `Words`."""

    def guard(method):
        def call(title, *arguments):
            is_stored = sys._getframe(1).f_globals["__name__"].startswith("storage.")  # Storage hashes a note.
            assert is_stored, f"drawn without asking what it is called: {str.__str__(title)}"
            return getattr(str, method)(title, *arguments)

        return call

    for method in ("encode", "__getitem__"):
        monkeypatch.setattr(Title, method, guard(method), raising=False)
