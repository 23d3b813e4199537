from tests.support.simulated import hand_in
from tests.support.stories.workspace import CHANNEL

SECRETARY, MEMBER = "U0SECRETARY", "U0PHARMACY"


async def open_form(slack):
    await slack.command(SECRETARY, CHANNEL, "/quorate agenda")
    await slack.press_view(SECRETARY, "agenda.add")
    await slack.submit(SECRETARY, {"title": "Staffing"})
    await slack.command(SECRETARY, CHANNEL, "/quorate agenda")
    await slack.press_view(SECRETARY, "agenda.paper")
    await slack.press_view(SECRETARY, "agenda.paper-link")


async def submit(slack, name="", data=b"", link=""):
    item = next(block for block in slack.view(SECRETARY)["blocks"] if block["block_id"] == "item")
    values = {"item": item["element"]["options"][-1]["value"], "title": "Winter rota", "link": link}
    return await slack.submit(SECRETARY, {**values, "file": [hand_in(slack, name, data)] if name else []})


async def wait_for(workspace, text):
    await workspace.until(lambda: text in str(workspace.slack.view(SECRETARY)), text)
