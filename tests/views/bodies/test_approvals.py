"""Slack accepts the approver's forms, whatever the committee's document says."""

import pytest

from bot.demo.simulator.blocks.surfaces import check_message, check_view
from tests.support.views.bodies.approvals import messages, views
from tests.support.views.safe import HOSTILE, _no_harm


@pytest.mark.e2e
@pytest.mark.parametrize("own", [*HOSTILE, "A long sentence. " * 200], ids=lambda own: ascii(own[:20]))
def test_any_sentence_is_shown_safely(own):
    for name, view in views(own):
        check_view(view, kind="modal")
        _no_harm(name, view["blocks"])
    for name, message in messages(own):
        check_message(message.blocks)
        _no_harm(name, message.blocks, message.text)
