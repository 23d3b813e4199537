"""A member can withdraw a mistaken interest after its temporary receipt has gone."""

import json

import pytest

from tests.support.stories.forms import submit
from tests.support.stories.meetings.running import LEAD, words
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace

MEMBER, IN_ERROR = "U0PHARMACY", "conflict.in-error"


@pytest.mark.parametrize("command", ["status", "withdraw my interest"])
async def test_only_the_member_is_offered_the_request_and_only_once(tmp_path, command):
    async with open_prepared_workspace(tmp_path) as workspace:
        slack = workspace.slack

        async def is_offered(user):
            await slack.command(user, CHANNEL, f"/quorate {command}")
            return IN_ERROR in json.dumps(slack.view(user))

        await slack.command(MEMBER, CHANNEL, "/quorate conflict my pharmacy sells fridges")
        await submit(workspace, MEMBER, kind="financial")
        assert not await is_offered(LEAD)
        assert await is_offered(MEMBER)
        await slack.press_view(MEMBER, IN_ERROR)
        assert "Carys Llewellyn has been asked to agree" in words(slack.view(MEMBER))
        await workspace.told(LEAD, "Withdraw this interest?")
        await slack.close(MEMBER)
        assert not await is_offered(MEMBER)
