"""Check that form submissions are idempotent: the same form with the same values gets the same response."""

import json
import re
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any
from unittest.mock import patch

from bot.demo.simulator.deliveries import Deliveries
from bot.handlers.core import context
from tests.support.waiting import TIMEOUT_SECONDS

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.demo.simulator import SlackSimulator


UPDATED = re.compile(r'Updated [^"]*')
"""The time in the footer of "Run meeting", which can move on between the two answers."""
NEW_MODAL = re.compile(r"[0-9a-f]{16}(?=[#@])")
"""The random part of the external ID of a form that is pushed on top of it, which Slack needs to be unique."""


@contextmanager
def each_sent_twice(slack: SlackSimulator) -> Iterator[dict[str, list[str]]]:
    """Make the simulator submit every form twice, and fail on exit if the two responses to any form differ."""
    answers: dict[str, list[str]] = {}
    send = Deliveries.send

    async def listening(carrier: Deliveries, kind: str, payload: dict[str, Any], **more: Any) -> Any:
        answer = await send(carrier, kind, payload, **more)
        if carrier is slack.deliveries and payload.get("type") == "view_submission":
            view = payload["view"]
            sent = json.dumps([view["callback_id"], view["id"], view["hash"], view["state"]])
            answers.setdefault(sent, []).append(NEW_MODAL.sub("", UPDATED.sub("", answer.body)))
        return answer

    Deliveries.send = listening  # type: ignore[method-assign]
    slack.weather.add(on="form", kind="sent_again")
    try:
        with patch.object(
            context, "ANSWER_SECONDS", TIMEOUT_SECONDS
        ):  # when short of time, the bot responds with a plain receipt instead
            yield answers
    finally:
        Deliveries.send = send  # type: ignore[method-assign]
    for sent, responses in answers.items():
        assert len(set(responses)) == 1, f"answered twice: {sent}: {responses}"
