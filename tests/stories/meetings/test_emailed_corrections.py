"""Members without Slack never see the channel, where corrections are announced."""

from tests.stories.meetings.helpers.correcting import confirm, write_up
from tests.support.outside.phone import HUW
from tests.support.stories.workspace import open_prepared_workspace, text_of


async def test_a_member_without_slack_is_emailed_a_corrected_result(tmp_path):
    async with open_prepared_workspace(tmp_path, with_email=True) as workspace:
        workspace.now = workspace.demo.clock.now()
        secretary = await write_up(workspace)
        await secretary.press_row("How something was decided")
        await secretary.submit(against=["gp", "dental", "pharmacy", "nursing"])
        await confirm(workspace, secretary)
        assert "Not carried" in text_of(await workspace.emailed(HUW, "Decision corrected"))
