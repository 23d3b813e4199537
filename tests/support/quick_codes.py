"""A pytest plugin that makes verification codes quick. They are slow on purpose, and would take a tenth of the time."""

import pytest

from bot.evidence.verifier import log as verifier_log
from storage.proof import phrases

QUICK_CODE_FOLDERS = tuple(f"tests/{name}/" for name in ("model", "services", "stop_spending", "write_ups"))
"""Stories keep the real codes, because they share a prepared database, and some check it from another process."""


@pytest.fixture(autouse=True)
def quick_codes(request, monkeypatch):
    if request.node.nodeid.startswith(QUICK_CODE_FOLDERS) and not request.node.get_closest_marker("real_codes"):
        for module in (phrases, verifier_log):
            monkeypatch.setattr(module, "ROUNDS", 1)
