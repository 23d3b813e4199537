"""A form for objecting that was open during an upgrade is read as it was meant."""

from __future__ import annotations

from types import SimpleNamespace
from unittest.mock import AsyncMock, patch

import pytest

from bot.handlers.votes import recording
from bot.services.decisions.objections import ObjectToVote
from bot.services.decisions.presence_denied import Deny
from storage.facts.around_meetings import Denies


@pytest.mark.parametrize(
    ("entered", "kind", "meant"),
    [
        ({}, ObjectToVote, {}),
        ({"claim": "against", "ballot": "7Q3F-2K"}, ObjectToVote, {"claim": "against", "ballot": "7Q3F-2K"}),
        ({"claim": "absent"}, ObjectToVote, {"claim": "absent", "was_absent": True}),
        ({"absent": "absent"}, ObjectToVote, {"was_absent": True}),
        ({"said": "vote:7Q3F-2K"}, ObjectToVote, {"ballot": "7Q3F-2K"}),
        *(({"said": said.value}, Deny, {"said": said}) for said in Denies),
    ],
)
async def test_each_earlier_answer_keeps_its_meaning(entered, kind, meant):
    fields = {"words": "Not me.", **entered}
    tap, desk = SimpleNamespace(act=None, value="D1", entered=lambda name: fields.get(name, "")), AsyncMock()
    with patch.object(recording, "respond_to_form", AsyncMock()):
        await recording.objects(desk, tap)
    assert desk.run.call_args.args[1] == kind(act=None, decision="D1", words="Not me.", **meant)
