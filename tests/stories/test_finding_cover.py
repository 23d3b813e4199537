"""A member finds deputies on Home, and a secretary is told where to record one."""

from tests.support.stories.workspace import CHANNEL, open_prepared_workspace


async def test_home_and_the_command_lead_to_a_deputy(tmp_path):
    async with open_prepared_workspace(tmp_path) as workspace:
        slack = workspace.slack
        assert "Deputies and proxies" in str(await slack.home("U0GP"))
        await slack.press_view("U0GP", "acting.show", home=True)
        await slack.press_view("U0GP", "deputy.name")
        assert slack.view("U0GP")["title"] == "Name your deputy"

        await slack.command("U0SECRETARY", CHANNEL, "/quorate deputy")
        assert "open Run meeting on the day and tap Add deputy" in str(slack.view("U0SECRETARY"))
