"""The inbox builds a result's adapter on first use, so a class that it can't store would otherwise fail only then."""

from pydantic import TypeAdapter

from bot import app
from storage.queries.inbox import _RESULT_CLASSES


def test_every_service_result_can_be_stored():
    assert app, "it loads every service"
    assert "Opened" in _RESULT_CLASSES
    assert [name for name, cls in _RESULT_CLASSES.items() if not TypeAdapter(cls).pydantic_complete] == []
